//! Applies faults to the network: cuts, filters, changes of latency and loss, and the end of a monitor's sessions.

use std::collections::VecDeque;

use monscope_mon::{Kind, MonId, Span, Time};

use super::{Flight, How, Link, LinkEnds, Session, SessionEnd, Share, Wire, all_links, kind_bit};
use crate::{EventId, Queue};

impl Wire {
    /// Cuts one direction of a link, and returns the messages that are lost, oldest first. Only the lossy model loses
    /// any; the other models hold them until the link is healed.
    pub(crate) fn cut(
        &mut self,
        now: Time,
        (from, to): LinkEnds,
        cut_mode: How,
        cause: EventId,
        queue: &mut Queue,
    ) -> Vec<Flight> {
        let link = self.link_mut(from, to);
        if link.cut_by.is_some() && link.how == cut_mode {
            return Vec::new();
        }
        // If only the mode changes, the first cut remains the cause.
        link.cut_by.get_or_insert(cause);
        link.how = cut_mode;

        match self.session {
            Session::Lossless => self.hold_matching_messages(now, from, to, &|_| true),
            Session::Messenger => self.cut_sessions(now, from, to, queue),
            Session::Lossy => return self.take_traveling_messages(now, from, to),
        }
        Vec::new()
    }

    /// Suspends delivery of a link's messages from the first that matches `predicate`, and queues them in order.
    pub(super) fn hold_matching_messages(
        &mut self,
        now: Time,
        from: MonId,
        to: MonId,
        predicate: &dyn Fn(&Flight) -> bool,
    ) {
        let mut held_slots = VecDeque::new();
        let mut last_arrival_time = now;
        for slot in self.slots_between(from, to) {
            let Some(flight) = self.flights[slot as usize].as_mut() else {
                continue;
            };
            match flight.due {
                // Hold only messages that are still traveling. An overdue one has arrived, and is waiting for a paused
                // receiver. Once one message is held, hold the later ones too, so that they cannot overtake it.
                Some(arrives_at) if arrives_at > now && (predicate(flight) || !held_slots.is_empty()) => {
                    flight.start_progress = flight.progress(now);
                    flight.due = None;
                    self.cancel_arrival(slot);
                    held_slots.push_back(slot);
                }
                Some(arrives_at) => last_arrival_time = last_arrival_time.max(arrives_at),
                None => held_slots.push_back(slot),
            }
        }

        let link = self.link_mut(from, to);
        link.held_slots = held_slots;
        link.last_arrival_time = last_arrival_time;
    }

    /// Drops all future messages of the given kinds in one direction.
    pub(crate) fn filter(&mut self, from: MonId, to: MonId, kinds: &[Kind], cause: EventId) {
        let kind_mask = kinds.iter().fold(0, |mask, kind| mask | kind_bit(*kind));
        self.link_mut(from, to).filter = Some((kind_mask, cause));
    }

    /// Heals one direction of a link: removes its filter, and releases held messages in order.
    pub(crate) fn heal(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let link_index = self.link_index(from, to);
        self.links[link_index].filter = None;
        let Some(cause) = self.links[link_index].cut_by.take() else {
            return;
        };

        let resumes_at = match self.session {
            Session::Messenger => self.heal_sessions(now, from, to, queue),
            Session::Lossless | Session::Lossy => {
                self.links[link_index].last_arrival_time = now;
                self.release_held_messages(now, from, to, queue);
                now
            }
        };
        self.links[link_index].last_cut = Some((cause, resumes_at));
    }

    /// Transmits a link's held messages in order, starting at `departs_at`.
    fn release_held_messages(&mut self, departs_at: Time, from: MonId, to: MonId, queue: &mut Queue) {
        for slot in std::mem::take(&mut self.link_mut(from, to).held_slots) {
            self.transmit(departs_at, slot, queue);
        }
    }

    /// Returns both directions between two monitors, or all links if `ends` is `None`.
    fn selected_links_mut(&mut self, ends: Option<LinkEnds>) -> impl Iterator<Item = &mut Link> {
        let is_selected = move |(from, to)| ends.is_none_or(|(a, b)| (from, to) == (a, b) || (from, to) == (b, a));
        all_links(self.monitor_count)
            .zip(&mut self.links)
            .filter(move |(ends, _)| is_selected(*ends))
            .map(|(_, link)| link)
    }

    pub(crate) fn set_latency(&mut self, ends: Option<LinkEnds>, range: (Span, Span)) {
        let link_latency = if ends.is_some() {
            Some(range)
        } else {
            // Change the default, and remove every link's override.
            self.latency = range;
            None
        };
        for link in self.selected_links_mut(ends) {
            link.latency = link_latency;
        }
    }

    /// Sets the loss rate for messages that are sent from now on.
    pub(crate) fn set_loss(&mut self, ends: Option<LinkEnds>, loss_rate: Share, cause: EventId) {
        for link in self.selected_links_mut(ends) {
            link.loss = loss_rate;
            link.loss_by = Some(cause);
        }
    }

    /// Ends a monitor's sessions and returns the lost messages, oldest first.
    ///
    /// All incoming messages are lost. Under [`Session::Lossy`], all outgoing messages are kept. Under the other
    /// models, a clean close keeps those that have departed, and any other end keeps only those that have arrived and
    /// are waiting for a paused receiver.
    pub(crate) fn end_sessions(&mut self, now: Time, mon: MonId, disconnect_kind: SessionEnd) -> Vec<Flight> {
        if self.session == Session::Lossy {
            // Without sessions, only incoming messages are lost.
            return self.take_matching_messages(&|flight| flight.to == mon);
        }
        if self.session == Session::Messenger {
            self.end_messenger_sessions(now, mon, disconnect_kind);
        }

        let is_clean_close = matches!(disconnect_kind, SessionEnd::Closed | SessionEnd::Dropped);
        for peer in (0..self.monitor_count).map(|i| MonId(i as u8)) {
            // Reset `last_arrival_time` on links whose messages are lost, so that new messages don't wait behind them.
            let incoming_link = self.link_mut(peer, mon);
            incoming_link.held_slots.clear();
            incoming_link.last_arrival_time = Time::ZERO;

            let outgoing_link = self.link_mut(mon, peer);
            outgoing_link.held_slots.clear();
            if !is_clean_close {
                outgoing_link.last_arrival_time = Time::ZERO;
            }
        }

        let will_arrive = |flight: &Flight| {
            if is_clean_close { flight.due.is_some() && flight.departure <= now } else { flight.has_arrived(now) }
        };
        self.take_matching_messages(&|flight| flight.to == mon || (flight.message.from == mon && !will_arrive(flight)))
    }
}
