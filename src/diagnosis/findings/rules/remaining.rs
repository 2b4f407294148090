//! Fallback rules for errors that no earlier rule has covered.

use monscope_core::text::LocalizedText;

use super::Confidence::Observed;
use super::FindingRole::{Explanation, Remark};
use super::delays::{MAX_ONGOING_AGE_US, describe_age, is_ongoing, oldest_op_age_secs};
use super::steps::{
    CHECK_DISK_ERRORS, CHECK_VERSIONS, COLLECTION_STEPS, READ_HOST_LOGS, READ_LOG, SEARCH_TRACKER, step,
};
use super::{Context, Detection, Detector, Rule, RuleMatch, Severity, clocks, unexplained};
use crate::evidence::detail::Detail;
use crate::evidence::observation::{Message, Observation};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::monitor::{FATAL_MESSAGES, Monitor};
use crate::findings::wording::name;
use crate::phrase;
use crate::shell::Command::{ClusterErrors, MonDump, ReadLog, Scrub};

/// Nonfatal errors that `detect_other_errors` reports if no other finding cites them, even if the fault has ended.
const FAULT_MESSAGES: &[Message] =
    &[Message::ForeignFsid, Message::AuthFailed, Message::TooOld, Message::ClockSkew, Message::DiskCritical];
/// Messages that have many possible causes, and so are added as evidence to the finding that explains the monitor's
/// failure.
const SYMPTOM_MESSAGES: &[Message] = &[
    Message::Crashed,
    Message::Exited,
    Message::RestartLoop,
    Message::StoreUnreadable,
    Message::BindFailed,
    Message::SlowOps,
    Message::LeaseTimeout,
];
/// Messages that `detect_other_errors` skips, because their own rules report even past occurrences.
const MESSAGES_REPORTED_ELSEWHERE: &[Message] = &[Message::Terminated, Message::OutOfMemory, Message::Removed];
const MAX_UNRECOGNIZED_LINES: usize = 6;
/// The exit statuses with which systemd reports that it could not set up the process; see `systemd.exec(5)`.
const SYSTEMD_EXIT_STATUSES: std::ops::RangeInclusive<u8> = 200..=245;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::StoreMismatch,
        phrase::StoreMismatch,
        Detector::Cluster(detect_store_mismatch),
        &[step(phrase::StepScrub, &[Scrub, ClusterErrors]), CHECK_DISK_ERRORS, step(phrase::StepRebuildMinority, &[])],
    )
    .with_likely_cause(phrase::StoreMismatchLikely)
    .role(Remark),
    Rule::warning(
        Cause::StoreError,
        phrase::UnattributedStoreError,
        Detector::Cluster(detect_store_error),
        &[step(phrase::StepFindStoreOwner, &[ReadLog]), CHECK_DISK_ERRORS],
    )
    .with_likely_cause(phrase::UnattributedStoreErrorLikely),
    Rule::warning(
        Cause::IgnoredPeer,
        phrase::PeerUnknown,
        Detector::Monitor(detect_ignored_peer),
        &[step(phrase::StepMonmap, &[MonDump])],
    )
    .plural_title(phrase::PeerUnknown)
    .with_likely_cause(phrase::PeerUnknownLikely),
    Rule::warning(Cause::CatchingUp, phrase::CatchingUp, Detector::Monitor(detect_catching_up), &[])
        .plural_title(phrase::CatchingUp)
        .severity(Severity::Note),
    Rule::warning(
        Cause::AddressChanged,
        phrase::AddressMismatch,
        Detector::Monitor(detect_ignored_address),
        &[step(phrase::StepMonAddr, &[MonDump])],
    )
    .severity(Severity::Note),
    Rule::warning(
        Cause::OtherErrors,
        phrase::OtherErrors,
        Detector::Monitor(detect_other_errors),
        &[READ_LOG, READ_HOST_LOGS],
    )
    .plural_title(phrase::OtherErrors),
    Rule::warning(
        Cause::Unrecognized,
        phrase::Unrecognized,
        Detector::Cluster(detect_unrecognized),
        &[READ_LOG, SEARCH_TRACKER],
    )
    .plural_title(phrase::Unrecognized),
];

