//! The parts of the cluster view that change every frame: messages in flight, lease pulses and timer arcs. Their
//! buffers are reused between frames.

use monscope_core::mon::{Kind, MonId, Span, Time};
use monscope_core::scenario::Concept;
use monscope_core::text::{Line, Tone};

use super::crowd::vote_card_bounds;
use super::display::arrowhead;
use super::emphasis::Emphasis;
use super::label::Detail;
use super::layout::{Layout, Rect};
use super::lease_pulse::{LeasePulse, lease_pulses};
use super::message_label::MessageLabel;
use super::ring_layout::SMALL_NODE_RADIUS;
use super::scene::{FlightScene, Scene};
use super::scene_of_player::MAX_HELD_PER_LINK;
use crate::draw::glyph::shows_epoch;
use crate::draw::vector::vector_length;
use crate::draw::{Anchor, Form, Pen, Point, Shape, glyph};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FlyingMessage {
    pub x: f32,
    pub y: f32,
    /// The start of the message's trail, at the sender.
    path_start: Point,
    /// The end of the message's path, at the receiver.
    path_end: Point,
    pub(crate) label: Option<MessageLabel>,
    pub(crate) emphasis: Emphasis,
    pub(crate) kind: Kind,
    /// The id of the event that sent the message.
    pub id: u32,
    /// Whether the message is stuck, because its link is cut or its receiver is paused.
    pub(crate) is_held: bool,
    /// The number of stuck messages on this link, which are drawn as this single message.
    pub(crate) queue_size: QueueSize,
}

impl FlyingMessage {
    fn traveled_path(&self) -> [f32; 4] {
        let (start_x, start_y) = self.path_start;
        [start_x, start_y, self.x, self.y]
    }

    fn remaining_path(&self) -> [f32; 4] {
        let (end_x, end_y) = self.path_end;
        [self.x, self.y, end_x, end_y]
    }
}

/// The number of messages that are stuck on one link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct QueueSize {
    length: u16,
    /// Whether the scene omits some of the queued messages.
    has_more: bool,
}

impl QueueSize {
    /// Returns the area that a message at the origin and its label occupy.
    fn bounds(self, scale: f32) -> Rect {
        let radius = HALO_RADIUS * scale;
        let label_width = if self.length > 1 { 28.0 } else { 0.0 };
        Rect { left: -radius, top: -radius, right: radius + label_width, bottom: radius }
    }

    /// Draws the queue length beside a message at `(x, y)`. Returns `None` unless several messages are queued.
    pub(crate) fn label(self, (x, y): Point, scale: f32) -> Option<Shape> {
        if self.length <= 1 {
            return None;
        }

        let text = Line::plain(format!("×{}{}", self.length, if self.has_more { "+" } else { "" }));
        let pen = Pen::fill("ink").outlined("bg", 4.0).round();
        let text_placement = [x + 8.0 * scale, y + 4.0, 11.0, 0.0];
        Some(Shape::new(Form::Text(text, 600, Anchor::Start), pen, vec![text_placement]))
    }
}

/// The messages that are stuck on one link, in either direction. Only the oldest is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
struct HeldQueue {
    link: (MonId, MonId),
    oldest_id: u32,
    size: QueueSize,
}

/// An arc around a monitor that shrinks as its timer runs down.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TimerArc {
    pub(crate) center: Point,
    /// The fraction of the timer that remains, from 0 to 1.
    pub(crate) remaining_fraction: f32,
    pub(crate) color: &'static str,
}

/// The positions of all messages and timer arcs in one frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MovingParts {
    /// The messages, in the order of the scene.
    pub marks: Vec<FlyingMessage>,
    pub(crate) timer_arcs: Vec<TimerArc>,
    lease_pulses: Vec<LeasePulse>,
    /// The radius of the timers' arcs.
    pub(crate) arc_radius: f32,
    /// The width and opacity of the trails, which get fainter as the number of messages grows.
    trail_style: Option<(f32, f32)>,
    /// The scale factor of the message glyphs.
    pub(crate) scale: f32,
    /// One entry per link with stuck messages, sorted by link.
    held_queues: Vec<HeldQueue>,
}

/// The radius of the background circle behind a message glyph of scale 1.
pub(crate) const HALO_RADIUS: f32 = 10.5;

