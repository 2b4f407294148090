//! Simulates an imported cluster to predict how long its recovery or a restart will take. No finding depends on these
//! predictions.

use monscope_core::experiment::{Baseline, Recovery};
use monscope_core::mon::{MonId, Span};
use monscope_core::scenario::{Origin, Scenario};
use monscope_core::sim::Action;
use monscope_core::text::{Lang, LocalizedText};
use serde::Serialize;

use super::{QuorumSummary, Report};
use crate::findings::quorum::QuorumState;
use crate::findings::risk::QuorumRisk;
use crate::findings::wording::{name, names};
use crate::findings::{Cause, Severity};
use crate::phrase;

/// How long a restarted daemon is down. Keep in sync with the phrases `PredictedRestart` and `DiagnosisRestart`.
const RESTART_DOWNTIME: Span = Span::from_secs(5);
/// The start offsets to simulate. An outage's length depends on where in the 3 s lease cycle it begins.
const LEASE_PHASES: [Span; 3] = [Span::ZERO, Span::from_secs(1), Span::from_secs(2)];
/// The maximum cluster size for which every offset in `LEASE_PHASES` is simulated. Larger clusters are slow to
/// simulate, so they use only the first offset, and their reports have no predictions.
const MAX_MONITORS_FOR_ALL_PHASES: usize = 9;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Prediction {
    pub(crate) text: String,
    /// The shortest and longest simulated outage, rounded down and up to whole seconds.
    range_ms: [u64; 2],
}

/// A simulated period in which map updates are blocked, and the leader after it.
#[derive(Clone, Copy)]
pub(crate) struct Outage {
    leader: MonId,
    pub(crate) range_ms: [u64; 2],
}

impl Outage {
    pub(crate) fn describe_range(&self) -> LocalizedText {
        let [from_ms, to_ms] = self.range_ms;
        phrase::ReportRange.with("from", from_ms / 1_000).with("to", to_ms / 1_000)
    }
}

/// Actions to simulate, each with its time offset.
type TimedActions = Vec<(Span, Action)>;

pub(crate) fn start_actions(monitors: &[MonId]) -> TimedActions {
    vec![(Span::ZERO, Action::Restart(monitors.to_vec()))]
}

pub(crate) fn kill_actions(mon: MonId) -> TimedActions {
    vec![(Span::ZERO, Action::Kill(vec![mon]))]
}

pub(crate) fn restart_actions(mon: MonId) -> TimedActions {
    vec![(Span::ZERO, Action::Terminate(vec![mon])), (RESTART_DOWNTIME, Action::Restart(vec![mon]))]
}

pub(crate) struct Simulator<'a> {
    pub(crate) scenario: &'a Scenario,
    pub(crate) baseline: Baseline,
}

impl<'a> Simulator<'a> {
    pub(crate) fn new(scenario: &'a Scenario) -> Self {
        Self { scenario, baseline: Baseline::new(scenario) }
    }

    pub(crate) fn find_mon(&self, name: &str) -> Option<MonId> {
        self.scenario.monitors.iter().position(|mon| mon.name == name).map(|index| MonId(index as u8))
    }

    pub(crate) fn name(&self, mon: MonId) -> &'a str {
        &self.scenario.monitors[mon.index()].name
    }

    /// Simulates the outage that `actions` cause. Returns `None` if the cluster ends without a quorum.
    pub(crate) fn simulate_outage(&self, actions: &[(Span, Action)]) -> Option<Outage> {
        let is_small = self.scenario.monitors.len() <= MAX_MONITORS_FOR_ALL_PHASES;
        let phases = if is_small { &LEASE_PHASES[..] } else { &LEASE_PHASES[..1] };

        let (leader, duration_ms) = self.simulate_phase(actions, phases[0])?;
        let mut shortest_ms = duration_ms;
        let mut longest_ms = duration_ms;
        for phase in &phases[1..] {
            let (_, delayed_duration_ms) = self.simulate_phase(actions, *phase)?;
            shortest_ms = shortest_ms.min(delayed_duration_ms);
            longest_ms = longest_ms.max(delayed_duration_ms);
        }

        let range_ms = [shortest_ms / 1_000 * 1_000, (longest_ms / 1_000 + 1) * 1_000];
        Some(Outage { leader, range_ms })
    }

    /// Delays `actions` by `phase`, and returns the resulting leader and the outage in milliseconds.
    fn simulate_phase(&self, actions: &[(Span, Action)], phase: Span) -> Option<(MonId, u64)> {
        let delayed_actions: TimedActions =
            actions.iter().map(|(offset, action)| (*offset + phase, action.clone())).collect();
        let Recovery { leader, outage, .. } = self.baseline.simulate(&delayed_actions);

        // If the cluster starts without a quorum, the measured outage includes the added delay, so subtract it.
        let outage = if self.baseline.leader().is_some() { outage } else { outage - phase };
        Some((leader?, outage.as_micros() / 1_000))
    }

    pub(crate) fn describe_start(&self, monitors: &[MonId], outage: Option<&Outage>) -> LocalizedText {
        let started_names = names(&monitors.iter().map(|monitor| self.name(*monitor)).collect::<Vec<_>>());
        match outage {
            Some(outage) => phrase::DiagnosisCure
                .with("mons", started_names)
                .with("range", outage.describe_range())
                .with("mon", name(self.name(outage.leader))),
            None => phrase::DiagnosisNoCure.with("mons", started_names),
        }
    }
}

