//! Rewords labels, headlines and captions, so that they do not name a concept that the scenario hides.

use monscope_core::scenario::{Concept, ConceptSet};
use monscope_core::text::{LocalizedText, Phrase};

use crate::phrase;

/// Replaces a phrase that says nothing without the concept.
const NOTHING: Phrase = Phrase::verbatim("");

/// The terms that no caption uses while their concept is hidden. Every language writes them in English.
const TERMS: [(Concept, &str); 3] = [(Concept::Epochs, "epoch"), (Concept::Quorum, "quorum"), (Concept::Votes, "ack")];

/// Returns each phrase that shows `concept`, with its replacement. A replacement can show another concept.
const fn replacements(concept: Concept) -> &'static [(Phrase, Phrase)] {
    match concept {
        Concept::Epochs => &[
            (phrase::NameEpoch, NOTHING),
            (phrase::VerdictLeader, phrase::PlainLeads),
            (phrase::VerdictLost, phrase::PlainLost),
            (phrase::VerdictBothWon, phrase::PlainBothWon),
            (phrase::HeadlineElection, phrase::PlainElection),
            (phrase::HeadlineDecided, phrase::PlainDecided),
            (phrase::CaptionProposed, phrase::PlainCaptionProposed),
            (phrase::CaptionRaisedEpoch, phrase::AloudSentence),
            (phrase::CaptionNextOddEpoch, phrase::AloudSentence),
            (phrase::CaptionInEpoch, phrase::AloudSentence),
            (phrase::CaptionWon, phrase::PlainCaptionWon),
            (phrase::CaptionWonToo, phrase::PlainCaptionWonToo),
            (phrase::CaptionWonLate, phrase::PlainCaptionWonLate),
            (phrase::ReactionIgnoreOutsider, phrase::PlainCaptionIgnoreOutsider),
        ],
        // These lines explain a state, and are unclear without its word.
        Concept::Roles => {
            &[(phrase::LabelNeedsReply, NOTHING), (phrase::LabelNeedsReplies, NOTHING), (phrase::LabelCopies, NOTHING)]
        }
        Concept::Quorum => &[
            (phrase::LabelQuorum, NOTHING),
            (phrase::LabelQuorumOf, NOTHING),
            (phrase::SideCount, phrase::PlainSideCount),
            (phrase::SideQuorum, NOTHING),
            (phrase::SideNoQuorum, NOTHING),
            (phrase::SideNoMajority, NOTHING),
            (phrase::VerdictNoQuorum, phrase::VerdictNone),
            (phrase::VerdictNoneYet, phrase::VerdictNone),
            (phrase::VerdictTooFew, phrase::PlainRunning),
            (phrase::VerdictQuorum, NOTHING),
            (phrase::VerdictQuorumOf, NOTHING),
            (phrase::VerdictQuorums, NOTHING),
            (phrase::VerdictOnlyQuorum, NOTHING),
            (phrase::VerdictOutsideOne, NOTHING),
            (phrase::VerdictOutside, NOTHING),
            (phrase::StripLeads, phrase::PlainLeads),
            (phrase::StripLeadsMany, phrase::PlainLeads),
            (phrase::PhaseQuorum, phrase::PlainPhaseQuorum),
            (phrase::PhaseSeveralLeaders, phrase::PlainPhaseSeveralLeaders),
            (phrase::EpisodeNoQuorum, phrase::PhaseBlocked),
            (phrase::CaptionRecovering, phrase::PlainCaptionRecovering),
            (phrase::CaptionCommitting, phrase::PlainCaptionCommitting),
            (phrase::CaptionLeading, phrase::PlainCaptionLeading),
            (phrase::CaptionBlocked, phrase::PlainCaptionBlocked),
            (phrase::CaptionMinority, phrase::PlainCaptionMinority),
            (phrase::CaptionNoMajority, phrase::PlainCaptionNoMajority),
            (phrase::EndSeveralLeaders, phrase::PlainCaptionSeveralLeaders),
            (phrase::EndTimeouts, phrase::EndRepeated),
            (phrase::ReactionCommitUpdate, phrase::PlainCaptionCommitted),
            (phrase::ReactionCommitMonmap, phrase::PlainCaptionCommittedMonmap),
            (phrase::ReactionCommitConflict, phrase::PlainCaptionCommitConflict),
            (phrase::ReactionAskToJoin, phrase::PlainCaptionAskToJoin),
            (phrase::ReactionQueueRequest, phrase::PlainCaptionQueueRequest),
            (phrase::ReactionMarkSiteDown, phrase::PlainCaptionMarkSiteDown),
        ],
        Concept::Votes => &[
            (phrase::LabelVotes, phrase::LabelWaits),
            (phrase::LabelVotesAlone, NOTHING),
            (phrase::LabelAcked, phrase::LabelWaits),
            (phrase::LabelAckedAlone, NOTHING),
            (phrase::ShortAcked, phrase::ShortLease),
            (phrase::TinyAcked, NOTHING),
            (phrase::TinyVotes, NOTHING),
            (phrase::NameVotes, NOTHING),
            (phrase::WaitVote, phrase::WaitElection),
            (phrase::WaitVotes, phrase::WaitElection),
            (phrase::CaptionAcked, phrase::PlainCaptionVoted),
            (phrase::BriefAcked, phrase::PlainCaptionVoted),
            (phrase::CaptionAckedByRule, phrase::PlainCaptionVoted),
            (phrase::CaptionAckedInVain, phrase::PlainCaptionVotedInVain),
            (phrase::ReactionAckBlocked, phrase::PlainCaptionVoteBlocked),
            (phrase::ReactionAwaitingTimer, phrase::PlainCaptionAwaitingTimer),
        ],
        Concept::Timers => &[
            (phrase::LabelVotes, phrase::LabelVotesAlone),
            (phrase::LabelAcked, phrase::LabelAckedAlone),
            (phrase::ShortAcked, phrase::TinyAcked),
            (phrase::LabelWaits, NOTHING),
            (phrase::LabelLease, NOTHING),
            (phrase::ShortLease, NOTHING),
            (phrase::TinyTimeLeft, NOTHING),
            (phrase::NameTimeLeft, NOTHING),
        ],
        Concept::Leases => &[
            (phrase::LabelLease, phrase::ShortLease),
            (phrase::WaitLease, phrase::PlainWaitTimeout),
            (phrase::WaitLeaseShort, phrase::PlainWaitTimeout),
            (phrase::WaitLeaseWord, phrase::PlainWaitTimeout),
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

/// Whether a text that cannot be reworded uses the term for one of the `concepts`.
pub(crate) fn names_concept(text: &str, concepts: ConceptSet) -> bool {
    let text = text.to_ascii_lowercase();
    let has_term = |term: &str| text.split(|c: char| !c.is_ascii_alphabetic()).any(|word| word.starts_with(term));
    TERMS.iter().any(|(concept, term)| concepts.contains(*concept) && has_term(term))
}

#[cfg(test)]
mod tests {
    use monscope_core::text::Lang;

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
        let is_last_in = |source: &&str| source.contains(&format!("phrase::{id})"));

        ["Caption", "Brief", "Refusal", "Result"].iter().any(|prefix| id.starts_with(prefix))
            || only_captions.iter().any(is_named_in)
            || pairs.iter().any(is_last_in)
    }

    #[test]
    fn no_caption_uses_a_hidden_word() {
        let tables = [monscope_core::text::phrase::TABLES, phrase::TABLES].concat();
        let phrases = tables.iter().flat_map(|(_, phrases)| phrases.iter().copied());
        let captions: Vec<Phrase> = phrases.filter(|phrase| can_be_caption(*phrase)).collect();
        assert!([phrase::ReactionAckBlocked, phrase::ReactionMarkSiteDown].iter().all(|it| captions.contains(it)));

        for (concept, term) in TERMS {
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
