//! Infers why monitors left the quorum, and when they returned.

use std::collections::BTreeSet;

use monscope_core::input::instant::Instant;

use super::clocks::MAX_TIE_US;
use super::elections::is_call;
use super::incidents::{Incident, IncidentIndex, SECOND, shows_mon_running};
use super::merge::{MergedEvent, MergedLog};
use super::victories;
use crate::evidence::logs::model::{Certainty, Election, Kind, Reason, TimeBounds};
use crate::evidence::logs::parse::commands::REMOVAL_COMMAND_INDEXES;
use crate::evidence::logs::parse::event::{EventKind, Provenance};

/// The time from a leader's failure to a peon's timeout, which fires 10 s after the last lease. Includes a margin for
/// busy hosts.
pub(super) const LEADER_DETECTION: DetectionDelay = DetectionDelay { longest_us: 10_700_000, shortest_us: 6_300_000 };
/// The time from a peon's failure to the leader's timeout, which fires 10 s after the first unacknowledged lease.
const PEON_DETECTION: DetectionDelay = DetectionDelay { longest_us: 13_700_000, shortest_us: 9_300_000 };
/// The time from a probable leader's failure to the election, if no timeout was logged. Covers the delay for either
/// role.
const UNLOGGED_LEADER_DETECTION: DetectionDelay =
    DetectionDelay { longest_us: PEON_DETECTION.longest_us, shortest_us: LEADER_DETECTION.shortest_us };
/// The time from a peon's failure to the election, if no timeout was logged. The peon may have been running until then.
const UNLOGGED_PEON_DETECTION: DetectionDelay = DetectionDelay { shortest_us: 0, ..PEON_DETECTION };
const LEASE_INTERVAL_US: i64 = 3 * SECOND;
/// Maximum time for a healthy monitor that missed an election to call the next one.
const MAX_REJOIN_DELAY_US: i64 = 12 * SECOND;
/// Maximum time between the timeouts that fire on the two sides of a network fault.
const MAX_TIMEOUT_SPREAD_US: i64 = 8 * SECOND;
/// Maximum time for monitors to reconnect after a link is repaired.
pub(super) const MAX_RECONNECT_DELAY_US: i64 = 75 * SECOND;

/// The bounds on the time from a failure to its detection.
#[derive(Clone, Copy)]
pub(super) struct DetectionDelay {
    pub(super) longest_us: i64,
    pub(super) shortest_us: i64,
}

impl DetectionDelay {
    /// Returns the period in which a failure occurred, given when it was detected.
    pub(super) const fn failure_window(self, detected_at: Instant) -> TimeBounds {
        TimeBounds { from: detected_at.plus(-self.longest_us), to: detected_at.plus(-self.shortest_us) }
    }
}

/// A monitor that has been out of quorum since an election.
struct Absence {
    mon: usize,
    failure_window: TimeBounds,
    /// When the remaining quorum members detected the failure.
    detected_at: Instant,
    /// Whether a failure was detected. If not, the monitor may be healthy and have only missed the election.
    is_failure_detected: bool,
    lines: Vec<u32>,
}

impl Absence {
    fn to_incident(&self, kind: Kind, when: TimeBounds, resolved_at: Option<Instant>) -> Incident {
        let incident = Incident::new(kind, vec![self.mon], when, Certainty::Inferred);
        Incident { lines: self.lines.clone(), resolved_at, ..incident }
    }

    /// Narrows the failure window for a process that was running at `last_seen_at` and had stopped by `stopped_by`.
    fn stop_window(&self, last_seen_at: Option<Instant>, stopped_by: Instant) -> TimeBounds {
        let TimeBounds { from, to } = self.failure_window;
        let from = from.max(last_seen_at.unwrap_or(from));
        let to = to.min(stopped_by);
        TimeBounds { from: from.min(to), to }
    }
}

