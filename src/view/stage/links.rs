//! Draws the links between monitors.

use monscope_core::mon::{Kind, MonId, State};

use super::display::{
    Link, MAX_MONITORS_WITH_ALL_LINKS, MAX_MONITORS_WITH_ALL_SCORES, StagePainter, angle_degrees, arrowhead,
};
use super::layout::{Layout, Rect};
use super::overlay_drawing::{link_score_box, score_text};
use super::scene::Scene;
use crate::draw::vector::vector_length;
use crate::draw::{Pen, Point, Shape, glyph};
use crate::phrase;
use crate::wording::kind_name;

pub(super) const INTACT_LINK_PEN: Pen = Pen::line("link", 1.25);
/// The pen for a link to a monitor that is down or in an unknown state.
pub(super) const DEAD_LINK_PEN: Pen = Pen::line("edge", 1.5).dotted(5.0).opacity(0.6);
const CUT_LINK_PEN: Pen = Pen::line("fault", 2.5).dashed(7.0, 5.0);
/// The pen for the links that a partition cuts. It is thinner, because there are many of them.
const PARTITIONED_LINK_PEN: Pen = Pen::line("fault", 1.5).dashed(6.0, 5.0);
/// The pen for a link that drops some kinds of messages.
const FILTERED_LINK_PEN: Pen = Pen::line("fault", 1.25);
/// The pen for the icon on a filtered link.
const FILTER_ICON_PEN: Pen = Pen::line("fault", 1.75).round();
const FILTER_BACKGROUND_PEN: Pen = Pen::fill("bg").outlined("fault", 1.5);
/// The pen for the direction that still works when a link is cut one way.
const WORKING_DIRECTION_PEN: Pen = Pen::line("edge", 1.5);

/// How far a link's score is moved down to make room for an icon, in pixels.
const SCORE_OFFSET: f32 = 22.0;
/// The number of cut directions up to which queued messages avoid the icons of other links.
const MAX_AVOIDED_CUTS: usize = 24;

/// A cut or a message filter on a link. If a link has both, only the cut is shown.
#[derive(Clone, Copy)]
struct LinkFault {
    kind: FaultKind,
    is_one_way: bool,
    /// The monitor whose outgoing messages are blocked. If both directions are blocked, this is the link's first end.
    sender: MonId,
    receiver: MonId,
}

#[derive(Clone, Copy)]
enum FaultKind {
    Cut,
    /// A filter, with the bit mask of the message kinds that it drops in either direction.
    Filter(u32),
}

impl LinkFault {
    /// Returns the fault on the link between `a` and `b`, or `None` if the link is intact.
    fn between(a: MonId, b: MonId, scene: &Scene) -> Option<Self> {
        let is_cut_forward = scene.cuts.contains(&(a, b));
        let is_cut_backward = scene.cuts.contains(&(b, a));
        let forward_mask = scene.drop_mask(a, b);
        let backward_mask = scene.drop_mask(b, a);

        let (kind, blocks_forward, blocks_backward) = if is_cut_forward || is_cut_backward {
            (FaultKind::Cut, is_cut_forward, is_cut_backward)
        } else {
            (FaultKind::Filter(forward_mask | backward_mask), forward_mask != 0, backward_mask != 0)
        };
        match (blocks_forward, blocks_backward) {
            (true, true) => Some(Self { kind, is_one_way: false, sender: a, receiver: b }),
            (true, false) => Some(Self { kind, is_one_way: true, sender: a, receiver: b }),
            (false, true) => Some(Self { kind, is_one_way: true, sender: b, receiver: a }),
            (false, false) => None,
        }
    }
}

