//! Captures a frame at each step of a run, and assembles the frames into an animation.

use std::collections::BTreeMap;

use super::AnimationOptions;
use super::layers::Layers;
use super::pings::is_brief_ping;
use super::playback::{Playback, StepRanges, StepSamples, consecutive_runs};
use crate::mon::{Kind, Time};
use crate::player::Player;
use crate::player::phases::{Focus, Phases};
use crate::view::caption::title;
use crate::view::draw::animation::{AnimatedElement, Animation, Track};
use crate::view::draw::text_width::{fitted_text, truncated, wrapped};
use crate::view::draw::{Pen, Point, Shape, TextStyle, glyph};
use crate::view::image::{HEADLINE_STYLE, Picture, rules_notice, text_bounds};
use crate::view::note;
use crate::view::real_comparison::simulated_caption_prefix;
use crate::view::stage::display::StagePicture;
use crate::view::stage::emphasis::Emphasis;
use crate::view::stage::headline::stage_verdict;
use crate::view::stage::in_motion::{HALO_RADIUS, MessageLabel, MovingParts, QueueSize};
use crate::view::stage::layout::{Layout, Rect, StageViewport};
use crate::view::stage::lease_pulse::{LeasePulse, lease_pulses};
use crate::view::stage::partition::queue_label;
use crate::view::stage::scene::{Scene, TimerScene};
use crate::view::stage::scene_of_player::gather;
use crate::view::wording::Line;

/// The minimum time that a message must be on screen to be included. Viewers would not notice a briefer one.
const MIN_FLIGHT_MS: u32 = 300;
/// The minimum screen time for a dimmed message. Dimmed messages take longer to notice, and account for much of the
/// file size.
const MIN_DIMMED_FLIGHT_MS: u32 = 900;

/// How far, in pixels, a message may deviate from its recorded path so that keyframes can be dropped.
const PATH_TOLERANCE: f32 = 1.5;

const NOTE_FONT: TextStyle = TextStyle::new("ink", 16.0);
const NOTE_LINE_HEIGHT: f32 = 23.0;
const MARGIN: f32 = 20.0;
const PROGRESS_BAR_HEIGHT: f32 = 3.0;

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
    layout: Layout,
    background: Vec<Shape>,
    leader_arrows: Vec<Shape>,
    foreground: Vec<Shape>,
}

pub(super) struct Recorder<'a> {
    options: &'a AnimationOptions,
    title: String,
    /// The text that precedes each headline.
    headline_prefix: Line,
    notes: Vec<(u64, String)>,
    monitor_centers: Vec<Point>,
    stage_size: Point,
    height: f32,
    step_times: Vec<Time>,
    last_frame: Option<Frame>,
    phases: Phases,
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
    /// The text that is currently shown below the cluster.
    caption: Line,
    /// The static image, from the first step that reaches [`AnimationOptions::static_time`].
    fallback_image: Option<Vec<Shape>>,
}

/// Identifies a held message's icon: its x and y coordinates as `f32` bits, its kind and its queue.
type HeldIconKey = (u32, u32, Kind, QueueSize);

impl<'a> Recorder<'a> {
    pub(crate) fn new(player: &Player, options: &'a AnimationOptions) -> Self {
        let scenario = player.scenario();
        let timed_notes =
            scenario.notes.iter().enumerate().map(|(index, note)| (note.at, scenario.note_in(index, options.lang)));
        let shown_notes = timed_notes.clone().filter(|(at, _)| *at <= options.to).map(|(_, text)| text);
        let notes_height = if options.notes { notes_height(shown_notes, options) } else { 0.0 };
        let stage_height = match options.height {
            Some(total_height) => (total_height - notes_height - PROGRESS_BAR_HEIGHT).max(240.0),
            None => (options.width * 0.6).clamp(240.0, 480.0),
        };

        Self {
            options,
            title: title(player.scenario(), options.lang).to_owned(),
            headline_prefix: simulated_caption_prefix(scenario, options.lang).map(Line::plain).unwrap_or_default(),
            notes: timed_notes.map(|(at, text)| (at.as_micros() / 1_000, text.to_owned())).collect(),
            monitor_centers: Vec::new(),
            stage_size: (options.width, stage_height),
            height: stage_height + notes_height + PROGRESS_BAR_HEIGHT,
            step_times: Vec::new(),
            last_frame: None,
            phases: Phases::new(player),
            moving_parts: MovingParts::default(),
            queue_labels: Layers::default(),
            background: Layers::default(),
            leader_arrows: Layers::default(),
            lease_pulses: Layers::default(),
            foreground: Layers::default(),
            messages: BTreeMap::new(),
            held_messages: BTreeMap::new(),
            timer_arcs: BTreeMap::new(),
            caption: Line::default(),
            fallback_image: None,
        }
    }

