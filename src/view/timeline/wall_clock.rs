//! Converts times in a recording to the time of day, in UTC.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use monscope_core::mon::Time;

const DAY_US: u64 = 86_400_000_000;

/// The allowed intervals between axis ticks, in seconds.
const TICK_INTERVALS_SECS: [u64; 17] =
    [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200];

#[derive(Clone, Copy, Debug)]
pub(crate) struct WallClock {
    /// The start of the recording, in microseconds since the Unix epoch.
    start_us: i64,
    shows_day: bool,
}

impl WallClock {
    pub(crate) const fn new(start_us: i64, end: Time) -> Self {
        Self { start_us, shows_day: end.as_micros() > DAY_US }
    }

    fn date_time(self, at: Time) -> DateTime {
        let timestamp = Timestamp::from_microsecond(self.start_us.saturating_add_unsigned(at.as_micros()));
        Offset::UTC.to_datetime(timestamp.unwrap_or_default())
    }

    /// Formats a time as `09:14:23`, or as `12-25 09:14:23` if the recording is longer than a day.
    pub(crate) fn format_time(self, at: Time) -> String {
        let date_time = self.date_time(at);
        let time = format!("{:02}:{:02}:{:02}", date_time.hour(), date_time.minute(), date_time.second());
        if self.shows_day { format!("{:02}-{:02} {time}", date_time.month(), date_time.day()) } else { time }
    }

    /// Formats a time with tenths of a second, as in `09:14:23.4`.
    pub(crate) fn format_with_tenths(self, at: Time) -> String {
        format!("{}.{}", self.format_time(at), self.date_time(at).millisecond() / 100)
    }

    /// Formats the date as `2026-12-25`.
    pub(crate) fn format_date(self, at: Time) -> String {
        let date_time = self.date_time(at);
        format!("{}-{:02}-{:02}", date_time.year(), date_time.month(), date_time.day())
    }

    /// Returns the tick times from `from` to `to`. They are at least `min_step_us` apart, and aligned to the clock, for
    /// example to whole minutes.
    pub(super) fn ticks(self, from: Time, to: Time, min_step_us: u64) -> impl Iterator<Item = Time> {
        let step_us = TICK_INTERVALS_SECS
            .into_iter()
            .map(|seconds| seconds * 1_000_000)
            .find(|step_us| *step_us >= min_step_us)
            .unwrap_or_else(|| min_step_us.next_multiple_of(DAY_US));

        let from_unix_us = self.start_us.saturating_add_unsigned(from.as_micros());
        let since_previous_tick_us = from_unix_us.rem_euclid(step_us as i64) as u64;
        let first_tick_us = from.as_micros() + (step_us - since_previous_tick_us) % step_us;
        (0..).map(move |index| Time(first_tick_us + index * step_us)).take_while(move |at| *at <= to)
    }
}
