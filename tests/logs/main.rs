//! Logs of monitors: what they tell, whatever form they have, and that nothing else is told.
#![cfg(not(target_arch = "wasm32"))]

mod advice;
mod damage;
mod faults;
mod field;
mod forms;
mod fragments;
mod kinds;
mod like_this;
mod long;
mod posts;
mod recorded;
mod rewritten;
mod timeline;
mod truth;

use std::fs;
use std::path::{Path, PathBuf};

use monscope_core::logs::{Assumed, Election, Finding, Kind, Reader, Reason, Run};
use monscope_core::text::Lang;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/logs")
}

fn load(path: &str) -> Vec<u8> {
    let path = folder().join(path);
    fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Reads files by their names, in pieces that fit nothing.
fn read<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Run {
    let mut reader = Reader::new(Assumed { year: 2026, zone: 0 });
    for (name, bytes) in files {
        reader.begin(name);
        bytes.chunks(9_973).for_each(|piece| reader.feed(piece));
    }
    reader.finish()
}

/// Reads a file, or the files in a folder.
fn read_path(path: &str) -> Run {
    let path = folder().join(path);
    let list = |entries: fs::ReadDir| entries.map(|entry| entry.expect("an entry").path()).collect();
    let mut paths: Vec<PathBuf> = fs::read_dir(&path).map_or_else(|_| vec![path], list);
    paths.sort();
    read_paths(&paths)
}

fn read_paths(paths: &[PathBuf]) -> Run {
    let files: Vec<_> = paths.iter().map(|path| (path.to_string_lossy(), fs::read(path).expect("a file"))).collect();
    read(files.iter().map(|(name, bytes)| (name.as_ref(), &bytes[..])))
}

/// The sentences of all findings, the summary first.
fn sentences(run: &Run) -> String {
    run.findings.iter().map(|finding| finding.text.text(Lang::En) + "\n").collect()
}

fn remarks(run: &Run) -> String {
    run.remarks.iter().map(|remark| remark.text(Lang::En) + "\n").collect()
}

fn names(run: &Run, monitors: &[usize]) -> String {
    monitors.iter().map(|monitor| run.name(*monitor)).collect::<Vec<_>>().join(",")
}

/// `kelp: unknown; reed wins with reed,kelp,moss in 2075 ms`
fn told(run: &Run, election: &Election) -> String {
    let epoch = election.epoch.map(|epoch| format!(" [{epoch}]")).unwrap_or_default();
    let caller = names(run, &election.called_by);
    let winner = election.won_by.map_or("nobody", |winner| run.name(winner));
    let quorum = election.quorum.as_ref().map_or("?".to_owned(), |quorum| names(run, quorum));
    let took = election.took_ms().map(|took| format!(" in {took} ms")).unwrap_or_default();
    format!("{caller}: {}; {winner} wins{epoch} with {quorum}{took}", election.reason.name())
}

fn all(run: &Run) -> Vec<String> {
    run.elections.iter().map(|election| told(run, election)).collect()
}

/// `lost tinypi`, of everything but the summary.
fn findings(run: &Run) -> Vec<String> {
    let name = |finding: &Finding| format!("{} {}", finding.kind.name(), names(run, &finding.monitors));
    run.findings.iter().map(name).filter(|name| name != "elections ").collect()
}

#[test]
fn the_manual_has_every_reason_and_every_kind() {
    let manual = fs::read_to_string(folder().join("../../docs/logs.md")).expect("the manual");
    let (_, tables) = manual.split_once("## Reasons").expect("its chapters");
    let (reasons, _) = tables.split_once("## Findings").expect("its chapters");
    let diagnosis = fs::read_to_string(folder().join("../../docs/diagnosis.md")).expect("the manual");
    let (_, kinds) = diagnosis.split_once("## Causes").expect("the table of causes");
    assert!(Reason::NAMES.iter().all(|name| reasons.contains(&format!("`{name}`"))));
    assert!(Kind::NAMES.iter().all(|name| kinds.contains(&format!("`{name}`"))));
}
