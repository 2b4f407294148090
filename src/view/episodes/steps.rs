//! Describes a step: with its reason for the list, and briefly for the caption.

use monscope_core::mon::{ElectionRule, MonId, RulesOff, Span, Strategy, Time, Timer};
use monscope_core::player::episodes::step::{
    Contest, Decision, PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind,
};
use monscope_core::player::episodes::votes::{Advantage, Round, VoteResult};
use monscope_core::sim::MonSet;
use monscope_core::text::{LocalizedText, Phrase};

use super::votes::{VoteRow, advantage_phrase, obstruction_phrase};
use super::{join_sentences, rule_effect};
use crate::phrase;
use crate::wording::branch_texts;
use crate::wording::names::Names;

/// How long after a proposal a step can still describe the wait as beginning.
const MAX_NEW_ROUND_AGE: Span = Span::from_secs(1);

/// What the earlier steps of an episode have said.
#[derive(Default)]
pub(super) struct Recap {
    /// The monitor whose delayed proposal the previous step was about.
    proposer: Option<MonId>,
    /// The sentences that are stated only once, each with its candidate, or with `None` if it is a rule.
    facts: Vec<(Option<MonId>, String)>,
}

impl Recap {
    /// Returns a lasting fact about a candidate, or a rule, unless it has already been stated.
    pub(crate) fn state_once(&mut self, candidate: Option<MonId>, sentence: &str) -> Option<String> {
        let fact = (candidate, sentence.to_owned());
        if self.facts.contains(&fact) {
            return None;
        }
        self.facts.push(fact);
        Some(sentence.to_owned())
    }
}

