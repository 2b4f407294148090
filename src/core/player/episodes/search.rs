//! Searches for a few faults without which a stuck cluster gets a quorum.
//!
//! The first trial removes every fault. Each later trial leaves one more in force, which is dropped from the result if
//! the cluster recovers anyway.

use super::conclusion::Outcome;
use super::fault::Fault;
use super::forecast::Forecast;
use crate::player::Player;
use crate::sim::Trace;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// Any quorum, after removing exactly the chosen faults.
    Cause,
    /// A quorum that chance cannot end, after the actions that the reader would apply.
    Repair,
}

#[derive(Clone, Debug)]
pub(super) struct FaultSearch {
    /// The faults to remove. Empty if removing them all did not help.
    pub(crate) faults: Vec<Fault>,
    /// The faults that every trial removes.
    required: Vec<Fault>,
    origin: Player,
    goal: Goal,
    /// The index of the fault that the trial leaves in force. In the first trial, it is past the end.
    kept: usize,
    /// `None` once the search has finished.
    pub(crate) trial: Option<Forecast>,
}

impl FaultSearch {
    pub(crate) fn new(origin: Player, goal: Goal, mut faults: Vec<Fault>, required: Vec<Fault>) -> Self {
        // Repair the network first, so that the first messages of a restarted monitor arrive. `faults_in_force` lists
        // the process faults first, so the rotation moves them to the end.
        let process_fault_count =
            faults.iter().filter(|it| matches!(it, Fault::Down(_) | Fault::Paused(_) | Fault::Exited(_))).count();
        faults.rotate_left(process_fault_count);

        let mut search = Self { kept: faults.len(), faults, required, origin, goal, trial: None };
        search.trial = Some(search.forecast_without(&search.faults));
        search
    }

    pub(crate) fn forecast_without(&self, faults: &[Fault]) -> Forecast {
        let mut run = self.origin.clone();
        for fault in faults {
            match self.goal {
                Goal::Cause => fault.remove_from(&mut run.world),
                Goal::Repair => _ = run.world.act(&fault.remedy(), 0, &mut Trace::off()),
            }
        }
        Forecast::new(run)
    }

    /// Takes one simulation step. Returns the trial's outcome if it has ended.
    pub(crate) fn step(&mut self) -> Option<Outcome> {
        let trial = self.trial.as_mut()?;
        let outcome = trial.step()?;
        let is_reliable = !trial.is_random || self.goal == Goal::Cause;
        self.trial = None;

        let has_recovered = outcome == Outcome::Quorum && is_reliable;
        let is_first_trial = self.kept >= self.faults.len();
        if has_recovered && !is_first_trial {
            self.faults.remove(self.kept);
            // One fault can make another harmless, so the earlier trials no longer count.
            self.kept = self.faults.len();
        } else if !has_recovered && is_first_trial {
            self.faults.clear();
        }

        self.start_next_trial();
        Some(outcome)
    }

    /// Starts a trial that leaves the next untested fault in force, if there is one.
    fn start_next_trial(&mut self) {
        // Leaving the only fault in force would repeat the run that is known to be stuck.
        if self.faults.len() <= 1 {
            return;
        }
        // The faults are tested from last to first.
        let untested = &self.faults[..self.kept];
        let Some(index) = untested.iter().rposition(|fault| !self.required.contains(fault)) else { return };

        let mut removed = self.faults.clone();
        removed.remove(index);
        self.kept = index;
        self.trial = Some(self.forecast_without(&removed));
    }
}