/// The distance of queued messages from the end of a link that has no cut icon, as a fraction of its length.
const QUEUE_OFFSET_FRACTION: f32 = 0.26;

/// The smallest ring, in pixels, in which queues show their length. In a smaller one, the text would cover other links.
const MIN_RING_RADIUS_FOR_COUNTS: f32 = 100.0;

/// The largest cluster in which dimmed messages are drawn.
const MAX_MONITORS_WITH_DIMMED_MESSAGES: usize = 15;
/// The largest cluster in which all emphasized messages are labeled. Larger ones get one label per message kind.
const MAX_MONITORS_WITH_ALL_LABELS: usize = 5;
/// The least distance between two labels, in pixels. Their descenders and halos extend beyond their bounds.
const MIN_LABEL_GAP: f32 = 6.0;

/// Returns the messages to draw. Messages blocked by a partition are excluded, because the partition's dividing line
/// shows their count.
fn visible_flights<'a>(scene: &'a Scene, layout: &'a Layout) -> impl Iterator<Item = (&'a FlightScene, Emphasis)> {
    let shows_dimmed = layout.spots.len() <= MAX_MONITORS_WITH_DIMMED_MESSAGES;
    scene
        .flights
        .iter()
        .filter(|flight| match flight.due {
            Some(_) => !scene.hides_message(flight.kind),
            None => !layout.are_separated(flight.from, flight.to),
        })
        .map(|flight| (flight, Emphasis::for_message(flight, &scene.focus)))
        .filter(move |(_, emphasis)| *emphasis != Emphasis::Dimmed || shows_dimmed)
}

/// Returns the ends of a message's link, in the same order for both directions.
fn link_of(flight: &FlightScene) -> (MonId, MonId) {
    (flight.from.min(flight.to), flight.from.max(flight.to))
}

/// Returns the scale factor of the message glyphs, which shrink with the monitors and when there are very many.
fn glyph_scale(node_radius: f32, message_count: usize) -> f32 {
    if message_count > 600 {
        return 0.5;
    }
    match node_radius {
        ..10.0 => 0.5,
        ..SMALL_NODE_RADIUS => 0.7,
        ..26.0 => 0.85,
        _ => 1.0,
    }
}

impl MovingParts {
    /// Positions messages and timers at `now`, which must be between the scene's time and the next event.
    ///
    /// With `reduced_motion`, messages stay at the midpoint of their path.
    pub fn update(&mut self, scene: &Scene, layout: &Layout, now: Time, reduced_motion: bool) {
        self.update_messages(scene, layout, now, reduced_motion);

        self.lease_pulses.clear();
        self.lease_pulses.extend(lease_pulses(scene, layout, now, reduced_motion));

        self.update_timer_arcs(scene, layout, now);
    }

    fn update_messages(&mut self, scene: &Scene, layout: &Layout, now: Time, reduced_motion: bool) {
        self.rebuild_held_queues(scene, layout);
        let flying_count = visible_flights(scene, layout).filter(|(flight, _)| flight.due.is_some()).count();
        let message_count = flying_count + self.held_queues.len();
        self.trail_style = match message_count {
            ..=20 => Some((2.0, 0.45)),
            21..=150 => Some((1.25, 0.26)),
            _ => None,
        };
        self.scale = glyph_scale(layout.monitor_radius, message_count);

        let show_epochs = message_count <= 20 && layout.detail <= Detail::Short && !scene.hides(Concept::Epochs);
        let placer = MessagePlacer { scene, layout, scale: self.scale, show_epochs };
        self.marks.clear();
        for (flight, emphasis) in visible_flights(scene, layout) {
            let progress = flight_progress(flight, now, reduced_motion);
            let message = match self.queue_of(flight) {
                None => placer.place_message(flight, emphasis, progress),
                Some(queue) if queue.oldest_id == flight.id => {
                    placer.place_queue(flight, emphasis, progress, queue.size)
                }
                Some(_) => None,
            };
            self.marks.extend(message);
        }

        let vote_card_area = scene.focus.candidate.and_then(|mon| vote_card_bounds(mon, layout));
        self.omit_overlapping_labels(layout, vote_card_area);
    }

