//! Decides whether a text is a scenario or Ceph's output.

use super::status::import;
use super::status::import::inside::json_inside;
use crate::scenario::syntax::{Cursor, Value};
use crate::scenario::{self, DocError, Place, Scenario, format, syntax};

/// Parses a scenario in the text or JSON format, or the output of a Ceph command such as `ceph mon dump`.
///
/// # Errors
/// Fails if the document is empty, too large or invalid.
pub fn read(document: &str) -> Result<Scenario, DocError> {
    let own = scenario::parse(document);
    let document = document.strip_prefix('\u{feff}').unwrap_or(document);
    let Some(first) = scenario::first_statement(document)
        .filter(|_| own.is_err() && document.len() <= scenario::limits::DOCUMENT_MAX)
    else {
        return own;
    };
    if document.trim_start().starts_with('{') {
        let value = syntax::json::parse_value(&mut Cursor::new(document))?;
        return if import::recognise(&value) == import::Kind::Scenario { own } else { import::read(&value) };
    }
    let word = first.split_whitespace().next().unwrap_or_default();
    let is_text = format::text::statements().contains(&word) && !matches!(word, "fsid" | "cluster");
    if !is_text {
        let no_json = match json_inside(document) {
            Ok(found) => return found,
            Err(error) => error,
        };
        if let Some(found) = import::read_text(document) {
            return found;
        }
        if let Some(error) = no_json {
            return Err(error);
        }
        if let Some(said) = import::of_text(document) {
            return Err(DocError::new(Place { line: 1, column: 1 }, said));
        }
    }
    own
}

/// Reads a document that a program made: a scenario in its JSON form, or Ceph's JSON.
pub fn read_value(value: &Value) -> Result<Scenario, DocError> {
    match import::recognise(value) {
        import::Kind::Scenario => scenario::parse_value(value),
        import::Kind::Monitors | import::Kind::Other => import::read(value),
    }
}
