//! Snapshot tests: runs the scripts in `stories/` and compares the results with their stored transcripts.

use std::fs;

use monscope_test_support::transcript;

#[test]
fn every_script_reproduces_its_transcript() {
    let mut failures = Vec::new();
    for file in transcript::files() {
        let stories = transcript::read(&file);
        let actual = stories.iter().map(transcript::Story::render);
        let actual = actual.collect::<Vec<_>>().join("\n");
        if std::env::var_os("UPDATE").is_some() {
            fs::write(&file, &actual).expect("the file can be written");
        }
        let expected = fs::read_to_string(&file).expect("a file with stories");
        let differs = |(one, other): &(&str, &str)| one != other;
        if let Some((actual_line, expected_line)) = actual.lines().zip(expected.lines()).find(differs) {
            failures.push(format!("{}\n  was: {expected_line}\n   is: {actual_line}", file.display()));
        } else if actual != expected {
            failures.push(format!("{}: its length differs", file.display()));
        }
    }
    let hint = "`UPDATE=1 cargo test --test core stories` writes the transcripts: review them as a diff";
    assert!(failures.is_empty(), "{}\n{hint}", failures.join("\n"));
}