    /// Captures a frame at the player's current time.
    pub(crate) fn record(&mut self, player: &Player) {
        let step = self.step_times.len();
        let now = player.now();
        self.step_times.push(now);

        // First advance the previous scene to this time, so that its messages and timers reach their end positions.
        let reduced_motion = false;
        if let Some(frame) = &self.last_frame {
            self.moving_parts.update(&frame.scene, &frame.layout, now, reduced_motion);
            self.record_motion(step);
        }

        let mut scene = self.scene(player);
        if self.fallback_image.is_none() && now >= self.options.static_time {
            self.fallback_image = Some(self.draw_still(player, scene.clone()));
        }

        scene.flights.retain(|flight| !is_brief_ping(flight));
        let static_scene = without_motion(&scene);
        let (frame, is_new_frame) = match self.last_frame.take() {
            Some(frame) if frame.static_scene == static_scene => (Frame { scene, ..frame }, false),
            _ => (self.draw_frame(scene, static_scene), true),
        };
        if step == 0 {
            self.monitor_centers = frame.layout.spots.iter().map(|spot| (spot.x, spot.y)).collect();
        }

        self.moving_parts.update(&frame.scene, &frame.layout, now, reduced_motion);
        self.record_lease_pulses(step, &frame, now);
        self.record_stationary_shapes(step, &frame, is_new_frame, player);
        self.record_motion(step);
        self.record_held_messages(step);
        self.last_frame = Some(frame);
    }

    /// Returns a static image of the player's current time, without recording it.
    pub(crate) fn picture(&mut self, player: &Player) -> Picture {
        let scene = self.scene(player);
        Picture::new((self.options.width, self.height), self.title.clone(), self.draw_still(player, scene))
    }

    fn scene(&mut self, player: &Player) -> Scene {
        self.phases.update(player);
        self.phases.episodes.complete(player, 0);
        Scene { focus: self.phases.focus(player), ..gather(player) }
    }

