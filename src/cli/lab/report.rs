//! Formats the result of a lab run as text, as JSON, and as a replay scenario.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use monscope_core::experiment::real_run::{RealRun, RealState};
use monscope_core::experiment::simulation::Simulation;
use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::scenario::{By, Change, Condition, Expect, Note, Scenario, Scripted, limits};
use serde_json::{Value, json};

use super::compare::{self, DelayRange, Outcome, RUNS, StepComparison, StepSummary, TOLERANCE, Verdict};
use super::expect::{self, CheckResult, Status};
use super::history::{self, History, Victory};
use super::plan::Plan;
use super::runner::{Step, Trial};
use crate::output::{BOLD, FAILURE, PLAIN, Report, SUCCESS, WARNING};

/// The maximum number of simulated outcomes that the text report lists for each step.
const MAX_LISTED_OUTCOMES: usize = 3;

pub(super) struct LabReport {
    plan: Plan,
    pub(crate) trial: Trial,
    pub(crate) comparisons: Vec<StepComparison>,
}

impl LabReport {
    pub(crate) fn new(plan: Plan, trial: Trial) -> Self {
        Self { comparisons: compare::compare(&plan, &trial), plan, trial }
    }

    pub(crate) fn agrees(&self) -> bool {
        self.trial.failure.is_none() && self.comparisons.iter().all(StepComparison::agrees)
    }

    pub(crate) fn passes(&self) -> bool {
        self.agrees() && self.refuted_expectations().next().is_none()
    }

    fn refuted_expectations(&self) -> impl Iterator<Item = &Expect> {
        self.plan.expectations.iter().filter(|expect| expect::is_refuted(expect, &self.plan, &self.trial))
    }

    pub(crate) fn to_text(&self) -> Report {
        let mut report = Report::default();
        if let Some(goal) = self.reproduced_goal() {
            report.line(SUCCESS, format!("Reproduced: {goal}.")).newline();
        }
        self.write_heading(&mut report);
        self.write_victories(report.newline());
        for (step, comparison) in self.compared_steps() {
            self.write_step(report.newline(), step, comparison);
        }
        if !self.plan.expectations.is_empty() {
            self.write_expectations(report.newline());
        }
        report.newline().line(if self.agrees() { SUCCESS } else { FAILURE }, self.conclusion());
        for expect in self.refuted_expectations() {
            report.line(FAILURE, format!("`{}` failed in the real run.", self.plan.scenario.expect_line(expect)));
        }
        report
    }

    fn write_heading(&self, report: &mut Report) {
        let Scenario { title, monitors, strategy, .. } = &self.plan.scenario;
        if !title.is_empty() {
            report.line(BOLD, title);
        }

        let RealRun { version, end, .. } = &self.trial.real_run;
        let end = format_seconds(end.as_micros());
        report.line(PLAIN, format!("Ceph {version} · monitors: {} · {} · {end} s", monitors.len(), strategy.name()));

        let shift = self.trial.shift;
        if shift > Span::ZERO {
            report.line(
                PLAIN,
                format!("The lab waited for the first quorum to settle, which shifted later times by {shift} s."),
            );
        }
    }

    fn write_victories(&self, report: &mut Report) {
        let victories = history::real_victories(&self.trial.real_run);
        report.line(BOLD, format!("Real victories: {}", victories.len()));
        for Victory { at, epoch, leader, quorum } in victories {
            let outcome = self.describe_victory(leader, &quorum);
            report.line(PLAIN, format!("{:>10} s  epoch {epoch}: {outcome}", format_precise_time(at)));
        }
    }

    fn write_expectations(&self, report: &mut Report) {
        report.line(BOLD, "Expectations in the real run");
        for expect in &self.plan.expectations {
            let result = expect::check(expect, &self.plan, &self.trial);
            let mut line = self.plan.scenario.expect_line(expect);
            if self.trial.shift > Span::ZERO {
                line += &format!(" (due at {} s)", format_seconds(result.scheduled_at.as_micros()));
            }

            let is_missed = matches!(result.status, Status::NotMet | Status::Early | Status::Late);
            report.span(if is_missed { WARNING } else { PLAIN }, format!("  {:9}", status_name(result.status)));
            report.line(PLAIN, format!("{line}: {}", describe_check(expect, &result)));
        }
    }

