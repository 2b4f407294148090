//! Anonymizing a scenario before it is shared.

use monscope_core::input::read;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use proptest::prelude::*;
use proptest::sample::subsequence;
use proptest::test_runner::RngSeed;

use super::links::{open_link, share_link};

const NAMED_SCENARIO: &str = "title What store-b did at 10.1.7.4\nmonitors store-c store-b x\n\
    mon store-c addr 10.1.9.2:6789 location berlin\nmon store-b addr 10.1.7.4:3300 location bonn\n\
    mon x addr 10.1.7.4:6790 location berlin\nfsid 5d0c1111-2222-4333-8444-555566667777\n\
    mon x public_addr 10.1.8.8:6790\nmon store-b fsid 77dd1111-2222\n\
    note 1s \"x marks mon.x, and store-b10 is nobody.\"\nat 20s kill store-b\n";

#[test]
fn anonymizing_removes_names_and_preserves_the_run() {
    let original = read(NAMED_SCENARIO).expect("a scenario");
    let anonymized = original.without_names();
    let text = anonymized.to_text();
    for private in ["store-c", "store-b", "10.1.", "berlin", "bonn", "5d0c", "77dd"] {
        assert!(!text.contains(private), "{private}\n{text}");
    }
    assert!(anonymized.title.is_empty() && anonymized.notes.is_empty());
    assert_eq!(read(&text).as_ref(), Ok(&anonymized));
    let [before, after] = [original, anonymized].map(|scenario| {
        let mut player = Player::new(scenario);
        player.advance_to(Time::from_ms(60_000));
        (player.world().leader(), player.world().last_event())
    });
    assert_eq!(before, after);
}

/// Each place that can hold a name. `NAME` stands for a name, and `TEXT` for free text that contains it.
const PLACES: [&str; 12] = [
    "title TEXT\nin zh \"TEXT\"",
    "imported \"ceph mon dump\"",
    "fsid NAME",
    "mon NAME1 addr [fd00::1]:3300 location NAME-east",
    "mon NAME2 fsid NAME",
    "mon NAME3 public_addr host:NAME",
    "note 1s \"TEXT\"\nin zh \"TEXT\"",
    "ask 12s id NAME \"TEXT\" NAME1* \"TEXT\"\nin zh \"TEXT\"\nlabel NAME1 in zh \"TEXT\"\nbecause NAME1 \"TEXT\"\n\
     on NAME1 at 14s set_location NAME2 NAME-west\non NAME1 at 15s kill NAME1\non \"TEXT\" at 15s add NAME5",
    "ask 20s kind task \"TEXT\" \"leader NAME2\"*\nrequire set_location NAME2 NAME-task",
    "at 9s boot NAME4\nat 11s set_location NAME1 NAME-north",
    "every 5s from 10s to 20s set_location NAME1 NAME-up then set_location NAME1 NAME-down after 1s",
    "expect by 20s leader NAME1",
];
const COMPARISONS: [&str; 3] = [
    "",
    "compare at 13s set_location NAME1 NAME-south",
    "compare real \"v1 20.2.4-NAME 0 9000; 0 0 start\"\ncompare until 9s",
];

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn no_spelling_of_a_name_reaches_the_printed_scenario_or_the_link(
        name in "acme[a-z]{0,4}",
        text in "(ceph-|主节点|on |mon_)(NAME|Acme|ACME)[1-3](宕机|[.]acme[.]com|s|)",
        places in subsequence(PLACES.to_vec(), 0..=PLACES.len()),
        comparison in prop::sample::select(COMPARISONS.to_vec()),
    ) {
        let document = format!("edition modern\nmonitors NAME1 NAME2 NAME3\n{}\n{comparison}", places.join("\n"));
        let original = read(&document.replace("TEXT", &text).replace("NAME", &name)).expect("a scenario");
        let mut player = Player::new(original.clone());
        player.advance_to(Time::from_ms(25_000));
        // Also check the player's document, which is what the page shares.
        for anonymized in [original.without_names(), player.document().without_names()] {
            let (mut opened, problems) = open_link(&share_link(&Player::new(anonymized.clone())));
            prop_assert!(problems.is_empty(), "{problems:?}\n{}", anonymized.to_text());
            let outputs = [anonymized.to_text(), anonymized.to_json(), format!("{:?}", opened.scenario())];
            prop_assert!(!outputs.concat().to_lowercase().contains("acme"), "{outputs:?}");
            opened.advance_to(player.now());
            let [before, after] = [&player, &opened].map(|run| (run.world().leader(), run.world().last_event()));
            prop_assert_eq!(before, after);
        }
    }
}