/// Detects stores that differed during a scrub. Even an old mismatch is reported, because no log line proves that it
/// was fixed: `scrub ok` covers only one batch of keys, and there is no health check to clear.
fn detect_store_mismatch<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let mut evidence: Vec<_> =
        cluster.observations.iter().filter(|line| line.is_message(Message::ScrubMismatch)).collect();
    if evidence.is_empty() {
        return Vec::new();
    }
    // In each file, put `scrub mismatch` before the results of the individual monitors.
    evidence.sort_by_key(|line| (line.source.file, !line.monitors.is_empty(), line.source.line));

    let has_mismatch = |monitor: &&Monitor<'a>| !monitor.messages(&[Message::ScrubMismatch]).is_empty();
    let monitors: Vec<&str> = cluster.monitors.iter().filter(has_mismatch).map(|monitor| monitor.name).collect();
    let title = match monitors.len() {
        0 => phrase::StoreMismatchUnnamed,
        1 => phrase::StoreMismatchOne,
        _ => phrase::StoreMismatch,
    };
    vec![Detection::new(monitors, Observed, evidence).with_title(title)]
}

fn detect_store_error<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let errors = context.cluster.observations.iter().filter(|line| line.is_message(Message::UnattributedStoreError));
    Vec::from_iter(cite_newest(context, Vec::new(), errors.collect()))
}

/// Detects a `mon addr` option that differs from the monmap. The monitor ignores it, so it explains no failure.
fn detect_ignored_address<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    Detection::for_monitor(monitor, Observed, monitor.messages(&[Message::AddressMismatch]))
}

fn detect_other_errors<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let is_reported = |kind: &Message| {
        SYMPTOM_MESSAGES.contains(kind) || MESSAGES_REPORTED_ELSEWHERE.contains(kind) || context.cites_message(*kind)
    };
    let kinds: Vec<Message> =
        FATAL_MESSAGES.iter().chain(FAULT_MESSAGES).copied().filter(|kind| !is_reported(kind)).collect();
    let mut evidence = monitor.messages(&kinds);
    // The other monitors log the same mismatch when they reject the one with the wrong fsid.
    if context.has_found(&[Cause::WrongFsid]) {
        evidence.retain(|line| !line.is_message(Message::ForeignFsid));
    }

    let is_ongoing =
        |kind| evidence.iter().any(|line| line.is_message(kind) && context.cluster.is_recent(line, MAX_ONGOING_AGE_US));
    let title = if is_ongoing(Message::ForeignFsid) {
        Some(phrase::OtherFsid)
    } else if is_ongoing(Message::AuthFailed) {
        Some(phrase::OtherKey)
    } else if !monitor.current_messages(&kinds).is_empty() && monitor.is_stopped() {
        Some(phrase::FurtherErrors)
    } else {
        None
    };
    Some(Detection { title, ..Detection::for_monitor(monitor, Observed, evidence)? })
}

fn detect_unrecognized<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let errors: Vec<_> = context
        .cluster
        .monitors
        .iter()
        .filter_map(|monitor| cite_newest(context, vec![monitor.name], monitor.messages(&[Message::Unrecognized])))
        .collect();
    if !errors.is_empty() {
        return errors;
    }

    let Some(detection) = cite_newest(context, Vec::new(), unexplained::find(context)) else { return Vec::new() };
    vec![detection.with_title(phrase::Unexplained).with_steps(COLLECTION_STEPS)]
}

/// Creates a detection from the newest `lines` that no finding cites yet.
fn cite_newest<'a>(
    context: &Context<'a, '_>,
    monitors: Vec<&'a str>,
    mut lines: Vec<&'a Observation>,
) -> Option<Detection<'a>> {
    lines.retain(|line| !context.cites_line(line));
    if lines.is_empty() {
        return None;
    }

    lines.sort_by_key(|line| std::cmp::Reverse(line.at()));
    let omitted_count = lines.len().saturating_sub(MAX_UNRECOGNIZED_LINES);
    lines.truncate(MAX_UNRECOGNIZED_LINES);

    let mut detection = Detection::new(monitors, Observed, lines);
    if omitted_count > 0 {
        detection.remarks.push(phrase::OmittedErrors.with("count", omitted_count as u64));
    }
    Some(detection)
}

fn detect_recent_messages<'a>(
    context: &Context<'a, '_>,
    monitor: &Monitor<'a>,
    kinds: &[Message],
) -> Option<Detection<'a>> {
    let mut evidence = monitor.messages(kinds);
    evidence.retain(|line| context.cluster.is_recent(line, MAX_ONGOING_AGE_US));
    Detection::for_monitor(monitor, Observed, evidence)
}

