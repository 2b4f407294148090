//! Reads and replays recordings of Ceph's election code.

pub mod luminous;
pub mod modern;
mod read;
mod rounds;
mod schema;
pub mod tally;
pub mod tracker;
pub mod world;

use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use serde_json::Value;

pub use schema::Kind;
use tally::Tally;

/// The recordings in a folder, sorted by name.
///
/// # Errors
/// The folder can't be read, or there is no recording in it.
pub fn recordings(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let with_path = |error: &dyn std::fmt::Display| format!("{}: {error}", folder.display());
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(|e| with_path(&e))? {
        let path = entry.map_err(|e| with_path(&e))?.path();
        let name = path.to_string_lossy();
        if name.ends_with(".jsonl") || name.ends_with(".jsonl.gz") {
            files.push(path);
        }
    }
    if files.is_empty() {
        return Err(with_path(&"no recordings (*.jsonl, *.jsonl.gz) here"));
    }
    files.sort();
    Ok(files)
}

/// The name of a file without its folder.
pub fn name_of(file: &Path) -> String {
    file.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// A recording that is being read, line by line.
pub struct Recording {
    name: String,
    kind: Kind,
    lines: Box<dyn Iterator<Item = Result<Value, String>>>,
}

impl Recording {
    pub const fn kind(&self) -> Kind {
        self.kind
    }

    /// Opens a file and reads its header.
    ///
    /// # Errors
    /// The file is unreadable, or is not a known kind of recording.
    pub fn open(file: &Path) -> Result<Self, String> {
        let name = name_of(file);
        let open = File::open(file).map_err(|error| format!("{name}: {error}"))?;
        let reader: Box<dyn Read> = if name.ends_with(".gz") { Box::new(GzDecoder::new(open)) } else { Box::new(open) };
        let error_prefix = name.clone();
        let mut lines = BufReader::new(reader).lines().zip(1..).map(move |(line, number)| {
            let line = line.map_err(|error| format!("{error_prefix} line {number}: {error}"))?;
            serde_json::from_str::<Value>(&line)
                .map_err(|error| format!("{error_prefix} line {number}: malformed: {error}"))
        });
        let header = lines.next().unwrap_or_else(|| Err(format!("{name}: the file is empty")))?;
        let kind = Kind::of(&header).map_err(|error| format!("{name}: {error}"))?;
        Ok(Self { name, kind, lines: Box::new(lines) })
    }
}

impl Iterator for Recording {
    type Item = Result<Value, String>;

    fn next(&mut self) -> Option<Self::Item> {
        self.lines.next()
    }
}

/// Replays a file. A line that cannot be replayed is reported as an error and skipped.
pub fn replay_file(file: &Path, tally: &mut Tally) {
    let (scenarios, calls, before) = (tally.scenarios, tally.calls, tally.mismatches);
    match Recording::open(file) {
        Ok(mut recording) => {
            // Line 1 is the header.
            for number in 2.. {
                let Some(line) = recording.next() else { break };
                let (name, kind) = (&recording.name, recording.kind);
                let replayed = line.and_then(|scenario| {
                    replay_scenario(name, kind, &scenario, tally)
                        .map_err(|error| format!("{name} line {number}: {error}"))
                });
                if let Err(error) = replayed {
                    tally.record_error(&error);
                }
            }
        }
        Err(error) => tally.record_error(&error),
    }
    println!(
        "{}: {} scenarios, {} calls, {} mismatches",
        name_of(file),
        tally.scenarios - scenarios,
        tally.calls - calls,
        tally.mismatches - before
    );
}

/// Replays one scenario, or one test of a rounds recording.
///
/// # Errors
/// The scenario is malformed, or the replay panics.
pub fn replay_scenario(file: &str, kind: Kind, scenario: &Value, tally: &mut Tally) -> Result<(), String> {
    kind.check(scenario)?;
    tally.scenarios += 1;
    let replay = match kind {
        Kind::Luminous => luminous::replay,
        Kind::Modern => modern::replay,
        Kind::Tracker => tracker::replay,
        Kind::Rounds => rounds::replay,
    };
    // A panic must not hide the results of the remaining scenarios.
    catch_unwind(AssertUnwindSafe(|| replay(file, scenario, tally)))
        .map_err(|_| "the replay panicked, see above".to_owned())
}
