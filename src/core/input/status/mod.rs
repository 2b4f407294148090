//! What people bring along, in any form: a scenario, or what Ceph printed, with a mail, a log or a tool's own words
//! around it.
//!
//! ```text
//! bytes --encoding--> text --signs, surroundings--> bare text --gather--> answers of commands --merge--> Opened
//!                      |                             objects, yaml, xml       commands/
//!                      +--typed--> scenario
//! ```

mod commands;
mod gather;
pub(super) mod import;
mod merge;
mod named;
mod objects;
mod opened;
mod own_maps;
pub(super) mod refusal;
mod surroundings;
mod typed;
mod xml;
mod yaml;

pub use super::decode::encoding::FILE_MAX;
use super::decode::{encoding, signs};
pub use opened::{Installed, Opened, View};

use crate::scenario::{DocError, Origin, Place, Scenario, limits};
use crate::text::Phrase;
use import::hint;

/// Reads a file: its cluster, and whatever else it says of the monitors.
pub fn open(bytes: &[u8]) -> Result<Opened, DocError> {
    open_text(&encoding::decode(bytes)?)
}

pub fn read_bytes(bytes: &[u8]) -> Result<Scenario, DocError> {
    open(bytes).map(|opened| opened.scenario)
}

pub fn read(document: &str) -> Result<Scenario, DocError> {
    open_text(document).map(|opened| opened.scenario)
}

/// The same as [`open`], of a text.
pub fn open_text(document: &str) -> Result<Opened, DocError> {
    find(document).map(|opened| Opened { installed: Installed::of(document), ..opened })
}

fn find(document: &str) -> Result<Opened, DocError> {
    if document.len() > FILE_MAX {
        return refusal::refuse(Phrase::GivenLong);
    }
    let written = |scenario| Opened { scenario, ..Opened::default() };
    let plain = crate::scenario::read(document);
    let was_saved = ["\nimported ", "\"imported\""].iter().any(|word| document.contains(word));
    if let Ok(scenario) = &plain
        && (was_saved || scenario.origin == Origin::Written)
    {
        return plain.map(written);
    }
    // A file of that length comes from a command alone, so there is nothing around it that would have to be looked for.
    if document.len() > limits::DOCUMENT_MAX && document.starts_with('{') {
        let mut merged = merge::Merged::default();
        gather::gather(document, 0, &mut merged);
        if let Ok(opened) = merged.finish() {
            return Ok(opened);
        }
    }
    let text = signs::plain(document);
    let bare = surroundings::without(&text);
    let mut merged = merge::Merged::default();
    gather::gather(&bare, 0, &mut merged);
    let known = match merged.finish() {
        Ok(opened) => return Ok(opened),
        Err(known) => known,
    };
    let plain = match plain {
        Ok(scenario) => return Ok(written(scenario)),
        Err(error) => error,
    };
    if known.is_none()
        && text.len() <= limits::DOCUMENT_MAX
        && let Some(text) = typed::as_written(&surroundings::without_colours(&text))
    {
        return crate::scenario::read(&text).map(written);
    }
    if is_scenario_json(&bare) {
        return crate::scenario::read(&bare).map(written).map_err(|_| plain);
    }
    if text.trim().is_empty() {
        return Err(DocError::new(Place::NOWHERE, refusal::then_run(Phrase::GivenEmpty)));
    }
    if known.is_none() && document.len() > limits::DOCUMENT_MAX {
        // What people write is shorter than what Ceph prints.
        return Err(plain);
    }
    // In truncated JSON, the start of each line can be mistaken for a log prefix and stripped.
    let evidence = if known.is_none() && hint::is_cut_off(&text) { &text } else { &bare };
    Err(refusal::explain(evidence, known, plain))
}

fn is_scenario_json(text: &str) -> bool {
    let is_json = text.trim_start().starts_with(['{', '`']);
    is_json && ["\"monscope\"", "\"monitors\"", "\"script\""].iter().any(|field| text.contains(field))
}
