//! Lays out a sequence diagram at a given width: the header, epoch backgrounds, lifelines, rows and legend.

use std::collections::BTreeSet;

use monscope_core::mon::{Kind, MonId, State, Time};
use monscope_core::sim::{Action, MonSet};
use monscope_core::text::{Lang, Line, Role, Tone, escape_xml};

use super::labels::Labels;
use super::lanes::{Lane, LaneRole, Lanes};
use super::messages::{ArrowPainter, outcome_mark};
use super::rows::{DeliveryOutcome, MessageFamily, Row, RowContent, Sequence, SequenceTarget};
use crate::draw::text_width::{text_width, truncate_start, wrapped};
use crate::draw::{Anchor, Form, Palette, Pen, Picture, Shape, TextStyle, glyph, svg};
use crate::phrase;

const MIN_WIDTH: f32 = 300.0;
/// The minimum diagram width at which times and phase names are shown.
const MIN_WIDE_LAYOUT_WIDTH: f32 = 560.0;
const HEADER_HEIGHT: f32 = 60.0;
const RANK_CENTER_Y: f32 = 40.0;
const TOUCH_ROW_HEIGHT: f32 = 44.0;
/// The minimum height of an epoch's band, which must hold the epoch label.
const MIN_EPOCH_BAND_HEIGHT: f32 = 48.0;
/// The distance from the top of an epoch's band to the bottom of its label, in the wide layout.
const EPOCH_LABEL_BOTTOM: f32 = 28.0;
/// The space to the left and right of the text in a rounded box, in total.
const PILL_PADDING: f32 = 24.0;
const LEGEND_MARGIN: f32 = 12.0;
const LINE_HEIGHT: f32 = 16.0;
const FONT_SIZE: f32 = 12.0;
/// The maximum number of messages shown in an expanded group.
const MAX_EXPANDED_MESSAGES: usize = 40;

const TEXT_STYLE: TextStyle = TextStyle::new("ink-2", FONT_SIZE);
const CHEVRON_PATH: &str = "M-4-2L0 2L4-2";

/// How to draw a diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct SequenceOptions {
    pub width: f32,
    /// The font's width relative to the estimates in `draw::text_width`.
    pub text_scale: f32,
    pub lang: Lang,
    /// Whether to make every row tall enough to tap.
    pub is_touch: bool,
    /// The event IDs that identify the expanded rows. `None` for an exported image, in which rows cannot be expanded.
    pub expanded_rows: Option<BTreeSet<u32>>,
}

/// The clickable area of a row, or of one message in an expanded row.
#[derive(Clone, Debug, PartialEq)]
pub struct SequenceArea {
    /// The index of the row.
    pub row: usize,
    /// Whether the row is expanded, or `None` if it cannot be expanded.
    pub is_expanded: Option<bool>,
    pub top: f32,
    pub height: f32,
    pub target: SequenceTarget,
    pub description: String,
}

/// A sequence diagram, laid out as shapes that are ready to draw.
#[derive(Clone, Debug, PartialEq)]
pub struct SequenceLayout {
    pub size: (f32, f32),
    /// The shapes that label the lifelines. They are separate from `body` so that they stay visible while it scrolls.
    pub header: Vec<Shape>,
    pub header_height: f32,
    pub body: Vec<Shape>,
    pub areas: Vec<SequenceArea>,
    /// The y coordinate at which the lifelines end, above the legend.
    pub rows_bottom: f32,
    /// Footnotes that list what the diagram omits.
    pub footnotes: Vec<String>,
    /// The x coordinate of each monitor's lifeline, indexed by id.
    lifeline_xs: Vec<f32>,
}

