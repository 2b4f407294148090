//! Restarts a run with different settings. The scenario's story (its notes and questions) is kept if it is still
//! accurate.

use super::{ExpectationStatus, Player};
use crate::scenario::settings::{DroppedParts, Settings};
use crate::scenario::{By, Scenario, Scripted};
use crate::sim::Action;

/// The maximum number of events to simulate when checking a story's expectations. The longest built-in scenario needs a
/// tenth of this.
const MAX_VALIDATION_EVENTS: u32 = 200_000;

#[doc(hidden)]
impl Player {
    /// Returns the number of actions that the user has applied.
    pub fn user_action_count(&self) -> usize {
        self.script().iter().filter(is_user_action).count()
    }

    /// Returns a scenario that restarts this run with new settings, and a summary of the parts that had to be removed.
    /// The story is kept only if the election rules are the same, and its expectations still hold. Returns `None` if
    /// the settings are invalid.
    pub fn rerun_with(&self, settings: &Settings, keep_user_actions: bool) -> Option<(Scenario, DroppedParts)> {
        let (mut scenario, mut removed_parts) = settings.apply(&self.rerun_scenario(keep_user_actions))?;

        let is_story_incomplete = keep_user_actions && self.takeover_time().is_some();
        // Notes also state the rules, which no expectation checks.
        let has_other_rules = scenario.rules_off != self.scenario.rules_off;
        if is_story_incomplete || has_other_rules || !is_story_valid(&scenario) {
            removed_parts.story |= scenario.remove_story();
        }
        if removed_parts.story && self.tells_built_in_story() {
            scenario.use_sandbox_title();
        }
        Some((scenario, removed_parts))
    }

    /// Returns this run's scenario, with or without the user's actions.
    pub fn rerun_scenario(&self, keep_user_actions: bool) -> Scenario {
        if keep_user_actions && self.takeover_time().is_some() {
            // Unlike the original scenario, the document omits the suspended actions.
            return self.document();
        }
        let is_user_boot = |entry: &Scripted| entry.by == By::User && matches!(entry.action, Action::Boot(_));
        if keep_user_actions && self.script().iter().any(is_user_boot) {
            // Return the full script, including the initial boot. That boot is implicit only in a script that boots no
            // initial member, so adding the user's `boot` alone could suppress it.
            return self.document();
        }

        let mut scenario = self.scenario.clone();
        scenario.script.retain(|entry| entry.by == By::Author);
        if keep_user_actions {
            scenario.script.extend(self.script().iter().filter(is_user_action).cloned());
            scenario.script.sort_by_cached_key(|entry| entry.at.as_micros());
        }
        scenario
    }
}

fn is_user_action(entry: &&Scripted) -> bool {
    entry.by == By::User
}

/// Returns whether none of the story's expectations fails. Expectations voided by user actions are ignored. A run that
/// is too long to check counts as a failure.
fn is_story_valid(scenario: &Scenario) -> bool {
    if scenario.notes.is_empty() && scenario.questions.is_empty() {
        return true;
    }
    let Some(last_deadline) = scenario.expects.iter().map(|expect| expect.when.time()).max() else {
        return true;
    };

    let mut player = Player::new(scenario.clone());
    while player.next_at().is_some_and(|at| at <= last_deadline) {
        player.process_next();
        if player.world.last_event() > MAX_VALIDATION_EVENTS {
            return false;
        }
    }
    player.advance_to(last_deadline);
    player.expectations().rows().iter().all(|(_, status)| *status != ExpectationStatus::Failed)
}
