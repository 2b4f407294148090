//! A minimal common interface to the luminous and modern electors.

use std::sync::Arc;

use monscope_mon::decision::Path;
use monscope_mon::elector::luminous::Elector;
use monscope_mon::elector::modern::{self, ElectionLogic, PingContext, Strategy};
use monscope_mon::elector::{self, Arrival};
use monscope_mon::message::{Election, ElectionOp, Features};
use monscope_mon::monmap::{Addr, Member, MonMap, Name, Rules as MapRules};
use monscope_mon::tracker::{ConnectionTracker, Real};
use monscope_mon::{Branch, Kind, Rank, RankSet, RulesOff, Span};

const ALL_FEATURES: Features = Features { con: 1, mon: 1 };

/// An election message, reduced to the fields that the model needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Propose(u32),
    Ack(u32),
    Victory(u32, RankSet),
}

impl Message {
    pub const fn epoch(self) -> u32 {
        match self {
            Self::Propose(epoch) | Self::Ack(epoch) | Self::Victory(epoch, _) => epoch,
        }
    }

    pub const fn kind(self) -> Kind {
        match self {
            Self::Propose(_) => Kind::Propose,
            Self::Ack(_) => Kind::Ack,
            Self::Victory(..) => Kind::Victory,
        }
    }
}

/// An entry point of the elector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Call {
    /// The monitor calls an election.
    Start,
    /// The election timer fires.
    Timer,
    Receive(Rank, Message),
}

/// A request from an elector to its monitor. Effects that the model ignores are omitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// JOIN-ELECTION or START-ELECTION: the quorum is forgotten.
    Elect,
    /// BOOTSTRAP
    Probe,
    Send(Rank, Message),
    Win(u32, RankSet),
    Lose(u32, Rank, RankSet),
    Abort(Branch),
}

/// The edition, strategy and cluster settings, which are constant during a search.
#[derive(Clone, Debug)]
pub struct Rules {
    /// `None` selects the luminous edition.
    strategy: Option<Strategy>,
    pub(crate) monitors: usize,
    pub(crate) disallowed: RankSet,
    map: Arc<MonMap>,
    /// The connection scores, by rank.
    trackers: Vec<ConnectionTracker>,
}

impl Rules {
    /// `dead_links` only affects the scores; those links still deliver messages.
    pub fn new(strategy: Option<Strategy>, monitors: usize, disallowed: &[u8], dead_links: &[(u8, u8)]) -> Self {
        let ranks = || (0..).take(monitors);
        let members = ranks().map(|rank| Member::new(Name(rank), Addr(rank)));
        let own = ranks().map(|rank| {
            let mut tracker = ConnectionTracker::new(Some(Rank(rank)), Real::of(5.0), 5);
            for peer in ranks().filter(|peer| *peer != rank) {
                // The model does not persist scores.
                let _store = if dead_links.contains(&(rank, peer)) || dead_links.contains(&(peer, rank)) {
                    tracker.report_dead(Some(Rank(peer)), Real::ONE)
                } else {
                    tracker.report_live(Some(Rank(peer)), Real::ONE)
                };
            }
            tracker
        });
        let own: Vec<_> = own.collect();
        let merged = own.iter().map(|mine| {
            let mut all = mine.clone();
            for other in &own {
                all.receive_peer_report(other);
            }
            all
        });
        Self {
            strategy,
            monitors,
            disallowed: disallowed.iter().copied().map(Rank).collect(),
            map: Arc::new(MonMap { epoch: 1, fsid: 1, members: members.collect(), rules: MapRules::default() }),
            trackers: merged.collect(),
        }
    }

    /// Orders candidates: the smallest key is the preferred leader.
    pub(crate) fn preference_key(&self, rank: Rank) -> (bool, i64, Rank) {
        let score = match self.strategy {
            Some(Strategy::Connectivity) => self.trackers[0].total(Some(rank)).0.billionths(),
            _ => 0,
        };
        (self.disallowed.contains(rank), -score, rank)
    }
}

/// The monitor state that an elector reads.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MonitorView {
    pub(crate) me: Rank,
    pub(crate) quorum: RankSet,
    pub(crate) joined: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ElectorAdapter {
    Luminous(Elector),
    /// The flag records whether the election timer is armed.
    Modern(Box<ElectionLogic>, bool),
}

