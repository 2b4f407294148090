//! Finds the draft that matches the current run, and switches between editing and previewing it.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::editor::Draft;
use monscope_view::editor::history::TextHistory;
use wasm_bindgen_futures::spawn_local;

use super::{EDITOR_TAB, EditSession, SavedDraft, fingerprint, is_unchanged_run_of};
use crate::browser::scripts::fetch_scenario;
use crate::phrase;
use crate::state::{Change, PageHandle, SANDBOX_START, View, sandbox_scenario};

/// The load count of a draft that has not been loaded into the run yet.
const NOT_LOADED: u32 = u32::MAX;

impl EditSession {
    fn new(draft: Draft) -> Self {
        let history = TextHistory::new(draft.text());
        Self {
            draft,
            history,
            load_count: NOT_LOADED,
            resume_at: SANDBOX_START,
            is_saved: false,
            is_private: false,
            is_copy: true,
        }
    }

    fn matches_scenario(&self, scenario: &Scenario) -> bool {
        self.draft.run() == scenario || self.draft.analysis().scenario.as_ref() == Some(scenario)
    }
}

impl PageHandle {
    /// Keeps the editor in step with the run. It is called after each render of the page.
    pub(crate) fn sync_editor(&self) {
        if self.view != View::Run || !self.parts.has_all() {
            return;
        }

        if self.is_editing() {
            self.write_changes_to_draft();
        } else if self.tab == EDITOR_TAB {
            self.edit_run(false);
        } else {
            self.look_for_draft_once();
        }
    }

    /// Looks for the draft that the run came from, once for each loaded run.
    fn look_for_draft_once(&self) {
        let load_count = Some(self.run.revision().loads);
        let last_checked_load_count = self.editor.0.last_checked_load_count.replace(load_count);
        if last_checked_load_count == load_count {
            return;
        }

        if !self.run.story().is_shown() {
            self.link_run_to_draft();
        } else if self.editor.0.session.borrow().is_none() {
            self.restore_previewed_draft();
        }
    }

    /// Opens the run in the editor. If the run has no draft, `prefers_draft` opens the latest draft instead.
    pub(crate) fn edit_run(&self, prefers_draft: bool) {
        let run = self.run.first();
        let (at, _) = run.target_moment();
        let prefers_draft = prefers_draft || self.is_default_sandbox();

        if self.open_matching_draft() {
            // Actions applied while previewing the draft as a story are not written into it.
            if !run.story().is_shown() {
                self.editor.with_session(|session| run.with_player(|player| session.draft.record_changes(player)));
            }
        } else if prefers_draft && self.open_latest_draft() {
            return;
        } else {
            self.start_session_from_run();
        }

        let has_actions = run.with_player(Player::user_action_count) > 0;
        if has_actions {
            self.note_edit_without_typing();
        }
        // Save now: the editor's run omits questions, so after a reload only the saved draft can restore them.
        if run.story().has_questions() || has_actions {
            self.save_draft();
        }
        self.show_draft(at);
    }

    /// Returns to the open draft, or else opens the latest saved one. Returns whether there was either.
    fn open_latest_draft(&self) -> bool {
        if self.resume_editor() {
            return true;
        }
        let Some(latest_draft) = self.editor.find_draft(|_| true) else { return false };
        self.open_draft(Some(&latest_draft));
        true
    }

    /// Writes the run as text and makes that the open draft. A saved draft with the same text is reused.
    fn start_session_from_run(&self) {
        self.discard_preview_progress();
        let source_text = &self.editor.0.source_text;
        let draft = self.run.first().with_player(|player| Draft::from_run(player, source_text.borrow().as_deref()));
        let is_private = self.case.derived_cluster_keys.contains(&cluster_key(draft.run()));
        let saved_draft = self.editor.find_draft(|saved_draft| saved_draft.content.text == draft.text());
        self.editor.start_session(EditSession { is_private, ..EditSession::new(draft) }, saved_draft.as_ref());
    }

    /// Opens a saved draft, or else an empty one.
    pub(crate) fn open_draft(&self, saved_draft: Option<&SavedDraft>) {
        self.finish_typing();
        let text = saved_draft.map_or("", |saved_draft| &saved_draft.content.text);
        self.editor.start_session(EditSession::new(Draft::new(text, &sandbox_scenario())), saved_draft);
        self.save_draft();
        self.show_draft(SANDBOX_START);
    }

    /// Deletes the open draft, and opens an empty one.
    pub(crate) fn delete_draft(&self) {
        self.finish_typing();
        if self.editor.has_draft() {
            self.editor.0.drafts.borrow_mut().delete_current();
        }
        self.open_draft(None);
    }

    /// Returns to the open draft, if there is one.
    pub(crate) fn resume_editor(&self) -> bool {
        let Some(at) = self.editor.with_session(|session| session.resume_at) else { return false };
        self.show_draft(at);
        true
    }

    /// Opens the story or lesson in the editor.
    pub(crate) fn edit_story(&self) {
        // The draft would otherwise combine the user's actions with those that they had suspended.
        if self.run.with_player(Player::takeover_time).is_some() {
            self.run.story().return_to_story();
        }

        let page = self.clone();
        let load_count = self.run.revision().loads;
        spawn_local(async move {
            if let Some(src) = page.run.src() {
                // If the fetch fails, the editor still shows the lesson, but without its comments.
                page.editor.set_source(fetch_scenario(&src, page.lang).await.ok());
            }
            // Another run may have been loaded during the fetch.
            if page.run.revision().loads == load_count {
                page.edit_run(false);
            }
        });
    }

