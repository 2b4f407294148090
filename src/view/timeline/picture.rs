//! The timeline's geometry, grouped by layer so that the painter sets up each pen only once.

use monscope_core::mon::{Kind, MonId, State};
use monscope_core::text::Line;

use super::TimelineView;
use crate::draw::glyph::CROWN;
use crate::draw::svg::tenths;
use crate::draw::text_width::{text_width, truncate_start};
use crate::draw::{Anchor, Form, Pen, Point, Shape, TextStyle};
use crate::phrase;

/// A group of shapes that share a pen. The variants are in drawing order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Layer {
    Outage,
    Down,
    Unknown,
    Peon,
    Leader,
    Sync,
    Electing,
    ElectingThin,
    Probing,
    /// Periodic messages: leases, lease acks and pings.
    Quiet,
    Paxos,
    Probe,
    ProbeReply,
    /// Store synchronization messages.
    Copy,
    Ack,
    Propose,
    Nak,
    Victory,
    Cross,
    ManyElection,
    ManyProbes,
    ManyPaxos,
    Bracket,
    Wait,
    /// The remaining time of a timeout that has not fired yet.
    RemainingWait,
    Axis,
    Enlarged,
    Action,
    Tick,
    /// The marks for stopped monitors and invariant violations.
    Broken,
}

/// The pen of each [`Layer`]. Pens with a fill draw boxes, and the others draw lines. Message kinds differ in dash
/// pattern and width as well as in color.
const LAYER_PENS: [Pen; 30] = [
    Pen::fill("outage"),
    Pen::line("down", 1.25).dashed(3.0, 5.0),
    Pen::line("edge", 2.0).dotted(5.0),
    Pen::fill("peon"),
    Pen::fill("leader"),
    Pen::fill("sync").opacity(0.5),
    Pen::fill("panel").outlined("electing", 1.25),
    Pen::fill("electing"),
    Pen::line("probing", 3.5).dotted(6.0),
    Pen::line("paxos", 1.0).opacity(0.3),
    Pen::line("paxos", 1.0).opacity(0.7),
    Pen::line("probing", 1.0).dashed(1.5, 3.0).opacity(0.75),
    Pen::line("probing", 1.0).opacity(0.75),
    Pen::line("sync", 1.25).dashed(8.0, 2.0),
    Pen::line("peon", 1.25).dashed(5.0, 2.5),
    Pen::line("electing", 1.25),
    Pen::line("fault", 1.25),
    Pen::line("leader", 2.25),
    Pen::line("fault", 1.5),
    Pen::fill("electing").opacity(0.85),
    Pen::fill("probing").opacity(0.85),
    Pen::fill("paxos").opacity(0.85),
    Pen::line("fault", 1.5),
    Pen::line("ink", 1.25),
    Pen::line("ink", 1.25).dashed(3.0, 3.0),
    Pen::line("edge", 1.0),
    Pen::line("edge", 3.0),
    Pen::line("ink", 1.0).dashed(2.0, 2.0),
    Pen::line("ink", 2.0),
    Pen::line("fault", 2.0),
];

/// The opacity of faded arrows while others are highlighted.
const FADED_OPACITY: f32 = 0.16;

impl Layer {
    pub(crate) const fn of_state(state: Option<State>) -> Self {
        match state {
            None => Self::Unknown,
            Some(State::Down) => Self::Down,
            Some(State::Probing) => Self::Probing,
            Some(State::Synchronizing) => Self::Sync,
            Some(State::Electing) => Self::Electing,
            Some(State::Leader) => Self::Leader,
            Some(State::Peon) => Self::Peon,
        }
    }

    /// Returns the length of a dash and its gap, or `None` if the layer is solid.
    pub(super) fn dash_period(self) -> Option<f32> {
        let (dash, gap) = LAYER_PENS[self as usize].dash;
        (gap > 0.0).then_some(dash + gap)
    }

