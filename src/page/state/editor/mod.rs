//! The editor's state, which keeps the draft's text and the run in sync.

mod opening;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Phrase, stable_hash};
use monscope_view::editor::assist::TextEdit;
use monscope_view::editor::history::TextHistory;
use monscope_view::editor::store::{DraftContent, DraftStore, SavedDraft};
use monscope_view::editor::{Draft, rounded_now};
use monscope_view::wording::caption::title;

use super::{Change, PageHandle};
use crate::browser::{BrowserBackend, StorageHandle, now_ms, site};
use crate::phrase;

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
pub(crate) struct EditorHandle(Rc<EditorState>);

impl PartialEq for EditorHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Default)]
struct EditorState {
    session: RefCell<Option<EditSession>>,
    drafts: RefCell<DraftStore<BrowserBackend>>,
    /// The text that a run was last loaded from.
    source_text: RefCell<Option<String>>,
    /// Text that was typed but not parsed yet.
    pending_edit: RefCell<Option<(Rc<str>, Timeout)>>,
    /// The durations of the last two updates. Two are kept because a single slow update may be an outlier.
    recent_update_ms: Cell<[f64; 2]>,
    draft_id: Cell<u32>,
    /// The run's load count at the last search for a matching draft.
    last_checked_load_count: Cell<Option<u32>>,
}

/// The draft being edited. It is kept while the page temporarily shows a story or a report instead.
struct EditSession {
    draft: Draft,
    history: TextHistory,
    /// The run's load count when this draft was loaded. A different count means that the run was replaced.
    load_count: u32,
    resume_at: Time,
    /// Whether this is the store's current draft. A run that is only viewed in the editor is not saved.
    is_saved: bool,
    is_private: bool,
    /// See [`DraftContent::is_copy`].
    is_copy: bool,
}

impl EditorHandle {
    pub(crate) fn new(storage: &StorageHandle, source_text: Option<String>) -> Self {
        let drafts = DraftStore::load(storage.0.clone());
        Self(Rc::new(EditorState { drafts: drafts.into(), source_text: source_text.into(), ..EditorState::default() }))
    }

    /// Provides the text that the run was loaded from, so that the editor can show its comments.
    pub(crate) fn set_source(&self, text: Option<String>) {
        self.0.source_text.replace(text);
    }

    pub(crate) fn source(&self) -> Option<String> {
        self.0.source_text.borrow().clone()
    }

    /// Calls `read` with each draft that the user can switch to, and whether it is only in memory.
    pub(crate) fn map_other_drafts<T>(&self, read: impl Fn(&SavedDraft, bool) -> T) -> Vec<T> {
        let store = self.0.drafts.borrow();
        // The open draft, if it is saved, comes first in the store.
        let others = store.drafts().skip(usize::from(self.has_draft()));
        others
            .filter(|draft| !draft.content.text.is_empty())
            .map(|draft| read(draft, !store.is_stored(draft)))
            .collect()
    }

    pub(crate) fn find_draft(&self, predicate: impl Fn(&SavedDraft) -> bool) -> Option<SavedDraft> {
        self.0.drafts.borrow().drafts().find(|draft| predicate(draft)).cloned()
    }

    /// Whether the open text is one of the drafts, even if only in memory.
    pub(crate) fn has_draft(&self) -> bool {
        self.0.session.borrow().as_ref().is_some_and(|session| session.is_saved)
    }

    /// Reads what other tabs have stored. Returns whether the drafts have changed.
    pub(crate) fn refresh_drafts(&self) -> bool {
        let mut store = self.0.drafts.borrow_mut();
        let old_drafts: Vec<SavedDraft> = store.drafts().cloned().collect();
        store.refresh();
        store.drafts().ne(&old_drafts)
    }

    pub(crate) fn pending_text(&self) -> Option<Rc<str>> {
        self.0.pending_edit.borrow().as_ref().map(|(text, _)| text.clone())
    }

    /// Returns an id that changes whenever another draft is opened.
    pub(crate) fn draft_id(&self) -> u32 {
        self.0.draft_id.get()
    }

