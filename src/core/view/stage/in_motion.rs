//! The parts of the cluster view that change every frame: messages in flight, lease pulses and timer arcs. Their
//! buffers are reused between frames.

use super::crowd::vote_card_bounds;
use super::display::arrowhead;
use super::emphasis::Emphasis;
use super::label::Detail;
use super::layout::{Layout, Rect};
use super::lease_pulse::{LeasePulse, lease_pulses};
use super::scene::{FlightScene, Scene};
use super::scene_of_player::MAX_HELD_PER_LINK;
use crate::mon::{Kind, MonId, Time};
use crate::view::draw::glyph::{self, shows_epoch};
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Form, Pen, Point, Shape};
use crate::view::vector::vector_length;
use crate::view::wording::{Line, Tone};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FlyingMessage {
    pub x: f32,
    pub y: f32,
    /// The start of the message's trail, at the sender.
    path_start: Point,
    /// The end of the message's path, at the receiver.
    path_end: Point,
    pub(in crate::view) label: Option<MessageLabel>,
    pub(in crate::view) emphasis: Emphasis,
    pub(in crate::view) kind: Kind,
    /// The id of the event that sent the message.
    pub id: u32,
    /// Whether the message is stuck, because its link is cut or its receiver is paused.
    pub(in crate::view) is_held: bool,
    /// The number of stuck messages on this link, which are drawn as this single message.
    pub(in crate::view) queue_size: QueueSize,
}

/// The text beside a message: `propose 5` if it is emphasized, or else only the epoch.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::view) struct MessageLabel {
    /// The offset from the message to the center of the text.
    offset: Point,
    kind: Option<Kind>,
    epoch: u32,
    font_size: f32,
}

impl MessageLabel {
    fn text(self) -> String {
        self.kind.map_or_else(|| self.epoch.to_string(), |kind| [kind.name(), " ", &self.epoch.to_string()].concat())
    }

    fn half_width(self, layout: &Layout) -> f32 {
        text_width(&self.text(), self.font_size, true, layout.text_scale) / 2.0
    }

    fn bounds(self, (x, y): Point, layout: &Layout) -> Rect {
        let (half_width, half_height) = (self.half_width(layout), self.font_size / 2.0);
        Rect { left: x - half_width, top: y - half_height, right: x + half_width, bottom: y + half_height }
            .translated(self.offset.0, self.offset.1)
    }

    /// Draws the label for a message located at `(x, y)`.
    pub(in crate::view) fn shape(self, (x, y): Point) -> Shape {
        let color = match self.kind {
            Some(Kind::Propose) => "electing-ink",
            Some(Kind::Ack) => "peon-ink",
            Some(_) => "leader-ink",
            None => "ink-2",
        };
        let text_placement = [x + self.offset.0, y + self.offset.1 + 4.0, self.font_size, 0.0];
        let form = Form::Text(Line::plain(self.text()), 600, Anchor::Middle);
        Shape::new(form, Pen::fill(color).edged("bg", 3.0).round(), vec![text_placement])
    }
}

/// The number of messages that are stuck on one link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::view) struct QueueSize {
    length: u16,
    /// Whether the scene omits some of the queued messages.
    has_more: bool,
}

impl QueueSize {
    /// Returns the area that a message at the origin and its label occupy.
    fn bounds(self, scale: f32) -> Rect {
        let (radius, label_width) = (10.5 * scale, if self.length > 1 { 28.0 } else { 0.0 });
        Rect { left: -radius, top: -radius, right: radius + label_width, bottom: radius }
    }

    /// Draws the queue length beside a message at `(x, y)`. Returns `None` unless several messages are queued.
    pub(in crate::view) fn label(self, (x, y): Point, scale: f32) -> Option<Shape> {
        let text = || Line::plain(format!("×{}{}", self.length, if self.has_more { "+" } else { "" }));
        let pen = Pen::fill("ink").edged("bg", 4.0).round();
        let text_placement = [x + 8.0 * scale, y + 4.0, 11.0, 0.0];
        (self.length > 1).then(|| Shape::new(Form::Text(text(), 600, Anchor::Start), pen, vec![text_placement]))
    }
}

