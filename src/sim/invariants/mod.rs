//! Safety properties that must hold in every reachable state. They are checked during the run, and violations are
//! reported rather than asserted.
//!
//! [`Checker::observe`] inspects a monitor after each input. It reports each violation together with the earlier event
//! that the violation conflicts with, such as the first of two victories in one epoch.
//!
//! * `round`: SAFE-1 to 5, one monitor's view of an election.
//! * `leadership`: SAFE-6 and 7, leaders and their peons.
//! * `history`: SAFE-8 to 10, Paxos commits, proposal numbers and quorums.
//! * `scores`: SAFE-11, connectivity scores.

mod history;
mod leadership;
mod round;
mod scores;
#[cfg(test)]
mod violations_test;

use std::collections::VecDeque;

use monscope_mon::decision::Step;
use monscope_mon::effect::{Effect, Outcome};
use monscope_mon::message::{Body, Election};
use monscope_mon::tracker::ConnectionTracker;
use monscope_mon::{Addr, Branch, MonId, Monitor, Rank, RankSet, named};

use crate::{Event, EventId};
use history::HistoryChecker;
use leadership::LeadershipChecker;
use scores::ScoreChecker;

named! {
    /// A safety property that the simulator checks after every input to a monitor.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[repr(u8)]
    pub enum Property by id {
        /// SAFE-1: a live monitor's epoch never decreases, nor does the stored one.
        EpochMonotone => "SAFE-1",
        /// SAFE-2: epochs are odd during an election and even in a quorum, both in monitors and in messages.
        Parity => "SAFE-2",
        /// SAFE-3: a winner's quorum is a majority of the monmap, made up of the winner and the monitors that acked.
        Majority => "SAFE-3",
        /// SAFE-4: every counted vote is an ack from the candidate's current round.
        AcksOfTheRound => "SAFE-4",
        /// SAFE-5: a candidate has acked no other monitor, and within an epoch a vote only moves to a better candidate.
        OneVote => "SAFE-5",
        /// SAFE-6a: a monitor follows at most one leader in an epoch.
        OneLeaderFollowed => "SAFE-6a",
        /// SAFE-6b: at most one leader of an epoch finishes the Paxos collect phase.
        OneLeaderActive => "SAFE-6b",
        /// SAFE-6c: if all messages arrive in time, at most one monitor declares victory in an epoch.
        OneVictory => "SAFE-6c",
        /// SAFE-7: the leader is allowed to lead and, under a rank-based strategy, outranks its eligible peons.
        RankOrder => "SAFE-7",
        /// SAFE-8: a committed value was accepted by the whole quorum, and is never lost or changed.
        Committed => "SAFE-8",
        /// SAFE-9: new proposal numbers increase, and their last two digits are the proposer's rank. Accepted proposal
        /// numbers never decrease.
        ProposalNumbers => "SAFE-9",
        /// SAFE-10: two quorums of the same monmap have a member in common.
        QuorumsMeet => "SAFE-10",
        /// SAFE-11: scores stay in range, reports only get newer, and peers never overwrite a monitor's own report.
        Scores => "SAFE-11",
        /// None of Ceph's own assertions fails.
        Assertion => "ASSERT",
    }
}

impl Property {
    /// Whether a scenario's `id` refers to this property. `SAFE-6` refers to all of `SAFE-6a` to `SAFE-6c`.
    pub fn is_named_by(self, id: &str) -> bool {
        let (Some((own_number, own_part)), Some((number, parts))) = (parse_id(self.id()), parse_id(id)) else {
            return self.id() == id;
        };
        number == own_number && (parts.is_empty() || parts.contains(own_part))
    }
}

/// Splits an id such as `SAFE-6a` into its number and the letters after it.
fn parse_id(id: &str) -> Option<(u8, &str)> {
    let suffix = id.strip_prefix("SAFE-")?;
    let digits = suffix.trim_end_matches(char::is_alphabetic);
    Some((digits.parse().ok()?, &suffix[digits.len()..]))
}