    fn update_timer_arcs(&mut self, scene: &Scene, layout: &Layout, now: Time) {
        self.arc_radius = layout.arc();
        self.timer_arcs.clear();
        if scene.hides(Concept::Timers) {
            return;
        }

        for mon in &scene.monitors {
            let Some(timer) = mon.timer else { continue };
            let Some(deadline) = timer.at else { continue };
            let Some(position) = layout.spot(mon.id) else { continue };
            self.timer_arcs.push(TimerArc {
                center: (position.x, position.y),
                remaining_fraction: fraction_of(deadline.since(now), timer.length),
                color: mon.state.map_or("edge", |state| Tone::of(state).name()),
            });
        }
    }

    fn omit_overlapping_labels(&mut self, layout: &Layout, vote_card_area: Option<Rect>) {
        let mut emphasized_indices: Vec<_> =
            (0..self.marks.len()).filter(|index| self.marks[*index].emphasis == Emphasis::Strong).collect();
        // Proposals and commits go to every monitor, so the labels of the rarer messages take precedence.
        emphasized_indices
            .sort_by_cached_key(|index| u64::from(matches!(self.marks[*index].kind, Kind::Propose | Kind::Commit)));

        let is_crowded = layout.spots.len() > MAX_MONITORS_WITH_ALL_LABELS;
        let mut kept_labels: Vec<(Kind, Rect)> = Vec::new();
        for index in emphasized_indices {
            let message = self.marks[index];
            let Some(label) = message.label else { continue };
            let bounds = label.bounds((message.x, message.y), layout);

            let conflicts_with =
                |(kind, other): &(Kind, Rect)| other.intersects(bounds) || (is_crowded && *kind == message.kind);
            let must_omit = kept_labels.iter().any(conflicts_with)
                || layout
                    .spots
                    .iter()
                    .any(|position| bounds.intersects_circle((position.x, position.y), layout.monitor_radius))
                || vote_card_area.is_some_and(|card| card.intersects(bounds))
                || (!is_crowded && self.covers_other_emphasized_message(bounds, message.id));
            if must_omit {
                self.marks[index].label = None;
            } else {
                kept_labels.push((message.kind, bounds.expanded(MIN_LABEL_GAP)));
            }
        }
    }

    fn covers_other_emphasized_message(&self, bounds: Rect, own_id: u32) -> bool {
        self.marks.iter().any(|other| {
            other.emphasis == Emphasis::Strong
                && other.id != own_id
                && bounds.intersects_circle((other.x, other.y), 6.0)
        })
    }

    /// Rebuilds `held_queues` by counting the stuck messages on each link.
    fn rebuild_held_queues(&mut self, scene: &Scene, layout: &Layout) {
        self.held_queues.clear();
        for flights in scene.flights.chunk_by(|a, b| (a.from, a.to, a.due) == (b.from, b.to, b.due)) {
            let oldest = &flights[0];
            if oldest.due.is_some() || layout.are_separated(oldest.from, oldest.to) {
                continue;
            }

            let link = link_of(oldest);
            let has_more = flights.len() >= MAX_HELD_PER_LINK
                && scene.omitted_flights.iter().any(|omitted_count| *omitted_count > 0);
            let size = QueueSize { length: flights.len() as u16, has_more };
            match self.held_queues.binary_search_by_key(&link, |queue| queue.link) {
                Ok(index) => {
                    let queue = &mut self.held_queues[index];
                    queue.oldest_id = queue.oldest_id.min(oldest.id);
                    queue.size.length += size.length;
                    queue.size.has_more |= size.has_more;
                }
                Err(index) => self.held_queues.insert(index, HeldQueue { link, oldest_id: oldest.id, size }),
            }
        }
    }

    /// Returns the queue that a message is stuck in, if any.
    fn queue_of(&self, flight: &FlightScene) -> Option<HeldQueue> {
        if flight.due.is_some() {
            return None;
        }
        let index = self.held_queues.binary_search_by_key(&link_of(flight), |queue| queue.link).ok()?;
        Some(self.held_queues[index])
    }

    /// Finds the drawn message that represents message `id`, alone or as part of a queue.
    pub fn find(&self, scene: &Scene, id: u32) -> Option<&FlyingMessage> {
        let flight = scene.flights.iter().find(|flight| flight.id == id);
        let drawn_id = flight.and_then(|flight| self.queue_of(flight)).map_or(id, |queue| queue.oldest_id);
        self.marks.iter().find(|message| message.id == drawn_id)
    }

