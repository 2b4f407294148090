//! Rules for monitors that are running but cannot reach each other.

use super::Confidence::{Inferred, Observed, Possible};
use super::steps::{
    CHECK_LOAD, DUMP_SCORES, OK_TO_STOP, QUERY_STATUS, READ_LOG, Scope, TEST_LINK, TEST_MTU, TEST_PORTS, step,
};
use super::{Confidence, Context, Detection, Detector, Role, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::{Monitor, latest};
use crate::diagnosis::quorum::QuorumState;
use crate::input::logs::Kind;
use crate::input::observation::{Answer, Election, Fact, Message, Observation};
use crate::mon::State;
use crate::shell::Command::{QuorumEnter, ResumeOperator, Start, Stop};
use crate::text::{Phrase, Strings};

/// The maximum time from a normal start to a monitor's first election.
const MAX_JOIN_US: i64 = 60_000_000;
/// The maximum time from a monitor's start to its first probes.
const MAX_STARTUP_US: i64 = 2_000_000;
/// The maximum age of a short-lived quorum. A quorum that ends this soon suggests repeated elections.
const MAX_SHORT_QUORUM_SECS: u64 = 10;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::BrokenLink,
        Phrase::BrokenLink,
        Detector::Cluster(detect_broken_link),
        &[
            TEST_LINK,
            DUMP_SCORES,
            OK_TO_STOP,
            step(Phrase::StepStopOneEnd, &[Stop]).with_scope(Scope::LastMonitor),
            step(Strings::StepStartAfterFix, &[Start, ResumeOperator]).with_scope(Scope::LastMonitor),
        ],
    )
    .explains(&[Kind::BrokenLink, Kind::LeftOut])
    .likely(Phrase::BrokenLinkLikely),
    Rule::new(Cause::Mtu, Phrase::Mtu, Detector::Monitor(detect_mtu), &[TEST_MTU, TEST_PORTS])
        .explains(&[Kind::CutOff, Kind::Outside, Kind::LeftOut])
        .likely(Phrase::MtuLikely),
    Rule::new(
        Cause::LeftElection,
        Phrase::LeftElection,
        Detector::Monitor(detect_left_election),
        &[step(Phrase::StepNotParticipating, READ_LOG.commands), step(Phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .likely(Phrase::LeftElectionLikely),
    Rule::new(Cause::StaleMonmap, Phrase::StaleMonmap, Detector::Monitor(detect_stale_monmap), &[READ_LOG, TEST_PORTS])
        .likely(Phrase::StaleMonmapLikely),
    Rule::new(Cause::Partition, Phrase::Partition, Detector::Monitor(detect_partition), &[TEST_PORTS, TEST_MTU])
        .explains(&[Kind::CutOff, Kind::Outside])
        .plural_title(Phrase::PartitionPlural)
        .likely(Phrase::PartitionLikely),
    Rule::new(
        Cause::Unreachable,
        Phrase::Unreachable,
        Detector::Monitor(detect_unreachable),
        &[TEST_PORTS, step(Phrase::StepKeyErrors, READ_LOG.commands)],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .plural_title(Phrase::UnreachablePlural),
    Rule::new(
        Cause::NoLeader,
        Phrase::NoLeader,
        Detector::Cluster(detect_no_leader),
        &[DUMP_SCORES, TEST_PORTS, TEST_MTU],
    )
    .explains(&[Kind::NoMajority, Kind::Outside]),
    Rule::new(
        Cause::RepeatedElections,
        Phrase::RepeatedElections,
        Detector::Cluster(detect_repeated_elections),
        &[DUMP_SCORES, QUERY_STATUS, CHECK_LOAD],
    )
    .explains(&[Kind::Elections])
    .likely(Phrase::RepeatedElectionsLikely)
    .role(Role::Remark),
];

fn detect_broken_link<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let mut detections: Vec<Detection<'a>> = Vec::new();
    let is_unexplained = |name: &&str| !context.is_explained(name) && !context.has_found_for(name, &[Cause::Netsplit]);
    for candidates in [
        links_from_pings(cluster),
        links_from_timeline(context),
        links_from_probes(cluster),
        links_from_storm(cluster),
        links_from_status(cluster),
    ] {
        let has_earlier_detection = !detections.is_empty();
        for detection in candidates.into_iter().filter(|it| it.confidence != Possible || !has_earlier_detection) {
            let is_known =
                detections.iter().any(|known| known.monitors.iter().all(|it| detection.monitors.contains(it)));
            if detection.monitors.iter().all(is_unexplained) && !is_known {
                let likely = cluster.verdict.storm.is_empty().then_some(Strings::LinkFaultLikely);
                detections.push(Detection { likely, ..detection });
            }
        }
    }
    detections
}

fn link_detection<'a>(ends: [&'a str; 2], confidence: Confidence, evidence: Vec<&'a Observation>) -> Detection<'a> {
    let detection = Detection::new(ends.into(), confidence, evidence);
    if confidence == Possible { detection.with_title(Phrase::BrokenLinkSuspected) } else { detection }
}

/// Finds pairs of monitors that report each other as dead, although pings show that both are running.
fn links_from_pings<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let pings = || cluster.observations.iter().filter(|it| matches!(it.fact, Fact::Ping { .. }));
    let dead_peer_pings = || pings().filter(|it| matches!(it.fact, Fact::Ping { is_alive: false, .. }));
    let is_running = |name: &str| {
        pings().any(|ping| match ping.fact {
            Fact::Ping { is_alive, is_firsthand: true } => {
                ping.reporter.as_deref() == Some(name) || is_alive && ping.is_about(name)
            }
            _ => false,
        })
    };
    let detect = |ping: &'a Observation| {
        let (from, to) = (ping.reporter.as_deref()?, ping.monitors[0].as_str());
        let is_mutual =
            dead_peer_pings().any(|reverse| reverse.reporter.as_deref() == Some(to) && reverse.is_about(from));
        (from < to && is_mutual && is_running(from) && is_running(to))
            .then(|| link_detection([from, to], Observed, vec![ping]))
    };
    dead_peer_pings().filter_map(detect).collect()
}

