//! Clock skew. The 16 cases were measured on three real monitors, with libfaketime on one of them: each as a jump
//! while it was running, and as a steady skew after a restart.

use monscope_core::input;
use monscope_core::mon::{ClockOffset, LeaseState, MonId, Span, State, Time, Timer};
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::sim::{Action, Event, EventKind};
use monscope_core::text::Lang;
use monscope_test_support::undo::undo;
use monscope_view::panels::inspect::ceph_output;
use monscope_view::panels::{inspect, log, why};
use monscope_view::stage::menu;

const LEADER: u8 = 0;
const PEON: u8 = 2;
const OFFSETS_MS: [i32; 8] = [-60_000, -8_000, -3_000, -200, 200, 3_000, 8_000, 60_000];
const WALL_CLOCK_TIMERS: [&str; 2] = ["edition luminous", "edition modern"];
const MONOTONIC_TIMERS: &str = "edition modern\nmin_mon_release quincy";

fn cases() -> impl Iterator<Item = (u8, i32)> {
    [LEADER, PEON].into_iter().flat_map(|mon| OFFSETS_MS.map(|ms| (mon, ms)))
}

fn at(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

/// Plays three monitors, and checks the expectations and invariants.
fn play(lines: &str, seconds: u64) -> Player {
    let document = format!("monitors 3\n{lines}\n");
    let mut player = Player::new(input::read(&document).unwrap_or_else(|error| panic!("{document}{error}")));
    player.advance_to(at(seconds));
    for (expect, met) in player.expectations().rows() {
        assert_eq!(*met, ExpectationStatus::Passed, "{}\n{document}", player.scenario().expect_line(expect));
    }
    assert_eq!(player.world().violations(), [], "{document}");
    player
}

fn events(player: &Player, kind: EventKind) -> impl Iterator<Item = &Event> {
    player.events().iter().filter(move |event| event.kind == kind)
}

fn warned_monitors(player: &Player) -> Vec<u8> {
    player.world().clock_warning().iter().map(|skew| skew.mon.0).collect()
}

/// The peons whose clocks differ from the leader's.
fn peons_with_skew(mon: u8) -> Vec<u8> {
    if mon == LEADER { vec![1, 2] } else { vec![mon] }
}

fn explanation(player: &Player, event: &Event) -> String {
    why::explain(player, event.id, Lang::En).expect("a known event").description.text()
}

#[test]
fn steady_skew_causes_no_election() {
    for edition in WALL_CLOCK_TIMERS.into_iter().chain([MONOTONIC_TIMERS]) {
        for (mon, ms) in cases() {
            let lines = format!(
                "{edition}\nat 10s kill {mon}\nat 11s clock {mon} {ms}ms\nat 12s restart {mon}\n\
                 expect at 100s leader 0 quorum 0 1 2 elections == 0 from 30s to 100s"
            );
            let player = play(&lines, 101);
            assert_eq!(warned_monitors(&player), peons_with_skew(mon), "{lines}");
            let amount = Span::from_ms(ms.unsigned_abs().into());
            assert!(player.world().clock_warning().iter().all(|skew| skew.amount == amount), "{lines}");
        }
    }
}

#[test]
fn a_lease_is_valid_unless_the_peon_is_ahead_of_the_leader() {
    for (mon, ms) in cases() {
        let mut player = play(&format!("latency 1ms\nat 0s clock {mon} {ms}ms"), 10);
        let mut expired = [0; 3];
        // Ten renewals, sampled every 10 ms.
        for step in 0..3_000 {
            player.advance_to(Time::from_ms(10_005 + step * 10));
            for (id, count) in (0..).zip(&mut expired) {
                *count += u32::from(player.world().lease_state(MonId(id)).expect("a lease") == LeaseState::Expired);
            }
        }
        let peon_ahead_ms = if mon == LEADER { -ms } else { ms };
        let samples = match peon_ahead_ms {
            8_000.. => 3_000,
            // The last second of every three.
            3_000 => 1_000,
            _ => 0,
        };
        for (id, count) in (0..).zip(expired) {
            let expected: u32 = if peons_with_skew(mon).contains(&id) { samples } else { 0 };
            assert!(count.abs_diff(expected) <= expected / 100, "clock {mon} {ms}ms: mon {id}: {count}");
        }
        assert_eq!(player.world().victories(), 1);
    }
}

#[test]
fn a_jump_causes_an_election_in_four_cases_and_only_up_to_pacific() {
    for edition in WALL_CLOCK_TIMERS.into_iter().chain([MONOTONIC_TIMERS]) {
        for (mon, ms) in cases() {
            let is_disruptive = if mon == LEADER { ms <= -8_000 } else { ms >= 8_000 };
            let has_election = is_disruptive && edition != MONOTONIC_TIMERS;
            // At three points between two renewals.
            for second in 20..23 {
                let lines =
                    format!("{edition}\nat {second}.5s clock {mon} {ms}ms\nexpect at 96s leader 0 quorum 0 1 2");
                let player = play(&lines, 97);
                assert_eq!(player.world().victories(), 1 + u32::from(has_election), "{lines}");
                // Only an election brings the next time check forward.
                assert_eq!(
                    warned_monitors(&player),
                    if has_election { peons_with_skew(mon) } else { vec![] },
                    "{lines}"
                );
                let timeout = events(&player, EventKind::Timer).find(|it| it.timer == Some(Timer::LeaseTimeout));
                assert_eq!(timeout.is_some(), has_election, "{lines}");
                if let Some(timeout) = timeout {
                    let cause = timeout.related.and_then(|id| player.event(id)).expect("an explanation");
                    assert_eq!(cause.kind, EventKind::User, "{lines}");
                    assert!(mon == LEADER || timeout.at.since(cause.at) <= Span::from_secs(3), "{lines}");
                    let direction = if mon == LEADER { "mon.a jumped back" } else { "mon.c jumped forward" };
                    assert!(explanation(&player, timeout).contains(direction), "{lines}");
                }
            }
        }
    }
}

#[test]
fn the_effect_of_a_jump_depends_on_that_monitors_release() {
    play("edition modern\nmon c release quincy\nat 20s clock 2 +8s\nexpect at 60s elections == 0 from 10s to 60s", 61);
    play("edition modern\nmon b release quincy\nat 20s clock 2 +8s\nexpect at 60s elections == 1 from 10s to 60s", 61);
}

/// The whole seconds from the first victory to each time check, and whether the check found skew.
fn time_checks(lines: &str, seconds: u64) -> Vec<(u64, bool)> {
    let player = play(&format!("{MONOTONIC_TIMERS}\n{lines}"), seconds);
    let victory = events(&player, EventKind::Victory).next().expect("a victory").at;
    let check = |event: &Event| (event.at.since(victory).0 / 1_000_000, event.skewed().next().is_some());
    events(&player, EventKind::Timecheck).map(check).collect()
}

#[test]
fn time_checks_follow_cephs_intervals() {
    assert_eq!(time_checks("", 700), []);
    assert_eq!(time_checks("at 320s clock 2 +200ms", 700), [(600, true), (630, true), (690, true)]);
    assert_eq!(
        time_checks("at 0s clock 2 -200ms\nat 100s clock 2 0s", 600),
        [(0, true), (30, true), (90, true), (180, false), (210, false), (510, false)]
    );
    assert_eq!(
        time_checks("option mon_timecheck_interval 25\noption mon_timecheck_skew_interval 10\nat 5s clock 1 +1s", 110),
        [(25, true), (35, true), (55, true), (80, true), (105, true)]
    );
}

#[test]
fn the_warning_needs_more_than_the_allowed_drift() {
    play(
        "at 0s clock 1 +50ms\nat 0s clock 2 -51ms\nexpect at 5s clock_warning 2\nexpect at 5s never clock_warning 1",
        6,
    );
    play("option mon_clock_drift_allowed 0.5\nat 0s clock 2 +200ms\nexpect at 5s clock_warning none", 6);
}

#[test]
fn clocks_that_are_equally_wrong_do_no_harm() {
    for offset in ["-3600s", "-60s", "+3600s"] {
        let clocks: String = (0..3).map(|mon| format!("at 0s clock {mon} {offset}\n")).collect();
        play(
            &format!("{clocks}expect at 2s lease 2 valid clock_warning none\nexpect by 40s never lease 2 expired"),
            41,
        );
    }
}

#[test]
fn the_offset_survives_restart_wipe_and_host_failure() {
    let player = play("at 5s clock 2 -8s\nat 10s restart 2\nat 20s wipe 2\nat 30s kill 2 how host", 31);
    assert_eq!(player.world().clock_offset(MonId(2)), ClockOffset::from_ms(-8_000));
    assert_eq!(player.world().lease_state(MonId(2)), None);
}

#[test]
fn a_lease_expires_without_skew_too() {
    play("at 10s kill 0\nexpect at 11s lease 1 valid\nexpect by 15s lease 1 expired", 16);
    // It is expired only while the next lease is in flight.
    play("latency 100ms\nat 0s clock 2 +1950ms\nexpect by 10s lease 2 expired", 11);
}

#[test]
fn a_command_waits_at_a_peon_without_a_valid_lease() {
    let lines = "at 0s clock 2 +8s\nat 10s commit 1 mon 2\nat 20s commit 1 mon 1\nat 30s clock 2 0s\n\
        expect at 19s never last_committed 0 >= 2\nexpect at 29s last_committed 2 >= 2\n\
        expect at 29s never last_committed 0 >= 3\nexpect by 34s last_committed 0 >= 3";
    let player = play(lines, 35);
    assert!(
        explanation(&player, events(&player, EventKind::Command).next().expect("a command")).contains("command waits")
    );
}

#[test]
fn the_log_and_why_explain_the_skew() {
    let player = play("at 0s clock 2 +8s", 10);
    let check = events(&player, EventKind::Timecheck).next().expect("a check");
    assert_eq!(log::line(&player, check, Lang::En).text.text(), "MON_CLOCK_SKEW: clock skew detected on mon.c");
    assert!(explanation(&player, check).contains("skew on mon.c exceeds 50 ms"));
    let is_lease = |event: &&Event| event.mon == Some(MonId(2)) && event.active;
    let lease = events(&player, EventKind::Deliver).find(is_lease).expect("a lease");
    assert!(explanation(&player, lease).contains("had already expired"), "{}", explanation(&player, lease));
}

#[test]
fn the_menu_sets_a_clock_and_undo_restores_it() {
    let mut player = play("", 20);
    let choices = |player: &Player| {
        let groups = menu::monitor(player, MonId(2), Lang::En).expect("a menu").groups;
        groups.into_iter().find(|group| group.title == "Clock").expect("a group").items
    };
    let items = choices(&player);
    assert!(items.iter().map(|item| &item.label).eq(["−8 s", "correct", "+8 s"]));
    let menu::ItemEffect::Act(action) = items[2].effect.clone() else { panic!("expected an action") };
    player.apply(action).expect("a valid action");
    assert!(choices(&player)[2].is_checked);
    assert!(player.document().to_text().contains("clock 2 +8s"));
    undo(&mut player);
    assert!(choices(&player)[1].is_checked);
}

#[test]
fn seeking_restores_clocks_and_the_warning() {
    let mut player = play("edition modern\nat 20s clock 2 +8s\nat 200s clock 2 0s\nat 500s clock 0 -60s", 100);
    let state =
        |player: &Player| (player.world().hash(), warned_monitors(player), player.world().clock_offset(MonId(2)));
    let early = state(&player);
    player.advance_to(at(900));
    let late = state(&player);
    player.seek(at(100));
    assert_eq!(state(&player), early);
    player.seek(at(900));
    assert_eq!(state(&player), late);
}

#[test]
fn invalid_offsets_are_explained() {
    for (line, expected) in [
        ("at 1s clock 2", "a clock offset such as `+8s`"),
        ("at 1s clock 2 8", "a clock offset such as `+8s`"),
        ("at 1s clock 2 +-8s", "a clock offset such as `+8s`"),
        ("at 1s clock 2 -3601s", "at most 1 hour in either direction"),
        ("at 1s clock 2 +99999999999s", "at most 1 hour in either direction"),
        ("at 1s clock 2 +40us", "whole milliseconds"),
        ("expect at 1s lease 2 expird", "did you mean `expired`?"),
    ] {
        let error = input::read(&format!("monitors 3\n{line}")).expect_err(line).to_string();
        assert!(error.contains(expected), "{line}: {error}");
    }
}

/// Jumps at arbitrary moments, also during elections and pauses, break no invariant and no assertion.
#[test]
fn the_cluster_recovers_from_any_sequence_of_jumps() {
    for seed in 0..60_u64 {
        let mut player = play(&format!("{}\nseed {seed}", WALL_CLOCK_TIMERS[seed as usize % 2]), 0);
        let mut state = seed;
        let mut below = |limit: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % limit
        };
        for _ in 0..40 {
            let wait = [50, 300, 6_000][below(3) as usize];
            player.advance_to(player.now() + Span::from_ms(below(wait)));
            let mon = MonId(below(3) as u8);
            let action = match below(10) {
                0 => Action::Restart(vec![mon]),
                1 => Action::Pause(vec![mon]),
                2 | 3 => Action::Resume(vec![mon]),
                4 => Action::Commit { count: 3, mon: Some(mon) },
                _ => Action::Clock { mon, offset: ClockOffset::from_ms(OFFSETS_MS[below(8) as usize]) },
            };
            player.apply(action).expect("a valid action");
        }
        player.apply(Action::Resume((0..3).map(MonId).collect())).expect("a valid action");
        player.advance_to(player.now() + Span::from_secs(300));
        assert_eq!(player.world().violations(), [], "{}", player.document().to_text());
        assert!(player.world().monitors().iter().all(|m| m.state != State::Down), "{seed}");
        assert_eq!(player.world().monitor(MonId(0)).quorum.len(), 3, "{seed}");
    }
}

