//! Playback: seeking, stepping, breakpoints and slow motion. The state at a given time never depends on how it was
//! reached.

use monscope_core::input;
use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::player::{Clock, Player, Target};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::gallery::{GALLERY, find};
use monscope_core::sim::Action;

fn built_in(slug: &str) -> Scenario {
    let entry = find(slug).unwrap_or_else(|| panic!("no built-in scenario {slug}"));
    input::read(entry.text).unwrap_or_else(|error| panic!("{slug}: {error}"))
}

fn secs(s: u64) -> Time {
    Time::ZERO + Span::from_secs(s)
}

/// Captures the observable state, for comparing two players.
fn capture_state(player: &Player) -> (Time, u64, usize, String) {
    let monitors = format!("{:?}", player.world().monitors());
    let snapshot = serde_json::json!(player.snapshot());
    (player.now(), player.world().hash(), player.events().len(), format!("{monitors} {snapshot}"))
}

fn end_time(scenario: &Scenario) -> Time {
    let action_times = scenario.timeline().into_iter().map(|entry| entry.at);
    let expectation_times = scenario.expects.iter().map(|expect| expect.when.time());
    let last = action_times.chain(expectation_times).max().unwrap_or_default();
    last.max(secs(100)) + Span::from_secs(5)
}

fn run_to(scenario: &Scenario, at: Time) -> Player {
    let mut player = Player::new(scenario.clone());
    player.advance_to(at);
    player
}

#[test]
fn seeking_in_either_direction_matches_a_direct_run() {
    for entry in GALLERY {
        let scenario = built_in(entry.slug);
        let end = end_time(&scenario);
        let mut player = run_to(&scenario, end);
        let (known, leader_terms) = (player.known().to_vec(), player.leader_terms().to_vec());
        let early = [73_211, 12_000, 99_999, 500, 0, 31_337, 31_338, 60_000, 25_482, 100_000];
        let late = [1_000, 501, 999, 770, 880, 1_000].map(|part| end.0 / 1_000 * part);
        for us in early.map(|ms| ms * 1_000).into_iter().chain(late) {
            let at = Time(us);
            player.seek(at);
            let direct = run_to(&scenario, at);
            assert_eq!(capture_state(&player), capture_state(&direct), "{} at {at}", entry.slug);
            // The log panel is built from these events.
            assert_eq!(player.events(), direct.events(), "{}", entry.slug);
            assert_eq!(player.known(), known, "{}: seeking should keep the known events", entry.slug);
            assert_eq!(player.leader_terms(), leader_terms, "{}", entry.slug);
        }
    }
}

#[test]
fn stepping_back_undoes_each_step() {
    for slug in ["leader-dies", "paused-leader", "sync", "quorum-exit-enter"] {
        let mut player = run_to(&built_in(slug), secs(13));
        let mut states = Vec::new();
        for _ in 0..60 {
            states.push(capture_state(&player));
            player.step();
        }
        for before in states.iter().rev() {
            assert!(player.step_back());
            assert_eq!(capture_state(&player).1, before.1, "{slug}");
            assert_eq!(capture_state(&player).2, before.2, "{slug}");
        }
        while player.step_back() {}
        assert_eq!(player.events().len(), 0, "{slug}: stepping back should reach the start");
    }
}

#[test]
fn previous_of_visits_the_events_of_next_of_in_reverse() {
    for target in [Target::Election, Target::Mark] {
        let mut player = Player::new(built_in("leader-dies"));
        let mut visited = Vec::new();
        while visited.len() < 12 && player.now() < secs(60) {
            let Some(id) = player.go_to_next(target) else {
                break;
            };
            visited.push((id, player.world().hash()));
        }
        visited.pop();
        for (id, hash) in visited.iter().rev() {
            assert!(player.go_to_previous(target));
            assert_eq!(player.world().hash(), *hash, "{id:?} {target:?}");
        }
        assert!(visited.len() > 2);
        assert!(!player.go_to_previous(target) || target == Target::Election);
    }
}

#[test]
fn seeking_to_an_event_gives_the_same_state_from_either_direction() {
    let mut player = run_to(&built_in("leader-dies"), secs(31));
    let id = player.known()[player.known().len() / 2].id;
    assert!(player.go_to_event(id));
    let first = capture_state(&player);
    assert!(player.events().last().is_some_and(|last| last.id >= id));
    player.restart();
    assert!(player.go_to_event(id));
    assert_eq!(capture_state(&player).1, first.1);
}

