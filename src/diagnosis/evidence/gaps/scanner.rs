//! Reads the lines that follow the newest status in a file, and lists those that are not routine output.

use monscope_core::status_import::excerpt::excerpt;
use monscope_core::status_import::observation::Source;
use monscope_core::status_import::{LineUse, is_part_of_status};

use super::log_spans::LogSpan;
use super::queries::{self, Query};
use super::quote::quotable_start;
use super::{Gap, GapKind, routine};
use crate::evidence::logs::parse::origin::{parse_command, unit_in_title};

/// Limits the memory for a file of unrelated text. A report names only the first gap that no finding explains.
const MAX_GAPS: usize = 200;
/// The indentation of an item of `ceph status`, and of a detail below its health check.
const INDENT: usize = 4;
/// The shortest line that a terminal or a mail program is assumed to have wrapped.
const MIN_WRAPPED_BYTES: usize = 60;

/// The output that the previous line was part of.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Context {
    /// The sections of `ceph status`.
    Status,
    /// A log file, or the output of a command that prints one. It can begin in the middle of an entry.
    WholeLog,
    /// `ceph health detail`, before its first check.
    Health,
    /// A health check with this indentation.
    HealthCheck(usize),
    /// `systemctl status`, which ends with lines of the unit's journal.
    Unit,
    Configuration,
    /// The list of commands that a release before Pacific prints for `connection scores dump`.
    Usage,
    None,
}

pub(crate) struct Scanner {
    file: usize,
    follows_status: bool,
    context: Context,
    gaps: Vec<Gap>,
    /// An unknown line that is a gap unless the current output continues below it.
    doubtful_line: Option<Gap>,
    /// Whether the next line may be the rest of the previous one.
    may_be_wrapped: bool,
    /// Whether `doubtful_line` is indented or wrapped like a part of a status, as a new kind of service would be.
    is_doubtful_line_inside: bool,
    /// A query that has printed nothing yet.
    unanswered_query: Option<Gap>,
    /// Whether the last command has printed anything.
    has_output: bool,
    /// Whether the file has a command, or any output that was recognized.
    pub(crate) has_known_line: bool,
}

