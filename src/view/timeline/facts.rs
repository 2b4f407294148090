//! The timeline's data, indexed by time. It is read from a player (`facts_of_player.rs`) or from real monitors' logs,
//! which leave some values unknown.
//!
//! Messages are available only where the full trace is retained, which in a long run is around the current time.
//! States, victories and actions cover the whole run.

use monscope_core::mon::{Kind, MonId, State, Time};
use monscope_core::scenario::ConceptSet;
use monscope_core::sim::EventId;

use super::Annotations;
use super::scale::{ActivePeriod, Folding};
use super::waits::Wait;

/// The number of consecutive messages in one block of the time index. A range query skips a whole block if all of its
/// messages ended before the range.
const FLIGHTS_PER_BLOCK: usize = 256;

/// A change of a monitor's state or epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    /// The event that caused the change.
    pub event: EventId,
    /// The new state, or `None` if it is unknown.
    pub state: Option<State>,
    /// The new epoch, or `None` if it is unknown.
    pub epoch: Option<u32>,
    /// Whether the monitor was down before this change.
    pub boots: bool,
}

/// The delivery status of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    InFlight,
    Delivered,
    Lost,
    /// The evidence does not show whether the message arrived.
    Unknown,
}

/// A message, from its send to its delivery or loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    pub sent: Time,
    /// The time of delivery or loss, or the expected arrival time while in flight.
    pub end: Time,
    pub send: EventId,
    /// The delivery or drop event, or the send event while in flight.
    pub last: EventId,
    pub kind: Kind,
    pub from: MonId,
    pub to: MonId,
    pub delivery: Delivery,
}

/// The kind of event that a [`Landmark`] marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// An action by the user or the script.
    Action,
    Victory,
    /// An invariant was violated.
    Violation,
    /// A monitor aborted or shut itself down.
    End,
}

/// A notable event that is marked on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Landmark {
    pub at: Time,
    pub event: EventId,
    pub kind: MarkKind,
    /// The affected monitor, if any.
    pub mon: Option<MonId>,
}

/// The data that the timeline draws: a run's state changes, messages, notable events and timeouts, indexed by time.
#[derive(Clone, Debug, Default)]
pub struct Facts {
    /// The names of the monitors, without `mon.`.
    pub(crate) names: Vec<String>,
    /// The playback position.
    pub now: Time,
    /// The latest time that has been simulated or recorded.
    pub until: Time,
    /// The concepts that the labels leave out at the playback position.
    pub hidden: ConceptSet,
    /// Whether leaders can overlap, so that an interval without an outage is not one leader's term.
    pub(super) allows_several_leaders: bool,
    /// The timeouts that delayed the election of a leader, in time order.
    pub(super) waits: Vec<Wait>,
    /// Where to resume updating `waits`: the number of entries from finished outages, and the end of the last such
    /// outage.
    pub(super) waits_checkpoint: (usize, Time),
    /// The id of the oldest event that the trace retains. Messages sent before it are unavailable.
    pub(super) first_event_id: u32,
    pub(super) last_read_id: u32,
    /// The id of the last event that was added to the lanes and marks.
    pub(super) last_history_id: u32,
    /// The time of the last event read.
    pub(super) last_event_time: Time,
    lanes: Vec<Vec<Step>>,
    flights: Vec<Flight>,
    /// The sorted send events of the messages that a link is blocking, but that are too recent for [`Self::is_held`].
    pub(super) newly_blocked: Vec<EventId>,
    latest_end_by_block: Vec<Time>,
    /// The number of blocks at the start of `flights` in which every message has arrived, been lost or been blocked.
    settled_block_count: usize,
    /// The second and later deliveries of duplicated messages.
    duplicates: Vec<Flight>,
    marks: Vec<Landmark>,
    folding: Folding,
    /// Incremented whenever content that was already drawn changes position.
    layout_revision: u32,
    /// The limit on `history_len`. Above it, all data is discarded and reread from the trace, to bound memory use.
    pub(super) max_history_len: usize,
    /// The time until which the first election is treated as startup rather than as an outage.
    pub(super) startup_deadline: Time,
    pub(super) annotations: Option<Annotations>,
    /// The monitors that do not exist until they first boot.
    pub(super) mons_created_later: Vec<MonId>,
    /// The number of trailing entries of `lanes` that are not drawn.
    unused_lane_count: usize,
}

