//! `monscope embed`: writes the site to a folder, for use in other pages.

use std::borrow::Cow;
use std::io::{self, Write};
use std::path::Path;

use monscope_site::{COURSE_PACK, Pack};
use monscope_view::page_url::PageUrl;
use monscope_view::page_url::hosting::{EMBED_FOLDER, Host};

use super::packs::UpdatedSite;
use super::previews::Preview;
use super::update::{NewFile, Update};
use super::{Site, figures, previews};
use crate::error::Result;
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
    add_site(&mut update, "", site, layout)?;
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

/// Adds the site's files to `update`. `prefix` is their subfolder: empty, or ending in `/`.
pub(super) fn add_site(update: &mut Update<'_>, prefix: &str, site: Site, layout: Layout) -> Result<()> {
    let embedded_files = if layout == Layout::Full {
        site.files()?.iter().map(|&(name, contents)| (name, contents.into())).collect()
    } else {
        figures::check_folder(&update.path(prefix))?;
        figures::files(site, layout)?
    };
    update.add(embedded_files.iter().map(|(name, contents)| site_file(prefix, name, contents.clone())).collect())?;

    let updated_site = UpdatedSite { update, prefix, release_files: &embedded_files };
    let mut generated_files = vec![(Pack::Figure.file_name(), updated_site.render_pack(Pack::Figure)?)];
    if layout == Layout::Full {
        generated_files.push((Pack::App.file_name(), updated_site.render_pack(Pack::App)?));
        generated_files.push((COURSE_PACK.to_owned(), updated_site.render_course()?));

        let is_embedded = |preview: &Preview| embedded_files.iter().any(|(name, _)| *name == preview.path());
        let missing_previews: Vec<_> = Preview::all().filter(|preview| !is_embedded(preview)).collect();
        generated_files.extend(previews::render(&missing_previews)?);
    }
    let to_file = |(name, text): (String, String)| site_file(prefix, &name, text.into_bytes().into());
    update.add(generated_files.into_iter().map(to_file).collect())?;

    if !site.optimized {
        output::warn("monscope was built without `wasm-opt`, so the files work but are larger than necessary");
        output::help("run `npm install --global binaryen`, then reinstall monscope from a clean build");
    }
    Ok(())
}

fn site_file(prefix: &str, name: &str, contents: Cow<'static, [u8]>) -> NewFile {
    // The subfolders have the course, the manual and the pictures.
    let is_program = !name.contains('/') && !matches!(name, "README.txt" | "icon.svg");
    NewFile { name: [prefix, name].concat(), contents, is_program }
}

pub(super) fn print_hosting_advice() {
    output::note("your pages work when they are opened from disk, and on any web server");
    output::help("when you publish them, enable gzip or Brotli compression for .wasm files");
}
