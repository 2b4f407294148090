//! Builds a [`Scene`] from a player's current state.

use super::overlay::{ClusterOverlay, MonitorOverlay};
use super::scene::{DeedScene, DownScene, FlightScene, MonScene, Scene, TimerScene};
use crate::mon::paxos::Phase;
use crate::mon::{Kind, MonId, Monitor, RankSet, Span, State, Timer};
use crate::player::Player;
use crate::player::phases::Focus;
use crate::scenario::Scripted;
use crate::sim::EventKind;
use crate::sim::network::{Flight, Wire};

/// The maximum number of held messages that a scene lists for each direction of a link.
pub(super) const HELD_MOST: usize = 16;

/// Returns the scene at the player's current time.
pub fn gather(player: &Player) -> Scene {
    let world = player.world();
    let deed = |(deed, unwritable): (&Scripted, Span)| DeedScene {
        at: deed.at,
        action: deed.action.clone(),
        by: deed.by,
        unwritable,
    };
    let (flights, more) = on_their_way(world.wire(), world.monitors().len());
    Scene {
        now: player.now(),
        monitors: world.monitors().iter().map(|m| mon_scene(player, m)).collect(),
        flights,
        more,
        cuts: world.wire().cuts().collect(),
        filters: filters(world.wire(), world.monitors().len()),
        groups: world.partition().to_vec(),
        leader: world.serving(),
        unwritable_since: world.unwritable_since(),
        because: player.unwritable_because().map(deed),
        splits: splits(player),
        last_deed: player.last_deed().map(deed),
        overlay: ClusterOverlay::of(player),
        focus: Focus::default(),
    }
}

/// Returns every ordered pair of monitor ids.
fn pairs(monitors: usize) -> impl Iterator<Item = (MonId, MonId)> {
    let ids = move || (0..monitors).map(|id| MonId(id as u8));
    ids().flat_map(move |from| ids().map(move |to| (from, to)))
}

fn filters(wire: &Wire, monitors: usize) -> Vec<(MonId, MonId, u32)> {
    let filter = |(from, to)| Some((from, to, wire.link(from, to).filter?.0));
    pairs(monitors).filter_map(filter).collect()
}

/// Returns the visible messages in flight, and the number of omitted messages of each kind.
fn on_their_way(wire: &Wire, monitors: usize) -> (Vec<FlightScene>, [u32; Kind::COUNT]) {
    let mut flights: Vec<FlightScene> = wire.flying().map(flight_scene).collect();
    for (from, to) in pairs(monitors) {
        let held = wire.held(from, to);
        let hidden = held.len().saturating_sub(HELD_MOST);
        flights.extend(held.skip(hidden).flatten().map(flight_scene));
    }
    let mut more = *wire.counts();
    for flight in &flights {
        more[flight.kind as usize] -= 1;
    }
    (flights, more)
}

fn splits(player: &Player) -> Vec<(MonId, MonId)> {
    let world = player.world();
    let Some(leader) = world.serving().map(|leader| world.monitor(leader)) else {
        return Vec::new();
    };
    let owner = |rank| world.owner(leader.monmap.addr(rank)?);
    let pairs = leader.reported_splits(player.now());
    pairs.filter_map(|(one, other)| Some((owner(one)?, owner(other)?))).collect()
}

fn flight_scene(flight: &Flight) -> FlightScene {
    FlightScene {
        id: flight.sent_by.get(),
        from: flight.message.from,
        to: flight.to,
        kind: flight.message.body.kind(),
        epoch: flight.message.body.epoch(),
        sent: flight.left,
        due: flight.due,
        held_at: flight.from_way,
    }
}

pub(in crate::view) fn mon_scene(player: &Player, m: &Monitor) -> MonScene {
    let process = player.world().process(m.id);
    let killed = process.ended_by.and_then(|id| player.event(id)).is_some_and(|event| event.kind == EventKind::User);
    MonScene {
        id: m.id,
        name: name(player, m.id),
        // A monitor that is down keeps its rank in the monmap.
        rank: if process.up { m.rank } else { player.world().seat_of(m.id) },
        state: Some(m.state),
        epoch: Some(m.elector.epoch()),
        electing_me: m.elector.electing_me(),
        acked_me: m.elector.acked_me(),
        leader_acked: m.elector.leader_acked(),
        leader: m.leader.filter(|_| m.state.in_quorum()),
        quorum: if m.state.in_quorum() { m.quorum } else { RankSet::EMPTY },
        participating: m.elector.participating(),
        paused: process.paused_by.is_some(),
        active: m.paxos.phase == Phase::Active,
        outside_quorum: m.outside_quorum.len(),
        down: (!process.up).then_some(DownScene { since: process.since, killed }),
        timer: deciding_timer(m),
        overlay: MonitorOverlay::of(player, m),
    }
}

fn name(player: &Player, mon: MonId) -> String {
    player.scenario().monitors.get(mon.index()).map_or_else(String::new, |spec| spec.name.clone())
}

fn deciding_timer(m: &Monitor) -> Option<TimerScene> {
    let timer = match m.state {
        State::Electing => Timer::Election,
        State::Probing => Timer::Probe,
        State::Peon => Timer::LeaseTimeout,
        State::Leader if m.armed(Timer::Collect).is_some() => Timer::Collect,
        State::Leader if m.armed(Timer::Accept).is_some() => Timer::Accept,
        State::Leader => Timer::LeaseRenew,
        State::Synchronizing => Timer::Sync,
        State::Down => return None,
    };
    m.armed(timer).map(|armed| TimerScene { timer, at: Some(armed.at), length: armed.length })
}