impl ElectorAdapter {
    /// Creates the elector of a process that has just started.
    pub(crate) fn new(rules: &Rules, me: Rank, stored_epoch: u32) -> Self {
        let Some(strategy) = rules.strategy else {
            return Self::Luminous(Elector::new(stored_epoch));
        };
        let store = modern::Store { epoch: stored_epoch, scores: None };
        let tracker = rules.trackers[me.index()].clone();
        let logic = ElectionLogic::new(strategy, Real::parts(5, 10_000), store, tracker);
        Self::Modern(Box::new(logic), false)
    }

    /// Creates an elector whose last election was won by `leader`.
    pub(crate) fn settled(rules: &Rules, me: Rank, epoch: u32, leader: Rank) -> Self {
        let mut adapter = Self::new(rules, me, epoch);
        match &mut adapter {
            Self::Luminous(elector) => elector.epoch = epoch,
            Self::Modern(logic, _) => {
                logic.epoch = epoch;
                logic.last_election_winner = Some(leader);
                logic.last_voted_for = Some(leader);
                logic.stable_tracker = Some(logic.peer_tracker.clone());
            }
        }
        adapter
    }

    pub(crate) fn epoch(&self) -> u32 {
        match self {
            Self::Luminous(elector) => elector.epoch,
            Self::Modern(logic, _) => logic.epoch,
        }
    }

    pub(crate) fn stored_epoch(&self) -> u32 {
        match self {
            Self::Luminous(elector) => elector.stored_epoch,
            Self::Modern(logic, _) => logic.store.epoch,
        }
    }

    pub(crate) fn is_timer_armed(&self) -> bool {
        match self {
            Self::Luminous(elector) => elector.timer_armed,
            Self::Modern(_, timer_armed) => *timer_armed,
        }
    }

    pub(crate) fn is_candidate(&self) -> bool {
        match self {
            Self::Luminous(elector) => elector.electing_me,
            Self::Modern(logic, _) => logic.electing_me,
        }
    }

    pub(crate) fn voters(&self) -> RankSet {
        match self {
            Self::Luminous(elector) => elector.voters(),
            Self::Modern(logic, _) => logic.acked_me,
        }
    }

    pub(crate) fn leader_acked(&self) -> Option<Rank> {
        match self {
            Self::Luminous(elector) => elector.leader_acked,
            Self::Modern(logic, _) => logic.leader_acked,
        }
    }

    pub(crate) fn call(&mut self, rules: &Rules, monitor: MonitorView, call: Call, path: &mut Path) -> Vec<Request> {
        match self {
            Self::Luminous(elector) => {
                let requests = call_luminous(elector, rules, monitor, call, path);
                // The order of acks has no effect, so sorting merges equivalent states.
                elector.acked_me.sort_by_key(|(rank, _)| *rank);
                requests
            }
            Self::Modern(logic, timer_armed) => {
                let requests = call_modern(logic, timer_armed, rules, monitor, call, path);
                normalize_trackers(logic, &rules.trackers[monitor.me.index()]);
                requests
            }
        }
    }
}

/// Merges equivalent states: scores are constant here, so a monitor's trackers differ only in epoch and version.
fn normalize_trackers(logic: &mut ElectionLogic, tracker: &ConnectionTracker) {
    logic.peer_tracker = tracker.clone();
    logic.store.scores = None;
    for kept in [&mut logic.stable_tracker, &mut logic.leader_tracker] {
        *kept = kept.as_ref().map(|_| tracker.clone());
    }
}

fn call_luminous(
    elector: &mut Elector,
    rules: &Rules,
    monitor: MonitorView,
    call: Call,
    path: &mut Path,
) -> Vec<Request> {
    let view = elector::ElectorContext {
        me: monitor.me,
        monmap: &rules.map,
        quorum: monitor.quorum,
        has_ever_joined: monitor.joined,
        supported: ALL_FEATURES,
        required: ALL_FEATURES,
        rules_off: RulesOff::NONE,
        election_timeout: Span::from_secs(5),
        watch: PingContext::default(),
    };
    let mut effects = Vec::new();
    let mut out = elector::Out { effects: &mut effects, path };
    match call {
        Call::Start => elector.start(&view, &mut out),
        Call::Timer => elector.expire(&view, &mut out),
        Call::Receive(from, message) => {
            let op = match message {
                Message::Propose(_) => ElectionOp::Propose,
                Message::Ack(_) => ElectionOp::Ack,
                Message::Victory(_, quorum) => {
                    ElectionOp::Victory { quorum, quorum_features: ALL_FEATURES.con, commands: true }
                }
            };
            let election = Election {
                op,
                epoch: message.epoch(),
                mon_features: ALL_FEATURES.mon,
                monmap: Arc::clone(&rules.map),
                scoring: None,
            };
            let arrival = Arrival { from, addr: Addr(from.0), con_features: ALL_FEATURES.con, election: &election };
            elector.dispatch(&view, &arrival, &mut out);
        }
    }
    effects.into_iter().filter_map(translate_luminous_effect).collect()
}

