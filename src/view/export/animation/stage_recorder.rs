//! Captures a frame of one cluster view at each step of a run, and turns the frames into animated elements.

use std::collections::BTreeMap;

use monscope_core::mon::{Kind, Time};
use monscope_core::player::phases::Focus;
use monscope_core::scenario::ConceptSet;
use monscope_core::text::Line;

use super::AnimationOptions;
use super::layers::Layers;
use super::pings::is_brief_ping;
use super::playback::{Playback, StepRanges, StepSamples, consecutive_runs};
use super::runs::Snapshot;
use crate::draw::animation::{AnimatedElement, Track};
use crate::draw::text_width::fitted_text;
use crate::draw::{Form, Pen, Point, Shape, TextStyle, glyph};
use crate::export::image::{HEADLINE_STYLE, overlay_of_story, rules_notice, text_bounds};
use crate::stage::display::StagePicture;
use crate::stage::emphasis::Emphasis;
use crate::stage::in_motion::{HALO_RADIUS, MovingParts, QueueSize};
use crate::stage::layout::{Layout, Rect, Spot, StageViewport};
use crate::stage::lease_pulse::{LeasePulse, lease_pulses};
use crate::stage::message_label::MessageLabel;
use crate::stage::partition::queue_label;
use crate::stage::provenance::Provenance;
use crate::stage::reveal::{HIGHLIGHT_MS, reveal_highlights};
use crate::stage::scene::{Scene, TimerScene};

/// The minimum time that a message must be on screen to be included. Viewers would not notice a briefer one.
const MIN_FLIGHT_MS: u32 = 300;
/// The minimum screen time for a dimmed message. Dimmed messages take longer to notice, and account for much of the
/// file size.
const MIN_DIMMED_FLIGHT_MS: u32 = 900;

/// How far, in pixels, a message may deviate from its recorded path so that keyframes can be dropped.
const PATH_TOLERANCE: f32 = 1.5;

pub(super) const MARGIN: f32 = 20.0;
const RUN_LABEL_STYLE: TextStyle = TextStyle::new("ink", 16.0).weight(600);
const RUN_HEADLINE_STYLE: TextStyle = TextStyle::new("ink-2", 15.0).weight(600);

/// The text above a cluster view that accompanies its headline.
pub(super) enum Heading {
    /// The text that precedes the headline of a run that is shown alone. It is usually empty.
    Prefix(Line),
    /// The label of one run of a comparison.
    RunLabel(Line),
    /// Nothing is drawn, but the headline's area stays clear.
    LeftToPage,
}

/// The recorded positions and appearance of one message in flight.
struct RecordedMessage {
    scale: f32,
    /// The message's appearance at each step. The animation uses the middle entry for the whole flight.
    styles: Vec<(Emphasis, Option<MessageLabel>)>,
    positions: StepSamples<Point>,
}

impl RecordedMessage {
    /// Adds an element for each part of the flight that is on screen long enough to be noticed.
    fn add_elements(&self, kind: Kind, playback: Playback<'_>, elements: &mut Vec<AnimatedElement>) {
        let Some(&(emphasis, label)) = self.styles.get(self.styles.len() / 2) else { return };
        let min_ms = if emphasis == Emphasis::Dimmed { MIN_DIMMED_FLIGHT_MS } else { MIN_FLIGHT_MS };

        // Split the path at gaps in the steps, during which the message was waiting on a cut link.
        for path in consecutive_runs(&self.positions) {
            let on_screen_ms = playback.time_range_of(path);
            if on_screen_ms.end >= on_screen_ms.start + min_ms {
                let keyframes = path.iter().map(|(step, (x, y))| (playback.step_ms(*step), [*x, *y])).collect();
                let shapes = message_shapes(kind, self.scale, emphasis, label);
                elements.push(AnimatedElement::Moving(shapes, Track::new(keyframes, PATH_TOLERANCE)));
            }
        }
    }
}

