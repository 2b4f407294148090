//! Phases and their pacing.

use std::collections::BTreeSet;

use monscope_core::input::read;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::player::phases::clock::PhaseClock;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::scenario::gallery;
use monscope_core::sim::{Action, EventKind};
use monscope_test_support::undo::undo;

const FRAME_US: u64 = 16_000;

fn player(text: &str) -> Player {
    Player::new(read(text).expect("a valid scenario"))
}

/// The phases that start at or after `from`, up to `until`, without the steady ones.
fn phase_kinds(text: &str, from: u64, until: u64) -> Vec<PhaseKind> {
    let mut player = player(text);
    player.seek(Time::from_ms(from * 1_000));
    let range = Time::from_ms(from * 1_000)..Time::from_ms(until * 1_000);
    let phases = Phases::new(&player);
    phases.all().iter().filter(|it| range.contains(&it.start) && !it.kind.is_steady()).map(|it| it.kind).collect()
}

#[test]
fn a_failover_has_all_seven_phases() {
    use PhaseKind::{Commit, Detect, Probe, Propose, Recover, Victory, Vote, Wait};
    let failover = [Detect, Probe, Propose, Vote, Wait, Victory, Recover];
    for monitors in [3, 5, 9, 31] {
        assert_eq!(
            phase_kinds(&format!("monitors {monitors}\nat 12s kill a"), 12, 60),
            failover,
            "{monitors} monitors"
        );
    }
    // The minority's endless elections are not part of the majority's phases.
    assert_eq!(phase_kinds("monitors 5\nat 12s partition a b | c d e", 12, 60), failover);
    // With every vote in, the winner does not wait.
    assert_eq!(
        phase_kinds("monitors 5\nat 12s kill a\nat 40s restart a", 40, 60),
        [Probe, Propose, Vote, Victory, Recover]
    );
    // No message is in flight while the leader writes the update to disk, but the phase goes on.
    assert_eq!(phase_kinds("monitors 3\nat 12s commit 1", 12, 60), [Commit]);
    // An isolated monitor probes forever, which is neither a round nor a part of the next failover.
    let isolated = "monitors 5\nat 5s cut e - a\nat 5s cut e - b\nat 5s cut e - c\nat 5s cut e - d\nat 60s kill a";
    assert_eq!(phase_kinds(isolated, 40, 60), []);
    assert_eq!(phase_kinds(isolated, 60, 100)[..2], [Detect, Probe]);
}

#[test]
fn an_action_and_its_undo_change_the_phases() {
    let mut player = player("monitors 5");
    player.seek(Time::from_ms(12_000));
    let mut phases = Phases::new(&player);
    player.apply(Action::Kill(vec![MonId(0)])).expect("a valid action");
    assert!(phases.update(&player));
    assert_eq!(phases.focus(&player).phase, Some(PhaseKind::Detect));
    undo(&mut player);
    assert!(phases.update(&player));
    assert_eq!(phases.all().last().map(|it| (it.kind, it.end)), Some((PhaseKind::Quorum, None)));
}

#[test]
fn phases_that_are_updated_after_an_action_match_new_ones() {
    let mut player = player("monitors 5\nedition modern");
    let mut phases = Phases::new(&player);
    for (seconds, mon) in [(40, 0), (43, 1), (90, 2), (70, 4), (30, 3)] {
        player.seek(Time::from_ms(seconds * 1_000));
        phases.update(&player);
        player.apply(Action::Kill(vec![MonId(mon)])).expect("a valid action");
        while phases.update(&player) | !phases.work_slice(&player) {}
        assert_eq!(phases.all(), Phases::new(&player).all(), "at {seconds} s");
    }
}

/// Seconds of playback from an action at 12 s to the next victory.
fn seconds_to_victory(monitors: usize, seed: u64, action: &str) -> f64 {
    let mut player = player(&format!("monitors {monitors}\nseed {seed}\nat 12s {action}"));
    player.seek(Time::from_ms(12_000));
    let (mut phases, mut clock, before) = (Phases::new(&player), PhaseClock::default(), player.world().victories());
    let mut frames = 0;
    while player.world().victories() == before && frames < 5_000 {
        clock.play(FRAME_US, 1_000, (&mut player, &mut phases), None);
        frames += 1;
    }
    (frames * FRAME_US) as f64 / 1e6
}

