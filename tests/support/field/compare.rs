//! Simulates every recorded run with many seeds, and groups the outcomes into rows.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

use super::outcome::Outcome;
use super::play::play;
use super::recording::Run;
use super::script::chains;
use super::summary::Summary;
use super::table::Row;

/// Limits the retries for runs that do not reach the recorded initial state.
const MAX_ATTEMPTS_PER_SEED: u64 = 4;

#[derive(Clone, Debug, Default)]
pub struct Comparison {
    pub rows: Vec<Row>,
    pub runs: usize,
    /// Simulated runs.
    pub simulated: usize,
    /// Simulated runs that were discarded because their initial state differed from the recording.
    pub rejected_seeds: usize,
    /// The number of property violations.
    pub violations: usize,
}

/// The results of one chain. `outcomes` is indexed by run, seed and phase.
#[derive(Default)]
struct ChainResults {
    outcomes: Vec<Vec<Vec<Outcome>>>,
    rejected_seeds: usize,
    violations: usize,
}

/// Simulates each selected run with `seeds` seeds.
pub fn compare(all: &[Run], is_selected: impl Fn(&Run) -> bool, seeds: u64) -> Comparison {
    let chains: Vec<Vec<&Run>> = chains(all)
        .into_iter()
        .filter_map(|mut chain| {
            let last = chain.iter().rposition(|run| is_selected(run))?;
            chain.truncate(last + 1);
            Some(chain)
        })
        .collect();
    let results: Vec<Mutex<ChainResults>> = chains.iter().map(|_| Mutex::default()).collect();
    let next = AtomicUsize::new(0);
    let work = || {
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let Some(chain) = chains.get(index) else {
                return;
            };
            let done = simulate(chain, seeds);
            *results[index].lock().unwrap_or_else(PoisonError::into_inner) = done;
        }
    };
    let workers = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(work);
        }
    });
    let mut comparison = Comparison::default();
    let mut found: Vec<(&Run, Vec<Vec<Outcome>>)> = Vec::new();
    for (chain, result) in chains.iter().zip(results) {
        let result = result.into_inner().unwrap_or_else(PoisonError::into_inner);
        comparison.rejected_seeds += result.rejected_seeds;
        comparison.violations += result.violations;
        let runs = chain.iter().copied().zip(result.outcomes);
        found.extend(runs.filter(|(run, _)| is_selected(run)));
    }
    // In the order of the table, whichever chain a run belongs to.
    for run in all {
        if let Some((_, outcomes)) = found.iter().find(|(other, _)| std::ptr::eq(*other, run)) {
            comparison.runs += 1;
            comparison.simulated += outcomes.len();
            add_to_rows(&mut comparison.rows, run, outcomes);
        }
    }
    comparison
}

/// Plays a chain until each run has `seeds` usable outcomes, or the attempts are exhausted.
fn simulate(chain: &[&Run], seeds: u64) -> ChainResults {
    let mut all = ChainResults { outcomes: vec![Vec::new(); chain.len()], ..ChainResults::default() };
    // Each chain gets its own seeds; otherwise chains with the same interventions would give identical results.
    let base = chain[0].name.bytes().fold(0_u64, |all, byte| all.wrapping_mul(31).wrapping_add(u64::from(byte)));
    for seed in 0..seeds * MAX_ATTEMPTS_PER_SEED {
        let needs_more = all.outcomes.iter().any(|samples| (samples.len() as u64) < seeds);
        if !needs_more {
            break;
        }
        let played = play(chain, base.wrapping_add(seed));
        all.violations += played.violations;
        for (samples, outcomes) in all.outcomes.iter_mut().zip(played.outcomes) {
            match outcomes {
                Some(outcomes) if (samples.len() as u64) < seeds => samples.push(outcomes),
                Some(_) => {}
                None => all.rejected_seeds += 1,
            }
        }
    }
    all
}

/// Adds each phase of a run to its row.
fn add_to_rows(rows: &mut Vec<Row>, run: &Run, simulated: &[Vec<Outcome>]) {
    for (index, phase) in run.phases.iter().enumerate() {
        let same = |row: &Row| (&row.scenario, &row.variant, &row.title) == (&run.scenario, &run.variant, &phase.title);
        let row_index = rows.iter().position(same).unwrap_or_else(|| {
            rows.push(Row {
                scenario: run.scenario.clone(),
                variant: run.variant.clone(),
                title: phase.title.clone(),
                real: Vec::new(),
                simulated: Summary::default(),
            });
            rows.len() - 1
        });
        let row = &mut rows[row_index];
        row.real.push(phase.real.clone());
        let outcomes = simulated.iter().map(|outcomes| &outcomes[index]);
        outcomes.for_each(|outcome| row.simulated.add(outcome));
    }
}
