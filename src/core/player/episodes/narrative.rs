//! Lists an episode's steps along their causes: the first round, the deciding one, and a count of those between.

use std::cmp::Reverse;

use super::MonSet;
use super::context::{add_context, compare_with_earlier_steps};
use super::step::{Decision, PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind};
use super::votes::{Obstruction, VoteResult};
use crate::mon::{Span, Timer};

const MAX_LISTED_STEPS: usize = 10;
/// How often the count of folded rounds is updated at most. Each update keeps a round's votes.
const MAX_FOLD_UPDATES: usize = 32;
/// Steps that are closer together than this read as simultaneous.
pub(super) const MIN_NOTABLE_DELAY: Span = Span::from_ms(500);

/// How much a step adds to the explanation. The least important steps are omitted first, and of those the latest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Aside,
    /// Another step implies it, as a count of votes implies the acks.
    Implied,
    DecidingAcks,
    EarlyWait,
    /// Connects the start of an election to its result.
    Link,
    TurningPoint,
    /// A decision outside the election itself.
    Notable,
    /// The start of an election, or its result.
    Essential,
    Outcome,
}

struct Narrative<'a> {
    steps: &'a mut [Step],
    /// The index and importance of each step that has been chosen.
    chosen: Vec<(usize, Importance)>,
}

/// Sets `is_listed` on the steps that explain the episode, and adds the steps that count the other rounds.
pub(super) fn list_steps(steps: &mut Vec<Step>) {
    let chosen =
        (0..steps.len()).filter(|index| steps[*index].is_listed).map(|index| (index, Importance::Essential)).collect();
    let mut narrative = Narrative { steps, chosen };
    let outcome = narrative.choose_rounds();
    narrative.choose_other_steps();
    if let [only] = narrative.untold_rounds(outcome)[..]
        && narrative.steps[only].kind.is_victory()
    {
        narrative.choose_round(only, false);
    }
    if let Some(first_victory) = narrative.first(0, &|step| step.kind.is_victory()) {
        narrative.choose(first_victory, Importance::TurningPoint);
        narrative.choose_disruption(first_victory, first_victory == outcome);
    }
    narrative.shorten(MAX_LISTED_STEPS);
    if !narrative.untold_rounds(outcome).is_empty() {
        narrative.shorten(MAX_LISTED_STEPS - 1);
    }
    let folded = narrative.untold_rounds(outcome);
    add_context(steps);
    fold_rounds(steps, &folded);
    compare_with_earlier_steps(steps);
}

