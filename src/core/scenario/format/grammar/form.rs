//! Converts single arguments between their text syntax and their JSON values.

use crate::scenario::format::keywords::{LIST_TERMINATORS, prefix_if_ambiguous};
use crate::scenario::format::text::{Line, TokenKind, quote, quote_if_punctuated};
use crate::scenario::syntax::{Data, DocError, Field, Number, Value, format_duration};
use crate::text::{Phrase, phrase};

/// The text syntax of one argument. A `Phrase` describes the expected input in error messages.
#[derive(Clone, Copy)]
pub(crate) enum Form {
    Word(Phrase),
    /// A string whose quotes are optional when parsing, but are always printed.
    Text(Phrase),
    /// A string that must be quoted.
    Quoted(Phrase),
    /// A word, a number, `true` or `false`.
    Scalar(Phrase),
    Time(Phrase),
    /// A signed clock offset, such as `+2s`.
    ClockOffset,
    /// A duration or a range of durations, such as `1ms..5ms`.
    Latency,
    Mon,
    /// A monitor, or `none`, which is null in JSON.
    MonOrNone,
    Invariant,
    /// A list of monitors that ends at any of these keywords.
    Mons(&'static [&'static str]),
    /// A list of monitors or locations. Also used to print any value verbatim.
    Words,
    /// An optional list of monitors. An empty list means all monitors.
    MonsOrAll,
    /// A list of message types.
    MessageKinds,
    /// The sides of a partition, such as `0 1 | 2 3 4`.
    MonGroups,
    /// An argument with its own parser and formatter, which can map to several JSON fields.
    Fields {
        names: &'static [&'static str],
        parse: fn(&mut Line<'_>) -> Result<Vec<Field>, DocError>,
        format: fn(&[Field]) -> Option<String>,
    },
}

impl Form {
    pub(crate) const fn is_nullable(self) -> bool {
        matches!(self, Self::MonOrNone | Self::Invariant)
    }

    pub(crate) fn parse(self, line: &mut Line<'_>) -> Result<Value, DocError> {
        let position = line.position();
        let positioned = |data| Value::new(position, data);
        match self {
            Self::Word(expected) | Self::Text(expected) => parse_word(line, expected),
            Self::Quoted(expected) => {
                let is_quoted = line.peek().is_some_and(|token| token.kind == TokenKind::Quoted);
                if is_quoted { parse_word(line, expected) } else { Err(line.expected_error(expected)) }
            }
            Self::Scalar(expected) => line.parse_scalar(expected),
            Self::Time(expected) => line.parse_time(expected),
            Self::ClockOffset => line.parse_offset(),
            Self::Latency => match line.parse_time_range(phrase::DocLatency)? {
                (min, Some(max)) => Ok(positioned(Data::List(vec![min, max]))),
                (fixed_latency, None) => Ok(fixed_latency),
            },
            Self::Mon => line.parse_mon(),
            Self::MonOrNone => {
                if line.eat("none") {
                    Ok(positioned(Data::Null))
                } else {
                    line.parse_mon()
                }
            }
            Self::Invariant => {
                if line.eat("none") {
                    Ok(positioned(Data::Text("none".to_owned())))
                } else {
                    parse_word(line, phrase::DocInvariantSuch)
                }
            }
            Self::Mons(stop_words) => Ok(positioned(Data::List(line.parse_non_empty_mons(stop_words)?))),
            Self::Words => Ok(positioned(Data::List(line.parse_non_empty_mons(&[])?))),
            Self::MonsOrAll => {
                let mons = line.parse_list(LIST_TERMINATORS, Line::parse_mon)?;
                Ok(positioned(if mons.is_empty() { Data::Null } else { Data::List(mons) }))
            }
            Self::MessageKinds => Ok(positioned(Data::List(parse_message_kinds(line)?))),
            Self::MonGroups => Ok(positioned(Data::List(parse_mon_groups(line)?))),
            Self::Fields { parse, .. } => Ok(positioned(Data::Object(parse(line)?))),
        }
    }

    /// Formats the argument called `name` from `fields`. Returns `None` if it is absent.
    pub(crate) fn format_field(self, name: &str, fields: &[Field]) -> Option<String> {
        match self {
            Self::Fields { format, .. } => format(fields),
            _ => find_field(fields, name).map(|value| self.format(value)),
        }
    }

    pub(crate) fn format(self, value: &Value) -> String {
        match (self, &value.data) {
            (Self::MonOrNone, Data::Null) => "none".to_owned(),
            (Self::Time(_) | Self::Latency, Data::Number(millis)) => format_millis(*millis),
            (Self::ClockOffset, Data::Number(millis)) => format_clock_offset(*millis),
            (Self::Latency, Data::List(bounds)) if bounds[0].data == bounds[1].data => self.format(&bounds[0]),
            (Self::Latency, Data::List(bounds)) => self.format_list(bounds, ".."),
            (Self::MonGroups, Data::List(groups)) => Self::Mon.format_list(groups, " | "),
            (Self::Words, Data::List(items)) => Self::Word(phrase::DocAnyWord).format_list(items, " "),
            (_, Data::List(items)) => self.format_list(items, " "),
            (Self::Text(_) | Self::Quoted(_), Data::Text(text)) => quote(text),
            (Self::Mon | Self::MonOrNone | Self::Mons(_) | Self::MonsOrAll, Data::Text(name)) => {
                quote_if_punctuated(&prefix_if_ambiguous(name))
            }
            (Self::Word(_), Data::Text(word)) => quote_if_punctuated(word),
            (_, Data::Text(text)) => text.clone(),
            (_, Data::Number(number)) => number.to_string(),
            (_, Data::Bool(flag)) => flag.to_string(),
            (_, Data::Null | Data::Digits(_) | Data::Object(_)) => String::new(),
        }
    }

    fn format_list(self, items: &[Value], separator: &str) -> String {
        items.iter().map(|item| self.format(item)).collect::<Vec<_>>().join(separator)
    }
}

fn parse_word(line: &mut Line<'_>, expected: Phrase) -> Result<Value, DocError> {
    Ok(line.next_word(expected)?.text_value())
}

fn parse_message_kinds(line: &mut Line<'_>) -> Result<Vec<Value>, DocError> {
    let kinds = line.parse_list(LIST_TERMINATORS, |line| parse_word(line, phrase::DocKindSuch))?;
    if kinds.is_empty() {
        return Err(line.expected_error(phrase::DocKindSuch));
    }
    Ok(kinds)
}

fn parse_mon_groups(line: &mut Line<'_>) -> Result<Vec<Value>, DocError> {
    let group = Form::Mons(LIST_TERMINATORS);
    let mut groups = vec![group.parse(line)?];
    while line.eat("|") {
        groups.push(group.parse(line)?);
    }
    if groups.len() < 2 {
        return Err(line.expected_error(phrase::DocOtherSide));
    }
    Ok(groups)
}

fn format_millis(millis: Number) -> String {
    format_duration(millis.scaled(1_000).unwrap_or_default())
}

fn format_clock_offset(millis: Number) -> String {
    let (is_negative, magnitude) = millis.split_sign();
    let sign = if is_negative {
        "-"
    } else if magnitude.is_zero() {
        ""
    } else {
        "+"
    };
    [sign, &format_millis(magnitude)].concat()
}

pub(crate) fn find_field<'a>(fields: &'a [Field], name: &str) -> Option<&'a Value> {
    let field = fields.iter().find(|field| field.name == name);
    field.map(|field| &field.value)
}
