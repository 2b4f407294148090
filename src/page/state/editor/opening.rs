//! Finds the draft that matches the current run, and switches between editing and previewing it.

use monscope_core::lesson;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::editor::Draft;
use monscope_view::editor::store::SavedDraft;
use monscope_view::session::{Command, DraftLink, DraftSource, Session};
use wasm_bindgen_futures::spawn_local;

use super::EDITOR_TAB;
use super::saving::fingerprint;
use crate::browser::scripts::fetch_scenario;
use crate::phrase;
use crate::state::{Change, PageHandle, RunHandle, SANDBOX_START, View, sandbox_scenario};

impl PageHandle {
    /// Keeps the editor in step with the run. It is called after each render of the page.
    pub(crate) fn sync_editor(&self) {
        // The JavaScript API may have applied an action.
        if self.run.session_is(Session::is_behind_draft) {
            self.edit(RunHandle::refresh);
        }
        self.save_draft_changes();
        let is_first_render = !self.editor.0.borrow().has_rendered;
        self.editor.0.borrow_mut().has_rendered = true;
        if self.view != View::Run || !self.parts.has_all() {
            return;
        }

        let link = self.run.with_session(|session| Some(session.linked_draft()?.link));
        match (link, self.tab == EDITOR_TAB) {
            (Some(DraftLink::View), false) => self.run.send(Command::CloseDraft),
            (Some(_), _) => {}
            (None, true) if is_first_render && self.is_default_sandbox() => self.start_in_editor(),
            (None, true) => self.edit_run(),
            (None, false) => self.look_for_draft_once(),
        }
    }

    /// Looks for the draft that the run came from, once for each loaded run.
    fn look_for_draft_once(&self) {
        let load_count = Some(self.run.revision().loads);
        if self.editor.0.borrow().last_checked_load_count == load_count {
            return;
        }
        self.editor.0.borrow_mut().last_checked_load_count = load_count;

        if !self.run.story().is_shown() {
            self.link_run_to_draft();
        } else if !self.has_open_draft() {
            self.restore_previewed_draft();
        }
    }

    /// Opens the run in the editor.
    pub(crate) fn edit_run(&self) {
        self.finish_typing();
        if self.run.story().is_shown() {
            self.open_story_as_draft();
        } else if !self.is_editing() {
            self.show_run_as_text();
        }
        self.show_editor();
    }

    /// Shows the run's text, and leaves the run as it is until the first edit.
    fn show_run_as_text(&self) {
        let matching_draft = self.find_matching_draft();
        let has_actions = self.run.first().with_player(Player::user_action_count) > 0;
        match matching_draft {
            Some(source) if !has_actions => self.attach_draft(source, DraftLink::Source),
            Some(source) => {
                let text = self.write_run(Some(&source.text));
                self.attach_draft(
                    DraftSource { is_private: source.is_private || text.is_private, ..text },
                    DraftLink::View,
                );
            }
            None => self.attach_draft(self.write_run(self.editor.source().as_deref()), DraftLink::View),
        }
    }

    /// Actions that were applied in the preview of a draft are not written into it.
    fn open_story_as_draft(&self) {
        let run = self.run.first();
        let (at, _) = run.target_moment();
        let story = run.with_player(|player| player.rerun_scenario(false));
        let is_open_draft =
            run.session_is(|session| session.draft().is_some_and(|open| describes(&open.draft, &story)));
        if is_open_draft || self.is_previewing_draft() {
            self.resume_editor();
            run.go_to(at);
            return;
        }

        let source = self.find_matching_draft().unwrap_or_else(|| self.write_run(self.editor.source().as_deref()));
        let has_actions = run.with_player(Player::user_action_count) > 0;
        self.discard_preview_progress();
        run.send(Command::OpenDraft { source: Box::new(source), at });
        self.dispatch(Change::DraftApplied { has_same_monitors: false });

        // After a reload, a preview finds its questions only in the saved draft.
        if has_actions || !story.questions.is_empty() {
            self.save_draft();
        }
    }

    /// Writes the run as text, with the comments of `source_text` if the run came from that.
    fn write_run(&self, source_text: Option<&str>) -> DraftSource {
        let draft = self.run.first().with_player(|player| Draft::from_run(player, source_text));
        let saved_draft = self.editor.find_draft(|saved_draft| saved_draft.content.text == draft.text());
        let is_private = self.case.derived_cluster_keys.contains(&cluster_key(draft.run()))
            || saved_draft.is_some_and(|saved_draft| saved_draft.content.is_private);
        DraftSource { text: draft.text().to_owned(), fallback: draft.run().clone(), is_private }
    }

    fn attach_draft(&self, source: DraftSource, link: DraftLink) {
        if link == DraftLink::View {
            self.discard_preview_progress();
        }
        self.run.send(Command::AttachDraft(Box::new(source), link));
        self.save_draft_changes();
    }

    /// Opens the latest draft, because the page's URL asks for the editor but names no scenario.
    fn start_in_editor(&self) {
        match self.editor.find_draft(|_| true) {
            Some(latest_draft) => self.open_draft(Some(&latest_draft)),
            None => self.edit_run(),
        }
    }

