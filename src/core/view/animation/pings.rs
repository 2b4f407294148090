//! Keeps pings out of a recording, unless they can be seen. A modern cluster sends hundreds each second, and most
//! arrive within milliseconds.

use crate::mon::{Kind, Span, Time, Timer};
use crate::player::Player;
use crate::sim::Event;
use crate::view::stage::scene::FlightScene;

/// The longest delay before an animation shows what pings have changed, such as a score.
const MAX_PING_DELAY: Span = Span::from_ms(200);

/// The shortest flight of a ping that an animation shows.
const MIN_PING_FLIGHT: Span = Span::from_ms(300);

/// Plays to the next time at which an animation needs a frame, or to `limit`. Consecutive steps that handle only pings
/// share one frame.
pub(super) fn advance_to_next_frame(player: &mut Player, limit: Time) {
    let mut deadline = limit;
    while let Some(at) = player.next_at()
        && at <= deadline
    {
        let previous_event = player.world().last_event();
        player.advance_to(at);

        // A step without events opens a connection, which releases the messages that were waiting for it.
        let events = player.known_between(previous_event, player.world().last_event());
        if events.is_empty() || !events.iter().all(is_ping_event) {
            return;
        }
        deadline = deadline.min(at + MAX_PING_DELAY);
    }
    player.advance_to(deadline);
}

fn is_ping_event(event: &Event) -> bool {
    event.message == Some(Kind::Ping) || event.timer == Some(Timer::Ping)
}

pub(super) fn is_brief_ping(flight: &FlightScene) -> bool {
    flight.kind == Kind::Ping && flight.due.is_some_and(|due| due.since(flight.sent) < MIN_PING_FLIGHT)
}