/// The scene of one step, with its layout and its stationary shapes.
struct Frame {
    scene: Scene,
    /// The scene without its moving parts.
    static_scene: Scene,
    provenance: Vec<Provenance>,
    layout: Layout,
    background: Vec<Shape>,
    leader_arrows: Vec<Shape>,
    foreground: Vec<Shape>,
}

pub(super) struct StageRecorder<'a> {
    options: &'a AnimationOptions,
    heading: Heading,
    /// The x coordinate of the cluster view in the image. Shapes are recorded relative to it.
    left: f32,
    size: Point,
    /// Each arrangement of the monitors, with the step at which it begins.
    pub(super) layouts: Vec<(usize, Layout)>,
    last_frame: Option<Frame>,
    moving_parts: MovingParts,
    /// The labels that show how many messages are held at the boundary of a partition.
    queue_labels: Layers,
    background: Layers,
    leader_arrows: Layers,
    lease_pulses: Layers,
    foreground: Layers,
    /// The paths of messages, ordered by kind as the page draws them, and then by send order.
    messages: BTreeMap<(Kind, u32), RecordedMessage>,
    /// The icons of messages that are waiting on a cut link, with the steps in which they are visible. Messages with
    /// the same `HeldIconKey` share one entry.
    held_messages: BTreeMap<HeldIconKey, (Vec<Shape>, StepRanges)>,
    /// The timer arcs, keyed by their monitor's position and their color.
    timer_arcs: BTreeMap<(u32, u32, &'static str), (f32, StepSamples<f32>)>,
    /// The highlights of the details that appear during the animation, each with its step.
    highlights: Vec<(usize, Shape)>,
    /// The text that is currently shown below the cluster.
    caption: Vec<Shape>,
}

/// Identifies a held message's icon: its x and y coordinates as `f32` bits, its kind and its queue.
type HeldIconKey = (u32, u32, Kind, QueueSize);

impl<'a> StageRecorder<'a> {
    pub(crate) fn new(options: &'a AnimationOptions, heading: Heading, left: f32, size: Point) -> Self {
        Self {
            options,
            heading,
            left,
            size,
            layouts: Vec::new(),
            last_frame: None,
            moving_parts: MovingParts::default(),
            queue_labels: Layers::default(),
            background: Layers::default(),
            leader_arrows: Layers::default(),
            lease_pulses: Layers::default(),
            foreground: Layers::default(),
            messages: BTreeMap::new(),
            held_messages: BTreeMap::new(),
            timer_arcs: BTreeMap::new(),
            highlights: Vec::new(),
            caption: Vec::new(),
        }
    }

    /// Captures a frame.
    pub(crate) fn record(&mut self, step: usize, mut snapshot: Snapshot, caption: Vec<Shape>) {
        let now = snapshot.scene.now;

        // First advance the previous scene to this time, so that its messages and timers reach their end positions.
        let reduced_motion = false;
        if let Some(frame) = &self.last_frame {
            self.moving_parts.update(&frame.scene, &frame.layout, now, reduced_motion);
            self.record_motion(step);
        }

        snapshot.scene.flights.retain(|flight| !is_brief_ping(flight));
        let previously_hidden = self.last_frame.as_ref().map_or(snapshot.scene.hidden, |frame| frame.scene.hidden);
        let static_scene = without_motion(&snapshot.scene);
        let (frame, is_new_frame) = match self.last_frame.take() {
            Some(frame) if frame.static_scene == static_scene && frame.provenance == snapshot.provenance => {
                (Frame { scene: snapshot.scene, ..frame }, false)
            }
            _ => (self.draw_frame(snapshot, static_scene), true),
        };
        self.record_layout(step, &frame.layout);

        self.moving_parts.update(&frame.scene, &frame.layout, now, reduced_motion);
        self.record_lease_pulses(step, &frame, now);
        self.record_highlights(step, &frame, previously_hidden);
        self.record_stationary_shapes(step, &frame, is_new_frame, caption);
        self.record_motion(step);
        self.record_held_messages(step);
        self.last_frame = Some(frame);
    }

