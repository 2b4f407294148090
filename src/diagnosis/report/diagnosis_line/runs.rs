//! Simulated runs that the page can replay: starting a missing monitor, and losing a member.

use monscope_core::mon::{MonId, Span, Strategy};
use monscope_core::scenario::{Origin, Scenario};
use monscope_core::sim::Action;
use monscope_core::text::{Lang, Phrase};
use serde::Serialize;

use super::outside::{self, Outside};
use crate::findings::risk::QuorumRisk;
use crate::findings::wording::names;
use crate::findings::{Cause, QuorumState, Severity};
use crate::phrase;
use crate::report::{Report, Simulator, kill_actions, restart_actions, start_actions};

const MAX_SIMULATED_FIXES: usize = 3;
const MAX_SIMULATED_LOSSES: usize = 9;
/// How long a replay plays before its first action.
const REPLAY_LEAD_IN: Span = Span::from_secs(1);

/// A suggested simulation that the page can replay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Show {
    /// The simulated action, such as "Start mon.c".
    pub(crate) label: String,
    pub(crate) scenario: String,
    /// The time at which the replay starts.
    pub(crate) at_ms: u64,
}

/// A simulated attempt to restore the quorum by starting monitors that are assumed to be down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct SimulatedFix {
    start: Vec<String>,
    pub(crate) text: String,
    pub(crate) show: Show,
    /// The shortest and longest time until maps can be updated, or `None` if the quorum is not restored.
    takes_range_ms: Option<[u64; 2]>,
}

/// The simulated effect of restarting or stopping one quorum member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Loss {
    mon: String,
    /// Whether losing this monitor breaks the quorum.
    fatal: bool,
    pub(crate) text: String,
    pub(crate) show: Show,
    /// The shortest and longest time for which a restart blocks map updates, or `None` if they do not resume.
    restart_range_ms: Option<[u64; 2]>,
    /// The same range if the monitor stays down, or `None` if map updates stay blocked until it returns.
    stop_range_ms: Option<[u64; 2]>,
}

/// The simulations to offer for a diagnosed cluster, and the leader and monitor counts that they assume.
pub(crate) struct SuggestedRuns {
    pub(crate) leader: Option<String>,
    pub(crate) running_count: usize,
    pub(crate) majority_size: usize,
    pub(crate) fixes: Vec<SimulatedFix>,
    pub(crate) out_of_quorum: Vec<Outside>,
    pub(crate) member_losses: Vec<Loss>,
}

impl SuggestedRuns {
    /// Simulates the runs that `report` suggests. Returns `None` if the scenario was not imported from Ceph output.
    pub(crate) fn new(scenario: &Scenario, report: &Report, lang: Lang) -> Option<Self> {
        let Origin::Ceph { down: down_mons, .. } = &scenario.origin else { return None };
        let quorum = &report.quorum;

        let monmap_size = scenario.monmap_size();
        let running_count =
            if quorum.members.is_empty() { monmap_size.saturating_sub(down_mons.len()) } else { quorum.members.len() };
        let majority_size = monmap_size / 2 + 1;
        let missing_count =
            if quorum.state == QuorumState::Shown { 0 } else { majority_size.saturating_sub(running_count) };

        // Under `classic`, the member with the lowest rank leads.
        let presumed_leader = if scenario.strategy == Strategy::Classic { quorum.members.first() } else { None };
        let leader = quorum.leader.as_ref().or(presumed_leader).cloned();

        let simulator = Simulator::new(scenario);
        let out_of_quorum = outside::list_out_of_quorum(report, &simulator, down_mons, lang);
        let fixes = simulate_fixes(&simulator, report, &out_of_quorum, missing_count, lang);
        let member_losses = if quorum.is_status_in_doubt {
            Vec::new()
        } else {
            simulate_losses(&simulator, report, leader.as_deref(), majority_size, lang)
        };

        Some(Self { leader, running_count, majority_size, fixes, out_of_quorum, member_losses })
    }
}

pub(super) fn build_replay(
    simulator: &Simulator<'_>,
    label: Phrase,
    monitors: &[MonId],
    actions: &[(Span, Action)],
    lang: Lang,
) -> Show {
    let mon_names: Vec<&str> = monitors.iter().map(|monitor| simulator.name(*monitor)).collect();
    let start = simulator.baseline.start_time() - REPLAY_LEAD_IN;
    Show {
        label: label.with("mons", names(&mon_names)).text(lang),
        scenario: simulator.baseline.document(actions).to_text(),
        at_ms: start.as_micros() / 1_000,
    }
}

