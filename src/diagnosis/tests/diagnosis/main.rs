//! The diagnosis of real clusters: recorded faults, posted reports, one fixture for each cause, and the simulator as an
//! oracle.

mod agreement;
mod cases;
mod causes;
mod claims;
mod collect;
mod disk_errors;
mod errors;
mod failures;
mod faults;
mod filtered;
mod history;
mod later_output;
mod laws;
mod links;
mod marks;
mod masking;
mod members;
mod mixed;
mod model;
mod oracle;
mod order;
mod page;
mod peers;
mod process_lists;
mod quotations;
mod ranks;
mod recording;
mod risks;
mod safety;
mod secrets;
mod settings;
mod sharing;
mod sources;
mod sync_loop;
mod times;
mod tools;
mod units;
mod unread;
mod wrapped;

use std::fs;
use std::path::PathBuf;

use monscope_core::text::Lang;
use monscope_diagnosis::evidence::logs::{TimeDefaults, Window};
use monscope_diagnosis::evidence::{Reader, Reading};
use monscope_diagnosis::findings::{Options, Severity};
use monscope_diagnosis::report::{Report, diagnose};
use monscope_test_support::repository_path;

/// A file's name and contents.
type File = (String, Vec<u8>);

fn fixture_path(relative: &str) -> PathBuf {
    repository_path("tests/diagnosis").join(relative)
}

/// Loads a file, or every file in a folder. The returned names do not include the folder.
fn load(relative: &str) -> Vec<File> {
    let path = fixture_path(relative);
    let mut paths: Vec<PathBuf> = match fs::read_dir(&path) {
        Ok(entries) => entries.map(|entry| entry.expect("a directory entry").path()).collect(),
        Err(_) => vec![path],
    };
    paths.sort();
    let read = |path: &PathBuf| {
        let name = path.file_name().expect("a file name").to_string_lossy().into_owned();
        (name, fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display())))
    };
    paths.iter().map(read).collect()
}

fn load_text(relative: &str) -> String {
    fs::read_to_string(fixture_path(relative)).unwrap_or_else(|error| panic!("{relative}: {error}"))
}

fn feed_reader(files: &[File], window: Window) -> Reader {
    let mut reader = Reader::new(TimeDefaults::at_end_of(2026), window);
    for (name, bytes) in files {
        reader.begin(name);
        bytes.chunks(4_099).for_each(|chunk| reader.feed(chunk));
    }
    reader
}

fn read_in_window(files: &[File], window: Window) -> Reading {
    feed_reader(files, window).into_reading()
}

fn read(files: &[File]) -> Reading {
    read_in_window(files, Window::default())
}

fn diagnose_files(files: &[File]) -> Report {
    let evidence = read(files).evidence;
    let report = diagnose(&evidence, &Options::new(&evidence, Lang::En));
    laws::check(&evidence, &report);
    report
}

fn pasted(text: &str) -> Vec<File> {
    vec![("paste".to_owned(), text.into())]
}

/// Formats each finding that is not a note as `CAUSE MONITORS`, such as `wrong_key c`.
fn faults_in(report: &Report) -> Vec<String> {
    let faults = report.findings.iter().filter(|finding| finding.severity != Severity::Note);
    faults.map(|finding| format!("{} {}", finding.cause, finding.monitors.join(",")).trim().to_owned()).collect()
}

/// Returns every command that the report suggests.
fn commands(report: &Report) -> Vec<&str> {
    let steps = report.findings.iter().flat_map(|finding| &finding.next).chain(&report.next);
    steps.flat_map(|step| &step.commands).map(String::as_str).collect()
}
