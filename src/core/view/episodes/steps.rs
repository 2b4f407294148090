//! Describes a step: with its reason for the list, and briefly for the caption.

use crate::mon::{Strategy, Timer};
use crate::player::episodes::step::{Contest, Decision, ProbeReason, ProposalReason, Step, StepKind};
use crate::view::inspect::fields::Names;
use crate::view::wording::{Phrase, Said};

impl Names<'_> {
    pub(super) fn step_sentence(&self, step: &Step) -> Said {
        self.fill_step(phrases(step.kind).0, step)
    }

    pub(super) fn step_caption(&self, step: &Step) -> Said {
        self.fill_step(phrases(step.kind).1, step)
    }

    fn fill_step(&self, phrase: Phrase, step: &Step) -> Said {
        let message = phrase
            .with("mon", self.mon(step.mon))
            .with("peer", step.peer.map(|peer| self.mon(peer)).unwrap_or_default())
            .with("epoch", u64::from(step.epoch));
        match step.kind {
            StepKind::NoEffect(index) => {
                message.with("action", self.scripted_commands(&self.player.script()[index as usize..][..1], false))
            }
            StepKind::TimedOut { length, .. } => message.with("span", self.lang.span_fine(length)),
            StepKind::FoundTooFew { found: count, needed } | StepKind::TooFewVotes { votes: count, needed } => {
                message.with("count", count as u64).with("needed", needed as u64)
            }
            StepKind::Acked { voters, blocked, .. } => {
                message.with("mons", self.mons(voters)).with("blocked", self.mons(blocked))
            }
            StepKind::AwaitingVotes { votes, missing, timeout } => message
                .with("count", votes as u64)
                .with("total", (votes + missing.len()) as u64)
                .with("mons", self.mons(missing))
                .with("span", self.lang.span_fine(timeout)),
            StepKind::AwaitingVictory { candidate: other } | StepKind::Won { contest: Contest::Rival(other), .. } => {
                message.with("other", self.mon(other))
            }
            StepKind::Won { contest: Contest::Outdated(epoch), .. } => message.with("newer", u64::from(epoch)),
            StepKind::Won { quorum, monmap_size, .. } => {
                message.with("count", quorum.len() as u64).with("total", monmap_size as u64)
            }
            _ => message,
        }
    }
}

/// Returns the phrases for the list and for the caption.
const fn phrases(kind: StepKind) -> (Phrase, Phrase) {
    match kind {
        StepKind::NoEffect(_) => both(Phrase::ReactionNoEffect),
        StepKind::Undetected => (Phrase::ReactionUndetected, Phrase::CaptionUndetected),
        StepKind::TimedOutAfterJump { is_early: false } => (Phrase::ReactionLateTimeout, Phrase::CaptionTimedOut),
        StepKind::TimedOutAfterJump { is_early: true } => (Phrase::ReactionEarlyTimeout, Phrase::CaptionTimedOut),
        StepKind::TimedOut { timer, .. } => (timeout_phrase(timer), Phrase::CaptionTimedOut),
        StepKind::Probed(reason) => (probe_phrase(reason), Phrase::CaptionProbed),
        StepKind::FoundTooFew { .. } => (Phrase::ReactionFoundTooFew, Phrase::CaptionFoundTooFew),
        StepKind::Proposed(reason @ ProposalReason::Exit) => (proposal_phrase(reason), Phrase::CaptionExit),
        StepKind::Proposed(reason) => (proposal_phrase(reason), Phrase::CaptionProposed),
        StepKind::Acked { is_ignored: true, .. } => (Phrase::ReactionAckedInVain, Phrase::CaptionAckedInVain),
        StepKind::Acked { blocked, .. } if !blocked.is_empty() => both(Phrase::ReactionAckBlocked),
        StepKind::Acked { strategy, .. } => match strategy {
            Strategy::Classic => (Phrase::ReactionAckedByRank, Phrase::CaptionAcked),
            Strategy::Disallow => (Phrase::ReactionAckedByAllowedRank, Phrase::CaptionAckedByRule),
            Strategy::Connectivity => (Phrase::ReactionAckedByScore, Phrase::CaptionAckedByRule),
        },
        StepKind::AwaitingVotes { .. } => (Phrase::ReactionAwaitingVotes, Phrase::CaptionAwaitingVotes),
        StepKind::TooFewVotes { .. } => (Phrase::ReactionTooFewVotes, Phrase::CaptionTooFewVotes),
        StepKind::AwaitingVictory { .. } => both(Phrase::CaptionAwaitingVictory),
        StepKind::Won { monmap_size: 1, .. } => both(Phrase::ReactionWonAlone),
        StepKind::Won { quorum, monmap_size, contest } => match contest {
            Contest::Rival(_) => (Phrase::ReactionWonToo, Phrase::CaptionWonToo),
            Contest::Outdated(_) => (Phrase::ReactionWonLate, Phrase::CaptionWonLate),
            Contest::Uncontested if quorum.len() == monmap_size => (Phrase::ReactionWonUnanimously, Phrase::CaptionWon),
            Contest::Uncontested => (Phrase::ReactionWon, Phrase::CaptionWon),
        },
        StepKind::Recovering => both(Phrase::CaptionRecovering),
        StepKind::Committing => both(Phrase::CaptionCommitting),
        StepKind::Decided(decision) => both(decision_phrase(decision)),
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
        ProbeReason::Retry | ProbeReason::Unknown => Phrase::ReactionProbed,
    }
}

