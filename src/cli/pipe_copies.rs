//! Keeps the contents of pipes, so that they can be read a second time like files.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use crate::input;

const MAX_COPY_BYTES: u64 = 256 << 20;

pub(crate) struct PipeCopies {
    is_enabled: bool,
    /// The start of each pipe. It is one byte longer than `MAX_COPY_BYTES` if it is incomplete.
    copies: BTreeMap<PathBuf, Vec<u8>>,
}

impl PipeCopies {
    pub(crate) const fn new(is_enabled: bool) -> Self {
        Self { is_enabled, copies: BTreeMap::new() }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.copies.is_empty()
    }

    /// Opens a file or a pipe at its start.
    pub(crate) fn open(&mut self, path: &Path) -> io::Result<Box<dyn Read + '_>> {
        if !self.is_enabled || input::file_size(path).is_some() {
            return input::open(path);
        }
        if self.copies.contains_key(path) {
            return self.reopen(path);
        }

        let mut pipe = input::open(path)?;
        let copy = self.copies.entry(path.to_owned()).or_default();
        let copied_bytes = pipe.by_ref().take(MAX_COPY_BYTES + 1).read_to_end(copy)?;
        // A terminal would wait for more input if it were read again after its end.
        if copied_bytes as u64 <= MAX_COPY_BYTES {
            return Ok(Box::new(copy.as_slice()));
        }
        Ok(Box::new(copy.as_slice().chain(pipe)))
    }

    fn reopen(&self, path: &Path) -> io::Result<Box<dyn Read + '_>> {
        let copy = &self.copies[path];
        if copy.len() as u64 > MAX_COPY_BYTES {
            return Err(io::Error::other(
                "the pipe is too long to read twice for `--since` or `--until`; save it to a file",
            ));
        }
        Ok(Box::new(copy.as_slice()))
    }
}
