//! A monitor's state and its input handling. Mirrors `src/mon/Monitor.cc`.
//!
//! The submodules implement the rest of [`Monitor`]:
//!
//! * `bootstrap`: starting, and returning to probing.
//! * `probe`: discovering peers.
//! * `sync`: copying a peer's store to catch up.
//! * `election`: calling the [`elector`] and applying its effects.
//! * `paxos`, `recovery`, `commit` and `lease`: Ceph's `Paxos` class, which runs after an election.
//! * `request` and `monmap_changes`: client commands and join requests.
//! * `clock`: the effects of clock skew.
//! * `stretch`: stretch mode.

mod bootstrap;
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
use super::elector::{self, AnyElector, ElectorCall};
use super::message::{Body, Forward, Message, Request};
use super::monmap::{AddrSet, NameSet, Protocols, Site};
use super::paxos::sync::{Client, Requester, SyncStore};
use super::paxos::{Paxos, PaxosStore, Value};
use super::tracker::{ConnectionTracker, Netsplits, Pair};
use crate::{
    Addr, Branch, ClockOffset, Edition, Features, MonId, MonMap, Name, Options, Rank, RankSet, Release, RulesOff, Span,
    State, Strategy, Time, Timer,
};

/// A monitor's on-disk state, which survives a restart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    /// The stored `election_epoch`, or 0 if there is none.
    pub election_epoch: u32,
    /// The stored `connectivity_scores`, if any.
    pub scores: Option<ConnectionTracker>,
    /// Whether the monitor has ever been in a quorum with a committed monmap.
    pub joined: bool,
    /// The monmap stored outside Paxos: the initial map, one adopted from a peer's election message, or a backup made
    /// before a full sync.
    pub monmap: Arc<MonMap>,
    pub paxos: PaxosStore,
    pub sync: SyncStore,
}

impl Store {
    /// Returns the newest stored monmap, which a process uses at startup.
    pub fn latest_map(&self) -> &Arc<MonMap> {
        match self.paxos.latest_map() {
            Some(committed_map) if committed_map.epoch >= self.monmap.epoch => committed_map,
            _ => &self.monmap,
        }
    }
}

/// A daemon's startup settings, other than its Ceph options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DaemonSettings {
    pub release: Release,
    /// The daemon's configured location, if any.
    pub site: Option<Site>,
    pub protocols: Protocols,
}

impl DaemonSettings {
    /// Returns the default settings for `edition`.
    pub const fn of(edition: Edition) -> Self {
        Self { release: edition.release(), site: None, protocols: Protocols::Both }
    }
}

/// The address of the peon that forwarded a request, and the request's transaction id.
type Forwarder = (Addr, u64);

/// An in-flight request, whose value the leader has not yet committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingRequest {
    pub request: Request,
    /// The Paxos value that must be committed before the leader sends its next reply to this request.
    value: Value,
    /// The forwarding peon, or `None` if the client is connected to this monitor.
    by: Option<Forwarder>,
}

/// A pending timer's deadline and total duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ArmedTimer {
    pub at: Time,
    pub length: Span,
}

/// An event for a monitor to handle.
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    Boot,
    Message(&'a Message),
    Timer(Timer),
    QuorumExit,
    QuorumEnter,
    /// The queued disk write of a commit has completed.
    Written,
    Request(Request),
    /// SIGTERM, which causes a clean shutdown.
    Terminate,
}

