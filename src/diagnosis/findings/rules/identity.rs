//! Rules for monitors that are running but are not accepted as members by the others.

use std::net::{IpAddr, SocketAddr};

use monscope_core::input::instant::Instant;
use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::Monmap;
use monscope_core::text::Phrase;

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{
    CHECK_LOAD, CONFIRM_QUORUM, KEEP_STORE, QUERY_PEERS, QUERY_STATUS, READ_LOG, REBUILD, Step, StepCondition,
    StepScope, TEST_MTU, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::monitor::{Monitor, latest};
use crate::findings::quorum::own_cluster_evidence;
use crate::findings::wording::{format_duration, name};
use crate::phrase;
use crate::shell::Command::{
    HostAddresses, JoinWithLocation, KeyChecksum, MonDump, MonStatus, QuorumEnter, QuorumKeyChecksum, RaiseJoinDrift,
    RestoreKey, SetTiebreaker, TestPorts, Version,
};

/// The maximum interval between the retries of a rejected monitor. An older rejection is no longer current.
const MAX_RETRY_INTERVAL_US: i64 = 5 * 60 * 1_000_000;
/// The duration after which a sync is considered endless. Even a large store is copied in less time.
const MAX_SYNC_DURATION_US: i64 = 10 * 60 * 1_000_000;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::NoLocation,
        phrase::NoLocation,
        Detector::Monitor(detect_no_location),
        &[
            step(phrase::StepLocations, &[MonDump]),
            step(phrase::StepLocation, &[JoinWithLocation]),
            step(phrase::StepTiebreaker, &[SetTiebreaker]),
        ],
    )
    .with_likely_cause(phrase::NoLocationLikely),
    Rule::new(
        Cause::WrongFsid,
        phrase::WrongFsid,
        Detector::Cluster(detect_wrong_fsid),
        &[step(phrase::StepFsid, &[MonStatus, MonDump]), KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .explains(&[Kind::OtherCluster])
    .with_likely_cause(phrase::WrongFsidLikely),
    Rule::new(
        Cause::OwnCluster,
        phrase::OwnCluster,
        Detector::Monitor(detect_own_cluster),
        &[QUERY_STATUS, KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .with_likely_cause(phrase::OwnClusterLikely),
    Rule::new(
        Cause::WrongKey,
        phrase::WrongKey,
        Detector::Cluster(detect_wrong_key),
        &[
            step(phrase::StepKeys, &[QuorumKeyChecksum, KeyChecksum, Version]),
            step(phrase::StepKeyWithoutQuorum, &[]).only_if(StepCondition::WithoutQuorum),
            step(phrase::StepRestoreKey, &[RestoreKey]).only_if(StepCondition::WithQuorum),
        ],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .with_likely_cause(phrase::WrongKeyLikely),
    Rule::new(
        Cause::Loopback,
        phrase::Loopback,
        Detector::Monitor(detect_loopback),
        &[step(phrase::StepPublicAddress, &[HostAddresses])],
    ),
    Rule::new(
        Cause::AddressChanged,
        phrase::AddressChanged,
        Detector::Monitor(detect_address_change),
        &[step(phrase::StepCompareAddress, &[HostAddresses, MonDump])],
    ),
    Rule::new(
        Cause::NotInMonmap,
        phrase::NotInMonmap,
        Detector::Monitor(detect_not_in_monmap),
        &[step(phrase::StepMonmap, &[MonDump]), CONFIRM_QUORUM],
    )
    .with_likely_cause(phrase::RemovedLikely),
    Rule::new(
        Cause::EndlessSync,
        phrase::SyncLoop,
        Detector::Monitor(detect_sync_loop),
        &[CHECK_LOAD, step(phrase::StepJoinDrift, &[RaiseJoinDrift])],
    )
    .with_likely_cause(phrase::SyncLoopLikely),
    Rule::new(
        Cause::EndlessSync,
        phrase::EndlessSync,
        Detector::Monitor(detect_endless_sync),
        &[READ_LOG, CHECK_LOAD, TEST_MTU],
    )
    .with_likely_cause(phrase::EndlessSyncLikely),
    Rule::new(
        Cause::Synchronizing,
        phrase::Synchronizing,
        Detector::Monitor(detect_synchronizing),
        &[step(phrase::StepWait, &[MonStatus])],
    )
    .with_likely_cause(phrase::SynchronizingLikely)
    .severity(Warning),
    Rule::new(
        Cause::Joining,
        phrase::Joining,
        Detector::Monitor(detect_joining),
        &[QUERY_PEERS, step(phrase::StepPeerPorts, &[TestPorts]).with_scope(StepScope::Peers)],
    )
    .with_likely_cause(phrase::JoiningLikely)
    .severity(Warning),
    Rule::new(
        Cause::QuorumExit,
        phrase::QuorumExit,
        Detector::Monitor(detect_quorum_exit),
        &[QUERY_STATUS, step(phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .explains(&[Kind::QuorumExit]),
];

/// Returns the `mon_status` output and the local monmap of a monitor that is not known to be in quorum.
fn own_monmap<'a>(monitor: &Monitor<'a>) -> Option<(&'a Observation, &'a Monmap)> {
    if monitor.in_quorum == Some(true) {
        return None;
    }
    let (observation, answer) = monitor.status_answer()?;
    Some((observation, &answer.monmap))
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
    suspected_title: phrase::WrongKeySuspected,
    pair_title: phrase::KeysDiffer,
    unknown_peer_title: phrase::KeysDifferFromPeer,
    likely_cause: phrase::KeysDifferLikely,
};

const FSID_MISMATCH: MismatchDetector = MismatchDetector {
    message: Message::ForeignFsid,
    suspected_title: phrase::WrongFsidSuspected,
    pair_title: phrase::FsidsDiffer,
    unknown_peer_title: phrase::FsidsDifferFromPeer,
    likely_cause: phrase::FsidsDifferLikely,
};

impl MismatchDetector {
    /// Detects this mismatch among `candidates`. Both sides log a rejection, so one monitor is blamed only if the rest
    /// had a quorum without it.
    fn detect<'a>(&self, cluster: &Cluster<'a>, candidates: &[&Monitor<'a>]) -> Vec<Detection<'a>> {
        let mut blamed = Vec::new();
        let mut ambiguous = Vec::new();
        let mut suspected = Vec::new();
        for monitor in candidates {
            match self.detect_in_own_log(cluster, monitor) {
                Some(detection) if had_quorum_without(cluster, &detection) => blamed.push(detection),
                Some(detection) => ambiguous.push(detection),
                None => suspected.extend(self.detect_in_quorum_logs(cluster, monitor)),
            }
        }

        let mut detections =
            if blamed.is_empty() { Vec::from_iter(self.merge_ambiguous(cluster, ambiguous)) } else { blamed };
        detections.extend(suspected);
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
        let is_suspect = monitor.in_quorum == Some(false)
            && monitor.log_end().is_none()
            && cluster.is_member(monitor.name) != Some(false);
        if !is_suspect {
            return None;
        }

        let evidence = cluster
            .monitors
            .iter()
            .filter(|member| member.in_quorum == Some(true))
            .flat_map(|member| member.messages(&[self.message]))
            .filter(|rejection| cluster.is_recent(rejection, MAX_RETRY_INTERVAL_US))
            .collect();
        Some(Detection::for_monitor(monitor, Possible, evidence)?.with_title(self.suspected_title))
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
        let fault_lines = detections.iter().flat_map(|detection| detection.fault_lines.clone()).collect();
        let other_evidence = detections.into_iter().flat_map(|detection| detection.evidence.into_iter().skip(1));
        let merged = Detection::new(names, confidence, primary_evidence).with_evidence(other_evidence);
        Some(merged.dated_by(fault_lines).with_title(title).with_likely_cause(self.likely_cause))
    }
}

/// Whether the other monitors had a quorum while this one was being rejected.
fn had_quorum_without(cluster: &Cluster<'_>, rejection: &Detection<'_>) -> bool {
    if cluster.has_quorum() {
        return true;
    }
    let Some(quorum) = &cluster.verdict.last_quorum else { return false };
    if quorum.members.is_empty() || quorum.contains(rejection.monitors[0]) {
        return false;
    }

    let rejected_since = rejection.evidence.iter().filter_map(|observation| Some(observation.period?.first)).min();
    cluster.verdict.is_current
        || rejected_since.is_none_or(|since| quorum.observation.at().is_some_and(|at| at >= since))
}

/// Detects a join that was refused for lack of a location. The leader logs each attempt, so the monitor's network, fsid
/// and key are known to work.
fn detect_no_location<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    if cluster.is_member(monitor.name) == Some(true) {
        return None;
    }

    let mut evidence = monitor.current_messages(&[Message::NoLocation]);
    evidence.retain(|message| cluster.is_recent(message, MAX_RETRY_INTERVAL_US));
    Detection::for_monitor(monitor, Observed, evidence)
}

fn detect_wrong_fsid<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let (foreign_monitors, mut other_monitors): (Vec<_>, Vec<_>) =
        context.unexplained_monitors().partition(|monitor| has_cluster_fsid(cluster, monitor) == Some(false));
    let same_fsid_monitors: Vec<_> =
        other_monitors.iter().copied().filter(|monitor| has_cluster_fsid(cluster, monitor) == Some(true)).collect();

    let has_fsid_split = !foreign_monitors.is_empty() && !same_fsid_monitors.is_empty();

    // Without a quorum, the chosen monmap may be the wrong one. Trust it only if more monitors on its side have ever
    // joined a quorum than on the other.
    if has_fsid_split
        && cluster.quorum().is_none()
        && count_ever_joined(&same_fsid_monitors) <= count_ever_joined(&foreign_monitors)
    {
        return vec![describe_fsid_split(&[same_fsid_monitors, foreign_monitors].concat())];
    }

    let mut detections = Vec::new();
    for monitor in foreign_monitors {
        let rejections = monitor.current_messages(&[FSID_MISMATCH.message]);
        let detection = Detection::new(vec![monitor.name], Observed, rejections);
        detections.push(detection.with_evidence(status_observation(monitor)));
    }

    // If the correct fsid is known, a monitor that has it is not at fault, although it also logs rejections.
    if has_fsid_split || cluster.quorum().is_some() {
        other_monitors.retain(|monitor| has_cluster_fsid(cluster, monitor).is_none());
    }
    detections.extend(FSID_MISMATCH.detect(cluster, &other_monitors));
    detections
}

/// Whether the monitor's own monmap has the cluster's fsid. `None` if the monitor is in quorum, or an fsid is unknown.
fn has_cluster_fsid(cluster: &Cluster<'_>, monitor: &Monitor<'_>) -> Option<bool> {
    let (_, local_monmap) = own_monmap(monitor)?;
    let own_fsid = local_monmap.fsid.as_ref()?;
    let cluster_fsid = cluster.monmap?.fsid.as_ref()?;
    Some(own_fsid == cluster_fsid)
}

/// Counts the monitors that have joined a quorum. The others have monmap epoch 0, and may not have the cluster's fsid.
fn count_ever_joined(monitors: &[&Monitor<'_>]) -> usize {
    monitors
        .iter()
        .filter_map(|monitor| own_monmap(monitor))
        .filter(|(_, local_monmap)| local_monmap.epoch != Some(0))
        .count()
}

/// Reports that `monitors` disagree on the fsid, without blaming either side.
fn describe_fsid_split<'a>(monitors: &[&Monitor<'a>]) -> Detection<'a> {
    let (names, evidence) =
        monitors.iter().filter_map(|monitor| Some((monitor.name, status_observation(monitor)?))).unzip();
    Detection::new(names, Observed, evidence)
        .with_title(FSID_MISMATCH.pair_title)
        .with_likely_cause(FSID_MISMATCH.likely_cause)
}

fn detect_own_cluster<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    if cluster.quorum().is_some_and(|quorum| quorum.contains(monitor.name)) {
        return None;
    }

    let quorum = cluster.quorum().map(|quorum| quorum.observation);
    let evidence = own_cluster_evidence(monitor.name, cluster.observations);
    let mut detection = Detection::for_monitor(monitor, Inferred, evidence)?.with_evidence(quorum);

    // Lower the confidence if the one-member status was pasted before the quorum's status, because it may date from
    // before the cluster grew.
    if quorum.is_some_and(|status| status.period.is_none() && status.is_after(detection.evidence[0])) {
        detection.confidence = Possible;
        detection.title = Some(phrase::OwnClusterSuspected);
    }
    Some(detection)
}

fn detect_wrong_key<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let candidates: Vec<_> = context.unexplained_monitors().collect();
    let mut detections = KEY_MISMATCH.detect(context.cluster, &candidates);

    for detection in &mut detections {
        // A client with an old ticket also causes `verify_authorizer` errors, so those alone do not prove a wrong
        // monitor key.
        let mut rejections = detection.evidence.iter().filter(|line| line.is_message(KEY_MISMATCH.message));
        if rejections.all(|line| line.source.summary.starts_with("verify_authorizer")) {
            let title =
                if detection.monitors.len() == 1 { KEY_MISMATCH.suspected_title } else { phrase::KeysMayDiffer };
            detection.confidence = Possible;
            detection.title = Some(title);
        }
    }
    detections
}

fn member_ip(monmap: &Monmap, name: &str) -> Option<IpAddr> {
    let address = monmap.member(name)?.address.as_ref()?;
    address.parse::<SocketAddr>().ok().map(|address| address.ip())
}

fn member_ips(monmap: &Monmap) -> impl Iterator<Item = IpAddr> {
    monmap.members.iter().filter_map(|member| member_ip(monmap, &member.name))
}

fn detect_loopback<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let monmap = context.cluster.monmap;
    let has_other_address = monmap.is_some_and(|monmap| member_ips(monmap).any(|ip| !ip.is_loopback()));

    // Don't report a cluster in which every monitor uses a loopback address, as test clusters do.
    let is_test_cluster = !has_other_address
        && monmap.is_some_and(|monmap| monmap.members.len() > 1 && member_ips(monmap).any(|ip| ip.is_loopback()));
    if is_test_cluster {
        return None;
    }

    let mut evidence = monitor.current_messages(&[Message::Loopback]);
    if has_other_address
        && let Some((status, local_monmap)) = own_monmap(monitor)
        && member_ip(local_monmap, monitor.name).is_some_and(|ip| ip.is_loopback())
    {
        evidence.push(status);
    }
    Detection::for_monitor(monitor, Observed, evidence)
}

