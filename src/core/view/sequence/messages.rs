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
const ARROWHEAD: &str = "M0 0L-8-4V4Z";
const PAUSE_ICON: &str = "M-2-4V4M2-4V4";
/// The distance from a lifeline to the tip of an arrow.
const TIP_OFFSET: f32 = 5.0;
/// The gap between a voter's lifeline and the vertical segment that connects a proposal's arrow to the ack below it.
const BEND_OFFSET: f32 = 19.0;
/// The maximum number of monitors whose votes get separate boxes. Above this limit, the votes are drawn as one bar.
const MAX_VOTE_BOXES: usize = 9;

/// Returns the mark that shows a message's outcome at one receiver. `direction` is 1 if the message travels right, and
/// otherwise −1.
pub(super) fn fate_mark(fate: DeliveryOutcome, color: &'static str, (x, y): Point, direction: f32) -> Shape {
    let head = |pen| Shape::path(pen, ARROWHEAD, [x, y, if direction < 0.0 { 180.0 } else { 0.0 }, 1.0]);
    match fate {
        DeliveryOutcome::Received => head(Pen::fill(color)),
        DeliveryOutcome::Unanswered => head(Pen::fill("bg").edged(color, 1.0)),
        DeliveryOutcome::Lost => Shape::path(Pen::line("fault", 2.0).round(), glyph::KILLED, [x, y, 0.0, 1.0]),
        DeliveryOutcome::Undelivered => Shape::path(Pen::line("fault", 2.0), PAUSE_ICON, [x, y, 0.0, 1.0]),
    }
}

/// Draws the message arrows of a sequence diagram, row by row.
pub(super) struct Arrows<'a> {
    labels: Labels<'a>,
    lanes: &'a Lanes,
    /// The left and right edge of the area to draw in.
    bounds: (f32, f32),
    text_scale: f32,
    is_wide: bool,
    /// The y coordinate of each proposal that has been drawn, by message index.
    proposal_y_by_index: BTreeMap<usize, f32>,
    /// The vertical connectors from a highlighted proposal to its acks that remain to be drawn, as
    /// `(proposal index, x of the voter's lifeline)`.
    bends: BTreeSet<(usize, i32)>,
    /// The x coordinates of the proposal-to-ack connectors that cross the current row. Labels must avoid them.
    open_bends: Vec<f32>,
    pub shapes: Vec<Shape>,
}

impl<'a> Arrows<'a> {
    pub fn new(labels: Labels<'a>, lanes: &'a Lanes, bounds: (f32, f32), text_scale: f32, is_wide: bool) -> Self {
        let acks = labels.sequence.messages.iter().filter(|message| message.is_emphasized);
        let bends = acks.filter_map(|ack| Some((ack.in_reply_to?, lanes.x(ack.sender) as i32))).collect();
        let (proposal_y_by_index, open_bends, shapes) = Default::default();
        Self { labels, lanes, bounds, text_scale, is_wide, proposal_y_by_index, bends, open_bends, shapes }
    }

