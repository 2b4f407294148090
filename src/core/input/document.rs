//! Parses a single document: a scenario, or status output with any surrounding text.

use super::exported_page::exported_scenario;
use super::scenario_text::{ScenarioText, has_scenario_fields};
use super::{beside_status, scenario_text};
use crate::scenario::format::read::Reader;
use crate::scenario::format::text::{has_valid_syntax, statement_keywords};
use crate::scenario::syntax::{DocError, Position, Value, json};
use crate::scenario::{Scenario, limits};
use crate::status_import::listing::hint;
use crate::status_import::{Outputs, listing, refusal, surroundings, whitespace};
use crate::text::colors::strip_colors;
use crate::text::{keys, phrase};
use crate::{scenario, status_import};

/// The longest file that is read, in bytes.
pub const FILE_MAX: usize = 64 << 20;

/// A parsed input document: a scenario, either written by the user or derived from Ceph's status output.
pub struct Document {
    pub scenario: Scenario,
    /// The status output that the scenario was derived from, if any.
    pub status_outputs: Outputs,
}

impl Document {
    pub fn from_scenario(scenario: Scenario) -> Self {
        Self { scenario, status_outputs: Outputs::default() }
    }

    pub const fn is_status(&self) -> bool {
        !self.status_outputs.is_empty()
    }
}