    /// Describes the goal, if the real run reached it. The goal is a scenario's only expectation, as `find` writes it.
    fn reproduced_goal(&self) -> Option<String> {
        let [goal] = &self.plan.expectations[..] else { return None };
        let CheckResult { status, held_period, .. } = expect::check(goal, &self.plan, &self.trial);

        let wants_two_leaders = !goal.never && goal.conditions == [Condition::TwoLeaders];
        if wants_two_leaders && let Some((from, _)) = held_period {
            let state = self.trial.real_run.state_at(from);
            let [first, second] = expect::leaders_of_one_epoch(&state)?;
            let epoch = state.monitor(first).epoch;
            let [first, second] = [first, second].map(|mon| self.plan.name(mon));
            return Some(format!("mon.{first} and mon.{second} both won epoch {epoch}"));
        }

        let line = self.plan.scenario.expect_line(goal);
        match (status, held_period) {
            (Status::Met, _) => Some(format!("`{line}`")),
            (Status::Early | Status::Late, Some((from, to))) => {
                let [from, to] = [from, to].map(format_precise_time);
                Some(format!("the condition of `{line}`, but from {from} to {to} s"))
            }
            _ => None,
        }
    }

    fn write_step(&self, report: &mut Report, step: &Step, comparison: &StepComparison) {
        let (style, verdict) = match comparison.verdict() {
            Verdict::Agrees => (SUCCESS, "agrees".to_owned()),
            Verdict::Earlier(gap) => (WARNING, format!("same result, {} s earlier", format_seconds(gap.as_micros()))),
            Verdict::Later(gap) => (WARNING, format!("same result, {} s later", format_seconds(gap.as_micros()))),
            Verdict::DifferentResult => (FAILURE, "DIFFERENT RESULT".to_owned()),
        };
        report.span(BOLD, format!("After {}: ", self.describe_step(step))).line(style, verdict);

        let after_actions = self.trial.real_run.state_at(step.finished_at);
        write_labeled_rows(report, "real", &self.real_rows(&comparison.real, &after_actions));
        write_labeled_rows(report, "simulated", &self.simulated_rows(comparison, &after_actions));
    }

    fn real_rows(&self, real: &StepSummary, after_actions: &RealState) -> Vec<String> {
        let outcomes = real.runs_by_outcome.keys().map(|outcome| self.describe_outcome(outcome, after_actions));
        outcomes.chain(format_delays(real)).collect()
    }

    /// Lists the outcome that matches the real run first, and then the most frequent ones.
    fn simulated_rows(&self, comparison: &StepComparison, after_actions: &RealState) -> Vec<String> {
        let StepComparison { real, simulated } = comparison;
        let mut outcomes: Vec<_> = simulated.runs_by_outcome.iter().collect();
        outcomes.sort_by_key(|(outcome, runs)| (!real.runs_by_outcome.contains_key(outcome), Reverse(**runs)));

        let mut rows = Vec::new();
        for (outcome, runs) in outcomes.iter().take(MAX_LISTED_OUTCOMES) {
            rows.push(format!("{} ({runs} of {RUNS} runs)", self.describe_outcome(outcome, after_actions)));
        }
        let unlisted_runs: u64 = outcomes.iter().skip(MAX_LISTED_OUTCOMES).map(|(_, runs)| **runs).sum();
        if unlisted_runs > 0 {
            rows.push(format!("other outcomes ({unlisted_runs} of {RUNS} runs)"));
        }
        rows.extend(format_delays(simulated));
        rows
    }

    fn conclusion(&self) -> String {
        if let Some(failure) = &self.trial.failure {
            return format!("The real run did not finish: {failure}");
        }

        let step_count = self.comparisons.len();
        let different_count = self.comparisons.iter().filter(|step| step.verdict() == Verdict::DifferentResult).count();
        if different_count > 0 {
            return format!(
                "In {different_count} of {step_count} steps, none of {RUNS} simulated runs had the real result."
            );
        }

        let mismatch_count = self.comparisons.iter().filter(|step| !step.agrees()).count();
        if mismatch_count > 0 {
            return format!(
                "The results match, but the real times are outside the simulated range in {mismatch_count} of \
                {step_count} steps."
            );
        }

        let tolerance = format_seconds(TOLERANCE.as_micros());
        format!("The real run is within the range of {RUNS} simulated runs (±{tolerance} s). It is only one sample.")
    }

