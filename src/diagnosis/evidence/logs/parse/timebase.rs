//! Converts log timestamps to UTC instants, inferring the year and time zone where they are missing.
//!
//! Each line gets a provisional time at once. Later lines and other files can reveal a better year or zone, so files
//! are divided into segments whose lines all need the same correction.

use jiff::civil::Weekday;
use monscope_core::input::instant::{DAY, HOUR, Instant, MINUTE, SECOND};
use monscope_core::input::timestamp::LogTimestamp;

use super::event::Provenance;
use super::header::Entry;
use crate::evidence::logs::reader::TimeDefaults;

/// Maximum number of segments. Bounds memory for input whose timestamp format changes on every line.
const MAX_SEGMENTS: usize = 100_000;
/// Maximum backward step between dates without a year. After a larger step, the date belongs to the next year.
const MAX_BACKWARD_STEP_US: i64 = 60 * DAY;
/// Minimum backward step that can be a clock change. Smaller steps are treated as out-of-order lines.
const MIN_CLOCK_CHANGE_US: i64 = 5 * MINUTE;
/// Every time zone's offset is a multiple of this duration.
const QUARTER_HOUR: i64 = 15 * MINUTE;
/// Maximum time that a tool such as journald normally takes to relay a line.
const MAX_RELAY_DELAY_US: i64 = 5 * SECOND;

/// The zones that timestamps show, in minutes east of UTC. They differ if the daemon runs in a container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Zones {
    pub(crate) host: Option<i16>,
    pub(crate) daemon: Option<i16>,
}

impl Zones {
    fn or(self, other: Self) -> Self {
        Self { host: self.host.or(other.host), daemon: self.daemon.or(other.daemon) }
    }

    fn agrees_with(self, other: Self) -> bool {
        self.or(other) == other.or(self)
    }
}

/// The zone in which a daemon writes timestamps that name none, according to the tool that relays its lines.
#[derive(Clone, Copy)]
enum DaemonZone {
    SameAsHost,
    Other(i16),
}

/// A log line's time before its year and zone are corrected, and the index of the segment that holds the correction.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LineTime {
    pub(crate) at: Instant,
    pub(crate) segment_index: u32,
}

/// Consecutive lines of one file whose times all need the same correction.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Segment {
    pub(crate) file: usize,
    first_line_number: u64,
    /// The earliest and latest time of the segment's lines, before correction.
    pub(crate) range: (Instant, Instant),
    pub(crate) lacks_year: bool,
    pub(crate) lacks_zone: bool,
    /// The zone in which times that lack one are read, in minutes east of UTC.
    pub(crate) assumed_zone: i64,
    /// Whether the host's zone is assumed to be UTC only because a daemon logs in UTC, as it does in any container.
    pub(crate) has_daemon_utc: bool,
    pub(crate) shown_zones: Zones,
    /// Whether any line has only a timestamp in the syslog format, which is in the host's zone.
    pub(crate) has_syslog_times: bool,
    /// Whether the lines are of February 29 without a year. Their provisional date is March 1 in a common year.
    is_leap_day: bool,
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
pub(crate) struct Timebase {
    pub(crate) segments: Vec<Segment>,
    /// The start of the hour that occurs twice when daylight saving time ends, in local time.
    pub(crate) repeated_hour_start: Option<Instant>,
    /// The local time ranges of the segments before and after the end of daylight saving time, in that order.
    ranges_around_dst_end: [Option<(Instant, Instant)>; 2],
}

/// Tracks the year, time zone and line order of the file that is being read.
pub(crate) struct FileClock {
    file: usize,
    first_segment_index: usize,
    time_defaults: TimeDefaults,
    /// The file's zone in minutes east of UTC, inferred from a line with both a local and a zoned timestamp.
    zone_minutes: Option<i16>,
    daemon_zone: Option<DaemonZone>,
    /// The zone of the latest timestamp that showed one. It keeps the times of a paste in order until all are read.
    last_shown_zone: Option<i16>,
    has_year: bool,
    /// The year in which the file ends, if a journal header gives it.
    pub(crate) end_year: Option<i64>,
    previous_time: Option<Instant>,
    /// The number of lines whose time is later than that of the previous line.
    forward_steps: u64,
    /// The number of lines whose time is earlier than that of the previous line.
    backward_steps: u64,
}

impl FileClock {
    pub(crate) fn new(file: usize, time_defaults: TimeDefaults, timebase: &Timebase) -> Self {
        Self {
            file,
            first_segment_index: timebase.segments.len(),
            time_defaults,
            zone_minutes: None,
            daemon_zone: None,
            last_shown_zone: None,
            has_year: false,
            end_year: None,
            previous_time: None,
            forward_steps: 0,
            backward_steps: 0,
        }
    }

