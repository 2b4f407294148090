//! What each monitor was, over time.

use crate::input::logs::analysis::incidents::Incident;
use crate::input::logs::analysis::merge::{Merged, Mon};
use crate::input::logs::analysis::stalls::Stall;
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, State, Stretch, Sure};

pub(in crate::input) fn find(
    merged: &Merged,
    elections: &[Election],
    incidents: &[Incident],
    last_stall: Option<&Stall>,
    from: Instant,
    to: Instant,
) -> Vec<Vec<Stretch>> {
    let electing: Vec<Vec<usize>> = elections.iter().map(|election| electing(merged, election)).collect();
    let of = |(mon, about): (usize, &Mon)| {
        let own = if about.log.is_some() { Sure::InLog } else { Sure::Concluded };
        let elections = elections.iter().zip(electing.iter().map(|electing| electing.contains(&mon)));
        let lost_at = last_stall.map_or(to, |stall| stall.from.min(to).max(from));
        let mut states = by_elections(mon, own, elections, from, lost_at);
        if let Some(stall) = last_stall {
            let (state, is) = if stall.monitor == mon { (State::Outside, Sure::Concluded) } else { Default::default() };
            states.push(Stretch { from: states.last().map_or(from, |last| last.to), to, state, is });
        }
        without_process(states, &down(mon, incidents, to))
    };
    merged.mons.iter().enumerate().map(of).collect()
}

/// Who took part in an election: those that called it, joined it, voted, or won it together.
fn electing(merged: &Merged, election: &Election) -> Vec<usize> {
    if election.is_reign() {
        return Vec::new();
    }
    let end = election.won_at.unwrap_or(election.tried_at);
    let began = merged.acts.partition_point(|act| act.at < election.at);
    let during = merged.acts[began..].iter().take_while(|act| act.at <= end);
    let acts = during
        .filter(|act| matches!(act.what, EventKind::Calls | EventKind::Round | EventKind::Defers | EventKind::Acked));
    let joined = acts.flat_map(|act| [Some(act.mon), act.peer.filter(|_| act.what == EventKind::Acked)]).flatten();
    let mut electing: Vec<usize> = joined.chain(election.called_by.iter().copied()).collect();
    electing.extend(election.quorum.iter().flatten());
    electing.sort_unstable();
    electing.dedup();
    electing
}

/// When a monitor had no process, in order.
fn down(mon: usize, incidents: &[Incident], to: Instant) -> Vec<(Instant, Instant)> {
    let mut turns: Vec<(Instant, bool)> = Vec::new();
    for incident in incidents.iter().filter(|incident| incident.monitors.contains(&mon)) {
        match incident.kind {
            Kind::Stop | Kind::Shutdown | Kind::Crash | Kind::DiskFull | Kind::OutOfMemory => {
                turns.push((incident.when.to, false))
            }
            Kind::Restart => turns.push((incident.when.from, true)),
            _ => {}
        }
    }
    turns.sort_unstable();
    let (mut down, mut since) = (Vec::new(), None);
    for (at, runs) in turns {
        match since {
            Some(from) if runs => {
                down.push((from, at));
                since = None;
            }
            None if !runs => since = Some(at),
            _ => {}
        }
    }
    down.extend(since.map(|since| (since, to)));
    down
}

/// Puts the times without a process over whatever the elections say.
fn without_process(states: Vec<Stretch>, down: &[(Instant, Instant)]) -> Vec<Stretch> {
    let mut found: Vec<Stretch> = Vec::new();
    let mut push = |stretch: Stretch| {
        if stretch.to <= stretch.from {
            return;
        }
        match found.last_mut().filter(|last| (last.state, last.is) == (stretch.state, stretch.is)) {
            Some(last) => last.to = stretch.to,
            None => found.push(stretch),
        }
    };
    let mut next = 0;
    for mut state in states {
        let mut from = state.from;
        while let Some((since, until)) = down.get(next).copied().filter(|(since, _)| *since < state.to) {
            push(Stretch { from, to: since.max(from), ..state });
            let (begin, end) = (since.max(from), until.clamp(from, state.to));
            push(Stretch { from: begin, to: end, state: State::Down, is: Sure::Concluded });
            from = end.max(begin);
            if until > state.to {
                break;
            }
            // A new process is not in the quorum until it has been through an election.
            if state.from < until && matches!(state.state, State::Leader | State::Peon) {
                (state.state, state.is) = (State::Unknown, Sure::Unknown);
            }
            next += 1;
        }
        push(Stretch { from, ..state });
    }
    found
}

/// `elections`: each with whether the monitor took part.
fn by_elections<'a>(
    mon: usize,
    own: Sure,
    elections: impl Iterator<Item = (&'a Election, bool)>,
    from: Instant,
    to: Instant,
) -> Vec<Stretch> {
    let mut states: Vec<Stretch> = Vec::new();
    let (mut now, mut is, mut since) = (State::Unknown, Sure::Unknown, from);
    let mut turn = |state: State, sure: Sure, at: Instant, states: &mut Vec<Stretch>| {
        if (state, sure) != (now, is) {
            if at > since {
                states.push(Stretch { from: since, to: at, state: now, is });
                since = at;
            }
            (now, is) = (state, sure);
        }
    };
    for (election, takes_part) in elections {
        let quorum = election.quorum.as_deref().unwrap_or_default();
        if takes_part {
            turn(State::Electing, own, election.at, &mut states);
        }
        let reign = election.is_reign().then_some(election.at);
        let Some(won_at) = election.won_at.or(reign) else { continue };
        let own = if reign.is_some() { Sure::Concluded } else { own };
        let (state, sure) = match election.won_by {
            Some(winner) if winner == mon => (State::Leader, if reign.is_some() { own } else { Sure::InLog }),
            _ if quorum.contains(&mon) => (State::Peon, own),
            _ if quorum.is_empty() => (State::Unknown, Sure::Unknown),
            _ if takes_part => (State::Outside, own),
            _ => (State::Unknown, Sure::Unknown),
        };
        turn(state, sure, won_at, &mut states);
    }
    if to > since {
        states.push(Stretch { from: since, to, state: now, is });
    }
    states
}
