//! Decodes text and splits it into lines. A line is not copied if it lies within one chunk of ASCII, and needs no
//! cleanup or masking.

use std::borrow::Cow;

use encoding_rs::{DecoderResult, UTF_8};
use memchr::{memchr, memchr3};
use monscope_core::input::FILE_MAX;
use monscope_core::text::colors::ESCAPE;
use monscope_core::text::{colors, keys};

use super::{Sink, json_records};
use crate::phrase;

pub(super) struct LineSplitter {
    /// Decodes UTF-8, or UTF-16 if the text starts with its byte order mark.
    decoder: encoding_rs::Decoder,
    /// The start of a line whose end has not arrived.
    partial_line: Vec<u8>,
    /// The number of consecutive `\r` bytes just read. If `\n` follows, they form a single line break. Otherwise each
    /// is a line break.
    carriage_return_count: usize,
    /// The number of bytes read if all were zero, or `None` after the first nonzero byte.
    all_zero_len: Option<usize>,
}

impl LineSplitter {
    pub(super) fn new() -> Self {
        Self { decoder: UTF_8.new_decoder(), partial_line: Vec::new(), carriage_return_count: 0, all_zero_len: Some(0) }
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

            // Most logs are ASCII, which decoding would only copy.
            if self.decoder.latin1_byte_compatible_up_to(piece) == Some(piece.len()) {
                self.split_lines(piece, sink);
            } else {
                self.decode(piece, false, sink);
            }
        }
    }

    pub(super) fn finish<S: Sink>(mut self, sink: &mut S) {
        self.decode(&[], true, sink);

        let line = normalize_line::<S>(&self.partial_line);
        let line = mask_keys::<S>(&line);
        if line.is_empty() {
            return;
        }
        let was_emitted = json_records::try_emit_as_text(&line, sink);
        if !was_emitted {
            sink.unterminated_line(&line);
        }
    }

    fn decode(&mut self, mut bytes: &[u8], is_last: bool, sink: &mut impl Sink) {
        let mut text = String::new();
        loop {
            text.clear();
            text.reserve(self.decoder.max_utf8_buffer_length(bytes.len()).unwrap_or_default());
            // The decoder stops at each error, so that the sink learns which line has it.
            let (result, read_len) = self.decoder.decode_to_string_without_replacement(bytes, &mut text, is_last);
            bytes = &bytes[read_len..];
            self.split_lines(text.as_bytes(), sink);

            match result {
                DecoderResult::InputEmpty => return,
                DecoderResult::OutputFull => {}
                DecoderResult::Malformed(..) => {
                    self.split_lines("\u{fffd}".as_bytes(), sink);
                    let is_utf8 = self.decoder.encoding() == UTF_8;
                    sink.invalid_bytes(if is_utf8 { phrase::DecodeInvalid } else { phrase::DecodeInvalidUtf16 });
                }
            }
        }
    }

    fn split_lines(&mut self, mut text: &[u8], sink: &mut impl Sink) {
        let can_skip_cleanup = !may_need_cleanup(text);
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
                sink.invalid_bytes(phrase::DecodeZeroByte);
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
    fn emit_partial_line<S: Sink>(&mut self, sink: &mut S) {
        let line = normalize_line::<S>(&self.partial_line);
        let line = mask_keys::<S>(&line);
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

fn may_need_cleanup(text: &[u8]) -> bool {
    // In UTF-8, a no-break space starts with 0xc2, and a byte order mark with 0xef.
    memchr3(ESCAPE, 0xc2, 0xef, text).is_some() || keys::contains_key(text)
}

pub(super) fn mask_keys<S: Sink>(line: &[u8]) -> Cow<'_, [u8]> {
    if S::KEEPS_EXACT_TEXT {
        return Cow::Borrowed(line);
    }

    keys::mask(line)
}

/// Removes colors and the byte order mark of a concatenated file, and replaces no-break spaces.
fn normalize_line<S: Sink>(line: &[u8]) -> Cow<'_, [u8]> {
    let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line);
    if S::KEEPS_EXACT_TEXT {
        return Cow::Borrowed(line);
    }

    let line = if memchr(ESCAPE, line).is_some() { colors::strip_escapes(line).into() } else { Cow::Borrowed(line) };
    match str::from_utf8(&line) {
        Ok(text) if text.contains('\u{a0}') => text.replace('\u{a0}', " ").into_bytes().into(),
        _ => line,
    }
}
