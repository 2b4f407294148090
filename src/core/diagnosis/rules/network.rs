//! Rules for monitors that are running but cannot reach each other.

use super::Confidence::{Inferred, Observed, Possible};
use super::steps::{ASK, LINK, LOAD, MTU, OK_TO_STOP, PORTS, READ_LOG, SCORES, Scope, step};
use super::{Confidence, Context, Detect, Detection, Role, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::{Monitor, latest};
use crate::diagnosis::quorum::QuorumState;
use crate::input::logs::Kind;
use crate::input::observation::{Answer, Election, Fact, Message, Observation};
use crate::mon::State;
use crate::shell::Command::{QuorumEnter, ResumeOperator, Start, Stop};
use crate::text::{Phrase, Strings};

/// A monitor that starts normally joins its first election within this time.
const MAX_JOIN_US: i64 = 60_000_000;
/// A monitor sends its first probes within this time.
const MAX_STARTUP_US: i64 = 2_000_000;
/// A quorum that is younger than this and has already ended suggests repeated elections.
const MAX_SHORT_QUORUM_SECS: u64 = 10;

pub(super) const RULES: &[Rule] = &[
    Rule::new(
        Cause::BrokenLink,
        Phrase::BrokenLink,
        Detect::Cluster(broken_link),
        &[
            LINK,
            SCORES,
            OK_TO_STOP,
            step(Phrase::StepStopOneEnd, &[Stop]).on(Scope::Last),
            step(Strings::StepStartAfterFix, &[Start, ResumeOperator]).on(Scope::Last),
        ],
    )
    .explains(&[Kind::BrokenLink, Kind::LeftOut])
    .likely(Phrase::BrokenLinkLikely),
    Rule::new(Cause::Mtu, Phrase::Mtu, Detect::Monitor(mtu), &[MTU, PORTS])
        .explains(&[Kind::CutOff, Kind::Outside, Kind::LeftOut])
        .likely(Phrase::MtuLikely),
    Rule::new(
        Cause::LeftElection,
        Phrase::LeftElection,
        Detect::Monitor(left_election),
        &[step(Phrase::StepNotParticipating, READ_LOG.commands), step(Phrase::StepQuorumEnter, &[QuorumEnter])],
    )
    .likely(Phrase::LeftElectionLikely),
    Rule::new(Cause::StaleMonmap, Phrase::StaleMonmap, Detect::Monitor(stale_monmap), &[READ_LOG, PORTS])
        .likely(Phrase::StaleMonmapLikely),
    Rule::new(Cause::Partition, Phrase::Partition, Detect::Monitor(partition), &[PORTS, MTU])
        .explains(&[Kind::CutOff, Kind::Outside])
        .plural(Phrase::PartitionPlural)
        .likely(Phrase::PartitionLikely),
    Rule::new(
        Cause::Unreachable,
        Phrase::Unreachable,
        Detect::Monitor(unreachable),
        &[PORTS, step(Phrase::StepKeyErrors, READ_LOG.commands)],
    )
    .explains(&[Kind::CutOff, Kind::Outside])
    .plural(Phrase::UnreachablePlural),
    Rule::new(Cause::NoLeader, Phrase::NoLeader, Detect::Cluster(no_leader), &[SCORES, PORTS, MTU])
        .explains(&[Kind::NoMajority, Kind::Outside]),
    Rule::new(
        Cause::RepeatedElections,
        Phrase::RepeatedElections,
        Detect::Cluster(repeated_elections),
        &[SCORES, ASK, LOAD],
    )
    .explains(&[Kind::Elections])
    .likely(Phrase::RepeatedElectionsLikely)
    .role(Role::Remark),
];

fn broken_link<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let mut found: Vec<Detection<'a>> = Vec::new();
    let is_open = |name: &&str| !context.is_explained(name) && !context.has_found_for(name, &[Cause::Netsplit]);
    for source in [by_pings(cluster), by_timeline(context), by_probes(cluster), by_storm(cluster), by_status(cluster)] {
        let has_better = !found.is_empty();
        for detection in source.into_iter().filter(|it| it.confidence != Possible || !has_better) {
            let is_known = found.iter().any(|known| known.monitors.iter().all(|it| detection.monitors.contains(it)));
            if detection.monitors.iter().all(is_open) && !is_known {
                let likely = cluster.verdict.storm.is_empty().then_some(Strings::LinkFaultLikely);
                found.push(Detection { likely, ..detection });
            }
        }
    }
    found
}

