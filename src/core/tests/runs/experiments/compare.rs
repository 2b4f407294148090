use monscope_core::experiment::Comparison;
use monscope_core::player::Clock;
use monscope_core::text::Lang;
use monscope_core::{Action, How, MonId, Player, Time, parse_scenario};

use super::{replay, scenario, seconds};

fn comparison(player: &Player) -> Comparison {
    Comparison::of(player).expect("a comparison")
}

#[test]
fn invalid_comparisons_are_explained() {
    for (text, message) in [
        ("monitors 3\ncompare strategy connectivity", "edition modern"),
        ("monitors 3\ncompare monitor 4", "did you mean `monitors`?"),
        ("monitors 3\ncompare monitors 0", "the number of monitors"),
        ("monitors 3\ncompare option mon_leas 2s", "did you mean `mon_lease`?"),
        ("monitors 3\ncompare without 12s kill 0", "the script has no action `at 12s kill 0`"),
        ("monitors 5\nat 9s kill 1 4\ncompare monitors 3", "`at 9s kill 1 4` names mon.e, which does not exist"),
        ("monitors 3\nedition modern\nstrategy connectivity\ncompare edition luminous", "requires `edition modern`"),
        (r#"{"monscope": 1, "monitors": 3, "compare": [{"monitors": 4, "loss": 0}]}"#, "exactly one change"),
        (r#"{"monscope": 1, "monitors": 3, "compare": [{"option": {}}]}"#, "exactly one change"),
    ] {
        let error = parse_scenario(text).expect_err(text).to_string();
        assert!(error.contains(message), "{text}: {error}");
    }
}

#[test]
fn a_fault_on_a_monitor_of_only_one_run_is_refused() {
    let kill_e = || Action::Kill(vec![MonId(4)]);
    for (text, of_second) in [("monitors 5\ncompare monitors 3", false), ("monitors 3\ncompare monitors 5", true)] {
        let refusal = comparison(&Player::new(scenario(text))).for_both(seconds(1), kill_e(), of_second);
        assert!(refusal.expect_err(text).text(Lang::En).starts_with("mon.e exists in only one run"));
    }
    // A program can still apply it. That ends the comparison, so that the saved run remains valid.
    let mut player = Player::new(scenario("monitors 5\ncompare monitors 3"));
    player.apply(kill_e()).expect("a valid action");
    assert!(Comparison::of(&player).is_none());
    assert!(scenario(&player.document().to_text()).compare.is_empty());
}

#[test]
fn a_partition_divides_the_monitors_of_both_runs() {
    let partition = |groups: [&[u8]; 2]| Action::Partition {
        groups: groups.map(|group| group.iter().copied().map(MonId).collect()).to_vec(),
        how: How::Drop,
    };
    let second = |text: &str| scenario(text).second_run().expect("a comparison").to_text();
    assert!(second("monitors 3\nat 9s partition 0 | 1 2\ncompare monitors 5").contains("partition 0 | 1 2 3 4"));
    assert!(second("monitors 5\nat 9s partition 0 1 | 2 3 4\ncompare monitors 3").contains("partition 0 1 | 2\n"));
    assert!(second("monitors 3\nat 9s partition 0 | 1\ncompare monitors 4").contains("partition 0 | 1\n"));

    let found = comparison(&Player::new(scenario("monitors 3\ncompare monitors 4")));
    let from_second = |groups| found.for_both(seconds(9), partition(groups), true).ok();
    assert_eq!(from_second([&[0], &[1, 2, 3]]), Some(partition([&[0], &[1, 2]])));
    assert_eq!(from_second([&[3], &[0, 1, 2]]), None);
    assert_eq!(from_second([&[0, 3], &[1, 2]]), None, "mon.d would end up on the other side");
}

#[test]
fn the_first_difference_ignores_latency_and_is_where_the_outcomes_diverge() {
    let difference = |text: &str| comparison(&Player::new(scenario(text))).first_difference();
    assert_eq!(difference("monitors 3\nat 10s restart 2\ncompare monitors 4"), None);
    assert_eq!(difference("monitors 3\ncompare at 20s kill 0"), Some(seconds(20)));

    let first = scenario("monitors 3\nat 12s kill 0\ncompare option mon_lease 2s");
    let found = comparison(&Player::new(first.clone()));
    let at = found.first_difference().expect("a shorter lease ends the outage sooner");
    let leaders = |at| [&first, found.second()].map(|run| replay(run, at).world().serving());
    assert_eq!(leaders(Time(at.0 - 1)), [None, None]);
    assert_eq!(leaders(at), [None, Some(MonId(1))]);
}

#[test]
fn a_comparison_can_end_before_the_run() {
    let player = Player::new(scenario("monitors 4\nat 30s kill 3\ncompare monitors 3\ncompare until 20s"));
    let found = comparison(&player);
    assert!(found.includes(seconds(20)) && !found.includes(seconds(21)));
    assert!(!found.second().to_text().contains("kill"));
}

#[test]
fn one_clock_plays_both_runs_and_slows_down_for_either() {
    let first = scenario("monitors 3\nlatency 40ms\ncompare at 8s restart 2");
    let second = comparison(&Player::new(first.clone())).second().clone();
    let [mut one, mut other] = [&first, &second].map(|run| replay(run, seconds(7)));
    let (mut clock, mut was_slowed) = (Clock::default(), false);
    while one.now() < seconds(12) {
        clock.play_beside(16_000, &mut one, Some(&mut other));
        assert_eq!(one.now(), other.now());
        was_slowed |= clock.slow_motion_factor() > 1;
    }
    assert!(was_slowed, "the second run's election should slow the clock");
    assert_eq!(other.world().hash(), replay(&second, other.now()).world().hash());
    assert_eq!(one.world().hash(), replay(&first, one.now()).world().hash());
}
