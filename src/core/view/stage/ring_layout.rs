//! Fits one ring of monitors and their labels into the available space.

use super::label::{Detail, Extent};
use super::layout::{Layout, Place, Rect, Room, Spot};
use super::sites::SiteShapes;
use crate::mon::MonId;
use crate::view::draw::{Anchor, Point, unit_vector};
use crate::view::vector::vector_length;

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
    let is_allowed =
        move |(detail, _): &(Detail, &[f32])| *detail >= max_detail && (*detail != Radial || monitor_count >= 10);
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
/// The number of monitors from which neighbors near the top and bottom of a ring are almost level with each other.
const CROWDED_RING_SIZE: usize = 10;
/// The distance from the monitors to the outline of a site or partition.
pub(in crate::view) const OUTLINE_PADDING: f32 = 11.5;

/// Returns the (side, top) clearance that a monitor needs, in pixels from its center. The side clearance also applies
/// below the monitor.
pub(super) fn node_clearance(node_radius: f32) -> (f32, f32) {
    let halo_width = if node_radius < SMALL_NODE_RADIUS { 10.0 } else { HALO_WIDTH };
    (node_radius + halo_width, node_radius + CROWN_HEIGHT * (node_radius / 34.0).clamp(0.6, 1.0))
}

/// The inputs for laying out one ring of monitors.
pub(super) struct Ring<'a> {
    pub viewport: &'a Room,
    /// The monitors in clockwise order.
    pub clockwise_mons: &'a [MonId],
    pub detail: Detail,
    /// The size of each monitor's label, in the same order as the monitors.
    pub label_extents: &'a [Extent],
    /// The ratio of the ring's width to its height.
    pub aspect_ratio: f32,
    /// Whether sites or the groups of a partition are outlined, which moves the labels outward.
    pub has_outlines: bool,
}