/// Predicts the recovery of a lost quorum, or else the outages from restarting a peon and the leader.
pub(super) fn for_report(report: &Report, scenario: &Scenario, lang: Lang) -> Vec<Prediction> {
    let Origin::Ceph { down, .. } = &scenario.origin else { return Vec::new() };
    if scenario.monitors.len() > MAX_MONITORS_FOR_ALL_PHASES {
        return Vec::new();
    }

    // The simulator has no disk faults, so it would show a successful restart where a real one may fail.
    let has_error = report.findings.iter().any(|finding| finding.severity == Severity::Error);
    let is_full = report.quorum.monitors == Some(report.quorum.members.len());
    if is_full && !has_error {
        return predict_restarts(&report.quorum, scenario, lang);
    }
    Vec::from_iter(predict_recovery(report, scenario, down, lang))
}

fn predict_restarts(quorum: &QuorumSummary, scenario: &Scenario, lang: Lang) -> Vec<Prediction> {
    let would_mislead = quorum.risk.as_ref().is_some_and(QuorumRisk::would_simulation_mislead);
    if quorum.is_from_log || quorum.is_status_in_doubt || would_mislead {
        return Vec::new();
    }

    let simulator = Simulator::new(scenario);
    let leader = quorum.leader.as_ref().or(quorum.members.first());
    let peon = quorum.members.iter().find(|member| Some(*member) != leader);
    [peon, leader].into_iter().filter_map(|monitor| predict_restart(&simulator, monitor?, lang)).collect()
}

fn predict_restart(simulator: &Simulator<'_>, monitor_name: &str, lang: Lang) -> Option<Prediction> {
    let mon = simulator.find_mon(monitor_name)?;
    let outage = simulator.simulate_outage(&restart_actions(mon))?;
    let text = phrase::PredictedRestart.with("mon", name(monitor_name)).with("range", outage.describe_range());
    Some(Prediction { text: text.text(lang), range_ms: outage.range_ms })
}

/// Predicts how soon a lost quorum returns if just enough of the stopped monitors are started.
fn predict_recovery(report: &Report, scenario: &Scenario, down: &[MonId], lang: Lang) -> Option<Prediction> {
    let stopped_findings = report.findings.iter().filter(|finding| finding.kind == Cause::Stopped);
    let stopped_names: Vec<&String> = stopped_findings.flat_map(|finding| &finding.monitors).collect();
    if report.quorum.state != QuorumState::Lost || stopped_names.is_empty() {
        return None;
    }

    let simulator = Simulator::new(scenario);
    let majority = scenario.monmap_size() / 2 + 1;
    let running_count = scenario.monmap_size().saturating_sub(down.len());
    let mons_to_start: Vec<MonId> = stopped_names
        .into_iter()
        .filter_map(|name| simulator.find_mon(name))
        .filter(|mon| down.contains(mon))
        .take(majority.saturating_sub(running_count))
        .collect();
    if mons_to_start.is_empty() {
        return None;
    }

    let outage = simulator.simulate_outage(&start_actions(&mons_to_start))?;
    let text = simulator.describe_start(&mons_to_start, Some(&outage));
    Some(Prediction { text: text.text(lang), range_ms: outage.range_ms })
}

/// Returns a warning for each host or site that has several of the `members`, and whose failure would end the quorum.
pub(crate) fn shared_location_warnings(scenario: &Scenario, members: &[String]) -> Vec<LocalizedText> {
    let mut hosts = Vec::new();
    let mut sites = Vec::new();
    for monitor in scenario.monitors.iter().filter(|monitor| members.contains(&monitor.name)) {
        if let Some((host, _port)) = monitor.addr.rsplit_once(':') {
            add_to_location(&mut hosts, host, &monitor.name);
        }
        if let Some(site) = &monitor.location {
            add_to_location(&mut sites, site, &monitor.name);
        }
    }

    let tolerated_failures = members.len().saturating_sub(scenario.monmap_size() / 2 + 1);
    let mut warnings = Vec::new();
    for (phrase, locations) in [(phrase::DiagnosisOneHost, hosts), (phrase::DiagnosisOneSite, sites)] {
        for Location { place, monitors } in locations {
            if monitors.len() > tolerated_failures.max(1) {
                warnings.push(phrase.with("mons", names(&monitors)).with("place", place));
            }
        }
    }
    warnings
}

/// A host or a site, and the monitors in it.
struct Location<'a> {
    place: &'a str,
    monitors: Vec<&'a str>,
}

fn add_to_location<'a>(locations: &mut Vec<Location<'a>>, place: &'a str, monitor: &'a str) {
    match locations.iter_mut().find(|location| location.place == place) {
        Some(location) => location.monitors.push(monitor),
        None => locations.push(Location { place, monitors: vec![monitor] }),
    }
}
