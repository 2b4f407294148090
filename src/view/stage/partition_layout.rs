//! Lays out the sides of a partition as rings in a row, with a wall between neighbors.

use monscope_core::mon::MonId;
use monscope_core::text::Lang;

use super::label::{Detail, Extent, LabelContext, extent};
use super::layout::{LabelPosition, Layout, Rect, Spot, StageViewport, rank_order};
use super::partition::{caption_font_size, max_caption_size};
use super::ring_layout::{MARGIN, Ring, layout_candidates, node_clearance};
use super::scene::Scene;
use crate::draw::{Anchor, Point};

/// The minimum gap between two sides, in pixels. It holds the dividing wall and the Heal button.
const WALL_GAP: f32 = 40.0;
/// The space below the wall, for the count of queued messages.
const FOOTER_HEIGHT: f32 = 16.0;
/// The ring radii to try, as multiples of the minimum radius for a side.
const RADIUS_FACTORS: [f32; 7] = [2.0, 1.8, 1.6, 1.45, 1.3, 1.2, 1.1];

/// The position of one side of a partition, which is drawn as its own ring.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct PartitionSide {
    pub(crate) members: Vec<MonId>,
    pub(crate) center: Point,
    pub(crate) radius: f32,
    /// The column that the side occupies, from the top of its caption down. Walls run between the columns.
    column: Rect,
    pub(crate) caption_bounds: Rect,
}

impl Scene {
    /// Returns the sides of a partition in rank order, or an empty list if any monitor can reach another side.
    pub fn separated_sides(&self) -> Vec<Vec<MonId>> {
        if self.groups.len() < 2 {
            return Vec::new();
        }

        let mut sides: Vec<Vec<MonId>> = Vec::new();
        let mut side_index_by_group = vec![None; self.groups.len()];
        for mon in rank_order(self) {
            let Some(group) = self.groups.iter().position(|group| group.contains(&mon)) else { return Vec::new() };
            let side_index = *side_index_by_group[group].get_or_insert(sides.len());
            if side_index == sides.len() {
                sides.push(Vec::new());
            }
            sides[side_index].push(mon);
        }

        // In a recording, monitors in different groups may still be connected.
        if sides.len() >= 2 && self.are_all_links_cut_between(&sides) { sides } else { Vec::new() }
    }

    fn are_all_links_cut_between(&self, sides: &[Vec<MonId>]) -> bool {
        let side_of = |mon: &MonId| sides.iter().position(|side| side.contains(mon));
        let crosses_sides = |a, b| matches!((side_of(a), side_of(b)), (Some(a), Some(b)) if a != b);
        let cut_count = self.cuts.iter().filter(|(from, to)| crosses_sides(from, to)).count();

        // Both counts include each direction of a link separately.
        let monitor_count: usize = sides.iter().map(Vec::len).sum();
        let crossing_count: usize = sides.iter().map(|side| side.len() * (monitor_count - side.len())).sum();
        cut_count >= crossing_count
    }
}