impl Names<'_> {
    /// Returns the step's own sentence, followed by its rule, the remarks and the reasons for missing votes.
    pub(super) fn step_sentences(&self, step: &Step, votes: &[VoteRow], recap: &mut Recap) -> LocalizedText {
        let phrase = list_phrase(step, recap);
        recap.proposer = if matches!(step.kind, StepKind::DelayedProposal { .. }) { step.peer } else { None };
        let sentence = self.fill_step(phrase, step);

        let details = self.step_details(phrase, step, votes, recap);
        if details.is_empty() {
            sentence
        } else {
            phrase::ReactionWithDetails.with("step", sentence).with("details", details)
        }
    }

    fn step_details(&self, phrase: Phrase, step: &Step, votes: &[VoteRow], recap: &mut Recap) -> String {
        let describe = |remark: &Remark| self.remark(*remark).with("mon", self.mon(step.mon)).text(self.lang);

        let mut details = Vec::new();
        if let Some(rule) = rule_behind(phrase, step, self.player.world().rules_off()) {
            details.extend(recap.state_once(None, &rule.text(self.lang)));
        }
        for remark in step.remarks.iter().filter(|remark| !is_about_whole_election(remark)) {
            details.push(describe(remark));
        }
        if let Some(round) = &step.round {
            details.push(self.vote_details(step, round, votes, recap));
        }
        // These come last, so that they do not separate a count of votes from its reasons.
        for remark in step.remarks.iter().filter(|remark| is_about_whole_election(remark)) {
            details.push(describe(remark));
        }
        join_sentences(&details)
    }

    /// Says why votes are missing. A step that starts over also names the epoch of the round that failed.
    fn vote_details(&self, step: &Step, round: &Round, votes: &[VoteRow], recap: &mut Recap) -> String {
        let reasons = self.explain_missing_votes(round, votes, recap);
        let starts_over = matches!(step.kind, StepKind::Proposed(_) | StepKind::Probed(_));
        if reasons.is_empty() || !starts_over {
            return reasons;
        }
        phrase::DetailInFailedRound.with("epoch", u64::from(round.epoch)).with("reasons", reasons).text(self.lang)
    }

    pub(super) fn step_caption(&self, step: &Step) -> LocalizedText {
        if let Some(clause) = reason_clause(step.kind) {
            return self.caption_with_epoch(clause, step);
        }
        let (_, caption) = phrases(step);
        self.fill_step(caption, step)
    }

    /// Like [`Self::step_caption`], for a viewer who has no time to read Why.
    pub(super) fn playback_step_caption(&self, step: &Step) -> LocalizedText {
        if let Some(clause) = reason_clause(step.kind) {
            return self.caption_with_epoch(clause, step);
        }
        let (_, caption) = phrases(step);
        match caption {
            phrase::CaptionTimedOut => self.fill_step(phrase::BriefTimedOut, step),
            phrase::CaptionProbed => self.fill_step(phrase::BriefProbed, step),
            phrase::CaptionAcked => self.fill_step(phrase::BriefAcked, step),
            phrase::CaptionProposed => self.caption_with_epoch(phrase::BriefProposed, step),
            phrase::CaptionExit => self.caption_with_epoch(phrase::BriefExit, step),
            phrase::CaptionWon => self.caption_with_epoch(phrase::BriefWon, step),
            _ => self.fill_step(caption, step),
        }
    }

    /// Completes a clause about a proposal or a victory with what it did to the epoch.
    fn caption_with_epoch(&self, clause: Phrase, step: &Step) -> LocalizedText {
        let phrase = if !step.has_raised_epoch {
            phrase::CaptionInEpoch
        } else if reason_clause(step.kind).is_some() {
            // A further round skips an even epoch, which would otherwise look like a missed step.
            phrase::CaptionNextOddEpoch
        } else {
            phrase::CaptionRaisedEpoch
        };
        phrase.with("what", self.fill_step(clause, step)).with("epoch", u64::from(step.epoch))
    }

    fn fill_step(&self, phrase: Phrase, step: &Step) -> LocalizedText {
        let message = self
            .with_values_of_kind(phrase, step)
            .with("mon", self.mon(step.mon))
            .with("peer", step.peer.map(|peer| self.mon(peer)).unwrap_or_default())
            .with("epoch", u64::from(step.epoch));
        let Some(round) = &step.round else { return message };

        // A placeholder that already has a value keeps it.
        message
            .with("count", round.voters().len() as u64)
            .with("needed", round.needed as u64)
            .with("total", round.monmap_size as u64)
            .with("mons", self.mons(round.mons_where(&|result| result != VoteResult::Counted)))
            .with("at", self.lang.span_left(round.start.since(Time::ZERO)))
    }

    /// Binds the values that are specific to the kind of step.
    fn with_values_of_kind(&self, phrase: Phrase, step: &Step) -> LocalizedText {
        let lang = self.lang;
        match step.kind {
            StepKind::NoEffect(index) => {
                let entry = &self.player.script()[index as usize];
                phrase.with("action", self.scripted_commands(std::slice::from_ref(entry), false))
            }
            StepKind::TimedOut { length, awaited, .. } => {
                phrase.with("span", lang.span_fine(length)).with("mons", self.peons(awaited))
            }
            StepKind::FoundTooFew { found, needed } => phrase.with("count", found as u64).with("needed", needed as u64),
            StepKind::Proposed(ProposalReason::Outranks(advantage)) => {
                phrase.with("advantage", advantage_phrase(advantage))
            }
            StepKind::Proposed(ProposalReason::Outsider) => {
                // The step's epoch is that of the new election, which directly follows the quorum's.
                let quorum_epoch = step.epoch.saturating_sub(1);
                phrase.with("older", u64::from(quorum_epoch))
            }
            StepKind::DelayedProposal { quorum_epoch: Some(epoch) } => phrase.with("older", u64::from(epoch)),
            StepKind::Acked { voters, blocked, .. } => {
                phrase.with("mons", self.mons(voters)).with("blocked", self.mons(blocked))
            }
            StepKind::Waiting { timeout, .. } => phrase.with("span", lang.span_fine(timeout)),
            StepKind::Proposed(ProposalReason::NoVictory(candidate, timeout)) => {
                let other = candidate.map(|candidate| self.mon(candidate)).unwrap_or_default();
                phrase.with("other", other).with("span", lang.span_fine(timeout))
            }
            StepKind::AwaitingVictory { candidate: other } | StepKind::Won { contest: Contest::Rival(other), .. } => {
                self.with_other(phrase, other)
            }
            StepKind::Won { contest: Contest::Outdated(epoch), .. } => phrase.with("newer", u64::from(epoch)),
            StepKind::Won { quorum, monmap_size, .. } => {
                phrase.with("count", quorum.len() as u64).with("total", monmap_size as u64)
            }
            StepKind::Folded { rounds, victories, winners } => {
                phrase.with("n", rounds as u64).with("victories", victories as u64).with("mons", self.mons(winners))
            }
            StepKind::Decided(Decision::CommitConflict(version)) => phrase.with("version", version),
            StepKind::Decided(Decision::RejectRequest(reason)) => phrase.with("reason", reason),
            StepKind::Decided(Decision::MarkSiteDown(site)) => {
                phrase.with("site", self.player.world().location(site).unwrap_or_default())
            }
            StepKind::Decided(Decision::MarkSiteUp) => {
                let wait = self.player.world().monitor(step.mon).options.mon_stretch_recovery_min_wait;
                phrase.with("span", lang.span_fine(wait))
            }
            StepKind::Decided(Decision::Abort(branch)) => {
                phrase.with("branch", branch.id()).with("rule", branch_texts(branch, lang).sentence)
            }
            _ => phrase.into(),
        }
    }

    /// Names the peons that a leader is waiting for.
    ///
    /// The set is empty if a peon has answered only an earlier `collect`, because Paxos just counts the valid answers.
    fn peons(&self, mons: MonSet) -> String {
        if mons.is_empty() { self.lang.owned(phrase::EpisodeSomePeon) } else { self.mons(mons) }
    }

    fn remark(&self, remark: Remark) -> LocalizedText {
        match remark {
            Remark::Likewise(mons) => phrase::DetailLikewise.with("mons", self.mons(mons)),
            Remark::SlowerRival(other, voters) => {
                self.with_other(phrase::DetailSlowerRival, other).with("mons", self.mons(voters))
            }
            Remark::AbandonedRound => phrase::DetailAbandonedRound.into(),
            Remark::ScoreDisagreement => phrase::DetailScoreDisagreement.into(),
            Remark::LaterRounds(other, epoch) => {
                self.with_other(phrase::DetailLaterRounds, other).with("epoch", u64::from(epoch))
            }
            Remark::DelayedAck(other) => self.with_other(phrase::DetailDelayedAck, other),
            Remark::MarkedDown(other) => self.with_other(phrase::DetailMarkedDown, other),
            Remark::Reordered => phrase::DetailReordered.into(),
            Remark::Backoff => phrase::DetailBackoff.into(),
            Remark::SlowProposal(from, to) => {
                self.with_other(phrase::DetailSlowProposal, to).with("peer", self.mon(from))
            }
            Remark::ScoresChanged(mons) => phrase::DetailScoresChanged.with("mons", self.mons(mons)),
            Remark::LowerScore(voter, penalty) => self
                .with_other(phrase::DetailLowerScore, voter)
                .with("reason", self.explain_penalty(penalty, MonSet::one(voter))),
            Remark::WasPaused => phrase::DetailWasPaused.into(),
            Remark::InMinority => phrase::DetailInMinority.into(),
            Remark::OldMonmap => phrase::DetailOldMonmap.into(),
            Remark::SteppedDown(leader) => self.with_other(phrase::DetailSteppedDown, leader),
            Remark::OutrankedEarlier(other, peer) => {
                self.with_other(phrase::DetailOutrankedEarlier, other).with("peer", self.mon(peer))
            }
            Remark::RaisedEpoch(mons, epoch) => {
                phrase::DetailRaisedEpoch.with("mons", self.mons(mons)).with("epoch", u64::from(epoch))
            }
            Remark::LostVoters(mons) if mons.len() == 1 => phrase::DetailLostVoter.with("mons", self.mons(mons)),
            Remark::LostVoters(mons) => phrase::DetailLostVoters.with("mons", self.mons(mons)),
            Remark::ProposedAt(at, epoch, weaker) => {
                let message = match weaker {
                    Some(weaker) => self.with_other(phrase::DetailAnsweredAt, weaker),
                    None => phrase::DetailProposedAt.into(),
                };
                message.with("at", self.lang.span_left(at.since(Time::ZERO))).with("epoch", u64::from(epoch))
            }
            Remark::EarlierProbe => phrase::DetailEarlierProbe.into(),
            Remark::NewMonmap => phrase::DetailNewMonmap.into(),
            Remark::Rival(rival) => self.with_other(phrase::DetailRival, rival),
            Remark::LeftQuorum(mons) => phrase::DetailLeftQuorum.with("mons", self.mons(mons)),
            Remark::MissedEpoch(epoch) => phrase::DetailMissedEpoch.with("epoch", u64::from(epoch)),
            Remark::Peer(peer, status) => self.peer_status(status).with("peer", self.mon(peer)),
        }
    }

    fn peer_status(&self, status: PeerStatus) -> LocalizedText {
        match status {
            PeerStatus::Unreachable(obstruction) => {
                phrase::DetailUnreachable.with("reason", obstruction_phrase(obstruction))
            }
            PeerStatus::AckCycle(mons) => phrase::DetailMutualAcks.with("mons", self.mons(mons)),
            PeerStatus::Follows(other) => self.with_other(phrase::DetailFollows, other),
            PeerStatus::Slow(delay) => phrase::DetailSlow.with("reason", obstruction_phrase(delay)),
            PeerStatus::Down => phrase::DetailDown.into(),
            PeerStatus::Paused => phrase::DetailPaused.into(),
            PeerStatus::Exited => phrase::DetailExited.into(),
            PeerStatus::Lossy => phrase::DetailLossy.into(),
            PeerStatus::Probing => phrase::DetailProbing.into(),
            PeerStatus::Candidate(epoch) => phrase::DetailCandidate.with("epoch", u64::from(epoch)),
            PeerStatus::WonWithout => phrase::DetailWonWithout.into(),
            PeerStatus::VictoryMissing => phrase::DetailVictoryMissing.into(),
            PeerStatus::VictoryInFlight => phrase::DetailVictoryInFlight.into(),
            PeerStatus::WonEarlier(epoch) => phrase::DetailWonEarlier.with("epoch", u64::from(epoch)),
            PeerStatus::AwaitingPaxos(mons) => phrase::DetailAwaitingPaxos.with("mons", self.peons(mons)),
        }
    }
}

