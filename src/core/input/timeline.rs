//! Converts the elections, incidents and monmap changes found in logs into observations for the diagnosis.

use std::collections::BTreeMap;

use super::excerpt::excerpt;
use super::logs::{Kind, Reason, Run};
use super::observation::{Election, Fact, Observation, Period, Source, rank_placeholder};

/// Maximum number of elections to convert. Only the most recent ones affect the cluster's current state.
const MAX_ELECTIONS: usize = 200;

/// A loss of quorum or a monmap change that appears in the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Change {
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
    Setting(Setting),
}

/// A change of the election settings in the monmap.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Setting {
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
    pub change: Change,
    pub monitors: Vec<usize>,
    pub period: Period,
    pub line: u32,
}

pub(super) fn observe(run: &Run) -> Vec<Observation> {
    let recent_elections = &run.elections[run.elections.len().saturating_sub(MAX_ELECTIONS)..];
    let elections = recent_elections.iter().map(|election| {
        let requested_reasons = [Reason::Restart, Reason::Monmap, Reason::QuorumExit, Reason::QuorumEnter];
        let fact = Fact::Election(Election {
            leader: election.won_by.map(|leader| monitor_name(run, leader)),
            epoch: election.epoch.map(u64::from),
            is_requested: requested_reasons.contains(&election.reason),
        });
        let members = monitor_names(run, election.quorum.as_deref().unwrap_or_default());
        let source = line_source(run, election.lines.last(), "monitor election");
        let period = Period { first: election.at, last: election.won_at.unwrap_or(election.tried_at) };
        Observation { period: Some(period), ..Observation::new(fact, members, source) }
    });
    elections.chain(incident_observations(run)).chain(change_observations(run)).collect()
}

/// Returns one observation per kind of change and set of monitors, based on its last occurrence.
fn change_observations(run: &Run) -> impl Iterator<Item = Observation> {
    let mut groups: BTreeMap<(Change, &[usize]), Vec<&ChangeRecord>> = BTreeMap::new();
    for record in &run.changes {
        groups.entry((record.change, &record.monitors)).or_default().push(record);
    }
    groups.into_values().filter_map(|records| {
        let ChangeRecord { change, monitors, period, line } = records.last()?;
        let summary = match change {
            Change::NoQuorum | Change::PastOutage | Change::PastIsolation => "no quorum",
            Change::Added | Change::Removed | Change::Setting(_) => "monmap change",
        };
        let fact = Fact::Change(*change);
        let observation = Observation::new(fact, monitor_names(run, monitors), line_source(run, Some(line), summary));
        Some(Observation { period: Some(*period), count: records.len() as u32, ..observation })
    })
}

/// Returns one observation per kind of incident and set of monitors.
fn incident_observations(run: &Run) -> Vec<Observation> {
    let mut groups: BTreeMap<(Kind, &[usize]), (u32, Period, usize)> = Default::default();
    for (index, (kind, monitors, when)) in run.incidents().enumerate() {
        let (count, period, last_index) = groups.entry((kind, monitors)).or_insert((0, Period::at(when.to), index));
        (*count, *period, *last_index) = (*count + 1, period.union(Period::at(when.to)), index);
    }
    let observations = groups.into_iter().map(|((kind, monitors), (count, period, last_index))| {
        let lines = run.episode(last_index).map(|incident| incident.lines).unwrap_or_default();
        let source = line_source(run, lines.first(), kind.name());
        Observation {
            period: Some(period),
            count,
            ..Observation::new(Fact::Incident(kind), monitor_names(run, monitors), source)
        }
    });
    observations.collect()
}

/// Returns a monitor's name, or a rank placeholder if the logs identify it only by rank.
pub(super) fn monitor_name(run: &Run, monitor: usize) -> String {
    let name = run.name(monitor);
    let rank = run.monitors.get(monitor).and_then(|monitor| monitor.rank);
    rank.filter(|rank| rank.to_string() == name).map_or_else(|| name.to_owned(), rank_placeholder)
}

fn monitor_names(run: &Run, monitors: &[usize]) -> Vec<String> {
    monitors
        .iter()
        .filter(|monitor| **monitor < run.monitors.len())
        .map(|monitor| monitor_name(run, *monitor))
        .collect()
}

fn line_source(run: &Run, line: Option<&u32>, summary: &'static str) -> Source {
    let line = line.map(|line| run.line(*line)).unwrap_or_default();
    let start = ["[INF] : ", "[INF] ", "[WRN] "].iter().find_map(|level| Some(line.text.find(level)? + level.len()));
    let start = start.or_else(|| line.text.find(" mon.")).unwrap_or_default();
    Source { file: line.file, line: line.number, text: excerpt(&line.text[start..]), summary }
}
