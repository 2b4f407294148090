//! Describes what became of each vote in a round.

use monscope_core::mon::{Kind, MonId, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::votes::{Advantage, Obstruction, Round, VoteResult};
use monscope_core::sim::{EventId, MonSet};
use monscope_core::text::{Lang, LocalizedText, Phrase};

use super::join_sentences;
use super::steps::Recap;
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
    Phrase::VotesTitle.with("mon", candidate).with("epoch", u64::from(round.epoch)).text(lang)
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
            sentence: Phrase::VoteSentence.with("mons", self.mons(mons)).with("result", &predicate).text(lang),
            predicate,
        }
    }

    fn vote_predicate(&self, result: VoteResult, count: usize) -> LocalizedText {
        let by_count = |one, many| if count == 1 { one } else { many };
        LocalizedText::from(match result {
            VoteResult::Counted => Phrase::VoteCounted,
            VoteResult::Down => by_count(Phrase::VoteDownOne, Phrase::VoteDown),
            VoteResult::Paused => by_count(Phrase::VotePausedOne, Phrase::VotePaused),
            VoteResult::Exited => Phrase::VoteExited,
            VoteResult::WasDown => Phrase::VoteWasDown,
            VoteResult::HadExited => Phrase::VoteHadExited,
            VoteResult::Probing => by_count(Phrase::VoteProbingOne, Phrase::VoteProbing),
            VoteResult::Synchronizing => Phrase::VoteSynchronizing,
            VoteResult::Undelivered(kind, obstruction) => {
                let phrase = if kind == Kind::Ack { Phrase::VoteNoAck } else { Phrase::VoteNoProposal };
                return phrase.with("reason", obstruction_phrase(obstruction));
            }
            VoteResult::AckIgnored => Phrase::VoteAckIgnored,
            VoteResult::NewerEpoch(epoch) => return Phrase::VoteNewerEpoch.with("epoch", u64::from(epoch)),
            VoteResult::CalledElection(epoch) => return Phrase::VoteCalledElection.with("epoch", u64::from(epoch)),
            VoteResult::Outranks(advantage) => {
                return Phrase::VoteOutranks.with("advantage", advantage_phrase(advantage));
            }
            VoteResult::VotedFor(other) => return self.with_other(Phrase::VoteForOther, other),
            VoteResult::Disallowed => Phrase::VoteDisallowed,
            VoteResult::IgnoredByScore => Phrase::VoteIgnoredByScore,
            VoteResult::MarkedDown => Phrase::VoteMarkedDown,
            VoteResult::MissingFeature => Phrase::VoteMissingFeature,
            VoteResult::OtherMonmap => Phrase::VoteOtherMonmap,
            VoteResult::Unauthorized => Phrase::VoteUnauthorized,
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
        WasDown | HadExited | Probing | Synchronizing => Some(Phrase::VoteProposedOnce),
        Outranks(Advantage::Score) if has_other_voters() => Some(Phrase::VoteOwnScores),
        IgnoredByScore if has_other_voters() => Some(Phrase::VoteOnlyPeonsIgnore),
        Exited => Some(Phrase::VoteExitedAnswersProbes),
        VotedFor(other) if round.uses_scores && round.voters().contains(other) => Some(Phrase::VoteOwnScores),
        _ => None,
    }
}

pub(super) const fn obstruction_phrase(obstruction: Obstruction) -> Phrase {
    match obstruction {
        Obstruction::InFlight => Phrase::ObstructionInFlight,
        Obstruction::SlowLink => Phrase::ObstructionSlowLink,
        Obstruction::Retransmitting => Phrase::ObstructionRetransmitting,
        Obstruction::Delayed => Phrase::ObstructionDelayed,
        Obstruction::Cut => Phrase::ObstructionCut,
        Obstruction::Reconnecting => Phrase::ObstructionReconnecting,
        Obstruction::Filtered => Phrase::ObstructionFiltered,
        Obstruction::Dropped => Phrase::ObstructionDropped,
        Obstruction::Lost => Phrase::ObstructionLost,
        Obstruction::SessionClosed => Phrase::ObstructionSessionClosed,
    }
}

pub(super) const fn advantage_phrase(advantage: Advantage) -> Phrase {
    match advantage {
        Advantage::Rank | Advantage::Eligibility => Phrase::AdvantageRank,
        Advantage::Score => Phrase::AdvantageScore,
        Advantage::RankAtEqualScore => Phrase::AdvantageRankAtEqualScore,
    }
}
