//! Replays recordings of Ceph's own election code against monscope, and fails on any mismatch.
//!
//! `CONFORMANCE_DIR=<folder>` replays that folder's recordings (`*.jsonl`, `*.jsonl.gz`) instead of those in
//! `tests/conformance/`. The last line is `conformance: S scenarios, C calls, M mismatches`. In a rounds recording,
//! each test counts as a scenario, and each operation or time step as a call. An unknown kind of file or a malformed
//! line is an error, and fails the run.

use std::path::PathBuf;
use std::process::ExitCode;

use monscope_mon_test_support::conformance::{self, tally::Tally};

mod mutant;

fn main() -> ExitCode {
    // Cargo starts a test in its package's folder, but `CONFORMANCE_DIR` is relative to the repository.
    std::env::set_current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../..")).expect("the root of the repository");
    let custom_dir = std::env::var_os("CONFORMANCE_DIR").map(PathBuf::from);
    let bundled_dir = PathBuf::from("tests/conformance");
    let mut tally = Tally::default();
    match conformance::recordings(custom_dir.as_ref().unwrap_or(&bundled_dir)) {
        Ok(files) => files.iter().for_each(|file| conformance::replay_file(file, &mut tally)),
        Err(error) => tally.record_error(&error),
    }
    // Only the bundled recordings must also be complete, match bit for bit, and pass the mutation test.
    let complete = custom_dir.is_some() || (tally.calls > 40_000 && tally.inexact_reals == 0);
    let detected = custom_dir.is_some() || mutant::all_are_detected(&bundled_dir);
    println!("reals: {} compared, {} agree but for the last bits", tally.reals, tally.inexact_reals);
    if tally.errors > 0 {
        println!("errors: {}, see above", tally.errors);
    }
    println!("conformance: {} scenarios, {} calls, {} mismatches", tally.scenarios, tally.calls, tally.mismatches);
    if tally.mismatches == 0 && tally.errors == 0 && complete && detected {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}
