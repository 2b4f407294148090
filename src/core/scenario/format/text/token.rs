//! The tokens of the text format: words, operators and quoted text.

use crate::scenario::syntax::characters::{is_blank, plain_chars, to_plain};
use crate::scenario::syntax::{Cursor, Data, DocError, Number, Position, Value, quoted};
use crate::text::{LocalizedText, Phrase, phrase};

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
    /// One of `OPERATORS`, or `-`.
    Operator,
}

#[derive(Clone, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) position: Position,
    pub(crate) kind: TokenKind,
    /// A word in plain characters, or the content of a quoted text.
    pub(crate) text: String,
    /// The token as it was typed.
    pub(crate) source: &'a str,
}

impl<'a> Token<'a> {
    /// Reads the operator or word at `start`.
    pub(super) fn unquoted(start: &Cursor<'a>) -> Self {
        let mut cursor = start.clone();
        let is_operator = OPERATORS.iter().any(|operator| cursor.eat_plain(operator));
        if !is_operator {
            skip_word(&mut cursor);
        }
        Self::from_source(start.position, cursor.since(start))
    }

    pub(super) fn from_source(position: Position, source: &'a str) -> Self {
        let text: String = if source == "→" { "->".to_owned() } else { plain_chars(source).collect() };
        let is_operator = text == "-" || OPERATORS.contains(&text.as_str());
        let kind = if is_operator { TokenKind::Operator } else { TokenKind::Unquoted };
        Self { position, kind, text, source }
    }

    /// Reads the quoted text at `start`, with the escapes `\"`, `\\`, `\n` and `\t`. `None` if no quote begins there.
    pub(super) fn quoted(start: &Cursor<'a>) -> Option<Result<Self, DocError>> {
        let mut cursor = start.clone();
        let opening = cursor.next()?;
        let closings = closing_quotes(opening)?;

        let position = start.position;
        let text = if opening == '"' {
            take_strict_text(&mut cursor, position)
        } else {
            take_lenient_text(&mut cursor, closings, position)
        };
        Some(text.map(|text| Self { position, kind: TokenKind::Quoted, text, source: cursor.since(start) }))
    }

    /// The text to compare with keywords, which can have any letter case.
    pub(crate) fn keyword(&self) -> String {
        self.text.to_ascii_lowercase()
    }

    /// The text for an error message to quote.
    pub(crate) fn typed(&self) -> &str {
        if self.kind == TokenKind::Quoted { &self.text } else { self.source }
    }

    pub(crate) fn expected_error(&self, label: impl Into<LocalizedText>) -> DocError {
        DocError::expected(self.position, quoted(self.typed()), label)
    }

    pub(crate) fn unknown_error(&self, kind: Phrase, valid_words: &[&str]) -> DocError {
        DocError::unknown(self.position, kind, self.typed(), valid_words)
    }

    pub(crate) fn positioned_value(&self, data: Data) -> Value {
        Value::new(self.position, data).with_source_text(self.typed())
    }

    pub(crate) fn text_value(&self) -> Value {
        self.positioned_value(Data::Text(self.text.clone()))
    }

    /// Converts the token to a number, or else to a string.
    pub(crate) fn to_number_or_text(&self) -> Value {
        if self.kind == TokenKind::Unquoted
            && let Some(number) = Number::parse_typed(&self.text)
        {
            return self.positioned_value(Data::Number(number));
        }
        self.text_value()
    }
}

/// Moves to the end of a word, which has at least one character.
fn skip_word(cursor: &mut Cursor<'_>) {
    let start = cursor.clone();
    while let Some(previous) = cursor.next() {
        // A comma between digits may be a decimal comma. A list splits the word later.
        let is_in_number =
            cursor.since(&start).len() < MAX_NUMBER_BYTES && is_at_comma_between_digits(previous, cursor);
        if !is_in_number && is_word_end(cursor) {
            break;
        }
    }
}

fn is_at_comma_between_digits(previous: char, cursor: &Cursor<'_>) -> bool {
    let mut chars = cursor.rest.chars().map(to_plain);
    to_plain(previous).is_ascii_digit() && chars.next() == Some(',') && chars.next().is_some_and(|c| c.is_ascii_digit())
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

/// Consumes a text from after its opening `"`. Every backslash must begin an escape.
fn take_strict_text(cursor: &mut Cursor<'_>, start: Position) -> Result<String, DocError> {
    let mut text = String::new();
    loop {
        let position = cursor.position;
        match cursor.next() {
            None => return Err(DocError::new(start, phrase::DocOpenQuote)),
            Some('"') => return Ok(text),
            Some('\\') => match take_escape(cursor, "\"") {
                Some(escaped) => text.push(escaped),
                None => return Err(DocError::new(position, phrase::DocQuoteEscape)),
            },
            Some(c) => text.push(c),
        }
    }
}

/// Consumes a text from after any other opening quote. It can contain stray backslashes, apostrophes and inner
/// quotations.
fn take_lenient_text(cursor: &mut Cursor<'_>, closings: &str, start: Position) -> Result<String, DocError> {
    let is_single_quoted = closings.contains('\'');
    let mut text = String::new();
    let mut is_in_inner_quote = false;
    while let Some(c) = cursor.next() {
        if c == '\\' {
            text.push(take_escape(cursor, closings).unwrap_or(c));
            continue;
        }

        if closings.contains(c) {
            let is_before_word = cursor.peek().is_some_and(char::is_alphanumeric);
            if is_in_inner_quote {
                is_in_inner_quote = false;
            } else if !is_before_word {
                // French typography puts spaces inside the quotes.
                return Ok(text.trim().to_owned());
            } else if !is_single_quoted {
                // A single quote here is an apostrophe, as in `isn't`. Any other opens an inner quotation.
                is_in_inner_quote = true;
            }
        }
        text.push(c);
    }
    Err(DocError::new(start, phrase::DocOpenQuote))
}

/// Consumes the character after a backslash if the two form an escape, and returns the character that they represent.
fn take_escape(cursor: &mut Cursor<'_>, closings: &str) -> Option<char> {
    let escaped = match cursor.peek()? {
        'n' => '\n',
        't' => '\t',
        '\\' => '\\',
        quote if closings.contains(quote) => quote,
        _ => return None,
    };
    cursor.next();
    Some(escaped)
}

pub fn quote(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace('"', "\\\"");
    ["\"", &text.replace('\n', "\\n").replace('\t', "\\t"), "\""].concat()
}

/// Quotes a name that ends with a period, which would otherwise be read as punctuation.
pub fn quote_if_punctuated(name: &str) -> String {
    if name.ends_with('.') { quote(name) } else { name.to_owned() }
}
