//! Groups repeated incidents, and assesses what caused the elections.

use std::collections::BTreeMap;

use monscope_core::input::instant::{Instant, SECOND};

use super::clocks::Clock;
use super::incidents::{Incident, IncidentIndex, JOINED_MONMAP, REMOVED_FROM_MONMAP, STARTED_AFTER_REMOVAL};
use crate::evidence::logs::model::{Certainty, Election, Kind, Reason, TimeBounds};
use crate::evidence::logs::parse::commands::MONMAP_COMMANDS;
use crate::evidence::logs::run::Run;

/// The largest clock offset that is not reported as skew: the default of `mon_clock_drift_allowed`.
const MAX_DRIFT_US: i64 = 50_000;
const MAX_EVIDENCE_LINES: usize = 50;
/// How long after maintenance an election is attributed to it. A stop is detected within 13 s, and a starting monitor
/// can need several elections to join.
const MAINTENANCE_WINDOW_US: i64 = 30 * SECOND;
const MAINTENANCE_KINDS: [Kind; 5] = [Kind::Shutdown, Kind::Restart, Kind::QuorumExit, Kind::QuorumEnter, Kind::Monmap];

/// One or more incidents of the same kind on the same monitors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Episode {
    pub kind: Kind,
    pub monitors: Vec<usize>,
    /// The period from the first occurrence to the last.
    pub when: TimeBounds,
    pub(crate) certainty: Certainty,
    /// The log lines that show the incidents, limited to `MAX_EVIDENCE_LINES`. `line_count` is the full number.
    pub lines: Vec<u32>,
    pub(crate) line_count: usize,
    pub occurrences: u32,
    /// The time between occurrences, if it is regular.
    pub(crate) interval_us: Option<i64>,
    /// The time of the last incident. `count` and `detail` describe only that incident.
    pub(crate) last_occurrence: TimeBounds,
    /// The number of starts, rounds, elections or commands, depending on the kind.
    pub(crate) count: u32,
    pub(crate) detail: Option<EpisodeDetail>,
}

/// The specifics of a monmap change or of clock skew.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EpisodeDetail {
    Added,
    Removed,
    StartedAfterRemoval,
    Command(&'static str),
    /// Clock skew relative to the monitor `reference_mon`, or to all other monitors if that is `None`.
    Skew {
        ahead_us: i64,
        /// Whether the sign of `ahead_us` is known.
        has_direction: bool,
        reference_mon: Option<usize>,
        is_reported_by_ceph: bool,
    },
}

/// An overall verdict on what caused the elections in the logs.
pub(crate) enum ElectionAssessment {
    /// At least one election followed a timeout, or an outage did not end.
    Abnormal,
    /// No election is known to be abnormal, but the logs show a fault, such as a crash or clock skew.
    OtherFault,
    /// The logs show no fault, but at least one election did not follow maintenance.
    Unexplained,
    /// Every election followed a start, a stop or a command. `absent_mons` are not in the last quorum.
    Maintenance { absent_mons: Vec<usize> },
}

impl Episode {
    pub(crate) fn new(incident: &Incident) -> Self {
        let detail = match (incident.kind, incident.number) {
            (Kind::Monmap, JOINED_MONMAP) => Some(EpisodeDetail::Added),
            (Kind::Monmap, REMOVED_FROM_MONMAP) => Some(EpisodeDetail::Removed),
            (Kind::Monmap, STARTED_AFTER_REMOVAL) => Some(EpisodeDetail::StartedAfterRemoval),
            (Kind::Monmap, command) => MONMAP_COMMANDS.get(command as usize).copied().map(EpisodeDetail::Command),
            _ => incident.skew.map(|skew| EpisodeDetail::Skew {
                ahead_us: skew.offset_us,
                has_direction: skew.has_direction,
                reference_mon: skew.reference,
                is_reported_by_ceph: true,
            }),
        };
        Self {
            kind: incident.kind,
            monitors: incident.monitors.clone(),
            when: incident.when,
            certainty: incident.certainty,
            lines: evidence_lines(incident.lines.iter()),
            line_count: incident.lines.len(),
            occurrences: 1,
            interval_us: None,
            last_occurrence: incident.when,
            count: incident.number,
            detail,
        }
    }

    /// Combines chronologically sorted incidents into one episode. Returns `None` if there are none.
    fn from_group(incidents: &[&Incident]) -> Option<Self> {
        let from = incidents.first()?.when.from;
        let to = incidents.iter().map(|incident| incident.when.to).max()?;
        Some(Self {
            when: TimeBounds { from, to },
            // The maximum is the least certain.
            certainty: incidents.iter().map(|incident| incident.certainty).max()?,
            lines: evidence_lines(incidents.iter().rev().flat_map(|incident| &incident.lines)),
            line_count: incidents.iter().map(|incident| incident.lines.len()).sum(),
            occurrences: incidents.len() as u32,
            interval_us: regular_interval(incidents.iter().map(|incident| incident.when.from)),
            ..Self::new(incidents.last()?)
        })
    }
}

impl Run {
    /// Returns an episode that summarizes all elections, followed by the grouped incidents, most serious kind first.
    pub fn grouped_episodes(&self) -> Vec<Episode> {
        let mut groups: BTreeMap<_, Vec<&Incident>> = BTreeMap::new();
        for incident in &self.episodes {
            // Group monmap changes separately for each command, and by whether it succeeded.
            let monmap_change = (incident.kind == Kind::Monmap).then_some((incident.number, incident.certainty));
            groups.entry((incident.kind, &incident.monitors, monmap_change)).or_default().push(incident);
        }

        let mut episodes = vec![self.elections_episode()];
        episodes.extend(groups.values().filter_map(|incidents| Episode::from_group(incidents)));
        episodes.extend(self.clocks.iter().filter_map(|clock| self.unreported_skew(clock)));
        episodes.sort_by_key(|episode| (episode.kind, episode.when.from));
        episodes
    }

