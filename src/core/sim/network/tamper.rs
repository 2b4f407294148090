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
    pub fn meddle(&mut self, now: Time, order: Order, queue: &mut Queue) -> Option<Flight> {
        let address = order.message;
        if address.ordinal > self.link(address.from, address.to).sent_counts[address.kind as usize] {
            self.pending_orders.push(order);
            return None;
        }
        // Exclude overdue messages: they have arrived, and are only waiting for a paused receiver.
        let is_in_flight = |flight: &Flight| flight.due.is_none_or(|due| due > now);
        let slots = self.slots_in_send_order(&|flight| flight.has_address(address) && is_in_flight(flight));
        self.apply_action(now, *slots.first()?, order.deed, queue)
    }

    /// Applies the saved tamper requests for the message that was just sent, unless `loss` shows that it is already
    /// lost. Returns the reason for the loss, if any.
    pub(super) fn apply_pending_orders(
        &mut self,
        now: Time,
        slot: u32,
        loss: LostAtOnce,
        queue: &mut Queue,
    ) -> LostAtOnce {
        let mut ready_orders = Vec::new();
        let is_sent = |wire: &Self, address: &Address| {
            wire.link(address.from, address.to).sent_counts[address.kind as usize] >= address.ordinal
        };
        for order in std::mem::take(&mut self.pending_orders) {
            if is_sent(self, &order.message) {
                ready_orders.push(order);
            } else {
                self.pending_orders.push(order);
            }
        }
        if loss.is_some() {
            return loss;
        }
        for order in ready_orders {
            if self.apply_action(now, slot, order.deed, queue).is_some() {
                return Some((Loss::ByHand, Some(order.by)));
            }
        }
        None
    }

    fn apply_action(&mut self, now: Time, slot: u32, action: Deed, queue: &mut Queue) -> Option<Flight> {
        let flight = self.flights[slot as usize].as_ref()?;
        let due = flight.due;
        match (action, due) {
            (Deed::Drop, _) => {
                self.remove_from_held(slot);
                return self.take(slot);
            }
            (Deed::Delay(span), None) => {
                let flight = self.flights[slot as usize].as_mut()?;
                flight.delay = flight.delay + span;
            }
            (Deed::Delay(span), Some(due)) => self.postpone(slot, due + span, queue),
            (Deed::Duplicate, None) => {
                let duplicate_slot = self.insert_flight(flight.clone());
                let held = self.held_queue_mut(slot)?;
                let index = held.iter().position(|other_slot| *other_slot == slot)?;
                held.insert(index + 1, duplicate_slot);
            }
            (Deed::Duplicate, Some(due)) => {
                let duplicate_slot = self.insert_flight(flight.clone());
                if self.session == Session::Lossy {
                    self.transmit(now, duplicate_slot, queue);
                } else {
                    self.schedule(duplicate_slot, due, queue);
                }
            }
            (Deed::Deliver, _) => self.deliver_now(now, slot, queue),
        }
        None
    }

    fn held_queue_mut(&mut self, slot: u32) -> Option<&mut std::collections::VecDeque<u32>> {
        let flight = self.flights[slot as usize].as_ref()?;
        Some(&mut self.link_mut(flight.message.from, flight.to).held)
    }

    fn remove_from_held(&mut self, slot: u32) {
        if let Some(held) = self.held_queue_mut(slot) {
            held.retain(|other_slot| *other_slot != slot);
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
    fn postpone(&mut self, slot: u32, due: Time, queue: &mut Queue) {
        self.schedule(slot, due, queue);
        if self.session == Session::Lossy {
            return;
        }
        let mut last_due = due;
        for other_slot in self.slots_on_same_link(slot).into_iter().skip_while(|other_slot| *other_slot != slot).skip(1)
        {
            let other_due = self.flights[other_slot as usize].as_ref().and_then(|flight| flight.due);
            if let Some(other_due) = other_due {
                last_due += Span(1);
                if other_due < last_due {
                    self.schedule(other_slot, last_due, queue);
                } else {
                    last_due = other_due;
                }
            }
        }
        if let Some(flight) = &self.flights[slot as usize] {
            let link_index = self.link_index(flight.message.from, flight.to);
            self.links[link_index].last_due = self.links[link_index].last_due.max(last_due);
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
            if flight.due.is_none_or(|due| due > now) {
                flight.left = flight.left.min(now);
                self.remove_from_held(slot);
                self.schedule(slot, now, queue);
            }
        }
    }
}