    fn draw_still(&self, player: &Player, scene: Scene) -> Vec<Shape> {
        let static_scene = without_motion(&scene);
        let frame = self.draw_frame(scene, static_scene);
        let reduced_motion = false;
        let mut moving_parts = MovingParts::default();
        moving_parts.update(&frame.scene, &frame.layout, player.now(), reduced_motion);

        let mut shapes = frame.background;
        shapes.extend(frame.leader_arrows);
        shapes.extend(queue_label(&frame.scene, &frame.layout, self.options.lang));
        shapes.extend(moving_parts.shapes());
        shapes.extend(frame.foreground);
        shapes.extend(self.caption_shapes(&self.caption(player)));
        shapes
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

    /// Records the cluster view and the caption if they have changed.
    fn record_stationary_shapes(&mut self, step: usize, frame: &Frame, is_new_frame: bool, player: &Player) {
        let partition_label = queue_label(&frame.scene, &frame.layout, self.options.lang);
        self.queue_labels.show(step, partition_label.as_slice());

        let caption = self.caption(player);
        if !is_new_frame && caption == self.caption {
            return;
        }

        let foreground = [&frame.foreground[..], &self.caption_shapes(&caption)].concat();
        self.caption = caption;
        self.background.show(step, &frame.background);
        self.leader_arrows.show(step, &frame.leader_arrows);
        self.foreground.show(step, &foreground);
    }

    fn draw_frame(&self, scene: Scene, static_scene: Scene) -> Frame {
        let AnimationOptions { text_scale, lang, .. } = *self.options;
        let (width, height) = self.stage_size;
        let mut headline = self.headline_prefix.clone();
        headline.append(&stage_verdict(&scene, scene.now, lang).headline);
        let headline = fitted_text(&headline, (MARGIN, 34.0), width - 2.0 * MARGIN, HEADLINE_STYLE, text_scale);

        // Reserve the whole row, so that the ring does not move when the headline gets longer.
        let headline_row = Rect { right: width, ..text_bounds(&headline, text_scale) };
        let viewport = StageViewport { width, height, text_scale, reserved_areas: vec![headline_row] };
        let layout = Layout::new(&viewport, &scene, lang);
        let picture = StagePicture::new(&static_scene, &layout, lang);

        let links = picture.links.into_iter().flat_map(|link| link.shapes);
        let background = picture.back.into_iter().chain(links).collect();
        let monitor_shapes =
            picture.monitors.into_iter().flat_map(|monitor| monitor.shapes.into_iter().chain(monitor.label_shapes));
        let notice = rules_notice(scene.annotations.rules_off, width, text_scale, lang);
        let foreground = std::iter::once(headline).chain(notice).chain(monitor_shapes).collect();
        Frame { background, leader_arrows: picture.follows, foreground, scene, static_scene, layout }
    }

    /// Returns the author's note, or else the caption of the episode.
    fn caption(&self, player: &Player) -> Line {
        if !self.options.notes {
            return Line::default();
        }
        match player.note_in(self.options.lang) {
            Some(note) => note::line(note),
            None => self.phases.caption(player, self.options.lang),
        }
    }

    fn caption_shapes(&self, caption: &Line) -> Vec<Shape> {
        if caption.is_empty() {
            return Vec::new();
        }
        let (width, stage_height) = self.stage_size;
        let mut lines = wrap_caption(caption, self.options);

        // The height fits every note, but generated captions are not known in advance.
        let max_line_count = ((self.height - stage_height) / NOTE_LINE_HEIGHT) as usize;
        if lines.len() > max_line_count {
            let mut last_line = Line::default();
            for line in lines.split_off(max_line_count - 1) {
                last_line.append(&line);
            }
            lines.push(truncated(&last_line, width - 2.0 * MARGIN, NOTE_FONT, self.options.text_scale));
        }

        let lines = lines.into_iter().zip(1_u16..);
        let baseline_y = |row: u16| stage_height + f32::from(row) * NOTE_LINE_HEIGHT;
        lines.map(|(line, row)| Shape::text(line, (MARGIN, baseline_y(row)), NOTE_FONT)).collect()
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

    /// The phases as of the last recorded step.
    pub(crate) const fn phases(&self) -> &Phases {
        &self.phases
    }

    /// Builds the animation. `step_times_ms` gives the playback time at which each step starts.
    pub(crate) fn finish(self, step_times_ms: &[u32]) -> Animation {
        let playback = Playback::new(&self.step_times, step_times_ms);
        let stationary_element =
            |(shape, steps): (Shape, StepRanges)| AnimatedElement::Static(shape, playback.rounded_ranges(steps));

        let layers = [self.background, self.leader_arrows, self.queue_labels];
        let mut elements: Vec<AnimatedElement> =
            layers.into_iter().flat_map(Layers::into_shapes).map(stationary_element).collect();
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
        let size = (self.options.width, self.height);
        if !self.options.uses_page_speed {
            elements.push(progress_bar(size, playback.duration_ms));
        }
        elements.retain(|element| !matches!(element, AnimatedElement::Static(_, ranges) if ranges.is_empty()));

        Animation {
            size,
            title: self.title,
            length: playback.duration_ms,
            static_shapes: self.fallback_image.unwrap_or_default(),
            notes: self.notes,
            monitor_centers: self.monitor_centers,
            clock: playback.clock_track(),
            elements,
        }
    }
}

/// Returns the height of the area below the cluster view that fits each of the notes.
fn notes_height<'a>(notes: impl Iterator<Item = &'a str>, options: &AnimationOptions) -> f32 {
    let line_counts = notes.map(|text| wrap_caption(&note::line(text), options).len());
    // A generated caption rarely needs a second line, which then fits in the margin.
    let max_line_count = line_counts.fold(1, usize::max);
    max_line_count as f32 * NOTE_LINE_HEIGHT + 1.5 * MARGIN
}

/// Returns a bar that slides in from the left, along the bottom edge of an animation of this size.
fn progress_bar((width, height): Point, duration_ms: u32) -> AnimatedElement {
    let bar = Shape::filled_box("ink-3", [0.0, 0.0, width, PROGRESS_BAR_HEIGHT]);
    let top = height - PROGRESS_BAR_HEIGHT;
    AnimatedElement::Moving(vec![bar], Track(vec![(0, [-width, top]), (duration_ms, [0.0, top])]))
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

fn wrap_caption(text: &Line, options: &AnimationOptions) -> Vec<Line> {
    wrapped(text, options.width - 2.0 * MARGIN, NOTE_FONT.size, options.text_scale)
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
