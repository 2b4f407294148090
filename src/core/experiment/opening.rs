//! Chooses the playback start time of a run that is derived from another run, or from logs.

use super::Baseline;
use crate::mon::{Span, Time};
use crate::player::lead_in::LeadIn;
use crate::scenario::Scenario;

const SECOND_US: u64 = 1_000_000;
/// The time between the start of playback and the run's first action.
const LEAD_IN: Span = Span::from_secs(1);

/// Returns the time at which playback starts: after the initial election, unless the scenario is a lesson or a story
/// about starting up.
pub fn opening_time(scenario: &Scenario) -> Time {
    if !scenario.asks.is_empty() {
        return Time::ZERO;
    }
    if !scenario.notes.is_empty() {
        return LeadIn::for_scenario(scenario).map_or(Time::ZERO, |lead_in| lead_in.start);
    }
    match scenario.timeline().iter().find(|entry| entry.at > Time::ZERO) {
        Some(first_action) => Time(first_action.at.0.saturating_sub(LEAD_IN.0)),
        None => Time(Baseline::new(scenario).at().0.next_multiple_of(SECOND_US)),
    }
}
