//! Connection setup between messengers, including the rules that slow down reconnection after a restart.
//!
//! Each process has a sequence number that starts at 1 and increases with every connection attempt that it makes or
//! accepts. Its peers remember the number from the last connection, and reject lower ones as stale. A restarted process
//! counts from 1 again, so it is refused until its retries have raised its number far enough.
//!
//! If two processes with no earlier session connect to each other at once, the lower `MonId` wins and the other waits.
//! Ceph compares their addresses, which have the same order unless the scenario sets them.
//!
//! An endpoint's backoff doubles after each failure, and resets only when its own attempt is accepted.

use monscope_mon::{MonId, Span, Time};

use super::Wire;
use super::messenger::{ConnectAttempt, SessionState};
use super::packet_loss::MAX_CONSECUTIVE_LOSSES;
use super::retries::{MAX_BACKOFF, next_backoff, packet_latency, sample_retransmit_timeout};
use crate::{How, Queue, Task};

/// The number of round trips needed to establish a connection.
const HANDSHAKE_ROUND_TRIPS: u32 = 4;

/// The kernel's initial timeout for a TCP connection request.
const CONNECT_TIMEOUT: Span = Span::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ConnectOutcome {
    /// A cut link silently drops the packets.
    PacketsDropped,
    /// The peer is down, the network resets the connection, or the sequence number is stale.
    Refused,
    /// The peer is connecting at the same time and has the lower `MonId`, so this endpoint must wait.
    WaitForPeer,
    Accepted,
}

impl Wire {
    /// Schedules a connection attempt, unless one is already pending.
    pub(super) fn ensure_connecting(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let endpoint = self.endpoint_mut(from, to);
        if endpoint.connect_attempt.is_some() {
            return;
        }

        // A half-open endpoint does not know that its peer has ended, so it retransmits on the old connection. Each
        // retransmission counts as an attempt.
        if endpoint.is_half_open && endpoint.retry_schedule.is_none() {
            let is_only_ack_lost = false;
            self.begin_retransmission(now, from, to, is_only_ack_lost);
        }

        let endpoint = self.endpoint_mut(from, to);
        let attempt_at = match &mut endpoint.retry_schedule {
            Some(retries) if endpoint.is_half_open => retries.advance_to(now),
            _ => now,
        };
        self.schedule_connect(attempt_at, from, to, None, queue);
    }

    fn schedule_connect(&mut self, attempt_at: Time, from: MonId, to: MonId, seq: Option<u32>, queue: &mut Queue) {
        let token = self.next_token;
        self.next_token = token.wrapping_add(1);
        self.endpoint_mut(from, to).connect_attempt =
            Some(ConnectAttempt { due_at: attempt_at, token, seq, is_blocked: false, retry_period: None });
        queue.push(attempt_at, Task::Connect { from, to, token });
    }

    /// Returns whether the connection attempt `token` is still pending, and is not blocked by a paused process.
    pub(crate) fn is_connecting(&self, from: MonId, to: MonId, token: u32) -> bool {
        self.endpoint(from, to).connect_attempt.is_some_and(|attempt| attempt.token == token && !attempt.is_blocked)
    }

    /// Like [`Self::is_connecting`], but also `true` while the attempt is blocked.
    pub(crate) fn is_latest_attempt(&self, from: MonId, to: MonId, token: u32) -> bool {
        self.endpoint(from, to).connect_attempt.is_some_and(|attempt| attempt.token == token)
    }

