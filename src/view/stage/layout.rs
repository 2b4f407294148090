//! Positions the monitors on a ring in rank order, with rank 0 on top, labels outside and links inside.
//!
//! The layout is computed in CSS pixels for the available space and is never scaled. It uses the largest radius at
//! which nothing is clipped and no labels overlap. If there is none, labels lose detail or the monitors shrink.

use monscope_core::mon::MonId;
use monscope_core::text::Lang;

use super::label::{Detail, Extent, LabelContext, extent};
use super::overlay_drawing::FOOTER_ROW_HEIGHT;
use super::partition_layout::{PartitionSide, layout_sides};
use super::ring_layout::{Ring, SMALL_NODE_RADIUS, layout_candidates};
use super::scene::{MonScene, Scene};
use super::sites::SiteShapes;
use crate::draw::vector::vector_length;
use crate::draw::{Anchor, Point};

const SMALLEST_NODE_RADIUS: f32 = 7.0;
/// The distance between the ring and the nearest edge of the viewport, if no regular layout fits.
const SMALLEST_RING_INSET: f32 = 18.0;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub left: f32,
    pub top: f32,
    pub right: f32,
    pub bottom: f32,
}

impl Rect {
    pub(super) fn union(self, other: Self) -> Self {
        Self {
            left: self.left.min(other.left),
            right: self.right.max(other.right),
            top: self.top.min(other.top),
            bottom: self.bottom.max(other.bottom),
        }
    }

    pub(super) fn translated(self, dx: f32, dy: f32) -> Self {
        Self { left: self.left + dx, top: self.top + dy, right: self.right + dx, bottom: self.bottom + dy }
    }

    pub(super) fn expanded(self, margin: f32) -> Self {
        Self {
            left: self.left - margin,
            top: self.top - margin,
            right: self.right + margin,
            bottom: self.bottom + margin,
        }
    }

    /// Whether any part of the rectangle is outside a viewport of this size.
    pub(super) fn is_clipped_by(self, width: f32, height: f32) -> bool {
        self.left < 0.0 || self.right > width || self.top < 0.0 || self.bottom > height
    }

    /// Whether two rectangles overlap.
    pub fn intersects(self, other: Self) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }

    /// Whether the rectangle intersects a circle.
    pub fn intersects_circle(self, (x, y): Point, radius: f32) -> bool {
        let nearest_x = x.min(self.right).max(self.left);
        let nearest_y = y.min(self.bottom).max(self.top);
        let (dx, dy) = (x - nearest_x, y - nearest_y);
        dx * dx + dy * dy < radius * radius
    }

    /// Whether the rectangle intersects the line segment from `a` to `b`.
    pub fn intersects_line(self, a: Point, b: Point) -> bool {
        // Liang-Barsky: clip the segment against each of the four edges.
        let (dx, dy) = (b.0 - a.0, b.1 - a.1);
        let edges = [(-dx, a.0 - self.left), (dx, self.right - a.0), (-dy, a.1 - self.top), (dy, self.bottom - a.1)];

        // The part of the segment that remains, as fractions of its length.
        let mut t_enter = 0.0_f32;
        let mut t_exit = 1.0_f32;
        for (outward_delta, distance) in edges {
            if outward_delta == 0.0 {
                // The segment is parallel to this edge.
                if distance < 0.0 {
                    return false;
                }
            } else if outward_delta < 0.0 {
                t_enter = t_enter.max(distance / outward_delta);
            } else {
                t_exit = t_exit.min(distance / outward_delta);
            }
        }
        t_enter <= t_exit
    }
}

/// The viewport that a layout must fit, in CSS pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StageViewport {
    pub width: f32,
    pub height: f32,
    /// The font's width relative to the table in [`crate::draw::text_width`], typically 0.9.
    pub text_scale: f32,
    /// Areas that other content occupies, and that the layout must avoid.
    pub reserved_areas: Vec<Rect>,
}

