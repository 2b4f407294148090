//! Finds a monitor's decisions: the inputs that it handled, apart from routine lease and ping traffic.

use super::Player;
use super::history::seek::{MAX_SEARCH_EVENTS, MAX_SEARCH_SPAN};
use crate::mon::{Kind, MonId, Timer};
use crate::scenario::Scenario;
use crate::sim::{Event, EventId, EventKind, Trace};

fn is_decision(event: &Event, mon: MonId) -> bool {
    let is_routine = matches!(event.message, Some(Kind::Lease | Kind::LeaseAck | Kind::Ping))
        || matches!(event.timer, Some(Timer::LeaseRenew | Timer::Ping));
    event.mon == Some(mon) && event.kind.is_handled() && (!is_routine || event.state != event.state_before)
}

#[doc(hidden)]
impl Player {
    /// Returns the monitor's last decision up to the current position, if it is still in memory.
    pub fn latest_decision(&self, mon: MonId) -> Option<EventId> {
        self.events().iter().rfind(|event| is_decision(event, mon)).map(|event| event.id)
    }

    /// Returns the monitor's last decision before `event`, or by default before the current position. If a long run
    /// has discarded it, returns the monitor's last state change, because seeking there restores the events.
    pub fn decision_before(&self, mon: MonId, event: Option<EventId>) -> Option<Event> {
        let last_id = event.map_or(self.world.last_event(), |event| event.get() - 1);
        if let Some(decision) = self.known_between(0, last_id).iter().rfind(|event| is_decision(event, mon)) {
            return Some(*decision);
        }

        let last_discarded_id = last_id.min(self.trace.window_offset);
        let mut discarded_marks = self.known_marks().iter().filter(|mark| mark.id.get() <= last_discarded_id);
        discarded_marks.rfind(|mark| mark.kind == EventKind::State && mark.mon == Some(mon)).copied()
    }

    /// Returns the monitor's first decision after `event`, or by default after the current position.
    pub fn decision_after(&self, mon: MonId, event: Option<EventId>) -> Option<Event> {
        let is_next = |other: &Event| event.is_none_or(|id| other.id > id) && is_decision(other, mon);
        if let Some(event) = event {
            let played = self.known_between(event.get(), self.world.last_event());
            if let Some(decision) = played.iter().find(|other| is_next(other)) {
                return Some(*decision);
            }
        }
        self.find_ahead(is_next)
    }

    /// Returns the handled input that an event belongs to: the one that an action led to, or that sent a message.
    pub fn decision_of(&self, id: EventId) -> Option<&Event> {
        let event = self.known_event(id)?;
        if event.kind.is_handled() {
            return Some(event);
        }
        if event.kind != EventKind::User {
            return self.decision_of(event.cause?);
        }

        let mut simultaneous = self.known_between(id.get(), u32::MAX).iter().take_while(|it| it.at == event.at);
        simultaneous.find(|effect| effect.kind.is_handled() && effect.cause == Some(id))
    }

    /// Searches a copy of the run for the next matching event. Gives up at an unanswered question, after ten minutes,
    /// or sooner in a busy run.
    pub fn find_ahead(&self, mut predicate: impl FnMut(&Event) -> bool) -> Option<Event> {
        let deadline = self.now() + MAX_SEARCH_SPAN;
        let deadline = self.question_time().map_or(deadline, |question_at| question_at.min(deadline));

        let mut copy = Self::without_history(Scenario::of(0), self.world.clone(), self.timeline.clone());
        copy.trace = Trace::default();
        for _ in 0..MAX_SEARCH_EVENTS {
            if copy.next_at().is_none_or(|at| at > deadline) {
                return None;
            }
            copy.step_without_history();
            if let Some(event) = copy.trace.events().iter().find(|event| predicate(event)) {
                return Some(*event);
            }
        }
        None
    }
}
