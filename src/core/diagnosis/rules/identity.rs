//! Rules for monitors that are running but are not accepted as members by the others.

use std::net::SocketAddr;

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{
    CHECK_LOAD, CONFIRM_QUORUM, KEEP_STORE, QUERY_PEERS, QUERY_STATUS, READ_LOG, REBUILD, Step, StepCondition,
    StepScope, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::Monitor;
use crate::diagnosis::quorum::own_cluster_evidence;
use crate::diagnosis::wording::{format_duration, name};
use crate::input::logs::{Instant, Kind};
use crate::input::observation::{Fact, Message, Monmap, Observation};
use crate::mon::State;
use crate::shell::Command::{
    HostAddresses, JoinWithLocation, KeyChecksum, MonDump, MonStatus, QuorumEnter, QuorumKeyChecksum, RestoreKey,
    SetTiebreaker, TestMtu, TestPorts, Version,
};
use crate::text::Phrase;

/// The maximum interval between the retries of a rejected monitor. An older rejection is no longer current.
const MAX_RETRY_INTERVAL_US: i64 = 5 * 60 * 1_000_000;
/// The duration after which a sync is considered endless. Even a large store is copied in less time.
const MAX_SYNC_DURATION_US: i64 = 10 * 60 * 1_000_000;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::NoLocation,
        Phrase::NoLocation,
        Detector::Monitor(detect_no_location),
        &[
            step(Phrase::StepLocations, &[MonDump]),
            step(Phrase::StepLocation, &[JoinWithLocation]),
            step(Phrase::StepTiebreaker, &[SetTiebreaker]),
        ],
    )
    .with_likely_cause(Phrase::NoLocationLikely),
    Rule::new(
        Cause::WrongFsid,
        Phrase::WrongFsid,
        Detector::Cluster(detect_wrong_fsid),
        &[step(Phrase::StepFsid, &[MonStatus, MonDump]), KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .explains(&[Kind::OtherCluster])
    .with_likely_cause(Phrase::WrongFsidLikely),
    Rule::new(
        Cause::OwnCluster,
        Phrase::OwnCluster,
        Detector::Monitor(detect_own_cluster),
        &[QUERY_STATUS, KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .with_likely_cause(Phrase::OwnClusterLikely),
    Rule::new(
        Cause::WrongKey,
        Phrase::WrongKey,
        Detector::Cluster(detect_wrong_key),
        &[
            step(Phrase::StepKeys, &[QuorumKeyChecksum, KeyChecksum, Version]),
            step(Phrase::StepKeyWithoutQuorum, &[]).only_if(StepCondition::WithoutQuorum),
            step(Phrase::StepRestoreKey, &[RestoreKey]).only_if(StepCondition::WithQuorum),
        ],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .with_likely_cause(Phrase::WrongKeyLikely),
    Rule::new(
        Cause::Loopback,
        Phrase::Loopback,
        Detector::Monitor(detect_loopback),
        &[step(Phrase::StepPublicAddress, &[HostAddresses])],
    ),
    Rule::new(
        Cause::AddressChanged,
        Phrase::AddressChanged,
        Detector::Monitor(detect_address_change),
        &[step(Phrase::StepCompareAddress, &[HostAddresses, MonDump])],
    ),
    Rule::new(
        Cause::NotInMonmap,
        Phrase::NotInMonmap,
        Detector::Monitor(detect_not_in_monmap),
        &[step(Phrase::StepMonmap, &[MonDump]), CONFIRM_QUORUM],
    )
    .with_likely_cause(Phrase::RemovedLikely),
    Rule::new(
        Cause::EndlessSync,
        Phrase::EndlessSync,
        Detector::Monitor(detect_endless_sync),
        &[READ_LOG, CHECK_LOAD, step(Phrase::StepMtu, &[TestMtu])],
    )
    .with_likely_cause(Phrase::EndlessSyncLikely),
    Rule::new(
        Cause::Synchronizing,
        Phrase::Synchronizing,
        Detector::Monitor(detect_synchronizing),
        &[step(Phrase::StepWait, &[MonStatus])],
    )
    .with_likely_cause(Phrase::SynchronizingLikely)
    .severity(Warning),
    Rule::new(
        Cause::Joining,
        Phrase::Joining,
        Detector::Monitor(detect_joining),
        &[QUERY_PEERS, step(Phrase::StepPeerPorts, &[TestPorts]).with_scope(StepScope::Peers)],
    )
    .with_likely_cause(Phrase::JoiningLikely)
    .severity(Warning),
    Rule::new(
        Cause::QuorumExit,
        Phrase::QuorumExit,
        Detector::Monitor(detect_quorum_exit),
        &[QUERY_STATUS, step(Phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .explains(&[Kind::QuorumExit]),
];

/// Returns the `mon_status` output and the local monmap of a monitor that is not known to be in quorum.
fn own_monmap<'a>(monitor: &Monitor<'a>) -> Option<(&'a Observation, &'a Monmap)> {
    monitor
        .status_answer()
        .filter(|_| monitor.in_quorum != Some(true))
        .map(|(observation, answer)| (observation, &answer.monmap))
}

fn status_observation<'a>(monitor: &Monitor<'a>) -> Option<&'a Observation> {
    monitor.status_answer().map(|(observation, _)| observation)
}

/// Describes how to detect and report monitors that disagree on the key or the fsid.
struct MismatchDetector {
    message: Message,
    /// The title if one monitor is suspected of having the wrong value.
    suspected_title: Phrase,
    /// The title if the monitors that disagree are known, but not which of them is wrong.
    pair_title: Phrase,
    /// The title if a monitor disagrees with an unidentified peer.
    unknown_peer_title: Phrase,
    likely_cause: Phrase,
}

const KEY_MISMATCH: MismatchDetector = MismatchDetector {
    message: Message::AuthFailed,
    suspected_title: Phrase::WrongKeySuspected,
    pair_title: Phrase::KeysDiffer,
    unknown_peer_title: Phrase::KeysDifferFromPeer,
    likely_cause: Phrase::KeysDifferLikely,
};

const FSID_MISMATCH: MismatchDetector = MismatchDetector {
    message: Message::ForeignFsid,
    suspected_title: Phrase::WrongFsidSuspected,
    pair_title: Phrase::FsidsDiffer,
    unknown_peer_title: Phrase::FsidsDifferFromPeer,
    likely_cause: Phrase::FsidsDifferLikely,
};

impl MismatchDetector {
    /// Detects this mismatch among `candidates`. Both sides log a rejection, so one monitor is blamed only if the rest
    /// had a quorum without it.
    fn detect<'a>(&self, cluster: &Cluster<'a>, candidates: &[&Monitor<'a>]) -> Vec<Detection<'a>> {
        let own_log_detections = candidates.iter().filter_map(|monitor| self.detect_in_own_log(cluster, monitor));
        let (mut detections, ambiguous_detections): (Vec<_>, Vec<_>) =
            own_log_detections.partition(|detection| had_quorum_without(cluster, detection));
        if detections.is_empty() {
            detections.extend(self.merge_ambiguous(cluster, ambiguous_detections));
        }
        let other_candidates = candidates.iter().filter(|monitor| self.detect_in_own_log(cluster, monitor).is_none());
        detections.extend(other_candidates.filter_map(|monitor| self.detect_in_quorum_logs(cluster, monitor)));
        detections
    }

    fn detect_in_own_log<'a>(&self, cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
        let mut evidence = monitor.current_messages(&[self.message]);
        evidence.retain(|rejection| cluster.is_recent(rejection, MAX_RETRY_INTERVAL_US));
        evidence.sort_by_key(|rejection| std::cmp::Reverse(rejection.count));
        Some(Detection::for_monitor(monitor, Inferred, evidence)?.with_evidence(status_observation(monitor)))
    }

    /// Detects rejections in the quorum members' logs. The messages do not name the rejected peer, so `monitor` is
    /// reported as a possible cause if it is out of quorum and its log is missing.
    fn detect_in_quorum_logs<'a>(&self, cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
        let members = cluster.monitors.iter().filter(|member| member.in_quorum == Some(true));
        let evidence = members.flat_map(|member| member.messages(&[self.message]));
        let evidence = evidence.filter(|rejection| cluster.is_recent(rejection, MAX_RETRY_INTERVAL_US)).collect();
        let is_suspect = monitor.in_quorum == Some(false)
            && monitor.log_end().is_none()
            && cluster.is_member(monitor.name) != Some(false);
        Some(
            Detection::for_monitor(monitor, Possible, evidence)
                .filter(|_| is_suspect)?
                .with_title(self.suspected_title),
        )
    }

    /// Combines the detections for which it is unclear which monitor is wrong.
    fn merge_ambiguous<'a>(&self, cluster: &Cluster<'a>, mut detections: Vec<Detection<'a>>) -> Option<Detection<'a>> {
        // Drop the unnamed monitor's detection: standard error repeats a monitor's log lines without its name.
        if detections.len() > 1 {
            detections.retain(|detection| detection.monitors != [""]);
        }
        // With at most three monitors, two that log rejections must disagree with each other, or they would form a
        // quorum. In a larger cluster, both may be rejecting a third.
        let (confidence, title) = match detections.len() {
            0 => return None,
            2 if cluster.monmap_size().is_some_and(|size| size <= 3) => (Inferred, self.pair_title),
            _ => (Possible, self.unknown_peer_title),
        };
        let (names, primary_evidence) =
            detections.iter().map(|detection| (detection.monitors[0], detection.evidence[0])).unzip();
        let other_evidence = detections.into_iter().flat_map(|detection| detection.evidence.into_iter().skip(1));
        Some(
            Detection::new(names, confidence, primary_evidence)
                .with_evidence(other_evidence)
                .with_title(title)
                .with_likely_cause(self.likely_cause),
        )
    }
}

/// Whether the other monitors had a quorum while this one was being rejected.
fn had_quorum_without(cluster: &Cluster<'_>, rejection: &Detection<'_>) -> bool {
    let rejected_since = rejection.evidence.iter().filter_map(|observation| Some(observation.period?.first)).min();
    let last_quorum = cluster
        .verdict
        .last_quorum
        .as_ref()
        .filter(|quorum| !quorum.members.is_empty() && !quorum.contains(rejection.monitors[0]));
    cluster.has_quorum()
        || last_quorum.is_some_and(|quorum| cluster.verdict.is_current || quorum.observation.at() >= rejected_since)
}

fn unexplained_monitors<'a, 'b>(context: &Context<'a, 'b>) -> Vec<&'b Monitor<'a>> {
    context.cluster.monitors.iter().filter(|monitor| !context.is_explained(monitor.name)).collect()
}

/// Detects a join that was refused for lack of a location. The leader logs each attempt, so the monitor's network, fsid
/// and key are known to work.
fn detect_no_location<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let mut evidence = monitor.current_messages(&[Message::NoLocation]);
    evidence.retain(|message| {
        cluster.is_recent(message, MAX_RETRY_INTERVAL_US) && cluster.is_member(monitor.name) != Some(true)
    });
    Detection::for_monitor(monitor, Observed, evidence)
}

fn detect_wrong_fsid<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let has_same_fsid =
        |monitor: &Monitor<'a>| Some(own_monmap(monitor)?.1.fsid.as_ref()? == cluster.monmap?.fsid.as_ref()?);
    let (foreign_monitors, mut other_monitors): (Vec<_>, Vec<_>) =
        unexplained_monitors(context).into_iter().partition(|monitor| has_same_fsid(monitor) == Some(false));
    let same_fsid_monitors: Vec<_> =
        other_monitors.iter().copied().filter(|monitor| has_same_fsid(monitor) == Some(true)).collect();
    // Don't count monitors with monmap epoch 0. They have never joined a quorum, so their fsid may not be the
    // cluster's.
    let count_ever_joined = |monitors: &[&Monitor<'a>]| {
        monitors
            .iter()
            .filter_map(|monitor| own_monmap(monitor))
            .filter(|(_, local_monmap)| local_monmap.epoch != Some(0))
            .count()
    };
    let has_fsid_split = !foreign_monitors.is_empty() && !same_fsid_monitors.is_empty();
    if has_fsid_split
        && cluster.quorum().is_none()
        && count_ever_joined(&same_fsid_monitors) <= count_ever_joined(&foreign_monitors)
    {
        let (names, evidence) = same_fsid_monitors
            .iter()
            .chain(&foreign_monitors)
            .filter_map(|monitor| Some((monitor.name, status_observation(monitor)?)))
            .unzip();
        return vec![
            Detection::new(names, Observed, evidence)
                .with_title(FSID_MISMATCH.pair_title)
                .with_likely_cause(FSID_MISMATCH.likely_cause),
        ];
    }
    if has_fsid_split || cluster.quorum().is_some() {
        other_monitors.retain(|monitor| has_same_fsid(monitor).is_none());
    }
    let to_detection = |monitor: &Monitor<'a>| {
        Detection::new(vec![monitor.name], Observed, monitor.current_messages(&[FSID_MISMATCH.message]))
            .with_evidence(status_observation(monitor))
    };
    foreign_monitors.into_iter().map(to_detection).chain(FSID_MISMATCH.detect(cluster, &other_monitors)).collect()
}

