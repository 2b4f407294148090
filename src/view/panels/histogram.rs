//! Computes a common axis for the histograms of a parameter sweep. Used by both the page and the CLI.

use monscope_core::experiment::Distribution;

/// An axis of equal-width bins, from zero to beyond the largest value. Bins and ticks start at round values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HistogramAxis {
    pub bin_width: u64,
    pub bins: u64,
}

impl HistogramAxis {
    /// Returns the axis with the narrowest bins that covers all `distributions` in at most `max_bins` bins.
    pub fn fitting<'a>(distributions: impl IntoIterator<Item = &'a Distribution>, max_bins: u64) -> Self {
        const MIN_BINS: u64 = 5;

        let all_quantiles = distributions.into_iter().filter_map(Distribution::quantiles);
        let max_value = all_quantiles.map(|quantiles| quantiles.max).max().unwrap_or_default();
        let bin_width = round_numbers().find(|width| max_value / width < max_bins).unwrap_or(u64::MAX);
        Self { bin_width, bins: (max_value / bin_width + 1).max(MIN_BINS) }
    }

    /// The value at the end of the last bin.
    pub const fn end(self) -> u64 {
        self.bin_width * self.bins
    }

    /// Returns at most `max_ticks` round values to label, starting at zero. Each value is the start of a bin.
    pub fn ticks(self, max_ticks: u64) -> impl Iterator<Item = u64> {
        let is_valid_step = |step: &u64| step.is_multiple_of(self.bin_width) && self.end().div_ceil(*step) <= max_ticks;
        let step = round_numbers().find(is_valid_step).unwrap_or(self.end());
        (0..self.end().div_ceil(step)).map(move |index| index * step)
    }
}

/// Returns the sequence 1, 2, 5, 10, 20, 50, …
fn round_numbers() -> impl Iterator<Item = u64> {
    (0..15).flat_map(|exponent| [1, 2, 5].map(|digit| digit * 10_u64.pow(exponent)))
}
