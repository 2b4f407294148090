//! `expect` lines apply to the first run of a comparison. These tests check what the notes say about the second run.

use monscope_core::experiment::{Outcome, first_difference};
use monscope_core::input::read;
use monscope_core::mon::{MonId, Span, Time};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};

fn story(slug: &str) -> Scenario {
    find(slug).expect("a story").scenario()
}

/// A lesson with each of the seeds on which its claims must hold.
fn with_each_seed(lesson: &str) -> impl Iterator<Item = Scenario> + use<> {
    let scenario = read(lesson).expect("a lesson");
    (0..100).map(move |seed| Scenario { seed, ..scenario.clone() })
}

fn second_run(first: &Scenario) -> Scenario {
    first.second_run().expect("a valid comparison")
}

fn seconds(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

/// The outcomes of both runs at this time.
fn outcomes(first: &Scenario, at: Time) -> [Outcome; 2] {
    [first.plain(), second_run(first)].map(|scenario| {
        let mut player = Player::new(scenario);
        player.advance_to(at);
        Outcome::of(player.world())
    })
}

#[track_caller]
fn assert_second_run(first: &Scenario, claims: &[&str]) {
    assert_run(&second_run(first), claims);
}

/// Each claim is the rest of an `expect` line.
#[track_caller]
fn assert_run(run: &Scenario, claims: &[&str]) {
    let lines: Vec<String> = claims.iter().map(|claim| format!("expect {claim}")).collect();
    let scenario = read(&format!("{}{}\n", run.to_text(), lines.join("\n"))).expect("valid claims");
    let last = scenario.expects.iter().map(|expect| expect.when.time()).max().expect("a claim");
    let mut player = Player::new(scenario);
    player.advance_to(last + Span::from_secs(1));
    let unmet = player.expectations().rows().iter().filter(|(_, met)| *met != ExpectationStatus::Passed);
    let unmet: Vec<String> = unmet.map(|(expect, _)| player.scenario().expect_line(expect)).collect();
    assert_eq!(unmet, [""; 0], "{} with seed {}", run.title, run.seed);
}

#[test]
fn every_story_with_a_comparison_is_checked_here() {
    let comparing = GALLERY.iter().filter(|entry| !entry.scenario().compare.is_empty());
    let slugs: Vec<&str> = comparing.map(|entry| entry.slug).collect();
    let rules = ["why-majority", "why-wait-for-all", "why-voter-grace", "why-admit-outsider"];
    let others = ["exit-vs-kill", "classic-vs-connectivity"];
    assert_eq!(slugs, [&["three-vs-four", "simulated-and-real"][..], &rules, &others].concat());
}

#[test]
fn a_story_about_a_rule_stops_where_the_marker_says_that_its_runs_part() {
    for first in GALLERY.iter().filter(|entry| entry.rule().is_some()).map(|entry| entry.scenario()) {
        let difference = first_difference(&first, &second_run(&first), seconds(60)).expect("the runs differ");
        let is_near = |at: Time| at.0.abs_diff(difference.0) <= Span::from_ms(20).0;
        assert!(first.notes.iter().any(|note| is_near(note.at)), "{}: {difference}", first.title);
    }
}

#[test]
fn in_ceph_a_cut_off_monitor_keeps_probing_and_commits_nothing() {
    let first = story("why-majority");
    assert_run(&first.plain(), &["at 24.25s state 0 probing", "at 24.26s state 0 electing"]);
    assert_second_run(
        &first,
        &[
            "at 24.26s state 0 probing branch PROBE-TIMEOUT mon 0",
            "at 32s leader 1 quorum 1 2 state 0 probing",
            "at 36s last_committed 1 >= 2 violation none",
            "at 37s never last_committed 0 >= 2",
        ],
    );
}

#[test]
fn in_ceph_five_healthy_monitors_need_one_election() {
    let first = story("why-wait-for-all");
    let left_out = "quorum 0 1 3 state 2 electing state 4 electing";
    assert_run(
        &first.plain(),
        &[
            "at 0.16s state 0 leader",
            &format!("at 3s {left_out}"),
            "at 6.143s branch EXPIRE-2a mon 2 branch EXPIRE-2a mon 4",
            "by 34s never quorum 0 1 2 3 4",
        ],
    );
    assert_second_run(
        &first,
        &["at 0.16s state 0 electing", "at 3s quorum 0 1 2 3 4", "at 34s serving elections == 1 from 0s to 34s"],
    );
    let election_count = |first: &Scenario| outcomes(first, seconds(60))[0].elections;
    let mut runs: Vec<_> = with_each_seed(find("why-wait-for-all").expect("a story").text).collect();
    runs.sort_by_cached_key(election_count);
    assert_eq!(election_count(&first), election_count(&runs[50]), "the story's seed is typical");
}

#[test]
fn in_ceph_the_victory_arrives_in_time_and_the_delay_without_the_grace_is_typical() {
    let first = story("why-voter-grace");
    assert_second_run(
        &first,
        &[
            "at 21s leader none state 1 electing branch DEFER-4 mon 3",
            "at 24.43s state 1 leader state 2 electing state 3 electing state 4 electing",
            "at 26s serving leader 1 quorum 1 2 3 4",
            "by 47s never branch EXPIRE-2a",
            "at 47s unwritable <= 12.5s",
        ],
    );
    let delay = |first: &Scenario| {
        let [changed, ceph] = outcomes(first, seconds(400));
        changed.blocked.0.saturating_sub(ceph.blocked.0) / Span::from_secs(1).0
    };
    let mut delays: Vec<_> =
        with_each_seed(find("why-voter-grace").expect("a story").text).map(|it| delay(&it)).collect();
    delays.sort_unstable();
    assert!((delays[40]..=delays[60]).contains(&delay(&first)), "{} in {delays:?}", delay(&first));
    assert!(delays[4] == 0 && delays[99] >= 120, "some runs lose no time, and others minutes: {delays:?}");
}

#[test]
fn in_ceph_a_monitor_with_an_old_epoch_joins_within_a_second() {
    let first = story("why-admit-outsider");
    let mut changed = Player::new(first.plain());
    for (at, epoch) in [(Time::from_ms(20_070), 3), (seconds(118), 41)] {
        changed.advance_to(at);
        assert_eq!(changed.world().monitor(MonId(2)).elector.epoch(), epoch);
    }
    assert_second_run(
        &first,
        &[
            "at 20.07s state 2 electing epoch 42",
            "at 20.11s epoch 43 branch PROPOSE-5a mon 0 branch PROPOSE-5a mon 1",
            "at 21s serving quorum 0 1 2",
            "at 122s elections == 0 from 21s to 122s",
        ],
    );
}

#[test]
fn connectivity_needs_one_election_where_classic_has_a_storm() {
    let first = story("classic-vs-connectivity");
    assert_second_run(
        &first,
        &[
            "at 8s quorum 0 1 2 3 4",
            "at 41s serving quorum 0 1 2 3 4 state 0 peon state 1 peon",
            "at 90s elections == 0 from 41s to 90s",
            "at 105s serving quorum 0 1 2 3 4",
        ],
    );
    let [classic, connectivity] = outcomes(&first, seconds(90));
    assert!(classic.elections >= 7, "{classic:?}");
    assert_eq!(connectivity.elections, 1);
    assert!(classic.blocked > connectivity.blocked);
    let difference = first_difference(&first, &second_run(&first), seconds(105)).expect("the runs differ");
    assert!(seconds(30) < difference && difference < seconds(41), "{difference}");
}

#[test]
fn four_monitors_tolerate_no_more_failures_than_three() {
    let first = story("three-vs-four");
    assert_second_run(
        &first,
        &[
            "at 11s leader 0 quorum 0 1 2 3",
            "at 32s serving leader 1 quorum 1 2 3",
            "at 35s never serving",
            "at 60s leader none elections == 0 from 35s to 60s",
            "at 73s serving leader 0 quorum 0 2 3",
        ],
    );
    let [three, four] = outcomes(&first, seconds(73));
    assert_eq!((three.leader, three.elections), (four.leader, four.elections));
}

#[test]
fn quorum_exit_is_only_a_little_faster_than_a_kill() {
    let first = story("exit-vs-kill");
    assert_second_run(
        &first,
        &[
            "at 12s state 0 down",
            "at 13s state 1 peon state 2 peon state 3 peon state 4 peon",
            "at 18.5s state 1 peon state 2 peon state 3 peon state 4 peon",
            "at 23.5s leader none state 1 electing",
            "at 33s serving leader 1 quorum 1 2 3 4",
        ],
    );
    let [exit, kill] = outcomes(&first, seconds(33));
    assert!(Span::from_secs(10) < exit.blocked && exit.blocked < kill.blocked, "{exit:?} {kill:?}");
    assert!(kill.blocked < exit.blocked + Span::from_secs(2), "{exit:?} {kill:?}");
    let difference = first_difference(&first, &second_run(&first), seconds(33)).expect("the runs differ");
    assert!(seconds(23) < difference && difference < seconds(24), "{difference}");
}

#[test]
fn in_lesson_2_the_cluster_of_three_keeps_a_quorum() {
    for first in with_each_seed(include_str!("../../../../www/course/02-count-the-seats/lesson.txt")) {
        assert_second_run(&first, &["at 10s leader 0 quorum 0 1 2", "at 46s serving leader 0 quorum 0 1"]);
    }
}

#[test]
fn in_lesson_6_a_kill_usually_takes_only_a_little_longer() {
    let mut on_time_count = 0;
    for first in with_each_seed(include_str!("../../../../www/course/06-leaving-politely/lesson.txt")) {
        assert_second_run(&first, &["at 10s leader 0", "at 12s state 0 down", "at 23.9s leader none"]);
        let mut player = Player::new(second_run(&first));
        player.advance_to(Time::from_ms(24_500));
        on_time_count += u32::from(player.world().leader() == Some(MonId(1)));
    }
    assert!(on_time_count >= 80, "mon.b leads at the time of the note with only {on_time_count} of 100 seeds");
}

#[test]
fn in_lesson_11_the_classic_strategy_has_an_election_storm() {
    for first in with_each_seed(include_str!("../../../../www/course/11-the-best-heard/lesson.txt")) {
        assert_second_run(
            &first,
            &[
                "at 28s leader 0 quorum 0 1 2 3 4",
                "at 61s elections >= 4 from 30s to 61s",
                "at 101s elections >= 4 from 61s to 101s",
            ],
        );
    }
}
