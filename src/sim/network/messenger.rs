//! Models the timing of Ceph's messenger sessions over TCP, based on measurements of real clusters.
//!
//! An *open* session delivers messages until a packet is lost. That direction then stalls while the kernel retransmits,
//! and the first successful retry delivers all queued messages in order. Cutting only the reverse direction causes a
//! stall too, because acknowledgments are lost. Total packet loss acts as a cut that drops packets.
//!
//! A *broken* session has no connection: it was reset, or a process died. An endpoint with messages to send keeps
//! reconnecting (see `connect`). Queued messages survive, unless they were addressed to a process that has ended.

use monscope_mon::{MonId, Span, Time};

use super::retries::{RetrySchedule, sample_retransmit_timeout};
use super::{ImmediateLoss, SessionEnd, Wire};
use crate::{How, Loss, Network, Purpose, Queue, RandomStream, Session, Share};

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
pub(crate) struct Host {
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
    pub(super) link_rngs: Vec<RandomStream>,
    /// The state of each session, by link index. Of a pair's two links, only the one from the lower `MonId` is used.
    session_states: Vec<SessionState>,
}

/// Whether a link is delivering messages, retransmitting or disconnected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    Open,
    /// Messages are queued behind a packet that is being retransmitted.
    Retransmitting {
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
            link_rngs: RandomStream::of_links(seed, Purpose::Session, monitor_count),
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

    /// Records that a connection to the given peer process has opened.
    pub(super) fn open(&mut self, peer_incarnation: u32, peer_seq: u32) {
        self.clear_pending();
        self.peer_incarnation = peer_incarnation;
        self.peer_seq = peer_seq;
    }

    /// Returns the state of the endpoint's link according to its retransmission schedule alone.
    fn retry_state(&self, now: Time) -> LinkState {
        match self.retry_schedule.clone() {
            Some(mut retries) => LinkState::Retransmitting { at: retries.advance_to(now) },
            None => LinkState::Open,
        }
    }
}

impl Wire {
    /// Records that a monitor's process has started and accepts connections.
    pub(crate) fn started(&mut self, mon: MonId) {
        if self.session == Session::Messenger {
            let host = &mut self.messenger.hosts[mon.index()];
            *host = Host { incarnation: host.incarnation + 1, is_up: true, ..Host::default() };
        }
    }

    /// Records that a process was paused or resumed. A paused process keeps its connections, but cannot open new ones.
    pub(crate) fn paused(&mut self, now: Time, mon: MonId, is_paused: bool, queue: &mut Queue) {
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

    pub(super) fn end_messenger_sessions(&mut self, now: Time, mon: MonId, disconnect_kind: SessionEnd) {
        for peer in self.peers(mon) {
            self.end_session(now, mon, peer, disconnect_kind);
        }
        if disconnect_kind != SessionEnd::Dropped {
            self.messenger.hosts[mon.index()].is_up = false;
        }
    }

    fn end_session(&mut self, now: Time, mon: MonId, peer: MonId, disconnect_kind: SessionEnd) {
        self.clear_finished_retries(now, mon, peer);
        let is_peer_notified = disconnect_kind != SessionEnd::Silent && !self.is_cut(self.link_index(mon, peer));
        let was_open = self.session_state(mon, peer) == SessionState::Open;

        self.set_session_state(mon, peer, SessionState::Broken);
        *self.endpoint_mut(mon, peer) = Endpoint::default();

        let peer_endpoint = self.endpoint_mut(peer, mon);
        peer_endpoint.resumes_at = None;
        peer_endpoint.stalls_at = None;
        match (was_open, is_peer_notified) {
            (true, true) => peer_endpoint.clear_pending(),
            (true, false) => peer_endpoint.is_half_open = true,
            (false, _) => {}
        }

        // The process keeps running, but both sides forget the session, so their next connection counts as the first.
        if disconnect_kind == SessionEnd::Dropped {
            peer_endpoint.clear_pending();
            peer_endpoint.peer_incarnation = 0;
        }
    }

    fn peers(&self, mon: MonId) -> impl Iterator<Item = MonId> + use<> {
        (0..self.monitor_count).map(|i| MonId(i as u8)).filter(move |peer| *peer != mon)
    }

    pub(super) fn send_in_session(&mut self, now: Time, slot: u32, queue: &mut Queue) -> ImmediateLoss {
        let flight = self.flights[slot as usize].as_ref()?;
        let (from, to) = (flight.message.from, flight.to);

        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            self.ensure_connecting(now, from, to, queue);
            return self.hold_until_connected(slot, from, to);
        }

        let is_cut = self.is_cut(self.link_index(from, to));
        let is_reverse_cut = self.is_cut(self.link_index(to, from));
        if (is_cut || is_reverse_cut) && self.endpoint(from, to).retry_schedule.is_none() {
            let is_only_ack_lost = !is_cut;
            self.begin_retransmission(now, from, to, is_only_ack_lost);
        }

        match self.next_departure(now, from, to) {
            Some(departs_at) => self.transmit_with_retries(departs_at, slot, queue),
            None => self.link_mut(from, to).held_slots.push_back(slot),
        }
        None
    }

