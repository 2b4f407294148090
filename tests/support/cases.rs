//! Scales the number of cases in the slow tests.

/// Also the minimum, because some tests assert that their cases cover certain outcomes.
const DEFAULT_PERCENT: u32 = 10;

/// Returns `MONSCOPE_TEST_PERCENT` percent of `full_count`, rounded up. `make test-all` and `.ci/run` use 100 percent.
pub fn scaled(full_count: u32) -> u32 {
    (full_count * percent()).div_ceil(100)
}

/// Returns that percentage of `cases`, evenly spaced and starting with the first.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    sample_percent(cases, percent())
}

fn sample_percent<T>(cases: impl IntoIterator<Item = T>, percent: u32) -> impl Iterator<Item = T> {
    let numbered_cases = (0_u32..).zip(cases);
    numbered_cases.filter(move |(index, _)| index * percent % 100 < percent).map(|(_, case)| case)
}

fn percent() -> u32 {
    let Ok(text) = std::env::var("MONSCOPE_TEST_PERCENT") else { return DEFAULT_PERCENT };
    let percent = text.parse().ok().filter(|percent| (DEFAULT_PERCENT..=100).contains(percent));
    percent.expect("MONSCOPE_TEST_PERCENT must be an integer from 10 to 100")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_has_its_share_of_the_cases_and_all_at_100_percent() {
        assert!(sample_percent(0..25, 10).eq([0, 10, 20]));
        assert!(sample_percent(0..250, 100).eq(0..250));
        for percent in DEFAULT_PERCENT..=100 {
            assert_eq!(sample_percent(0..100, percent).count(), percent as usize);
        }
    }
}
