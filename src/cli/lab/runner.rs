//! Applies a plan to real monitors, in real time.

use std::collections::BTreeMap;
use std::path::Path;

use monscope_core::experiment::real_run::{RealEvent, RealRun};
use monscope_core::mon::{MonId, Options, Span, Strategy, Time};
use monscope_core::sim::Action;

use super::ceph::{Ceph, skips_first_pings};
use super::cluster::{Cluster, STARTUP_TIMEOUT};
use super::compare::TOLERANCE;
use super::plan::Plan;
use crate::error::{Error, Result};
use crate::progress::Progress;

/// How long a quorum must last to be considered stable. Long enough to exclude the brief quorums of a newly created
/// cluster.
pub(super) const SETTLE_TIME: Span = Span::from_secs(2);

/// A group of scenario actions that are scheduled for the same time.
pub(super) struct Step {
    /// The time at which the step was scheduled, including any delay from waiting for the first quorum.
    pub(crate) scheduled_at: Time,
    pub(crate) started_at: Time,
    pub(crate) finished_at: Time,
    pub(crate) actions: Vec<Action>,
}

/// The record of running a scenario once on real monitors.
#[derive(Default)]
pub(super) struct Trial {
    pub(crate) real_run: RealRun,
    pub(crate) steps: Vec<Step>,
    /// How far the steps after the boot were postponed while the lab waited for a stable first quorum.
    pub(crate) shift: Span,
    /// The error message, if the run ended early.
    pub(crate) failure: Option<String>,
    pub(crate) warnings: Vec<String>,
}

pub(super) fn run(ceph: &Ceph, plan: &Plan, out_dir: Option<&Path>) -> Result<Trial> {
    let mut cluster = prepare_cluster(ceph, plan)?;
    cluster.reset(plan.scenario.options, out_dir)?;

    let mut trial = Trial::default();
    if let Err(error) = run_script(&mut cluster, plan, &mut trial) {
        trial.failure = Some(error.to_string());
    }
    let real_run = cluster.observe()?;

    if plan.scenario.strategy == Strategy::Connectivity && skips_first_pings(&real_run.version) {
        let warning = "unlike the simulator, this version of Ceph may not detect a failed link until it has held a \
            second election after booting; see \"Accuracy\" in the manual";
        cluster.warnings.push(warning.to_owned());
    }
    cluster.warnings.extend(slow_start_warning(plan, &real_run));
    Ok(Trial { real_run, warnings: cluster.warnings, ..trial })
}

/// Warns if a monitor was slow to log its first state, because its elections are then likely to be late too.
pub(super) fn slow_start_warning(plan: &Plan, real_run: &RealRun) -> Option<String> {
    let mut start_time_by_mon = BTreeMap::new();
    let mut start_durations = Vec::new();
    for (at, mon, event) in &real_run.events {
        if *event == RealEvent::Start {
            start_time_by_mon.insert(mon, *at);
        } else if matches!(event, RealEvent::Role { .. })
            && let Some(started_at) = start_time_by_mon.remove(mon)
        {
            start_durations.push((at.since(started_at), plan.name(*mon)));
        }
    }

    let (duration, name) = start_durations.into_iter().max()?;
    if duration <= TOLERANCE {
        return None;
    }
    let seconds = duration.as_micros() as f64 / 1e6;
    Some(format!("mon.{name} took {seconds:.1} s to start; a busy or slow machine can also delay the real elections"))
}

