//! `monscope embed`: writes the site to a folder, for use in other pages.

use std::io::{self, Write};
use std::path::Path;

use monscope_core::internal::EMBED_FOLDER;
use monscope_core::scenario::links::embed::Host;
use monscope_core::scenario::links::page_options::PageOptions;

use super::previews::{self, Preview};
use super::{Site, figures};
use crate::error::Result;
use crate::output;

pub(crate) fn execute(parent_dir: &Path, site: Site, figures_only: bool) -> Result<()> {
    let folder = parent_dir.join(EMBED_FOLDER);
    write_site(&folder, site, figures_only)?;
    if figures_only {
        figures::write_package_files(&folder, site)?;
    }
    output::print_line(folder.to_string_lossy())?;
    output::note("publish this folder next to your pages, and add this to one of them:");
    let options = PageOptions { scenario: Some("leader-dies"), autoplay: Some(true), ..PageOptions::default() };
    let snippet = Host::Html.figure_snippet(&format!("{EMBED_FOLDER}/"), &options, !figures_only);
    let _ = writeln!(io::stderr(), "\n{snippet}");
    if !figures_only {
        output::note("to embed the full application, use <mon-scope>; see README.txt in the folder");
    }
    print_web_server_advice();
    Ok(())
}

pub(super) fn write_site(folder: &Path, site: Site, figures_only: bool) -> Result<()> {
    let files = site.files()?;
    if figures_only {
        figures::write_element_files(folder, site)?;
    } else {
        for (name, contents) in files {
            output::write_file(&folder.join(name), contents)?;
        }
        let missing_previews = Preview::all().filter(|preview| files.iter().all(|(name, _)| *name != preview.path()));
        previews::write(folder, &missing_previews.collect::<Vec<_>>())?;
    }
    if !site.optimized {
        output::warn("monscope was built without `wasm-opt`, so the files work but are larger than necessary");
        output::help("run `npm install --global binaryen`, then reinstall monscope from a clean build");
    }
    Ok(())
}

pub(super) fn print_web_server_advice() {
    output::note("your pages need a web server; if opened from disk, they cannot start the simulator");
    output::help("to preview them, run `python3 -m http.server --bind 127.0.0.1` in their folder");
    output::help("when you publish them, enable gzip or Brotli compression for .wasm files");
}
