//! Tests that the checker detects a violation of each property. Each test runs a normal simulation, corrupts one
//! monitor, and checks the reported property and the event that it contradicts.

mod kept;
mod votes;

use std::num::NonZeroU32;
use std::sync::Arc;

use super::Broken;
use crate::mon::decision::Path;
use crate::mon::effect::{Effect, Outcome, Write};
use crate::mon::elector::AnyElector;
use crate::mon::elector::luminous::Elector;
use crate::mon::elector::modern::ElectionLogic;
use crate::mon::message::{Body, Election, ElectionOp};
use crate::mon::monmap::{NameSet, Rules};
use crate::mon::paxos::{Phase, Value};
use crate::mon::tracker::{ConnectionReport, ConnectionTracker, Held, Real};
use crate::mon::{
    Branch, Edition, Input, Kind, MonId, MonMap, Monitor, Name, Rank, RankSet, Span, State, Strategy, Time, Timer,
};
use crate::sim::{Action, Cluster, Event, EventId, EventKind, How, Property, Trace, World};

const A: MonId = MonId(0);
const B: MonId = MonId(1);
const C: MonId = MonId(2);

/// A test cluster with a fixed latency of 20 ms, and its script.
#[derive(Clone, Copy)]
struct Setup<'a> {
    monitors: usize,
    /// The monitors to boot at time zero, or empty for all of them.
    boot: &'a [u8],
    /// The rules for the modern elector, or `None` for Luminous.
    rules: Option<Rules>,
    /// Later actions, with their times in seconds.
    then: &'a [(u64, Action)],
}

/// A stable quorum of three, led by mon.a.
const SETTLED: Setup<'_> = booted(3, &[]);
/// mon.a has three of five votes and waits for its timer.
const CANDIDATE: Setup<'_> = booted(5, &[0, 1, 2]);
/// mon.c voted for mon.b, which waits for mon.a's vote.
const VOTED: Setup<'_> = booted(3, &[1, 2]);
const SCORED: Setup<'_> = SETTLED.by(Strategy::Connectivity);

const fn booted(monitors: usize, boot: &[u8]) -> Setup<'_> {
    Setup { monitors, boot, rules: None, then: &[] }
}

impl<'a> Setup<'a> {
    const fn by(self, strategy: Strategy) -> Self {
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

    const fn then(self, then: &'a [(u64, Action)]) -> Self {
        Self { then, ..self }
    }
}

struct Run {
    world: World,
    trace: Trace,
    monitor: Monitor,
    event: Event,
    outcome: Outcome,
}

fn run(setup: Setup<'_>, ms: u64, mon: MonId) -> Run {
    let (world, trace) = played(setup, ms);
    assert_eq!(world.violations(), []);
    let next = NonZeroU32::new(world.last_event() + 1).expect("more than none");
    let draft = world.draft(EventKind::Timer, Some(mon));
    Run {
        monitor: world.monitor(mon).clone(),
        event: Event { id: EventId(next), ..draft },
        outcome: Outcome::default(),
        world,
        trace,
    }
}

fn played(setup: Setup<'_>, ms: u64) -> (World, Trace) {
    let mut cluster = Cluster::of(setup.monitors, setup.rules.map_or(Edition::Luminous, |_| Edition::Modern));
    cluster.rules = setup.rules.unwrap_or(cluster.rules);
    cluster.network.latency = (Span::from_ms(20), Span::from_ms(20));
    let (mut world, mut trace) = (World::new(&cluster), Trace::default());
    let boot = Action::Boot(setup.boot.iter().copied().map(MonId).collect());
    for ((second, action), place) in [(0, boot)].iter().chain(setup.then).zip(0..) {
        world.run_until(Time::from_ms(second * 1_000), &mut trace);
        let done = world.act(action, place, &mut trace);
        done.expect("what is written can be done");
    }
    world.run_until(Time::from_ms(ms), &mut trace);
    (world, trace)
}

impl Run {
    fn elector(&mut self) -> &mut Elector {
        match &mut self.monitor.elector {
            AnyElector::Luminous(elector) => elector,
            AnyElector::Modern(_) => panic!("this run is luminous"),
        }
    }

