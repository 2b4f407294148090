//! Virtual time, in whole microseconds. The operators saturate instead of overflowing.

use std::fmt;
use std::ops::{Add, AddAssign, Div, Mul, Sub};

use serde::{Deserialize, Serialize};

/// An instant of virtual time: microseconds since the scenario began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Time(pub u64);

/// A length of virtual time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span(pub u64);

impl Time {
    /// The start of the scenario.
    pub const ZERO: Self = Self(0);

    /// A time after every event.
    #[doc(hidden)]
    pub const MAX: Self = Self(u64::MAX);

    /// Returns the time `ms` milliseconds after the start.
    pub const fn from_ms(ms: u64) -> Self {
        Self(ms.saturating_mul(1_000))
    }

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later.
    pub const fn since(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }

    /// Returns the microseconds since the start.
    #[doc(hidden)]
    pub const fn as_micros(self) -> u64 {
        self.0
    }

    /// Returns the previous microsecond, or the start if there is none.
    #[doc(hidden)]
    pub const fn just_before(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// Returns the next microsecond.
    #[doc(hidden)]
    pub const fn just_after(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// Rounds up to a multiple of `unit`, which must not be zero.
    #[doc(hidden)]
    pub const fn round_up(self, unit: Span) -> Self {
        Self(self.0.next_multiple_of(unit.0))
    }

    /// Rounds down to a multiple of `unit`, which must not be zero.
    #[doc(hidden)]
    pub const fn round_down(self, unit: Span) -> Self {
        Self(self.0 - self.0 % unit.0)
    }

    /// Returns the time halfway to `other`, rounded down.
    #[doc(hidden)]
    pub const fn midpoint(self, other: Self) -> Self {
        Self(self.0.midpoint(other.0))
    }
}

impl Span {
    /// A span of zero length.
    pub const ZERO: Self = Self(0);

    /// The shortest span that is not zero.
    #[doc(hidden)]
    pub const MICROSECOND: Self = Self(1);

    /// One second.
    #[doc(hidden)]
    pub const SECOND: Self = Self::from_secs(1);

    /// Creates a span from milliseconds.
    pub const fn from_ms(ms: u64) -> Self {
        Self(ms.saturating_mul(1_000))
    }

    /// Creates a span from seconds.
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs.saturating_mul(1_000_000))
    }

    /// Multiplies by a factor given in thousandths, rounding down. Ceph's factors are decimals such as 0.6.
    pub const fn times_milli(self, thousandths: u64) -> Self {
        Self(self.0.saturating_mul(thousandths) / 1_000)
    }

    /// Returns the length in microseconds.
    #[doc(hidden)]
    pub const fn as_micros(self) -> u64 {
        self.0
    }

    /// Rounds up to a multiple of `unit`, which must not be zero.
    #[doc(hidden)]
    pub const fn round_up(self, unit: Self) -> Self {
        Self(self.0.next_multiple_of(unit.0))
    }
}

impl Add<Span> for Time {
    type Output = Self;
    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl AddAssign<Span> for Time {
    fn add_assign(&mut self, span: Span) {
        *self = *self + span;
    }
}

#[doc(hidden)]
impl Sub<Span> for Time {
    type Output = Self;
    fn sub(self, span: Span) -> Self {
        Self(self.0.saturating_sub(span.0))
    }
}

impl Add for Span {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl Sub for Span {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

#[doc(hidden)]
impl Mul<u64> for Span {
    type Output = Self;
    fn mul(self, factor: u64) -> Self {
        Self(self.0.saturating_mul(factor))
    }
}

#[doc(hidden)]
impl Div<u64> for Span {
    type Output = Self;
    fn div(self, divisor: u64) -> Self {
        Self(self.0 / divisor)
    }
}

/// Formats microseconds as seconds with zero, three or six decimals: `12`, `12.400`, `0.000040`.
fn format_seconds(total_micros: u64, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let secs = total_micros / 1_000_000;
    let micros = total_micros % 1_000_000;
    if micros == 0 {
        write!(f, "{secs}")
    } else if micros.is_multiple_of(1_000) {
        write!(f, "{secs}.{:03}", micros / 1_000)
    } else {
        write!(f, "{secs}.{micros:06}")
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        format_seconds(self.0, f)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        format_seconds(self.0, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arithmetic_saturates_at_both_ends() {
        assert_eq!(Time::ZERO.just_before(), Time::ZERO);
        assert_eq!(Time::from_ms(999) - Span::SECOND, Time::ZERO);
        assert_eq!(Time::MAX.just_after(), Time::MAX);
        assert_eq!(Span::SECOND * u64::MAX, Span(u64::MAX));
    }

    #[test]
    fn rounding_gives_the_nearest_multiple_on_each_side() {
        let unit = Span(7);
        for time in (0..50).map(Time) {
            let below = time.round_down(unit);
            let above = time.round_up(unit);
            assert!(below.0.is_multiple_of(unit.0) && below <= time && time.since(below) < unit, "{time}");
            assert!(above.0.is_multiple_of(unit.0) && above >= time && above.since(time) < unit, "{time}");
        }
    }
}
