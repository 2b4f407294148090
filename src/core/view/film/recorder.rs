//! Captures a frame at each step of a run, and assembles the frames into an animation.

use std::collections::BTreeMap;
use std::ops::Range;

use super::Shot;
use super::layers::Layers;
use crate::mon::{Kind, Time};
use crate::player::Player;
use crate::player::phases::{Focus, Phases};
use crate::view::draw::film::{Act, Film, Track};
use crate::view::draw::text_width::wrapped;
use crate::view::draw::{Pen, Point, Shape, Type, glyph};
use crate::view::real_comparison::simulated_caption_prefix;
use crate::view::stage::emphasis::Emphasis;
use crate::view::stage::headline::stage_verdict;
use crate::view::stage::in_motion::{MessageLabel, Moving, QueueSize};
use crate::view::stage::lease_pulse::{LeasePulse, PULSE_DURATION, lease_pulses};
use crate::view::stage::partition::queue_label;
use crate::view::still::{HEADLINE_STYLE, rules_notice, text_bounds, title};
use crate::view::wording::Line;
use crate::view::{Layout, Rect, Room, Scene, StagePicture, gather, note};

/// The minimum time that a message must be on screen to be included. Viewers would not notice a briefer one.
const MIN_FLIGHT_MS: u32 = 300;
/// The minimum screen time for a dimmed message. Dimmed messages take longer to notice, and account for much of the
/// file size.
const MIN_DIMMED_FLIGHT_MS: u32 = 900;

/// The time resolution for stationary shapes: changes to monitors, labels and links are rounded to this interval.
const TICK_MS: u32 = 200;

/// How long the last frame is shown before the animation repeats.
const FINAL_PAUSE_MS: u32 = 2_500;

const NOTE_FONT: Type = Type::new("ink", 16.0);
const NOTE_LINE_HEIGHT: f32 = 23.0;
const MARGIN: f32 = 20.0;
const PROGRESS_BAR_HEIGHT: f32 = 3.0;

/// Recorded values, each with the index of its step.
type StepSamples<T> = Vec<(usize, T)>;
/// The ranges of steps in which a shape is visible.
type StepRanges = Vec<Range<usize>>;

/// The recorded positions and appearance of one message in flight.
struct RecordedMessage {
    scale: f32,
    /// The message's appearance at each step. The animation uses the middle entry for the whole flight.
    styles: Vec<(Emphasis, Option<MessageLabel>)>,
    positions: StepSamples<Point>,
}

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
    options: &'a Shot,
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
    moving_parts: Moving,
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
    fallback_image: Option<Vec<Shape>>,
}

/// Identifies a held message's icon: its x and y coordinates as `f32` bits, its kind and its queue.
type HeldIconKey = (u32, u32, Kind, QueueSize);

