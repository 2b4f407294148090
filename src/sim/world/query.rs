//! Accessors and queries on a [`World`].

use std::sync::Arc;

use monscope_mon::decision::VALUES_MAX;
use monscope_mon::{Addr, Branch, ElectionRule, MonId, MonMap, Monitor, Rank, RankSet, RulesOff, Span, Time, Timer};

use super::start::CLUSTER_FSID;
use super::{ArmedTimer, EventDetail, Process, StartupStats};
use crate::limits::{FLIGHTS_MAX, Limit, MAX_EVENTS};
use crate::network::{Flight, Wire};
use crate::{EventId, MonSet, Property, Task, World};

impl World {
    pub const fn now(&self) -> Time {
        self.now
    }

    /// Returns the time of the next queue entry, or `None` if the queue is empty.
    pub fn next_at(&self) -> Option<Time> {
        self.queue.peek().map(|(at, _)| at)
    }

    /// Returns the monitors, indexed by [`MonId`].
    pub fn monitors(&self) -> &[Monitor] {
        &self.monitors
    }

    /// Returns the monitor that listens on `addr`, if any.
    pub fn owner(&self, addr: Addr) -> Option<MonId> {
        if let Some(&default_owner) = self.mons_by_addr.get(addr.0 as usize)
            && self.monitor(default_owner).addr == addr
        {
            return Some(default_owner);
        }

        // Fall back to a search, because `public_addr` can make a monitor listen on another address than its default.
        self.monitors.iter().find(|monitor| monitor.addr == addr).map(|monitor| monitor.id)
    }

