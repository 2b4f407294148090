//! Models the timing of Ceph's messenger sessions over TCP, based on measurements of real clusters.
//!
//! An *open* session delivers messages until a packet is lost. That direction then stalls while the kernel retransmits,
//! and the first successful retry delivers all queued messages in order. Cutting only the reverse direction causes a
//! stall too, because acknowledgments are lost. Total packet loss acts as a cut that drops packets.
//!
//! A *broken* session has no connection: it was reset, or a process died. An endpoint with messages to send keeps
//! reconnecting (see `connect`). Queued messages survive, unless they were addressed to a process that has ended.

use super::retries::{RetrySchedule, sample_retransmit_timeout};
use super::{End, LostAtOnce, Wire};
use crate::mon::{MonId, Span, Time};
use crate::sim::{Chance, How, Loss, Network, Purpose, Queue, Session, Share};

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
    pub(super) connect_attempt: Option<ConnectAttempt>,
    /// The retransmission schedule of the oldest unacknowledged packet.
    pub(super) retry_schedule: Option<RetrySchedule>,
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
    pub(super) due_at: Time,
    /// Identifies this attempt's queue entry, so that entries for earlier attempts can be ignored.
    pub(super) token: u32,
    /// The initiator's sequence number, or `None` before the handshake starts.
    pub(super) seq: Option<u32>,
    /// Whether the attempt is due, but waiting for a paused process to resume.
    pub(super) is_blocked: bool,
    /// The start of the handshake and its last retransmission, if it loses any packets.
    pub(super) retry_period: Option<(Time, Time)>,
}

/// The network's view of a monitor process.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Host {
    /// The number of times that the monitor has started.
    pub(super) incarnation: u32,
    pub(super) is_up: bool,
    pub(super) is_paused: bool,
    /// The latest connection sequence number. Resets when the process restarts.
    pub(super) connect_seq: u32,
}

/// The state of all messenger sessions. Empty under other session models.
#[derive(Clone, Debug, Default)]
pub(super) struct MessengerModel {
    pub(super) hosts: Vec<Host>,
    /// The sender's endpoint of each link.
    pub(super) endpoints: Vec<Endpoint>,
    pub(super) link_rngs: Vec<Chance>,
    /// The state of each session, by link index. Of a pair's two links, only the one from the lower `MonId` is used.
    pub(super) session_states: Vec<SessionState>,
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

impl MessengerModel {
    pub(super) fn new(monitor_count: usize, network: &Network, seed: u64) -> Self {
        if network.session != Session::Messenger {
            return Self::default();
        }
        Self {
            hosts: vec![Host::default(); monitor_count],
            endpoints: vec![Endpoint::default(); monitor_count * monitor_count],
            link_rngs: Chance::of_links(seed, Purpose::Session, monitor_count),
            session_states: vec![SessionState::Broken; monitor_count * monitor_count],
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
            *host = Host { incarnation: host.incarnation + 1, is_up: true, ..Host::default() };
        }
    }

    /// Records that a process was paused or resumed. A paused process keeps its connections, but cannot open new ones.
    pub fn paused(&mut self, now: Time, mon: MonId, is_paused: bool, queue: &mut Queue) {
        if self.session != Session::Messenger {
            return;
        }
        self.messenger.hosts[mon.index()].is_paused = is_paused;
        for peer in self.peers(mon) {
            self.clear_finished_retries(now, mon, peer);
            if !is_paused {
                self.resume_connects(now, mon, peer, queue);
            }
        }
    }

    pub(super) fn end_messenger_sessions(&mut self, now: Time, mon: MonId, disconnect_kind: End) {
        for peer in self.peers(mon) {
            self.clear_finished_retries(now, mon, peer);
            let (outgoing_link, incoming_link) = (self.link_index(mon, peer), self.link_index(peer, mon));
            let is_peer_notified = disconnect_kind != End::Silent && !self.is_cut(outgoing_link);
            let was_open = self.session_state(mon, peer) == SessionState::Open;
            self.set_session_state(mon, peer, SessionState::Broken);
            let endpoints = &mut self.messenger.endpoints;
            endpoints[outgoing_link] = Endpoint::default();
            endpoints[incoming_link].resumes_at = None;
            endpoints[incoming_link].stalls_at = None;
            match (was_open, is_peer_notified) {
                (true, true) => endpoints[incoming_link].clear_pending(),
                (true, false) => endpoints[incoming_link].is_half_open = true,
                (false, _) => {}
            }
            if disconnect_kind == End::Dropped {
                endpoints[incoming_link].clear_pending();
                endpoints[incoming_link].peer_incarnation = 0;
            }
        }
        if disconnect_kind != End::Dropped {
            self.messenger.hosts[mon.index()].is_up = false;
        }
    }

