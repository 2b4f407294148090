//! A model of the harness of Ceph's election unit tests: minimal owners, a network in which every message takes one
//! time step, and no monitor, probing or Paxos.

use std::collections::BTreeSet;
use std::fmt::Write;

use monscope_mon::decision::Path;
use monscope_mon::elector::modern::{ElectionLogic, LogicEffect, LogicView, Out, Store, Strategy};
use monscope_mon::tracker::{ConnectionTracker, Real};
use monscope_mon::{Rank, RankSet};

/// How many steps a candidate waits, a deferring owner waits, and a winner waits for its quorum.
const TIMER_STEPS: i64 = 3;

#[derive(Clone, Copy, Debug)]
pub struct WorldConfig {
    pub monitors: usize,
    pub strategy: Strategy,
    /// Steps between pings; 0: none.
    pub ping_interval: u32,
    /// In steps.
    pub half_life: Real,
}

/// A minimal stand-in for the monitor that owns an `ElectionLogic`.
#[derive(Debug)]
pub struct Owner {
    /// Stays the same when ranks change.
    id: usize,
    pub(crate) rank: Rank,
    pub logic: ElectionLogic,
    pub(crate) quorum: RankSet,
    /// Steps until the timer fires; -1 if it is not armed.
    pub(crate) timer_steps: i64,
    /// True if the election timer was armed last, false if the victory timer was.
    pub(crate) timer_election: bool,
    pub(crate) victory_accepters: usize,
    pub ever_joined: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum Body {
    Propose(u32, Option<ConnectionTracker>),
    Ack(u32),
    Victory(u32, RankSet),
    Accept(u32),
    Ping,
    /// The sender cannot be reached.
    Timeout,
}

/// A message in the queue.
#[derive(Clone, Debug)]
pub(crate) struct Message {
    /// Both ranks as they were when it was sent.
    pub(crate) from: Rank,
    pub(crate) to: Rank,
    pub(crate) body: Body,
    /// The id of the receiver.
    owner: usize,
    /// The sender's scores, as the receiver decodes them.
    scores: Option<ConnectionTracker>,
}

impl Message {
    pub(crate) const fn is_election(&self) -> bool {
        !matches!(self.body, Body::Ping | Body::Timeout)
    }
}

pub struct World {
    pub owners: Vec<Owner>,
    pub disallowed: RankSet,
    pub(crate) ping_interval: u32,
    /// Blocked one-way links, as `(from, to)`.
    blocked: BTreeSet<(Rank, Rank)>,
    pub(crate) queue: Vec<Message>,
    /// Steps run.
    pub now: i64,
    pub(crate) last_quorum_change: i64,
    pub(crate) last_quorum_formed: i64,
    pub last_quorum_reported: RankSet,
    pub last_leader: Option<Rank>,
    /// The branches taken since the path was last cleared.
    pub(crate) path: Path,
    /// One entry per election logic call with a notable effect, and one per quorum formed.
    pub log: Vec<String>,
    /// An assertion failed.
    pub aborted: bool,
}

/// Formats the effects of one call for the log.
fn describe_effects(effects: &[LogicEffect]) -> String {
    let mut entry = String::new();
    let mut stored = 0;
    for effect in effects {
        let comma = if entry.is_empty() { "" } else { ", " };
        let _infallible = match effect {
            LogicEffect::PersistEpoch(epoch) => {
                stored = *epoch;
                Ok(())
            }
            LogicEffect::NotifyBumpEpoch => write!(entry, "{comma}bump {stored}"),
            LogicEffect::ProposeToPeers { epoch, .. } => write!(entry, "{comma}start {epoch}"),
            LogicEffect::DeferTo { to, epoch } => write!(entry, "{comma}ack {to} {epoch}"),
            LogicEffect::MessageVictory { epoch, quorum } => {
                write!(entry, "{comma}victory {epoch} {{{quorum}}}")
            }
            LogicEffect::Abort(branch) => write!(entry, "{comma}abort {}", branch.id()),
            _ => Ok(()),
        };
    }
    entry
}

impl World {
    pub fn new(config: WorldConfig) -> Self {
        let owner = |id: usize| {
            let rank = Rank(id as u8);
            let margin = Real::parts(5, 10_000);
            let fresh = ConnectionTracker::new(Some(rank), config.half_life, 5);
            Owner {
                id,
                rank,
                logic: ElectionLogic::new(config.strategy, margin, Store::default(), fresh),
                quorum: RankSet::EMPTY,
                timer_steps: -1,
                timer_election: true,
                victory_accepters: 0,
                ever_joined: false,
            }
        };
        Self {
            owners: (0..config.monitors).map(owner).collect(),
            disallowed: RankSet::EMPTY,
            ping_interval: config.ping_interval,
            blocked: BTreeSet::new(),
            queue: Vec::new(),
            now: 0,
            last_quorum_change: 0,
            last_quorum_formed: -1,
            last_quorum_reported: RankSet::EMPTY,
            last_leader: None,
            path: Path::default(),
            log: Vec::new(),
            aborted: false,
        }
    }

