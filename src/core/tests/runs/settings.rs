//! Restarting a run with new settings: user actions and notes are kept where they still apply.

use monscope_core::input;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::scenario::settings::{Setting, Settings};
use monscope_core::sim::Action;

fn built_in(slug: &str) -> Scenario {
    input::read(find(slug).expect("a built-in scenario").text).expect("a scenario")
}

fn settings(player: &Player, changes: &[(Setting, &str)]) -> Settings {
    let mut settings = Settings::of(player.scenario());
    for (setting, text) in changes {
        settings.set(*setting, text);
    }
    settings
}

#[test]
fn a_new_seed_keeps_the_notes_unless_they_describe_a_matter_of_chance() {
    for entry in GALLERY {
        let player = Player::new(built_in(entry.slug));
        let mut reseeded = settings(&player, &[]);
        reseeded.increment_seed();
        let (scenario, removed) = player.rerun_with(&reseeded, true).expect("valid settings");
        if entry.slug == "why-voter-grace" {
            assert!(removed.story && scenario.notes.is_empty(), "{removed:?}");
        } else {
            assert_eq!(removed, Default::default(), "{}", entry.slug);
            assert_eq!(scenario.notes, player.scenario().notes);
        }
        assert_eq!(scenario.seed, player.scenario().seed + 1);
    }
}

#[test]
fn notes_are_removed_when_the_expectations_no_longer_hold() {
    let player = Player::new(built_in("leader-dies"));
    // With a 20 s lease, the peons take up to 40 s to detect that mon.a is down.
    let lease = Setting::named("mon_lease").expect("a known option");
    let (slow, removed) = player.rerun_with(&settings(&player, &[(lease, "20")]), true).expect("valid settings");
    assert!(removed.story && slow.notes.is_empty());
    assert_eq!(slow.title, "Test cluster");
    assert_eq!(slow.script, player.scenario().script);
    assert!(!slow.expects.is_empty(), "the expectations should be kept");
}

#[test]
fn user_actions_are_replayed_at_their_original_times() {
    let mut player = Player::new(built_in("leader-dies"));
    player.advance_to(Time(20_000_000));
    player.apply(Action::Kill(vec![MonId(4)])).expect("a valid action");
    player.advance_to(Time(30_000_000));
    player.apply(Action::Restart(vec![MonId(4)])).expect("a valid action");
    player.advance_to(Time(70_000_000));
    assert_eq!(player.user_action_count(), 2);

    let same = settings(&player, &[]);
    let (scenario, _) = player.rerun_with(&same, true).expect("valid settings");
    let mut rerun = Player::new(scenario);
    rerun.advance_to(player.now());
    assert_eq!(rerun.events(), player.events());

    let (scenario, _) = player.rerun_with(&same, false).expect("valid settings");
    assert_eq!(scenario, *player.scenario());

    let fewer = settings(&player, &[(Setting::Monitors, "4")]);
    let (scenario, removed) = player.rerun_with(&fewer, true).expect("valid settings");
    assert_eq!((scenario.monitors.len(), removed.script.len()), (4, 2));
}

#[test]
fn a_manual_boot_does_not_suppress_the_implicit_boot() {
    let mut player = Player::new(input::read("monitors 3\nmon c starts down").expect("a scenario"));
    player.advance_to(Time(20_000_000));
    player.apply(Action::Boot(vec![MonId(2)])).expect("a valid action");
    let (scenario, _) = player.rerun_with(&settings(&player, &[]), true).expect("valid settings");
    let mut rerun = Player::new(scenario);
    rerun.advance_to(Time::ZERO + Span::from_secs(15));
    assert_eq!(rerun.world().leader(), Some(MonId(0)));
}
