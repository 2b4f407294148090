//! Parses a single document: a scenario, or status output with any surrounding text.

use std::ops::Range;

use super::decode::encoding::FILE_MAX;
use super::decode::{encoding, keys, strip_colors, whitespace};
use super::exported_page::exported_scenario;
use super::prose;
use super::status::import::{self, hint};
use super::status::{self, Outputs, refusal, surroundings};
use crate::scenario::format::read::{Reader, read_scenario};
use crate::scenario::syntax::{Cursor, DocError, Position, Value, json};
use crate::scenario::{self, Scenario, format, limits};
use crate::text::Phrase;

/// A parsed input document: a scenario, either written by the user or derived from Ceph's status output.
pub struct Document {
    pub scenario: Scenario,
    /// The status output that the scenario was derived from, if any.
    pub(crate) status_outputs: Outputs,
}

impl Document {
    pub(super) fn from_scenario(scenario: Scenario) -> Self {
        Self { scenario, status_outputs: Outputs::default() }
    }

    pub const fn is_status(&self) -> bool {
        !self.status_outputs.is_empty()
    }

    /// Decodes and parses a file's contents: UTF-8, or UTF-16 with a byte order mark.
    pub fn open(bytes: &[u8]) -> Result<Self, DocError> {
        let encoding::Decoded { text, encoding_error } = encoding::decode(bytes)?;
        match (parse_document(&text), encoding_error) {
            (Ok(document), Some(error)) if !document.is_status() => Err(error),
            (Err(_), Some(error)) if resembles_scenario(&text) => Err(error),
            (result, _) => result,
        }
    }
}

/// Whether a text that does not parse has a statement or a field of a scenario. Invalid bytes may follow any keyword.
pub(super) fn resembles_scenario(text: &str) -> bool {
    let starts_with_keyword = |line: &str| {
        let mut words = line.split(|c: char| !c.is_ascii_alphabetic());
        words.find(|word| !word.is_empty()).is_some_and(|word| is_statement(&word.to_ascii_lowercase()))
    };
    has_scenario_fields(text) || text.lines().any(starts_with_keyword)
}

/// Parses a scenario in the text or JSON format, an exported web page, or the output of Ceph commands such as
/// `ceph mon dump`.
///
/// # Errors
/// Fails if the document is empty, too large or invalid.
pub fn read(document: &str) -> Result<Scenario, DocError> {
    let exported = exported_scenario(document).transpose()?;
    let document = exported.as_deref().unwrap_or(document);

    let scenario_error = match parse_scenario_only(document, read_scenario) {
        Ok(scenario) => return Ok(scenario),
        Err(error) => error,
    };
    if is_scenario(document) {
        return Err(scenario_error);
    }

    match parse_document(document) {
        Ok(parsed) => Ok(parsed.scenario),
        // The text was not recognized as Ceph's output either, and the scenario's error is the more specific one.
        Err(error) if error.message == refusal::with_next_step(Phrase::GivenNothing) => Err(scenario_error),
        Err(error) => Err(error),
    }
}

/// Parses a scenario, but not Ceph output. Secret keys are masked in any error message that quotes the text.
pub(crate) fn parse_scenario_only(document: &str, read: Reader) -> Result<Scenario, DocError> {
    let result = scenario::parse_with(document, read);
    if result.is_err()
        && let Some(masked) = mask_secret_keys(document)
        && let Err(masked_error) = scenario::parse_with(&masked, read)
    {
        return Err(masked_error);
    }
    result
}

/// Returns the document with its secret keys masked, or `None` if it has none.
pub fn mask_secret_keys(document: &str) -> Option<String> {
    let masked = keys::mask(document.as_bytes());
    (masked != document.as_bytes()).then(|| String::from_utf8_lossy(&masked).into_owned())
}

/// Whether a document is meant as a scenario, so that its errors are reported as scenario errors.
fn is_scenario(document: &str) -> bool {
    let document = document.trim_start_matches('\u{feff}');
    let Some(first_statement) = scenario::first_statement(document) else { return true };
    if document.len() > limits::DOCUMENT_MAX {
        // This is too large to parse as a scenario, so look only for the field that lists a monmap's members.
        return !document.contains("\"mons\"");
    }

    if first_statement.starts_with('{') {
        return match json::parse_value(&mut Cursor::new(document)) {
            Ok(value) => import::classify(&value) == import::JsonKind::Scenario,
            // Invalid JSON counts as Ceph's only if it mentions monitors and has no field of a scenario.
            Err(_) => has_scenario_fields(document) || !document.contains("mon"),
        };
    }
    is_statement(first_statement)
}

fn is_statement(line: &str) -> bool {
    let first_word = line.split_whitespace().next().unwrap_or_default();
    // Exclude `fsid` and `cluster`, which also start lines in Ceph's output, and `rule`, which starts sentences.
    format::text::statement_keywords().contains(&first_word) && !matches!(first_word, "fsid" | "cluster" | "rule")
}

/// Whether the text is a scenario with no Ceph output, except what its comments, notes and questions quote.
fn only_quotes_output(text: &str) -> bool {
    if !scenario::first_statement(text).is_some_and(is_statement) {
        return false;
    }

    let may_quote = |line: &str| ["#", "note ", "ask "].iter().any(|start| line.trim_start().starts_with(start));
    let other_lines: Vec<&str> = text.lines().filter(|line| !may_quote(line)).collect();
    Outputs::from_text(&surroundings::strip_formatting(&other_lines.join("\n"))).is_empty()
}

fn has_scenario_fields(json: &str) -> bool {
    ["\"monscope\"", "\"monitors\"", "\"script\""].iter().any(|field| json.contains(field))
}

