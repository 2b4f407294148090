//! Actions on a single message: drop, delay, duplicate or deliver immediately.

use std::collections::VecDeque;

use monscope_mon::{Span, Time};

use super::{Flight, ImmediateLoss, Wire};
use crate::{EventId, Loss, MessageOp, MessageRef, Queue, Session};

/// A request to tamper with a message, and the event that issued the request.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TamperRequest {
    pub(crate) message: MessageRef,
    pub(crate) op: MessageOp,
    pub(crate) by: EventId,
}

impl Wire {
    /// Drops, delays, duplicates or delivers a message, and returns the message if it is dropped.
    ///
    /// A request for a message that has not been sent yet is saved until it is. A request for a message that is no
    /// longer in flight is ignored.
    pub(crate) fn tamper(&mut self, now: Time, request: TamperRequest, queue: &mut Queue) -> Option<Flight> {
        if !self.was_sent(request.message) {
            self.pending_tamper_requests.push(request);
            return None;
        }

        // Exclude overdue messages: they have arrived, and are only waiting for a paused receiver.
        let slots =
            self.slots_in_send_order(&|flight| flight.is_identified_by(request.message) && !flight.has_arrived(now));
        let slot = *slots.first()?;
        self.tamper_with_message(now, slot, request.op, queue)
    }

    fn was_sent(&self, message: MessageRef) -> bool {
        let sent_count = self.link(message.from, message.to).sent_counts_by_kind[message.kind as usize];
        message.ordinal <= sent_count
    }

    /// Removes and returns the saved requests for the message that was just sent.
    pub(super) fn take_ready_tamper_requests(&mut self) -> Vec<TamperRequest> {
        let mut ready_requests = Vec::new();
        for request in std::mem::take(&mut self.pending_tamper_requests) {
            if self.was_sent(request.message) {
                ready_requests.push(request);
            } else {
                self.pending_tamper_requests.push(request);
            }
        }
        ready_requests
    }

    /// Applies the saved requests for the message that was just sent, which is in `slot`. Returns the loss if one of
    /// them drops it.
    pub(super) fn apply_ready_tamper_requests(&mut self, now: Time, slot: u32, queue: &mut Queue) -> ImmediateLoss {
        for request in self.take_ready_tamper_requests() {
            let dropped_message = self.tamper_with_message(now, slot, request.op, queue);
            if dropped_message.is_some() {
                return Some((Loss::Action, Some(request.by)));
            }
        }
        None
    }

    /// Applies an operation to the message in `slot`, and returns the message if it is dropped.
    fn tamper_with_message(&mut self, now: Time, slot: u32, operation: MessageOp, queue: &mut Queue) -> Option<Flight> {
        let flight = self.flights[slot as usize].as_ref()?;
        match operation {
            MessageOp::Drop => {
                self.remove_from_held(slot);
                return self.take(slot);
            }
            MessageOp::Delay(extra_delay) => self.delay(slot, extra_delay, queue),
            MessageOp::Duplicate => self.insert_duplicate(now, slot, flight.clone(), queue),
            MessageOp::Deliver => self.deliver_now(now, slot, queue),
        }
        None
    }

    fn delay(&mut self, slot: u32, extra_delay: Span, queue: &mut Queue) {
        let Some(flight) = &mut self.flights[slot as usize] else { return };
        match flight.due {
            Some(arrives_at) => {
                flight.transit_time = flight.transit_time + extra_delay;
                self.postpone(slot, arrives_at + extra_delay, queue);
            }
            None => flight.extra_delay = flight.extra_delay + extra_delay,
        }
    }

    /// Sends `duplicate`, a copy of the message in `slot`, or holds it right behind that message.
    fn insert_duplicate(&mut self, now: Time, slot: u32, duplicate: Flight, queue: &mut Queue) {
        let due = duplicate.due;
        let duplicate_slot = self.insert_flight(duplicate);
        match due {
            Some(_) if self.session == Session::Lossy => self.transmit(now, duplicate_slot, queue),
            Some(arrives_at) => self.schedule_arrival(duplicate_slot, arrives_at, queue),
            None => {
                if let Some(held_slots) = self.held_queue_mut(slot)
                    && let Some(index) = held_slots.iter().position(|other_slot| *other_slot == slot)
                {
                    held_slots.insert(index + 1, duplicate_slot);
                }
            }
        }
    }

    fn held_queue_mut(&mut self, slot: u32) -> Option<&mut VecDeque<u32>> {
        let flight = self.flights[slot as usize].as_ref()?;
        Some(&mut self.link_mut(flight.message.from, flight.to).held_slots)
    }

    fn remove_from_held(&mut self, slot: u32) {
        if let Some(held_slots) = self.held_queue_mut(slot) {
            held_slots.retain(|other_slot| *other_slot != slot);
        }
    }

    /// Returns the slots of all messages on the same link as `slot`, oldest first.
    fn slots_on_same_link(&self, slot: u32) -> Vec<u32> {
        let Some(flight) = &self.flights[slot as usize] else {
            return Vec::new();
        };
        self.slots_between(flight.message.from, flight.to)
    }

    /// Postpones a message until `arrives_at`. In an ordered session, also postpones later messages to keep their
    /// order.
    fn postpone(&mut self, slot: u32, arrives_at: Time, queue: &mut Queue) {
        self.schedule_arrival(slot, arrives_at, queue);
        if self.session == Session::Lossy {
            return;
        }

        let mut last_arrival_time = arrives_at;
        let later_slots = self.slots_on_same_link(slot).into_iter().skip_while(|other| *other != slot).skip(1);
        for later_slot in later_slots {
            let Some(due_at) = self.in_slot(later_slot).and_then(|flight| flight.due) else { continue };
            last_arrival_time = last_arrival_time.just_after().max(due_at);
            if due_at < last_arrival_time {
                self.schedule_arrival(later_slot, last_arrival_time, queue);
            }
        }

        if let Some(flight) = self.in_slot(slot) {
            let link = self.link_mut(flight.message.from, flight.to);
            link.last_arrival_time = link.last_arrival_time.max(last_arrival_time);
        }
    }

    /// Delivers a message immediately, even across a cut. In an ordered session, earlier messages arrive first.
    fn deliver_now(&mut self, now: Time, slot: u32, queue: &mut Queue) {
        let earlier_slots = if self.session == Session::Lossy {
            Vec::new()
        } else {
            self.slots_on_same_link(slot).into_iter().take_while(|other_slot| *other_slot != slot).collect()
        };

        for slot in earlier_slots.into_iter().chain([slot]) {
            let Some(flight) = self.flights[slot as usize].as_mut() else {
                continue;
            };
            if !flight.has_arrived(now) {
                // A message that is awaiting a retransmission has a departure time in the future.
                flight.departure = flight.departure.min(now);
                self.remove_from_held(slot);
                self.schedule_arrival(slot, now, queue);
            }
        }
    }
}
