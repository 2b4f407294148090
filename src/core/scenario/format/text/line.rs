//! The parser's position in one line of the text format.
//!
//! Tokens are read on demand, because their extent depends on the grammar: `1,5` is one number but two ranks, and `a-b`
//! is a name or a link.

use super::token::{Token, TokenKind, is_separator};
use crate::scenario::format::keywords::{NEWER_CONDITIONS, strip_mon_prefix};
use crate::scenario::syntax::characters::{is_blank, to_plain};
use crate::scenario::syntax::{Cursor, DocError, Position, Value, quoted};
use crate::text::{LocalizedText, Phrase, phrase};

/// The token that the parser expects at a position in a line.
#[derive(Clone, Copy)]
pub(super) enum ExpectedToken {
    Literal(&'static str),
    /// Any word of a category, such as a monitor or an action. The phrase is the category's name in error messages.
    Word(Phrase),
}

/// What the parser did in a line, for the editor's highlighting and completion.
#[derive(Default)]
pub(super) struct Recording<'a> {
    pub(crate) tokens: Vec<Token<'a>>,
    /// What the parser tried at each token index.
    pub(crate) expected: Vec<(usize, ExpectedToken)>,
}

pub(crate) struct Line<'a> {
    /// At the next token, a comment or the end of the line.
    pub(super) cursor: Cursor<'a>,
    next: Option<Token<'a>>,
    /// The first invalid quoted text. After it, only `"` opens a text, which keeps the parsing time linear.
    quote_error: Option<DocError>,
    /// The document's monitors, with any `mon.` prefix. A name wins over other readings of the same word.
    names: &'a [String],
    pub(super) recording: Option<Recording<'a>>,
}

impl<'a> Line<'a> {
    pub(super) fn new(text: &'a str, number: u32, names: &'a [String]) -> Self {
        let mut cursor = Cursor { rest: text, position: Position { line: number, column: 1 } };
        // Leading punctuation is not a separator: `; at 10s kill a` is probably meant as a comment.
        cursor.take_while(is_blank);
        let mut line = Self { cursor, next: None, quote_error: None, names, recording: None };
        line.next = line.read_token();
        line
    }

    /// Creates a line that is not part of a document.
    pub(super) fn detached(text: &'a str) -> Self {
        Self::new(text, 1, &[])
    }

    fn read_token(&mut self) -> Option<Token<'a>> {
        let first = self.cursor.peek()?;
        if to_plain(first) == '#' {
            return None;
        }

        if first == '"' || self.quote_error.is_none() {
            match Token::quoted(&self.cursor) {
                Some(Ok(token)) => return Some(token),
                Some(Err(error)) => self.quote_error = Some(error),
                None => {}
            }
        }
        // An invalid text that opens with `"` gives no token. With any other quote, it is read as words.
        if first == '"' {
            return None;
        }

