//! Finds the figure that a link controls, by the same rules as the element.

use std::cmp::Reverse;

use super::dom::{Node, NodeData, text_content};
use super::markup::{CONTROL_ATTRIBUTES, Figure, Position};
use super::results::{Problem, ProblemKind};
use super::urls::{self, LinkTarget, Resolver};

/// The most characters of a link's text that are printed.
const MAX_TEXT_CHARS: usize = 200;

/// Returns the index of the link's figure, or why it has none. There is no problem if the attributes probably belong
/// to another script.
pub(super) fn find_figure(link: Position, figures: &[Figure], resolver: &Resolver) -> Result<usize, Option<Problem>> {
    let element = link.node.value();
    let href = element.attribute("href").unwrap_or_default();
    let fragment = href.trim().split_once('#').map_or("", |(_, fragment)| fragment);
    let is_figure_link = element.tag() == "a" && !fragment.is_empty() && control_attribute(element).is_some();
    if !is_figure_link {
        return Err(check_stray_attribute(link.node, href, figures));
    }

    let id = urls::decode(fragment);
    let is_error = has_own_attribute(element) || !figures.is_empty();
    let kind = if is_error { ProblemKind::Invalid } else { ProblemKind::ProbableMistake };
    let problem = match resolver.link_target(href) {
        LinkTarget::ThisPage => {
            if let Some(index) = nearest_figure(link, figures, [&id, fragment]) {
                return Ok(index);
            }
            let message = format!("this page has no figure with the id `{id}`");
            link_problem(link.node, kind, &message).help(advice_for_id(&id, figures))
        }
        LinkTarget::OtherPage => {
            let message = format!("it opens another page, `{}`, so it does not control `{id}`", urls::display(href));
            link_problem(link.node, ProblemKind::Unchecked, &message)
        }
        LinkTarget::Missing => {
            let message = format!("the site has no page `{}`", urls::display(href));
            link_problem(link.node, kind, &message)
                .help(format!("to control a figure on this page, use href=\"#{id}\""))
        }
    };
    Err(Some(problem))
}

/// Reports an element that has an attribute of a figure link, but is not one.
fn check_stray_attribute(node: Node, href: &str, figures: &[Figure]) -> Option<Problem> {
    let element = node.value();
    let has_figures = figures.iter().any(Figure::is_mon_figure);
    let is_bare_id = figures.iter().any(|figure| figure.attribute("id") == Some(href));
    // Without a figure or a link to one, `data-expect` may belong to another script.
    let is_claim = element.has_attribute("data-expect") && (!figures.is_empty() || href.contains('#'));
    let kind = if is_claim || (has_figures && (has_own_attribute(element) || is_bare_id)) {
        ProblemKind::Invalid
    } else if (has_figures && element.tag() == "a") || element.has_attribute("data-expect") {
        ProblemKind::ProbableMistake
    } else {
        return None;
    };

    let attribute = control_attribute(element).unwrap_or("data-expect");
    let message = format!("`{attribute}` has no effect, because this is not a figure link");
    let advice = "a figure link is an <a> with href=\"#ID\" and data-do, data-play, data-set, data-reset or data-mon";
    Some(link_problem(node, kind, &message).help(advice))
}

fn control_attribute(element: &NodeData) -> Option<&'static str> {
    CONTROL_ATTRIBUTES.into_iter().find(|name| element.has_attribute(name))
}

/// Whether an element has an attribute that only monscope uses. Media players and forms also use `data-play`,
/// `data-set` and `data-reset`.
fn has_own_attribute(element: &NodeData) -> bool {
    ["data-do", "data-mon", "data-expect"].iter().any(|name| element.has_attribute(name))
}

fn link_problem(link: Node, kind: ProblemKind, message: &str) -> Problem {
    let noun = match link.value().tag() {
        "a" => "link".to_owned(),
        tag => format!("<{tag}>"),
    };
    Problem::new(kind, format!("{noun} \"{}\": {message}", link_text(link)))
}

/// Returns the index of the nearest `<mon-figure>` that has one of `ids`.
fn nearest_figure(link: Position, figures: &[Figure], ids: [&str; 2]) -> Option<usize> {
    let has_id = |figure: &Figure| figure.attribute("id").is_some_and(|id| ids.contains(&id));
    let candidates = figures.iter().enumerate().filter(|(_, figure)| figure.is_mon_figure() && has_id(figure));
    let (index, _) = candidates.min_by_key(|(_, figure)| distance(link, figure.position))?;
    Some(index)
}

/// Ranks the figures that have the same id, as `nearestFigure` in `monscope-figure.js` does. The following figure wins
/// a tie.
fn distance(link: Position, figure: Position) -> impl Ord + use<> {
    let link_ancestors: Vec<_> = link.node.ancestors().map(|ancestor| ancestor.id()).collect();
    let figure_ancestors: Vec<_> = figure.node.ancestors().map(|ancestor| ancestor.id()).collect();
    let pairs_from_root = link_ancestors.iter().rev().zip(figure_ancestors.iter().rev());
    let shared_depth = pairs_from_root.take_while(|(a, b)| a == b).count();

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
    let content = text_content(link);
    let text = if content.trim().is_empty() { accessible_label(link).unwrap_or_default() } else { &content };

    // Cut between words, so that a secret key stays whole and is masked.
    let mut words = Vec::new();
    let mut length = 0;
    for word in text.split_whitespace() {
        if length >= MAX_TEXT_CHARS {
            break;
        }
        // Count the space after the word too.
        length += word.chars().count() + 1;
        words.push(word);
    }
    words.join(" ")
}

fn accessible_label(link: Node<'_>) -> Option<&str> {
    link.descendants().find_map(|node| node.value().attribute("aria-label").or(node.value().attribute("alt")))
}
