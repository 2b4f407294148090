//! Keeps pings out of a recording, unless they can be seen. A modern cluster sends hundreds each second, and most
//! arrive within milliseconds.

use monscope_core::mon::{Kind, Span, Time, Timer};
use monscope_core::player::Player;
use monscope_core::sim::Event;

use crate::stage::scene::FlightScene;

/// The longest delay before an animation shows what pings have changed, such as a score.
const MAX_PING_DELAY: Span = Span::from_ms(200);

/// The shortest flight of a ping that an animation shows.
const MIN_PING_FLIGHT: Span = Span::from_ms(300);

/// Plays all players to the next time at which an animation needs a frame, or to `limit`. Consecutive steps that handle
/// only pings share one frame.
pub(super) fn advance_to_next_frame(players: &mut [&mut Player], limit: Time) {
    let mut deadline = limit;
    while let Some(at) = players.iter().filter_map(|player| player.next_at()).min()
        && at <= deadline
    {
        let mut needs_frame = false;
        for player in &mut *players {
            needs_frame |= play_step(player, at);
        }
        if needs_frame {
            return;
        }
        deadline = deadline.min(at + MAX_PING_DELAY);
    }

    for player in players {
        player.advance_to(deadline);
    }
}

/// Plays to `at`, and returns whether anything other than a ping happened then.
fn play_step(player: &mut Player, at: Time) -> bool {
    let has_step = player.next_at() == Some(at);
    let previous_event = player.world().last_event();
    player.advance_to(at);

    // A step without events opens a connection, which releases the messages that were waiting for it.
    let events = player.known_between(previous_event, player.world().last_event());
    has_step && (events.is_empty() || !events.iter().all(is_ping_event))
}

fn is_ping_event(event: &Event) -> bool {
    event.message == Some(Kind::Ping) || event.timer == Some(Timer::Ping)
}

pub(super) fn is_brief_ping(flight: &FlightScene) -> bool {
    flight.kind == Kind::Ping && flight.due.is_some_and(|due| due.since(flight.sent) < MIN_PING_FLIGHT)
}
