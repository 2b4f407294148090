//! Tracks which element the reader is using. The focus alone does not show that: it leaves the element when a control
//! is removed, and some clicks and taps never move it.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, PointerEvent, window};

/// The events with which the reader chooses a part of the page.
const CHOOSING_EVENTS: [&str; 6] = ["pointerdown", "pointerup", "click", "focusin", "input", "drop"];

thread_local! {
    /// The root that received the latest of those events, or `None` if the host page received it.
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
            listeners.push(record_choices(&window, event_type, None));
            listeners.push(record_choices(root, event_type, Some(root.clone())));
        }
        // This is the only event that arrives when the reader moves on to another frame, or to the host of this one.
        listeners.push(EventListener::new(&window, "blur", |_| USED_ROOT.set(None)));
        Some(Self { root: root.clone(), _listeners: listeners })
    }

    /// Ends the use of the root, before it is given to another element.
    pub(crate) fn reset(&self) {
        USED_ROOT.with_borrow_mut(|used_root| used_root.take_if(|used_root| *used_root == self.root));
    }
}

/// Whether the reader is using the root that contains `element`.
pub(super) fn is_in_use(element: &Element) -> bool {
    USED_ROOT.with_borrow(|used_root| used_root.as_ref().is_some_and(|root| root.contains(Some(element))))
}

fn record_choices(target: &EventTarget, event_type: &'static str, chosen_root: Option<Element>) -> EventListener {
    let options = EventListenerOptions::run_in_capture_phase();
    EventListener::new_with_options(target, event_type, options, move |event| {
        if is_choice(event) {
            USED_ROOT.set(chosen_root.clone());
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
