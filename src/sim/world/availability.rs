//! Tracks the current leader, the startup period and outages.
//!
//! Maps can be updated while every member of a leader's quorum is running, reachable in both directions, and following
//! it. An outage starts as soon as that stops being true, even before a monitor detects it.

use monscope_mon::{Kind, MonId, Monitor, RankSet, Span, State, Time};

use super::start::CLUSTER_FSID;
use crate::World;

/// How long after an election a late message from it can still end the new quorum. Callers add one network round trip.
const ELECTION_RACE_WINDOW: Span = Span::from_secs(1);

/// The maximum number of times that startup may re-elect the same quorum. Further repeats are treated as an election
/// storm.
const MAX_STARTUP_REELECTIONS: u8 = 3;

/// Statistics for the cluster's startup, which lasts until the first quorum with a committed monmap.
///
/// A later election extends the startup if it enlarges the quorum, or restores a quorum that a late election message
/// ended. Any action after the first quorum ends the startup for good.
#[derive(Clone, Copy, Debug, Default)]
pub struct StartupStats {
    pub ended_at: Time,
    pub victory_count: u32,
    pub blocked_time: Span,
    quorum: RankSet,
    /// Whether `quorum` ended within `ELECTION_RACE_WINDOW` of forming, probably because of a late election message.
    was_quorum_brief: bool,
    reelection_count: u8,
    /// Whether later elections can no longer be part of the startup.
    is_final: bool,
}

/// The longest and total durations of one kind of outage, such as having no leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OutageStats {
    pub(super) ongoing_since: Option<Time>,
    longest_finished: Span,
    /// The longest finished outage since the last [`Self::reset_recent`].
    longest_recent: Span,
    /// The total duration of finished outages.
    finished_total: Span,
}

/// Starts with an ongoing outage, because there is no leader at time zero.
impl Default for OutageStats {
    fn default() -> Self {
        Self {
            ongoing_since: Some(Time::ZERO),
            longest_finished: Span::ZERO,
            longest_recent: Span::ZERO,
            finished_total: Span::ZERO,
        }
    }
}

impl OutageStats {
    fn update(&mut self, is_outage: bool, now: Time) {
        if !is_outage {
            self.longest_finished = self.longest(now);
            self.finished_total = self.total(now);
            self.longest_recent = self.longest_recent(now);
            self.ongoing_since = None;
        } else if self.ongoing_since.is_none() {
            self.ongoing_since = Some(now);
        }
    }

    fn current_duration(&self, now: Time) -> Span {
        self.ongoing_since.map_or(Span::ZERO, |since| now.since(since))
    }

    pub(super) fn longest(&self, now: Time) -> Span {
        self.longest_finished.max(self.current_duration(now))
    }

    pub(super) fn longest_recent(&self, now: Time) -> Span {
        self.longest_recent.max(self.current_duration(now))
    }

    const fn reset_recent(&mut self) {
        self.longest_recent = Span::ZERO;
    }

    pub(super) fn total(&self, now: Time) -> Span {
        self.finished_total + self.current_duration(now)
    }
}

impl World {
    /// Returns the leaders that their whole quorums are following. Without the majority rule, there can be several.
    pub fn leaders(&self) -> impl Iterator<Item = &Monitor> {
        self.monitors.iter().filter(|monitor| self.is_established_leader(monitor))
    }

    /// Returns the [`Self::leaders`] that can update maps.
    pub fn serving_leaders(&self) -> impl Iterator<Item = &Monitor> {
        self.leaders().filter(|leader| self.can_reach_quorum(leader))
    }

    /// Recomputes the leader after a monitor's state or epoch changes.
    pub(super) fn update_leader(&mut self) {
        let leader = self.leaders().next().map(|monitor| monitor.id);
        self.leader = leader;
        self.leaderless_outages.update(self.leader.is_none(), self.now);
        self.update_serving_leader();
    }