    pub(crate) const fn of_kind(kind: Kind) -> Self {
        match kind {
            Kind::Probe => Self::Probe,
            Kind::ProbeReply => Self::ProbeReply,
            Kind::Propose => Self::Propose,
            Kind::Ack => Self::Ack,
            Kind::Victory => Self::Victory,
            Kind::Nak => Self::Nak,
            Kind::Sync => Self::Copy,
            Kind::Lease | Kind::LeaseAck | Kind::Ping => Self::Quiet,
            Kind::Collect
            | Kind::Last
            | Kind::Begin
            | Kind::Accept
            | Kind::Commit
            | Kind::Join
            | Kind::Forward
            | Kind::Route => Self::Paxos,
        }
    }

    /// Returns the layer for the bars that replace dense arrows of this kind.
    pub(crate) const fn for_dense_arrows(kind: Kind) -> Self {
        match Self::of_kind(kind) {
            Self::Quiet | Self::Paxos => Self::ManyPaxos,
            Self::Probe | Self::ProbeReply | Self::Copy => Self::ManyProbes,
            _ => Self::ManyElection,
        }
    }
}

/// A text style. Styles that share a font are adjacent, because switching fonts costs more than drawing text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabelStyle {
    EpochLeader,
    EpochPeon,
    EpochElecting,
    Alarm,
    Outage,
    Wait,
    Note,
    Tick,
    Fold,
}

impl LabelStyle {
    /// Returns the font and color of this style.
    pub const fn of(self) -> TextStyle {
        match self {
            Self::EpochLeader => TextStyle::new("on-leader", 11.0).weight(600),
            Self::EpochPeon | Self::EpochElecting => TextStyle::new("panel", 11.0).weight(600),
            Self::Alarm => TextStyle::new("fault-ink", 11.0).weight(600),
            Self::Outage => TextStyle::new("fault-ink", 12.0).weight(600),
            Self::Wait => TextStyle::new("ink", 12.0),
            Self::Note | Self::Fold => TextStyle::new("ink-2", 11.0),
            Self::Tick => TextStyle::new("ink-3", 11.0),
        }
    }

    /// Returns the width of the background outline around the letters.
    const fn halo_width(self) -> f32 {
        match self {
            Self::Alarm | Self::Note => 4.0,
            _ => 0.0,
        }
    }
}

/// A label on the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub at: Point,
    pub anchor: Anchor,
    pub style: LabelStyle,
    pub text: String,
}

impl Text {
    fn into_shape(self) -> Shape {
        let font = self.style.of().anchor(self.anchor);
        let mut shape = Shape::text(Line::plain(self.text), self.at, font);
        if self.style.halo_width() > 0.0 {
            shape.pen = shape.pen.outlined("panel", self.style.halo_width()).round();
        }
        shape
    }
}

/// The geometry and text of a timeline, in CSS pixels from its top left corner.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// The boxes or lines of each layer.
    pub strokes: [Vec<[f32; 4]>; LAYER_PENS.len()],
    /// The bottom center of each crown icon, which marks an election victory.
    pub crowns: Vec<Point>,
    pub texts: Vec<Text>,
}

impl Picture {
    pub(super) fn add_stroke(&mut self, layer: Layer, coordinates: [f32; 4]) {
        self.strokes[layer as usize].push(coordinates);
    }

    pub(super) fn add_text(&mut self, position: Point, anchor: Anchor, style: LabelStyle, text: String) {
        self.texts.push(Text { at: position, anchor, style, text });
    }

    pub(super) fn add_cross(&mut self, layer: Layer, (x, y): Point, radius: f32) {
        self.add_stroke(layer, [x - radius, y - radius, x + radius, y + radius]);
        self.add_stroke(layer, [x + radius, y - radius, x - radius, y + radius]);
    }

