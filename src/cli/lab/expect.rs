//! Checks a scenario's expectations against the real run.

use monscope_core::experiment::real_run::{RealEvent, RealState};
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::scenario::{Condition, Expect, When};

use super::plan::Plan;
use super::runner::Trial;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Met,
    NotMet,
    /// The condition of an `expect at` held after the same actions, but before it was due.
    Early,
    /// The condition of an `expect at` held after the same actions, but after it was due.
    Late,
    /// The run ended before the expectation was due.
    NotDue,
    /// The logs do not show whether the condition held.
    Undecidable,
}

/// The result of checking one `expect` line against the real run.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct CheckResult {
    pub(crate) status: Status,
    /// The time of the expectation in the real run.
    pub(crate) scheduled_at: Time,
    /// The start and end of a period in which all conditions held: the period that determines `status`, or else the one
    /// nearest to `scheduled_at`.
    pub(crate) held_period: Option<(Time, Time)>,
}

pub(super) fn check(expect: &Expect, plan: &Plan, trial: &Trial) -> CheckResult {
    let evaluator = ConditionEvaluator { plan, trial };
    let scheduled_at = evaluator.real_time(expect.when.time());
    if !expect.conditions.iter().all(|condition| evaluator.can_decide(condition)) {
        return CheckResult { status: Status::Undecidable, scheduled_at, held_period: None };
    }

    let held_periods = evaluator.held_periods(&expect.conditions, scheduled_at);
    let (held_period, held_in_time) = match expect.when {
        When::By(_) => {
            let last_before_due = held_periods.iter().rfind(|(from, _)| *from <= scheduled_at);
            (last_before_due.or(held_periods.first()).copied(), last_before_due.is_some())
        }
        When::At(_) => {
            let distance = |(from, to): &(Time, Time)| from.since(scheduled_at).max(scheduled_at.since(*to));
            let nearest_period = held_periods.iter().copied().min_by_key(distance);
            (nearest_period, evaluator.all_hold_at(&expect.conditions, scheduled_at))
        }
    };

    let status = status_of(expect, trial, scheduled_at, held_period, held_in_time);
    CheckResult { status, scheduled_at, held_period }
}

/// Whether the real run contradicts `expect` in more than its timing, which varies from run to run.
pub(super) fn is_refuted(expect: &Expect, plan: &Plan, trial: &Trial) -> bool {
    let CheckResult { status, scheduled_at, .. } = check(expect, plan, trial);
    if status != Status::NotMet {
        return false;
    }
    if expect.never {
        return true;
    }

    let (started_steps, later_steps) =
        trial.steps.split_at(trial.steps.partition_point(|step| step.started_at <= scheduled_at));
    let after_actions = started_steps.last().map_or(Time::ZERO, |step| step.finished_at);
    let step_end = later_steps.first().map_or(trial.real_run.end, |step| step.started_at);

    let held_periods = ConditionEvaluator { plan, trial }.held_periods(&expect.conditions, scheduled_at);
    let held_in_step = held_periods.iter().any(|(from, to)| *from < step_end && *to > after_actions);
    !held_in_step
}

fn status_of(
    expect: &Expect,
    trial: &Trial,
    scheduled_at: Time,
    held_period: Option<(Time, Time)>,
    held_in_time: bool,
) -> Status {
    if held_in_time {
        return if expect.never { Status::NotMet } else { Status::Met };
    }
    if scheduled_at > trial.real_run.end {
        return Status::NotDue;
    }
    if expect.never {
        return Status::Met;
    }

    let step_at = |at: Time| trial.steps.partition_point(|step| step.started_at <= at);
    if let When::At(_) = expect.when
        && let Some((held_from, _)) = held_period
        && step_at(held_from) == step_at(scheduled_at)
    {
        return if held_from <= scheduled_at { Status::Early } else { Status::Late };
    }
    Status::NotMet
}

const fn is_upper_limit(condition: &Condition) -> bool {
    matches!(condition, Condition::Outage(_) | Condition::Unwritable(_) | Condition::Elections { .. })
}

/// Returns two monitors that are both the leader of the same epoch.
pub(super) fn leaders_of_one_epoch(state: &RealState) -> Option<[MonId; 2]> {
    let mut pairs = state.leaders().flat_map(|a| state.leaders().map(move |b| [a, b]));
    pairs.find(|[a, b]| a != b && state.monitor(*a).epoch == state.monitor(*b).epoch)
}

struct ConditionEvaluator<'a> {
    plan: &'a Plan,
    trial: &'a Trial,
}

