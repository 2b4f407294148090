//! Turns timestamps into instants, although many lack the year or the zone.
//!
//! Each line gets a provisional time at once. Later lines and other files can reveal a better year or zone, so files
//! are divided into segments whose lines all need the same correction.

use jiff::civil::Weekday;

use super::instant::{DAY, HOUR, Instant, MINUTE};
use super::timestamp::LogTimestamp;
use crate::input::logs::reader::Assumed;

/// Maximum number of segments. Bounds memory for input whose timestamp format changes on every line.
const MAX_SEGMENTS: usize = 100_000;
/// Maximum backward step between dates without a year. After a larger step, the date belongs to the next year.
const MAX_BACKWARD_STEP_US: i64 = 60 * DAY;
/// Minimum backward step that can be a clock change. Smaller steps are treated as out-of-order lines.
const MIN_CLOCK_CHANGE_US: i64 = 5 * MINUTE;

/// A provisional time, and the index of the segment that corrects it.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct LineTime {
    pub at: Instant,
    pub segment: u32,
}

/// Consecutive lines of one file whose times all need the same correction.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Segment {
    pub file: usize,
    first_line: u64,
    /// The earliest and the latest provisional time.
    pub range: (Instant, Instant),
    pub lacks_year: bool,
    pub lacks_zone: bool,
    /// Whether a time in the repeated hour is from before the clocks went back, if this file shows it.
    is_dst: Option<bool>,
    /// The years to add to provisional times, or `None` until a year has been chosen.
    years: Option<i64>,
    micros: i64,
}

#[derive(Debug, Default)]
pub(in crate::input) struct Timebase {
    pub segments: Vec<Segment>,
    /// The start of the hour that occurs twice when daylight saving time ends.
    repeated_hour: Option<Instant>,
    /// The time ranges of the segments before and after the end of daylight saving time, in that order.
    repeated_ranges: [Option<(Instant, Instant)>; 2],
}

/// The timestamp state of the file that is being read.
pub(in crate::input) struct FileClock {
    file: usize,
    first_segment: usize,
    assumed: Assumed,
    /// The file's zone in minutes east of UTC, inferred from a line with both a local and a zoned timestamp.
    zone: Option<i64>,
    has_year: bool,
    /// The year in which the file ends, if a journal header gives it.
    pub end_year: Option<i64>,
    previous: Option<Instant>,
    forward_steps: u64,
    backward_steps: u64,
}

impl FileClock {
    pub fn new(file: usize, assumed: Assumed, timebase: &Timebase) -> Self {
        Self {
            file,
            first_segment: timebase.segments.len(),
            assumed,
            zone: None,
            has_year: false,
            end_year: None,
            previous: None,
            forward_steps: 0,
            backward_steps: 0,
        }
    }

    /// Whether the newest line comes first, as from `journalctl -r`.
    pub const fn is_reversed(&self) -> bool {
        self.backward_steps > 2 * self.forward_steps + 1
    }