const fn is_about_whole_election(remark: &Remark) -> bool {
    matches!(
        remark,
        Remark::RaisedEpoch(..)
            | Remark::LostVoters(_)
            | Remark::MissedEpoch(_)
            | Remark::SteppedDown(_)
            | Remark::LowerScore(..)
            | Remark::Rival(_)
            | Remark::SlowerRival(..)
            | Remark::ScoreDisagreement
    )
}

/// Returns the phrase for the list, adapted to what the earlier steps have said.
fn list_phrase(step: &Step, recap: &Recap) -> Phrase {
    let are_votes_known = step.round.is_some() && !step.explains_votes;
    let (phrase, _) = phrases(step);
    match phrase {
        // This phrase begins with "That proposal", which only fits the proposal of the previous step.
        phrase::ReactionOutsider if recap.proposer != step.peer => phrase::ReactionOtherOutsider,
        phrase::ReactionWon if are_votes_known => phrase::ReactionWonAfterWait,
        phrase::ReactionNoMajority if are_votes_known => phrase::ReactionRoundTimedOut,
        _ => phrase,
    }
}

/// Returns the phrases for the list and for the caption.
fn phrases(step: &Step) -> (Phrase, Phrase) {
    match step.kind {
        StepKind::NoEffect(_) => both(phrase::ReactionNoEffect),
        StepKind::Undetected(_) => (phrase::ReactionUndetected, phrase::CaptionUndetected),
        StepKind::TimedOutAfterJump { is_early: false } => (phrase::ReactionLateTimeout, phrase::CaptionTimedOut),
        StepKind::TimedOutAfterJump { is_early: true } => (phrase::ReactionEarlyTimeout, phrase::CaptionTimedOut),
        StepKind::TimedOut { timer, .. } => (timeout_phrase(timer), phrase::CaptionTimedOut),
        StepKind::Probed(reason) => (probe_phrase(reason), phrase::CaptionProbed),
        StepKind::FoundTooFew { .. } => (phrase::ReactionFoundTooFew, phrase::CaptionFoundTooFew),
        StepKind::Proposed(reason @ ProposalReason::Exit) => (proposal_phrase(reason), phrase::CaptionExit),
        StepKind::Proposed(reason) => (proposal_phrase(reason), phrase::CaptionProposed),
        StepKind::Acked { is_ignored: true, .. } => (phrase::ReactionAckedInVain, phrase::CaptionAckedInVain),
        StepKind::Acked { blocked, .. } if !blocked.is_empty() => both(phrase::ReactionAckBlocked),
        StepKind::Acked { strategy: Strategy::Classic, .. } => (phrase::ReactionAcked, phrase::CaptionAcked),
        StepKind::Acked { .. } => (phrase::ReactionAcked, phrase::CaptionAckedByRule),
        StepKind::AckedLate => (phrase::ReactionAckedLate, phrase::CaptionDelayed),
        StepKind::DelayedProposal { quorum_epoch: None } => (phrase::ReactionDelayed, phrase::CaptionDelayed),
        StepKind::DelayedProposal { .. } => (phrase::ReactionDelayedFromAhead, phrase::CaptionDelayed),
        StepKind::Waiting { is_round_new, .. } => waiting_phrases(step, is_round_new),
        StepKind::Folded { rounds: 1, victories: 0, .. } => both(phrase::ReactionOneFailedRound),
        StepKind::Folded { rounds: 1, .. } => both(phrase::ReactionOneWonRound),
        StepKind::Folded { victories: 0, .. } => both(phrase::ReactionFailedRounds),
        StepKind::Folded { .. } => both(phrase::ReactionMixedRounds),
        StepKind::AwaitingVictory { .. } => both(phrase::CaptionAwaitingVictory),
        StepKind::Won { monmap_size: 1, .. } if step.round.is_some() => {
            (phrase::ReactionWonAloneOnTimer, phrase::CaptionWon)
        }
        StepKind::Won { monmap_size: 1, .. } => both(phrase::ReactionWonAlone),
        StepKind::Won { quorum, monmap_size, contest, is_immediate } => match contest {
            Contest::Rival(_) => (phrase::ReactionWonToo, phrase::CaptionWonToo),
            Contest::Outdated(_) => (phrase::ReactionWonLate, phrase::CaptionWonLate),
            Contest::Uncontested if quorum.len() == monmap_size => (phrase::ReactionWonUnanimously, phrase::CaptionWon),
            Contest::Uncontested if is_immediate => (phrase::ReactionWonEarly, phrase::CaptionWon),
            Contest::Uncontested => (phrase::ReactionWon, phrase::CaptionWon),
        },
        StepKind::Recovering => both(phrase::CaptionRecovering),
        StepKind::Committing => both(phrase::CaptionCommitting),
        StepKind::Decided(Decision::Abort(_)) => (phrase::ReactionAssertion, phrase::ReactionAbort),
        StepKind::Decided(decision) => both(decision_phrase(decision)),
    }
}