    /// Removes the cluster view from the animation, from this step on.
    pub(crate) fn hide(&mut self, step: usize) {
        if self.last_frame.take().is_none() {
            return;
        }
        self.background.show(step, &[]);
        self.leader_arrows.show(step, &[]);
        self.queue_labels.show(step, &[]);
        self.lease_pulses.show(step, &[]);
        self.foreground.show(step, &[]);
    }

    /// Draws a static image, without recording it.
    pub(crate) fn draw_still(&self, snapshot: Snapshot, caption: Vec<Shape>) -> Vec<Shape> {
        let static_scene = without_motion(&snapshot.scene);
        let frame = self.draw_frame(snapshot, static_scene);
        let reduced_motion = false;
        let mut moving_parts = MovingParts::default();
        moving_parts.update(&frame.scene, &frame.layout, frame.scene.now, reduced_motion);

        let mut shapes = frame.background;
        shapes.extend(frame.leader_arrows);
        shapes.extend(queue_label(&frame.scene, &frame.layout, self.options.lang));
        shapes.extend(moving_parts.shapes());
        shapes.extend(frame.foreground);
        shapes.extend(caption);
        for shape in &mut shapes {
            shape.move_by(self.left, 0.0);
        }
        shapes
    }

    fn record_layout(&mut self, step: usize, layout: &Layout) {
        let place_of = |spot: &Spot| (spot.id, spot.x, spot.y);
        let is_unchanged = |last: &Layout| last.spots.iter().map(place_of).eq(layout.spots.iter().map(place_of));
        if !self.layouts.last().is_some_and(|(_, last)| is_unchanged(last)) {
            self.layouts.push((step, layout.clone()));
        }
    }

    fn record_lease_pulses(&mut self, step: usize, frame: &Frame, now: Time) {
        // The page's preview omits the pulses, because it has a size budget.
        if self.options.uses_page_speed {
            return;
        }

        // Use the pulses that neither shrink nor fade, so that each is one stationary shape.
        let reduced_motion = true;
        let pulses = lease_pulses(&frame.scene, &frame.layout, now, reduced_motion);
        let shapes: Vec<_> = pulses.flat_map(LeasePulse::shapes).collect();
        self.lease_pulses.show(step, &shapes);
    }

    fn record_highlights(&mut self, step: usize, frame: &Frame, previously_hidden: ConceptSet) {
        // The page's preview omits these too.
        if frame.scene.hidden == previously_hidden || self.options.uses_page_speed {
            return;
        }

        let highlights = |scene| reveal_highlights(scene, previously_hidden, &frame.layout, self.options.lang);
        let is_text = |shape: &Shape| matches!(shape.form, Form::Text(..));
        // The labels come from the static scene, which has no countdowns. It has no timer arcs either.
        let labels = highlights(&frame.static_scene).into_iter().filter(is_text);
        let drawings = highlights(&frame.scene).into_iter().filter(|shape| !is_text(shape));
        self.highlights.extend(labels.chain(drawings).map(|shape| (step, shape)));
    }

    /// Records the cluster view and the caption if they have changed.
    fn record_stationary_shapes(&mut self, step: usize, frame: &Frame, is_new_frame: bool, caption: Vec<Shape>) {
        let partition_label = queue_label(&frame.scene, &frame.layout, self.options.lang);
        self.queue_labels.show(step, partition_label.as_slice());

        if !is_new_frame && caption == self.caption {
            return;
        }

        let foreground = [&frame.foreground[..], &caption].concat();
        self.caption = caption;
        self.background.show(step, &frame.background);
        self.leader_arrows.show(step, &frame.leader_arrows);
        self.foreground.show(step, &foreground);
    }

