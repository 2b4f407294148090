//! Decodes a whole file to a string.

use monscope_core::input::document::resembles_scenario;
use monscope_core::input::exported_page::exported_scenario;
use monscope_core::input::{Document, FILE_MAX, parse_document};
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::text::Phrase;

use super::format::unsupported_message;
use super::lines::LineSplitter;
use super::{Decoder, Problem, Sink};
use crate::phrase;

#[derive(Debug, PartialEq)]
pub(crate) struct Decoded {
    pub(crate) text: String,
    /// Names the first line with invalid bytes. Ceph's output is read despite them, but a scenario must be refused.
    pub(crate) encoding_error: Option<DocError>,
}

/// Decodes and parses a file's contents: UTF-8, or UTF-16 with a byte order mark.
pub fn open_document(bytes: &[u8]) -> Result<Document, DocError> {
    let Decoded { text, encoding_error } = decode(bytes)?;
    match (parse_document(&text), encoding_error) {
        (Ok(document), Some(error)) if !document.is_status() => Err(error),
        (Err(_), Some(error)) if resembles_scenario(&text) => Err(error),
        (result, _) => result,
    }
}

/// Returns the text that [`open_document`] parses, or an empty one if the file cannot be decoded.
pub fn document_text(bytes: &[u8]) -> String {
    decode(bytes).map(|file| file.text).unwrap_or_default()
}

/// Returns the text with `\n` line breaks. The text files of an archive are concatenated. An exported web
/// page gives its scenario.
pub(crate) fn decode(bytes: &[u8]) -> Result<Decoded, DocError> {
    let mut sink = TextSink::default();
    let mut decoder = Decoder::new("");
    for chunk in bytes.chunks(64 << 10) {
        // The limit applies before and after decompression.
        if bytes.len().max(sink.bytes.len()) > FILE_MAX {
            return Err(unsupported_error(phrase::GivenLong));
        }
        decoder.feed(chunk, &mut sink);
    }
    decoder.finish(&mut sink);

    let encoding_error = sink.encoding_error.take();
    let text = sink.into_text()?;
    Ok(match exported_scenario(&text).transpose()? {
        Some(text) => Decoded { encoding_error: error_in_exported_scenario(&text, encoding_error), text },
        None => Decoded { text, encoding_error },
    })
}

/// Checks that a scenario file that an element loads is UTF-8, or UTF-16 with a byte order mark.
///
/// # Errors
/// Names the first line with invalid bytes.
pub fn check_encoding(bytes: &[u8]) -> Result<(), DocError> {
    let mut sink = TextSink::default();
    let mut splitter = LineSplitter::new();
    splitter.feed(bytes, &mut sink);
    splitter.finish(&mut sink);
    sink.encoding_error.map_or(Ok(()), Err)
}

/// Builds the error for a call of [`Sink::invalid_bytes`] that follows `previous_line_count` lines.
pub(crate) fn encoding_error(reason: Phrase, previous_line_count: u64) -> DocError {
    DocError::new(Position::NOWHERE, reason.with("line", previous_line_count + 1))
}

/// Returns the encoding error of an exported web page, unless the invalid bytes are outside its scenario.
pub(crate) fn error_in_exported_scenario(scenario: &str, page_error: Option<DocError>) -> Option<DocError> {
    if scenario.contains(char::REPLACEMENT_CHARACTER) { page_error } else { None }
}

fn unsupported_error(description: Phrase) -> DocError {
    DocError::new(Position::NOWHERE, unsupported_message(description))
}

/// Concatenates all decoded lines into one buffer.
#[derive(Default)]
struct TextSink {
    bytes: Vec<u8>,
    problem: Option<Problem>,
    encoding_error: Option<DocError>,
}

impl TextSink {
    fn into_text(self) -> Result<String, DocError> {
        if self.bytes.len() > FILE_MAX {
            return Err(unsupported_error(phrase::GivenLong));
        }
        match self.problem {
            Some(Problem::Truncated) => Err(unsupported_error(phrase::DecodeTruncated)),
            Some(Problem::Damaged) => Err(unsupported_error(phrase::DecodeDamaged)),
            // An unsupported file in an archive is an error only if no other file has text.
            Some(Problem::Unsupported(message)) if self.bytes.is_empty() => {
                Err(DocError::new(Position::NOWHERE, message))
            }
            _ => Ok(String::from_utf8_lossy_owned(self.bytes)),
        }
    }
}

impl Sink for TextSink {
    const KEEPS_EXACT_TEXT: bool = true;

    fn begin(&mut self, _name: &str) {
        // Start each file on a new line.
        if self.bytes.last().is_some_and(|byte| *byte != b'\n') {
            self.line(b"");
        }
    }

    fn line(&mut self, line: &[u8]) {
        self.unterminated_line(line);
        self.unterminated_line(b"\n");
    }

    fn unterminated_line(&mut self, line: &[u8]) {
        // Keep one byte more than the limit, to show that it was exceeded.
        let free_bytes = FILE_MAX + 1 - self.bytes.len();
        self.bytes.extend(&line[..line.len().min(free_bytes)]);
    }

    fn invalid_bytes(&mut self, reason: Phrase) {
        let count_lines = || memchr::memchr_iter(b'\n', &self.bytes).count() as u64;
        self.encoding_error.get_or_insert_with(|| encoding_error(reason, count_lines()));
    }

    fn end(&mut self, problem: Option<Problem>) {
        // Keep the first truncation or damage, which takes precedence over an unsupported file in an archive.
        if problem.is_some() && matches!(self.problem, None | Some(Problem::Unsupported(_))) {
            self.problem = problem;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn binary_formats_are_identified() {
        let monmap = [&[9, 6, 20, 0, 0, 0][..], &[7; 20]].concat();
        for (bytes, phrase) in [
            (&b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..], phrase::GivenPicture),
            (b"Rar!\x1a\x07\x01\0", phrase::GivenPacked),
            (b"%PDF-1.7\n", phrase::GivenPdf),
            (b"{\\rtf1\\ansi monitors 5}", phrase::GivenDocument),
            (&monmap, phrase::GivenMonmap),
        ] {
            assert_eq!(decode(bytes), Err(DocError::new(Position::NOWHERE, unsupported_message(phrase))), "{phrase:?}");
        }
        assert_eq!(decode(&[0; 100]), Err(DocError::new(Position::NOWHERE, phrase::DecodeBinary)));
        assert!(decode(b"BM stands for big map\n").is_ok());
    }
}
