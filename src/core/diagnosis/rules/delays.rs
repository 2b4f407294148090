//! Rules for slow operations and stalls.

use super::Confidence::{Inferred, Observed};
use super::health::is_failing;
use super::history::incidents;
use super::steps::{CHECK_LOAD, OK_TO_STOP, Step, step};
use super::{Context, Detection, Detector, Rule, clocks};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::{Monitor, is_cleared};
use crate::diagnosis::quorum::QuorumState;
use crate::diagnosis::wording::duration;
use crate::input::logs::Kind;
use crate::input::observation::{Message, Observation};
use crate::shell::Command::{Operations, Restart};
use crate::text::{Phrase, Said, Strings};

/// The age up to which a warning counts as ongoing. A monitor logs slow operations and rejected peers every few
/// seconds.
pub(super) const MAX_ONGOING_AGE_US: i64 = 5 * 60 * 1_000_000;
/// The shortest delay that counts as a stall. The leader logs shorter delays after every ordinary election.
const MIN_STALL_SECS: f64 = 30.0;
/// The age at which an operation counts as stuck. No slow disk or election delays it this long in a working quorum.
const MIN_STUCK_SECS: u64 = 3_600;
/// The maximum number of slow operations that are considered stuck. A higher number indicates a backlog.
const MAX_STUCK_OPERATIONS: u64 = 100;

const LIST_OPERATIONS: Step = step(Strings::StepOperations, &[Operations]);
const RESTART: Step = step(Strings::StepRestartStuck, &[Restart]);
const RESTART_LATER: Step = step(Strings::StepRestartLater, &[]);

pub(super) const RULES: &[Rule] =
    &[Rule::warning(Cause::Slow, Phrase::Slow, Detector::Monitor(detect_slowness), &[LIST_OPERATIONS, CHECK_LOAD])
        .explains(&[Kind::SlowStore])
        .plural(Phrase::SlowPlural)
        .likely(Phrase::SlowLikely)];

fn detect_slowness<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    // Operations also wait while there is no quorum, or while leases arrive expired.
    let is_waiting = matches!(cluster.verdict.state, QuorumState::Lost)
        || context.has_found(clocks::CAUSES)
        || context.has_found(&[Cause::BrokenLink])
        || context.is_explained(monitor.name)
        || monitor.out_of_quorum_state().is_some();
    if is_waiting {
        return None;
    }
    let seconds = |obs: &Observation| obs.value()?.parse::<f64>().ok().filter(|seconds| *seconds >= MIN_STALL_SECS);
    let stall = monitor.messages(&[Message::Stalled]).into_iter().find_map(|it| Some((it, seconds(it)?)));
    let mut slow_ops = monitor.messages(&[Message::SlowOps]);
    slow_ops.retain(|line| is_ongoing(cluster, monitor, line) && is_failing(cluster, line, "SLOW_OPS"));
    let commits = incidents(monitor, &[Kind::SlowStore]);
    match stall {
        Some((stall, seconds)) => {
            let title = if slow_ops.is_empty() { Phrase::Stalled } else { Phrase::StalledAndSlow };
            Some(
                Detection::for_monitor(monitor, Observed, vec![stall])?
                    .with_evidence(slow_ops)
                    .with_title(title)
                    .with("span", duration(seconds)),
            )
        }
        None if slow_ops.is_empty() => {
            Some(Detection::for_monitor(monitor, Inferred, commits)?.with_title(Phrase::SlowCommit))
        }
        None => Some(describe(cluster, monitor, Detection::for_monitor(monitor, Observed, slow_ops)?)),
    }
}

pub(super) fn is_ongoing(cluster: &Cluster<'_>, monitor: &Monitor<'_>, slow_ops: &Observation) -> bool {
    cluster.is_recent(slow_ops, MAX_ONGOING_AGE_US)
        && !is_cleared(cluster.observations, slow_ops, "SLOW_OPS")
        && monitor.last_joined.is_none_or(|joined| !joined.is_after(slow_ops))
}

/// How long the oldest slow operation has been waiting, in seconds.
pub(super) fn age(line: &Observation) -> Option<u64> {
    let ops = line.slow_ops()?;
    ops.age_secs.or_else(|| u64::try_from(line.at()?.since(ops.since?) / 1_000_000).ok())
}

/// Formats an operation's age. Long ages are rounded down to whole hours or days, because the age is a lower bound.
pub(super) fn describe_age(seconds: u64) -> Said {
    let unit = [86_400, 3_600].into_iter().find(|unit| seconds >= 10 * unit).unwrap_or(1);
    duration((seconds / unit * unit) as f64)
}

/// Adds the count, age and type of the slow operations to a detection, and chooses its next steps accordingly.
fn describe<'a>(cluster: &Cluster<'a>, monitor: &Monitor<'a>, mut detection: Detection<'a>) -> Detection<'a> {
    let lines = || detection.evidence.iter().filter_map(|line| Some((line.slow_ops()?, age(line))));
    let Some((ops, age)) = lines().max_by_key(|(ops, age)| (!ops.is_shared, *age)) else { return detection };
    let operation = lines().find_map(|(ops, _)| ops.operation.as_deref());
    detection.remarks.extend(operation.map(|name| Strings::SlowOpsType.with("type", name)));
    let span = describe_age(age.unwrap_or_default());
    if ops.is_shared {
        detection.remarks.push(Strings::SlowOpsShared.with("count", ops.count).with("span", span));
        return detection;
    }
    let is_stuck = age >= Some(MIN_STUCK_SECS)
        && ops.count <= MAX_STUCK_OPERATIONS
        && cluster.has_quorum()
        && monitor.in_quorum != Some(false);
    let count: Said =
        if ops.count == 1 { Strings::SlowOpsOne.into() } else { Strings::SlowOpsMany.with("count", ops.count) };
    let title = match age {
        None => Strings::SlowOpsCount,
        Some(_) if ops.count == 1 => Strings::SlowOpsOneAge,
        Some(_) => Strings::SlowOpsAge,
    };
    let detection = detection.with_title(title).with("operations", count).with("span", span);
    let is_complete = cluster.quorum().is_some_and(|it| it.members.len() > 2 && it.size == Some(it.members.len()));
    match operation {
        _ if is_stuck && is_complete => {
            detection.with_likely(Strings::StuckLikely).with_steps(&[LIST_OPERATIONS, OK_TO_STOP, RESTART])
        }
        _ if is_stuck => detection.with_likely(Strings::StuckLikely).with_steps(&[LIST_OPERATIONS, RESTART_LATER]),
        Some("osd_failure") => detection.with_likely(Strings::SlowFailureReports).with_steps(&[LIST_OPERATIONS]),
        _ => detection,
    }
}
