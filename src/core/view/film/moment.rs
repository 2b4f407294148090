//! Chooses the time of a run to show in a static image.

use crate::mon::{Kind, Span, Time};
use crate::player::Player;
use crate::scenario::{Action, Scenario};
use crate::view::gather;

/// How long to keep searching after the script's last action.
const AFTERWARDS: Span = Span::from_secs(30);

/// Returns the time with the most messages in flight during the first election after an action, or during startup if
/// there is no action. The time is halfway between two events, so that the messages are spread out.
pub fn busiest(scenario: &Scenario) -> Time {
    let deeds = || {
        let starts = |action: &Action| matches!(action, Action::Boot(_));
        scenario.script.iter().filter(move |deed| !starts(&deed.action))
    };
    let from = deeds().map(|deed| deed.at).min().unwrap_or(Time::ZERO);
    let until = deeds().map(|deed| deed.at).max().unwrap_or(Time::ZERO) + AFTERWARDS;
    let mut player = Player::new(scenario.clone());
    player.advance_to(from);
    let (mut most, mut moment) = (0, from);
    while let Some(next) = player.next_at().filter(|next| *next <= until) {
        let now = player.now();
        if next > now {
            let scene = gather(&player);
            if most > 0 && scene.leader.is_some() {
                break;
            }
            let flying = scene.flights.iter().filter(|flight| of_an_election(flight.kind)).count();
            if flying > most {
                (most, moment) = (flying, now + Span(next.since(now).0 / 2));
            }
        }
        player.advance_to(next);
    }
    moment
}

const fn of_an_election(kind: Kind) -> bool {
    matches!(kind, Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak)
}