fn link<'a>(ends: [&'a str; 2], confidence: Confidence, evidence: Vec<&'a Observation>) -> Detection<'a> {
    let detection = Detection::about(ends.into(), confidence, evidence);
    if confidence == Possible { detection.titled(Phrase::BrokenLinkSuspected) } else { detection }
}

/// Finds pairs of monitors that report each other as dead, although pings show that both are running.
fn by_pings<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let pings = || cluster.all.iter().filter(|it| matches!(it.fact, Fact::Ping { .. }));
    let dead = || pings().filter(|it| matches!(it.fact, Fact::Ping { is_alive: false, .. }));
    let is_running = |name: &str| {
        pings().any(|it| match it.fact {
            Fact::Ping { is_alive, is_firsthand: true } => {
                it.reporter.as_deref() == Some(name) || is_alive && it.is_about(name)
            }
            _ => false,
        })
    };
    let detect = |ping: &'a Observation| {
        let (from, to) = (ping.reporter.as_deref()?, ping.monitors[0].as_str());
        let is_mutual = dead().any(|back| back.reporter.as_deref() == Some(to) && back.is_about(from));
        (from < to && is_mutual && is_running(from) && is_running(to)).then(|| link([from, to], Observed, vec![ping]))
    };
    dead().filter_map(detect).collect()
}

/// Finds probing monitors that get no reply from a running peer, although both are in contact with a third monitor.
fn by_probes<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let outside = || cluster.monitors.iter().filter(|it| it.outside_state().is_some());
    let answers = || outside().filter_map(|it| Some((it.name, it.answer()?)));
    let has_reached = |answer: &Answer, name: &str| answer.reached.iter().any(|it| it == name);
    let election = |answer: &Answer| answer.epoch.filter(|_| answer.state == State::Electing);
    let mut found = Vec::new();
    for (name, (observation, own)) in answers().filter(|(_, (_, own))| own.state == State::Probing) {
        let is_missed = |peer: &str| peer != name && own.monmap.member(peer).is_some() && !has_reached(own, peer);
        for (peer, (reply, theirs)) in answers().filter(|(peer, _)| is_missed(peer)) {
            let shares_election = answers().any(|(third, (_, its))| {
                has_reached(own, third) && election(its).is_some() && election(its) == election(theirs)
            });
            let shares_peer = own.reached.iter().any(|third| has_reached(theirs, third));
            if (shares_election || shares_peer) && !has_reached(theirs, name) {
                found.push(link([name.min(peer), name.max(peer)], Possible, vec![observation, reply]));
            }
        }
    }
    found
}

fn by_timeline<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    // Under the connectivity strategy, both ends of a broken link can be in the quorum.
    let mut cited = context.found.iter().flat_map(|(_, it)| &it.evidence);
    let has_unnamed_split = cited.any(|it| it.is_netsplit()) && !context.has_found(&[Cause::Netsplit]);
    let detect = |incident: &'a Observation| {
        let [one, other] = &incident.monitors[..] else { return None };
        let is_together = |it: &Observation| it.is_about(one) && it.is_about(other);
        let mut later = cluster.all.iter().filter(|it| matches!(it.fact, Fact::Election(_)) && it.is_after(incident));
        let is_repaired = later.next_back().is_some_and(is_together)
            || cluster.quorum().is_some_and(|it| is_together(it.observation));
        // Once the elections have stopped, one end may have been stopped too.
        let confidence = if cluster.verdict.storm.is_empty() { Possible } else { Inferred };
        (has_unnamed_split || !is_repaired)
            .then(|| link([one, other], confidence, vec![incident]).citing(cluster.verdict.storm.last().copied()))
    };
    cluster.all.iter().filter(|it| it.fact == Fact::Incident(Kind::BrokenLink)).filter_map(detect).collect()
}

