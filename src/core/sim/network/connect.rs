//! Connection setup between messengers, including the rules that slow down reconnection after a restart.
//!
//! Each process has a sequence number that starts at 1 and increases with every attempt that it makes or accepts. Each
//! endpoint remembers the peer's number from their last connection, and rejects lower ones as stale. A restarted
//! process is therefore refused until its retries have raised its number far enough.
//!
//! If two processes with no earlier session connect to each other at once, the lower address wins and the other waits.
//!
//! An endpoint's backoff doubles after each failure, and resets only when its own attempt is accepted.

use super::Wire;
use super::messenger::{Call, Joint, UNLUCKY_MAX};
use super::retries::{LONGEST_WAIT, next_wait, own_latency, timeout};
use crate::mon::{MonId, Span, Time};
use crate::sim::{Due, How, Queue};

/// The number of round trips needed to establish a connection.
const HANDSHAKE_TURNS: u32 = 4;

/// The kernel's initial timeout for a TCP connection request.
const CONNECT_TIMEOUT: Span = Span::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Lost,
    /// The peer is down, the network resets the connection, or the sequence number is stale.
    Refused,
    /// The peer is connecting at the same time, and wins the race.
    Wait,
    Taken,
}

impl Wire {
    /// Schedules a connection attempt, unless one is already pending.
    pub(super) fn call(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let side = self.side(from, to);
        if side.call.is_some() {
            return;
        }
        if side.unaware && side.tries.is_none() {
            self.begin_retransmission(now, from, to, false);
        }
        let side = self.side(from, to);
        let at = match &mut side.tries {
            Some(tries) if side.unaware => tries.first_from(now),
            _ => now,
        };
        self.call_at(at, from, to, None, queue);
    }

    fn call_at(&mut self, at: Time, from: MonId, to: MonId, number: Option<u32>, queue: &mut Queue) {
        let token = self.next_token;
        self.next_token = token.wrapping_add(1);
        self.side(from, to).call = Some(Call { at, token, number, hangs: false });
        queue.push(at, Due::Call { from, to, token });
    }

    pub fn is_called(&self, from: MonId, to: MonId, token: u32) -> bool {
        let call = self.messenger.sides[self.index(from, to)].call;
        call.is_some_and(|call| call.token == token && !call.hangs)
    }

    /// Starts a scheduled connection attempt, or handles the reply to its handshake.
    pub fn connect(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        self.catch_up(now, from, to);
        let link = self.index(from, to);
        let Some(call) = &mut self.messenger.sides[link].call else {
            return;
        };
        let hosts = [from, to].map(|mon| self.messenger.hosts[mon.index()]);
        if hosts.iter().any(|host| host.up && host.paused) {
            call.hangs = true;
            return;
        }
        let number = call.number;
        match self.answer(from, to, number) {
            _ if self.joint(from, to) == Joint::Open => self.messenger.sides[link].call = None,
            Answer::Taken => match number {
                Some(number) => self.open(now, from, to, number, queue),
                None => {
                    let caller = &mut self.messenger.hosts[from.index()];
                    caller.number += 1;
                    let number = Some(caller.number);
                    // A half-open endpoint now learns that the old peer process has ended.
                    let side = &mut self.messenger.sides[link];
                    side.unaware = false;
                    side.tries = None;
                    let answered = now + self.handshake(from, to);
                    self.call_at(answered, from, to, number, queue);
                }
            },
            Answer::Lost => self.call_later(now, from, to, queue),
            Answer::Wait => {
                self.messenger.sides[link].backoff = LONGEST_WAIT;
                self.call_at(now + LONGEST_WAIT, from, to, None, queue);
            }
            Answer::Refused => {
                self.messenger.hosts[from.index()].number += 1;
                self.call_later(now, from, to, queue);
            }
        }
    }