    pub(crate) fn to_json(&self) -> Value {
        let Trial { real_run: real, shift, failure, warnings, .. } = &self.trial;
        let mut replay = History::new(&self.plan);
        replay.record(&mut Simulation::from_scenario(&self.replay_scenario()), real.end);

        let steps = self.compared_steps().map(|(step, comparison)| self.step_json(step, comparison));
        let expectations = self.plan.expectations.iter().map(|expect| self.expectation_json(expect));
        json!({
            "agrees": self.agrees(),
            "warnings": warnings,
            "real": {
                "version": real.version,
                "shift_ms": span_ms(*shift),
                "end_ms": time_ms(real.end),
                "failure": failure,
                "victories": self.victories_json(&history::real_victories(real)),
            },
            "simulated": {
                "edition": self.plan.scenario.edition.name(),
                "runs": RUNS,
                "tolerance_ms": span_ms(TOLERANCE),
                "victories": self.victories_json(&replay.victories),
            },
            "steps": Value::from_iter(steps),
            "expectations": Value::from_iter(expectations),
        })
    }

    fn victories_json(&self, victories: &[Victory]) -> Value {
        let victory_json = |victory: &Victory| {
            json!({
                "at_ms": time_ms(victory.at),
                "epoch": victory.epoch,
                "leader": self.plan.name(victory.leader),
                "quorum": self.monitor_names(&victory.quorum),
            })
        };
        victories.iter().map(victory_json).collect()
    }

    fn step_json(&self, step: &Step, comparison: &StepComparison) -> Value {
        json!({
            "at_ms": time_ms(step.started_at),
            "actions": self.action_names(step),
            "agrees": comparison.agrees(),
            "same_result": comparison.verdict() != Verdict::DifferentResult,
            "real": self.summary_json(&comparison.real),
            "simulated": self.summary_json(&comparison.simulated),
        })
    }

    fn expectation_json(&self, expect: &Expect) -> Value {
        let CheckResult { status, scheduled_at, held_period } = expect::check(expect, &self.plan, &self.trial);
        // The JSON format has no status for early or late. Its readers can compare `held_ms` with `due_ms`.
        let status = if matches!(status, Status::Early | Status::Late) { Status::NotMet } else { status };
        json!({
            "expect": self.plan.scenario.expect_line(expect),
            "status": status_name(status).replace(' ', "_"),
            "due_ms": time_ms(scheduled_at),
            "held_ms": held_period.map(|(from, to)| [time_ms(from), time_ms(to)]),
        })
    }

    fn summary_json(&self, summary: &StepSummary) -> Value {
        let mut runs_by_victory = BTreeMap::<_, u64>::new();
        let mut runs_by_states = BTreeMap::<_, u64>::new();
        for (Outcome { last_victory, end_states }, runs) in &summary.runs_by_outcome {
            *runs_by_victory.entry(last_victory.as_ref()).or_default() += runs;
            *runs_by_states.entry(end_states).or_default() += runs;
        }

        let outcomes = runs_by_victory.into_iter().map(|(victory, runs)| {
            let leader = victory.map(|(leader, _)| self.plan.name(*leader));
            let quorum = victory.map(|(_, quorum)| self.monitor_names(quorum));
            json!({ "leader": leader, "quorum": quorum, "runs": runs })
        });
        let end_states = runs_by_states.into_iter().map(|(states, runs)| {
            let states = self.plan.mons().map(|mon| (self.plan.name(mon), states[mon.index()].name()));
            json!({ "states": Value::from_iter(states), "runs": runs })
        });
        let range_ms = |range: DelayRange| [span_ms(range.min), span_ms(range.max)];

        json!({
            "outcomes": Value::from_iter(outcomes),
            "end_states": Value::from_iter(end_states),
            "first_victory_ms": summary.delay_ranges.map(|[first, _]| range_ms(first)),
            "last_victory_ms": summary.delay_ranges.map(|[_, last]| range_ms(last)),
        })
    }

    /// Returns a scenario that plays the real run beside one simulated run. The seed is not tuned to make the two
    /// match.
    pub(crate) fn replay_scenario(&self) -> Scenario {
        let Trial { real_run: real, steps, .. } = &self.trial;
        let script = steps.iter().flat_map(|step| {
            step.actions.iter().map(|action| Scripted { at: step.scheduled_at, action: action.clone(), by: By::Author })
        });
        let mut scenario = Scenario { script: script.collect(), ..self.plan.scenario.clone() }.into_saved_run();

        let recording = RealRun { scenario_hash: RealRun::fingerprint(&scenario), ..real.clone() };
        scenario.compare = vec![Change::Real(recording.to_string())];
        Scenario { notes: self.replay_notes(), ..scenario }
    }

