//! Two runs that differ in the `compare` lines of a scenario.

use super::Outcome;
use super::simulation::Simulation;
use crate::mon::{Span, Time};
use crate::scenario::Scenario;
use crate::text::Said;

/// Shorter differences are ignored. Random latencies alone make two elections end at slightly different times.
const MIN_DIFFERENCE: Span = Span::from_secs(1);

/// The page looks for the first difference on its own thread, so the work is bounded.
const MAX_EVENTS: u32 = 500_000;

/// The scenario of the second run. It has all actions of the first, including those that the user applied.
///
/// # Errors
/// Fails if one of these actions cannot be performed in the second run.
pub fn second_run(first: &Scenario) -> Result<Scenario, Said> {
    first.variant(&first.compare)
}

/// The first time, up to `until`, from which the runs differ in their leader or number of elections for a second.
pub fn first_difference(first: &Scenario, second: &Scenario, until: Time) -> Option<Time> {
    let mut runs = [first, second].map(|scenario| Simulation::of(scenario).with_event_limit(MAX_EVENTS));
    let state = |run: &Simulation, scenario: &'_ Scenario| {
        let Outcome { leader, elections, .. } = Outcome::of(&run.world);
        // Ids can differ between the runs if the number of monitors does.
        (leader.map(|mon| scenario.monitors[mon.index()].name.clone()), elections)
    };
    let mut since = None;
    loop {
        let next = runs.iter().filter_map(Simulation::next_at).min().unwrap_or(Time(u64::MAX));
        if runs.iter().any(Simulation::is_full) {
            return None;
        }
        match since {
            Some(since) if next.since(since) >= MIN_DIFFERENCE => return Some(since),
            None if next > until => return None,
            _ => runs.iter_mut().for_each(|run| run.advance_to(next)),
        }
        since = (state(&runs[0], first) != state(&runs[1], second)).then(|| since.unwrap_or(next));
    }
}