/// The state of one `ceph-mon` daemon.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Monitor {
    pub id: MonId,
    pub name: Name,
    pub addr: Addr,
    /// The features that this monitor supports.
    pub supported: Features,
    /// The features that this monitor requires of its peers.
    pub required: Features,
    pub edition: Edition,
    pub options: Options,
    pub rules_off: RulesOff,
    pub settings: DaemonSettings,
    pub store: Store,
    /// The offset of the host's wall clock, which persists across restarts.
    pub clock: ClockOffset,

    pub state: State,
    pub rank: Option<Rank>,
    /// The most recent leader, which may be this monitor. Retained after leaving the quorum.
    pub leader: Option<Rank>,
    /// The current quorum. Empty unless this monitor is the leader or a peon.
    pub quorum: RankSet,
    /// While probing, the monitors known to be alive but out of quorum, including this one.
    pub outside_quorum: NameSet,
    /// Addresses to probe in addition to those in the monmap.
    pub extra_probe_peers: AddrSet,
    pub monmap: Arc<MonMap>,
    /// The in-memory copy of [`Store::joined`].
    pub has_ever_joined: bool,
    /// The time at which this monitor became the leader, or zero if it is not the leader.
    pub leader_since: Time,
    /// The start time and common features of the latest quorum, or `None` if this process has not been in one.
    pub latest_quorum: Option<(Time, Features)>,
    /// The time at which this monitor last left a quorum. Zero while in quorum, and before the first quorum.
    exited_quorum: Time,
    pub elector: AnyElector,
    pub paxos: Paxos,
    /// The progress of copying a peer's store, or `None` if this monitor is not synchronizing.
    pub syncing: Option<Requester>,
    /// The last committed version before a full sync wiped the store. (`sync_last_committed_floor`)
    pub sync_floor: u64,
    /// The peers that are copying this monitor's store.
    pub sync_clients: Vec<Client>,
    /// A counter that gives each sync session a unique cookie.
    sync_counter: u64,
    /// Requests that are waiting for a quorum, or for a valid lease under clock skew.
    pub waiting: Vec<Request>,
    /// Requests that were forwarded to the leader and have not been answered. (`routed_requests`)
    pub routed: Vec<Forward>,
    /// The transaction id of the most recently forwarded request.
    routed_tid: u64,
    /// The requests that this monitor has accepted as the leader, but not yet committed.
    pub pending_requests: Vec<PendingRequest>,
    /// When each site last answered a ping. In stretch mode, this stands in for the OSD map.
    site_replies: Vec<(Site, Time)>,
    /// The pairs of quorum members that cannot reach each other. Tracked only by the leader.
    netsplits: Netsplits,
    /// The start time of the process, from which the periodic `mon_tick_interval` ticks are counted.
    pub started: Time,
    timers: [Option<ArmedTimer>; Timer::ALL.len()],

    /// A reusable buffer for the elector's effects.
    effect_buffer: Vec<elector::ElectorEffect>,
}

/// The error for a process that exited or aborted while handling an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ProcessEnded;

type MonitorResult<T = ()> = Result<T, ProcessEnded>;

impl Monitor {
    /// Creates a monitor that is not running yet. `features` holds the supported features, then the required ones.
    pub fn new(
        id: MonId,
        addr: Addr,
        features: (Features, Features),
        (edition, options): (Edition, Options),
        store: Store,
    ) -> Self {
        let (supported, required) = features;
        let monmap = store.latest_map();
        let elector = edition.elector(monmap, &options, store.election_epoch, store.scores.clone());

        Self {
            id,
            name: Name(id.0),
            addr,
            supported,
            required,
            edition,
            options,
            rules_off: RulesOff::NONE,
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
            pending_requests: Vec::new(),
            site_replies: Vec::new(),
            netsplits: Netsplits::default(),
            started: Time::ZERO,
            timers: [None; Timer::ALL.len()],
            effect_buffer: Vec::new(),
            store,
        }
    }

    /// Returns this monitor with `settings` applied.
    pub fn with(mut self, settings: DaemonSettings) -> Self {
        self.settings = settings;
        if let Some(elector) = self.elector.modern_mut() {
            elector.release = settings.release;
        }
        self
    }

    /// Ends the process: discards all in-memory state, and keeps the store.
    pub fn end(&mut self) {
        let fresh_monitor = Self::new(
            self.id,
            self.addr,
            (self.supported, self.required),
            (self.edition, self.options),
            self.store.clone(),
        );
        *self = Self { clock: self.clock, rules_off: self.rules_off, ..fresh_monitor.with(self.settings) };
    }

    /// Handles one input at `now`. Clears `out`, then fills it with the resulting effects and branches.
    pub fn handle(&mut self, now: Time, input: Input<'_>, out: &mut Outcome) {
        out.clear();
        // Ignore the error, because an exit or abort has already been recorded as an effect.
        let _result = match input {
            Input::Boot => self.boot(now, out),
            Input::Message(message) => self.dispatch(now, message, out),
            Input::Timer(timer) => self.handle_timer(now, timer, out),
            Input::QuorumExit => self.quorum_exit(now, out),
            Input::QuorumEnter => self.quorum_enter(now, out),
            Input::Written => self.commit_finish(now, out),
            Input::Request(request) => self.handle_request(now, request, out),
            Input::Terminate => self.terminate(now, out),
        };
    }

    /// Wraps the `body` of an [`Effect::Send`] in a message from this monitor, with its current rank.
    pub const fn message(&self, body: Body) -> Message {
        Message {
            from: self.id,
            source: self.rank,
            addr: self.addr,
            con_features: self.supported.con,
            from_monitor: true,
            capable: true,
            body,
        }
    }

    /// Returns the rank of this monitor's address in the current monmap. This can differ from the `rank` field, which
    /// is updated only on bootstrap.
    fn monmap_rank(&self) -> Option<Rank> {
        self.monmap.rank_of_addr(self.addr)
    }

    /// Returns how many votes win an election at the timeout: a majority, unless that rule is off.
    pub fn votes_needed(&self) -> usize {
        self.rules_off.votes_needed(self.monmap.len())
    }

    /// Returns the deadline and duration of `timer`, or `None` if it is not running.
    pub const fn armed(&self, timer: Timer) -> Option<ArmedTimer> {
        self.timers[timer as usize]
    }

