//! Finds the winner, time, quorum and epoch of each election victory.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::input::instant::Instant;

use super::elections::is_call;
use super::merge::{MergedEvent, MergedLog};
use crate::evidence::logs::parse::event::EventKind;

/// Maximum time between log lines that are attributed to the same victory.
const MAX_VICTORY_SPREAD_US: i64 = 500_000;
/// Maximum delay between an election and the resulting health update.
const MAX_HEALTH_DELAY_US: i64 = 60_000_000;
/// Maximum time by which a peon's report of a victory can follow the first report.
const MAX_PEON_REPORT_DELAY_US: i64 = 5_000_000;
/// How long after an election call a commit may still come from the old leader.
const MAX_OLD_COMMIT_DELAY_US: i64 = 15_000_000;
/// Maximum gap between two calls that are attributed to the same election, if nothing else is logged.
const MAX_CALL_GAP_US: i64 = 60_000_000;

/// The outcome of an election that a monitor won.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Victory {
    /// The time of the victory. If `has_exact_time` is false, this is only an estimate for sorting.
    pub(crate) at: Instant,
    pub(crate) has_exact_time: bool,
    pub(crate) winner: Option<usize>,
    /// The members in order of rank, or empty if unknown.
    pub(crate) quorum: Vec<usize>,
    pub(crate) epoch: Option<u32>,
    /// Whether the winner announced the victory, in its own log or in the cluster log.
    is_announced: bool,
    pub(crate) line: Option<u32>,
}

impl Victory {
    /// Creates a victory that no line reports, with an unknown winner, quorum and epoch.
    const fn inferred(at: Instant) -> Self {
        Self {
            at,
            has_exact_time: false,
            winner: None,
            quorum: Vec::new(),
            epoch: None,
            is_announced: false,
            line: None,
        }
    }

    fn may_have_epoch(&self, epoch: u32) -> bool {
        self.epoch.is_none_or(|known_epoch| known_epoch == epoch)
    }
}

/// Returns the epoch of the election round that the event starts, or `None` if it starts no round.
pub(crate) const fn started_round(event: &MergedEvent) -> Option<u32> {
    round_epoch(event.kind, event.number)
}

/// Converts the epoch in a log line to the odd epoch of the election round that the line starts.
pub(crate) const fn round_epoch(kind: EventKind, epoch: u32) -> Option<u32> {
    match kind {
        EventKind::RoundStarted if epoch.is_multiple_of(2) => Some(epoch.saturating_add(1)),
        EventKind::RoundStarted | EventKind::FirstBoot => Some(epoch),
        EventKind::RoundBumped => Some(epoch.saturating_add(2)),
        _ => None,
    }
}

pub(crate) fn find(merged_log: &MergedLog) -> Vec<Victory> {
    let mut victories: Vec<Victory> = Vec::new();
    let mut round_by_mon: BTreeMap<usize, u32> = BTreeMap::new();
    for event in &merged_log.events {
        if let Some(epoch) = started_round(event) {
            round_by_mon.insert(event.mon, epoch);
        }
        match event.kind {
            EventKind::NewLeader | EventKind::WinElection => {
                record_win(merged_log, event, &mut round_by_mon, &mut victories)
            }
            EventKind::LoseElection | EventKind::VictoryReceived => {
                record_peon_report(merged_log, event, &mut victories)
            }
            _ => {}
        }
    }

    victories.extend(infer_from_epochs(merged_log, &victories));
    victories.extend(infer_from_states(merged_log, &victories));
    victories.extend(infer_from_call_gaps(merged_log, &victories));
    victories.sort_by_key(|victory| victory.at);
    victories.extend(infer_from_commits(merged_log, &victories));
    victories.sort_by_key(|victory| (victory.at, victory.epoch));
    fill_epochs(merged_log, &mut victories);
    victories
}