    /// Whether the newest line comes first, as from `journalctl -r`. The margin allows for lines that are merely out of
    /// order.
    pub(crate) const fn is_reversed(&self) -> bool {
        self.backward_steps > 2 * self.forward_steps + 1
    }

    /// Returns a line's time, using the best year and zone known so far.
    pub(super) fn provisional_time(
        &mut self,
        entry: &Entry<'_>,
        line_number: u64,
        timebase: &mut Timebase,
    ) -> LineTime {
        let (timestamp, shown_zones) = self.read_zones(entry, timebase);
        self.last_shown_zone = shown_zones.host.or(shown_zones.daemon).or(self.last_shown_zone);
        let assumed_zone = if timestamp.has_zone { 0 } else { self.local_zone() };
        let zone_offset_us = assumed_zone.saturating_mul(MINUTE);
        let dated = if timestamp.has_year { timestamp.at } else { self.with_inferred_year(timestamp.at, timebase) };
        let at = dated.plus(-zone_offset_us);
        if timestamp.has_year && !self.has_year {
            self.learn_year(at, timebase);
        }

        let lacks_year = !self.has_year;
        let lacks_zone = !timestamp.has_zone && self.zone_minutes.is_none();
        let is_clock_change = lacks_zone && self.is_dst_end(at, zone_offset_us);
        self.step_to(at);

        let line_segment = Segment {
            file: self.file,
            first_line_number: line_number,
            range: (at, at),
            lacks_year,
            lacks_zone,
            assumed_zone: if lacks_zone { assumed_zone } else { 0 },
            has_daemon_utc: false,
            shown_zones,
            has_syslog_times: !timestamp.has_year,
            is_leap_day: timestamp.is_undated_leap_day(),
            is_dst: if is_clock_change { Some(false) } else { None },
            correction_years: if lacks_year { None } else { Some(0) },
            correction_us: 0,
        };

        // Extend the file's last segment, or start a new one if this line needs another correction.
        let is_at_segment_limit = timebase.segments.len() >= MAX_SEGMENTS;
        if let Some(segment) = self.own_segments(timebase).last_mut()
            && (is_at_segment_limit || (segment.can_extend(&line_segment) && !is_clock_change))
        {
            segment.range = range_union(segment.range, (at, at));
            segment.shown_zones = segment.shown_zones.or(shown_zones);
            segment.has_syslog_times |= line_segment.has_syslog_times;
        } else {
            if is_clock_change {
                self.mark_dst_end(at, zone_offset_us, timebase);
            }
            timebase.segments.push(line_segment);
        }
        LineTime { at, segment_index: timebase.segments.len() as u32 - 1 }
    }

