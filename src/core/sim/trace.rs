//! The trace: every fact as a small fixed record with its cause. It is the log, and nothing else is.

use std::num::NonZeroU32;

use crate::mon::rank::MONITORS_MAX;
use crate::mon::{Branch, Kind, MonId, RankSet, State, Time, Timer, named};

/// Names an event of a run; they count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub NonZeroU32);

impl EventId {
    pub const fn get(self) -> u32 {
        self.0.get()
    }
}

named! {
    /// What an event is. A new kind goes to the end: the rolling hash of a run knows it by its number.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[repr(u8)]
    pub enum EventKind by name {
        User => "user",
        /// A process starts; its monitor bootstraps.
        Boot => "boot",
        /// A monitor carries out a command (`quorum exit`, `quorum enter`).
        Command => "command",
        Send => "send",
        Deliver => "deliver",
        /// A message is lost; its cause is its send, and `missing` names what explains the loss.
        Drop => "drop",
        Timer => "timer",
        State => "state",
        Epoch => "epoch",
        Victory => "victory",
        Exit => "exit",
        /// An assertion of Ceph's failed: the process went down. The path's last branch says which.
        Abort => "abort",
        Violation => "violation",
        /// A commit that was queued for the disk is written; its cause is what queued it.
        Write => "write",
        /// A leader compared the clocks; see [`Event::skewed`]. It occurs only in runs in which a clock was set.
        Timecheck => "timecheck",
    }
}

impl EventKind {
    /// Did a monitor handle an input here? (Such an event has a path.)
    pub const fn is_handled(self) -> bool {
        matches!(self, Self::Boot | Self::Command | Self::Deliver | Self::Timer | Self::Write)
    }
}

named! {
    /// Why a message was lost.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    #[repr(u8)]
    pub enum Loss by name {
        /// No process listens at the address.
        PeerDown => "peer_down",
        /// An end of the session died while the message was on its way.
        EndDied => "end_died",
        /// The session was dropped (a rank changed).
        SessionDropped => "session_dropped",
        Network => "network",
        Cut => "cut",
        /// It was sent in the session of a process that is gone; the one that runs now will not have it.
        StaleSession => "stale_session",
        ByHand => "by_hand",
    }
}

/// The most branches an event's record lists.
pub const PATH_MAX: usize = 8;

/// How many of them fit a word of the rolling hash; only a longer path adds another.
const PATH_WORD: usize = 4;

/// A fact of the run. Small and fixed: values, and before and after, are computed again when somebody looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub id: EventId,
    /// The event behind it: the send of a delivery, the arming of a timer, the input that led to a send.
    pub cause: Option<EventId>,
    /// What a timer waited for in vain, or what explains a loss.
    pub missing: Option<EventId>,
    pub at: Time,
    pub kind: EventKind,
    pub mon: Option<MonId>,
    /// The other monitor: receiver of a send, sender of a delivery.
    pub peer: Option<MonId>,
    pub message: Option<Kind>,
    /// The epoch the message carries; 0: none.
    pub message_epoch: u32,
    pub timer: Option<Timer>,
    pub loss: Option<Loss>,
    pub state_before: State,
    /// The monitor's state after.
    pub state: State,
    pub epoch_before: u32,
    /// The monitor's election epoch after.
    pub epoch: u32,
    /// Whether the monitor has all it needs to serve after it (its Paxos is active).
    pub active: bool,
    pub quorum: RankSet,
    /// The branches taken, each where it was taken first.
    pub path: [Option<Branch>; PATH_MAX],
    /// For [`EventKind::User`], the place of the action in the run's list of actions; for a violation, the property's
    /// number; for a time check, one bit for each monitor with clock skew.
    pub index: u32,
}

impl Event {
    pub fn branches(&self) -> impl Iterator<Item = Branch> + '_ {
        self.path.iter().flatten().copied()
    }

    pub fn branch(&self) -> Option<Branch> {
        self.branches().last()
    }

    /// The monitors that a time check found to have clock skew. Empty for other events.
    pub fn skewed(&self) -> impl Iterator<Item = MonId> + use<> {
        let bits = if self.kind == EventKind::Timecheck { self.index } else { 0 };
        RankSet(bits.into()).iter().map(|bit| MonId(bit.0))
    }

    /// Is it kept when others around it are not any more? What people did, what became of each monitor, who won, what
    /// broke: there is little of it, and it explains what happens long after.
    pub const fn is_kept(&self) -> bool {
        matches!(
            self.kind,
            EventKind::User
                | EventKind::State
                | EventKind::Victory
                | EventKind::Violation
                | EventKind::Abort
                | EventKind::Exit
        )
    }

    /// The record as a few words, for the run's rolling hash.
    fn words(&self) -> [u64; 6] {
        let id = |event: Option<EventId>| event.map_or(0, |event| u64::from(event.get()));
        let mon = |mon: Option<MonId>| mon.map_or(255, |mon| u64::from(mon.0));
        let path = path_word(&self.path[..PATH_WORD]);
        let kinds = (self.kind as u64) << 32
            | self.message.map_or(255, |kind| kind as u64) << 24
            | self.timer.map_or(255, |timer| timer as u64) << 16
            | self.loss.map_or(255, |loss| loss as u64) << 8
            | self.state as u64;
        [
            self.at.0,
            kinds << 16 | mon(self.mon) << 8 | mon(self.peer),
            u64::from(self.epoch) << 32 | u64::from(self.message_epoch),
            id(self.cause) << 32 | id(self.missing),
            path,
            self.quorum.0,
        ]
    }

    /// Folds the record into a rolling hash: equal histories, and only they, keep equal hashes.
    pub fn fold(&self, hash: u64) -> u64 {
        let more = path_word(&self.path[PATH_WORD..]);
        let words = self.words().into_iter();
        words.chain((more > 0).then_some(more)).fold(hash, |hash, word| {
            let mixed = (hash ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
            mixed ^ (mixed >> 29)
        })
    }
}

