//! Builds a recording that shows a single instant: the cluster state in a diagnosis report.

use super::latest::display_name;
use super::{Election, Monitor, Origin, Period, Quorum, Recording, Status};
use crate::diagnosis::observed::{self, ObservedMonitor};
use crate::diagnosis::{QuorumState, Report};
use crate::input::Evidence;
use crate::mon::State;
use crate::mon::rank::MONITORS_MAX;
use crate::view::Known;

impl Recording {
    /// Builds a recording of the state that `report` describes. Returns `None` if the evidence names no monitor.
    pub fn of_report(report: &Report, evidence: &Evidence) -> Option<Self> {
        let mut observed = observed::monitors(evidence, &report.findings);
        observed.truncate(MONITORS_MAX);
        let ids_where = |is_wanted: &dyn Fn(&ObservedMonitor) -> bool| -> Vec<u8> {
            (0..).zip(&observed).filter(|(_, monitor)| is_wanted(monitor)).map(|(id, _)| id).collect()
        };
        let is_member = |monitor: &ObservedMonitor| report.quorum.members.contains(&monitor.name);
        let winner = ids_where(&|monitor| is_member(monitor) && monitor.state == Some(State::Leader)).first().copied();
        let election = Election { winner, quorum: ids_where(&is_member), ..Election::default() };
        // Show which monitors can reach each other only if the status output comes from exactly one monitor. Otherwise
        // the evidence does not say which monitor reached which.
        let mut responders = observed.iter().filter(|monitor| monitor.has_answered);
        let sole_responder = responders.next().filter(|_| responders.next().is_none());
        let reached_ids =
            sole_responder.map(|sole_responder| ids_where(&|monitor| sole_responder.reached.contains(&monitor.name)));
        let groups = reached_ids.filter(|group| group.len() > 1).into_iter().collect();
        (!observed.is_empty()).then(|| Self {
            origin: Origin::Status(match report.quorum.state {
                QuorumState::Shown => Quorum::Present,
                QuorumState::Unstable => Quorum::Unstable,
                QuorumState::Lost => Quorum::Lost,
                QuorumState::Unknown => Quorum::Unknown,
            }),
            names: observed.iter().map(|monitor| display_name(&monitor.name)).collect(),
            monitors: (0..).zip(&observed).map(|(id, it)| build_monitor(id, it, is_member(it))).collect(),
            elections: winner.map(|_| election).into_iter().collect(),
            groups,
            ..Self::default()
        })
    }
}

fn build_monitor(id: u8, observed: &ObservedMonitor, is_in_quorum: bool) -> Monitor {
    let status = match observed.state {
        Some(State::Leader) => Status::Leader,
        Some(State::Peon) => Status::Peon,
        Some(State::Electing) => Status::Electing,
        Some(State::Probing) => Status::Probing,
        Some(State::Synchronizing) => Status::Synchronizing,
        Some(State::Down) => Status::Down,
        None if is_in_quorum => Status::InQuorum,
        None if observed.is_running && observed.in_quorum == Some(false) => Status::Outside,
        None if observed.is_running => Status::Running,
        None if observed.in_quorum == Some(false) => Status::Missing,
        None => Status::Unknown,
    };
    let certainty = match observed.state {
        None if is_in_quorum => Known::InLog,
        None if observed.is_running => Known::Concluded,
        None => Known::Unknown,
        Some(_) if observed.is_inferred => Known::Concluded,
        Some(_) => Known::InLog,
    };
    Monitor {
        rank: observed.is_member.then_some(id),
        is_rank_known: observed.is_ranked,
        epoch: observed.epoch.and_then(|epoch| epoch.try_into().ok()),
        periods: vec![Period(0, status, certainty)],
        ..Monitor::default()
    }
}
