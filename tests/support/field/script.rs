//! Builds a scenario from recorded runs: the same initial state, and the same interventions at the same times.
//!
//! The runs of a chain followed each other in one cluster, and state carries over between them (connection sequence
//! numbers, scores, downtime), so a chain is one scenario. The seed varies what varied between real runs: the offset of
//! an intervention in the lease cycle, the start-up time of processes and clients, and message latency.

use std::collections::BTreeSet;

use monscope_core::mon::{Edition, MonId, Span, Strategy, Time};
use monscope_core::scenario::Scenario;
use monscope_core::sim::{Action, How, Purpose, RandomStream, Session};

use super::intervention::{self, Delay, Intervention};
use super::recording::{InitialState, Run};

/// The time that a cluster needs to become stable after a boot.
const SETTLE_TIME: Span = Span::from_secs(15);

const LEASE_CYCLE: Span = Span::from_secs(3);

/// The assumed length of an outage that was not recorded.
const OUTAGE_DURATION: Span = Span::from_secs(25);

/// A cut long enough to affect the scores, and the wait after it heals.
const CUT_DURATION: Span = Span::from_secs(90);
const WAIT_AFTER_CUT: Span = Span::from_secs(50);

/// The delays of [`Delay::Boot`], [`Delay::Client`] and [`Delay::Signal`].
const BOOT_DELAY: Distribution = Distribution::from_micros(28_000, 50_000, 400_000, 3);
const CLIENT_DELAY: Distribution = Distribution::from_micros(125_000, 100_000, 520_000, 3);
const SIGNAL_DELAY: Distribution = Distribution::from_micros(200, 1_500, 5_000, 3);

/// Processes that start together slow each other down. The slowdown is a factor in thousandths.
const CONCURRENT_BOOT_DELAY: Distribution = Distribution::from_micros(28_000, 75_000, 120_000, 1);
const CONCURRENT_BOOT_WINDOW: Span = Span::from_ms(200);
const CONCURRENT_BOOT_SLOWDOWN: Distribution = Distribution::from_micros(1_000, 100, 4_000, 2);

/// The bounds of message latency. The upper bound varies with the load on the host.
const MIN_LATENCY: Span = Span(100);
const MAX_LATENCY: Distribution = Distribution::from_micros(1_500, 2_500, 12_000, 3);

/// A long-tailed delay on a busy host: `min`, plus a uniform part below `spread`, plus a tail that reaches `max`.
#[derive(Clone, Copy, Debug)]
struct Distribution {
    min: u64,
    spread: u64,
    max: u64,
    /// How many times the tail's uniform sample is squared. Higher values make long delays rarer.
    skew: u32,
}

impl Distribution {
    const fn from_micros(min: u64, spread: u64, max: u64, skew: u32) -> Self {
        Self { min, spread, max, skew }
    }

    fn draw(self, rng: &mut RandomStream) -> Span {
        let tail = (0..self.skew).fold(rng.below(1_000), |x, _| x * x / 1_000);
        let tail_range = self.max - self.min - self.spread;
        Span(self.min + rng.below(self.spread) + tail_range * tail / 1_000)
    }
}

pub(crate) type TimedAction = (Time, Action);

/// Seeded timing variation, in addition to the simulator's own.
#[derive(Clone, Debug)]
pub(crate) struct Jitter {
    rng: RandomStream,
    /// The latency range without injected delay.
    latency: (Span, Span),
}

impl Jitter {
    pub(crate) fn of(seed: u64) -> Self {
        let mut rng = RandomStream::of_link(seed, Purpose::Latency, MonId(254), MonId(255));
        let latency = (MIN_LATENCY, MAX_LATENCY.draw(&mut rng));
        Self { rng, latency }
    }

    /// A random offset within the lease cycle.
    pub(crate) fn lease_offset(&mut self) -> Span {
        self.rng.span(Span::ZERO, LEASE_CYCLE)
    }

