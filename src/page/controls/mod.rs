//! The toolbars, menus and keyboard shortcuts that control the cluster and playback.

pub mod bar;
pub mod breakpoints;
pub mod context_menu;
pub mod keyboard;
mod menu_position;
mod overlays;
pub mod presenter;
pub mod timeline_options;
pub mod toolbar;
pub mod transport;
