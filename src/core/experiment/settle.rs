//! Runs a cluster until it has a stable quorum, or until a timeout.

use super::simulation::Simulation;
use crate::mon::{MonId, RankSet, Span, State, Time};
use crate::scenario::Scenario;
use crate::sim::World;

/// How long a quorum of all running monitors must last to be considered stable.
const FULL_QUORUM_SETTLE_TIME: Span = Span::from_secs(6);

/// How long a quorum that lacks a running monitor must last to be considered stable. The longer wait gives that monitor
/// time to join.
const PARTIAL_QUORUM_SETTLE_TIME: Span = Span::from_secs(20);

/// How long to wait for the first lasting quorum.
pub(super) const STARTUP_TIMEOUT: Span = Span::from_secs(120);

/// How long to wait for a lasting quorum after a fault.
pub(super) const RECOVERY_TIMEOUT: Span = Span::from_secs(90);

/// A quorum that can commit map updates. It is considered lost as soon as a fault breaks it, even if the monitors have
/// not yet detected the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Quorum {
    pub leader: MonId,
    pub members: RankSet,
    pub epoch: u32,
}

impl Quorum {
    fn from_world(world: &World) -> Option<Self> {
        let leader = world.monitor(world.serving()?);
        Some(Self { leader: leader.id, members: leader.quorum, epoch: leader.elector.epoch() })
    }
}

/// A simulation that runs until its quorum is stable or its deadline passes.
#[derive(Clone, Debug)]
pub(super) struct SettlingRun {
    pub simulation: Simulation,
    /// When the quorum last changed.
    pub quorum_changed_at: Time,
    quorum: Option<Quorum>,
    deadline: Time,
}

impl SettlingRun {
    pub fn new(simulation: Simulation, timeout: Span) -> Self {
        Self {
            quorum_changed_at: simulation.now(),
            quorum: Quorum::from_world(&simulation.world),
            deadline: simulation.now() + timeout,
            simulation,
        }
    }

    /// Takes one step. Returns `false` once the cluster has settled or the time is up.
    pub fn step(&mut self) -> bool {
        if !self.simulation.step_if_due(self.deadline) {
            self.simulation.advance_to(self.deadline);
            return false;
        }
        let quorum = Quorum::from_world(&self.simulation.world);
        if quorum != self.quorum {
            (self.quorum, self.quorum_changed_at) = (quorum, self.simulation.now());
        }
        self.stable_quorum().is_none()
    }

    pub fn finish(mut self) -> Self {
        while self.step() {}
        self
    }

    /// Returns the quorum if it has lasted long enough to rule out an election storm.
    pub fn stable_quorum(&self) -> Option<Quorum> {
        self.quorum.filter(|quorum| {
            let includes_all_running = running_monitors(&self.simulation.world).count() == quorum.members.len();
            self.simulation.now().since(self.quorum_changed_at)
                >= if includes_all_running { FULL_QUORUM_SETTLE_TIME } else { PARTIAL_QUORUM_SETTLE_TIME }
        })
    }
}

pub(super) fn running_monitors(world: &World) -> impl Iterator<Item = MonId> + '_ {
    world.monitors().iter().filter(|monitor| monitor.state != State::Down).map(|monitor| monitor.id)
}

/// Returns a copy of the scenario with no scripted or repeated actions.
pub(super) fn without_script(scenario: &Scenario) -> Scenario {
    Scenario { script: Vec::new(), every: Vec::new(), ..scenario.plain() }
}
