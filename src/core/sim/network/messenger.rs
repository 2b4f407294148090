//! Models the timing of Ceph's messenger sessions over TCP, based on measurements of real clusters.
//!
//! An *open* session delivers messages until a packet is lost. That direction then stalls while the kernel retransmits,
//! and the first successful retry delivers all queued messages in order. Cutting only the reverse direction causes a
//! stall too, because acknowledgments are lost.
//!
//! A *broken* session has no connection: it was reset, or a process died. An endpoint with messages to send keeps
//! reconnecting (see `connect`). Queued messages survive, unless they were addressed to a process that has ended.

use super::retries::{Tries, timeout};
use super::{End, LostAtOnce, Wire};
use crate::mon::{MonId, Span, Time};
use crate::sim::{Chance, How, Loss, Network, Purpose, Queue, Session};

/// The maximum number of consecutive random packet losses.
pub(super) const UNLUCKY_MAX: u32 = 10;

/// The state that both endpoints of a session share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Joint {
    #[default]
    Broken,
    Open,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Side {
    /// The incarnation of the peer process in this session, or 0 if there is no session.
    pub(super) knows: u32,
    /// The peer's sequence number for this connection. Attempts with a lower number are refused.
    pub(super) number: u32,
    /// The latest reconnect delay, or zero after a successful attempt.
    pub(super) backoff: Span,
    pub(super) call: Option<Call>,
    /// The retransmission schedule of the oldest unacknowledged packet.
    pub(super) tries: Option<Tries>,
    /// The time of the first successful retransmission, once known.
    pub(super) resumes: Option<Time>,
    /// If only acknowledgments are being lost, the time until which outgoing messages still arrive.
    deaf_until: Option<Time>,
    /// Whether the peer process ended without this endpoint being notified.
    pub(super) unaware: bool,
}

/// An endpoint's pending connection attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Call {
    pub(super) at: Time,
    pub(super) token: u32,
    /// The sequence number, once the handshake has started. `at` is then the time of the reply.
    pub(super) number: Option<u32>,
    /// Whether the attempt is due, but waiting for a paused process to resume.
    pub(super) hangs: bool,
}

/// The network's view of a monitor process.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Host {
    /// The number of times that the monitor has started.
    pub(super) process: u32,
    pub(super) up: bool,
    pub(super) paused: bool,
    /// The latest connection sequence number. Resets when the process restarts.
    pub(super) number: u32,
}

/// The state of all messenger sessions. Empty under other session models.
#[derive(Clone, Debug, Default)]
pub(super) struct Messenger {
    pub(super) hosts: Vec<Host>,
    /// The sender's endpoint of each link.
    pub(super) sides: Vec<Side>,
    pub(super) chances: Vec<Chance>,
    /// Indexed by the link from the lower `MonId` to the higher.
    pub(super) joints: Vec<Joint>,
}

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
    pub(super) fn new(monitors: usize, network: &Network, seed: u64) -> Self {
        if network.session != Session::Messenger {
            return Self::default();
        }
        Self {
            hosts: vec![Host::default(); monitors],
            sides: vec![Side::default(); monitors * monitors],
            chances: Chance::of_links(seed, Purpose::Session, monitors),
            joints: vec![Joint::Broken; monitors * monitors],
        }
    }
}

impl Side {
    pub(super) fn rest(&mut self) {
        *self = Self { knows: self.knows, number: self.number, backoff: self.backoff, ..Self::default() };
    }
}

impl Wire {
    /// Records that a monitor's process has started and accepts connections.
    pub fn started(&mut self, mon: MonId) {
        if self.session == Session::Messenger {
            let host = &mut self.messenger.hosts[mon.index()];
            *host = Host { process: host.process + 1, up: true, ..Host::default() };
        }
    }

    /// Records that a process was paused or resumed. A paused process keeps its connections, but cannot open new ones.
    pub fn paused(&mut self, now: Time, mon: MonId, paused: bool, queue: &mut Queue) {
        if self.session != Session::Messenger {
            return;
        }
        self.messenger.hosts[mon.index()].paused = paused;
        for peer in self.peers(mon) {
            self.catch_up(now, mon, peer);
            if !paused {
                self.go_on(now, mon, peer, queue);
            }
        }
    }

