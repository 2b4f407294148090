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

pub(crate) use buttons::{
    icon_button, is_repeated_click, link, page_link, select, toggle_group, tooltip_text, with_shortcut,
    with_stage_in_view,
};
pub(crate) use copy::{CopyButton, copyable_command, use_copy};
pub(crate) use focus::{arrow_key_target, keep_focus, on_tab_list_key, sibling_buttons, use_popup_focus};
pub(crate) use loaded::use_loaded;
pub(crate) use modal::Modal;
pub(crate) use popup::{MenuButton, Tooltip, close_on_blur, menu_item, position_beside, position_popup};
pub(crate) use slider::Slider;
pub(crate) use step_buttons::step_buttons;
pub(crate) use text::{code_spans, load_chapter, render_blocks, with_code};
pub(crate) use translation::translatable;
