//! Connects the listed steps of an episode: adds remarks for what is omitted, and removes what is repeated.

use super::narrative::MIN_NOTABLE_DELAY;
use super::step::{PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind};
use super::votes::{Advantage, Round, VoteResult};
use crate::mon::MonId;
use crate::sim::{EventId, MonSet};

/// Adds a remark wherever omitted steps would leave a gap.
pub(super) fn add_context(steps: &mut [Step]) {
    let mut highest_epoch = None;
    for index in 0..steps.len() {
        if !steps[index].is_listed {
            continue;
        }
        let remark = gap_remark(steps, index, highest_epoch);
        let has_new_round = new_round(steps, &steps[index]).is_some();

        let step = &mut steps[index];
        if let StepKind::Waiting { is_round_new, .. } = &mut step.kind {
            *is_round_new = has_new_round;
        }
        // These remarks refer back to the step's own sentence, so they come first.
        if let Some(remark) = remark {
            step.remarks.insert(0, remark);
        }
        if reports_epoch(step.kind) {
            highest_epoch = highest_epoch.max(Some(step.epoch));
        }
    }
}

const fn reports_epoch(kind: StepKind) -> bool {
    matches!(
        kind,
        StepKind::Proposed(_)
            | StepKind::DelayedProposal { quorum_epoch: Some(_) }
            | StepKind::Acked { .. }
            | StepKind::Waiting { .. }
            | StepKind::Won { .. }
    )
}

/// Returns the remark that stands in for the omitted steps around the one at `index`. `highest_epoch` is the highest
/// in the listed steps before it.
fn gap_remark(steps: &[Step], index: usize, highest_epoch: Option<u32>) -> Option<Remark> {
    let step = &steps[index];
    match step.kind {
        StepKind::TimedOut { .. } | StepKind::Probed(ProbeReason::Started) => likewise_remark(steps, step),
        StepKind::Proposed(_) => proposal_remark(steps, index, highest_epoch),
        StepKind::Acked { .. } | StepKind::Won { .. } => {
            let round = new_round(steps, step)?;
            let answer = steps.iter().find(|other| other.event == round.proposal && outranks(other));
            Some(Remark::ProposedAt(round.start, round.epoch, answer.and_then(|answer| answer.peer)))
        }
        _ => None,
    }
}

/// Names the other monitors that have just taken the same step.
fn likewise_remark(steps: &[Step], step: &Step) -> Option<Remark> {
    let is_simultaneous = |other: &Step| other.at <= step.at && step.at.since(other.at) < MIN_NOTABLE_DELAY;
    let mons: MonSet = steps
        .iter()
        .filter(|other| other.kind == step.kind && other.mon != step.mon && is_simultaneous(other))
        .rev()
        // Stop at an earlier listed step, because its own remark names the monitors before it.
        .take_while(|other| !other.is_listed || other.event > step.event)
        .map(|other| other.mon)
        .collect();
    if mons.is_empty() { None } else { Some(Remark::Likewise(mons)) }
}

fn proposal_remark(steps: &[Step], index: usize, highest_epoch: Option<u32>) -> Option<Remark> {
    let step = &steps[index];
    if follows_score_disagreement(steps, step) {
        return Some(Remark::ScoreDisagreement);
    }
    if outranks(step)
        && let Some(cause) = omitted_cause(steps, step)
        && outranks(cause)
    {
        return cause.peer.map(|peer| Remark::OutrankedEarlier(cause.mon, peer));
    }
    // The sentence of this step already explains its epoch.
    if step.kind == StepKind::Proposed(ProposalReason::Outsider) {
        return None;
    }

    let highest_epoch = highest_epoch?;
    if step.epoch < highest_epoch {
        Some(Remark::MissedEpoch(highest_epoch))
    } else if step.epoch > highest_epoch + 2 {
        // Each round raises the epoch by two, so the list has skipped a round.
        explain_epoch(&steps[..=index], highest_epoch)
    } else {
        None
    }
}

/// Returns whether the step is a proposal that answers that of a weaker candidate.
const fn outranks(step: &Step) -> bool {
    matches!(step.kind, StepKind::Proposed(ProposalReason::Outranks(_)))
}

fn omitted_cause<'a>(steps: &'a [Step], step: &Step) -> Option<&'a Step> {
    let cause = &steps[step.cause?];
    if cause.is_listed { None } else { Some(cause) }
}

/// Returns the round that `step` reports on, unless the list has its proposal or an earlier report on it.
fn new_round<'a>(steps: &[Step], step: &'a Step) -> Option<&'a Round> {
    let round = step.round.as_ref()?;
    let is_introduced = steps.iter().filter(|other| other.is_listed).any(|other| {
        let is_in_round = other.round.as_ref().is_some_and(|it| it.proposal == round.proposal);
        other.event == round.proposal || (other.event < step.event && is_in_round)
    });
    if is_introduced { None } else { Some(round) }
}

