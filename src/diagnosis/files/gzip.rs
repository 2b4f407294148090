//! Decompresses gzip data that arrives in chunks.

use std::io::Write;

use flate2::write::GzDecoder;

use super::Problem;

/// A streaming gzip decoder. It handles each member (concatenated stream) separately, because `MultiGzDecoder` rejects
/// the zero padding that tapes and `dd` add.
#[derive(Default)]
pub(super) struct GzipDecoder {
    /// The decoder of the current gzip member, or `None` between members.
    member_decoder: Option<GzDecoder<Vec<u8>>>,
    is_damaged: bool,
}

impl GzipDecoder {
    pub(super) fn feed(&mut self, mut chunk: &[u8], on_output: &mut dyn FnMut(&[u8])) {
        while !chunk.is_empty() && !self.is_damaged {
            let Some(decoder) = &mut self.member_decoder else {
                // Between members, skip padding and line breaks until the first byte of the gzip signature.
                match chunk[0] {
                    0 | b'\r' | b'\n' => chunk = &chunk[1..],
                    0x1f => self.member_decoder = Some(GzDecoder::new(Vec::new())),
                    _ => self.is_damaged = true,
                }
                continue;
            };

            let consumed_len = decoder.write(chunk).unwrap_or(0);
            if consumed_len > 0 {
                chunk = &chunk[consumed_len..];
                drain_output(decoder, on_output);
            } else {
                // The decoder accepts no more input, so this gzip member has either ended or is corrupt.
                let is_valid = finish_member(decoder, on_output);
                self.is_damaged = !is_valid;
                self.member_decoder = None;
            }
        }
    }

    pub(super) fn finish(self, on_output: &mut dyn FnMut(&[u8])) -> Option<Problem> {
        let Some(mut decoder) = self.member_decoder else { return self.is_damaged.then_some(Problem::Damaged) };
        // Each empty write releases more of the output that the decoder still holds.
        while decoder.write(&[]).is_ok() && !decoder.get_ref().is_empty() {
            drain_output(&mut decoder, on_output);
        }

        // flate2 reports the same error for a wrong and a missing checksum. To tell them apart, offer one more byte:
        // only a truncated member accepts it.
        if !matches!(decoder.write(&[0]), Ok(0)) {
            return Some(Problem::Truncated);
        }

        let is_valid = finish_member(&mut decoder, on_output);
        if is_valid { None } else { Some(Problem::Damaged) }
    }
}

/// Flushes the decoder to `on_output`. Returns whether the gzip member is complete and matches its checksum.
fn finish_member(decoder: &mut GzDecoder<Vec<u8>>, on_output: &mut dyn FnMut(&[u8])) -> bool {
    let is_valid = decoder.flush().and_then(|()| decoder.try_finish()).is_ok();
    drain_output(decoder, on_output);
    is_valid
}

fn drain_output(decoder: &mut GzDecoder<Vec<u8>>, on_output: &mut dyn FnMut(&[u8])) {
    on_output(decoder.get_ref());
    decoder.get_mut().clear();
}
