//! Draws the links between monitors.

use super::display::{
    Link, MAX_MONITORS_WITH_ALL_LINKS, MAX_MONITORS_WITH_ALL_SCORES, StagePainter, angle_degrees, arrowhead,
};
use super::layout::{Layout, Rect};
use super::overlay_drawing::{link_score_box, score_text};
use super::scene::Scene;
use crate::mon::{Kind, MonId};
use crate::scenario::StateName;
use crate::view::draw::{Pen, Point, Shape, glyph};
use crate::view::vector::vector_length;
use crate::view::wording::Phrase;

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
const FILTER_BACKGROUND_PEN: Pen = Pen::fill("bg").edged("fault", 1.5);
/// The pen for the direction that still works when a link is cut one way.
const WORKING_DIRECTION_PEN: Pen = Pen::line("edge", 1.5);

/// How far a link's score is moved down to make room for an icon, in pixels.
const SCORE_OFFSET: f32 = 22.0;
/// The number of cut directions up to which queued messages avoid the icons of other links.
const MAX_AVOIDED_CUTS: usize = 24;

impl StagePainter<'_> {
    pub(super) fn draw_links(&self) -> Vec<Link> {
        let positions = &self.layout.spots;
        let pairs = (0..positions.len()).flat_map(|i| positions[i + 1..].iter().map(move |b| (i, b.id)));
        pairs.filter_map(|(i, b)| self.draw_link(positions[i].id, b)).collect()
    }

    fn draw_link(&self, a: MonId, b: MonId) -> Option<Link> {
        if self.layout.are_separated(a, b) {
            return None;
        }
        let has_cut = |from, to| self.scene.cuts.contains(&(from, to));
        let drop_mask_of = |from, to| {
            let filters = self.scene.filters.iter();
            let mut filters = filters.filter(|filter| (filter.0, filter.1) == (from, to));
            filters.next().map_or(0, |filter| filter.2)
        };
        let drop_masks = (drop_mask_of(a, b), drop_mask_of(b, a));
        let is_cut = has_cut(a, b) || has_cut(b, a);
        let (blocks_forward, blocks_backward) = match is_cut {
            true => (has_cut(a, b), has_cut(b, a)),
            false => (drop_masks.0 != 0, drop_masks.1 != 0),
        };
        // Orient a one-way fault so that `sender` is the monitor whose outgoing messages are blocked.
        let (sender, receiver) = if blocks_backward && !blocks_forward { (b, a) } else { (a, b) };
        let (is_faulty, is_one_way) = (blocks_forward || blocks_backward, blocks_forward != blocks_backward);
        if self.layout.spots.len() > MAX_MONITORS_WITH_ALL_LINKS && !is_faulty {
            return None;
        }
        let (from, to) = self.layout.way(sender, receiver, 0.0, 2.0)?;
        let mut shapes = Vec::new();
        // Omit the icon on a link cut by a partition, because the outlines around the sides already show the cut.
        let has_icon = is_faulty && !(is_cut && self.scene.is_partitioned(a, b));
        let icon_position = self.layout.link_icon_position(a, b)?;
        let is_up = |id| {
            let mon = self.scene.mon(id);
            mon.is_some_and(|mon| !matches!(mon.state, None | Some(StateName::Down)))
        };
        let pen = match is_faulty {
            true if !has_icon => PARTITIONED_LINK_PEN,
            true if is_cut => CUT_LINK_PEN,
            true => FILTERED_LINK_PEN,
            false if is_up(a) && is_up(b) => INTACT_LINK_PEN,
            false => DEAD_LINK_PEN,
        };
        if is_cut && is_one_way {
            shapes.extend(self.draw_one_way_cut(sender, receiver, (from, icon_position))?);
        } else if is_one_way {
            shapes.extend([Shape::line(INTACT_LINK_PEN, icon_position, to), Shape::line(pen, from, icon_position)]);
        } else {
            shapes.push(Shape::line(pen, from, to));
        }
        if has_icon && !is_cut {
            let angle = if is_one_way { angle_degrees(from, to) } else { 90.0 };
            shapes.push(Shape::circle(FILTER_BACKGROUND_PEN, icon_position, 11.0));
            shapes.push(Shape::path(FILTER_ICON_PEN, glyph::FILTER, [icon_position.0, icon_position.1, angle, 1.0]));
        } else if has_icon {
            let (path, angle) = if is_one_way { (glyph::STOP, angle_degrees(from, to)) } else { (glyph::CROSS, 0.0) };
            let radius = self.layout.cut_icon_radius();
            let placement = [icon_position.0, icon_position.1, angle, radius / 11.5];
            shapes.push(Shape::circle(Pen::fill("fault").edged("bg", 1.5), icon_position, radius));
            shapes.push(Shape::path(Pen::line("bg", 2.25).round(), path, placement));
        }
        let kind_mask = if is_cut { 0 } else { drop_masks.0 | drop_masks.1 };
        let mut name = self.link_name((a, b), (is_cut, is_one_way), kind_mask, receiver);
        let mut scores = self.scene.overlay.link_scores.iter();
        if let Some((.., score)) = scores.find(|link| (link.0, link.1) == (a.min(b), a.max(b))) {
            name = Phrase::ScoreOfLink.with("link", name).with("score", score_text(*score)).text(self.lang);
        }
        Some(Link { a: sender, b: receiver, from, to, name, shapes })
    }

    /// Draws a one-way cut: a dashed line from the sender to the icon, beside a solid arrow in the working direction.
    fn draw_one_way_cut(&self, sender: MonId, receiver: MonId, blocked_path: (Point, Point)) -> Option<[Shape; 3]> {
        let (from, to) = self.layout.way(receiver, sender, self.layout.cut_icon_radius() + 2.0, 4.0)?;
        Some([
            Shape::line(WORKING_DIRECTION_PEN, from, to),
            arrowhead(WORKING_DIRECTION_PEN.stroke, from, to),
            Shape::line(CUT_LINK_PEN, blocked_path.0, blocked_path.1),
        ])
    }

    pub(super) fn draw_link_scores(&self) -> impl Iterator<Item = [Shape; 2]> {
        let is_crowded = self.layout.spots.len() > MAX_MONITORS_WITH_ALL_SCORES;
        let scores = self.scene.overlay.link_scores.iter().filter(move |(.., score)| !is_crowded || *score == 0);
        scores.filter(|(a, b, _)| !self.layout.are_separated(*a, *b)).filter_map(|&(a, b, score)| {
            let (x, y) = self.layout.link_icon_position(a, b)?;
            let is_filtered = self.scene.filters.iter().any(|filter| [(a, b), (b, a)].contains(&(filter.0, filter.1)));
            let has_icon = self.scene.has_cut_icon(a, b) || is_filtered;
            Some(link_score_box(score, (x, if has_icon { y + SCORE_OFFSET } else { y })))
        })
    }

    /// Returns a link's accessible name, which lists the ends in the same order whichever direction is cut.
    fn link_name(
        &self,
        (a, b): (MonId, MonId),
        (is_cut, is_one_way): (bool, bool),
        drop_mask: u32,
        receiver: MonId,
    ) -> String {
        let name_of = |id| self.scene.mon(id).map_or("?", |mon| mon.name.as_str());
        let phrase = match (is_cut, drop_mask != 0, is_one_way) {
            (true, _, false) => Phrase::PageLinkCut,
            (true, _, true) => Phrase::PageLinkCutOneWay,
            (false, true, false) => Phrase::PageLinkFilter,
            (false, true, true) => Phrase::PageLinkFilterOneWay,
            (false, false, _) => Phrase::PageLink,
        };
        let kinds = Kind::ALL.into_iter();
        let kinds = kinds.filter(|kind| drop_mask & 1 << *kind as u32 != 0);
        let kinds: Vec<_> = kinds.map(|kind| self.lang.kind(kind)).collect();
        phrase
            .with("mon", name_of(a.min(b)))
            .with("peer", name_of(a.max(b)))
            .with("to", name_of(receiver))
            .with("messages", self.lang.list(&kinds))
            .text(self.lang)
    }
}