#[test]
fn the_actions_of_another_course_of_the_run_can_be_restored() {
    let mut player = run_to(&built_in("leader-dies"), secs(30));
    assert!(player.apply(Action::Kill(vec![MonId(1)])).is_ok());
    player.advance_to(secs(50));
    let old = (player.user_actions(), secs(50), capture_state(&player));
    player.seek(secs(14));
    assert!(player.apply(Action::Kill(vec![MonId(3)])).is_ok());
    player.advance_to(secs(40));
    let new = (player.user_actions(), secs(40), capture_state(&player));

    for (actions, at, state) in [&old, &new, &old] {
        player.set_user_actions(actions);
        player.seek(*at);
        assert_eq!(capture_state(&player), *state);
        assert_eq!(player.user_actions(), *actions);
    }
}

// Breakpoints

/// Plays frame by frame, as the page does. Returns the text of the breakpoint, if one is hit before `until`.
fn play(player: &mut Player, until: Time) -> Option<String> {
    let mut clock = Clock::default();
    clock.uses_slow_motion = false;
    clock.set_speed_milli(10_000);
    while player.now() < until {
        clock.play(16_667, player);
        if let Some(stop) = player.triggered_breakpoint() {
            return Some(stop.text.clone());
        }
    }
    None
}

fn run_to_breakpoint(slug: &str, text: &str, until_s: u64) -> (Player, Option<String>) {
    let mut player = Player::new(built_in(slug));
    if let Err(error) = player.add_breakpoint(text) {
        panic!("{text}: {error}");
    }
    let stopped = play(&mut player, secs(until_s));
    (player, stopped)
}

#[test]
fn an_outage_stops_the_run_to_the_microsecond() {
    let (player, stopped) = run_to_breakpoint("leader-dies", "outage >= 10s", 60);
    assert_eq!(stopped.as_deref(), Some("outage >= 10s"));
    assert_eq!(player.now(), secs(22), "mon.a is killed at 12 s");
}

#[test]
fn a_branch_stops_the_run_each_time_it_is_taken() {
    let (mut player, stopped) = run_to_breakpoint("leader-dies", "branch PROPOSE-7a mon 2", 60);
    assert!(stopped.is_some());
    let taken = |player: &Player| {
        let events = player.events().iter().filter(|event| event.mon == Some(MonId(2)));
        events.filter(|event| event.branches().any(|branch| branch.id() == "PROPOSE-7a")).count()
    };
    assert_eq!(taken(&player), 1);
    assert!(play(&mut player, secs(60)).is_some());
    assert_eq!(taken(&player), 2);
}

#[test]
fn a_breakpoint_fires_only_when_its_condition_becomes_true() {
    let mut player = run_to(&built_in("leader-dies"), secs(13));
    assert!(player.add_breakpoint("leader none").is_ok());
    // There is no leader at 13 s, so the breakpoint cannot fire until one has been elected and lost.
    assert_eq!(play(&mut player, secs(39)), None);
    let (player, stopped) = run_to_breakpoint("leader-dies", "state 1 leader", 60);
    assert!(stopped.is_some());
    assert_eq!(player.world().monitor(MonId(1)).state, State::Leader);
    let (_, never) = run_to_breakpoint("leader-dies", "never violation none", 60);
    assert_eq!(never, None, "the breakpoint should not fire");
    let (_, twice) = run_to_breakpoint("two-victories", "victories >= 2", 120);
    assert!(twice.is_some());
}

#[test]
fn a_breakpoint_over_the_limit_is_refused() {
    let mut player = Player::new(built_in("leader-dies"));
    for count in (1..=20).chain([1]) {
        player.add_breakpoint(&format!("victories >= {count}")).expect("within the limit, or already set");
    }
    let error = player.add_breakpoint("leader none").expect_err("over the limit").to_string();
    assert!(error.contains("at most 20 breakpoints"), "{error}");
    player.remove_breakpoint(0);
    assert!(player.add_breakpoint("leader none").is_ok());
    assert_eq!(player.breakpoints().len(), 20);
}

#[test]
fn an_invalid_breakpoint_is_rejected_with_a_reason() {
    let mut player = Player::new(built_in("leader-dies"));
    for (text, expected) in [
        ("", "expected"),
        ("branch PROPOSE-99", "PROPOSE"),
        ("outage <= 10s", ">="),
        ("outage >= 10s unwritable <= 5s", "unwritable >="),
        ("leader 9", "9"),
        ("leeder 1", "leader"),
    ] {
        let error = player.add_breakpoint(text).err().map(|error| error.to_string());
        let error = error.unwrap_or_default();
        assert!(error.contains(expected), "{text:?}: {error:?}");
        assert!(!error.contains("line "), "{error}");
    }
    assert!(player.breakpoints().is_empty());
}

