//! The only code that moves the focus, selects text or scrolls. `clippy.toml` forbids those calls everywhere else.
//!
//! An element or a frame never changes the scroll position of its host page, and takes the focus only while the reader
//! is using it. The standalone page has no host, and is not restricted.

#![expect(clippy::disallowed_methods, reason = "this module applies the rule")]

mod focus;
mod scroll;
mod usage;

use wasm_bindgen::JsCast;
use web_sys::{Element, ShadowRoot};

use super::site::is_top_level;

pub(crate) use focus::{
    SelectionDirection, close_dialog, focus, focus_with_pointer, focus_without_scrolling, open_dialog, select_text,
};
pub(crate) use scroll::{scroll_down_by, scroll_into_view, scroll_within, set_scroll_left, set_scroll_top};
pub(crate) use usage::UsageTracker;

/// The attribute that marks the standalone page's element, which reads its options from the URL.
pub(crate) const STANDALONE_ATTRIBUTE: &str = "from-address";

/// Whether `element` has a host page: it is part of a custom element in an article, or of a page in a frame.
pub(crate) fn is_embedded(element: &Element) -> bool {
    !is_standalone(element) || !is_top_level()
}

/// Whether `element` is part of the standalone page, which may be in a frame.
fn is_standalone(element: &Element) -> bool {
    shadow_root(element).is_some_and(|root| root.host().has_attribute(STANDALONE_ATTRIBUTE))
}

pub(crate) fn shadow_root(element: &Element) -> Option<ShadowRoot> {
    element.get_root_node().dyn_into().ok()
}
