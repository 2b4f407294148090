//! Simulates an imported cluster to predict how long its recovery or a restart will take. No finding depends on these
//! predictions.

use serde::Serialize;

use super::Cause;
use super::quorum::QuorumState;
use super::report::Report;
use super::wording::{name, names};
use crate::experiment::{Baseline, Recovery};
use crate::mon::{MonId, Span};
use crate::scenario::{Action, Origin, Scenario};
use crate::text::{Lang, Phrase, Said};

/// How long a restarted daemon is down. Keep in sync with the phrases `PredictedRestart` and `DiagnosisRestart`.
const RESTART_DOWNTIME: Span = Span::from_secs(5);
/// The start offsets to simulate. An outage's length depends on where in the 3 s lease cycle it begins.
const LEASE_PHASES: [Span; 3] = [Span::ZERO, Span::from_secs(1), Span::from_secs(2)];
/// The maximum cluster size for which every offset in `LEASE_PHASES` is simulated. Larger clusters are slow to
/// simulate, so they use only the first offset.
const MAX_MONITORS_FOR_ALL_PHASES: usize = 9;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Prediction {
    pub text: String,
    /// The shortest and longest simulated outage, rounded down and up to whole seconds.
    pub range_ms: [u64; 2],
}

/// A simulated period in which map updates are blocked, and the leader after it.
#[derive(Clone, Copy)]
pub(crate) struct Outage {
    pub leader: MonId,
    /// The outage's duration when the actions start with no delay, as they do when the user replays them.
    pub duration_ms: u64,
    pub range_ms: [u64; 2],
}

impl Outage {
    pub fn describe_range(&self) -> Said {
        Phrase::ReportRange.with("from", self.range_ms[0] / 1_000).with("to", self.range_ms[1] / 1_000)
    }
}

/// Actions to simulate, each with its time offset.
pub(crate) type TimedActions = Vec<(Span, Action)>;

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
    pub scenario: &'a Scenario,
    pub baseline: Baseline,
}

impl<'a> Simulator<'a> {
    pub fn new(scenario: &'a Scenario) -> Self {
        Self { scenario, baseline: Baseline::new(scenario) }
    }

    pub fn find_mon(&self, name: &str) -> Option<MonId> {
        self.scenario.monitors.iter().position(|mon| mon.name == name).map(|index| MonId(index as u8))
    }

    pub fn name(&self, mon: MonId) -> &'a str {
        &self.scenario.monitors[mon.index()].name
    }

    /// Simulates the outage that `actions` cause. Returns `None` if the cluster ends without a quorum.
    pub fn simulate_outage(&self, actions: &[(Span, Action)]) -> Option<Outage> {
        let simulate_phase = |phase: &Span| {
            let delayed_actions: TimedActions =
                actions.iter().map(|(offset, action)| (*offset + *phase, action.clone())).collect();
            let Recovery { leads, outage, .. } = self.baseline.simulate(&delayed_actions);
            // If the cluster starts without a quorum, the measured outage includes the added delay, so subtract it.
            let delay_us = if self.baseline.leader().is_some() { 0 } else { phase.0 };
            Some((leads?, outage.0.saturating_sub(delay_us) / 1_000))
        };
        let phases = if self.scenario.monitors.len() <= MAX_MONITORS_FOR_ALL_PHASES {
            &LEASE_PHASES[..]
        } else {
            &LEASE_PHASES[..1]
        };
        let outcomes: Vec<(MonId, u64)> = phases.iter().map(simulate_phase).collect::<Option<_>>()?;
        let durations_ms = || outcomes.iter().map(|(_, ms)| *ms);
        let range_ms = [durations_ms().min()? / 1_000 * 1_000, (durations_ms().max()? / 1_000 + 1) * 1_000];
        Some(Outage { leader: outcomes[0].0, duration_ms: outcomes[0].1, range_ms })
    }

    pub fn describe_start(&self, monitors: &[MonId], outage: Option<&Outage>) -> Said {
        let started_names = names(&monitors.iter().map(|monitor| self.name(*monitor)).collect::<Vec<_>>());
        match outage {
            Some(outage) => Phrase::DiagnosisCure
                .with("mons", started_names)
                .with("range", outage.describe_range())
                .with("mon", name(self.name(outage.leader))),
            None => Phrase::DiagnosisNoCure.with("mons", started_names),
        }
    }
}

