//! Keyboard shortcuts, which are active while the focus is inside the element.

use monscope_core::sim::Action;
use monscope_view::page_url::Mode;
use monscope_view::playback::PlaybackCommand;
use monscope_view::source::{Direction, SkipUnit};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

use super::toolbar::{HEAL_KEY, MESSAGE_LIST_KEY, TOOLS, UNDO_KEY, offers_tool};
use super::transport::{SPEEDS_MILLI, toggle_playback};
use crate::browser::host::focus;
use crate::browser::keys::shortcut_key;
use crate::dialogs::help::{PASTE_KEY, PRESENTER_MODE_KEY};
use crate::navigation::open_mode;
use crate::stage::monitor_at;
use crate::state::{Change, Dialog, Menu, PageHandle, RunHandle, Tool, View};
use crate::{panels, story};

/// Runs the shortcut for a key press. `is_keyboard_focus` says whether the user moved the focus with the keyboard.
pub(crate) fn on_key(page: &PageHandle, event: KeyboardEvent, is_keyboard_focus: bool) {
    let Some(key) = shortcut_key(&event) else { return };
    if event.default_prevented() {
        return;
    }
    let Some(target) = event.target_dyn_into::<Element>() else {
        return;
    };
    if is_key_for_target(&target, &key) {
        return;
    }

    // In views without a cluster, handle only `?` and Escape, so that the browser can scroll with the other keys.
    if page.view == View::Lessons || (page.view == View::Troubleshoot && !page.case.has_cluster()) {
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
        page.dispatch(Change::BlankScreen(!page.is_screen_blank));
        return;
    }

    // While a lesson's question is unanswered, ignore the keys that could reveal the answer.
    if page.run.story().is_question_open() && !is_allowed_during_question(&key) {
        return;
    }

    let press = KeyPress { key: &key, target: &target, has_shift: event.shift_key(), is_keyboard_focus };
    let is_handled = handle_key(page, &press);
    if is_handled {
        event.prevent_default();
    }
}

struct KeyPress<'a> {
    key: &'a str,
    target: &'a Element,
    has_shift: bool,
    /// Whether the user moved the focus to `target` with the keyboard.
    is_keyboard_focus: bool,
}

/// Whether the focused element needs `key` itself: it is a text field, part of a dialog, or the timeline.
fn is_key_for_target(target: &Element, key: &str) -> bool {
    let input = target.dyn_ref::<HtmlInputElement>();
    let is_typing = matches!(target.tag_name().as_str(), "TEXTAREA" | "SELECT")
        || input.is_some_and(|input| matches!(input.type_().as_str(), "text" | "search"));
    // Check the DOM, because `page.dialog` stays set briefly after the browser has closed a dialog.
    let in_dialog = target.closest("dialog").is_ok_and(|dialog| dialog.is_some());
    (is_typing && key != "Escape") || in_dialog || is_timeline_key(target, key)
}

fn is_allowed_during_question(key: &str) -> bool {
    matches!(key, "Escape" | "?") || key.eq_ignore_ascii_case(PRESENTER_MODE_KEY) || key.eq_ignore_ascii_case(PASTE_KEY)
}

/// Runs the shortcut for a key. Returns whether the key was handled.
fn handle_key(page: &PageHandle, press: &KeyPress<'_>) -> bool {
    let is_on_control = || press.target.matches("button, summary, input:not([type=range])") == Ok(true);
    match press.key {
        // Space activates a control only if the user moved to it with the keyboard. After a click, it pauses or plays.
        " " if press.is_keyboard_focus && is_on_control() => return false,
        // If there is nothing to close, let Escape reach any dialog of the host page that contains this element.
        "Escape" if !page.handles_escape() => return false,
        "Escape" => page.dispatch(Change::Escape),
        "?" => page.dispatch(Change::Dialog(Dialog::Help)),
        key => {
            if handle_playback_key(&page.run, press) {
                page.dispatch(Change::CompleteFirstScreen);
                return true;
            }
            // The remaining shortcuts act on the simulation, so they apply only in the run view.
            return page.view == View::Run && handle_run_letter(page, press, &key.to_ascii_uppercase());
        }
    }
    true
}