/// Returns whether, in the omitted causes of a step, a monitor changed its mind or outranked its own successor.
fn follows_score_disagreement(steps: &[Step], last: &Step) -> bool {
    let mut proposers = MonSet::EMPTY;
    for step in std::iter::successors(Some(last), |step| omitted_cause(steps, step)) {
        match step.kind {
            StepKind::Won { .. } => return false,
            // The last step gives its own reason.
            StepKind::Proposed(ProposalReason::ChangedScores) if step.event == last.event => {}
            StepKind::Proposed(ProposalReason::ChangedScores) => return true,
            StepKind::Proposed(ProposalReason::Outranks(Advantage::Score | Advantage::RankAtEqualScore)) => {
                if proposers.contains(step.mon) {
                    return true;
                }
                proposers.insert(step.mon);
            }
            _ => proposers = MonSet::EMPTY,
        }
    }
    false
}

/// Names the monitors whose proposals took the epoch from `listed_epoch` to that of the last step.
fn explain_epoch(steps: &[Step], listed_epoch: u32) -> Option<Remark> {
    let skipped = listed_epoch + 1..steps.last()?.epoch;
    let proposals = steps.iter().filter(|step| step.kind.is_proposal()).map(|step| (step.mon, step.epoch));
    // A round that began before the episode has no step for its proposal. Infer it from a report on the round, or from
    // a stronger candidate's answer, which is two epochs later.
    let rounds = steps.iter().filter_map(|step| match step.kind {
        StepKind::Proposed(ProposalReason::Outranks(_)) => step.peer.zip(step.epoch.checked_sub(2)),
        _ => step.round.as_ref().map(|round| (round.candidate, round.epoch)),
    });

    let omitted = proposals.chain(rounds).filter(|(_, epoch)| skipped.contains(epoch));
    let proposers = omitted.clone().map(|(mon, _)| mon).collect();
    let reached_epoch = omitted.map(|(_, epoch)| epoch).max()?;
    Some(Remark::RaisedEpoch(proposers, reached_epoch))
}

/// Compares each listed step with the earlier ones, to point out changed votes and to omit what has been said.
pub(super) fn compare_with_earlier_steps(steps: &mut [Step]) {
    let victories: Vec<_> = steps.iter().filter(|it| it.kind.is_victory()).map(|it| (it.mon, it.event)).collect();
    let mut reported = Reported::default();
    for step in steps.iter_mut().filter(|step| step.is_listed) {
        reported.omit_repeated_acks(step);
        step.remarks.extend(reported.changed_scores_remark(step));
        reported.omit_repeated_remarks(step, &victories);
        reported.omit_repeated_votes(step);
    }
}

/// What the listed steps so far have said.
#[derive(Default)]
struct Reported {
    remarks: Vec<Remark>,
    rounds: Vec<Round>,
    acks: Vec<ReportedAcks>,
}

struct ReportedAcks {
    candidate: MonId,
    epoch: u32,
    voters: MonSet,
}

impl Reported {
    fn omit_repeated_acks(&mut self, step: &mut Step) {
        let StepKind::Acked { voters, blocked, is_ignored, .. } = &mut step.kind else { return };
        if *is_ignored {
            // The sentence of this step says that the candidate has exited, so no later remark needs to.
            self.remarks.push(Remark::Peer(step.mon, PeerStatus::Exited));
        }

        let mut new_voters = *voters;
        for earlier in self.acks.iter().filter(|acks| acks.candidate == step.mon && acks.epoch == step.epoch) {
            new_voters = new_voters.difference(earlier.voters);
        }
        // A step must name a voter, so it keeps them all if none is new.
        if !new_voters.is_empty() {
            *voters = new_voters;
            *blocked = blocked.intersection(new_voters);
        }
        self.acks.push(ReportedAcks { candidate: step.mon, epoch: step.epoch, voters: *voters });
    }

    /// Names the voters that turned the candidate down on score in its last reported round, and have now acked it.
    fn changed_scores_remark(&self, step: &Step) -> Option<Remark> {
        let round = step.round.as_ref()?;
        let earlier = self.rounds.iter().rfind(|it| it.candidate == round.candidate && it.epoch < round.epoch)?;

        let refused = earlier.mons_where(&|result| {
            matches!(
                result,
                VoteResult::IgnoredByScore | VoteResult::Outranks(Advantage::Score | Advantage::RankAtEqualScore)
            )
        });
        let changed = refused.intersection(round.mons_where(&VoteResult::has_acked));
        if changed.is_empty() { None } else { Some(Remark::ScoresChanged(changed)) }
    }

    fn omit_repeated_remarks(&mut self, step: &mut Step, victories: &[(MonId, EventId)]) {
        let wins_later = |mon| victories.iter().any(|&(winner, event)| winner == mon && event > step.event);
        step.remarks.retain(|remark| match *remark {
            Remark::SteppedDown(leader) if leader == step.mon || wins_later(leader) => false,
            // These can be true again of another monitor or round.
            Remark::OutrankedEarlier(..) => true,
            Remark::Peer(_, status) if status != PeerStatus::Exited => true,
            _ => !self.remarks.contains(remark),
        });

        // A fold is replaced by the next one, and its text with it.
        if !step.kind.is_fold() {
            self.remarks.extend(&step.remarks);
        }
    }

    fn omit_repeated_votes(&mut self, step: &mut Step) {
        let Some(round) = &step.round else { return };
        if matches!(step.kind, StepKind::Acked { .. }) {
            return;
        }

        let is_same = |earlier: &Round| earlier.proposal == round.proposal && earlier.has_same_results(round);
        step.explains_votes = !self.rounds.iter().any(is_same);
        if !step.kind.is_fold() {
            self.rounds.push(round.clone());
        }
    }
}
