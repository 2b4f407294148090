//! Finds and reads the files of a site, without leaving its folder.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use monscope_core::input::FILE_MAX;

use super::features::Feature;
use super::results::PageResult;
use super::sources::{BUILD_ADVICE, is_source};
use crate::error::{Error, Result};
use crate::site::update::BACKUP_PREFIX;
use crate::{input, output};

/// The pages with figures that `monscope embed` writes.
const BUNDLED_PAGES: [&str; 3] = ["manual", "primer.html", "primer.zh.html"];

#[derive(Clone, Default)]
pub(super) struct PageFile {
    /// The name in messages.
    pub(crate) label: String,
    /// The canonical path of the site's folder. Standard input has none.
    pub(crate) root: Option<PathBuf>,
    /// Relative to `root`.
    pub(crate) path: PathBuf,
    /// False if the user specified a file, whose folder may be only a part of its site.
    pub(crate) is_whole_site: bool,
    /// Shared by the pages of a site, so that its folder is searched at most once.
    has_monscope: Arc<OnceLock<bool>>,
}

impl PageFile {
    pub(crate) fn read(&self) -> io::Result<Vec<u8>> {
        if self.root.is_some() { self.read_in_site(&self.path) } else { read_limited(io::stdin()) }
    }

    pub(crate) fn read_in_site(&self, path: &Path) -> io::Result<Vec<u8>> {
        let path = self.confine(path)?;
        // Opening a named pipe would block.
        if !path.is_file() {
            return Err(io::Error::other("it is not a regular file"));
        }
        read_limited(fs::File::open(path)?)
    }

    pub(crate) fn site_has_file(&self, path: &Path) -> bool {
        let Some(root) = &self.root else { return false };
        root.join(path).metadata().is_ok_and(|metadata| !metadata.is_dir())
    }

    pub(crate) fn size_in_site(&self, path: &Path) -> io::Result<u64> {
        Ok(self.confine(path)?.metadata()?.len())
    }

    pub(crate) fn site_has_folder(&self, path: &Path) -> bool {
        self.confine(path).is_ok_and(|path| path.is_dir())
    }

    pub(crate) fn site_has_monscope(&self) -> bool {
        *self.has_monscope.get_or_init(|| self.root.as_deref().is_some_and(contains_monscope))
    }

    /// Resolves symbolic links, and fails if they lead out of the site.
    fn confine(&self, path: &Path) -> io::Result<PathBuf> {
        let root = self.root.as_ref().ok_or(io::ErrorKind::NotFound)?;
        let path = root.join(path).canonicalize()?;
        if path.starts_with(root) { Ok(path) } else { Err(io::Error::other("it leads outside the site's folder")) }
    }
}

fn contains_monscope(folder: &Path) -> bool {
    if Feature::SCRIPTS.iter().any(|name| folder.join(name).exists()) {
        return true;
    }
    // Do not descend through links, which can form a cycle.
    if folder.is_symlink() {
        return false;
    }

    let Ok(entries) = fs::read_dir(folder) else { return false };
    entries.flatten().map(|entry| entry.path()).any(|child| child.is_dir() && contains_monscope(&child))
}

fn read_limited(reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    // One extra byte shows whether the input exceeds the limit.
    reader.take(FILE_MAX as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > FILE_MAX {
        return Err(io::Error::other(format!("it is larger than {} MB", FILE_MAX >> 20)));
    }
    Ok(bytes)
}

/// The files of one argument, in order.
#[derive(Default)]
pub(super) struct Listing {
    pub(crate) pages: Vec<PageFile>,
    /// The Markdown and reStructuredText files.
    pub(crate) sources: Vec<PageFile>,
    /// The folders that cannot be searched.
    pub(crate) skipped: Vec<PageResult>,
}

impl Listing {
    fn of_page(page: PageFile) -> Self {
        Self { pages: vec![page], ..Self::default() }
    }
}

pub(super) fn list_files(path: &Path) -> Result<Listing> {
    let label = input::label(path).into_owned();
    if input::is_stdin(path) {
        input::prompt_if_interactive(path, "an HTML page");
        return Ok(Listing::of_page(PageFile { label, ..PageFile::default() }));
    }

    let canonical = path.canonicalize().map_err(|error| Error::cannot_read(path, error))?;
    if canonical.is_dir() {
        let site = PageFile { label, root: Some(canonical), is_whole_site: true, ..PageFile::default() };
        let mut listing = Listing::default();
        collect_files(&site, &mut listing).map_err(|error| Error::cannot_read(path, error))?;
        if listing.pages.is_empty() {
            return Err(Error::new(format!("`{}` has no HTML pages", site.label)).help(BUILD_ADVICE));
        }
        return Ok(listing);
    }

    if !is_html(path) {
        return Err(Error::new(format!("`{label}` is not an HTML file or a folder"))
            .help("build your site, and specify its output folder; to check a scenario file, use `monscope run`"));
    }
    let root = canonical.parent().map(Path::to_owned);
    let name = canonical.file_name().unwrap_or_default();
    Ok(Listing::of_page(PageFile { label, root, path: name.into(), ..PageFile::default() }))
}

fn is_html(path: &Path) -> bool {
    has_extension(path, &["html", "htm", "xhtml"])
}

pub(super) fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    let extension = path.extension().unwrap_or_default();
    extensions.iter().any(|known| extension.eq_ignore_ascii_case(known))
}

fn collect_files(folder: &PageFile, listing: &mut Listing) -> io::Result<()> {
    let location = folder.confine(&folder.path)?;
    let mut entries = fs::read_dir(&location)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_cached_key(fs::DirEntry::file_name);
    // A backup from `embed` has pages without their scripts.
    entries.retain(|entry| !entry.file_name().to_string_lossy().starts_with(BACKUP_PREFIX));

    // Our own figures would bury the author's, and hide that the site has none.
    let is_subfolder = folder.path.file_name().is_some();
    if is_subfolder && ["monscope-element.js", "manual.css"].iter().all(|name| location.join(name).exists()) {
        output::note(format!("skipping monscope's own primer and manual in `{}`", folder.label));
        entries.retain(|entry| !BUNDLED_PAGES.iter().any(|name| entry.file_name() == *name));
    }

    for entry in entries {
        let label = Path::new(&folder.label).join(entry.file_name()).display().to_string();
        let child = PageFile { label, path: folder.path.join(entry.file_name()), ..folder.clone() };
        if entry.path().is_dir() {
            let result = if entry.path().is_symlink() {
                // A linked folder inside the site is searched under its real name, so only check where it leads.
                child.confine(&child.path).map(drop)
            } else {
                collect_files(&child, listing)
            };
            if let Err(error) = result {
                listing.skipped.push(PageResult::unchecked(child.label, format!("cannot read the folder: {error}")));
            }
        } else if is_html(&child.path) {
            listing.pages.push(child);
        } else if is_source(&child.path) {
            listing.sources.push(child);
        }
    }
    Ok(())
}
