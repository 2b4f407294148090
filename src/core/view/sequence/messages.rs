//! Draws messages: a dot at the sender, a mark at each receiver, a label, and the vote count after an ack.

use std::collections::{BTreeMap, BTreeSet};

use super::labels::Labels;
use super::lanes::Lanes;
use super::rows::{DeliveryOutcome, Message, Transfer, Votes};
use crate::mon::Kind;
use crate::view::draw::svg::tenths;
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Form, Pen, Point, Shape, Type, glyph};
use crate::view::wording::Line;

/// An arrowhead that points to the right, with its tip at the origin.
const ARROWHEAD_PATH: &str = "M0 0L-8-4V4Z";
const PAUSE_ICON_PATH: &str = "M-2-4V4M2-4V4";
/// The distance from a lifeline to the tip of an arrow.
const ARROW_TIP_GAP: f32 = 5.0;
/// The gap between a voter's lifeline and the vertical segment that connects a proposal's arrow to the ack below it.
const CONNECTOR_GAP: f32 = 19.0;
/// The maximum number of monitors whose votes get separate boxes. Above this limit, the votes are drawn as one bar.
const MAX_VOTE_BOXES: usize = 9;

/// Returns the mark that shows a message's outcome at one receiver. `direction` is 1 if the message travels right, and
/// otherwise −1.
pub(super) fn outcome_mark(outcome: DeliveryOutcome, color: &'static str, (x, y): Point, direction: f32) -> Shape {
    let arrowhead = |pen| Shape::path(pen, ARROWHEAD_PATH, [x, y, if direction < 0.0 { 180.0 } else { 0.0 }, 1.0]);
    match outcome {
        DeliveryOutcome::Received => arrowhead(Pen::fill(color)),
        DeliveryOutcome::Unanswered => arrowhead(Pen::fill("bg").edged(color, 1.0)),
        DeliveryOutcome::Lost => Shape::path(Pen::line("fault", 2.0).round(), glyph::KILLED, [x, y, 0.0, 1.0]),
        DeliveryOutcome::Undelivered => Shape::path(Pen::line("fault", 2.0), PAUSE_ICON_PATH, [x, y, 0.0, 1.0]),
    }
}

/// Draws the message arrows of a sequence diagram, row by row.
pub(super) struct ArrowPainter<'a> {
    labels: Labels<'a>,
    lanes: &'a Lanes,
    /// The left and right edge of the area to draw in.
    x_bounds: (f32, f32),
    text_scale: f32,
    is_wide: bool,
    /// The y coordinate of each proposal that has been drawn, by message index.
    proposal_y_by_index: BTreeMap<usize, f32>,
    /// The vertical connectors from a highlighted proposal to its acks that remain to be drawn, as
    /// `(proposal index, x of the voter's lifeline)`.
    pending_connectors: BTreeSet<(usize, i32)>,
    /// The x coordinates of the proposal-to-ack connectors that cross the current row. Labels must avoid them.
    active_connector_xs: Vec<f32>,
    pub shapes: Vec<Shape>,
}

impl<'a> ArrowPainter<'a> {
    pub fn new(labels: Labels<'a>, lanes: &'a Lanes, x_bounds: (f32, f32), text_scale: f32, is_wide: bool) -> Self {
        let emphasized_messages = labels.sequence.messages.iter().filter(|message| message.is_emphasized);
        let pending_connectors =
            emphasized_messages.filter_map(|ack| Some((ack.in_reply_to?, lanes.x_of(ack.sender) as i32))).collect();
        let (proposal_y_by_index, active_connector_xs, shapes) = Default::default();
        Self {
            labels,
            lanes,
            x_bounds,
            text_scale,
            is_wide,
            proposal_y_by_index,
            pending_connectors,
            active_connector_xs,
            shapes,
        }
    }

