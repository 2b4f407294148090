//! Converts the elections, incidents and monmap changes found in logs into observations for the diagnosis.

use std::collections::BTreeMap;

use monscope_core::input::instant::Instant;
use monscope_core::status_import::excerpt::excerpt;
use monscope_core::status_import::observation::{Source, rank_placeholder};

use super::logs::{Kind, Reason, Run};
use super::observation::{Election, Fact, Observation, Period};

/// Maximum number of elections to convert. Only the most recent ones affect the cluster's current state.
const MAX_ELECTIONS: usize = 200;

/// A loss of quorum or a monmap change that appears in the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ClusterChange {
    /// The monitor is out of quorum until its log ends. The other monitors may have a quorum.
    NoQuorum,
    /// The cluster lost its quorum and recovered. The record lists the monitors that started during the outage.
    PastOutage,
    /// The monitor was out of quorum and rejoined. The other monitors may have kept a quorum.
    PastIsolation,
    /// The monitor was added to the monmap.
    Added,
    /// The monitor was removed from the monmap.
    Removed,
    Setting(SettingChange),
}

/// A change of the election settings in the monmap.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SettingChange {
    Strategy,
    LeaderDisallowed,
    LeaderAllowed,
    StretchEnabled,
    StretchDisabled,
    Tiebreaker,
    Location,
}

/// One occurrence of a change. `monitors` and `line_index` are indices into the parsed logs ([`Run`]).
#[derive(Debug)]
pub(crate) struct ChangeRecord {
    pub(crate) change: ClusterChange,
    pub(crate) monitors: Vec<usize>,
    pub(crate) period: Period,
    pub(crate) line_index: u32,
}

/// The incidents of one kind and set of monitors.
struct IncidentGroup {
    count: u32,
    /// The earliest time at which the first incident can have begun.
    start: Instant,
    period: Period,
    last_index: usize,
}

pub(super) fn log_observations(log_run: &Run) -> Vec<Observation> {
    election_observations(log_run).chain(incident_observations(log_run)).chain(change_observations(log_run)).collect()
}

fn election_observations(log_run: &Run) -> impl Iterator<Item = Observation> {
    const DELIBERATE_REASONS: [Reason; 4] = [Reason::Restart, Reason::Monmap, Reason::QuorumExit, Reason::QuorumEnter];

    let recent_elections = &log_run.elections[log_run.elections.len().saturating_sub(MAX_ELECTIONS)..];
    recent_elections.iter().map(|election| {
        let fact = Fact::Election(Election {
            leader: election.won_by.map(|leader| monitor_name(log_run, leader)),
            epoch: election.epoch.map(u64::from),
            is_requested: DELIBERATE_REASONS.contains(&election.reason),
        });
        let members = monitor_names(log_run, election.quorum.as_deref().unwrap_or_default());
        let source = line_source(log_run, election.lines.last(), "monitor election");
        let period = Period { first: election.at, last: election.won_at.unwrap_or(election.last_called_at) };
        Observation { period: Some(period), ..Observation::new(fact, members, source) }
    })
}

/// Returns one observation per kind of change and set of monitors, based on its last occurrence.
fn change_observations(log_run: &Run) -> impl Iterator<Item = Observation> {
    let mut groups: BTreeMap<(ClusterChange, &[usize]), Vec<&ChangeRecord>> = BTreeMap::new();
    for record in &log_run.changes {
        groups.entry((record.change, &record.monitors)).or_default().push(record);
    }

    groups.into_values().filter_map(|records| {
        let ChangeRecord { change, monitors, period, line_index } = records.last()?;
        let summary = match change {
            ClusterChange::NoQuorum | ClusterChange::PastOutage | ClusterChange::PastIsolation => "no quorum",
            ClusterChange::Added | ClusterChange::Removed | ClusterChange::Setting(_) => "monmap change",
        };
        let source = line_source(log_run, Some(line_index), summary);
        let observation = Observation::new(Fact::Change(*change), monitor_names(log_run, monitors), source);
        Some(Observation { period: Some(*period), count: records.len() as u32, ..observation })
    })
}

/// Returns one observation per kind of incident and set of monitors.
fn incident_observations(log_run: &Run) -> impl Iterator<Item = Observation> {
    let mut groups: BTreeMap<(Kind, &[usize]), IncidentGroup> = BTreeMap::new();
    for (index, (kind, monitors, interval)) in log_run.incidents().enumerate() {
        let period = Period::at(interval.to);
        let group = groups.entry((kind, monitors)).or_insert(IncidentGroup {
            count: 0,
            start: interval.from,
            period,
            last_index: index,
        });
        group.count += 1;
        group.period = group.period.union(period);
        group.last_index = index;
    }

    groups.into_iter().map(|((kind, monitors), group)| {
        let lines = log_run.episode(group.last_index).map(|incident| incident.lines).unwrap_or_default();
        let source = line_source(log_run, lines.first(), kind.name());
        let observation = Observation::new(Fact::Incident(kind), monitor_names(log_run, monitors), source);

        // Measure a series between the ends of its incidents, so that their mean interval is exact.
        let first = if group.count == 1 { group.start } else { group.period.first };
        Observation { period: Some(Period { first, ..group.period }), count: group.count, ..observation }
    })
}

/// Returns a monitor's name, or a rank placeholder if the logs identify it only by rank.
pub(super) fn monitor_name(log_run: &Run, monitor_index: usize) -> String {
    let name = log_run.name(monitor_index);
    match log_run.monitors.get(monitor_index).and_then(|monitor| monitor.rank) {
        Some(rank) if rank.to_string() == name => rank_placeholder(rank),
        _ => name.to_owned(),
    }
}

fn monitor_names(log_run: &Run, monitors: &[usize]) -> Vec<String> {
    monitors
        .iter()
        .filter(|monitor| **monitor < log_run.monitors.len())
        .map(|monitor| monitor_name(log_run, *monitor))
        .collect()
}

fn line_source(log_run: &Run, line_index: Option<&u32>, summary: &'static str) -> Source {
    let line = line_index.map(|line| log_run.line(*line)).unwrap_or_default();
    Source { file: line.file, line: line.number, text: excerpt(without_header(&line.text)), summary }
}

fn without_header(line: &str) -> &str {
    for level in ["[INF] : ", "[INF] ", "[WRN] "] {
        if let Some((_, message)) = line.split_once(level) {
            return message;
        }
    }
    &line[line.find(" mon.").unwrap_or(0)..]
}
