//! The pings with which the modern elector measures connectivity. They update scores, but never start an election.
//!
//! Ceph sets a timer for each peer. The simulator keeps a list of scheduled checks instead, and one monitor timer fires
//! at the earliest check. As in Ceph, checks are never canceled, so a peer that fails and recovers within one interval
//! has two scheduled checks.

use super::Owner;
use crate::elector::{ElectorEffect, Out, assert_that};
use crate::message::Ping;
use crate::release::feature::PINGING;
use crate::tracker::{ConnectionTracker, Merge, Real};
use crate::{Branch, MonMap, Options, Rank, RankSet, Release, Span, Time};

/// The minimum time between checks of a peer, so that extreme option values cannot stall the simulation.
const MIN_PING_INTERVAL: Span = Span::from_ms(10);

/// The current time, monitor state and options that the ping handlers need.
#[derive(Clone, Copy, Debug, Default)]
pub struct PingContext {
    now: Time,
    /// The number of monitors in the monmap.
    monitors: usize,
    in_quorum: bool,
    /// How long a peer may go without replying before it is considered dead.
    timeout: Span,
    /// The time between checks of a live peer.
    interval: Span,
}

impl PingContext {
    /// Creates the ping handlers' context from the monitor's state at `now`.
    pub(crate) fn new(now: Time, monmap: &MonMap, in_quorum: bool, options: &Options) -> Self {
        let timeout = options.mon_elector_ping_timeout;
        let interval = timeout / options.mon_elector_ping_divisor.max(1);
        Self { now, monitors: monmap.len(), in_quorum, timeout, interval: interval.max(MIN_PING_INTERVAL) }
    }
}

/// An event that the monitor passes to the elector's ping handlers.
#[derive(Clone, Copy, Debug)]
pub(crate) enum PingCall<'a> {
    /// The elector should start pinging this peer.
    Begin(Rank),
    /// The ping timer fired.
    Timer,
    /// A ping or a reply arrived. The rank is `None` if the sender is not in the monmap.
    Message(Option<Rank>, &'a Ping),
    /// The monitor joined a quorum with these common monitor features, so pending pings can start.
    InQuorum(u64),
    /// The monitor's rank changed to the given value.
    RankChanged(Option<Rank>),
    /// Ranks were removed from the monmap. `now` is this monitor's new rank.
    Removed {
        /// The removed ranks, as numbered in the previous monmap.
        ranks: RankSet,
        now: Option<Rank>,
    },
    /// The scores are no longer valid and must be discarded.
    Clear,
}

/// The timestamps of the latest pings to one peer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct PingTimes {
    /// The send time of the last ping that the peer answered. Also reset when pinging begins, and whenever the link is
    /// reported dead. (`peer_acked_ping`)
    last_acked: Option<Time>,
    /// The time of the last ping sent to the peer. (`peer_sent_ping`)
    last_sent: Option<Time>,
}

/// A pending check of whether a peer still replies to pings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ScheduledCheck {
    deadline: Time,
    peer: Rank,
    /// Whether the peer was considered dead when the check was scheduled.
    is_peer_dead: bool,
}

/// The state of a monitor's pings to its peers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pings {
    /// The peers that are being pinged. (`live_pinging`)
    live: RankSet,
    /// The peers that have stopped replying. (`dead_pinging`)
    dead: RankSet,
    /// The peers to start pinging once this monitor joins a quorum. (`pending_pings`)
    pending: RankSet,
    times_by_rank: Vec<PingTimes>,
    /// The pending checks, in the order in which they were scheduled. Each models one of Ceph's per-peer timers.
    checks: Vec<ScheduledCheck>,
    timer_deadline: Option<Time>,
    /// The monitor features of the latest quorum, or 0 if this process has not been in one.
    quorum_features: u64,
}

impl Pings {
    fn peer_times_mut(&mut self, rank: Rank) -> &mut PingTimes {
        if self.times_by_rank.len() <= rank.index() {
            self.times_by_rank.resize(rank.index() + 1, PingTimes::default());
        }
        &mut self.times_by_rank[rank.index()]
    }

    fn schedule_check(&mut self, deadline: Time, peer: Rank, is_peer_dead: bool) {
        self.checks.push(ScheduledCheck { deadline, peer, is_peer_dead });
    }
}

