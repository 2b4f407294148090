//! Exact decimal numbers, stored as an integer part and millionths to avoid floating-point rounding.

use std::fmt;

use serde::{Serialize, Serializer};

use super::characters::plain_chars;

/// An exact decimal number with at most six decimal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    /// Whether the number is below zero. There is no negative zero.
    is_negative: bool,
    integer_part: u64,
    /// The fractional part in millionths; less than a million.
    millionths: u32,
}

const MILLION: u32 = 1_000_000;

impl Number {
    pub const MINUS_ONE: Self = Self { is_negative: true, integer_part: 1, millionths: 0 };

    pub const fn whole(integer: u64) -> Self {
        Self::from_parts(integer, 0)
    }

    pub const fn thousandths(n: u64) -> Self {
        Self::from_parts(n / 1_000, (n % 1_000) as u32 * 1_000)
    }

    pub const fn millionths(n: u64) -> Self {
        Self::from_parts(n / 1_000_000, (n % 1_000_000) as u32)
    }

    pub(crate) const fn negated(self) -> Self {
        Self { is_negative: !self.is_negative && (self.integer_part > 0 || self.millionths > 0), ..self }
    }

    /// Returns whether the number is negative, and its absolute value.
    pub(crate) const fn split_sign(self) -> (bool, Self) {
        (self.is_negative, Self { is_negative: false, ..self })
    }

    const fn from_parts(integer_part: u64, millionths: u32) -> Self {
        Self { is_negative: false, integer_part, millionths }
    }

    /// Parses a JSON number. Returns `None` if it is invalid or cannot be represented exactly.
    pub fn parse(text: &str) -> Option<Self> {
        let is_negative = text.starts_with('-');
        let unsigned_text = text.strip_prefix('-').unwrap_or(text);
        let (mantissa, exponent) = match unsigned_text.split_once(['e', 'E']) {
            Some((mantissa, exponent)) => (mantissa, exponent.parse().ok()?),
            None => (unsigned_text, 0_i32),
        };
        if exponent.unsigned_abs() > 999 {
            return None;
        }

        let (integer_digits, fraction_digits) = mantissa.split_once('.').unwrap_or((mantissa, "0"));
        let is_all_digits = |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit());
        if !is_all_digits(integer_digits) || !is_all_digits(fraction_digits) {
            return None;
        }

        let magnitude = to_millionths(integer_digits, fraction_digits, exponent)?;
        Some(Self {
            is_negative: is_negative && magnitude > 0,
            integer_part: u64::try_from(magnitude / u128::from(MILLION)).ok()?,
            millionths: (magnitude % u128::from(MILLION)) as u32,
        })
    }

    /// Like [`Self::parse`], but also accepts full-width digits and an unambiguous decimal comma.
    pub(crate) fn parse_typed(text: &str) -> Option<Self> {
        let text: String = plain_chars(text).collect();
        if has_ambiguous_comma(&text) {
            return None;
        }
        Self::parse(&text.replace(',', "."))
    }

    /// Multiplies by `factor`, such as 1,000. Returns `None` unless the result is an integer that fits in a `u64`.
    pub(crate) fn scaled(self, factor: u32) -> Option<u64> {
        self.times(factor.into())
    }

    pub(crate) fn times(self, factor: u64) -> Option<u64> {
        let fraction = u64::from(self.millionths).checked_mul(factor)?;
        if self.is_negative || !fraction.is_multiple_of(MILLION.into()) {
            return None;
        }
        self.integer_part.checked_mul(factor)?.checked_add(fraction / u64::from(MILLION))
    }

    pub(crate) fn as_whole(self) -> Option<u64> {
        self.scaled(1)
    }

    pub(crate) fn is_zero(self) -> bool {
        self.integer_part == 0 && self.millionths == 0
    }
}

