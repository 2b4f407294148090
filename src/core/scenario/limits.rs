//! Limits on the sizes and values in a document. Exceeding one is a parse error. Times are in microseconds.

use crate::mon::rank::MONITORS_MAX;
use crate::mon::release::options::Unit;
use crate::text::{Phrase, phrase};

/// The maximum size of a document, in bytes.
pub const DOCUMENT_MAX: usize = 1 << 20;
pub const MONS_MAX: u64 = MONITORS_MAX as u64;
pub const TIME_MAX: u64 = 10 * 24 * HOUR_US;
pub const LATENCY_MAX: u64 = HOUR_US;
/// The highest message number in a reference such as `propose 2 -> 4 #3`.
pub const ORDINAL_MAX: u64 = 1_000_000_000;
/// The shortest interval of an `every` line.
pub const PERIOD_MIN: u64 = 1_000;
/// The highest election or monmap epoch. It leaves ample room to increment an epoch without overflow.
pub const EPOCH_MAX: u64 = 1_000_000_000;
pub const VERSION_MAX: u64 = 1_000_000_000;
pub const COMMITS_MAX: u64 = 10_000;
/// The maximum number of actions in a script, counting each repetition.
pub const SCRIPT_MAX: usize = 10_000;
/// The maximum length of any list other than the script.
pub const LINES_MAX: usize = 2_000;
/// The maximum number of `compare` lines.
pub const CHANGES_MAX: usize = 8;
pub const TITLE_MAX: usize = 200;
pub const NOTE_MAX: usize = 2_000;
pub const NAME_MAX: usize = 64;
/// The minimum and maximum of an option that is a duration.
pub const OPTION_SPAN: (u64, u64) = (10_000, 24 * HOUR_US);
/// The minimum and maximum of an option that is a factor, in thousandths.
pub const OPTION_FACTOR: (u64, u64) = (10, 1_000_000);
pub const OPTION_COUNT: (u64, u64) = (0, 1_000_000_000);
/// The minimum and maximum score margin, in millionths.
pub const OPTION_MARGIN: (u64, u64) = (0, 100_000_000);

const HOUR_US: u64 = 3_600_000_000;

/// Returns the multiplier that converts an option's written value to its stored value, such as seconds to microseconds.
/// Also returns the inclusive range of stored values.
pub const fn option_scale_and_range(unit: Unit) -> (u32, (u64, u64)) {
    match unit {
        Unit::Seconds => (1_000_000, OPTION_SPAN),
        Unit::Factor => (1_000, OPTION_FACTOR),
        Unit::Count => (1, OPTION_COUNT),
        Unit::Margin => (1_000_000, OPTION_MARGIN),
        Unit::Strategy => (1, (1, 3)),
        Unit::Flag => (1, (0, 1)),
        Unit::Names => (1, (0, u64::MAX)),
    }
}

pub(crate) const fn describe_time_limit(limit_us: u64) -> Phrase {
    if limit_us == LATENCY_MAX { phrase::DocHour } else { phrase::DocDays }
}
/// The number of errors to collect before parsing stops.
pub(crate) const ERRORS_MAX: usize = 100;
