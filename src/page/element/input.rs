//! Keeps the keys and gestures that a control uses from the host page. A slide deck cannot see into the shadow root,
//! so it would take them as commands.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, PointerEvent};

use crate::browser::keys::plain_key;

/// The elements that use every key.
const EDITORS: &str = "dialog, textarea, select, input:not([type=range], [type=checkbox], [type=radio])";
const TEXT_FIELDS: &str = "textarea, input:not([type=range], [type=checkbox], [type=radio])";
const BUTTONS: &str = "button, summary, [type=checkbox], [type=radio]";
/// The elements that slide or scroll.
const MOVABLE: &str = "input, .code-pane, .sequence, [role=tabpanel]";
const DRAGGABLE: &str = ".lanes, .whole, .draws, [role=button]";

/// Stops those events at `root`, after yew has handled them, until the result is dropped.
pub(super) fn contain_input(root: &Element) -> [EventListener; 5] {
    ["keydown", "pointermove", "touchstart", "touchmove", "touchend"].map(|name| {
        EventListener::new(root, name, |event| {
            if is_used(event) {
                event.stop_propagation();
            }
        })
    })
}

fn is_used(event: &Event) -> bool {
    let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else { return false };
    if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
        return is_key_used(event, &target);
    }

    let is_touch = event.dyn_ref::<PointerEvent>().is_none_or(|event| event.pointer_type() == "touch");
    is_touch && [EDITORS, BUTTONS, MOVABLE, DRAGGABLE].into_iter().any(|selector| is_inside(&target, selector))
}

fn is_key_used(event: &KeyboardEvent, target: &Element) -> bool {
    let Some(key) = plain_key(event) else {
        // In a text field on macOS, Option types a character or moves by a word.
        let edits_text = !event.ctrl_key() && !event.meta_key() && is_inside(target, TEXT_FIELDS);
        return event.default_prevented() || edits_text;
    };
    // A presenter's remote must always reach the deck.
    if key == "PageDown" || key == "PageUp" {
        return false;
    }
    if event.default_prevented() {
        return true;
    }
    // A dialog of the host page needs these two.
    if key == "Escape" || key == "Tab" {
        return is_inside(target, "dialog");
    }
    if is_inside(target, EDITORS) {
        return true;
    }

    match key.as_str() {
        " " | "Enter" => is_inside(target, BUTTONS),
        "ArrowLeft" | "ArrowRight" => is_inside(target, "input"),
        "ArrowUp" | "ArrowDown" | "Home" | "End" => is_inside(target, MOVABLE),
        _ => false,
    }
}

fn is_inside(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}
