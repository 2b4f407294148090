//! Infers why monitors left the quorum, and when they returned.

use std::collections::BTreeSet;

use crate::input::logs::analysis::elections::is_call;
use crate::input::logs::analysis::incidents::{Incident, IncidentIndex, SECOND, shows_running};
use crate::input::logs::analysis::merge::{MergedEvent, MergedLog};
use crate::input::logs::analysis::victories;
use crate::input::logs::parse::commands::REMOVAL_COMMANDS;
use crate::input::logs::parse::event::{EventKind, Provenance};
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, Reason, Sure, When};

/// The longest and shortest time from a leader's failure to a peon's timeout, which fires 10 s after the last lease.
/// Includes a margin for busy hosts.
pub(super) const LEADER_LOSS_DELAY_US: (i64, i64) = (10_700_000, 6_300_000);
/// The longest and shortest time from a peon's failure to the leader's timeout, which fires 10 s after the first
/// unacknowledged lease.
const PEON_LOSS_DELAY_US: (i64, i64) = (13_700_000, 9_300_000);
const LEASE_INTERVAL_US: i64 = 3 * SECOND;
/// Maximum time for a healthy monitor that missed an election to call the next one.
const MAX_REJOIN_DELAY_US: i64 = 12 * SECOND;
/// Maximum time between the timeouts that fire on the two sides of a network fault.
const MAX_TIMEOUT_SPREAD_US: i64 = 8 * SECOND;
/// Maximum time for monitors to reconnect after a link is repaired.
const MAX_RECONNECT_DELAY_US: i64 = 75 * SECOND;

/// A monitor that has been out of quorum since an election.
struct Absence {
    mon: usize,
    when: When,
    /// When the remaining quorum members detected the failure.
    detected_at: Instant,
    /// Whether a failure was detected. If not, the monitor may be healthy and have only missed the election.
    is_detected: bool,
    lines: Vec<u32>,
}

pub(in crate::input) fn find(
    merged: &MergedLog,
    elections: &[Election],
    broken_links: &[Incident],
    logs_end: Instant,
) -> Vec<Incident> {
    let has_rounds = merged
        .events
        .iter()
        .any(|event| matches!(event.kind, EventKind::Round | EventKind::RoundBumped | EventKind::FirstBoot));
    let events_by_mon = vec![Vec::new(); merged.mons.len()];
    let mut tracker = AbsenceTracker { merged, events_by_mon, has_rounds, logs_end, incidents: Vec::new() };
    for (index, event) in merged.events.iter().enumerate().filter(|(_, event)| event.mon < merged.mons.len()) {
        tracker.events_by_mon[event.mon].push(index);
    }
    let decided: Vec<&Election> = elections.iter().filter(|election| election.quorum.is_some()).collect();
    let mut absences: Vec<Absence> = Vec::new();
    for (index, election) in decided.iter().enumerate().filter(|(_, election)| !election.is_initial_quorum()) {
        let quorum = election.quorum.as_deref().unwrap_or_default();
        let previous = index.checked_sub(1).map(|previous| decided[previous]);
        for mon in tracker.missing_members(previous, election) {
            if !absences.iter().any(|absence| absence.mon == mon) {
                absences.push(tracker.infer_absence(mon, previous, election));
            }
        }
        if let Some(initial) = previous.filter(|previous| previous.is_initial_quorum()) {
            tracker.record_initial_returns(initial, election);
        }
        let (ended, remaining): (Vec<Absence>, Vec<Absence>) =
            absences.drain(..).partition(|absence| quorum.contains(&absence.mon));
        absences = remaining;
        tracker.record_returns(ended, election, election.won_at.unwrap_or(election.at));
    }
    if let Some(last) = decided.last() {
        absences.extend(tracker.final_leader_loss(last, elections.last()));
    }
    tracker.record_unreturned(absences);
    tracker.record_implied_stops(elections);
    let mut incidents = tracker.incidents;
    // Drop losses and returns during a broken link, because the elections that it causes also exclude healthy monitors.
    let broken_links = IncidentIndex::new(broken_links, |link| link.kind == Kind::BrokenLink);
    incidents.retain(|incident| {
        !broken_links.recent(incident.when.to.plus(MAX_TIMEOUT_SPREAD_US)).any(|link| {
            let overlaps =
                incident.when.to >= link.when.from && link.until.is_none_or(|until| incident.when.from <= until);
            overlaps && matches!(incident.kind, Kind::CutOff | Kind::Lost | Kind::Back | Kind::Freeze)
        })
    });
    merge_simultaneous(incidents)
}

