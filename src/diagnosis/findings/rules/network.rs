//! Rules for monitors that are running but cannot reach each other.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::Answer;

use super::Confidence::{Inferred, Observed, Possible};
use super::steps::{
    CHECK_LOAD, DUMP_SCORES, OK_TO_STOP, QUERY_STATUS, READ_LOG, Step, StepScope, TEST_LINK, TEST_MTU, TEST_PORTS, step,
};
use super::{Confidence, Context, Detection, Detector, FindingRole, Rule, Severity};
use crate::evidence::detail::Detail;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Election, Fact, Message, Observation};
use crate::findings::Cause;
use crate::findings::cluster::Cluster;
use crate::findings::monitor::Monitor;
use crate::findings::quorum::QuorumState;
use crate::phrase;
use crate::shell::Command::{QuorumEnter, ResumeOperator, Start, Stop};

/// The maximum time from a normal start to a monitor's first election.
const MAX_FIRST_ELECTION_DELAY_US: i64 = 60_000_000;
/// The maximum time from a monitor's start to its first probes.
const MAX_FIRST_PROBE_DELAY_US: i64 = 2_000_000;
/// The maximum age of a short-lived quorum. A quorum that ends this soon suggests repeated elections.
const MAX_SHORT_QUORUM_SECS: u64 = 10;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::BrokenLink,
        phrase::BrokenLink,
        Detector::Cluster(detect_broken_link),
        &[
            TEST_LINK,
            DUMP_SCORES,
            OK_TO_STOP,
            step(phrase::StepStopOneEnd, &[Stop]).with_scope(StepScope::LastMonitor),
            step(phrase::StepStartAfterFix, &[Start, ResumeOperator]).with_scope(StepScope::LastMonitor),
        ],
    )
    .explains(&[Kind::BrokenLink, Kind::LeftOut])
    .with_likely_cause(phrase::BrokenLinkLikely),
    Rule::new(Cause::Mtu, phrase::Mtu, Detector::Monitor(detect_mtu), &[TEST_MTU, TEST_PORTS])
        .explains(&[Kind::CutOff, Kind::Outside, Kind::LeftOut])
        .with_likely_cause(phrase::MtuLikely),
    Rule::new(
        Cause::LeftElection,
        phrase::LeftElection,
        Detector::Monitor(detect_left_election),
        &[step(phrase::StepNotParticipating, READ_LOG.commands), step(phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .with_likely_cause(phrase::LeftElectionLikely),
    Rule::new(Cause::StaleMonmap, phrase::StaleMonmap, Detector::Monitor(detect_stale_monmap), &[READ_LOG, TEST_PORTS])
        .with_likely_cause(phrase::StaleMonmapLikely),
    Rule::new(Cause::Partition, phrase::Partition, Detector::Monitor(detect_partition), &[TEST_PORTS, TEST_MTU])
        .explains(&[Kind::CutOff, Kind::Outside])
        .plural_title(phrase::PartitionPlural)
        .with_likely_cause(phrase::PartitionLikely),
    Rule::new(
        Cause::Unreachable,
        phrase::Unreachable,
        Detector::Monitor(detect_unreachable),
        &[TEST_PORTS, step(phrase::StepKeyErrors, READ_LOG.commands)],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .plural_title(phrase::UnreachablePlural),
    Rule::new(
        Cause::NoLeader,
        phrase::NoLeader,
        Detector::Cluster(detect_no_leader),
        &[READ_LOG, DUMP_SCORES, TEST_PORTS, TEST_MTU],
    )
    .with_likely_cause(phrase::NoLeaderLikely)
    .explains(&[Kind::NoMajority, Kind::Outside]),
    Rule::new(
        Cause::RepeatedElections,
        phrase::RepeatedElections,
        Detector::Cluster(detect_repeated_elections),
        &[DUMP_SCORES, QUERY_STATUS, CHECK_LOAD],
    )
    .explains(&[Kind::Elections])
    .with_likely_cause(phrase::RepeatedElectionsLikely)
    .role(FindingRole::Remark),
];

fn detect_broken_link<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    // The most reliable sources come first.
    let candidate_groups = [
        links_from_pings(cluster),
        links_from_timeline(context),
        links_from_probes(cluster),
        Vec::from_iter(link_from_storm(cluster)),
        Vec::from_iter(link_from_status(cluster)),
    ];
    let is_explained = |name: &str| context.is_explained(name) || context.has_found_for(name, &[Cause::Netsplit]);

    let mut detections: Vec<Detection<'a>> = Vec::new();
    for mut candidates in candidate_groups {
        // Guess at a link only if no better source has found one.
        if !detections.is_empty() {
            candidates.retain(|candidate| candidate.confidence != Possible);
        }
        for mut candidate in candidates {
            let ends = &candidate.monitors;
            let is_duplicate = detections.iter().any(|known| known.monitors.iter().all(|name| ends.contains(name)));
            if is_duplicate || ends.iter().any(|name| is_explained(name)) {
                continue;
            }
            // The rule's own likely cause describes repeated elections.
            if cluster.verdict.storm_elections.is_empty() {
                candidate.likely_cause = Some(phrase::LinkFaultLikely);
            }
            detections.push(candidate);
        }
    }
    detections
}

fn link_detection<'a>(ends: [&'a str; 2], confidence: Confidence, evidence: Vec<&'a Observation>) -> Detection<'a> {
    let detection = Detection::new(ends.into(), confidence, evidence);
    if confidence == Possible { detection.with_title(phrase::BrokenLinkSuspected) } else { detection }
}

/// Finds pairs of monitors that report each other as dead, although pings show that both are running.
fn links_from_pings<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let failed_pings =
        || cluster.observations.iter().filter(|line| matches!(line.fact, Fact::Ping { is_alive: false, .. }));

    let mut detections = Vec::new();
    for ping in failed_pings() {
        let Some(from) = ping.reporter.as_deref() else { continue };
        let to = ping.monitors[0].as_str();
        let is_mutual = failed_pings().any(|reverse| reverse.reporter.as_deref() == Some(to) && reverse.is_about(from));
        // `from < to` reports each pair only once.
        if from < to && is_mutual && pings_show_running(cluster, from) && pings_show_running(cluster, to) {
            detections.push(link_detection([from, to], Observed, vec![ping]));
        }
    }
    detections
}

