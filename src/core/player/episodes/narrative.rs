//! Lists an episode's steps along their causes: the first round, the deciding one, and a count of those between.

use std::cmp::Reverse;

use super::context::{add_context, compare_with_earlier_steps};
use super::step::{Decision, PeerStatus, ProbeReason, ProposalReason, Remark, Step, StepKind};
use super::votes::{Obstruction, VoteResult};
use crate::mon::{Span, Time, Timer};
use crate::sim::{EventId, MonSet};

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

#[derive(Clone, Copy, PartialEq, Eq)]
enum RoundRole {
    /// The round that shows the outcome of the episode.
    Deciding,
    Background,
}

struct Narrative<'a> {
    steps: &'a mut [Step],
    /// The index and importance of each step that has been chosen.
    chosen: Vec<(usize, Importance)>,
}

/// The indices of the steps that can describe one round.
struct RoundSteps {
    proposal: Option<usize>,
    acks: Option<usize>,
    wait: Option<usize>,
    /// The victory, or the timeout.
    end: Option<usize>,
}

/// Sets `is_listed` on the steps that explain the episode, and adds the steps that count the other rounds.
pub(super) fn list_steps(steps: &mut Vec<Step>) {
    let folded = choose_steps(steps);
    add_context(steps);
    fold_rounds(steps, &folded);
    compare_with_earlier_steps(steps);
}

/// Sets `is_listed`, and returns the steps that end the rounds which the list leaves out.
fn choose_steps(steps: &mut [Step]) -> Vec<usize> {
    let chosen =
        (0..steps.len()).filter(|index| steps[*index].is_listed).map(|index| (index, Importance::Essential)).collect();
    let mut narrative = Narrative { steps, chosen };

    let outcome = narrative.choose_rounds();
    narrative.choose_other_steps();
    // If the only round left to count is a victory, list it instead.
    if let [only] = narrative.unlisted_round_ends(outcome)[..]
        && narrative.steps[only].kind.is_victory()
    {
        narrative.choose_round(only, RoundRole::Background);
    }
    if let Some(first_victory) = narrative.first(0, &|step| step.kind.is_victory()) {
        narrative.choose(first_victory, Importance::TurningPoint);
        narrative.choose_disruption(first_victory);
    }

    narrative.shorten(MAX_LISTED_STEPS);
    // Leave room for the step that counts the other rounds.
    if !narrative.unlisted_round_ends(outcome).is_empty() {
        narrative.shorten(MAX_LISTED_STEPS - 1);
    }
    narrative.unlisted_round_ends(outcome)
}

