//! Typed access to a [`Value`] tree. Each node tracks its path for error messages.

use super::Number;
use super::error::DocError;
use super::value::{Data, Field, Value};
use crate::scenario::limits::describe_time_limit;
use crate::text::{LocalizedText, Phrase, phrase};

/// A value and its path from the document's root.
#[derive(Clone, Copy)]
pub struct Node<'a> {
    pub value: &'a Value,
    parent: Option<&'a Node<'a>>,
    /// The field name or list index that leads from `parent` to this node.
    last_segment: PathSegment<'a>,
}

#[derive(Clone, Copy)]
enum PathSegment<'a> {
    Root,
    Field(&'a str),
    Item(usize),
}

impl<'a> Node<'a> {
    pub const fn root(value: &'a Value) -> Self {
        Self { value, parent: None, last_segment: PathSegment::Root }
    }

    /// Returns the node's path in the document, such as `script[3].mon`.
    fn path(&self) -> String {
        self.parent.map_or_else(String::new, |parent| parent.path_to(self.last_segment))
    }

    fn path_to(&self, segment: PathSegment<'_>) -> String {
        let mut path = self.path();
        match segment {
            PathSegment::Root => {}
            PathSegment::Field(name) => {
                if !path.is_empty() {
                    path.push('.');
                }
                path.push_str(name);
            }
            PathSegment::Item(index) => path.extend(["[", index.to_string().as_str(), "]"]),
        }
        path
    }

    pub(crate) fn attach_location(&self, error: DocError) -> DocError {
        error.at(self.value.at).with_path(self.path())
    }

    pub(crate) fn error(&self, message: impl Into<LocalizedText>) -> DocError {
        self.attach_location(DocError::new(self.value.at, message))
    }

    /// Creates an "expected X, found Y" error, where Y describes this node's value.
    pub(crate) fn mismatch_error(&self, expected: impl Into<LocalizedText>) -> DocError {
        self.attach_location(DocError::expected(self.value.at, self.value.describe(), expected))
    }

    pub(crate) fn unknown_word_error(
        &self,
        kind: impl Into<LocalizedText>,
        word: &str,
        valid_words: &[&str],
    ) -> DocError {
        self.attach_location(DocError::unknown(self.value.at, kind, word, valid_words))
    }

