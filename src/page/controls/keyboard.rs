//! Keyboard shortcuts, which are active while the focus is inside the element.

use monscope_core::internal::Mode;
use monscope_core::scenario::Action;
use monscope_core::view::{Direction, Stride};
use web_sys::{Element, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

use super::toolbar::{HEAL_KEY, MESSAGE_LIST_KEY, TOOLS, UNDO_KEY};
use super::transport::{SPEEDS_MILLI, toggle_playback};
use crate::page::dialogs::help::{PASTE_KEY, PRESENTER_MODE_KEY};
use crate::page::navigation::open_mode;
use crate::page::panels;
use crate::page::stage::monitor_at;
use crate::page::state::{Change, Dialog, Menu, PageHandle, Tool, View};
use crate::page::story;
use crate::page::widgets::focus;

pub fn on_key(page: &PageHandle, event: KeyboardEvent, is_keyboard_focus: bool) {
    let key = event.key();
    let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
    let is_undo = !event.alt_key() && !event.shift_key() && key == "z";
    if event.default_prevented() || has_modifier && !is_undo {
        return;
    }
    let Some(target) = event.target_dyn_into::<Element>() else {
        return;
    };
    let tag = target.tag_name();
    let input = event.target_dyn_into::<HtmlInputElement>();
    let is_typing = matches!(tag.as_str(), "TEXTAREA" | "SELECT")
        || input.is_some_and(|input| matches!(input.type_().as_str(), "text" | "search"));
    // Check the DOM, because `page.dialog` stays set briefly after the browser has closed a dialog.
    let in_dialog = target.closest("dialog").is_ok_and(|dialog| dialog.is_some());
    if is_typing && key != "Escape" || in_dialog || is_timeline_key(&target, &key) {
        return;
    }
    // In views without a cluster, handle only `?` and Escape, so that the browser can scroll with the other keys.
    if page.view == View::Lessons || page.view == View::Troubleshoot && !page.case.has_cluster() {
        match key.as_str() {
            "?" => page.dispatch(Change::Dialog(Dialog::Help)),
            "Escape" => page.dispatch(Change::Escape),
            _ => {}
        }
        return;
    }
    if let Some(direction) = step_direction(page, &target, &key) {
        event.prevent_default();
        // A held key would reveal one answer after another.
        if !event.repeat() {
            story::turn_step(page, &target, direction);
        }
        return;
    }
    if page.is_presenting && key.eq_ignore_ascii_case("b") {
        event.prevent_default();
        return page.dispatch(Change::BlankScreen(!page.is_screen_blank));
    }
    // While a lesson's question is unanswered, ignore the keys that could reveal the answer.
    if page.run.story().is_question_open() && !matches!(key.as_str(), "Escape" | "?" | "v" | "V" | "o" | "O") {
        return;
    }
    match key.as_str() {
        // Space activates a control only if the user moved to it with the keyboard. After a click, it pauses or plays.
        " " if is_keyboard_focus && target.matches("button, summary, input:not([type=range])") == Ok(true) => return,
        " " => toggle_playback(&page.run),
        "Home" if tag != "INPUT" => page.run.restart(),
        "." => page.run.skip(Stride::Event, Direction::Forward),
        "," => page.run.skip(Stride::Event, Direction::Back),
        // If there is nothing to close, let Escape reach any dialog of the host page that contains this element.
        "Escape" if !page.handles_escape() => return,
        "Escape" => page.dispatch(Change::Escape),
        "?" => page.dispatch(Change::Dialog(Dialog::Help)),
        "+" | "=" => change_speed(page, SPEEDS_MILLI.iter().find(|speed| **speed > page.run.clock().speed_milli())),
        "-" => {
            let mut descending_speeds = SPEEDS_MILLI.iter().rev();
            change_speed(page, descending_speeds.find(|speed| **speed < page.run.clock().speed_milli()));
        }
        key => {
            if !handle_letter_key(page, &target, &key.to_ascii_uppercase(), event.shift_key(), is_keyboard_focus) {
                return;
            }
        }
    }
    event.prevent_default();
}

/// Returns the direction in which `key` turns the steps of the text column, unless the browser needs the key.
fn step_direction(page: &PageHandle, target: &Element, key: &str) -> Option<Direction> {
    let is_in = |selector| matches!(target.closest(selector), Ok(Some(_)));
    let turns_steps = if key.starts_with("Arrow") {
        !is_in("input[type=range], input[type=number], .settings, .card, .menu, [role=tabpanel]:not(#panel-why)")
    } else {
        page.run.story().is_followed() || page.run.story().is_task_open() || page.run.is_practicing()
    };
    match key {
        _ if page.view != View::Run || !turns_steps && !page.is_presenting => None,
        // A student may mean to move to the next choice, and a revealed answer cannot be hidden again.
        "ArrowRight" if !page.is_presenting && story::is_asking(page) => None,
        "ArrowRight" | "PageDown" => Some(Direction::Forward),
        "ArrowLeft" | "PageUp" => Some(Direction::Back),
        _ => None,
    }
}

/// Whether the timeline has the focus and handles `key` itself.
fn is_timeline_key(target: &Element, key: &str) -> bool {
    const TIMELINE_KEYS: [&str; 9] = ["PageUp", "PageDown", "Home", "End", "Enter", "+", "=", "-", "0"];
    target.matches(".lanes").unwrap_or_default() && (TIMELINE_KEYS.contains(&key) || key.starts_with("Arrow"))
}

/// Runs the shortcut for an uppercase `letter`. Returns whether the key was handled.
fn handle_letter_key(
    page: &PageHandle,
    target: &Element,
    letter: &str,
    has_shift: bool,
    is_keyboard_focus: bool,
) -> bool {
    match letter {
        "N" => page.run.skip_step(Direction::Forward),
        "B" => page.run.skip_step(Direction::Back),
        // The remaining shortcuts act on the simulation, so they apply only in the run view.
        _ if page.view != View::Run => return false,
        PRESENTER_MODE_KEY => page.dispatch(Change::SetPresenting(!page.is_presenting)),
        HEAL_KEY => page.apply(Action::Heal(None)),
        PASTE_KEY => open_mode(page, Mode::Troubleshoot),
        UNDO_KEY | "U" => page.undo(),
        MESSAGE_LIST_KEY => page.dispatch(Change::OpenMenu(Menu::MessageList)),
        _ => {
            if let Some(panel) = panels::available_panels(page).find(|panel| panel.shortcut_key == letter) {
                page.dispatch(Change::Tab(panel.id));
                return true;
            }
            let shifted_tool = TOOLS.iter().find(|(.., key)| has_shift && key.strip_prefix("Shift+") == Some(letter));
            let Some((tool, ..)) = shifted_tool.or_else(|| TOOLS.iter().find(|(.., key)| *key == letter)) else {
                return false;
            };
            on_tool_key(page, target, *tool, is_keyboard_focus);
        }
    }
    true
}

/// Applies a tool to the focused monitor. Otherwise activates it, and focuses a monitor for Enter to choose.
fn on_tool_key(page: &PageHandle, target: &Element, tool: Tool, is_keyboard_focus: bool) {
    // The previous tool's key may have placed the focus, so it does not show which monitor the user means.
    let is_switching = page.tool != Tool::Select && is_keyboard_focus;
    let takes_one_monitor = !matches!(tool, Tool::Select | Tool::Cut | Tool::Partition);
    match monitor_at(target) {
        Some(mon) if !is_switching && takes_one_monitor && page.selected == Some(mon) => {
            page.apply_to_monitor(tool, mon);
        }
        // Without the row of tools, nothing would show that a tool is active.
        _ if !page.parts.has_all() => {}
        focused_mon => {
            let activates_tool = ![Tool::Select, page.tool].contains(&tool);
            page.dispatch(Change::Tool(tool));
            if activates_tool && focused_mon.is_none() {
                let root = target.closest(".monscope").ok().flatten();
                focus(root.and_then(|root| root.query_selector(".disc-button[tabindex='0']").ok()?));
            }
        }
    }
}

fn change_speed(page: &PageHandle, new_speed: Option<&u32>) {
    new_speed.into_iter().for_each(|speed| page.run.set_clock(|clock| clock.set_speed_milli(*speed)));
}