impl Ring<'_> {
    /// Returns the smallest ring radius that leaves room for messages between the monitors.
    pub(super) fn min_radius(&self, node_radius: f32) -> f32 {
        let monitor_count = self.clockwise_mons.len();
        let unit_chord_length = 2.0 * unit_vector(0.5 / monitor_count.max(2) as f32).0;
        let gap = match monitor_count {
            ..=5 => f32::max(30.0, 1.6 * node_radius),
            6..=9 => 16.0,
            10..=15 => 6.0,
            _ => 2.0,
        };
        let arc_gap = if node_radius < SMALL_NODE_RADIUS { 4.0 } else { 7.0 };
        if monitor_count < 2 { 0.0 } else { (2.0 * (node_radius + arc_gap) + gap) / unit_chord_length }
    }

    /// Returns the largest ring that fits, or `None` if its links would be too short to show messages.
    pub(super) fn largest_layout(&self, node_radius: f32) -> Option<Layout> {
        let (monitor_count, min_radius) = (self.clockwise_mons.len(), self.min_radius(node_radius));
        // Require a much larger ring for monitors that are drawn larger than their normal size.
        let is_enlarged = monitor_count <= 9 && node_radius > if monitor_count <= 5 { 37.0 } else { 27.0 };
        let min_radius = if is_enlarged { f32::max(min_radius, 6.3 * node_radius) } else { min_radius };
        let mut radius = if monitor_count < 2 { 0.0 } else { self.viewport.width.max(self.viewport.height) / 2.0 };
        // Placing labels is expensive, so first skip the radii at which the circles alone do not fit.
        let directions = || (0..monitor_count).map(|i| unit_vector(i as f32 / monitor_count as f32));
        let axis_extent = |axis: fn(Point) -> f32| {
            directions().map(axis).fold(0.0, f32::max) - directions().map(axis).fold(0.0, f32::min)
        };
        let (unit_width, unit_height) =
            (axis_extent(|point| point.0) * self.aspect_ratio, axis_extent(|point| point.1));
        let (side_clearance, top_clearance) = node_clearance(node_radius);
        let (width, height) = (
            self.viewport.width - 2.0 * (MARGIN + side_clearance),
            self.viewport.height - 2.0 * MARGIN - side_clearance - top_clearance,
        );
        while radius >= min_radius && (radius * unit_width > width || radius * unit_height > height) {
            radius -= 2.0;
        }
        while radius >= min_radius {
            let layout = self.layout_at(radius, node_radius, (0.0, 0.0));
            if let Some(center) = self.find_center(&layout) {
                let mut layout = self.layout_at(radius, node_radius, center);
                self.keep_labels_inside(&mut layout);
                return Some(layout);
            }
            radius -= 2.0;
        }
        None
    }

    /// Like [`Self::layout_at`], but returns `None` if a label would be clipped or covered.
    pub(super) fn layout_with_visible_labels(&self, radius: f32, node_radius: f32, center: Point) -> Option<Layout> {
        let mut layout = self.layout_at(radius, node_radius, center);
        for (i, spot) in layout.spots.iter().enumerate() {
            let bounds = self.label_bounds(spot.label, i);
            if self.is_clipped(bounds) || self.viewport.clear.iter().any(|obstacle| obstacle.meets(bounds)) {
                return None;
            }
        }
        self.keep_labels_inside(&mut layout);
        Some(layout)
    }

    fn is_clipped(&self, bounds: Rect) -> bool {
        let Room { width, height, .. } = *self.viewport;
        bounds.left < 0.0 || bounds.right > width || bounds.top < 0.0 || bounds.bottom > height
    }

    /// Positions the monitors and their labels on a ring around `center`.
    pub(super) fn layout_at(&self, radius: f32, node_radius: f32, center: Point) -> Layout {
        let monitor_count = self.clockwise_mons.len();
        let mut layout = Layout {
            width: self.viewport.width,
            height: self.viewport.height,
            middle: center,
            radius,
            disc: node_radius,
            detail: self.detail,
            spots: Vec::with_capacity(monitor_count),
            spot_index_by_id: Vec::new(),
            partition_sides: Vec::new(),
            sites: SiteShapes::default(),
            text_scale: self.viewport.text,
        };
        for (i, id) in self.clockwise_mons.iter().enumerate() {
            let angle_in_turns = i as f32 / monitor_count as f32;
            let outward_direction = unit_vector(angle_in_turns);
            if layout.spot_index_by_id.len() <= id.index() {
                layout.spot_index_by_id.resize(id.index() + 1, usize::MAX);
            }
            layout.spot_index_by_id[id.index()] = i;
            layout.spots.push(Spot {
                id: *id,
                x: center.0 + radius * self.aspect_ratio * outward_direction.0,
                y: center.1 + radius * outward_direction.1,
                turn: angle_in_turns,
                away: outward_direction,
                label: Place::default(),
                label_parted: Place::default(),
            });
        }
        for is_partitioned in [false, true] {
            self.place_labels(&mut layout, is_partitioned);
        }
        layout
    }

    fn place_labels(&self, layout: &mut Layout, is_partitioned: bool) {
        let mut placed_labels: Vec<Rect> = Vec::with_capacity(layout.spots.len());
        for i in 0..layout.spots.len() {
            let position = match self.detail {
                Detail::Radial => place_radially(&layout.spots[i], layout.disc),
                _ => self
                    .place_outward(layout, i, is_partitioned, &placed_labels)
                    .unwrap_or_else(|| self.place_beside(layout, i, is_partitioned, &placed_labels)),
            };
            placed_labels.push(self.label_bounds(position, i));
            let spot = &mut layout.spots[i];
            if is_partitioned {
                spot.label_parted = position;
            } else {
                spot.label = position;
            }
        }
    }

    /// Moves all labels back to their normal positions if outlines would push one out of the viewport. The two sets of
    /// positions can overlap, so they must not be mixed.
    fn keep_labels_inside(&self, layout: &mut Layout) {
        let mut labels = layout.spots.iter().enumerate().map(|(i, spot)| self.label_bounds(spot.label_parted, i));
        if labels.any(|bounds| self.is_clipped(bounds)) {
            layout.spots.iter_mut().for_each(|spot| spot.label_parted = spot.label);
        }
    }

    /// Places a label of a crowded ring in line with its monitor and the center, if there is room. Beside the monitor,
    /// it would be directly above or below the next one.
    fn place_outward(&self, layout: &Layout, i: usize, is_partitioned: bool, placed_labels: &[Rect]) -> Option<Place> {
        if self.detail != Detail::Name || layout.spots.len() < CROWDED_RING_SIZE {
            return None;
        }
        let (spot, half_height) = (&layout.spots[i], self.label_extents[i].highest / 2.0);
        let (side, step) = match spot.away.0 {
            ..-0.02 => (Anchor::End, (-2.0, 0.0)),
            0.02.. => (Anchor::Start, (2.0, 0.0)),
            _ => (Anchor::Middle, (0.0, 2.0 * spot.away.1)),
        };
        let distance = if spot.away.1 < 0.0 { node_clearance(layout.disc).1 } else { layout.disc + 12.0 };
        let (x, y) = (spot.x + spot.away.0 * distance, spot.y + spot.away.1 * (distance + half_height) - half_height);
        (0..12_u8)
            .map(f32::from)
            .map(|steps| Place { x: x + step.0 * steps, y: y + step.1 * steps, side, turn: 0.0 })
            .find(|place| self.is_area_free(layout, i, self.label_bounds(*place, i), is_partitioned, placed_labels))
    }

    /// Places a label on the outer side of its monitor, and shifts it vertically until it is clear of monitors, links
    /// and other labels.
    fn place_beside(&self, layout: &Layout, i: usize, is_partitioned: bool, placed_labels: &[Rect]) -> Place {
        let (spot, extent) = (&layout.spots[i], self.label_extents[i]);
        let anchor = if spot.away.0 > -0.02 { Anchor::Start } else { Anchor::End };
        let gap = match self.detail {
            Detail::Full => 18.0,
            Detail::Tiny => 12.0,
            _ => 16.0,
        };
        let label_distance = layout.disc + gap;
        let vertical_bias = if spot.away.0.abs() < 0.3 { 0.375 } else { 0.175 };
        let position = Place {
            x: spot.x + if anchor == Anchor::Start { label_distance } else { -label_distance },
            y: spot.y - extent.usual / 2.0 + extent.usual * vertical_bias * spot.away.1,
            side: anchor,
            turn: 0.0,
        };
        let step_y = if spot.away.1 > 0.01 { 2.0 } else { -2.0 };
        let shifted = |steps: i16| Place { y: position.y + step_y * f32::from(steps), ..position };
        let bounds_at = |steps| self.label_bounds(shifted(steps), i);
        let is_free = |steps| self.is_area_free(layout, i, bounds_at(steps), is_partitioned, placed_labels);
        let outward_steps = (0..MAX_LABEL_STEPS).find(|steps| is_free(*steps)).unwrap_or(MAX_LABEL_STEPS);
        // A label that passes another one appears to belong to the wrong monitor, so try the opposite direction.
        let (start, end) = (bounds_at(0), bounds_at(outward_steps));
        let is_passed = |other: &Rect| {
            start.union(end).meets(other.expanded(LABEL_GAP)) && (start.top < other.top) != (end.top < other.top)
        };
        let inward_limit = if placed_labels.iter().any(is_passed) { outward_steps } else { 0 };
        shifted((1..inward_limit).map(|steps| -steps).find(|steps| is_free(*steps)).unwrap_or(outward_steps))
    }

    /// Whether a label for monitor `i` at `bounds` avoids `placed_labels` and the nearby monitors and links.
    fn is_area_free(
        &self,
        layout: &Layout,
        i: usize,
        bounds: Rect,
        is_partitioned: bool,
        placed_labels: &[Rect],
    ) -> bool {
        let monitor_count = layout.spots.len();
        if placed_labels.iter().any(|other| bounds.meets(other.expanded(LABEL_GAP))) {
            return false;
        }
        let own_spot = &layout.spots[i];
        let (previous, next) = ((i + monitor_count - 1) % monitor_count, (i + 1) % monitor_count);
        for neighbor in [i, previous, next, (i + 2) % monitor_count, (previous + monitor_count - 1) % monitor_count] {
            let spot = &layout.spots[neighbor];
            // A label may be close to its own monitor, but must leave room for other monitors' timer arcs.
            let halo_width = if neighbor == i { 9.0 } else { HALO_WIDTH - 2.0 };
            if bounds.meets_disc((spot.x, spot.y), layout.disc + halo_width) {
                return false;
            }
        }
        let clearance = if is_partitioned { layout.disc + OUTLINE_PADDING + 2.0 } else { 9.0 };
        [previous, next].into_iter().filter(|neighbor| *neighbor != i).all(|neighbor| {
            let other = &layout.spots[neighbor];
            let (a, b) = shift_outward((own_spot.x, own_spot.y), (other.x, other.y), own_spot.away, clearance);
            !bounds.meets_line(a, b)
        })
    }

    /// Returns the bounds of monitor `i`'s label at its maximum size.
    fn label_bounds(&self, position: Place, i: usize) -> Rect {
        max_label_bounds(position, self.label_extents[i], self.detail, i as f32 / self.clockwise_mons.len() as f32)
    }

    /// Returns the bounding box of each monitor and each label.
    pub(super) fn bounding_boxes(&self, layout: &Layout) -> Vec<Rect> {
        let (side_clearance, top_clearance) = node_clearance(layout.disc);
        let monitor_boxes = layout.spots.iter().map(|spot| Rect {
            left: spot.x - side_clearance,
            right: spot.x + side_clearance,
            top: spot.y - top_clearance,
            bottom: spot.y + side_clearance,
        });
        let mut boxes: Vec<Rect> = monitor_boxes.collect();
        if self.detail != Detail::Bare {
            // Outlines shift the labels, so small rings also reserve room for the shifted positions.
            let include_shifted_labels = self.has_outlines
                && layout.spots.len() <= 7
                && self.detail <= Detail::Short
                && self.aspect_ratio <= 1.0;
            for (i, spot) in layout.spots.iter().enumerate() {
                boxes.push(self.label_bounds(spot.label, i));
                if include_shifted_labels {
                    boxes.push(self.label_bounds(spot.label_parted, i));
                }
            }
        }
        boxes
    }

    /// Finds a center for a ring laid out around the origin, so that it fits the viewport and avoids all obstacles.
    fn find_center(&self, layout: &Layout) -> Option<Point> {
        let boxes = self.bounding_boxes(layout);
        let bounds = boxes.iter().copied().reduce(Rect::union)?;
        let (min_x, max_x) = (MARGIN - bounds.left, self.viewport.width - MARGIN - bounds.right);
        let (min_y, max_y) = (MARGIN - bounds.top, self.viewport.height - MARGIN - bounds.bottom);
        if min_x > max_x || min_y > max_y {
            return None;
        }
        // Try the center first, then move down to clear the obstacles. A crowded ring has labels in its upper corners,
        // so it may also move to the right of the headline.
        let right_steps: u8 =
            if layout.spots.len() >= CROWDED_RING_SIZE && self.detail == Detail::Name { 3 } else { 0 };
        let xs =
            (0..=right_steps).map(|step| (self.viewport.width / 2.0 + 40.0 * f32::from(step)).min(max_x).max(min_x));
        let ys = (0..=8_u8).map(|step| (min_y + max_y) / 2.0 + (max_y - min_y) / 16.0 * f32::from(step));
        xs.flat_map(|x| ys.clone().map(move |y| (x, y))).find(|(x, y)| {
            let is_obstructed = |rect: &Rect| {
                self.viewport.clear.iter().any(|obstacle| obstacle.meets(rect.translated(*x, *y).expanded(2.0)))
            };
            !boxes.iter().any(is_obstructed)
        })
    }
}