    /// Returns a warning if the open draft is private, and so will not outlive the tab.
    pub(crate) fn privacy_warning(&self) -> Option<Phrase> {
        let session = self.0.session.borrow();
        let session = session.as_ref()?;
        if !session.is_private && !session.draft.analysis().is_sensitive {
            return None;
        }
        Some(if site::is_on_disk() { phrase::CaseUnsavedOnDisk } else { phrase::EditorTabOnly })
    }

    /// Whether the open draft contains data from a real cluster, and so may be saved only in session storage.
    pub(crate) fn is_private(&self) -> bool {
        self.0.session.borrow().as_ref().is_some_and(|session| session.is_private)
    }

    /// Takes a step in the open draft's undo history, and returns the edit to make.
    pub(crate) fn step_history(&self, step: fn(&mut TextHistory) -> Option<TextEdit>) -> Option<TextEdit> {
        self.with_session(|EditSession { draft, history, .. }| {
            history.record(draft.text(), false);
            step(history)
        })?
    }

    fn start_session(&self, mut session: EditSession, saved_draft: Option<&SavedDraft>) {
        if let Some(saved_draft) = saved_draft {
            self.0.drafts.borrow_mut().open(saved_draft);
            session.is_saved = true;
            session.is_private |= saved_draft.content.is_private;
            session.is_copy = saved_draft.content.is_copy;
        }

        self.0.session.replace(Some(session));
        self.0.draft_id.set(self.draft_id() + 1);
        self.0.recent_update_ms.take();
    }

    fn with_session<T>(&self, change: impl FnOnce(&mut EditSession) -> T) -> Option<T> {
        self.0.session.borrow_mut().as_mut().map(change)
    }

    fn record_update_duration(&self, duration_ms: f64) {
        let [previous_ms, _] = self.0.recent_update_ms.get();
        self.0.recent_update_ms.set([duration_ms, previous_ms]);
    }
}

impl PageHandle {
    /// Calls `read` with the open draft. Returns `None` unless the current run was loaded from that draft.
    pub(crate) fn with_draft<T>(&self, read: impl FnOnce(&Draft) -> T) -> Option<T> {
        let session = self.editor.0.session.borrow();
        let load_count = self.run.first().revision().loads;
        session.as_ref().filter(|session| session.load_count == load_count).map(|session| read(&session.draft))
    }

    pub(crate) fn is_editing(&self) -> bool {
        self.with_draft(|_| ()).is_some()
    }

    /// Whether the open draft is a story or a lesson.
    pub(crate) fn draft_has_steps(&self) -> bool {
        self.with_draft(|draft| draft.analysis().scenario.iter().any(Scenario::has_steps)) == Some(true)
    }

    /// Handles an edit. The update is deferred until a pause in typing if it would be slow.
    pub(crate) fn on_text_input(&self, text: &str, extends_undo_step: bool) {
        self.editor.with_session(|session| {
            session.is_copy = false;
            session.history.record(text, extends_undo_step);
        });

        let page = self.clone();
        let timer = Timeout::new(TYPING_PAUSE_MS, move || page.finish_typing());
        self.editor.0.pending_edit.replace(Some((text.into(), timer)));

        if !self.is_update_slow(text) {
            self.finish_typing();
        }
    }

    fn is_update_slow(&self, text: &str) -> bool {
        text.len() > MAX_IMMEDIATE_BYTES
            || self.run.first().with_player(|player| player.world().last_event()) > MAX_IMMEDIATE_EVENTS
            || self.editor.0.recent_update_ms.get().iter().all(|duration_ms| *duration_ms > MAX_IMMEDIATE_UPDATE_MS)
    }

    /// Brings the draft and the run up to date with what was typed.
    pub(crate) fn finish_typing(&self) {
        let Some((text, _)) = self.editor.0.pending_edit.take() else { return };
        self.editor.with_session(|session| session.draft.set_text(text.to_string()));
        self.commit_draft(None);
    }

