//! What the user is working on: the run, its story or lesson, Practice, the comparison, the draft and the history.
//!
//! A [`Session`] takes a [`Command`] or a [`Frame`], and returns what has changed. It does no I/O and has no clock, so
//! its rules are tested natively.

mod actions;
mod command;
mod draft;
mod history;
mod loops;
mod model;
mod open;
mod practice;
mod saved_run;
pub mod store;
mod story;

use std::rc::Rc;

use monscope_core::lesson::{AnswerReport, Lesson};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::LocalizedText;

use crate::playback::{Extent, Frame, Pace, Playback, PlaybackCommand, Side};
pub use command::{Command, DraftSource, Opening, Start};
pub use draft::{DraftLink, OpenDraft};
pub use history::{Change, Entry, History, SavedSession};
pub use model::{Changes, Model};
use practice::RunningPractice;
pub use saved_run::{DraftState, PracticeState, SavedRun};
pub use story::HideScope;

pub struct Session {
    playback: Playback,
    /// The URL that the scenario was fetched from.
    src: Option<Rc<str>>,
    lesson: Lesson,
    /// Whether a scenario's notes make it a story. A scenario with questions always is one.
    pauses_at_notes: bool,
    is_hurrying: bool,
    hide_scope: HideScope,
    practice: Option<Box<RunningPractice>>,
    /// The time range that repeats in the simulation.
    loop_range: Option<(Time, Time)>,
    /// The time range that repeats in the recording.
    recording_loop_range: Option<(Time, Time)>,
    draft: Option<OpenDraft>,
    last_draft_id: u32,
    /// Whether the run was made from a private draft, which may have been closed since.
    has_private_origin: bool,
    history: History,
    /// Whether no page shows the run, so that it needs no second run and no history.
    is_headless: bool,
    /// The answers that the current command has produced.
    reports: Vec<AnswerReport>,
}

impl Session {
    /// Creates a session that only the JavaScript API controls.
    pub fn headless(scenario: Scenario) -> Self {
        Self { is_headless: true, ..Self::at_start(scenario) }
    }

    /// Creates a session with an empty history.
    pub fn new(run: &SavedRun) -> Self {
        let mut session = Self::at_start(Scenario::of(1));
        session.restore(run);
        session.settle();
        session
    }

    fn at_start(scenario: Scenario) -> Self {
        let mut lesson = Lesson::new(&scenario);
        let loop_range = loops::first_loop(&scenario);
        let mut player = Player::new(scenario);
        lesson.attach(&mut player);

        Self {
            playback: Playback::new(player),
            src: None,
            lesson,
            pauses_at_notes: false,
            is_hurrying: false,
            hide_scope: HideScope::default(),
            practice: None,
            loop_range,
            recording_loop_range: None,
            draft: None,
            last_draft_id: 0,
            has_private_origin: false,
            history: History::default(),
            is_headless: false,
            reports: Vec::new(),
        }
    }

    pub const fn player(&self) -> &Player {
        self.playback.player()
    }

    /// The URL that the scenario was fetched from, if any.
    pub const fn src(&self) -> Option<&Rc<str>> {
        self.src.as_ref()
    }

    pub const fn history(&self) -> &History {
        &self.history
    }

    fn execute(&mut self, command: Command) -> Result<(), LocalizedText> {
        match command {
            Command::Apply(side, action) => self.apply(side, action)?,
            Command::Open(opening) => self.open(*opening),
            Command::ChangeSettings { scenario, at, should_play } => {
                self.change_settings(*scenario, at, should_play)?
            }
            Command::Reopen(run) => self.reopen(*run),
            Command::Revisit(run) => self.revisit(&self.with_latest_text(*run)),
            Command::OpenDraft { source, at } => self.open_draft(&source, at),
            Command::ResumeDraft => self.resume_draft(),
            Command::Type(text) => self.type_text(text),
            Command::Lesson(command) => self.send_to_lesson(command),
            Command::ToggleOverlay(overlay) => self.toggle_overlay(overlay)?,

            Command::Undo => self.undo(),
            Command::Reset(opening) => {
                self.open(*opening);
                self.history = History::default();
            }
            Command::Continue(previous) => self.continue_history(*previous),

            Command::Play(side, command) => self.play(side, command),
            Command::SeekPastQuestions(moment) => self.seek_past_questions(moment),
            Command::SkipStartupBefore(at) => self.skip_startup_before(at),
            Command::SetPausesAtNotes(pauses_at_notes) => self.pauses_at_notes = pauses_at_notes,
            Command::SetHurrying(is_hurrying) => self.is_hurrying = is_hurrying,
            Command::SetHideScope(scope) => self.hide_scope = scope,
            Command::SetLoop(range) => self.set_loop(range),
            Command::AddBreakpoint(text) => {
                self.playback.player_mut().add_breakpoint(&text).map_err(|error| error.message.clone())?;
            }
            Command::RemoveBreakpoint(index) => self.playback.player_mut().remove_breakpoint(index),
            Command::ShowRecording(recording) => {
                if self.playback.show_recording(recording) {
                    self.recording_loop_range = None;
                }
            }
            Command::StartPractice(mon, from) => self.start_practice(mon, from)?,
            Command::ResumePractice(bookmark) => self.resume_practice(&bookmark),
            Command::Practice(command) => self.send_to_practice(command),
            Command::ClosePractice => self.close_practice(),
            Command::AttachDraft(source, link) => self.attach_draft(&source, link),
            Command::CloseDraft => self.draft = None,
        }
        Ok(())
    }

