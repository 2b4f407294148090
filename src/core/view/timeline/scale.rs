//! Converts between simulated time, in microseconds, and timeline positions, in 256ths of a pixel.
//!
//! The compressed (*squeezed*) scale expands the *stretches* in which messages are in flight. Idle time between them is
//! *folded* to a width that grows logarithmically. Folds during an outage are wider, so that the wait is visible. The
//! real-time scale is linear.

use super::phase_axis::PhaseAxis;
use crate::mon::{Span, Time};

/// The number of subpixel units in a pixel.
pub const SUB: i64 = 256;

/// The width of the typical message latency at zoom 1, in pixels.
const PX_PER_FLIGHT: u64 = 36;

/// The width of a second on the real-time scale at zoom 1, in pixels.
const PX_PER_SECOND: u64 = 36;

/// The minimum width of a fold, in pixels.
const MIN_FOLD_PX: u64 = 30;
/// The width that a fold gains each time its duration doubles beyond a second, in pixels.
const FOLD_PX_PER_DOUBLING: u64 = 11;

/// The width of a second of a wait at zoom 1, in pixels. It applies up to `MAX_LINEAR_WAIT`.
const WAIT_PX_PER_SECOND: u64 = 40;
const MAX_LINEAR_WAIT: Span = Span::from_secs(10);

/// A period of activity that the compressed scale expands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: Time,
    pub to: Time,
    /// The total duration of all earlier stretches.
    expanded_before: Span,
    /// The total width of all earlier folds at zoom 1, in 256ths of a pixel.
    fold_width_before: u64,
}

/// The division of a run into expanded stretches and folded idle time.
#[derive(Clone, Debug, Default)]
pub struct Folding {
    typical_latency: Span,
    max_latency: Span,
    stretches: Vec<Stretch>,
    /// The times at which map updates became possible (`true`) or blocked (`false`).
    writable: Vec<(Time, bool)>,
}

impl Folding {
    /// Creates an empty folding for a network with the given message latencies.
    pub fn new(typical_latency: Span, max_latency: Span) -> Self {
        Self { typical_latency: Span(typical_latency.0.clamp(500, 2_000_000)), max_latency, ..Self::default() }
    }

    /// Returns an empty folding with the same latencies.
    pub(super) fn cleared(&self) -> Self {
        Self { stretches: Vec::new(), writable: Vec::new(), ..*self }
    }

    pub const fn usual(&self) -> Span {
        self.typical_latency
    }

    /// Returns the flight time above which a message is considered held by a cut or a pause.
    pub const fn held(&self) -> Span {
        Span(self.max_latency.0 * 3 + 20_000)
    }

    pub fn stretches(&self) -> &[Stretch] {
        &self.stretches
    }

    pub(super) fn writable(&self) -> &[(Time, bool)] {
        &self.writable
    }

    /// Replaces the outage boundaries, and returns whether any existing stretch moved.
    pub(super) fn set_writable(&mut self, writable: Vec<(Time, bool)>) -> bool {
        let pairs = self.writable.iter().zip(&writable);
        let common_len = pairs.take_while(|(old, new)| old == new).count();
        let changed_at = [&self.writable, &writable].map(|list| list.get(common_len).map(|(at, _)| *at));
        self.writable = writable;
        let Some(changed_at) = changed_at.into_iter().flatten().min() else {
            return false;
        };
        // Whether a fold is a wait depends only on its start, so earlier folds are unaffected.
        let first_index = self.stretches.partition_point(|stretch| stretch.to < changed_at) + 1;
        let old_last = self.stretches.last().copied();
        self.update_offsets(first_index.min(self.stretches.len()));
        self.stretches.last().copied() != old_last
    }

    /// Whether a fold that starts at `from` is a wait during an outage.
    fn is_wait(&self, from: Time) -> bool {
        let next_index = self.writable.partition_point(|(at, _)| *at <= from);
        next_index > 0 && !self.writable[next_index - 1].1
    }

