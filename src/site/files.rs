//! Directory helpers.

use std::path::{Path, PathBuf};

use anyhow::Result;
use fs_err as fs;
use walkdir::{DirEntry, WalkDir};

/// Lists the files below `dir` in sorted order, as pairs of relative URL and path. Skips hidden files.
pub fn list_files(dir: &Path) -> Result<Vec<(String, PathBuf)>> {
    let entries = WalkDir::new(dir).min_depth(1).sort_by_file_name().into_iter();

    let mut files = Vec::new();
    for entry in entries.filter_entry(|entry| !is_hidden(entry)) {
        let path = entry?.into_path();
        if path.is_file() {
            let segments: Vec<_> = path.strip_prefix(dir)?.iter().map(|segment| segment.to_string_lossy()).collect();
            files.push((segments.join("/"), path));
        }
    }
    Ok(files)
}

fn is_hidden(entry: &DirEntry) -> bool {
    entry.file_name().to_string_lossy().starts_with('.')
}

/// Copies the files that [`list_files`] finds.
pub fn copy_dir(from: &Path, to: &Path) -> Result<()> {
    for (name, path) in list_files(from)? {
        copy_file(&path, &to.join(name))?;
    }
    Ok(())
}

/// Copies a file's contents but not its permissions: the source may be read-only, and later steps rewrite the copy.
pub(crate) fn copy_file(from: &Path, to: &Path) -> Result<()> {
    if let Some(parent) = to.parent() {
        fs::create_dir_all(parent)?;
    }
    Ok(fs::write(to, fs::read(from)?)?)
}
