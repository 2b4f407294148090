//! The simulated network: links between monitors, their faults, and the messages in flight.
//!
//! Lossless sessions are ordered, and lose nothing while both ends are up. A cut holds messages, and healing it
//! releases them in order. When a process dies, its messages in flight are lost; after a clean close, those that it has
//! already sent still arrive.
//!
//! A message is *in flight* from when it is sent until it is handled or lost. During that time, it is either
//! *scheduled*, with an arrival time, or *held* until its link recovers. [`Wire::flights`] returns both kinds,
//! [`Wire::scheduled_flights`] only the scheduled ones, and [`Wire::held`] only the held ones.
//!
//! * `faults`: cuts, filters, changes of latency and loss, and the end of sessions.
//! * `messenger`: adds the timing of real sessions: retransmission, backoff and stale sessions.
//! * `connect`: connection setup for messenger sessions; `retries`: their retry schedules.
//! * `packet_loss`: random loss in messenger sessions.
//! * `lossy`: independent messages, without sessions.
//! * `settings`: the network options of a scenario.
//! * `tamper`: actions on a single message.

mod connect;
mod faults;
mod lossy;
mod messenger;
mod packet_loss;
mod retries;
mod settings;
mod tamper;

use std::collections::VecDeque;

use monscope_mon::message::Message;
use monscope_mon::{Kind, MonId, Span, Time};

use crate::{EventId, Loss, MessageRef, Purpose, Queue, RandomStream, Task};
use lossy::LossyModel;
use messenger::MessengerModel;
use packet_loss::LostPacket;

pub use messenger::LinkState;
pub use settings::{How, Network, Session, Share};
pub(crate) use tamper::TamperRequest;

/// The full length of a link. [`Flight::progress`] counts thousandths of it, and reaches this value on arrival.
const FULL_PROGRESS: u16 = 1_000;

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The send event.
    pub sent_by: EventId,
    pub to: MonId,
    /// The 1-based position among messages of this kind on this link. Scenarios use it to identify the message.
    pub ordinal: u32,
    pub message: Message,
    pub sent: Time,
    /// The departure time: when the message leaves the sender, or moves again after a cut link held it. Can be in the
    /// future while a retransmission is pending.
    pub departure: Time,
    /// The distance already traveled at departure, in thousandths of the link. Zero unless a cut held the message.
    pub start_progress: u16,
    /// The arrival time, or `None` while the message is waiting for a cut link or broken connection to recover.
    pub due: Option<Time>,
    /// The extra delay from `delay` actions, applied when the held message is released.
    extra_delay: Span,
    /// The latency plus any `delay` actions, without the wait for earlier messages.
    transit_time: Span,
    lost_packet: Option<LostPacket>,
    /// Identifies the queue entry for the arrival, so that outdated entries can be ignored.
    arrival_token: u32,
}

impl Flight {
    /// Returns the distance traveled at `now`, in thousandths of the link.
    pub fn progress(&self, now: Time) -> u16 {
        let Some(arrives_at) = self.due else {
            return self.start_progress;
        };
        let elapsed_us = now.since(self.departure).as_micros();
        let duration_us = arrives_at.since(self.departure).as_micros();
        if elapsed_us >= duration_us {
            return FULL_PROGRESS;
        }

        let remaining_distance = u64::from(FULL_PROGRESS - self.start_progress);
        // The cast cannot overflow, because `elapsed_us < duration_us` keeps the sum below `FULL_PROGRESS`.
        self.start_progress + (remaining_distance * elapsed_us / duration_us) as u16
    }

    fn is_on_link(&self, from: MonId, to: MonId) -> bool {
        self.message.from == from && self.to == to
    }

    /// Returns whether the message is scheduled to arrive after `now`. A held message is not.
    fn is_due_after(&self, now: Time) -> bool {
        self.due.is_some_and(|arrives_at| arrives_at > now)
    }

    /// Returns whether the message has reached its receiver. It remains in flight while the receiver is paused.
    fn has_arrived(&self, now: Time) -> bool {
        self.due.is_some_and(|arrives_at| arrives_at <= now)
    }

    fn is_identified_by(&self, address: MessageRef) -> bool {
        self.is_on_link(address.from, address.to)
            && self.ordinal == address.ordinal
            && self.message.body.kind() == address.kind
    }
}

/// The limit on messages in flight, which bounds memory while a link stays cut. Above it, a link drops its oldest held
/// message for each new one.
///
/// The largest cluster stays below the limit for half an hour of simulated time.
pub const HELD_MAX: usize = 1 << 12;

/// The number of held messages that a link keeps regardless of [`HELD_MAX`].
const MIN_HELD_PER_LINK: usize = 16;

