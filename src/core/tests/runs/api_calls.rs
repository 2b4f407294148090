//! Player API calls in any order and with any arguments: none panics, a rejected call changes nothing, and the saved
//! scenario replays the run.

use monscope_core::input::{read, read_object};
use monscope_core::mon::{MonId, Time};
use monscope_core::player::api::calls::{Call, Problem};
use monscope_core::player::api::json_lines::line;
use monscope_core::player::{ExpectationStatus, Player};
use monscope_core::scenario::syntax::json::parse;
use monscope_core::text::{Lang, LocalizedText};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

/// JSON values for a numeric argument, including invalid ones.
fn number() -> impl Strategy<Value = String> {
    prop_oneof![
        (0..6_u32).prop_map(|mon| mon.to_string()),
        (0..90_000_000_u32).prop_map(|us| format!("{}.{:03}", us / 1_000, us % 1_000)),
        select(vec!["null", "-1", "1.5", "\"c\"", "\"f\"", "[]", "[0, 3]", "{}", "1e18", "true"])
            .prop_map(str::to_owned),
    ]
}

/// A call with its argument; `#` stands for a number.
fn call() -> impl Strategy<Value = (&'static str, String)> {
    let calls = select(vec![
        ("step", "{}"),
        ("runUntil", r##"{ "at_ms": # }"##),
        ("runUntil", r##"{ "at_ms": # }"##),
        ("seek", r##"{ "at_ms": # }"##),
        ("events", r##"{ "from_ms": #, "to_ms": # }"##),
        ("events", r##"{ "after": # }"##),
        ("apply", r##"{ "do": "kill", "mon": # }"##),
        ("apply", r##"{ "do": "restart", "mon": # }"##),
        ("apply", r##"{ "do": "pause", "mon": # }"##),
        ("apply", r##"{ "do": "wipe", "mon": # }"##),
        ("apply", r##"{ "do": "cut", "from": #, "to": # }"##),
        ("apply", r##"{ "do": "heal" }"##),
        ("apply", r##"{ "do": "partition", "groups": [[#, #], [#]] }"##),
        ("apply", r##"{ "do": "quorum_exit", "mon": # }"##),
        ("apply", r##"{ "do": "remove", "mon": # }"##),
        ("apply", r##"{ "do": "commit", "n": #, "mon": # }"##),
        ("apply", r##"{ "do": "latency", "latency_ms": [#, #] }"##),
        ("apply", r##"{ "do": "drop", "message": "propose", "from": #, "to": #, "ordinal": # }"##),
        ("apply", r##"{ "do": "dance", "mon": # }"##),
    ]);
    (calls, vec(number(), 3)).prop_map(|((name, argument), numbers)| {
        let mut numbers = numbers.into_iter();
        let pieces: Vec<&str> = argument.split('#').collect();
        let mut filled = pieces[0].to_owned();
        for piece in &pieces[1..] {
            filled.push_str(&numbers.next().unwrap_or_else(|| "0".to_owned()));
            filled.push_str(piece);
        }
        (name, filled)
    })
}

fn capture_state(player: &mut Player) -> (u64, Result<String, String>, Result<String, String>) {
    let hash = player.world().hash();
    let mut query = |call| {
        let answer = player.answer(call, &Player::document);
        answer.map(|answer| line(&answer)).map_err(|error| error.to_string())
    };
    (hash, query(Call::Snapshot), query(Call::Scenario))
}

#[test]
fn a_snapshot_identifies_the_leader_by_both_rank_and_id() {
    let scenario = "monitors 5\nat 20s remove 0\nexpect at 60s leader 1 quorum 1 2 3 4";
    let mut player = Player::new(read(scenario).expect("a scenario"));
    player.advance_to(Time::from_ms(60_000));
    assert_eq!(player.expectations().rows()[0].1, ExpectationStatus::Passed);
    let snapshot = player.snapshot();
    // Ranks shift after the removal, but monitor ids do not.
    assert_eq!((snapshot.leader, snapshot.quorum), (Some(0), vec![0, 1, 2, 3]));
    assert_eq!((snapshot.leader_mon, snapshot.quorum_mons), (Some(1), vec![1, 2, 3, 4]));
    let mon = snapshot.monitors.iter().find(|mon| mon.rank == snapshot.leader);
    assert_eq!(mon.map(|mon| mon.mon), snapshot.leader_mon);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn rejected_calls_change_nothing_and_accepted_calls_replay(calls in vec(call(), 1..25)) {
        let scenario = read("monitors 5\nseed 3\nlatency 20ms..60ms\nat 12s kill 0\nat 40s restart 0");
        let mut player = Player::new(scenario.expect("a scenario"));
        for (name, argument) in calls {
            let before = capture_state(&mut player);
            let value = parse(&argument).expect("JSON");
            let read = Call::read(name, &value, player.scenario());
            if read.and_then(|call| player.answer(call, &Player::document)).is_err() {
                prop_assert_eq!(capture_state(&mut player), before, "{} {}", name, argument);
            }
        }
        let now = player.now();
        player.seek(now);
        let (hash, snapshot, document) = capture_state(&mut player);
        let document = parse(&document.expect("the scenario is exported")).expect("valid JSON");
        let document = read_object(&document).expect("a valid scenario");
        let mut replayed = Player::new(document);
        replayed.advance_to(now);
        prop_assert_eq!(capture_state(&mut replayed).0, hash);
        prop_assert_eq!(capture_state(&mut replayed).1, snapshot);
    }
}

#[test]
fn errors_in_an_object_have_a_path_but_no_line() {
    let object = parse("{\n\"monscope\": 1, \"monitors\": 5, \"script\": [{\"at_ms\": 0, \"do\": \"kil\"}]}");
    let error = read_object(&object.expect("JSON")).expect_err("`kil` is not an action");
    let expected = concat!(
        r#"{"message":"script[0].do: `kil` is not an action; did you mean `kill`?","#,
        r#""path":"script[0].do","line":null,"column":null}"#
    );
    assert_eq!(line(&Problem::new(&error, Lang::En)).trim_end(), expected);
}

/// The simulator has no phrases, so it words these errors itself.
#[test]
fn a_refused_action_prints_the_english_text_of_its_phrase() {
    use monscope_core::BadAction::*;

    let mon = MonId(9);
    for error in [Unknown(mon), SelfLink(mon), Twice(mon), Range, Lossless, Number] {
        assert_eq!(error.to_string(), LocalizedText::from(error).text(Lang::En));
    }
}
