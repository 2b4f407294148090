//! The condition that a search tries to make true.

use super::SearchSpec;
use crate::experiment::simulation::Simulation;
use crate::mon::Time;
use crate::player::conditions::{all_conditions_hold, event_filter, needs_full_period};
use crate::player::rewrite_as_upper_bound;
use crate::scenario::{Condition, Expect, Scenario, When, read_conditions};
use crate::sim::{Trace, World};
use crate::text::{LocalizedText, phrase};

#[derive(Clone, Debug)]
pub(super) struct Goal {
    conditions: Vec<Condition>,
    is_negated: bool,
    /// The earliest time at which the goal is checked.
    check_from: Time,
    until: Time,
    /// Whether the goal can become true or false between two events.
    depends_on_time: bool,
}

impl Goal {
    pub(crate) fn parse(spec: &SearchSpec, scenario: &Scenario) -> Result<Self, LocalizedText> {
        let (has_never, conditions) =
            parse_goal(&spec.goal, scenario).map_err(|reason| phrase::FindBadGoal.with("reason", reason))?;
        let is_negated = has_never != spec.violate;

        let event_filters = conditions.iter().filter_map(event_filter);
        let period_end = event_filters.map(|filter| filter.to).max().unwrap_or_default();
        if period_end > spec.until {
            return Err(phrase::FindPeriodTooLate.into());
        }

        // A bound such as `unwritable <= 60s` holds early in every run, so check such a goal only at the end.
        let check_from = if !is_negated && needs_full_period(&conditions) { spec.until } else { period_end };
        let depends_on_time = conditions.iter().any(|condition| {
            matches!(condition, Condition::Outage(_) | Condition::Unwritable(_) | Condition::Lease(..))
        });
        Ok(Self { conditions, is_negated, check_from, until: spec.until, depends_on_time })
    }

    /// Enables the event counters and invariant checks that the goal's conditions need.
    pub(crate) fn prepare(&self, world: &mut World) {
        for filter in self.conditions.iter().filter_map(event_filter) {
            world.count(filter);
        }
        if self.conditions.iter().any(|condition| matches!(condition, Condition::Violation(_))) {
            world.set_checked(world.supports_invariant_checks());
        }
    }

    pub(crate) fn expectation(&self, at: Time) -> Expect {
        Expect { when: When::At(at), never: self.is_negated, conditions: self.conditions.clone() }
    }

    /// Returns the first time at which the goal holds in all of the simulations, which must start at the same time.
    pub(crate) fn run_until_reached_in_all(&self, simulations: &mut [Simulation]) -> Option<Time> {
        let mut at = simulations.first()?.now();
        loop {
            let candidate = at;
            for simulation in &mut *simulations {
                simulation.advance_to(at);
                at = self.run_until_reached(simulation)?;
            }
            if at == candidate {
                return Some(at);
            }
        }
    }

    /// Runs until the goal holds, and returns that time. Like an expectation, the goal is checked only after all
    /// simultaneous events have run.
    pub(crate) fn run_until_reached(&self, simulation: &mut Simulation) -> Option<Time> {
        let trace = Trace::off();
        simulation.advance_to(self.check_from);
        while !simulation.has_reached_limit() {
            let now = simulation.now();
            if self.holds(now, &simulation.world, &trace) {
                return Some(now);
            }

            // A condition on a duration can become true while no event occurs, so also check the end of that gap.
            let next_event_at = simulation.next_at().filter(|at| *at <= self.until);
            let just_before_next_event = next_event_at.map_or(self.until, Time::just_before);
            if self.depends_on_time && self.holds(just_before_next_event, &simulation.world, &trace) {
                return Some(just_before_next_event);
            }

            let Some(next_event_at) = next_event_at else { break };
            simulation.advance_to(next_event_at);
        }
        None
    }

    pub(crate) fn holds_at(&self, simulation: &mut Simulation, at: Time) -> bool {
        simulation.advance_to(at);
        at <= self.until && !simulation.has_reached_limit() && self.holds(at, &simulation.world, &Trace::off())
    }

    fn holds(&self, at: Time, world: &World, trace: &Trace) -> bool {
        all_conditions_hold(&self.conditions, at, world, trace) != self.is_negated
    }
}

/// Parses a goal in the syntax of an `expect` line. Returns whether it is negated, and its conditions.
///
/// A lower bound such as `unwritable >= 60s` is rewritten as `never unwritable <= 60s`. It must be the only condition,
/// because `never` negates the whole line.
fn parse_goal(text: &str, scenario: &Scenario) -> Result<(bool, Vec<Condition>), LocalizedText> {
    let parse_conditions = |text: &str| read_conditions(text, scenario).map_err(|error| error.message.clone());
    // Try every offset, because a lower bound need not start the text: it can follow `never`.
    let mut bounds =
        text.char_indices().filter_map(|(offset, _)| Some((offset, rewrite_as_upper_bound(&text[offset..])?)));
    let Some((bound_offset, upper_bound)) = bounds.next() else { return parse_conditions(text) };
    if bounds.next().is_some() {
        return Err(phrase::FindLowerBoundAlone.into());
    }

    let (has_never, conditions) = parse_conditions(&format!("{}{upper_bound}", &text[..bound_offset]))?;
    if conditions.len() != 1 {
        return Err(phrase::FindLowerBoundAlone.into());
    }
    Ok((!has_never, conditions))
}