impl Narrative<'_> {
    fn choose(&mut self, index: usize, importance: Importance) {
        self.steps[index].is_listed = true;
        match self.chosen.iter_mut().find(|(other, _)| *other == index) {
            Some((_, previous)) => *previous = importance.max(*previous),
            None => self.chosen.push((index, importance)),
        }
    }

    fn first(&self, start: usize, matches: &dyn Fn(&Step) -> bool) -> Option<usize> {
        (start..self.steps.len()).find(|index| matches(&self.steps[*index]))
    }

    fn last(&self, matches: &dyn Fn(&Step) -> bool) -> Option<usize> {
        self.steps.iter().rposition(matches)
    }

    fn has_chosen(&self, matches: &dyn Fn(&Step) -> bool) -> bool {
        self.chosen.iter().any(|(index, _)| matches(&self.steps[*index]))
    }

    /// Chooses the first round and the deciding one. Returns the index of the step that shows the outcome.
    fn choose_rounds(&mut self) -> usize {
        let is_result = |step: &Step| {
            step.kind.is_victory()
                || step.ends_round()
                || matches!(step.kind, StepKind::Waiting { is_strongest: true, .. })
        };
        let Some(first) = self.first(0, &is_result) else { return 0 };
        self.choose_round(first, false);
        if let Some(victory) = self.last(&|step| step.kind.is_victory()) {
            self.choose_round(victory, true);
            self.choose(victory, Importance::Outcome);
            self.choose_disruption(victory, true);
            return victory;
        }
        let is_news = |step: &Step| {
            let rounds = step.round.as_ref().zip(self.steps[first].round.as_ref());
            matches!(step.kind, StepKind::Waiting { is_strongest: true, .. })
                && !rounds.is_some_and(|(a, b)| a.has_same_results(b))
        };
        let last = self.last(&is_news).unwrap_or(first);
        self.choose_round(last, true);
        last
    }

    /// Chooses the step that disrupted the victory at `index`. The last quorum may be ignoring outsiders, so only its
    /// members count.
    fn choose_disruption(&mut self, index: usize, is_last: bool) {
        let StepKind::Won { quorum, .. } = self.steps[index].kind else { return };
        let is_disruption = |step: &Step| {
            step.kind.is_proposal()
                || step.kind.is_probe() && step.kind != StepKind::Probed(ProbeReason::Retry)
                || step.remarks.contains(&Remark::NewMonmap)
        };
        let Some(disruption) =
            self.first(index, &|step| (!is_last || quorum.contains(step.mon)) && is_disruption(step))
        else {
            return;
        };
        let Step { event, at, .. } = self.steps[disruption];
        let next_victory = self.first(disruption, &|step| step.kind.is_victory()).map(|it| self.steps[it].event);
        if !self.has_chosen(&|step| {
            is_disruption(step)
                && step.event >= self.steps[index].event
                && next_victory.is_none_or(|next| step.event < next)
                && step.at.since(at) < MIN_NOTABLE_DELAY
        }) {
            self.choose(disruption, if is_last { Importance::Implied } else { Importance::TurningPoint });
            let is_result = |step: &Step| {
                matches!(step.kind, StepKind::Waiting { .. })
                    && step.round.as_ref().is_some_and(|it| it.proposal == event)
            };
            self.first(disruption, &is_result)
                .into_iter()
                .for_each(|index| self.choose(index, Importance::DecidingAcks));
        }
    }

    /// Chooses the steps of the round that the step at `index` reports on, or else begins.
    fn choose_round(&mut self, index: usize, is_deciding: bool) {
        let step = &self.steps[index];
        let id = step.round.as_ref().map_or(step.event, |round| round.proposal);
        let is_in_round = |step: &Step| step.round.as_ref().is_some_and(|round| round.proposal == id);
        let proposal = self.first(0, &|step| step.event == id && (step.kind.is_proposal() || step.kind.is_victory()));
        let acks = self.last(&|step| is_in_round(step) && matches!(step.kind, StepKind::Acked { .. }));
        let end = self.last(&|step| is_in_round(step) && step.ends_round());
        let wait = self.first(acks.unwrap_or(0), &|step| {
            let is_brief = end.is_some_and(|end| self.steps[end].at.since(step.at) < MIN_NOTABLE_DELAY);
            is_in_round(step) && matches!(step.kind, StepKind::Waiting { .. }) && !is_brief
        });
        // Acks do not matter if the voters move on to another candidate at once.
        let acks = acks.filter(|index| {
            let is_next_vote = |step: &Step| {
                matches!(step.kind, StepKind::Acked { .. }) && step.at.since(self.steps[*index].at) < MIN_NOTABLE_DELAY
            };
            end.or(wait).is_some() || self.first(index + 1, &is_next_vote).is_none()
        });
        let is_routine =
            proposal.is_some_and(|it| self.steps[it].kind == StepKind::Proposed(ProposalReason::FoundMajority));
        // A round that began before the episode is explained by whatever let its last ack through.
        self.choose_causes(proposal.or_else(|| self.steps[acks?].cause));
        proposal
            .into_iter()
            .filter(|_| is_deciding && !is_routine)
            .for_each(|index| self.choose(index, Importance::TurningPoint));
        // If a better candidate withheld its vote, say what became of that candidate's own round.
        let rival = wait.and_then(|wait| {
            let round = self.steps[wait].round.as_ref()?;
            let rivals = round.mons_where(&|result| matches!(result, VoteResult::Outranks(_)));
            let is_simultaneous =
                |step: &Step| step.event == self.steps[wait].event && matches!(step.kind, StepKind::Waiting { .. });
            self.first(0, &|step| rivals.contains(step.mon) && is_simultaneous(step))
        });
        let result = end.filter(|end| self.steps[*end].kind.is_victory()).or(wait).or(end).or(acks);
        let (acks_importance, wait_importance) = if is_deciding {
            (Importance::DecidingAcks, Importance::Implied)
        } else {
            (Importance::Aside, Importance::EarlyWait)
        };
        for (index, importance) in [
            (acks, acks_importance),
            (wait, wait_importance),
            (rival, wait_importance),
            (result, Importance::Essential),
        ] {
            index.into_iter().for_each(|index| self.choose(index, importance));
        }
    }

    /// Chooses a step and its causes, back to one that needs no further explanation.
    fn choose_causes(&mut self, last: Option<usize>) {
        use ProposalReason::{ChangedScores, NoMajority, NoVictory, Outranks, UnexpectedVictory, WeakerWinner};
        // Of many retries, only one that led to a proposal matters.
        let (mut next, mut needs_retry) = (last, last.is_some_and(|index| self.steps[index].kind.is_proposal()));
        let mut previous_kind = None;
        while let Some(index) = next {
            let Step { kind, cause, .. } = self.steps[index];
            let effect = previous_kind.replace(kind);
            next = cause;
            match kind {
                // Several monitors can outrank each other in turn. Only the last matters.
                StepKind::Proposed(Outranks(_) | ChangedScores)
                    if matches!(effect, Some(StepKind::Proposed(Outranks(_) | ChangedScores))) && cause.is_some() => {}
                StepKind::Probed(ProbeReason::Retry) if std::mem::take(&mut needs_retry) => {
                    self.choose(index, Importance::Implied)
                }
                StepKind::Probed(ProbeReason::Retry) => {}
                // The commit of a monmap already says that probes and an election follow.
                StepKind::Probed(ProbeReason::NewMonmap) | StepKind::Proposed(ProposalReason::NewMonmap)
                    if self.steps[..index].iter().any(is_monmap_commit) => {}
                StepKind::Acked { .. } | StepKind::AckedLate | StepKind::Committing => {}
                StepKind::Proposed(NoVictory(_)) => {
                    let late_ack = cause.filter(|cause| self.steps[*cause].kind == StepKind::AckedLate);
                    return late_ack.into_iter().chain([index]).for_each(|it| self.choose(it, Importance::Essential));
                }
                // The step that marks a site already implies the commit.
                StepKind::Decided(Decision::CommitMonmap) if self.follows_site_change(index) => {
                    return self.choose(index, Importance::Implied);
                }
                StepKind::Proposed(ProposalReason::Outsider) if cause.is_some() => {
                    self.choose(index, Importance::TurningPoint)
                }
                StepKind::Won { .. } if Some(index) != last => return,
                StepKind::Proposed(NoMajority | UnexpectedVictory | WeakerWinner)
                | StepKind::Probed(ProbeReason::NeverJoined | ProbeReason::MissedVictory)
                | StepKind::Decided(Decision::CommitMonmap) => return self.choose(index, Importance::Essential),
                _ if kind.is_timeout() || cause.is_none() => return self.choose(index, Importance::Essential),
                _ => self.choose(index, Importance::Link),
            }
        }
    }

    /// Chooses the first reactions and the notable decisions that the rounds do not include.
    fn choose_other_steps(&mut self) {
        use ProposalReason::{Enter, Exit, Outranks, Outsider};
        let first_proposal = self.first(0, &|step| step.kind.is_proposal());
        let precedes_proposals =
            |step: &Step| first_proposal.is_none_or(|it| self.steps[it].at.since(step.at) >= MIN_NOTABLE_DELAY);
        let shortage =
            self.first(0, &|step| matches!(step.kind, StepKind::FoundTooFew { .. }) && precedes_proposals(step));
        self.choose_causes(shortage);
        let first_probe = self.first(0, &|step| {
            step.kind.is_probe() && !matches!(step.kind, StepKind::Probed(ProbeReason::Retry | ProbeReason::NewMonmap))
        });
        let has_commit = self.steps.iter().any(is_monmap_commit);
        let mut restarted = MonSet::EMPTY;
        for index in 0..self.steps.len() {
            let Step { kind, at, mon, peer, cause, .. } = self.steps[index];
            let has_ack_cycle =
                self.steps[index].remarks.iter().any(|it| matches!(it, Remark::Peer(_, PeerStatus::AckCycle(_))));
            let is_new = || !self.has_chosen(&|other| other.kind == kind);
            let coincides_with = |matches: &dyn Fn(&Step) -> bool| {
                self.has_chosen(&|other| matches(other) && other.at.0.abs_diff(at.0) < MIN_NOTABLE_DELAY.0)
            };
            match kind {
                // This proposal ended the quorum, even if the winner's round has other causes.
                StepKind::Proposed(Outsider) if is_new() && coincides_with(&|other| other.kind.is_proposal()) => {
                    let is_delay = |step: &Step| matches!(step.kind, StepKind::DelayedProposal { .. });
                    let delay = cause.filter(|cause| is_delay(&self.steps[*cause]) && !self.has_chosen(&is_delay));
                    delay.into_iter().chain([index]).for_each(|index| self.choose(index, Importance::EarlyWait));
                }
                StepKind::Proposed(ProposalReason::NewMonmap) => {}
                StepKind::Proposed(Enter | Exit) => self.choose_round(index, false),
                StepKind::Proposed(_) if Some(index) == first_proposal || restarted.contains(mon) => {
                    if !coincides_with(&|other| other.kind.is_proposal()) && !self.steps[index].ends_round() {
                        self.choose_round(index, false);
                    }
                    restarted = MonSet::EMPTY;
                }
                _ if Some(index) == first_probe || kind == StepKind::Probed(ProbeReason::Started) => {
                    if !coincides_with(&|other| other.kind == kind) {
                        self.choose(index, Importance::Essential);
                    }
                    if !kind.is_timeout() {
                        restarted.insert(mon);
                    }
                }
                // The monmap was committed before this episode, so no other step implies the probes.
                StepKind::Probed(ProbeReason::NewMonmap) if !has_commit && is_new() => {
                    self.choose(index, Importance::TurningPoint)
                }
                // Such a round has no candidate whose timer would count it as failed.
                _ if has_ack_cycle && !coincides_with(&|other| other.kind.is_proposal()) => {
                    self.choose(index, Importance::Link)
                }
                _ if self.steps[index].remarks.contains(&Remark::AbandonedRound) => {
                    let is_rival = |remark: &Remark| matches!(remark, Remark::SlowerRival(rival, _) if *rival == mon);
                    if self.has_chosen(&|step| step.remarks.iter().any(is_rival)) {
                        self.choose(index, Importance::Notable);
                    }
                }
                StepKind::NoEffect(_) => self.choose(index, Importance::Link),
                // These timeouts say what became of the old leader.
                StepKind::TimedOut { timer, .. } if timer != Timer::LeaseTimeout && is_new() => {
                    self.choose(index, Importance::TurningPoint)
                }
                StepKind::TimedOutAfterJump { .. } if is_new() => self.choose(index, Importance::Link),
                // After an election, a monitor resends a request that may already have been committed.
                StepKind::Decided(Decision::RejectRequest(_)) if self.steps[..index].iter().any(is_monmap_commit) => {}
                StepKind::Decided(Decision::MarkSiteDown(_) | Decision::MarkSiteUp) => {
                    // Another victory interrupted this change, so it explains nothing.
                    let next = self.first(index, &|step| step.kind.is_victory() || is_monmap_commit(step));
                    if next.is_some_and(|next| self.steps[next].kind.is_victory()) {
                        continue;
                    }
                    let victory =
                        cause.filter(|cause| self.steps[*cause].kind.is_victory() && self.steps[*cause].at == at);
                    let proposal = victory.and_then(|victory| self.steps[victory].cause);
                    proposal.into_iter().for_each(|index| self.choose(index, Importance::Link));
                    victory.into_iter().chain([index]).for_each(|index| self.choose(index, Importance::Notable));
                }
                // Another monitor may answer the proposal anyway, and a count of votes already gives this reason.
                StepKind::Decided(Decision::IgnoreByScore | Decision::IgnoreMarkedDown)
                    if coincides_with(&|other| {
                        matches!(other.kind, StepKind::Proposed(Outranks(_) | Outsider))
                            || Some(other.mon) == peer && matches!(other.kind, StepKind::Waiting { .. })
                    }) => {}
                StepKind::Decided(Decision::IgnoreByScore | Decision::IgnoreMarkedDown) if is_new() => {
                    self.choose(index, Importance::Aside)
                }
                StepKind::Decided(Decision::CommitMonmap) if self.follows_site_change(index) => {}
                StepKind::Decided(_) if is_new() => self.choose(index, Importance::Notable),
                _ => {}
            }
        }
    }

    fn follows_site_change(&self, index: usize) -> bool {
        let decision = self.steps[..index]
            .iter()
            .rfind(|step| step.kind.is_victory() || step.remarks.contains(&Remark::NewMonmap));
        decision.is_some_and(|step| {
            matches!(step.kind, StepKind::Decided(Decision::MarkSiteDown(_) | Decision::MarkSiteUp))
        })
    }

    /// Returns the steps before `outcome` that end a round which no chosen step reports on.
    fn untold_rounds(&self, outcome: usize) -> Vec<usize> {
        let round_id = |step: &Step| step.round.as_ref().map(|round| round.proposal);
        // A count of votes implies a failure, but every victory must be listed or counted.
        let is_implied =
            |end: &Step| !end.kind.is_victory() && self.has_chosen(&|step| round_id(step) == round_id(end));
        let is_untold = |end: &Step| end.ends_round() && !end.is_listed && !is_implied(end);
        (0..outcome).filter(|index| is_untold(&self.steps[*index])).collect()
    }

    fn shorten(&mut self, max_count: usize) {
        while self.chosen.len() > max_count
            && let Some(&(omitted, _)) =
                self.chosen.iter().min_by_key(|(index, importance)| (*importance, Reverse(*index)))
        {
            self.steps[omitted].is_listed = false;
            self.chosen.retain(|(index, _)| *index != omitted);
        }
    }
}

