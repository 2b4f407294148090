//! Finds monitors that are running but keep searching for a quorum.

use crate::input::logs::analysis::incidents::{Incident, SECOND};
use crate::input::logs::analysis::merge::{MergedEvent, MergedLog};
use crate::input::logs::model::{Kind, Sure, When};
use crate::input::logs::parse::event::{EventKind, Provenance};

/// Minimum time that a monitor must search for a quorum to be reported. Shorter searches are normal after a start.
const MIN_PROBING_US: i64 = 20 * SECOND;

pub(in crate::input) fn find(merged_log: &MergedLog, known_incidents: &[Incident]) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    for mon in 0..merged_log.mons.len() {
        let own_events = merged_log
            .events
            .iter()
            .filter(|event| event.mon == mon && event.provenance == Provenance::Own && event.kind != EventKind::LogGap);
        let own_events: Vec<&MergedEvent> = own_events.collect();
        let event_groups = own_events
            .chunk_by(|event, next| event.kind == EventKind::SeekingQuorum && next.kind == EventKind::SeekingQuorum);
        for group in event_groups.filter(|group| group[0].kind == EventKind::SeekingQuorum) {
            let time_range = When { from: group[0].at, to: group[group.len() - 1].at };
            let explains_probing = |incident: &Incident| {
                incident.monitors.contains(&mon)
                    && incident.when.from <= time_range.to
                    && incident.resolved_at.is_none_or(|until| until >= time_range.from)
            };
            if time_range.to.since(time_range.from) >= MIN_PROBING_US && !known_incidents.iter().any(explains_probing) {
                let lines = group.iter().map(|event| event.line).collect();
                incidents.push(Incident { lines, ..Incident::new(Kind::Outside, vec![mon], time_range, Sure::InLog) });
            }
        }
    }
    incidents
}