    /// Holds a message until a connection opens, or drops it if its session belongs to a peer process that has ended.
    fn hold_until_connected(&mut self, slot: u32, from: MonId, to: MonId) -> ImmediateLoss {
        let peer_incarnation = self.endpoint(from, to).peer_incarnation;
        let peer_host = self.messenger.hosts[to.index()];
        let has_session = peer_incarnation > 0;
        if has_session && !peer_host.is_up {
            return Some((Loss::PeerDown, None));
        }
        if has_session && peer_incarnation != peer_host.incarnation {
            return Some((Loss::StaleSession, None));
        }

        self.link_mut(from, to).held_slots.push_back(slot);
        None
    }

    /// Returns the time at which a new message in an open session can depart, or `None` if it must be held.
    fn next_departure(&self, now: Time, from: MonId, to: MonId) -> Option<Time> {
        let endpoint = self.endpoint(from, to);
        if endpoint.retry_schedule.is_none() {
            return Some(now);
        }
        if let Some(resumes_at) = endpoint.resumes_at {
            return Some(resumes_at);
        }

        // If only acknowledgments are lost, messages keep arriving until the first retransmission timeout.
        let has_yet_to_stall = endpoint.stalls_at.is_some_and(|stalls_at| now < stalls_at);
        let is_delivering = has_yet_to_stall && !self.is_cut(self.link_index(from, to));
        is_delivering.then_some(now)
    }

