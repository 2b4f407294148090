//! Restarts a run with different settings, keeping its story if that is still accurate.

use super::{Met, Player};
use crate::scenario::settings::{Left, Settings};
use crate::scenario::{Action, By, Scenario, Scripted};

/// The maximum events simulated to validate a story. The longest built-in scenario needs a tenth of this.
const EVENTS_MOST: u32 = 200_000;

#[doc(hidden)]
impl Player {
    pub fn by_hand(&self) -> usize {
        self.script().iter().filter(is_by_hand).count()
    }

    /// Returns a scenario that restarts this run with new settings, and a summary of the parts that had to be removed.
    /// The story is kept only if its expectations still hold. Returns `None` if the settings are invalid.
    pub fn again(&self, settings: &Settings, with_deeds: bool) -> Option<(Scenario, Left)> {
        let (mut scenario, mut left) = settings.apply(&self.begun_anew(with_deeds))?;
        if !story_holds(&scenario) {
            left.story |= scenario.forget_story();
        }
        Some((scenario, left))
    }

    /// Returns this run's scenario, with or without the user's actions.
    pub fn begun_anew(&self, with_deeds: bool) -> Scenario {
        let boots = |deed: &&Scripted| is_by_hand(deed) && matches!(deed.action, Action::Boot(_));
        if with_deeds && self.script().iter().any(|deed| boots(&deed)) {
            // A `boot` action disables the implicit boot of all monitors, so write out the full script.
            return self.document();
        }
        let mut scenario = self.scenario.clone();
        scenario.script.retain(|one| one.by == By::Author);
        if with_deeds {
            scenario.script.extend(self.script().iter().filter(is_by_hand).cloned());
            scenario.script.sort_by_cached_key(|one| one.at.0);
        }
        scenario
    }
}

fn is_by_hand(one: &&Scripted) -> bool {
    one.by == By::User
}

/// Returns whether no expectation of the story fails. Those that user actions void do not count.
fn story_holds(scenario: &Scenario) -> bool {
    if scenario.notes.is_empty() && scenario.asks.is_empty() {
        return true;
    }
    let Some(last) = scenario.expects.iter().map(|expect| expect.when.time()).max() else {
        return true;
    };
    let mut player = Player::new(scenario.clone());
    while player.next_at().is_some_and(|at| at <= last) {
        player.go_on();
        if player.world.last_event() > EVENTS_MOST {
            return false;
        }
    }
    player.advance_to(last);
    player.score().rows().iter().all(|(_, met)| *met != Met::No)
}
