//! Converts recorded steps to playback times, and drops the changes that would be too brief to see.

use std::ops::Range;

use monscope_core::mon::Time;

use crate::draw::animation::Track;
use crate::stage::lease_pulse::PULSE_DURATION;

/// The time resolution for stationary shapes: changes to monitors, labels and links are rounded to this interval.
const TICK_MS: u32 = 200;

/// How long the last frame is shown before the animation repeats.
const FINAL_PAUSE_MS: u32 = 2_500;

/// A timer's arc is omitted unless it is on screen for longer than this.
const MIN_ARC_MS: u32 = 150;

/// How far an arc may deviate from its timer so that keyframes can be dropped, as a fraction of the circle.
const ARC_TOLERANCE: f32 = 0.05;
/// How far the animation's clock may deviate from the simulated time, in milliseconds.
const CLOCK_TOLERANCE_MS: f32 = 2.0;

/// Recorded values, each with the index of its step.
pub(super) type StepSamples<T> = Vec<(usize, T)>;
/// The ranges of steps in which a shape is visible.
pub(super) type StepRanges = Vec<Range<usize>>;

/// Splits samples wherever a step has none.
pub(super) fn consecutive_runs<T>(samples: &[(usize, T)]) -> impl Iterator<Item = &[(usize, T)]> {
    samples.chunk_by(|(previous_step, _), (next_step, _)| *next_step <= previous_step + 1)
}

const fn round_to_tick(ms: u32) -> u32 {
    (ms + TICK_MS / 2) / TICK_MS * TICK_MS
}

/// The simulated time and the playback time of each step.
#[derive(Clone, Copy)]
pub(super) struct Playback<'a> {
    simulated_times: &'a [Time],
    step_times_ms: &'a [u32],
    /// The steps at which the page may pause the animation, in ascending order.
    pause_steps: &'a [usize],
    pub(crate) duration_ms: u32,
}

impl<'a> Playback<'a> {
    pub(crate) fn new(simulated_times: &'a [Time], step_times_ms: &'a [u32], pause_steps: &'a [usize]) -> Self {
        let last_step_ms = step_times_ms.last().copied().unwrap_or_default();
        Self { simulated_times, step_times_ms, pause_steps, duration_ms: last_step_ms + FINAL_PAUSE_MS }
    }

    /// Returns the playback time at which a step starts, or the end of the animation if there is no such step.
    pub(crate) fn step_ms(self, step: usize) -> u32 {
        self.step_times_ms.get(step).copied().unwrap_or(self.duration_ms)
    }

    /// Rounds a step's time to [`TICK_MS`]. This drops states that are too brief to read, which keeps the file small.
    fn rounded_step_ms(self, step: usize) -> u32 {
        let ms = self.step_ms(step);
        if ms >= self.duration_ms {
            return self.duration_ms;
        }

        // A pause must not show a change that comes after it.
        let previous_pause = self.pause_steps.iter().rfind(|pause_step| **pause_step < step);
        let earliest_ms = previous_pause.map_or(0, |pause_step| round_to_tick(self.step_ms(*pause_step)) + TICK_MS);
        round_to_tick(ms).max(earliest_ms)
    }

    /// Returns the playback time of a simulated time after the first step, interpolated between the steps around it.
    fn playback_ms(self, at: Time) -> u32 {
        let next = self.simulated_times.partition_point(|step_time| *step_time < at);
        let Some(&[from, to]) = self.simulated_times.get(next - 1..=next) else { return self.step_ms(next) };

        let from_ms = self.step_ms(next - 1);
        let step_length_ms = u64::from(self.step_ms(next) - from_ms);
        from_ms + (step_length_ms * at.since(from).as_micros() / to.since(from).as_micros()) as u32
    }

    /// Returns the playback time at which to pause, so that the stationary shapes show the run as it is at `at`.
    pub(super) fn pause_ms(self, at: Time) -> u32 {
        let Some(step) = self.simulated_times.iter().rposition(|step_time| *step_time <= at) else { return 0 };
        let exact_ms = if self.simulated_times[step] == at { self.step_ms(step) } else { self.playback_ms(at) };
        exact_ms.max(self.rounded_step_ms(step))
    }