fn detect_own_cluster<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_in_quorum = cluster.quorum().is_some_and(|quorum| quorum.contains(monitor.name));
    let detection = Detection::for_monitor(monitor, Inferred, own_cluster_evidence(monitor.name, cluster.observations))
        .filter(|_| !is_in_quorum)?;
    let quorum = cluster.quorum().map(|quorum| quorum.observation);
    // Lower the confidence if the one-member status was pasted before the quorum's status, because it may date from
    // before the cluster grew.
    let may_be_outdated =
        quorum.is_some_and(|status| status.period.is_none() && status.is_after(detection.evidence[0]));
    let detection = detection.with_evidence(quorum);
    Some(if may_be_outdated {
        Detection { confidence: Possible, ..detection }.with_title(Phrase::OwnClusterSuspected)
    } else {
        detection
    })
}

fn detect_wrong_key<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    // A client with an old ticket also causes `verify_authorizer` errors, so those alone do not prove a wrong monitor
    // key.
    let may_be_from_client = |observation: &&Observation| {
        !observation.is_message(KEY_MISMATCH.message) || observation.source.summary.starts_with("verify_authorizer")
    };
    let mut detections = KEY_MISMATCH.detect(context.cluster, &unexplained_monitors(context));
    for detection in detections.iter_mut().filter(|detection| detection.evidence.iter().all(may_be_from_client)) {
        detection.confidence = Possible;
        detection.title =
            Some(if detection.monitors.len() == 1 { KEY_MISMATCH.suspected_title } else { Phrase::KeysMayDiffer });
    }
    detections
}

