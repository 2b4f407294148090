//! Tokenizes one line of the text format, and parses its tokens as typed values.

use crate::scenario::format::keywords::MESSAGE_ACTIONS;
use crate::scenario::syntax::error::quoted as quoted_word;
use crate::scenario::syntax::{Cursor, Data, DocError, Number, Place, Value, parse_time};
use crate::text::{Phrase, Said};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenKind {
    Unquoted,
    Quoted,
    /// One of `->`, `-`, `|`, `*`, `>=`, `<=` and `==`.
    Operator,
}

#[derive(Clone, Debug)]
pub struct Token {
    pub position: Place,
    pub end_column: u32,
    pub kind: TokenKind,
    pub text: String,
}

/// The token that the parser expects at a position in a line.
#[derive(Clone, Copy)]
pub(super) enum ExpectedToken {
    Literal(&'static str),
    /// Any word of a category, such as a monitor or an action. The phrase is the category's name in error messages.
    Word(Phrase),
}

/// A tokenized line, and the parser's position in it.
#[derive(Default)]
pub struct Line {
    tokens: Vec<Token>,
    next_index: usize,
    end_position: Place,
    /// Monitor names that are also keywords. A list treats these words as items, instead of ending at them.
    monitor_names: Vec<String>,
    /// The tokens that the parser tried at each token index, for the editor's highlighting and completion. `None`
    /// unless `with_recording` was called.
    expected_tokens: Option<Vec<(usize, ExpectedToken)>>,
}

const OPERATORS: &[&str] = &["->", ">=", "<=", "==", "|", "*"];

impl Line {
    /// Tokenizes the current line, and leaves the cursor at its end.
    pub fn tokenize(cursor: &mut Cursor<'_>) -> Result<Self, DocError> {
        let mut tokens = Vec::new();
        loop {
            cursor.take_while(|c| c != '\n' && c.is_whitespace());
            let position = cursor.position;
            let (kind, text) = match cursor.peek() {
                None | Some('\n') => break,
                Some('#') if starts_message_number(&tokens, cursor.rest) => {
                    cursor.eat('#');
                    let (kind, digits) = parse_unquoted_word(cursor);
                    (kind, ["#", digits.as_str()].concat())
                }
                Some('#') => {
                    cursor.take_while(|c| c != '\n');
                    break;
                }
                Some('"') => (TokenKind::Quoted, parse_quoted(cursor)?),
                Some(_) => match OPERATORS.iter().find(|operator| cursor.eat_str(operator)) {
                    Some(operator) => (TokenKind::Operator, (*operator).to_owned()),
                    None => parse_unquoted_word(cursor),
                },
            };
            tokens.push(Token { position, end_column: cursor.position.column, kind, text });
        }
        Ok(Self { tokens, end_position: cursor.position, ..Self::default() })
    }

    pub(super) fn with_recording(self) -> Self {
        Self { expected_tokens: Some(Vec::new()), ..self }
    }

    pub(super) fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    pub(super) fn expected_tokens_at(&self, index: usize) -> impl Iterator<Item = ExpectedToken> {
        let expected_tokens = self.expected_tokens.as_deref().unwrap_or_default();
        expected_tokens[expected_tokens.partition_point(|(i, _)| *i < index)..]
            .iter()
            .take_while(move |(i, _)| *i == index)
            .map(|(_, expected)| *expected)
    }

    fn record_expected(&mut self, expected: ExpectedToken) {
        if let Some(expected_tokens) = &mut self.expected_tokens {
            expected_tokens.push((self.next_index, expected));
        }
    }

    /// Makes lists treat these words as monitor names, even if they are also keywords.
    pub fn set_monitor_names(&mut self, names: Vec<String>) {
        self.monitor_names = names;
    }

    pub fn position(&self) -> Place {
        self.peek().map_or(self.end_position, |token| token.position)
    }

