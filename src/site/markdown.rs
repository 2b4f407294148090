//! Renders a chapter of `docs/` as a page of the site.

use std::iter;

use anyhow::{Context, Result};
use pulldown_cmark::html::push_html;
use pulldown_cmark::{Alignment, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

/// The size of Markdown from which a chapter gets a table of contents: about three screens on a laptop.
const LONG_CHAPTER_BYTES: usize = 5_000;

pub(crate) struct Page<'a> {
    pub(crate) lang: &'a str,
    /// The relative URL of the site's folder.
    pub(crate) root_url: &'a str,
    /// Additional elements of `<head>`.
    pub(crate) head: &'a str,
    pub(crate) home_url: &'a str,
    /// The URL and label of the link in the footer.
    pub(crate) footer_link: (&'a str, &'a str),
    /// The label of a long chapter's table of contents, or `None` to omit the table.
    pub(crate) contents_label: Option<&'a str>,
}

impl Page<'_> {
    pub(crate) fn render(&self, markdown: &str) -> Result<String> {
        let Self { lang, root_url, head, home_url, footer_link: (url, label), contents_label } = self;
        let contents_label = if markdown.len() >= LONG_CHAPTER_BYTES { *contents_label } else { None };
        let body = render_body(markdown, root_url, contents_label);
        let title = leading_heading(&body).context("the file must begin with a `# ` heading")?;
        let figure_tags = if body.contains("<mon-figure") { figure_tags(root_url) } else { String::new() };

        Ok(format!(
            r#"<!doctype html>
<html lang="{lang}">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <title>{title} · monscope</title>
    <link rel="icon" type="image/svg+xml" href="{root_url}icon.svg">
    <link rel="stylesheet" href="{root_url}primer.css">
    {head}
    {figure_tags}
  </head>
  <body>
    <header><a href="{home_url}"><img src="{root_url}icon.svg" alt="" width="24" height="24">monscope</a></header>
    <main>
{body}
    </main>
    <footer><a href="{url}">{label}</a></footer>
  </body>
</html>
"#
        ))
    }
}

/// Returns the content of the `<h1>` that `html` begins with.
fn leading_heading(html: &str) -> Option<&str> {
    let (_attributes, rest) = html.strip_prefix("<h1")?.split_once('>')?;
    let (content, _) = rest.split_once("</h1>")?;
    Some(content)
}

/// Returns the elements of `<head>` that load `<mon-figure>`.
fn figure_tags(root_url: &str) -> String {
    format!(
        r#"<link rel="preload" as="fetch" crossorigin href="{root_url}monscope-figure-app_bg.wasm">
    <script defer src="{root_url}monscope-offline.js"></script>
    <script type="module" blocking="render" src="{root_url}monscope-figure.js"></script>"#
    )
}

/// Returns the language tag of `docs/STEM.md`.
pub(crate) fn chapter_lang(stem: &str) -> &str {
    stem.split_once('.').map_or("en", |(_, lang)| lang)
}

/// Returns the site path of the page for `docs/STEM.md`.
pub(crate) fn chapter_path(stem: &str) -> String {
    let folder = if stem.split('.').next() == Some("primer") { "" } else { "manual/" };
    format!("{folder}{stem}.html")
}

/// The table of contents follows the title, unless a chapter puts this comment elsewhere.
fn is_contents_marker(event: &Event<'_>) -> bool {
    matches!(event, Event::Html(html) if html.trim() == "<!-- contents -->")
}

fn render_body(markdown: &str, root_url: &str, contents_label: Option<&str>) -> String {
    let mut events: Vec<_> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
    adapt_to_site(&mut events, root_url);
    add_heading_ids(&mut events);

    if let Some(label) = contents_label
        && let Some(index) = events.iter().position(is_contents_marker).or(events.iter().position(is_heading_end))
    {
        let contents = render_contents(&events, label);
        events.insert(index + 1, Event::Html(contents.into()));
    }

    let mut body = String::new();
    push_html(&mut body, events.into_iter());
    // Make code blocks and tables focusable, so that the keyboard can scroll them.
    body.replace("<pre>", r#"<pre tabindex="0">"#).replace("<table>", r#"<table tabindex="0">"#)
}

/// Points the links to chapters at their pages, and removes what the site cannot show.
fn adapt_to_site(events: &mut [Event<'_>], root_url: &str) {
    for event in events {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) if !dest_url.contains("://") => {
                if let Some((stem, fragment)) = dest_url.split_once(".md") {
                    *dest_url = format!("{root_url}{}{fragment}", chapter_path(stem)).into();
                }
            }
            // Drop column alignment: it needs inline styles, which the security policy blocks.
            Event::Start(Tag::Table(columns)) => columns.fill(Alignment::None),
            _ => {}
        }
    }
}