fn record_win(
    merged_log: &MergedLog,
    event: &MergedEvent,
    round_by_mon: &mut BTreeMap<usize, u32>,
    victories: &mut Vec<Victory>,
) {
    let quorum = merged_log.listed_mons(event).to_vec();
    let logged_epoch = (event.kind == EventKind::WinElection).then_some(event.number);
    // The winner starts a round before each victory. Without a new round, this line repeats the previous victory.
    let round = round_by_mon.remove(&event.mon);
    // A victory normally has the epoch after its round's. A standalone monitor needs no votes, so after its first boot
    // (round 1), its epoch rises by only one per election.
    let is_standalone_reelection = merged_log.mons.len() <= 1 && round != Some(1);
    let inferred_epoch = if is_standalone_reelection { round } else { round.map(|round| round.saturating_add(1)) };
    let epoch = logged_epoch.or(inferred_epoch);

    let same_victory = recent_wins(victories, event.mon, event.at, MAX_VICTORY_SPREAD_US).find(|victory| {
        // Match a victory that only peons have reported so far, because they may log it before the winner does.
        let is_peon_report = !victory.is_announced && epoch.is_none_or(|epoch| victory.may_have_epoch(epoch));
        let is_repetition = victory.quorum == quorum && round.is_none();
        is_peon_report || is_repetition
    });
    if let Some(victory) = same_victory {
        victory.epoch = logged_epoch.or(victory.epoch).or(epoch);
        victory.quorum = quorum;
        if !victory.is_announced {
            victory.at = event.at;
            victory.line = Some(event.line);
            victory.is_announced = true;
        }
        return;
    }

    victories.push(Victory {
        at: event.at,
        has_exact_time: true,
        winner: Some(event.mon),
        quorum,
        epoch,
        is_announced: true,
        line: Some(event.line),
    });
}

/// Returns the victories of `winner` from less than `max_age_us` before `now`, newest first.
fn recent_wins(
    victories: &mut [Victory],
    winner: usize,
    now: Instant,
    max_age_us: i64,
) -> impl Iterator<Item = &mut Victory> {
    victories
        .iter_mut()
        .rev()
        .take_while(move |victory| now.since(victory.at) < max_age_us)
        .filter(move |victory| victory.winner == Some(winner))
}

/// Records a victory that a peon logged.
fn record_peon_report(merged_log: &MergedLog, event: &MergedEvent, victories: &mut Vec<Victory>) {
    let Some(winner) = event.peer else { return };
    // Round up to the victory's even epoch, because the elector may still log the election's odd one.
    let epoch = event.number.saturating_add(event.number % 2);
    let quorum = merged_log.listed_mons(event).to_vec();

    let same_victory = recent_wins(victories, winner, event.at, MAX_PEON_REPORT_DELAY_US)
        .find(|victory| victory.may_have_epoch(epoch));
    if let Some(victory) = same_victory {
        victory.epoch = Some(epoch);
        if victory.quorum.is_empty() {
            victory.quorum = quorum;
        }
        return;
    }

    victories.push(Victory {
        at: event.at,
        has_exact_time: true,
        winner: Some(winner),
        quorum,
        epoch: Some(epoch),
        is_announced: false,
        line: Some(event.line),
    });
}

/// Infers victories from epochs: a new even epoch between two rounds of a monitor means that an election was won.
fn infer_from_epochs(merged_log: &MergedLog, victories: &[Victory]) -> Vec<Victory> {
    let mut known_epochs: BTreeSet<u32> = victories.iter().filter_map(|victory| victory.epoch).collect();
    let mut last_call_by_mon: BTreeMap<usize, (Instant, u32)> = BTreeMap::new();
    let mut inferred_victories = Vec::new();
    for event in &merged_log.events {
        let Some(epoch) = started_round(event) else { continue };
        let previous_call = last_call_by_mon.insert(event.mon, (event.at, epoch));
        let Some((last_call_at, last_epoch)) = previous_call else { continue };

        let shows_victory =
            event.kind == EventKind::RoundStarted && event.number.is_multiple_of(2) && event.number > last_epoch;
        let next_index = victories.partition_point(|victory| victory.at <= last_call_at);
        let is_already_recorded = victories.get(next_index).is_some_and(|victory| victory.at <= event.at);
        if shows_victory && !is_already_recorded && known_epochs.insert(event.number) {
            inferred_victories.push(Victory { epoch: Some(event.number), ..Victory::inferred(last_call_at.plus(1)) });
        }
    }
    inferred_victories
}

