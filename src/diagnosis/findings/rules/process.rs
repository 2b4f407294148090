//! Rules for stopped or hung monitors, and fallbacks for monitors whose absence no other rule explains.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;

use super::Confidence::{Inferred, Observed, Possible};
use super::Severity::Warning;
use super::steps::{
    CHECK_LOAD, CHECK_SERVICE, DESCRIBE_POD, GET_CURRENT_STATUS, OK_TO_STOP, QUERY_PEERS, QUERY_STATUS, READ_JOURNAL,
    READ_LOG, START_IF_DOWN, START_MONITOR, StepScope, TEST_PORTS, TRIAGE, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::detail::Detail;
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::findings::cluster::Cluster;
use crate::findings::failure::FailureKind;
use crate::findings::monitor::{Monitor, latest};
use crate::findings::occurrence::last_working_time;
use crate::findings::wording::names;
use crate::findings::{Cause, QuorumState};
use crate::phrase;
use crate::shell::Command::{ClusterStatus, ProcessState, Restart, ServiceStatus, TestPorts};

/// The time after which probing is no longer a routine part of a start or a failover.
const MIN_PROBING_US: i64 = 1_000_000;

pub(super) const DOWN_RULES: &[Rule] = &[
    Rule::new(
        Cause::Stopped,
        phrase::Stopped,
        Detector::Monitor(detect_stopped),
        &[CHECK_SERVICE, READ_LOG, START_MONITOR],
    )
    .explains(&[Kind::Shutdown, Kind::Stop, Kind::Lost])
    .plural_title(phrase::StoppedPlural),
    Rule::new(
        Cause::Hung,
        phrase::Hung,
        Detector::Monitor(detect_hung),
        &[
            step(phrase::StepHung, &[ProcessState]),
            CHECK_LOAD,
            OK_TO_STOP.with_scope(StepScope::Monitors),
            step(phrase::StepRestartHung, &[Restart]),
        ],
    )
    .explains(&[Kind::Lost, Kind::Freeze])
    .plural_title(phrase::HungPlural)
    .with_likely_cause(phrase::HungLikely),
];

pub(super) const FALLBACK_RULES: &[Rule] = &[
    Rule::new(
        Cause::Isolated,
        phrase::Isolated,
        Detector::Cluster(detect_isolated),
        &[QUERY_PEERS, READ_LOG, step(phrase::StepPeerPorts, &[TestPorts]).with_scope(StepScope::Peers)],
    )
    .explains(&[Kind::NoMajority, Kind::Outside])
    .plural_title(phrase::IsolatedPlural)
    .with_likely_cause(phrase::IsolatedLikely),
    Rule::new(Cause::Absent, phrase::Absent, Detector::Monitor(detect_absent), &[TRIAGE, CHECK_SERVICE, READ_LOG])
        .explains(&[Kind::Lost, Kind::Stop])
        .plural_title(phrase::AbsentPlural),
    Rule::new(Cause::Unresponsive, phrase::Unresponsive, Detector::Monitor(detect_unresponsive), &[TRIAGE]),
    Rule::new(
        Cause::AbsentUnnamed,
        phrase::AbsentUnnamed,
        Detector::Cluster(detect_absent_unnamed),
        &[step(phrase::StepWhoIsDown, &[ClusterStatus])],
    ),
    Rule::new(
        Cause::Disagreement,
        phrase::Disagreement,
        Detector::Monitor(detect_disagreement),
        &[step(phrase::StepAskAgain, &[ServiceStatus]), QUERY_STATUS],
    )
    .severity(Warning),
    Rule::warning(
        Cause::Disagreement,
        phrase::RivalQuorum,
        Detector::Cluster(detect_rival_quorum),
        &[GET_CURRENT_STATUS],
    ),
    Rule::warning(
        Cause::NotReady,
        phrase::PodNotReady,
        Detector::Monitor(detect_not_ready),
        &[DESCRIBE_POD, GET_CURRENT_STATUS],
    )
    .with_likely_cause(phrase::PodNotReadyLikely),
];

/// Detects a monitor that a process list shows neither as healthy nor as stopped.
fn detect_not_ready<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if monitor.is_stopped() && context.is_explained(monitor.name) {
        return None;
    }

    let failures = monitor.failures.iter().filter(|failure| failure.kind == FailureKind::NotReady);
    let row = latest(failures.map(|failure| failure.evidence))?;
    let detection = Detection::for_monitor(monitor, Observed, vec![row])?;
    if row.fact == (Fact::NotReady { is_pod: true }) {
        return Some(detection);
    }

    let detection = detection.with_title(phrase::DaemonUnconfirmed).with_likely_cause(phrase::DaemonUnconfirmedLikely);
    Some(detection.with_steps(&[CHECK_SERVICE, GET_CURRENT_STATUS]))
}