    pub(super) fn end_messenger(&mut self, now: Time, mon: MonId, end: End) {
        for peer in self.peers(mon) {
            self.catch_up(now, mon, peer);
            let (out, back) = (self.index(mon, peer), self.index(peer, mon));
            let told = end != End::Silent && self.links[out].cut_by.is_none();
            let was_open = self.joint(mon, peer) == Joint::Open;
            self.set_joint(mon, peer, Joint::Broken);
            let sides = &mut self.messenger.sides;
            sides[out] = Side::default();
            sides[back].resumes = None;
            sides[back].deaf_until = None;
            match (was_open, told) {
                (true, true) => sides[back].rest(),
                (true, false) => sides[back].unaware = true,
                (false, _) => {}
            }
            if end == End::Dropped {
                sides[back].rest();
                sides[back].knows = 0;
            }
        }
        if end != End::Dropped {
            self.messenger.hosts[mon.index()].up = false;
        }
    }

    fn peers(&self, mon: MonId) -> impl Iterator<Item = MonId> + use<> {
        (0..self.monitors).map(|i| MonId(i as u8)).filter(move |peer| *peer != mon)
    }

    pub(super) fn send_in_session(&mut self, now: Time, slot: u32, queue: &mut Queue) -> LostAtOnce {
        let flight = self.flights[slot as usize].as_ref()?;
        let (from, to) = (flight.message.from, flight.to);
        self.catch_up(now, from, to);
        let (here, back) = (self.index(from, to), self.index(to, from));
        if self.joint(from, to) != Joint::Open {
            self.call(now, from, to, queue);
            let (knows, host) = (self.messenger.sides[here].knows, self.messenger.hosts[to.index()]);
            // Messages in a session with an ended process are lost. Without a session, they are queued.
            if knows > 0 && !host.up {
                return Some((Loss::PeerDown, None));
            }
            if knows > 0 && knows != host.process {
                return Some((Loss::StaleSession, None));
            }
            self.links[here].held.push_back(slot);
            return None;
        }
        let (cut, deaf) = (self.is_cut(here), self.is_cut(back));
        if self.messenger.sides[here].tries.is_none() && (cut || deaf) {
            self.begin_retransmission(now, from, to, !cut);
        }
        let side = &self.messenger.sides[here];
        let passes = match (&side.tries, side.resumes) {
            (None, _) => Some(now),
            (Some(_), Some(at)) => Some(at),
            (Some(_), None) => side.deaf_until.filter(|until| now < *until && !cut).map(|_| now),
        };
        match passes {
            Some(at) => self.depart(at, slot, queue),
            None => self.links[here].held.push_back(slot),
        }
        None
    }

    /// Transmits a message at `at`, or later if random packet loss forces retransmissions.
    fn depart(&mut self, at: Time, slot: u32, queue: &mut Queue) {
        let Some(flight) = &self.flights[slot as usize] else {
            return;
        };
        let (from, to) = (flight.message.from, flight.to);
        let link = self.index(from, to);
        let loss = self.links[link].loss;
        let latency = self.latency_of(from, to);
        let chance = &mut self.messenger.chances[link];
        let mut at = at;
        if chance.hits(loss) {
            let mut tries = Tries::of_packet(at, timeout(latency, chance));
            for _ in 0..UNLUCKY_MAX {
                if !chance.hits(loss) {
                    break;
                }
                tries.fail();
            }
            at = tries.first_from(at);
        }
        self.fly(at, slot, queue);
    }

