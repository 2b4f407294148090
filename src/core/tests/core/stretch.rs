//! Which site of a stretch cluster is marked down, and when.

use monscope_core::input::read;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;

const CLUSTER: &str = "monitors 5\nedition modern\nmin_mon_release tentacle\nstrategy connectivity\ntiebreaker e\n\
    mon a location dc1\nmon b location dc1\nmon c location dc2\nmon d location dc2\nmon e location dc3";

/// Returns the ranks that are marked down in the tiebreaker's monmap at this second.
fn marked_down_at(lines: &str, second: u64) -> String {
    let mut player = Player::new(read(&format!("{CLUSTER}\n{lines}")).expect("a valid scenario"));
    player.advance_to(Time::from_ms(second * 1_000));
    let monmap = &player.world().monitor(MonId(4)).monmap;
    monmap.ranks_of(monmap.rules.marked_down).to_string()
}

/// The other site can still hold the quorum at the moment when the OSDs are marked down, but that is rare.
#[test]
fn the_site_with_the_better_connection_to_the_tiebreaker_survives_a_split() {
    for (earlier_outage, loser) in [
        ("at 20s cut a - e\nat 20s cut b - e\nat 80s heal", "0 1"),
        ("at 20s cut c - e\nat 20s cut d - e\nat 80s heal", "2 3"),
        ("", "2 3"),
    ] {
        let is_expected = |seed: &u32| {
            marked_down_at(&format!("seed {seed}\n{earlier_outage}\nat 200s partition a b | c d"), 300) == loser
        };
        let expected_count = (0..20).filter(is_expected).count();
        assert!(expected_count >= 19, "{expected_count} of 20 after {earlier_outage:?}");
    }
}

#[test]
fn a_failed_site_is_marked_down_after_the_osd_heartbeat_grace() {
    for fault in ["kill c d", "kill c d how host", "pause c d", "partition a b e | c d"] {
        let lines = format!("at 30s {fault}");
        assert_eq!([50, 54].map(|second| marked_down_at(&lines, second)), ["", "2 3"], "{fault}");
    }
}

#[test]
fn a_site_that_returns_within_the_grace_is_not_marked_down() {
    for second in [49, 55, 60] {
        assert_eq!(marked_down_at("at 30s kill c d\nat 48s restart c d", second), "");
    }
}

#[test]
fn a_site_whose_monitors_only_exit_the_quorum_is_not_marked_down_until_it_fails() {
    let lines = "at 30s quorum exit c\nat 30s quorum exit d\nat 200s kill c d";
    assert_eq!([220, 224].map(|second| marked_down_at(lines, second)), ["", "2 3"]);
}