impl Owner {
    /// Handles one ping event, and then reschedules the ping timer.
    pub(crate) fn ping(&mut self, context: &PingContext, call: &PingCall<'_>, out: &mut Out<'_>) {
        match *call {
            PingCall::Begin(peer) => self.begin_peer_ping(context, peer, out),
            PingCall::Timer => self.run_due_checks(context, out),
            PingCall::Message(from, ping) => self.handle_ping(context, from, ping, out),
            PingCall::InQuorum(features) => {
                self.pings.quorum_features = features;
                out.path.take1(Branch::B9Waiting, self.pings.pending);
                for peer in self.pings.pending.iter() {
                    self.begin_peer_ping(context, peer, out);
                }
            }
            PingCall::RankChanged(rank) => {
                let branch = if self.logic.peer_tracker.rank == rank { Branch::C2Same } else { Branch::C2 };
                out.path.take1(branch, rank);
                if self.logic.peer_tracker.notify_rank_changed(rank) {
                    self.store_scores(out);
                }
                if let Some(rank) = rank {
                    self.pings.live.remove(rank);
                    self.pings.dead.remove(rank);
                }
            }
            PingCall::Removed { ranks, now } => self.remove_ranks(context, ranks, now, out),
            PingCall::Clear => {
                out.path.take(Branch::D5Reset);
                self.logic.peer_tracker.notify_reset();
            }
        }
        self.arm_ping_timer(context, out);
    }

    /// Sets the monitor's ping timer to the earliest scheduled check.
    pub(super) fn arm_ping_timer(&mut self, context: &PingContext, out: &mut Out<'_>) {
        let earliest_deadline = self.pings.checks.iter().map(|check| check.deadline).min();
        if earliest_deadline == self.pings.timer_deadline {
            return;
        }

        self.pings.timer_deadline = earliest_deadline;
        match earliest_deadline {
            Some(deadline) => out.push_effect(ElectorEffect::ArmPing(deadline.since(context.now))),
            None => out.push_effect(ElectorEffect::CancelPing),
        }
    }

    /// Reports to the tracker that the link to `peer` was alive or dead for `duration`.
    fn report_connection(&mut self, peer: Rank, duration: Span, is_alive: bool, out: &mut Out<'_>) {
        let tracker = &mut self.logic.peer_tracker;
        let duration_secs = Real::seconds(duration);
        let should_persist = if is_alive {
            tracker.report_live(Some(peer), duration_secs)
        } else {
            tracker.report_dead(Some(peer), duration_secs)
        };

        if tracker.rank == Some(peer) {
            out.path.take1(Branch::D2Own, peer);
        } else if tracker.rank.is_none() {
            out.path.take1(Branch::D2Unranked, peer);
        } else {
            let branch = if is_alive { Branch::D2Live } else { Branch::D2Dead };
            out.path.take3(branch, peer, tracker.my_report.score(peer).unwrap_or(Real::ZERO), tracker.version);
        }

        if should_persist {
            self.store_scores(out);
        }
    }

    fn store_scores(&mut self, out: &mut Out<'_>) {
        out.path.take1(Branch::D2Store, self.logic.peer_tracker.version);
        self.logic.persist_scores();
    }

    /// Merges another monitor's connectivity scores into this monitor's, keeping the newer version of each report.
    pub(super) fn merge_scores(&mut self, peer_scores: &ConnectionTracker, out: &mut Out<'_>) -> Merge {
        let merge_result = self.logic.peer_tracker.receive_peer_report(peer_scores);
        if merge_result == Merge::default() {
            out.path.take(Branch::D3Keep);
        }
        if !merge_result.replaced.is_empty() {
            out.path.take1(Branch::D3Replace, merge_result.replaced);
        }
        if !merge_result.created.is_empty() {
            out.path.take1(Branch::D3Create, merge_result.created);
        }
        merge_result
    }

    /// Returns the connectivity scores to put in a message, as they would be after Ceph encodes and decodes them.
    pub(super) fn outgoing_scores(&self, out: &mut Out<'_>) -> ConnectionTracker {
        let tracker = &self.logic.peer_tracker;
        if let Some(rank) = tracker.rank
            && tracker.peer_reports.get(rank).is_none()
        {
            out.path.take1(Branch::D5Empty, rank);
        }
        tracker.decoded()
    }

