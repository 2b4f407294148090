//! Passes each line of each file to the parsers for logs and status output, and combines their results.

mod combine;
mod file_end;
mod unread;

use std::collections::BTreeMap;

use monscope_core::input::exported_page::ExportedPageFilter;
use monscope_core::input::own_report::ReportFilter;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::status_import::Outputs;
use monscope_core::status_import::refusal::with_next_step;
use monscope_core::text::{LocalizedText, Phrase};

use super::logs::parse::mentions::restore_at_sign;
use super::logs::parse::origin::{is_comment, is_heading};
use super::logs::{LogReader, TimeDefaults, Window};
use super::masked_copy::MaskedCopy;
use super::observation::{Evidence, Observation};
use super::reader::Progress;
use super::status_text::StatusText;
use super::watch::Watch;
use super::{file_names, install};
use crate::files::encoding::encoding_error;
use crate::files::{Problem, Sink};
use crate::phrase;

/// The number of lines at the start of each file that get two extra steps: detecting how Ceph was installed, and
/// restoring `@` characters that a mailing list archive replaced.
const HEAD_LINE_COUNT: u64 = 1_000;
/// Maximum length of a log line. Longer lines are assumed to be compact JSON.
const MAX_LOG_LINE_BYTES: usize = 8_192;

/// Accumulates observations and errors from the decoded lines of all input files.
#[derive(Default)]
pub(super) struct Collector {
    pub(crate) log_reader: LogReader,
    outputs: Outputs,
    /// The first file that is a scenario.
    scenario: Option<Scenario>,
    /// The error from the first text file that could not be parsed as a cluster.
    first_parse_error: Option<DocError>,
    current_file: OpenFile,
    pub(crate) evidence: Evidence,
    rank_by_name: BTreeMap<String, u8>,
    /// Observations whose monitor is guessed from a file or host name. Kept only if that monitor is otherwise known.
    tentative_observations: Vec<Observation>,
    /// Observations from the output of commands that a report suggested. They are kept only if other evidence mentions
    /// their monitors.
    follow_up_observations: Vec<Observation>,
    /// The file index and guessed monitor name for each file whose monitor is known only from the file name.
    guessed_monitors: Vec<(usize, String)>,
    /// The indexes of empty files that are named after a `ceph` command. These suggest a lost quorum, because the
    /// command then times out without printing anything.
    empty_output_files: Vec<usize>,
    problems: Vec<(usize, DocError)>,
    /// Errors by file index, reported only if the file yields no observations and has no other problem.
    deferred_errors: Vec<(usize, DocError)>,
    ceph_log_files: Vec<usize>,
    exported_page_files: Vec<usize>,
    unread_names: Vec<String>,
    /// The `ceph -w` sessions, each with its file index.
    watches: Vec<(usize, Watch)>,
    /// Whether an earlier file has a status.
    has_status: bool,
    has_container_log: bool,
    has_entry_in_window: bool,
    pub(crate) masked_copy: Option<MaskedCopy>,
    pub(crate) progress: Progress,
}

/// Parsing state for the file that is being read.
#[derive(Default)]
struct OpenFile {
    line_count: u64,
    timestamped_line_count: u64,
    /// Whether any line is nonempty. Whitespace counts, because it shows that the command responded rather than hung.
    has_output: bool,
    /// The number of lines that contain more than whitespace.
    text_line_count: u64,
    has_ceph_log: bool,
    is_other_daemon_log: bool,
    /// Whether the file belongs to monscope itself, or is an image. Both can quote Ceph's messages.
    is_skipped: bool,
    /// Whether the last log entry continues on the following lines.
    is_in_multiline_entry: bool,
    /// The lines that are not entries of a Ceph log.
    status_text: StatusText,
    report_filter: ReportFilter,
    exported_page: ExportedPageFilter,
    /// Names the first line with invalid bytes. It is reported only if the file is a scenario.
    encoding_error: Option<DocError>,
}

impl OpenFile {
    /// Whether the file has entries of a Ceph log, or most of its lines have a timestamp.
    const fn is_log(&self) -> bool {
        self.has_ceph_log || 2 * self.timestamped_line_count > self.line_count
    }

