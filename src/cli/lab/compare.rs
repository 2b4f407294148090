//! Compares the victories after each step with those of many simulated runs.
//!
//! The simulations get the real times of the faults and of each process start, but nothing about the elections.

use std::collections::BTreeMap;

use monscope_core::internal::{RealEvent, RealRun, Simulation};
use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::scenario::{Action, By, HealLink, How, Scripted, Session};
use monscope_core::sim::{Chance, Purpose};
use rayon::prelude::*;

use super::plan::{LOOPBACK_LATENCY, Plan, full_quorum};
use super::runner::{SETTLE_TIME, Trial, quorum_timeout};

pub(super) const RUNS: u64 = 1_000;
/// How far a real victory may fall outside the simulated time range. Covers disk writes and scheduling, which take no
/// time in the simulator.
pub(super) const TOLERANCE: Span = Span::from_ms(500);
/// The maximum simulated latency. On a busy host, a message waits for the receiver's disk writes.
const MAX_LATENCY: Span = Span::from_ms(20);
/// How long before logging its first state a real monitor may accept connections.
const MAX_BOOT_LEAD: Span = Span::from_ms(50);
/// The maximum time between simulated commits. Real monitors commit log entries on their own, which renews the leases.
const MAX_COMMIT_GAP: Span = Span::from_secs(20);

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

/// The victories from one step to the next, over any number of runs.
#[derive(Debug, Default)]
pub(super) struct VictorySummary {
    pub runs_by_outcome: BTreeMap<Outcome, u64>,
    /// The (minimum, maximum) delay from the start of the step to its first victory, and to its last victory.
    pub delay_ranges: Option<[(Span, Span); 2]>,
}

