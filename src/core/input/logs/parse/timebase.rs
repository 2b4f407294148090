//! Converts log timestamps to UTC instants, inferring the year and time zone where they are missing.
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

/// A log line's time before its year and zone are corrected, and the index of the segment that holds the correction.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct LineTime {
    pub at: Instant,
    pub segment_index: u32,
}

/// Consecutive lines of one file whose times all need the same correction.
#[derive(Clone, Copy, Debug)]
pub(in crate::input) struct Segment {
    pub file: usize,
    first_line_number: u64,
    /// The earliest and latest time of the segment's lines, before correction.
    pub range: (Instant, Instant),
    pub lacks_year: bool,
    pub lacks_zone: bool,
    /// `Some(true)` if daylight saving time ends right after this segment, `Some(false)` if it ended right before, and
    /// `None` if the file shows no clock change at either end.
    is_dst: Option<bool>,
    /// The years to add to provisional times, or `None` until a year has been chosen.
    correction_years: Option<i64>,
    /// The time zone correction to add to provisional times.
    correction_us: i64,
}

/// The year and time zone corrections for the timestamps of all files.
#[derive(Debug, Default)]
pub(in crate::input) struct Timebase {
    pub segments: Vec<Segment>,
    /// The start of the hour that occurs twice when daylight saving time ends.
    repeated_hour_start: Option<Instant>,
    /// The time ranges of the segments before and after the end of daylight saving time, in that order.
    ranges_around_dst_end: [Option<(Instant, Instant)>; 2],
}

/// Tracks the year, time zone and line order of the file that is being read.
pub(in crate::input) struct FileClock {
    file: usize,
    first_segment_index: usize,
    time_defaults: Assumed,
    /// The file's zone in minutes east of UTC, inferred from a line with both a local and a zoned timestamp.
    zone_minutes: Option<i64>,
    has_year: bool,
    /// The year in which the file ends, if a journal header gives it.
    pub end_year: Option<i64>,
    previous_time: Option<Instant>,
    /// The number of lines whose time is later than that of the previous line.
    forward_steps: u64,
    /// The number of lines whose time is earlier than that of the previous line.
    backward_steps: u64,
}

impl FileClock {
    pub fn new(file: usize, time_defaults: Assumed, timebase: &Timebase) -> Self {
        Self {
            file,
            first_segment_index: timebase.segments.len(),
            time_defaults,
            zone_minutes: None,
            has_year: false,
            end_year: None,
            previous_time: None,
            forward_steps: 0,
            backward_steps: 0,
        }
    }

    /// Whether the newest line comes first, as from `journalctl -r`.
    pub const fn is_reversed(&self) -> bool {
        self.backward_steps > 2 * self.forward_steps + 1
    }