fn member_ip(monmap: &Monmap, name: &str) -> Option<std::net::IpAddr> {
    Some(monmap.member(name)?.address.as_ref()?.parse::<SocketAddr>().ok()?.ip())
}

fn detect_loopback<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let has_address = |monmap: &Monmap, is_loopback: bool| {
        monmap
            .members
            .iter()
            .any(|member| member_ip(monmap, &member.name).is_some_and(|ip| ip.is_loopback() == is_loopback))
    };
    // Don't report a cluster in which every monitor uses a loopback address, as test clusters do.
    if cluster
        .monmap
        .is_some_and(|monmap| monmap.members.len() > 1 && has_address(monmap, true) && !has_address(monmap, false))
    {
        return None;
    }
    let has_unexpected_loopback = |(_, local_monmap): &(&Observation, &Monmap)| {
        member_ip(local_monmap, monitor.name).is_some_and(|ip| ip.is_loopback())
            && cluster.monmap.is_some_and(|monmap| has_address(monmap, false))
    };
    let loopback_status = own_monmap(monitor).filter(has_unexpected_loopback).map(|(observation, _)| observation);
    Detection::for_monitor(
        monitor,
        Observed,
        monitor.current_messages(&[Message::Loopback]).into_iter().chain(loopback_status).collect(),
    )
}

