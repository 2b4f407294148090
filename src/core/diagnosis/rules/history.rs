//! Diverged stores, delays, faults that are over, maintenance, and errors that no rule understands.

use super::Confidence::{Inferred, Observed};
use super::Role::Remark;
use super::Severity::{Note, Warning};
use super::process::loop_evidence;
use super::steps::{LINK, LOAD, MEMORY, READ_LOG, step};
use super::{Context, Detect, Detection, Rule, clocks};
use crate::diagnosis::monitor::{Monitor, is_cleared};
use crate::diagnosis::quorum::QuorumState;
use crate::diagnosis::wording::duration;
use crate::input::logs::Kind;
use crate::input::observation::{Fact, Message, Observation};
use crate::shell::Command::{ClusterErrors, KernelLog, Scrub};
use crate::text::{Phrase, Strings};

/// A monitor logs slow operations and rejected peers every few seconds.
const MAX_ONGOING_AGE_US: i64 = 5 * 60 * 1_000_000;
/// The leader logs shorter delays after every ordinary election.
const MIN_STALL_SECS: f64 = 30.0;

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

const fn past(cause: &'static str, title: Phrase, detect: Detect, steps: &'static [super::Step]) -> Rule {
    Rule::new(cause, title, detect, steps).severity(Warning).role(Remark)
}

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        "store_mismatch",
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
    past("slow", Phrase::Slow, Detect::Monitor(slow), &[LOAD]).plural(Phrase::SlowPlural).likely(Phrase::SlowLikely),
    past("earlier_out_of_memory", Phrase::OutOfMemory, Detect::Monitor(earlier_out_of_memory), &[MEMORY]),
    past("earlier_crash", Phrase::Crashed, Detect::Monitor(earlier_crash), &[READ_LOG]),
    past("flapping", Phrase::Flapping, Detect::Monitor(flapping), &[READ_LOG, LOAD]).likely(Phrase::FlappingLikely),
    past("interruption", Phrase::Interruption, Detect::Monitor(interruption), &[READ_LOG]),
    past("earlier_broken_link", Phrase::EarlierBrokenLink, Detect::Cluster(earlier_broken_link), &[LINK]),
    past("other_errors", Phrase::OtherErrors, Detect::Monitor(other_errors), &[READ_LOG]).plural(Phrase::OtherErrors),
    past("unrecognized", Phrase::Unrecognized, Detect::Monitor(unrecognized), &[READ_LOG]).plural(Phrase::Unrecognized),
    past("maintenance", Phrase::Maintenance, Detect::Monitor(maintenance), &[])
        .plural(Phrase::MaintenancePlural)
        .severity(Note),
];

fn incidents<'a>(monitor: &Monitor<'a>, kinds: &[Kind]) -> Vec<&'a Observation> {
    let is_wanted = |it: &&Observation| matches!(it.fact, Fact::Incident(kind) if kinds.contains(&kind));
    monitor.observations.iter().copied().filter(is_wanted).collect()
}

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

fn slow<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    // Operations also wait while there is no quorum, or while leases arrive expired.
    let is_waiting = matches!(cluster.verdict.state, QuorumState::Lost)
        || context.has_found(clocks::CAUSES)
        || context.has_found(&["broken_link"])
        || context.is_explained(monitor.name)
        || monitor.outside_state().is_some();
    if is_waiting {
        return None;
    }
    let seconds = |it: &Observation| it.value()?.parse::<f64>().ok().filter(|seconds| *seconds >= MIN_STALL_SECS);
    let stall = monitor.messages(&[Message::Stalled]).into_iter().find_map(|it| Some((it, seconds(it)?)));
    let mut slow_ops = monitor.messages(&[Message::SlowOps]);
    let is_current = |it: &&Observation| {
        cluster.is_recent(it, MAX_ONGOING_AGE_US)
            && !is_cleared(cluster.all, it, "SLOW_OPS")
            && monitor.last_joined.is_none_or(|joined| !joined.is_after(it))
    };
    slow_ops.retain(is_current);
    let commits = incidents(monitor, &[Kind::SlowStore]);
    match stall {
        Some((stall, seconds)) => {
            let title = if slow_ops.is_empty() { Phrase::Stalled } else { Phrase::StalledAndSlow };
            Some(
                Detection::of(monitor, Observed, vec![stall])?
                    .citing(slow_ops)
                    .titled(title)
                    .with("span", duration(seconds)),
            )
        }
        None if slow_ops.is_empty() => Some(Detection::of(monitor, Inferred, commits)?.titled(Phrase::SlowCommit)),
        None => Detection::of(monitor, Observed, slow_ops),
    }
}

