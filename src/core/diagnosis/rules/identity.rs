//! Rules for monitors that are running but are not accepted as members by the others.

use std::net::SocketAddr;

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{ASK, ASK_PEERS, Applies, CONFIRM_QUORUM, KEEP_STORE, LOAD, READ_LOG, REBUILD, Scope, step};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::Monitor;
use crate::diagnosis::quorum::own_cluster_evidence;
use crate::diagnosis::wording::duration;
use crate::input::logs::{Instant, Kind};
use crate::input::observation::{Fact, Message, Monmap, Observation};
use crate::mon::State;
use crate::shell::Command::{
    Addresses, JoinWithLocation, KeyChecksum, MonDump, MonStatus, QuorumEnter, QuorumKeyChecksum, RestoreKey,
    SetTiebreaker, TestMtu, TestPorts, Version,
};
use crate::text::{Phrase, Strings};

/// A monitor that is rejected retries at least this often.
const MAX_RETRY_US: i64 = 5 * 60 * 1_000_000;
/// Even a large store is copied in less time than this.
const MAX_SYNC_US: i64 = 10 * 60 * 1_000_000;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::NoLocation,
        Strings::NoLocation,
        Detect::Monitor(no_location),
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
        Detect::Cluster(wrong_fsid),
        &[step(Phrase::StepFsid, &[MonStatus, MonDump]), KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .explains(&[Kind::OtherCluster])
    .likely(Phrase::WrongFsidLikely),
    Rule::new(
        Cause::OwnCluster,
        Phrase::OwnCluster,
        Detect::Monitor(own_cluster),
        &[ASK, KEEP_STORE, CONFIRM_QUORUM, REBUILD],
    )
    .likely(Phrase::OwnClusterLikely),
    Rule::new(
        Cause::WrongKey,
        Phrase::WrongKey,
        Detect::Cluster(wrong_key),
        &[
            step(Phrase::StepKeys, &[QuorumKeyChecksum, KeyChecksum, Version]),
            step(Strings::StepKeyWithoutQuorum, &[]).only(Applies::WithoutQuorum),
            step(Phrase::StepRestoreKey, &[RestoreKey]).only(Applies::WithQuorum),
        ],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .likely(Phrase::WrongKeyLikely),
    Rule::new(
        Cause::Loopback,
        Phrase::Loopback,
        Detect::Monitor(loopback),
        &[step(Phrase::StepPublicAddress, &[Addresses])],
    ),
    Rule::new(
        Cause::AddressChanged,
        Phrase::AddressChanged,
        Detect::Monitor(address_changed),
        &[step(Phrase::StepCompareAddress, &[Addresses, MonDump])],
    ),
    Rule::new(
        Cause::NotInMonmap,
        Phrase::NotInMonmap,
        Detect::Monitor(not_in_monmap),
        &[step(Phrase::StepMonmap, &[MonDump]), CONFIRM_QUORUM],
    )
    .likely(Phrase::RemovedLikely),
    Rule::new(
        Cause::EndlessSync,
        Phrase::EndlessSync,
        Detect::Monitor(endless_sync),
        &[READ_LOG, LOAD, step(Phrase::StepMtu, &[TestMtu])],
    )
    .likely(Phrase::EndlessSyncLikely),
    Rule::new(
        Cause::Synchronizing,
        Phrase::Synchronizing,
        Detect::Monitor(synchronizing),
        &[step(Phrase::StepWait, &[MonStatus])],
    )
    .likely(Phrase::SynchronizingLikely)
    .severity(Warning),
    Rule::new(
        Cause::Joining,
        Phrase::Joining,
        Detect::Monitor(joining),
        &[ASK_PEERS, step(Phrase::StepPeerPorts, &[TestPorts]).on(Scope::Peers)],
    )
    .likely(Phrase::JoiningLikely)
    .severity(Warning),
    Rule::new(
        Cause::QuorumExit,
        Phrase::QuorumExit,
        Detect::Monitor(quorum_exit),
        &[ASK, step(Phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .explains(&[Kind::QuorumExit]),
];

fn own_monmap<'a>(monitor: &Monitor<'a>) -> Option<(&'a Observation, &'a Monmap)> {
    monitor
        .answer()
        .filter(|_| monitor.in_quorum != Some(true))
        .map(|(observation, answer)| (observation, &answer.monmap))
}

fn answer<'a>(monitor: &Monitor<'a>) -> Option<&'a Observation> {
    monitor.answer().map(|(observation, _)| observation)
}

/// A mismatch in a value that all monitors must share, with the texts to use if it is unclear which monitor is wrong.
struct Mismatch {
    message: Message,
    suspected: Phrase,
    between_pair: Phrase,
    with_unknown_peer: Phrase,
    likely: Phrase,
}

const KEY: Mismatch = Mismatch {
    message: Message::AuthFailed,
    suspected: Phrase::WrongKeySuspected,
    between_pair: Strings::KeysDiffer,
    with_unknown_peer: Strings::KeysDifferFromPeer,
    likely: Strings::KeysDifferLikely,
};

const FSID: Mismatch = Mismatch {
    message: Message::ForeignFsid,
    suspected: Phrase::WrongFsidSuspected,
    between_pair: Strings::FsidsDiffer,
    with_unknown_peer: Strings::FsidsDifferFromPeer,
    likely: Strings::FsidsDifferLikely,
};

impl Mismatch {
    /// Both sides log a rejection, so a monitor is blamed only if the others had a quorum without it.
    fn detect<'a>(&self, cluster: &Cluster<'a>, candidates: &[&Monitor<'a>]) -> Vec<Detection<'a>> {
        let logged = candidates.iter().filter_map(|monitor| self.in_own_log(cluster, monitor));
        let (mut found, undecided): (Vec<_>, Vec<_>) = logged.partition(|it| is_outvoted(cluster, it));
        if found.is_empty() {
            found.extend(self.without_blame(cluster, undecided));
        }
        let others = candidates.iter().filter(|monitor| self.in_own_log(cluster, monitor).is_none());
        found.extend(others.filter_map(|monitor| self.in_quorum_logs(cluster, monitor)));
        found
    }

    fn in_own_log<'a>(&self, cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
        let mut evidence = monitor.current(&[self.message]);
        evidence.retain(|it| cluster.is_recent(it, MAX_RETRY_US));
        evidence.sort_by_key(|it| std::cmp::Reverse(it.count));
        Some(Detection::of(monitor, Inferred, evidence)?.citing(answer(monitor)))
    }

    /// Detects rejections in the quorum members' logs. These do not name the peer, so an absent monitor without a log
    /// is only a suspect.
    fn in_quorum_logs<'a>(&self, cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
        let members = cluster.monitors.iter().filter(|it| it.in_quorum == Some(true));
        let evidence = members.flat_map(|it| it.messages(&[self.message]));
        let evidence = evidence.filter(|it| cluster.is_recent(it, MAX_RETRY_US)).collect();
        let is_suspect = monitor.in_quorum == Some(false)
            && monitor.log_end().is_none()
            && cluster.is_member(monitor.name) != Some(false);
        Some(Detection::of(monitor, Possible, evidence).filter(|_| is_suspect)?.titled(self.suspected))
    }

    fn without_blame<'a>(&self, cluster: &Cluster<'a>, mut sides: Vec<Detection<'a>>) -> Option<Detection<'a>> {
        // A monitor's standard error repeats its log without naming it.
        if sides.len() > 1 {
            sides.retain(|side| side.monitors != [""]);
        }
        // Two of three monitors would form a quorum if they agreed. Two of five may both be rejecting a third.
        let (confidence, title) = match sides.len() {
            0 => return None,
            2 if cluster.size().is_some_and(|size| size <= 3) => (Inferred, self.between_pair),
            _ => (Possible, self.with_unknown_peer),
        };
        let (names, strongest) = sides.iter().map(|side| (side.monitors[0], side.evidence[0])).unzip();
        let rest = sides.into_iter().flat_map(|side| side.evidence.into_iter().skip(1));
        Some(Detection::about(names, confidence, strongest).citing(rest).titled(title).because(self.likely))
    }
}