    /// Seeks to a rounded time and returns it, so that a newly inserted line gets a short timestamp.
    pub(crate) fn seek_to_rounded_time(&self) -> Time {
        self.finish_typing();
        let run = self.run.first();
        run.go_to(run.with_player(rounded_now));
        run.now()
    }

    /// Writes the settings of `scenario` into the text.
    pub(crate) fn write_settings(&self, scenario: &Scenario) {
        self.finish_typing();
        if self.check_runnable() {
            self.editor.with_session(|session| session.draft.set_settings(scenario));
            self.commit_draft(None);
        }
    }

    /// Returns whether the draft is valid, and shows an error if not. Lines can be generated only in a valid draft.
    fn check_runnable(&self) -> bool {
        let is_runnable = self.with_draft(|draft| draft.analysis().scenario.is_some()) == Some(true);
        if !is_runnable {
            self.notify(true, self.lang.plain(phrase::EditorRefused));
        }
        is_runnable
    }

    pub(super) fn undo_line(&self) {
        self.finish_typing();
        if let Some(at) = self.editor.with_session(|session| session.draft.undo()).flatten() {
            self.commit_draft(Some(at));
        }
    }

    /// Writes any actions and overlays into the text, whether they came from the user or from the JavaScript API.
    fn write_changes_to_draft(&self) {
        let run = self.run.first();
        let (target_time, _) = run.target_moment();
        self.editor.with_session(|session| session.resume_at = target_time);

        let has_changes = |draft: &Draft| {
            run.with_player(|player| {
                player.user_action_count() > 0 || player.scenario().overlays != draft.run().overlays
            })
        };
        if self.with_draft(has_changes) != Some(true) {
            return;
        }

        if self.check_runnable() {
            self.editor.with_session(|session| run.with_player(|player| session.draft.record_changes(player)));
        }
        self.commit_draft(None);
    }

    /// Saves the draft and reloads the run from it, at time `at` or else at the current time.
    fn commit_draft(&self, at: Option<Time>) {
        self.note_edit_without_typing();
        self.save_draft();

        let run = self.run.first();
        let start_ms = now_ms();
        let Some(scenario) = self.with_draft(|draft| draft.run().clone()) else { return };
        if run.with_player(|player| is_unchanged_run_of(player, &scenario)) {
            run.refresh();
            return;
        }

        let has_same_monitors = run.with_player(|player| player.scenario().monitors == scenario.monitors);
        self.dispatch(Change::DraftApplied { has_same_monitors });
        let (target_time, _) = run.target_moment();
        run.reload(scenario, at.unwrap_or(target_time));
        self.editor.with_session(|session| session.load_count = run.revision().loads);
        self.editor.record_update_duration(now_ms() - start_ms);
    }

    /// In an embed, actions and settings are only play, even if they are written into a draft.
    fn note_edit_without_typing(&self) {
        if self.storage.owns_tab() {
            self.editor.with_session(|session| session.is_copy = false);
        }
    }

    fn save_draft(&self) {
        let mut store = self.editor.0.drafts.borrow_mut();
        self.editor.with_session(|EditSession { draft, history, is_saved, is_private, is_copy, .. }| {
            history.record(draft.text(), false);
            *is_private |= draft.analysis().is_sensitive;

            let content = DraftContent {
                title: title(draft.run(), self.lang).to_owned(),
                text: draft.text().to_owned(),
                run: fingerprint(draft.run()),
                is_private: *is_private,
                is_copy: *is_copy,
            };
            if *is_saved {
                store.update(content);
            } else {
                *is_saved = true;
                store.create(content);
            }
        });
    }
}

/// Whether `player` is running `scenario`, with no actions by the user.
fn is_unchanged_run_of(player: &Player, scenario: &Scenario) -> bool {
    player.user_action_count() == 0 && player.scenario() == scenario
}

/// The hash by which a saved draft is matched to a run.
fn fingerprint(scenario: &Scenario) -> u32 {
    stable_hash(&scenario.to_text())
}