const fn proposal_phrase(reason: ProposalReason) -> Phrase {
    match reason {
        ProposalReason::Exit => Phrase::ReactionExit,
        ProposalReason::Enter => Phrase::ReactionEnter,
        ProposalReason::FoundMajority => Phrase::ReactionFoundMajority,
        ProposalReason::FoundQuorum => Phrase::ReactionFoundQuorum,
        ProposalReason::LowerRank => Phrase::ReactionLowerRank,
        ProposalReason::BetterCandidate => Phrase::ReactionBetterCandidate,
        ProposalReason::Outsider => Phrase::ReactionOutsider,
        ProposalReason::NoVictory => Phrase::ReactionNoVictory,
        ProposalReason::NoMajority => Phrase::ReactionNoMajority,
        ProposalReason::UnexpectedVictory => Phrase::ReactionUnexpectedVictory,
        ProposalReason::Unknown => Phrase::ReactionProposed,
    }
}

const fn decision_phrase(decision: Decision) -> Phrase {
    match decision {
        Decision::Synchronize => Phrase::ReactionSynchronize,
        Decision::AskToJoin => Phrase::ReactionAskToJoin,
        Decision::ExitAfterNak => Phrase::ReactionExitAfterNak,
        Decision::ExitAfterRemoval => Phrase::ReactionExitAfterRemoval,
        Decision::Abort => Phrase::ReactionAbort,
        Decision::RejectOldPeer => Phrase::ReactionRejectOldPeer,
        Decision::IgnoreOtherCluster => Phrase::ReactionIgnoreOtherCluster,
        Decision::IgnoreMarkedDown => Phrase::ReactionIgnoreMarkedDown,
        Decision::IgnoreByScore => Phrase::ReactionIgnoreByScore,
        Decision::QueueRequest => Phrase::ReactionQueueRequest,
        Decision::RejectRequest => Phrase::ReactionRejectRequest,
        Decision::CommitUpdate => Phrase::ReactionCommitUpdate,
        Decision::CommitMonmap => Phrase::ReactionCommitMonmap,
        Decision::ProposeUncommitted => Phrase::ReactionProposeUncommitted,
        Decision::MarkSiteDown => Phrase::ReactionMarkSiteDown,
        Decision::MarkSiteUp => Phrase::ReactionMarkSiteUp,
    }
}