/// Whether the other monitors had a quorum while this one was being rejected.
fn is_outvoted(cluster: &Cluster<'_>, rejected: &Detection<'_>) -> bool {
    let since = rejected.evidence.iter().filter_map(|it| Some(it.period?.first)).min();
    let last = cluster.verdict.last.as_ref().filter(|it| !it.members.is_empty() && !it.contains(rejected.monitors[0]));
    cluster.has_quorum() || last.is_some_and(|quorum| cluster.verdict.is_current || quorum.observation.at() >= since)
}

fn unexplained<'a, 'b>(context: &Context<'a, 'b>) -> Vec<&'b Monitor<'a>> {
    context.cluster.monitors.iter().filter(|it| !context.is_explained(it.name)).collect()
}

/// Detects a join that was refused for lack of a location. The leader logs each attempt, so the monitor's network, fsid
/// and key are known to work.
fn no_location<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let mut evidence = monitor.current(&[Message::NoLocation]);
    evidence.retain(|it| cluster.is_recent(it, MAX_RETRY_US) && cluster.is_member(monitor.name) != Some(true));
    Detection::of(monitor, Observed, evidence)
}

fn wrong_fsid<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let agrees = |monitor: &Monitor<'a>| Some(own_monmap(monitor)?.1.fsid.as_ref()? == cluster.monmap?.fsid.as_ref()?);
    let (foreign, mut others): (Vec<_>, Vec<_>) =
        unexplained(context).into_iter().partition(|it| agrees(it) == Some(false));
    let agreeing: Vec<_> = others.iter().copied().filter(|it| agrees(it) == Some(true)).collect();
    // A store with monmap epoch 0 has never been in a quorum, so it is no evidence of the cluster's fsid.
    let votes = |side: &[&Monitor<'a>]| {
        side.iter().filter_map(|it| own_monmap(it)).filter(|(_, own)| own.epoch != Some(0)).count()
    };
    let has_two_sides = !foreign.is_empty() && !agreeing.is_empty();
    if has_two_sides && cluster.quorum().is_none() && votes(&agreeing) <= votes(&foreign) {
        let (names, evidence) = agreeing.iter().chain(&foreign).filter_map(|it| Some((it.name, answer(it)?))).unzip();
        return vec![Detection::about(names, Observed, evidence).titled(FSID.between_pair).because(FSID.likely)];
    }
    if has_two_sides || cluster.quorum().is_some() {
        others.retain(|it| agrees(it).is_none());
    }
    let blame =
        |it: &Monitor<'a>| Detection::about(vec![it.name], Observed, it.current(&[FSID.message])).citing(answer(it));
    foreign.into_iter().map(blame).chain(FSID.detect(cluster, &others)).collect()
}

