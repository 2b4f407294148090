//! Applies the user's actions, from the page's controls and from the JavaScript API.

use monscope_core::experiment::Comparison;
use monscope_core::player::Player;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::sim::Action;
use monscope_core::text::LocalizedText;

use super::{Change, SavedRun, Session};
use crate::editor::rounded_now;
use crate::playback::Side;

impl Session {
    /// Returns the comparison, if its second run is shown now.
    pub fn comparison(&self) -> Option<&Comparison> {
        // In Practice, the second run would show the answer.
        if self.playback.is_recorded() || self.practice.is_some() { None } else { self.playback.comparison() }
    }

    pub(super) fn apply(&mut self, side: Side, action: Action) -> Result<(), LocalizedText> {
        self.check_draft()?;
        self.playback.abort_seek();
        let before = self.saved_run();

        // The action's line gets a short time. That time is before the next event, so this is not a seek.
        if self.linked_draft().is_some() {
            let at = rounded_now(self.player());
            self.playback.player_mut().go_to_moment(at, None);
        }

        // The second run is derived from the first, so the action must have the first run's monitor ids.
        let action = match self.comparison() {
            Some(comparison) => comparison.for_both(self.player().now(), action, side == Side::Second)?,
            None => action,
        };
        if self.has_story() && !self.lesson.is_in_task() {
            self.playback.count_edit();
            self.playback.player_mut().take_over(action)?;
        } else {
            self.playback.apply(action)?;
        }

        self.finish_action(before);
        Ok(())
    }

    /// Unlike the page's controls, the API never puts a story on hold.
    pub(super) fn apply_from_api(&mut self, action: Action) -> Result<Answer, DocError> {
        if self.is_headless {
            return self.playback.answer(Call::Apply(action), &Player::document);
        }

        self.check_draft().map_err(|reason| DocError::new(Position::NOWHERE, reason))?;
        self.playback.finish_seek();
        let before = self.saved_run();
        let answer = self.playback.answer(Call::Apply(action), &Player::document)?;
        self.finish_action(before);
        Ok(answer)
    }

    fn finish_action(&mut self, before: SavedRun) {
        let Some(entry) = self.player().last_user_action().cloned() else { return };
        self.history.push(Change::Action(entry.action.clone()), before);
        self.edit_draft(|draft| draft.add_action(entry));

        // Show the effect of the first action in a story.
        if self.has_story() && self.player().user_action_count() == 1 {
            self.playback.set_playing(true);
        }
    }
}
