//! Parses the timestamp formats of Ceph releases and logging tools.

use std::cell::Cell;

use super::instant::{Instant, MINUTE, SECOND};

/// Month names as `journalctl` abbreviates them in English, German, French and Spanish.
const MONTH_NAMES: [&[&str]; 12] = [
    &["jan", "janv", "ene"],
    &["feb", "févr", "fév"],
    &["mar", "mär", "mrz", "mars"],
    &["apr", "avr", "avril", "abr"],
    &["may", "mai"],
    &["jun", "juin"],
    &["jul", "juil"],
    &["aug", "août", "ago"],
    &["sep", "sept"],
    &["oct", "okt"],
    &["nov"],
    &["dec", "dez", "déc", "dic"],
];
pub const MAX_MONTH_NAME_BYTES: usize = 6;

/// A timestamp as written in a log, before any correction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogTimestamp {
    /// The time in UTC if the zone is known, or else in the host's local time.
    pub at: Instant,
    pub has_zone: bool,
    /// The writer's zone in minutes east of UTC. Tools write `Z` and Unix times in any zone, so those do not show it.
    pub local_zone: Option<i16>,
    /// Whether the year is given. Syslog omits both year and zone.
    pub has_year: bool,
    pub has_fraction: bool,
    /// The length of the timestamp's text in bytes.
    pub length: usize,
}

impl LogTimestamp {
    /// Returns this local time as if it had been written with `zone`, in minutes east of UTC.
    pub const fn with_zone(self, zone: i16) -> Self {
        Self { at: self.at.plus(-(zone as i64) * MINUTE), has_zone: true, local_zone: Some(zone), ..self }
    }

    /// Whether this is February 29 without a year.
    pub fn is_undated_leap_day(&self) -> bool {
        !self.has_year && self.at.is_leap_day()
    }
}

/// Parses a leading timestamp: `2026-11-23T03:24:04.374524+0000`, `2017-09-02 15:17:13.687831`, `Oct 03 23:16:21` or
/// `1795404296.454687`.
#[inline]
pub fn parse(bytes: &[u8]) -> Option<LogTimestamp> {
    parse_iso(bytes).or_else(|| parse_unix(bytes)).or_else(|| parse_syslog(bytes))
}

fn parse_two_digits(bytes: &[u8], offset: usize) -> Option<i64> {
    let tens = bytes.get(offset)?.wrapping_sub(b'0');
    let ones = bytes.get(offset + 1)?.wrapping_sub(b'0');
    (tens < 10 && ones < 10).then(|| i64::from(tens * 10 + ones))
}

/// Parses `23:16:21` into microseconds since midnight.
fn parse_time_of_day(bytes: &[u8], offset: usize) -> Option<i64> {
    let hours = parse_two_digits(bytes, offset)?;
    let minutes = parse_two_digits(bytes, offset + 3)?;
    let seconds = parse_two_digits(bytes, offset + 6)?;

    let has_colons = bytes[offset + 2] == b':' && bytes[offset + 5] == b':';
    let is_valid = has_colons && hours < 24 && minutes < 60 && seconds < 61;
    is_valid.then_some((hours * 3_600 + minutes * 60 + seconds) * SECOND)
}

#[inline]
fn parse_iso(bytes: &[u8]) -> Option<LogTimestamp> {
    let (date_time, rest) = bytes.split_first_chunk()?;
    let Instant(whole_second_us) = parse_date_time(date_time)?;
    let (micros, fraction_length) = parse_fraction(rest);
    let mut unix_us = whole_second_us + micros;
    let mut length = date_time.len() + fraction_length;

    let zone = parse_zone(&bytes[length..]);
    let mut local_zone = None;
    if let Some((zone_minutes, zone_length)) = zone {
        if bytes[length] != b'Z' {
            local_zone = Some(zone_minutes as i16);
        }
        unix_us -= zone_minutes * MINUTE;
        length += zone_length;
    }
    Some(LogTimestamp {
        at: Instant(unix_us),
        has_zone: zone.is_some(),
        local_zone,
        has_year: true,
        has_fraction: fraction_length > 0,
        length,
    })
}

/// Parses `2026-11-23T03:24:04`. The last result is cached, because a busy log has many lines in each second.
#[inline]
fn parse_date_time(text: &[u8; 19]) -> Option<Instant> {
    thread_local! {
        static LAST_DATE: Cell<([u8; 19], Instant)> = const { Cell::new((*b"1970-01-01T00:00:00", Instant(0))) };
    }
    let (cached_text, cached_time) = LAST_DATE.get();
    if cached_text == *text {
        return Some(cached_time);
    }

    if text[4] != b'-' || text[7] != b'-' || !matches!(text[10], b' ' | b'T') {
        return None;
    }
    let year = parse_two_digits(text, 0)? * 100 + parse_two_digits(text, 2)?;
    let month = parse_two_digits(text, 5)?;
    let day = parse_two_digits(text, 8)?;
    let at = Instant::from_date(year, month, day)?.plus(parse_time_of_day(text, 11)?);

    LAST_DATE.set((*text, at));
    Some(at)
}

/// Parses the format of `journalctl -o short-unix`: `1795404296.454687`, followed by a space.
pub fn parse_unix(bytes: &[u8]) -> Option<LogTimestamp> {
    if bytes.get(10) != Some(&b'.') || bytes.get(17) != Some(&b' ') {
        return None;
    }

    let mut seconds = 0;
    for offset in (0..10).step_by(2) {
        seconds = seconds * 100 + parse_two_digits(bytes, offset)?;
    }
    let (micros, fraction_length) = parse_fraction(&bytes[10..]);
    if fraction_length != 7 {
        return None;
    }

    let at = Instant(seconds * SECOND + micros);
    Some(LogTimestamp { at, has_zone: true, local_zone: None, has_year: true, has_fraction: true, length: 17 })
}

