//! Collects the command outputs found in the input, and merges them into a scenario or a list of observations.

use std::collections::{BTreeMap, BTreeSet};

use super::cluster::{ClusterView, derive_scenario, rank_members};
use super::commands::{ParseResult, ParsedOutput, versions};
use super::excerpt::{Excerpt, excerpt};
use super::listing::Listing;
use super::observation::{Fact, Observation, Source};
use super::refusal::with_next_step;
use super::spans::{OutputSpan, OutputUse};
use super::{gather, spans};
use crate::mon::Release;
use crate::scenario::Scenario;
use crate::scenario::syntax::{DocError, Node, Position, Value};
use crate::text::{Phrase, phrase};

/// Strings that show stretch mode: in the text of `ceph status` since 20.2.0, in health checks, and in `ceph osd dump`.
const STRETCH_MODE_PATTERNS: [&str; 4] =
    ["stretch_mode: ENABLED", "stretch mode buckets", "Stretch mode buckets", "stretch_mode_enabled true"];
/// Maximum number of stored outputs. Limits memory use, because the Rook operator's log can repeat an output
/// indefinitely.
const MAX_OUTPUTS: usize = 1_000;

/// The parsed command outputs of one or more files.
#[derive(Default)]
pub struct Outputs {
    entries: Vec<Output>,
    /// What single lines show about stretch mode and releases. They are not enough to make a text status output.
    line_observations: Vec<Observation>,
    /// The release that a monitor logged at its start.
    logged_release: Option<Release>,
    /// The error of the first output that is truncated or malformed.
    parse_error: Option<DocError>,
    /// What came of the outputs that were added since the last call of `end_spans`.
    pending_uses: Vec<OutputUse>,
    spans: Vec<(OutputSpan, OutputUse)>,
    /// The first line of a status that was not parsed, and that follows every status in the text that was.
    pub damaged_status_line: Option<u32>,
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
            outputs.line_observations.extend(find_stretch_mode(text));
        }
        outputs.line_observations.extend(versions::find_releases(text));
        outputs.logged_release = versions::find_logged_release(text);
        outputs.damaged_status_line = spans::find_damaged_status(text, &outputs.spans);
        outputs
    }

    pub(crate) fn from_value(value: &Value) -> Self {
        let mut outputs = Self::default();
        gather::scan_value(&Node::root(value), 0, &mut outputs);
        outputs
    }

    pub(super) fn add(&mut self, command: &'static str, line: u32, text: &str, result: ParseResult) {
        if self.entries.len() == MAX_OUTPUTS {
            // Drop an output from the middle, to keep both the earliest and the latest ones.
            self.entries.remove(MAX_OUTPUTS / 2);
        }
        self.pending_uses.extend(output_use(&result));
        self.entries.push(Output {
            command,
            file_index: 0,
            line: self.outer_line.unwrap_or(line),
            excerpt: excerpt(text),
            result,
        });
    }

    /// Records that the outputs added since the last call are in `spans`. Does nothing inside a quoted text, whose
    /// lines are not those of the file.
    pub(super) fn end_spans(&mut self, spans: impl IntoIterator<Item = OutputSpan>) {
        if self.outer_line.is_some() {
            return;
        }
        if let Some(output_use) = self.pending_uses.drain(..).max() {
            self.spans.extend(spans.into_iter().map(|span| (span, output_use)));
        }
    }

    pub(super) fn record_error(&mut self, error: DocError) {
        self.parse_error.get_or_insert(error);
    }

    /// Adds the outputs of another file.
    pub fn append(&mut self, other: Self) {
        let file_index = self.entries.last().map_or(0, |last| last.file_index + 1);
        self.entries.extend(other.entries.into_iter().map(|output| Output { file_index, ..output }));
        self.line_observations.extend(other.line_observations);
        self.logged_release = other.logged_release.or(self.logged_release);
        self.parse_error = self.parse_error.take().or(other.parse_error);
    }

    /// Merges the outputs into one scenario. Fails if they describe no cluster, with the reason if it is known.
    pub(crate) fn merge(&self) -> Result<Scenario, Option<DocError>> {
        self.merge_with_logs(&BTreeMap::new(), None, None)
    }

    /// Like [`Self::merge`], but takes the ranks, the leader and the release that the outputs omit from logs.
    pub fn merge_with_logs(
        &self,
        logged_ranks: &BTreeMap<String, u8>,
        logged_leader: Option<&str>,
        logged_release: Option<Release>,
    ) -> Result<Scenario, Option<DocError>> {
        let mut observations = Vec::new();
        let mut listing_ranges = Vec::new();
        for (output, parsed) in self.parsed_outputs() {
            let start = observations.len();
            observations.extend(output.observations(output.file_index));
            if let Some(listing) = &parsed.listing {
                listing_ranges.push((listing, start..observations.len()));
            }
        }
        observations.extend_from_slice(&self.line_observations);
        rank_members(&mut observations, logged_ranks);

        let listings = listing_ranges.into_iter().map(|(listing, range)| (listing, &observations[range])).collect();
        let logged_release = logged_release.or(self.logged_release);
        let Some(mut scenario) = derive_scenario(&observations, listings, logged_leader, logged_release) else {
            return Err(self.no_cluster_error(&observations));
        };
        scenario.import_remarks.extend(self.ignored_output_warnings().map(|(phrase, line)| phrase.with("line", line)));
        Ok(scenario)
    }

    fn parsed_outputs(&self) -> impl Iterator<Item = (&Output, &ParsedOutput)> {
        self.entries.iter().filter_map(|output| Some((output, output.result.as_ref().ok()?)))
    }

    /// Returns the error that best explains why the outputs describe no cluster.
    fn no_cluster_error(&self, observations: &[Observation]) -> Option<DocError> {
        if let Some(error) = self.parse_error.as_ref().or_else(|| self.entries.iter().find_map(Output::error)) {
            return Some(error.clone());
        }

        // No output has an error. Look for a status with an empty monmap, or else a single monitor's metadata.
        let last_status = observations.iter().rfind(|entry| matches!(entry.fact, Fact::Answer(_)));
        let last_release = observations.iter().rfind(|entry| matches!(entry.fact, Fact::Release(_)));
        let (phrase, observation) = match last_status {
            Some(status) => (phrase::GivenEmptyMap, status),
            None => (phrase::GivenOneMon, last_release?),
        };
        let name = observation.monitors.first()?.as_str();
        Some(DocError::new(Position::NOWHERE, with_next_step(phrase.with("name", name))))
    }

    /// Whether no output was found, not even a damaged one.
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.parse_error.is_none()
    }

    /// Returns the line at which the first output begins, or `None` if there is no output.
    pub(crate) fn first_line(&self) -> Option<u32> {
        let error_line = self.parse_error.as_ref().map(|error| error.line);
        self.entries.iter().map(|output| output.line).chain(error_line).min()
    }

    /// Returns the numbers of the lines that belong to an output, if the outputs were read from one text.
    pub(crate) fn used_lines(&self) -> BTreeSet<u32> {
        self.spans.iter().flat_map(|(span, _)| span.first_line..=span.last_line).collect()
    }

    /// Whether the text has a status that was parsed.
    pub fn has_status(&self) -> bool {
        spans::last_status_line(&self.spans).is_some()
    }

    pub(crate) fn has_command(&self, command: &str) -> bool {
        self.entries.iter().any(|output| output.command == command)
    }

    /// Returns a warning for each kind of output that was ignored, with the line of its first occurrence.
    pub fn ignored_output_warnings(&self) -> impl Iterator<Item = (Phrase, u64)> {
        let mut warnings = Vec::new();
        let unknown_state = self.parsed_outputs().find(|(_, parsed)| parsed.has_unknown_state);
        if let Some(error) = &self.parse_error {
            warnings.push((phrase::GivenLeftOut, error.line.into()));
        } else if unknown_state.is_none()
            && self.has_status()
            && let Some(line) = self.damaged_status_line
        {
            warnings.push((phrase::GivenLeftOut, line.into()));
        }
        if let Some((output, _)) = unknown_state {
            warnings.push((phrase::GivenUnknownState, output.line.into()));
        }
        warnings.into_iter()
    }

    pub fn observations(&self, file: usize) -> Vec<Observation> {
        let mut observations: Vec<_> = self.entries.iter().flat_map(|output| output.observations(file)).collect();
        for observation in &self.line_observations {
            let source = Source { file, ..observation.source.clone() };
            observations.push(Observation { source, ..observation.clone() });
        }
        observations
    }
}