    /// Returns the notes at which the replay pauses, up to a scenario's limit. Victories get notes so that playback
    /// does not skip over two leaders that coexist for only milliseconds.
    fn replay_notes(&self) -> Vec<Note> {
        let Trial { real_run: real, steps, .. } = &self.trial;
        let introduction = "The same actions were applied to simulated and real monitors. The real run shows those \
            actions, and the states and votes in the logs. It shows no messages or timers.";

        let mut notes = vec![(Time::ZERO, introduction.to_owned())];
        for step in steps.iter().filter(|step| step.scheduled_at > Time::ZERO) {
            notes.push((step.finished_at, format!("Scenario action: {}.", self.describe_step(step))));
        }
        notes.extend(self.victory_notes());
        // Leave room for the conclusion.
        notes.truncate(limits::LINES_MAX - 1);
        notes.push((real.end, self.conclusion()));

        // The recording has millisecond resolution. If several notes share a millisecond, keep the last.
        let mut notes_by_time = BTreeMap::new();
        for (at, text) in notes {
            let at = at.round_down(Span::from_ms(1));
            let text = text.chars().take(limits::NOTE_MAX).collect();
            notes_by_time.insert(at, Note { at, text, ..Note::default() });
        }
        notes_by_time.into_values().collect()
    }

    /// Returns the time and text of a note for each real victory.
    fn victory_notes(&self) -> Vec<(Time, String)> {
        let real = &self.trial.real_run;
        let victories = history::real_victories(real);
        let serving_periods = real.periods(|_, state| state.serving_leader().is_some());

        let mut notes = Vec::new();
        for victory in &victories {
            let &Victory { at, epoch, leader, ref quorum } = victory;
            let mut text = format!(
                "In the real run, mon.{} won epoch {epoch} at {} s (votes: {}).",
                self.plan.name(leader),
                format_precise_time(at),
                self.monitor_names(quorum).join(", "),
            );

            let earlier_victory = victories.iter().find(|other| other.epoch == epoch && other.at < at);
            if let Some(earlier) = earlier_victory {
                text += &format!(" mon.{} had already won the same epoch.", self.plan.name(earlier.leader));
            }

            // Show an epoch's second leader at once, because the two may coexist only briefly. Any other note waits
            // for the peons to join.
            let note_at = match earlier_victory {
                Some(_) => at,
                None => settled_time(real, victory, &serving_periods).unwrap_or(at),
            };
            notes.push((note_at, text));
        }
        notes
    }

    fn compared_steps(&self) -> impl Iterator<Item = (&Step, &StepComparison)> {
        self.trial.steps.iter().zip(&self.comparisons)
    }

    fn monitor_names(&self, mons: &[MonId]) -> Vec<&str> {
        mons.iter().map(|mon| self.plan.name(*mon)).collect()
    }

    fn action_names(&self, step: &Step) -> Vec<String> {
        step.actions.iter().map(|action| self.plan.scenario.named_action_text(action)).collect()
    }

    fn describe_step(&self, step: &Step) -> String {
        format!("`{}` at {} s", self.action_names(step).join("`, `"), format_seconds(step.started_at.as_micros()))
    }

    fn describe_victory(&self, leader: MonId, quorum: &[MonId]) -> String {
        format!("leader mon.{}, quorum {}", self.plan.name(leader), self.monitor_names(quorum).join(" "))
    }

    /// Describes a real or simulated outcome. `after_actions` supplies what all runs share: the paused monitors, and
    /// those that have joined the monmap.
    fn describe_outcome(&self, outcome: &Outcome, after_actions: &RealState) -> String {
        let mons_by_state = self.group_by_state(outcome, after_actions);
        let has_quorum = self.has_quorum(&mons_by_state, after_actions);

        let summary = match &outcome.last_victory {
            Some((leader, quorum)) if has_quorum => self.describe_victory(*leader, quorum),
            Some((leader, quorum)) => self.describe_victory(*leader, quorum) + ", then no quorum",
            None if has_quorum => "quorum unchanged".to_owned(),
            None => "no quorum".to_owned(),
        };
        format!("{summary} [{}]", self.describe_states(mons_by_state))
    }

    fn group_by_state(&self, outcome: &Outcome, after_actions: &RealState) -> MonsByState {
        let mut mons_by_state = MonsByState::new();
        for (mon, state) in self.plan.mons().zip(&outcome.end_states) {
            let is_paused = after_actions.monitor(mon).is_paused;
            let state = if is_paused { EndState::Paused } else { EndState::Unpaused(*state) };
            mons_by_state.entry(state).or_default().push(mon);
        }
        mons_by_state
    }

