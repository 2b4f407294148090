//! Formats the result of a lab run as text, as JSON, and as a replay scenario.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use monscope_core::internal::{RealRun, Simulation, named_action_text};
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::scenario::{By, Change, ENGINE, Expect, Note, Scenario, Scripted, limits};
use serde_json::{Value, json};

use super::compare::{self, Outcome, RUNS, StepComparison, TOLERANCE, Victory, VictorySummary};
use super::expect::{self, Check, Status};
use super::plan::Plan;
use super::runner::{Step, Trial};
use crate::output::{BAD, BOLD, GOOD, PLAIN, Report, WARNING};

/// The maximum number of simulated outcomes that the text report lists for each step.
const MAX_LISTED_OUTCOMES: usize = 3;

pub(super) struct LabReport {
    plan: Plan,
    pub trial: Trial,
    pub comparisons: Vec<StepComparison>,
}

impl LabReport {
    pub fn new(plan: Plan, trial: Trial) -> Self {
        Self { comparisons: compare::compare(&plan, &trial), plan, trial }
    }

    pub fn agrees(&self) -> bool {
        self.trial.failure.is_none() && self.comparisons.iter().all(StepComparison::agrees)
    }

    pub fn text(&self) -> Report {
        let (mut report, Trial { real, shift, .. }) = (Report::default(), &self.trial);
        let Scenario { title, monitors, strategy, .. } = &self.plan.scenario;
        if !title.is_empty() {
            report.line(BOLD, title);
        }
        let (count, strategy, end) = (monitors.len(), strategy.name(), format_seconds(real.end.0));
        report.line(PLAIN, format!("Ceph {} · monitors: {count} · {strategy} · {end} s", real.version));
        if *shift > Span::ZERO {
            report.line(
                PLAIN,
                format!("The lab waited for the first quorum to settle, which shifted later times by {shift} s."),
            );
        }
        let victories = compare::real_victories(real);
        report.newline().line(BOLD, format!("Real victories: {}", victories.len()));
        for Victory { at, epoch, leader, quorum } in victories {
            let outcome = self.describe_outcome(&Some((leader, quorum)));
            report.line(PLAIN, format!("{:>10} s  epoch {epoch}: {outcome}", format_precise_time(at)));
        }
        self.steps().for_each(|(step, comparison)| self.write_step(report.newline(), step, comparison));
        if !self.plan.expects.is_empty() {
            report.newline().line(BOLD, "Expectations in the real run (they do not affect the exit status)");
        }
        for (expect, mut line, Check { status, due, held_period }) in self.checks() {
            if *shift > Span::ZERO {
                line += &format!(" (due at {} s)", format_seconds(due.0));
            }
            let detail = match (status, held_period) {
                (Status::Undecidable, _) => "the logs cannot decide it".to_owned(),
                (Status::NotMet, Some((from, to))) if !expect.never => {
                    format!(
                        "the condition did hold at another time, from {} to {} s",
                        format_precise_time(from),
                        format_precise_time(to)
                    )
                }
                (_, Some((from, to))) if from == to => format!("the condition held at {} s", format_precise_time(from)),
                (_, Some((from, to))) => {
                    format!("the condition held from {} to {} s", format_precise_time(from), format_precise_time(to))
                }
                (Status::NotDue, None) => "the run ended first".to_owned(),
                (_, None) => "the condition did not hold".to_owned(),
            };
            let style = if status == Status::NotMet { WARNING } else { PLAIN };
            report.span(style, format!("  {:9}", status_name(status))).line(PLAIN, format!("{line}: {detail}"));
        }
        report.newline().line(if self.agrees() { GOOD } else { BAD }, self.conclusion());
        report
    }

    fn write_step(&self, report: &mut Report, step: &Step, comparison: &StepComparison) {
        let StepComparison { real, simulated } = comparison;
        let (style, verdict) = if comparison.agrees() { (GOOD, "agrees") } else { (BAD, "DISAGREES") };
        report.span(BOLD, format!("After {}: ", self.step_name(step))).line(style, verdict);
        let mut outcomes: Vec<_> = simulated.runs_by_outcome.iter().collect();
        outcomes.sort_by_key(|(outcome, runs)| (!real.runs_by_outcome.contains_key(outcome), Reverse(**runs)));
        let listed =
            outcomes.iter().take(MAX_LISTED_OUTCOMES).map(|(outcome, runs)| (self.describe_outcome(outcome), **runs));
        let unlisted_runs: u64 = outcomes.iter().skip(MAX_LISTED_OUTCOMES).map(|(_, runs)| **runs).sum();
        let listed = listed.chain((unlisted_runs > 0).then(|| ("other outcomes".to_owned(), unlisted_runs)));
        let simulated_rows = listed.map(|(outcome, runs)| format!("{outcome} ({runs} of {RUNS} runs)")).collect();
        let real_rows: Vec<String> =
            real.runs_by_outcome.keys().map(|outcome| self.describe_outcome(outcome)).collect();
        for (mut label, rows, summary) in [("real", real_rows, real), ("simulated", simulated_rows, simulated)] {
            for row in rows.into_iter().chain(format_delays(summary)) {
                report.line(PLAIN, format!("  {:11}{row}", std::mem::take(&mut label)));
            }
        }
    }

