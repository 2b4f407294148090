//! Renders the introductory article, `docs/primer.md`, and its translation as pages of the site.

use std::path::Path;

use anyhow::{Context, Result};
use fs_err as fs;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use crate::files::{copy_file, list_files};
use crate::{Profile, html};

/// The folder of the figures' scenarios and images, in `docs/` and in the site.
const FIGURES: &str = "primer";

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

pub(crate) fn write(docs: &Path, site: &Path, profile: Profile) -> Result<()> {
    for translation in &TRANSLATIONS {
        let markdown = fs::read_to_string(docs.join(format!("{}.md", translation.stem)))?;
        let page = html::finish(&render_page(&markdown, translation)?, profile)?;
        fs::write(site.join(format!("{}.html", translation.stem)), page)?;
    }
    for (name, path) in list_files(&docs.join(FIGURES))? {
        if name.ends_with(".txt") || name.ends_with(".svg") {
            copy_file(&path, &site.join(FIGURES).join(name))?;
        }
    }
    Ok(())
}

fn render_page(markdown: &str, translation: &Translation) -> Result<String> {
    let Translation { lang, stem, learn_url, learn_label } = translation;
    let body = render_body(markdown);
    let heading = body.strip_prefix("<h1>").and_then(|rest| rest.split_once("</h1>"));
    let (title, _) = heading.with_context(|| format!("docs/{stem}.md must begin with a `# ` heading"))?;
    Ok(format!(
        r#"<!doctype html>
<html lang="{lang}">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <title>{title} · monscope</title>
    <link rel="icon" type="image/svg+xml" href="icon.svg">
    <link rel="stylesheet" href="primer.css">
    <link rel="preload" as="fetch" crossorigin href="monscope-figure-app_bg.wasm">
    <script type="module" blocking="render" src="monscope-figure.js"></script>
  </head>
  <body>
    <header><a href="{learn_url}"><img src="icon.svg" alt="" width="24" height="24">monscope</a></header>
    <main>
{body}
    </main>
    <footer><a href="{learn_url}">{learn_label}</a></footer>
  </body>
</html>
"#
    ))
}

/// Renders Markdown, keeping only the text of links that have no target in the site.
fn render_body(markdown: &str) -> String {
    let mut is_in_link = false;
    let events = Parser::new(markdown).filter_map(|mut event| {
        match &mut event {
            Event::Start(Tag::Link { dest_url, .. }) => {
                *dest_url = resolve_link(dest_url)?.into();
                is_in_link = true;
            }
            Event::End(TagEnd::Link) if !is_in_link => return None,
            Event::End(TagEnd::Link) => is_in_link = false,
            _ => {}
        }
        Some(event)
    });
    let mut body = String::new();
    pulldown_cmark::html::push_html(&mut body, events);
    body
}

/// The URL of a link in the site. The other chapters of the manual have none.
fn resolve_link(url: &str) -> Option<String> {
    let Some((stem, fragment)) = url.split_once(".md").filter(|_| !url.contains("://")) else {
        return Some(url.to_owned());
    };
    TRANSLATIONS.iter().any(|translation| translation.stem == stem).then(|| format!("{stem}.html{fragment}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_links_with_a_target_in_the_site_remain() {
        assert_eq!(
            render_body("[a](primer.zh.md#rank) [b](election.md#defer) [c](https://example.org/c.md)"),
            "<p><a href=\"primer.zh.html#rank\">a</a> b <a href=\"https://example.org/c.md\">c</a></p>\n"
        );
    }

    #[test]
    fn the_heading_is_required_and_becomes_the_title() -> Result<()> {
        assert!(render_page("# A & B", &TRANSLATIONS[0])?.contains("<title>A &amp; B · monscope</title>"));
        assert!(render_page("A", &TRANSLATIONS[0]).is_err());
        Ok(())
    }
}
