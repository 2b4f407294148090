//! Model checking: explores every reachable state of a few electors, in both editions, up to epoch 5. Probing and Paxos
//! are not modeled.
//!
//! Each link delivers messages in order, with arbitrary delay. Election timers can fire at any moment, as can the
//! election calls, losses and restarts that the configuration allows. Every transition is checked against SAFE-1 to 5,
//! 6a, 7 and Ceph's assertions.
//!
//! A single monitor has few states, so this custom search memoizes its reaction to each input, which makes a transition
//! about 20 times cheaper. To print the state counts and shortest traces, run
//! `cargo test --profile test-fast --test core exhaustive -- --ignored --nocapture`.

mod adapter;
mod cluster;
mod interner;
mod node;
mod search;

use adapter::Rules;
use cluster::SearchConfig;
use monscope_core::mon::elector::modern::Strategy;
use monscope_core::mon::{Kind, Rank, Time};
use monscope_core::player::Player;
use monscope_core::scenario::{self, gallery};
use monscope_core::sim::EventKind;
use search::{GOALS, SearchResult, search};

const LUMINOUS: Option<Strategy> = None;
const CLASSIC: Option<Strategy> = Some(Strategy::Classic);
const DISALLOW: Option<Strategy> = Some(Strategy::Disallow);
const CONNECTIVITY: Option<Strategy> = Some(Strategy::Connectivity);

/// For three monitors: first boot, arbitrary message loss, and one restart that keeps the store.
///
/// A link keeps its latest four messages, and drops a duplicate of the latest. With a capacity of eight, which is never
/// reached, luminous has 3.2 million cluster states but no additional monitor states.
const fn lossy_first_boot(rules: Rules) -> SearchConfig {
    SearchConfig {
        rules,
        settled: false,
        lossy_capacity: Some(4),
        crashes: 1,
        election_calls: Some(0),
        failed_timeouts: None,
        epoch_max: 5,
        keep_obsolete: false,
    }
}

/// For five monitors: a quorum in epoch 2, no message loss, and up to two elections called by any monitor.
const fn lossless_settled(rules: Rules) -> SearchConfig {
    SearchConfig {
        rules,
        settled: true,
        lossy_capacity: None,
        crashes: 0,
        election_calls: Some(2),
        failed_timeouts: None,
        epoch_max: 5,
        keep_obsolete: false,
    }
}

/// Runs the search and prints the result. The state count is pinned because a search that ends early or merges distinct
/// states would otherwise pass. When the electors change, update it and the sum in `docs/accuracy.md`.
fn check_model(name: &str, config: SearchConfig, expected_states: usize) -> SearchResult {
    let result = search(config);
    println!(
        "{name}: {} states, {} steps, {} states of a monitor",
        result.states,
        result.transitions,
        result.monitor_states.len()
    );
    let ids: Vec<_> = result.branches.iter().map(|branch| branch.id()).collect();
    println!("  branches: {}", ids.join(" "));
    for (goal, trace) in GOALS.iter().zip(&result.traces) {
        let trace = trace.as_ref();
        let trace = trace.unwrap_or_else(|| panic!("{name}: {goal:?} never happens"));
        println!("  {goal:?} after {} steps:", trace.len());
        for (number, step) in trace.iter().enumerate() {
            println!("    {:2}. {}", number + 1, step.line);
        }
    }
    assert_eq!(result.states, expected_states, "{name}: the number of states");
    result
}

/// The story must match the shortest trace to FAIL-2, message by message.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_luminous_monitors_are_safe_and_reproduce_the_two_victories_story() {
    let result = check_model("luminous, three", lossy_first_boot(Rules::new(LUMINOUS, 3, &[], &[])), 740_493);
    let [_, _, two_victories] = result.traces;
    let trace = two_victories.expect("FAIL-2 is found");
    assert_eq!(trace.len(), 9);
    let sent: Vec<SentMessage> = trace
        .iter()
        .flat_map(|step| &step.sent)
        .map(|(from, to, message)| (*from, *to, message.kind(), message.epoch()))
        .collect();
    assert_eq!(sent, story_messages("two-victories", sent.len()));
}

/// Sender, receiver, kind and epoch.
type SentMessage = (Rank, Rank, Kind, u32);

