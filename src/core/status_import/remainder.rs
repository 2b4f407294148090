//! Keeps the lines that follow the newest status in a text, and records which of them the parsers used.

use std::ops::Range;

use crate::scenario::syntax::Value;

/// The lines that a recognized output occupies.
pub(super) struct OutputSpan {
    pub(super) first_line: u32,
    pub(super) last_line: u32,
    /// The number of characters of the last line that belong to the output, or `None` if all do. A prompt can follow
    /// JSON on the same line.
    pub(super) last_line_chars: Option<usize>,
}

impl OutputSpan {
    pub(super) const fn of_lines(first_line: u32, last_line: u32) -> Self {
        Self { first_line, last_line, last_line_chars: None }
    }

    /// Returns the span of `output`, which begins at a 1-based line and column.
    pub(super) fn of_text(output: &str, line: u32, column: usize) -> Self {
        let last_line_chars = match output.rsplit_once('\n') {
            Some((_, last_line)) => last_line.chars().count(),
            None => column - 1 + output.chars().count(),
        };
        let last_line = line + output.matches('\n').count() as u32;
        Self { first_line: line, last_line, last_line_chars: Some(last_line_chars) }
    }

    pub(super) fn of_range(text: &str, range: Range<usize>) -> Self {
        let before = &text[..range.start];
        let line = before.matches('\n').count() as u32 + 1;
        let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
        Self::of_text(&text[range], line, column)
    }

    /// Returns the lines from the first to the last item of a value that has no closing bracket, as in YAML.
    pub(super) fn of_value(value: &Value) -> Self {
        let first_item = value.items().first().unwrap_or(value);
        Self::of_lines(first_item.at.line, last_line(value))
    }
}

fn last_line(value: &Value) -> u32 {
    let children = value.items().iter().chain(value.fields().iter().map(|field| &field.value));
    children.map(last_line).fold(value.at.line, u32::max)
}

/// What came of parsing an output. If several outputs share a span, the last variant among them applies.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OutputUse {
    Other,
    /// It shows the members of a quorum or the state of a monitor, as of the moment that it was printed.
    Status,
    /// It is truncated, or a part that could show a fault was not parsed.
    Rejected,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum LineUse {
    #[default]
    Unused,
    /// The line is part of an output that was parsed. Only the text after that output is kept.
    Parsed,
    /// The line begins an output that was rejected.
    Rejected,
}

pub struct Remainder {
    /// The last line of the newest status.
    pub status_line: Option<u32>,
    /// The lines from `status_line` on, or all lines if there is no status.
    lines: Vec<(String, LineUse)>,
}

impl Remainder {
    pub(super) fn new(text: &str, outputs: &[(OutputSpan, OutputUse)]) -> Self {
        let statuses = outputs.iter().filter(|(_, output_use)| *output_use == OutputUse::Status);
        let status_line = statuses.map(|(span, _)| span.last_line).max();
        let first_line = status_line.unwrap_or(1);

        // For each line, the number of characters that were parsed.
        let later_lines = text.lines().skip(first_line as usize - 1);
        let mut lines: Vec<(&str, LineUse, usize)> = later_lines.map(|line| (line, LineUse::Unused, 0)).collect();
        for (span, output_use) in outputs {
            for number in span.first_line.max(first_line)..=span.last_line {
                let Some((_, line_use, parsed_chars)) = lines.get_mut((number - first_line) as usize) else { break };
                if *output_use == OutputUse::Rejected {
                    *line_use = LineUse::Rejected;
                    break;
                }

                let chars = if number == span.last_line { span.last_line_chars } else { None };
                *line_use = LineUse::Parsed;
                *parsed_chars = chars.unwrap_or(usize::MAX).max(*parsed_chars);
            }
        }

        let keep_rest = |(line, line_use, parsed_chars): (&str, LineUse, usize)| {
            (line.chars().skip(parsed_chars).collect(), line_use)
        };
        Self { status_line, lines: lines.into_iter().map(keep_rest).collect() }
    }

    /// Puts back the lines of `original` that were changed in `parsed_text`, and that no parser used.
    pub(crate) fn restore_lines(&mut self, original: &str, parsed_text: &str) {
        let parsed_lines = parsed_text.lines().chain(std::iter::repeat(""));
        let line_pairs = original.lines().zip(parsed_lines).skip(self.status_line.unwrap_or(1) as usize - 1);
        for (index, (line, parsed_line)) in line_pairs.enumerate() {
            if index == self.lines.len() {
                self.lines.push((String::new(), LineUse::Unused));
            }
            if line != parsed_line
                && let (text, LineUse::Unused) = &mut self.lines[index]
            {
                line.clone_into(text);
            }
        }
    }

    /// Returns the text of a line that was not parsed. Blank lines at the end of the text may not have been kept.
    pub fn line(&self, number: u64) -> (&str, LineUse) {
        let index = number.checked_sub(self.status_line.unwrap_or(1).into());
        match index.and_then(|index| self.lines.get(index as usize)) {
            Some((text, line_use)) => (text, *line_use),
            None => ("", LineUse::Unused),
        }
    }

    pub fn has_line(&self, line: &str) -> bool {
        self.lines.iter().any(|(text, _)| text.trim() == line)
    }

    /// Returns the first line of a status that follows the newest one that was parsed.
    pub(super) fn damaged_status_line(&self) -> Option<u32> {
        let mut lines = (self.status_line?..).zip(&self.lines);
        lines.find(|(_, (text, _))| is_part_of_status(text.trim())).map(|(number, _)| number)
    }
}

/// Whether the line belongs to `ceph status`, `ceph mon stat`, `quorum_status` or `mon_status`, and is not one of the
/// lines that follow the quorum.
pub fn is_part_of_status(line: &str) -> bool {
    const JSON_FIELDS: [&str; 6] =
        ["\"rank\":", "\"health\":", "\"election_epoch\":", "\"quorum\":", "\"quorum_names\":", "\"monmap\":"];
    let is_service_line = line.starts_with("mon: ") && line.contains(" daemon");
    line == "cluster:"
        || is_service_line
        || line.contains(" mons at")
        || JSON_FIELDS.iter().any(|field| line.contains(field))
}