impl<'a> Recorder<'a> {
    pub fn new(player: &Player, options: &'a Shot) -> Self {
        let scenario = player.scenario();
        let timed_notes =
            scenario.notes.iter().enumerate().map(|(index, note)| (note.at, scenario.note_in(index, options.lang)));
        let shown_notes = timed_notes.clone().filter(|(at, _)| options.notes && *at <= options.to);
        let max_line_count = shown_notes.map(|(_, text)| wrap_caption(&note::line(text), options).len()).max();
        // A generated caption rarely needs a second line, which then fits in the margin.
        let max_line_count = max_line_count.max(options.notes.then_some(1));
        let notes_height =
            max_line_count.map_or(0.0, |max_line_count| max_line_count as f32 * NOTE_LINE_HEIGHT + 1.5 * MARGIN);
        let default_stage_height = (options.width * 0.6).clamp(240.0, 480.0);
        let stage_height = options.height.map_or(default_stage_height, |total_height| {
            (total_height - notes_height - PROGRESS_BAR_HEIGHT).max(240.0)
        });

        Self {
            options,
            title: title(player.scenario(), options.lang).to_owned(),
            headline_prefix: simulated_caption_prefix(scenario, options.lang).map(Line::plain).unwrap_or_default(),
            notes: timed_notes.map(|(at, text)| (at.0 / 1_000, text.to_owned())).collect(),
            monitor_centers: Vec::new(),
            stage_size: (options.width, stage_height),
            height: stage_height + notes_height + PROGRESS_BAR_HEIGHT,
            step_times: Vec::new(),
            last_frame: None,
            phases: Phases::new(player),
            moving_parts: Moving::default(),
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
    pub fn record(&mut self, player: &Player) {
        let (step, now) = (self.step_times.len(), player.now());
        self.step_times.push(now);
        if let Some(frame) = &self.last_frame {
            self.moving_parts.update(&frame.scene, &frame.layout, now, false);
            self.record_motion(step);
        }
        self.phases.update(player);
        self.phases.episodes.complete(player, 0);
        let scene = Scene { focus: self.phases.focus(player), ..gather(player) };
        let static_scene = without_motion(&scene);
        let (frame, is_new_frame) = match self.last_frame.take().filter(|frame| frame.static_scene == static_scene) {
            Some(frame) => (Frame { scene, ..frame }, false),
            None => (self.draw_frame(scene, static_scene), true),
        };
        if step == 0 {
            self.monitor_centers = frame.layout.spots.iter().map(|spot| (spot.x, spot.y)).collect();
        }
        self.moving_parts.update(&frame.scene, &frame.layout, now, false);
        let partition_label = queue_label(&frame.scene, &frame.layout, self.options.lang);
        self.queue_labels.show_in_any_order(step, partition_label.as_slice());
        // The page's preview omits the pulses, because it has a size budget.
        if !self.options.as_on_page {
            let pulses: Vec<_> =
                lease_pulses(&frame.scene, &frame.layout, now, true).flat_map(LeasePulse::shapes).collect();
            self.lease_pulses.show(step, &pulses);
        }
        let caption = self.caption(player);
        let needs_fallback = self.fallback_image.is_none() && now >= self.options.still;
        if is_new_frame || needs_fallback || caption != self.caption {
            self.caption = caption;
            let foreground = [&frame.foreground[..], &self.caption_shapes()].concat();
            if needs_fallback {
                let moving_shapes = self.moving_parts.shapes();
                self.fallback_image = Some(
                    [
                        &frame.background[..],
                        &frame.leader_arrows,
                        partition_label.as_slice(),
                        &moving_shapes,
                        &foreground,
                    ]
                    .concat(),
                );
            }
            self.background.show(step, &frame.background);
            self.leader_arrows.show_in_any_order(step, &frame.leader_arrows);
            self.foreground.show(step, &foreground);
        }
        self.last_frame = Some(frame);
        self.record_motion(step);
        self.record_held_messages(step);
    }

    fn draw_frame(&self, scene: Scene, static_scene: Scene) -> Frame {
        let mut headline = self.headline_prefix.clone();
        headline.append(&stage_verdict(&scene, scene.now, self.options.lang).headline);
        let headline = Shape::text(headline, (MARGIN, 34.0), HEADLINE_STYLE);
        let viewport = Room {
            width: self.stage_size.0,
            height: self.stage_size.1,
            text: self.options.text,
            // Reserve the whole row, so that the ring does not move when the headline gets longer.
            clear: vec![Rect { right: self.stage_size.0, ..text_bounds(&headline, self.options.text) }],
        };
        let layout = Layout::new(&viewport, &scene, self.options.lang);
        let picture = StagePicture::new(&static_scene, &layout, self.options.lang);
        let links = picture.links.into_iter().flat_map(|link| link.shapes);
        let background = picture.back.into_iter().chain(links).collect();
        let monitor_shapes =
            picture.discs.into_iter().flat_map(|monitor| monitor.shapes.into_iter().chain(monitor.words));
        let notice = rules_notice(scene.annotations.rules_off, self.stage_size.0, self.options.text, self.options.lang);
        let foreground = std::iter::once(headline).chain(notice).chain(monitor_shapes).collect();
        Frame { background, leader_arrows: picture.follows, foreground, scene, static_scene, layout }
    }

    /// Returns the author's note, or else the caption of the episode.
    fn caption(&self, player: &Player) -> Line {
        match player.note_in(self.options.lang) {
            _ if !self.options.notes => Line::default(),
            Some(note) => note::line(note),
            None => self.phases.caption(player, self.options.lang),
        }
    }

    fn caption_shapes(&self) -> Vec<Shape> {
        if self.caption.is_empty() {
            return Vec::new();
        }
        let lines = wrap_caption(&self.caption, self.options).into_iter().zip(1_u8..);
        let baseline_y = |row: u8| self.stage_size.1 + f32::from(row) * NOTE_LINE_HEIGHT;
        lines.map(|(line, row)| Shape::text(line, (MARGIN, baseline_y(row)), NOTE_FONT)).collect()
    }

    /// Records the positions of messages and timer arcs at this step.
    fn record_motion(&mut self, step: usize) {
        for message in self.moving_parts.marks.iter().filter(|message| !message.is_held) {
            let scale = self.moving_parts.scale;
            let flight = self.messages.entry((message.kind, message.id));
            let flight = flight.or_insert_with(|| RecordedMessage { scale, styles: Vec::new(), positions: Vec::new() });
            let label = message.label.filter(|_| !self.options.as_on_page || message.emphasis == Emphasis::Strong);
            flight.styles.push((message.emphasis, label));
            flight.positions.push((step, (message.x, message.y)));
        }
        for timer in &self.moving_parts.timer_arcs {
            let key = (timer.center.0.to_bits(), timer.center.1.to_bits(), timer.color);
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
            match ranges.last_mut().filter(|last_range| last_range.end >= step) {
                Some(last_range) => last_range.end = step + 1,
                None => ranges.push(step..step + 1),
            }
        }
    }

    /// The phases as of the last recorded step.
    pub const fn phases(&self) -> &Phases {
        &self.phases
    }

    /// Builds the animation. `step_times_ms` gives the playback time at which each step starts.
    pub fn finish(self, step_times_ms: &[u32]) -> Film {
        let last_step_ms = step_times_ms.last().copied().unwrap_or_default();
        let duration_ms = last_step_ms + FINAL_PAUSE_MS;
        let step_ms = |step: usize| step_times_ms.get(step).copied().unwrap_or(duration_ms);
        // Round times to `TICK_MS`. This drops states that are too brief to read, which keeps the file small.
        let rounded_step_ms = |step: usize| {
            if step_ms(step) < duration_ms { (step_ms(step) + TICK_MS / 2) / TICK_MS * TICK_MS } else { duration_ms }
        };
        let to_stationary_element = |(shape, ranges): (Shape, StepRanges)| {
            let mut visible_ranges: Vec<Range<u32>> = Vec::new();
            for time_range in ranges.into_iter().map(|steps| rounded_step_ms(steps.start)..rounded_step_ms(steps.end)) {
                match visible_ranges.last_mut().filter(|last_range| last_range.end == time_range.start) {
                    Some(last_range) => last_range.end = time_range.end,
                    None if time_range.is_empty() => {}
                    None => visible_ranges.push(time_range),
                }
            }
            Act::Rests(shape, visible_ranges)
        };
        let layers = [self.background, self.leader_arrows, self.queue_labels];
        let mut elements: Vec<Act> =
            layers.into_iter().flat_map(Layers::into_shapes).map(to_stationary_element).collect();
        for (shape, ranges) in self.lease_pulses.into_shapes() {
            let ranges = ranges.into_iter().map(|steps| {
                // A pulse usually ends between two steps.
                let end_ms = playback_ms(self.step_times[steps.start] + PULSE_DURATION, &self.step_times, step_ms);
                step_ms(steps.start)..end_ms.min(step_ms(steps.end))
            });
            // Omit fast-forwarded pulses, which would flicker.
            elements.push(Act::Rests(shape, ranges.filter(|ms| ms.end >= ms.start + TICK_MS).collect()));
        }
        for ((x, y, color), (radius, fractions)) in self.timer_arcs {
            let circle = Shape::circle(Pen::line(color, 2.0), (f32::from_bits(x), f32::from_bits(y)), radius);
            let mut keyframes = Vec::new();
            for armed_period in fractions.chunk_by(|previous, next| next.0 <= previous.0 + 1) {
                let (start_ms, end_ms) = (step_ms(armed_period[0].0), step_ms(armed_period[armed_period.len() - 1].0));
                if end_ms > start_ms + 150 {
                    keyframes.push((start_ms, [0.0; 2]));
                    // Freeze the arc during any countdown that restarts quickly, because animating it would cause
                    // flicker.
                    for countdown in armed_period.chunk_by(|previous, next| next.1 <= previous.1) {
                        let is_brief =
                            step_ms(countdown[countdown.len() - 1].0) < step_ms(countdown[0].0) + 2 * TICK_MS;
                        let shown_fraction = |fraction: f32| if is_brief { countdown[0].1 } else { fraction };
                        keyframes.extend(
                            countdown.iter().map(|(step, fraction)| (step_ms(*step), [shown_fraction(*fraction), 0.0])),
                        );
                    }
                    keyframes.push((end_ms, [0.0; 2]));
                }
            }
            if !keyframes.is_empty() {
                elements.push(Act::RunsDown(circle, Track::new(keyframes, 0.05)));
            }
        }
        for ((x, y, ..), (shapes, ranges)) in self.held_messages {
            let position = [f32::from_bits(x), f32::from_bits(y)];
            let fixed_track =
                |steps: Range<usize>| Track(vec![(step_ms(steps.start), position), (step_ms(steps.end), position)]);
            elements.extend(ranges.into_iter().map(|steps| Act::Moves(shapes.clone(), fixed_track(steps))));
        }
        for ((kind, _), flight) in self.messages {
            let Some(&(emphasis, label)) = flight.styles.get(flight.styles.len() / 2) else { continue };
            let min_ms = if emphasis == Emphasis::Dimmed { MIN_DIMMED_FLIGHT_MS } else { MIN_FLIGHT_MS };
            // Split the path at gaps in the steps, during which the message was waiting on a cut link.
            for path in flight.positions.chunk_by(|previous, next| next.0 <= previous.0 + 1) {
                let keyframes: Vec<_> = path.iter().map(|(step, (x, y))| (step_ms(*step), [*x, *y])).collect();
                if keyframes[keyframes.len() - 1].0 >= keyframes[0].0 + min_ms {
                    elements.push(Act::Moves(
                        message_shapes(kind, flight.scale, emphasis, label),
                        Track::new(keyframes, 1.5),
                    ));
                }
            }
        }
        elements.extend(self.foreground.into_shapes().into_iter().map(to_stationary_element));
        let (width, bar_top) = (self.options.width, self.height - PROGRESS_BAR_HEIGHT);
        if !self.options.as_on_page {
            let progress_bar = Shape::filled_box("ink-3", [0.0, 0.0, width, PROGRESS_BAR_HEIGHT]);
            elements.push(Act::Moves(
                vec![progress_bar],
                Track(vec![(0, [-width, bar_top]), (duration_ms, [0.0, bar_top])]),
            ));
        }
        elements.retain(|element| !matches!(element, Act::Rests(_, ranges) if ranges.is_empty()));
        let clock_keyframes =
            self.step_times.iter().enumerate().map(|(step, at)| (step_ms(step), [at.0 as f32 / 1_000.0, 0.0]));
        Film {
            size: (width, self.height),
            title: self.title,
            length: duration_ms,
            still: self.fallback_image.unwrap_or_default(),
            notes: self.notes,
            discs: self.monitor_centers,
            clock: Track::new(clock_keyframes.collect(), 2.0),
            acts: elements,
        }
    }
}

/// Returns the playback time of a simulated time after the first step, by interpolating between the steps around it.
fn playback_ms(at: Time, step_times: &[Time], step_ms: impl Fn(usize) -> u32) -> u32 {
    let next = step_times.partition_point(|step_time| *step_time < at);
    let Some(&[from, to]) = step_times.get(next - 1..=next) else { return step_ms(next) };
    let step_length_ms = u64::from(step_ms(next) - step_ms(next - 1));
    step_ms(next - 1) + (step_length_ms * at.since(from).0 / to.since(from).0) as u32
}

/// Returns a copy of the scene without countdowns, lease pulses and messages in flight.
fn without_motion(scene: &Scene) -> Scene {
    let now = scene.now;
    let mut scene = Scene {
        now: Time::ZERO,
        flights: Vec::new(),
        more: Default::default(),
        last_deed: None,
        because: None,
        focus: Focus { outcome: scene.focus.outcome, ..Focus::default() },
        ..scene.clone()
    };
    scene.annotations.renewals.clear();
    for mon in &mut scene.monitors {
        mon.overlay = mon.overlay.without_countdown(now);
        mon.timer = mon.timer.map(|timer| crate::view::TimerScene { at: None, ..timer });
    }
    scene
}

fn wrap_caption(text: &Line, options: &Shot) -> Vec<Line> {
    wrapped(text, options.width - 2.0 * MARGIN, NOTE_FONT.size, options.text)
}

/// Returns the shapes of a message, centered on the origin.
fn message_shapes(kind: Kind, scale: f32, emphasis: Emphasis, label: Option<MessageLabel>) -> Vec<Shape> {
    let scale = scale * emphasis.scale();
    let halo = (emphasis != Emphasis::Dimmed).then(|| Shape::circle(Pen::fill("bg"), (0.0, 0.0), 10.5 * scale));
    let glyph = Shape::path(emphasis.pen(kind), glyph::of(kind).path, [0.0, 0.0, 0.0, scale]);
    halo.into_iter().chain([glyph]).chain(label.map(|label| label.shape((0.0, 0.0)))).collect()
}
