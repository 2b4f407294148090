//! Decompresses gzip data that arrives in chunks.

use std::io::Write;

use flate2::write::GzDecoder;

use super::Problem;

/// A streaming gzip decoder. It handles each member (concatenated stream) separately, because `MultiGzDecoder` rejects
/// the zero padding that tapes and `dd` add.
#[derive(Default)]
pub(super) struct Gzip {
    /// The decoder of the current gzip member, or `None` between members.
    member: Option<GzDecoder<Vec<u8>>>,
    is_damaged: bool,
}

impl Gzip {
    pub(super) fn feed(&mut self, mut chunk: &[u8], output: &mut dyn FnMut(&[u8])) {
        while !chunk.is_empty() && !self.is_damaged {
            let Some(member) = &mut self.member else {
                match chunk[0] {
                    0 | b'\r' | b'\n' => chunk = &chunk[1..],
                    0x1f => self.member = Some(GzDecoder::new(Vec::new())),
                    _ => self.is_damaged = true,
                }
                continue;
            };
            if let Ok(consumed @ 1..) = member.write(chunk) {
                chunk = &chunk[consumed..];
                drain(member, output);
            } else {
                // The decoder accepts no more input, so this gzip member has either ended or is corrupt.
                self.is_damaged = !finish_member(member, output);
                self.member = None;
            }
        }
    }

    pub(super) fn finish(self, output: &mut dyn FnMut(&[u8])) -> Option<Problem> {
        let Some(mut member) = self.member else { return self.is_damaged.then_some(Problem::Damaged) };
        while member.write(&[]).is_ok() && !member.get_ref().is_empty() {
            drain(&mut member, output);
        }
        // flate2 reports the same error for a wrong and a missing checksum. To tell them apart, offer one more byte:
        // only a truncated member accepts it.
        if !matches!(member.write(&[0]), Ok(0)) {
            return Some(Problem::Truncated);
        }
        (!finish_member(&mut member, output)).then_some(Problem::Damaged)
    }
}

/// Flushes the decoder to `on_output`. Returns whether the gzip member is complete and matches its checksum.
fn finish_member(member: &mut GzDecoder<Vec<u8>>, output: &mut dyn FnMut(&[u8])) -> bool {
    let is_valid = member.flush().and_then(|()| member.try_finish()).is_ok();
    drain(member, output);
    is_valid
}

fn drain(member: &mut GzDecoder<Vec<u8>>, output: &mut dyn FnMut(&[u8])) {
    output(member.get_ref());
    member.get_mut().clear();
}
