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
            Phrase::ReactionWithDetails.with("step", sentence).with("details", details)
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
        Phrase::DetailInFailedRound.with("epoch", u64::from(round.epoch)).with("reasons", reasons).text(self.lang)
    }

    pub(super) fn step_caption(&self, step: &Step) -> LocalizedText {
        let (_, caption) = phrases(step);
        self.fill_step(caption, step)
    }

    pub(super) fn brief_step_caption(&self, step: &Step) -> LocalizedText {
        let (_, caption) = phrases(step);
        let phrase = match caption {
            Phrase::CaptionTimedOut => Phrase::BriefTimedOut,
            Phrase::CaptionProposed => Phrase::BriefProposed,
            Phrase::CaptionExit => Phrase::BriefExit,
            phrase => phrase,
        };
        self.fill_step(phrase, step)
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
            StepKind::AwaitingVictory { candidate: other }
            | StepKind::Proposed(ProposalReason::NoVictory(Some(other)))
            | StepKind::Won { contest: Contest::Rival(other), .. } => self.with_other(phrase, other),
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
        if mons.is_empty() { self.lang.owned(Phrase::EpisodeSomePeon) } else { self.mons(mons) }
    }

    fn remark(&self, remark: Remark) -> LocalizedText {
        match remark {
            Remark::Likewise(mons) => Phrase::DetailLikewise.with("mons", self.mons(mons)),
            Remark::SlowerRival(other, voters) => {
                self.with_other(Phrase::DetailSlowerRival, other).with("mons", self.mons(voters))
            }
            Remark::AbandonedRound => Phrase::DetailAbandonedRound.into(),
            Remark::ScoreDisagreement => Phrase::DetailScoreDisagreement.into(),
            Remark::LaterRounds(other, epoch) => {
                self.with_other(Phrase::DetailLaterRounds, other).with("epoch", u64::from(epoch))
            }
            Remark::DelayedAck(other) => self.with_other(Phrase::DetailDelayedAck, other),
            Remark::MarkedDown(other) => self.with_other(Phrase::DetailMarkedDown, other),
            Remark::Reordered => Phrase::DetailReordered.into(),
            Remark::Backoff => Phrase::DetailBackoff.into(),
            Remark::SlowProposal(from, to) => {
                self.with_other(Phrase::DetailSlowProposal, to).with("peer", self.mon(from))
            }
            Remark::ScoresChanged(mons) => Phrase::DetailScoresChanged.with("mons", self.mons(mons)),
            Remark::LowerScore(voter, penalty) => self
                .with_other(Phrase::DetailLowerScore, voter)
                .with("reason", self.explain_penalty(penalty, MonSet::one(voter))),
            Remark::WasPaused => Phrase::DetailWasPaused.into(),
            Remark::InMinority => Phrase::DetailInMinority.into(),
            Remark::OldMonmap => Phrase::DetailOldMonmap.into(),
            Remark::SteppedDown(leader) => self.with_other(Phrase::DetailSteppedDown, leader),
            Remark::OutrankedEarlier(other, peer) => {
                self.with_other(Phrase::DetailOutrankedEarlier, other).with("peer", self.mon(peer))
            }
            Remark::RaisedEpoch(mons, epoch) => {
                Phrase::DetailRaisedEpoch.with("mons", self.mons(mons)).with("epoch", u64::from(epoch))
            }
            Remark::LostVoters(mons) if mons.len() == 1 => Phrase::DetailLostVoter.with("mons", self.mons(mons)),
            Remark::LostVoters(mons) => Phrase::DetailLostVoters.with("mons", self.mons(mons)),
            Remark::ProposedAt(at, epoch, weaker) => {
                let message = match weaker {
                    Some(weaker) => self.with_other(Phrase::DetailAnsweredAt, weaker),
                    None => Phrase::DetailProposedAt.into(),
                };
                message.with("at", self.lang.span_left(at.since(Time::ZERO))).with("epoch", u64::from(epoch))
            }
            Remark::EarlierProbe => Phrase::DetailEarlierProbe.into(),
            Remark::NewMonmap => Phrase::DetailNewMonmap.into(),
            Remark::Rival(rival) => self.with_other(Phrase::DetailRival, rival),
            Remark::LeftQuorum(mons) => Phrase::DetailLeftQuorum.with("mons", self.mons(mons)),
            Remark::MissedEpoch(epoch) => Phrase::DetailMissedEpoch.with("epoch", u64::from(epoch)),
            Remark::Peer(peer, status) => self.peer_status(status).with("peer", self.mon(peer)),
        }
    }

    fn peer_status(&self, status: PeerStatus) -> LocalizedText {
        match status {
            PeerStatus::Unreachable(obstruction) => {
                Phrase::DetailUnreachable.with("reason", obstruction_phrase(obstruction))
            }
            PeerStatus::AckCycle(mons) => Phrase::DetailMutualAcks.with("mons", self.mons(mons)),
            PeerStatus::Follows(other) => self.with_other(Phrase::DetailFollows, other),
            PeerStatus::Slow(delay) => Phrase::DetailSlow.with("reason", obstruction_phrase(delay)),
            PeerStatus::Down => Phrase::DetailDown.into(),
            PeerStatus::Paused => Phrase::DetailPaused.into(),
            PeerStatus::Exited => Phrase::DetailExited.into(),
            PeerStatus::Lossy => Phrase::DetailLossy.into(),
            PeerStatus::Probing => Phrase::DetailProbing.into(),
            PeerStatus::Candidate(epoch) => Phrase::DetailCandidate.with("epoch", u64::from(epoch)),
            PeerStatus::WonWithout => Phrase::DetailWonWithout.into(),
            PeerStatus::VictoryMissing => Phrase::DetailVictoryMissing.into(),
            PeerStatus::VictoryInFlight => Phrase::DetailVictoryInFlight.into(),
            PeerStatus::WonEarlier(epoch) => Phrase::DetailWonEarlier.with("epoch", u64::from(epoch)),
            PeerStatus::AwaitingPaxos(mons) => Phrase::DetailAwaitingPaxos.with("mons", self.peons(mons)),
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
        Phrase::ReactionOutsider if recap.proposer != step.peer => Phrase::ReactionOtherOutsider,
        Phrase::ReactionWon if are_votes_known => Phrase::ReactionWonAfterWait,
        Phrase::ReactionNoMajority if are_votes_known => Phrase::ReactionRoundTimedOut,
        _ => phrase,
    }
}

