//! Formats names, lists and durations for findings.

use monscope_core::status_import::observation::parse_rank_placeholder;
use monscope_core::text::{LocalizedText, Phrase};

use crate::phrase;

/// Formats a monitor's name as `mon.a`, `rank 0`, or `the monitor` if the input does not name it.
pub(crate) fn name(monitor: &str) -> LocalizedText {
    match parse_rank_placeholder(monitor) {
        Some(rank) => phrase::ReportRank.with("rank", rank as u64),
        None if monitor.is_empty() => phrase::ReportUnnamed.into(),
        None => Phrase::verbatim("mon.{name}").with("name", monitor),
    }
}

/// Formats a list of monitors: `mon.a, mon.b and mon.c`.
pub(crate) fn names<S: AsRef<str>>(monitors: &[S]) -> LocalizedText {
    join_names(monitors, phrase::ListAnd)
}

pub(crate) fn join_names<S: AsRef<str>>(monitors: &[S], conjunction: Phrase) -> LocalizedText {
    LocalizedText::list(monitors.iter().map(|monitor| name(monitor.as_ref())), conjunction)
}

/// Formats a duration in seconds, minutes, hours or days, with about two significant digits.
pub(crate) fn format_duration(seconds: f64) -> LocalizedText {
    let (phrase, amount) = match seconds.abs() {
        seconds if seconds < 120.0 => (phrase::Seconds, seconds),
        seconds if seconds < 7_200.0 => (phrase::ReportMinutes, seconds / 60.0),
        seconds if seconds < 172_800.0 => (phrase::ReportHours, seconds / 3_600.0),
        seconds => (phrase::ReportDays, seconds / 86_400.0),
    };
    let decimals = match amount {
        ..0.995 => 2,
        ..9.95 => 1,
        _ => 0,
    };
    phrase.with("n", format!("{amount:.decimals$}"))
}