/// Finds probing monitors that get no reply from a running peer, although both are in contact with a third monitor.
fn links_from_probes<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let out_of_quorum = || cluster.monitors.iter().filter(|it| it.out_of_quorum_state().is_some());
    let answers = || out_of_quorum().filter_map(|it| Some((it.name, it.answer()?)));
    let has_reached = |answer: &Answer, name: &str| answer.reached.iter().any(|it| it == name);
    let electing_epoch = |answer: &Answer| answer.epoch.filter(|_| answer.state == State::Electing);
    let mut detections = Vec::new();
    for (name, (observation, status)) in answers().filter(|(_, (_, status))| status.state == State::Probing) {
        let is_unreached =
            |peer: &str| peer != name && status.monmap.member(peer).is_some() && !has_reached(status, peer);
        for (peer, (reply, peer_status)) in answers().filter(|(peer, _)| is_unreached(peer)) {
            let shares_election = answers().any(|(third, (_, third_status))| {
                has_reached(status, third)
                    && electing_epoch(third_status).is_some()
                    && electing_epoch(third_status) == electing_epoch(peer_status)
            });
            let shares_peer = status.reached.iter().any(|third| has_reached(peer_status, third));
            if (shares_election || shares_peer) && !has_reached(peer_status, name) {
                detections.push(link_detection([name.min(peer), name.max(peer)], Possible, vec![observation, reply]));
            }
        }
    }
    detections
}

/// Finds broken links among the incidents that were inferred from the logs.
fn links_from_timeline<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    // If Ceph reports a netsplit without naming the monitors, keep even links that look repaired: under the
    // connectivity strategy, both ends of a broken link can be in the quorum.
    let mut cited_evidence = context.matches.iter().flat_map(|(_, it)| &it.evidence);
    let has_unnamed_split = cited_evidence.any(|it| it.is_netsplit()) && !context.has_found(&[Cause::Netsplit]);
    let detect = |incident: &'a Observation| {
        let [a, b] = &incident.monitors[..] else { return None };
        let includes_both_ends = |obs: &Observation| obs.is_about(a) && obs.is_about(b);
        let mut later_elections =
            cluster.observations.iter().filter(|it| matches!(it.fact, Fact::Election(_)) && it.is_after(incident));
        let is_repaired = later_elections.next_back().is_some_and(includes_both_ends)
            || cluster.quorum().is_some_and(|it| includes_both_ends(it.observation));
        // Lower the confidence if the repeated elections have ended, because one of the two monitors may have been
        // stopped since.
        let confidence = if cluster.verdict.storm.is_empty() { Possible } else { Inferred };
        (has_unnamed_split || !is_repaired).then(|| {
            link_detection([a, b], confidence, vec![incident]).with_evidence(cluster.verdict.storm.last().copied())
        })
    };
    cluster.observations.iter().filter(|it| it.fact == Fact::Incident(Kind::BrokenLink)).filter_map(detect).collect()
}

fn election_winner(election: &Observation) -> Option<&str> {
    match &election.fact {
        Fact::Election(Election { leader, .. }) => leader.as_deref(),
        _ => None,
    }
}

