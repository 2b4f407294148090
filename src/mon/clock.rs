//! Models clock skew. Each host's wall clock is stored as an offset from virtual (simulated) time.

use super::{Span, Time, named};

/// How far a wall clock is ahead of the correct time, in milliseconds. Negative if the clock is behind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClockOffset(i32);

impl ClockOffset {
    /// The offset of a clock that shows the correct time.
    pub const ZERO: Self = Self(0);

    /// The largest offset in either direction: one hour. Larger skews break authentication, which is not simulated.
    pub const MAX: Self = Self(3_600_000);

    /// Creates an offset from milliseconds, clamped to [`Self::MAX`] in both directions.
    pub const fn from_ms(ms: i32) -> Self {
        if ms.unsigned_abs() > Self::MAX.0.unsigned_abs() { Self(Self::MAX.0 * ms.signum()) } else { Self(ms) }
    }

    /// Returns the offset in milliseconds.
    pub const fn as_ms(self) -> i32 {
        self.0
    }

    /// Returns the absolute difference between two clocks.
    #[doc(hidden)]
    pub const fn distance(self, other: Self) -> Span {
        Span::from_ms(self.0.abs_diff(other.0) as u64)
    }

    /// Returns the time that this clock shows at virtual time `time`, in microseconds. The result can be negative if
    /// the clock is behind.
    #[doc(hidden)]
    pub const fn reading(self, time: Time) -> i64 {
        (time.as_micros() as i64).saturating_add(self.0 as i64 * 1_000)
    }

    /// Returns the virtual time at which this clock shows `wall_time_us`, clamped to the start of the run.
    #[doc(hidden)]
    pub const fn time_of(self, wall_time_us: i64) -> Time {
        let virtual_time_us = wall_time_us.saturating_sub(self.0 as i64 * 1_000);
        Time(if virtual_time_us < 0 { 0 } else { virtual_time_us as u64 })
    }
}

named! {
    /// Whether a monitor's read lease is still valid, according to that monitor's own clock.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum LeaseState by name {
        Valid => "valid",
        Expired => "expired",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_clock_can_show_a_negative_time() {
        let slow_clock = ClockOffset::from_ms(-60_000);
        let wall_time_us = slow_clock.reading(Time::from_ms(5_000));
        assert_eq!(wall_time_us, -55_000_000);
        assert_eq!(slow_clock.time_of(wall_time_us), Time::from_ms(5_000));
        assert_eq!(ClockOffset::ZERO.time_of(wall_time_us), Time::ZERO);
    }

    #[test]
    fn offsets_are_clamped_to_one_hour() {
        let (max_offset, min_offset) = (ClockOffset::from_ms(i32::MAX), ClockOffset::from_ms(i32::MIN));
        assert_eq!(max_offset, ClockOffset::MAX);
        assert_eq!(min_offset.distance(max_offset), Span::from_secs(7_200));
    }
}