    fn own_segments<'a>(&self, timebase: &'a mut Timebase) -> &'a mut [Segment] {
        &mut timebase.segments[self.first_segment_index..]
    }

    /// Returns the line's timestamp, and the zones that the line shows. If a tool such as journald prepended a second
    /// timestamp, either one can give the other its zone.
    fn read_zones(&mut self, entry: &Entry<'_>, timebase: &mut Timebase) -> (LogTimestamp, Zones) {
        let mut timestamp = entry.timestamp;
        let Some(outer) = &entry.relay_timestamp else {
            let zone = timestamp.local_zone;
            let is_by_daemon =
                entry.has_thread_id || entry.body.is_some_and(|body| body.provenance == Provenance::Copy);
            let zones =
                if is_by_daemon { Zones { host: None, daemon: zone } } else { Zones { host: zone, daemon: None } };
            return (timestamp, zones);
        };

        if !timestamp.has_zone
            && let Some(zone) = self.infer_inner_zone(outer, &timestamp)
        {
            timestamp = timestamp.with_zone(zone);
        }

        let mut host_zone = outer.local_zone;
        if !outer.has_zone
            && timestamp.has_zone
            && let Some(zone) = zone_difference(outer, timestamp.at, QUARTER_HOUR)
        {
            self.learn_zone(zone, timebase);
            host_zone = Some(zone);
        }
        (timestamp, Zones { host: host_zone, daemon: timestamp.local_zone })
    }

    /// Infers the zone of a relayed timestamp that names none, as up to Ceph Nautilus.
    fn infer_inner_zone(&mut self, outer: &LogTimestamp, inner: &LogTimestamp) -> Option<i16> {
        let is_syslog = !outer.has_year;
        if !inner.has_year || !(outer.has_zone || is_syslog) {
            return None;
        }

        // Compare only once, because a crash report repeats old lines.
        if self.daemon_zone.is_none() {
            let difference = zone_difference(outer, inner.at, MAX_RELAY_DELAY_US)?;
            self.daemon_zone = Some(match difference {
                0 if is_syslog => DaemonZone::SameAsHost,
                // A daemon in another zone than its host runs in a container, which uses UTC.
                _ if is_syslog => DaemonZone::Other(0),
                _ if outer.local_zone == Some(-difference) => DaemonZone::SameAsHost,
                _ => DaemonZone::Other(-difference),
            });
        }
        match self.daemon_zone? {
            DaemonZone::SameAsHost => outer.local_zone,
            DaemonZone::Other(zone) => Some(zone),
        }
    }

    /// Returns the best zone known so far for the file's times without one.
    fn local_zone(&self) -> i64 {
        if let Some(zone) = self.zone_minutes {
            return zone.into();
        }
        self.time_defaults.zone.or(self.last_shown_zone.map(i64::from)).unwrap_or_default()
    }

    /// Sets the file's zone. The first zone that is found also corrects the earlier lines.
    fn learn_zone(&mut self, zone: i16, timebase: &mut Timebase) {
        if self.zone_minutes.is_none() {
            for segment in self.own_segments(timebase).iter_mut().filter(|segment| segment.lacks_zone) {
                segment.assume_zone(zone.into());
                segment.lacks_zone = false;
            }
        }
        self.zone_minutes = Some(zone);
    }

    /// Corrects the year of the earlier lines, given the time of the file's first line with a year.
    fn learn_year(&mut self, at: Instant, timebase: &mut Timebase) {
        self.has_year = true;
        let latest = self.time_defaults.latest_local_time();
        let correction_years = self.previous_time.map(|previous| past_year_shift_toward(previous, (at, at), latest));
        for segment in self.own_segments(timebase) {
            segment.correction_years = correction_years;
            segment.lacks_year = false;
        }
    }

    fn step_to(&mut self, at: Instant) {
        if let Some(previous) = self.previous_time {
            self.forward_steps += u64::from(at > previous);
            self.backward_steps += u64::from(at < previous);
        }
        self.previous_time = Some(at);
    }

    /// Records that daylight saving time ended between the file's last segment and the line at `at`.
    fn mark_dst_end(&self, at: Instant, zone_offset_us: i64, timebase: &mut Timebase) {
        let Some(previous_segment) = self.own_segments(timebase).last_mut() else { return };
        previous_segment.is_dst.get_or_insert(true);

        let Instant(local_us) = at.plus(zone_offset_us);
        timebase.repeated_hour_start = Some(Instant(local_us - local_us.rem_euclid(HOUR)));
    }

    /// Applies `end_year`, if known, to this file's segments that still have no year.
    pub(crate) fn finish(&self, timebase: &mut Timebase) {
        let Some(end_year) = self.end_year else { return };
        let segments = self.own_segments(timebase);
        let Some((_, end)) = enclosing_range(segments.iter().map(|segment| segment.range)) else { return };
        correct_missing_years(segments, end_year - end.year());
    }

    /// Adds a year to `date`, chosen so that it follows the previous line. For a file's first line, chooses the year
    /// that puts it closest to the files already read.
    fn with_inferred_year(&self, date: Instant, timebase: &Timebase) -> Instant {
        let latest = self.time_defaults.latest_local_time();
        if let Some(previous) = self.previous_time {
            let earliest = previous.plus(-MAX_BACKWARD_STEP_US);
            let year = if date.with_year(earliest.year()) >= earliest { earliest.year() } else { earliest.year() + 1 };
            // If the file has no year yet, all of its lines are moved to the past later.
            let enters_future = self.has_year && previous <= latest && date.with_year(year) > latest;
            return date.with_year(if enters_future { year - 1 } else { year });
        }

        let at = date.with_year(self.end_year.unwrap_or_else(|| latest_year(date, latest)));
        match enclosing_range(timebase.segments.iter().map(|segment| segment.range)) {
            Some(known_range) => date.with_year(at.year() + year_shift_toward(at, known_range)),
            None => at,
        }
    }

    /// Whether the step back from the previous line to `at` matches the end of daylight saving time in Europe, North
    /// America or Australia.
    fn is_dst_end(&self, at: Instant, zone_offset_us: i64) -> bool {
        let Some(previous) = self.previous_time else { return false };
        // In a newest-first log, a step back is normal.
        let is_oldest_first = self.forward_steps > self.backward_steps;
        if previous.since(at) < MIN_CLOCK_CHANGE_US || !is_oldest_first {
            return false;
        }

        let previous_local = previous.plus(zone_offset_us).utc_datetime();
        let local = at.plus(zone_offset_us).utc_datetime();
        let is_same_hour = previous_local.date() == local.date() && previous_local.hour() == local.hour();
        // Clocks go back at night, on the last Sunday of October or the first Sunday of April or November.
        let is_night_of_change = local.weekday() == Weekday::Sunday
            && matches!((local.month(), local.day(), local.hour()), (10, 25.., 0..=3) | (4 | 11, ..=7, 1..=2));
        is_same_hour && is_night_of_change
    }
}

