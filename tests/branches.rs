//! Checks that every branch of the monitor is in the specification, has a description, and is taken by a test. `cargo
//! run --release --example branches` prints the list.
//!
//! Prints one line per problem, then a summary.

use std::collections::BTreeSet;
use std::process::ExitCode;

use monscope_core::mon::Branch;
use monscope_test_support::branches::report;
use monscope_test_support::branches::sources::{self, SourceKind};

fn main() -> ExitCode {
    let sources = match sources::all() {
        Ok(sources) => sources,
        Err(error) => {
            println!("error: {error}");
            return ExitCode::FAILURE;
        }
    };
    let rows = report::rows(&sources);
    let problems = report::find_problems(&rows);
    for kind in SourceKind::ALL {
        let tests = sources.iter().filter(|source| source.kind == kind);
        let taken: BTreeSet<Branch> = tests.clone().flat_map(|t| t.taken.clone()).collect();
        println!("{} of {}: {} branches", tests.count(), kind.name(), taken.len());
    }
    for problem in &problems {
        println!("{problem}");
    }
    let crafted = rows.iter().filter(|row| row.crafted.is_some()).count();
    println!(
        "branches: {}, taken by {} tests, {crafted} of them by crafted input only; {} complaints",
        rows.len(),
        sources.len(),
        problems.len()
    );
    if problems.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
