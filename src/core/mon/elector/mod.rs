//! The elector's vocabulary: what it sees of its monitor, what reaches it, and what it asks for in return.
//!
//! An elector decides; it never acts. It sees read-only [`Surroundings`] and *appends* effects in Ceph's order. Where
//! Ceph calls back into the monitor from inside a handler (`start_election` in PROPOSE-5a and 6b, `join_election` in
//! BUMP) it appends the effect and goes on inline, so that a fall-through sees the new state. The monitor carries the
//! effects out in order afterwards. Every edition's elector speaks this vocabulary.
//!
//! | Ceph calls | [`ElectorEffect`] |
//! |---|---|
//! | `Monitor::join_election` | `JoinElection` |
//! | `Monitor::start_election` | `StartElection`, then START inline |
//! | `Monitor::bootstrap` | `Bootstrap` |
//! | `Monitor::win_election`, `lose_election` | `Win`, `Lose` |
//! | store transactions | `PersistEpoch`, `ValidateStore`, `TakeMonmap` |
//! | `Elector::reset_timer`, `cancel_timer` | `ArmTimer`, `CancelTimer` |
//! | messenger | `Send`, `Ping` |
//! | timers of pings | `ArmPing`, `CancelPing` |
//! | a failed assertion, `exit(0)` | `Abort`, `Exit` |

mod any;
pub mod luminous;
pub mod modern;

pub use crate::compat::mon::in_elector::*;
pub use any::AnyElector;
pub(in crate::mon) use any::Call;

use std::sync::Arc;

use super::decision::Path;
use super::message::{Election, ElectionOp, Ping, Scoring};
use crate::mon::{Addr, Branch, Features, MonMap, Rank, RankSet, Span};

/// What a deferral adds to the election timer; a constant of Ceph's.
const DEFER_PLUS: Span = Span::from_secs(1);

/// What an elector sees of its monitor while it handles one call. It does not change during the call.
#[derive(Clone, Copy, Debug)]
pub struct Surroundings<'a> {
    pub me: Rank,
    pub monmap: &'a Arc<MonMap>,
    /// The quorum my monitor is in; empty: none.
    pub quorum: RankSet,
    pub has_ever_joined: bool,
    pub supported: Features,
    pub required: Features,
    pub election_timeout: Span,
    pub watch: modern::Watch,
}

#[derive(Clone, Copy, Debug)]
pub struct Arrival<'a> {
    pub from: Rank,
    pub addr: Addr,
    pub con_features: u64,
    pub election: &'a Election,
}

/// What an elector asks of its surroundings, in the order asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectorEffect {
    /// Write `election_epoch`; done before the next effect.
    PersistEpoch(u32),
    /// Write something nobody reads, to prove that the disk can be written (START-4b).
    ValidateStore,
    /// Monitor JOIN-ELECTION: forget the quorum, state electing.
    JoinElection,
    /// Monitor START-ELECTION, without its call of START: that follows inline.
    StartElection,
    /// Monitor BOOTSTRAP: back to probing.
    Bootstrap,
    Send {
        to: Rank,
        election: Election,
    },
    ArmTimer(Span),
    CancelTimer,
    /// Take this newer monmap and store it (DISPATCH-6).
    TakeMonmap(Arc<MonMap>),
    Win {
        epoch: u32,
        quorum: RankSet,
        features: Features,
    },
    Lose {
        epoch: u32,
        leader: Rank,
        quorum: RankSet,
        features: Features,
    },
    Ping {
        to: Rank,
        ping: Ping,
    },
    ArmPing(Span),
    CancelPing,
    /// Adopt the leader's command table (HVIC-8).
    SetLeaderCommands,
    /// End the process, exit status 0 (HANDLE-NAK).
    Exit,
    /// An assertion of Ceph's failed: the process aborts.
    Abort(Branch),
}

/// Where a call writes: its effects and the path it took.
#[derive(Debug)]
pub struct Out<'a> {
    pub effects: &'a mut Vec<ElectorEffect>,
    pub path: &'a mut Path,
}

impl Out<'_> {
    fn effect(&mut self, effect: ElectorEffect) {
        self.effects.push(effect);
    }
}

/// An assertion failed; the effects hold which one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Aborted;

type Handled<T = ()> = Result<T, Aborted>;

fn assert_that(holds: bool, branch: Branch, out: &mut Out<'_>) -> Handled {
    if holds {
        return Ok(());
    }
    out.effect(ElectorEffect::Abort(branch));
    Err(Aborted)
}

/// DISPATCH-1 to 7, the same in both editions. False: the message is thrown away, or its newer map is all that counts.
fn passes_gate(
    participating: bool,
    timer_armed: &mut bool,
    view: &Surroundings<'_>,
    m: &Arrival<'_>,
    out: &mut Out<'_>,
) -> bool {
    let (theirs, mine) = (&m.election.monmap, view.monmap);
    if !participating {
        out.path.take(Branch::Dispatch1);
    } else if m.from.index() >= mine.len() {
        out.path.take2(Branch::Dispatch2, m.from, mine.len());
    } else if theirs.fsid != mine.fsid {
        out.path.take(Branch::Dispatch3);
    } else if mine.rank_of_addr(m.addr).is_none() {
        out.path.take1(Branch::Dispatch5, m.from);
    } else if theirs.epoch > mine.epoch {
        out.path.take2(Branch::Dispatch6, theirs.epoch, mine.epoch);
        out.effect(ElectorEffect::TakeMonmap(Arc::clone(theirs)));
        cancel_timer(timer_armed, out);
        out.effect(ElectorEffect::Bootstrap);
    } else {
        if theirs.epoch < mine.epoch {
            out.path.take2(Branch::Dispatch7, theirs.epoch, mine.epoch);
        }
        return true;
    }
    false
}

/// DISPATCH-8 to 10: is it of an earlier epoch than `mine`? Proposals are handled whatever theirs is.
fn is_old(m: &Arrival<'_>, mine: u32, out: &mut Out<'_>) -> bool {
    let proposes = m.election.op == ElectionOp::Propose;
    let old = !proposes && m.election.epoch < mine;
    if old {
        out.path.take2(Branch::Dispatch9, m.election.epoch, mine);
    } else {
        out.path.take(if proposes { Branch::Dispatch8 } else { Branch::Dispatch10 });
    }
    old
}

fn arm_timer(armed: &mut bool, wait: Span, out: &mut Out<'_>) {
    *armed = true;
    out.path.take1(Branch::TimerSet, wait.0);
    out.effect(ElectorEffect::ArmTimer(wait));
}

fn cancel_timer(armed: &mut bool, out: &mut Out<'_>) {
    if std::mem::take(armed) {
        out.path.take(Branch::TimerCancel);
        out.effect(ElectorEffect::CancelTimer);
    }
}

/// NAK-OLD-PEER: tells the sender of a proposal what it lacks.
fn nak_old_peer(view: &Surroundings<'_>, m: &Arrival<'_>, scoring: Option<Scoring>, out: &mut Out<'_>) {
    out.path.take2(Branch::NakOldPeer, m.from, m.election.epoch);
    let election = Election {
        op: ElectionOp::Nak { required_con: view.required.con },
        epoch: m.election.epoch,
        mon_features: view.required.mon,
        monmap: Arc::clone(view.monmap),
        scoring,
    };
    out.effect(ElectorEffect::Send { to: m.from, election });
}

/// Does `offered` lack a bit of `required`?
const fn lacks(offered: u64, required: u64) -> bool {
    required & !offered != 0
}