    fn count_line(&mut self, line: &[u8]) {
        self.line_count += 1;
        self.has_output |= !line.is_empty();
        if !line.trim_ascii().is_empty() {
            self.text_line_count += 1;
        }
    }

    /// Keeps a line that is not in Ceph's log format as possible status output, unless it continues a log entry.
    fn add_other_line(&mut self, line: &[u8], has_timestamp: bool) {
        // A multiline entry ends at an empty line, or at a heading such as a pasted command.
        if self.is_in_multiline_entry && !has_timestamp {
            if !is_heading(line) {
                self.is_in_multiline_entry = !line.is_empty();
                return;
            }
            self.is_in_multiline_entry = false;
        }

        if has_timestamp && line.len() < MAX_LOG_LINE_BYTES {
            self.timestamped_line_count += 1;
        }
        // Keep only the `#` of a comment, so that its text is not parsed as status output.
        let line = if is_comment(line) { b"#" } else { line };
        self.status_text.push(line, self.line_count, self.is_log());
    }
}

impl Sink for Collector {
    fn begin(&mut self, name: &str) {
        self.log_reader.begin_file(name);
        if let Some(copy) = &mut self.masked_copy {
            copy.begin_file(name);
        }
        self.current_file = OpenFile {
            is_other_daemon_log: file_names::is_other_daemon_log(name),
            is_skipped: file_names::is_embed_file(name),
            ..OpenFile::default()
        };
        self.evidence.files.push(name.to_owned());
    }

    fn invalid_bytes(&mut self, reason: Phrase) {
        let file = &mut self.current_file;
        file.encoding_error.get_or_insert_with(|| encoding_error(reason, file.line_count));
    }

    fn line(&mut self, line: &[u8]) {
        if let Some(copy) = &mut self.masked_copy {
            copy.line(line);
        }
        self.progress.lines += 1;

        let file = &mut self.current_file;
        file.count_line(line);
        if file.line_count == 1 && line.starts_with(b"<svg ") {
            file.is_skipped = true;
        }
        if file.is_skipped || file.exported_page.should_skip(line) {
            return;
        }

        // Replace a skipped line with an empty one to preserve line numbers.
        let line = if file.report_filter.should_skip(file.line_count, line) { &[] } else { line };

        let mut restored_line = None;
        if file.line_count <= HEAD_LINE_COUNT && line.len() < MAX_LOG_LINE_BYTES {
            let text = String::from_utf8_lossy(line);
            self.detect_environment(&text);
            restored_line = restore_at_sign(&text);
        }
        self.parse_line(restored_line.as_ref().map_or(line, String::as_bytes));
    }

    fn end(&mut self, problem: Option<Problem>) {
        self.end_file(problem);
    }
}

impl Collector {
    pub(crate) fn new(time_defaults: TimeDefaults, time_window: Window) -> Self {
        Self { log_reader: LogReader::new(time_defaults, time_window), ..Self::default() }
    }

    /// Notes what a line shows about how Ceph was installed, and where it logs.
    fn detect_environment(&mut self, line: &str) {
        install::detect(line, &mut self.evidence.install);
        install::detect_unit_fsid(line, &mut self.evidence.unit_fsids);
        self.has_container_log |= install::is_container_line(line);
        self.evidence.has_journal |= line.contains(" ceph-mon[") || line.contains(" systemd[1]: ");
    }

    fn parse_line(&mut self, line: &[u8]) {
        let entry = self.log_reader.parse_line(line);
        let file = &mut self.current_file;
        if file.is_other_daemon_log {
            return;
        }

        match entry {
            Some(entry) if entry.is_ceph_format => {
                self.has_entry_in_window |= entry.is_in_window;
                self.evidence.is_outside_window = !self.has_entry_in_window;
                file.has_ceph_log = true;
                file.is_in_multiline_entry = entry.message.ends_with(b":");
            }
            _ => file.add_other_line(line, entry.is_some()),
        }
    }
}

fn own_file_warning() -> DocError {
    DocError::new(Position::NOWHERE, phrase::InputOwnFile)
}

fn unusable_input_error(reason: impl Into<LocalizedText>) -> DocError {
    DocError::new(Position::NOWHERE, with_next_step(reason))
}
