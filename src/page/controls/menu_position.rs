//! Positions the context menu next to its target.

use monscope_core::mon::MonId;
use monscope_view::stage::layout::Rect;
use monscope_view::stage::menu;
use web_sys::{Element, HtmlElement};

use super::context_menu::MESSAGE_LIST_WIDTH_PX;
use crate::browser::{rendered_scale, set_position};
use crate::stage::ring::Ring;
use crate::state::Menu;
use crate::widgets::position_beside;

/// The distance between a menu and the edge of its monitor.
const MONITOR_GAP_PX: f32 = 8.0;
/// The distance between a menu and the pointer.
const POINTER_GAP_PX: f32 = 10.0;
/// The distance between a menu and the center of its message.
const MESSAGE_GAP_PX: f32 = 18.0;

/// Returns `(x, y, gap)`: the point beside which the menu opens, relative to the cluster view, and the distance to keep
/// from it.
fn menu_anchor(ring: &Ring, target: Menu) -> (f32, f32, f32) {
    let position = match target {
        Menu::Monitor(id) | Menu::MonitorMore(id) | Menu::Votes(id) => monitor_anchor(ring, id),
        Menu::Link(_, _, Some((x, y))) | Menu::Selection(x, y) => Some((x, y, POINTER_GAP_PX)),
        // Without a click position, open beside the link's rightmost monitor, so that both monitors stay visible.
        Menu::Link(a, b, None) => rightmost_monitor(ring, a, b).and_then(|id| monitor_anchor(ring, id)),
        Menu::Message(id) => ring.message(id).map(|message| (message.x, message.y, MESSAGE_GAP_PX)),
        Menu::MessageList | Menu::Share | Menu::Overlays | Menu::More => None,
    };
    // Default to the top right corner, where the message list opens.
    position.unwrap_or((ring.element().client_width() as f32 - MESSAGE_LIST_WIDTH_PX, 0.0, 0.0))
}

fn monitor_anchor(ring: &Ring, id: MonId) -> Option<(f32, f32, f32)> {
    let (x, y, radius) = ring.monitor_circle(id)?;
    Some((x, y, radius + MONITOR_GAP_PX))
}

fn rightmost_monitor(ring: &Ring, a: MonId, b: MonId) -> Option<MonId> {
    let (a_x, ..) = ring.monitor_circle(a)?;
    let (b_x, ..) = ring.monitor_circle(b)?;
    Some(if a_x > b_x { a } else { b })
}

pub(super) fn link_element(ring: &Ring, target: Menu) -> Option<Element> {
    let Menu::Link(MonId(a), MonId(b), _) = target else {
        return None;
    };
    let selector = format!("[data-link='{a} {b}'], [data-link='{b} {a}']");
    ring.element().query_selector(&selector).ok()?
}

/// Returns a function that converts a point of the cluster view to the offset parent of `element`. Presenter mode
/// zooms only the cluster view.
fn ring_transform(element: &HtmlElement, ring: &Ring) -> Option<impl Fn(f32, f32) -> (f32, f32) + use<>> {
    let parent = element.offset_parent()?;
    let parent_bounds = parent.get_bounding_client_rect();
    let ring_bounds = ring.element().get_bounding_client_rect();
    let left = (ring_bounds.left() - parent_bounds.left()) as f32;
    let top = (ring_bounds.top() - parent_bounds.top()) as f32;

    let parent_scale = rendered_scale(&parent);
    let ring_scale = rendered_scale(ring.element());
    Some(move |x, y| ((left + x * ring_scale) / parent_scale, (top + y * ring_scale) / parent_scale))
}

/// Moves the highlight onto the given message, or hides it if there is no such message.
pub(super) fn highlight_message(highlight: &HtmlElement, ring: &Ring, message_id: Option<u32>) {
    let message_icon = message_id.and_then(|id| ring.message(id));
    highlight.set_hidden(message_icon.is_none());
    if let Some(message_icon) = message_icon
        && let Some(convert) = ring_transform(highlight, ring)
    {
        let (x, y) = convert(message_icon.x, message_icon.y);
        set_position(highlight, x, y);
    }
}

/// Positions the menu beside its anchor or link, inside the page and below the top bar.
pub(super) fn position_menu(menu_element: &HtmlElement, ring: &Ring, target: Menu) {
    let (x, y, gap) = menu_anchor(ring, target);
    let Some(container) = menu_element.offset_parent() else { return };
    let Some(convert) = ring_transform(menu_element, ring) else { return };

    // Convert the anchor to the container's coordinates. The gap is a length, so it is only scaled.
    let (ring_left, ring_top) = convert(0.0, 0.0);
    let (x, y) = convert(x, y);
    let (gap_right, _) = convert(gap, 0.0);
    let gap = gap_right - ring_left;

    if let Menu::Link(a, b, Some(_)) = target
        && let Some((a_x, a_y, _)) = ring.monitor_circle(a)
        && let Some((b_x, b_y, _)) = ring.monitor_circle(b)
    {
        let (right, bottom) = (container.client_width() as f32, container.client_height() as f32);
        let bounds = Rect { left: 0.0, top: ring_top, right, bottom };
        let size = (menu_element.offset_width() as f32, menu_element.offset_height() as f32);
        let link_endpoints = (convert(a_x, a_y), convert(b_x, b_y));
        let (x, y) = menu::beside_link(bounds, size, (x, y), gap, link_endpoints);
        set_position(menu_element, x, y);
    } else {
        position_beside(menu_element, &container, (x, y, gap), ring_top);
    }
}