    /// Returns the message nearest to a point, if it is within `tolerance` pixels.
    pub fn hit(&self, x: f32, y: f32, tolerance: f32) -> Option<&FlyingMessage> {
        let distance_to = |message: &FlyingMessage| vector_length(message.x - x, message.y - y);
        let nearest = self.marks.iter().min_by(|a, b| distance_to(a).total_cmp(&distance_to(b)))?;
        (distance_to(nearest) <= tolerance).then_some(nearest)
    }

    /// Returns whether two frames look identical, so that a repaint can be skipped. Timer arcs may differ by less than
    /// one device pixel.
    pub fn looks_like(&self, other: &Self, pixel_ratio: f32) -> bool {
        let circumference = std::f32::consts::TAU * self.arc_radius * pixel_ratio;
        let is_close = |(a, b): (&TimerArc, &TimerArc)| {
            (a.center, a.color) == (b.center, b.color)
                && (a.remaining_fraction - b.remaining_fraction).abs() * circumference < 1.0
        };
        self.timer_arcs.len() == other.timer_arcs.len()
            && self.timer_arcs.iter().zip(&other.timer_arcs).all(is_close)
            && self.marks == other.marks
            && self.lease_pulses == other.lease_pulses
            && (self.arc_radius, self.scale) == (other.arc_radius, other.scale)
    }

    /// Returns the shapes in drawing order: timer arcs, lease pulses, then messages with their trails, with emphasized
    /// messages on top.
    pub fn shapes(&self) -> Vec<Shape> {
        let arc_geometry = |timer: &TimerArc, fraction| [timer.center.0, timer.center.1, self.arc_radius, fraction];
        let background_rings = self.timer_arcs.iter().map(|timer| arc_geometry(timer, 1.0)).collect();
        let mut shapes = vec![Shape::new(Form::Circles, Pen::line("line", 1.0), background_rings)];
        for timer in self.timer_arcs.iter().filter(|timer| timer.remaining_fraction > 0.0) {
            let instances = vec![arc_geometry(timer, timer.remaining_fraction)];
            shapes.push(Shape::new(Form::Circles, Pen::line(timer.color, 2.0), instances));
        }

        shapes.extend(self.lease_pulses.iter().flat_map(|pulse| pulse.shapes()));
        for emphasis in [Emphasis::Dimmed, Emphasis::Normal, Emphasis::Strong] {
            self.add_message_shapes(emphasis, &mut shapes);
        }

        for message in &self.marks {
            shapes.extend(message.label.map(|label| label.shape((message.x, message.y))));
        }
        for message in &self.marks {
            shapes.extend(message.queue_size.label((message.x, message.y), self.scale));
        }

        shapes.retain(|shape| !shape.at.is_empty());
        shapes
    }

    /// Returns the width and opacity of the trails of the messages with this emphasis, or `None` if they have none.
    fn trail_style_for(&self, emphasis: Emphasis, message_count: usize) -> Option<(f32, f32)> {
        match emphasis {
            Emphasis::Dimmed => None,
            Emphasis::Normal => self.trail_style,
            Emphasis::Strong => {
                let width = if message_count > 10 { 1.25 } else { 2.5 };
                Some((width, 1.0))
            }
        }
    }

    /// Draws the messages that have this emphasis: first all trails, then the halos, and the glyphs on top.
    fn add_message_shapes(&self, emphasis: Emphasis, shapes: &mut Vec<Shape>) {
        let messages: Vec<_> = self.marks.iter().filter(|message| message.emphasis == emphasis).collect();
        if messages.is_empty() {
            return;
        }
        let scale = self.scale * emphasis.scale();
        let trail_style = self.trail_style_for(emphasis, messages.len());

        // Messages that look alike share one shape.
        let mut glyphs = Vec::new();
        for kind in Kind::ALL {
            let glyph = glyph::of(kind);
            for is_held in [false, true] {
                let batch =
                    messages.iter().copied().filter(|message| message.kind == kind && message.is_held == is_held);
                let instances: Vec<_> = batch.clone().map(|message| [message.x, message.y, 0.0, scale]).collect();
                if instances.is_empty() {
                    continue;
                }

                if !is_held && let Some((width, opacity)) = trail_style {
                    let trails = batch.clone().map(FlyingMessage::traveled_path).collect();
                    shapes.push(Shape::new(Form::Lines, Pen::line(glyph.hue, width).opacity(opacity), trails));
                }
                if emphasis == Emphasis::Strong {
                    add_remaining_paths(batch, glyph.hue, shapes);
                }
                let pen = if is_held { glyph.pen().opacity(0.55) } else { emphasis.pen(kind) };
                glyphs.push(Shape::new(Form::Path(glyph.path.into()), pen, instances));
            }
        }

        if trail_style.is_some() {
            // Draw a background halo, so that trails and links do not show through the message glyphs.
            let halos = messages.iter().map(|message| [message.x, message.y, HALO_RADIUS * scale, 1.0]).collect();
            shapes.push(Shape::new(Form::Circles, Pen::fill("bg"), halos));
        }
        shapes.append(&mut glyphs);
    }
}

