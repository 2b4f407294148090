//! Collects the victories and states of a real run, and of the simulated runs that imitate it.
//!
//! Each simulation reuses the real times of the faults and process starts, and then holds its own elections.

use std::collections::BTreeMap;

use monscope_core::experiment::real_run::{RealEvent, RealRun};
use monscope_core::experiment::simulation::Simulation;
use monscope_core::mon::{MonId, Span, State, Time};
use monscope_core::scenario::{By, Scripted};
use monscope_core::sim::{Action, Cluster, HealLink, How, Purpose, RandomStream, Session, World};

use super::plan::{LOOPBACK_LATENCY, Plan, full_quorum};
use super::runner::{SETTLE_TIME, Trial, quorum_timeout};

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
    pub(crate) at: Time,
    pub(crate) epoch: u32,
    pub(crate) leader: MonId,
    /// The quorum's members, in rank order.
    pub(crate) quorum: Vec<MonId>,
}

/// The victories and states of one run, in order of time.
pub(super) struct History {
    pub(crate) victories: Vec<Victory>,
    /// The states of all monitors, by `MonId`, at 0 s and after each change.
    states: Vec<(Time, Vec<State>)>,
}

impl History {
    pub(crate) fn new(plan: &Plan) -> Self {
        Self { victories: Vec::new(), states: vec![(Time::ZERO, vec![State::Down; plan.scenario.monitors.len()])] }
    }

    pub(crate) fn of_real_run(plan: &Plan, real_run: &RealRun) -> Self {
        let mut history = Self { victories: real_victories(real_run), ..Self::new(plan) };
        real_run.replay(real_run.end, |at, _, state| {
            history.record_states(at, plan.mons().map(|mon| state.monitor(mon).state));
        });
        history
    }

    /// Returns the states that the monitors had during the `period` before `end`, latest first.
    pub(crate) fn states_before(&self, end: Time, period: Span) -> impl Iterator<Item = &Vec<State>> {
        let last_change_before = |margin| self.states.partition_point(|(at, _)| *at + margin < end).saturating_sub(1);
        let first = last_change_before(period);
        let last = last_change_before(Span::ZERO);
        self.states[first..=last].iter().rev().map(|(_, states)| states)
    }

    /// Advances a simulation, and appends its victories and states.
    pub(crate) fn record(&mut self, simulation: &mut Simulation, until: Time) {
        let mut victory_count = simulation.world.victories();
        while simulation.step_if_due(until) {
            let world = &simulation.world;
            self.record_states(world.now(), world.monitors().iter().map(|monitor| monitor.state));
            if world.victories() != victory_count {
                victory_count = world.victories();
                self.record_victories(world);
            }
        }
    }

    /// Appends a victory for each leader whose current epoch has not been recorded yet.
    fn record_victories(&mut self, world: &World) {
        for leader in world.monitors().iter().filter(|monitor| monitor.state == State::Leader) {
            let epoch = leader.elector.epoch();
            let last_victory = self.victories.iter().rfind(|victory| victory.leader == leader.id);
            if last_victory.is_some_and(|victory| victory.epoch == epoch) {
                continue;
            }

            let quorum = leader.quorum.iter().filter_map(|rank| world.owner(leader.monmap.addr(rank)?)).collect();
            self.victories.push(Victory { at: world.now(), epoch, leader: leader.id, quorum });
        }
    }

    fn record_states(&mut self, at: Time, states: impl Iterator<Item = State> + Clone) {
        let is_unchanged = self.states.last().is_some_and(|(_, last)| states.clone().eq(last.iter().copied()));
        if !is_unchanged {
            self.states.push((at, states.collect()));
        }
    }
}

pub(super) fn real_victories(real_run: &RealRun) -> Vec<Victory> {
    let victories = real_run.events.iter().cloned().filter_map(|(at, leader, event)| match event {
        RealEvent::Victory { epoch, quorum } => Some(Victory { at, epoch, leader, quorum }),
        _ => None,
    });
    victories.collect()
}

