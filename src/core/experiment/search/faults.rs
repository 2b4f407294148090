//! Generates the random fault sequences that a search tries.

use serde::{Deserialize, Serialize};

use super::SearchSpec;
use crate::mon::{ClockOffset, MonId, Span, Time, named};
use crate::scenario::{Action, By, How, Scenario, Scripted};
use crate::sim::World;
use crate::sim::random::Chance;
use crate::text::{Phrase, Said};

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
    pub fn new(world: &World, scenario: &Scenario, spec: &SearchSpec) -> Result<Self, Said> {
        let members = world.newest_map().into_iter().flat_map(|map| world.members(map));
        let monitors: Vec<MonId> = members.map(|(_, mon)| mon).collect();
        let is_cut = |from: MonId, to: MonId| world.wire().link(from, to).cut_by.is_some();
        let has_initial_cuts = monitors.iter().any(|from| monitors.iter().any(|to| is_cut(*from, *to)));
        let is_kind_applicable = |kind: &FaultKind| {
            monitors.len() > 1 || !matches!(kind, FaultKind::Cut | FaultKind::Partition | FaultKind::Heal)
        };
        // Use the order of `FaultKind::ALL`, so that the order in `spec.faults` does not affect the result.
        let kinds: Vec<FaultKind> =
            FaultKind::ALL.into_iter().filter(|kind| spec.faults.contains(kind)).filter(is_kind_applicable).collect();
        if !kinds.iter().any(|kind| *kind != FaultKind::Heal || has_initial_cuts) {
            return Err(Phrase::FindNoFaults.into());
        }
        let options = &scenario.options;
        let lease_timeout = options.mon_lease.times_milli(options.mon_lease_ack_timeout_factor);
        let max_fault_intervals = [
            // In order, these bounds let the next fault occur during an election's message exchange, before its
            // timeout, during a failover, just after a failover, or at any time.
            scenario.network.latency.1.times_milli(10_000),
            options.mon_election_timeout,
            lease_timeout + options.mon_election_timeout,
            (lease_timeout + options.mon_election_timeout).times_milli(2_000),
            Span(spec.until.0),
        ];
        Ok(Self {
            kinds,
            monitors,
            has_initial_cuts,
            max_faults: spec.max_faults,
            start: world.now(),
            until: spec.until,
            max_fault_intervals,
        })
    }

    pub fn kinds(&self) -> &[FaultKind] {
        &self.kinds
    }

    /// Returns between one and the maximum number of faults, in order of time. Times are whole milliseconds.
    pub fn generate(&self, rng: &mut Chance) -> Vec<Scripted> {
        // Take the larger of two random counts to favor long sequences. Unneeded faults are removed once the goal is
        // reached.
        let fault_count = 1 + rng.below(self.max_faults.into()).max(rng.below(self.max_faults.into()));
        let mut at = Time::from_ms(self.start.0 / 1_000 + 1);
        let mut faults: Vec<Scripted> = Vec::new();
        for _ in 0..fault_count {
            let max_interval = pick_random(rng, &self.max_fault_intervals).min(self.until.since(at));
            at += Span::from_ms(rng.below(max_interval.0 / 1_000 + 1));
            let action = self.random_action(rng, &faults);
            faults.push(Scripted { at, action, by: By::Author });
        }
        faults
    }

    fn random_action(&self, rng: &mut Chance, earlier_faults: &[Scripted]) -> Action {
        let is_link_fault = |fault: &Scripted| matches!(fault.action, Action::Cut { .. } | Action::Partition { .. });
        let can_heal = self.has_initial_cuts || earlier_faults.iter().any(is_link_fault);
        let kinds: Vec<FaultKind> =
            self.kinds.iter().copied().filter(|kind| *kind != FaultKind::Heal || can_heal).collect();
        // Half of the faults target a monitor that an earlier fault has affected, for example to restart it.
        let affected_mons: Vec<MonId> = earlier_faults.iter().filter_map(|fault| fault.action.about().0).collect();
        let is_follow_up = !affected_mons.is_empty() && rng.below(2) == 0;
        let mon = pick_random(rng, if is_follow_up { &affected_mons } else { &self.monitors });
        let start_or_end_fault = |start_fault: Action, end_fault: Action| {
            let last_toggle =
                earlier_faults.iter().rfind(|fault| fault.action == start_fault || fault.action == end_fault);
            if last_toggle.is_some_and(|fault| fault.action == start_fault) { end_fault } else { start_fault }
        };
        let peers: Vec<MonId> = self.monitors.iter().copied().filter(|other| *other != mon).collect();
        match pick_random(rng, &kinds) {
            FaultKind::Kill => Action::Kill(vec![mon]),
            FaultKind::Restart => Action::Restart(vec![mon]),
            FaultKind::Pause => start_or_end_fault(Action::Pause(vec![mon]), Action::Resume(vec![mon])),
            FaultKind::QuorumExit => start_or_end_fault(Action::QuorumExit(mon), Action::QuorumEnter(mon)),
            FaultKind::Cut => {
                Action::Cut { from: mon, to: pick_random(rng, &peers), both: rng.below(2) == 0, how: How::Drop }
            }
            FaultKind::Partition => {
                let separated_mon = pick_random(rng, &peers);
                let is_on_same_side = |other: &MonId| *other == mon || *other != separated_mon && rng.below(2) == 0;
                let (same_side, other_side) = self.monitors.iter().copied().partition(is_on_same_side);
                Action::Partition { groups: vec![same_side, other_side], how: How::Drop }
            }
            FaultKind::Heal => Action::Heal(None),
            FaultKind::Clock => {
                let offset_ms = pick_random(rng, &CLOCK_OFFSETS_MS) * pick_random(rng, &[1, -1]);
                Action::Clock { mon, offset: ClockOffset::from_ms(offset_ms) }
            }
        }
    }
}

fn pick_random<T: Copy>(rng: &mut Chance, items: &[T]) -> T {
    items[rng.below(items.len() as u64) as usize]
}
