//! Decodes a whole file to a string.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};

use super::format::unsupported_message;
use super::{Decoder, Problem, Sink};
use crate::input::exported_page::exported_scenario;
use crate::scenario::syntax::{DocError, Position};
use crate::text::Phrase;

/// The longest file that is read, in bytes.
pub const FILE_MAX: usize = 64 << 20;

/// Returns the text with `\n` line breaks. The text files of an archive are concatenated. An exported web
/// page gives its scenario.
pub(crate) fn decode(bytes: &[u8]) -> Result<String, DocError> {
    let mut sink = TextSink::default();
    let mut decoder = Decoder::new("");
    for chunk in bytes.chunks(64 << 10) {
        // The limit applies before and after decompression.
        if bytes.len().max(sink.bytes.len()) > FILE_MAX {
            return Err(unsupported_error(Phrase::GivenLong));
        }
        decoder.feed(chunk, &mut sink);
    }
    decoder.finish(&mut sink);

    let text = sink.into_text()?;
    exported_scenario(&text).unwrap_or(Ok(text))
}

fn unsupported_error(description: Phrase) -> DocError {
    DocError::new(Position::NOWHERE, unsupported_message(description))
}

/// Concatenates all decoded lines into one buffer.
#[derive(Default)]
struct TextSink {
    bytes: Vec<u8>,
    problem: Option<Problem>,
}

impl TextSink {
    fn into_text(self) -> Result<String, DocError> {
        if self.bytes.len() > FILE_MAX {
            return Err(unsupported_error(Phrase::GivenLong));
        }
        match self.problem {
            Some(Problem::Truncated) => Err(unsupported_error(Phrase::DecodeTruncated)),
            Some(Problem::Damaged) => Err(unsupported_error(Phrase::DecodeDamaged)),
            // An unsupported file in an archive is an error only if no other file has text.
            Some(Problem::Unsupported(message)) if self.bytes.is_empty() => {
                Err(DocError::new(Position::NOWHERE, message))
            }
            _ => Ok(String::from_utf8(self.bytes).unwrap_or_else(|error| to_utf8(error.as_bytes()))),
        }
    }
}

impl Sink for TextSink {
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

    fn end(&mut self, problem: Option<Problem>) {
        // Keep the first truncation or damage, which takes precedence over an unsupported file in an archive.
        if problem.is_some() && matches!(self.problem, None | Some(Problem::Unsupported(_))) {
            self.problem = problem;
        }
    }
}

/// Reads bytes as UTF-8, even if a few are damaged, or else in the legacy encoding that they most likely have.
pub(in crate::input) fn to_utf8(bytes: &[u8]) -> String {
    if let Ok(text) = str::from_utf8(bytes) {
        return text.to_owned();
    }
    if is_mostly_utf8(bytes) {
        return String::from_utf8_lossy(bytes).into_owned();
    }

    let (text, _) = guess_legacy_encoding(bytes).decode_without_bom_handling(bytes);
    text.into_owned()
}

/// Whether there are more valid multibyte characters than invalid bytes.
fn is_mostly_utf8(bytes: &[u8]) -> bool {
    let mut multibyte_char_count = 0;
    let mut invalid_byte_count = 0;
    for chunk in bytes.utf8_chunks() {
        multibyte_char_count += chunk.valid().bytes().filter(|byte| *byte >= 0xc0).count();
        invalid_byte_count += chunk.invalid().len();
    }
    multibyte_char_count > invalid_byte_count
}

fn guess_legacy_encoding(bytes: &[u8]) -> &'static encoding_rs::Encoding {
    const SAMPLE_BYTES: usize = 1 << 16;
    // Sample from near the first non-ASCII byte, because ASCII is the same in all candidate encodings.
    let sample_start = bytes.iter().position(|byte| !byte.is_ascii()).unwrap_or_default().saturating_sub(16);
    let sample_end = bytes.len().min(sample_start + SAMPLE_BYTES);

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[sample_start..sample_end], true);
    detector.guess(None, Utf8Detection::Deny)
}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, WINDOWS_1252};

    use super::*;

    const TEXT: &str = "monitors 3\ntitle Führer fällt aus\nat 12s kill 0\n";

    #[test]
    fn common_encodings_are_decoded() {
        let encode_utf16 = |to_bytes: fn(u16) -> [u8; 2]| TEXT.encode_utf16().flat_map(to_bytes).collect::<Vec<u8>>();
        for (label, bytes) in [
            ("UTF-8", TEXT.into()),
            ("UTF-8 with a mark", ["\u{feff}", TEXT].concat().into()),
            ("UTF-16, as PowerShell", [vec![0xff, 0xfe], encode_utf16(u16::to_le_bytes)].concat()),
            ("UTF-16, the other way", [vec![0xfe, 0xff], encode_utf16(u16::to_be_bytes)].concat()),
            ("UTF-16 without a mark", encode_utf16(u16::to_le_bytes)),
            ("and that", encode_utf16(u16::to_be_bytes)),
            ("Windows-1252", WINDOWS_1252.encode(TEXT).0.into_owned()),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT), "{label}");
        }
        let title = "title 主节点宕机\nmonitors 3\n";
        assert_eq!(decode(&GBK.encode(title).0).as_deref(), Ok(title));
        // A log with a few corrupt bytes is still read as UTF-8.
        let damaged_bytes = [TEXT.as_bytes(), b"\xff\0\0\0"].concat();
        assert_eq!(decode(&damaged_bytes), Ok([TEXT, "\u{fffd}"].concat()));
    }

    #[test]
    fn binary_formats_are_identified() {
        let monmap = [&[9, 6, 20, 0, 0, 0][..], &[7; 20]].concat();
        for (bytes, phrase) in [
            (&b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..], Phrase::GivenPicture),
            (b"Rar!\x1a\x07\x01\0", Phrase::GivenPacked),
            (b"%PDF-1.7\n", Phrase::GivenPdf),
            (b"{\\rtf1\\ansi monitors 5}", Phrase::GivenDocument),
            (&monmap, Phrase::GivenMonmap),
            (&[0; 100], Phrase::GivenBinary),
        ] {
            assert_eq!(decode(bytes), Err(DocError::new(Position::NOWHERE, unsupported_message(phrase))), "{phrase:?}");
        }
        assert!(decode(b"BM stands for big map\n").is_ok());
    }
}
