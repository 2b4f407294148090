//! Lays out the sides of a partition as rings in a row, with a wall between neighbors.

use super::label::{Around, Detail, Extent, extent};
use super::layout::{Layout, Place, Rect, Room, rank_order};
use super::partition::{caption_font_size, max_caption_size};
use super::ring_layout::{MARGIN, Ring, layout_candidates, node_clearance};
use super::scene::Scene;
use crate::mon::MonId;
use crate::view::draw::{Anchor, Point};
use crate::view::wording::Lang;

/// The minimum gap between two sides, in pixels. It holds the dividing wall and the Heal button.
const WALL_GAP: f32 = 40.0;
/// The space below the wall, for the count of queued messages.
const FOOTER_HEIGHT: f32 = 16.0;
/// The ring radii to try, as multiples of the minimum radius for a side.
const RADIUS_FACTORS: [f32; 7] = [2.0, 1.8, 1.6, 1.45, 1.3, 1.2, 1.1];

/// The position of one side of a partition, which is drawn as its own ring.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct PartitionSide {
    pub members: Vec<MonId>,
    pub center: Point,
    pub radius: f32,
    /// The column that the side occupies, from the top of its caption down. Walls run between the columns.
    pub column: Rect,
    pub caption_bounds: Rect,
}

impl Scene {
    /// Returns the sides of a partition in rank order, or an empty list if any monitor can reach another side.
    pub fn separated_sides(&self) -> Vec<Vec<MonId>> {
        if self.groups.len() < 2 {
            return Vec::new();
        }
        let order = rank_order(self);
        let mut sides: Vec<Vec<MonId>> = Vec::new();
        let mut side_index_by_group = vec![None; self.groups.len()];
        for mon in &order {
            let Some(group) = self.groups.iter().position(|group| group.contains(mon)) else { return Vec::new() };
            let side_index = *side_index_by_group[group].get_or_insert(sides.len());
            sides.resize(sides.len().max(side_index + 1), Vec::new());
            sides[side_index].push(*mon);
        }
        // Check that every link between sides is cut. In a recording, monitors in different groups may still be
        // connected.
        let side_of = |mon: &MonId| sides.iter().position(|side| side.contains(mon));
        let cut_count =
            self.cuts.iter().filter(|(a, b)| side_of(a).zip(side_of(b)).is_some_and(|(a, b)| a != b)).count();
        let crossing_link_count: usize = sides.iter().map(|side| side.len() * (order.len() - side.len())).sum();
        if sides.len() < 2 || cut_count < crossing_link_count { Vec::new() } else { sides }
    }
}

/// Lays out each side of a partition as its own ring. Returns `None` if there is no partition or the rings do not fit
/// in a row.
pub(super) fn layout_sides(viewport: &Room, scene: &Scene, lang: Lang) -> Option<Layout> {
    let sides = scene.separated_sides();
    if sides.is_empty() {
        return None;
    }
    let monitor_count = sides.iter().map(Vec::len).sum();
    let context = Around { scene, usual_epoch: 88, lang };
    let (mut extents, mut measured_detail) = (Vec::<Vec<Extent>>::new(), None);
    for (detail, node_radius) in layout_candidates(monitor_count) {
        if measured_detail.replace(detail) != Some(detail) {
            let measure_labels =
                |side: &Vec<MonId>| side.iter().map(|id| extent(*id, detail, context, viewport.text)).collect();
            extents = sides.iter().map(measure_labels).collect();
        }
        let rings = sides.iter().zip(&extents).map(|(clockwise_mons, label_extents)| Ring {
            viewport,
            clockwise_mons,
            detail,
            label_extents,
            aspect_ratio: 1.0,
            has_outlines: false,
        });
        let row = RingRow {
            viewport,
            rings: rings.collect(),
            node_radius,
            caption_size: max_caption_size(viewport, sides.len(), monitor_count, lang),
        };
        let try_radius_factor =
            |radius_factor| [true, false].into_iter().find_map(|labels_below| row.arrange(radius_factor, labels_below));
        // Accept large monitor circles only if the ring can be 30% larger than its minimum, because messages are hard
        // to follow on short links.
        if let Some(tightest_layout) = try_radius_factor(if node_radius > 20.0 { 1.3 } else { 1.0 }) {
            let mut layout = RADIUS_FACTORS.into_iter().find_map(try_radius_factor).unwrap_or(tightest_layout);
            layout.sort_spots(&rank_order(scene));
            return Some(layout);
        }
    }
    None
}

/// The rings of all sides at one level of detail, to be arranged from left to right.
struct RingRow<'a> {
    viewport: &'a Room,
    rings: Vec<Ring<'a>>,
    node_radius: f32,
    /// The width and height of the widest caption.
    caption_size: Point,
}

/// The layout of one side of a partition, centered on `(0, 0)` before it is moved into the row.
struct SideLayout {
    layout: Layout,
    occupied_rects: Vec<Rect>,
    bounds: Rect,
}

