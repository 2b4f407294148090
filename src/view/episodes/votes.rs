//! Describes what became of each vote in a round.

use monscope_core::mon::{Kind, MonId, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::votes::{Advantage, Obstruction, Round, VoteResult};
use monscope_core::sim::{EventId, MonSet};
use monscope_core::text::{Lang, LocalizedText, Phrase};

use super::join_sentences;
use super::steps::Recap;
use crate::phrase;
use crate::wording::names::{Names, name};

/// The monitors whose votes had the same result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteRow {
    pub(crate) mons: MonSet,
    /// The monitors' names, without the `mon.` prefix.
    pub names: Vec<String>,
    pub result: VoteResult,
    /// The latest event that shows the result.
    pub event: EventId,
    /// What the monitors did, without a subject.
    pub predicate: String,
    pub sentence: String,
}

/// Groups the votes by result: first those that were counted, and last those of absent monitors.
pub fn vote_rows(round: &Round, player: &Player, lang: Lang) -> Vec<VoteRow> {
    let names = Names { player, lang };
    let order = |result: VoteResult| (result != VoteResult::Counted, result.is_visible(), result.is_absence());

    let mut rows: Vec<VoteRow> = Vec::new();
    for vote in &round.votes {
        if let Some(row) = rows.iter_mut().find(|row| row.result == vote.result) {
            row.event = row.event.max(vote.event);
        } else {
            let index = rows.partition_point(|row| order(row.result) <= order(vote.result));
            rows.insert(index, names.vote_row(round, vote.result, vote.event));
        }
    }
    rows
}

/// Returns a heading for the rows.
pub fn round_title(round: &Round, player: &Player, lang: Lang) -> String {
    let candidate = Names { player, lang }.mon(round.candidate);
    phrase::VotesTitle.with("mon", candidate).with("epoch", u64::from(round.epoch)).text(lang)
}

impl Names<'_> {
    /// Says why votes are missing. Absent monitors are mentioned only if they alone prevent a majority.
    pub(super) fn explain_missing_votes(&self, round: &Round, rows: &[VoteRow], recap: &mut Recap) -> String {
        let is_hopeless = round.mons_where(&|result| !result.is_absence()).len() < round.needed;
        let is_mentioned =
            |row: &&VoteRow| row.result != VoteResult::Counted && (is_hopeless || !row.result.is_absence());

        let mut sentences = Vec::new();
        for row in rows.iter().filter(is_mentioned) {
            if matches!(row.result, VoteResult::Undelivered(_, Obstruction::Cut)) {
                // A cut lasts, so it would be repeated for each round of this candidate.
                sentences.extend(recap.state_once(Some(round.candidate), &row.sentence));
            } else {
                sentences.push(row.sentence.clone());
            }
            if let Some(rule) = rule_behind(row.result, round) {
                sentences.extend(recap.state_once(None, self.lang.text(rule)));
            }
        }
        join_sentences(&sentences)
    }

    /// Returns the row for all monitors whose votes in `round` had `result`.
    fn vote_row(&self, round: &Round, result: VoteResult, event: EventId) -> VoteRow {
        let lang = self.lang;
        let mons = round.mons_where(&|other| other == result);
        let predicate = self
            .vote_predicate(result, mons.len())
            .with("mon", self.mon(round.candidate))
            .with("at", lang.span_left(round.start.since(Time::ZERO)))
            .text(lang);

        VoteRow {
            mons,
            names: mons.iter().map(|mon| name(self.player, mon).to_owned()).collect(),
            result,
            event,
            sentence: phrase::VoteSentence.with("mons", self.mons(mons)).with("result", &predicate).text(lang),
            predicate,
        }
    }

    fn vote_predicate(&self, result: VoteResult, count: usize) -> LocalizedText {
        let by_count = |one, many| if count == 1 { one } else { many };
        LocalizedText::from(match result {
            VoteResult::Counted => phrase::VoteCounted,
            VoteResult::Down => by_count(phrase::VoteDownOne, phrase::VoteDown),
            VoteResult::Paused => by_count(phrase::VotePausedOne, phrase::VotePaused),
            VoteResult::Exited => phrase::VoteExited,
            VoteResult::WasDown => phrase::VoteWasDown,
            VoteResult::HadExited => phrase::VoteHadExited,
            VoteResult::Probing => by_count(phrase::VoteProbingOne, phrase::VoteProbing),
            VoteResult::Synchronizing => phrase::VoteSynchronizing,
            VoteResult::Undelivered(kind, obstruction) => {
                let phrase = if kind == Kind::Ack { phrase::VoteNoAck } else { phrase::VoteNoProposal };
                return phrase.with("reason", obstruction_phrase(obstruction));
            }
            VoteResult::AckIgnored => phrase::VoteAckIgnored,
            VoteResult::NewerEpoch(epoch) => return phrase::VoteNewerEpoch.with("epoch", u64::from(epoch)),
            VoteResult::CalledElection(epoch) => return phrase::VoteCalledElection.with("epoch", u64::from(epoch)),
            VoteResult::Outranks(advantage) => {
                return phrase::VoteOutranks.with("advantage", advantage_phrase(advantage));
            }
            VoteResult::VotedFor(other) => return self.with_other(phrase::VoteForOther, other),
            VoteResult::Disallowed => phrase::VoteDisallowed,
            VoteResult::IgnoredByScore => phrase::VoteIgnoredByScore,
            VoteResult::MarkedDown => phrase::VoteMarkedDown,
            VoteResult::MissingFeature => phrase::VoteMissingFeature,
            VoteResult::OtherMonmap => phrase::VoteOtherMonmap,
            VoteResult::Unauthorized => phrase::VoteUnauthorized,
        })
    }

    pub(super) fn with_other(&self, phrase: Phrase, other: MonId) -> LocalizedText {
        phrase.with("other", self.mon(other))
    }
}