    /// Returns a line's time, using the best year and zone known so far. If the line has two timestamps, `outer` is the
    /// one that a tool such as journald prepended.
    pub fn provisional_time(
        &mut self,
        timestamp: &LogTimestamp,
        outer: Option<&LogTimestamp>,
        line_number: u64,
        timebase: &mut Timebase,
    ) -> LineTime {
        if let Some(zone) = outer.and_then(|outer| infer_outer_zone(outer, timestamp))
            && self.zone_minutes.replace(zone).is_none()
        {
            for segment in timebase.segments[self.first_segment_index..].iter_mut().filter(|segment| segment.lacks_zone)
            {
                (segment.correction_us, segment.lacks_zone) = ((self.time_defaults.zone - zone) * MINUTE, false);
            }
        }
        let zone_offset_us = if timestamp.has_zone {
            0
        } else {
            self.zone_minutes.unwrap_or(self.time_defaults.zone).saturating_mul(MINUTE)
        };
        let at = if timestamp.has_year { timestamp.at } else { self.with_inferred_year(timestamp.at, timebase) }
            .plus(-zone_offset_us);
        if timestamp.has_year && !std::mem::replace(&mut self.has_year, true) {
            let earlier_segments = &mut timebase.segments[self.first_segment_index..];
            let correction_years = self.previous_time.map(|previous| year_shift_toward(previous, (at, at)));
            earlier_segments
                .iter_mut()
                .for_each(|segment| (segment.correction_years, segment.lacks_year) = (correction_years, false));
        }

        let (lacks_year, lacks_zone) = (!self.has_year, !timestamp.has_zone && self.zone_minutes.is_none());
        let is_clock_change = lacks_zone && self.is_dst_end(at, zone_offset_us);
        if let Some(previous) = self.previous_time.replace(at) {
            self.forward_steps += u64::from(at > previous);
            self.backward_steps += u64::from(at < previous);
        }
        let is_at_segment_limit = timebase.segments.len() >= MAX_SEGMENTS;
        let last_segment = timebase.segments[self.first_segment_index..].last_mut();
        let can_extend = |segment: &Segment| {
            let is_corrected = segment.correction_us != 0 || segment.correction_years.is_some_and(|years| years != 0);
            !is_corrected && (segment.lacks_year, segment.lacks_zone) == (lacks_year, lacks_zone)
        };
        match last_segment {
            Some(segment) if is_at_segment_limit || can_extend(segment) && !is_clock_change => {
                segment.range = (segment.range.0.min(at), segment.range.1.max(at));
            }
            last_segment => {
                if let Some(previous_segment) = last_segment.filter(|_| is_clock_change) {
                    previous_segment.is_dst.get_or_insert(true);
                    timebase.repeated_hour_start = Some(at.plus(-at.plus(zone_offset_us).0.rem_euclid(HOUR)));
                }
                timebase.segments.push(Segment {
                    file: self.file,
                    first_line_number: line_number,
                    range: (at, at),
                    lacks_year,
                    lacks_zone,
                    is_dst: is_clock_change.then_some(false),
                    correction_years: (!lacks_year).then_some(0),
                    correction_us: 0,
                });
            }
        }
        LineTime { at, segment_index: timebase.segments.len() as u32 - 1 }
    }

    /// Applies `end_year`, if known, to this file's segments that still have no year.
    pub fn finish(&self, timebase: &mut Timebase) {
        let segments = &mut timebase.segments[self.first_segment_index..];
        if let (Some(year), Some((_, end))) =
            (self.end_year, enclosing_range(segments.iter().map(|segment| segment.range)))
        {
            segments.iter_mut().for_each(|segment| _ = segment.correction_years.get_or_insert(year - end.year()));
        }
    }

    /// Adds a year to `date`, chosen so that it follows the previous line. For a file's first line, chooses the year
    /// that puts it closest to the files already read.
    fn with_inferred_year(&self, date: Instant, timebase: &Timebase) -> Instant {
        if let Some(previous) = self.previous_time {
            let earliest = previous.plus(-MAX_BACKWARD_STEP_US);
            let at = date.with_year(earliest.year());
            return if at >= earliest { at } else { date.with_year(earliest.year() + 1) };
        }
        let at = date.with_year(self.end_year.unwrap_or(self.time_defaults.year));
        let known_range = enclosing_range(timebase.segments.iter().map(|segment| segment.range));
        known_range.map_or(at, |known_range| date.with_year(at.year() + year_shift_toward(at, known_range)))
    }

    /// Whether the step back from the previous line to `at` matches the end of daylight saving time in Europe, North
    /// America or Australia.
    fn is_dst_end(&self, at: Instant, zone_offset_us: i64) -> bool {
        let Some(previous) = self.previous_time.filter(|previous| previous.since(at) >= MIN_CLOCK_CHANGE_US) else {
            return false;
        };
        let (previous_local, local_time) =
            (previous.plus(zone_offset_us).utc_datetime(), at.plus(zone_offset_us).utc_datetime());
        self.forward_steps > self.backward_steps
            && (previous_local.date(), previous_local.hour()) == (local_time.date(), local_time.hour())
            && local_time.weekday() == Weekday::Sunday
            && matches!(
                (local_time.month(), local_time.day(), local_time.hour()),
                (10, 25.., 0..=3) | (4 | 11, ..=7, 1..=2)
            )
    }
}