impl StageViewport {
    /// Whether other content occupies any part of `area`.
    pub(super) fn is_obstructed(&self, area: Rect) -> bool {
        self.reserved_areas.iter().any(|obstacle| obstacle.intersects(area))
    }
}

/// The position of a label.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LabelPosition {
    /// The x coordinate of the text's anchor.
    pub x: f32,
    /// The top of the text, or its vertical center if it is rotated.
    pub y: f32,
    /// The alignment of the text relative to `x`.
    pub side: Anchor,
    /// The clockwise rotation in degrees.
    pub turn: f32,
}

impl LabelPosition {
    pub(super) fn left_edge(self, width: f32) -> f32 {
        match self.side {
            Anchor::Start => self.x,
            Anchor::Middle => self.x - width / 2.0,
            Anchor::End => self.x - width,
        }
    }
}

/// The position of a monitor on the ring.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub id: MonId,
    pub x: f32,
    pub y: f32,
    /// The position on the ring as a fraction of a turn, clockwise from the top.
    pub(crate) turn: f32,
    /// The unit vector that points away from the ring's center.
    pub(crate) away: Point,
    pub(crate) label: LabelPosition,
    /// The position of the label while the outlines of sites or of a partition are drawn.
    pub(crate) partitioned_label: LabelPosition,
}

