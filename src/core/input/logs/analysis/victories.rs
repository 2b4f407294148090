//! Finds the winner, time, quorum and epoch of each election victory.

use std::collections::{BTreeMap, BTreeSet};

use crate::input::logs::analysis::elections::is_call;
use crate::input::logs::analysis::merge::{MergedEvent, MergedLog};
use crate::input::logs::parse::event::EventKind;
use crate::input::logs::parse::instant::Instant;

/// Maximum time between log lines that are attributed to the same victory.
const MAX_VICTORY_SPREAD_US: i64 = 500_000;
/// Maximum delay between an election and the resulting health update.
const MAX_HEALTH_DELAY_US: i64 = 60_000_000;

/// The outcome of an election that a monitor won.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::input) struct Victory {
    /// The time of the victory. If `has_exact_time` is false, this is only an estimate for sorting.
    pub(in crate::input) at: Instant,
    pub(in crate::input) has_exact_time: bool,
    pub(in crate::input) winner: Option<usize>,
    /// The members in order of rank, or empty if unknown.
    pub(in crate::input) quorum: Vec<usize>,
    pub(in crate::input) epoch: Option<u32>,
    /// Whether the winner announced the victory, in its own log or in the cluster log.
    pub(in crate::input) is_announced: bool,
    pub(in crate::input) line: Option<u32>,
}

/// Returns the epoch of the election round that the event starts, or `None` if it starts no round.
pub(in crate::input) const fn started_round(event: &MergedEvent) -> Option<u32> {
    round_epoch(event.kind, event.number)
}

/// Converts the epoch in a log line to the odd epoch of the election round that the line starts.
pub(in crate::input) const fn round_epoch(kind: EventKind, epoch: u32) -> Option<u32> {
    match kind {
        EventKind::RoundStarted if epoch.is_multiple_of(2) => Some(epoch.saturating_add(1)),
        EventKind::RoundStarted | EventKind::FirstBoot => Some(epoch),
        EventKind::RoundBumped => Some(epoch.saturating_add(2)),
        _ => None,
    }
}