impl SequenceLayout {
    pub fn new(sequence: &Sequence, options: &SequenceOptions) -> Self {
        let width = options.width.max(MIN_WIDTH);
        let is_wide = width >= MIN_WIDE_LAYOUT_WIDTH;
        // The left margin holds epochs and phase names, and the right margin holds times.
        let (left, right) = if is_wide { (104.0, width - 80.0) } else { (52.0, width - 6.0) };
        let (lane_left, lane_right) = if is_wide { (left + 36.0, right - 26.0) } else { (left + 16.0, right - 20.0) };
        let lanes = Lanes::new(sequence, lane_left, lane_right);
        let labels = Labels { sequence, lang: options.lang };
        let mut builder = DiagramBuilder {
            labels,
            lanes: &lanes,
            options,
            arrows: ArrowPainter::new(labels, &lanes, (left, right), options.text_scale, is_wide),
            width,
            is_wide,
            left,
            right,
            y: HEADER_HEIGHT,
            shapes: Vec::new(),
            areas: Vec::new(),
        };

        let (epoch_bands, lifelines) = builder.draw_rows();
        let rows_bottom = builder.y;
        builder.draw_legend();
        builder.draw_notes();

        Self {
            size: (width, builder.y.ceil()),
            header: builder.header_shapes(),
            header_height: HEADER_HEIGHT,
            body: [epoch_bands, lifelines, builder.arrows.shapes, builder.shapes].concat(),
            areas: builder.areas,
            rows_bottom,
            footnotes: labels.footnotes(),
            lifeline_xs: (0..sequence.participants.len()).map(|index| lanes.x_of(MonId(index as u8))).collect(),
        }
    }

    /// Returns the shapes that highlight a monitor's column, to be drawn over both the header and the body.
    pub fn column_highlight(&self, monitor: MonId) -> Option<[Shape; 2]> {
        let x = *self.lifeline_xs.get(monitor.index())?;
        let last_row = self.areas.last()?;
        let band = [x - 24.0, 3.0, 48.0, last_row.top + last_row.height];
        Some([
            Shape::new(Form::Boxes(8.0), Pen::fill("ink").opacity(0.1), vec![band]),
            Shape::circle(Pen::line("ink", 2.5), (x, RANK_CENTER_Y), 15.0),
        ])
    }

    /// Renders the diagram as an SVG file that includes a description for screen readers.
    pub fn to_svg(&self, run_title: &str, lang: Lang, palette: &Palette) -> String {
        let title = phrase::SequenceFileTitle.with("title", run_title).text(lang);
        let picture = Picture::new(self.size, title, [&self.header[..], &self.body].concat());
        let lines = self.areas.iter().map(|area| &area.description).chain(&self.footnotes);
        let description = lines.map(|line| escape_xml(line)).collect::<Vec<_>>().join("\n");
        let svg_text = svg::file(&picture.shapes, picture.size, &picture.title, palette);
        svg_text.replacen("</title>", &format!("</title><desc>{description}</desc>"), 1)
    }
}

/// Accumulates the shapes of a diagram as its rows are drawn from top to bottom.
struct DiagramBuilder<'a> {
    labels: Labels<'a>,
    lanes: &'a Lanes,
    options: &'a SequenceOptions,
    arrows: ArrowPainter<'a>,
    width: f32,
    is_wide: bool,
    /// The x coordinate of the left edge of the area between the margins.
    left: f32,
    /// The x coordinate of the right edge of the area between the margins.
    right: f32,
    /// The top of the next row.
    y: f32,
    shapes: Vec<Shape>,
    areas: Vec<SequenceArea>,
}

