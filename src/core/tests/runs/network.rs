//! The network models: messenger sessions (retransmission, backoff, stale sessions) and lossy delivery.
//!
//! The expected timings were measured on real monitors, by cutting links and killing processes.

use monscope_core::input::read;
use monscope_core::mon::{Kind, MonId, Time};
use monscope_core::player::Player;
use monscope_core::sim::{Action, Event, EventKind, LinkState, Loss, MessageOp, MessageRef};
use monscope_test_support::cases::scaled;
use monscope_test_support::undo::undo;

/// Five modern monitors, which ping each other every second, on a fast network.
const CLUSTER: &str = "monitors 5\nedition modern\nlatency 0.2ms..2ms\nat 0s boot\n";

/// Runs `CLUSTER` with the extra `lines` until `seconds`.
fn run(session: &str, seed: u64, lines: &str, seconds: f64) -> Player {
    let document = format!("{CLUSTER}session {session}\n{lines}");
    let mut scenario = read(&document).expect("a valid scenario");
    scenario.seed = seed;
    let mut player = Player::new(scenario);
    player.advance_to(Time((seconds * 1e6) as u64));
    player
}

fn time_s(event: &Event) -> f64 {
    event.at.0 as f64 / 1e6
}

/// The send and arrival times of the delivered messages that were sent on a link during `window`.
fn arrivals(player: &Player, from: u8, to: u8, window: (f64, f64)) -> Vec<(f64, f64)> {
    let delivered = player.events().iter().filter(|event| {
        let ends = (event.peer, event.mon) == (Some(MonId(from)), Some(MonId(to)));
        event.kind == EventKind::Deliver && ends
    });
    delivered
        .filter_map(|event| Some((time_s(player.event(event.cause?)?), time_s(event))))
        .filter(|(sent_at, _)| (window.0..window.1).contains(sent_at))
        .collect()
}

fn count_losses(player: &Player, reason: Loss) -> usize {
    let lost = |event: &&Event| event.loss == Some(reason);
    player.events().iter().filter(lost).count()
}

fn is_ascending(times: impl Iterator<Item = f64>) -> bool {
    times.is_sorted()
}

/// Cuts a link at 30 s for `seconds`. Returns the arrival times of the delayed messages, relative to the cut, for each
/// direction that had traffic in the cut's first second.
fn arrivals_after_cut(seed: u64, link: &str, seconds: f64) -> Vec<Vec<f64>> {
    let heal = 30.0 + seconds;
    let lines = format!("at 30s cut {link}\nat {heal}s heal");
    let player = run("messenger", seed, &lines, heal + 150.0);
    let held = [(0, 1), (1, 0)].map(|(from, to)| {
        let all = arrivals(&player, from, to, (29.99, heal));
        assert!(is_ascending(all.iter().map(|(sent_at, _)| *sent_at)), "messages should arrive in the order sent");
        let late = all.into_iter().filter(|(sent_at, at)| at - sent_at > 0.1);
        let late: Vec<_> = late.collect();
        let has_early_traffic = late.first().is_some_and(|(sent_at, _)| *sent_at < 31.0);
        has_early_traffic.then(|| late.iter().map(|(_, at)| at - 30.0).collect())
    });
    held.into_iter().flatten().collect()
}

#[test]
fn a_silent_cut_ends_with_the_first_retransmission_after_the_heal() {
    let (mut earliest, mut latest) = (f64::MAX, 0.0_f64);
    for seed in 0..40 {
        for (seconds, lowest, highest) in [(40.0, 53.0, 60.5), (60.0, 106.5, 117.0)] {
            for held in arrivals_after_cut(seed, "0 - 1", seconds) {
                assert!(held.len() > 3, "seed {seed}: {held:?}");
                let (first, last) = (held[0], held[held.len() - 1]);
                assert!((lowest..highest).contains(&first), "seed {seed}: {first}");
                assert!(last - first < 0.1, "seed {seed}: expected one burst, found {first} to {last}");
                if seconds > 50.0 {
                    (earliest, latest) = (earliest.min(first), latest.max(first));
                }
            }
        }
        // Cuts of 60 s and 90 s end with the same retransmission.
        let [first, second] = [60.0, 90.0].map(|seconds| {
            let held = arrivals_after_cut(seed, "0 - 1", seconds);
            let firsts = held.iter().map(|held| held[0].round());
            firsts.collect::<Vec<_>>()
        });
        assert_eq!(first, second, "seed {seed}");
    }
    assert!(earliest < 110.0 && latest > 113.0, "{earliest} to {latest}");
}

