//! Builds a [`Scene`] from a player's current state.

use monscope_core::mon::paxos::Phase;
use monscope_core::mon::{Kind, MonId, Monitor, RankSet, Span, State, Timer};
use monscope_core::player::Player;
use monscope_core::player::phases::Focus;
use monscope_core::scenario::Scripted;
use monscope_core::sim::{EventKind, Flight, Wire};

use super::annotations::Annotations;
use super::overlay::{ClusterOverlay, MonitorOverlay};
use super::scene::{ActionScene, DownScene, FlightScene, MonScene, Scene, TimerScene};

/// The maximum number of blocked messages that a scene lists for each direction of a link. Older ones are only counted.
pub(super) const MAX_HELD_PER_LINK: usize = 16;

/// Returns the scene at the player's current time.
pub fn gather(player: &Player) -> Scene {
    let world = player.world();
    let to_action_scene = |(entry, outage_duration): (&Scripted, Span)| ActionScene {
        at: entry.at,
        action: entry.action.clone(),
        by: entry.by,
        unwritable: outage_duration,
    };
    let (flights, omitted_counts) = messages_in_flight(world.wire(), world.monitors().len());

    Scene {
        now: player.now(),
        monitors: world.monitors().iter().map(|monitor| mon_scene(player, monitor)).collect(),
        flights,
        omitted_flights: omitted_counts,
        cuts: world.wire().cuts().collect(),
        filters: link_filters(world.wire(), world.monitors().len()),
        groups: world.partition().to_vec(),
        leader: world.serving(),
        unwritable_since: world.unwritable_since(),
        outage_cause: player.outage_cause().map(to_action_scene),
        splits: player.world().reported_netsplits(player.now()),
        last_action: player.last_action().map(to_action_scene),
        overlay: ClusterOverlay::from_player(player),
        focus: Focus::default(),
        annotations: Annotations::from_player(player),
        hidden: player.hidden(),
    }
}

/// Returns every ordered pair of monitor ids.
fn monitor_pairs(monitor_count: usize) -> impl Iterator<Item = (MonId, MonId)> {
    let ids = move || (0..monitor_count).map(|id| MonId(id as u8));
    ids().flat_map(move |from| ids().map(move |to| (from, to)))
}

fn link_filters(wire: &Wire, monitor_count: usize) -> Vec<(MonId, MonId, u32)> {
    let filter_on_link = |(from, to)| {
        let (kind_mask, _) = wire.link(from, to).filter?;
        Some((from, to, kind_mask))
    };
    monitor_pairs(monitor_count).filter_map(filter_on_link).collect()
}

/// Returns the visible messages in flight, and the number of omitted messages of each kind.
fn messages_in_flight(wire: &Wire, monitor_count: usize) -> (Vec<FlightScene>, [u32; Kind::COUNT]) {
    let mut flights: Vec<FlightScene> = wire.scheduled_flights().map(flight_scene).collect();
    for (from, to) in monitor_pairs(monitor_count) {
        let held_messages = wire.held(from, to);
        let omitted_count = held_messages.len().saturating_sub(MAX_HELD_PER_LINK);
        flights.extend(held_messages.skip(omitted_count).flatten().map(flight_scene));
    }

    let mut omitted_counts = *wire.counts();
    for flight in &flights {
        omitted_counts[flight.kind as usize] -= 1;
    }
    (flights, omitted_counts)
}

fn flight_scene(flight: &Flight) -> FlightScene {
    FlightScene {
        id: flight.sent_by.get(),
        from: flight.message.from,
        to: flight.to,
        kind: flight.message.body.kind(),
        epoch: flight.message.body.epoch(),
        sent: flight.departure,
        due: flight.due,
        held_at: flight.start_progress,
    }
}

pub(crate) fn mon_scene(player: &Player, monitor: &Monitor) -> MonScene {
    let process = player.world().process(monitor.id);
    let was_killed =
        process.ended_by.and_then(|id| player.event(id)).is_some_and(|event| event.kind == EventKind::User);
    let is_in_quorum = monitor.state.in_quorum();

    MonScene {
        id: monitor.id,
        name: monitor_name(player, monitor.id),
        // For a monitor that is down, use its rank in the monmap, of which it is still a member.
        rank: if process.up { monitor.rank } else { player.world().monmap_rank(monitor.id) },
        state: Some(monitor.state),
        epoch: Some(monitor.elector.epoch()),
        electing_me: monitor.elector.electing_me(),
        acked_me: monitor.elector.acked_me(),
        leader_acked: monitor.elector.leader_acked(),
        leader: if is_in_quorum { monitor.leader } else { None },
        quorum: if is_in_quorum { monitor.quorum } else { RankSet::EMPTY },
        participating: monitor.elector.participating(),
        paused: process.paused_by.is_some(),
        active: monitor.paxos.phase == Phase::Active,
        outside_quorum: monitor.outside_quorum.len(),
        down: (!process.up).then_some(DownScene { since: process.since, killed: was_killed }),
        timer: timer_for_state(monitor),
        overlay: MonitorOverlay::from_monitor(player, monitor),
    }
}

fn monitor_name(player: &Player, mon: MonId) -> String {
    player.scenario().monitors.get(mon.index()).map_or_else(String::new, |spec| spec.name.clone())
}

/// Returns the timer that the monitor is waiting on in its current state, if that timer is armed.
fn timer_for_state(monitor: &Monitor) -> Option<TimerScene> {
    let timer = match monitor.state {
        State::Electing => Timer::Election,
        State::Probing => Timer::Probe,
        State::Peon => Timer::LeaseTimeout,
        State::Leader if monitor.armed(Timer::Collect).is_some() => Timer::Collect,
        State::Leader if monitor.armed(Timer::Accept).is_some() => Timer::Accept,
        State::Leader => Timer::LeaseRenew,
        State::Synchronizing => Timer::Sync,
        State::Down => return None,
    };
    monitor.armed(timer).map(|armed| TimerScene { timer, at: Some(armed.at), length: armed.length })
}
