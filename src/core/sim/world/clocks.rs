//! Wall clock changes, and the leader's time checks, which raise `MON_CLOCK_SKEW`.
//!
//! Checks follow the schedule of Ceph's `Monitor::timecheck_*`. A simulated check sends no messages and has no
//! measurement error, so runs with correct clocks skip the checks entirely.

use super::ArmedTimer;
use crate::mon::rank::MONITORS_MAX;
use crate::mon::{ClockOffset, LeaseState, MonId, Options, Span, State, Time};
use crate::sim::{Due, Event, EventId, EventKind, Trace, World};

// A time check stores one bit per monitor in `Event::index`, so all monitors must fit in a `u32`.
const _: () = assert!(MONITORS_MAX <= u32::BITS as usize);

/// A peon's clock skew, as listed in the `MON_CLOCK_SKEW` warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skew {
    pub mon: MonId,
    /// The absolute difference from the leader's clock at the time check. Ceph's warning does not give the direction.
    pub amount: Span,
}

/// A change of a wall clock that moved a monitor's pending timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Jump {
    /// The action that set the clock.
    pub by: EventId,
    /// Whether the clock jumped forward, which makes timers fire early. A backward jump delays them.
    pub is_forward: bool,
}

/// A leader's next comparison of its peons' clocks with its own.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingTimecheck {
    token: u32,
    due_at: Time,
    /// The number of consecutive checks that found skew (Ceph's `timecheck_rounds_since_clean`).
    rounds_with_skew: u32,
}

impl World {
    /// The offset of a monitor's wall clock, whether or not the daemon is running.
    pub fn clock_offset(&self, mon: MonId) -> ClockOffset {
        self.monitor(mon).clock
    }

    /// The current state of a monitor's lease by its own clock, or `None` if it has no lease.
    pub fn lease_state(&self, mon: MonId) -> Option<LeaseState> {
        self.monitor(mon).lease_state(self.now)
    }

    /// The virtual time at which a monitor's lease expires, or expired, by its own clock.
    pub fn lease_end(&self, mon: MonId) -> Option<Time> {
        self.monitor(mon).lease_end()
    }

    /// Returns the monitors in the `MON_CLOCK_SKEW` warning, in rank order. The list reflects the last time check, not
    /// the current clocks.
    pub fn clock_warning(&self) -> &[Skew] {
        &self.clock_skews
    }

    pub(in crate::sim) fn set_clock(&mut self, mon: MonId, offset: ClockOffset, cause: EventId) {
        let (mon_index, now) = (mon.index(), self.now);
        let old_offset = std::mem::replace(&mut self.monitors[mon_index].clock, offset);
        if old_offset == offset {
            return;
        }
        if !std::mem::replace(&mut self.has_set_clocks, true) {
            self.schedule_first_timechecks();
        }
        // Move pending timers only if a running daemon sees the clock jump. A clock set at time zero was already wrong
        // when the daemon started.
        if now == Time::ZERO || !self.processes[mon_index].up || !self.monitors[mon_index].has_wall_clock_timers() {
            return;
        }
        self.processes[mon_index].jump = Some(Jump { by: cause, is_forward: offset > old_offset });
        for (timer, due_at) in self.monitors[mon_index].reschedule_timers(now, old_offset) {
            let token = self.new_token();
            let armed_timer = &mut self.processes[mon_index].timers[timer as usize];
            *armed_timer = armed_timer.map(|armed_timer| ArmedTimer { token, ..armed_timer });
            self.queue.push(due_at, Due::Timer { mon, timer, token });
        }
        if let Some(check) = self.processes[mon_index].next_timecheck {
            self.schedule_timecheck(
                mon,
                offset.time_of(old_offset.reading(check.due_at)).max(now),
                check.rounds_with_skew,
            );
        }
    }

    /// Stores the election winner's clock offset on `mon`, so that `is_blocked_by_skew` works before the first lease
    /// arrives.
    pub(super) fn record_leader_clock(&mut self, mon: MonId, winner: MonId) {
        if self.monitor(mon).state == State::Electing {
            self.monitors[mon.index()].paxos.lease_clock = self.clock_offset(winner);
        }
    }