/// An arc around a monitor that shrinks as its timer runs down.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::view) struct TimerArc {
    pub center: Point,
    /// The fraction of the timer that remains, from 0 to 1.
    pub remaining_fraction: f32,
    pub color: &'static str,
}

/// The positions of all messages and timer arcs in one frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Moving {
    /// The messages, in the order of the scene.
    pub marks: Vec<FlyingMessage>,
    pub(in crate::view) timer_arcs: Vec<TimerArc>,
    lease_pulses: Vec<LeasePulse>,
    /// The radius of the timers' arcs.
    pub(in crate::view) arc_radius: f32,
    /// The width and opacity of the trails, which get fainter as the number of messages grows.
    trail_style: Option<(f32, f32)>,
    /// The scale factor of the message glyphs.
    pub(in crate::view) scale: f32,
    /// One entry per link with stuck messages, sorted by link: `(endpoints, ID of the oldest message, queue size)`.
    held_queues: Vec<((MonId, MonId), u32, QueueSize)>,
}

/// The distance of queued messages from the end of a link that has no cut icon, as a fraction of its length.
const QUEUE_OFFSET_FRACTION: f32 = 0.26;

/// The smallest ring, in pixels, in which queues show their length. In a smaller one, the text would cover other links.
const MIN_RING_RADIUS_FOR_COUNTS: f32 = 100.0;

/// The largest cluster in which dimmed messages are drawn.
const MAX_MONITORS_WITH_DIMMED_MESSAGES: usize = 15;
/// The largest cluster in which all emphasized messages are labeled. Larger ones get one label per message kind.
const MAX_MONITORS_WITH_ALL_LABELS: usize = 5;

/// Returns the messages to draw. Messages blocked by a partition are excluded, because the partition's dividing line
/// shows their count.
fn visible_flights<'a>(scene: &'a Scene, layout: &'a Layout) -> impl Iterator<Item = (&'a FlightScene, Emphasis)> {
    let flights =
        scene.flights.iter().filter(|flight| flight.due.is_some() || !layout.are_separated(flight.from, flight.to));
    let flights = flights.map(|flight| (flight, Emphasis::for_message(flight, &scene.focus)));
    flights.filter(|(_, emphasis)| {
        *emphasis != Emphasis::Dimmed || layout.spots.len() <= MAX_MONITORS_WITH_DIMMED_MESSAGES
    })
}

fn link_of(flight: &FlightScene) -> (MonId, MonId) {
    (flight.from.min(flight.to), flight.from.max(flight.to))
}

