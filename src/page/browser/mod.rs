//! Browser support code: wrappers for APIs that yew does not cover, icons, and bindings to the custom element's
//! JavaScript.

pub mod address;
mod dom;
mod fetch;
pub mod icon;
mod js_value;
pub mod print;
pub mod scripts;
pub mod site;

pub use dom::{
    SizeObserver, VisibilityObserver, has_coarse_pointer, listen, local_position, now_ms, prefers_reduced_motion,
    rendered_scale, scroll_into_view, set_position, use_element, write_to_clipboard,
};
pub use fetch::{fetch_text, fetch_text_with_cache};
pub use icon::Icon;
pub use js_value::{from_js, to_js};
