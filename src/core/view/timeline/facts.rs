//! What the timeline knows of a run, looked up by time. A player tells it (`facts_of_player.rs`); the logs of
//! real monitors can do so too, and leave out what nobody knows.
//!
//! Messages are known where all events are; in a long run that is around the present. What each monitor was, who won
//! and what people did is known of all of it.

use super::Annotations;
use super::scale::{Folding, Stretch};
use super::waits::Wait;
use crate::mon::{Kind, MonId, State, Time};
use crate::sim::EventId;

/// How many flights share one "latest end": what was sent long before a stretch of time and lands in it is found
/// without looking at everything that lies between.
const BLOCK: usize = 256;

/// From an instant on, a monitor is in this state and epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    /// The event that made it so.
    pub event: EventId,
    /// `None`: nobody knows.
    pub state: Option<State>,
    /// `None`: nobody knows.
    pub epoch: Option<u32>,
    /// Did its process not run before?
    pub boots: bool,
}

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Flying,
    Landed,
    Lost,
    /// Nobody knows.
    Unknown,
}

/// A message, from its send to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    pub sent: Time,
    /// When it ended; while it is flying, when it is going to.
    pub end: Time,
    pub send: EventId,
    /// The event of its end; that of its send while it is flying.
    pub last: EventId,
    pub kind: Kind,
    pub from: MonId,
    pub to: MonId,
    pub fate: Fate,
}

/// What a marker stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A person or the script did something.
    Deed,
    Victory,
    /// A property that must hold was broken.
    Violation,
    /// A process ended by itself.
    End,
}

/// An instant worth finding again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Landmark {
    pub at: Time,
    pub event: EventId,
    pub kind: MarkKind,
    /// Whom it is about.
    pub mon: Option<MonId>,
}

/// What is known of a run, by time.
#[derive(Clone, Debug, Default)]
pub struct Facts {
    /// The names of the monitors, without `mon.`.
    pub names: Vec<String>,
    /// The present instant.
    pub now: Time,
    /// Up to when the run is known.
    pub until: Time,
    /// What kept the cluster from electing a leader, in order of time.
    pub(super) waits: Vec<Wait>,
    /// So many of them lie in outages that ended, the last one then.
    pub(super) over: (usize, Time),
    /// Where the events begin of which the messages are known, and up to which they were read.
    pub(super) begin: u32,
    pub(super) read: u32,
    /// The latest event that is told in the lanes and by marks.
    pub(super) told: u32,
    /// When the latest event was.
    pub(super) latest: Time,
    lanes: Vec<Vec<Step>>,
    flights: Vec<Flight>,
    latest_end: Vec<Time>,
    /// So many blocks are known to have nothing on its way any more that isn't held.
    quiet: usize,
    /// What landed more than once: each time after the first.
    copies: Vec<Flight>,
    marks: Vec<Landmark>,
    folding: Folding,
    /// Counts the times that a part of the squeezed scale which was shown already came out differently.
    moved: u32,
    /// When it knows more than this that stays, it begins anew.
    pub(super) most: usize,
    /// Until this time, the first election is not shown as an outage.
    pub(super) startup_limit: Time,
    pub(super) annotations: Option<Annotations>,
    /// The monitors that do not exist until they first boot.
    pub(super) created_later: Vec<MonId>,
    /// How many lanes at the end are not drawn.
    unused_lanes: usize,
}

impl Facts {
    /// Nothing is known yet of a cluster of these monitors; `folding` says what a usual flight is.
    pub fn new(names: Vec<String>, folding: Folding) -> Self {
        Self { lanes: vec![Vec::new(); names.len()], names, folding, most: usize::MAX, ..Self::default() }
    }

    /// Forgets all that it was told, but not that the scale has moved.
    pub(super) fn clear(&mut self) {
        let names = std::mem::take(&mut self.names);
        let (moved, created_later) = (self.moved + 1, std::mem::take(&mut self.created_later));
        *self = Self { moved, created_later, ..Self::new(names, self.folding.emptied()) };
    }

    pub(in crate::view) fn annotate(&mut self, annotations: Annotations) {
        self.annotations = Some(annotations);
    }