    fn play(&mut self, side: Side, command: PlaybackCommand) {
        let was_playing = self.playback.is_playing();
        let is_play_command = matches!(command, PlaybackCommand::SetPlaying(true));
        self.playback.execute(side, command);
        if self.playback.is_playing() && (is_play_command || !was_playing) {
            self.enter_next_step();
        }
    }

    /// Brings everything that follows from the run up to date.
    fn settle(&mut self) {
        if !self.is_headless {
            self.playback.update_comparison();
            self.playback.align_second();
        }
        self.sync_story();
        self.playback.set_shows_all_details(!self.follows_hide_lines());
        self.playback.finish_command();
    }

    fn finish_update(&mut self, extent: Extent) -> Changes {
        if extent == Extent::Everything {
            self.settle();
        }
        self.reports.extend(self.lesson.take_reports());
        Changes { extent, reports: std::mem::take(&mut self.reports), refusal: None }
    }

    fn next_pace(&mut self, frame: Frame) -> Pace {
        if let Some(pace) = self.playback.commanded_pace().or_else(|| self.story_pace(frame)) {
            return pace;
        }

        // Playback pauses where the recording of a compared real run ends.
        let stop_time = self.playback.real_run_end();
        if let Some(end) = stop_time {
            self.playback.prepare_stop(end);
        }
        Pace { stop_time, speedup: None }
    }
}

impl Model for Session {
    fn playback(&self) -> &Playback {
        &self.playback
    }

    fn handle(&mut self, command: Command) -> Changes {
        self.load_from_draft();
        let extent = command.extent();
        let refusal = self.execute(command).err();
        Changes { refusal, ..self.finish_update(extent) }
    }

    fn advance(&mut self, frame: Frame) -> Changes {
        if !self.playback.is_playing() || self.playback.is_seeking() {
            return Changes::default();
        }

        let pace = self.next_pace(frame);
        let loop_range = self.next_loop();
        let mut extent = self.playback.play_frame(frame, pace, loop_range);
        if extent == Extent::Time {
            self.sync_story();
            if !self.playback.is_playing() {
                extent = Extent::Everything;
            }
        }
        self.finish_update(extent)
    }

    fn continue_seek(&mut self) -> Changes {
        if self.playback.seek_slice() { self.finish_update(Extent::Everything) } else { Changes::default() }
    }

    fn call(&mut self, call: Call) -> (Result<Answer, DocError>, Changes) {
        let extent = self.playback.extent_of_call(&call);
        let answer = match call {
            Call::Apply(action) => self.apply_from_api(action),
            call => self.playback.answer(call, &Player::document),
        };
        (answer, self.finish_update(extent))
    }

    fn update_phases(&mut self, analyzes_episodes: bool) -> bool {
        // Without a page, there are no frames in which an analysis could continue.
        self.playback.update_both_phases(analyzes_episodes && !self.is_headless)
    }

    fn session(&self) -> Option<&Session> {
        Some(self)
    }

    fn is_question_open(&self) -> bool {
        self.has_open_question()
    }

    fn is_story_followed(&self) -> bool {
        self.follows_story()
    }

    fn follows_hide_lines(&self) -> bool {
        match self.hide_scope {
            HideScope::Always => true,
            HideScope::UntilAction if !self.has_story() => self.player().user_action_count() == 0,
            HideScope::UntilAction | HideScope::Story => self.follows_story(),
        }
    }
}
