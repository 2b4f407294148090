//! The tree that html5ever builds from a page. Unlike the ready-made trees, it records each element's line.

use std::borrow::Cow;
use std::cell::{Cell, Ref, RefCell};

use ego_tree::{NodeId, NodeMut, NodeRef, Tree};
use html5ever::interface::{ElementFlags, NodeOrText, QuirksMode, TreeSink};
use html5ever::tendril::{StrTendril, TendrilSink};
use html5ever::{Attribute, ParseOpts, QualName};

pub(super) type Node<'a> = NodeRef<'a, NodeData>;

pub(super) enum NodeData {
    Element {
        name: QualName,
        attributes: Vec<Attribute>,
        line: u64,
        has_duplicate_attributes: bool,
        /// Whether the start tag ends with `/>`, which does not close an HTML element.
        is_left_open: bool,
    },
    Text(StrTendril),
    Other,
}

impl NodeData {
    /// The tag name, which is empty unless this is an element.
    pub(crate) fn tag(&self) -> &str {
        if let Self::Element { name, .. } = self { &name.local } else { "" }
    }

    pub(crate) fn is_element(&self) -> bool {
        !self.tag().is_empty()
    }

    /// The line on which the start tag ends.
    pub(crate) fn line(&self) -> u64 {
        if let Self::Element { line, .. } = self { *line } else { 0 }
    }

    pub(crate) fn attributes(&self) -> impl Iterator<Item = (&str, &str)> {
        let attributes = if let Self::Element { attributes, .. } = self { &attributes[..] } else { &[] };
        attributes.iter().map(|attribute| (&*attribute.name.local, &*attribute.value))
    }

    pub(crate) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes().find(|(other, _)| *other == name).map(|(_, value)| value)
    }

    pub(crate) fn has_attribute(&self, name: &str) -> bool {
        self.attribute(name).is_some()
    }

    /// Whether this is an SVG link that has `xlink:href` instead of `href`.
    pub(crate) fn has_only_xlink(&self) -> bool {
        let Self::Element { attributes, .. } = self else { return false };
        let is_plain_href = |attribute: &Attribute| &*attribute.name.local == "href" && attribute.name.ns.is_empty();
        // `has_attribute` ignores namespaces.
        self.has_attribute("href") && !attributes.iter().any(is_plain_href)
    }

    pub(crate) fn has_class(&self, name: &str) -> bool {
        self.attribute("class").is_some_and(|classes| classes.split_ascii_whitespace().any(|class| class == name))
    }
}

/// Parses a page as a browser with scripts does: `<noscript>` contains only text, and `<template>` has no children.
pub(super) fn parse(html: &str) -> Tree<NodeData> {
    let sink = Sink { tree: RefCell::new(Tree::new(NodeData::Other)), line: Cell::new(1) };
    html5ever::parse_document(sink, ParseOpts::default()).one(html)
}

pub(super) fn text_content(node: Node) -> String {
    let texts = node.descendants().map(|node| if let NodeData::Text(text) = node.value() { &**text } else { "" });
    texts.collect()
}

/// The elements with this tag among `root` and its descendants, in document order.
pub(super) fn elements_with_tag<'a>(root: Node<'a>, tag: &'static str) -> impl Iterator<Item = Node<'a>> {
    root.descendants().filter(move |node| node.value().tag() == tag)
}

/// The nearest of `node` and its ancestors that matches.
pub(super) fn closest<'a>(node: Node<'a>, matches: impl Fn(&NodeData) -> bool) -> Option<Node<'a>> {
    [node].into_iter().chain(node.ancestors()).find(|node| matches(node.value()))
}

struct Sink {
    tree: RefCell<Tree<NodeData>>,
    line: Cell<u64>,
}

impl Sink {
    fn create(&self, data: NodeData) -> NodeId {
        self.tree.borrow_mut().orphan(data).id()
    }

    fn edit<T>(&self, id: NodeId, edit: impl FnOnce(NodeMut<NodeData>) -> T) -> T {
        edit(self.tree.borrow_mut().get_mut(id).expect("the node is in this tree"))
    }

