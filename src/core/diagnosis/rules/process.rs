//! Rules for stopped or hung monitors, and fallbacks for monitors whose absence no other rule explains.

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{
    CHECK_LOAD, CHECK_SERVICE, OK_TO_STOP, QUERY_PEERS, QUERY_STATUS, READ_JOURNAL, READ_LOG, START_IF_DOWN,
    START_MONITOR, Step, StepScope, TEST_PORTS, TRIAGE, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::diagnosis::cluster::Cluster;
use crate::diagnosis::failure::FailureKind;
use crate::diagnosis::monitor::{Monitor, latest};
use crate::diagnosis::wording::names;
use crate::diagnosis::{Cause, QuorumState};
use crate::input::detail::Detail;
use crate::input::logs::Kind;
use crate::input::observation::{Fact, Message, Observation};
use crate::mon::State;
use crate::shell::Command::{ClusterStatus, ProcessState, Restart, ServiceStatus, TestPorts};
use crate::text::Phrase;

/// The time after which probing is no longer a routine part of a start or a failover.
const MIN_PROBING_US: i64 = 1_000_000;

const GET_CURRENT_STATUS: Step = step(Phrase::StepCurrentQuorum, &[ClusterStatus]);

pub(super) const DOWN_RULES: &[Rule] = &[
    Rule::new(
        Cause::Stopped,
        Phrase::Stopped,
        Detector::Monitor(detect_stopped),
        &[CHECK_SERVICE, READ_LOG, START_MONITOR],
    )
    .explains(&[Kind::Shutdown, Kind::Stop, Kind::Lost])
    .plural_title(Phrase::StoppedPlural),
    Rule::new(
        Cause::Hung,
        Phrase::Hung,
        Detector::Monitor(detect_hung),
        &[
            step(Phrase::StepHung, &[ProcessState]),
            CHECK_LOAD,
            OK_TO_STOP.with_scope(StepScope::Monitors),
            step(Phrase::StepRestartHung, &[Restart]),
        ],
    )
    .explains(&[Kind::Lost, Kind::Freeze])
    .plural_title(Phrase::HungPlural)
    .with_likely_cause(Phrase::HungLikely),
];

pub(super) const FALLBACK_RULES: &[Rule] = &[
    Rule::new(
        Cause::Isolated,
        Phrase::Isolated,
        Detector::Cluster(detect_isolated),
        &[QUERY_PEERS, READ_LOG, step(Phrase::StepPeerPorts, &[TestPorts]).with_scope(StepScope::Peers)],
    )
    .explains(&[Kind::NoMajority, Kind::Outside])
    .plural_title(Phrase::IsolatedPlural)
    .with_likely_cause(Phrase::IsolatedLikely),
    Rule::new(Cause::Absent, Phrase::Absent, Detector::Monitor(detect_absent), &[TRIAGE, CHECK_SERVICE, READ_LOG])
        .explains(&[Kind::Lost, Kind::Stop])
        .plural_title(Phrase::AbsentPlural),
    Rule::new(Cause::Unresponsive, Phrase::Unresponsive, Detector::Monitor(detect_unresponsive), &[TRIAGE]),
    Rule::new(
        Cause::AbsentUnnamed,
        Phrase::AbsentUnnamed,
        Detector::Cluster(detect_absent_unnamed),
        &[step(Phrase::StepWhoIsDown, &[ClusterStatus])],
    ),
    Rule::new(
        Cause::Disagreement,
        Phrase::Disagreement,
        Detector::Monitor(detect_disagreement),
        &[step(Phrase::StepAskAgain, &[ServiceStatus]), QUERY_STATUS],
    )
    .severity(Warning),
    Rule::warning(
        Cause::Disagreement,
        Phrase::RivalQuorum,
        Detector::Cluster(detect_rival_quorum),
        &[GET_CURRENT_STATUS],
    ),
];

fn detect_rival_quorum<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let Some(rival) = &context.cluster.verdict.rival_quorum else { return Vec::new() };
    let quorum = context.cluster.quorum();
    let detection =
        Detection::new(Vec::new(), Possible, vec![rival.observation]).with_evidence(quorum.map(|it| it.observation));
    vec![match rival.size.filter(|_| quorum.is_some_and(|quorum| quorum.has_same_members(rival))) {
        Some(size) => detection.with_title(Phrase::RivalSize).with("size", size as u64),
        None => detection.with("members", names(rival.members)),
    }]
}

