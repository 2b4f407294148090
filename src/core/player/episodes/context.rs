//! Connects the listed steps of an episode: adds remarks for what is omitted, and removes what is repeated.

use super::MonSet;
use super::narrative::MIN_NOTABLE_DELAY;
use super::step::{PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind};
use super::votes::{Advantage, Round, VoteResult};
use crate::mon::MonId;

/// Returns whether, in the omitted causes of a step, a monitor changed its mind or outranked its own successor.
fn follows_score_disagreement(steps: &[Step], index: usize) -> bool {
    let (step, mut proposers) = (&steps[index], MonSet::EMPTY);
    let causes = std::iter::successors(Some(step), |step| Some(&steps[step.cause?]).filter(|it| !it.is_listed));
    causes.take_while(|it| !it.kind.is_victory()).any(|it| match it.kind {
        StepKind::Proposed(ProposalReason::ChangedScores) => it.event != step.event,
        StepKind::Proposed(ProposalReason::Outranks(Advantage::Score | Advantage::RankAtEqualScore)) => {
            let is_repeated = proposers.contains(it.mon);
            proposers.insert(it.mon);
            is_repeated
        }
        _ => {
            proposers = MonSet::EMPTY;
            false
        }
    })
}

/// Names the monitors whose proposals took the epoch from `listed_epoch` to that of the last step.
fn explain_epoch(steps: &[Step], listed_epoch: u32) -> Option<Remark> {
    let skipped = listed_epoch + 1..steps.last()?.epoch;
    // A round that began before the episode has no step for its proposal.
    let rounds = steps.iter().filter_map(|step| match step.kind {
        StepKind::Proposed(ProposalReason::Outranks(_)) => step.peer.zip(step.epoch.checked_sub(2)),
        _ => step.round.as_ref().map(|round| (round.candidate, round.epoch)),
    });
    let proposals = steps.iter().filter(|step| step.kind.is_proposal()).map(|step| (step.mon, step.epoch));
    let omitted = proposals.chain(rounds).filter(|(_, epoch)| skipped.contains(epoch));
    Some(Remark::RaisedEpoch(omitted.clone().map(|(mon, _)| mon).collect(), omitted.map(|(_, epoch)| epoch).max()?))
}

/// Adds a remark wherever omitted steps would leave a gap.
pub(super) fn add_context(steps: &mut [Step]) {
    let mut highest_epoch = None;
    for index in 0..steps.len() {
        if !steps[index].is_listed {
            continue;
        }
        let Step { kind, event, at, mon, epoch, cause, .. } = steps[index];
        let omitted_cause = cause.map(|cause| &steps[cause]).filter(|cause| !cause.is_listed);
        let introduces = |step: &Step, round: &Round| {
            step.event == round.proposal
                || step.event < event && step.round.as_ref().is_some_and(|it| it.proposal == round.proposal)
        };
        let new_round =
            steps[index].round.as_ref().filter(|round| !steps.iter().any(|it| it.is_listed && introduces(it, round)));
        let remark = match (kind, omitted_cause.map(|cause| cause.kind), highest_epoch) {
            (StepKind::TimedOut { .. } | StepKind::Probed(ProbeReason::Started), ..) => {
                let is_alike = |other: &&Step| {
                    other.kind == kind && other.mon != mon && other.at <= at && at.since(other.at) < MIN_NOTABLE_DELAY
                };
                let alike = steps.iter().filter(is_alike).rev().take_while(|it| !it.is_listed || it.event > event);
                let mons: MonSet = alike.map(|other| other.mon).collect();
                (!mons.is_empty()).then_some(Remark::Likewise(mons))
            }
            (StepKind::Proposed(_), ..) if follows_score_disagreement(steps, index) => Some(Remark::ScoreDisagreement),
            (
                StepKind::Proposed(ProposalReason::Outranks(_)),
                Some(StepKind::Proposed(ProposalReason::Outranks(_))),
                _,
            ) => omitted_cause.and_then(|cause| Some(Remark::OutrankedEarlier(cause.mon, cause.peer?))),
            (StepKind::Acked { .. } | StepKind::Won { .. }, ..) => new_round.map(|round| {
                let is_answer = |step: &&Step| matches!(step.kind, StepKind::Proposed(ProposalReason::Outranks(_)));
                let answer = steps.iter().filter(is_answer).find(|step| step.event == round.proposal);
                Remark::ProposedAt(round.start, round.epoch, answer.and_then(|step| step.peer))
            }),
            (StepKind::Proposed(ProposalReason::Outsider), ..) => None,
            (StepKind::Proposed(_), _, Some(highest)) if epoch < highest => Some(Remark::MissedEpoch(highest)),
            (StepKind::Proposed(_), _, Some(highest)) if epoch > highest + 2 => {
                explain_epoch(&steps[..=index], highest)
            }
            _ => None,
        };
        let is_new = new_round.is_some();
        if let StepKind::Waiting { is_round_new, .. } = &mut steps[index].kind {
            *is_round_new = is_new;
        }
        // These remarks refer back to the step's own sentence, so they come first.
        remark.into_iter().for_each(|remark| steps[index].remarks.insert(0, remark));
        if kind.is_proposal()
            || kind.is_victory()
            || matches!(
                kind,
                StepKind::DelayedProposal { quorum_epoch: Some(_) } | StepKind::Acked { .. } | StepKind::Waiting { .. }
            )
        {
            highest_epoch = highest_epoch.max(Some(epoch));
        }
    }
}

