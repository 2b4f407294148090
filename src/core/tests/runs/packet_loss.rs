//! Recovery of messenger sessions after random packet loss drops or ends.

use monscope_core::input::read;
use monscope_core::mon::{Kind, MonId, Span, State, Time};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventKind, Purpose, RandomStream};
use monscope_test_support::cases::scaled;

fn run(script: &str, seed: u64, seconds: u64) -> Player {
    let text = format!("monitors 3; session messenger; seed {seed}; {script}").replace("; ", "\n");
    let mut player = Player::new(read(&text).expect(&text));
    player.advance_to(Time::from_ms(seconds * 1_000));
    player
}

/// The seconds from `repaired_at` until all monitors are in quorum for the rest of the run.
fn recovery_secs(script: &str, seed: u64, repaired_at: u64) -> u64 {
    let mut player = run(script, seed, repaired_at);
    let states = |player: &Player| -> [(State, u32); 3] {
        [0, 1, 2].map(|id| player.world().monitor(MonId(id))).map(|mon| (mon.state, mon.elector.epoch()))
    };
    let unsettled_seconds = (1..=400).filter(|_| {
        let before = states(&player);
        player.advance_to(player.now() + Span::from_secs(1));
        before != states(&player) || before.iter().any(|(state, _)| !state.in_quorum())
    });
    unsettled_seconds.fold(0, u64::max)
}

fn deliveries(player: &Player, from: u8, to: u8) -> impl Iterator<Item = &Event> {
    let ends = (Some(MonId(from)), Some(MonId(to)));
    player.events().iter().filter(move |event| event.kind == EventKind::Deliver && (event.peer, event.mon) == ends)
}

#[test]
fn four_seconds_of_total_loss_cause_no_election() {
    for seed in 0..scaled(100).into() {
        assert_eq!(recovery_secs("at 10s loss a - b 1; at 14s loss a - b 0", seed, 10), 0, "seed {seed}");
    }
}

#[test]
fn a_cluster_recovers_from_loss_about_as_soon_as_from_a_silent_cut() {
    const ELECTION_SECS: u64 = 20;
    let (mut total_after_loss, mut total_after_cut, count) = (0, 0, u64::from(scaled(200)));
    for seed in 0..count {
        let mut rng = RandomStream::of_link(seed, Purpose::Loss, MonId(0), MonId(0));
        let length = 4 + rng.below(60);
        let mut pick = |choices: &[&'static str]| choices[rng.below(choices.len() as u64) as usize];
        let (edition, rate) = (pick(&["luminous", "luminous", "modern"]), pick(&["1", "1", "0.9", "0.5"]));
        let step_down = pick(&["", "", "at 13.5s loss 0.3; "]);
        let fault =
            pick(&["", "", "at 12s restart b; ", "at 12s restart a; ", "at 13s terminate a; at 13.2s boot a; "]);
        let (links, cut) = if seed % 3 == 0 { ("", "partition a | b | c") } else { ("a - b", "cut a - b") };
        let end = 10 + length;
        let loss =
            format!("edition {edition}; at 0s boot; at 10s loss {links} {rate}; {fault}{step_down}at {end}s loss 0");
        let cut = format!("edition {edition}; at 0s boot; at 10s {cut}; {fault}at {end}s heal");
        let [after_loss, after_cut] = [&loss, &cut].map(|script| recovery_secs(script, seed, end));
        // One run can just miss a retry that the other makes, and the next retry takes as long as the fault did.
        assert!(
            after_loss <= after_cut.max(length) + ELECTION_SECS,
            "{after_loss} s and {after_cut} s; seed {seed}; {loss}"
        );
        total_after_loss += after_loss;
        total_after_cut += after_cut;
    }
    println!("{count} runs: {total_after_loss} s after loss, {total_after_cut} s after a cut");
    assert!(total_after_loss <= total_after_cut + 2 * count);
}

#[test]
fn a_lower_rate_releases_the_waiting_messages_in_order() {
    for seed in 0..scaled(30).into() {
        let player = run("edition modern; at 10s loss a - b 1; at 14s loss a - b 0.05", seed, 60);
        assert!(deliveries(&player, 0, 1).is_sorted_by_key(|event| event.cause), "seed {seed}");
        assert!(player.world().wire().flights().all(|flight| flight.sent > Time::from_ms(14_000)), "seed {seed}");
    }
}

#[test]
fn a_delay_action_outlasts_the_loss() {
    let script = "at 2s loss a - b 1; at 4s delay lease a -> b #2 30s; at 5s loss a - b 0";
    let player = run(script, 1, 6);
    let lease = player.world().wire().find(Kind::Lease, MonId(0), MonId(1), 2).expect("the delayed lease");
    assert!((Time::from_ms(35_000)..Time::from_ms(38_000)).contains(&lease.due.expect("an arrival time")));
}

#[test]
fn setting_the_same_rate_again_changes_nothing() {
    let times = |script| deliveries(&run(script, 1, 120), 0, 1).map(|event| event.at).collect::<Vec<_>>();
    assert_eq!(times("at 10s loss 0.5"), times("at 10s loss 0.5; at 30s loss 0.5; at 50s loss a - b 0.5"));
}