    /// Returns the playback times of the first and the last sample. There must be at least one.
    pub(crate) fn time_range_of<T: Copy>(self, samples: &[(usize, T)]) -> Range<u32> {
        let (first_step, _) = samples[0];
        let (last_step, _) = samples[samples.len() - 1];
        self.step_ms(first_step)..self.step_ms(last_step)
    }

    /// Returns when a stationary shape is visible. Ranges that touch after rounding are merged.
    pub(crate) fn rounded_ranges(self, step_ranges: StepRanges) -> Vec<Range<u32>> {
        let mut ranges: Vec<Range<u32>> = Vec::new();
        for steps in step_ranges {
            let range = self.rounded_step_ms(steps.start)..self.rounded_step_ms(steps.end);
            if let Some(last_range) = ranges.last_mut()
                && last_range.end == range.start
            {
                last_range.end = range.end;
            } else if !range.is_empty() {
                ranges.push(range);
            }
        }
        ranges
    }

    /// Returns the `length_ms` that begin at a step, or as many of them as the animation has left.
    pub(crate) fn range_from(self, step: usize, length_ms: u32) -> Range<u32> {
        let start_ms = self.rounded_step_ms(step);
        start_ms..(start_ms + length_ms).min(self.duration_ms)
    }

    /// Returns when a lease pulse is visible.
    pub(crate) fn pulse_ranges(self, step_ranges: StepRanges) -> Vec<Range<u32>> {
        let ranges = step_ranges.into_iter().map(|steps| {
            // A pulse usually ends between two steps.
            let end_ms = self.playback_ms(self.simulated_times[steps.start] + PULSE_DURATION);
            self.step_ms(steps.start)..end_ms.min(self.step_ms(steps.end))
        });
        // Omit fast-forwarded pulses, which would flicker.
        ranges.filter(|ms| ms.end >= ms.start + TICK_MS).collect()
    }

    /// Returns the track of a timer's arc, given its remaining fractions. Returns `None` if the arc is never shown.
    pub(crate) fn countdown_track(self, fractions: &[(usize, f32)]) -> Option<Track> {
        const EMPTY_ARC: [f32; 2] = [0.0; 2];
        let mut keyframes = Vec::new();
        for armed_period in consecutive_runs(fractions) {
            let armed_ms = self.time_range_of(armed_period);
            if armed_ms.end <= armed_ms.start + MIN_ARC_MS {
                continue;
            }

            keyframes.push((armed_ms.start, EMPTY_ARC));
            // The fraction grows only when the timer restarts.
            for countdown in armed_period.chunk_by(|(_, previous), (_, next)| next <= previous) {
                keyframes.extend(self.countdown_keyframes(countdown));
            }
            keyframes.push((armed_ms.end, EMPTY_ARC));
        }

        if keyframes.is_empty() { None } else { Some(Track::new(keyframes, ARC_TOLERANCE)) }
    }

    fn countdown_keyframes(self, countdown: &[(usize, f32)]) -> impl Iterator<Item = (u32, [f32; 2])> {
        // Freeze the arc during any countdown that restarts quickly, because animating it would cause flicker.
        let countdown_ms = self.time_range_of(countdown);
        let is_brief = countdown_ms.end < countdown_ms.start + 2 * TICK_MS;
        let (_, first_fraction) = countdown[0];

        countdown.iter().map(move |&(step, fraction)| {
            let shown_fraction = if is_brief { first_fraction } else { fraction };
            (self.step_ms(step), [shown_fraction, 0.0])
        })
    }

    /// Returns a track that stays at `position` during `steps`.
    pub(crate) fn fixed_track(self, steps: Range<usize>, position: [f32; 2]) -> Track {
        Track(vec![(self.step_ms(steps.start), position), (self.step_ms(steps.end), position)])
    }

    /// Returns the track that maps playback time to simulated time, both in milliseconds.
    pub(crate) fn clock_track(self) -> Track {
        let keyframe = |(step, at): (usize, &Time)| (self.step_ms(step), [at.as_micros() as f32 / 1_000.0, 0.0]);
        Track::new(self.simulated_times.iter().enumerate().map(keyframe).collect(), CLOCK_TOLERANCE_MS)
    }
}