    /// Returns a line's provisional time. `outer` is the timestamp that a tool such as the journal put before
    /// `timestamp`.
    pub fn read(
        &mut self,
        timestamp: &LogTimestamp,
        outer: Option<&LogTimestamp>,
        line: u64,
        timebase: &mut Timebase,
    ) -> LineTime {
        if let Some(zone) = outer.and_then(|outer| zone_between(outer, timestamp))
            && self.zone.replace(zone).is_none()
        {
            for segment in timebase.segments[self.first_segment..].iter_mut().filter(|segment| segment.lacks_zone) {
                (segment.micros, segment.lacks_zone) = ((self.assumed.zone - zone) * MINUTE, false);
            }
        }
        let offset = if timestamp.has_zone { 0 } else { self.zone.unwrap_or(self.assumed.zone).saturating_mul(MINUTE) };
        let at = if timestamp.has_year { timestamp.at } else { self.with_year(timestamp.at, timebase) }.plus(-offset);
        if timestamp.has_year && !std::mem::replace(&mut self.has_year, true) {
            let earlier = &mut timebase.segments[self.first_segment..];
            let years = self.previous.map(|previous| years_towards(previous, (at, at)));
            earlier.iter_mut().for_each(|segment| (segment.years, segment.lacks_year) = (years, false));
        }

        let (lacks_year, lacks_zone) = (!self.has_year, !timestamp.has_zone && self.zone.is_none());
        let is_clock_change = lacks_zone && self.is_dst_end(at, offset);
        if let Some(previous) = self.previous.replace(at) {
            self.forward_steps += u64::from(at > previous);
            self.backward_steps += u64::from(at < previous);
        }
        let is_full = timebase.segments.len() >= MAX_SEGMENTS;
        let current = timebase.segments[self.first_segment..].last_mut();
        let is_same = |segment: &Segment| {
            let is_corrected = segment.micros != 0 || segment.years.is_some_and(|years| years != 0);
            !is_corrected && (segment.lacks_year, segment.lacks_zone) == (lacks_year, lacks_zone)
        };
        match current {
            Some(segment) if is_full || is_same(segment) && !is_clock_change => {
                segment.range = (segment.range.0.min(at), segment.range.1.max(at));
            }
            current => {
                if let Some(before) = current.filter(|_| is_clock_change) {
                    before.is_dst.get_or_insert(true);
                    timebase.repeated_hour = Some(at.plus(-at.plus(offset).0.rem_euclid(HOUR)));
                }
                timebase.segments.push(Segment {
                    file: self.file,
                    first_line: line,
                    range: (at, at),
                    lacks_year,
                    lacks_zone,
                    is_dst: is_clock_change.then_some(false),
                    years: (!lacks_year).then_some(0),
                    micros: 0,
                });
            }
        }
        LineTime { at, segment: timebase.segments.len() as u32 - 1 }
    }

    pub fn finish(&self, timebase: &mut Timebase) {
        let segments = &mut timebase.segments[self.first_segment..];
        if let (Some(year), Some((_, end))) = (self.end_year, extent(segments.iter().map(|segment| segment.range))) {
            segments.iter_mut().for_each(|segment| _ = segment.years.get_or_insert(year - end.year()));
        }
    }

    /// Chooses the year that continues this file, or else the one closest to the files before it.
    fn with_year(&self, date: Instant, timebase: &Timebase) -> Instant {
        if let Some(previous) = self.previous {
            let earliest = previous.plus(-MAX_BACKWARD_STEP_US);
            let at = date.in_year(earliest.year());
            return if at >= earliest { at } else { date.in_year(earliest.year() + 1) };
        }
        let at = date.in_year(self.end_year.unwrap_or(self.assumed.year));
        let others = extent(timebase.segments.iter().map(|segment| segment.range));
        others.map_or(at, |others| date.in_year(at.year() + years_towards(at, others)))
    }

    /// Whether time steps back within an hour in which Europe, North America or Australia sets its clocks back.
    fn is_dst_end(&self, at: Instant, offset: i64) -> bool {
        let Some(previous) = self.previous.filter(|previous| previous.since(at) >= MIN_CLOCK_CHANGE_US) else {
            return false;
        };
        let (before, now) = (previous.plus(offset).civil(), at.plus(offset).civil());
        self.forward_steps > self.backward_steps
            && (before.date(), before.hour()) == (now.date(), now.hour())
            && now.weekday() == Weekday::Sunday
            && matches!((now.month(), now.day(), now.hour()), (10, 25.., 0..=3) | (4 | 11, ..=7, 1..=2))
    }
}