impl StagePainter<'_> {
    pub(super) fn draw_links(&self) -> Vec<Link> {
        let spots = &self.layout.spots;
        let pairs =
            spots.iter().enumerate().flat_map(|(index, a)| spots[index + 1..].iter().map(move |b| (a.id, b.id)));
        pairs.filter_map(|(a, b)| self.draw_link(a, b)).collect()
    }

    fn draw_link(&self, a: MonId, b: MonId) -> Option<Link> {
        if self.layout.are_separated(a, b) {
            return None;
        }
        let fault = LinkFault::between(a, b, self.scene);
        if fault.is_none() && self.layout.spots.len() > MAX_MONITORS_WITH_ALL_LINKS {
            return None;
        }

        let (sender, receiver) = fault.map_or((a, b), |fault| (fault.sender, fault.receiver));
        let (from, to) = self.layout.path_between(sender, receiver, 0.0, 2.0)?;
        let shapes = match fault {
            None => vec![Shape::line(self.intact_link_pen(a, b), from, to)],
            Some(fault) => {
                let icon_position = self.layout.link_icon_position(a, b)?;
                match fault.kind {
                    FaultKind::Cut => self.cut_link_shapes(fault, (from, to), icon_position)?,
                    FaultKind::Filter(_) => filtered_link_shapes(fault, (from, to), icon_position),
                }
            }
        };

        let mut name = self.link_name(sender, receiver, fault);
        if let Some(score) = self.scene.link_score(a, b) {
            name = phrase::ScoreOfLink.with("link", name).with("score", score_text(score)).text(self.lang);
        }
        Some(Link { a: sender, b: receiver, from, to, name, shapes })
    }

    fn intact_link_pen(&self, a: MonId, b: MonId) -> Pen {
        let is_up = |id| self.scene.mon(id).is_some_and(|mon| !matches!(mon.state, None | Some(State::Down)));
        if is_up(a) && is_up(b) { INTACT_LINK_PEN } else { DEAD_LINK_PEN }
    }

    fn cut_link_shapes(&self, cut: LinkFault, (from, to): (Point, Point), icon_position: Point) -> Option<Vec<Shape>> {
        let is_partitioned = self.scene.is_partitioned(cut.sender, cut.receiver);
        let mut shapes = Vec::new();
        if cut.is_one_way {
            shapes.extend(self.draw_one_way_cut(cut.sender, cut.receiver, (from, icon_position))?);
        } else {
            let pen = if is_partitioned { PARTITIONED_LINK_PEN } else { CUT_LINK_PEN };
            shapes.push(Shape::line(pen, from, to));
        }

        // Omit the icon on a link cut by a partition, because the outlines around the sides already show the cut.
        if !is_partitioned {
            let (path, angle) =
                if cut.is_one_way { (glyph::STOP, angle_degrees(from, to)) } else { (glyph::CROSS, 0.0) };
            let (x, y) = icon_position;
            let radius = self.layout.cut_icon_radius();
            shapes.push(Shape::circle(Pen::fill("fault").outlined("bg", 1.5), icon_position, radius));
            shapes.push(Shape::path(Pen::line("bg", 2.25).round(), path, [x, y, angle, radius / 11.5]));
        }
        Some(shapes)
    }

    /// Draws a one-way cut: a dashed line from the sender to the icon, beside a solid arrow in the working direction.
    fn draw_one_way_cut(&self, sender: MonId, receiver: MonId, blocked_path: (Point, Point)) -> Option<[Shape; 3]> {
        let (blocked_from, blocked_to) = blocked_path;
        let (from, to) = self.layout.path_between(receiver, sender, self.layout.cut_icon_radius() + 2.0, 4.0)?;
        Some([
            Shape::line(WORKING_DIRECTION_PEN, from, to),
            arrowhead(WORKING_DIRECTION_PEN.stroke, from, to),
            Shape::line(CUT_LINK_PEN, blocked_from, blocked_to),
        ])
    }

    pub(super) fn draw_link_scores(&self) -> impl Iterator<Item = [Shape; 2]> {
        self.scene.overlay.link_scores.iter().filter_map(|&(a, b, score)| self.draw_link_score(a, b, score))
    }

    fn draw_link_score(&self, a: MonId, b: MonId, score: u32) -> Option<[Shape; 2]> {
        let is_crowded = self.layout.spots.len() > MAX_MONITORS_WITH_ALL_SCORES;
        if (is_crowded && score != 0) || self.layout.are_separated(a, b) {
            return None;
        }

        let (x, y) = self.layout.link_icon_position(a, b)?;
        let is_filtered = self.scene.filters.iter().any(|&(from, to, _)| [(a, b), (b, a)].contains(&(from, to)));
        let has_icon = self.scene.has_cut_icon(a, b) || is_filtered;
        Some(link_score_box(score, (x, if has_icon { y + SCORE_OFFSET } else { y })))
    }

    /// Returns a link's accessible name, which lists the ends in the same order whichever direction is cut.
    fn link_name(&self, sender: MonId, receiver: MonId, fault: Option<LinkFault>) -> String {
        let (phrase, drop_mask) = match fault.map(|fault| (fault.kind, fault.is_one_way)) {
            Some((FaultKind::Cut, false)) => (phrase::PageLinkCut, 0),
            Some((FaultKind::Cut, true)) => (phrase::PageLinkCutOneWay, 0),
            Some((FaultKind::Filter(mask), false)) => (phrase::PageLinkFilter, mask),
            Some((FaultKind::Filter(mask), true)) => (phrase::PageLinkFilterOneWay, mask),
            None => (phrase::PageLink, 0),
        };
        let is_dropped = |kind: &Kind| drop_mask & (1 << *kind as u32) != 0;
        let dropped_kinds: Vec<_> =
            Kind::ALL.into_iter().filter(is_dropped).map(|kind| kind_name(kind, self.lang)).collect();

        let name_of = |id| self.scene.mon(id).map_or("?", |mon| mon.name.as_str());
        phrase
            .with("mon", name_of(sender.min(receiver)))
            .with("peer", name_of(sender.max(receiver)))
            .with("to", name_of(receiver))
            .with("messages", self.lang.list(&dropped_kinds))
            .text(self.lang)
    }
}