#[test]
fn playback_shows_a_new_leader_after_about_eight_seconds() {
    for (action, max_seconds) in [("kill a", 10.0), ("partition a b | c d e", 14.0)] {
        let mut seconds: Vec<f64> = (0..10).map(|seed| seconds_to_victory(5, seed, action)).collect();
        seconds.sort_by(f64::total_cmp);
        // With some seeds, the first round after a partition fails, and playback holds its captions.
        assert!((7.5..8.2).contains(&seconds[5]), "{action}: {seconds:?}");
        assert!(seconds[0] > 7.5 && seconds[9] < max_seconds, "{action}: {seconds:?}");
    }
    // An exit takes two to four rounds, and playback holds the caption of each.
    for seed in 0..10 {
        assert!((11.0..17.0).contains(&seconds_to_victory(5, seed, "quorum exit a")), "seed {seed}");
    }
    assert!((7.0..8.0).contains(&seconds_to_victory(31, 0, "kill a")));
}

#[test]
fn slow_messages_play_in_real_time() {
    let mut player = player("monitors 3\nlatency 900ms..1100ms\nevery 400ms from 0s to 200s restart c");
    player.seek(Time::from_ms(20_000));
    let mut phases = Phases::new(&player);
    assert_eq!(phases.focus(&player).phase, Some(PhaseKind::Probe));
    PhaseClock::default().play(1_000_000, 1_000, (&mut player, &mut phases), None);
    assert_eq!(player.now(), Time::from_ms(21_000));
}

#[test]
fn playback_shows_every_phase_even_without_latency() {
    for (latency, in_steps) in [("1ms..5ms", false), ("1ms..5ms", true), ("0ms..0ms", false), ("0ms..0ms", true)] {
        let mut player = player(&format!("monitors 3\nlatency {latency}\nat 12s kill a"));
        let (mut phases, mut clock) = (Phases::new(&player), PhaseClock::default());
        let mut seen = BTreeSet::from([0]);
        for _ in 0..4_000 {
            if in_steps {
                clock.play_in_steps(FRAME_US, 1_000, (&mut player, &mut phases), None);
            } else {
                clock.play(FRAME_US, 1_000, (&mut player, &mut phases), None);
            }
            seen.insert(phases.current_index(&player));
        }
        assert_eq!(seen.into_iter().collect::<Vec<_>>(), (0..phases.all().len()).collect::<Vec<_>>(), "{latency}");
    }
}

#[test]
fn playback_stops_at_each_note_of_each_story_within_40_seconds() {
    for entry in gallery::GALLERY {
        let mut player = Player::new(entry.scenario());
        let (mut phases, mut clock) = (Phases::new(&player), PhaseClock::default());
        clock.fast_forward = true;
        let mut note_times: Vec<Time> = player.steps().filter(|at| *at > Time::ZERO).collect();
        note_times.dedup();
        for note in note_times {
            player.pause_at(Some(note));
            let stops = (0..400).any(|_| {
                clock.play(100_000, 1_000, (&mut player, &mut phases), None);
                player.now() >= note
            });
            assert!(stops && player.now() == note, "{}: {} instead of {note}", entry.slug, player.now());
            assert!(player.next_at().is_none_or(|next| next > note), "{} at {note}", entry.slug);
        }
    }
}

#[test]
fn next_stops_at_a_question_before_the_next_phase() {
    let mut player = player("monitors 3\nask 11s \"Who leads next?\" 0 1*\nat 12s kill 0");
    player.hold_at_question_from(Time::ZERO);
    player.seek(Time::from_ms(5_000));
    Phases::new(&player).seek_next(&mut player);
    assert_eq!(player.now(), Time::from_ms(11_000));
}

#[test]
fn seeking_visits_every_phase_and_every_victory_has_one() {
    for entry in gallery::GALLERY {
        let mut player = Player::new(entry.scenario());
        player.seek(Time::from_ms(60_000));
        let phases = Phases::new(&player);
        let all = &phases.all()[..=phases.current_index(&player)];
        let victories = all.iter().filter(|it| it.kind == PhaseKind::Victory).count();
        // A lone monitor wins without an election.
        let elected = player.events().iter().filter(|it| it.kind == EventKind::Victory && it.quorum.len() > 1);
        assert_eq!(victories, elected.count(), "{}", entry.slug);
        for index in (0..all.len() - 1).rev() {
            player.seek_phase(all[index].first_event, all[index].start);
            assert_eq!(phases.current_index(&player), index, "{}", entry.slug);
        }
    }
}
