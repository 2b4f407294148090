//! Reconstructs each monitor's state over time, such as leader, peon, electing or down.

use super::incidents::Incident;
use super::merge::{MergedLog, Mon};
use super::stalls::{self, Stall};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, State, Stretch, Sure, When};

const UNKNOWN: (State, Sure) = (State::Unknown, Sure::Unknown);

/// Returns each monitor's states over `period`. Takes `merged` by value to free its events first, which lowers peak
/// memory use.
pub(in crate::input) fn find(
    merged: MergedLog,
    elections: &[Election],
    incidents: &[Incident],
    stalls: &[Stall],
    period: When,
) -> Vec<Vec<Stretch>> {
    let mut elections_by_mon: Vec<Vec<usize>> = vec![Vec::new(); merged.mons.len()];
    for (index, election) in elections.iter().enumerate() {
        for mon in participants(&merged, election).into_iter().filter(|mon| *mon < merged.mons.len()) {
            elections_by_mon[mon].push(index);
        }
    }
    drop(merged.events);
    let states_of = |(mon, (monitor, election_indexes)): (usize, (&Mon, Vec<usize>))| {
        let certainty = if monitor.log.is_some() { Sure::InLog } else { Sure::Concluded };
        let roles = infer_roles(mon, certainty, elections, &election_indexes, stalls, period);
        overlay_downtimes(roles, &downtimes(mon, incidents, period.to))
    };
    merged.mons.iter().zip(elections_by_mon).enumerate().map(states_of).collect()
}

/// The monitors that called an election, voted in it, or are in its quorum.
fn participants(merged: &MergedLog, election: &Election) -> Vec<usize> {
    if election.is_initial_quorum() {
        return Vec::new();
    }
    let end = election.won_at.unwrap_or(election.tried_at);
    let start = merged.events.partition_point(|event| event.at < election.at);
    let election_events = merged.events[start..].iter().take_while(|event| event.at <= end);
    let events = election_events.filter(|event| {
        matches!(event.kind, EventKind::ElectionCall | EventKind::Round | EventKind::Deferred | EventKind::AckReceived)
    });
    let active_mons = events
        .flat_map(|event| [Some(event.mon), event.peer.filter(|_| event.kind == EventKind::AckReceived)])
        .flatten();
    let mut electing: Vec<usize> = active_mons.chain(election.called_by.iter().copied()).collect();
    electing.extend(election.quorum.iter().flatten());
    electing.sort_unstable();
    electing.dedup();
    electing
}

/// Returns the periods in which a monitor was not running, in order.
fn downtimes(mon: usize, incidents: &[Incident], to: Instant) -> Vec<(Instant, Instant)> {
    let mut changes: Vec<(Instant, bool)> = Vec::new();
    for incident in incidents.iter().filter(|incident| incident.monitors.contains(&mon)) {
        match incident.kind {
            Kind::Stop | Kind::Shutdown | Kind::Crash | Kind::DiskFull | Kind::OutOfMemory => {
                changes.push((incident.when.to, false))
            }
            Kind::Restart => changes.push((incident.when.from, true)),
            _ => {}
        }
    }
    changes.sort_unstable();
    let (mut periods, mut down_since) = (Vec::new(), None);
    for (at, is_running) in changes {
        match down_since {
            Some(from) if is_running => {
                periods.push((from, at));
                down_since = None;
            }
            None if !is_running => down_since = Some(at),
            _ => {}
        }
    }
    periods.extend(down_since.map(|since| (since, to)));
    periods
}

/// Returns `states` with every period in `down_periods` overwritten by `State::Down`.
fn overlay_downtimes(states: Vec<Stretch>, down_periods: &[(Instant, Instant)]) -> Vec<Stretch> {
    let mut result: Vec<Stretch> = Vec::new();
    let mut push = |stretch: Stretch| {
        if stretch.to <= stretch.from {
            return;
        }
        match result.last_mut().filter(|last| (last.state, last.is) == (stretch.state, stretch.is)) {
            Some(last) => last.to = stretch.to,
            None => result.push(stretch),
        }
    };
    let mut downtime_index = 0;
    for mut state in states {
        let mut from = state.from;
        while let Some((since, until)) =
            down_periods.get(downtime_index).copied().filter(|(since, _)| *since < state.to)
        {
            push(Stretch { from, to: since.max(from), ..state });
            let (begin, end) = (since.max(from), until.clamp(from, state.to));
            push(Stretch { from: begin, to: end, state: State::Down, is: Sure::Concluded });
            from = end.max(begin);
            if until > state.to {
                break;
            }
            // Clear the role after a restart, because a new process needs an election to rejoin the quorum.
            if state.from < until && matches!(state.state, State::Leader | State::Peon) {
                (state.state, state.is) = (State::Unknown, Sure::Unknown);
            }
            downtime_index += 1;
        }
        push(Stretch { from, ..state });
    }
    result
}

/// Returns the states that the elections imply. `election_indexes` lists the elections that the monitor took part in.
/// `certainty` applies to a state that only the monitor's own log can confirm.
fn infer_roles(
    mon: usize,
    certainty: Sure,
    elections: &[Election],
    election_indexes: &[usize],
    stalls: &[Stall],
    period: When,
) -> Vec<Stretch> {
    let mut states: Vec<Stretch> = Vec::new();
    let (mut current, mut since) = (UNKNOWN, period.from);
    let mut enter_state = |next: (State, Sure), at: Instant| {
        if next != current && at > since {
            states.push(Stretch { from: since, to: at, state: current.0, is: current.1 });
            since = at;
        }
        current = next;
    };
    let stall_state = |stall: &Stall| if stall.monitor == mon { (State::Outside, Sure::Concluded) } else { UNKNOWN };
    for (index, election) in elections.iter().enumerate() {
        if let Some(stall) = stalls::ended_by(stalls, election).filter(|it| it.is_cluster_wide || it.monitor == mon) {
            enter_state(stall_state(stall), stall.from);
        }
        let quorum = election.quorum.as_deref().unwrap_or_default();
        let takes_part = election_indexes.binary_search(&index).is_ok();
        if takes_part {
            enter_state((State::Electing, certainty), election.at);
        }
        let initial_at = election.is_initial_quorum().then_some(election.at);
        let Some(won_at) = election.won_at.or(initial_at) else { continue };
        let certainty = if initial_at.is_some() { Sure::Concluded } else { certainty };
        let role = match election.won_by {
            Some(winner) if winner == mon => {
                (State::Leader, if initial_at.is_some() { certainty } else { Sure::InLog })
            }
            _ if quorum.contains(&mon) => (State::Peon, certainty),
            _ if takes_part && !quorum.is_empty() => (State::Outside, certainty),
            _ => UNKNOWN,
        };
        enter_state(role, won_at);
    }
    if let Some(stall) = stalls.last().filter(|stall| stall.until.is_none()) {
        enter_state(stall_state(stall), stall.from.min(period.to));
    }
    states.extend((period.to > since).then_some(Stretch {
        from: since,
        to: period.to,
        state: current.0,
        is: current.1,
    }));
    states
}
