//! Rules for slow operations and stalls.

use monscope_core::status_import::cluster::ClusterView;
use monscope_core::text::LocalizedText;

use super::Confidence::{Inferred, Observed};
use super::health::is_check_failing;
use super::history::incidents;
use super::steps::{CHECK_LOAD, OK_TO_STOP, Step, step};
use super::{Context, Detection, Detector, Rule, clocks};
use crate::evidence::detail::SlowOps;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Message, Observation};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::monitor::{Monitor, is_check_cleared};
use crate::findings::quorum::QuorumState;
use crate::findings::wording::format_duration;
use crate::phrase;
use crate::shell::Command::{InFlightOps, Restart};

/// How long after its last warning a problem is considered ongoing. Warnings about slow operations and rejected peers
/// repeat every few seconds.
pub(super) const MAX_ONGOING_AGE_US: i64 = 5 * 60 * 1_000_000;
/// The shortest delay that counts as a stall. The leader logs shorter delays after every ordinary election.
const MIN_STALL_SECS: f64 = 30.0;
/// The minimum age of an operation that is reported as stuck. In a working quorum, a slow disk or an election cannot
/// explain so long a delay.
const MIN_STUCK_OP_AGE_SECS: u64 = 3_600;
/// Up to this many slow operations may be reported as stuck. A higher number indicates a backlog instead.
const MAX_STUCK_OPERATIONS: u64 = 100;

const LIST_OPERATIONS: Step = step(phrase::StepOperations, &[InFlightOps]);
const RESTART: Step = step(phrase::StepRestartStuck, &[Restart]);
const RESTART_LATER: Step = step(phrase::StepRestartLater, &[]);

pub(super) const RULES: &[Rule] =
    &[Rule::warning(Cause::Slow, phrase::Slow, Detector::Monitor(detect_slowness), &[LIST_OPERATIONS, CHECK_LOAD])
        .explains(&[Kind::SlowStore])
        .plural_title(phrase::SlowPlural)
        .with_likely_cause(phrase::SlowLikely)];

fn detect_slowness<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    // Don't report slowness that another fault explains: operations also wait when there is no quorum, or when leases
    // arrive already expired.
    let has_other_cause = cluster.verdict.state == QuorumState::Lost
        || context.has_found(clocks::CAUSES)
        || context.has_found(&[Cause::BrokenLink])
        || context.is_explained(monitor.name)
        || monitor.out_of_quorum_state().is_some();
    if has_other_cause {
        return None;
    }

    let mut slow_ops = monitor.messages(&[Message::SlowOps]);
    slow_ops.retain(|line| is_ongoing(cluster, monitor, line) && is_check_failing(cluster, line, "SLOW_OPS"));

    if let Some((stall, seconds)) = find_stall(monitor) {
        let title = if slow_ops.is_empty() { phrase::Stalled } else { phrase::StalledAndSlow };
        let detection = Detection::for_monitor(monitor, Observed, vec![stall])?.with_evidence(slow_ops);
        return Some(detection.with_title(title).with("span", format_duration(seconds)));
    }
    if let Some(detection) = Detection::for_monitor(monitor, Observed, slow_ops) {
        return Some(describe_slow_ops(cluster, monitor, detection));
    }
    let slow_commits = incidents(monitor, &[Kind::SlowStore]);
    Some(Detection::for_monitor(monitor, Inferred, slow_commits)?.with_title(phrase::SlowCommit))
}

/// Returns the first message that reports a stall, and the stall's length in seconds.
fn find_stall<'a>(monitor: &Monitor<'a>) -> Option<(&'a Observation, f64)> {
    monitor.messages(&[Message::Stalled]).into_iter().find_map(|message| {
        let seconds: f64 = message.value()?.parse().ok()?;
        (seconds >= MIN_STALL_SECS).then_some((message, seconds))
    })
}