/// Whether the monitor has itself reported the result of a ping, or has answered one.
fn pings_show_running(cluster: &Cluster<'_>, name: &str) -> bool {
    cluster.observations.iter().any(|ping| {
        let Fact::Ping { is_alive, is_firsthand: true } = ping.fact else { return false };
        ping.reporter.as_deref() == Some(name) || (is_alive && ping.is_about(name))
    })
}

/// A running monitor that is out of quorum, and its `mon_status` output.
struct Outsider<'a> {
    name: &'a str,
    observation: &'a Observation,
    answer: &'a Answer,
}

impl<'a> Outsider<'a> {
    fn from_monitor(monitor: &Monitor<'a>) -> Option<Self> {
        let (observation, answer) = monitor.status_answer()?;
        monitor.out_of_quorum_state().is_some().then_some(Self { name: monitor.name, observation, answer })
    }

    fn has_reached(&self, name: &str) -> bool {
        self.answer.reached_mons.iter().any(|peer| peer == name)
    }

    /// Whether `peer` is another member of this monitor's monmap, and neither has reached the other.
    fn is_cut_off_from(&self, peer: &Self) -> bool {
        peer.name != self.name
            && self.answer.monmap.member(peer.name).is_some()
            && !self.has_reached(peer.name)
            && !peer.has_reached(self.name)
    }

    fn is_electing_with(&self, other: &Self) -> bool {
        self.answer.state == State::Electing
            && other.answer.state == State::Electing
            && self.answer.epoch.is_some()
            && self.answer.epoch == other.answer.epoch
    }
}

