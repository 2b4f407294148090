//! Converts between simulated time, in microseconds, and timeline positions, in 256ths of a pixel.
//!
//! The real-time scale is linear. The compressed scale alternates between two kinds of periods:
//!
//! - An *active period* has messages in flight. It is widened so that their arrows are readable.
//! - A *fold* is the idle time between active periods. Its width grows only logarithmically with its duration.
//!
//! A fold during an outage is called a *wait*. It is drawn wider, to show the time spent waiting for a timeout.

use monscope_core::mon::{Span, Time};

use super::phase_axis::PhaseAxis;

/// The number of subpixel units in a pixel.
pub const SUB: i64 = 256;

/// The width of the typical message latency at zoom 1, in pixels.
const PX_PER_TYPICAL_LATENCY: u64 = 36;

/// The width of a second on the real-time scale at zoom 1, in pixels.
const PX_PER_SECOND: u64 = 36;

/// The minimum width of a fold (a compressed idle period), in pixels.
const MIN_FOLD_PX: u64 = 30;
/// The width in pixels that an idle period gains each time its duration doubles beyond a second.
const FOLD_PX_PER_DOUBLING: u64 = 11;

/// The width of one second of idle time during an outage, in pixels at zoom 1.
const WAIT_PX_PER_SECOND: u64 = 40;
/// The duration beyond which the width of idle time during an outage grows only logarithmically.
const MAX_LINEAR_WAIT: Span = Span::from_secs(10);

/// The limits on the typical latency from which the compressed scale is computed.
const MIN_TYPICAL_LATENCY: Span = Span(500);
const MAX_TYPICAL_LATENCY: Span = Span::from_secs(2);

/// A period of activity, which the timeline widens so that its messages are readable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActivePeriod {
    pub(crate) from: Time,
    pub(crate) to: Time,
    /// The total duration of all earlier active periods.
    active_time_before: Span,
    /// The total width of all earlier idle periods at zoom 1, in 256ths of a pixel.
    fold_width_before: u64,
}

/// The division of a run into active periods, which are widened, and idle periods (folds), which are
/// compressed.
#[derive(Clone, Debug, Default)]
pub struct Folding {
    typical_latency: Span,
    max_latency: Span,
    periods: Vec<ActivePeriod>,
    /// The times at which map updates became possible (`true`) or blocked (`false`).
    outage_boundaries: Vec<(Time, bool)>,
}

impl Folding {
    /// Creates a `Folding` with no active periods, for a network with the given message latencies.
    pub fn new(typical_latency: Span, max_latency: Span) -> Self {
        let typical_latency = typical_latency.clamp(MIN_TYPICAL_LATENCY, MAX_TYPICAL_LATENCY);
        Self { typical_latency, max_latency, ..Self::default() }
    }

    /// Returns a copy that keeps only the latencies.
    pub(super) fn cleared(&self) -> Self {
        Self { periods: Vec::new(), outage_boundaries: Vec::new(), ..*self }
    }

    /// Returns the typical message latency.
    pub(crate) const fn typical_latency(&self) -> Span {
        self.typical_latency
    }

    /// Returns the delay above which a message is assumed to be blocked by a cut link or a paused monitor.
    pub const fn blocked_threshold(&self) -> Span {
        Span(self.max_latency.as_micros() * 3 + 20_000)
    }

    pub(crate) fn active_periods(&self) -> &[ActivePeriod] {
        &self.periods
    }

    pub(super) fn outage_boundaries(&self) -> &[(Time, bool)] {
        &self.outage_boundaries
    }

    /// Replaces the times at which outages start and end. Returns whether existing content moved as a result.
    pub(super) fn set_outage_boundaries(&mut self, boundaries: Vec<(Time, bool)>) -> bool {
        let changed_at = first_difference(&self.outage_boundaries, &boundaries);
        self.outage_boundaries = boundaries;
        let Some(changed_at) = changed_at else {
            return false;
        };

        // Skip idle periods that start before the change, because an outage affects the width of only those periods
        // that start during it.
        let first_index = self.periods.partition_point(|period| period.to < changed_at) + 1;
        let old_last_period = self.periods.last().copied();
        self.update_offsets(first_index.min(self.periods.len()));
        self.periods.last().copied() != old_last_period
    }

    /// Whether map updates are blocked at the given time.
    fn is_during_outage(&self, time: Time) -> bool {
        let next_index = self.outage_boundaries.partition_point(|(at, _)| *at <= time);
        self.outage_boundaries[..next_index].last().is_some_and(|(_, is_writable)| !is_writable)
    }

