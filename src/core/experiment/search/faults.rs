//! Generates the random fault sequences that a search tries.

use serde::{Deserialize, Serialize};

use super::SearchSpec;
use crate::mon::{ClockOffset, MonId, Span, Time, named};
use crate::scenario::{By, Scenario, Scripted};
use crate::sim::{Action, How, RandomStream, World};
use crate::text::{LocalizedText, phrase};

named! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum FaultKind by name {
        Kill => "kill",
        Restart => "restart",
        /// Pauses a monitor, or resumes it if an earlier fault paused it.
        Pause => "pause",
        /// Cuts a link in one or both directions.
        Cut => "cut",
        Partition => "partition",
        /// Heals all links.
        Heal => "heal",
        /// Runs `quorum exit` on a monitor, or `quorum enter` if an earlier fault made it exit.
        QuorumExit => "quorum-exit",
        /// Sets a monitor's clock ahead or back.
        Clock => "clock",
    }
}

/// Clock offsets, from just above Ceph's warning threshold to well above the lease timeout.
const CLOCK_OFFSETS_MS: [i32; 6] = [100, 1_000, 3_000, 6_000, 12_000, 60_000];

#[derive(Clone, Debug)]
pub(super) struct FaultGenerator {
    /// The requested fault kinds that are applicable to this cluster.
    kinds: Vec<FaultKind>,
    monitors: Vec<MonId>,
    has_initial_cuts: bool,
    max_faults: u32,
    start: Time,
    until: Time,
    /// Upper bounds for the random delay between two faults. One bound is picked for each fault.
    max_fault_intervals: [Span; 5],
}

impl FaultGenerator {
    pub(crate) fn new(world: &World, scenario: &Scenario, spec: &SearchSpec) -> Result<Self, LocalizedText> {
        let members = world.newest_map().into_iter().flat_map(|map| world.members(map));
        let monitors: Vec<MonId> = members.map(|(_, mon)| mon).collect();
        let is_cut = |from: MonId, to: MonId| world.wire().link(from, to).cut_by.is_some();
        let has_initial_cuts = monitors.iter().any(|from| monitors.iter().any(|to| is_cut(*from, *to)));

        let is_applicable = |kind: &FaultKind| {
            monitors.len() > 1 || !matches!(kind, FaultKind::Cut | FaultKind::Partition | FaultKind::Heal)
        };
        // Use the order of `FaultKind::ALL`, so that the order in `spec.faults` does not affect the result.
        let kinds: Vec<FaultKind> =
            FaultKind::ALL.into_iter().filter(|kind| spec.faults.contains(kind)).filter(is_applicable).collect();
        // `Heal` needs an earlier cut, so it can be the first fault only if the cluster starts with one.
        let has_first_fault = kinds.iter().any(|kind| *kind != FaultKind::Heal || has_initial_cuts);
        if !has_first_fault {
            return Err(phrase::FindNoFaults.into());
        }

        Ok(Self {
            kinds,
            monitors,
            has_initial_cuts,
            max_faults: spec.max_faults,
            start: world.now(),
            until: spec.until,
            max_fault_intervals: max_fault_intervals(scenario, spec.until),
        })
    }

    pub(crate) fn kinds(&self) -> &[FaultKind] {
        &self.kinds
    }

    /// Returns between one and the maximum number of faults, in order of time. Times are whole milliseconds.
    pub(crate) fn generate(&self, rng: &mut RandomStream) -> Vec<Scripted> {
        // Take the larger of two random counts to favor long sequences. Unneeded faults are removed once the goal is
        // reached.
        let fault_count = 1 + rng.below(self.max_faults.into()).max(rng.below(self.max_faults.into()));

        let mut at = Time::from_ms(self.start.as_micros() / 1_000 + 1);
        let mut faults: Vec<Scripted> = Vec::new();
        for _ in 0..fault_count {
            let max_interval = pick_random(rng, &self.max_fault_intervals).min(self.until.since(at));
            at += Span::from_ms(rng.below(max_interval.as_micros() / 1_000 + 1));
            let action = self.random_action(rng, &faults);
            faults.push(Scripted { at, action, by: By::Author });
        }
        faults
    }

