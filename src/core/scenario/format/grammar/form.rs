//! Converts single arguments between their text syntax and their JSON values.

use crate::scenario::format::keywords::{STOPS, bare};
use crate::scenario::format::text::{Kind, Line, quote};
use crate::scenario::syntax::{Data, DocError, Field, Value, duration};
use crate::text::Phrase;

/// The text syntax of one argument. A `Phrase` describes the expected input in error messages.
#[derive(Clone, Copy)]
pub enum Form {
    Word(Phrase),
    /// Any word, printed in quotes.
    Text(Phrase),
    /// A string that must be quoted.
    Quoted(Phrase),
    /// A word, a number, `true` or `false`.
    Scalar(Phrase),
    Time(Phrase),
    /// A time with a sign.
    Offset,
    Latency,
    Mon,
    /// A monitor, or `none`, which is null in JSON.
    MonOrNone,
    Invariant,
    /// A list of monitors that ends at any of these keywords.
    Mons(&'static [&'static str]),
    /// A list of monitors or locations. Also used to print any value verbatim.
    Places,
    /// An optional list of monitors. An empty list means all monitors.
    Everybody,
    Kinds,
    Groups,
    /// An argument with its own parser and formatter, which can map to several JSON fields.
    Fields {
        names: &'static [&'static str],
        take: fn(&mut Line) -> Result<Vec<Field>, DocError>,
        say: fn(&[Field]) -> Option<String>,
    },
}

impl Form {
    pub const fn may_be_null(self) -> bool {
        matches!(self, Self::MonOrNone | Self::Invariant)
    }

    pub fn take(self, line: &mut Line) -> Result<Value, DocError> {
        let at = line.place();
        let data = match self {
            Self::Word(what) | Self::Text(what) => return Ok(line.word(what)?.text_value()),
            Self::Invariant => return Ok(line.word(Phrase::DocInvariantSuch)?.text_value()),
            Self::Quoted(what) => {
                let text = line.word(what)?;
                return if text.kind == Kind::Quoted { Ok(text.text_value()) } else { Err(text.expected(what)) };
            }
            Self::Scalar(what) => return Ok(line.word(what)?.scalar()),
            Self::Time(what) => return line.time(what),
            Self::Offset => return line.offset(),
            Self::Latency => match line.range(Phrase::DocLatency)? {
                (lowest, Some(highest)) => Data::List(vec![lowest, highest]),
                (one, None) => return Ok(one),
            },
            Self::MonOrNone if line.take("none") => Data::Null,
            Self::Mon | Self::MonOrNone => return line.mon(),
            Self::Mons(stops) => Data::List(line.some_mons(stops)?),
            Self::Places => Data::List(line.some_mons(&[])?),
            Self::Everybody => match line.list(STOPS, Line::mon)? {
                none if none.is_empty() => Data::Null,
                mons => Data::List(mons),
            },
            Self::Kinds => {
                let kinds = line.list(STOPS, |line| Self::Word(Phrase::DocKindSuch).take(line))?;
                if kinds.is_empty() {
                    return Err(line.expected(Phrase::DocKindSuch));
                }
                Data::List(kinds)
            }
            Self::Groups => {
                let mut groups = vec![Self::Mons(STOPS).take(line)?];
                while line.take("|") {
                    groups.push(Self::Mons(STOPS).take(line)?);
                }
                if groups.len() < 2 {
                    return Err(line.expected(Phrase::DocOtherSide));
                }
                Data::List(groups)
            }
            Self::Fields { take, .. } => Data::Object(take(line)?),
        };
        Ok(Value::new(at, data))
    }

    /// Formats the argument called `name` from `fields`. Returns `None` if it is absent.
    pub fn say_field(self, name: &str, fields: &[Field]) -> Option<String> {
        match self {
            Self::Fields { say, .. } => say(fields),
            _ => find(fields, name).map(|value| self.say(value)),
        }
    }

    pub fn say(self, value: &Value) -> String {
        let list = |of: Self, items: &[Value], between| {
            items.iter().map(|item| of.say(item)).collect::<Vec<_>>().join(between)
        };
        match (self, &value.data) {
            (Self::MonOrNone, Data::Null) => "none".to_owned(),
            (Self::Time(_) | Self::Latency, Data::Number(millis)) => duration(millis.scaled(1_000).unwrap_or_default()),
            (Self::Offset, Data::Number(millis)) => {
                let (is_negative, size) = millis.split_sign();
                let sign = if is_negative {
                    "-"
                } else if size.is_zero() {
                    ""
                } else {
                    "+"
                };
                [sign, &duration(size.scaled(1_000).unwrap_or_default())].concat()
            }
            (Self::Latency, Data::List(ends)) if ends[0].data == ends[1].data => self.say(&ends[0]),
            (Self::Latency, Data::List(ends)) => list(self, ends, ".."),
            (Self::Groups, Data::List(groups)) => list(Self::Mon, groups, " | "),
            (_, Data::List(items)) => list(self, items, " "),
            (Self::Text(_) | Self::Quoted(_), Data::Text(text)) => quote(text),
            (Self::Mon | Self::MonOrNone | Self::Mons(_) | Self::Everybody, Data::Text(name)) => bare(name),
            (_, Data::Text(text)) => text.clone(),
            (_, Data::Number(number)) => number.to_string(),
            (_, Data::Bool(yes)) => yes.to_string(),
            (_, Data::Null | Data::Digits(_) | Data::Object(_)) => String::new(),
        }
    }
}

pub fn find<'a>(fields: &'a [Field], name: &str) -> Option<&'a Value> {
    let field = fields.iter().find(|field| field.name == name);
    field.map(|field| &field.value)
}
