//! Focus management: arrow-key navigation in lists, and moving the focus into and out of popups.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, FocusOptions, HtmlElement, Node, ShadowRoot};
use yew::prelude::*;

pub fn focus(element: Option<Element>) {
    if let Some(element) = element {
        // SVG elements have the same `focus` method as HTML elements.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

pub fn focus_without_scrolling(element: &HtmlElement) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.focus_with_options(&options);
}

/// Returns the focused element in the shadow root that contains `node`.
fn active_element(node: &Node) -> Option<Element> {
    let root = node.get_root_node().dyn_into::<ShadowRoot>().ok()?;
    root.active_element()
}

/// Returns the enabled buttons of the list that contains `button`, and its index among them.
pub fn sibling_buttons(button: &Element) -> Option<(Vec<Element>, usize)> {
    let list = button.closest("[role=menu], [role=tablist], .row").ok()??;
    let buttons = list.query_selector_all("button:enabled").ok()?;
    let items: Vec<Element> = (0..buttons.length()).filter_map(|i| buttons.item(i)?.dyn_into().ok()).collect();
    let index = items.iter().position(|item| item == button)?;
    Some((items, index))
}

/// Returns the list item that an arrow key, Home or End moves to, wrapping around. Returns `None` for other keys.
pub fn arrow_key_target(event: &KeyboardEvent) -> Option<Element> {
    let (items, index) = sibling_buttons(&event.target_dyn_into()?)?;
    let target_index = match event.key().as_str() {
        "ArrowRight" | "ArrowDown" => index + 1,
        "ArrowLeft" | "ArrowUp" => index + items.len() - 1,
        "Home" => 0,
        "End" => items.len() - 1,
        _ => return None,
    };
    event.prevent_default();
    Some(items[target_index % items.len()].clone())
}

/// Handles arrow keys in a tab list by focusing and opening the adjacent tab.
pub fn on_tab_list_key(event: KeyboardEvent) {
    if let Some(tab) = arrow_key_target(&event) {
        tab.unchecked_ref::<HtmlElement>().click();
        focus(Some(tab));
    }
}

/// Focuses the first match of `selector` in `node`, or else `node` itself, whenever `deps` change. Restores the
/// previous focus on unmount.
#[hook]
pub fn use_popup_focus<T: PartialEq + 'static>(node: &NodeRef, deps: T, selector: &'static str) {
    let opener = use_mut_ref(|| None::<Option<Element>>);
    let (node, opener_slot) = (node.clone(), Rc::clone(&opener));
    let popup = node.clone();
    // Use a memo, not an effect: on a slow machine, yew yields before running effects, so the next key press could
    // reach the previously focused element.
    use_memo(deps, move |_| {
        spawn_local(async move {
            if let Some(element) = node.cast::<Element>() {
                opener_slot.borrow_mut().get_or_insert_with(|| active_element(&element));
                focus(element.query_selector(selector).ok().flatten().or(Some(element)));
            }
        });
    });
    // Restore the focus manually, because browsers before 2023 restore it after a `<dialog>` closes even if it has
    // moved elsewhere.
    use_effect_with((), move |()| {
        move || {
            let opener = opener.take().flatten();
            let focused = opener.as_ref().and_then(|opener| active_element(opener));
            let is_in_popup = |focused: &Element| popup.get().is_some_and(|node| node.contains(Some(focused)));
            if focused.as_ref().is_none_or(is_in_popup) {
                focus(opener);
            }
        }
    });
}

/// A `mousedown` handler that keeps the click from moving the focus.
pub fn keep_focus(event: MouseEvent) {
    event.prevent_default();
}
