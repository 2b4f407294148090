//! Chooses the playback start time of a run that is derived from another run, or from logs.

use super::settle::SettlingRun;
use super::simulation::Simulation;
use crate::mon::{Span, Time};
use crate::player::lead_in::LeadIn;
use crate::scenario::Scenario;

/// The time at which Sandbox opens, chosen to be after its first election.
pub const SANDBOX_START: Time = Time::from_ms(9_000);

/// The time between the start of playback and the run's first action.
const LEAD_IN: Span = Span::from_secs(1);

/// The cluster that Sandbox starts with.
pub fn sandbox_scenario() -> Scenario {
    let mut scenario = Scenario::of(5);
    scenario.use_sandbox_title();
    scenario
}

/// Returns the time at which playback starts: after the initial election, unless the scenario is a lesson or a story
/// about starting up.
pub fn opening_time(scenario: &Scenario) -> Time {
    if !scenario.questions.is_empty() {
        return Time::ZERO;
    }
    if !scenario.notes.is_empty() {
        return LeadIn::for_scenario(scenario).map_or(Time::ZERO, |lead_in| lead_in.start);
    }
    if let Some(first_action) = scenario.timeline().iter().find(|entry| entry.at > Time::ZERO) {
        return first_action.at - LEAD_IN;
    }

    let run = SettlingRun::new(Simulation::from_scenario(scenario)).finish();
    let elected_at = if run.stable_quorum().is_some() { run.quorum_changed_at } else { Time::ZERO };
    elected_at.round_up(Span::SECOND).max(SANDBOX_START)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::scenario::parse;

    #[test]
    fn a_cluster_without_actions_opens_like_sandbox() {
        for monitor_count in [1, 2, 5, 9] {
            assert_eq!(opening_time(&Scenario::of(monitor_count)), SANDBOX_START, "{monitor_count} monitors");
        }
    }

    #[test]
    fn a_slow_cluster_opens_after_its_first_election() {
        let scenario = parse("monitors 3\noption mon_election_timeout 20\nat 0s boot a b").expect("a scenario");
        let mut player = Player::new(scenario.clone());
        player.advance_to(opening_time(&scenario));
        assert!(player.now() > SANDBOX_START && player.world().serving().is_some());
    }
}
