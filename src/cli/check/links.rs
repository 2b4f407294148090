//! Finds the figure that a link controls, by the same rules as the element.

use std::cmp::Reverse;

use super::dom::{Node, text_content};
use super::markup::{CONTROL_ATTRIBUTES, Figure, Position};
use super::results::{Problem, ProblemKind};
use super::urls::{self, LinkTarget, Resolver};

/// The most characters of a link's text that are printed.
const MAX_TEXT_CHARS: usize = 200;

/// Returns the index of the link's figure, or why it has none. There is no problem if the attributes probably belong
/// to another script.
pub(super) fn find_figure(link: Position, figures: &[Figure], resolver: &Resolver) -> Result<usize, Option<Problem>> {
    let element = link.node.value();
    let is_anchor = element.tag() == "a";
    let problem = |kind, message: &str| {
        let noun = if is_anchor { "link".to_owned() } else { format!("<{}>", element.tag()) };
        Problem::new(kind, format!("{noun} \"{}\": {message}", link_text(link.node)))
    };
    let href = element.attribute("href").unwrap_or_default();
    let fragment = href.trim().split_once('#').map_or("", |(_, fragment)| fragment);
    let controls = CONTROL_ATTRIBUTES.into_iter().find(|name| element.has_attribute(name));
    // Media players and forms also use `data-play` and `data-reset`.
    let is_ours = ["data-do", "data-mon", "data-expect"].iter().any(|name| element.has_attribute(name));
    let has_figures = figures.iter().any(Figure::is_mon_figure);
    if !is_anchor || fragment.is_empty() || controls.is_none() {
        let is_error = has_figures && (is_ours || figures.iter().any(|figure| figure.attribute("id") == Some(href)));
        let kind = if is_error { ProblemKind::Invalid } else { ProblemKind::ProbableMistake };
        let message =
            format!("`{}` has no effect, because this is not a figure link", controls.unwrap_or("data-expect"));
        let advice = "a figure link is an <a> with href=\"#ID\" and data-do, data-play, data-reset or data-mon";
        let is_reported = is_error || (has_figures && is_anchor) || element.has_attribute("data-expect");
        return Err(is_reported.then(|| problem(kind, &message).help(advice)));
    }
    let kind = if is_ours || !figures.is_empty() { ProblemKind::Invalid } else { ProblemKind::ProbableMistake };
    let id = urls::decode(fragment);
    Err(Some(match resolver.link_target(href) {
        LinkTarget::ThisPage => {
            let has_id = |figure: &Figure| figure.attribute("id").is_some_and(|own| own == id || own == fragment);
            let candidates = figures.iter().enumerate().filter(|(_, figure)| figure.is_mon_figure() && has_id(figure));
            if let Some((index, _)) = candidates.min_by_key(|(_, figure)| distance(link, figure.position)) {
                return Ok(index);
            }
            problem(kind, &format!("this page has no figure with the id `{id}`")).help(advice_for_id(&id, figures))
        }
        LinkTarget::OtherPage => {
            let page = urls::display(href);
            problem(ProblemKind::Unchecked, &format!("it opens another page, `{page}`, so it does not control `{id}`"))
        }
        LinkTarget::Missing => problem(kind, &format!("the site has no page `{}`", urls::display(href)))
            .help(format!("to control a figure on this page, use href=\"#{id}\"")),
    }))
}

/// Ranks the figures that have the same id.
fn distance(link: Position, figure: Position) -> impl Ord + use<> {
    let [first, second] = [link.node, figure.node].map(|node| node.ancestors().map(|up| up.id()).collect::<Vec<_>>());
    let shared_depth = first.iter().rev().zip(second.iter().rev()).take_while(|(a, b)| a == b).count();
    let is_before = figure.index < link.index;
    (Reverse(shared_depth), link.chapter.abs_diff(figure.chapter), link.index.abs_diff(figure.index), is_before)
}

fn advice_for_id(id: &str, figures: &[Figure]) -> String {
    if figures.iter().any(|figure| figure.attribute("id") == Some(id)) {
        return "links control only <mon-figure>, not <mon-scope>".into();
    }
    let ids = figures.iter().filter(|figure| figure.is_mon_figure()).filter_map(|figure| figure.attribute("id"));
    // mdBook's print page numbers repeated headings, and rewrites the links to them.
    if let Some((stem, number)) = id.rsplit_once('-')
        && number.parse::<u32>().is_ok()
        && ids.clone().any(|other| other == stem)
    {
        return format!("did you mean `#{stem}`? If the build added `-{number}`, choose an id that no heading has");
    }
    match ids.min_by_key(|other| strsim::osa_distance(id, other)) {
        Some(nearest) => format!("did you mean `#{nearest}`?"),
        None if figures.is_empty() => "in MkDocs, a `mon-figure` block needs an entry in `custom_fences`".into(),
        None => format!("add id=\"{id}\" to the figure, or `:id: {id}` to its block"),
    }
}

pub(super) fn link_text(link: Node) -> String {
    let text = text_content(link);
    let label =
        || link.descendants().find_map(|node| node.value().attribute("aria-label").or(node.value().attribute("alt")));
    let text = if text.trim().is_empty() { label().unwrap_or_default() } else { &text };
    // Cut between words, so that a secret key stays whole and is masked.
    let mut length = 0;
    let words = text.split_whitespace().take_while(|word| {
        let fits = length < MAX_TEXT_CHARS;
        length += word.chars().count() + 1;
        fits
    });
    words.collect::<Vec<_>>().join(" ")
}
