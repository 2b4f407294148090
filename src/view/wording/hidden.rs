//! Rewords labels, headlines and captions, so that they do not name a concept that the scenario hides.

use monscope_core::scenario::{Concept, ConceptSet};
use monscope_core::text::{LocalizedText, Phrase};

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
            (Phrase::ReactionIgnoreOutsider, Phrase::PlainCaptionIgnoreOutsider),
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
            (Phrase::ReactionCommitMonmap, Phrase::PlainCaptionCommittedMonmap),
            (Phrase::ReactionCommitConflict, Phrase::PlainCaptionCommitConflict),
            (Phrase::ReactionAskToJoin, Phrase::PlainCaptionAskToJoin),
            (Phrase::ReactionQueueRequest, Phrase::PlainCaptionQueueRequest),
            (Phrase::ReactionMarkSiteDown, Phrase::PlainCaptionMarkSiteDown),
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
            (Phrase::ReactionAckBlocked, Phrase::PlainCaptionVoteBlocked),
            (Phrase::ReactionAwaitingTimer, Phrase::PlainCaptionAwaitingTimer),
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

/// Returns `phrase`, or a plainer one that shows none of the `hidden` concepts. The plainer one may be empty.
pub fn reword(phrase: Phrase, hidden: ConceptSet) -> Phrase {
    let replacement = hidden.iter().flat_map(replacements).find(|(original, _)| *original == phrase);
    replacement.map_or(phrase, |(_, plainer)| reword(*plainer, hidden))
}

/// Like [`reword`], for a message that already has its values.
pub(crate) fn reword_message(message: LocalizedText, hidden: ConceptSet) -> LocalizedText {
    message.map_phrase(|phrase| reword(phrase, hidden))
}

#[cfg(test)]
mod tests {
    use monscope_core::text::{Lang, PHRASE_TABLES};

    use super::*;

    const CAPTIONS: &str = include_str!("../episodes/captions.rs");
    const STEPS: &str = include_str!("../episodes/steps.rs");
    const CONCLUSIONS: &str = include_str!("../episodes/conclusion.rs");

    /// Returns the source of a function, up to the closing brace at the same indentation.
    fn function<'a>(source: &'a str, name: &str) -> &'a str {
        let start = source.find(&format!("fn {name}(")).expect(name);
        let is_method = source[start..].starts_with(&format!("fn {name}(&self"));
        let (body, _) = source[start..].split_once(if is_method { "\n    }" } else { "\n}" }).expect(name);
        body
    }

    fn can_be_caption(phrase: Phrase) -> bool {
        let id = phrase.id();
        let only_captions = [CAPTIONS, function(STEPS, "decision_phrase"), function(CONCLUSIONS, "conclusion_caption")];
        let is_named_in = |source: &&str| source.split(|c: char| !c.is_alphanumeric()).any(|word| word == id);
        // These return a sentence for the list, and then the caption.
        let pairs = [function(STEPS, "phrases"), function(STEPS, "waiting_phrases")];
        let is_last_in = |source: &&str| source.contains(&format!("Phrase::{id})"));

        ["Caption", "Brief", "Refusal"].iter().any(|prefix| id.starts_with(prefix))
            || only_captions.iter().any(is_named_in)
            || pairs.iter().any(is_last_in)
    }

    #[test]
    fn no_caption_uses_a_hidden_word() {
        let phrases = PHRASE_TABLES.iter().flat_map(|(_, phrases)| phrases.iter().copied());
        let captions: Vec<Phrase> = phrases.filter(|phrase| can_be_caption(*phrase)).collect();
        assert!([Phrase::ReactionAckBlocked, Phrase::ReactionMarkSiteDown].iter().all(|it| captions.contains(it)));

        for (concept, term) in [(Concept::Epochs, "epoch"), (Concept::Quorum, "quorum"), (Concept::Votes, "ack")] {
            let alone: ConceptSet = [concept].into_iter().collect();
            for hidden in [alone, Concept::ALL.into_iter().collect()] {
                for (caption, lang) in captions.iter().flat_map(|it| Lang::ALL.iter().map(|lang| (*it, *lang))) {
                    let text = lang.template(reword(caption, hidden)).to_lowercase();
                    let has_term = text.split(|c: char| !c.is_ascii_alphabetic()).any(|word| word.starts_with(term));
                    assert!(!has_term, "{}: {text}", caption.id());
                }
            }
        }
    }
}