/// The way in which a monitor's sessions end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SessionEnd {
    /// The process dies. All messages in flight from or to it are lost.
    Broken,
    /// The host dies. Like `Broken`, but peers are not notified.
    Silent,
    /// The process exits cleanly. Outgoing messages still arrive, but incoming ones are lost.
    Closed,
    /// Like `Closed`, but the process keeps running.
    Dropped,
}

/// One direction of the network path between two monitors.
#[derive(Clone, Debug, Default)]
pub struct Link {
    /// The event that cut this link, or `None` if it is not cut.
    pub cut_by: Option<EventId>,
    pub how: How,
    /// The previous cut, and the time at which delivery resumed after it.
    pub last_cut: Option<(EventId, Time)>,
    /// The latency range, if it overrides the network's default.
    pub latency: Option<(Span, Span)>,
    pub loss: Share,
    /// The action that set `loss`, or `None` for the scenario's initial setting.
    pub loss_by: Option<EventId>,
    /// A bit mask of the message kinds to drop, and the action that set it.
    pub filter: Option<(u32, EventId)>,
    /// The messages waiting for the link to recover, oldest first, as indices into `Wire::flights`.
    held_slots: VecDeque<u32>,
    /// The arrival time of the last message sent, used to keep messages in order.
    last_arrival_time: Time,
    sent_counts_by_kind: [u32; Kind::COUNT],
}

impl Link {
    /// Returns whether the link's filter drops messages of this kind.
    pub fn filters_out(&self, kind: Kind) -> bool {
        self.filter.is_some_and(|(kind_mask, _)| kind_mask & kind_bit(kind) != 0)
    }
}

/// Returns the bit of a message kind in the mask of [`Link::filter`].
const fn kind_bit(kind: Kind) -> u32 {
    1 << kind as u32
}

/// The state of all links and messages in flight.
#[derive(Clone, Debug, Default)]
pub struct Wire {
    monitor_count: usize,
    links: Vec<Link>,
    /// The random number generator for each link's latencies.
    latency_rngs: Vec<RandomStream>,
    /// The messages in flight. An index into this list is called a slot; `None` marks a free slot.
    flights: Vec<Option<Flight>>,
    free_slots: Vec<u32>,
    /// The sorted indices into `flights` of the messages that have an arrival time. This avoids scanning the thousands
    /// of messages that can be waiting on a cut link.
    scheduled_slots: Vec<u32>,
    /// The same without pings, which pile up by the thousand if a round trip takes over a second.
    scheduled_non_ping_slots: Vec<u32>,
    flight_counts_by_kind: [u32; Kind::COUNT],
    next_token: u32,
    /// The default latency range.
    pub latency: (Span, Span),
    session: Session,
    /// The state of the lossy session model. Empty under other models.
    lossy: LossyModel,
    messenger: MessengerModel,
    /// Requests to drop, delay, duplicate or deliver messages that have not been sent yet.
    pending_tamper_requests: Vec<TamperRequest>,
}

/// A link's sender and receiver.
pub(crate) type LinkEnds = (MonId, MonId);

/// Returns the sender and receiver of every link, ordered by sender and then by receiver.
pub fn all_links(monitor_count: usize) -> impl Iterator<Item = LinkEnds> {
    let ids = move || (0..monitor_count).map(|i| MonId(i as u8));
    ids().flat_map(move |from| ids().map(move |to| (from, to)))
}

/// The reason why a message was lost on sending, and the event responsible. `None` if it was not lost.
type ImmediateLoss = Option<(Loss, Option<EventId>)>;

impl Wire {
    pub(crate) fn new(monitor_count: usize, network: &Network, seed: u64) -> Self {
        Self {
            monitor_count,
            links: vec![Link { loss: network.loss, ..Link::default() }; monitor_count * monitor_count],
            latency_rngs: RandomStream::of_links(seed, Purpose::Latency, monitor_count),
            latency: network.latency,
            session: network.session,
            lossy: LossyModel::new(monitor_count, network, seed),
            messenger: MessengerModel::new(monitor_count, network, seed),
            ..Self::default()
        }
    }

    pub const fn session(&self) -> Session {
        self.session
    }

    fn link_index(&self, from: MonId, to: MonId) -> usize {
        from.index() * self.monitor_count + to.index()
    }

    pub fn link(&self, from: MonId, to: MonId) -> &Link {
        &self.links[self.link_index(from, to)]
    }

    fn link_mut(&mut self, from: MonId, to: MonId) -> &mut Link {
        let link_index = self.link_index(from, to);
        &mut self.links[link_index]
    }

    pub fn latency_of(&self, from: MonId, to: MonId) -> (Span, Span) {
        self.link(from, to).latency.unwrap_or(self.latency)
    }

