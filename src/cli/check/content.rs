//! Reports the content that an element ignores.

use super::dom::{Node, NodeData};
use super::markup::Figure;
use super::results::{Problem, ProblemKind};
use super::text;

pub(super) fn check(figure: &Figure) -> Option<Problem> {
    let node = figure.position.node;
    let tag = figure.tag;
    let error = |message: &str, advice| Some(Problem::new(ProblemKind::Invalid, message).help(advice));
    let ignored = |text: &str, message: &str, advice| {
        Some(Problem::new(ProblemKind::Warning.for_ignored_text(text), message).help(advice))
    };

    if matches!(node.value(), NodeData::Element { is_left_open: true, .. }) && node.children().any(is_article_content) {
        let message = "HTML ignores the slash in `/>`, so the content after the element is inside it, and is hidden";
        return error(message, format!("close the element with </{tag}>"));
    }
    if node.descendants().skip(1).any(|child| matches!(child.value().tag(), "mon-figure" | "mon-scope")) {
        return error("the element contains another figure, which is hidden", format!("add the missing </{tag}>"));
    }

    let source = ["src", "scenario"].into_iter().find(|name| figure.attribute(name).is_some());
    if let Some(source) = source
        && !figure.text.is_empty()
    {
        let advice = if figure.is_block() {
            format!("remove either the text or `:{source}:`")
        } else {
            format!("remove the text or `{source}`, or add a missing </{tag}>; wrap fallback text in <figure>")
        };
        let message = format!("the text in the element is ignored, because `{source}` sets the scenario");
        return ignored(&figure.text, &message, advice);
    }
    if source == Some("src") && figure.attribute("scenario").is_some() {
        return error("`scenario` is ignored, because `src` sets the scenario", "remove one of them".into());
    }
    if !figure.is_block() && has_text_beside_json(node) {
        let advice = "remove the text; wrap fallback text in <figure>".into();
        let other_text = text::read_text(node.children().filter(|child| child.value().tag() != "script"));
        return ignored(&other_text, "the text in the element is ignored, because its JSON sets the scenario", advice);
    }
    None
}

/// `inline_text` returns only the JSON script if there is one, and is otherwise the same as `without_fallback`.
fn has_text_beside_json(element: Node) -> bool {
    text::without_fallback(element).trim().len() > text::inline_text(element).trim().len()
}

/// Whether a node is unlikely to be a scenario or a fallback.
fn is_article_content(node: Node) -> bool {
    let tag = node.value().tag();
    if tag.starts_with("mon-") {
        return true;
    }

    let belongs_in_figure = matches!(tag, "" | "pre" | "script" | "style") || text::FALLBACK_TAGS.contains(&tag);
    !belongs_in_figure && !text::without_fallback(node).trim().is_empty()
}
