//! Elements that move over the timeline's canvases, such as the playhead.

use monscope_view::draw::svg::tenths;
use web_sys::HtmlElement;

/// An element positioned over a canvas. To avoid needless rendering, it is updated only when it moves by a whole pixel.
pub(super) struct Marker {
    element: HtmlElement,
    position: Option<(i32, i32)>,
}

impl Marker {
    pub(super) const fn new(element: HtmlElement) -> Self {
        Self { element, position: None }
    }

    /// Calls `apply` if the position has changed. A position of `None` hides the element.
    pub(super) fn update(&mut self, position: Option<(f32, f32)>, apply: fn(&HtmlElement, f32, f32)) {
        let position = position.map(|(x, y)| (x as i32, y as i32));
        if position == self.position {
            return;
        }

        self.position = position;
        self.element.set_hidden(position.is_none());
        if let Some((x, y)) = position {
            apply(&self.element, x as f32, y as f32);
        }
    }
}

/// Moves `element` to `x`, and sets its width unless `width` is 0.
pub(super) fn set_extent(element: &HtmlElement, x: f32, width: f32) {
    let px = |length| tenths(length) + "px";
    let style = element.style();
    // Setting a known property to a length cannot fail.
    let _ = style.set_property("transform", &["translateX(", &px(x), ")"].concat());
    if width > 0.0 {
        let _ = style.set_property("width", &px(width));
    }
}

pub(super) fn set_length(element: &HtmlElement, property: &str, length: f32) {
    let _ = element.style().set_property(property, &(tenths(length) + "px"));
}