    /// Recomputes which leader, if any, can reach its whole quorum and so can update maps.
    pub(crate) fn update_serving_leader(&mut self) {
        let leader = self.serving_leaders().next().map(|monitor| monitor.id);
        let has_started_or_stopped = self.serving_leader.is_some() != leader.is_some();
        self.serving_leader = leader;
        self.map_update_outages.update(leader.is_none(), self.now);

        let may_affect_startup = match self.startup {
            None => true,
            Some(startup) => !startup.is_final && has_started_or_stopped,
        };
        if may_affect_startup {
            self.track_startup();
        }
    }

    fn track_startup(&mut self) {
        match self.serving_leader.map(|leader| self.monitor(leader)) {
            // Ignore quorums in monmap epoch 0: a new cluster holds another election after it commits its first monmap.
            Some(leader) if leader.monmap.epoch > 0 => self.record_startup_quorum(leader.quorum),
            _ => self.record_end_of_startup_quorum(),
        }
    }

    fn record_end_of_startup_quorum(&mut self) {
        let Some(startup) = &mut self.startup else { return };
        let (_, max_latency) = self.wire.latency;
        let max_round_trip = max_latency.times_milli(2_000);
        let race_window = ELECTION_RACE_WINDOW + max_round_trip;
        startup.was_quorum_brief = self.now.since(startup.ended_at) < race_window;
    }

    /// Extends the startup to a quorum that has just formed, or ends the startup if that quorum is not part of it.
    fn record_startup_quorum(&mut self, quorum: RankSet) {
        let previous_stats = self.startup.unwrap_or_default();
        let is_reelection = quorum == previous_stats.quorum
            && previous_stats.was_quorum_brief
            && previous_stats.reelection_count < MAX_STARTUP_REELECTIONS;
        let extends_startup = quorum.len() > previous_stats.quorum.len() || is_reelection;
        if !extends_startup {
            self.finish_startup();
            return;
        }

        self.startup = Some(StartupStats {
            ended_at: self.now,
            victory_count: self.victory_count,
            blocked_time: self.unwritable(),
            quorum,
            reelection_count: previous_stats.reelection_count + u8::from(is_reelection),
            ..StartupStats::default()
        });
        self.map_update_outages.reset_recent();
    }

    /// Ends the startup period, provided that a quorum has formed.
    pub(crate) const fn finish_startup(&mut self) {
        if let Some(startup) = &mut self.startup {
            startup.is_final = true;
        }
    }

    /// Whether the election in progress may still be part of the startup.
    pub fn is_starting(&self) -> bool {
        self.startup.is_none_or(|startup| !startup.is_final && self.serving_leader.is_none())
    }

    /// Returns the peons in a leader's quorum. Yields `None` for a rank that belongs to no monitor.
    fn peons_of<'a>(&'a self, leader: &'a Monitor) -> impl Iterator<Item = Option<&'a Monitor>> {
        let peon_ranks = leader.quorum.iter().filter(|rank| Some(*rank) != leader.rank);
        peon_ranks.map(|rank| {
            let peon = self.owner(leader.monmap.addr(rank)?)?;
            Some(self.monitor(peon))
        })
    }

    /// Returns whether `leader` leads a large enough quorum of this cluster, and all its peons still follow it.
    fn is_established_leader(&self, leader: &Monitor) -> bool {
        let is_following = |peon: &Monitor| {
            peon.state == State::Peon && peon.leader == leader.rank && peon.elector.epoch() == leader.elector.epoch()
        };
        leader.state == State::Leader
            && self.peons_of(leader).all(|peon| peon.is_some_and(is_following))
            && leader.quorum.len() >= self.min_quorum_size
            && leader.monmap.fsid == CLUSTER_FSID
    }

    fn can_reach_quorum(&self, leader: &Monitor) -> bool {
        let is_paused = |mon: MonId| self.process(mon).paused_by.is_some();
        let can_deliver = |from, to, kind| {
            let link = self.wire.link(from, to);
            link.cut_by.is_none() && !link.filters_out(kind)
        };
        let is_reachable = |peon: &Monitor| {
            !is_paused(peon.id)
                && can_deliver(leader.id, peon.id, Kind::Begin)
                && can_deliver(peon.id, leader.id, Kind::Accept)
        };

        !is_paused(leader.id) && self.peons_of(leader).flatten().all(is_reachable)
    }
}
