//! Divides a run into phases: Detect, Probe, Propose, Vote, Wait, Victory and Recover.
//!
//! Phases are monscope's summary of a run, not states of Ceph. Where a phase begins can depend on what happens later,
//! so [`Phases`] runs a copy of the simulation ahead of the player, and [`reader`] classifies the copy's events.

mod burst;
pub(crate) mod clock;
pub(crate) mod finding_mark;
pub(super) mod reader;
pub(crate) mod time_lapse;

use std::ops::Range;

use super::Player;
use super::episodes::Episodes;
use super::episodes::conclusion::Outcome;
use super::episodes::fault::Fault;
use crate::mon::{MonId, Span, Time, Timer};
use crate::sim::{Trace, World};
use crate::text::Phrase;
pub(crate) use burst::is_non_periodic;
use reader::PhaseClassifier;

/// How far the lookahead simulation runs ahead of the player, unless it reaches its event or phase limit first.
const MAX_LOOKAHEAD: Span = Span::from_secs(120);
const MAX_LOOKAHEAD_EVENTS: u32 = 60_000;
/// After an action, the lookahead grows by this many events per frame, so that a large cluster responds at once.
const LOOKAHEAD_SLICE_EVENTS: u32 = 6_000;
const MAX_LOOKAHEAD_PHASES: usize = 24;

/// The minimum number of past events to replay when the phases are rebuilt after a long seek or an action.
const MIN_HISTORY_EVENTS: u32 = 40_000;

/// The kind of a phase. Election phases are ordered as they occur within a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PhaseKind {
    /// A leader is serving, and there is no election.
    Quorum,
    /// No leader is serving, and there is no election.
    Blocked,
    /// A fault has occurred, but no monitor's timeout has fired yet.
    Detect,
    Probe,
    Propose,
    Vote,
    /// No election messages are in flight, and the monitors are waiting for a timer.
    Wait,
    Victory,
    /// The new leader is recovering the Paxos state.
    Recover,
    /// An update is being replicated, outside an election.
    Commit,
}

impl PhaseKind {
    /// Returns whether this is Quorum or Blocked, the phases with no election or update in progress.
    pub const fn is_steady(self) -> bool {
        matches!(self, Self::Quorum | Self::Blocked)
    }

    pub const fn label(self) -> Phrase {
        match self {
            Self::Quorum => Phrase::PhaseQuorum,
            Self::Blocked => Phrase::PhaseBlocked,
            Self::Detect => Phrase::PhaseDetect,
            Self::Probe => Phrase::PhaseProbe,
            Self::Propose => Phrase::PhasePropose,
            Self::Vote => Phrase::PhaseVote,
            Self::Wait => Phrase::PhaseWait,
            Self::Victory => Phrase::PhaseVictory,
            Self::Recover => Phrase::PhaseRecover,
            Self::Commit => Phrase::PhaseCommit,
        }
    }
}

/// A period of a run with one [`PhaseKind`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phase {
    pub kind: PhaseKind,
    pub start: Time,
    /// The start of the next phase, if that is known.
    pub end: Option<Time>,
    /// The event that starts the phase. Distinguishes phases that start at the same time.
    pub first_event: u32,
    /// The number of the round (one election attempt) that contains this phase. Each Quorum, Blocked or Commit phase
    /// gets its own number.
    pub round: u32,
    /// The leading candidate or, from the victory on, the winner.
    pub candidate: Option<MonId>,
    /// The epoch of the candidate's proposal or victory.
    pub epoch: u32,
    /// For a Detect phase, the monitor and the timer whose expiry ends the phase.
    pub timeout: Option<(MonId, Timer)>,
}

/// The phase, candidate and findings that the cluster view highlights at one instant. The default highlights nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    pub phase: Option<PhaseKind>,
    pub candidate: Option<MonId>,
    pub epoch: u32,
    /// The side of a partition that the phases describe. Empty if there is no partition.
    pub side: Vec<MonId>,
    /// The findings about a real cluster, most serious first. Empty for a simulation.
    pub findings: Vec<finding_mark::FindingMark>,
    /// The outcome of the current episode, once it has concluded.
    pub outcome: Outcome,
    pub faults: Vec<Fault>,
    /// Whether periodic actions keep causing other faults than `faults`.
    pub has_recurring_faults: bool,
}

/// The phases of a run around the player's position, including those that are still to come.
#[derive(Clone, Debug)]
pub struct Phases {
    /// The episodes of the same run. [`Self::update`] finds where they begin, but does not analyze them.
    pub episodes: Episodes,
    /// A copy of the simulation that runs ahead of the player.
    lookahead: Player,
    /// The current limit on the number of events by which it runs ahead.
    lookahead_events: u32,
    classifier: PhaseClassifier,
    phases: Vec<Phase>,
    /// The earliest event for which the phases are valid. They are rebuilt if the player moves before it.
    first_valid_event: u32,
    /// The monitor whose side of a partition the phases describe, or `None` for the largest side.
    followed_mon: Option<MonId>,
}