/// Returns the largest bounds of a label, for a monitor at `turn` on its ring.
pub(super) fn max_label_bounds(position: Place, extent: Extent, detail: Detail, turn: f32) -> Rect {
    let Extent { width, highest: max_height, .. } = extent;
    if detail == Detail::Radial {
        let outward = unit_vector(turn);
        let (x, y) = (position.x + width * outward.0, position.y + width * outward.1);
        return Rect {
            left: position.x.min(x),
            right: position.x.max(x),
            top: position.y.min(y),
            bottom: position.y.max(y),
        }
        .expanded(6.0);
    }
    let left = position.left_edge(width);
    let right = left + width;
    Rect { left, right, top: position.y, bottom: position.y + max_height }
}

/// Places a label along the ring's radius, rotated so that it is never upside down.
fn place_radially(spot: &Spot, node_radius: f32) -> Place {
    let label_distance = node_radius + if node_radius < 18.0 { 10.0 } else { 14.0 };
    let is_left = spot.away.0 < -0.001;
    let rotation_degrees = spot.turn * 360.0 - 90.0 + if is_left { 180.0 } else { 0.0 };
    Place {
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
    let (mut normal_x, mut normal_y) = (-dy / length, dx / length);
    if normal_x * outward.0 + normal_y * outward.1 < 0.0 {
        (normal_x, normal_y) = (-normal_x, -normal_y);
    }
    ((a.0 + normal_x * distance, a.1 + normal_y * distance), (b.0 + normal_x * distance, b.1 + normal_y * distance))
}
