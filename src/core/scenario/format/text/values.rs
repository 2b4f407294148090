//! Parses the values in a line: times, numbers, monitors, links and answers.

use super::line::{ExpectedToken, Line};
use super::token::{OPERATORS, Token, TokenKind, closing_quotes, is_separator, is_word_end};
use crate::scenario::syntax::characters::{is_invisible, plain_chars, to_plain};
use crate::scenario::syntax::{
    Cursor, Data, DocError, Number, Value, format_duration, has_ambiguous_comma, shorten, take_range_start, take_time,
};
use crate::text::{LocalizedText, Phrase, phrase};

impl<'a> Line<'a> {
    /// Parses a time into a value in milliseconds.
    pub(crate) fn parse_time(&mut self, label: Phrase) -> Result<Value, DocError> {
        self.take_time_at(self.cursor.clone()).ok_or_else(|| self.time_error(phrase::DocTimeSuch.with("what", label)))
    }

    /// Parses a time with an optional sign (`+8s`, `-200ms`) into a value in milliseconds.
    pub(crate) fn parse_offset(&mut self) -> Result<Value, DocError> {
        let start = self.cursor.clone();
        let mut cursor = start.clone();
        let is_negative = cursor.eat_plain("-");
        if !is_negative {
            cursor.eat_plain("+");
        }
        let sign = cursor.since(&start);

        let time = self.take_time_at(cursor).ok_or_else(|| self.time_error(phrase::DocOffsetSuch))?;
        let source = [sign, time.source_text()].concat();
        let data = match time.data {
            Data::Number(millis) if is_negative => Data::Number(millis.negated()),
            data => data,
        };
        Ok(Value::new(start.position, data).with_source_text(&source))
    }

    /// Parses a time range (`20ms..60ms`) or a single time into values in milliseconds.
    pub(crate) fn parse_time_range(&mut self, label: Phrase) -> Result<(Value, Option<Value>), DocError> {
        let expected = || phrase::DocRangeSuch.with("what", label);
        let start = self.cursor.clone();
        let mut cursor = start.clone();
        let Some((from_us, source)) = take_range_start(&mut cursor) else {
            let time = self.take_time_at(start).ok_or_else(|| self.time_error(expected()))?;
            return Ok((time, None));
        };

        let position = cursor.position;
        let to = self.take_time_at(cursor).ok_or_else(|| self.time_error(expected()).at(position))?;
        Ok((time_value(&start, from_us, source), Some(to)))
    }

    /// If a time begins at `start`, consumes the line up to its end, and a `.` or `:` after it.
    pub(super) fn take_time_at(&mut self, start: Cursor<'a>) -> Option<Value> {
        let mut cursor = start.clone();
        let micros = take_time(&mut cursor)?;
        let source = cursor.since(&start);

        cursor.eat_plain(".");
        // A colon ends the time even without a space after it, as in `at 12s:kill 0`.
        let has_colon = cursor.eat_plain(":");
        if !has_colon && !is_word_end(&cursor) {
            return None;
        }

        self.consume_bytes(cursor.since(&self.cursor).len());
        Some(time_value(&start, micros, source))
    }

    fn time_error(&self, expected: impl Into<LocalizedText>) -> DocError {
        match self.check_comma() {
            Err(error) => error,
            Ok(()) => self.expected_error(expected),
        }
    }

    /// Fails if the next word contains a number with an ambiguous comma, such as `12,000ms`.
    fn check_comma(&self) -> Result<(), DocError> {
        if let Some(token) = self.peek()
            && token.kind == TokenKind::Unquoted
            && token.text.split(|c: char| !c.is_ascii_digit() && c != ',').any(has_ambiguous_comma)
        {
            return Err(DocError::new(token.position, phrase::DocAmbiguousComma.with("word", shorten(token.source))));
        }
        Ok(())
    }

    /// Parses a number, a boolean or a string.
    pub(crate) fn parse_scalar(&mut self, expected: Phrase) -> Result<Value, DocError> {
        self.check_comma()?;
        let token = self.next_word(expected)?;
        if token.kind == TokenKind::Unquoted
            && let Ok(flag) = token.keyword().parse::<bool>()
        {
            return Ok(token.positioned_value(Data::Bool(flag)));
        }
        Ok(token.to_number_or_text())
    }

    /// Parses the number of a message, such as `#3`. Anywhere else, `#` begins a comment.
    pub(crate) fn parse_ordinal(&mut self) -> Result<Value, DocError> {
        let token = Token::unquoted(&self.cursor);
        let digits = token.text.strip_prefix('#').filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
        let Some(digits) = digits else {
            return Err(self.expected_error(phrase::DocOrdinalSuch));
        };
        let Some(number) = Number::parse(digits.trim_end_matches('.')) else {
            return Err(token.expected_error(phrase::DocOrdinalSuch));
        };

        let token = self.consume(token);
        Ok(Value::new(token.position, Data::Number(number)))
    }