impl Moving {
    /// Positions messages and timers at `now`, which must be between the scene's time and the next event.
    ///
    /// With `reduced_motion`, messages stay at the midpoint of their path.
    pub fn update(&mut self, scene: &Scene, layout: &Layout, now: Time, reduced_motion: bool) {
        self.rebuild_held_queues(scene, layout);
        let message_count =
            visible_flights(scene, layout).filter(|(flight, _)| flight.due.is_some()).count() + self.held_queues.len();
        self.trail_style = match message_count {
            ..=20 => Some((2.0, 0.45)),
            21..=150 => Some((1.25, 0.26)),
            _ => None,
        };
        self.scale = match layout.disc {
            radius if message_count > 600 || radius < 10.0 => 0.5,
            radius if radius < 18.0 => 0.7,
            radius if radius < 26.0 => 0.85,
            _ => 1.0,
        };
        self.arc_radius = layout.arc();
        let show_epochs = message_count <= 20 && layout.detail <= Detail::Short;
        self.marks.clear();
        for (flight, emphasis) in visible_flights(scene, layout) {
            let progress = flight_progress(flight, now, reduced_motion);
            let has_count = || layout.ring_of(flight.from).1 >= MIN_RING_RADIUS_FOR_COUNTS;
            let shown_size = |queue_size| if has_count() { queue_size } else { QueueSize::default() };
            match self.queue_of(flight) {
                Some((id, queue_size)) if id == flight.id && scene.has_cut_icon(flight.from, flight.to) => {
                    let queue_size = shown_size(queue_size);
                    let position = layout.queue_position(link_of(flight), queue_size.bounds(self.scale), scene);
                    let message = place_message(flight, emphasis, layout, progress, false).zip(position);
                    self.marks.extend(message.map(|(message, (x, y))| FlyingMessage { x, y, queue_size, ..message }));
                }
                None | Some((_, QueueSize { length: 1, .. })) => {
                    self.marks.extend(place_message(flight, emphasis, layout, progress, show_epochs))
                }
                Some((id, queue_size)) if id == flight.id => {
                    let progress = if progress < 0.5 { QUEUE_OFFSET_FRACTION } else { 1.0 - QUEUE_OFFSET_FRACTION };
                    let message = place_message(flight, emphasis, layout, progress, false);
                    self.marks
                        .extend(message.map(|message| FlyingMessage { queue_size: shown_size(queue_size), ..message }));
                }
                Some(_) => {}
            }
        }
        self.omit_overlapping_labels(layout, scene.focus.candidate.and_then(|mon| vote_card_bounds(mon, layout)));
        self.lease_pulses.clear();
        self.lease_pulses.extend(lease_pulses(scene, layout, now, reduced_motion));
        self.timer_arcs.clear();
        for mon in &scene.monitors {
            let (Some(timer), Some(position)) = (mon.timer, layout.spot(mon.id)) else {
                continue;
            };
            let Some(deadline) = timer.at else { continue };
            let remaining_fraction = deadline.since(now).0 as f32 / timer.length.0.max(1) as f32;
            self.timer_arcs.push(TimerArc {
                center: (position.x, position.y),
                remaining_fraction: remaining_fraction.min(1.0),
                color: mon.state.map_or("edge", |state| Tone::of(state).name()),
            });
        }
    }

    fn omit_overlapping_labels(&mut self, layout: &Layout, vote_card_area: Option<Rect>) {
        let mut kept_labels: Vec<(Kind, Rect)> = Vec::new();
        let mut emphasized_indices: Vec<_> =
            (0..self.marks.len()).filter(|index| self.marks[*index].emphasis == Emphasis::Strong).collect();
        // Acks are rarer than proposals, so their labels take precedence.
        emphasized_indices.sort_by_cached_key(|index| u64::from(self.marks[*index].kind == Kind::Propose));
        for index in emphasized_indices {
            let message = self.marks[index];
            let Some(label) = message.label else { continue };
            let bounds = label.bounds((message.x, message.y), layout);
            let is_crowded = layout.spots.len() > MAX_MONITORS_WITH_ALL_LABELS;
            let label_covers = |other: &FlyingMessage| {
                other.emphasis == Emphasis::Strong
                    && other.id != message.id
                    && bounds.meets_disc((other.x, other.y), 6.0)
            };
            if kept_labels.iter().any(|(kind, other)| other.meets(bounds) || is_crowded && *kind == message.kind)
                || layout.spots.iter().any(|position| bounds.meets_disc((position.x, position.y), layout.disc))
                || vote_card_area.is_some_and(|card| card.meets(bounds))
                || !is_crowded && self.marks.iter().any(label_covers)
            {
                self.marks[index].label = None;
            } else {
                kept_labels.push((message.kind, bounds));
            }
        }
    }

