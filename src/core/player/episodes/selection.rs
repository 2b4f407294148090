//! Selects the steps that explain an episode: the captions, and a short list for the whole episode.

use super::narrative::{MIN_NOTABLE_DELAY, list_steps};
use super::step::{Decision, ProposalReason, Step, StepKind};
use crate::mon::{Span, Time};
use crate::player::phases::{Phase, PhaseKind};

/// The number of steps that playback holds in one episode. Further rounds are a storm, which would play too long.
const MAX_HELD_STEPS: usize = 10;
/// Playback slows down simulated time, so it cannot hold a step whose phase ends in the same instant.
const MIN_HELD_SPAN: Span = Span(1);

pub(super) fn select_steps(observed: &[Step], phases: &[Phase]) -> Vec<Step> {
    let mut steps = observed.to_vec();
    for index in 0..phases.len() {
        let follows_probe = index > 0 && phases[index - 1].kind == PhaseKind::Probe;
        select_caption(steps_in_phase(&mut steps, phases, index), &phases[index], follows_probe);
    }

    caption_forwarding(&mut steps);

    list_steps(&mut steps);
    hold_steps(&mut steps, phases);
    steps.retain(|step| step.is_listed || step.has_caption || step.is_held);
    for index in 0..phases.len() {
        ensure_caption(steps_in_phase(&mut steps, phases, index));
    }

    limit_moments(&mut steps);
    steps.shrink_to_fit();
    steps
}

/// Gives a caption to the peon that forwards a request, if the leader's commit is the next step.
fn caption_forwarding(steps: &mut [Step]) {
    let is_forwarded_commit = |[step, next]: &[Step; 2]| {
        step.kind == StepKind::Decided(Decision::ForwardRequest) && next.kind == StepKind::Committing
    };
    if let Some(index) = steps.array_windows().position(is_forwarded_commit) {
        steps[index].has_caption = true;
    }
}

/// Holds the steps that start a round or explain a delay.
fn hold_steps(steps: &mut [Step], phases: &[Phase]) {
    let mut held_count = 0;
    let mut highest_epoch = 0;
    for (index, phase) in phases.iter().enumerate().filter(|(_, phase)| !phase.kind.is_steady()) {
        // A monitor that was left out starts its round in an old epoch.
        if phase.kind == PhaseKind::Propose {
            highest_epoch = 0;
        }

        let mut later_steps = steps_in_phase(steps, phases, index);
        while let Some(step) = later_steps.split_off_first_mut() {
            let is_notable = starts_round(step, phase, highest_epoch) || explains_delay(step, phase);
            if step.kind.is_proposal() {
                highest_epoch = highest_epoch.max(step.epoch);
            }
            if !is_notable || !has_time_after(step, phase, MIN_HELD_SPAN) || is_repeated(step, later_steps) {
                continue;
            }

            step.is_held = true;
            // After a probe, several monitors propose in one epoch, and the leading one already has the caption.
            step.has_caption |= step.kind.is_turning_point() || step.epoch != phase.epoch;
            held_count += 1;
            if held_count == MAX_HELD_STEPS {
                return;
            }
        }
    }
}

/// Returns whether a step is the first proposal in its epoch, or the one with which the leading candidate takes over.
fn starts_round(step: &Step, phase: &Phase, highest_epoch: u32) -> bool {
    let StepKind::Proposed(reason) = step.kind else { return false };
    step.epoch > highest_epoch || (matches!(reason, ProposalReason::Outranks(_)) && is_leading(step, phase))
}

/// Returns whether the next proposal repeats this one. A heal can release many proposals with the same answer.
fn is_repeated(step: &Step, later_steps: &[Step]) -> bool {
    let next = later_steps.iter().find(|later| later.kind.is_proposal());
    next.is_some_and(|next| next.mon == step.mon && next.kind == step.kind && next.epoch > step.epoch)
}

