//! Reads a scenario from markup, as `www/element/telling.js` does. `tests/e2e/fixtures/figure-markup.json` tests both.

use ego_tree::iter::Edge;

use super::dom::{Node, NodeData};

/// The children of an element that are for readers without scripts.
pub(super) const FALLBACK_TAGS: [&str; 8] = ["a", "figure", "img", "nav", "noscript", "picture", "svg", "template"];
/// The controls that documentation themes add to code blocks.
const CONTROL_TAGS: [&str; 2] = ["button", "nav"];
const BLOCK_TAGS: [&str; 13] =
    ["p", "div", "pre", "li", "tr", "blockquote", "section", "h1", "h2", "h3", "h4", "h5", "h6"];
/// Highlighters wrap each line in an element with one of these classes.
const LINE_CLASSES: [&str; 2] = ["line", "token-line"];

pub(super) fn inline_text(element: Node) -> String {
    let is_json = |node: &NodeData| {
        node.tag() == "script"
            && node.attribute("type").is_some_and(|kind| kind.eq_ignore_ascii_case("application/json"))
    };
    match element.descendants().find(|node| is_json(node.value())) {
        Some(script) => read_text(script.children()),
        None => without_fallback(element),
    }
}

pub(super) fn without_fallback(element: Node) -> String {
    read_text(element.children().filter(|child| !FALLBACK_TAGS.contains(&child.value().tag())))
}

/// The text of some nodes, with the line breaks that their markup implies.
pub(super) fn read_text<'a>(nodes: impl Iterator<Item = Node<'a>>) -> String {
    let is_control = |node: Node| CONTROL_TAGS.contains(&node.value().tag());
    let is_block =
        |node: &NodeData| BLOCK_TAGS.contains(&node.tag()) || LINE_CLASSES.iter().any(|name| node.has_class(name));
    let (mut lines, mut control_depth) = (Lines::default(), 0);
    for edge in nodes.flat_map(|node| node.traverse()) {
        match edge {
            Edge::Open(node) if is_control(node) => control_depth += 1,
            Edge::Close(node) if is_control(node) => control_depth -= 1,
            _ if control_depth > 0 => {}
            Edge::Open(node) => match node.value() {
                NodeData::Text(text) => lines.append(text),
                element if element.tag() == "br" => lines.text.push('\n'),
                element if is_block(element) => lines.start_line(),
                _ => {}
            },
            Edge::Close(node) => lines.is_after_block |= is_block(node.value()),
        }
    }
    lines.text
}

#[derive(Default)]
struct Lines {
    text: String,
    is_after_block: bool,
}

impl Lines {
    /// Starts a new line, or reuses the current one if it is blank.
    fn start_line(&mut self) {
        let line_start = self.text.rfind('\n').map_or(0, |index| index + 1);
        if self.text[line_start..].trim().is_empty() {
            self.text.truncate(line_start);
        } else {
            self.text.push('\n');
        }
    }

    fn append(&mut self, mut text: &str) {
        if self.is_after_block {
            // The source may have its own line break after the block.
            let (first_line, rest) = text.split_at(text.find('\n').unwrap_or(text.len()));
            if first_line.trim().is_empty() {
                text = rest;
            } else {
                self.start_line();
            }
        }
        self.is_after_block &= text.is_empty();
        self.text.push_str(text);
    }
}

/// Removes the blank lines and the indentation that come from the surrounding HTML.
pub(super) fn dedent(text: &str) -> String {
    let lines: Vec<&str> = text.trim_end().split('\n').skip_while(|line| line.trim().is_empty()).collect();
    let indent = lines.first().and_then(|line| line.split(|c| c != ' ' && c != '\t').next()).unwrap_or_default();
    lines.iter().map(|line| line.strip_prefix(indent).unwrap_or(line)).collect::<Vec<_>>().join("\n")
}