    /// Updates the leader's list of quorum members that cannot reach each other. Requires the connectivity strategy and
    /// at least three monitors, because any split in a two-monitor cluster breaks the quorum.
    fn detect_netsplits(&mut self, now: Time) {
        let can_detect_splits = self.monmap.rules.strategy == Strategy::Connectivity && self.monmap.len() >= 3;
        let disconnected_pairs = match self.elector.modern() {
            Some(elector) if can_detect_splits && self.state == State::Leader => {
                elector.logic.peer_tracker.splits(self.quorum)
            }
            _ => Vec::new(),
        };
        self.netsplits.update(now, &disconnected_pairs);
    }

    /// Returns the netsplits that this leader would report as `MON_NETSPLIT`, which Ceph has had since 19.2.4.
    pub fn reported_splits(&self, now: Time) -> impl Iterator<Item = Pair> {
        let has_health_check = self.settings.release >= Release::SQUID;
        self.netsplits.reported(now, self.options.mon_netsplit_grace_period).filter(move |_| has_health_check)
    }

    fn terminate(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        self.wait_for_write(now, out)?;
        out.path.take(Branch::Shutdown);
        self.call_elector(now, &ElectorCall::Shutdown, out)?;
        Self::end_process(Effect::Exit, out)
    }

    fn dispatch(&mut self, now: Time, message: &Message, out: &mut Outcome) -> MonitorResult {
        match &message.body {
            Body::Probe(probe) => self.handle_probe(now, message, probe, out)?,
            Body::Election(_) => self.dispatch_election(now, message, out)?,
            Body::Paxos(paxos) => self.dispatch_paxos(now, message, paxos, out)?,
            Body::Sync(op) => self.handle_sync(now, message, op, out)?,
            Body::Request(request) => self.handle_request(now, *request, out)?,
            Body::Forward(forward) => self.handle_forward(now, message.addr, *forward, out)?,
            Body::Route(transaction_id) => self.handle_route(*transaction_id, out),
            Body::Ping(ping) => {
                let from = self.monmap.rank_of_addr(message.addr);
                if ping.reply
                    && let Some(peer) = from
                {
                    self.record_site_reply(now, peer);
                }
                self.dispatch_ping(now, &PingCall::Message(from, ping), out)?;
            }
        }
        Ok(())
    }

    fn handle_timer(&mut self, now: Time, timer: Timer, out: &mut Outcome) -> MonitorResult {
        self.timers[timer as usize] = None;
        match timer {
            Timer::Probe => self.handle_probe_timeout(now, out),
            Timer::Election => self.call_elector(now, &ElectorCall::HandleTimeout, out),
            Timer::Collect => self.handle_collect_timeout(now, out),
            Timer::Accept => self.handle_accept_timeout(now, out),
            Timer::Sync => self.sync_timeout(now, out),
            Timer::LeaseRenew => {
                out.path.take(Branch::LeaseRenew);
                self.extend_lease(now, out);
                Ok(())
            }
            Timer::LeaseAck => self.handle_lease_ack_timeout(now, out),
            Timer::LeaseTimeout => self.handle_lease_timeout(now, out),
            Timer::Ping => {
                self.dispatch_ping(now, &PingCall::Timer, out)?;
                self.detect_netsplits(now);
                Ok(())
            }
            Timer::Recovery => self.propose_stretch_recovery(now, out),
            Timer::OsdGrace => self.maybe_go_degraded(now, out),
        }
    }

    fn arm_timer(&mut self, now: Time, timer: Timer, duration: Span, out: &mut Outcome) {
        self.timers[timer as usize] = Some(ArmedTimer { at: now + duration, length: duration });
        out.effects.push(Effect::Arm(timer, duration));
    }

    fn cancel_timer(&mut self, timer: Timer, out: &mut Outcome) {
        if self.armed(timer).is_some() {
            self.timers[timer as usize] = None;
            out.effects.push(Effect::Cancel(timer));
        }
    }

    fn persist(write: Write, out: &mut Outcome) {
        out.effects.push(Effect::Persist(write));
    }

    fn send(&self, to: Rank, body: Body, out: &mut Outcome) {
        // Drop the message if the rank is no longer in the monmap.
        if let Some(to) = self.monmap.addr(to) {
            out.effects.push(Effect::Send { to, body });
        }
    }

    /// Models a Ceph assertion: aborts the simulated process unless `condition` holds.
    fn assert_that(condition: bool, branch: Branch, out: &mut Outcome) -> MonitorResult {
        if condition { Ok(()) } else { Self::end_process(Effect::Abort(branch), out) }
    }

    fn end_process(effect: Effect, out: &mut Outcome) -> MonitorResult {
        out.effects.push(effect);
        Err(ProcessEnded)
    }
}
