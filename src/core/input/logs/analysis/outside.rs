//! Finds monitors that are running but keep searching for a quorum.

use crate::input::logs::analysis::incidents::{Incident, SECOND};
use crate::input::logs::analysis::merge::{Act, Merged};
use crate::input::logs::parse::event::{EventKind, Seen};
use crate::input::logs::run::{Kind, Sure, When};

/// A shorter search is normal for a monitor that has just started.
const LEAST: i64 = 20 * SECOND;

pub(in crate::input) fn find(merged: &Merged, known: &[Incident]) -> Vec<Incident> {
    let mut found: Vec<Incident> = Vec::new();
    for mon in 0..merged.mons.len() {
        let own =
            merged.acts.iter().filter(|act| act.mon == mon && act.seen == Seen::Own && act.what != EventKind::Silent);
        let own: Vec<&Act> = own.collect();
        let runs = own.chunk_by(|one, next| one.what == EventKind::Seeks && next.what == EventKind::Seeks);
        for run in runs.filter(|run| run[0].what == EventKind::Seeks) {
            let when = When { from: run[0].at, to: run[run.len() - 1].at };
            let explains = |other: &Incident| {
                other.monitors.contains(&mon)
                    && other.when.from <= when.to
                    && other.until.is_none_or(|until| until >= when.from)
            };
            if when.to.since(when.from) >= LEAST && !known.iter().any(explains) {
                let lines = run.iter().map(|act| act.line).collect();
                found.push(Incident { lines, ..Incident::new(Kind::Outside, vec![mon], when, Sure::InLog) });
            }
        }
    }
    found
}