    /// Opens a saved draft, or else an empty one.
    pub(crate) fn open_draft(&self, saved_draft: Option<&SavedDraft>) {
        self.finish_typing();
        let mut source = DraftSource { text: String::new(), fallback: sandbox_scenario(), is_private: false };
        if let Some(saved_draft) = saved_draft {
            // Another saved draft may have the same text.
            self.editor.0.borrow_mut().drafts.open(saved_draft);
            source = source_of(saved_draft, sandbox_scenario());
        }

        self.run.send(Command::OpenDraft { source: Box::new(source), at: SANDBOX_START });
        self.save_draft();
        self.dispatch(Change::DraftApplied { has_same_monitors: false });
        self.show_editor();
    }

    /// Deletes the open draft, and opens an empty one.
    pub(crate) fn delete_draft(&self) {
        self.finish_typing();
        if self.editor.has_draft() {
            self.editor.0.borrow_mut().drafts.delete_current();
        }
        self.open_draft(None);
    }

    /// Returns to the open draft, if there is one.
    pub(crate) fn resume_editor(&self) -> bool {
        if !self.has_open_draft() {
            return false;
        }
        self.run.send(Command::ResumeDraft);
        self.dispatch(Change::DraftApplied { has_same_monitors: false });
        self.show_editor();
        true
    }

    fn show_editor(&self) {
        self.run.show_recording(None);
        self.run.set_playing(false);
        self.dispatch(Change::Tab(EDITOR_TAB));
    }

    /// Opens the story or lesson in the editor.
    pub(crate) fn edit_story(&self) {
        // The draft would otherwise combine the user's actions with those that they had suspended.
        if self.run.with_player(Player::takeover_time).is_some() {
            self.run.story().send(lesson::Command::Return);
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
                page.edit_run();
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
        self.run.with_session(|session| {
            let draft = &session.draft()?.draft;
            is_preview_of(session, draft).then(|| read(draft))
        })
    }

    pub(crate) fn is_previewing_draft(&self) -> bool {
        self.with_previewed_draft(|_| ()).is_some()
    }

    /// Opens this tab's draft again if the page was reloaded during its preview.
    fn restore_previewed_draft(&self) {
        let Some(saved_draft) = self.editor.0.borrow().drafts.current().cloned() else { return };
        let draft = Draft::new(&saved_draft.content.text, &sandbox_scenario());
        if self.run.session_is(|session| is_preview_of(session, &draft)) {
            self.attach_draft(source_of(&saved_draft, sandbox_scenario()), DraftLink::Suspended);
        }
    }

    /// Attaches the saved draft that describes a newly opened run. If none does, closes the open draft, unless the run
    /// is a simulation started from a diagnosis.
    fn link_run_to_draft(&self) {
        // Never link a built-in run to a draft, so that its behavior does not depend on the saved drafts.
        let is_built_in = self.is_default_sandbox() || self.run.with_player(Player::built_in).is_some();
        let has_actions = self.run.with_player(Player::user_action_count) > 0;
        if !is_built_in
            && !has_actions
            && let Some(source) = self.find_matching_draft()
        {
            self.attach_draft(source, DraftLink::Source);
        } else if self.has_open_draft() && self.case.simulation_label(self.run.revision().loads).is_none() {
            if self.editor.has_draft() && self.notice.is_none() {
                self.notify(false, self.lang.plain(phrase::EditorLeft));
            }
            self.run.send(Command::CloseDraft);
        }
    }

    /// Returns the first saved draft that describes the run, apart from the user's actions.
    fn find_matching_draft(&self) -> Option<DraftSource> {
        let scenario = self.run.first().with_player(|player| player.rerun_scenario(false));
        let editor = self.editor.0.borrow();
        let store = &editor.drafts;
        let run_hash = fingerprint(&scenario.without_questions());
        // Many drafts may match the default sandbox cluster. Consider only the latest, so that an old one is not
        // reopened.
        let candidates = store.drafts().take(if self.is_default_sandbox() { 1 } else { usize::MAX });

        for saved_draft in candidates.filter(|saved_draft| saved_draft.content.run == run_hash) {
            // Prefer a link's own text to another tab's draft of the same run, whose comments or questions may differ.
            let has_own_text = |text: &str| fingerprint(Draft::new(text, &scenario).run()) == run_hash;
            if store.current() != Some(saved_draft) && editor.source_text.as_deref().is_some_and(has_own_text) {
                continue;
            }
            if describes(&Draft::new(&saved_draft.content.text, &scenario), &scenario) {
                return Some(source_of(saved_draft, scenario));
            }
        }
        None
    }

    fn has_open_draft(&self) -> bool {
        self.run.session_is(|session| session.draft().is_some())
    }

    fn is_default_sandbox(&self) -> bool {
        self.run.with_player(|player| player.user_action_count() == 0 && *player.scenario() == sandbox_scenario())
    }
}

fn source_of(saved_draft: &SavedDraft, fallback: Scenario) -> DraftSource {
    DraftSource { text: saved_draft.content.text.clone(), fallback, is_private: saved_draft.content.is_private }
}

fn describes(draft: &Draft, scenario: &Scenario) -> bool {
    draft.run() == scenario || draft.analysis().scenario.as_ref() == Some(scenario)
}

fn is_preview_of(session: &Session, draft: &Draft) -> bool {
    if !session.has_story() || session.src().is_some() {
        return false;
    }

    // An overlay that was turned on in the preview is not part of the draft.
    let story = Scenario { overlays: draft.run().overlays, ..session.player().rerun_scenario(false) };
    // A built-in story or lesson stays one after the user has viewed its text.
    describes(draft, &story) && Player::new(story).built_in().is_none()
}