fn detect_address_change<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (status, local_monmap) = own_monmap(monitor)?;
    let local_ip = member_ip(local_monmap, monitor.name)?;
    let expected_ip = member_ip(context.cluster.monmap?, monitor.name)?;
    if local_ip == expected_ip {
        return None;
    }

    let detection = Detection::for_monitor(monitor, Observed, vec![status])?;
    Some(detection.with("own", local_ip.to_string()).with("expected", expected_ip.to_string()))
}

/// Detects a former member: its own monmap lists it, but the cluster's does not.
fn detect_not_in_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (status, local_monmap) = own_monmap(monitor)?;
    let was_member = local_monmap.member(monitor.name).is_some() && local_monmap.epoch != Some(0);
    if !was_member || context.cluster.is_member(monitor.name) != Some(false) {
        return None;
    }

    // Lower the confidence if the monmap's epoch is unknown, as in `ceph status`: the output may date from before the
    // monitor was added.
    if context.cluster.monmap?.epoch.is_none() {
        let detection = Detection::for_monitor(monitor, Possible, vec![status])?;
        return Some(detection.with_title(phrase::RemovedOrAdded).with_likely_cause(phrase::RemovedOrAddedLikely));
    }
    Detection::for_monitor(monitor, Inferred, vec![status])
}

