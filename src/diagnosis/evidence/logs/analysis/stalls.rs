//! Finds stalls: periods after a timeout in which a monitor cannot reach a majority, and so probes without calling an
//! election.

use std::collections::BTreeMap;

use monscope_core::input::instant::{Instant, SECOND};

use super::elections::is_call;
use super::losses::LEADER_DETECTION;
use super::merge::MergedLog;
use super::victories::{monmap_members, started_round};
use crate::evidence::logs::model::Election;
use crate::evidence::logs::parse::event::EventKind;

/// Minimum duration of a stall. A monitor that can reach a majority calls an election sooner after a timeout.
pub(crate) const MIN_STALL_US: i64 = 10 * SECOND;

/// A period after a timeout in which a monitor only probes, because it cannot reach a majority.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stall {
    pub(crate) monitor: usize,
    pub(crate) from: Instant,
    /// When an election or a quorum was next logged, or `None` if the stall lasts to the end of the logs.
    pub(crate) until: Option<Instant>,
    pub(crate) line: u32,
    /// Whether the other monitors are known to have had no quorum either.
    pub(crate) is_cluster_wide: bool,
}

impl Stall {
    /// The latest time at which the outage can have begun. The failure precedes the timeout that detects it.
    pub(super) const fn outage_start(&self) -> Instant {
        if self.is_cluster_wide { LEADER_DETECTION.failure_window(self.from).to } else { self.from }
    }
}

/// Returns the stalls in chronological order.
pub(crate) fn find(merged_log: &MergedLog, elections: &[Election]) -> Vec<Stall> {
    let mut stalls = Vec::new();
    let mut ongoing_stall: Option<Stall> = None;
    for event in &merged_log.events {
        let Some(stall) = ongoing_stall else {
            if event.kind.is_timeout() && may_be_in_quorum(elections, event.mon, event.at) {
                ongoing_stall = Some(Stall {
                    monitor: event.mon,
                    from: event.at,
                    until: None,
                    line: event.line,
                    is_cluster_wide: false,
                });
            }
            continue;
        };
        let shows_quorum = matches!(
            event.kind,
            EventKind::NewLeader | EventKind::LoseElection | EventKind::InQuorum | EventKind::Commit
        );
        if !shows_quorum && !is_call(event) {
            continue;
        }

        ongoing_stall = None;
        if event.at.since(stall.from) >= MIN_STALL_US {
            let next_election = elections.get(elections.partition_point(|election| election.at <= stall.from));
            let is_cluster_wide = next_election
                .is_some_and(|next_election| rules_out_other_quorum(merged_log, next_election, stall.monitor));
            stalls.push(Stall { until: Some(event.at), is_cluster_wide, ..stall });
        }
    }
    stalls.extend(ongoing_stall);
    stalls
}

/// Whether `monitor` was in the quorum at `at`, or that quorum is unknown.
fn may_be_in_quorum(elections: &[Election], monitor: usize, at: Instant) -> bool {
    let last_election = elections[..elections.partition_point(|election| election.at <= at)].last();
    let quorum = last_election.and_then(|election| election.quorum.as_ref());
    quorum.is_none_or(|quorum| quorum.contains(&monitor))
}

/// Returns the stall (period of probing) that lasted until `election` began.
pub(super) fn ended_by<'a>(stalls: &'a [Stall], election: &Election) -> Option<&'a Stall> {
    let last_stall = stalls[..stalls.partition_point(|stall| stall.from < election.at)].last();
    last_stall.filter(|stall| stall.until.is_some_and(|until| until >= election.at))
}

/// Whether the logs prove that no quorum formed without `monitor` before this election. Such a quorum would have raised
/// a majority's epochs, so it is ruled out if at least half of the monitors have an epoch no newer than that of
/// `monitor`.
pub(super) fn rules_out_other_quorum(merged_log: &MergedLog, election: &Election, monitor: usize) -> bool {
    let Some(won_at) = election.won_at else { return false };
    let mut first_epoch_by_mon: BTreeMap<usize, u32> = BTreeMap::new();
    for event in merged_log.between(election.at, won_at).iter().filter(|event| started_round(event).is_some()) {
        first_epoch_by_mon.entry(event.mon).or_insert(event.number);
    }

    // Halve the epochs, so that a quorum's even epoch equals the odd epoch of the election that follows it.
    let Some(own_half_epoch) = first_epoch_by_mon.get(&monitor).map(|epoch| epoch / 2) else { return false };
    let not_newer_count = first_epoch_by_mon.values().filter(|epoch| *epoch / 2 <= own_half_epoch).count();
    2 * not_newer_count >= monmap_members(merged_log, won_at).len()
}
