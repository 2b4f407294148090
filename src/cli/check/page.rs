//! Checks one page.

use std::borrow::Cow;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use encoding_rs::{Encoding, UTF_8};
use monscope_core::internal::exported_scenario;
use monscope_core::text::Lang;

use super::folder::PageFile;
use super::markup::{CONTROL_ATTRIBUTES, Markup};
use super::results::{PageResult, Problem, ProblemKind};
use super::urls::{Asset, Resolver};
use super::{dom, exported, figure, links, scripts};

/// Browsers look for the encoding's name in this many bytes.
const CHARSET_PREFIX_BYTES: usize = 1_024;

static MARKERS: LazyLock<AhoCorasick> = LazyLock::new(|| {
    let words = ["mon-figure", "mon-scope", "monscope", "<iframe", "data-expect", "data-markdown"]
        .into_iter()
        .chain(CONTROL_ATTRIBUTES);
    AhoCorasick::builder().ascii_case_insensitive(true).build(words).expect("the patterns are short")
});

pub(super) fn check(file: &PageFile, lang: Lang) -> PageResult {
    let bytes = match file.read() {
        Ok(bytes) => bytes,
        Err(error) => return PageResult::unchecked(file.label.clone(), format!("cannot read the page: {error}")),
    };
    let html = decode(&bytes);
    if let Some(scenario) = exported_scenario(&html)
        && exported::has_content_element(&html)
    {
        exported::check(scenario, file, lang)
    } else if may_have_figures(&html) {
        check_html(&html, file, lang)
    } else if html.contains('\0') {
        PageResult::unchecked(file.label.clone(), "the page is compressed, or its encoding is unknown".into())
    } else {
        PageResult::default()
    }
}

/// A byte order mark takes precedence. The declared encoding applies only to pages that are not valid UTF-8.
fn decode(bytes: &[u8]) -> Cow<'_, str> {
    let (html, _, has_errors) = UTF_8.decode(bytes);
    if !has_errors {
        return html;
    }
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(CHARSET_PREFIX_BYTES)]).to_lowercase();
    let declaration = start.split_once("charset").map_or("", |(_, rest)| rest);
    let label = declaration.split(['=', '"', '\'', ' ', '/', '>', ';']).find(|word| !word.is_empty());
    let encoding = label.and_then(|label| Encoding::for_label_no_replacement(label.as_bytes()));
    encoding.map_or(html, |encoding| encoding.output_encoding().decode(bytes).0)
}

/// Most pages need no parsing. Only whole words count, because every page may load `monscope-blocks.js`.
fn may_have_figures(html: &str) -> bool {
    MARKERS.find_iter(html).any(|found| {
        html[..found.start()].ends_with("language-")
            || !html[found.end()..].starts_with(|c: char| c == '-' || c.is_ascii_alphanumeric())
    })
}

fn check_html(html: &str, file: &PageFile, lang: Lang) -> PageResult {
    let tree = dom::parse(html);
    let (markup, resolver) = (Markup::find(tree.root()), Resolver::new(file, tree.root()));
    let mut links_by_figure = vec![Vec::new(); markup.figures.len()];
    let mut problems = Vec::new();
    for link in markup.links {
        match links::find_figure(link, &markup.figures, &resolver) {
            Ok(index) => links_by_figure[index].push(link.node),
            Err(problem) => problems.extend(problem.map(|problem| (Some(link.node.value().line()), problem))),
        }
    }
    for link in markup.plain_links.iter().map(|link| link.value()) {
        let id = link.attribute("href").and_then(|href| Some(href.split_once('#')?.1));
        if id.is_some() && markup.figures.iter().any(|figure| figure.attribute("id") == id) {
            let typos = link.attributes().filter_map(|(name, _)| figure::find_typo(name, &CONTROL_ATTRIBUTES));
            problems.extend(typos.map(|problem| (Some(link.line()), problem)));
        }
    }
    for frame in markup.frames {
        problems
            .push((Some(frame.value().line()), Problem::new(ProblemKind::Unchecked, "the scenario in an <iframe>")));
    }
    let figures = markup.figures.iter().zip(links_by_figure);
    let figures = figures.map(|(figure, links)| figure::check(figure, &links, &resolver, lang)).collect();
    let mut page = PageResult { file: file.label.clone(), figures, problems, unchecked_reason: None };
    // Standard input is often a fragment of a page.
    if file.root.is_some() && !markup.figures.is_empty() {
        scripts::check(tree.root(), &markup.figures, &resolver, &mut page);
    }
    if tree.root().descendants().any(|node| has_markdown_figure(node, &resolver)) {
        page.unchecked_reason = Some("it has Markdown that only the browser converts");
    }
    page
}

/// reveal.js converts the text of an element with `data-markdown`, or the file that this attribute names.
fn has_markdown_figure(node: dom::Node, resolver: &Resolver) -> bool {
    let markdown = match node.value().attribute("data-markdown") {
        None => return false,
        Some("") => Some(dom::text_content(node)),
        Some(href) => match resolver.find_asset(href, resolver.base()) {
            Asset::File { url, .. } => resolver.read_asset(&url),
            Asset::Unknown => None,
            Asset::Missing(_) => return false,
        },
    };
    markdown.is_none_or(|text| may_have_figures(&text))
}