    fn logic(&mut self) -> &mut ElectionLogic {
        match &mut self.monitor.elector {
            AnyElector::Modern(owner) => &mut owner.logic,
            AnyElector::Luminous(_) => panic!("this run is modern"),
        }
    }

    fn effect(&mut self, effect: Effect) {
        self.outcome.effects.push(effect);
    }

    fn victory(&mut self, epoch: u32, quorum: &[u8]) {
        self.effect(Effect::Victory { epoch, quorum: quorum.iter().copied().map(Rank).collect() });
    }

    fn says(&mut self, op: ElectionOp, epoch: u32) {
        let election = Election { op, epoch, mon_features: 1, monmap: Arc::clone(&self.monitor.monmap), scoring: None };
        self.effect(Effect::Send { to: self.monitor.addr, body: Body::Election(election) });
    }

    /// Returns the latest event that matches `predicate`. Panics if there is none.
    fn latest(&self, which: impl Fn(&Event) -> bool) -> Option<EventId> {
        let found = self.trace.events().iter().rev().find(|event| which(event));
        assert!(found.is_some(), "there is such an event");
        found.map(|event| event.id)
    }

    fn reached_by(&self, mon: MonId) -> Option<EventId> {
        self.latest(|e| e.mon == Some(mon) && e.kind.is_handled() && e.epoch != e.epoch_before)
    }

    fn reported(&mut self) -> Vec<Broken> {
        let epoch = self.monitor.elector.epoch();
        self.event.epoch = epoch;
        self.event.state = self.monitor.state;
        let mut checker = self.world.checker.clone();
        let mut broken = Vec::new();
        checker.observe(&self.monitor, &self.event, &self.outcome, &mut broken);
        broken
    }

    fn reports(&mut self, property: Property, against: Option<EventId>) {
        let reported = self.reported();
        assert!(!reported.is_empty(), "{} is not seen", property.id());
        assert!(
            reported.iter().all(|each| *each == Broken { property, against }),
            "{} against {against:?} is what is broken, not {reported:?}",
            property.id()
        );
    }

    fn finds_nothing(&mut self) {
        assert_eq!(self.reported(), []);
    }
}

#[test]
fn nothing_is_broken_in_what_monitors_do() {
    for (setup, ms) in [(SETTLED, 9_000), (CANDIDATE, 2_000), (VOTED, 2_000), (SCORED, 9_000)] {
        for mon in [A, B, C] {
            run(setup, ms, mon).finds_nothing();
        }
    }
}

#[test]
fn an_assertion_that_fails() {
    let mut run = run(SETTLED, 9_000, C);
    run.elector().epoch -= 1;
    run.effect(Effect::Abort(Branch::Bump1));
    let reported = run.reported();
    assert!(reported.contains(&Broken { property: Property::Assertion, against: None }));
    run.world.checker.distrust_sessions();
    let reported = run.reported();
    let failed = |each: &Broken| each.property == Property::Assertion;
    assert!(!reported.iter().any(failed), "a message may be doubled");
    run = self::run(SETTLED, 9_000, C);
    run.effect(Effect::Abort(Branch::C3));
    run.finds_nothing();
}

#[test]
fn a_violation_is_recorded_with_the_events_that_it_is_about() {
    let (mut world, mut trace) = played(SETTLED, 9_000);
    world.monitors[2].leader = Some(Rank(1));
    let handled = world.handle(C, Input::Timer(Timer::Ping), world.draft(EventKind::Timer, Some(C)), &mut trace);
    let [(event, Property::OneLeaderFollowed)] = *world.violations() else {
        panic!("one is broken: {:?}", world.violations());
    };
    let event = trace.get(event).expect("it is recorded");
    assert_eq!((event.kind, event.mon, event.cause), (EventKind::Violation, Some(C), Some(handled)));
    let against = event.missing.and_then(|id| trace.get(id)).expect("it names the other one");
    assert_eq!((against.mon, against.message), (Some(C), Some(Kind::Victory)));
}
