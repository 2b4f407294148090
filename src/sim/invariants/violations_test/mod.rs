//! Tests that the checker detects a violation of each safety property.
//!
//! Each test runs a normal simulation, and then corrupts a copy of one monitor. It checks which property is reported,
//! and which earlier event the violation conflicts with.

mod stored_state;
mod votes;

use std::num::NonZeroU32;
use std::sync::Arc;

use monscope_mon::decision::Path;
use monscope_mon::effect::{Effect, Outcome, Write};
use monscope_mon::elector::AnyElector;
use monscope_mon::elector::luminous::Elector;
use monscope_mon::elector::modern::ElectionLogic;
use monscope_mon::message::{Body, Election, ElectionOp};
use monscope_mon::monmap::{NameSet, Rules};
use monscope_mon::paxos::{Phase, Value};
use monscope_mon::tracker::{ConnectionReport, ConnectionTracker, Real, TrackerState};
use monscope_mon::{
    Branch, Edition, Input, Kind, MonId, MonMap, Monitor, Name, Rank, RankSet, Span, State, Strategy, Time, Timer,
};

use super::Violation;
use crate::{Action, Cluster, Event, EventId, EventKind, How, Property, Trace, World};

const MON_A: MonId = MonId(0);
const MON_B: MonId = MonId(1);
const MON_C: MonId = MonId(2);

/// A test cluster with a fixed latency of 20 ms, and its script.
#[derive(Clone, Copy)]
struct ClusterSetup<'a> {
    monitor_count: usize,
    /// The monitors to boot at time zero, or empty for all of them.
    boot_mons: &'a [u8],
    /// The monmap's election settings, such as the strategy. `None` selects Luminous, which has no such settings.
    rules: Option<Rules>,
    /// The actions to apply after booting, each with its time in seconds.
    actions: &'a [(u64, Action)],
}

/// A stable quorum of three, led by mon.a.
const STABLE_QUORUM: ClusterSetup<'_> = cluster_setup(3, &[]);
/// An election in which mon.a has three of five votes and is waiting for its election timer.
const WAITING_CANDIDATE: ClusterSetup<'_> = cluster_setup(5, &[0, 1, 2]);
/// An election in which mon.c has voted for mon.b, which is waiting for mon.a's vote.
const VOTED_FOR_B: ClusterSetup<'_> = cluster_setup(3, &[1, 2]);
const CONNECTIVITY_QUORUM: ClusterSetup<'_> = STABLE_QUORUM.with_strategy(Strategy::Connectivity);

const fn cluster_setup(monitor_count: usize, boot_mons: &[u8]) -> ClusterSetup<'_> {
    ClusterSetup { monitor_count, boot_mons, rules: None, actions: &[] }
}

impl<'a> ClusterSetup<'a> {
    const fn with_strategy(self, strategy: Strategy) -> Self {
        let rules = Some(Rules {
            strategy,
            disallowed: NameSet::EMPTY,
            tiebreaker: None,
            marked_down: NameSet::EMPTY,
            min_release: Edition::Modern.release(),
            removed: RankSet::EMPTY,
        });
        Self { rules, ..self }
    }

    const fn actions(self, actions: &'a [(u64, Action)]) -> Self {
        Self { actions, ..self }
    }
}

/// A finished simulation, plus a monitor, event and outcome that a test corrupts and passes to the checker.
struct Run {
    world: World,
    trace: Trace,
    monitor: Monitor,
    event: Event,
    outcome: Outcome,
}

/// Simulates `setup` until `until_ms`, and copies the monitor `mon` for the test to corrupt.
fn simulate_monitor(setup: ClusterSetup<'_>, until_ms: u64, mon: MonId) -> Run {
    let (world, trace) = simulate(setup, until_ms);
    assert_eq!(world.violations(), []);
    let next_id = NonZeroU32::new(world.last_event() + 1).expect("a nonzero id");
    let draft_event = world.draft_event(EventKind::Timer, Some(mon));
    Run {
        monitor: world.monitor(mon).clone(),
        event: Event { id: EventId(next_id), ..draft_event },
        outcome: Outcome::default(),
        world,
        trace,
    }
}

fn simulate(setup: ClusterSetup<'_>, until_ms: u64) -> (World, Trace) {
    let mut cluster =
        Cluster::with_monitors(setup.monitor_count, setup.rules.map_or(Edition::Luminous, |_| Edition::Modern));
    cluster.rules = setup.rules.unwrap_or(cluster.rules);
    cluster.network.latency = (Span::from_ms(20), Span::from_ms(20));
    let (mut world, mut trace) = (World::new(&cluster), Trace::default());
    let boot = Action::Boot(setup.boot_mons.iter().copied().map(MonId).collect());
    for ((at_secs, action), index) in [(0, boot)].iter().chain(setup.actions).zip(0..) {
        world.run_until(Time::from_ms(at_secs * 1_000), &mut trace);
        let result = world.act(action, index, &mut trace);
        result.expect("a valid action");
    }
    world.run_until(Time::from_ms(until_ms), &mut trace);
    (world, trace)
}

