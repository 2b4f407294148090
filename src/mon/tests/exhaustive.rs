//! Model checking: checks the safety properties in every reachable state of three and five monitors, up to epoch 5.
//!
//! To print the state counts and shortest traces, run
//! `cargo test --profile test-fast --test exhaustive -- --ignored --nocapture`.

use monscope_mon::Strategy;
use monscope_mon_test_support::model_checker::{GOALS, Rules, SearchConfig, SearchResult, search};

const LUMINOUS: Option<Strategy> = None;
const CLASSIC: Option<Strategy> = Some(Strategy::Classic);
const DISALLOW: Option<Strategy> = Some(Strategy::Disallow);
const CONNECTIVITY: Option<Strategy> = Some(Strategy::Connectivity);

/// Runs the search and prints the result. The state count is pinned because a search that ends early or merges distinct
/// states would otherwise pass. When the electors change, update it and the sum in `docs/accuracy.md`.
fn check_model(name: &str, config: SearchConfig, expected_states: usize) {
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
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_luminous_monitors_are_safe() {
    check_model("luminous, three", SearchConfig::lossy_first_boot(Rules::new(LUMINOUS, 3, &[], &[])), 740_493);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_monitors_are_safe_with_the_classic_strategy() {
    check_model("classic, three", SearchConfig::lossy_first_boot(Rules::new(CLASSIC, 3, &[], &[])), 1_158_702);
}

/// Disallowing a monitor only moves it to the end of the preference order, so the state count equals classic's.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_monitors_are_safe_with_the_disallow_strategy() {
    check_model("disallow, three", SearchConfig::lossy_first_boot(Rules::new(DISALLOW, 3, &[0], &[])), 1_158_702);
}

/// The link between mon.a and mon.b scores 0, so mon.c has the best score and the other two are tied.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn three_monitors_are_safe_with_the_connectivity_strategy() {
    let rules = Rules::new(CONNECTIVITY, 3, &[], &[(0, 1)]);
    check_model("connectivity, three", SearchConfig::lossy_first_boot(rules), 1_043_423);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_luminous_monitors_are_safe() {
    check_model("luminous, five", SearchConfig::lossless_settled(Rules::new(LUMINOUS, 5, &[], &[])), 1_898_948);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_monitors_are_safe_with_the_classic_strategy() {
    check_model("classic, five", SearchConfig::lossless_settled(Rules::new(CLASSIC, 5, &[], &[])), 3_206_299);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_monitors_are_safe_with_the_disallow_strategy() {
    check_model("disallow, five", SearchConfig::lossless_settled(Rules::new(DISALLOW, 5, &[0, 1], &[])), 2_957_872);
}

#[test]
#[ignore = "slow; `make test-long` runs it"]
fn five_monitors_are_safe_with_the_connectivity_strategy() {
    let rules = Rules::new(CONNECTIVITY, 5, &[4], &[(0, 1)]);
    check_model("connectivity, five", SearchConfig::lossless_settled(rules), 3_449_105);
}

/// Provokes a violation: the properties treat mon.a as disallowed, but the classic strategy ignores that setting.
#[test]
#[ignore = "slow; `make test-long` runs it"]
fn a_violation_is_reported_with_its_shortest_trace() {
    let config = SearchConfig::lossy_first_boot(Rules::new(CLASSIC, 3, &[0], &[]));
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
        let pruned = SearchConfig { lossy_capacity: Some(2), crashes: 0, ..SearchConfig::lossy_first_boot(rules) };
        let unpruned = SearchConfig { keep_obsolete: true, ..pruned.clone() };
        let (pruned, unpruned) = (search(pruned), search(unpruned));
        assert_eq!(pruned.monitor_states, unpruned.monitor_states);
        let lengths = |result: SearchResult| result.traces.map(|trace| trace.map(|trace| trace.len()));
        assert!(pruned.states * 3 < unpruned.states * 2);
        assert_eq!(lengths(pruned), lengths(unpruned));
    }
}
