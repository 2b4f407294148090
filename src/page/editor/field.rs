//! Reads and changes the `textarea`, and groups keystrokes into undo steps.

use std::cell::{Cell, RefCell};
use std::ops::Range;

use monscope_core::internal::{TextEdit, TextHistory};
use web_sys::{HtmlTextAreaElement, InputEvent};
use yew::NodeRef;

use crate::page::state::PageHandle;
use crate::page::widgets::focus_without_scrolling;

/// The input types of which an uninterrupted series is one undo step.
const GROUPED_INPUT_TYPES: [&str; 4] =
    ["insertText", "insertCompositionText", "deleteContentBackward", "deleteContentForward"];

/// A handle to the editor's `textarea`.
#[derive(Default, PartialEq)]
pub(super) struct EditorField {
    pub node: NodeRef,
    /// The type of the last keystroke, and the selection after it.
    last_keystroke: RefCell<Option<(String, Range<u32>)>>,
    /// Whether the input in progress continues that keystroke.
    extends_undo_step: Cell<bool>,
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
        self.text_area().inspect(|text_area| focus_without_scrolling(text_area));
        self.set_selection(range);
    }

    fn set_selection(&self, range: &Range<usize>) {
        let (Some(text_area), text) = (self.text_area(), self.text()) else { return };
        let to_utf16_offset = |byte_offset| text.get(..byte_offset).unwrap_or(&text).encode_utf16().count() as u32;
        let _ = text_area.set_selection_range(to_utf16_offset(range.start), to_utf16_offset(range.end));
    }

    pub fn on_before_input(&self, page: &PageHandle, event: &InputEvent) {
        // The browser's Edit menu sends these two types.
        if let input_type @ ("historyUndo" | "historyRedo") = event.input_type().as_str() {
            event.prevent_default();
            return self.undo_or_redo(page, input_type == "historyRedo");
        }
        self.extends_undo_step.set(self.last_keystroke.take().is_some_and(|last| Some(last) == self.keystroke(event)));
    }

    pub fn on_input(&self, page: &PageHandle, event: &InputEvent) {
        self.last_keystroke.replace(self.keystroke(event));
        page.on_text_input(&self.text(), self.extends_undo_step.take());
    }

    fn keystroke(&self, event: &InputEvent) -> Option<(String, Range<u32>)> {
        let (text_area, input_type) = (self.text_area()?, event.input_type());
        let selection = text_area.selection_start().ok()??..text_area.selection_end().ok()??;
        GROUPED_INPUT_TYPES.contains(&input_type.as_str()).then_some((input_type, selection))
    }

    pub fn undo_or_redo(&self, page: &PageHandle, is_redo: bool) {
        page.finish_typing();
        // The edit applies to the draft's text, which may not have been rendered yet.
        page.with_draft(|draft| self.sync_text(draft.text(), true));
        if let Some(edit) = page.editor.step_history(if is_redo { TextHistory::redo } else { TextHistory::undo }) {
            self.apply_edit(page, &edit);
        }
    }

    /// Makes an edit as if the user had typed it.
    pub fn apply_edit(&self, page: &PageHandle, edit: &TextEdit) {
        let text = self.text();
        if text.get(edit.range.clone()).is_some() {
            self.sync_text(&edit.apply(&text), true);
        }
        self.select(&edit.selection);
        page.on_text_input(&self.text(), false);
        page.finish_typing();
    }

    /// Replaces the contents without moving the focus. The caret goes after the change, or to the start of a new draft.
    pub fn sync_text(&self, text: &str, is_same_draft: bool) {
        let old_text = self.text();
        let Some(text_area) = self.text_area().filter(|_| old_text != text || !is_same_draft) else { return };
        self.last_keystroke.take();
        text_area.set_value(text);
        self.set_selection(&if is_same_draft { TextEdit::between(&old_text, text).selection } else { 0..0 });
    }
}