    fn elections_episode(&self) -> Episode {
        Episode {
            count: self.elections.len() as u32,
            lines: evidence_lines(self.elections.iter().flat_map(|election| &election.lines)),
            line_count: self.elections.iter().map(|election| election.lines.len()).sum(),
            ..Episode::new(&Incident::new(Kind::Elections, Vec::new(), self.period(), Certainty::Observed))
        }
    }

    pub(crate) fn period(&self) -> TimeBounds {
        TimeBounds { from: self.from.unwrap_or_default(), to: self.to.unwrap_or_default() }
    }

    /// Returns an episode for clock skew that Ceph did not report. The only accepted proof is a message logged as
    /// received before it was sent.
    fn unreported_skew(&self, clock: &Clock) -> Option<Episode> {
        let ahead_us = clock.ahead?;
        if !clock.is_exact || ahead_us.abs() <= MAX_DRIFT_US {
            return None;
        }

        let reference_mon = Some(self.clocks.first()?.monitor);
        let detail = EpisodeDetail::Skew { ahead_us, has_direction: true, reference_mon, is_reported_by_ceph: false };
        let incident = Incident::new(Kind::ClockSkew, vec![clock.monitor], self.period(), Certainty::Inferred);
        Some(Episode { count: 1, detail: Some(detail), ..Episode::new(&incident) })
    }

    pub(crate) fn assess_elections(&self) -> ElectionAssessment {
        let incidents = &self.episodes;
        let maintenance = IncidentIndex::new(incidents, |incident| MAINTENANCE_KINDS.contains(&incident.kind));
        let unexplained_elections: Vec<&Election> =
            self.elections.iter().filter(|election| !follows_maintenance(election, &maintenance)).collect();

        let is_abnormal = |election: &&Election| !matches!(election.reason, Reason::Unknown | Reason::Outsider);
        if self.quorum_lost_at().is_some() || unexplained_elections.iter().any(is_abnormal) {
            return ElectionAssessment::Abnormal;
        }
        if incidents.iter().any(is_fault) {
            return ElectionAssessment::OtherFault;
        }
        if !unexplained_elections.is_empty() {
            return ElectionAssessment::Unexplained;
        }

        let is_removed =
            |mon: &usize| incidents.iter().any(|incident| incident.is_removal() && incident.monitors == [*mon]);
        let is_out_of_quorum = |mon: &usize| self.last_quorum().is_some_and(|(_, quorum)| !quorum.contains(mon));
        ElectionAssessment::Maintenance {
            absent_mons: self.members().into_iter().filter(|mon| is_out_of_quorum(mon) && !is_removed(mon)).collect(),
        }
    }
}

fn evidence_lines<'a>(lines: impl Iterator<Item = &'a u32>) -> Vec<u32> {
    lines.copied().take(MAX_EVIDENCE_LINES).collect()
}

fn follows_maintenance(election: &Election, maintenance: &IncidentIndex<'_>) -> bool {
    matches!(election.reason, Reason::Restart | Reason::QuorumExit | Reason::QuorumEnter | Reason::Monmap)
        || !maintenance.ending_between(election.at.plus(-MAINTENANCE_WINDOW_US), election.at).is_empty()
}

fn is_fault(incident: &Incident) -> bool {
    !MAINTENANCE_KINDS.contains(&incident.kind) && !matches!(incident.kind, Kind::Back | Kind::Writes)
}

/// The median interval between the times, if most intervals are close to it.
fn regular_interval(times: impl Iterator<Item = Instant> + Clone) -> Option<i64> {
    let mut intervals: Vec<i64> = times.clone().zip(times.skip(1)).map(|(at, next)| next.since(at)).collect();
    if intervals.len() < 2 {
        return None;
    }

    intervals.sort_unstable();
    let median = intervals[intervals.len() / 2];
    let near_median_count = intervals.iter().filter(|interval| (*interval - median).abs() <= median / 4).count();
    let is_regular = median >= SECOND && 5 * near_median_count >= 4 * intervals.len();
    is_regular.then_some(median)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::Reader;
    use crate::evidence::logs::{TimeDefaults, Window};

    /// Assesses a log in which mon.a ends with `exit_message`, starts again and wins the election.
    fn assess_restart(exit_message: &str) -> ElectionAssessment {
        let messages = [
            exit_message,
            "ceph version 19.2.1 (58a7fab8be0a) squid (stable), process ceph-mon, pid 7",
            "log_channel(cluster) log [INF] : mon.a calling monitor election",
            "log_channel(cluster) log [INF] : mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)",
        ];

        let mut reader = Reader::new(TimeDefaults::at_end_of(2026), Window::default());
        reader.begin("ceph-mon.a.log");
        for (second, message) in messages.iter().enumerate() {
            reader.feed(format!("2026-05-30T10:00:0{second}.000+0000 7f3ac1cd1700  0 {message}\n").as_bytes());
        }
        reader.into_reading().run.assess_elections()
    }

    #[test]
    fn a_clean_restart_is_maintenance_but_a_crash_is_not() {
        let after_stop = assess_restart("mon.a@0(leader) e1 *** Got Signal Terminated ***");
        assert!(matches!(after_stop, ElectionAssessment::Maintenance { .. }));

        let after_crash = assess_restart("*** Caught signal (Aborted) **");
        assert!(matches!(after_crash, ElectionAssessment::OtherFault));
    }
}