    /// Converts the picture to a display list. With `fade_messages`, arrows are drawn faintly.
    pub fn shapes(mut self, fade_messages: bool) -> Vec<Shape> {
        let message_layers = Layer::Quiet as usize..=Layer::Cross as usize;
        let mut shapes = Vec::new();
        for (index, (instances, mut pen)) in self.strokes.into_iter().zip(LAYER_PENS).enumerate() {
            if fade_messages && message_layers.contains(&index) {
                pen.opacity *= FADED_OPACITY;
            }
            let form = if pen.fill.is_empty() { Form::Lines } else { Form::Boxes(0.0) };
            shapes.push(Shape::new(form, pen, instances));
        }

        let crowns = self.crowns.iter().map(|(x, y)| [*x, *y, 0.0, 0.5]).collect();
        shapes.push(Shape::new(Form::Path(CROWN.into()), Pen::fill("leader"), crowns));
        shapes.retain(|shape| !shape.at.is_empty());

        self.texts.sort_by_cached_key(|text| text.style as u64);
        shapes.extend(self.texts.into_iter().map(Text::into_shape));
        shapes
    }
}

/// The width of the column of monitor names, in pixels.
pub const GUTTER: f32 = 80.0;

/// The minimum distance between lanes at which monitor names are drawn, in pixels.
const MIN_NAMED_LANE_HEIGHT: f32 = 11.0;

impl TimelineView<'_> {
    /// Returns the display list for the range `from..to`, in pixels.
    pub fn draw(&self, from: f32, to: f32, fade_messages: bool) -> Vec<Shape> {
        let mut shapes = self.picture(from, to).shapes(fade_messages);
        if !self.viewport.bare
            && let Some(annotations) = &self.facts.annotations
        {
            self.draw_annotations(annotations, &mut shapes);
        }
        shapes
    }

    /// Draws the lanes, the playhead and the monitor names for a static image. Anything that overflows the lanes is
    /// covered with the `background` color.
    pub fn shapes(&self, background: &'static str) -> Vec<Shape> {
        let (viewport, heights) = (self.viewport, self.heights);
        let mut shapes = self.draw(0.0, viewport.width, false);

        let playhead_x = self.x(self.facts.now);
        if self.facts.until > self.facts.now && !self.facts.is_recorded() {
            // Fade the part of the run after the playhead.
            let width = (viewport.width - playhead_x).max(0.0);
            let height = heights.axis().max(heights.bottom);
            let mut future_mask = Shape::filled_box("panel", [playhead_x, 0.0, width, height]);
            future_mask.pen.opacity = 0.72;
            shapes.push(future_mask);
        }

        // The playhead stays within the lanes, clear of the labels above and below them.
        let playhead_path = ["M-5 -4H5L1 2V", &tenths(heights.bottom - heights.top + 4.0), "H-1V2Z"].concat();
        shapes.push(Shape::path(Pen::fill("ink"), playhead_path, [playhead_x, heights.top, 0.0, 1.0]));
        self.add_name_column(shapes, background)
    }

    /// Adds the column of monitor names to the left of `shapes`, and masks anything that overflows the lanes.
    fn add_name_column(&self, mut shapes: Vec<Shape>, background: &'static str) -> Vec<Shape> {
        let (viewport, heights) = (self.viewport, self.heights);
        for left in [-GUTTER, viewport.width] {
            shapes.push(Shape::filled_box(background, [left, 0.0, GUTTER, viewport.height]));
        }

        if heights.pitch >= MIN_NAMED_LANE_HEIGHT {
            let font = TextStyle::new("ink-2", 12.0).anchor(Anchor::End);
            for (name, id) in self.facts.names.iter().zip(0..) {
                let mon = MonId(id);
                let exists = !self.facts.mons_created_later.contains(&mon) || !self.facts.lane(mon).is_empty();
                if exists {
                    shapes.push(Shape::text(self.lane_name(name, font), (-8.0, heights.lane(mon) + 4.0), font));
                }
            }
        }

        for shape in &mut shapes {
            shape.move_by(GUTTER, 0.0);
        }
        shapes
    }

    /// Returns a monitor's name as it fits in the name column: without `mon.` and truncated, if necessary.
    fn lane_name(&self, name: &str, font: TextStyle) -> Line {
        let fits = |text: &str| text_width(text, font.size, false, self.viewport.text_scale) <= GUTTER - 10.0;
        let full_name = phrase::Mon.with("mon", name).text(self.lang);
        Line::plain(if fits(&full_name) { full_name } else { truncate_start(name, fits) })
    }
}
