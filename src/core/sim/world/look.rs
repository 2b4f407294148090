//! What can be seen of the world without touching it.

use std::sync::Arc;

use super::start::FSID;
use super::{Arming, Process, Startup, Watched};
use crate::mon::{Addr, Branch, MonId, MonMap, Monitor, Rank, Span, Time, Timer};
use crate::sim::network::{Flight, Wire};
use crate::sim::{EventId, Property, World};

impl World {
    pub const fn now(&self) -> Time {
        self.now
    }

    /// When the next entry of the queue falls due; `None`: nothing will ever happen by itself.
    pub fn next_at(&self) -> Option<Time> {
        self.queue.peek().map(|(at, _)| at)
    }

    /// The monitors, by identity.
    pub fn monitors(&self) -> &[Monitor] {
        &self.monitors
    }

    /// Whose address that is; `None`: nobody's.
    pub fn owner(&self, addr: Addr) -> Option<MonId> {
        let usual = self.owners.get(addr.0 as usize).copied().filter(|id| self.monitor(*id).addr == addr);
        // Somebody may listen elsewhere than everybody thinks.
        usual.or_else(|| self.monitors.iter().find(|m| m.addr == addr).map(|m| m.id))
    }

    pub fn by_addr(&self) -> impl Iterator<Item = MonId> + '_ {
        self.owners.iter().copied()
    }

    /// The newest monmap of this cluster that anybody uses, down or not; who has not joined comes after those who have.
    pub fn newest_map(&self) -> Option<&Arc<MonMap>> {
        let key = |m: &&Monitor| (m.monmap.fsid == FSID, m.has_ever_joined, m.monmap.epoch);
        self.monitors.iter().max_by_key(key).map(|m| &m.monmap)
    }

    /// The starting rank of a monitor, which names it for good; those without a seat are numbered on.
    pub fn starting_rank(&self, mon: MonId) -> Rank {
        self.starting_ranks[mon.index()]
    }

    /// The rank of a monitor in the newest map; `None`: it has no seat there.
    pub fn seat_of(&self, mon: MonId) -> Option<Rank> {
        self.newest_map()?.rank_of_addr(self.monitor(mon).addr)
    }

    pub fn monitor(&self, mon: MonId) -> &Monitor {
        &self.monitors[mon.index()]
    }

    pub fn process(&self, mon: MonId) -> &Process {
        &self.processes[mon.index()]
    }

    /// Links and messages on their way.
    pub const fn wire(&self) -> &Wire {
        &self.wire
    }

    /// About how many bytes a clone takes.
    pub const fn weight(&self) -> usize {
        self.wire.weight() + self.monitors.len() * (size_of::<Monitor>() + size_of::<Process>())
    }

    /// The groups of the partition in force: every link between them is still cut.
    pub fn partition(&self) -> &[Vec<MonId>] {
        let cut = |a: MonId, b: MonId| self.wire.link(a, b).cut_by.is_some();
        let holds = self.groups.iter().enumerate().all(|(i, group)| {
            let others = || self.groups.iter().enumerate().filter(|(j, _)| *j != i).flat_map(|(_, other)| other);
            group.iter().all(|a| others().all(|b| cut(*a, *b)))
        });
        if holds { &self.groups } else { &[] }
    }

    /// The monitor in state leader whose whole quorum follows it in its epoch.
    pub const fn leader(&self) -> Option<MonId> {
        self.leader
    }

    pub const fn leaderless_since(&self) -> Option<Time> {
        self.leaderless.since
    }

    /// The longest time without a leader, up to an instant between the latest event and the next one.
    pub fn longest_outage_by(&self, at: Time) -> Span {
        self.leaderless.longest(at)
    }

    /// The leader under which maps can be updated: its whole quorum runs, hears it, is heard and follows it.
    pub const fn serving(&self) -> Option<MonId> {
        self.serving
    }

    pub const fn unwritable_since(&self) -> Option<Time> {
        self.unwritable.since
    }

    /// The longest time in which no map could be updated, up to an instant between the latest event and the next one.
    pub fn longest_unwritable_by(&self, at: Time) -> Span {
        self.unwritable.longest(at)
    }

    /// All time so far in which no map could be updated.
    pub fn unwritable(&self) -> Span {
        self.unwritable.all(self.now)
    }

    /// `None` until the first quorum has formed.
    pub(crate) const fn startup(&self) -> Option<Startup> {
        self.startup
    }

    /// The longest time with map updates blocked after the startup or, until that is over, during it.
    pub(crate) fn longest_unwritable_after_startup(&self) -> Span {
        self.unwritable.longest_recent(self.now)
    }

    /// Whether the monitor's daemon is up and not paused.
    pub(crate) fn is_running(&self, mon: MonId) -> bool {
        let process = self.process(mon);
        process.up && process.paused_by.is_none()
    }

    /// The monitors in a monmap, with their ranks.
    pub(crate) fn members<'a>(&'a self, map: &'a MonMap) -> impl Iterator<Item = (Rank, MonId)> + 'a {
        let ranked = map.members.iter().enumerate();
        ranked.filter_map(|(rank, member)| Some((Rank(rank as u8), self.owner(member.addr)?)))
    }

    /// The place of the last action in the run's list, a boot left out, and for how long no map could be updated
    /// since then.
    pub fn last_deed(&self) -> Option<(u32, Span)> {
        self.last_deed.map(|(index, before)| (index, self.unwritable() - before))
    }

    pub const fn victories(&self) -> u32 {
        self.victories
    }

    /// The properties that were broken, and the events that broke them.
    pub fn violations(&self) -> &[(EventId, Property)] {
        &self.violations
    }

    /// Does everybody in this monitor's map hear everybody else in time, and answer? A message on its way for half an
    /// election timer does not: the answer may be as slow.
    pub(in crate::sim) fn is_calm(&self, mon: MonId) -> bool {
        let map = &self.monitor(mon).monmap;
        let ids = || map.members.iter().filter_map(|member| self.owner(member.addr));
        let here = |id: MonId| {
            let process = self.process(id);
            process.up && process.paused_by.is_none() && self.monitor(id).elector.participating()
        };
        let cut = |from, to| self.wire.link(from, to).cut_by.is_some();
        ids().all(here)
            && !ids().any(|from| ids().any(|to| cut(from, to)))
            && !self.wire.flights().any(|flight| self.is_late(flight))
    }

    /// Has this message been on its way for half an election timer?
    pub(super) fn is_late(&self, flight: &Flight) -> bool {
        self.now.since(flight.sent).0 * 2 >= self.monitor(flight.to).options.mon_election_timeout.0
    }

    pub fn has_taken(&self, branch: Branch, mon: Option<MonId>) -> bool {
        let (word, bit) = (branch as usize / 64, branch as usize % 64);
        let took = |process: &Process| process.taken[word] >> bit & 1 == 1;
        mon.map_or_else(|| self.processes.iter().any(took), |mon| self.processes.get(mon.index()).is_some_and(took))
    }

    /// The rolling hash of every event so far: two runs with equal hashes are the same run.
    pub const fn hash(&self) -> u64 {
        self.hash
    }

    /// The id of the latest event; 0: none yet.
    pub const fn last_event(&self) -> u32 {
        self.last_event
    }

    /// Asks to look closely at an event when it comes; used on a clone that replays up to it.
    pub fn watch(&mut self, event: EventId) {
        self.watch = Some(event);
    }

    /// What was seen of the event asked for.
    pub fn watched(self) -> Option<Watched> {
        self.watched.map(|watched| *watched)
    }

    pub(in crate::sim) fn arming(&self, mon: MonId, timer: Timer) -> Option<Arming> {
        self.processes[mon.index()].timers[timer as usize]
    }

    /// What explains that `mon` heard nothing of `peer` since an instant: a death, a pause or a cut, even one that has
    /// ended since; or that it left the quorum, or went back to probing itself.
    pub(in crate::sim) fn silence_of(&self, mon: MonId, peer: MonId, since: (EventId, Time)) -> Option<EventId> {
        let process = self.process(peer);
        let lately = |past: Option<(EventId, Time)>| past.filter(|(_, end)| *end > since.1).map(|(by, _)| by);
        let dead = process.ended_by.filter(|_| !process.up || process.since > since.1);
        let paused = || process.paused_by.or(lately(process.last_pause));
        let cut = |from, to| {
            let link = self.wire.link(from, to);
            link.cut_by.or(lately(link.last_cut))
        };
        let gave_up = || process.gave_up_by.filter(|by| *by > since.0);
        dead.or_else(paused)
            .or_else(|| cut(peer, mon))
            .or_else(|| cut(mon, peer))
            .or(process.exited_by)
            .or_else(gave_up)
    }
}
