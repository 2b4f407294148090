//! Reads a tar archive that arrives in chunks. `tar::Archive` needs a blocking reader, so only that crate's header
//! parsers are used.

use tar::{EntryType, Header, PaxExtensions};

use super::{Decoder, Problem, Sink};

const BLOCK_BYTES: usize = 512;
/// Maximum size of a tar extension entry: a GNU long file name, or pax attributes.
const MAX_EXTENSION_BYTES: u64 = 64 << 10;

/// A streaming tar reader that passes each file in the archive to its own decoder.
pub(super) struct TarDecoder {
    name: String,
    nesting_depth: u8,
    /// The part of the next header that has arrived.
    partial_header: Vec<u8>,
    body: EntryBody,
    /// The number of unread bytes in the current entry.
    remaining_bytes: u64,
    /// The number of unread padding bytes after the current entry.
    padding_bytes: u64,
    /// The next entry's path, if a GNU or pax extension header has overridden it.
    next_path: Option<Vec<u8>>,
    next_size: Option<u64>,
    is_damaged: bool,
}

/// The destination of the current tar entry's contents.
enum EntryBody {
    Skipped,
    File(Decoder),
    LongName(Vec<u8>),
    Pax(Vec<u8>),
}

/// Whether the bytes start with a header that matches its checksum.
pub(super) fn is_tar(bytes: &[u8]) -> bool {
    let Some(header) = bytes.get(..BLOCK_BYTES).map(Header::from_byte_slice) else { return false };
    let mut recomputed_header = header.clone();
    recomputed_header.set_cksum();
    match (header.cksum(), recomputed_header.cksum()) {
        (Ok(stored_sum), Ok(computed_sum)) => stored_sum == computed_sum,
        _ => false,
    }
}

impl TarDecoder {
    pub(super) const fn new(name: String, nesting_depth: u8) -> Self {
        Self {
            name,
            nesting_depth,
            partial_header: Vec::new(),
            body: EntryBody::Skipped,
            remaining_bytes: 0,
            padding_bytes: 0,
            next_path: None,
            next_size: None,
            is_damaged: false,
        }
    }

    pub(super) fn feed(&mut self, mut chunk: &[u8], sink: &mut impl Sink) {
        while !chunk.is_empty() && !self.is_damaged {
            if self.remaining_bytes > 0 {
                let data = take_prefix(&mut chunk, self.remaining_bytes);
                self.feed_body(data, sink);
            } else if self.padding_bytes > 0 {
                let padding = take_prefix(&mut chunk, self.padding_bytes);
                self.padding_bytes -= padding.len() as u64;
            } else {
                let missing_bytes = BLOCK_BYTES - self.partial_header.len();
                let data = take_prefix(&mut chunk, missing_bytes as u64);
                self.feed_header(data);
            }

            if self.remaining_bytes == 0 {
                self.end_entry(None, sink);
            }
        }
    }

    fn feed_header(&mut self, data: &[u8]) {
        self.partial_header.extend(data);
        if self.partial_header.len() == BLOCK_BYTES {
            let is_valid = self.begin_entry();
            self.is_damaged = !is_valid;
            self.partial_header.clear();
        }
    }

    fn feed_body(&mut self, data: &[u8], sink: &mut impl Sink) {
        self.remaining_bytes -= data.len() as u64;
        match &mut self.body {
            EntryBody::Skipped => {}
            EntryBody::File(decoder) => decoder.feed(data, sink),
            EntryBody::LongName(bytes) | EntryBody::Pax(bytes) => bytes.extend(data),
        }
    }

    /// Closes the current entry. Returns `container_problem` if set, or else any damage or truncation of this archive.
    pub(super) fn finish(mut self, container_problem: Option<Problem>, sink: &mut impl Sink) -> Option<Problem> {
        let problem = container_problem.or_else(|| self.problem_at_end());
        self.end_entry(problem.clone(), sink);
        problem
    }

    fn problem_at_end(&self) -> Option<Problem> {
        if self.is_damaged {
            return Some(Problem::Damaged);
        }
        // Zero bytes are part of the end marker, not the start of another header.
        let is_truncated = self.remaining_bytes > 0 || self.partial_header.iter().any(|byte| *byte != 0);
        is_truncated.then_some(Problem::Truncated)
    }

    /// Starts an entry from the buffered header. Returns whether the header is valid.
    fn begin_entry(&mut self) -> bool {
        // Skip all-zero blocks instead of stopping. They mark the end of an archive, but another may be concatenated to
        // it.
        if self.partial_header.iter().all(|byte| *byte == 0) {
            return true;
        }
        if !is_tar(&self.partial_header) {
            return false;
        }
        let header = Header::from_byte_slice(&self.partial_header);
        let Ok(mut size) = header.entry_size() else { return false };

        self.body = match header.entry_type() {
            EntryType::GNULongName if size <= MAX_EXTENSION_BYTES => EntryBody::LongName(Vec::new()),
            EntryType::XHeader if size <= MAX_EXTENSION_BYTES => EntryBody::Pax(Vec::new()),
            // This is also an extension, so it must leave `next_path` and `next_size` for the entry that follows.
            EntryType::GNULongLink => EntryBody::Skipped,
            kind => {
                size = self.next_size.take().unwrap_or(size);
                let path = self.next_path.take().unwrap_or_else(|| header.path_bytes().into_owned());
                let is_file = matches!(kind, EntryType::Regular | EntryType::Continuous | EntryType::GNUSparse);
                if is_file {
                    EntryBody::File(Decoder::nested(self.entry_name(&path), self.nesting_depth))
                } else {
                    EntryBody::Skipped
                }
            }
        };

        self.remaining_bytes = size;
        // The contents are padded to a whole number of blocks. Unlike rounding up, this cannot overflow.
        self.padding_bytes = size.wrapping_neg() % BLOCK_BYTES as u64;
        true
    }

    fn end_entry(&mut self, problem: Option<Problem>, sink: &mut impl Sink) {
        match std::mem::replace(&mut self.body, EntryBody::Skipped) {
            EntryBody::Skipped => {}
            EntryBody::File(decoder) => decoder.close(problem, sink),
            EntryBody::LongName(name) => self.next_path = name.split(|byte| *byte == 0).next().map(<[u8]>::to_vec),
            EntryBody::Pax(attributes) => {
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
fn take_prefix<'a>(chunk: &mut &'a [u8], limit: u64) -> &'a [u8] {
    let (prefix, rest) = chunk.split_at(chunk.len().min(usize::try_from(limit).unwrap_or(usize::MAX)));
    *chunk = rest;
    prefix
}