/// A violation of a safety property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    pub(crate) property: Property,
    /// The earlier event that the current one contradicts, if any, such as the first of two victories.
    pub(crate) conflicts_with: Option<EventId>,
}

/// An epoch, and the event at which it was observed.
#[derive(Clone, Copy, Debug, Default)]
struct ObservedEpoch {
    number: u32,
    event: Option<EventId>,
}

/// A monitor's state as of its previous input.
#[derive(Clone, Debug, Default)]
struct PreviousState {
    epoch: ObservedEpoch,
    stored_epoch: u32,
    electing_me: bool,
    voters: RankSet,
    /// The epoch and event of the latest ack from each monitor, indexed by `MonId`. Epoch 0 means no ack yet.
    latest_acks: Vec<ObservedEpoch>,
    leader_acked: Option<(Rank, EventId)>,
    /// The scores sent by the candidate that this monitor acked.
    leader_tracker: Option<ConnectionTracker>,
    /// The last proposal number that the monitor generated.
    last_pn: u64,
    last_pn_changed_by: Option<EventId>,
    accepted_pn: u64,
    rank: Option<Rank>,
    monmap_size: usize,
    score_checker: ScoreChecker,
}

impl PreviousState {
    fn new(monitor_count: usize) -> Self {
        Self { latest_acks: vec![ObservedEpoch::default(); monitor_count], ..Self::default() }
    }
}

/// Checks every [`Property`] as the simulation runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Checker {
    mons_by_addr: Vec<MonId>,
    previous_states: Vec<PreviousState>,
    leadership_checker: LeadershipChecker,
    history_checker: HistoryChecker,
    /// Whether any store was wiped. A wiped monitor can vote twice in an epoch and forget accepted values, so the
    /// properties that depend on durable storage are no longer checked.
    has_wiped_store: bool,
    /// Whether a monitor was ever removed from a monmap.
    has_monmap_shrunk: bool,
    /// Whether messages can be duplicated, reordered or lost. Ceph's assertions assume that they cannot.
    has_unreliable_sessions: bool,
}

/// A monitor, and the outcome of the input that it just handled.
struct Observation<'a> {
    monitor: &'a Monitor,
    event: &'a Event,
    effects: &'a [Effect],
    decision_steps: &'a [Step],
    /// Whether the process ended inside the handler, possibly midway through a state change.
    has_exited: bool,
    has_victory: bool,
    has_election_message: bool,
    has_commit: bool,
}

impl<'a> Observation<'a> {
    fn new(monitor: &'a Monitor, event: &'a Event, outcome: &'a Outcome) -> Self {
        let mut observation = Self {
            monitor,
            event,
            effects: &outcome.effects,
            decision_steps: outcome.path.steps(),
            has_exited: false,
            has_victory: false,
            has_election_message: false,
            has_commit: false,
        };
        for effect in observation.effects {
            match effect {
                Effect::Exit | Effect::Abort(_) => observation.has_exited = true,
                Effect::Victory { .. } => observation.has_victory = true,
                Effect::Committed { .. } => observation.has_commit = true,
                Effect::Send { body: Body::Election(_), .. } => observation.has_election_message = true,
                _ => {}
            }
        }
        observation
    }

    /// Returns all effects if `condition` is true, and otherwise none. Callers pass a flag such as `has_victory`, to
    /// avoid searching for an effect that is known to be absent.
    const fn effects_if(&self, condition: bool) -> &'a [Effect] {
        if condition { self.effects } else { &[] }
    }

    fn took_branch(&self, branch: Branch) -> bool {
        self.decision_steps.iter().any(|step| step.branch == branch)
    }

    /// Returns whether the monmap has no other member. Such a monitor wins without a normal election.
    fn is_sole_member(&self) -> bool {
        self.monitor.monmap.len() < 2
    }

    fn epoch(&self) -> u32 {
        self.monitor.elector.epoch()
    }

    fn victories(&self) -> impl Iterator<Item = (u32, RankSet)> + '_ {
        self.effects_if(self.has_victory).iter().filter_map(|effect| match effect {
            Effect::Victory { epoch, quorum } => Some((*epoch, *quorum)),
            _ => None,
        })
    }

    fn election_messages(&self) -> impl Iterator<Item = &Election> + '_ {
        self.effects_if(self.has_election_message).iter().filter_map(|effect| match effect {
            Effect::Send { body: Body::Election(election), .. } => Some(election),
            _ => None,
        })
    }
}

