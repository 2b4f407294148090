//! The last known state of each monitor, from which the report's monitor list and the cluster view are derived.

use monscope_core::mon::State;
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::text::{LocalizedText, Phrase};
use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::finding::{Finding, FindingWriter};
use super::monitor::Monitor;
use super::wording::name;
use super::{Cause, Confidence, Quote};
use crate::evidence::observation::{Evidence, Fact, Observation, QuorumClaim};
use crate::phrase;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MonitorStatus {
    pub name: String,
    /// The display name: `mon.a`, or `rank 0` if the input does not name the monitor.
    pub label: String,
    /// Whether the monitor is in quorum, or `None` if the input does not show it.
    pub in_quorum: Option<bool>,
    pub text: String,
    pub source: Option<Quote>,
}

/// If a monitor's log ends more than this long before the other logs, its last logged state is considered outdated.
const MAX_LOG_LAG_US: i64 = 10_000_000;

pub(crate) struct ObservedMonitor {
    pub(crate) name: String,
    /// Whether the monitor is in the monmap. Assumed if no monmap is known.
    pub(crate) is_member: bool,
    /// Whether the monitor's position in the list is its rank. Some outputs list the members in another order.
    pub(crate) has_known_rank: bool,
    /// The monitor's state, or `None` if the input does not show it.
    pub(crate) state: Option<State>,
    /// Whether the state follows from other output, rather than being reported.
    pub(crate) is_state_inferred: bool,
    /// Whether the monitor is known to be running. Relevant only if `state` is `None`.
    pub(crate) is_running: bool,
    pub(crate) in_quorum: Option<bool>,
    pub(crate) epoch: Option<u64>,
    /// Whether the input includes this monitor's `mon_status`.
    pub(crate) has_answered: bool,
    /// The monitors that have answered this monitor's probes, including itself.
    pub(crate) reached_monitors: Vec<String>,
}

/// The monitors that the input names, members of the monmap first.
pub(crate) fn monitors(evidence: &Evidence, findings: &[Finding]) -> Vec<ObservedMonitor> {
    let cluster = Cluster::new(evidence);
    cluster.listed_monitors(findings).into_iter().map(|monitor| derive_state(monitor, &cluster, findings)).collect()
}

/// Returns whether the input includes status output from monitors of another cluster.
pub(crate) fn has_unrelated_monitors(evidence: &Evidence) -> bool {
    !Cluster::new(evidence).unrelated_monitors.is_empty()
}

fn is_disputed(monitor: &Monitor<'_>, cluster: &Cluster<'_>) -> bool {
    cluster.verdict.conflicts.iter().any(|conflict| conflict.disputed_monitor == Some(monitor.name))
}

/// The last logged state, unless newer evidence may have superseded it.
fn current_logged_state(monitor: &Monitor<'_>, cluster: &Cluster<'_>) -> Option<State> {
    let (state_evidence, state) = monitor.logged_state()?;
    if monitor.out_of_quorum_state().is_some() && !cluster.has_outdated_log(monitor) {
        return Some(state);
    }

    let log_end = monitor.log_end().or(state_evidence.at());
    let lag_us = cluster.logs_end.zip(log_end).map_or(0, |(end, log_end)| end.since(log_end));
    // The result of a query is assumed to be newer than the logs.
    let has_query = cluster.observations.iter().any(|line| line.is_status() || line.fact == Fact::NoAnswer);
    let is_consistent = monitor.in_quorum.is_none_or(|is_in_quorum| is_in_quorum == state.in_quorum());
    let is_current = lag_us <= MAX_LOG_LAG_US && !has_query && is_consistent;
    is_current.then_some(state)
}

/// Whether a probing monitor has had a reply from `monitor`. Ceph lists only the replies from outside a quorum.
fn has_answered_probe(monitor: &Monitor<'_>, cluster: &Cluster<'_>) -> bool {
    cluster
        .monitors
        .iter()
        .filter_map(Monitor::status_answer)
        .filter(|(_, answer)| answer.state == State::Probing)
        .flat_map(|(_, answer)| &answer.reached_mons)
        .any(|name| name == monitor.name)
}