    pub fn cuts(&self) -> impl Iterator<Item = LinkEnds> + '_ {
        all_links(self.monitor_count).zip(&self.links).filter(|(_, link)| link.cut_by.is_some()).map(|(ends, _)| ends)
    }

    /// Returns the number of messages in flight, whether scheduled or held.
    pub fn in_flight(&self) -> usize {
        self.flights.len() - self.free_slots.len()
    }

    /// Returns the approximate memory use in bytes.
    pub(crate) const fn weight(&self) -> usize {
        let link_bytes = self.links.len() * size_of::<(Link, RandomStream)>();
        let flight_bytes = self.flights.len() * size_of::<Flight>();
        let endpoint_bytes = self.messenger.endpoints.len() * size_of::<(messenger::Endpoint, RandomStream)>();
        link_bytes + flight_bytes + endpoint_bytes
    }

    /// Returns all messages in flight, whether scheduled or held, in arbitrary order.
    pub fn flights(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter().flatten()
    }

    /// Returns only the scheduled messages: those that have an arrival time, and so are not held on a link.
    pub fn scheduled_flights(&self) -> impl Iterator<Item = &Flight> {
        self.scheduled_slots.iter().filter_map(|slot| self.flights[*slot as usize].as_ref())
    }

    /// Returns the scheduled messages other than pings.
    pub fn scheduled_non_pings(&self) -> impl Iterator<Item = &Flight> {
        self.scheduled_non_ping_slots.iter().filter_map(|slot| self.flights[*slot as usize].as_ref())
    }

    /// Returns the messages held on a link, oldest first.
    pub fn held(&self, from: MonId, to: MonId) -> impl ExactSizeIterator<Item = Option<&Flight>> {
        self.link(from, to).held_slots.iter().map(|slot| self.flights[*slot as usize].as_ref())
    }

    /// Returns the number of messages in flight, indexed by [`Kind`].
    pub const fn counts(&self) -> &[u32; Kind::COUNT] {
        &self.flight_counts_by_kind
    }

    /// Returns the `ordinal`th message of its kind on a link, if it is currently in flight.
    pub fn find(&self, kind: Kind, from: MonId, to: MonId, ordinal: u32) -> Option<&Flight> {
        self.flights().find(|flight| flight.is_identified_by(MessageRef { kind, from, to, ordinal }))
    }

    /// Sends a message: schedules its arrival, or queues it until the link recovers. Returns the reason if the message
    /// is lost immediately.
    pub(crate) fn send(
        &mut self,
        now: Time,
        sent_by: EventId,
        to: MonId,
        message: Message,
        queue: &mut Queue,
    ) -> ImmediateLoss {
        let link_index = self.link_index(message.from, to);
        let kind = message.body.kind();
        let sent_count = &mut self.links[link_index].sent_counts_by_kind[kind as usize];
        *sent_count += 1;
        let ordinal = *sent_count;
        let slot = self.insert_flight(Flight {
            sent_by,
            to,
            ordinal,
            message,
            sent: now,
            departure: now,
            start_progress: 0,
            due: None,
            extra_delay: Span::ZERO,
            transit_time: Span::ZERO,
            lost_packet: None,
            arrival_token: 0,
        });

        let link = &self.links[link_index];
        let immediate_loss = if link.filters_out(kind) {
            // A filter is set by an action, so its losses count as deliberate drops.
            let filtered_by = link.filter.map(|(_, cause)| cause);
            Some((Loss::Action, filtered_by))
        } else {
            match self.session {
                Session::Lossless => self.send_lossless(now, link_index, slot, queue),
                Session::Messenger => self.send_in_session(now, slot, queue),
                Session::Lossy => self.send_lossy(now, slot, queue),
            }
        };
        if immediate_loss.is_some() {
            self.take(slot);
            // Discard the requests for this message, or they would apply to the next one that is sent.
            self.take_ready_tamper_requests();
            return immediate_loss;
        }

        if self.pending_tamper_requests.is_empty() {
            return None;
        }
        self.apply_ready_tamper_requests(now, slot, queue)
    }

    fn send_lossless(&mut self, now: Time, link_index: usize, slot: u32, queue: &mut Queue) -> ImmediateLoss {
        let link = &mut self.links[link_index];
        if link.cut_by.is_some() {
            link.held_slots.push_back(slot);
        } else {
            self.transmit(now, slot, queue);
        }
        None
    }

    /// Removes and returns a link's oldest held message if more than [`HELD_MAX`] messages are in flight.
    pub(crate) fn evict_overflow(&mut self, from: MonId, to: MonId) -> Option<Flight> {
        if self.in_flight() <= HELD_MAX {
            return None;
        }
        let held_slots = &mut self.link_mut(from, to).held_slots;
        if held_slots.len() <= MIN_HELD_PER_LINK {
            return None;
        }

        let slot = held_slots.pop_front()?;
        self.take(slot)
    }

    fn insert_flight(&mut self, flight: Flight) -> u32 {
        self.flight_counts_by_kind[flight.message.body.kind() as usize] += 1;

        if let Some(slot) = self.free_slots.pop() {
            self.flights[slot as usize] = Some(flight);
            return slot;
        }
        self.flights.push(Some(flight));
        self.flights.len() as u32 - 1
    }

    /// Samples a latency, and schedules the arrival of the message in `slot`.
    fn transmit(&mut self, departs_at: Time, slot: u32, queue: &mut Queue) {
        let Some(flight) = self.flights[slot as usize].as_mut() else {
            return;
        };
        let link_index = flight.message.from.index() * self.monitor_count + flight.to.index();
        let link = &mut self.links[link_index];

        let (min, max) = link.latency.unwrap_or(self.latency);
        flight.transit_time = self.latency_rngs[link_index].span(min, max) + flight.extra_delay;
        flight.extra_delay = Span::ZERO;
        flight.departure = departs_at;

        let mut arrives_at = departs_at + flight.transit_time;
        if self.session == Session::Lossy {
            // Add at least 1 µs, so that simulated time advances even with zero latency.
            arrives_at = arrives_at.max(departs_at.just_after());
        } else {
            // Sessions are ordered, so a message cannot overtake the previous one.
            arrives_at = arrives_at.max(link.last_arrival_time.just_after());
            link.last_arrival_time = arrives_at;
        }
        self.schedule_arrival(slot, arrives_at, queue);
    }

    fn schedule_arrival(&mut self, slot: u32, arrives_at: Time, queue: &mut Queue) {
        let Some(flight) = self.flights[slot as usize].as_mut() else {
            return;
        };
        let token = self.next_token;
        self.next_token = token.wrapping_add(1);
        flight.due = Some(arrives_at);
        flight.arrival_token = token;

        insert_sorted(&mut self.scheduled_slots, slot);
        if flight.message.body.kind() != Kind::Ping {
            insert_sorted(&mut self.scheduled_non_ping_slots, slot);
        }
        queue.push(arrives_at, Task::Arrival { slot, token });
    }

    fn cancel_arrival(&mut self, slot: u32) {
        for slots in [&mut self.scheduled_slots, &mut self.scheduled_non_ping_slots] {
            if let Ok(index) = slots.binary_search(&slot) {
                slots.remove(index);
            }
        }
    }

    pub fn in_slot(&self, slot: u32) -> Option<&Flight> {
        self.flights.get(slot as usize)?.as_ref()
    }

    /// Returns the receiver of a queued arrival, or `None` if the message was since lost, held or rescheduled.
    pub(crate) fn receiver(&self, slot: u32, token: u32) -> Option<MonId> {
        let flight = self.in_slot(slot)?;
        let is_current = flight.due.is_some() && flight.arrival_token == token;
        is_current.then_some(flight.to)
    }

    /// Removes and returns the message in `slot`, and frees the slot.
    pub(crate) fn take(&mut self, slot: u32) -> Option<Flight> {
        let flight = self.flights.get_mut(slot as usize)?.take();
        if let Some(flight) = &flight {
            self.free_slots.push(slot);
            self.cancel_arrival(slot);
            self.flight_counts_by_kind[flight.message.body.kind() as usize] -= 1;
        }

        // Clear `flights` once all slots are free, so that it does not stay large after a burst.
        if self.free_slots.len() == self.flights.len() {
            self.flights.clear();
            self.free_slots.clear();
        }
        flight
    }

    fn take_matching_messages(&mut self, predicate: &dyn Fn(&Flight) -> bool) -> Vec<Flight> {
        let mut taken_messages = Vec::new();
        for slot in self.slots_in_send_order(predicate) {
            taken_messages.extend(self.take(slot));
        }
        taken_messages
    }

    fn slots_between(&self, from: MonId, to: MonId) -> Vec<u32> {
        self.slots_in_send_order(&|flight| flight.is_on_link(from, to))
    }

    fn slots_in_send_order(&self, predicate: &dyn Fn(&Flight) -> bool) -> Vec<u32> {
        let mut matches: Vec<(EventId, u32)> = Vec::new();
        for (slot, flight) in self.flights.iter().enumerate() {
            if let Some(flight) = flight
                && predicate(flight)
            {
                matches.push((flight.sent_by, slot as u32));
            }
        }

        matches.sort_by_cached_key(|(sent_by, _)| u64::from(sent_by.get()));
        matches.into_iter().map(|(_, slot)| slot).collect()
    }
}

fn insert_sorted(slots: &mut Vec<u32>, slot: u32) {
    if let Err(index) = slots.binary_search(&slot) {
        slots.insert(index, slot);
    }
}
