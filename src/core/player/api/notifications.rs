//! The notifications that the custom element dispatches as DOM events while a run plays.

use serde::Serialize;

use super::calls::EventIdRange;
use super::snapshot::{EventView, ViolationView};
use crate::player::Player;
use crate::sim::{Event, EventKind};

/// The payload of a DOM event that the element dispatches.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum Notification {
    Events { events: Vec<EventView> },
    Victory { at_ms: f64, epoch: Option<u32>, leader: Option<u8>, leader_mon: Option<u8>, quorum: Vec<u8> },
    Violation(ViolationView),
}

impl Notification {
    /// Returns the name of the DOM event.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Events { .. } => "monscope-events",
            Self::Victory { .. } => "monscope-victory",
            Self::Violation(_) => "monscope-violation",
        }
    }
}

#[doc(hidden)]
impl Player {
    /// Returns the notifications for the simulation events in `id_range`: one for the whole batch, then one per victory
    /// or violation. Skips events that are no longer in memory.
    pub fn notifications(&self, id_range: EventIdRange) -> Vec<Notification> {
        let (after_id, last_id) = id_range;
        let events = self.known_between(after_id, last_id);
        if events.is_empty() {
            return Vec::new();
        }

        let views = self.event_views(events);
        let mut notifications: Vec<Notification> =
            events.iter().zip(&views).filter_map(|(event, view)| self.notification_for(event, view)).collect();
        notifications.insert(0, Notification::Events { events: views });
        notifications
    }

    /// Returns the notification for a victory or a violation, or `None` for any other event.
    fn notification_for(&self, event: &Event, view: &EventView) -> Option<Notification> {
        match event.kind {
            EventKind::Victory => Some(Notification::Victory {
                at_ms: view.at_ms,
                epoch: view.epoch,
                leader: event.winner_rank().map(|rank| rank.0),
                leader_mon: view.mon,
                quorum: view.quorum.clone(),
            }),
            EventKind::Violation => {
                let property = event.violated_property()?;
                Some(Notification::Violation(self.violation_view(event.id, property)))
            }
            _ => None,
        }
    }
}
