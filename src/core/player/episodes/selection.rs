//! Selects the steps that explain an episode: one caption per phase, and a short list for the whole episode.

use super::narrative::{MIN_NOTABLE_DELAY, list_steps};
use super::step::{Decision, Step, StepKind};
use crate::mon::Time;
use crate::player::phases::{Phase, PhaseKind};

pub(super) fn select_steps(observed: &[Step], phases: &[Phase]) -> Vec<Step> {
    let mut steps = observed.to_vec();
    for index in 0..phases.len() {
        let follows_probe = index > 0 && phases[index - 1].kind == PhaseKind::Probe;
        select_caption(steps_in_phase(&mut steps, phases, index), &phases[index], follows_probe);
    }

    list_steps(&mut steps);
    steps.retain(|step| step.is_listed || step.has_caption);
    for index in 0..phases.len() {
        ensure_caption(steps_in_phase(&mut steps, phases, index));
    }

    limit_moments(&mut steps);
    steps.shrink_to_fit();
    steps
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
    let is_leading = |step: &Step| Some(step.mon) == phase.candidate && step.epoch == phase.epoch;
    match phase.kind {
        PhaseKind::Detect => steps.iter().rposition(|step| matches!(step.kind, StepKind::Undetected(_))),
        // A sync belongs to this phase, and takes most of it.
        PhaseKind::Probe => first(&|step| step.kind == StepKind::Decided(Decision::Synchronize))
            .or_else(|| first(&|step| step.kind.is_probe())),
        PhaseKind::Propose if follows_probe => first(&|step| step.kind.is_proposal() && is_leading(step))
            .or_else(|| first(&|step| step.kind.is_proposal())),
        // Without a probe before it, the first proposal is the reason for the election.
        PhaseKind::Propose => first(&|step| step.kind.is_proposal()),
        PhaseKind::Vote => first(&|step| matches!(step.kind, StepKind::Acked { .. }) && is_leading(step)),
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
