//! Rules for monitors that are running but cannot reach each other.

use super::Confidence::{Inferred, Observed, Possible};
use super::steps::{
    CHECK_LOAD, DUMP_SCORES, OK_TO_STOP, QUERY_STATUS, READ_LOG, Step, StepScope, TEST_LINK, TEST_MTU, TEST_PORTS, step,
};
use super::{Confidence, Context, Detection, Detector, FindingRole, Rule, Severity};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::{Monitor, latest};
use crate::diagnosis::quorum::QuorumState;
use crate::input::detail::Detail;
use crate::input::logs::Kind;
use crate::input::observation::{Answer, Election, Fact, Message, Observation};
use crate::mon::State;
use crate::shell::Command::{QuorumEnter, ResumeOperator, Start, Stop};
use crate::text::Phrase;

/// The maximum time from a normal start to a monitor's first election.
const MAX_FIRST_ELECTION_DELAY_US: i64 = 60_000_000;
/// The maximum time from a monitor's start to its first probes.
const MAX_FIRST_PROBE_DELAY_US: i64 = 2_000_000;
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
            step(Phrase::StepStopOneEnd, &[Stop]).with_scope(StepScope::LastMonitor),
            step(Phrase::StepStartAfterFix, &[Start, ResumeOperator]).with_scope(StepScope::LastMonitor),
        ],
    )
    .explains(&[Kind::BrokenLink, Kind::LeftOut])
    .with_likely_cause(Phrase::BrokenLinkLikely),
    Rule::new(Cause::Mtu, Phrase::Mtu, Detector::Monitor(detect_mtu), &[TEST_MTU, TEST_PORTS])
        .explains(&[Kind::CutOff, Kind::Outside, Kind::LeftOut])
        .with_likely_cause(Phrase::MtuLikely),
    Rule::new(
        Cause::LeftElection,
        Phrase::LeftElection,
        Detector::Monitor(detect_left_election),
        &[step(Phrase::StepNotParticipating, READ_LOG.commands), step(Phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .with_likely_cause(Phrase::LeftElectionLikely),
    Rule::new(Cause::StaleMonmap, Phrase::StaleMonmap, Detector::Monitor(detect_stale_monmap), &[READ_LOG, TEST_PORTS])
        .with_likely_cause(Phrase::StaleMonmapLikely),
    Rule::new(Cause::Partition, Phrase::Partition, Detector::Monitor(detect_partition), &[TEST_PORTS, TEST_MTU])
        .explains(&[Kind::CutOff, Kind::Outside])
        .plural_title(Phrase::PartitionPlural)
        .with_likely_cause(Phrase::PartitionLikely),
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
        &[READ_LOG, DUMP_SCORES, TEST_PORTS, TEST_MTU],
    )
    .with_likely_cause(Phrase::NoLeaderLikely)
    .explains(&[Kind::NoMajority, Kind::Outside]),
    Rule::new(
        Cause::RepeatedElections,
        Phrase::RepeatedElections,
        Detector::Cluster(detect_repeated_elections),
        &[DUMP_SCORES, QUERY_STATUS, CHECK_LOAD],
    )
    .explains(&[Kind::Elections])
    .with_likely_cause(Phrase::RepeatedElectionsLikely)
    .role(FindingRole::Remark),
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
        for detection in
            candidates.into_iter().filter(|candidate| candidate.confidence != Possible || !has_earlier_detection)
        {
            let is_duplicate = detections
                .iter()
                .any(|existing| existing.monitors.iter().all(|name| detection.monitors.contains(name)));
            if detection.monitors.iter().all(is_unexplained) && !is_duplicate {
                let likely_cause = cluster.verdict.storm_elections.is_empty().then_some(Phrase::LinkFaultLikely);
                detections.push(Detection { likely_cause, ..detection });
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
    let pings = || cluster.observations.iter().filter(|line| matches!(line.fact, Fact::Ping { .. }));
    let dead_peer_pings = || pings().filter(|line| matches!(line.fact, Fact::Ping { is_alive: false, .. }));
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
        let is_mutual = dead_peer_pings()
            .any(|reverse_ping| reverse_ping.reporter.as_deref() == Some(to) && reverse_ping.is_about(from));
        (from < to && is_mutual && is_running(from) && is_running(to))
            .then(|| link_detection([from, to], Observed, vec![ping]))
    };
    dead_peer_pings().filter_map(detect).collect()
}

/// Finds probing monitors that get no reply from a running peer, although both are in contact with a third monitor.
fn links_from_probes<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let out_of_quorum = || cluster.monitors.iter().filter(|monitor| monitor.out_of_quorum_state().is_some());
    let mon_statuses = || out_of_quorum().filter_map(|monitor| Some((monitor.name, monitor.status_answer()?)));
    let has_reached = |answer: &Answer, name: &str| answer.reached_mons.iter().any(|peer| peer == name);
    let electing_epoch = |answer: &Answer| answer.epoch.filter(|_| answer.state == State::Electing);
    let mut detections = Vec::new();
    for (name, (observation, status)) in mon_statuses().filter(|(_, (_, status))| status.state == State::Probing) {
        let is_unreached =
            |peer: &str| peer != name && status.monmap.member(peer).is_some() && !has_reached(status, peer);
        for (peer, (peer_observation, peer_status)) in mon_statuses().filter(|(peer, _)| is_unreached(peer)) {
            let shares_election = mon_statuses().any(|(third_monitor, (_, third_status))| {
                has_reached(status, third_monitor)
                    && electing_epoch(third_status).is_some()
                    && electing_epoch(third_status) == electing_epoch(peer_status)
            });
            let shares_peer = status.reached_mons.iter().any(|third_monitor| has_reached(peer_status, third_monitor));
            if (shares_election || shares_peer) && !has_reached(peer_status, name) {
                detections.push(link_detection(
                    [name.min(peer), name.max(peer)],
                    Possible,
                    vec![observation, peer_observation],
                ));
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
    let mut cited_evidence = context.matches.iter().flat_map(|(_, detection)| &detection.evidence);
    let has_unlocated_netsplit =
        cited_evidence.any(|line| line.is_netsplit()) && !context.has_found(&[Cause::Netsplit]);
    let detect = |incident: &'a Observation| {
        let [a, b] = &incident.monitors[..] else { return None };
        let includes_both_ends = |observation: &Observation| observation.is_about(a) && observation.is_about(b);
        let mut later_elections = cluster
            .observations
            .iter()
            .filter(|line| matches!(line.fact, Fact::Election(_)) && line.is_after(incident));
        let is_repaired = later_elections.next_back().is_some_and(includes_both_ends)
            || cluster.quorum().is_some_and(|quorum| includes_both_ends(quorum.observation));
        // Lower the confidence if the repeated elections have ended, because one of the two monitors may have been
        // stopped since.
        let confidence = if cluster.verdict.storm_elections.is_empty() { Possible } else { Inferred };
        (has_unlocated_netsplit || !is_repaired).then(|| {
            link_detection([a, b], confidence, vec![incident])
                .with_evidence(cluster.verdict.storm_elections.last().copied())
        })
    };
    cluster
        .observations
        .iter()
        .filter(|line| line.fact == Fact::Incident(Kind::BrokenLink))
        .filter_map(detect)
        .collect()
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
        cluster.verdict.storm_elections.iter().copied().filter(|election| !election.monitors.is_empty()).collect();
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
    let excluded_monitors: Vec<&Monitor<'a>> = cluster.monitors.iter().filter(is_left_out).collect();
    let [monitor] = excluded_monitors[..] else { return Vec::new() };
    let lease_timeout = latest(monitor.messages(&[Message::LeaseTimeout]).into_iter());
    vec![
        link_detection([leader, monitor.name], Possible, vec![last_victory])
            .with_evidence(lease_timeout)
            .with_evidence(monitor.state().map(|(state_evidence, _)| state_evidence)),
    ]
}

/// Whether an election took place while the status output was being collected. If so, the reported quorum has already
/// ended, or one of its members reports that it is out of quorum.
fn spans_election(cluster: &Cluster<'_>) -> bool {
    let mut members = cluster.monitors.iter().filter(|monitor| monitor.in_quorum == Some(true));
    !cluster.verdict.is_current
        || members.any(|monitor| monitor.status_answer().is_some_and(|(_, answer)| !answer.state.in_quorum()))
}

/// Infers a broken link from status output, in which a short-lived quorum excludes one monitor that is electing.
fn links_from_status<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let is_short = |age_secs: u64| age_secs <= MAX_SHORT_QUORUM_SECS;
    let short_lived_quorum = cluster
        .verdict
        .last_quorum
        .as_ref()
        .filter(|quorum| spans_election(cluster) && quorum.age_secs.is_some_and(is_short));
    let detect = |quorum: &crate::input::cluster::QuorumClaim<'a>| {
        let mut excluded_monitors =
            cluster.monitors.iter().filter(|monitor| !quorum.contains(monitor.name) && !monitor.is_stopped());
        let monitor = excluded_monitors.next().filter(|_| excluded_monitors.next().is_none())?;
        let (state_evidence, _) = monitor.out_of_quorum_state().filter(|(_, state)| *state == State::Electing)?;
        // Require a recent epoch: a monitor that triggers the elections lags the quorum's epoch by at most 1.
        let epochs = monitor.status_answer().and_then(|(_, status)| status.epoch).zip(quorum.epoch);
        let has_recent_epoch =
            epochs.is_none_or(|(own_epoch, quorum_epoch)| quorum_epoch.saturating_sub(own_epoch) <= 1);
        has_recent_epoch.then_some(link_detection(
            [quorum.leader?, monitor.name],
            Possible,
            vec![quorum.observation, state_evidence],
        ))
    };
    short_lived_quorum.and_then(detect).into_iter().collect()
}

/// Detects a possible MTU mismatch: small probes get through, but the larger election messages do not.
fn detect_mtu<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (electing_line, _) = monitor.stuck_state().filter(|(_, state)| *state == State::Electing)?;
    let start_line = latest(monitor.messages(&[Message::Started]).into_iter())?;
    let is_first_election =
        (0..=MAX_FIRST_ELECTION_DELAY_US).contains(&electing_line.period?.first.since(start_line.at()?));
    let lacks_peers =
        context.cluster.verdict.state == QuorumState::Lost && context.cluster.monitors.iter().any(Monitor::is_stopped);
    let detection = Detection::for_monitor(monitor, Possible, vec![electing_line, start_line])?;
    (is_first_election && !lacks_peers && monitor.out_of_quorum_state().is_some()).then_some(detection)
}

