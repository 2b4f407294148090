//! The outputs of commands that were found in one text.

use super::commands::Found;
use super::gather;
use super::merge::Merged;
use super::opened::Opened;
use crate::input::messages::excerpt;
use crate::input::observation::{Observation, Source};
use crate::scenario::DocError;
use crate::scenario::syntax::{Node, Value};

/// An operator's log can quote the same output any number of times.
const MAX_OUTPUTS: usize = 1_000;

#[derive(Default)]
pub(in crate::input) struct Outputs {
    list: Vec<Output>,
    /// The first output that is truncated or malformed.
    damage: Option<DocError>,
    /// While a quoted text is searched, the line of the quotation: the text's own line numbers mean nothing.
    pub(super) outer_line: Option<u32>,
}

struct Output {
    command: &'static str,
    line: u32,
    text: String,
    found: Found,
}

impl Outputs {
    pub fn in_text(text: &str) -> Self {
        let mut outputs = Self::default();
        gather::gather(text, 0, &mut outputs);
        outputs
    }

    pub fn in_value(value: &Value) -> Self {
        let mut outputs = Self::default();
        gather::look_into(&Node::root(value), 0, &mut outputs);
        outputs
    }

    pub(super) fn add(&mut self, command: &'static str, line: u32, text: &str, found: Found) {
        if self.list.len() == MAX_OUTPUTS {
            self.list.remove(MAX_OUTPUTS / 2);
        }
        self.list.push(Output { command, line: self.outer_line.unwrap_or(line), text: excerpt(text), found });
    }

    pub(super) fn damaged(&mut self, error: DocError) {
        self.damage.get_or_insert(error);
    }

    /// Adds the outputs of another file.
    pub fn append(&mut self, mut other: Self) {
        self.list.append(&mut other.list);
        self.damage = self.damage.take().or(other.damage);
    }

    /// The cluster that the outputs describe together, or why they describe none.
    pub fn merge(&self) -> Result<Opened, Option<DocError>> {
        let mut merged = Merged::default();
        self.list.iter().for_each(|output| merged.add(output.command, &output.found));
        merged.finish(self.damage.clone())
    }

    /// Whether no output was found, not even a damaged one.
    pub const fn is_empty(&self) -> bool {
        self.list.is_empty() && self.damage.is_none()
    }

    pub fn damage(&self) -> Option<&DocError> {
        self.damage.as_ref()
    }

    pub fn observations(&self, file: usize) -> Vec<Observation> {
        let observe = |output: &Output| {
            let source = Source { file, line: output.line.into(), text: output.text.clone(), summary: output.command };
            let facts = output.found.iter().flat_map(|answer| answer.facts.clone());
            facts.map(|fact| Observation { source: source.clone(), ..fact }).collect::<Vec<_>>()
        };
        self.list.iter().flat_map(observe).collect()
    }
}
