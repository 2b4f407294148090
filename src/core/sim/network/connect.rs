//! Connection setup between messengers, including the rules that slow down reconnection after a restart.
//!
//! Each process has a sequence number that starts at 1 and increases with every connection attempt that it makes or
//! accepts. Its peers remember the number from the last connection, and reject lower ones as stale. A restarted process
//! counts from 1 again, so it is refused until its retries have raised its number far enough.
//!
//! If two processes with no earlier session connect to each other at once, the lower address wins and the other waits.
//!
//! An endpoint's backoff doubles after each failure, and resets only when its own attempt is accepted.

use super::Wire;
use super::messenger::{ConnectAttempt, SessionState};
use super::packet_loss::MAX_CONSECUTIVE_LOSSES;
use super::retries::{MAX_BACKOFF, next_backoff, packet_latency, sample_retransmit_timeout};
use crate::mon::{MonId, Span, Time};
use crate::sim::{Due, How, Queue};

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
    /// The peer is connecting at the same time and has the lower address, so this endpoint must wait.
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
        if endpoint.is_half_open && endpoint.retry_schedule.is_none() {
            self.begin_retransmission(now, from, to, false);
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
        queue.push(attempt_at, Due::Call { from, to, token });
    }

    /// Returns whether the connection attempt `token` is still pending, and is not blocked by a paused process.
    pub fn is_called(&self, from: MonId, to: MonId, token: u32) -> bool {
        let attempt = self.messenger.endpoints[self.link_index(from, to)].connect_attempt;
        attempt.is_some_and(|attempt| attempt.token == token && !attempt.is_blocked)
    }

    /// Like [`Self::is_called`], but also `true` while the attempt is blocked.
    pub(in crate::sim) fn is_latest_attempt(&self, from: MonId, to: MonId, token: u32) -> bool {
        let attempt = self.messenger.endpoints[self.link_index(from, to)].connect_attempt;
        attempt.is_some_and(|attempt| attempt.token == token)
    }

    /// Starts a scheduled connection attempt, or handles the reply to its handshake.
    pub fn connect(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.clear_finished_retries(now, from, to);
        let link_index = self.link_index(from, to);
        let Some(attempt) = &mut self.messenger.endpoints[link_index].connect_attempt else {
            return;
        };
        let hosts = [from, to].map(|mon| self.messenger.hosts[mon.index()]);
        if hosts.iter().any(|host| host.is_up && host.is_paused) {
            attempt.is_blocked = true;
            return;
        }
        let seq = attempt.seq;
        match self.connect_outcome(from, to, seq) {
            _ if self.session_state(from, to) == SessionState::Open => {
                self.messenger.endpoints[link_index].connect_attempt = None
            }
            ConnectOutcome::Accepted => match seq {
                Some(seq) => self.open_session(now, from, to, seq, queue),
                None => {
                    let initiator = &mut self.messenger.hosts[from.index()];
                    initiator.connect_seq += 1;
                    let seq = Some(initiator.connect_seq);
                    // Reaching the new peer process reveals that the old one ended, so stop retransmitting to it.
                    let endpoint = &mut self.messenger.endpoints[link_index];
                    endpoint.is_half_open = false;
                    endpoint.retry_schedule = None;
                    self.start_handshake(now, from, to, seq, queue);
                }
            },
            ConnectOutcome::PacketsDropped => self.retry_connect(now, from, to, queue),
            ConnectOutcome::WaitForPeer => {
                self.messenger.endpoints[link_index].backoff = MAX_BACKOFF;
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
        let (link_index, reverse_index) = (self.link_index(from, to), self.link_index(to, from));
        let cut_modes = [link_index, reverse_index].map(|link_index| self.cut_mode(link_index));
        if cut_modes.contains(&Some(How::Drop)) {
            return ConnectOutcome::PacketsDropped;
        }
        let [initiator, acceptor] = [from, to].map(|mon| self.messenger.hosts[mon.index()]);
        if cut_modes.contains(&Some(How::Reset)) || !acceptor.is_up {
            return ConnectOutcome::Refused;
        }
        let (endpoint, peer_endpoint) =
            (&self.messenger.endpoints[link_index], &self.messenger.endpoints[reverse_index]);
        let is_reconnect = (endpoint.peer_incarnation, peer_endpoint.peer_incarnation)
            == (acceptor.incarnation, initiator.incarnation);
        match seq {
            Some(seq) if !is_reconnect && peer_endpoint.peer_incarnation > 0 && seq < peer_endpoint.peer_seq => {
                ConnectOutcome::Refused
            }
            Some(_) if peer_endpoint.peer_incarnation == 0 && peer_endpoint.connect_attempt.is_some() && to < from => {
                ConnectOutcome::WaitForPeer
            }
            _ => ConnectOutcome::Accepted,
        }
    }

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
        let acceptor = &mut self.messenger.hosts[to.index()];
        acceptor.connect_seq += 1;
        let (acceptor_seq, acceptor_incarnation) = (acceptor.connect_seq, acceptor.incarnation);
        let initiator_incarnation = self.messenger.hosts[from.index()].incarnation;
        for (local, peer, peer_incarnation, peer_seq) in
            [(from, to, acceptor_incarnation, acceptor_seq), (to, from, initiator_incarnation, seq)]
        {
            let endpoint = self.endpoint_mut(local, peer);
            endpoint.clear_pending();
            endpoint.peer_incarnation = peer_incarnation;
            endpoint.peer_seq = peer_seq;
            if local == from {
                endpoint.backoff = Span::ZERO;
            }
        }
        self.set_session_state(from, to, SessionState::Open);
        for (a, b) in [(from, to), (to, from)] {
            self.send_held_messages(now, a, b, queue);
        }
    }

    /// Reschedules the connection attempts between two monitors that a pause had blocked.
    pub(super) fn resume_connects(&mut self, now: Time, a: MonId, b: MonId, queue: &mut Queue) {
        for (from, to) in [(a, b), (b, a)] {
            let attempt = self.messenger.endpoints[self.link_index(from, to)].connect_attempt;
            if let Some(attempt) = attempt.filter(|attempt| attempt.is_blocked) {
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
        let attempt = self.endpoint_mut(from, to).connect_attempt;
        let Some((mut retry_at, last_retry_at)) = attempt.and_then(|attempt| attempt.retry_period) else { return };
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

    /// Schedules the end of a handshake, after a random time that includes the timeouts for any lost packets.
    fn start_handshake(&mut self, now: Time, from: MonId, to: MonId, seq: Option<u32>, queue: &mut Queue) {
        let link_indices = [self.link_index(from, to), self.link_index(to, from)];
        let latencies = [self.latency_of(from, to), self.latency_of(to, from)];
        let loss_rates = link_indices.map(|link_index| self.links[link_index].loss);
        let rng = &mut self.messenger.link_rngs[link_indices[0]];
        let (mut reply_at, mut retry_period) = (now, None);
        for round_trip in 0..HANDSHAKE_ROUND_TRIPS {
            let mut retry_timeout =
                if round_trip == 0 { CONNECT_TIMEOUT } else { sample_retransmit_timeout(latencies[0], rng) };
            for _ in 0..MAX_CONSECUTIVE_LOSSES {
                if loss_rates.iter().filter(|loss| rng.hits(**loss)).count() == 0 {
                    break;
                }
                reply_at += retry_timeout;
                retry_period = Some((now, reply_at));
                retry_timeout = Span(retry_timeout.0 * 2);
            }
            for latency in latencies {
                let (min, max) = packet_latency(latency);
                reply_at += rng.span(min, max);
            }
        }
        self.schedule_connect(reply_at, from, to, seq, queue);
        if let Some(attempt) = &mut self.endpoint_mut(from, to).connect_attempt {
            attempt.retry_period = retry_period;
        }
    }
}
