//! Keeps the focus inside the page, so that keyboard shortcuts keep working.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{Element, window};
use yew::prelude::*;

use crate::browser::host::{focus, shadow_root};

/// Pairs of selectors: a container, and the element to focus when a focused control in that container disappears.
const FOCUS_FALLBACKS: [(&str, &str); 7] = [
    (".hint", ".tools .row [tabindex='0']"),
    (".conclusion", ".story .primary.solid, .why-foot .primary"),
    (".why-foot", ".conclusion .primary"),
    (".fold, .code-links, .show-code", "[role=tab].on"),
    (".decision", ".decision-buttons .line"),
    (".stops, .time-menu", ".phase-row .unfold"),
    (".learn", ".story .primary.solid"),
];

#[derive(Clone)]
struct FocusedControl {
    element: Element,
    /// Recorded when the control gets the focus, because any later key press makes it match `:focus-visible`.
    is_keyboard_focus: bool,
    /// The selector of the element to focus if this control disappears. It depends on the control's ancestors, so it is
    /// chosen while the control is still in the DOM.
    fallback_selector: Option<&'static str>,
}

impl FocusedControl {
    fn new(element: Element) -> Self {
        let is_keyboard_focus = element.matches(":focus-visible").unwrap_or_default();
        // Use a fallback only for keyboard focus. After a mouse click, Space should toggle playback, not press another
        // button.
        let fallback_selector = if is_keyboard_focus { fallback_for(&element) } else { None };
        Self { element, is_keyboard_focus, fallback_selector }
    }
}

fn fallback_for(element: &Element) -> Option<&'static str> {
    let (_, selector) =
        FOCUS_FALLBACKS.iter().find(|(container, _)| matches!(element.closest(container), Ok(Some(_))))?;
    Some(selector)
}

/// The root element's handlers for [`use_focus_retention`], and access to the focus that they track.
pub(super) struct FocusTracker {
    pub onfocusin: Callback<FocusEvent>,
    pub onfocusout: Callback<FocusEvent>,
    focused_control: Rc<RefCell<Option<FocusedControl>>>,
}

impl FocusTracker {
    /// Whether the keyboard placed the current focus. This is also true if no control has the focus.
    pub(super) fn is_keyboard_focus(&self) -> bool {
        self.focused_control.borrow().as_ref().is_none_or(|control| control.is_keyboard_focus)
    }
}

/// Moves the focus to a fallback control, or else to `root`, when the focused control is removed, disabled or hidden.
///
/// A change of `layout` triggers the check for a hidden control, so include all state that can hide one through CSS.
#[hook]
pub fn use_focus_retention<T: PartialEq + 'static>(root: &NodeRef, layout: T) -> FocusTracker {
    // Track the focused control on `focusin`, because Firefox and Safari fire no `focusout` for a removed element.
    let focused_control = use_mut_ref(|| None::<FocusedControl>);
    {
        let root = root.clone();
        let focused_control = focused_control.clone();
        use_effect(move || {
            let last_focused = focused_control.borrow().clone();
            if let Some(last_focused) = last_focused
                && is_removed_or_disabled(&last_focused.element)
            {
                restore_focus(&root, last_focused.fallback_selector);
            }
        });
    }
    {
        // Check visibility only when `layout` changes: the check forces a reflow, which is too slow for every render.
        let root = root.clone();
        let focused_control = focused_control.clone();
        use_effect_with(layout, move |_| {
            let element = focused_control.borrow().clone().map(|last_focused| last_focused.element);
            if element.as_ref().is_some_and(is_hidden) {
                focus(root.cast());
            }
        });
    }

    let onfocusin = {
        let focused_control = focused_control.clone();
        Callback::from(move |event: FocusEvent| {
            *focused_control.borrow_mut() = event.target_dyn_into().map(FocusedControl::new)
        })
    };
    let onfocusout = {
        let root = root.clone();
        let focused_control = focused_control.clone();
        Callback::from(move |event| on_focus_out(&event, root.clone(), focused_control.clone()))
    };
    FocusTracker { onfocusin, onfocusout, focused_control }
}

fn on_focus_out(event: &FocusEvent, root: NodeRef, focused_control: Rc<RefCell<Option<FocusedControl>>>) {
    let Some(element) = event.target_dyn_into::<Element>() else { return };
    let is_focus_lost = event.related_target().is_none();

    // Defer the check, because Chromium fires `focusout` just before it removes the element.
    wasm_bindgen_futures::spawn_local(async move {
        let last_focused = focused_control.borrow_mut().take_if(|control| control.element == element);
        if is_focus_lost && !is_usable(&element) {
            restore_focus(&root, last_focused.and_then(|last_focused| last_focused.fallback_selector));
        }
    });
}

fn is_usable(element: &Element) -> bool {
    !is_removed_or_disabled(element) && !is_hidden(element)
}

fn is_removed_or_disabled(element: &Element) -> bool {
    !element.is_connected() || element.matches(":disabled").unwrap_or_default()
}

fn is_hidden(element: &Element) -> bool {
    let bounds = element.get_bounding_client_rect();
    let style = window().and_then(|window| window.get_computed_style(element).ok()?);
    bounds.width() + bounds.height() == 0.0
        || style.is_some_and(|style| style.get_property_value("visibility").as_deref() == Ok("hidden"))
}

/// Focuses the fallback control or the root, unless another usable element already has the focus.
fn restore_focus(root: &NodeRef, fallback_selector: Option<&str>) {
    let Some(root) = root.cast::<Element>() else { return };
    let active_element = shadow_root(&root).and_then(|shadow| shadow.active_element());
    if active_element.as_ref().is_none_or(is_removed_or_disabled) {
        let fallback = fallback_selector.and_then(|selector| root.query_selector(selector).ok()?);
        let target = fallback.filter(is_usable).unwrap_or(root);
        focus(Some(target));
    }
}
