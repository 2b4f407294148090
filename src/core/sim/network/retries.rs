//! Retry schedules for TCP retransmission and messenger reconnection.

use crate::mon::{Span, Time};
use crate::sim::Chance;

/// The messenger's initial and maximum reconnect delays (`ms_initial_backoff` and `ms_max_backoff`).
const BACKOFF: (Span, Span) = (Span::from_ms(200), Span::from_secs(15));

pub(super) const LONGEST_WAIT: Span = BACKOFF.1;

/// The kernel's minimum and maximum retransmission timeouts.
const RETRANSMISSION: (Span, Span) = (Span::from_ms(200), Span::from_secs(120));

/// The range of a connection's average acknowledgment delay, in addition to the round-trip time.
const ACK_DELAY: (Span, Span) = (Span::from_ms(6), Span::from_ms(18));

/// The number of retransmissions after which the kernel closes the connection and the messenger reconnects.
const RETRANSMISSIONS_MAX: u8 = 15;

/// The finest resolution of the kernel's timer wheel.
const TICK: Span = Span::from_ms(4);

/// Returns the reconnect delay that follows `previous`.
pub(super) fn next_wait(last: Span) -> Span {
    Span(last.0 * 2).clamp(BACKOFF.0, BACKOFF.1)
}

/// A retry schedule with exponential backoff.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tries {
    next: Time,
    wait: Span,
    packets_left: u8,
}

impl Tries {
    /// Creates the schedule for an unacknowledged packet. The first retry is `timeout` after `sent_at`.
    pub(super) fn of_packet(sent: Time, timeout: Span) -> Self {
        Self { next: sent + timeout, wait: Span(timeout.0 * 2), packets_left: RETRANSMISSIONS_MAX }
    }

    /// Treats all retries before `now` as failed, and returns the time of the next one.
    pub(super) fn first_from(&mut self, now: Time) -> Time {
        while self.next < now {
            self.fail();
        }
        self.next
    }

    /// Treats the next retry as failed, and returns the time of the one after it.
    pub(super) fn fail(&mut self) -> Time {
        self.next = fires(self.next + self.wait, self.wait);
        self.wait = Span(self.wait.0 * 2);
        if self.packets_left > 0 {
            self.packets_left -= 1;
            self.wait = self.wait.min(RETRANSMISSION.1);
        } else {
            // The kernel has closed the connection, so the messenger's backoff applies.
            self.wait = self.wait.min(BACKOFF.1);
        }
        self.next
    }
}

/// Samples the retransmission timeout of a link with the given message latency.
pub(super) fn timeout(latency: (Span, Span), chance: &mut Chance) -> Span {
    let (there, back) = own_latency(latency);
    RETRANSMISSION.0 + there + back + chance.span(ACK_DELAY.0, ACK_DELAY.1)
}

/// Estimates the packet latency range from the message latency range, which also includes delays in monitor threads.
pub(super) fn own_latency((shortest, longest): (Span, Span)) -> (Span, Span) {
    (shortest, shortest + Span((longest - shortest).0 / 4))
}

/// Rounds a deadline up as the kernel's timer wheel does, by up to an eighth of `delay`. All hosts share one wheel, so
/// their retries coincide, like those of real monitors on a single host.
fn fires(at: Time, wait: Span) -> Time {
    const SLOTS: u64 = 63;
    let mut tick = TICK;
    while wait.0 >= tick.0 * SLOTS {
        tick = Span(tick.0 * 8);
    }
    Time((at.0 / tick.0 + 1) * tick.0)
}
