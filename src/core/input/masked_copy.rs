//! A copy of the decoded input, for the page to store if the original files contain a key.

/// Browsers allow about 5 MB of storage, and may use two bytes for each character.
pub const MAX_SAVED_BYTES: usize = 2_000_000;

/// The name and the text of each file.
pub type Files = Vec<(String, Vec<u8>)>;

#[derive(Default)]
pub(super) struct MaskedCopy {
    files: Files,
    bytes: usize,
    has_key: bool,
}

impl MaskedCopy {
    pub fn begin(&mut self, name: &str) {
        self.files.push((name.to_owned(), Vec::new()));
    }

    pub fn line(&mut self, line: &[u8]) {
        self.bytes = self.bytes.saturating_add(line.len() + 1);
        if let Some((_, text)) = self.files.last_mut().filter(|_| self.bytes <= MAX_SAVED_BYTES) {
            text.extend(line);
            text.push(b'\n');
        }
    }

    pub fn note_key(&mut self) {
        self.has_key = true;
    }

    /// A file that is not text would be restored as an empty one, which is evidence.
    pub fn discard_file(&mut self) {
        self.files.pop();
    }

    /// `None` if no key was masked. Empty if the text is too large to store.
    pub fn finish(self) -> Option<Files> {
        self.has_key.then(|| if self.bytes <= MAX_SAVED_BYTES { self.files } else { Vec::new() })
    }
}
