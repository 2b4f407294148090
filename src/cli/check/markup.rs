//! Finds the figures, links and frames in a parsed page.

use std::collections::BTreeMap;

use super::dom::{Node, NodeData};
use super::{fences, text};

/// The attributes that make a link control a figure.
pub(super) const CONTROL_ATTRIBUTES: [&str; 5] = ["data-do", "data-play", "data-mon", "data-reset", "data-set"];

/// An element, and the numbers of elements and `<h1>` headings up to it. The contents of figures are not counted.
#[derive(Clone, Copy)]
pub(super) struct Position<'a> {
    pub(crate) node: Node<'a>,
    pub(crate) index: usize,
    pub(crate) chapter: usize,
}

/// A `<mon-figure>` or `<mon-scope>`, or a fenced block that becomes one.
pub(super) struct Figure<'a> {
    pub(crate) position: Position<'a>,
    pub(crate) tag: &'static str,
    pub(crate) attributes: BTreeMap<String, String>,
    pub(crate) text: String,
}

impl Figure<'_> {
    pub(crate) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    /// Whether the figure is written as a fenced block.
    pub(crate) fn is_block(&self) -> bool {
        self.position.node.value().tag() != self.tag
    }

    pub(crate) fn is_mon_figure(&self) -> bool {
        self.tag == "mon-figure"
    }
}

#[derive(Default)]
pub(super) struct Markup<'a> {
    pub(crate) figures: Vec<Figure<'a>>,
    /// Every element with an attribute of a figure link, even if it is not a link.
    pub(crate) links: Vec<Position<'a>>,
    /// The other links, which may have a misspelled attribute.
    pub(crate) plain_links: Vec<Node<'a>>,
    /// The iframes that appear to embed monscope.
    pub(crate) frames: Vec<Node<'a>>,
}

impl<'a> Markup<'a> {
    pub(crate) fn find(document: Node<'a>) -> Self {
        let mut blocks = fences::find_blocks(document);
        let mut markup = Self::default();
        let mut index = 0;
        let mut chapter = 0;

        let mut pending = vec![(document, false)];
        while let Some((node, is_in_figure)) = pending.pop() {
            if !is_in_figure {
                index += 1;
                if node.value().tag() == "h1" {
                    chapter += 1;
                }
            }
            let position = Position { node, index, chapter };
            markup.add_link_or_frame(position);

            let figure = match blocks.remove(&node.id()) {
                Some(block) => Some(block.read(position)),
                None => read_element(position),
            };
            let are_children_in_figure = is_in_figure || figure.is_some();
            markup.figures.extend(figure);

            // Push the children in reverse, so that they are visited in document order.
            let children = node.children().rev().filter(|child| child.value().is_element());
            pending.extend(children.map(|child| (child, are_children_in_figure)));
        }
        markup
    }

    fn add_link_or_frame(&mut self, position: Position<'a>) {
        let element = position.node.value();
        if element.attributes().any(|(name, _)| name == "data-expect" || CONTROL_ATTRIBUTES.contains(&name)) {
            self.links.push(position);
        } else if element.tag() == "a" {
            self.plain_links.push(position.node);
        }
        if is_monscope_frame(element) {
            self.frames.push(position.node);
        }
    }
}

fn read_element(position: Position) -> Option<Figure> {
    let element = position.node.value();
    let tag = ["mon-figure", "mon-scope"].into_iter().find(|tag| *tag == element.tag())?;
    // The standalone page gets its scenario from the reader's URL.
    if element.has_attribute("from-address") {
        return None;
    }

    let attributes = element.attributes().map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    Some(Figure { position, tag, attributes, text: text::dedent(&text::inline_text(position.node)) })
}

fn is_monscope_frame(element: &NodeData) -> bool {
    let contains = |name, parts: &[&str]| {
        element.attribute(name).is_some_and(|value| parts.iter().any(|part| value.contains(part)))
    };
    element.tag() == "iframe"
        && (contains("src", &["monscope", "scenario=", "#s="]) || contains("srcdoc", &["<mon-figure", "<mon-scope"]))
}