    pub const fn is_recorded(&self) -> bool {
        self.annotations.is_some()
    }

    /// When the messages of an undisturbed first election had all arrived.
    pub fn startup_end(&self) -> Option<Time> {
        let (elected, _) = self.writable().get(1).filter(|(at, _)| *at <= self.startup_limit)?;
        Some(self.stretches().iter().take_while(|stretch| stretch.from <= *elected).last()?.to)
    }

    /// The latest event of which it has read all.
    pub const fn upto(&self) -> u32 {
        self.read
    }

    pub const fn folding(&self) -> &Folding {
        &self.folding
    }

    /// From when on maps can be updated, or not.
    pub fn writable(&self) -> &[(Time, bool)] {
        self.folding.writable()
    }

    pub fn set_writable(&mut self, writable: Vec<(Time, bool)>) {
        if self.folding.set_writable(writable) {
            self.moved += 1;
        }
    }

    pub(super) fn set_lane_count(&mut self, count: usize) {
        let unused = self.lanes.len().saturating_sub(count);
        self.moved += u32::from(std::mem::replace(&mut self.unused_lanes, unused) != unused);
    }

    pub fn waits(&self) -> &[Wait] {
        &self.waits
    }

    /// Changes when a part of the squeezed scale that was there already has moved.
    pub const fn moved(&self) -> u32 {
        self.moved
    }

    pub fn marks(&self) -> &[Landmark] {
        &self.marks
    }

    pub fn monitors(&self) -> usize {
        self.lanes.len() - self.unused_lanes
    }

    /// What a monitor was from when on, in order of time.
    pub fn lane(&self, mon: MonId) -> &[Step] {
        self.lanes.get(mon.index()).map_or(&[], Vec::as_slice)
    }

    /// All messages that are known, in the order in which they were sent.
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// The messages on their way at some instant from `from` to `to`, in the order in which they were sent. One that is
    /// held, and has not landed, is on its way for as long as messages ever fly.
    pub fn flights_in(&self, from: Time, to: Time) -> impl Iterator<Item = &Flight> {
        let count = self.flights.partition_point(|flight| flight.sent <= to);
        let blocks = self.flights[..count].chunks(BLOCK).zip(&self.latest_end);
        blocks
            .filter(move |(_, latest)| **latest >= from)
            .flat_map(|(block, _)| block)
            .chain(self.copies.iter().filter(move |copy| copy.sent <= to))
            .filter(move |flight| self.seen_until(flight) >= from)
    }

    /// Until when a message is on its way, as far as there is anything to be seen of that.
    pub(super) fn seen_until(&self, flight: &Flight) -> Time {
        match flight.fate {
            Fate::Unknown => flight.sent + self.folding.held(),
            Fate::Flying if self.is_held(flight) => flight.sent + self.folding.held(),
            Fate::Flying => Time(u64::MAX),
            Fate::Landed | Fate::Lost => flight.end,
        }
    }

    /// The messages that were sent from an instant on, before another one.
    pub fn sent_in(&self, from: Time, to: Time) -> &[Flight] {
        let before = |at| self.flights.partition_point(|flight| flight.sent < at);
        &self.flights[before(from)..before(to).max(before(from))]
    }

    pub fn flight(&self, send: EventId) -> Option<&Flight> {
        self.place(send).map(|place| &self.flights[place])
    }

    fn place(&self, send: EventId) -> Option<usize> {
        self.flights.binary_search_by_key(&send, |flight| flight.send).ok()
    }

    /// Was it, or is it, on its way for longer than a message flies: held by a cut, or by a pause?
    pub fn is_held(&self, flight: &Flight) -> bool {
        let end = match flight.fate {
            Fate::Unknown => return false,
            Fate::Flying => self.latest,
            Fate::Landed | Fate::Lost => flight.end,
        };
        end.since(flight.sent) > self.folding.held()
    }

    /// How much it knows that stays when messages go.
    pub(super) fn lasting(&self) -> usize {
        let steps: usize = self.lanes.iter().map(Vec::len).sum();
        steps + self.marks.len() + self.stretches().len() + self.waits.len()
    }

