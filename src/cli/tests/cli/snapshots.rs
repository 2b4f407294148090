//! Replays the `$ monscope` lines of each transcript in `tests/snapshots`. `SNAPSHOTS=overwrite` updates the output.

use std::io;
use std::path::Path;

use snapbox::{Data, assert_data_eq};

fn check_transcript(name: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/snapshots").join(name);
    let expected = std::fs::read_to_string(&path).expect("the transcript exists");
    let run_and_format = |args| {
        let output = crate::run(args);
        let stderr: String = output.stderr.lines().map(|line| format!("! {line}").trim().to_owned() + "\n").collect();
        format!("$ monscope {args}\n{}{stderr}? {}\n", output.stdout, output.status)
    };
    let actual: Vec<_> =
        expected.lines().filter_map(|line| line.strip_prefix("$ monscope ")).map(run_and_format).collect();
    // Windows words this error differently.
    let not_found = io::Error::from_raw_os_error(2).to_string();
    let actual = actual.join("\n").replace(&not_found, "No such file or directory (os error 2)");
    assert_data_eq!(actual, Data::read_from(&path, None).raw());
}

#[test]
fn help_matches_snapshot() {
    check_transcript("help.txt");
}

#[test]
fn errors_match_snapshot() {
    check_transcript("errors.txt");
}

#[test]
fn experiments_match_snapshot() {
    check_transcript("experiments.txt");
}

#[test]
fn results_match_snapshot() {
    check_transcript("results.txt");
}
