//! Fits one ring of monitors and their labels into the available space.

use monscope_core::mon::MonId;

use super::label::{Detail, Extent};
use super::layout::{LabelPosition, Layout, Rect, Spot, StageViewport};
use super::sites::SiteShapes;
use crate::draw::vector::vector_length;
use crate::draw::{Anchor, Point, unit_vector};

/// Returns the combinations of label detail and monitor radius to try, best first.
pub(super) fn layout_candidates(monitor_count: usize) -> impl Iterator<Item = (Detail, f32)> {
    use Detail::{Bare, Full, Name, Radial, Short, Tiny};
    let (max_detail, base_radius) = match monitor_count {
        ..=5 => (Full, 36.0),
        6..=9 => (Short, 26.0),
        10..=15 => (Name, 20.0),
        _ => (Radial, 15.0),
    };
    let radius_factors: [(Detail, &[f32]); 8] = [
        (Full, &[1.33, 1.17, 1.0, 0.85]),
        (Short, &[1.33, 1.17, 1.0, 0.85, 0.7, 0.62]),
        (Tiny, &[0.85, 0.75, 0.67, 0.55]),
        (Short, &[0.55, 0.45]),
        (Tiny, &[0.45, 0.4]),
        (Name, &[1.17, 1.0, 0.87, 0.75, 0.6, 0.5, 0.4]),
        (Radial, &[1.17, 1.0, 0.87, 0.75, 0.6]),
        (Bare, &[0.87, 0.75, 0.67, 0.6, 0.5, 0.4]),
    ];

    let is_allowed = move |(detail, _): &(Detail, &[f32])| {
        *detail >= max_detail && (*detail != Radial || monitor_count >= CROWDED_RING_SIZE)
    };
    let with_radii = move |(detail, factors): (Detail, &'static [f32])| {
        factors.iter().map(move |factor| (detail, (base_radius * factor).round()))
    };
    radius_factors.into_iter().filter(is_allowed).flat_map(with_radii)
}

/// The radius below which monitors are drawn with thinner strokes and tighter timer arcs.
pub(super) const SMALL_NODE_RADIUS: f32 = 18.0;
/// The space kept free at the edges of the viewport.
pub(super) const MARGIN: f32 = 6.0;
/// The space around a monitor for its timer arc and selection ring.
const HALO_WIDTH: f32 = 15.0;
/// The space above a monitor for the leader's crown.
const CROWN_HEIGHT: f32 = 27.0;
/// The minimum distance between two labels.
const LABEL_GAP: f32 = 3.0;
/// The maximum number of two-pixel steps by which a label is shifted to avoid an overlap.
const MAX_LABEL_STEPS: i16 = 50;
/// A monitor is directly above or below the ring's center if the x of its outward direction is within this of zero.
const VERTICAL_TOLERANCE: f32 = 0.02;
/// The difference between the ring radii that are tried, in pixels.
const RADIUS_STEP: f32 = 2.0;
/// The number of monitors from which neighbors near the top and bottom of a ring are almost level with each other.
const CROWDED_RING_SIZE: usize = 10;
/// The distance from the monitors to the outline of a site or partition.
pub(crate) const OUTLINE_PADDING: f32 = 11.5;

/// The space that a monitor needs, in pixels from its center.
pub(crate) struct Clearance {
    /// The space to the left, to the right and below.
    pub(crate) side: f32,
    pub(crate) top: f32,
}

pub(super) fn node_clearance(node_radius: f32) -> Clearance {
    let halo_width = if node_radius < SMALL_NODE_RADIUS { 10.0 } else { HALO_WIDTH };
    let crown_scale = (node_radius / 34.0).clamp(0.6, 1.0);
    Clearance { side: node_radius + halo_width, top: node_radius + CROWN_HEIGHT * crown_scale }
}

/// The inputs for laying out one ring of monitors.
pub(super) struct Ring<'a> {
    pub(crate) viewport: &'a StageViewport,
    /// The monitors in clockwise order.
    pub(crate) clockwise_mons: &'a [MonId],
    pub(crate) detail: Detail,
    /// The size of each monitor's label, in the same order as the monitors.
    pub(crate) label_extents: &'a [Extent],
    /// The ratio of the ring's width to its height.
    pub(crate) aspect_ratio: f32,
    /// Whether sites or the groups of a partition are outlined, which moves the labels outward.
    pub(crate) has_outlines: bool,
}