/// Detects a monitor that has stopped taking part in elections, as after `quorum exit`. Its state is `electing`, but
/// its epoch lags the quorum's; a participant would raise its epoch every few seconds.
fn detect_left_election<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let quorum = context.cluster.quorum().filter(|_| context.cluster.has_quorum())?;
    let (observation, answer) = monitor.status_answer().filter(|_| monitor.in_quorum == Some(false))?;
    let has_older_epoch =
        answer.epoch.zip(quorum.epoch).is_some_and(|(own_epoch, quorum_epoch)| own_epoch < quorum_epoch);
    let detection = Detection::for_monitor(monitor, Possible, vec![observation, quorum.observation])?;
    (answer.state == State::Electing
        && has_older_epoch
        && monitor.stuck_state().is_none_or(|(line, _)| !line.has_detail(&Detail::RepeatedRound)))
    .then_some(detection)
}

/// Detects an outdated monmap. Epoch 0 is ignored, because it is the initial monmap of a new store.
fn detect_stale_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, answer) = monitor.status_answer().filter(|_| monitor.out_of_quorum_state().is_some())?;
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
    let (observation, _) = monitor.out_of_quorum_state().filter(|(_, actual_state)| *actual_state == state)?;
    let detection = Detection::for_monitor(monitor, Possible, vec![observation])
        .filter(|_| cluster.has_quorum() || cluster.quorum().is_some())?;
    Some(
        detection
            .with_evidence(monitor.current_messages(&[Message::LeaseTimeout]))
            .with_evidence(cluster.quorum().map(|quorum| quorum.observation)),
    )
}

