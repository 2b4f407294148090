//! The toolbars, menus and keyboard shortcuts that control the cluster and playback.

pub(crate) mod bar;
pub(crate) mod breakpoints;
pub(crate) mod context_menu;
pub(crate) mod keyboard;
mod menu_position;
mod overlays;
pub(crate) mod presenter;
pub(crate) mod timeline_options;
pub(crate) mod toolbar;
pub(crate) mod transport;
