//! The modern edition's elector, in two halves as Ceph has it: [`ElectionLogic`] decides, its owner acts.
//!
//! | half | here | in Ceph |
//! |---|---|---|
//! | decides | [`ElectionLogic`], one file for each strategy | `src/mon/ElectionLogic.cc` |
//! | acts: messages, timers, gate | [`Owner`] in `actions.rs` | `src/mon/Elector.cc` |
//! | pings | [`Owner`] in `ping.rs` | the same |
//!
//! Between the two lies Ceph's ElectionOwner interface. Its questions are answered by a read-only [`LogicView`]. Its
//! requests are [`LogicEffect`]s, appended in Ceph's order. They are not those of [`super::ElectorEffect`], because
//! they lie one level deeper: the logic says "propose to the peers", and only the owner knows of the messages,
//! features, metadata and timers that make up a proposal. Ceph's own unit test drives this interface, too, with an
//! owner of another kind.
//! The owner turns each of these effects into effects of [`super::ElectorEffect`].

pub(crate) mod actions;
mod classic;
mod connectivity;
mod disallow;
mod logic;
mod ping;
#[cfg(test)]
mod unreachable_test;

pub use crate::compat::mon::in_modern::*;
pub use actions::Owner;
pub use logic::{ElectionLogic, Store};
pub use ping::{PingCall, Pings, Watch};

use super::{Aborted, Handled};
use crate::mon::decision::Path;
use crate::mon::tracker::ConnectionTracker;
use crate::mon::{Branch, Rank, RankSet, named};

named! {
    /// By what rule a leader is chosen. The monmap says which.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
    pub enum Strategy by name {
        /// The lowest rank wins.
        #[default]
        Classic = 1 => "classic",
        Disallow = 2 => "disallow",
        /// Who is best connected wins; some may not lead.
        Connectivity = 3 => "connectivity",
    }
}

/// The scores that came with a proposal.
type Scores<'a> = Option<&'a ConnectionTracker>;

/// What the logic sees of its surroundings while it handles one call. It does not change during the call.
#[derive(Clone, Copy, Debug)]
pub struct LogicView {
    pub me: Rank,
    /// How many monitors the monmap has. (`paxos_size`)
    pub monitors: usize,
    /// The quorum my monitor is in; empty: none. (`is_current_member`)
    pub quorum: RankSet,
    pub ever_participated: bool,
    /// Who may not lead. (`get_disallowed_leaders`)
    pub disallowed: RankSet,
    /// The tiebreaker of a stretch cluster. (`is_tiebreaker`)
    pub tiebreaker: Option<Rank>,
    /// The monitors that stretch mode has marked down. (`is_stretch_marked_down_mons`)
    pub marked_down: RankSet,
}

/// What the logic asks of its owner, in the order asked: the callbacks of Ceph's ElectionOwner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogicEffect {
    /// Write `election_epoch`, and the live tracker as it is then; done before the next effect.
    PersistEpoch(u32),
    /// Write something nobody reads, to prove that the disk can be written (A-START-4b).
    ValidateStore,
    /// The epoch went up: Monitor JOIN-ELECTION.
    NotifyBumpEpoch,
    /// Monitor START-ELECTION, without its call of A-START: that follows inline.
    TriggerNewElection,
    /// Monitor BOOTSTRAP: back to probing.
    ResetElection,
    ProposeToPeers {
        epoch: u32,
        /// My stable scores as their receiver decodes them; connectivity only.
        scores: Option<ConnectionTracker>,
    },
    /// I am a candidate now: note what I support and arm the election timer. (`_start`)
    Start,
    /// Ack this candidate and arm the longer timer. (`_defer_to`)
    DeferTo {
        to: Rank,
        epoch: u32,
    },
    MessageVictory {
        epoch: u32,
        quorum: RankSet,
    },
    /// An assertion of Ceph's failed: the process aborts.
    Abort(Branch),
}

/// Where a call writes: its effects and the path it took.
#[derive(Debug)]
pub struct Out<'a> {
    pub effects: &'a mut Vec<LogicEffect>,
    pub path: &'a mut Path,
}

impl Out<'_> {
    fn effect(&mut self, effect: LogicEffect) {
        self.effects.push(effect);
    }

    fn assert_that(&mut self, holds: bool, branch: Branch) -> Handled {
        if holds {
            return Ok(());
        }
        self.effect(LogicEffect::Abort(branch));
        Err(Aborted)
    }
}
