//! Shared buttons, menus, dialogs and focus helpers.

mod buttons;
mod focus;
mod loaded;
mod popup;
mod text;
mod window;

pub use buttons::{choice, icon_button, link, page_link, select, tip, with_key};
pub use focus::{along, focus, keep_focus, on_tab_key, siblings, use_borrowed_focus};
pub use loaded::use_loaded;
pub use popup::{MenuButton, Tip, menu_item, on_leave, place, put_beside};
pub use text::{blocks, code_spans, with_code};
pub use window::Window;
