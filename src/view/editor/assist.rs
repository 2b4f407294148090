//! Syntax highlighting, completion and text edits.

use std::ops::Range;

use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::format::text::outline::{TokenRole, completions, highlight_tokens};
use monscope_core::scenario::format::text::statement_time;

use super::lines;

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
        let prefix_len = common_prefix_len(old.chars(), new.chars());
        let suffix_len = common_prefix_len(old[prefix_len..].chars().rev(), new[prefix_len..].chars().rev());

        let new_text = &new[prefix_len..new.len() - suffix_len];
        Self::new(prefix_len..old.len() - suffix_len, new_text.to_owned())
    }

    pub fn apply(&self, text: &str) -> String {
        [&text[..self.range.start], &self.text, &text[self.range.end..]].concat()
    }
}

/// Returns the length in bytes of the characters with which both sequences begin.
fn common_prefix_len(first: impl Iterator<Item = char>, second: impl Iterator<Item = char>) -> usize {
    first.zip(second).take_while(|(a, b)| a == b).map(|(c, _)| c.len_utf8()).sum()
}

/// Splits a whole line into byte ranges with their roles. Whitespace gets the role `Value`.
pub fn highlight(line: &str) -> Vec<(Range<usize>, TokenRole)> {
    if line.len() > MAX_LINE_BYTES {
        return vec![(0..line.len(), TokenRole::Value)];
    }

    let mut parts = Vec::new();
    let mut previous_end = 0;
    for (range, role) in highlight_tokens(line) {
        parts.push((previous_end..range.start, TokenRole::Value));
        previous_end = range.end;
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
        let line = before_caret.rsplit('\n').next()?;
        if line.len() > MAX_LINE_BYTES {
            return None;
        }

        let is_word_char = |c: char| !c.is_whitespace() && !"|>,".contains(c);
        let (preceding_text, prefix) = line.split_at(line.trim_end_matches(is_word_char).len());
        let mut words = completions(preceding_text, scenario);
        let is_word_complete = after_caret.starts_with(is_word_char) || words.iter().any(|word| word == prefix);
        if is_word_complete {
            return None;
        }

        // Also match after an underscore, so that `lease` finds `mon_lease`.
        let infix = format!("_{prefix}");
        words.retain(|word| word.starts_with(prefix) || (prefix.len() > 1 && word.contains(&infix)));
        if words.is_empty() {
            return None;
        }

        words.sort_by_cached_key(|word| u64::from(!word.starts_with(prefix)));
        Some(Self { line: before_caret.matches('\n').count(), range: caret - prefix.len()..caret, words })
    }
}

/// Parses the time from the line that contains the caret, such as `5s` in `at 5s kill a`.
pub fn time_at_caret(text: &str, caret: usize) -> Option<Time> {
    let (_, line) = lines::with_offsets(text).find(|(offset, line)| caret <= offset + line.len())?;
    statement_time(line)
}
