//! Collects the lines of a file that may be status output, and remembers their line numbers.

use memchr::memmem;
use monscope_core::input::FILE_MAX;
use monscope_core::scenario::limits::DOCUMENT_MAX;
use monscope_core::status_import::{Outputs, surroundings};

/// Maximum bytes of another tool's log to search for quoted status output.
const MAX_SEARCHED_LOG_BYTES: usize = 1 << 20;
/// Substrings that identify documents that must be kept whole, even if they exceed a search window: Ceph's JSON about
/// monitors, and saved runs.
const LARGE_OUTPUT_MARKERS: [&str; 4] = ["\"monmap\"", "\"daemon_type\"", "\nengine ", "\"engine\""];

/// A buffer of the lines that may be status output.
///
/// Parsing takes many times the memory of the text, so a long file is searched one chunk of lines (a window) at a time.
/// Only windows with status output are kept.
#[derive(Default)]
pub(super) struct StatusText {
    text: Vec<u8>,
    line_count: u64,
    /// The bytes seen so far, including dropped windows.
    total_bytes: usize,
    /// Pairs of (line number in `text`, line number in the file), one for each line that follows omitted lines.
    line_map: Vec<(u64, u64)>,
    /// The byte offset of the current window in `text`.
    window_offset: usize,
    /// The number of lines in `text` before the current window.
    lines_before_window: u64,
    /// Whether one of `LARGE_OUTPUT_MARKERS` was found, after which no window is dropped.
    has_large_output: bool,
    /// Whether parts without status output were dropped, because the file is too long to be a scenario.
    pub(crate) has_dropped_lines: bool,
    /// Whether the file exceeds `FILE_MAX`. Never set for a log, of which only the start is searched.
    pub(crate) is_too_long: bool,
}

impl StatusText {
    /// Adds the line that has the number `file_line`. `is_log` says whether the file seems to be a log so far.
    pub(crate) fn push(&mut self, line: &[u8], file_line: u64, is_log: bool) {
        let max_bytes = if is_log { MAX_SEARCHED_LOG_BYTES } else { FILE_MAX };
        if self.total_bytes + line.len() > max_bytes {
            self.is_too_long |= !is_log;
            return;
        }
        self.total_bytes += line.len() + 1;

        if !self.has_large_output && self.is_window_full(line) {
            self.end_window();
        }
        // Drop a line that alone exceeds the limit of a window, unless it is a document that must be kept whole.
        if !self.has_large_output && line.len() > 2 * DOCUMENT_MAX && !has_large_output(line) {
            self.has_dropped_lines = true;
            return;
        }

        self.line_count += 1;
        if self.file_line(self.line_count) != file_line {
            self.line_map.push((self.line_count, file_line));
        }
        self.text.extend(line);
        self.text.push(b'\n');
    }

    fn is_window_full(&self, next_line: &[u8]) -> bool {
        // Avoid ending the window inside an output, by doubling the limit at an indented or empty line or a closing
        // bracket.
        let is_continuation = next_line.first().is_none_or(|byte| b" \t}]".contains(byte));
        let max_bytes = if is_continuation { 2 * DOCUMENT_MAX } else { DOCUMENT_MAX };
        self.text.len() - self.window_offset > max_bytes
    }

    /// Starts a new window, and drops the current one if it has no status output.
    fn end_window(&mut self) {
        let window = &self.text[self.window_offset..];
        self.has_large_output = has_large_output(window);
        if !self.has_large_output && !has_status_output(window) {
            self.text.truncate(self.window_offset);
            self.line_map.retain(|(line, _)| *line <= self.lines_before_window);
            self.line_count = self.lines_before_window;
            self.has_dropped_lines = true;
        }

        self.window_offset = self.text.len();
        self.lines_before_window = self.line_count;
    }

    pub(crate) fn take(&mut self) -> String {
        String::from_utf8_lossy_owned(std::mem::take(&mut self.text))
    }

    /// Converts a line number in the file to the line number in the buffer. Returns `None` if the line was not kept.
    pub(crate) fn buffer_line(&self, file_line: u64) -> Option<u64> {
        let gap_count = self.line_map.partition_point(|(_, file_start)| *file_start <= file_line);
        let buffer_line = match self.line_map[..gap_count].last() {
            Some((text_start, file_start)) => text_start + (file_line - file_start),
            None => file_line,
        };
        let is_kept = buffer_line <= self.line_count && self.file_line(buffer_line) == file_line;
        is_kept.then_some(buffer_line)
    }

    /// Converts a line number in the buffer to the line number in the file.
    pub(crate) fn file_line(&self, buffer_line: u64) -> u64 {
        let gap_count = self.line_map.partition_point(|(text_start, _)| *text_start <= buffer_line);
        match self.line_map[..gap_count].last() {
            Some((text_start, file_start)) => file_start + (buffer_line - text_start),
            None => buffer_line,
        }
    }
}

fn has_large_output(text: &[u8]) -> bool {
    LARGE_OUTPUT_MARKERS.iter().any(|marker| memmem::find(text, marker.as_bytes()).is_some())
}

fn has_status_output(text: &[u8]) -> bool {
    !Outputs::from_text(&surroundings::strip_formatting(&String::from_utf8_lossy(text))).is_empty()
}