fn detect_joining<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    if let Some(reply) = monitor.quorum_reply() {
        return describe_quorum_reply(cluster, monitor, reply);
    }

    let is_non_member = cluster.is_member(monitor.name) == Some(false);
    let evidence = if monitor.status_answer().is_some() {
        let (status, local_monmap) = own_monmap(monitor)?;
        let is_new_monitor = is_non_member || local_monmap.member(monitor.name).is_none();
        if is_new_monitor { vec![status] } else { Vec::new() }
    } else {
        monitor.current_messages(&[Message::Joining])
    };
    let mut detection = Detection::for_monitor(monitor, Observed, evidence)?;

    let peer_names = cluster.monitors.iter().map(|peer| peer.name).filter(|name| *name != monitor.name);
    detection.peers = peer_names.filter(|name| cluster.is_member(name) == Some(true)).collect();

    // Only the quorum can confirm that the monitor is not yet a member, because the monitor's own monmap may be
    // outdated.
    let is_confirmed = cluster.has_quorum() && is_non_member;
    Some(if is_confirmed { detection } else { detection.with_title(phrase::JoiningByOwnMonmap) })
}

/// Reports a monitor that is still probing, although a peer has replied that there is a quorum.
fn describe_quorum_reply<'a>(
    cluster: &Cluster<'a>,
    monitor: &Monitor<'a>,
    reply: &'a Observation,
) -> Option<Detection<'a>> {
    const STEPS: &[Step] = &[step(phrase::StepMonmap, &[MonDump]), step(phrase::StepLeaderLog, &[])];
    let has_no_rank = reply.value() == Some("-1") && cluster.is_member(monitor.name) != Some(true);
    let title = if has_no_rank { phrase::NotJoinedNoMember } else { phrase::NotJoined };

    let detection = Detection::for_monitor(monitor, Observed, vec![reply])?
        .with_title(title)
        .with_steps(STEPS)
        .with_likely_cause(phrase::NotJoinedLikely)
        .with("peer", name(reply.reporter.as_ref()?));
    Some(detection)
}

