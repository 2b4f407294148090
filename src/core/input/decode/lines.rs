//! Splits text into lines. A line is not copied if it lies within one chunk and needs no cleanup or masking.

use std::borrow::Cow;

use encoding_rs::Encoding;
use memchr::{memchr, memchr3};

use super::colors::{self, ESCAPE};
use super::encoding::FILE_MAX;
use super::{Sink, json_records, keys};

pub(super) struct LineSplitter {
    utf16_decoder: Option<encoding_rs::Decoder>,
    /// The start of a line whose end has not arrived.
    partial_line: Vec<u8>,
    /// The number of consecutive `\r` bytes just read. If `\n` follows, they form a single line break. Otherwise each
    /// is a line break.
    carriage_return_count: usize,
    /// The number of bytes read if all were zero, or `None` after the first nonzero byte.
    all_zero_len: Option<usize>,
}

impl LineSplitter {
    pub(super) fn new(utf16_encoding: Option<&'static Encoding>) -> Self {
        Self {
            utf16_decoder: utf16_encoding.map(Encoding::new_decoder),
            partial_line: Vec::new(),
            carriage_return_count: 0,
            all_zero_len: Some(0),
        }
    }

    pub(super) const fn all_zero_len(&self) -> Option<usize> {
        self.all_zero_len
    }

    pub(super) fn feed(&mut self, chunk: &[u8], sink: &mut impl Sink) {
        // Process 32 KiB at a time, so that the data stays in the CPU cache while it is scanned several times.
        for piece in chunk.chunks(32 << 10) {
            if let Some(zero_count) = self.all_zero_len {
                let is_all_zero = piece.iter().all(|byte| *byte == 0);
                self.all_zero_len = is_all_zero.then(|| zero_count.saturating_add(piece.len()));
            }
            let text = self.transcode(piece, false);
            self.split_lines(&text, sink);
        }
    }

    pub(super) fn finish(mut self, sink: &mut impl Sink) {
        let text = self.transcode(&[], true);
        self.split_lines(&text, sink);

        let line = normalize_line(&self.partial_line);
        let line = mask_keys(&line, sink);
        if line.is_empty() {
            return;
        }
        let was_emitted = json_records::try_emit_as_text(&line, sink);
        if !was_emitted {
            sink.unterminated_line(&line);
        }
    }

    fn transcode<'a>(&mut self, bytes: &'a [u8], is_last: bool) -> Cow<'a, [u8]> {
        let Some(decoder) = &mut self.utf16_decoder else { return bytes.into() };
        let mut text = String::with_capacity(decoder.max_utf8_buffer_length(bytes.len()).unwrap_or_default());
        // Ignore the result: `text` has enough capacity, so all of the input is decoded.
        let _ = decoder.decode_to_string(bytes, &mut text, is_last);
        text.into_bytes().into()
    }

    fn split_lines(&mut self, mut text: &[u8], sink: &mut impl Sink) {
        let can_skip_cleanup = is_clean_ascii(text);
        while !text.is_empty() {
            if self.carriage_return_count > 0 {
                text = self.continue_line_break(text, sink);
                continue;
            }

            let Some(end) = memchr3(b'\n', b'\r', 0, text) else {
                self.append(text);
                return;
            };
            let (line, rest) = text.split_at(end);
            let terminator = rest[0];

            // Zero bytes are dropped, and do not end the line.
            if terminator == 0 {
                self.append(line);
                let zero_count = rest.iter().take_while(|byte| **byte == 0).count();
                text = &rest[zero_count..];
                continue;
            }

            if can_skip_cleanup && self.partial_line.is_empty() {
                emit_line(line, sink);
            } else {
                self.append(line);
                self.emit_partial_line(sink);
            }
            self.carriage_return_count = usize::from(terminator == b'\r');
            text = &rest[1..];
        }
    }

    /// Handles the first byte of `text`, which follows a `\r`. Returns the text that remains to be split.
    fn continue_line_break<'a>(&mut self, text: &'a [u8], sink: &mut impl Sink) -> &'a [u8] {
        match text {
            [b'\r', rest @ ..] => {
                self.carriage_return_count = self.carriage_return_count.saturating_add(1);
                rest
            }
            [b'\n', rest @ ..] => {
                self.carriage_return_count = 0;
                rest
            }
            _ => {
                // The first `\r` ended the previous line, and each further one ends an empty line.
                for _ in 1..self.carriage_return_count {
                    sink.line(b"");
                }
                self.carriage_return_count = 0;
                text
            }
        }
    }

    /// Cleans up and emits the buffered line, whose end has now arrived.
    fn emit_partial_line(&mut self, sink: &mut impl Sink) {
        let line = normalize_line(&self.partial_line);
        let line = mask_keys(&line, sink);
        emit_line(&line, sink);
        self.partial_line.clear();
    }

    /// Appends to the unfinished line, up to one byte more than `FILE_MAX`, so that a sink can detect an overlong line.
    fn append(&mut self, bytes: &[u8]) {
        let free_bytes = FILE_MAX + 1 - self.partial_line.len();
        self.partial_line.extend(&bytes[..bytes.len().min(free_bytes)]);
    }
}

fn emit_line(line: &[u8], sink: &mut impl Sink) {
    let was_emitted = json_records::try_emit_as_text(line, sink);
    if !was_emitted {
        sink.line(line);
    }
}

fn is_clean_ascii(text: &[u8]) -> bool {
    text.is_ascii() && memchr(ESCAPE, text).is_none() && !keys::contains_key(text)
}

pub(super) fn mask_keys<'a>(line: &'a [u8], sink: &mut impl Sink) -> Cow<'a, [u8]> {
    let masked = keys::mask(line);
    if matches!(masked, Cow::Owned(_)) {
        sink.key_masked();
    }
    masked
}

/// Removes colors and a byte order mark, and replaces non-breaking spaces.
fn normalize_line(line: &[u8]) -> Cow<'_, [u8]> {
    let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line);
    let line = if memchr(ESCAPE, line).is_some() { colors::strip_escapes(line).into() } else { Cow::Borrowed(line) };
    match str::from_utf8(&line) {
        // Replace only in valid UTF-8: in a legacy encoding, the bytes of a non-breaking space can be a letter.
        Ok(text) if text.contains('\u{a0}') => text.replace('\u{a0}', " ").into_bytes().into(),
        _ => line,
    }
}
