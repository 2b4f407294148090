//! Explains a victory under the connectivity strategy by the scores that the voters compared.

use super::conclusion::add_to_group;
use super::forecast::uses_scores;
use crate::mon::tracker::{ConnectionTracker, Real};
use crate::mon::{MonId, Monitor, Rank};
use crate::player::Player;
use crate::player::episodes::fault::faults_in_force;
use crate::sim::{Action, MonSet, World};

/// Smaller differences between link scores are rounding errors.
const MIN_DIFFERENCE: f64 = 1e-12;

/// How the voters that may lead rated themselves against the winner.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScoreComparison {
    pub tied: MonSet,
    pub lower: MonSet,
    /// The reasons of those in `lower` that would have won by rank.
    pub penalties: Vec<(Penalty, MonSet)>,
}

/// The main reason why a monitor's score is lower than the winner's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Penalty {
    /// The link between these two monitors is cut.
    Cut(MonSet),
    WasCut,
    /// An earlier cut affected the winner too.
    BothWereCut,
    WasDown,
    WasPaused,
    /// This peer's pings timed out because of its own pause.
    ReporterWasPaused(MonId),
    /// This peer reported unanswered pings.
    MissedPings(MonId),
    /// A peer had not reported on the monitor.
    Unreported,
    /// The totals differ only by floating-point rounding.
    Rounding,
}

impl ScoreComparison {
    /// Call this as `winner` declares victory, because a voter replaces its snapshot when the victory arrives. Returns
    /// `None` if the snapshots do not explain the votes.
    pub(super) fn new(run: &Player, winner: &Monitor) -> Option<Self> {
        let mut comparison = Self::default();
        let winner_rank = winner.rank?;
        let disallowed = winner.monmap.disallowed_leaders();
        for (rank, mon) in run.world.members(&winner.monmap) {
            if rank == winner_rank || !winner.quorum.contains(rank) || disallowed.contains(rank) {
                continue;
            }

            let scores = score_snapshot(run.world.monitor(mon))?;
            let (own_score, _) = scores.total(Some(rank));
            let (winner_score, _) = scores.total(winner.rank);
            if own_score == winner_score && winner_rank < rank {
                comparison.tied.insert(mon);
            } else if own_score < winner_score {
                comparison.lower.insert(mon);
            } else {
                return None;
            }

            if rank < winner_rank {
                let is_rounding = (winner_score - own_score).get() < MIN_DIFFERENCE;
                let penalty = if is_rounding { Penalty::Rounding } else { penalty(run, scores, winner, rank, mon)? };
                add_to_group(&mut comparison.penalties, penalty, mon);
            }
        }
        Some(comparison)
    }
}

/// Returns why `voter` scores itself below a candidate that it would beat by rank.
pub(super) fn voter_penalty(run: &Player, candidate: &Monitor, voter: MonId) -> Option<Penalty> {
    if !uses_scores(&run.world) {
        return None;
    }

    let monitor = run.world.monitor(voter);
    let scores = score_snapshot(monitor)?;
    let own_rank = monitor.rank?;
    let (own_score, _) = scores.total(Some(own_rank));
    let (candidate_score, _) = scores.total(candidate.rank);
    let is_outscored = candidate.rank.is_some_and(|rank| own_rank < rank) && own_score < candidate_score;
    if !is_outscored {
        return None;
    }
    penalty(run, scores, candidate, own_rank, voter)
}

/// Returns the copy of the scores by which a monitor votes in the current election.
fn score_snapshot(monitor: &Monitor) -> Option<&ConnectionTracker> {
    monitor.elector.modern()?.logic.stable_tracker.as_ref()
}

/// Finds the link on which `mon` loses the most against `winner`, and what happened to that link.
fn penalty(run: &Player, scores: &ConnectionTracker, winner: &Monitor, rank: Rank, mon: MonId) -> Option<Penalty> {
    let (reporter, peer) = worst_reporter(&run.world, scores, winner, rank, mon)?;
    if run.world.has_cut_between(mon, peer) {
        return Some(Penalty::Cut(MonSet::from_iter([mon, peer])));
    }
    if scores.peer_reports.get(reporter).is_none_or(|report| report.score(rank).is_none()) {
        return Some(Penalty::Unreported);
    }
    Some(past_fault(run, winner.id, mon, peer).unwrap_or(Penalty::MissedPings(peer)))
}

/// Returns the peer whose report puts `mon` furthest behind `winner`.
fn worst_reporter(
    world: &World,
    scores: &ConnectionTracker,
    winner: &Monitor,
    rank: Rank,
    mon: MonId,
) -> Option<(Rank, MonId)> {
    let winner_rank = winner.rank?;
    let share = |from, to| scores.peer_reports.get(from).and_then(|report| report.share(to)).map_or(0.0, Real::get);

    let mut worst = None;
    let mut largest_difference = MIN_DIFFERENCE;
    for (reporter, peer) in world.members(&winner.monmap).filter(|(_, peer)| *peer != mon) {
        // The winner's total has no report from itself, so compare the two directions of its link with `mon`.
        let winner_reporter = if peer == winner.id { rank } else { reporter };
        let difference = share(winner_reporter, winner_rank) - share(reporter, rank);
        if difference > largest_difference {
            worst = Some((reporter, peer));
            largest_difference = difference;
        }
    }
    worst
}

/// Returns the fault that made `peer` lower its score for `mon`. A score does not record why pings failed, so this
/// names a past fault only if there was no other.
fn past_fault(run: &Player, winner: MonId, mon: MonId, peer: MonId) -> Option<Penalty> {
    if was_unreliable(run, mon, peer) {
        return None;
    }

    let world = &run.world;
    let had_cut = |from, to| world.wire().link(from, to).last_cut.is_some();
    let was_cut = had_cut(mon, peer) || had_cut(peer, mon);
    let was_down = world.process(mon).ended_by.is_some();
    let was_paused = world.process(mon).last_pause.is_some();
    match (was_cut, was_down, was_paused) {
        (true, false, false) if world.by_addr().any(|other| had_cut(other, winner)) => Some(Penalty::BothWereCut),
        (true, false, false) => Some(Penalty::WasCut),
        (false, true, false) => Some(Penalty::WasDown),
        (false, false, true) => Some(Penalty::WasPaused),
        (false, false, false) if world.process(peer).last_pause.is_some() => Some(Penalty::ReporterWasPaused(peer)),
        _ => None,
    }
}

/// Returns whether a link has a fault now, or the script gives it a filter, loss or latency at any time.
fn was_unreliable(run: &Player, a: MonId, b: MonId) -> bool {
    let degrades_link = |action: &Action| {
        matches!(action, Action::Filter { .. } | Action::Loss { .. } | Action::Latency { .. })
            && action.monitors().all(|end| end == a || end == b)
    };
    faults_in_force(&run.world).iter().any(|fault| fault.separates(a, b))
        || run.script().iter().any(|entry| degrades_link(&entry.action))
}
