//! Recognizes a scenario whose line breaks an HTML formatter or minifier has removed.

use crate::scenario::format::text::{has_valid_syntax, is_continuation, statement_keyword};
use crate::scenario::syntax::characters::split_lines;

/// Enough for the shortest form of every statement.
const MAX_STATEMENT_WORDS: usize = 8;
const MAX_SEARCHED_WORDS: usize = 200;

/// Returns whether a line of `text` seems to contain several statements.
pub fn has_joined_lines(text: &str) -> bool {
    let is_single_line = split_lines(text.trim()).count() == 1;
    split_lines(text.trim()).any(|line| match statement_keyword(line) {
        // The line begins with a word that is not a keyword.
        Some("") => false,
        // A formatter wraps long text into several lines again. Check `monitors` in that case too, because it would
        // accept the extra words as names.
        keyword @ Some("monitors") => contains_statement(line, keyword),
        keyword => is_single_line && contains_statement(line, keyword),
    })
}

/// Whether another statement starts after the first word of `line`, whose own statement has `own_keyword`.
fn contains_statement(line: &str, own_keyword: Option<&str>) -> bool {
    let words: Vec<&str> = line.split_whitespace().take(MAX_SEARCHED_WORDS).collect();
    let comment_start = if own_keyword.is_some() { words.iter().position(|word| word.starts_with('#')) } else { None };

    (1..words.len()).any(|start| {
        let word = words[start];
        let is_other_keyword =
            statement_keyword(word) == Some(word) && !is_continuation(word) && own_keyword != Some(word);
        let is_in_comment = comment_start.is_some_and(|index| index < start);
        // These keywords are also common in a comment about the monitors.
        let is_prose = is_in_comment && ["cluster", "ranks", "tiebreaker"].contains(&word);
        is_other_keyword && !is_prose && starts_with_statement(&words[start..])
    })
}

fn starts_with_statement(words: &[&str]) -> bool {
    let max_len = words.len().min(MAX_STATEMENT_WORDS);
    (2..=max_len).any(|len| has_valid_syntax(&words[..len].join(" ")))
}