/// Returns `None` for an output whose lines remain to be recognized.
fn output_use(result: &ParseResult) -> Option<OutputUse> {
    match result {
        Ok(parsed) if parsed.has_unknown_state => None,
        Ok(parsed) if parsed.observations.iter().any(Observation::is_snapshot) => Some(OutputUse::Status),
        Ok(parsed) if parsed.listing.as_ref().is_some_and(is_cut_before_quorum) => Some(OutputUse::Rejected),
        Ok(_) => Some(OutputUse::Other),
        Err(error) if error.message.contains(phrase::PrintedCutOff) => Some(OutputUse::Rejected),
        Err(_) => None,
    }
}

/// The line of `ceph mon stat` ends with the quorum. Without it, the monmap is still usable.
fn is_cut_before_quorum(listing: &Listing) -> bool {
    let has_quorum_field = listing.command == "ceph mon stat" || listing.election_epoch.is_some();
    has_quorum_field && listing.quorum.is_none()
}

fn find_stretch_mode(text: &str) -> Option<Observation> {
    (1..).zip(text.lines()).find_map(|(line_number, line)| {
        let summary = STRETCH_MODE_PATTERNS.into_iter().find(|pattern| line.contains(pattern))?;
        let source = Source { file: 0, line: line_number, text: excerpt(line), summary };
        Some(Observation::new(Fact::StretchMode, Vec::new(), source))
    })
}