pub(crate) fn find(
    merged_log: &MergedLog,
    elections: &[Election],
    broken_links: &[Incident],
    logs_end: Instant,
) -> Vec<Incident> {
    let mut tracker = AbsenceTracker::new(merged_log, logs_end);
    tracker.record_absences(elections);
    tracker.record_implied_stops(elections);
    let mut incidents = tracker.incidents;

    // Drop losses and returns during a broken link, because the elections that it causes also exclude healthy monitors.
    let broken_links = IncidentIndex::new(broken_links, |link| link.kind == Kind::BrokenLink);
    incidents.retain(|incident| {
        let is_loss_or_return = matches!(incident.kind, Kind::CutOff | Kind::Lost | Kind::Back | Kind::Freeze);
        !is_loss_or_return || !overlaps_broken_link(incident.when, &broken_links)
    });
    merge_simultaneous(incidents)
}

/// Whether a link may have been broken at any time in `when`.
fn overlaps_broken_link(when: TimeBounds, broken_links: &IncidentIndex<'_>) -> bool {
    // A link counts as broken from the start of its failure window, but is indexed by the end. Search beyond `when` to
    // include the windows that end shortly after it.
    let search_end = when.to.plus(MAX_TIMEOUT_SPREAD_US);
    broken_links
        .latest_by(search_end)
        .any(|link| when.to >= link.when.from && link.resolved_at.is_none_or(|until| when.from <= until))
}

/// Whether `mon` is not in the election's quorum, and its removal from `monmap` does not explain that.
fn is_missing_from_quorum(mon: usize, election: &Election, monmap: Option<&[usize]>) -> bool {
    let is_removed = election.reason == Reason::Monmap && monmap.is_some_and(|members| !members.contains(&mon));
    !election.known_members().contains(&mon) && !is_removed
}

fn no_earlier_than(window: TimeBounds, earliest: Instant) -> TimeBounds {
    TimeBounds { from: window.from.max(earliest), to: window.to.max(earliest) }
}

/// Converts monitors' absences from the quorum into incidents.
struct AbsenceTracker<'a> {
    merged_log: &'a MergedLog,
    event_indexes_by_mon: Vec<Vec<usize>>,
    /// Whether the logs include election rounds, rather than only calls and victories.
    are_rounds_logged: bool,
    logs_end: Instant,
    incidents: Vec<Incident>,
}

impl<'a> AbsenceTracker<'a> {
    fn new(merged_log: &'a MergedLog, logs_end: Instant) -> Self {
        let mut event_indexes_by_mon = vec![Vec::new(); merged_log.mons.len()];
        for (index, event) in merged_log.events.iter().enumerate() {
            if let Some(indexes) = event_indexes_by_mon.get_mut(event.mon) {
                indexes.push(index);
            }
        }
        let are_rounds_logged = merged_log.events.iter().any(|event| victories::started_round(event).is_some());
        Self { merged_log, event_indexes_by_mon, are_rounds_logged, logs_end, incidents: Vec::new() }
    }

    /// Follows the monitors that leave and rejoin the quorum from one election to the next.
    fn record_absences(&mut self, elections: &[Election]) {
        let decided_elections: Vec<&Election> = elections.iter().filter(|election| election.quorum.is_some()).collect();
        let mut absences: Vec<Absence> = Vec::new();
        for (index, election) in decided_elections.iter().enumerate() {
            if election.is_initial_quorum() {
                continue;
            }
            let previous = decided_elections[..index].last().copied();
            for mon in self.missing_members(previous, election) {
                if !absences.iter().any(|absence| absence.mon == mon) {
                    absences.push(self.infer_absence(mon, previous, election));
                }
            }

            if let Some(previous) = previous
                && previous.is_initial_quorum()
            {
                self.record_initial_returns(previous, election);
            }
            let has_returned = |absence: &mut Absence| election.known_members().contains(&absence.mon);
            let ended_absences: Vec<Absence> = absences.extract_if(.., has_returned).collect();
            self.record_returns(&ended_absences, election);
        }

        if let Some(last_decided) = decided_elections.last() {
            absences.extend(self.final_leader_loss(last_decided, elections.last()));
        }
        for absence in &absences {
            self.incidents.extend(self.ongoing_incident(absence));
        }
    }

    /// Returns the events of `mon` in `from..=to`.
    fn events_of(&self, mon: usize, from: Instant, to: Instant) -> impl DoubleEndedIterator<Item = &MergedEvent> {
        let indices = &self.event_indexes_by_mon[mon];
        let events = &self.merged_log.events;
        let start = indices.partition_point(|index| events[*index].at < from);
        let end = indices.partition_point(|index| events[*index].at <= to).max(start);
        indices[start..end].iter().map(|index| &events[*index])
    }