fn own_cluster<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_listed = cluster.quorum().is_some_and(|quorum| quorum.contains(monitor.name));
    let detection =
        Detection::of(monitor, Inferred, own_cluster_evidence(monitor.name, cluster.all)).filter(|_| !is_listed)?;
    let quorum = cluster.quorum().map(|quorum| quorum.observation);
    // The first of two outputs in a paste may date from before the cluster grew.
    let may_be_older = quorum.is_some_and(|it| it.period.is_none() && it.is_after(detection.evidence[0]));
    let detection = detection.citing(quorum);
    Some(if may_be_older {
        Detection { confidence: Possible, ..detection }.titled(Phrase::OwnClusterSuspected)
    } else {
        detection
    })
}

fn wrong_key<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    // A client with an old ticket causes this line too, but only a monitor rejects a monitor.
    let may_be_client = |it: &&Observation| !it.is(KEY.message) || it.source.summary.starts_with("verify_authorizer");
    let mut found = KEY.detect(context.cluster, &unexplained(context));
    for detection in found.iter_mut().filter(|it| it.evidence.iter().all(may_be_client)) {
        detection.confidence = Possible;
        detection.title = Some(if detection.monitors.len() == 1 { KEY.suspected } else { Strings::KeysMayDiffer });
    }
    found
}

fn ip(monmap: &Monmap, name: &str) -> Option<std::net::IpAddr> {
    Some(monmap.member(name)?.address.as_ref()?.parse::<SocketAddr>().ok()?.ip())
}

fn loopback<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let has = |monmap: &Monmap, is_loopback: bool| {
        monmap.members.iter().any(|member| ip(monmap, &member.name).is_some_and(|ip| ip.is_loopback() == is_loopback))
    };
    // Test clusters run entirely on loopback.
    if cluster.monmap.is_some_and(|monmap| monmap.members.len() > 1 && has(monmap, true) && !has(monmap, false)) {
        return None;
    }
    let is_listed = |(_, own): &(&Observation, &Monmap)| {
        ip(own, monitor.name).is_some_and(|ip| ip.is_loopback()) && cluster.monmap.is_some_and(|it| has(it, false))
    };
    let listed = own_monmap(monitor).filter(is_listed).map(|(observation, _)| observation);
    Detection::of(monitor, Observed, monitor.current(&[Message::Loopback]).into_iter().chain(listed).collect())
}

