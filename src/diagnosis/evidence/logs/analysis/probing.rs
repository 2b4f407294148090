//! Finds monitors that are running but keep searching for a quorum.

use super::incidents::{Incident, SECOND};
use super::merge::{MergedEvent, MergedLog};
use crate::evidence::logs::model::{Certainty, Kind, TimeBounds};
use crate::evidence::logs::parse::event::{EventKind, Provenance};

/// Minimum time that a monitor must search for a quorum to be reported. Shorter searches are normal after a start.
const MIN_PROBING_US: i64 = 20 * SECOND;

pub(crate) fn find(merged_log: &MergedLog, known_incidents: &[Incident]) -> Vec<Incident> {
    let is_seeking = |event: &MergedEvent| event.kind == EventKind::SeekingQuorum;
    let mut incidents: Vec<Incident> = Vec::new();
    for mon in 0..merged_log.mons.len() {
        let own_events: Vec<&MergedEvent> = merged_log
            .events
            .iter()
            .filter(|event| event.mon == mon && event.provenance == Provenance::Own && event.kind != EventKind::LogGap)
            .collect();

        for search in own_events.split(|event| !is_seeking(event)) {
            let [first, .., last] = search else { continue };
            let when = TimeBounds { from: first.at, to: last.at };
            let is_long = when.to.since(when.from) >= MIN_PROBING_US;
            if is_long && !known_incidents.iter().any(|incident| affects_during(incident, mon, when)) {
                let lines = search.iter().map(|event| event.line).collect();
                incidents
                    .push(Incident { lines, ..Incident::new(Kind::Outside, vec![mon], when, Certainty::Observed) });
            }
        }
    }
    incidents
}

fn affects_during(incident: &Incident, mon: usize, period: TimeBounds) -> bool {
    incident.monitors.contains(&mon)
        && incident.when.from <= period.to
        && incident.resolved_at.is_none_or(|until| until >= period.from)
}