/// Predicts the recovery of a lost quorum, or the outages that the restart plan causes.
pub(super) fn for_report(report: &Report, scenario: &Scenario, lang: Lang) -> Vec<Prediction> {
    let Origin::Ceph { down, .. } = &scenario.origin else { return Vec::new() };
    let stopped_names = || {
        report.findings.iter().filter(|finding| finding.kind == Cause::Stopped).flat_map(|finding| &finding.monitors)
    };
    let is_recoverable = report.quorum.state == QuorumState::Lost && stopped_names().next().is_some();
    if !is_recoverable && report.restart_plan.is_none() || scenario.monitors.len() > MAX_MONITORS_FOR_ALL_PHASES {
        return Vec::new();
    }
    let simulator = Simulator::new(scenario);
    let to_prediction = |text: Said, outage: Outage| Prediction { text: text.text(lang), range_ms: outage.range_ms };
    let Some(plan) = &report.restart_plan else {
        let missing_for_majority =
            (scenario.seats() / 2 + 1).saturating_sub(scenario.seats().saturating_sub(down.len()));
        let mons_to_start: Vec<MonId> = stopped_names()
            .filter_map(|name| simulator.find_mon(name))
            .filter(|mon| down.contains(mon))
            .take(missing_for_majority)
            .collect();
        let outage = simulator.simulate_outage(&start_actions(&mons_to_start)).filter(|_| !mons_to_start.is_empty());
        return outage
            .map(|outage| to_prediction(simulator.describe_start(&mons_to_start, Some(&outage)), outage))
            .into_iter()
            .collect();
    };
    let predict_restart = |monitor_name: &String| {
        let outage = simulator.simulate_outage(&restart_actions(simulator.find_mon(monitor_name)?))?;
        Some(to_prediction(
            Phrase::PredictedRestart.with("mon", name(monitor_name)).with("range", outage.describe_range()),
            outage,
        ))
    };
    plan.order.first().into_iter().chain(plan.order.last()).filter_map(predict_restart).collect()
}

/// Returns a warning for each host or site that has several of the `members`, and whose failure would end the quorum.
pub(crate) fn shared_location_warnings(scenario: &Scenario, members: &[String]) -> Vec<Said> {
    let tolerated_failures = members.len().saturating_sub(scenario.seats() / 2 + 1);
    let quorum_monitors = || scenario.monitors.iter().filter(|monitor| members.contains(&monitor.name));
    let hosts = quorum_monitors()
        .filter_map(|monitor| Some((Phrase::DiagnosisOneHost, monitor.addr.rsplit_once(':')?.0, &monitor.name)));
    let sites = quorum_monitors()
        .filter_map(|monitor| Some((Phrase::DiagnosisOneSite, monitor.location.as_deref()?, &monitor.name)));
    let mut groups: Vec<(Phrase, &str, Vec<&String>)> = Vec::new();
    for (phrase, location, monitor) in hosts.chain(sites) {
        match groups
            .iter_mut()
            .find(|(group_phrase, group_location, _)| (*group_phrase, *group_location) == (phrase, location))
        {
            Some((.., monitors)) => monitors.push(monitor),
            None => groups.push((phrase, location, vec![monitor])),
        }
    }
    groups.retain(|(.., monitors)| monitors.len() > tolerated_failures.max(1));
    groups
        .into_iter()
        .map(|(phrase, location, monitors)| phrase.with("mons", names(&monitors)).with("place", location))
        .collect()
}
