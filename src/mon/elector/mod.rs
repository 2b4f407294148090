//! The interface between a monitor and its elector, and the steps that the luminous and modern electors share.
//!
//! An elector never changes its monitor directly. It reads the monitor's state from [`ElectorContext`], and appends
//! effects that the monitor applies afterward, in order.
//!
//! In Ceph, some handlers call into the monitor, which calls back into the elector: for example, `start_election` in
//! PROPOSE-5a. Here, the elector appends an effect for the monitor's part and runs its own part immediately, so that
//! the rest of the handler sees the new state.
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
//! | ping timers | `ArmPing`, `CancelPing` |
//! | a failed assertion, `exit(0)` | `Abort`, `Exit` |

mod any;
pub mod luminous;
pub mod modern;

pub use any::AnyElector;
pub(crate) use any::ElectorCall;

use std::sync::Arc;

use super::decision::Path;
use super::message::{Election, ElectionOp, Ping, Scoring};
use crate::{Addr, Branch, Features, MonMap, Rank, RankSet, RulesOff, Span};

/// Extra time on the election timer after acking another candidate. Hard-coded in Ceph.
const DEFER_EXTRA_TIMEOUT: Span = Span::from_secs(1);

/// The monitor's state as seen by its elector, fixed for the duration of one call.
#[derive(Clone, Copy, Debug)]
pub struct ElectorContext<'a> {
    /// This monitor's rank.
    pub me: Rank,
    pub monmap: &'a Arc<MonMap>,
    /// The monitor's current quorum, or empty if it is out of quorum.
    pub quorum: RankSet,
    pub has_ever_joined: bool,
    /// The features that this monitor supports.
    pub supported: Features,
    /// The features that this monitor requires of its peers.
    pub required: Features,
    pub election_timeout: Span,
    /// Only the luminous elector can run with a rule turned off.
    pub rules_off: RulesOff,
    /// The context for the modern elector's ping handlers.
    pub watch: modern::PingContext,
}

/// An incoming election message and its sender.
#[derive(Clone, Copy, Debug)]
pub struct Arrival<'a> {
    pub from: Rank,
    pub addr: Addr,
    /// The sender's connection feature bits.
    pub con_features: u64,
    pub election: &'a Election,
}

/// An action that the elector requests from its monitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectorEffect {
    /// Writes `election_epoch` synchronously.
    PersistEpoch(u32),
    /// Writes a dummy key to check that the disk is writable (START-4b).
    ValidateStore,
    /// JOIN-ELECTION: leaves the quorum and enters the electing state.
    JoinElection,
    /// Leaves the quorum and enters the electing state, because this elector is calling an election.
    /// (`Monitor::start_election`)
    StartElection,
    /// BOOTSTRAP: returns to probing.
    Bootstrap,
    Send {
        to: Rank,
        election: Election,
    },
    ArmTimer(Span),
    CancelTimer,
    /// Adopts and stores a newer monmap (DISPATCH-6).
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
    /// Starts or restarts the ping timer with the given duration.
    ArmPing(Span),
    CancelPing,
    /// Adopts the list of commands that the leader supports, which comes with its victory message (HVIC-8).
    SetLeaderCommands,
    /// Exits the process with status 0, because a peer rejected this monitor as incompatible (HANDLE-NAK).
    Exit,
    /// Aborts the process, because a Ceph assertion failed.
    Abort(Branch),
}

/// Output buffers for the effects and branches of one elector call.
#[derive(Debug)]
pub struct Out<'a> {
    pub effects: &'a mut Vec<ElectorEffect>,
    pub path: &'a mut Path,
}

impl Out<'_> {
    fn push_effect(&mut self, effect: ElectorEffect) {
        self.effects.push(effect);
    }
}

/// The error for a failed Ceph assertion. The `Abort` effect identifies the assertion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Aborted;

type ElectorResult<T = ()> = Result<T, Aborted>;

