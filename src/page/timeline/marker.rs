//! Elements that move over the timeline's canvases, such as the playhead.

use monscope_core::view::draw::svg::tenths;
use web_sys::HtmlElement;

/// An element over a canvas. It is touched only when it moves by a whole pixel: nothing else has to be drawn for what
/// nobody sees.
pub(super) struct Marker {
    element: HtmlElement,
    placed: Option<(i32, i32)>,
}

impl Marker {
    pub(super) const fn new(element: HtmlElement) -> Self {
        Self { element, placed: None }
    }

    /// Calls `place` with the element when it is to stand somewhere else; `None` hides it.
    pub(super) fn show(&mut self, at: Option<(f32, f32)>, place: fn(&HtmlElement, f32, f32)) {
        let at = at.map(|(x, y)| (x as i32, y as i32));
        if std::mem::replace(&mut self.placed, at) != at {
            self.element.set_hidden(at.is_none());
            if let Some((x, y)) = at {
                place(&self.element, x as f32, y as f32);
            }
        }
    }
}

/// Lets an element begin at a place; it has this width, unless that is 0.
pub(super) fn stretch(element: &HtmlElement, x: f32, width: f32) {
    let px = |length| tenths(length) + "px";
    let style = element.style();
    // Setting a known property to a length is never refused.
    let _ = style.set_property("transform", &["translateX(", &px(x), ")"].concat());
    if width > 0.0 {
        let _ = style.set_property("width", &px(width));
    }
}

pub(super) fn set_length(element: &HtmlElement, property: &str, length: f32) {
    let _ = element.style().set_property(property, &(tenths(length) + "px"));
}