impl Phases {
    pub fn new(player: &Player) -> Self {
        Self::with_followed_mon(player, None, Episodes::default(), MAX_LOOKAHEAD_EVENTS)
    }

    /// Like [`Self::new`], but also analyzes the current episode, however long that takes.
    pub fn analyzed(player: &Player) -> Self {
        let mut phases = Self::new(player);
        phases.episodes.complete(player, 0);
        phases
    }

    fn with_followed_mon(
        player: &Player,
        followed_mon: Option<MonId>,
        mut episodes: Episodes,
        lookahead_events: u32,
    ) -> Self {
        episodes.update(player);
        let current_event_id = player.world.last_event();
        let keyframe = player.history.latest_matching(|keyframe| {
            keyframe.world.last_event().saturating_add(MIN_HISTORY_EVENTS) <= current_event_id
        });
        let lookahead = player.replay_from(keyframe, Trace::default());
        let keyframe_event_id = lookahead.world.last_event();
        let mut phases = Self {
            episodes,
            classifier: PhaseClassifier::new(&lookahead.world, followed_mon),
            lookahead,
            lookahead_events,
            phases: Vec::new(),
            first_valid_event: if keyframe_event_id == 0 { 0 } else { keyframe_event_id + MIN_HISTORY_EVENTS / 2 },
            followed_mon,
        };
        phases.advance_lookahead(player);
        phases.phases = phases.classifier.phases();
        phases
    }

    /// Updates the phases for the position of `player`, which must play the same scenario as before. Returns whether
    /// they changed.
    pub fn update(&mut self, player: &Player) -> bool {
        if player.world.partition().is_empty() {
            // Reset the selected side when the partition ends.
            self.follow_side_of(None);
        }
        let current_event_id = player.world.last_event();
        let is_same_run = self.lookahead.timeline.revision == player.timeline.revision;
        if !is_same_run {
            self.lookahead_events = LOOKAHEAD_SLICE_EVENTS;
        }
        let valid_event_ids =
            self.first_valid_event..=self.lookahead.world.last_event().saturating_add(MIN_HISTORY_EVENTS);
        if !valid_event_ids.contains(&current_event_id) || !is_same_run && !self.rewind_to_change(player) {
            *self = Self::with_followed_mon(
                player,
                self.followed_mon,
                std::mem::take(&mut self.episodes),
                self.lookahead_events,
            );
            return true;
        }
        self.episodes.update(player);
        if !self.advance_lookahead(player) && is_same_run {
            return false;
        }
        if let Some(first_valid_event) = self.classifier.evict_old_phases() {
            self.first_valid_event = first_valid_event;
        }
        let phases = self.classifier.phases();
        std::mem::replace(&mut self.phases, phases) != self.phases
    }

    /// Moves the lookahead back to a working quorum shortly before the script changed. Returns whether there is one.
    fn rewind_to_change(&mut self, player: &Player) -> bool {
        let scripts = [self.lookahead.script(), player.script()];
        let common_count = scripts[0].iter().zip(scripts[1]).take_while(|(old, new)| old == new).count();
        let changed_at = scripts
            .iter()
            .filter_map(|script| script.get(common_count))
            .map(|entry| entry.at)
            .fold(player.now().min(self.lookahead.now()), Time::min);
        let quorum_index = |world: &World| {
            let index = self.phases.iter().rposition(|phase| phase.first_event <= world.last_event())?;
            let is_recent = world.last_event().saturating_add(MIN_HISTORY_EVENTS) > player.world.last_event();
            (world.now() < changed_at && is_recent && self.phases[index].kind == PhaseKind::Quorum).then_some(index)
        };
        let keyframe = player.history.latest_matching(|keyframe| quorum_index(&keyframe.world).is_some());
        let Some(index) = quorum_index(&keyframe.world) else { return false };
        self.classifier.rewind_to(index);
        self.lookahead = player.replay_from(keyframe, Trace::default());
        true
    }

    /// Does a bounded amount of the outstanding work on the lookahead and the episodes. Returns whether none remains.
    pub fn work_slice(&mut self, player: &Player) -> bool {
        if self.lookahead_events < MAX_LOOKAHEAD_EVENTS {
            let is_at_limit =
                self.lookahead.world.last_event() >= player.world.last_event().saturating_add(self.lookahead_events);
            self.lookahead_events =
                if is_at_limit { self.lookahead_events + LOOKAHEAD_SLICE_EVENTS } else { MAX_LOOKAHEAD_EVENTS };
        }
        self.episodes.analyze_slice(player) && self.lookahead_events >= MAX_LOOKAHEAD_EVENTS
    }