/// Converts the actions applied to the real monitors to a script for the simulator. Each boot is placed just before the
/// monitor's first logged state, because a real process takes time to load.
fn script_from_real_run(real_run: &RealRun, rng: &mut RandomStream) -> Vec<Scripted> {
    let mut start_time_by_mon = BTreeMap::new();
    let mut script = Vec::new();
    for &(mut at, mon, ref event) in &real_run.events {
        let action = match *event {
            RealEvent::Start => {
                start_time_by_mon.insert(mon, at);
                continue;
            }
            RealEvent::Role { .. } => {
                // Only the first state after a start marks a boot.
                let Some(started_at) = start_time_by_mon.remove(&mon) else { continue };
                let max_log_delay = MAX_BOOT_LOG_DELAY.min(at.since(started_at));
                at = at - rng.span(Span::ZERO, max_log_delay);
                Action::Boot(vec![mon])
            }
            RealEvent::Victory { .. } => continue,
            RealEvent::Stop => Action::Kill(vec![mon]),
            RealEvent::Pause => Action::Pause(vec![mon]),
            RealEvent::Resume => Action::Resume(vec![mon]),
            RealEvent::QuorumExit => Action::QuorumExit(mon),
            RealEvent::QuorumEnter => Action::QuorumEnter(mon),
            RealEvent::Cut(to) => Action::Cut { from: mon, to, both: true, how: How::Drop },
            RealEvent::Heal(to) => Action::Heal(Some(HealLink { from: mon, to, both: true })),
        };
        script.push(Scripted { at, action, by: By::Author });
    }

    script.sort_by_key(|scripted| scripted.at);
    script
}

/// Simulates one run. Returns its history, and how much later than in the real run it applied the steps after the
/// boot.
pub(super) fn simulate(plan: &Plan, trial: &Trial, seed: u64) -> (History, Span) {
    // Seed the generator with a link ID that no cluster has, so that its numbers are independent of those that the
    // simulation draws.
    let mut rng = RandomStream::of_link(seed, Purpose::Latency, MonId(u8::MAX), MonId(u8::MAX));
    let cluster = randomized_cluster(plan, seed, &mut rng);
    let script = script_from_real_run(&trial.real_run, &mut rng);

    let first_step_after_boot = trial.steps.iter().find(|step| step.scheduled_at > plan.boot_time);
    let boot_end = first_step_after_boot.map_or(trial.real_run.end, |step| step.started_at);
    let (boot_actions, later_actions) = script.split_at(script.partition_point(|scripted| scripted.at < boot_end));

    let mut simulation = Simulation::new(&cluster, boot_actions.to_vec());
    let mut history = History::new(plan);
    history.record(&mut simulation, boot_end);

    let mut now = boot_end;
    if !plan.first_quorum.is_empty() {
        now = wait_for_first_quorum(plan, &mut simulation, &mut history, boot_end);
        // Add a random delay, because a real fault can occur at any point between two lease renewals.
        now += rng.span(Span::ZERO, cluster.options.mon_lease);
    }

    let step_delay = now.since(boot_end);
    let end = trial.real_run.end + step_delay;
    let mut later_script: Vec<_> =
        later_actions.iter().map(|scripted| Scripted { at: scripted.at + step_delay, ..scripted.clone() }).collect();
    let should_add_commits = rng.below(2) == 0;
    if should_add_commits {
        add_random_commits(&mut later_script, now, end, &mut rng);
    }
    later_script.sort_by_key(|scripted| scripted.at);

    history.record(&mut simulation.with_script(later_script), end);
    (history, step_delay)
}

/// Advances the simulation from `start` until it has a full quorum or times out, as the lab did. Returns the time
/// reached.
fn wait_for_first_quorum(plan: &Plan, simulation: &mut Simulation, history: &mut History, start: Time) -> Time {
    let deadline = Time::ZERO + quorum_timeout(plan);
    let mut now = start;
    while full_quorum(&simulation.world).is_none() && now < deadline {
        now += SETTLE_TIME;
        history.record(simulation, now);
    }
    now
}

fn randomized_cluster(plan: &Plan, seed: u64, rng: &mut RandomStream) -> Cluster {
    let mut cluster = plan.scenario.cluster();
    cluster.seed = seed;

    let (_, max_loopback_latency) = LOOPBACK_LATENCY;
    let (_, max_latency) = &mut cluster.network.latency;
    *max_latency = rng.span(max_loopback_latency, MAX_LATENCY);

    // Alternate between the two session models, because the lab resembles both: the relay delivers held data after a
    // heal (`Lossless`), and real monitors reconnect (`Messenger`).
    cluster.network.session = if seed.is_multiple_of(2) { Session::Lossless } else { Session::Messenger };
    cluster
}

fn add_random_commits(script: &mut Vec<Scripted>, start: Time, end: Time, rng: &mut RandomStream) {
    let mut at = start;
    while at < end {
        at += rng.span(Span::ZERO, MAX_COMMIT_INTERVAL);
        script.push(Scripted { at, action: Action::Commit { count: 1, mon: None }, by: By::Author });
    }
}
