//! Evaluates a scenario's `expect` lines during a run.

use crate::mon::{MonId, RankSet, Time};
use crate::scenario::{Condition, Expect, When};
use crate::sim::world::Stretch;
use crate::sim::{EventKind, Trace, World};

/// The status of an expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Met {
    /// Not yet due or decided.
    Open,
    Yes,
    No,
    /// No longer applicable, because the user acted before the expectation was due.
    Void,
}

/// A scenario's expectations, each with its status.
#[derive(Clone, Debug, Default)]
pub struct Score {
    rows: Vec<(Expect, Met)>,
    open_count: usize,
}

impl Score {
    pub fn new(expects: &[Expect]) -> Self {
        Self { rows: expects.iter().map(|expect| (expect.clone(), Met::Open)).collect(), open_count: expects.len() }
    }

    pub fn rows(&self) -> &[(Expect, Met)] {
        &self.rows
    }

    /// Voids the expectations due at or after a user action at `at`, except those already decided early.
    pub(super) fn void_from(&mut self, at: Time) {
        for (expect, status) in &mut self.rows {
            let early_status = if expect.never { Met::No } else { Met::Yes };
            let was_decided_early = matches!(expect.when, When::By(_)) && *status == early_status;
            if expect.when.time() >= at && !was_decided_early {
                *status = Met::Void;
            }
        }
        self.open_count = self.rows.iter().filter(|(_, status)| *status == Met::Open).count();
    }

    /// Resolves the expectations that are due, using the world's current state.
    pub(super) fn resolve_due(&mut self, is_due: impl Fn(Time) -> bool, world: &World, trace: &Trace) {
        if self.open_count == 0 {
            return;
        }
        for (expect, status) in &mut self.rows {
            if *status == Met::Open && is_due(expect.when.time()) {
                let holds = holds_all(&expect.what, expect.when.time(), world, trace);
                *status = if holds == expect.never { Met::No } else { Met::Yes };
                self.open_count -= 1;
            }
        }
    }

    /// A lease expires without an event, so `by … lease` is also checked just before the event at `next`.
    pub(super) fn check_leases_before(&mut self, next: Time, world: &World, trace: &Trace) {
        if self.open_count == 0 {
            return;
        }
        let at = Time(next.0.saturating_sub(1)).max(world.now());
        for (expect, status) in &mut self.rows {
            let is_open = *status == Met::Open && matches!(expect.when, When::By(deadline) if at <= deadline);
            if is_open
                && expect.what.iter().any(|condition| matches!(condition, Condition::Lease(..)))
                && !needs_full_period(&expect.what)
                && holds_all(&expect.what, at, world, trace)
            {
                *status = if expect.never { Met::No } else { Met::Yes };
                self.open_count -= 1;
            }
        }
    }

    /// Resolves the `by` expectations that the latest step made true.
    pub(super) fn check_after_step(&mut self, world: &World, trace: &Trace) {
        if self.open_count == 0 {
            return;
        }
        for (expect, status) in &mut self.rows {
            let When::By(deadline) = expect.when else { continue };
            let is_open = *status == Met::Open && world.now() <= deadline && !needs_full_period(&expect.what);
            if is_open && holds_all(&expect.what, world.now(), world, trace) {
                *status = if expect.never { Met::No } else { Met::Yes };
                self.open_count -= 1;
            }
        }
    }
}

/// Returns whether any condition covers a whole period. Such conditions hold trivially at first, so they are only
/// evaluated at the deadline.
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

fn holds_all(conditions: &[Condition], at: Time, world: &World, trace: &Trace) -> bool {
    conditions.iter().all(|condition| holds(condition, at, world, trace))
}

/// Returns whether the condition holds at `at`, which must be between the world's latest event and its next one.
pub fn holds(condition: &Condition, at: Time, world: &World, trace: &Trace) -> bool {
    match condition {
        Condition::Leader(expected) => world.leader() == *expected,
        Condition::Quorum(expected) => quorum(world) == *expected,
        Condition::State(mon, state) => world.monitor(*mon).state == *state,
        Condition::Epoch(epoch) => world.monitors().iter().map(|m| m.elector.epoch()).max() == Some(*epoch),
        Condition::Victories(min) => world.victories() >= *min,
        Condition::BranchTaken(branch, mon) => world.has_taken(*branch, *mon),
        Condition::TwoLeaders => {
            let epoch = |mon| world.monitor(mon).elector.epoch();
            leaders(world).any(|mon| leaders(world).any(|other| other != mon && epoch(other) == epoch(mon)))
        }
        Condition::Leaders(min) => leaders(world).count() >= *min as usize,
        Condition::Outage(max) => world.longest_outage_by(at) <= *max,
        Condition::Unwritable(max) => world.longest_unwritable_by(at) <= *max,
        Condition::Serving => world.serving().is_some(),
        Condition::Elections { count, .. } => count_events(condition, world, trace) == *count,
        Condition::ElectionsAtLeast { count, .. } => count_events(condition, world, trace) >= *count,
        Condition::AllUp => {
            world.newest_map().is_some_and(|map| world.members(map).all(|(_, mon)| world.is_running(mon)))
        }
        Condition::LeftOut => world.leader().map(|leader| world.monitor(leader)).is_some_and(|leader| {
            world.members(&leader.monmap).any(|(rank, mon)| !leader.quorum.contains(rank) && world.is_running(mon))
        }),
        Condition::Messages { most: max, .. } => count_events(condition, world, trace) <= *max,
        Condition::Violation(None) => world.violations().is_empty(),
        Condition::Violation(Some(id)) => world.violations().iter().any(|(_, property)| property.id() == id),
        Condition::MonmapEpoch(mon, epoch) => world.monitor(*mon).monmap.epoch == *epoch,
        Condition::LastCommitted(mon, min) => world.monitor(*mon).store.paxos.last_committed >= *min,
        Condition::Lease(mon, state) => world.monitor(*mon).lease_state(at) == Some(*state),
        Condition::ClockWarning(None) => world.clock_warning().is_empty(),
        Condition::ClockWarning(Some(mon)) => world.clock_warning().iter().any(|skew| skew.mon == *mon),
    }
}