impl Facts {
    /// Creates empty timeline data for the named monitors. `folding` supplies the typical message latency.
    pub fn new(names: Vec<String>, folding: Folding) -> Self {
        Self { lanes: vec![Vec::new(); names.len()], names, folding, max_history_len: usize::MAX, ..Self::default() }
    }

    /// Discards all data read so far, and increments the layout revision.
    pub(super) fn clear(&mut self) {
        let empty = Self::new(std::mem::take(&mut self.names), self.folding.cleared());
        *self = Self {
            layout_revision: self.layout_revision + 1,
            mons_created_later: std::mem::take(&mut self.mons_created_later),
            allows_several_leaders: self.allows_several_leaders,
            ..empty
        };
    }

    pub(crate) fn set_annotations(&mut self, annotations: Annotations) {
        self.annotations = Some(annotations);
    }

    pub const fn is_recorded(&self) -> bool {
        self.annotations.is_some()
    }

    /// Returns the time by which all messages of the first election had arrived, if it finished during normal startup.
    pub fn startup_end(&self) -> Option<Time> {
        // A run starts with map updates blocked, so the second boundary is the end of the first election.
        let &(elected_at, _) = self.writable().get(1)?;
        if elected_at > self.startup_deadline {
            return None;
        }

        let election_period = self.active_periods().iter().take_while(|period| period.from <= elected_at).last()?;
        Some(election_period.to)
    }

    /// Returns the id of the last event that was read.
    pub const fn upto(&self) -> u32 {
        self.last_read_id
    }

    pub const fn folding(&self) -> &Folding {
        &self.folding
    }

    /// Returns the times at which map updates became possible (`true`) or blocked (`false`).
    pub fn writable(&self) -> &[(Time, bool)] {
        self.folding.outage_boundaries()
    }

    pub fn set_writable(&mut self, writable: Vec<(Time, bool)>) {
        if self.folding.set_outage_boundaries(writable) {
            self.layout_revision += 1;
        }
    }

    pub(super) fn set_lane_count(&mut self, count: usize) {
        let unused_count = self.lanes.len().saturating_sub(count);
        if self.unused_lane_count != unused_count {
            self.unused_lane_count = unused_count;
            self.layout_revision += 1;
        }
    }

    pub fn waits(&self) -> &[Wait] {
        &self.waits
    }

    /// Returns a counter that changes whenever content that was already drawn changes position.
    pub const fn moved(&self) -> u32 {
        self.layout_revision
    }

    pub fn marks(&self) -> &[Landmark] {
        &self.marks
    }

    /// Returns the number of monitors that have a visible lane.
    pub fn monitors(&self) -> usize {
        self.lanes.len() - self.unused_lane_count
    }

    /// Returns a monitor's state changes in time order.
    pub fn lane(&self, mon: MonId) -> &[Step] {
        self.lanes.get(mon.index()).map_or(&[], Vec::as_slice)
    }

    /// Returns a monitor's last state change at or before `at`.
    pub(super) fn step_at(&self, mon: MonId, at: Time) -> Option<&Step> {
        let lane = self.lane(mon);
        lane[..lane.partition_point(|step| step.at <= at)].last()
    }

