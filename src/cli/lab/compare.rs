//! Compares the election victories of a real run with those of many simulated runs, after each step (a group of
//! simultaneous actions).
//!
//! Each simulation reuses the real times of the faults and process starts, and then holds its own elections.

use std::collections::BTreeMap;

use monscope_core::internal::{RealEvent, RealRun, Simulation};
use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::scenario::{Action, By, HealLink, How, Scripted, Session};
use monscope_core::sim::{Chance, Purpose};
use rayon::prelude::*;

use super::plan::{LOOPBACK_LATENCY, Plan, full_quorum};
use super::runner::{SETTLE_TIME, Trial, quorum_timeout};

/// The number of simulated runs that each real run is compared with.
pub(super) const RUNS: u64 = 1_000;
/// How far a real victory may fall outside the simulated time range. Covers disk writes and scheduling, which take no
/// time in the simulator.
pub(super) const TOLERANCE: Span = Span::from_ms(500);
/// The maximum simulated latency. It exceeds loopback latency because disk writes can delay a real receiver.
const MAX_LATENCY: Span = Span::from_ms(20);
/// The maximum time between a real monitor starting to accept connections and logging its first state.
const MAX_BOOT_LOG_DELAY: Span = Span::from_ms(50);
/// The maximum interval between the Paxos commits added to a simulation. They imitate the cluster log commits of real
/// monitors, which renew the leases.
const MAX_COMMIT_INTERVAL: Span = Span::from_secs(20);

/// An election that a monitor won, in a real or simulated run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Victory {
    pub at: Time,
    pub epoch: u32,
    pub leader: MonId,
    /// The quorum's members, in rank order.
    pub quorum: Vec<MonId>,
}

/// The leader and quorum of the last victory. `None` if there was no victory.
pub(super) type Outcome = Option<(MonId, Vec<MonId>)>;

/// Statistics, over one or more runs, on the elections won between one scenario step and the next.
#[derive(Debug, Default)]
pub(super) struct VictorySummary {
    pub runs_by_outcome: BTreeMap<Outcome, u64>,
    /// Two `(min, max)` ranges of time since the start of the step: one for its first victory, and one for its last.
    pub delay_ranges: Option<[(Span, Span); 2]>,
}

impl VictorySummary {
    fn add_run(&mut self, step_start: Time, victories: &[Victory]) {
        *self.runs_by_outcome.entry(victories.last().map(|last| (last.leader, last.quorum.clone()))).or_default() += 1;
        if let Some((first, last)) = victories.first().zip(victories.last()) {
            let delays = [first, last].map(|victory| victory.at.since(step_start));
            for (range, delay) in
                self.delay_ranges.get_or_insert(delays.map(|delay| (delay, delay))).iter_mut().zip(delays)
            {
                *range = (range.0.min(delay), range.1.max(delay));
            }
        }
    }
}

#[derive(Debug)]
pub(super) struct StepComparison {
    pub real: VictorySummary,
    pub simulated: VictorySummary,
}

impl StepComparison {
    /// The number of simulated runs that had the real leader and quorum.
    pub fn matching_run_count(&self) -> u64 {
        self.real.runs_by_outcome.keys().filter_map(|outcome| self.simulated.runs_by_outcome.get(outcome)).sum()
    }

    /// Returns whether some simulated run had the real outcome, and the real delays are within the simulated ranges.
    pub fn agrees(&self) -> bool {
        let mut delays = self.real.delay_ranges.iter().flatten().zip(self.simulated.delay_ranges.iter().flatten());
        self.matching_run_count() > 0
            && delays
                .all(|(&(real_delay, _), &(min, max))| min <= real_delay + TOLERANCE && real_delay <= max + TOLERANCE)
    }
}

pub(super) fn real_victories(real_run: &RealRun) -> Vec<Victory> {
    let victories = real_run.events.iter().cloned().filter_map(|(at, leader, event)| match event {
        RealEvent::Victory { epoch, quorum } => Some(Victory { at, epoch, leader, quorum }),
        _ => None,
    });
    victories.collect()
}

pub(super) fn compare(plan: &Plan, trial: &Trial) -> Vec<StepComparison> {
    let simulated_runs: Vec<_> = (0..RUNS).into_par_iter().map(|seed| simulate(plan, trial, seed)).collect();
    let real_runs = [(real_victories(&trial.real_run), Span::ZERO)];
    let summarize = |runs: &[(Vec<Victory>, Span)], step_index: usize| {
        let mut summary = VictorySummary::default();
        for (victories, step_delay) in runs {
            let step_start = |step_index: usize| {
                let step = trial.steps.get(step_index)?;
                Some(step.started_at + if step.scheduled_at > plan.boot_time { *step_delay } else { Span::ZERO })
            };
            let first_victory_index = |step_index| {
                victories.partition_point(|victory| step_start(step_index).is_none_or(|start| victory.at < start))
            };
            summary.add_run(
                step_start(step_index).unwrap_or_default(),
                &victories[first_victory_index(step_index)..first_victory_index(step_index + 1)],
            );
        }
        summary
    };
    let compare_step = |step_index| StepComparison {
        real: summarize(&real_runs, step_index),
        simulated: summarize(&simulated_runs, step_index),
    };
    (0..trial.steps.len()).map(compare_step).collect()
}

