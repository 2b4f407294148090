//! A simulated run, measured as the real ones were.

use std::collections::BTreeSet;

use monscope_core::mon::{Kind, MonId, Monitor, RankSet, Span, State, Time, Timer};
use monscope_core::sim::{Event, EventId, EventKind, World};

use super::outcome::Outcome;
use super::play::digits;

/// A leader and its quorum.
#[derive(Clone, Debug)]
struct Leadership {
    leader: MonId,
    quorum: RankSet,
    members: Vec<MonId>,
    epoch: u32,
}

/// Measures the phase from `from` until now.
pub fn outcome(world: &World, events: &[Event], from: Time) -> Outcome {
    let begin = events.partition_point(|event| event.at < from);
    let (earlier, phase) = events.split_at(begin);
    let max_epoch = |events: &[Event]| events.iter().map(|event| event.epoch).max().unwrap_or(0);
    let before = max_epoch(earlier);
    let victories: Vec<&Event> = phase.iter().filter(|event| event.kind == EventKind::Victory).collect();
    let starts = election_starts(phase);
    let first_call = starts
        .iter()
        .find_map(|start| events.get(start.get() as usize - 1).filter(|start| is_called_by_monitor(start)));
    let since = |event: &Event| event.at.since(from).0;
    let leadership = current_leadership(world);
    Outcome {
        end: leadership.as_ref().map_or_else(
            || "none".to_owned(),
            |leadership| format!("{}/{}", leadership.leader.0, digits(leadership.quorum)),
        ),
        first_quorum: victories.first().map_or_else(|| "-".to_owned(), |victory| digits(victory.quorum)),
        victories: victories.len() as u32,
        starts: starts.len() as u32,
        epoch_increase: max_epoch(phase).saturating_sub(before),
        first_call_us: first_call.map(since),
        first_victory_us: victories.first().map(|victory| since(victory)),
        settle_us: leadership.and_then(|leadership| settle_time(phase, &leadership, from)).map(|span| span.0),
    }
}

/// The events that caused a monitor to send proposals.
fn election_starts(phase: &[Event]) -> BTreeSet<EventId> {
    phase
        .iter()
        .filter(|event| event.kind == EventKind::Send && event.message == Some(Kind::Propose))
        .filter_map(|event| event.cause)
        .collect()
}

/// Whether Ceph would log this as calling an election. It does not when the elector restarts by itself: on a timeout,
/// an unexpected victory, or a change of the disallowed leaders.
fn is_called_by_monitor(start: &Event) -> bool {
    let by_elector = start.timer == Some(Timer::Election) || start.message == Some(Kind::Victory);
    !by_elector && start.branches().all(|branch| branch.id() != "C4-START")
}

/// The leader with the highest epoch, ignoring paused monitors.
fn current_leadership(world: &World) -> Option<Leadership> {
    let is_leader = |m: &&Monitor| m.state == State::Leader && world.process(m.id).paused_by.is_none();
    let leader = world.monitors().iter().filter(is_leader).max_by_key(|m| m.elector.epoch())?;
    let members = leader.quorum.iter().filter_map(|rank| world.owner(leader.monmap.addr(rank)?)).collect();
    Some(Leadership { leader: leader.id, quorum: leader.quorum, members, epoch: leader.elector.epoch() })
}

/// The time until the last member joined the quorum, if that happened in this phase.
fn settle_time(phase: &[Event], leadership: &Leadership, from: Time) -> Option<Span> {
    let joins_quorum = |event: &&Event| {
        let kind = matches!(event.kind, EventKind::State | EventKind::Epoch);
        let state = matches!(event.state, State::Leader | State::Peon);
        kind && state
            && event.epoch == leadership.epoch
            && event.mon.is_some_and(|mon| leadership.members.contains(&mon))
    };
    phase.iter().rfind(joins_quorum).map(|event| event.at.since(from))
}
