//! Parses the values in a line: times, numbers, monitors, links and answers.

use super::line::{ExpectedToken, Line};
use super::token::{OPERATORS, Token, TokenKind, closing_quotes, is_separator, is_word_end};
use crate::scenario::syntax::characters::{is_invisible, plain_chars, to_plain};
use crate::scenario::syntax::number::has_ambiguous_comma;
use crate::scenario::syntax::time::{take_range_start, take_time};
use crate::scenario::syntax::{Cursor, Data, DocError, Number, Value, format_duration, shorten};
use crate::text::{Phrase, Said};

impl<'a> Line<'a> {
    /// Parses a time into a value in milliseconds.
    pub fn parse_time(&mut self, label: Phrase) -> Result<Value, DocError> {
        self.take_time_at(self.cursor.clone()).ok_or_else(|| self.time_error(Phrase::DocTimeSuch.with("what", label)))
    }

    /// Parses a time with an optional sign (`+8s`, `-200ms`) into a value in milliseconds.
    pub fn parse_offset(&mut self) -> Result<Value, DocError> {
        let (start, mut cursor) = (self.cursor.clone(), self.cursor.clone());
        let is_negative = !cursor.eat_plain("+") && cursor.eat_plain("-");
        let sign = cursor.since(&start);
        let time = self.take_time_at(cursor).ok_or_else(|| self.time_error(Phrase::DocOffsetSuch))?;
        let source = [sign, time.source_text()].concat();
        let data = match time.data {
            Data::Number(millis) if is_negative => Data::Number(millis.negated()),
            data => data,
        };
        Ok(Value::new(start.position, data).with_source_text(&source))
    }

    /// Parses a time range (`20ms..60ms`) or a single time into values in milliseconds.
    pub fn parse_time_range(&mut self, label: Phrase) -> Result<(Value, Option<Value>), DocError> {
        let expected = || Phrase::DocRangeSuch.with("what", label);
        let (start, mut cursor) = (self.cursor.clone(), self.cursor.clone());
        let Some((from_us, source)) = take_range_start(&mut cursor) else {
            return Ok((self.take_time_at(start).ok_or_else(|| self.time_error(expected()))?, None));
        };
        let position = cursor.position;
        let to = self.take_time_at(cursor).ok_or_else(|| self.time_error(expected()).at(position))?;
        Ok((time_value(&start, from_us, source), Some(to)))
    }

    /// If a time begins at `start`, consumes the line up to its end, and a `.` or `:` after it.
    pub(super) fn take_time_at(&mut self, start: Cursor<'a>) -> Option<Value> {
        let mut cursor = start.clone();
        let value = time_value(&start, take_time(&mut cursor)?, cursor.since(&start));
        cursor.eat_plain(".");
        let is_complete = cursor.eat_plain(":") || is_word_end(&cursor);
        is_complete.then(|| self.consume_bytes(cursor.since(&self.cursor).len())).and(Some(value))
    }

    fn time_error(&self, expected: impl Into<Said>) -> DocError {
        self.check_comma().err().unwrap_or_else(|| self.expected_error(expected))
    }