    pub fn by_addr(&self) -> impl Iterator<Item = MonId> + '_ {
        self.mons_by_addr.iter().copied()
    }

    /// Returns the newest monmap that any monitor has, even one that is down. Prefers monitors that belong to this
    /// cluster and have joined a quorum.
    pub fn newest_map(&self) -> Option<&Arc<MonMap>> {
        let recency_key =
            |monitor: &&Monitor| (monitor.monmap.fsid == CLUSTER_FSID, monitor.has_ever_joined, monitor.monmap.epoch);
        self.monitors.iter().max_by_key(recency_key).map(|monitor| &monitor.monmap)
    }

    /// Returns a monitor's starting rank, which never changes. Non-members are numbered after the members.
    pub fn starting_rank(&self, mon: MonId) -> Rank {
        self.starting_ranks[mon.index()]
    }

    /// Returns a monitor's rank in the newest monmap, or `None` if it is not a member.
    pub fn monmap_rank(&self, mon: MonId) -> Option<Rank> {
        self.newest_map()?.rank_of_addr(self.monitor(mon).addr)
    }

    pub fn monitor(&self, mon: MonId) -> &Monitor {
        &self.monitors[mon.index()]
    }

    pub fn process(&self, mon: MonId) -> &Process {
        &self.processes[mon.index()]
    }

    /// Returns the links and the messages in flight.
    pub const fn wire(&self) -> &Wire {
        &self.wire
    }

    /// Returns the approximate size of the monitors and the network, in bytes.
    const fn weight(&self) -> usize {
        self.wire.weight() + self.monitors.len() * (size_of::<Monitor>() + size_of::<Process>())
    }

    /// Returns the approximate size of a clone, in bytes.
    pub fn total_weight(&self) -> usize {
        self.weight() + self.queue.weight()
    }

    /// Returns the number of queue entries, including canceled ones.
    pub fn queue_len(&self) -> usize {
        self.queue.len()
    }

    /// Returns the limit at which the run must stop, if it has reached one.
    pub fn reached_limit(&self) -> Option<Limit> {
        if self.wire.in_flight() >= FLIGHTS_MAX {
            Some(Limit::MessagesInFlight)
        } else if self.event_rate.is_at_limit() {
            Some(Limit::EventsPerSecond)
        } else if self.last_event_id >= MAX_EVENTS {
            Some(Limit::Events)
        } else {
            None
        }
    }

    /// Returns the groups of the latest partition, or an empty slice if any link between them was healed.
    pub fn partition(&self) -> &[Vec<MonId>] {
        for (i, senders) in self.partition_groups.iter().enumerate() {
            for (j, receivers) in self.partition_groups.iter().enumerate() {
                if i != j && !self.are_all_links_cut(senders, receivers) {
                    return &[];
                }
            }
        }
        &self.partition_groups
    }

    fn are_all_links_cut(&self, senders: &[MonId], receivers: &[MonId]) -> bool {
        senders.iter().all(|from| receivers.iter().all(|to| self.wire.link(*from, *to).cut_by.is_some()))
    }

    /// Returns the current leader, provided that every peon in its quorum follows it in the same epoch.
    pub const fn leader(&self) -> Option<MonId> {
        self.leader
    }

    pub fn rules_off(&self) -> RulesOff {
        self.monitors.first().map_or(RulesOff::NONE, |monitor| monitor.rules_off)
    }

    /// Returns the version and event of the latest commit that gave a committed version another value.
    pub const fn overwritten_commit(&self) -> Option<(u64, EventId)> {
        self.checker.conflicting_commit()
    }

    /// Returns [`Self::overwritten_commit`], but only if the majority rule is off. While that rule is on, such a commit
    /// is due to a wiped store instead.
    pub fn conflicting_commit(&self) -> Option<(u64, EventId)> {
        if self.rules_off().contains(ElectionRule::Majority) { self.overwritten_commit() } else { None }
    }

    pub const fn leaderless_since(&self) -> Option<Time> {
        self.leaderless_outages.ongoing_since
    }

    /// Returns the longest time without a leader as of `at`, which must be between the latest event and the next.
    pub fn longest_outage_by(&self, at: Time) -> Span {
        self.leaderless_outages.longest(at)
    }

    /// Returns the leader if it can update maps: its whole quorum is running, reachable and following it.
    pub const fn serving(&self) -> Option<MonId> {
        self.serving_leader
    }

    /// Returns the time since which map updates have been blocked, or `None` if they are not.
    pub const fn unwritable_since(&self) -> Option<Time> {
        self.map_update_outages.ongoing_since
    }

    /// Returns the longest time with map updates blocked as of `at`, which must be between the latest event and the
    /// next.
    pub fn longest_unwritable_by(&self, at: Time) -> Span {
        self.map_update_outages.longest(at)
    }

    /// Returns the total time with map updates blocked.
    pub fn unwritable(&self) -> Span {
        self.map_update_outages.total(self.now)
    }

    /// Returns the startup statistics, or `None` until the first quorum has formed.
    pub const fn startup(&self) -> Option<StartupStats> {
        self.startup
    }

    /// Returns the longest time with map updates blocked since startup ended, or since time zero if no quorum has
    /// formed yet.
    pub fn longest_blocked_time_after_startup(&self) -> Span {
        self.map_update_outages.longest_recent(self.now)
    }

    /// Whether the monitor's daemon is up and not paused.
    pub fn is_running(&self, mon: MonId) -> bool {
        let process = self.process(mon);
        process.up && process.paused_by.is_none()
    }

    /// The monitors in a monmap, with their ranks.
    pub fn members<'a>(&'a self, map: &'a MonMap) -> impl Iterator<Item = (Rank, MonId)> + 'a {
        let ranked_members = map.members.iter().enumerate();
        ranked_members.filter_map(|(rank, member)| Some((Rank(rank as u8), self.owner(member.addr)?)))
    }

    /// Returns the script index of the last action other than a boot, and the time with map updates blocked since then.
    pub fn last_action(&self) -> Option<(u32, Span)> {
        self.last_action.map(|(index, blocked_time_before)| (index, self.unwritable() - blocked_time_before))
    }

    pub const fn victories(&self) -> u32 {
        self.victory_count
    }

    /// Returns the violated properties, with the events that record the violations.
    pub fn violations(&self) -> &[(EventId, Property)] {
        &self.violations
    }

    /// Returns whether all members of this monitor's monmap are running, participating and connected, and no message is
    /// late.
    pub(crate) fn is_fault_free(&self, mon: MonId) -> bool {
        let map = &self.monitor(mon).monmap;
        let member_ids = || map.members.iter().filter_map(|member| self.owner(member.addr));
        let is_participating = |id: MonId| self.is_running(id) && self.monitor(id).elector.participating();
        let is_cut = |from, to| self.wire.link(from, to).cut_by.is_some();

        member_ids().all(is_participating)
            && !member_ids().any(|from| member_ids().any(|to| is_cut(from, to)))
            && !self.wire.flights().any(|flight| self.is_late(flight))
    }

    /// Returns whether a message has been in flight for half the election timeout, so that an equally slow reply would
    /// arrive after the timeout.
    pub(super) fn is_late(&self, flight: &Flight) -> bool {
        self.now.since(flight.sent) * 2 >= self.monitor(flight.to).options.mon_election_timeout
    }

    /// Returns whether `mon`, or any monitor if it is `None`, has ever taken a decision branch.
    pub fn has_taken(&self, branch: Branch, mon: Option<MonId>) -> bool {
        match mon {
            Some(mon) => self.processes.get(mon.index()).is_some_and(|process| process.has_taken(branch)),
            None => self.processes.iter().any(|process| process.has_taken(branch)),
        }
    }

    /// Returns the rolling hash of all events so far, which identifies the run.
    pub const fn hash(&self) -> u64 {
        self.event_hash
    }

    /// Returns the id of the latest event, or 0 if there is none.
    pub const fn last_event(&self) -> u32 {
        self.last_event_id
    }

    /// Requests that the details of a future event be captured. Used on a clone that replays up to that event.
    pub fn capture_details(&mut self, event: EventId) {
        self.event_to_capture = Some(event);
    }

    /// Returns the details requested with [`Self::capture_details`].
    pub fn into_captured_details(self) -> Option<EventDetail> {
        self.captured_details.map(|details| *details)
    }

    /// Returns the queue entry that the next step will handle.
    pub fn next_task(&self) -> Option<(Time, Task)> {
        self.queue.peek()
    }

    /// Returns the values behind a branch that the latest handler took.
    pub fn branch_values(&self, branch: Branch) -> Option<[i64; VALUES_MAX]> {
        self.last_outcome.path.steps().iter().find(|step| step.branch == branch).map(|step| step.values)
    }

    /// Returns the event that armed a pending timer.
    pub fn timer_origin(&self, mon: MonId, timer: Timer) -> Option<EventId> {
        self.armed_timer(mon, timer).map(|armed| armed.armed_by)
    }

    pub(crate) fn armed_timer(&self, mon: MonId, timer: Timer) -> Option<ArmedTimer> {
        self.processes[mon.index()].timers[timer as usize]
    }

    /// Returns the event that explains why `mon` has received nothing from `peer` since it armed `timer`.
    ///
    /// The cause can be a crash, pause or cut link, even one that is now over. It can also be the peer's `quorum exit`,
    /// or a timeout that sent the peer back to probing.
    pub(crate) fn find_silence_cause(&self, mon: MonId, peer: MonId, timer: ArmedTimer) -> Option<EventId> {
        let process = self.process(peer);
        let was_down = !process.up || process.started_at > timer.armed_at;
        if was_down && let Some(exit) = process.ended_by {
            return Some(exit);
        }
        if let Some(pause) = fault_since(timer.armed_at, process.paused_by, process.last_pause) {
            return Some(pause);
        }
        for link in [self.wire.link(peer, mon), self.wire.link(mon, peer)] {
            if let Some(cut) = fault_since(timer.armed_at, link.cut_by, link.last_cut) {
                return Some(cut);
            }
        }
        if let Some(command) = process.exited_by {
            return Some(command);
        }
        process.gave_up_by.filter(|timeout| *timeout > timer.armed_by)
    }

    /// Returns the pairs of monitors that the current leader reports as unable to reach each other.
    pub fn reported_netsplits(&self, now: Time) -> Vec<(MonId, MonId)> {
        let Some(leader) = self.serving().map(|leader| self.monitor(leader)) else {
            return Vec::new();
        };

        let mon_at_rank = |rank| self.owner(leader.monmap.addr(rank)?);
        let rank_pairs = leader.reported_splits(now);
        rank_pairs.filter_map(|(a, b)| Some((mon_at_rank(a)?, mon_at_rank(b)?))).collect()
    }

    /// Returns whether a link is cut in either direction.
    pub fn has_cut_between(&self, a: MonId, b: MonId) -> bool {
        self.wire().link(a, b).cut_by.is_some() || self.wire().link(b, a).cut_by.is_some()
    }

    /// Returns the monitors in the newest monmap.
    pub fn member_set(&self) -> MonSet {
        let Some(map) = self.newest_map() else { return MonSet::EMPTY };
        self.members(map).map(|(_, mon)| mon).collect()
    }

    /// Returns the monitors that have `ranks` in the monmap of `monitor`.
    pub fn resolve_ranks(&self, monitor: &Monitor, ranks: RankSet) -> MonSet {
        ranks.iter().filter_map(|rank| self.owner(monitor.monmap.addr(rank)?)).collect()
    }
}

/// Returns the ongoing fault, or else the previous one if it ended after `start`.
fn fault_since(start: Time, ongoing: Option<EventId>, previous: Option<(EventId, Time)>) -> Option<EventId> {
    if ongoing.is_some() {
        return ongoing;
    }
    let (fault, ended_at) = previous?;
    (ended_at > start).then_some(fault)
}
