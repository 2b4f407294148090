//! Evaluates a condition against the cluster, for expectations, breakpoints and searches.

use super::Player;
use crate::mon::{MonId, Monitor, RankSet, State, Time};
use crate::scenario::Condition;
use crate::sim::{EventFilter, EventKind, Trace, World};

impl Player {
    /// Returns whether the condition holds now.
    pub(crate) fn satisfies(&self, condition: &Condition) -> bool {
        holds(condition, self.now(), &self.world, &self.trace)
    }

    /// Returns whether the conditions of one line hold together now.
    pub(crate) fn satisfies_all(&self, conditions: &[Condition]) -> bool {
        all_conditions_hold(conditions, self.now(), &self.world, &self.trace)
    }

    /// Returns how many of the events that the condition counts have occurred.
    pub(crate) fn count_for(&self, condition: &Condition) -> u32 {
        count_events(condition, &self.world, &self.trace)
    }
}

/// Returns whether any condition describes a whole period, as `outage <= 10s` does. Such a condition can hold early and
/// fail later, so it must be evaluated only at the deadline.
pub(crate) fn needs_full_period(conditions: &[Condition]) -> bool {
    conditions.iter().any(|condition| {
        matches!(
            condition,
            Condition::Outage(_)
                | Condition::Unwritable(_)
                | Condition::Elections { .. }
                | Condition::Messages { .. }
                | Condition::Violation(None)
        )
    })
}

/// Returns whether the conditions of one line hold together at `at`.
pub fn all_conditions_hold(conditions: &[Condition], at: Time, world: &World, trace: &Trace) -> bool {
    conditions.iter().all(|condition| holds(condition, at, world, trace)) && hold_for_one_leader(conditions, world)
}

/// Returns whether the conditions about a leader and its quorum, if there is one, are all true of the same leader.
pub(super) fn hold_for_one_leader(conditions: &[Condition], world: &World) -> bool {
    let fits_all = |leader| conditions.iter().all(|condition| fits_leader(condition, leader, world));
    world.leader().is_none() || world.leaders().any(fits_all)
}

/// Returns whether `condition` is true of `leader`, or says nothing about a leader.
fn fits_leader(condition: &Condition, leader: &Monitor, world: &World) -> bool {
    match condition {
        Condition::Leader(Some(expected)) => leader.id == *expected,
        Condition::Quorum(expected) => starting_ranks(leader, world) == *expected,
        Condition::Serving => world.serving_leaders().any(|serving| serving.id == leader.id),
        Condition::LeftOut => {
            world.members(&leader.monmap).any(|(rank, mon)| !leader.quorum.contains(rank) && world.is_running(mon))
        }
        _ => true,
    }
}

/// Returns whether the condition holds at `at`, which must be between the world's latest event and its next one.
pub(crate) fn holds(condition: &Condition, at: Time, world: &World, trace: &Trace) -> bool {
    match condition {
        Condition::Leader(None) | Condition::Quorum(RankSet::EMPTY) => world.leader().is_none(),
        Condition::Leader(Some(_)) | Condition::Quorum(_) | Condition::LeftOut => {
            world.leaders().any(|leader| fits_leader(condition, leader, world))
        }
        Condition::State(mon, state) => world.monitor(*mon).state == *state,
        Condition::Epoch(epoch) => world.monitors().iter().map(|monitor| monitor.elector.epoch()).max() == Some(*epoch),
        Condition::Victories(min_count) => world.victories() >= *min_count,
        Condition::BranchTaken(branch, mon) => world.has_taken(*branch, *mon),
        Condition::TwoLeaders => {
            let epoch_of = |mon| world.monitor(mon).elector.epoch();
            let has_rival = |mon| claimed_leaders(world).any(|other| other != mon && epoch_of(other) == epoch_of(mon));
            claimed_leaders(world).any(has_rival)
        }
        Condition::Leaders(min_count) => claimed_leaders(world).count() >= *min_count as usize,
        Condition::Outage(max_duration) => world.longest_outage_by(at) <= *max_duration,
        Condition::Unwritable(max_duration) => world.longest_unwritable_by(at) <= *max_duration,
        Condition::Serving => world.serving().is_some(),
        Condition::Elections { count, .. } => count_events(condition, world, trace) == *count,
        Condition::ElectionsAtLeast { count, .. } => count_events(condition, world, trace) >= *count,
        Condition::AllUp => {
            world.newest_map().is_some_and(|map| world.members(map).all(|(_, mon)| world.is_running(mon)))
        }
        Condition::Messages { max_count, .. } => count_events(condition, world, trace) <= *max_count,
        Condition::Violation(None) => world.violations().is_empty(),
        Condition::Violation(Some(id)) => world.violations().iter().any(|(_, property)| property.is_named_by(id)),
        Condition::MonmapEpoch(mon, epoch) => world.monitor(*mon).monmap.epoch == *epoch,
        Condition::LastCommitted(mon, min_version) => world.monitor(*mon).store.paxos.last_committed >= *min_version,
        Condition::Lease(mon, state) => world.monitor(*mon).lease_state(at) == Some(*state),
        Condition::ClockWarning(None) => world.clock_warning().is_empty(),
        Condition::ClockWarning(Some(mon)) => world.clock_warning().iter().any(|skew| skew.mon == *mon),
    }
}

/// Returns a filter for the events that `condition` counts, or `None` if it does not count events.
pub(crate) fn event_filter(condition: &Condition) -> Option<EventFilter> {
    let (kind, message_kind, from, to) = match *condition {
        Condition::Elections { from, to, .. } | Condition::ElectionsAtLeast { from, to, .. } => {
            (EventKind::Victory, None, from, to)
        }
        Condition::Messages { kind, from, to, .. } => (EventKind::Send, Some(kind), from, to),
        _ => return None,
    };
    Some(EventFilter { kind, message: message_kind, from, to })
}

/// Counts the events that the condition refers to, using the world's counter if it has one. Breakpoints have no
/// counters, so their events are counted in the trace, which may have dropped the oldest events.
fn count_events(condition: &Condition, world: &World, trace: &Trace) -> u32 {
    let Some(filter) = event_filter(condition) else {
        return 0;
    };
    if let Some(count) = world.counted(filter) {
        return count;
    }
    trace.between(0, world.last_event()).iter().filter(|event| filter.matches(event)).count() as u32
}

/// Returns the monitors in the leader state. Unlike [`World::leaders`], their quorums need not be following them.
fn claimed_leaders(world: &World) -> impl Iterator<Item = MonId> + '_ {
    world.monitors().iter().filter(|monitor| monitor.state == State::Leader).map(|monitor| monitor.id)
}

/// Returns the starting ranks of the leader's quorum, or an empty set if there is no leader.
pub(super) fn quorum_starting_ranks(world: &World) -> RankSet {
    world.leaders().next().map_or(RankSet::EMPTY, |leader| starting_ranks(leader, world))
}

fn starting_ranks(leader: &Monitor, world: &World) -> RankSet {
    let mon_with_rank = |rank| leader.monmap.addr(rank).and_then(|addr| world.owner(addr));
    leader.quorum.iter().filter_map(mon_with_rank).map(|mon| world.starting_rank(mon)).collect()
}
