//! Safety properties that must hold in every reachable state. They are checked during the run, and violations are
//! reported rather than asserted.
//!
//! [`Checker::observe`] inspects a monitor after each input. It reports each violation with the earlier event that it
//! contradicts, and the world records both.
//!
//! * `round`: SAFE-1 to 5, one monitor's view of an election.
//! * `leadership`: SAFE-6 and 7, leaders and their peons.
//! * `history`: SAFE-8 to 10, Paxos commits, proposal numbers and quorums.
//! * `scores`: SAFE-11, connectivity scores.

mod following;
mod history;
mod round;
mod scores;
#[cfg(test)]
mod violations_test;

use std::collections::VecDeque;

use following::Following;
use history::History;
use scores::Reports;

use crate::mon::decision::Step;
use crate::mon::effect::{Effect, Outcome};
use crate::mon::message::{Body, Election};
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Addr, Branch, MonId, Monitor, Rank, RankSet, named};
use crate::sim::{Event, EventId};

named! {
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
        /// SAFE-6b: at most one leader of an epoch finishes its collect.
        OneLeaderActive => "SAFE-6b",
        /// SAFE-6c: if all messages arrive in time, at most one monitor declares victory in an epoch.
        OneVictory => "SAFE-6c",
        /// SAFE-7: the leader is allowed to lead and, under a rank-based strategy, outranks its eligible peons.
        RankOrder => "SAFE-7",
        /// SAFE-8: a committed value was accepted by the whole quorum, and is never lost or changed.
        Committed => "SAFE-8",
        /// SAFE-9: generated proposal numbers increase and end in the proposer's rank; accepted ones never decrease.
        ProposalNumbers => "SAFE-9",
        /// SAFE-10: two quorums of the same monmap have a member in common.
        QuorumsMeet => "SAFE-10",
        /// SAFE-11: scores stay in range, reports only get newer, and peers never overwrite a monitor's own report.
        Scores => "SAFE-11",
        /// An assertion in Ceph that a correct run never triggers.
        Assertion => "ASSERT",
    }
}

/// A violation of a safety property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Broken {
    pub property: Property,
    /// The earlier event that the current one contradicts, if any, such as the first of two victories.
    pub against: Option<EventId>,
}

/// An epoch, and the event at which it was observed.
type Reached = (u32, Option<EventId>);

/// A monitor's state as of its previous input.
#[derive(Clone, Debug, Default)]
struct Seen {
    epoch: Reached,
    stored_epoch: u32,
    electing_me: bool,
    voters: RankSet,
    /// The latest ack received from each monitor, indexed by `MonId`. Epoch 0 means none.
    acks: Vec<Reached>,
    leader_acked: Option<(Rank, EventId)>,
    /// The scores sent by the candidate that this monitor acked.
    choice: Option<ConnectionTracker>,
    last_pn: (u64, Option<EventId>),
    accepted_pn: u64,
    rank: Option<Rank>,
    monitors: usize,
    reports: Reports,
}

#[derive(Clone, Debug, Default)]
pub struct Checker {
    owners: Vec<MonId>,
    seen: Vec<Seen>,
    following: Following,
    history: History,
    /// Whether any store was wiped. A wiped monitor can vote twice in an epoch and forget accepted values, so the
    /// properties that depend on durable storage are no longer checked.
    amnesia: bool,
    /// Whether a monitor was ever removed from a monmap.
    shrunk: bool,
    /// Whether messages can be duplicated, reordered or lost. Ceph's assertions assume that they cannot.
    untrusted: bool,
}

/// A monitor, and the outcome of the input that it just handled.
struct Look<'a> {
    m: &'a Monitor,
    event: &'a Event,
    effects: &'a [Effect],
    steps: &'a [Step],
    /// Whether the process ended inside the handler, possibly midway through a state change.
    ended: bool,
    victory: bool,
    election: bool,
    commit: bool,
}

impl<'a> Look<'a> {
    fn new(m: &'a Monitor, event: &'a Event, outcome: &'a Outcome) -> Self {
        let mut look = Self {
            m,
            event,
            effects: &outcome.effects,
            steps: outcome.path.steps(),
            ended: false,
            victory: false,
            election: false,
            commit: false,
        };
        for effect in look.effects {
            match effect {
                Effect::Exit | Effect::Abort(_) => look.ended = true,
                Effect::Victory { .. } => look.victory = true,
                Effect::Committed { .. } => look.commit = true,
                Effect::Send { body: Body::Election(_), .. } => look.election = true,
                _ => {}
            }
        }
        look
    }

    /// Returns the effects if `condition` holds, and otherwise an empty slice, to skip needless scans.
    const fn effects_if(&self, any: bool) -> &'a [Effect] {
        if any { self.effects } else { &[] }
    }

    fn took(&self, branch: Branch) -> bool {
        self.steps.iter().any(|step| step.branch == branch)
    }

    /// Returns whether the monmap has no other member. Such a monitor wins without a normal election.
    fn is_alone(&self) -> bool {
        self.m.monmap.len() < 2
    }

    fn epoch(&self) -> u32 {
        self.m.elector.epoch()
    }

    fn victories(&self) -> impl Iterator<Item = (u32, RankSet)> + '_ {
        self.effects_if(self.victory).iter().filter_map(|effect| match effect {
            Effect::Victory { epoch, quorum } => Some((*epoch, *quorum)),
            _ => None,
        })
    }

    fn election_messages(&self) -> impl Iterator<Item = &Election> + '_ {
        self.effects_if(self.election).iter().filter_map(|effect| match effect {
            Effect::Send { body: Body::Election(election), .. } => Some(election),
            _ => None,
        })
    }
}