fn detect_ignored_peer<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = match detect_recent_messages(context, monitor, &[Message::PeerTooOld]) {
        Some(too_old) => {
            too_old.with_title(phrase::PeerTooOld).with_likely_cause(phrase::TooOldLikely).with_steps(&[CHECK_VERSIONS])
        }
        None => detect_recent_messages(context, monitor, &[Message::PeerUnknown])?,
    };
    let address = detection.evidence[0].value().unwrap_or("ADDRESS");
    Some(detection.with("address", address))
}

/// Detects a monitor that is catching up, unless it has since joined the quorum.
fn detect_catching_up<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if monitor.in_quorum == Some(true) && context.cluster.has_quorum() {
        return None;
    }
    detect_recent_messages(context, monitor, &[Message::CatchingUp])
}

/// Adds each monitor's `SYMPTOM_MESSAGES` to the evidence of the finding that explains them, unless they are already
/// cited. Also adds remarks on details such as wait times and exit statuses.
pub(super) fn cite_symptoms<'a>(cluster: &Cluster<'a>, matches: &mut [RuleMatch<'a>]) {
    for monitor in &cluster.monitors {
        let Some(index) = find_symptom_cause(monitor, matches) else { continue };

        let mut symptoms = monitor.current_messages(SYMPTOM_MESSAGES);
        let remarks = describe_symptoms(monitor, &symptoms);
        // Include the slow operations of quorum members, because clock skew and repeated elections delay them too.
        if monitor.in_quorum == Some(true) {
            let slow_ops = monitor.messages(&[Message::SlowOps]);
            symptoms.extend(slow_ops.into_iter().filter(|line| is_ongoing(cluster, monitor, line)));
        }
        symptoms.retain(|line| !is_fact_cited(line, matches));

        let (_, detection) = &mut matches[index];
        detection.evidence.extend(symptoms);
        detection.remarks.extend(remarks);
    }
}

/// Returns the index of the match that explains the monitor's absence, or else of one that delays all monitors.
fn find_symptom_cause(monitor: &Monitor<'_>, matches: &[RuleMatch<'_>]) -> Option<usize> {
    let explains_absence =
        |(rule, detection): &RuleMatch<'_>| rule.role == Explanation && detection.monitors.contains(&monitor.name);
    let delays_all_monitors =
        |(rule, _): &RuleMatch<'_>| clocks::CAUSES.contains(&rule.cause) || rule.cause == Cause::BrokenLink;
    matches.iter().position(explains_absence).or_else(|| matches.iter().position(delays_all_monitors))
}

fn is_fact_cited(line: &Observation, matches: &[RuleMatch<'_>]) -> bool {
    matches
        .iter()
        .flat_map(|(_, detection)| &detection.evidence)
        .any(|cited| cited.fact == line.fact && cited.monitors == line.monitors)
}

fn describe_symptoms(monitor: &Monitor<'_>, symptoms: &[&Observation]) -> Vec<LocalizedText> {
    let mut remarks = Vec::new();

    let own_slow_op_lines: Vec<_> =
        symptoms.iter().filter(|line| line.slow_ops().is_some_and(|ops| !ops.includes_other_daemons)).collect();
    if !own_slow_op_lines.is_empty() && !monitor.is_stopped() {
        if let Some(age_secs) = own_slow_op_lines.iter().filter_map(|line| oldest_op_age_secs(line)).max() {
            remarks.push(phrase::HasWaited.with("span", describe_age(age_secs)));
        }
        if own_slow_op_lines.iter().filter_map(|line| line.slow_ops()).any(|ops| ops.has_initial_monmap) {
            remarks.push(phrase::HasInitialMonmap.into());
        }
    }

    let systemd_status = symptoms.iter().find_map(|line| match line.detail.as_deref()? {
        Detail::Exit(Some(status)) if SYSTEMD_EXIT_STATUSES.contains(status) => Some(*status),
        _ => None,
    });
    if let Some(status) = systemd_status {
        remarks.push(phrase::SystemdFailed.with("status", u64::from(status)));
    }

    remarks.into_iter().map(|remark| remark.with("mon", name(monitor.name))).collect()
}