/// Compares each listed step with the earlier ones, to point out changed votes and to omit what has been said.
pub(super) fn compare_with_earlier_steps(steps: &mut [Step]) {
    let (mut remarks, mut rounds): (Vec<Remark>, Vec<Round>) = Default::default();
    let mut told_acks: Vec<(MonId, u32, MonSet)> = Vec::new();
    let victories: Vec<_> = steps.iter().filter(|it| it.kind.is_victory()).map(|it| (it.mon, it.event)).collect();
    for step in steps.iter_mut().filter(|step| step.is_listed) {
        if matches!(step.kind, StepKind::Acked { is_ignored: true, .. }) {
            remarks.push(Remark::Peer(step.mon, PeerStatus::Exited));
        }
        if let StepKind::Acked { voters, blocked, .. } = &mut step.kind {
            let earlier = told_acks.iter().filter(|(mon, epoch, _)| (*mon, *epoch) == (step.mon, step.epoch));
            let untold = earlier.fold(voters.0, |untold, (.., told)| untold & !told.0);
            if untold != 0 {
                (*voters, *blocked) = (MonSet(untold), MonSet(blocked.0 & untold));
            }
            told_acks.push((step.mon, step.epoch, *voters));
        }
        if let Some(round) = &step.round {
            let outscores = |result| {
                matches!(
                    result,
                    VoteResult::IgnoredByScore | VoteResult::Outranks(Advantage::Score | Advantage::RankAtEqualScore)
                )
            };
            let earlier = rounds.iter().rfind(|told| told.candidate == round.candidate && told.epoch < round.epoch);
            let converts = MonSet(
                earlier.map_or(0, |told| told.mons_where(&outscores).0) & round.mons_where(&VoteResult::has_acked).0,
            );
            step.remarks.extend((!converts.is_empty()).then_some(Remark::ScoresChanged(converts)));
        }
        step.remarks.retain(|remark| match *remark {
            Remark::SteppedDown(leader) if leader == step.mon => false,
            Remark::SteppedDown(leader) if victories.iter().any(|it| it.0 == leader && it.1 > step.event) => false,
            // These can be true again of another monitor or round.
            Remark::OutrankedEarlier(..) => true,
            Remark::Peer(_, status) if status != PeerStatus::Exited => true,
            _ => !remarks.contains(remark),
        });
        // A fold is replaced by the next one, and its text with it.
        remarks.extend(step.remarks.iter().filter(|_| !step.kind.is_fold()));
        if let Some(round) = step.round.as_ref().filter(|_| !matches!(step.kind, StepKind::Acked { .. })) {
            step.explains_votes =
                !rounds.iter().any(|told| told.proposal == round.proposal && told.has_same_results(round));
            rounds.extend((!step.kind.is_fold()).then(|| round.clone()));
        }
    }
}
