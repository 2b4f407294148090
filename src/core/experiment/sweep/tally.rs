//! The results of many runs. Only distinct values are stored, so memory does not grow with the number of runs, and
//! the order in which tallies are merged does not matter.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::experiment::Outcome;
use crate::mon::MonId;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub runs: u32,
    /// The longest stretch with map updates blocked in each run, in milliseconds.
    pub unwritable_ms: Distribution,
    pub elections: Distribution,
    /// The number of runs that each monitor leads at the end, by id.
    leaders: BTreeMap<u8, u32>,
}

impl Tally {
    pub(super) fn add(&mut self, run: u32, outcome: Outcome) {
        self.runs += 1;
        self.unwritable_ms.add((outcome.longest_blocked.0 + 500) / 1_000, Entry { count: 1, first_run: run });
        self.elections.add(outcome.elections.into(), Entry { count: 1, first_run: run });
        if let Some(leader) = outcome.leader {
            *self.leaders.entry(leader.0).or_default() += 1;
        }
    }

    pub fn merge(&mut self, other: &Self) {
        self.runs += other.runs;
        other.unwritable_ms.0.iter().for_each(|(value, entry)| self.unwritable_ms.add(*value, *entry));
        other.elections.0.iter().for_each(|(value, entry)| self.elections.add(*value, *entry));
        other.leaders.iter().for_each(|(leader, count)| *self.leaders.entry(*leader).or_default() += count);
    }

    /// The final leaders, and the number of runs that end with each.
    pub fn leaders(&self) -> impl Iterator<Item = (MonId, u32)> + '_ {
        self.leaders.iter().map(|(leader, count)| (MonId(*leader), *count))
    }

    /// The number of runs that end with map updates blocked.
    pub fn unrecovered(&self) -> u32 {
        self.runs - self.leaders.values().sum::<u32>()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Entry {
    count: u32,
    first_run: u32,
}

/// How often each value of a measurement occurred.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Distribution(BTreeMap<u64, Entry>);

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
    /// The first run with a value in the bin.
    pub run: u32,
}

impl Distribution {
    fn add(&mut self, value: u64, added: Entry) {
        let entry = self.0.entry(value).or_insert(Entry { count: 0, ..added });
        entry.count += added.count;
        entry.first_run = entry.first_run.min(added.first_run);
    }

    /// Returns `None` if there are no runs.
    pub fn quantiles(&self) -> Option<Quantiles> {
        let runs: u64 = self.0.values().map(|entry| u64::from(entry.count)).sum();
        let percentile = |percent: u64| {
            let (rank, mut seen) = ((runs * percent).div_ceil(100), 0);
            self.0.iter().find_map(|(value, entry)| {
                seen += u64::from(entry.count);
                (seen >= rank).then_some(*value)
            })
        };
        Some(Quantiles { min: percentile(0)?, median: percentile(50)?, p95: percentile(95)?, max: percentile(100)? })
    }

    /// The bins that are not empty, in ascending order. Each starts at a multiple of `width`.
    pub fn histogram(&self, width: u64) -> Vec<Bin> {
        let mut bins: Vec<Bin> = Vec::new();
        for (value, entry) in &self.0 {
            let from = value - value % width.max(1);
            match bins.last_mut().filter(|bin| bin.from == from) {
                Some(bin) => (bin.count, bin.run) = (bin.count + entry.count, bin.run.min(entry.first_run)),
                None => bins.push(Bin { from, count: entry.count, run: entry.first_run }),
            }
        }
        bins
    }
}