    fn conclusion(&self) -> String {
        let (total, disagreeing_steps) =
            (self.comparisons.len(), self.comparisons.iter().filter(|it| !it.agrees()).count());
        let range = format!("the range of {RUNS} simulated runs (±{} s)", format_seconds(TOLERANCE.0));
        match &self.trial.failure {
            Some(failure) => format!("The real run did not finish: {failure}"),
            None if disagreeing_steps == 0 => format!("The real run is within {range}. It is only one sample."),
            None => format!("The real run is outside {range} in {disagreeing_steps} of {total} steps."),
        }
    }

    pub fn json(&self) -> Value {
        let Trial { real, shift, failure, .. } = &self.trial;
        let victory = |victory: Victory| {
            let (leader, quorum) = (self.plan.name(victory.leader), self.names(&victory.quorum));
            json!({ "at_ms": victory.at.0 / 1_000, "epoch": victory.epoch, "leader": leader, "quorum": quorum })
        };
        let step = |(step, result): (&Step, &StepComparison)| {
            json!({
                "at_ms": step.started_at.0 / 1_000, "actions": self.action_names(step), "agrees": result.agrees(),
                "real": self.summary_json(&result.real), "simulated": self.summary_json(&result.simulated),
            })
        };
        let check_json = |(_, line, Check { status, due, held_period }): (_, String, Check)| {
            let held = held_period.map(|(from, to)| [from.0 / 1_000, to.0 / 1_000]);
            let status = status_name(status).replace(' ', "_");
            json!({ "expect": line, "status": status, "due_ms": due.0 / 1_000, "held_ms": held })
        };
        let mut simulated = Vec::new();
        compare::record_victories(&mut Simulation::from_scenario(&self.replay()), real.end, &mut simulated);
        json!({
            "agrees": self.agrees(), "warnings": self.trial.warnings,
            "real": {
                "version": real.version, "shift_ms": shift.0 / 1_000, "end_ms": real.end.0 / 1_000, "failure": failure,
                "victories": Value::from_iter(compare::real_victories(real).into_iter().map(victory)),
            },
            "simulated": {
                "edition": self.plan.scenario.edition.name(), "runs": RUNS, "tolerance_ms": TOLERANCE.0 / 1_000,
                "victories": Value::from_iter(simulated.into_iter().map(victory)),
            },
            "steps": Value::from_iter(self.steps().map(step)),
            "expectations": Value::from_iter(self.checks().map(check_json)),
        })
    }

    fn summary_json(&self, summary: &VictorySummary) -> Value {
        let outcomes = summary.runs_by_outcome.iter().map(|(outcome, runs)| {
            let (leader, quorum) = outcome.as_ref().map(|it| (self.plan.name(it.0), self.names(&it.1))).unzip();
            json!({ "leader": leader, "quorum": quorum, "runs": runs })
        });
        let delay_range_ms =
            |index: usize| summary.delay_ranges.map(|it| [it[index].0, it[index].1].map(|delay| delay.0 / 1_000));
        json!({
            "outcomes": Value::from_iter(outcomes),
            "first_victory_ms": delay_range_ms(0),
            "last_victory_ms": delay_range_ms(1),
        })
    }

    /// Returns a scenario that plays the real run beside one simulated run. The seed is not tuned to make the two
    /// match.
    pub fn replay(&self) -> Scenario {
        let Trial { real, steps, .. } = &self.trial;
        let script = steps.iter().flat_map(|step| {
            step.actions.iter().map(|action| Scripted { at: step.due, action: action.clone(), by: By::Author })
        });
        let mut scenario = Scenario { script: script.collect(), engine: Some(ENGINE), ..self.plan.scenario.clone() };
        let recording = RealRun { scenario_hash: RealRun::fingerprint(&scenario), ..real.clone() };
        scenario.compare = vec![Change::Real(recording.to_string())];
        Scenario { notes: self.notes(), ..scenario }
    }

