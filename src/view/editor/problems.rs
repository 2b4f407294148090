//! Errors as the editor shows them: what to underline, and how to fix it.

use std::ops::Range;

use monscope_core::input::statements_beside_status;
use monscope_core::scenario::format::text::outline::{TokenRole, highlight_tokens};
use monscope_core::scenario::format::text::{has_valid_syntax, quote, statement_keyword};
use monscope_core::scenario::mistakes::AuthorMistake;
use monscope_core::scenario::recovery::{PartialParse, parse_with_recovery};
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::{Arg, LocalizedText};

use super::assist::TextEdit;
use super::line_fixes;
use super::lines::{code_range, with_offsets};
use crate::phrase;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorProblem {
    /// The zero-based index of the line with the error. `None` if the error is about the whole text.
    pub line: Option<usize>,
    /// The bytes of the text to underline.
    pub range: Range<usize>,
    pub message: LocalizedText,
    pub fix: Option<TextEdit>,
}

/// Converts parse errors to problems. If the text has secret keys, `redacted_text` is a copy without them, which is
/// used to keep the keys out of the messages.
pub(super) fn collect(text: &str, partial_parse: &PartialParse, redacted_text: Option<&str>) -> Vec<EditorProblem> {
    // Only a JSON document gives a scenario without a syntax tree.
    if let Some(scenario) = &partial_parse.scenario
        && partial_parse.tree.is_none()
    {
        let conversion = TextEdit::new(0..text.len(), scenario.to_text_with_names());
        return vec![document_problem(phrase::EditorJson.into(), Some(conversion))];
    }

    let lines: Vec<_> = with_offsets(text).collect();
    let redacted_errors = redacted_text.map(|redacted_text| parse_with_recovery(redacted_text).errors);
    let mut problems = Vec::new();
    if !partial_parse.errors.is_empty()
        && let Some(error) = statements_beside_status(text)
    {
        problems.push(problem_from_error(&error, text, &lines));
    }
    for error in &partial_parse.errors {
        let mut problem = problem_from_error(error, text, &lines);
        // An error that is identical in the redacted text cannot contain a key.
        let may_quote_secret = redacted_errors.as_ref().is_some_and(|errors| !errors.contains(error));
        if may_quote_secret {
            problem.message = phrase::EditorSecret.into();
            problem.fix = None;
        }
        problems.push(problem);
    }
    problems
}

/// Converts a mistake in a valid line to a problem.
pub(super) fn from_mistake(mistake: &AuthorMistake, text: &str) -> EditorProblem {
    if let Some(correction) = &mistake.correction
        && let Some(problem) = line_fixes::to_problem(mistake, correction, text)
    {
        return problem;
    }
    problem_from_error(&mistake.to_error(), text, &Vec::from_iter(with_offsets(text)))
}

const fn document_problem(message: LocalizedText, fix: Option<TextEdit>) -> EditorProblem {
    EditorProblem { line: None, range: 0..0, message, fix }
}

fn problem_from_error(error: &DocError, text: &str, lines: &[(usize, &str)]) -> EditorProblem {
    let message = error.message.clone();
    let line_number = error.line as usize;
    if !(1..=lines.len()).contains(&line_number) {
        return problem_without_line(message, text);
    }

    let line_index = line_number - 1;
    let (line_offset, line) = lines[line_index];
    let word_range = word_at(line, error.column);
    let to_absolute = |range: Range<usize>| line_offset + range.start..line_offset + range.end;
    let fix = if message == phrase::DocNeedsModern.into() {
        Some(add_setting(text, "edition modern"))
    } else {
        suggest_replacement(&message, line, word_range.clone())
            .map(|(range, new_text)| TextEdit::new(to_absolute(range), new_text))
    };
    EditorProblem { line: Some(line_index), range: to_absolute(word_range), message, fix }
}

fn problem_without_line(message: LocalizedText, text: &str) -> EditorProblem {
    let lacks_monitors = message == phrase::DocEmpty.into() || message == phrase::DocMissing.with("name", "monitors");
    if lacks_monitors {
        document_problem(phrase::EditorNoMonitors.into(), Some(add_setting(text, "monitors 3")))
    } else {
        document_problem(message, None)
    }
}

/// Returns the byte range of the word at a one-based column, or of the last word if the column is past the end.
fn word_at(line: &str, column: u32) -> Range<usize> {
    let char_index = column.saturating_sub(1) as usize;
    let column_offset = line.char_indices().nth(char_index).map_or(line.len(), |(offset, _)| offset);

    let tokens = highlight_tokens(line);
    let word = tokens.into_iter().rfind(|(range, role)| range.start <= column_offset && *role != TokenRole::Comment);
    word.map_or(0..line.len(), |(range, _)| range)
}