    pub fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.next_index)
    }

    pub fn is_second_token_operator(&self) -> bool {
        self.tokens.get(self.next_index + 1).is_some_and(|token| token.kind == TokenKind::Operator)
    }

    pub fn at_end(&self) -> bool {
        self.peek().is_none()
    }

    pub fn next_word(&mut self, expected: Phrase) -> Result<Token, DocError> {
        self.record_expected(ExpectedToken::Word(expected));
        self.advance().ok_or_else(|| self.expected_error(expected))
    }

    pub(super) fn advance(&mut self) -> Option<Token> {
        let token = self.peek().cloned()?;
        self.next_index += 1;
        Some(token)
    }

    /// Consumes the next token if it is `literal` and is not quoted.
    pub fn eat(&mut self, literal: &'static str) -> bool {
        self.record_expected(ExpectedToken::Literal(literal));
        self.eat_unrecorded(literal)
    }

    /// Like [`Self::eat`], but does not record `literal` as a candidate for editor completion.
    pub fn eat_unrecorded(&mut self, literal: &str) -> bool {
        let is_match = self.peek().is_some_and(|token| token.kind != TokenKind::Quoted && token.text == literal);
        self.next_index += usize::from(is_match);
        is_match
    }

    pub fn require(&mut self, literal: &'static str) -> Result<(), DocError> {
        if self.eat(literal) { Ok(()) } else { Err(self.expected_error(quoted_word(literal))) }
    }

    pub fn require_end(&self) -> Result<(), DocError> {
        if self.at_end() { Ok(()) } else { Err(self.expected_error(Phrase::DocLineEnd)) }
    }

    /// Returns an error saying that `label` was expected at the current position.
    pub fn expected_error(&self, label: impl Into<Said>) -> DocError {
        match self.peek() {
            Some(token) => token.expected_error(label),
            None => DocError::expected(self.end_position, Phrase::DocLineEnd, label),
        }
    }

    /// Parses a time into a value in milliseconds.
    pub fn parse_time(&mut self, label: Phrase) -> Result<Value, DocError> {
        let time = self.peek().and_then(|token| token.parse_time(&token.text, 0));
        let time = time.ok_or_else(|| self.expected_error(Phrase::DocTimeSuch.with("what", label)))?;
        self.next_index += 1;
        Ok(time)
    }

    /// Parses a time with an optional sign (`+8s`, `-200ms`) into a value in milliseconds.
    pub fn parse_offset(&mut self) -> Result<Value, DocError> {
        let token = self.next_word(Phrase::DocOffsetSuch)?;
        let micros = parse_time(token.text.strip_prefix(['+', '-']).unwrap_or(&token.text));
        let micros = micros.filter(|_| token.kind == TokenKind::Unquoted);
        let magnitude = Number::thousandths(micros.ok_or_else(|| token.expected_error(Phrase::DocOffsetSuch))?);
        let number = if token.text.starts_with('-') { magnitude.negated() } else { magnitude };
        Ok(token.positioned_value(Data::Number(number)).with_source_text(&token.text))
    }

    /// Parses a time range (`20ms..60ms`) or a single time into values in milliseconds.
    pub fn parse_time_range(&mut self, label: Phrase) -> Result<(Value, Option<Value>), DocError> {
        let range_error = || self.expected_error(Phrase::DocRangeSuch.with("what", label));
        let token = self.peek().ok_or_else(range_error)?;
        let parse_bound = |text: &str, offset: usize| {
            let position = token.position_at(offset);
            token.parse_time(text, offset).ok_or_else(|| range_error().at(position))
        };
        let bounds = match token.text.split_once("..") {
            Some((from, to)) => {
                let to = parse_bound(to, from.chars().count() + 2)?;
                (parse_bound(from, 0)?, Some(to))
            }
            None => (parse_bound(&token.text, 0)?, None),
        };
        self.next_index += 1;
        Ok(bounds)
    }

    /// Parses a monitor reference. An unquoted number is an initial rank, and anything else is a name.
    pub fn parse_mon(&mut self) -> Result<Value, DocError> {
        self.parse_mon_expecting(Phrase::DocMonSuch)
    }

    /// Like [`Self::parse_mon`], but error messages use `expected` to describe the valid input.
    pub fn parse_mon_expecting(&mut self, expected: Phrase) -> Result<Value, DocError> {
        let token = self.next_word(expected)?;
        match token.kind {
            TokenKind::Operator => Err(token.expected_error(expected)),
            TokenKind::Unquoted if Number::parse(&token.text).is_some() => Ok(token.to_scalar()),
            _ => Ok(token.text_value()),
        }
    }

    /// Parses zero or more items, up to an operator or one of `stop_words`.
    pub fn parse_list(
        &mut self,
        stop_words: &[&str],
        parse_item: fn(&mut Self) -> Result<Value, DocError>,
    ) -> Result<Vec<Value>, DocError> {
        let mut items = Vec::new();
        while let Some(token) = self.peek() {
            let is_stop_word = token.kind == TokenKind::Unquoted
                && stop_words.contains(&token.text.as_str())
                && !self.monitor_names.contains(&token.text);
            if token.kind == TokenKind::Operator || is_stop_word {
                break;
            }
            items.push(parse_item(self)?);
        }
        Ok(items)
    }

    /// Parses one or more monitors.
    pub fn parse_non_empty_mons(&mut self, stop_words: &[&str]) -> Result<Vec<Value>, DocError> {
        let mons = self.parse_list(stop_words, Self::parse_mon)?;
        if mons.is_empty() {
            return Err(self.expected_error(Phrase::DocMonSuch));
        }
        Ok(mons)
    }
}

