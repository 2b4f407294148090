//! Browser support code: wrappers for APIs that yew does not cover, icons, and bindings to the custom element's
//! JavaScript.

pub(super) mod address;
mod dom;
mod fetch;
pub(super) mod host;
pub(super) mod icon;
mod js_value;
pub(super) mod keys;
pub(super) mod print;
pub(super) mod scripts;
pub(super) mod site;
mod storage;
mod swipe;

pub(super) use dom::{
    SizeObserver, VisibilityObserver, confirm, has_coarse_pointer, listen, local_position, now_ms,
    prefers_reduced_motion, rendered_scale, set_position, use_element, write_to_clipboard,
};
pub(super) use fetch::{FetchError, fetch_latest, fetch_text};
pub(super) use icon::Icon;
pub(super) use js_value::{from_js, to_js};
pub(super) use storage::{BrowserBackend, StorageHandle};
pub(super) use swipe::SwipeFilter;
