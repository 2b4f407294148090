//! Describes violations of the invariants.

use super::{Lang, phrase};
use crate::sim::Property;

impl Lang {
    /// Describes a violation of the given invariant.
    pub fn violation(self, property: Property, is_due_to_duplicate: bool) -> &'static str {
        self.text(match property {
            Property::EpochMonotone => phrase::BrokenEpochMonotone,
            Property::Parity => phrase::BrokenParity,
            Property::Majority => phrase::BrokenMajority,
            Property::AcksOfTheRound => phrase::BrokenAcksOfTheRound,
            Property::OneVote => phrase::BrokenOneVote,
            Property::OneLeaderFollowed => phrase::BrokenOneLeaderFollowed,
            Property::OneLeaderActive => phrase::BrokenOneLeaderActive,
            Property::OneVictory => phrase::BrokenOneVictory,
            Property::RankOrder => phrase::BrokenRankOrder,
            Property::Committed if is_due_to_duplicate => phrase::BrokenCommittedByDuplicate,
            Property::Committed => phrase::BrokenCommitted,
            Property::ProposalNumbers => phrase::BrokenProposalNumbers,
            Property::QuorumsMeet => phrase::BrokenQuorumsMeet,
            Property::Scores => phrase::BrokenScores,
            Property::Assertion => phrase::BrokenAssertion,
        })
    }
}
