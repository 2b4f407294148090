//! Passes one figure and its links to `monscope-view`.

use encoding_rs::UTF_8;
use monscope_core::input;
use monscope_core::input::source_errors::source_errors;
use monscope_core::text::Lang;
use monscope_diagnosis::files::check_encoding;
use monscope_view::figure::check::{Finding, FindingKind, check_figure, check_scenario};
use monscope_view::figure::links::LinkAttributes;
use monscope_view::page_url::PageUrl;

use super::dom::{Node, NodeData};
use super::fences::{FIGURE_BLOCK, SCOPE_BLOCK};
use super::links::link_text;
use super::markup::Figure;
use super::results::{FigureResult, LinkResult, Problem, ProblemKind};
use super::urls::Resolver;
use super::{content, text, typos, urls};

pub(super) fn check(figure: &Figure, links: &[Node], resolver: &Resolver, lang: Lang) -> FigureResult {
    let describe = |link: &Node| LinkResult { text: link_text(*link), line: link.value().line(), caption: None };
    let mut result = FigureResult {
        tag: figure.tag,
        id: figure.attributes.get("id").cloned(),
        line: figure.position.node.value().line(),
        src: figure.attribute("src").map(urls::display),
        start: None,
        links: links.iter().map(describe).collect(),
        problems: check_markup(figure, links, resolver),
    };

    match read_scenario(figure, resolver, &mut result.problems) {
        Ok(text) => run(figure, &text, links, lang, &mut result),
        Err(problem) => result.problems.push(problem),
    }
    result
}

/// Mirrors `textOf` in `telling.js`.
fn read_scenario(figure: &Figure, resolver: &Resolver, problems: &mut Vec<Problem>) -> Result<String, Problem> {
    let Some(src) = figure.attribute("src") else {
        return Ok(if figure.attribute("scenario").is_some() { String::new() } else { figure.text.clone() });
    };

    let bytes = resolver.read_src(src, problems)?;
    if let Err(error) = check_encoding(&bytes) {
        let message = format!("`{}`: {error}", urls::display(src));
        return Err(Problem::new(ProblemKind::Invalid, message).in_attribute("src"));
    }

    // A byte order mark selects UTF-16.
    let (text, ..) = UTF_8.decode(&bytes);
    if let Some(index) = text.lines().position(|line| line.contains(char::REPLACEMENT_CHARACTER)) {
        let message = format!("`{}`: line {} has U+FFFD, which elements refuse", urls::display(src), index + 1);
        return Err(Problem::new(ProblemKind::Invalid, message).in_attribute("src").help("retype that character"));
    }

    // An empty file must not select the default scenario.
    Ok(if text.is_empty() { "#".to_owned() } else { text.into_owned() })
}

fn run(figure: &Figure, text: &str, links: &[Node], lang: Lang, result: &mut FigureResult) {
    let get_attribute = |name: &str| figure.attributes.get(name).cloned();
    let findings = if figure.is_mon_figure() {
        let links: Vec<_> = links.iter().map(read_link).collect();
        let report = check_figure(text, &get_attribute, &links, lang);
        for (link, caption) in result.links.iter_mut().zip(report.captions) {
            link.caption = caption;
        }
        result.start = report.start;
        report.findings
    } else {
        check_application(text, &get_attribute)
    };
    result.problems.extend(findings.into_iter().map(|finding| to_problem(finding, lang)));
}

fn read_link(link: &Node) -> LinkAttributes {
    LinkAttributes::read(&|name| link.value().attribute(name).map(str::to_owned))
}

