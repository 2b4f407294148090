//! Which changes of the cluster get an animation.

use monscope_core::mon::MonId;
use monscope_core::{Player, Time, parse_scenario};
use monscope_view::stage::scene_of_player::gather;
use monscope_view::stage::transitions::Transition::{Crash, NewEpoch, Victory};
use monscope_view::stage::transitions::{Transition, TransitionTracker};

const A: MonId = MonId(0);
const B: MonId = MonId(1);

/// Returns a player at 5 s, and a tracker that has seen its scene.
fn start(text: &str) -> (Player, TransitionTracker) {
    let mut player = Player::new(parse_scenario(text).expect("a valid scenario"));
    player.advance_to(Time::from_ms(5_000));
    let mut tracker = TransitionTracker::default();
    assert_eq!(tracker.update(&gather(&player), 0), []);
    (player, tracker)
}

/// Plays a scenario from 5 s to 90 s, one event at a time.
fn transitions(text: &str) -> Vec<(MonId, Transition)> {
    let (mut player, mut tracker) = start(text);
    let mut transitions = Vec::new();
    while player.now() < Time::from_ms(90_000) {
        player.step();
        transitions.extend(tracker.update(&gather(&player), 0));
    }
    transitions
}

#[test]
fn a_failover_has_one_crash_two_new_epochs_and_one_victory() {
    let transitions = transitions("monitors 5\nseed 42\nlatency 20ms..60ms\nat 12s kill a");
    assert_eq!(transitions, [(A, Crash), (B, NewEpoch), (B, Victory { predecessor: Some(A) }), (B, NewEpoch)]);
}

#[test]
fn the_crown_never_comes_from_a_monitor_that_is_leading() {
    // mon.a wins again. While it is paused, it keeps its crown.
    for (action, winner) in [("kill c", A), ("pause a", B)] {
        let transitions = transitions(&format!("monitors 3\nat 6s {action}"));
        assert!(transitions.contains(&(winner, Victory { predecessor: None })), "{action}: {transitions:?}");
    }
}

#[test]
fn in_an_election_storm_only_the_first_epochs_after_each_action_are_animated() {
    let epoch_count = |text| transitions(text).iter().filter(|(_, transition)| *transition == NewEpoch).count();
    assert_eq!(epoch_count("monitors 5\nat 6s cut a - b"), 8);
    assert!(epoch_count("monitors 5\nat 6s cut a - b\nat 80s heal") > 8);
}

#[test]
fn a_seek_has_no_transitions() {
    let (mut player, mut tracker) = start("monitors 5\nat 12s kill a");
    player.seek(Time::from_ms(30_000));
    assert_eq!(tracker.update(&gather(&player), 1), []);
    assert_eq!(tracker.update(&gather(&player), 1), []);
}