fn detect_address_change<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let local_ip = member_ip(own_monmap(monitor)?.1, monitor.name)?;
    let expected_ip = member_ip(context.cluster.monmap?, monitor.name).filter(|ip| *ip != local_ip)?;
    let detection = Detection::for_monitor(monitor, Observed, status_observation(monitor).into_iter().collect())?;
    Some(detection.with("own", local_ip.to_string()).with("expected", expected_ip.to_string()))
}

/// Detects a former member: its own monmap lists it, but the cluster's does not.
fn detect_not_in_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, local_monmap) = own_monmap(monitor)?;
    let was_member = local_monmap.member(monitor.name).is_some() && local_monmap.epoch != Some(0);
    let detection = Detection::for_monitor(monitor, Inferred, vec![observation])
        .filter(|_| was_member && context.cluster.is_member(monitor.name) == Some(false))?;
    // Lower the confidence if the monmap's epoch is unknown, as in `ceph status`: the output may date from before the
    // monitor was added.
    Some(if context.cluster.monmap?.epoch.is_some() {
        detection
    } else {
        Detection { confidence: Possible, ..detection }
            .with_title(Phrase::RemovedOrAdded)
            .with_likely_cause(Phrase::RemovedOrAddedLikely)
    })
}

fn detect_joining<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    if let Some(reply) = monitor.quorum_reply() {
        const STEPS: &[Step] = &[step(Phrase::StepMonmap, &[MonDump]), step(Phrase::StepLeaderLog, &[])];
        let title = if reply.value() == Some("-1") && cluster.is_member(monitor.name) != Some(true) {
            Phrase::NotJoinedNoMember
        } else {
            Phrase::NotJoined
        };
        let detection = Detection::for_monitor(monitor, Observed, vec![reply])?.with_title(title).with_steps(STEPS);
        return Some(detection.with_likely_cause(Phrase::NotJoinedLikely).with("peer", name(reply.reporter.as_ref()?)));
    }
    let is_new_monitor = |(_, local_monmap): &(&Observation, &Monmap)| {
        local_monmap.member(monitor.name).is_none() || cluster.is_member(monitor.name) == Some(false)
    };
    let answer = own_monmap(monitor).filter(is_new_monitor).map(|(observation, _)| observation);
    let log_evidence =
        monitor.current_messages(&[Message::Joining]).into_iter().filter(|_| monitor.status_answer().is_none());
    let mut detection = Detection::for_monitor(monitor, Observed, answer.into_iter().chain(log_evidence).collect())?;
    let peer_names = cluster.monitors.iter().map(|peer| peer.name).filter(|name| *name != monitor.name);
    detection.peers = peer_names.filter(|name| cluster.is_member(name) == Some(true)).collect();
    // Only the quorum can confirm that the monitor is not yet a member, because the monitor's own monmap may be
    // outdated.
    let is_confirmed = cluster.has_quorum() && cluster.is_member(monitor.name) == Some(false);
    Some(if is_confirmed { detection } else { detection.with_title(Phrase::JoiningByOwnMonmap) })
}

