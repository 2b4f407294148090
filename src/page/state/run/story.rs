//! The notes of a scenario as a story: time stops at each until its reader goes on.

use monscope_core::mon::Time;
use monscope_core::scenario::{By, Scripted};

use super::{Inner, RunHandle};

#[derive(Default)]
pub(super) struct StoryState {
    /// Playback stops at each note after this instant; `None`: at none.
    waits_at_notes: std::cell::Cell<Option<Time>>,
}

impl RunHandle {
    /// Whether a question waits for its answer. The page then hides everything that could give it away.
    pub fn question_open(&self) -> bool {
        false
    }

    /// Whether any question is still unanswered.
    pub fn has_unanswered(&self) -> bool {
        false
    }

    /// Whether the learner is working on a task.
    pub fn task_open(&self) -> bool {
        false
    }

    /// The user or a program has applied an action.
    pub(super) fn story_acted(&self) {}

    /// Lets time stop at each note after this instant, or at none.
    pub fn set_waits_at_notes(&self, after: Option<Time>) {
        self.0.story.waits_at_notes.set(after);
    }

    pub fn waits_at_notes(&self) -> bool {
        self.0.notes_after().is_some()
    }

    /// Does the author ask something? Then time stops at each question, and at the notes, which answer them.
    pub fn asks(&self) -> bool {
        self.0.asks()
    }

    /// Time goes on up to the first question from that instant on.
    pub fn ask_from(&self, from: Time) {
        self.hands_on().ask_from(from);
    }

    /// Is a story told? Not after somebody has acted: what the author says need not hold for what comes then.
    pub fn tells_story(&self) -> bool {
        self.0.tells_story()
    }

    /// To a step of the story; time stops there.
    pub fn go_to_step(&self, step: usize) {
        if let Some(at) = self.look(|player| player.steps().nth(step)) {
            self.set_playing(false);
            self.go_to(at);
        }
    }

    /// On to the next note: plays up to it, or goes there at once when it plays already.
    pub fn go_on_with_story(&self) {
        let told = self.look(|player| player.step_told());
        if self.playing() {
            self.go_to_step(told.map_or(0, |told| told + 1));
        } else {
            self.set_playing(true);
        }
    }

    pub fn step_of_story_back(&self) {
        let told = self.look(|player| player.step_told());
        self.go_to_step(told.unwrap_or_default().saturating_sub(1));
    }

    /// The story again, where somebody left it by acting; their run can be had back.
    pub fn return_to_story(&self) {
        let (story, left_at) = self.look(|player| {
            let by_hand = |done: &&Scripted| done.by == By::User;
            let first = player.script().iter().find(by_hand);
            (player.begun_anew(false), first.map_or(player.now(), |deed| deed.at))
        });
        let src = self.src();
        self.replace(story);
        self.set_src(src);
        self.go_to(left_at);
    }
}

impl Inner {
    /// Another scenario was loaded.
    pub(super) fn story_loaded(&self) {}

    /// Playback is about to start or stop.
    pub(super) fn story_playing(&self, _playing: bool) {}

    /// The page is about to be redrawn.
    pub(super) fn sync_story(&self) {}

    /// The section to repeat now.
    pub(super) fn loop_section(&self) -> Option<(Time, Time)> {
        self.section.get()
    }

    /// Where playback has to stop next. Called before each frame.
    pub(super) fn next_story_stop(&self) -> Option<Time> {
        let after = self.notes_after().filter(|_| self.tells_story())?;
        self.player.borrow_mut().wait_at_next_note(after)
    }

    pub(super) fn tells_story(&self) -> bool {
        let player = self.player.borrow();
        let has_steps = player.steps().len() > 1 || self.asks();
        self.notes_after().is_some() && has_steps && player.by_hand() == 0
    }

    pub(super) fn notes_after(&self) -> Option<Time> {
        self.story.waits_at_notes.get().or_else(|| self.asks().then_some(Time::ZERO))
    }

    fn asks(&self) -> bool {
        !self.player.borrow().scenario().asks.is_empty()
    }
}