    /// Parses a monitor reference. An unquoted number is an initial rank, and anything else is a name.
    pub(crate) fn parse_mon(&mut self) -> Result<Value, DocError> {
        self.parse_mon_expecting(phrase::DocMonSuch)
    }

    /// Like [`Self::parse_mon`], but error messages use `expected` to describe the valid input.
    pub(crate) fn parse_mon_expecting(&mut self, expected: Phrase) -> Result<Value, DocError> {
        let token = self.next_word_before(",", expected)?;
        if token.kind == TokenKind::Operator {
            Err(token.expected_error(expected))
        } else {
            Ok(token.to_number_or_text())
        }
    }

    /// Parses one or more monitors.
    pub(crate) fn parse_non_empty_mons(&mut self, stop_words: &[&str]) -> Result<Vec<Value>, DocError> {
        let mons = self.parse_list(stop_words, Self::parse_mon)?;
        if mons.is_empty() {
            return Err(self.expected_error(phrase::DocMonSuch));
        }
        Ok(mons)
    }

    /// Whether a link comes next, and not a value such as `20-60ms` or `1e-3`.
    pub(crate) fn is_at_link(&self) -> Result<bool, DocError> {
        let Some(token) = self.peek() else { return Ok(false) };
        if begins_with_ambiguous_link(self.cursor.rest) {
            let message = phrase::DocAmbiguousLink.with("word", shorten(self.cursor.rest));
            return Err(DocError::new(token.position, message));
        }

        let is_range = !self.is_name(&token.text) && take_range_start(&mut self.cursor.clone()).is_some();
        Ok(!is_range && (self.is_before_operator() || self.link_hyphen().is_some()))
    }

    /// Parses a link's first monitor and its operator. Also returns whether the link has both directions.
    pub(crate) fn parse_link_start(&mut self) -> Result<(Value, Value), DocError> {
        // Split a link that is one word, such as `a-b`. Before an operator, as in `a-b -> c`, the whole word is a name.
        if let Some((offset, hyphen)) = self.link_hyphen()
            && !self.is_before_operator()
        {
            self.record(ExpectedToken::Word(phrase::DocMonSuch));
            let from = self.consume_bytes(offset).to_number_or_text();
            let operator = self.consume_bytes(hyphen.len_utf8());
            return Ok((from, Value::new(operator.position, Data::Bool(true))));
        }

        let from = self.parse_mon()?;
        let position = self.position();
        let is_two_way = if self.eat("-") {
            true
        } else if self.eat("->") {
            false
        } else {
            return Err(self.expected_error(phrase::DocLinkSign));
        };
        Ok((from, Value::new(position, Data::Bool(is_two_way))))
    }

    /// Whether an operator follows the next token.
    fn is_before_operator(&self) -> bool {
        let mut ahead = self.fork();
        ahead.advance();
        ahead.peek().is_some_and(|token| token.kind == TokenKind::Operator)
    }

    /// Finds the hyphen that splits the next word into two monitors, as in `a-b` or `node-1-node-2`, if only one does.
    fn link_hyphen(&self) -> Option<(usize, char)> {
        const MAX_HYPHENS: usize = 64;
        let token = self.peek().filter(|token| token.kind == TokenKind::Unquoted)?;
        if self.is_name(&token.text) || Number::parse(&token.text).is_some() {
            return None;
        }

        let word = token.source;
        let hyphens = word.char_indices().filter(|(_, c)| to_plain(*c) == '-').take(MAX_HYPHENS);
        let mut splits = hyphens.filter(|&(offset, hyphen)| {
            self.can_be_link_end(&word[..offset]) && self.can_be_link_end(&word[offset + hyphen.len_utf8()..])
        });
        let first_split = splits.next()?;
        let is_ambiguous = splits.next().is_some();
        if is_ambiguous { None } else { Some(first_split) }
    }

    /// Whether the text on one side of a hyphen can be a monitor. If it has a hyphen itself, it must be a known name.
    fn can_be_link_end(&self, side: &str) -> bool {
        let side: String = plain_chars(side).collect();
        let is_simple_word = side.starts_with(|c| c != '.') && !side.contains('-');
        is_simple_word || self.is_name(side.trim_end_matches('.'))
    }

