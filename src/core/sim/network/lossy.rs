//! The lossy session model: each message can be lost, duplicated or reordered, and a cut drops messages.

use super::{Flight, Link, LostAtOnce, Wire};
use crate::mon::{MonId, Time};
use crate::sim::{Chance, Loss, Network, Purpose, Queue, Session, Share};

#[derive(Clone, Debug, Default)]
pub(super) struct Lossy {
    duplicate: Share,
    chance: Vec<Chance>,
}

impl Lossy {
    pub(super) fn new(monitors: usize, network: &Network, seed: u64) -> Self {
        if network.session != Session::Lossy {
            return Self::default();
        }
        Self { duplicate: network.duplicate, chance: Chance::of_links(seed, Purpose::Loss, monitors) }
    }
}

impl Wire {
    pub(super) fn send_alone(&mut self, now: Time, slot: u32, queue: &mut Queue) -> LostAtOnce {
        let flight = self.flights[slot as usize].as_ref()?;
        let link = self.index(flight.message.from, flight.to);
        let Link { cut_by, loss, loss_by, .. } = self.links[link];
        if cut_by.is_some() {
            return Some((Loss::Cut, cut_by));
        }
        if self.lossy.chance[link].hits(loss) {
            return Some((Loss::Network, loss_by));
        }
        if self.lossy.chance[link].hits(self.lossy.duplicate) {
            let copy = self.place(flight.clone());
            self.fly(now, copy, queue);
        }
        self.fly(now, slot, queue);
        None
    }

    /// Removes and returns the messages that are still traveling on a link.
    pub(super) fn under_way(&mut self, now: Time, from: MonId, to: MonId) -> Vec<Flight> {
        let passes = |flight: &Flight| flight.due.is_some_and(|due| due > now);
        self.take_all(&|flight| flight.message.from == from && flight.to == to && passes(flight))
    }
}