#[test]
fn inspect_shows_the_clock_the_lease_and_the_warning() {
    let mut player = play("edition modern\nat 0s clock 2 +8s\nat 20s kill 1\nat 60s kill 2", 10);
    let health = |player: &Player| {
        let lines =
            ceph_output::print(player, MonId(0), ceph_output::Command::HealthDetail).expect("the monitor is running");
        lines.into_iter().map(|line| line.text).collect::<Vec<_>>()
    };
    assert_eq!(
        health(&player),
        [
            "HEALTH_WARN clock skew detected on mon.c",
            "[WRN] MON_CLOCK_SKEW: clock skew detected on mon.c",
            "    mon.c clock skew 8s > max 0.05s"
        ]
    );
    let memory = inspect::inspect(&player, MonId(2), None, Lang::En).memory;
    let field = |name| memory.iter().find(|field| field.name == name).expect("a field");
    assert_eq!(field("clock").value, "8 s ahead");
    assert_eq!(field("lease_expire").note, "expired according to this monitor's clock");
    player.advance_to(at(50));
    assert_eq!(health(&player)[0], "HEALTH_WARN clock skew detected on mon.c; 1/3 mons down, quorum a,c");
    player.advance_to(at(90));
    assert!(health(&player)[0].contains("timed out"));
    assert_eq!(health(&play("", 10)), ["HEALTH_OK"]);
}

#[test]
fn a_command_that_waited_for_the_election_is_held_whichever_clock_is_wrong() {
    for clocks in ["at 0s clock 0 -8s", "at 0s clock 1 +8s\nat 0s clock 2 +8s"] {
        play(&format!("{clocks}\nat 0s boot\nat 0s commit 1 mon 2\nexpect at 50s never last_committed 0 >= 2"), 51);
    }
    let same_offset = "at 0s clock 0 +8s\nat 0s clock 1 +8s\nat 0s clock 2 +8s\nat 0s boot\nat 0s commit 1 mon 2";
    play(&format!("{same_offset}\nexpect at 1s last_committed 0 >= 2"), 2);
}
