//! Reads fenced code blocks as `figure-blocks.js` and `monscope-blocks.js` in `www/element` do.

use std::collections::BTreeMap;

use ego_tree::NodeId;
use url::form_urlencoded;

use super::dom::{Node, NodeData, closest, elements_with_tag};
use super::markup::{Figure, Position};
use super::{text, typos};

pub(crate) struct BlockKind {
    language: &'static str,
    tag: &'static str,
    /// The attributes that a block can set, separated by spaces.
    pub(crate) options: &'static str,
    /// The scripts whose query sets attributes on all blocks, in order of precedence.
    scripts: &'static [&'static str],
}

pub(super) const FIGURE_BLOCK: BlockKind = BlockKind {
    language: "mon-figure",
    tag: "mon-figure",
    options: "id scenario src from to loop autoplay steps view mon function seed theme lang actions vary page",
    scripts: &["monscope-blocks.js?", "figure-blocks.js?"],
};
pub(super) const SCOPE_BLOCK: BlockKind = BlockKind {
    language: "monscope",
    tag: "mon-scope",
    options: "seed t autoplay speed show theme lang embed notes present load poster",
    scripts: &["monscope-blocks.js?"],
};

type Options = Vec<(String, String)>;

pub(crate) struct Block<'a> {
    kind: &'static BlockKind,
    code: Node<'a>,
    options: Options,
    defaults: Options,
}

/// Returns each block under the ID of the node that its element replaces.
pub(super) fn find_blocks(document: Node) -> BTreeMap<NodeId, Block> {
    let kinds = [&FIGURE_BLOCK, &SCOPE_BLOCK].map(|kind| (kind, kind.default_options(document)));

    let mut blocks = BTreeMap::new();
    for code in elements_with_tag(document, "code") {
        let Some(pre) = code.parent().filter(|parent| parent.value().tag() == "pre") else { continue };
        let is_in_figure = closest(code, |node| matches!(node.tag(), "mon-figure" | "mon-scope")).is_some();
        if is_in_figure {
            continue;
        }

        for (kind, defaults) in &kinds {
            if let Some(mark) = kind.find_mark(code) {
                let replaced = closest(code, |node| kind.is_frame(node)).unwrap_or(pre);
                let options = kind.own_options(mark.value());
                blocks.insert(replaced.id(), Block { kind, code, options, defaults: defaults.clone() });
                break;
            }
        }
    }
    blocks
}

impl BlockKind {
    fn has_option(&self, name: &str) -> bool {
        self.options.split(' ').any(|option| option == name)
    }

    fn has_language_class(&self, node: &NodeData) -> bool {
        node.attribute("class").is_some_and(|classes| classes.contains(&format!("language-{}", self.language)))
    }

    /// Returns the nearest element that marks `code` as a block of this kind.
    fn find_mark<'a>(&self, code: Node<'a>) -> Option<Node<'a>> {
        [code].into_iter().chain(code.ancestors()).find(|node| self.is_mark(*node))
    }

    /// Tools put the language on the code, on an ancestor, or (MkDocs, reveal.js) in a bare class.
    fn is_mark(&self, node: Node) -> bool {
        let element = node.value();
        if self.has_language_class(element)
            || element.attribute("data-language").is_some_and(|language| language.starts_with(self.language))
        {
            return true;
        }

        match element.tag() {
            "pre" => element.has_class(self.language),
            "code" if element.has_class(self.language) || self.has_class_with_options(element) => {
                // Outside a deck, `<code class="monscope">` may be a listing of commands.
                self.tag == FIGURE_BLOCK.tag || node.ancestors().any(|ancestor| ancestor.value().has_class("reveal"))
            }
            _ => false,
        }
    }

    /// Whether the class is the language followed by options, as in `monscope,seed=2`.
    fn has_class_with_options(&self, element: &NodeData) -> bool {
        let class = element.attribute("class").unwrap_or_default();
        class.split_once(',').is_some_and(|(language, _)| language == self.language)
    }

    /// Whether a node is a highlighter's wrapper around the block, which the element replaces as well.
    fn is_frame(&self, node: &NodeData) -> bool {
        (node.tag() == "div" && self.has_language_class(node)) || node.has_class("expressive-code")
    }

    fn default_options(&self, document: Node) -> Options {
        let query = self.script_query(document).unwrap_or_default();
        form_urlencoded::parse(query.as_bytes()).into_owned().filter(|(name, _)| self.has_option(name)).collect()
    }

    fn script_query<'a>(&self, document: Node<'a>) -> Option<&'a str> {
        let urls: Vec<&str> = elements_with_tag(document, "script")
            .filter_map(|script| script.value().attribute("src")?.split('#').next())
            .collect();
        for script in self.scripts {
            if let Some((_, query)) = urls.iter().find_map(|url| url.split_once(script)) {
                return Some(query);
            }
        }
        None
    }

    /// The options after the language. Tools turn them into classes or attributes.
    fn own_options(&self, mark: &NodeData) -> Options {
        let lists = ["class", "data-language"].into_iter().filter_map(|name| mark.attribute(name));
        let words = lists.flat_map(|list| list.split(|c: char| c == ',' || c.is_whitespace()));

        let mut options = Options::new();
        // highlight.js adds the class `hljs`, which would otherwise look like a part of `show`.
        for word in words.filter(|word| !matches!(*word, "" | "hljs")) {
            let mut parts = word.split('=');
            let name = parts.next().unwrap_or_default();
            let value = parts.next().unwrap_or_default();
            // Keep a claim, which is not an option, so that the figure reports it.
            if self.has_option(name) || (word.contains('=') && typos::is_misspelled_claim(name, value)) {
                options.push((name.to_owned(), value.to_owned()));
            } else if let Some((last_name, last_value)) = options.last_mut()
                && last_name == "show"
                && word.bytes().all(|byte| byte.is_ascii_lowercase())
            {
                // `show=stage,transport` was split at its comma.
                last_value.extend([",", word]);
            }
        }

        let attributes = mark.attributes().filter(|(name, _)| self.has_option(name));
        options.extend(attributes.map(|(name, value)| (name.to_owned(), value.to_owned())));
        options
    }
}

/// Adds the leading `:option: value` lines of a figure's block to `attributes`, and returns the remaining text.
fn read_option_lines<'a>(mut text: &'a str, attributes: &mut BTreeMap<String, String>) -> &'a str {
    while let Some(line) = text.trim_start().strip_prefix(':')
        && let Some((name, after_name)) = line.split_once(':')
    {
        let name = if name == "name" { "id" } else { name };
        // An unknown option stays in the text, where the figure reports it.
        if !FIGURE_BLOCK.has_option(name) {
            break;
        }

        let (value, rest) = after_name.split_once('\n').unwrap_or((after_name, ""));
        attributes.insert(name.to_owned(), value.trim().to_owned());
        text = rest;
    }
    text
}

impl Block<'_> {
    pub(crate) fn read(self, position: Position) -> Figure {
        let mut attributes = BTreeMap::new();
        attributes.extend(self.options);

        let block_text = text::read_text(self.code.children());
        let mut scenario = block_text.as_str();
        if self.kind.tag == FIGURE_BLOCK.tag {
            scenario = read_option_lines(scenario, &mut attributes);
        }

        for (name, value) in self.defaults {
            // A figure with steps waits for its links.
            if name == "autoplay" && attributes.contains_key("steps") {
                continue;
            }
            attributes.entry(name).or_insert(value);
        }
        Figure { position, tag: self.kind.tag, attributes, text: text::dedent(scenario) }
    }
}