fn detect_partition<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_cut_off(context, monitor, State::Electing)?;
    // `quorum exit` looks like a partition. Mention both, unless the input has the monitor's log or the quorum's epoch
    // to tell them apart.
    let may_have_exited_quorum =
        monitor.log_end().is_none() && context.cluster.quorum().is_none_or(|quorum| quorum.epoch.is_none());
    Some(if may_have_exited_quorum { detection.with_likely_cause(Phrase::PartitionOrExitLikely) } else { detection })
}

fn detect_unreachable<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_cut_off(context, monitor, State::Probing)?;
    // If the monitor was only seen probing right after startup, report just that it has not joined. It may be
    // synchronizing, which is not logged.
    let started_at = latest(monitor.messages(&[Message::Started]).into_iter()).and_then(Observation::at);
    if detection.evidence[0]
        .at()
        .zip(started_at)
        .is_some_and(|(seen_at, started_at)| seen_at.since(started_at) <= MAX_FIRST_PROBE_DELAY_US)
    {
        return Some(
            detection.with_title(Phrase::NotJoinedSinceStart).with_likely_cause(Phrase::NotJoinedSinceStartLikely),
        );
    }
    // Suggest a wrong key as a cause only if the monitor's log is missing, because the log would show that error.
    let (causes, likely_cause) = match monitor.log_end() {
        Some(_) => (Phrase::UnreachableCauses, Phrase::UnreachableLikely),
        None => (Phrase::UnreachableOrKeyCauses, Phrase::UnreachableOrKey),
    };
    Some(detection.with("causes", causes).with_likely_cause(likely_cause))
}

