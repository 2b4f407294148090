//! Synthetic scenes for the layout tests.

use monscope_core::mon::{Kind, MonId, Rank, RankSet, Span, State, Time, Timer};
use monscope_core::scenario::By;
use monscope_core::sim::Action;
use monscope_view::stage::scene::{ActionScene, DownScene, FlightScene, MonScene, Scene, TimerScene};

const NOW: Time = Time(25_482_000);
/// How long each message is in flight.
const LATENCY: Span = Span::from_ms(40);

fn monitor_scene(rank: u8, state: State, epoch: u32) -> MonScene {
    let letter = if rank < 26 { b'a' + rank } else { b'A' + rank - 26 };
    MonScene {
        id: MonId(rank),
        name: char::from(letter).to_string(),
        rank: Some(Rank(rank)),
        state: Some(state),
        epoch: Some(epoch),
        electing_me: false,
        acked_me: Vec::new(),
        leader_acked: None,
        leader: None,
        quorum: RankSet::EMPTY,
        participating: true,
        paused: false,
        active: true,
        outside_quorum: 1,
        down: None,
        timer: None,
        overlay: Default::default(),
    }
}

fn timer_scene(timer: Timer, remaining_ms: u64, length_ms: u64) -> Option<TimerScene> {
    Some(TimerScene { timer, at: Some(NOW + Span::from_ms(remaining_ms)), length: Span::from_ms(length_ms) })
}

fn form_quorum(monitors: &mut [MonScene], leader: u8, quorum: RankSet, epoch: u32) {
    for monitor in monitors.iter_mut().filter(|monitor| monitor.rank.is_some_and(|rank| quorum.contains(rank))) {
        let is_leader = monitor.id == MonId(leader);
        monitor.state = Some(if is_leader { State::Leader } else { State::Peon });
        monitor.epoch = Some(epoch);
        monitor.leader = Some(Rank(leader));
        monitor.quorum = quorum;
        monitor.timer = if is_leader { None } else { timer_scene(Timer::LeaseTimeout, 7_000, 10_000) };
    }
}

fn make_candidate(monitor: &mut MonScene, voter_ranks: &[u8], epoch: u32) {
    monitor.state = Some(State::Electing);
    monitor.epoch = Some(epoch);
    monitor.electing_me = true;
    monitor.acked_me = voter_ranks.iter().map(|rank| Rank(*rank)).collect();
    monitor.timer = timer_scene(Timer::Election, 4_960, 5_000);
}

fn defer_to(monitor: &mut MonScene, candidate: u8, epoch: u32) {
    monitor.state = Some(State::Electing);
    monitor.epoch = Some(epoch);
    monitor.leader_acked = Some(Rank(candidate));
    monitor.electing_me = false;
    monitor.timer = timer_scene(Timer::Election, 5_990, 6_000);
}

fn kill(monitor: &mut MonScene) {
    monitor.state = Some(State::Down);
    monitor.down = Some(DownScene { since: Time::from_ms(12_000), killed: true });
}

fn add_message(scene: &mut Scene, kind: Kind, from: u8, to: u8, progress_permille: u64, epoch: u32) {
    let sent = NOW - LATENCY.times_milli(progress_permille);
    scene.flights.push(FlightScene {
        id: scene.flights.len() as u32,
        from: MonId(from),
        to: MonId(to),
        kind,
        epoch: Some(epoch),
        sent,
        due: Some(sent + LATENCY),
        held_at: 0,
    });
}

/// Builds the synthetic scene with the given name. Any unknown name selects the election scene.
pub(crate) fn scene(name: &str, monitor_count: u8) -> Scene {
    let mut scene = Scene { now: NOW, ..Scene::default() };
    scene.monitors = (0..monitor_count).map(|i| monitor_scene(i, State::Probing, 4)).collect();
    match name {
        "settled" => {
            form_quorum(&mut scene.monitors, 0, RankSet::below(monitor_count.into()), 4);
            scene.leader = Some(MonId(0));
        }
        "partition" => build_partition(&mut scene, monitor_count),
        "cut" => build_cut_links(&mut scene, monitor_count),
        "states" => build_mixed_states(&mut scene),
        "unknown" => build_unknown_states(&mut scene, monitor_count),
        _ => build_election(&mut scene, monitor_count),
    }
    scene
}

fn build_partition(scene: &mut Scene, monitor_count: u8) {
    let minority_size = monitor_count * 2 / 5;
    form_quorum(&mut scene.monitors, minority_size, (minority_size..monitor_count).map(Rank).collect(), 6);
    make_candidate(&mut scene.monitors[0], &[0, 1], 5);
    for rank in 1..minority_size {
        defer_to(&mut scene.monitors[usize::from(rank)], 0, 5);
    }

    scene.groups = vec![(0..minority_size).map(MonId).collect(), (minority_size..monitor_count).map(MonId).collect()];
    for a in 0..minority_size {
        for b in minority_size..monitor_count {
            scene.cuts.extend([(MonId(a), MonId(b)), (MonId(b), MonId(a))]);
        }
    }
    scene.leader = Some(MonId(minority_size));
}