    fn draw_frame(&self, snapshot: Snapshot, static_scene: Scene) -> Frame {
        let Snapshot { scene, provenance, headline, .. } = snapshot;
        let AnimationOptions { text_scale, lang, .. } = *self.options;
        let (width, height) = self.size;
        let heading = self.draw_heading(&headline);

        // Reserve whole rows, so that the ring does not move when the headline gets longer.
        let rows = heading.iter().map(|text| Rect { right: width, ..text_bounds(text, text_scale) });
        let reserved_areas = match self.heading {
            Heading::LeftToPage => overlay_of_story(width),
            _ => rows.collect(),
        };
        let viewport = StageViewport { width, height, text_scale, reserved_areas };
        let layout = Layout::new(&viewport, &scene, lang);
        let picture = StagePicture::with_provenance(&static_scene, &provenance, &layout, lang);

        let links = picture.links.into_iter().flat_map(|link| link.shapes);
        let mut background: Vec<_> = picture.back.into_iter().chain(links).collect();
        if self.left > 0.0 {
            background.push(Shape::line(Pen::line("line", 1.0), (0.0, MARGIN), (0.0, height)));
        }

        let monitor_shapes =
            picture.monitors.into_iter().flat_map(|monitor| monitor.shapes.into_iter().chain(monitor.label_shapes));
        let notice = rules_notice(scene.annotations.rules_off, width, text_scale, lang);
        let foreground = heading.into_iter().chain(notice).chain(monitor_shapes).collect();
        Frame { background, leader_arrows: picture.follows, foreground, scene, static_scene, provenance, layout }
    }

    fn draw_heading(&self, headline: &Line) -> Vec<Shape> {
        let (width, _) = self.size;
        let draw = |line: &Line, baseline, style| {
            fitted_text(line, (MARGIN, baseline), width - 2.0 * MARGIN, style, self.options.text_scale)
        };

        match &self.heading {
            Heading::Prefix(prefix) => {
                let mut line = prefix.clone();
                line.append(headline);
                vec![draw(&line, 34.0, HEADLINE_STYLE)]
            }
            Heading::RunLabel(label) => {
                vec![draw(label, 34.0, RUN_LABEL_STYLE), draw(headline, 55.0, RUN_HEADLINE_STYLE)]
            }
            Heading::LeftToPage => Vec::new(),
        }
    }

    /// Records the positions of messages and timer arcs at this step.
    fn record_motion(&mut self, step: usize) {
        for message in self.moving_parts.marks.iter().filter(|message| !message.is_held) {
            let scale = self.moving_parts.scale;
            let flight = self.messages.entry((message.kind, message.id));
            let flight = flight.or_insert_with(|| RecordedMessage { scale, styles: Vec::new(), positions: Vec::new() });
            let keeps_label = !self.options.uses_page_speed || message.emphasis == Emphasis::Strong;
            flight.styles.push((message.emphasis, if keeps_label { message.label } else { None }));
            flight.positions.push((step, (message.x, message.y)));
        }

        for timer in &self.moving_parts.timer_arcs {
            let (x, y) = timer.center;
            let key = (x.to_bits(), y.to_bits(), timer.color);
            let (_, fractions) = self.timer_arcs.entry(key).or_insert((self.moving_parts.arc_radius, Vec::new()));
            fractions.push((step, timer.remaining_fraction));
        }
    }

    /// Records the messages that are waiting on a cut link at this step.
    fn record_held_messages(&mut self, step: usize) {
        for message in self.moving_parts.marks.iter().filter(|message| message.is_held) {
            let key = (message.x.to_bits(), message.y.to_bits(), message.kind, message.queue_size);
            let build_icon = || {
                let mut shapes = message_shapes(message.kind, self.moving_parts.scale, Emphasis::Normal, None);
                shapes.extend(message.queue_size.label((0.0, 0.0), self.moving_parts.scale));
                shapes
            };
            let (_, ranges) = self.held_messages.entry(key).or_insert_with(|| (build_icon(), Vec::new()));

            match ranges.last_mut() {
                Some(last_range) if last_range.end >= step => last_range.end = step + 1,
                _ => ranges.push(step..step + 1),
            }
        }
    }

