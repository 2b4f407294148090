//! Builds a recording from a `monscope lab` run. The recording has no messages or timers, because the logs do not show
//! them.

use monscope_core::experiment::real_run::{RealEvent, RealRun, RealState};
use monscope_core::mon::{MonId, Rank, RankSet, State, Time};
use monscope_core::scenario::Scenario;

use super::{Monitor, Period, Recording, Status};
use crate::stage::provenance::EvidenceLevel;
use crate::stage::scene::Scene;

impl Recording {
    pub fn of_real_run(real_run: &RealRun, scenario: &Scenario) -> Self {
        let outages = real_run.periods(|_, state| !real_run.events.is_empty() && state.serving_leader().is_none());
        Self {
            end_us: real_run.end.as_micros(),
            names: scenario.monitors.iter().map(|mon| mon.name.clone()).collect(),
            monitors: build_monitors(real_run, scenario),
            outages: outages.into_iter().map(|(from, to)| (from.as_micros(), to.map(Time::as_micros))).collect(),
            real: Some(real_run.clone()),
            ..Self::default()
        }
    }
}

fn build_monitors(real_run: &RealRun, scenario: &Scenario) -> Vec<Monitor> {
    let initial_monitor = |mon: MonId| {
        let rank = scenario.rank_of(mon).map(|rank| rank.0);
        let mut monitor = Monitor { rank, is_rank_known: rank.is_some(), ..Monitor::default() };
        // Each monitor starts as down. That state is inferred, because a stopped process logs nothing.
        if !real_run.events.is_empty() {
            monitor.periods.push(Period { start_us: 0, status: Status::Down, certainty: EvidenceLevel::Inferred });
        }
        monitor
    };
    let mut monitors: Vec<Monitor> = (0..scenario.monitors.len() as u8).map(MonId).map(initial_monitor).collect();

    for (at, mon, event) in &real_run.events {
        let at_us = at.as_micros();
        let monitor = &mut monitors[mon.index()];
        let period = match event {
            RealEvent::Role { state, .. } => {
                Period { start_us: at_us, status: status_from_state(*state), certainty: EvidenceLevel::Observed }
            }
            RealEvent::Stop => {
                monitor.stops.push(at_us);
                Period { start_us: at_us, status: Status::Down, certainty: EvidenceLevel::Inferred }
            }
            _ => continue,
        };
        if monitor.periods.last().is_none_or(|last_period| last_period.status != period.status) {
            monitor.periods.push(period);
        }
    }
    monitors
}

const fn status_from_state(state: State) -> Status {
    match state {
        State::Leader => Status::Leader,
        State::Peon => Status::Peon,
        State::Electing => Status::Electing,
        State::Probing => Status::Probing,
        State::Synchronizing => Status::Synchronizing,
        State::Down => Status::Down,
    }
}

/// Adds the logged epochs, votes, leaders and broken links to a scene that has only the monitors' states.
pub(super) fn add_logged_details(scene: &mut Scene, state: &RealState) {
    // A monitor that is not in the initial monmap takes its id as its rank once it has joined a quorum.
    let ranks: Vec<Option<Rank>> = scene
        .monitors
        .iter()
        .map(|mon| mon.rank.or(state.ever_in_quorum.contains(&mon.id).then_some(Rank(mon.id.0))))
        .collect();
    let rank_of = |mon: MonId| ranks[mon.index()];

    for mon in &mut scene.monitors {
        let logged_mon = state.monitor(mon.id);
        mon.rank = rank_of(mon.id);
        mon.epoch = (logged_mon.epoch > 0).then_some(logged_mon.epoch);
        mon.paused = logged_mon.is_paused;
        mon.participating = !logged_mon.has_exited_quorum;

        let leader = if logged_mon.state.in_quorum() { logged_mon.leader } else { None };
        mon.leader = leader.and_then(rank_of);
        mon.quorum = match leader {
            Some(leader) => state.quorum_of(leader).iter().copied().filter_map(rank_of).collect(),
            None => RankSet::EMPTY,
        };

        // Require an odd epoch, because a monitor with an even epoch has not joined the new election yet.
        let is_voting =
            logged_mon.state == State::Electing && !logged_mon.has_exited_quorum && !logged_mon.epoch.is_multiple_of(2);
        // During an election, the logged `leader` is the monitor's vote.
        let candidate = if is_voting { logged_mon.leader } else { None };
        mon.electing_me = candidate == Some(mon.id);
        mon.leader_acked = if mon.electing_me { None } else { candidate.and_then(rank_of) };
        mon.acked_me = if mon.electing_me {
            state.voters_for(mon.id).iter().copied().filter_map(rank_of).collect()
        } else {
            Vec::new()
        };
    }

    scene.leader = state.serving_leader();
    scene.cuts = state.cut_links.iter().copied().collect();
}
