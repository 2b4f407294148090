//! The monitor that the Code tab follows.

use monscope_core::mon::MonId;
use monscope_core::sim::EventId;

use super::{Change, PageHandle, RunHandle};

pub const CODE_TAB: &str = "code";

#[derive(Clone, Copy, PartialEq)]
pub struct Followed {
    pub mon: MonId,
    /// A decision that was selected, and the run's position at that moment.
    selection: Option<(EventId, (u32, u32))>,
}

impl Followed {
    pub const fn monitor(mon: MonId) -> Self {
        Self { mon, selection: None }
    }

    /// Selects the decision that an event belongs to, if there is one.
    pub fn event(run: &RunHandle, event: EventId) -> Option<Self> {
        let decision = run.with_player(|player| player.decision_of(event).copied())?;
        Some(Self { mon: decision.mon?, selection: Some((decision.id, position(run))) })
    }

    /// Returns the selected decision, unless the run has moved on.
    pub fn decision(self, run: &RunHandle) -> Option<EventId> {
        self.selection.filter(|(_, selected_at)| *selected_at == position(run)).map(|(event, _)| event)
    }
}

fn position(run: &RunHandle) -> (u32, u32) {
    (run.revision().history, run.with_player(|player| player.world().last_event()))
}

impl PageHandle {
    /// Makes the Code tab show the decision that `event` belongs to. Move the clock first.
    pub fn select_decision(&self, event: EventId) {
        if let Some(followed) = Followed::event(&self.run, event) {
            self.dispatch(Change::Follow(followed));
        }
    }

    /// Selects an event in all panels.
    pub fn select_event(&self, event: Option<EventId>) {
        self.dispatch(Change::SelectEvent(event));
        event.into_iter().for_each(|event| self.select_decision(event));
    }
}