    fn peers(&self, mon: MonId) -> impl Iterator<Item = MonId> + use<> {
        (0..self.monitor_count).map(|i| MonId(i as u8)).filter(move |peer| *peer != mon)
    }

    pub(super) fn send_in_session(&mut self, now: Time, slot: u32, queue: &mut Queue) -> LostAtOnce {
        let flight = self.flights[slot as usize].as_ref()?;
        let (from, to) = (flight.message.from, flight.to);
        self.clear_finished_retries(now, from, to);
        let (forward_link, reverse_link) = (self.link_index(from, to), self.link_index(to, from));
        if self.session_state(from, to) != SessionState::Open {
            self.ensure_connecting(now, from, to, queue);
            let (peer_incarnation, peer_host) =
                (self.messenger.endpoints[forward_link].peer_incarnation, self.messenger.hosts[to.index()]);
            // Drop the message if its session belongs to a peer process that has ended. Otherwise, hold it until a
            // connection opens.
            if peer_incarnation > 0 && !peer_host.is_up {
                return Some((Loss::PeerDown, None));
            }
            if peer_incarnation > 0 && peer_incarnation != peer_host.incarnation {
                return Some((Loss::StaleSession, None));
            }
            self.links[forward_link].held_slots.push_back(slot);
            return None;
        }
        let (is_cut, is_reverse_cut) = (self.is_cut(forward_link), self.is_cut(reverse_link));
        if self.messenger.endpoints[forward_link].retry_schedule.is_none() && (is_cut || is_reverse_cut) {
            self.begin_retransmission(now, from, to, !is_cut);
        }
        let endpoint = &self.messenger.endpoints[forward_link];
        let departure = match (&endpoint.retry_schedule, endpoint.resumes_at) {
            (None, _) => Some(now),
            (Some(_), Some(resumes_at)) => Some(resumes_at),
            (Some(_), None) => endpoint.stalls_at.filter(|stalls_at| now < *stalls_at && !is_cut).map(|_| now),
        };
        match departure {
            Some(departs_at) => self.transmit_with_retries(departs_at, slot, queue),
            None => self.links[forward_link].held_slots.push_back(slot),
        }
        None
    }