    fn delayed(&mut self, at: Time, delay: Delay) -> Time {
        let distribution = match delay {
            Delay::None => return at,
            Delay::Signal => SIGNAL_DELAY,
            Delay::Boot => BOOT_DELAY,
            Delay::Client => CLIENT_DELAY,
        };
        at + distribution.draw(&mut self.rng)
    }

    /// When a process that starts together with others is ready. `slowdown` is a factor in thousandths.
    fn concurrent_boot_time(&mut self, at: Time, slowdown: Span) -> Time {
        let alone = CONCURRENT_BOOT_DELAY.draw(&mut self.rng);
        at + Span(alone.0 * slowdown.0 / 1_000)
    }
}

/// Groups the runs into chains: consecutive runs in the same cluster.
pub fn chains(all: &[Run]) -> Vec<Vec<&Run>> {
    let first_runs = all.iter().filter(|run| !all.iter().any(|before| run.follows(before)));
    let chain_from = |first| {
        let mut chain: Vec<&Run> = vec![first];
        while let Some(next) = all.iter().find(|run| run.follows(chain[chain.len() - 1])) {
            chain.push(next);
        }
        chain
    };
    first_runs.map(chain_from).collect()
}

/// Returns a chain's scenario, the actions that produce its initial state, and the start time of its first run.
pub(crate) fn set_up(first: &Run, seed: u64, jitter: &mut Jitter) -> (Scenario, Vec<TimedAction>, Time) {
    let mut scenario = cluster(first, seed);
    scenario.network.session = Session::Messenger;
    scenario.network.latency = jitter.latency;
    apply_network_conditions(first, &mut scenario);
    let mut plan = Vec::new();
    if first.is_new_cluster() {
        return (scenario, plan, Time::ZERO);
    }
    let slowdown = CONCURRENT_BOOT_SLOWDOWN.draw(&mut jitter.rng);
    for mon in (0..first.monmap_size).map(|index| MonId(index as u8)) {
        let at = jitter.concurrent_boot_time(Time::ZERO, slowdown);
        plan.push((at, Action::Boot(vec![mon])));
    }
    let settled_at = schedule_prior_restarts(first, jitter, &mut plan, Time::ZERO + SETTLE_TIME);
    let origin = schedule_initial_faults(first, &mut plan, settled_at);
    (scenario, plan, origin)
}

/// The actions of a run that starts at `origin`, with random delays.
pub(crate) fn timed_actions(run: &Run, origin: Time, jitter: &mut Jitter) -> Vec<TimedAction> {
    let mut plan = Vec::with_capacity(run.interventions.len());
    let slowdown = CONCURRENT_BOOT_SLOWDOWN.draw(&mut jitter.rng);
    for intervention in &run.interventions {
        let mut action = intervention.action.clone();
        match &mut action {
            Action::Latency { range, .. } => *range = add_latency(jitter.latency, range.0),
            Action::Boot(mons) if run.variant.contains("empty store") => {
                action = Action::Wipe(std::mem::take(mons));
            }
            _ => {}
        }
        let at = origin + intervention.at;
        let same_time = |other: &&Intervention| {
            let gap = other.at.0.abs_diff(intervention.at.0);
            other.delay == Delay::Boot && gap < CONCURRENT_BOOT_WINDOW.0
        };
        let is_concurrent = intervention.delay == Delay::Boot && run.interventions.iter().filter(same_time).count() > 2;
        let at = if is_concurrent {
            jitter.concurrent_boot_time(at, slowdown)
        } else {
            jitter.delayed(at, intervention.delay)
        };
        plan.push((at, action));
    }
    plan
}

