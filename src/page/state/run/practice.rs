//! Connects the run to a [`Practice`], which controls the clock until it ends.

use monscope_core::lesson::AnswerReport;
use monscope_core::player::Player;
use monscope_view::learn::practice::{Practice, PracticeCommand};

use super::{RunHandle, RunState};

impl RunHandle {
    pub(crate) fn practice<T>(&self, read: impl FnOnce(&Practice, &Player) -> T) -> Option<T> {
        self.0.practice.borrow().as_ref().map(|practice| read(practice, &self.0.player.borrow()))
    }

    pub(crate) fn is_practicing(&self) -> bool {
        self.0.practice.borrow().is_some()
    }

    /// Returns the seed of "Be a monitor", if that exercise is open.
    pub(crate) fn exercise_seed(&self) -> Option<u64> {
        self.practice(|practice, _| practice.exercise_seed)?
    }

    /// Starts the practice that `create` returns. Returns whether there is one.
    pub(crate) fn start_practice(&self, create: impl FnOnce(&mut Player) -> Option<Practice>) -> bool {
        self.finish_seek();
        self.stop_practice();

        self.0.practice_return_time.set(self.story().is_shown().then(|| self.now()));
        let practice = create(&mut self.player_mut());
        self.0.practice.replace(practice.map(Box::new));
        self.0.after_seek();
        self.is_practicing()
    }

    pub(crate) fn resume_practice(&self, bookmark: &str) -> bool {
        !bookmark.is_empty() && self.start_practice(|player| Practice::resume(player, bookmark))
    }

    pub(crate) fn send_to_practice(&self, command: PracticeCommand) -> Option<AnswerReport> {
        let report = self.0.practice.borrow_mut().as_mut()?.handle(command, &mut self.0.player.borrow_mut());
        self.0.after_seek();
        report
    }

    /// Ends the practice, and returns to the story that it interrupted, if any.
    pub(crate) fn close_practice(&self) {
        self.stop_practice();
        if let Some(at) = self.0.practice_return_time.take() {
            self.go_to(at);
        }
    }

    pub(crate) fn stop_practice(&self) {
        if let Some(practice) = self.0.practice.take() {
            practice.release(&mut self.0.player.borrow_mut());
            self.0.after_seek();
        }
    }
}

impl RunState {
    /// Ends the practice if something else, such as an API call, has moved the run. Returns whether it continues.
    pub(super) fn sync_practice(&self) -> bool {
        let mut practice = self.practice.borrow_mut();
        let mut player = self.player.borrow_mut();
        if let Some(ended) = practice.take_if(|practice| !practice.holds(&player)) {
            ended.release(&mut player);
        }
        practice.is_some()
    }
}