/// Returns the caption of a proposal with its reason, as a clause, if the reason has a short form.
const fn reason_clause(kind: StepKind) -> Option<Phrase> {
    let StepKind::Proposed(reason) = kind else { return None };
    Some(match reason {
        ProposalReason::Enter | ProposalReason::FoundQuorum => phrase::CaptionToJoin,
        ProposalReason::Outsider => phrase::CaptionToAdmit,
        ProposalReason::Outranks(Advantage::Rank) => phrase::CaptionLowerRank,
        ProposalReason::Outranks(_) => phrase::CaptionBetterCandidate,
        ProposalReason::NoVictory(..) => phrase::CaptionNoVictory,
        ProposalReason::NoMajority => phrase::CaptionRoundTimedOut,
        _ => return None,
    })
}

/// Returns the phrases for the list and for the caption while a candidate is waiting for its timer.
fn waiting_phrases(step: &Step, is_round_new: bool) -> (Phrase, Phrase) {
    let round = step.round.as_ref();
    let has_every_vote = round.is_some_and(|round| round.votes.len() == round.voters().len());
    if has_every_vote {
        return both(phrase::ReactionAwaitingTimer);
    }

    // The phrases with `ImageOptions` say which round they mean, for a reader who has not just seen it begin.
    let must_name_round = is_round_new || round.is_some_and(|round| step.at.since(round.start) > MAX_NEW_ROUND_AGE);
    let has_enough_votes = round.is_some_and(|round| round.voters().len() >= round.needed);
    if !has_enough_votes {
        let phrase = if must_name_round { phrase::ReactionStillTooFewVotes } else { phrase::ReactionTooFewVotes };
        return (phrase, phrase::CaptionTooFewVotes);
    }

    // While the majority rule is off, a minority of the votes is enough.
    let has_majority = round.is_some_and(|round| round.voters().len() > round.monmap_size / 2);
    let phrase = if must_name_round { phrase::ReactionStillAwaitingVotes } else { phrase::ReactionAwaitingVotes };
    let caption = if has_majority { phrase::CaptionAwaitingVotes } else { phrase::CaptionAwaitingMore };
    (phrase, caption)
}

