//! Models the timing of Ceph's messenger sessions over TCP, based on measurements of real clusters.
//!
//! An *open* session delivers messages until a packet is lost. That direction then stalls while the kernel retransmits,
//! and the first successful retry delivers all queued messages in order. Cutting only the reverse direction causes a
//! stall too, because acknowledgments are lost.
//!
//! A *broken* session has no connection: it was reset, or a process died. An endpoint with messages to send keeps
//! reconnecting (see `connect`). Queued messages survive, unless they were addressed to a process that has ended.

use super::retries::{RetrySchedule, sample_retransmit_timeout};
use super::{End, LostAtOnce, Wire};
use crate::mon::{MonId, Span, Time};
use crate::sim::{Chance, How, Loss, Network, Purpose, Queue, Session};

/// The maximum number of consecutive random packet losses.
pub(super) const MAX_CONSECUTIVE_LOSSES: u32 = 10;

/// The state that both endpoints of a session share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum SessionState {
    #[default]
    Broken,
    Open,
}

/// One monitor's side of its session with a peer.
#[derive(Clone, Debug, Default)]
pub(super) struct Endpoint {
    /// Identifies the peer process of this session by its start count, or is 0 if there is no session.
    pub(super) peer_incarnation: u32,
    /// The peer's sequence number for this connection. Attempts with a lower number are refused.
    pub(super) peer_seq: u32,
    /// The latest reconnect delay, or zero after a successful attempt.
    pub(super) backoff: Span,
    pub(super) attempt: Option<ConnectAttempt>,
    /// The retransmission schedule of the oldest unacknowledged packet.
    pub(super) retries: Option<RetrySchedule>,
    /// The time of the first successful retransmission, once known.
    pub(super) resumes_at: Option<Time>,
    /// The time at which outgoing messages stop arriving. Set only if the link loses acknowledgments but not data.
    stalls_at: Option<Time>,
    /// Whether the peer process ended without this endpoint being notified.
    pub(super) is_half_open: bool,
}

/// An endpoint's pending connection attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ConnectAttempt {
    /// The time at which the attempt starts or, once `seq` is set, at which the reply arrives.
    pub(super) at: Time,
    /// Identifies this attempt's queue entry, so that entries for earlier attempts can be ignored.
    pub(super) token: u32,
    /// The initiator's sequence number, or `None` before the handshake starts.
    pub(super) seq: Option<u32>,
    /// Whether the attempt is due, but waiting for a paused process to resume.
    pub(super) is_blocked: bool,
}

/// The network's view of a monitor process.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Host {
    /// The number of times that the monitor has started.
    pub(super) incarnation: u32,
    pub(super) up: bool,
    pub(super) paused: bool,
    /// The latest connection sequence number. Resets when the process restarts.
    pub(super) seq: u32,
}

/// The state of all messenger sessions. Empty under other session models.
#[derive(Clone, Debug, Default)]
pub(super) struct Messenger {
    pub(super) hosts: Vec<Host>,
    /// The sender's endpoint of each link.
    pub(super) endpoints: Vec<Endpoint>,
    pub(super) rngs: Vec<Chance>,
    /// The state of each session, by link index. Of a pair's two links, only the one from the lower `MonId` is used.
    pub(super) states: Vec<SessionState>,
}

/// Whether a link is delivering messages, retransmitting or disconnected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    Passes,
    /// Messages are queued behind a packet that is being retransmitted.
    Retries {
        at: Time,
    },
    Broken {
        /// The time of the sender's next connection attempt, or `None` if it has nothing to send.
        at: Option<Time>,
    },
}

impl Messenger {
    pub(super) fn new(monitor_count: usize, network: &Network, seed: u64) -> Self {
        if network.session != Session::Messenger {
            return Self::default();
        }
        Self {
            hosts: vec![Host::default(); monitor_count],
            endpoints: vec![Endpoint::default(); monitor_count * monitor_count],
            rngs: Chance::of_links(seed, Purpose::Session, monitor_count),
            states: vec![SessionState::Broken; monitor_count * monitor_count],
        }
    }
}

impl Endpoint {
    /// Cancels any connection attempt and retransmission, but keeps the peer's identity and the backoff.
    pub(super) fn clear_pending(&mut self) {
        *self = Self {
            peer_incarnation: self.peer_incarnation,
            peer_seq: self.peer_seq,
            backoff: self.backoff,
            ..Self::default()
        };
    }
}

impl Wire {
    /// Records that a monitor's process has started and accepts connections.
    pub fn started(&mut self, mon: MonId) {
        if self.session == Session::Messenger {
            let host = &mut self.messenger.hosts[mon.index()];
            *host = Host { incarnation: host.incarnation + 1, up: true, ..Host::default() };
        }
    }

    /// Records that a process was paused or resumed. A paused process keeps its connections, but cannot open new ones.
    pub fn paused(&mut self, now: Time, mon: MonId, paused: bool, queue: &mut Queue) {
        if self.session != Session::Messenger {
            return;
        }
        self.messenger.hosts[mon.index()].paused = paused;
        for peer in self.peers(mon) {
            self.clear_finished_retries(now, mon, peer);
            if !paused {
                self.resume_connects(now, mon, peer, queue);
            }
        }
    }

