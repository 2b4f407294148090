//! Chooses the captions that continuous playback leaves enough time to read.

use super::step::{Step, StepKind};
use crate::mon::{Span, Time};
use crate::player::phases::Phase;
use crate::player::phases::clock::{mul_div, screen_time_us};

/// The least screen time of a caption. It has a margin for the frame that shows the change.
const MIN_SCREEN_US: u64 = 1_100_000;

/// Converts between simulated time and screen time.
struct ScreenClock<'a> {
    phases: &'a [Phase],
    /// The simulated time and the screen time at the start of each phase, and at the end of the episode.
    boundaries: Vec<(Time, u64)>,
}

impl<'a> ScreenClock<'a> {
    fn new(phases: &'a [Phase], end: Time) -> Self {
        let (mut boundaries, mut screen_us) = (Vec::new(), 0);
        for (index, phase) in phases.iter().enumerate() {
            boundaries.push((phase.start, screen_us));
            // The pace of a phase that outlasts the episode is unknown, so no caption can rely on it.
            screen_us += phase.end.map_or(0, |end| screen_time_us(phases, index).unwrap_or(end.since(phase.start).0));
        }
        boundaries.push((end, screen_us));
        Self { phases, boundaries }
    }

    /// Takes an event too, because several phases can begin at one instant.
    fn position_us(&self, event: u32, at: Time) -> u64 {
        let index = self.phases.partition_point(|phase| phase.first_event <= event).saturating_sub(1);
        let [(start, start_us), (end, end_us), ..] = self.boundaries[index..] else { return 0 };
        start_us + mul_div(at.since(start).0, end_us - start_us, end.since(start).0)
    }

    fn time(&self, position_us: u64) -> Time {
        let index = self.boundaries.partition_point(|(_, start_us)| *start_us <= position_us) - 1;
        let [(start, start_us), (end, end_us), ..] = self.boundaries[index..] else { return self.boundaries[index].0 };
        start + Span(mul_div(position_us - start_us, end.since(start).0, end_us - start_us))
    }
}

/// Sets `playback_start`. A caption about an event stays true, so it can delay the next one. A caption about a state
/// must end with that state, and a victory must appear together with the new leader.
pub(super) fn schedule_captions(steps: &mut [Step], phases: &[Phase], start: (u32, Time), end: (u32, Time)) {
    let clock = ScreenClock::new(phases, end.1);
    let (start_us, end_us) = (clock.position_us(start.0, start.1), clock.position_us(end.0, end.1));
    let mut captions: Vec<(u64, &mut Step)> = Vec::new();
    let is_replaceable = |(position_us, step): &mut (u64, &mut Step), next_us: u64| {
        step.kind.is_state() && (step.kind == StepKind::Recovering || *position_us + MIN_SCREEN_US > next_us)
    };
    for step in steps.iter_mut().filter(|step| step.has_caption) {
        let position_us = clock.position_us(step.event.get(), step.at);
        captions.pop_if(|last| is_replaceable(last, position_us));
        captions.push((position_us, step));
    }
    captions.pop_if(|last| is_replaceable(last, end_us));

    let (mut free_us, mut previous) = (start_us + MIN_SCREEN_US, None::<StepKind>);
    for index in 0..captions.len() {
        let (position_us, kind) = (captions[index].0, captions[index].1.kind);
        // The first caption names the action, unless a step replaces it at once.
        let from_us = if previous.is_none() && position_us <= start_us { start_us } else { position_us.max(free_us) };
        let later = &captions[index + 1..];
        let next_us = later.first().map_or(end_us, |(position_us, _)| *position_us);
        let victory = later.iter().find(|(_, step)| step.kind.is_victory());
        let deadline_us =
            if kind.is_state() { next_us } else { victory.map_or(end_us, |(position_us, _)| *position_us) };
        let is_repetition = (kind.is_probe() || kind.is_proposal()) && previous.is_some_and(|it| it.resembles(kind));
        let is_overtaken = next_us < from_us + MIN_SCREEN_US / 2 && !previous.is_some_and(StepKind::is_state);
        if from_us + MIN_SCREEN_US <= deadline_us && !is_repetition && !is_overtaken {
            captions[index].1.playback_start = Some(clock.time(from_us));
            (free_us, previous) = (from_us + MIN_SCREEN_US, Some(kind));
        }
    }
}
