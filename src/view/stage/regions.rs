//! Draws the shaded area behind each quorum, and the dashed outline around each side of a network partition.

use monscope_core::mon::{MonId, State};
use monscope_core::scenario::Concept;

use super::layout::{Layout, Spot};
use super::ring_layout::OUTLINE_PADDING;
use super::scene::{MonScene, Scene};
use crate::draw::svg::tenths;
use crate::draw::vector::vector_length;
use crate::draw::{Form, Pen, Point, Shape};

const QUORUM_FILL: Pen = Pen::fill("leader").opacity(0.13);
const GROUP_OUTLINE: Pen = Pen::line("fault", 1.25).dashed(2.0, 4.0);

/// Returns a shaded region for each quorum whose members have all accepted its leader.
pub(super) fn quorum_regions(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    if scene.hides(Concept::Quorum) {
        return Vec::new();
    }

    let padding = layout.arc() + if layout.small() { 3.0 } else { 7.0 };
    let quorums: Vec<_> = scene.monitors.iter().filter_map(|leader| accepted_quorum(leader, scene, layout)).collect();
    let mut shapes: Vec<_> =
        quorums.iter().filter_map(|members| hull_shape(members, layout, padding, QUORUM_FILL)).collect();

    // With many monitors, a region can also cover monitors that are out of quorum. Erase it around each of them with a
    // circle in the background color.
    let out_of_quorum_spots =
        layout.spots.iter().filter(|spot| !quorums.iter().any(|members| members.contains(&spot.id)));
    let mask_circles: Vec<_> = out_of_quorum_spots.map(|spot| [spot.x, spot.y, layout.arc(), 1.0]).collect();
    if !shapes.is_empty() && !mask_circles.is_empty() && layout.spots.len() > 5 {
        shapes.push(Shape::new(Form::Circles, Pen::fill("bg"), mask_circles));
    }
    shapes
}

/// Returns the members of `leader`'s quorum, or `None` unless it is leading and every other member is following it.
fn accepted_quorum(leader: &MonScene, scene: &Scene, layout: &Layout) -> Option<Vec<MonId>> {
    if leader.state != Some(State::Leader) {
        return None;
    }

    let find_accepting_member = |rank| {
        let mon = scene.mon_with_rank(rank)?;
        let follows_leader = mon.state == Some(State::Peon) && mon.leader == leader.rank && mon.epoch == leader.epoch;
        let has_accepted = mon.id == leader.id || (follows_leader && !layout.are_separated(mon.id, leader.id));
        has_accepted.then_some(mon.id)
    };
    leader.quorum.iter().map(find_accepting_member).collect()
}

/// Outlines each side of a network partition, unless the layout already draws the sides apart.
pub(super) fn group_outlines(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    if !layout.partition_sides.is_empty() {
        return Vec::new();
    }
    let padding = layout.monitor_radius + OUTLINE_PADDING;
    scene.groups.iter().filter_map(|group| hull_shape(group, layout, padding, GROUP_OUTLINE)).collect()
}

/// Draws the rounded convex hull of monitors on one ring. No sorting is needed, because rank order is clockwise.
pub(super) fn hull_shape(members: &[MonId], layout: &Layout, padding: f32, pen: Pen) -> Option<Shape> {
    let spots: Vec<&Spot> = layout.spots.iter().filter(|spot| members.contains(&spot.id)).collect();
    let first_spot = spots.first()?;
    let count = spots.len();
    if count == 1 {
        return Some(Shape::circle(pen, (first_spot.x, first_spot.y), padding));
    }

    let edge_from = |index: usize| padded_edge(spots[index % count], spots[(index + 1) % count], padding);
    let format_point = |(x, y): Point| [tenths(x), tenths(y)].join(" ");
    let radius = tenths(padding);

    // Follow each edge, and then an arc around the next monitor.
    let (start, _) = edge_from(0);
    let mut path = ["M", &format_point(start)].concat();
    for index in 0..count {
        let (_, end) = edge_from(index);
        let (next_start, _) = edge_from(index + 1);
        path += &["L", &format_point(end), "A", &radius, " ", &radius, " 0 0 1 ", &format_point(next_start)].concat();
    }
    Some(Shape::path(pen, path + "Z", [0.0, 0.0, 0.0, 1.0]))
}

/// Returns the line from a monitor to the next one clockwise, shifted outward by `padding`.
fn padded_edge(a: &Spot, b: &Spot, padding: f32) -> (Point, Point) {
    let (dx, dy) = (b.x - a.x, b.y - a.y);
    let scale = padding / vector_length(dx, dy).max(1.0);
    let (offset_x, offset_y) = (dy * scale, -dx * scale);
    ((a.x + offset_x, a.y + offset_y), (b.x + offset_x, b.y + offset_y))
}
