//! Reconstructs each monitor's state over time, such as leader, peon, electing or down.

use monscope_core::input::instant::Instant;

use super::incidents::Incident;
use super::merge::MergedLog;
use super::stalls::{self, Stall};
use crate::evidence::logs::model::{Certainty, Election, Kind, State, StatePeriod, TimeBounds};
use crate::evidence::logs::parse::event::EventKind;

const UNKNOWN_STATE: (State, Certainty) = (State::Unknown, Certainty::Unknown);

/// Returns each monitor's states over `period`. Takes the log by value to free its events first, which lowers peak
/// memory use.
pub(crate) fn find(
    merged_log: MergedLog,
    elections: &[Election],
    incidents: &[Incident],
    stalls: &[Stall],
    period: TimeBounds,
) -> Vec<Vec<StatePeriod>> {
    let mut elections_by_mon: Vec<Vec<usize>> = vec![Vec::new(); merged_log.mons.len()];
    for (index, election) in elections.iter().enumerate() {
        for mon in participants(&merged_log, election).into_iter().filter(|mon| *mon < merged_log.mons.len()) {
            elections_by_mon[mon].push(index);
        }
    }
    drop(merged_log.events);

    let mut states_by_mon = Vec::new();
    for (mon, election_indexes) in elections_by_mon.into_iter().enumerate() {
        let certainty = if merged_log.mons[mon].log.is_some() { Certainty::Observed } else { Certainty::Inferred };
        let roles = infer_roles(mon, certainty, elections, &election_indexes, stalls, period);
        let absences = absence_times(mon, elections, &election_indexes, incidents);
        states_by_mon.push(overlay_downtimes(end_roles(roles, &absences), &downtimes(mon, incidents, period.to)));
    }
    states_by_mon
}

