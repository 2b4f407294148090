//! Handles files and text that are dropped or pasted anywhere on the page.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, Element};
use yew::prelude::*;

use crate::browser::use_element;
use crate::state::{Change, PageHandle};
use crate::troubleshoot;

pub(super) fn on_drag_over(page: &PageHandle, event: DragEvent) {
    event.prevent_default();
    page.dispatch(Change::SetDragging(true));
}

pub(super) fn on_drag_leave(page: &PageHandle, event: DragEvent) {
    // Ignore moves between two elements of the page, for which `dragleave` also fires.
    if event.related_target().is_none() {
        page.dispatch(Change::SetDragging(false));
    }
}

pub(super) fn on_drop(page: &PageHandle, event: DragEvent) {
    event.prevent_default();
    page.dispatch(Change::SetDragging(false));
    if let Some(dropped_data) = event.data_transfer() {
        troubleshoot::open_transfer(page, &dropped_data);
    }
}

/// Handles pasted text and files. The listener is on the document, because browsers send a paste to the selection or
/// the body rather than to the focused element. An embedded element handles a paste only while it has the focus.
#[hook]
pub fn use_paste(page: &PageHandle, root: &NodeRef, standalone: bool) {
    let page = page.clone();
    use_element(root, (), move |root: Element| {
        let document = root.owner_document()?;
        let options = EventListenerOptions::enable_prevent_default();
        let listener = move |event: &Event| on_paste(&page, event, &root, standalone);
        Some(EventListener::new_with_options(&document, "paste", options, listener))
    });
}

fn on_paste(page: &PageHandle, event: &Event, root: &Element, standalone: bool) {
    let Some(clipboard_data) = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data) else {
        return;
    };

    let has_descendant = |selector| root.query_selector(selector).is_ok_and(|element| element.is_some());
    let has_files = clipboard_data.files().is_some_and(|files| files.length() > 0);
    let is_typing = has_descendant("textarea:focus, input:is([type=text], [type=search]):focus") && !has_files;
    let accepts_paste = standalone || root.matches(":focus-within").unwrap_or_default();
    if accepts_paste && !is_typing && !has_descendant("dialog[open]") && !event.default_prevented() {
        event.prevent_default();
        troubleshoot::open_transfer(page, &clipboard_data);
    }
}
