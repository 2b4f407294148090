//! What was done to real clusters, simulated: the same stories come out.
//!
//! The command `cargo run --release --example field` simulates every run under 200 seeds and writes down what came of
//! it; here that is held against the real runs, and a few seeds against that. The same seeds give the same runs, so
//! that nothing here is left to chance. After a change of behaviour, look at the table and let the command write
//! `tests/core/field/expected.jsonl` anew (`--expect`).

use std::path::PathBuf;

use monscope_core::player::Player;
use monscope_core::scenario::read;
use monscope_test_support::field::compare::{Compared, compare};
use monscope_test_support::field::outcome::{COUNTED, COUNTS};
use monscope_test_support::field::recording::Run;
use monscope_test_support::field::summary::Summary;
use monscope_test_support::field::table::{Row, heading};
use monscope_test_support::field::{expected, measure, play, reasons, recording, script, table};

/// Seeds for each run; most rows have three or four runs.
const SEEDS: u64 = 12;

fn data(name: &str) -> PathBuf {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    root.join("tests/core/field").join(name)
}

fn runs() -> Vec<Run> {
    let (runs, complaints) = recording::read(&data("runs.jsonl.gz")).expect("the recorded runs can be read");
    assert!(complaints.is_empty(), "{complaints:?}");
    runs
}

fn expectations() -> Vec<(String, Summary)> {
    expected::read(&data("expected.jsonl")).expect("the expectations can be read")
}

/// The rows of the real runs, with what 200 seeds gave on the simulated side.
fn expected_rows() -> Vec<Row> {
    let known = expectations();
    let mut rows = compare(&runs(), |_| true, 0).rows;
    assert_eq!(rows.len(), known.len(), "every row has its expectation");
    for (row, (name, simulated)) in rows.iter_mut().zip(known) {
        assert_eq!(row.name(), name);
        row.simulated = simulated;
    }
    rows
}

#[test]
fn what_is_written_down_is_read_back() {
    let known = expectations();
    let text = expected::to_text(known.iter().map(|(name, summary)| (name.clone(), summary)));
    let written = std::fs::read_to_string(data("expected.jsonl")).expect("it can be read");
    assert_eq!(text, written);
}

#[test]
fn the_document_of_a_chain_plays_the_same_story() {
    let runs = runs();
    for chain in script::chains(&runs).iter().step_by(7) {
        let run = chain[0];
        let played = play::play(&chain[..1], 3);
        let document = played.scenario.to_text();
        let mut player = Player::new(read(&document).expect("it can be read"));
        let (origin, last) = (played.origins[0], run.phases.last().expect("it has a phase"));
        player.advance_to(origin + last.at + last.length);
        let again = measure::outcome(player.world(), player.events(), origin + last.at);
        let outcomes = played.outcomes[0].as_ref().expect("it begins alike");
        assert_eq!(Some(&again), outcomes.last(), "{document}");
    }
}

#[test]
fn every_real_run_lies_among_the_simulated_or_the_table_says_why_not() {
    let mut complaints = String::new();
    for row in expected_rows() {
        let differences = row.differences();
        if differences.iter().any(|difference| difference.reason.is_none()) {
            complaints.push_str(&row.to_text());
        }
    }
    assert!(complaints.is_empty(), "\n{}\n{complaints}", heading());
}

#[test]
fn every_reason_is_for_some_row() {
    let rows = expected_rows();
    for (scenario, part, why) in reasons::all() {
        let fits = |row: &Row| row.scenario == scenario && row.name().contains(part);
        assert!(rows.iter().any(fits), "{scenario} {part}: {why}");
    }
    // Not a fault: with other luck it may be needed again.
    for idle in table::idle_reasons(&rows) {
        println!("no row needs this reason at present: {idle}");
    }
}

#[test]
fn a_few_seeds_give_what_many_gave() {
    let quick: Compared = compare(&runs(), |_| true, SEEDS);
    assert_eq!(quick.runs, 198);
    assert_eq!(quick.violations, 0, "every property holds in all of them");
    let mut complaints = Vec::new();
    for (row, wanted) in quick.rows.iter().zip(expected_rows()) {
        complaints.extend(unlike(row, &wanted.simulated));
    }
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}

/// Where these outcomes are not those that are known. Another order of chance may lead a little out of the known
/// bounds, and leaves out what is rare.
fn unlike(row: &Row, known: &Summary) -> Vec<String> {
    let mut complaints = Vec::new();
    let found = row.simulated.names(0);
    for (end, count) in known.names(0) {
        let share = count * row.simulated.of / known.of.max(1);
        let occurs = found.iter().any(|(other, _)| *other == end);
        if share >= 8 && !occurs {
            complaints.push(format!("{}: {end} does not occur any more", row.name()));
        }
    }
    for (column, name) in COUNTED.iter().enumerate() {
        let (range, known) = (row.simulated.range(column), known.range(column));
        let slack = |bound: u64| {
            if column < COUNTS { 2 + bound / 4 } else { 1_000_000 + bound / 10 }
        };
        let fits = match (range.span, known.span) {
            (Some((least, most)), Some((lower, upper))) => {
                least + slack(lower) >= lower && most <= upper + slack(upper)
            }
            (found, _) => found.is_none(),
        };
        if !fits {
            complaints.push(format!("{}: {name} is {:?}, not {:?}", row.name(), range.span, known.span));
        }
    }
    complaints
}
