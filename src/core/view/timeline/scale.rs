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
const FLIGHT_PX: u64 = 36;

/// The width of a second on the real-time scale at zoom 1, in pixels.
const SECOND_PX: u64 = 36;

/// A fold's minimum width, and the width it gains each time its duration doubles beyond a second.
const FOLD_PX: u64 = 30;
const FOLD_MORE_PX: u64 = 11;

/// The width of a second of a wait at zoom 1, in pixels. It applies up to `MAX_LINEAR_WAIT`.
const WAIT_PX: u64 = 40;
const WAIT_MOST: Span = Span::from_secs(10);

/// A period of activity that the compressed scale expands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: Time,
    pub to: Time,
    /// The total duration of all earlier stretches.
    open_before: Span,
    /// The total width of all earlier folds at zoom 1, in 256ths of a pixel.
    folds_before: u64,
}

/// The division of a run into expanded stretches and folded idle time.
#[derive(Clone, Debug, Default)]
pub struct Folding {
    usual: Span,
    longest: Span,
    stretches: Vec<Stretch>,
    /// The times at which map updates became possible (`true`) or blocked (`false`).
    writable: Vec<(Time, bool)>,
}

impl Folding {
    /// Creates an empty folding for a network with the given message latencies.
    pub fn new(usual: Span, longest: Span) -> Self {
        Self { usual: Span(usual.0.clamp(500, 2_000_000)), longest, ..Self::default() }
    }

    /// Returns an empty folding with the same latencies.
    pub(super) fn emptied(&self) -> Self {
        Self { stretches: Vec::new(), writable: Vec::new(), ..*self }
    }

    pub const fn usual(&self) -> Span {
        self.usual
    }

    /// Returns the flight time above which a message is considered held by a cut or a pause.
    pub const fn held(&self) -> Span {
        Span(self.longest.0 * 3 + 20_000)
    }

    pub fn stretches(&self) -> &[Stretch] {
        &self.stretches
    }

    pub(super) fn writable(&self) -> &[(Time, bool)] {
        &self.writable
    }

    /// Replaces the outage boundaries, and returns whether any existing stretch moved.
    pub(super) fn set_writable(&mut self, writable: Vec<(Time, bool)>) -> bool {
        let same = self.writable.iter().zip(&writable);
        let same = same.take_while(|(old, new)| old == new).count();
        let changed = [&self.writable, &writable].map(|list| list.get(same).map(|(at, _)| *at));
        self.writable = writable;
        let Some(changed) = changed.into_iter().flatten().min() else {
            return false;
        };
        // Whether a fold is a wait depends only on its start, so earlier folds are unaffected.
        let first = self.stretches.partition_point(|s| s.to < changed) + 1;
        let before = self.stretches.last().copied();
        self.add_up(first.min(self.stretches.len()));
        self.stretches.last().copied() != before
    }

    /// Whether a fold that starts at `from` is a wait during an outage.
    fn is_wait(&self, from: Time) -> bool {
        let next = self.writable.partition_point(|(at, _)| *at <= from);
        next > 0 && !self.writable[next - 1].1
    }

    /// Returns a fold's width at zoom 1, in 256ths of a pixel.
    fn fold(&self, from: Time, to: Time) -> u64 {
        let length = to.since(from);
        let least = fold(length);
        if !self.is_wait(from) {
            return least;
        }
        let seen = length.min(WAIT_MOST);
        (WAIT_PX * 256 * seen.0 / 1_000_000 + least - fold(seen)).max(least)
    }

    /// Expands the scale from `from` to `to`, merging nearby stretches. Returns whether existing content moved.
    pub(super) fn open(&mut self, from: Time, to: Time) -> bool {
        let pad = Span(self.usual.0 / 3);
        let near = Span(self.usual.0 * 5);
        let (mut from, mut to) = (Time(from.0.saturating_sub(pad.0)), to + pad);
        // Fast path: the period nearly always extends the last stretch.
        if let Some(last) = self.stretches.last_mut()
            && last.from <= from
            && from <= last.to + near
        {
            last.to = last.to.max(to);
            return false;
        }
        let first = self.stretches.partition_point(|s| s.to + near < from);
        let after = self.stretches.partition_point(|s| s.from <= to + near);
        for met in &self.stretches[first..after] {
            if met.from <= from && to <= met.to {
                return false;
            }
            (from, to) = (from.min(met.from), to.max(met.to));
        }
        let moved = first < self.stretches.len();
        self.stretches.drain(first..after);
        let new = Stretch { from, to, open_before: Span::ZERO, folds_before: 0 };
        self.stretches.insert(first, new);
        self.add_up(first);
        moved
    }

