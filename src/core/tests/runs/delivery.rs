//! A messenger session never skips or reorders a message, whatever happens to its link.

use std::collections::BTreeMap;

use monscope_core::input::read;
use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::sim::{EventKind, Loss};
use monscope_test_support::cases::scaled;
use monscope_test_support::dice::Dice;

/// Long enough for the slowest retry after a repair, and for the connection that may have to follow.
const RECOVERY_TIME: Span = Span::from_secs(200);

fn player_for(script: &str) -> Player {
    Player::new(read(&format!("monitors 3; session messenger; {script}").replace("; ", "\n")).expect(script))
}

/// Returns overlapping faults, and then the repair of all of them.
fn random_script(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let settings = dice.pick(&["edition luminous", "edition modern", "latency 20ms..300ms", "loss 0.5"]);
    let (mut script, mut at_ms) = (format!("seed {seed}; {settings}"), 10_000);
    for _ in 0..3 + dice.below(10) {
        let longest_gap_ms = dice.pick(&[10, 300, 3_000, 8_000]);
        at_ms += dice.below(longest_gap_ms);
        let (a, b) = dice.pick(&[(0, 1), (0, 1), (1, 0), (1, 0), (0, 2), (2, 1)]);
        let action = match dice.below(12) {
            0..=2 => format!("loss {a} - {b} {}", dice.pick(&["0", "0.5", "0.5", "0.9", "1"])),
            3 | 4 => format!("cut {a} {} {b}", dice.pick(&["-", "->"])),
            5 => format!("cut {a} - {b} how reset"),
            6 => format!("heal {a} -> {b}"),
            7 | 8 => dice.pick(&["heal", "commit 1"]).to_owned(),
            9 => format!("kill {a} how {}", dice.pick(&["process", "host"])),
            _ => format!("{} {a}", dice.pick(&["restart", "pause", "resume", "quorum exit", "quorum enter"])),
        };
        script += &format!("; at {at_ms}ms {action}");
    }
    let repairs = ["heal", "loss 0", "resume 0", "resume 1", "resume 2"];
    repairs.iter().fold(script, |script, repair| format!("{script}; at {}ms {repair}", at_ms + 10))
}

fn assert_delivered_in_order(script: &str) {
    let mut player = player_for(script);
    let repaired_at = player.script().last().expect("an action").at;
    player.advance_to(repaired_at + RECOVERY_TIME);
    let mut last_sends = BTreeMap::new();
    for event in player.events() {
        if event.kind == EventKind::Deliver {
            let previous = last_sends.insert((event.peer, event.mon), event.cause);
            assert!(previous < Some(event.cause), "{event:?} was overtaken: {script}");
        }
        assert!(!matches!(event.loss, Some(Loss::Network | Loss::Cut)), "{event:?}: {script}");
    }
    // A message for a monitor that is down waits for its first connection.
    let world = player.world();
    let stranded = world.wire().flights().find(|flight| flight.sent <= repaired_at && world.process(flight.to).up);
    assert_eq!(stranded, None, "{script}");
}

#[test]
fn every_message_is_delivered_in_order_or_discarded_with_its_session() {
    (0..scaled(2_000)).for_each(|seed| assert_delivered_in_order(&random_script(seed.into())));
}

#[test]
fn a_brief_cut_during_loss_causes_no_election() {
    for rate in ["0.9", "1"] {
        let script = format!(
            "at 10s loss a - b {rate}; at 11s commit 1; at 12s cut a - b; at 12.01s heal; at 12.02s loss a - b 0"
        );
        assert_delivered_in_order(&script);
        let mut player = player_for(&script);
        player.advance_to(Time::from_ms(600_000));
        assert_eq!(player.world().victories(), 1, "{rate}");
    }
}

#[test]
fn total_loss_delivers_nothing() {
    for before in ["at 9s commit 1", "at 5s loss 0.9", "at 5s kill c; at 20s restart c", "at 10s restart c"] {
        let mut player = player_for(&format!("{before}; at 10s loss a - c 1; at 10s loss b - c 1"));
        player.advance_to(Time::from_ms(1_500_000));
        let later = player.events().iter().filter(|event| event.at > Time::from_ms(10_000));
        let mut deliveries = later.filter(|event| event.kind == EventKind::Deliver);
        assert_eq!(deliveries.find(|it| [it.mon, it.peer].iter().flatten().any(|mon| mon.0 == 2)), None, "{before}");
    }
}
