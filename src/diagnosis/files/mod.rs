//! Turns the bytes of a file into lines of text: decompression, archives, encodings and terminal colors. Secret keys
//! are masked here, before any reader sees them.
//!
//! Input is pushed in chunks and nothing here does I/O, so the same code runs in the CLI and in a browser's worker.

mod archive;
pub(crate) mod encoding;
mod format;
mod gzip;
mod json_records;
mod lines;

pub use encoding::{check_encoding, document_text, open_document};

use monscope_core::text::{LocalizedText, Phrase};

use crate::phrase;
use archive::TarDecoder;
use format::Format;
use gzip::GzipDecoder;
use lines::LineSplitter;

/// Maximum layers of compression and archiving. This allows a `.gz` in a `.tar.gz` in a `.tar.gz`, and stops an archive
/// that contains itself.
const MAX_NESTING: u8 = 6;

/// Stands for a file or folder that could not be read, so that a diagnosis of the copy also lacks it.
pub const UNREAD_PLACEHOLDER: &[u8] = b"\x01\x02\x03\x04";

/// Receives decoded text line by line, between `begin` and `end` calls for each file. An archive yields several files.
pub(super) trait Sink {
    /// Whether lines keep their colors, no-break spaces and secret keys, because they may be the text of a scenario.
    const KEEPS_EXACT_TEXT: bool = false;

    fn begin(&mut self, name: &str);
    /// Receives a line of valid UTF-8, without its line break.
    fn line(&mut self, line: &[u8]);
    /// Receives the last line of a file that does not end with a line break.
    fn unterminated_line(&mut self, line: &[u8]) {
        self.line(line);
    }
    /// Called before delivering a line in which invalid bytes were replaced with U+FFFD, or zero bytes were dropped.
    /// `reason` has a placeholder for the number of that `line`.
    fn invalid_bytes(&mut self, _reason: Phrase) {}
    fn end(&mut self, problem: Option<Problem>);
}

/// Why a file was not read to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Problem {
    /// Compressed data or an archive ends early.
    Truncated,
    /// Compressed data or an archive is invalid, or fails its checksum.
    Damaged,
    /// The file is not text. The message names the format, and how to convert it.
    Unsupported(LocalizedText),
}

/// Decodes one input, in chunks of any size.
pub(super) struct Decoder {
    name: String,
    nesting_depth: u8,
    state: DecoderState,
}

enum DecoderState {
    /// Collecting enough bytes to detect the format.
    Detecting(Vec<u8>),
    Text(LineSplitter),
    Gzip(Box<GzipDecoder>, Box<Decoder>),
    Archive(Box<TarDecoder>),
    Unsupported(LocalizedText),
}

impl Decoder {
    /// Creates a decoder. `Sink::begin` is not called until the format is known, because an archive has no lines of its
    /// own.
    pub(super) fn new(name: &str) -> Self {
        Self::nested(name.to_owned(), 0)
    }

    fn nested(name: String, nesting_depth: u8) -> Self {
        Self { name, nesting_depth, state: DecoderState::Detecting(Vec::new()) }
    }

    pub(super) fn feed(&mut self, chunk: &[u8], sink: &mut impl Sink) {
        if self.is_unsupported() {
            return;
        }
        match &mut self.state {
            DecoderState::Detecting(head) => {
                let (prefix, rest) = chunk.split_at(chunk.len().min(format::HEAD_BYTES - head.len()));
                head.extend(prefix);
                // A full `head` may still be the whole file, so wait for one more byte.
                if !rest.is_empty() {
                    let is_complete = false;
                    self.detect_format(is_complete, sink);
                    self.feed(rest, sink);
                }
            }
            DecoderState::Text(splitter) => splitter.feed(chunk, sink),
            DecoderState::Gzip(gzip, inner) => gzip.feed(chunk, &mut |data| inner.feed(data, sink)),
            DecoderState::Archive(archive) => archive.feed(chunk, sink),
            DecoderState::Unsupported(_) => {}
        }
    }

    /// Whether the input has been identified as unsupported, so that any further chunks will be ignored.
    pub(super) fn is_unsupported(&self) -> bool {
        match &self.state {
            // A log can start with many zero bytes, so give up only if they exceed the size limit.
            DecoderState::Text(splitter) => {
                splitter.all_zero_len().is_some_and(|len| len > monscope_core::input::FILE_MAX)
            }
            DecoderState::Gzip(_, inner) => inner.is_unsupported(),
            DecoderState::Unsupported(_) => true,
            DecoderState::Detecting(_) | DecoderState::Archive(_) => false,
        }
    }

    pub(super) fn finish(self, sink: &mut impl Sink) {
        self.close(None, sink);
    }

    /// Chooses a decoder and passes it the collected bytes, which are the whole file if `is_complete`. Does nothing if
    /// the format is already known.
    fn detect_format(&mut self, is_complete: bool, sink: &mut impl Sink) {
        let DecoderState::Detecting(head) = &mut self.state else { return };
        let head = std::mem::take(head);
        self.state = match format::detect(&head, is_complete) {
            Format::Gzip | Format::Tar if self.nesting_depth >= MAX_NESTING => {
                DecoderState::Unsupported(format::unsupported_message(phrase::GivenPacked))
            }
            Format::Gzip => {
                let inner = Self::nested(self.name.clone(), self.nesting_depth + 1);
                DecoderState::Gzip(Box::default(), Box::new(inner))
            }
            Format::Tar => DecoderState::Archive(Box::new(TarDecoder::new(self.name.clone(), self.nesting_depth + 1))),
            Format::Text => {
                sink.begin(&self.name);
                DecoderState::Text(LineSplitter::new())
            }
            Format::Unsupported(message) => DecoderState::Unsupported(message),
        };
        self.feed(&head, sink);
    }

    /// Flushes the remaining input and ends the file. `container_problem` is any error in the enclosing archive or gzip
    /// stream.
    fn close(mut self, container_problem: Option<Problem>, sink: &mut impl Sink) {
        // A short file is still waiting for its format to be detected.
        let is_complete = true;
        self.detect_format(is_complete, sink);

        match self.state {
            DecoderState::Detecting(_) => {}
            DecoderState::Text(splitter) if splitter.all_zero_len().is_some_and(|len| len > 0) => {
                let problem = Problem::Unsupported(format::unsupported_message(phrase::DecodeZeros));
                sink.end(container_problem.or(Some(problem)));
            }
            DecoderState::Text(splitter) => {
                splitter.finish(sink);
                sink.end(container_problem);
            }
            DecoderState::Gzip(gzip, mut inner) => {
                let mut problem = gzip.finish(&mut |data| inner.feed(data, sink));
                // Reading stops early for an unsupported file, so do not report it as truncated.
                if problem == Some(Problem::Truncated) && inner.is_unsupported() {
                    problem = None;
                }
                inner.close(container_problem.or(problem), sink);
            }
            DecoderState::Archive(archive) => {
                if let Some(problem) = archive.finish(container_problem, sink) {
                    report_unreadable_file(&self.name, problem, sink);
                }
            }
            DecoderState::Unsupported(message) => {
                let problem = container_problem.unwrap_or(Problem::Unsupported(message));
                report_unreadable_file(&self.name, problem, sink);
            }
        }
    }
}

/// Passes `sink` a file that has a problem and no lines.
fn report_unreadable_file(name: &str, problem: Problem, sink: &mut impl Sink) {
    sink.begin(name);
    sink.end(Some(problem));
}

#[cfg(test)]
mod tests;