fn detect_rival_quorum<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let Some(rival) = &context.cluster.verdict.rival_quorum else { return Vec::new() };
    let quorum = context.cluster.quorum();
    let detection = Detection::new(Vec::new(), Possible, vec![rival.observation])
        .with_evidence(quorum.map(|quorum| quorum.observation));

    let has_same_members = quorum.is_some_and(|quorum| quorum.has_same_members(rival));
    match rival.size {
        Some(size) if has_same_members => vec![detection.with_title(phrase::RivalSize).with("size", size as u64)],
        _ => vec![detection.with("members", names(rival.members))],
    }
}

fn detect_stopped<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if monitor.in_quorum == Some(true) {
        return None;
    }
    let evidence = monitor.stop_evidence();
    if evidence.is_empty() {
        return detect_missing_socket(context.cluster, monitor);
    }

    // Avoid reporting an error twice: stderr repeats a monitor's fatal error without the monitor's name.
    let is_already_cited =
        |line: &&Observation| matches!(line.fact, Fact::Message(kind, _) if context.cites_message(kind));
    if monitor.name.is_empty() && evidence.iter().any(is_already_cited) {
        return None;
    }
    describe_stop(monitor, evidence)
}

fn describe_stop<'a>(monitor: &Monitor<'a>, evidence: Vec<&'a Observation>) -> Option<Detection<'a>> {
    let is_clean_shutdown = evidence.iter().any(|line| line.is_message(Message::Terminated));
    let is_socket_refused = evidence.iter().any(|line| line.is_message(Message::SocketRefused));
    let has_failed = evidence.iter().any(|line| matches!(line.detail.as_deref(), Some(Detail::Exit(_))));

    // With only log lines as evidence, the finding is inferred: the process may have restarted after the log ended.
    let confidence = if evidence.iter().any(|line| line.period.is_none()) { Observed } else { Inferred };
    let mut detection = Detection::for_monitor(monitor, confidence, evidence)?
        .with_evidence(monitor.messages(&[Message::SocketMissing]))
        .with_evidence(monitor.last_errors());

    if is_clean_shutdown {
        return Some(detection.with_likely_cause(phrase::StoppedOrderly).with_steps(&[CHECK_SERVICE, START_IF_DOWN]));
    }
    if is_socket_refused {
        detection = detection.with_likely_cause(phrase::StoppedAbruptly);
    }
    if has_failed {
        detection = detection.with_title(phrase::ExitedWithError).with_steps(&[READ_JOURNAL, READ_LOG, START_MONITOR]);
    }
    Some(detection)
}

/// A missing admin socket is weak evidence: the command may have run on the wrong host or with the wrong name.
fn detect_missing_socket<'a>(cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = Detection::for_monitor(monitor, Possible, monitor.messages(&[Message::SocketMissing]))?;
    let is_alive = monitor.status_answer().is_some() || monitor.stuck_state().is_some();
    if is_alive {
        return None;
    }

    let is_non_member = cluster.is_member(monitor.name) == Some(false) && cluster.is_monmap_current();
    let title = if is_non_member { phrase::NoSocketNoMember } else { phrase::NoSocket };
    let failed_start = monitor
        .last_message(&[Message::Started])
        .filter(|start| monitor.logged_state().is_none_or(|(state_evidence, _)| start.is_after(state_evidence)));
    let likely_cause = if failed_start.is_some() { phrase::NoSocketAfterStart } else { phrase::NoSocketLikely };
    Some(detection.with_title(title).with_likely_cause(likely_cause).with_evidence(failed_start))
}