    /// Updates a session after its link is cut. `How::Reset` closes the connection; `How::Drop` leaves it open but
    /// retransmitting.
    pub(super) fn cut_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            return;
        }
        if self.cut_mode(self.link_index(from, to)) == Some(How::Reset) {
            self.set_session_state(from, to, SessionState::Broken);
            for (sender, receiver) in [(from, to), (to, from)] {
                self.hold_matching_messages(now, sender, receiver, &|_| true);
                let link_index = self.link_index(sender, receiver);
                self.messenger.endpoints[link_index].clear_pending();
                if !self.links[link_index].held_slots.is_empty() {
                    self.ensure_connecting(now, sender, receiver, queue);
                }
            }
            return;
        }
        for (sender, receiver, is_cut) in [(from, to, true), (to, from, false)] {
            let link_index = self.link_index(sender, receiver);
            let first_departure = self.earliest_departure(now, sender, receiver);
            self.hold_matching_messages(now, sender, receiver, &|flight| is_cut || flight.left > now);
            self.messenger.endpoints[link_index].resumes_at = None;
            // A message that was awaiting a retry has not departed, but needs a schedule too.
            let is_holding = !self.links[link_index].held_slots.is_empty();
            if let Some(sent_at) = first_departure.or(is_holding.then_some(now))
                && self.messenger.endpoints[link_index].retry_schedule.is_none()
            {
                self.begin_retransmission(sent_at, sender, receiver, !is_cut && !is_holding);
            }
        }
    }

    /// Updates a session after its link is healed, and returns the time at which delivery resumes.
    pub(super) fn heal_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) -> Time {
        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            let attempt_times = [self.link_index(from, to), self.link_index(to, from)]
                .map(|link_index| self.messenger.endpoints[link_index].connect_attempt.map(|attempt| attempt.due_at));
            return attempt_times.into_iter().flatten().min().unwrap_or(now);
        }
        let (forward_link, reverse_link) = (self.link_index(from, to), self.link_index(to, from));
        if self.is_cut(forward_link) || self.is_cut(reverse_link) {
            return now;
        }
        for link_index in [forward_link, reverse_link] {
            let endpoint = &mut self.messenger.endpoints[link_index];
            let retries = endpoint.retry_schedule.as_mut();
            endpoint.resumes_at = retries.map(|retries| retries.advance_to(now));
        }
        for (link_index, opposite_index) in [(forward_link, reverse_link), (reverse_link, forward_link)] {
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
        for (sender, receiver) in [(from, to), (to, from)] {
            if let Some(departs_at) = self.messenger.endpoints[self.link_index(sender, receiver)].resumes_at {
                resumes_at = resumes_at.max(departs_at);
                self.send_held_messages(departs_at, sender, receiver, queue);
            }
        }
        resumes_at
    }

    pub(super) fn send_held_messages(&mut self, departs_at: Time, from: MonId, to: MonId, queue: &mut Queue) {
        for slot in std::mem::take(&mut self.link_mut(from, to).held_slots) {
            self.transmit_with_retries(departs_at, slot, queue);
        }
    }

    fn earliest_departure(&self, now: Time, from: MonId, to: MonId) -> Option<Time> {
        let in_flight = self.flights().filter(|flight| {
            let is_on_link = (flight.message.from, flight.to) == (from, to);
            is_on_link && flight.due.is_some_and(|due| due > now) && flight.left <= now
        });
        in_flight.map(|flight| flight.left).min()
    }

    pub(super) fn begin_retransmission(&mut self, sent_at: Time, from: MonId, to: MonId, is_only_ack_lost: bool) {
        let link_index = self.link_index(from, to);
        let timeout = sample_retransmit_timeout(self.latency_of(from, to), &mut self.messenger.link_rngs[link_index]);
        let endpoint = &mut self.messenger.endpoints[link_index];
        endpoint.retry_schedule = Some(RetrySchedule::new(sent_at, timeout));
        endpoint.stalls_at = is_only_ack_lost.then_some(sent_at + timeout);
    }

    pub(super) fn endpoint_mut(&mut self, from: MonId, to: MonId) -> &mut Endpoint {
        let link_index = self.link_index(from, to);
        &mut self.messenger.endpoints[link_index]
    }

    pub(super) fn is_cut(&self, link_index: usize) -> bool {
        self.cut_mode(link_index).is_some()
    }

    /// Returns how a link fails, if it delivers nothing.
    pub(super) fn cut_mode(&self, link_index: usize) -> Option<How> {
        let link = &self.links[link_index];
        link.cut_by.map(|_| link.how).or((link.loss == Share::ALL).then_some(How::Drop))
    }

    pub(super) fn session_state(&self, a: MonId, b: MonId) -> SessionState {
        self.messenger.session_states[self.link_index(a.min(b), a.max(b))]
    }

    pub(super) fn set_session_state(&mut self, a: MonId, b: MonId, state: SessionState) {
        let index = self.link_index(a.min(b), a.max(b));
        self.messenger.session_states[index] = state;
    }

    pub fn state_of(&self, now: Time, from: MonId, to: MonId) -> LinkState {
        if self.session != Session::Messenger {
            return LinkState::Passes;
        }
        let mut endpoint = self.messenger.endpoints[self.link_index(from, to)].clone();
        let find_next_retry = |endpoint: &mut Endpoint| Some(endpoint.retry_schedule.as_mut()?.advance_to(now));
        match self.session_state(from, to) {
            SessionState::Open if endpoint.resumes_at.is_some_and(|at| at <= now) => LinkState::Passes,
            SessionState::Open => {
                let at = endpoint.resumes_at.or_else(|| find_next_retry(&mut endpoint));
                at.map_or(LinkState::Passes, |at| LinkState::Retries { at })
            }
            // The sender does not know that its peer has ended, so report it as retransmitting rather than
            // disconnected.
            SessionState::Broken if endpoint.is_half_open => {
                find_next_retry(&mut endpoint).map_or(LinkState::Passes, |at| LinkState::Retries { at })
            }
            SessionState::Broken => {
                LinkState::Broken { at: endpoint.connect_attempt.map(|attempt| attempt.due_at.max(now)) }
            }
        }
    }
}