impl Scene {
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
        (self.disc * 0.42).clamp(8.0, 13.0)
    }

    /// Returns the midpoint of a link, or a point nearer one end if the icon would cover the ring's center, where the
    /// long links cross.
    fn link_icon_position(&self, a: MonId, b: MonId) -> Option<Point> {
        let (from, to) = self.way(a.min(b), a.max(b), 0.0, 2.0)?;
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
        let (icon, radius, (center, _)) = (self.link_icon_position(a, b)?, self.cut_icon_radius(), self.ring_of(a));
        let (from, to) = (self.spot(a)?, self.spot(b)?);
        let length = vector_length(to.x - from.x, to.y - from.y);
        let normal = ((from.y - to.y) / length, (to.x - from.x) / length);
        let half_width = (bounds.right - bounds.left) / 2.0;
        let distance = radius + 3.0 + normal.0.abs() * half_width + normal.1.abs() * bounds.bottom;
        let inward = distance.copysign(normal.0 * (center.0 - icon.0) + normal.1 * (center.1 - icon.1));
        let position_at =
            |offset: f32| (icon.0 + normal.0 * offset - half_width - bounds.left, icon.1 + normal.1 * offset);
        let is_clear = |(x, y): &Point| {
            let covers = |point| bounds.translated(*x, *y).meets_disc(point, radius);
            let mut icons = scene.cuts.iter().filter_map(|(a, b)| self.link_icon_position(*a, *b));
            let has_scores = !scene.overlay.link_scores.is_empty();
            scene.cuts.len() > MAX_AVOIDED_CUTS
                || !icons.any(|(x, y)| covers((x, y)) || has_scores && covers((x, y + SCORE_OFFSET)))
        };
        Some([inward, -inward].map(position_at).into_iter().find(is_clear).unwrap_or_else(|| position_at(inward)))
    }
}
