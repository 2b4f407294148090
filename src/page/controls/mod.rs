//! Rows of buttons, menus and keys: everything that acts on the cluster or on time.

pub mod bar;
pub mod breakpoints;
pub mod context_menu;
pub mod keyboard;
mod overlays;
pub mod presenter;
pub mod timeline_options;
pub mod toolbar;
pub mod transport;