    /// Blocks or unblocks one direction of a link.
    pub fn block(&mut self, from: Rank, to: Rank, blocked: bool) {
        if blocked {
            self.blocked.insert((from, to));
        } else {
            self.blocked.remove(&(from, to));
        }
    }

    /// One owner starts an election.
    pub fn start(&mut self, rank: Rank) {
        self.call(rank.index(), ElectionLogic::start);
    }

    /// Every owner starts an election, in rank order.
    pub fn start_all(&mut self) {
        for index in 0..self.owners.len() {
            self.call(index, ElectionLogic::start);
        }
    }

    /// Removes a monitor and renumbers the others.
    pub(crate) fn remove(&mut self, removed: Rank) {
        self.owners.remove(removed.index());
        for (owner, rank) in self.owners.iter_mut().zip(0..) {
            owner.rank = Rank(rank);
            let tracker = &mut owner.logic.peer_tracker;
            self.aborted |= tracker.notify_rank_removed(removed, Some(owner.rank)).is_err();
        }
    }

    /// Runs one step. Returns false, and does nothing, if the election is already stable.
    pub fn step(&mut self) -> bool {
        if self.is_election_stable() {
            return false;
        }
        self.now += 1;
        for message in std::mem::take(&mut self.queue) {
            self.deliver(message);
        }
        for index in 0..self.owners.len() {
            self.notify_timestep(index);
        }
        true
    }

    // -- predicates

    /// Whether no timer is armed and no election message is in flight.
    pub(crate) fn is_election_stable(&self) -> bool {
        self.owners.iter().all(|owner| owner.timer_steps == -1) && !self.queue.iter().any(Message::is_election)
    }

    /// Whether a quorum exists, and either it has lasted more than `steps` or the election is stable.
    pub fn is_quorum_stable(&self, steps: i64) -> bool {
        let members = self.last_quorum_reported;
        let is_idle = |rank: Rank| {
            let owner = self.owners.get(rank.index());
            owner.is_none_or(|owner| owner.timer_steps == -1)
        };
        !members.is_empty()
            && self.last_quorum_formed >= self.last_quorum_change
            && members.iter().all(is_idle)
            && (self.now - steps > self.last_quorum_change || self.is_election_stable())
    }

    /// Also requires that the winner is allowed to lead.
    pub fn all_agree_on_leader(&self) -> bool {
        let winner = |owner: &Owner| owner.logic.last_election_winner;
        let Some(first) = self.owners.first().map(winner) else {
            return true;
        };
        self.owners.iter().all(|owner| winner(owner) == first)
            && !first.is_some_and(|leader| self.disallowed.contains(leader))
    }

