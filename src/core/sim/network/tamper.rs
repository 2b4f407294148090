//! Actions on a single message: drop, delay, duplicate or deliver immediately.

use super::{Flight, LostAtOnce, Wire};
use crate::mon::{Span, Time};
use crate::sim::{Address, Deed, EventId, Loss, Queue, Session};

/// A request to tamper with a message, and the event that issued the request.
#[derive(Clone, Copy, Debug)]
pub struct Order {
    pub message: Address,
    pub deed: Deed,
    pub by: EventId,
}

impl Wire {
    /// Drops, delays, duplicates or delivers a message, and returns the message if it is dropped.
    ///
    /// A request for a message that has not been sent yet is saved until it is. A request for a message that is no
    /// longer in flight is ignored.
    pub fn meddle(&mut self, now: Time, request: Order, queue: &mut Queue) -> Option<Flight> {
        let message_id = request.message;
        if message_id.ordinal > self.link(message_id.from, message_id.to).sent_counts_by_kind[message_id.kind as usize]
        {
            self.pending_tamper_requests.push(request);
            return None;
        }
        // Exclude overdue messages: they have arrived, and are only waiting for a paused receiver.
        let is_in_flight = |flight: &Flight| flight.due.is_none_or(|arrives_at| arrives_at > now);
        let slots = self.slots_in_send_order(&|flight| flight.is_identified_by(message_id) && is_in_flight(flight));
        self.tamper_with_message(now, *slots.first()?, request.deed, queue)
    }

    /// Applies the saved tamper requests for the message that was just sent, unless `loss_reason` shows it is already
    /// lost. Returns the reason for the loss, if any.
    pub(super) fn apply_pending_tamper_requests(
        &mut self,
        now: Time,
        slot: u32,
        loss_reason: LostAtOnce,
        queue: &mut Queue,
    ) -> LostAtOnce {
        let mut ready_requests = Vec::new();
        let is_sent = |wire: &Self, message_id: &Address| {
            wire.link(message_id.from, message_id.to).sent_counts_by_kind[message_id.kind as usize]
                >= message_id.ordinal
        };
        for request in std::mem::take(&mut self.pending_tamper_requests) {
            if is_sent(self, &request.message) {
                ready_requests.push(request);
            } else {
                self.pending_tamper_requests.push(request);
            }
        }
        if loss_reason.is_some() {
            return loss_reason;
        }
        for request in ready_requests {
            if self.tamper_with_message(now, slot, request.deed, queue).is_some() {
                return Some((Loss::ByHand, Some(request.by)));
            }
        }
        None
    }

    fn tamper_with_message(&mut self, now: Time, slot: u32, action: Deed, queue: &mut Queue) -> Option<Flight> {
        let flight = self.flights[slot as usize].as_ref()?;
        let arrives_at = flight.due;
        match (action, arrives_at) {
            (Deed::Drop, _) => {
                self.remove_from_held(slot);
                return self.take(slot);
            }
            (Deed::Delay(extra_delay), None) => {
                let flight = self.flights[slot as usize].as_mut()?;
                flight.extra_delay = flight.extra_delay + extra_delay;
            }
            (Deed::Delay(extra_delay), Some(arrives_at)) => {
                let flight = self.flights[slot as usize].as_mut()?;
                flight.transit_time = flight.transit_time + extra_delay;
                self.postpone(slot, arrives_at + extra_delay, queue);
            }
            (Deed::Duplicate, None) => {
                let duplicate_slot = self.insert_flight(flight.clone());
                let held_slots = self.held_queue_mut(slot)?;
                let index = held_slots.iter().position(|other_slot| *other_slot == slot)?;
                held_slots.insert(index + 1, duplicate_slot);
            }
            (Deed::Duplicate, Some(arrives_at)) => {
                let duplicate_slot = self.insert_flight(flight.clone());
                if self.session == Session::Lossy {
                    self.transmit(now, duplicate_slot, queue);
                } else {
                    self.schedule_arrival(duplicate_slot, arrives_at, queue);
                }
            }
            (Deed::Deliver, _) => self.deliver_now(now, slot, queue),
        }
        None
    }

    fn held_queue_mut(&mut self, slot: u32) -> Option<&mut std::collections::VecDeque<u32>> {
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
        let (from, to) = (flight.message.from, flight.to);
        self.slots_between(from, to)
    }

    /// Postpones a message until `arrives_at`. In an ordered session, also postpones later messages to keep their
    /// order.
    fn postpone(&mut self, slot: u32, arrives_at: Time, queue: &mut Queue) {
        self.schedule_arrival(slot, arrives_at, queue);
        if self.session == Session::Lossy {
            return;
        }
        let mut last_arrival_time = arrives_at;
        for other_slot in self.slots_on_same_link(slot).into_iter().skip_while(|other_slot| *other_slot != slot).skip(1)
        {
            let other_arrival_time = self.flights[other_slot as usize].as_ref().and_then(|flight| flight.due);
            if let Some(other_arrival_time) = other_arrival_time {
                last_arrival_time += Span(1);
                if other_arrival_time < last_arrival_time {
                    self.schedule_arrival(other_slot, last_arrival_time, queue);
                } else {
                    last_arrival_time = other_arrival_time;
                }
            }
        }
        if let Some(flight) = &self.flights[slot as usize] {
            let link_index = self.link_index(flight.message.from, flight.to);
            self.links[link_index].last_arrival_time = self.links[link_index].last_arrival_time.max(last_arrival_time);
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
            if flight.due.is_none_or(|arrives_at| arrives_at > now) {
                flight.left = flight.left.min(now);
                self.remove_from_held(slot);
                self.schedule_arrival(slot, now, queue);
            }
        }
    }
}
