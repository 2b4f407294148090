//! A user's action puts a story on hold.

use monscope_core::experiment::Comparison;
use monscope_core::input::read;
use monscope_core::lesson::Lesson;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{By, Scenario, gallery};
use monscope_core::sim::Action;
use monscope_test_support::dice::Dice;
use monscope_test_support::undo::undo;
use monscope_view::stage::menu::cut_off;

use crate::lessons::lessons;

fn kill(mon: u8) -> Action {
    Action::Kill(vec![MonId(mon)])
}

/// Returns the first story after the user has killed mon.d, 2 s before the story kills mon.a.
fn first_experiment() -> Player {
    let mut player = Player::new(gallery::first());
    player.seek(Time::from_ms(10_000));
    player.take_over(kill(3)).expect("a valid action");
    player
}

fn leader_at_35s(mut player: Player) -> Option<MonId> {
    player.seek(Time::from_ms(35_000));
    player.world().leader()
}

#[test]
fn the_story_is_on_hold_until_its_first_action_is_undone() {
    let mut player = first_experiment();
    player.seek(Time::from_ms(20_000));
    player.take_over(kill(4)).expect("a valid action");
    assert!(undo(&mut player));
    assert_eq!(leader_at_35s(player.clone()), Some(MonId(0)));
    let first_action = player.user_actions();
    assert!(undo(&mut player));
    assert_eq!((player.takeover_time(), player.script()), (None, &gallery::first().timeline()[..]));
    assert_eq!(leader_at_35s(player.clone()), Some(MonId(1)));
    player.set_user_actions(&first_action);
    assert_eq!(player.rerun_scenario(false), gallery::first());
    assert_eq!(leader_at_35s(Player::new(player.rerun_scenario(true))), Some(MonId(0)));
}

#[test]
fn only_the_next_action_of_a_story_leads_to_the_screen_that_explains_it() {
    let lesson = Lesson::new(&gallery::first());
    let screen_after = |ms: u64, action: Action| {
        let mut player = Player::new(gallery::first());
        player.seek(Time::from_ms(ms));
        player.take_over(action).expect("a valid action");
        lesson.preempted_screen(&player)
    };

    assert_eq!(screen_after(5_000, kill(0)), Some(2));
    assert_eq!(screen_after(30_000, Action::Restart(vec![MonId(0)])), Some(9));
    assert_eq!(screen_after(5_000, kill(3)), None);
    assert_eq!(screen_after(41_000, kill(0)), None);
}

#[test]
fn an_earlier_action_replaces_the_takeover() {
    let mut player = first_experiment();
    player.seek(Time::from_ms(8_000));
    player.take_over(kill(4)).expect("a valid action");
    assert_eq!(player.takeover_time(), Some(Time::from_ms(8_000)));
    player.seek(Time::from_ms(7_000));
    player.apply(kill(4)).expect("a valid action");
    assert_eq!(leader_at_35s(player), Some(MonId(1)), "`apply` must not suspend the script");
}

#[test]
fn the_actions_that_an_earlier_action_discarded_can_be_restored() {
    for seed in 0..50 {
        let (mut dice, mut player, mut earlier_runs) = (Dice::new(seed), Player::new(gallery::first()), Vec::new());
        for _ in 0..=dice.below(5) {
            player.seek(Time::from_ms(1_000 + dice.below(30_000)));
            earlier_runs.push((player.user_actions(), player.clone()));
            player.take_over(kill(dice.below(5) as u8)).expect("a valid action");
        }
        while let Some((actions, earlier)) = earlier_runs.pop() {
            // The position can be before any of the actions.
            player.seek(Time::from_ms(dice.below(40_000)));
            player.set_user_actions(&actions);
            player.seek(earlier.now());
            assert_eq!((player.document(), player.takeover_time()), (earlier.document(), earlier.takeover_time()));
            assert!(player.events() == earlier.events());
        }
    }
}

#[test]
fn a_takeover_at_any_note_can_be_exported_and_restored() {
    let lessons = lessons().into_iter().map(|(_, mut scenarios)| scenarios.remove(0));
    let round_trip = |scenario: Scenario| read(&scenario.to_text()).expect("a valid scenario");
    for story in GALLERY.iter().map(|entry| entry.scenario()).chain(lessons) {
        let mut original = Player::new(story.clone());
        for at in story.notes.iter().map(|note| note.at) {
            let context = format!("{} at {at}", story.title);
            original.seek(at);
            let mut player = original.clone();
            player.take_over(Action::Restart(vec![MonId(0)])).expect("a valid action");
            // The page's partitions list every monitor, including those that the story has yet to add.
            if let Some(partition) = cut_off(&player, &[MonId(0)]).filter(|_| story.monmap_size() > 1) {
                player.take_over(partition).expect("a valid partition");
            }
            let run = round_trip(player.document());
            assert_eq!(run.default_end(), at + Span::from_secs(30), "{context}: the export has later lines");
            assert_eq!(run.script.last().map(|entry| entry.by), Some(By::User), "{context}");
            if let Some(comparison) = Comparison::of(&player) {
                assert!(comparison.second().timeline().iter().all(|entry| entry.at <= at), "{context}");
            }

            let mut restored = Player::new(round_trip(player.scenario().clone()));
            restored.set_user_actions(&player.user_actions());
            let [expected, exported, reloaded] = [&mut player, &mut Player::new(run), &mut restored].map(|player| {
                player.seek(at + Span::from_secs(20));
                let running = player.world().monitors().iter().filter(|mon| player.world().process(mon.id).up);
                running.map(|mon| (mon.id, mon.state, mon.elector.epoch())).collect::<Vec<_>>()
            });
            assert_eq!([&exported, &reloaded], [&expected; 2], "{context}");
            while undo(&mut restored) {}
            assert_eq!(restored.script(), story.timeline(), "{context}");
        }
    }
}

#[test]
fn an_action_that_is_undone_after_a_reload_is_not_saved_again() {
    let mut player = Player::new(Scenario::of(3));
    player.apply(kill(0)).expect("a valid action");
    let mut reloaded = Player::new(player.replay_scenario());
    reloaded.seek(Time::from_ms(1_000));
    assert!(undo(&mut reloaded));
    assert_eq!(reloaded.replay_scenario().timeline(), Scenario::of(3).timeline());
}