    /// Starts a scheduled connection attempt, or handles the reply to its handshake.
    pub(crate) fn connect(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.clear_finished_retries(now, from, to);
        let link_index = self.link_index(from, to);
        let Some(attempt) = &mut self.messenger.endpoints[link_index].connect_attempt else {
            return;
        };
        let seq = attempt.seq;

        let hosts = [from, to].map(|mon| self.messenger.hosts[mon.index()]);
        if hosts.iter().any(|host| host.is_up && host.is_paused) {
            attempt.is_blocked = true;
            return;
        }
        if self.session_state(from, to) == SessionState::Open {
            self.endpoint_mut(from, to).connect_attempt = None;
            return;
        }

        match self.connect_outcome(from, to, seq) {
            ConnectOutcome::Accepted => match seq {
                Some(seq) => self.open_session(now, from, to, seq, queue),
                None => self.start_handshake(now, from, to, queue),
            },
            ConnectOutcome::PacketsDropped => self.retry_connect(now, from, to, queue),
            ConnectOutcome::WaitForPeer => {
                self.endpoint_mut(from, to).backoff = MAX_BACKOFF;
                self.schedule_connect(now + MAX_BACKOFF, from, to, None, queue);
            }
            ConnectOutcome::Refused => {
                self.messenger.hosts[from.index()].connect_seq += 1;
                self.retry_connect(now, from, to, queue);
            }
        }
    }

    /// Returns the outcome of a connection attempt. If `seq` is `None`, the handshake has not started, so this only
    /// checks whether the peer is reachable.
    fn connect_outcome(&self, from: MonId, to: MonId, seq: Option<u32>) -> ConnectOutcome {
        let initiator = self.messenger.hosts[from.index()];
        let acceptor = self.messenger.hosts[to.index()];
        let cut_modes = [self.cut_mode(self.link_index(from, to)), self.cut_mode(self.link_index(to, from))];
        if cut_modes.contains(&Some(How::Drop)) {
            return ConnectOutcome::PacketsDropped;
        }
        if cut_modes.contains(&Some(How::Reset)) || !acceptor.is_up {
            return ConnectOutcome::Refused;
        }
        let Some(seq) = seq else {
            return ConnectOutcome::Accepted;
        };

        let acceptor_endpoint = self.endpoint(to, from);
        let has_earlier_session = acceptor_endpoint.peer_incarnation > 0;
        // Two processes that already know each other resume their session, whatever the sequence number.
        let is_reconnect = self.endpoint(from, to).peer_incarnation == acceptor.incarnation
            && acceptor_endpoint.peer_incarnation == initiator.incarnation;
        let is_seq_stale = has_earlier_session && !is_reconnect && seq < acceptor_endpoint.peer_seq;
        if is_seq_stale {
            return ConnectOutcome::Refused;
        }

        let are_both_connecting = !has_earlier_session && acceptor_endpoint.connect_attempt.is_some();
        if are_both_connecting && to < from {
            return ConnectOutcome::WaitForPeer;
        }
        ConnectOutcome::Accepted
    }

    /// Schedules the next attempt after a failed one: at the next retransmission if the endpoint is half-open, and
    /// otherwise after a longer backoff.
    fn retry_connect(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let endpoint = self.endpoint_mut(from, to);
        let attempt_at = match &mut endpoint.retry_schedule {
            Some(retries) if endpoint.is_half_open => retries.back_off(),
            _ => {
                endpoint.backoff = next_backoff(endpoint.backoff);
                now + endpoint.backoff
            }
        };
        self.schedule_connect(attempt_at, from, to, None, queue);
    }

    /// Opens the connection after an accepted attempt, and sends the queued messages.
    fn open_session(&mut self, now: Time, from: MonId, to: MonId, seq: u32, queue: &mut Queue) {
        self.messenger.hosts[to.index()].connect_seq += 1;
        let initiator = self.messenger.hosts[from.index()];
        let acceptor = self.messenger.hosts[to.index()];

        let initiator_endpoint = self.endpoint_mut(from, to);
        initiator_endpoint.open(acceptor.incarnation, acceptor.connect_seq);
        initiator_endpoint.backoff = Span::ZERO;
        self.endpoint_mut(to, from).open(initiator.incarnation, seq);
        self.set_session_state(from, to, SessionState::Open);

        self.send_held_messages(now, from, to, queue);
        self.send_held_messages(now, to, from, queue);
    }

