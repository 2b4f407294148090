//! Monitors that are down or hung, and those for which no other rule has an explanation.

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{ASK, ASK_PEERS, JOURNAL, LOAD, OK_TO_STOP, PORTS, READ_LOG, SERVICE, START, Scope, TRIAGE, step};
use super::{Context, Detect, Detection, Rule};
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::monitor::{Monitor, latest};
use crate::diagnosis::wording::names;
use crate::diagnosis::{Cause, QuorumState};
use crate::input::detail::Detail;
use crate::input::logs::Kind;
use crate::input::observation::{Fact, Message, Observation};
use crate::mon::State;
use crate::shell::Command::{ClusterStatus, ProcessState, Restart, ServiceStatus, Start, TestPorts};
use crate::text::{Phrase, Strings};

const START_IF_DOWN: super::Step = step(Phrase::StepStartIfDown, &[Start]);

pub(super) const DOWN: &[Rule] = &[
    Rule::new(Cause::Stopped, Phrase::Stopped, Detect::Monitor(stopped), &[SERVICE, READ_LOG, START])
        .explains(&[Kind::Shutdown, Kind::Stop, Kind::Lost])
        .plural(Phrase::StoppedPlural),
    Rule::new(
        Cause::Hung,
        Phrase::Hung,
        Detect::Monitor(hung),
        &[
            step(Phrase::StepHung, &[ProcessState]),
            LOAD,
            OK_TO_STOP.on(Scope::Monitors),
            step(Phrase::StepRestartHung, &[Restart]),
        ],
    )
    .explains(&[Kind::Lost, Kind::Freeze])
    .plural(Phrase::HungPlural)
    .likely(Phrase::HungLikely),
];

pub(super) const UNEXPLAINED: &[Rule] = &[
    Rule::new(
        Cause::Isolated,
        Phrase::Isolated,
        Detect::Cluster(isolated),
        &[ASK_PEERS, step(Phrase::StepPeerPorts, &[TestPorts]).on(Scope::Peers), START_IF_DOWN.on(Scope::Peers)],
    )
    .explains(&[Kind::NoMajority, Kind::Outside])
    .likely(Phrase::IsolatedLikely),
    Rule::new(Cause::Absent, Phrase::Absent, Detect::Monitor(absent), &[TRIAGE, SERVICE, READ_LOG, START_IF_DOWN])
        .explains(&[Kind::Lost, Kind::Stop])
        .plural(Phrase::AbsentPlural),
    Rule::new(Cause::Unresponsive, Phrase::Unresponsive, Detect::Monitor(unresponsive), &[TRIAGE]),
    Rule::new(
        Cause::AbsentUnnamed,
        Phrase::AbsentUnnamed,
        Detect::Cluster(absent_unnamed),
        &[step(Phrase::StepWhoIsDown, &[ClusterStatus])],
    ),
    Rule::new(
        Cause::Disagreement,
        Phrase::Disagreement,
        Detect::Monitor(disagreement),
        &[step(Phrase::StepAskAgain, &[ServiceStatus]), ASK],
    )
    .severity(Warning),
];