/// Converts monitors' absences from the quorum into incidents.
struct AbsenceTracker<'a> {
    merged: &'a MergedLog,
    events_by_mon: Vec<Vec<usize>>,
    /// Whether the logs include election rounds, rather than only calls and victories.
    has_rounds: bool,
    logs_end: Instant,
    incidents: Vec<Incident>,
}

impl AbsenceTracker<'_> {
    /// Returns the events of `mon` in `from..=to`.
    fn events(&self, mon: usize, from: Instant, to: Instant) -> impl DoubleEndedIterator<Item = &MergedEvent> {
        let indices = &self.events_by_mon[mon];
        let events = &self.merged.events;
        let first = indices.partition_point(|index| events[*index].at < from);
        let last = indices.partition_point(|index| events[*index].at <= to).max(first);
        indices[first..last].iter().map(|index| &events[*index])
    }

    /// The members of the previous quorum that are not in this one, or that restarted during the election.
    fn missing_members(&self, previous: Option<&Election>, election: &Election) -> Vec<usize> {
        let is_loss =
            matches!(election.reason, Reason::Unknown | Reason::Lease | Reason::PeonLost | Reason::AcceptTimeout);
        let until = election.won_at.unwrap_or(election.at);
        let monmap = self.merged.monmap_after(until).map(|monmap| self.merged.list(monmap));
        let is_removed = |mon: &usize| election.reason == Reason::Monmap && monmap.is_some_and(|it| !it.contains(mon));
        let is_missing = |mon: &usize| !election.quorum.as_ref().is_some_and(|it| it.contains(mon)) && !is_removed(mon);
        let is_detected = matches!(election.reason, Reason::Lease | Reason::PeonLost);
        let has_restarted = |mon: &usize| is_detected && self.find_start(*mon, election.at, until).is_some();
        match previous.and_then(|previous| Some((previous, previous.quorum.as_ref()?))) {
            Some((previous, quorum)) if is_loss || !previous.is_initial_quorum() => {
                // Exclude a monitor that has just started: it was down when the logs began, so it never left the
                // quorum.
                let has_started = |mon: &usize| self.find_start(*mon, Instant(i64::MIN), until).is_some();
                let is_new = |mon: &usize| previous.is_initial_quorum() && has_started(mon) && !has_restarted(mon);
                let absent = quorum.iter().copied().filter(|mon| is_missing(mon) || has_restarted(mon));
                absent.filter(|mon| !is_new(mon)).collect()
            }
            // The previous quorum is unknown, so assume that it included every member of the monmap.
            None if is_loss => {
                let has_started = |mon: &usize| self.find_start(*mon, Instant(i64::MIN), until).is_some();
                let absent = victories::members(self.merged, until).into_iter().filter(is_missing);
                absent
                    .filter(|mon| !has_started(mon) && (monmap.is_some() || !self.may_be_added_after(*mon, until)))
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether `mon` may have joined the monmap after `at`. A new monitor gets the highest rank, so this holds if its
    /// rank and all higher ones first appear later.
    fn may_be_added_after(&self, mon: usize, at: Instant) -> bool {
        let monitor = &self.merged.mons[mon];
        let mut same_or_higher = self.merged.mons.iter().filter(|other| other.first_rank >= monitor.first_rank);
        same_or_higher.all(|other| other.ranked_at > Some(at))
    }

    /// Detects a leader that failed after the last election, when too few monitors remained to hold another.
    fn final_leader_loss(&self, last: &Election, latest: Option<&Election>) -> Option<Absence> {
        let (leader, won_at) = (last.won_by?, last.won_at?);
        if latest.is_some_and(|latest| latest.quorum.is_none()) {
            return None;
        }
        let events = &self.merged.events;
        let mut after = events[events.partition_point(|event| event.at <= won_at)..].iter();
        let timeout = after.find(|event| event.kind == EventKind::LeaseTimeout && event.mon != leader)?;
        let when =
            When { from: timeout.at.plus(-LEADER_LOSS_DELAY_US.0), to: timeout.at.plus(-LEADER_LOSS_DELAY_US.1) };
        Some(Absence { mon: leader, when, detected_at: timeout.at, is_detected: true, lines: vec![timeout.line] })
    }

    fn infer_absence(&self, mon: usize, previous: Option<&Election>, election: &Election) -> Absence {
        let since = previous.and_then(|before| before.won_at).unwrap_or(Instant(i64::MIN));
        let until = election.won_at.unwrap_or(election.at);
        let events = &self.merged.events;
        let events = &events
            [events.partition_point(|event| event.at <= since)..events.partition_point(|event| event.at <= until)];
        let is_leader = match previous {
            Some(before) => before.won_by == Some(mon),
            None => events.iter().any(|event| event.kind == EventKind::LeaseTimeout),
        };
        let (timeout_kinds, delay): (&[EventKind], (i64, i64)) = if is_leader {
            (&[EventKind::LeaseTimeout], LEADER_LOSS_DELAY_US)
        } else {
            (&[EventKind::LeaseAckTimeout, EventKind::AcceptTimeout], PEON_LOSS_DELAY_US)
        };
        let timeout = events.iter().find(|event| timeout_kinds.contains(&event.kind) && event.mon != mon);
        let detected_at = timeout.map_or(election.at, |timeout| timeout.at);
        let rank = |mon: usize| self.merged.mons[mon].rank.unwrap_or(u8::MAX);
        let may_have_led = is_leader || previous.is_none() && election.won_by.is_some_and(|new| rank(mon) < rank(new));
        // Without a logged timeout, a peon may have been running until the election began.
        let delay = if timeout.is_some() {
            delay
        } else {
            (PEON_LOSS_DELAY_US.0, if may_have_led { LEADER_LOSS_DELAY_US.1 } else { 0 })
        };
        let when = if timeout.is_none() && election.called_by == [mon] {
            // The monitor was running until it called the election.
            When::at(election.at)
        } else {
            let [from, to] = [delay.0, delay.1].map(|micros| detected_at.plus(-micros).max(since.plus(1)));
            When { from, to }
        };
        let lines = timeout.map(|timeout| timeout.line).into_iter().chain(election.lines.iter().copied()).collect();
        // With only the cluster log, assume that a timeout fired, because that log never records timeouts.
        let is_cluster_log_only = || !self.merged.mons.iter().any(|mon| mon.log.is_some());
        let is_implied = is_leader || election.reason == Reason::PeonLost || is_cluster_log_only();
        // Assume no timeout if the two victories are less than a second apart, because no timeout fires that fast.
        let is_detected = timeout.is_some() || is_implied && until.since(since) >= SECOND;
        Absence { mon, when, detected_at, is_detected, lines }
    }

    fn add_incident(&mut self, kind: Kind, absence: &Absence, when: When, certainty: Sure, until: Option<Instant>) {
        let incident = Incident::new(kind, vec![absence.mon], when, certainty);
        self.incidents.push(Incident { lines: absence.lines.clone(), until, ..incident });
    }

    /// The time of the last event in the monitor's own log, up to `before`.
    fn last_logged_at(&self, mon: usize, before: Instant) -> Option<Instant> {
        let is_own = |event: &&MergedEvent| event.provenance == Provenance::Own;
        Some(self.events(mon, Instant(i64::MIN), before).rev().find(is_own)?.at)
    }

    fn find_start(&self, mon: usize, from: Instant, to: Instant) -> Option<&MergedEvent> {
        self.events(mon, from, to).find(|event| event.kind == EventKind::Started)
    }

    /// Whether a log line states why the monitor left.
    fn is_explained(&self, absence: &Absence, until: Instant) -> bool {
        let explains = |event: &MergedEvent| {
            event.kind.ends_process() || matches!(event.kind, EventKind::QuorumExit | EventKind::NotParticipating)
        };
        let from = absence.when.from.plus(-SECOND);
        let events = &self.merged.events;
        let later = &events[events.partition_point(|event| event.at < from)..];
        // Also look for `ceph mon remove`, because it stops the removed monitor.
        let is_removed = |event: &MergedEvent| {
            event.kind == EventKind::Command
                && REMOVAL_COMMANDS.contains(&event.number)
                && event.peer == Some(absence.mon)
        };
        self.events(absence.mon, from, until).any(explains)
            || later.iter().take_while(|event| event.at <= until).any(is_removed)
    }

    /// Whether the absent monitor was running but cut off: its own lease timeout fired around `detected_at`, and it
    /// then called no election.
    fn is_isolated(&self, absence: &Absence) -> bool {
        let mut nearby = self.events(
            absence.mon,
            absence.detected_at.plus(-MAX_TIMEOUT_SPREAD_US),
            absence.detected_at.plus(MAX_TIMEOUT_SPREAD_US),
        );
        let timeout_at = nearby.find(|event| event.kind == EventKind::LeaseTimeout).map(|event| event.at);
        timeout_at.is_some_and(|at| !self.events(absence.mon, at, at.plus(3 * SECOND)).any(is_call))
    }

    /// Records the incidents for monitors that rejoined the quorum in `election`.
    fn record_returns(&mut self, absences: Vec<Absence>, election: &Election, at: Instant) {
        // If any of the returning monitors was running while absent, assume that a network partition cut them all off.
        let kept_running =
            |absence: &Absence| self.events(absence.mon, absence.when.to, election.at.plus(-SECOND)).any(shows_running);
        let was_cut = absences
            .iter()
            .any(|absence| self.find_start(absence.mon, absence.when.from, at).is_none() && kept_running(absence));
        for absence in absences {
            if self.is_explained(&absence, absence.detected_at) {
                continue;
            }
            if let Some(start) = self.find_start(absence.mon, absence.when.from, at).copied() {
                let last_seen_at = self.last_logged_at(absence.mon, start.at.plus(-1)).unwrap_or(absence.when.from);
                let to = absence.when.to.min(start.at);
                let when = When { from: absence.when.from.max(last_seen_at).min(to), to };
                self.add_incident(Kind::Stop, &absence, when, Sure::Concluded, Some(start.at));
                continue;
            }
            let was_active = || self.events(absence.mon, absence.when.to, election.at.plus(-SECOND)).any(shows_running);
            let is_isolated = self.is_isolated(&absence);
            if !is_isolated
                && at.since(absence.detected_at) < MAX_REJOIN_DELAY_US
                && (!absence.is_detected || was_active())
            {
                continue;
            }
            let first_activity = self
                .events(absence.mon, absence.detected_at, at)
                .find(|event| shows_running(event) && event.provenance == Provenance::Own);
            let has_log = self.has_rounds && self.merged.mons[absence.mon].log.is_some();
            let reconnect_window =
                When { from: absence.when.to.max(election.at.plus(-MAX_RECONNECT_DELAY_US)), to: at };
            let (kind, return_window) = match first_activity {
                _ if self.merged.has_anonymous_event(absence.when.from.plus(-SECOND), at) => {
                    (Kind::Lost, reconnect_window)
                }
                _ if (was_cut || is_isolated) && self.has_rounds => (Kind::CutOff, reconnect_window),
                Some(first_activity) if has_log => (Kind::Freeze, When::at(first_activity.at)),
                _ => (Kind::Lost, reconnect_window),
            };
            self.add_incident(kind, &absence, absence.when, Sure::Concluded, Some(return_window.to));
            self.add_incident(
                Kind::Back,
                &Absence { lines: election.lines.clone(), ..absence },
                return_window,
                Sure::Concluded,
                None,
            );
        }
    }

    /// Records the return of monitors that were already out of quorum when the logs began.
    fn record_initial_returns(&mut self, initial: &Election, election: &Election) {
        let members = |election: &Election| election.quorum.clone().unwrap_or_default();
        let (initial_members, at) = (members(initial), election.won_at.unwrap_or(election.at));
        for mon in members(election).into_iter().filter(|mon| !initial_members.contains(mon)) {
            let is_logged = |event: &MergedEvent| {
                matches!(event.kind, EventKind::Started | EventKind::QuorumEnter | EventKind::Joined)
            };
            if !initial_members.is_empty() && !self.events(mon, initial.at, at).any(is_logged) {
                let when = When { from: initial.at, to: at };
                let incident = Incident::new(Kind::Back, vec![mon], when, Sure::Concluded);
                self.incidents.push(Incident { lines: election.lines.clone(), ..incident });
            }
        }
    }

    fn record_unreturned(&mut self, absences: Vec<Absence>) {
        for absence in absences {
            let was_active = self.events(absence.mon, absence.when.to, self.logs_end).any(shows_running);
            let is_isolated = self.is_isolated(&absence);
            if !is_isolated && self.logs_end.since(absence.detected_at) < MAX_REJOIN_DELAY_US && was_active
                || self.is_explained(&absence, absence.detected_at)
            {
                continue;
            }
            let start = self.find_start(absence.mon, absence.when.from, self.logs_end).copied();
            let is_alive = self.events(absence.mon, absence.detected_at.plus(SECOND), self.logs_end).any(shows_running);
            let log = self.merged.mons[absence.mon].log;
            let last_seen_at = self.last_logged_at(absence.mon, start.map_or(self.logs_end, |start| start.at.plus(-1)));
            let last_seen_at = last_seen_at.max(log.map(|(_, to)| to).filter(|_| start.is_none()));
            let stop_window = When {
                from: absence.when.from.max(last_seen_at.unwrap_or(absence.when.from)).min(absence.when.to),
                to: absence.when.to,
            };
            let may_have_left = self.merged.has_anonymous_event(absence.when.from.plus(-SECOND), self.logs_end);
            match log {
                _ if start.is_some() => self.add_incident(Kind::Stop, &absence, stop_window, Sure::Concluded, None),
                _ if (is_alive || is_isolated) && self.has_rounds && !may_have_left => {
                    self.add_incident(Kind::CutOff, &absence, absence.when, Sure::Concluded, None)
                }
                Some((_, to)) if to <= absence.detected_at => {
                    self.add_incident(Kind::Stop, &absence, stop_window, Sure::Concluded, None)
                }
                _ => self.add_incident(Kind::Lost, &absence, absence.when, Sure::Concluded, None),
            }
        }
    }

    /// Records a stop before each restart for which no stop was logged or inferred from an election.
    fn record_implied_stops(&mut self, elections: &[Election]) {
        let stops = self.incidents.iter().filter(|incident| incident.kind == Kind::Stop);
        let stops = stops.flat_map(|stop| stop.monitors.iter().map(|mon| (*mon, stop.until)));
        let known_stops: BTreeSet<(usize, Option<Instant>)> = stops.collect();
        let end_of = |election: &Election| election.won_at.unwrap_or(election.at);
        for mon in 0..self.merged.mons.len() {
            let starts =
                self.events(mon, Instant(i64::MIN), Instant(i64::MAX)).filter(|event| event.kind == EventKind::Started);
            let starts: Vec<(Instant, u32)> = starts.map(|event| (event.at, event.line)).collect();
            let mut since = Instant(i64::MIN);
            for (start, line) in starts {
                let previous_start = std::mem::replace(&mut since, start.plus(1));
                let is_logged = |event: &MergedEvent| event.kind.ends_process();
                if known_stops.contains(&(mon, Some(start))) || self.events(mon, previous_start, start).any(is_logged) {
                    continue;
                }
                let earlier = elections[..elections.partition_point(|election| end_of(election) < start)].iter().rev();
                let mut earlier =
                    earlier.take_while(|election| end_of(election) >= previous_start && !election.is_initial_quorum());
                let was_member =
                    |election: &&Election| election.quorum.as_ref().is_some_and(|quorum| quorum.contains(&mon));
                let logged = self.last_logged_at(mon, start.plus(-1)).filter(|last| *last >= previous_start);
                let log_start = self.merged.mons[mon].log.map_or(start, |(from, _)| from);
                // Before the first logged start, accept a line that shows the monitor's rank as proof that it was
                // running. Other lines may come from `--mkfs` or a failed start. Ignore the second before the start,
                // because journal timestamps can be that early.
                let ranked_at = self.merged.mons[mon]
                    .ranked_at
                    .filter(|at| previous_start == Instant(i64::MIN) && (log_start..start.plus(-SECOND)).contains(at));
                let Some(last_member_at) = earlier.find(was_member).map(end_of).or(ranked_at) else { continue };
                let from = logged.map_or(last_member_at, |logged| logged.max(last_member_at));
                // If a peer's lease timed out and no election was called, the monitor had stopped by then. Otherwise it
                // would have logged a timeout or a call too.
                let gap_events = self.merged.between(from.plus(LEASE_INTERVAL_US), start);
                let timeout = gap_events.iter().find(|event| event.kind == EventKind::LeaseTimeout);
                let to = timeout
                    .map(|event| event.at.plus(LEASE_INTERVAL_US))
                    .filter(|to| *to < start && !gap_events.iter().any(|event| is_call(event) && event.at <= *to));
                let when = When { from, to: to.unwrap_or(start) };
                let incident = Incident::new(Kind::Stop, vec![mon], when, Sure::Concluded);
                self.incidents.push(Incident { lines: vec![line], until: Some(start), ..incident });
            }
        }
    }
}

/// Merges simultaneous incidents of the same kind.
fn merge_simultaneous(incidents: Vec<Incident>) -> Vec<Incident> {
    let mut merged: Vec<Incident> = Vec::new();
    for incident in incidents {
        let existing = merged.iter_mut().rev().take(16).find(|other| {
            let overlaps = other.when.from <= incident.when.to && incident.when.from <= other.when.to;
            other.kind == incident.kind && overlaps && !other.monitors.contains(&incident.monitors[0])
        });
        let Some(existing) = existing else {
            merged.push(incident);
            continue;
        };
        existing.monitors.extend(&incident.monitors);
        existing.monitors.sort_unstable();
        existing.when =
            When { from: existing.when.from.min(incident.when.from), to: existing.when.to.max(incident.when.to) };
        existing.until = existing.until.max(incident.until);
        existing
            .lines
            .extend(incident.lines.iter().filter(|line| !existing.lines.contains(line)).copied().collect::<Vec<_>>());
    }
    merged
}