/// Finds probing monitors that get no reply from a running peer, although both are in contact with a third monitor.
fn links_from_probes<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let outsiders: Vec<_> = cluster.monitors.iter().filter_map(Outsider::from_monitor).collect();

    let mut detections = Vec::new();
    for prober in outsiders.iter().filter(|outsider| outsider.answer.state == State::Probing) {
        for peer in outsiders.iter().filter(|peer| prober.is_cut_off_from(peer)) {
            let shares_election =
                outsiders.iter().any(|third| prober.has_reached(third.name) && third.is_electing_with(peer));
            let shares_peer = prober.answer.reached_mons.iter().any(|third| peer.has_reached(third));
            if shares_election || shares_peer {
                let ends = [prober.name.min(peer.name), prober.name.max(peer.name)];
                detections.push(link_detection(ends, Possible, vec![prober.observation, peer.observation]));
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

    // Lower the confidence if the repeated elections have ended, because one of the two monitors may have been stopped
    // since.
    let storm_election = cluster.verdict.storm_elections.last().copied();
    let confidence = if storm_election.is_some() { Inferred } else { Possible };

    let mut detections = Vec::new();
    for incident in cluster.observations.iter().filter(|line| line.fact == Fact::Incident(Kind::BrokenLink)) {
        let [a, b] = &incident.monitors[..] else { continue };
        if has_unlocated_netsplit || !looks_repaired(cluster, incident) {
            detections.push(link_detection([a, b], confidence, vec![incident]).with_evidence(storm_election));
        }
    }
    detections
}

/// Whether the current quorum, or the last election since `incident`, includes both ends of the broken link.
fn looks_repaired(cluster: &Cluster<'_>, incident: &Observation) -> bool {
    let includes_both_ends = |quorum: &Observation| incident.monitors.iter().all(|end| quorum.is_about(end));
    let last_election =
        cluster.observations.iter().rfind(|line| matches!(line.fact, Fact::Election(_)) && line.is_after(incident));
    last_election.is_some_and(includes_both_ends)
        || cluster.quorum().is_some_and(|quorum| includes_both_ends(quorum.observation))
}

fn election_winner(election: &Observation) -> Option<&str> {
    match &election.fact {
        Fact::Election(Election { leader, .. }) => leader.as_deref(),
        _ => None,
    }
}

/// Infers a broken link from an election storm. A monitor that is left out but keeps causing elections reaches some
/// members, but probably not the leader.
fn link_from_storm<'a>(cluster: &Cluster<'a>) -> Option<Detection<'a>> {
    let storm_elections = &cluster.verdict.storm_elections;
    let last_victory = *storm_elections.iter().rfind(|election| !election.monitors.is_empty())?;
    let leader = election_winner(last_victory)?;

    let is_left_out = |monitor: &&Monitor<'a>| {
        !monitor.name.is_empty()
            && cluster.is_member(monitor.name) != Some(false)
            && !monitor.is_stopped()
            && storm_elections.iter().all(|election| !election.is_about(monitor.name))
    };
    let excluded_monitors: Vec<&Monitor<'a>> = cluster.monitors.iter().filter(is_left_out).collect();
    let [monitor] = excluded_monitors[..] else { return None };

    let detection = link_detection([leader, monitor.name], Possible, vec![last_victory])
        .dated_by(storm_elections.clone())
        .with_evidence(monitor.last_message(&[Message::LeaseTimeout]))
        .with_evidence(monitor.state().map(|(state_evidence, _)| state_evidence));
    Some(detection)
}

/// Whether an election took place while the status output was being collected. If so, the reported quorum has already
/// ended, or one of its members reports that it is out of quorum.
fn spans_election(cluster: &Cluster<'_>) -> bool {
    let mut members = cluster.monitors.iter().filter(|monitor| monitor.in_quorum == Some(true));
    !cluster.verdict.is_current
        || members.any(|monitor| monitor.status_answer().is_some_and(|(_, answer)| !answer.state.in_quorum()))
}