/// Models a Ceph assertion: unless `condition` holds, records an `Abort` effect and returns an error.
fn assert_that(condition: bool, branch: Branch, out: &mut Out<'_>) -> ElectorResult {
    if condition {
        return Ok(());
    }
    out.push_effect(ElectorEffect::Abort(branch));
    Err(Aborted)
}

/// Validates an election message's sender and monmap, and returns whether to handle the message (DISPATCH-1 to 7). If
/// the message has a newer monmap, the monitor adopts that map and bootstraps instead.
fn admit_message(
    participating: bool,
    timer_armed: &mut bool,
    view: &ElectorContext<'_>,
    message: &Arrival<'_>,
    out: &mut Out<'_>,
) -> bool {
    if !participating {
        out.path.take(Branch::Dispatch1);
        return false;
    }

    let own_monmap = view.monmap;
    let peer_monmap = &message.election.monmap;
    if message.from.index() >= own_monmap.len() {
        out.path.take2(Branch::Dispatch2, message.from, own_monmap.len());
        return false;
    }
    if peer_monmap.fsid != own_monmap.fsid {
        out.path.take(Branch::Dispatch3);
        return false;
    }
    if own_monmap.rank_of_addr(message.addr).is_none() {
        out.path.take1(Branch::Dispatch5, message.from);
        return false;
    }

    if peer_monmap.epoch > own_monmap.epoch {
        out.path.take2(Branch::Dispatch6, peer_monmap.epoch, own_monmap.epoch);
        out.push_effect(ElectorEffect::TakeMonmap(Arc::clone(peer_monmap)));
        cancel_timer(timer_armed, out);
        out.push_effect(ElectorEffect::Bootstrap);
        return false;
    }
    if peer_monmap.epoch < own_monmap.epoch {
        out.path.take2(Branch::Dispatch7, peer_monmap.epoch, own_monmap.epoch);
    }
    true
}

/// Returns whether to drop the message because its epoch is old (DISPATCH-8 to 10). Proposals are never dropped here,
/// because an old proposal can still trigger an election.
fn is_stale_message(message: &Arrival<'_>, own_epoch: u32, out: &mut Out<'_>) -> bool {
    if message.election.op == ElectionOp::Propose {
        out.path.take(Branch::Dispatch8);
        return false;
    }
    if message.election.epoch < own_epoch {
        out.path.take2(Branch::Dispatch9, message.election.epoch, own_epoch);
        return true;
    }
    out.path.take(Branch::Dispatch10);
    false
}

fn arm_timer(timer_armed: &mut bool, timeout: Span, out: &mut Out<'_>) {
    *timer_armed = true;
    out.path.take1(Branch::TimerSet, timeout.as_micros());
    out.push_effect(ElectorEffect::ArmTimer(timeout));
}

fn cancel_timer(timer_armed: &mut bool, out: &mut Out<'_>) {
    if *timer_armed {
        *timer_armed = false;
        out.path.take(Branch::TimerCancel);
        out.push_effect(ElectorEffect::CancelTimer);
    }
}

/// NAK-OLD-PEER: rejects a proposal, and tells its sender which features are required. (`Elector::nak_old_peer`)
fn reject_incompatible_peer(
    view: &ElectorContext<'_>,
    message: &Arrival<'_>,
    scoring: Option<Scoring>,
    out: &mut Out<'_>,
) {
    out.path.take2(Branch::NakOldPeer, message.from, message.election.epoch);
    let election = Election {
        op: ElectionOp::Nak { required_con: view.required.con },
        epoch: message.election.epoch,
        mon_features: view.required.mon,
        monmap: Arc::clone(view.monmap),
        scoring,
    };
    out.push_effect(ElectorEffect::Send { to: message.from, election });
}

const fn lacks_features(supported_bits: u64, required_bits: u64) -> bool {
    required_bits & !supported_bits != 0
}