impl Scanner {
    pub(crate) fn new(file: usize, follows_status: bool, is_log_file: bool) -> Self {
        let context = match (follows_status, is_log_file) {
            (true, _) => Context::Status,
            (false, true) => Context::WholeLog,
            (false, false) => Context::None,
        };
        Self {
            file,
            follows_status,
            context,
            gaps: Vec::new(),
            doubtful_line: None,
            may_be_wrapped: false,
            is_doubtful_line_inside: false,
            unanswered_query: None,
            has_output: follows_status,
            has_known_line: follows_status,
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        self.gaps.len() >= MAX_GAPS
    }

    pub(crate) fn add_log(&mut self, span: &LogSpan) {
        if self.context == Context::WholeLog {
            self.doubtful_line = None;
        }

        // A log that was printed whole can have any text. Lines that were pasted below a status can be from anywhere.
        let is_whole_log = matches!(self.context, Context::WholeLog | Context::Unit) || !self.follows_status;
        self.add_output(if self.context == Context::Unit { Context::Unit } else { Context::None });
        let stray_line = if is_whole_log { None } else { span.stray_line };
        if let Some(number) = stray_line.or(span.unsettled_line) {
            let kind = if span.unsettled_line == Some(number) { GapKind::LogEnd } else { GapKind::UnknownLine };
            self.gaps.push(self.gap(kind, number, ""));
        }
    }

    /// Adds the start of one of monscope's reports, whose lines are blank.
    pub(crate) fn add_report(&mut self, number: u64) {
        if self.follows_status {
            // A report is skipped up to the next prompt, so it could hide a line that follows the status.
            self.add_gap(GapKind::UnknownLine, number, "");
        } else if !self.has_known_line {
            // The file is monscope's own, with a greeting or an opening brace.
            self.doubtful_line = None;
            self.gaps.clear();
        }
    }

    /// Adds a line whose text was not kept: a log entry that is not a monitor's, or part of a long file.
    pub(crate) fn add_omitted_line(&mut self, number: u64) {
        self.add_gap(GapKind::UnknownLine, number, "");
    }

    pub(crate) fn add_line(&mut self, number: u64, line: &str, line_use: LineUse) {
        let line = line.trim_start_matches('>').trim_end();
        let text = routine::strip_code_delimiters(line.trim_start());
        let indent = line.len() - line.trim_start().len();

        if line_use == LineUse::Parsed && self.context != Context::Status {
            self.add_output(Context::None);
        }
        if is_part_of_status(text) {
            self.add_gap(GapKind::DamagedStatus, number, text);
        } else if line_use == LineUse::Rejected {
            self.add_gap(GapKind::UnknownLine, number, text);
        } else if !routine::is_punctuation(text) && !routine::is_banner(text) {
            self.add_text(number, text, indent);
        }
        self.may_be_wrapped = line.len() >= MIN_WRAPPED_BYTES || line.ends_with(',');
    }

    fn add_text(&mut self, number: u64, text: &str, indent: usize) {
        if let Some(command) = parse_command(text) {
            self.add_command(number, command);
        } else if text.starts_with("ceph ") && queries::parse(text).is_some() {
            self.add_command(number, text);
        } else if self.context == Context::Status && routine::is_status_line(text) {
            // The title of a progress bar can be any text.
            if !self.is_doubtful_line_inside && !routine::is_progress_bar(text) {
                self.gaps.extend(self.doubtful_line.take());
            }
            self.doubtful_line = None;
        } else if let Some(context) = self.parse_output(text, indent) {
            self.add_output(context);
        } else if routine::is_exit_status(text) && self.has_output {
            // The output above says why the command failed.
            self.begin(Context::None);
        } else {
            self.add_unknown_line(number, text, indent);
        }
    }

    /// If the line is routine output, returns the context for the next line.
    fn parse_output(&self, text: &str, indent: usize) -> Option<Context> {
        let is_in_health = matches!(self.context, Context::Health | Context::HealthCheck(_));
        let is_continuation = match self.context {
            Context::HealthCheck(check_indent) => routine::is_health_detail(text, indent >= check_indent + INDENT),
            Context::Unit => routine::is_unit_property(text),
            Context::Configuration => text.contains(" = "),
            _ => false,
        };

        if routine::is_overall_health(text) {
            Some(if text.ends_with("HEALTH_OK") { Context::None } else { Context::Health })
        } else if routine::is_health_check(text, is_in_health) {
            Some(Context::HealthCheck(indent))
        } else if is_continuation {
            Some(self.context)
        } else if unit_in_title(text).is_some() {
            Some(Context::Unit)
        } else if routine::is_config_heading(text) {
            Some(Context::Configuration)
        } else if text.starts_with("no valid command found") {
            Some(Context::Usage)
        } else if routine::is_listing(text) || routine::is_harmless_result(text) {
            Some(Context::None)
        } else {
            None
        }
    }

    fn add_output(&mut self, context: Context) {
        self.begin(context);
        self.answer_query();
        self.has_known_line = true;
    }

    fn answer_query(&mut self) {
        self.unanswered_query = None;
        self.has_output = true;
    }

    fn add_command(&mut self, number: u64, command: &str) {
        self.begin(Context::None);
        self.gaps.extend(self.unanswered_query.take());
        self.has_output = false;
        self.has_known_line = true;

        match queries::parse(command) {
            Some(Query::Status) => self.unanswered_query = Some(self.gap(GapKind::UnansweredQuery, number, command)),
            Some(Query::File) => self.context = Context::WholeLog,
            None if command.is_empty() => {}
            None => self.gaps.push(self.gap(GapKind::UnknownLine, number, command)),
        }
    }

    fn add_unknown_line(&mut self, number: u64, text: &str, indent: usize) {
        let gap = self.gap(GapKind::UnknownLine, number, text);
        match self.context {
            Context::Usage if text == "admin_socket: invalid command" => {
                self.doubtful_line = None;
                self.begin(Context::None);
            }
            Context::WholeLog | Context::Usage => {
                self.doubtful_line.get_or_insert(gap);
                self.answer_query();
            }
            Context::Status => {
                if !self.is_doubtful_line_inside {
                    self.gaps.extend(self.doubtful_line.take());
                }
                self.doubtful_line.get_or_insert(gap);
                self.is_doubtful_line_inside = indent >= INDENT || self.may_be_wrapped;
            }
            _ => self.add_gap(GapKind::UnknownLine, number, text),
        }
    }

    fn add_gap(&mut self, kind: GapKind, number: u64, text: &str) {
        // The rest of `systemctl status` has the same form for a unit that has failed.
        if self.context != Context::Unit {
            self.begin(Context::None);
        }
        self.answer_query();
        self.gaps.push(self.gap(kind, number, text));
    }

    /// Ends the current output.
    fn begin(&mut self, context: Context) {
        self.gaps.extend(self.doubtful_line.take());
        self.context = context;
    }

    fn gap(&self, kind: GapKind, line: u64, text: &str) -> Gap {
        Gap { kind, source: Source { file: self.file, line, text: excerpt(&quotable_start(text)), summary: "" } }
    }

    pub(crate) fn finish(mut self) -> Vec<Gap> {
        self.begin(Context::None);
        self.gaps.extend(self.unanswered_query);
        self.gaps
    }
}
