//! Where the focus goes: along a list, of which one control is a stop of the Tab key; into what opens, and back.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement, Node, ShadowRoot};
use yew::prelude::*;

pub fn focus(element: Option<Element>) {
    if let Some(element) = element {
        // `focus`, all that is used of it, is the same in HTML and SVG; what can't take it leaves it where it is.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

/// What has the focus in the same shadow root.
fn focused(near: &Node) -> Option<Element> {
    let root = near.get_root_node().dyn_into::<ShadowRoot>().ok()?;
    root.active_element()
}

/// The controls of the list around this one that can be used, and its place among them.
pub fn siblings(from: &Element) -> Option<(Vec<Element>, usize)> {
    let list = from.closest("[role=menu], [role=tablist], .row").ok()??;
    let found = list.query_selector_all("button:enabled").ok()?;
    let items: Vec<Element> = (0..found.length()).filter_map(|i| found.item(i)?.dyn_into().ok()).collect();
    let here = items.iter().position(|item| item == from)?;
    Some((items, here))
}

/// Where an arrow key, Home or End leads from the control in focus: round its list. `None`: it is another key.
pub fn along(event: &KeyboardEvent) -> Option<Element> {
    let (items, here) = siblings(&event.target_dyn_into()?)?;
    let to = match event.key().as_str() {
        "ArrowRight" | "ArrowDown" => here + 1,
        "ArrowLeft" | "ArrowUp" => here + items.len() - 1,
        "Home" => 0,
        "End" => items.len() - 1,
        _ => return None,
    };
    event.prevent_default();
    Some(items[to % items.len()].clone())
}

/// Arrow keys move from tab to tab, and open it.
pub fn on_tab_key(event: KeyboardEvent) {
    if let Some(tab) = along(&event) {
        tab.unchecked_ref::<HtmlElement>().click();
        focus(Some(tab));
    }
}

/// Moves the focus into something that opens, to the first that the selector finds there or else to itself, again
/// whenever `what` is open has changed; gives it back when that goes.
#[hook]
pub fn use_borrowed_focus<T: PartialEq + 'static>(node: &NodeRef, what: T, into: &'static str) {
    let opener = use_mut_ref(|| None::<Option<Element>>);
    let (node, opened_by) = (node.clone(), Rc::clone(&opener));
    let inside = node.clone();
    // Not as an effect: on slow machines yew lets the browser go on before those, and the next key would go astray.
    use_memo(what, move |_| {
        spawn_local(async move {
            if let Some(element) = node.cast::<Element>() {
                opened_by.borrow_mut().get_or_insert_with(|| focused(&element));
                focus(element.query_selector(into).ok().flatten().or(Some(element)));
            }
        });
    });
    // By hand, as browsers before 2023 give the focus back from a `<dialog>` even if somebody else has it by now.
    use_effect_with((), move |()| {
        move || {
            let opener = opener.take().flatten();
            let now = opener.as_ref().and_then(|opener| focused(opener));
            let is_inside = |now: &Element| inside.get().is_some_and(|node| node.contains(Some(now)));
            if now.as_ref().is_none_or(is_inside) {
                focus(opener);
            }
        }
    });
}

/// A press of the mouse that does not move the focus.
pub fn keep_focus(event: MouseEvent) {
    event.prevent_default();
}
