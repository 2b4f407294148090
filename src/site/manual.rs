//! Writes the chapters in `docs/SUMMARY.md` to `manual/`, so that Help works offline and without mdBook.

use std::path::Path;

use anyhow::{Context, Result};
use fs_err as fs;
use pulldown_cmark::{Event, Parser, Tag};

use crate::files::copy_file;
use crate::markdown::{Page, chapter_lang, chapter_path};
use crate::{Profile, chapters, figures, html, stories};

pub(crate) fn write(docs_dir: &Path, listings: &str, site_dir: &Path, profile: Profile) -> Result<()> {
    let manual_dir = site_dir.join("manual");
    fs::create_dir_all(&manual_dir)?;

    let write_page = |stem: &str, markdown: &str| -> Result<()> {
        let page = render_page(stem, markdown, docs_dir, listings)?;
        let page = html::add_security_policy(page, profile)?;
        Ok(fs::write(site_dir.join(chapter_path(stem)), page)?)
    };

    let summary = chapters::read(docs_dir, "SUMMARY.md")?;
    // In mdBook's summary, the title of each part is also a top-level heading.
    let index = summary.replace("\n# ", "\n## ").replacen("Summary", "Manual", 1);
    write_page("index", &index)?;

    for chapter in local_link_targets(&summary) {
        let stem = chapter.trim_end_matches(".md");
        // Skip the introductory article, which `article::write` renders outside the manual.
        if !chapter_path(stem).starts_with("manual/") {
            continue;
        }

        let markdown = chapters::read(docs_dir, &chapter)?;
        write_page(stem, &markdown)?;
        for file in local_link_targets(&markdown).filter(|target| !target.contains(".md")) {
            copy_file(&docs_dir.join(&file), &manual_dir.join(&file))?;
        }
    }
    Ok(())
}

fn render_page(stem: &str, markdown: &str, docs_dir: &Path, listings: &str) -> Result<String> {
    let lang = chapter_lang(stem);
    let (home_url, home_label) = home_link(stem);
    let page = Page {
        lang,
        root_url: "../",
        head: r#"<link rel="stylesheet" href="../manual.css">"#,
        home_url,
        footer_link: (home_url, home_label),
        contents_label: Some(if lang == "zh" { "本页内容" } else { "On this page" }),
    };

    let markdown = stories::expand_links(markdown, "../", lang);
    let markdown = figures::expand(&markdown, docs_dir, listings, lang)?;
    page.render(&markdown).with_context(|| format!("cannot render docs/{stem}.md"))
}

/// Returns the URL and label of the link that leads up from a page.
fn home_link(stem: &str) -> (&'static str, &'static str) {
    if stem == "index" {
        return ("../index.html", "Open monscope");
    }

    let label = if chapter_lang(stem) == "zh" { "目录" } else { "Contents" };
    ("index.html", label)
}

/// Returns the link and image targets that are files in `docs/`.
fn local_link_targets(markdown: &str) -> impl Iterator<Item = String> {
    let targets = Parser::new(markdown).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => Some(dest_url.into_string()),
        _ => None,
    });
    targets.filter(|target| !target.contains(':') && !target.starts_with(['#', '.', '/']))
}