impl Output {
    /// The reason that this output cannot be parsed or simulated.
    fn error(&self) -> Option<&DocError> {
        match &self.result {
            Ok(parsed) => parsed.import_error.as_ref(),
            Err(error) => Some(error),
        }
    }

    /// Returns the output's observations, with their location in `file`.
    fn observations(&self, file: usize) -> impl Iterator<Item = Observation> {
        let observations = self.result.iter().flat_map(|parsed| &parsed.observations);
        observations.map(move |observation| {
            // An observation from a table row has the row's text, and a line number relative to the output.
            let row = &observation.source;
            let text = if row.text == Excerpt::default() { self.excerpt.clone() } else { row.text.clone() };
            let source = Source { file, line: u64::from(self.line) + row.line, text, summary: self.command };
            Observation { source, ..observation.clone() }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Outputs;
    use crate::status_import::surroundings::strip_formatting;
    use crate::status_import::whitespace;

    #[test]
    fn each_sample_is_attributed_to_its_commands() {
        let mut sample_lines = Vec::new();
        let lines = include_str!("../../../tests/pasted/variants.txt").lines();
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let Some(expected) = line.strip_prefix("=> ") else {
                sample_lines.push(line);
                continue;
            };
            let sample = std::mem::take(&mut sample_lines).join("\n");
            let Some((expected_commands, _)) = expected.split_once(" | ") else { continue };

            let outputs = Outputs::from_text(&strip_formatting(&whitespace::normalize(&sample)));
            let usable_outputs = outputs.entries.iter().filter(|output| output.error().is_none());
            let mut commands: Vec<&str> = usable_outputs.map(|output| output.command).collect();
            commands.dedup();
            assert_eq!(commands.join(", "), expected_commands, "{sample}");
        }
    }
}
