//! Runs with very many messages per second: they stay small, stop at a limit, and can be repaired.

use monscope_core::experiment::simulation::Simulation;
use monscope_core::input;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::sim::Action;
use monscope_test_support::undo::undo;

const MAX_QUEUE_LEN: usize = 1_000;

fn secs(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

/// Plays a scenario, and checks the size of the queue after every step.
fn play(text: &str, until: Time) -> Player {
    let mut player = Player::new(input::read(text).expect("a valid scenario"));
    while player.next_at().is_some_and(|at| at <= until) {
        player.process_next();
        assert!(player.world().queue_len() <= MAX_QUEUE_LEN, "{text}");
    }
    player.advance_to(until);
    player
}

/// Returns a run that the user's `boot` has stopped at its limit.
fn stopped_by_user() -> Player {
    let mut player = play("monitors 3\nlatency 0ms\nat 5s quorum exit c\nat 900s boot d", secs(15));
    player.apply(Action::Boot(vec![MonId(3)])).expect("a valid action");
    player.advance_to(secs(20));
    assert!(player.is_full());
    player
}

#[test]
fn canceled_long_timers_do_not_gather() {
    let text = "monitors 3\nat 0s filter a - c victory\noption mon_election_timeout 3600\nat 0s clock b +1s";
    let player = play(text, secs(30));
    assert!(!player.is_full() && player.world().victories() as usize > MAX_QUEUE_LEN);
}

#[test]
fn a_burst_of_commits_finishes() {
    let player = play("monitors 9\nlatency 0ms\nat 5s commit 10000", secs(10));
    assert!(!player.is_full() && player.world().last_event() > 500_000);
}

#[test]
fn the_largest_commit_in_the_largest_cluster_stays_below_the_limit() {
    let scenario = input::read("monitors 31\nlatency 0ms\nat 5s commit 10000").expect("a valid scenario");
    let mut simulation = Simulation::from_scenario(&scenario);
    simulation.advance_to(secs(10));
    assert!(!simulation.has_reached_limit() && simulation.world.last_event() > 3_000_000);
}

#[test]
fn the_cause_of_a_stop_can_be_undone() {
    let mut player = stopped_by_user();
    assert!(undo(&mut player));
    player.advance_to(secs(60));
    assert!(!player.is_full() && player.world().serving().is_some());
}

#[test]
fn an_action_after_a_stop_repairs_the_run_and_replays() {
    let mut player = stopped_by_user();
    let stop_time = player.limit_reached_at().expect("a stop");
    player.apply(Action::Kill(vec![MonId(3)])).expect("a valid action");
    assert!(player.now() < stop_time);
    player.advance_to(secs(60));
    assert!(!player.is_full());

    let mut replay = Player::new(input::read(&player.document().to_text()).expect("a valid scenario"));
    replay.advance_to(secs(60));
    assert_eq!(replay.world().hash(), player.world().hash());
}