    /// Returns the monitors that left the quorum between `previous` and `election`, or restarted during `election`.
    fn missing_members(&self, previous: Option<&Election>, election: &Election) -> Vec<usize> {
        match previous {
            Some(previous) if !previous.is_initial_quorum() => {
                let monmap = self.monmap_after(election);
                let mut mons = previous.known_members().to_vec();
                mons.retain(|&mon| {
                    self.has_restarted_after_timeout(mon, election) || is_missing_from_quorum(mon, election, monmap)
                });
                mons
            }
            initial_quorum => self.missing_at_first_election(initial_quorum, election),
        }
    }

    /// Like [`Self::missing_members`], for the first logged election. The quorum before it is `initial_quorum`, or
    /// unknown.
    fn missing_at_first_election(&self, initial_quorum: Option<&Election>, election: &Election) -> Vec<usize> {
        // The previous quorum may be a guess, so rely on it only if the election's reason is consistent with a failure.
        let may_follow_failure =
            matches!(election.reason, Reason::Unknown | Reason::Lease | Reason::PeonLost | Reason::AcceptTimeout);
        if !may_follow_failure {
            return Vec::new();
        }

        let election_end = election.victory_or_start();
        let monmap = self.monmap_after(election);
        let has_left = |mon| {
            // A monitor that has just started was down when the logs began, so it never left the quorum.
            is_missing_from_quorum(mon, election, monmap)
                && self.find_start(mon, Instant(i64::MIN), election_end).is_none()
        };
        if let Some(initial_quorum) = initial_quorum {
            let members = initial_quorum.known_members().iter().copied();
            return members.filter(|&mon| self.has_restarted_after_timeout(mon, election) || has_left(mon)).collect();
        }

        // The previous quorum is unknown, so assume that it included every member of the monmap.
        let may_be_added_later = |mon| monmap.is_none() && self.may_be_added_after(mon, election_end);
        let mut mons = victories::monmap_members(self.merged_log, election_end);
        mons.retain(|&mon| has_left(mon) && !may_be_added_later(mon));
        mons
    }

    /// Returns the members of the monmap after `election`, if that monmap was logged.
    fn monmap_after(&self, election: &Election) -> Option<&[usize]> {
        let monmap = self.merged_log.monmap_after(election.victory_or_start())?;
        Some(self.merged_log.listed_mons(monmap))
    }

    fn has_restarted_after_timeout(&self, mon: usize, election: &Election) -> bool {
        matches!(election.reason, Reason::Lease | Reason::PeonLost)
            && self.find_start(mon, election.at, election.victory_or_start()).is_some()
    }

    /// Whether `mon` may have joined the monmap after `at`. A new monitor gets the highest rank, so this holds if its
    /// rank and all higher ones first appear later.
    fn may_be_added_after(&self, mon: usize, at: Instant) -> bool {
        let mons = &self.merged_log.mons;
        let Some(own_rank) = mons[mon].first_rank else { return false };
        mons.iter()
            .filter(|other| other.first_rank.is_some_and(|rank| rank >= own_rank))
            .all(|other| other.first_ranked_at.is_some_and(|ranked_at| ranked_at > at))
    }

    /// Detects a leader that failed after the last election, when too few monitors remained to hold another.
    fn final_leader_loss(&self, last_decided: &Election, last_election: Option<&Election>) -> Option<Absence> {
        // An election with no known quorum followed, so `last_decided` does not describe the end of the logs.
        if last_election.is_some_and(|election| election.quorum.is_none()) {
            return None;
        }

        let leader = last_decided.won_by?;
        let later_events = self.merged_log.events_after(last_decided.won_at?);
        let timeout = later_events.iter().find(|event| event.kind == EventKind::LeaseTimeout && event.mon != leader)?;
        Some(Absence {
            mon: leader,
            failure_window: LEADER_DETECTION.failure_window(timeout.at),
            detected_at: timeout.at,
            is_failure_detected: true,
            lines: vec![timeout.line],
        })
    }

