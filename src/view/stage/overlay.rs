//! Collects the data for overlays: optional annotations of leases, Paxos versions, scores, clocks and the monmap.

use monscope_core::mon::{ClockOffset, LeaseState, MonId, Monitor, Rank, Time, Timer};
use monscope_core::player::Player;
use monscope_core::scenario::Overlay;
use monscope_core::sim::Action;

use crate::wording::to_ten_thousandths;

/// The overlays that do not belong to one monitor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterOverlay {
    pub(crate) monmap: Option<MonmapSummary>,
    /// Each link's connection score in ten-thousandths: the lower of the scores that its ends give each other, or 0 if
    /// the link is dead.
    pub(crate) link_scores: Vec<(MonId, MonId, u32)>,
    /// The monitors listed in the `MON_CLOCK_SKEW` health warning, or `None` if the script never sets a clock.
    pub(crate) clock_warning: Option<Vec<MonId>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MonmapSummary {
    pub(crate) epoch: u32,
    pub(crate) size: usize,
    pub(crate) majority: usize,
}

/// One monitor's overlay data. An enabled overlay's field stays `Some` while the monitor is down, so that the layout
/// does not shift.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MonitorOverlay {
    pub(crate) paxos: Option<PaxosVersions>,
    pub(crate) lease: Option<LeaseStatus>,
    /// The monitor's own view of its total connection score, in ten-thousandths.
    pub score: Option<u32>,
    /// The clock offset, if the script sets this monitor's clock at any time.
    pub(crate) clock: Option<ClockOffset>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PaxosVersions {
    pub(crate) committed: u64,
    /// A version that is stored, but not known to be committed.
    pub(crate) accepted: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeaseStatus {
    None,
    /// The lease is valid until this time. The time is `None` in a single-monitor cluster, and in images that show no
    /// countdown.
    Valid(Option<Time>),
    Expired,
    /// The monitor left the quorum because its lease timeout fired.
    TimedOut,
}

impl LeaseStatus {
    /// Returns the status at `now`. Scenes are reused between events, so a lease may expire after its scene was built.
    pub(super) fn as_of(self, now: Time) -> Self {
        match self {
            Self::Valid(Some(expiry)) if expiry <= now => Self::Expired,
            state => state,
        }
    }
}

impl MonitorOverlay {
    pub(super) fn from_monitor(player: &Player, monitor: &Monitor) -> Self {
        let overlays = player.scenario().overlays;
        let store = &monitor.store.paxos;
        let read_versions = || PaxosVersions {
            committed: store.last_committed,
            accepted: store.uncommitted().map(|value| value.version),
        };
        Self {
            paxos: overlays.contains(Overlay::Paxos).then(read_versions),
            lease: overlays.contains(Overlay::Leases).then(|| lease_status(player, monitor)),
            score: if overlays.contains(Overlay::Scores) { total_score(monitor) } else { None },
            clock: mons_with_clock_action(player).any(|mon| mon == monitor.id).then_some(monitor.clock),
        }
    }

    /// Returns a copy with the values that need the most space, for measuring labels.
    #[must_use]
    pub fn widest(self) -> Self {
        Self {
            paxos: self.paxos.map(|_| PaxosVersions { committed: 88, accepted: Some(88) }),
            lease: self.lease.map(|_| LeaseStatus::TimedOut),
            score: self.score.map(|_| 88_888),
            clock: self.clock.map(|_| ClockOffset::from_ms(-888)),
        }
    }

    /// Returns the overlay's state at `now`, with the lease countdown removed.
    #[must_use]
    pub(crate) fn without_countdown(self, now: Time) -> Self {
        let remove_expiry = |lease: LeaseStatus| match lease.as_of(now) {
            LeaseStatus::Valid(_) => LeaseStatus::Valid(None),
            state => state,
        };
        Self { lease: self.lease.map(remove_expiry), ..self }
    }
}

impl ClusterOverlay {
    pub(super) fn from_player(player: &Player) -> Self {
        let overlays = player.scenario().overlays;
        let world = player.world();
        let sets_a_clock = mons_with_clock_action(player).next().is_some();
        Self {
            monmap: if overlays.contains(Overlay::Monmap) { monmap_summary(player) } else { None },
            link_scores: if overlays.contains(Overlay::Scores) { link_scores(player) } else { Vec::new() },
            clock_warning: sets_a_clock.then(|| world.clock_warning().iter().map(|skew| skew.mon).collect()),
        }
    }

    /// How many rows are reserved below the ring.
    pub fn footer_rows(&self) -> u8 {
        u8::from(self.monmap.is_some()) + u8::from(self.clock_warning.is_some())
    }
}

/// Returns a monitor's own view of its total connection score, in ten-thousandths. Returns `None` for Luminous, which
/// has no scores.
fn total_score(monitor: &Monitor) -> Option<u32> {
    let (score, _) = monitor.elector.modern()?.logic.peer_tracker.total(monitor.rank);
    Some(to_ten_thousandths(score.billionths()))
}

fn monmap_summary(player: &Player) -> Option<MonmapSummary> {
    let monmap = player.world().newest_map()?;
    Some(MonmapSummary { epoch: monmap.epoch, size: monmap.len(), majority: monmap.majority() })
}

fn mons_with_clock_action(player: &Player) -> impl Iterator<Item = MonId> {
    player.script().iter().filter_map(|entry| match entry.action {
        Action::Clock { mon, .. } => Some(mon),
        _ => None,
    })
}

fn lease_status(player: &Player, monitor: &Monitor) -> LeaseStatus {
    let world = player.world();
    if monitor.state.in_quorum() {
        return match world.lease_state(monitor.id) {
            None => LeaseStatus::None,
            Some(LeaseState::Expired) => LeaseStatus::Expired,
            Some(LeaseState::Valid) => LeaseStatus::Valid(world.lease_end(monitor.id)),
        };
    }
    if is_out_after_lease_timeout(player, monitor.id) { LeaseStatus::TimedOut } else { LeaseStatus::None }
}

/// Whether the latest timeout that sent a monitor back to probing was a lease timeout, and it has neither restarted nor
/// rejoined a quorum since.
fn is_out_after_lease_timeout(player: &Player, mon: MonId) -> bool {
    let world = player.world();
    let process = world.process(mon);
    let Some(timeout) = process.gave_up_by.and_then(|id| player.event(id)) else { return false };
    if timeout.timer != Some(Timer::LeaseTimeout) || timeout.at < process.since {
        return false;
    }

    let later_events = player.known_between(timeout.id.get(), world.last_event());
    !later_events.iter().any(|event| event.mon == Some(mon) && event.state.in_quorum())
}

fn link_scores(player: &Player) -> Vec<(MonId, MonId, u32)> {
    let monitors = player.world().monitors();
    let mut scores = Vec::new();
    for (index, a) in monitors.iter().enumerate() {
        for b in &monitors[index + 1..] {
            let reports = [reported_score(player, a, b), reported_score(player, b, a)];
            if let Some(lower_score) = reports.into_iter().flatten().min() {
                scores.push((a.id, b.id, lower_score));
            }
        }
    }
    scores
}

/// Returns the score that a running monitor gives its link to a peer, or 0 if it considers the link dead.
fn reported_score(player: &Player, from: &Monitor, to: &Monitor) -> Option<u32> {
    if !player.world().process(from.id).up {
        return None;
    }

    let report = &from.elector.modern()?.logic.peer_tracker.my_report;
    let peer: Rank = from.monmap.rank_of_addr(to.addr)?;
    let has_score = report.score(peer).is_some();
    has_score.then(|| report.share(peer).map_or(0, |score| to_ten_thousandths(score.billionths())))
}
