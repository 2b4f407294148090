//! A run begun anew with other settings: the same story, as far as it still holds.

use super::{Met, Player};
use crate::scenario::settings::{Left, Settings};
use crate::scenario::{Action, By, Scenario, Scripted};

/// How many events are played to see whether the story still holds; the longest of the gallery has a tenth of them.
const EVENTS_MOST: u32 = 200_000;

#[doc(hidden)]
impl Player {
    pub fn by_hand(&self) -> usize {
        self.script().iter().filter(is_by_hand).count()
    }

    /// The scenario that begins this run anew with these settings, with what people did in it or without, and what had
    /// to be left out. What the author tells stays as long as all that the author expects still comes true. `None`:
    /// something is wrong with the settings.
    pub fn again(&self, settings: &Settings, with_deeds: bool) -> Option<(Scenario, Left)> {
        let (mut scenario, mut left) = settings.apply(&self.begun_anew(with_deeds))?;
        if !story_holds(&scenario) {
            left.story |= scenario.forget_story();
        }
        Some((scenario, left))
    }

    /// The scenario of this run, with what people did in it or without.
    pub fn begun_anew(&self, with_deeds: bool) -> Scenario {
        let boots = |deed: &&Scripted| is_by_hand(deed) && matches!(deed.action, Action::Boot(_));
        if with_deeds && self.script().iter().any(|deed| boots(&deed)) {
            // Everybody boots where the script boots nobody: it has to say so now.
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

/// Does all that the author expects come true? What is expected of a run in which nobody steps in is no question where
/// somebody does.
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