    /// Shows the draft as a learner would see it.
    pub(crate) fn preview_draft(&self) {
        self.finish_typing();
        if let Some(scenario) = self.with_draft(|draft| draft.analysis().scenario.clone()).flatten() {
            self.start_preview_progress();
            self.open_story(scenario, None);
        }
    }

    /// Calls `read` with the open draft, if that is the story that is shown.
    pub(crate) fn with_previewed_draft<T>(&self, read: impl FnOnce(&Draft) -> T) -> Option<T> {
        let session = self.editor.0.session.borrow();
        session.as_ref().filter(|session| self.is_preview_of(session)).map(|session| read(&session.draft))
    }

    pub(crate) fn is_previewing_draft(&self) -> bool {
        self.with_previewed_draft(|_| ()).is_some()
    }

    fn is_preview_of(&self, session: &EditSession) -> bool {
        let run = self.run.first();
        // An overlay that was turned on in the preview is not part of the draft.
        let overlays = session.draft.run().overlays;
        let story = Scenario { overlays, ..run.with_player(|player| player.rerun_scenario(false)) };

        // A built-in story or lesson stays one after the user has viewed its text.
        run.story().is_shown()
            && run.src().is_none()
            && session.matches_scenario(&story)
            && Player::new(story).built_in().is_none()
    }

    /// Opens this tab's draft again if the page was reloaded during its preview.
    fn restore_previewed_draft(&self) {
        let Some(saved_draft) = self.editor.0.drafts.borrow().current().cloned() else { return };
        let session = EditSession::new(Draft::new(&saved_draft.content.text, &sandbox_scenario()));
        if self.is_preview_of(&session) {
            self.editor.start_session(session, Some(&saved_draft));
            self.run.refresh();
        }
    }

    /// Opens the saved draft that matches a restored run. If none matches, closes the open draft, unless the run is a
    /// simulation started from a diagnosis.
    fn link_run_to_draft(&self) {
        // Never link a built-in run to a draft, so that its behavior does not depend on the saved drafts.
        let is_built_in = self.is_default_sandbox() || self.run.with_player(Player::built_in).is_some();
        if !is_built_in && self.open_matching_draft() {
            self.editor.with_session(|session| session.load_count = self.run.revision().loads);
            self.run.refresh();
        } else if self.case.simulation_label(self.run.revision().loads).is_none() {
            let closed_session = self.editor.0.session.take();
            let was_edited = closed_session.is_some_and(|session| session.is_saved);
            if was_edited && self.notice.is_none() {
                self.notify(false, self.lang.plain(phrase::EditorLeft));
            }
        }
    }

    /// Opens the draft that describes the run, if there is one.
    fn open_matching_draft(&self) -> bool {
        self.finish_typing();
        let scenario = self.run.first().with_player(|player| player.rerun_scenario(false));
        if self.is_previewing_draft()
            || self.editor.with_session(|session| session.matches_scenario(&scenario)) == Some(true)
        {
            return true;
        }

        let Some((session, saved_draft)) = self.find_matching_draft(&scenario) else { return false };
        self.editor.start_session(session, Some(&saved_draft));
        true
    }

    /// Returns the first saved draft that describes `scenario`, and a session that would edit it.
    fn find_matching_draft(&self, scenario: &Scenario) -> Option<(EditSession, SavedDraft)> {
        let store = self.editor.0.drafts.borrow();
        let run_hash = fingerprint(&scenario.without_questions());
        // Many drafts may match the default sandbox cluster. Consider only the latest, so that an old one is not
        // reopened.
        let candidates = store.drafts().take(if self.is_default_sandbox() { 1 } else { usize::MAX });

        for saved_draft in candidates.filter(|saved_draft| saved_draft.content.run == run_hash) {
            // Prefer a link's own text to another tab's draft of the same run, whose comments or questions may differ.
            if self.source_fingerprint(scenario) == Some(run_hash) && store.current() != Some(saved_draft) {
                continue;
            }
            let session = EditSession::new(Draft::new(&saved_draft.content.text, scenario));
            if session.matches_scenario(scenario) {
                return Some((session, saved_draft.clone()));
            }
        }
        None
    }

    /// Returns the fingerprint of the run in the text that was last loaded, or of `fallback` if that text is invalid.
    fn source_fingerprint(&self, fallback: &Scenario) -> Option<u32> {
        let source_text = self.editor.0.source_text.borrow();
        let source = Draft::new(source_text.as_deref()?, fallback);
        Some(fingerprint(source.run()))
    }

    fn is_default_sandbox(&self) -> bool {
        self.run.with_player(|player| player.user_action_count() == 0 && *player.scenario() == sandbox_scenario())
    }

    fn show_draft(&self, at: Time) {
        let run = self.run.first();
        let Some(scenario) = self.editor.with_session(|session| session.draft.run().clone()) else { return };

        run.show_recording(None);
        run.set_playing(false);
        run.story().set_pauses_at_notes(None);
        run.set_src(None);

        if !run.with_player(|player| is_unchanged_run_of(player, &scenario)) {
            self.dispatch(Change::DraftApplied { has_same_monitors: false });
            run.reload(scenario, at);
        }
        self.editor.with_session(|session| session.load_count = run.revision().loads);

        self.dispatch(Change::Tab(EDITOR_TAB));
        run.refresh();
    }
}
