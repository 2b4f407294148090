//! Reconstructs each monitor's state over time, such as leader, peon, electing or down.

use super::incidents::Incident;
use super::merge::{MergedLog, Mon};
use super::stalls::{self, Stall};
use crate::input::logs::model::{Election, Kind, State, Stretch, Sure, When};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

const UNKNOWN_STATE: (State, Sure) = (State::Unknown, Sure::Unknown);

/// Returns each monitor's states over `period`. Takes the log by value to free its events first, which lowers peak
/// memory use.
pub(in crate::input) fn find(
    merged_log: MergedLog,
    elections: &[Election],
    incidents: &[Incident],
    stalls: &[Stall],
    period: When,
) -> Vec<Vec<Stretch>> {
    let mut elections_by_mon: Vec<Vec<usize>> = vec![Vec::new(); merged_log.mons.len()];
    for (index, election) in elections.iter().enumerate() {
        for mon in participants(&merged_log, election).into_iter().filter(|mon| *mon < merged_log.mons.len()) {
            elections_by_mon[mon].push(index);
        }
    }
    drop(merged_log.events);
    let states_of = |(mon, (monitor, election_indexes)): (usize, (&Mon, Vec<usize>))| {
        let certainty = if monitor.log.is_some() { Sure::InLog } else { Sure::Concluded };
        let roles = infer_roles(mon, certainty, elections, &election_indexes, stalls, period);
        let absences = absence_times(mon, elections, &election_indexes, incidents);
        overlay_downtimes(end_roles(roles, &absences), &downtimes(mon, incidents, period.to))
    };
    merged_log.mons.iter().zip(elections_by_mon).enumerate().map(states_of).collect()
}

/// The monitors that called an election, voted in it, or are in its quorum.
fn participants(merged_log: &MergedLog, election: &Election) -> Vec<usize> {
    if election.is_initial_quorum() {
        return Vec::new();
    }
    let election_end = election.won_at.unwrap_or(election.tried_at);
    let start_index = merged_log.events.partition_point(|event| event.at < election.at);
    let election_events = merged_log.events[start_index..].iter().take_while(|event| event.at <= election_end);
    let events = election_events.filter(|event| {
        matches!(
            event.kind,
            EventKind::ElectionCall | EventKind::RoundStarted | EventKind::Deferred | EventKind::AckReceived
        )
    });
    let active_mons = events
        .flat_map(|event| [Some(event.mon), event.peer.filter(|_| event.kind == EventKind::AckReceived)])
        .flatten();
    let mut participant_mons: Vec<usize> = active_mons.chain(election.called_by.iter().copied()).collect();
    participant_mons.extend(election.quorum.iter().flatten());
    participant_mons.sort_unstable();
    participant_mons.dedup();
    participant_mons
}

/// Returns the times at which a monitor was lost, or its quorum began an election without it, in order.
fn absence_times(
    mon: usize,
    elections: &[Election],
    election_indexes: &[usize],
    incidents: &[Incident],
) -> Vec<Instant> {
    let losses = incidents.iter().filter(|incident| incident.kind == Kind::Lost && incident.monitors.contains(&mon));
    let mut times: Vec<Instant> = losses.map(|loss| loss.when.to).collect();
    let mut quorum: &[usize] = &[];
    for (index, election) in elections.iter().enumerate() {
        // A monitor that is out of quorum can call an election without ending the quorum.
        let ends_quorum = election.won_at.is_some() || election.called_by.iter().any(|caller| quorum.contains(caller));
        if ends_quorum && election.won_by != Some(mon) && election_indexes.binary_search(&index).is_err() {
            times.push(election.at);
        }
        quorum = election.quorum.as_deref().unwrap_or(quorum);
    }
    times.sort_unstable();
    times
}

/// Ends each period as leader or peon at the first of `times` within it. The rest of that period is unknown.
fn end_roles(states: Vec<Stretch>, times: &[Instant]) -> impl Iterator<Item = Stretch> {
    states.into_iter().flat_map(|span| {
        let absent_at = times.get(times.partition_point(|at| *at < span.from));
        let end = absent_at
            .filter(|_| matches!(span.state, State::Leader | State::Peon))
            .map_or(span.to, |at| span.to.min(*at));
        let parts =
            [Stretch { to: end, ..span }, Stretch { from: end, to: span.to, state: State::Unknown, is: Sure::Unknown }];
        parts.into_iter().filter(|part| part.from < part.to)
    })
}

