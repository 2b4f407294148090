//! Parse errors, with source positions and spelling suggestions.

use std::fmt;
use std::ops::Deref;

use super::spelling::intended_word;
use crate::text::{Arg, Lang, LocalizedText, passwords, phrase};

/// A position in a document, as a 1-based line and column. Line 0 marks a value that has no source text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub line: u32,
    pub column: u32,
}

impl Position {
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
    pub message: LocalizedText,
    /// The errors in later items of the same list. They spare the editor a pass over the text for each.
    later_errors: Vec<DocError>,
}

impl Deref for DocError {
    type Target = Mistake;

    fn deref(&self) -> &Mistake {
        &self.0
    }
}

#[doc(hidden)]
impl DocError {
    pub fn new(position: Position, message: impl Into<LocalizedText>) -> Self {
        Self(Box::new(Mistake {
            line: position.line,
            column: position.column,
            path: String::new(),
            message: message.into(),
            later_errors: Vec::new(),
        }))
    }

    /// Fails with the first of `errors`, if any. It carries the others.
    pub(crate) fn combine(errors: Vec<Self>) -> Result<(), Self> {
        let mut errors = errors.into_iter();
        let Some(mut first) = errors.next() else { return Ok(()) };
        first.0.later_errors.extend(errors);
        Err(first)
    }

    /// Removes and returns the errors that [`Self::combine`] has added.
    pub(crate) fn take_later_errors(&mut self) -> Vec<Self> {
        std::mem::take(&mut self.0.later_errors)
    }

    pub fn expected(position: Position, found: impl Into<LocalizedText>, expected: impl Into<LocalizedText>) -> Self {
        Self::new(position, phrase::DocExpected.with("expected", expected.into()).with("found", found.into()))
    }

    /// Creates the error for a word that is not one of `valid_words`. `kind` describes what was expected, such as "an
    /// action".
    pub fn unknown(position: Position, kind: impl Into<LocalizedText>, word: &str, valid_words: &[&str]) -> Self {
        let message = match intended_word(word, valid_words) {
            Some(candidate) => phrase::DocUnknownNear.with("near", candidate),
            // Omit the valid choices if there are too many to read in one message.
            None if valid_words.is_empty() || valid_words.len() > 14 => phrase::DocUnknown.into(),
            None => phrase::DocUnknownAmong.with("known", valid_words.join(", ")),
        };
        Self::new(position, message.with("word", shorten(word)).with("kind", kind.into()))
    }

    pub fn at(mut self, position: Position) -> Self {
        self.0.line = position.line;
        self.0.column = position.column;
        self
    }

    pub fn with_path(mut self, path: String) -> Self {
        self.0.path = path;
        self
    }

    pub(crate) fn without_path(self) -> Self {
        self.with_path(String::new())
    }

    pub fn text(&self, lang: Lang) -> String {
        let message = self.message.text(lang);
        let line_and_column =
            phrase::DocPlace.with("line", u64::from(self.line)).with("column", u64::from(self.column));
        let location: Arg = match (self.path.as_str(), self.line) {
            ("", 0) => return message,
            ("", _) => line_and_column.into(),
            (path, 0) => path.into(),
            (path, _) => phrase::DocPath.with("path", path).with("place", line_and_column).into(),
        };
        phrase::DocAt.with("place", location).with("what", message).text(lang)
    }
}

impl fmt::Display for DocError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::En))
    }
}

impl std::error::Error for DocError {}

pub fn quoted(word: &str) -> LocalizedText {
    phrase::DocWord.with("word", shorten(word))
}

/// Truncates a long word with an ellipsis, for use in an error message.
pub fn shorten(word: &str) -> String {
    let word = passwords::mask(word);
    const MAX_CHARS: usize = 60;
    let mut excerpt: String = word.chars().take(MAX_CHARS).collect();
    if excerpt.len() < word.len() {
        excerpt.push('…');
    }
    excerpt
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_includes_available_position_and_path() {
        let position = Position { line: 4, column: 9 };
        let error = DocError::unknown(position, phrase::DocAction, "kil", &["boot", "kill"]);
        assert_eq!(error.to_string(), "line 4, column 9: `kil` is not an action; did you mean `kill`?");
        let json_error = error.with_path("script[3].do".to_owned());
        assert_eq!(
            json_error.to_string(),
            "script[3].do (line 4, column 9): `kil` is not an action; did you mean `kill`?"
        );
        assert_eq!(
            json_error.at(Position::NOWHERE).to_string(),
            "script[3].do: `kil` is not an action; did you mean `kill`?"
        );
    }
}
