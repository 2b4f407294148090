//! Keeps the focus inside the page, so that its keys go on working.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, ShadowRoot, window};
use yew::prelude::*;

/// Moves the focus to `root` when the focused control is removed, disabled or hidden. Returns the handlers for
/// `focusin` and `focusout`. `layout` must change whenever a style sheet may hide a control.
#[hook]
pub fn use_kept_focus<T: PartialEq + 'static>(
    root: &NodeRef,
    layout: T,
) -> (Callback<FocusEvent>, Callback<FocusEvent>) {
    // Firefox and Safari fire no `focusout` for an element that is removed, so this is set on `focusin`.
    let focused = use_mut_ref(|| None::<Element>);
    {
        let (root, focused) = (root.clone(), focused.clone());
        use_effect(move || {
            let element = focused.borrow().clone();
            if element.as_ref().is_some_and(is_gone) {
                reclaim(&root);
            }
        });
    }
    {
        // Asking for visibility forces a layout, which is too slow for every render.
        let (root, focused) = (root.clone(), focused.clone());
        use_effect_with(layout, move |_| {
            let element = focused.borrow().clone();
            if element.as_ref().is_some_and(is_hidden) {
                root.cast::<HtmlElement>().map(|root| root.focus());
            }
        });
    }
    let onfocusin = {
        let focused = focused.clone();
        Callback::from(move |event: FocusEvent| *focused.borrow_mut() = event.target_dyn_into())
    };
    let root = root.clone();
    let onfocusout = Callback::from(move |event: FocusEvent| {
        let Some(element) = event.target_dyn_into::<Element>() else { return };
        let (root, focused, is_dropped) = (root.clone(), focused.clone(), event.related_target().is_none());
        // Chromium fires this just before it removes the element.
        wasm_bindgen_futures::spawn_local(async move {
            if is_dropped && (is_gone(&element) || is_hidden(&element)) {
                reclaim(&root);
            }
            focused.borrow_mut().take_if(|last| *last == element);
        });
    });
    (onfocusin, onfocusout)
}

fn is_gone(element: &Element) -> bool {
    !element.is_connected() || element.matches(":disabled").unwrap_or_default()
}

fn is_hidden(element: &Element) -> bool {
    let bounds = element.get_bounding_client_rect();
    let style = window().and_then(|window| window.get_computed_style(element).ok()?);
    bounds.width() + bounds.height() == 0.0
        || style.is_some_and(|style| style.get_property_value("visibility").as_deref() == Ok("hidden"))
}

/// Focuses the root, unless a component has already passed the focus on.
fn reclaim(root: &NodeRef) {
    let Some(root) = root.cast::<HtmlElement>() else { return };
    let active = root.get_root_node().dyn_into::<ShadowRoot>().ok().and_then(|shadow| shadow.active_element());
    if active.as_ref().is_none_or(is_gone) {
        let _ = root.focus();
    }
}
