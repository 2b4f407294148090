//! Draws a pulse for each lease that a peon accepts. The message itself is in flight too briefly to be seen.

use monscope_core::mon::paxos::Phase;
use monscope_core::mon::{Branch, Kind, MonId, Span, State, Time, Timer};
use monscope_core::player::Player;
use monscope_core::scenario::Concept;
use monscope_core::sim::EventKind;
use monscope_core::text::Line;

use super::layout::Layout;
use super::scene::Scene;
use crate::draw::vector::vector_length;
use crate::draw::{Anchor, Form, Pen, Point, Shape};

/// How long a pulse lasts, in simulated time. Reduced motion shows one picture per second, so it also shows each pulse.
pub(crate) const PULSE_DURATION: Span = Span::from_secs(1);
/// The shortest link that has room for the word "lease", in pixels.
const MIN_LABELED_LENGTH: f32 = 40.0;

/// A lease that a peon has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LeaseRenewal {
    pub(super) leader: MonId,
    pub(super) peon: MonId,
    pub(super) at: Time,
}

/// Returns each peon's latest renewal, if its pulse has not ended. A fault, election or update ends a pulse early.
pub(super) fn recent_renewals(player: &Player) -> Vec<LeaseRenewal> {
    let world = player.world();
    let now = player.now();
    let is_active = |mon| world.monitor(mon).state.in_quorum() && world.monitor(mon).paxos.phase == Phase::Active;
    let mut renewals: Vec<LeaseRenewal> = Vec::new();
    // An election can have thousands of events per second, and needs no search.
    if !world.monitors().iter().any(|monitor| is_active(monitor.id)) {
        return renewals;
    }

    for event in player.events().iter().rev().take_while(|event| now.since(event.at) < PULSE_DURATION) {
        let is_accepted_lease = event.kind == EventKind::Deliver
            && event.message == Some(Kind::Lease)
            && event.branches().any(|branch| branch == Branch::HandleLease2);
        if !is_accepted_lease {
            continue;
        }
        let (Some(peon), Some(leader)) = (event.mon, event.peer) else { continue };

        let is_uninterrupted = is_active(peon) && is_active(leader) && world.wire().link(leader, peon).cut_by.is_none();
        if is_uninterrupted && let Err(index) = renewals.binary_search_by_key(&peon, |renewal| renewal.peon) {
            renewals.insert(index, LeaseRenewal { leader, peon, at: event.at });
        }
    }
    renewals
}

/// The trail of a lease, which shrinks toward the peon and fades.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LeasePulse {
    path: (Point, Point),
    width: f32,
    has_label: bool,
    /// The elapsed fraction of the pulse.
    progress: f32,
}

/// Returns the pulses at `now`. With `reduced_motion`, they neither shrink nor fade.
pub(crate) fn lease_pulses(
    scene: &Scene,
    layout: &Layout,
    now: Time,
    reduced_motion: bool,
) -> impl Iterator<Item = LeasePulse> {
    let shown_renewals = if scene.hides(Concept::Leases) { &[] } else { &scene.annotations.renewals[..] };
    let renewals = shown_renewals.iter().filter(move |renewal| now.since(renewal.at) < PULSE_DURATION);
    renewals.filter_map(move |renewal| {
        let (from, to) = pulse_path(layout, renewal.leader, renewal.peon)?;

        // Label the same link in every renewal, whichever lease arrives first.
        let leader = scene.mon(renewal.leader)?;
        let peon = scene.mon(renewal.peon)?;
        let is_first_peon = leader.quorum.iter().find(|rank| Some(*rank) != leader.rank) == peon.rank;
        let has_room = vector_length(to.0 - from.0, to.1 - from.1) >= MIN_LABELED_LENGTH;

        let elapsed_fraction = now.since(renewal.at).as_micros() as f32 / PULSE_DURATION.as_micros() as f32;
        Some(LeasePulse {
            path: (from, to),
            width: if layout.spots.len() > 9 { 2.0 } else { 4.0 },
            has_label: is_first_peon && has_room && scene.overlay.link_scores.is_empty(),
            progress: if reduced_motion { 0.0 } else { elapsed_fraction },
        })
    })
}

fn pulse_path(layout: &Layout, leader: MonId, peon: MonId) -> Option<(Point, Point)> {
    layout.path_between(leader, peon, 0.0, layout.arc() - layout.monitor_radius + 4.0)
}

/// The pulses that the paused first screen repeats. A style sheet animates them, so that the page needs no frames.
#[derive(Clone, Debug, PartialEq)]
pub struct RepeatingPulses {
    /// The path from the leader to each of its peons.
    pub paths: Vec<(Point, Point)>,
    /// The time between two lease renewals.
    pub interval: Span,
}

impl RepeatingPulses {
    /// Returns `None` unless a leader has a working quorum, and is waiting to renew its leases.
    pub fn new(scene: &Scene, layout: &Layout) -> Option<Self> {
        let leader = scene.mon(scene.leader?)?;
        let renewal_timer = leader.timer.filter(|timer| timer.timer == Timer::LeaseRenew)?;

        let peons = scene.monitors.iter().filter(|mon| mon.state == Some(State::Peon) && mon.leader == leader.rank);
        let paths = peons.filter_map(|peon| pulse_path(layout, leader.id, peon.id)).collect();
        Some(Self { paths, interval: renewal_timer.length })
    }
}

fn lease_label((x, y): Point, opacity: f32) -> Shape {
    let form = Form::Text(Line::plain(Kind::Lease.name()), 600, Anchor::Middle);
    let pen = Pen::fill("leader-ink").outlined("bg", 4.0).round().opacity(opacity);
    Shape::new(form, pen, vec![[x, y + 4.0, 12.0, 0.0]])
}

impl LeasePulse {
    pub(crate) fn shapes(self) -> impl Iterator<Item = Shape> {
        let (from, to) = self.path;
        let point_at = |fraction: f32| (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);
        // The pulse fades during the last 40% of its duration.
        let opacity = (2.5 * (1.0 - self.progress)).min(1.0);

        let trail_pen = Pen::line("leader", self.width).round().opacity(0.8 * opacity);
        let trail = Shape::line(trail_pen, point_at(self.progress), to);
        let label = self.has_label.then(|| lease_label(point_at(0.5), opacity));
        std::iter::once(trail).chain(label)
    }
}
