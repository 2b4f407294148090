//! Runs a cluster until it has started up, or until the outcome of a fault is known.

use super::limits::MAX_EVENTS_PER_RUN;
use super::simulation::Simulation;
use crate::mon::{MonId, RankSet, Span, State, Time};
use crate::player::episodes::conclusion::Outcome;
use crate::player::episodes::forecast::{Forecast, quiet_period};
use crate::scenario::{Scenario, Scripted};
use crate::sim::World;

/// How long a quorum of all running monitors must last for startup to be complete.
const FULL_QUORUM_SETTLE_TIME: Span = Span::from_secs(6);

/// How long a quorum that lacks a running monitor must last for startup to be complete. The longer wait gives that
/// monitor time to join.
const PARTIAL_QUORUM_SETTLE_TIME: Span = Span::from_secs(20);

/// How long to wait for the first lasting quorum.
pub(super) const STARTUP_TIMEOUT: Span = Span::from_secs(120);

/// A quorum that can commit map updates. It is considered lost as soon as a fault breaks it, even if the monitors have
/// not yet detected the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Quorum {
    pub(crate) leader: MonId,
    pub(crate) members: RankSet,
    pub(crate) epoch: u32,
}

impl Quorum {
    fn from_world(world: &World) -> Option<Self> {
        let leader = world.monitor(world.serving()?);
        Some(Self { leader: leader.id, members: leader.quorum, epoch: leader.elector.epoch() })
    }
}

/// A simulation that runs until the forecast knows whether the cluster recovers from its faults.
#[derive(Clone, Debug)]
pub(super) struct RecoveryRun {
    forecast: Forecast,
    /// The current quorum. Once the run has finished, it is `None` unless the quorum lasts.
    pub(crate) quorum: Option<Quorum>,
    pub(crate) quorum_changed_at: Time,
}

impl RecoveryRun {
    pub(crate) fn new(world: World) -> Self {
        let now = world.now();
        Self::resume(world, Vec::new(), now, now)
    }

    /// Continues an episode that began at `start`, and whose quorum last changed at `changed_at`. `repetitions` are its
    /// periodic actions that are still to come.
    pub(crate) fn resume(world: World, repetitions: Vec<Scripted>, start: Time, changed_at: Time) -> Self {
        let quorum = Quorum::from_world(&world);
        let mut forecast = Forecast::without_evidence(world, repetitions, MAX_EVENTS_PER_RUN as usize);
        forecast.backdate(start, changed_at);
        Self { forecast, quorum, quorum_changed_at: changed_at }
    }

    pub(crate) fn has_recurring_faults(&self) -> bool {
        self.forecast.has_recurring_faults()
    }

    pub(crate) const fn world(&self) -> &World {
        self.forecast.run.world()
    }

    /// Takes one step. Returns `false` once the outcome is known.
    pub(crate) fn step(&mut self) -> bool {
        let outcome = self.forecast.step();
        if outcome == Some(Outcome::NoQuorum) {
            // The outage continues even if no monitor is left to cause an event.
            self.forecast.run.advance_to(self.quorum_changed_at + quiet_period(self.world()));
        }

        let quorum = match outcome {
            None | Some(Outcome::Quorum) => Quorum::from_world(self.world()),
            Some(_) => None,
        };
        if quorum != self.quorum {
            self.quorum = quorum;
            self.quorum_changed_at = self.world().now();
        }
        outcome.is_none()
    }
}

/// A simulation that finds when an experiment can begin. Its waits are fixed, because the start times in stored links
/// and figures depend on them, so it cannot judge recovery from a fault.
#[derive(Clone, Debug)]
pub(super) struct SettlingRun {
    pub(crate) simulation: Simulation,
    /// When the quorum last changed.
    pub(crate) quorum_changed_at: Time,
    quorum: Option<Quorum>,
    earliest_end: Time,
}

impl SettlingRun {
    pub(crate) fn new(simulation: Simulation) -> Self {
        Self {
            quorum_changed_at: simulation.now(),
            quorum: Quorum::from_world(&simulation.world),
            earliest_end: simulation.now(),
            simulation,
        }
    }

    /// Ignores the quorums that end before `earliest_end`.
    pub(crate) fn not_before(self, earliest_end: Time) -> Self {
        Self { earliest_end, ..self }
    }

    /// Takes one step. Returns `false` once the cluster has settled or the time is up.
    pub(crate) fn step(&mut self) -> bool {
        let deadline = self.earliest_end + STARTUP_TIMEOUT;
        if !self.simulation.step_if_due(deadline) {
            self.simulation.advance_to(deadline);
            return false;
        }

        let quorum = Quorum::from_world(&self.simulation.world);
        if quorum != self.quorum {
            self.quorum = quorum;
            self.quorum_changed_at = self.simulation.now();
        }
        self.quorum_changed_at < self.earliest_end || self.stable_quorum().is_none()
    }

    pub(crate) fn finish(mut self) -> Self {
        while self.step() {}
        self
    }

    /// Returns the quorum if it has lasted long enough for an experiment to begin.
    pub(crate) fn stable_quorum(&self) -> Option<Quorum> {
        let quorum = self.quorum?;
        let includes_all_running = running_monitors(&self.simulation.world).count() == quorum.members.len();
        let settle_time = if includes_all_running { FULL_QUORUM_SETTLE_TIME } else { PARTIAL_QUORUM_SETTLE_TIME };
        let age = self.simulation.now().since(self.quorum_changed_at);
        (age >= settle_time).then_some(quorum)
    }
}

pub(super) fn running_monitors(world: &World) -> impl Iterator<Item = MonId> + '_ {
    world.monitors().iter().filter(|monitor| monitor.state != State::Down).map(|monitor| monitor.id)
}

/// Returns a copy of the scenario with no scripted or repeated actions.
pub(super) fn without_script(scenario: &Scenario) -> Scenario {
    Scenario { script: Vec::new(), every: Vec::new(), ..scenario.plain() }
}