    /// Reschedules the connection attempts between two monitors that a pause had blocked.
    pub(super) fn resume_connects(&mut self, now: Time, a: MonId, b: MonId, queue: &mut Queue) {
        for (from, to) in [(a, b), (b, a)] {
            if let Some(attempt) = self.endpoint(from, to).connect_attempt
                && attempt.is_blocked
            {
                self.schedule_connect(now, from, to, attempt.seq, queue);
            }
        }
    }

    /// Clears the retransmission state of each endpoint between `a` and `b` whose delivery has resumed by `now`. Does
    /// nothing unless the session is open.
    pub(super) fn clear_finished_retries(&mut self, now: Time, a: MonId, b: MonId) {
        if self.session_state(a, b) == SessionState::Broken {
            return;
        }

        for link_index in [self.link_index(a, b), self.link_index(b, a)] {
            let endpoint = &mut self.messenger.endpoints[link_index];
            if endpoint.resumes_at.is_some_and(|at| at <= now) {
                endpoint.clear_pending();
            }
        }
    }

    /// Replaces a handshake that is waiting for a lost packet with a new attempt at its next retry.
    pub(super) fn restart_delayed_handshake(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let Some(attempt) = self.endpoint(from, to).connect_attempt else { return };
        let Some((started_at, last_retry_at)) = attempt.retry_period else { return };

        let mut retry_at = started_at;
        let mut delay = CONNECT_TIMEOUT;
        while retry_at < now {
            retry_at += delay;
            // As during a cut, the messenger's maximum backoff limits the wait.
            delay = next_backoff(delay);
        }

        if retry_at < last_retry_at {
            self.schedule_connect(retry_at, from, to, None, queue);
        }
    }

    /// Starts a handshake with a new sequence number, and schedules its end.
    fn start_handshake(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let initiator = &mut self.messenger.hosts[from.index()];
        initiator.connect_seq += 1;
        let seq = initiator.connect_seq;

        // Reaching the new peer process reveals that the old one ended, so stop retransmitting to it.
        let endpoint = self.endpoint_mut(from, to);
        endpoint.is_half_open = false;
        endpoint.retry_schedule = None;

        let (reply_at, last_retry_at) = self.sample_handshake(now, from, to);
        self.schedule_connect(reply_at, from, to, Some(seq), queue);
        if let Some(attempt) = &mut self.endpoint_mut(from, to).connect_attempt {
            attempt.retry_period = last_retry_at.map(|last_retry_at| (now, last_retry_at));
        }
    }

    /// Samples the latencies and losses of a handshake that starts at `now`. Returns the time at which it ends, and
    /// that of its last retransmission if it loses any packets.
    fn sample_handshake(&mut self, now: Time, from: MonId, to: MonId) -> (Time, Option<Time>) {
        let request_latency = self.latency_of(from, to);
        let reply_latency = self.latency_of(to, from);
        let request_loss_rate = self.link(from, to).loss;
        let reply_loss_rate = self.link(to, from).loss;
        let link_index = self.link_index(from, to);
        let rng = &mut self.messenger.link_rngs[link_index];

        let mut reply_at = now;
        let mut last_retry_at = None;
        for round_trip in 0..HANDSHAKE_ROUND_TRIPS {
            let mut retry_timeout =
                if round_trip == 0 { CONNECT_TIMEOUT } else { sample_retransmit_timeout(request_latency, rng) };
            for _ in 0..MAX_CONSECUTIVE_LOSSES {
                let is_request_lost = rng.with_probability(request_loss_rate);
                let is_reply_lost = rng.with_probability(reply_loss_rate);
                if !is_request_lost && !is_reply_lost {
                    break;
                }
                reply_at += retry_timeout;
                last_retry_at = Some(reply_at);
                retry_timeout = retry_timeout * 2;
            }

            for latency in [request_latency, reply_latency] {
                let (min, max) = packet_latency(latency);
                reply_at += rng.span(min, max);
            }
        }
        (reply_at, last_retry_at)
    }
}