    /// Parses an answer to a question. An unquoted answer is text too, so it keeps its characters.
    pub(crate) fn parse_answer(&mut self, ends_at_comma: bool) -> Result<Value, DocError> {
        let Some(first) = self.peek().filter(|token| token.kind != TokenKind::Quoted) else {
            return Ok(self.next_word(phrase::DocAnswer)?.text_value());
        };
        // `→` and full-width characters are ordinary text in an answer.
        if first.kind == TokenKind::Operator && first.source.is_ascii() {
            return Err(first.expected_error(phrase::DocAnswer));
        }
        if let Some(time) = self.take_spaced_time_answer() {
            return Ok(time);
        }

        let token = self.consume_bytes(unquoted_answer_len(self.cursor.rest, ends_at_comma));
        let text = self.strip_period_after_monitor(token.source.trim_end_matches(is_separator));
        Ok(token.positioned_value(Data::Text(text.to_owned())))
    }

    /// Consumes an answer that is a time with a space before its unit.
    fn take_spaced_time_answer(&mut self) -> Option<Value> {
        let mut end = self.cursor.clone();
        let micros = take_time(&mut end)?;
        if !is_word_end(&end) {
            return None;
        }

        let source = end.since(&self.cursor);
        let (_, unit) = source.split_once(' ')?;
        // `10 s` is one answer, but `d`, `h` and `m` are also default names of monitors.
        let could_be_monitor = matches!(unit, "d" | "h" | "m") || self.is_name(unit);
        if could_be_monitor || !unit.chars().all(char::is_alphabetic) {
            return None;
        }

        let token = self.consume_bytes(source.len());
        Some(token.positioned_value(Data::Text(format_duration(micros))))
    }

    /// Drops the period that ends a sentence after a monitor, as in `a b* c.`. Other answers keep their periods.
    fn strip_period_after_monitor(&self, answer: &'a str) -> &'a str {
        let Some(word) = answer.strip_suffix(['.', '。']) else { return answer };
        let is_monitor = word.starts_with(|c: char| c.is_ascii_lowercase()) && (word.len() == 1 || self.is_name(word));
        if is_monitor { word } else { answer }
    }

    /// Whether the rest of the line is a single quoted text, apart from any comment.
    pub(super) fn is_at_last_quoted_text(&self) -> bool {
        let mut ahead = self.fork();
        let Some(token) = ahead.advance() else { return false };
        token.kind == TokenKind::Quoted && ahead.at_end()
    }

    /// Parses a title, which is either quoted or runs up to a comment. `start` is the start of the statement, because
    /// punctuation after the keyword can belong to the title.
    pub(super) fn parse_title(&mut self, mut start: Cursor<'a>) -> Result<Value, DocError> {
        // Skip the keyword.
        start.take_while(|c| c.is_alphabetic() || is_invisible(c) || to_plain(c) == '.');
        if !start.eat_plain(":") {
            start.eat_plain("=");
        }
        start.skip_whitespace();

        let is_quoted = match start.peek() {
            Some('"') => true,
            // Other quotes must enclose the whole title, so that `title “Split brain” explained` keeps them.
            Some(c) => closing_quotes(c).is_some() && self.is_at_last_quoted_text(),
            None => false,
        };
        if is_quoted {
            return Ok(self.next_word(phrase::DocTitle)?.text_value());
        }

        // Treat the title as one quoted token, so that the editor highlights it as text.
        let source = strip_title_comment(start.rest).trim_end();
        let token = Token { position: start.position, kind: TokenKind::Quoted, text: source.to_owned(), source };
        self.cursor = start;
        Ok(self.consume(token).text_value())
    }
}

/// Whether `text` begins like `0-1,5`, which can be a link and a number, or a range with a decimal comma.
fn begins_with_ambiguous_link(text: &str) -> bool {
    let start = plain_chars(text).take(8).collect::<String>().replace(" - ", "-");
    matches!(start.as_bytes(), [b'0'..=b'9', b'-', b'0'..=b'9', b',', b'0'..=b'9', ..])
}

/// Returns the length in bytes of the unquoted answer at the start of `text`. It has at least one character.
fn unquoted_answer_len(text: &str, ends_at_comma: bool) -> usize {
    for (offset, c) in text.char_indices().skip(1) {
        let is_end = c.is_whitespace()
            || (ends_at_comma && is_separator(c))
            || "\"#＊".contains(c)
            || (c.is_ascii() && OPERATORS.iter().any(|operator| text[offset..].starts_with(operator)));
        if is_end {
            return offset;
        }
    }
    text.len()
}

/// In a title, a `#` starts a comment only after whitespace and not before a digit, so `Rack #4` is kept intact.
fn strip_title_comment(text: &str) -> &str {
    for (offset, _) in text.match_indices('#') {
        let before = &text[..offset];
        let begins_word = before.is_empty() || before.ends_with(char::is_whitespace);
        let precedes_digit = text[offset + 1..].starts_with(|c: char| c.is_ascii_digit());
        if begins_word && !precedes_digit {
            return before;
        }
    }
    text
}

fn time_value(start: &Cursor<'_>, micros: u64, source: &str) -> Value {
    Value::new(start.position, Data::Number(Number::thousandths(micros))).with_source_text(source)
}