/// Infers a broken link from an election storm. A monitor that is left out but keeps causing elections reaches some
/// members, but probably not the leader.
fn links_from_storm<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let victories: Vec<&Observation> =
        cluster.verdict.storm.iter().copied().filter(|it| !it.monitors.is_empty()).collect();
    let Some((last_victory, leader)) =
        victories.last().and_then(|last_victory| Some((*last_victory, election_winner(last_victory)?)))
    else {
        return Vec::new();
    };
    let is_left_out = |monitor: &&Monitor<'a>| {
        !monitor.name.is_empty()
            && cluster.is_member(monitor.name) != Some(false)
            && !monitor.is_stopped()
            && victories.iter().all(|victory| !victory.is_about(monitor.name))
    };
    let left_out: Vec<&Monitor<'a>> = cluster.monitors.iter().filter(is_left_out).collect();
    let [monitor] = left_out[..] else { return Vec::new() };
    let timeout = latest(monitor.messages(&[Message::LeaseTimeout]).into_iter());
    vec![
        link_detection([leader, monitor.name], Possible, vec![last_victory])
            .with_evidence(timeout)
            .with_evidence(monitor.state().map(|(state_obs, _)| state_obs)),
    ]
}

/// Whether an election took place while the status output was being collected. If so, the reported quorum has already
/// ended, or one of its members reports that it is out of quorum.
fn spans_election(cluster: &Cluster<'_>) -> bool {
    let mut members = cluster.monitors.iter().filter(|it| it.in_quorum == Some(true));
    !cluster.verdict.is_current || members.any(|it| it.answer().is_some_and(|(_, answer)| !answer.state.in_quorum()))
}

/// Infers a broken link from status output, in which a short-lived quorum excludes one monitor that is electing.
fn links_from_status<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let is_short = |age: u64| age <= MAX_SHORT_QUORUM_SECS;
    let short_lived_quorum =
        cluster.verdict.last_quorum.as_ref().filter(|it| spans_election(cluster) && it.age_secs.is_some_and(is_short));
    let detect = |quorum: &crate::diagnosis::quorum::QuorumClaim<'a>| {
        let mut left_out = cluster.monitors.iter().filter(|it| !quorum.contains(it.name) && !it.is_stopped());
        let monitor = left_out.next().filter(|_| left_out.next().is_none())?;
        let (answer, _) = monitor.out_of_quorum_state().filter(|(_, state)| *state == State::Electing)?;
        // Require a recent epoch: a monitor that triggers the elections lags the quorum's epoch by at most 1.
        let epochs = monitor.answer().and_then(|(_, status)| status.epoch).zip(quorum.epoch);
        let has_recent_epoch =
            epochs.is_none_or(|(own_epoch, quorum_epoch)| quorum_epoch.saturating_sub(own_epoch) <= 1);
        has_recent_epoch.then_some(link_detection(
            [quorum.leader?, monitor.name],
            Possible,
            vec![quorum.observation, answer],
        ))
    };
    short_lived_quorum.and_then(detect).into_iter().collect()
}

/// Detects a possible MTU mismatch: small probes get through, but the larger election messages do not.
fn detect_mtu<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (electing, _) = monitor.stuck_state().filter(|(_, state)| *state == State::Electing)?;
    let start = latest(monitor.messages(&[Message::Started]).into_iter())?;
    let is_first_election = (0..=MAX_JOIN_US).contains(&electing.period?.first.since(start.at()?));
    let lacks_peers =
        context.cluster.verdict.state == QuorumState::Lost && context.cluster.monitors.iter().any(Monitor::is_stopped);
    let detection = Detection::for_monitor(monitor, Possible, vec![electing, start])?;
    (is_first_election && !lacks_peers && monitor.out_of_quorum_state().is_some()).then_some(detection)
}

/// Detects a monitor that has stopped taking part in elections, as after `quorum exit`. Its state is `electing`, but
/// its epoch lags the quorum's; a participant would raise its epoch every few seconds.
fn detect_left_election<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let quorum = context.cluster.quorum().filter(|_| context.cluster.has_quorum())?;
    let (observation, answer) = monitor.answer().filter(|_| monitor.in_quorum == Some(false))?;
    let is_behind = answer.epoch.zip(quorum.epoch).is_some_and(|(own_epoch, quorum_epoch)| own_epoch < quorum_epoch);
    let detection = Detection::for_monitor(monitor, Possible, vec![observation, quorum.observation])?;
    (answer.state == State::Electing
        && is_behind
        && monitor.stuck_state().is_none_or(|(it, _)| !it.source.text.contains("bumping")))
    .then_some(detection)
}

