//! Decides whether the run follows its scenario's `hide` lines.

use monscope_core::player::Player;

use super::{RunHandle, RunState};

/// When the `hide` lines apply.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum HideScope {
    /// Only while the reader follows a story or lesson, because the page's other mode is Sandbox.
    Story,
    /// Until the reader acts.
    UntilAction,
    /// Always, as in a figure and in the editor.
    #[default]
    Always,
}

impl RunHandle {
    pub(crate) fn set_hide_scope(&self, scope: HideScope) {
        if self.0.hide_scope.replace(scope) != scope {
            self.0.after_command();
        }
    }

    pub(crate) fn follows_hide_lines(&self) -> bool {
        let first_run = self.first();
        match first_run.0.hide_scope.get() {
            HideScope::Always => true,
            HideScope::UntilAction if !self.story().is_shown() => first_run.with_player(Player::user_action_count) == 0,
            HideScope::UntilAction | HideScope::Story => self.story().is_followed(),
        }
    }
}

impl RunState {
    /// Tells the players of both runs whether the `hide` lines apply now.
    pub(super) fn update_hiding(&self) {
        let Some(run) = self.weak_self.upgrade().map(RunHandle) else { return };
        let shows_all_details = !run.follows_hide_lines();
        self.for_each_run(|run| run.player.borrow_mut().set_shows_all_details(shows_all_details));
    }
}
