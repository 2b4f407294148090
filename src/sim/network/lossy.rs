//! The lossy session model: each message can be lost, duplicated or reordered, and a cut drops messages.

use monscope_mon::{MonId, Time};

use super::{Flight, ImmediateLoss, Link, Wire};
use crate::{Loss, Network, Purpose, Queue, RandomStream, Session, Share};

#[derive(Clone, Debug, Default)]
pub(super) struct LossyModel {
    duplicate_rate: Share,
    link_rngs: Vec<RandomStream>,
}

impl LossyModel {
    pub(super) fn new(monitor_count: usize, network: &Network, seed: u64) -> Self {
        if network.session != Session::Lossy {
            return Self::default();
        }
        Self {
            duplicate_rate: network.duplicate,
            link_rngs: RandomStream::of_links(seed, Purpose::Loss, monitor_count),
        }
    }
}

impl Wire {
    pub(super) fn send_lossy(&mut self, now: Time, slot: u32, queue: &mut Queue) -> ImmediateLoss {
        let flight = self.flights[slot as usize].as_ref()?;
        let link_index = self.link_index(flight.message.from, flight.to);
        let Link { cut_by, loss, loss_by, .. } = self.links[link_index];
        if cut_by.is_some() {
            return Some((Loss::Cut, cut_by));
        }

        let rng = &mut self.lossy.link_rngs[link_index];
        if rng.with_probability(loss) {
            return Some((Loss::Network, loss_by));
        }
        if rng.with_probability(self.lossy.duplicate_rate) {
            let duplicate_slot = self.insert_flight(flight.clone());
            self.transmit(now, duplicate_slot, queue);
        }
        self.transmit(now, slot, queue);
        None
    }

    /// Removes and returns the messages that are still traveling on a link.
    pub(super) fn take_traveling_messages(&mut self, now: Time, from: MonId, to: MonId) -> Vec<Flight> {
        self.take_matching_messages(&|flight| flight.is_on_link(from, to) && flight.is_due_after(now))
    }
}
