//! Finds the lines beside status output that the scenario derived from it would lack.

use super::document::strip_formatting;
use super::prompt::strip_prompt;
use super::scenario_text::{first_statement_line, line_ranges, without_statements};
use crate::scenario::Scenario;
use crate::scenario::format::text::{ends_with_statement, is_mistaken_statement, is_statement, statement_keyword};
use crate::scenario::limits::DOCUMENT_MAX;
use crate::scenario::syntax::{DocError, Position};
use crate::status_import::Outputs;
use crate::text::{LocalizedText, phrase};

/// Lines with these words are Ceph's commands, or its output that no parser needs.
const CEPH_WORDS: [&str; 3] = ["ceph", "epoch", "monmap"];
/// The fields of `ceph mon dump` that are not on the lines of its monitors, and have no punctuation.
const DUMP_FIELDS: [&str; 6] =
    ["fsid", "created", "last_changed", "disallowed_leaders", "tiebreaker_mon", "stretch_mode_enabled"];
/// The length of a UUID, as which Ceph prints an fsid.
const UUID_LEN: usize = 36;

/// Returns an error if `text` has statements beside its `outputs`. `derived` is the scenario that those describe.
pub(super) fn statement_error(text: &str, outputs: &Outputs, derived: Option<&Scenario>) -> Option<DocError> {
    let output_line = outputs.first_line()?;
    let error_at = |line: u32, message: LocalizedText| DocError::new(Position { line, column: 1 }, message);

    let mut line = first_statement_line(text);
    // Markup must not hide a statement. Stripping it can move lines, so the original is searched first.
    if line.is_none() && text.len() <= DOCUMENT_MAX {
        line = first_statement_line(&strip_formatting(text));
    }
    if let Some(line) = line.or_else(|| first_intended_statement(text, outputs, derived?)) {
        return Some(error_at(line, phrase::DocBesideStatus.with("line", u64::from(output_line))));
    }

    let used_lines = outputs.used_lines();
    let (line, _) = (1..).zip(text.lines()).find(|(number, line)| used_lines.contains(number) && has_suffix(line))?;
    Some(error_at(line, phrase::DocAfterStatus.into()))
}

/// Returns the first line that is a statement only in this context, such as `kill a` if a monitor has that name.
fn first_intended_statement(text: &str, outputs: &Outputs, derived: &Scenario) -> Option<u32> {
    let has_dump = outputs.has_command("ceph mon dump") || outputs.has_command("monmaptool --print");
    let is_dump_field = |line: &str| match line.split_whitespace().take(3).collect::<Vec<_>>()[..] {
        ["fsid" | "min_mon_release", value] => value.len() < UUID_LEN,
        _ => false,
    };
    let is_intended = |line: &str| is_mistaken_statement(line, derived) || (!has_dump && is_dump_field(line));
    unused_lines(text, outputs).find(|(_, line)| is_intended(line)).map(|(number, _)| number)
}

/// Whether a statement follows the output in a line, as after appending to a file that lacks a final line break.
fn has_suffix(line: &str) -> bool {
    let line = without_statements(line);
    let after_json = line.rsplit_once('}').map(|(_, rest)| rest);
    after_json.is_some_and(is_statement) || ends_with_statement(&line)
}

/// Lists the lines that have the form of a statement, but could also be commands or remarks.
pub(super) fn ignored_lines_warning(text: &str, outputs: &Outputs) -> Option<LocalizedText> {
    let lines = unused_lines(text, outputs).filter(|(_, line)| resembles_statement(line));
    let numbers: Vec<usize> = lines.map(|(number, _)| number as usize).collect();
    Some(phrase::GivenBesideStatus.with("lines", line_ranges(&numbers)?))
}

/// Ceph indents its lines, or has punctuation in them that statements lack.
fn resembles_statement(line: &str) -> bool {
    let code = line.split(" #").next().unwrap_or(line);
    let has_keyword = statement_keyword(code).is_some_and(|keyword| !keyword.is_empty());
    (has_keyword || code.starts_with(|c: char| c.is_ascii_lowercase()))
        && !code.starts_with(char::is_whitespace)
        && code.chars().all(|c| c.is_alphanumeric() || " _.%+->".contains(c))
        && !DUMP_FIELDS.iter().any(|field| code.starts_with(field))
        && strip_prompt(line).is_none()
        && !CEPH_WORDS.iter().any(|word| code.contains(word))
}

fn unused_lines<'a>(text: &'a str, outputs: &Outputs) -> impl Iterator<Item = (u32, &'a str)> + use<'a> {
    let used_lines = outputs.used_lines();
    (1..).zip(text.lines()).filter(move |(number, _)| !used_lines.contains(number))
}