    /// Returns the node to insert after `previous`, or `None` if `child` is text that was merged into it.
    fn merge_or_create(&self, previous: Option<NodeId>, child: NodeOrText<NodeId>) -> Option<NodeId> {
        let text = match child {
            NodeOrText::AppendNode(id) => return Some(id),
            NodeOrText::AppendText(text) => text,
        };
        if let Some(previous) = previous
            && let Some(mut node) = self.tree.borrow_mut().get_mut(previous)
            && let NodeData::Text(previous_text) = node.value()
        {
            previous_text.push_tendril(&text);
            return None;
        }
        Some(self.create(NodeData::Text(text)))
    }
}

impl TreeSink for Sink {
    type Handle = NodeId;
    type Output = Tree<NodeData>;
    type ElemName<'a> = Ref<'a, QualName>;

    fn finish(self) -> Self::Output {
        self.tree.into_inner()
    }

    fn get_document(&self) -> NodeId {
        self.tree.borrow().root().id()
    }

    fn elem_name<'a>(&'a self, target: &'a NodeId) -> Ref<'a, QualName> {
        Ref::map(self.tree.borrow(), |tree| match tree.get(*target).map(|node| node.value()) {
            Some(NodeData::Element { name, .. }) => name,
            _ => unreachable!("the parser asks only for the names of elements"),
        })
    }

    fn create_element(&self, name: QualName, attributes: Vec<Attribute>, flags: ElementFlags) -> NodeId {
        self.create(NodeData::Element {
            name,
            attributes,
            line: self.line.get(),
            has_duplicate_attributes: flags.had_duplicate_attributes,
            is_left_open: false,
        })
    }

    fn create_comment(&self, _: StrTendril) -> NodeId {
        self.create(NodeData::Other)
    }

    fn create_pi(&self, _: StrTendril, _: StrTendril) -> NodeId {
        self.create(NodeData::Other)
    }

    /// A template's contents are never read, so any detached node can hold them.
    fn get_template_contents(&self, _: &NodeId) -> NodeId {
        self.create(NodeData::Other)
    }

    fn append(&self, parent: &NodeId, child: NodeOrText<NodeId>) {
        let previous = self.edit(*parent, |mut node| node.last_child().map(|child| child.id()));
        if let Some(child) = self.merge_or_create(previous, child) {
            self.edit(*parent, |mut node| _ = node.append_id(child));
        }
    }

    fn append_before_sibling(&self, sibling: &NodeId, child: NodeOrText<NodeId>) {
        let previous = self.edit(*sibling, |mut node| node.prev_sibling().map(|previous| previous.id()));
        if let Some(child) = self.merge_or_create(previous, child) {
            self.remove_from_parent(&child);
            self.edit(*sibling, |mut node| _ = node.insert_id_before(child));
        }
    }

    fn append_based_on_parent_node(&self, element: &NodeId, previous_element: &NodeId, child: NodeOrText<NodeId>) {
        if self.edit(*element, |mut node| node.parent().is_some()) {
            self.append_before_sibling(element, child);
        } else {
            self.append(previous_element, child);
        }
    }

    fn remove_from_parent(&self, target: &NodeId) {
        self.edit(*target, |mut node| node.detach());
    }

    fn reparent_children(&self, node: &NodeId, new_parent: &NodeId) {
        self.edit(*new_parent, |mut parent| parent.reparent_from_id_append(*node));
    }

    fn same_node(&self, first: &NodeId, second: &NodeId) -> bool {
        first == second
    }

    fn set_current_line(&self, line: u64) {
        self.line.set(line);
    }

    fn parse_error(&self, message: Cow<'static, str>) {
        // The parser reports this error just after it has created the element.
        if message == "Unacknowledged self-closing tag"
            && let Some(NodeData::Element { is_left_open, .. }) = self.tree.borrow_mut().values_mut().next_back()
        {
            *is_left_open = true;
        }
    }

    // These affect no figure.
    fn add_attrs_if_missing(&self, _: &NodeId, _: Vec<Attribute>) {}
    fn append_doctype_to_document(&self, _: StrTendril, _: StrTendril, _: StrTendril) {}
    fn set_quirks_mode(&self, _: QuirksMode) {}
}