    pub(super) fn begin_peer_ping(&mut self, context: &PingContext, peer: Rank, out: &mut Out<'_>) {
        if self.pings.live.contains(peer) {
            out.path.take1(Branch::B9Already, peer);
            return;
        }

        let quorum_features = self.pings.quorum_features;
        // Postpone pinging until this monitor has joined its first quorum.
        //
        // Before 18.2.8, 19.2.4 and 20.2.0, Ceph drops these pings instead, so after a cold start, no peer is pinged
        // until the next probe. That is not simulated, because a run represents a long-running cluster, which pings all
        // peers (as recorded on 16.2.15).
        if quorum_features == 0 && !context.in_quorum {
            out.path.take1(Branch::B9Pending, peer);
            self.pings.pending.insert(peer);
            return;
        }
        if quorum_features & PINGING == 0 {
            out.path.take1(Branch::B9Unable, peer);
            return;
        }

        out.path.take1(Branch::B9Begin, peer);
        self.pings.pending.remove(peer);
        self.report_connection(peer, Span::ZERO, true, out);
        self.pings.live.insert(peer);
        self.pings.dead.remove(peer);

        // Set `last_acked` just before `last_sent`, as happens in Ceph, which reads the clock twice. If they were
        // equal, `check_live_peer` would treat the first ping as answered.
        self.pings.peer_times_mut(peer).last_acked = Some(context.now.just_before());
        if self.send_peer_ping(context, peer, out) {
            self.pings.schedule_check(context.now + context.interval, peer, false);
        }
    }

    /// Pings `peer`. Returns false, and stops pinging it, if its rank is no longer in the monmap.
    fn send_peer_ping(&mut self, context: &PingContext, peer: Rank, out: &mut Out<'_>) -> bool {
        if peer.index() >= context.monitors {
            out.path.take1(Branch::B9Gone, peer);
            self.pings.live.remove(peer);
            return false;
        }

        out.path.take1(Branch::B9Send, peer);
        self.send_ping(peer, false, context.now, out);
        self.pings.peer_times_mut(peer).last_sent = Some(context.now);
        true
    }

    fn send_ping(&self, to: Rank, is_reply: bool, timestamp: Time, out: &mut Out<'_>) {
        let ping = Ping { reply: is_reply, stamp: timestamp, scores: self.outgoing_scores(out) };
        out.push_effect(ElectorEffect::Ping { to, ping });
    }

    fn run_due_checks(&mut self, context: &PingContext, out: &mut Out<'_>) {
        self.pings.timer_deadline = None;
        let (due_checks, future_checks) = std::mem::take(&mut self.pings.checks)
            .into_iter()
            .partition(|check: &ScheduledCheck| check.deadline <= context.now);
        self.pings.checks = future_checks;

        for ScheduledCheck { peer, is_peer_dead, .. } in due_checks {
            if is_peer_dead {
                self.check_dead_peer(context, peer, out);
            } else {
                self.check_live_peer(context, peer, out);
            }
        }
    }

    /// Marks `peer` as dead if it has timed out, or pings it again if it has replied. (`Elector::ping_check`)
    fn check_live_peer(&mut self, context: &PingContext, peer: Rank, out: &mut Out<'_>) {
        if !self.pings.live.contains(peer) && !self.pings.dead.contains(peer) {
            out.path.take1(Branch::B9CheckStop, peer);
            return;
        }

        let PingTimes { last_acked, last_sent } = *self.pings.peer_times_mut(peer);
        if let Some(last_acked) = last_acked
            && last_acked + context.timeout < context.now
        {
            let time_since_ack = context.now.since(last_acked);
            out.path.take2(Branch::B9CheckDead, peer, time_since_ack.as_micros());
            self.report_connection(peer, time_since_ack, false, out);
            self.pings.peer_times_mut(peer).last_acked = Some(context.now);
            self.mark_peer_dead(context, peer, out);
            return;
        }

        if last_acked == last_sent {
            out.path.take1(Branch::B9CheckAsk, peer);
            if !self.send_peer_ping(context, peer, out) {
                return;
            }
        }
        out.path.take1(Branch::B9CheckAgain, peer);
        self.pings.schedule_check(context.now + context.interval, peer, false);
    }

    /// Stops pinging `peer`, and schedules the check that lowers its score. (`Elector::begin_dead_ping`)
    fn mark_peer_dead(&mut self, context: &PingContext, peer: Rank, out: &mut Out<'_>) {
        if self.pings.dead.contains(peer) {
            out.path.take1(Branch::B9StillDead, peer);
            return;
        }

        out.path.take1(Branch::B9BeginDead, peer);
        self.pings.live.remove(peer);
        self.pings.dead.insert(peer);
        self.pings.schedule_check(context.now + context.timeout, peer, true);
    }

    /// Lowers a dead peer's score. The peer is not pinged again until a message arrives from it. (`Elector::dead_ping`)
    fn check_dead_peer(&mut self, context: &PingContext, peer: Rank, out: &mut Out<'_>) {
        if !self.pings.dead.contains(peer) {
            out.path.take1(Branch::B9DeadStop, peer);
            return;
        }

        let last_acked = self.pings.peer_times_mut(peer).last_acked.unwrap_or_default();
        let time_since_ack = context.now.since(last_acked);
        out.path.take2(Branch::B9Dead, peer, time_since_ack.as_micros());
        if assert_that(!self.pings.live.contains(peer), Branch::B9Dead, out).is_err() {
            return;
        }

        self.report_connection(peer, time_since_ack, false, out);
        self.pings.peer_times_mut(peer).last_acked = Some(context.now);
        self.pings.schedule_check(context.now + context.timeout, peer, true);
    }