/// Returns the election rule behind a step's sentence, or what happens because that rule is off.
fn rule_behind(sentence: Phrase, step: &Step, rules_off: RulesOff) -> Option<LocalizedText> {
    let if_off = |rule| rules_off.contains(rule).then(|| rule_effect(rule));
    let is_victory_near =
        step.remarks.iter().any(|remark| matches!(remark, Remark::Peer(_, PeerStatus::VictoryInFlight)));

    match (sentence, step.kind) {
        (phrase::ReactionAcked, StepKind::Acked { strategy, .. }) => Some(LocalizedText::from(match strategy {
            Strategy::Classic => phrase::ReactionAckedByRank,
            Strategy::Disallow => phrase::ReactionAckedByAllowedRank,
            Strategy::Connectivity => phrase::ReactionAckedByScore,
        })),
        (
            phrase::ReactionAwaitingVotes
            | phrase::ReactionStillAwaitingVotes
            | phrase::ReactionWon
            | phrase::ReactionWonAfterWait,
            _,
        ) => if_off(ElectionRule::Majority).or_else(|| Some(phrase::VoteUnanimous.into())),
        (phrase::ReactionWonEarly, _) => if_off(ElectionRule::WaitForAll),
        (phrase::ReactionNoVictoryFrom, _) if is_victory_near => if_off(ElectionRule::VoterGrace),
        (phrase::ReactionIgnoreOutsider, _) => if_off(ElectionRule::AdmitOutsider),
        _ => None,
    }
}