/// Converts the actions applied to the real monitors to a script for the simulator. Each boot is placed just before the
/// monitor's first logged state, because a real process takes time to load.
fn script_from_real_run(real_run: &RealRun, rng: &mut Chance) -> Vec<Scripted> {
    let mut start_time_by_mon = BTreeMap::new();
    let script = real_run.events.iter().filter_map(|&(mut at, mon, ref event)| {
        let action = match *event {
            RealEvent::Start => {
                start_time_by_mon.insert(mon, at);
                return None;
            }
            RealEvent::Role { .. } => {
                let max_log_delay = MAX_BOOT_LOG_DELAY.min(at.since(start_time_by_mon.remove(&mon)?));
                at.0 -= rng.span(Span::ZERO, max_log_delay).0;
                Action::Boot(vec![mon])
            }
            RealEvent::Victory { .. } => return None,
            RealEvent::Stop => Action::Kill(vec![mon]),
            RealEvent::Pause => Action::Pause(vec![mon]),
            RealEvent::Resume => Action::Resume(vec![mon]),
            RealEvent::QuorumExit => Action::QuorumExit(mon),
            RealEvent::QuorumEnter => Action::QuorumEnter(mon),
            RealEvent::Cut(to) => Action::Cut { from: mon, to, both: true, how: How::Drop },
            RealEvent::Heal(to) => Action::Heal(Some(HealLink { from: mon, to, both: true })),
        };
        Some(Scripted { at, action, by: By::Author })
    });
    let mut script = Vec::from_iter(script);
    script.sort_by_key(|scripted| scripted.at);
    script
}

/// Simulates one run. Returns its victories, and how much later than in the real run it applied the steps after the
/// boot.
fn simulate(plan: &Plan, trial: &Trial, seed: u64) -> (Vec<Victory>, Span) {
    // Seed the generator with a link ID that no cluster has, so that its numbers are independent of those that the
    // simulation draws.
    let mut rng = Chance::of_link(seed, Purpose::Latency, MonId(u8::MAX), MonId(u8::MAX));
    let mut cluster = plan.scenario.cluster();
    cluster.seed = seed;
    cluster.network.latency.1 = rng.span(LOOPBACK_LATENCY.1, MAX_LATENCY);
    // Alternate between the two session models, because the lab resembles both: the relay delivers held data after a
    // heal (`Lossless`), and real monitors reconnect (`Messenger`).
    cluster.network.session = if seed.is_multiple_of(2) { Session::Lossless } else { Session::Messenger };

    let script = script_from_real_run(&trial.real_run, &mut rng);
    let boot_end = trial
        .steps
        .iter()
        .find(|step| step.scheduled_at > plan.boot_time)
        .map_or(trial.real_run.end, |step| step.started_at);
    let (boot_actions, later_actions) = script.split_at(script.partition_point(|scripted| scripted.at < boot_end));
    let (mut simulation, mut victories) = (Simulation::new(&cluster, boot_actions.to_vec()), Vec::new());
    let mut now = boot_end;
    record_victories(&mut simulation, now, &mut victories);
    if !plan.first_quorum.is_empty() {
        while full_quorum(&simulation.world).is_none() && now < Time::ZERO + quorum_timeout(plan) {
            now += SETTLE_TIME;
            record_victories(&mut simulation, now, &mut victories);
        }
        // Add a random delay, because a real fault can occur at any point between two lease renewals.
        now += rng.span(Span::ZERO, cluster.options.mon_lease);
    }
    let step_delay = now.since(boot_end);
    let end = trial.real_run.end + step_delay;
    let mut script: Vec<_> =
        later_actions.iter().map(|scripted| Scripted { at: scripted.at + step_delay, ..scripted.clone() }).collect();
    let should_add_commits = rng.below(2) == 0;
    while should_add_commits && now < end {
        now += rng.span(Span::ZERO, MAX_COMMIT_INTERVAL);
        script.push(Scripted { at: now, action: Action::Commit { count: 1, mon: None }, by: By::Author });
    }
    script.sort_by_key(|scripted| scripted.at);
    record_victories(&mut simulation.with_script(script), end, &mut victories);
    (victories, step_delay)
}

/// Advances a simulation, and appends its victories.
pub(super) fn record_victories(simulation: &mut Simulation, until: Time, victories: &mut Vec<Victory>) {
    let mut victory_count = simulation.world.victories();
    while simulation.step_if_due(until) {
        let world = &simulation.world;
        if std::mem::replace(&mut victory_count, world.victories()) == victory_count {
            continue;
        }
        for monitor in world.monitors().iter().filter(|monitor| monitor.state == State::Leader) {
            let epoch = monitor.elector.epoch();
            if victories.iter().rfind(|victory| victory.leader == monitor.id).is_none_or(|last| last.epoch != epoch) {
                let quorum = monitor.quorum.iter().filter_map(|rank| world.owner(monitor.monmap.addr(rank)?)).collect();
                victories.push(Victory { at: world.now(), epoch, leader: monitor.id, quorum });
            }
        }
    }
}
