//! The modern elector. As in Ceph, [`ElectionLogic`] makes the decisions, and its [`Owner`] acts on them.
//!
//! | Responsibility | Here | In Ceph |
//! |---|---|---|
//! | voting | [`ElectionLogic`] in `logic.rs`, plus one file per strategy | `src/mon/ElectionLogic.cc` |
//! | messages and the election timer | [`Owner`] in `actions.rs` | `src/mon/Elector.cc` |
//! | pings | [`Owner`] in `ping.rs` | `src/mon/Elector.cc` |
//!
//! Ceph connects the two through its `ElectionOwner` interface, which its unit tests also implement. Here, that
//! interface's getters are the fields of [`LogicView`], and its callbacks are [`LogicEffect`]s. The owner translates
//! each one, such as "propose to the peers", into the [`super::ElectorEffect`]s that send messages and set timers.

mod actions;
mod classic;
mod connectivity;
mod disallow;
mod logic;
mod ping;
#[cfg(test)]
mod unreachable_test;

pub use actions::Owner;
pub use logic::{ElectionLogic, Store};
pub use ping::PingContext;
pub(crate) use ping::{PingCall, Pings};

use super::{Aborted, ElectorResult};
use crate::decision::Path;
use crate::tracker::ConnectionTracker;
use crate::{Branch, Rank, RankSet, named};

named! {
    /// The election strategy, which is set in the monmap.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
    pub enum Strategy by name {
        /// The lowest rank wins.
        #[default]
        Classic = 1 => "classic",
        /// The lowest rank wins, excluding disallowed leaders.
        Disallow = 2 => "disallow",
        /// The best-connected monitor wins, excluding disallowed leaders.
        Connectivity = 3 => "connectivity",
    }
}

/// The connectivity scores in a proposal, or `None` if it has none.
type ProposalScores<'a> = Option<&'a ConnectionTracker>;

/// The monitor's state as seen by the election logic, fixed for the duration of one call.
#[derive(Clone, Copy, Debug)]
pub struct LogicView {
    /// This monitor's rank.
    pub me: Rank,
    /// The number of monitors in the monmap. (`paxos_size`)
    pub monitors: usize,
    /// The monitor's current quorum, or empty if it is out of quorum. (`is_current_member`)
    pub quorum: RankSet,
    /// Whether this monitor has ever been in a quorum with a committed monmap.
    pub ever_participated: bool,
    /// The monitors that may not lead. (`get_disallowed_leaders`)
    pub disallowed: RankSet,
    /// The tiebreaker of a stretch cluster. (`is_tiebreaker`)
    pub tiebreaker: Option<Rank>,
    /// The monitors that stretch mode has marked down. (`is_stretch_marked_down_mons`)
    pub marked_down: RankSet,
}

/// An action that the election logic requests from its owner. Mirrors the callbacks of Ceph's `ElectionOwner`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogicEffect {
    /// Writes `election_epoch` and the live scores synchronously.
    PersistEpoch(u32),
    /// Writes a dummy key to check that the disk is writable (A-START-4b).
    ValidateStore,
    /// Reports a new epoch, so that the monitor leaves its quorum and enters the electing state.
    NotifyBumpEpoch,
    /// Makes the monitor leave its quorum, because `ElectionLogic` is calling an election. (`Monitor::start_election`)
    TriggerNewElection,
    /// BOOTSTRAP: returns to probing.
    ResetElection,
    ProposeToPeers {
        epoch: u32,
        /// This round's snapshot of the connectivity scores, as the receiver decodes it. `None` unless the strategy is
        /// connectivity.
        scores: Option<ConnectionTracker>,
    },
    /// Begins a candidacy: records this monitor's features and starts the election timer. (`_start`)
    Start,
    /// Acks a candidate, and restarts the election timer with a longer timeout. (`_defer_to`)
    DeferTo { to: Rank, epoch: u32 },
    /// Announces this monitor's victory to the quorum. (`message_victory`)
    MessageVictory { epoch: u32, quorum: RankSet },
    /// Aborts the process, because a Ceph assertion failed.
    Abort(Branch),
}

/// Output buffers for the effects and branches of one call into the election logic.
#[derive(Debug)]
pub struct Out<'a> {
    pub effects: &'a mut Vec<LogicEffect>,
    pub path: &'a mut Path,
}

impl Out<'_> {
    fn push_effect(&mut self, effect: LogicEffect) {
        self.effects.push(effect);
    }

    /// Models a Ceph assertion: unless `condition` holds, records an `Abort` effect and returns an error.
    fn assert_that(&mut self, condition: bool, branch: Branch) -> ElectorResult {
        if condition {
            return Ok(());
        }
        self.push_effect(LogicEffect::Abort(branch));
        Err(Aborted)
    }
}
