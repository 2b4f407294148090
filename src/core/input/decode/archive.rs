//! Reads a tar archive that arrives in chunks. `tar::Archive` needs a blocking reader, so only that crate's header
//! parsers are used.

use tar::{EntryType, Header, PaxExtensions};

use super::{Decoder, Problem, Sink};

const BLOCK_BYTES: usize = 512;
/// Limit for a long name or a set of pax attributes.
const MAX_EXTENSION_BYTES: u64 = 64 << 10;

pub(super) struct Archive {
    name: String,
    depth: u8,
    /// The part of the next header that has arrived.
    header: Vec<u8>,
    body: Body,
    /// The number of unread bytes in the current entry.
    remaining: u64,
    /// The number of unread padding bytes after the current entry.
    padding: u64,
    /// The next entry's path, if a GNU or pax extension header has overridden it.
    next_path: Option<Vec<u8>>,
    next_size: Option<u64>,
    is_damaged: bool,
}

enum Body {
    Skipped,
    File(Decoder),
    LongName(Vec<u8>),
    Pax(Vec<u8>),
}

/// Whether the bytes start with a header that matches its checksum.
pub(super) fn is_tar(bytes: &[u8]) -> bool {
    let Some(header) = bytes.get(..BLOCK_BYTES).map(Header::from_byte_slice) else { return false };
    let mut expected = header.clone();
    expected.set_cksum();
    header.cksum().is_ok_and(|sum| expected.cksum().is_ok_and(|expected| expected == sum))
}

impl Archive {
    pub(super) const fn new(name: String, depth: u8) -> Self {
        Self {
            name,
            depth,
            header: Vec::new(),
            body: Body::Skipped,
            remaining: 0,
            padding: 0,
            next_path: None,
            next_size: None,
            is_damaged: false,
        }
    }

    pub(super) fn feed(&mut self, mut chunk: &[u8], sink: &mut impl Sink) {
        while !chunk.is_empty() && !self.is_damaged {
            if self.remaining > 0 {
                let data = take(&mut chunk, self.remaining);
                self.remaining -= data.len() as u64;
                match &mut self.body {
                    Body::Skipped => {}
                    Body::File(decoder) => decoder.feed(data, sink),
                    Body::LongName(bytes) | Body::Pax(bytes) => bytes.extend(data),
                }
            } else if self.padding > 0 {
                self.padding -= take(&mut chunk, self.padding).len() as u64;
            } else {
                self.header.extend(take(&mut chunk, (BLOCK_BYTES - self.header.len()) as u64));
                if self.header.len() == BLOCK_BYTES {
                    self.is_damaged = self.begin_entry().is_none();
                    self.header.clear();
                }
            }
            if self.remaining == 0 {
                self.end_entry(None, sink);
            }
        }
    }

    /// Closes the current entry. Returns `container_problem` if set, or else any damage or truncation of this archive.
    pub(super) fn finish(mut self, outer: Option<Problem>, sink: &mut impl Sink) -> Option<Problem> {
        let is_truncated = self.remaining > 0 || self.header.iter().any(|byte| *byte != 0);
        let own = self.is_damaged.then_some(Problem::Damaged).or(is_truncated.then_some(Problem::Truncated));
        let problem = outer.or(own);
        self.end_entry(problem.clone(), sink);
        problem
    }

    /// Starts an entry from the buffered header. Returns `None` if the header is invalid.
    fn begin_entry(&mut self) -> Option<()> {
        // Empty blocks end an archive, but `cat` may have appended another.
        if self.header.iter().all(|byte| *byte == 0) {
            return Some(());
        }
        let header = is_tar(&self.header).then(|| Header::from_byte_slice(&self.header))?;
        let mut size = header.entry_size().ok()?;
        self.body = match header.entry_type() {
            EntryType::GNULongName if size <= MAX_EXTENSION_BYTES => Body::LongName(Vec::new()),
            EntryType::XHeader if size <= MAX_EXTENSION_BYTES => Body::Pax(Vec::new()),
            EntryType::GNULongLink => Body::Skipped,
            kind => {
                size = self.next_size.take().unwrap_or(size);
                let path = self.next_path.take().unwrap_or_else(|| header.path_bytes().into_owned());
                let is_file = matches!(kind, EntryType::Regular | EntryType::Continuous | EntryType::GNUSparse);
                if is_file { Body::File(Decoder::nested(self.entry_name(&path), self.depth)) } else { Body::Skipped }
            }
        };
        self.remaining = size;
        self.padding = size.wrapping_neg() % BLOCK_BYTES as u64;
        Some(())
    }

    fn end_entry(&mut self, problem: Option<Problem>, sink: &mut impl Sink) {
        match std::mem::replace(&mut self.body, Body::Skipped) {
            Body::Skipped => {}
            Body::File(decoder) => decoder.close(problem, sink),
            Body::LongName(name) => self.next_path = name.split(|byte| *byte == 0).next().map(<[u8]>::to_vec),
            Body::Pax(attributes) => {
                for attribute in PaxExtensions::new(&attributes).map_while(Result::ok) {
                    match attribute.key_bytes() {
                        b"path" => self.next_path = Some(attribute.value_bytes().to_vec()),
                        b"size" => self.next_size = attribute.value().ok().and_then(|size| size.parse().ok()),
                        _ => {}
                    }
                }
            }
        }
    }

    /// Returns an entry's display name, with control characters replaced so that it is safe to print in a terminal.
    fn entry_name(&self, path: &[u8]) -> String {
        let path = String::from_utf8_lossy(path).replace(char::is_control, "?");
        let path = path.trim_start_matches("./").trim_start_matches('/');
        if self.name.is_empty() { path.to_owned() } else { format!("{}/{path}", self.name) }
    }
}

/// Removes up to `limit` bytes from the start of `chunk`.
fn take<'a>(chunk: &mut &'a [u8], limit: u64) -> &'a [u8] {
    let (taken, rest) = chunk.split_at(chunk.len().min(usize::try_from(limit).unwrap_or(usize::MAX)));
    *chunk = rest;
    taken
}