fn detect_stopped<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let evidence = monitor.stop_evidence();
    // Avoid reporting an error twice: stderr repeats a monitor's fatal error without the monitor's name.
    let is_already_cited =
        |line: &&Observation| matches!(line.fact, Fact::Message(kind, _) if context.cites_message(kind));
    if monitor.in_quorum == Some(true) || monitor.name.is_empty() && evidence.iter().any(is_already_cited) {
        return None;
    }
    let socket_errors = monitor.messages(&[Message::SocketMissing]);
    let has_message = |kind: Message| evidence.iter().any(|line| line.is_message(kind));
    if evidence.is_empty() {
        // A missing admin socket is weak evidence: the command may have run on the wrong host or with the wrong name.
        let is_alive = monitor.status_answer().is_some() || monitor.stuck_state().is_some();
        let detection = Detection::for_monitor(monitor, Possible, socket_errors).filter(|_| !is_alive)?;
        let title = if context.cluster.is_member(monitor.name) == Some(false) && context.cluster.is_monmap_current() {
            Phrase::NoSocketNoMember
        } else {
            Phrase::NoSocket
        };
        let start_line = latest(monitor.messages(&[Message::Started]).into_iter());
        let failed_start = start_line.filter(|start_line| {
            monitor.logged_state().is_none_or(|(state_evidence, _)| start_line.is_after(state_evidence))
        });
        let likely_cause = if failed_start.is_some() { Phrase::NoSocketAfterStart } else { Phrase::NoSocketLikely };
        return Some(detection.with_title(title).with_likely_cause(likely_cause).with_evidence(failed_start));
    }
    let likely_cause = match () {
        () if has_message(Message::Terminated) => Some(Phrase::StoppedOrderly),
        () if has_message(Message::SocketRefused) => Some(Phrase::StoppedAbruptly),
        () => None,
    };
    // With only log lines as evidence, the finding is inferred: the process may have restarted after the log ended.
    let confidence = if evidence.iter().any(|line| line.period.is_none()) { Observed } else { Inferred };
    let is_clean_shutdown = has_message(Message::Terminated);
    let has_failed =
        !is_clean_shutdown && evidence.iter().any(|line| matches!(line.detail.as_deref(), Some(Detail::Exit(_))));
    let detection = Detection { likely_cause, ..Detection::for_monitor(monitor, confidence, evidence)? };
    let detection = detection.with_evidence(socket_errors).with_evidence(monitor.last_errors());
    Some(if has_failed {
        detection.with_title(Phrase::ExitedWithError).with_steps(&[READ_JOURNAL, READ_LOG, START_MONITOR])
    } else if is_clean_shutdown {
        detection.with_steps(&[CHECK_SERVICE, START_IF_DOWN])
    } else {
        detection
    })
}

fn detect_hung<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let timeouts = monitor.unresolved_stops().into_iter().filter(|line| line.fact == Fact::NoAnswer);
    let detection = Detection::for_monitor(monitor, Possible, vec![latest(timeouts)?])?;
    // If the quorum lists the monitor, the evidence disagrees, so this is only a warning.
    let cluster = context.cluster;
    let is_listed = cluster.has_quorum() && cluster.quorum().is_some_and(|quorum| quorum.contains(monitor.name));
    Some(Detection { severity: is_listed.then_some(Warning), ..detection })
}

