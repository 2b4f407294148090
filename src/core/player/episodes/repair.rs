//! Searches for a few actions that give a stuck cluster a lasting quorum.
//!
//! The first trial removes every fault. Each later trial leaves out one more action, which is dropped if it was not
//! needed.

use super::conclusion::Outcome;
use super::fault::Fault;
use super::forecast::{Forecast, uses_scores};
use crate::player::Player;
use crate::scenario::{Action, Scenario};
use crate::sim::Trace;

/// The number of simulation steps after which the search keeps the repair that it has.
const MAX_STEPS: usize = 400_000;

#[derive(Clone, Debug)]
pub(super) struct RepairSearch {
    /// The first event of the episode to repair.
    pub episode: u32,
    origin: Player,
    actions: Vec<Action>,
    /// The index of the action that the trial leaves out. In the first trial, it is past the end.
    omitted: usize,
    /// The number of leading actions that no trial leaves out.
    required_count: usize,
    /// `None` once the search has finished.
    trial: Option<Forecast>,
    step_count: usize,
}

impl RepairSearch {
    pub fn new(player: &Player, episode: u32) -> Self {
        let mut origin = Player::without_history(Scenario::of(0), player.world.clone(), player.timeline.clone());
        origin.timeline.entries = Vec::new();
        origin.advance_to(player.now());
        let mut faults = player.world.faults();
        // Repair the network first, so that the first messages of a restarted monitor arrive.
        let process_faults =
            faults.iter().filter(|it| matches!(it, Fault::Down(_) | Fault::Paused(_) | Fault::Exited(_)));
        let process_fault_count = process_faults.count();
        faults.rotate_left(process_fault_count);
        if matches!(faults.first(), Some(Fault::Partition(_))) && uses_scores(&player.world) {
            // Healing the partition heals every link.
            faults.retain(|fault| !matches!(fault, Fault::Cut(_)));
        }
        let actions: Vec<Action> = faults.iter().map(Fault::remedy).collect();
        // Connection scores drift while any link is faulty, so a partial repair that works now can fail later.
        let required_count = if uses_scores(&player.world) {
            faults.iter().filter(|it| matches!(it, Fault::Partition(_) | Fault::Cut(_))).count()
        } else {
            0
        };
        let mut search =
            Self { episode, origin, omitted: actions.len(), actions, required_count, trial: None, step_count: 0 };
        search.trial = Some(search.new_trial());
        search
    }

    fn new_trial(&self) -> Forecast {
        let mut run = self.origin.clone();
        for (_, action) in self.actions.iter().enumerate().filter(|(index, _)| *index != self.omitted) {
            let _always_valid = run.world.act(action, 0, &mut Trace::off());
        }
        Forecast::new(run)
    }

    /// Takes up to `budget` simulation steps. Returns whether the search has finished.
    pub fn advance(&mut self, budget: usize) -> bool {
        for _ in 0..budget {
            let Some(trial) = &mut self.trial else { break };
            let Some(outcome) = trial.step() else { continue };
            self.step_count += trial.step_count;
            match (outcome == Outcome::Quorum && !trial.is_random, self.omitted < self.actions.len()) {
                (true, true) => _ = self.actions.remove(self.omitted),
                (false, false) => self.actions.clear(),
                _ => {}
            }
            self.trial = None;
            if self.omitted > self.required_count && self.actions.len() > 1 && self.step_count < MAX_STEPS {
                self.omitted -= 1;
                self.trial = Some(self.new_trial());
            }
        }
        self.trial.is_none()
    }

    pub fn result(&self) -> &[Action] {
        if self.trial.is_none() { &self.actions } else { &[] }
    }
}