    /// Returns the recorded elements in drawing order.
    pub(crate) fn finish(self, playback: Playback<'_>) -> Vec<AnimatedElement> {
        let stationary_element =
            |(shape, steps): (Shape, StepRanges)| AnimatedElement::Static(shape, playback.rounded_ranges(steps));

        let layers = [self.background, self.leader_arrows, self.queue_labels];
        let mut elements: Vec<AnimatedElement> =
            layers.into_iter().flat_map(Layers::into_shapes).map(stationary_element).collect();
        for (step, shape) in self.highlights {
            elements.push(AnimatedElement::Static(shape, vec![playback.range_from(step, HIGHLIGHT_MS)]));
        }
        for (shape, steps) in self.lease_pulses.into_shapes() {
            elements.push(AnimatedElement::Static(shape, playback.pulse_ranges(steps)));
        }

        for ((x, y, color), (radius, fractions)) in self.timer_arcs {
            if let Some(track) = playback.countdown_track(&fractions) {
                let circle = Shape::circle(Pen::line(color, 2.0), (f32::from_bits(x), f32::from_bits(y)), radius);
                elements.push(AnimatedElement::Countdown(circle, track));
            }
        }

        for ((x, y, ..), (shapes, ranges)) in self.held_messages {
            let position = [f32::from_bits(x), f32::from_bits(y)];
            for steps in ranges {
                elements.push(AnimatedElement::Moving(shapes.clone(), playback.fixed_track(steps, position)));
            }
        }
        for ((kind, _), message) in self.messages {
            message.add_elements(kind, playback, &mut elements);
        }

        elements.extend(self.foreground.into_shapes().into_iter().map(stationary_element));
        for element in &mut elements {
            move_right(element, self.left);
        }
        elements
    }
}

fn move_right(element: &mut AnimatedElement, distance: f32) {
    match element {
        AnimatedElement::Static(shape, _) | AnimatedElement::Countdown(shape, _) => shape.move_by(distance, 0.0),
        AnimatedElement::Moving(_, Track(keyframes)) => {
            for (_, [x, _]) in keyframes {
                *x += distance;
            }
        }
    }
}

/// Returns a copy of the scene without countdowns, lease pulses and messages in flight.
fn without_motion(scene: &Scene) -> Scene {
    let now = scene.now;
    let mut scene = Scene {
        now: Time::ZERO,
        flights: Vec::new(),
        omitted_flights: Default::default(),
        last_action: None,
        outage_cause: None,
        focus: Focus { outcome: scene.focus.outcome, ..Focus::default() },
        ..scene.clone()
    };

    scene.annotations.renewals.clear();
    for mon in &mut scene.monitors {
        mon.overlay = mon.overlay.without_countdown(now);
        mon.timer = mon.timer.map(|timer| TimerScene { at: None, ..timer });
    }
    scene
}

/// Returns the shapes of a message, centered on the origin.
fn message_shapes(kind: Kind, scale: f32, emphasis: Emphasis, label: Option<MessageLabel>) -> Vec<Shape> {
    let scale = scale * emphasis.scale();
    let mut shapes = Vec::new();
    if emphasis != Emphasis::Dimmed {
        shapes.push(Shape::circle(Pen::fill("bg"), (0.0, 0.0), HALO_RADIUS * scale));
    }
    shapes.push(Shape::path(emphasis.pen(kind), glyph::of(kind).path, [0.0, 0.0, 0.0, scale]));
    shapes.extend(label.map(|label| label.shape((0.0, 0.0))));
    shapes
}