    pub(crate) fn fields(&self) -> Result<&'a [Field], DocError> {
        if let Data::Object(fields) = &self.value.data {
            Ok(fields)
        } else {
            Err(self.mismatch_error(phrase::DocObject))
        }
    }

    /// Checks that this is an object, that every field name is in `allowed_names`, and that no name is repeated.
    pub(crate) fn check_fields(&self, kind: Phrase, allowed_names: &[&str]) -> Result<(), DocError> {
        self.check_known_fields(kind, "", allowed_names)
    }

    /// Like [`Self::check_fields`], but the error for an unknown field mentions `object_name`.
    pub(crate) fn check_fields_of(&self, object_name: &str, allowed_names: &[&str]) -> Result<(), DocError> {
        self.check_known_fields(phrase::DocFieldOf, object_name, allowed_names)
    }

    fn check_known_fields(&self, kind: Phrase, object_name: &str, allowed_names: &[&str]) -> Result<(), DocError> {
        let fields = self.fields()?;
        #[cfg(test)]
        crate::scenario::format::samples_test::record_fields(&kind.with("name", object_name), allowed_names, fields);

        for (i, field) in fields.iter().enumerate() {
            let node = self.child(field);
            if !allowed_names.contains(&field.name.as_str()) {
                let error = node.unknown_word_error(kind.with("name", object_name), &field.name, allowed_names);
                return Err(error.at(field.at));
            }
            if fields[..i].iter().any(|earlier_field| earlier_field.name == field.name) {
                return Err(node.error(phrase::DocTwice.with("name", field.name.as_str())).at(field.at));
            }
        }
        Ok(())
    }

    fn child<'b>(&'b self, field: &'b Field) -> Node<'b> {
        Node { value: &field.value, parent: Some(self), last_segment: PathSegment::Field(&field.name) }
    }

    /// Returns the field `name`, treating `null` as missing.
    pub fn get<'b>(&'b self, name: &str) -> Option<Node<'b>> {
        self.get_including_null(name).filter(|node| node.value.data != Data::Null)
    }

    pub(crate) fn get_including_null<'b>(&'b self, name: &str) -> Option<Node<'b>> {
        let field = self.value.fields().iter().find(|field| field.name == name)?;
        Some(self.child(field))
    }

    pub(crate) fn require_field<'b>(&'b self, name: &str) -> Result<Node<'b>, DocError> {
        self.get(name).ok_or_else(|| {
            self.error(phrase::DocMissing.with("name", name)).with_path(self.path_to(PathSegment::Field(name)))
        })
    }

    pub(crate) fn is_list(&self) -> bool {
        matches!(self.value.data, Data::List(_))
    }

    pub(crate) fn items<'b>(&'b self) -> Result<impl Iterator<Item = Node<'b>>, DocError> {
        let Data::List(items) = &self.value.data else {
            return Err(self.mismatch_error(phrase::DocList));
        };
        Ok(self.item_nodes(items))
    }

    /// Iterates over the items of a list. Any other value is treated as a list of one item.
    pub fn items_or_self<'b>(&'b self) -> impl Iterator<Item = Node<'b>> {
        let sole_item = if self.is_list() { None } else { Some(*self) };
        self.item_nodes(self.value.items()).chain(sole_item)
    }

    fn item_nodes<'b>(&'b self, items: &'b [Value]) -> impl Iterator<Item = Node<'b>> {
        items.iter().enumerate().map(move |(index, value)| Node {
            value,
            parent: Some(self),
            last_segment: PathSegment::Item(index),
        })
    }

    pub(crate) fn text(&self) -> Result<&'a str, DocError> {
        self.as_text().ok_or_else(|| self.mismatch_error(phrase::DocText))
    }

    pub(crate) fn as_text(&self) -> Option<&'a str> {
        if let Data::Text(text) = &self.value.data { Some(text) } else { None }
    }

    pub(crate) fn bool(&self) -> Result<bool, DocError> {
        if let Data::Bool(flag) = self.value.data { Ok(flag) } else { Err(self.mismatch_error(phrase::DocFlag)) }
    }

    /// Reads an optional boolean field, which defaults to false.
    pub fn read_flag(&self, name: &str) -> Result<bool, DocError> {
        self.get(name).map_or(Ok(false), |field| field.bool())
    }

    pub(crate) const fn as_number(&self) -> Option<Number> {
        if let Data::Number(number) = self.value.data { Some(number) } else { None }
    }

    pub(crate) fn read_integer(&self, label: Phrase, min: u64, max: u64) -> Result<u64, DocError> {
        if let Some(integer) = self.as_number().and_then(Number::as_whole)
            && (min..=max).contains(&integer)
        {
            return Ok(integer);
        }
        Err(self.mismatch_error(phrase::DocWhole.with("what", label).with("lowest", min).with("highest", max)))
    }

    /// Reads a number of milliseconds, and returns it in microseconds. Fails if the result exceeds `max_us`.
    pub(crate) fn read_micros(&self, label: Phrase, max_us: u64) -> Result<u64, DocError> {
        let Some(number) = self.as_number() else {
            return Err(self.mismatch_error(phrase::DocMillis.with("what", label)));
        };
        let Some(micros) = number.scaled(1_000) else {
            return Err(self.mismatch_error(phrase::DocMillisFine.with("what", label)));
        };
        if micros > max_us {
            let expected = phrase::DocAtMost.with("what", label).with("most", describe_time_limit(max_us));
            return Err(self.mismatch_error(expected));
        }
        Ok(micros)
    }

    /// Returns the index of this node's string in `choices`, or an error if it is not one of them.
    pub(crate) fn choice_index(&self, kind: Phrase, choices: &[&str]) -> Result<usize, DocError> {
        let text = self.text()?;
        #[cfg(test)]
        crate::scenario::format::samples_test::record_word(&kind.into(), choices, text);
        choices
            .iter()
            .position(|choice| choice.eq_ignore_ascii_case(text))
            .ok_or_else(|| self.unknown_word_error(kind, text, choices))
    }
}