    /// Returns the width of the idle period `from..to` at zoom 1, in 256ths of a pixel.
    fn fold_width(&self, from: Time, to: Time) -> u64 {
        let duration = to.since(from);
        let idle_width = idle_fold_width(duration);
        if !self.is_during_outage(from) {
            return idle_width;
        }

        // The first part of a wait is drawn to scale. The rest adds as much width as it would to any idle period.
        let linear_duration = duration.min(MAX_LINEAR_WAIT);
        let linear_width = WAIT_PX_PER_SECOND * 256 * linear_duration.as_micros() / 1_000_000;
        let wait_width = linear_width + idle_width - idle_fold_width(linear_duration);
        wait_width.max(idle_width)
    }

    /// Marks `from..to` as an active period, merging it with nearby ones. Returns whether existing content moved.
    pub(super) fn mark_active(&mut self, from: Time, to: Time) -> bool {
        let padding = self.typical_latency / 3;
        let merge_gap = self.typical_latency * 5;
        let (mut from, mut to) = (from - padding, to + padding);

        // Fast path: the new period nearly always extends the last one.
        if let Some(last) = self.periods.last_mut()
            && last.from <= from
            && from <= last.to + merge_gap
        {
            last.to = last.to.max(to);
            return false;
        }

        // Replace the periods within `merge_gap` of the new one by one that covers them all.
        let first_index = self.periods.partition_point(|period| period.to + merge_gap < from);
        let end_index = self.periods.partition_point(|period| period.from <= to + merge_gap);
        for neighbor in &self.periods[first_index..end_index] {
            if neighbor.from <= from && to <= neighbor.to {
                return false;
            }
            from = from.min(neighbor.from);
            to = to.max(neighbor.to);
        }

        let has_moved = first_index < self.periods.len();
        self.periods.drain(first_index..end_index);
        let merged_period = ActivePeriod { from, to, active_time_before: Span::ZERO, fold_width_before: 0 };
        self.periods.insert(first_index, merged_period);
        self.update_offsets(first_index);
        has_moved
    }

    /// Recomputes the cumulative offsets in `periods`, starting at `first_index`.
    fn update_offsets(&mut self, first_index: usize) {
        let mut active_time = Span::ZERO;
        let mut fold_width = 0;
        let mut previous_end = Time::ZERO;
        if let Some(previous) = self.periods[..first_index].last() {
            active_time = previous.active_time_before + previous.to.since(previous.from);
            fold_width = previous.fold_width_before;
            previous_end = previous.to;
        }

        for index in first_index..self.periods.len() {
            let ActivePeriod { from, to, .. } = self.periods[index];
            if from > previous_end {
                fold_width += self.fold_width(previous_end, from);
            }
            self.periods[index].active_time_before = active_time;
            self.periods[index].fold_width_before = fold_width;

            active_time = active_time + to.since(from);
            previous_end = to;
        }
    }
}

/// Returns the earliest time at which two lists of outage boundaries differ, or `None` if they are equal.
fn first_difference(old: &[(Time, bool)], new: &[(Time, bool)]) -> Option<Time> {
    let common_len = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    [old.get(common_len), new.get(common_len)].into_iter().flatten().map(|(at, _)| *at).min()
}

/// Returns the width of an idle period outside an outage at zoom 1, in 256ths of a pixel.
fn idle_fold_width(duration: Span) -> u64 {
    // Approximate log2(1 + seconds) in 256ths, interpolating linearly between powers of two.
    let shifted_us = 1_000_000 + duration.as_micros();
    let mut lower_bound_us = 1_000_000_u64;
    let mut log2_fixed = 0;
    while shifted_us >= 2 * lower_bound_us {
        lower_bound_us *= 2;
        log2_fixed += 256;
    }
    log2_fixed += (shifted_us - lower_bound_us) * 256 / lower_bound_us;

    MIN_FOLD_PX * 256 + FOLD_PX_PER_DOUBLING * log2_fixed
}

/// A mapping between times and horizontal positions at one zoom level.
#[derive(Clone, Copy, Debug)]
pub struct Scale<'a> {
    folding: &'a Folding,
    periods: &'a [ActivePeriod],
    is_compressed: bool,
    /// The width of `unit_us` microseconds of uncompressed time, in 256ths of a pixel.
    unit_width: u64,
    unit_us: u64,
    /// The zoom factor for idle periods, in millionths. It never exceeds `ZOOM_ONE`.
    fold_zoom: u64,
    /// The latest time that has been simulated or recorded.
    end: Time,
    /// The phase axis, which replaces the time-based scale if it is set.
    pub(super) phase_axis: Option<PhaseAxis<'a>>,
}

