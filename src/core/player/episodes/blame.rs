//! Finds the faults that keep a cluster stuck, by simulating it without them.
//!
//! If that is inconclusive or takes too long, the conclusion lists every fault in force.

use super::conclusion::Outcome;
use super::fault::Fault;
use super::forecast::Forecast;
use super::search::{FaultSearch, Goal};
use super::slice_budget;
use crate::player::Player;
use crate::player::episodes::fault::faults_in_force;

/// The number of slices of work for which the search may delay an episode's analysis.
const MAX_SLICES: usize = 24;

/// The faults that the conclusion of a stuck cluster names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Blame {
    /// `decisive`, and any other fault whose removal alone gives a quorum. All faults if `decisive` is empty.
    pub faults: Vec<Fault>,
    /// The cluster recovers without these, but not while any of them remains. Empty if the search was inconclusive.
    pub decisive: Vec<Fault>,
}

impl Blame {
    /// Returns the faults that are known to matter.
    pub fn established(&self) -> &[Fault] {
        if self.decisive.is_empty() { &[] } else { &self.faults }
    }
}

#[derive(Clone, Debug)]
pub(super) struct BlameSearch {
    search: FaultSearch,
    faults: Vec<Fault>,
    /// The number of leading `faults` that are known to matter.
    confirmed_count: usize,
    /// A forecast without only the next fault. These trials follow `search`.
    trial: Option<Forecast>,
    steps_left: usize,
    /// Whether a trial can succeed by chance. Only the decisive faults are blamed then.
    is_random: bool,
}

impl BlameSearch {
    pub(crate) fn new(run: &Player, is_random: bool) -> Self {
        let faults = faults_in_force(&run.world);
        let search = FaultSearch::new(run.clone(), Goal::Cause, faults.clone(), Vec::new());
        let steps_left = MAX_SLICES * slice_budget(run);
        Self { search, faults, confirmed_count: 0, trial: None, steps_left, is_random }
    }

    /// Takes one simulation step, or returns the result.
    pub(crate) fn step(&mut self) -> Option<Blame> {
        self.steps_left = self.steps_left.saturating_sub(1);
        if self.search.trial.is_some() {
            self.step_search();
            return None;
        }

        // The search has found the decisive faults. Keep each of the others only if its removal alone gives a quorum.
        let decisive = &self.search.faults;
        let fault = match self.faults.get(self.confirmed_count) {
            Some(fault) if !decisive.is_empty() => fault,
            _ => return Some(Blame { faults: self.faults.clone(), decisive: decisive.clone() }),
        };

        let matters = if decisive.contains(fault) {
            true
        } else if self.is_random || self.steps_left == 0 {
            false
        } else {
            let trial = self.trial.get_or_insert_with(|| self.search.forecast_without(std::slice::from_ref(fault)));
            let outcome = trial.step()?;
            outcome == Outcome::Quorum
        };

        if matters {
            self.confirmed_count += 1;
        } else {
            self.faults.remove(self.confirmed_count);
        }
        self.trial = None;
        None
    }

    /// Takes one step of the search for the decisive faults, and ends it if it is inconclusive.
    fn step_search(&mut self) {
        if self.steps_left > 0 {
            let outcome = self.search.step();
            if outcome != Some(Outcome::Undecided) {
                return;
            }
        }

        self.search.trial = None;
        // The only fault stays the explanation unless a trial clears it.
        if self.faults.len() > 1 {
            self.search.faults.clear();
        }
    }
}