    /// Whether there is a leader, and it and the peons are a majority of the monmap. Paused monitors do not count.
    fn has_quorum(&self, mons_by_state: &MonsByState, after_actions: &RealState) -> bool {
        let count = |state| mons_by_state.get(&EndState::Unpaused(state)).map_or(0, Vec::len);
        if count(State::Leader) == 0 {
            return false;
        }

        let initial_members = self.plan.members().into_iter().collect();
        let monmap_size = after_actions.ever_in_quorum.union(&initial_members).count();
        // A quorum has one leader, even if several monitors claim to lead.
        let quorum_size = 1 + count(State::Peon);
        quorum_size > monmap_size / 2
    }

    /// Lists the groups in the order of their first monitors, as in `a b paused, c peon`.
    fn describe_states(&self, mons_by_state: MonsByState) -> String {
        let mut groups = Vec::from_iter(mons_by_state);
        groups.sort_by_key(|(_, mons)| mons[0]);

        let descriptions =
            groups.iter().map(|(state, mons)| format!("{} {}", self.monitor_names(mons).join(" "), state.name()));
        descriptions.collect::<Vec<_>>().join(", ")
    }
}

/// The state that the text report shows for a monitor at the end of a step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum EndState {
    Paused,
    Unpaused(State),
}

impl EndState {
    const fn name(self) -> &'static str {
        match self {
            Self::Paused => "paused",
            Self::Unpaused(state) => state.name(),
        }
    }
}

type MonsByState = BTreeMap<EndState, Vec<MonId>>;

/// Returns when a quorum first began to serve after `victory`. Returns `None` if none did within [`TOLERANCE`], or if
/// the winner was in another epoch by then.
fn settled_time(real: &RealRun, victory: &Victory, serving_periods: &[(Time, Option<Time>)]) -> Option<Time> {
    let soon_after = victory.at..victory.at + TOLERANCE;
    let settled_at = serving_periods.iter().map(|(from, _)| *from).find(|from| soon_after.contains(from))?;

    let is_same_epoch = real.state_at(settled_at).monitor(victory.leader).epoch == victory.epoch;
    is_same_epoch.then_some(settled_at)
}

/// Writes indented rows, with `label` beside the first.
fn write_labeled_rows(report: &mut Report, label: &str, rows: &[String]) {
    for (index, row) in rows.iter().enumerate() {
        let label = if index == 0 { label } else { "" };
        report.line(PLAIN, format!("  {label:11}{row}"));
    }
}

fn describe_check(expect: &Expect, result: &CheckResult) -> String {
    if result.status == Status::Undecidable {
        return "the logs cannot decide it".to_owned();
    }
    let Some((from, to)) = result.held_period else {
        let text = if result.status == Status::NotDue { "the run ended first" } else { "the condition did not hold" };
        return text.to_owned();
    };

    let [from_text, to_text] = [from, to].map(format_precise_time);
    if result.status == Status::NotMet && !expect.never {
        format!("the condition did hold at another time, from {from_text} to {to_text} s")
    } else if from == to {
        format!("the condition held at {from_text} s")
    } else {
        format!("the condition held from {from_text} to {to_text} s")
    }
}

const fn status_name(status: Status) -> &'static str {
    match status {
        Status::Met => "met",
        Status::NotMet => "not met",
        Status::Early => "early",
        Status::Late => "late",
        Status::NotDue => "not due",
        Status::Undecidable => "unknown",
    }
}

fn format_delays(summary: &StepSummary) -> Option<String> {
    let [first, last] = summary.delay_ranges?.map(format_delay_range);
    Some(if first == last {
        format!("victory after {last} s")
    } else {
        format!("first victory after {first} s, last after {last} s")
    })
}

fn format_delay_range(range: DelayRange) -> String {
    let min = format_seconds(range.min.as_micros());
    let max = format_seconds(range.max.as_micros());
    if min == max { min } else { format!("{min} to {max}") }
}

fn format_seconds(micros: u64) -> String {
    format!("{:.1}", micros as f64 / 1e6)
}

fn format_precise_time(at: Time) -> String {
    format!("{:.3}", time_ms(at) as f64 / 1e3)
}

const fn time_ms(at: Time) -> u64 {
    at.as_micros() / 1_000
}

const fn span_ms(span: Span) -> u64 {
    span.as_micros() / 1_000
}