/// Converts the parts of an unsigned number to millionths. Returns `None` if it is too large or too precise.
fn to_millionths(integer_digits: &str, fraction_digits: &str, exponent: i32) -> Option<u128> {
    // Read all digits as one integer, ignoring the decimal point. Multiplying that integer by `10^power_of_ten` gives
    // the value in millionths.
    let digits = || integer_digits.bytes().chain(fraction_digits.bytes());
    let mut digit_count = integer_digits.len() + fraction_digits.len();
    let mut power_of_ten = 6 + exponent - fraction_digits.len() as i32;

    // Drop trailing zeros, so that 1.0000000 is still representable.
    let mut trailing_zeros = digits().rev().take_while(|b| *b == b'0').count();
    while power_of_ten < 0 && trailing_zeros > 0 {
        power_of_ten += 1;
        trailing_zeros -= 1;
        digit_count -= 1;
    }

    let mut magnitude: u128 = 0;
    for digit in digits().take(digit_count) {
        magnitude = magnitude.checked_mul(10)?.checked_add(u128::from(digit - b'0'))?;
    }
    if magnitude == 0 {
        return Some(0);
    }
    if power_of_ten < 0 {
        return None;
    }

    for _ in 0..power_of_ten {
        magnitude = magnitude.checked_mul(10)?;
    }
    Some(magnitude)
}

/// Formats the number without trailing zeros: `12000.5`.
impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_negative {
            f.write_str("-")?;
        }
        write!(f, "{}", self.integer_part)?;
        if self.millionths > 0 {
            let digits = format!("{:06}", self.millionths);
            f.write_str(".")?;
            f.write_str(digits.trim_end_matches('0'))?;
        }
        Ok(())
    }
}

/// Whether the comma in a number such as `12,000` could be either a decimal comma or a thousands separator.
pub(crate) fn has_ambiguous_comma(number: &str) -> bool {
    let mut groups = number.trim_start_matches('-').split(',');
    let Some(first_group) = groups.next() else { return false };
    let Some(second_group) = groups.next() else { return false };
    (1..=3).contains(&first_group.len()) && !first_group.starts_with('0') && second_group.len() == 3
}

impl Serialize for Number {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.millionths == 0 && self.integer_part < 1 << 53 {
            let integer = self.integer_part as i64;
            return serializer.serialize_i64(if self.is_negative { -integer } else { integer });
        }

        // Divide last so that the result is rounded only once. Adding the fraction to the integer part would round
        // twice, turning 1.128 into 1.1280000000000001.
        let magnitude =
            (self.integer_part as f64 * f64::from(MILLION) + f64::from(self.millionths)) / f64::from(MILLION);
        serializer.serialize_f64(if self.is_negative { -magnitude } else { magnitude })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a number and prints it again. Returns `-` if parsing fails.
    fn reformat(text: &str) -> String {
        Number::parse(text).map_or_else(|| "-".to_owned(), |n| n.to_string())
    }

    #[test]
    fn serialization_adds_no_rounding_error() {
        for micros in (0..20_000).chain((0..1_000).map(|n| 86_400_000_000 + n)) {
            let number = Number::thousandths(micros);
            assert_eq!(serde_json::to_string(&number).expect("a number"), number.to_string());
        }
    }

    #[test]
    fn decimals_are_exact() {
        for (text, expected) in [
            ("0", "0"),
            ("-0", "0"),
            ("12000.5", "12000.5"),
            ("0.000001", "0.000001"),
            ("-3.25", "-3.25"),
            ("1.0000000000", "1"),
            ("5e3", "5000"),
            ("1500e-3", "1.5"),
            ("2.5E+2", "250"),
            ("18446744073709551615", "18446744073709551615"),
            ("4540138314316775423", "4540138314316775423"),
            // Numbers that are unrepresentable or malformed.
            ("18446744073709551616", "-"),
            ("0.0000001", "-"),
            ("1e400", "-"),
            ("1e99999", "-"),
            ("", "-"),
            ("-", "-"),
            ("1.", "-"),
            (".5", "-"),
            ("1e", "-"),
            ("12s", "-"),
            ("+1", "-"),
            ("0e999", "0"),
        ] {
            assert_eq!(reformat(text), expected, "{text}");
        }
        assert_eq!(reformat(&"9".repeat(100)), "-");
        assert_eq!(reformat(&format!("0.{}", "0".repeat(1000))), "0");
    }

    #[test]
    fn scaling_requires_unsigned_integer_result() {
        let number = Number::parse("12000.5").expect("a number");
        assert_eq!(number.scaled(1_000), Some(12_000_500));
        assert_eq!(number.scaled(60_000_000), Some(720_030_000_000));
        assert_eq!(number.as_whole(), None);
        assert_eq!(Number::parse("0.0005").and_then(|n| n.scaled(1_000)), None);
        assert_eq!(Number::parse("-1").and_then(Number::as_whole), None);
    }
}
