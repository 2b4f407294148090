//! The `Instant` type for log timestamps, with parsing and formatting.

use std::fmt;

use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::Offset;

use super::timestamp;

/// Microseconds since the Unix epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Instant(pub i64);

pub const SECOND: i64 = 1_000_000;
pub const MINUTE: i64 = 60 * SECOND;
pub const HOUR: i64 = 60 * MINUTE;
pub const DAY: i64 = 24 * HOUR;

impl Instant {
    /// Returns the microseconds since `earlier`, which are negative if `earlier` is later.
    pub const fn since(self, earlier: Self) -> i64 {
        self.0.saturating_sub(earlier.0)
    }

    #[must_use]
    pub const fn plus(self, micros: i64) -> Self {
        Self(self.0.saturating_add(micros))
    }

    /// The year in UTC.
    pub const fn year(self) -> i64 {
        // Computed without jiff, because this public function must stay `const`.
        let days = self.0.div_euclid(DAY) + 719_162; // since 1 January of year 1
        let centuries = (4 * days + 3).div_euclid(146_097);
        (4 * (days + centuries - centuries.div_euclid(4)) + 3).div_euclid(1_461) + 1
    }

    /// Parses `2026-12-25`, `2026-12-25 00:28` or `2026-12-25T00:28:56.5+02:00`.
    ///
    /// A date alone means its midnight. A time without an offset is `zone_minutes` east of UTC.
    pub fn parse(text: &str, zone_minutes: i64) -> Option<Self> {
        let (date, rest) = text.trim().split_at_checked(10)?;
        let rest = if rest.is_empty() { "00:00" } else { rest.strip_prefix(['T', 't', ' '])? };
        let zone_start = rest.find(['+', '-', 'Z', 'z', 'U', ' ']).unwrap_or(rest.len());
        let (time, zone_text) = rest.split_at(zone_start);
        let offset_minutes = match zone_text.trim_start() {
            "" => zone_minutes,
            "UTC" | "z" => 0,
            offset => parse_offset_minutes(offset)?,
        };

        let missing_seconds = if time.len() == "00:00".len() { ":00" } else { "" };
        let local_text = format!("{date}T{time}{missing_seconds}");
        let timestamp = timestamp::parse(local_text.as_bytes())?;
        if !timestamp.has_year || timestamp.length != local_text.len() {
            return None;
        }
        Some(timestamp.at.plus(offset_minutes.saturating_mul(-MINUTE)))
    }

    /// Formats the time as `2026-12-25 00:28:56 UTC`, or as `2026-12-25 02:28:56 +02:00` for a zone 120 minutes east of
    /// UTC.
    pub fn in_zone(self, zone_minutes: i64) -> String {
        let local_time = self.plus(zone_minutes.saturating_mul(MINUTE));
        format!("{} {} {}", local_time.utc_datetime().date(), local_time.time_of_day(), format_zone(zone_minutes))
    }

    /// Formats the UTC date as `2026-12-25`.
    pub fn date(self) -> String {
        self.utc_datetime().date().to_string()
    }

    /// Formats the UTC time as `09:14:24`.
    pub fn time_of_day(self) -> String {
        format!("{:.0}", self.utc_datetime().time())
    }

    /// Returns the date and time in UTC, clamped to the years that jiff supports.
    pub fn utc_datetime(self) -> DateTime {
        let nearest_valid = if self.0 < 0 { Timestamp::MIN } else { Timestamp::MAX };
        Offset::UTC.to_datetime(Timestamp::from_microsecond(self.0).unwrap_or(nearest_valid))
    }

    /// Returns midnight UTC on the given date, or `None` if the date is invalid.
    pub fn from_date(year: i64, month: i64, day: i64) -> Option<Self> {
        let date = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok()?;
        Some(Self(date.duration_since(Date::constant(1970, 1, 1)).as_secs() * SECOND))
    }

    pub(in crate::input) fn is_leap_day(self) -> bool {
        let date = self.utc_datetime().date();
        (date.month(), date.day()) == (2, 29)
    }

    /// The same day and time in another year. 29 February becomes 1 March if that is not a leap year.
    pub fn with_year(self, year: i64) -> Self {
        let date = self.utc_datetime().date();
        let offset_in_month_us = i64::from(date.day() - 1) * DAY + self.0.rem_euclid(DAY);
        Self::from_date(year, date.month().into(), 1).map_or(self, |month_start| month_start.plus(offset_in_month_us))
    }
}

/// Parses `+02`, `+0200`, `+02:00` or `Z` into minutes east of UTC.
fn parse_offset_minutes(text: &str) -> Option<i64> {
    if text.len() == "+02".len() {
        return parse_offset_minutes(&format!("{text}00"));
    }
    let (minutes, length) = timestamp::parse_zone(text.as_bytes())?;
    (length == text.len()).then_some(minutes)
}

/// Formats an offset as `UTC` or `+02:00`.
pub fn format_zone(minutes: i64) -> String {
    if minutes == 0 {
        return "UTC".to_owned();
    }
    let sign = if minutes < 0 { '-' } else { '+' };
    let abs_minutes = minutes.unsigned_abs();
    format!("{sign}{:02}:{:02}", abs_minutes / 60, abs_minutes % 60)
}

/// Formats the time as `2026-11-23T03:24:04.374524Z`.
impl fmt::Display for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.6}Z", self.utc_datetime())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_year_agrees_with_the_calendar() {
        for year in -500..2_500 {
            let start = Instant::from_date(year, 1, 1).expect("a date");
            assert_eq!((start.plus(-1).year(), start.year()), (year - 1, year));
        }
    }

    #[test]
    fn times_are_parsed_in_the_given_zone() {
        for (text, utc) in [
            ("2026-12-25", "2026-12-24 22:00:00 UTC"),
            ("2026-12-25 02:28", "2026-12-25 00:28:00 UTC"),
            ("2026-12-25T02:28:56.9", "2026-12-25 00:28:56 UTC"),
            ("2026-12-25T02:28Z", "2026-12-25 02:28:00 UTC"),
            ("2026-12-25 02:28:56 UTC", "2026-12-25 02:28:56 UTC"),
            ("2026-12-25 02:28:56 -05:30", "2026-12-25 07:58:56 UTC"),
            ("2026-12-25T02:28:56+0100", "2026-12-25 01:28:56 UTC"),
            ("2026-12-25T02:28+01", "2026-12-25 01:28:00 UTC"),
        ] {
            assert_eq!(Instant::parse(text, 120).map(|at| at.in_zone(0)).as_deref(), Some(utc), "{text}");
        }
        for text in [
            "",
            "today",
            "2026-02-30",
            "2026-12-25 2",
            "2026-12-25 25:00",
            "2026-12-25 02:28+99:99",
            "2026-12-25 02:28Z02",
            "主主主主",
        ] {
            assert_eq!(Instant::parse(text, 0), None, "{text}");
        }
    }

    #[test]
    fn times_are_printed_with_their_zone() {
        let at = Instant::parse("2026-12-25 00:28:56", 0).expect("a time");
        assert_eq!(at.in_zone(120), "2026-12-25 02:28:56 +02:00");
        assert_eq!(at.in_zone(-210), "2026-12-24 20:58:56 -03:30");
        assert!(!Instant(i64::MIN).in_zone(i64::MAX).is_empty());
    }
}
