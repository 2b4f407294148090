//! Chooses a story's starting time so as to skip the election at startup.

use super::Player;
use super::phases::{PhaseKind, Phases};
use crate::mon::{Span, Time};
use crate::scenario::Scenario;

/// How long the settled cluster plays before the story begins.
const DURATION: Span = Span::from_secs(2);

/// The election at startup is out of view once the cluster has been steady for this long.
pub(crate) const SETTLE_TIME: Span = Span::from_secs(2);

/// A short period of playback on a settled cluster, which ends at the first step of a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadIn {
    pub start: Time,
    /// The time of the first note. An introduction that is timed during the startup is postponed.
    pub first_step: Time,
}

impl LeadIn {
    /// Returns `None` if the story is about startup: it has an action or a second note before the cluster has settled.
    pub fn for_scenario(scenario: &Scenario) -> Option<Self> {
        let phases = Phases::new(&Player::new(scenario.clone()));
        let quorum = phases.all().iter().find(|phase| phase.kind == PhaseKind::Quorum)?;
        // A whole second reads better on the clock and in the URL.
        let earliest = Time(quorum.start.0.next_multiple_of(1_000_000)) + SETTLE_TIME + DURATION;
        let actions = scenario.script.iter().map(|entry| entry.at).filter(|at| *at > Time::ZERO);
        let next_change = actions.chain(scenario.notes.get(1).map(|note| note.at)).min()?;
        let first_step = scenario.notes.first()?.at.max(earliest);
        (earliest < next_change).then(|| Self { start: Time(first_step.min(next_change).0 - DURATION.0), first_step })
    }
}
