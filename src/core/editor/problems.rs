//! Errors as the editor shows them: what to underline, and how to fix it.

use std::ops::Range;

use super::assist::TextEdit;
use super::lines::{code_range, with_offsets};
use crate::scenario::DocError;
use crate::scenario::format::text::outline::{TokenRole, highlight_tokens};
use crate::scenario::format::text::{has_valid_syntax, quote, statement_keyword};
use crate::scenario::recovery::{PartialParse, parse_with_recovery};
use crate::text::{Arg, Phrase, Said};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorProblem {
    /// The zero-based index of the line with the error. `None` if the error is about the whole text.
    pub line: Option<usize>,
    /// The bytes of the text to underline.
    pub range: Range<usize>,
    pub message: Said,
    pub fix: Option<TextEdit>,
}

/// Converts parse errors to problems. If the text has secret keys, `redacted_text` is a copy without them, which is
/// used to keep the keys out of the messages.
pub(super) fn collect(text: &str, partial_parse: &PartialParse, redacted_text: Option<&str>) -> Vec<EditorProblem> {
    if let Some(scenario) = partial_parse.scenario.as_ref().filter(|_| partial_parse.tree.is_none()) {
        return vec![document_problem(
            Phrase::EditorJson.into(),
            Some(TextEdit::new(0..text.len(), scenario.to_text_with_names())),
        )];
    }
    let lines: Vec<_> = with_offsets(text).collect();
    let redacted_errors = redacted_text.map(|redacted_text| parse_with_recovery(redacted_text).errors);
    let to_problem = |error: &DocError| {
        let mut problem = problem_from_error(error, text, &lines);
        if redacted_errors.as_ref().is_some_and(|errors| !errors.contains(error)) {
            (problem.message, problem.fix) = (Phrase::EditorSecret.into(), None);
        }
        problem
    };
    partial_parse.errors.iter().map(to_problem).collect()
}

const fn document_problem(message: Said, fix: Option<TextEdit>) -> EditorProblem {
    EditorProblem { line: None, range: 0..0, message, fix }
}

fn problem_from_error(error: &DocError, text: &str, lines: &[(usize, &str)]) -> EditorProblem {
    let message = error.said.clone();
    let line_index = (error.line as usize).checked_sub(1).filter(|line_index| *line_index < lines.len());
    let Some((line_offset, line)) = line_index.map(|line_index| lines[line_index]) else {
        if [Phrase::DocEmpty.into(), Phrase::DocMissing.with("name", "monitors")].contains(&message) {
            return document_problem(Phrase::EditorNoMonitors.into(), Some(add_setting(text, "monitors 3")));
        }
        return document_problem(message, None);
    };
    let word_range = word_at(line, error.column);
    let to_absolute = |range: Range<usize>| line_offset + range.start..line_offset + range.end;
    let fix = if message == Phrase::DocNeedsModern.into() {
        Some(add_setting(text, "edition modern"))
    } else {
        suggest_replacement(&message, line, word_range.clone())
            .map(|(range, new_text)| TextEdit::new(to_absolute(range), new_text))
    };
    EditorProblem { line: line_index, range: to_absolute(word_range), message, fix }
}

/// Returns the byte range of the word at a one-based column, or of the last word if the column is past the end.
fn word_at(line: &str, column: u32) -> Range<usize> {
    let start = line.char_indices().nth(column.saturating_sub(1) as usize).map_or(line.len(), |(offset, _)| offset);
    let word_range =
        highlight_tokens(line).into_iter().rfind(|(range, role)| range.start <= start && *role != TokenRole::Comment);
    word_range.map_or(0..line.len(), |(range, _)| range)
}

/// Returns the parser's suggested replacement, or else a common correction that makes the line parse.
fn suggest_replacement(message: &Said, line: &str, word_range: Range<usize>) -> Option<(Range<usize>, String)> {
    let text_argument = |name| if let Arg::Text(text) = message.value(name)? { Some(text.clone()) } else { None };
    let statement_range = code_range(line);
    if let Some(statement) = text_argument("statement") {
        return Some((statement_range, statement));
    }
    if let Some((typo, suggestion)) = text_argument("word").zip(text_argument("near")) {
        let start = word_range.start + line[word_range].to_ascii_lowercase().rfind(&typo.to_ascii_lowercase())?;
        return Some((start..start + typo.len(), suggestion));
    }
    // Treat `#` as a comment only if a space follows: in an unquoted note, `#1` is more likely part of the text.
    let content_end = if line[statement_range.end..].trim_start().starts_with("# ") {
        statement_range.end
    } else {
        line.trim_end().len()
    };
    let (token, rest_range) = (&line[word_range.clone()], word_range.start..content_end);
    let correction = if token.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        (word_range, format!("{token}s"))
    } else if statement_keyword(line) == Some("note") {
        (rest_range.clone(), quote(line.get(rest_range)?.trim_matches(['"', '\'', '“', '”'])))
    } else {
        return None;
    };
    let corrected_line = TextEdit::new(correction.0.clone(), correction.1.clone()).apply(line);
    (!has_valid_syntax(line) && has_valid_syntax(&corrected_line)).then_some(correction)
}

/// Returns an edit that replaces the line with the same keyword as `new_line`, or else adds `new_line` below the title.
fn add_setting(text: &str, new_line: &str) -> TextEdit {
    if let Some((offset, line)) =
        with_offsets(text).find(|(_, line)| statement_keyword(line) == statement_keyword(new_line))
    {
        let statement_range = code_range(line);
        return TextEdit::new(offset + statement_range.start..offset + statement_range.end, new_line.to_owned());
    }
    let is_body_line = |line| statement_keyword(line).is_some_and(|first_word| !["title", "in"].contains(&first_word));
    let insert_offset =
        with_offsets(text).find(|(_, line)| is_body_line(*line)).map_or(text.len(), |(offset, _)| offset);
    let line_break = if insert_offset == 0 || text[..insert_offset].ends_with('\n') { "" } else { "\n" };
    TextEdit::new(insert_offset..insert_offset, format!("{line_break}{new_line}\n"))
}