/// Draws the rest of each message's path faintly, to show which monitor will receive it.
fn add_remaining_paths<'a>(
    messages: impl Iterator<Item = &'a FlyingMessage> + Clone,
    color: &'static str,
    shapes: &mut Vec<Shape>,
) {
    const OPACITY: f32 = 0.35;
    let paths = messages.clone().map(FlyingMessage::remaining_path).collect();
    shapes.push(Shape::new(Form::Lines, Pen::line(color, 1.5).opacity(OPACITY), paths));
    for message in messages {
        let head = arrowhead(color, message.path_start, message.path_end);
        shapes.push(Shape { pen: head.pen.opacity(OPACITY), ..head });
    }
}

/// Returns `part` as a fraction of `whole`, from 0 to 1.
fn fraction_of(part: Span, whole: Span) -> f32 {
    (part.as_micros() as f32 / whole.as_micros().max(1) as f32).min(1.0)
}

/// Returns the fraction of its path that a message has traveled.
fn flight_progress(flight: &FlightScene, now: Time, reduced_motion: bool) -> f32 {
    let held_fraction = f32::from(flight.held_at) / 1000.0;
    let Some(arrives_at) = flight.due else { return held_fraction };
    if reduced_motion {
        return 0.5;
    }

    // Start from `held_fraction`, so that a message resumes from where it was stuck once its link is healed.
    let elapsed_fraction = fraction_of(now.since(flight.sent), arrives_at.since(flight.sent));
    held_fraction + (1.0 - held_fraction) * elapsed_fraction
}

/// A point on the path between two monitors.
#[derive(Clone, Copy)]
struct PathPoint {
    position: Point,
    /// The unit vector from the sender to the receiver.
    direction: Point,
    /// The length of the whole path, in pixels.
    path_length: f32,
    /// The fraction of the path that precedes the point.
    progress: f32,
}

/// Positions the messages of one frame, and their labels.
struct MessagePlacer<'a> {
    scene: &'a Scene,
    layout: &'a Layout,
    /// The scale factor of the message glyphs.
    scale: f32,
    /// Whether messages of normal emphasis are labeled with their epoch.
    show_epochs: bool,
}