/// Zoom 1, the natural size. Zoom factors are in millionths.
pub const ZOOM_ONE: u64 = 1_000_000;
pub const ZOOM_MIN: u64 = 50;
pub const ZOOM_MAX: u64 = 64 * ZOOM_ONE;

/// A period of the timeline within which the scale is linear.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Part {
    pub(crate) from: Time,
    pub(crate) to: Time,
    /// Whether the period is compressed idle time.
    folded: bool,
    /// Whether the period is idle time during an outage, which is drawn wide enough for ticks.
    pub(crate) waits: bool,
}

impl Part {
    /// Whether the axis shows only this part's duration, without ticks.
    pub(crate) const fn is_skipped(&self) -> bool {
        self.folded && !self.waits
    }
}

impl<'a> Scale<'a> {
    /// Creates a scale for the run up to `end`. `zoom` is in millionths.
    pub fn new(folding: &'a Folding, is_compressed: bool, zoom: u64, end: Time) -> Self {
        let width_per_second = if is_compressed {
            PX_PER_TYPICAL_LATENCY * 256 * 1_000_000 / folding.typical_latency.as_micros().max(1)
        } else {
            PX_PER_SECOND * 256
        };
        Self::with_width_per_second(folding, is_compressed, width_per_second, zoom, end)
    }

    /// Creates a scale on which one uncompressed second is `width_per_second` 256ths of a pixel wide at zoom 1.
    fn with_width_per_second(
        folding: &'a Folding,
        is_compressed: bool,
        width_per_second: u64,
        zoom: u64,
        end: Time,
    ) -> Self {
        // If a second is narrower than a pixel, as with days of logs, store the width of 1,000 seconds to limit
        // rounding errors.
        let seconds_per_unit = if width_per_second * zoom < 256 * ZOOM_ONE { 1_000 } else { 1 };
        Self {
            folding,
            periods: &folding.periods,
            is_compressed,
            unit_width: (width_per_second * zoom * seconds_per_unit / ZOOM_ONE).max(1),
            unit_us: seconds_per_unit * 1_000_000,
            fold_zoom: zoom.min(ZOOM_ONE),
            end,
            phase_axis: None,
        }
    }

    /// Returns the zoom at which the whole run fits into `width` pixels, capped at [`ZOOM_ONE`].
    pub fn capped_zoom_to_fit(folding: &'a Folding, is_compressed: bool, width: f32, end: Time) -> u64 {
        let total_width = Self::new(folding, is_compressed, ZOOM_ONE, end).x(end).max(1) as u64;
        (width.max(1.0) as u64 * 256 * ZOOM_ONE / total_width).clamp(ZOOM_MIN, ZOOM_ONE)
    }

