//! The mistakes that a scenario's text shows.

use std::collections::BTreeSet;

use monscope_core::lint::Linter;
use monscope_core::player::Player;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;
use monscope_test_support::cluster::read;

fn mistakes(text: &str) -> String {
    let mistakes = Linter::new(text, &read(text)).finish_without_claims();
    mistakes.iter().map(|mistake| mistake.message.text(Lang::En)).collect()
}

#[test]
fn a_mistake_is_named() {
    for (text, expected) in [
        ("five", "`five` is read as a monitor's name, so the number of monitors is 1."),
        ("a-e", "`a-e` is read as a monitor's name"),
        ("mon1..mon3", "`mon1..mon3` is read as a monitor's name"),
        ("a b and c", "`and` is read as a monitor's name, so the number of monitors is 4."),
        ("node1-5", "`node1-5` is read"),
        ("a b c; edition modern", "`edition` is read"),
        ("ceph01 ceph02\nat 9s boot ceph1", "not mon.ceph01."),
        ("3\nedition modern\nat 9s allow a", "has not been disallowed"),
        ("3\nedition modern\nat 9s disallow a\nat 20s set_strategy disallow", "under the `classic` strategy"),
        ("5.", "The period in `5.`"),
        ("3\nat 0s boot all", "`all` is read as the name of a new monitor"),
        ("3\nat 30s boot A", "`A` is a new monitor, not mon.a."),
        ("alpha beta\nat 30s boot alpah", "not mon.alpha."),
        ("mon.1 mon.2 mon.3\nat 10s kill 1", "`1` is a rank, which means mon.2."),
        ("3\nat 10s kill a\nat 40s resume a", "`at 40s resume a` has no effect: mon.a is down"),
        ("3\nat 10s kill a\nat 40s kill a", "`at 40s kill a` has no effect"),
        ("3\nat 10s pause a\nat 40s quorum exit a", "mon.a is paused"),
        ("3\nevery 5s from 5s to 1m resume a", "mon.a is not paused"),
        ("3\nat 0s boot\nat 9s boot a", "mon.a has already been started"),
        ("3\nat 9s add a", "already in the monmap"),
        ("3\nat 10s kill a\nat 40s heal", "`at 40s heal` has no effect"),
        ("3\nat 10s cut a -> b\nat 40s heal b -> a", "has no effect"),
        ("3\nedition modern\nexpect by 10s never branch DEFER-1", "only in `edition luminous`"),
        ("3\nexpect by 10s never branch A-DEFER-2", "only in `edition modern`"),
    ] {
        let found = mistakes(&format!("monitors {text}"));
        assert!(found.contains(expected), "{text}: {found}");
    }
}

#[test]
fn an_intended_scenario_has_no_mistake() {
    let texts = [
        "mon.five",
        "one two three",
        "node-1",
        "10.0.0.1",
        "node1 node2\nat 9s boot node10",
        "node-a node-b\nat 9s boot node-c",
        "mon.0 mon.1 mon.2\nat 9s kill 1",
        "mon.1 mon.2 mon.3\nat 9s kill mon.1",
        "3\nat 9s kill a\nat 10s kill a b",
        "3\nat 9s pause a\nat 10s terminate a\nat 11s resume a",
        "3\nat 9s partition a | b c\nat 10s heal c -> a",
        "3\nat 12s cut a - b\nevery 10s from 10s to 1m heal",
        "3\ncompare at 9s pause a\nat 20s resume a",
        "3\nask 5s \"Who?\" a* b\non b at 9s pause a\nat 20s resume a",
        "3\nask 5s \"Who?\" a* b\non b at 9s pause a\nask 10s \"Who?\" a* b\non b at 20s resume a",
        "3\nat 9s kill a\nat 20s kill a\ncompare without 9s kill a",
        "3\nask 5s kind task \"Go.\" \"leader b\"*\nat 60s heal",
        "3\noption mon_elector_ping_timeout 3s\ncompare edition modern",
        "3\nedition modern\ndisallowed a\ncompare strategy disallow",
        "3\nedition modern\ndisallowed a\nat 9s set_strategy disallow",
        "3\nedition modern\nexpect by 9s branch TIMER-FIRE branch BOOT-2",
    ];
    let course = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/course");
    let lesson = |name| std::fs::read_to_string(format!("{course}/{name}/lesson.txt")).expect("a lesson");
    let lessons = include_str!("../../../../www/course/lessons.txt").lines().map(lesson);
    let built_in = GALLERY.iter().map(|entry| entry.text.to_owned()).chain(lessons);
    for text in built_in.chain(texts.map(|text| format!("monitors {text}"))) {
        assert_eq!(mistakes(&text), "", "{text}");
    }
}

#[test]
fn a_branch_that_is_taken_has_no_mistake() {
    for entry in GALLERY {
        let mut player = Player::new(entry.scenario());
        player.advance_to(entry.scenario().default_end());
        let ids: BTreeSet<_> =
            player.events().iter().flat_map(|event| event.branches()).map(|branch| branch.id()).collect();
        assert!(!ids.is_empty());
        let lines: String = ids.iter().map(|id| format!("\nexpect by 1s branch {id}")).collect();
        assert_eq!(mistakes(&[entry.text, &lines].concat()), "", "{}", entry.slug);
    }
}
