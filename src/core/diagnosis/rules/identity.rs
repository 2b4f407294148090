//! Rules for monitors that are running but are not accepted as members by the others.

use std::net::SocketAddr;

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{
    CHECK_LOAD, CONFIRM_QUORUM, KEEP_STORE, QUERY_PEERS, QUERY_STATUS, READ_LOG, REBUILD, Scope, StepCondition, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::Monitor;
use crate::diagnosis::quorum::own_cluster_evidence;
use crate::diagnosis::wording::format_duration;
use crate::input::logs::{Instant, Kind};
use crate::input::observation::{Fact, Message, Monmap, Observation};
use crate::mon::State;
use crate::shell::Command::{
    Addresses, JoinWithLocation, KeyChecksum, MonDump, MonStatus, QuorumEnter, QuorumKeyChecksum, RestoreKey,
    SetTiebreaker, TestMtu, TestPorts, Version,
};
use crate::text::{Phrase, Strings};

/// The maximum interval between the retries of a rejected monitor. An older rejection is no longer current.
const MAX_RETRY_INTERVAL_US: i64 = 5 * 60 * 1_000_000;
/// The duration after which a sync is considered endless. Even a large store is copied in less time.
const MAX_SYNC_US: i64 = 10 * 60 * 1_000_000;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::NoLocation,
        Strings::NoLocation,
        Detector::Monitor(detect_no_location),
        &[
            step(Strings::StepLocations, &[MonDump]),
            step(Strings::StepLocation, &[JoinWithLocation]),
            step(Strings::StepTiebreaker, &[SetTiebreaker]),
        ],
    )
    .likely(Strings::NoLocationLikely),
    Rule::new(
        Cause::WrongFsid,
        Phrase::WrongFsid,
        Detector::Cluster(detect_wrong_fsid),
        &[step(Phrase::StepFsid, &[MonStatus, MonDump]), KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .explains(&[Kind::OtherCluster])
    .likely(Phrase::WrongFsidLikely),
    Rule::new(
        Cause::OwnCluster,
        Phrase::OwnCluster,
        Detector::Monitor(detect_own_cluster),
        &[QUERY_STATUS, KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .likely(Phrase::OwnClusterLikely),
    Rule::new(
        Cause::WrongKey,
        Phrase::WrongKey,
        Detector::Cluster(detect_wrong_key),
        &[
            step(Phrase::StepKeys, &[QuorumKeyChecksum, KeyChecksum, Version]),
            step(Strings::StepKeyWithoutQuorum, &[]).only_if(StepCondition::WithoutQuorum),
            step(Phrase::StepRestoreKey, &[RestoreKey]).only_if(StepCondition::WithQuorum),
        ],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .likely(Phrase::WrongKeyLikely),
    Rule::new(
        Cause::Loopback,
        Phrase::Loopback,
        Detector::Monitor(detect_loopback),
        &[step(Phrase::StepPublicAddress, &[Addresses])],
    ),
    Rule::new(
        Cause::AddressChanged,
        Phrase::AddressChanged,
        Detector::Monitor(detect_address_change),
        &[step(Phrase::StepCompareAddress, &[Addresses, MonDump])],
    ),
    Rule::new(
        Cause::NotInMonmap,
        Phrase::NotInMonmap,
        Detector::Monitor(detect_not_in_monmap),
        &[step(Phrase::StepMonmap, &[MonDump]), CONFIRM_QUORUM],
    )
    .likely(Phrase::RemovedLikely),
    Rule::new(
        Cause::EndlessSync,
        Phrase::EndlessSync,
        Detector::Monitor(detect_endless_sync),
        &[READ_LOG, CHECK_LOAD, step(Phrase::StepMtu, &[TestMtu])],
    )
    .likely(Phrase::EndlessSyncLikely),
    Rule::new(
        Cause::Synchronizing,
        Phrase::Synchronizing,
        Detector::Monitor(detect_synchronizing),
        &[step(Phrase::StepWait, &[MonStatus])],
    )
    .likely(Phrase::SynchronizingLikely)
    .severity(Warning),
    Rule::new(
        Cause::Joining,
        Phrase::Joining,
        Detector::Monitor(detect_joining),
        &[QUERY_PEERS, step(Phrase::StepPeerPorts, &[TestPorts]).with_scope(Scope::Peers)],
    )
    .likely(Phrase::JoiningLikely)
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
        .answer()
        .filter(|_| monitor.in_quorum != Some(true))
        .map(|(observation, answer)| (observation, &answer.monmap))
}

fn status_observation<'a>(monitor: &Monitor<'a>) -> Option<&'a Observation> {
    monitor.answer().map(|(observation, _)| observation)
}

/// Describes how to detect and report monitors that disagree on the key or the fsid.
struct Mismatch {
    message: Message,
    /// The title if one monitor is suspected of having the wrong value.
    suspected_title: Phrase,
    /// The title if the monitors that disagree are known, but not which of them is wrong.
    pair_title: Phrase,
    /// The title if a monitor disagrees with an unidentified peer.
    unknown_peer_title: Phrase,
    likely: Phrase,
}

const KEY_MISMATCH: Mismatch = Mismatch {
    message: Message::AuthFailed,
    suspected_title: Phrase::WrongKeySuspected,
    pair_title: Strings::KeysDiffer,
    unknown_peer_title: Strings::KeysDifferFromPeer,
    likely: Strings::KeysDifferLikely,
};

const FSID_MISMATCH: Mismatch = Mismatch {
    message: Message::ForeignFsid,
    suspected_title: Phrase::WrongFsidSuspected,
    pair_title: Strings::FsidsDiffer,
    unknown_peer_title: Strings::FsidsDifferFromPeer,
    likely: Strings::FsidsDifferLikely,
};

impl Mismatch {
    /// Detects this mismatch among `candidates`. Both sides log a rejection, so one monitor is blamed only if the rest
    /// had a quorum without it.
    fn detect<'a>(&self, cluster: &Cluster<'a>, candidates: &[&Monitor<'a>]) -> Vec<Detection<'a>> {
        let own_log_detections = candidates.iter().filter_map(|monitor| self.detect_in_own_log(cluster, monitor));
        let (mut detections, undecided): (Vec<_>, Vec<_>) =
            own_log_detections.partition(|it| had_quorum_without(cluster, it));
        if detections.is_empty() {
            detections.extend(self.merge_undecided(cluster, undecided));
        }
        let remaining = candidates.iter().filter(|monitor| self.detect_in_own_log(cluster, monitor).is_none());
        detections.extend(remaining.filter_map(|monitor| self.detect_in_quorum_logs(cluster, monitor)));
        detections
    }

    fn detect_in_own_log<'a>(&self, cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
        let mut evidence = monitor.current_messages(&[self.message]);
        evidence.retain(|it| cluster.is_recent(it, MAX_RETRY_INTERVAL_US));
        evidence.sort_by_key(|it| std::cmp::Reverse(it.count));
        Some(Detection::for_monitor(monitor, Inferred, evidence)?.with_evidence(status_observation(monitor)))
    }

    /// Detects rejections in the quorum members' logs. The messages do not name the rejected peer, so `monitor` is
    /// reported as a possible cause if it is out of quorum and its log is missing.
    fn detect_in_quorum_logs<'a>(&self, cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
        let members = cluster.monitors.iter().filter(|it| it.in_quorum == Some(true));
        let evidence = members.flat_map(|it| it.messages(&[self.message]));
        let evidence = evidence.filter(|it| cluster.is_recent(it, MAX_RETRY_INTERVAL_US)).collect();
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
    fn merge_undecided<'a>(&self, cluster: &Cluster<'a>, mut sides: Vec<Detection<'a>>) -> Option<Detection<'a>> {
        // Drop the unnamed monitor's detection: standard error repeats a monitor's log lines without its name.
        if sides.len() > 1 {
            sides.retain(|side| side.monitors != [""]);
        }
        // With at most three monitors, two that log rejections must disagree with each other, or they would form a
        // quorum. In a larger cluster, both may be rejecting a third.
        let (confidence, title) = match sides.len() {
            0 => return None,
            2 if cluster.monmap_size().is_some_and(|size| size <= 3) => (Inferred, self.pair_title),
            _ => (Possible, self.unknown_peer_title),
        };
        let (names, primary_evidence) = sides.iter().map(|side| (side.monitors[0], side.evidence[0])).unzip();
        let other_evidence = sides.into_iter().flat_map(|side| side.evidence.into_iter().skip(1));
        Some(
            Detection::new(names, confidence, primary_evidence)
                .with_evidence(other_evidence)
                .with_title(title)
                .with_likely(self.likely),
        )
    }
}

/// Whether the other monitors had a quorum while this one was being rejected.
fn had_quorum_without(cluster: &Cluster<'_>, rejected: &Detection<'_>) -> bool {
    let rejected_since = rejected.evidence.iter().filter_map(|it| Some(it.period?.first)).min();
    let last_quorum =
        cluster.verdict.last_quorum.as_ref().filter(|it| !it.members.is_empty() && !it.contains(rejected.monitors[0]));
    cluster.has_quorum()
        || last_quorum.is_some_and(|quorum| cluster.verdict.is_current || quorum.observation.at() >= rejected_since)
}

fn unexplained_monitors<'a, 'b>(context: &Context<'a, 'b>) -> Vec<&'b Monitor<'a>> {
    context.cluster.monitors.iter().filter(|it| !context.is_explained(it.name)).collect()
}

/// Detects a join that was refused for lack of a location. The leader logs each attempt, so the monitor's network, fsid
/// and key are known to work.
fn detect_no_location<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let mut evidence = monitor.current_messages(&[Message::NoLocation]);
    evidence.retain(|it| cluster.is_recent(it, MAX_RETRY_INTERVAL_US) && cluster.is_member(monitor.name) != Some(true));
    Detection::for_monitor(monitor, Observed, evidence)
}

fn detect_wrong_fsid<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let has_same_fsid =
        |monitor: &Monitor<'a>| Some(own_monmap(monitor)?.1.fsid.as_ref()? == cluster.monmap?.fsid.as_ref()?);
    let (foreign, mut remaining): (Vec<_>, Vec<_>) =
        unexplained_monitors(context).into_iter().partition(|it| has_same_fsid(it) == Some(false));
    let agreeing: Vec<_> = remaining.iter().copied().filter(|it| has_same_fsid(it) == Some(true)).collect();
    // Don't count monitors with monmap epoch 0. They have never joined a quorum, so their fsid may not be the
    // cluster's.
    let count_established = |side: &[&Monitor<'a>]| {
        side.iter().filter_map(|it| own_monmap(it)).filter(|(_, local_monmap)| local_monmap.epoch != Some(0)).count()
    };
    let has_two_sides = !foreign.is_empty() && !agreeing.is_empty();
    if has_two_sides && cluster.quorum().is_none() && count_established(&agreeing) <= count_established(&foreign) {
        let (names, evidence) =
            agreeing.iter().chain(&foreign).filter_map(|it| Some((it.name, status_observation(it)?))).unzip();
        return vec![
            Detection::new(names, Observed, evidence)
                .with_title(FSID_MISMATCH.pair_title)
                .with_likely(FSID_MISMATCH.likely),
        ];
    }
    if has_two_sides || cluster.quorum().is_some() {
        remaining.retain(|it| has_same_fsid(it).is_none());
    }
    let to_detection = |monitor: &Monitor<'a>| {
        Detection::new(vec![monitor.name], Observed, monitor.current_messages(&[FSID_MISMATCH.message]))
            .with_evidence(status_observation(monitor))
    };
    foreign.into_iter().map(to_detection).chain(FSID_MISMATCH.detect(cluster, &remaining)).collect()
}

