//! Chooses where playback of a story (a scenario with notes) starts, so that it skips the election at startup.

use super::Player;
use super::phases::{PhaseKind, Phases};
use crate::mon::{Span, Time};
use crate::scenario::Scenario;

/// How long playback shows the settled cluster before the story's first note or action.
const LEAD_IN_DURATION: Span = Span::from_secs(2);

/// How long the page keeps showing the startup election after the first quorum has formed.
pub const SETTLE_TIME: Span = Span::from_secs(2);

/// A short period that shows the settled cluster before a story's first note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadIn {
    pub start: Time,
    /// The time at which the first note is shown. A note timed during startup is postponed until the cluster has
    /// settled.
    pub first_note_at: Time,
}

impl LeadIn {
    /// Computes a scenario's lead-in. Returns `None` if the story is about startup, meaning that it has an action or a
    /// second note before the cluster has settled.
    pub fn for_scenario(scenario: &Scenario) -> Option<Self> {
        let phases = Phases::new(&Player::new(scenario.clone()));
        let first_quorum = phases.all().iter().find(|phase| phase.kind == PhaseKind::Quorum)?;
        // Round up to a whole second, which is easier to read on the clock and in the URL.
        let earliest_note_at = first_quorum.start.round_up(Span::SECOND) + SETTLE_TIME + LEAD_IN_DURATION;

        let action_times = scenario.script.iter().map(|entry| entry.at).filter(|at| *at > Time::ZERO);
        let second_note_at = scenario.notes.get(1).map(|note| note.at);
        let first_change_at = action_times.chain(second_note_at).min()?;
        if first_change_at <= earliest_note_at {
            return None;
        }

        let first_note_at = scenario.notes.first()?.at.max(earliest_note_at);
        let start = first_note_at.min(first_change_at) - LEAD_IN_DURATION;
        Some(Self { start, first_note_at })
    }
}