/// Returns the periods in which a monitor was not running, in order.
fn downtimes(mon: usize, incidents: &[Incident], logs_end: Instant) -> Vec<(Instant, Instant)> {
    let mut starts_and_stops: Vec<(Instant, bool)> = Vec::new();
    for incident in incidents.iter().filter(|incident| incident.monitors.contains(&mon)) {
        match incident.kind {
            kind if kind.is_exit() => starts_and_stops.push((incident.when.to, false)),
            Kind::Restart => starts_and_stops.push((incident.when.from, true)),
            _ => {}
        }
    }
    starts_and_stops.sort_unstable();
    let (mut periods, mut down_since) = (Vec::new(), None);
    for (at, is_running) in starts_and_stops {
        match down_since {
            Some(from) if is_running => {
                periods.push((from, at));
                down_since = None;
            }
            None if !is_running => down_since = Some(at),
            _ => {}
        }
    }
    periods.extend(down_since.map(|since| (since, logs_end)));
    periods
}

/// Returns `states` with every period in `down_periods` overwritten by `State::Down`.
fn overlay_downtimes(states: impl Iterator<Item = Stretch>, down_periods: &[(Instant, Instant)]) -> Vec<Stretch> {
    let mut spans: Vec<Stretch> = Vec::new();
    let mut push_span = |span: Stretch| {
        if span.to <= span.from {
            return;
        }
        match spans.last_mut().filter(|last| (last.state, last.is) == (span.state, span.is)) {
            Some(last) => last.to = span.to,
            None => spans.push(span),
        }
    };
    let mut downtime_index = 0;
    for mut span in states {
        let mut from = span.from;
        while let Some((down_from, down_until)) =
            down_periods.get(downtime_index).copied().filter(|(down_from, _)| *down_from < span.to)
        {
            push_span(Stretch { from, to: down_from.max(from), ..span });
            let (begin, end) = (down_from.max(from), down_until.clamp(from, span.to));
            push_span(Stretch { from: begin, to: end, state: State::Down, is: Sure::Concluded });
            from = end.max(begin);
            if down_until > span.to {
                break;
            }
            // Clear the role after a restart, because a new process needs an election to rejoin the quorum.
            if span.from < down_until && matches!(span.state, State::Leader | State::Peon) {
                (span.state, span.is) = (State::Unknown, Sure::Unknown);
            }
            downtime_index += 1;
        }
        push_span(Stretch { from, ..span });
    }
    spans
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
    let (mut current_state, mut entered_at) = (UNKNOWN_STATE, period.from);
    let mut enter_state = |next_state: (State, Sure), at: Instant| {
        if next_state != current_state && at > entered_at {
            states.push(Stretch { from: entered_at, to: at, state: current_state.0, is: current_state.1 });
            entered_at = at;
        }
        current_state = next_state;
    };
    let stall_state =
        |stall: &Stall| if stall.monitor == mon { (State::Outside, Sure::Concluded) } else { UNKNOWN_STATE };
    for (index, election) in elections.iter().enumerate() {
        if let Some(stall) =
            stalls::ended_by(stalls, election).filter(|stall| stall.is_cluster_wide || stall.monitor == mon)
        {
            enter_state(stall_state(stall), stall.from);
        }
        let quorum = election.quorum.as_deref().unwrap_or_default();
        let takes_part = election_indexes.binary_search(&index).is_ok();
        if takes_part {
            enter_state((State::Electing, certainty), election.at);
        }
        let initial_quorum_at = election.is_initial_quorum().then_some(election.at);
        let Some(won_at) = election.won_at.or(initial_quorum_at) else { continue };
        let certainty = if initial_quorum_at.is_some() { Sure::Concluded } else { certainty };
        let role = match election.won_by {
            Some(winner) if winner == mon => {
                (State::Leader, if initial_quorum_at.is_some() { certainty } else { Sure::InLog })
            }
            _ if quorum.contains(&mon) => (State::Peon, certainty),
            _ if takes_part && !quorum.is_empty() => (State::Outside, certainty),
            _ => UNKNOWN_STATE,
        };
        enter_state(role, won_at);
    }
    if let Some(stall) = stalls.last().filter(|stall| stall.until.is_none()) {
        enter_state(stall_state(stall), stall.from.min(period.to));
    }
    states.extend((period.to > entered_at).then_some(Stretch {
        from: entered_at,
        to: period.to,
        state: current_state.0,
        is: current_state.1,
    }));
    states
}