fn detect_own_cluster<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_listed = cluster.quorum().is_some_and(|quorum| quorum.contains(monitor.name));
    let detection = Detection::for_monitor(monitor, Inferred, own_cluster_evidence(monitor.name, cluster.observations))
        .filter(|_| !is_listed)?;
    let quorum = cluster.quorum().map(|quorum| quorum.observation);
    // Lower the confidence if the one-member status was pasted before the quorum's status, because it may date from
    // before the cluster grew.
    let may_be_older = quorum.is_some_and(|it| it.period.is_none() && it.is_after(detection.evidence[0]));
    let detection = detection.with_evidence(quorum);
    Some(if may_be_older {
        Detection { confidence: Possible, ..detection }.with_title(Phrase::OwnClusterSuspected)
    } else {
        detection
    })
}

fn detect_wrong_key<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    // A client with an old ticket also causes `verify_authorizer` errors, so those alone do not prove a wrong monitor
    // key.
    let may_be_client =
        |obs: &&Observation| !obs.is(KEY_MISMATCH.message) || obs.source.summary.starts_with("verify_authorizer");
    let mut detections = KEY_MISMATCH.detect(context.cluster, &unexplained_monitors(context));
    for detection in detections.iter_mut().filter(|it| it.evidence.iter().all(may_be_client)) {
        detection.confidence = Possible;
        detection.title =
            Some(if detection.monitors.len() == 1 { KEY_MISMATCH.suspected_title } else { Strings::KeysMayDiffer });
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
    let is_listed = |(_, local_monmap): &(&Observation, &Monmap)| {
        member_ip(local_monmap, monitor.name).is_some_and(|ip| ip.is_loopback())
            && cluster.monmap.is_some_and(|it| has_address(it, false))
    };
    let loopback_status = own_monmap(monitor).filter(is_listed).map(|(observation, _)| observation);
    Detection::for_monitor(
        monitor,
        Observed,
        monitor.current_messages(&[Message::Loopback]).into_iter().chain(loopback_status).collect(),
    )
}