    fn handle_ping(&mut self, context: &PingContext, from: Option<Rank>, ping: &Ping, out: &mut Out<'_>) {
        let Some(from) = from else {
            out.path.take(Branch::B9Unknown);
            return;
        };

        self.begin_peer_ping(context, from, out);
        self.merge_scores(&ping.scores, out);
        if !ping.reply {
            // Reply, but do not count this ping as an answer: both ends of a link send their own pings.
            out.path.take1(Branch::B9Answer, from);
            self.send_ping(from, true, ping.stamp, out);
            return;
        }

        let PingTimes { last_acked, last_sent } = *self.pings.peer_times_mut(from);
        if last_sent.is_some_and(|last_sent| ping.stamp > last_sent) {
            out.path.take1(Branch::B9Late, from);
            return;
        }

        let previous_ack_time = last_acked.unwrap_or_default();
        if ping.stamp > previous_ack_time {
            let alive_duration = ping.stamp.since(previous_ack_time);
            out.path.take2(Branch::B9Live, from, alive_duration.as_micros());
            self.report_connection(from, alive_duration, true, out);
            self.pings.peer_times_mut(from).last_acked = Some(ping.stamp);
        } else {
            out.path.take1(Branch::B9Stale, from);
        }

        if context.now.since(ping.stamp) > context.interval {
            out.path.take1(Branch::B9Again, from);
            self.send_peer_ping(context, from, out);
        }
    }

    // -- Rank changes

    /// Removes `ranks` from the scores and the ping state. Starts with the highest, because each removal renumbers the
    /// ranks above it.
    fn remove_ranks(&mut self, context: &PingContext, ranks: RankSet, new_rank: Option<Rank>, out: &mut Out<'_>) {
        let Some(new_rank) = new_rank else { return };
        let is_before_tentacle = self.release < Release::TENTACLE;
        let old_rank = self.logic.peer_tracker.rank;

        for removed_rank in (0..64).rev().map(Rank).filter(|rank| ranks.contains(*rank)) {
            // Never remove this monitor's own rank. It is listed only if its monmap entry was replaced, and the next
            // bootstrap handles that change.
            let own_rank = if is_before_tentacle { self.logic.peer_tracker.rank } else { old_rank };
            if own_rank == Some(removed_rank) {
                continue;
            }

            out.path.take2(Branch::C3, removed_rank, new_rank);
            let tracker = &mut self.logic.peer_tracker;
            let result = if is_before_tentacle {
                tracker.notify_rank_removed(removed_rank, Some(new_rank))
            } else {
                Ok(tracker.adopt_rank_after_removal(removed_rank, new_rank))
            };
            let should_persist = match result {
                Ok(should_persist) => should_persist,
                Err(branch) => {
                    out.push_effect(ElectorEffect::Abort(branch));
                    return;
                }
            };

            if should_persist {
                self.store_scores(out);
            }
            self.shift_ranks_down(context, removed_rank, out);
        }
    }

    /// Renumbers the live and dead peers above `removed_rank` to close the gap. Scheduled checks and ping timestamps
    /// are not renumbered, so a peer can inherit those of its new rank.
    fn shift_ranks_down(&mut self, context: &PingContext, removed_rank: Rank, out: &mut Out<'_>) {
        let old_highest_rank = context.monitors as u8;
        for old_rank in (removed_rank.0 + 1..=old_highest_rank).map(Rank) {
            let shifted_rank = Rank(old_rank.0 - 1);
            let rank_above = Rank(old_rank.0 + 1);
            if self.pings.live.contains(old_rank) {
                self.pings.dead.remove(shifted_rank);
                self.begin_peer_ping(context, shifted_rank, out);
                if !self.pings.live.contains(rank_above) {
                    self.pings.live.remove(old_rank);
                }
            } else if self.pings.dead.contains(old_rank) {
                self.pings.live.remove(shifted_rank);
                self.mark_peer_dead(context, shifted_rank, out);
                if !self.pings.dead.contains(rank_above) {
                    self.pings.dead.remove(old_rank);
                }
            } else if shifted_rank == removed_rank {
                self.pings.live.remove(removed_rank);
                self.pings.dead.remove(removed_rank);
            }
        }

        if removed_rank.0 >= old_highest_rank {
            self.pings.live.remove(removed_rank);
            self.pings.dead.remove(removed_rank);
        }
    }
}
