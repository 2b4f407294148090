//! The results of many runs. Only distinct values are stored, so memory does not grow with the number of runs, and
//! the order in which tallies are merged does not matter.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::experiment::Outcome;
use crate::mon::MonId;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub runs: u32,
    /// The longest period with map updates blocked in each run, in milliseconds.
    pub unwritable_ms: Distribution,
    pub elections: Distribution,
    /// For each monitor id, the number of runs that recover with that monitor as leader.
    leaders: BTreeMap<u8, u32>,
    /// The number of runs whose first fault occurred while the cluster was still starting.
    pub(in crate::experiment) early_faults: u32,
    /// The number of runs that end with more than one working leader.
    pub(super) several_leaders: u32,
}

impl Tally {
    /// Adds one run's outcome. `is_cut_off` means that the run ended too soon to measure its longest outage.
    pub(super) fn add(&mut self, run_index: u32, outcome: Outcome, is_cut_off: bool) {
        let single_run = Occurrences { count: 1, cut_off: 0, first_run: run_index };
        let longest_blocked_ms = (outcome.longest_blocked.as_micros() + 500) / 1_000;

        self.runs += 1;
        self.unwritable_ms.add(longest_blocked_ms, Occurrences { cut_off: is_cut_off.into(), ..single_run });
        self.elections.add(outcome.elections.into(), single_run);
        if let Some(leader) = outcome.leader {
            *self.leaders.entry(leader.0).or_default() += 1;
        }
    }

    pub fn merge(&mut self, other: &Self) {
        self.runs += other.runs;
        self.early_faults += other.early_faults;
        self.several_leaders += other.several_leaders;
        self.unwritable_ms.merge(&other.unwritable_ms);
        self.elections.merge(&other.elections);
        for (leader, count) in &other.leaders {
            *self.leaders.entry(*leader).or_default() += count;
        }
    }

    /// The final leaders, and the number of runs that end with each.
    pub fn leaders(&self) -> impl Iterator<Item = (MonId, u32)> + '_ {
        self.leaders.iter().map(|(leader, count)| (MonId(*leader), *count))
    }

    /// The number of runs that do not end with one lasting quorum.
    pub fn unrecovered(&self) -> u32 {
        self.runs - self.leaders.values().sum::<u32>()
    }
}

/// Counts the runs that measured one particular value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Occurrences {
    count: u32,
    /// The number of runs that ended too soon, so that the value is only a lower bound.
    cut_off: u32,
    /// The index of the first run that measured the value.
    first_run: u32,
}

/// How often each value of a measurement occurred.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Distribution(BTreeMap<u64, Occurrences>);

/// Percentiles by the nearest-rank method, so each is the value of an actual run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Quantiles {
    pub min: u64,
    pub median: u64,
    pub p95: u64,
    pub max: u64,
}

/// A bar of a histogram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bin {
    /// The lowest value that belongs to the bin.
    pub from: u64,
    pub count: u32,
    /// The index of the first run with a value in the bin.
    pub run: u32,
}

impl Distribution {
    fn add(&mut self, value: u64, new_occurrences: Occurrences) {
        let occurrences = self.0.entry(value).or_insert(Occurrences { count: 0, cut_off: 0, ..new_occurrences });
        occurrences.count += new_occurrences.count;
        occurrences.cut_off += new_occurrences.cut_off;
        occurrences.first_run = occurrences.first_run.min(new_occurrences.first_run);
    }

    fn merge(&mut self, other: &Self) {
        for (value, occurrences) in &other.0 {
            self.add(*value, *occurrences);
        }
    }

    pub(super) fn cut_off_count(&self) -> u32 {
        self.0.values().map(|occurrences| occurrences.cut_off).sum()
    }

    /// Returns the minimum, median, 95th percentile and maximum as `(value, is_lower_bound)`. A value is only a lower
    /// bound if it depends on runs that ended before the measurement was complete.
    fn percentiles(&self) -> Option<[(u64, bool); 4]> {
        let run_count: u64 = self.0.values().map(|occurrences| u64::from(occurrences.count)).sum();
        let percentile = |percent: u64| self.value_at_rank((run_count * percent).div_ceil(100).max(1));
        Some([percentile(0)?, percentile(50)?, percentile(95)?, percentile(100)?])
    }

    /// Returns the value of the run at this position in ascending order, from 1, and whether it is only a lower bound.
    fn value_at_rank(&self, rank: u64) -> Option<(u64, bool)> {
        let mut cumulative_count = 0;
        let mut exact_count = 0;
        for (value, occurrences) in &self.0 {
            cumulative_count += u64::from(occurrences.count);
            exact_count += u64::from(occurrences.count - occurrences.cut_off);
            if cumulative_count >= rank {
                return Some((*value, exact_count < rank));
            }
        }
        None
    }

    /// Returns the percentiles, or `None` if there are no runs.
    pub fn quantiles(&self) -> Option<Quantiles> {
        let [min, median, p95, max] = self.percentiles()?.map(|(value, _)| value);
        Some(Quantiles { min, median, p95, max })
    }

    /// The bins that are not empty, in ascending order. Each starts at a multiple of `width`.
    pub fn histogram(&self, width: u64) -> Vec<Bin> {
        let mut bins: Vec<Bin> = Vec::new();
        for (value, occurrences) in &self.0 {
            let from = value - value % width.max(1);
            match bins.last_mut() {
                Some(bin) if bin.from == from => {
                    bin.count += occurrences.count;
                    bin.run = bin.run.min(occurrences.first_run);
                }
                _ => bins.push(Bin { from, count: occurrences.count, run: occurrences.first_run }),
            }
        }
        bins
    }

    /// Whether the minimum, median, 95th percentile and maximum are only lower bounds.
    pub fn lower_bound_flags(&self) -> [bool; 4] {
        self.percentiles().unwrap_or_default().map(|(_, is_lower_bound)| is_lower_bound)
    }

    /// The minimum, median, 95th percentile and maximum as text, with `≥` before a lower bound. `None` without runs.
    pub fn format_quantiles(&self, format: impl Fn(u64) -> String) -> Option<[String; 4]> {
        let format_with_mark = |(value, is_lower_bound)| {
            let mark = if is_lower_bound { "≥" } else { "" };
            format!("{mark}{}", format(value))
        };
        Some(self.percentiles()?.map(format_with_mark))
    }

    /// Counts the runs with a value in `values` that ended before the measurement was complete.
    pub fn count_cut_off_runs(&self, values: Range<u64>) -> u32 {
        self.0.range(values).map(|(_, occurrences)| occurrences.cut_off).sum()
    }
}
