//! Reads the lines that follow the newest status in a file, and lists those that are not routine output.

use super::log_spans::LogSpan;
use super::queries::{self, Query};
use super::{Gap, GapKind, routine};
use crate::input::excerpt::excerpt;
use crate::input::logs::parse::origin::unit_in_title;
use crate::input::logs::starts_with_timestamp;
use crate::input::observation::Source;
use crate::input::prompt::strip_prompt;
use crate::input::status::{LineUse, is_part_of_status};

/// Limits the memory for a file of unrelated text. A report names only the first gap that no finding explains.
const MAX_GAPS: usize = 200;

/// The output that the previous line was part of.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Context {
    /// The start of a file without a status. Text here introduces the output below it.
    FileStart,
    /// The sections of `ceph status`. An unknown line is part of them if a known one follows, as a new kind of service
    /// or the title of a progress bar is.
    Status,
    /// The output of a command that prints a file.
    PrintedFile,
    /// A health check with this indentation, below which its details are indented further.
    HealthCheck(usize),
    /// `systemctl status`, which ends with lines of the unit's journal.
    Unit,
    Configuration,
    /// The list of commands that a release before Pacific prints for `connection scores dump`.
    Usage,
    None,
}

pub(in crate::input) struct Scanner {
    file: usize,
    follows_status: bool,
    context: Context,
    gaps: Vec<Gap>,
    /// An unknown line that is a gap unless the current output continues below it.
    doubtful_line: Option<Gap>,
    /// A query that has printed nothing yet.
    unanswered_query: Option<Gap>,
    /// Whether the last command has printed anything.
    has_output: bool,
    /// Whether any line was recognized as output about a cluster.
    pub(in crate::input) has_known_output: bool,
}

impl Scanner {
    pub(in crate::input) fn new(file: usize, follows_status: bool) -> Self {
        Self {
            file,
            follows_status,
            context: if follows_status { Context::Status } else { Context::FileStart },
            gaps: Vec::new(),
            doubtful_line: None,
            unanswered_query: None,
            has_output: follows_status,
            has_known_output: follows_status,
        }
    }

    pub(in crate::input) fn is_full(&self) -> bool {
        self.gaps.len() >= MAX_GAPS
    }

    pub(in crate::input) fn add_log(&mut self, span: &LogSpan) {
        // A log that was printed whole can have any text. Lines that were pasted one by one can be from anywhere.
        let is_whole_log = matches!(self.context, Context::FileStart | Context::PrintedFile | Context::Unit);
        if is_whole_log {
            self.doubtful_line = None;
        }

        self.add_output(if self.context == Context::Unit { Context::Unit } else { Context::None });
        if !is_whole_log && let Some(number) = span.stray_line {
            self.gaps.push(self.gap(GapKind::UnknownLine, number, ""));
        }
    }

    /// Adds the start of one of monscope's reports, whose lines are blank.
    pub(in crate::input) fn add_report(&mut self, number: u64) {
        // A report is skipped up to the next prompt, so it could hide a line that follows the status.
        if self.follows_status {
            self.add_gap(GapKind::UnknownLine, number, "");
        } else if self.context == Context::FileStart {
            self.doubtful_line = None;
        }
    }

    /// Adds a line whose text was not kept: a log entry that is not a monitor's, or part of a long file.
    pub(in crate::input) fn add_omitted_line(&mut self, number: u64) {
        if self.context != Context::Unit {
            self.add_unknown_line(number, "");
        }
    }

    pub(in crate::input) fn add_line(&mut self, number: u64, line: &str, line_use: LineUse) {
        let line = line.trim_start_matches('>');
        let text = routine::strip_code_delimiters(line.trim());
        let indent = line.len() - line.trim_start().len();

        match line_use {
            LineUse::Rejected if !is_part_of_status(text) => return self.add_gap(GapKind::UnknownLine, number, text),
            LineUse::Parsed if self.context != Context::Status => self.add_output(Context::None),
            _ => {}
        }
        if routine::is_punctuation(text) {
            return;
        }

        if routine::is_tool_notice(text) {
            self.answer_query();
        } else if is_part_of_status(text) {
            self.add_gap(GapKind::DamagedStatus, number, text);
        } else if let Some(command) = strip_prompt(text) {
            self.add_command(number, text, command);
        } else if let Some(context) = self.parse_output(text, indent) {
            self.add_output(context);
        } else if self.context == Context::Status && routine::is_status_line(text) {
            self.doubtful_line = None;
        } else if routine::is_exit_status(text) && self.has_output {
            // The output above says why the command failed.
            self.begin(Context::None);
        } else if queries::parse(text).is_some() {
            self.add_command(number, text, text);
        } else {
            self.add_unknown_line(number, text);
        }
    }

    /// If the line is routine output, returns the context for the next line.
    fn parse_output(&self, text: &str, indent: usize) -> Option<Context> {
        let is_continuation = match self.context {
            Context::HealthCheck(check_indent) => indent >= check_indent + 4 || routine::is_health_detail(text),
            Context::Unit => routine::is_unit_property(text) || starts_with_timestamp(text),
            Context::Configuration => text.contains(" = "),
            _ => false,
        };

        if routine::is_health_check(text) {
            Some(Context::HealthCheck(indent))
        } else if is_continuation {
            Some(self.context)
        } else if unit_in_title(text).is_some() {
            Some(Context::Unit)
        } else if routine::is_config_heading(text) {
            Some(Context::Configuration)
        } else if text.starts_with("no valid command found") {
            Some(Context::Usage)
        } else if routine::is_overall_health(text) || routine::is_listing(text) {
            Some(Context::None)
        } else {
            None
        }
    }

    fn add_output(&mut self, context: Context) {
        if self.context == Context::FileStart {
            self.doubtful_line = None;
        }
        self.begin(context);
        self.answer_query();
        self.has_known_output |= context != Context::Configuration;
    }

    fn answer_query(&mut self) {
        self.unanswered_query = None;
        self.has_output = true;
    }

    fn add_command(&mut self, number: u64, text: &str, command: &str) {
        if self.context == Context::FileStart && queries::parse(command).is_some() {
            self.doubtful_line = None;
        }
        self.begin(Context::None);
        self.gaps.extend(self.unanswered_query.take());
        self.has_output = false;

        match queries::parse(command) {
            Some(Query::Status) => self.unanswered_query = Some(self.gap(GapKind::UnansweredQuery, number, text)),
            Some(Query::File) => self.context = Context::PrintedFile,
            None if command.is_empty() => {}
            None => self.gaps.push(self.gap(GapKind::UnknownLine, number, text)),
        }
    }

    fn add_unknown_line(&mut self, number: u64, text: &str) {
        match self.context {
            Context::Usage if text == "admin_socket: invalid command" => {
                self.doubtful_line = None;
                self.begin(Context::None);
            }
            Context::FileStart | Context::Status | Context::PrintedFile | Context::Usage => {
                if self.doubtful_line.is_none() {
                    self.doubtful_line = Some(self.gap(GapKind::UnknownLine, number, text));
                }
                self.answer_query();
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
        Gap { kind, source: Source { file: self.file, line, text: excerpt(text), summary: "" } }
    }

    pub(in crate::input) fn finish(mut self) -> Vec<Gap> {
        self.begin(Context::None);
        self.gaps.extend(self.unanswered_query);
        self.gaps
    }
}