/// Simulates starting `missing_count` monitors, for several choices of monitors.
fn simulate_fixes(
    simulator: &Simulator<'_>,
    report: &Report,
    out_of_quorum: &[Outside],
    missing_count: usize,
    lang: Lang,
) -> Vec<SimulatedFix> {
    if missing_count == 0 {
        return Vec::new();
    }

    let startable_mons: Vec<MonId> = out_of_quorum
        .iter()
        .filter(|monitor| can_start(monitor, report))
        .filter_map(|monitor| simulator.find_mon(&monitor.mon))
        .collect();
    let choices = startable_mons.windows(missing_count).take(MAX_SIMULATED_FIXES);
    choices.map(|monitors| simulate_fix(simulator, monitors, lang)).collect()
}

/// Whether starting a monitor can help. With a fault such as a full disk or a broken store, it would exit again.
fn can_start(monitor: &Outside, report: &Report) -> bool {
    let mut causes =
        report.findings.iter().filter(|finding| finding.is_explanation && finding.monitors.contains(&monitor.mon));
    monitor.reason.is_startable()
        && causes.all(|finding| matches!(finding.kind, Cause::Stopped | Cause::Crashed | Cause::Absent | Cause::Hung))
}

fn simulate_fix(simulator: &Simulator<'_>, monitors: &[MonId], lang: Lang) -> SimulatedFix {
    let actions = start_actions(monitors);
    let outage = simulator.simulate_outage(&actions);
    SimulatedFix {
        start: monitors.iter().map(|monitor| simulator.name(*monitor).to_owned()).collect(),
        takes_range_ms: outage.map(|outage| outage.range_ms),
        text: simulator.describe_start(monitors, outage.as_ref()).text(lang),
        show: build_replay(simulator, phrase::DiagnosisStart, monitors, &actions, lang),
    }
}

fn simulate_losses(
    simulator: &Simulator<'_>,
    report: &Report,
    leader: Option<&str>,
    majority: usize,
    lang: Lang,
) -> Vec<Loss> {
    let members = &report.quorum.members;
    let risk = report.quorum.risk.as_ref();
    if risk.is_some_and(QuorumRisk::would_simulation_mislead) {
        return Vec::new();
    }

    let mons_to_stop = stoppable_members(simulator, report, leader);
    // Omit the first monitors of a large quorum, because the leader is last.
    let omitted_count = mons_to_stop.len().saturating_sub(MAX_SIMULATED_LOSSES);
    let losses = mons_to_stop[omitted_count..].iter().map(|&monitor| {
        let is_only_leader =
            matches!(risk, Some(QuorumRisk::OneLeader(only_leader)) if only_leader == simulator.name(monitor));
        let breaks_quorum = members.len() <= majority || is_only_leader;
        simulate_loss(simulator, monitor, breaks_quorum, lang)
    });
    losses.collect()
}

/// Returns the quorum members whose loss can be simulated. The leader is last.
fn stoppable_members(simulator: &Simulator<'_>, report: &Report, leader: Option<&str>) -> Vec<MonId> {
    // Exclude monitors with an error finding: the simulator has no disk faults, so it would show a successful restart
    // where a real one may fail.
    let has_error_finding = |name: &str| {
        report.findings.iter().any(|finding| {
            finding.severity == Severity::Error && finding.monitors.iter().any(|monitor| monitor == name)
        })
    };
    let peons = report.quorum.members.iter().map(String::as_str).filter(|member| Some(*member) != leader);
    peons.chain(leader).filter(|name| !has_error_finding(name)).filter_map(|name| simulator.find_mon(name)).collect()
}

fn simulate_loss(simulator: &Simulator<'_>, monitor: MonId, breaks_quorum: bool, lang: Lang) -> Loss {
    let kill_actions = kill_actions(monitor);
    let restart_outage = simulator.simulate_outage(&restart_actions(monitor));
    let stop_outage = if breaks_quorum { None } else { simulator.simulate_outage(&kill_actions) };

    let text = match (restart_outage, stop_outage) {
        (Some(restart), Some(stop)) => {
            phrase::DiagnosisRestart.with("restart", restart.describe_range()).with("stop", stop.describe_range())
        }
        _ => phrase::DiagnosisRestartFatal.into(),
    };

    Loss {
        mon: simulator.name(monitor).to_owned(),
        fatal: breaks_quorum,
        restart_range_ms: restart_outage.map(|outage| outage.range_ms),
        stop_range_ms: stop_outage.map(|outage| outage.range_ms),
        text: text.text(lang),
        show: build_replay(simulator, phrase::DiagnosisStop, &[monitor], &kill_actions, lang),
    }
}
