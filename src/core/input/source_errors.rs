//! Collects the errors and warnings of a scenario file.

use std::borrow::Cow;

use super::beside_status::ignored_lines_warning;
use super::document::{Document, mask_secret_keys};
use super::exported_page::exported_scenario;
use super::scenario_text::ScenarioText;
use crate::scenario;
use crate::scenario::recovery::parse_with_recovery;
use crate::scenario::syntax::characters::split_lines;
use crate::scenario::syntax::{DocError, Value, json};
use crate::text::{LocalizedText, passwords, phrase};

pub struct SourceError {
    pub error: DocError,
    /// The line that the error's column refers to, with any keys and passwords masked.
    pub line: Option<String>,
}

/// Lists all errors of a file that [`parse_document`](super::parse_document) rejected with `first_error`.
///
/// The file is parsed again as a scenario. If that does not reproduce `first_error`, its position may refer to other
/// text, so no line is quoted.
pub fn source_errors(text: &str, first_error: DocError) -> Vec<SourceError> {
    let text = unwrap_export(text);
    let masked = mask_secret_keys(&text);
    let text = masked.as_deref().unwrap_or(&text);
    let scenario_text = ScenarioText::new(text);

    let is_beside_status =
        [phrase::DocBesideStatus, phrase::DocAfterStatus].iter().any(|phrase| first_error.message.contains(*phrase));
    let errors = if is_beside_status {
        vec![first_error]
    } else if scenario_text.parse().is_err_and(|error| error == first_error)
        || scenario::parse(text).is_err_and(|error| error == first_error)
    {
        with_other_errors(first_error, &scenario_text.text)
    } else {
        return vec![SourceError { error: first_error, line: None }];
    };

    quote_lines(errors, text)
}

/// Quotes the lines of `errors`, which were found in the valid scenario file `text`.
pub fn with_source_lines(errors: Vec<DocError>, text: &str) -> Vec<SourceError> {
    let text = unwrap_export(text);
    quote_lines(errors, mask_secret_keys(&text).as_deref().unwrap_or(&text))
}

fn quote_lines(errors: Vec<DocError>, text: &str) -> Vec<SourceError> {
    let lines: Vec<&str> = split_lines(text).collect();
    let quote_line = |error: DocError| {
        let line = (error.line as usize).checked_sub(1).and_then(|index| lines.get(index));
        SourceError { line: line.map(|line| passwords::mask(line).into_owned()), error }
    };
    errors.into_iter().map(quote_line).collect()
}

/// Lists the errors in a scenario's text. `first_error` replaces the one in its line, because it may have more advice.
fn with_other_errors(first_error: DocError, text: &str) -> Vec<DocError> {
    let mut errors = parse_with_recovery(text).errors;
    let Some(error) = errors.iter_mut().find(|error| error.line == first_error.line) else { return vec![first_error] };
    *error = first_error;
    errors
}

/// Lists the warnings about the status output that `document` was derived from.
pub fn status_warnings(text: &str, document: &Document) -> Vec<LocalizedText> {
    let mut warnings = document.scenario.remarks();
    warnings.extend(ignored_lines_warning(text, &document.status_outputs));
    warnings
}

/// The syntax tree of a valid scenario file, which has the line number of each value.
pub fn syntax_tree(text: &str) -> Option<Value> {
    let text = ScenarioText::new(&unwrap_export(text)).text;
    scenario::format::text::parse(&text).or_else(|_| json::parse(&text)).ok()
}

/// Returns the scenario of an exported web page, or any other text as it is.
fn unwrap_export(text: &str) -> Cow<'_, str> {
    match exported_scenario(text) {
        Some(Ok(scenario)) => Cow::Owned(scenario),
        _ => Cow::Borrowed(text),
    }
}
