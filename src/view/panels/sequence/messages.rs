//! Draws messages: a dot at the sender, a mark at each receiver, a label, and the vote count after an ack.

use std::collections::{BTreeMap, BTreeSet};

use monscope_core::mon::Kind;
use monscope_core::text::Line;

use super::labels::Labels;
use super::lanes::Lanes;
use super::rows::{DeliveryOutcome, Message, Transfer, Votes};
use crate::draw::svg::tenths;
use crate::draw::text_width::text_width;
use crate::draw::{Anchor, Form, Pen, Point, Shape, TextStyle, glyph};

/// An arrowhead that points to the right, with its tip at the origin.
const ARROWHEAD_PATH: &str = "M0 0L-8-4V4Z";
const PAUSE_ICON_PATH: &str = "M-2-4V4M2-4V4";
/// The distance from a lifeline to the tip of an arrow.
const ARROW_TIP_GAP: f32 = 5.0;
/// The gap between a voter's lifeline and the vertical segment that connects a proposal's arrow to the ack below it.
const CONNECTOR_GAP: f32 = 19.0;
/// The radius of a connector's two corners.
const CONNECTOR_RADIUS: f32 = 6.0;
/// The distance between the marks for different outcomes on a shared lifeline.
const MARK_SPACING: f32 = 14.0;
/// How far before its mark's position a message's line ends.
const MARK_CLEARANCE: f32 = 7.0;
/// The radius of the dot at a message's sender.
const SENDER_RADIUS: f32 = 4.5;
/// The maximum number of monitors whose votes get separate boxes. Above this limit, the votes are drawn as one bar.
const MAX_VOTE_BOXES: usize = 9;
/// The gap between neighboring vote boxes.
const VOTE_BOX_GAP: f32 = 3.0;
const VOTE_BAR_WIDTH: f32 = 48.0;
const VOTE_BAR_HEIGHT: f32 = 7.0;
/// The distance between vote boxes that hold the voters' names, and between plain ones.
const NAMED_BOX_SPACING: f32 = 17.0;
const PLAIN_BOX_SPACING: f32 = 10.0;
/// The extra space between the vote boxes at the majority threshold.
const THRESHOLD_GAP: f32 = 4.0;

const FILLED_BOX_PEN: Pen = Pen::fill("electing").outlined("electing", 1.0);
const EMPTY_BOX_PEN: Pen = Pen::fill("bg").outlined("electing", 1.0);

/// Returns the mark that shows a message's outcome at one receiver. `direction` is 1 if the message travels right, and
/// otherwise −1.
pub(super) fn outcome_mark(outcome: DeliveryOutcome, color: &'static str, (x, y): Point, direction: f32) -> Shape {
    let arrowhead = |pen| Shape::path(pen, ARROWHEAD_PATH, [x, y, if direction < 0.0 { 180.0 } else { 0.0 }, 1.0]);
    match outcome {
        DeliveryOutcome::Received => arrowhead(Pen::fill(color)),
        DeliveryOutcome::Unanswered => arrowhead(Pen::fill("bg").outlined(color, 1.0)),
        DeliveryOutcome::Lost => Shape::path(Pen::line("fault", 2.0).round(), glyph::KILLED, [x, y, 0.0, 1.0]),
        DeliveryOutcome::Undelivered => Shape::path(Pen::line("fault", 2.0), PAUSE_ICON_PATH, [x, y, 0.0, 1.0]),
    }
}

/// How a candidate's votes are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
enum VoteStyle {
    Bar,
    /// One box per monitor. A voter's box holds its one-letter name.
    NamedBoxes,
    PlainBoxes,
}

fn vote_box(pen: Pen, bounds: [f32; 4]) -> Shape {
    Shape::new(Form::Boxes(2.0), pen, vec![bounds])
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
    pub(crate) shapes: Vec<Shape>,
}

impl<'a> ArrowPainter<'a> {
    pub(crate) fn new(
        labels: Labels<'a>,
        lanes: &'a Lanes,
        x_bounds: (f32, f32),
        text_scale: f32,
        is_wide: bool,
    ) -> Self {
        let emphasized_messages = labels.sequence.messages.iter().filter(|message| message.is_emphasized);
        let pending_connectors =
            emphasized_messages.filter_map(|ack| Some((ack.in_reply_to?, lanes.x_of(ack.sender) as i32))).collect();
        Self {
            labels,
            lanes,
            x_bounds,
            text_scale,
            is_wide,
            proposal_y_by_index: BTreeMap::new(),
            pending_connectors,
            active_connector_xs: Vec::new(),
            shapes: Vec::new(),
        }
    }

