//! What programs may do to a run, in any order and with any argument: nothing of it breaks it, what is refused changes
//! nothing, and the document replays all of it.

use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Call, read_object};
use monscope_core::player::api::json_lines::line;
use monscope_core::player::{Met, Player};
use monscope_core::scenario::read;
use monscope_core::scenario::syntax::json::parse;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

/// Numbers as programs have them, wrong ones included.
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

fn seen(player: &mut Player) -> (u64, Result<String, String>, Result<String, String>) {
    let hash = player.world().hash();
    let mut ask = |call| {
        let answer = player.answer(call);
        answer.map(|answer| line(&answer)).map_err(|error| error.to_string())
    };
    (hash, ask(Call::Snapshot), ask(Call::Scenario))
}

#[test]
fn whoever_leads_is_named_as_expectations_name_it() {
    let scenario = "monitors 5\nat 20s remove 0\nexpect at 60s leader 1 quorum 1 2 3 4";
    let mut player = Player::new(read(scenario).expect("a scenario"));
    player.advance_to(Time::from_ms(60_000));
    assert_eq!(player.score().rows()[0].1, Met::Yes);
    let now = player.snapshot();
    // By the map, which has one less.
    assert_eq!((now.leader, now.quorum), (Some(0), vec![0, 1, 2, 3]));
    assert_eq!((now.leader_mon, now.quorum_mons), (Some(1), vec![1, 2, 3, 4]));
    let mon = now.monitors.iter().find(|mon| mon.rank == now.leader);
    assert_eq!(mon.map(|mon| mon.mon), now.leader_mon);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn no_call_breaks_a_run(calls in vec(call(), 1..25)) {
        let scenario = read("monitors 5\nseed 3\nlatency 20ms..60ms\nat 12s kill 0\nat 40s restart 0");
        let mut player = Player::new(scenario.expect("a scenario"));
        for (name, argument) in calls {
            let before = seen(&mut player);
            let plain = parse(&argument).expect("JSON");
            let read = Call::read(name, &plain, player.scenario());
            if read.and_then(|call| player.answer(call)).is_err() {
                prop_assert_eq!(seen(&mut player), before, "{} {}", name, argument);
            }
        }
        let now = player.now();
        player.seek(now);
        let (hash, snapshot, document) = seen(&mut player);
        let document = parse(&document.expect("it can be printed")).expect("as JSON");
        let document = read_object(&document).expect("and read");
        let mut again = Player::new(document);
        again.advance_to(now);
        prop_assert_eq!(seen(&mut again).0, hash);
        prop_assert_eq!(seen(&mut again).1, snapshot);
    }
}
