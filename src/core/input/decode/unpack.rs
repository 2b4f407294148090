//! Files as they come: plain, packed by gzip, or with two bytes for each letter.

use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};

/// How much is unpacked at once.
const ROOM: usize = 64 << 10;

/// Of a member's end: its checksum and its length.
const TRAILER: usize = 8;

/// The file's own damage; what came before it was handed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::input) struct Damaged;

#[derive(Default)]
pub(in crate::input) enum Packing {
    /// Nothing was read yet, or not enough to tell.
    #[default]
    Unknown,
    Plain,
    /// PowerShell writes UTF-16. A log's letters are those of ASCII: every other byte is none.
    Wide,
    Gzip(Box<Gzip>),
}

impl Packing {
    pub(in crate::input) fn feed(&mut self, piece: &[u8], each: &mut dyn FnMut(&[u8])) -> Result<(), Damaged> {
        if matches!(self, Self::Unknown) && !piece.is_empty() {
            *self = match piece {
                [0x1f, 0x8b, ..] | [0x1f] => Self::Gzip(Box::default()),
                [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => Self::Wide,
                _ => Self::Plain,
            };
        }
        match self {
            Self::Unknown => {}
            Self::Plain => each(piece),
            Self::Wide => {
                let letters: Vec<u8> = piece.iter().copied().filter(|byte| !matches!(byte, 0 | 0xfe | 0xff)).collect();
                each(&letters);
            }
            Self::Gzip(gzip) => return gzip.feed(piece, each),
        }
        Ok(())
    }

    /// Did the file stop in the middle?
    pub(in crate::input) fn is_cut(&self) -> bool {
        matches!(self, Self::Gzip(gzip) if matches!(gzip.at, At::Data) || gzip.head.len() > 1)
    }
}

/// Members one after the other, as `cat a.gz b.gz` makes them.
pub(in crate::input) struct Gzip {
    at: At,
    head: Vec<u8>,
    state: Box<InflateState>,
    room: Vec<u8>,
}

enum At {
    Head,
    Data,
    /// So many bytes of the trailer are still to come.
    Trailer(usize),
}

impl Default for Gzip {
    fn default() -> Self {
        Self { at: At::Head, head: Vec::new(), state: InflateState::new_boxed(DataFormat::Raw), room: vec![0; ROOM] }
    }
}

impl Gzip {
    fn feed(&mut self, piece: &[u8], each: &mut dyn FnMut(&[u8])) -> Result<(), Damaged> {
        let mut rest = piece;
        while !rest.is_empty() {
            match self.at {
                At::Head => {
                    self.head.push(rest[0]);
                    rest = &rest[1..];
                    if self.head.len() > ROOM || !b"\x1f\x8b\x08".starts_with(&self.head[..self.head.len().min(3)]) {
                        // Tapes and block devices fill up with zeros.
                        return if self.head == [0] {
                            self.head.clear();
                            Ok(())
                        } else {
                            Err(Damaged)
                        };
                    }
                    if is_whole_head(&self.head) {
                        self.head.clear();
                        self.state.reset(DataFormat::Raw);
                        self.at = At::Data;
                    }
                }
                At::Data => {
                    let done = inflate(&mut self.state, rest, &mut self.room, MZFlush::None);
                    each(&self.room[..done.bytes_written]);
                    rest = &rest[done.bytes_consumed..];
                    match done.status {
                        Ok(MZStatus::StreamEnd) => self.at = At::Trailer(TRAILER),
                        Ok(_) if done.bytes_consumed + done.bytes_written > 0 => {}
                        Ok(_) | Err(MZError::Buf) if rest.is_empty() => {}
                        _ => return Err(Damaged),
                    }
                }
                At::Trailer(left) => {
                    let taken = left.min(rest.len());
                    rest = &rest[taken..];
                    self.at = if taken == left { At::Head } else { At::Trailer(left - taken) };
                }
            }
        }
        self.drain(each)
    }

    /// What was unpacked, but had no room.
    fn drain(&mut self, each: &mut dyn FnMut(&[u8])) -> Result<(), Damaged> {
        while matches!(self.at, At::Data) {
            let done = inflate(&mut self.state, &[], &mut self.room, MZFlush::None);
            each(&self.room[..done.bytes_written]);
            match done.status {
                Ok(MZStatus::StreamEnd) => self.at = At::Trailer(TRAILER),
                _ if done.bytes_written == 0 => break,
                _ => {}
            }
        }
        Ok(())
    }
}

/// The head has ten bytes, and what its flags announce.
fn is_whole_head(head: &[u8]) -> bool {
    let Some(flags) = head.get(3).filter(|_| head.len() >= 10) else { return false };
    let mut at = 10;
    if flags & 4 != 0 {
        let Some(&[low, high]) = head.get(at..at + 2) else { return false };
        at += 2 + usize::from(low) + 256 * usize::from(high);
    }
    for named in [8, 16] {
        if flags & named != 0 {
            let Some(end) = head.get(at..).and_then(|rest| rest.iter().position(|byte| *byte == 0)) else {
                return false;
            };
            at += end + 1;
        }
    }
    head.len() >= at + if flags & 2 != 0 { 2 } else { 0 }
}
