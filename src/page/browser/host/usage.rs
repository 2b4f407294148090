//! Tracks which element the reader is using. The focus alone does not show that: it leaves the element when a control
//! is removed, and some clicks and taps never move it.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, FocusEvent, PointerEvent, window};

use crate::browser::site::is_top_level;

/// The events with which the reader chooses a part of the page.
const CHOOSING_EVENTS: [&str; 6] = ["pointerdown", "pointerup", "click", "focusin", "input", "drop"];

thread_local! {
    /// The root that received the latest of those events, or `None` if the reader has left it since.
    static USED_ROOT: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Records the reader's use of one root, until it is dropped.
pub(crate) struct UsageTracker {
    root: Element,
    _listeners: Vec<EventListener>,
}

impl UsageTracker {
    pub(crate) fn new(root: &Element) -> Option<Self> {
        let window = window()?;
        let mut listeners = Vec::new();
        for event_type in CHOOSING_EVENTS {
            // An event reaches the window first, so the root's listener overrides the window's.
            listeners.push(on_choice(&window, event_type, end_use_unless_focused));
            let chosen_root = root.clone();
            listeners.push(on_choice(root, event_type, move || start_use(&chosen_root, event_type)));
        }

        // The window sees no event if the focus moves to a part of the host that is in the same shadow tree.
        let left_root = root.clone();
        // Capture it, as yew does. Otherwise a menu would close first, and take the focus back.
        let options = EventListenerOptions::run_in_capture_phase();
        let handler = move |event: &Event| on_focus_out(&left_root, event);
        listeners.push(EventListener::new_with_options(root, "focusout", options, handler));
        // This is the only event that arrives when the reader moves on to another frame, or to the host of this one.
        listeners.push(EventListener::new(&window, "blur", |_| USED_ROOT.set(None)));
        Some(Self { root: root.clone(), _listeners: listeners })
    }

    /// Ends the use of the root, before it is given to another element.
    pub(crate) fn reset(&self) {
        end_use_if(|used_root| *used_root == self.root);
    }
}

/// Whether the reader is using the root that contains `element`.
pub(super) fn is_in_use(element: &Element) -> bool {
    USED_ROOT.with_borrow(|used_root| used_root.as_ref().is_some_and(|root| root.contains(Some(element))))
}

fn start_use(root: &Element, event_type: &str) {
    // A frame must have the focus, or it would get no `blur` when the reader leaves. A drop does not focus it.
    // During `focusin`, it is already getting the focus, and focusing it again would call that listener recursively.
    if event_type != "focusin"
        && !is_top_level()
        && let Some(window) = window()
        && window.document().is_some_and(|document| document.has_focus() == Ok(false))
    {
        let _ = window.focus();
    }
    USED_ROOT.set(Some(root.clone()));
}

/// A press on the host's scrollbar leaves the focus in the element, whose keys must keep working.
fn end_use_unless_focused() {
    end_use_if(|used_root| used_root.matches(":focus-within") != Ok(true));
}

fn on_focus_out(root: &Element, event: &Event) {
    let new_focus = event.dyn_ref().and_then(FocusEvent::related_target);
    if new_focus.is_some_and(|new_focus| !root.contains(new_focus.dyn_ref())) {
        end_use_if(|used_root| used_root == root);
    }
}

fn end_use_if(condition: impl FnOnce(&Element) -> bool) {
    USED_ROOT.with_borrow_mut(|used_root| used_root.take_if(|used_root| condition(used_root)));
}

fn on_choice(target: &EventTarget, event_type: &'static str, handler: impl Fn() + 'static) -> EventListener {
    let options = EventListenerOptions::run_in_capture_phase();
    EventListener::new_with_options(target, event_type, options, move |event| {
        if is_choice(event) {
            handler();
        }
    })
}

fn is_choice(event: &Event) -> bool {
    if !event.is_trusted() {
        return false;
    }

    // A finger may only be scrolling past. The browser then cancels it, and sends no `pointerup`.
    let is_touch = event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch");
    match event.type_().as_str() {
        "pointerdown" => !is_touch,
        "pointerup" => is_touch,
        _ => true,
    }
}
