//! Focus management: arrow-key navigation in lists, and moving the focus into and out of popups.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser::host::{focus, shadow_root};
use crate::browser::keys::plain_key;

/// Returns the focused element in the shadow root that contains `element`.
fn active_element(element: &Element) -> Option<Element> {
    shadow_root(element)?.active_element()
}

/// Returns the enabled buttons of the list that contains `button`, and its index among them.
pub(crate) fn sibling_buttons(button: &Element) -> Option<(Vec<Element>, usize)> {
    let list = button.closest("[role=menu], [role=tablist], .row").ok()??;
    let buttons = list.query_selector_all("button:enabled").ok()?;
    let items: Vec<Element> = (0..buttons.length()).filter_map(|i| buttons.item(i)?.dyn_into().ok()).collect();
    let index = items.iter().position(|item| item == button)?;
    Some((items, index))
}

/// Returns the list item that an arrow key, Home or End moves to, wrapping around. Returns `None` for other keys.
pub(crate) fn arrow_key_target(event: &KeyboardEvent) -> Option<Element> {
    let (items, index) = sibling_buttons(&event.target_dyn_into()?)?;
    let target_index = match plain_key(event)?.as_str() {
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
pub(crate) fn on_tab_list_key(event: KeyboardEvent) {
    if let Some(tab) = arrow_key_target(&event) {
        tab.unchecked_ref::<HtmlElement>().click();
        focus(Some(tab));
    }
}

/// Focuses the first match of `selector` in `node`, or else `node` itself, whenever `deps` change. Restores the
/// previous focus on unmount.
#[hook]
pub fn use_popup_focus<T: PartialEq + 'static>(node: &NodeRef, deps: T, selector: &'static str) {
    // The element that had the focus before the popup. It is recorded only once, even if no element had the focus.
    let opener = use_mut_ref(|| None::<Option<Element>>);

    // Use a memo, not an effect: on a slow machine, yew yields before running effects, so the next key press could
    // reach the previously focused element.
    use_memo(deps, {
        let node = node.clone();
        let opener = Rc::clone(&opener);
        move |_| {
            spawn_local(async move {
                let Some(popup) = node.cast::<Element>() else { return };
                opener.borrow_mut().get_or_insert_with(|| active_element(&popup));
                let first_match = popup.query_selector(selector).ok().flatten();
                focus(first_match.or(Some(popup)));
            });
        }
    });

    // Restore the focus manually, because browsers before 2023 restore it after a `<dialog>` closes even if it has
    // moved elsewhere.
    let node = node.clone();
    use_effect_with((), move |()| move || restore_focus(opener.take().flatten(), &node));
}

/// Focuses `opener`, unless the focus has already moved to an element outside `popup`.
fn restore_focus(opener: Option<Element>, popup: &NodeRef) {
    let Some(opener) = opener else { return };
    let is_in_popup = |focused: Element| popup.get().is_some_and(|popup| popup.contains(Some(&focused)));
    if active_element(&opener).is_none_or(is_in_popup) {
        focus(Some(opener));
    }
}

/// A `mousedown` handler that keeps the click from moving the focus.
pub(crate) fn keep_focus(event: MouseEvent) {
    event.prevent_default();
}