impl RingRow<'_> {
    fn layout_side(&self, index: usize, radius_factor: f32, labels_below: bool) -> Option<SideLayout> {
        let ring = &self.rings[index];
        let member_count = ring.clockwise_mons.len();
        let mut radius = ring.min_radius(self.node_radius) * radius_factor;
        if member_count == 2 {
            radius = radius.max(ring.label_extents[0].highest / 2.0 + 4.0);
        }
        let mut layout = ring.layout_at(radius, self.node_radius, (0.0, 0.0));
        for (spot, extent) in layout.spots.iter_mut().zip(ring.label_extents).filter(|_| ring.detail != Detail::Radial)
        {
            if labels_below && (member_count == 1 || member_count == 3 && spot.y > 0.0) {
                let x =
                    if member_count == 1 { 0.0 } else { spot.x.abs().max(extent.width / 2.0 + 3.0).copysign(spot.x) };
                let y = spot.y + node_clearance(self.node_radius).0;
                spot.label = Place { x, y, side: Anchor::Middle, turn: 0.0 };
            } else if member_count <= 2 {
                // Put the label on the outer side of the monitor, away from the dividing wall.
                let (anchor, sign) = if index == 0 { (Anchor::End, -1.0) } else { (Anchor::Start, 1.0) };
                spot.label =
                    Place { x: sign * spot.label.x.abs(), y: spot.y - extent.usual / 2.0, side: anchor, turn: 0.0 };
            }
            spot.label_parted = spot.label;
        }
        let occupied_rects = ring.bounding_boxes(&layout);
        let bounds = occupied_rects.iter().copied().reduce(Rect::union)?;
        Some(SideLayout { layout, occupied_rects, bounds })
    }

    /// Places the rings side by side, at `radius_factor` times their minimum radius. Returns `None` if they do not fit.
    fn arrange(&self, radius_factor: f32, labels_below: bool) -> Option<Layout> {
        let side_count = self.rings.len();
        let side_layouts: Vec<SideLayout> =
            (0..side_count).map(|index| self.layout_side(index, radius_factor, labels_below)).collect::<Option<_>>()?;
        let width_of =
            |side_layout: &SideLayout| (side_layout.bounds.right - side_layout.bounds.left).max(self.caption_size.0);
        let width = side_layouts.iter().map(width_of).sum::<f32>() + WALL_GAP * (side_count - 1) as f32;
        let header_height = self.caption_size.1 + caption_font_size(self.viewport) / 2.0 - 4.0;
        let body_height = side_layouts
            .iter()
            .map(|side_layout| side_layout.bounds.bottom - side_layout.bounds.top)
            .fold(0.0, f32::max);
        let height = header_height + body_height + FOOTER_HEIGHT;
        let spare_space = (self.viewport.width - 2.0 * MARGIN - width, self.viewport.height - MARGIN - height);
        if spare_space.0 < 0.0 || spare_space.1 < 0.0 {
            return None;
        }
        let extra_gap = (spare_space.0 / (side_count + 1) as f32).min(48.0);
        let left = MARGIN + (spare_space.0 - extra_gap * (side_count - 1) as f32) / 2.0;
        // Center the row vertically if possible. Otherwise, move it down until it clears the headline and the legend.
        (4..=8_u8).find_map(|top_gap_eighths| {
            let top = MARGIN + spare_space.1 * f32::from(top_gap_eighths) / 8.0;
            let mut layout = Layout { spots: Vec::new(), ..side_layouts[0].layout.clone() };
            let mut left = left;
            for (index, side_layout) in side_layouts.iter().enumerate() {
                let column = Rect { left, top, right: left + width_of(side_layout), bottom: top + height };
                // With two sides, align each ring and caption toward the wall. With more, center them in their columns.
                let align_fraction = if side_count == 2 { 1.0 - index as f32 } else { 0.5 };
                let aligned_left = |width: f32| left + (column.right - left - width) * align_fraction;
                let x = aligned_left(side_layout.bounds.right - side_layout.bounds.left) - side_layout.bounds.left;
                let y = top + header_height + (body_height - side_layout.bounds.top - side_layout.bounds.bottom) / 2.0;
                let caption = Rect { left: 0.0, top: 0.0, right: self.caption_size.0, bottom: self.caption_size.1 };
                let caption_bounds = caption.translated(aligned_left(self.caption_size.0), top);
                let mut occupied_rects =
                    side_layout.occupied_rects.iter().map(|rect| rect.translated(x, y)).chain([caption_bounds]);
                if occupied_rects.any(|rect| self.viewport.clear.iter().any(|obstacle| obstacle.meets(rect))) {
                    return None;
                }
                layout.spots.extend(side_layout.layout.spots.iter().map(|spot| spot.translated(x, y)));
                let members = self.rings[index].clockwise_mons.to_vec();
                layout.partition_sides.push(PartitionSide {
                    members,
                    center: (x, y),
                    radius: side_layout.layout.radius,
                    column,
                    caption_bounds,
                });
                left = column.right + WALL_GAP + extra_gap;
            }
            layout.middle = (self.viewport.width / 2.0, top + height / 2.0);
            let is_wall_obstructed =
                walls(&layout).any(|divider| self.viewport.clear.iter().any(|obstacle| obstacle.meets(divider)));
            (!is_wall_obstructed).then_some(layout)
        })
    }
}

/// Returns the rectangles of the dividers ("walls") between neighboring sides of a partition.
pub(super) fn walls(layout: &Layout) -> impl Iterator<Item = Rect> {
    layout.partition_sides.iter().zip(layout.partition_sides.iter().skip(1)).map(|(side, next)| {
        let (x, Rect { top, bottom, .. }) = (f32::midpoint(side.column.right, next.column.left), side.column);
        Rect { left: x - 6.0, top, right: x + 6.0, bottom: bottom - FOOTER_HEIGHT }
    })
}