/// The maximum length of each list of recent rounds, victories, active leaders, quorums or commits.
///
/// A short list is enough: epochs only grow, and only a leader that was paused during a write can commit an older
/// version again.
const MAX_RECENT_ENTRIES: usize = 16;

fn push_bounded<T>(recent_entries: &mut VecDeque<T>, entry: T) {
    if recent_entries.len() == MAX_RECENT_ENTRIES {
        recent_entries.pop_front();
    }
    recent_entries.push_back(entry);
}

/// Collects violations of safety properties.
struct ViolationReporter<'a> {
    violations: &'a mut Vec<Violation>,
}

impl ViolationReporter<'_> {
    fn report(&mut self, property: Property, conflicting_event: Option<EventId>) {
        self.violations.push(Violation { property, conflicts_with: conflicting_event });
    }

    /// Records a violation of `property` unless `is_satisfied` is true.
    fn ensure(&mut self, is_satisfied: bool, property: Property, conflicting_event: Option<EventId>) {
        if !is_satisfied {
            self.report(property, conflicting_event);
        }
    }
}

impl Checker {
    /// Creates a checker. `last_committed` is the highest Paxos version that a majority has.
    pub(crate) fn new(mons_by_addr: &[MonId], last_committed: u64) -> Self {
        let monitor_count = mons_by_addr.len();
        Self {
            mons_by_addr: mons_by_addr.to_vec(),
            previous_states: vec![PreviousState::new(monitor_count); monitor_count],
            leadership_checker: LeadershipChecker::new(monitor_count),
            history_checker: HistoryChecker::new(monitor_count, last_committed),
            ..Self::default()
        }
    }

    /// Forgets a monitor's in-memory state after its process ends. Its persistent state is kept.
    pub(crate) fn process_ended(&mut self, mon: MonId) {
        let previous = &mut self.previous_states[mon.index()];
        *previous = PreviousState {
            stored_epoch: previous.stored_epoch,
            epoch: ObservedEpoch { number: 0, event: previous.epoch.event },
            last_pn: previous.last_pn,
            last_pn_changed_by: previous.last_pn_changed_by,
            accepted_pn: previous.accepted_pn,
            rank: previous.rank,
            ..PreviousState::new(self.mons_by_addr.len())
        };
    }

    pub(crate) fn disk_wiped(&mut self, mon: MonId) {
        self.has_wiped_store = true;
        self.previous_states[mon.index()] = PreviousState::new(self.mons_by_addr.len());
        self.leadership_checker.forget_followed_leader(mon);
        self.history_checker.forget_store(mon);
    }

    /// Returns the version and event of the latest commit that gave a committed version another value (SAFE-8).
    pub(super) const fn conflicting_commit(&self) -> Option<(u64, EventId)> {
        self.history_checker.conflict
    }

    /// Returns whether a duplicated message explains a violation of `property` by the input `event`.
    pub(super) fn is_due_to_duplicate(&self, property: Property, event: EventId) -> bool {
        property == Property::Committed && self.history_checker.miscounted_commit == Some(event)
    }

    /// Stops checking Ceph's assertions, because messages can now be lost, duplicated or reordered.
    pub(crate) const fn distrust_sessions(&mut self) {
        self.has_unreliable_sessions = true;
    }