    /// Infers when `mon` failed from the timeout that another monitor logged, or else from the start of `election`.
    fn infer_absence(&self, mon: usize, previous: Option<&Election>, election: &Election) -> Absence {
        let previous_won_at = previous.and_then(|previous| previous.won_at).unwrap_or(Instant(i64::MIN));
        let election_end = election.victory_or_start();
        let earliest_failure = previous_won_at.plus(1);
        let events = self.merged_log.between(earliest_failure, election_end);
        let was_leader = match previous {
            Some(previous) => previous.won_by == Some(mon),
            // A lease timeout means that the peons lost their leader, so assume that it was this monitor.
            None => events.iter().any(|event| event.kind == EventKind::LeaseTimeout),
        };

        let (timeout_kinds, delay): (&[EventKind], DetectionDelay) = if was_leader {
            (&[EventKind::LeaseTimeout], LEADER_DETECTION)
        } else {
            (&[EventKind::LeaseAckTimeout, EventKind::AcceptTimeout], PEON_DETECTION)
        };
        if let Some(timeout) = events.iter().find(|event| timeout_kinds.contains(&event.kind) && event.mon != mon) {
            return Absence {
                mon,
                failure_window: no_earlier_than(delay.failure_window(timeout.at), earliest_failure),
                detected_at: timeout.at,
                is_failure_detected: true,
                lines: [timeout.line].iter().chain(&election.lines).copied().collect(),
            };
        }

        let failure_window = if election.called_by == [mon] {
            // The monitor was running until it called the election.
            TimeBounds::at(election.at)
        } else {
            // If the previous leader is unknown, it may be any monitor that would have beaten the winner by rank.
            let outranks_winner = previous.is_none() && self.has_lower_rank_than_winner(mon, election);
            let delay = if was_leader || outranks_winner { UNLOGGED_LEADER_DETECTION } else { UNLOGGED_PEON_DETECTION };
            no_earlier_than(delay.failure_window(election.at), earliest_failure)
        };
        // With only the cluster log, assume that a timeout fired, because that log never records timeouts.
        let is_timeout_implied = was_leader || election.reason == Reason::PeonLost || self.has_only_cluster_log();
        // Assume no timeout if the two victories are less than a second apart, because no timeout fires that fast.
        let is_failure_detected = is_timeout_implied && election_end.since(previous_won_at) >= SECOND;
        Absence { mon, failure_window, detected_at: election.at, is_failure_detected, lines: election.lines.clone() }
    }

    fn has_lower_rank_than_winner(&self, mon: usize, election: &Election) -> bool {
        let rank_of = |mon: usize| self.merged_log.mons[mon].rank.unwrap_or(u8::MAX);
        election.won_by.is_some_and(|winner| rank_of(mon) < rank_of(winner))
    }

    fn has_only_cluster_log(&self) -> bool {
        self.merged_log.mons.iter().all(|mon| mon.log.is_none())
    }

    fn was_running(&self, mon: usize, from: Instant, to: Instant) -> bool {
        self.events_of(mon, from, to).any(shows_mon_running)
    }

    /// Whether a start or exit of an unidentified monitor, up to `until`, may explain the absence.
    fn may_have_exited(&self, absence: &Absence, until: Instant) -> bool {
        self.merged_log.has_unattributed_event(absence.failure_window.from.plus(-SECOND), until)
    }

    /// The time of the last event in the monitor's own log, up to `before`.
    fn last_logged_at(&self, mon: usize, before: Instant) -> Option<Instant> {
        let is_own = |event: &&MergedEvent| event.provenance == Provenance::Own;
        Some(self.events_of(mon, Instant(i64::MIN), before).rev().find(is_own)?.at)
    }

    fn find_start(&self, mon: usize, from: Instant, to: Instant) -> Option<&MergedEvent> {
        self.events_of(mon, from, to).find(|event| event.kind == EventKind::Started)
    }

    /// Whether a log line states why the monitor left.
    fn has_logged_cause(&self, absence: &Absence) -> bool {
        let is_departure = |event: &MergedEvent| {
            event.kind.ends_process() || matches!(event.kind, EventKind::QuorumExit | EventKind::NotParticipating)
        };
        // Also look for `ceph mon remove`, because it stops the removed monitor.
        let is_removal_command = |event: &MergedEvent| {
            event.kind == EventKind::Command
                && REMOVAL_COMMAND_INDEXES.contains(&event.number)
                && event.peer == Some(absence.mon)
        };

        let from = absence.failure_window.from.plus(-SECOND);
        self.events_of(absence.mon, from, absence.detected_at).any(is_departure)
            || self.merged_log.between(from, absence.detected_at).iter().any(is_removal_command)
    }

