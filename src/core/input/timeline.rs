//! Converts the elections, incidents and monmap changes found in logs into observations for the diagnosis.

use std::collections::BTreeMap;

use super::excerpt::excerpt;
use super::logs::{Kind, Reason, Run};
use super::observation::{Election, Fact, Observation, Period, Source, rank_placeholder};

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
pub(super) struct ChangeRecord {
    pub change: ClusterChange,
    pub monitors: Vec<usize>,
    pub period: Period,
    pub line_index: u32,
}

pub(super) fn log_observations(log_run: &Run) -> Vec<Observation> {
    let recent_elections = &log_run.elections[log_run.elections.len().saturating_sub(MAX_ELECTIONS)..];
    let elections = recent_elections.iter().map(|election| {
        let deliberate_reasons = [Reason::Restart, Reason::Monmap, Reason::QuorumExit, Reason::QuorumEnter];
        let fact = Fact::Election(Election {
            leader: election.won_by.map(|leader| monitor_name(log_run, leader)),
            epoch: election.epoch.map(u64::from),
            is_requested: deliberate_reasons.contains(&election.reason),
        });
        let members = monitor_names(log_run, election.quorum.as_deref().unwrap_or_default());
        let source = line_source(log_run, election.lines.last(), "monitor election");
        let period = Period { first: election.at, last: election.won_at.unwrap_or(election.tried_at) };
        Observation { period: Some(period), ..Observation::new(fact, members, source) }
    });
    elections.chain(incident_observations(log_run)).chain(change_observations(log_run)).collect()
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
        let fact = Fact::Change(*change);
        let observation =
            Observation::new(fact, monitor_names(log_run, monitors), line_source(log_run, Some(line_index), summary));
        Some(Observation { period: Some(*period), count: records.len() as u32, ..observation })
    })
}

/// Returns one observation per kind of incident and set of monitors.
fn incident_observations(log_run: &Run) -> Vec<Observation> {
    let mut groups: BTreeMap<(Kind, &[usize]), (u32, Period, usize)> = Default::default();
    for (index, (kind, monitors, interval)) in log_run.incidents().enumerate() {
        let (count, period, last_index) = groups.entry((kind, monitors)).or_insert((0, Period::at(interval.to), index));
        (*count, *period, *last_index) = (*count + 1, period.union(Period::at(interval.to)), index);
    }
    let observations = groups.into_iter().map(|((kind, monitors), (count, period, last_index))| {
        let lines = log_run.episode(last_index).map(|incident| incident.lines).unwrap_or_default();
        let source = line_source(log_run, lines.first(), kind.name());
        Observation {
            period: Some(period),
            count,
            ..Observation::new(Fact::Incident(kind), monitor_names(log_run, monitors), source)
        }
    });
    observations.collect()
}

/// Returns a monitor's name, or a rank placeholder if the logs identify it only by rank.
pub(super) fn monitor_name(log_run: &Run, monitor_index: usize) -> String {
    let name = log_run.name(monitor_index);
    let rank = log_run.monitors.get(monitor_index).and_then(|monitor| monitor.rank);
    rank.filter(|rank| rank.to_string() == name).map_or_else(|| name.to_owned(), rank_placeholder)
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
    let message_start =
        ["[INF] : ", "[INF] ", "[WRN] "].iter().find_map(|level| Some(line.text.find(level)? + level.len()));
    let message_start = message_start.or_else(|| line.text.find(" mon.")).unwrap_or_default();
    Source { file: line.file, line: line.number, text: excerpt(&line.text[message_start..]), summary }
}