/// With exponential backoff, the delay after the heal is at most about the length of the cut.
#[test]
fn a_link_recovers_quickly_from_a_short_cut() {
    for seed in 0..scaled(40).into() {
        for seconds in [0.5, 2.0, 5.0] {
            for held in arrivals_after_cut(seed, "0 - 1", seconds) {
                for at in held {
                    assert!(at < 2.4 * seconds + 1.5, "seed {seed}: {at} after {seconds}");
                }
            }
        }
    }
}

#[test]
fn a_one_way_cut_also_stalls_the_reverse_direction() {
    for seed in 0..scaled(40).into() {
        let player = run("messenger", seed, "at 30s cut 0 -> 1\nat 90s heal", 200.0);
        let forward = arrivals(&player, 0, 1, (30.0, 90.0));
        let reverse = arrivals(&player, 1, 0, (30.0, 90.0));
        assert!(forward.iter().all(|(_, at)| *at > 90.0), "seed {seed}");
        let through: Vec<_> = reverse.iter().filter(|(_, at)| *at < 90.0).collect();
        assert!(!through.is_empty(), "seed {seed}: messages in flight should arrive");
        for (_, at) in through {
            assert!(*at < 31.5, "seed {seed}: unexpected arrival at {at} s");
        }
        // The reverse direction recovers on its own retransmission, or when the peer's arrives.
        let first = |all: &[(f64, f64)]| {
            let late = all.iter().filter(|(_, at)| *at > 90.0);
            late.map(|(_, at)| at - 30.0).fold(f64::MAX, f64::min)
        };
        assert!((106.5..117.0).contains(&first(&forward)), "seed {seed}");
        assert!(first(&reverse) <= first(&forward) + 0.1, "seed {seed}");
    }
}

#[test]
fn after_a_reset_both_ends_reconnect_without_losing_messages() {
    let mut waits = Vec::new();
    for seed in 0..scaled(40) {
        // The backoff doubles, so the delay that remains at the heal depends on the length of the cut.
        for seconds in [10, 31, 52].map(|seconds| f64::from(seconds + seed * 5 % 21)) {
            let held = arrivals_after_cut(seed.into(), "0 - 1 how reset", seconds);
            let firsts: Vec<f64> = held.iter().map(|held| held[0]).collect();
            if let [one, other] = firsts[..] {
                assert!((one - other).abs() < 0.1, "seed {seed}: {firsts:?}");
            }
            waits.extend(firsts.first().map(|first| first - seconds));
        }
        let lines = "at 30s partition 0 1 | 2 3 4 how reset\nat 70s heal";
        let player = run("messenger", seed.into(), lines, 120.0);
        assert_eq!(player.events().iter().filter(|e| e.loss.is_some()).count(), 0);
    }
    waits.sort_by(f64::total_cmp);
    assert!(waits[0] > 0.0 && waits[waits.len() - 1] < 15.1, "{waits:?}");
    let median = waits[waits.len() / 2];
    assert!((1.0..8.0).contains(&median), "the median of {median} s is out of range");
}

/// The time from mon.c's restart until its first message reaches each peer.
fn reconnect_delays(player: &Player, started: f64) -> Vec<f64> {
    let first = |to| {
        let all = arrivals(player, 2, to, (started, started + 30.0));
        all.first().map_or(f64::MAX, |(_, at)| at - started)
    };
    [0, 1, 3, 4].map(first).to_vec()
}