/// The number of recent rounds, victories, collects, quorums and versions to keep. Epochs only grow, so old ones cannot
/// matter, and only a leader that was paused during a write can commit an older version again.
const REMEMBERED: usize = 16;

fn push<T>(latest: &mut VecDeque<T>, one: T) {
    if latest.len() == REMEMBERED {
        latest.pop_front();
    }
    latest.push_back(one);
}

struct Report<'a>(&'a mut Vec<Broken>);

impl Report<'_> {
    fn unless(&mut self, holds: bool, property: Property, against: Option<EventId>) {
        if !holds {
            self.0.push(Broken { property, against });
        }
    }
}

impl Checker {
    /// Creates a checker. `owners` maps addresses to monitors, and `last_committed` is the highest Paxos version that a
    /// majority has.
    pub fn new(owners: &[MonId], newest: u64) -> Self {
        let monitors = owners.len();
        let seen = Seen { acks: vec![(0, None); monitors], ..Seen::default() };
        Self {
            owners: owners.to_vec(),
            seen: vec![seen; monitors],
            following: Following::new(monitors),
            history: History::new(monitors, newest),
            ..Self::default()
        }
    }

    /// Forgets a monitor's in-memory state after its process ends. Its persistent state is kept.
    pub fn process_ended(&mut self, mon: MonId) {
        let seen = &mut self.seen[mon.index()];
        *seen = Seen {
            stored_epoch: seen.stored_epoch,
            epoch: (0, seen.epoch.1),
            acks: vec![(0, None); self.owners.len()],
            last_pn: seen.last_pn,
            accepted_pn: seen.accepted_pn,
            rank: seen.rank,
            ..Seen::default()
        };
    }

    pub fn disk_wiped(&mut self, mon: MonId) {
        self.amnesia = true;
        self.seen[mon.index()] = Seen { acks: vec![(0, None); self.owners.len()], ..Seen::default() };
        self.following.forget(mon);
        self.history.forget(mon);
    }

    /// Stops checking Ceph's assertions, because messages can now be lost, duplicated or reordered.
    pub const fn distrust_sessions(&mut self) {
        self.untrusted = true;
    }

    /// Records an event that may have blocked an election message: an action, or a lost, rejected or late message. Two
    /// victories in a round that contains such an event are not a violation.
    pub fn disturbed(&mut self, event: EventId) {
        self.following.disturbed(event);
    }

    /// Checks a monitor that just handled an input, and appends any violations to `violations`. The caller must discard
    /// a [`Property::OneVictory`] violation if a fault is still in effect.
    pub fn observe(&mut self, m: &Monitor, event: &Event, outcome: &Outcome, broken: &mut Vec<Broken>) {
        let look = Look::new(m, event, outcome);
        let report = &mut Report(broken);
        if !self.untrusted {
            assertions(&look, self.shrunk, report);
        }
        let owners = &self.owners;
        let owner = |addr: Addr| owners.get(addr.0 as usize).copied();
        let seen = &mut self.seen[m.id.index()];
        round::check(&look, seen, owner, report);
        self.following.check(&look, self.amnesia, report);
        history::numbers(&look, seen, report);
        self.history.check(&look, self.amnesia, owner, report);
        self.shrunk |= m.monmap.len() < seen.monitors;
        seen.reports.check(&look, self.shrunk, report);
        remember(&look, seen);
        self.following.remember(&look);
        self.history.remember(&look);
    }
}

/// Reports failed Ceph assertions, except those that a change of ranks explains.
fn assertions(look: &Look<'_>, shrunk: bool, report: &mut Report<'_>) {
    for effect in look.effects_if(look.ended) {
        if let Effect::Abort(branch) = effect {
            // As in Ceph, a monitor that missed a removal still uses its old rank. Acks for that rank go to its new
            // holder, which also generates the same proposal numbers, and so mistakes promises made to the stale
            // monitor for its own.
            let by_old_ranks = matches!(branch, Branch::B5Epoch | Branch::HandleBegin2);
            let ranks_moved = *branch == Branch::C3 || shrunk && by_old_ranks;
            report.unless(ranks_moved, Property::Assertion, None);
        }
    }
}

fn remember(look: &Look<'_>, seen: &mut Seen) {
    let (m, event) = (look.m, look.event.id);
    let elector = &m.elector;
    if look.epoch() != seen.epoch.0 {
        seen.epoch = (look.epoch(), Some(event));
    }
    seen.stored_epoch = m.store.election_epoch;
    seen.electing_me = elector.electing_me();
    seen.voters = round::voters(m);
    if elector.leader_acked() != seen.leader_acked.map(|(rank, _)| rank) {
        seen.leader_acked = elector.leader_acked().map(|rank| (rank, event));
    }
    if round::may_choose(look) {
        let choice = elector.modern().map(|owner| &owner.logic.leader_tracker);
        seen.choice.clone_from(choice.unwrap_or(&None));
    }
    if m.store.paxos.last_pn != seen.last_pn.0 {
        seen.last_pn = (m.store.paxos.last_pn, Some(event));
    }
    seen.accepted_pn = m.store.paxos.accepted_pn;
    seen.rank = m.rank;
    seen.monitors = m.monmap.len();
}