/// Infers victories from monitors that are in a quorum after their call, even if no line names the winner.
fn infer_from_states(merged_log: &MergedLog, victories: &[Victory]) -> Vec<Victory> {
    let mut last_call_by_mon: BTreeMap<usize, (Instant, Option<u32>)> = BTreeMap::new();
    let mut known_epochs: BTreeSet<u32> = victories.iter().filter_map(|victory| victory.epoch).collect();
    let mut victory_times: BTreeSet<Instant> = victories.iter().map(|victory| victory.at).collect();
    let mut inferred_victories: Vec<Victory> = Vec::new();
    for event in &merged_log.events {
        if is_call(event) {
            last_call_by_mon.insert(event.mon, (event.at, started_round(event)));
        }
        if event.kind != EventKind::InQuorum {
            continue;
        }
        let Some((called_at, round)) = last_call_by_mon.remove(&event.mon) else { continue };

        let epoch = round.map(|round| round.saturating_add(round % 2));
        let is_already_recorded = epoch.is_some_and(|epoch| known_epochs.contains(&epoch))
            || victory_times.range(called_at..=event.at.plus(MAX_VICTORY_SPREAD_US)).next().is_some();
        if !is_already_recorded {
            let at = called_at.plus(1);
            known_epochs.extend(epoch);
            victory_times.insert(at);
            inferred_victories.push(Victory { winner: event.peer, epoch, ..Victory::inferred(at) });
        }
    }
    inferred_victories
}

/// Infers victories from commits: a leader that commits after an election call has a quorum, even if its victory was
/// not logged.
fn infer_from_commits(merged_log: &MergedLog, victories: &[Victory]) -> Vec<Victory> {
    let mut last_call = None;
    let mut inferred_victories = Vec::new();
    for event in &merged_log.events {
        if is_call(event) {
            last_call = Some(event);
        }
        if event.kind != EventKind::Commit {
            continue;
        }
        let Some(call) = last_call.take() else { continue };

        let (earlier_victories, later_victories) =
            victories.split_at(victories.partition_point(|victory| victory.at < call.at));
        // Ignore a call from outside the quorum, because it need not end that quorum.
        let is_caller_out_of_quorum =
            earlier_victories.last().is_some_and(|last| last.is_announced && !last.quorum.contains(&call.mon));
        // Ignore a commit soon after the call: the old leader may commit once more before the proposal reaches it.
        let is_commit_explained = event.at.since(call.at) < MAX_OLD_COMMIT_DELAY_US
            || later_victories.first().is_some_and(|next| next.at <= event.at);
        if !is_caller_out_of_quorum && !is_commit_explained {
            inferred_victories.push(Victory { winner: Some(event.mon), ..Victory::inferred(call.at.plus(1)) });
        }
    }
    inferred_victories
}

/// Infers victories from gaps between calls, for logs without rounds or victories, such as `grep calling` output. A
/// long gap implies a winner, because an undecided election is retried every few seconds.
fn infer_from_call_gaps(merged_log: &MergedLog, victories: &[Victory]) -> Vec<Victory> {
    let calls: Vec<&MergedEvent> = merged_log.events.iter().filter(|event| is_call(event)).collect();
    // Skip logs that include victories or rounds: there, a call without a victory may come from an isolated monitor.
    if !victories.is_empty() || calls.iter().any(|event| started_round(event).is_some()) {
        return Vec::new();
    }

    calls
        .array_windows()
        .filter(|[call, next]| next.at.since(call.at) > MAX_CALL_GAP_US)
        .map(|[call, _]| Victory::inferred(call.at.plus(1)))
        .collect()
}

/// Returns the monmap's members at a victory, from the monmap or health check that is logged right after it.
pub(crate) fn monmap_members(merged_log: &MergedLog, at: Instant) -> Vec<usize> {
    let membership_event = merged_log
        .between(at, at.plus(MAX_HEALTH_DELAY_US))
        .iter()
        .take(1_000)
        .find(|event| matches!(event.kind, EventKind::Monmap | EventKind::MonDown | EventKind::MonDownCleared));
    let is_in_monmap = |mon: &usize| match membership_event {
        Some(event) if event.kind == EventKind::Monmap => merged_log.listed_mons(event).contains(mon),
        // A health check states the number of members, which excludes the higher ranks.
        Some(event) => merged_log.mons[*mon].first_rank.is_none_or(|rank| u32::from(rank) < event.number),
        None => true,
    };
    (0..merged_log.mons.len()).filter(|mon| merged_log.mons[*mon].is_member()).filter(is_in_monmap).collect()
}

/// Fills in missing epochs from the last seen epoch that a quorum member logs in the next election.
fn fill_epochs(merged_log: &MergedLog, victories: &mut [Victory]) {
    for index in 0..victories.len() {
        let victory = &victories[index];
        if victory.epoch.is_some() {
            continue;
        }
        let previous = victories[..index].last();
        let next = victories.get(index + 1);
        // Fall back on the last round that a member started, in case the winner's own log is missing.
        victories[index].epoch = epoch_seen_after(merged_log, victory, next)
            .or_else(|| epoch_from_last_round(merged_log, victory, previous));
    }
}

