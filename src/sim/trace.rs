//! The event log of a run. Each event is a small fixed-size record that links to its cause.

use std::num::NonZeroU32;

use monscope_mon::decision::Step;
use monscope_mon::rank::MONITORS_MAX;
use monscope_mon::{Branch, Kind, MonId, Rank, RankSet, State, Time, Timer, named};

use crate::Property;

/// The 1-based id of an event within a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub NonZeroU32);

impl EventId {
    /// Returns the id as a number.
    pub const fn get(self) -> u32 {
        self.0.get()
    }
}

named! {
    /// The type of an event. Add new variants at the end, because the run's hash includes the discriminant.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[repr(u8)]
    pub enum EventKind by name {
        User => "user",
        /// A process starts; its monitor bootstraps.
        Boot => "boot",
        /// A monitor handles a command, such as `quorum exit`.
        Command => "command",
        Send => "send",
        Deliver => "deliver",
        /// A message is lost. `cause` is the send event, and `related` is the event responsible for the loss.
        Drop => "drop",
        Timer => "timer",
        State => "state",
        Epoch => "epoch",
        Victory => "victory",
        Exit => "exit",
        /// A Ceph assertion failed and ended the process. The last branch of the path identifies the assertion.
        Abort => "abort",
        Violation => "violation",
        /// A commit finishes writing to disk. `cause` is the event that queued it.
        Write => "write",
        /// A leader compares its peons' clocks with its own; see [`Event::skewed`]. Occurs only in runs in which a
        /// clock was set.
        Timecheck => "timecheck",
    }
}

impl EventKind {
    /// Returns whether events of this kind record a monitor handling an input, and so list the branches taken in
    /// [`Event::path`].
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
        /// The sender or receiver died while the message was in flight.
        EndDied => "end_died",
        /// A monitor closed its sessions because its rank changed.
        SessionDropped => "session_dropped",
        /// Random loss under `Session::Lossy`.
        Network => "network",
        /// The link is cut under `Session::Lossy`, or the link is holding too many messages, even if it is not cut.
        Cut => "cut",
        /// The message was sent in a session with a process that has since restarted.
        StaleSession => "stale_session",
        /// An action dropped the message deliberately: either this single message, or its kind with a filter.
        Action => "by_hand",
    }
}

/// The maximum number of branches stored in an event.
pub(crate) const PATH_MAX: usize = 8;

/// The number of branch ids that fit in one `u64` when an event is hashed. Any further branches go in a second `u64`.
const BRANCHES_PER_WORD: usize = 4;

/// The data that only some kinds of [`Event`] have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    None,
    /// For [`EventKind::User`], the action's index in the script.
    ScriptIndex(u32),
    /// For [`EventKind::Victory`].
    WinnerRank(Rank),
    /// For [`EventKind::Violation`].
    Violation {
        property: Property,
        is_due_to_duplicate: bool,
    },
    /// For [`EventKind::Timecheck`], one bit for each monitor with clock skew.
    SkewMask(u32),
    /// For an input that counted a vote, the candidate's votes so far and the size of its monmap.
    VoteTally {
        votes: u8,
        members: u8,
    },
}

impl Payload {
    /// Returns the tally after `step`, if it counts a vote.
    pub(super) fn vote_tally(step: &Step) -> Option<Self> {
        if !step.branch.counts_vote() {
            return None;
        }
        let [voters, member_count, _] = step.values;
        Some(Self::VoteTally { votes: voters.count_ones() as u8, members: member_count as u8 })
    }
}

/// An entry in the trace. To stay small, it omits the monitor's full state and the values behind its decisions, which
/// are recomputed on demand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub id: EventId,
    /// The direct cause: the send event of a delivery, the event that armed a timer, or the input that produced a send.
    pub cause: Option<EventId>,
    /// A related earlier event: the fault behind a timeout or a lost message, or the event that a violation conflicts
    /// with.
    pub related: Option<EventId>,
    pub at: Time,
    pub kind: EventKind,
    pub mon: Option<MonId>,
    /// The other monitor: receiver of a send, sender of a delivery.
    pub peer: Option<MonId>,
    pub message: Option<Kind>,
    /// The epoch in the message, or 0 if it has none.
    pub message_epoch: u32,
    pub timer: Option<Timer>,
    pub loss: Option<Loss>,
    pub state_before: State,
    /// The monitor's state after the event.
    pub state: State,
    pub epoch_before: u32,
    /// The monitor's election epoch after the event.
    pub epoch: u32,
    /// Whether the monitor's Paxos is active after the event.
    pub active: bool,
    pub quorum: RankSet,
    /// The distinct decision branches that the monitor's handler took, in order of first occurrence.
    pub path: [Option<Branch>; PATH_MAX],
    pub payload: Payload,
}