const fn is_monmap_commit(step: &Step) -> bool {
    matches!(step.kind, StepKind::Decided(Decision::CommitMonmap))
}

/// Inserts a running count before the end of each round. Only the latest count is shown, so none describes the future.
fn fold_rounds(steps: &mut Vec<Step>, ends: &[usize]) {
    let (mut victories, mut winners, original_count) = (0, MonSet::EMPTY, steps.len());
    for (earlier_count, end) in ends.iter().enumerate() {
        let index = end + steps.len() - original_count;
        if steps[index].kind.is_victory() {
            victories += 1;
            winners.insert(steps[index].mon);
        }
        if !(ends.len() - 1 - earlier_count).is_multiple_of(ends.len().div_ceil(MAX_FOLD_UPDATES)) {
            continue;
        }
        let step = steps[index].clone();
        let is_cut_off = |result| matches!(result, VoteResult::Undelivered(_, Obstruction::Cut));
        let cut_off = step.round.as_ref().map_or(MonSet::EMPTY, |round| round.mons_where(&is_cut_off));
        let rival = cut_off.iter().find(|mon| winners.contains(*mon) && winners.contains(step.mon));
        let kind = StepKind::Folded { rounds: earlier_count + 1, victories, winners };
        steps.insert(
            index,
            Step {
                kind,
                is_listed: true,
                has_caption: false,
                remarks: Vec::from_iter(rival.map(Remark::Rival)),
                ..step
            },
        );
    }
}