    /// Returns a fold's width at zoom 1, in 256ths of a pixel.
    fn fold_width(&self, from: Time, to: Time) -> u64 {
        let duration = to.since(from);
        let idle_width = idle_fold_width(duration);
        if !self.is_wait(from) {
            return idle_width;
        }
        let linear_part = duration.min(MAX_LINEAR_WAIT);
        (WAIT_PX_PER_SECOND * 256 * linear_part.0 / 1_000_000 + idle_width - idle_fold_width(linear_part))
            .max(idle_width)
    }

    /// Expands the scale from `from` to `to`, merging nearby stretches. Returns whether existing content moved.
    pub(super) fn expand(&mut self, from: Time, to: Time) -> bool {
        let pad = Span(self.typical_latency.0 / 3);
        let merge_gap = Span(self.typical_latency.0 * 5);
        let (mut from, mut to) = (Time(from.0.saturating_sub(pad.0)), to + pad);
        // Fast path: the period nearly always extends the last stretch.
        if let Some(last) = self.stretches.last_mut()
            && last.from <= from
            && from <= last.to + merge_gap
        {
            last.to = last.to.max(to);
            return false;
        }
        let first_index = self.stretches.partition_point(|stretch| stretch.to + merge_gap < from);
        let end_index = self.stretches.partition_point(|stretch| stretch.from <= to + merge_gap);
        for neighbor in &self.stretches[first_index..end_index] {
            if neighbor.from <= from && to <= neighbor.to {
                return false;
            }
            (from, to) = (from.min(neighbor.from), to.max(neighbor.to));
        }
        let has_moved = first_index < self.stretches.len();
        self.stretches.drain(first_index..end_index);
        let merged = Stretch { from, to, expanded_before: Span::ZERO, fold_width_before: 0 };
        self.stretches.insert(first_index, merged);
        self.update_offsets(first_index);
        has_moved
    }

    /// Recomputes the cumulative offsets of the stretches from index `first` on.
    fn update_offsets(&mut self, first: usize) {
        let previous = first.checked_sub(1).map(|index| self.stretches[index]);
        let (mut expanded, mut fold_width, mut previous_end) = previous
            .map_or((Span::ZERO, 0, Time::ZERO), |stretch| {
                (stretch.expanded_before + stretch.to.since(stretch.from), stretch.fold_width_before, stretch.to)
            });
        for index in first..self.stretches.len() {
            let Stretch { from, to, .. } = self.stretches[index];
            if from > previous_end {
                fold_width += self.fold_width(previous_end, from);
            }
            let stretch = &mut self.stretches[index];
            (stretch.expanded_before, stretch.fold_width_before) = (expanded, fold_width);
            (expanded, previous_end) = (expanded + to.since(from), to);
        }
    }
}

/// Returns the width of a fold of idle time at zoom 1, in 256ths of a pixel.
fn idle_fold_width(duration: Span) -> u64 {
    // Approximate log2(1 + seconds) in 256ths, interpolating linearly between powers of two.
    let value = 1_000_000 + duration.0;
    let mut unit = 1_000_000_u64;
    let mut log2_fixed = 0;
    while value >= 2 * unit {
        unit *= 2;
        log2_fixed += 256;
    }
    log2_fixed += (value - unit) * 256 / unit;
    MIN_FOLD_PX * 256 + FOLD_PX_PER_DOUBLING * log2_fixed
}

#[derive(Clone, Copy, Debug)]
pub struct Scale<'a> {
    folding: &'a Folding,
    stretches: &'a [Stretch],
    is_compressed: bool,
    /// The width of `unit_us` microseconds of expanded time, in 256ths of a pixel.
    unit_width: u64,
    unit_us: u64,
    /// The width of folds relative to zoom 1, in millionths.
    fold_zoom: u64,
    /// The end of the known part of the run.
    end: Time,
    /// The phase axis, which replaces the time-based scale if it is set.
    pub(super) phases: Option<PhaseAxis<'a>>,
}