#[test]
fn stale_sessions_delay_the_reconnection_of_a_restarted_monitor() {
    let mut delays = Vec::new();
    let mut stale = 0;
    for seed in 0..100 {
        // The session state depends on the boot order and on earlier restarts.
        let boot_ms = |mon: u64| (seed + 1) * (mon + 1) * 37 % 11 * 20;
        let mut lines: Vec<String> = (0..5).map(|mon| format!("at {}ms boot {mon}", boot_ms(mon))).collect();
        lines.push("at 30s kill 0\nat 55s boot 0\nat 80s kill 2\nat 105s boot 2".to_owned());
        let cluster = CLUSTER.replace("at 0s boot\n", "");
        let document = format!("{cluster}seed {seed}\nsession messenger\n{}", lines.join("\n"));
        let mut player = Player::new(read(&document).expect("a valid scenario"));
        player.advance_to(Time::from_ms(140_000));
        delays.extend(reconnect_delays(&player, 105.0));
        stale += count_losses(&player, Loss::StaleSession);
        // Until it has reconnected, messages to it are lost on the stale session.
        for peer in [0, 1, 3, 4] {
            let reconnected_at = arrivals(&player, 2, peer, (105.0, 140.0))[0].1;
            for (sent_at, _) in arrivals(&player, peer, 2, (105.0, reconnected_at - 0.01)) {
                assert!(
                    sent_at > reconnected_at - 0.02,
                    "seed {seed}: sent at {sent_at}, reconnected at {reconnected_at}"
                );
            }
        }
    }
    delays.sort_by(f64::total_cmp);
    let share = |from: f64, to: f64| {
        let count = delays.iter().filter(|at| (from..to).contains(*at)).count();
        count as f64 / delays.len() as f64
    };
    assert!((0.02..0.35).contains(&share(0.0, 0.1)), "wrong share of immediate reconnections: {delays:?}");
    assert!((0.4..0.95).contains(&share(0.1, 0.5)), "wrong share of reconnections at the second attempt");
    assert!(share(0.5, 1.2) > 0.02, "too few reconnections at the third attempt");
    assert!(share(13.5, f64::INFINITY) == 0.0, "every reconnection should take less than 13.5 s: {delays:?}");
    assert!(stale > 0, "expected a message for the previous process");
}

/// Peers remember a high sequence number for a monitor that has reconnected often, and its next process must retry
/// until it reaches that number. Real monitors, with an unrecorded history, were unreachable for up to 12.7 s.
#[test]
fn a_restart_after_many_reconnections_can_take_seconds_to_connect() {
    let mut delays = Vec::new();
    for seed in 0..100 {
        let lines = "at 30s partition 2 | 0 1 3 4 how reset\nat 50s heal\nat 80s kill 2\nat 105s boot 2";
        delays.extend(reconnect_delays(&run("messenger", seed, lines, 140.0), 105.0));
    }
    let percent_above = |threshold: f64| delays.iter().filter(|at| **at > threshold).count() * 100 / delays.len();
    let shares = [1.2, 5.0, 30.0].map(percent_above);
    assert!(shares[0] >= 2, "at least 2% should take over 1.2 s: {shares:?}");
    assert!(shares[1] >= 1, "at least 1% should take over 5 s: {shares:?}");
    assert_eq!(shares[2], 0, "less than 1% should take over 30 s");
}

#[test]
fn a_monitor_reconnects_quickly_after_a_short_outage() {
    for seed in 0..60 {
        let player = run("messenger", seed, "at 30s terminate 2\nat 30.2s boot 2", 60.0);
        for at in reconnect_delays(&player, 30.2) {
            assert!(at < 1.1, "seed {seed}: {at}");
        }
    }
}

#[test]
fn a_process_crash_breaks_the_connection_but_a_host_failure_is_silent() {
    let state = |how: &str| {
        let player = run("messenger", 1, &format!("at 30s kill 2 how {how}"), 33.0);
        let wire = player.world().wire();
        wire.state_of(player.now(), MonId(0), MonId(2))
    };
    assert!(matches!(state("process"), LinkState::Broken { at: Some(_) }));
    assert!(matches!(state("host"), LinkState::Retransmitting { .. }));
}

#[test]
fn a_paused_process_keeps_its_sessions() {
    for seed in 0..10 {
        let player = run("messenger", seed, "at 30s pause 3\nat 50s resume 3", 60.0);
        assert_eq!(player.events().iter().filter(|e| e.loss.is_some()).count(), 0);
        let late = arrivals(&player, 0, 3, (30.0, 50.0));
        assert!(!late.is_empty() && late.iter().all(|(_, at)| (*at - 50.0).abs() < 0.01));
    }
}

