//! Shared buttons, menus, dialogs and focus helpers.

mod buttons;
mod copy;
mod focus;
mod loaded;
mod modal;
mod popup;
mod slider;
mod step_buttons;
mod text;
mod translation;

pub(super) use buttons::{
    icon_button, is_repeated_click, link, page_link, select, toggle_group, tooltip_text, with_shortcut,
    with_stage_in_view,
};
pub(super) use copy::{CopyButton, copyable_command, use_copy};
pub(super) use focus::{arrow_key_target, keep_focus, on_tab_list_key, sibling_buttons, use_popup_focus};
pub(super) use loaded::use_loaded;
pub(super) use modal::Modal;
pub(super) use popup::{MenuButton, Tooltip, close_on_blur, menu_item, position_beside, position_popup};
pub(super) use slider::Slider;
pub(super) use step_buttons::step_buttons;
pub(super) use text::{code_spans, load_chapter, render_blocks, with_code};
pub(super) use translation::translatable;