    /// Returns the highest zoom at which the whole run fits into `width` pixels.
    pub fn zoom_to_fit(folding: &'a Folding, is_compressed: bool, width: f32, end: Time) -> u64 {
        let fits = |zoom| Self::new(folding, is_compressed, zoom, end).x(end) <= (width * SUB as f32) as i64;

        // Use binary search, because the width is not proportional to the zoom: idle periods stop growing above zoom 1.
        // A result within 0.1% is close enough.
        let (mut low, mut high) = (1, ZOOM_MAX);
        while high - low > low / 1_000 + 1 {
            let middle = u64::midpoint(low, high);
            if fits(middle) {
                low = middle;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Creates a compressed scale that does not enlarge bursts of messages, so that timeouts take up most of the width.
    pub fn of_waits(folding: &'a Folding, zoom: u64, end: Time) -> Self {
        Self::with_width_per_second(folding, true, WAIT_PX_PER_SECOND * 256, zoom, end)
    }

    /// Whether this is the compressed scale, rather than the real-time scale.
    pub(crate) const fn is_compressed(&self) -> bool {
        self.is_compressed
    }

    fn expanded_width(&self, span: Span) -> i64 {
        (span.as_micros().saturating_mul(self.unit_width) / self.unit_us) as i64
    }

    fn zoomed_fold_width(&self, subpixels: u64) -> i64 {
        (subpixels * self.fold_zoom / ZOOM_ONE) as i64
    }

    fn period_start_x(&self, period: &ActivePeriod) -> i64 {
        self.expanded_width(period.active_time_before) + self.zoomed_fold_width(period.fold_width_before)
    }

    /// Returns the active or idle period that contains `at`, with its start and end positions.
    pub(super) fn part_at(&self, at: Time) -> (Part, i64, i64) {
        if !self.is_compressed {
            let to = self.end.max(at);
            let part = Part { from: Time::ZERO, to, folded: false, waits: false };
            return (part, 0, self.expanded_width(to.since(Time::ZERO)));
        }

        let next_index = self.periods.partition_point(|period| period.from <= at);
        match self.periods[..next_index].last() {
            Some(period) if at <= period.to => self.expanded_part(period),
            _ => self.folded_part(next_index, at),
        }
    }

    /// Returns the active or idle period that contains the position `x`, with its start and end positions.
    fn part_at_x(&self, x: i64) -> (Part, i64, i64) {
        if !self.is_compressed {
            return self.part_at(self.end);
        }

        let next_index = self.periods.partition_point(|period| self.period_start_x(period) <= x);
        if let Some(period) = self.periods[..next_index].last() {
            let (part, start_x, end_x) = self.expanded_part(period);
            if x <= end_x {
                return (part, start_x, end_x);
            }
        }
        self.folded_part(next_index, self.end)
    }

    fn expanded_part(&self, period: &ActivePeriod) -> (Part, i64, i64) {
        let start_x = self.period_start_x(period);
        let part = Part { from: period.from, to: period.to, folded: false, waits: false };
        (part, start_x, start_x + self.expanded_width(period.to.since(period.from)))
    }

    /// Returns the idle period before `periods[next_index]`. The final idle period extends to the end of the run, or
    /// to `at` if that is later.
    fn folded_part(&self, next_index: usize, at: Time) -> (Part, i64, i64) {
        let previous = self.periods[..next_index].last().map(|period| self.expanded_part(period));
        let (from, start_x) = previous.map_or((Time::ZERO, 0), |(part, _, end_x)| (part.to, end_x));
        let (to, end_x) = match self.periods.get(next_index) {
            Some(period) => (period.from, self.period_start_x(period)),
            None => {
                let to = self.end.max(at).max(from);
                (to, start_x + self.zoomed_fold_width(self.folding.fold_width(from, to)))
            }
        };
        let part = Part { from, to, folded: true, waits: self.folding.is_during_outage(from) };
        (part, start_x, end_x)
    }

    /// Returns the position of `at`, in 256ths of a pixel from time zero.
    pub fn x(&self, at: Time) -> i64 {
        if let Some(axis) = self.phase_axis {
            return axis.time_to_x(at);
        }

        let (part, start_x, end_x) = self.part_at(at);
        let elapsed = at.since(part.from);
        if part.folded {
            let width = (end_x - start_x).unsigned_abs();
            let duration_us = part.to.since(part.from).as_micros();
            // The product cannot overflow, because folds are at most a few hundred pixels wide.
            start_x + (elapsed.as_micros() * width / duration_us.max(1)) as i64
        } else {
            start_x + self.expanded_width(elapsed)
        }
    }

    /// Returns the time at `x`, given in 256ths of a pixel from time zero, clamped to the known part of the run.
    pub fn time(&self, x: i64) -> Time {
        let x = x.max(0);
        if let Some(axis) = self.phase_axis {
            return axis.x_to_time(x).min(self.end);
        }

        let (part, start_x, end_x) = self.part_at_x(x);
        let offset = (x - start_x).max(0).unsigned_abs();
        let elapsed_us = if part.folded {
            let width = (end_x - start_x).unsigned_abs();
            let duration_us = part.to.since(part.from).as_micros();
            duration_us.saturating_mul(offset) / width.max(1)
        } else {
            offset.saturating_mul(self.unit_us) / self.unit_width
        };
        (part.from + Span(elapsed_us)).min(part.to).min(self.end)
    }

    /// Returns the active and idle periods between two times in order, each with its start and end positions.
    pub(crate) fn parts(&self, from: Time, to: Time) -> impl Iterator<Item = (Part, i64, i64)> + use<'a> {
        let scale = *self;
        let mut next_time = Some(from);
        std::iter::from_fn(move || {
            let (part, start_x, end_x) = scale.part_at(next_time?);
            let next_start = part.to.just_after();
            let has_next_part = next_start <= to && part.to < scale.end;
            next_time = has_next_part.then_some(next_start);
            Some((part, start_x, end_x))
        })
    }

    /// Returns the duration that one pixel represents where time is not compressed.
    pub(crate) fn per_pixel(&self) -> Span {
        Span(256 * self.unit_us / self.unit_width)
    }
}