/// Detects monitors that are running without a quorum while the state of their peers is unknown.
fn detect_isolated<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let cluster = context.cluster;
    if cluster.quorum().is_some()
        || cluster.has_quorum()
        || context.has_found(&[Cause::Mtu, Cause::BrokenLink, Cause::NoLeader])
    {
        return Vec::new();
    }
    // Also report a monitor that is probing when its log ends, unless `grep` may have kept just one routine line.
    let isolated_state = |monitor: &Monitor<'a>| {
        let is_routine = |line: &Observation| {
            let is_brief = line.period.is_none_or(|period| period.duration_us() < MIN_PROBING_US);
            let is_start = line.has_detail(&Detail::BeforeRank) && monitor.messages(&[Message::Started]).is_empty();
            is_brief && (is_start || line.has_detail(&Detail::AfterTimeout))
        };
        let probing_state = monitor
            .logged_state()
            .filter(|(line, state)| *state == State::Probing && monitor.in_quorum.is_none() && !is_routine(line));
        // Ignore the probing state if an unrecognized error follows it, because the monitor may have exited.
        let has_later_error = |state_evidence: &Observation| {
            monitor.messages(&[Message::Unrecognized]).iter().any(|error| !state_evidence.is_after(error))
        };
        let state = monitor
            .out_of_quorum_state()
            .or(probing_state.filter(|(state_evidence, _)| !has_later_error(state_evidence)));
        state.filter(|_| monitor.status_answer().is_some() || !cluster.has_outdated_log(monitor))
    };
    let unexplained_monitors = || cluster.monitors.iter().filter(|monitor| !context.is_explained(monitor.name));
    let isolated_monitors: Vec<&Monitor<'a>> =
        unexplained_monitors().filter(|monitor| isolated_state(monitor).is_some()).collect();
    let is_reached = |name: &str| {
        isolated_monitors.iter().any(|monitor| {
            monitor.status_answer().is_some_and(|(_, status)| status.reached_mons.iter().any(|peer| peer == name))
        })
    };
    let is_silent = |monitor: &&Monitor<'a>| {
        isolated_state(monitor).is_none() && monitor.status_answer().is_none() && !is_reached(monitor.name)
    };
    let silent_peers: Vec<&str> = unexplained_monitors()
        .filter(is_silent)
        .map(|monitor| monitor.name)
        .filter(|name| cluster.is_member(name) != Some(false) && !name.is_empty())
        .collect();
    let is_all_explained =
        silent_peers.is_empty() && context.matches.iter().any(|(rule, _)| rule.role == super::FindingRole::Explanation);
    if isolated_monitors.is_empty() || is_all_explained {
        return Vec::new();
    }
    let (evidence, states): (Vec<_>, Vec<_>) = isolated_monitors.iter().copied().filter_map(isolated_state).unzip();
    let detection = Detection::new(isolated_monitors.iter().map(|monitor| monitor.name).collect(), Possible, evidence);
    if states.len() > 1 && states.iter().all(|state| *state == State::Probing) && silent_peers.is_empty() {
        return vec![
            detection
                .with_title(Phrase::NotFoundEachOther)
                .with_likely_cause(Phrase::NotFoundLikely)
                .with_steps(&[TEST_PORTS, QUERY_STATUS]),
        ];
    }
    let peers = if silent_peers.is_empty() { Phrase::ReportOthers.into() } else { names(&silent_peers) };
    vec![Detection { peers: silent_peers, ..detection }.with("peers", peers).with("state", states[0].name())]
}

/// Detects a member that is missing from the quorum, with no sign that it is running.
pub(super) fn detect_absent<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let departure = unreported_departure(context, monitor);
    if monitor.in_quorum != Some(false) && departure.is_none()
        || monitor.out_of_quorum_state().is_some()
        || cluster.is_member(monitor.name) == Some(false)
    {
        return None;
    }
    let quorum = cluster.quorum().map(|quorum| quorum.observation);
    let out_of_quorum_lines = monitor.messages(&[Message::OutOfQuorum]);
    // Report nothing if the quorum is known to be complete: a monitor that older log lines name may have been removed
    // since.
    let may_lack_members =
        cluster.quorum().is_none_or(|quorum| quorum.size.is_none_or(|size| size > quorum.members.len()));
    let detection = Detection::for_monitor(
        monitor,
        Possible,
        quorum.into_iter().chain(out_of_quorum_lines).chain(departure).collect(),
    )
    .filter(|_| may_lack_members)?;
    let process = monitor.find_latest(|fact| *fact == Fact::Process { is_running: true });
    let detection = Detection { title: process.and(Some(Phrase::AbsentRunning)), ..detection }.with_evidence(process);
    let last_seen =
        monitor.logged_state().filter(|(state_evidence, _)| state_evidence.period.is_some() && departure.is_none());
    Some(match last_seen {
        Some((state_evidence, state)) => Detection { last_seen: state_evidence.at(), ..detection }
            .with_likely_cause(Phrase::AbsentLastSeen)
            .with("state", state.name())
            .with_evidence([state_evidence]),
        None => detection,
    })
}