impl Timebase {
    /// Assigns a year to every segment that still lacks one. Call once, after the last file.
    pub(crate) fn finish(&mut self, assumed: TimeDefaults) {
        let dated_segments = self.segments.iter().filter(|segment| segment.correction_years.is_some());
        let undated_segments = self.segments.iter().filter(|segment| segment.correction_years.is_none());
        if let Some((_, undated_end)) = enclosing_range(undated_segments.map(|segment| segment.range)) {
            let latest = assumed.latest_local_time();
            let years = match enclosing_range(dated_segments.map(Segment::corrected_range)) {
                Some(dated_range) => past_year_shift_toward(undated_end, dated_range, latest),
                None => self.allow_for_leap_day(latest_year(undated_end, latest) - undated_end.year()),
            };
            correct_missing_years(&mut self.segments, years);
        }

        self.ranges_around_dst_end = [true, false].map(|is_dst| {
            let segments = self.segments.iter().filter(|segment| segment.is_dst == Some(is_dst));
            let bounds = segments.flat_map(|segment| {
                let (from, to) = segment.range;
                [from, to].map(|at| segment.local_time(at))
            });
            enclosing_range(bounds.map(|at| (at, at)))
        });
    }

    /// Reduces a correction of `years` until February 29, if a line has that date, falls in a leap year.
    fn allow_for_leap_day(&self, years: i64) -> i64 {
        const MAX_YEARS_BETWEEN_LEAP_DAYS: i64 = 8;
        let Some(segment) = self.segments.iter().rfind(|segment| segment.is_leap_day) else { return years };
        let (leap_day, _) = segment.range;
        let mut candidates = (years - MAX_YEARS_BETWEEN_LEAP_DAYS..=years).rev();
        candidates.find(|years| Instant::from_date(leap_day.year() + years, 2, 29).is_some()).unwrap_or(years)
    }

    /// Returns the start of the repeated hour, if local times showed the end of daylight saving time.
    pub(crate) fn dst_end(&self) -> Option<Instant> {
        let segment = self.segments.iter().rfind(|segment| segment.is_dst == Some(false))?;
        let (start, _) = segment.range;
        let since_hour_start_us = segment.local_time(start).since(self.repeated_hour_start?);
        Some(segment.corrected_time(start).plus(-since_hour_start_us))
    }

    /// Whether any provisional time needs a correction.
    pub(crate) fn has_corrections(&self) -> bool {
        self.repeated_hour_start.is_some() || self.segments.iter().any(Segment::is_corrected)
    }

    /// Returns a line's time with the year, zone and daylight saving corrections applied.
    pub(crate) fn corrected_time(&self, LineTime { at, segment_index }: LineTime) -> Instant {
        let Some(segment) = self.segments.get(segment_index as usize) else { return at };
        // Subtract an hour from lines logged before daylight saving time ended, because the assumed zone is the one in
        // effect at the end of the logs.
        let is_dst = segment.lacks_zone && self.is_dst(segment.local_time(at), segment);
        segment.corrected_time(at).plus(if is_dst { -HOUR } else { 0 })
    }

    /// The index of the segment that contains a line.
    pub(crate) fn segment_index_of(&self, file: usize, line_number: u64) -> Option<u32> {
        let starts_by_line = |segment: &Segment| (segment.file, segment.first_line_number) <= (file, line_number);
        let index = self.segments.partition_point(starts_by_line).checked_sub(1)?;
        (self.segments[index].file == file).then_some(index as u32)
    }

    /// The index of the file's last segment whose range contains the provisional time `at`.
    pub(crate) fn segment_index_at(&self, file: usize, at: Instant) -> Option<u32> {
        let contains_time = |segment: &Segment| segment.file == file && distance_to_range_us(at, segment.range) == 0;
        self.segments.iter().rposition(contains_time).map(|index| index as u32)
    }

