//! Behavior that depends on the host's wall clock: lease expiry and, up to Pacific, pending timers.

use super::ArmedTimer;
use crate::{ClockOffset, LeaseState, Monitor, Span, Time, Timer};

impl Monitor {
    /// Returns the lease's expiry timestamp on the leader's clock, in microseconds. (`lease_expire`)
    pub(crate) fn lease_stamp(&self) -> Option<i64> {
        if self.paxos.lease_expire == Time::ZERO {
            return None;
        }
        Some(self.paxos.lease_clock.reading(self.paxos.lease_expire))
    }

    /// Returns the virtual time at which the lease expires according to this monitor's clock. Returns `None` out of
    /// quorum, before the first lease, during a write, and in a quorum of one, which needs no lease.
    pub fn lease_end(&self) -> Option<Time> {
        if self.quorum.len() <= 1 {
            return None;
        }
        self.lease_stamp().map(|expiry_us| self.clock.time_of(expiry_us))
    }

    /// Returns whether the lease is valid at `time` according to this monitor's clock, or `None` if there is no lease.
    /// (`is_lease_valid`)
    pub fn lease_state(&self, time: Time) -> Option<LeaseState> {
        if self.quorum.len() == 1 {
            return Some(LeaseState::Valid);
        }
        self.lease_end().map(|expiry| if time < expiry { LeaseState::Valid } else { LeaseState::Expired })
    }

    /// Returns whether a peon must delay client commands, because its clock is ahead of the leader's and its lease is
    /// not valid.
    ///
    /// In Ceph, every peon needs a valid lease to forward a command. The simulator checks the lease only if the peon's
    /// clock is ahead. Other peons forward immediately, and resend the command after an election.
    pub(crate) fn is_blocked_by_skew(&self, now: Time) -> bool {
        self.clock > self.paxos.lease_clock && self.lease_state(now) != Some(LeaseState::Valid)
    }

    /// Whether a clock jump moves this monitor's pending timers.
    pub fn has_wall_clock_timers(&self) -> bool {
        self.edition.has_wall_clock_timers(self.settings.release)
    }

    /// Reschedules the pending timers after the clock has jumped from `old_offset` to its current offset. Returns their
    /// new deadlines, earliest first. Pings keep their schedule, because the elector does not use the offset.
    pub fn reschedule_timers(&mut self, now: Time, old_offset: ClockOffset) -> Vec<(Timer, Time)> {
        let timer_kinds = Timer::ALL.into_iter().filter(|timer| *timer != Timer::Ping);
        let mut pending_timers: Vec<(Timer, ArmedTimer)> =
            timer_kinds.filter_map(|timer| Some((timer, self.armed(timer)?))).collect();
        pending_timers.sort_by_cached_key(|(_, schedule)| schedule.at.as_micros());

        let mut new_deadlines = Vec::with_capacity(pending_timers.len());
        for (timer, schedule) in pending_timers {
            let deadline = self.clock.time_of(old_offset.reading(schedule.at)).max(now);
            let started_at = schedule.at - schedule.length;
            let length = deadline.since(started_at).max(Span::MICROSECOND);
            self.timers[timer as usize] = Some(ArmedTimer { at: deadline, length });
            new_deadlines.push((timer, deadline));
        }
        new_deadlines
    }
}
