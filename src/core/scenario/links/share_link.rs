//! Encodes and decodes links that contain a whole run. The `s` parameter holds the scenario's text, either
//! percent-encoded or compressed with zlib and encoded as base64url, whichever is shorter. The zlib checksum detects
//! corruption, and a corrupt link is decoded as far as possible.

use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use super::page_options::{Named, PANELS, PageOptions, Panel, Theme};
use crate::scenario::Scenario;
use crate::scenario::recovery::{Recovered, recover};
use crate::scenario::syntax::{DocError, Number, Place};
use crate::text::Phrase;

/// The maximum number of invalid lines to report for a link.
const MAX_NAMED_LINES: usize = 3;

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

impl PageOptions {
    /// Returns the options as name-value pairs for a URL or for attributes, without the document and the language. An
    /// enabled flag has an empty value.
    pub fn told(&self) -> Vec<(&'static str, String)> {
        let number = |number: Option<u32>| number.map(|number| number.to_string());
        let panel = |panel: Panel| PANELS.iter().find(|(_, other)| *other == panel).map_or("", |(name, _)| *name);
        let show = self.show.as_ref().map(|show| show.iter().map(|one| panel(*one)).collect::<Vec<_>>().join(","));
        let notes = |waits: bool| String::from(if waits { "wait" } else { "run" });
        let flag = |on: bool| String::from(if on { "" } else { "0" });
        let all = [
            ("scenario", self.scenario.map(str::to_owned)),
            ("seed", self.seed.map(|seed| seed.to_string())),
            ("t", self.at.map(|at| Number::thousandths(at.0).to_string())),
            ("events", number(self.events)),
            ("autoplay", self.autoplay.map(flag)),
            ("speed", self.speed_milli.map(|speed| Number::thousandths(speed.into()).to_string())),
            ("show", show),
            ("panel", self.panel.map(|one| panel(one).to_owned())),
            ("mon", self.mon.as_ref().map(named)),
            ("event", number(self.event)),
            ("theme", (self.theme != Theme::Auto).then(|| self.theme.name().to_owned())),
            ("embed", self.embed.then(String::new)),
            ("notes", self.waits_at_notes.map(notes)),
            ("present", self.presents.then(String::new)),
        ];
        all.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// Returns the URL fragment for these options. `compressed` is the document compressed with zlib. The document
    /// comes last, so that truncating the link does not lose the other options.
    pub fn to_fragment(&self, packed: Option<&[u8]>) -> String {
        let mut fragment = String::new();
        let mut push = |name: &str, value: &str| {
            let parted = if fragment.is_empty() { "" } else { "&" };
            let equals = if value.is_empty() { "" } else { "=" };
            fragment.extend([parted, name, equals, value]);
        };
        for (name, value) in self.told() {
            push(name, &value);
        }
        if let Some(text) = &self.text {
            let plain = encode(text);
            let packed = packed.map(to_letters);
            push("s", &packed.filter(|packed| packed.len() < plain.len()).unwrap_or(plain));
        }
        fragment
    }
}

/// Formats a monitor reference. A name that looks like a number gets the `mon.` prefix.
fn named(mon: &Named) -> String {
    match mon {
        Named::Rank(rank) => rank.to_string(),
        Named::Name(name) if Number::parse(name).is_some() => ["mon.", name].concat(),
        Named::Name(name) => name.clone(),
    }
}

/// Percent-encodes everything but ASCII letters, digits, `-` and `_`, so that link detectors do not cut the URL short.
fn encode(text: &str) -> String {
    let mut encoded = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_') {
            encoded.push(byte.into());
        } else {
            let digit = |value: u8| char::from(b"0123456789ABCDEF"[usize::from(value)]);
            encoded.extend(['%', digit(byte >> 4), digit(byte & 15)]);
        }
    }
    encoded
}

/// Encodes bytes as base64url without padding.
fn to_letters(bytes: &[u8]) -> String {
    let mut letters = String::new();
    for chunk in bytes.chunks(3) {
        let byte = |place: usize| u32::from(chunk.get(place).copied().unwrap_or_default());
        let bits = byte(0) << 16 | byte(1) << 8 | byte(2);
        let letter = |place: usize| char::from(LETTERS[(bits >> (18 - 6 * place) & 63) as usize]);
        letters.extend((0..=chunk.len()).map(letter));
    }
    letters
}

/// Decodes base64url up to the first invalid character.
fn from_letters(letters: &str) -> Vec<u8> {
    let (mut bytes, mut bits, mut count) = (Vec::new(), 0_u32, 0);
    for letter in letters.bytes() {
        let Some(value) = LETTERS.iter().position(|other| *other == letter) else {
            break;
        };
        bits = bits << 6 | value as u32;
        count += 6;
        if count >= 8 {
            count -= 8;
            bytes.push((bits >> count) as u8);
            bits &= (1 << count) - 1;
        }
    }
    bytes
}

/// Decompresses a link's document. If it is corrupt, the error holds the complete lines that could be decoded.
pub(in crate::scenario) fn unpack(letters: &str) -> Result<String, String> {
    match decompress_to_vec_zlib_with_limit(&from_letters(letters), crate::scenario::SAVED_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_err(|error| whole_lines(error.into_bytes())),
        Err(error) => Err(whole_lines(error.output)),
    }
}

pub(in crate::scenario) fn whole_lines(mut bytes: Vec<u8>) -> String {
    let valid = std::str::from_utf8(&bytes).map_or_else(|error| error.valid_up_to(), str::len);
    let end = bytes[..valid].iter().rposition(|byte| *byte == b'\n');
    bytes.truncate(end.map_or(0, |end| end + 1));
    String::from_utf8(bytes).unwrap_or_default()
}

/// Parses a link's document. Skips and reports invalid lines, which may be corrupt or from a newer version. The
/// scenario is `None` if the remaining lines do not form one.
pub fn read_in_part(text: &str) -> (Option<Scenario>, Vec<DocError>) {
    let Recovered { scenario, mut errors, .. } = recover(text);
    if !errors.is_empty() {
        let (named, outcome) =
            if scenario.is_some() { (MAX_NAMED_LINES, Phrase::LinkPartShown) } else { (1, Phrase::LinkNothingShown) };
        errors.truncate(named);
        errors.push(DocError::new(Place::NOWHERE, outcome));
    }
    (scenario, errors)
}
