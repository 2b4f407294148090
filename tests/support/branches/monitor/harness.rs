//! A harness that feeds inputs to a single monitor and captures its effects.

use std::sync::Arc;

use super::taken::record_path;
use monscope_core::mon::branches::Level;
use monscope_core::mon::effect::{Effect, Outcome};
use monscope_core::mon::message::{Body, Election, ElectionOp, Features, Message, Paxos, PaxosOp, Probe, ProbeOp};
use monscope_core::mon::monitor::{DaemonSettings, Store};
use monscope_core::mon::monmap::{Addr, Member, MonMap, Name};
use monscope_core::mon::paxos::sync::SyncStore;
use monscope_core::mon::paxos::{PaxosStore, Phase, Share};
use monscope_core::mon::{Branch, Edition, Input, Kind, MonId, Monitor, Options, Rank, RankSet, State, Time};

pub(crate) fn map_of(members: &[u8], epoch: u32) -> Arc<MonMap> {
    let member = |i: &u8| Member::new(Name(*i), Addr(*i));
    Arc::new(MonMap { epoch, fsid: 1, members: members.iter().map(member).collect(), rules: Default::default() })
}

pub(crate) fn rank_set(ranks: &[u8]) -> RankSet {
    ranks.iter().copied().map(Rank).collect()
}

/// The effects of one input, and the branches that it took.
pub(crate) struct StepResult {
    pub(crate) effects: Vec<Effect>,
    pub(crate) branches: Vec<Branch>,
}

impl StepResult {
    pub(crate) fn took(&self, branch: Branch) -> bool {
        self.branches.contains(&branch)
    }

    /// The ids of the `Level::Choice` branches taken.
    pub(crate) fn path(&self) -> Vec<&'static str> {
        let choices = self.branches.iter().filter(|b| b.level() == Level::Choice);
        choices.map(|branch| branch.id()).collect()
    }

    pub(crate) fn sent(&self) -> Vec<(u8, Kind)> {
        let sent = self.effects.iter().filter_map(|effect| match effect {
            Effect::Send { to, body } => Some((to.0, body.kind())),
            _ => None,
        });
        sent.collect()
    }

    pub(crate) fn paxos_messages(&self) -> Vec<&Paxos> {
        let messages = self.effects.iter().filter_map(|effect| match effect {
            Effect::Send { body: Body::Paxos(message), .. } => Some(message),
            _ => None,
        });
        messages.collect()
    }

    pub(crate) fn aborted(&self) -> Option<Branch> {
        self.effects.iter().find_map(|effect| match effect {
            Effect::Abort(branch) => Some(*branch),
            _ => None,
        })
    }
}

/// A monitor under test. Its address, name and id are the same number.
pub(crate) struct Harness {
    pub(crate) mon: Monitor,
    pub(crate) now: Time,
}

/// The store of a monitor that has joined a cluster of `n`, with versions 1 to `last`.
pub(crate) fn joined_store(n: u8, last: u64) -> Store {
    let map = map_of(&(0..n).collect::<Vec<_>>(), 1);
    Store {
        election_epoch: 2,
        joined: true,
        monmap: Arc::clone(&map),
        paxos: PaxosStore { first_committed: 1, last_committed: last, maps: vec![(1, map)], ..PaxosStore::default() },
        sync: SyncStore::default(),
        scores: None,
    }
}

impl Harness {
    pub(crate) fn new(me: u8, store: Store) -> Self {
        Self::with_options(me, store, Options::default())
    }

    pub(crate) fn with_options(me: u8, store: Store, options: Options) -> Self {
        let edition = Edition::Luminous;
        Self::boot(me, store, (edition, options), DaemonSettings::of(edition))
    }

    pub(crate) fn modern(me: u8, store: Store, settings: DaemonSettings) -> Self {
        Self::boot(me, store, (Edition::Modern, Options::default()), settings)
    }

    fn boot(me: u8, store: Store, kind: (Edition, Options), settings: DaemonSettings) -> Self {
        let features = (Features::ALL, Features::ALL);
        let mon = Monitor::new(MonId(me), Addr(me), features, kind, store);
        let mut harness = Self { mon: mon.with(settings), now: Time::from_ms(1_000) };
        harness.step(Input::Boot);
        harness
    }

    pub(crate) fn step(&mut self, input: Input<'_>) -> StepResult {
        let mut out = Outcome::default();
        self.mon.handle(self.now, input, &mut out);
        record_path(&out.path);
        StepResult { branches: out.path.steps().iter().map(|step| step.branch).collect(), effects: out.effects }
    }

