//! The tokens of the text format: words, operators and quoted text.

use crate::scenario::syntax::characters::{is_blank, plain_chars, to_plain};
use crate::scenario::syntax::{Cursor, Data, DocError, Number, Place, Value, quoted};
use crate::text::{Phrase, Said};

pub(super) const OPERATORS: [&str; 7] = ["->", ">=", "<=", "==", "|", "*", "→"];

/// Bounds the time to split a list such as `0,1,2`, which is first read as one word.
const MAX_NUMBER_BYTES: usize = 64;

/// The characters that can open a text, and those that can then close it.
const QUOTES: [(&str, &str); 6] =
    [("\"", "\""), ("“”„＂", "”“＂\""), ("«»", "«»"), ("‹", "›"), ("'‘‚", "'’‘"), ("「", "」")];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenKind {
    Unquoted,
    Quoted,
    /// One of [`OPERATORS`], or `-`.
    Operator,
}

#[derive(Clone, Debug)]
pub struct Token<'a> {
    pub position: Place,
    pub kind: TokenKind,
    /// A word in plain characters, or the content of a quoted text.
    pub text: String,
    /// The token as it was typed.
    pub source: &'a str,
}

impl<'a> Token<'a> {
    /// Reads the operator or word at `start`.
    pub(super) fn unquoted(start: &Cursor<'a>) -> Self {
        let mut cursor = start.clone();
        let operator = OPERATORS.iter().find(|operator| cursor.eat_plain(operator));
        while operator.is_none()
            && let Some(previous) = cursor.next()
        {
            // A comma between digits may be a decimal comma. A list splits the word later.
            let mut chars = cursor.rest.chars().map(to_plain);
            let is_in_number = cursor.since(start).len() < MAX_NUMBER_BYTES
                && to_plain(previous).is_ascii_digit()
                && chars.next() == Some(',')
                && chars.next().is_some_and(|c| c.is_ascii_digit());
            if !is_in_number && is_word_end(&cursor) {
                break;
            }
        }
        Self::from_source(start.position, cursor.since(start))
    }

    pub(super) fn from_source(position: Place, source: &'a str) -> Self {
        let text: String = if source == "→" { "->".to_owned() } else { plain_chars(source).collect() };
        let is_operator = text == "-" || OPERATORS.contains(&text.as_str());
        Self { position, kind: if is_operator { TokenKind::Operator } else { TokenKind::Unquoted }, text, source }
    }

    /// Reads the quoted text at `start`, with the escapes `\"`, `\\`, `\n` and `\t`. `None` if no quote begins there.
    pub(super) fn quoted(start: &Cursor<'a>) -> Option<Result<Self, DocError>> {
        let mut cursor = start.clone();
        let opening = cursor.next()?;
        let text = take_quoted_text(&mut cursor, opening, closing_quotes(opening)?, start.position);
        Some(text.map(|text| Self {
            position: start.position,
            kind: TokenKind::Quoted,
            text,
            source: cursor.since(start),
        }))
    }

    /// The text to compare with keywords, which can have any letter case.
    pub fn keyword(&self) -> String {
        self.text.to_ascii_lowercase()
    }

    /// The text for an error message to quote.
    pub fn typed(&self) -> &str {
        if self.kind == TokenKind::Quoted { &self.text } else { self.source }
    }

    pub fn expected_error(&self, label: impl Into<Said>) -> DocError {
        DocError::expected(self.position, quoted(self.typed()), label)
    }

    pub fn unknown_error(&self, kind: Phrase, valid_words: &[&str]) -> DocError {
        DocError::unknown(self.position, kind, self.typed(), valid_words)
    }

    pub fn positioned_value(&self, data: Data) -> Value {
        Value::new(self.position, data).with_source_text(self.typed())
    }

    pub fn text_value(&self) -> Value {
        self.positioned_value(Data::Text(self.text.clone()))
    }

    /// Converts the token to a number, or else to a string.
    pub fn to_number_or_text(&self) -> Value {
        let number = Number::parse_typed(&self.text).filter(|_| self.kind == TokenKind::Unquoted);
        number.map_or_else(|| self.text_value(), |number| self.positioned_value(Data::Number(number)))
    }
}

/// Whether `c` only separates tokens.
pub(super) fn is_separator(c: char) -> bool {
    is_blank(c) || matches!(to_plain(c), ',' | ';')
}

pub(super) fn is_word_end(cursor: &Cursor<'_>) -> bool {
    let ends_word = |c: char| c.is_whitespace() || matches!(to_plain(c), ',' | ';' | '#' | '"' | '“' | '「');
    cursor.peek().is_none_or(ends_word) || OPERATORS.iter().any(|operator| cursor.clone().eat_plain(operator))
}

pub(super) fn closing_quotes(opening: char) -> Option<&'static str> {
    QUOTES.iter().find(|(openings, _)| openings.contains(opening)).map(|(_, closings)| *closings)
}

fn take_quoted_text(cursor: &mut Cursor<'_>, opening: char, closings: &str, start: Place) -> Result<String, DocError> {
    let (mut text, mut is_in_inner_quote) = (String::new(), false);
    loop {
        let position = cursor.position;
        let c = cursor.next().ok_or_else(|| DocError::new(start, Phrase::DocOpenQuote))?;
        let escaped = match cursor.peek().filter(|_| c == '\\') {
            Some('n') => Some('\n'),
            Some('t') => Some('\t'),
            next => next.filter(|next| *next == '\\' || closings.contains(*next)),
        };
        match c {
            _ if escaped.is_some() => _ = cursor.next(),
            '\\' if opening == '"' => return Err(DocError::new(position, Phrase::DocQuoteEscape)),
            '"' if opening == '"' => return Ok(text),
            _ if !closings.contains(c) => {}
            _ if is_in_inner_quote => is_in_inner_quote = false,
            // Before a letter, a quote is an apostrophe or opens an inner quotation.
            _ if cursor.peek().is_some_and(char::is_alphanumeric) => is_in_inner_quote = !closings.contains('\''),
            // French typography puts spaces inside the quotes.
            _ => return Ok(text.trim().to_owned()),
        }
        text.push(escaped.unwrap_or(c));
    }
}

pub fn quote(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace('"', "\\\"");
    ["\"", &text.replace('\n', "\\n").replace('\t', "\\t"), "\""].concat()
}

/// Quotes a name that ends with a period, which would otherwise be read as punctuation.
pub fn quote_if_punctuated(name: &str) -> String {
    if name.ends_with('.') { quote(name) } else { name.to_owned() }
}