#[test]
fn breakpoints_do_not_change_the_run() {
    let (mut player, _) = run_to_breakpoint("leader-dies", "victories >= 1", 60);
    while player.now() < secs(50) {
        play(&mut player, secs(50));
    }
    let at = player.now();
    assert_eq!(capture_state(&player), capture_state(&run_to(&built_in("leader-dies"), at)));
}

// Slow motion

const FRAME_US: u64 = 16_667;

/// The longest allowed period of continuous slow motion, in real time at speed 1.
const SLOW_MOTION_MAX_US: u64 = 24_000_000;

#[test]
fn slow_motion_is_time_limited_in_every_built_in_scenario() {
    for entry in GALLERY {
        let scenario = built_in(entry.slug);
        let (mut player, mut clock) = (Player::new(scenario.clone()), Clock::default());
        let mut slowed_us = 0;
        while player.now() < end_time(&scenario) {
            clock.play(FRAME_US, &mut player);
            let is_slow = clock.slow_motion_factor() > 1;
            slowed_us = if is_slow { slowed_us + FRAME_US } else { 0 };
            let (slug, now) = (entry.slug, player.now());
            assert!(slowed_us < SLOW_MOTION_MAX_US, "{slug} is still slow at {now}");
        }
    }
}

#[test]
fn a_thousand_commits_pass_in_seconds() {
    let (mut player, mut clock) = (run_to(&built_in("sync"), secs(50)), Clock::default());
    let committed = |player: &Player| player.world().monitor(MonId(0)).store.paxos.last_committed;
    let mut frames = 0;
    while committed(&player) < 1_000 {
        clock.play(FRAME_US, &mut player);
        frames += 1;
    }
    assert!(frames / 60 < 40, "{} s", frames / 60);
}

// Stepped playback, for users who prefer reduced motion

/// Plays for `real_s` seconds at 60 frames per second. Returns the simulated time and frame number of each redraw.
fn record_redraws(player: &mut Player, speed: u32, real_s: u64) -> Vec<(Time, u64)> {
    let mut clock = Clock::default();
    clock.set_speed_milli(speed);
    let mut redraws = Vec::new();
    for frame in 0..real_s * 60 {
        if clock.play_in_steps(if frame == 0 { 0 } else { 16_667 }, player) {
            redraws.push((player.now(), frame));
        }
    }
    redraws
}

#[test]
fn stepped_playback_shows_one_election_event_or_idle_second_per_second() {
    let scenario = built_in("leader-dies");
    let mut player = Player::new(scenario.clone());
    let redraws = record_redraws(&mut player, 1_000, 60);
    assert_eq!(redraws.len(), 60, "expected one immediate redraw, then one per second");
    assert!(redraws.windows(2).all(|pair| pair[1].1 - pair[0].1 >= 60));

    let mut stepper = Player::new(scenario);
    let is_whole_second = |at: Time| at.0.is_multiple_of(1_000_000) && at != Time::ZERO;
    for (at, _) in redraws {
        if is_whole_second(at) && at != secs(12) {
            continue;
        }
        stepper.go_to_next(Target::Election);
        assert_eq!(at, stepper.now());
    }
    assert!(player.now() > secs(19), "playback should reach the next election");
}

#[test]
fn stepped_playback_limits_the_redraw_rate_at_high_speed() {
    let mut player = Player::new(built_in("leader-dies"));
    let redraws = record_redraws(&mut player, 100_000, 10);
    assert!(redraws.windows(2).all(|pair| pair[1].1 - pair[0].1 >= 24));
    assert!(player.now() > secs(300), "playback should keep its speed, but only reached {}", player.now());
}

#[test]
fn stepped_playback_stops_at_breakpoints() {
    let mut player = Player::new(built_in("leader-dies"));
    player.add_breakpoint("outage >= 10s").expect("a valid condition");
    let mut clock = Clock::default();
    clock.set_speed_milli(100_000);
    while player.triggered_breakpoint().is_none() && player.now() < secs(60) {
        clock.play_in_steps(400_000, &mut player);
    }
    assert_eq!(player.now(), secs(22), "mon.a is killed at 12 s");
}
