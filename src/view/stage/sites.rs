//! Draws a named region around the monitors of each site.
//!
//! Monitors stay in rank order, so a site has several regions if other monitors or a partition separate its members.

use monscope_core::mon::MonId;
use monscope_core::text::{Lang, Line};

use super::label::{Detail, LabelContext, extent};
use super::layout::{Layout, Rect, Spot, StageViewport};
use super::partition_layout::walls;
use super::regions::hull_shape;
use super::ring_layout::{OUTLINE_PADDING, max_label_bounds, node_clearance};
use super::scene::Scene;
use crate::draw::text_width::text_width;
use crate::draw::vector::vector_length;
use crate::draw::{Anchor, Form, Pen, Point, Shape, TextStyle, unit_vector};
use crate::phrase;

const FONT_SIZE: f32 = 12.0;
const NAME_HALF_HEIGHT: f32 = 8.0;
const MAX_NAME_CHARS: usize = 13;

/// The shapes of all sites. They belong to the layout, so that names are not placed again for each event.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct SiteShapes {
    pub(crate) regions: Vec<Shape>,
    pub(crate) names: Vec<Shape>,
}

impl SiteShapes {
    pub(super) fn new(viewport: &StageViewport, scene: &Scene, layout: &Layout, lang: Lang) -> Self {
        let mut shapes = Self::default();
        if !scene.annotations.has_sites() {
            return shapes;
        }

        let mut obstacles = [&viewport.reserved_areas[..], &occupied_areas(scene, layout, lang)].concat();
        let padding = region_padding(layout);
        for spots in neighbors_by_site(scene, layout) {
            let Some(site) = scene.annotations.site(spots[0].id).map(shorten) else { continue };
            let members: Vec<_> = spots.iter().map(|spot| spot.id).collect();
            shapes.regions.extend(region_shape(&members, layout, padding));

            let name =
                if layout.detail == Detail::Full { phrase::MemberSite.with("site", site).text(lang) } else { site };
            let half_width = text_width(&name, FONT_SIZE, true, viewport.text_scale) / 2.0 + 4.0;
            let cost = |bounds: &Rect| name_cost(*bounds, &members, &obstacles, layout);
            if let Some(bounds) = name_positions(&spots, half_width, padding, layout).min_by_key(cost) {
                obstacles.push(bounds);
                shapes.names.extend(name_shapes(Line::plain(name), bounds));
            }
        }
        shapes
    }
}

/// Returns the distance from a monitor's center to its region's edge, which keeps a gap between neighboring regions.
fn region_padding(layout: &Layout) -> f32 {
    let limits = pairs(layout).map(|(a, b)| distance(a, (b.x, b.y)) / 2.0 - 1.0);
    limits.fold(layout.monitor_radius + OUTLINE_PADDING, f32::min).max(layout.monitor_radius)
}

pub(super) fn region_shape(members: &[MonId], layout: &Layout, padding: f32) -> Option<Shape> {
    hull_shape(members, layout, padding, Pen::fill("edge").outlined("ink", 1.5).opacity(0.22))
}

pub(super) fn name_shapes(name: Line, Rect { left, top, right, bottom }: Rect) -> [Shape; 2] {
    let font = TextStyle::new("panel", FONT_SIZE).weight(600).anchor(Anchor::Middle);
    [
        Shape::new(Form::Boxes(3.0), Pen::fill("ink-2"), vec![[left, top, right - left, bottom - top]]),
        Shape::text(name, (f32::midpoint(left, right), bottom - 4.0), font),
    ]
}

/// Omits the middle of a long name, because names usually differ at one end.
fn shorten(name: &str) -> String {
    let chars: Vec<char> = name.chars().collect();
    if chars.len() <= MAX_NAME_CHARS {
        return name.to_owned();
    }

    let start = &chars[..MAX_NAME_CHARS / 2];
    let end = &chars[chars.len() - MAX_NAME_CHARS / 2..];
    start.iter().chain(&['…']).chain(end).collect()
}

/// Splits each ring into groups of neighbors that have the same site, in clockwise order.
fn neighbors_by_site(scene: &Scene, layout: &Layout) -> Vec<Vec<Spot>> {
    let is_same_site = |a: &Spot, b: &Spot| scene.annotations.site(a.id) == scene.annotations.site(b.id);
    let mut groups = Vec::new();
    // Each ring has exactly one monitor at its top.
    for top in layout.spots.iter().filter(|spot| spot.turn == 0.0) {
        let mut ring: Vec<_> =
            layout.spots.iter().filter(|spot| !layout.are_separated(top.id, spot.id)).copied().collect();
        // Start at a boundary, because a group can span the top of the ring.
        let boundary = ring.iter().position(|spot| !is_same_site(top, spot)).unwrap_or(0);
        ring.rotate_left(boundary);
        groups.extend(ring.chunk_by(is_same_site).map(<[Spot]>::to_vec));
    }
    groups
}