    /// Rebuilds `held_queues` by counting the stuck messages on each link. Only the oldest message of a queue is drawn.
    fn rebuild_held_queues(&mut self, scene: &Scene, layout: &Layout) {
        self.held_queues.clear();
        let flight_groups = scene.flights.chunk_by(|a, b| (a.from, a.to, a.due) == (b.from, b.to, b.due));
        for flights in
            flight_groups.filter(|queue| queue[0].due.is_none() && !layout.are_separated(queue[0].from, queue[0].to))
        {
            let (link, id) = (link_of(&flights[0]), flights[0].id);
            let has_more =
                flights.len() >= MAX_HELD_PER_LINK && scene.more.iter().any(|omitted_count| *omitted_count > 0);
            let length = flights.len() as u16;
            match self.held_queues.binary_search_by_key(&link, |queue| queue.0) {
                Ok(index) => {
                    let (_, oldest_id, queue) = &mut self.held_queues[index];
                    *oldest_id = id.min(*oldest_id);
                    *queue = QueueSize { length: queue.length + length, has_more: queue.has_more || has_more };
                }
                Err(index) => self.held_queues.insert(index, (link, id, QueueSize { length, has_more })),
            }
        }
    }

    fn queue_of(&self, flight: &FlightScene) -> Option<(u32, QueueSize)> {
        let index = self.held_queues.binary_search_by_key(&link_of(flight), |queue| queue.0).ok();
        index.filter(|_| flight.due.is_none()).map(|index| (self.held_queues[index].1, self.held_queues[index].2))
    }

    /// Finds the drawn message that represents message `id`, alone or as part of a queue.
    pub fn find(&self, scene: &Scene, id: u32) -> Option<&FlyingMessage> {
        let flight = scene.flights.iter().find(|flight| flight.id == id);
        let id = flight.and_then(|flight| self.queue_of(flight)).map_or(id, |(id, _)| id);
        self.marks.iter().find(|message| message.id == id)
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
        shapes.extend(self.marks.iter().filter_map(|message| Some(message.label?.shape((message.x, message.y)))));
        shapes.extend(
            self.marks.iter().filter_map(|message| message.queue_size.label((message.x, message.y), self.scale)),
        );
        shapes.retain(|shape| !shape.at.is_empty());
        shapes
    }

    fn add_message_shapes(&self, emphasis: Emphasis, shapes: &mut Vec<Shape>) {
        let messages: Vec<_> = self.marks.iter().filter(|message| message.emphasis == emphasis).collect();
        let scale = self.scale * emphasis.scale();
        let trail_style = match emphasis {
            Emphasis::Dimmed => None,
            Emphasis::Normal => self.trail_style,
            Emphasis::Strong => Some((if messages.len() > 10 { 1.25 } else { 2.5 }, 1.0)),
        };
        let mut glyphs = Vec::new();
        for kind in Kind::ALL.into_iter().filter(|_| !messages.is_empty()) {
            let glyph = glyph::of(kind);
            for is_held in [false, true] {
                let batch = messages.iter().filter(|message| (message.kind, message.is_held) == (kind, is_held));
                let instances: Vec<_> = batch.clone().map(|message| [message.x, message.y, 0.0, scale]).collect();
                if instances.is_empty() {
                    continue;
                }
                if let Some((width, opacity)) = trail_style.filter(|_| !is_held) {
                    let instances = batch
                        .clone()
                        .map(|message| [message.path_start.0, message.path_start.1, message.x, message.y])
                        .collect();
                    shapes.push(Shape::new(Form::Lines, Pen::line(glyph.hue, width).opacity(opacity), instances));
                }
                if emphasis == Emphasis::Strong {
                    // Draw the rest of the path faintly, to show which monitor will receive the message.
                    let instances = batch
                        .clone()
                        .map(|message| [message.x, message.y, message.path_end.0, message.path_end.1])
                        .collect();
                    shapes.push(Shape::new(Form::Lines, Pen::line(glyph.hue, 1.5).opacity(0.35), instances));
                    let arrowheads = batch.map(|message| arrowhead(glyph.hue, message.path_start, message.path_end));
                    shapes.extend(arrowheads.map(|head| Shape { pen: head.pen.opacity(0.35), ..head }));
                }
                let pen = if is_held { glyph.pen().opacity(0.55) } else { emphasis.pen(kind) };
                glyphs.push(Shape::new(Form::Path(glyph.path.into()), pen, instances));
            }
        }
        if trail_style.is_some() {
            // Draw a background halo, so that trails and links do not show through the message glyphs.
            let halos = messages.iter().map(|message| [message.x, message.y, 10.5 * scale, 1.0]).collect();
            shapes.push(Shape::new(Form::Circles, Pen::fill("bg"), halos));
        }
        shapes.append(&mut glyphs);
    }
}

