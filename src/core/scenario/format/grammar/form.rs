//! Converts single arguments between their text syntax and their JSON values.

use crate::scenario::format::keywords::{LIST_TERMINATORS, prefix_if_ambiguous};
use crate::scenario::format::text::{Line, TokenKind, quote, quote_if_punctuated};
use crate::scenario::syntax::{Data, DocError, Field, Value, format_duration};
use crate::text::Phrase;

/// The text syntax of one argument. A `Phrase` describes the expected input in error messages.
#[derive(Clone, Copy)]
pub enum Form {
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
    pub const fn is_nullable(self) -> bool {
        matches!(self, Self::MonOrNone | Self::Invariant)
    }

    pub fn parse(self, line: &mut Line<'_>) -> Result<Value, DocError> {
        let position = line.position();
        let data = match self {
            Self::Word(expected) | Self::Text(expected) => return Ok(line.next_word(expected)?.text_value()),
            Self::Invariant if line.eat("none") => Data::Text("none".to_owned()),
            Self::Invariant => return Ok(line.next_word(Phrase::DocInvariantSuch)?.text_value()),
            Self::Quoted(expected) if line.peek().is_some_and(|token| token.kind == TokenKind::Quoted) => {
                return Ok(line.next_word(expected)?.text_value());
            }
            Self::Quoted(expected) => return Err(line.expected_error(expected)),
            Self::Scalar(expected) => return line.parse_scalar(expected),
            Self::Time(expected) => return line.parse_time(expected),
            Self::ClockOffset => return line.parse_offset(),
            Self::Latency => match line.parse_time_range(Phrase::DocLatency)? {
                (min, Some(max)) => Data::List(vec![min, max]),
                (fixed_latency, None) => return Ok(fixed_latency),
            },
            Self::MonOrNone if line.eat("none") => Data::Null,
            Self::Mon | Self::MonOrNone => return line.parse_mon(),
            Self::Mons(stop_words) => Data::List(line.parse_non_empty_mons(stop_words)?),
            Self::Words => Data::List(line.parse_non_empty_mons(&[])?),
            Self::MonsOrAll => match line.parse_list(LIST_TERMINATORS, Line::parse_mon)? {
                mons if mons.is_empty() => Data::Null,
                mons => Data::List(mons),
            },
            Self::MessageKinds => {
                let kinds = line.parse_list(LIST_TERMINATORS, |line| Self::Word(Phrase::DocKindSuch).parse(line))?;
                if kinds.is_empty() {
                    return Err(line.expected_error(Phrase::DocKindSuch));
                }
                Data::List(kinds)
            }
            Self::MonGroups => {
                let mut groups = vec![Self::Mons(LIST_TERMINATORS).parse(line)?];
                while line.eat("|") {
                    groups.push(Self::Mons(LIST_TERMINATORS).parse(line)?);
                }
                if groups.len() < 2 {
                    return Err(line.expected_error(Phrase::DocOtherSide));
                }
                Data::List(groups)
            }
            Self::Fields { parse, .. } => Data::Object(parse(line)?),
        };
        Ok(Value::new(position, data))
    }

    /// Formats the argument called `name` from `fields`. Returns `None` if it is absent.
    pub fn format_field(self, name: &str, fields: &[Field]) -> Option<String> {
        match self {
            Self::Fields { format, .. } => format(fields),
            _ => find_field(fields, name).map(|value| self.format(value)),
        }
    }

    pub fn format(self, value: &Value) -> String {
        let format_list = |form: Self, items: &[Value], separator| {
            items.iter().map(|item| form.format(item)).collect::<Vec<_>>().join(separator)
        };
        match (self, &value.data) {
            (Self::MonOrNone, Data::Null) => "none".to_owned(),
            (Self::Time(_) | Self::Latency, Data::Number(millis)) => {
                format_duration(millis.scaled(1_000).unwrap_or_default())
            }
            (Self::ClockOffset, Data::Number(millis)) => {
                let (is_negative, magnitude) = millis.split_sign();
                let sign = if is_negative {
                    "-"
                } else if magnitude.is_zero() {
                    ""
                } else {
                    "+"
                };
                [sign, &format_duration(magnitude.scaled(1_000).unwrap_or_default())].concat()
            }
            (Self::Latency, Data::List(bounds)) if bounds[0].data == bounds[1].data => self.format(&bounds[0]),
            (Self::Latency, Data::List(bounds)) => format_list(self, bounds, ".."),
            (Self::MonGroups, Data::List(groups)) => format_list(Self::Mon, groups, " | "),
            (Self::Words, Data::List(items)) => format_list(Self::Word(Phrase::DocAnyWord), items, " "),
            (_, Data::List(items)) => format_list(self, items, " "),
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
}

pub fn find_field<'a>(fields: &'a [Field], name: &str) -> Option<&'a Value> {
    let field = fields.iter().find(|field| field.name == name);
    field.map(|field| &field.value)
}