    fn random_action(&self, rng: &mut RandomStream, earlier_faults: &[Scripted]) -> Action {
        let mon = self.random_target(rng, earlier_faults);
        let kind = self.random_kind(rng, earlier_faults);
        match kind {
            FaultKind::Kill => Action::Kill(vec![mon]),
            FaultKind::Restart => Action::Restart(vec![mon]),
            FaultKind::Pause => start_or_end(Action::Pause(vec![mon]), Action::Resume(vec![mon]), earlier_faults),
            FaultKind::QuorumExit => start_or_end(Action::QuorumExit(mon), Action::QuorumEnter(mon), earlier_faults),
            FaultKind::Cut => {
                let peer = self.random_peer(rng, mon);
                Action::Cut { from: mon, to: peer, both: flip_coin(rng), how: How::Drop }
            }
            FaultKind::Partition => self.random_partition(rng, mon),
            FaultKind::Heal => Action::Heal(None),
            FaultKind::Clock => {
                let offset_ms = pick_random(rng, &CLOCK_OFFSETS_MS) * pick_random(rng, &[1, -1]);
                Action::Clock { mon, offset: ClockOffset::from_ms(offset_ms) }
            }
        }
    }

    /// Half of the faults target a monitor that an earlier fault has affected, for example to restart it.
    fn random_target(&self, rng: &mut RandomStream, earlier_faults: &[Scripted]) -> MonId {
        let target_of = |fault: &Scripted| {
            let (mon, _) = fault.action.targets();
            mon
        };
        let affected_mons: Vec<MonId> = earlier_faults.iter().filter_map(target_of).collect();
        let is_follow_up = !affected_mons.is_empty() && flip_coin(rng);
        pick_random(rng, if is_follow_up { &affected_mons } else { &self.monitors })
    }

    fn random_kind(&self, rng: &mut RandomStream, earlier_faults: &[Scripted]) -> FaultKind {
        let is_link_fault = |fault: &Scripted| matches!(fault.action, Action::Cut { .. } | Action::Partition { .. });
        let can_heal = self.has_initial_cuts || earlier_faults.iter().any(is_link_fault);
        let kinds: Vec<FaultKind> =
            self.kinds.iter().copied().filter(|kind| *kind != FaultKind::Heal || can_heal).collect();
        pick_random(rng, &kinds)
    }

    fn random_peer(&self, rng: &mut RandomStream, mon: MonId) -> MonId {
        let peers: Vec<MonId> = self.monitors.iter().copied().filter(|other| *other != mon).collect();
        pick_random(rng, &peers)
    }

    /// Separates `mon` from one peer, and puts each other monitor on a random side.
    fn random_partition(&self, rng: &mut RandomStream, mon: MonId) -> Action {
        let separated_mon = self.random_peer(rng, mon);
        let mut same_side = Vec::new();
        let mut other_side = Vec::new();
        for &other in &self.monitors {
            if other == mon || (other != separated_mon && flip_coin(rng)) {
                same_side.push(other);
            } else {
                other_side.push(other);
            }
        }
        Action::Partition { groups: vec![same_side, other_side], how: How::Drop }
    }
}

/// In order, these bounds let the next fault occur during an election's message exchange, before its timeout, during a
/// failover, just after a failover, or at any time.
fn max_fault_intervals(scenario: &Scenario, until: Time) -> [Span; 5] {
    let (_, max_latency) = scenario.network.latency;
    let options = &scenario.options;
    let lease_timeout = options.mon_lease.times_milli(options.mon_lease_ack_timeout_factor);
    let failover_time = lease_timeout + options.mon_election_timeout;
    [
        max_latency.times_milli(10_000),
        options.mon_election_timeout,
        failover_time,
        failover_time.times_milli(2_000),
        until.since(Time::ZERO),
    ]
}

/// Returns `end` if the fault that `start` begins is in effect, and `start` otherwise.
fn start_or_end(start: Action, end: Action, earlier_faults: &[Scripted]) -> Action {
    let last_toggle = earlier_faults.iter().rfind(|fault| fault.action == start || fault.action == end);
    if last_toggle.is_some_and(|fault| fault.action == start) { end } else { start }
}

fn flip_coin(rng: &mut RandomStream) -> bool {
    rng.below(2) == 0
}

fn pick_random<T: Copy>(rng: &mut RandomStream, items: &[T]) -> T {
    items[rng.below(items.len() as u64) as usize]
}