impl Narrative<'_> {
    fn choose(&mut self, index: usize, importance: Importance) {
        self.steps[index].is_listed = true;
        match self.chosen.iter_mut().find(|(other, _)| *other == index) {
            Some((_, previous)) => *previous = importance.max(*previous),
            None => self.chosen.push((index, importance)),
        }
    }

    fn choose_if_any(&mut self, index: Option<usize>, importance: Importance) {
        if let Some(index) = index {
            self.choose(index, importance);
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

    /// Returns whether a matching step has been chosen that reads as simultaneous with `at`.
    fn has_chosen_near(&self, at: Time, matches: &dyn Fn(&Step) -> bool) -> bool {
        let is_near = |step: &Step| step.at.as_micros().abs_diff(at.as_micros()) < MIN_NOTABLE_DELAY.as_micros();
        self.has_chosen(&|step| matches(step) && is_near(step))
    }

    fn has_chosen_proposal_near(&self, at: Time) -> bool {
        self.has_chosen_near(at, &|step| step.kind.is_proposal())
    }

    /// Returns whether no step of this kind has been chosen.
    fn is_new(&self, kind: StepKind) -> bool {
        !self.has_chosen(&|step| step.kind == kind)
    }

    /// Chooses the first round and the deciding one. Returns the index of the step that shows the outcome.
    fn choose_rounds(&mut self) -> usize {
        let is_result = |step: &Step| step.kind.is_victory() || step.ends_round() || is_strongest_wait(step);
        let Some(first) = self.first(0, &is_result) else { return 0 };
        self.choose_round(first, RoundRole::Background);

        if let Some(victory) = self.last(&|step| step.kind.is_victory()) {
            self.choose_round(victory, RoundRole::Deciding);
            self.choose(victory, Importance::Outcome);
            self.choose_disruption(victory);
            return victory;
        }

        // Without a victory, the last round whose votes differ from those of the first shows the outcome.
        let repeats_first = |step: &Step| match (&step.round, &self.steps[first].round) {
            (Some(round), Some(first_round)) => round.has_same_results(first_round),
            _ => false,
        };
        let last = self.last(&|step| is_strongest_wait(step) && !repeats_first(step)).unwrap_or(first);
        self.choose_round(last, RoundRole::Deciding);
        last
    }

    /// Chooses the step that disrupted the victory at `index`. The last quorum may be ignoring outsiders, so only its
    /// members count.
    fn choose_disruption(&mut self, index: usize) {
        let StepKind::Won { quorum, .. } = self.steps[index].kind else { return };
        let is_last = self.last(&|step| step.kind.is_victory()) == Some(index);
        let counts = |step: &Step| is_disruption(step) && (!is_last || quorum.contains(step.mon));
        let Some(disruption) = self.first(index, &counts) else { return };
        let Step { event, at, .. } = self.steps[disruption];

        // One disruption between two victories is enough, unless the chosen one came noticeably later.
        let victory_event = self.steps[index].event;
        let next_victory = self.steps[disruption..].iter().find(|step| step.kind.is_victory());
        let is_explained = self.has_chosen(&|step| {
            is_disruption(step)
                && step.event >= victory_event
                && next_victory.is_none_or(|next| step.event < next.event)
                && step.at.since(at) < MIN_NOTABLE_DELAY
        });
        if is_explained {
            return;
        }

        self.choose(disruption, if is_last { Importance::Implied } else { Importance::TurningPoint });
        let wait = self.first(disruption, &|step| is_wait(step) && round_id(step) == Some(event));
        self.choose_if_any(wait, Importance::DecidingAcks);
    }

    /// Chooses the steps of the round that the step at `index` reports on, or else begins.
    fn choose_round(&mut self, index: usize, role: RoundRole) {
        let is_deciding = role == RoundRole::Deciding;
        let step = &self.steps[index];
        let RoundSteps { proposal, acks, wait, end } = self.round_steps(round_id(step).unwrap_or(step.event));

        if let Some(proposal) = proposal {
            self.choose_causes(proposal);
            let is_routine = self.steps[proposal].kind == StepKind::Proposed(ProposalReason::FoundMajority);
            if is_deciding && !is_routine {
                self.choose(proposal, Importance::TurningPoint);
            }
        } else if let Some(cause) = acks.and_then(|acks| self.steps[acks].cause) {
            // A round that began before the episode is explained by whatever let its last ack through.
            self.choose_causes(cause);
        }

        let (acks_importance, wait_importance) = if is_deciding {
            (Importance::DecidingAcks, Importance::Implied)
        } else {
            (Importance::Aside, Importance::EarlyWait)
        };
        self.choose_if_any(acks, acks_importance);
        if let Some(wait) = wait {
            self.choose(wait, wait_importance);
            // If a better candidate withheld its vote, say what became of that candidate's own round.
            self.choose_if_any(self.rival_wait(wait), wait_importance);
        }

        let victory = end.filter(|end| self.steps[*end].kind.is_victory());
        let result = victory.or(wait).or(end).or(acks);
        self.choose_if_any(result, Importance::Essential);
    }

    /// Finds the steps of the round that began in the event `id`.
    fn round_steps(&self, id: EventId) -> RoundSteps {
        let is_in_round = |step: &Step| round_id(step) == Some(id);
        let proposal = self.first(0, &|step| step.event == id && (step.kind.is_proposal() || step.kind.is_victory()));
        let mut acks = self.last(&|step| is_in_round(step) && is_ack(step));
        let end = self.last(&|step| is_in_round(step) && step.ends_round());

        let is_brief = |wait: &Step| end.is_some_and(|end| self.steps[end].at.since(wait.at) < MIN_NOTABLE_DELAY);
        let wait = self.first(acks.unwrap_or(0), &|step| is_in_round(step) && is_wait(step) && !is_brief(step));

        // Acks do not matter if the voters move on to another candidate at once.
        if end.is_none() && wait.is_none() && acks.is_some_and(|acks| self.precedes_other_acks(acks)) {
            acks = None;
        }
        RoundSteps { proposal, acks, wait, end }
    }

    fn precedes_other_acks(&self, index: usize) -> bool {
        let at = self.steps[index].at;
        self.steps[index + 1..].iter().any(|step| is_ack(step) && step.at.since(at) < MIN_NOTABLE_DELAY)
    }

    /// Returns the simultaneous wait of a candidate that outranks the one that is waiting at `index`.
    fn rival_wait(&self, index: usize) -> Option<usize> {
        let wait = &self.steps[index];
        let rivals = wait.round.as_ref()?.mons_where(&|result| matches!(result, VoteResult::Outranks(_)));
        self.first(0, &|step| rivals.contains(step.mon) && step.event == wait.event && is_wait(step))
    }

    /// Chooses a step and its causes, back to one that needs no further explanation.
    fn choose_causes(&mut self, last: usize) {
        use ProposalReason::{ChangedScores, NoVictory, Outranks, Outsider};

        // Of many retries, only one that led to a proposal matters.
        let mut needs_retry = self.steps[last].kind.is_proposal();
        // The kind of the step that the current one caused.
        let mut effect = None;
        let mut next = Some(last);
        while let Some(index) = next {
            let Step { kind, cause, .. } = self.steps[index];
            match kind {
                // Several monitors can outrank each other in turn. Only the last matters.
                StepKind::Proposed(Outranks(_) | ChangedScores)
                    if matches!(effect, Some(StepKind::Proposed(Outranks(_) | ChangedScores))) && cause.is_some() => {}
                StepKind::Probed(ProbeReason::Retry) if needs_retry => {
                    needs_retry = false;
                    self.choose(index, Importance::Implied);
                }
                StepKind::Probed(ProbeReason::Retry) => {}
                // The commit of a monmap already says that probes and an election follow.
                StepKind::Probed(ProbeReason::NewMonmap) | StepKind::Proposed(ProposalReason::NewMonmap)
                    if self.follows_monmap_commit(index) => {}
                StepKind::Acked { .. } | StepKind::AckedLate | StepKind::Committing => {}
                StepKind::Proposed(NoVictory(..)) => {
                    let late_ack = cause.filter(|cause| self.steps[*cause].kind == StepKind::AckedLate);
                    self.choose_if_any(late_ack, Importance::Essential);
                    self.choose(index, Importance::Essential);
                    return;
                }
                // The step that marks a site already implies the commit.
                StepKind::Decided(Decision::CommitMonmap) if self.follows_site_change(index) => {
                    self.choose(index, Importance::Implied);
                    return;
                }
                StepKind::Proposed(Outsider) if cause.is_some() => self.choose(index, Importance::TurningPoint),
                // An earlier victory belongs to another round.
                StepKind::Won { .. } if index != last => return,
                _ => {
                    if cause.is_none() || explains_itself(kind) {
                        self.choose(index, Importance::Essential);
                        return;
                    }
                    self.choose(index, Importance::Link);
                }
            }
            effect = Some(kind);
            next = cause;
        }
    }

    /// Chooses the first reactions and the notable decisions that the rounds do not include.
    fn choose_other_steps(&mut self) {
        use ProposalReason::{Enter, Exit, Outsider};

        let first_proposal = self.first(0, &|step| step.kind.is_proposal());
        self.choose_early_shortage(first_proposal);

        let first_probe = self.first(0, &|step| {
            step.kind.is_probe() && !matches!(step.kind, StepKind::Probed(ProbeReason::Retry | ProbeReason::NewMonmap))
        });
        let has_commit = self.steps.iter().any(is_monmap_commit);
        // The monitors that began probing without a timeout. Only the first proposal among them can add a round.
        let mut probing = MonSet::EMPTY;
        for index in 0..self.steps.len() {
            let Step { kind, at, mon, .. } = self.steps[index];
            if Some(index) == first_probe || kind == StepKind::Probed(ProbeReason::Started) {
                if !self.has_chosen_near(at, &|other| other.kind == kind) {
                    self.choose(index, Importance::Essential);
                }
                if !kind.is_timeout() {
                    probing.insert(mon);
                }
                continue;
            }

            match kind {
                // This proposal ended the quorum, even if the winner's round has other causes.
                StepKind::Proposed(Outsider) if self.is_new(kind) && self.has_chosen_proposal_near(at) => {
                    self.choose_answer_to_outsider(index);
                }
                StepKind::Proposed(ProposalReason::NewMonmap) => {}
                StepKind::Proposed(Enter | Exit) => self.choose_round(index, RoundRole::Background),
                StepKind::Proposed(_) if Some(index) == first_proposal || probing.contains(mon) => {
                    if !self.has_chosen_proposal_near(at) && !self.steps[index].ends_round() {
                        self.choose_round(index, RoundRole::Background);
                    }
                    probing = MonSet::EMPTY;
                }
                // The monmap was committed before this episode, so no other step implies the probes.
                StepKind::Probed(ProbeReason::NewMonmap) if !has_commit && self.is_new(kind) => {
                    self.choose(index, Importance::TurningPoint);
                }
                _ => self.choose_if_notable(index),
            }
        }
    }

    /// Chooses the first step that finds too few monitors, if it comes well before the first proposal.
    fn choose_early_shortage(&mut self, first_proposal: Option<usize>) {
        let is_early =
            |step: &Step| first_proposal.is_none_or(|it| self.steps[it].at.since(step.at) >= MIN_NOTABLE_DELAY);
        let shortage = self.first(0, &|step| matches!(step.kind, StepKind::FoundTooFew { .. }) && is_early(step));
        if let Some(shortage) = shortage {
            self.choose_causes(shortage);
        }
    }

    /// Chooses the proposal at `index`, and the delayed one that caused it unless the list already has such a step.
    fn choose_answer_to_outsider(&mut self, index: usize) {
        let is_delay = |step: &Step| matches!(step.kind, StepKind::DelayedProposal { .. });
        if let Some(cause) = self.steps[index].cause
            && is_delay(&self.steps[cause])
            && !self.has_chosen(&is_delay)
        {
            self.choose(cause, Importance::EarlyWait);
        }
        self.choose(index, Importance::EarlyWait);
    }

    /// Chooses a step if its remarks or its kind add something to the steps that have been chosen.
    fn choose_if_notable(&mut self, index: usize) {
        let Step { kind, at, mon, ref remarks, .. } = self.steps[index];

        // Such a round has no candidate whose timer would count it as failed.
        let has_ack_cycle = remarks.iter().any(|remark| matches!(remark, Remark::Peer(_, PeerStatus::AckCycle(_))));
        if has_ack_cycle && !self.has_chosen_proposal_near(at) {
            self.choose(index, Importance::Link);
            return;
        }

        if remarks.contains(&Remark::AbandonedRound) {
            let is_rival = |remark: &Remark| matches!(remark, Remark::SlowerRival(rival, _) if *rival == mon);
            if self.has_chosen(&|step| step.remarks.iter().any(is_rival)) {
                self.choose(index, Importance::Notable);
            }
            return;
        }

        match kind {
            StepKind::NoEffect(_) => self.choose(index, Importance::Link),
            // These timeouts say what became of the old leader.
            StepKind::TimedOut { timer, .. } if timer != Timer::LeaseTimeout && self.is_new(kind) => {
                self.choose(index, Importance::TurningPoint);
            }
            StepKind::TimedOutAfterJump { .. } if self.is_new(kind) => self.choose(index, Importance::Link),
            // After an election, a monitor resends a request that may already have been committed.
            StepKind::Decided(Decision::RejectRequest(_)) if self.follows_monmap_commit(index) => {}
            StepKind::Decided(Decision::MarkSiteDown(_) | Decision::MarkSiteUp) => self.choose_site_change(index),
            StepKind::Decided(Decision::IgnoreByScore | Decision::IgnoreMarkedDown) => {
                self.choose_ignored_proposal(index)
            }
            // Beside an election, forwarding is a detail.
            StepKind::Decided(Decision::ForwardRequest) if !self.steps[index].has_caption => {}
            StepKind::Decided(Decision::CommitMonmap) if self.follows_site_change(index) => {}
            StepKind::Decided(_) if self.is_new(kind) => self.choose(index, Importance::Notable),
            _ => {}
        }
    }

    /// Chooses a step that marks a site down or up, and the victory that led directly to it.
    fn choose_site_change(&mut self, index: usize) {
        let next = self.steps[index..].iter().find(|step| step.kind.is_victory() || is_monmap_commit(step));
        if next.is_some_and(|next| next.kind.is_victory()) {
            // Another victory interrupted this change, so it explains nothing.
            return;
        }

        if let Some(cause) = self.steps[index].cause
            && self.steps[cause].kind.is_victory()
            && self.steps[cause].at == self.steps[index].at
        {
            let proposal = self.steps[cause].cause;
            self.choose_if_any(proposal, Importance::Link);
            self.choose(cause, Importance::Notable);
        }
        self.choose(index, Importance::Notable);
    }

    fn choose_ignored_proposal(&mut self, index: usize) {
        let Step { kind, at, peer, .. } = self.steps[index];
        // Another monitor may answer the proposal anyway, and a count of votes already gives this reason.
        let is_redundant = self.has_chosen_near(at, &|other| match other.kind {
            StepKind::Proposed(ProposalReason::Outranks(_) | ProposalReason::Outsider) => true,
            StepKind::Waiting { .. } => Some(other.mon) == peer,
            _ => false,
        });
        if !is_redundant && self.is_new(kind) {
            self.choose(index, Importance::Aside);
        }
    }

    fn follows_monmap_commit(&self, index: usize) -> bool {
        self.steps[..index].iter().any(is_monmap_commit)
    }

    /// Returns whether a site was marked down or up before `index`, with no victory or monmap commit since.
    fn follows_site_change(&self, index: usize) -> bool {
        let decision = self.steps[..index]
            .iter()
            .rfind(|step| step.kind.is_victory() || step.remarks.contains(&Remark::NewMonmap));
        decision.is_some_and(|step| {
            matches!(step.kind, StepKind::Decided(Decision::MarkSiteDown(_) | Decision::MarkSiteUp))
        })
    }

    /// Returns the steps before `outcome` that end a round which no chosen step reports on.
    fn unlisted_round_ends(&self, outcome: usize) -> Vec<usize> {
        // A count of votes implies a failure, but every victory must be listed or counted.
        let is_implied =
            |end: &Step| !end.kind.is_victory() && self.has_chosen(&|step| round_id(step) == round_id(end));
        let is_unlisted = |end: &Step| end.ends_round() && !end.is_listed && !is_implied(end);
        (0..outcome).filter(|index| is_unlisted(&self.steps[*index])).collect()
    }

    fn shorten(&mut self, max_count: usize) {
        while self.chosen.len() > max_count {
            let least_important = self.chosen.iter().min_by_key(|(index, importance)| (*importance, Reverse(*index)));
            let Some(&(omitted, _)) = least_important else { return };
            self.steps[omitted].is_listed = false;
            self.chosen.retain(|(index, _)| *index != omitted);
        }
    }
}

const fn is_monmap_commit(step: &Step) -> bool {
    matches!(step.kind, StepKind::Decided(Decision::CommitMonmap))
}

const fn is_ack(step: &Step) -> bool {
    matches!(step.kind, StepKind::Acked { .. })
}

const fn is_wait(step: &Step) -> bool {
    matches!(step.kind, StepKind::Waiting { .. })
}

const fn is_strongest_wait(step: &Step) -> bool {
    matches!(step.kind, StepKind::Waiting { is_strongest: true, .. })
}

/// Returns whether a step can end a quorum.
fn is_disruption(step: &Step) -> bool {
    let starts_probing = step.kind.is_probe() && step.kind != StepKind::Probed(ProbeReason::Retry);
    step.kind.is_proposal() || starts_probing || step.remarks.contains(&Remark::NewMonmap)
}

/// Returns whether a step can be listed without its cause.
const fn explains_itself(kind: StepKind) -> bool {
    use ProposalReason::{NoMajority, UnexpectedVictory, WeakerWinner};
    kind.is_timeout()
        || matches!(
            kind,
            StepKind::Proposed(NoMajority | UnexpectedVictory | WeakerWinner)
                | StepKind::Probed(ProbeReason::NeverJoined | ProbeReason::MissedVictory)
                | StepKind::Decided(Decision::CommitMonmap)
        )
}

/// Returns the event that began the round that a step reports on.
fn round_id(step: &Step) -> Option<EventId> {
    step.round.as_ref().map(|round| round.proposal)
}

/// Inserts a running count before the end of each round. Only the latest count is shown, so none describes the future.
fn fold_rounds(steps: &mut Vec<Step>, ends: &[usize]) {
    let rounds_per_update = ends.len().div_ceil(MAX_FOLD_UPDATES);
    let mut victories = 0;
    let mut winners = MonSet::EMPTY;
    let mut inserted_count = 0;
    for (earlier_count, original_index) in ends.iter().enumerate() {
        let index = original_index + inserted_count;
        let end = &steps[index];
        if end.kind.is_victory() {
            victories += 1;
            winners.insert(end.mon);
        }

        let rounds = earlier_count + 1;
        // Count the interval from the end, so that the last round always gets an update.
        let later_count = ends.len() - rounds;
        if later_count.is_multiple_of(rounds_per_update) {
            let fold = Step {
                kind: StepKind::Folded { rounds, victories, winners },
                is_listed: true,
                has_caption: false,
                is_held: false,
                remarks: Vec::from_iter(rival_remark(end, winners)),
                ..end.clone()
            };
            steps.insert(index, fold);
            inserted_count += 1;
        }
    }
}

/// If the candidate of the round that `end` ends is among the `winners`, names another that a cut separates from it.
fn rival_remark(end: &Step, winners: MonSet) -> Option<Remark> {
    if !winners.contains(end.mon) {
        return None;
    }
    let round = end.round.as_ref()?;
    let cut_off = round.mons_where(&|result| matches!(result, VoteResult::Undelivered(_, Obstruction::Cut)));
    cut_off.intersection(winners).first().map(Remark::Rival)
}
