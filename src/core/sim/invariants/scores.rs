//! Checks SAFE-11: the connection trackers of the modern elector.

use super::{Look, Report};
use crate::mon::tracker::{ConnectionReport, ConnectionTracker, Real};
use crate::mon::{Branch, Kind, Rank, Timer};
use crate::sim::{EventId, EventKind, Property};

/// A report's epoch, and its version within that epoch.
type Age = (u32, u64);

#[derive(Clone, Debug, Default)]
pub(super) struct Reports {
    own: Age,
    /// The last version seen of each peer's report, indexed by rank.
    ages: Vec<Option<Age>>,
    /// The event of the previous check, or `None` after a boot or a change of ranks.
    since: Option<EventId>,
}

impl Reports {
    /// Checks the monitor's scores. After a removal (`has_shrunk`), totals have no upper bound: as in Ceph, reports for
    /// ranks that no longer exist can keep circulating.
    pub(super) fn check(&mut self, look: &Look<'_>, shrunk: bool, report: &mut Report<'_>) {
        let Some(owner) = look.m.elector.modern() else {
            return;
        };
        let others = look.m.monmap.others(look.m.rank).len() as i64;
        let most = if shrunk { i64::MAX } else { others * Real::ONE.billionths() };
        let mut renumbered = look.event.kind == EventKind::Boot;
        for step in look.steps {
            match step.branch {
                // Each peer contributes at most 1 to a total score.
                Branch::AScore => {
                    let total = step.values[1];
                    let holds = (0..=most).contains(&total) || total == Real::DISALLOWED.billionths();
                    report.unless(holds, Property::Scores, None);
                }
                // These branches renumber ranks or clear per-rank state.
                Branch::C2 | Branch::C3 | Branch::Dispatch6 | Branch::Reply2 => renumbered = true,
                _ => {}
            }
        }
        if renumbered {
            *self = Self::default();
        }
        if (renumbered || touches(look)) && !look.ended {
            self.look_at(&owner.logic.peer_tracker, look.event.id, report);
        }
    }

    fn look_at(&mut self, tracker: &ConnectionTracker, event: EventId, report: &mut Report<'_>) {
        let own = (tracker.epoch, tracker.version);
        let known = self.since.is_some();
        let mut holds = true;
        for (rank, now) in tracker.peer_reports.iter() {
            if self.ages.len() <= rank.index() {
                self.ages.resize(rank.index() + 1, None);
            }
            let (before, age) = (self.ages[rank.index()], (now.epoch, now.version));
            if let Some(before) = before.filter(|_| known) {
                // A monitor's own report may only change together with its tracker's version.
                let mine = tracker.rank == Some(rank);
                holds &= age >= before && (!mine || own != self.own || age == before);
            }
            if !known || before != Some(age) {
                holds &= within_bounds(now);
                self.ages[rank.index()] = Some(age);
            }
        }
        self.own = own;
        report.unless(holds, Property::Scores, self.since);
        self.since = Some(event);
    }
}

/// Returns whether the input could have changed the monitor's tracker.
fn touches(look: &Look<'_>) -> bool {
    let event = look.event;
    matches!(event.message, Some(Kind::Ping | Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak | Kind::Probe))
        || matches!(event.timer, Some(Timer::Ping | Timer::Election))
        || event.epoch != event.epoch_before
}

fn within_bounds(report: &ConnectionReport) -> bool {
    let inside = |peer: Rank| report.score(peer).is_none_or(|score| score >= Real::ZERO && score <= Real::ONE);
    report.peers().iter().all(inside)
}