impl Token {
    pub fn expected_error(&self, label: impl Into<Said>) -> DocError {
        DocError::expected(self.position, quoted_word(&self.text), label)
    }

    pub const fn positioned_value(&self, data: Data) -> Value {
        Value::new(self.position, data)
    }

    pub fn text_value(&self) -> Value {
        self.positioned_value(Data::Text(self.text.clone()))
    }

    /// Converts the token to a number, a boolean or a string.
    pub fn to_scalar(&self) -> Value {
        let data = match (self.kind, self.text.as_str()) {
            (TokenKind::Unquoted, "true") => Data::Bool(true),
            (TokenKind::Unquoted, "false") => Data::Bool(false),
            (TokenKind::Unquoted, text) => {
                Number::parse(text).map_or_else(|| Data::Text(text.to_owned()), Data::Number)
            }
            (_, text) => Data::Text(text.to_owned()),
        };
        self.positioned_value(data)
    }

    /// Parses `part`, which starts `offset` characters into the token, as a time.
    fn parse_time(&self, part: &str, offset: usize) -> Option<Value> {
        let micros = parse_time(part).filter(|_| self.kind == TokenKind::Unquoted)?;
        Some(Value::new(self.position_at(offset), Data::Number(Number::thousandths(micros))).with_source_text(part))
    }

    const fn position_at(&self, offset: usize) -> Place {
        Place { line: self.position.line, column: self.position.column + offset as u32 }
    }
}

/// Returns whether the `#` at the start of `rest` begins a message number (`drop propose 2 -> 4 #3`), not a comment.
fn starts_message_number(tokens: &[Token], rest: &str) -> bool {
    let [.., verb, _, _, arrow, _] = tokens else {
        return false;
    };
    MESSAGE_ACTIONS.contains(&verb.text.as_str())
        && arrow.text == "->"
        && rest[1..].starts_with(|c: char| c.is_ascii_digit())
}

/// Consumes an unquoted word, up to whitespace, a quote, a comment or an operator.
fn parse_unquoted_word(cursor: &mut Cursor<'_>) -> (TokenKind, String) {
    let mut text = String::new();
    while let Some(c) = cursor.peek() {
        let is_at_operator = OPERATORS.iter().any(|operator| cursor.rest.starts_with(operator));
        if c.is_whitespace() || matches!(c, '"' | '#') || is_at_operator {
            break;
        }
        text.push(c);
        cursor.next();
    }
    let kind = if text == "-" { TokenKind::Operator } else { TokenKind::Unquoted };
    (kind, text)
}

/// Parses a quoted string with the escapes `\"`, `\\`, `\n` and `\t`.
pub fn parse_quoted(cursor: &mut Cursor<'_>) -> Result<String, DocError> {
    let start = cursor.position;
    let mut text = String::new();
    cursor.next();
    loop {
        text.push_str(cursor.take_while(|c| !matches!(c, '"' | '\\' | '\n')));
        let position = cursor.position;
        match cursor.next() {
            Some('"') => return Ok(text),
            Some('\\') => match cursor.next() {
                Some(c @ ('"' | '\\')) => text.push(c),
                Some('n') => text.push('\n'),
                Some('t') => text.push('\t'),
                _ => return Err(DocError::new(position, Phrase::DocQuoteEscape)),
            },
            _ => return Err(DocError::new(start, Phrase::DocOpenQuote)),
        }
    }
}

pub fn quote(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace('"', "\\\"");
    ["\"", &text.replace('\n', "\\n").replace('\t', "\\t"), "\""].concat()
}
