//! Turns the bytes of a file into lines of text: decompression, archives, encodings and terminal colours.

pub(super) mod colours;
pub(super) mod encoding;
pub(super) mod lines;
pub(super) mod signs;
pub(super) mod unpack;

use lines::Lines;
use unpack::Packing;

use crate::text::Said;

/// Receives the text files in an input. An archive has several.
pub(super) trait Sink {
    fn begin(&mut self, name: &str);
    /// A line without its line break, in UTF-8 or another encoding that is compatible with ASCII.
    fn line(&mut self, line: &[u8]);
    fn end(&mut self, problem: Option<Problem>);
}

/// Why a file was not read to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Problem {
    /// Compressed data ends early.
    Truncated,
    /// Compressed data is invalid, or fails its checksum.
    Damaged,
    /// The file is not text. The message names the format, and how to convert it.
    Unsupported(Said),
}

/// Decodes one input, in chunks of any size.
pub(super) struct Decoder {
    packing: Packing,
    lines: Lines,
    problem: Option<Problem>,
}

impl Decoder {
    pub(super) fn new(name: &str, sink: &mut impl Sink) -> Self {
        sink.begin(name);
        Self { packing: Packing::default(), lines: Lines::default(), problem: None }
    }

    pub(super) fn feed(&mut self, chunk: &[u8], sink: &mut impl Sink) {
        let lines = &mut self.lines;
        if self.problem.is_none()
            && self.packing.feed(chunk, &mut |text| lines.feed(text, &mut |line| sink.line(line))).is_err()
        {
            self.problem = Some(Problem::Damaged);
        }
    }

    pub(super) fn finish(mut self, sink: &mut impl Sink) {
        self.lines.end(&mut |line| sink.line(line));
        sink.end(self.problem.or(self.packing.is_cut().then_some(Problem::Truncated)));
    }
}
