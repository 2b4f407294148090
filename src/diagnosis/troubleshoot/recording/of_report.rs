//! Builds a recording that shows a single instant: the cluster state in a diagnosis report.

use monscope_core::mon::State;
use monscope_core::mon::rank::MONITORS_MAX;
use monscope_view::source::recording::{Election, Monitor, Origin, Period, QuorumStatus, Recording, Status};
use monscope_view::stage::provenance::EvidenceLevel;

use super::display_name;
use crate::evidence::observation::Evidence;
use crate::findings::observed::ObservedMonitor;
use crate::findings::{QuorumState, observed};
use crate::report::Report;

/// Builds a recording of the state that `report` describes. Returns `None` if the evidence names no monitor.
pub fn of_report(report: &Report, evidence: &Evidence) -> Option<Recording> {
    let mut observed_monitors = observed::monitors(evidence, &report.findings);
    observed_monitors.truncate(MONITORS_MAX);
    if observed_monitors.is_empty() {
        return None;
    }

    let is_in_quorum = |monitor: &ObservedMonitor| report.quorum.members.contains(&monitor.name);
    let is_leader = |monitor: &ObservedMonitor| is_in_quorum(monitor) && monitor.state == Some(State::Leader);
    let mut elections = Vec::new();
    if let Some(&winner) = ids_where(&observed_monitors, &is_leader).first() {
        let quorum = ids_where(&observed_monitors, &is_in_quorum);
        elections.push(Election { winner: Some(winner), quorum, ..Election::default() });
    }

    Some(Recording {
        origin: Origin::Status(match report.quorum.state {
            QuorumState::Shown => QuorumStatus::Present,
            QuorumState::Unstable => QuorumStatus::Unstable,
            QuorumState::Lost => QuorumStatus::Lost,
            QuorumState::Unknown => QuorumStatus::Unknown,
        }),
        names: observed_monitors.iter().map(|monitor| display_name(&monitor.name)).collect(),
        monitors: (0..)
            .zip(&observed_monitors)
            .map(|(id, monitor)| build_monitor(id, monitor, is_in_quorum(monitor)))
            .collect(),
        elections,
        groups: reachable_group(&observed_monitors).into_iter().collect(),
        ..Recording::default()
    })
}

fn ids_where(monitors: &[ObservedMonitor], predicate: &dyn Fn(&ObservedMonitor) -> bool) -> Vec<u8> {
    (0..).zip(monitors).filter(|(_, monitor)| predicate(monitor)).map(|(id, _)| id).collect()
}

/// Returns the monitors that can reach each other, if the status output comes from exactly one monitor. Otherwise the
/// evidence does not say which monitor reached which.
fn reachable_group(monitors: &[ObservedMonitor]) -> Option<Vec<u8>> {
    let mut responders = monitors.iter().filter(|monitor| monitor.has_answered);
    let (Some(responder), None) = (responders.next(), responders.next()) else {
        return None;
    };

    let group = ids_where(monitors, &|monitor| responder.reached_monitors.contains(&monitor.name));
    (group.len() > 1).then_some(group)
}

fn build_monitor(id: u8, observation: &ObservedMonitor, is_in_quorum: bool) -> Monitor {
    let status = match observation.state {
        Some(State::Leader) => Status::Leader,
        Some(State::Peon) => Status::Peon,
        Some(State::Electing) => Status::Electing,
        Some(State::Probing) => Status::Probing,
        Some(State::Synchronizing) => Status::Synchronizing,
        Some(State::Down) => Status::Down,
        None if is_in_quorum => Status::InQuorum,
        None if observation.is_running && observation.in_quorum == Some(false) => Status::Outside,
        None if observation.is_running => Status::Running,
        None if observation.in_quorum == Some(false) => Status::Missing,
        None => Status::Unknown,
    };
    let certainty = match observation.state {
        None if is_in_quorum => EvidenceLevel::Observed,
        None if observation.is_running => EvidenceLevel::Inferred,
        None => EvidenceLevel::Unknown,
        Some(_) if observation.is_state_inferred => EvidenceLevel::Inferred,
        Some(_) => EvidenceLevel::Observed,
    };
    Monitor {
        rank: observation.is_member.then_some(id),
        is_rank_known: observation.has_known_rank,
        epoch: observation.epoch.and_then(|epoch| epoch.try_into().ok()),
        periods: vec![Period { start_us: 0, status, certainty }],
        ..Monitor::default()
    }
}