impl DiagramBuilder<'_> {
    fn measure_text(&self, text: &str, is_bold: bool) -> f32 {
        text_width(text, FONT_SIZE, is_bold, self.options.text_scale)
    }

    fn wrap_text(&self, line: &Line, width: f32) -> Vec<Line> {
        wrapped(line, width, FONT_SIZE, self.options.text_scale)
    }

    /// Writes lines of text from `top` downward.
    fn draw_text(&mut self, lines: Vec<Line>, x: f32, top: f32, style: TextStyle) {
        for (index, line) in lines.into_iter().enumerate() {
            self.shapes.push(Shape::text(line, (x, top + 12.0 + LINE_HEIGHT * index as f32), style));
        }
    }

    /// Returns the left edge and width of a box that covers the lifelines from `first_x` to `last_x`, is at least
    /// `min_width` wide, and fits between the margins.
    fn fit_box(&self, (first_x, last_x): (f32, f32), min_width: f32) -> (f32, f32) {
        let width = min_width.max(last_x - first_x + 40.0).min(self.right - self.left);
        let centered_left = (first_x + last_x - width) / 2.0;
        (centered_left.min(self.right - width).max(self.left), width)
    }

    /// Draws the names and ranks. They show no state, because the header stays in view above any row.
    fn header_shapes(&self) -> Vec<Shape> {
        let style = TextStyle::new("ink", FONT_SIZE).weight(600).anchor(Anchor::Middle);
        let mut shapes = Vec::new();
        for lane in &self.lanes.all {
            shapes.push(Shape::text(Line::plain(self.lane_heading(lane)), (lane.x, 19.0), style));
            shapes.push(Shape::circle(Pen::fill("bg").outlined("edge", 1.5), (lane.x, RANK_CENTER_Y), 12.0));
            shapes.push(Shape::text(self.lane_rank(lane), (lane.x, RANK_CENTER_Y + 4.0), style));
        }
        shapes
    }

    fn lane_heading(&self, lane: &Lane) -> String {
        let full_name = match (lane.sole_member(), lane.role) {
            (Some(monitor), _) => self.labels.full_name(monitor),
            (_, LaneRole::Voter) => self.labels.count_text(phrase::SequenceVoters, lane.members.len()),
            (_, LaneRole::Down) => self.labels.count_text(phrase::SequenceDown, lane.members.len()),
            _ => self.labels.count_text(phrase::SequenceOthers, lane.members.len()),
        };
        let distance_to_edge = lane.x.min(self.width - lane.x);
        let max_width = (self.lanes.spacing - 4.0).min(2.0 * distance_to_edge);
        let fits = |text: &str| self.measure_text(text, true) <= max_width;
        if fits(&full_name) {
            return full_name;
        }

        // Fall back to the name without `mon.`, or to the member count for a shared lifeline.
        match lane.sole_member() {
            Some(monitor) => truncate_start(self.labels.short_name(monitor), fits),
            None => truncate_start(&lane.members.len().to_string(), fits),
        }
    }

    fn lane_rank(&self, lane: &Lane) -> Line {
        let Some(monitor) = lane.sole_member() else { return Line::plain("…") };
        match self.labels.sequence.participants[monitor.index()].rank {
            Some(rank) => Line::plain(rank.to_string()),
            None => self.labels.lang.plain(phrase::PageNone),
        }
    }

    /// Draws the rows, and returns their background: the epoch bands and the lifelines.
    fn draw_rows(&mut self) -> (Vec<Shape>, Vec<Shape>) {
        let mut epoch_bands = Vec::new();
        let mut states_by_y = Vec::new();
        let mut row_index = 0;
        let mut last_named_phase = None;
        for epoch_rows in self.labels.sequence.rows.chunk_by(|a, b| a.epoch == b.epoch) {
            let top = self.y;
            // A phase name shares the left margin with the epoch label, and must go below it.
            let starts_with_phase_name = self.is_wide && epoch_rows[0].phase.is_some();
            self.y += if starts_with_phase_name { 20.0 } else { 4.0 };

            for row in epoch_rows {
                let y = self.draw_row(row_index, row);
                states_by_y.push((y, row.states.as_slice()));
                row_index += 1;

                let has_room_for_name = self.is_wide && y > top + (EPOCH_LABEL_BOTTOM + LINE_HEIGHT / 2.0);
                if let Some(phase) = row.phase
                    && has_room_for_name
                    && last_named_phase != Some(phase)
                {
                    self.draw_text(vec![self.labels.lang.plain(phase.label())], 12.0, y - 8.0, TEXT_STYLE.weight(600));
                    last_named_phase = Some(phase);
                }
            }

            self.y = (self.y + 4.0).max(top + MIN_EPOCH_BAND_HEIGHT);
            epoch_bands.extend(self.epoch_band_shapes(epoch_rows[0].epoch, top));
        }
        (epoch_bands, self.lifeline_shapes(&states_by_y))
    }

    /// Returns the lifelines of the rows drawn so far. `states_by_y` has the monitors' states from each row downward.
    fn lifeline_shapes(&self, states_by_y: &[(f32, &[State])]) -> Vec<Shape> {
        let participants = &self.labels.sequence.participants;
        let initial_states: Vec<_> = participants.iter().map(|participant| participant.state).collect();

        let mut lifelines = Vec::new();
        for lane in &self.lanes.all {
            let mut top = HEADER_HEIGHT;
            let mut state = lane.common_state(&initial_states);
            for &(y, states) in states_by_y {
                let next_state = lane.common_state(states);
                if next_state != state {
                    lifelines.extend(lifeline_segment(state, lane.x, top, y));
                    top = y;
                    state = next_state;
                }
            }
            lifelines.extend(lifeline_segment(state, lane.x, top, self.y));
        }
        lifelines
    }

    /// Returns the background and epoch label for the rows drawn since `top`. An odd epoch gets the color of an
    /// election in progress.
    fn epoch_band_shapes(&self, epoch: u32, top: f32) -> Vec<Shape> {
        let (color, text_color) = if epoch % 2 == 1 { ("electing", "electing-ink") } else { ("leader", "leader-ink") };
        let rounded_rect = |radius, pen, bounds| Shape::new(Form::Boxes(radius), pen, vec![bounds]);
        let mut shapes = vec![
            rounded_rect(0.0, Pen::fill(color).opacity(0.06), [0.0, top, self.width, self.y - top]),
            Shape::line(Pen::line(color, 1.0).opacity(0.3), (0.0, top), (self.width, top)),
        ];

        let style = TextStyle::new(text_color, FONT_SIZE).weight(600).anchor(Anchor::Middle);
        let epoch_label = self.labels.lang.text(phrase::SequenceEpoch);
        if self.is_wide {
            let text = format!("{epoch_label} {epoch}");
            let width = self.measure_text(&text, true) + 16.0;
            shapes.push(rounded_rect(11.0, Pen::fill(color).opacity(0.14), [10.0, top + 6.0, width, 22.0]));
            shapes.push(Shape::text(Line::plain(text), (10.0 + width / 2.0, top + 21.0), style));
        } else {
            shapes.push(rounded_rect(8.0, Pen::fill(color).opacity(0.14), [4.0, top + 5.0, 44.0, 37.0]));
            shapes.push(Shape::text(Line::plain(epoch_label), (26.0, top + 20.0), style));
            shapes.push(Shape::text(
                Line::plain(epoch.to_string()),
                (26.0, top + 36.0),
                TextStyle { size: 14.0, ..style },
            ));
        }
        shapes
    }

    /// Draws a row below the previous one, and returns the y coordinate at which its state changes apply.
    fn draw_row(&mut self, row_index: usize, row: &Row) -> f32 {
        let top = self.y;
        let is_expanded = match (&row.content, &self.options.expanded_rows) {
            (RowContent::Group(..), Some(expanded_rows)) => Some(expanded_rows.contains(&row.event.get())),
            _ => None,
        };

        let y = match &row.content {
            RowContent::Action(Action::Kill(mons)) if mons.len() == 1 && !self.lanes.is_shared(mons[0]) => {
                self.draw_kill(mons[0])
            }
            RowContent::Action(action) => {
                self.draw_banner(&self.labels.action_text(action), action.monitors().collect())
            }
            RowContent::Exit(monitor) => self.draw_banner(&self.labels.exit_label(*monitor), MonSet::one(*monitor)),
            RowContent::Gap { span, end } => self.draw_gap(&self.labels.gap_label(*span, end)),
            RowContent::Message(message_index) => self.draw_message(*message_index),
            RowContent::Group(family, message_indices) => self.draw_group(*family, message_indices, is_expanded),
            RowContent::Quorum(members) => self.draw_quorum(*members),
        };
        if !row.is_gap() {
            self.draw_time(row.at, y);
        }

        let height = self.end_row(top);
        let target = row.seek_target();
        let description = self.labels.describe_row(row);
        self.areas.push(SequenceArea { row: row_index, is_expanded, top, height, target, description });

        if is_expanded == Some(true)
            && let RowContent::Group(_, message_indices) = &row.content
        {
            self.draw_expanded_messages(row_index, message_indices);
        }
        y
    }

    /// Ends the row that starts at `top`, padding it on touch screens, and returns its height.
    fn end_row(&mut self, top: f32) -> f32 {
        if self.options.is_touch {
            self.y = self.y.max(top + TOUCH_ROW_HEIGHT);
        }
        self.y - top
    }

    fn draw_time(&mut self, at: Time, y: f32) {
        if self.is_wide {
            let time = Line::plain(self.labels.format_time(at));
            self.draw_text(vec![time], self.width - 10.0, y - 8.0, TEXT_STYLE.anchor(Anchor::End));
        }
    }

    fn draw_expanded_messages(&mut self, row_index: usize, message_indices: &[usize]) {
        for &index in message_indices.iter().take(MAX_EXPANDED_MESSAGES) {
            let message = &self.labels.sequence.messages[index];
            let top = self.y;
            let y = self.draw_message(index);
            self.draw_time(message.at, y);

            let height = self.end_row(top);
            let target = SequenceTarget { at: message.at, event: message.event.get(), is_gap: false };
            let description = self.labels.describe_message(message);
            self.areas.push(SequenceArea { row: row_index, is_expanded: None, top, height, target, description });
        }

        if message_indices.len() > MAX_EXPANDED_MESSAGES {
            let omitted_count = message_indices.len() - MAX_EXPANDED_MESSAGES;
            self.draw_gap(&Line::plain(self.labels.count_text(phrase::SequenceMoreRows, omitted_count)));
        }
    }

    fn draw_message(&mut self, message_index: usize) -> f32 {
        let message = &self.labels.sequence.messages[message_index];
        // Leave room for a crown or a vote count.
        let is_tall = message.kind == Kind::Victory || (message.kind == Kind::Ack && message.is_emphasized);
        let (height, space_below_arrow) = if is_tall { (40.0, 13.0) } else { (32.0, 9.0) };
        self.y += height;
        let y = self.y - space_below_arrow;
        self.arrows.draw(message_index, y);
        y
    }

    fn draw_kill(&mut self, monitor: MonId) -> f32 {
        let (x, y) = (self.lanes.x_of(monitor), self.y + 17.0);
        self.shapes.push(Shape::circle(Pen::fill("bg").outlined("fault", 1.0), (x, y), 9.0));
        self.shapes.push(Shape::path(Pen::line("fault", 2.0).round(), glyph::KILLED, [x, y, 0.0, 1.0]));

        let text = self.labels.lang.plain(phrase::SequenceKilled);
        let fits_on_right = x + 13.0 + self.measure_text(&text.text(), true) <= self.right;
        let (x, anchor) = if fits_on_right { (x + 13.0, Anchor::Start) } else { (x - 13.0, Anchor::End) };
        self.draw_text(vec![text], x, y - 8.0, TextStyle::new("fault-ink", FONT_SIZE).weight(600).anchor(anchor));
        self.y += 34.0;
        y
    }

    /// Draws text in a rounded box across the lifelines of `monitors` (all lifelines if empty). Returns the y
    /// coordinate of its center.
    fn draw_pill(&mut self, text: &str, monitors: MonSet, pens: &[Pen], text_color: &'static str) -> f32 {
        let x_range = if monitors.is_empty() {
            self.lanes.x_range(self.lanes.all.iter().map(|lane| lane.members[0]))
        } else {
            self.lanes.x_range(monitors.iter())
        };
        let (left, width) = self.fit_box(x_range, self.measure_text(text, true) + PILL_PADDING);
        let mut bold_text = Line::default();
        bold_text.push(Role::Strong, text);
        let lines = self.wrap_text(&bold_text, width - 16.0);
        let top = self.y + 5.0;
        let height = 10.0 + LINE_HEIGHT * lines.len() as f32;

        for pen in pens {
            self.shapes.push(Shape::new(Form::Boxes(13.0), *pen, vec![[left, top, width, height]]));
        }
        let style = TextStyle::new(text_color, FONT_SIZE).weight(600).anchor(Anchor::Middle);
        self.draw_text(lines, left + width / 2.0, top + 5.0, style);

        self.y += height + 10.0;
        top + height / 2.0
    }

    fn draw_banner(&mut self, text: &str, monitors: MonSet) -> f32 {
        self.draw_pill(text, monitors, &[Pen::fill("bg").outlined("ink-3", 1.0)], "ink")
    }

    fn draw_quorum(&mut self, members: MonSet) -> f32 {
        let full_text = self.labels.quorum_label(members);
        let full_text_fits = self.measure_text(&full_text, true) + PILL_PADDING <= self.right - self.left;
        let text =
            if full_text_fits { full_text } else { self.labels.count_text(phrase::SequenceQuorumOf, members.len()) };
        self.draw_pill(&text, members, &[Pen::fill("bg"), Pen::fill("leader").opacity(0.2)], "leader-ink")
    }

    /// Draws an idle period as a band with jagged edges that interrupts the lifelines.
    fn draw_gap(&mut self, text: &Line) -> f32 {
        let width = self.right - self.left;
        let lines = self.wrap_text(text, width - 12.0);
        let top = self.y + 7.0;
        let height = 12.0 + LINE_HEIGHT * lines.len() as f32;

        let tooth_count = (width / 12.0) as usize;
        let half_tooth_width = svg::number(width / tooth_count as f32 / 2.0);
        let teeth = format!("l{half_tooth_width} -3 {half_tooth_width} 3").repeat(tooth_count);
        let zigzag = Form::Path(format!("M0 0{teeth}").into());
        let edge_transforms = vec![[self.left, top, 0.0, 1.0], [self.left, top + height, 0.0, 1.0]];

        self.shapes.push(Shape::filled_box("bg", [self.left, top - 1.5, width, height]));
        self.shapes.push(Shape::new(zigzag, Pen::line("edge", 0.75), edge_transforms));
        self.draw_text(lines, self.left + width / 2.0, top + 4.5, TEXT_STYLE.anchor(Anchor::Middle));

        self.y += height + 12.0;
        top + height / 2.0
    }

    fn draw_group(&mut self, family: MessageFamily, message_indices: &[usize], is_expanded: Option<bool>) -> f32 {
        let group_messages = || message_indices.iter().map(|index| &self.labels.sequence.messages[*index]);
        let involved_mons =
            group_messages().flat_map(|message| &message.transfers).flat_map(|transfer| [transfer.from, transfer.to]);
        let text = self.labels.group_label(family, message_indices);
        // The padding holds the icon and, if the row can be expanded, the chevron.
        let padding = if is_expanded.is_some() { 52.0 } else { 36.0 };
        let min_width = self.measure_text(&text, false) + padding + 1.0;
        let (left, width) = self.fit_box(self.lanes.x_range(involved_mons), min_width);
        let lines = self.wrap_text(&Line::plain(text), width - padding);
        let top = self.y + 6.0;
        let height = 10.0 + LINE_HEIGHT * lines.len() as f32;
        let y = top + height / 2.0;

        let icon = glyph::of(group_messages().next().map_or(Kind::Probe, |message| message.kind));
        let pen = Pen::fill("bg").outlined("edge", 1.0);
        self.shapes.push(Shape::new(Form::Boxes(4.0), pen, vec![[left, top, width, height]]));
        self.shapes.push(Shape::path(icon.pen(), icon.path, [left + 14.0, y, 0.0, 0.75]));
        self.draw_text(lines, left + 27.0, top + 5.0, TEXT_STYLE);
        if let Some(is_expanded) = is_expanded {
            let chevron_transform = [left + width - 14.0, y, if is_expanded { 180.0 } else { 0.0 }, 1.0];
            self.shapes.push(Shape::path(Pen::line("ink-2", 1.75).round(), CHEVRON_PATH, chevron_transform));
        }

        self.y += height + 12.0;
        y
    }

    fn draw_legend(&mut self) {
        let Labels { sequence, lang } = self.labels;
        let mut entries = vec![
            (None, phrase::SequenceSent),
            (Some(DeliveryOutcome::Received), phrase::SequenceReceived),
            (Some(DeliveryOutcome::Unanswered), phrase::SequenceNoAck),
            (Some(DeliveryOutcome::Lost), phrase::SequenceLost),
        ];
        let mut transfers = sequence.messages.iter().flat_map(|message| &message.transfers);
        if transfers.any(|transfer| transfer.outcome == DeliveryOutcome::Undelivered) {
            entries.push((Some(DeliveryOutcome::Undelivered), phrase::SequenceHeld));
        }

        let mut x = LEGEND_MARGIN;
        self.y += 10.0;
        for (outcome, phrase) in entries {
            let width = 16.0 + self.measure_text(lang.text(phrase), false);
            if x + width > self.width - 8.0 {
                x = LEGEND_MARGIN;
                self.y = self.y + LINE_HEIGHT + 2.0;
            }
            self.shapes.push(legend_symbol(outcome, x, self.y + 8.0));
            self.draw_text(vec![lang.plain(phrase)], x + 16.0, self.y, TEXT_STYLE);
            x += width + 16.0;
        }
        self.y += LINE_HEIGHT + 4.0;
    }

    /// Writes the note on the order of the rows, and the footnotes.
    fn draw_notes(&mut self) {
        let order_note = self.labels.lang.owned(phrase::SequenceOrder);
        for note in [order_note].into_iter().chain(self.labels.footnotes()) {
            let lines = self.wrap_text(&Line::plain(note), self.width - 2.0 * LEGEND_MARGIN);
            let height = LINE_HEIGHT * lines.len() as f32;
            self.draw_text(lines, LEGEND_MARGIN, self.y, TEXT_STYLE);
            self.y += height + 2.0;
        }
        self.y += 8.0;
    }
}

