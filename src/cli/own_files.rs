//! Tells the files that monscope wrote from those of the user, by their checksums.
//!
//! A folder from `embed` has a [`Record`] of them. A slide carries its own, so that a deck has only slides.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::error::{Error, Result};
use crate::output;

pub(crate) const RECORD_FILE: &str = ".monscope-record";
const RECORD_HEADER: &str = "monscope record v1";
/// A temporary file has a number between these.
const TEMPORARY_PREFIX: &str = ".monscope-";
const TEMPORARY_SUFFIX: &str = ".tmp";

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

    /// Whether `checksum` is the only one of its file.
    pub(crate) fn has_only(&self, name: &str, checksum: Checksum) -> bool {
        self.0.get(name).is_some_and(|checksums| checksums.iter().eq([&checksum]))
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
    output::create_parent_folders(path).map_err(to_error)?;
    let (mut file, temporary_path) = create_temporary_file(path).map_err(to_error)?;

    let result = file.write_all(contents).and_then(|()| {
        if let Ok(metadata) = path.metadata() {
            file.set_permissions(metadata.permissions())?;
        }
        fs::rename(&temporary_path, path)
    });
    if result.is_err() {
        let _ = fs::remove_file(&temporary_path);
    }
    result.map_err(to_error)
}

/// Creates a file beside `path`. It is locked while it is open, which shows other commands that it is in use.
fn create_temporary_file(path: &Path) -> io::Result<(File, PathBuf)> {
    loop {
        // A name is never reused, so that a command which has found a stale file cannot remove its successor.
        let number = getrandom::u64().map_err(|error| io::Error::other(error.to_string()))?;
        let temporary_path = path.with_file_name(format!("{TEMPORARY_PREFIX}{number}{TEMPORARY_SUFFIX}"));
        let file = File::create_new(&temporary_path)?;
        // On a file system without locks, no command removes temporary files.
        let _ = file.lock();

        // Another command may have removed the file before it was locked.
        if temporary_path.try_exists()? {
            return Ok((file, temporary_path));
        }
    }
}

/// Removes the temporary files that interrupted commands have left in `folder`.
pub(crate) fn remove_stale_files(folder: &Path) {
    let Ok(entries) = fs::read_dir(folder) else { return };
    for entry in entries.flatten().filter(is_temporary_file) {
        if let Ok(file) = File::open(entry.path())
            && file.try_lock_shared().is_ok()
        {
            let _ = fs::remove_file(entry.path());
        }
    }
}

fn is_temporary_file(entry: &fs::DirEntry) -> bool {
    let name = entry.file_name();
    let number = name.to_str().and_then(|name| name.strip_circumfix(TEMPORARY_PREFIX, TEMPORARY_SUFFIX));
    number.is_some_and(|number| number.parse::<u64>().is_ok()) && entry.file_type().is_ok_and(|kind| kind.is_file())
}