fn epoch_seen_after(merged_log: &MergedLog, victory: &Victory, next: Option<&Victory>) -> Option<u32> {
    merged_log
        .events_after(victory.at)
        .iter()
        .take_while(|event| next.is_none_or(|next| event.at < next.at))
        .filter(|event| event.kind == EventKind::RoundStarted && victory.quorum.contains(&event.mon))
        .map(|event| event.number)
        .find(|epoch| *epoch > 0 && epoch.is_multiple_of(2))
}

fn epoch_from_last_round(merged_log: &MergedLog, victory: &Victory, previous: Option<&Victory>) -> Option<u32> {
    let from = previous.map_or(Instant(i64::MIN), |previous| previous.at.plus(1));
    let member_events = merged_log.between(from, victory.at).iter().filter(|event| victory.quorum.contains(&event.mon));
    let last_round = member_events.filter_map(started_round).max()?;
    Some(last_round.saturating_add(1))
}

/// Infers the leader and quorum from before the first logged victory.
pub(crate) fn initial_quorum(merged_log: &MergedLog, victories: &[Victory]) -> Option<Victory> {
    let first_victory = victories.first()?;
    let events = &merged_log.events;
    let (earlier_events, later_events) = events.split_at(events.partition_point(|event| event.at <= first_victory.at));

    let health_check = later_events
        .iter()
        .take_while(|event| event.at.since(first_victory.at) <= MAX_HEALTH_DELAY_US)
        .take(1_000)
        .find(|event| matches!(event.kind, EventKind::MonDownCleared | EventKind::MonDown));
    // Only a leader has these two timeouts.
    let timed_out_leader = earlier_events
        .iter()
        .find(|event| matches!(event.kind, EventKind::LeaseAckTimeout | EventKind::AcceptTimeout))
        .map(|event| event.mon);
    let lease_timeouts: Vec<&MergedEvent> =
        earlier_events.iter().filter(|event| event.kind == EventKind::LeaseTimeout).collect();
    if health_check.is_none() && timed_out_leader.is_none() && lease_timeouts.is_empty() {
        return None;
    }

    // A cleared `MON_DOWN` check lists the previous quorum.
    let quorum = match health_check {
        Some(event) if event.kind == EventKind::MonDownCleared => merged_log.listed_mons(event).to_vec(),
        _ => guess_initial_members(merged_log, first_victory, earlier_events, timed_out_leader),
    };
    let winner = timed_out_leader.or_else(|| guess_initial_leader(&quorum, &lease_timeouts, first_victory));
    Some(Victory { winner, quorum, ..Victory::inferred(events.first()?.at.plus(-1)) })
}

/// Returns the monitors that can have been in the quorum before `first_victory`, in order of rank.
fn guess_initial_members(
    merged_log: &MergedLog,
    first_victory: &Victory,
    earlier_events: &[MergedEvent],
    leader: Option<usize>,
) -> Vec<usize> {
    let is_new = |mon: usize| earlier_events.iter().any(|event| event.kind == EventKind::Joined && event.mon == mon);
    let mut members = monmap_members(merged_log, first_victory.at);
    members.retain(|mon| !is_new(*mon));
    members.sort_by_key(|mon| merged_log.mons[*mon].rank.unwrap_or(u8::MAX));

    // Exclude ranks below the leader's: with the classic strategy the lowest rank leads, so they were out of quorum.
    if let Some(leader_rank) = leader.and_then(|leader| merged_log.mons.get(leader)?.rank) {
        members.retain(|mon| merged_log.mons[*mon].rank.is_none_or(|rank| rank >= leader_rank));
    }
    members
}

/// Guesses which member of `quorum` led it before `first_victory`. Only peons log lease timeouts.
fn guess_initial_leader(quorum: &[usize], lease_timeouts: &[&MergedEvent], first_victory: &Victory) -> Option<usize> {
    let is_peon = |mon: usize| lease_timeouts.iter().any(|timeout| timeout.mon == mon);
    let mut candidates = quorum.iter().copied().filter(|mon| !is_peon(*mon));
    let first_candidate = candidates.clone().next()?;

    // Lease timeouts during a write need not mean that the leader failed: it may have been waiting for a lost peon.
    let was_leader_waiting =
        lease_timeouts.iter().all(|timeout| timeout.is_writing) && first_victory.winner == Some(first_candidate);
    if !lease_timeouts.is_empty()
        && !was_leader_waiting
        && let Some(lost_leader) = candidates.find(|mon| !first_victory.quorum.contains(mon))
    {
        return Some(lost_leader);
    }
    Some(first_candidate)
}
