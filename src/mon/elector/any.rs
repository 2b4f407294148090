//! A common interface to the luminous (v12) elector and the modern elector.

use super::modern::Owner;
use super::{Arrival, ElectorContext, Out, luminous};
use crate::tracker::ConnectionTracker;
use crate::{Rank, RankSet};

/// A monitor's elector. The [`Edition`](crate::release::edition::Edition) selects the variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyElector {
    Luminous(luminous::Elector),
    Modern(Box<Owner>),
}

/// A call from the monitor into its elector.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ElectorCall<'a> {
    StartElection,
    HandleTimeout,
    HandleMessage(&'a Arrival<'a>),
    /// Becomes the leader without an election, because the monmap has only one monitor.
    WinStandalone,
    Shutdown,
}

impl AnyElector {
    /// Forwards `call` to the matching method of the luminous or modern elector.
    pub(crate) fn call(&mut self, view: &ElectorContext<'_>, call: &ElectorCall<'_>, out: &mut Out<'_>) {
        match (self, call) {
            (Self::Luminous(elector), ElectorCall::StartElection) => elector.start(view, out),
            (Self::Luminous(elector), ElectorCall::HandleTimeout) => elector.expire(view, out),
            (Self::Luminous(elector), ElectorCall::HandleMessage(message)) => elector.dispatch(view, message, out),
            (Self::Luminous(elector), ElectorCall::WinStandalone) => elector.win_standalone(view, out),
            (Self::Luminous(elector), ElectorCall::Shutdown) => elector.shutdown(out),
            (Self::Modern(elector), ElectorCall::StartElection) => elector.start(view, out),
            (Self::Modern(elector), ElectorCall::HandleTimeout) => elector.expire(view, out),
            (Self::Modern(elector), ElectorCall::HandleMessage(message)) => elector.dispatch(view, message, out),
            (Self::Modern(elector), ElectorCall::WinStandalone) => elector.win_standalone(view, out),
            (Self::Modern(elector), ElectorCall::Shutdown) => elector.shutdown(out),
        }
    }

    pub(crate) const fn set_participating(&mut self, participating: bool) {
        match self {
            Self::Luminous(elector) => elector.participating = participating,
            Self::Modern(elector) => elector.logic.participating = participating,
        }
    }

    /// Returns the modern elector, or `None` in the luminous edition.
    pub const fn modern(&self) -> Option<&Owner> {
        match self {
            Self::Luminous(_) => None,
            Self::Modern(elector) => Some(elector),
        }
    }

    pub(crate) const fn modern_mut(&mut self) -> Option<&mut Owner> {
        match self {
            Self::Luminous(_) => None,
            Self::Modern(elector) => Some(elector),
        }
    }

    // -- Accessors

    /// Returns the election epoch, which is odd during an election, and 0 until the process's first election.
    pub const fn epoch(&self) -> u32 {
        match self {
            Self::Luminous(elector) => elector.epoch,
            Self::Modern(elector) => elector.logic.epoch,
        }
    }

    /// Returns whether this monitor is a candidate.
    pub const fn electing_me(&self) -> bool {
        match self {
            Self::Luminous(elector) => elector.electing_me,
            Self::Modern(elector) => elector.logic.electing_me,
        }
    }

    /// Returns the candidate that this monitor acked, if any.
    pub const fn leader_acked(&self) -> Option<Rank> {
        match self {
            Self::Luminous(elector) => elector.leader_acked,
            Self::Modern(elector) => elector.logic.leader_acked,
        }
    }

    /// Returns the set of monitors that acked this one, including itself.
    pub fn voters(&self) -> RankSet {
        match self {
            Self::Luminous(elector) => elector.voters(),
            Self::Modern(elector) => elector.logic.acked_me,
        }
    }

    /// Returns the same monitors as [`Self::voters`], in the order in which their acks arrived.
    pub fn acked_me(&self) -> Vec<Rank> {
        match self {
            Self::Luminous(elector) => elector.acked_me.iter().map(|(rank, _)| *rank).collect(),
            Self::Modern(elector) => {
                elector.peer_info.iter().map(|peer| peer.rank).filter(|rank| self.voters().contains(*rank)).collect()
            }
        }
    }

    /// Returns whether the monitor takes part in elections. False after `quorum exit`.
    pub const fn participating(&self) -> bool {
        match self {
            Self::Luminous(elector) => elector.participating,
            Self::Modern(elector) => elector.logic.participating,
        }
    }

    /// Returns the stored `connectivity_scores`, which only the modern edition has.
    pub(crate) fn stored_scores(&self) -> Option<&ConnectionTracker> {
        self.modern()?.logic.store.scores.as_ref()
    }
}