    /// Records an event that may have blocked an election message: an action, or a lost, rejected or late message. Two
    /// victories in a round that contains such an event are not a violation.
    pub(crate) fn record_disruption(&mut self, event: EventId) {
        self.leadership_checker.record_disturbance(event);
    }

    /// Checks a monitor that just handled an input, and appends any violations to `violations`. The caller must discard
    /// a [`Property::OneVictory`] violation if a fault is still in effect.
    pub(crate) fn observe(
        &mut self,
        monitor: &Monitor,
        event: &Event,
        outcome: &Outcome,
        violations: &mut Vec<Violation>,
    ) {
        let observation = Observation::new(monitor, event, outcome);
        let reporter = &mut ViolationReporter { violations };
        let mon_by_addr = |addr: Addr| self.mons_by_addr.get(addr.0 as usize).copied();
        let previous = &mut self.previous_states[monitor.id.index()];

        if !self.has_unreliable_sessions {
            check_assertions(&observation, self.has_monmap_shrunk, reporter);
        }
        round::check(&observation, previous, mon_by_addr, reporter);
        self.leadership_checker.check(&observation, self.has_wiped_store, reporter);
        history::check_proposal_numbers(&observation, previous, reporter);
        self.history_checker.check(&observation, self.has_wiped_store, mon_by_addr, reporter);
        self.has_monmap_shrunk |= monitor.monmap.len() < previous.monmap_size;
        previous.score_checker.check(&observation, self.has_monmap_shrunk, reporter);

        update_previous_state(&observation, previous);
        self.leadership_checker.record(&observation);
        self.history_checker.record(&observation);
    }
}

/// Reports failed Ceph assertions as violations, except those that can also fail in Ceph when ranks change.
fn check_assertions(observation: &Observation<'_>, has_monmap_shrunk: bool, reporter: &mut ViolationReporter<'_>) {
    for effect in observation.effects_if(observation.has_exited) {
        if let Effect::Abort(branch) = effect {
            // These failures are expected after a removal, as in Ceph. A monitor that missed the removal keeps its old
            // rank, which now belongs to another monitor. That monitor receives the acks meant for the stale one. It
            // also generates the same proposal numbers, and so mistakes promises to the stale one for its own.
            let uses_stale_rank = matches!(branch, Branch::B5Epoch | Branch::HandleBegin2);
            // C3 asserts on the monitor's own rank after a removal. It can fail if the monitor missed a monmap.
            let is_rank_assertion = *branch == Branch::C3;
            let is_due_to_rank_change = is_rank_assertion || (has_monmap_shrunk && uses_stale_rank);
            reporter.ensure(is_due_to_rank_change, Property::Assertion, None);
        }
    }
}

fn update_previous_state(observation: &Observation<'_>, previous: &mut PreviousState) {
    let monitor = observation.monitor;
    let elector = &monitor.elector;
    let event = observation.event.id;

    if observation.epoch() != previous.epoch.number {
        previous.epoch = ObservedEpoch { number: observation.epoch(), event: Some(event) };
    }
    previous.stored_epoch = monitor.store.election_epoch;

    previous.electing_me = elector.electing_me();
    previous.voters = round::voters(monitor);
    if elector.leader_acked() != previous.leader_acked.map(|(rank, _)| rank) {
        previous.leader_acked = elector.leader_acked().map(|rank| (rank, event));
    }
    if round::may_change_vote(observation) {
        match elector.modern() {
            Some(modern_elector) => previous.leader_tracker.clone_from(&modern_elector.logic.leader_tracker),
            None => previous.leader_tracker = None,
        }
    }

    if monitor.store.paxos.last_pn != previous.last_pn {
        previous.last_pn = monitor.store.paxos.last_pn;
        previous.last_pn_changed_by = Some(event);
    }
    previous.accepted_pn = monitor.store.paxos.accepted_pn;

    previous.rank = monitor.rank;
    previous.monmap_size = monitor.monmap.len();
}
