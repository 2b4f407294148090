//! From the bytes of a file to its text, however it was saved; or what it is if it is no text.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_16BE, UTF_16LE};
use infer::MatcherType;

use crate::input::status::refusal::refuse;
use crate::scenario::DocError;
use crate::text::Phrase;

/// The longest file that is read, in bytes.
pub const FILE_MAX: usize = 64 << 20;

pub(in crate::input) fn decode(bytes: &[u8]) -> Result<String, DocError> {
    if bytes.len() > FILE_MAX {
        return refuse(Phrase::GivenLong);
    }
    if let Some((encoding, mark)) = Encoding::for_bom(bytes) {
        return Ok(encoding.decode_without_bom_handling(&bytes[mark..]).0.into_owned());
    }
    let controls = bytes.iter().filter(|byte| is_control(**byte)).count();
    if let Some(what) = no_text(bytes, controls > 0) {
        return refuse(what);
    }
    if let Some(encoding) = without_mark(bytes) {
        return Ok(encoding.decode_without_bom_handling(bytes).0.into_owned());
    }
    // Logs have holes of zeros after a power cut: those alone make no binary.
    if controls > bytes.len() / 8 {
        return refuse(Phrase::GivenBinary);
    }
    Ok(by_letters(bytes).replace('\0', ""))
}

/// Terminals and printers write some of them into text.
const fn is_control(byte: u8) -> bool {
    byte < b' ' && !matches!(byte, b'\t'..=b'\r' | 0x1b | 0x07 | 0x08)
}

fn no_text(bytes: &[u8], has_controls: bool) -> Option<Phrase> {
    if is_monmap(bytes) {
        return Some(Phrase::GivenMonmap);
    }
    let found = infer::get(bytes)?;
    let phrase = match (found.matcher_type(), found.mime_type()) {
        (_, "application/pdf") => return Some(Phrase::GivenPdf),
        (_, "application/rtf") => return Some(Phrase::GivenDocument),
        (MatcherType::Text, _) => return None,
        (MatcherType::Image, _) => Phrase::GivenPicture,
        (MatcherType::Doc | MatcherType::Book, _) => Phrase::GivenDocument,
        // Office programs pack theirs.
        (MatcherType::Archive, "application/zip") if has(bytes, b"word/") || has(bytes, b"xl/") => {
            Phrase::GivenDocument
        }
        (MatcherType::Archive, _) => Phrase::GivenPacked,
        _ => Phrase::GivenBinary,
    };
    // Some begin with two letters that text can begin with, too.
    has_controls.then_some(phrase)
}

fn has(bytes: &[u8], word: &[u8]) -> bool {
    const ENOUGH: usize = 1 << 16;
    bytes[..bytes.len().min(ENOUGH)].windows(word.len()).any(|part| part == word)
}

/// As `ceph mon getmap` saves it: the version of its form, the oldest that can read it, and how many bytes follow.
fn is_monmap(bytes: &[u8]) -> bool {
    let [version @ 3..=30, compat, length @ ..] = bytes else { return false };
    let Some((length, rest)) = length.split_first_chunk() else { return false };
    compat <= version && *compat > 0 && u32::from_le_bytes(*length) as usize == rest.len() && rest.len() > 16
}

/// UTF-16 that doesn't say so: every other byte of plain letters is zero.
fn without_mark(bytes: &[u8]) -> Option<&'static Encoding> {
    let (pairs, _) = bytes[..bytes.len().min(4096)].as_chunks::<2>();
    let zeros = |place: usize| pairs.iter().filter(|pair| pair[place] == 0).count();
    match (zeros(0), zeros(1)) {
        (0, some) if 2 * some > pairs.len() => Some(UTF_16LE),
        (some, 0) if 2 * some > pairs.len() => Some(UTF_16BE),
        _ => None,
    }
}

/// UTF-8 if it is, or was before a few bytes were damaged; else whatever its letters are likely in.
fn by_letters(bytes: &[u8]) -> String {
    if let Ok(text) = str::from_utf8(bytes) {
        return text.to_owned();
    }
    let (mut letters, mut damaged) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        letters += chunk.valid().bytes().filter(|byte| *byte >= 0xc0).count();
        damaged += chunk.invalid().len();
    }
    if letters > damaged {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    // The letters tell: what stands before them is in every encoding alike.
    const ENOUGH: usize = 1 << 16;
    let first = bytes.iter().position(|byte| !byte.is_ascii()).unwrap_or_default().saturating_sub(16);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[first..bytes.len().min(first + ENOUGH)], true);
    let encoding = detector.guess(None, Utf8Detection::Deny);
    encoding.decode_without_bom_handling(bytes).0.into_owned()
}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, WINDOWS_1252};

    use super::*;

    const TEXT: &str = "monitors 3\ntitle Führer fällt aus\nat 12s kill 0\n";

    #[test]
    fn every_way_to_save_a_text_is_read() {
        let wide = |of: fn(u16) -> [u8; 2]| TEXT.encode_utf16().flat_map(of).collect::<Vec<u8>>();
        for (how, bytes) in [
            ("UTF-8", TEXT.into()),
            ("UTF-8 with a mark", ["\u{feff}", TEXT].concat().into()),
            ("UTF-16, as PowerShell", [vec![0xff, 0xfe], wide(u16::to_le_bytes)].concat()),
            ("UTF-16, the other way", [vec![0xfe, 0xff], wide(u16::to_be_bytes)].concat()),
            ("UTF-16 without a mark", wide(u16::to_le_bytes)),
            ("and that", wide(u16::to_be_bytes)),
            ("Windows-1252", WINDOWS_1252.encode(TEXT).0.into_owned()),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT), "{how}");
        }
        let title = "title 主节点宕机\nmonitors 3\n";
        assert_eq!(decode(&GBK.encode(title).0).as_deref(), Ok(title));
        // A log whose disk lost a few bytes is still UTF-8.
        let damaged = [TEXT.as_bytes(), b"\xff\0\0\0"].concat();
        assert_eq!(decode(&damaged), Ok([TEXT, "\u{fffd}"].concat()));
    }

    #[test]
    fn what_is_no_text_is_named() {
        let monmap = [&[9, 6, 20, 0, 0, 0][..], &[7; 20]].concat();
        for (bytes, phrase) in [
            (&b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..], Phrase::GivenPicture),
            (b"\x1f\x8b\x08\0\0\0\0\0\0\x03", Phrase::GivenPacked),
            (b"%PDF-1.7\n", Phrase::GivenPdf),
            (b"{\\rtf1\\ansi monitors 5}", Phrase::GivenDocument),
            (&monmap, Phrase::GivenMonmap),
            (&[0; 100], Phrase::GivenBinary),
        ] {
            assert_eq!(decode(bytes), refuse(phrase), "{phrase:?}");
        }
        assert!(decode(b"BM stands for big map\n").is_ok());
    }
}
