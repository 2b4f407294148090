//! Collects the command outputs found in the input, and merges them into a scenario or a list of observations.

use std::collections::BTreeSet;

use super::commands::{ParseResult, ParsedOutput};
use super::gather;
use super::refusal::with_next_step;
use super::views::{View, latest_views};
use crate::input::cluster::derive_scenario;
use crate::input::excerpt::{Excerpt, excerpt};
use crate::input::observation::{Fact, Observation, Source};
use crate::scenario::syntax::{Node, Value};
use crate::scenario::{DocError, Place, Scenario};
use crate::text::Phrase;

/// Strings that identify the health checks of stretch mode.
const STRETCH_CHECK_PATTERNS: [&str; 2] = ["stretch mode buckets", "Stretch mode buckets"];
/// Maximum number of stored outputs. Limits memory use, because the Rook operator's log can repeat an output
/// indefinitely.
const MAX_OUTPUTS: usize = 1_000;

/// The parsed command outputs of one or more files.
#[derive(Default)]
pub(crate) struct Outputs {
    entries: Vec<Output>,
    /// The location of a health check that mentions stretch mode. `ceph status` has no other sign of that mode.
    stretch_check_source: Option<Source>,
    /// The error of the first output that is truncated or malformed.
    parse_error: Option<DocError>,
    /// The line of the first JSON value that is incomplete, even if too little remains to identify its command.
    pub(super) incomplete_json_line: Option<u32>,
    /// While nested text is being scanned, the line of the file that contains it. Outputs in the nested text are
    /// reported at this line.
    pub(super) outer_line: Option<u32>,
}

/// One command's output: its location and the result of parsing it.
struct Output {
    command: &'static str,
    /// The file's index, counting only files that contain outputs.
    file_index: usize,
    line: u32,
    excerpt: Excerpt,
    result: ParseResult,
}

impl Outputs {
    pub fn from_text(text: &str) -> Self {
        let mut outputs = Self::default();
        gather::scan_text(text, 0, &mut outputs);
        if !outputs.entries.is_empty() {
            outputs.stretch_check_source = (1..).zip(text.lines()).find_map(|(line, text)| {
                let summary = STRETCH_CHECK_PATTERNS.into_iter().find(|pattern| text.contains(pattern))?;
                Some(Source { file: 0, line, text: excerpt(text), summary })
            });
        }
        outputs
    }

    pub fn from_value(value: &Value) -> Self {
        let mut outputs = Self::default();
        gather::scan_value(&Node::root(value), 0, &mut outputs);
        outputs
    }

    pub(super) fn add(&mut self, command: &'static str, line: u32, text: &str, result: ParseResult) {
        if self.entries.len() == MAX_OUTPUTS {
            self.entries.remove(MAX_OUTPUTS / 2);
        }
        self.entries.push(Output {
            command,
            file_index: 0,
            line: self.outer_line.unwrap_or(line),
            excerpt: excerpt(text),
            result,
        });
    }

    pub(super) fn record_error(&mut self, error: DocError) {
        self.parse_error.get_or_insert(error);
    }

    /// Adds the outputs of another file.
    pub fn append(&mut self, other: Self) {
        let file_index = self.entries.last().map_or(0, |last| last.file_index + 1);
        self.entries.extend(other.entries.into_iter().map(|output| Output { file_index, ..output }));
        self.stretch_check_source = self.stretch_check_source.take().or(other.stretch_check_source);
        self.parse_error = self.parse_error.take().or(other.parse_error);
    }

    /// Merges the outputs into one scenario. Fails if they describe no cluster, with the reason if it is known.
    pub fn merge(&self) -> Result<Scenario, Option<DocError>> {
        let (mut observations, mut listing_ranges) = (Vec::new(), Vec::new());
        for (output, parsed) in self.parsed_outputs() {
            let start = observations.len();
            observations.extend(output.observations(output.file_index));
            listing_ranges.extend(parsed.listing.as_ref().map(|listing| (listing, start..observations.len())));
        }
        observations.extend(self.stretch_observation(0));
        let listings = listing_ranges.into_iter().map(|(listing, range)| (listing, &observations[range])).collect();
        let mut scenario =
            derive_scenario(&observations, listings).ok_or_else(|| self.no_cluster_error(&observations))?;
        scenario.import_remarks.extend(self.ignored_output_warnings().map(|(phrase, line)| phrase.with("line", line)));
        Ok(scenario)
    }