    /// Whether the absent monitor was running but cut off: its own lease timeout fired around `detected_at`, and it
    /// then called no election, which shows that it reached no majority.
    fn is_isolated(&self, absence: &Absence) -> bool {
        let mut nearby_events = self.events_of(
            absence.mon,
            absence.detected_at.plus(-MAX_TIMEOUT_SPREAD_US),
            absence.detected_at.plus(MAX_TIMEOUT_SPREAD_US),
        );
        let Some(timeout) = nearby_events.find(|event| event.kind == EventKind::LeaseTimeout) else { return false };
        !self.events_of(absence.mon, timeout.at, timeout.at.plus(3 * SECOND)).any(is_call)
    }

    /// Records the incidents for monitors that rejoined the quorum in `election`.
    fn record_returns(&mut self, absences: &[Absence], election: &Election) {
        let returned_at = election.victory_or_start();
        // If any of the returning monitors was running while absent, assume that a network partition cut them all off.
        let was_partitioned = absences.iter().any(|absence| {
            self.kept_running(absence, election)
                && self.find_start(absence.mon, absence.failure_window.from, returned_at).is_none()
        });

        for absence in absences {
            if self.has_logged_cause(absence) {
                continue;
            }
            if let Some(start) = self.find_start(absence.mon, absence.failure_window.from, returned_at) {
                let when = absence.stop_window(self.last_logged_at(absence.mon, start.at.plus(-1)), start.at);
                self.incidents.push(absence.to_incident(Kind::Stop, when, Some(start.at)));
                continue;
            }

            // Do not report a healthy monitor that only missed one election and rejoined in the next.
            let is_isolated = self.is_isolated(absence);
            let is_brief = returned_at.since(absence.detected_at) < MAX_REJOIN_DELAY_US;
            let may_be_healthy = !absence.is_failure_detected || self.kept_running(absence, election);
            if !is_isolated && is_brief && may_be_healthy {
                continue;
            }

            let (kind, return_window) = self.classify_return(absence, election, was_partitioned || is_isolated);
            self.incidents.push(absence.to_incident(kind, absence.failure_window, Some(return_window.to)));
            let back = Incident::new(Kind::Back, vec![absence.mon], return_window, Certainty::Inferred);
            self.incidents.push(Incident { lines: election.lines.clone(), ..back });
        }
    }

    /// Whether the absent monitor was running between its failure and the election in which it returned.
    fn kept_running(&self, absence: &Absence, election: &Election) -> bool {
        // Ignore the second before the election, in which a hung monitor resumes.
        let resumed_at = election.at.plus(-SECOND - MAX_TIE_US);
        self.was_running(absence.mon, absence.failure_window.to, resumed_at)
    }

    /// Returns the kind of fault that kept the monitor out of quorum until `election`, and when that fault ended.
    fn classify_return(&self, absence: &Absence, election: &Election, seems_cut_off: bool) -> (Kind, TimeBounds) {
        let returned_at = election.victory_or_start();
        let reconnect_window = TimeBounds {
            from: absence.failure_window.to.max(election.at.plus(-MAX_RECONNECT_DELAY_US)),
            to: returned_at,
        };
        // Leave the cause unknown if the logs have too little detail, or if the process may have exited.
        if !self.are_rounds_logged || self.may_have_exited(absence, returned_at) {
            return (Kind::Lost, reconnect_window);
        }
        if seems_cut_off {
            return (Kind::CutOff, reconnect_window);
        }

        // A monitor that logged nothing while absent, and then continued without a restart, was hung.
        let has_log = self.merged_log.mons[absence.mon].log.is_some();
        let first_activity = self
            .events_of(absence.mon, absence.detected_at, returned_at)
            .find(|event| shows_mon_running(event) && event.provenance == Provenance::Own);
        match first_activity {
            Some(first_activity) if has_log => (Kind::Freeze, TimeBounds::at(first_activity.at)),
            _ => (Kind::Lost, reconnect_window),
        }
    }