    pub(crate) fn receive(&mut self, from: u8, body: Body) -> StepResult {
        self.receive_from(from, Some(Rank(from)), Features::ALL.con, body)
    }

    pub(crate) fn receive_from(&mut self, from: u8, source: Option<Rank>, con: u64, body: Body) -> StepResult {
        let message = Message {
            from: MonId(from),
            source,
            addr: Addr(from),
            con_features: con,
            from_monitor: true,
            capable: true,
            body,
        };
        self.step(Input::Message(&message))
    }

    pub(crate) fn receive_election(&mut self, from: u8, op: ElectionOp, epoch: u32) -> StepResult {
        let election = Election {
            op,
            epoch,
            mon_features: Features::ALL.mon,
            monmap: Arc::clone(&self.mon.monmap),
            scoring: None,
        };
        self.receive(from, Body::Election(election))
    }

    pub(crate) fn receive_reply(&mut self, from: u8, reply: ProbeReply) -> StepResult {
        let op = ProbeOp::Reply {
            quorum: rank_set(reply.quorum),
            monmap: reply.map.unwrap_or_else(|| Arc::clone(&self.mon.monmap)),
            first_committed: reply.first,
            last_committed: reply.last,
            leader: rank_set(reply.quorum).first(),
        };
        self.receive_probe(from, op, reply.joined)
    }

    pub(crate) fn receive_probe(&mut self, from: u8, op: ProbeOp, has_ever_joined: bool) -> StepResult {
        let probe = Probe { fsid: 1, name: Name(from), has_ever_joined, release: self.mon.settings.release, op };
        self.receive(from, Body::Probe(probe))
    }

    /// Delivers a Paxos message in the current epoch, from a peer that has versions 1 to `last`.
    pub(crate) fn receive_paxos(&mut self, from: u8, op: PaxosOp, last: u64, pn: u64) -> StepResult {
        self.receive_paxos_with(from, op, (1, last), pn, None)
    }

    pub(crate) fn receive_paxos_with(
        &mut self,
        from: u8,
        op: PaxosOp,
        (first_committed, last_committed): (u64, u64),
        pn: u64,
        share: Option<Share>,
    ) -> StepResult {
        let message = Paxos {
            op,
            epoch: self.mon.elector.epoch(),
            first_committed,
            last_committed,
            pn,
            share: share.map(Box::new),
        };
        self.receive(from, Body::Paxos(message))
    }
}

/// The contents of a probe reply. Without `map`, it carries the receiver's own monmap.
#[derive(Clone)]
pub(crate) struct ProbeReply {
    pub(crate) quorum: &'static [u8],
    pub(crate) map: Option<Arc<MonMap>>,
    pub(crate) first: u64,
    pub(crate) last: u64,
    pub(crate) joined: bool,
}

pub(crate) const DEFAULT_REPLY: ProbeReply = ProbeReply { quorum: &[], map: None, first: 1, last: 1, joined: true };

/// Rank 0 of three, elected unanimously in epoch 4. It has just sent `collect` with proposal number 100.
pub(crate) fn collecting_leader(store: Store) -> Harness {
    let mut harness = Harness::new(0, store);
    let last = harness.mon.store.paxos.last_committed;
    harness.receive_reply(1, ProbeReply { last, ..DEFAULT_REPLY });
    harness.receive_election(1, ElectionOp::Ack, 3);
    let won = harness.receive_election(2, ElectionOp::Ack, 3);
    assert!(won.took(Branch::Collect7));
    harness
}

pub(crate) const LAST: PaxosOp = PaxosOp::Last { uncommitted: None };

/// A [`collecting_leader`] that has received every reply and sent its leases.
pub(crate) fn active_leader() -> Harness {
    let mut harness = collecting_leader(joined_store(3, 1));
    harness.receive_paxos(1, LAST, 1, 100);
    harness.receive_paxos(2, LAST, 1, 100);
    assert_eq!(harness.mon.paxos.phase, Phase::Active);
    harness
}

/// Rank 2 of three, which follows rank 0 in epoch 4 and has promised proposal number 100.
pub(crate) fn new_peon(store: Store) -> Harness {
    let mut harness = Harness::new(2, store);
    let last = harness.mon.store.paxos.last_committed;
    harness.receive_reply(1, ProbeReply { last, ..DEFAULT_REPLY });
    harness.receive_election(0, ElectionOp::Propose, 3);
    let victory =
        ElectionOp::Victory { quorum: rank_set(&[0, 1, 2]), quorum_features: Features::ALL.con, commands: true };
    harness.receive_election(0, victory, 4);
    assert_eq!(harness.mon.state, State::Peon);
    harness.receive_paxos(0, PaxosOp::Collect, last, 100);
    harness
}
