//! Draws a monitor's label: its text, its epoch badge and its vote boxes.

use monscope_core::text::{Line, Role, Tone};

use super::display::DrawnMonitor;
use super::label::{Ballot, Detail, EPOCH_BADGE_GAP, Label, LabelLine, badge_width};
use super::layout::{LabelPosition, Layout};
use super::scene::Scene;
use crate::draw::{Anchor, Form, Pen, Shape, TextStyle, unit_vector};

/// Draws a label at `position`. If the label has an epoch badge, the badge's background is the first shape returned.
pub(super) fn label_shapes(label: &Label, position: LabelPosition, layout: &Layout, scene: &Scene) -> Vec<Shape> {
    // Round to whole pixels, to keep the text sharp and exported files small.
    let position = LabelPosition { x: position.x.round(), y: position.y.round(), ..position };
    let mut shapes = Vec::new();

    let mut name_position = position;
    if let (Some(badge), Some(name_line)) = (label.epoch_badge(), label.lines.first()) {
        let width = badge_width(&badge.line, layout.detail, layout.text_scale).round();
        let is_beside_name = badge.baseline == name_line.baseline;
        let name_width = if is_beside_name {
            name_line.width(layout.detail, layout.text_scale).round() + EPOCH_BADGE_GAP
        } else {
            0.0
        };
        let row_left = position.left_edge(name_width + width);

        // The name stays next to its monitor, so that it does not move when the badge appears.
        let badge_left = if position.side == Anchor::End { row_left } else { row_left + name_width };
        // Align the name with the badge, so that an error in its estimated width does not change the gap between them.
        if is_beside_name && position.side == Anchor::Middle {
            name_position = LabelPosition { x: badge_left - EPOCH_BADGE_GAP, side: Anchor::End, ..position };
        }
        if !badge.line.is_empty() {
            shapes.extend(badge_shapes(badge, badge_left, width, position.y, is_beside_name));
        }
    }

    for line in label.text_lines().filter(|line| !line.line.is_empty()) {
        let line_position = if line.name { name_position } else { position };
        shapes.push(text_shape(line, line_position, layout.detail));
    }
    if let Some(ballot) = &label.ballot {
        shapes.extend(vote_box_shapes(ballot, position, scene));
    }
    shapes
}

fn badge_shapes(badge: &LabelLine, left: f32, width: f32, top: f32, is_beside_name: bool) -> [Shape; 2] {
    let color = match badge.line.0.first().map(|span| span.role) {
        Some(Role::Tone(Tone::Electing)) => "electing",
        Some(Role::Tone(Tone::Leader)) => "leader",
        _ => "edge",
    };
    let baseline = top + f32::from(badge.baseline);
    let height = if is_beside_name { 19.0 } else { 15.0 };
    let background_rect = [left, baseline - 4.0 - height / 2.0, width, height];
    [
        Shape::new(Form::Boxes(height / 2.0), Pen::fill(color).opacity(0.18), vec![background_rect]),
        Shape::text(
            badge.line.clone(),
            (left + width / 2.0, baseline),
            TextStyle::new("ink-2", 12.0).anchor(Anchor::Middle),
        ),
    ]
}

fn text_shape(line: &LabelLine, position: LabelPosition, detail: Detail) -> Shape {
    let font = match line.name {
        true if detail > Detail::Short => TextStyle::new("ink", 12.0).weight(600),
        true => TextStyle::new("ink", 14.0).weight(600),
        false => TextStyle::new("ink-2", 12.0),
    };
    let font = font.anchor(position.side);
    if position.turn == 0.0 {
        return Shape::text(line.line.clone(), (position.x, position.y + f32::from(line.baseline)), font);
    }

    // Shift the baseline by 4 px, so that the rotated text is centered on its anchor point.
    let (x, y) = unit_vector(position.turn / 360.0);
    let mut text = Shape::text(line.line.clone(), (position.x - 4.0 * x, position.y - 4.0 * y), font);
    let [.., rotation_degrees] = &mut text.at[0];
    *rotation_degrees = position.turn;
    text
}

impl DrawnMonitor {
    /// Returns the left edge, top edge, width and height of a candidate's vote boxes.
    pub fn vote_box_bounds(&self) -> Option<[f32; 4]> {
        self.label.ballot.as_ref().map(|ballot| ballot_bounds(ballot, self.label_position))
    }
}

fn ballot_bounds(ballot: &Ballot, position: LabelPosition) -> [f32; 4] {
    let width = f32::from(ballot.width());
    [position.left_edge(width), position.y + f32::from(ballot.top), width, f32::from(ballot.height())]
}

pub(super) fn vote_box_shapes(ballot: &Ballot, position: LabelPosition, scene: &Scene) -> Vec<Shape> {
    let [left, top, _, height] = ballot_bounds(ballot, position);
    let cell_width = f32::from(ballot.cell);
    let cell_lefts = (0..u16::from(ballot.monmap_size)).map(|i| left + f32::from(ballot.left(i)));
    let cells = cell_lefts.clone().map(|x| [x, top, cell_width, height]);

    let corner_radius = if ballot.cell > 6 { 2.0 } else { 0.5 };
    let vote_count = ballot.votes.len();
    let filled_pen = Pen::fill("electing").outlined("electing", 1.0);
    let mut shapes = vec![
        Shape::new(Form::Boxes(corner_radius), filled_pen, cells.clone().take(vote_count).collect()),
        Shape::new(Form::Boxes(corner_radius), Pen::line("electing", 1.0), cells.skip(vote_count).collect()),
    ];
    shapes.retain(|shape| !shape.at.is_empty());

    if ballot.numbered() {
        let font = TextStyle::new("panel", 11.0).weight(700).anchor(Anchor::Middle);
        let names_fit = scene.monitors.iter().all(|mon| mon.name.chars().count() == 1);
        for (x, rank) in cell_lefts.zip(&ballot.votes) {
            let text = match scene.mon_with_rank(*rank) {
                Some(voter) if names_fit => voter.name.clone(),
                _ => rank.0.to_string(),
            };
            shapes.push(Shape::text(Line::plain(text), (x + cell_width / 2.0, top + cell_width / 2.0 + 4.0), font));
        }
    }

    let majority_x = left + f32::from(ballot.mark());
    shapes.push(Shape::line(Pen::line("ink", 1.5), (majority_x, top - 3.5), (majority_x, top + height + 3.5)));
    shapes
}