/// Gives each heading a unique id, by numbering repeated anchors as mdBook does.
fn add_heading_ids(events: &mut [Event<'_>]) {
    let mut used_anchors = Vec::new();
    let mut rest = events;
    while let [event, following_events @ ..] = rest {
        if let Event::Start(Tag::Heading { id, .. }) = event {
            let anchor = heading_anchor(following_events);
            let duplicate_count = used_anchors.iter().filter(|earlier| **earlier == anchor).count();
            let unique_anchor =
                if duplicate_count == 0 { anchor.clone() } else { format!("{anchor}-{duplicate_count}") };

            *id = Some(unique_anchor.into());
            used_anchors.push(anchor);
        }
        rest = following_events;
    }
}

/// Returns links to the `##` headings, or nothing if there are none.
fn render_contents(events: &[Event<'_>], label: &str) -> String {
    let mut items = String::new();
    for (index, event) in events.iter().enumerate() {
        if let Event::Start(Tag::Heading { level: HeadingLevel::H2, id: Some(id), .. }) = event {
            let text = heading_text(&events[index..]);
            items += &format!("<li><a href=\"#{id}\">");
            // Render the text as an event, which escapes it.
            push_html(&mut items, iter::once(Event::Text(text.into())));
            items += "</a></li>\n";
        }
    }

    if items.is_empty() {
        return items;
    }
    format!("<nav class=\"contents\" aria-label=\"{label}\">\n<b>{label}</b>\n<ul>\n{items}</ul>\n</nav>\n")
}

/// Returns the id that mdBook would give a heading. `events` begins with the heading's content.
fn heading_anchor(events: &[Event<'_>]) -> String {
    let text = heading_text(events).to_lowercase();
    text.replace(' ', "-").replace(|c: char| !c.is_alphanumeric() && c != '-' && c != '_', "")
}

fn heading_text(events: &[Event<'_>]) -> String {
    let mut text = String::new();
    for event in events.iter().take_while(|event| !is_heading_end(event)) {
        if let Event::Text(part) | Event::Code(part) = event {
            text += part;
        }
    }
    text
}

fn is_heading_end(event: &Event<'_>) -> bool {
    matches!(event, Event::End(TagEnd::Heading(_)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: Page<'_> = Page {
        lang: "en",
        root_url: "../",
        head: "",
        home_url: "",
        footer_link: ("", ""),
        contents_label: Some("Topics"),
    };

    #[test]
    fn only_a_long_chapter_with_sections_has_a_table_of_contents() -> Result<()> {
        let (headings, text) = ("# A\n## `<b>`\n### C\n## [B](b.md)\n", "x".repeat(LONG_CHAPTER_BYTES));
        let html = PAGE.render(&format!("{headings}{text}"))?;
        let list = "<ul>\n<li><a href=\"#b\">&lt;b&gt;</a></li>\n<li><a href=\"#b-1\">B</a></li>\n</ul>";
        assert!(html.contains("</h1>\n<nav") && html.contains(list), "{html}");
        assert!(!PAGE.render(headings)?.contains("<nav"));
        assert!(PAGE.render(&format!("{headings}<!-- contents -->\n\n{text}"))?.contains("-->\n<nav"));
        assert!(!PAGE.render(&format!("# A\n{text}"))?.contains("<nav"));
        Ok(())
    }

    #[test]
    fn links_to_chapters_stay_in_the_site() {
        let body =
            render_body("[a](primer.zh.md#rank) [b](election.md#defer) [c](https://example.org/c.md)", "../", None);
        for url in ["../primer.zh.html#rank", "../manual/election.html#defer", "https://example.org/c.md"] {
            assert!(body.contains(&format!("href=\"{url}\"")), "{body}");
        }
    }

    #[test]
    fn only_a_page_with_a_figure_loads_the_script() -> Result<()> {
        assert!(PAGE.render("# A\n<mon-figure></mon-figure>")?.contains("src=\"../monscope-figure.js\""));
        assert!(!PAGE.render("# A\n`<mon-figure>`\n```html\n<mon-figure>\n```")?.contains("monscope-figure"));
        Ok(())
    }

    #[test]
    fn headings_have_unique_anchors() {
        let body = render_body("## Why `mon_lease`?\n## Why mon_lease", "", None);
        assert!(body.contains("id=\"why-mon_lease\"") && body.contains("id=\"why-mon_lease-1\""), "{body}");
    }
}