impl Timebase {
    /// Chooses the years that are still unknown. Call once, after the last file.
    pub fn finish(&mut self, assumed: Assumed) {
        let (dated, undated): (Vec<&Segment>, Vec<_>) = self.segments.iter().partition(|it| it.years.is_some());
        let dated = extent(dated.iter().map(|it| (it.corrected(it.range.0), it.corrected(it.range.1))));
        if let Some((_, end)) = extent(undated.iter().map(|segment| segment.range)) {
            let years = dated.map_or(assumed.year.saturating_sub(end.year()), |dated| years_towards(end, dated));
            self.segments.iter_mut().for_each(|segment| _ = segment.years.get_or_insert(years));
        }
        self.repeated_ranges = [true, false].map(|is_dst| {
            let segments = self.segments.iter().filter(|segment| segment.is_dst == Some(is_dst));
            extent(segments.map(|segment| segment.range))
        });
    }

    /// Returns the start of the repeated hour, if local times showed the end of daylight saving time.
    pub const fn dst_end(&self) -> Option<Instant> {
        self.repeated_hour
    }

    pub fn corrected(&self, LineTime { at, segment }: LineTime) -> Instant {
        let Some(segment) = self.segments.get(segment as usize) else { return at };
        // The assumed zone applies at the end of the logs, so earlier daylight saving times move back an hour.
        let is_dst = segment.lacks_zone && self.is_dst(at, segment);
        segment.corrected(at).plus(if is_dst { -HOUR } else { 0 })
    }

    /// The index of the segment that contains a line.
    pub fn segment_of(&self, file: usize, line: u64) -> Option<u32> {
        let index = self.segments.partition_point(|it| (it.file, it.first_line) <= (file, line)).checked_sub(1)?;
        (self.segments[index].file == file).then_some(index as u32)
    }

    fn is_dst(&self, at: Instant, segment: &Segment) -> bool {
        let (Some(hour), [Some(summer), Some(winter)]) = (self.repeated_hour, self.repeated_ranges) else {
            return false;
        };
        match at.since(hour) {
            ..0 => true,
            // If this file shows no clock change, use the nearest lines of the files that do.
            0..HOUR => segment.is_dst.unwrap_or_else(|| distance(at, summer) < distance(at, winter)),
            _ => false,
        }
    }
}

impl Segment {
    fn corrected(&self, at: Instant) -> Instant {
        let years = self.years.filter(|years| *years != 0);
        years.map_or(at, |years| at.in_year(at.year().saturating_add(years))).plus(self.micros)
    }
}

/// The smallest range that contains all of the ranges.
pub(in crate::input) fn extent(ranges: impl Iterator<Item = (Instant, Instant)>) -> Option<(Instant, Instant)> {
    ranges.reduce(|all, range| (all.0.min(range.0), all.1.max(range.1)))
}

fn distance(at: Instant, (from, to): (Instant, Instant)) -> i64 {
    from.since(at).max(at.since(to)).max(0)
}

/// Returns the years to add to `at` to bring it closest to `range`. Ties go to the latest year.
fn years_towards(at: Instant, range: (Instant, Instant)) -> i64 {
    let end = range.1.year();
    let best = [end + 1, end, end - 1].into_iter().min_by_key(|year| distance(at.in_year(*year), range));
    best.unwrap_or(end) - at.year()
}

/// Infers the zone of `outer`, in minutes east of UTC, from `inner`, which is the same instant with a zone. The result
/// is rounded to a quarter of an hour.
fn zone_between(outer: &LogTimestamp, inner: &LogTimestamp) -> Option<i64> {
    const QUARTER_HOUR: i64 = 15 * MINUTE;
    if outer.has_zone || !inner.has_zone {
        return None;
    }
    let years = if outer.has_year { 0 } else { years_towards(outer.at, (inner.at, inner.at)) };
    let quarters =
        (outer.at.in_year(outer.at.year() + years).since(inner.at) + QUARTER_HOUR / 2).div_euclid(QUARTER_HOUR);
    (-48..=56).contains(&quarters).then_some(quarters * 15)
}
