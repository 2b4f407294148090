//! Cluster tests of initial formation, commits, and catching up after an outage.

use super::taken::{record_run, tests};
use monscope_core::input;
use monscope_core::mon::{Branch, Kind, MonId, State, Time};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::sim::{Event, EventKind};

const A: MonId = MonId(0);
const B: MonId = MonId(1);
const C: MonId = MonId(2);

/// Runs a scenario for `seconds`. Panics on a property violation, an abort or an unmet expectation.
fn play(document: &str, seconds: u64) -> Player {
    let scenario = match input::read(document) {
        Ok(scenario) => scenario,
        Err(error) => panic!("{error}\n{document}"),
    };
    let mut player = Player::new(scenario);
    advance(&mut player, seconds);
    player
}

fn advance(player: &mut Player, seconds: u64) {
    player.advance_to(Time::from_ms(seconds * 1_000));
    record_run(player);
    for (expect, met) in player.expectations().rows() {
        let line = player.scenario().expect_line(expect);
        let due = expect.when.time() < player.now();
        assert!(*met == ExpectationStatus::Passed || !due, "{line}: {met:?}");
    }
    assert_eq!(player.world().violations(), []);
    let aborted = player.events().iter().find(|event| event.kind == EventKind::Abort);
    assert_eq!(aborted, None);
}

/// Applies an action now. `text` is parsed as part of a scenario with five monitors.
fn act(player: &mut Player, text: &str) {
    let document = format!("monitors 5\nat 0s {text}\n");
    let action = input::read(&document).expect("an action").script[0].action.clone();
    player.apply(action).expect("a valid action");
}

fn state(player: &Player, mon: MonId) -> State {
    player.world().monitor(mon).state
}

fn version(player: &Player, mon: MonId) -> u64 {
    player.world().monitor(mon).store.paxos.last_committed
}

fn events<'a>(player: &'a Player, predicate: impl Fn(&Event) -> bool + 'a) -> impl Iterator<Item = &'a Event> {
    player.events().iter().filter(move |event| predicate(event))
}

fn took(player: &Player, mon: MonId, branch: Branch) -> bool {
    record_run(player);
    player.world().has_taken(branch, Some(mon))
}

// -- forming a new cluster

fn no_monitor_has_joined_before_the_second_election() {
    let mut player = play("monitors 3\ncluster new\nlatency 20ms..60ms\n", 0);
    while player.world().victories() < 2 {
        player.step().expect("a pending event");
        let joined = player.world().monitors().iter().any(|m| m.has_ever_joined);
        assert!(!joined, "at {} s", player.now());
    }
}

// -- committing

fn both_the_leader_and_a_peon_accept_commit_requests() {
    let document = "monitors 3\nlatency 20ms..60ms\nat 10s commit 3\nat 12s commit 2 mon 1\n\
                    expect by 14s last_committed 0 >= 6 last_committed 1 >= 6 last_committed 2 >= 6\n";
    let player = play(document, 20);
    assert!(took(&player, B, Branch::RequestForward));
    let forwards = events(&player, |event| event.kind == EventKind::Deliver && event.message == Some(Kind::Forward));
    assert_eq!(forwards.count(), 1);
    let write = events(&player, |event| event.kind == EventKind::Write).next().expect("a write event");
    let queued = write.cause.and_then(|id| player.event(id));
    assert_eq!(queued.and_then(|event| event.message), Some(Kind::Accept));
    assert_eq!(queued.map(|event| event.at), Some(write.at));
    assert_eq!(write.branch(), Some(Branch::CommitFinish1));
}

