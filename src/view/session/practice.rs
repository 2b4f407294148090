//! Connects the run to a [`Practice`], which controls the player until it ends.

use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::text::LocalizedText;

use super::{PracticeState, Session};
use crate::learn::practice::{Practice, PracticeCommand};

pub(super) struct RunningPractice {
    practice: Practice,
    /// The time at which Practice interrupted a story.
    return_time: Option<Time>,
}

impl Session {
    pub fn practice(&self) -> Option<&Practice> {
        self.practice.as_ref().map(|running| &running.practice)
    }

    pub(super) fn practice_state(&self) -> Option<PracticeState> {
        let running = self.practice.as_ref()?;
        Some(PracticeState { bookmark: running.practice.bookmark().to_owned(), return_time: running.return_time })
    }

    pub(super) fn start_practice(&mut self, mon: Option<MonId>, from: Time) -> Result<(), LocalizedText> {
        self.begin_practice(|player| Practice::new(player, mon, from));
        if self.practice.is_some() { Ok(()) } else { Err(Practice::refusal(self.player()).into()) }
    }

    pub(super) fn resume_practice(&mut self, bookmark: &str) {
        if !bookmark.is_empty() && self.practice().is_none_or(|practice| practice.bookmark() != bookmark) {
            self.begin_practice(|player| Practice::resume(player, bookmark));
        }
    }

    pub(super) fn restore_practice(&mut self, state: &PracticeState) {
        self.resume_practice(&state.bookmark);
        if let Some(running) = &mut self.practice {
            running.return_time = state.return_time;
        }
    }

    fn begin_practice(&mut self, create: impl FnOnce(&mut Player) -> Option<Practice>) {
        self.playback.finish_seek();
        self.stop_practice();

        let return_time = self.has_story().then(|| self.player().now());
        let practice = create(self.playback.player_mut());
        self.practice = practice.map(|practice| Box::new(RunningPractice { practice, return_time }));
        self.playback.count_seek();
    }

    pub(super) fn send_to_practice(&mut self, command: PracticeCommand) {
        self.playback.finish_seek();
        self.end_interrupted_practice();
        if let Some(running) = &mut self.practice {
            self.reports.extend(running.practice.handle(command, self.playback.player_mut()));
            self.playback.count_seek();
        }
    }

    pub(super) fn close_practice(&mut self) {
        let return_time = self.practice.as_ref().and_then(|running| running.return_time);
        self.stop_practice();
        if let Some(at) = return_time {
            self.playback.seek((at, None));
        }
    }

    pub(super) fn stop_practice(&mut self) {
        if let Some(running) = self.practice.take() {
            running.practice.release(self.playback.player_mut());
            self.playback.count_seek();
        }
    }

    /// Ends Practice if something else, such as an API call, has moved the run.
    pub(super) fn end_interrupted_practice(&mut self) {
        let player = self.playback.player_mut();
        if let Some(running) = self.practice.take_if(|running| !running.practice.holds(player)) {
            running.practice.release(player);
        }
    }
}