pub(in crate::input) fn find(merged_log: &MergedLog) -> Vec<Victory> {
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
    // A standalone monitor needs no votes, so its epoch rises by only one per election.
    let epoch_increment = u32::from(merged_log.mons.len() > 1 || round == Some(1));
    let epoch = logged_epoch.or(round.map(|round| round.saturating_add(epoch_increment)));
    let recent_victories =
        victories.iter_mut().rev().take_while(|victory| event.at.since(victory.at) < MAX_VICTORY_SPREAD_US);
    let mut recent_victories = recent_victories.filter(|victory| victory.winner == Some(event.mon));
    let is_same_victory = |victory: &&mut Victory| {
        // Match a victory that only peons have reported so far, because they may log it before the winner does.
        let is_peon_report = !victory.is_announced
            && epoch.is_none_or(|epoch| victory.epoch.is_none_or(|known_epoch| known_epoch == epoch));
        is_peon_report || victory.quorum == quorum && round.is_none()
    };
    if let Some(victory) = recent_victories.find(is_same_victory) {
        victory.epoch = logged_epoch.or(victory.epoch).or(epoch);
        if !victory.is_announced {
            (victory.at, victory.line) = (event.at, Some(event.line));
        }
        (victory.quorum, victory.is_announced) = (quorum, true);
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

/// Records a victory that a peon logged.
fn record_peon_report(merged_log: &MergedLog, event: &MergedEvent, victories: &mut Vec<Victory>) {
    let Some(winner) = event.peer else { return };
    // Round up to the victory's even epoch, because the elector may still log the election's odd one.
    let epoch = event.number.saturating_add(event.number % 2);
    let quorum = merged_log.listed_mons(event).to_vec();
    let recent_victories =
        victories.iter_mut().rev().take_while(|victory| event.at.since(victory.at) < 10 * MAX_VICTORY_SPREAD_US);
    for victory in recent_victories.filter(|victory| victory.winner == Some(winner)) {
        if victory.epoch.is_none_or(|known_epoch| known_epoch == epoch) {
            victory.epoch = Some(epoch);
            if victory.quorum.is_empty() {
                victory.quorum = quorum;
            }
            return;
        }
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
            inferred_victories.push(Victory {
                at: last_call_at.plus(1),
                has_exact_time: false,
                winner: None,
                quorum: Vec::new(),
                epoch: Some(event.number),
                is_announced: false,
                line: None,
            });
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
            let (at, quorum) = (called_at.plus(1), Vec::new());
            known_epochs.extend(epoch);
            victory_times.insert(at);
            inferred_victories.push(Victory {
                at,
                has_exact_time: false,
                winner: event.peer,
                quorum,
                epoch,
                is_announced: false,
                line: None,
            });
        }
    }
    inferred_victories
}

/// Infers victories from commits: a leader that commits after an election call has a quorum, even if its victory was
/// not logged.
fn infer_from_commits(merged_log: &MergedLog, victories: &[Victory]) -> Vec<Victory> {
    let (mut last_call, mut inferred_victories) = (None, Vec::new());
    for event in &merged_log.events {
        if is_call(event) {
            last_call = Some(event);
        }
        let Some(call) = last_call.take_if(|_| event.kind == EventKind::Commit) else { continue };
        let (earlier_victories, later_victories) =
            victories.split_at(victories.partition_point(|victory| victory.at < call.at));
        let is_caller_out_of_quorum =
            earlier_victories.last().is_some_and(|last| last.is_announced && !last.quorum.contains(&call.mon));
        // Ignore a commit soon after the call: the old leader may commit once more before the proposal reaches it.
        let is_commit_explained = event.at.since(call.at) < MAX_HEALTH_DELAY_US / 4
            || later_victories.first().is_some_and(|next| next.at <= event.at);
        if !is_caller_out_of_quorum && !is_commit_explained {
            let (at, winner, quorum) = (call.at.plus(1), Some(event.mon), Vec::new());
            inferred_victories.push(Victory {
                at,
                has_exact_time: false,
                winner,
                quorum,
                epoch: None,
                is_announced: false,
                line: None,
            });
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
    let is_long_gap = |pair: &&[&MergedEvent]| pair[1].at.since(pair[0].at) > MAX_HEALTH_DELAY_US;
    let to_victory = |pair: &[&MergedEvent]| Victory {
        at: pair[0].at.plus(1),
        has_exact_time: false,
        winner: None,
        quorum: Vec::new(),
        epoch: None,
        is_announced: false,
        line: None,
    };
    calls.windows(2).filter(is_long_gap).map(to_victory).collect()
}

/// Returns the monmap's members at a victory, from the monmap or health check that is logged right after it.
pub(in crate::input) fn monmap_members(merged_log: &MergedLog, at: Instant) -> Vec<usize> {
    let later_events = &merged_log.events[merged_log.events.partition_point(|event| event.at < at)..];
    let mut following_events =
        later_events.iter().take_while(|event| event.at.since(at) <= MAX_HEALTH_DELAY_US).take(1_000);
    let membership_event = following_events
        .find(|event| matches!(event.kind, EventKind::Monmap | EventKind::MonDown | EventKind::MonDownCleared));
    let is_in_monmap = |mon: &usize| match membership_event {
        Some(event) if event.kind == EventKind::Monmap => merged_log.listed_mons(event).contains(mon),
        Some(event) => merged_log.mons[*mon].first_rank.is_none_or(|rank| u32::from(rank) < event.number),
        None => true,
    };
    (0..merged_log.mons.len()).filter(|mon| merged_log.mons[*mon].is_member()).filter(is_in_monmap).collect()
}

/// Fills in missing epochs from the last seen epoch that a quorum member logs in the next election.
fn fill_epochs(merged_log: &MergedLog, victories: &mut [Victory]) {
    for index in 0..victories.len() {
        if victories[index].epoch.is_some() {
            continue;
        }
        let (from, to) = (victories[index].at, victories.get(index + 1).map(|next| next.at));
        let next_index = merged_log.events.partition_point(|event| event.at <= from);
        let following_events =
            merged_log.events[next_index..].iter().take_while(|event| to.is_none_or(|to| event.at < to));
        let has_even_epoch = |event: &&MergedEvent| {
            event.kind == EventKind::RoundStarted && event.number.is_multiple_of(2) && event.number > 0
        };
        let members = &victories[index].quorum;
        let last_seen_epoch = following_events
            .filter(has_even_epoch)
            .find(|event| members.contains(&event.mon))
            .map(|event| event.number);
        victories[index].epoch = last_seen_epoch.or_else(|| {
            // Fall back on the last round that a member started, in case the winner's own log is missing.
            let previous_won_at = index.checked_sub(1).map(|previous| victories[previous].at);
            let earlier_events = merged_log.events[..next_index]
                .iter()
                .rev()
                .take_while(|event| previous_won_at.is_none_or(|since| event.at > since));
            let member_rounds = earlier_events.filter(|event| members.contains(&event.mon)).filter_map(started_round);
            member_rounds.max().map(|round| round.saturating_add(1))
        });
    }
}

/// Infers the leader and quorum from before the first logged victory.
pub(in crate::input) fn initial_quorum(merged_log: &MergedLog, victories: &[Victory]) -> Option<Victory> {
    let first_victory = victories.first()?;
    let events = &merged_log.events;
    let (earlier_events, later_events) = events.split_at(events.partition_point(|event| event.at <= first_victory.at));
    let following_events =
        later_events.iter().take_while(|event| event.at.since(first_victory.at) <= MAX_HEALTH_DELAY_US);
    let health_check =
        following_events.take(1_000).find(|event| matches!(event.kind, EventKind::MonDownCleared | EventKind::MonDown));
    let leader_timeout =
        earlier_events.iter().find(|event| matches!(event.kind, EventKind::LeaseAckTimeout | EventKind::AcceptTimeout));
    let timed_out_peons: Vec<usize> =
        earlier_events.iter().filter(|event| event.kind == EventKind::LeaseTimeout).map(|event| event.mon).collect();
    let mut possible_members = monmap_members(merged_log, first_victory.at);
    possible_members
        .retain(|mon| !earlier_events.iter().any(|event| event.kind == EventKind::Joined && event.mon == *mon));
    possible_members.sort_by_key(|mon| merged_log.mons[*mon].rank.unwrap_or(u8::MAX));
    // Exclude ranks below the leader's: with the classic strategy the lowest rank leads, so they were out of quorum.
    if let Some(leader) = leader_timeout.and_then(|event| merged_log.mons.get(event.mon)) {
        possible_members.retain(|mon| merged_log.mons[*mon].rank.is_none_or(|rank| Some(rank) >= leader.rank));
    }
    let quorum = match health_check {
        Some(event) if event.kind == EventKind::MonDownCleared => merged_log.listed_mons(event).to_vec(),
        _ if health_check.is_some() || leader_timeout.is_some() || !timed_out_peons.is_empty() => possible_members,
        _ => return None,
    };
    let mut possible_leaders = quorum.iter().copied().filter(|mon| !timed_out_peons.contains(mon));
    // Lease timeouts during a write need not mean that the leader failed: it may have been waiting for a lost peon.
    let was_leader_waiting =
        earlier_events.iter().all(|event| event.kind != EventKind::LeaseTimeout || event.is_writing)
            && possible_leaders.clone().next() == first_victory.winner;
    let lost_leader = possible_leaders
        .clone()
        .find(|mon| !timed_out_peons.is_empty() && !was_leader_waiting && !first_victory.quorum.contains(mon));
    let winner = leader_timeout.map(|event| event.mon).or(lost_leader).or_else(|| possible_leaders.next());
    let at = events.first()?.at.plus(-1);
    Some(Victory { at, has_exact_time: false, winner, quorum, epoch: None, is_announced: false, line: None })
}
