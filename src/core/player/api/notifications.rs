//! The notifications that the custom element dispatches as DOM events while a run plays.

use serde::Serialize;

use super::calls::Stretch;
use super::snapshot::{EventView, ViolationView};
use crate::player::Player;
use crate::sim::{Event, EventKind, Property};

/// The payload of a DOM event that the element dispatches.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum News {
    Events { events: Vec<EventView> },
    Victory { at_ms: f64, epoch: Option<u32>, leader: Option<u8>, leader_mon: Option<u8>, quorum: Vec<u8> },
    Violation(ViolationView),
}

impl News {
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
    pub fn news(&self, id_range: Stretch) -> Vec<News> {
        let events = self.known_between(id_range.0, id_range.1);
        if events.is_empty() {
            return Vec::new();
        }
        let views = self.event_views(events);
        let to_notification = |(event, view): (&Event, &EventView)| match event.kind {
            EventKind::Victory => Some(News::Victory {
                at_ms: view.at_ms,
                epoch: view.epoch,
                leader: event.mon.and_then(|mon| self.world().monitor(mon).rank).map(|rank| rank.0),
                leader_mon: view.mon,
                quorum: view.quorum.clone(),
            }),
            EventKind::Violation => {
                Some(News::Violation(self.violation_view(event.id, *Property::ALL.get(event.index as usize)?)))
            }
            _ => None,
        };
        let notifications: Vec<News> = events.iter().zip(&views).filter_map(to_notification).collect();
        std::iter::once(News::Events { events: views }).chain(notifications).collect()
    }
}