    /// Starts each leader's time checks, which are not simulated until a clock is first set. Schedules the next one as
    /// if checks had run at the regular interval since the leader's victory.
    fn schedule_first_timechecks(&mut self) {
        for mon_index in 0..self.monitors.len() {
            let monitor = &self.monitors[mon_index];
            if monitor.state == State::Leader {
                let interval_us = monitor.options.mon_timecheck_interval.0.max(1);
                let delay = Span(interval_us - self.now.since(monitor.leader_since).0 % interval_us);
                self.schedule_timecheck(monitor.id, self.now + delay, 0);
            }
        }
    }

    fn schedule_timecheck(&mut self, mon: MonId, due_at: Time, rounds_with_skew: u32) {
        let token = self.new_token();
        self.processes[mon.index()].next_timecheck = Some(PendingTimecheck { token, due_at, rounds_with_skew });
        self.queue.push(due_at, Due::Timecheck { mon, token });
    }

    pub(super) fn is_timecheck_pending(&self, mon: MonId, token: u32) -> bool {
        self.monitor(mon).state == State::Leader && self.is_latest_timecheck(mon, token)
    }

    pub(super) fn is_latest_timecheck(&self, mon: MonId, token: u32) -> bool {
        self.process(mon).next_timecheck.is_some_and(|check| check.token == token)
    }

    /// Runs a new leader's first time check immediately.
    pub(super) fn start_timechecks(&mut self, mon: MonId, victory: EventId, trace: &mut Trace) {
        if self.has_set_clocks && self.monitor(mon).state == State::Leader {
            self.run_timecheck(mon, 0, Some(victory), trace);
        }
    }

    pub(super) fn handle_timecheck(&mut self, mon: MonId, trace: &mut Trace) -> Option<EventId> {
        let rounds_with_skew = self.process(mon).next_timecheck?.rounds_with_skew;
        if self.serving_leader == Some(mon) {
            return Some(self.run_timecheck(mon, rounds_with_skew, None, trace));
        }
        // Retry later without a result, because a check completes only when the whole quorum answers.
        self.schedule_timecheck(
            mon,
            self.now + timecheck_delay(&self.monitor(mon).options, rounds_with_skew),
            rounds_with_skew,
        );
        None
    }

    fn run_timecheck(
        &mut self,
        mon: MonId,
        rounds_with_skew: u32,
        cause: Option<EventId>,
        trace: &mut Trace,
    ) -> EventId {
        let leader = self.monitor(mon);
        let options = leader.options;
        let peons = leader.members().iter().filter_map(|rank| self.owner(leader.monmap.addr(rank)?));
        let skews = peons.map(|mon| Skew { mon, amount: self.clock_offset(mon).distance(leader.clock) });
        self.clock_skews = skews.filter(|skew| skew.amount > options.mon_clock_drift_allowed).collect();
        // When skew first disappears, schedule one more early check to confirm that it is gone.
        let (backoff_steps, rounds_with_skew) = if self.clock_skews.is_empty() {
            (rounds_with_skew.min(1), 0)
        } else {
            (rounds_with_skew + 1, rounds_with_skew + 1)
        };
        self.schedule_timecheck(mon, self.now + timecheck_delay(&options, backoff_steps), rounds_with_skew);
        let skewed_mask = self.clock_skews.iter().fold(0, |bits, skew| bits | 1 << skew.mon.0);
        self.record(Event { cause, index: skewed_mask, ..self.draft_event(EventKind::Timecheck, Some(mon)) }, trace)
    }
}

/// Returns the delay until the next time check, as in Ceph's `timecheck_reset_event`.
fn timecheck_delay(options: &Options, rounds_with_skew: u32) -> Span {
    let backoff = Span(options.mon_timecheck_skew_interval.0.saturating_mul(rounds_with_skew.into()));
    let interval = options.mon_timecheck_interval.max(Span(1));
    if backoff == Span::ZERO { interval } else { backoff.min(interval) }
}
