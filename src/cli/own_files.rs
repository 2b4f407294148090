//! Tells the files that monscope wrote from those of the user, by their checksums.
//!
//! A folder from `embed` has a [`Record`] of them. A slide carries its own, so that a deck has only slides.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display};
use std::fs;
use std::io;
use std::path::Path;
use std::process;

use crate::error::{Error, Result};
use crate::output;

pub(crate) const RECORD_FILE: &str = ".monscope-record";
const RECORD_HEADER: &str = "monscope record v1";

/// The CRC-32 of a file. Git may convert the line endings of a text, so CRLF counts as LF.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Checksum(u32);

impl Checksum {
    pub(crate) fn of(contents: &[u8]) -> Self {
        match str::from_utf8(contents) {
            Ok(text) if text.contains('\r') => Self(crc32fast::hash(text.replace("\r\n", "\n").as_bytes())),
            _ => Self(crc32fast::hash(contents)),
        }
    }
}

impl Display for Checksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}", self.0)
    }
}

/// The contents that monscope may replace in a folder, by relative path. A path has several only during an update.
#[derive(Default)]
pub(crate) struct Record(BTreeMap<String, BTreeSet<Checksum>>);

impl Record {
    /// Returns `None` if the folder's record is missing, damaged, or has another version.
    pub(crate) fn read(folder: &Path) -> Option<Self> {
        let text = fs::read_to_string(folder.join(RECORD_FILE)).ok()?;
        let mut lines = text.lines();
        if lines.next()? != RECORD_HEADER {
            return None;
        }

        let mut record = Self::default();
        for line in lines {
            let (digits, name) = line.split_once(' ')?;
            record.add(name, Checksum(u32::from_str_radix(digits, 16).ok()?));
        }
        Some(record)
    }

    pub(crate) fn write(&self, folder: &Path) -> Result<()> {
        let mut text = format!("{RECORD_HEADER}\n");
        for (name, checksums) in &self.0 {
            text.extend(checksums.iter().map(|checksum| format!("{checksum} {name}\n")));
        }
        replace(&folder.join(RECORD_FILE), text.as_bytes())
    }

    pub(crate) fn contains(&self, name: &str, checksum: Checksum) -> bool {
        self.0.get(name).is_some_and(|checksums| checksums.contains(&checksum))
    }

    pub(crate) fn add(&mut self, name: &str, checksum: Checksum) {
        self.0.entry(name.to_owned()).or_default().insert(checksum);
    }

    /// Makes `checksum` the only one of its file.
    pub(crate) fn set(&mut self, name: &str, checksum: Checksum) {
        self.0.insert(name.to_owned(), BTreeSet::from([checksum]));
    }
}

/// What is at a path that monscope wants to write.
pub(crate) enum Existing {
    Nothing,
    File(Vec<u8>),
    /// A link, a folder or a device. These are always the user's.
    Other,
}

impl Existing {
    pub(crate) fn at(path: &Path) -> Result<Self> {
        match path.symlink_metadata() {
            Ok(metadata) if metadata.is_file() => {
                fs::read(path).map(Self::File).map_err(|error| Error::cannot_read(path, error))
            }
            Ok(_) => Ok(Self::Other),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Self::Nothing),
            Err(error) => Err(Error::cannot_write(path, error)),
        }
    }
}

/// Writes a file in one step, creating its parent folders. A half-written file would look like the user's edit.
pub(crate) fn replace(path: &Path, contents: &[u8]) -> Result<()> {
    let to_error = |error| Error::cannot_write(path, error);
    let temporary_path = path.with_file_name(format!(".monscope-{}.tmp", process::id()));
    output::create_parent_folders(path).map_err(to_error)?;

    let result = fs::write(&temporary_path, contents).and_then(|()| {
        if let Ok(metadata) = path.metadata() {
            fs::set_permissions(&temporary_path, metadata.permissions())?;
        }
        fs::rename(&temporary_path, path)
    });
    if result.is_err() {
        let _ = fs::remove_file(&temporary_path);
    }
    result.map_err(to_error)
}
