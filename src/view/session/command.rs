//! Everything that the user can ask of a [`Session`](super::Session).

use std::rc::Rc;

use monscope_core::lesson;
use monscope_core::mon::{MonId, Time};
use monscope_core::scenario::{Overlay, Scenario};
use monscope_core::sim::Action;

use super::{DraftLink, HideScope, SavedRun, SavedSession};
use crate::learn::practice::PracticeCommand;
use crate::playback::{Extent, Moment, PlaybackCommand, Side};
use crate::source::recording::Recording;

#[derive(Clone, Debug)]
pub enum Command {
    // These change the run, and add one entry to the history.
    /// Applies an action, whose monitor ids are those of the run on this side. Outside a task, it puts a story on hold.
    Apply(Side, Action),
    Open(Box<Opening>),
    /// Restarts the run as this scenario, or writes its settings into the draft. The run plays from the given time.
    ChangeSettings {
        scenario: Box<Scenario>,
        at: Time,
        should_play: bool,
    },
    /// Opens a run again, with the position, story and draft that it had.
    Reopen(Box<SavedRun>),
    /// Like [`Self::Reopen`], for the browser's Back and Forward. Going back to the run that the latest entry has
    /// replaced undoes that entry.
    Revisit(Box<SavedRun>),
    /// Makes a text the source of the run, which is paused at `at`.
    OpenDraft {
        source: Box<DraftSource>,
        at: Time,
    },
    /// Returns to the draft that another run has replaced.
    ResumeDraft,
    /// Replaces the draft's text. Consecutive typing shares an entry.
    Type(String),
    /// Moves through the story or lesson. That adds an entry only if it discards the user's actions.
    Lesson(lesson::Command),
    /// Adds an entry only if it rewrites the draft.
    ToggleOverlay(Overlay),

    // These change the history in other ways.
    Undo,
    /// Opens what the element's host has chosen. Undo cannot go back past that.
    Reset(Box<Opening>),
    /// Continues the history of the page that the tab showed before.
    Continue(Box<SavedSession>),

    // These change neither the actions nor the history.
    Play(Side, PlaybackCommand),
    /// Seeks, and skips the questions on the way, as a link does.
    SeekPastQuestions(Moment),
    /// Moves a built-in story's first step past the cluster's startup, if that is over at the given time.
    SkipStartupBefore(Time),
    SetPausesAtNotes(bool),
    /// Speeds up playback toward the story's next step, including its elections.
    SetHurrying(bool),
    SetHideScope(HideScope),
    /// Sets or clears the time range to repeat. An empty range clears it.
    SetLoop(Option<(Time, Time)>),
    AddBreakpoint(String),
    RemoveBreakpoint(usize),
    /// Pauses and shows the end of a recording, or with `None` returns to the simulation.
    ShowRecording(Option<Rc<Recording>>),
    /// Starts Practice as one monitor, or as all of them.
    StartPractice(Option<MonId>, Time),
    /// Continues Practice from its bookmark.
    ResumePractice(String),
    Practice(PracticeCommand),
    /// Ends Practice, and returns to the story that it interrupted, if any.
    ClosePractice,
    /// Attaches a text that describes the current run, or the story that is shown, and leaves the run as it is.
    AttachDraft(Box<DraftSource>, DraftLink),
    CloseDraft,
}

impl Command {
    pub(super) const fn extent(&self) -> Extent {
        match self {
            Self::Play(_, command) => command.extent(),
            _ => Extent::Everything,
        }
    }
}

/// A scenario to open.
#[derive(Clone, Debug)]
pub struct Opening {
    pub scenario: Scenario,
    /// The URL that the scenario was fetched from.
    pub src: Option<Rc<str>>,
    pub start: Start,
}

/// Where a scenario opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    Paused(Time),
    Playing(Time),
    /// As a story or lesson, paused at its first step.
    FirstStep,
    /// As a built-in story, after the cluster's startup. With `may_play`, it plays up to its first note.
    LeadIn {
        may_play: bool,
    },
}

/// The text with which a draft opens.
#[derive(Clone, Debug)]
pub struct DraftSource {
    pub text: String,
    /// The scenario to play until the text describes one.
    pub fallback: Scenario,
    /// Whether the text has data from a real cluster, even if that cannot be told from the text.
    pub is_private: bool,
}
