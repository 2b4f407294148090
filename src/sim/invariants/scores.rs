//! Checks SAFE-11: connection scores stay in range, and score reports are only replaced by newer ones.

use monscope_mon::tracker::{ConnectionReport, ConnectionTracker, Real};
use monscope_mon::{Branch, Kind, Rank, Timer};

use super::{Observation, ViolationReporter};
use crate::{EventId, EventKind, Property};

/// A report's epoch, and its version within that epoch.
type ReportVersion = (u32, u64);

/// Checks one monitor's connection tracker against its state at the previous check.
#[derive(Clone, Debug, Default)]
pub(super) struct ScoreChecker {
    tracker_version: ReportVersion,
    /// The last version seen of each peer's report, indexed by rank. Empty until the first check.
    versions_by_rank: Vec<Option<ReportVersion>>,
    /// The event of the previous check, or `None` after a boot or a change of ranks.
    last_check_event: Option<EventId>,
}

impl ScoreChecker {
    /// Checks the monitor's connectivity scores.
    ///
    /// Skips the upper bound on total scores if `has_monmap_shrunk`, because, as in Ceph, reports for removed ranks can
    /// keep circulating and add to the total.
    pub(super) fn check(
        &mut self,
        observation: &Observation<'_>,
        has_monmap_shrunk: bool,
        reporter: &mut ViolationReporter<'_>,
    ) {
        let Some(elector) = observation.monitor.elector.modern() else {
            return;
        };
        let peer_count = observation.monitor.monmap.others(observation.monitor.rank).len() as i64;
        let max_total_score = if has_monmap_shrunk { i64::MAX } else { peer_count * Real::ONE.billionths() };

        let mut is_rank_state_reset = observation.event.kind == EventKind::Boot;
        for step in observation.decision_steps {
            match step.branch {
                // This branch computes a total score. Each peer contributes at most 1, so check it against
                // `max_total_score`.
                Branch::AScore => {
                    let total_score = step.values[1];
                    let is_valid =
                        (0..=max_total_score).contains(&total_score) || total_score == Real::DISALLOWED.billionths();
                    reporter.ensure(is_valid, Property::Scores, None);
                }
                // These branches renumber ranks or clear per-rank state, so the recorded report versions no longer
                // apply.
                Branch::C2 | Branch::C3 | Branch::Dispatch6 | Branch::Reply2 => is_rank_state_reset = true,
                _ => {}
            }
        }

        if is_rank_state_reset {
            *self = Self::default();
        }
        if (is_rank_state_reset || may_change_tracker(observation)) && !observation.has_exited {
            self.check_tracker(&elector.logic.peer_tracker, observation.event.id, reporter);
        }
    }

    fn check_tracker(&mut self, tracker: &ConnectionTracker, event: EventId, reporter: &mut ViolationReporter<'_>) {
        let tracker_version = (tracker.epoch, tracker.version);
        let mut is_valid = true;
        for (rank, report) in tracker.peer_reports.iter() {
            if self.versions_by_rank.len() <= rank.index() {
                self.versions_by_rank.resize(rank.index() + 1, None);
            }
            let previous_version = self.versions_by_rank[rank.index()];
            let version = (report.epoch, report.version);

            if let Some(previous_version) = previous_version {
                // A monitor's own report may only change together with its tracker's version.
                let must_not_change = tracker.rank == Some(rank) && tracker_version == self.tracker_version;
                is_valid &= if must_not_change { version == previous_version } else { version >= previous_version };
            }
            if previous_version != Some(version) {
                is_valid &= has_valid_scores(report);
                self.versions_by_rank[rank.index()] = Some(version);
            }
        }

        reporter.ensure(is_valid, Property::Scores, self.last_check_event);
        self.tracker_version = tracker_version;
        self.last_check_event = Some(event);
    }
}

/// Returns whether the input could have changed the monitor's tracker.
fn may_change_tracker(observation: &Observation<'_>) -> bool {
    let event = observation.event;
    matches!(event.message, Some(Kind::Ping | Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak | Kind::Probe))
        || matches!(event.timer, Some(Timer::Ping | Timer::Election))
        || event.epoch != event.epoch_before
}

fn has_valid_scores(report: &ConnectionReport) -> bool {
    let is_in_range = |peer: Rank| report.score(peer).is_none_or(|score| score >= Real::ZERO && score <= Real::ONE);
    report.peers().iter().all(is_in_range)
}