#[test]
fn packet_loss_delays_messages_without_losing_them() {
    let (mut total, mut late, mut max_delay) = (0, 0, 0.0_f64);
    for seed in 0..10 {
        let player = run("messenger", seed, "loss 0.2", 120.0);
        assert_eq!(count_losses(&player, Loss::Network), 0);
        for (from, to) in [(0, 1), (1, 0), (3, 4), (2, 0)] {
            let times = arrivals(&player, from, to, (20.0, 100.0));
            assert!(is_ascending(times.iter().map(|(sent_at, _)| *sent_at)));
            total += times.len();
            late += times.iter().filter(|(sent_at, at)| at - sent_at > 0.15).count();
            max_delay = times.iter().fold(max_delay, |max_delay, (sent_at, at)| max_delay.max(at - sent_at));
        }
    }
    let share = f64::from(late as u32) / f64::from(total as u32);
    assert!((0.15..0.4).contains(&share), "the share of late messages is out of range: {share}");
    assert!((0.6..30.0).contains(&max_delay), "the longest delay is out of range: {max_delay} s");
}

#[test]
fn lossy_sessions_drop_duplicate_and_reorder_messages() {
    let lines = "loss 0.1\nduplicate 0.05\nlatency 1ms..50ms";
    let lines = format!("{lines}\nat 100s loss 0\nat 130s loss 1 - 2 1");
    let document = format!("{}session lossy\n{lines}", CLUSTER.replace("latency 0.2ms..2ms\n", ""));
    let mut player = Player::new(read(&document).expect("a valid scenario"));
    player.advance_to(Time::from_ms(100_000));
    let sent = player.events().iter().filter(|e| e.kind == EventKind::Send).count();
    let share = |count: usize| count as f64 / sent as f64;
    let lost = share(count_losses(&player, Loss::Network));
    assert!((0.08..0.12).contains(&lost), "the share of lost messages is out of range: {lost}");
    let mut causes: Vec<u32> = player
        .events()
        .iter()
        .filter(|event| event.kind == EventKind::Deliver)
        .filter_map(|event| event.cause.map(|send| send.get()))
        .collect();
    let delivered = causes.len();
    causes.sort_unstable();
    causes.dedup();
    let twice = share(delivered - causes.len());
    assert!((0.035..0.06).contains(&twice), "the share of duplicates is out of range: {twice}");
    let times = arrivals(&player, 0, 1, (0.0, 100.0));
    assert!(!is_ascending(times.iter().map(|(sent_at, _)| *sent_at)), "some messages should be reordered");
    let before = count_losses(&player, Loss::Network);
    player.advance_to(Time::from_ms(130_000));
    assert_eq!(count_losses(&player, Loss::Network), before);
    player.advance_to(Time::from_ms(140_000));
    let events = &player.events();
    let lost = |event: &&Event| event.loss == Some(Loss::Network) && time_s(event) > 130.0;
    let ends = |event: &Event| [event.mon, event.peer].map(|mon| mon.map_or(9, |mon| mon.0));
    // Each end pings once, and waits for an answer.
    assert!(events.iter().filter(lost).count() >= 2);
    for event in events.iter().filter(lost) {
        assert!([[1, 2], [2, 1]].contains(&ends(event)));
        let cause = event.related.and_then(|id| player.event(id));
        assert!(cause.is_some_and(|event| event.kind == EventKind::User));
    }
}

#[test]
fn a_cut_drops_the_messages_of_a_lossy_session() {
    let player = run("lossy", 3, "at 30s cut 0 - 1\nat 60s heal", 90.0);
    assert!(count_losses(&player, Loss::Cut) > 5);
    assert_eq!(arrivals(&player, 0, 1, (30.0, 60.0)), []);
    assert!(arrivals(&player, 0, 1, (60.0, 90.0)).len() > 5);
}

/// Returns the send time and all arrival times of one message.
fn message_times(player: &Player, kind: Kind, from: u8, to: u8, ordinal: usize) -> (f64, Vec<f64>) {
    let mut sends = player.events().iter().filter(|event| {
        let ends = (event.mon, event.peer) == (Some(MonId(from)), Some(MonId(to)));
        event.kind == EventKind::Send && event.message == Some(kind) && ends
    });
    let send = sends.nth(ordinal - 1).expect("a matching send");
    let arrived = |event: &&Event| event.kind == EventKind::Deliver && event.cause == Some(send.id);
    let times = player.events().iter().filter(arrived).map(time_s).collect();
    (time_s(send), times)
}

