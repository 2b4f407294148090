//! Keeps a copy of the input with secret keys masked, so that the page never saves a key in browser storage.

/// Maximum size of the saved input. Browsers allow about 5 MB of storage, and may use two bytes for each character.
pub const MAX_SAVED_BYTES: usize = 2_000_000;

/// The name and the text of each file.
pub(crate) type MaskedFiles = Vec<(String, Vec<u8>)>;

#[derive(Default)]
pub(super) struct MaskedCopy {
    files: MaskedFiles,
    total_bytes: usize,
    has_secret_key: bool,
}

impl MaskedCopy {
    pub(crate) fn begin_file(&mut self, name: &str) {
        self.files.push((name.to_owned(), Vec::new()));
    }

    pub(crate) fn line(&mut self, line: &[u8]) {
        self.total_bytes = self.total_bytes.saturating_add(line.len() + 1);
        if self.total_bytes <= MAX_SAVED_BYTES
            && let Some((_, text)) = self.files.last_mut()
        {
            text.extend(line);
            text.push(b'\n');
        }
    }

    pub(crate) fn mark_key_found(&mut self) {
        self.has_secret_key = true;
    }

    /// Removes the current file from the copy. Otherwise, a binary file would be saved as an empty file, which is later
    /// mistaken for the output of a command that got no response.
    pub(crate) fn discard_file(&mut self) {
        self.files.pop();
    }

    /// Returns the masked files, an empty list if they are too large to store, or `None` if no key was masked.
    pub(crate) fn finish(self) -> Option<MaskedFiles> {
        if !self.has_secret_key {
            return None;
        }
        Some(if self.total_bytes <= MAX_SAVED_BYTES { self.files } else { Vec::new() })
    }
}
