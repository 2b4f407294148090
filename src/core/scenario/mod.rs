//! Scenarios: what people write, paste or load, as one value.
//!
//! ```text
//! text form --text--+
//! JSON ------json---+--> Value --read--> Scenario --print--> text form, or Value --json--> JSON
//! Ceph's JSON --json-------+--ceph--> Scenario <--ceph-- Ceph's text forms
//! ```
//!
//! One reader, from a small value tree to [`Scenario`], serves the text form and JSON, in which programs hand over
//! their objects; what Ceph prints has its own, on the same tree. Errors know line and column, and the path in the JSON
//! form.

pub mod format;
pub mod gallery;
pub(crate) mod import;
pub mod limits;
pub mod links;
mod model;
mod neutral;
mod rank_order;
mod remarks;
pub mod settings;
pub mod syntax;

pub use crate::compat::scenario::*;
pub use format::read::read_action;
pub use model::*;
pub use rank_order::*;
pub use syntax::error::{DocError, Mistake, Place};

use import::inside::json_inside;
use syntax::cursor::Cursor;
use syntax::value::{Data, Value};

use crate::text::Phrase;

/// The longest document that a run is saved as, in bytes. It says more than what the run was made of: actions that are
/// repeated are written out, and what people did is added.
pub const SAVED_MAX: usize = 32 << 20;
/// The latest instant in it, in microseconds: a run goes on as long as people let it.
const SAVED_TIME_MAX: u64 = 10_000 * limits::TIME_MAX;

/// Parses a scenario in the text or JSON format, or the output of a Ceph command such as `ceph mon dump`.
///
/// # Errors
/// Fails if the document is empty, too large or invalid.
pub fn read(document: &str) -> Result<Scenario, DocError> {
    let is_saved = || ["\nengine ", "\"engine\""].iter().any(|word| document.contains(word));
    if document.len() > SAVED_MAX || document.len() > limits::DOCUMENT_MAX && !is_saved() {
        return Err(DocError::new(Place::NOWHERE, Phrase::DocTooLong));
    }
    let document = document.strip_prefix('\u{feff}').unwrap_or(document);
    let lines = document.lines().map(str::trim);
    let Some(first) = lines.clone().find(|line| !line.is_empty() && !line.starts_with('#')) else {
        return Err(DocError::new(Place::NOWHERE, Phrase::DocEmpty));
    };
    if first.starts_with('{') && lines.clone().find(|line| !line.is_empty()) == Some(first) {
        return read_json(&mut Cursor::new(document));
    }
    let word = first.split_whitespace().next().unwrap_or_default();
    // Ceph has lines that begin with these two words, too.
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
    format::read::scenario(&format::text::parse(document)?).map_err(DocError::without_path)
}

/// Reads what may stand in an `expect` line of this scenario after its time: `never two_leaders`. True: never.
pub fn read_conditions(text: &str, scenario: &Scenario) -> Result<(bool, Vec<Condition>), DocError> {
    let line = ["expect by 0s ", &text.replace('\n', " ")].concat();
    let read = format::text::parse(&line).and_then(|value| format::read::conditions(&value, scenario));
    read.map_err(|error| error.without_path().at(Place::NOWHERE))
}

/// Reads a document that a program made: a scenario in its JSON form, or Ceph's JSON.
pub fn read_value(value: &Value) -> Result<Scenario, DocError> {
    match import::recognise(value) {
        import::Kind::Scenario => {
            if let Data::Object(fields) = &value.data
                && !fields.iter().any(|field| field.name == "monscope")
            {
                return Err(DocError::new(value.at, Phrase::DocNoVersion).with_path("monscope".to_owned()));
            }
            format::read::scenario(value)
        }
        import::Kind::Monitors | import::Kind::Other => import::read(value),
    }
}

/// Reads the JSON at which the cursor stands. After a scenario nothing may follow; after Ceph's output anything may.
fn read_json(cursor: &mut Cursor<'_>) -> Result<Scenario, DocError> {
    let value = syntax::json::parse_value(cursor)?;
    if import::recognise(&value) == import::Kind::Scenario {
        cursor.skip_blanks();
        if cursor.peek().is_some() {
            return Err(DocError::expected(cursor.place, Phrase::DocAfterEnd, Phrase::DocItsEnd));
        }
    }
    read_value(&value)
}
