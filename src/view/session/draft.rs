//! Keeps the editor's text and the run in step.

use monscope_core::experiment::opening::SANDBOX_START;
use monscope_core::mon::Time;
use monscope_core::scenario::{Overlay, Scenario};
use monscope_core::text::LocalizedText;

use super::{Change, DraftSource, DraftState, SavedRun, Session};
use crate::editor::Draft;
use crate::phrase;
use crate::playback::Moment;

/// How a draft is related to the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftLink {
    /// The text only shows the run. It becomes the source at the first edit.
    View,
    /// The run is made from the text, and every action becomes a line.
    Source,
    /// Another run has replaced the draft's, and the user can return to it.
    Suspended,
}

pub struct OpenDraft {
    /// Identifies the draft through all its edits.
    pub id: u32,
    pub draft: Draft,
    pub link: DraftLink,
    /// Whether the text has had a key or data from a real cluster, and so must not outlive the tab.
    pub is_private: bool,
}

impl OpenDraft {
    pub(super) fn state(&self) -> DraftState {
        let is_source = self.link == DraftLink::Source;
        DraftState { id: self.id, text: self.draft.text().into(), is_source, is_private: self.is_private }
    }

    /// Whether `state` is this draft, with its latest text.
    pub(super) fn has_state(&self, state: &DraftState) -> bool {
        state.id == self.id && *state.text == *self.draft.text()
    }

    /// Describes the run that the text makes, paused at `moment`.
    fn saved_run(&self, moment: Moment) -> SavedRun {
        let draft = Some(DraftState { is_source: true, ..self.state() });
        SavedRun { moment, draft, is_private: self.is_private, ..SavedRun::from_scenario(self.draft.run().clone()) }
    }
}

impl Session {
    /// Returns the draft, even if it is suspended.
    pub const fn draft(&self) -> Option<&OpenDraft> {
        self.draft.as_ref()
    }

    /// Returns the draft that describes the current run, if there is one.
    pub fn linked_draft(&self) -> Option<&OpenDraft> {
        self.draft.as_ref().filter(|open| open.link != DraftLink::Suspended)
    }

    /// Whether the run was made from a private draft, or may have been.
    pub fn is_private(&self) -> bool {
        self.has_private_origin || self.draft.as_ref().is_some_and(|open| open.is_private)
    }

    /// Whether the draft has a new action that the player got directly. The next command loads the run from the text.
    /// Until then, listeners can read the action's events.
    pub fn is_behind_draft(&self) -> bool {
        self.source_scenario().is_some_and(|scenario| !self.is_unchanged_run_of(scenario))
    }

    fn is_unchanged_run_of(&self, scenario: &Scenario) -> bool {
        self.player().user_action_count() == 0 && self.player().scenario() == scenario
    }

    pub(super) fn source_scenario(&self) -> Option<&Scenario> {
        let open = self.draft.as_ref().filter(|open| open.link == DraftLink::Source)?;
        Some(open.draft.run())
    }

    /// Loads the run from the draft, at the same time, unless the player has it already.
    pub(super) fn load_from_draft(&mut self) {
        let Some(scenario) = self.source_scenario() else { return };
        if self.is_unchanged_run_of(scenario) {
            return;
        }

        let scenario = scenario.clone();
        let moment = self.playback.target_moment();
        let breakpoints = self.breakpoint_texts();
        let user_loop = self.user_loop();
        self.load_scenario(scenario);
        self.add_breakpoints(&breakpoints);
        self.loop_range = user_loop.or(self.loop_range);
        self.playback.seek(moment);
    }

    pub(super) fn attach_draft(&mut self, source: &DraftSource, link: DraftLink) {
        let draft = Draft::new(&source.text, &source.fallback);
        let link = match link {
            // A story has no editor beside it.
            _ if self.has_story() => DraftLink::Suspended,
            DraftLink::Source if !self.is_unchanged_run_of(draft.run()) => DraftLink::View,
            link => link,
        };
        self.set_draft(draft, link, source.is_private);
    }

    pub(super) fn open_draft(&mut self, source: &DraftSource, at: Time) {
        self.history.push(Change::Opening, self.saved_run());
        self.set_draft(Draft::new(&source.text, &source.fallback), DraftLink::Source, source.is_private);
        if let Some(open) = &self.draft {
            self.restore(&open.saved_run((at, None)));
        }
    }

