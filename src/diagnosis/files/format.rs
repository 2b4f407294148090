//! Detects the format of a file from its first bytes.

use encoding_rs::Encoding;
use infer::MatcherType;
use memchr::memmem;
use monscope_core::text::{LocalizedText, Phrase};

use super::UNREAD_PLACEHOLDER;
use super::archive::is_tar;
use crate::phrase;

/// The number of leading bytes used to detect a format. It must be enough for a whole binary monmap.
pub(super) const HEAD_BYTES: usize = 8 << 10;

/// Archive formats that the user must unpack first, as `(MIME type, display name, unpack command)`.
const UNSUPPORTED_ARCHIVES: [(&str, &str, &str); 5] = [
    ("application/zstd", "zstd", "zstd -d FILE"),
    ("application/x-xz", "xz", "xz -dk FILE"),
    ("application/x-bzip2", "bzip2", "bzip2 -dk FILE"),
    ("application/zip", "ZIP", "unzip FILE"),
    ("application/x-7z-compressed", "7z", "7z x FILE"),
];

pub(super) enum Format {
    Gzip,
    Tar,
    Text,
    Unsupported(LocalizedText),
}

/// Detects the format from `head`, which is the whole file if `is_complete`.
pub(super) fn detect(head: &[u8], is_complete: bool) -> Format {
    if head.starts_with(b"\x1f\x8b") {
        return Format::Gzip;
    }
    if head == UNREAD_PLACEHOLDER {
        return Format::Unsupported(phrase::InputUnread.into());
    }
    if is_tar(head) {
        return Format::Tar;
    }
    if Encoding::for_bom(head).is_some() {
        return Format::Text;
    }
    if is_complete && is_monmap(head) {
        return Format::Unsupported(unsupported_message(phrase::GivenMonmap));
    }
    if let Some(message) = describe_binary_format(head) {
        return Format::Unsupported(message);
    }
    if !looks_binary(head, is_complete) {
        return Format::Text;
    }
    Format::Unsupported(phrase::DecodeBinary.into())
}

/// Whether more than an eighth of the bytes are control characters that text does not have.
fn looks_binary(head: &[u8], is_complete: bool) -> bool {
    // Count consecutive zeros as one byte: a power cut or logrotate's `copytruncate` can leave many in a text log.
    let collapsed_bytes = || head.chunk_by(|byte, next| *byte == 0 && *next == 0).map(|run| run[0]);
    let byte_count = collapsed_bytes().count();
    let control_count = collapsed_bytes().filter(|byte| is_binary_control(*byte)).count();

    // If a longer file starts with almost nothing but zeros, text may still follow.
    let is_zero_filled_start = !is_complete && head.first() == Some(&0) && byte_count < 8;
    !is_zero_filled_start && control_count > byte_count / 8
}

/// Builds the error for an unsupported file: what the file is, and what to provide instead.
pub(super) fn unsupported_message(description: Phrase) -> LocalizedText {
    phrase::GivenThen.with("what", description).with("instead", phrase::GivenInstead)
}

/// Whether `byte` is a control character that suggests binary data. Whitespace, escape, bell and backspace also occur
/// in text.
const fn is_binary_control(byte: u8) -> bool {
    byte < b' ' && !matches!(byte, b'\t'..=b'\r' | 0x1b | 0x07 | 0x08)
}

fn describe_binary_format(head: &[u8]) -> Option<LocalizedText> {
    let file_type = infer::get(head)?;
    let head_contains = |needle: &[u8]| memmem::find(head, needle).is_some();
    let message = match (file_type.matcher_type(), file_type.mime_type()) {
        // These two formats can be plain ASCII, so they skip the test for control characters below.
        (_, "application/pdf") => return Some(unsupported_message(phrase::GivenPdf)),
        (_, "application/rtf") => return Some(unsupported_message(phrase::GivenDocument)),
        (MatcherType::Text, _) => return None,
        (MatcherType::Image, _) => unsupported_message(phrase::GivenPicture),
        (MatcherType::Doc | MatcherType::Book, _) => unsupported_message(phrase::GivenDocument),
        // Look for Word and Excel folder names, because Office documents are also detected as ZIP files.
        (_, "application/zip") if head_contains(b"word/") || head_contains(b"xl/") => {
            unsupported_message(phrase::GivenDocument)
        }
        (MatcherType::Archive, mime) => describe_archive(mime),
        _ => unsupported_message(phrase::GivenBinary),
    };

    // Also require a control character, because some signatures are just two letters that could start a text.
    let has_control = head.iter().any(|byte| is_binary_control(*byte));
    has_control.then_some(message)
}

fn describe_archive(mime: &str) -> LocalizedText {
    match UNSUPPORTED_ARCHIVES.iter().find(|(known_mime, ..)| *known_mime == mime) {
        Some((_, format, command)) => phrase::GivenThen
            .with("what", phrase::DecodeArchive.with("format", *format))
            .with("instead", phrase::DecodeUnpack.with("command", *command)),
        None => unsupported_message(phrase::GivenPacked),
    }
}

/// Whether `bytes` is a binary monmap from `ceph mon getmap`. Its header has the encoding version, the oldest
/// compatible version, and the length of the rest.
fn is_monmap(bytes: &[u8]) -> bool {
    let [version, compat_version, rest @ ..] = bytes else { return false };
    let Some((length, contents)) = rest.split_first_chunk() else { return false };

    let has_valid_versions = (3..=30).contains(version) && (1..=*version).contains(compat_version);
    has_valid_versions && u32::from_le_bytes(*length) as usize == contents.len() && contents.len() > 16
}