fn the_accept_timeout_detects_a_peon_that_dies_during_a_write() {
    // With the default 10 s, a peon's lease timeout would fire first, because a write suspends lease renewal.
    let document = "monitors 3\nlatency 20ms..60ms\noption mon_accept_timeout_factor 1\nat 0s boot\n\
                    at 30.1s commit 1\nat 30.11s kill 2\n\
                    expect at 40s never last_committed 0 >= 2\n\
                    expect by 60s leader 0 quorum 0 1 last_committed 0 >= 2 last_committed 1 >= 2\n";
    let player = play(document, 60);
    let timeout =
        events(&player, |event| event.branch() == Some(Branch::AcceptTimeout)).next().expect("an accept timeout");
    let missing = timeout.related.and_then(|id| player.event(id));
    assert!(missing.is_some_and(|event| matches!(event.kind, EventKind::Drop | EventKind::User)), "{missing:?}");
    assert!(took(&player, A, Branch::Collect3), "recovery should start with the leader's uncommitted value");
}

// -- catching up

const LONG_OUTAGE: &str = "monitors 3\nat 0s boot\nat 10s kill 2\nat 40s commit 1000\nat 100s restart 2\n";

/// Steps until the monitor has received its first sync chunk.
fn run_until_mid_sync(player: &mut Player, mon: MonId) {
    while !took(player, mon, Branch::Chunk3) {
        player.step().expect("a pending event");
        assert!(player.now() < Time::from_ms(130_000));
    }
    assert_eq!(state(player, mon), State::Synchronizing);
}

fn a_full_sync_restarts_after_a_crash() {
    let mut player = play(LONG_OUTAGE, 99);
    run_until_mid_sync(&mut player, C);
    assert_eq!(version(&player, C), 0, "the partial store should be cleared");
    let floor = player.world().monitor(C).store.sync.last_committed_floor;
    assert!(floor >= 1 && player.world().monitor(C).store.sync.in_sync);
    act(&mut player, "kill 2");
    advance(&mut player, 125);
    act(&mut player, "restart 2");
    assert_eq!(player.world().monitor(C).sync_floor, floor);
    advance(&mut player, 160);
    assert_eq!(version(&player, C), version(&player, A));
    assert_eq!(state(&player, C), State::Peon);
    assert!(player.world().monitor(C).store.joined, "the joined flag should be kept");
}

fn a_new_cluster_forms_after_two_elections() {
    let mut player = play("monitors 3\ncluster new\nseed 4\nlatency 20ms..60ms\n", 0);
    assert_eq!(player.world().monitor(A).monmap.epoch, 0);
    advance(&mut player, 20);
    assert_eq!(player.world().leader(), Some(A));
    assert_eq!(player.world().victories(), 2);
    for mon in [A, B, C] {
        let m = player.world().monitor(mon);
        assert_eq!((m.monmap.epoch, m.store.latest_map().epoch), (1, 1));
        assert_eq!(version(&player, mon), 1, "the monmap should be the first committed version");
        assert!(m.store.joined);
        assert!(took(&player, mon, Branch::MonMonmap));
    }
    assert!(took(&player, A, Branch::CreateInitial));
    let victories: Vec<u32> =
        events(&player, |event| event.kind == EventKind::Victory).map(|event| event.epoch).collect();
    assert_eq!(victories, [2, 4]);
}

fn a_monitor_that_missed_a_thousand_commits_does_a_full_sync() {
    let player = play(&format!("{LONG_OUTAGE}expect by 130s leader 0 quorum 0 1 2 last_committed 2 >= 1000\n"), 130);
    assert!(took(&player, C, Branch::Reply7));
    assert!(took(&player, C, Branch::SyncStartFull) && took(&player, C, Branch::Chunk4));
    assert!(took(&player, A, Branch::FinishRoundTrim));
    let (a, c) = (player.world().monitor(A), player.world().monitor(C));
    assert_eq!(a.store.paxos.maps, c.store.paxos.maps, "the sync should copy the monmaps");
    assert_eq!(c.store.sync, monscope_core::mon::paxos::sync::SyncStore::default());
    assert_eq!(c.store.paxos.first_committed, a.store.paxos.first_committed);
}

tests![
    a_monitor_that_missed_a_thousand_commits_does_a_full_sync,
    a_new_cluster_forms_after_two_elections,
    no_monitor_has_joined_before_the_second_election,
    both_the_leader_and_a_peon_accept_commit_requests,
    the_accept_timeout_detects_a_peon_that_dies_during_a_write,
    a_full_sync_restarts_after_a_crash,
];