/// Infers a broken link from status output, in which a short-lived quorum excludes one monitor that is electing.
fn link_from_status<'a>(cluster: &Cluster<'a>) -> Option<Detection<'a>> {
    let quorum = cluster.verdict.last_quorum.as_ref()?;
    if quorum.age_secs? > MAX_SHORT_QUORUM_SECS || !spans_election(cluster) {
        return None;
    }

    let excluded_monitors: Vec<_> =
        cluster.monitors.iter().filter(|monitor| !quorum.contains(monitor.name) && !monitor.is_stopped()).collect();
    let [monitor] = excluded_monitors[..] else { return None };
    let (state_evidence, State::Electing) = monitor.out_of_quorum_state()? else { return None };

    // Require a recent epoch: a monitor that triggers the elections lags the quorum's epoch by at most 1.
    let own_epoch = monitor.status_answer().and_then(|(_, answer)| answer.epoch);
    if let (Some(own_epoch), Some(quorum_epoch)) = (own_epoch, quorum.epoch)
        && quorum_epoch.saturating_sub(own_epoch) > 1
    {
        return None;
    }
    Some(link_detection([quorum.leader?, monitor.name], Possible, vec![quorum.observation, state_evidence]))
}

/// Detects a possible MTU mismatch: small probes get through, but the larger election messages do not.
fn detect_mtu<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let (electing_line, State::Electing) = monitor.stuck_state()? else { return None };
    let start_line = monitor.last_message(&[Message::Started])?;

    // An election soon after the start shows that the probes got through.
    let election_delay_us = electing_line.period?.first.since(start_line.at()?);
    let is_first_election = (0..=MAX_FIRST_ELECTION_DELAY_US).contains(&election_delay_us);
    // An election also fails if too many of the peers are stopped.
    let lacks_peers = cluster.verdict.state == QuorumState::Lost && cluster.monitors.iter().any(Monitor::is_stopped);
    if !is_first_election || lacks_peers || monitor.out_of_quorum_state().is_none() {
        return None;
    }
    Some(Detection::for_monitor(monitor, Possible, vec![electing_line])?.with_evidence([start_line]))
}

/// Detects a monitor that has stopped taking part in elections, as after `quorum exit`. Its state is `electing`, but
/// its epoch lags the quorum's; a participant would raise its epoch every few seconds.
fn detect_left_election<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let quorum = context.cluster.shown_quorum()?;
    let (observation, answer) = monitor.status_answer()?;
    if monitor.in_quorum != Some(false) || answer.state != State::Electing {
        return None;
    }

    let has_older_epoch = answer.epoch? < quorum.epoch?;
    let is_repeating_rounds = monitor.stuck_state().is_some_and(|(line, _)| line.has_detail(&Detail::RepeatedRound));
    if !has_older_epoch || is_repeating_rounds {
        return None;
    }
    Some(Detection::for_monitor(monitor, Possible, vec![observation])?.with_evidence([quorum.observation]))
}

/// Detects an outdated monmap. Epoch 0 is ignored, because it is the initial monmap of a new store.
fn detect_stale_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, answer) = monitor.status_answer()?;
    let own_epoch = answer.monmap.epoch?;
    let newest_epoch = context.cluster.monmap?.epoch?;
    if own_epoch == 0 || own_epoch >= newest_epoch || monitor.out_of_quorum_state().is_none() {
        return None;
    }

    let detection = Detection::for_monitor(monitor, Observed, vec![observation])?;
    Some(detection.with("own", own_epoch).with("newest", newest_epoch))
}

/// Detects a monitor that is in `state` and out of quorum, while other monitors report a quorum.
fn detect_cut_off<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>, state: State) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let (observation, actual_state) = monitor.out_of_quorum_state()?;
    let is_quorum_reported = cluster.has_quorum() || cluster.quorum().is_some();
    if actual_state != state || !is_quorum_reported {
        return None;
    }

    let lease_timeouts = monitor.current_messages(&[Message::LeaseTimeout]);
    let detection = Detection::for_monitor(monitor, Possible, vec![observation])?
        .with_evidence(lease_timeouts.clone())
        .with_evidence(cluster.quorum().map(|quorum| quorum.observation));
    Some(if observation.period.is_some() { detection } else { detection.dated_by(lease_timeouts) })
}