        let mut token = Token::unquoted(&self.cursor);
        // Periods after a word are punctuation, unless they are part of a monitor's name.
        let word_len = token.text.trim_end_matches('.').len();
        if word_len > 0 && word_len < token.text.len() && !self.is_name(&token.text) {
            token.text.truncate(word_len);
        }
        Some(token)
    }

    /// Moves past `token`, which starts at the cursor, and past the separators after it.
    pub(super) fn consume(&mut self, token: Token<'a>) -> Token<'a> {
        self.cursor.eat_str(token.source);
        if let Some(recording) = &mut self.recording {
            recording.tokens.push(token.clone());
        }
        self.skip_separators();
        token
    }

    /// Moves to the next token. A period that is not part of a word also counts as a separator.
    fn skip_separators(&mut self) {
        self.cursor.take_while(is_separator);
        self.next = self.read_token();

        let is_at_lone_period = self.peek().is_some_and(|token| token.kind == TokenKind::Unquoted && token.text == ".");
        if is_at_lone_period {
            self.cursor.next();
            self.cursor.take_while(is_separator);
            self.next = self.read_token();
        }
    }

    /// Consumes the next `len` bytes as one token.
    pub(super) fn consume_bytes(&mut self, len: usize) -> Token<'a> {
        self.consume(Token::from_source(self.cursor.position, &self.cursor.rest[..len]))
    }

    pub(super) fn advance(&mut self) -> Option<Token<'a>> {
        let token = self.next.take()?;
        Some(self.consume(token))
    }

    /// Returns a copy for looking ahead.
    pub(super) fn fork(&self) -> Self {
        Self {
            cursor: self.cursor.clone(),
            next: self.next.clone(),
            quote_error: self.quote_error.clone(),
            names: self.names,
            recording: None,
        }
    }

    pub(super) fn record(&mut self, expected: ExpectedToken) {
        if let Some(recording) = &mut self.recording {
            recording.expected.push((recording.tokens.len(), expected));
        }
    }

    pub(super) fn is_name(&self, word: &str) -> bool {
        self.names.iter().any(|name| strip_mon_prefix(name) == strip_mon_prefix(word))
    }

    /// Returns the position of the next token or, if there is none, of the end of the line, after any comment.
    pub(crate) fn position(&self) -> Position {
        let comment_len = if self.at_end() { self.cursor.rest.chars().count() as u32 } else { 0 };
        Position { column: self.cursor.position.column + comment_len, ..self.cursor.position }
    }

    /// Returns the text from the next token to the end of the line.
    pub(crate) const fn rest(&self) -> &'a str {
        self.cursor.rest
    }

    /// Returns the text that was consumed since [`Self::rest`] returned `start`, without its final separators, and
    /// whether these include a `;`.
    pub(crate) fn text_since(&self, start: &'a str) -> (&'a str, bool) {
        let consumed = &start[..start.len() - self.cursor.rest.len()];
        let text = consumed.trim_end_matches(is_separator);
        let has_semicolon = consumed[text.len()..].chars().any(|c| to_plain(c) == ';');
        (text, has_semicolon)
    }

    pub(crate) const fn peek(&self) -> Option<&Token<'a>> {
        self.next.as_ref()
    }

    pub(crate) const fn at_end(&self) -> bool {
        self.next.is_none()
    }

    pub(crate) fn next_word(&mut self, expected: Phrase) -> Result<Token<'a>, DocError> {
        self.record(ExpectedToken::Word(expected));
        self.advance().ok_or_else(|| self.expected_error(expected))
    }

    /// Like [`Self::next_word`], but an unquoted word also ends at any of `delimiters`.
    pub(super) fn next_word_before(&mut self, delimiters: &str, expected: Phrase) -> Result<Token<'a>, DocError> {
        if let Some(token) = self.peek()
            && token.kind == TokenKind::Unquoted
            && let Some(len) = token.source.find(|c| delimiters.contains(to_plain(c)))
            && len > 0
        {
            self.record(ExpectedToken::Word(expected));
            return Ok(self.consume_bytes(len));
        }
        self.next_word(expected)
    }

    /// Consumes a word and an optional `:` or `=`, as in `seed: 42`.
    pub(crate) fn next_label(&mut self, expected: Phrase) -> Result<Token<'a>, DocError> {
        let token = self.next_word_before(":=", expected)?;
        if self.cursor.eat_plain(":") || self.cursor.eat_plain("=") {
            self.skip_separators();
        }
        Ok(token)
    }

    /// Whether the next token is one of `keywords`, and not a monitor whose name differs from it only in letter case.
    pub(crate) fn is_at(&self, keywords: &[&str]) -> bool {
        let word = self.peek().filter(|token| token.kind != TokenKind::Quoted).map_or("", |token| &token.text);
        keywords.iter().any(|keyword| *keyword == word || (keyword.eq_ignore_ascii_case(word) && !self.is_name(word)))
    }

    /// Consumes the next token if it is `literal`.
    pub(crate) fn eat(&mut self, literal: &'static str) -> bool {
        self.record(ExpectedToken::Literal(literal));
        self.eat_unrecorded(literal)
    }

    /// Like [`Self::eat`], but does not record `literal` as a candidate for editor completion.
    pub(crate) fn eat_unrecorded(&mut self, literal: &str) -> bool {
        if !self.is_at(&[literal]) {
            return false;
        }
        self.advance().is_some()
    }

    pub(crate) fn require(&mut self, literal: &'static str) -> Result<(), DocError> {
        if self.eat(literal) { Ok(()) } else { Err(self.expected_error(quoted(literal))) }
    }

    pub(crate) fn require_end(&self) -> Result<(), DocError> {
        let is_end = self.cursor.peek().is_none_or(|c| to_plain(c) == '#');
        if is_end { Ok(()) } else { Err(self.expected_error(phrase::DocLineEnd)) }
    }

    /// Returns an error saying that `label` was expected at the current position.
    pub(crate) fn expected_error(&self, label: impl Into<LocalizedText>) -> DocError {
        // If an invalid quoted text is still ahead, report that instead.
        if let Some(error) = &self.quote_error
            && error.column >= self.cursor.position.column
        {
            return error.clone();
        }
        match self.peek() {
            Some(token) => token.expected_error(label),
            None => DocError::expected(self.position(), phrase::DocLineEnd, label),
        }
    }

    /// Parses zero or more items, up to an operator or one of `stop_words`.
    pub(crate) fn parse_list(
        &mut self,
        stop_words: &[&str],
        parse_item: fn(&mut Self) -> Result<Value, DocError>,
    ) -> Result<Vec<Value>, DocError> {
        let mut items = Vec::new();
        while let Some(token) = self.peek() {
            // The printer writes `mon.serving`, so a plain `serving` in the `monitors` line predates that keyword.
            let is_old_name = NEWER_CONDITIONS.contains(&token.text.as_str()) && self.names.contains(&token.text);
            if token.kind == TokenKind::Operator || (self.is_at(stop_words) && !is_old_name) {
                break;
            }
            items.push(parse_item(self)?);
        }
        Ok(items)
    }
}
