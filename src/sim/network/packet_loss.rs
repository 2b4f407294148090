//! Random packet loss in messenger sessions, which delays messages and handshakes.
//!
//! The outcome of every retry is sampled when a packet is first sent. If the loss rate drops, the retries that are
//! still in the future are sampled again.

use monscope_mon::{MonId, Span, Time};

use super::retries::{RetrySchedule, sample_retransmit_timeout};
use super::{LinkEnds, Session, Share, Wire, all_links};
use crate::{EventId, Queue, RandomStream};

/// The maximum number of consecutive random packet losses. Total loss is handled as a cut instead.
pub(super) const MAX_CONSECUTIVE_LOSSES: u32 = 10;

/// The failed first transmission of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LostPacket {
    sent_at: Time,
    retransmit_timeout: Span,
    /// The rate with which the retries were sampled.
    loss_rate: Share,
}

impl LostPacket {
    /// Returns the first attempt from `now` on that succeeds at `loss_rate`. The one at `succeeds_at` is known to.
    fn resample(&mut self, now: Time, succeeds_at: Time, loss_rate: Share, rng: &mut RandomStream) -> Time {
        let old_rate = self.loss_rate;
        self.loss_rate = old_rate.min(loss_rate);

        let mut retries = RetrySchedule::new(self.sent_at, self.retransmit_timeout);
        let mut attempt_at = if self.sent_at < now { retries.advance_to(now) } else { self.sent_at };
        while attempt_at < succeeds_at {
            // These attempts all failed at the old rate, so the ratio of the rates is the chance that each still fails.
            let still_fails = rng.below(old_rate.0.into()) < loss_rate.0.into();
            if !still_fails {
                return attempt_at;
            }
            attempt_at = retries.advance_to(attempt_at.just_after());
        }
        succeeds_at
    }

    /// Samples the outcome of each retry, and returns the time of the first one that succeeds.
    fn sample_retries(&self, rng: &mut RandomStream) -> Time {
        let mut retries = RetrySchedule::new(self.sent_at, self.retransmit_timeout);
        for _ in 0..MAX_CONSECUTIVE_LOSSES {
            if !rng.with_probability(self.loss_rate) {
                break;
            }
            retries.back_off();
        }
        retries.advance_to(self.sent_at)
    }
}

impl Wire {
    /// Transmits a message at `departs_at`, or later if random packet loss forces retransmissions.
    pub(super) fn transmit_with_retries(&mut self, mut departs_at: Time, slot: u32, queue: &mut Queue) {
        let Some(flight) = self.in_slot(slot) else { return };
        let link_index = self.link_index(flight.message.from, flight.to);
        let latency = self.latency_of(flight.message.from, flight.to);
        let loss_rate = self.links[link_index].loss;

        let rng = &mut self.messenger.link_rngs[link_index];
        let mut lost_packet = None;
        if rng.with_probability(loss_rate) {
            let retransmit_timeout = sample_retransmit_timeout(latency, rng);
            let packet = LostPacket { sent_at: departs_at, retransmit_timeout, loss_rate };
            departs_at = packet.sample_retries(rng);
            lost_packet = Some(packet);
        }

        if let Some(flight) = &mut self.flights[slot as usize] {
            flight.lost_packet = lost_packet;
        }
        self.transmit(departs_at, slot, queue);
    }

    /// Like [`Self::set_loss`], but also applies total loss or a lower rate to waiting messages and handshakes.
    pub(crate) fn change_loss(
        &mut self,
        now: Time,
        ends: Option<LinkEnds>,
        loss_rate: Share,
        cause: EventId,
        queue: &mut Queue,
    ) {
        let old_rates: Vec<Share> = self.links.iter().map(|link| link.loss).collect();
        self.set_loss(ends, loss_rate, cause);
        if self.session != Session::Messenger {
            return;
        }

        for ((from, to), old_rate) in all_links(self.monitor_count).zip(old_rates) {
            let new_rate = self.link(from, to).loss;
            if new_rate == old_rate {
                continue;
            }

            if new_rate == Share::ALL {
                self.cut_sessions(now, from, to, queue);
            } else if old_rate == Share::ALL {
                self.heal_sessions(now, from, to, queue);
            }
            if new_rate < old_rate {
                self.reschedule_messages(now, from, to, queue);
                self.restart_delayed_handshake(now, from, to, queue);
            }
        }
    }

    /// Moves up the arrival of a link's lost messages, and of those that are queued behind them.
    fn reschedule_messages(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let link_index = self.link_index(from, to);
        let loss_rate = self.links[link_index].loss;

        let mut first_retry_at = None;
        let mut last_arrival_time = now;
        for slot in self.slots_between(from, to) {
            let Some(flight) = &mut self.flights[slot as usize] else { continue };
            if !flight.is_due_after(now) {
                continue;
            }

            if flight.departure > now
                && let Some(packet) = &mut flight.lost_packet
            {
                flight.departure =
                    packet.resample(now, flight.departure, loss_rate, &mut self.messenger.link_rngs[link_index]);
                // As after a cut, the retry of the oldest packet also delivers the later ones.
                if loss_rate == Share::NONE {
                    let oldest_retry_at = *first_retry_at.get_or_insert(flight.departure);
                    flight.departure = flight.departure.min(oldest_retry_at);
                }
            }

            last_arrival_time = (flight.departure + flight.transit_time).max(last_arrival_time.just_after());
            self.schedule_arrival(slot, last_arrival_time, queue);
        }
        self.links[link_index].last_arrival_time = last_arrival_time;
    }
}
