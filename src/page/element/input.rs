//! Keeps the keys and gestures that a control uses from the host page. A slide deck cannot see into the shadow root,
//! so it would take them as commands.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, PointerEvent};

/// The elements that use every key.
const EDITORS: &str = "dialog, textarea, select, input:not([type=range], [type=checkbox], [type=radio])";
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
    let is_in = |selector| matches!(target.closest(selector), Ok(Some(_)));
    let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
        let is_touch = event.dyn_ref::<PointerEvent>().is_none_or(|event| event.pointer_type() == "touch");
        return is_touch && [EDITORS, BUTTONS, MOVABLE, DRAGGABLE].into_iter().any(is_in);
    };
    match event.key().as_str() {
        // A presenter's remote must always reach the deck.
        "PageDown" | "PageUp" => false,
        _ if event.default_prevented() => true,
        _ if event.ctrl_key() || event.meta_key() => false,
        // A dialog of the host page needs these two.
        "Escape" | "Tab" => is_in("dialog"),
        _ if is_in(EDITORS) => true,
        " " | "Enter" => is_in(BUTTONS),
        "ArrowLeft" | "ArrowRight" => is_in("input"),
        "ArrowUp" | "ArrowDown" | "Home" | "End" => is_in(MOVABLE),
        _ => false,
    }
}
