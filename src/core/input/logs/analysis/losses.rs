//! Infers why monitors left the quorum, and when they returned.

use std::collections::BTreeSet;

use crate::input::logs::analysis::elections::is_call;
use crate::input::logs::analysis::incidents::{Incident, SECOND, Timeline, is_alive};
use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::analysis::victories;
use crate::input::logs::parse::commands::REMOVE;
use crate::input::logs::parse::event::{EventKind, Seen};
use crate::input::logs::parse::instant::Instant;
use crate::input::logs::run::{Election, Kind, Reason, Sure, When};

/// The longest and shortest time from a failure to its timeout, with a margin for busy hosts. The timeout fires 10 s
/// after the last lease (on a peon) or after the first unacknowledged lease (on the leader).
pub(super) const LEADER_LOST: (i64, i64) = (10_700_000, 6_300_000);
const PEON_LOST: (i64, i64) = (13_700_000, 9_300_000);
const LEASE_INTERVAL: i64 = 3 * SECOND;
/// A monitor that an election merely left out calls the next one within this time.
const MAX_REJOIN_DELAY: i64 = 12 * SECOND;
/// The timeouts on both sides of a network fault are at most this far apart.
const MAX_TIMEOUT_SPREAD: i64 = 8 * SECOND;
/// Monitors reconnect within this time after a link is repaired.
const MAX_RECONNECT_DELAY: i64 = 75 * SECOND;

/// A monitor that has been out of quorum since an election.
struct Absence {
    mon: usize,
    when: When,
    /// When the others detected the failure.
    missed: Instant,
    /// Whether a failure was detected. Otherwise the election may only have left it out.
    is_missed: bool,
    lines: Vec<u32>,
}

pub(in crate::input) fn find(
    merged: &Merged,
    elections: &[Election],
    broken: &[Incident],
    end: Instant,
) -> Vec<Incident> {
    let has_details = merged
        .acts
        .iter()
        .any(|act| matches!(act.what, EventKind::Round | EventKind::RoundBumped | EventKind::FirstBoot));
    let by_mon = vec![Vec::new(); merged.mons.len()];
    let mut tracker = Tracker { merged, by_mon, has_details, end, found: Vec::new() };
    for (index, act) in merged.acts.iter().enumerate().filter(|(_, act)| act.mon < merged.mons.len()) {
        tracker.by_mon[act.mon].push(index);
    }
    let won: Vec<&Election> = elections.iter().filter(|election| election.quorum.is_some()).collect();
    let mut gone: Vec<Absence> = Vec::new();
    for (index, election) in won.iter().enumerate().filter(|(_, election)| !election.is_reign()) {
        let quorum = election.quorum.as_deref().unwrap_or_default();
        let before = index.checked_sub(1).map(|before| won[before]);
        for mon in tracker.missing(before, election) {
            if !gone.iter().any(|gone| gone.mon == mon) {
                gone.push(tracker.gone(mon, before, election));
            }
        }
        if let Some(reign) = before.filter(|before| before.is_reign()) {
            tracker.record_initial_returns(reign, election);
        }
        let (back, still): (Vec<Absence>, Vec<Absence>) = gone.drain(..).partition(|gone| quorum.contains(&gone.mon));
        gone = still;
        tracker.returned(back, election, election.won_at.unwrap_or(election.at));
    }
    if let Some(last) = won.last() {
        gone.extend(tracker.final_leader_loss(last, elections.last()));
    }
    tracker.record_unreturned(gone);
    tracker.record_implied_stops(elections);
    let mut found = tracker.found;
    // The elections that a broken link causes also leave out healthy monitors.
    let broken = Timeline::of(broken, |link| link.kind == Kind::BrokenLink);
    found.retain(|incident| {
        !broken.recent(incident.when.to.plus(MAX_TIMEOUT_SPREAD)).any(|link| {
            let is_then =
                incident.when.to >= link.when.from && link.until.is_none_or(|until| incident.when.from <= until);
            is_then && matches!(incident.kind, Kind::CutOff | Kind::Lost | Kind::Back | Kind::Freeze)
        })
    });
    joined(found)
}