    /// Whether the local time `at` is before the end of daylight saving time.
    fn is_dst(&self, at: Instant, segment: &Segment) -> bool {
        let Some(hour_start) = self.repeated_hour_start else { return false };
        let [Some(dst_range), Some(standard_range)] = self.ranges_around_dst_end else { return false };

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
    /// Whether a new line needs the same correction as this segment's lines.
    fn can_extend(&self, line: &Self) -> bool {
        // A correction is for lines read before the year or zone was known. A new line already includes it.
        !self.is_corrected()
            && self.lacks_year == line.lacks_year
            && self.lacks_zone == line.lacks_zone
            && (!self.lacks_zone || self.assumed_zone == line.assumed_zone)
            && self.is_leap_day == line.is_leap_day
            && self.shown_zones.agrees_with(line.shown_zones)
    }

    fn is_corrected(&self) -> bool {
        self.correction_us != 0 || self.correction_years.is_some_and(|years| years != 0)
    }

    /// Reads the segment's times in another zone.
    pub(crate) const fn assume_zone(&mut self, zone: i64) {
        self.correction_us += (self.assumed_zone - zone) * MINUTE;
        self.assumed_zone = zone;
    }

    /// Converts a provisional time to the local time in the log.
    const fn local_time(&self, at: Instant) -> Instant {
        at.plus(self.correction_us).plus(self.assumed_zone.saturating_mul(MINUTE))
    }

    fn corrected_time(&self, at: Instant) -> Instant {
        let dated = match self.correction_years {
            None | Some(0) => at,
            Some(years) if self.is_leap_day => {
                // Count from January 1, because February 29 is the 60th day, like March 1 of a common year.
                let new_year = |year| Instant::from_date(year, 1, 1).unwrap_or_default();
                new_year(at.year().saturating_add(years)).plus(at.since(new_year(at.year())))
            }
            Some(years) => at.with_year(at.year().saturating_add(years)),
        };
        dated.plus(self.correction_us)
    }

    pub(crate) fn corrected_range(&self) -> (Instant, Instant) {
        let (from, to) = self.range;
        (self.corrected_time(from), self.corrected_time(to))
    }
}

/// Sets the year correction of each segment that has none yet.
fn correct_missing_years(segments: &mut [Segment], years: i64) {
    for segment in segments {
        segment.correction_years.get_or_insert(years);
    }
}

/// The smallest range that contains all of the ranges.
pub(crate) fn enclosing_range(ranges: impl Iterator<Item = (Instant, Instant)>) -> Option<(Instant, Instant)> {
    ranges.reduce(range_union)
}

pub(crate) fn range_union(
    (from, to): (Instant, Instant),
    (other_from, other_to): (Instant, Instant),
) -> (Instant, Instant) {
    (from.min(other_from), to.max(other_to))
}

pub(crate) fn distance_to_range_us(at: Instant, (from, to): (Instant, Instant)) -> i64 {
    from.since(at).max(at.since(to)).max(0)
}

/// Returns the years to add to `at` to bring it closest to `range`. Ties go to the latest year.
fn year_shift_toward(at: Instant, range: (Instant, Instant)) -> i64 {
    let (_, end) = range;
    let end_year = end.year();
    let closest_year = [end_year + 1, end_year, end_year - 1]
        .into_iter()
        .min_by_key(|year| distance_to_range_us(at.with_year(*year), range));
    closest_year.unwrap_or(end_year) - at.year()
}

/// Like `year_shift_toward`, but does not move `at` past `latest`, unless `range` is in the future too.
fn past_year_shift_toward(at: Instant, range: (Instant, Instant), latest: Instant) -> i64 {
    let (_, end) = range;
    let years = year_shift_toward(at, range);
    if end > latest { years } else { years.min(latest_year(at, latest) - at.year()) }
}

/// Returns the last year in which the day and time of `date` are not after `latest`.
fn latest_year(date: Instant, latest: Instant) -> i64 {
    let year = latest.year();
    if date.with_year(year) <= latest { year } else { year - 1 }
}

/// Returns how many minutes the time `outer` is ahead of `inner`, if that is within `tolerance_us` of a zone's offset.
fn zone_difference(outer: &LogTimestamp, inner: Instant, tolerance_us: i64) -> Option<i16> {
    let years = if outer.has_year { 0 } else { year_shift_toward(outer.at, (inner, inner)) };
    let offset_us = outer.at.with_year(outer.at.year() + years).since(inner);
    let quarter_hours = (offset_us + QUARTER_HOUR / 2).div_euclid(QUARTER_HOUR);

    let is_close = (offset_us - quarter_hours * QUARTER_HOUR).abs() <= tolerance_us;
    // No zone is more than 14 hours from UTC.
    (is_close && quarter_hours.abs() <= 56).then(|| quarter_hours as i16 * 15)
}
