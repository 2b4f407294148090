//! Rewords labels, headlines and captions, so that they do not name a concept that the scenario hides.

use crate::scenario::{Concept, ConceptSet};
use crate::text::{LocalizedText, Phrase};

/// Replaces a phrase that says nothing without the concept.
const NOTHING: Phrase = Phrase::verbatim("");

/// Returns each phrase that shows `concept`, with its replacement. A replacement can show another concept.
const fn replacements(concept: Concept) -> &'static [(Phrase, Phrase)] {
    match concept {
        Concept::Epochs => &[
            (Phrase::NameEpoch, NOTHING),
            (Phrase::VerdictLeader, Phrase::PlainLeads),
            (Phrase::VerdictLost, Phrase::PlainLost),
            (Phrase::VerdictBothWon, Phrase::PlainBothWon),
            (Phrase::HeadlineElection, Phrase::PlainElection),
            (Phrase::HeadlineDecided, Phrase::PlainDecided),
            (Phrase::CaptionProposed, Phrase::BriefProposed),
            (Phrase::CaptionWon, Phrase::PlainCaptionWon),
            (Phrase::CaptionWonToo, Phrase::PlainCaptionWonToo),
            (Phrase::CaptionWonLate, Phrase::PlainCaptionWonLate),
        ],
        // These lines explain a state, and are unclear without its word.
        Concept::Roles => {
            &[(Phrase::LabelNeedsReply, NOTHING), (Phrase::LabelNeedsReplies, NOTHING), (Phrase::LabelCopies, NOTHING)]
        }
        Concept::Quorum => &[
            (Phrase::LabelQuorum, NOTHING),
            (Phrase::LabelQuorumOf, NOTHING),
            (Phrase::SideCount, Phrase::PlainSideCount),
            (Phrase::SideQuorum, NOTHING),
            (Phrase::SideNoQuorum, NOTHING),
            (Phrase::SideNoMajority, NOTHING),
            (Phrase::VerdictNoQuorum, Phrase::VerdictNone),
            (Phrase::VerdictNoneYet, Phrase::VerdictNone),
            (Phrase::VerdictTooFew, Phrase::PlainRunning),
            (Phrase::VerdictQuorum, NOTHING),
            (Phrase::VerdictQuorumOf, NOTHING),
            (Phrase::VerdictQuorums, NOTHING),
            (Phrase::VerdictOnlyQuorum, NOTHING),
            (Phrase::VerdictOutsideOne, NOTHING),
            (Phrase::VerdictOutside, NOTHING),
            (Phrase::StripLeads, Phrase::PlainLeads),
            (Phrase::StripLeadsMany, Phrase::PlainLeads),
            (Phrase::PhaseQuorum, Phrase::PlainPhaseQuorum),
            (Phrase::PhaseSeveralLeaders, Phrase::PlainPhaseSeveralLeaders),
            (Phrase::EpisodeNoQuorum, Phrase::PhaseBlocked),
            (Phrase::CaptionRecovering, Phrase::PlainCaptionRecovering),
            (Phrase::CaptionCommitting, Phrase::PlainCaptionCommitting),
            (Phrase::CaptionLeading, Phrase::PlainCaptionLeading),
            (Phrase::CaptionBlocked, Phrase::PlainCaptionBlocked),
            (Phrase::CaptionMinority, Phrase::PlainCaptionMinority),
            (Phrase::CaptionNoMajority, Phrase::PlainCaptionNoMajority),
            (Phrase::EndSeveralLeaders, Phrase::PlainCaptionSeveralLeaders),
            (Phrase::EndTimeouts, Phrase::EndRepeated),
            (Phrase::ReactionCommitUpdate, Phrase::PlainCaptionCommitted),
        ],
        Concept::Votes => &[
            (Phrase::LabelVotes, Phrase::LabelWaits),
            (Phrase::LabelVotesAlone, NOTHING),
            (Phrase::LabelAcked, Phrase::LabelWaits),
            (Phrase::LabelAckedAlone, NOTHING),
            (Phrase::ShortAcked, Phrase::ShortLease),
            (Phrase::TinyAcked, NOTHING),
            (Phrase::TinyVotes, NOTHING),
            (Phrase::NameVotes, NOTHING),
            (Phrase::WaitVote, Phrase::WaitElection),
            (Phrase::WaitVotes, Phrase::WaitElection),
            (Phrase::CaptionAcked, Phrase::PlainCaptionVoted),
            (Phrase::CaptionAckedByRule, Phrase::PlainCaptionVoted),
            (Phrase::CaptionAckedInVain, Phrase::PlainCaptionVotedInVain),
        ],
        Concept::Timers => &[
            (Phrase::LabelVotes, Phrase::LabelVotesAlone),
            (Phrase::LabelAcked, Phrase::LabelAckedAlone),
            (Phrase::ShortAcked, Phrase::TinyAcked),
            (Phrase::LabelWaits, NOTHING),
            (Phrase::LabelLease, NOTHING),
            (Phrase::ShortLease, NOTHING),
            (Phrase::TinyTimeLeft, NOTHING),
            (Phrase::NameTimeLeft, NOTHING),
        ],
        Concept::Leases => &[
            (Phrase::LabelLease, Phrase::ShortLease),
            (Phrase::WaitLease, Phrase::PlainWaitTimeout),
            (Phrase::WaitLeaseShort, Phrase::PlainWaitTimeout),
            (Phrase::WaitLeaseWord, Phrase::PlainWaitTimeout),
        ],
    }
}

impl ConceptSet {
    /// Returns `phrase`, or a plainer one that shows none of these concepts. The plainer one may be empty.
    pub fn reword(self, phrase: Phrase) -> Phrase {
        let replacement = self.iter().flat_map(replacements).find(|(original, _)| *original == phrase);
        replacement.map_or(phrase, |(_, plainer)| self.reword(*plainer))
    }

    /// Like [`Self::reword`], for a message that already has its values.
    pub(in crate::view) fn reword_message(self, message: LocalizedText) -> LocalizedText {
        message.map_phrase(|phrase| self.reword(phrase))
    }
}
