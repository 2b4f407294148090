//! Renders display lists as SVG elements, for shapes that must be clickable, focusable or accessible.

use monscope_core::view::Shape;
use monscope_core::view::draw::Form;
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
                Some(old_element) if replace_text(&old_element, self.shapes.get(index), shape).is_some() => {}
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

/// Changes the text of `element` in place, which is much cheaper than parsing and styling a new element. Returns `None`
/// unless the shapes differ only in the text of their single run, as a countdown does.
fn replace_text(element: &Element, old_shape: Option<&Shape>, shape: &Shape) -> Option<()> {
    let old_shape = old_shape.filter(|old| old.pen == shape.pen && old.at == shape.at && shape.at.len() == 1)?;
    let (Form::Text(old_line, old_weight, old_anchor), Form::Text(line, weight, anchor)) =
        (&old_shape.form, &shape.form)
    else {
        return None;
    };
    let ([old_run], [run]) = (&old_line.0[..], &line.0[..]) else { return None };
    let child =
        element.first_child().filter(|_| (old_run.role, old_weight, old_anchor) == (run.role, weight, anchor))?;
    // A styled run is inside a `tspan`.
    child.first_child().unwrap_or(child).set_node_value(Some(&run.text));
    Some(())
}