    pub fn draw(&mut self, message_index: usize, y: f32) {
        let message = &self.labels.sequence.messages[message_index];
        let color = glyph::of(message.kind).hue;
        let pen = if message.is_emphasized { Pen::line(color, 1.75) } else { Pen::line(color, 1.0).opacity(0.6) };
        let sender_x = self.lanes.x_of(message.sender);
        self.draw_connector(message, y);
        let to_lane_transfer = |transfer: &Transfer| {
            (self.lanes.x_of(transfer.from) as i32, self.lanes.x_of(transfer.to) as i32, transfer.outcome)
        };
        let lane_transfers: BTreeSet<_> =
            message.transfers.iter().map(to_lane_transfer).filter(|(from, to, _)| from != to).collect();
        let (mut left, mut right, mut marks) = (sender_x, sender_x, Vec::new());
        let mut previous_mark = None;
        for &(from, to, outcome) in &lane_transfers {
            let (from_x, to_x) = (from as f32, to as f32);
            let direction = (to_x - from_x).signum();
            // Offset this mark from earlier ones on the same lifeline, because monitors that share a lifeline can have
            // different outcomes.
            let earlier_mark_count =
                previous_mark.filter(|(lane, _)| *lane == to).map_or(0.0, |(_, count)| count + 1.0);
            previous_mark = Some((to, earlier_mark_count));
            let x = to_x
                - direction
                    * (earlier_mark_count * 14.0 + if outcome < DeliveryOutcome::Lost { ARROW_TIP_GAP } else { 0.0 });
            let line_end_x =
                if outcome == DeliveryOutcome::Received && self.pending_connectors.contains(&(message_index, to)) {
                    self.active_connector_xs.push(to_x - direction * CONNECTOR_GAP);
                    to_x - direction * (CONNECTOR_GAP + 6.0)
                } else {
                    marks.push(outcome_mark(outcome, color, (x, y), direction));
                    x - direction * 7.0
                };
            (left, right) = (left.min(line_end_x).min(from_x), right.max(line_end_x).max(from_x));
            if from_x != sender_x {
                marks.push(Shape::circle(Pen::fill(color), (from_x, y), 4.5));
            }
        }
        self.shapes.push(Shape::line(pen, (left, y), (right, y)));
        self.shapes.extend(marks);
        self.shapes.push(Shape::circle(Pen::fill(color), (sender_x, y), 4.5));
        self.draw_label(message, sender_x, (left, right), y);
        if message.kind == Kind::Propose {
            self.proposal_y_by_index.insert(message_index, y);
        } else if message.kind == Kind::Victory {
            let y = if left < sender_x { y - 6.0 } else { y + 4.0 };
            self.shapes.push(Shape::path(Pen::fill("leader"), glyph::CROWN, [sender_x - 15.0, y, 0.0, 0.55]));
        }
        if let (Some(votes), Some(transfer), true) = (&message.votes, message.transfers.first(), message.is_emphasized)
        {
            self.draw_votes(votes, self.lanes.x_of(transfer.to), sender_x, y);
        }
    }

    /// Draws the connector from a proposal's arrow down to the row of the ack that answers it.
    fn draw_connector(&mut self, ack: &Message, y: f32) {
        let Some((index, &top)) =
            ack.in_reply_to.and_then(|index| Some((index, self.proposal_y_by_index.get(&index)?)))
        else {
            return;
        };
        let (candidate_x, voter_x) =
            (self.lanes.x_of(self.labels.sequence.messages[index].sender), self.lanes.x_of(ack.sender));
        if candidate_x == voter_x || !self.pending_connectors.remove(&(index, voter_x as i32)) {
            return;
        }
        let direction = (voter_x - candidate_x).signum();
        let (x, bottom) = (voter_x - direction * CONNECTOR_GAP, y - 12.0);
        self.active_connector_xs.retain(|connector_x| *connector_x != x);
        let [start_x, corner_dx, top, drop_height] =
            [x - direction * 6.0, direction * 6.0, top, bottom - top - 12.0].map(tenths);
        let path = format!("M{start_x} {top}q{corner_dx} 0 {corner_dx} 6v{drop_height}q0 6 {corner_dx} 6");
        self.shapes.push(Shape::path(Pen::line("electing", 1.75), path, [0.0, 0.0, 0.0, 1.0]));
        self.shapes.push(outcome_mark(
            DeliveryOutcome::Received,
            "electing",
            (voter_x - direction * ARROW_TIP_GAP, bottom),
            direction,
        ));
    }

