//! Minimizes the faults that a search found, keeping only the simplifications that still reach the search's goal.

use std::ops::Range;

use crate::mon::{Span, Time};
use crate::scenario::Scripted;
use crate::sim::Action;

/// The units that times are rounded to, the coarsest first.
const ROUNDING_UNITS: [Span; 6] =
    [Span::from_secs(10), Span::from_secs(5), Span::SECOND, Span::from_ms(100), Span::from_ms(10), Span::from_ms(1)];

/// Simplifies `faults` by removing some, making cuts two-way and rounding times, as long as `reaches_goal` still
/// accepts them. No fault is moved to `start` or earlier.
pub(super) fn shrink(
    mut faults: Vec<Scripted>,
    start: Time,
    reaches_goal: &dyn Fn(&[Scripted]) -> bool,
) -> Vec<Scripted> {
    simplify_actions(&mut faults, reaches_goal);
    loop {
        for index in 0..faults.len() {
            round_fault_time(&mut faults, index, start, reaches_goal);
        }
        // Try again, because rounding the times can make another fault unnecessary.
        if !simplify_actions(&mut faults, reaches_goal) {
            return faults;
        }
    }
}

/// Removes faults and makes cuts two-way, one at a time, while the goal is still reached. Returns whether anything
/// changed.
pub(super) fn simplify_actions(faults: &mut Vec<Scripted>, reaches_goal: &dyn Fn(&[Scripted]) -> bool) -> bool {
    let mut has_changed = false;
    loop {
        let removals = (0..faults.len()).map(|index| [&faults[..index], &faults[index + 1..]].concat());
        let two_way_cuts = (0..faults.len()).filter_map(|index| with_two_way_cut(faults, index));
        let Some(candidate) = removals.chain(two_way_cuts).find(|candidate| reaches_goal(candidate)) else {
            return has_changed;
        };
        *faults = candidate;
        has_changed = true;
    }
}

/// Replaces a one-way cut with a two-way cut, which `monscope lab` can apply. Returns `None` for any other fault.
fn with_two_way_cut(faults: &[Scripted], index: usize) -> Option<Vec<Scripted>> {
    let Action::Cut { from, to, both: false, how } = faults[index].action else { return None };
    let mut faults = faults.to_vec();
    faults[index].action = Action::Cut { from, to, both: true, how };
    Some(faults)
}

/// Rounds a fault's time as coarsely as possible while still reaching the goal. Later faults may shift with it.
fn round_fault_time(faults: &mut Vec<Scripted>, index: usize, start: Time, reaches_goal: &dyn Fn(&[Scripted]) -> bool) {
    let old_time = faults[index].at;
    let previous_time = if index == 0 { start } else { faults[index - 1].at };
    let is_valid = |faults: &[Scripted]| faults[0].at > start && faults.is_sorted_by_key(|fault| fault.at);

    for unit in ROUNDING_UNITS {
        // Try the earliest time first, so that the resulting scenario is short.
        let earliest_time = previous_time.just_after().round_up(unit);
        for new_time in [earliest_time, old_time.round_down(unit), old_time.round_up(unit)] {
            // Move the fault together with the later ones, or else alone.
            for end in [faults.len(), index + 1] {
                let candidate = with_moved_faults(faults, index..end, new_time);
                if is_valid(&candidate) && reaches_goal(&candidate) {
                    *faults = candidate;
                    return;
                }
            }
        }
    }
}

/// Moves the first fault in `range` to `new_time`, and the others in `range` by the same amount.
fn with_moved_faults(faults: &[Scripted], range: Range<usize>, new_time: Time) -> Vec<Scripted> {
    let old_time = faults[range.start].at;
    let mut faults = faults.to_vec();
    for fault in &mut faults[range] {
        fault.at = new_time + fault.at.since(old_time);
    }
    faults
}

/// Rounds `reached_at` up, by at most one second, to the coarsest unit at which the goal still holds.
pub(super) fn round_up(reached_at: Time, goal_holds_at: &dyn Fn(Time) -> bool) -> Time {
    let units = ROUNDING_UNITS.into_iter().filter(|unit| *unit <= Span::SECOND);
    units.map(|unit| reached_at.round_up(unit)).find(|at| goal_holds_at(*at)).unwrap_or(reached_at)
}