fn translate_luminous_effect(effect: elector::ElectorEffect) -> Option<Request> {
    use elector::ElectorEffect;
    Some(match effect {
        ElectorEffect::JoinElection | ElectorEffect::StartElection => Request::Elect,
        ElectorEffect::Bootstrap => Request::Probe,
        ElectorEffect::Send { to, election } => {
            let message = match election.op {
                ElectionOp::Propose => Message::Propose(election.epoch),
                ElectionOp::Ack => Message::Ack(election.epoch),
                ElectionOp::Victory { quorum, .. } => Message::Victory(election.epoch, quorum),
                ElectionOp::Nak { .. } => return None,
            };
            Request::Send(to, message)
        }
        ElectorEffect::Win { epoch, quorum, .. } => Request::Win(epoch, quorum),
        ElectorEffect::Lose { epoch, leader, quorum, .. } => Request::Lose(epoch, leader, quorum),
        ElectorEffect::Abort(branch) => Request::Abort(branch),
        _ => return None,
    })
}

fn call_modern(
    logic: &mut ElectionLogic,
    timer_armed: &mut bool,
    rules: &Rules,
    monitor: MonitorView,
    call: Call,
    path: &mut Path,
) -> Vec<Request> {
    let view = modern::LogicView {
        me: monitor.me,
        monitors: rules.monitors,
        quorum: monitor.quorum,
        ever_participated: monitor.joined,
        disallowed: rules.disallowed,
        tiebreaker: None,
        marked_down: RankSet::EMPTY,
    };
    let mut effects = Vec::new();
    let mut out = modern::Out { effects: &mut effects, path };
    let mut accepted = None;
    match call {
        Call::Start => logic.start(&view, &mut out),
        Call::Timer => {
            *timer_armed = false;
            logic.end_election_period(&view, &mut out);
        }
        Call::Receive(from, Message::Propose(epoch)) => {
            let scores = (logic.strategy == Strategy::Connectivity).then_some(&rules.trackers[from.index()]);
            logic.receive_propose(&view, from, epoch, scores, &mut out);
        }
        // In a real monitor, the owner of `ElectionLogic` drops these stale messages.
        Call::Receive(_, message) if message.epoch() < logic.epoch => {}
        Call::Receive(from, Message::Ack(epoch)) => logic.receive_ack(&view, from, epoch, &mut out),
        Call::Receive(from, Message::Victory(epoch, quorum)) => {
            if logic.receive_victory_claim(&view, from, epoch, &mut out) {
                accepted = Some(Request::Lose(epoch, from, quorum));
            }
        }
    }
    let mut requests = Vec::new();
    for effect in &effects {
        translate_modern_effect(effect, timer_armed, monitor.me, rules.monitors, &mut requests);
    }
    if let Some(lose) = accepted {
        *timer_armed = false;
        requests.push(lose);
    }
    requests
}

fn translate_modern_effect(
    effect: &modern::LogicEffect,
    timer_armed: &mut bool,
    me: Rank,
    monitors: usize,
    requests: &mut Vec<Request>,
) {
    use modern::LogicEffect;
    let others = |set: RankSet| set.iter().filter(move |rank| *rank != me);
    match effect {
        LogicEffect::NotifyBumpEpoch | LogicEffect::TriggerNewElection => requests.push(Request::Elect),
        LogicEffect::ResetElection => requests.push(Request::Probe),
        LogicEffect::ProposeToPeers { epoch, .. } => {
            let propose = |to| Request::Send(to, Message::Propose(*epoch));
            requests.extend(others(RankSet::below(monitors)).map(propose));
        }
        LogicEffect::Start => *timer_armed = true,
        LogicEffect::DeferTo { to, epoch } => {
            *timer_armed = true;
            requests.push(Request::Send(*to, Message::Ack(*epoch)));
        }
        LogicEffect::MessageVictory { epoch, quorum } => {
            *timer_armed = false;
            let claim = |to| Request::Send(to, Message::Victory(*epoch, *quorum));
            requests.extend(others(*quorum).map(claim));
            requests.push(Request::Win(*epoch, *quorum));
        }
        LogicEffect::Abort(branch) => requests.push(Request::Abort(*branch)),
        LogicEffect::PersistEpoch(_) | LogicEffect::ValidateStore => {}
    }
}
