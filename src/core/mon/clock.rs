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
    pub const fn distance(self, other: Self) -> Span {
        Span::from_ms(self.0.abs_diff(other.0) as u64)
    }

    /// Returns the time that this clock shows at virtual time `time`, in microseconds. The result can be negative if
    /// the clock is behind.
    pub const fn reading(self, at: Time) -> i64 {
        (at.0 as i64).saturating_add(self.0 as i64 * 1_000)
    }

    /// Returns the virtual time at which this clock shows `wall_time_us`, clamped to the start of the run.
    pub const fn time_of(self, reading: i64) -> Time {
        let at = reading.saturating_sub(self.0 as i64 * 1_000);
        Time(if at < 0 { 0 } else { at as u64 })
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
    fn a_clock_may_be_behind_at_time_zero() {
        let slow_clock = ClockOffset::from_ms(-60_000);
        let reading = slow_clock.reading(Time::from_ms(5_000));
        assert_eq!(reading, -55_000_000);
        assert_eq!(slow_clock.time_of(reading), Time::from_ms(5_000));
        assert_eq!(ClockOffset::ZERO.time_of(reading), Time::ZERO);
    }

    #[test]
    fn offsets_are_bounded() {
        let (max, min) = (ClockOffset::from_ms(i32::MAX), ClockOffset::from_ms(i32::MIN));
        assert_eq!(max, ClockOffset::MAX);
        assert_eq!(min.distance(max), Span::from_secs(7_200));
    }
}
