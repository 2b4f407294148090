//! Connects the session's draft to the text box and to the saved drafts.

mod opening;
mod saving;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::Phrase;
use monscope_view::editor::assist::TextEdit;
use monscope_view::editor::history::TextHistory;
use monscope_view::editor::store::{DraftStore, SavedDraft};
use monscope_view::editor::{Draft, rounded_now};
use monscope_view::session::{Command, Session};

use super::{Change, PageHandle, RunHandle};
use crate::browser::{BrowserBackend, StorageHandle, now_ms, site};
use crate::phrase;
use saving::DraftRecord;

/// The id of the editor's panel.
pub(crate) const EDITOR_TAB: &str = "editor";

/// Maximum duration of an update that runs on every keystroke. Slower updates wait for a pause in typing.
const MAX_IMMEDIATE_UPDATE_MS: f64 = 60.0;
/// Maximum size of a draft that is applied on every keystroke.
const MAX_IMMEDIATE_BYTES: usize = 32_000;
/// Maximum number of events in a run that is updated on every keystroke.
const MAX_IMMEDIATE_EVENTS: u32 = 20_000;
const TYPING_PAUSE_MS: u32 = 400;

#[derive(Clone, Default)]
pub(crate) struct EditorHandle(Rc<RefCell<EditorState>>);

impl PartialEq for EditorHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Default)]
struct EditorState {
    drafts: DraftStore<BrowserBackend>,
    record: Option<DraftRecord>,
    /// The text that a run was last loaded from.
    source_text: Option<String>,
    /// Text that was typed but not parsed yet.
    pending_edit: Option<(Rc<str>, Timeout)>,
    /// The durations of the last two updates. Two are kept because a single slow update may be an outlier.
    recent_update_ms: [f64; 2],
    /// The run's load count at the last search for a matching draft.
    last_checked_load_count: Option<u32>,
    has_rendered: bool,
}

impl EditorHandle {
    pub(crate) fn new(storage: &StorageHandle, source_text: Option<String>) -> Self {
        let drafts = DraftStore::load(storage.0.clone());
        Self(Rc::new(RefCell::new(EditorState { drafts, source_text, ..EditorState::default() })))
    }

    /// Provides the text that the run was loaded from, so that the editor can show its comments.
    pub(crate) fn set_source(&self, text: Option<String>) {
        self.0.borrow_mut().source_text = text;
    }

    pub(crate) fn source(&self) -> Option<String> {
        self.0.borrow().source_text.clone()
    }

    /// Calls `read` with each draft that the user can switch to, and whether it is only in memory.
    pub(crate) fn map_other_drafts<T>(&self, read: impl Fn(&SavedDraft, bool) -> T) -> Vec<T> {
        let store = &self.0.borrow().drafts;
        // The open draft, if it is saved, comes first in the store.
        let others = store.drafts().skip(usize::from(self.has_draft()));
        others
            .filter(|draft| !draft.content.text.is_empty())
            .map(|draft| read(draft, !store.is_stored(draft)))
            .collect()
    }

    pub(crate) fn find_draft(&self, predicate: impl Fn(&SavedDraft) -> bool) -> Option<SavedDraft> {
        self.0.borrow().drafts.drafts().find(|draft| predicate(draft)).cloned()
    }

    /// Whether the open text is one of the drafts, even if only in memory.
    pub(crate) fn has_draft(&self) -> bool {
        self.0.borrow().record.as_ref().is_some_and(|record| record.is_saved)
    }

    /// Reads what other tabs have stored. Returns whether the drafts have changed.
    pub(crate) fn refresh_drafts(&self) -> bool {
        let store = &mut self.0.borrow_mut().drafts;
        let old_drafts: Vec<SavedDraft> = store.drafts().cloned().collect();
        store.refresh();
        store.drafts().ne(&old_drafts)
    }

    pub(crate) fn pending_text(&self) -> Option<Rc<str>> {
        self.0.borrow().pending_edit.as_ref().map(|(text, _)| text.clone())
    }
}

impl PageHandle {
    /// Calls `read` with the draft that describes the current run, if there is one.
    pub(crate) fn with_draft<T>(&self, read: impl FnOnce(&Draft) -> T) -> Option<T> {
        self.run.with_session(|session| Some(read(&session.linked_draft()?.draft)))
    }

