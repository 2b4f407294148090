//! Connects the run to the state machine of its story or lesson.

use monscope_core::lesson::{Command, Lesson, Phase};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::lead_in::LeadIn;

use super::{Change, Session};
use crate::playback::{Frame, Moment, Pace};

/// How much faster a story or lesson plays once a step has taken too long.
const HURRY_FACTOR: u64 = 4;

/// The normal playback speed, in thousandths. Anything less is slow motion.
const NORMAL_SPEED_MILLI: u32 = 1_000;

/// When a scenario's `hide` lines apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HideScope {
    /// Only while the reader follows a story or lesson, because the page's other mode is Sandbox.
    Story,
    /// Until the reader acts.
    UntilAction,
    /// Always, as in the editor.
    #[default]
    Always,
}

impl Session {
    pub const fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Whether the scenario has questions. Playback then stops at each question and each note.
    pub const fn has_questions(&self) -> bool {
        !self.player().scenario().questions.is_empty()
    }

    /// Whether the run is a story or lesson, even one that the user has left by applying an action.
    pub fn has_story(&self) -> bool {
        self.has_questions() || (self.pauses_at_notes && self.player().steps().len() > 1)
    }

    /// The instant of the current step of a story or lesson, or the start of its task.
    pub fn step_time(&self) -> Option<Time> {
        if !self.has_story() {
            return None;
        }
        match self.phase() {
            Phase::OffScript => None,
            Phase::Task(task_index, _) => Some(self.player().scenario().questions[task_index].at),
            _ => self.lesson.step_index(self.player()).map(|index| self.lesson.steps()[index].at),
        }
    }

    pub(super) fn follows_story(&self) -> bool {
        self.practice.is_none() && self.has_story() && !matches!(self.phase(), Phase::OffScript | Phase::Task(..))
    }

    pub(super) fn has_open_question(&self) -> bool {
        if self.playback.is_recorded() {
            return false;
        }
        self.practice.is_some() || (self.has_questions() && matches!(self.phase(), Phase::Question(_)))
    }

    fn phase(&self) -> Phase {
        self.lesson.phase(self.player())
    }

    pub(super) fn send_to_lesson(&mut self, command: Command) {
        if self.practice.is_some() || self.playback.is_recorded() || self.linked_draft().is_some() {
            return;
        }

        // The command may end the task, so describe the run first.
        let before = (self.player().user_action_count() > 0).then(|| self.saved_run());
        let is_playing = self.playback.is_playing();
        let Some(plan) = self.lesson.handle_on_screen(command, self.playback.player_mut(), is_playing) else { return };

        if plan.restart {
            if let Some(before) = before {
                self.history.push(Change::Restart, before);
            }
            self.restart_story();
        }
        if let Some(at) = plan.seek {
            self.playback.seek((at, None));
        }
        self.playback.set_playing(plan.play);
        if plan.play && !plan.restart {
            // Such a plan goes back only to a part that has been played, which is quick.
            self.playback.finish_seek();
            self.enter_next_step();
        }
    }

    /// Loads the story again without the user's actions, and keeps the learner's answers.
    fn restart_story(&mut self) {
        let mut player = Player::new(self.player().rerun_scenario(false));
        self.lesson.attach(&mut player);
        self.load_player(player);
    }

    pub(super) fn seek_past_questions(&mut self, moment: Moment) {
        let (at, _) = moment;
        if !self.playback.is_recorded() {
            self.playback.abort_seek();
            self.stop_practice();
            self.skip_questions_before(at);
        }
        self.playback.seek(moment);
    }

    /// Lets the run advance to `at`. Outside the script, no question stops it, so none counts as skipped.
    pub(super) fn skip_questions_before(&mut self, at: Time) {
        if self.player().user_action_count() == 0 {
            self.lesson.skip_to(self.playback.player_mut(), at);
        }
    }

    /// Goes to the lead-in of a built-in story, which is the short stretch before its first note, and plays it if that
    /// is allowed. Otherwise, goes to the first step.
    pub(super) fn start_at_lead_in(&mut self, may_play: bool) {
        let Some(lead_in) = self.lead_in() else {
            self.send_to_lesson(Command::GoTo(0));
            return;
        };

        let should_play = may_play && self.can_play_lead_in();
        self.lesson.postpone_first_step(lead_in);
        self.playback.seek((if should_play { lead_in.start } else { lead_in.first_note_at }, None));
        self.playback.set_playing(should_play);
    }

    /// In slow motion, the lead-in would keep the reader waiting for the first note.
    pub fn can_play_lead_in(&self) -> bool {
        self.playback.clock().speed_milli() >= NORMAL_SPEED_MILLI
    }

    pub(super) fn skip_startup_before(&mut self, at: Time) {
        if let Some(lead_in) = self.lead_in()
            && lead_in.start <= at
        {
            self.lesson.postpone_first_step(lead_in);
        }
    }

    /// Returns the lead-in, if the run is a built-in story that has one.
    pub fn lead_in(&self) -> Option<LeadIn> {
        self.player().built_in()?;
        LeadIn::for_scenario(self.player().scenario())
    }

    /// Tells a lesson that playback has started. Pauses at its first step if it has not begun.
    pub(super) fn enter_next_step(&mut self) {
        let is_at_position = !self.playback.is_seeking() && !self.playback.is_recorded();
        if !is_at_position || !self.has_questions() || !self.follows_story() {
            return;
        }

        self.lesson.enter_next_step(self.playback.player());
        if let Some(first_step) = self.lesson.steps().first()
            && self.lesson.step_index(self.player()).is_none()
        {
            self.playback.player_mut().seek(first_step.at);
            self.playback.set_playing(false);
        }
    }

    /// Updates the lesson after the player has moved, and pauses if a question is open.
    pub(super) fn sync_story(&mut self) {
        if self.playback.is_recorded() || self.playback.is_seeking() {
            return;
        }

        self.end_interrupted_practice();
        if self.practice.is_none() {
            self.lesson.sync(self.playback.player_mut());
        }
        if self.has_open_question() {
            self.playback.set_playing(false);
        }
    }

    /// Makes the player stop at the story's next note or question, and returns the pace until then.
    pub(super) fn story_pace(&mut self, frame: Frame) -> Option<Pace> {
        let pause_after = if self.has_story() { Time::ZERO } else { Time::MAX };
        let stop_time = self.lesson.arm_next_stop(self.playback.player_mut(), pause_after)?;
        Some(Pace { stop_time: Some(stop_time), speedup: self.story_speedup(frame) })
    }

    /// Returns `None` if the story has not begun. Stepped playback and real-time playback keep their pace.
    fn story_speedup(&mut self, frame: Frame) -> Option<u64> {
        let idle_speedup = self.lesson.idle_speedup(self.player())?;
        if frame.is_stepped || self.playback.real_time_speed().is_some() {
            return Some(1);
        }

        let factor = if self.is_hurrying { HURRY_FACTOR } else { 1 };
        Some(if self.playback.is_idle() { idle_speedup * factor } else { factor })
    }
}
