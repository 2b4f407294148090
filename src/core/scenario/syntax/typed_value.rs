//! Typed access to a [`Value`] tree. Each node tracks its path for error messages.

use super::error::DocError;
use super::value::{Data, Field, Number, Value};
use crate::scenario::limits::in_words;
use crate::text::{Phrase, Said};

#[derive(Clone, Copy)]
pub(crate) struct Node<'a> {
    pub(crate) value: &'a Value,
    up: Option<&'a Node<'a>>,
    step: Step<'a>,
}

#[derive(Clone, Copy)]
enum Step<'a> {
    Root,
    Field(&'a str),
    Item(usize),
}

impl<'a> Node<'a> {
    pub(crate) const fn root(value: &'a Value) -> Self {
        Self { value, up: None, step: Step::Root }
    }

    /// Returns the node's path in the document, such as `script[3].mon`.
    fn path(&self) -> String {
        self.up.map_or_else(String::new, |up| up.path_to(self.step))
    }

    fn path_to(&self, step: Step<'_>) -> String {
        let mut path = self.path();
        match step {
            Step::Root => {}
            Step::Field(name) => {
                if !path.is_empty() {
                    path.push('.');
                }
                path.push_str(name);
            }
            Step::Item(index) => path.extend(["[", index.to_string().as_str(), "]"]),
        }
        path
    }

    pub(crate) fn locate(&self, error: DocError) -> DocError {
        error.at(self.value.at).with_path(self.path())
    }

    pub(crate) fn error(&self, said: impl Into<Said>) -> DocError {
        self.locate(DocError::new(self.value.at, said))
    }

    pub(crate) fn expected(&self, what: impl Into<Said>) -> DocError {
        self.locate(DocError::expected(self.value.at, self.value.describe(), what))
    }

    pub(crate) fn unknown(&self, kind: impl Into<Said>, word: &str, known: &[&str]) -> DocError {
        self.locate(DocError::unknown(self.value.at, kind, word, known))
    }

    pub(crate) fn fields(&self) -> Result<&'a [Field], DocError> {
        if let Data::Object(fields) = &self.value.data { Ok(fields) } else { Err(self.expected(Phrase::DocObject)) }
    }

    /// Checks that this is an object whose fields are all known, each at most once.
    pub(crate) fn only(&self, kind: Phrase, known: &[&str]) -> Result<(), DocError> {
        self.only_known(kind, "", known)
    }

    /// Like [`Self::check_fields`], but errors refer to the object by its keyword, `name`.
    pub(crate) fn only_of(&self, name: &str, known: &[&str]) -> Result<(), DocError> {
        self.only_known(Phrase::DocFieldOf, name, known)
    }

    fn only_known(&self, kind: Phrase, of: &str, known: &[&str]) -> Result<(), DocError> {
        let fields = self.fields()?;
        #[cfg(test)]
        crate::scenario::format::samples_test::note_fields(&kind.with("name", of), known, fields);
        for (i, field) in fields.iter().enumerate() {
            let node = self.child(field);
            if !known.contains(&field.name.as_str()) {
                return Err(node.unknown(kind.with("name", of), &field.name, known).at(field.at));
            }
            if fields[..i].iter().any(|other| other.name == field.name) {
                return Err(node.error(Phrase::DocTwice.with("name", field.name.as_str())).at(field.at));
            }
        }
        Ok(())
    }

    fn child<'b>(&'b self, field: &'b Field) -> Node<'b> {
        Node { value: &field.value, up: Some(self), step: Step::Field(&field.name) }
    }

    pub(crate) fn get<'b>(&'b self, name: &str) -> Option<Node<'b>> {
        self.get_or_null(name).filter(|node| node.value.data != Data::Null)
    }

    pub(crate) fn get_or_null<'b>(&'b self, name: &str) -> Option<Node<'b>> {
        let Data::Object(fields) = &self.value.data else {
            return None;
        };
        Some(self.child(fields.iter().find(|field| field.name == name)?))
    }

    pub(crate) fn need<'b>(&'b self, name: &str) -> Result<Node<'b>, DocError> {
        self.get(name)
            .ok_or_else(|| self.error(Phrase::DocMissing.with("name", name)).with_path(self.path_to(Step::Field(name))))
    }

    pub(crate) fn is_list(&self) -> bool {
        matches!(self.value.data, Data::List(_))
    }

    pub(crate) fn items<'b>(&'b self) -> Result<impl Iterator<Item = Node<'b>>, DocError> {
        let Data::List(items) = &self.value.data else {
            return Err(self.expected(Phrase::DocList));
        };
        Ok(self.nodes(items))
    }

    pub(crate) fn items_or_one<'b>(&'b self) -> impl Iterator<Item = Node<'b>> {
        let (items, one): (&[Value], _) = match &self.value.data {
            Data::List(items) => (items, None),
            _ => (&[], Some(*self)),
        };
        self.nodes(items).chain(one)
    }

    fn nodes<'b>(&'b self, items: &'b [Value]) -> impl Iterator<Item = Node<'b>> {
        items.iter().enumerate().map(move |(index, value)| Node { value, up: Some(self), step: Step::Item(index) })
    }

    pub(crate) fn text(&self) -> Result<&'a str, DocError> {
        self.as_text().ok_or_else(|| self.expected(Phrase::DocText))
    }

    pub(crate) fn as_text(&self) -> Option<&'a str> {
        if let Data::Text(text) = &self.value.data { Some(text) } else { None }
    }

    pub(crate) fn bool(&self) -> Result<bool, DocError> {
        if let Data::Bool(yes) = self.value.data { Ok(yes) } else { Err(self.expected(Phrase::DocFlag)) }
    }

    /// Reads an optional boolean field, which defaults to false.
    pub(crate) fn yes(&self, name: &str) -> Result<bool, DocError> {
        self.get(name).map_or(Ok(false), |field| field.bool())
    }

    pub(crate) const fn as_number(&self) -> Option<Number> {
        if let Data::Number(number) = self.value.data { Some(number) } else { None }
    }

    pub(crate) fn whole(&self, what: Phrase, lowest: u64, highest: u64) -> Result<u64, DocError> {
        self.as_number().and_then(Number::as_whole).filter(|n| (lowest..=highest).contains(n)).ok_or_else(|| {
            self.expected(Phrase::DocWhole.with("what", what).with("lowest", lowest).with("highest", highest))
        })
    }

    /// Reads a number of milliseconds, and returns it in microseconds. `max` is in microseconds.
    pub(crate) fn micros(&self, what: Phrase, highest: u64) -> Result<u64, DocError> {
        let Some(number) = self.as_number() else {
            return Err(self.expected(Phrase::DocMillis.with("what", what)));
        };
        match number.scaled(1_000) {
            Some(micros) if micros <= highest => Ok(micros),
            Some(_) => Err(self.expected(Phrase::DocAtMost.with("what", what).with("most", in_words(highest)))),
            None => Err(self.expected(Phrase::DocMillisFine.with("what", what))),
        }
    }

    /// Returns the index of this string in `known`.
    pub(crate) fn word(&self, kind: Phrase, known: &[&str]) -> Result<usize, DocError> {
        let text = self.text()?;
        #[cfg(test)]
        crate::scenario::format::samples_test::note_word(&kind.into(), known, text);
        known.iter().position(|one| *one == text).ok_or_else(|| self.unknown(kind, text, known))
    }
}
