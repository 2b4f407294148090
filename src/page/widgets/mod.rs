//! Shared buttons, menus, dialogs and focus helpers.

mod buttons;
mod copy;
mod focus;
mod loaded;
mod modal;
mod popup;
mod step_buttons;
mod text;
mod translation;

pub use buttons::{
    icon_button, is_repeated_click, link, page_link, select, toggle_group, tooltip_text, with_shortcut,
    with_stage_in_view,
};
pub use copy::{CopyButton, copyable_command, use_copy};
pub use focus::{
    arrow_key_target, focus, focus_without_scrolling, keep_focus, on_tab_list_key, sibling_buttons, use_popup_focus,
};
pub use loaded::use_loaded;
pub use modal::Modal;
pub use popup::{MenuButton, Tooltip, close_on_blur, menu_item, position_beside, position_popup};
pub use step_buttons::step_buttons;
pub use text::{code_spans, load_chapter, render_blocks, with_code};
pub use translation::translatable;
