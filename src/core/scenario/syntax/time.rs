//! The syntax of times, for scenarios, attributes, form fields and CLI options. All results are in microseconds.

use super::characters::{is_blank, plain_chars, to_plain};
use super::{Cursor, Number};

const UNITS: [(u64, &[&str]); 6] = [
    (1, &["us", "µs", "usec", "microsecond", "microseconds", "微秒"]),
    (1_000, &["ms", "msec", "millisecond", "milliseconds", "毫秒"]),
    (1_000_000, &["s", "sec", "secs", "second", "seconds", "sek", "秒"]),
    (60_000_000, &["m", "min", "mins", "minute", "minutes", "分钟"]),
    (3_600_000_000, &["h", "hour", "hours", "小时"]),
    (86_400_000_000, &["d", "day", "days"]),
];

/// Parses a time such as `12s`, `1,5 min` or `1h30m`.
pub fn parse_time(text: &str) -> Option<u64> {
    let mut cursor = Cursor::new(text.trim_matches(is_blank));
    take_time(&mut cursor).filter(|_| cursor.rest.is_empty())
}

/// Like [`parse_time`], but also accepts a number without a unit, as a multiple of `unit_us`.
pub fn parse_time_with_default_unit(text: &str, unit_us: u64) -> Option<u64> {
    Number::parse_typed(text.trim()).map_or_else(|| parse_time(text), |number| number.times(unit_us))
}

/// Consumes a time. After a failure, the cursor's position is unspecified.
pub(crate) fn take_time(cursor: &mut Cursor<'_>) -> Option<u64> {
    let (mut total_us, mut last_unit_us) = take_component(cursor)?;
    loop {
        let mut ahead = cursor.clone();
        let is_spaced = !ahead.take_while(is_blank).is_empty();
        // `1m 30s` is one time, but `20ms 60ms` is two.
        let component = take_component(&mut ahead).filter(|(_, unit_us)| !is_spaced || *unit_us < last_unit_us);
        let Some((micros, unit_us)) = component else { return Some(total_us) };
        (total_us, last_unit_us, *cursor) = (total_us.checked_add(micros)?, unit_us, ahead);
    }
}

/// Consumes the start of a range such as `20ms..60ms` or `20-60 ms`, and leaves the cursor at the second time. Returns
/// the first time and its source text.
pub(crate) fn take_range_start<'a>(cursor: &mut Cursor<'a>) -> Option<(u64, &'a str)> {
    let start = cursor.clone();
    let time = take_time(cursor);
    if time.is_none() {
        *cursor = start.clone();
        take_number_text(cursor);
    }
    let source = cursor.since(&start);
    cursor.take_while(is_blank);
    ["...", "..", "…", "-"].iter().find(|separator| cursor.eat_plain(separator))?;
    cursor.take_while(is_blank);
    let with_shared_unit = || Number::parse_typed(source)?.times(take_component(&mut cursor.clone())?.1);
    Some((time.or_else(with_shared_unit)?, source))
}

/// Consumes a number and its unit. Returns the time and the length of the unit.
fn take_component(cursor: &mut Cursor<'_>) -> Option<(u64, u64)> {
    let number = Number::parse_typed(take_number_text(cursor))?;
    cursor.take_while(is_blank);
    let unit: String = plain_chars(cursor.take_while(char::is_alphabetic)).collect();
    let (unit_us, _) = UNITS.iter().find(|(_, names)| names.iter().any(|name| name.eq_ignore_ascii_case(&unit)))?;
    Some((number.times(*unit_us)?, *unit_us))
}

fn take_number_text<'a>(cursor: &mut Cursor<'a>) -> &'a str {
    let start = cursor.clone();
    let is_digit = |c| to_plain(c).is_ascii_digit();
    cursor.take_while(is_digit);
    let mut ahead = cursor.clone();
    if (ahead.eat_plain(".") || ahead.eat_plain(",")) && !ahead.take_while(is_digit).is_empty() {
        *cursor = ahead;
    }
    cursor.since(&start)
}

/// Formats microseconds in a suitable unit: `12s`, `1.5s`, `20ms`, `40us`.
pub(crate) fn format_duration(micros: u64) -> String {
    if micros >= 1_000_000 || micros == 0 {
        format!("{}s", Number::millionths(micros))
    } else if micros.is_multiple_of(1_000) {
        format!("{}ms", micros / 1_000)
    } else {
        format!("{micros}us")
    }
}
