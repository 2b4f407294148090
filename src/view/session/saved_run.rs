//! The one description of a run, for Undo, the browser's Back, a reload and *Your last run*.

use std::rc::Rc;

use monscope_core::lesson::{Lesson, LessonPath, LessonState};
use monscope_core::mon::Time;
use monscope_core::player::{Player, UserActions};
use monscope_core::scenario::{By, Scenario};

use super::{OpenDraft, Session};
use crate::playback::Moment;

/// The position before the first event.
const START: Moment = (Time::ZERO, Some(0));

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedRun {
    /// The scenario that was opened. The entries of a history share it.
    pub scenario: Rc<Scenario>,
    pub actions: UserActions,
    pub moment: Moment,
    pub is_playing: bool,
    /// The URL that the scenario was fetched from.
    pub src: Option<Rc<str>>,
    pub pauses_at_notes: bool,
    pub lesson: LessonState,
    pub practice: Option<PracticeState>,
    pub loop_range: Option<(Time, Time)>,
    pub breakpoints: Vec<String>,
    pub draft: Option<DraftState>,
    /// Whether the run was made from a private draft, or may have been.
    pub is_private: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeState {
    pub bookmark: String,
    /// The time at which Practice interrupted a story.
    pub return_time: Option<Time>,
}

/// The draft that describes a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DraftState {
    pub id: u32,
    pub text: Rc<str>,
    /// Whether the run is made from the text, rather than only shown as text.
    pub is_source: bool,
    pub is_private: bool,
}

impl SavedRun {
    /// Describes a scenario at its start, with the actions that it marks as the user's.
    pub fn from_scenario(scenario: Scenario) -> Self {
        let list = scenario.timeline().into_iter().filter(|entry| entry.by == By::User).collect();
        Self {
            actions: UserActions { list, takeover: None },
            moment: START,
            loop_range: super::loops::first_loop(&scenario),
            scenario: Rc::new(scenario),
            ..Self::default()
        }
    }

    /// Whether both have the same scenario and actions. Overlays do not count.
    pub fn is_same_run(&self, other: &Self) -> bool {
        self.actions == other.actions && self.has_scenario(&other.scenario)
    }

    /// Returns the draft's text, if the run is made from it.
    pub fn source_text(&self) -> Option<&str> {
        let draft = self.draft.as_ref().filter(|draft| draft.is_source)?;
        Some(&draft.text)
    }

    pub(super) fn has_scenario(&self, scenario: &Scenario) -> bool {
        if self.scenario.overlays == scenario.overlays {
            return *self.scenario == *scenario;
        }
        *self.scenario == Scenario { overlays: self.scenario.overlays, ..scenario.clone() }
    }

    /// Whether the scenario is a translation of the lesson at `src`, or that lesson itself.
    pub(super) fn is_lesson_at(&self, src: Option<&str>) -> bool {
        let folder = |src: Option<&str>| LessonPath::parse(src?).map(|path| path.course + &path.name);
        let own_folder = folder(self.src.as_deref());
        own_folder.is_some() && own_folder == folder(src)
    }

    /// Takes the wording of `lesson`, which was fetched from `src`, if that is a translation of this run's lesson. The
    /// answers' actions are not copied, because the user's actions belong to the run that they produce.
    pub fn translate(&mut self, lesson: &Scenario, src: &str) {
        let is_translation = self.src.as_deref() != Some(src) && self.is_lesson_at(Some(src));
        if !is_translation || !has_same_outline(&self.scenario, lesson) {
            return;
        }

        self.src = Some(src.into());
        let story = Rc::make_mut(&mut self.scenario);
        story.title.clone_from(&lesson.title);
        for (note, new_note) in story.notes.iter_mut().zip(&lesson.notes) {
            note.at = new_note.at;
            note.text.clone_from(&new_note.text);
        }

        for (question, new_question) in story.questions.iter_mut().zip(&lesson.questions) {
            question.at = new_question.at;
            question.prompt.clone_from(&new_question.prompt);
            for (answer, new_answer) in question.answers.iter_mut().zip(&new_question.answers) {
                answer.text.clone_from(&new_answer.text);
                answer.is_correct = new_answer.is_correct;
                answer.explanation.clone_from(&new_answer.explanation);
            }
        }
    }
}

/// Whether two lessons have the same number of notes, of questions, and of answers to each question.
fn has_same_outline(a: &Scenario, b: &Scenario) -> bool {
    a.notes.len() == b.notes.len()
        && a.questions.len() == b.questions.len()
        && a.questions.iter().zip(&b.questions).all(|(a, b)| a.answers.len() == b.answers.len())
}

impl Session {
    pub fn saved_run(&self) -> SavedRun {
        // The text has all the actions, even those that the player has not loaded from it yet.
        let (scenario, actions) = match self.source_scenario() {
            Some(scenario) if self.is_behind_draft() => {
                let run = SavedRun::from_scenario(scenario.clone());
                (run.scenario, run.actions)
            }
            _ => (self.history.share(self.player().scenario()), self.player().user_actions()),
        };

        SavedRun {
            scenario,
            actions,
            moment: self.playback.target_moment(),
            is_playing: self.playback.is_playing(),
            src: self.src.clone(),
            pauses_at_notes: self.pauses_at_notes,
            lesson: self.lesson.state(self.player()),
            practice: self.practice_state(),
            loop_range: self.loop_range,
            breakpoints: self.breakpoint_texts(),
            draft: self.linked_draft().map(OpenDraft::state),
            is_private: self.is_private(),
        }
    }

    /// Replaces the run, and everything that belongs to it.
    pub(super) fn restore(&mut self, run: &SavedRun) {
        self.playback.show_recording(None);
        self.suspend_draft();

        let mut player = Player::new(Scenario::clone(&run.scenario));
        self.lesson = Lesson::restore(&run.lesson, &run.actions, &mut player);
        self.load_player(player);
        self.add_breakpoints(&run.breakpoints);
        self.loop_range = run.loop_range;
        self.src.clone_from(&run.src);
        self.pauses_at_notes = run.pauses_at_notes;
        self.has_private_origin = run.is_private;
        if let Some(draft) = &run.draft {
            self.restore_draft(draft);
        }

        // A seek would play the events at time zero, and the timeline would show them.
        if run.moment != START || run.practice.is_some() {
            self.restore_position(run);
        }
        self.playback.set_playing(run.is_playing);
    }

    /// Moves to the position of `run`, whose scenario and actions the player has.
    pub(super) fn restore_position(&mut self, run: &SavedRun) {
        self.seek_past_questions(run.moment);
        if let Some(practice) = &run.practice {
            self.restore_practice(practice);
        }
    }

    pub(super) fn breakpoint_texts(&self) -> Vec<String> {
        self.player().breakpoints().iter().map(|breakpoint| breakpoint.text.clone()).collect()
    }

    pub(super) fn add_breakpoints(&mut self, texts: &[String]) {
        for text in texts {
            // An edit can remove the monitor that a breakpoint names, and the breakpoint goes with it.
            let _ = self.playback.player_mut().add_breakpoint(text);
        }
    }
}
