//! Records which files and lines were not read or understood.

use monscope_core::status_import::Remainder;
use monscope_core::text::Phrase;

use super::{Collector, OpenFile};
use crate::evidence::file_names;
use crate::evidence::gaps::{Gap, GapKind, Scanner};
use crate::files::Problem;

/// How much of a file's text, apart from its log entries, could be examined.
pub(super) enum FileText {
    /// The file is empty, a scenario or another daemon's log.
    Irrelevant,
    Unread,
    Parsed(Remainder),
}

impl Collector {
    /// Records the gaps of the file that is ending. `has_observations` is whether it is used as evidence.
    pub(super) fn add_gaps(
        &mut self,
        file: &OpenFile,
        text: &FileText,
        problem: Option<&Problem>,
        has_observations: bool,
    ) {
        let index = self.evidence.files.len() - 1;
        let path = &self.evidence.files[index];
        let is_image = matches!(problem, Some(Problem::Unsupported(message)) if message.contains(Phrase::GivenPicture));
        // Kubernetes prints the state of a pod in the same format as its configuration.
        let has_state = matches!(text, FileText::Parsed(remainder) if remainder.has_line("status:"));
        let is_evidence = has_observations || has_state || file.has_ceph_log;
        let is_irrelevant = !is_evidence && (file.is_run_output || file_names::is_irrelevant(path));
        if is_image || is_irrelevant || file.is_other_daemon_log {
            return;
        }

        match text {
            _ if problem.is_some() => self.add_unread_file(index),
            FileText::Unread => self.add_unread_file(index),
            FileText::Parsed(remainder) => self.add_unknown_lines(file, remainder, index),
            FileText::Irrelevant => {}
        }
    }

    pub(crate) fn add_unread_name(&mut self, name: &str) {
        if !file_names::is_irrelevant(name) && !file_names::is_other_daemon_log(name) {
            self.unread_names.push(name.to_owned());
            if let Some(copy) = &mut self.masked_copy {
                copy.begin_file(name);
                copy.set_problem(Some(&Problem::Unsupported(Phrase::InputUnread.into())));
            }
        }
    }

    /// Lists the files that could not be read after the others, whose indexes the log reader shares.
    pub(super) fn add_unread_names(&mut self) {
        for name in std::mem::take(&mut self.unread_names) {
            self.evidence.files.push(name);
            self.add_unread_file(self.evidence.files.len() - 1);
        }
    }

    fn add_unread_file(&mut self, index: usize) {
        self.evidence.gaps.push(Gap::in_file(GapKind::UnreadFile, index));
    }

    fn add_unknown_lines(&mut self, file: &OpenFile, remainder: &Remainder, index: usize) {
        let status_line = remainder.status_line.map(|line| file.status_text.file_line(line.into()));
        let is_log_file = file_names::parse(&self.evidence.files[index]).is_some_and(|hints| hints.is_log);
        let mut scanner = Scanner::new(index, status_line.is_some(), is_log_file);
        scan_lines(&mut scanner, file, remainder, status_line.unwrap_or(1));
        let is_other_daemon_log = file.log_spans.has_other_daemon_entry && file.is_log() && !scanner.has_known_line;
        if is_other_daemon_log {
            return;
        }

        let mut gaps = scanner.finish();
        let is_paste = file_names::is_paste(&self.evidence.files[index]);
        let follows_status = status_line.is_some() || (is_paste && self.has_status);
        if !follows_status {
            for gap in gaps.iter_mut().filter(|gap| gap.kind == GapKind::DamagedStatus) {
                gap.kind = GapKind::UnknownLine;
            }
        }
        if is_paste && status_line.is_some() {
            self.evidence.gaps.retain(|gap| !gap.is_closed_by_newer_status());
        }
        self.evidence.gaps.append(&mut gaps);
        self.has_status |= status_line.is_some();
    }
}

fn scan_lines(scanner: &mut Scanner, file: &OpenFile, remainder: &Remainder, first_line: u64) {
    let mut number = first_line;
    while number <= file.line_count && !scanner.is_full() {
        if file.report_filter.last_start_line == Some(number) {
            scanner.add_report(number);
        } else if let Some(span) = file.log_spans.containing(number) {
            scanner.add_log(span);
            number = span.last_line;
        } else if let Some(buffer_line) = file.status_text.buffer_line(number) {
            let (text, line_use) = remainder.line(buffer_line);
            scanner.add_line(number, file.comments.get(&number).map_or(text, String::as_str), line_use);
        } else {
            scanner.add_omitted_line(number);
        }
        number += 1;
    }
}