/// Returns the phrases for the list and for the caption.
fn phrases(step: &Step) -> (Phrase, Phrase) {
    match step.kind {
        StepKind::NoEffect(_) => both(Phrase::ReactionNoEffect),
        StepKind::Undetected(_) => (Phrase::ReactionUndetected, Phrase::CaptionUndetected),
        StepKind::TimedOutAfterJump { is_early: false } => (Phrase::ReactionLateTimeout, Phrase::CaptionTimedOut),
        StepKind::TimedOutAfterJump { is_early: true } => (Phrase::ReactionEarlyTimeout, Phrase::CaptionTimedOut),
        StepKind::TimedOut { timer, .. } => (timeout_phrase(timer), Phrase::CaptionTimedOut),
        StepKind::Probed(reason) => (probe_phrase(reason), Phrase::CaptionProbed),
        StepKind::FoundTooFew { .. } => (Phrase::ReactionFoundTooFew, Phrase::CaptionFoundTooFew),
        StepKind::Proposed(reason @ ProposalReason::Exit) => (proposal_phrase(reason), Phrase::CaptionExit),
        StepKind::Proposed(reason) => (proposal_phrase(reason), Phrase::CaptionProposed),
        StepKind::Acked { is_ignored: true, .. } => (Phrase::ReactionAckedInVain, Phrase::CaptionAckedInVain),
        StepKind::Acked { blocked, .. } if !blocked.is_empty() => both(Phrase::ReactionAckBlocked),
        StepKind::Acked { strategy: Strategy::Classic, .. } => (Phrase::ReactionAcked, Phrase::CaptionAcked),
        StepKind::Acked { .. } => (Phrase::ReactionAcked, Phrase::CaptionAckedByRule),
        StepKind::AckedLate => (Phrase::ReactionAckedLate, Phrase::CaptionDelayed),
        StepKind::DelayedProposal { quorum_epoch: None } => (Phrase::ReactionDelayed, Phrase::CaptionDelayed),
        StepKind::DelayedProposal { .. } => (Phrase::ReactionDelayedFromAhead, Phrase::CaptionDelayed),
        StepKind::Waiting { is_round_new, .. } => waiting_phrases(step, is_round_new),
        StepKind::Folded { rounds: 1, victories: 0, .. } => both(Phrase::ReactionOneFailedRound),
        StepKind::Folded { rounds: 1, .. } => both(Phrase::ReactionOneWonRound),
        StepKind::Folded { victories: 0, .. } => both(Phrase::ReactionFailedRounds),
        StepKind::Folded { .. } => both(Phrase::ReactionMixedRounds),
        StepKind::AwaitingVictory { .. } => both(Phrase::CaptionAwaitingVictory),
        StepKind::Won { monmap_size: 1, .. } if step.round.is_some() => {
            (Phrase::ReactionWonAloneOnTimer, Phrase::CaptionWon)
        }
        StepKind::Won { monmap_size: 1, .. } => both(Phrase::ReactionWonAlone),
        StepKind::Won { quorum, monmap_size, contest, is_immediate } => match contest {
            Contest::Rival(_) => (Phrase::ReactionWonToo, Phrase::CaptionWonToo),
            Contest::Outdated(_) => (Phrase::ReactionWonLate, Phrase::CaptionWonLate),
            Contest::Uncontested if quorum.len() == monmap_size => (Phrase::ReactionWonUnanimously, Phrase::CaptionWon),
            Contest::Uncontested if is_immediate => (Phrase::ReactionWonEarly, Phrase::CaptionWon),
            Contest::Uncontested => (Phrase::ReactionWon, Phrase::CaptionWon),
        },
        StepKind::Recovering => both(Phrase::CaptionRecovering),
        StepKind::Committing => both(Phrase::CaptionCommitting),
        StepKind::Decided(Decision::Abort(_)) => (Phrase::ReactionAssertion, Phrase::ReactionAbort),
        StepKind::Decided(decision) => both(decision_phrase(decision)),
    }
}

