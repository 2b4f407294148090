//! Compares a real run with many simulated runs, after each step (a group of simultaneous actions).

use std::collections::BTreeMap;

use monscope_core::mon::{MonId, Span, State, Time};
use rayon::prelude::*;

use super::history::{self, History};
use super::plan::Plan;
use super::runner::Trial;

/// The number of simulated runs that each real run is compared with.
pub(super) const RUNS: u64 = 1_000;
/// How far a real time may fall outside the simulated range. Covers disk writes and scheduling, which take no time in
/// the simulator.
pub(super) const TOLERANCE: Span = Span::from_ms(500);

/// The result of one step in one run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Outcome {
    /// The leader and quorum of the step's last victory, if it had one.
    pub(crate) last_victory: Option<(MonId, Vec<MonId>)>,
    /// The state of each monitor at the end of the step, by `MonId`.
    pub(crate) end_states: Vec<State>,
}

/// One step of one run.
struct StepObservation {
    outcome: Outcome,
    /// The times from the start of the step to its first and last victory, if it had one.
    delays: Option<[Span; 2]>,
}

/// The shortest and the longest time from the start of a step to a victory, over one or more runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct DelayRange {
    pub(crate) min: Span,
    pub(crate) max: Span,
}

/// Statistics on one step, over one or more runs.
#[derive(Debug, Default)]
pub(super) struct StepSummary {
    pub(crate) runs_by_outcome: BTreeMap<Outcome, u64>,
    /// The ranges for the step's first victory and for its last.
    pub(crate) delay_ranges: Option<[DelayRange; 2]>,
}

impl StepSummary {
    fn add_run(&mut self, step: &StepObservation) {
        *self.runs_by_outcome.entry(step.outcome.clone()).or_default() += 1;

        let Some(delays) = step.delays else { return };
        let ranges = self.delay_ranges.get_or_insert(delays.map(|delay| DelayRange { min: delay, max: delay }));
        for (range, delay) in ranges.iter_mut().zip(delays) {
            range.min = range.min.min(delay);
            range.max = range.max.max(delay);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Agrees,
    /// The outcome matches, but a victory came this long before the simulated range.
    Earlier(Span),
    /// The outcome matches, but a victory came this long after the simulated range.
    Later(Span),
    /// No simulated run had the real outcome.
    DifferentResult,
}

#[derive(Debug, Default)]
pub(super) struct StepComparison {
    pub(crate) real: StepSummary,
    pub(crate) simulated: StepSummary,
}

impl StepComparison {
    pub(crate) fn verdict(&self) -> Verdict {
        let Self { real, simulated } = self;
        if !real.runs_by_outcome.keys().any(|outcome| simulated.runs_by_outcome.contains_key(outcome)) {
            return Verdict::DifferentResult;
        }
        let (Some(real_ranges), Some(simulated_ranges)) = (real.delay_ranges, simulated.delay_ranges) else {
            return Verdict::Agrees;
        };

        let mut early = Span::ZERO;
        let mut late = Span::ZERO;
        for (real_range, simulated_range) in real_ranges.iter().zip(simulated_ranges) {
            // There is one real run, so its range is a single delay. The subtractions saturate at zero.
            let real_delay = real_range.min;
            early = early.max(simulated_range.min - real_delay);
            late = late.max(real_delay - simulated_range.max);
        }

        if early.max(late) <= TOLERANCE {
            Verdict::Agrees
        } else if early > late {
            Verdict::Earlier(early)
        } else {
            Verdict::Later(late)
        }
    }

    pub(crate) fn agrees(&self) -> bool {
        self.verdict() == Verdict::Agrees
    }
}

pub(super) fn compare(plan: &Plan, trial: &Trial) -> Vec<StepComparison> {
    let real_history = History::of_real_run(plan, &trial.real_run);
    let real_steps: Vec<_> =
        step_periods(plan, trial, Span::ZERO).map(|(start, end)| observe_step(&real_history, start, end)).collect();
    let simulated_runs: Vec<_> =
        (0..RUNS).into_par_iter().map(|seed| simulate_steps(plan, trial, seed, &real_steps)).collect();

    let mut comparisons = Vec::new();
    for (index, real_step) in real_steps.iter().enumerate() {
        let mut comparison = StepComparison::default();
        comparison.real.add_run(real_step);
        for simulated_steps in &simulated_runs {
            comparison.simulated.add_run(&simulated_steps[index]);
        }
        comparisons.push(comparison);
    }
    comparisons
}

fn simulate_steps(plan: &Plan, trial: &Trial, seed: u64, real_steps: &[StepObservation]) -> Vec<StepObservation> {
    let (history, step_delay) = history::simulate(plan, trial, seed);

    let mut steps = Vec::new();
    for ((start, end), real_step) in step_periods(plan, trial, step_delay).zip(real_steps) {
        let mut step = observe_step(&history, start, end);
        // A step can end while the real monitors are in brief states that the simulated ones have just left.
        let real_states = &real_step.outcome.end_states;
        if history.states_before(end, TOLERANCE).any(|states| states == real_states) {
            step.outcome.end_states.clone_from(real_states);
        }
        steps.push(step);
    }
    steps
}

/// Returns the start and end of each step, in a run that delayed the steps after the boot by `step_delay`.
fn step_periods(plan: &Plan, trial: &Trial, step_delay: Span) -> impl Iterator<Item = (Time, Time)> {
    let starts = trial.steps.iter().map(move |step| {
        let is_after_boot = step.scheduled_at > plan.boot_time;
        if is_after_boot { step.started_at + step_delay } else { step.started_at }
    });
    let ends = starts.clone().skip(1).chain([trial.real_run.end + step_delay]);
    starts.zip(ends)
}

fn observe_step(history: &History, start: Time, end: Time) -> StepObservation {
    let count_before = |at| history.victories.partition_point(|victory| victory.at < at);
    let victories = &history.victories[count_before(start)..count_before(end)];

    let outcome = Outcome {
        last_victory: victories.last().map(|last| (last.leader, last.quorum.clone())),
        end_states: history.states_before(end, Span::ZERO).next().cloned().unwrap_or_default(),
    };
    let delays = match (victories.first(), victories.last()) {
        (Some(first), Some(last)) => Some([first.at.since(start), last.at.since(start)]),
        _ => None,
    };
    StepObservation { outcome, delays }
}