/// Returns the fraction of its path that a message has traveled.
fn flight_progress(flight: &FlightScene, now: Time, reduced_motion: bool) -> f32 {
    let held_fraction = f32::from(flight.held_at) / 1000.0;
    let Some(arrives_at) = flight.due else { return held_fraction };
    if reduced_motion {
        return 0.5;
    }
    // Start from `held_fraction`, so that a message resumes from where it was stuck once its link is healed.
    let elapsed_fraction = now.since(flight.sent).0 as f32 / arrives_at.since(flight.sent).0.max(1) as f32;
    held_fraction + (1.0 - held_fraction) * elapsed_fraction.min(1.0)
}

fn place_message(
    flight: &FlightScene,
    emphasis: Emphasis,
    layout: &Layout,
    progress: f32,
    show_epochs: bool,
) -> Option<FlyingMessage> {
    let lane_offset = layout.lane();
    let padding = if layout.disc < 18.0 { 9.0 } else { 14.0 };
    let (start, end) = layout.way(flight.from, flight.to, lane_offset, padding)?;
    let (path_start, path_end) = layout.way(flight.from, flight.to, lane_offset, 4.0)?;
    let (dx, dy) = (end.0 - start.0, end.1 - start.1);
    let distance = vector_length(dx, dy).max(1.0);
    let (x, y) = (start.0 + dx * progress, start.1 + dy * progress);
    let is_emphasized = emphasis == Emphasis::Strong;
    let has_epoch_label =
        emphasis == Emphasis::Normal && show_epochs && shows_epoch(flight.kind) && (0.03..0.93).contains(&progress);
    let label = flight.epoch.filter(|_| is_emphasized || has_epoch_label).map(|epoch| {
        let (unit_x, unit_y) = (dx / distance, dy / distance);
        // Put the label to the right of the path, unless that side is outside the ring, near the monitors' labels.
        let (center, _) = layout.ring_of(flight.from);
        let is_outward = -unit_y * (x - center.0) + unit_x * (y - center.1) > lane_offset + 1.0;
        let is_flipped = is_outward && (is_emphasized && unit_y.abs() > 0.3 || layout.detail != Detail::Full);
        let (normal_x, normal_y) = if is_flipped { (unit_y, -unit_x) } else { (-unit_y, unit_x) };
        let label = MessageLabel { offset: (normal_x * 15.0, normal_y * 15.0), kind: None, epoch, font_size: 11.0 };
        if !is_emphasized {
            return label;
        }
        let font_size = if layout.detail == Detail::Full { 14.0 } else { 12.0 };
        let label = MessageLabel { kind: Some(flight.kind), font_size, ..label };
        let half_width = label.half_width(layout);
        let normal_offset = 12.0 + normal_x.abs() * half_width + normal_y.abs() * font_size / 2.0;
        // Near either end of the path, shift the label along the path so that it does not overlap the monitor.
        let margin = (unit_x.abs() * half_width).min(distance / 2.0);
        let tangent_offset = (distance * progress).max(margin).min(distance - margin) - distance * progress;
        MessageLabel {
            offset: (
                (normal_x * normal_offset + unit_x * tangent_offset).round(),
                (normal_y * normal_offset + unit_y * tangent_offset).round(),
            ),
            ..label
        }
    });
    Some(FlyingMessage {
        x,
        y,
        path_start,
        path_end,
        label,
        emphasis,
        kind: flight.kind,
        id: flight.id,
        is_held: flight.due.is_none(),
        queue_size: QueueSize::default(),
    })
}
