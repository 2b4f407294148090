//! Explains a victory under the connectivity strategy by the scores that the voters compared.

use super::MonSet;
use super::conclusion::add_to_group;
use super::forecast::uses_scores;
use crate::mon::tracker::{ConnectionTracker, Real};
use crate::mon::{MonId, Monitor, Rank};
use crate::player::Player;
use crate::sim::Action;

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
        let (mut comparison, winner_rank) = (Self::default(), winner.rank?);
        let disallowed = winner.monmap.disallowed_leaders();
        for (rank, mon) in run.world.members(&winner.monmap) {
            if rank == winner_rank || !winner.quorum.contains(rank) || disallowed.contains(rank) {
                continue;
            }
            let scores = run.world.monitor(mon).elector.modern()?.logic.stable_tracker.as_ref()?;
            let (own_score, winner_score) = (scores.total(Some(rank)).0, scores.total(winner.rank).0);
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
    let monitor = run.world.monitor(voter);
    let scores = monitor.elector.modern().filter(|_| uses_scores(&run.world))?.logic.stable_tracker.as_ref()?;
    let is_outscored = monitor.rank < candidate.rank && scores.total(monitor.rank).0 < scores.total(candidate.rank).0;
    penalty(run, scores, candidate, monitor.rank?, voter).filter(|_| is_outscored)
}

/// Finds the link on which `mon` loses the most against `winner`, and what happened to that link.
fn penalty(run: &Player, scores: &ConnectionTracker, winner: &Monitor, rank: Rank, mon: MonId) -> Option<Penalty> {
    let (world, winner_rank) = (&run.world, winner.rank?);
    let share = |from, to| scores.peer_reports.get(from).and_then(|report| report.share(to)).map_or(0.0, Real::get);
    let (mut worst, mut largest) = (None, MIN_DIFFERENCE);
    for (reporter, peer) in world.members(&winner.monmap).filter(|(_, peer)| *peer != mon) {
        let difference = share(if peer == winner.id { rank } else { reporter }, winner_rank) - share(reporter, rank);
        if difference > largest {
            (worst, largest) = (Some((reporter, peer)), difference);
        }
    }
    let (reporter, peer) = worst?;
    let was_cut = world.wire().link(mon, peer).last_cut.or(world.wire().link(peer, mon).last_cut).is_some();
    let was_unreliable = world.faults().iter().any(|fault| fault.separates(mon, peer))
        || run.script().iter().any(|entry| {
            matches!(entry.action, Action::Filter { .. } | Action::Loss { .. } | Action::Latency { .. })
                && entry.action.monitors().all(|end| end == mon || end == peer)
        });
    Some(match (was_cut, world.process(mon).ended_by, world.process(mon).last_pause, was_unreliable) {
        _ if world.has_cut_between(mon, peer) => Penalty::Cut(MonSet::from_iter([mon, peer])),
        _ if scores.peer_reports.get(reporter).is_none_or(|report| report.score(rank).is_none()) => Penalty::Unreported,
        // A score does not record why pings failed, so name a past fault only if there was no other.
        (true, None, None, false)
            if world.by_addr().any(|other| world.wire().link(other, winner.id).last_cut.is_some()) =>
        {
            Penalty::BothWereCut
        }
        (true, None, None, false) => Penalty::WasCut,
        (false, Some(_), None, false) => Penalty::WasDown,
        (false, None, Some(_), false) => Penalty::WasPaused,
        (false, None, None, false) if world.process(peer).last_pause.is_some() => Penalty::ReporterWasPaused(peer),
        _ => Penalty::MissedPings(peer),
    })
}
