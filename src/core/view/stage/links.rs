//! Draws the links between monitors.

use super::display::{
    Link, MAX_MONITORS_WITH_ALL_LINKS, MAX_MONITORS_WITH_ALL_SCORES, StagePainter, angle_degrees, arrowhead,
};
use super::overlay_drawing::{link_score_box, score_text};
use crate::mon::{Kind, MonId};
use crate::scenario::StateName;
use crate::view::draw::{Pen, Point, Shape, glyph};
use crate::view::wording::Phrase;

pub(super) const INTACT_LINK_PEN: Pen = Pen::line("link", 1.25);
/// The pen for a link to a monitor that is down or in an unknown state.
pub(super) const DEAD_LINK_PEN: Pen = Pen::line("edge", 1.5).dotted(5.0).opacity(0.6);
const CUT_LINK_PEN: Pen = Pen::line("fault", 1.5).dashed(6.0, 5.0);
/// The pen for a link that drops some kinds of messages.
const FILTERED_LINK_PEN: Pen = Pen::line("fault", 1.25);
/// The pen for the icon on a filtered link.
const FILTER_ICON_PEN: Pen = Pen::line("fault", 1.75).round();
const FILTER_BACKGROUND_PEN: Pen = Pen::fill("bg").edged("fault", 1.5);
/// The pen for the bar across a cut link.
const CUT_BAR_PEN: Pen = Pen::line("fault", 3.5).round();
/// The pen for the direction that still works when a link is cut one way.
const WORKING_DIRECTION_PEN: Pen = Pen::line("edge", 1.5);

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
        let has_icon = is_faulty && !(is_cut && self.is_partitioned(a, b));
        let icon_position = self.icon_position(a, from, to, has_icon);
        let is_up = |id| {
            let mon = self.scene.mon(id);
            mon.is_some_and(|mon| !matches!(mon.state, None | Some(StateName::Down)))
        };
        let pen = match is_faulty {
            true if is_cut => CUT_LINK_PEN,
            true => FILTERED_LINK_PEN,
            false if is_up(a) && is_up(b) => INTACT_LINK_PEN,
            false => DEAD_LINK_PEN,
        };
        if is_cut && is_one_way {
            shapes.extend(self.draw_one_way_cut(sender, receiver)?);
        } else if is_one_way {
            shapes.extend([Shape::line(INTACT_LINK_PEN, icon_position, to), Shape::line(pen, from, icon_position)]);
        } else {
            shapes.push(Shape::line(pen, from, to));
        }
        if has_icon && !is_cut {
            let angle = if is_one_way { angle_degrees(from, to) } else { 90.0 };
            shapes.push(Shape::circle(FILTER_BACKGROUND_PEN, icon_position, 11.0));
            shapes.push(Shape::path(FILTER_ICON_PEN, glyph::FILTER, [icon_position.0, icon_position.1, angle, 1.0]));
        } else if has_icon && !is_one_way {
            shapes.push(Shape::path(
                CUT_BAR_PEN,
                "M0-11V11",
                [icon_position.0, icon_position.1, angle_degrees(from, to), 1.0],
            ));
        }
        let kind_mask = if is_cut { 0 } else { drop_masks.0 | drop_masks.1 };
        let mut name = self.link_name((a, b), (is_cut, is_one_way), kind_mask, receiver);
        let mut scores = self.scene.overlay.link_scores.iter();
        if let Some((.., score)) = scores.find(|link| (link.0, link.1) == (a.min(b), a.max(b))) {
            name = Phrase::ScoreOfLink.with("link", name).with("score", score_text(*score)).text(self.lang);
        }
        Some(Link { a: sender, b: receiver, from, to, name, shapes })
    }

    /// Draws a one-way cut as two parallel arrows: a dashed one that stops at a bar, and a solid one in the working
    /// direction.
    fn draw_one_way_cut(&self, sender: MonId, receiver: MonId) -> Option<[Shape; 5]> {
        let (from, to) = self.layout.way(sender, receiver, 7.0, 4.0)?;
        let (reverse_from, reverse_to) = self.layout.way(receiver, sender, 7.0, 4.0)?;
        let (cut_point, angle) = (self.icon_position(sender, from, to, true), angle_degrees(from, to));
        Some([
            Shape::line(WORKING_DIRECTION_PEN, reverse_from, reverse_to),
            arrowhead(WORKING_DIRECTION_PEN.stroke, reverse_from, reverse_to),
            Shape::line(CUT_LINK_PEN, from, cut_point),
            arrowhead(CUT_LINK_PEN.stroke, from, cut_point),
            Shape::path(CUT_BAR_PEN, "M3-7V7", [cut_point.0, cut_point.1, angle, 1.0]),
        ])
    }

    pub(super) fn draw_link_scores(&self) -> impl Iterator<Item = [Shape; 2]> {
        let is_crowded = self.layout.spots.len() > MAX_MONITORS_WITH_ALL_SCORES;
        let scores = self.scene.overlay.link_scores.iter().filter(move |(.., score)| !is_crowded || *score == 0);
        scores.filter(|(a, b, _)| !self.layout.are_separated(*a, *b)).filter_map(|&(a, b, score)| {
            let (from, to) = self.layout.way(a, b, 0.0, 2.0)?;
            let (x, y) = self.icon_position(a, from, to, true);
            let is_cut = [(a, b), (b, a)].iter().any(|link| self.scene.cuts.contains(link));
            let is_filtered = self.scene.filters.iter().any(|filter| [(a, b), (b, a)].contains(&(filter.0, filter.1)));
            let has_icon = is_cut && !self.is_partitioned(a, b) || is_filtered;
            Some(link_score_box(score, (x, if has_icon { y + 21.0 } else { y })))
        })
    }

    /// Whether a partition has put the two monitors in different groups.
    fn is_partitioned(&self, a: MonId, b: MonId) -> bool {
        let group_index = |id| self.scene.groups.iter().position(|group| group.contains(&id));
        matches!((group_index(a), group_index(b)), (Some(x), Some(y)) if x != y)
    }

    /// Returns the midpoint of a link, or a point nearer its start if the icon would cover the ring's center, where the
    /// long links cross.
    fn icon_position(&self, endpoint: MonId, from: Point, to: Point, has_icon: bool) -> Point {
        let point_at = |fraction: f32| (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);
        let (mid_x, mid_y) = point_at(0.5);
        let (center, radius) = self.layout.ring_of(endpoint);
        let distance = f32::hypot(mid_x - center.0, mid_y - center.1);
        let crosses_ring_center = self.layout.spots.len() > 2 && distance < radius * 0.1;
        point_at(if crosses_ring_center && has_icon { 0.36 } else { 0.5 })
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