    pub(super) fn end_messenger_sessions(&mut self, now: Time, mon: MonId, end: End) {
        for peer in self.peers(mon) {
            self.clear_finished_retries(now, mon, peer);
            let (outgoing, reverse) = (self.link_index(mon, peer), self.link_index(peer, mon));
            let is_peer_notified = end != End::Silent && self.links[outgoing].cut_by.is_none();
            let was_open = self.session_state(mon, peer) == SessionState::Open;
            self.set_session_state(mon, peer, SessionState::Broken);
            let endpoints = &mut self.messenger.endpoints;
            endpoints[outgoing] = Endpoint::default();
            endpoints[reverse].resumes_at = None;
            endpoints[reverse].stalls_at = None;
            match (was_open, is_peer_notified) {
                (true, true) => endpoints[reverse].clear_pending(),
                (true, false) => endpoints[reverse].is_half_open = true,
                (false, _) => {}
            }
            if end == End::Dropped {
                endpoints[reverse].clear_pending();
                endpoints[reverse].peer_incarnation = 0;
            }
        }
        if end != End::Dropped {
            self.messenger.hosts[mon.index()].up = false;
        }
    }

    fn peers(&self, mon: MonId) -> impl Iterator<Item = MonId> + use<> {
        (0..self.monitor_count).map(|i| MonId(i as u8)).filter(move |peer| *peer != mon)
    }

    pub(super) fn send_in_session(&mut self, now: Time, slot: u32, queue: &mut Queue) -> LostAtOnce {
        let flight = self.flights[slot as usize].as_ref()?;
        let (from, to) = (flight.message.from, flight.to);
        self.clear_finished_retries(now, from, to);
        let (forward, reverse) = (self.link_index(from, to), self.link_index(to, from));
        if self.session_state(from, to) != SessionState::Open {
            self.ensure_connecting(now, from, to, queue);
            let (peer_incarnation, host) =
                (self.messenger.endpoints[forward].peer_incarnation, self.messenger.hosts[to.index()]);
            // Drop the message if its session belongs to a peer process that has ended. Otherwise, hold it until a
            // connection opens.
            if peer_incarnation > 0 && !host.up {
                return Some((Loss::PeerDown, None));
            }
            if peer_incarnation > 0 && peer_incarnation != host.incarnation {
                return Some((Loss::StaleSession, None));
            }
            self.links[forward].held.push_back(slot);
            return None;
        }
        let (is_cut, is_reverse_cut) = (self.is_cut(forward), self.is_cut(reverse));
        if self.messenger.endpoints[forward].retries.is_none() && (is_cut || is_reverse_cut) {
            self.begin_retransmission(now, from, to, !is_cut);
        }
        let endpoint = &self.messenger.endpoints[forward];
        let departure = match (&endpoint.retries, endpoint.resumes_at) {
            (None, _) => Some(now),
            (Some(_), Some(at)) => Some(at),
            (Some(_), None) => endpoint.stalls_at.filter(|until| now < *until && !is_cut).map(|_| now),
        };
        match departure {
            Some(at) => self.transmit_with_retries(at, slot, queue),
            None => self.links[forward].held.push_back(slot),
        }
        None
    }

    /// Transmits a message at `departs_at`, or later if random packet loss forces retransmissions.
    fn transmit_with_retries(&mut self, at: Time, slot: u32, queue: &mut Queue) {
        let Some(flight) = &self.flights[slot as usize] else {
            return;
        };
        let (from, to) = (flight.message.from, flight.to);
        let link_index = self.link_index(from, to);
        let loss = self.links[link_index].loss;
        let latency = self.latency_of(from, to);
        let rng = &mut self.messenger.rngs[link_index];
        let mut at = at;
        if rng.hits(loss) {
            let mut retries = RetrySchedule::new(at, sample_retransmit_timeout(latency, rng));
            for _ in 0..MAX_CONSECUTIVE_LOSSES {
                if !rng.hits(loss) {
                    break;
                }
                retries.back_off();
            }
            at = retries.advance_to(at);
        }
        self.transmit(at, slot, queue);
    }