    pub fn draw(&mut self, index: usize, y: f32) {
        let message = &self.labels.sequence.messages[index];
        let color = glyph::of(message.kind).hue;
        let pen = if message.is_emphasized { Pen::line(color, 1.75) } else { Pen::line(color, 1.0).opacity(0.6) };
        let sender_x = self.lanes.x(message.sender);
        self.draw_bend(message, y);
        let ends = |transfer: &Transfer| {
            (self.lanes.x(transfer.from) as i32, self.lanes.x(transfer.to) as i32, transfer.outcome)
        };
        let lane_transfers: BTreeSet<_> =
            message.transfers.iter().map(ends).filter(|(from, to, _)| from != to).collect();
        let (mut left, mut right, mut marks) = (sender_x, sender_x, Vec::new());
        let mut previous = None;
        for &(from, to, fate) in &lane_transfers {
            let (from_x, to_x) = (from as f32, to as f32);
            let direction = (to_x - from_x).signum();
            // Offset this mark from earlier ones on the same lifeline, because monitors that share a lifeline can have
            // different outcomes.
            let earlier_marks = previous.filter(|(lane, _)| *lane == to).map_or(0.0, |(_, count)| count + 1.0);
            previous = Some((to, earlier_marks));
            let x =
                to_x - direction * (earlier_marks * 14.0 + if fate < DeliveryOutcome::Lost { TIP_OFFSET } else { 0.0 });
            let end = if fate == DeliveryOutcome::Received && self.bends.contains(&(index, to)) {
                self.open_bends.push(to_x - direction * BEND_OFFSET);
                to_x - direction * (BEND_OFFSET + 6.0)
            } else {
                marks.push(fate_mark(fate, color, (x, y), direction));
                x - direction * 7.0
            };
            (left, right) = (left.min(end).min(from_x), right.max(end).max(from_x));
            if from_x != sender_x {
                marks.push(Shape::circle(Pen::fill(color), (from_x, y), 4.5));
            }
        }
        self.shapes.push(Shape::line(pen, (left, y), (right, y)));
        self.shapes.extend(marks);
        self.shapes.push(Shape::circle(Pen::fill(color), (sender_x, y), 4.5));
        self.draw_label(message, sender_x, (left, right), y);
        if message.kind == Kind::Propose {
            self.proposal_y_by_index.insert(index, y);
        } else if message.kind == Kind::Victory {
            let y = if left < sender_x { y - 6.0 } else { y + 4.0 };
            self.shapes.push(Shape::path(Pen::fill("leader"), glyph::CROWN, [sender_x - 15.0, y, 0.0, 0.55]));
        }
        if let (Some(votes), Some(transfer), true) = (&message.votes, message.transfers.first(), message.is_emphasized)
        {
            self.draw_votes(votes, self.lanes.x(transfer.to), sender_x, y);
        }
    }

    /// Draws the connector from a proposal's arrow down to the row of the ack that answers it.
    fn draw_bend(&mut self, ack: &Message, y: f32) {
        let Some((index, &top)) =
            ack.in_reply_to.and_then(|index| Some((index, self.proposal_y_by_index.get(&index)?)))
        else {
            return;
        };
        let (from, to) = (self.lanes.x(self.labels.sequence.messages[index].sender), self.lanes.x(ack.sender));
        if from == to || !self.bends.remove(&(index, to as i32)) {
            return;
        }
        let direction = (to - from).signum();
        let (x, bottom) = (to - direction * BEND_OFFSET, y - 12.0);
        self.open_bends.retain(|open| *open != x);
        let [start, turn, top, drop_height] =
            [x - direction * 6.0, direction * 6.0, top, bottom - top - 12.0].map(tenths);
        let path = format!("M{start} {top}q{turn} 0 {turn} 6v{drop_height}q0 6 {turn} 6");
        self.shapes.push(Shape::path(Pen::line("electing", 1.75), path, [0.0, 0.0, 0.0, 1.0]));
        self.shapes.push(fate_mark(
            DeliveryOutcome::Received,
            "electing",
            (to - direction * TIP_OFFSET, bottom),
            direction,
        ));
    }

    /// Draws a message's label above its arrow, in the unobstructed position nearest to the sender.
    fn draw_label(&mut self, message: &Message, sender_x: f32, (left, right): (f32, f32), y: f32) {
        let mut text = self.labels.message(message);
        if self.lanes.is_shared(message.sender) && !message.is_merged() {
            text = format!("{}: {text}", self.labels.short_name(message.sender));
        }
        let icon = glyph::of(message.kind);
        let icon_width = if self.is_wide && message.is_emphasized { 16.0 } else { 0.0 };
        let width = icon_width + text_width(&text, 12.0, message.is_emphasized, self.text_scale);
        let is_clear = |start: &f32| {
            let mut obstacles = self.lanes.all.iter().map(|lane| lane.x).chain(self.open_bends.iter().copied());
            // Ignore connectors for a highlighted proposal, because they start below its label.
            let has_own_bends = message.is_emphasized && message.kind == Kind::Propose;
            let is_blocked = |x: f32| (*start - 2.0..start + width + 2.0).contains(&x);
            if has_own_bends {
                !self.lanes.all.iter().any(|lane| is_blocked(lane.x))
            } else {
                !obstacles.any(is_blocked)
            }
        };
        let inset = if self.is_wide { 12.0 } else { 7.0 };
        // Move an ack's label away from the sender, to clear the connector from the proposal.
        let sender_gap = if message.in_reply_to.is_some() && message.is_emphasized { BEND_OFFSET + 5.0 } else { inset };
        let preferred_start =
            if right > sender_x || left == sender_x { sender_x + sender_gap } else { sender_x - sender_gap - width };
        let mut columns: Vec<_> = self.lanes.all.iter().map(|lane| lane.x + inset).collect();
        columns.retain(|start| *start + inset >= left && start + width <= right + inset && message.kind != Kind::Ack);
        columns.sort_by_key(|start| (start - sender_x).abs() as i32);
        let start = std::iter::once(preferred_start).chain(columns).find(is_clear).unwrap_or(preferred_start);
        let start = start.min(self.bounds.1 - width).max(self.bounds.0);
        if icon_width > 0.0 {
            self.shapes.push(Shape::path(icon.pen(), icon.path, [start + 6.0, y - 11.0, 0.0, 0.7]));
        }
        let text_color = match message.kind {
            Kind::Propose => "electing-ink",
            Kind::Ack => "peon-ink",
            Kind::Victory => "leader-ink",
            Kind::Nak => "fault-ink",
            _ => "ink-2",
        };
        let style = Type::new(text_color, 12.0).weight(if message.is_emphasized { 600 } else { 400 });
        let mut label = Shape::text(Line::plain(text), (start + icon_width, y - 7.0), style);
        // The outline keeps the label legible where it must cross a lifeline.
        label.pen = label.pen.edged("bg", 2.5).round();
        self.shapes.push(label);
    }

