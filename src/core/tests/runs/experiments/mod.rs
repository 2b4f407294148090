//! Comparisons, sweeps and searches. Their results are checked against a full `Player`.

mod caveats;
mod compare;
mod conditions;
mod recovery;
mod search;
mod sweep;

use monscope_core::player::ExpectationStatus;
use monscope_core::{Player, Scenario, Time, parse_scenario};

fn scenario(text: &str) -> Scenario {
    parse_scenario(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn seconds(seconds: u64) -> Time {
    Time::from_ms(seconds * 1_000)
}

/// Replays the scenario from its printed text, as if a user had saved and reopened it.
fn replay(saved: &Scenario, until: Time) -> Player {
    let mut player = Player::new(scenario(&saved.to_text()));
    player.advance_to(until);
    player
}

fn meets_expectations(scenario: &Scenario) -> bool {
    assert!(!scenario.expects.is_empty());
    replay(scenario, scenario.default_end())
        .expectations()
        .rows()
        .iter()
        .all(|(_, met)| *met == ExpectationStatus::Passed)
}
