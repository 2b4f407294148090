//! Searches for a few actions that give a stuck cluster a lasting quorum.

use super::fault::Fault;
use super::forecast::uses_scores;
use super::search::{FaultSearch, Goal};
use crate::player::Player;
use crate::player::episodes::fault::faults_in_force;
use crate::scenario::Scenario;
use crate::sim::Action;

/// The number of simulation steps after which the search keeps the repair that it has.
const MAX_STEPS: usize = 400_000;

#[derive(Clone, Debug)]
pub(super) struct RepairSearch {
    /// The first event of the episode to repair.
    pub(crate) episode: u32,
    search: FaultSearch,
    step_count: usize,
    actions: Vec<Action>,
}

impl RepairSearch {
    /// Starts a search for a repair that removes at least the `required` faults.
    pub(crate) fn new(player: &Player, episode: u32, mut required: Vec<Fault>) -> Self {
        let mut origin = Player::without_history(Scenario::of(0), player.world.clone(), player.timeline.clone());
        // Start where the user would apply the repair: after the events that are due now, and with no later actions.
        origin.timeline.entries = Vec::new();
        origin.advance_to(player.now());

        let mut faults = faults_in_force(&player.world);
        // One action stops the loss on every link.
        let is_loss = |fault: &Fault| matches!(fault, Fault::Loss { .. });
        faults.dedup_by(|a, b| is_loss(a) && is_loss(b));
        // The one loss that remains in the list stands for any that is required.
        if required.iter().any(is_loss) {
            required.extend(faults.iter().find(|fault| is_loss(fault)).cloned());
        }

        // Connection scores drift while any link is faulty, so a partial repair that works now can fail later.
        if uses_scores(&player.world) {
            required.extend(faults.iter().filter(|fault| fault.is_cut()).cloned());
        }

        let search = FaultSearch::new(origin, Goal::Repair, faults, required);
        Self { episode, search, step_count: 0, actions: Vec::new() }
    }

    /// Takes up to `budget` simulation steps. Returns whether the search has finished.
    pub(crate) fn advance(&mut self, mut budget: usize) -> bool {
        while budget > 0 && self.search.trial.is_some() {
            budget -= 1;
            self.step_count += 1;
            let has_trial_ended = self.search.step().is_some();
            if has_trial_ended && (self.search.trial.is_none() || self.step_count >= MAX_STEPS) {
                self.finish();
            }
        }
        self.search.trial.is_none()
    }

    /// Ends the search, and collects the remedies for the faults that it has kept.
    fn finish(&mut self) {
        self.search.trial = None;
        for action in self.search.faults.iter().map(Fault::remedy) {
            // `Heal(None)` heals every link.
            let is_healed = matches!(action, Action::Heal(_)) && self.actions.contains(&Action::Heal(None));
            if !is_healed && !self.actions.contains(&action) {
                self.actions.push(action);
            }
        }
    }

    pub(crate) fn result(&self) -> &[Action] {
        &self.actions
    }
}
