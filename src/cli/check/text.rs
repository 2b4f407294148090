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

/// The scenario inside an element: its JSON script if it has one, and otherwise its text.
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

    let mut lines = Lines::default();
    let mut control_depth = 0;
    for edge in nodes.flat_map(|node| node.traverse()) {
        match edge {
            Edge::Open(node) if is_control(node) => control_depth += 1,
            Edge::Close(node) if is_control(node) => control_depth -= 1,
            Edge::Open(node) if control_depth == 0 => lines.open(node.value()),
            Edge::Close(node) if control_depth == 0 => lines.close(node.value()),
            Edge::Open(_) | Edge::Close(_) => {}
        }
    }
    lines.text
}

fn is_block(node: &NodeData) -> bool {
    BLOCK_TAGS.contains(&node.tag()) || LINE_CLASSES.iter().any(|name| node.has_class(name))
}

#[derive(Default)]
struct Lines {
    text: String,
    /// Whether a block has ended, so that the next text must start on a new line.
    is_after_block: bool,
}

impl Lines {
    fn open(&mut self, node: &NodeData) {
        if let NodeData::Text(text) = node {
            self.append(text);
        } else if node.tag() == "br" {
            self.text.push('\n');
        } else if is_block(node) {
            self.start_line();
        }
    }

    fn close(&mut self, node: &NodeData) {
        if is_block(node) {
            self.is_after_block = true;
        }
    }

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

        if !text.is_empty() {
            self.is_after_block = false;
            self.text.push_str(text);
        }
    }
}

/// Removes the blank lines and the indentation that come from the surrounding HTML.
pub(super) fn dedent(text: &str) -> String {
    let lines: Vec<&str> = text.trim_end().split('\n').skip_while(|line| line.trim().is_empty()).collect();
    let Some(first_line) = lines.first() else { return String::new() };

    let indent_length = first_line.len() - first_line.trim_start_matches([' ', '\t']).len();
    let indent = &first_line[..indent_length];
    lines.iter().map(|line| line.strip_prefix(indent).unwrap_or(line)).collect::<Vec<_>>().join("\n")
}