    /// Draws a message's label above its arrow, in the unobstructed position nearest to the sender.
    fn draw_label(&mut self, message: &Message, sender_x: f32, (left, right): (f32, f32), y: f32) {
        let mut text = self.labels.message_text(message);
        if self.lanes.is_shared(message.sender) && !message.is_merged() {
            text = format!("{}: {text}", self.labels.short_name(message.sender));
        }
        let icon = glyph::of(message.kind);
        let icon_width = if self.is_wide && message.is_emphasized { 16.0 } else { 0.0 };
        let width = icon_width + text_width(&text, 12.0, message.is_emphasized, self.text_scale);
        let is_unobstructed = |start_x: &f32| {
            let mut obstacle_xs =
                self.lanes.all.iter().map(|lane| lane.x).chain(self.active_connector_xs.iter().copied());
            // Ignore connectors for a highlighted proposal, because they start below its label.
            let starts_connectors = message.is_emphasized && message.kind == Kind::Propose;
            let overlaps_label = |x: f32| (*start_x - 2.0..start_x + width + 2.0).contains(&x);
            if starts_connectors {
                !self.lanes.all.iter().any(|lane| overlaps_label(lane.x))
            } else {
                !obstacle_xs.any(overlaps_label)
            }
        };
        let inset = if self.is_wide { 12.0 } else { 7.0 };
        // Move an ack's label away from the sender, to clear the connector from the proposal.
        let sender_gap =
            if message.in_reply_to.is_some() && message.is_emphasized { CONNECTOR_GAP + 5.0 } else { inset };
        let preferred_x =
            if right > sender_x || left == sender_x { sender_x + sender_gap } else { sender_x - sender_gap - width };
        let mut fallback_xs: Vec<_> = self.lanes.all.iter().map(|lane| lane.x + inset).collect();
        fallback_xs.retain(|start_x| {
            *start_x + inset >= left && start_x + width <= right + inset && message.kind != Kind::Ack
        });
        fallback_xs.sort_by_cached_key(|start_x| (start_x - sender_x).abs() as u64);
        let start_x = std::iter::once(preferred_x).chain(fallback_xs).find(is_unobstructed).unwrap_or(preferred_x);
        let start_x = start_x.min(self.x_bounds.1 - width).max(self.x_bounds.0);
        if icon_width > 0.0 {
            self.shapes.push(Shape::path(icon.pen(), icon.path, [start_x + 6.0, y - 11.0, 0.0, 0.7]));
        }
        let text_color = match message.kind {
            Kind::Propose => "electing-ink",
            Kind::Ack => "peon-ink",
            Kind::Victory => "leader-ink",
            Kind::Nak => "fault-ink",
            _ => "ink-2",
        };
        let style = Type::new(text_color, 12.0).weight(if message.is_emphasized { 600 } else { 400 });
        let mut label = Shape::text(Line::plain(text), (start_x + icon_width, y - 7.0), style);
        // The outline keeps the label legible where it must cross a lifeline.
        label.pen = label.pen.edged("bg", 2.5).round();
        self.shapes.push(label);
    }

    /// Draws the vote count beside the candidate's lifeline: one box per monitor, with a line at the majority
    /// threshold.
    fn draw_votes(&mut self, votes: &Votes, candidate_x: f32, voter_x: f32, y: f32) {
        let member_count = votes.eligible_voters.len().max(1);
        let is_bar = member_count > MAX_VOTE_BOXES;
        // Let the boxes extend into the left margin, which holds at most a short phase name in this row.
        let margin = if self.is_wide { 48.0 } else { 4.0 };
        let available_width =
            if voter_x >= candidate_x { candidate_x - margin } else { self.x_bounds.1 - candidate_x } - 14.0;
        let voter_names: Vec<_> = votes.voters.iter().map(|voter| self.labels.short_name(*voter)).collect();
        let shows_names =
            !is_bar && available_width >= 17.0 * member_count as f32 && voter_names.iter().all(|name| name.len() == 1);
        let box_spacing = if is_bar {
            48.0 / member_count as f32
        } else if shows_names {
            17.0
        } else {
            10.0
        };
        let width = box_spacing * member_count as f32 + 4.0;
        // Without room beside the candidate, the boxes go below the arrow.
        let (left, y) = match (width <= available_width + 4.0, voter_x >= candidate_x) {
            (true, true) => (candidate_x - 10.0 - width, y),
            (true, false) => (candidate_x + 10.0, y),
            (false, true) => (candidate_x + 16.0, y + 8.0),
            (false, false) => (candidate_x - 16.0 - width, y + 8.0),
        };
        let (filled_pen, empty_pen) =
            (Pen::fill("electing").edged("electing", 1.0), Pen::fill("bg").edged("electing", 1.0));
        let rectangle = |pen, bounds| Shape::new(Form::Boxes(2.0), pen, vec![bounds]);
        let box_size = if is_bar { 7.0 } else { box_spacing - 3.0 };
        if is_bar {
            self.shapes.push(rectangle(empty_pen, [left, y - 3.5, box_spacing * member_count as f32, box_size]));
            self.shapes.push(rectangle(filled_pen, [left, y - 3.5, box_spacing * voter_names.len() as f32, box_size]));
        }
        for index in (0..member_count).filter(|_| !is_bar) {
            let x = left + box_spacing * index as f32 + if index < votes.needed { 0.0 } else { 4.0 };
            self.shapes.push(rectangle(
                if index < voter_names.len() { filled_pen } else { empty_pen },
                [x, y - box_size / 2.0, box_size, box_size],
            ));
            if let Some(name) = voter_names.get(index).filter(|_| shows_names) {
                let style = Type::new("bg", 12.0).weight(600).anchor(Anchor::Middle);
                self.shapes.push(Shape::text(Line::plain(*name), (x + box_size / 2.0, y + 4.0), style));
            }
        }
        let (x, half_height) = (left + box_spacing * votes.needed as f32 + 0.5, box_size / 2.0 + 3.0);
        self.shapes.push(Shape::line(Pen::line("ink", 1.5), (x, y - half_height), (x, y + half_height)));
    }
}