    /// Returns all known messages in send order.
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// Returns the messages in flight at any time from `from` to `to`, in send order. A message that is still blocked
    /// is treated as ending [`Folding::blocked_threshold`] after it was sent.
    pub fn flights_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Flight> {
        let sent_count = self.flights.partition_point(|flight| flight.sent <= to);
        let blocks = self.flights[..sent_count].chunks(FLIGHTS_PER_BLOCK).zip(&self.latest_end_by_block);
        blocks
            .filter(move |(_, latest_end)| **latest_end >= from)
            .flat_map(|(block, _)| block)
            .chain(self.duplicates.iter().filter(move |duplicate| duplicate.sent <= to))
            .filter(move |flight| self.visible_until(flight) >= from)
    }

    /// Returns the last time at which a message's arrow is visible.
    pub(super) fn visible_until(&self, flight: &Flight) -> Time {
        match flight.delivery {
            Delivery::Unknown => flight.sent + self.folding.blocked_threshold(),
            Delivery::InFlight if self.is_held(flight) => flight.sent + self.folding.blocked_threshold(),
            Delivery::InFlight => Time::MAX,
            Delivery::Delivered | Delivery::Lost => flight.end,
        }
    }

    /// Returns the messages sent in `from..to`.
    pub(crate) fn sent_in(&self, from: Time, to: Time) -> &[Flight] {
        let count_before = |at| self.flights.partition_point(|flight| flight.sent < at);
        let start = count_before(from);
        let end = count_before(to).max(start);
        &self.flights[start..end]
    }

    pub fn flight(&self, send_id: EventId) -> Option<&Flight> {
        self.flight_index(send_id).map(|index| &self.flights[index])
    }

    fn flight_index(&self, send_id: EventId) -> Option<usize> {
        self.flights.binary_search_by_key(&send_id, |flight| flight.send).ok()
    }

    /// Whether a message has taken so long that a cut link or a paused monitor must have blocked it.
    pub fn is_held(&self, flight: &Flight) -> bool {
        let end = match flight.delivery {
            Delivery::Unknown => return false,
            Delivery::InFlight => self.last_event_time,
            Delivery::Delivered | Delivery::Lost => flight.end,
        };
        end.since(flight.sent) > self.folding.blocked_threshold()
    }

    /// Returns the number of stored entries other than messages: state changes, marks, active periods and waits.
    pub(super) fn history_len(&self) -> usize {
        let state_change_count: usize = self.lanes.iter().map(Vec::len).sum();
        state_change_count + self.marks.len() + self.active_periods().len() + self.waits.len()
    }

    /// Sets the end time of each full block whose messages have all ended or are stuck, for example on a cut link. A
    /// stuck message may never arrive, and every query would otherwise have to scan its block.
    pub(super) fn settle_blocks(&mut self) {
        while let Some(last_in_block) = self.flights.get((self.settled_block_count + 1) * FLIGHTS_PER_BLOCK - 1) {
            if last_in_block.delivery == Delivery::InFlight && !self.is_held(last_in_block) {
                return;
            }

            self.update_latest_end(self.settled_block_count);
            let has_message_in_flight = self.latest_end_by_block[self.settled_block_count] == Time::MAX;
            if has_message_in_flight {
                return;
            }
            self.settled_block_count += 1;
        }
    }

    /// Recomputes the last time at which any message of a block is visible.
    fn update_latest_end(&mut self, block_index: usize) {
        let flights = self.flights[block_index * FLIGHTS_PER_BLOCK..].iter().take(FLIGHTS_PER_BLOCK);
        if let Some(latest_end) = flights.map(|flight| self.visible_until(flight)).max() {
            self.latest_end_by_block[block_index] = latest_end;
        }
    }

    /// Discards messages sent before the event `event_id`. To limit copying, this waits until many have accumulated,
    /// and then removes whole blocks.
    pub(super) fn discard_flights_before(&mut self, event_id: u32) {
        let stale_count = self.flights.partition_point(|flight| flight.send.get() < event_id);
        if stale_count > self.flights.len() / 8 + FLIGHTS_PER_BLOCK {
            self.discard_oldest_flights(stale_count / FLIGHTS_PER_BLOCK * FLIGHTS_PER_BLOCK);
        }
    }