fn detect_address_change<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let local = own_monmap(monitor).and_then(|(_, local)| member_ip(local, monitor.name));
    match local.zip(context.cluster.monmap.and_then(|monmap| member_ip(monmap, monitor.name))) {
        Some((local, expected)) if local != expected => {
            let detection =
                Detection::for_monitor(monitor, Observed, status_observation(monitor).into_iter().collect())?;
            Some(detection.with("own", local.to_string()).with("expected", expected.to_string()))
        }
        _ => Some(
            Detection::for_monitor(monitor, Observed, monitor.current_messages(&[Message::AddressMismatch]))?
                .with_title(Phrase::AddressMismatch),
        ),
    }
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
            .with_title(Strings::RemovedOrAdded)
            .with_likely(Strings::RemovedOrAddedLikely)
    })
}

fn detect_joining<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_new = |(_, local_monmap): &(&Observation, &Monmap)| {
        local_monmap.member(monitor.name).is_none() || cluster.is_member(monitor.name) == Some(false)
    };
    let answer = own_monmap(monitor).filter(is_new).map(|(observation, _)| observation);
    let logged = monitor.current_messages(&[Message::Joining]).into_iter().filter(|_| monitor.answer().is_none());
    let mut detection = Detection::for_monitor(monitor, Observed, answer.into_iter().chain(logged).collect())?;
    let members = cluster.monitors.iter().map(|it| it.name).filter(|name| *name != monitor.name);
    detection.peers = members.filter(|name| cluster.is_member(name) == Some(true)).collect();
    // Only the quorum can confirm that the monitor is not yet a member, because the monitor's own monmap may be
    // outdated.
    let is_confirmed = cluster.has_quorum() && cluster.is_member(monitor.name) == Some(false);
    Some(if is_confirmed { detection } else { detection.with_title(Strings::JoiningByOwnMonmap) })
}

