//! Replaces the run with a new one, or with an earlier one.

use monscope_core::lesson::{self, Lesson};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::text::LocalizedText;

use super::{Change, DraftState, Opening, SavedRun, SavedSession, Session, Start, loops};

impl Session {
    pub(super) fn open(&mut self, opening: Opening) {
        self.history.push(Change::Opening, self.saved_run());
        self.has_private_origin = false;
        self.start(opening);
    }

    pub(super) fn change_settings(
        &mut self,
        scenario: Scenario,
        at: Time,
        should_play: bool,
    ) -> Result<(), LocalizedText> {
        if self.linked_draft().is_some() {
            return self.write_settings(&scenario);
        }

        self.history.push(Change::Settings, self.saved_run());
        // The new run keeps the names of a previewed draft, which it may outlive.
        self.has_private_origin = self.is_private();
        let start = if should_play { Start::Playing(at) } else { Start::Paused(at) };
        self.start(Opening { scenario, src: None, start });
        Ok(())
    }

    fn start(&mut self, Opening { scenario, src, start }: Opening) {
        self.playback.show_recording(None);
        self.suspend_draft();
        self.load_scenario(scenario);
        self.src = src;
        self.playback.set_playing(false);

        match start {
            Start::Paused(at) => self.seek_from_start(at),
            Start::Playing(at) => {
                self.seek_from_start(at);
                self.playback.set_playing(true);
                self.enter_next_step();
            }
            Start::FirstStep => {
                self.pauses_at_notes = true;
                self.send_to_lesson(lesson::Command::GoTo(0));
            }
            Start::LeadIn { may_play } => {
                self.pauses_at_notes = true;
                self.start_at_lead_in(may_play);
            }
        }
    }

    /// A seek to time zero would boot the monitors.
    fn seek_from_start(&mut self, at: Time) {
        if at > Time::ZERO {
            self.playback.seek((at, None));
        }
    }

    /// Loads a scenario at its start, with a new lesson.
    pub(super) fn load_scenario(&mut self, scenario: Scenario) {
        self.lesson = Lesson::new(&scenario);
        let mut player = Player::new(scenario);
        self.lesson.attach(&mut player);
        self.load_player(player);
    }

    pub(super) fn load_player(&mut self, player: Player) {
        self.loop_range = loops::first_loop(player.scenario());
        self.practice = None;
        self.playback.load(player);
    }

    pub(super) fn reopen(&mut self, mut run: SavedRun) {
        // Another tab has numbered its drafts independently.
        let is_from_history = self.history.find_run(|own_run| own_run.draft == run.draft).is_some();
        let is_open_draft = |state: &DraftState| self.draft.as_ref().is_some_and(|open| open.has_state(state));
        if let Some(draft) = &mut run.draft
            && !is_from_history
            && !is_open_draft(draft)
        {
            draft.id = self.last_draft_id + 1;
        }

        self.history.push(Change::Opening, self.saved_run());
        self.restore(&run);
    }

    pub(super) fn revisit(&mut self, run: &SavedRun) {
        let current = self.saved_run();
        let has_same_story = current.lesson.bookmark == run.lesson.bookmark
            && current.pauses_at_notes == run.pauses_at_notes
            && current.src == run.src;
        if current.is_same_run(run) && has_same_story && current.source_text() == run.source_text() {
            // Loading the run again would simulate it again.
            self.playback.show_recording(None);
            self.restore_position(run);
            self.playback.set_playing(run.is_playing);
        } else {
            self.history.leave(current, run);
            self.restore(run);
        }
    }

    pub(super) fn undo(&mut self) {
        let Some(entry) = self.history.pop() else { return };
        let run = &entry.run;
        let is_action_in_this_run = matches!(entry.change, Change::Action(_))
            && run.draft.is_none()
            && self.source_scenario().is_none()
            && run.has_scenario(self.player().scenario());
        let was_playing = self.playback.is_playing();

        if is_action_in_this_run {
            self.take_back_action(run);
        } else {
            self.restore(run);
        }

        if entry.change != Change::Opening && entry.change != Change::Settings {
            // Otherwise the story's next action would look like a result of Undo.
            self.playback.set_playing(was_playing && run.is_playing && !self.follows_story());
        }
    }

    /// Replays only the part of the run after the action. The overlays, the loop and the breakpoints stay as they are.
    fn take_back_action(&mut self, run: &SavedRun) {
        self.playback.show_recording(None);
        self.playback.abort_seek();
        self.stop_practice();
        // A text that only shows the run would still have the action.
        if self.linked_draft().is_some() {
            self.draft = None;
        }

        self.lesson.restore_actions(&run.lesson, &run.actions, self.playback.player_mut());
        self.restore_position(run);
    }

    pub(super) fn continue_history(&mut self, previous: SavedSession) {
        let current = self.saved_run();
        self.history = previous.into_history_before(&current);
        self.last_draft_id = self.last_draft_id.max(self.history.last_draft_id());
    }
}