/// Returns the legend's symbol for an outcome, or for the sender if there is no outcome.
fn legend_symbol(outcome: Option<DeliveryOutcome>, left: f32, y: f32) -> Shape {
    match outcome {
        // An arrowhead is positioned by its tip, and the other symbols by their centers.
        Some(outcome) if outcome.has_arrived() => outcome_mark(outcome, "electing", (left + 9.0, y), 1.0),
        Some(outcome) => outcome_mark(outcome, "electing", (left + 5.0, y), 1.0),
        None => Shape::circle(Pen::fill("electing"), (left + 5.0, y), 4.0),
    }
}

/// Returns one segment of a lifeline. Each state has its own line style, so that color is not the only cue.
fn lifeline_segment(state: Option<State>, x: f32, top: f32, bottom: f32) -> Option<Shape> {
    if bottom <= top {
        return None;
    }

    let color = state.map_or("ink-3", |state| Tone::of(state).name());
    let pen = match state {
        Some(State::Electing) => {
            let pen = Pen::fill("bg").outlined(color, 1.0);
            return Some(Shape::new(Form::Boxes(0.0), pen, vec![[x - 4.0, top, 8.0, bottom - top]]));
        }
        Some(State::Leader) => Pen::line(color, 9.0),
        Some(State::Peon) => Pen::line(color, 4.0),
        Some(State::Probing) => Pen::line(color, 3.0).dotted(6.0),
        Some(State::Synchronizing) => Pen::line(color, 4.0).dashed(7.0, 3.0),
        Some(State::Down) => Pen::line(color, 1.0).dashed(2.0, 4.0),
        None => Pen::line(color, 2.0),
    };
    Some(Shape::line(pen, (x, top), (x, bottom)))
}