    pub(crate) fn is_editing(&self) -> bool {
        self.with_draft(|_| ()).is_some()
    }

    /// Returns an id that changes whenever another draft is opened.
    pub(crate) fn draft_id(&self) -> Option<u32> {
        self.run.with_session(|session| Some(session.linked_draft()?.id))
    }

    /// Whether the open draft is a story or a lesson.
    pub(crate) fn draft_has_steps(&self) -> bool {
        self.with_draft(|draft| draft.analysis().scenario.iter().any(Scenario::has_steps)) == Some(true)
    }

    /// Whether the open draft has had data from a real cluster, and so may be saved only in session storage.
    pub(crate) fn is_draft_private(&self) -> bool {
        self.run.session_is(|session| session.draft().is_some_and(|open| open.is_private))
    }

    /// Returns a warning if the open draft is private, and so will not outlive the tab.
    pub(crate) fn draft_privacy_warning(&self) -> Option<Phrase> {
        if !self.is_draft_private() {
            return None;
        }
        Some(if site::is_on_disk() { phrase::CaseUnsavedOnDisk } else { phrase::EditorTabOnly })
    }

    /// Takes a step in the text box's own undo history, and returns the edit to make.
    pub(crate) fn step_text_history(&self, step: fn(&mut TextHistory) -> Option<TextEdit>) -> Option<TextEdit> {
        self.save_draft_changes();
        step(&mut self.editor.0.borrow_mut().record.as_mut()?.history)
    }

    /// Handles an edit. The update is deferred until a pause in typing if it would be slow.
    pub(crate) fn on_text_input(&self, text: &str, extends_undo_step: bool) {
        let page = self.clone();
        let timer = Timeout::new(TYPING_PAUSE_MS, move || page.finish_typing());

        let mut editor = self.editor.0.borrow_mut();
        editor.pending_edit = Some((text.into(), timer));
        if let Some(record) = &mut editor.record {
            record.is_copy = false;
            record.history.record(text, extends_undo_step);
        }
        drop(editor);

        if !self.is_update_slow(text) {
            self.finish_typing();
        }
    }

    fn is_update_slow(&self, text: &str) -> bool {
        text.len() > MAX_IMMEDIATE_BYTES
            || self.run.first().with_player(|player| player.world().last_event()) > MAX_IMMEDIATE_EVENTS
            || self.editor.0.borrow().recent_update_ms.iter().all(|duration_ms| *duration_ms > MAX_IMMEDIATE_UPDATE_MS)
    }

    /// Brings the draft and the run up to date with what was typed.
    pub(crate) fn finish_typing(&self) {
        let pending_edit = self.editor.0.borrow_mut().pending_edit.take();
        let Some((text, _)) = pending_edit else { return };

        let start_ms = now_ms();
        let load_count = self.run.revision().loads;
        self.edit(|run| run.send(Command::Type(text.to_string())));
        if self.run.revision().loads != load_count {
            let mut editor = self.editor.0.borrow_mut();
            let [previous_ms, _] = editor.recent_update_ms;
            editor.recent_update_ms = [now_ms() - start_ms, previous_ms];
        }
    }

    /// Seeks to a rounded time and returns it, so that a newly inserted line gets a short timestamp.
    pub(crate) fn seek_to_rounded_time(&self) -> Time {
        self.finish_typing();
        let run = self.run.first();
        run.go_to(run.with_player(rounded_now));
        run.now()
    }

    /// Sends a command that may change the draft. Then saves the draft, and drops the selections that its new run has
    /// made meaningless.
    pub(crate) fn edit<T>(&self, send: impl FnOnce(&RunHandle) -> T) -> T {
        self.finish_typing();
        if !self.is_editing() {
            return send(&self.run);
        }

        let run = self.run.first();
        let load_count = run.revision().loads;
        let monitors = run.with_player(|player| player.scenario().monitors.clone());
        let result = send(&self.run);
        if run.session_is(Session::is_behind_draft) {
            run.refresh();
        }

        self.save_draft_changes();
        if run.revision().loads != load_count {
            let has_same_monitors = run.with_player(|player| player.scenario().monitors == monitors);
            self.dispatch(Change::DraftApplied { has_same_monitors });
        }
        result
    }
}
