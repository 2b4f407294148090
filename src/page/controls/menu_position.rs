//! Positions the context menu next to its target.

use monscope_core::view::{Rect, menu};
use web_sys::{Element, HtmlElement};

use super::context_menu::MESSAGE_LIST_WIDTH_PX;
use crate::page::browser::{rendered_scale, set_position};
use crate::page::stage::ring::Ring;
use crate::page::state::Menu;
use crate::page::widgets::position_beside;

/// Returns `(x, y, gap)`: the point beside which the menu opens, relative to the cluster view, and the distance to keep
/// from it.
fn menu_anchor(ring: &Ring, target: Menu) -> (f32, f32, f32) {
    let position = match target {
        Menu::Monitor(id) | Menu::MonitorMore(id) | Menu::Votes(id) => {
            ring.monitor_circle(id).map(|(x, y, radius)| (x, y, radius + 8.0))
        }
        Menu::Link(_, _, Some((x, y))) | Menu::Selection(x, y) => Some((x, y, 10.0)),
        // Without a click position, open beside the link's rightmost monitor, so that both monitors stay visible.
        Menu::Link(a, b, None) => ring.monitor_circle(a).zip(ring.monitor_circle(b)).map(|(a, b)| {
            let (x, y, radius) = if a.0 > b.0 { a } else { b };
            (x, y, radius + 8.0)
        }),
        Menu::Message(id) => ring.message(id).map(|message_icon| (message_icon.x, message_icon.y, 18.0)),
        Menu::MessageList | Menu::Share | Menu::Overlays | Menu::More => None,
    };
    // Default to the top right corner, where the message list opens.
    position.unwrap_or((ring.element().client_width() as f32 - MESSAGE_LIST_WIDTH_PX, 0.0, 0.0))
}

pub(super) fn link_element(ring: &Ring, target: Menu) -> Option<Element> {
    let Menu::Link(a, b, _) = target else {
        return None;
    };
    let (a, b) = (a.0, b.0);
    let selector = format!("[data-link='{a} {b}'], [data-link='{b} {a}']");
    ring.element().query_selector(&selector).ok()?
}

/// Returns a function that converts a point of the cluster view to the offset parent of `element`. Presenter mode
/// zooms only the cluster view.
fn ring_transform(element: &HtmlElement, ring: &Ring) -> Option<impl Fn(f32, f32) -> (f32, f32) + use<>> {
    let parent = element.offset_parent()?;
    let (parent_bounds, ring_bounds) = (parent.get_bounding_client_rect(), ring.element().get_bounding_client_rect());
    let (parent_scale, ring_scale) = (rendered_scale(&parent), rendered_scale(ring.element()));
    let (left, top) = (ring_bounds.left() - parent_bounds.left(), ring_bounds.top() - parent_bounds.top());
    Some(move |x, y| ((left as f32 + x * ring_scale) / parent_scale, (top as f32 + y * ring_scale) / parent_scale))
}

/// Moves the highlight onto the given message, or hides it if there is no such message.
pub(super) fn highlight_message(highlight: &HtmlElement, ring: &Ring, message_id: Option<u32>) {
    let message_icon = message_id.and_then(|id| ring.message(id));
    highlight.set_hidden(message_icon.is_none());
    if let (Some(message_icon), Some(convert)) = (message_icon, ring_transform(highlight, ring)) {
        let (x, y) = convert(message_icon.x, message_icon.y);
        set_position(highlight, x, y);
    }
}

/// Positions the menu beside its anchor or link, inside the page and below the top bar.
pub(super) fn position_menu(menu_element: &HtmlElement, ring: &Ring, target: Menu) {
    let (x, y, gap) = menu_anchor(ring, target);
    let (Some(container), Some(convert)) = (menu_element.offset_parent(), ring_transform(menu_element, ring)) else {
        return;
    };
    let (left, top) = convert(0.0, 0.0);
    let ((x, y), gap) = (convert(x, y), convert(gap, 0.0).0 - left);
    if let Menu::Link(a, b, Some(_)) = target
        && let (Some(a), Some(b)) = (ring.monitor_circle(a), ring.monitor_circle(b))
    {
        let bounds =
            Rect { left: 0.0, top, right: container.client_width() as f32, bottom: container.client_height() as f32 };
        let size = (menu_element.offset_width() as f32, menu_element.offset_height() as f32);
        let link_endpoints = (convert(a.0, a.1), convert(b.0, b.1));
        let (x, y) = menu::beside_link(bounds, size, (x, y), gap, link_endpoints);
        return set_position(menu_element, x, y);
    }
    position_beside(menu_element, &container, (x, y, gap), top);
}
