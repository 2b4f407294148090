//! Encodes and decodes links that contain a whole run. The `s` parameter holds the scenario's text, either
//! percent-encoded or compressed with zlib and encoded as base64url, whichever is shorter. The zlib checksum detects
//! corruption, and a corrupt link is decoded as far as possible.

use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use super::page_options::{Named, PANELS, PageOptions, Panel, Theme};
use crate::scenario::Scenario;
use crate::scenario::recovery::{PartialParse, parse_with_recovery};
use crate::scenario::syntax::{DocError, Number, Place};
use crate::text::Phrase;

/// The maximum number of invalid lines to report for a link.
const MAX_REPORTED_ERRORS: usize = 3;

const BASE64URL_ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

impl PageOptions {
    /// Returns the options as name-value pairs for a URL or for attributes, without the document and the language. An
    /// enabled flag has an empty value.
    pub fn told(&self) -> Vec<(&'static str, String)> {
        let format_number = |number: Option<u32>| number.map(|number| number.to_string());
        let format_notes_mode = |waits_at_notes: bool| String::from(if waits_at_notes { "wait" } else { "run" });
        let format_flag = |is_on: bool| String::from(if is_on { "" } else { "0" });

        let pairs = [
            ("scenario", self.scenario.map(str::to_owned)),
            ("seed", self.seed.map(|seed| seed.to_string())),
            ("t", self.at.map(|at| Number::thousandths(at.as_micros()).to_string())),
            ("events", format_number(self.events)),
            ("autoplay", self.autoplay.map(format_flag)),
            ("speed", self.speed_milli.map(|speed| Number::thousandths(speed.into()).to_string())),
            ("show", self.show.as_deref().map(format_panels)),
            ("panel", self.panel.map(|item| panel_name(item).to_owned())),
            ("mon", self.mon.as_ref().map(format_monitor)),
            ("event", format_number(self.event)),
            ("theme", (self.theme != Theme::Auto).then(|| self.theme.name().to_owned())),
            ("embed", self.embed.then(String::new)),
            ("notes", self.waits_at_notes.map(format_notes_mode)),
            ("present", self.presents.then(String::new)),
        ];
        pairs.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// Returns the URL fragment for these options. `compressed` is the document compressed with zlib. The document
    /// comes last, so that truncating the link does not lose the other options.
    pub fn to_fragment(&self, compressed: Option<&[u8]>) -> String {
        let mut pairs = self.told();
        if let Some(text) = &self.text {
            pairs.push(("s", encode_document(text, compressed)));
        }
        join_pairs(&pairs)
    }
}

/// Joins names and encoded values. An empty value has no `=`.
pub(crate) fn join_pairs(pairs: &[(&str, String)]) -> String {
    let mut joined = String::new();
    for (name, value) in pairs {
        let separator = if joined.is_empty() { "" } else { "&" };
        let equals_sign = if value.is_empty() { "" } else { "=" };
        joined.extend([separator, name, equals_sign, value]);
    }
    joined
}

/// Returns the shorter encoding of a document. `compressed` is `text` compressed with zlib.
pub(crate) fn encode_document(text: &str, compressed: Option<&[u8]>) -> String {
    // Chat and email programs may end a URL at other punctuation.
    let percent_encoded = percent_encode(text, b"-_");
    match compressed.map(encode_base64url) {
        Some(compressed) if compressed.len() < percent_encoded.len() => compressed,
        _ => percent_encoded,
    }
}

fn panel_name(panel: Panel) -> &'static str {
    PANELS.iter().find(|(_, other)| *other == panel).map_or("", |(name, _)| name)
}

fn format_panels(panels: &[Panel]) -> String {
    panels.iter().copied().map(panel_name).collect::<Vec<_>>().join(",")
}

/// Formats a monitor reference. A name that looks like a number gets the `mon.` prefix.
fn format_monitor(mon: &Named) -> String {
    match mon {
        Named::Rank(rank) => rank.to_string(),
        Named::Name(name) if Number::parse(name).is_some() => ["mon.", name].concat(),
        Named::Name(name) => name.clone(),
    }
}

/// Percent-encodes everything but ASCII letters, digits and `kept_punctuation`.
pub(crate) fn percent_encode(text: &str, kept_punctuation: &[u8]) -> String {
    let mut encoded = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || kept_punctuation.contains(&byte) {
            encoded.push(byte.into());
        } else {
            let hex_digit = |nibble: u8| char::from(b"0123456789ABCDEF"[usize::from(nibble)]);
            encoded.extend(['%', hex_digit(byte >> 4), hex_digit(byte & 15)]);
        }
    }
    encoded
}

/// Encodes bytes as base64url without padding.
fn encode_base64url(bytes: &[u8]) -> String {
    let mut encoded = String::new();
    for chunk in bytes.chunks(3) {
        let byte_at = |index: usize| u32::from(chunk.get(index).copied().unwrap_or_default());
        let bits = (byte_at(0) << 16) | (byte_at(1) << 8) | byte_at(2);
        // Each symbol holds six bits, so a chunk needs one more symbol than it has bytes.
        for index in 0..=chunk.len() {
            let sextet = (bits >> (18 - 6 * index)) & 63;
            encoded.push(char::from(BASE64URL_ALPHABET[sextet as usize]));
        }
    }
    encoded
}

/// Decodes base64url up to the first invalid character.
fn decode_base64url(encoded: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut bits = 0_u32;
    let mut bit_count = 0;
    for symbol in encoded.bytes() {
        let Some(sextet) = BASE64URL_ALPHABET.iter().position(|other| *other == symbol) else {
            break;
        };
        bits = (bits << 6) | sextet as u32;
        bit_count += 6;
        if bit_count >= 8 {
            bit_count -= 8;
            bytes.push((bits >> bit_count) as u8);
            bits &= (1 << bit_count) - 1;
        }
    }
    bytes
}

/// Decompresses a link's document. If it is corrupt, the error holds the complete lines that could be decoded.
pub(in crate::scenario) fn decompress(encoded: &str) -> Result<String, String> {
    match decompress_to_vec_zlib_with_limit(&decode_base64url(encoded), crate::scenario::SAVED_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_err(|error| keep_complete_lines(error.into_bytes())),
        Err(error) => Err(keep_complete_lines(error.output)),
    }
}

/// Returns the text up to the last newline that precedes any invalid UTF-8.
pub(in crate::scenario) fn keep_complete_lines(mut bytes: Vec<u8>) -> String {
    let valid_len = std::str::from_utf8(&bytes).map_or_else(|error| error.valid_up_to(), str::len);
    let last_newline = bytes[..valid_len].iter().rposition(|byte| *byte == b'\n');
    bytes.truncate(last_newline.map_or(0, |last_newline| last_newline + 1));
    String::from_utf8(bytes).unwrap_or_default()
}

/// Parses a link's document. Skips and reports invalid lines, which may be corrupt or from a newer version. The
/// scenario is `None` if the remaining lines do not form one.
pub fn read_in_part(text: &str) -> (Option<Scenario>, Vec<DocError>) {
    let PartialParse { scenario, mut errors, .. } = parse_with_recovery(text);
    if !errors.is_empty() {
        let (max_errors, summary_phrase) = if scenario.is_some() {
            (MAX_REPORTED_ERRORS, Phrase::LinkPartShown)
        } else {
            (1, Phrase::LinkNothingShown)
        };
        errors.truncate(max_errors);
        errors.push(DocError::new(Place::NOWHERE, summary_phrase));
    }
    (scenario, errors)
}