/// Runs the shortcut of a playback control. Returns whether there is one.
fn handle_playback_key(run: &RunHandle, press: &KeyPress<'_>) -> bool {
    match press.key {
        " " => toggle_playback(run),
        "Home" if press.target.tag_name() != "INPUT" => run.play(PlaybackCommand::Restart),
        "." => run.skip(SkipUnit::Event, Direction::Forward),
        "," => run.skip(SkipUnit::Event, Direction::Back),
        "n" | "N" => run.skip_step(Direction::Forward),
        "b" | "B" => run.skip_step(Direction::Back),
        "+" | "=" => change_speed(run, Direction::Forward),
        "-" => change_speed(run, Direction::Back),
        _ => return false,
    }
    true
}

/// Returns the direction in which `key` turns the steps of the text column, unless the browser needs the key.
fn step_direction(page: &PageHandle, target: &Element, key: &str) -> Option<Direction> {
    let is_in = |selector| matches!(target.closest(selector), Ok(Some(_)));
    let turns_steps = if key.starts_with("Arrow") {
        !is_in("input[type=range], input[type=number], .settings, .card, .menu, [role=tabpanel]:not(#panel-why)")
    } else {
        page.run.story().is_followed() || page.run.story().is_task_open() || page.run.is_practicing()
    };
    if page.view != View::Run || !(turns_steps || page.is_presenting) {
        return None;
    }

    match key {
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

/// Runs the run view's shortcut for an uppercase `letter`. Returns whether there is one.
fn handle_run_letter(page: &PageHandle, press: &KeyPress<'_>, letter: &str) -> bool {
    match letter {
        PRESENTER_MODE_KEY => page.dispatch(Change::SetPresenting(!page.is_presenting)),
        HEAL_KEY => page.apply(Action::Heal(None)),
        PASTE_KEY => open_mode(page, Mode::Troubleshoot),
        UNDO_KEY | "U" => page.undo(),
        MESSAGE_LIST_KEY => page.dispatch(Change::OpenMenu(Menu::MessageList)),
        _ => {
            if let Some(panel) = panels::available_panels(page).find(|panel| panel.shortcut_key == letter) {
                page.dispatch(Change::Tab(panel.id));
            } else if let Some(tool) = tool_for_letter(letter, press.has_shift) {
                on_tool_key(page, press, tool);
            } else {
                return false;
            }
        }
    }
    true
}

/// Returns the tool for an uppercase `letter`. Shift is ignored if no tool has that combination.
fn tool_for_letter(letter: &str, has_shift: bool) -> Option<Tool> {
    if has_shift && let Some((tool, ..)) = TOOLS.iter().find(|(.., key)| key.strip_prefix("Shift+") == Some(letter)) {
        return Some(*tool);
    }
    TOOLS.iter().find(|(.., key)| *key == letter).map(|(tool, ..)| *tool)
}

/// Applies a tool to the focused monitor. Otherwise activates it, and focuses a monitor for Enter to choose.
fn on_tool_key(page: &PageHandle, press: &KeyPress<'_>, tool: Tool) {
    // The previous tool's key may have placed the focus, so it does not show which monitor the user means.
    let is_switching = page.tool != Tool::Select && press.is_keyboard_focus;
    let takes_one_monitor = !matches!(tool, Tool::Select | Tool::Cut | Tool::Partition);
    let focused_mon = monitor_at(press.target);
    if let Some(mon) = focused_mon
        && !is_switching
        && takes_one_monitor
        && page.selected == Some(mon)
    {
        page.apply_to_monitor(tool, mon);
        return;
    }

    // Without its button, nothing would show that a tool is active.
    if tool != Tool::Select && !offers_tool(page, tool) {
        return;
    }

    let activates_tool = tool != Tool::Select && tool != page.tool;
    page.dispatch(Change::Tool(tool));
    if activates_tool && focused_mon.is_none() {
        let root = press.target.closest(".monscope").ok().flatten();
        focus(root.and_then(|root| root.query_selector(".disc-button[tabindex='0']").ok()?));
    }
}

/// Changes the speed to the next one in [`SPEEDS_MILLI`], if there is one. Forward is faster.
fn change_speed(run: &RunHandle, direction: Direction) {
    let current_speed = run.clock().speed_milli();
    let new_speed = match direction {
        Direction::Forward => SPEEDS_MILLI.iter().find(|speed| **speed > current_speed),
        Direction::Back => SPEEDS_MILLI.iter().rfind(|speed| **speed < current_speed),
    };
    if let Some(speed) = new_speed {
        run.set_clock(|clock| clock.set_speed_milli(*speed));
    }
}