/// Returns the phrases for the list and for the caption while a candidate is waiting for its timer.
fn waiting_phrases(step: &Step, is_round_new: bool) -> (Phrase, Phrase) {
    let round = step.round.as_ref();
    let has_every_vote = round.is_some_and(|round| round.votes.len() == round.voters().len());
    if has_every_vote {
        return both(Phrase::ReactionAwaitingTimer);
    }

    // The phrases with `ImageOptions` say which round they mean, for a reader who has not just seen it begin.
    let must_name_round = is_round_new || round.is_some_and(|round| step.at.since(round.start) > MAX_NEW_ROUND_AGE);
    let has_enough_votes = round.is_some_and(|round| round.voters().len() >= round.needed);
    if !has_enough_votes {
        let phrase = if must_name_round { Phrase::ReactionStillTooFewVotes } else { Phrase::ReactionTooFewVotes };
        return (phrase, Phrase::CaptionTooFewVotes);
    }

    // While the majority rule is off, a minority of the votes is enough.
    let has_majority = round.is_some_and(|round| round.voters().len() > round.monmap_size / 2);
    let phrase = if must_name_round { Phrase::ReactionStillAwaitingVotes } else { Phrase::ReactionAwaitingVotes };
    let caption = if has_majority { Phrase::CaptionAwaitingVotes } else { Phrase::CaptionAwaitingMore };
    (phrase, caption)
}

/// Returns the election rule behind a step's sentence, or what happens because that rule is off.
fn rule_behind(sentence: Phrase, step: &Step, rules_off: RulesOff) -> Option<LocalizedText> {
    let if_off = |rule| rules_off.contains(rule).then(|| rule_effect(rule));
    let is_victory_near =
        step.remarks.iter().any(|remark| matches!(remark, Remark::Peer(_, PeerStatus::VictoryInFlight)));

    match (sentence, step.kind) {
        (Phrase::ReactionAcked, StepKind::Acked { strategy, .. }) => Some(LocalizedText::from(match strategy {
            Strategy::Classic => Phrase::ReactionAckedByRank,
            Strategy::Disallow => Phrase::ReactionAckedByAllowedRank,
            Strategy::Connectivity => Phrase::ReactionAckedByScore,
        })),
        (
            Phrase::ReactionAwaitingVotes
            | Phrase::ReactionStillAwaitingVotes
            | Phrase::ReactionWon
            | Phrase::ReactionWonAfterWait,
            _,
        ) => if_off(ElectionRule::Majority).or_else(|| Some(Phrase::VoteUnanimous.into())),
        (Phrase::ReactionWonEarly, _) => if_off(ElectionRule::WaitForAll),
        (Phrase::ReactionNoVictoryFrom, _) if is_victory_near => if_off(ElectionRule::VoterGrace),
        (Phrase::ReactionIgnoreOutsider, _) => if_off(ElectionRule::AdmitOutsider),
        _ => None,
    }
}