/// Lays out each side of a partition as its own ring. Returns `None` if there is no partition or the rings do not fit
/// in a row.
pub(super) fn layout_sides(viewport: &StageViewport, scene: &Scene, lang: Lang) -> Option<Layout> {
    let sides = scene.separated_sides();
    if sides.is_empty() {
        return None;
    }

    let monitor_count = sides.iter().map(Vec::len).sum();
    let context = LabelContext::for_measuring(scene, lang);
    let mut extents: Vec<Vec<Extent>> = Vec::new();
    let mut measured_detail = None;
    for (detail, node_radius) in layout_candidates(monitor_count) {
        // Consecutive candidates with the same detail share their measurements.
        if measured_detail != Some(detail) {
            let measure_labels =
                |side: &Vec<MonId>| side.iter().map(|id| extent(*id, detail, context, viewport.text_scale)).collect();
            extents = sides.iter().map(measure_labels).collect();
            measured_detail = Some(detail);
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
        if let Some(mut layout) = row.largest_layout() {
            layout.sort_spots(&rank_order(scene));
            return Some(layout);
        }
    }
    None
}

/// The rings of all sides at one level of detail, to be arranged from left to right.
struct RingRow<'a> {
    viewport: &'a StageViewport,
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

impl SideLayout {
    fn width(&self) -> f32 {
        self.bounds.right - self.bounds.left
    }

    fn height(&self) -> f32 {
        self.bounds.bottom - self.bounds.top
    }
}

/// The position and size of a row of sides.
#[derive(Clone, Copy)]
struct RowGeometry {
    left: f32,
    top: f32,
    /// The height of the captions, with the gap below them.
    header_height: f32,
    /// The height of the tallest side.
    body_height: f32,
    /// The total height, including the header and the footer.
    height: f32,
    /// The space between two columns, in addition to [`WALL_GAP`].
    extra_gap: f32,
}

impl RingRow<'_> {
    /// Returns the arrangement with the largest rings that fit, if any do.
    fn largest_layout(&self) -> Option<Layout> {
        let try_radius_factor = |radius_factor| {
            [true, false].into_iter().find_map(|labels_below| self.arrange(radius_factor, labels_below))
        };

        // Accept large monitor circles only if the ring can be 30% larger than its minimum, because messages are hard
        // to follow on short links.
        let min_radius_factor = if self.node_radius > 20.0 { 1.3 } else { 1.0 };
        let tightest_layout = try_radius_factor(min_radius_factor)?;
        Some(RADIUS_FACTORS.into_iter().find_map(try_radius_factor).unwrap_or(tightest_layout))
    }

    fn layout_side(&self, index: usize, radius_factor: f32, labels_below: bool) -> Option<SideLayout> {
        let ring = &self.rings[index];
        let mut radius = ring.min_radius(self.node_radius) * radius_factor;
        if ring.clockwise_mons.len() == 2 {
            // One monitor is above the other, so their distance must exceed the height of a label.
            radius = radius.max(ring.label_extents[0].max_height / 2.0 + 4.0);
        }

        let mut layout = ring.layout_at(radius, self.node_radius, (0.0, 0.0));
        if ring.detail != Detail::Radial {
            for (spot, extent) in layout.spots.iter_mut().zip(ring.label_extents) {
                spot.label = self.label_place(index, spot, *extent, labels_below);
                spot.partitioned_label = spot.label;
            }
        }

        let occupied_rects = ring.bounding_boxes(&layout);
        let bounds = occupied_rects.iter().copied().reduce(Rect::union)?;
        Some(SideLayout { layout, occupied_rects, bounds })
    }

    /// Returns the position of a monitor's label. Only sides of up to three monitors differ from a normal ring.
    fn label_place(&self, side_index: usize, spot: &Spot, extent: Extent, labels_below: bool) -> LabelPosition {
        let y_below = spot.y + node_clearance(self.node_radius).side;
        let below = |x| LabelPosition { x, y: y_below, side: Anchor::Middle, turn: 0.0 };

        match self.rings[side_index].clockwise_mons.len() {
            1 if labels_below => below(0.0),
            // Keep the labels of the two lower monitors on their own sides of the ring's center.
            3 if labels_below && spot.y > 0.0 => below(spot.x.abs().max(extent.width / 2.0 + 3.0).copysign(spot.x)),
            1 | 2 => {
                // Put the label on the outer side of the monitor, away from the dividing wall.
                let distance = spot.label.x.abs();
                let (side, x) = if side_index == 0 { (Anchor::End, -distance) } else { (Anchor::Start, distance) };
                LabelPosition { x, y: spot.y - extent.typical_height / 2.0, side, turn: 0.0 }
            }
            _ => spot.label,
        }
    }

    fn column_width(&self, side: &SideLayout) -> f32 {
        let (caption_width, _) = self.caption_size;
        side.width().max(caption_width)
    }

    /// Places the rings side by side, at `radius_factor` times their minimum radius. Returns `None` if they do not fit.
    fn arrange(&self, radius_factor: f32, labels_below: bool) -> Option<Layout> {
        let side_count = self.rings.len();
        let sides: Vec<SideLayout> =
            (0..side_count).map(|index| self.layout_side(index, radius_factor, labels_below)).collect::<Option<_>>()?;

        let wall_count = (side_count - 1) as f32;
        let width = sides.iter().map(|side| self.column_width(side)).sum::<f32>() + WALL_GAP * wall_count;
        let (_, caption_height) = self.caption_size;
        let header_height = caption_height + caption_font_size(self.viewport) / 2.0 - 4.0;
        let body_height = sides.iter().map(SideLayout::height).fold(0.0, f32::max);
        let height = header_height + body_height + FOOTER_HEIGHT;

        let spare_width = self.viewport.width - 2.0 * MARGIN - width;
        let spare_height = self.viewport.height - MARGIN - height;
        if spare_width < 0.0 || spare_height < 0.0 {
            return None;
        }

        let extra_gap = (spare_width / (side_count + 1) as f32).min(48.0);
        let left = MARGIN + (spare_width - extra_gap * wall_count) / 2.0;
        // Center the row vertically if possible. Otherwise, move it down until it clears the headline and the legend.
        (4..=8_u8).find_map(|top_gap_eighths| {
            let top = MARGIN + spare_height * f32::from(top_gap_eighths) / 8.0;
            self.place_sides(&sides, RowGeometry { left, top, header_height, body_height, height, extra_gap })
        })
    }

    /// Moves each side into its column. Returns `None` if a monitor, label, caption or wall would meet an obstacle.
    fn place_sides(&self, sides: &[SideLayout], row: RowGeometry) -> Option<Layout> {
        // The fraction of a column's spare width that goes to the left of its content.
        const ALIGN_LEFT: f32 = 0.0;
        const ALIGN_CENTER: f32 = 0.5;
        const ALIGN_RIGHT: f32 = 1.0;

        let (caption_width, caption_height) = self.caption_size;
        let caption = Rect { left: 0.0, top: 0.0, right: caption_width, bottom: caption_height };
        let mut layout = Layout { spots: Vec::new(), ..sides[0].layout.clone() };

        let mut left = row.left;
        for (index, side) in sides.iter().enumerate() {
            let column =
                Rect { left, top: row.top, right: left + self.column_width(side), bottom: row.top + row.height };
            // With two sides, align each ring and caption toward the wall. With more, center them in their columns.
            let align_fraction = match (sides.len(), index) {
                (2, 0) => ALIGN_RIGHT,
                (2, _) => ALIGN_LEFT,
                _ => ALIGN_CENTER,
            };
            let aligned_left = |width: f32| left + (column.right - left - width) * align_fraction;

            // The center of the ring. Its bounds are relative to that point, and are centered in the row's body.
            let x = aligned_left(side.width()) - side.bounds.left;
            let y = row.top + row.header_height + (row.body_height - side.bounds.top - side.bounds.bottom) / 2.0;
            let caption_bounds = caption.translated(aligned_left(caption_width), row.top);

            let mut occupied_rects =
                side.occupied_rects.iter().map(|rect| rect.translated(x, y)).chain([caption_bounds]);
            if occupied_rects.any(|rect| self.viewport.is_obstructed(rect)) {
                return None;
            }

            layout.spots.extend(side.layout.spots.iter().map(|spot| spot.translated(x, y)));
            layout.partition_sides.push(PartitionSide {
                members: self.rings[index].clockwise_mons.to_vec(),
                center: (x, y),
                radius: side.layout.radius,
                column,
                caption_bounds,
            });
            left = column.right + WALL_GAP + row.extra_gap;
        }

        if walls(&layout).any(|wall| self.viewport.is_obstructed(wall)) {
            return None;
        }
        layout.center = (self.viewport.width / 2.0, row.top + row.height / 2.0);
        Some(layout)
    }
}

/// Returns the rectangles of the dividers ("walls") between neighboring sides of a partition.
pub(super) fn walls(layout: &Layout) -> impl Iterator<Item = Rect> {
    layout.partition_sides.iter().zip(layout.partition_sides.iter().skip(1)).map(|(side, next)| {
        let x = f32::midpoint(side.column.right, next.column.left);
        let Rect { top, bottom, .. } = side.column;
        Rect { left: x - 6.0, top, right: x + 6.0, bottom: bottom - FOOTER_HEIGHT }
    })
}