impl Ring<'_> {
    /// Returns the smallest ring radius that leaves room for messages between the monitors.
    pub(super) fn min_radius(&self, node_radius: f32) -> f32 {
        let monitor_count = self.clockwise_mons.len();
        if monitor_count < 2 {
            return 0.0;
        }

        let gap = match monitor_count {
            ..=5 => f32::max(30.0, 1.6 * node_radius),
            6..=9 => 16.0,
            10..=15 => 6.0,
            _ => 2.0,
        };
        let arc_gap = if node_radius < SMALL_NODE_RADIUS { 4.0 } else { 7.0 };
        let neighbor_distance = 2.0 * (node_radius + arc_gap) + gap;

        // On a ring of radius 1, neighbors are twice the sine of half their angle apart.
        let (half_angle_sine, _) = unit_vector(0.5 / monitor_count as f32);
        neighbor_distance / (2.0 * half_angle_sine)
    }

    /// Returns the largest ring that fits, or `None` if its links would be too short to show messages.
    pub(super) fn largest_layout(&self, node_radius: f32) -> Option<Layout> {
        let mut min_radius = self.min_radius(node_radius);
        // Require a much larger ring for monitors that are drawn larger than their normal size.
        if self.is_enlarged(node_radius) {
            min_radius = min_radius.max(6.3 * node_radius);
        }

        // Placing labels is expensive, so first skip the radii at which the circles alone do not fit.
        let mut radius = self.largest_radius_without_labels(node_radius, min_radius);
        while radius >= min_radius {
            let layout = self.layout_at(radius, node_radius, (0.0, 0.0));
            if let Some(center) = self.find_center(&layout) {
                let mut layout = self.layout_at(radius, node_radius, center);
                self.keep_labels_inside(&mut layout);
                return Some(layout);
            }
            radius -= RADIUS_STEP;
        }
        None
    }

    /// Whether a small cluster's monitors are larger than their base radius in [`layout_candidates`].
    fn is_enlarged(&self, node_radius: f32) -> bool {
        match self.clockwise_mons.len() {
            ..=5 => node_radius > 37.0,
            6..=9 => node_radius > 27.0,
            _ => false,
        }
    }

    /// Returns the largest ring radius at which the monitors fit, or a radius below `min_radius` if there is none.
    fn largest_radius_without_labels(&self, node_radius: f32, min_radius: f32) -> f32 {
        let monitor_count = self.clockwise_mons.len();
        let directions = || (0..monitor_count).map(|i| unit_vector(i as f32 / monitor_count as f32));
        let axis_extent = |axis: fn(Point) -> f32| {
            directions().map(axis).fold(0.0, f32::max) - directions().map(axis).fold(0.0, f32::min)
        };
        // The area that the monitors' centers span on a ring of radius 1.
        let unit_width = axis_extent(|(x, _)| x) * self.aspect_ratio;
        let unit_height = axis_extent(|(_, y)| y);

        let clearance = node_clearance(node_radius);
        let max_width = self.viewport.width - 2.0 * (MARGIN + clearance.side);
        let max_height = self.viewport.height - 2.0 * MARGIN - clearance.side - clearance.top;

        let mut radius = if monitor_count < 2 { 0.0 } else { self.viewport.width.max(self.viewport.height) / 2.0 };
        while radius >= min_radius && (radius * unit_width > max_width || radius * unit_height > max_height) {
            radius -= RADIUS_STEP;
        }
        radius
    }

    /// Like [`Self::layout_at`], but returns `None` if a label would be clipped or covered.
    pub(super) fn layout_with_visible_labels(&self, radius: f32, node_radius: f32, center: Point) -> Option<Layout> {
        let mut layout = self.layout_at(radius, node_radius, center);
        for (i, spot) in layout.spots.iter().enumerate() {
            let bounds = self.label_bounds(spot.label, i);
            if self.is_clipped(bounds) || self.viewport.is_obstructed(bounds) {
                return None;
            }
        }
        self.keep_labels_inside(&mut layout);
        Some(layout)
    }

    fn is_clipped(&self, bounds: Rect) -> bool {
        bounds.is_clipped_by(self.viewport.width, self.viewport.height)
    }

    /// Positions the monitors and their labels on a ring around `center`.
    pub(super) fn layout_at(&self, radius: f32, node_radius: f32, center: Point) -> Layout {
        let monitor_count = self.clockwise_mons.len();
        let mut layout = Layout {
            width: self.viewport.width,
            height: self.viewport.height,
            center,
            radius,
            monitor_radius: node_radius,
            detail: self.detail,
            spots: Vec::with_capacity(monitor_count),
            spot_index_by_id: Vec::new(),
            partition_sides: Vec::new(),
            sites: SiteShapes::default(),
            text_scale: self.viewport.text_scale,
        };

        for (i, id) in self.clockwise_mons.iter().enumerate() {
            if layout.spot_index_by_id.len() <= id.index() {
                layout.spot_index_by_id.resize(id.index() + 1, usize::MAX);
            }
            layout.spot_index_by_id[id.index()] = i;

            let angle_in_turns = i as f32 / monitor_count as f32;
            let outward_direction = unit_vector(angle_in_turns);
            layout.spots.push(Spot {
                id: *id,
                x: center.0 + radius * self.aspect_ratio * outward_direction.0,
                y: center.1 + radius * outward_direction.1,
                turn: angle_in_turns,
                away: outward_direction,
                label: LabelPosition::default(),
                partitioned_label: LabelPosition::default(),
            });
        }

        for is_outlined in [false, true] {
            self.place_labels(&mut layout, is_outlined);
        }
        layout
    }

    /// Sets one of each monitor's two label positions: the one used with outlines, or the one used without.
    fn place_labels(&self, layout: &mut Layout, is_outlined: bool) {
        let mut placed_labels: Vec<Rect> = Vec::with_capacity(layout.spots.len());
        for i in 0..layout.spots.len() {
            let position = match self.detail {
                Detail::Radial => place_radially(&layout.spots[i], layout.monitor_radius),
                _ => self
                    .place_outward(layout, i, is_outlined, &placed_labels)
                    .unwrap_or_else(|| self.place_beside(layout, i, is_outlined, &placed_labels)),
            };
            placed_labels.push(self.label_bounds(position, i));

            let spot = &mut layout.spots[i];
            if is_outlined {
                spot.partitioned_label = position;
            } else {
                spot.label = position;
            }
        }
    }

    /// Moves all labels back to their normal positions if outlines would push one out of the viewport. The two sets of
    /// positions can overlap, so they must not be mixed.
    fn keep_labels_inside(&self, layout: &mut Layout) {
        let mut labels = layout.spots.iter().enumerate().map(|(i, spot)| self.label_bounds(spot.partitioned_label, i));
        if labels.any(|bounds| self.is_clipped(bounds)) {
            for spot in &mut layout.spots {
                spot.partitioned_label = spot.label;
            }
        }
    }

    /// Places a label of a crowded ring in line with its monitor and the center, if there is room. Beside the monitor,
    /// it would be directly above or below the next one.
    fn place_outward(
        &self,
        layout: &Layout,
        i: usize,
        is_outlined: bool,
        placed_labels: &[Rect],
    ) -> Option<LabelPosition> {
        if self.detail != Detail::Name || layout.spots.len() < CROWDED_RING_SIZE {
            return None;
        }

        let spot = &layout.spots[i];
        let (away_x, away_y) = spot.away;
        let half_height = self.label_extents[i].max_height / 2.0;
        // In the upper half of the ring, the label must leave room for a crown.
        let distance =
            if away_y < 0.0 { node_clearance(layout.monitor_radius).top } else { layout.monitor_radius + 12.0 };
        let x = spot.x + away_x * distance;
        let y = spot.y + away_y * (distance + half_height) - half_height;

        // Move the label away from the ring in small steps, until it is clear.
        let (side, step_x, step_y) = if away_x < -VERTICAL_TOLERANCE {
            (Anchor::End, -2.0, 0.0)
        } else if away_x >= VERTICAL_TOLERANCE {
            (Anchor::Start, 2.0, 0.0)
        } else {
            (Anchor::Middle, 0.0, 2.0 * away_y)
        };
        (0..12_u8)
            .map(f32::from)
            .map(|steps| LabelPosition { x: x + step_x * steps, y: y + step_y * steps, side, turn: 0.0 })
            .find(|place| self.is_area_free(layout, i, self.label_bounds(*place, i), is_outlined, placed_labels))
    }

    /// Places a label on the outer side of its monitor, and shifts it vertically until it is clear of monitors, links
    /// and other labels.
    fn place_beside(&self, layout: &Layout, i: usize, is_outlined: bool, placed_labels: &[Rect]) -> LabelPosition {
        let position = self.preferred_place_beside(layout, i);
        let is_in_lower_half = layout.spots[i].away.1 > 0.01;
        let outward_step = if is_in_lower_half { 2.0 } else { -2.0 };
        let shifted = |steps: i16| LabelPosition { y: position.y + outward_step * f32::from(steps), ..position };
        let bounds_at = |steps| self.label_bounds(shifted(steps), i);
        let is_free = |steps: &i16| self.is_area_free(layout, i, bounds_at(*steps), is_outlined, placed_labels);
        let outward_steps = (0..MAX_LABEL_STEPS).find(is_free).unwrap_or(MAX_LABEL_STEPS);

        // A label that passes another one appears to belong to the wrong monitor, so try the opposite direction.
        let (start, end) = (bounds_at(0), bounds_at(outward_steps));
        if placed_labels.iter().any(|other| passes_label(start, end, *other))
            && let Some(inward_steps) = (1..outward_steps).map(|steps| -steps).find(is_free)
        {
            return shifted(inward_steps);
        }
        shifted(outward_steps)
    }

    /// Returns the position of a label on the outer side of its monitor, regardless of overlaps.
    fn preferred_place_beside(&self, layout: &Layout, i: usize) -> LabelPosition {
        let spot = &layout.spots[i];
        let (away_x, away_y) = spot.away;
        let gap = match self.detail {
            Detail::Full => 18.0,
            Detail::Tiny => 12.0,
            _ => 16.0,
        };
        let distance = layout.monitor_radius + gap;
        let (side, x) = if away_x > -VERTICAL_TOLERANCE {
            (Anchor::Start, spot.x + distance)
        } else {
            (Anchor::End, spot.x - distance)
        };

        // Center the label on the monitor, and then shift it outward by a fraction of its height.
        let is_near_top_or_bottom = away_x.abs() < 0.3;
        let outward_fraction = if is_near_top_or_bottom { 0.375 } else { 0.175 };
        let height = self.label_extents[i].typical_height;
        let y = spot.y - height / 2.0 + height * outward_fraction * away_y;
        LabelPosition { x, y, side, turn: 0.0 }
    }

    /// Whether a label for monitor `i` at `bounds` avoids `placed_labels` and the nearby monitors and links.
    fn is_area_free(&self, layout: &Layout, i: usize, bounds: Rect, is_outlined: bool, placed_labels: &[Rect]) -> bool {
        let monitor_count = layout.spots.len();
        if placed_labels.iter().any(|other| bounds.intersects(other.expanded(LABEL_GAP))) {
            return false;
        }

        let previous = (i + monitor_count - 1) % monitor_count;
        let next = (i + 1) % monitor_count;
        let second_previous = (previous + monitor_count - 1) % monitor_count;
        let second_next = (i + 2) % monitor_count;
        for neighbor in [i, previous, next, second_next, second_previous] {
            let spot = &layout.spots[neighbor];
            // A label may be close to its own monitor, but must leave room for other monitors' timer arcs.
            let halo_width = if neighbor == i { 9.0 } else { HALO_WIDTH - 2.0 };
            if bounds.intersects_circle((spot.x, spot.y), layout.monitor_radius + halo_width) {
                return false;
            }
        }

        // Keep clear of the links to both neighbors, or of the outline that runs outside them.
        let own_spot = &layout.spots[i];
        let clearance = if is_outlined { layout.monitor_radius + OUTLINE_PADDING + 2.0 } else { 9.0 };
        [previous, next].into_iter().filter(|neighbor| *neighbor != i).all(|neighbor| {
            let other = &layout.spots[neighbor];
            let (a, b) = shift_outward((own_spot.x, own_spot.y), (other.x, other.y), own_spot.away, clearance);
            !bounds.intersects_line(a, b)
        })
    }

    /// Returns the bounds of monitor `i`'s label at its maximum size.
    fn label_bounds(&self, position: LabelPosition, i: usize) -> Rect {
        max_label_bounds(position, self.label_extents[i], self.detail, i as f32 / self.clockwise_mons.len() as f32)
    }

    /// Returns the bounding box of each monitor and each label.
    pub(super) fn bounding_boxes(&self, layout: &Layout) -> Vec<Rect> {
        let clearance = node_clearance(layout.monitor_radius);
        let monitor_boxes = layout.spots.iter().map(|spot| Rect {
            left: spot.x - clearance.side,
            right: spot.x + clearance.side,
            top: spot.y - clearance.top,
            bottom: spot.y + clearance.side,
        });
        let mut boxes: Vec<Rect> = monitor_boxes.collect();
        if self.detail == Detail::Bare {
            return boxes;
        }

        // Outlines shift the labels, so small rings also reserve room for the shifted positions.
        let include_shifted_labels =
            self.has_outlines && layout.spots.len() <= 7 && self.detail <= Detail::Short && self.aspect_ratio <= 1.0;
        for (i, spot) in layout.spots.iter().enumerate() {
            boxes.push(self.label_bounds(spot.label, i));
            if include_shifted_labels {
                boxes.push(self.label_bounds(spot.partitioned_label, i));
            }
        }
        boxes
    }

    /// Finds a center for a ring laid out around the origin, so that it fits the viewport and avoids all obstacles.
    fn find_center(&self, layout: &Layout) -> Option<Point> {
        let boxes = self.bounding_boxes(layout);
        let bounds = boxes.iter().copied().reduce(Rect::union)?;
        let min_x = MARGIN - bounds.left;
        let max_x = self.viewport.width - MARGIN - bounds.right;
        let min_y = MARGIN - bounds.top;
        let max_y = self.viewport.height - MARGIN - bounds.bottom;
        if min_x > max_x || min_y > max_y {
            return None;
        }

        // Try the center first, then move down to clear the obstacles. A crowded ring has labels in its upper corners,
        // so it may also move to the right of the headline.
        let is_crowded = layout.spots.len() >= CROWDED_RING_SIZE && self.detail == Detail::Name;
        let right_steps: u8 = if is_crowded { 3 } else { 0 };
        for right_step in 0..=right_steps {
            let x = (self.viewport.width / 2.0 + 40.0 * f32::from(right_step)).min(max_x).max(min_x);
            for down_step in 0..=8_u8 {
                let y = (min_y + max_y) / 2.0 + (max_y - min_y) / 16.0 * f32::from(down_step);
                if !boxes.iter().any(|rect| self.viewport.is_obstructed(rect.translated(x, y).expanded(2.0))) {
                    return Some((x, y));
                }
            }
        }
        None
    }
}

