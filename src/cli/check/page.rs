//! Checks one page.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use encoding_rs::UTF_8;
use monscope_core::input::exported_page::exported_scenario;
use monscope_core::text::Lang;

use super::folder::PageFile;
use super::markup::{CONTROL_ATTRIBUTES, Figure, Markup};
use super::results::{PageResult, Problem, ProblemKind};
use super::urls::{Asset, Resolver};
use super::{dom, exported, figure, links, scripts, sources, typos};

static MARKERS: LazyLock<AhoCorasick> = LazyLock::new(|| {
    let words = ["mon-figure", "mon-scope", "monscope", "<iframe", "data-expect", "data-markdown"]
        .into_iter()
        // A figure with a misspelled name has none of those.
        .chain(["expect at", "expect by", "\"expect\""])
        .chain(CONTROL_ATTRIBUTES);
    AhoCorasick::builder().ascii_case_insensitive(true).build(words).expect("the patterns are short")
});

pub(super) fn check(file: &PageFile, lang: Lang) -> PageResult {
    let bytes = match file.read() {
        Ok(bytes) => bytes,
        Err(error) => return PageResult::unchecked(file.label.clone(), format!("cannot read the page: {error}")),
    };

    // A byte order mark selects UTF-16.
    let (html, _, has_invalid_bytes) = UTF_8.decode(&bytes);
    if let Some(scenario) = exported_scenario(&html)
        && exported::has_content_element(&html)
    {
        exported::check(scenario, file, lang)
    } else if file.root.is_none() && sources::is_source_without_html(&html) {
        sources::report(file)
    } else if may_have_figures(&html) {
        if has_invalid_bytes { report_invalid_bytes(&html, file) } else { check_html(&html, file, lang) }
    } else if html.contains('\0') {
        PageResult::unchecked(file.label.clone(), "the page is compressed, or its encoding is unknown".into())
    } else {
        PageResult::default()
    }
}

fn report_invalid_bytes(html: &str, file: &PageFile) -> PageResult {
    let line = html.lines().position(|line| line.contains(char::REPLACEMENT_CHARACTER)).map(|index| index as u64 + 1);
    let problem = Problem::new(ProblemKind::Invalid, "the page is not valid UTF-8").help("save the page as UTF-8");
    PageResult { file: file.label.clone(), problems: vec![(line, problem)], ..PageResult::default() }
}

/// Most pages need no parsing. Only whole words count, because every page may load `monscope-blocks.js`.
fn may_have_figures(html: &str) -> bool {
    MARKERS.find_iter(html).any(|found| {
        let is_language_class = html[..found.start()].ends_with("language-");
        let ends_word = !html[found.end()..].starts_with(|c: char| c == '-' || c.is_ascii_alphanumeric());
        is_language_class || ends_word
    })
}

fn check_html(html: &str, file: &PageFile, lang: Lang) -> PageResult {
    let tree = dom::parse(html);
    let document = tree.root();
    let markup = Markup::find(document);
    let resolver = Resolver::new(file, document);
    let mut page = PageResult { file: file.label.clone(), ..PageResult::default() };

    let mut links_by_figure = vec![Vec::new(); markup.figures.len()];
    for link in markup.links {
        match links::find_figure(link, &markup.figures, &resolver) {
            Ok(index) => links_by_figure[index].push(link.node),
            Err(Some(problem)) => page.problems.push((Some(link.node.value().line()), problem)),
            Err(None) => {}
        }
    }
    for link in markup.plain_links {
        check_plain_link(link.value(), &markup.figures, &mut page);
    }
    // Highlighters repeat a block's language on its wrappers, so report only the outermost element.
    let mut reported = None;
    for node in document.descendants() {
        if let Some(problem) = typos::check_figure_name(node)
            && !node.ancestors().any(|ancestor| Some(ancestor.id()) == reported)
        {
            reported = Some(node.id());
            page.problems.push((Some(node.value().line()), problem));
        }
    }
    for frame in markup.frames {
        let problem = Problem::new(ProblemKind::Unchecked, "the scenario in an <iframe>");
        page.problems.push((Some(frame.value().line()), problem));
    }
    for (figure, links) in markup.figures.iter().zip(links_by_figure) {
        page.figures.push(figure::check(figure, &links, &resolver, lang));
    }

    // Standard input is often a fragment of a page.
    if file.root.is_some() && !markup.figures.is_empty() {
        scripts::check(document, &markup.figures, &resolver, &mut page);
    }
    if document.descendants().any(|node| has_markdown_figure(node, &resolver)) {
        page.unchecked_reason = Some("it has Markdown that only the browser converts");
    }
    page
}

/// Looks for misspelled attributes in an ordinary link that points to a figure.
fn check_plain_link(link: &dom::NodeData, figures: &[Figure], page: &mut PageResult) {
    let Some((_, id)) = link.attribute("href").and_then(|href| href.split_once('#')) else { return };
    if !figures.iter().any(|figure| figure.attribute("id") == Some(id)) {
        return;
    }

    for problem in typos::check_link(link) {
        page.problems.push((Some(link.line()), problem));
    }
}

/// reveal.js converts the text of an element with `data-markdown`, or the file that this attribute names.
fn has_markdown_figure(node: dom::Node, resolver: &Resolver) -> bool {
    let Some(href) = node.value().attribute("data-markdown") else { return false };
    if href.is_empty() {
        return may_have_figures(&dom::text_content(node));
    }

    // A file that cannot be read may have figures too.
    match resolver.find_asset(href, resolver.base()) {
        Asset::File { url, .. } => resolver.read_asset(&url).is_none_or(|text| may_have_figures(&text)),
        Asset::Unknown => true,
        Asset::Missing(_) => false,
    }
}
