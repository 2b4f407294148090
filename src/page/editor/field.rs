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
pub(super) struct EditorField {
    pub node: NodeRef,
    /// Whether a programmatic edit is in progress. Handlers ignore the `input` and `blur` events that it causes.
    pub is_applying_edit: Cell<bool>,
}

impl EditorField {
    fn text_area(&self) -> Option<HtmlTextAreaElement> {
        self.node.cast()
    }

    pub fn text(&self) -> String {
        self.text_area().map(|text_area| text_area.value()).unwrap_or_default()
    }

    /// The byte offset of the caret in `text`.
    pub fn caret_offset(&self, text: &str) -> usize {
        let mut utf16_remaining =
            self.text_area().and_then(|text_area| text_area.selection_end().ok()?).unwrap_or_default() as usize;
        text.find(|c: char| utf16_remaining.checked_sub(c.len_utf16()).map(|rest| utf16_remaining = rest).is_none())
            .unwrap_or(text.len())
    }

    /// Focuses the text box, and selects a range of bytes.
    pub fn select(&self, range: &Range<usize>) {
        let (Some(text_area), text) = (self.text_area(), self.text()) else { return };
        let to_utf16_offset = |byte_offset| text.get(..byte_offset).unwrap_or(&text).encode_utf16().count() as u32;
        focus_without_scrolling(&text_area);
        let _ = text_area.set_selection_range(to_utf16_offset(range.start), to_utf16_offset(range.end));
    }

    /// Makes an edit as if the user had typed it.
    pub fn apply_edit(&self, page: &PageHandle, edit: &TextEdit) {
        self.write_edit(edit);
        self.select(&edit.selection);
        page.on_text_input(&self.text());
        page.finish_typing();
    }

    /// Replaces the contents with `text` after a change made outside the text box, without moving the focus.
    pub fn sync_text(&self, text: &str, is_undoable: bool) {
        let Some(text_area) = self.text_area().filter(|text_area| text_area.value() != text || !is_undoable) else {
            return;
        };
        let focused_element =
            text_area.get_root_node().dyn_into::<ShadowRoot>().ok().and_then(|root| root.active_element());
        // An undoable edit must focus the text box. Set the value directly instead if focusing could open the on-screen
        // keyboard or take the focus from the host page.
        match focused_element.filter(|_| is_undoable && !has_coarse_pointer()) {
            Some(focused_element) => {
                self.write_edit(&TextEdit::between(&text_area.value(), text));
                // The cast is also valid for SVG elements, which have the same `focus` method.
                focus_without_scrolling(focused_element.unchecked_ref());
            }
            None => {
                text_area.set_value(text);
                let _ = text_area.set_selection_range(0, 0);
            }
        }
    }

    fn write_edit(&self, edit: &TextEdit) {
        let Some(text_area) = self.text_area().filter(|text_area| text_area.value().get(edit.range.clone()).is_some())
        else {
            return;
        };
        let expected_text = edit.apply(&text_area.value());
        self.is_applying_edit.set(true);
        self.select(&edit.range);
        // `execCommand` is deprecated, but nothing else adds to the undo history. It acts on the focused element.
        if edit.text.len() <= MAX_TYPED_BYTES
            && text_area.matches(":focus").unwrap_or_default()
            && let Some(document) = text_area.owner_document().map(JsCast::unchecked_into::<HtmlDocument>)
        {
            let command = if edit.text.is_empty() { "delete" } else { "insertText" };
            let _ = document.exec_command_with_show_ui_and_value(command, false, &edit.text);
        }
        if text_area.value() != expected_text {
            text_area.set_value(&expected_text);
        }
        self.is_applying_edit.set(false);
    }
}

fn focus_without_scrolling(element: &HtmlElement) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.focus_with_options(&options);
}