    /// What is held may never land: blocks in which nothing else flies are not looked through for its sake.
    pub(super) fn settle(&mut self) {
        while let Some(last) = self.flights.get((self.quiet + 1) * BLOCK - 1) {
            if last.fate == Fate::Flying && !self.is_held(last) {
                return;
            }
            self.find_latest(self.quiet);
            if self.latest_end[self.quiet] == Time(u64::MAX) {
                return;
            }
            self.quiet += 1;
        }
    }

    /// Finds out until when something of a block is on its way.
    fn find_latest(&mut self, block: usize) {
        let flights = self.flights[block * BLOCK..].iter().take(BLOCK);
        if let Some(latest) = flights.map(|flight| self.seen_until(flight)).max() {
            self.latest_end[block] = latest;
        }
    }

    /// Forgets the messages sent before an event: seldom, and by whole blocks.
    pub(super) fn forget_before(&mut self, event: u32) {
        let gone = self.flights.partition_point(|f| f.send.get() < event);
        if gone > self.flights.len() / 8 + BLOCK {
            self.forget_flights(gone / BLOCK * BLOCK);
        }
    }

    /// Forgets so many of the messages, from the first one on.
    pub(super) fn forget_flights(&mut self, count: usize) {
        self.flights.drain(..count);
        self.latest_end.drain(..count.div_ceil(BLOCK));
        self.quiet = self.quiet.saturating_sub(count.div_ceil(BLOCK));
        let first = self.flights.first().map_or(self.latest, |first| first.sent);
        self.copies.retain(|copy| copy.sent >= first);
    }

    /// Something happened that is to be found again; they come in order.
    pub fn mark(&mut self, mark: Landmark) {
        self.marks.push(mark);
    }

    /// A monitor is something else from now on.
    pub fn step(&mut self, mon: MonId, step: Step) {
        let Some(lane) = self.lanes.get_mut(mon.index()) else {
            return;
        };
        match lane.last_mut() {
            Some(last) if last.state == step.state && last.epoch == step.epoch => {}
            // Of several changes at an instant only the last one lasts.
            Some(last) if last.at == step.at => {
                let boots = last.boots || step.boots;
                *last = Step { boots, ..step };
            }
            _ => lane.push(step),
        }
    }

    /// A message leaves; they come in order.
    pub fn send(&mut self, flight: Flight) {
        if self.flights.len().is_multiple_of(BLOCK) {
            self.latest_end.push(Time::ZERO);
        }
        self.flights.push(flight);
        // It may never land: until it does, it counts as on its way.
        if let Some(latest) = self.latest_end.last_mut() {
            *latest = Time(u64::MAX);
        }
        if opens(flight.kind) {
            self.open(flight.sent, flight.sent);
        }
    }

    /// A message that is on its way is going to land then.
    pub(super) fn expect(&mut self, send: EventId, due: Time) {
        if let Some(place) = self.place(send) {
            let flight = &mut self.flights[place];
            if flight.fate == Fate::Flying {
                flight.end = due;
            }
        }
    }

    /// A message ends, by this event.
    pub fn land(&mut self, send: EventId, fate: Fate, end: Time, last: EventId) {
        let Some(place) = self.place(send) else {
            return;
        };
        let flight = &mut self.flights[place];
        let landed = Flight { end, last, fate, ..*flight };
        if flight.fate != Fate::Flying {
            return self.copies.push(landed);
        }
        *flight = landed;
        self.find_latest(place / BLOCK);
        if opens(landed.kind) {
            let held = end.since(landed.sent) > self.folding.held();
            self.open(if held { end } else { landed.sent }, end);
        }
    }

    /// Something happens from `from` to `to`: the squeezed scale is open there.
    pub fn open(&mut self, from: Time, to: Time) {
        if self.folding.open(from, to) {
            self.moved += 1;
        }
    }

    /// The stretches of the squeezed scale.
    pub fn stretches(&self) -> &[Stretch] {
        self.folding.stretches()
    }
}

/// Does a flight of this kind open the squeezed scale? Leases and pings come and go all the time.
pub(crate) const fn opens(kind: Kind) -> bool {
    !matches!(kind, Kind::Lease | Kind::LeaseAck | Kind::Ping)
}