    /// Records the return of monitors that were already out of quorum when the logs began.
    fn record_initial_returns(&mut self, initial_quorum: &Election, election: &Election) {
        let initial_members = initial_quorum.known_members();
        if initial_members.is_empty() {
            return;
        }

        let when = TimeBounds { from: initial_quorum.at, to: election.victory_or_start() };
        let explains_return =
            |event: &MergedEvent| matches!(event.kind, EventKind::Started | EventKind::QuorumEnter | EventKind::Joined);
        for &mon in election.known_members() {
            if !initial_members.contains(&mon) && !self.events_of(mon, when.from, when.to).any(explains_return) {
                let incident = Incident::new(Kind::Back, vec![mon], when, Certainty::Inferred);
                self.incidents.push(Incident { lines: election.lines.clone(), ..incident });
            }
        }
    }

    /// Returns the incident for a monitor that is still out of quorum at the end of the logs.
    fn ongoing_incident(&self, absence: &Absence) -> Option<Incident> {
        let Absence { mon, failure_window, detected_at, .. } = *absence;
        let is_isolated = self.is_isolated(absence);
        let may_be_healthy = !is_isolated && self.may_rejoin_soon(absence);
        if may_be_healthy || self.has_logged_cause(absence) {
            return None;
        }

        // The monitor has not rejoined the quorum, so even a restart leaves the incident unresolved.
        if let Some(restart) = self.find_start(mon, failure_window.from, self.logs_end) {
            let last_seen_at = self.last_logged_at(mon, restart.at.plus(-1));
            return Some(absence.to_incident(Kind::Stop, absence.stop_window(last_seen_at, failure_window.to), None));
        }

        // Count only activity after the detection, because the process may have stopped at any time until then.
        let is_alive = is_isolated || self.was_running(mon, detected_at.plus(SECOND), self.logs_end);
        if is_alive && self.are_rounds_logged && !self.may_have_exited(absence, self.logs_end) {
            return Some(absence.to_incident(Kind::CutOff, failure_window, None));
        }

        // A log that ends before the failure was detected suggests that the process stopped.
        if let Some((_, log_end)) = self.merged_log.mons[mon].log
            && log_end <= detected_at
        {
            let last_seen_at = self.last_logged_at(mon, self.logs_end).map_or(log_end, |at| at.max(log_end));
            let when = absence.stop_window(Some(last_seen_at), failure_window.to);
            return Some(absence.to_incident(Kind::Stop, when, None));
        }
        Some(absence.to_incident(Kind::Lost, failure_window, None))
    }

    /// Whether the monitor was still running after its supposed failure, and the logs end before it had time to rejoin.
    fn may_rejoin_soon(&self, absence: &Absence) -> bool {
        self.logs_end.since(absence.detected_at) < MAX_REJOIN_DELAY_US
            && self.was_running(absence.mon, absence.failure_window.to, self.logs_end)
    }

    /// Records a stop before each restart for which no stop was logged or inferred from an election.
    fn record_implied_stops(&mut self, elections: &[Election]) {
        let explained_starts = self.explained_starts();
        let mut stops = Vec::new();
        for mon in 0..self.merged_log.mons.len() {
            let all_events = self.events_of(mon, Instant(i64::MIN), Instant(i64::MAX));
            let mut previous_start = Instant(i64::MIN);
            for start in all_events.filter(|event| event.kind == EventKind::Started) {
                if !explained_starts.contains(&(mon, start.at)) {
                    stops.extend(self.implied_stop(start, previous_start, elections));
                }
                previous_start = start.at.plus(1);
            }
        }
        self.incidents.extend(stops);
    }

    /// Returns the monitor and the time of each start that follows a stop in `incidents`.
    fn explained_starts(&self) -> BTreeSet<(usize, Instant)> {
        let mut starts = BTreeSet::new();
        for stop in self.incidents.iter().filter(|incident| incident.kind == Kind::Stop) {
            for &mon in &stop.monitors {
                // A stop remains unresolved if the monitor restarted but has not rejoined the quorum.
                let next_start = || self.find_start(mon, stop.when.from, self.logs_end).map(|start| start.at);
                if let Some(started_at) = stop.resolved_at.or_else(next_start) {
                    starts.insert((mon, started_at));
                }
            }
        }
        starts
    }

