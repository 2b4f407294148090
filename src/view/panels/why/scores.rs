//! Formats connection scores so that they can be compared.

use monscope_core::mon::tracker::Real;
use monscope_core::text::push_fixed;

/// Enough decimal places to tell any two total scores apart.
const MAX_SCORE_DIGITS: u32 = 17;

/// Formats scores with as many decimal places as are needed to tell the different ones apart.
pub(crate) fn format_scores(scores: &[Real]) -> Vec<String> {
    let digits = (2..MAX_SCORE_DIGITS).find(|digits| stay_distinct(scores, *digits)).unwrap_or(MAX_SCORE_DIGITS);
    let format = |score: &Real| {
        let (is_negative, units) = round_score(*score, digits);
        let mut text = String::from(if is_negative { "-" } else { "" });
        push_fixed(&mut text, units, digits);
        text
    };
    scores.iter().map(format).collect()
}

/// Returns whether the scores that differ still do when they are rounded to `digits` decimal places.
fn stay_distinct(scores: &[Real], digits: u32) -> bool {
    let are_confused = |a: Real, b: Real| a != b && round_score(a, digits) == round_score(b, digits);
    !scores.iter().any(|a| scores.iter().any(|b| are_confused(*a, *b)))
}

/// Returns whether a score is negative, and its magnitude in units of the last of `digits` decimal places.
fn round_score(score: Real, digits: u32) -> (bool, u64) {
    const FRACTION_BITS: u32 = 57;
    const HALF: u128 = 1 << (FRACTION_BITS - 1);

    // Scaling by a power of two is exact, and avoids the size of the standard library's float formatting.
    let fixed_point = (score.get().abs() * (1_u64 << FRACTION_BITS) as f64) as u64;
    let units = (u128::from(fixed_point) * 10_u128.pow(digits) + HALF) >> FRACTION_BITS;
    (score < Real::ZERO, units as u64)
}
