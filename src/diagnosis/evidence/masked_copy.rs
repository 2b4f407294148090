//! Keeps a copy of the input with keys and passwords masked, which the page saves instead of the original files.

use std::io::Write;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::logs::parse::commands::{self, Command};
use super::logs::parse::parser::{first_record_length, has_timestamp};
use crate::evidence::passwords::{self, REDACTED};
use crate::files::{Problem, UNREAD_PLACEHOLDER};
use crate::phrase;

/// Maximum size of the saved input. Browsers allow about 5 MB of storage, and may use two bytes for each character.
const MAX_SAVED_BYTES: usize = 2_000_000;
/// Maximum number of lines onto which a command's arguments are expected to wrap.
const MAX_WRAPPED_LINES: usize = 20;

/// The contents that replace an image. An empty file would look like a command that got no response.
const IMAGE_PLACEHOLDER: &[u8] = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR";

/// The name and the contents of each file.
pub(crate) type MaskedFiles = Vec<(String, Vec<u8>)>;

#[derive(Default)]
pub(super) struct MaskedCopy {
    files: Vec<CopiedFile>,
    total_bytes: usize,
}

#[derive(Default)]
struct CopiedFile {
    name: String,
    /// The decoded text, in which keys are already masked.
    text: Vec<u8>,
    is_scenario: bool,
    problem: Option<Problem>,
}

impl MaskedCopy {
    pub(crate) fn begin_file(&mut self, name: &str) {
        self.files.push(CopiedFile { name: name.to_owned(), ..CopiedFile::default() });
    }

    pub(crate) fn line(&mut self, line: &[u8]) {
        self.total_bytes = self.total_bytes.saturating_add(line.len() + 1);
        if self.total_bytes <= MAX_SAVED_BYTES
            && let Some(file) = self.files.last_mut()
        {
            file.text.extend(line);
            file.text.push(b'\n');
        }
    }

    /// Keeps the current file's text as it is, because masking the rest of a line can break a statement.
    pub(crate) fn mark_scenario(&mut self) {
        if let Some(file) = self.files.last_mut() {
            file.is_scenario = true;
        }
    }

    pub(crate) fn set_problem(&mut self, problem: Option<&Problem>) {
        if let Some(file) = self.files.last_mut() {
            file.problem = problem.cloned();
        }
    }

    /// Returns the masked files, or `None` if they are too large to store.
    pub(crate) fn finish(self) -> Option<MaskedFiles> {
        if self.total_bytes > MAX_SAVED_BYTES {
            return None;
        }
        Some(self.files.iter().map(|file| (file.name.clone(), file.masked_contents())).collect())
    }
}

impl CopiedFile {
    /// Returns contents that have the same problem as the original, so that an unread file stays unread after a reload.
    fn masked_contents(&self) -> Vec<u8> {
        const GZIP_TRAILER_BYTES: usize = 8;
        let text = if self.is_scenario { self.text.clone() } else { mask_text(&String::from_utf8_lossy(&self.text)) };
        match &self.problem {
            None => text,
            Some(Problem::Unsupported(message)) if message.contains(phrase::GivenPicture) => IMAGE_PLACEHOLDER.into(),
            Some(Problem::Unsupported(_)) => UNREAD_PLACEHOLDER.into(),
            Some(Problem::Truncated) => {
                let mut bytes = gzip(&text);
                bytes.truncate(bytes.len().saturating_sub(GZIP_TRAILER_BYTES));
                bytes
            }
            Some(Problem::Damaged) => [&gzip(&text)[..], UNREAD_PLACEHOLDER].concat(),
        }
    }
}

fn gzip(text: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text).and_then(|()| encoder.finish()).unwrap_or_default()
}

/// Masks a file's text, but keeps the structure that the parsers need to reach the same diagnosis.
fn mask_text(text: &str) -> Vec<u8> {
    let mut masked = String::new();
    let mut lines = text.split_terminator('\n').peekable();
    while let Some(line) = lines.next() {
        let masked_line = mask_line(line);
        masked.push_str(&masked_line);
        masked.push('\n');

        // The arguments of a masked command continue on the next lines if it was wrapped.
        let mut depth = if masked_line == line || is_json(line) { 0 } else { brace_depth(line) };
        for _ in 0..MAX_WRAPPED_LINES {
            let Some(line) = lines.next_if(|line| depth > 0 && is_continuation(line)) else { break };
            depth += brace_depth(line);
            masked.push_str(REDACTED);
            masked.push('\n');
        }
    }
    masked.into_bytes()
}

fn brace_depth(line: &str) -> isize {
    line.matches('{').count() as isize - line.matches('}').count() as isize
}

fn is_continuation(line: &str) -> bool {
    !line.trim().is_empty() && !has_timestamp(line.as_bytes())
}

/// Whether the line is part of a JSON document, other than a command.
fn is_json(line: &str) -> bool {
    let line = line.trim_start_matches([' ', '\t', '>', '[']);
    (line.starts_with("{\"") || line.starts_with('"')) && !line.contains("\"prefix\"")
}

fn mask_line(line: &str) -> String {
    if passwords::mask(line) == line {
        return line.to_owned();
    }
    if is_json(line) {
        return mask_json_strings(line);
    }

    // A line that lost its line breaks has several records.
    let mut masked = String::new();
    let mut rest = line;
    while !rest.is_empty() {
        let length = first_record_length(rest.as_bytes());
        let (record, after) = rest.split_at_checked(length).unwrap_or((rest, ""));
        masked.push_str(&mask_record(record));
        if !after.is_empty() && !masked.ends_with(' ') {
            masked.push(' ');
        }
        rest = after;
    }
    masked
}

/// Masks a log record, but keeps the name of a write command, because a burst of writes is a finding.
fn mask_record(record: &str) -> String {
    let masked = passwords::mask(record);
    if let Some(head) = masked.strip_suffix(REDACTED)
        && ["command(", "cmd="].iter().any(|label| head.trim_end_matches('[').ends_with(label))
        && let Some(Command::Write(name)) = commands::parse(record.as_bytes())
        && let Some(ending) = [": dispatch", " v 0)"].iter().find(|ending| record.contains(*ending))
    {
        return format!("{head}{{\"prefix\": \"{}\", {REDACTED}}}{ending}", String::from_utf8_lossy(name));
    }
    masked.into_owned()
}

/// Masks each string of a line of JSON separately, so that the document stays valid.
fn mask_json_strings(line: &str) -> String {
    let mut masked = String::new();
    let mut is_after_secret_name = false;
    let mut rest = line;
    while let Some((before, after_quote)) = rest.split_once('"') {
        let (string, after) = after_quote.split_at(string_length(after_quote));
        let is_secret = is_after_secret_name && before.trim() == ":";
        masked.push_str(&passwords::mask(before));
        masked.push('"');
        masked.push_str(&if is_secret { REDACTED.into() } else { passwords::mask(string) });

        is_after_secret_name = passwords::is_secret_name(string);
        let Some(after_string) = after.strip_prefix('"') else { return masked };
        masked.push('"');
        rest = after_string;
    }
    masked + &passwords::mask(rest)
}

/// Returns the offset of the quote that ends a JSON string, or the length of `text` if there is none.
fn string_length(text: &str) -> usize {
    let mut is_escaped = false;
    for (offset, byte) in text.bytes().enumerate() {
        if byte == b'"' && !is_escaped {
            return offset;
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    text.len()
}