    /// Returns the stop that must have preceded `start`, if the monitor was running and logged no exit.
    fn implied_stop(&self, start: &MergedEvent, previous_start: Instant, elections: &[Election]) -> Option<Incident> {
        if self.events_of(start.mon, previous_start, start.at).any(|event| event.kind.ends_process()) {
            return None;
        }

        let mut from = self.last_member_at(start, previous_start, elections)?;
        if let Some(logged_at) = self.last_logged_at(start.mon, start.at.plus(-1))
            && logged_at >= previous_start
        {
            from = from.max(logged_at);
        }
        let when = TimeBounds { from, to: self.latest_stop_time(from, start.at) };
        let incident = Incident::new(Kind::Stop, vec![start.mon], when, Certainty::Inferred);
        Some(Incident { lines: vec![start.line], resolved_at: Some(start.at), ..incident })
    }

    /// Returns when the process before `start` is known to have been a member of the cluster.
    fn last_member_at(&self, start: &MergedEvent, previous_start: Instant, elections: &[Election]) -> Option<Instant> {
        let earlier_count = elections.partition_point(|election| election.victory_or_start() < start.at);
        let last_election = elections[..earlier_count]
            .iter()
            .rev()
            .take_while(|election| election.victory_or_start() >= previous_start && !election.is_initial_quorum())
            .find(|election| election.known_members().contains(&start.mon));
        if let Some(election) = last_election {
            return Some(election.victory_or_start());
        }

        // Before the first logged start, accept a line that shows the monitor's rank as proof that it was running.
        // Other lines may come from `--mkfs` or a failed start. Ignore the second before the start, because journal
        // timestamps can be that early.
        if previous_start != Instant(i64::MIN) {
            return None;
        }
        let monitor = &self.merged_log.mons[start.mon];
        let (log_start, _) = monitor.log?;
        monitor.first_ranked_at.filter(|at| (log_start..start.at.plus(-SECOND)).contains(at))
    }

    /// Returns the time by which a monitor must have stopped, if it logged nothing between `last_seen_at` and
    /// `restarted_at`. A timeout in that gap is a peer's, and a running monitor would have logged a timeout or a call
    /// of its own within one lease interval of it.
    fn latest_stop_time(&self, last_seen_at: Instant, restarted_at: Instant) -> Instant {
        // An earlier timeout proves nothing, because the monitor was seen within one lease interval of it.
        let search_start = last_seen_at.plus(LEASE_INTERVAL_US);
        let gap_events = self.merged_log.between(search_start, restarted_at);
        let Some(timeout) = gap_events.iter().find(|event| event.kind == EventKind::LeaseTimeout) else {
            return restarted_at;
        };

        // The monitor had stopped by the deadline for its own timeout, unless an election was called first.
        let deadline = timeout.at.plus(LEASE_INTERVAL_US);
        let has_call = gap_events.iter().any(|event| is_call(event) && event.at <= deadline);
        if has_call { restarted_at } else { deadline.min(restarted_at) }
    }
}

/// Merges simultaneous incidents of the same kind.
fn merge_simultaneous(incidents: Vec<Incident>) -> Vec<Incident> {
    let mut merged_incidents: Vec<Incident> = Vec::new();
    for mut incident in incidents {
        let simultaneous_incident = merged_incidents.iter_mut().rev().take(16).find(|other| {
            let overlaps = other.when.from <= incident.when.to && incident.when.from <= other.when.to;
            other.kind == incident.kind && overlaps && !other.monitors.contains(&incident.monitors[0])
        });
        let Some(merged) = simultaneous_incident else {
            merged_incidents.push(incident);
            continue;
        };

        merged.monitors.extend(&incident.monitors);
        merged.monitors.sort_unstable();
        merged.when.from = merged.when.from.min(incident.when.from);
        merged.when.to = merged.when.to.max(incident.when.to);
        merged.resolved_at = merged.resolved_at.max(incident.resolved_at);
        incident.lines.retain(|line| !merged.lines.contains(line));
        merged.lines.extend(incident.lines);
    }
    merged_incidents
}
