//! Returns to an earlier run: with Undo, with the browser's Back, or by opening it again.

use monscope_core::mon::MonId;
use monscope_view::session::{self, Command, SavedRun};
use monscope_view::wording::action_text::{ActionForm, describe_action};
use monscope_view::wording::caption::title;

use super::{Change, EDITOR_TAB, PageHandle};
use crate::phrase;

impl PageHandle {
    /// Returns the change that Undo would take back.
    pub(crate) fn last_change(&self) -> Option<session::Change> {
        self.run.with_session(|session| Some(session.history().last()?.change.clone()))
    }

    /// Describes what Undo would do, if anything.
    pub(crate) fn undo_description(&self) -> Option<String> {
        let lang = self.lang;
        self.run.with_session(|session| {
            let session::Entry { change, run } = session.history().last()?;
            let monitors = &run.scenario.monitors;
            let name_of = |id: &MonId| monitors.get(id.index()).map_or("?", |mon| mon.name.as_str());
            Some(match change {
                session::Change::Action(action) => describe_action(action, &name_of, ActionForm::Command, lang),
                session::Change::Settings => lang.owned(phrase::UndoSettings),
                session::Change::Typing => lang.owned(phrase::UndoTyping),
                session::Change::Restart => lang.owned(phrase::UndoStoryRestart),
                session::Change::Opening => phrase::BackTo.with("title", title(&run.scenario, lang)).text(lang),
            })
        })
    }

    pub(crate) fn undo(&self) {
        self.finish_typing();
        let Some(change) = self.last_change() else { return };
        let is_edit_by_controls =
            self.is_editing() && matches!(change, session::Change::Action(_) | session::Change::Settings);
        if is_edit_by_controls {
            self.edit(|run| run.send(Command::Undo));
        } else {
            self.return_to_run(Command::Undo);
        }
        self.deselect_future_event();
    }

    /// Opens the latest run in the history that matches. Returns whether there was one.
    pub(crate) fn reopen_latest(&self, predicate: impl Fn(&SavedRun) -> bool) -> bool {
        let run = self.run.with_session(|session| session.history().find_run(predicate).cloned());
        let Some(run) = run else { return false };
        self.return_to_run(Command::Reopen(Box::new(run)));
        true
    }

    /// Sends a command that restores an earlier run, and resets what was selected in the current one.
    pub(crate) fn return_to_run(&self, command: Command) {
        self.finish_typing();
        let run = self.run.first();
        let load_count = run.revision().loads;
        let old_draft_id = self.draft_id();
        let was_in_editor = self.tab == EDITOR_TAB;
        let is_undo = matches!(command, Command::Undo);

        run.send(command);
        self.find_restored_draft();
        if is_undo {
            self.save_unsaved_source();
        }
        if run.revision().loads == load_count {
            return;
        }

        if old_draft_id.is_some() && self.draft_id() == old_draft_id {
            self.dispatch(Change::DraftApplied { has_same_monitors: false });
            return;
        }
        self.dispatch(Change::RunLoaded);
        if self.is_editing() && (is_undo || was_in_editor) {
            self.dispatch(Change::Tab(EDITOR_TAB));
        }
    }
}