pub(super) fn is_ongoing(cluster: &Cluster<'_>, monitor: &Monitor<'_>, slow_ops: &Observation) -> bool {
    cluster.is_recent(slow_ops, MAX_ONGOING_AGE_US)
        && !is_check_cleared(cluster.observations, slow_ops, "SLOW_OPS")
        && monitor.last_joined_election.is_none_or(|election| !election.is_after(slow_ops))
}

/// How long the oldest slow operation has been waiting, in seconds.
pub(super) fn oldest_op_age_secs(line: &Observation) -> Option<u64> {
    let ops = line.slow_ops()?;
    if let Some(age_secs) = ops.age_secs {
        return Some(age_secs);
    }
    let age_us = line.at()?.since(ops.oldest_created_at?);
    u64::try_from(age_us / 1_000_000).ok()
}

/// Formats an operation's age. Long ages are rounded down to whole hours or days, because the age is a lower bound.
pub(super) fn describe_age(seconds: u64) -> LocalizedText {
    let unit_secs = [86_400, 3_600].into_iter().find(|unit_secs| seconds >= 10 * unit_secs).unwrap_or(1);
    format_duration((seconds / unit_secs * unit_secs) as f64)
}

/// Adds the count, age and type of the slow operations to a detection, and chooses its next steps accordingly.
fn describe_slow_ops<'a>(cluster: &Cluster<'a>, monitor: &Monitor<'a>, mut detection: Detection<'a>) -> Detection<'a> {
    // Prefer a line that counts only this monitor's operations, and then the one with the oldest operation.
    let ops_with_ages = detection.evidence.iter().filter_map(|line| Some((line.slow_ops()?, oldest_op_age_secs(line))));
    let chosen = ops_with_ages.max_by_key(|(ops, age_secs)| (!ops.includes_other_daemons, *age_secs));
    let Some((ops, age_secs)) = chosen else { return detection };

    let op_type = detection.evidence.iter().find_map(|line| line.slow_ops()?.oldest_op_type.as_deref());
    if let Some(op_type) = op_type {
        detection.remarks.push(phrase::SlowOpsType.with("type", op_type));
    }
    if ops.includes_other_daemons {
        let age_text = describe_age(age_secs.unwrap_or_default());
        detection.remarks.push(phrase::SlowOpsShared.with("count", ops.count).with("span", age_text));
        return detection;
    }

    let detection = with_slow_ops_title(detection, ops, age_secs);
    let is_stuck = age_secs.is_some_and(|age| age >= MIN_STUCK_OP_AGE_SECS)
        && ops.count <= MAX_STUCK_OPERATIONS
        && cluster.has_quorum()
        && monitor.in_quorum != Some(false);
    if is_stuck {
        return detection.with_likely_cause(phrase::StuckLikely).with_steps(steps_for_stuck_ops(cluster));
    }
    if op_type == Some("osd_failure") {
        return detection.with_likely_cause(phrase::SlowFailureReports).with_steps(&[LIST_OPERATIONS]);
    }
    detection
}

fn with_slow_ops_title<'a>(detection: Detection<'a>, ops: &SlowOps, age_secs: Option<u64>) -> Detection<'a> {
    let title = match age_secs {
        None => phrase::SlowOpsCount,
        Some(_) if ops.count == 1 => phrase::SlowOpsOneAge,
        Some(_) => phrase::SlowOpsAge,
    };
    let count_text: LocalizedText =
        if ops.count == 1 { phrase::SlowOpsOne.into() } else { phrase::SlowOpsMany.with("count", ops.count) };
    let age_text = describe_age(age_secs.unwrap_or_default());
    detection.with_title(title).with("operations", count_text).with("span", age_text)
}

fn steps_for_stuck_ops(cluster: &Cluster<'_>) -> &'static [Step] {
    // Suggest a restart only if no monitor is missing, and the others are a majority.
    let can_restart =
        cluster.quorum().is_some_and(|quorum| quorum.members.len() > 2 && quorum.size == Some(quorum.members.len()));
    if can_restart { &[LIST_OPERATIONS, OK_TO_STOP, RESTART] } else { &[LIST_OPERATIONS, RESTART_LATER] }
}
