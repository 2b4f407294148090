//! Scales the number of cases in the slow seeded tests.

/// Also the minimum, because some tests assert that their cases cover certain outcomes.
const DEFAULT_PERCENT: u32 = 10;

/// Returns `MONSCOPE_TEST_PERCENT` percent of `full_count`, rounded up. `make test-all` and `.ci/run` use 100 percent.
pub fn scaled(full_count: u32) -> u32 {
    let percent = std::env::var("MONSCOPE_TEST_PERCENT").map_or(DEFAULT_PERCENT, |text| {
        let percent = text.parse().ok().filter(|percent| (DEFAULT_PERCENT..=100).contains(percent));
        percent.expect("MONSCOPE_TEST_PERCENT must be an integer from 10 to 100")
    });
    (full_count * percent).div_ceil(100)
}