fn detect_synchronizing<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, _) = monitor.state().filter(|(_, state)| *state == State::Synchronizing)?;
    Detection::for_monitor(monitor, Observed, vec![observation]).filter(|_| monitor.in_quorum != Some(true))
}

fn detect_endless_sync<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let sync_evidence = monitor.find_latest(|fact| *fact == Fact::State(State::Synchronizing))?;
    let period = sync_evidence.period.filter(|_| context.cluster.is_recent(sync_evidence, MAX_RETRY_INTERVAL_US))?;
    let has_finished_sync =
        monitor.state().is_some_and(|(_, state)| !matches!(state, State::Synchronizing | State::Probing));
    // Use the oldest slow operation to date a sync that began before the log excerpt. Accept only ISO 8601 timestamps
    // (with a `T`), because they include a time zone.
    let slow_ops = monitor.current_messages(&[Message::SlowOps]);
    let oldest_op_at = slow_ops
        .iter()
        .filter_map(|warning| Instant::parse(warning.value().filter(|time| time.contains('T'))?, 0))
        .min();
    let sync_duration_us =
        period.last.since(oldest_op_at.map_or(period.first, |oldest_op_at| oldest_op_at.min(period.first)));
    let is_endless = sync_duration_us >= MAX_SYNC_DURATION_US && !has_finished_sync && monitor.in_quorum != Some(true);
    let detection = Detection::for_monitor(monitor, Inferred, vec![sync_evidence]).filter(|_| is_endless)?;
    Some(detection.with_evidence(slow_ops).with("span", format_duration(sync_duration_us as f64 / 1e6)))
}

fn detect_quorum_exit<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let enter_commands = monitor.messages(&[Message::QuorumEnter]);
    let mut evidence = monitor.current_messages(&[Message::QuorumExit]);
    evidence.retain(|exit| !enter_commands.iter().any(|enter| enter.is_after(exit)));
    Some(Detection::for_monitor(monitor, Observed, evidence)?.with_evidence(status_observation(monitor)))
}
