//! Wall clock changes, and the leader's time checks, which raise `MON_CLOCK_SKEW`.
//!
//! Checks follow the schedule of Ceph's `Monitor::timecheck_*`. A simulated check sends no messages and has no
//! measurement error, so runs with correct clocks skip the checks entirely.

use monscope_mon::rank::MONITORS_MAX;
use monscope_mon::{ClockOffset, LeaseState, MonId, Options, Span, State, Time};

use crate::{Event, EventId, EventKind, Payload, Task, Trace, World};

// A time check stores one bit per monitor in `Payload::SkewMask`, so all monitors must fit in a `u32`.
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
    pub(crate) by: EventId,
    /// Whether the clock jumped forward, which makes timers fire early. A backward jump delays them.
    pub(crate) is_forward: bool,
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

    pub(crate) fn set_clock(&mut self, mon: MonId, offset: ClockOffset, cause: EventId) {
        let old_offset = self.clock_offset(mon);
        if old_offset == offset {
            return;
        }
        self.monitors[mon.index()].clock = offset;

        if !self.has_set_clocks {
            self.has_set_clocks = true;
            self.schedule_first_timechecks();
        }

        // Move pending timers only if a running daemon sees the clock jump. A clock set at time zero was already wrong
        // when the daemon started.
        if self.now > Time::ZERO && self.process(mon).up && self.monitor(mon).has_wall_clock_timers() {
            self.processes[mon.index()].jump = Some(Jump { by: cause, is_forward: offset > old_offset });
            self.move_timers(mon, old_offset);
        }
    }

    /// Reschedules a monitor's timers and its next time check, after its clock has jumped from `old_offset`.
    fn move_timers(&mut self, mon: MonId, old_offset: ClockOffset) {
        let new_deadlines = self.monitors[mon.index()].reschedule_timers(self.now, old_offset);
        for (timer, due_at) in new_deadlines {
            let token = self.new_token();
            if let Some(armed_timer) = &mut self.processes[mon.index()].timers[timer as usize] {
                armed_timer.token = token;
            }
            self.queue.push(due_at, Task::Timer { mon, timer, token });
        }

        if let Some(check) = self.process(mon).next_timecheck {
            let wall_clock_deadline = old_offset.reading(check.due_at);
            let due_at = self.clock_offset(mon).time_of(wall_clock_deadline).max(self.now);
            self.schedule_timecheck(mon, due_at, check.rounds_with_skew);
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
                let interval_us = monitor.options.mon_timecheck_interval.as_micros().max(1);
                let us_since_last_check = self.now.since(monitor.leader_since).as_micros() % interval_us;
                let delay = Span(interval_us - us_since_last_check);
                self.schedule_timecheck(monitor.id, self.now + delay, 0);
            }
        }
    }

    fn schedule_timecheck(&mut self, mon: MonId, due_at: Time, rounds_with_skew: u32) {
        let token = self.new_token();
        self.processes[mon.index()].next_timecheck = Some(PendingTimecheck { token, due_at, rounds_with_skew });
        self.queue.push(due_at, Task::Timecheck { mon, token });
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
        let delay = timecheck_delay(&self.monitor(mon).options, rounds_with_skew);
        self.schedule_timecheck(mon, self.now + delay, rounds_with_skew);
        None
    }

    fn run_timecheck(
        &mut self,
        mon: MonId,
        previous_rounds_with_skew: u32,
        cause: Option<EventId>,
        trace: &mut Trace,
    ) -> EventId {
        self.clock_skews = self.measure_skews(mon);
        let has_skew = !self.clock_skews.is_empty();
        let rounds_with_skew = if has_skew { previous_rounds_with_skew + 1 } else { 0 };

        // When skew first disappears, schedule one more early check to confirm that it is gone.
        let has_skew_just_ended = !has_skew && previous_rounds_with_skew > 0;
        let backoff_steps = if has_skew_just_ended { 1 } else { rounds_with_skew };
        let delay = timecheck_delay(&self.monitor(mon).options, backoff_steps);
        self.schedule_timecheck(mon, self.now + delay, rounds_with_skew);

        let skewed_mask = self.clock_skews.iter().fold(0, |bits, skew| bits | 1 << skew.mon.0);
        let payload = Payload::SkewMask(skewed_mask);
        let draft_event = Event { cause, payload, ..self.draft_event(EventKind::Timecheck, Some(mon)) };
        self.record(draft_event, trace)
    }

    /// Returns the peons whose clocks differ from the leader's by more than the allowed drift.
    fn measure_skews(&self, leader: MonId) -> Vec<Skew> {
        let leader = self.monitor(leader);
        let peons = leader.members().iter().filter_map(|rank| self.owner(leader.monmap.addr(rank)?));
        let skews = peons.map(|mon| Skew { mon, amount: self.clock_offset(mon).distance(leader.clock) });
        skews.filter(|skew| skew.amount > leader.options.mon_clock_drift_allowed).collect()
    }
}

/// Returns the delay until the next time check, as in Ceph's `timecheck_reset_event`. Without skew, it is the regular
/// interval. With skew, it starts shorter, and grows with each round up to that interval.
fn timecheck_delay(options: &Options, rounds_with_skew: u32) -> Span {
    let backoff = options.mon_timecheck_skew_interval * u64::from(rounds_with_skew);
    let interval = options.mon_timecheck_interval.max(Span::MICROSECOND);
    if backoff == Span::ZERO { interval } else { backoff.min(interval) }
}
