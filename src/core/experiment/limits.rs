//! Limits on the size of an experiment.

use crate::mon::Time;
use crate::text::{Phrase, Said};

/// Maximum number of runs in one experiment, summed over its variants.
pub const MAX_RUNS: u32 = 10_000_000;
pub const MAX_VARIANTS: usize = 64;
pub const MAX_FAULTS: u32 = 20;
pub const MAX_UNTIL: Time = Time::from_ms(24 * 3_600_000);
const MAX_SIMULATED_SECONDS: u64 = 1_000_000_000;
/// Maximum number of events in one run. This bounds the delay before a job notices that it was canceled.
pub(super) const MAX_EVENTS_PER_RUN: u32 = 20_000_000;

/// Checks that `run_count` runs, each simulated up to `until`, are within the limits.
pub(super) fn check(runs: u64, until: Time) -> Result<(), Said> {
    if runs == 0 || runs > MAX_RUNS.into() {
        return Err(Phrase::ExperimentRuns.with("runs", runs).with("most", u64::from(MAX_RUNS)));
    }
    if until == Time::ZERO || until > MAX_UNTIL {
        return Err(Phrase::ExperimentUntil.into());
    }
    let seconds = until.0.div_ceil(1_000_000);
    if runs * seconds > MAX_SIMULATED_SECONDS {
        let too_large = Phrase::ExperimentTooLarge.with("runs", runs).with("seconds", seconds);
        return Err(too_large.with("most", MAX_SIMULATED_SECONDS / seconds));
    }
    Ok(())
}