    /// Updates a session after its link is cut. `How::Reset` closes the connection; `How::Drop` leaves it open but
    /// retransmitting.
    pub(super) fn cut_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            return;
        }

        if self.cut_mode(self.link_index(from, to)) == Some(How::Reset) {
            self.reset_session(now, from, to, queue);
        } else {
            self.stall_session(now, from, to);
        }
    }

    /// Closes a connection, and reconnects each endpoint that still has messages to deliver.
    fn reset_session(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.set_session_state(from, to, SessionState::Broken);
        for (sender, receiver) in [(from, to), (to, from)] {
            self.hold_matching_messages(now, sender, receiver, &|_| true);
            self.endpoint_mut(sender, receiver).clear_pending();
            if !self.link(sender, receiver).held_slots.is_empty() {
                self.ensure_connecting(now, sender, receiver, queue);
            }
        }
    }

    /// Holds the messages that a cut from `from` to `to` stops in either direction, and begins to retransmit.
    fn stall_session(&mut self, now: Time, from: MonId, to: MonId) {
        for (sender, receiver, is_cut) in [(from, to, true), (to, from, false)] {
            let first_departure = self.earliest_departure(now, sender, receiver);
            // The reverse direction only loses acknowledgments, so its messages that have departed still arrive.
            self.hold_matching_messages(now, sender, receiver, &|flight| is_cut || flight.departure > now);
            self.endpoint_mut(sender, receiver).resumes_at = None;

            // A message that was awaiting a retry has not departed, but needs a schedule too.
            let is_holding = !self.link(sender, receiver).held_slots.is_empty();
            let needs_schedule = first_departure.is_some() || is_holding;
            if needs_schedule && self.endpoint(sender, receiver).retry_schedule.is_none() {
                let is_only_ack_lost = !is_cut && !is_holding;
                self.begin_retransmission(first_departure.unwrap_or(now), sender, receiver, is_only_ack_lost);
            }
        }
    }

    /// Updates a session after its link is healed, and returns the time at which delivery resumes.
    pub(super) fn heal_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) -> Time {
        self.clear_finished_retries(now, from, to);
        if self.session_state(from, to) != SessionState::Open {
            // A broken session resumes with the next connection attempt from either side.
            let attempts = [self.endpoint(from, to).connect_attempt, self.endpoint(to, from).connect_attempt];
            return attempts.into_iter().flatten().map(|attempt| attempt.due_at).min().unwrap_or(now);
        }
        if self.is_cut(self.link_index(from, to)) || self.is_cut(self.link_index(to, from)) {
            // The session stays stalled until both directions work. Healing the last one resumes it.
            return now;
        }

        self.schedule_resumption(now, from, to);
        let mut resumes_at = now;
        for (sender, receiver) in [(from, to), (to, from)] {
            if let Some(departs_at) = self.endpoint(sender, receiver).resumes_at {
                resumes_at = resumes_at.max(departs_at);
                self.send_held_messages(departs_at, sender, receiver, queue);
            }
        }
        resumes_at
    }

    /// Sets the time at which each endpoint of a healed session resumes, if it is retransmitting.
    fn schedule_resumption(&mut self, now: Time, from: MonId, to: MonId) {
        let directions = [(from, to), (to, from)];
        for (sender, receiver) in directions {
            let endpoint = self.endpoint_mut(sender, receiver);
            endpoint.resumes_at = endpoint.retry_schedule.as_mut().map(|retries| retries.advance_to(now));
        }

        // If only acknowledgments were lost, resume as soon as either side retransmits, because the peer's packet
        // carries the missing acknowledgment.
        for (sender, receiver) in directions {
            let peer_resumes_at = self.endpoint(receiver, sender).resumes_at;
            let endpoint = self.endpoint_mut(sender, receiver);
            if endpoint.stalls_at.is_some()
                && let (Some(resumes_at), Some(peer_resumes_at)) = (endpoint.resumes_at, peer_resumes_at)
            {
                endpoint.resumes_at = Some(resumes_at.min(peer_resumes_at));
            }
        }
    }

    pub(super) fn send_held_messages(&mut self, departs_at: Time, from: MonId, to: MonId, queue: &mut Queue) {
        for slot in std::mem::take(&mut self.link_mut(from, to).held_slots) {
            self.transmit_with_retries(departs_at, slot, queue);
        }
    }

    /// Returns the departure time of the oldest message that is traveling on a link, if any.
    fn earliest_departure(&self, now: Time, from: MonId, to: MonId) -> Option<Time> {
        self.flights()
            .filter(|flight| flight.is_on_link(from, to) && flight.departure <= now && flight.is_due_after(now))
            .map(|flight| flight.departure)
            .min()
    }

    /// Starts the retry schedule of a packet that was sent at `sent_at` and will not be acknowledged.
    pub(super) fn begin_retransmission(&mut self, sent_at: Time, from: MonId, to: MonId, is_only_ack_lost: bool) {
        let link_index = self.link_index(from, to);
        let timeout = sample_retransmit_timeout(self.latency_of(from, to), &mut self.messenger.link_rngs[link_index]);
        let endpoint = &mut self.messenger.endpoints[link_index];
        endpoint.retry_schedule = Some(RetrySchedule::new(sent_at, timeout));
        endpoint.stalls_at = is_only_ack_lost.then_some(sent_at + timeout);
    }

    pub(super) fn endpoint(&self, from: MonId, to: MonId) -> &Endpoint {
        &self.messenger.endpoints[self.link_index(from, to)]
    }

    pub(super) fn endpoint_mut(&mut self, from: MonId, to: MonId) -> &mut Endpoint {
        let link_index = self.link_index(from, to);
        &mut self.messenger.endpoints[link_index]
    }

    fn is_cut(&self, link_index: usize) -> bool {
        self.cut_mode(link_index).is_some()
    }

    /// Returns how a link fails, if it delivers nothing.
    pub(super) fn cut_mode(&self, link_index: usize) -> Option<How> {
        let link = &self.links[link_index];
        if link.cut_by.is_some() {
            Some(link.how)
        } else if link.loss == Share::ALL {
            Some(How::Drop)
        } else {
            None
        }
    }

    pub(super) fn session_state(&self, a: MonId, b: MonId) -> SessionState {
        self.messenger.session_states[self.link_index(a.min(b), a.max(b))]
    }

    pub(super) fn set_session_state(&mut self, a: MonId, b: MonId, state: SessionState) {
        let index = self.link_index(a.min(b), a.max(b));
        self.messenger.session_states[index] = state;
    }

    /// Returns the state of a link's session. Without messenger sessions, a link always passes, even if it is cut.
    pub fn state_of(&self, now: Time, from: MonId, to: MonId) -> LinkState {
        if self.session != Session::Messenger {
            return LinkState::Open;
        }

        let endpoint = self.endpoint(from, to);
        match self.session_state(from, to) {
            SessionState::Open => match endpoint.resumes_at {
                Some(at) if at <= now => LinkState::Open,
                Some(at) => LinkState::Retransmitting { at },
                None => endpoint.retry_state(now),
            },
            // The sender does not know that its peer has ended, so report it as retransmitting rather than
            // disconnected.
            SessionState::Broken if endpoint.is_half_open => endpoint.retry_state(now),
            SessionState::Broken => {
                LinkState::Broken { at: endpoint.connect_attempt.map(|attempt| attempt.due_at.max(now)) }
            }
        }
    }
}
