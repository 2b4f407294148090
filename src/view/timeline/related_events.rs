//! Finds the causes and effects of a selected event.

use monscope_core::mon::{Kind, Timer};
use monscope_core::player::Player;
use monscope_core::sim::{Event, EventId, EventKind};

/// The maximum number of later events searched for an event's effects.
const MAX_EFFECT_SEARCH_EVENTS: usize = 100_000;

/// The events causally related to one event: its chain of causes, and its direct and indirect effects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RelatedEvents {
    pub members: Vec<EventId>,
}

impl RelatedEvents {
    /// Collects an event's causes and effects from the retained trace. The search for effects stops at periodic
    /// messages and at all timers except the election timer, because it would otherwise reach nearly every later event.
    pub fn of(player: &Player, id: EventId) -> Self {
        let event_by_id = |id: EventId| player.known_event(id);
        let mut members = Vec::new();
        let mut next_cause = Some(id);
        while let Some(event) = next_cause.and_then(event_by_id) {
            members.push(event.id);
            // Follow only earlier events, which guarantees that the loop ends.
            next_cause = event.cause.filter(|cause| *cause < event.id);
        }
        members.reverse();

        for event in player.known_between(id.get(), u32::MAX).iter().take(MAX_EFFECT_SEARCH_EVENTS) {
            // Require `cause >= id`, because `members` also holds the event's causes, whose other effects are
            // unrelated.
            let is_descendant = |cause: &EventId| *cause >= id && members.binary_search(cause).is_ok();
            if is_traceable_effect(event) && event.cause.as_ref().is_some_and(is_descendant) {
                members.push(event.id);
            }
        }
        Self { members }
    }

    pub fn contains(&self, id: EventId) -> bool {
        self.members.binary_search(&id).is_ok()
    }
}

/// Whether the search for effects includes this event and continues through it.
fn is_traceable_effect(event: &Event) -> bool {
    match event.kind {
        EventKind::Timer => event.timer == Some(Timer::Election),
        EventKind::Send | EventKind::Deliver | EventKind::Drop => {
            !matches!(event.message, Some(Kind::Lease | Kind::LeaseAck | Kind::Ping))
        }
        _ => true,
    }
}
