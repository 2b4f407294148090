//! What commands are given: a scenario by its name, a file, or what another program prints.

use std::fs;
use std::io::{Read, stdin};

use monscope_core::mon::Time;
use monscope_core::paste::{self, Opened};
use monscope_core::scenario::{self, Scenario, gallery};

use crate::output;

/// A built-in scenario, the document in that file, or with `-` the one on standard input.
pub(crate) fn open(name: &str) -> Result<Scenario, String> {
    opened(name).map(|opened| opened.scenario)
}

/// The same, with whatever else it says.
pub(crate) fn opened(name: &str) -> Result<Opened, String> {
    let found = match gallery::find(name) {
        Some(entry) => paste::open_text(entry.text),
        None if name == "-" => {
            let mut bytes = Vec::new();
            // One byte more than is read tells that there is more.
            let most = paste::FILE_MAX as u64 + 1;
            stdin().take(most).read_to_end(&mut bytes).map_err(|error| format!("standard input: {error}"))?;
            paste::open(&bytes)
        }
        None => {
            let bytes = fs::read(name);
            paste::open(&bytes.map_err(|error| format!("{name}: no built-in scenario, and no file: {error}"))?)
        }
    };
    found.map_err(|error| output::escape(&format!("{name}: {error}")))
}

/// An instant, written as a scenario writes it: the value of that option.
pub(crate) fn instant(option: &str, text: &str) -> Result<Time, String> {
    let document = format!("monitors 1\nnote {text} \"\"");
    let read = scenario::read(&document).ok();
    let at = read.and_then(|read| read.notes.first().map(|note| note.at));
    at.ok_or_else(|| format!("{option}: expected an instant like `12s` or `12500ms`, found `{text}`"))
}
