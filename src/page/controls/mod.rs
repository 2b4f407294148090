//! The toolbars, menus and keyboard shortcuts that control the cluster and playback.

pub(super) mod bar;
pub(super) mod breakpoints;
pub(super) mod context_menu;
pub(super) mod keyboard;
mod menu_position;
mod overlays;
pub(super) mod presenter;
pub(super) mod timeline_options;
pub(super) mod toolbar;
pub(super) mod transport;
