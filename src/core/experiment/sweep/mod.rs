//! Parameter sweeps, which simulate many runs of each variant of a scenario.

mod axes;
mod caveats;
mod end;
mod recovery;
mod tally;

use std::ops::Range;

use serde::{Deserialize, Serialize};

pub(super) use end::estimate_time_to_quorum;
pub use tally::{Bin, Distribution, Quantiles, Tally};

use super::simulation::Simulation;
use super::{Outcome, limits, warnings};
use crate::mon::{Span, Time};
use crate::scenario::{Change, Scenario, Scripted};
use crate::sim::{Action, Cluster, RandomStream};
use crate::text::{LocalizedText, phrase};
use axes::{Combination, combinations, parse_axes};
use recovery::LastEpisode;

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

    /// Returns the delay of a run's actions: a random fraction of the lease renewal interval.
    fn delay(&self, run_index: u32) -> Span {
        let renew_interval_ms = end::lease_renew_interval(&self.scenario).as_micros() / 1_000;
        let fraction_ppm = RandomStream::for_run(self.scenario.seed, run_index).below(1_000_000);
        Span::from_ms(renew_interval_ms * fraction_ppm / 1_000_000)
    }

    fn delayed_script(&self, run_index: u32) -> Vec<Scripted> {
        let delay = self.delay(run_index);
        let mut script = self.scenario.script.clone();
        for scripted in &mut script {
            scripted.at = delayed(scripted.at, delay);
        }
        script
    }

    /// Whether this run's random delay moves an action past `until`.
    fn delays_action_past(&self, run_index: u32, until: Time) -> bool {
        let last_due_action = self.scenario.script.iter().rfind(|scripted| scripted.at <= until);
        last_due_action.is_some_and(|scripted| delayed(scripted.at, self.delay(run_index)) > until)
    }

    fn ends_before_last_action(&self, run_count: u32, until: Time) -> bool {
        let Some(last_action) = self.scenario.script.last() else { return false };
        if last_action.at > until {
            return true;
        }

        // Examine the individual runs only if the longest possible delay would be too long.
        let max_delay = end::lease_renew_interval(&self.scenario);
        delayed(last_action.at, max_delay) > until
            && (0..run_count).any(|run_index| self.delays_action_past(run_index, until))
    }
}

/// Returns the time of an action in a run that has this delay. Setup actions at time zero are not delayed.
fn delayed(at: Time, delay: Span) -> Time {
    if at == Time::ZERO { at } else { at + delay }
}

fn first_fault_time(script: &[Scripted]) -> Option<Time> {
    let is_fault = |entry: &&Scripted| entry.at > Time::ZERO && !matches!(entry.action, Action::Boot(_));
    script.iter().find(is_fault).map(|entry| entry.at)
}

/// A validated plan to simulate each variant of a scenario many times.
#[derive(Clone, Debug)]
pub struct Sweep {
    variants: Vec<Variant>,
    runs_per_variant: u32,
    until: Time,
    warnings: Vec<LocalizedText>,
    omits_compared_changes: bool,
}

impl Sweep {
    /// Validates a sweep and builds its variants.
    ///
    /// # Errors
    /// Fails if a setting or value is invalid, a variant cannot play the script, or the sweep exceeds a limit.
    pub fn new(scenario: &Scenario, spec: &SweepSpec) -> Result<Self, LocalizedText> {
        let axes = parse_axes(&spec.vary, scenario)?;
        let all_changes: Vec<Change> =
            axes.iter().flat_map(|axis| &axis.values).map(|(_, change)| change.clone()).collect();

        let mut base_scenario = scenario.plain().prepared_for(&all_changes)?;
        // Expand repeating actions into individual ones, so that a run's random delay applies to each occurrence.
        base_scenario.script = base_scenario.timeline();
        base_scenario.every.clear();

        let mut variants = Vec::new();
        for Combination { values, changes } in combinations(&axes) {
            let scenario = base_scenario.variant(&changes)?;
            variants.push(Variant { values, cluster: scenario.cluster(), scenario });
        }

        let scenarios: Vec<&Scenario> = variants.iter().map(|variant| &variant.scenario).collect();
        let until = spec.until.unwrap_or_else(|| end::default_end(scenario, scenarios.iter().copied()));
        limits::check(u64::from(spec.runs) * variants.len() as u64, until)?;

        let warnings = warnings::check_changes(&base_scenario, &all_changes, &scenarios);
        let is_in_sweep = |change: &Change| matches!(change, Change::Until(_)) || all_changes.contains(change);
        let omits_compared_changes = !scenario.compare.iter().all(is_in_sweep);
        Ok(Self { variants, runs_per_variant: spec.runs, until, warnings, omits_compared_changes })
    }

    /// Returns the variants in the order of their values, with the last setting varying fastest.
    pub fn variants(&self) -> &[Variant] {
        &self.variants
    }

    /// The number of runs of each variant.
    pub const fn runs(&self) -> u32 {
        self.runs_per_variant
    }

    pub const fn until(&self) -> Time {
        self.until
    }

    /// Whether any run ends before the scenario's last action, taking into account the run's random delay of its
    /// actions.
    pub fn ends_early(&self) -> bool {
        self.variants.iter().any(|variant| variant.ends_before_last_action(self.runs_per_variant, self.until))
    }

    /// Simulates the runs whose indexes are in `runs`, for the variant at index `variant`.
    ///
    /// # Errors
    /// Fails if a run has more events or messages in flight than the simulator allows.
    pub fn measure(&self, variant: usize, runs: Range<u32>) -> Result<Tally, LocalizedText> {
        let variant = &self.variants[variant];
        let mut cluster = variant.cluster.clone();
        let mut tally = Tally::default();
        for run_index in runs {
            cluster.seed = variant.seed(run_index);
            let script = variant.delayed_script(run_index);
            let first_fault_at = first_fault_time(&script);
            let mut last_episode = LastEpisode::new(&script, self.until);
            let mut simulation = Simulation::new(&cluster, script);

            // Stop just before the first fault, to see whether the cluster is still starting.
            if let Some(at) = first_fault_at
                && at <= self.until
            {
                simulation.advance_to(at.just_before());
                tally.early_faults += u32::from(simulation.world.is_starting());
            }
            last_episode.simulate(&mut simulation, self.until);
            if simulation.has_reached_limit() {
                return Err(phrase::SweepRunTooLarge.into());
            }

            tally.several_leaders += u32::from(simulation.world.serving_leaders().count() > 1);
            let outcome = Outcome::of(&simulation.world);
            let verdict = last_episode.judge(simulation.world);
            let is_cut_off = verdict.has_later_outage || variant.delays_action_past(run_index, self.until);
            tally.add(run_index, Outcome { leader: verdict.leader, ..outcome }, is_cut_off);
        }
        Ok(tally)
    }

    /// The scenario that replays one run of a variant.
    pub fn scenario(&self, variant: usize, run: u32) -> Scenario {
        let variant = &self.variants[variant];
        Scenario { seed: variant.seed(run), script: variant.delayed_script(run), ..variant.scenario.clone() }
    }
}