fn detect_synchronizing<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, _) = monitor.state().filter(|(_, state)| *state == State::Synchronizing)?;
    Detection::for_monitor(monitor, Observed, vec![observation]).filter(|_| monitor.in_quorum != Some(true))
}

fn detect_endless_sync<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let sync_obs = monitor.find_latest(|fact| *fact == Fact::State(State::Synchronizing))?;
    let period = sync_obs.period.filter(|_| context.cluster.is_recent(sync_obs, MAX_RETRY_INTERVAL_US))?;
    let has_finished_sync =
        monitor.state().is_some_and(|(_, state)| !matches!(state, State::Synchronizing | State::Probing));
    // Use the oldest slow operation to date a sync that began before the log excerpt. Accept only ISO 8601 timestamps
    // (with a `T`), because they include a time zone.
    let slow_ops = monitor.current_messages(&[Message::SlowOps]);
    let oldest_op_at =
        slow_ops.iter().filter_map(|it| Instant::parse(it.value().filter(|time| time.contains('T'))?, 0)).min();
    let sync_duration_us =
        period.last.since(oldest_op_at.map_or(period.first, |oldest_op_at| oldest_op_at.min(period.first)));
    let is_endless = sync_duration_us >= MAX_SYNC_US && !has_finished_sync && monitor.in_quorum != Some(true);
    let detection = Detection::for_monitor(monitor, Inferred, vec![sync_obs]).filter(|_| is_endless)?;
    Some(detection.with_evidence(slow_ops).with("span", format_duration(sync_duration_us as f64 / 1e6)))
}

fn detect_quorum_exit<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let enter_commands = monitor.messages(&[Message::QuorumEnter]);
    let mut evidence = monitor.current_messages(&[Message::QuorumExit]);
    evidence.retain(|exit| !enter_commands.iter().any(|enter| enter.is_after(exit)));
    Some(Detection::for_monitor(monitor, Observed, evidence)?.with_evidence(status_observation(monitor)))
}