fn stopped<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let evidence = monitor.stop_evidence();
    // Standard error repeats a named monitor's fatal error without the name.
    let is_repetition = |it: &&Observation| matches!(it.fact, Fact::Message(kind, _) if context.is_cited(kind));
    if monitor.in_quorum == Some(true) || monitor.name.is_empty() && evidence.iter().any(is_repetition) {
        return None;
    }
    let missing = monitor.messages(&[Message::SocketMissing]);
    let has = |kind: Message| evidence.iter().any(|it| it.is(kind));
    if evidence.is_empty() {
        // The same error appears on the wrong host, or with the wrong name.
        let is_alive = monitor.answer().is_some() || monitor.stuck_state().is_some();
        let detection = Detection::of(monitor, Possible, missing).filter(|_| !is_alive)?;
        let title = if context.cluster.is_member(monitor.name) == Some(false) && context.cluster.is_monmap_current() {
            Phrase::NoSocketNoMember
        } else {
            Phrase::NoSocket
        };
        let start = latest(monitor.messages(&[Message::Started]).into_iter());
        let failed_start = start.filter(|start| monitor.logged_state().is_none_or(|(seen, _)| start.is_after(seen)));
        let likely = if failed_start.is_some() { Phrase::NoSocketAfterStart } else { Phrase::NoSocketLikely };
        return Some(detection.titled(title).because(likely).citing(failed_start));
    }
    let likely = match () {
        () if has(Message::Terminated) => Some(Phrase::StoppedOrderly),
        () if has(Message::SocketRefused) => Some(Phrase::StoppedAbruptly),
        () => None,
    };
    // A log shows that the process ended, but not that it has stayed down.
    let confidence = if evidence.iter().any(|it| it.period.is_none()) { Observed } else { Inferred };
    let is_orderly = has(Message::Terminated);
    let has_failed = !is_orderly && evidence.iter().any(|it| matches!(it.detail.as_deref(), Some(Detail::Exit(_))));
    let detection = Detection { likely, ..Detection::of(monitor, confidence, evidence)? };
    let detection = detection.citing(missing).citing(monitor.last_errors());
    Some(if has_failed {
        detection.titled(Strings::ExitedWithError).advising(&[JOURNAL, READ_LOG, START])
    } else if is_orderly {
        detection.advising(&[SERVICE, START_IF_DOWN])
    } else {
        detection
    })
}

fn hung<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let silence = monitor.find(|fact| *fact == Fact::NoAnswer).filter(|_| monitor.answer().is_none());
    Detection::of(monitor, Possible, silence.into_iter().collect())
}

/// Monitors that are running without a quorum, while the state of the others is unknown.
fn isolated<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    if cluster.quorum().is_some()
        || cluster.has_quorum()
        || context.has_found(&[Cause::Mtu, Cause::BrokenLink, Cause::NoLeader])
    {
        return Vec::new();
    }
    // A log that is still probing when it ends is worth reporting, however short it is.
    let state = |it: &Monitor<'a>| {
        let probing = it.logged_state().filter(|(_, state)| *state == State::Probing && it.in_quorum.is_none());
        // The monitor may have exited with an unrecognized error.
        let has_failed =
            |seen: &Observation| it.messages(&[Message::Unrecognized]).iter().any(|error| !seen.is_after(error));
        let state = it.outside_state().or(probing.filter(|(seen, _)| !has_failed(seen)));
        state.filter(|_| it.answer().is_some() || !cluster.has_outdated_log(it))
    };
    let open = || cluster.monitors.iter().filter(|it| !context.is_explained(it.name));
    let running: Vec<&Monitor<'a>> = open().filter(|it| state(it).is_some()).collect();
    let is_reached =
        |name: &str| running.iter().any(|it| it.answer().is_some_and(|(_, it)| it.reached.iter().any(|it| it == name)));
    let is_unheard = |it: &&Monitor<'a>| state(it).is_none() && it.answer().is_none() && !is_reached(it.name);
    let unheard: Vec<&str> = open()
        .filter(is_unheard)
        .map(|it| it.name)
        .filter(|it| cluster.is_member(it) != Some(false) && !it.is_empty())
        .collect();
    let is_all_explained =
        unheard.is_empty() && context.found.iter().any(|(rule, _)| rule.role == super::Role::Explanation);
    if running.is_empty() || is_all_explained {
        return Vec::new();
    }
    let evidence = running.iter().filter_map(|it| Some(state(it)?.0)).collect();
    let is_probing = running.iter().all(|it| state(it).is_some_and(|(_, state)| state == State::Probing));
    let mut detection = Detection::about(running.iter().map(|it| it.name).collect(), Possible, evidence);
    // Only `mon_status` shows which monitors have answered the probes.
    let has_answer = running.iter().any(|it| it.answer().is_some());
    if is_probing && running.len() > 1 && unheard.is_empty() && !has_answer {
        return vec![
            detection.titled(Strings::NotFoundEachOther).because(Strings::NotFoundLikely).advising(&[PORTS, ASK]),
        ];
    }
    detection = match &unheard[..] {
        [] => detection.with("peers", Phrase::ReportOthers),
        _ => detection.with("peers", names(&unheard)),
    };
    detection.peers = unheard;
    vec![match is_probing {
        true if has_answer => detection,
        true => detection.titled(Strings::NoMajority),
        false => detection.titled(Phrase::IsolatedElecting),
    }]
}

