//! Faults that no other rule has reported.

use super::Confidence::Observed;
use super::Role::Remark;
use super::delays::MAX_ONGOING_AGE_US;
use super::steps::{READ_LOG, step};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::Monitor;
use crate::input::observation::{Message, Observation};
use crate::shell::Command::{ClusterErrors, KernelLog, Scrub};
use crate::text::{Phrase, Strings};

/// Messages that show a fault even if it is over, or if the rules for it do not apply.
const FAULTS: &[Message] = &[
    Message::DiskFull,
    Message::StoreMissing,
    Message::StoreCorrupt,
    Message::StoreLocked,
    Message::StoreForbidden,
    Message::AddressMissing,
    Message::AddressInUse,
    Message::NoAddress,
    Message::AddressMismatch,
    Message::ForeignFsid,
    Message::AuthFailed,
    Message::TooOld,
    Message::ClockSkew,
    Message::DiskCritical,
];

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::StoreMismatch,
        Strings::StoreMismatch,
        Detect::Cluster(store_mismatch),
        &[
            step(Strings::StepScrub, &[Scrub, ClusterErrors]),
            step(Strings::StepDiskErrors, &[KernelLog]),
            step(Strings::StepRebuildMinority, &[]),
        ],
    )
    .likely(Strings::StoreMismatchLikely)
    .role(Remark),
    Rule::warning(Cause::OtherErrors, Phrase::OtherErrors, Detect::Monitor(other_errors), &[READ_LOG])
        .plural(Phrase::OtherErrors),
    Rule::warning(Cause::Unrecognized, Phrase::Unrecognized, Detect::Monitor(unrecognized), &[READ_LOG])
        .plural(Phrase::Unrecognized),
];

/// No later line shows that this is over: it is not a health check, and `scrub ok` covers only one batch of keys.
fn store_mismatch<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let is_named = |it: &&Monitor<'a>| !it.messages(&[Message::ScrubMismatch]).is_empty();
    let monitors: Vec<&str> = cluster.monitors.iter().filter(is_named).map(|it| it.name).collect();
    let mut evidence: Vec<_> = cluster.all.iter().filter(|it| it.is(Message::ScrubMismatch)).collect();
    evidence.sort_by_key(|it| (it.source.file, !it.monitors.is_empty(), it.source.line));
    let title = match monitors.len() {
        _ if evidence.is_empty() => return Vec::new(),
        0 => Strings::StoreMismatchUnnamed,
        1 => Strings::StoreMismatchOne,
        _ => Strings::StoreMismatch,
    };
    vec![Detection::about(monitors, Observed, evidence).titled(title)]
}

fn other_errors<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let kinds: Vec<Message> = FAULTS.iter().copied().filter(|kind| !context.is_cited(*kind)).collect();
    let mut evidence = monitor.messages(&kinds);
    evidence.retain(|it| !(it.is(Message::ForeignFsid) && context.has_found(&[Cause::WrongFsid])));
    let is_ongoing = |kind| evidence.iter().any(|it| it.is(kind) && context.cluster.is_recent(it, MAX_ONGOING_AGE_US));
    let title = [(Message::ForeignFsid, Phrase::OtherFsid), (Message::AuthFailed, Phrase::OtherKey)]
        .into_iter()
        .find_map(|(kind, title)| is_ongoing(kind).then_some(title));
    Some(Detection { title, ..Detection::of(monitor, Observed, evidence)? })
}

fn unrecognized<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let mut evidence = monitor.messages(&[Message::Unrecognized]);
    let is_shown =
        |line: &Observation| context.found.iter().any(|(_, it)| it.evidence.iter().any(|it| it.source == line.source));
    evidence.retain(|line| !is_shown(line));
    evidence.sort_by_key(|line| std::cmp::Reverse(line.at()));
    Detection::of(monitor, Observed, evidence)
}
