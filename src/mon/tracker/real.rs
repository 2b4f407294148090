//! A hashable `f64`, for the values that Ceph stores as doubles.

use std::cmp::Ordering;
use std::fmt;
use std::ops::{Add, Sub};

use crate::Span;
use crate::decision::Value;

/// A value that Ceph stores as a double: a score, a sum or difference of scores, or a duration.
///
/// Stored as the bits of an `f64`, so that it can implement `Eq` and `Hash`. Never negative zero. The tracker is the
/// only part of the monitor that uses floating-point arithmetic.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Real(u64);

impl Real {
    pub const ZERO: Self = Self(0);
    /// 1: the score of a link that never failed.
    pub const ONE: Self = Self(1.0_f64.to_bits());
    /// -1: the score of a monitor that must not lead.
    pub const DISALLOWED: Self = Self((-1.0_f64).to_bits());

    pub const fn of(value: f64) -> Self {
        // Adding 0.0 normalizes negative zero, and leaves all other values unchanged.
        Self((value + 0.0).to_bits())
    }

    pub const fn get(self) -> f64 {
        f64::from_bits(self.0)
    }

    /// Converts a duration to seconds.
    pub(crate) const fn seconds(span: Span) -> Self {
        Self::of(span.as_micros() as f64 / 1e6)
    }

    /// Creates a value from a fraction. `parts(5, 10_000)` has exactly the same bits as Ceph's 0.0005.
    pub const fn parts(numerator: u64, denominator: u64) -> Self {
        Self::of(numerator as f64 / denominator as f64)
    }

    /// Returns the value in billionths, rounded, for traces and for display.
    pub const fn billionths(self) -> i64 {
        let billionths = self.get() * 1e9;
        // The cast truncates, so first move half a unit away from zero.
        let half_unit = if billionths < 0.0 { -0.5 } else { 0.5 };
        (billionths + half_unit) as i64
    }
}

impl PartialOrd for Real {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        self.get().partial_cmp(&other.get())
    }
}

impl Add for Real {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self::of(self.get() + other.get())
    }
}

impl Sub for Real {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self::of(self.get() - other.get())
    }
}

/// Prints billionths, because float formatting would increase the size of the wasm module.
impl fmt::Debug for Real {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}e-9", self.billionths())
    }
}

impl Value for Real {
    fn value(self) -> i64 {
        self.billionths()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn billionths_round_to_the_nearest() {
        assert_eq!(Real::parts(5, 10_000).billionths(), 500_000);
        assert_eq!(Real::of(0.3).billionths(), 300_000_000);
        assert_eq!(Real::DISALLOWED.billionths(), -1_000_000_000);
        assert_eq!(Real::seconds(Span(1_350_000)), Real::of(1.35));
    }

    #[test]
    fn a_negative_zero_is_zero() {
        assert_eq!(Real::of(-0.0), Real::ZERO);
        assert!(Real::ONE - Real::ONE <= Real::ZERO);
    }
}