    /// Selects the side of a partition that the phases describe: the one containing `monitor`, or the largest if
    /// `None`. Takes effect at the next update.
    pub fn follow_side_of(&mut self, monitor: Option<MonId>) {
        if std::mem::replace(&mut self.followed_mon, monitor) != monitor {
            self.first_valid_event = u32::MAX;
        }
    }

    /// Advances the lookahead simulation, and returns whether it took any step.
    fn advance_lookahead(&mut self, player: &Player) -> bool {
        let (current_event_id, lookahead_until) = (player.world.last_event(), player.now() + MAX_LOOKAHEAD);
        let mut has_advanced = false;
        while self.lookahead.next_at().is_some_and(|at| at <= lookahead_until) {
            let previous_event_id = self.lookahead.world.last_event();
            if previous_event_id >= current_event_id.saturating_add(self.lookahead_events)
                || self.classifier.has_phases_after(current_event_id, MAX_LOOKAHEAD_PHASES)
            {
                break;
            }
            self.lookahead.step_without_history();
            self.classifier.process_step(self.lookahead.trace.events(), &self.lookahead.world);
            has_advanced = true;
        }
        has_advanced
    }

    /// Returns the known phases, in order and without gaps. There is at least one.
    pub fn all(&self) -> &[Phase] {
        &self.phases
    }

    /// Returns the index of the phase that `player` is in.
    pub fn current_index(&self, player: &Player) -> usize {
        let current_event_id = player.world.last_event();
        self.phases.partition_point(|phase| phase.first_event <= current_event_id).saturating_sub(1)
    }

    /// Returns the indices of all phases in the same round as the phase at `index`.
    pub fn round_indices(&self, index: usize) -> Range<usize> {
        let Some(round) = self.phases.get(index).map(|phase| phase.round) else { return index..index };
        self.phases.partition_point(|phase| phase.round < round)
            ..self.phases.partition_point(|phase| phase.round <= round)
    }

    /// Returns the monitors on the side of a partition that the phases describe. Empty if there is no partition.
    pub(crate) fn followed_side<'a>(&self, world: &'a World) -> &'a [MonId] {
        followed_side(world, self.followed_mon)
    }

    /// If the user has selected a side without a majority, returns its number of members and the number it needs.
    pub(crate) fn followed_minority(&self, world: &World) -> Option<(usize, usize)> {
        let side = self.followed_mon.map(|_| self.followed_side(world)).filter(|side| !side.is_empty())?;
        let count = world.member_set().iter().filter(|mon| side.contains(mon)).count();
        Some((count, world.rules_off().votes_needed(world.newest_map()?.len())))
            .filter(|(count, needed)| count < needed)
    }

    pub fn focus(&self, player: &Player) -> Focus {
        let Phase { kind, candidate, epoch, .. } = self.phases[self.current_index(player)];
        let side = followed_side(&player.world, self.followed_mon).to_vec();
        let episode = self.episodes.current(player);
        let outcome = episode.map(|episode| episode.outcome()).unwrap_or_default();
        // Monitors that have yet to start are not faulty.
        let mut faults = episode.map(|_| player.world.faults()).unwrap_or_default();
        let persistent_faults = episode.and_then(|episode| episode.conclusion?.persistent_faults.as_ref());
        faults.retain(|fault| persistent_faults.is_none_or(|persistent| persistent.contains(fault)));
        let has_recurring_faults = persistent_faults.is_some();
        Focus { phase: Some(kind), candidate, epoch, side, findings: Vec::new(), outcome, faults, has_recurring_faults }
    }
}

/// Returns the side of the partition that contains `followed_mon`, or else the side with the most running monitors.
/// Empty if there is no partition.
pub(super) fn followed_side(world: &World, followed_mon: Option<MonId>) -> &[MonId] {
    let sides = world.partition();
    let is_on_a_side = |mon| sides.iter().any(|side| side.contains(&mon));
    let count_running = |side: &[MonId]| side.iter().filter(|mon| world.process(**mon).up).count();
    let is_followed = |side: &[MonId]| followed_mon.is_some_and(|mon| side.contains(&mon));
    // Treat the cluster as unpartitioned if a running monitor belongs to no side, because that monitor takes part in
    // every side's elections.
    if world.monitors().iter().any(|monitor| world.process(monitor.id).up && !is_on_a_side(monitor.id)) {
        return &[];
    }
    // Reversed so that the first side wins ties: `max_by_key` returns the last maximum.
    sides
        .iter()
        .rev()
        .max_by_key(|side| (is_followed(side), count_running(side), side.len()))
        .map_or(&[], Vec::as_slice)
}
