//! Encodes and decodes links that contain a whole run. The `s` parameter holds the scenario's text, either
//! percent-encoded or compressed with zlib and encoded as base64url, whichever is shorter. The zlib checksum detects
//! corruption, and a corrupt link is decoded as far as possible.

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::scenario::Scenario;
use crate::scenario::recovery::{PartialParse, parse_with_recovery};
use crate::scenario::syntax::{DocError, Position};
use crate::text::phrase;

/// The maximum number of invalid lines to report for a link.
const MAX_REPORTED_ERRORS: usize = 3;

/// Base64url without padding. A truncated link may end in the middle of a byte, so trailing bits are allowed.
const BASE64URL: GeneralPurpose = GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// The characters that are percent-encoded in a document. Chat and email programs may end a URL at any of them.
const ESCAPED_IN_DOCUMENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');

/// Returns the shorter encoding of a document. `compressed` is `text` compressed with zlib.
pub fn encode_document(text: &str, compressed: Option<&[u8]>) -> String {
    let percent_encoded = utf8_percent_encode(text, ESCAPED_IN_DOCUMENT).to_string();
    match compressed.map(|bytes| BASE64URL.encode(bytes)) {
        Some(compressed) if compressed.len() < percent_encoded.len() => compressed,
        _ => percent_encoded,
    }
}

/// Decodes base64url up to the first invalid character.
fn decode_base64url(encoded: &str) -> Vec<u8> {
    let mut length = encoded.find(|c| !URL_SAFE.as_str().contains(c)).unwrap_or(encoded.len());
    // One symbol after the last group of four is less than a byte.
    if length % 4 == 1 {
        length -= 1;
    }
    BASE64URL.decode(&encoded[..length]).unwrap_or_default()
}

/// Decompresses a link's document. If it is corrupt, the error holds the complete lines that could be decoded.
pub fn decompress(encoded: &str) -> Result<String, String> {
    match decompress_to_vec_zlib_with_limit(&decode_base64url(encoded), crate::scenario::SAVED_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_err(|error| keep_complete_lines(error.into_bytes())),
        Err(error) => Err(keep_complete_lines(error.output)),
    }
}

/// Returns the text up to the last newline that precedes any invalid UTF-8.
pub fn keep_complete_lines(mut bytes: Vec<u8>) -> String {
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
            (MAX_REPORTED_ERRORS, phrase::LinkPartShown)
        } else {
            (1, phrase::LinkNothingShown)
        };
        errors.truncate(max_errors);
        errors.push(DocError::new(Position::NOWHERE, summary_phrase));
    }
    (scenario, errors)
}