/// Checks the attributes and the scenario of a `<mon-scope>`.
pub(super) fn check_application(text: &str, get_attribute: &dyn Fn(&str) -> Option<String>) -> Vec<Finding> {
    let invalid = |error| Finding { link: None, kind: FindingKind::Invalid, error };
    let (options, errors) = PageUrl::from_attributes(get_attribute);
    let mut findings: Vec<Finding> = errors.into_iter().map(invalid).collect();
    if text.trim().is_empty() {
        return findings;
    }

    match input::read(text) {
        Ok(mut scenario) => {
            scenario.seed = options.seed.unwrap_or(scenario.seed);
            findings.extend(check_scenario(text, &scenario, &[]));
        }
        Err(error) => {
            for source_error in source_errors(text, error) {
                findings.push(invalid(source_error.error));
            }
        }
    }
    findings
}

pub(super) fn to_problem(Finding { link, kind, error }: Finding, lang: Lang) -> Problem {
    let kind = match kind {
        FindingKind::Invalid => ProblemKind::Invalid,
        FindingKind::FalseClaim => ProblemKind::FalseClaim,
        FindingKind::ProbableMistake => ProblemKind::ProbableMistake,
        FindingKind::Warning => ProblemKind::Warning,
    };
    Problem {
        link,
        path: (!error.path.is_empty()).then(|| error.path.clone()),
        scenario_line: (error.line > 0).then_some(error.line),
        ..Problem::new(kind, error.message.text(lang))
    }
}

/// Finds the mistakes that are in the HTML, which `monscope-view` does not see.
fn check_markup(figure: &Figure, links: &[Node], resolver: &Resolver) -> Vec<Problem> {
    let options = if figure.is_mon_figure() { FIGURE_BLOCK.options } else { SCOPE_BLOCK.options };
    let known: Vec<&str> = options.split(' ').chain(["scenario", "src"]).collect();
    let mut problems = typos::check_figure(figure, &known);

    for (index, link) in links.iter().enumerate() {
        for problem in check_link_markup(link.value()) {
            problems.push(Problem { link: Some(index), ..problem });
        }
    }

    if figure.is_mon_figure()
        && let Some(page) = figure.attribute("page")
        && let Some(url) = resolver.resolve(page)
        && !matches!(url.scheme(), "http" | "https")
    {
        problems.push(Problem::new(ProblemKind::Invalid, "expected an HTTP or HTTPS URL").in_attribute("page"));
    }
    if let Some(pre) = lost_pre(figure) {
        let kind = ProblemKind::ProbableMistake.for_ignored_text(&text::inline_text(pre));
        let message = "the element is in a paragraph, which ends at <pre>, so the scenario is outside the element";
        problems.push(Problem::new(kind, message).help("wrap the element in a <div>"));
    }
    // In XHTML, `/>` does close an element, so the browser's tree differs from ours.
    if !resolver.is_xhtml() {
        problems.extend(content::check(figure));
    }
    problems
}

fn check_link_markup(link: &NodeData) -> Vec<Problem> {
    let mut problems = typos::check_link(link);

    if matches!(link, NodeData::Element { has_duplicate_attributes: true, .. }) {
        let message = "an attribute is repeated, and only its first value is used";
        problems.push(Problem::new(ProblemKind::Invalid, message).help("separate actions or claims with `;`"));
    }
    if link.has_only_xlink() {
        let message = "a link with `xlink:href` does not control a figure";
        problems.push(Problem::new(ProblemKind::Invalid, message).help("use `href`"));
    }
    problems
}

/// The `<pre>` with the figure's scenario, if it ended up outside the figure. Markdown tools wrap unknown elements in
/// `<p>`, and a `<pre>` closes the paragraph.
fn lost_pre<'a>(figure: &Figure<'a>) -> Option<Node<'a>> {
    let has_scenario =
        !figure.text.is_empty() || figure.attribute("src").is_some() || figure.attribute("scenario").is_some();
    if has_scenario {
        return None;
    }

    let paragraph = figure.position.node.parent().filter(|parent| parent.value().tag() == "p")?;
    let next_element = paragraph.next_siblings().find(|node| node.value().is_element());
    next_element.filter(|next| next.value().tag() == "pre")
}