    pub(super) fn resume_draft(&mut self) {
        let Some(open) = self.draft.as_ref().filter(|open| open.link == DraftLink::Suspended) else { return };
        let run = self.history.find_run(|run| run.draft.as_ref().is_some_and(|state| open.has_state(state)));
        let run = run.cloned().unwrap_or_else(|| open.saved_run((SANDBOX_START, None)));
        self.reopen(SavedRun { is_playing: false, ..run });
    }

    fn set_draft(&mut self, draft: Draft, link: DraftLink, is_private: bool) {
        self.last_draft_id += 1;
        let is_private = is_private || draft.analysis().is_sensitive;
        self.draft = Some(OpenDraft { id: self.last_draft_id, draft, link, is_private });
    }

    /// Unlinks the draft from the run, which is about to be replaced.
    pub(super) fn suspend_draft(&mut self) {
        if let Some(open) = &mut self.draft {
            open.link = DraftLink::Suspended;
        }
    }

    /// Returns `run` with the latest text of its draft, if that draft is open and has been edited since.
    pub(super) fn with_latest_text(&self, run: SavedRun) -> SavedRun {
        match (&self.draft, &run.draft) {
            (Some(open), Some(saved)) if open.id == saved.id && !open.has_state(saved) => open.saved_run(run.moment),
            _ => run,
        }
    }

    /// Restores the draft of the run that has just been loaded.
    pub(super) fn restore_draft(&mut self, state: &DraftState) {
        let DraftState { id, is_source, is_private, .. } = *state;
        let draft = Draft::new(&state.text, self.player().scenario());
        let link = if is_source { DraftLink::Source } else { DraftLink::View };
        self.last_draft_id = self.last_draft_id.max(id);
        self.draft = Some(OpenDraft { id, draft, link, is_private });
    }

    /// Refuses a change from the controls if the draft cannot run, because no line can then be generated.
    pub(super) fn check_draft(&self) -> Result<(), LocalizedText> {
        let is_invalid = self.linked_draft().is_some_and(|open| open.draft.analysis().scenario.is_none());
        if is_invalid { Err(phrase::EditorRefused.into()) } else { Ok(()) }
    }

    /// Changes the text, if a draft is linked.
    pub(super) fn edit_draft(&mut self, edit: impl FnOnce(&mut Draft)) {
        if let Some(open) = &mut self.draft
            && open.link != DraftLink::Suspended
        {
            edit(&mut open.draft);
            open.is_private |= open.draft.analysis().is_sensitive;
            open.link = DraftLink::Source;
            self.pauses_at_notes = false;
            self.src = None;
        }
    }

    pub(super) fn type_text(&mut self, text: String) {
        let Some(open) = self.linked_draft() else { return };
        if open.draft.text() == text {
            return;
        }

        let continues_typing = self.history.last().is_some_and(|entry| {
            entry.change == Change::Typing && entry.run.draft.as_ref().is_some_and(|draft| draft.id == open.id)
        });
        if !continues_typing {
            self.history.push(Change::Typing, self.saved_run());
        }
        self.edit_draft(|draft| draft.set_text(text));
        self.load_from_draft();
    }

    /// Writes the settings of `scenario` into the text.
    pub(super) fn write_settings(&mut self, scenario: &Scenario) -> Result<(), LocalizedText> {
        self.check_draft()?;
        self.history.push(Change::Settings, self.saved_run());
        self.edit_draft(|draft| draft.set_settings(scenario));
        self.load_from_draft();
        Ok(())
    }

    pub(super) fn toggle_overlay(&mut self, overlay: Overlay) -> Result<(), LocalizedText> {
        let Some(open) = self.linked_draft() else {
            self.playback.player_mut().toggle_overlay(overlay);
            // Links and saved runs include the overlays.
            self.playback.count_edit();
            return Ok(());
        };

        self.check_draft()?;
        let scenario = Scenario { overlays: open.draft.run().overlays.toggled(overlay), ..open.draft.run().clone() };
        self.history.push(Change::Settings, self.saved_run());
        self.edit_draft(|draft| draft.set_settings(&scenario));

        // The player needs no new run for this.
        self.playback.player_mut().set_overlays(scenario.overlays);
        self.playback.count_edit();
        self.load_from_draft();
        Ok(())
    }
}
