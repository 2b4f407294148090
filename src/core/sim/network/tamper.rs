//! Actions on a single message: drop, delay, duplicate or deliver immediately.

use super::{Flight, LostAtOnce, Wire};
use crate::mon::{Span, Time};
use crate::sim::{Address, Deed, EventId, Loss, Queue, Session};

/// A request to tamper with a message, and the event that made it.
#[derive(Clone, Copy, Debug)]
pub struct Order {
    pub message: Address,
    pub deed: Deed,
    pub by: EventId,
}

impl Wire {
    /// Tampers with a message, and returns it if it is dropped. The order is deferred if the message has not been sent
    /// yet, and ignored if it is no longer in flight.
    pub fn meddle(&mut self, now: Time, order: Order, queue: &mut Queue) -> Option<Flight> {
        let message = order.message;
        if message.ordinal > self.link(message.from, message.to).sent[message.kind as usize] {
            self.awaited.push(order);
            return None;
        }
        // A message that is only waiting for a paused receiver has already arrived.
        let under_way = |flight: &Flight| flight.due.is_none_or(|due| due > now);
        let slots = self.slots_in_order(&|flight| flight.is_at(message) && under_way(flight));
        self.carry_out(now, *slots.first()?, order.deed, queue)
    }

    /// Applies the deferred orders for a message that was just sent. Returns the reason if it is lost, which can be the
    /// earlier `loss`.
    pub(super) fn meet(&mut self, now: Time, slot: u32, lost: LostAtOnce, queue: &mut Queue) -> LostAtOnce {
        let mut waiting = Vec::new();
        let sent = |wire: &Self, one: &Address| wire.link(one.from, one.to).sent[one.kind as usize] >= one.ordinal;
        for one in std::mem::take(&mut self.awaited) {
            if sent(self, &one.message) {
                waiting.push(one);
            } else {
                self.awaited.push(one);
            }
        }
        if lost.is_some() {
            return lost;
        }
        for one in waiting {
            if self.carry_out(now, slot, one.deed, queue).is_some() {
                return Some((Loss::ByHand, Some(one.by)));
            }
        }
        None
    }

    fn carry_out(&mut self, now: Time, slot: u32, deed: Deed, queue: &mut Queue) -> Option<Flight> {
        let flight = self.flights[slot as usize].as_ref()?;
        let due = flight.due;
        match (deed, due) {
            (Deed::Drop, _) => {
                self.release(slot);
                return self.take(slot);
            }
            (Deed::Delay(span), None) => {
                let flight = self.flights[slot as usize].as_mut()?;
                flight.delay = flight.delay + span;
            }
            (Deed::Delay(span), Some(due)) => self.put_off(slot, due + span, queue),
            (Deed::Duplicate, None) => {
                let copy = self.place(flight.clone());
                let held = self.held_with(slot)?;
                let place = held.iter().position(|one| *one == slot)?;
                held.insert(place + 1, copy);
            }
            (Deed::Duplicate, Some(due)) => {
                let copy = self.place(flight.clone());
                if self.session == Session::Lossy {
                    self.fly(now, copy, queue);
                } else {
                    self.schedule(copy, due, queue);
                }
            }
            (Deed::Deliver, _) => self.bring(now, slot, queue),
        }
        None
    }

    fn held_with(&mut self, slot: u32) -> Option<&mut std::collections::VecDeque<u32>> {
        let flight = self.flights[slot as usize].as_ref()?;
        Some(&mut self.link_mut(flight.message.from, flight.to).held)
    }

    fn release(&mut self, slot: u32) {
        if let Some(held) = self.held_with(slot) {
            held.retain(|one| *one != slot);
        }
    }

    /// Returns the slots of all messages on the same link as `slot`, oldest first.
    fn companions(&self, slot: u32) -> Vec<u32> {
        let Some(flight) = &self.flights[slot as usize] else {
            return Vec::new();
        };
        let (from, to) = (flight.message.from, flight.to);
        self.slots_between(from, to)
    }

    /// Postpones a message until `due`. In an ordered session, later messages stay behind it.
    fn put_off(&mut self, slot: u32, due: Time, queue: &mut Queue) {
        self.schedule(slot, due, queue);
        if self.session == Session::Lossy {
            return;
        }
        let mut last = due;
        for other in self.companions(slot).into_iter().skip_while(|one| *one != slot).skip(1) {
            let its = self.flights[other as usize].as_ref().and_then(|flight| flight.due);
            if let Some(its) = its {
                last += Span(1);
                if its < last {
                    self.schedule(other, last, queue);
                } else {
                    last = its;
                }
            }
        }
        if let Some(flight) = &self.flights[slot as usize] {
            let link = self.index(flight.message.from, flight.to);
            self.links[link].last_due = self.links[link].last_due.max(last);
        }
    }

    /// Delivers a message immediately, even across a cut. In an ordered session, earlier messages arrive first.
    fn bring(&mut self, now: Time, slot: u32, queue: &mut Queue) {
        let before = if self.session == Session::Lossy {
            Vec::new()
        } else {
            self.companions(slot).into_iter().take_while(|one| *one != slot).collect()
        };
        for one in before.into_iter().chain([slot]) {
            let Some(flight) = self.flights[one as usize].as_mut() else {
                continue;
            };
            if flight.due.is_none_or(|due| due > now) {
                flight.left = flight.left.min(now);
                self.release(one);
                self.schedule(one, now, queue);
            }
        }
    }
}
