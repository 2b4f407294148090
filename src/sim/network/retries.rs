//! Retry schedules for TCP retransmission and messenger reconnection.

use monscope_mon::{Span, Time};

use crate::RandomStream;

// The messenger's initial and maximum reconnect delays (`ms_initial_backoff` and `ms_max_backoff`).
const INITIAL_BACKOFF: Span = Span::from_ms(200);
pub(super) const MAX_BACKOFF: Span = Span::from_secs(15);

// The kernel's minimum and maximum retransmission timeouts.
const MIN_RETRANSMIT_TIMEOUT: Span = Span::from_ms(200);
const MAX_RETRANSMIT_TIMEOUT: Span = Span::from_secs(120);

// The minimum and maximum time that a receiver takes to acknowledge a packet on average, excluding network latency.
const MIN_ACK_DELAY: Span = Span::from_ms(6);
const MAX_ACK_DELAY: Span = Span::from_ms(18);

/// The number of retransmissions after which the kernel closes the connection and the messenger reconnects.
const MAX_RETRANSMISSIONS: u8 = 15;

/// The finest resolution of the kernel's timer wheel.
const KERNEL_TICK: Span = Span::from_ms(4);

/// Returns the next reconnect delay: twice `previous_delay`, within the messenger's limits.
pub(super) fn next_backoff(previous_delay: Span) -> Span {
    (previous_delay * 2).clamp(INITIAL_BACKOFF, MAX_BACKOFF)
}

/// A retry schedule with exponential backoff.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RetrySchedule {
    next_retry_at: Time,
    backoff_delay: Span,
    retransmissions_left: u8,
}

impl RetrySchedule {
    /// Creates the schedule for an unacknowledged packet. The first retry is `timeout` after `sent_at`.
    pub(super) fn new(sent_at: Time, timeout: Span) -> Self {
        Self { next_retry_at: sent_at + timeout, backoff_delay: timeout * 2, retransmissions_left: MAX_RETRANSMISSIONS }
    }

    /// Treats all retries before `now` as failed, and returns the time of the next one.
    pub(super) fn advance_to(&mut self, now: Time) -> Time {
        while self.next_retry_at < now {
            self.back_off();
        }
        self.next_retry_at
    }

    /// Treats the next retry as failed, and returns the time of the one after it.
    pub(super) fn back_off(&mut self) -> Time {
        self.next_retry_at = round_to_timer_wheel(self.next_retry_at + self.backoff_delay, self.backoff_delay);

        let doubled_delay = self.backoff_delay * 2;
        if self.retransmissions_left > 0 {
            self.retransmissions_left -= 1;
            self.backoff_delay = doubled_delay.min(MAX_RETRANSMIT_TIMEOUT);
        } else {
            // The kernel has closed the connection, so the messenger's backoff applies.
            self.backoff_delay = doubled_delay.min(MAX_BACKOFF);
        }
        self.next_retry_at
    }
}

/// Samples the retransmission timeout of a link with the given message latency.
pub(super) fn sample_retransmit_timeout(latency: (Span, Span), rng: &mut RandomStream) -> Span {
    let (min, max) = packet_latency(latency);
    let mean_round_trip = min + max;
    MIN_RETRANSMIT_TIMEOUT + mean_round_trip + rng.span(MIN_ACK_DELAY, MAX_ACK_DELAY)
}

/// Estimates a packet's latency range as the lowest quarter of a message's. The rest of a message's latency is
/// attributed to delays in the monitor's threads.
pub(super) fn packet_latency((min, max): (Span, Span)) -> (Span, Span) {
    (min, min + (max - min) / 4)
}

/// Rounds a deadline up as the Linux kernel's timer wheel does, by up to an eighth of `delay`.
///
/// The rounding is the same for all monitors, so their retries coincide, like those of real monitors on one host.
fn round_to_timer_wheel(deadline: Time, delay: Span) -> Time {
    const SLOTS_PER_LEVEL: u64 = 63;
    let mut resolution = KERNEL_TICK;
    while delay >= resolution * SLOTS_PER_LEVEL {
        resolution = resolution * 8;
    }
    deadline.round_down(resolution) + resolution
}
