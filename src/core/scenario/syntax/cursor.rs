//! A character cursor that tracks its line and column.

use super::characters::to_plain;
use super::error::Position;

#[derive(Clone, Debug)]
pub struct Cursor<'a> {
    /// The text that has not been consumed yet.
    pub(crate) rest: &'a str,
    pub(crate) position: Position,
}

impl<'a> Cursor<'a> {
    pub(crate) const fn new(text: &'a str) -> Self {
        Self { rest: text, position: Position { line: 1, column: 1 } }
    }

    pub(crate) fn peek(&self) -> Option<char> {
        self.rest.chars().next()
    }

    pub(crate) fn next(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.rest = &self.rest[c.len_utf8()..];
        if c == '\n' {
            self.position.line += 1;
            self.position.column = 1;
        } else {
            self.position.column += 1;
        }
        Some(c)
    }

    /// Consumes the next character if it is `expected`, and returns whether it was.
    pub(crate) fn eat(&mut self, expected: char) -> bool {
        let is_match = self.peek() == Some(expected);
        if is_match {
            self.next();
        }
        is_match
    }

    /// Consumes `expected` if the remaining text starts with it.
    pub(crate) fn eat_str(&mut self, expected: &str) -> bool {
        let is_match = self.rest.starts_with(expected);
        if is_match {
            for _ in expected.chars() {
                self.next();
            }
        }
        is_match
    }

    /// Like [`Self::eat_str`], but also accepts the full-width and typographic forms of the characters.
    pub(crate) fn eat_plain(&mut self, expected: &str) -> bool {
        let mut ahead = self.clone();
        for c in expected.chars() {
            if ahead.next().map(to_plain) != Some(c) {
                return false;
            }
        }
        *self = ahead;
        true
    }

    /// Returns the text consumed since `start`, an earlier copy of this cursor.
    pub(crate) fn since(&self, start: &Self) -> &'a str {
        &start.rest[..start.rest.len() - self.rest.len()]
    }

    pub(crate) fn take_while(&mut self, predicate: impl Fn(char) -> bool) -> &'a str {
        let initial_rest = self.rest;
        while self.peek().is_some_and(&predicate) {
            self.next();
        }
        &initial_rest[..initial_rest.len() - self.rest.len()]
    }

    pub(crate) fn skip_whitespace(&mut self) {
        self.take_while(char::is_whitespace);
    }
}