/// Parses `.374524`. Returns the microseconds and the bytes consumed.
fn parse_fraction(bytes: &[u8]) -> (i64, usize) {
    const SCALE_BY_DIGIT_COUNT: [i64; 7] = [1_000_000, 100_000, 10_000, 1_000, 100, 10, 1];
    let [b'.' | b',', rest @ ..] = bytes else { return (0, 0) };

    let digit_count = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let significant_digits = &rest[..digit_count.min(6)];
    let value = significant_digits.iter().fold(0, |value, digit| value * 10 + i64::from(digit - b'0'));
    (value * SCALE_BY_DIGIT_COUNT[significant_digits.len()], 1 + digit_count)
}

/// Parses `+0200`, `-05:00` or `Z`. Returns the minutes east of UTC and the bytes consumed.
pub(super) fn parse_zone(bytes: &[u8]) -> Option<(i64, usize)> {
    let sign = match bytes.first()? {
        b'Z' => return Some((0, 1)),
        b'+' => 1,
        b'-' => -1,
        _ => return None,
    };

    let colon_length = usize::from(bytes.get(3) == Some(&b':'));
    let hours = parse_two_digits(bytes, 1)?;
    let minutes = parse_two_digits(bytes, 3 + colon_length)?;
    if hours >= 24 || minutes >= 60 {
        return None;
    }
    Some((sign * (hours * 60 + minutes), 5 + colon_length))
}

/// Parses `Oct 03 23:16:21` or `Oct  3 23:16:21`, with an optional fraction.
fn parse_syslog(bytes: &[u8]) -> Option<LogTimestamp> {
    const DAY_AND_TIME_LENGTH: usize = " 03 23:16:21".len();
    let name_length = bytes.iter().take(MAX_MONTH_NAME_BYTES + 1).position(|byte| *byte == b' ')?;
    let (month_name, rest) = bytes.split_at(name_length);
    let day = match rest.get(1..4)? {
        [b' ', ones @ b'1'..=b'9', b' '] => i64::from(ones - b'0'),
        [_, _, b' '] => parse_two_digits(rest, 1)?,
        _ => return None,
    };
    let time_of_day_us = parse_time_of_day(rest, 4)?;
    let (micros, fraction_length) = parse_fraction(&rest[DAY_AND_TIME_LENGTH..]);

    // Use 2000 as a placeholder year, because a leap year accepts February 29.
    let at = Instant::from_date(2000, parse_month(month_name)?, day)?.plus(time_of_day_us + micros);
    Some(LogTimestamp {
        at,
        has_zone: false,
        local_zone: None,
        has_year: false,
        has_fraction: fraction_length > 0,
        length: name_length + DAY_AND_TIME_LENGTH + fraction_length,
    })
}

fn parse_month(name: &[u8]) -> Option<i64> {
    let name = str::from_utf8(name).ok()?.trim_end_matches('.');
    // Chinese and Japanese write a month as its number followed by `月`.
    if let Some(number) = name.strip_suffix('月') {
        return number.parse().ok();
    }
    let index =
        MONTH_NAMES.iter().position(|names| names.iter().any(|spelling| spelling.eq_ignore_ascii_case(name)))?;
    Some(index as i64 + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_timestamp_formats_are_parsed() {
        for (text, expected) in [
            ("2026-11-23T03:24:04.374524+0000 7f", "2026-11-23T03:24:04.374524Z"),
            ("2020-07-06T05:21:54.874314+0200 mon.elm", "2020-07-06T03:21:54.874314Z"),
            ("2026-10-02T03:17:41.402-0500 7f", "2026-10-02T08:17:41.402000Z"),
            ("2025-06-05T13:38:56.920138021+08:00 x", "2025-06-05T05:38:56.920138Z"),
            ("2020-03-14 11:57:47.785 7f", "2020-03-14T11:57:47.785000Z"),
            ("2012-02-29 00:00:00.000001 7f", "2012-02-29T00:00:00.000001Z"),
            ("1795404296.454687 box7", "2026-11-23T03:24:56.454687Z"),
            ("Mär 03 23:16:21 box7", "2000-03-03T23:16:21.000000Z"),
            ("févr. 29 23:16:21 box7", "2000-02-29T23:16:21.000000Z"),
            ("dic 25 23:16:21 box7", "2000-12-25T23:16:21.000000Z"),
            ("12月 25 23:16:21 box7", "2000-12-25T23:16:21.000000Z"),
            ("Oct  3 23:16:21 box7", "2000-10-03T23:16:21.000000Z"),
            ("Oct 03 23:16:21.220114 box7", "2000-10-03T23:16:21.220114Z"),
        ] {
            let timestamp = parse(text.as_bytes()).unwrap_or_else(|| panic!("{text}"));
            assert_eq!(timestamp.at.to_string(), expected, "{text}");
            assert_eq!(text.as_bytes()[timestamp.length], b' ', "{text}");
        }
        for text in ["", "2026-13-01 00:00:00", "2026-11-23 24:00:00", "2026-11-23", "Oct 03 23:16", "7f9 4"] {
            assert_eq!(parse(text.as_bytes()), None, "{text}");
        }
    }

    #[test]
    fn in_year_sets_the_year_of_a_syslog_timestamp() {
        let timestamp = parse(b"Dec 31 23:59:59").expect("a timestamp");
        assert_eq!(timestamp.at.with_year(2026).to_string(), "2026-12-31T23:59:59.000000Z");
    }
}
