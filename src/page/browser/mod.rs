//! Wrappers for browser APIs that yew does not cover, icons, and bindings to the element's script.

mod dom;
mod fetch;
pub mod icon;
mod plain;
pub mod scripts;

pub use dom::{
    SightWatch, SizeWatch, has_coarse_pointer, into_sight, listen, now_ms, prefers_less_motion, put_at, use_element,
    write_to_clipboard, zoom_of,
};
pub use fetch::fetch_text;
pub use icon::Icon;
pub use plain::{from_js, to_js};
