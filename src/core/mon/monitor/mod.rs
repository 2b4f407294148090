//! A monitor: its store, its state, and how one input changes them.
//!
//! Mirrors `src/mon/Monitor.cc`. The elector decides apart ([`elector`]); here its effects are carried
//! out.
//!
//! * `probe`: who is there, both ways.  * `election`: the gate, start, win, lose.  * `sync`: catching up.
//! * `paxos`, `recovery`, `commit`, `lease`: what follows an election.  * `request`: what clients and joiners ask.
//! * `change`: what that makes of the monmap.
//! * `clock`: what depends on the wall clock.
//! * `stretch`: what a cluster of two sites does when it loses one.

mod clock;
mod commit;
mod election;
mod lease;
mod monmap_changes;
mod paxos;
mod probe;
mod recovery;
mod request;
mod stretch;
mod sync;

use std::sync::Arc;

use super::effect::{Effect, Outcome, Write};
use super::elector::modern::PingCall;
use super::elector::{self, AnyElector, Call};
use super::message::{Body, Forward, Message, Request};
use super::monmap::{AddrSet, DeadSites, Member, NameSet, Protocols, Site};
use super::paxos::sync::{Client, Requester, SyncStore};
use super::paxos::{Paxos, PaxosStore, Value};
use super::tracker::{ConnectionTracker, Netsplits, Pair};
pub use crate::compat::mon::in_monitor::*;
use crate::mon::{
    Addr, Branch, ClockOffset, Edition, Features, MonId, MonMap, Name, Options, Rank, RankSet, Release, Span, State,
    Strategy, Time, Timer,
};

/// What survives the process.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    /// `election_epoch`; 0: absent.
    pub election_epoch: u32,
    /// `connectivity_scores`; `None`: absent.
    pub scores: Option<ConnectionTracker>,
    /// `joined`: was once in a quorum with a committed monmap.
    pub joined: bool,
    /// A monmap beside those of Paxos: what the monitor was made with, took from a peer's election message, or set
    /// aside before a full copy.
    pub monmap: Arc<MonMap>,
    pub paxos: PaxosStore,
    pub sync: SyncStore,
}

impl Store {
    /// The map that a process starts from: the newest one there is.
    pub fn latest_map(&self) -> &Arc<MonMap> {
        self.paxos.latest_map().filter(|committed| committed.epoch >= self.monmap.epoch).unwrap_or(&self.monmap)
    }
}

/// What a daemon was started with, besides its options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DaemonSettings {
    pub release: Release,
    /// Where it says it stands; `None`: it doesn't say.
    pub site: Option<Site>,
    pub protocols: Protocols,
}

impl DaemonSettings {
    pub const fn of(edition: Edition) -> Self {
        Self { release: edition.release(), site: None, protocols: Protocols::Both }
    }
}