const fn both(phrase: Phrase) -> (Phrase, Phrase) {
    (phrase, phrase)
}

const fn timeout_phrase(timer: Timer) -> Phrase {
    match timer {
        Timer::LeaseTimeout => Phrase::ReactionLeaseTimeout,
        Timer::LeaseAck => Phrase::ReactionLeaseAckTimeout,
        Timer::Sync => Phrase::ReactionSyncTimeout,
        _ => Phrase::ReactionPaxosTimeout,
    }
}

const fn probe_phrase(reason: ProbeReason) -> Phrase {
    match reason {
        ProbeReason::Started => Phrase::ReactionStarted,
        ProbeReason::NewMonmap => Phrase::ReactionNewMonmap,
        ProbeReason::Synchronized => Phrase::ReactionSynchronized,
        ProbeReason::Retry => Phrase::ReactionProbedAgain,
        ProbeReason::NeverJoined => Phrase::ReactionNeverJoined,
        ProbeReason::MissedVictory => Phrase::ReactionMissedVictory,
        ProbeReason::PaxosGap => Phrase::ReactionPaxosGap,
        ProbeReason::Unknown => Phrase::ReactionProbed,
    }
}

const fn proposal_phrase(reason: ProposalReason) -> Phrase {
    match reason {
        ProposalReason::Exit => Phrase::ReactionExit,
        ProposalReason::Enter => Phrase::ReactionEnter,
        ProposalReason::FoundMajority => Phrase::ReactionFoundMajority,
        ProposalReason::FoundPeer => Phrase::ReactionFoundPeer,
        ProposalReason::FoundNoPeer => Phrase::ReactionFoundNoPeer,
        ProposalReason::FoundQuorum => Phrase::ReactionFoundQuorum,
        ProposalReason::FoundOwnQuorum => Phrase::ReactionFoundOwnQuorum,
        ProposalReason::NewerAck => Phrase::ReactionNewerAck,
        ProposalReason::ChangedScores => Phrase::ReactionChangedScores,
        ProposalReason::Outranks(Advantage::Eligibility) => Phrase::ReactionOnlyEligible,
        ProposalReason::Outranks(Advantage::Rank) => Phrase::ReactionLowerRank,
        ProposalReason::Outranks(_) => Phrase::ReactionBetterCandidate,
        ProposalReason::Outsider => Phrase::ReactionOutsider,
        ProposalReason::NoVictory(Some(_)) => Phrase::ReactionNoVictoryFrom,
        ProposalReason::NoVictory(None) => Phrase::ReactionNoVictory,
        ProposalReason::NoMajority => Phrase::ReactionNoMajority,
        ProposalReason::UnexpectedVictory => Phrase::ReactionUnexpectedVictory,
        ProposalReason::WeakerWinner => Phrase::ReactionWeakerWinner,
        ProposalReason::NewMonmap | ProposalReason::Unknown => Phrase::ReactionProposed,
    }
}

const fn decision_phrase(decision: Decision) -> Phrase {
    match decision {
        Decision::Synchronize => Phrase::ReactionSynchronize,
        Decision::AskToJoin => Phrase::ReactionAskToJoin,
        Decision::ExitAfterNak => Phrase::ReactionExitAfterNak,
        Decision::ExitAfterRemoval => Phrase::ReactionExitAfterRemoval,
        Decision::Abort(_) => Phrase::ReactionAbort,
        Decision::RejectOldPeer => Phrase::ReactionRejectOldPeer,
        Decision::IgnoreOtherCluster => Phrase::ReactionIgnoreOtherCluster,
        Decision::IgnoreMarkedDown => Phrase::ReactionIgnoreMarkedDown,
        Decision::IgnoreByScore => Phrase::ReactionIgnoreByScore,
        Decision::IgnoreOutsider => Phrase::ReactionIgnoreOutsider,
        Decision::CommitConflict(_) => Phrase::ReactionCommitConflict,
        Decision::QueueRequest => Phrase::ReactionQueueRequest,
        Decision::RejectRequest(_) => Phrase::ReactionRejectRequest,
        Decision::CommitUpdate => Phrase::ReactionCommitUpdate,
        Decision::CommitMonmap => Phrase::ReactionCommitMonmap,
        Decision::ProposeUncommitted => Phrase::ReactionProposeUncommitted,
        Decision::MarkSiteDown(_) => Phrase::ReactionMarkSiteDown,
        Decision::MarkSiteUp => Phrase::ReactionMarkSiteUp,
    }
}