impl Spot {
    pub(super) fn translated(self, dx: f32, dy: f32) -> Self {
        let translate = |label: LabelPosition| LabelPosition { x: label.x + dx, y: label.y + dy, ..label };
        Self {
            x: self.x + dx,
            y: self.y + dy,
            label: translate(self.label),
            partitioned_label: translate(self.partitioned_label),
            ..self
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub width: f32,
    pub height: f32,
    /// The center of the ring.
    pub(crate) center: Point,
    pub(crate) radius: f32,
    /// The radius of each monitor's circle.
    pub monitor_radius: f32,
    pub detail: Detail,
    /// The monitors in rank order, followed by those outside the monmap.
    pub spots: Vec<Spot>,
    /// The index in `spots` for each monitor ID, or `usize::MAX` if that monitor is not drawn.
    pub(super) spot_index_by_id: Vec<usize>,
    /// The sides of a partition, if each is drawn as its own ring. Otherwise empty.
    pub(super) partition_sides: Vec<PartitionSide>,
    pub(super) sites: SiteShapes,
    /// The font's relative width, from [`StageViewport::text_scale`].
    pub(super) text_scale: f32,
}

impl Layout {
    pub fn new(viewport: &StageViewport, scene: &Scene, lang: Lang) -> Self {
        Self::with_aspect(viewport, scene, lang, 1.0)
    }

    /// Like [`Self::new`], but makes a single ring `aspect_ratio` times as wide as it is high.
    pub(crate) fn with_aspect(viewport: &StageViewport, scene: &Scene, lang: Lang, aspect_ratio: f32) -> Self {
        let footer_height = f32::from(scene.overlay.footer_rows()) * FOOTER_ROW_HEIGHT;
        let ring_viewport = StageViewport { height: (viewport.height - footer_height).max(0.0), ..viewport.clone() };
        let layout = layout_sides(&ring_viewport, scene, lang)
            .unwrap_or_else(|| Self::best_fit(&ring_viewport, scene, lang, aspect_ratio));
        Self { height: viewport.height, sites: SiteShapes::new(&ring_viewport, scene, &layout, lang), ..layout }
    }

    /// Reorders the monitor positions to match `order`, and rebuilds the lookup table by monitor ID.
    pub(super) fn sort_spots(&mut self, order: &[MonId]) {
        self.spots = order.iter().filter_map(|id| self.spots.iter().find(|spot| spot.id == *id).copied()).collect();

        let ids = 0..=order.iter().map(|id| id.index()).max().unwrap_or_default();
        let spot_index_of = |id| self.spots.iter().position(|spot| spot.id.index() == id).unwrap_or(usize::MAX);
        self.spot_index_by_id = ids.map(spot_index_of).collect();
    }

    /// Whether two monitors are drawn on different sides of a partition.
    pub(super) fn are_separated(&self, a: MonId, b: MonId) -> bool {
        self.partition_sides.iter().any(|side| side.members.contains(&a) && !side.members.contains(&b))
    }

    /// Returns the position of a label. A tiny label does not move for a site, or it would be too far from its monitor.
    pub(super) fn label_place(&self, spot: &Spot, scene: &Scene) -> LabelPosition {
        let moves_for_site = self.detail != Detail::Tiny && scene.annotations.has_sites();
        let is_outlined = !scene.groups.is_empty() || moves_for_site;
        if is_outlined { spot.partitioned_label } else { spot.label }
    }

    /// The center and the radius of the ring that a monitor is on.
    pub(super) fn ring_of(&self, id: MonId) -> (Point, f32) {
        let side = self.partition_sides.iter().find(|side| side.members.contains(&id));
        side.map_or((self.center, self.radius), |side| (side.center, side.radius))
    }

    fn best_fit(viewport: &StageViewport, scene: &Scene, lang: Lang, aspect_ratio: f32) -> Self {
        let centered = Self::fit_centered(viewport, scene, lang, aspect_ratio);
        if centered.detail <= Detail::Tiny || viewport.reserved_areas.is_empty() || centered.spots.len() > 9 {
            return centered;
        }

        // Also try placing the ring between the text blocks in the corners, which may leave more space in a short
        // viewport.
        let between = Self::fit_between_obstacles(viewport, scene, lang, aspect_ratio);
        let has_more_detail = between.detail < centered.detail;
        let is_under_obstacle = |spot: &Spot| {
            viewport.reserved_areas.iter().any(|rect| rect.intersects_circle((spot.x, spot.y), centered.monitor_radius))
        };
        let is_large_enough = between.radius > 4.0 * between.monitor_radius;
        let avoids_overlap = centered.spots.iter().any(is_under_obstacle) && is_large_enough;
        if has_more_detail || avoids_overlap { between } else { centered }
    }

    /// Fits the ring into the free column between the obstacles on the left and those on the right.
    fn fit_between_obstacles(viewport: &StageViewport, scene: &Scene, lang: Lang, aspect_ratio: f32) -> Self {
        let (left_obstacles, right_obstacles): (Vec<Rect>, _) =
            viewport.reserved_areas.iter().partition(|rect| rect.left < viewport.width / 2.0);
        let left = left_obstacles.iter().map(|rect| rect.right).fold(0.0, f32::max);
        let right = right_obstacles.iter().map(|rect| rect.left).fold(viewport.width, f32::min);
        let column = StageViewport { width: (right - left).max(0.0), reserved_areas: Vec::new(), ..*viewport };
        let mut layout = Self::fit_centered(&column, scene, lang, aspect_ratio);

        // Convert from the column's coordinates to the viewport's.
        layout.width = viewport.width;
        layout.center.0 += left;
        for spot in &mut layout.spots {
            *spot = spot.translated(left, 0.0);
        }
        layout
    }

    /// Returns the most detailed layout that fits, with the ring centered horizontally.
    fn fit_centered(viewport: &StageViewport, scene: &Scene, lang: Lang, aspect_ratio: f32) -> Self {
        let order = rank_order(scene);
        let context = LabelContext::for_measuring(scene, lang);
        let has_outlines = !scene.groups.is_empty() || scene.annotations.has_sites();

        let mut label_sizes: Vec<Extent> = Vec::new();
        let mut measured_detail = None;
        for (detail, monitor_radius) in layout_candidates(order.len()) {
            if measured_detail != Some(detail) {
                label_sizes = order.iter().map(|id| extent(*id, detail, context, viewport.text_scale)).collect();
                measured_detail = Some(detail);
            }
            let ring = Ring {
                viewport,
                clockwise_mons: &order,
                detail,
                label_extents: &label_sizes,
                aspect_ratio,
                has_outlines,
            };
            if let Some(layout) = ring.largest_layout(monitor_radius) {
                return layout;
            }
        }
        Self::fit_smallest(viewport, &order, context, aspect_ratio)
    }

    /// Draws the smallest circles, however short their links are. A few monitors keep their names if those fit.
    fn fit_smallest(viewport: &StageViewport, order: &[MonId], context: LabelContext<'_>, aspect_ratio: f32) -> Self {
        let center = (viewport.width / 2.0, viewport.height / 2.0);
        let radius = (center.0.min(center.1) - SMALLEST_RING_INSET).max(0.0);
        let name_sizes: Vec<Extent> =
            order.iter().map(|id| extent(*id, Detail::Name, context, viewport.text_scale)).collect();
        let named_ring = Ring {
            viewport,
            clockwise_mons: order,
            detail: Detail::Name,
            label_extents: &name_sizes,
            aspect_ratio,
            has_outlines: false,
        };
        if order.len() <= 5
            && let Some(layout) = named_ring.layout_with_visible_labels(radius, SMALLEST_NODE_RADIUS, center)
        {
            return layout;
        }

        let no_labels = vec![Extent::default(); order.len()];
        let bare_ring = Ring { detail: Detail::Bare, label_extents: &no_labels, ..named_ring };
        bare_ring.layout_at(radius, SMALLEST_NODE_RADIUS, center)
    }

    pub fn spot(&self, id: MonId) -> Option<&Spot> {
        self.spot_index_by_id.get(id.index()).and_then(|i| self.spots.get(*i))
    }

    /// Whether the monitors are small enough to need thinner strokes and tighter timer arcs.
    pub(crate) fn small(&self) -> bool {
        self.monitor_radius < SMALL_NODE_RADIUS
    }

    /// Returns the radius of the timer arc around a monitor.
    pub fn arc(&self) -> f32 {
        self.monitor_radius + if self.small() { 4.0 } else { 7.0 }
    }

    /// Returns the sideways offset of messages from a link's center line, in pixels, which keeps the two directions
    /// apart.
    pub(crate) fn lane(&self) -> f32 {
        if self.spots.len() >= 16 {
            return 0.0;
        }
        if self.monitor_radius < 26.0 { 5.0 } else { 7.0 }
    }

    /// Returns the ends of the path between two monitors, `padding` pixels outside their circles and `side_offset`
    /// pixels to the right of the center line.
    pub(crate) fn path_between(
        &self,
        from: MonId,
        to: MonId,
        side_offset: f32,
        padding: f32,
    ) -> Option<(Point, Point)> {
        let (a, b) = (self.spot(from)?, self.spot(to)?);
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let length = vector_length(dx, dy);
        if length < 1.0 {
            return None;
        }

        let (unit_x, unit_y) = (dx / length, dy / length);
        let end_inset = self.monitor_radius + padding;
        let (offset_x, offset_y) = (-unit_y * side_offset, unit_x * side_offset);
        let start = (a.x + unit_x * end_inset + offset_x, a.y + unit_y * end_inset + offset_y);
        let end = (b.x - unit_x * end_inset + offset_x, b.y - unit_y * end_inset + offset_y);
        Some((start, end))
    }
}

/// Returns the monitors in rank order, followed by those outside the monmap in scenario order.
pub(super) fn rank_order(scene: &Scene) -> Vec<MonId> {
    let sort_key = |mon: &MonScene| (mon.rank.map_or(u8::MAX, |rank| rank.0), mon.id);
    let mut order: Vec<_> = scene.monitors.iter().filter(|mon| mon.exists()).map(sort_key).collect();
    // Pack the key into a `u64`, so that the wasm shares one copy of the sort.
    order.sort_by_cached_key(|(rank, id)| (u64::from(*rank) << 8) | u64::from(id.0));
    order.into_iter().map(|(_, id)| id).collect()
}