/// Whether a text that does not parse has a statement or a field of a scenario. Invalid bytes may follow any keyword.
pub fn resembles_scenario(text: &str) -> bool {
    let mut keywords = statement_keywords();
    // `fsid` and `cluster` also start lines in Ceph's output, and `rule` and `hide` start sentences.
    keywords.retain(|keyword| !["fsid", "cluster", "rule", "hide"].contains(keyword));
    let is_keyword = |word: &str| keywords.iter().any(|keyword| keyword.eq_ignore_ascii_case(word));
    let starts_with_keyword = |line: &str| {
        let mut words = line.split(|c: char| !c.is_ascii_alphabetic());
        words.find(|word| !word.is_empty()).is_some_and(is_keyword)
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

    match parse_document(document) {
        Ok(parsed) => Ok(parsed.scenario),
        // The text is not Ceph's output either, and the scenario's error is the more specific one.
        Err(error) if [phrase::GivenNothing, phrase::GivenEmpty].iter().any(|it| error.message.contains(*it)) => {
            without_quoting_keys(document, |text| ScenarioText::new(text).parse())
        }
        Err(error) => Err(error),
    }
}

/// Parses a scenario, but not Ceph output.
pub fn parse_scenario_only(document: &str, read: Reader) -> Result<Scenario, DocError> {
    without_quoting_keys(document, |text| scenario::parse_with(text, read))
}

/// Parses a document as it is, but masks secret keys in an error message that quotes the text.
fn without_quoting_keys<T>(document: &str, parse: impl Fn(&str) -> Result<T, DocError>) -> Result<T, DocError> {
    parse(document).map_err(|error| match mask_secret_keys(document) {
        Some(masked) => parse(&masked).err().unwrap_or(error),
        None => error,
    })
}

/// Returns the document with its secret keys masked, or `None` if it has none.
pub fn mask_secret_keys(document: &str) -> Option<String> {
    let masked = keys::mask(document.as_bytes());
    (masked != document.as_bytes()).then(|| String::from_utf8_lossy(&masked).into_owned())
}

/// Whether the text is JSON that shares a field name, such as `monitors`, with scenarios, but does not claim to be one.
pub fn only_resembles_scenario(text: &str) -> bool {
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
    if listing::classify(value) == listing::JsonKind::Scenario {
        return scenario::parse_value(value);
    }
    Outputs::from_value(value).merge().map_err(|error| error.unwrap_or_else(|| listing::no_monitors_error(value)))
}

/// Parses a scenario that was passed as an object.
///
/// # Errors
/// Fails like `read_value`, but without a line or column, because there is no source text.
pub fn read_object(object: &Value) -> Result<Scenario, DocError> {
    read_value(object).map_err(|error| error.at(Position::NOWHERE))
}

/// Parses a document where a scenario is expected.
pub fn parse_document(text: &str) -> Result<Document, DocError> {
    without_quoting_keys(text, |text| {
        let (found_scenario, status_outputs) = find_or_derive_scenario(text);
        if let Some(error) = mixed_input_error(text, &found_scenario, &status_outputs) {
            return parse_fenced_scenario(text).unwrap_or(Err(error)).map(Document::from_scenario);
        }
        match found_scenario? {
            FoundScenario::Written(scenario) => Ok(Document::from_scenario(scenario)),
            FoundScenario::Derived(scenario) => Ok(Document { scenario, status_outputs }),
        }
    })
}

/// Returns an error if a text has both statements and status output.
pub fn statements_beside_status(text: &str) -> Option<DocError> {
    let (found_scenario, outputs) = find_or_derive_scenario(text);
    mixed_input_error(text, &found_scenario, &outputs)
}

fn mixed_input_error(text: &str, found: &Result<FoundScenario, DocError>, outputs: &Outputs) -> Option<DocError> {
    let derived = if let Ok(FoundScenario::Derived(scenario)) = found { Some(scenario) } else { None };
    beside_status::statement_error(text, outputs, derived)
}

/// Parses the code fences of a document, if they have a scenario of their own and the status output is elsewhere.
fn parse_fenced_scenario(document: &str) -> Option<Result<Scenario, DocError>> {
    let scenario_text = ScenarioText::new(document);
    let is_separate = scenario_text.is_fenced_scenario() && find_or_derive_scenario(&scenario_text.text).1.is_empty();
    is_separate.then(|| scenario_text.parse())
}

pub enum FoundScenario {
    /// A scenario that the document itself contains.
    Written(Scenario),
    /// A scenario derived from status output.
    Derived(Scenario),
}

/// Derives a scenario from the document's status output, or else parses the document as a scenario. Output that a
/// statement or a comment quotes does not count. Also returns the Ceph command outputs found, which the diagnosis can
/// use even if they yield no scenario.
pub fn find_or_derive_scenario(document: &str) -> (Result<FoundScenario, DocError>, Outputs) {
    if document.len() > FILE_MAX {
        return (refusal::reject(phrase::GivenLong), Outputs::default());
    }
    if let Ok(scenario) = scenario::parse(document) {
        return (Ok(FoundScenario::Written(scenario)), Outputs::default());
    }

    let has_statements = scenario_text::first_statement_line(document).is_some();
    let without_statements = if has_statements { &scenario_text::without_statements(document) } else { document };
    // Colors can split a key.
    let other_text = strip_colors(without_statements);
    let other_text = &mask_secret_keys(&other_text).unwrap_or(other_text);

    // JSON this large is probably one command's raw output, so first try it without stripping any formatting.
    if other_text.len() > limits::DOCUMENT_MAX && other_text.starts_with('{') {
        let outputs = Outputs::from_text(other_text);
        if let Ok(scenario) = outputs.merge() {
            return (Ok(FoundScenario::Derived(scenario)), outputs);
        }
    }

    let outputs = Outputs::from_text(&strip_formatting(other_text));
    let found_scenario = match outputs.merge() {
        Ok(scenario) => Ok(FoundScenario::Derived(scenario)),
        Err(status_error) if !outputs.is_empty() => Err(explain_unusable_input(other_text, status_error)),
        Err(_) => parse_written_scenario(document, has_statements).map(FoundScenario::Written),
    };
    (found_scenario, outputs)
}

pub(super) fn strip_formatting(text: &str) -> String {
    surroundings::strip_formatting(&whitespace::normalize(text))
}

/// Parses a document that has no status output. If it is not meant as a scenario, the error says what it seems to be.
fn parse_written_scenario(document: &str, has_statements: bool) -> Result<Scenario, DocError> {
    if whitespace::normalize(document).trim().is_empty() {
        return refusal::reject(phrase::GivenEmpty);
    }

    let scenario_error = match ScenarioText::new(document).parse() {
        Ok(scenario) => return Ok(scenario),
        Err(error) => error,
    };
    if has_statements || document.len() > limits::DOCUMENT_MAX || document.contains("\"monscope\"") {
        return Err(scenario_error);
    }

    let error = explain_unusable_input(document, None);
    let first_line = scenario::first_statement(document).unwrap_or_default();
    // Many single words resemble a keyword.
    let is_scenario = (first_line.contains(' ') && scenario_text::is_meant_as_statement(first_line, &scenario_error))
        || (has_valid_syntax(first_line) && scenario_error.message.contains(phrase::DocNeedsTime))
        || (first_line.starts_with(['{', '`']) && has_scenario_fields(document));
    if is_scenario && error.message.contains(phrase::GivenNothing) { Err(scenario_error) } else { Err(error) }
}

/// `status_error` says why the status output in `text` is unusable, if the reason is known.
fn explain_unusable_input(text: &str, status_error: Option<DocError>) -> DocError {
    // Truncated JSON is explained as it is, because the start of each line can be mistaken for a log prefix.
    let is_truncated = status_error.is_none() && hint::is_truncated(text);
    let text = if is_truncated { whitespace::normalize(text) } else { strip_formatting(text) };
    let json = if text.len() > limits::DOCUMENT_MAX { None } else { status_import::first_json_value(&text) };
    refusal::explain_unusable_input(&text, status_error, json.as_ref())
}
