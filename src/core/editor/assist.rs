//! Syntax highlighting, completion and text edits.

use std::ops::Range;

use super::lines;
use crate::mon::Time;
use crate::scenario::Scenario;
use crate::scenario::format::text::outline::{TokenRole, completions, highlight_tokens};
use crate::scenario::format::text::statement_time;

/// Maximum length of a line that gets highlighting and completion.
const MAX_LINE_BYTES: usize = 8_000;

/// An edit that replaces a byte range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextEdit {
    pub range: Range<usize>,
    pub text: String,
    /// The byte range to select after the edit is applied.
    pub selection: Range<usize>,
}

impl TextEdit {
    /// Creates an edit that leaves the caret after the new text.
    pub fn new(range: Range<usize>, text: String) -> Self {
        let end = range.start + text.len();
        Self { range, text, selection: end..end }
    }

    /// The smallest single edit that turns `old` into `new`.
    pub fn between(old: &str, new: &str) -> Self {
        let matching_char_len = |(a, b): (char, char)| (a == b).then_some(a.len_utf8());
        let prefix_len: usize = old.chars().zip(new.chars()).map_while(matching_char_len).sum();
        let suffix_len: usize =
            old[prefix_len..].chars().rev().zip(new[prefix_len..].chars().rev()).map_while(matching_char_len).sum();
        Self::new(prefix_len..old.len() - suffix_len, new[prefix_len..new.len() - suffix_len].to_owned())
    }

    pub fn apply(&self, text: &str) -> String {
        [&text[..self.range.start], &self.text, &text[self.range.end..]].concat()
    }
}

/// Splits a whole line into byte ranges with their roles. Whitespace gets the role `Value`.
pub fn highlight(line: &str) -> Vec<(Range<usize>, TokenRole)> {
    let (mut parts, mut previous_end) = (Vec::new(), 0);
    for (range, role) in if line.len() > MAX_LINE_BYTES { Vec::new() } else { highlight_tokens(line) } {
        parts.push((std::mem::replace(&mut previous_end, range.end)..range.start, TokenRole::Value));
        parts.push((range, role));
    }
    parts.push((previous_end..line.len(), TokenRole::Value));
    parts.retain(|(range, _)| !range.is_empty());
    parts
}

/// The words that can replace the one being typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// The zero-based index of the line that contains the caret.
    pub line: usize,
    /// The byte range of the partly typed word.
    pub range: Range<usize>,
    pub words: Vec<String>,
}

impl Completion {
    /// Returns the completions at `caret`, or `None` if there are none or the word is already complete.
    pub fn at_caret(text: &str, caret: usize, scenario: &Scenario) -> Option<Self> {
        let (before_caret, after_caret) = text.split_at_checked(caret)?;
        let line = before_caret.rsplit('\n').next().filter(|line| line.len() <= MAX_LINE_BYTES)?;
        let is_word_char = |c: char| !c.is_whitespace() && !"|>,".contains(c);
        let (preceding_text, prefix) = line.split_at(line.trim_end_matches(is_word_char).len());
        let mut words = completions(preceding_text, scenario);
        let is_word_complete = after_caret.starts_with(is_word_char) || words.iter().any(|word| word == prefix);
        // Also match after an underscore, so that `lease` finds `mon_lease`.
        let infix = format!("_{prefix}");
        words.retain(|word| word.starts_with(prefix) || prefix.len() > 1 && word.contains(&infix));
        words.sort_by_cached_key(|word| u64::from(!word.starts_with(prefix)));
        let (line, range) = (before_caret.matches('\n').count(), caret - prefix.len()..caret);
        (!is_word_complete && !words.is_empty()).then_some(Self { line, range, words })
    }
}

/// Parses the time from the line that contains the caret, such as `5s` in `at 5s kill a`.
pub fn time_at_caret(text: &str, caret: usize) -> Option<Time> {
    statement_time(lines::with_offsets(text).find(|(offset, line)| caret <= offset + line.len())?.1)
}
