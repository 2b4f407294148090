//! Builds the simulations that the Troubleshoot page offers for a diagnosed cluster.

use monscope_core::experiment::opening::opening_time;
use monscope_core::experiment::{NO_LEADER_AT, match_imported_status};
use monscope_core::mon::MonId;
use monscope_core::scenario::{Origin, PLACEHOLDER_FSID, Scenario};
use monscope_core::sim::Starts;
use monscope_core::text::Lang;
use serde::{Deserialize, Serialize};

use crate::phrase;
use crate::report::Report;
use crate::report::diagnosis_line::{Show, SuggestedRuns};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Simulation {
    pub kind: SimulationKind,
    /// The simulated action, such as "Start mon.c".
    pub label: String,
    /// The predicted result.
    pub result: Option<String>,
    pub scenario: String,
    /// The time at which playback starts.
    pub at_ms: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SimulationKind {
    /// Starts monitors to restore the quorum.
    Fix,
    /// Starts, stops or watches one monitor.
    Monitor,
    /// The imported cluster, left as it is.
    Cluster,
    /// Replays faults at the times that the logs show.
    Logs,
}

impl Simulation {
    pub(super) fn from_logs(scenario: &Scenario, lang: Lang) -> Self {
        Self {
            kind: SimulationKind::Logs,
            label: lang.owned(phrase::CaseLikeLogs),
            result: Some(lang.owned(phrase::CaseLikeLogsResult)),
            scenario: scenario.to_text(),
            at_ms: opening_time(scenario).as_micros() / 1_000,
        }
    }

    /// Returns the simulation that leaves an imported cluster as it is.
    fn of_unchanged_cluster(scenario: &Scenario, lang: Lang) -> Self {
        let mut observed_scenario = scenario.clone();
        let start_time =
            match_imported_status(&mut observed_scenario).map_or(NO_LEADER_AT, |(start_time, _)| start_time);
        Self {
            kind: SimulationKind::Cluster,
            label: lang.owned(phrase::CaseCluster),
            result: Some(lang.owned(phrase::CaseClusterResult)),
            scenario: observed_scenario.to_text(),
            at_ms: start_time.as_micros().div_ceil(1_000),
        }
    }

    fn new(kind: SimulationKind, Show { label, scenario, at_ms }: Show, result: Option<String>) -> Self {
        Self { kind, label, result, scenario, at_ms }
    }
}

/// Returns the simulations for a cluster imported from status output. In order, they restore the quorum, start or watch
/// each monitor that is out of quorum, stop each quorum member, and leave the cluster unchanged.
pub(super) fn from_status(scenario: &Scenario, report: &Report, lang: Lang) -> Vec<Simulation> {
    let Some(suggested_runs) = SuggestedRuns::new(scenario, report, lang) else { return Vec::new() };
    let fixes = suggested_runs.fixes;
    let mut simulations: Vec<Simulation> =
        fixes.iter().cloned().map(|fix| Simulation::new(SimulationKind::Fix, fix.show, Some(fix.text))).collect();

    for absent_mon in suggested_runs.out_of_quorum {
        let Some(replay) = absent_mon.show else { continue };
        let is_offered_as_fix = fixes.iter().any(|fix| fix.show.scenario == replay.scenario);
        if is_offered_as_fix {
            continue;
        }

        // Tell the user that starting the monitor assumes its fault is fixed. The simulator has no disk or key faults,
        // so a simulated start always succeeds.
        let needs_start =
            scenario.monitors.iter().any(|spec| spec.name == absent_mon.mon && spec.starts == Starts::Down);
        let caveat = needs_start.then(|| lang.owned(phrase::CaseAssumesFixed));
        simulations.push(Simulation::new(SimulationKind::Monitor, replay, caveat));
    }

    for loss in suggested_runs.member_losses {
        simulations.push(Simulation::new(SimulationKind::Monitor, loss.show, Some(loss.text)));
    }

    simulations.push(Simulation::of_unchanged_cluster(scenario, lang));
    simulations
}

/// Returns a key that identifies the cluster that a scenario simulates, regardless of its actions.
pub fn cluster_key(scenario: &Scenario) -> String {
    let name_of = |mon: &MonId| scenario.monitors.get(mon.index()).map_or("", |monitor| &monitor.name);
    let mut key_parts: Vec<&str> = match &scenario.origin {
        Origin::Ceph { command, down, .. } => [*command].into_iter().chain(down.iter().map(name_of)).collect(),
        Origin::Written => vec![&scenario.title],
    };
    // An anonymized run that an earlier release saved has no fsid, and must have the same key.
    key_parts.extend(scenario.fsid.as_deref().filter(|fsid| *fsid != PLACEHOLDER_FSID));
    key_parts.extend(scenario.monitors.iter().flat_map(|monitor| [monitor.name.as_str(), &monitor.addr]));
    key_parts.join(" ")
}