/// Returns the election rule that explains a missing vote, if one does.
fn rule_behind(result: VoteResult, round: &Round) -> Option<Phrase> {
    use VoteResult::{Exited, HadExited, IgnoredByScore, Outranks, Probing, Synchronizing, VotedFor, WasDown};

    let has_other_voters = || round.voters().len() > 1;
    match result {
        WasDown | HadExited | Probing | Synchronizing => Some(phrase::VoteProposedOnce),
        Outranks(Advantage::Score) if has_other_voters() => Some(phrase::VoteOwnScores),
        IgnoredByScore if has_other_voters() => Some(phrase::VoteOnlyPeonsIgnore),
        Exited => Some(phrase::VoteExitedAnswersProbes),
        VotedFor(other) if round.uses_scores && round.voters().contains(other) => Some(phrase::VoteOwnScores),
        _ => None,
    }
}

pub(super) const fn obstruction_phrase(obstruction: Obstruction) -> Phrase {
    match obstruction {
        Obstruction::InFlight => phrase::ObstructionInFlight,
        Obstruction::SlowLink => phrase::ObstructionSlowLink,
        Obstruction::Retransmitting => phrase::ObstructionRetransmitting,
        Obstruction::Delayed => phrase::ObstructionDelayed,
        Obstruction::Cut => phrase::ObstructionCut,
        Obstruction::Reconnecting => phrase::ObstructionReconnecting,
        Obstruction::Filtered => phrase::ObstructionFiltered,
        Obstruction::Dropped => phrase::ObstructionDropped,
        Obstruction::Lost => phrase::ObstructionLost,
        Obstruction::SessionClosed => phrase::ObstructionSessionClosed,
    }
}

pub(super) const fn advantage_phrase(advantage: Advantage) -> Phrase {
    match advantage {
        Advantage::Rank | Advantage::Eligibility => phrase::AdvantageRank,
        Advantage::Score => phrase::AdvantageScore,
        Advantage::RankAtEqualScore => phrase::AdvantageRankAtEqualScore,
    }
}