impl Event {
    pub fn branches(&self) -> impl Iterator<Item = Branch> + '_ {
        self.path.iter().flatten().copied()
    }

    pub fn branch(&self) -> Option<Branch> {
        self.branches().last()
    }

    /// For an action, its index in the script.
    pub const fn script_index(&self) -> Option<u32> {
        let Payload::ScriptIndex(index) = self.payload else { return None };
        Some(index)
    }

    /// For a victory, the winner's rank.
    pub const fn winner_rank(&self) -> Option<Rank> {
        let Payload::WinnerRank(rank) = self.payload else { return None };
        Some(rank)
    }

    /// The candidate's votes so far and the size of its monmap. Both are 0 if the event counted no vote.
    pub const fn vote_tally(&self) -> (u32, u32) {
        let Payload::VoteTally { votes, members } = self.payload else { return (0, 0) };
        (votes as u32, members as u32)
    }

    /// The property whose violation this event reports, if any.
    pub const fn violated_property(&self) -> Option<Property> {
        let Payload::Violation { property, .. } = self.payload else { return None };
        Some(property)
    }

    /// For a violation, whether a duplicated message caused it.
    pub const fn is_due_to_duplicate(&self) -> bool {
        matches!(self.payload, Payload::Violation { is_due_to_duplicate: true, .. })
    }

    /// The monitors that a time check found to have clock skew. Empty for other events.
    pub fn skewed(&self) -> impl Iterator<Item = MonId> + use<> {
        let skew_mask = if let Payload::SkewMask(mask) = self.payload { mask } else { 0 };
        RankSet(skew_mask.into()).iter().map(|bit| MonId(bit.0))
    }

    /// Returns whether this is a key event, which the trace keeps after discarding the events around it. Key events are
    /// rare, and can explain much later events.
    const fn is_key_event(&self) -> bool {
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

    /// Packs the event into words for the run's rolling hash.
    fn hash_words(&self) -> [u64; 6] {
        let encode_event_id = |event: Option<EventId>| event.map_or(0, |event| u64::from(event.get()));
        let encode_mon = |mon: Option<MonId>| mon.map_or(255, |mon| u64::from(mon.0));
        let packed_branches = pack_branches(&self.path[..BRANCHES_PER_WORD]);
        let packed_discriminants = (self.kind as u64) << 32
            | self.message.map_or(255, |kind| kind as u64) << 24
            | self.timer.map_or(255, |timer| timer as u64) << 16
            | self.loss.map_or(255, |loss| loss as u64) << 8
            | self.state as u64;

        [
            self.at.as_micros(),
            packed_discriminants << 16 | encode_mon(self.mon) << 8 | encode_mon(self.peer),
            u64::from(self.epoch) << 32 | u64::from(self.message_epoch),
            encode_event_id(self.cause) << 32 | encode_event_id(self.related),
            packed_branches,
            self.quorum.0,
        ]
    }

    /// Folds the event into a rolling hash that identifies the run's history.
    pub(crate) fn fold(&self, hash: u64) -> u64 {
        let hash = self.hash_words().into_iter().fold(hash, mix_word);
        // Skip an empty second word, so that the hashes of runs with only short paths do not depend on `PATH_MAX`.
        match pack_branches(&self.path[BRANCHES_PER_WORD..]) {
            0 => hash,
            extra_branches => mix_word(hash, extra_branches),
        }
    }
}

const fn mix_word(hash: u64, word: u64) -> u64 {
    let mixed = (hash ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    mixed ^ (mixed >> 29)
}

fn pack_branches(path: &[Option<Branch>]) -> u64 {
    let encode_branch = |branch: Option<Branch>| branch.map_or(0, |branch| branch as u64 + 1);
    path.iter().fold(0, |word, branch| word << 16 | encode_branch(*branch))
}

/// The maximum number of consecutive events kept. At the limit, the oldest quarter is evicted. A ten-minute run with
/// 50,000 messages fits.
pub const EVENTS_KEPT: usize = 3 << 16;

/// The maximum number of key events (see `Event::is_key_event`) in a trace. At the limit, the oldest state changes
/// are evicted first. Actions are never evicted.
pub const MARKS_KEPT: usize = 1 << 15;

/// The stored events of a run: a window of consecutive events, plus the key events (`Event::is_key_event`) of the
/// whole run.
///
/// The window normally ends at the latest event. Seeking to before its start moves it back.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// The number of events that occurred before the first one in `events`.
    pub window_offset: u32,
    events: Vec<Event>,
    /// The key events (`Event::is_key_event`) of the whole run in order, including those inside the window.
    pub marks: Vec<Event>,
    /// The highest event id recorded and not truncated, or 0 if there is none.
    pub last_id: u32,
    is_disabled: bool,
}