impl VictorySummary {
    fn add_run(&mut self, start: Time, victories: &[Victory]) {
        *self.runs_by_outcome.entry(victories.last().map(|last| (last.leader, last.quorum.clone()))).or_default() += 1;
        if let Some((first, last)) = victories.first().zip(victories.last()) {
            let delays = [first, last].map(|victory| victory.at.since(start));
            for (range, delay) in self.delay_ranges.get_or_insert(delays.map(|it| (it, it))).iter_mut().zip(delays) {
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
    pub fn matching_runs(&self) -> u64 {
        self.real.runs_by_outcome.keys().filter_map(|outcome| self.simulated.runs_by_outcome.get(outcome)).sum()
    }

    pub fn agrees(&self) -> bool {
        let mut delays = self.real.delay_ranges.iter().flatten().zip(self.simulated.delay_ranges.iter().flatten());
        self.matching_runs() > 0
            && delays.all(|(&(real, _), &(min, max))| min <= real + TOLERANCE && real <= max + TOLERANCE)
    }
}

pub(super) fn real_victories(real: &RealRun) -> Vec<Victory> {
    let victories = real.events.iter().cloned().filter_map(|(at, leader, event)| match event {
        RealEvent::Victory { epoch, quorum } => Some(Victory { at, epoch, leader, quorum }),
        _ => None,
    });
    victories.collect()
}

pub(super) fn compare(plan: &Plan, trial: &Trial) -> Vec<StepComparison> {
    let simulated: Vec<_> = (0..RUNS).into_par_iter().map(|seed| simulate(plan, trial, seed)).collect();
    let real = [(real_victories(&trial.real), Span::ZERO)];
    let summarize = |runs: &[(Vec<Victory>, Span)], step_index: usize| {
        let mut summary = VictorySummary::default();
        for (victories, offset) in runs {
            let step_start = |step_index: usize| {
                let step = trial.steps.get(step_index)?;
                Some(step.started_at + if step.due > plan.boot_time { *offset } else { Span::ZERO })
            };
            let first_victory_index =
                |step| victories.partition_point(|victory| step_start(step).is_none_or(|start| victory.at < start));
            summary.add_run(
                step_start(step_index).unwrap_or_default(),
                &victories[first_victory_index(step_index)..first_victory_index(step_index + 1)],
            );
        }
        summary
    };
    let compare_step = |step| StepComparison { real: summarize(&real, step), simulated: summarize(&simulated, step) };
    (0..trial.steps.len()).map(compare_step).collect()
}

/// Converts the actions applied to the real monitors to a script. A monitor boots when its process has finished
/// loading.
fn applied_script(real: &RealRun, rng: &mut Chance) -> Vec<Scripted> {
    let mut start_time_by_mon = BTreeMap::new();
    let script = real.events.iter().filter_map(|&(mut at, mon, ref event)| {
        let action = match *event {
            RealEvent::Start => {
                start_time_by_mon.insert(mon, at);
                return None;
            }
            RealEvent::Role { .. } => {
                let max_lead = MAX_BOOT_LEAD.min(at.since(start_time_by_mon.remove(&mon)?));
                at.0 -= rng.span(Span::ZERO, max_lead).0;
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

/// Returns the victories of one simulated run, and the delay of its post-boot steps relative to the real run.
fn simulate(plan: &Plan, trial: &Trial, seed: u64) -> (Vec<Victory>, Span) {
    // Use the random stream of a nonexistent link, so that it is independent of the simulation's own streams.
    let mut rng = Chance::of_link(seed, Purpose::Latency, MonId(u8::MAX), MonId(u8::MAX));
    let mut cluster = plan.scenario.cluster();
    cluster.seed = seed;
    cluster.network.latency.1 = rng.span(LOOPBACK_LATENCY.1, MAX_LATENCY);
    // Alternate between session models: the relay heals a link as in `lossless`, but real monitors reconnect as in
    // `messenger`.
    cluster.network.session = if seed.is_multiple_of(2) { Session::Lossless } else { Session::Messenger };

    let script = applied_script(&trial.real, &mut rng);
    let boot_end =
        trial.steps.iter().find(|step| step.due > plan.boot_time).map_or(trial.real.end, |step| step.started_at);
    let (boot_actions, later_actions) = script.split_at(script.partition_point(|it| it.at < boot_end));
    let (mut run, mut victories) = (Simulation::new(&cluster, boot_actions.to_vec()), Vec::new());
    let mut now = boot_end;
    record_victories(&mut run, now, &mut victories);
    if !plan.first_quorum.is_empty() {
        while full_quorum(&run.world).is_none() && now < Time::ZERO + quorum_timeout(plan) {
            now += SETTLE_TIME;
            record_victories(&mut run, now, &mut victories);
        }
        // A fault can come at any point between two lease renewals.
        now += rng.span(Span::ZERO, cluster.options.mon_lease);
    }
    let offset = now.since(boot_end);
    let end = trial.real.end + offset;
    let mut script: Vec<_> = later_actions.iter().map(|it| Scripted { at: it.at + offset, ..it.clone() }).collect();
    let has_commits = rng.below(2) == 0;
    while has_commits && now < end {
        now += rng.span(Span::ZERO, MAX_COMMIT_GAP);
        script.push(Scripted { at: now, action: Action::Commit { count: 1, mon: None }, by: By::Author });
    }
    script.sort_by_key(|scripted| scripted.at);
    record_victories(&mut run.with_script(script), end, &mut victories);
    (victories, offset)
}

/// Advances a simulation, and appends its victories.
pub(super) fn record_victories(run: &mut Simulation, until: Time, victories: &mut Vec<Victory>) {
    let mut victory_count = run.world.victories();
    while run.step_if_due(until) {
        let world = &run.world;
        if std::mem::replace(&mut victory_count, world.victories()) == victory_count {
            continue;
        }
        for monitor in world.monitors().iter().filter(|monitor| monitor.state == State::Leader) {
            let epoch = monitor.elector.epoch();
            if victories.iter().rfind(|it| it.leader == monitor.id).is_none_or(|last| last.epoch != epoch) {
                let quorum = monitor.quorum.iter().filter_map(|rank| world.owner(monitor.monmap.addr(rank)?)).collect();
                victories.push(Victory { at: world.now(), epoch, leader: monitor.id, quorum });
            }
        }
    }
}