    /// Returns the outcome of a connection attempt, or of its first packet if `seq` is `None`.
    fn answer(&self, from: MonId, to: MonId, number: Option<u32>) -> Answer {
        let (link, back) = (self.index(from, to), self.index(to, from));
        let cuts = [link, back].map(|link| self.is_cut(link).then_some(self.links[link].how));
        if cuts.contains(&Some(How::Drop)) {
            return Answer::Lost;
        }
        let [caller, host] = [from, to].map(|mon| self.messenger.hosts[mon.index()]);
        if cuts.contains(&Some(How::Reset)) || !host.up {
            return Answer::Refused;
        }
        let (side, other) = (&self.messenger.sides[link], &self.messenger.sides[back]);
        let resumed = (side.knows, other.knows) == (host.process, caller.process);
        match number {
            Some(number) if !resumed && other.knows > 0 && number < other.number => Answer::Refused,
            Some(_) if other.knows == 0 && other.call.is_some() && to < from => Answer::Wait,
            _ => Answer::Taken,
        }
    }

    fn call_later(&mut self, now: Time, from: MonId, to: MonId, queue: &mut Queue) {
        let side = self.side(from, to);
        let at = match &mut side.tries {
            Some(tries) if side.unaware => tries.fail(),
            _ => {
                side.backoff = next_wait(side.backoff);
                now + side.backoff
            }
        };
        self.call_at(at, from, to, None, queue);
    }

    /// Opens the connection after an accepted attempt, and sends the queued messages.
    fn open(&mut self, now: Time, from: MonId, to: MonId, number: u32, queue: &mut Queue) {
        let taker = &mut self.messenger.hosts[to.index()];
        taker.number += 1;
        let (accepted, process) = (taker.number, taker.process);
        let caller = self.messenger.hosts[from.index()].process;
        for (a, b, process, number) in [(from, to, process, accepted), (to, from, caller, number)] {
            let side = self.side(a, b);
            side.rest();
            side.knows = process;
            side.number = number;
            if a == from {
                side.backoff = Span::ZERO;
            }
        }
        self.set_joint(from, to, Joint::Open);
        for (a, b) in [(from, to), (to, from)] {
            self.depart_all(now, a, b, queue);
        }
    }

    /// Reschedules the connection attempts between two monitors that a pause had blocked.
    pub(super) fn go_on(&mut self, now: Time, a: MonId, b: MonId, queue: &mut Queue) {
        for (from, to) in [(a, b), (b, a)] {
            let call = self.messenger.sides[self.index(from, to)].call;
            if let Some(call) = call.filter(|call| call.hangs) {
                self.call_at(now, from, to, call.number, queue);
            }
        }
    }

    /// Clears the retransmission state of an open session's endpoints once their successful retry has passed.
    pub(super) fn catch_up(&mut self, now: Time, a: MonId, b: MonId) {
        if self.joint(a, b) == Joint::Broken {
            return;
        }
        for link in [self.index(a, b), self.index(b, a)] {
            let side = &mut self.messenger.sides[link];
            if side.resumes.is_some_and(|at| at <= now) {
                side.rest();
            }
        }
    }

    fn handshake(&mut self, from: MonId, to: MonId) -> Span {
        let links = [self.index(from, to), self.index(to, from)];
        let latencies = [self.latency_of(from, to), self.latency_of(to, from)];
        let losses = links.map(|link| self.links[link].loss);
        let chance = &mut self.messenger.chances[links[0]];
        let mut whole = Span::ZERO;
        for turn in 0..HANDSHAKE_TURNS {
            let mut wait = if turn == 0 { CONNECT_TIMEOUT } else { timeout(latencies[0], chance) };
            for _ in 0..UNLUCKY_MAX {
                if losses.iter().filter(|loss| chance.hits(**loss)).count() == 0 {
                    break;
                }
                whole = whole + wait;
                wait = Span(wait.0 * 2);
            }
            for latency in latencies {
                let (shortest, longest) = own_latency(latency);
                whole = whole + chance.span(shortest, longest);
            }
        }
        whole
    }
}