/// Zoom 1, the natural size. Zoom factors are in millionths.
pub const ZOOM_ONE: u64 = 1_000_000;
pub const ZOOM_MIN: u64 = 50;
pub const ZOOM_MAX: u64 = 64 * ZOOM_ONE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub from: Time,
    pub to: Time,
    pub folded: bool,
    /// Whether this fold is a wait during an outage, which is drawn wide enough for ticks.
    pub waits: bool,
}

impl Part {
    /// Whether the axis shows only this part's duration, without ticks.
    pub const fn is_skipped(&self) -> bool {
        self.folded && !self.waits
    }
}

impl<'a> Scale<'a> {
    /// Creates a scale for the run up to `end`. `zoom` is in millionths.
    pub fn new(folding: &'a Folding, is_compressed: bool, zoom: u64, end: Time) -> Self {
        let second_width = if is_compressed {
            PX_PER_FLIGHT * 256 * 1_000_000 / folding.typical_latency.0.max(1)
        } else {
            PX_PER_SECOND * 256
        };
        Self::with_second_width(folding, is_compressed, second_width, zoom, end)
    }

    /// Creates a scale on which a second of expanded time is `second_width` subpixels wide at zoom 1.
    fn with_second_width(folding: &'a Folding, is_compressed: bool, second_width: u64, zoom: u64, end: Time) -> Self {
        // Days of logs need a finer unit than a 256th of a pixel per second.
        let seconds = if second_width * zoom < 256 * ZOOM_ONE { 1_000 } else { 1 };
        let (unit_width, unit_us) = ((second_width * zoom * seconds / ZOOM_ONE).max(1), seconds * 1_000_000);
        Self {
            folding,
            stretches: &folding.stretches,
            is_compressed,
            unit_width,
            unit_us,
            fold_zoom: zoom.min(ZOOM_ONE),
            end,
            phases: None,
        }
    }

    /// Returns the zoom at which the whole run fits into `width` pixels, capped at [`ZOOM_ONE`].
    pub fn fitting(folding: &'a Folding, is_compressed: bool, width: f32, end: Time) -> u64 {
        let total_width = Self::new(folding, is_compressed, ZOOM_ONE, end).x(end).max(1) as u64;
        (width.max(1.0) as u64 * 256 * ZOOM_ONE / total_width).clamp(ZOOM_MIN, ZOOM_ONE)
    }

    /// The highest zoom at which everything fits into `width` pixels.
    pub fn filling(folding: &'a Folding, is_compressed: bool, width: f32, end: Time) -> u64 {
        let fits = |zoom| Self::new(folding, is_compressed, zoom, end).x(end) <= (width * SUB as f32) as i64;
        // Use binary search: folds stop growing above zoom 1, so the width is not proportional to the zoom.
        let (mut low, mut high) = (1, ZOOM_MAX);
        while high - low > low / 1_000 + 1 {
            let middle = u64::midpoint(low, high);
            if fits(middle) { low = middle } else { high = middle }
        }
        low
    }

    /// Creates a compressed scale that does not enlarge bursts of messages, leaving most of the width to the waits.
    pub fn of_waits(folding: &'a Folding, zoom: u64, end: Time) -> Self {
        Self::with_second_width(folding, true, WAIT_PX_PER_SECOND * 256, zoom, end)
    }

    pub const fn is_squeezed(&self) -> bool {
        self.is_compressed
    }

    fn expanded_width(&self, span: Span) -> i64 {
        (span.0.saturating_mul(self.unit_width) / self.unit_us) as i64
    }

    fn zoomed_fold_width(&self, subpixels: u64) -> i64 {
        (subpixels * self.fold_zoom / ZOOM_ONE) as i64
    }

    fn stretch_start_x(&self, stretch: &Stretch) -> i64 {
        self.expanded_width(stretch.expanded_before) + self.zoomed_fold_width(stretch.fold_width_before)
    }

