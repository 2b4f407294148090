//! Renders display lists as SVG elements, for shapes that must be clickable, focusable or accessible.

use monscope_view::draw::svg::element;
use monscope_view::draw::{Form, Shape};
use web_sys::{Element, Node};

/// Appends a new SVG element to `parent`. Returns `None` on a DOM error.
pub(crate) fn append_svg(parent: &Element, tag: &str, class: &str) -> Option<Element> {
    let document = parent.owner_document()?;
    let element = document.create_element_ns(Some("http://www.w3.org/2000/svg"), tag).ok()?;
    set_attr(&element, "class", class);
    parent.append_child(&element).ok()?;
    Some(element)
}

pub(crate) fn set_attr(element: &Element, name: &str, value: &str) {
    // Fails only for an invalid attribute name.
    let _ = element.set_attribute(name, value);
}

/// An SVG group with one element per shape. Only changed shapes are replaced, so that a click is not lost while a label
/// counts down.
pub(crate) struct ShapeGroup {
    group: Element,
    shapes: Vec<Shape>,
}

impl ShapeGroup {
    pub(crate) fn new(parent: &Element) -> Option<Self> {
        let group = append_svg(parent, "g", "")?;
        let shapes = Vec::new();
        Some(Self { group, shapes })
    }

    /// Returns the element of the shape at `index`.
    pub(crate) fn element(&self, index: usize) -> Option<Element> {
        self.group.children().item(index as u32)
    }

    /// Updates the group to contain exactly `shapes`.
    pub(crate) fn update(&mut self, shapes: Vec<Shape>) {
        let children = self.group.children();
        for (index, shape) in shapes.iter().enumerate() {
            let old_shape = self.shapes.get(index);
            if old_shape == Some(shape) {
                continue;
            }
            let Some(old_element) = children.item(index as u32) else {
                // Cannot fail, because `monscope-view` generates valid SVG.
                let _ = self.group.insert_adjacent_html("beforeend", &element(shape));
                continue;
            };

            // Changing the text in place is much cheaper than parsing and styling a new element.
            if let Some(text) = old_shape.and_then(|old_shape| changed_text(old_shape, shape))
                && let Some(node) = text_node(&old_element)
            {
                node.set_node_value(Some(text));
            } else {
                old_element.set_outer_html(&element(shape));
            }
        }

        for _ in shapes.len()..self.shapes.len() {
            if let Some(surplus_element) = self.group.last_element_child() {
                surplus_element.remove();
            }
        }
        self.shapes = shapes;
    }
}

/// Returns the text of `shape`, if the shapes differ only in the text of their single run, as a countdown does.
fn changed_text<'a>(old_shape: &Shape, shape: &'a Shape) -> Option<&'a str> {
    if old_shape.pen != shape.pen || old_shape.at != shape.at || shape.at.len() != 1 {
        return None;
    }

    let Form::Text(old_line, old_weight, old_anchor) = &old_shape.form else { return None };
    let Form::Text(line, weight, anchor) = &shape.form else { return None };
    let ([old_run], [run]) = (&old_line.0[..], &line.0[..]) else { return None };
    let has_same_style = old_run.role == run.role && old_weight == weight && old_anchor == anchor;
    has_same_style.then_some(&run.text)
}

/// Returns the node that holds the text of an element with a single run.
fn text_node(element: &Element) -> Option<Node> {
    let child = element.first_child()?;
    // A styled run is inside a `tspan`.
    Some(child.first_child().unwrap_or(child))
}