/// Detects a majority of monitors that are running without a quorum. Also matches if the input files disagree on
/// whether there is a quorum.
fn detect_no_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let unexplained_monitors = cluster.monitors.iter().filter(|monitor| !context.is_explained(monitor.name));
    let running_monitors: Vec<_> =
        unexplained_monitors.filter_map(|monitor| Some((monitor.name, monitor.out_of_quorum_state()?))).collect();
    let is_majority =
        cluster.monmap_size().is_some_and(|size| running_monitors.len() > size / 2 && running_monitors.len() > 1);
    let has_conflicting_input = !cluster.verdict.conflicts.is_empty();
    let lacks_quorum = has_conflicting_input || cluster.verdict.state == QuorumState::Lost;
    if !is_majority || !lacks_quorum || context.has_found(&[Cause::Mtu, Cause::BrokenLink]) {
        return Vec::new();
    }
    let are_all_probing = running_monitors.iter().all(|(_, (_, state))| *state == State::Probing);
    let (names, evidence) = running_monitors.into_iter().map(|(name, (observation, _))| (name, observation)).unzip();
    let detection = Detection::new(names, Possible, evidence);
    let detection = Detection { title: are_all_probing.then_some(Phrase::NotFoundEachOther), ..detection };
    vec![if has_conflicting_input { detection.with_title(Phrase::NoLeaderDisputed) } else { detection }]
}

fn detect_epoch_rise<'a>(cluster: &Cluster<'a>) -> Option<Detection<'a>> {
    const STEPS: &[Step] = &[step(Phrase::StepWatchEpoch, QUERY_STATUS.commands), READ_LOG];
    let [(from, earlier), (to, later)] = cluster.verdict.epoch_rise?;
    let detection = Detection::new(Vec::new(), Observed, vec![earlier, later]).with_title(Phrase::EpochRose);
    let detection = Detection { severity: Some(Severity::Warning), peers: vec![later.monitors.first()?], ..detection };
    Some(
        detection
            .with_likely_cause(Phrase::EpochRoseLikely)
            .with_steps(STEPS)
            .with("from", from.to_string())
            .with("to", to.to_string()),
    )
}

fn detect_repeated_elections<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let storm_elections = &context.cluster.verdict.storm_elections;
    let (Some(first_election), Some(last_election)) = (storm_elections.first(), storm_elections.last()) else {
        return Vec::from_iter(detect_epoch_rise(context.cluster));
    };
    if context.has_found(&[Cause::BrokenLink, Cause::Netsplit, Cause::CrashLoop]) {
        return Vec::new();
    }
    let members = context.cluster.monitors.iter().map(|monitor| monitor.name).filter(|name| !name.is_empty());
    let detection = Detection::new(Vec::new(), Observed, vec![*last_election, *first_election])
        .with("count", storm_elections.len() as u64);
    vec![Detection { peers: members.collect(), ..detection }]
}
