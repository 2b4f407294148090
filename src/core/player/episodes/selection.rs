//! Selects the steps that explain an episode: one caption per phase, and a short list for the whole episode.

use std::mem::discriminant;

use super::step::{Contest, Decision, ProbeReason, ProposalReason, Step, StepKind};
use crate::mon::Span;
use crate::player::phases::{Phase, PhaseKind};

const MAX_LISTED_STEPS: usize = 7;
/// The shortest time until a fault is detected that the list mentions.
const MIN_NOTABLE_DELAY: Span = Span::from_ms(500);

/// How much a step adds to the explanation. The least important steps are omitted first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    /// Similar to an earlier step, or part of a round that did not decide the outcome.
    Repetitive,
    Routine,
    /// Shows how the last round was decided.
    Deciding,
    /// Shows why the episode took an unusual course.
    Unusual,
    /// A decision outside the election itself.
    Notable,
    /// The first reaction, or the last victory.
    Essential,
}

pub(super) fn select_steps(mut observed: &[Step], phases: &[Phase]) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for (index, phase) in phases.iter().enumerate() {
        let end_event = phases.get(index + 1).map_or(u32::MAX, |next| next.first_event);
        let in_phase;
        (in_phase, observed) = observed.split_at(observed.partition_point(|step| step.event.get() < end_event));
        let follows_probe = index > 0 && phases[index - 1].kind == PhaseKind::Probe;
        select_in_phase(in_phase, phase, follows_probe, &mut steps);
    }
    unlist_repeated_votes(&mut steps);
    shorten_list(&mut steps);
    steps.retain(|step| step.is_listed || step.has_caption);
    // Keep each moment before the next listed step, so that pausing there shows this step as the latest.
    let mut next_at = None;
    for step in steps.iter_mut().rev().filter(|step| step.is_listed) {
        if let Some(next_at) = next_at.replace(step.at).filter(|at| *at <= step.moment) {
            step.moment = step.at + Span(next_at.since(step.at).0 * 9 / 10);
        }
    }
    steps.shrink_to_fit();
    steps
}

fn select_in_phase(observed: &[Step], phase: &Phase, follows_probe: bool, steps: &mut Vec<Step>) {
    let first = |matches: &dyn Fn(&Step) -> bool| observed.iter().position(matches);
    let last = |matches: &dyn Fn(&Step) -> bool| observed.iter().rposition(matches);
    let is_leading = |step: &Step| (Some(step.mon), step.epoch) == (phase.candidate, phase.epoch);
    let is_proposal = |step: &Step| matches!(step.kind, StepKind::Proposed(_));
    let is_vote = |step: &Step| matches!(step.kind, StepKind::Acked { .. }) && is_leading(step);
    let is_probe = |step: &Step| {
        matches!(step.kind, StepKind::TimedOut { .. } | StepKind::TimedOutAfterJump { .. } | StepKind::Probed(_))
    };
    let (caption, listed) = match phase.kind {
        PhaseKind::Detect => (last(&|step| step.kind == StepKind::Undetected), None),
        PhaseKind::Probe => {
            // A sync belongs to this phase, and takes most of it.
            let sync = first(&|step| step.kind == StepKind::Decided(Decision::Synchronize));
            (sync.or_else(|| first(&is_probe)), first(&is_probe))
        }
        PhaseKind::Propose => {
            let leading = first(&|step| is_proposal(step) && is_leading(step));
            // Without a probe before it, the first proposal is the reason for the election.
            (leading.filter(|_| follows_probe).or_else(|| first(&is_proposal)), leading)
        }
        PhaseKind::Vote => (first(&is_vote), last(&is_vote)),
        PhaseKind::Wait => (first(&is_wait), first(&|step| is_probe(step) || is_proposal(step))),
        PhaseKind::Victory => (first(&|step| matches!(step.kind, StepKind::Won { .. })), None),
        PhaseKind::Recover => (first(&|step| step.kind == StepKind::Recovering), None),
        PhaseKind::Commit => (first(&|step| step.kind == StepKind::Committing), None),
        PhaseKind::Quorum | PhaseKind::Blocked => (None, first(&is_probe)),
    };
    let mut has_caption = caption.is_some();
    for (index, step) in observed.iter().enumerate() {
        let is_new = || !steps.iter().any(|earlier| earlier.kind == step.kind);
        let is_listed = match step.kind {
            StepKind::Won { .. } | StepKind::NoEffect(_) => true,
            StepKind::TimedOut { .. } | StepKind::TimedOutAfterJump { .. } if is_new() => true,
            // After an election, a monitor resends a request that may already have been committed.
            StepKind::Decided(Decision::RejectRequest)
                if steps.iter().any(|it| it.kind == StepKind::Decided(Decision::CommitMonmap)) =>
            {
                false
            }
            StepKind::Proposed(ProposalReason::Exit | ProposalReason::Enter) => true,
            StepKind::Decided(_) | StepKind::Probed(ProbeReason::Started | ProbeReason::Synchronized) => is_new(),
            StepKind::Probed(ProbeReason::Retry) => false,
            StepKind::Recovering | StepKind::Committing | StepKind::AwaitingVictory { .. } => false,
            StepKind::Acked { .. } => listed == Some(index),
            StepKind::Undetected if phase.end.is_some_and(|end| end.since(step.at) < MIN_NOTABLE_DELAY) => false,
            StepKind::FoundTooFew { .. }
            | StepKind::TooFewVotes { .. }
            | StepKind::Proposed(ProposalReason::NoVictory | ProposalReason::NoMajority)
                if !is_new() =>
            {
                false
            }
            _ => [caption, listed].contains(&Some(index)),
        };
        if is_listed || caption == Some(index) {
            let mon = phase.timeout.filter(|_| step.kind == StepKind::Undetected).map_or(step.mon, |(mon, _)| mon);
            steps.push(Step { mon, is_listed, has_caption: caption == Some(index) || !has_caption, ..*step });
            has_caption = true;
        }
    }
}