/// Returns the parser's suggested replacement, or else a common correction that makes the line parse.
fn suggest_replacement(
    message: &LocalizedText,
    line: &str,
    word_range: Range<usize>,
) -> Option<(Range<usize>, String)> {
    let text_argument = |name| match message.value(name) {
        Some(Arg::Text(text)) => Some(text.clone()),
        _ => None,
    };

    if let Some(statement) = text_argument("statement") {
        return Some((code_range(line), statement));
    }
    if let Some(answers) = text_argument("marked_goal") {
        return Some((word_range.start..code_range(line).end, answers));
    }
    if let Some(answer) = text_argument("near_answer") {
        return Some((word_range, answer));
    }
    if let Some(typo) = text_argument("word")
        && let Some(suggestion) = text_argument("near")
    {
        let word = line[word_range.clone()].to_ascii_lowercase();
        let start = word_range.start + word.rfind(&typo.to_ascii_lowercase())?;
        return Some((start..start + typo.len(), suggestion));
    }

    let (range, new_text) = common_correction(line, word_range)?;
    let corrected_line = TextEdit::new(range.clone(), new_text.clone()).apply(line);
    let makes_line_valid = !has_valid_syntax(line) && has_valid_syntax(&corrected_line);
    makes_line_valid.then_some((range, new_text))
}

/// Returns a replacement that adds the unit to a bare number, or puts the text of a note in quotes.
fn common_correction(line: &str, word_range: Range<usize>) -> Option<(Range<usize>, String)> {
    let word = &line[word_range.clone()];
    if word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        let unit = likely_unit(word, &line[..word_range.start])?;
        return Some((word_range, format!("{word}{unit}")));
    }
    if statement_keyword(line) != Some("note") {
        return None;
    }

    // Treat `#` as a comment only if a space follows: in an unquoted note, `#1` is more likely part of the text.
    let code_end = code_range(line).end;
    let has_comment = line[code_end..].trim_start().starts_with("# ");
    let note_end = if has_comment { code_end } else { line.trim_end().len() };

    let note_range = word_range.start..note_end;
    let note = line.get(note_range.clone())?.trim_matches(['"', '\'', '“', '”']);
    Some((note_range, quote(note)))
}

/// Returns the unit of a bare number or range that follows `line_start`, or `None` if it could be either.
fn likely_unit(number: &str, line_start: &str) -> Option<&'static str> {
    let has_word = |keyword: &str| line_start.split_whitespace().any(|word| word.eq_ignore_ascii_case(keyword));
    // The page already has this parser. That of `f64` would add 13 kB.
    let values: Vec<f64> = number.split("..").filter_map(|value| serde_json::from_str(value).ok()).collect();
    let is_below = |limit: f64| values.iter().all(|value| *value < limit);

    if has_word("latency") {
        // `0.04` is probably seconds, and `0.5` could be either.
        let has_fraction = values.iter().any(|value| *value > 0.0 && *value < 1.0);
        return (!has_fraction).then_some("ms");
    }
    // Larger numbers are as likely to be milliseconds.
    let limit = if has_word("delay") || has_word("clock") { 20.0 } else { 1_000.0 };
    is_below(limit).then_some("s")
}

/// Returns an edit that replaces the line with the same keyword as `new_line`, or else adds `new_line` below the title.
pub(super) fn add_setting(text: &str, new_line: &str) -> TextEdit {
    let keyword = statement_keyword(new_line);
    if let Some((offset, line)) = with_offsets(text).find(|(_, line)| statement_keyword(line) == keyword) {
        let statement_range = code_range(line);
        return TextEdit::new(offset + statement_range.start..offset + statement_range.end, new_line.to_owned());
    }

    // An `in` line translates the title, and must stay directly below it.
    let is_body_line = |line| statement_keyword(line).is_some_and(|first_word| !["title", "in"].contains(&first_word));
    let first_body_line = with_offsets(text).find(|(_, line)| is_body_line(*line));
    let insert_offset = first_body_line.map_or(text.len(), |(offset, _)| offset);

    let is_line_start = insert_offset == 0 || text[..insert_offset].ends_with('\n');
    let line_break = if is_line_start { "" } else { "\n" };
    TextEdit::new(insert_offset..insert_offset, format!("{line_break}{new_line}\n"))
}