    pub fn all_agree_on_epoch(&self) -> bool {
        let mut epochs = self.owners.iter().map(|owner| owner.logic.epoch);
        let first = epochs.next();
        epochs.all(|epoch| Some(epoch) == first)
    }

    // -- the owners

    /// Calls an owner's logic and applies the effects.
    fn call<T>(&mut self, index: usize, call: impl FnOnce(&mut ElectionLogic, &LogicView, &mut Out<'_>) -> T) -> T {
        let monitors = self.owners.len();
        let owner = &mut self.owners[index];
        let view = LogicView {
            me: owner.rank,
            monitors,
            quorum: owner.quorum,
            ever_participated: owner.ever_joined,
            disallowed: self.disallowed,
            tiebreaker: None,
            marked_down: RankSet::EMPTY,
        };
        let mut effects = Vec::new();
        let mut out = Out { effects: &mut effects, path: &mut self.path };
        let result = call(&mut owner.logic, &view, &mut out);
        let entry = describe_effects(&effects);
        if !entry.is_empty() {
            self.log.push(format!("{} {entry}", view.me));
        }
        for effect in effects {
            self.apply_effect(index, effect);
        }
        result
    }

    fn apply_effect(&mut self, index: usize, effect: LogicEffect) {
        let monitors = self.owners.len();
        let owner = &mut self.owners[index];
        match effect {
            LogicEffect::Start => owner.on_start(),
            LogicEffect::ResetElection => {
                owner.on_start();
                self.call(index, ElectionLogic::start);
            }
            LogicEffect::ProposeToPeers { epoch, scores } => {
                let mut others = RankSet::below(monitors);
                others.remove(owner.rank);
                for to in others.iter() {
                    self.send(index, to, Body::Propose(epoch, scores.clone()));
                }
            }
            LogicEffect::DeferTo { to, epoch } => {
                owner.reset_timer();
                self.send(index, to, Body::Ack(epoch));
            }
            LogicEffect::MessageVictory { epoch, quorum } => {
                owner.timer_steps = TIMER_STEPS;
                owner.timer_election = false;
                owner.quorum = quorum;
                owner.victory_accepters = 1;
                let mut followers = quorum;
                followers.remove(owner.rank);
                for to in followers.iter() {
                    self.send(index, to, Body::Victory(epoch, quorum));
                }
            }
            LogicEffect::Abort(_) => self.aborted = true,
            LogicEffect::PersistEpoch(_)
            | LogicEffect::ValidateStore
            | LogicEffect::NotifyBumpEpoch
            | LogicEffect::TriggerNewElection => {}
        }
    }

    /// Sends an election message. This ends the sender's quorum, even if the link is blocked.
    fn send(&mut self, index: usize, to: Rank, body: Body) {
        let owner = &self.owners[index];
        let from = owner.rank;
        if self.last_quorum_reported.contains(from) {
            self.last_quorum_change = self.now;
            self.last_quorum_reported = RankSet::EMPTY;
            self.last_leader = None;
        }
        let scores = Some(owner.logic.peer_tracker.decoded());
        self.enqueue(from, to, body, scores);
    }

    fn enqueue(&mut self, from: Rank, to: Rank, body: Body, scores: Option<ConnectionTracker>) {
        let cut = self.blocked.contains(&(from, to)) && !matches!(body, Body::Timeout);
        // The rank may no longer exist after a removal.
        let receiver = self.owners.get(to.index()).filter(|_| !cut);
        if let Some(receiver) = receiver {
            self.queue.push(Message { from, to, body, owner: receiver.id, scores });
        }
    }

    fn deliver(&mut self, message: Message) {
        let is_receiver = |owner: &Owner| owner.id == message.owner;
        let Some(index) = self.owners.iter().position(is_receiver) else {
            return;
        };
        let units = Real::of(f64::from(self.ping_interval));
        let from = message.from;
        let logic = &mut self.owners[index].logic;
        // This harness does not persist scores.
        let _persist = match message.body {
            Body::Ping => logic.peer_tracker.report_live(Some(from), units),
            Body::Timeout => logic.peer_tracker.report_dead(Some(from), units),
            _ => false,
        };
        if let Some(scores) = &message.scores {
            logic.peer_tracker.receive_peer_report(scores);
        }
        let epoch = logic.epoch;
        match message.body {
            Body::Propose(epoch, scores) => self.call(index, |logic, view, out| {
                logic.receive_propose(view, from, epoch, scores.as_ref(), out);
            }),
            Body::Ack(acked) if acked >= epoch => self.call(index, |logic, view, out| {
                logic.receive_ack(view, from, acked, out);
            }),
            Body::Victory(won, quorum) if won >= epoch => self.receive_victory(index, from, won, quorum),
            Body::Accept(accepted) if accepted >= epoch => self.receive_accept(index),
            _ => {}
        }
    }

    fn receive_victory(&mut self, index: usize, from: Rank, epoch: u32, quorum: RankSet) {
        let accepted = self.call(index, |logic, view, out| logic.receive_victory_claim(view, from, epoch, out));
        if let Some(entry) = self.log.last_mut() {
            let _infallible = if accepted {
                write!(entry, ", peon {from} {epoch}")
            } else {
                write!(entry, " = reject {from} {epoch}")
            };
        }
        if accepted {
            let owner = &mut self.owners[index];
            owner.quorum = quorum;
            owner.timer_steps = -1;
            let epoch = owner.logic.epoch;
            self.send(index, from, Body::Accept(epoch));
        }
    }

    fn receive_accept(&mut self, index: usize) {
        let owner = &mut self.owners[index];
        owner.victory_accepters += 1;
        if owner.victory_accepters != owner.quorum.len() {
            return;
        }
        owner.timer_steps = -1;
        let quorum = owner.quorum;
        let epoch = owner.logic.epoch;
        self.log.push(format!("{} quorum {epoch} {{{quorum}}}", owner.rank));
        for member in quorum.iter() {
            if let Some(owner) = self.owners.get_mut(member.index()) {
                owner.ever_joined = true;
            }
        }
        self.last_quorum_formed = self.now;
        self.last_quorum_change = self.now;
        self.last_quorum_reported = quorum;
        let lowest = quorum.first().and_then(|rank| self.owners.get(rank.index()));
        self.last_leader = lowest.and_then(|owner| owner.logic.last_election_winner);
    }

    fn notify_timestep(&mut self, index: usize) {
        let owner = &mut self.owners[index];
        // A timer at 0 would have fired.
        self.aborted |= owner.timer_steps == 0;
        if owner.timer_steps > 0 {
            owner.timer_steps -= 1;
            if owner.timer_steps == 0 {
                // Disarm first, because the handler may arm the timer again.
                owner.timer_steps = -1;
                if owner.timer_election {
                    self.call(index, ElectionLogic::end_election_period);
                } else {
                    self.apply_effect(index, LogicEffect::ResetElection);
                }
            }
        }
        self.ping(index);
    }

    fn ping(&mut self, index: usize) {
        let interval = i64::from(self.ping_interval);
        if interval == 0 || self.now % interval != 0 {
            return;
        }
        let owner = &self.owners[index];
        let from = owner.rank;
        let scores = owner.logic.peer_tracker.decoded();
        let mut others = RankSet::below(self.owners.len());
        others.remove(from);
        for to in others.iter() {
            if self.blocked.contains(&(from, to)) {
                self.enqueue(from, to, Body::Timeout, None);
            } else {
                self.enqueue(from, to, Body::Ping, Some(scores.clone()));
            }
        }
    }
}

impl Owner {
    /// Ceph's `_start`.
    const fn on_start(&mut self) {
        self.reset_timer();
        self.quorum = RankSet::EMPTY;
    }

    const fn reset_timer(&mut self) {
        self.timer_steps = TIMER_STEPS;
        self.timer_election = true;
    }
}
