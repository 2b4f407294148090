//! Describes violations of the invariants.

use super::{Lang, Phrase};
use crate::sim::Property;

impl Lang {
    /// Describes a violation of the given invariant.
    pub fn violation(self, property: Property, is_due_to_duplicate: bool) -> &'static str {
        self.text(match property {
            Property::EpochMonotone => Phrase::BrokenEpochMonotone,
            Property::Parity => Phrase::BrokenParity,
            Property::Majority => Phrase::BrokenMajority,
            Property::AcksOfTheRound => Phrase::BrokenAcksOfTheRound,
            Property::OneVote => Phrase::BrokenOneVote,
            Property::OneLeaderFollowed => Phrase::BrokenOneLeaderFollowed,
            Property::OneLeaderActive => Phrase::BrokenOneLeaderActive,
            Property::OneVictory => Phrase::BrokenOneVictory,
            Property::RankOrder => Phrase::BrokenRankOrder,
            Property::Committed if is_due_to_duplicate => Phrase::BrokenCommittedByDuplicate,
            Property::Committed => Phrase::BrokenCommitted,
            Property::ProposalNumbers => Phrase::BrokenProposalNumbers,
            Property::QuorumsMeet => Phrase::BrokenQuorumsMeet,
            Property::Scores => Phrase::BrokenScores,
            Property::Assertion => Phrase::BrokenAssertion,
        })
    }
}