/// Returns the incident in which the monitor stopped or was lost, unless it has returned or is already reported. Used
/// as evidence when there is no quorum that shows who is missing.
fn unreported_departure<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<&'a Observation> {
    let departure = monitor.find_latest(|fact| matches!(fact, Fact::Incident(Kind::Stop | Kind::Lost)))?;
    let is_reported = context.matches.iter().any(|(_, detection)| detection.peers.contains(&monitor.name));
    let has_returned = monitor
        .state()
        .map(|(state_evidence, _)| state_evidence)
        .into_iter()
        .chain(monitor.last_joined_election)
        .any(|activity| !departure.is_after(activity));
    let is_membership_unknown = monitor.in_quorum.is_none() && context.cluster.verdict.state == QuorumState::Lost;
    (is_membership_unknown && !is_reported && !has_returned).then_some(departure)
}

fn detect_unresponsive<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let ping = monitor.find_latest(|fact| *fact == Fact::Ping { is_alive: false, is_firsthand: true })?;
    let detection = Detection::for_monitor(monitor, Possible, vec![ping]).filter(|_| monitor.in_quorum.is_none())?;
    Some(detection.with("peer", names(&[ping.reporter.as_deref()?])))
}

/// Returns the number of missing monitors that the input counts but does not name, as in `1/3 mons down`.
pub(super) fn count_unnamed_absences(cluster: &Cluster<'_>) -> usize {
    let named_count =
        cluster.monitors.iter().filter(|monitor| monitor.in_quorum == Some(false) || monitor.name.is_empty()).count();
    cluster.quorum().and_then(|quorum| quorum.size?.checked_sub(quorum.members.len() + named_count)).unwrap_or_default()
}

fn detect_absent_unnamed<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let missing_count = count_unnamed_absences(context.cluster);
    let quorum = context.cluster.quorum().filter(|_| missing_count > 0 && !context.has_found(&[Cause::HostDown]));
    let detection = quorum.map(|quorum| Detection::new(Vec::new(), Possible, vec![quorum.observation]));
    detection.map(|detection| detection.with("count", missing_count as u64)).into_iter().collect()
}

/// Detects a stopped monitor that the quorum still lists. The status may be older than the stop, and Ceph takes ten
/// seconds to notice a dead member.
fn detect_disagreement<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let mut conflicts = context.cluster.verdict.conflicts.iter().filter(|conflict| conflict.is_member_failure());
    if let Some(conflict) = conflicts.find(|conflict| conflict.disputed_monitor == Some(monitor.name)) {
        return Detection::for_monitor(monitor, Possible, conflict.sides.into_iter().rev().collect());
    }
    let quorum = context.cluster.quorum().filter(|quorum| quorum.contains(monitor.name))?;
    let stops = monitor.unresolved_stops();
    let lacks_only_socket = stops.iter().all(|line| line.is_message(Message::SocketMissing));
    let detection = Detection::for_monitor(monitor, Possible, stops)?.with_evidence([quorum.observation]);
    if lacks_only_socket {
        return Some(detection.with_likely_cause(Phrase::NoSocketLikely));
    }

    let mut stop_kinds = monitor.failures.iter().map(|failure| failure.kind).filter(|kind| kind.is_stop());
    if stop_kinds.all(FailureKind::is_restart) {
        return Some(detection.with_title(Phrase::DisagreementRestarted).with_steps(&[GET_CURRENT_STATUS]));
    }
    Some(detection)
}