impl Timebase {
    /// Assigns a year to every segment that still lacks one. Call once, after the last file.
    pub fn finish(&mut self, assumed: Assumed) {
        let (dated_segments, undated_segments): (Vec<&Segment>, Vec<_>) =
            self.segments.iter().partition(|segment| segment.correction_years.is_some());
        let dated_range = enclosing_range(
            dated_segments
                .iter()
                .map(|segment| (segment.corrected_time(segment.range.0), segment.corrected_time(segment.range.1))),
        );
        if let Some((_, end)) = enclosing_range(undated_segments.iter().map(|segment| segment.range)) {
            let years =
                dated_range.map_or(assumed.year.saturating_sub(end.year()), |range| year_shift_toward(end, range));
            self.segments.iter_mut().for_each(|segment| _ = segment.correction_years.get_or_insert(years));
        }
        self.ranges_around_dst_end = [true, false].map(|is_dst| {
            let segments = self.segments.iter().filter(|segment| segment.is_dst == Some(is_dst));
            enclosing_range(segments.map(|segment| segment.range))
        });
    }

    /// Returns the start of the repeated hour, if local times showed the end of daylight saving time.
    pub const fn dst_end(&self) -> Option<Instant> {
        self.repeated_hour_start
    }

    /// Returns a line's time with the year, zone and daylight saving corrections applied.
    pub fn corrected_time(&self, LineTime { at, segment_index }: LineTime) -> Instant {
        let Some(segment) = self.segments.get(segment_index as usize) else { return at };
        // Subtract an hour from lines logged before daylight saving time ended, because the assumed zone is the one in
        // effect at the end of the logs.
        let is_dst = segment.lacks_zone && self.is_dst(at, segment);
        segment.corrected_time(at).plus(if is_dst { -HOUR } else { 0 })
    }

    /// The index of the segment that contains a line.
    pub fn segment_index_of(&self, file: usize, line_number: u64) -> Option<u32> {
        let index = self
            .segments
            .partition_point(|segment| (segment.file, segment.first_line_number) <= (file, line_number))
            .checked_sub(1)?;
        (self.segments[index].file == file).then_some(index as u32)
    }

    fn is_dst(&self, at: Instant, segment: &Segment) -> bool {
        let (Some(hour_start), [Some(dst_range), Some(standard_range)]) =
            (self.repeated_hour_start, self.ranges_around_dst_end)
        else {
            return false;
        };
        match at.since(hour_start) {
            ..0 => true,
            // This hour occurs twice. If the segment does not show which occurrence applies, choose the one whose known
            // lines are closer to `at`.
            0..HOUR => segment
                .is_dst
                .unwrap_or_else(|| distance_to_range_us(at, dst_range) < distance_to_range_us(at, standard_range)),
            _ => false,
        }
    }
}

impl Segment {
    fn corrected_time(&self, at: Instant) -> Instant {
        let years = self.correction_years.filter(|years| *years != 0);
        years.map_or(at, |years| at.with_year(at.year().saturating_add(years))).plus(self.correction_us)
    }
}

/// The smallest range that contains all of the ranges.
pub(in crate::input) fn enclosing_range(
    ranges: impl Iterator<Item = (Instant, Instant)>,
) -> Option<(Instant, Instant)> {
    ranges.reduce(|union, range| (union.0.min(range.0), union.1.max(range.1)))
}

fn distance_to_range_us(at: Instant, (from, to): (Instant, Instant)) -> i64 {
    from.since(at).max(at.since(to)).max(0)
}

/// Returns the years to add to `at` to bring it closest to `range`. Ties go to the latest year.
fn year_shift_toward(at: Instant, range: (Instant, Instant)) -> i64 {
    let end_year = range.1.year();
    let closest_year = [end_year + 1, end_year, end_year - 1]
        .into_iter()
        .min_by_key(|year| distance_to_range_us(at.with_year(*year), range));
    closest_year.unwrap_or(end_year) - at.year()
}

/// Infers the zone of `outer`, in minutes east of UTC, from `inner`, which is the same instant with a zone. The result
/// is rounded to a quarter of an hour.
fn infer_outer_zone(outer: &LogTimestamp, inner: &LogTimestamp) -> Option<i64> {
    const QUARTER_HOUR: i64 = 15 * MINUTE;
    if outer.has_zone || !inner.has_zone {
        return None;
    }
    let years = if outer.has_year { 0 } else { year_shift_toward(outer.at, (inner.at, inner.at)) };
    let quarter_hours =
        (outer.at.with_year(outer.at.year() + years).since(inner.at) + QUARTER_HOUR / 2).div_euclid(QUARTER_HOUR);
    (-48..=56).contains(&quarter_hours).then_some(quarter_hours * 15)
}