    fn check_comma(&self) -> Result<(), DocError> {
        let is_ambiguous = |token: &&Token<'_>| {
            token.kind == TokenKind::Unquoted
                && token.text.split(|c: char| !c.is_ascii_digit() && c != ',').any(has_ambiguous_comma)
        };
        self.peek().filter(is_ambiguous).map_or(Ok(()), |token| {
            Err(DocError::new(token.position, Phrase::DocAmbiguousComma.with("word", shorten(token.source))))
        })
    }

    /// Parses a number, a boolean or a string.
    pub fn parse_scalar(&mut self, expected: Phrase) -> Result<Value, DocError> {
        self.check_comma()?;
        let token = self.next_word(expected)?;
        let flag = token.keyword().parse().ok().filter(|_| token.kind == TokenKind::Unquoted);
        Ok(flag.map_or_else(|| token.to_number_or_text(), |flag| token.positioned_value(Data::Bool(flag))))
    }

    /// Parses the number of a message, such as `#3`. Anywhere else, `#` begins a comment.
    pub fn parse_ordinal(&mut self) -> Result<Value, DocError> {
        let token = Token::unquoted(&self.cursor);
        let digits = token.text.strip_prefix('#').filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
        let digits = digits.ok_or_else(|| self.expected_error(Phrase::DocOrdinalSuch))?.trim_end_matches('.');
        let number = Number::parse(digits).ok_or_else(|| token.expected_error(Phrase::DocOrdinalSuch))?;
        Ok(Value::new(self.consume(token).position, Data::Number(number)))
    }

    /// Parses a monitor reference. An unquoted number is an initial rank, and anything else is a name.
    pub fn parse_mon(&mut self) -> Result<Value, DocError> {
        self.parse_mon_expecting(Phrase::DocMonSuch)
    }

    /// Like [`Self::parse_mon`], but error messages use `expected` to describe the valid input.
    pub fn parse_mon_expecting(&mut self, expected: Phrase) -> Result<Value, DocError> {
        let token = self.next_word_before(",", expected)?;
        if token.kind == TokenKind::Operator {
            Err(token.expected_error(expected))
        } else {
            Ok(token.to_number_or_text())
        }
    }

    /// Parses one or more monitors.
    pub fn parse_non_empty_mons(&mut self, stop_words: &[&str]) -> Result<Vec<Value>, DocError> {
        let mons = self.parse_list(stop_words, Self::parse_mon)?;
        if mons.is_empty() {
            return Err(self.expected_error(Phrase::DocMonSuch));
        }
        Ok(mons)
    }

    /// Whether a link comes next, and not a value such as `20-60ms` or `1e-3`.
    pub fn is_at_link(&self) -> Result<bool, DocError> {
        let Some(token) = self.peek() else { return Ok(false) };
        let start = plain_chars(self.cursor.rest).take(8).collect::<String>().replace(" - ", "-");
        if matches!(start.as_bytes(), [b'0'..=b'9', b'-', b'0'..=b'9', b',', b'0'..=b'9', ..]) {
            return Err(DocError::new(
                token.position,
                Phrase::DocAmbiguousLink.with("word", shorten(self.cursor.rest)),
            ));
        }
        let is_range = !self.is_name(&token.text) && take_range_start(&mut self.cursor.clone()).is_some();
        Ok(!is_range && (self.is_before_operator() || self.link_hyphen().is_some()))
    }

    /// Parses a link's first monitor and its operator. Also returns whether the link has both directions.
    pub fn parse_link_start(&mut self) -> Result<(Value, Value), DocError> {
        if let Some((offset, hyphen)) = self.link_hyphen().filter(|_| !self.is_before_operator()) {
            self.record(ExpectedToken::Word(Phrase::DocMonSuch));
            let from = self.consume_bytes(offset).to_number_or_text();
            return Ok((from, Value::new(self.consume_bytes(hyphen.len_utf8()).position, Data::Bool(true))));
        }
        let (from, position) = (self.parse_mon()?, self.position());
        let is_two_way = self.eat("-");
        if !is_two_way && !self.eat("->") {
            return Err(self.expected_error(Phrase::DocLinkSign));
        }
        Ok((from, Value::new(position, Data::Bool(is_two_way))))
    }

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
        let can_be_monitor = |side: &str| {
            let side: String = plain_chars(side).collect();
            side.starts_with(|c| c != '.') && !side.contains('-') || self.is_name(side.trim_end_matches('.'))
        };
        let hyphens = token.source.char_indices().filter(|(_, c)| to_plain(*c) == '-').take(MAX_HYPHENS);
        let mut splits = hyphens.filter(|(offset, hyphen)| {
            can_be_monitor(&token.source[..*offset]) && can_be_monitor(&token.source[offset + hyphen.len_utf8()..])
        });
        splits.next().filter(|_| splits.next().is_none())
    }

    /// Parses an answer to a question. An unquoted answer is text too, so it keeps its characters.
    pub fn parse_answer(&mut self, ends_at_comma: bool) -> Result<Value, DocError> {
        let Some(first) = self.peek().cloned().filter(|token| token.kind != TokenKind::Quoted) else {
            return Ok(self.next_word(Phrase::DocAnswer)?.text_value());
        };
        if first.kind == TokenKind::Operator && first.source.is_ascii() {
            return Err(first.expected_error(Phrase::DocAnswer));
        }
        // `10 s` is one answer, but `d`, `h` and `m` are also default names of monitors.
        let mut end = self.cursor.clone();
        if let Some(micros) = take_time(&mut end)
            && is_word_end(&end)
            && let Some((_, unit)) = end.since(&self.cursor).split_once(' ')
            && unit.chars().all(char::is_alphabetic)
            && !(matches!(unit, "d" | "h" | "m") || self.is_name(unit))
        {
            let token = self.consume_bytes(end.since(&self.cursor).len());
            return Ok(token.positioned_value(Data::Text(format_duration(micros))));
        }
        let rest = self.cursor.rest;
        let is_end = |(offset, c): &(usize, char)| {
            c.is_whitespace()
                || ends_at_comma && is_separator(*c)
                || "\"#＊".contains(*c)
                || c.is_ascii() && OPERATORS.iter().any(|operator| rest[*offset..].starts_with(operator))
        };
        let len = rest.char_indices().skip(1).find(is_end).map_or(rest.len(), |(offset, _)| offset);
        let token = self.consume_bytes(len);
        let text = token.source.trim_end_matches(is_separator);
        let is_monitor =
            |word: &&str| word.starts_with(|c: char| c.is_ascii_lowercase()) && (word.len() == 1 || self.is_name(word));
        let text = text.strip_suffix(['.', '。']).filter(is_monitor).unwrap_or(text);
        Ok(token.positioned_value(Data::Text(text.to_owned())))
    }

    pub(super) fn is_at_last_quoted_text(&self) -> bool {
        let mut ahead = self.fork();
        ahead.advance().is_some_and(|token| token.kind == TokenKind::Quoted) && ahead.at_end()
    }

    /// Parses a title, which is either quoted or runs up to a comment. `start` is the start of the statement, because
    /// punctuation after the keyword can belong to the title.
    pub(super) fn parse_title(&mut self, mut start: Cursor<'a>) -> Result<Value, DocError> {
        start.take_while(|c| c.is_alphabetic() || is_invisible(c) || to_plain(c) == '.');
        let _ = start.eat_plain(":") || start.eat_plain("=");
        start.skip_whitespace();
        if start.peek().is_some_and(|c| c == '"' || self.is_at_last_quoted_text() && closing_quotes(c).is_some()) {
            return Ok(self.next_word(Phrase::DocTitle)?.text_value());
        }
        // A `#` starts a comment only after whitespace and not before a digit, so `Rack #4` is kept intact.
        let rest = start.rest;
        let comment = rest.match_indices('#').map(|(offset, _)| offset).find(|offset| {
            rest[..*offset].chars().next_back().is_none_or(char::is_whitespace)
                && !rest[offset + 1..].starts_with(|c: char| c.is_ascii_digit())
        });
        let source = rest[..comment.unwrap_or(rest.len())].trim_end();
        let token = Token { position: start.position, kind: TokenKind::Quoted, text: source.to_owned(), source };
        self.cursor = start;
        Ok(self.consume(token).text_value())
    }
}

fn time_value(start: &Cursor<'_>, micros: u64, source: &str) -> Value {
    Value::new(start.position, Data::Number(Number::thousandths(micros))).with_source_text(source)
}