/// Whether the finding's text says that `monitor` is running.
fn implies_running(finding: &Finding, monitor: &Monitor<'_>) -> bool {
    use Cause::{BrokenLink, NotInMonmap, OwnCluster, QuorumExit, WrongKey};
    finding.confidence != Confidence::Possible
        && matches!(finding.kind, BrokenLink | NotInMonmap | OwnCluster | QuorumExit | WrongKey)
        && finding.monitors.iter().any(|name| name == monitor.name)
}

/// The best guess at a monitor's state and election epoch.
#[derive(Default)]
struct StateEstimate {
    state: Option<State>,
    is_inferred: bool,
    epoch: Option<u64>,
}

fn estimate_state(monitor: &Monitor<'_>, cluster: &Cluster<'_>) -> StateEstimate {
    if let Some(quorum) = cluster.quorum()
        && quorum.contains(monitor.name)
        && (cluster.has_quorum() || cluster.verdict.epoch_rise.is_some())
    {
        return estimate_role(monitor, quorum, cluster);
    }
    if monitor.is_stopped() {
        return StateEstimate { state: Some(State::Down), is_inferred: false, epoch: None };
    }

    match monitor.status_answer() {
        Some((_, answer)) => StateEstimate { state: Some(answer.state), is_inferred: false, epoch: answer.epoch },
        None => StateEstimate { state: current_logged_state(monitor, cluster), is_inferred: true, epoch: None },
    }
}

/// Estimates whether a member of `quorum` is its leader or a peon.
fn estimate_role(monitor: &Monitor<'_>, quorum: &QuorumClaim<'_>, cluster: &Cluster<'_>) -> StateEstimate {
    let answered_state = monitor.status_answer().map(|(_, answer)| answer.state);
    // Don't guess the leader in stretch mode, where it may not be the monitor with the lowest rank.
    if quorum.leader.is_none() && cluster.is_stretch_mode() {
        let state = answered_state.filter(|state| state.in_quorum());
        return StateEstimate { state, is_inferred: false, epoch: quorum.epoch };
    }

    // If the input does not name the leader, assume that it is the member with the lowest rank.
    let is_leader = quorum.leader.unwrap_or(&quorum.members[0]) == monitor.name;
    let state = if is_leader { State::Leader } else { State::Peon };

    // Status output that names the leader counts as a report of every member's role. A logged victory counts only for
    // the winner.
    let is_role_listed = quorum.leader.is_some() && (is_leader || !quorum.is_from_log());
    let self_reported_state =
        if quorum.is_from_log() { monitor.state().map(|(_, state)| state) } else { answered_state };
    let is_reported = is_role_listed || self_reported_state == Some(state);
    StateEstimate { state: Some(state), is_inferred: !is_reported, epoch: quorum.epoch }
}

fn derive_state(monitor: &Monitor<'_>, cluster: &Cluster<'_>, findings: &[Finding]) -> ObservedMonitor {
    let is_disputed = is_disputed(monitor, cluster);
    let StateEstimate { state, is_inferred, epoch } =
        if is_disputed { StateEstimate::default() } else { estimate_state(monitor, cluster) };

    let has_answered_probe = has_answered_probe(monitor, cluster);

    // If the only evidence is an outdated state in the monitor's own log, don't report the monitor as in quorum.
    let is_outdated = state.is_none() && cluster.quorum().is_none() && monitor.logged_state().is_some();
    let in_quorum = if monitor.in_quorum == Some(true) && !is_outdated {
        Some(true)
    } else if monitor.in_quorum == Some(false) || has_answered_probe {
        Some(false)
    } else {
        None
    };
    let is_running = has_answered_probe
        || in_quorum == Some(true)
        || monitor.find_latest(|fact| *fact == Fact::Process { is_running: true }).is_some()
        || findings.iter().any(|finding| implies_running(finding, monitor));

    let answer = monitor.status_answer();
    let reached_monitors = match (state, answer) {
        (Some(State::Probing), Some((_, answer))) => answer.reached_mons.clone(),
        _ => Vec::new(),
    };

    ObservedMonitor {
        name: monitor.name.to_owned(),
        is_member: cluster.is_member(monitor.name) != Some(false),
        has_known_rank: cluster
            .monmap
            .and_then(|monmap| monmap.member(monitor.name))
            .is_some_and(|member| member.has_known_rank),
        state,
        is_state_inferred: is_inferred,
        is_running: is_running && !is_disputed,
        in_quorum: if is_disputed { None } else { in_quorum },
        epoch,
        has_answered: answer.is_some(),
        reached_monitors,
    }
}

