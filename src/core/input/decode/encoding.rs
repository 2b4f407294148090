//! Decodes a whole file to a string.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};

use super::format::refusal;
use super::{Decoder, Problem, Sink};
use crate::scenario::{DocError, Place};
use crate::text::Phrase;

/// The longest file that is read, in bytes.
pub const FILE_MAX: usize = 64 << 20;

/// Returns the text with `\n` line breaks. The text files of an archive are concatenated.
pub(crate) fn decode(bytes: &[u8]) -> Result<String, DocError> {
    let mut text = TextSink::default();
    let mut decoder = Decoder::new("", &mut text);
    for chunk in bytes.chunks(64 << 10) {
        // The limit applies before and after decompression.
        if bytes.len().max(text.bytes.len()) > FILE_MAX {
            return Err(DocError::new(Place::NOWHERE, refusal(Phrase::GivenLong)));
        }
        decoder.feed(chunk, &mut text);
    }
    decoder.finish(&mut text);
    let message = match text.problem {
        _ if text.bytes.len() > FILE_MAX => refusal(Phrase::GivenLong),
        Some(Problem::Truncated) => refusal(Phrase::DecodeTruncated),
        Some(Problem::Damaged) => refusal(Phrase::DecodeDamaged),
        Some(Problem::Unsupported(message)) if text.bytes.is_empty() => message,
        _ => return Ok(String::from_utf8(text.bytes).unwrap_or_else(|error| to_utf8(error.as_bytes()))),
    };
    Err(DocError::new(Place::NOWHERE, message))
}

/// Concatenates all decoded lines into one buffer.
#[derive(Default)]
struct TextSink {
    bytes: Vec<u8>,
    problem: Option<Problem>,
}

impl Sink for TextSink {
    fn begin(&mut self, _name: &str) {
        if self.bytes.last().is_some_and(|byte| *byte != b'\n') {
            self.line(b"");
        }
    }

    fn line(&mut self, line: &[u8]) {
        self.unterminated_line(line);
        self.unterminated_line(b"\n");
    }

    fn unterminated_line(&mut self, line: &[u8]) {
        self.bytes.extend(&line[..line.len().min(FILE_MAX + 1 - self.bytes.len())]);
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
    let (mut multibyte_chars, mut invalid_bytes) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        multibyte_chars += chunk.valid().bytes().filter(|byte| *byte >= 0xc0).count();
        invalid_bytes += chunk.invalid().len();
    }
    if multibyte_chars > invalid_bytes {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    // Sample from near the first non-ASCII byte, because ASCII is the same in all candidate encodings.
    const SAMPLE_BYTES: usize = 1 << 16;
    let sample_start = bytes.iter().position(|byte| !byte.is_ascii()).unwrap_or_default().saturating_sub(16);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[sample_start..bytes.len().min(sample_start + SAMPLE_BYTES)], true);
    let encoding = detector.guess(None, Utf8Detection::Deny);
    encoding.decode_without_bom_handling(bytes).0.into_owned()
}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, WINDOWS_1252};

    use super::*;

    const TEXT: &str = "monitors 3\ntitle Führer fällt aus\nat 12s kill 0\n";

    #[test]
    fn common_encodings_are_decoded() {
        let utf16 = |to_bytes: fn(u16) -> [u8; 2]| TEXT.encode_utf16().flat_map(to_bytes).collect::<Vec<u8>>();
        for (label, bytes) in [
            ("UTF-8", TEXT.into()),
            ("UTF-8 with a mark", ["\u{feff}", TEXT].concat().into()),
            ("UTF-16, as PowerShell", [vec![0xff, 0xfe], utf16(u16::to_le_bytes)].concat()),
            ("UTF-16, the other way", [vec![0xfe, 0xff], utf16(u16::to_be_bytes)].concat()),
            ("UTF-16 without a mark", utf16(u16::to_le_bytes)),
            ("and that", utf16(u16::to_be_bytes)),
            ("Windows-1252", WINDOWS_1252.encode(TEXT).0.into_owned()),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT), "{label}");
        }
        let title = "title 主节点宕机\nmonitors 3\n";
        assert_eq!(decode(&GBK.encode(title).0).as_deref(), Ok(title));
        // A log with a few corrupt bytes is still read as UTF-8.
        let damaged = [TEXT.as_bytes(), b"\xff\0\0\0"].concat();
        assert_eq!(decode(&damaged), Ok([TEXT, "\u{fffd}"].concat()));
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
            assert_eq!(decode(bytes), Err(DocError::new(Place::NOWHERE, refusal(phrase))), "{phrase:?}");
        }
        assert!(decode(b"BM stands for big map\n").is_ok());
    }
}
