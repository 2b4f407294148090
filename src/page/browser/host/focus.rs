//! Moves the focus and the text selection.

use std::ops::Range;

use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlDialogElement, HtmlElement, HtmlInputElement, HtmlTextAreaElement};

use super::scroll::scroll_into_view;
use super::usage::is_in_use;
use super::{is_embedded, is_standalone, shadow_root};

/// Focuses `element` and scrolls it into view, unless that would take the focus from the host page.
pub(crate) fn focus(element: Option<Element>) {
    let Some(element) = element else { return };
    if !is_embedded(&element) {
        let _ = as_focusable(&element).focus();
    } else if may_focus(&element) {
        focus_without_scrolling(&element);
        scroll_into_view(&element);
    }
}

/// Like [`focus`], but scrolls nothing.
pub(crate) fn focus_without_scrolling(element: &Element) {
    if may_focus(element) {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = as_focusable(element).focus_with_options(&options);
    }
}

/// Focuses an element that the pointer has pressed, without a focus ring.
pub(crate) fn focus_with_pointer(element: &Element) {
    if !may_focus(element) {
        return;
    }

    // Blur first, or the element would inherit the previous element's focus ring.
    if let Some(focused) = shadow_root(element).and_then(|root| root.active_element()) {
        let _ = as_focusable(&focused).blur();
    }
    focus_without_scrolling(element);
}

fn may_focus(element: &Element) -> bool {
    !is_embedded(element) || is_in_use(element) || is_in_focused_frame(element)
}

/// A frame has the focus without an event if the reader clicked it while it was loading, or made it load again.
fn is_in_focused_frame(element: &Element) -> bool {
    is_standalone(element) && element.owner_document().is_some_and(|document| document.has_focus() == Ok(true))
}

/// SVG elements have the same `focus` and `blur` methods as HTML elements.
fn as_focusable(element: &Element) -> &HtmlElement {
    element.unchecked_ref()
}

/// The end of a selection that has the caret, and that the field keeps visible.
#[derive(Clone, Copy)]
pub(crate) enum SelectionDirection {
    Forward,
    Backward,
}

/// Selects a range of UTF-16 code units in an `input` or `textarea`.
pub(crate) fn select_text(field: &Element, Range { start, end }: Range<u32>, direction: SelectionDirection) {
    // Safari moves the focus to a field whose selection is set.
    if !may_focus(field) {
        return;
    }

    let direction = match direction {
        SelectionDirection::Forward => "forward",
        SelectionDirection::Backward => "backward",
    };
    // Ignore errors, which occur only for input types that do not support selection.
    if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
        let _ = input.set_selection_range_with_direction(start, end, direction);
    } else if let Some(text_area) = field.dyn_ref::<HtmlTextAreaElement>() {
        let _ = text_area.set_selection_range_with_direction(start, end, direction);
    }
}

/// Opens a modal dialog, and focuses its `autofocus` field or else its first button.
pub(crate) fn open_dialog(dialog: &HtmlDialogElement) {
    // The browser would scroll the host of a frame to the control that it focuses. It cannot focus an inert one.
    let _ = dialog.set_attribute("inert", "");
    // Fails only if the dialog is already open or is not in the document.
    let _ = dialog.show_modal();
    let _ = dialog.remove_attribute("inert");

    let find = |selector| dialog.query_selector(selector).ok().flatten();
    focus(find("[autofocus]").or_else(|| find("button")));
}

/// Closes a dialog. The browser restores the previous focus, without scrolling.
pub(crate) fn close_dialog(dialog: &HtmlDialogElement) {
    dialog.close();
}