    /// Updates a session after its link is cut. `How::Reset` closes the connection; `How::Drop` leaves it open but
    /// retransmitting.
    pub(super) fn cut_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            return;
        }
        let link_index = self.link_index(from, to);
        if self.links[link_index].how == How::Reset {
            self.set_session_state(from, to, SessionState::Broken);
            for (a, b) in [(from, to), (to, from)] {
                self.hold_matching(now, a, b, &|_| true);
                let link_index = self.link_index(a, b);
                self.messenger.endpoints[link_index].clear_pending();
                if !self.links[link_index].held.is_empty() {
                    self.ensure_connecting(now, a, b, queue);
                }
            }
            return;
        }
        for (a, b, is_cut) in [(from, to, true), (to, from, false)] {
            let link_index = self.link_index(a, b);
            let first_departure = self.earliest_departure(now, a, b);
            self.hold_matching(now, a, b, &|flight| is_cut || flight.left > now);
            self.messenger.endpoints[link_index].resumes_at = None;
            if let Some(first_departure) = first_departure
                && self.messenger.endpoints[link_index].retries.is_none()
            {
                self.begin_retransmission(first_departure, a, b, !is_cut);
            }
        }
    }

    /// Updates a session after its link is healed, and returns the time at which delivery resumes.
    pub(super) fn heal_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) -> Time {
        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            let attempt_times = [self.link_index(from, to), self.link_index(to, from)]
                .map(|link_index| self.messenger.endpoints[link_index].attempt.map(|attempt| attempt.at));
            return attempt_times.into_iter().flatten().min().unwrap_or(now);
        }
        let (forward, reverse) = (self.link_index(from, to), self.link_index(to, from));
        if self.is_cut(forward) || self.is_cut(reverse) {
            return now;
        }
        for link_index in [forward, reverse] {
            let endpoint = &mut self.messenger.endpoints[link_index];
            let retries = endpoint.retries.as_mut();
            endpoint.resumes_at = retries.map(|retries| retries.advance_to(now));
        }
        for (link_index, opposite_index) in [(forward, reverse), (reverse, forward)] {
            let peer_resumes_at = self.messenger.endpoints[opposite_index].resumes_at;
            let endpoint = &mut self.messenger.endpoints[link_index];
            // If only acknowledgments were lost, resume as soon as either side retransmits, because the peer's packet
            // carries the missing acknowledgment.
            if endpoint.stalls_at.is_some()
                && let (Some(resumes_at), Some(peer_resumes_at)) = (endpoint.resumes_at, peer_resumes_at)
            {
                endpoint.resumes_at = Some(resumes_at.min(peer_resumes_at));
            }
        }
        let mut resumes_at = now;
        for (a, b) in [(from, to), (to, from)] {
            if let Some(at) = self.messenger.endpoints[self.link_index(a, b)].resumes_at {
                resumes_at = resumes_at.max(at);
                self.flush_held(at, a, b, queue);
            }
        }
        resumes_at
    }

    pub(super) fn flush_held(&mut self, at: Time, from: MonId, to: MonId, queue: &mut Queue) {
        for slot in std::mem::take(&mut self.link_mut(from, to).held) {
            self.transmit_with_retries(at, slot, queue);
        }
    }

    fn earliest_departure(&self, now: Time, from: MonId, to: MonId) -> Option<Time> {
        let in_flight = self.flights().filter(|flight| {
            let is_on_link = (flight.message.from, flight.to) == (from, to);
            is_on_link && flight.due.is_some_and(|due| due > now) && flight.left <= now
        });
        in_flight.map(|flight| flight.left).min()
    }

    pub(super) fn begin_retransmission(&mut self, sent_at: Time, from: MonId, to: MonId, is_delivered: bool) {
        let link_index = self.link_index(from, to);
        let timeout = sample_retransmit_timeout(self.latency_of(from, to), &mut self.messenger.rngs[link_index]);
        let endpoint = &mut self.messenger.endpoints[link_index];
        endpoint.retries = Some(RetrySchedule::new(sent_at, timeout));
        endpoint.stalls_at = is_delivered.then_some(sent_at + timeout);
    }

    pub(super) fn endpoint_mut(&mut self, from: MonId, to: MonId) -> &mut Endpoint {
        let link_index = self.link_index(from, to);
        &mut self.messenger.endpoints[link_index]
    }

    pub(super) fn is_cut(&self, link_index: usize) -> bool {
        self.links[link_index].cut_by.is_some()
    }

    pub(super) fn session_state(&self, a: MonId, b: MonId) -> SessionState {
        self.messenger.states[self.link_index(a.min(b), a.max(b))]
    }

    pub(super) fn set_session_state(&mut self, a: MonId, b: MonId, state: SessionState) {
        let index = self.link_index(a.min(b), a.max(b));
        self.messenger.states[index] = state;
    }

    pub fn state_of(&self, now: Time, from: MonId, to: MonId) -> LinkState {
        if self.session != Session::Messenger {
            return LinkState::Passes;
        }
        let mut endpoint = self.messenger.endpoints[self.link_index(from, to)].clone();
        let next_retry = |endpoint: &mut Endpoint| Some(endpoint.retries.as_mut()?.advance_to(now));
        match self.session_state(from, to) {
            SessionState::Open if endpoint.resumes_at.is_some_and(|at| at <= now) => LinkState::Passes,
            SessionState::Open => {
                let at = endpoint.resumes_at.or_else(|| next_retry(&mut endpoint));
                at.map_or(LinkState::Passes, |at| LinkState::Retries { at })
            }
            // The sender does not know that its peer has ended, so report it as retransmitting rather than
            // disconnected.
            SessionState::Broken if endpoint.is_half_open => {
                next_retry(&mut endpoint).map_or(LinkState::Passes, |at| LinkState::Retries { at })
            }
            SessionState::Broken => LinkState::Broken { at: endpoint.attempt.map(|attempt| attempt.at.max(now)) },
        }
    }
}
