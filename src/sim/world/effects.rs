//! Applies a monitor's effects: messages, timers, writes and process exits.

use monscope_mon::effect::Effect;
use monscope_mon::message::{Body, Message};
use monscope_mon::{Addr, Kind, MonId, State, Timer};

use super::ArmedTimer;
use super::record::compact_path;
use super::sync_attempts::SyncAttempts;
use crate::network::{Flight, SessionEnd};
use crate::timeout_cause::{LostMessage, MessageClass};
use crate::{Event, EventId, EventKind, Loss, Payload, Session, Task, Trace, World};

impl World {
    pub(super) fn apply_effect(&mut self, mon: MonId, effect: Effect, cause: EventId, trace: &mut Trace) {
        let mon_index = mon.index();
        match effect {
            Effect::Send { to, body } => self.send(mon, to, body, cause, trace),
            Effect::Arm(timer, duration) => {
                let armed_timer = self.new_armed_timer(cause);
                self.processes[mon_index].timers[timer as usize] = Some(armed_timer);
                self.queue.push(self.now + duration, Task::Timer { mon, timer, token: armed_timer.token });
            }
            Effect::Cancel(timer) => self.processes[mon_index].timers[timer as usize] = None,
            // Nothing to do: the monitor has already updated its store, and the write takes no simulated time.
            Effect::Persist(_) => {}
            Effect::QueueWrite => {
                let pending_write = self.new_armed_timer(cause);
                self.processes[mon_index].pending_write = Some(pending_write);
                self.queue.push(self.now, Task::Write { mon, token: pending_write.token });
            }
            // Only the invariant checker uses this effect.
            Effect::Committed { .. } => {}
            Effect::SetSenderRank(rank) => self.processes[mon_index].source_rank = rank,
            Effect::DropSessions => self.drop_sessions(mon, SessionEnd::Dropped, Loss::SessionDropped, cause, trace),
            Effect::Victory { epoch, quorum } => {
                self.victory_count += 1;
                let payload = Payload::WinnerRank(self.process(mon).source_rank.unwrap_or_default());
                let draft_event = Event {
                    cause: Some(cause),
                    epoch,
                    quorum,
                    payload,
                    ..self.draft_event(EventKind::Victory, Some(mon))
                };
                let victory_event = self.record(draft_event, trace);
                self.start_timechecks(mon, victory_event, trace);
            }
            Effect::Exit | Effect::Respawn => {
                let draft_event = Event { cause: Some(cause), ..self.draft_event(EventKind::Exit, Some(mon)) };
                let exit_event = self.record(draft_event, trace);
                self.end_process(mon, SessionEnd::Closed, exit_event, trace);
                if matches!(effect, Effect::Respawn) {
                    self.boot(&[mon], exit_event, trace);
                }
            }
            Effect::Abort(branch) => {
                let path = compact_path(std::iter::once(branch));
                let draft_event = Event { cause: Some(cause), path, ..self.draft_event(EventKind::Abort, Some(mon)) };
                let exit_event = self.record(draft_event, trace);
                self.end_process(mon, SessionEnd::Broken, exit_event, trace);
            }
        }
    }

    fn new_armed_timer(&mut self, cause: EventId) -> ArmedTimer {
        ArmedTimer { token: self.new_token(), armed_by: cause, armed_at: self.now }
    }

    /// Returns a fresh id for a queue entry. The entry is skipped if its owner no longer stores that id.
    pub(super) const fn new_token(&mut self) -> u32 {
        self.next_token = self.next_token.wrapping_add(1);
        self.next_token
    }