fn detect_hung<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let timeouts = monitor.unresolved_stops().into_iter().filter(|line| line.fact == Fact::NoAnswer);
    let detection = Detection::for_monitor(monitor, Possible, vec![latest(timeouts)?])?;

    // If the quorum lists the monitor, the evidence disagrees, so this is only a warning.
    let is_listed = context.cluster.shown_quorum().is_some_and(|quorum| quorum.contains(monitor.name));
    Some(if is_listed { detection.with_severity(Warning) } else { detection })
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

    let (isolated_monitors, other_monitors): (Vec<_>, Vec<_>) =
        context.unexplained_monitors().partition(|monitor| isolated_state(cluster, monitor).is_some());
    let silent_peers = find_silent_peers(cluster, &other_monitors, &isolated_monitors);
    // If every peer is accounted for, an earlier finding already says why there is no quorum.
    let is_all_explained = silent_peers.is_empty() && context.has_explanation();
    if isolated_monitors.is_empty() || is_all_explained {
        return Vec::new();
    }

    let (evidence, states): (Vec<_>, Vec<_>) =
        isolated_monitors.iter().filter_map(|monitor| isolated_state(cluster, monitor)).unzip();
    let detection = Detection::new(isolated_monitors.iter().map(|monitor| monitor.name).collect(), Possible, evidence);
    let are_probing_each_other = states.len() > 1 && states.iter().all(|state| *state == State::Probing);
    if are_probing_each_other && silent_peers.is_empty() {
        let detection = detection.with_title(phrase::NotFoundEachOther).with_likely_cause(phrase::NotFoundLikely);
        return vec![detection.with_steps(&[TEST_PORTS, QUERY_STATUS])];
    }

    let peers_text = if silent_peers.is_empty() { phrase::ReportOthers.into() } else { names(&silent_peers) };
    vec![detection.with_peers(silent_peers).with("peers", peers_text).with("state", states[0].name())]
}

/// Returns the members among `peers` that have answered neither a status query nor an isolated monitor's probe.
fn find_silent_peers<'a>(
    cluster: &Cluster<'_>,
    peers: &[&Monitor<'a>],
    isolated_monitors: &[&Monitor<'_>],
) -> Vec<&'a str> {
    peers
        .iter()
        .filter(|peer| peer.status_answer().is_none() && !is_reached_by_any(peer.name, isolated_monitors))
        .map(|peer| peer.name)
        .filter(|name| cluster.is_member(name) != Some(false) && !name.is_empty())
        .collect()
}

fn is_reached_by_any(name: &str, monitors: &[&Monitor<'_>]) -> bool {
    let mut answers = monitors.iter().filter_map(|monitor| monitor.status_answer());
    answers.any(|(_, answer)| answer.reached_mons.iter().any(|peer| peer == name))
}

/// Returns the state of a monitor that is running without a quorum, and the evidence for it.
fn isolated_state<'a>(cluster: &Cluster<'a>, monitor: &Monitor<'a>) -> Option<(&'a Observation, State)> {
    if monitor.status_answer().is_none() && cluster.has_outdated_log(monitor) {
        return None;
    }
    if let Some(state) = monitor.out_of_quorum_state() {
        return Some(state);
    }

    // Also report a monitor that is probing when its log ends, unless `grep` may have kept just one routine line.
    let (line, state) = monitor.logged_state()?;
    if state != State::Probing || monitor.in_quorum.is_some() || is_routine_probing(monitor, line) {
        return None;
    }

    // Ignore the probing state if an unrecognized error follows it, because the monitor may have exited.
    let has_later_error = monitor.messages(&[Message::Unrecognized]).iter().any(|error| !line.is_after(error));
    if has_later_error { None } else { Some((line, state)) }
}

/// Whether `line` may be the brief probing of an ordinary failover, or of a start whose other lines were filtered out.
fn is_routine_probing(monitor: &Monitor<'_>, line: &Observation) -> bool {
    let is_brief = line.period.is_none_or(|period| period.duration_us() < MIN_PROBING_US);
    let is_start = line.has_detail(&Detail::BeforeRank) && monitor.messages(&[Message::Started]).is_empty();
    is_brief && (is_start || line.has_detail(&Detail::AfterTimeout))
}

/// Detects a member that is missing from the quorum, with no sign that it is running.
pub(super) fn detect_absent<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let departure = unreported_departure(context, monitor);
    let is_missing = monitor.in_quorum == Some(false) || departure.is_some();
    if !is_missing || monitor.out_of_quorum_state().is_some() || cluster.is_member(monitor.name) == Some(false) {
        return None;
    }

    // Report nothing if the quorum is known to be complete: a monitor that older log lines name may have been removed
    // since.
    if cluster.quorum().is_some_and(|quorum| quorum.size.is_some_and(|size| size <= quorum.members.len())) {
        return None;
    }

    let mut evidence = Vec::from_iter(cluster.quorum().map(|quorum| quorum.observation));
    evidence.extend(monitor.messages(&[Message::OutOfQuorum]));
    evidence.extend(departure);
    let mut detection = Detection::for_monitor(monitor, Possible, evidence)?;
    // The elections and health checks that follow a departure can be much later.
    if let Some(last_departure) = monitor.find_latest(is_departure)
        && last_departure.at() >= last_working_time(monitor)
    {
        detection = detection.dated_by(vec![last_departure]);
    }

    if let Some(process) = monitor.find_latest(|fact| *fact == Fact::Process { is_running: true }) {
        detection = detection.with_title(phrase::AbsentRunning).with_evidence([process]);
    }
    if departure.is_none()
        && let Some((state_evidence, state)) = monitor.logged_state()
        && let Some(at) = state_evidence.at()
    {
        detection.last_seen = Some(at);
        detection.evidence.push(state_evidence);
        detection = detection.with_likely_cause(phrase::AbsentLastSeen).with("state", state.name());
    }
    Some(detection)
}

