//! Tracks the current leader, the startup period and outages.
//!
//! Maps can be updated while every member of a leader's quorum is running, reachable in both directions, and following
//! it. An outage starts as soon as that stops being true, even before a monitor detects it.

use super::start::FSID;
use crate::mon::{Kind, MonId, Monitor, RankSet, Span, State, Time};
use crate::sim::World;

/// A late message from an election can undo its quorum within this time, plus a round trip.
const ELECTION_RACE: Span = Span::from_secs(1);

/// If the same quorum is elected again more often than this, that is an election storm and not startup.
const MAX_STARTUP_REPEATS: u8 = 3;

/// Statistics up to the first quorum with a committed monmap. The elections that directly follow are included if no
/// action precedes them, and they only add monitors that missed the first one, or restore a quorum that a race undid.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Startup {
    pub end: Time,
    pub victories: u32,
    pub unwritable: Span,
    quorum: RankSet,
    /// Whether that quorum ended so soon that a race explains it.
    was_brief: bool,
    repeats: u8,
    /// Whether later elections can no longer be part of the startup.
    is_final: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Outages {
    pub(super) since: Option<Time>,
    longest: Span,
    /// The longest finished outage since the last [`Self::reset_recent`].
    longest_recent: Span,
    /// The total duration of finished outages.
    before: Span,
}

/// A run starts in an outage.
impl Default for Outages {
    fn default() -> Self {
        Self { since: Some(Time::ZERO), longest: Span::ZERO, longest_recent: Span::ZERO, before: Span::ZERO }
    }
}

impl Outages {
    fn note(&mut self, missing: bool, now: Time) {
        if !missing {
            (self.longest, self.before) = (self.longest(now), self.all(now));
            self.longest_recent = self.longest_recent(now);
            self.since = None;
        } else if self.since.is_none() {
            self.since = Some(now);
        }
    }

    fn running(&self, at: Time) -> Span {
        self.since.map_or(Span::ZERO, |since| at.since(since))
    }

    pub(super) fn longest(&self, at: Time) -> Span {
        self.longest.max(self.running(at))
    }

    pub(super) fn longest_recent(&self, at: Time) -> Span {
        self.longest_recent.max(self.running(at))
    }

    const fn restart_count(&mut self) {
        self.longest_recent = Span::ZERO;
    }

    pub(crate) fn all(&self, at: Time) -> Span {
        self.before + self.running(at)
    }
}

impl World {
    /// Recomputes the leader after a monitor's state or epoch changes.
    pub(super) fn find_leader(&mut self) {
        self.leader = self.monitors.iter().find(|m| self.leads(m)).map(|m| m.id);
        self.leaderless.note(self.leader.is_none(), self.now);
        self.find_serving();
    }

    pub(in crate::sim) fn find_serving(&mut self) {
        let serves = |m: &&Monitor| self.leads(m) && self.has_quorum_in_reach(m);
        let was_serving = self.serving.is_some();
        self.serving = self.monitors.iter().find(serves).map(|m| m.id);
        self.unwritable.note(self.serving.is_none(), self.now);
        if self.startup.is_none_or(|startup| !startup.is_final && was_serving != self.serving.is_some()) {
            self.track_startup();
        }
    }

    fn track_startup(&mut self) {
        // A new cluster commits its first monmap, and then holds another election.
        let Some(leader) = self.serving.map(|leader| self.monitor(leader)).filter(|it| it.monmap.epoch > 0) else {
            let race = ELECTION_RACE + self.wire.latency.1.times_milli(2_000);
            if let Some(startup) = &mut self.startup {
                startup.was_brief = self.now.since(startup.end) < race;
            }
            return;
        };
        let (quorum, previous) = (leader.quorum, self.startup.unwrap_or_default());
        let is_repeat = quorum == previous.quorum && previous.was_brief && previous.repeats < MAX_STARTUP_REPEATS;
        if quorum.len() <= previous.quorum.len() && !is_repeat {
            return self.finish_startup();
        }
        self.startup = Some(Startup {
            end: self.now,
            victories: self.victories,
            unwritable: self.unwritable(),
            quorum,
            repeats: previous.repeats + u8::from(is_repeat),
            ..Startup::default()
        });
        self.unwritable.restart_count();
    }

    /// Ends the startup period, provided that a quorum has formed.
    pub(in crate::sim) const fn finish_startup(&mut self) {
        if let Some(startup) = &mut self.startup {
            startup.is_final = true;
        }
    }

    /// Whether the election in progress may still be part of the startup.
    pub(crate) fn is_starting(&self) -> bool {
        self.startup.is_none_or(|startup| !startup.is_final && self.serving.is_none())
    }

    fn followers<'a>(&'a self, leader: &'a Monitor) -> impl Iterator<Item = Option<&'a Monitor>> {
        let others = leader.quorum.iter().filter(|rank| Some(*rank) != leader.rank);
        others.map(|rank| Some(self.monitor(self.owner(leader.monmap.addr(rank)?)?)))
    }

    fn leads(&self, leader: &Monitor) -> bool {
        let follows = |peon: &Monitor| {
            peon.state == State::Peon && peon.leader == leader.rank && peon.elector.epoch() == leader.elector.epoch()
        };
        leader.state == State::Leader
            && self.followers(leader).all(|peon| peon.is_some_and(follows))
            && leader.quorum.len() >= self.most
            && leader.monmap.fsid == FSID
    }

    fn has_quorum_in_reach(&self, leader: &Monitor) -> bool {
        let runs = |mon: MonId| self.process(mon).paused_by.is_none();
        let open = |from, to, kind| {
            let link = self.wire.link(from, to);
            link.cut_by.is_none() && !link.loses(kind)
        };
        let in_reach = |peon: &Monitor| {
            runs(peon.id) && open(leader.id, peon.id, Kind::Begin) && open(peon.id, leader.id, Kind::Accept)
        };
        runs(leader.id) && self.followers(leader).flatten().all(in_reach)
    }
}
