//! Builds a recording from a `monscope lab` run. The recording has no messages or timers, because the logs do not show
//! them.

use super::{Monitor, Period, Recording, Status};
use crate::experiment::real_run::{RealEvent, RealRun, RealState};
use crate::mon::{MonId, Rank, State};
use crate::scenario::Scenario;
use crate::view::{Known, Scene};

impl Recording {
    pub fn of_real_run(real_run: &RealRun, scenario: &Scenario) -> Self {
        let build_monitor = |mon: MonId| {
            let rank = scenario.rank_of(mon).map(|rank| rank.0);
            // Each monitor starts as down. That state is inferred, because a stopped process logs nothing.
            let periods =
                real_run.events.first().map(|_| Period(0, Status::Down, Known::Concluded)).into_iter().collect();
            Monitor { rank, is_rank_known: rank.is_some(), periods, ..Monitor::default() }
        };
        let mut monitors: Vec<Monitor> = (0..scenario.monitors.len() as u8).map(MonId).map(build_monitor).collect();
        for (at, mon, event) in &real_run.events {
            let monitor = &mut monitors[mon.index()];
            let period = match event {
                RealEvent::Role { state, .. } => Period(at.0, status_from_state(*state), Known::InLog),
                RealEvent::Stop => {
                    monitor.stops.push(at.0);
                    Period(at.0, Status::Down, Known::Concluded)
                }
                _ => continue,
            };
            if monitor.periods.last().is_none_or(|last_period| last_period.1 != period.1) {
                monitor.periods.push(period);
            }
        }
        let outages = real_run.periods(|_, state| !real_run.events.is_empty() && state.serving_leader().is_none());
        Self {
            end_us: real_run.end.0,
            names: scenario.monitors.iter().map(|mon| mon.name.clone()).collect(),
            monitors,
            outages: outages.into_iter().map(|(from, to)| (from.0, to.map(|to| to.0))).collect(),
            real: Some(real_run.clone()),
            ..Self::default()
        }
    }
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
    let ranks = scene.monitors.iter().map(|mon| mon.rank.or(state.ever_in_quorum.get(&mon.id).map(|id| Rank(id.0))));
    let ranks: Vec<Option<Rank>> = ranks.collect();
    let rank_of = |mon: MonId| ranks[mon.index()];
    for mon in &mut scene.monitors {
        let logged_mon = state.monitor(mon.id);
        let leader = logged_mon.leader.filter(|_| logged_mon.state.in_quorum());
        mon.rank = rank_of(mon.id);
        mon.epoch = Some(logged_mon.epoch).filter(|epoch| *epoch > 0);
        mon.leader = leader.and_then(rank_of);
        mon.quorum = leader.iter().flat_map(|leader| state.quorum_of(*leader)).copied().filter_map(rank_of).collect();
        // Require an odd epoch, because a monitor with an even epoch has not joined the new election yet.
        let is_voting =
            logged_mon.state == State::Electing && !logged_mon.has_exited_quorum && !logged_mon.epoch.is_multiple_of(2);
        mon.electing_me = is_voting && logged_mon.leader == Some(mon.id);
        mon.leader_acked = logged_mon.leader.filter(|_| is_voting && !mon.electing_me).and_then(rank_of);
        mon.acked_me =
            state.voters_for(mon.id).iter().copied().filter(|_| mon.electing_me).filter_map(rank_of).collect();
        (mon.paused, mon.participating) = (logged_mon.is_paused, !logged_mon.has_exited_quorum);
    }
    scene.leader = state.serving_leader();
    scene.cuts = state.cut_links.iter().copied().collect();
}