/// Creates the cluster and, unless the scenario says `cluster new`, lets it form a quorum once before the run.
fn prepare_cluster<'a>(ceph: &'a Ceph, plan: &'a Plan) -> Result<Cluster<'a>> {
    let _progress = Progress::start("Creating the cluster", None);
    let mut cluster = Cluster::create(ceph, plan)?;
    if plan.scenario.is_new() {
        return Ok(cluster);
    }

    let fast_options = Options {
        mon_election_timeout: Span::from_secs(1),
        // Ping four times a second, but never time out. One late reply would lower a stored score, and so choose the
        // leader of the run.
        mon_elector_ping_timeout: Span::from_secs(3_600),
        mon_elector_ping_divisor: 4 * 3_600,
        mon_con_tracker_persist_interval: 1,
        ..Options::default()
    };
    cluster.reset(fast_options, None)?;
    cluster.apply(&Action::Boot(plan.members()))?;
    wait_for_quorum(&mut cluster, &plan.members(), STARTUP_TIMEOUT)?;

    if plan.scenario.strategy == Strategy::Connectivity {
        // Trigger an election from each monitor, because a peer is scored only after it sends an election message.
        // Missing scores would otherwise decide the run's first election.
        for mon in plan.members() {
            cluster.apply(&Action::QuorumEnter(mon))?;
        }
        wait_for_quorum(&mut cluster, &plan.members(), STARTUP_TIMEOUT)?;
    }
    Ok(cluster)
}

fn run_script(cluster: &mut Cluster<'_>, plan: &Plan, trial: &mut Trial) -> Result<()> {
    let progress = Progress::start("Running real monitors", Some(plan.end.as_micros()));
    let mut needs_first_quorum = !plan.first_quorum.is_empty();
    for (scenario_time, actions) in schedule(plan) {
        if needs_first_quorum && scenario_time > plan.boot_time {
            needs_first_quorum = false;
            wait_for_quorum(cluster, &plan.first_quorum, quorum_timeout(plan))?;
            trial.shift = cluster.clock.now().since(scenario_time).round_up(Span::from_ms(1));
        }

        let scheduled_at = scenario_time + trial.shift;
        cluster.wait_until(scheduled_at, |cluster| {
            let scenario_now = cluster.clock.now() - trial.shift;
            progress.advance_to(scenario_now.as_micros());
            Ok(false)
        })?;

        if !actions.is_empty() {
            let started_at = cluster.clock.now();
            let result = actions.iter().try_for_each(|action| cluster.apply(action));
            // Record the step even if one of its actions failed.
            trial.steps.push(Step { scheduled_at, started_at, finished_at: cluster.clock.now(), actions });
            result?;
        }
    }
    Ok(())
}

/// Groups the script's actions by time. The last group is empty, and marks the end of the run.
fn schedule(plan: &Plan) -> impl Iterator<Item = (Time, Vec<Action>)> {
    let groups = plan.scenario.script.chunk_by(|a, b| a.at == b.at).map(|group| {
        let actions = group.iter().map(|scripted| scripted.action.clone()).collect();
        (group[0].at, actions)
    });
    groups.chain([(plan.end, Vec::new())])
}

/// Returns how long to wait for a quorum: five election timeouts, but at least `STARTUP_TIMEOUT`.
pub(super) fn quorum_timeout(plan: &Plan) -> Span {
    STARTUP_TIMEOUT.max(plan.scenario.options.mon_election_timeout.times_milli(5_000))
}

fn wait_for_quorum(cluster: &mut Cluster<'_>, members: &[MonId], timeout: Span) -> Result<()> {
    let deadline = cluster.clock.now() + timeout;
    let has_settled = cluster.wait_until(deadline, |cluster| {
        let real_run = cluster.observe()?;
        Ok(has_stable_quorum(&real_run, members.len()))
    })?;
    if !has_settled {
        return Err(Error::new(format!("the monitors did not form a stable quorum within {timeout} s")));
    }
    Ok(())
}

/// Returns whether a quorum of `size` monitors is serving, and has been for at least `SETTLE_TIME`.
fn has_stable_quorum(real_run: &RealRun, size: usize) -> bool {
    let periods =
        real_run.periods(|_, state| state.serving_leader().is_some_and(|leader| state.quorum_of(leader).len() == size));
    let Some((formed_at, ended_at)) = periods.last() else { return false };
    ended_at.is_none() && *formed_at + SETTLE_TIME <= real_run.end
}
