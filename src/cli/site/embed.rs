//! `monscope embed`: writes the site to a folder, for use in other pages.

use std::borrow::Cow;
use std::io::{self, Write};
use std::path::Path;

use monscope_core::page_url::PageUrl;
use monscope_core::scenario::links::hosting::{EMBED_FOLDER, Host};
use monscope_site::Pack;

use super::previews::{self, Preview};
use super::update::{NewFile, Update};
use super::{Site, figures};
use crate::error::{Error, Result};
use crate::output;

/// The part of the site to write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    Full,
    /// Only `<mon-figure>`, for Sphinx.
    FigureElement,
    /// `<mon-figure>` with its adapters, as an npm package.
    FigurePackage,
}

pub(crate) fn execute(parent_dir: &Path, site: Site, figures_only: bool) -> Result<()> {
    let folder = parent_dir.join(EMBED_FOLDER);
    let layout = if figures_only { Layout::FigurePackage } else { Layout::Full };
    let mut update = Update::new(&folder);
    update.add(site_files(&folder, site, layout)?)?;
    update.apply()?;
    output::print_line(folder.to_string_lossy())?;

    if !figures_only {
        output::note("to use monscope, open index.html in this folder; it needs no web server");
    }
    output::note("to embed a figure, add this to a page next to the folder:");
    let options = PageUrl { scenario: Some("leader-dies"), autoplay: Some(true), ..PageUrl::default() };
    let snippet = Host::Html.figure_snippet(&format!("{EMBED_FOLDER}/"), &options, !figures_only);
    let _ = writeln!(io::stderr(), "\n{snippet}");
    if !figures_only {
        output::note("to embed the full application, use <mon-scope>; see README.txt in the folder");
    }
    print_hosting_advice();
    Ok(())
}

/// Returns the files to write to `folder`.
pub(super) fn site_files(folder: &Path, site: Site, layout: Layout) -> Result<Vec<NewFile>> {
    let embedded_files = if layout == Layout::Full {
        site.files()?.iter().map(|&(name, contents)| (name, contents.into())).collect()
    } else {
        figures::check_folder(folder)?;
        figures::files(site, layout)?
    };
    let mut files: Vec<_> =
        embedded_files.iter().map(|(name, contents)| site_file((*name).to_owned(), contents.clone())).collect();

    let packs: &[Pack] = if layout == Layout::Full { &Pack::ALL } else { &[Pack::Figure] };
    for pack in packs {
        let script = pack.render(&embedded_files).map_err(|error| Error::new(error.to_string()))?;
        files.push(site_file(pack.file_name(), script.into_bytes().into()));
    }

    if layout == Layout::Full {
        let is_embedded = |preview: &Preview| embedded_files.iter().any(|(name, _)| *name == preview.path());
        let missing_previews: Vec<_> = Preview::all().filter(|preview| !is_embedded(preview)).collect();
        for (name, contents) in previews::render(&missing_previews)? {
            files.push(site_file(name, contents.into_bytes().into()));
        }
    }

    if !site.optimized {
        output::warn("monscope was built without `wasm-opt`, so the files work but are larger than necessary");
        output::help("run `npm install --global binaryen`, then reinstall monscope from a clean build");
    }
    Ok(files)
}

fn site_file(name: String, contents: Cow<'static, [u8]>) -> NewFile {
    // The subfolders have the course, the manual and the pictures.
    let is_program = !name.contains('/') && !matches!(name.as_str(), "README.txt" | "icon.svg");
    NewFile { name, contents, is_program }
}

pub(super) fn print_hosting_advice() {
    output::note("your pages work when they are opened from disk, and on any web server");
    output::help("when you publish them, enable gzip or Brotli compression for .wasm files");
}
