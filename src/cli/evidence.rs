//! Reads status output and monitor logs from files and folders, in chunks, for `why` and `run --log`.

use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use monscope_core::input::instant::Instant;
use monscope_diagnosis::evidence::logs::{TimeDefaults, Window};
use monscope_diagnosis::evidence::{Reader, Reading};

use crate::error::Error;
use crate::input::{self, Paths, Unread};
use crate::pipe_copies::PipeCopies;
use crate::progress::Progress;

const CHUNK_BYTES: usize = 256 << 10;

pub(crate) struct LoadedEvidence {
    /// The parsed contents of the readable files.
    pub(crate) input: Reading,
    /// Errors for unreadable files. As with grep, the remaining files are still read.
    pub(crate) errors: Vec<Error>,
    pub(crate) files_read: usize,
}

pub(crate) fn load(inputs: &[PathBuf], zone: Option<i64>, window: Window, paths_in_messages: Paths) -> LoadedEvidence {
    let mut paths = Vec::new();
    let mut unread = Unread::new(paths_in_messages);
    for path in inputs {
        paths.extend(input::expand_folder(path, &mut unread));
    }

    let time_defaults = TimeDefaults { now: now(), zone };
    let has_window = window != Window::default();
    let mut pipes = PipeCopies::new(has_window);
    let mut loaded =
        read_files(Reader::new(time_defaults, window), &paths, &unread.paths, &mut pipes, paths_in_messages);
    if has_window && loaded.input.run.has_corrected_times() {
        loaded = read_files(
            Reader::for_second_pass(time_defaults, window, loaded.input.run),
            &paths,
            &unread.paths,
            &mut pipes,
            paths_in_messages,
        );
    }
    if paths_in_messages == Paths::Hidden {
        loaded.input.anonymize_problems();
    }
    unread.errors.append(&mut loaded.errors);
    LoadedEvidence { errors: unread.errors, ..loaded }
}

fn read_files(
    mut reader: Reader,
    paths: &[PathBuf],
    skipped_paths: &[PathBuf],
    pipes: &mut PipeCopies,
    paths_in_messages: Paths,
) -> LoadedEvidence {
    let progress = if pipes.is_empty() { prompt_or_show_progress(paths) } else { Progress::hidden() };
    let base_folder = common_folder(paths);
    let name_of = |path: &Path| input::label(path.strip_prefix(&base_folder).unwrap_or(path)).into_owned();
    let mut unread = Unread::new(paths_in_messages);
    let mut files_read = 0;
    for path in paths {
        match pipes.open(path).and_then(|file| feed_file(&mut reader, file, &name_of(path), &progress)) {
            Ok(()) => files_read += 1,
            Err(error) => unread.add(path, error),
        }
    }
    for path in skipped_paths.iter().chain(&unread.paths) {
        reader.add_unread(&name_of(path));
    }
    LoadedEvidence { input: reader.into_reading(), errors: unread.errors, files_read }
}

/// Asks the user to paste the input if it comes from a terminal. Otherwise, starts a progress line.
fn prompt_or_show_progress(paths: &[PathBuf]) -> Progress {
    for path in paths {
        if input::prompt_if_interactive(path, "status output or a monitor log") {
            return Progress::hidden();
        }
    }

    let total_bytes: Option<u64> = paths.iter().map(|path| input::file_size(path)).sum();
    Progress::start("Reading", total_bytes)
}

fn feed_file(reader: &mut Reader, mut file: impl Read, name: &str, progress: &Progress) -> io::Result<()> {
    let mut chunk = vec![0; CHUNK_BYTES];
    reader.begin(name);
    while !reader.is_file_refused() {
        match file.read(&mut chunk) {
            Ok(0) => break,
            Ok(bytes_read) => reader.feed(&chunk[..bytes_read]),
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
        progress.advance_to(reader.progress().bytes);
    }
    Ok(())
}

/// Returns the deepest folder that contains all `paths`. Reports omit this prefix to keep file names short.
fn common_folder(paths: &[PathBuf]) -> PathBuf {
    let Some(first_path) = paths.first() else { return PathBuf::new() };
    let contains_all = |folder: &&Path| paths.iter().all(|path| path.starts_with(folder));
    first_path.ancestors().skip(1).find(contains_all).map(Path::to_owned).unwrap_or_default()
}

#[allow(clippy::disallowed_types, reason = "the date of a log does not affect a simulation")]
fn now() -> Instant {
    let since_epoch = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    Instant(since_epoch.map_or(0, |duration| duration.as_micros() as i64))
}
