//! Checks the expectations of a draft in a separate run, independently of the playback position.

use super::Draft;
use crate::mon::Time;
use crate::player::{ExpectationStatus, Player};
use crate::text::LocalizedText;

/// Maximum number of simulation steps before the check gives up.
const MAX_STEPS: usize = 2_000_000;

/// An incremental check of a draft's expectations, so that a long scenario does not block the caller.
pub struct ExpectationCheck {
    player: Player,
    /// The time of the last expectation.
    end: Time,
    steps_taken: usize,
}

impl ExpectationCheck {
    pub fn new(draft: &Draft) -> Self {
        let end = draft.run.expects.last().map_or(Time::ZERO, |expect| expect.when.time());
        Self { player: Player::new(draft.run.clone()), end, steps_taken: 0 }
    }

    /// Simulates at most `steps` steps. Returns whether the check is over.
    pub fn advance(&mut self, steps: usize) -> bool {
        for _ in 0..steps {
            if self.player.is_full() {
                return true;
            }
            if self.player.next_at().is_none_or(|next_event_at| next_event_at > self.end) {
                // Advance just past the end, because an expectation gets its result only after its time has passed.
                self.player.advance_to(self.end.just_after());
                return true;
            }
            self.player.process_next();
        }

        self.steps_taken += steps;
        self.steps_taken >= MAX_STEPS || self.player.expectations().is_final()
    }

    /// Returns the warnings about expectations that hold, but probably not as intended.
    pub fn warnings(&self) -> impl Iterator<Item = LocalizedText> {
        (0..self.player.expectations().rows().len()).filter_map(|index| self.player.expectation_warning(index))
    }

    /// Returns the line index and result of each expectation. `draft` must still describe the scenario that was
    /// checked, but its lines may have moved.
    pub fn results(&self, draft: &Draft) -> Vec<(usize, ExpectationStatus)> {
        let line_indices = draft.analysis.expectation_lines.iter().copied();
        let results = self.player.expectations().rows().iter().map(|(_, result)| *result);
        line_indices.zip(results).collect()
    }
}
