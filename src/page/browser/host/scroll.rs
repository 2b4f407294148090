//! Scrolls the containers inside an element. The browser's `scrollIntoView` also scrolls the host page, even from a
//! frame of another origin.

use web_sys::{CssStyleDeclaration, Element, ScrollIntoViewOptions, ScrollLogicalPosition, window};

use super::is_embedded;
use crate::browser::rendered_scale;

/// Scrolls by the shortest distance that makes `element` visible, as far as that is possible without the host page.
pub(crate) fn scroll_into_view(element: &Element) {
    if !is_embedded(element) {
        // Only the browser can also move a page that the user has magnified.
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
        return;
    }

    // The ancestors end at the shadow root.
    for ancestor in std::iter::successors(element.parent_element(), |child| child.parent_element()) {
        scroll_within(&ancestor, element);
    }
}

/// Scrolls only `container`, by the shortest distance that shows `target`. Respects `scroll-margin` and
/// `scroll-padding`.
pub(crate) fn scroll_within(container: &Element, target: &Element) {
    let overflows =
        container.scroll_height() > container.client_height() || container.scroll_width() > container.client_width();
    if !overflows {
        return;
    }

    let target_edges = Edges::of(target).outset(target, "scroll-margin", 1.0);
    let visible_edges = Edges::of(container).outset(container, "scroll-padding", -1.0);
    let right = shortest_distance(target_edges.left - visible_edges.left, target_edges.right - visible_edges.right);
    let down = shortest_distance(target_edges.top - visible_edges.top, target_edges.bottom - visible_edges.bottom);
    let scale = f64::from(rendered_scale(container));
    container.scroll_by_with_x_and_y(right / scale, down / scale);
}

/// Chooses between the distances that would align the start edges and the end edges. If their signs differ, the target
/// is already inside the visible area, or covers it.
fn shortest_distance(to_start: f64, to_end: f64) -> f64 {
    let forward = to_start.min(to_end).max(0.0);
    let backward = to_start.max(to_end).min(0.0);
    forward + backward
}

/// The edges of a box on the screen.
struct Edges {
    top: f64,
    right: f64,
    bottom: f64,
    left: f64,
}

impl Edges {
    fn of(element: &Element) -> Self {
        let bounds = element.get_bounding_client_rect();
        Self { top: bounds.top(), right: bounds.right(), bottom: bounds.bottom(), left: bounds.left() }
    }

    /// Moves each edge outward by that side of the element's CSS `property`, or inward if `sign` is negative.
    fn outset(self, element: &Element, property: &str, sign: f64) -> Self {
        let Some(style) = window().and_then(|window| window.get_computed_style(element).ok()?) else { return self };
        let factor = sign * f64::from(rendered_scale(element));
        let length = |side: &str| factor * length_px(&style, &[property, side].concat());
        Self {
            top: self.top - length("-top"),
            right: self.right + length("-right"),
            bottom: self.bottom + length("-bottom"),
            left: self.left - length("-left"),
        }
    }
}

/// Returns 0 for `auto`.
fn length_px(style: &CssStyleDeclaration, property: &str) -> f64 {
    let length = js_sys::parse_float(&style.get_property_value(property).unwrap_or_default());
    if length.is_nan() { 0.0 } else { length }
}

pub(crate) fn set_scroll_top(container: &Element, top_px: i32) {
    container.set_scroll_top(top_px);
}

pub(crate) fn set_scroll_left(container: &Element, left_px: i32) {
    container.set_scroll_left(left_px);
}

pub(crate) fn scroll_down_by(container: &Element, distance_px: f64) {
    container.scroll_by_with_x_and_y(0.0, distance_px);
}
