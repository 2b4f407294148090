//! The intermediate representation of every document format: a tree of values with source positions.

use serde::{Serialize, Serializer};

use super::error::{Position, quoted, shorten};
use super::number::Number;
use crate::mon::{Span, Time};
use crate::text::{LocalizedText, phrase};

/// The maximum nesting depth. Typical documents need five or six levels.
pub const DEPTH_MAX: usize = 64;

/// A JSON-like value and its position in the source document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    pub at: Position,
    pub data: Data,
    /// The value as typed in the text format, such as `12s` for the value 12000. Error messages quote this text.
    source_text: Option<String>,
}

/// The contents of a [`Value`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    Null,
    Bool(bool),
    Number(Number),
    /// The source text of a number that is too large or too precise for [`Number`].
    Digits(String),
    Text(String),
    List(Vec<Value>),
    /// Fields in document order. Names can repeat, as they do in some of Ceph's output.
    Object(Vec<Field>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub name: String,
    pub at: Position,
    pub value: Value,
}

impl Value {
    pub(crate) const fn new(at: Position, data: Data) -> Self {
        Self { at, data, source_text: None }
    }

    pub(in crate::scenario) fn with_source_text(mut self, source_text: &str) -> Self {
        self.source_text = Some(source_text.to_owned());
        self
    }

    /// The value as it was typed in the text format. Empty for other sources, and for lists and objects.
    pub(crate) fn source_text(&self) -> &str {
        self.source_text.as_deref().unwrap_or_default()
    }

    pub fn items(&self) -> &[Self] {
        if let Data::List(items) = &self.data { items } else { &[] }
    }

    pub fn fields(&self) -> &[Field] {
        if let Data::Object(fields) = &self.data { fields } else { &[] }
    }

    /// Describes the value for an error message. A scalar is quoted; a list or object is named by its type.
    pub(crate) fn describe(&self) -> LocalizedText {
        if let Some(source_text) = &self.source_text {
            return quoted(source_text);
        }
        match &self.data {
            Data::Null => phrase::DocNothing.into(),
            Data::Bool(true) => quoted("true"),
            Data::Bool(false) => quoted("false"),
            Data::Number(number) => quoted(&number.to_string()),
            Data::Text(text) if resembles_other_type(text) => phrase::DocString.with("word", shorten(text)),
            Data::Digits(text) | Data::Text(text) => quoted(text),
            Data::List(_) => phrase::DocList.into(),
            Data::Object(_) => phrase::DocObject.into(),
        }
    }
}

/// Whether a string would be mistaken for a number or a boolean if it were shown without its quotes.
fn resembles_other_type(text: &str) -> bool {
    Number::parse(text).is_some() || text.parse::<bool>().is_ok()
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.data {
            Data::Null => serializer.serialize_unit(),
            Data::Bool(flag) => serializer.serialize_bool(*flag),
            Data::Number(number) => number.serialize(serializer),
            Data::Digits(text) | Data::Text(text) => serializer.serialize_str(text),
            Data::List(items) => serializer.collect_seq(items),
            Data::Object(fields) => serializer.collect_map(fields.iter().map(|field| (&field.name, &field.value))),
        }
    }
}

/// Creates a value without a source position.
impl From<Data> for Value {
    fn from(data: Data) -> Self {
        Self::new(Position::NOWHERE, data)
    }
}

macro_rules! impl_from {
    ($($type:ty: $value:ident => $data:expr;)*) => {
        $(impl From<$type> for Value {
            fn from($value: $type) -> Self {
                $data.into()
            }
        })*
    };
}

impl_from! {
    &str: text => Data::Text(text.to_owned());
    String: text => Data::Text(text);
    Number: number => Data::Number(number);
    bool: flag => Data::Bool(flag);
    u32: n => Number::whole(n.into());
    u64: n => Number::whole(n);
    // Durations and times are converted to milliseconds.
    Span: span => Number::thousandths(span.as_micros());
    Time: at => Number::thousandths(at.as_micros());
    Vec<Value>: items => Data::List(items);
    Vec<Field>: fields => Data::Object(fields);
}

impl<T: Into<Value>> FromIterator<T> for Value {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        items.into_iter().map(Into::into).collect::<Vec<Self>>().into()
    }
}

impl Field {
    pub fn new(name: &str, value: impl Into<Value>) -> Self {
        let value = value.into();
        Self { name: name.to_owned(), at: value.at, value }
    }
}