    /// Returns the notes at which the replay pauses. Every victory gets a note, so that playback does not skip over two
    /// leaders that coexist for only milliseconds.
    fn notes(&self) -> Vec<Note> {
        let Trial { real, steps, .. } = &self.trial;
        let introduction = "The same actions were applied to simulated and real monitors. The real run shows those \
            actions, and the states and votes in the logs. It shows no messages or timers.";
        let actions = steps.iter().filter(|step| step.due > Time::ZERO);
        let actions = actions.map(|step| (step.finished_at, format!("Scenario action: {}.", self.step_name(step))));
        let victories = compare::real_victories(real);
        let serving_periods = real.periods(|_, state| state.serving_leader().is_some());
        let victories = victories.iter().map(|Victory { at, epoch, leader, quorum }| {
            let (name, votes) = (self.plan.name(*leader), self.names(quorum).join(", "));
            let earlier_victory = victories.iter().find(|other| other.epoch == *epoch && other.at < *at);
            let earlier_victory_text =
                earlier_victory.map(|it| format!(" mon.{} had already won the same epoch.", self.plan.name(it.leader)));
            let text = format!(
                "In the real run, mon.{name} won epoch {epoch} at {} s (votes: {votes}).",
                format_precise_time(*at)
            );
            // Delay the note until the peons have joined, unless playback would then miss a second leader.
            let settled_at =
                serving_periods.iter().map(|(from, _)| *from).find(|from| (*at..*at + TOLERANCE).contains(from));
            let can_delay_to =
                |at: &Time| earlier_victory_text.is_none() && real.state_at(*at).monitor(*leader).epoch == *epoch;
            (settled_at.filter(can_delay_to).unwrap_or(*at), text + &earlier_victory_text.unwrap_or_default())
        });
        let notes = [(Time::ZERO, introduction.to_owned())].into_iter().chain(actions).chain(victories);
        // The recording has millisecond resolution. If several notes share a millisecond, keep the last.
        let notes = notes.take(limits::LINES_MAX - 1).chain([(real.end, self.conclusion())]);
        let notes_by_time = BTreeMap::from_iter(notes.map(|(at, text)| (Time::from_ms(at.0 / 1_000), text)));
        notes_by_time
            .into_iter()
            .map(|(at, text)| Note { at, text: text.chars().take(limits::NOTE_MAX).collect() })
            .collect()
    }

    fn steps(&self) -> impl Iterator<Item = (&Step, &StepComparison)> {
        self.trial.steps.iter().zip(&self.comparisons)
    }

    fn checks(&self) -> impl Iterator<Item = (&Expect, String, Check)> {
        let Self { plan, trial, .. } = self;
        plan.expects
            .iter()
            .map(|expect| (expect, plan.scenario.expect_line(expect), expect::check(expect, plan, trial)))
    }

    fn names(&self, monitors: &[MonId]) -> Vec<&str> {
        monitors.iter().map(|mon| self.plan.name(*mon)).collect()
    }

    fn action_names(&self, step: &Step) -> Vec<String> {
        step.actions.iter().map(|action| named_action_text(&self.plan.scenario, action)).collect()
    }

    fn step_name(&self, step: &Step) -> String {
        format!("`{}` at {} s", self.action_names(step).join("`, `"), format_seconds(step.started_at.0))
    }

    fn describe_outcome(&self, outcome: &Outcome) -> String {
        match outcome {
            Some((leader, quorum)) => {
                format!("leader mon.{}, quorum {}", self.plan.name(*leader), self.names(quorum).join(" "))
            }
            None => "no victory".to_owned(),
        }
    }
}

const fn status_name(status: Status) -> &'static str {
    match status {
        Status::Met => "met",
        Status::NotMet => "not met",
        Status::NotDue => "not due",
        Status::Undecidable => "unknown",
    }
}

fn format_delays(summary: &VictorySummary) -> Option<String> {
    let [first, last] = summary.delay_ranges?.map(|(min, max)| match (format_seconds(min.0), format_seconds(max.0)) {
        (min, max) if min == max => min,
        (min, max) => format!("{min} to {max}"),
    });
    Some(if first == last {
        format!("victory after {last} s")
    } else {
        format!("first victory after {first} s, last after {last} s")
    })
}

fn format_seconds(micros: u64) -> String {
    format!("{:.1}", micros as f64 / 1e6)
}

fn format_precise_time(at: Time) -> String {
    format!("{:.3}", (at.0 / 1_000) as f64 / 1e3)
}
