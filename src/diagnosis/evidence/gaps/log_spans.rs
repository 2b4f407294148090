//! Tracks which lines of a file belong to a monitor's log, without keeping the lines.

use crate::evidence::logs::EntryKind;
use crate::evidence::logs::parse::origin::is_heading;

/// The least indentation with which the journal prints the further lines of an entry.
const JOURNAL_INDENT: &[u8] = b"                ";

/// Consecutive lines that begin and end with an entry of a monitor's log or of its unit's journal.
///
/// The lines in between can have any form, as in a crash report or RocksDB's statistics.
#[derive(Clone, Copy)]
pub(crate) struct LogSpan {
    pub(super) first_line: u64,
    pub(crate) last_line: u64,
    /// The first line that is neither a routine entry nor the continuation of one.
    pub(super) stray_line: Option<u64>,
    /// The first notable entry that no routine entry follows.
    pub(super) unsettled_line: Option<u64>,
}

/// The lines since the first log entry below the last shell command.
struct OpenLog {
    span: LogSpan,
    has_monitor_entry: bool,
    /// Whether the last entry can continue on the following lines.
    may_continue: bool,
}

#[derive(Default)]
pub(crate) struct LogSpans {
    spans: Vec<LogSpan>,
    open_log: Option<OpenLog>,
    /// Whether the file is named like a monitor's log, so that no entry has to show who wrote it.
    is_monitor_log: bool,
    /// Whether any line so far is text outside a log.
    has_other_text: bool,
    /// Whether the file has an entry of another daemon, with only log entries above it.
    pub(crate) has_other_daemon_entry: bool,
}

impl LogSpans {
    pub(crate) fn new(is_monitor_log: bool) -> Self {
        Self { is_monitor_log, ..Self::default() }
    }

    /// Adds a line. `kind` is `None` if it is not a log entry.
    pub(crate) fn add_line(&mut self, number: u64, line: &[u8], kind: Option<EntryKind>) {
        match kind {
            Some(kind) => self.add_entry(number, line, kind),
            None => self.add_text(number, line),
        }
    }

    fn add_entry(&mut self, number: u64, line: &[u8], kind: EntryKind) {
        let log = self.open_log.get_or_insert(OpenLog {
            span: LogSpan { first_line: number, last_line: number, stray_line: None, unsettled_line: None },
            has_monitor_entry: self.is_monitor_log,
            may_continue: false,
        });

        match kind {
            EntryKind::Routine | EntryKind::Multiline => {
                log.has_monitor_entry = true;
                log.may_continue = kind == EntryKind::Multiline;
                log.span.unsettled_line = None;
            }
            EntryKind::Shared if log.has_monitor_entry => {}
            EntryKind::Shared => return,
            // Under Docker, the journal has an entry of `bash` for each further line of a monitor's entry.
            EntryKind::Notable if log.may_continue && line.windows(5).any(|word| word == b"bash[") => {}
            EntryKind::Notable => {
                log.span.stray_line.get_or_insert(number);
                log.span.unsettled_line.get_or_insert(number);
            }
            EntryKind::OtherDaemon | EntryKind::Foreign => {
                self.has_other_daemon_entry |= kind == EntryKind::OtherDaemon && !self.has_other_text;
                self.open_log = None;
            }
        }
        self.extend_to(number);
    }

    /// Adds a line without a timestamp. Unless its form shows that it continues an entry, it belongs to the log only
    /// if another entry follows.
    fn add_text(&mut self, number: u64, line: &[u8]) {
        let text = line.trim_ascii();
        let Some(log) = &mut self.open_log else {
            self.has_other_text |= !text.is_empty();
            return;
        };
        // RocksDB's statistics end with a title.
        let is_continuation = log.may_continue && (line.starts_with(JOURNAL_INDENT) || text.ends_with(b" **"));

        if text.is_empty() {
            if self.spans.last().is_some_and(|span| span.last_line + 1 == number) {
                self.extend_to(number);
            }
        } else if is_heading(line) {
            self.open_log = None;
        } else if is_continuation {
            self.extend_to(number);
        } else if !log.may_continue {
            log.span.stray_line.get_or_insert(number);
        }
    }

    fn extend_to(&mut self, last_line: u64) {
        let Some(log) = &self.open_log else { return };
        let span = LogSpan { last_line, ..log.span };
        match self.spans.last_mut() {
            Some(last_span) if last_span.first_line == span.first_line => *last_span = span,
            _ => self.spans.push(span),
        }
    }

    pub(crate) fn containing(&self, line: u64) -> Option<&LogSpan> {
        let index = self.spans.partition_point(|span| span.last_line < line);
        self.spans.get(index).filter(|span| span.first_line <= line)
    }
}