const fn is_departure(fact: &Fact) -> bool {
    matches!(fact, Fact::Incident(Kind::Stop | Kind::Lost))
}

/// Returns the incident in which the monitor stopped or was lost, unless it has returned or is already reported. Used
/// as evidence when there is no quorum that shows who is missing.
fn unreported_departure<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<&'a Observation> {
    let is_membership_unknown = monitor.in_quorum.is_none() && context.cluster.verdict.state == QuorumState::Lost;
    let is_reported = context.matches.iter().any(|(_, detection)| detection.peers.contains(&monitor.name));
    if !is_membership_unknown || is_reported {
        return None;
    }

    let departure = monitor.find_latest(is_departure)?;
    let has_returned = monitor.state().is_some_and(|(state_evidence, _)| !departure.is_after(state_evidence))
        || monitor.last_joined_election.is_some_and(|election| !departure.is_after(election));
    if has_returned { None } else { Some(departure) }
}

fn detect_unresponsive<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if monitor.in_quorum.is_some() {
        return None;
    }

    let ping = monitor.find_latest(|fact| *fact == Fact::Ping { is_alive: false, is_firsthand: true })?;
    let peer = ping.reporter.as_deref()?;
    Some(Detection::for_monitor(monitor, Possible, vec![ping])?.with("peer", names(&[peer])))
}

/// Returns the number of missing monitors that the input counts but does not name, as in `1/3 mons down`.
pub(super) fn count_unnamed_absences(cluster: &Cluster<'_>) -> usize {
    let Some(quorum) = cluster.quorum() else { return 0 };
    let Some(size) = quorum.size else { return 0 };

    // An unnamed monitor in the input is assumed to be one of the missing ones.
    let known_count =
        cluster.monitors.iter().filter(|monitor| monitor.in_quorum == Some(false) || monitor.name.is_empty()).count();
    size.saturating_sub(quorum.members.len() + known_count)
}

fn detect_absent_unnamed<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let Some(quorum) = context.cluster.quorum() else { return Vec::new() };
    let missing_count = count_unnamed_absences(context.cluster);
    if missing_count == 0 || context.has_found(&[Cause::HostDown]) {
        return Vec::new();
    }
    vec![Detection::new(Vec::new(), Possible, vec![quorum.observation]).with("count", missing_count as u64)]
}

/// Detects a stopped monitor that the quorum still lists. The status may be older than the stop, and Ceph takes ten
/// seconds to notice a dead member.
fn detect_disagreement<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let mut conflicts = context.cluster.verdict.conflicts.iter().filter(|conflict| conflict.is_member_failure());
    if let Some(conflict) = conflicts.find(|conflict| conflict.disputed_monitor == Some(monitor.name)) {
        let [status, failure] = conflict.sides;
        let detection = Detection::for_monitor(monitor, Possible, vec![failure])?;
        return Some(with_container_steps(detection.with_evidence([status])));
    }

    let quorum = context.cluster.quorum().filter(|quorum| quorum.contains(monitor.name))?;
    let stops = monitor.unresolved_stops();
    let lacks_only_socket = stops.iter().all(|line| line.is_message(Message::SocketMissing));
    let detection = Detection::for_monitor(monitor, Possible, stops)?.with_evidence([quorum.observation]);
    if lacks_only_socket {
        return Some(detection.with_likely_cause(phrase::NoSocketLikely));
    }

    let mut stop_kinds = monitor.failures.iter().map(|failure| failure.kind).filter(|kind| kind.is_stop());
    if stop_kinds.all(FailureKind::is_restart) {
        return Some(detection.with_title(phrase::DisagreementRestarted).with_steps(&[GET_CURRENT_STATUS]));
    }
    Some(with_container_steps(detection))
}

/// Replaces the steps if the monitor's container has not started, because such a monitor cannot be queried.
fn with_container_steps(detection: Detection<'_>) -> Detection<'_> {
    if detection.evidence.iter().any(|line| line.has_detail(&Detail::ContainerNotStarted)) {
        detection.with_steps(&[DESCRIBE_POD, GET_CURRENT_STATUS])
    } else {
        detection
    }
}
