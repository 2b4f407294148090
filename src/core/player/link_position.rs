//! The playback position and the scenario that a shared link stores.

use std::num::NonZeroU32;

use super::Player;
use crate::mon::Time;
use crate::scenario::Scenario;
use crate::scenario::gallery::{Entry, GALLERY, text_identity};
use crate::sim::EventId;

#[doc(hidden)]
impl Player {
    /// Returns the playback position as a time and an event count. The count is `Some` only if the time alone is
    /// ambiguous, because more events are due at the same instant.
    pub fn moment(&self) -> (Time, Option<u32>) {
        let has_more_events_now = self.next_at().is_some_and(|next_at| next_at <= self.now());
        (self.now(), has_more_events_now.then(|| self.world.last_event()))
    }

    /// Returns a scenario that replays this run: the original, unless the user has acted.
    pub fn replay_scenario(&self) -> Scenario {
        if self.user_action_count() == 0 { self.rerun_scenario(false) } else { self.document() }
    }

    /// Moves to a position returned by [`Self::moment`].
    pub fn go_to_moment(&mut self, at: Time, event_count: Option<u32>) {
        self.seek(at);
        let Some(event_count) = event_count else { return };
        if event_count >= self.world.last_event() {
            return;
        }

        // The seek has played all events at this instant, so go back to the requested one.
        match NonZeroU32::new(event_count) {
            Some(event_id) => {
                self.go_to_event(EventId(event_id));
            }
            None => self.restart(),
        }
    }

    /// Returns the built-in scenario that this run plays, ignoring differences in the seed and overlays. Returns `None`
    /// if there is none, or if the user has applied an action.
    pub fn built_in(&self) -> Option<&'static Entry> {
        if self.user_action_count() > 0 {
            return None;
        }

        let Scenario { seed, overlays, .. } = self.scenario;
        let is_match = |entry: &&Entry| Scenario { seed, overlays, ..entry.scenario() } == self.scenario;
        GALLERY.iter().filter(|entry| entry.title() == self.scenario.title).find(is_match)
    }

    /// Whether the run has the title and notes of a built-in story, whatever its settings and the user's actions.
    pub fn tells_built_in_story(&self) -> bool {
        let has_same_notes = |entry: &Entry| note_identities(&entry.scenario()).eq(note_identities(&self.scenario));
        GALLERY.iter().any(|entry| entry.title() == self.scenario.title && has_same_notes(entry))
    }
}

fn note_identities(scenario: &Scenario) -> impl Iterator<Item = (Time, &str)> {
    scenario.notes.iter().map(|note| (note.at, text_identity(&note.text)))
}