impl Trace {
    /// Creates a trace that discards all events, for replays.
    pub fn off() -> Self {
        Self { is_disabled: true, ..Self::default() }
    }

    /// Appends an event. Ignores an event whose id is at or before the end of the window, as happens during a replay.
    /// If ids were skipped, discards the window and starts a new one.
    pub fn record(&mut self, event: Event) {
        let id = event.id.get();
        let last_window_id = self.window_offset + self.events.len() as u32;
        if self.is_disabled || id <= last_window_id {
            return;
        }

        if id > last_window_id + 1 || self.events.len() == self.events.capacity() {
            self.make_room(id);
        }
        self.events.push(event);

        // A replayed event is not new, so it must not be added to the key events again.
        if id > self.last_id {
            self.last_id = id;
            if event.is_key_event() {
                self.push_key_event(event);
            }
        }
    }

    /// Restarts, trims or grows the window so that event `id` can be appended.
    #[cold]
    fn make_room(&mut self, id: u32) {
        let len = self.events.len();
        if id > self.window_offset + len as u32 + 1 {
            self.begin_after(id - 1);
        } else if len >= EVENTS_KEPT {
            self.events.drain(..EVENTS_KEPT / 4);
            self.window_offset += EVENTS_KEPT as u32 / 4;
        } else {
            // Double the capacity, up to the limit.
            self.events.reserve_exact(len.max(64).min(EVENTS_KEPT - len));
        }
    }

    #[inline(never)]
    fn push_key_event(&mut self, event: Event) {
        if self.marks.len() >= MARKS_KEPT {
            self.evict_old_key_events();
        }
        self.marks.push(event);
    }

    /// Removes old state changes from the first half of `marks`, except each monitor's last. If that frees too little
    /// room, removes everything but actions from that half.
    fn evict_old_key_events(&mut self) {
        let cutoff_id = self.marks[MARKS_KEPT / 2].id;
        let mut last_state_changes = [None; MONITORS_MAX];
        for event in self.marks.iter().take_while(|event| event.id < cutoff_id) {
            if let (EventKind::State, Some(mon)) = (event.kind, event.mon) {
                last_state_changes[mon.index()] = Some(event.id);
            }
        }

        self.marks.retain(|event| {
            event.id >= cutoff_id || event.kind != EventKind::State || last_state_changes.contains(&Some(event.id))
        });
        if self.marks.len() > MARKS_KEPT / 4 * 3 {
            self.marks.retain(|event| event.id >= cutoff_id || event.kind == EventKind::User);
        }
    }

    /// Returns a copy whose window omits the events up to and including `last_omitted_id`.
    pub fn copy_after(&self, last_omitted_id: u32) -> Self {
        let omitted_count = self.between(0, last_omitted_id).len();
        Self {
            window_offset: self.window_offset + omitted_count as u32,
            events: self.events[omitted_count..].to_vec(),
            marks: self.marks.clone(),
            ..*self
        }
    }

    /// Returns the size of the stored events, in bytes.
    pub const fn weight(&self) -> usize {
        (self.events.capacity() + self.marks.capacity()) * size_of::<Event>()
    }

    /// Empties the window, so that it next starts with the event after `last_id`.
    pub fn begin_after(&mut self, last_id: u32) {
        self.events.clear();
        self.window_offset = last_id;
    }

    /// Discards all events after `last_id`.
    pub fn truncate(&mut self, last_id: u32) {
        self.events.truncate(last_id.saturating_sub(self.window_offset) as usize);
        self.window_offset = self.window_offset.min(last_id);

        let key_event_count = self.marks.partition_point(|event| event.id.get() <= last_id);
        self.marks.truncate(key_event_count);
        self.last_id = self.last_id.min(last_id);
    }

    /// Returns the events in the window, in order and without gaps.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Returns the events in the window with ids greater than `after_id`, up to and including `last_id`.
    pub fn between(&self, after_id: u32, last_id: u32) -> &[Event] {
        let index_after = |event_id: u32| self.events.len().min(event_id.saturating_sub(self.window_offset) as usize);
        let end_index = index_after(last_id);
        let start_index = index_after(after_id).min(end_index);
        &self.events[start_index..end_index]
    }

    pub fn get(&self, id: EventId) -> Option<&Event> {
        if let Some(window_index) = (id.get() - 1).checked_sub(self.window_offset)
            && let Some(event) = self.events.get(window_index as usize)
        {
            return Some(event);
        }

        let mark_index = self.marks.binary_search_by_key(&id, |event| event.id).ok()?;
        Some(&self.marks[mark_index])
    }
}
