//! Tests of log analysis: elections and faults are detected in every log format, with no false findings.

mod advice;
mod damage;
mod faults;
mod field;
mod formats;
mod fragments;
mod kinds;
mod long;
mod posts;
mod recorded;
mod replay;
mod rewritten;
mod timeline;
mod times;
mod truth;

use std::fs;
use std::path::PathBuf;

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::{Election, Episode, Kind, Reason, Run, TimeDefaults, Window};
use monscope_diagnosis::evidence::{Reader, Reading};
use monscope_diagnosis::findings::Options;
use monscope_diagnosis::report::full_reports;
use monscope_test_support::repository_path;
use serde_json::Value;

fn fixtures_dir() -> PathBuf {
    repository_path("tests/logs")
}

fn load(path: &str) -> Vec<u8> {
    let path = fixtures_dir().join(path);
    fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Analyzes `(name, contents)` pairs. The chunk size is prime, so that chunks end at arbitrary points within lines.
fn read_all<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Reading {
    let mut reader = Reader::new(TimeDefaults::at_end_of(2026), Window::default());
    for (name, bytes) in files {
        reader.begin(name);
        bytes.chunks(9_973).for_each(|chunk| reader.feed(chunk));
    }
    reader.into_reading()
}

fn read<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Run {
    read_all(files).run
}

/// Reads a file, or the files in a folder.
fn read_path(path: &str) -> Reading {
    let path = fixtures_dir().join(path);
    let list = |entries: fs::ReadDir| entries.map(|entry| entry.expect("an entry").path()).collect();
    let mut paths: Vec<PathBuf> = fs::read_dir(&path).map_or_else(|_| vec![path], list);
    paths.sort();
    read_paths(&paths)
}

fn read_paths(paths: &[PathBuf]) -> Reading {
    let files: Vec<_> = paths.iter().map(|path| (path.to_string_lossy(), fs::read(path).expect("a file"))).collect();
    read_all(files.iter().map(|(name, bytes)| (name.as_ref(), &bytes[..])))
}

/// Returns the JSON lines that `monscope run --log` prints.
fn json_lines(input: &Reading) -> Vec<Value> {
    let options = Options::new(&input.evidence, Lang::En);
    let [report] = full_reports(input, &options, [options.install.method]);
    report.log_lines(&input.run, &options).map(|line| serde_json::from_str(&line).expect("JSON")).collect()
}

/// Returns the report's findings, starting with the summary of the elections.
fn findings(input: &Reading) -> Vec<Value> {
    json_lines(input).iter().filter_map(|line| line.get("finding")).cloned().collect()
}

/// Returns the text of each finding on its own line.
fn findings_text(input: &Reading) -> String {
    findings(input)
        .iter()
        .map(|finding| {
            finding["text"].as_str().expect("a text").to_owned()
                + "
"
        })
        .collect()
}

fn remarks(run: &Run) -> String {
    run.remarks.iter().map(|remark| remark.text(Lang::En) + "\n").collect()
}

fn join_names(run: &Run, monitors: &[usize]) -> String {
    monitors.iter().map(|monitor| run.name(*monitor)).collect::<Vec<_>>().join(",")
}

/// Formats an election as `CALLERS: REASON; WINNER wins [EPOCH] with QUORUM in N ms`.
fn summarize_election(run: &Run, election: &Election) -> String {
    let epoch = election.epoch.map(|epoch| format!(" [{epoch}]")).unwrap_or_default();
    let callers = join_names(run, &election.called_by);
    let winner = election.won_by.map_or("nobody", |winner| run.name(winner));
    let quorum = election.quorum.as_ref().map_or("?".to_owned(), |quorum| join_names(run, quorum));
    let duration = election.duration_ms().map(|duration| format!(" in {duration} ms")).unwrap_or_default();
    format!("{callers}: {}; {winner} wins{epoch} with {quorum}{duration}", election.reason.name())
}

fn election_summaries(run: &Run) -> Vec<String> {
    run.elections.iter().map(|election| summarize_election(run, election)).collect()
}

/// Returns the episodes, most serious first, without the summary of the elections.
fn episodes(run: &Run) -> Vec<Episode> {
    let mut episodes = run.grouped_episodes();
    assert_eq!(episodes.remove(0).kind, Kind::Elections);
    episodes
}

/// Formats each episode as `KIND MONITORS`, such as `lost a,b`.
fn episode_summaries(run: &Run) -> Vec<String> {
    let summarize = |episode: &Episode| format!("{} {}", episode.kind.name(), join_names(run, &episode.monitors));
    episodes(run).iter().map(summarize).collect()
}

#[test]
fn every_election_reason_and_finding_kind_is_documented() {
    let manual = fs::read_to_string(fixtures_dir().join("../../docs/logs.md")).expect("the manual");
    let (_, tables) = manual.split_once("## Reasons").expect("the Reasons section");
    let (reasons, _) = tables.split_once("## Findings").expect("the Findings section");
    let diagnosis = fs::read_to_string(fixtures_dir().join("../../docs/diagnosis.md")).expect("the manual");
    let (_, kinds) = diagnosis.split_once("## Causes").expect("the table of causes");
    assert!(Reason::NAMES.iter().all(|name| reasons.contains(&format!("`{name}`"))));
    assert!(Kind::NAMES.iter().all(|name| kinds.contains(&format!("`{name}`"))));
}