/// The cluster at 0 s.
fn cluster(first: &Run, seed: u64) -> Scenario {
    let mut scenario = Scenario {
        title: first.name.clone(),
        edition: Edition::Modern,
        strategy: first.strategy,
        options: first.options,
        seed,
        ..Scenario::of(first.initial.len())
    };
    scenario.rank_order = scenario.default_rank_order();
    if first.is_new_cluster() {
        scenario.monmap_epoch = 0;
    }
    for (index, monitor) in scenario.monitors.iter_mut().enumerate() {
        monitor.is_member = index < first.monmap_size;
    }
    if first.strategy == Strategy::Disallow {
        // A running monitor with a lower rank than the leader must have been disallowed.
        let leader = first.initial_leader().map_or(0, |leader| leader.0);
        scenario.disallowed = (0..leader).filter(|mon| first.initial[usize::from(*mon)].up).map(MonId).collect();
    }
    scenario
}

/// Applies the packet loss and latency that are named in the run's variant.
fn apply_network_conditions(run: &Run, scenario: &mut Scenario) {
    let words: Vec<&str> = run.variant.split(|c: char| c.is_whitespace() || c == ',').collect();
    for window in words.windows(4) {
        if let [percent, "%", "packet", "loss"] = window
            && let Ok(percent) = percent.parse::<f64>()
        {
            scenario.network.loss = intervention::loss(percent / 100.0);
        }
    }
    for window in words.windows(3) {
        if let ["latency", ms, "ms"] = window
            && let Ok(ms) = ms.parse()
        {
            let base = scenario.network.latency;
            scenario.network.latency = add_latency(base, Span::from_ms(ms));
        }
    }
}

/// Adds random restarts to a cluster that was not fresh, because they affect connection sequence numbers. Returns the
/// time at which they are complete.
fn schedule_prior_restarts(first: &Run, jitter: &mut Jitter, plan: &mut Vec<TimedAction>, origin: Time) -> Time {
    let mut at = origin;
    if !first.fresh {
        for _ in 0..jitter.rng.below(3) {
            let mon = MonId(jitter.rng.below(first.monmap_size as u64) as u8);
            plan.push((at, Action::Kill(vec![mon])));
            plan.push((at + OUTAGE_DURATION, Action::Boot(vec![mon])));
            at += OUTAGE_DURATION + SETTLE_TIME;
        }
    }
    at
}

/// Schedules the faults that take a healthy cluster to the run's initial state, and returns when it is reached.
fn schedule_initial_faults(first: &Run, plan: &mut Vec<TimedAction>, origin: Time) -> Time {
    let mut at = origin;
    let select = |predicate: &dyn Fn(&InitialState) -> bool| -> Vec<MonId> {
        let members = first.initial.iter().take(first.monmap_size).zip(0..);
        members.filter(|(mon, _)| predicate(mon)).map(|(_, index)| MonId(index)).collect()
    };
    let leader = first.initial_leader();
    if let Some(leader) = leader.filter(|leader| leader.0 > 0 && first.strategy == Strategy::Connectivity) {
        // A temporary cut lowers the scores of the lower ranks, so that the recorded leader wins.
        let to = MonId(if leader.0 > 1 { 1 } else { first.monmap_size as u8 - 1 });
        let cut = Action::Cut { from: MonId(0), to, both: true, how: How::Drop };
        plan.push((at, cut));
        plan.push((at + CUT_DURATION, Action::Heal(None)));
        at = at + CUT_DURATION + WAIT_AFTER_CUT;
    }
    let exited = select(&|mon| mon.is_electing);
    if leader.is_some() && !exited.is_empty() {
        exited.into_iter().for_each(|mon| plan.push((at, Action::QuorumExit(mon))));
        at += OUTAGE_DURATION;
    }
    // A monitor with a lower epoch went down earlier.
    let epochs: BTreeSet<_> = first.initial.iter().map(|mon| mon.epoch).collect();
    for epoch in epochs {
        let down = select(&|mon| !mon.up && mon.epoch == epoch);
        if !down.is_empty() {
            plan.push((at, Action::Kill(down)));
            at += OUTAGE_DURATION;
        }
    }
    at
}

fn add_latency(base: (Span, Span), extra: Span) -> (Span, Span) {
    (base.0 + extra, base.1 + extra)
}
