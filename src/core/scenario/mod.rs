//! The scenario model, and its text and JSON formats.
//!
//! ```text
//! text form --text--+
//! JSON ------json---+--> Value --read--> Scenario --print--> text form, or Value --json--> JSON
//! ```
//!
//! Both formats are parsed into the same value tree, which a single reader converts to a [`Scenario`]. Errors carry a
//! line and column, and for JSON also a path. Ceph's output is parsed in `status_import`.

mod anonymize;
pub mod axis;
mod ceph_limits;
pub mod format;
pub mod gallery;
mod hide;
pub mod lesson;
pub mod limits;
pub mod links;
pub mod mistakes;
mod model;
mod overlays;
mod rank_order;
pub mod recovery;
mod release;
pub mod settings;
pub mod syntax;
mod unsolved;
mod variant;

pub use anonymize::{PLACEHOLDER_FSID, is_placeholder_name, is_uuid, placeholder_name};
pub use format::{action_name, action_phrases};
pub use hide::{Concept, ConceptSet, Hide};
pub use model::*;
pub use overlays::{Overlay, Overlays};
pub use rank_order::addr_key;
pub(crate) use rank_order::rank_order;
pub use release::{connectivity_caveat, release_note, rule_names, rules_off_notice};
pub use variant::Change;

use crate::text::phrase;
use syntax::{Cursor, DocError, Node, Position, Value};

/// The maximum size of a saved run, in bytes. A saved run is larger than its source, because repeated actions are
/// expanded and the user's actions are added.
const SAVED_MAX: usize = 32 << 20;
/// The maximum timestamp in a saved run, in microseconds. It is far above `limits::TIME_MAX`, because an interactive
/// run can be played past that limit.
pub const MAX_SAVED_TIME_US: u64 = 10_000 * limits::TIME_MAX;

/// Returns the document without its byte order mark if it is in the text format, or `None` if it is JSON. Fails if the
/// document is empty or too large.
fn detect_text_format(document: &str) -> Result<Option<&str>, DocError> {
    let is_saved_run = || ["\nengine ", "\"engine\""].iter().any(|marker| document.contains(marker));
    if document.len() > SAVED_MAX || (document.len() > limits::DOCUMENT_MAX && !is_saved_run()) {
        return Err(DocError::new(Position::NOWHERE, phrase::DocTooLong));
    }

    let document = document.strip_prefix('\u{feff}').unwrap_or(document);
    if first_statement(document).is_none() {
        return Err(DocError::new(Position::NOWHERE, phrase::DocEmpty));
    }

    let is_json = document.trim_start().starts_with('{');
    if is_json { Ok(None) } else { Ok(Some(document)) }
}

/// Parses a scenario in monscope's own text or JSON format.
pub fn parse(document: &str) -> Result<Scenario, DocError> {
    parse_with(document, format::read::read_scenario)
}

pub fn parse_with(document: &str, read: format::read::Reader) -> Result<Scenario, DocError> {
    if let Some(text) = detect_text_format(document)? {
        let scenario = read(&format::text::parse(text)?).map_err(DocError::without_path)?;
        return Ok(scenario.with_unsolved_comment(text));
    }

    let mut cursor = Cursor::new(document.trim_start_matches('\u{feff}'));
    let value = syntax::json::parse_value(&mut cursor)?;
    cursor.skip_whitespace();
    if cursor.peek().is_some() {
        return Err(DocError::expected(cursor.position, phrase::DocAfterEnd, phrase::DocItsEnd));
    }
    read(check_version(&value)?)
}

/// Converts a parsed JSON document to a scenario. The `monscope` version field is required.
pub(crate) fn parse_value(value: &Value) -> Result<Scenario, DocError> {
    format::read::read_scenario(check_version(value)?)
}

fn check_version(value: &Value) -> Result<&Value, DocError> {
    if Node::root(value).get("monscope").is_none() {
        return Err(DocError::new(value.at, phrase::DocNoVersion).with_path("monscope".to_owned()));
    }
    Ok(value)
}

/// Returns the first line that is neither blank nor a comment.
pub(crate) fn first_statement(document: &str) -> Option<&str> {
    syntax::characters::split_lines(document).map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Parses the part of an `expect` line that follows the time, such as `never two_leaders`. Returns whether it begins
/// with `never`, and the conditions.
pub fn read_conditions(text: &str, scenario: &Scenario) -> Result<(bool, Vec<Condition>), DocError> {
    let line = ["expect by 0s ", text].concat();
    let result = format::text::parse_for(&line, scenario)
        .and_then(|value| format::read::read_first_expectation(&value, scenario));
    result.map_err(|error| error.without_path().at(Position::NOWHERE))
}

/// Parses the arguments of a `compare` line, such as `option mon_lease 2s` or `at 12s kill 0`.
pub fn read_change(text: &str, scenario: &Scenario) -> Result<Change, DocError> {
    let line = ["compare ", text].concat();
    let result = format::text::parse_for(&line, scenario).and_then(|value| format::read::read_change(&value, scenario));
    result.map_err(|error| error.without_path().at(Position::NOWHERE))
}