fn build_cut_links(scene: &mut Scene, monitor_count: u8) {
    form_quorum(&mut scene.monitors, 0, RankSet::below(monitor_count.into()), 4);
    let (a, b, c) = (MonId(0), MonId(1), MonId(2));
    scene.cuts = vec![(a, b), (b, a), (c, a)];
    if monitor_count > 3 {
        scene.monitors[3].paused = true;
    }
}

/// Builds a scene in which every second monitor's state is unknown, as with incomplete logs. Also adds a link that
/// drops large messages.
fn build_unknown_states(scene: &mut Scene, monitor_count: u8) {
    form_quorum(&mut scene.monitors, 0, RankSet::below(monitor_count.into()), 4);
    for monitor in scene.monitors.iter_mut().skip(1).step_by(2) {
        monitor.state = None;
        monitor.epoch = None;
        monitor.timer = None;
        monitor.leader = None;
        monitor.quorum = RankSet::EMPTY;
    }
    scene.monitors[usize::from(monitor_count) - 1].epoch = None;

    let large_message_mask = (1 << Kind::Begin as u32) | (1 << Kind::Sync as u32);
    scene.filters = vec![(MonId(0), MonId(2), large_message_mask), (MonId(2), MonId(0), large_message_mask)];
}

/// Builds a scene with a leader and a peon, in which the remaining monitors cycle through seven other appearances.
fn build_mixed_states(scene: &mut Scene) {
    let monitor_count = scene.monitors.len();
    let quorum = RankSet::below(monitor_count);
    form_quorum(&mut scene.monitors[..monitor_count.min(2)], 0, quorum, 4);
    for (i, monitor) in scene.monitors.iter_mut().enumerate().skip(2) {
        match i % 7 {
            2 => make_candidate(monitor, &[2, 3], 5),
            3 => defer_to(monitor, 2, 5),
            4 => monitor.timer = timer_scene(Timer::Probe, 900, 2_000),
            5 => monitor.state = Some(State::Synchronizing),
            6 => kill(monitor),
            0 => {
                defer_to(monitor, 2, 5);
                monitor.participating = false;
                monitor.leader_acked = None;
            }
            _ => monitor.rank = None,
        }
    }
}

fn build_election(scene: &mut Scene, monitor_count: u8) {
    kill(&mut scene.monitors[0]);
    scene.unwritable_since = Some(NOW - Span::from_ms(40));
    scene.outage_cause = Some(ActionScene {
        at: Time::from_ms(12_000),
        action: Action::Kill(vec![MonId(0)]),
        by: By::User,
        unwritable: Span::from_ms(12_500),
    });

    for rank in 1..monitor_count {
        make_candidate(&mut scene.monitors[usize::from(rank)], &[rank], 9);
    }
    if monitor_count >= 5 {
        make_candidate(&mut scene.monitors[3], &[3], 7);
        defer_to(&mut scene.monitors[4], 2, 9);
        add_message(scene, Kind::Propose, 1, 4, 860, 9);
        add_message(scene, Kind::Propose, 1, 2, 480, 9);
        add_message(scene, Kind::Propose, 1, 3, 560, 9);
        add_message(scene, Kind::Propose, 2, 1, 520, 9);
        add_message(scene, Kind::Propose, 2, 3, 780, 9);
        add_message(scene, Kind::Ack, 4, 2, 40, 9);
        add_message(scene, Kind::Ack, 4, 3, 510, 7);
    }
    if monitor_count > 5 {
        make_candidate(&mut scene.monitors[1], &[1, 2, 4, 6], 9);
        for rank in 5..monitor_count {
            defer_to(&mut scene.monitors[usize::from(rank)], 1, 9);
        }
        scatter_messages(scene, monitor_count);
    }
}

/// Fills a large cluster with messages. The arithmetic only spreads them over the links, and along each link.
fn scatter_messages(scene: &mut Scene, monitor_count: u8) {
    for from in 2..monitor_count {
        let progress_permille = u64::from(from) * 137 % 900 + 50;
        let kind = if from % 2 == 0 { Kind::Ack } else { Kind::Propose };
        add_message(scene, kind, from, 1 + from % 3, progress_permille, 9);
        add_message(scene, Kind::Propose, from, (from * 7 + 3) % monitor_count, 1000 - progress_permille, 9);
    }
    scene.flights.retain(|message| message.from != message.to);
}