    /// Updates a session after its link is cut: a reset breaks it, and a silent drop stalls it.
    pub(super) fn cut_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.catch_up(now, from, to);
        if self.joint(from, to) != Joint::Open {
            return;
        }
        let link = self.index(from, to);
        if self.links[link].how == How::Reset {
            self.set_joint(from, to, Joint::Broken);
            for (a, b) in [(from, to), (to, from)] {
                self.hold(now, a, b, &|_| true);
                let link = self.index(a, b);
                self.messenger.sides[link].rest();
                if !self.links[link].held.is_empty() {
                    self.call(now, a, b, queue);
                }
            }
            return;
        }
        for (a, b, swallowed) in [(from, to, true), (to, from, false)] {
            let link = self.index(a, b);
            let first = self.first_under_way(now, a, b);
            self.hold(now, a, b, &|flight| swallowed || flight.left > now);
            self.messenger.sides[link].resumes = None;
            if let Some(first) = first
                && self.messenger.sides[link].tries.is_none()
            {
                self.begin_retransmission(first, a, b, !swallowed);
            }
        }
    }

    /// Updates a session after its link is healed, and returns the time at which delivery resumes.
    pub(super) fn heal_sessions(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) -> Time {
        self.catch_up(now, from, to);
        if self.joint(from, to) != Joint::Open {
            let next = [self.index(from, to), self.index(to, from)]
                .map(|link| self.messenger.sides[link].call.map(|call| call.at));
            return next.into_iter().flatten().min().unwrap_or(now);
        }
        let (here, back) = (self.index(from, to), self.index(to, from));
        if self.is_cut(here) || self.is_cut(back) {
            return now;
        }
        for link in [here, back] {
            let side = &mut self.messenger.sides[link];
            let tries = side.tries.as_mut();
            side.resumes = tries.map(|tries| tries.first_from(now));
        }
        for (link, other) in [(here, back), (back, here)] {
            let answered = self.messenger.sides[other].resumes;
            let side = &mut self.messenger.sides[link];
            // The peer's retransmission also acknowledges the data that it has received.
            if side.deaf_until.is_some()
                && let (Some(own), Some(answered)) = (side.resumes, answered)
            {
                side.resumes = Some(own.min(answered));
            }
        }
        let mut passes = now;
        for (a, b) in [(from, to), (to, from)] {
            if let Some(at) = self.messenger.sides[self.index(a, b)].resumes {
                passes = passes.max(at);
                self.depart_all(at, a, b, queue);
            }
        }
        passes
    }

    pub(super) fn depart_all(&mut self, at: Time, from: MonId, to: MonId, queue: &mut Queue) {
        for slot in std::mem::take(&mut self.link_mut(from, to).held) {
            self.depart(at, slot, queue);
        }
    }

    fn first_under_way(&self, now: Time, from: MonId, to: MonId) -> Option<Time> {
        let under_way = self.flights().filter(|flight| {
            let ends = (flight.message.from, flight.to) == (from, to);
            ends && flight.due.is_some_and(|due| due > now) && flight.left <= now
        });
        under_way.map(|flight| flight.left).min()
    }

    pub(super) fn begin_retransmission(&mut self, sent: Time, from: MonId, to: MonId, arrives: bool) {
        let link = self.index(from, to);
        let timeout = timeout(self.latency_of(from, to), &mut self.messenger.chances[link]);
        let side = &mut self.messenger.sides[link];
        side.tries = Some(Tries::of_packet(sent, timeout));
        side.deaf_until = arrives.then_some(sent + timeout);
    }

    pub(super) fn side(&mut self, from: MonId, to: MonId) -> &mut Side {
        let link = self.index(from, to);
        &mut self.messenger.sides[link]
    }

    pub(super) fn is_cut(&self, link: usize) -> bool {
        self.links[link].cut_by.is_some()
    }

    pub(super) fn joint(&self, a: MonId, b: MonId) -> Joint {
        self.messenger.joints[self.index(a.min(b), a.max(b))]
    }

    pub(super) fn set_joint(&mut self, a: MonId, b: MonId, joint: Joint) {
        let place = self.index(a.min(b), a.max(b));
        self.messenger.joints[place] = joint;
    }

    pub fn state_of(&self, now: Time, from: MonId, to: MonId) -> LinkState {
        if self.session != Session::Messenger {
            return LinkState::Passes;
        }
        let mut side = self.messenger.sides[self.index(from, to)].clone();
        let next = |side: &mut Side| Some(side.tries.as_mut()?.first_from(now));
        match self.joint(from, to) {
            Joint::Open if side.resumes.is_some_and(|at| at <= now) => LinkState::Passes,
            Joint::Open => {
                let at = side.resumes.or_else(|| next(&mut side));
                at.map_or(LinkState::Passes, |at| LinkState::Retries { at })
            }
            // A half-open endpoint is still retransmitting its last packet.
            Joint::Broken if side.unaware => next(&mut side).map_or(LinkState::Passes, |at| LinkState::Retries { at }),
            Joint::Broken => LinkState::Broken { at: side.call.map(|call| call.at.max(now)) },
        }
    }
}