/// Detects an outdated monmap. Epoch 0 is ignored, because it is the initial monmap of a new store.
fn detect_stale_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, answer) = monitor.answer().filter(|_| monitor.out_of_quorum_state().is_some())?;
    let (own_epoch, newest_epoch) = answer
        .monmap
        .epoch
        .zip(context.cluster.monmap?.epoch)
        .filter(|(own_epoch, newest_epoch)| (1..*newest_epoch).contains(own_epoch))?;
    Some(
        Detection::for_monitor(monitor, Observed, vec![observation])?
            .with("own", own_epoch)
            .with("newest", newest_epoch),
    )
}

/// Detects a monitor that is in `state` and out of quorum, while other monitors report a quorum.
fn detect_cut_off<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>, state: State) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let (observation, _) = monitor.out_of_quorum_state().filter(|(_, actual)| *actual == state)?;
    let detection = Detection::for_monitor(monitor, Possible, vec![observation])
        .filter(|_| cluster.has_quorum() || cluster.quorum().is_some())?;
    Some(
        detection
            .with_evidence(monitor.current_messages(&[Message::LeaseTimeout]))
            .with_evidence(cluster.quorum().map(|it| it.observation)),
    )
}

fn detect_partition<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_cut_off(context, monitor, State::Electing)?;
    // `quorum exit` looks like a partition. Mention both, unless the input has the monitor's log or the quorum's epoch
    // to tell them apart.
    let may_have_left = monitor.log_end().is_none() && context.cluster.quorum().is_none_or(|it| it.epoch.is_none());
    Some(if may_have_left { detection.with_likely(Strings::PartitionOrExitLikely) } else { detection })
}

fn detect_unreachable<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_cut_off(context, monitor, State::Probing)?;
    // If the monitor was only seen probing right after startup, report just that it has not joined. It may be
    // synchronizing, which is not logged.
    let start = latest(monitor.messages(&[Message::Started]).into_iter()).and_then(Observation::at);
    if detection.evidence[0].at().zip(start).is_some_and(|(seen_at, start)| seen_at.since(start) <= MAX_STARTUP_US) {
        return Some(
            detection.with_title(Strings::NotJoinedSinceStart).with_likely(Strings::NotJoinedSinceStartLikely),
        );
    }
    // Suggest a wrong key as a cause only if the monitor's log is missing, because the log would show that error.
    let (causes, likely) = match monitor.log_end() {
        Some(_) => (Phrase::UnreachableCauses, Phrase::UnreachableLikely),
        None => (Phrase::UnreachableOrKeyCauses, Phrase::UnreachableOrKey),
    };
    Some(detection.with("causes", causes).with_likely(likely))
}

/// Detects a majority of monitors that are running without a quorum. Also matches if the input files disagree on
/// whether there is a quorum.
fn detect_no_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let unexplained = cluster.monitors.iter().filter(|it| !context.is_explained(it.name));
    let running: Vec<_> = unexplained.filter_map(|it| Some((it.name, it.out_of_quorum_state()?))).collect();
    let is_majority = cluster.monmap_size().is_some_and(|size| running.len() > size / 2 && running.len() > 1);
    let is_disputed = !cluster.verdict.conflicts.is_empty();
    let lacks_quorum = is_disputed || cluster.verdict.state == QuorumState::Lost;
    if !is_majority || !lacks_quorum || context.has_found(&[Cause::Mtu, Cause::BrokenLink]) {
        return Vec::new();
    }
    let is_probing = running.iter().all(|(_, (_, state))| *state == State::Probing);
    let (names, evidence) = running.into_iter().map(|(name, (observation, _))| (name, observation)).unzip();
    let detection = Detection::new(names, Possible, evidence);
    let detection = if is_probing {
        detection.with_title(Phrase::NoLeaderProbing).with_likely(Phrase::UnreachableOrKey)
    } else {
        detection.with_likely(Phrase::NoLeaderLikely)
    };
    vec![if is_disputed { detection.with_title(Strings::NoLeaderDisputed) } else { detection }]
}

fn detect_repeated_elections<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let storm = &context.cluster.verdict.storm;
    let (Some(first), Some(last)) = (storm.first(), storm.last()) else { return Vec::new() };
    if context.has_found(&[Cause::BrokenLink, Cause::Netsplit, Cause::CrashLoop]) {
        return Vec::new();
    }
    let members = context.cluster.monitors.iter().map(|it| it.name).filter(|name| !name.is_empty());
    let detection = Detection::new(Vec::new(), Observed, vec![*last, *first]).with("count", storm.len() as u64);
    vec![Detection { peers: members.collect(), ..detection }]
}