/// Builds the monitor's row in the report's monitor list.
pub(crate) fn monitor_status(monitor: &Monitor<'_>, writer: &FindingWriter<'_>, findings: &[Finding]) -> MonitorStatus {
    let lang = writer.options.lang;
    let observed = derive_state(monitor, writer.cluster, findings);
    let (text, source) = describe_state(&observed, monitor, writer);
    MonitorStatus {
        name: monitor.name.to_owned(),
        label: name(monitor.name).text(lang),
        in_quorum: monitor.in_quorum,
        text: text.text(lang),
        source: source.map(|source| writer.quote(source)),
    }
}

/// Describes a monitor's state, and returns the observation that shows it.
fn describe_state<'a>(
    observed: &ObservedMonitor,
    monitor: &Monitor<'a>,
    writer: &FindingWriter<'a>,
) -> (LocalizedText, Option<&'a Observation>) {
    if is_disputed(monitor, writer.cluster) {
        return (phrase::StatusConflict.into(), None);
    }
    if observed.state == Some(State::Down) {
        return (phrase::StatusStopped.into(), monitor.stop_evidence().first().copied());
    }

    let quorum = writer.cluster.quorum();
    let zone = writer.options.zone;

    // Prefer the monitor's own report, but not a logged state if status output, which is assumed to be newer, lists the
    // monitor in its quorum.
    let is_in_reported_quorum = observed.in_quorum == Some(true) && quorum.is_some_and(|quorum| !quorum.is_from_log());
    let self_reported_state = if observed.has_answered || !is_in_reported_quorum { monitor.state() } else { None };
    if let Some((state_evidence, state)) = self_reported_state
        && observed.state == Some(state)
    {
        let period = if observed.has_answered { None } else { state_evidence.period };
        let text = match period {
            Some(period) if monitor.stuck_state().is_some() => {
                phrase::StatusSince.with("time", period.first.in_zone(zone))
            }
            Some(period) => phrase::StatusLogged.with("time", period.last.in_zone(zone)),
            None => Phrase::verbatim("{state}").into(),
        };
        return (text.with("state", state.name()), Some(state_evidence));
    }

    let membership = describe_membership(observed);
    if observed.state.is_none() {
        if let Some(no_answer) = monitor.find_latest(|fact| *fact == Fact::NoAnswer) {
            return (phrase::StatusSilent.into(), Some(no_answer));
        }
        if let Some((state_evidence, state)) = self_reported_state
            && let Some(at) = state_evidence.at()
        {
            let text = phrase::StatusWas.with("status", membership).with("state", state.name());
            return (text.with("time", at.in_zone(zone)), Some(state_evidence));
        }
    }

    let source = match quorum {
        Some(quorum) => Some(quorum.observation),
        None => monitor.find_latest(|fact| *fact == Fact::Process { is_running: true }),
    };
    (membership.into(), source)
}

fn describe_membership(observed: &ObservedMonitor) -> Phrase {
    if !observed.is_member {
        return phrase::StatusNoMember;
    }
    match observed.in_quorum {
        Some(true) => phrase::StatusInQuorum,
        Some(false) => phrase::StatusOutOfQuorum,
        None if observed.is_running => phrase::StatusRunning,
        None => phrase::StatusUnknown,
    }
}
