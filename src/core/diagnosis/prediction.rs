//! Simulates an imported cluster to predict how long its recovery or a restart will take.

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
const MAX_SWEPT_MONITORS: usize = 9;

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
    pub fn range(&self) -> Said {
        Phrase::ReportRange.with("from", self.range_ms[0] / 1_000).with("to", self.range_ms[1] / 1_000)
    }
}

/// Actions to simulate, each with its time offset.
pub(crate) type Actions = Vec<(Span, Action)>;

pub(crate) fn start_actions(monitors: &[MonId]) -> Actions {
    vec![(Span::ZERO, Action::Restart(monitors.to_vec()))]
}

pub(crate) fn kill_actions(monitor: MonId) -> Actions {
    vec![(Span::ZERO, Action::Kill(vec![monitor]))]
}

pub(crate) fn restart_actions(monitor: MonId) -> Actions {
    vec![(Span::ZERO, Action::Terminate(vec![monitor])), (RESTART_DOWNTIME, Action::Restart(vec![monitor]))]
}

pub(crate) struct Simulator<'a> {
    pub scenario: &'a Scenario,
    pub baseline: Baseline,
}

impl<'a> Simulator<'a> {
    pub fn new(scenario: &'a Scenario) -> Self {
        Self { scenario, baseline: Baseline::new(scenario) }
    }

    pub fn id(&self, name: &str) -> Option<MonId> {
        self.scenario.monitors.iter().position(|monitor| monitor.name == name).map(|index| MonId(index as u8))
    }

    pub fn name(&self, monitor: MonId) -> &'a str {
        &self.scenario.monitors[monitor.index()].name
    }

    /// Simulates the outage that `actions` cause. Returns `None` if the cluster ends without a quorum.
    pub fn outage(&self, actions: &[(Span, Action)]) -> Option<Outage> {
        let simulate_phase = |phase: &Span| {
            let delayed_actions: Actions =
                actions.iter().map(|(offset, action)| (*offset + *phase, action.clone())).collect();
            let Recovery { leads, outage, .. } = self.baseline.simulate(&delayed_actions);
            // If the cluster starts without a quorum, the measured outage includes the added delay, so subtract it.
            let delay_us = if self.baseline.leader().is_some() { 0 } else { phase.0 };
            Some((leads?, outage.0.saturating_sub(delay_us) / 1_000))
        };
        let phases =
            if self.scenario.monitors.len() <= MAX_SWEPT_MONITORS { &LEASE_PHASES[..] } else { &LEASE_PHASES[..1] };
        let runs: Vec<(MonId, u64)> = phases.iter().map(simulate_phase).collect::<Option<_>>()?;
        let durations_ms = || runs.iter().map(|(_, ms)| *ms);
        let range_ms = [durations_ms().min()? / 1_000 * 1_000, (durations_ms().max()? / 1_000 + 1) * 1_000];
        Some(Outage { leader: runs[0].0, duration_ms: runs[0].1, range_ms })
    }

    pub fn describe_start(&self, monitors: &[MonId], outage: Option<&Outage>) -> Said {
        let started_names = names(&monitors.iter().map(|monitor| self.name(*monitor)).collect::<Vec<_>>());
        match outage {
            Some(outage) => Phrase::DiagnosisCure
                .with("mons", started_names)
                .with("range", outage.range())
                .with("mon", name(self.name(outage.leader))),
            None => Phrase::DiagnosisNoCure.with("mons", started_names),
        }
    }
}

/// Predicts the recovery of a lost quorum, or the outages that the restart plan causes.
pub(super) fn for_report(report: &Report, scenario: &Scenario, lang: Lang) -> Vec<Prediction> {
    let Origin::Ceph { down, .. } = &scenario.origin else { return Vec::new() };
    let stopped_names = || report.findings.iter().filter(|it| it.kind == Cause::Stopped).flat_map(|it| &it.monitors);
    let is_recoverable = report.quorum.state == QuorumState::Lost && stopped_names().next().is_some();
    if !is_recoverable && report.restart_plan.is_none() || scenario.monitors.len() > MAX_SWEPT_MONITORS {
        return Vec::new();
    }
    let simulator = Simulator::new(scenario);
    let to_prediction = |text: Said, outage: Outage| Prediction { text: text.text(lang), range_ms: outage.range_ms };
    let Some(plan) = &report.restart_plan else {
        let missing_for_majority =
            (scenario.seats() / 2 + 1).saturating_sub(scenario.seats().saturating_sub(down.len()));
        let monitors: Vec<MonId> = stopped_names()
            .filter_map(|it| simulator.id(it))
            .filter(|it| down.contains(it))
            .take(missing_for_majority)
            .collect();
        let outage = simulator.outage(&start_actions(&monitors)).filter(|_| !monitors.is_empty());
        return outage
            .map(|it| to_prediction(simulator.describe_start(&monitors, Some(&it)), it))
            .into_iter()
            .collect();
    };
    let predict_restart = |monitor: &String| {
        let outage = simulator.outage(&restart_actions(simulator.id(monitor)?))?;
        Some(to_prediction(Phrase::PredictedRestart.with("mon", name(monitor)).with("range", outage.range()), outage))
    };
    plan.order.first().into_iter().chain(plan.order.last()).filter_map(predict_restart).collect()
}

/// Returns a warning for each host or site that has several of the `members`, and whose failure would end the quorum.
pub(crate) fn shared_location_warnings(scenario: &Scenario, members: &[String]) -> Vec<Said> {
    let tolerated_failures = members.len().saturating_sub(scenario.seats() / 2 + 1);
    let quorum = || scenario.monitors.iter().filter(|monitor| members.contains(&monitor.name));
    let hosts = quorum().filter_map(|it| Some((Phrase::DiagnosisOneHost, it.addr.rsplit_once(':')?.0, &it.name)));
    let sites = quorum().filter_map(|it| Some((Phrase::DiagnosisOneSite, it.location.as_deref()?, &it.name)));
    let mut groups: Vec<(Phrase, &str, Vec<&String>)> = Vec::new();
    for (phrase, location, monitor) in hosts.chain(sites) {
        match groups.iter_mut().find(|(kind, group_location, _)| (*kind, *group_location) == (phrase, location)) {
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
