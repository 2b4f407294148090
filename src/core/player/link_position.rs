//! This very moment of a run, as links name it.

use std::num::NonZeroU32;

use super::Player;
use crate::mon::Time;
use crate::scenario::Scenario;
use crate::scenario::gallery::{Entry, GALLERY};
use crate::sim::EventId;

#[doc(hidden)]
impl Player {
    /// The instant; and how many events have happened, where more are to come in that same instant.
    pub fn moment(&self) -> (Time, Option<u32>) {
        let more = self.next_at().is_some_and(|next| next <= self.now());
        (self.now(), more.then(|| self.world.last_event()))
    }

    /// The scenario that replays this run, as it was given where nobody did anything.
    pub fn as_made(&self) -> Scenario {
        if self.by_hand() == 0 { self.scenario.clone() } else { self.document() }
    }

    /// Goes to what [`Self::moment`] said.
    pub fn go_to_moment(&mut self, at: Time, events: Option<u32>) {
        self.seek(at);
        let Some(events) = events.filter(|events| *events < self.world.last_event()) else {
            return;
        };
        match NonZeroU32::new(events) {
            Some(event) => {
                self.go_to_event(EventId(event));
            }
            None => self.restart(),
        }
    }

    /// The built-in scenario that this is, whatever its seed, as long as nobody did anything in it.
    pub fn built_in(&self) -> Option<&'static Entry> {
        let same = |entry: &&Entry| {
            let Scenario { seed, overlays, .. } = self.scenario;
            Scenario { seed, overlays, ..entry.scenario() } == self.scenario
        };
        GALLERY.iter().filter(|entry| entry.title() == self.scenario.title).filter(|_| self.by_hand() == 0).find(same)
    }
}
