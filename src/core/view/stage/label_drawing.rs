//! Draws a monitor's label: its text, its epoch badge and its vote boxes.

use super::label::{BADGE_GAP, Ballot, Detail, Label, LabelLine, badge_width};
use super::layout::{Layout, Place};
use super::scene::Scene;
use crate::mon::Rank;
use crate::view::draw::{Anchor, Form, Pen, Shape, Type, unit_vector};
use crate::view::wording::{Line, Role, Tone};

/// Draws a label at `position`. If the label has an epoch badge, the badge's background is the first shape returned.
pub(super) fn label_shapes(label: &Label, place: Place, layout: &Layout, scene: &Scene) -> Vec<Shape> {
    // Round to whole pixels, to keep the text sharp and exported files small.
    let place = Place { x: place.x.round(), y: place.y.round(), ..place };
    let (mut shapes, mut name_place) = (Vec::new(), place);
    if let (Some(badge), Some(name)) = (label.badge(), label.lines.first()) {
        let width = badge_width(&badge.line, layout.detail, layout.text_scale).round();
        let is_inline = badge.baseline == name.baseline;
        let indent = if is_inline { name.width(layout.detail, layout.text_scale).round() + BADGE_GAP } else { 0.0 };
        let left = place.left_edge(indent + width);
        if is_inline && place.side != Anchor::Start {
            name_place = Place { x: left + indent - BADGE_GAP, side: Anchor::End, ..place };
        }
        shapes.extend(badge_shapes(badge, left + indent, width, place.y, is_inline));
    }
    let lines = label.text_lines();
    shapes.extend(lines.map(|line| text_shape(line, if line.name { name_place } else { place }, layout.detail)));
    shapes.extend(label.ballot.iter().flat_map(|ballot| ballot_shapes(ballot, place, scene)));
    shapes
}

fn badge_shapes(badge: &LabelLine, left: f32, width: f32, top: f32, is_inline: bool) -> [Shape; 2] {
    let color = match badge.line.0.first().map(|run| run.role) {
        Some(Role::Tone(Tone::Electing)) => "electing",
        Some(Role::Tone(Tone::Leader)) => "leader",
        _ => "edge",
    };
    let (baseline, height) = (top + f32::from(badge.baseline), if is_inline { 19.0 } else { 15.0 });
    let frame = [left, baseline - 4.0 - height / 2.0, width, height];
    [
        Shape::new(Form::Boxes(height / 2.0), Pen::fill(color).opacity(0.18), vec![frame]),
        Shape::text(
            badge.line.clone(),
            (left + width / 2.0, baseline),
            Type::new("ink-2", 12.0).anchor(Anchor::Middle),
        ),
    ]
}

fn text_shape(line: &LabelLine, place: Place, detail: Detail) -> Shape {
    let font = match line.name {
        true if detail > Detail::Short => Type::new("ink", 12.0).weight(600),
        true => Type::new("ink", 14.0).weight(600),
        false => Type::new("ink-2", 12.0),
    };
    let font = font.anchor(place.side);
    if place.turn == 0.0 {
        return Shape::text(line.line.clone(), (place.x, place.y + f32::from(line.baseline)), font);
    }
    // Shift the baseline by 4 px, so that the rotated text is centered on its anchor point.
    let (x, y) = unit_vector(place.turn / 360.0);
    let mut text = Shape::text(line.line.clone(), (place.x - 4.0 * x, place.y - 4.0 * y), font);
    text.at[0][3] = place.turn;
    text
}

fn ballot_shapes(ballot: &Ballot, place: Place, scene: &Scene) -> Vec<Shape> {
    let (cell_width, height) = (f32::from(ballot.cell), f32::from(ballot.height()));
    let left = place.left_edge(f32::from(ballot.width()));
    let top = place.y + f32::from(ballot.top);
    let cell_lefts = (0..u16::from(ballot.all)).map(|i| left + f32::from(ballot.left(i)));
    let draw_boxes = |pen, lefts: Vec<f32>| {
        let corner_radius = if ballot.cell > 6 { 2.0 } else { 0.5 };
        let instances = lefts.into_iter().map(|x| [x, top, cell_width, height]).collect();
        Shape::new(Form::Boxes(corner_radius), pen, instances)
    };
    let vote_count = ballot.votes.len();
    let (empty_pen, filled_pen) = (Pen::line("electing", 1.0), Pen::fill("electing"));
    let mut shapes = vec![
        draw_boxes(filled_pen.edged("electing", 1.0), cell_lefts.clone().take(vote_count).collect()),
        draw_boxes(empty_pen, cell_lefts.clone().skip(vote_count).collect()),
    ];
    shapes.retain(|shape| !shape.at.is_empty());
    if ballot.numbered() {
        let font = Type::new("panel", 11.0).weight(700).anchor(Anchor::Middle);
        let names_fit = scene.monitors.iter().all(|mon| mon.name.chars().count() == 1);
        let voter_label = |(x, rank): (f32, &Rank)| {
            let mon = scene.monitors.iter().find(|mon| names_fit && mon.rank == Some(*rank));
            let text = mon.map_or_else(|| rank.0.to_string(), |mon| mon.name.clone());
            Shape::text(Line::plain(text), (x + cell_width / 2.0, top + cell_width / 2.0 + 4.0), font)
        };
        shapes.extend(cell_lefts.zip(&ballot.votes).map(voter_label));
    }
    let majority_x = left + f32::from(ballot.mark());
    shapes.push(Shape::line(Pen::line("ink", 1.5), (majority_x, top - 3.5), (majority_x, top + height + 3.5)));
    shapes
}
