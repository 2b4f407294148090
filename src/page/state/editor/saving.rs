//! Saves the session's draft among the drafts that all tabs share.

use monscope_core::scenario::Scenario;
use monscope_core::text::stable_hash;
use monscope_view::editor::history::TextHistory;
use monscope_view::editor::store::DraftContent;
use monscope_view::session::{DraftLink, OpenDraft};
use monscope_view::wording::caption::title;

use super::EditorState;
use crate::state::PageHandle;

/// What the page keeps about the session's draft.
pub(super) struct DraftRecord {
    id: u32,
    /// The draft's text when this record was last updated.
    text: String,
    /// The text box's own undo history.
    pub(super) history: TextHistory,
    /// Whether this is the store's current draft. A run that is only viewed in the editor is not saved.
    pub(super) is_saved: bool,
    /// See [`DraftContent::is_copy`].
    pub(super) is_copy: bool,
}

impl EditorState {
    /// Makes the record describe `open`. Returns whether its text has been edited since the last call.
    fn track(&mut self, open: &OpenDraft) -> bool {
        let text = open.draft.text();
        if let Some(record) = &mut self.record
            && record.id == open.id
        {
            let has_changed = record.text != text;
            if has_changed {
                text.clone_into(&mut record.text);
                record.history.record(text, false);
            }
            return has_changed;
        }

        let history = TextHistory::new(text);
        self.record = Some(DraftRecord { id: open.id, text: text.to_owned(), history, is_saved: false, is_copy: true });
        self.recent_update_ms = Default::default();
        self.find_saved_text();
        false
    }

    /// Connects the record to the saved draft with the same text, or else to none.
    fn find_saved_text(&mut self) {
        let Some(record) = &mut self.record else { return };
        let saved_draft = self.drafts.drafts().find(|draft| draft.content.text == record.text).cloned();
        record.is_saved = saved_draft.is_some();
        if let Some(saved_draft) = saved_draft {
            record.is_copy = saved_draft.content.is_copy;
            self.drafts.open(&saved_draft);
        }
    }
}

impl PageHandle {
    /// Saves the draft if its text has been edited.
    pub(super) fn save_draft_changes(&self) {
        if !self.track_draft() {
            return;
        }

        // In an embed, actions and settings are only play, even if they are written into a draft.
        if self.storage.owns_tab()
            && let Some(record) = &mut self.editor.0.borrow_mut().record
        {
            record.is_copy = false;
        }
        self.save_draft();
    }

    /// Connects a draft that has returned to an earlier text to the saved draft with that text, if there is one. The
    /// later text stays among the saved drafts.
    pub(crate) fn find_restored_draft(&self) {
        let has_changed = self.track_draft();
        if has_changed {
            self.editor.0.borrow_mut().find_saved_text();
        }
    }

    /// Saves the draft that the run is made from, if no saved draft has its text.
    pub(crate) fn save_unsaved_source(&self) {
        let link = self.run.with_session(|session| Some(session.draft()?.link));
        if link == Some(DraftLink::Source) && !self.editor.has_draft() {
            self.save_draft();
        }
    }

    /// Returns whether the draft's text has been edited since the last call.
    fn track_draft(&self) -> bool {
        let mut editor = self.editor.0.borrow_mut();
        let has_changed = self.run.with_session(|session| Some(editor.track(session.draft()?)));
        if has_changed.is_none() {
            editor.record = None;
        }
        has_changed == Some(true)
    }

    pub(super) fn save_draft(&self) {
        self.track_draft();
        let EditorState { drafts, record: Some(record), .. } = &mut *self.editor.0.borrow_mut() else { return };
        let content = self.run.with_session(|session| {
            let OpenDraft { draft, is_private, .. } = session.draft()?;
            Some(DraftContent {
                title: title(draft.run(), self.lang).to_owned(),
                text: draft.text().to_owned(),
                run: fingerprint(draft.run()),
                is_private: *is_private,
                is_copy: record.is_copy,
            })
        });
        let Some(content) = content else { return };

        if record.is_saved {
            drafts.update(content);
        } else {
            record.is_saved = true;
            drafts.create(content);
        }
    }
}

/// The hash by which a saved draft is matched to a run.
pub(super) fn fingerprint(scenario: &Scenario) -> u32 {
    stable_hash(&scenario.to_text())
}