fn detect_partition<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_cut_off(context, monitor, State::Electing)?;

    // `quorum exit` looks like a partition. Mention both, unless the input has the monitor's log or the quorum's epoch
    // to tell them apart.
    let may_have_exited_quorum =
        monitor.log_end().is_none() && context.cluster.quorum().is_none_or(|quorum| quorum.epoch.is_none());
    Some(if may_have_exited_quorum { detection.with_likely_cause(phrase::PartitionOrExitLikely) } else { detection })
}

fn detect_unreachable<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = detect_cut_off(context, monitor, State::Probing)?;

    // If the monitor was only seen probing right after startup, report just that it has not joined. It may be
    // synchronizing, which is not logged.
    if let Some(started_at) = monitor.last_message(&[Message::Started]).and_then(Observation::at)
        && let Some(seen_at) = detection.evidence[0].at()
        && seen_at.since(started_at) <= MAX_FIRST_PROBE_DELAY_US
    {
        let detection = detection.with_title(phrase::NotJoinedSinceStart);
        return Some(detection.with_likely_cause(phrase::NotJoinedSinceStartLikely));
    }

    // Suggest a wrong key as a cause only if the monitor's log is missing, because the log would show that error.
    let (causes, likely_cause) = match monitor.log_end() {
        Some(_) => (phrase::UnreachableCauses, phrase::UnreachableLikely),
        None => (phrase::UnreachableOrKeyCauses, phrase::UnreachableOrKey),
    };
    Some(detection.with("causes", causes).with_likely_cause(likely_cause))
}

/// Detects a majority of monitors that are running without a quorum. Also matches if the input files disagree on
/// whether there is a quorum.
fn detect_no_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let has_conflicting_input = !cluster.verdict.conflicts.is_empty();
    let lacks_quorum = has_conflicting_input || cluster.verdict.state == QuorumState::Lost;
    if !lacks_quorum || context.has_found(&[Cause::Mtu, Cause::BrokenLink]) {
        return Vec::new();
    }

    let mut names = Vec::new();
    let mut evidence = Vec::new();
    let mut are_all_probing = true;
    for monitor in context.unexplained_monitors() {
        let Some((state_evidence, state)) = monitor.out_of_quorum_state() else { continue };
        names.push(monitor.name);
        evidence.push(state_evidence);
        are_all_probing &= state == State::Probing;
    }
    let is_majority = names.len() > 1 && cluster.monmap_size().is_some_and(|size| names.len() > size / 2);
    if !is_majority {
        return Vec::new();
    }

    let mut detection = Detection::new(names, Possible, evidence);
    if has_conflicting_input {
        detection.title = Some(phrase::NoLeaderDisputed);
    } else if are_all_probing {
        detection.title = Some(phrase::NotFoundEachOther);
    }
    vec![detection]
}

fn detect_epoch_rise<'a>(cluster: &Cluster<'a>) -> Option<Detection<'a>> {
    const STEPS: &[Step] = &[step(phrase::StepWatchEpoch, QUERY_STATUS.commands), READ_LOG];
    let [(from, earlier), (to, later)] = cluster.verdict.epoch_rise?;

    let detection = Detection::new(Vec::new(), Observed, vec![earlier, later])
        .with_title(phrase::EpochRose)
        .with_severity(Severity::Warning)
        .with_peers(vec![later.monitors.first()?])
        .with_likely_cause(phrase::EpochRoseLikely)
        .with_steps(STEPS)
        .with("from", from.to_string())
        .with("to", to.to_string());
    Some(detection)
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
    vec![detection.with_peers(members.collect())]
}
