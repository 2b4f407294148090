//! Records which lines of a text the parsers used, and finds a later status that they could not parse.

use std::collections::BTreeMap;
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
    /// It is truncated.
    Rejected,
}

/// Returns the last line of the newest status that was parsed.
pub(super) fn last_status_line(outputs: &[(OutputSpan, OutputUse)]) -> Option<u32> {
    let statuses = outputs.iter().filter(|(_, output_use)| *output_use == OutputUse::Status);
    statuses.map(|(span, _)| span.last_line).max()
}

/// Returns the first line of a status that was not parsed, and that follows every status that was.
pub(super) fn find_damaged_status(text: &str, outputs: &[(OutputSpan, OutputUse)]) -> Option<u32> {
    let first_line = last_status_line(outputs).unwrap_or(1);

    let mut parsed_chars_by_line: BTreeMap<u32, usize> = BTreeMap::new();
    for (span, _) in outputs.iter().filter(|(_, output_use)| *output_use != OutputUse::Rejected) {
        for number in span.first_line.max(first_line)..=span.last_line {
            let chars = if number == span.last_line { span.last_line_chars } else { None };
            let parsed_chars = parsed_chars_by_line.entry(number).or_default();
            *parsed_chars = chars.unwrap_or(usize::MAX).max(*parsed_chars);
        }
    }

    for (number, line) in (1..).zip(text.lines()).skip(first_line as usize - 1) {
        let parsed_chars = parsed_chars_by_line.get(&number).copied().unwrap_or_default();
        if let Some((offset, _)) = line.char_indices().nth(parsed_chars)
            && is_part_of_status(line[offset..].trim())
        {
            return Some(number);
        }
    }
    None
}

/// Whether the line belongs to `ceph status`, `ceph mon stat`, `quorum_status` or `mon_status`, and is not one of the
/// lines that follow the quorum.
fn is_part_of_status(line: &str) -> bool {
    const JSON_FIELDS: [&str; 6] =
        ["\"rank\":", "\"health\":", "\"election_epoch\":", "\"quorum\":", "\"quorum_names\":", "\"monmap\":"];
    let is_service_line = line.starts_with("mon: ") && line.contains(" daemon");
    line == "cluster:"
        || is_service_line
        || line.contains(" mons at")
        || JSON_FIELDS.iter().any(|field| line.contains(field))
}