/// Returns the first election messages of a story. Epochs are renumbered from 1, as with an empty store.
fn story_messages(slug: &str, limit: usize) -> Vec<SentMessage> {
    let entry = gallery::find(slug).expect("a built-in scenario");
    let mut player = Player::new(scenario::read(entry.text).expect("a valid scenario"));
    player.advance_to(Time::from_ms(60_000));
    let events = player.events().iter();
    let sends = events.filter(|event| event.kind == EventKind::Send);
    let election_messages = sends.filter_map(|event| {
        let kind = event.message?;
        let is_election = matches!(kind, Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak);
        let rank = |mon| player.starting_rank(mon);
        is_election.then_some((rank(event.mon?), rank(event.peer?), kind, event.message_epoch))
    });
    let sent: Vec<SentMessage> = election_messages.take(limit).collect();
    let epoch_offset = sent.first().map_or(0, |(_, _, _, epoch)| epoch - 1);
    let renumber = |(from, to, kind, epoch)| (from, to, kind, epoch - epoch_offset);
    sent.into_iter().map(renumber).collect()
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_monitors_are_safe_with_the_classic_strategy() {
    check_model("classic, three", lossy_first_boot(Rules::new(CLASSIC, 3, &[], &[])), 1_158_702);
}

/// Disallowing a monitor only moves it to the end of the preference order, so the state count equals classic's.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_monitors_are_safe_with_the_disallow_strategy() {
    check_model("disallow, three", lossy_first_boot(Rules::new(DISALLOW, 3, &[0], &[])), 1_158_702);
}

/// The link between mon.a and mon.b scores 0, so mon.c has the best score and the other two are tied.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_monitors_are_safe_with_the_connectivity_strategy() {
    let rules = Rules::new(CONNECTIVITY, 3, &[], &[(0, 1)]);
    check_model("connectivity, three", lossy_first_boot(rules), 1_043_423);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_luminous_monitors_are_safe() {
    check_model("luminous, five", lossless_settled(Rules::new(LUMINOUS, 5, &[], &[])), 1_898_948);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_monitors_are_safe_with_the_classic_strategy() {
    check_model("classic, five", lossless_settled(Rules::new(CLASSIC, 5, &[], &[])), 3_206_299);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_monitors_are_safe_with_the_disallow_strategy() {
    check_model("disallow, five", lossless_settled(Rules::new(DISALLOW, 5, &[0, 1], &[])), 2_957_872);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_monitors_are_safe_with_the_connectivity_strategy() {
    let rules = Rules::new(CONNECTIVITY, 5, &[4], &[(0, 1)]);
    check_model("connectivity, five", lossless_settled(rules), 3_449_105);
}

/// Provokes a violation: the properties treat mon.a as disallowed, but the classic strategy ignores that setting.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn a_violation_is_reported_with_its_shortest_trace() {
    let config = lossy_first_boot(Rules::new(CLASSIC, 3, &[0], &[]));
    let message = std::panic::catch_unwind(|| search(config)).expect_err("votes for mon.a should violate SAFE-5");
    let message = message.downcast::<String>().expect("a formatted panic message");
    let lines: Vec<_> = message.lines().collect();
    assert_eq!(
        lines,
        [
            "SAFE-5 does not hold:",
            "mon.c starts: PROPOSE 1 to mon.a, PROPOSE 1 to mon.b",
            "mon.b starts: PROPOSE 1 to mon.a, PROPOSE 1 to mon.c",
            "mon.c hears PROPOSE 1 from mon.b: ACK 1 to mon.b",
            "mon.a starts: PROPOSE 1 to mon.b, PROPOSE 1 to mon.c",
            "mon.c hears PROPOSE 1 from mon.a: ACK 1 to mon.a",
        ]
    );
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn pruning_obsolete_messages_shrinks_the_search_and_loses_no_monitor_state() {
    let disallowed: [&[u8]; 4] = [&[], &[], &[0], &[0]];
    let strategies = [LUMINOUS, CLASSIC, DISALLOW, CONNECTIVITY];
    for (strategy, disallowed) in strategies.into_iter().zip(disallowed) {
        let rules = Rules::new(strategy, 3, disallowed, &[(0, 1)]);
        let pruned = SearchConfig { lossy_capacity: Some(2), crashes: 0, ..lossy_first_boot(rules) };
        let unpruned = SearchConfig { keep_obsolete: true, ..pruned.clone() };
        let (pruned, unpruned) = (search(pruned), search(unpruned));
        assert_eq!(pruned.monitor_states, unpruned.monitor_states);
        let lengths = |result: SearchResult| result.traces.map(|trace| trace.map(|trace| trace.len()));
        assert!(pruned.states * 3 < unpruned.states * 2);
        assert_eq!(lengths(pruned), lengths(unpruned));
    }
}
