//! A character cursor that tracks its line and column.

use super::error::Place;

#[derive(Clone, Debug)]
pub(crate) struct Cursor<'a> {
    pub(crate) rest: &'a str,
    pub(crate) place: Place,
}

impl<'a> Cursor<'a> {
    pub(crate) const fn new(text: &'a str) -> Self {
        Self { rest: text, place: Place { line: 1, column: 1 } }
    }

    pub(crate) fn peek(&self) -> Option<char> {
        self.rest.chars().next()
    }

    pub(crate) fn next(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.rest = &self.rest[c.len_utf8()..];
        if c == '\n' {
            self.place.line += 1;
            self.place.column = 1;
        } else {
            self.place.column += 1;
        }
        Some(c)
    }

    pub(crate) fn take(&mut self, wanted: char) -> bool {
        let is = self.peek() == Some(wanted);
        if is {
            self.next();
        }
        is
    }

    /// Consumes `expected` if the remaining text starts with it.
    pub(crate) fn take_str(&mut self, wanted: &str) -> bool {
        let is = self.rest.starts_with(wanted);
        if is {
            for _ in wanted.chars() {
                self.next();
            }
        }
        is
    }

    pub(crate) fn take_while(&mut self, passes: impl Fn(char) -> bool) -> &'a str {
        let before = self.rest;
        while self.peek().is_some_and(&passes) {
            self.next();
        }
        &before[..before.len() - self.rest.len()]
    }

    pub(crate) fn skip_blanks(&mut self) {
        self.take_while(char::is_whitespace);
    }
}
