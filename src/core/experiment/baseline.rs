//! Simulates actions on copies of a cluster that has finished starting up.

use super::settle::{RecoveryRun, SettlingRun, without_script};
use super::simulation::Simulation;
use crate::mon::{MonId, Span, Time};
use crate::scenario::{By, Origin, ReportedLeader, Scenario, Scripted};
use crate::sim::Action;

/// The time at which actions start if the cluster cannot elect a leader. It allows for several rounds of probes.
pub const NO_LEADER_AT: Time = Time::from_ms(10_000);

/// A cluster in the state that it reaches without faults.
#[derive(Clone, Debug)]
pub struct Baseline {
    scenario: Scenario,
    simulation: Simulation,
    leader: Option<MonId>,
}

/// The result of [`Baseline::simulate`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// The final leader. `None` if there is no quorum, or if elections keep repeating.
    pub leader: Option<MonId>,
    /// How long map updates were blocked, from the first action on.
    pub outage: Span,
    /// The time from the last action to the final quorum.
    pub settle_time: Span,
}

impl Baseline {
    /// Starts the scenario's cluster, and ignores its script.
    pub fn new(scenario: &Scenario) -> Self {
        let scenario = without_script(scenario);
        let settled_run = SettlingRun::new(Simulation::from_scenario(&scenario)).finish();
        let leader = settled_run.stable_quorum().map(|quorum| quorum.leader);
        // Without a leader, the run above has waited for its whole timeout. Start again, so that actions come sooner.
        let mut simulation = settled_run.simulation;
        if leader.is_none() {
            simulation = Simulation::from_scenario(&scenario);
            simulation.advance_to(NO_LEADER_AT);
        }
        Self { scenario, simulation, leader }
    }

    pub const fn leader(&self) -> Option<MonId> {
        self.leader
    }

    /// Returns the time that action delays are relative to.
    pub const fn start_time(&self) -> Time {
        self.simulation.now()
    }

    /// Performs each action after its delay, and runs until the cluster has settled again.
    pub fn simulate(&self, actions: &[(Span, Action)]) -> Recovery {
        let mut simulation = self.simulation.clone();
        for (delay, action) in actions {
            simulation.advance_to(self.start_time() + *delay);
            if simulation.apply(action).is_err() {
                break;
            }
        }

        let last_action_at = simulation.now();
        let mut run = RecoveryRun::new(simulation.world);
        while run.step() {}

        Recovery {
            leader: run.quorum.map(|quorum| quorum.leader),
            outage: run.world().unwritable() - self.simulation.world.unwritable(),
            settle_time: run.quorum_changed_at.since(last_action_at),
        }
    }

    /// Returns a scenario that reproduces the run of [`Self::simulate`] with these actions.
    pub fn document(&self, actions: &[(Span, Action)]) -> Scenario {
        let to_script_entry = |(delay, action): &(Span, Action)| Scripted {
            at: self.start_time() + *delay,
            action: action.clone(),
            by: By::Author,
        };
        Scenario { script: actions.iter().map(to_script_entry).collect(), ..self.scenario.clone() }
    }
}

/// Adjusts an imported scenario to match Ceph's status output, and returns when its quorum has settled and who leads
/// it. The simulation must hold an election first, so the stored epochs are lowered to make that election end in the
/// reported epoch.
///
/// Returns `None` if the cluster has no quorum, was not imported, or is from a saved run, which is already adjusted.
pub fn match_imported_status(scenario: &mut Scenario) -> Option<(Time, MonId)> {
    if scenario.engine.is_some()
        || matches!(scenario.origin, Origin::Written | Origin::Ceph { leader: ReportedLeader::OutOfQuorum, .. })
    {
        return None;
    }

    let settled_run = SettlingRun::new(Simulation::from_scenario(scenario)).finish();
    let quorum = settled_run.stable_quorum()?;
    for mon in &mut scenario.monitors {
        let Some(reported_epoch) = mon.epoch else { continue };
        // Subtract the amount by which the simulated quorum's epoch exceeds the reported one.
        let stored_epoch = (2 * reported_epoch).saturating_sub(quorum.epoch);
        // Do not lower an epoch below 2, which would change the monitor's startup behavior.
        if stored_epoch >= 2 {
            mon.epoch = Some(stored_epoch);
        }
    }
    Some((settled_run.simulation.now(), quorum.leader))
}