    pub(crate) fn draw(&mut self, message_index: usize, y: f32) {
        let message = &self.labels.sequence.messages[message_index];
        let sender_x = self.lanes.x_of(message.sender);
        self.draw_connector(message, y);
        let (left, right) = self.draw_arrow(message_index, sender_x, y);
        self.draw_label(message, sender_x, (left, right), y);

        if message.kind == Kind::Propose {
            self.proposal_y_by_index.insert(message_index, y);
        } else if message.kind == Kind::Victory {
            // The crown is to the left of the winner, so raise it if the arrow is there too.
            let crown_y = if left < sender_x { y - 6.0 } else { y + 4.0 };
            self.shapes.push(Shape::path(Pen::fill("leader"), glyph::CROWN, [sender_x - 15.0, crown_y, 0.0, 0.55]));
        }

        if message.is_emphasized
            && let Some(votes) = &message.votes
            && let Some(transfer) = message.transfers.first()
        {
            self.draw_votes(votes, self.lanes.x_of(transfer.to), sender_x, y);
        }
    }

    /// Draws a message's line, with a dot at each sender and a mark at each receiver. Returns the ends of the line.
    fn draw_arrow(&mut self, message_index: usize, sender_x: f32, y: f32) -> (f32, f32) {
        let message = &self.labels.sequence.messages[message_index];
        let color = glyph::of(message.kind).hue;

        let (mut left, mut right) = (sender_x, sender_x);
        let mut marks = Vec::new();
        let mut previous_to = None;
        let mut earlier_mark_count = 0.0;
        for &(from, to, outcome) in &self.lane_transfers(message) {
            let (from_x, to_x) = (from as f32, to as f32);
            let direction = (to_x - from_x).signum();

            // Offset this mark from earlier ones on the same lifeline, because monitors that share a lifeline can have
            // different outcomes.
            earlier_mark_count = if previous_to == Some(to) { earlier_mark_count + 1.0 } else { 0.0 };
            previous_to = Some(to);
            let tip_gap = if outcome.has_arrived() { ARROW_TIP_GAP } else { 0.0 };
            let mark_x = to_x - direction * (earlier_mark_count * MARK_SPACING + tip_gap);

            // A connector continues the line, and has the arrowhead at its own end.
            let has_connector =
                outcome == DeliveryOutcome::Received && self.pending_connectors.contains(&(message_index, to));
            let line_end_x = if has_connector {
                self.active_connector_xs.push(to_x - direction * CONNECTOR_GAP);
                to_x - direction * (CONNECTOR_GAP + CONNECTOR_RADIUS)
            } else {
                marks.push(outcome_mark(outcome, color, (mark_x, y), direction));
                mark_x - direction * MARK_CLEARANCE
            };
            left = left.min(line_end_x).min(from_x);
            right = right.max(line_end_x).max(from_x);

            if from_x != sender_x {
                marks.push(Shape::circle(Pen::fill(color), (from_x, y), SENDER_RADIUS));
            }
        }

        let pen = if message.is_emphasized { Pen::line(color, 1.75) } else { Pen::line(color, 1.0).opacity(0.6) };
        self.shapes.push(Shape::line(pen, (left, y), (right, y)));
        self.shapes.extend(marks);
        self.shapes.push(Shape::circle(Pen::fill(color), (sender_x, y), SENDER_RADIUS));
        (left, right)
    }

    /// Returns a message's distinct transfers between lifelines, as `(x of the sender, x of the receiver, outcome)`.
    fn lane_transfers(&self, message: &Message) -> BTreeSet<(i32, i32, DeliveryOutcome)> {
        let to_lane_transfer = |transfer: &Transfer| {
            (self.lanes.x_of(transfer.from) as i32, self.lanes.x_of(transfer.to) as i32, transfer.outcome)
        };
        message.transfers.iter().map(to_lane_transfer).filter(|(from, to, _)| from != to).collect()
    }