    /// Returns the part that contains `at`, with its start and end positions.
    pub(super) fn part_at(&self, at: Time) -> (Part, i64, i64) {
        if !self.is_compressed {
            let to = self.end.max(at);
            let part = Part { from: Time::ZERO, to, folded: false, waits: false };
            return (part, 0, self.expanded_width(Span(to.0)));
        }
        let next = self.stretches.partition_point(|stretch| stretch.from <= at);
        match next.checked_sub(1).map(|index| &self.stretches[index]) {
            Some(stretch) if at <= stretch.to => self.expanded_part(stretch),
            _ => self.folded_part(next, at),
        }
    }

    fn expanded_part(&self, stretch: &Stretch) -> (Part, i64, i64) {
        let x = self.stretch_start_x(stretch);
        let part = Part { from: stretch.from, to: stretch.to, folded: false, waits: false };
        (part, x, x + self.expanded_width(stretch.to.since(stretch.from)))
    }

    /// Returns the fold before the stretch at index `next`. The last fold extends to the run's end, or to `at` if that
    /// is later.
    fn folded_part(&self, next: usize, at: Time) -> (Part, i64, i64) {
        let previous = next.checked_sub(1).map(|index| self.expanded_part(&self.stretches[index]));
        let (from, x) = previous.map_or((Time::ZERO, 0), |(part, _, end)| (part.to, end));
        let (to, end) = match self.stretches.get(next) {
            Some(stretch) => (stretch.from, self.stretch_start_x(stretch)),
            None => {
                let to = self.end.max(at).max(from);
                (to, x + self.zoomed_fold_width(self.folding.fold_width(from, to)))
            }
        };
        let part = Part { from, to, folded: true, waits: self.folding.is_wait(from) };
        (part, x, end)
    }

    /// Returns the position of `at`, in 256ths of a pixel from time zero.
    pub fn x(&self, at: Time) -> i64 {
        if let Some(axis) = self.phases {
            return axis.x(at);
        }
        let (part, x, end) = self.part_at(at);
        let (elapsed, length) = (at.since(part.from), part.to.since(part.from));
        if part.folded {
            // The product cannot overflow, because folds are at most a few hundred pixels wide.
            x + (elapsed.0 * (end - x).unsigned_abs() / length.0.max(1)) as i64
        } else {
            x + self.expanded_width(elapsed)
        }
    }

    /// Returns the time at `x`, given in 256ths of a pixel from time zero, clamped to the known part of the run.
    pub fn time(&self, x: i64) -> Time {
        let x = x.max(0);
        if let Some(axis) = self.phases {
            return axis.time(x).min(self.end);
        }
        let (part, start, end) = if self.is_compressed {
            let next = self.stretches.partition_point(|stretch| self.stretch_start_x(stretch) <= x);
            let previous = next.checked_sub(1).map(|index| self.expanded_part(&self.stretches[index]));
            previous.filter(|(_, _, end)| x <= *end).unwrap_or_else(|| self.folded_part(next, self.end))
        } else {
            self.part_at(self.end)
        };
        let offset = (x - start).max(0).unsigned_abs();
        let elapsed = if part.folded {
            let length = part.to.since(part.from);
            length.0.saturating_mul(offset) / (end - start).unsigned_abs().max(1)
        } else {
            offset.saturating_mul(self.unit_us) / self.unit_width
        };
        (part.from + Span(elapsed)).min(part.to).min(self.end)
    }

    /// Returns the parts between two times in order, each with its start and end positions.
    pub fn parts(&self, from: Time, to: Time) -> impl Iterator<Item = (Part, i64, i64)> + use<'a> {
        let scale = *self;
        let mut next = Some(from);
        std::iter::from_fn(move || {
            let at = next?;
            let found = scale.part_at(at);
            let next_start = found.0.to + Span(1);
            next = (next_start <= to && found.0.to < scale.end).then_some(next_start);
            Some(found)
        })
    }

    /// Returns the duration of one pixel of expanded time.
    pub fn per_pixel(&self) -> Span {
        Span(256 * self.unit_us / self.unit_width)
    }
}