/// Whether the text is JSON that shares a field name, such as `monitors`, with scenarios, but does not claim to be one.
pub(super) fn only_resembles_scenario(text: &str) -> bool {
    text.trim_start().starts_with('{') && has_scenario_fields(text) && !has_version_field(text)
}

fn has_version_field(text: &str) -> bool {
    if text.len() <= limits::DOCUMENT_MAX
        && let Ok(value) = json::parse(text)
    {
        return value.fields().iter().any(|field| field.name == "monscope");
    }
    text.contains("\"monscope\"")
}

/// Reads an already parsed document: a scenario in its JSON form, or Ceph's JSON output.
pub(crate) fn read_value(value: &Value) -> Result<Scenario, DocError> {
    if import::classify(value) == import::JsonKind::Scenario {
        return scenario::parse_value(value);
    }
    Outputs::from_value(value).merge().map_err(|error| error.unwrap_or_else(|| import::no_monitors_error(value)))
}

/// Parses a scenario that was passed as an object.
///
/// # Errors
/// Fails like `read_value`, but without a line or column, because there is no source text.
pub fn read_object(object: &Value) -> Result<Scenario, DocError> {
    read_value(object).map_err(|error| error.at(Position::NOWHERE))
}

/// Like [`read`], but also accepts prose and markup anywhere around the statements.
pub(crate) fn parse_document(text: &str) -> Result<Document, DocError> {
    let masked = mask_secret_keys(text);
    let (found_scenario, status_outputs) = find_or_derive_scenario(masked.as_deref().unwrap_or(text));
    match found_scenario? {
        FoundScenario::Written(scenario) => Ok(Document::from_scenario(scenario)),
        FoundScenario::Derived(scenario) => Ok(Document { scenario, status_outputs }),
    }
}

pub(super) enum FoundScenario {
    /// A scenario that the document itself contains.
    Written(Scenario),
    /// A scenario derived from status output.
    Derived(Scenario),
}

/// Finds a scenario in the document, or derives one from its status output. Also returns the Ceph command outputs
/// found, which the diagnosis can use even if they yield no scenario.
pub(super) fn find_or_derive_scenario(document: &str) -> (Result<FoundScenario, DocError>, Outputs) {
    if document.len() > FILE_MAX {
        return (refusal::reject(Phrase::GivenLong), Outputs::default());
    }

    let scenario_error = match scenario::parse(document) {
        Ok(scenario) => return (Ok(FoundScenario::Written(scenario)), Outputs::default()),
        Err(error) => error,
    };

    // JSON this large is probably one command's raw output, so first try it without stripping any formatting.
    if document.len() > limits::DOCUMENT_MAX && document.starts_with('{') {
        let outputs = Outputs::from_text(document);
        if let Ok(scenario) = outputs.merge() {
            return (Ok(FoundScenario::Derived(scenario)), outputs);
        }
    }

    let text = whitespace::normalize(document);
    let stripped_text = surroundings::strip_formatting(&text);
    let mut outputs = Outputs::from_text(&stripped_text);
    // A cluster derived from a quotation would replace the scenario and its errors.
    if !outputs.is_empty() && only_quotes_output(&text) {
        outputs = Outputs::default();
    }

    let found_scenario = match outputs.merge() {
        Ok(scenario) => Ok(FoundScenario::Derived(scenario)),
        Err(status_error) => {
            find_scenario(document, &text, &stripped_text, status_error, scenario_error).map(FoundScenario::Written)
        }
    };
    (found_scenario, outputs)
}

/// Looks for a scenario in text that has no usable status output. On failure, the error says what the text seems to be.
///
/// `document` is the original, `text` has normalized whitespace, and `stripped_text` also lacks formatting.
/// `status_error` says why status output is unusable, if the reason is known. `scenario_error` comes from parsing
/// `document` as a scenario.
fn find_scenario(
    document: &str,
    text: &str,
    stripped_text: &str,
    status_error: Option<DocError>,
    scenario_error: DocError,
) -> Result<Scenario, DocError> {
    if text.trim().is_empty() {
        return Err(DocError::new(Position::NOWHERE, refusal::with_next_step(Phrase::GivenEmpty)));
    }

    let is_too_large = text.len() > limits::DOCUMENT_MAX;
    if status_error.is_none() {
        if is_too_large {
            return Err(scenario_error);
        }
        if let Some(scenario) = prose::parse_scenario(&strip_colors(document)) {
            return scenario;
        }
    }

    let values = if is_too_large { Vec::new() } else { status::json_values(stripped_text) };
    let json_scenario = values.iter().find(|(value, _)| import::classify(value) == import::JsonKind::Scenario);
    if let Some((value, range)) = json_scenario {
        let scenario = scenario::parse_value(value)?;
        return prose::check_text_around_json(scenario, &blank_out(stripped_text, range));
    }

    let is_json = stripped_text.trim_start().starts_with(['{', '`']);
    if is_json && has_scenario_fields(stripped_text) {
        return Err(scenario_error);
    }

    // For truncated JSON, build the error from the original text: `strip_formatting` may have removed the start of each
    // line, mistaking it for a log prefix.
    let text_to_explain = if status_error.is_none() && hint::is_truncated(text) { text } else { stripped_text };
    Err(refusal::explain_unusable_input(text_to_explain, status_error, values.first().map(|(value, _)| value)))
}

/// Removes a range from `text`, but keeps its line breaks so that the line numbers stay the same.
fn blank_out(text: &str, range: &Range<usize>) -> String {
    let line_breaks = "\n".repeat(text[range.clone()].matches('\n').count());
    [&text[..range.start], &line_breaks, &text[range.end..]].concat()
}
