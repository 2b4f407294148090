//! Parameter sweeps, which simulate many runs of each variant of a scenario.

mod axis;
mod caveats;
mod end;
mod tally;

use std::ops::Range;

use serde::{Deserialize, Serialize};

pub use caveats::{omits_second_run, result_warnings, sweep_warnings};
pub use tally::{Bin, Distribution, Quantiles, Tally, cut_off_runs, lower_bounds, marked_quantiles};

use super::limits::{self, MAX_VARIANTS};
use super::simulation::Simulation;
use super::{Outcome, warnings};
use crate::mon::{Span, Time};
use crate::scenario::{Action, Change, Scenario};
use crate::sim::Cluster;
use crate::sim::random::Chance;
use crate::text::{Phrase, Said};
use axis::Axis;

/// Maximum number of settings that one sweep can vary.
const MAX_AXES: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SweepSpec {
    /// The settings to vary, each with its values: `mon_lease=2s,5s,10s`.
    pub vary: Vec<String>,
    /// The number of runs of each variant.
    pub runs: u32,
    /// The end of each run. Defaults to [`Scenario::default_end`], or later if a variant's timers need more time.
    pub until: Option<Time>,
}

/// A version of the scenario with one value chosen for each varied setting.
#[derive(Clone, Debug)]
pub struct Variant {
    /// Each varied setting and its value, as they were written.
    pub values: Vec<(String, String)>,
    pub scenario: Scenario,
    cluster: Cluster,
}

impl Variant {
    /// Returns a label such as `mon_lease=2s monitors=3`, which is empty if nothing is varied.
    pub fn label(&self) -> String {
        self.values.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
    }

    fn seed(&self, run_index: u32) -> u64 {
        self.scenario.seed.wrapping_add(run_index.into())
    }

    /// Returns a function that delays an action by a random fraction of the lease renewal interval, fixed for each run.
    /// Setup actions at time zero are not delayed.
    fn action_delayer(&self, run_index: u32) -> impl Fn(&mut Time) + use<> {
        let renewal = end::lease_renew_interval(&self.scenario);
        let millionths = Chance::for_run(self.scenario.seed, run_index).below(1_000_000);
        let offset = Span::from_ms(renewal.0 / 1_000 * millionths / 1_000_000);
        move |at| {
            if *at > Time::ZERO {
                *at += offset;
            }
        }
    }

    /// Whether this run's random delay moves an action past `until`.
    fn postpones_action(&self, run_index: u32, until: Time) -> bool {
        let last_due = self.scenario.script.iter().rfind(|scripted| scripted.at <= until);
        last_due.map(|scripted| scripted.at).is_some_and(|mut at| {
            self.action_delayer(run_index)(&mut at);
            at > until
        })
    }

    fn ends_early(&self, runs: u32, until: Time) -> bool {
        self.scenario.script.last().is_some_and(|last| {
            let may_be_postponed = last.at > Time::ZERO && last.at + end::lease_renew_interval(&self.scenario) > until;
            last.at > until || may_be_postponed && (0..runs).any(|run| self.postpones_action(run, until))
        })
    }
}

/// A validated plan to simulate each variant of a scenario many times.
#[derive(Clone, Debug)]
pub struct Sweep {
    variants: Vec<Variant>,
    runs: u32,
    until: Time,
    warnings: Vec<Said>,
    omits_second_run: bool,
}