/// Returns whether a step is the caption of a Wait, or of the acks to a monitor that has exited, which cause one.
fn explains_delay(step: &Step, phase: &Phase) -> bool {
    let is_wait = phase.kind == PhaseKind::Wait && has_time_after(step, phase, MIN_NOTABLE_DELAY);
    let is_in_vain = matches!(step.kind, StepKind::Acked { is_ignored: true, .. });
    step.has_caption && (is_wait || is_in_vain)
}

/// Returns whether a phase lasts for at least `span` after its step.
fn has_time_after(step: &Step, phase: &Phase, span: Span) -> bool {
    phase.end.is_some_and(|end| end.since(step.at) >= span)
}

fn is_leading(step: &Step, phase: &Phase) -> bool {
    Some(step.mon) == phase.candidate && step.epoch == phase.epoch
}

/// Gives the caption to the first step of a phase, if none has it.
fn ensure_caption(steps: &mut [Step]) {
    if steps.iter().any(|step| step.has_caption) {
        return;
    }
    if let Some(step) = steps.iter_mut().find(|step| !step.kind.is_fold()) {
        step.has_caption = true;
    }
}

/// Keeps each moment before the next listed step, so that pausing there shows this step as the latest.
fn limit_moments(steps: &mut [Step]) {
    let mut next_at: Option<Time> = None;
    for step in steps.iter_mut().rev().filter(|step| step.is_listed) {
        if let Some(next_at) = next_at
            && next_at <= step.moment
        {
            step.moment = step.at + next_at.since(step.at) * 9 / 10;
        }
        next_at = Some(step.at);
    }
}

fn steps_in_phase<'a>(steps: &'a mut [Step], phases: &[Phase], index: usize) -> &'a mut [Step] {
    let start_of = |index: usize| match phases.get(index) {
        Some(phase) => steps.partition_point(|step| step.event.get() < phase.first_event),
        None => steps.len(),
    };
    let range = start_of(index)..start_of(index + 1);
    &mut steps[range]
}

fn select_caption(steps: &mut [Step], phase: &Phase, follows_probe: bool) {
    let Some(index) = find_caption(steps, phase, follows_probe) else { return };
    let step = &mut steps[index];
    step.has_caption = true;
    // Only the phase knows how long a fault went undetected.
    step.is_listed =
        phase.kind == PhaseKind::Detect && phase.end.is_none_or(|end| end.since(step.at) >= MIN_NOTABLE_DELAY);
}

/// Returns the index of the step that best describes a phase.
fn find_caption(steps: &[Step], phase: &Phase, follows_probe: bool) -> Option<usize> {
    let first = |matches: &dyn Fn(&Step) -> bool| steps.iter().position(matches);
    match phase.kind {
        PhaseKind::Detect => steps.iter().rposition(|step| matches!(step.kind, StepKind::Undetected(_))),
        // A sync belongs to this phase, and takes most of it.
        PhaseKind::Probe => first(&|step| step.kind == StepKind::Decided(Decision::Synchronize))
            .or_else(|| first(&|step| step.kind.is_probe())),
        PhaseKind::Propose if follows_probe => first(&|step| step.kind.is_proposal() && is_leading(step, phase))
            .or_else(|| first(&|step| step.kind.is_proposal())),
        // Without a probe before it, the first proposal is the reason for the election.
        PhaseKind::Propose => first(&|step| step.kind.is_proposal()),
        PhaseKind::Vote => first(&|step| matches!(step.kind, StepKind::Acked { .. }) && is_leading(step, phase)),
        PhaseKind::Wait => first(&|step| {
            use StepKind::{AwaitingVictory, FoundTooFew, Waiting};
            matches!(step.kind, AwaitingVictory { .. } | FoundTooFew { .. } | Waiting { is_strongest: true, .. })
        }),
        PhaseKind::Victory => first(&|step| step.kind.is_victory()),
        PhaseKind::Recover => first(&|step| step.kind == StepKind::Recovering),
        PhaseKind::Commit => first(&|step| step.kind == StepKind::Committing),
        PhaseKind::Quorum | PhaseKind::Blocked => None,
    }
}