pub(crate) fn event_filter(condition: &Condition) -> Option<Stretch> {
    let (kind, message, from, to) = match *condition {
        Condition::Elections { from, to, .. } | Condition::ElectionsAtLeast { from, to, .. } => {
            (EventKind::Victory, None, from, to)
        }
        Condition::Messages { kind, from, to, .. } => (EventKind::Send, Some(kind), from, to),
        _ => return None,
    };
    Some(Stretch { kind, message, from, to })
}

/// Counts the events that the condition refers to. Breakpoints have no counter in the world, so for them only retained
/// events count.
fn count_events(condition: &Condition, world: &World, trace: &Trace) -> u32 {
    let Some(filter) = event_filter(condition) else {
        return 0;
    };
    world
        .counted(filter)
        .unwrap_or_else(|| trace.between(0, world.last_event()).iter().filter(|event| filter.has(event)).count() as u32)
}

fn leaders(world: &World) -> impl Iterator<Item = MonId> + '_ {
    world.monitors().iter().filter(|m| m.state == crate::mon::State::Leader).map(|m| m.id)
}

/// Returns the starting ranks of the leader's quorum, or an empty set if there is no leader.
pub(super) fn quorum(world: &World) -> RankSet {
    let Some(leader) = world.leader().map(|leader| world.monitor(leader)) else {
        return RankSet::EMPTY;
    };
    let owner = |rank| leader.monmap.addr(rank).and_then(|addr| world.owner(addr));
    leader.quorum.iter().filter_map(owner).map(|mon| world.starting_rank(mon)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::Kind;
    use crate::player::Player;
    use crate::scenario::read;

    /// Returns the status of each `expect` line in a run whose leader dies at 12 s.
    fn evaluate(expected: &str) -> Vec<Met> {
        let document = format!("monitors 5\nat 12s kill 0\n{expected}");
        let mut player = Player::new(read(&document).expect("a document without mistakes"));
        player.advance_to(Time::from_ms(31_000));
        player.score().rows().iter().map(|(_, status)| *status).collect()
    }

    #[test]
    fn messages_in_a_period_are_counted() {
        let mut player = Player::new(read("monitors 5\nat 12s kill 0").expect("no mistakes"));
        player.advance_to(Time::from_ms(31_000));
        let period = Time::from_ms(12_000)..=Time::from_ms(30_000);
        let is_counted = |event: &&crate::sim::Event| {
            event.kind == EventKind::Send && event.message == Some(Kind::Propose) && period.contains(&event.at)
        };
        let sent = player.trace.events().iter().filter(is_counted).count();
        assert!(sent > 0, "the others elect");
        let line = |max: usize| format!("messages propose <= {max} from 12s to 30s");
        let expected = format!(
            "expect at 30s {}\nexpect at 30s {}\nexpect at 30s never {}\nexpect by 30s never {}",
            line(sent),
            line(sent - 1),
            line(sent - 1),
            line(sent),
        );
        assert_eq!(evaluate(&expected), [Met::Yes, Met::No, Met::Yes, Met::No]);
    }

    #[test]
    fn evicted_events_are_still_counted() {
        let text = "monitors 5\n\
            expect at 50000s never messages propose <= 3 from 0s to 9s elections == 1 from 0s to 9s\n\
            expect at 50000s elections == 1 from 0s to 9s\n";
        let mut player = Player::new(read(text).expect("no mistakes"));
        player.advance_to(Time::from_ms(50_000_000));
        assert!(player.events()[0].at > Time::from_ms(9_000), "long enough");
        assert_eq!(player.score().rows().iter().map(|(_, status)| *status).collect::<Vec<Met>>(), [Met::Yes, Met::Yes]);
    }

    #[test]
    fn invalid_conditions_have_clear_errors() {
        for (condition, message) in [
            ("messages proposal <= 4 from 1s to 2s", "did you mean `propose`?"),
            ("messages propose 4 from 1s to 2s", "expected `<=`, found `4`"),
            ("messages propose <= 4", "expected `from`, found the end of the line"),
            ("messages propose <= 4 from 2s to 1s", "the end time (1 s) is before the start time (2 s)"),
        ] {
            let error = read(&format!("monitors 3\nexpect at 5s {condition}")).expect_err("a mistake");
            assert!(error.to_string().contains(message), "{condition}: {error}");
        }
    }
}
