//! Chooses the time of a run to show in a static image.

use std::cell::LazyCell;

use monscope_core::mon::{Kind, Time};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;

use super::{action_period, end_after};
use crate::stage::scene_of_player::gather;

/// Returns the time with the most election messages in flight. Searches the first election after an action, or the
/// startup if there is no action.
///
/// The time is halfway between two events, so that the messages are drawn apart from the monitors.
pub fn busiest(scenario: &Scenario) -> Time {
    let (search_start, last_action_at) = action_period(scenario);
    // The search usually stops long before the last action of a long run.
    let search_end = LazyCell::new(|| end_after(scenario, last_action_at));
    let mut player = Player::new(scenario.clone());
    player.advance_to(search_start);

    let mut max_in_flight = 0;
    let mut busiest_at = search_start;
    while let Some(next_at) = player.next_at()
        && (next_at <= last_action_at || next_at <= *search_end)
    {
        let now = player.now();
        if next_at > now {
            let has_election_ended = max_in_flight > 0 && player.world().serving().is_some();
            if has_election_ended {
                break;
            }

            let in_flight_count = count_election_messages(&player);
            if in_flight_count > max_in_flight {
                max_in_flight = in_flight_count;
                busiest_at = now.midpoint(next_at);
            }
        }
        player.advance_to(next_at);
    }
    busiest_at
}

/// Counts the election messages that an image shows.
fn count_election_messages(player: &Player) -> usize {
    const KINDS: [Kind; 4] = [Kind::Propose, Kind::Ack, Kind::Victory, Kind::Nak];

    // Most steps have none, and need no scene.
    let counts = player.world().wire().counts();
    if KINDS.iter().all(|kind| counts[*kind as usize] == 0) {
        return 0;
    }
    gather(player).flights.iter().filter(|flight| KINDS.contains(&flight.kind)).count()
}
