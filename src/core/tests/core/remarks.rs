//! Warnings about scenarios that are valid, but may not do what the author intends.

use monscope_core::mon::{State, Time};
use monscope_core::player::Player;
use monscope_core::scenario::gallery;
use monscope_core::text::Lang;
use monscope_test_support::cluster::read;

fn remarks(document: &str) -> Vec<String> {
    let warnings = read(document).remarks();
    warnings.iter().map(|warning| warning.text(Lang::En)).collect()
}

#[test]
fn booting_a_monitor_that_is_down_does_not_cancel_the_startup() {
    let running_count = |lines: &str| {
        let mut player = Player::new(read(&format!("monitors 3\n{lines}")));
        player.advance_to(Time::from_ms(5_000));
        player.world().monitors().iter().filter(|mon| mon.state != State::Down).count()
    };
    for (lines, count) in [
        ("at 10s kill a\nat 30s boot a", 3),
        ("at 10s kill a\nat 10s boot", 3),
        ("every 9s from 10s to 20s kill a\nat 30s boot a", 3),
        ("mon c starts down\nat 30s boot c", 2),
        ("at 10s remove c\nat 30s add c\nat 31s boot c", 3),
        ("at 1s boot a\nat 10s kill a\nat 30s boot a", 1),
        ("at 10s kill a\nat 30s boot b", 0),
        ("engine 1\nat 10s kill a\nat 30s boot a", 0),
    ] {
        assert_eq!(running_count(lines), count, "{lines}");
    }
}

#[test]
fn saving_a_scenario_as_a_run_keeps_its_startup() {
    for lines in ["", "at 10s kill a\nat 30s boot a", "mon c starts down\nat 30s boot c", "at 1s boot a"] {
        let scenario = read(&format!("monitors 3\n{lines}"));
        let saved_run = read(&scenario.clone().into_saved_run().to_text());
        assert_eq!((saved_run.engine, saved_run.timeline()), (Some(1), scenario.timeline()), "{lines}");
    }
}

#[test]
fn monitors_that_are_never_started_get_a_warning_and_stay_down() {
    let single_boot = "monitors 5\nat 30s boot 4";
    assert_eq!(
        remarks(single_boot),
        ["The script never starts mon.a, mon.b, mon.c, mon.d. A `boot` of an initial monitor replaces the \
             automatic startup. To start all monitors, use `at 0s boot`; to start one later, give it `starts down` \
             in a `mon` line."]
    );
    let mut player = Player::new(read(single_boot));
    player.advance_to(Time::from_ms(100_000));
    let up: Vec<bool> = (0..5).map(|index| player.world().monitors()[index].state != State::Down).collect();
    assert_eq!(up, [false, false, false, false, true]);
    // No warning if the other monitors also start, or are explicitly down.
    for document in [
        "monitors 5\nat 0s boot\nat 30s boot 4",
        "monitors 3\nat 0s boot 0 1\nat 9s restart 2",
        "monitors 3\nmon 2 starts down\nat 0s boot 0 1",
        "monitors 3\nat 30s boot f",
    ] {
        assert_eq!(remarks(document), <[&str; 0]>::default(), "{document}");
    }
}

#[test]
fn lines_without_effect_get_a_warning() {
    for (line, expected) in [
        ("option paxos_min_wait 2s", "paxos_min_wait has no effect on the simulation; remove it."),
        (
            "option mon_elector_ping_timeout 3s",
            "mon_elector_ping_timeout has no effect in Luminous; add `edition modern`.",
        ),
        (
            "edition modern\noption mon_election_default_strategy 3",
            "mon_election_default_strategy applies only to a cluster that is created during the simulation. For an \
             existing \
             cluster, use `strategy`.",
        ),
        (
            "edition modern\ndisallowed 0\nat 9s disallow b",
            "The `classic` strategy ignores the list of disallowed leaders, so mon.a, mon.b can still be elected. \
             To apply the list, use `strategy disallow`.",
        ),
        (
            "edition modern\nstrategy connectivity\ntiebreaker 2\nmon 0 location dc1",
            "mon.c is the tiebreaker, but the other monitors are not split across two other sites. \
             Assign monitors \
             to sites with lines such as `mon 0 location dc1`.",
        ),
        (
            "note 1.5s \"One\"\nnote 1500ms \"Two\"",
            "There are several notes at 1.500 s, and only the last one is shown. Merge them, or give each its own \
             time.",
        ),
    ] {
        assert_eq!(remarks(&format!("monitors 3\n{line}")), [expected], "{line}");
    }
}

#[test]
fn built_in_scenarios_have_no_warnings() {
    for entry in gallery::GALLERY {
        let warnings = read(entry.text).remarks();
        assert_eq!(warnings, [], "{}", entry.slug);
    }
}
