//! Parses and prints option values.

use monscope_core::mon::Time;
use monscope_core::scenario::{limits, syntax};
use monscope_core::text::Lang;

type ParseResult<T> = Result<T, &'static str>;

pub(crate) fn parse_time(text: &str) -> ParseResult<Time> {
    let micros = syntax::parse_time(text).filter(|micros| *micros <= limits::TIME_MAX);
    micros.map(Time).ok_or("expected a time such as `500ms`, `12s`, `2m` or `1h30m`, up to 10 days")
}

/// Formats a time in seconds, without trailing zeros.
pub(crate) fn format_seconds(time: Time) -> String {
    let micros = time.as_micros();
    let text = format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Parses a time zone to an offset in minutes east of UTC.
pub(crate) fn parse_zone(text: &str) -> ParseResult<i64> {
    const ERROR_MESSAGE: &str = "expected `UTC` or an offset from -23:59 to +23:59, such as `+02:00`";

    if ["Z", "UTC", "GMT"].iter().any(|name| text.eq_ignore_ascii_case(name)) {
        return Ok(0);
    }

    let digits = text.strip_prefix(['+', '-']).ok_or(ERROR_MESSAGE)?.replace(':', "");
    if digits.len() != 4 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(ERROR_MESSAGE);
    }

    let hhmm: i64 = digits.parse().map_err(|_| ERROR_MESSAGE)?;
    let hours = hhmm / 100;
    let minutes = hhmm % 100;
    if hours >= 24 || minutes >= 60 {
        return Err(ERROR_MESSAGE);
    }

    let offset = hours * 60 + minutes;
    Ok(if text.starts_with('-') { -offset } else { offset })
}

pub(crate) fn parse_size(text: &str) -> ParseResult<(u16, u16)> {
    if let Some((width, height)) = text.split_once('x')
        && let Ok(width @ 160..=4096) = width.parse()
        && let Ok(height @ 120..=4096) = height.parse()
    {
        return Ok((width, height));
    }
    Err("expected a size in pixels from `160x120` to `4096x4096`")
}

pub(crate) fn parse_lang(tag: &str) -> ParseResult<Lang> {
    Lang::from_tag(tag).ok_or("expected `en` or `zh`")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_times() {
        for (text, millis) in [("12.5s", 12_500), ("20ms", 20), ("2m", 120_000), ("1.5min", 90_000)] {
            assert_eq!(parse_time(text), Ok(Time::from_ms(millis)), "{text}");
        }
        assert_eq!(parse_time("1d1h1m1s1ms"), Ok(Time::from_ms(90_061_001)));
        for text in ["", "m", "soon", "-1m", "1m30", "1m-5s", "11d", "2分", "99999999999999999999h"] {
            assert!(parse_time(text).is_err(), "{text}");
        }
    }

    #[test]
    fn parses_zones() {
        for (text, minutes) in [("UTC", 0), ("utc", 0), ("Z", 0), ("+05:45", 345), ("-0330", -210)] {
            assert_eq!(parse_zone(text), Ok(minutes), "{text}");
        }
        for text in ["", "+99:99", "+24:00", "+02:60", "+-100", "0200", "Europe/Paris", "东八区"] {
            assert!(parse_zone(text).is_err(), "{text}");
        }
    }
}
