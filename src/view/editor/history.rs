//! The undo history of a draft's text. The browser's own history would be lost whenever the text box is removed.

use std::collections::VecDeque;

use super::assist::TextEdit;

const MAX_UNDO_STEPS: usize = 1_000;

pub struct TextHistory {
    text: String,
    /// The edits that lead to earlier texts. The last one applies to `text`.
    undo_edits: VecDeque<TextEdit>,
    redo_edits: Vec<TextEdit>,
}

impl TextHistory {
    pub fn new(text: &str) -> Self {
        Self { text: text.to_owned(), undo_edits: VecDeque::new(), redo_edits: Vec::new() }
    }

    /// Records a change to `text`. With `extends_step`, it is undone together with the previous change.
    pub fn record(&mut self, text: &str, extends_step: bool) {
        if text == self.text {
            return;
        }

        if extends_step {
            self.undo();
        }
        self.redo_edits.clear();
        if self.undo_edits.len() == MAX_UNDO_STEPS {
            self.undo_edits.pop_front();
        }

        let undo_edit = self.replace_text(text.to_owned());
        self.undo_edits.push_back(undo_edit);
    }

    /// Goes back one step, and returns the edit to make in the text box.
    pub fn undo(&mut self) -> Option<TextEdit> {
        let edit = self.undo_edits.pop_back()?;
        let redo_edit = self.replace_text(edit.apply(&self.text));
        self.redo_edits.push(redo_edit);
        Some(edit)
    }

    /// Reverses the last [`Self::undo`], and returns the edit to make in the text box.
    pub fn redo(&mut self) -> Option<TextEdit> {
        let edit = self.redo_edits.pop()?;
        let undo_edit = self.replace_text(edit.apply(&self.text));
        self.undo_edits.push_back(undo_edit);
        Some(edit)
    }

    /// Returns the edit that restores the old text.
    fn replace_text(&mut self, text: String) -> TextEdit {
        let old_text = std::mem::replace(&mut self.text, text);
        TextEdit::between(&self.text, &old_text)
    }
}

#[cfg(test)]
mod tests {
    use super::TextHistory;

    #[test]
    fn steps_are_undone_and_redone_until_the_next_change() {
        let mut history = TextHistory::new("# ");
        for (text, extends_step) in [("# x", false), ("# 选举", true), ("# 选举", false), ("😀", false)] {
            history.record(text, extends_step);
        }
        assert_eq!(history.undo().expect("a step").apply("😀"), "# 选举");
        assert_eq!(history.undo().expect("a step").apply("# 选举"), "# ");
        assert!(history.undo().is_none());
        assert_eq!(history.redo().expect("a step").apply("# "), "# 选举");
        history.record("other", false);
        assert!(history.redo().is_none());
    }
}