    /// Draws the connector from a proposal's arrow down to the row of the ack that answers it.
    fn draw_connector(&mut self, ack: &Message, y: f32) {
        let Some(proposal_index) = ack.in_reply_to else { return };
        let Some(&top) = self.proposal_y_by_index.get(&proposal_index) else { return };
        let candidate_x = self.lanes.x_of(self.labels.sequence.messages[proposal_index].sender);
        let voter_x = self.lanes.x_of(ack.sender);
        if candidate_x == voter_x {
            return;
        }
        let was_pending = self.pending_connectors.remove(&(proposal_index, voter_x as i32));
        if !was_pending {
            return;
        }

        let direction = (voter_x - candidate_x).signum();
        let x = voter_x - direction * CONNECTOR_GAP;
        let bottom = y - 12.0;
        self.active_connector_xs.retain(|connector_x| *connector_x != x);

        // The path turns down from the proposal's line, drops, and turns toward the voter. Each `6` in it is
        // `CONNECTOR_RADIUS`.
        let start_x = tenths(x - direction * CONNECTOR_RADIUS);
        let corner_dx = tenths(direction * CONNECTOR_RADIUS);
        let drop_height = tenths(bottom - top - 2.0 * CONNECTOR_RADIUS);
        let top = tenths(top);
        let path = format!("M{start_x} {top}q{corner_dx} 0 {corner_dx} 6v{drop_height}q0 6 {corner_dx} 6");
        self.shapes.push(Shape::path(Pen::line("electing", 1.75), path, [0.0, 0.0, 0.0, 1.0]));

        let tip = (voter_x - direction * ARROW_TIP_GAP, bottom);
        self.shapes.push(outcome_mark(DeliveryOutcome::Received, "electing", tip, direction));
    }

    /// Draws a message's label above its arrow, which spans `arrow_range`.
    fn draw_label(&mut self, message: &Message, sender_x: f32, arrow_range: (f32, f32), y: f32) {
        let mut text = self.labels.message_text(message);
        if self.lanes.is_shared(message.sender) && !message.is_merged() {
            text = format!("{}: {text}", self.labels.short_name(message.sender));
        }
        let icon_width = if self.is_wide && message.is_emphasized { 16.0 } else { 0.0 };
        let width = icon_width + text_width(&text, 12.0, message.is_emphasized, self.text_scale);
        let start_x = self.label_start_x(message, sender_x, arrow_range, width);

        if icon_width > 0.0 {
            let icon = glyph::of(message.kind);
            self.shapes.push(Shape::path(icon.pen(), icon.path, [start_x + 6.0, y - 11.0, 0.0, 0.7]));
        }

        let text_color = match message.kind {
            Kind::Propose => "electing-ink",
            Kind::Ack => "peon-ink",
            Kind::Victory => "leader-ink",
            Kind::Nak => "fault-ink",
            _ => "ink-2",
        };
        let style = TextStyle::new(text_color, 12.0).weight(if message.is_emphasized { 600 } else { 400 });
        let mut label = Shape::text(Line::plain(text), (start_x + icon_width, y - 7.0), style);
        // The outline keeps the label legible where it must cross a lifeline.
        label.pen = label.pen.outlined("bg", 2.5).round();
        self.shapes.push(label);
    }

    /// Returns the left edge for a label of the given width: the unobstructed position nearest to the sender.
    fn label_start_x(&self, message: &Message, sender_x: f32, (left, right): (f32, f32), width: f32) -> f32 {
        let inset = if self.is_wide { 12.0 } else { 7.0 };
        // Move an ack's label away from the sender, to clear the connector from the proposal.
        let sender_gap =
            if message.in_reply_to.is_some() && message.is_emphasized { CONNECTOR_GAP + 5.0 } else { inset };
        let points_only_left = left < sender_x && right <= sender_x;
        let preferred_x = if points_only_left { sender_x - sender_gap - width } else { sender_x + sender_gap };

        // Any label but an ack's may instead follow another lifeline, as long as it stays above the arrow.
        let mut fallback_xs = Vec::new();
        if message.kind != Kind::Ack {
            let is_above_arrow = |start_x: &f32| start_x + inset >= left && start_x + width <= right + inset;
            fallback_xs.extend(self.lanes.all.iter().map(|lane| lane.x + inset).filter(is_above_arrow));
            fallback_xs.sort_by_cached_key(|start_x| (start_x - sender_x).abs() as u64);
        }

        let start_x = std::iter::once(preferred_x)
            .chain(fallback_xs)
            .find(|start_x| !self.is_label_obstructed(message, *start_x, width))
            .unwrap_or(preferred_x);
        let (min_x, max_x) = self.x_bounds;
        start_x.min(max_x - width).max(min_x)
    }

    /// Whether a lifeline or a connector would cross a message's label.
    fn is_label_obstructed(&self, message: &Message, start_x: f32, width: f32) -> bool {
        let label_range = start_x - 2.0..start_x + width + 2.0;
        if self.lanes.all.iter().any(|lane| label_range.contains(&lane.x)) {
            return true;
        }

        // Ignore connectors for a highlighted proposal, because they start below its label.
        let starts_connectors = message.is_emphasized && message.kind == Kind::Propose;
        !starts_connectors && self.active_connector_xs.iter().any(|x| label_range.contains(x))
    }

