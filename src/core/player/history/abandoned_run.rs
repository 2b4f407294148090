//! The run that somebody left: they went back in time, and did something else.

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
    /// Forgets the future that was known, and what people did in it; it can be had back.
    pub(in crate::player) fn fork(&mut self) {
        let last = self.world.last_event();
        let by_user = |entry: &Scripted| entry.by == By::User;
        if self.timeline.entries[self.timeline.done..].iter().any(by_user) || self.trace.last > last {
            self.left = Some(self.leaving(last));
        }
        self.forget_after(last);
        self.timeline.drop_later_by_users();
    }

    /// Forgets all that is known of what came after an event.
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

    /// Goes to the run that was left, as far as it was known; the present one is left now. False: there is none.
    pub fn back_to_left(&mut self) -> bool {
        let until = self.turn_to_left();
        until.inspect(|until| self.seek(*until)).is_some()
    }

    /// The same, but only to where the two runs part; gives the instant up to which the other one was known.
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