    /// Recomputes the cumulative offsets of the stretches from index `first` on.
    fn add_up(&mut self, first: usize) {
        let before = first.checked_sub(1).map(|place| self.stretches[place]);
        let (mut open, mut folds, mut last_to) =
            before.map_or((Span::ZERO, 0, Time::ZERO), |s| (s.open_before + s.to.since(s.from), s.folds_before, s.to));
        for place in first..self.stretches.len() {
            let Stretch { from, to, .. } = self.stretches[place];
            if from > last_to {
                folds += self.fold(last_to, from);
            }
            let s = &mut self.stretches[place];
            (s.open_before, s.folds_before) = (open, folds);
            (open, last_to) = (open + to.since(from), to);
        }
    }
}

/// Returns the width of a fold of idle time at zoom 1, in 256ths of a pixel.
fn fold(length: Span) -> u64 {
    // Approximate log2(1 + seconds) in 256ths, interpolating linearly between powers of two.
    let whole = 1_000_000 + length.0;
    let mut unit = 1_000_000_u64;
    let mut log = 0;
    while whole >= 2 * unit {
        unit *= 2;
        log += 256;
    }
    log += (whole - unit) * 256 / unit;
    FOLD_PX * 256 + FOLD_MORE_PX * log
}

#[derive(Clone, Copy, Debug)]
pub struct Scale<'a> {
    folding: &'a Folding,
    stretches: &'a [Stretch],
    squeezed: bool,
    /// The width of `unit_us` microseconds of expanded time, in 256ths of a pixel.
    pace: u64,
    per_us: u64,
    /// The width of folds relative to zoom 1, in millionths.
    folds: u64,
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
    pub fn new(folding: &'a Folding, squeezed: bool, zoom: u64, end: Time) -> Self {
        let natural = if squeezed { FLIGHT_PX * 256 * 1_000_000 / folding.usual.0.max(1) } else { SECOND_PX * 256 };
        Self::with_pace(folding, squeezed, natural, zoom, end)
    }

    /// Creates a scale on which a second of expanded time is `second_width` subpixels wide at zoom 1.
    fn with_pace(folding: &'a Folding, squeezed: bool, natural: u64, zoom: u64, end: Time) -> Self {
        // Days of logs need a finer unit than a 256th of a pixel per second.
        let seconds = if natural * zoom < 256 * ZOOM_ONE { 1_000 } else { 1 };
        let (pace, per_us) = ((natural * zoom * seconds / ZOOM_ONE).max(1), seconds * 1_000_000);
        Self {
            folding,
            stretches: &folding.stretches,
            squeezed,
            pace,
            per_us,
            folds: zoom.min(ZOOM_ONE),
            end,
            phases: None,
        }
    }

    /// Returns the zoom at which the whole run fits into `width` pixels, capped at [`ZOOM_ONE`].
    pub fn fitting(folding: &'a Folding, squeezed: bool, width: f32, end: Time) -> u64 {
        let all = Self::new(folding, squeezed, ZOOM_ONE, end).x(end).max(1) as u64;
        (width.max(1.0) as u64 * 256 * ZOOM_ONE / all).clamp(ZOOM_MIN, ZOOM_ONE)
    }

    /// The highest zoom at which everything fits into `width` pixels.
    pub fn filling(folding: &'a Folding, squeezed: bool, width: f32, end: Time) -> u64 {
        let fits = |zoom| Self::new(folding, squeezed, zoom, end).x(end) <= (width * SUB as f32) as i64;
        // Above the natural zoom folds stop growing, so the width is not proportional to the zoom.
        let (mut low, mut high) = (1, ZOOM_MAX);
        while high - low > low / 1_000 + 1 {
            let middle = u64::midpoint(low, high);
            if fits(middle) { low = middle } else { high = middle }
        }
        low
    }

    /// A shortened scale that does not enlarge bursts of messages, and so leaves most of the width to the waits.
    pub fn of_waits(folding: &'a Folding, zoom: u64, end: Time) -> Self {
        Self::with_pace(folding, true, WAIT_PX * 256, zoom, end)
    }

    pub const fn is_squeezed(&self) -> bool {
        self.squeezed
    }

    fn width(&self, open: Span) -> i64 {
        (open.0.saturating_mul(self.pace) / self.per_us) as i64
    }

    fn folded(&self, sub: u64) -> i64 {
        (sub * self.folds / ZOOM_ONE) as i64
    }

    fn start(&self, stretch: &Stretch) -> i64 {
        self.width(stretch.open_before) + self.folded(stretch.folds_before)
    }

    /// Returns the part that contains `at`, with its start and end positions.
    pub(super) fn around(&self, at: Time) -> (Part, i64, i64) {
        if !self.squeezed {
            let to = self.end.max(at);
            let whole = Part { from: Time::ZERO, to, folded: false, waits: false };
            return (whole, 0, self.width(Span(to.0)));
        }
        let next = self.stretches.partition_point(|s| s.from <= at);
        match next.checked_sub(1).map(|place| &self.stretches[place]) {
            Some(s) if at <= s.to => self.open(s),
            _ => self.fold(next, at),
        }
    }

    fn open(&self, s: &Stretch) -> (Part, i64, i64) {
        let x = self.start(s);
        let part = Part { from: s.from, to: s.to, folded: false, waits: false };
        (part, x, x + self.width(s.to.since(s.from)))
    }

    /// Returns the fold before the stretch at index `next`. The last fold extends to the run's end, or to `at` if that
    /// is later.
    fn fold(&self, next: usize, at: Time) -> (Part, i64, i64) {
        let before = next.checked_sub(1).map(|place| self.open(&self.stretches[place]));
        let (from, x) = before.map_or((Time::ZERO, 0), |(part, _, end)| (part.to, end));
        let (to, end) = match self.stretches.get(next) {
            Some(s) => (s.from, self.start(s)),
            None => {
                let to = self.end.max(at).max(from);
                (to, x + self.folded(self.folding.fold(from, to)))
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
        let (part, x, end) = self.around(at);
        let (done, length) = (at.since(part.from), part.to.since(part.from));
        if part.folded {
            // Folds are a few hundred pixels wide at most.
            x + (done.0 * (end - x).unsigned_abs() / length.0.max(1)) as i64
        } else {
            x + self.width(done)
        }
    }

    /// Returns the time at `x`, given in 256ths of a pixel from time zero, clamped to the known part of the run.
    pub fn time(&self, x: i64) -> Time {
        let x = x.max(0);
        if let Some(axis) = self.phases {
            return axis.time(x).min(self.end);
        }
        let (part, start, end) = if self.squeezed {
            let next = self.stretches.partition_point(|s| self.start(s) <= x);
            let before = next.checked_sub(1).map(|place| self.open(&self.stretches[place]));
            before.filter(|(_, _, end)| x <= *end).unwrap_or_else(|| self.fold(next, self.end))
        } else {
            self.around(self.end)
        };
        let way = (x - start).max(0).unsigned_abs();
        let done = if part.folded {
            let length = part.to.since(part.from);
            length.0.saturating_mul(way) / (end - start).unsigned_abs().max(1)
        } else {
            way.saturating_mul(self.per_us) / self.pace
        };
        (part.from + Span(done)).min(part.to).min(self.end)
    }

    /// Returns the parts between two times in order, each with its start and end positions.
    pub fn parts(&self, from: Time, to: Time) -> impl Iterator<Item = (Part, i64, i64)> + use<'a> {
        let scale = *self;
        let mut next = Some(from);
        std::iter::from_fn(move || {
            let at = next?;
            let found = scale.around(at);
            let after = found.0.to + Span(1);
            next = (after <= to && found.0.to < scale.end).then_some(after);
            Some(found)
        })
    }

    /// Returns the duration of one pixel of expanded time.
    pub fn per_pixel(&self) -> Span {
        Span(256 * self.per_us / self.pace)
    }
}
