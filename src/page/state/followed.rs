//! The monitor that the Code tab follows.

use monscope_core::mon::MonId;
use monscope_core::sim::EventId;

use super::{Change, PageHandle, RunHandle};

pub(crate) const CODE_TAB: &str = "code";

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Followed {
    pub mon: MonId,
    selection: Option<Selection>,
}

/// A decision that was selected, and the run's position at that moment.
#[derive(Clone, Copy, PartialEq)]
struct Selection {
    decision: EventId,
    position: RunPosition,
}

/// Changes whenever the run is edited or reaches another event.
#[derive(Clone, Copy, PartialEq)]
struct RunPosition {
    history_revision: u32,
    last_event: u32,
}

impl Followed {
    pub(crate) const fn monitor(mon: MonId) -> Self {
        Self { mon, selection: None }
    }

    /// Selects the decision that an event belongs to, if there is one.
    pub(crate) fn event(run: &RunHandle, event: EventId) -> Option<Self> {
        let decision = run.with_player(|player| player.decision_of(event).copied())?;
        let mon = decision.mon?;
        let selection = Selection { decision: decision.id, position: position(run) };
        Some(Self { mon, selection: Some(selection) })
    }

    /// Returns the selected decision, unless the run has moved on.
    pub(crate) fn decision(self, run: &RunHandle) -> Option<EventId> {
        let selection = self.selection?;
        (selection.position == position(run)).then_some(selection.decision)
    }
}

fn position(run: &RunHandle) -> RunPosition {
    let last_event = run.with_player(|player| player.world().last_event());
    RunPosition { history_revision: run.revision().history, last_event }
}

impl PageHandle {
    /// Makes the Code tab show the decision that `event` belongs to. Move the clock first.
    pub(crate) fn select_decision(&self, event: EventId) {
        if let Some(followed) = Followed::event(&self.run, event) {
            self.dispatch(Change::Follow(followed));
        }
    }

    /// Selects an event in all panels.
    pub(crate) fn select_event(&self, event: Option<EventId>) {
        self.dispatch(Change::SelectEvent(event));
        if let Some(event) = event {
            self.select_decision(event);
        }
    }
}
