//! Renders the introductory article, `docs/primer.md`, and its translation as pages of the site.

use std::path::Path;

use anyhow::{Context, Result};
use fs_err as fs;

use crate::files::{copy_file, list_files};
use crate::{Profile, html, markdown, stories};

/// The folder of the figures' scenarios and images, in `docs/` and in the site.
const FIGURES_DIR: &str = "primer";

struct Translation {
    lang: &'static str,
    /// The file name of the source and of the page, without the extension.
    stem: &'static str,
    learn_url: &'static str,
    learn_label: &'static str,
}

const TRANSLATIONS: [Translation; 2] = [
    Translation {
        lang: "en",
        stem: "primer",
        learn_url: "index.html?mode=learn",
        learn_label: "Continue with the lessons",
    },
    Translation {
        lang: "zh",
        stem: "primer.zh",
        learn_url: "index.html?mode=learn&amp;lang=zh",
        learn_label: "继续学习课程",
    },
];

pub(crate) fn write(docs_dir: &Path, site_dir: &Path, profile: Profile) -> Result<()> {
    for translation in &TRANSLATIONS {
        let markdown = fs::read_to_string(docs_dir.join(format!("{}.md", translation.stem)))?;
        let page = html::post_process(&render_page(&markdown, translation)?, profile)?;
        fs::write(site_dir.join(format!("{}.html", translation.stem)), page)?;
    }

    for (name, path) in list_files(&docs_dir.join(FIGURES_DIR))? {
        if name.ends_with(".txt") || name.ends_with(".svg") {
            copy_file(&path, &site_dir.join(FIGURES_DIR).join(name))?;
        }
    }
    Ok(())
}

fn render_page(markdown: &str, translation: &Translation) -> Result<String> {
    let Translation { lang, stem, learn_url, learn_label } = translation;
    let footer_link = (*learn_url, *learn_label);
    let page = markdown::Page { lang, root_url: "", head: "", home_url: learn_url, footer_link, contents_label: None };

    let markdown = stories::expand_links(markdown, "", lang);
    page.render(&markdown).with_context(|| format!("cannot render docs/{stem}.md"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_heading_is_required_and_becomes_the_title() -> Result<()> {
        assert!(render_page("# A & B", &TRANSLATIONS[0])?.contains("<title>A &amp; B · monscope</title>"));
        assert!(render_page("A", &TRANSLATIONS[0]).is_err());
        Ok(())
    }
}