/// Who forwarded a request, and under which number.
pub type Forwarder = (Addr, u64);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnderWay {
    pub request: Request,
    /// What answers it when it is committed.
    pub value: Value,
    /// `None`: a client of this monitor's own.
    pub by: Option<Forwarder>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Armed {
    pub at: Time,
    pub length: Span,
}

#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    Boot,
    Message(&'a Message),
    Timer(Timer),
    QuorumExit,
    QuorumEnter,
    /// The commit that was queued for the disk is written.
    Written,
    Request(Request),
    /// SIGTERM: the process shall end in order.
    Terminate,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Monitor {
    pub id: MonId,
    pub name: Name,
    pub addr: Addr,
    pub supported: Features,
    pub required: Features,
    pub edition: Edition,
    pub options: Options,
    pub settings: DaemonSettings,
    pub store: Store,
    /// The host's wall clock. Like the store, it outlives the process.
    pub clock: ClockOffset,

    pub state: State,
    pub rank: Option<Rank>,
    /// The last leader it had, itself included; kept when the quorum is left.
    pub leader: Option<Rank>,
    /// The quorum it is in; empty unless leader or peon.
    pub quorum: RankSet,
    /// Names known alive and in no quorum, its own included; while probing.
    pub outside_quorum: NameSet,
    /// Addresses to probe that are not in its map.
    pub extra_probe_peers: AddrSet,
    pub monmap: Arc<MonMap>,
    /// `joined`, as read at start or set since.
    pub has_ever_joined: bool,
    /// Since when it leads; zero: it does not.
    pub leader_since: Time,
    /// Since when it is or was in its latest quorum, and the features that one has in common; `None`: in none since the
    /// process started.
    pub latest_quorum: Option<(Time, Features)>,
    /// When it left its last quorum; zero: it is in one, or never was.
    pub exited_quorum: Time,
    pub elector: AnyElector,
    pub paxos: Paxos,
    pub syncing: Option<Requester>,
    /// `sync_last_committed_floor`: the last version it had before a wiped copy.
    pub sync_floor: u64,
    pub sync_clients: Vec<Client>,
    pub sync_counter: u64,
    /// What clients asked for while there was no quorum, or while clock skew left it without a valid lease.
    pub waiting: Vec<Request>,
    /// What they asked for while it followed: the leader has it, and hasn't said that it is done. (`routed_requests`)
    pub routed: Vec<Forward>,
    pub routed_tid: u64,
    pub under_way: Vec<UnderWay>,
    /// As leader of a stretch cluster: the sites of which nobody was in the quorum of the last election it won. (C5)
    pub dead_sites: DeadSites,
    pub wants_degraded: bool,
    /// As leader: the monitors of its quorum that don't reach each other. (D6)
    pub netsplits: Netsplits,
    /// When the process started: it ticks since then.
    pub started: Time,
    pub timers: [Option<Armed>; Timer::ALL.len()],

    /// Room for the elector's effects, reused.
    asked: Vec<elector::ElectorEffect>,
}

/// The monitor went down while it handled the input: an assertion failed, or it ended itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ended;

pub(crate) type Handled<T = ()> = Result<T, Ended>;

impl Monitor {
    pub fn new(
        id: MonId,
        addr: Addr,
        features: (Features, Features),
        (edition, options): (Edition, Options),
        store: Store,
    ) -> Self {
        let monmap = store.latest_map();
        let (epoch, scores) = (store.election_epoch, store.scores.clone());
        let elector = edition.elector(monmap, &options, epoch, scores);
        Self {
            id,
            name: Name(id.0),
            addr,
            supported: features.0,
            required: features.1,
            edition,
            options,
            settings: DaemonSettings::of(edition),
            clock: ClockOffset::ZERO,
            state: State::Down,
            rank: None,
            leader: None,
            quorum: RankSet::EMPTY,
            outside_quorum: NameSet::EMPTY,
            extra_probe_peers: AddrSet::EMPTY,
            monmap: Arc::clone(monmap),
            has_ever_joined: store.joined,
            leader_since: Time::ZERO,
            latest_quorum: None,
            exited_quorum: Time::ZERO,
            elector,
            paxos: Paxos::of(&store.paxos),
            syncing: None,
            sync_floor: store.sync.last_committed_floor,
            sync_clients: Vec::new(),
            sync_counter: 0,
            waiting: Vec::new(),
            routed: Vec::new(),
            routed_tid: 0,
            under_way: Vec::new(),
            dead_sites: DeadSites::default(),
            wants_degraded: false,
            netsplits: Netsplits::default(),
            started: Time::ZERO,
            timers: [None; Timer::ALL.len()],
            asked: Vec::new(),
            store,
        }
    }

    pub fn with(mut self, settings: DaemonSettings) -> Self {
        self.settings = settings;
        if let Some(owner) = self.elector.modern_mut() {
            owner.release = settings.release;
        }
        self
    }

    /// The process ends: what was in memory is gone, the store stays.
    pub fn end(&mut self) {
        let next = Self::new(
            self.id,
            self.addr,
            (self.supported, self.required),
            (self.edition, self.options),
            self.store.clone(),
        );
        *self = Self { clock: self.clock, ..next.with(self.settings) };
    }

    /// Handles one input at `now`; what it asks for and the path it took are left in `out`, which is cleared first.
    pub fn handle(&mut self, now: Time, input: Input<'_>, out: &mut Outcome) {
        out.clear();
        // That the process ended is an effect already.
        let _ended = match input {
            Input::Boot => self.boot(now, out),
            Input::Message(message) => self.dispatch(now, message, out),
            Input::Timer(timer) => self.fire(now, timer, out),
            Input::QuorumExit => self.quorum_exit(now, out),
            Input::QuorumEnter => self.quorum_enter(now, out),
            Input::Written => self.commit_finish(now, out),
            Input::Request(request) => self.handle_request(now, request, out),
            Input::Terminate => self.terminate(now, out),
        };
    }

    pub fn seat(&self) -> Option<Rank> {
        self.monmap.rank_of_addr(self.addr)
    }

    pub const fn armed(&self, timer: Timer) -> Option<Armed> {
        self.timers[timer as usize]
    }

    /// D6: the leader looks whether some of its quorum don't reach each other, where scores decide; of two monitors
    /// the one that doesn't lead is out of the quorum.
    fn look_for_splits(&mut self, now: Time) {
        let heeded = self.monmap.rules.strategy == Strategy::Connectivity && self.monmap.len() >= 3;
        let splits = match self.elector.modern() {
            Some(owner) if heeded && self.state == State::Leader => owner.logic.peer_tracker.splits(self.quorum),
            _ => Vec::new(),
        };
        self.netsplits.look(now, &splits);
    }

    /// The monitors of which this leader would warn that they don't reach each other. (Health only.)
    pub fn reported_splits(&self, now: Time) -> impl Iterator<Item = Pair> {
        self.netsplits.reported(now, self.options.mon_netsplit_grace_period)
    }

    fn boot(&mut self, now: Time, out: &mut Outcome) -> Handled {
        self.started = now;
        if self.edition.begins_in_init() {
            out.path.take(Branch::MonInit);
        }
        let removed = self.has_ever_joined && !self.monmap.has_name(self.name);
        if removed && !self.options.mon_force_quorum_join {
            // It knows that it has no seat any more: it refuses to start.
            out.path.take(Branch::Preinit);
            return Self::end_by(Effect::Exit, out);
        }
        if self.store.sync.in_sync {
            // A full copy was cut short: what is there is not to be trusted.
            out.path.take1(Branch::PreinitSync, self.store.sync.last_committed_floor);
            self.wipe_paxos();
        }
        if !self.has_ever_joined && !self.options.mon_initial_members.is_empty() {
            self.keep_founders(out);
        }
        let (seat, monitors) = (self.seat(), self.monmap.len());
        if let Some(scores) = self.elector.stored_scores() {
            out.path.take2(Branch::D5Load, scores.epoch, scores.version);
            if !scores.is_clean(seat, monitors) {
                // What was stored is of another map.
                out.path.take2(Branch::D5Dirty, seat, monitors);
                self.ping(now, &PingCall::Clear, out)?;
            }
        }
        self.bootstrap(now, out)
    }

    /// One that never joined leaves only those in its seed map who may found the cluster, known to it or not. The
    /// others are probed all the same.
    fn keep_founders(&mut self, out: &mut Outcome) {
        let founders = self.options.mon_initial_members;
        let mut map = (*self.monmap).clone();
        for member in &map.members {
            if !founders.contains(member.name) && member.addr != Addr::BLANK {
                self.extra_probe_peers.insert(member.addr);
            }
        }
        map.members.retain(|member| founders.contains(member.name));
        for name in founders.iter() {
            if !map.has_name(name) {
                let addr = if name == self.name { self.addr } else { Addr::BLANK };
                map.members.push(Member::new(name, addr));
            }
        }
        map.sort(self.edition);
        out.path.take2(Branch::InitialMembers, founders.len(), map.len());
        self.monmap = Arc::new(map);
    }

    fn terminate(&mut self, now: Time, out: &mut Outcome) -> Handled {
        self.wait_for_write(now, out)?;
        out.path.take(Branch::Shutdown);
        self.elect(now, &Call::Shutdown, out)?;
        Self::end_by(Effect::Exit, out)
    }

    fn dispatch(&mut self, now: Time, message: &Message, out: &mut Outcome) -> Handled {
        match &message.body {
            Body::Probe(probe) => self.handle_probe(now, message, probe, out)?,
            Body::Election(_) => self.dispatch_election(now, message, out)?,
            Body::Paxos(paxos) => self.dispatch_paxos(now, message, paxos, out)?,
            Body::Sync(op) => self.handle_sync(now, message, op, out)?,
            Body::Request(request) => self.handle_request(now, *request, out)?,
            Body::Forward(forward) => self.handle_forward(now, message.addr, *forward, out)?,
            Body::Route(tid) => self.handle_route(*tid, out),
            Body::Ping(ping) => {
                self.ping(now, &PingCall::Message(self.monmap.rank_of_addr(message.addr), ping), out)?
            }
        }
        Ok(())
    }

    fn fire(&mut self, now: Time, timer: Timer, out: &mut Outcome) -> Handled {
        self.timers[timer as usize] = None;
        match timer {
            Timer::Probe => {
                out.path.take2(Branch::ProbeTimeout, self.outside_quorum.len(), self.monmap.majority());
                Self::assert_that(self.state.is_searching(), Branch::ProbeTimeout, out)?;
                self.bootstrap(now, out)
            }
            Timer::Election => self.elect(now, &Call::Expire, out),
            Timer::Collect => self.collect_timeout(now, out),
            Timer::Accept => self.accept_timeout(now, out),
            Timer::Sync => self.sync_timeout(now, out),
            Timer::LeaseRenew => {
                out.path.take(Branch::LeaseRenew);
                self.extend_lease(now, out);
                Ok(())
            }
            Timer::LeaseAck => self.lease_ack_timeout(now, out),
            Timer::LeaseTimeout => self.lease_timeout(now, out),
            Timer::Ping => {
                self.ping(now, &PingCall::Timer, out)?;
                self.look_for_splits(now);
                Ok(())
            }
            Timer::Recovery => self.recover_stretch(now, out),
        }
    }

    /// BOOTSTRAP: back to probing, the universal answer to trouble. The election timer is left running.
    fn bootstrap(&mut self, now: Time, out: &mut Outcome) -> Handled {
        self.wait_for_write(now, out)?;
        out.path.take(Branch::Boot2);
        self.cancel(Timer::Sync, out);
        self.syncing = None;
        out.path.take(Branch::Boot3);
        self.cancel(Timer::Probe, out);
        let (release, oldest) = (self.settings.release, self.monmap.rules.min_release);
        if self.monmap.epoch == 0 {
            self.sort_map();
        }
        if !self.edition.can_use_map_of(release, oldest) {
            out.path.take2(Branch::Boot4, release.0, oldest.0);
            return Self::end_by(Effect::Exit, out);
        }
        let new_rank = self.seat();
        if new_rank.is_none() && self.rank.is_some() && self.has_ever_joined {
            out.path.take1(Branch::Boot5a, self.rank);
            return Self::end_by(Effect::Exit, out);
        }
        if new_rank.is_none() && self.rank.is_some() {
            self.ping(now, &PingCall::Clear, out)?;
        }
        if let Some(member) = new_rank.and_then(|rank| self.monmap.members.get(rank.index()))
            && self.edition.starts_again(self.settings.protocols, member.protocols)
        {
            out.path.take1(Branch::Boot5b, new_rank);
            self.settings.protocols = member.protocols;
            self.store.monmap = Arc::clone(&self.monmap);
            Self::persist(Write::Monmap(self.monmap.epoch), out);
            return Self::end_by(Effect::StartAgain, out);
        }
        if new_rank != self.rank {
            out.path.take2(Branch::Boot5c, self.rank, new_rank);
            if self.state != State::Down {
                // A process that just started has no session yet.
                out.effects.push(Effect::DropSessions);
            }
            self.rank = new_rank;
            out.effects.push(Effect::SpeakAs(new_rank));
            self.ping(now, &PingCall::RankChanged(new_rank), out)?;
        }
        out.path.take(Branch::Boot6);
        self.state = State::Probing;
        self.reset(now, out);
        self.say_who_may_lead(now, false, out)?;
        if self.monmap.len() == 1 && self.rank == Some(Rank(0)) {
            out.path.take(Branch::Boot10);
            return self.win_standalone(now, out);
        }
        out.path.take(Branch::Boot11);
        self.arm(now, Timer::Probe, self.options.mon_probe_timeout, out);
        out.path.take(Branch::Boot12);
        if self.monmap.has_name(self.name) {
            self.outside_quorum.insert(self.name);
        }
        self.probe_everybody(out);
        Ok(())
    }

    /// The order of ranks of a seed map follows the addresses, whatever it was made from.
    fn sort_map(&mut self) {
        let mut map = (*self.monmap).clone();
        map.sort(self.edition);
        if map != *self.monmap {
            self.monmap = Arc::new(map);
        }
    }

    /// MON-RESET: out of any quorum.
    fn reset(&mut self, now: Time, out: &mut Outcome) {
        out.path.take(Branch::MonReset1);
        self.cancel(Timer::Probe, out);
        out.path.take(Branch::MonReset3);
        self.cancel(Timer::Recovery, out);
        self.leader_since = Time::ZERO;
        out.path.take1(Branch::MonReset4, self.quorum);
        if !self.quorum.is_empty() {
            self.exited_quorum = now;
        }
        out.path.take(Branch::MonReset5);
        self.netsplits = Netsplits::default();
        self.quorum = RankSet::EMPTY;
        self.outside_quorum = NameSet::EMPTY;
        out.path.take(Branch::MonReset6);
        self.paxos_restart(out);
    }

    fn arm(&mut self, now: Time, timer: Timer, length: Span, out: &mut Outcome) {
        self.timers[timer as usize] = Some(Armed { at: now + length, length });
        out.effects.push(Effect::Arm(timer, length));
    }

    fn cancel(&mut self, timer: Timer, out: &mut Outcome) {
        if self.timers[timer as usize].take().is_some() {
            out.effects.push(Effect::Cancel(timer));
        }
    }

    fn persist(write: Write, out: &mut Outcome) {
        out.effects.push(Effect::Persist(write));
    }

    fn send(&self, to: Rank, body: Body, out: &mut Outcome) {
        // A rank that left the map has no address: nobody to send to.
        if let Some(to) = self.monmap.addr(to) {
            out.effects.push(Effect::Send { to, body });
        }
    }

    /// One of Ceph's assertions: when it fails, the process aborts.
    fn assert_that(holds: bool, branch: Branch, out: &mut Outcome) -> Handled {
        if holds { Ok(()) } else { Self::end_by(Effect::Abort(branch), out) }
    }

    fn end_by(end: Effect, out: &mut Outcome) -> Handled {
        out.effects.push(end);
        Err(Ended)
    }
}