const fn both(phrase: Phrase) -> (Phrase, Phrase) {
    (phrase, phrase)
}

const fn timeout_phrase(timer: Timer) -> Phrase {
    match timer {
        Timer::LeaseTimeout => phrase::ReactionLeaseTimeout,
        Timer::LeaseAck => phrase::ReactionLeaseAckTimeout,
        Timer::Sync => phrase::ReactionSyncTimeout,
        _ => phrase::ReactionPaxosTimeout,
    }
}

const fn probe_phrase(reason: ProbeReason) -> Phrase {
    match reason {
        ProbeReason::Started => phrase::ReactionStarted,
        ProbeReason::NewMonmap => phrase::ReactionNewMonmap,
        ProbeReason::Synchronized => phrase::ReactionSynchronized,
        ProbeReason::Retry => phrase::ReactionProbedAgain,
        ProbeReason::NeverJoined => phrase::ReactionNeverJoined,
        ProbeReason::MissedVictory => phrase::ReactionMissedVictory,
        ProbeReason::PaxosGap => phrase::ReactionPaxosGap,
        ProbeReason::Unknown => phrase::ReactionProbed,
    }
}

const fn proposal_phrase(reason: ProposalReason) -> Phrase {
    match reason {
        ProposalReason::Exit => phrase::ReactionExit,
        ProposalReason::Enter => phrase::ReactionEnter,
        ProposalReason::FoundMajority => phrase::ReactionFoundMajority,
        ProposalReason::FoundPeer => phrase::ReactionFoundPeer,
        ProposalReason::FoundNoPeer => phrase::ReactionFoundNoPeer,
        ProposalReason::FoundQuorum => phrase::ReactionFoundQuorum,
        ProposalReason::FoundOwnQuorum => phrase::ReactionFoundOwnQuorum,
        ProposalReason::NewerAck => phrase::ReactionNewerAck,
        ProposalReason::ChangedScores => phrase::ReactionChangedScores,
        ProposalReason::Outranks(Advantage::Eligibility) => phrase::ReactionOnlyEligible,
        ProposalReason::Outranks(Advantage::Rank) => phrase::ReactionLowerRank,
        ProposalReason::Outranks(_) => phrase::ReactionBetterCandidate,
        ProposalReason::Outsider => phrase::ReactionOutsider,
        ProposalReason::NoVictory(Some(_), _) => phrase::ReactionNoVictoryFrom,
        ProposalReason::NoVictory(None, _) => phrase::ReactionNoVictory,
        ProposalReason::NoMajority => phrase::ReactionNoMajority,
        ProposalReason::UnexpectedVictory => phrase::ReactionUnexpectedVictory,
        ProposalReason::WeakerWinner => phrase::ReactionWeakerWinner,
        ProposalReason::NewMonmap | ProposalReason::Unknown => phrase::ReactionProposed,
    }
}

