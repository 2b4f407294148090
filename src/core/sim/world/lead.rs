//! Who leads, whether maps can be updated, and for how long not.
//!
//! Maps can be updated while a leader has its whole quorum running, reachable both ways and following it, whether
//! or not anybody has noticed that this is over.

use super::start::FSID;
use crate::mon::{Kind, MonId, Monitor, Span, State, Time};
use crate::sim::World;

/// What it took to form the first quorum with a committed monmap.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Startup {
    pub end: Time,
    pub victories: u32,
    pub unwritable: Span,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Outages {
    pub(super) since: Option<Time>,
    longest: Span,
    /// The longest since the last [`Self::restart_count`], the running one left out.
    longest_recent: Span,
    /// All of them together, the running one left out.
    before: Span,
}

/// One begins at 0 s.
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
    /// A monitor's state or epoch has changed.
    pub(super) fn find_leader(&mut self) {
        self.leader = self.monitors.iter().find(|m| self.leads(m)).map(|m| m.id);
        self.leaderless.note(self.leader.is_none(), self.now);
        self.find_serving();
    }

    pub(in crate::sim) fn find_serving(&mut self) {
        let serves = |m: &&Monitor| self.leads(m) && self.has_quorum_in_reach(m);
        self.serving = self.monitors.iter().find(serves).map(|m| m.id);
        self.unwritable.note(self.serving.is_none(), self.now);
        // A new cluster commits its first monmap, and then holds another election.
        if self.startup.is_none() && self.serving.is_some_and(|leader| self.monitor(leader).monmap.epoch > 0) {
            self.startup = Some(Startup { end: self.now, victories: self.victories, unwritable: self.unwritable() });
            self.unwritable.restart_count();
        }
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
