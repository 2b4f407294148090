//! Assembles the site around the compiled wasm. Trunk's hook and the CLI's build script both call [`assemble`].
//!
//! This crate is internal to monscope's build and has no stable API.

mod article;
mod assets;
mod book;
mod chapters;
mod course;
mod figures;
mod files;
mod html;
mod listings;
mod manual;
mod markdown;
mod minify;
mod pack;
mod sections;
mod stamp;
mod stories;

use std::path::{Path, PathBuf};

use anyhow::Result;
use fs_err as fs;

pub use assets::add_package_files;
pub use book::write_book_sources;
pub use course::localize_lesson;
pub use files::{copy_dir, list_files};
pub use pack::{COURSE_PACK, Pack, is_pack, write_packs};
pub use sections::convert_sections;

/// The source directories of the packages that have files for the site. They are nested only in a checkout.
#[derive(Debug)]
pub struct Sources {
    pub page: PathBuf,
    pub core: PathBuf,
    pub view: PathBuf,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Omits the content security policy, because it would block Trunk's inline reload script.
    Debug,
    /// Has a security policy, and is minified if esbuild is installed.
    Release,
}

/// Completes `site`, which must already contain `index.html` and the output of wasm-bindgen.
pub fn assemble(sources: &Sources, site: &Path, profile: Profile) -> Result<()> {
    assets::write(sources, site)?;

    let docs_dir = sources.page.join("docs");
    article::write(&docs_dir, site, profile)?;
    let listings = fs::read_to_string(sources.view.join(listings::PATH))?;
    manual::write(&docs_dir, &listings, site, profile)?;

    let index_path = site.join("index.html");
    let index = html::post_process(&fs::read_to_string(&index_path)?, profile)?;
    fs::write(&index_path, index)?;

    if profile == Profile::Release {
        minify::run(site)?;
    }

    // The custom elements fetch their styles as .txt files, because bundlers and their servers transform *.css files.
    fs::copy(site.join("monscope.css"), site.join("monscope.sheet.txt"))?;
    fs::rename(site.join("tools.css"), site.join("tools.sheet.txt"))?;
    fs::rename(site.join("figure.css"), site.join("figure.sheet.txt"))?;

    stamp::run(site)?;
    pack::check_imports(site)
}