fn path_word(path: &[Option<Branch>]) -> u64 {
    path.iter().fold(0, |all, branch| all << 16 | branch.map_or(0, |branch| branch as u64 + 1))
}

/// The most events that are kept in a row; when there are as many, the oldest quarter goes. Ten minutes with 50 000
/// messages have fewer.
pub const EVENTS_KEPT: usize = 3 << 16;

/// The most marks that are kept of a whole run. When there are as many, the oldest changes of state go first, and what
/// people or the script did stays.
pub const MARKS_KEPT: usize = 1 << 15;

/// What is known of a run's events: all of one stretch of it, which ends with the latest unless somebody went back
/// further than it reaches; and of the whole run the few that explain others long after ([`Event::is_kept`]).
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// How many events there were before the stretch.
    pub(crate) before: u32,
    events: Vec<Event>,
    /// What is kept of the whole run, in order; those of the stretch are among them.
    pub(crate) marks: Vec<Event>,
    /// The latest event that was ever recorded, and not forgotten since; 0: none.
    pub(crate) last: u32,
    off: bool,
}

impl Trace {
    /// A trace that keeps nothing: for a replay whose events are known.
    pub fn off() -> Self {
        Self { off: true, ..Self::default() }
    }

    /// Adds an event. One that is there already, or came before the stretch (a replay), changes nothing; one that comes
    /// later than the next one begins a new stretch.
    pub fn record(&mut self, event: Event) {
        let (id, end) = (event.id.get(), self.before + self.events.len() as u32);
        if self.off || id <= end {
            return;
        }
        if id > end + 1 || self.events.len() == self.events.capacity() {
            self.make_room(id);
        }
        self.events.push(event);
        if id > self.last {
            self.last = id;
            if event.is_kept() {
                self.mark(event);
            }
        }
    }

    /// Makes room for the event of this id, which is seldom needed.
    #[cold]
    fn make_room(&mut self, id: u32) {
        let kept = self.events.len();
        if id > self.before + kept as u32 + 1 {
            self.begin_after(id - 1);
        } else if kept >= EVENTS_KEPT {
            self.events.drain(..EVENTS_KEPT / 4);
            self.before += EVENTS_KEPT as u32 / 4;
        } else {
            // By doubling, but not beyond what is ever needed.
            self.events.reserve_exact(kept.max(64).min(EVENTS_KEPT - kept));
        }
    }

    #[inline(never)]
    fn mark(&mut self, event: Event) {
        if self.marks.len() >= MARKS_KEPT {
            self.shed_marks();
        }
        self.marks.push(event);
    }

    /// Makes room for marks. Of each monitor it stays known what it was where the kept changes begin.
    fn shed_marks(&mut self) {
        let old = self.marks[MARKS_KEPT / 2].id;
        let mut latest = [None; MONITORS_MAX];
        for mark in self.marks.iter().take_while(|mark| mark.id < old) {
            if let (EventKind::State, Some(mon)) = (mark.kind, mark.mon) {
                latest[mon.index()] = Some(mark.id);
            }
        }
        self.marks.retain(|mark| mark.id >= old || mark.kind != EventKind::State || latest.contains(&Some(mark.id)));
        if self.marks.len() > MARKS_KEPT / 4 * 3 {
            self.marks.retain(|mark| mark.id >= old || mark.kind == EventKind::User);
        }
    }

    pub fn begin_after(&mut self, event: u32) {
        self.events.clear();
        self.before = event;
    }

    /// Forgets every event after this id.
    pub fn truncate(&mut self, last: u32) {
        self.events.truncate(last.saturating_sub(self.before) as usize);
        self.before = self.before.min(last);
        let marks = self.marks.partition_point(|mark| mark.id.get() <= last);
        self.marks.truncate(marks);
        self.last = self.last.min(last);
    }

    /// The events of the stretch, in order and without gaps.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Those of them after an event (0: from the first one on), up to another one.
    pub fn between(&self, after: u32, until: u32) -> &[Event] {
        let place = |event: u32| self.events.len().min(event.saturating_sub(self.before) as usize);
        let until = place(until);
        &self.events[place(after).min(until)..until]
    }

    pub fn get(&self, id: EventId) -> Option<&Event> {
        match (id.get() - 1).checked_sub(self.before) {
            Some(place) if (place as usize) < self.events.len() => self.events.get(place as usize),
            _ => {
                let place = self.marks.binary_search_by_key(&id, |mark| mark.id);
                place.ok().map(|place| &self.marks[place])
            }
        }
    }
}
