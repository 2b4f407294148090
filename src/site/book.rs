//! Prepares `docs/` for mdBook.

use std::path::Path;

use anyhow::Result;
use fs_err as fs;

use crate::files::{copy_dir, list_files};
use crate::markdown::chapter_lang;
use crate::{chapters, figures, listings, stories};

/// Copies `docs_dir` and the changelog to `output_dir`, makes the figures live, and marks the language of translated
/// chapters.
pub fn write_book_sources(docs_dir: &Path, output_dir: &Path) -> Result<()> {
    copy_dir(docs_dir, output_dir)?;

    let listings = fs::read_to_string(docs_dir.join("../src/view").join(listings::PATH))?;
    let names = list_files(docs_dir)?.into_iter().map(|(name, _)| name);
    for name in names.chain([chapters::CHANGELOG.to_owned()]) {
        let Some(stem) = name.strip_suffix(".md") else { continue };
        let lang = chapter_lang(stem);

        let markdown = stories::expand_links(&chapters::read(docs_dir, &name)?, "monscope/", lang);
        let mut markdown = figures::expand(&markdown, docs_dir, &listings, lang)?;
        if lang != "en" {
            markdown = format!("<div lang=\"{lang}\">\n\n{markdown}\n\n</div>\n");
        }
        fs::write(output_dir.join(&name), markdown)?;
    }
    Ok(())
}