    fn send(&mut self, mon: MonId, to: Addr, body: Body, cause: EventId, trace: &mut Trace) {
        // Ignore messages to an address on which no monitor listens.
        let Some(receiver) = self.owner(to) else {
            return;
        };

        let monitor = &self.monitors[mon.index()];
        let message = Message {
            // Use the rank from when the message was produced. `monitor.rank` may have changed since, in a bootstrap.
            source: self.processes[mon.index()].source_rank,
            capable: self.processes[mon.index()].capable,
            ..monitor.message(body)
        };
        let draft_event =
            Event { cause: Some(cause), ..self.draft_message_event(&message.body, EventKind::Send, mon, receiver) };
        let send_id = self.record(draft_event, trace);

        // With messenger sessions, the network decides even if the peer is down: it may hold the message for later.
        let immediate_loss = if self.process(receiver).up || self.wire.session() == Session::Messenger {
            self.wire.send(self.now, send_id, receiver, message, &mut self.queue)
        } else {
            Some((Loss::PeerDown, None))
        };

        if let Some((loss_reason, mut loss_cause)) = immediate_loss {
            // The network does not know which event ended the receiver's process.
            if loss_cause.is_none() && matches!(loss_reason, Loss::PeerDown | Loss::StaleSession) {
                loss_cause = self.process(receiver).ended_by;
            }
            self.record_loss(&draft_event, send_id, loss_reason, loss_cause, trace);
        } else if let Some(flight) = self.wire.evict_overflow(mon, receiver) {
            // A link can hold messages without being cut. The new message is then the cause, as it displaced this one.
            let loss_cause = self.wire.link(mon, receiver).cut_by.unwrap_or(send_id);
            self.record_lost_message(&flight, Loss::Cut, loss_cause, trace);
        }
    }

    /// Records the loss of a message, given its send event and that event's id.
    fn record_loss(
        &mut self,
        send_event: &Event,
        send_id: EventId,
        loss_reason: Loss,
        cause: Option<EventId>,
        trace: &mut Trace,
    ) {
        let draft_event = Event {
            kind: EventKind::Drop,
            at: self.now,
            cause: Some(send_id),
            related: cause,
            loss: Some(loss_reason),
            ..*send_event
        };
        let event = self.record(draft_event, trace);
        self.checker.record_disruption(event);

        // Skip pings, because no timer waits for one, so their loss cannot explain a timeout.
        if let (Some(from), Some(to), Some(kind)) = (send_event.mon, send_event.peer, send_event.message)
            && kind != Kind::Ping
        {
            self.recent_losses.record(LostMessage { event, from, to, class: MessageClass::from_kind(kind) });
        }
    }

    pub(super) fn record_discarded_message(&mut self, event: EventId, flight: &Flight) {
        let class = MessageClass::from_kind(flight.message.body.kind());
        self.recent_losses.record(LostMessage { event, from: flight.message.from, to: flight.to, class });
    }

    fn drop_sessions(
        &mut self,
        mon: MonId,
        disconnect_kind: SessionEnd,
        loss_reason: Loss,
        cause: EventId,
        trace: &mut Trace,
    ) {
        for flight in self.wire.end_sessions(self.now, mon, disconnect_kind) {
            self.record_lost_message(&flight, loss_reason, cause, trace);
        }
    }

    pub(crate) fn record_lost_message(
        &mut self,
        flight: &Flight,
        loss_reason: Loss,
        cause: EventId,
        trace: &mut Trace,
    ) {
        let send_event =
            self.draft_message_event(&flight.message.body, EventKind::Drop, flight.message.from, flight.to);
        self.record_loss(&send_event, flight.sent_by, loss_reason, Some(cause), trace);
    }

    /// Ends a process, discarding its memory and sessions but keeping its store.
    pub(crate) fn end_process(&mut self, mon: MonId, disconnect_kind: SessionEnd, cause: EventId, trace: &mut Trace) {
        // Draft the event first, so that it has the state and epoch from before the process ended.
        let draft_event = self.draft_event(EventKind::State, Some(mon));

        let process = &mut self.processes[mon.index()];
        process.up = false;
        process.paused_by = None;
        process.exited_by = None;
        process.since = self.now;
        process.ended_by = Some(cause);
        process.deferred_tasks.clear();
        process.source_rank = None;
        process.terminated_by = None;
        process.pending_write = None;
        process.syncs = SyncAttempts::default();
        process.timers = [None; Timer::ALL.len()];
        self.monitors[mon.index()].end();
        self.checker.process_ended(mon);

        self.record(Event { cause: Some(cause), state: State::Down, epoch: 0, active: false, ..draft_event }, trace);
        self.drop_sessions(mon, disconnect_kind, Loss::EndDied, cause, trace);
        self.update_leader();
    }
}
