//! Limits on the size of an experiment.

use crate::mon::Time;
use crate::text::{LocalizedText, phrase};

/// Maximum number of runs in one experiment, summed over its variants.
pub(crate) const MAX_RUNS: u32 = 10_000_000;
pub(crate) const MAX_VARIANTS: usize = 64;
pub(crate) const MAX_FAULTS: u32 = 20;
pub(crate) const MAX_UNTIL: Time = Time::from_ms(24 * 3_600_000);
const MAX_SIMULATED_SECONDS: u64 = 1_000_000_000;
/// Maximum number of events in one run. This bounds the delay before a job notices that it was canceled.
pub(super) const MAX_EVENTS_PER_RUN: u32 = 20_000_000;

/// Checks that `run_count` runs, each simulated up to `until`, are within the limits.
pub(super) fn check(run_count: u64, until: Time) -> Result<(), LocalizedText> {
    if run_count == 0 || run_count > MAX_RUNS.into() {
        return Err(phrase::ExperimentRuns.with("runs", run_count).with("most", u64::from(MAX_RUNS)));
    }
    if until == Time::ZERO || until > MAX_UNTIL {
        return Err(phrase::ExperimentUntil.into());
    }

    let seconds_per_run = until.as_micros().div_ceil(1_000_000);
    if run_count * seconds_per_run > MAX_SIMULATED_SECONDS {
        let error = phrase::ExperimentTooLarge.with("runs", run_count).with("seconds", seconds_per_run);
        return Err(error.with("most", MAX_SIMULATED_SECONDS / seconds_per_run));
    }
    Ok(())
}
