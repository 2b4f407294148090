//! The syntax of times, for scenarios, attributes, form fields and CLI options. All results are in microseconds.

use super::characters::{is_blank, plain_chars, to_plain};
use super::{Cursor, Number};

/// Each unit's length in microseconds, and its names.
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
    let micros = take_time(&mut cursor)?;
    cursor.rest.is_empty().then_some(micros)
}

/// Like [`parse_time`], but also accepts a number without a unit, as a multiple of `unit_us`.
pub fn parse_time_with_default_unit(text: &str, unit_us: u64) -> Option<u64> {
    match Number::parse_typed(text.trim()) {
        Some(number) => number.times(unit_us),
        None => parse_time(text),
    }
}

/// Consumes a time. After a failure, the cursor's position is unspecified.
pub fn take_time(cursor: &mut Cursor<'_>) -> Option<u64> {
    let mut previous = take_component(cursor)?;
    let mut total_us = previous.micros;
    loop {
        let mut ahead = cursor.clone();
        let is_spaced = !ahead.take_while(is_blank).is_empty();
        let Some(component) = take_component(&mut ahead) else { break };
        // `1m 30s` is one time, but `20ms 60ms` is two.
        if is_spaced && component.unit_us >= previous.unit_us {
            break;
        }

        total_us = total_us.checked_add(component.micros)?;
        previous = component;
        *cursor = ahead;
    }
    Some(total_us)
}

/// Consumes the start of a range such as `20ms..60ms` or `20-60 ms`, and leaves the cursor at the second time. Returns
/// the first time and its source text.
pub fn take_range_start<'a>(cursor: &mut Cursor<'a>) -> Option<(u64, &'a str)> {
    let start = cursor.clone();
    let time = take_time(cursor);
    // The first time may lack its unit, so go back and read only a number.
    if time.is_none() {
        *cursor = start.clone();
        take_number_text(cursor);
    }
    let source = cursor.since(&start);

    cursor.take_while(is_blank);
    let has_separator = ["...", "..", "…", "-"].iter().any(|separator| cursor.eat_plain(separator));
    if !has_separator {
        return None;
    }
    cursor.take_while(is_blank);

    if let Some(micros) = time {
        return Some((micros, source));
    }
    // A number without a unit shares the unit of the second time.
    let number = Number::parse_typed(source)?;
    let unit_us = take_component(&mut cursor.clone())?.unit_us;
    Some((number.times(unit_us)?, source))
}

/// A number and its unit, such as `30m` in `1h30m`.
struct Component {
    micros: u64,
    unit_us: u64,
}

fn take_component(cursor: &mut Cursor<'_>) -> Option<Component> {
    let number = Number::parse_typed(take_number_text(cursor))?;
    cursor.take_while(is_blank);
    let unit: String = plain_chars(cursor.take_while(char::is_alphabetic)).collect();
    let &(unit_us, _) = UNITS.iter().find(|(_, names)| names.iter().any(|name| name.eq_ignore_ascii_case(&unit)))?;
    Some(Component { micros: number.times(unit_us)?, unit_us })
}

fn take_number_text<'a>(cursor: &mut Cursor<'a>) -> &'a str {
    let start = cursor.clone();
    let is_digit = |c| to_plain(c).is_ascii_digit();
    cursor.take_while(is_digit);

    let mut ahead = cursor.clone();
    if ahead.eat_plain(".") || ahead.eat_plain(",") {
        let fraction = ahead.take_while(is_digit);
        if !fraction.is_empty() {
            *cursor = ahead;
        }
    }
    cursor.since(&start)
}

/// Formats microseconds in a suitable unit: `12s`, `1.5s`, `20ms`, `40us`.
pub fn format_duration(micros: u64) -> String {
    if micros >= 1_000_000 || micros == 0 {
        format!("{}s", Number::millionths(micros))
    } else if micros.is_multiple_of(1_000) {
        format!("{}ms", micros / 1_000)
    } else {
        format!("{micros}us")
    }
}
