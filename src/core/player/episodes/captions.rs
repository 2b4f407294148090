//! Chooses the captions that continuous playback leaves enough time to read.
//!
//! It omits Recover, repeated proposals and timeouts, and any caption that would be replaced too soon, but never that
//! of a held step. Figures, images and a paused page show the caption of every phase.

use super::step::{Step, StepKind};
use crate::mon::{Span, Time};
use crate::player::phases::Phase;
use crate::player::phases::clock::{mul_div, paced_periods};

/// The least screen time of a caption. It has a margin for the frame that shows the change.
const MIN_SCREEN_US: u64 = 1_100_000;

/// Converts between simulated time and screen time.
struct ScreenClock {
    /// Each change of pace, and the end of the episode.
    boundaries: Vec<Boundary>,
}

/// One instant, in simulated time and in screen time.
#[derive(Clone, Copy)]
struct Boundary {
    event: u32,
    at: Time,
    screen_us: u64,
}

impl ScreenClock {
    fn new(phases: &[Phase], steps: &[Step], end: Time) -> Self {
        let mut boundaries = Vec::new();
        let mut screen_us = 0;
        for (index, phase) in phases.iter().enumerate() {
            let periods = paced_periods(phases, index, steps);
            if periods.is_empty() {
                boundaries.push(Boundary { event: phase.first_event, at: phase.start, screen_us });
                // The pace of a phase that outlasts the episode is unknown, so no caption can rely on it.
                screen_us += phase.end.map_or(0, |end| end.since(phase.start).as_micros());
            }
            for period in periods {
                boundaries.push(Boundary { event: period.first_event, at: period.start, screen_us });
                screen_us += period.screen_us;
            }
        }
        boundaries.push(Boundary { event: u32::MAX, at: end, screen_us });
        Self { boundaries }
    }

    /// Takes an event too, because several phases can begin at one instant.
    fn position_us(&self, event: u32, at: Time) -> u64 {
        let index = self.boundaries.partition_point(|boundary| boundary.event <= event).saturating_sub(1);
        let [start, end, ..] = self.boundaries[index..] else { return 0 };

        let elapsed_us = at.since(start.at).as_micros();
        let duration_us = end.at.since(start.at).as_micros();
        start.screen_us + mul_div(elapsed_us, end.screen_us - start.screen_us, duration_us)
    }

    fn time(&self, position_us: u64) -> Time {
        let index = self.boundaries.partition_point(|boundary| boundary.screen_us <= position_us) - 1;
        let [start, end, ..] = self.boundaries[index..] else { return self.boundaries[index].at };

        let duration_us = end.at.since(start.at).as_micros();
        start.at + Span(mul_div(position_us - start.screen_us, duration_us, end.screen_us - start.screen_us))
    }
}

struct Caption<'a> {
    step: &'a mut Step,
    /// The screen time at which the step happens.
    position_us: u64,
}

impl Caption<'_> {
    /// Returns whether the caption is dropped if the next one comes at `next_us`. That happens to a state that is too
    /// brief to read, and to a Paxos recovery of any length.
    fn is_replaced_at(&self, next_us: u64) -> bool {
        let is_brief = self.position_us + MIN_SCREEN_US > next_us;
        !self.step.is_held && self.step.kind.is_state() && (self.step.kind == StepKind::Recovering || is_brief)
    }
}

/// Sets `playback_start`. A caption about an event stays true, so it can delay the next one. A caption about a state
/// must end with that state, and neither a victory nor a held step may be delayed.
pub(super) fn schedule_captions(
    steps: &mut [Step],
    phases: &[Phase],
    (start_event, start): (u32, Time),
    (end_event, end): (u32, Time),
) {
    let clock = ScreenClock::new(phases, steps, end);
    let start_us = clock.position_us(start_event, start);
    let end_us = clock.position_us(end_event, end);
    let mut captions = collect_captions(steps, &clock, end_us);

    // The screen time from which the caption on screen may be replaced.
    let mut free_us = start_us + MIN_SCREEN_US;
    let mut previous: Option<StepKind> = None;
    for index in 0..captions.len() {
        let position_us = captions[index].position_us;
        let kind = captions[index].step.kind;
        // The first caption names the action, unless a step replaces it at once.
        let from_us = if previous.is_none() && position_us <= start_us { start_us } else { position_us.max(free_us) };

        let later = &captions[index + 1..];
        let next_us = later.first().map_or(end_us, |next| next.position_us);
        let deadline_us = if kind.is_state() { next_us } else { first_fixed_us(later).unwrap_or(end_us) };
        let has_time_to_read = from_us + MIN_SCREEN_US <= deadline_us;

        let is_repetition = (kind.is_probe() || kind.is_proposal()) && previous.is_some_and(|it| it.resembles(kind));
        // Skip a caption that the next would follow almost at once, unless it replaces a state that has ended.
        let is_overtaken = next_us < from_us + MIN_SCREEN_US / 2 && !previous.is_some_and(StepKind::is_state);
        if captions[index].step.is_held || (has_time_to_read && !is_repetition && !is_overtaken) {
            captions[index].step.playback_start = Some(clock.time(from_us));
            free_us = from_us + MIN_SCREEN_US;
            previous = Some(kind);
        }
    }
}

/// Returns the position of the first caption that must appear together with its step.
fn first_fixed_us(captions: &[Caption]) -> Option<u64> {
    let fixed = captions.iter().find(|caption| caption.step.is_held || caption.step.kind.is_victory())?;
    Some(fixed.position_us)
}

/// Returns the captions of `steps`, without those that the next one replaces.
fn collect_captions<'a>(steps: &'a mut [Step], clock: &ScreenClock, end_us: u64) -> Vec<Caption<'a>> {
    let mut captions: Vec<Caption> = Vec::new();
    for step in steps.iter_mut().filter(|step| step.has_caption || step.is_held) {
        let position_us = clock.position_us(step.event.get(), step.at);
        captions.pop_if(|last| last.is_replaced_at(position_us));
        captions.push(Caption { step, position_us });
    }
    captions.pop_if(|last| last.is_replaced_at(end_us));
    captions
}