    /// Draws the vote count beside the candidate's lifeline: one box per monitor, with a line at the majority
    /// threshold.
    fn draw_votes(&mut self, votes: &Votes, candidate_x: f32, voter_x: f32, y: f32) {
        let member_count = votes.electorate.len().max(1);
        let is_bar = member_count > MAX_VOTE_BOXES;
        // Let the boxes extend into the left margin, which holds at most a short phase name in this row.
        let margin = if self.is_wide { 48.0 } else { 4.0 };
        let available_width =
            if voter_x >= candidate_x { candidate_x - margin } else { self.bounds.1 - candidate_x } - 14.0;
        let names: Vec<_> = votes.voters.iter().map(|voter| self.labels.short_name(*voter)).collect();
        let has_names =
            !is_bar && available_width >= 17.0 * member_count as f32 && names.iter().all(|name| name.len() == 1);
        let pitch = if is_bar {
            48.0 / member_count as f32
        } else if has_names {
            17.0
        } else {
            10.0
        };
        let width = pitch * member_count as f32 + 4.0;
        // Without room beside the candidate, the boxes go below the arrow.
        let (left, y) = match (width <= available_width + 4.0, voter_x >= candidate_x) {
            (true, true) => (candidate_x - 10.0 - width, y),
            (true, false) => (candidate_x + 10.0, y),
            (false, true) => (candidate_x + 16.0, y + 8.0),
            (false, false) => (candidate_x - 16.0 - width, y + 8.0),
        };
        let (filled, empty) = (Pen::fill("electing").edged("electing", 1.0), Pen::fill("bg").edged("electing", 1.0));
        let rectangle = |pen, bounds| Shape::new(Form::Boxes(2.0), pen, vec![bounds]);
        let size = if is_bar { 7.0 } else { pitch - 3.0 };
        if is_bar {
            self.shapes.push(rectangle(empty, [left, y - 3.5, pitch * member_count as f32, size]));
            self.shapes.push(rectangle(filled, [left, y - 3.5, pitch * names.len() as f32, size]));
        }
        for index in (0..member_count).filter(|_| !is_bar) {
            let x = left + pitch * index as f32 + if index < votes.majority() { 0.0 } else { 4.0 };
            self.shapes
                .push(rectangle(if index < names.len() { filled } else { empty }, [x, y - size / 2.0, size, size]));
            if let Some(name) = names.get(index).filter(|_| has_names) {
                let style = Type::new("bg", 12.0).weight(600).anchor(Anchor::Middle);
                self.shapes.push(Shape::text(Line::plain(*name), (x + size / 2.0, y + 4.0), style));
            }
        }
        let (x, half_height) = (left + pitch * votes.majority() as f32 + 0.5, size / 2.0 + 3.0);
        self.shapes.push(Shape::line(Pen::line("ink", 1.5), (x, y - half_height), (x, y + half_height)));
    }
}
