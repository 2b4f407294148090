//! Reads fenced code blocks as `figure-blocks.js` and `monscope-blocks.js` in `www/element` do.

use std::collections::BTreeMap;

use ego_tree::NodeId;
use url::form_urlencoded;

use super::dom::{Node, NodeData, closest};
use super::markup::{Figure, Position};
use super::text;

pub(super) struct BlockKind {
    language: &'static str,
    tag: &'static str,
    /// The attributes that a block can set, separated by spaces.
    pub options: &'static str,
    /// The scripts whose query sets attributes on all blocks, in order of precedence.
    scripts: &'static [&'static str],
}

pub(super) const FIGURE_BLOCK: BlockKind = BlockKind {
    language: "mon-figure",
    tag: "mon-figure",
    options: "id scenario src from to loop autoplay steps view mon function seed theme lang actions page",
    scripts: &["monscope-blocks.js?", "figure-blocks.js?"],
};
pub(super) const SCOPE_BLOCK: BlockKind = BlockKind {
    language: "monscope",
    tag: "mon-scope",
    options: "seed t autoplay speed show theme lang embed notes present load poster",
    scripts: &["monscope-blocks.js?"],
};

type Options = Vec<(String, String)>;

pub(super) struct Block<'a> {
    kind: &'static BlockKind,
    code: Node<'a>,
    options: Options,
    defaults: Options,
}

/// Returns each block under the ID of the node that its element replaces.
pub(super) fn find_blocks(document: Node) -> BTreeMap<NodeId, Block> {
    let kinds = [&FIGURE_BLOCK, &SCOPE_BLOCK].map(|kind| (kind, kind.default_options(document)));
    let codes = document.descendants().filter(|node| node.value().tag() == "code");
    let codes = codes.filter(|code| closest(*code, |node| matches!(node.tag(), "mon-figure" | "mon-scope")).is_none());
    let blocks = codes.filter_map(|code| {
        let pre = code.parent().filter(|parent| parent.value().tag() == "pre")?;
        kinds.iter().find_map(|(kind, defaults)| {
            let mark = [code].into_iter().chain(code.ancestors()).find(|node| kind.is_mark(*node))?;
            let options = kind.own_options(mark.value());
            let frame = closest(code, |node| kind.is_frame(node));
            Some((frame.unwrap_or(pre).id(), Block { kind, code, options, defaults: defaults.clone() }))
        })
    });
    blocks.collect()
}

/// Whether a block has `:name:` or a bare class on its code, which the scripts of older folders do not read.
pub(super) fn has_recent_syntax(block: Node) -> bool {
    block.descendants().filter(|node| node.value().tag() == "code").any(|code| {
        let mut classes = code.value().attribute("class").unwrap_or_default().split([' ', ',']);
        classes.any(|class| [FIGURE_BLOCK.language, SCOPE_BLOCK.language].contains(&class))
            || text::read_text(code.children()).contains(":name:")
    })
}

impl BlockKind {
    fn has_option(&self, name: &str) -> bool {
        self.options.split(' ').any(|option| option == name)
    }

    fn has_language_class(&self, node: &NodeData) -> bool {
        node.attribute("class").is_some_and(|classes| classes.contains(&format!("language-{}", self.language)))
    }

    /// Tools put the language on the code, on an ancestor, or (MkDocs, reveal.js) in a bare class.
    fn is_mark(&self, node: Node) -> bool {
        let element = node.value();
        let has_options = |class: &str| class.split_once(',').is_some_and(|(language, _)| language == self.language);
        let is_bare_code = element.tag() == "code"
            && (element.has_class(self.language) || element.attribute("class").is_some_and(has_options));
        // Outside a deck, `<code class="monscope">` may be a listing of commands.
        let is_in_deck = || node.ancestors().any(|ancestor| ancestor.value().has_class("reveal"));
        self.has_language_class(element)
            || element.attribute("data-language").is_some_and(|language| language.starts_with(self.language))
            || (element.tag() == "pre" && element.has_class(self.language))
            || (is_bare_code && (self.tag == FIGURE_BLOCK.tag || is_in_deck()))
    }

    fn is_frame(&self, node: &NodeData) -> bool {
        (node.tag() == "div" && self.has_language_class(node)) || node.has_class("expressive-code")
    }

    fn default_options(&self, document: Node) -> Options {
        let scripts = document.descendants().map(|node| node.value()).filter(|node| node.tag() == "script");
        let urls: Vec<&str> = scripts.filter_map(|script| script.attribute("src")?.split('#').next()).collect();
        let query = self.scripts.iter().find_map(|script| urls.iter().find_map(|url| Some(url.split_once(script)?.1)));
        let pairs = form_urlencoded::parse(query.unwrap_or_default().as_bytes()).into_owned();
        pairs.filter(|(name, _)| self.has_option(name)).collect()
    }

    /// The options after the language. Tools turn them into classes or attributes.
    fn own_options(&self, mark: &NodeData) -> Options {
        let lists = ["class", "data-language"].into_iter().filter_map(|name| mark.attribute(name));
        let words = lists.flat_map(|list| list.split(|c: char| c == ',' || c.is_whitespace()));
        let mut options = Options::new();
        for word in words.filter(|word| !matches!(*word, "" | "hljs")) {
            let mut parts = word.split('=');
            if let Some(name) = parts.next().filter(|name| self.has_option(name)) {
                options.push((name.to_owned(), parts.next().unwrap_or_default().to_owned()));
            } else if let Some((_, parts)) = options.last_mut().filter(|(name, _)| name == "show")
                && word.bytes().all(|byte| byte.is_ascii_lowercase())
            {
                // `show=stage,transport` was split at its comma.
                parts.extend([",", word]);
            }
        }
        let attributes = mark.attributes().filter(|(name, _)| self.has_option(name));
        options.extend(attributes.map(|(name, value)| (name.to_owned(), value.to_owned())));
        options
    }
}

impl Block<'_> {
    pub fn read(self, position: Position) -> Figure {
        let mut attributes = BTreeMap::new();
        attributes.extend(self.options);
        let block_text = text::read_text(self.code.children());
        let mut rest = block_text.as_str();
        // An unknown option stays in the text, where the figure reports it.
        while self.kind.tag == FIGURE_BLOCK.tag
            && let Some((name, after_name)) = rest.trim_start().strip_prefix(':').and_then(|line| line.split_once(':'))
            && let name = if name == "name" { "id" } else { name }
            && self.kind.has_option(name)
        {
            let value;
            (value, rest) = after_name.split_once('\n').unwrap_or((after_name, ""));
            attributes.insert(name.to_owned(), value.trim().to_owned());
        }
        for (name, value) in self.defaults {
            // A figure with steps waits for its links.
            if name != "autoplay" || !attributes.contains_key("steps") {
                attributes.entry(name).or_insert(value);
            }
        }
        Figure { position, tag: self.kind.tag, attributes, text: text::dedent(rest) }
    }
}
