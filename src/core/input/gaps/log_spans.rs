//! Tracks which lines of a file belong to a monitor's log, without keeping the lines.

use crate::input::logs::parse::origin::is_heading;
use crate::input::logs::{LogLine, LogWriter};

/// Consecutive lines that begin with a log entry, and end with an entry of a monitor.
///
/// The lines in between can have any form, as in a crash report or RocksDB's statistics.
#[derive(Clone, Copy)]
pub(in crate::input) struct LogSpan {
    pub(super) first_line: u64,
    pub(in crate::input) last_line: u64,
    /// The first line that is not an entry of a monitor, and does not look like the continuation of one.
    pub(super) stray_line: Option<u64>,
}

/// The lines since the first log entry below the last shell command.
struct OpenLog {
    first_line: u64,
    stray_line: Option<u64>,
    has_monitor_entry: bool,
    /// Whether the last entry is of a kind that Ceph writes on several lines.
    may_continue: bool,
}

#[derive(Default)]
pub(in crate::input) struct LogSpans {
    spans: Vec<LogSpan>,
    open_log: Option<OpenLog>,
    /// Whether the file is named like a monitor's log, so that no entry has to show who wrote it.
    is_monitor_log: bool,
    pub(in crate::input) has_other_daemon_entry: bool,
}

impl LogSpans {
    pub(in crate::input) fn new(is_monitor_log: bool) -> Self {
        Self { is_monitor_log, ..Self::default() }
    }

    pub(in crate::input) fn add_line(&mut self, number: u64, line: &[u8], entry: Option<&LogLine<'_>>) {
        match entry {
            Some(entry) if entry.writer != LogWriter::None => self.add_entry(number, entry),
            _ => self.add_text(number, line),
        }
    }

    fn add_entry(&mut self, number: u64, entry: &LogLine<'_>) {
        let log = self.open_log.get_or_insert(OpenLog {
            first_line: number,
            stray_line: None,
            has_monitor_entry: self.is_monitor_log,
            may_continue: false,
        });
        self.has_other_daemon_entry |= entry.writer == LogWriter::OtherDaemon;

        let is_monitor_entry = match entry.writer {
            LogWriter::Monitor => true,
            LogWriter::CephProgram => log.has_monitor_entry,
            _ => false,
        };
        if is_monitor_entry {
            log.has_monitor_entry = true;
            log.may_continue = entry.message.starts_with(b"rocksdb:") || entry.message.ends_with(b":");
            self.extend_to(number);
        } else if entry.writer != LogWriter::CephProgram {
            self.add_continuation(number, entry.message);
        }
    }

    fn add_text(&mut self, number: u64, line: &[u8]) {
        if self.open_log.is_none() {
            return;
        }

        if line.trim_ascii().is_empty() {
            if let Some(span) = self.spans.last_mut().filter(|span| span.last_line + 1 == number) {
                span.last_line = number;
            }
        } else if is_heading(line) {
            self.open_log = None;
        } else {
            self.add_continuation(number, line);
        }
    }

    /// Adds a line that belongs to the log only if a later entry follows it.
    fn add_continuation(&mut self, number: u64, line: &[u8]) {
        let Some(log) = &mut self.open_log else { return };
        if !log.may_continue {
            log.stray_line.get_or_insert(number);
        } else if line.trim_ascii_end().ends_with(b" **") {
            // RocksDB's statistics end with a title, and can be the last entry of a log.
            self.extend_to(number);
        }
    }

    fn extend_to(&mut self, last_line: u64) {
        let Some(log) = &self.open_log else { return };
        let span = LogSpan { first_line: log.first_line, last_line, stray_line: log.stray_line };
        match self.spans.last_mut() {
            Some(last_span) if last_span.first_line == span.first_line => *last_span = span,
            _ => self.spans.push(span),
        }
    }

    pub(in crate::input) fn containing(&self, line: u64) -> Option<&LogSpan> {
        let index = self.spans.partition_point(|span| span.last_line < line);
        self.spans.get(index).filter(|span| span.first_line <= line)
    }
}
