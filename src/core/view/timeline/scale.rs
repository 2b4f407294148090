//! From virtual time to the width of the strip and back: in whole microseconds and 256ths of a pixel.
//!
//! *Squeezed*, the stretches in which something flies are opened. Between them calm time is folded to a few pixels,
//! more for longer ones; time in which no map can be updated is seen as what it is: a wait. In *real time* a second is
//! as wide as any other.

use super::phase_axis::PhaseAxis;
use crate::mon::{Span, Time};

/// 256ths of a pixel.
pub const SUB: i64 = 256;

/// How wide a usual flight is at zoom 1, in pixels.
const FLIGHT_PX: u64 = 36;

/// How wide a second of real time is at zoom 1, in pixels.
const SECOND_PX: u64 = 36;

/// A fold is so wide at least, and so much wider each time its length doubles (from a second on).
const FOLD_PX: u64 = 30;
const FOLD_MORE_PX: u64 = 11;

/// How wide a second of a wait is at zoom 1, in pixels, and of how much of it.
const WAIT_PX: u64 = 40;
const WAIT_MOST: Span = Span::from_secs(10);

/// A stretch of time that is open, and how much lies before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: Time,
    pub to: Time,
    /// How much open time there is before it.
    open_before: Span,
    /// How wide all folds before it are at zoom 1, in 256ths of a pixel.
    folds_before: u64,
}

/// Which stretches are open, and what a usual flight is.
#[derive(Clone, Debug, Default)]
pub struct Folding {
    usual: Span,
    longest: Span,
    stretches: Vec<Stretch>,
    /// From when on maps can be updated, or not.
    writable: Vec<(Time, bool)>,
}

impl Folding {
    /// Flights usually take `usual`, and hardly ever longer than `longest`.
    pub fn new(usual: Span, longest: Span) -> Self {
        Self { usual: Span(usual.0.clamp(500, 2_000_000)), longest, ..Self::default() }
    }

    /// The same without any stretch.
    pub(super) fn emptied(&self) -> Self {
        Self { stretches: Vec::new(), writable: Vec::new(), ..*self }
    }

    pub const fn usual(&self) -> Span {
        self.usual
    }

    /// What takes longer than this is held by something.
    pub const fn held(&self) -> Span {
        Span(self.longest.0 * 3 + 20_000)
    }

    pub fn stretches(&self) -> &[Stretch] {
        &self.stretches
    }

    pub(super) fn writable(&self) -> &[(Time, bool)] {
        &self.writable
    }

    /// True: what was shown has moved.
    pub(super) fn set_writable(&mut self, writable: Vec<(Time, bool)>) -> bool {
        let same = self.writable.iter().zip(&writable);
        let same = same.take_while(|(old, new)| old == new).count();
        let changed = [&self.writable, &writable].map(|list| list.get(same).map(|(at, _)| *at));
        self.writable = writable;
        let Some(changed) = changed.into_iter().flatten().min() else {
            return false;
        };
        // What a fold is, its beginning says.
        let first = self.stretches.partition_point(|s| s.to < changed) + 1;
        let before = self.stretches.last().copied();
        self.add_up(first.min(self.stretches.len()));
        self.stretches.last().copied() != before
    }

    /// Is time that is folded from this instant on a wait?
    fn is_wait(&self, from: Time) -> bool {
        let next = self.writable.partition_point(|(at, _)| *at <= from);
        next > 0 && !self.writable[next - 1].1
    }

    /// How wide a fold is at zoom 1, in 256ths of a pixel.
    fn fold(&self, from: Time, to: Time) -> u64 {
        let length = to.since(from);
        let least = fold(length);
        if !self.is_wait(from) {
            return least;
        }
        let seen = length.min(WAIT_MOST);
        (WAIT_PX * 256 * seen.0 / 1_000_000 + least - fold(seen)).max(least)
    }

    /// Something happens from `from` to `to`: the scale is open there. True: what was shown before the last stretch, or
    /// after this one, has moved.
    pub(super) fn open(&mut self, from: Time, to: Time) -> bool {
        let pad = Span(self.usual.0 / 3);
        let near = Span(self.usual.0 * 5);
        let (mut from, mut to) = (Time(from.0.saturating_sub(pad.0)), to + pad);
        // Nearly always it is the last one that goes on.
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

    /// Counts again how much there is before each stretch, from one on.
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

/// How wide a fold of calm time is at zoom 1, in 256ths of a pixel.
fn fold(length: Span) -> u64 {
    // The logarithm of 1 + seconds to the base 2, in 256ths: its whole part, and a straight line between.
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
    /// The width of `per_us` microseconds of open time, in 256ths of a pixel.
    pace: u64,
    per_us: u64,
    /// The width of folds against that at the natural zoom, in millionths.
    folds: u64,
    /// Up to when time is known.
    end: Time,
    /// If set, it replaces the other scales.
    pub(super) phases: Option<PhaseAxis<'a>>,
}

/// The natural zoom; zooms are in millionths.
pub const ZOOM_ONE: u64 = 1_000_000;
pub const ZOOM_MIN: u64 = 50;
pub const ZOOM_MAX: u64 = 64 * ZOOM_ONE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub from: Time,
    pub to: Time,
    pub folded: bool,
    /// No map can be updated meanwhile: it is wide enough to be told in seconds.
    pub waits: bool,
}

impl Part {
    /// Is nothing told of it but its length?
    pub const fn is_skipped(&self) -> bool {
        self.folded && !self.waits
    }
}

impl<'a> Scale<'a> {
    /// The scale over all that is known up to `end`, at a zoom in millionths.
    pub fn new(folding: &'a Folding, squeezed: bool, zoom: u64, end: Time) -> Self {
        let natural = if squeezed { FLIGHT_PX * 256 * 1_000_000 / folding.usual.0.max(1) } else { SECOND_PX * 256 };
        Self::with_pace(folding, squeezed, natural, zoom, end)
    }

    /// `natural` is the width of a second of open time at zoom 1.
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

    /// The zoom at which everything fits into so many pixels; never closer than the natural one.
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

    /// The part in which an instant lies, and where it begins and ends on the strip.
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

    /// The fold before the stretch at that place; the last one goes on to what is known, and to `at`.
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

    /// Where an instant stands, in 256ths of a pixel from 0 s.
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

    /// The instant at a place, in 256ths of a pixel from 0 s; never one after what is known.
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

    /// The parts between two instants, in order, with where each begins and ends.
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

    /// How much of open time one pixel is.
    pub fn per_pixel(&self) -> Span {
        Span(256 * self.per_us / self.pace)
    }
}