fn address_changed<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let own = own_monmap(monitor).and_then(|(_, own)| ip(own, monitor.name));
    match own.zip(context.cluster.monmap.and_then(|monmap| ip(monmap, monitor.name))) {
        Some((own, expected)) if own != expected => {
            let detection = Detection::of(monitor, Observed, answer(monitor).into_iter().collect())?;
            Some(detection.with("own", own.to_string()).with("expected", expected.to_string()))
        }
        _ => Some(
            Detection::of(monitor, Observed, monitor.current(&[Message::AddressMismatch]))?
                .titled(Phrase::AddressMismatch),
        ),
    }
}

/// Detects a former member: its own monmap lists it, but the cluster's does not.
fn not_in_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, own) = own_monmap(monitor)?;
    let was_member = own.member(monitor.name).is_some() && own.epoch != Some(0);
    let detection = Detection::of(monitor, Inferred, vec![observation])
        .filter(|_| was_member && context.cluster.is_member(monitor.name) == Some(false))?;
    // `ceph status` prints no epoch, so it may date from before the monitor was added.
    Some(if context.cluster.monmap?.epoch.is_some() {
        detection
    } else {
        Detection { confidence: Possible, ..detection }
            .titled(Strings::RemovedOrAdded)
            .because(Strings::RemovedOrAddedLikely)
    })
}

fn joining<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_new = |(_, own): &(&Observation, &Monmap)| {
        own.member(monitor.name).is_none() || cluster.is_member(monitor.name) == Some(false)
    };
    let answer = own_monmap(monitor).filter(is_new).map(|(observation, _)| observation);
    let logged = monitor.current(&[Message::Joining]).into_iter().filter(|_| monitor.answer().is_none());
    let mut detection = Detection::of(monitor, Observed, answer.into_iter().chain(logged).collect())?;
    let members = cluster.monitors.iter().map(|it| it.name).filter(|name| *name != monitor.name);
    detection.peers = members.filter(|name| cluster.is_member(name) == Some(true)).collect();
    // The quorum may have committed a monmap that this monitor has not received.
    let is_confirmed = cluster.has_quorum() && cluster.is_member(monitor.name) == Some(false);
    Some(if is_confirmed { detection } else { detection.titled(Strings::JoiningByOwnMonmap) })
}

fn synchronizing<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, _) = monitor.state().filter(|(_, state)| *state == State::Synchronizing)?;
    Detection::of(monitor, Observed, vec![observation]).filter(|_| monitor.in_quorum != Some(true))
}

fn endless_sync<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let logged = monitor.find(|fact| *fact == Fact::State(State::Synchronizing))?;
    let period = logged.period.filter(|_| context.cluster.is_recent(logged, MAX_RETRY_US))?;
    let has_moved_on =
        monitor.state().is_some_and(|(_, state)| !matches!(state, State::Synchronizing | State::Probing));
    // The oldest slow operation can show that the sync began before the log excerpt. Only timestamps with a time zone
    // can be compared.
    let slow = monitor.current(&[Message::SlowOps]);
    let oldest = slow.iter().filter_map(|it| Instant::parse(it.value().filter(|time| time.contains('T'))?, 0)).min();
    let micros = period.last.since(oldest.map_or(period.first, |oldest| oldest.min(period.first)));
    let is_endless = micros >= MAX_SYNC_US && !has_moved_on && monitor.in_quorum != Some(true);
    let detection = Detection::of(monitor, Inferred, vec![logged]).filter(|_| is_endless)?;
    Some(detection.citing(slow).with("span", duration(micros as f64 / 1e6)))
}

fn quorum_exit<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let entered = monitor.messages(&[Message::QuorumEnter]);
    let mut evidence = monitor.current(&[Message::QuorumExit]);
    evidence.retain(|exit| !entered.iter().any(|enter| enter.is_after(exit)));
    Some(Detection::of(monitor, Observed, evidence)?.citing(answer(monitor)))
}
