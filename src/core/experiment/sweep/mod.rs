//! Many runs of each variant of a scenario.

mod axis;
mod tally;

use std::ops::Range;

use serde::{Deserialize, Serialize};

pub use tally::{Bin, Distribution, Quantiles, Tally};

use super::Outcome;
use super::limits::{self, MAX_VARIANTS};
use super::simulation::Simulation;
use crate::mon::{Span, Time};
use crate::scenario::{Change, Scenario};
use crate::sim::Cluster;
use crate::sim::random::Chance;
use crate::text::{Phrase, Said};
use axis::Axis;

const MAX_AXES: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SweepSpec {
    /// The settings to vary, each with its values: `mon_lease=2s,5s,10s`.
    pub vary: Vec<String>,
    /// The number of runs of each variant.
    pub runs: u32,
    /// `None`: [`Scenario::default_end`].
    pub until: Option<Time>,
}

/// One combination of the varied values.
#[derive(Clone, Debug)]
pub struct Variant {
    /// Each varied setting and its value, as they were written.
    pub values: Vec<(String, String)>,
    pub scenario: Scenario,
    cluster: Cluster,
}

impl Variant {
    /// `mon_lease=2s monitors=3`. Empty if nothing is varied.
    pub fn label(&self) -> String {
        self.values.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
    }

    fn seed(&self, run: u32) -> u64 {
        self.scenario.seed.wrapping_add(run.into())
    }

    /// Returns how this run shifts the time of an action: by part of the lease renewal interval. Actions at 0 s set
    /// the cluster up, and are not shifted.
    fn shift(&self, run: u32) -> impl Fn(&mut Time) + use<> {
        let options = &self.scenario.options;
        let renewal = options.mon_lease.times_milli(options.mon_lease_renew_interval_factor);
        let millionths = Chance::of_run(self.scenario.seed, run).below(1_000_000);
        let offset = Span::from_ms(renewal.0 / 1_000 * millionths / 1_000_000);
        move |at| {
            if *at > Time::ZERO {
                *at += offset;
            }
        }
    }
}

/// A validated sweep.
#[derive(Clone, Debug)]
pub struct Sweep {
    variants: Vec<Variant>,
    runs: u32,
    until: Time,
}

impl Sweep {
    /// # Errors
    /// Fails if a setting or value is invalid, a variant cannot play the script, or the sweep exceeds a limit.
    pub fn new(scenario: &Scenario, spec: &SweepSpec) -> Result<Self, Said> {
        if spec.vary.len() > MAX_AXES {
            return Err(Phrase::SweepTooManyAxes.into());
        }
        let axes = spec.vary.iter().map(|text| Axis::parse(text, scenario)).collect::<Result<Vec<_>, _>>()?;
        if let [first, second] = &axes[..] {
            first.check_beside(second)?;
        }
        let count: usize = axes.iter().map(|axis| axis.values.len()).product();
        if count > MAX_VARIANTS {
            return Err(Phrase::SweepTooManyVariants.with("count", count as u64).with("most", MAX_VARIANTS as u64));
        }
        let until = spec.until.unwrap_or_else(|| scenario.default_end());
        limits::check(u64::from(spec.runs) * count as u64, until)?;

        let all_changes: Vec<Change> = axes.iter().flat_map(|axis| &axis.values).map(|it| it.1.clone()).collect();
        let mut base = scenario.plain().prepared_for(&all_changes)?;
        // With repeated actions written out, each one is shifted by its own time.
        (base.script, base.every) = (base.timeline(), Vec::new());
        let variant = |(values, changes): (Vec<(String, String)>, Vec<Change>)| {
            let scenario = base.variant(&changes)?;
            Ok(Variant { values, cluster: scenario.cluster(), scenario })
        };
        let variants = axis::combinations(&axes).into_iter().map(variant).collect::<Result<_, Said>>()?;
        Ok(Self { variants, runs: spec.runs, until })
    }

    /// In order of the values. The last setting varies fastest.
    pub fn variants(&self) -> &[Variant] {
        &self.variants
    }

    /// The number of runs of each variant.
    pub const fn runs(&self) -> u32 {
        self.runs
    }

    pub const fn until(&self) -> Time {
        self.until
    }

    /// Whether the runs end before the scenario's last action.
    pub fn ends_early(&self) -> bool {
        self.variants.iter().filter_map(|variant| variant.scenario.script.last()).any(|last| last.at > self.until)
    }

    /// Simulates some runs of a variant.
    ///
    /// # Errors
    /// Fails if a run has more events or messages in flight than the simulator allows.
    pub fn measure(&self, variant: usize, runs: Range<u32>) -> Result<Tally, Said> {
        let variant = &self.variants[variant];
        let (mut cluster, mut tally) = (variant.cluster.clone(), Tally::default());
        for run in runs {
            let (mut script, shift) = (variant.scenario.script.clone(), variant.shift(run));
            script.iter_mut().for_each(|scripted| shift(&mut scripted.at));
            cluster.seed = variant.seed(run);
            let mut simulation = Simulation::new(&cluster, script);
            simulation.advance_to(self.until);
            if simulation.is_full() {
                return Err(Phrase::SweepRunTooLarge.into());
            }
            tally.add(run, Outcome::of(&simulation.world));
        }
        Ok(tally)
    }

    /// The scenario that replays one run of a variant.
    pub fn scenario(&self, variant: usize, run: u32) -> Scenario {
        let variant = &self.variants[variant];
        let (mut scenario, shift) = (variant.scenario.clone(), variant.shift(run));
        scenario.seed = variant.seed(run);
        scenario.script.iter_mut().for_each(|scripted| shift(&mut scripted.at));
        scenario
    }
}