/// Returns the areas of labels, crowns, and a partition's walls, captions and count of queued messages.
fn occupied_areas(scene: &Scene, layout: &Layout, lang: Lang) -> Vec<Rect> {
    let captions = layout.partition_sides.iter().map(|side| side.caption_bounds);
    let mut areas: Vec<_> = walls(layout).chain(captions).collect();
    let row_below = |wall: Rect| Rect { left: 0.0, right: layout.width, top: wall.bottom, bottom: layout.height };
    areas.extend(walls(layout).map(row_below));

    let half_width = (layout.monitor_radius * 0.45).max(8.0);
    let crown =
        Rect { left: -half_width, right: half_width, top: -node_clearance(layout.monitor_radius).top, bottom: 0.0 };
    for spot in &layout.spots {
        let extent = extent(spot.id, layout.detail, LabelContext::for_measuring(scene, lang), layout.text_scale);
        let place = layout.label_place(spot, scene);
        areas.extend([max_label_bounds(place, extent, layout.detail, spot.turn), crown.translated(spot.x, spot.y)]);
    }
    areas
}

/// Returns the possible bounds of a region's name, best first: between two members, then around each member.
fn name_positions(spots: &[Spot], half_width: f32, padding: f32, layout: &Layout) -> impl Iterator<Item = Rect> {
    let between = spots.iter().zip(&spots[1..]).flat_map(move |(a, b)| centers_between(a, b, padding));
    let radius = layout.arc() + 1.0;
    let around = spots.iter().flat_map(move |spot| centers_around(spot, radius, half_width));

    let bounds = Rect { left: -half_width, right: half_width, top: -NAME_HALF_HEIGHT, bottom: NAME_HALF_HEIGHT };
    between.chain(around).map(move |(x, y)| bounds.translated(x.round(), y.round()))
}

/// Returns points halfway between two neighbors: from the region's outer edge inward, and last on its inner edge.
fn centers_between(a: &Spot, b: &Spot, padding: f32) -> [Point; 4] {
    let scale = padding / distance(a, (b.x, b.y)).max(1.0);
    let (outward_x, outward_y) = ((b.y - a.y) * scale, -(b.x - a.x) * scale);
    let (x, y) = (f32::midpoint(a.x, b.x), f32::midpoint(a.y, b.y));
    [1.0, 0.8, 0.6, -1.0].map(|fraction| (x + outward_x * fraction, y + outward_y * fraction))
}

/// Returns the centers of name boxes that touch a circle around a monitor, clockwise from the bottom.
fn centers_around(spot: &Spot, radius: f32, half_width: f32) -> impl Iterator<Item = Point> {
    // The box touches the circle with an edge or a corner.
    let side = |component: f32| (component * 3.0).clamp(-1.0, 1.0);
    (0..24_u8).map(move |step| {
        let (x, y) = unit_vector(0.5 + f32::from(step) / 24.0);
        (spot.x + x * radius + side(x) * half_width, spot.y + y * radius + side(y) * NAME_HALF_HEIGHT)
    })
}

/// The problems of a name's position. The fields are compared in order, so the worst problem comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NameCost {
    is_clipped: bool,
    /// The number of covered monitors and obstacles. A monitor counts twice.
    overlap_count: usize,
    is_nearest_to_other_region: bool,
    covered_link_count: usize,
}

fn name_cost(bounds: Rect, members: &[MonId], obstacles: &[Rect], layout: &Layout) -> NameCost {
    let covered_monitors =
        layout.spots.iter().filter(|spot| bounds.intersects_circle((spot.x, spot.y), layout.arc() - 2.0));
    let covered_obstacles = obstacles.iter().filter(|area| area.intersects(bounds));
    let covered_links = pairs(layout).filter(|(a, b)| bounds.intersects_line((a.x, a.y), (b.x, b.y)));
    let center = (f32::midpoint(bounds.left, bounds.right), f32::midpoint(bounds.top, bounds.bottom));
    let nearest = layout.spots.iter().min_by(|a, b| distance(a, center).total_cmp(&distance(b, center)));

    NameCost {
        is_clipped: bounds.is_clipped_by(layout.width, layout.height),
        overlap_count: 2 * covered_monitors.count() + covered_obstacles.count(),
        is_nearest_to_other_region: nearest.is_some_and(|spot| !members.contains(&spot.id)),
        covered_link_count: covered_links.count(),
    }
}

fn pairs(layout: &Layout) -> impl Iterator<Item = (&Spot, &Spot)> {
    layout.spots.iter().enumerate().flat_map(|(index, a)| layout.spots[..index].iter().map(move |b| (a, b)))
}

fn distance(spot: &Spot, (x, y): Point) -> f32 {
    vector_length(spot.x - x, spot.y - y)
}