/// Whether a label that moves vertically from `start` to `end` changes sides with the label at `other`.
fn passes_label(start: Rect, end: Rect, other: Rect) -> bool {
    let starts_above = start.top < other.top;
    let ends_above = end.top < other.top;
    start.union(end).intersects(other.expanded(LABEL_GAP)) && starts_above != ends_above
}

/// Returns the largest bounds of a label, for a monitor at `turn` on its ring.
pub(super) fn max_label_bounds(position: LabelPosition, extent: Extent, detail: Detail, turn: f32) -> Rect {
    let LabelPosition { x, y, .. } = position;
    let Extent { width, max_height, .. } = extent;
    if detail == Detail::Radial {
        let (outward_x, outward_y) = unit_vector(turn);
        let (end_x, end_y) = (x + width * outward_x, y + width * outward_y);
        let center_line = Rect { left: x.min(end_x), right: x.max(end_x), top: y.min(end_y), bottom: y.max(end_y) };
        let half_font_size = 6.0;
        return center_line.expanded(half_font_size);
    }

    let left = position.left_edge(width);
    Rect { left, right: left + width, top: y, bottom: y + max_height }
}

/// Places a label along the ring's radius, rotated so that it is never upside down.
fn place_radially(spot: &Spot, node_radius: f32) -> LabelPosition {
    let label_distance = node_radius + if node_radius < SMALL_NODE_RADIUS { 10.0 } else { 14.0 };
    let is_left = spot.away.0 < -0.001;
    let rotation_degrees = spot.turn * 360.0 - 90.0 + if is_left { 180.0 } else { 0.0 };
    LabelPosition {
        x: spot.x + label_distance * spot.away.0,
        y: spot.y + label_distance * spot.away.1,
        side: if is_left { Anchor::End } else { Anchor::Start },
        turn: rotation_degrees,
    }
}

/// Shifts a line segment sideways by `distance` pixels, to the side that `outward` points to.
fn shift_outward(a: Point, b: Point, outward: Point, distance: f32) -> (Point, Point) {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let length = vector_length(dx, dy).max(1.0);
    let (normal_x, normal_y) = (-dy / length, dx / length);
    let points_inward = normal_x * outward.0 + normal_y * outward.1 < 0.0;
    let signed_distance = if points_inward { -distance } else { distance };

    let shift = |(x, y): Point| (x + normal_x * signed_distance, y + normal_y * signed_distance);
    (shift(a), shift(b))
}