fn leader(election: &Observation) -> Option<&str> {
    match &election.fact {
        Fact::Election(Election { leader, .. }) => leader.as_deref(),
        _ => None,
    }
}

/// Infers a broken link from an election storm. A monitor that is left out but keeps causing elections reaches some
/// members, but probably not the leader.
fn by_storm<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let won: Vec<&Observation> = cluster.verdict.storm.iter().copied().filter(|it| !it.monitors.is_empty()).collect();
    let Some((last, leader)) = won.last().and_then(|last| Some((*last, leader(last)?))) else { return Vec::new() };
    let is_left_out = |it: &&Monitor<'a>| {
        !it.name.is_empty()
            && cluster.is_member(it.name) != Some(false)
            && !it.is_stopped()
            && won.iter().all(|won| !won.is_about(it.name))
    };
    let left_out: Vec<&Monitor<'a>> = cluster.monitors.iter().filter(is_left_out).collect();
    let [monitor] = left_out[..] else { return Vec::new() };
    let timeout = latest(monitor.messages(&[Message::LeaseTimeout]).into_iter());
    vec![
        link([leader, monitor.name], Possible, vec![last])
            .citing(timeout)
            .citing(monitor.state().map(|(seen, _)| seen)),
    ]
}

/// Whether the status output was collected across an election: the quorum has ended, or a member had yet to join it.
fn spans_election(cluster: &Cluster<'_>) -> bool {
    let mut members = cluster.monitors.iter().filter(|it| it.in_quorum == Some(true));
    !cluster.verdict.is_current || members.any(|it| it.answer().is_some_and(|(_, answer)| !answer.state.in_quorum()))
}

/// Infers a broken link from status output, in which a short-lived quorum excludes one monitor that is electing.
fn by_status<'a>(cluster: &Cluster<'a>) -> Vec<Detection<'a>> {
    let is_short = |age: u64| age <= MAX_SHORT_QUORUM_SECS;
    let unstable =
        cluster.verdict.last.as_ref().filter(|it| spans_election(cluster) && it.age_secs.is_some_and(is_short));
    let detect = |quorum: &crate::diagnosis::quorum::Claim<'a>| {
        let mut left_out = cluster.monitors.iter().filter(|it| !quorum.contains(it.name) && !it.is_stopped());
        let monitor = left_out.next().filter(|_| left_out.next().is_none())?;
        let (answer, _) = monitor.outside_state().filter(|(_, state)| *state == State::Electing)?;
        // A monitor that causes the elections is at most one election behind.
        let epochs = monitor.answer().and_then(|(_, own)| own.epoch).zip(quorum.epoch);
        let keeps_up = epochs.is_none_or(|(own, theirs)| theirs.saturating_sub(own) <= 1);
        keeps_up.then_some(link([quorum.leader?, monitor.name], Possible, vec![quorum.observation, answer]))
    };
    unstable.and_then(detect).into_iter().collect()
}

/// Detects a possible MTU mismatch: small probes get through, but the larger election messages do not.
fn mtu<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (electing, _) = monitor.stuck_state().filter(|(_, state)| *state == State::Electing)?;
    let start = latest(monitor.messages(&[Message::Started]).into_iter())?;
    let is_first_election = (0..=MAX_JOIN_US).contains(&electing.period?.first.since(start.at()?));
    let lacks_peers =
        context.cluster.verdict.state == QuorumState::Lost && context.cluster.monitors.iter().any(Monitor::is_stopped);
    let detection = Detection::of(monitor, Possible, vec![electing, start])?;
    (is_first_election && !lacks_peers && monitor.outside_state().is_some()).then_some(detection)
}

/// Detects a monitor that is electing but whose epoch lags. A participating monitor raises its epoch every few seconds.
fn left_election<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let quorum = context.cluster.quorum().filter(|_| context.cluster.has_quorum())?;
    let (observation, answer) = monitor.answer().filter(|_| monitor.in_quorum == Some(false))?;
    let is_behind = answer.epoch.zip(quorum.epoch).is_some_and(|(own, theirs)| own < theirs);
    let detection = Detection::of(monitor, Possible, vec![observation, quorum.observation])?;
    (answer.state == State::Electing
        && is_behind
        && monitor.stuck_state().is_none_or(|(it, _)| !it.source.text.contains("bumping")))
    .then_some(detection)
}

