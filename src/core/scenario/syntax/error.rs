//! Parse errors, with source positions and spelling suggestions.

use std::fmt;
use std::ops::Deref;

use crate::text::{Arg, Lang, Phrase, Said};

/// A position in a document, as a 1-based line and column. Line 0 marks a value that has no source text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    pub line: u32,
    pub column: u32,
}

impl Place {
    pub const NOWHERE: Self = Self { line: 0, column: 0 };
}

/// A parse error. `Display` gives the message, and it dereferences to a [`Mistake`] with the location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DocError(Box<Mistake>);

/// The location of a [`DocError`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The line, from 1; 0 if the error has no position.
    pub line: u32,
    /// The column in characters, from 1; 0 if the error has no position.
    pub column: u32,
    /// The JSON field, such as `script[3].mon`; empty for the text format.
    pub path: String,
    #[doc(hidden)]
    pub said: Said,
}

impl Deref for DocError {
    type Target = Mistake;

    fn deref(&self) -> &Mistake {
        &self.0
    }
}

#[doc(hidden)]
impl DocError {
    pub fn new(position: Place, message: impl Into<Said>) -> Self {
        Self(Box::new(Mistake {
            line: position.line,
            column: position.column,
            path: String::new(),
            said: message.into(),
        }))
    }

    pub fn expected(position: Place, found: impl Into<Said>, expected: impl Into<Said>) -> Self {
        Self::new(position, Phrase::DocExpected.with("expected", expected.into()).with("found", found.into()))
    }

    /// Creates the error for a word that is not one of `valid_words`. `kind` describes what was expected, such as "an
    /// action".
    pub fn unknown(position: Place, kind: impl Into<Said>, word: &str, valid_words: &[&str]) -> Self {
        let message = match closest_match(word, valid_words) {
            Some(candidate) => Phrase::DocUnknownNear.with("near", candidate),
            // Omit the valid choices if there are too many to read in one message.
            None if valid_words.is_empty() || valid_words.len() > 14 => Phrase::DocUnknown.into(),
            None => Phrase::DocUnknownAmong.with("known", valid_words.join(", ")),
        };
        Self::new(position, message.with("word", shorten(word)).with("kind", kind.into()))
    }

    pub fn at(mut self, position: Place) -> Self {
        self.0.line = position.line;
        self.0.column = position.column;
        self
    }

    pub fn with_path(mut self, path: String) -> Self {
        self.0.path = path;
        self
    }

    pub fn without_path(self) -> Self {
        self.with_path(String::new())
    }

    pub fn text(&self, lang: Lang) -> String {
        let message = self.said.text(lang);
        let line_and_column =
            Phrase::DocPlace.with("line", u64::from(self.line)).with("column", u64::from(self.column));
        let location: Arg = match (self.path.as_str(), self.line) {
            ("", 0) => return message,
            ("", _) => line_and_column.into(),
            (path, 0) => path.into(),
            (path, _) => Phrase::DocPath.with("path", path).with("place", line_and_column).into(),
        };
        Phrase::DocAt.with("place", location).with("what", message).text(lang)
    }
}

impl fmt::Display for DocError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::En))
    }
}

impl std::error::Error for DocError {}

pub(crate) fn quoted(word: &str) -> Said {
    Phrase::DocWord.with("word", shorten(word))
}

/// Truncates a long word with an ellipsis, for use in an error message.
pub(crate) fn shorten(word: &str) -> String {
    const MAX_CHARS: usize = 60;
    let mut excerpt: String = word.chars().take(MAX_CHARS).collect();
    if excerpt.len() < word.len() {
        excerpt.push('…');
    }
    excerpt
}

/// Returns the entry of `valid_words` that `word` is most likely a misspelling of.
pub(crate) fn closest_match<'a>(word: &str, valid_words: &[&'a str]) -> Option<&'a str> {
    let max_distance = match word.chars().count() {
        0 | 1 => return None,
        2..=4 => 1,
        5..=8 => 2,
        _ => 3,
    };
    let lowercase_word = word.to_ascii_lowercase();
    let edit_distance_to = |candidate: &&str| strsim::osa_distance(&lowercase_word, &candidate.to_ascii_lowercase());
    let closest_word = valid_words
        .iter()
        .filter(|candidate| candidate.len().abs_diff(word.len()) <= max_distance)
        .copied()
        .min_by_key(edit_distance_to);
    if let Some(closest_word) = closest_word.filter(|closest_word| edit_distance_to(closest_word) <= max_distance) {
        return Some(closest_word);
    }
    let is_prefix_match = |candidate: &&str| {
        candidate.len() > 2 && word.starts_with(*candidate) || word.len() > 2 && candidate.starts_with(word)
    };
    valid_words.iter().copied().find(is_prefix_match)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggests_closest_known_word() {
        let valid_words = ["monitors", "title", "kill", "heal"];
        assert_eq!(closest_match("monitor", &valid_words), Some("monitors"));
        assert_eq!(closest_match("Tilte", &valid_words), Some("title"));
        assert_eq!(closest_match("kil", &valid_words), Some("kill"));
        assert_eq!(closest_match("healing", &valid_words), Some("heal"));
        assert_eq!(closest_match("xyzzy", &valid_words), None);
        assert_eq!(closest_match("", &valid_words), None);
        assert_eq!(closest_match(&"k".repeat(500), &valid_words), None);
    }

    #[test]
    fn message_includes_available_position_and_path() {
        let position = Place { line: 4, column: 9 };
        let error = DocError::unknown(position, Phrase::DocAction, "kil", &["boot", "kill"]);
        assert_eq!(error.to_string(), "line 4, column 9: `kil` is not an action; did you mean `kill`?");
        let json_error = error.with_path("script[3].do".to_owned());
        assert_eq!(
            json_error.to_string(),
            "script[3].do (line 4, column 9): `kil` is not an action; did you mean `kill`?"
        );
        assert_eq!(
            json_error.at(Place::NOWHERE).to_string(),
            "script[3].do: `kil` is not an action; did you mean `kill`?"
        );
    }
}
