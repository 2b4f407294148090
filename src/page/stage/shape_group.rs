//! Renders display lists as SVG elements, for shapes that must be clickable, focusable or accessible.

use monscope_core::view::Shape;
use monscope_core::view::draw::svg::element;
use web_sys::Element;

/// Appends a new SVG element to `parent`. Returns `None` on a DOM error.
pub fn append_svg(parent: &Element, tag: &str, class: &str) -> Option<Element> {
    let document = parent.owner_document()?;
    let element = document.create_element_ns(Some("http://www.w3.org/2000/svg"), tag).ok()?;
    set_attr(&element, "class", class);
    parent.append_child(&element).ok()?;
    Some(element)
}

pub fn set_attr(element: &Element, name: &str, value: &str) {
    // Fails only for an invalid attribute name.
    let _ = element.set_attribute(name, value);
}

/// An SVG group with one element per shape. Only changed shapes are replaced, so that a click is not lost while a label
/// counts down.
pub struct ShapeGroup {
    group: Element,
    shapes: Vec<Shape>,
}

impl ShapeGroup {
    pub fn new(parent: &Element) -> Option<Self> {
        let group = append_svg(parent, "g", "")?;
        let shapes = Vec::new();
        Some(Self { group, shapes })
    }

    /// Updates the group to contain exactly `shapes`.
    pub fn update(&mut self, shapes: Vec<Shape>) {
        let children = self.group.children();
        for (index, shape) in shapes.iter().enumerate() {
            if self.shapes.get(index) == Some(shape) {
                continue;
            }
            match children.item(index as u32) {
                Some(old_element) => old_element.set_outer_html(&element(shape)),
                // Cannot fail, because the core generates valid SVG.
                None => drop(self.group.insert_adjacent_html("beforeend", &element(shape))),
            }
        }
        for _ in shapes.len()..self.shapes.len() {
            self.group.last_element_child().iter().for_each(Element::remove);
        }
        self.shapes = shapes;
    }
}
