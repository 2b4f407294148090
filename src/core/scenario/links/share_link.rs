//! Encodes and decodes links that contain a whole run. The `s` parameter holds the scenario's text, either
//! percent-encoded or compressed with zlib and encoded as base64url, whichever is shorter. The zlib checksum detects
//! corruption, and a corrupt link is decoded as far as possible.

use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use crate::scenario::Scenario;
use crate::scenario::recovery::{PartialParse, parse_with_recovery};
use crate::scenario::syntax::{DocError, Position};
use crate::text::Phrase;

/// The maximum number of invalid lines to report for a link.
const MAX_REPORTED_ERRORS: usize = 3;

const BASE64URL_ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Returns the shorter encoding of a document. `compressed` is `text` compressed with zlib.
pub(crate) fn encode_document(text: &str, compressed: Option<&[u8]>) -> String {
    // Chat and email programs may end a URL at other punctuation.
    let percent_encoded = percent_encode(text, b"-_");
    match compressed.map(encode_base64url) {
        Some(compressed) if compressed.len() < percent_encoded.len() => compressed,
        _ => percent_encoded,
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
pub(crate) fn decompress(encoded: &str) -> Result<String, String> {
    match decompress_to_vec_zlib_with_limit(&decode_base64url(encoded), crate::scenario::SAVED_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_err(|error| keep_complete_lines(error.into_bytes())),
        Err(error) => Err(keep_complete_lines(error.output)),
    }
}

/// Returns the text up to the last newline that precedes any invalid UTF-8.
pub(crate) fn keep_complete_lines(mut bytes: Vec<u8>) -> String {
    let valid_len = std::str::from_utf8(&bytes).map_or_else(|error| error.valid_up_to(), str::len);
    let last_newline = bytes[..valid_len].iter().rposition(|byte| *byte == b'\n');
    bytes.truncate(last_newline.map_or(0, |last_newline| last_newline + 1));
    String::from_utf8(bytes).unwrap_or_default()
}

/// Parses a link's document. Skips and reports invalid lines, which may be corrupt or from a newer version. The
/// scenario is `None` if the remaining lines do not form one.
pub fn read_valid_lines(text: &str) -> (Option<Scenario>, Vec<DocError>) {
    let PartialParse { scenario, mut errors, .. } = parse_with_recovery(text);
    if !errors.is_empty() {
        let (max_errors, summary_phrase) = if scenario.is_some() {
            (MAX_REPORTED_ERRORS, Phrase::LinkPartShown)
        } else {
            (1, Phrase::LinkNothingShown)
        };
        errors.truncate(max_errors);
        errors.push(DocError::new(Position::NOWHERE, summary_phrase));
    }
    (scenario, errors)
}