impl Sweep {
    /// Validates a sweep and builds its variants.
    ///
    /// # Errors
    /// Fails if a setting or value is invalid, a variant cannot play the script, or the sweep exceeds a limit.
    pub fn new(scenario: &Scenario, spec: &SweepSpec) -> Result<Self, Said> {
        if spec.vary.len() > MAX_AXES {
            return Err(Phrase::SweepTooManyAxes.into());
        }
        let axes = spec.vary.iter().map(|text| Axis::parse(text, scenario)).collect::<Result<Vec<_>, _>>()?;
        if let [first, second] = &axes[..] {
            first.check_compatible(second)?;
        }
        let variant_count: usize = axes.iter().map(|axis| axis.values.len()).product();
        if variant_count > MAX_VARIANTS {
            return Err(Phrase::SweepTooManyVariants
                .with("count", variant_count as u64)
                .with("most", MAX_VARIANTS as u64));
        }

        let all_changes: Vec<Change> = axes.iter().flat_map(|axis| &axis.values).map(|entry| entry.1.clone()).collect();
        let mut base = scenario.plain().prepared_for(&all_changes)?;
        // Expand repeating actions into individual ones, so that a run's random delay applies to each occurrence.
        (base.script, base.every) = (base.timeline(), Vec::new());
        let build_variant = |(values, changes): (Vec<(String, String)>, Vec<Change>)| {
            let scenario = base.variant(&changes)?;
            Ok(Variant { values, cluster: scenario.cluster(), scenario })
        };
        let variants = axis::combinations(&axes).into_iter().map(build_variant).collect::<Result<Vec<_>, Said>>()?;
        let scenarios: Vec<&Scenario> = variants.iter().map(|variant| &variant.scenario).collect();
        let until = spec.until.unwrap_or_else(|| end::default_end(scenario, scenarios.iter().copied()));
        limits::check(u64::from(spec.runs) * variant_count as u64, until)?;

        let warnings = warnings::check_changes(&base, &all_changes, &scenarios);
        let is_covered = |change: &Change| matches!(change, Change::Until(_)) || all_changes.contains(change);
        let omits_second_run = !scenario.compare.iter().all(is_covered);
        Ok(Self { variants, runs: spec.runs, until, warnings, omits_second_run })
    }

    /// Returns the variants in the order of their values, with the last setting varying fastest.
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

    /// Whether any run ends before the scenario's last action, taking into account the run's random delay of its
    /// actions.
    pub fn ends_early(&self) -> bool {
        self.variants.iter().any(|variant| variant.ends_early(self.runs, self.until))
    }

    /// Simulates the runs whose indexes are in `runs`, for the variant at index `variant`.
    ///
    /// # Errors
    /// Fails if a run has more events or messages in flight than the simulator allows.
    pub fn measure(&self, variant: usize, runs: Range<u32>) -> Result<Tally, Said> {
        let variant = &self.variants[variant];
        let (mut cluster, mut tally) = (variant.cluster.clone(), Tally::default());
        for run in runs {
            let (mut script, delay) = (variant.scenario.script.clone(), variant.action_delayer(run));
            script.iter_mut().for_each(|scripted| delay(&mut scripted.at));
            cluster.seed = variant.seed(run);
            let faults =
                script.iter().filter(|entry| entry.at > Time::ZERO && !matches!(entry.action, Action::Boot(_)));
            let first_fault_at = faults.map(|entry| entry.at).next().filter(|at| *at <= self.until);
            let mut simulation = Simulation::new(&cluster, script);
            if let Some(at) = first_fault_at {
                simulation.advance_to(Time(at.0 - 1));
                tally.early_faults += u32::from(simulation.world.is_starting());
            }
            simulation.advance_to(self.until);
            if simulation.has_reached_limit() {
                return Err(Phrase::SweepRunTooLarge.into());
            }
            let outcome = Outcome::of(&simulation.world);
            tally.add(run, outcome, outcome.leader.is_none() || variant.postpones_action(run, self.until));
        }
        Ok(tally)
    }

    /// The scenario that replays one run of a variant.
    pub fn scenario(&self, variant: usize, run: u32) -> Scenario {
        let variant = &self.variants[variant];
        let (mut scenario, delay) = (variant.scenario.clone(), variant.action_delayer(run));
        scenario.seed = variant.seed(run);
        scenario.script.iter_mut().for_each(|scripted| delay(&mut scripted.at));
        scenario
    }
}