struct Tracker<'a> {
    merged: &'a Merged,
    by_mon: Vec<Vec<usize>>,
    /// Whether the logs have more than calls and victories.
    has_details: bool,
    end: Instant,
    found: Vec<Incident>,
}

impl Tracker<'_> {
    /// A monitor's events in a period, both ends included.
    fn acts(&self, mon: usize, from: Instant, to: Instant) -> impl DoubleEndedIterator<Item = &Act> {
        let indices = &self.by_mon[mon];
        let acts = &self.merged.acts;
        let first = indices.partition_point(|index| acts[*index].at < from);
        let last = indices.partition_point(|index| acts[*index].at <= to).max(first);
        indices[first..last].iter().map(|index| &acts[*index])
    }

    /// The members of the previous quorum that are not in this one, or that restarted during the election.
    fn missing(&self, before: Option<&Election>, election: &Election) -> Vec<usize> {
        let is_loss =
            matches!(election.reason, Reason::Unknown | Reason::Lease | Reason::PeonLost | Reason::AcceptTimeout);
        let until = election.won_at.unwrap_or(election.at);
        let monmap = self.merged.monmap_after(until).map(|monmap| self.merged.list(monmap));
        let is_removed = |mon: &usize| election.reason == Reason::Monmap && monmap.is_some_and(|it| !it.contains(mon));
        let missing = |mon: &usize| !election.quorum.as_ref().is_some_and(|it| it.contains(mon)) && !is_removed(mon);
        let is_missed = matches!(election.reason, Reason::Lease | Reason::PeonLost);
        let has_restarted = |mon: &usize| is_missed && self.start(*mon, election.at, until).is_some();
        match before.and_then(|before| Some((before, before.quorum.as_ref()?))) {
            Some((before, quorum)) if is_loss || !before.is_reign() => {
                // A monitor that has just started was already down when the logs began.
                let starts = |mon: &usize| self.start(*mon, Instant(i64::MIN), until).is_some();
                let is_new = |mon: &usize| before.is_reign() && starts(mon) && !has_restarted(mon);
                let gone = quorum.iter().copied().filter(|mon| missing(mon) || has_restarted(mon));
                gone.filter(|mon| !is_new(mon)).collect()
            }
            // The previous quorum is unknown, so every member of the monmap is expected.
            None if is_loss => {
                let starts = |mon: &usize| self.start(*mon, Instant(i64::MIN), until).is_some();
                let gone = victories::members(self.merged, until).into_iter().filter(missing);
                gone.filter(|mon| !starts(mon) && (monmap.is_some() || !self.may_be_added_after(*mon, until))).collect()
            }
            _ => Vec::new(),
        }
    }

    /// A new monitor gets the highest rank, so a rank that appears only later may not have existed yet.
    fn may_be_added_after(&self, mon: usize, at: Instant) -> bool {
        let own = &self.merged.mons[mon];
        let mut same_or_higher = self.merged.mons.iter().filter(|other| other.first_rank >= own.first_rank);
        same_or_higher.all(|other| other.ranked_at > Some(at))
    }

    /// A leader that fails after the last election, when too few monitors remain to hold another.
    fn final_leader_loss(&self, last: &Election, latest: Option<&Election>) -> Option<Absence> {
        let (leader, won_at) = (last.won_by?, last.won_at?);
        if latest.is_some_and(|latest| latest.quorum.is_none()) {
            return None;
        }
        let acts = &self.merged.acts;
        let mut after = acts[acts.partition_point(|act| act.at <= won_at)..].iter();
        let missed = after.find(|act| act.what == EventKind::LeaseTimeout && act.mon != leader)?;
        let when = When { from: missed.at.plus(-LEADER_LOST.0), to: missed.at.plus(-LEADER_LOST.1) };
        Some(Absence { mon: leader, when, missed: missed.at, is_missed: true, lines: vec![missed.line] })
    }

    fn gone(&self, mon: usize, before: Option<&Election>, election: &Election) -> Absence {
        let since = before.and_then(|before| before.won_at).unwrap_or(Instant(i64::MIN));
        let until = election.won_at.unwrap_or(election.at);
        let acts = &self.merged.acts;
        let acts = &acts[acts.partition_point(|act| act.at <= since)..acts.partition_point(|act| act.at <= until)];
        let is_leader = match before {
            Some(before) => before.won_by == Some(mon),
            None => acts.iter().any(|act| act.what == EventKind::LeaseTimeout),
        };
        let (whats, delay): (&[EventKind], (i64, i64)) = if is_leader {
            (&[EventKind::LeaseTimeout], LEADER_LOST)
        } else {
            (&[EventKind::LeaseAckTimeout, EventKind::AcceptTimeout], PEON_LOST)
        };
        let sign = acts.iter().find(|act| whats.contains(&act.what) && act.mon != mon);
        let missed = sign.map_or(election.at, |sign| sign.at);
        let rank = |mon: usize| self.merged.mons[mon].rank.unwrap_or(u8::MAX);
        let may_have_led = is_leader || before.is_none() && election.won_by.is_some_and(|new| rank(mon) < rank(new));
        // Without a timeout in the logs, a peon may have been there until the election began.
        let delay = if sign.is_some() { delay } else { (PEON_LOST.0, if may_have_led { LEADER_LOST.1 } else { 0 }) };
        let when = if sign.is_none() && election.called_by == [mon] {
            // The monitor was running until it called the election.
            When::at(election.at)
        } else {
            let [from, to] = [delay.0, delay.1].map(|before| missed.plus(-before).max(since.plus(1)));
            When { from, to }
        };
        let lines = sign.map(|sign| sign.line).into_iter().chain(election.lines.iter().copied()).collect();
        // The cluster log has no timeouts.
        let is_quiet = || !self.merged.mons.iter().any(|mon| mon.log.is_some());
        let is_implied = is_leader || election.reason == Reason::PeonLost || is_quiet();
        // Two victories within a second are a race: no failure is detected that fast.
        let is_missed = sign.is_some() || is_implied && until.since(since) >= SECOND;
        Absence { mon, when, missed, is_missed, lines }
    }

    fn push(&mut self, kind: Kind, gone: &Absence, when: When, is: Sure, until: Option<Instant>) {
        let incident = Incident::new(kind, vec![gone.mon], when, is);
        self.found.push(Incident { lines: gone.lines.clone(), until, ..incident });
    }

    /// The time of the last event in the monitor's own log, up to `before`.
    fn last_logged(&self, mon: usize, before: Instant) -> Option<Instant> {
        let own = |act: &&Act| act.seen == Seen::Own;
        Some(self.acts(mon, Instant(i64::MIN), before).rev().find(own)?.at)
    }

    fn start(&self, mon: usize, from: Instant, to: Instant) -> Option<&Act> {
        self.acts(mon, from, to).find(|act| act.what == EventKind::Starts)
    }

    /// Whether a log line states why the monitor left.
    fn is_explained(&self, gone: &Absence, until: Instant) -> bool {
        let says = |act: &Act| act.what.ends() || matches!(act.what, EventKind::Exits | EventKind::Absent);
        let from = gone.when.from.plus(-SECOND);
        let acts = &self.merged.acts;
        let all = &acts[acts.partition_point(|act| act.at < from)..];
        // `ceph mon remove` also stops the monitor.
        let is_removed =
            |act: &Act| act.what == EventKind::Commands && REMOVE.contains(&act.number) && act.peer == Some(gone.mon);
        self.acts(gone.mon, from, until).any(says) || all.iter().take_while(|act| act.at <= until).any(is_removed)
    }

    /// Whether the absent monitor's own lease timeout fired at about the same time, and it then reached no majority.
    fn is_isolated(&self, gone: &Absence) -> bool {
        let mut near = self.acts(gone.mon, gone.missed.plus(-MAX_TIMEOUT_SPREAD), gone.missed.plus(MAX_TIMEOUT_SPREAD));
        let missed = near.find(|act| act.what == EventKind::LeaseTimeout).map(|act| act.at);
        missed.is_some_and(|at| !self.acts(gone.mon, at, at.plus(3 * SECOND)).any(is_call))
    }

    fn returned(&mut self, back: Vec<Absence>, election: &Election, at: Instant) {
        // If one of the monitors that return together kept running, they were cut off together.
        let alive = |gone: &Absence| self.acts(gone.mon, gone.when.to, election.at.plus(-SECOND)).any(is_alive);
        let was_cut = back.iter().any(|gone| self.start(gone.mon, gone.when.from, at).is_none() && alive(gone));
        for gone in back {
            if self.is_explained(&gone, gone.missed) {
                continue;
            }
            if let Some(start) = self.start(gone.mon, gone.when.from, at).copied() {
                let last = self.last_logged(gone.mon, start.at.plus(-1)).unwrap_or(gone.when.from);
                let to = gone.when.to.min(start.at);
                let when = When { from: gone.when.from.max(last).min(to), to };
                self.push(Kind::Stop, &gone, when, Sure::Concluded, Some(start.at));
                continue;
            }
            let lives = || self.acts(gone.mon, gone.when.to, election.at.plus(-SECOND)).any(is_alive);
            let is_isolated = self.is_isolated(&gone);
            if !is_isolated && at.since(gone.missed) < MAX_REJOIN_DELAY && (!gone.is_missed || lives()) {
                continue;
            }
            let first = self.acts(gone.mon, gone.missed, at).find(|act| is_alive(act) && act.seen == Seen::Own);
            let has_log = self.has_details && self.merged.mons[gone.mon].log.is_some();
            let returned = When { from: gone.when.to.max(election.at.plus(-MAX_RECONNECT_DELAY)), to: at };
            let (kind, back) = match first {
                _ if self.merged.has_anonymous_event(gone.when.from.plus(-SECOND), at) => (Kind::Lost, returned),
                _ if (was_cut || is_isolated) && self.has_details => (Kind::CutOff, returned),
                Some(first) if has_log => (Kind::Freeze, When::at(first.at)),
                _ => (Kind::Lost, returned),
            };
            self.push(kind, &gone, gone.when, Sure::Concluded, Some(back.to));
            self.push(Kind::Back, &Absence { lines: election.lines.clone(), ..gone }, back, Sure::Concluded, None);
        }
    }

    /// Records the return of monitors that were already out of quorum when the logs began.
    fn record_initial_returns(&mut self, reign: &Election, election: &Election) {
        let members = |election: &Election| election.quorum.clone().unwrap_or_default();
        let (before, at) = (members(reign), election.won_at.unwrap_or(election.at));
        for mon in members(election).into_iter().filter(|mon| !before.contains(mon)) {
            let is_logged = |act: &Act| matches!(act.what, EventKind::Starts | EventKind::Enters | EventKind::Joins);
            if !before.is_empty() && !self.acts(mon, reign.at, at).any(is_logged) {
                let when = When { from: reign.at, to: at };
                let incident = Incident::new(Kind::Back, vec![mon], when, Sure::Concluded);
                self.found.push(Incident { lines: election.lines.clone(), ..incident });
            }
        }
    }

    fn record_unreturned(&mut self, gone: Vec<Absence>) {
        for gone in gone {
            let lives = self.acts(gone.mon, gone.when.to, self.end).any(is_alive);
            let is_isolated = self.is_isolated(&gone);
            if !is_isolated && self.end.since(gone.missed) < MAX_REJOIN_DELAY && lives
                || self.is_explained(&gone, gone.missed)
            {
                continue;
            }
            let start = self.start(gone.mon, gone.when.from, self.end).copied();
            let is_alive = self.acts(gone.mon, gone.missed.plus(SECOND), self.end).any(is_alive);
            let log = self.merged.mons[gone.mon].log;
            let last = self.last_logged(gone.mon, start.map_or(self.end, |start| start.at.plus(-1)));
            let last = last.max(log.map(|(_, to)| to).filter(|_| start.is_none()));
            let narrow =
                When { from: gone.when.from.max(last.unwrap_or(gone.when.from)).min(gone.when.to), to: gone.when.to };
            let may_have_left = self.merged.has_anonymous_event(gone.when.from.plus(-SECOND), self.end);
            match log {
                _ if start.is_some() => self.push(Kind::Stop, &gone, narrow, Sure::Concluded, None),
                _ if (is_alive || is_isolated) && self.has_details && !may_have_left => {
                    self.push(Kind::CutOff, &gone, gone.when, Sure::Concluded, None)
                }
                Some((_, to)) if to <= gone.missed => self.push(Kind::Stop, &gone, narrow, Sure::Concluded, None),
                _ => self.push(Kind::Lost, &gone, gone.when, Sure::Concluded, None),
            }
        }
    }

    /// A start implies an earlier stop, even if no election shows it.
    fn record_implied_stops(&mut self, elections: &[Election]) {
        let stops = self.found.iter().filter(|incident| incident.kind == Kind::Stop);
        let stops = stops.flat_map(|stop| stop.monitors.iter().map(|mon| (*mon, stop.until)));
        let known: BTreeSet<(usize, Option<Instant>)> = stops.collect();
        let at = |election: &Election| election.won_at.unwrap_or(election.at);
        for mon in 0..self.merged.mons.len() {
            let starts =
                self.acts(mon, Instant(i64::MIN), Instant(i64::MAX)).filter(|act| act.what == EventKind::Starts);
            let starts: Vec<(Instant, u32)> = starts.map(|act| (act.at, act.line)).collect();
            let mut since = Instant(i64::MIN);
            for (start, line) in starts {
                let before = std::mem::replace(&mut since, start.plus(1));
                let is_logged = |act: &Act| act.what.ends();
                if known.contains(&(mon, Some(start))) || self.acts(mon, before, start).any(is_logged) {
                    continue;
                }
                let earlier = elections[..elections.partition_point(|election| at(election) < start)].iter().rev();
                let mut earlier = earlier.take_while(|election| at(election) >= before && !election.is_reign());
                let was_in =
                    |election: &&Election| election.quorum.as_ref().is_some_and(|quorum| quorum.contains(&mon));
                let logged = self.last_logged(mon, start.plus(-1)).filter(|last| *last >= before);
                let log_start = self.merged.mons[mon].log.map_or(start, |(from, _)| from);
                // Lines without a rank may be from `--mkfs`, and those after an earlier start from a failed attempt.
                // A journal can date the lines of this start up to a second early.
                let ranked_at = self.merged.mons[mon]
                    .ranked_at
                    .filter(|at| before == Instant(i64::MIN) && (log_start..start.plus(-SECOND)).contains(at));
                let Some(member) = earlier.find(was_in).map(at).or(ranked_at) else { continue };
                let from = logged.map_or(member, |logged| logged.max(member));
                // A monitor that was still running when the leases stopped would have logged a timeout or a call too.
                let silence = self.merged.between(from.plus(LEASE_INTERVAL), start);
                let timeout = silence.iter().find(|act| act.what == EventKind::LeaseTimeout);
                let to = timeout
                    .map(|act| act.at.plus(LEASE_INTERVAL))
                    .filter(|to| *to < start && !silence.iter().any(|act| is_call(act) && act.at <= *to));
                let when = When { from, to: to.unwrap_or(start) };
                let incident = Incident::new(Kind::Stop, vec![mon], when, Sure::Concluded);
                self.found.push(Incident { lines: vec![line], until: Some(start), ..incident });
            }
        }
    }
}

/// Merges simultaneous incidents of the same kind.
fn joined(found: Vec<Incident>) -> Vec<Incident> {
    let mut joined: Vec<Incident> = Vec::new();
    for incident in found {
        let same = joined.iter_mut().rev().take(16).find(|other| {
            let is_then = other.when.from <= incident.when.to && incident.when.from <= other.when.to;
            other.kind == incident.kind && is_then && !other.monitors.contains(&incident.monitors[0])
        });
        let Some(same) = same else {
            joined.push(incident);
            continue;
        };
        same.monitors.extend(&incident.monitors);
        same.monitors.sort_unstable();
        same.when = When { from: same.when.from.min(incident.when.from), to: same.when.to.max(incident.when.to) };
        same.until = same.until.max(incident.until);
        same.lines.extend(incident.lines.iter().filter(|line| !same.lines.contains(line)).copied().collect::<Vec<_>>());
    }
    joined
}