pub(super) fn absent<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let loss = unreported_loss(context, monitor);
    if monitor.in_quorum != Some(false) && loss.is_none()
        || monitor.outside_state().is_some()
        || cluster.is_member(monitor.name) == Some(false)
    {
        return None;
    }
    let quorum = cluster.quorum().map(|quorum| quorum.observation);
    // A quorum says nothing about a monitor that was added after its monmap.
    let monmap = quorum.and_then(Observation::monmap).filter(|monmap| monmap.epoch.is_some());
    if cluster.is_member(monitor.name) == Some(true) && monmap.is_some_and(|it| it.member(monitor.name).is_none()) {
        return None;
    }
    let marks = monitor.messages(&[Message::OutOfQuorum]);
    // Without a monmap, a monitor that the logs named earlier may have been removed since.
    let is_counted = cluster.quorum().is_none_or(|quorum| quorum.size.is_none_or(|size| size > quorum.members.len()));
    let detection = Detection::of(monitor, Possible, quorum.into_iter().chain(marks).chain(loss).collect())
        .filter(|_| is_counted)?;
    let last_seen = monitor.logged_state().filter(|(seen, _)| seen.period.is_some() && loss.is_none());
    Some(match last_seen {
        Some((seen, state)) => Detection { last_seen: seen.at(), ..detection }
            .because(Phrase::AbsentLastSeen)
            .with("state", state.name())
            .citing([seen]),
        None => detection,
    })
}

/// Returns the timeline incident in which a monitor left. This is the only evidence if no quorum lists its members.
fn unreported_loss<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<&'a Observation> {
    let loss = monitor.find(|fact| matches!(fact, Fact::Incident(Kind::Stop | Kind::Lost)))?;
    let is_reported = context.found.iter().any(|(_, it)| it.peers.contains(&monitor.name));
    let has_returned =
        monitor.state().map(|(seen, _)| seen).into_iter().chain(monitor.last_joined).any(|it| !loss.is_after(it));
    let is_unknown = monitor.in_quorum.is_none() && context.cluster.verdict.state == QuorumState::Lost;
    (is_unknown && !is_reported && !has_returned).then_some(loss)
}

fn unresponsive<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let ping = monitor.find(|fact| *fact == Fact::Ping { is_alive: false, is_firsthand: true })?;
    let detection = Detection::of(monitor, Possible, vec![ping]).filter(|_| monitor.in_quorum.is_none())?;
    Some(detection.with("peer", names(&[ping.reporter.as_deref()?])))
}

/// Returns the number of missing monitors that the input counts but does not name, as in `1/3 mons down`.
pub(super) fn unnamed_absences(cluster: &Cluster<'_>) -> usize {
    let named = cluster.monitors.iter().filter(|it| it.in_quorum == Some(false) || it.name.is_empty()).count();
    cluster.quorum().and_then(|quorum| quorum.size?.checked_sub(quorum.members.len() + named)).unwrap_or_default()
}

fn absent_unnamed<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let missing = unnamed_absences(context.cluster);
    let quorum = context.cluster.quorum().filter(|_| missing > 0 && !context.has_found(&[Cause::HostDown]));
    let detection = quorum.map(|quorum| Detection::about(Vec::new(), Possible, vec![quorum.observation]));
    detection.map(|it| it.with("count", missing as u64)).into_iter().collect()
}

/// Detects a stopped monitor that the quorum still lists. The quorum notices a dead member only after ten seconds.
fn disagreement<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let mut conflicts = context.cluster.verdict.conflicts.iter().filter(|it| it.is_member_failure());
    if let Some(conflict) = conflicts.find(|it| it.disputed == Some(monitor.name)) {
        return Detection::of(monitor, Possible, conflict.sides.into_iter().rev().collect());
    }
    let quorum = context.cluster.quorum().filter(|quorum| quorum.contains(monitor.name))?;
    let mut evidence = monitor.stop_evidence();
    evidence.retain(|stop| stop.period.is_none() && !quorum.observation.is_after(stop));
    Some(Detection::of(monitor, Possible, evidence)?.citing([quorum.observation]))
}