    /// Discards the oldest `count` messages.
    pub(super) fn discard_oldest_flights(&mut self, count: usize) {
        let block_count = count.div_ceil(FLIGHTS_PER_BLOCK);
        self.flights.drain(..count);
        self.latest_end_by_block.drain(..block_count);
        self.settled_block_count = self.settled_block_count.saturating_sub(block_count);

        let first_sent_at = self.flights.first().map_or(self.last_event_time, |flight| flight.sent);
        self.duplicates.retain(|duplicate| duplicate.sent >= first_sent_at);
    }

    /// Appends a mark. Marks must be added in time order.
    pub fn mark(&mut self, mark: Landmark) {
        self.marks.push(mark);
    }

    /// Records a change of a monitor's state or epoch.
    pub fn step(&mut self, mon: MonId, step: Step) {
        let Some(lane) = self.lanes.get_mut(mon.index()) else {
            return;
        };
        match lane.last_mut() {
            Some(last) if last.state == step.state && last.epoch == step.epoch => {}
            // Of several changes at the same time, keep only the last.
            Some(last) if last.at == step.at => {
                let boots = last.boots || step.boots;
                *last = Step { boots, ..step };
            }
            _ => lane.push(step),
        }
    }

    /// Records a sent message. Messages must be added in send order.
    pub fn send(&mut self, flight: Flight) {
        if self.flights.len().is_multiple_of(FLIGHTS_PER_BLOCK) {
            self.latest_end_by_block.push(Time::ZERO);
        }
        self.flights.push(flight);
        // Make range queries scan this block until it is settled.
        if let Some(latest_end) = self.latest_end_by_block.last_mut() {
            *latest_end = Time::MAX;
        }

        if expands_scale(flight.kind) {
            self.open(flight.sent, flight.sent);
        }
    }

    /// Sets the expected arrival time of a message in flight.
    pub(super) fn set_arrival_time(&mut self, send_id: EventId, arrival_time: Time) {
        if let Some(index) = self.flight_index(send_id) {
            let flight = &mut self.flights[index];
            if flight.delivery == Delivery::InFlight {
                flight.end = arrival_time;
            }
        }
    }

    /// Records that the event `last` delivered or dropped a message.
    pub(crate) fn record_arrival(&mut self, send_id: EventId, delivery: Delivery, end: Time, last: EventId) {
        let Some(index) = self.flight_index(send_id) else {
            return;
        };
        let flight = &mut self.flights[index];
        let finished_flight = Flight { end, last, delivery, ..*flight };
        if flight.delivery != Delivery::InFlight {
            self.duplicates.push(finished_flight);
            return;
        }

        *flight = finished_flight;

        // A blocked message can arrive after its block was settled.
        let latest_end = &mut self.latest_end_by_block[index / FLIGHTS_PER_BLOCK];
        *latest_end = end.max(*latest_end);

        if expands_scale(finished_flight.kind) {
            // The time that a message spent blocked is idle time.
            let was_held = end.since(finished_flight.sent) > self.folding.blocked_threshold();
            let active_from = if was_held { end } else { finished_flight.sent };
            self.open(active_from, end);
        }
    }

    /// Marks the period from `from` to `to` as active, so that the timeline does not compress it as idle time.
    pub(crate) fn open(&mut self, from: Time, to: Time) {
        if self.folding.mark_active(from, to) {
            self.layout_revision += 1;
        }
    }

    /// Returns the periods of activity, which the timeline does not compress.
    pub fn active_periods(&self) -> &[ActivePeriod] {
        self.folding.active_periods()
    }
}

/// Whether the timeline widens the periods in which messages of this kind are in flight. Leases and pings are excluded,
/// because an idle cluster sends them too.
const fn expands_scale(kind: Kind) -> bool {
    !matches!(kind, Kind::Lease | Kind::LeaseAck | Kind::Ping)
}