const fn is_wait(step: &Step) -> bool {
    use StepKind::{AwaitingVictory, AwaitingVotes, FoundTooFew, TooFewVotes};
    matches!(step.kind, AwaitingVictory { .. } | AwaitingVotes { .. } | FoundTooFew { .. } | TooFewVotes { .. })
}

/// Of the rounds that have the same votes and no victory between them, lists only the last.
fn unlist_repeated_votes(steps: &mut [Step]) {
    let mut later_votes = Vec::new();
    for step in steps.iter_mut().rev().filter(|step| step.is_listed) {
        match step.kind {
            StepKind::Won { .. } => later_votes.clear(),
            _ if later_votes.contains(&(step.mon, step.kind)) => step.is_listed = false,
            StepKind::Acked { .. } | StepKind::AwaitingVotes { .. } => later_votes.push((step.mon, step.kind)),
            _ => {}
        }
    }
}

fn shorten_list(steps: &mut [Step]) {
    let listed: Vec<Step> = steps.iter().filter(|step| step.is_listed).copied().collect();
    let mut kept: Vec<(Importance, usize)> =
        (0..listed.len()).map(|index| (importance(&listed, index), index)).collect();
    kept.sort_by_cached_key(|(importance, _)| *importance as u64);
    let kept = &kept[kept.len().saturating_sub(MAX_LISTED_STEPS)..];
    for (index, step) in steps.iter_mut().filter(|step| step.is_listed).enumerate() {
        step.is_listed = kept.iter().any(|(_, kept_index)| *kept_index == index);
    }
}

fn importance(steps: &[Step], index: usize) -> Importance {
    use ProposalReason::{BetterCandidate, FoundMajority, FoundQuorum, LowerRank, Unknown};
    let (earlier, kind) = (&steps[..index], steps[index].kind);
    // In a storm, the round after the last victory only starts over, so the one before it counts as the last.
    let last_victory = steps.iter().rposition(|step| matches!(step.kind, StepKind::Won { .. }));
    let later = steps.get(index + 1..=last_victory.unwrap_or(steps.len() - 1));
    let is_last_of_kind =
        later.is_some_and(|later| !later.iter().any(|step| discriminant(&step.kind) == discriminant(&kind)));
    let is_double_victory = |step: &Step| {
        matches!(step.kind, StepKind::Won { contest: Contest::Rival(_), .. }) && step.epoch == steps[index].epoch + 1
    };
    match kind {
        StepKind::Undetected | StepKind::NoEffect(_) => Importance::Routine,
        _ if earlier.iter().all(|step| matches!(step.kind, StepKind::Undetected | StepKind::NoEffect(_))) => {
            Importance::Essential
        }
        StepKind::Won { .. } if is_last_of_kind => Importance::Essential,
        StepKind::Decided(Decision::IgnoreByScore) => Importance::Routine,
        StepKind::Decided(_) => Importance::Notable,
        StepKind::Acked { is_ignored, .. } if is_ignored || steps.iter().any(is_double_victory) => Importance::Unusual,
        StepKind::Acked { .. } | StepKind::AwaitingVotes { .. } if is_last_of_kind => Importance::Deciding,
        StepKind::TooFewVotes { .. } | StepKind::FoundTooFew { .. } if is_last_of_kind => Importance::Deciding,
        StepKind::Proposed(FoundMajority | FoundQuorum | LowerRank | BetterCandidate | Unknown) => {
            if is_last_of_kind {
                Importance::Routine
            } else {
                Importance::Repetitive
            }
        }
        _ if earlier.iter().any(|step| step.kind == kind) => Importance::Repetitive,
        StepKind::Won { contest: Contest::Outdated(_), .. } | StepKind::Probed(_) => Importance::Deciding,
        StepKind::Won { .. }
        | StepKind::TimedOut { .. }
        | StepKind::TimedOutAfterJump { .. }
        | StepKind::Proposed(_) => Importance::Unusual,
        _ => Importance::Repetitive,
    }
}
