//! Finds losses of quorum and monmap changes in the logs, for use in the diagnosis.

use std::collections::BTreeSet;

use monscope_core::input::instant::{Instant, SECOND};

use super::elections::{MAX_ROUND_US, is_call};
use super::incidents::{Incident, JOINED_MONMAP, MIN_FAILED_ELECTION_US, STARTED_AFTER_REMOVAL};
use super::merge::{MergedEvent, MergedLog};
use super::stalls::{self, Stall};
use super::victories::started_round;
use crate::evidence::logs::model::{Certainty, Election, Kind, Outage};
use crate::evidence::logs::parse::commands::MONMAP_COMMANDS;
use crate::evidence::logs::parse::event::EventKind;
use crate::evidence::observation::Period;
use crate::evidence::timeline::{ChangeRecord, ClusterChange, SettingChange};

/// Minimum duration of an election that is reported as an outage. An ordinary failover takes only a round or two.
const MIN_LONG_ELECTION_US: i64 = 20 * SECOND;

pub(crate) fn find(
    merged_log: &MergedLog,
    elections: &[Election],
    incidents: &[Incident],
    stalls: &[Stall],
    outages: &[Outage],
) -> Vec<ChangeRecord> {
    let mut records: Vec<ChangeRecord> = incidents.iter().filter_map(monmap_change).collect();
    records.extend(elections.iter().filter_map(|election| past_outage(merged_log, election, stalls)));
    if let Some(outage) = outages.last()
        && outage.to.is_none()
    {
        // Start after the last victory, because an outage can include quorums that ended before committing anything.
        let last_victory_at = elections
            .iter()
            .rfind(|election| election.is_decided())
            .map(|election| election.won_at.unwrap_or(election.last_called_at));
        let search_start = last_victory_at.map_or(outage.from, |won_at| won_at.plus(1).max(outage.from));
        let events = merged_log.between(search_start, Instant(i64::MAX));
        records.extend((0..merged_log.mons.len()).filter_map(|monitor| ongoing_outage(merged_log, events, monitor)));
    }
    records
}

fn monmap_change(incident: &Incident) -> Option<ChangeRecord> {
    if incident.kind != Kind::Monmap {
        return None;
    }
    // Skip a command that had no visible effect, and a start that only shows an earlier removal.
    if incident.certainty == Certainty::Unknown || incident.number == STARTED_AFTER_REMOVAL {
        return None;
    }

    let change = if incident.is_removal() {
        ClusterChange::Removed
    } else if incident.number == JOINED_MONMAP {
        ClusterChange::Added
    } else {
        change_by_command(MONMAP_COMMANDS.get(incident.number as usize)?)?
    };
    let period = Period { first: incident.when.from, last: incident.when.to };
    Some(ChangeRecord { change, monitors: incident.monitors.clone(), period, line_index: *incident.lines.first()? })
}

fn change_by_command(command: &str) -> Option<ClusterChange> {
    let setting = match command {
        "mon add" => return Some(ClusterChange::Added),
        "mon set election_strategy" => SettingChange::Strategy,
        "mon add disallowed_leader" => SettingChange::LeaderDisallowed,
        "mon rm disallowed_leader" => SettingChange::LeaderAllowed,
        "mon enable_stretch_mode" => SettingChange::StretchEnabled,
        "mon disable_stretch_mode" => SettingChange::StretchDisabled,
        "mon set_new_tiebreaker" => SettingChange::Tiebreaker,
        "mon set_location" => SettingChange::Location,
        _ => return None,
    };
    Some(ClusterChange::Setting(setting))
}

/// Returns the outage that `election` ended, if the election followed a long period without a quorum or took many
/// rounds.
fn past_outage(merged_log: &MergedLog, election: &Election, stalls: &[Stall]) -> Option<ChangeRecord> {
    let decided_at = match election.won_at {
        Some(won_at) => won_at,
        None if election.is_decided() => election.last_called_at,
        None => return None,
    };
    let has_no_gap = are_rounds_continuous(merged_log.between(election.at, decided_at), decided_at);
    let is_long =
        election.rounds > 2 && election.won_at.is_some_and(|won_at| won_at.since(election.at) >= MIN_LONG_ELECTION_US);

    let (monitor, period, line_index) = if let Some(stall) = stalls::ended_by(stalls, election) {
        let outage_end = if has_no_gap { decided_at } else { election.at };
        (stall.monitor, Period { first: stall.outage_start(), last: outage_end }, stall.line)
    } else if has_no_gap && is_long {
        (*election.called_by.first()?, Period { first: election.at, last: decided_at }, *election.lines.first()?)
    } else {
        return None;
    };

    if stalls::rules_out_other_quorum(merged_log, election, monitor) {
        let monitors = started_monitors(merged_log.between(period.first, period.last));
        Some(ChangeRecord { change: ClusterChange::PastOutage, monitors, period, line_index })
    } else {
        Some(ChangeRecord { change: ClusterChange::PastIsolation, monitors: vec![monitor], period, line_index })
    }
}

fn started_monitors(events: &[MergedEvent]) -> Vec<usize> {
    let starts = events.iter().filter(|event| event.kind == EventKind::Started);
    let monitors: BTreeSet<usize> = starts.map(|event| event.mon).collect();
    monitors.into_iter().collect()
}

/// Whether election rounds continue without a gap until `end`. A gap may hide a quorum, because peons do not log
/// victories.
fn are_rounds_continuous(events: &[MergedEvent], end: Instant) -> bool {
    let call_times = events.iter().filter(|event| is_call(event)).map(|event| event.at).chain([end]);
    call_times.is_sorted_by(|at, next| next.since(*at) <= MAX_ROUND_US)
}

/// Returns a `NoQuorum` record if the monitor's log ends with a period of only probing or retrying elections.
fn ongoing_outage(merged_log: &MergedLog, events: &[MergedEvent], monitor: usize) -> Option<ChangeRecord> {
    let (_, log_end) = merged_log.mons[monitor].log?;
    let is_attempt =
        |event: &&MergedEvent| event.mon == monitor && (event.kind.is_timeout() || started_round(event).is_some());
    let attempts = events.iter().filter(is_attempt);
    let last_attempt = attempts.clone().next_back()?;
    let first_attempt = start_of_final_attempts(attempts, log_end)?;

    // A timeout with no later round means that the monitor is probing. A few rounds may be an ordinary election.
    let is_probing = last_attempt.kind.is_timeout();
    if !is_probing && last_attempt.at.since(first_attempt.at) < MIN_FAILED_ELECTION_US {
        return None;
    }

    Some(ChangeRecord {
        change: ClusterChange::NoQuorum,
        monitors: vec![monitor],
        period: Period { first: first_attempt.at, last: log_end },
        line_index: first_attempt.line,
    })
}

/// Returns the first of the `attempts` (timeouts and rounds) that continue until `log_end` with no sign of a quorum.
fn start_of_final_attempts<'a>(
    attempts: impl DoubleEndedIterator<Item = &'a MergedEvent>,
    log_end: Instant,
) -> Option<&'a MergedEvent> {
    let mut first_attempt: Option<&MergedEvent> = None;
    for event in attempts.rev() {
        // Stop searching backward at a timeout, because the monitor was in a quorum until then.
        if event.kind.is_timeout() {
            return Some(event);
        }
        // A round that was not retried in time may have ended in a quorum.
        let next_at = first_attempt.map_or(log_end, |next| next.at);
        if next_at.since(event.at) > MAX_ROUND_US {
            break;
        }
        first_attempt = Some(event);
    }
    first_attempt
}