    /// Returns the distinct commands whose output is usable, in order of appearance.
    pub fn commands(&self) -> Vec<String> {
        let mut seen_commands = BTreeSet::new();
        let usable_outputs = self
            .parsed_outputs()
            .filter(|(output, parsed)| parsed.import_error.is_none() && seen_commands.insert(output.command));
        usable_outputs.map(|(output, _)| output.command.to_owned()).collect()
    }

    pub fn views(&self) -> Vec<View> {
        latest_views(self.parsed_outputs().map(|(_, parsed)| parsed))
    }

    fn parsed_outputs(&self) -> impl Iterator<Item = (&Output, &ParsedOutput)> {
        self.entries.iter().filter_map(|output| Some((output, output.result.as_ref().ok()?)))
    }

    /// Returns the error that best explains why the outputs describe no cluster.
    fn no_cluster_error(&self, observations: &[Observation]) -> Option<DocError> {
        let first_error = self
            .entries
            .iter()
            .find_map(|output| output.result.as_ref().map_or_else(Some, |parsed| parsed.import_error.as_ref()));
        self.parse_error.as_ref().or(first_error).cloned().or_else(|| {
            let last_status = observations.iter().rfind(|entry| matches!(entry.fact, Fact::Answer(_)));
            let observation =
                last_status.or_else(|| observations.iter().rfind(|entry| matches!(entry.fact, Fact::Release(_))))?;
            let phrase = if last_status.is_some() { Phrase::GivenEmptyMap } else { Phrase::GivenOneMon };
            Some(DocError::new(
                Place::NOWHERE,
                with_next_step(phrase.with("name", observation.monitors.first()?.as_str())),
            ))
        })
    }

    /// Whether no output was found, not even a damaged one.
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.parse_error.is_none()
    }

    /// Returns a warning for each kind of output that was ignored, with the line of its first occurrence.
    pub fn ignored_output_warnings(&self) -> impl Iterator<Item = (Phrase, u64)> {
        let parse_error = self.parse_error.as_ref().map(|error| (Phrase::GivenLeftOut, error.line.into()));
        let parse_error = parse_error.or(self.incomplete_json_line.map(|line| (Phrase::GivenIncomplete, line.into())));
        let output_with_unknown_state = self.parsed_outputs().find(|(_, parsed)| {
            parsed.views.iter().any(|view| !view.state.is_empty())
                && !parsed.observations.iter().any(|entry| matches!(entry.fact, Fact::Answer(_)))
        });
        parse_error
            .into_iter()
            .chain(output_with_unknown_state.map(|(output, _)| (Phrase::GivenUnknownState, output.line.into())))
    }

    pub fn observations(&self, file: usize) -> Vec<Observation> {
        self.entries.iter().flat_map(|output| output.observations(file)).chain(self.stretch_observation(file)).collect()
    }

    fn stretch_observation(&self, file: usize) -> Option<Observation> {
        Some(Observation::new(Fact::StretchMode, Vec::new(), Source { file, ..self.stretch_check_source.clone()? }))
    }
}

impl Output {
    fn observations(&self, file: usize) -> impl Iterator<Item = Observation> {
        self.result.iter().flat_map(|parsed| &parsed.observations).map(move |fact| {
            let row_source = &fact.source;
            let text = if row_source.text == Excerpt::default() { &self.excerpt } else { &row_source.text }.clone();
            Observation {
                source: Source { file, line: u64::from(self.line) + row_source.line, text, summary: self.command },
                ..fact.clone()
            }
        })
    }
}
