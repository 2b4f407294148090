//! Saves the run that is abandoned when the user seeks back and acts, so that it can be restored.

use crate::mon::Time;
use crate::player::Player;
use crate::scenario::{By, Scripted};

#[derive(Clone, Debug)]
pub(in crate::player) struct Left {
    script: Vec<Scripted>,
    common: u32,
    until: Time,
}

#[doc(hidden)]
impl Player {
    /// Discards the known future and the user's actions in it, saving them as the abandoned run.
    pub(in crate::player) fn fork(&mut self) {
        let last = self.world.last_event();
        let by_user = |entry: &Scripted| entry.by == By::User;
        if self.timeline.entries[self.timeline.done..].iter().any(by_user) || self.trace.last > last {
            self.left = Some(self.leaving(last));
        }
        self.forget_after(last);
        self.timeline.drop_later_by_users();
    }

    /// Discards the events, leader changes and keyframes after `last_event`.
    fn forget_after(&mut self, last: u32) {
        if self.trace.last > last {
            self.trace.truncate(last);
            self.forks += 1;
        }
        self.reached = Time::ZERO;
        self.reigns.forget_after(last);
        self.history.forget_after(last);
    }

    fn leaving(&self, common: u32) -> Left {
        Left { script: self.timeline.entries.to_vec(), common, until: self.known_until() }
    }

    pub const fn has_left(&self) -> bool {
        self.left.is_some()
    }

    /// Swaps the current run with the abandoned one, and seeks to its furthest known time. Returns `false` if there is
    /// no abandoned run.
    pub fn back_to_left(&mut self) -> bool {
        let until = self.turn_to_left();
        until.inspect(|until| self.seek(*until)).is_some()
    }

    /// Like [`Self::back_to_left`], but stops at a keyframe before the runs diverge, and returns the time to seek to.
    pub fn turn_to_left(&mut self) -> Option<Time> {
        let left = self.left.take()?;
        let leaving = self.leaving(left.common);
        self.travel(|world, _| world.last_event() <= left.common);
        self.forget_after(left.common);
        self.timeline.entries = left.script;
        self.timeline.revision += 1;
        self.left = Some(leaving);
        self.settle();
        Some(left.until)
    }
}
