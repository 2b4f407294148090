//! Browser support code: wrappers for APIs that yew does not cover, icons, and bindings to the custom element's
//! JavaScript.

pub(crate) mod address;
mod dom;
mod fetch;
pub(crate) mod host;
pub(crate) mod icon;
mod js_value;
pub(crate) mod keys;
pub(crate) mod print;
pub(crate) mod scripts;
pub(crate) mod site;
mod storage;
mod swipe;

pub(crate) use dom::{
    SizeObserver, VisibilityObserver, confirm, has_coarse_pointer, listen, local_position, now_ms,
    prefers_reduced_motion, rendered_scale, set_position, use_element, write_to_clipboard,
};
pub(crate) use fetch::{FetchError, fetch_latest, fetch_text};
pub(crate) use icon::Icon;
pub(crate) use js_value::{from_js, to_js};
pub(crate) use storage::{BrowserBackend, Handover, StorageHandle};
pub(crate) use swipe::SwipeFilter;
