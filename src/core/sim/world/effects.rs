//! Applies a monitor's effects: messages, timers, writes and process exits.

use super::Arming;
use super::record::short_path;
use crate::mon::effect::Effect;
use crate::mon::message::{Body, Message};
use crate::mon::{Addr, Kind, MonId, State, Timer};
use crate::sim::network::{End, Flight};
use crate::sim::timeout_cause::{Class, Lost};
use crate::sim::{Due, Event, EventId, EventKind, Loss, Session, Trace, World};

impl World {
    pub(super) fn carry_out(&mut self, mon: MonId, effect: Effect, cause: EventId, trace: &mut Trace) {
        let i = mon.index();
        match effect {
            Effect::Send { to, body } => self.send(mon, to, body, cause, trace),
            Effect::Arm(timer, length) => {
                let arming = self.arm(cause);
                self.processes[i].timers[timer as usize] = Some(arming);
                self.queue.push(self.now + length, Due::Timer { mon, timer, token: arming.token });
            }
            Effect::Cancel(timer) => self.processes[i].timers[timer as usize] = None,
            // The monitor has already updated its store, and the write takes no virtual time.
            Effect::Persist(_) => {}
            Effect::QueueWrite => {
                let arming = self.arm(cause);
                self.processes[i].write = Some(arming);
                self.queue.push(self.now, Due::Write { mon, token: arming.token });
            }
            // Only the invariant checker uses this effect.
            Effect::Committed { .. } => {}
            Effect::SpeakAs(rank) => self.processes[i].rank = rank,
            Effect::DropSessions => self.drop_sessions(mon, End::Dropped, Loss::SessionDropped, cause, trace),
            Effect::Victory { epoch, quorum } => {
                self.victories += 1;
                let draft = self.draft(EventKind::Victory, Some(mon));
                let victory = self.record(Event { cause: Some(cause), epoch, quorum, ..draft }, trace);
                self.start_timechecks(mon, victory, trace);
            }
            Effect::Exit | Effect::StartAgain => {
                let ended = self.record(Event { cause: Some(cause), ..self.draft(EventKind::Exit, Some(mon)) }, trace);
                self.end_process(mon, End::Closed, ended, trace);
                if matches!(effect, Effect::StartAgain) {
                    self.boot(&[mon], ended, trace);
                }
            }
            Effect::Abort(branch) => {
                let path = short_path(std::iter::once(branch));
                let draft = Event { cause: Some(cause), path, ..self.draft(EventKind::Abort, Some(mon)) };
                let ended = self.record(draft, trace);
                self.end_process(mon, End::Broken, ended, trace);
            }
        }
    }

    fn arm(&mut self, by: EventId) -> Arming {
        Arming { token: self.new_token(), by, at: self.now }
    }

    pub(super) const fn new_token(&mut self) -> u32 {
        self.next_token = self.next_token.wrapping_add(1);
        self.next_token
    }

    fn send(&mut self, mon: MonId, to: Addr, body: Body, cause: EventId, trace: &mut Trace) {
        // Ignore messages to an address on which no monitor listens.
        let Some(receiver) = self.owner(to) else {
            return;
        };
        let m = &self.monitors[mon.index()];
        let message = Message {
            from: mon,
            // Not `monitor.rank`, which differs if the monitor bootstrapped after producing this effect.
            source: self.processes[mon.index()].rank,
            addr: m.addr,
            con_features: m.supported.con,
            from_monitor: true,
            capable: self.processes[mon.index()].capable,
            body,
        };
        let draft = Event { cause: Some(cause), ..self.draft_about(&message.body, EventKind::Send, mon, receiver) };
        let sent = self.record(draft, trace);
        let process = &self.processes[receiver.index()];
        let (up, ended_by) = (process.up, process.ended_by);
        let lost = if up || self.wire.session() == Session::Messenger {
            self.wire.send(self.now, sent, receiver, message, &mut self.queue)
        } else {
            Some((Loss::PeerDown, None))
        };
        if let Some((loss, because)) = lost {
            let because = because.or(ended_by.filter(|_| matches!(loss, Loss::PeerDown | Loss::StaleSession)));
            self.lose(&draft, sent, loss, because, trace);
        } else if let Some(flight) = self.wire.crowded_out(mon, receiver) {
            self.lose_flight(&flight, Loss::Cut, self.wire.link(mon, receiver).cut_by.unwrap_or(sent), trace);
        }
    }

    /// Records the loss of a message, given its send event and that event's id.
    fn lose(&mut self, send: &Event, sent: EventId, loss: Loss, because: Option<EventId>, trace: &mut Trace) {
        let draft = Event {
            kind: EventKind::Drop,
            at: self.now,
            cause: Some(sent),
            missing: because,
            loss: Some(loss),
            ..*send
        };
        let event = self.record(draft, trace);
        self.checker.disturbed(event);
        if let (Some(from), Some(to), Some(kind)) = (send.mon, send.peer, send.message)
            && kind != Kind::Ping
        {
            self.losses.note(Lost { event, from, to, class: Class::of(kind) });
        }
    }

    pub(super) fn note_loss(&mut self, event: EventId, flight: &Flight) {
        let class = Class::of(flight.message.body.kind());
        self.losses.note(Lost { event, from: flight.message.from, to: flight.to, class });
    }

    fn drop_sessions(&mut self, mon: MonId, end: End, loss: Loss, because: EventId, trace: &mut Trace) {
        for flight in self.wire.end_sessions(self.now, mon, end) {
            self.lose_flight(&flight, loss, because, trace);
        }
    }

    /// Records the loss of a message in flight.
    pub(in crate::sim) fn lose_flight(&mut self, flight: &Flight, loss: Loss, because: EventId, trace: &mut Trace) {
        let send = self.draft_about(&flight.message.body, EventKind::Drop, flight.message.from, flight.to);
        self.lose(&send, flight.sent_by, loss, Some(because), trace);
    }

    /// Ends a process, discarding its memory and sessions but keeping its store.
    pub(in crate::sim) fn end_process(&mut self, mon: MonId, end: End, because: EventId, trace: &mut Trace) {
        let i = mon.index();
        let before = self.draft(EventKind::State, Some(mon));
        let process = &mut self.processes[i];
        process.up = false;
        process.paused_by = None;
        process.exited_by = None;
        process.since = self.now;
        process.ended_by = Some(because);
        process.waiting.clear();
        process.rank = None;
        process.terminated_by = None;
        process.write = None;
        process.timers = [None; Timer::ALL.len()];
        self.monitors[i].end();
        self.checker.process_ended(mon);
        self.record(Event { cause: Some(because), state: State::Down, epoch: 0, active: false, ..before }, trace);
        self.drop_sessions(mon, end, Loss::EndDied, because, trace);
        self.find_leader();
    }
}