impl Run {
    fn elector(&mut self) -> &mut Elector {
        match &mut self.monitor.elector {
            AnyElector::Luminous(elector) => elector,
            AnyElector::Modern(_) => panic!("expected the Luminous edition"),
        }
    }

    fn logic(&mut self) -> &mut ElectionLogic {
        match &mut self.monitor.elector {
            AnyElector::Modern(elector) => &mut elector.logic,
            AnyElector::Luminous(_) => panic!("expected the modern edition"),
        }
    }

    fn effect(&mut self, effect: Effect) {
        self.outcome.effects.push(effect);
    }

    fn push_victory(&mut self, epoch: u32, quorum: &[u8]) {
        self.effect(Effect::Victory { epoch, quorum: quorum.iter().copied().map(Rank).collect() });
    }

    fn push_election_message(&mut self, op: ElectionOp, epoch: u32) {
        let election = Election { op, epoch, mon_features: 1, monmap: Arc::clone(&self.monitor.monmap), scoring: None };
        self.effect(Effect::Send { to: self.monitor.addr, body: Body::Election(election) });
    }

    /// Returns the latest event that matches `predicate`. Panics if there is none.
    fn last_event(&self, predicate: impl Fn(&Event) -> bool) -> Option<EventId> {
        let matching_event = self.trace.events().iter().rev().find(|event| predicate(event));
        assert!(matching_event.is_some(), "no matching event in the trace");
        matching_event.map(|event| event.id)
    }

    fn last_epoch_change(&self, mon: MonId) -> Option<EventId> {
        self.last_event(|event| event.mon == Some(mon) && event.kind.is_handled() && event.epoch != event.epoch_before)
    }

    fn violations(&mut self) -> Vec<Violation> {
        let epoch = self.monitor.elector.epoch();
        self.event.epoch = epoch;
        self.event.state = self.monitor.state;
        let mut checker = self.world.checker.clone();
        let mut violations = Vec::new();
        checker.observe(&self.monitor, &self.event, &self.outcome, &mut violations);
        violations
    }

    fn assert_violation(&mut self, property: Property, conflicting_event: Option<EventId>) {
        let violations = self.violations();
        assert!(!violations.is_empty(), "expected a violation of {}", property.id());
        assert!(
            violations.iter().all(|violation| *violation == Violation { property, conflicts_with: conflicting_event }),
            "expected only violations of {} against {conflicting_event:?}, found {violations:?}",
            property.id()
        );
    }

    fn assert_no_violations(&mut self) {
        assert_eq!(self.violations(), []);
    }
}

#[test]
fn normal_runs_have_no_violations() {
    for (setup, until_ms) in
        [(STABLE_QUORUM, 9_000), (WAITING_CANDIDATE, 2_000), (VOTED_FOR_B, 2_000), (CONNECTIVITY_QUORUM, 9_000)]
    {
        for mon in [MON_A, MON_B, MON_C] {
            simulate_monitor(setup, until_ms, mon).assert_no_violations();
        }
    }
}

#[test]
fn an_unexpected_abort_is_a_violation() {
    let mut run = simulate_monitor(STABLE_QUORUM, 9_000, MON_C);
    run.elector().epoch -= 1;
    run.effect(Effect::Abort(Branch::Bump1));
    let violations = run.violations();
    assert!(violations.contains(&Violation { property: Property::Assertion, conflicts_with: None }));
    run.world.checker.distrust_sessions();
    let violations = run.violations();
    let is_assertion = |violation: &Violation| violation.property == Property::Assertion;
    assert!(!violations.iter().any(is_assertion), "an abort should be allowed if sessions are unreliable");
    run = simulate_monitor(STABLE_QUORUM, 9_000, MON_C);
    run.effect(Effect::Abort(Branch::C3));
    run.assert_no_violations();
}

#[test]
fn a_violation_event_links_the_conflicting_events() {
    let (mut world, mut trace) = simulate(STABLE_QUORUM, 9_000);
    world.monitors[2].leader = Some(Rank(1));
    let input_event = world.handle_input(
        MON_C,
        Input::Timer(Timer::Ping),
        world.draft_event(EventKind::Timer, Some(MON_C)),
        &mut trace,
    );
    let [(event, Property::OneLeaderFollowed)] = *world.violations() else {
        panic!("expected one violation: {:?}", world.violations());
    };
    let event = trace.get(event).expect("the event is in the trace");
    assert_eq!((event.kind, event.mon, event.cause), (EventKind::Violation, Some(MON_C), Some(input_event)));
    let conflicting_event = event.related.and_then(|id| trace.get(id)).expect("a conflicting event");
    assert_eq!((conflicting_event.mon, conflicting_event.message), (Some(MON_C), Some(Kind::Victory)));
}