/// The monitors that called an election, voted in it, or are in its quorum.
fn participants(merged_log: &MergedLog, election: &Election) -> Vec<usize> {
    if election.is_initial_quorum() {
        return Vec::new();
    }

    let mut mons = [&election.called_by, election.known_members()].concat();
    for event in merged_log.between(election.at, election.won_at.unwrap_or(election.last_called_at)) {
        match event.kind {
            EventKind::ElectionCall | EventKind::RoundStarted | EventKind::Deferred => mons.push(event.mon),
            EventKind::AckReceived => {
                mons.push(event.mon);
                mons.extend(event.peer);
            }
            _ => {}
        }
    }
    mons.sort_unstable();
    mons.dedup();
    mons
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
fn end_roles(states: Vec<StatePeriod>, times: &[Instant]) -> impl Iterator<Item = StatePeriod> {
    states.into_iter().flat_map(|span| {
        let has_role = matches!(span.state, State::Leader | State::Peon);
        let end = match times.get(times.partition_point(|at| *at < span.from)) {
            Some(absent_at) if has_role => span.to.min(*absent_at),
            _ => span.to,
        };
        let parts = [
            StatePeriod { to: end, ..span },
            StatePeriod { from: end, to: span.to, state: State::Unknown, certainty: Certainty::Unknown },
        ];
        parts.into_iter().filter(|part| part.from < part.to)
    })
}

/// Returns the periods in which a monitor was not running, in order.
fn downtimes(mon: usize, incidents: &[Incident], logs_end: Instant) -> Vec<TimeBounds> {
    let mut starts_and_stops: Vec<(Instant, bool)> = Vec::new();
    for incident in incidents.iter().filter(|incident| incident.monitors.contains(&mon)) {
        match incident.kind {
            kind if kind.is_exit() => starts_and_stops.push((incident.when.to, false)),
            Kind::Restart => starts_and_stops.push((incident.when.from, true)),
            _ => {}
        }
    }
    starts_and_stops.sort_unstable();

    let mut periods = Vec::new();
    let mut down_since = None;
    for (at, is_running) in starts_and_stops {
        match down_since {
            Some(from) if is_running => {
                periods.push(TimeBounds { from, to: at });
                down_since = None;
            }
            None if !is_running => down_since = Some(at),
            _ => {}
        }
    }
    if let Some(from) = down_since {
        periods.push(TimeBounds { from, to: logs_end });
    }
    periods
}

/// Returns `states` with every period in `down_periods` overwritten by `State::Down`.
fn overlay_downtimes(states: impl Iterator<Item = StatePeriod>, down_periods: &[TimeBounds]) -> Vec<StatePeriod> {
    let mut spans: Vec<StatePeriod> = Vec::new();
    let mut downtime_index = 0;
    for mut span in states {
        let mut from = span.from;
        while let Some(downtime) = down_periods.get(downtime_index)
            && downtime.from < span.to
        {
            let down_from = downtime.from.max(from);
            let down_until = downtime.to.clamp(from, span.to);
            push_span(&mut spans, StatePeriod { from, to: down_from, ..span });
            push_span(
                &mut spans,
                StatePeriod { from: down_from, to: down_until, state: State::Down, certainty: Certainty::Inferred },
            );
            from = down_until.max(down_from);
            if downtime.to > span.to {
                break;
            }

            // Clear the role after a restart, because a new process needs an election to rejoin the quorum.
            if span.from < downtime.to && matches!(span.state, State::Leader | State::Peon) {
                (span.state, span.certainty) = UNKNOWN_STATE;
            }
            downtime_index += 1;
        }
        push_span(&mut spans, StatePeriod { from, ..span });
    }
    spans
}

/// Appends `span` unless it is empty, and merges it into the last one if both have the same state.
fn push_span(spans: &mut Vec<StatePeriod>, span: StatePeriod) {
    if span.to <= span.from {
        return;
    }
    match spans.last_mut() {
        Some(last) if last.state == span.state && last.certainty == span.certainty => last.to = span.to,
        _ => spans.push(span),
    }
}

/// Returns the states that the elections imply. `election_indexes` lists the elections that the monitor took part in.
/// `certainty` applies to a state that only the monitor's own log can confirm.
fn infer_roles(
    mon: usize,
    certainty: Certainty,
    elections: &[Election],
    election_indexes: &[usize],
    stalls: &[Stall],
    period: TimeBounds,
) -> Vec<StatePeriod> {
    let mut history = StateHistory { finished: Vec::new(), current: UNKNOWN_STATE, entered_at: period.from };
    let stall_state =
        |stall: &Stall| if stall.monitor == mon { (State::Outside, Certainty::Inferred) } else { UNKNOWN_STATE };

    for (index, election) in elections.iter().enumerate() {
        if let Some(stall) = stalls::ended_by(stalls, election)
            && (stall.is_cluster_wide || stall.monitor == mon)
        {
            history.enter(stall_state(stall), stall.from);
        }
        let takes_part = election_indexes.binary_search(&index).is_ok();
        if takes_part {
            history.enter((State::Electing, certainty), election.at);
        }
        if election.won_at.is_some() || election.is_initial_quorum() {
            history.enter(role_after(election, mon, takes_part, certainty), election.victory_or_start());
        }
    }

    if let Some(stall) = stalls.last()
        && stall.until.is_none()
    {
        history.enter(stall_state(stall), stall.from.min(period.to));
    }
    history.finish_current(period.to);
    history.finished
}

fn role_after(election: &Election, mon: usize, takes_part: bool, certainty: Certainty) -> (State, Certainty) {
    let quorum = election.known_members();
    let (role, certainty) = if election.won_by == Some(mon) {
        (State::Leader, Certainty::Observed)
    } else if quorum.contains(&mon) {
        (State::Peon, certainty)
    } else if takes_part && !quorum.is_empty() {
        (State::Outside, certainty)
    } else {
        return UNKNOWN_STATE;
    };
    if election.is_initial_quorum() { (role, Certainty::Inferred) } else { (role, certainty) }
}

/// Converts a monitor's state changes into periods.
struct StateHistory {
    finished: Vec<StatePeriod>,
    current: (State, Certainty),
    entered_at: Instant,
}

impl StateHistory {
    fn enter(&mut self, next: (State, Certainty), at: Instant) {
        if next != self.current {
            self.finish_current(at);
            self.current = next;
        }
    }

    fn finish_current(&mut self, at: Instant) {
        if at > self.entered_at {
            let (state, certainty) = self.current;
            self.finished.push(StatePeriod { from: self.entered_at, to: at, state, certainty });
            self.entered_at = at;
        }
    }
}