#[test]
fn message_actions_apply_to_messages_that_are_sent_later() {
    for session in ["lossless", "messenger", "lossy"] {
        let actions = "at 1s drop lease 0 -> 1 #3\nat 1s delay lease 0 -> 2 #3 700ms\n\
                     at 1s duplicate lease 0 -> 3 #3\nat 1s deliver lease 0 -> 4 #3\nat 1s latency 0 - 4 40ms";
        let player = run(session, 5, actions, 40.0);
        let (_, dropped) = message_times(&player, Kind::Lease, 0, 1, 3);
        assert_eq!(dropped, [0.0; 0], "{session}");
        assert_eq!(count_losses(&player, Loss::Action), 1, "{session}");
        let (sent, delayed) = message_times(&player, Kind::Lease, 0, 2, 3);
        assert!((0.7..0.71).contains(&(delayed[0] - sent)), "{session}");
        if session != "lossy" {
            let after = arrivals(&player, 0, 2, (sent + 0.001, sent + 0.7));
            assert!(after.iter().all(|(_, at)| *at > delayed[0]), "{session}");
        }
        let (_, duplicated) = message_times(&player, Kind::Lease, 0, 3, 3);
        assert_eq!(duplicated.len(), 2, "{session}");
        let (sent, delivered) = message_times(&player, Kind::Lease, 0, 4, 3);
        assert_eq!(delivered, [sent], "{session}");
        let (sent, usual) = message_times(&player, Kind::Lease, 0, 4, 4);
        assert!(usual[0] - sent > 0.039, "{session}");
    }
}

#[test]
fn an_action_on_an_already_delivered_message_has_no_effect() {
    for action in ["drop", "duplicate", "deliver"] {
        let lines = format!("at 35s {action} lease 0 -> 1 #3\nat 36s delay lease 0 -> 1 #3 5s");
        let mut with = run("lossless", 5, &lines, 60.0);
        let without = run("lossless", 5, "", 60.0);
        assert_eq!(count_losses(&with, Loss::Action), 0);
        let deliveries = |player: &Player| arrivals(player, 0, 1, (0.0, 60.0));
        assert_eq!(deliveries(&with), deliveries(&without));
        let action_count = with.events().iter().filter(|e| e.kind == EventKind::User).count();
        assert_eq!(action_count, 3, "expected the boot and both ineffective actions");
        with.seek(Time::from_ms(1_000));
    }
}

/// Delivering a held message also delivers those before it. Later ones remain held.
#[test]
fn messages_held_by_a_cut_can_be_delivered_or_dropped() {
    for session in ["lossless", "messenger"] {
        let player = run(session, 5, "at 30s cut 0 -> 1", 38.0);
        let mut held: Vec<_> = player
            .world()
            .wire()
            .flights()
            .filter(|f| (f.message.from, f.to) == (MonId(0), MonId(1)) && f.due.is_none())
            .map(|f| (f.sent_by, f.message.body.kind().name(), f.ordinal))
            .collect();
        held.sort_unstable();
        assert!(held.len() > 2, "{session}: {held:?}");
        let [first, second, third, ..] = held[..] else { panic!("expected at least three held messages") };
        let lines = format!(
            "at 30s cut 0 -> 1\nat 38s drop {} 0 -> 1 #{}\nat 39s deliver {} 0 -> 1 #{}",
            first.1, first.2, third.1, third.2
        );
        let player = run(session, 5, &lines, 40.0);
        let arrived = arrivals(&player, 0, 1, (30.0, 40.0));
        let sends = [second.0, third.0].map(|id| player.event(id).map(time_s));
        let expected = sends.map(|sent| (sent.unwrap_or_default(), 39.0));
        assert_eq!(arrived, expected, "{session}");
    }
}

#[test]
fn a_message_action_can_be_undone() {
    let mut player = run("messenger", 5, "", 30.0);
    let before = player.world().hash();
    let message = MessageRef { kind: Kind::Lease, from: MonId(0), to: MonId(1), ordinal: 60 };
    let op = MessageOp::Drop;
    player.apply(Action::Message { message, op }).expect("a valid action");
    player.advance_to(Time::from_ms(400_000));
    assert_eq!(count_losses(&player, Loss::Action), 1);
    assert!(undo(&mut player));
    assert_eq!(player.world().hash(), before);
    player.advance_to(Time::from_ms(400_000));
    assert_eq!(count_losses(&player, Loss::Action), 0);
}