/// Detects an outdated monmap. Epoch 0 is ignored, because it is the initial monmap of a new store.
fn stale_monmap<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let (observation, answer) = monitor.answer().filter(|_| monitor.outside_state().is_some())?;
    let (own, newest) =
        answer.monmap.epoch.zip(context.cluster.monmap?.epoch).filter(|(own, newest)| (1..*newest).contains(own))?;
    Some(Detection::of(monitor, Observed, vec![observation])?.with("own", own).with("newest", newest))
}

fn cut_off<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>, state: State) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let (observation, _) = monitor.outside_state().filter(|(_, own)| *own == state)?;
    let detection = Detection::of(monitor, Possible, vec![observation])
        .filter(|_| cluster.has_quorum() || cluster.quorum().is_some())?;
    Some(detection.citing(monitor.current(&[Message::LeaseTimeout])).citing(cluster.quorum().map(|it| it.observation)))
}

fn partition<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = cut_off(context, monitor, State::Electing)?;
    // Only the monitor's log or the quorum's election epoch can rule out `quorum exit`.
    let may_have_left = monitor.log_end().is_none() && context.cluster.quorum().is_none_or(|it| it.epoch.is_none());
    Some(if may_have_left { detection.because(Strings::PartitionOrExitLikely) } else { detection })
}

fn unreachable<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = cut_off(context, monitor, State::Probing)?;
    // A monitor logs that it is probing when it starts, but not that it goes on to synchronize.
    let start = latest(monitor.messages(&[Message::Started]).into_iter()).and_then(Observation::at);
    if detection.evidence[0].at().zip(start).is_some_and(|(seen, start)| seen.since(start) <= MAX_STARTUP_US) {
        return Some(detection.titled(Strings::NotJoinedSinceStart).because(Strings::NotJoinedSinceStartLikely));
    }
    // A wrong key would appear in the monitor's log.
    let (causes, likely) = match monitor.log_end() {
        Some(_) => (Phrase::UnreachableCauses, Phrase::UnreachableLikely),
        None => (Phrase::UnreachableOrKeyCauses, Phrase::UnreachableOrKey),
    };
    Some(detection.with("causes", causes).because(likely))
}

/// Detects that a majority is running but has no quorum, or that the files disagree about it.
fn no_leader<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    let open = cluster.monitors.iter().filter(|it| !context.is_explained(it.name));
    let running: Vec<_> = open.filter_map(|it| Some((it.name, it.outside_state()?))).collect();
    let is_majority = cluster.size().is_some_and(|size| running.len() > size / 2 && running.len() > 1);
    let is_disputed = !cluster.verdict.conflicts.is_empty();
    let lacks_quorum = is_disputed || cluster.verdict.state == QuorumState::Lost;
    if !is_majority || !lacks_quorum || context.has_found(&[Cause::Mtu, Cause::BrokenLink]) {
        return Vec::new();
    }
    let is_probing = running.iter().all(|(_, (_, state))| *state == State::Probing);
    let (names, evidence) = running.into_iter().map(|(name, (observation, _))| (name, observation)).unzip();
    let detection = Detection::about(names, Possible, evidence);
    let detection = if is_probing {
        detection.titled(Phrase::NoLeaderProbing).because(Phrase::UnreachableOrKey)
    } else {
        detection.because(Phrase::NoLeaderLikely)
    };
    vec![if is_disputed { detection.titled(Strings::NoLeaderDisputed) } else { detection }]
}

fn repeated_elections<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let storm = &context.cluster.verdict.storm;
    let (Some(first), Some(last)) = (storm.first(), storm.last()) else { return Vec::new() };
    if context.has_found(&[Cause::BrokenLink, Cause::Netsplit, Cause::CrashLoop]) {
        return Vec::new();
    }
    let members = context.cluster.monitors.iter().map(|it| it.name).filter(|name| !name.is_empty());
    let detection = Detection::about(Vec::new(), Observed, vec![*last, *first]).with("count", storm.len() as u64);
    vec![Detection { peers: members.collect(), ..detection }]
}
