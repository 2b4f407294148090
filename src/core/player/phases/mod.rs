//! Divides a run into phases: Detect, Probe, Propose, Vote, Wait, Victory and Recover.
//!
//! Phases are monscope's summary of a run, not states of Ceph. Where a phase begins can depend on what happens later,
//! so [`Phases`] runs a copy of the simulation ahead of the player, and `reader` classifies the copy's events.
//!
//! A phase usually starts at its first message. Detect starts at a fault that a timeout later detects, Vote at the
//! first ack to the leading candidate, Wait at the last message's arrival, and Recover at the last victory's arrival.

mod burst;
pub mod clock;
pub mod finding_mark;
pub(super) mod reader;
pub mod time_lapse;

use std::ops::Range;

use super::Player;
use super::episodes::Episodes;
use super::episodes::conclusion::Outcome;
use super::episodes::fault::Fault;
use crate::mon::{Kind, MonId, Span, Time, Timer};
use crate::player::episodes::fault::faults_in_force;
use crate::sim::{Trace, World};
use crate::text::{Phrase, phrase};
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
            Self::Quorum => phrase::PhaseQuorum,
            Self::Blocked => phrase::PhaseBlocked,
            Self::Detect => phrase::PhaseDetect,
            Self::Probe => phrase::PhaseProbe,
            Self::Propose => phrase::PhasePropose,
            Self::Vote => phrase::PhaseVote,
            Self::Wait => phrase::PhaseWait,
            Self::Victory => phrase::PhaseVictory,
            Self::Recover => phrase::PhaseRecover,
            Self::Commit => phrase::PhaseCommit,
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
    timeout: Option<(MonId, Timer)>,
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
    /// The only kind of message that stands out, whatever the phase.
    pub message: Option<Kind>,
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
    /// The kind of message that a figure's text is about, and the instant at which it is.
    pub discussed_message: Option<(Kind, Time)>,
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

    /// Like [`Self::update`], but does the outstanding work on the lookahead at once instead of in slices.
    pub fn look_ahead_fully(&mut self, player: &Player) {
        // The first update notices a changed script, and lowers the limit to one slice.
        self.update(player);
        self.lookahead_events = MAX_LOOKAHEAD_EVENTS;
        self.update(player);
    }

    /// Gives the result of [`Self::analyzed`], but reuses what is known about the run.
    pub fn complete(&mut self, player: &Player) {
        self.look_ahead_fully(player);
        self.episodes.complete(player, 0);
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

        // The classifier knows nothing about the events before the keyframe, so the phases just after it are
        // unreliable, unless it is the start of the run.
        let keyframe_event_id = lookahead.world.last_event();
        let first_valid_event = if keyframe_event_id == 0 { 0 } else { keyframe_event_id + MIN_HISTORY_EVENTS / 2 };

        let mut phases = Self {
            episodes,
            classifier: PhaseClassifier::new(&lookahead.world, followed_mon),
            lookahead,
            lookahead_events,
            phases: Vec::new(),
            first_valid_event,
            followed_mon,
            discussed_message: None,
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
        let is_same_run = self.lookahead.timeline.revision == player.timeline.revision;
        if !is_same_run {
            self.lookahead_events = LOOKAHEAD_SLICE_EVENTS;
        }

        // If the player has passed the lookahead, catch up only if that replays no more events than rebuilding would.
        let catch_up_limit = self.lookahead.world.last_event().saturating_add(MIN_HISTORY_EVENTS);
        let mut can_continue = (self.first_valid_event..=catch_up_limit).contains(&player.world.last_event());
        if can_continue && !is_same_run {
            can_continue = self.rewind_to_change(player);
        }
        if !can_continue {
            let episodes = std::mem::take(&mut self.episodes);
            *self = Self::with_followed_mon(player, self.followed_mon, episodes, self.lookahead_events);
            return true;
        }

        self.episodes.update(player);
        let has_advanced = self.advance_lookahead(player);
        if !has_advanced && is_same_run {
            return false;
        }

        if let Some(first_valid_event) = self.classifier.evict_old_phases() {
            self.first_valid_event = first_valid_event;
        }
        let phases = self.classifier.phases();
        let has_changed = phases != self.phases;
        self.phases = phases;
        has_changed
    }

    /// Moves the lookahead back to a working quorum shortly before the script changed. Returns whether there is one.
    fn rewind_to_change(&mut self, player: &Player) -> bool {
        let changed_at = self.script_change_time(player);
        let rewind_target = |world: &World| {
            let is_recent = world.last_event().saturating_add(MIN_HISTORY_EVENTS) > player.world.last_event();
            if is_recent && world.now() < changed_at { self.quorum_phase_index(world.last_event()) } else { None }
        };
        let keyframe = player.history.latest_matching(|keyframe| rewind_target(&keyframe.world).is_some());
        // Check again, because `latest_matching` returns the first keyframe if none matches.
        let Some(index) = rewind_target(&keyframe.world) else { return false };

        self.classifier.rewind_to(index);
        self.lookahead = player.replay_from(keyframe, Trace::default());
        true
    }

    /// Returns the index of the phase that contains an event, if that is a Quorum phase.
    fn quorum_phase_index(&self, event_id: u32) -> Option<usize> {
        let index = self.phases.iter().rposition(|phase| phase.first_event <= event_id)?;
        (self.phases[index].kind == PhaseKind::Quorum).then_some(index)
    }

    /// Returns the time of the first action in which the scripts of `player` and the lookahead differ, or the position
    /// of either if that is earlier.
    fn script_change_time(&self, player: &Player) -> Time {
        let old_script = self.lookahead.script();
        let new_script = player.script();
        let common_count = old_script.iter().zip(new_script).take_while(|(old, new)| old == new).count();

        let mut changed_at = player.now().min(self.lookahead.now());
        for script in [old_script, new_script] {
            if let Some(entry) = script.get(common_count) {
                changed_at = changed_at.min(entry.at);
            }
        }
        changed_at
    }

    /// Does a bounded amount of the outstanding work on the lookahead and the episodes. Returns whether none remains.
    pub fn work_slice(&mut self, player: &Player) -> bool {
        // Raise the event limit one slice at a time while it is what stops the lookahead, and otherwise all at once.
        if self.lookahead_events < MAX_LOOKAHEAD_EVENTS {
            let is_at_limit =
                self.lookahead.world.last_event() >= player.world.last_event().saturating_add(self.lookahead_events);
            self.lookahead_events =
                if is_at_limit { self.lookahead_events + LOOKAHEAD_SLICE_EVENTS } else { MAX_LOOKAHEAD_EVENTS };
        }

        let is_analysis_finished = self.episodes.analyze_slice(player);
        is_analysis_finished && self.lookahead_events >= MAX_LOOKAHEAD_EVENTS
    }

    /// Selects the side of a partition that the phases describe: the one containing `monitor`, or the largest if
    /// `None`. Takes effect at the next update.
    pub fn follow_side_of(&mut self, monitor: Option<MonId>) {
        if self.followed_mon != monitor {
            self.followed_mon = monitor;
            // Invalidate all phases, so that the next update rebuilds them.
            self.first_valid_event = u32::MAX;
        }
    }

    /// Advances the lookahead simulation, and returns whether it took any step.
    fn advance_lookahead(&mut self, player: &Player) -> bool {
        let current_event_id = player.world.last_event();
        let event_limit = current_event_id.saturating_add(self.lookahead_events);
        let time_limit = player.now() + MAX_LOOKAHEAD;

        let mut has_advanced = false;
        while self.lookahead.next_at().is_some_and(|at| at <= time_limit) {
            if self.lookahead.world.last_event() >= event_limit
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

    fn current_phase(&self, player: &Player) -> Phase {
        self.phases[self.current_index(player)]
    }

    /// Returns the indices of all phases in the same round as the phase at `index`.
    pub fn round_indices(&self, index: usize) -> Range<usize> {
        let Some(&Phase { round, .. }) = self.phases.get(index) else { return index..index };
        let start = self.phases.partition_point(|phase| phase.round < round);
        let end = self.phases.partition_point(|phase| phase.round <= round);
        start..end
    }

    /// Returns the monitors on the side of a partition that the phases describe. Empty if there is no partition.
    pub fn followed_side<'a>(&self, world: &'a World) -> &'a [MonId] {
        followed_side(world, self.followed_mon)
    }

    /// If the user has selected a side without a majority, returns its number of members and the number it needs.
    pub fn followed_minority(&self, world: &World) -> Option<(usize, usize)> {
        let selected_mon = self.followed_mon?;
        let side = followed_side(world, Some(selected_mon));
        if side.is_empty() {
            return None;
        }

        let count = world.member_set().iter().filter(|mon| side.contains(mon)).count();
        let needed = world.rules_off().votes_needed(world.newest_map()?.len());
        (count < needed).then_some((count, needed))
    }

    pub fn focus(&self, player: &Player) -> Focus {
        let Phase { kind, candidate, epoch, first_event, .. } = self.current_phase(player);
        let side = self.followed_side(&player.world).to_vec();
        let mut focus = Focus { phase: Some(kind), candidate, epoch, side, ..Focus::default() };
        if let Some((message, at)) = self.discussed_message
            && at == player.now()
        {
            focus.message = Some(message);
        }

        // Show no faults before the first episode, because monitors that have yet to start are not faulty.
        let Some(episode) = self.episodes.current(player) else { return focus };
        focus.outcome = episode.outcome();
        focus.faults = faults_in_force(&player.world);

        // Where several rounds start in one phase, highlight the one that the caption describes.
        if kind == PhaseKind::Propose
            && let Some(step) = episode.all_steps.iter().rfind(|step| step.has_caption)
            && step.is_held
            && step.event.get() >= first_event
            && (focus.side.is_empty() || focus.side.contains(&step.mon))
        {
            focus.candidate = Some(step.mon);
            focus.epoch = step.epoch;
        }

        if let Some(conclusion) = episode.conclusion
            && let Some(persistent_faults) = &conclusion.persistent_faults
        {
            focus.faults.retain(|fault| persistent_faults.contains(fault));
            focus.has_recurring_faults = true;
        }
        focus
    }
}

/// Returns the side of the partition that contains `followed_mon`, or else the side with the most running monitors.
/// Empty if there is no partition.
pub(super) fn followed_side(world: &World, followed_mon: Option<MonId>) -> &[MonId] {
    let sides = world.partition();
    let is_on_a_side = |mon| sides.iter().any(|side| side.contains(&mon));
    // Treat the cluster as unpartitioned if a running monitor belongs to no side, because that monitor takes part in
    // every side's elections.
    if world.monitors().iter().any(|monitor| world.process(monitor.id).up && !is_on_a_side(monitor.id)) {
        return &[];
    }

    let is_followed = |side: &[MonId]| followed_mon.is_some_and(|mon| side.contains(&mon));
    let count_running = |side: &[MonId]| side.iter().filter(|mon| world.process(**mon).up).count();
    // Reversed so that the first side wins ties: `max_by_key` returns the last maximum.
    let best_side = sides.iter().rev().max_by_key(|side| (is_followed(side), count_running(side), side.len()));
    best_side.map_or(&[], Vec::as_slice)
}