fn detect_synchronizing<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, state) = monitor.state()?;
    if state != State::Synchronizing || monitor.in_quorum == Some(true) {
        return None;
    }
    Detection::for_monitor(monitor, Observed, vec![observation])
}

fn detect_sync_loop<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let restart = latest(monitor.current_messages(&[Message::SyncRepeated, Message::FullSyncRepeated]).into_iter())?;
    if has_finished_syncing(monitor) || !context.cluster.is_recent(restart, MAX_SYNC_DURATION_US) {
        return None;
    }

    let detection = Detection::for_monitor(monitor, Observed, vec![restart])?;
    if restart.is_message(Message::FullSyncRepeated) {
        return Some(detection.with_likely_cause(phrase::FullSyncLoopLikely).with_steps(&[CHECK_LOAD, TEST_MTU]));
    }
    Some(detection)
}

fn has_finished_syncing(monitor: &Monitor<'_>) -> bool {
    monitor.in_quorum == Some(true)
        || monitor.state().is_some_and(|(_, state)| !matches!(state, State::Synchronizing | State::Probing))
}

fn detect_endless_sync<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let sync_evidence = monitor.find_latest(|fact| *fact == Fact::State(State::Synchronizing))?;
    let period = sync_evidence.period?;
    if has_finished_syncing(monitor) || !context.cluster.is_recent(sync_evidence, MAX_RETRY_INTERVAL_US) {
        return None;
    }

    // Use the oldest slow operation to date a sync that began before the log excerpt.
    let slow_ops = monitor.current_messages(&[Message::SlowOps]);
    let sync_start = slow_ops.iter().filter_map(|warning| oldest_op_time(warning)).fold(period.first, Instant::min);
    let sync_duration_us = period.last.since(sync_start);
    if sync_duration_us < MAX_SYNC_DURATION_US {
        return None;
    }

    let detection = Detection::for_monitor(monitor, Inferred, vec![sync_evidence])?;
    Some(detection.with_evidence(slow_ops).with("span", format_duration(sync_duration_us as f64 / 1e6)))
}

/// Accepts only ISO 8601 timestamps (with a `T`), because they include a time zone.
fn oldest_op_time(warning: &Observation) -> Option<Instant> {
    let time = warning.value()?;
    if time.contains('T') { Instant::parse(time, 0) } else { None }
}

fn detect_quorum_exit<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let enter_commands = monitor.messages(&[Message::QuorumEnter]);
    let mut evidence = monitor.current_messages(&[Message::QuorumExit]);
    evidence.retain(|exit| !enter_commands.iter().any(|enter| enter.is_after(exit)));
    Some(Detection::for_monitor(monitor, Observed, evidence)?.with_evidence(status_observation(monitor)))
}
