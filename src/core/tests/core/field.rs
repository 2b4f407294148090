//! Compares simulations with recordings of the same faults on real clusters.
//!
//! `cargo run --release --example field` simulates each recorded run with 200 seeds. These tests compare its stored
//! summary with the real runs, and with a few fixed seeds. After a change in behavior, review the command's table and
//! rerun it with `--expect` to update `tests/field/expected.jsonl`.

use std::path::PathBuf;

use monscope_core::input::read;
use monscope_core::player::Player;
use monscope_test_support::field::compare::{Comparison, compare};
use monscope_test_support::field::outcome::{COUNT_COLUMNS, NUMERIC_COLUMNS};
use monscope_test_support::field::recording::Run;
use monscope_test_support::field::summary::Summary;
use monscope_test_support::field::table::{Row, heading};
use monscope_test_support::field::{expected, measure, play, reasons, recording, script, table};
use monscope_test_support::repository_path;

/// The number of simulations per recorded run. Most comparisons combine three or four recorded runs.
const SEEDS: u64 = 12;

fn data_path(name: &str) -> PathBuf {
    repository_path("tests/field").join(name)
}

fn runs() -> Vec<Run> {
    let (runs, errors) = recording::read(&data_path("runs.jsonl.gz")).expect("the recorded runs can be read");
    assert!(errors.is_empty(), "{errors:?}");
    runs
}

fn expectations() -> Vec<(String, Summary)> {
    expected::read(&data_path("expected.jsonl")).expect("the expectations can be read")
}

/// Pairs the real runs with the stored results of 200 seeds.
fn expected_rows() -> Vec<Row> {
    let stored = expectations();
    let mut rows = compare(&runs(), |_| true, 0).rows;
    assert_eq!(rows.len(), stored.len(), "every row should have a stored result");
    for (row, (name, simulated)) in rows.iter_mut().zip(stored) {
        assert_eq!(row.name(), name);
        row.simulated = simulated;
    }
    rows
}

#[test]
fn stored_expectations_round_trip() {
    let stored = expectations();
    let text = expected::to_text(stored.iter().map(|(name, summary)| (name.clone(), summary)));
    let written = std::fs::read_to_string(data_path("expected.jsonl")).expect("a readable file");
    assert_eq!(text, written);
}

#[test]
fn an_exported_scenario_reproduces_the_outcome() {
    let runs = runs();
    for chain in script::chains(&runs).iter().step_by(7) {
        let run = chain[0];
        let played = play::play(&chain[..1], 3);
        let document = played.scenario.to_text();
        let mut player = Player::new(read(&document).expect("a valid scenario"));
        let (origin, last) = (played.origins[0], run.phases.last().expect("the run has a phase"));
        player.advance_to(origin + last.at + last.length);
        let replayed = measure::outcome(player.world(), player.events(), origin + last.at);
        let outcomes = played.outcomes[0].as_ref().expect("the initial state matches the recording");
        assert_eq!(Some(&replayed), outcomes.last(), "{document}");
    }
}

#[test]
fn every_difference_from_a_real_run_has_a_documented_reason() {
    let mut errors = String::new();
    for row in expected_rows() {
        let differences = row.differences();
        if differences.iter().any(|difference| difference.reason.is_none()) {
            errors.push_str(&row.to_text());
        }
    }
    assert!(errors.is_empty(), "\n{}\n{errors}", heading());
}

#[test]
fn every_documented_reason_matches_a_row() {
    let rows = expected_rows();
    for (scenario, part, reason) in reasons::all() {
        let fits = |row: &Row| row.scenario == scenario && row.name().contains(part);
        assert!(rows.iter().any(fits), "{scenario} {part}: {reason}");
    }
    // An unused reason is not an error: other seeds may need it.
    for unused in table::unused_reasons(&rows) {
        println!("no row needs this reason at present: {unused}");
    }
}

#[test]
fn a_few_seeds_agree_with_the_stored_results() {
    let quick: Comparison = compare(&runs(), |_| true, SEEDS);
    assert_eq!(quick.runs, 198);
    assert_eq!(quick.violations, 0, "no run should violate a property");
    let mut errors = Vec::new();
    for (row, expected_row) in quick.rows.iter().zip(expected_rows()) {
        errors.extend(deviations(row, &expected_row.simulated));
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}

/// Lists the deviations from the stored summary. A different random sequence may exceed its bounds slightly or miss
/// rare outcomes, so both are tolerated.
fn deviations(row: &Row, stored: &Summary) -> Vec<String> {
    let mut errors = Vec::new();
    let actual = row.simulated.names(0);
    for (end, count) in stored.names(0) {
        let expected_count = count * row.simulated.total / stored.total.max(1);
        let occurs = actual.iter().any(|(other, _)| *other == end);
        if expected_count >= 8 && !occurs {
            errors.push(format!("{}: {end} does not occur any more", row.name()));
        }
    }
    for (column, name) in NUMERIC_COLUMNS.iter().enumerate() {
        let (range, stored) = (row.simulated.range(column), stored.range(column));
        let slack = |bound: u64| {
            if column < COUNT_COLUMNS { 2 + bound / 4 } else { 1_000_000 + bound / 10 }
        };
        let fits = match (range.span, stored.span) {
            (Some((min, max)), Some((lower, upper))) => min + slack(lower) >= lower && max <= upper + slack(upper),
            (actual, _) => actual.is_none(),
        };
        if !fits {
            errors.push(format!("{}: {name} is {:?}, not {:?}", row.name(), range.span, stored.span));
        }
    }
    errors
}
