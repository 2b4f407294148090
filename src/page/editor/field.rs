//! Changes the `textarea` in a way that keeps the browser's undo history.

use std::cell::Cell;
use std::ops::Range;

use monscope_core::internal::TextEdit;
use wasm_bindgen::JsCast;
use web_sys::{FocusOptions, HtmlDocument, HtmlElement, HtmlTextAreaElement, ShadowRoot};
use yew::NodeRef;

use crate::page::browser::has_coarse_pointer;
use crate::page::state::PageHandle;

/// The maximum size of an edit that is inserted as typed input. Larger edits replace the whole value instead, because
/// browsers process typed input slowly.
const MAX_TYPED_BYTES: usize = 2_000;

/// A handle to the editor's `textarea`.
#[derive(Default, PartialEq)]
pub(super) struct Field {
    pub node: NodeRef,
    /// Whether a programmatic edit is in progress. Handlers ignore the `input` and `blur` events that it causes.
    pub is_writing: Cell<bool>,
}

impl Field {
    fn text_area(&self) -> Option<HtmlTextAreaElement> {
        self.node.cast()
    }

    pub fn text(&self) -> String {
        self.text_area().map(|area| area.value()).unwrap_or_default()
    }

    /// The byte offset of the caret in `text`.
    pub fn caret_offset(&self, text: &str) -> usize {
        let mut remaining_units =
            self.text_area().and_then(|area| area.selection_end().ok()?).unwrap_or_default() as usize;
        text.find(|c: char| remaining_units.checked_sub(c.len_utf16()).map(|rest| remaining_units = rest).is_none())
            .unwrap_or(text.len())
    }

    /// Focuses the text box, and selects a range of bytes.
    pub fn select(&self, range: &Range<usize>) {
        let (Some(area), text) = (self.text_area(), self.text()) else { return };
        let utf16_offset = |offset| text.get(..offset).unwrap_or(&text).encode_utf16().count() as u32;
        focus_without_scrolling(&area);
        let _ = area.set_selection_range(utf16_offset(range.start), utf16_offset(range.end));
    }

    /// Makes an edit as if the user had typed it.
    pub fn edit(&self, page: &PageHandle, edit: &TextEdit) {
        self.write_edit(edit);
        self.select(&edit.selection);
        page.on_text_input(&self.text());
        page.finish_typing();
    }

    /// Replaces the contents with `text` after a change made outside the text box, without moving the focus.
    pub fn sync_text(&self, text: &str, is_undoable: bool) {
        let Some(area) = self.text_area().filter(|area| area.value() != text || !is_undoable) else { return };
        let focused = area.get_root_node().dyn_into::<ShadowRoot>().ok().and_then(|root| root.active_element());
        // An undoable edit must focus the text box. Set the value directly instead if focusing could open the on-screen
        // keyboard or take the focus from the host page.
        match focused.filter(|_| is_undoable && !has_coarse_pointer()) {
            Some(focused) => {
                self.write_edit(&TextEdit::between(&area.value(), text));
                // The cast is also valid for SVG elements, which have the same `focus` method.
                focus_without_scrolling(focused.unchecked_ref());
            }
            None => {
                area.set_value(text);
                let _ = area.set_selection_range(0, 0);
            }
        }
    }

    fn write_edit(&self, edit: &TextEdit) {
        let Some(area) = self.text_area().filter(|area| area.value().get(edit.range.clone()).is_some()) else { return };
        let expected_text = edit.apply(&area.value());
        self.is_writing.set(true);
        self.select(&edit.range);
        // `execCommand` is deprecated, but nothing else adds to the undo history. It acts on the focused element.
        if edit.text.len() <= MAX_TYPED_BYTES
            && area.matches(":focus").unwrap_or_default()
            && let Some(document) = area.owner_document().map(JsCast::unchecked_into::<HtmlDocument>)
        {
            let command = if edit.text.is_empty() { "delete" } else { "insertText" };
            let _ = document.exec_command_with_show_ui_and_value(command, false, &edit.text);
        }
        if area.value() != expected_text {
            area.set_value(&expected_text);
        }
        self.is_writing.set(false);
    }
}

fn focus_without_scrolling(element: &HtmlElement) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.focus_with_options(&options);
}
