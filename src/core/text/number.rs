//! Formats whole and fixed-point numbers.

pub fn decimal(n: u64) -> String {
    n.to_string()
}

pub fn push_decimal(out: &mut String, n: u64) {
    out.push_str(&n.to_string());
}

/// Formats microseconds as seconds with one decimal, rounded.
pub fn tenths(us: u64) -> String {
    format_fixed_point(us.saturating_add(50_000) / 100_000, 1)
}

/// Formats microseconds as seconds with two decimals, rounded.
pub fn hundredths(us: u64) -> String {
    format_fixed_point(us.saturating_add(5_000) / 10_000, 2)
}

/// Formats microseconds as seconds with three decimals, truncated.
pub fn thousandths(us: u64) -> String {
    format_fixed_point(us / 1_000, 3)
}

fn format_fixed_point(scaled_value: u64, decimal_places: u32) -> String {
    let mut text = String::new();
    push_fixed(&mut text, scaled_value, decimal_places);
    text
}

/// Appends `n` as a fixed-point number with `digits` decimals.
pub fn push_fixed(out: &mut String, n: u64, digits: u32) {
    let scale = 10_u64.pow(digits);
    push_decimal(out, n / scale);
    out.push('.');

    let mut divisor = scale / 10;
    while divisor > 0 {
        out.push(char::from(b'0' + (n / divisor % 10) as u8));
        divisor /= 10;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seconds_are_formatted_with_fixed_decimals() {
        assert_eq!(tenths(12_449_999), "12.4");
        assert_eq!(tenths(949_999), "0.9");
        assert_eq!(hundredths(35_000), "0.04");
        assert_eq!(thousandths(25_482_999), "25.482");
        assert_eq!(decimal(0), "0");
    }
}