impl ConditionEvaluator<'_> {
    /// Delays a scenario time after the boot by the time that the lab spent waiting for the first quorum.
    fn shift_time(&self, at: Time) -> Time {
        if at <= self.plan.boot_time { at } else { at + self.trial.shift }
    }

    /// Converts a scenario time to the real run's clock. If actions were still being applied then, returns the time at
    /// which they finished.
    fn real_time(&self, at: Time) -> Time {
        let at = self.shift_time(at);
        let latest_step = self.trial.steps.iter().rfind(|step| step.scheduled_at <= at);
        latest_step.map_or(at, |step| step.finished_at.max(at))
    }

    /// Returns the start and end of each period in which all `conditions` held.
    fn held_periods(&self, conditions: &[Condition], due_at: Time) -> Vec<(Time, Time)> {
        // Check an upper limit, such as a maximum outage, only at its due time, because it always holds at the start of
        // a run.
        if conditions.iter().any(is_upper_limit) {
            return if self.all_hold_at(conditions, due_at) { vec![(due_at, due_at)] } else { Vec::new() };
        }

        let real_run = &self.trial.real_run;
        let periods = real_run.periods(|at, state| self.all_hold(conditions, at, state));
        periods.into_iter().map(|(from, to)| (from, to.unwrap_or(real_run.end))).collect()
    }

    /// Returns whether the run reached the time `at`, and all `conditions` held then.
    fn all_hold_at(&self, conditions: &[Condition], at: Time) -> bool {
        let real_run = &self.trial.real_run;
        at <= real_run.end && self.all_hold(conditions, at, &real_run.state_at(at))
    }

    fn all_hold(&self, conditions: &[Condition], at: Time, state: &RealState) -> bool {
        conditions.iter().all(|condition| self.holds(condition, at, state) == Some(true))
    }

    /// The answer depends only on the kind of condition, so any time and state will do.
    fn can_decide(&self, condition: &Condition) -> bool {
        self.holds(condition, Time::ZERO, &RealState::default()).is_some()
    }

    /// Returns whether `condition` holds, or `None` if the logs cannot decide this kind of condition.
    fn holds(&self, condition: &Condition, at: Time, state: &RealState) -> Option<bool> {
        let quorum = state.leader().map_or(&[][..], |leader| state.quorum_of(leader));
        let members = || self.plan.members().into_iter().chain(state.ever_in_quorum.iter().copied());

        Some(match *condition {
            Condition::Leader(leader) => state.leader() == leader,
            Condition::Quorum(ranks) => {
                let mons_by_rank = self.plan.scenario.by_rank();
                ranks.len() == quorum.len() && ranks.iter().all(|rank| quorum.contains(&mons_by_rank[rank.index()]))
            }
            Condition::State(mon, expected) => state.monitor(mon).state == expected,
            Condition::Victories(count) => state.victory_count >= count,
            Condition::Leaders(count) => state.leaders().count() >= count as usize,
            Condition::TwoLeaders => leaders_of_one_epoch(state).is_some(),
            Condition::Serving => state.serving_leader().is_some(),
            Condition::AllUp => members().all(|mon| state.is_running(mon)),
            Condition::LeftOut => {
                !quorum.is_empty() && members().any(|mon| state.is_running(mon) && !quorum.contains(&mon))
            }
            Condition::Elections { count, from, to } => self.count_elections(from, to, at) == count as usize,
            Condition::ElectionsAtLeast { count, from, to } => self.count_elections(from, to, at) >= count as usize,
            Condition::Outage(limit) => self.longest_time_without(RealState::leader, at) <= limit,
            Condition::Unwritable(limit) => self.longest_time_without(RealState::serving_leader, at) <= limit,
            _ => return None,
        })
    }

    /// Counts the victories between two scenario times, as of the real time `now`.
    fn count_elections(&self, from: Time, to: Time, now: Time) -> usize {
        let period = self.shift_time(from)..=self.shift_time(to).min(now);
        let events = self.trial.real_run.events.iter();
        events.filter(|(at, _, event)| period.contains(at) && matches!(event, RealEvent::Victory { .. })).count()
    }

    fn longest_time_without(&self, find_leader: fn(&RealState) -> Option<MonId>, now: Time) -> Span {
        let gaps = self.trial.real_run.periods(|_, state| find_leader(state).is_none());
        gaps.into_iter().map(|(from, to)| to.unwrap_or(now).min(now).since(from)).max().unwrap_or(Span::ZERO)
    }
}
