//! Collects the command outputs found in the input, and merges them into a scenario or a list of observations.

use std::collections::BTreeSet;

use super::commands::{ParseResult, ParsedOutput};
use super::gather;
use super::refusal::with_next_step;
use super::views::{View, latest_views};
use crate::input::cluster::derive_scenario;
use crate::input::excerpt::excerpt;
use crate::input::observation::{Fact, Observation, Source};
use crate::scenario::syntax::{Node, Value};
use crate::scenario::{DocError, Place, Scenario};
use crate::text::{Phrase, Strings};

/// Strings that identify the health checks of stretch mode.
const STRETCH_CHECKS: [&str; 2] = ["stretch mode buckets", "Stretch mode buckets"];
/// Maximum number of stored outputs. Limits memory use, because the Rook operator's log can repeat an output
/// indefinitely.
const MAX_OUTPUTS: usize = 1_000;

/// The parsed command outputs of one or more files.
#[derive(Default)]
pub(crate) struct Outputs {
    list: Vec<Output>,
    /// The location of a health check that mentions stretch mode. `ceph status` has no other sign of that mode.
    stretch_check: Option<Source>,
    /// The error of the first output that is truncated or malformed.
    parse_error: Option<DocError>,
    /// While nested text is being scanned, the line of the file that contains it. Outputs in the nested text are
    /// reported at this line.
    pub(super) outer_line: Option<u32>,
}

/// One command's output: its location and the result of parsing it.
struct Output {
    command: &'static str,
    /// The file's index, counting only files that contain outputs.
    file: usize,
    line: u32,
    text: String,
    result: ParseResult,
}

impl Outputs {
    pub fn from_text(text: &str) -> Self {
        let mut outputs = Self::default();
        gather::gather_text(text, 0, &mut outputs);
        if !outputs.list.is_empty() {
            outputs.stretch_check = (1..).zip(text.lines()).find_map(|(line, text)| {
                let summary = STRETCH_CHECKS.into_iter().find(|pattern| text.contains(pattern))?;
                Some(Source { file: 0, line, text: excerpt(text), summary })
            });
        }
        outputs
    }

    pub fn from_value(value: &Value) -> Self {
        let mut outputs = Self::default();
        gather::gather_value(&Node::root(value), 0, &mut outputs);
        outputs
    }

    pub(super) fn add(&mut self, command: &'static str, line: u32, text: &str, result: ParseResult) {
        if self.list.len() == MAX_OUTPUTS {
            self.list.remove(MAX_OUTPUTS / 2);
        }
        self.list.push(Output { command, file: 0, line: self.outer_line.unwrap_or(line), text: excerpt(text), result });
    }

    pub(super) fn record_error(&mut self, error: DocError) {
        self.parse_error.get_or_insert(error);
    }

    /// Adds the outputs of another file.
    pub fn append(&mut self, other: Self) {
        let file = self.list.last().map_or(0, |last| last.file + 1);
        self.list.extend(other.list.into_iter().map(|output| Output { file, ..output }));
        self.stretch_check = self.stretch_check.take().or(other.stretch_check);
        self.parse_error = self.parse_error.take().or(other.parse_error);
    }

    /// Merges the outputs into one scenario. Fails if they describe no cluster, with the reason if it is known.
    pub fn merge(&self) -> Result<Scenario, Option<DocError>> {
        let (mut observations, mut listing_ranges) = (Vec::new(), Vec::new());
        for (output, parsed) in self.parsed_outputs() {
            let start = observations.len();
            observations.extend(output.observations(output.file));
            listing_ranges.extend(parsed.listing.as_ref().map(|listing| (listing, start..observations.len())));
        }
        observations.extend(self.stretch_observation(0));
        let listings = listing_ranges.into_iter().map(|(listing, range)| (listing, &observations[range])).collect();
        let mut scenario =
            derive_scenario(&observations, listings).ok_or_else(|| self.no_cluster_error(&observations))?;
        scenario.import_remarks.extend(self.omissions().map(|(phrase, line)| phrase.with("line", line)));
        Ok(scenario)
    }

    /// Returns the distinct commands whose output is usable, in order of appearance.
    pub fn commands(&self) -> Vec<String> {
        let mut seen_commands = BTreeSet::new();
        let usable = self
            .parsed_outputs()
            .filter(|(output, parsed)| parsed.import_error.is_none() && seen_commands.insert(output.command));
        usable.map(|(output, _)| output.command.to_owned()).collect()
    }

    pub fn views(&self) -> Vec<View> {
        latest_views(self.parsed_outputs().map(|(_, parsed)| parsed))
    }

    fn parsed_outputs(&self) -> impl Iterator<Item = (&Output, &ParsedOutput)> {
        self.list.iter().filter_map(|output| Some((output, output.result.as_ref().ok()?)))
    }

    /// Returns the error that best explains why the outputs describe no cluster.
    fn no_cluster_error(&self, observations: &[Observation]) -> Option<DocError> {
        let first_error =
            self.list.iter().find_map(|it| it.result.as_ref().map_or_else(Some, |it| it.import_error.as_ref()));
        self.parse_error.as_ref().or(first_error).cloned().or_else(|| {
            let answer = observations.iter().rfind(|entry| matches!(entry.fact, Fact::Answer(_)));
            let observation =
                answer.or_else(|| observations.iter().rfind(|entry| matches!(entry.fact, Fact::Release(_))))?;
            let phrase = if answer.is_some() { Phrase::GivenEmptyMap } else { Phrase::GivenOneMon };
            Some(DocError::new(
                Place::NOWHERE,
                with_next_step(phrase.with("name", observation.monitors.first()?.as_str())),
            ))
        })
    }

    /// Whether no output was found, not even a damaged one.
    pub const fn is_empty(&self) -> bool {
        self.list.is_empty() && self.parse_error.is_none()
    }

    /// Returns a warning for each kind of output that was ignored, with the line of its first occurrence.
    pub fn omissions(&self) -> impl Iterator<Item = (Phrase, u64)> {
        let parse_error = self.parse_error.as_ref().map(|error| (Phrase::GivenLeftOut, error.line.into()));
        let unknown_state = self.parsed_outputs().find(|(_, parsed)| {
            parsed.views.iter().any(|view| !view.state.is_empty())
                && !parsed.facts.iter().any(|entry| matches!(entry.fact, Fact::Answer(_)))
        });
        parse_error.into_iter().chain(unknown_state.map(|(output, _)| (Strings::GivenUnknownState, output.line.into())))
    }

    pub fn observations(&self, file: usize) -> Vec<Observation> {
        self.list.iter().flat_map(|output| output.observations(file)).chain(self.stretch_observation(file)).collect()
    }

    fn stretch_observation(&self, file: usize) -> Option<Observation> {
        Some(Observation::new(Fact::StretchMode, Vec::new(), Source { file, ..self.stretch_check.clone()? }))
    }
}

impl Output {
    fn observations(&self, file: usize) -> impl Iterator<Item = Observation> {
        self.result.iter().flat_map(|parsed| &parsed.facts).map(move |fact| {
            let row = &fact.source;
            let text = if row.text.is_empty() { &self.text } else { &row.text }.clone();
            Observation {
                source: Source { file, line: u64::from(self.line) + row.line, text, summary: self.command },
                ..fact.clone()
            }
        })
    }
}