    /// Draws the vote count beside the candidate's lifeline: one box per monitor, with a line at the majority
    /// threshold.
    fn draw_votes(&mut self, votes: &Votes, candidate_x: f32, voter_x: f32, y: f32) {
        let is_voter_on_right = voter_x >= candidate_x;
        let available_width = self.width_for_votes(candidate_x, is_voter_on_right);

        let member_count = votes.eligible_voters.len().max(1) as f32;
        let style = self.vote_style(votes, available_width);
        let (box_spacing, box_size) = match style {
            VoteStyle::Bar => (VOTE_BAR_WIDTH / member_count, VOTE_BAR_HEIGHT),
            VoteStyle::NamedBoxes => (NAMED_BOX_SPACING, NAMED_BOX_SPACING - VOTE_BOX_GAP),
            VoteStyle::PlainBoxes => (PLAIN_BOX_SPACING, PLAIN_BOX_SPACING - VOTE_BOX_GAP),
        };
        let width = box_spacing * member_count + THRESHOLD_GAP;

        // The boxes go on the side that the arrow leaves free. Without room there, they go below the arrow.
        let has_room = width <= available_width + THRESHOLD_GAP;
        let (left, y) = match (has_room, is_voter_on_right) {
            (true, true) => (candidate_x - 10.0 - width, y),
            (true, false) => (candidate_x + 10.0, y),
            (false, true) => (candidate_x + 16.0, y + 8.0),
            (false, false) => (candidate_x - 16.0 - width, y + 8.0),
        };

        if style == VoteStyle::Bar {
            let top = y - box_size / 2.0;
            self.shapes.push(vote_box(EMPTY_BOX_PEN, [left, top, box_spacing * member_count, box_size]));
            self.shapes.push(vote_box(FILLED_BOX_PEN, [left, top, box_spacing * votes.voters.len() as f32, box_size]));
        } else {
            self.draw_vote_boxes(votes, style, (left, y), box_spacing, box_size);
        }

        let threshold_x = left + box_spacing * votes.needed as f32 + 0.5;
        let half_height = box_size / 2.0 + 3.0;
        let pen = Pen::line("ink", 1.5);
        self.shapes.push(Shape::line(pen, (threshold_x, y - half_height), (threshold_x, y + half_height)));
    }

    /// Returns the width that is available on the side of the candidate's lifeline that faces away from the voter.
    fn width_for_votes(&self, candidate_x: f32, is_voter_on_right: bool) -> f32 {
        const PADDING: f32 = 14.0;

        // Let the boxes extend into the left margin, which holds at most a short phase name in this row.
        let min_x = if self.is_wide { 48.0 } else { 4.0 };
        let (_, max_x) = self.x_bounds;
        let distance_to_edge = if is_voter_on_right { candidate_x - min_x } else { max_x - candidate_x };
        distance_to_edge - PADDING
    }

    fn vote_style(&self, votes: &Votes, available_width: f32) -> VoteStyle {
        let member_count = votes.eligible_voters.len().max(1);
        if member_count > MAX_VOTE_BOXES {
            return VoteStyle::Bar;
        }

        let names_fit = available_width >= NAMED_BOX_SPACING * member_count as f32
            && votes.voters.iter().all(|voter| self.labels.short_name(voter).len() == 1);
        if names_fit { VoteStyle::NamedBoxes } else { VoteStyle::PlainBoxes }
    }

    /// Draws a box for each monitor, and fills one for each voter.
    fn draw_vote_boxes(&mut self, votes: &Votes, style: VoteStyle, (left, y): Point, spacing: f32, size: f32) {
        let mut voters = votes.voters.iter();
        for index in 0..votes.eligible_voters.len().max(1) {
            let voter = voters.next();
            let gap = if index < votes.needed { 0.0 } else { THRESHOLD_GAP };
            let x = left + spacing * index as f32 + gap;
            let pen = if voter.is_some() { FILLED_BOX_PEN } else { EMPTY_BOX_PEN };
            self.shapes.push(vote_box(pen, [x, y - size / 2.0, size, size]));

            if style == VoteStyle::NamedBoxes
                && let Some(voter) = voter
            {
                let name = Line::plain(self.labels.short_name(voter));
                let font = TextStyle::new("bg", 12.0).weight(600).anchor(Anchor::Middle);
                self.shapes.push(Shape::text(name, (x + size / 2.0, y + 4.0), font));
            }
        }
    }
}