const fn decision_phrase(decision: Decision) -> Phrase {
    match decision {
        Decision::Synchronize => phrase::ReactionSynchronize,
        Decision::AskToJoin => phrase::ReactionAskToJoin,
        Decision::ExitAfterNak => phrase::ReactionExitAfterNak,
        Decision::ExitAfterRemoval => phrase::ReactionExitAfterRemoval,
        Decision::Abort(_) => phrase::ReactionAbort,
        Decision::RejectOldPeer => phrase::ReactionRejectOldPeer,
        Decision::IgnoreOtherCluster => phrase::ReactionIgnoreOtherCluster,
        Decision::IgnoreMarkedDown => phrase::ReactionIgnoreMarkedDown,
        Decision::IgnoreByScore => phrase::ReactionIgnoreByScore,
        Decision::IgnoreOutsider => phrase::ReactionIgnoreOutsider,
        Decision::CommitConflict(_) => phrase::ReactionCommitConflict,
        Decision::QueueRequest => phrase::ReactionQueueRequest,
        Decision::ForwardRequest => phrase::ReactionForwardRequest,
        Decision::RejectRequest(_) => phrase::ReactionRejectRequest,
        Decision::CommitUpdate => phrase::ReactionCommitUpdate,
        Decision::CommitMonmap => phrase::ReactionCommitMonmap,
        Decision::ProposeUncommitted => phrase::ReactionProposeUncommitted,
        Decision::MarkSiteDown(_) => phrase::ReactionMarkSiteDown,
        Decision::MarkSiteUp => phrase::ReactionMarkSiteUp,
    }
}