impl MessagePlacer<'_> {
    fn place_message(&self, flight: &FlightScene, emphasis: Emphasis, progress: f32) -> Option<FlyingMessage> {
        let layout = self.layout;
        // The glyph stays farther from the monitors than the ends of its trail do.
        let glyph_padding = if layout.small() { 9.0 } else { 14.0 };
        let (start, end) = layout.path_between(flight.from, flight.to, layout.lane(), glyph_padding)?;
        let (path_start, path_end) = layout.path_between(flight.from, flight.to, layout.lane(), 4.0)?;

        let (dx, dy) = (end.0 - start.0, end.1 - start.1);
        let path_length = vector_length(dx, dy).max(1.0);
        let (x, y) = (start.0 + dx * progress, start.1 + dy * progress);
        let point =
            PathPoint { position: (x, y), direction: (dx / path_length, dy / path_length), path_length, progress };

        Some(FlyingMessage {
            x,
            y,
            path_start,
            path_end,
            label: self.label(flight, emphasis, point),
            emphasis,
            kind: flight.kind,
            id: flight.id,
            is_held: flight.due.is_none(),
            queue_size: QueueSize::default(),
        })
    }

    /// Positions the oldest message of a queue, which represents the whole queue.
    fn place_queue(
        &self,
        oldest: &FlightScene,
        emphasis: Emphasis,
        progress: f32,
        size: QueueSize,
    ) -> Option<FlyingMessage> {
        let (_, ring_radius) = self.layout.ring_of(oldest.from);
        let shown_size = if ring_radius >= MIN_RING_RADIUS_FOR_COUNTS { size } else { QueueSize::default() };

        if self.scene.has_cut_icon(oldest.from, oldest.to) {
            let (x, y) = self.layout.queue_position(link_of(oldest), shown_size.bounds(self.scale), self.scene)?;
            let message = self.place_message(oldest, emphasis, progress)?;
            return Some(FlyingMessage { x, y, label: None, queue_size: shown_size, ..message });
        }
        if size.length == 1 {
            return self.place_message(oldest, emphasis, progress);
        }

        let near_end = if progress < 0.5 { QUEUE_OFFSET_FRACTION } else { 1.0 - QUEUE_OFFSET_FRACTION };
        let message = self.place_message(oldest, emphasis, near_end)?;
        Some(FlyingMessage { label: None, queue_size: shown_size, ..message })
    }

    fn label(&self, flight: &FlightScene, emphasis: Emphasis, point: PathPoint) -> Option<MessageLabel> {
        let is_between_monitors = (0.03..0.93).contains(&point.progress);
        match emphasis {
            Emphasis::Strong => Some(self.emphasized_label(flight, point)),
            Emphasis::Normal if self.show_epochs && shows_epoch(flight.kind) && is_between_monitors => {
                let (normal_x, normal_y) = self.label_direction(flight.from, emphasis, point);
                let offset = (normal_x * 15.0, normal_y * 15.0);
                Some(MessageLabel { offset, kind: None, epoch: Some(flight.epoch?), font_size: 11.0 })
            }
            Emphasis::Normal | Emphasis::Dimmed => None,
        }
    }

    fn emphasized_label(&self, flight: &FlightScene, point: PathPoint) -> MessageLabel {
        let font_size = if self.layout.detail == Detail::Full { 14.0 } else { 12.0 };
        let epoch = if shows_epoch(flight.kind) && !self.scene.hides(Concept::Epochs) { flight.epoch } else { None };
        let label = MessageLabel { offset: (0.0, 0.0), kind: Some(flight.kind), epoch, font_size };
        let half_width = label.half_width(self.layout);

        // Move the label sideways until its nearest corner is clear of the glyph.
        let (normal_x, normal_y) = self.label_direction(flight.from, Emphasis::Strong, point);
        let normal_offset = 12.0 + normal_x.abs() * half_width + normal_y.abs() * font_size / 2.0;

        // Near either end of the path, shift the label along the path so that it does not overlap the monitor.
        let PathPoint { direction: (unit_x, unit_y), path_length, progress, .. } = point;
        let margin = (unit_x.abs() * half_width).min(path_length / 2.0);
        let traveled = path_length * progress;
        let tangent_offset = traveled.max(margin).min(path_length - margin) - traveled;

        let offset_x = (normal_x * normal_offset + unit_x * tangent_offset).round();
        let offset_y = (normal_y * normal_offset + unit_y * tangent_offset).round();
        MessageLabel { offset: (offset_x, offset_y), ..label }
    }

    /// Returns the unit vector from a message toward its label. It points to the right of the path. If that side is
    /// outside the ring, near the monitors' labels, a label that needs more room goes to the left instead.
    fn label_direction(&self, sender: MonId, emphasis: Emphasis, point: PathPoint) -> Point {
        let PathPoint { position: (x, y), direction: (unit_x, unit_y), .. } = point;
        let (right_x, right_y) = (-unit_y, unit_x);
        let ((center_x, center_y), _) = self.layout.ring_of(sender);
        let is_right_outward = right_x * (x - center_x) + right_y * (y - center_y) > self.layout.lane() + 1.0;

        let is_wide_label_beside_path = emphasis == Emphasis::Strong && unit_y.abs() > 0.3;
        let needs_more_room = is_wide_label_beside_path || self.layout.detail != Detail::Full;
        if is_right_outward && needs_more_room { (-right_x, -right_y) } else { (right_x, right_y) }
    }
}