fn filtered_link_shapes(filter: LinkFault, (from, to): (Point, Point), icon_position: Point) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if filter.is_one_way {
        shapes.push(Shape::line(INTACT_LINK_PEN, icon_position, to));
        shapes.push(Shape::line(FILTERED_LINK_PEN, from, icon_position));
    } else {
        shapes.push(Shape::line(FILTERED_LINK_PEN, from, to));
    }

    // The funnel points in the filtered direction, or down if both directions are filtered.
    let angle = if filter.is_one_way { angle_degrees(from, to) } else { 90.0 };
    let (x, y) = icon_position;
    shapes.push(Shape::circle(FILTER_BACKGROUND_PEN, icon_position, 11.0));
    shapes.push(Shape::path(FILTER_ICON_PEN, glyph::FILTER, [x, y, angle, 1.0]));
    shapes
}

impl Scene {
    /// Returns the bit mask of the message kinds that are dropped in one direction of a link.
    fn drop_mask(&self, sender: MonId, receiver: MonId) -> u32 {
        let filter = self.filters.iter().find(|&&(from, to, _)| (from, to) == (sender, receiver));
        filter.map_or(0, |&(_, _, mask)| mask)
    }

    fn link_score(&self, a: MonId, b: MonId) -> Option<u32> {
        let ends = (a.min(b), a.max(b));
        let (_, _, score) = self.overlay.link_scores.iter().find(|&&(first, second, _)| (first, second) == ends)?;
        Some(*score)
    }

    /// Whether a partition has put the two monitors in different groups.
    fn is_partitioned(&self, a: MonId, b: MonId) -> bool {
        let group_index = |id| self.groups.iter().position(|group| group.contains(&id));
        matches!((group_index(a), group_index(b)), (Some(x), Some(y)) if x != y)
    }

    /// Whether a link is cut in either direction, other than by a partition.
    pub(super) fn has_cut_icon(&self, a: MonId, b: MonId) -> bool {
        !self.is_partitioned(a, b) && self.cuts.iter().any(|cut| [(a, b), (b, a)].contains(cut))
    }
}

impl Layout {
    fn cut_icon_radius(&self) -> f32 {
        (self.monitor_radius * 0.42).clamp(8.0, 13.0)
    }

    /// Returns the midpoint of a link, or a point nearer one end if the icon would cover the ring's center, where the
    /// long links cross.
    fn link_icon_position(&self, a: MonId, b: MonId) -> Option<Point> {
        let (from, to) = self.path_between(a.min(b), a.max(b), 0.0, 2.0)?;
        let point_at = |fraction: f32| (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);

        let (mid_x, mid_y) = point_at(0.5);
        let (center, radius) = self.ring_of(a);
        let distance = vector_length(mid_x - center.0, mid_y - center.1);
        let crosses_ring_center = self.spots.len() > 2 && distance < radius * 0.1;
        Some(point_at(if crosses_ring_center { 0.36 } else { 0.5 }))
    }

    /// Returns a position beside a cut link's icon for its queued messages, which occupy `bounds` around that position.
    /// Prefers the inner side of the link, because the labels are outside the ring.
    pub(super) fn queue_position(&self, (a, b): (MonId, MonId), bounds: Rect, scene: &Scene) -> Option<Point> {
        let (icon_x, icon_y) = self.link_icon_position(a, b)?;
        let (from, to) = (self.spot(a)?, self.spot(b)?);
        let length = vector_length(to.x - from.x, to.y - from.y);
        let (normal_x, normal_y) = ((from.y - to.y) / length, (to.x - from.x) / length);

        // The distance between the centers of the icon and the queue, at right angles to the link.
        let half_width = (bounds.right - bounds.left) / 2.0;
        let half_height = bounds.bottom;
        let distance = self.cut_icon_radius() + 3.0 + normal_x.abs() * half_width + normal_y.abs() * half_height;
        let ((center_x, center_y), _) = self.ring_of(a);
        let inward = distance.copysign(normal_x * (center_x - icon_x) + normal_y * (center_y - icon_y));

        let position_at =
            |offset: f32| (icon_x + normal_x * offset - half_width - bounds.left, icon_y + normal_y * offset);
        let (inner, outer) = (position_at(inward), position_at(-inward));
        let is_covering = |(x, y): Point| self.covers_cut_icon_or_score(bounds.translated(x, y), scene);
        let prefers_outer = scene.cuts.len() <= MAX_AVOIDED_CUTS && is_covering(inner) && !is_covering(outer);
        Some(if prefers_outer { outer } else { inner })
    }

    /// Whether `area` covers the icon of any cut link, or the score below that icon.
    fn covers_cut_icon_or_score(&self, area: Rect, scene: &Scene) -> bool {
        let covers = |point| area.intersects_circle(point, self.cut_icon_radius());
        let has_scores = !scene.overlay.link_scores.is_empty();
        let mut icons = scene.cuts.iter().filter_map(|(a, b)| self.link_icon_position(*a, *b));
        icons.any(|(x, y)| covers((x, y)) || (has_scores && covers((x, y + SCORE_OFFSET))))
    }
}