fn earlier_out_of_memory<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let is_reported = context.has_found_for(monitor.name, &["out_of_memory"]);
    Detection::of(monitor, Observed, monitor.messages(&[Message::OutOfMemory])).filter(|_| !is_reported)
}

fn earlier_crash<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    // A full disk or a corrupt store ends in a crash too.
    if context.is_explained(monitor.name) && monitor.is_stopped()
        || context.has_found_for(monitor.name, &["crash_loop"])
    {
        return None;
    }
    let crashes = monitor.messages(&[Message::Crashed, Message::RecentCrash]);
    let restarts =
        || Some(Detection::of(monitor, Inferred, loop_evidence(monitor))?.titled(Phrase::RestartedRepeatedly));
    Detection::of(monitor, Observed, crashes).or_else(restarts)
}

/// The times that it left the quorum without being told to.
fn departures<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> (u32, Vec<&'a Observation>) {
    let explained = ["crash_loop", "earlier_crash", "earlier_out_of_memory", "broken_link"];
    // The timeline mistakes the elections of two rival quorums for departures.
    if context.has_found_for(monitor.name, &explained) || context.has_found(&["broken_link", "own_cluster"]) {
        return (0, Vec::new());
    }
    let mut evidence = incidents(monitor, &[Kind::Lost, Kind::Stop, Kind::CutOff, Kind::Freeze]);
    if evidence.is_empty() {
        // Rook's operator marks each departure once.
        evidence = monitor.messages(&[Message::OutOfQuorum]).into_iter().filter(|it| it.value().is_some()).collect();
    }
    (evidence.iter().map(|it| it.count).sum(), evidence)
}

fn flapping<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (count, evidence) = departures(context, monitor);
    let title = if monitor.in_quorum == Some(true) { Phrase::FlappingRejoined } else { Phrase::Flapping };
    Some(
        Detection::of(monitor, Inferred, evidence).filter(|_| count > 1)?.titled(title).with("count", u64::from(count)),
    )
}

fn interruption<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (count, evidence) = departures(context, monitor);
    let likely = match evidence.first()?.fact {
        Fact::Incident(Kind::Stop) => Phrase::InterruptionKilled,
        Fact::Incident(Kind::Freeze) => Phrase::InterruptionHung,
        Fact::Incident(Kind::CutOff) => Phrase::InterruptionCutOff,
        _ => Phrase::FlappingLikely,
    };
    Some(
        Detection::of(monitor, Inferred, evidence)
            .filter(|_| count == 1 && monitor.in_quorum == Some(true))?
            .because(likely),
    )
}

fn earlier_broken_link<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let incidents = context.cluster.all.iter().filter(|it| it.fact == Fact::Incident(Kind::BrokenLink));
    let is_over =
        |it: &&Observation| !it.monitors.iter().any(|name| context.has_found_for(name, &["broken_link", "netsplit"]));
    let detect =
        |it: &'a Observation| Detection::about(it.monitors.iter().map(String::as_str).collect(), Inferred, vec![it]);
    incidents.filter(is_over).map(detect).collect()
}

fn other_errors<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let kinds: Vec<Message> = FAULTS.iter().copied().filter(|kind| !context.is_cited(*kind)).collect();
    let mut evidence = monitor.messages(&kinds);
    evidence.retain(|it| !(it.is(Message::ForeignFsid) && context.has_found(&["wrong_fsid"])));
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

fn maintenance<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    Detection::of(monitor, Observed, monitor.messages(&[Message::Terminated]))
        .filter(|_| monitor.in_quorum == Some(true))
}
