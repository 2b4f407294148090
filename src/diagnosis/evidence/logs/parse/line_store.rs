//! Stores the position and text of each event's log line, so that reports can quote it.

use std::ops::Range;

use crate::evidence::passwords;

const MAX_LINE_BYTES: usize = 400;

/// A line of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The index of the line's file, in the order read.
    pub file: usize,
    /// The line number, starting at 1.
    pub number: u64,
    /// The line's text, masked, and truncated if it is long. This is untrusted input, so never treat it as markup.
    pub text: String,
}

#[derive(Clone, Copy, Debug)]
struct StoredLine {
    file_index: u32,
    text_len: u16,
    line_number: u32,
    text_offset: u32,
}

impl StoredLine {
    /// The position of the line in `LineStore::text`.
    fn text_range(self) -> Range<usize> {
        let start = self.text_offset as usize;
        start..start + usize::from(self.text_len)
    }
}

#[derive(Debug, Default)]
pub(crate) struct LineStore {
    text: Vec<u8>,
    lines: Vec<StoredLine>,
}

impl LineStore {
    pub(crate) fn text_bytes(&self) -> usize {
        self.text.len()
    }

    /// Keeps only the lines at `indices`, which must be ascending, and updates each index to its line's new position.
    pub(crate) fn retain<'a>(&mut self, indices: impl Iterator<Item = &'a mut u32>) {
        let mut kept_line_count = 0;
        let mut kept_bytes = 0;
        for index in indices {
            let stored_line = self.lines[*index as usize];
            self.text.copy_within(stored_line.text_range(), kept_bytes);
            self.lines[kept_line_count] = StoredLine { text_offset: kept_bytes as u32, ..stored_line };
            *index = kept_line_count as u32;
            kept_line_count += 1;
            kept_bytes += usize::from(stored_line.text_len);
        }

        self.lines.truncate(kept_line_count);
        self.text.truncate(kept_bytes);
    }

    pub(crate) fn push(&mut self, file_index: usize, line_number: u64, line: &[u8]) -> u32 {
        // Few lines are quoted, so they are masked on retrieval. Truncation could hide a password from the rules.
        let masked;
        let mut line = line;
        if line.len() > MAX_LINE_BYTES {
            masked = passwords::mask(&String::from_utf8_lossy(line)).into_owned();
            line = masked.as_bytes();
        }

        let length = line.len().min(MAX_LINE_BYTES);
        let stored_line = StoredLine {
            file_index: file_index as u32,
            text_len: length as u16,
            line_number: u32::try_from(line_number).unwrap_or(u32::MAX),
            text_offset: self.text.len() as u32,
        };
        self.text.extend(&line[..length]);
        self.lines.push(stored_line);
        self.lines.len() as u32 - 1
    }

    pub(crate) fn line(&self, index: u32) -> Line {
        let Some(stored_line) = self.lines.get(index as usize) else { return Line::default() };
        let text = String::from_utf8_lossy(&self.text[stored_line.text_range()]);
        Line {
            file: stored_line.file_index as usize,
            number: stored_line.line_number.into(),
            text: passwords::mask(&text).trim().to_owned(),
        }
    }
}
