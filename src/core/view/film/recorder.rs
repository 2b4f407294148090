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
use crate::view::real_comparison::image_label;
use crate::view::stage::emphasis::Emphasis;
use crate::view::stage::headline::stage_verdict;
use crate::view::stage::in_motion::{MessageLabel, Moving, Queue};
use crate::view::stage::partition::queue_label;
use crate::view::still::{HEAD, room_of, title};
use crate::view::wording::Line;
use crate::view::{Layout, Room, Scene, StagePicture, gather, note};

/// Messages with less screen time are omitted, because they would not be noticed.
const FLIGHT_LEAST_MS: u32 = 300;
/// Dimmed messages take longer to notice, and they make up much of a file.
const DIMMED_FLIGHT_LEAST_MS: u32 = 900;

/// Monitors, labels and links change only at multiples of this time.
const TICK_MS: u32 = 200;

/// How long the last frame is shown before the animation repeats.
const END_MS: u32 = 2_500;

const NOTE: Type = Type::new("ink", 16.0);
const NOTE_LINE: f32 = 23.0;
const MARGIN: f32 = 20.0;
const PROGRESS: f32 = 3.0;

type Steps<T> = Vec<(usize, T)>;
/// The ranges of steps in which a shape is visible.
type Seen = Vec<Range<usize>>;

struct Flown {
    scale: f32,
    /// The message's appearance at each step. An animation uses one for the whole flight.
    looks: Vec<(Emphasis, Option<MessageLabel>)>,
    way: Steps<Point>,
}

struct Ring {
    scene: Scene,
    /// The scene without its moving parts.
    rests: Scene,
    layout: Layout,
    below: Vec<Shape>,
    follows: Vec<Shape>,
    above: Vec<Shape>,
}

pub(super) struct Recorder<'a> {
    shot: &'a Shot,
    title: String,
    /// Precedes each headline.
    label: Line,
    notes: Vec<(u64, String)>,
    discs: Vec<Point>,
    stage: Point,
    height: f32,
    steps: Vec<Time>,
    ring: Option<Ring>,
    phases: Phases,
    moving: Moving,
    /// The count of messages at the wall of a partition.
    queued: Layers,
    below: Layers,
    follows: Layers,
    above: Layers,
    /// The paths of messages, ordered by kind as the page draws them, and then by send order.
    flown: BTreeMap<(Kind, u32), Flown>,
    /// The steps in which held messages are shown at each position, whichever message represents the queue.
    held: BTreeMap<HeldKey, (Vec<Shape>, Seen)>,
    /// The timer arcs, keyed by their monitor's position and their color.
    timers: BTreeMap<(u32, u32, &'static str), (f32, Steps<f32>)>,
    /// The time of the note that is currently shown.
    told: Option<Time>,
    still: Option<Vec<Shape>>,
}

/// The bits of a held message's coordinates, its kind and its queue.
type HeldKey = (u32, u32, Kind, Queue);

impl<'a> Recorder<'a> {
    pub fn new(player: &Player, shot: &'a Shot) -> Self {
        let scenario = player.scenario();
        let texts =
            scenario.notes.iter().enumerate().map(|(index, note)| (note.at, scenario.note_in(index, shot.lang)));
        let shown = texts.clone().filter(|(at, _)| shot.notes && *at <= shot.to);
        let lines = shown.map(|(_, text)| note_lines(text, shot).len()).max();
        let notes = lines.map_or(0.0, |lines| lines as f32 * NOTE_LINE + 1.5 * MARGIN);
        let ring = (shot.width * 0.6).clamp(240.0, 480.0);
        let height = shot.height.map_or(ring, |height| (height - notes - PROGRESS).max(240.0));

        Self {
            shot,
            title: title(player.scenario(), shot.lang).to_owned(),
            label: image_label(scenario, shot.lang).map(Line::plain).unwrap_or_default(),
            notes: texts.map(|(at, text)| (at.0 / 1_000, text.to_owned())).collect(),
            discs: Vec::new(),
            stage: (shot.width, height),
            height: height + notes + PROGRESS,
            steps: Vec::new(),
            ring: None,
            phases: Phases::of(player),
            moving: Moving::default(),
            queued: Layers::default(),
            below: Layers::default(),
            follows: Layers::default(),
            above: Layers::default(),
            flown: BTreeMap::new(),
            held: BTreeMap::new(),
            timers: BTreeMap::new(),
            told: None,
            still: None,
        }
    }

    /// Captures a frame at the player's current time.
    pub fn record(&mut self, player: &Player) {
        let (step, now) = (self.steps.len(), player.now());
        self.steps.push(now);
        if let Some(ring) = &self.ring {
            self.moving.update(&ring.scene, &ring.layout, now, false);
            self.follow(step);
        }
        self.phases.update(player);
        let scene = Scene { focus: self.phases.focus(player), ..gather(player) };
        let rests = resting(&scene);
        let (ring, is_new) = match self.ring.take().filter(|ring| ring.rests == rests) {
            Some(ring) => (Ring { scene, ..ring }, false),
            None => (self.draw(scene, rests), true),
        };
        if step == 0 {
            self.discs = ring.layout.spots.iter().map(|spot| (spot.x, spot.y)).collect();
        }
        self.moving.update(&ring.scene, &ring.layout, now, false);
        let queued = queue_label(&ring.scene, &ring.layout, self.shot.lang);
        self.queued.show_in_any_order(step, queued.as_slice());
        let told = player.note().map(|note| note.at);
        let is_still = self.still.is_none() && now >= self.shot.still;
        if is_new || is_still || told != self.told {
            self.told = told;
            let above = [&ring.above[..], &self.note(player)].concat();
            if is_still {
                let moving = self.moving.shapes();
                self.still = Some([&ring.below[..], &ring.follows, queued.as_slice(), &moving, &above].concat());
            }
            self.below.show(step, &ring.below);
            self.follows.show_in_any_order(step, &ring.follows);
            self.above.show(step, &above);
        }
        self.ring = Some(ring);
        self.follow(step);
        self.hold(step);
    }

    fn draw(&self, scene: Scene, rests: Scene) -> Ring {
        let mut headline = self.label.clone();
        headline.append(&stage_verdict(&scene, scene.now, self.shot.lang).headline);
        let headline = Shape::text(headline, (MARGIN, 34.0), HEAD);
        let room = Room {
            width: self.stage.0,
            height: self.stage.1,
            text: self.shot.text,
            clear: vec![room_of(&headline, self.shot.text)],
        };
        let layout = Layout::new(&room, &scene, self.shot.lang);
        let picture = StagePicture::new(&rests, &layout, self.shot.lang);
        let links = picture.links.into_iter().flat_map(|link| link.shapes);
        let below = picture.back.into_iter().chain(links).collect();
        let discs = picture.discs.into_iter().flat_map(|disc| disc.shapes.into_iter().chain(disc.words));
        let above = std::iter::once(headline).chain(discs).collect();
        Ring { below, follows: picture.follows, above, scene, rests, layout }
    }

    fn note(&self, player: &Player) -> Vec<Shape> {
        let Some(note) = player.note_in(self.shot.lang).filter(|_| self.shot.notes) else {
            return Vec::new();
        };
        let lines = note_lines(note, self.shot).into_iter().zip(1_u8..);
        let base = |nth: u8| self.stage.1 + f32::from(nth) * NOTE_LINE;
        lines.map(|(line, nth)| Shape::text(line, (MARGIN, base(nth)), NOTE)).collect()
    }

    /// Records the positions of messages and timer arcs at this step.
    fn follow(&mut self, step: usize) {
        for mark in self.moving.marks.iter().filter(|mark| !mark.held) {
            let scale = self.moving.scale;
            let flown = self.flown.entry((mark.kind, mark.id));
            let flown = flown.or_insert_with(|| Flown { scale, looks: Vec::new(), way: Vec::new() });
            let label = mark.label.filter(|_| !self.shot.as_on_page || mark.emphasis == Emphasis::Strong);
            flown.looks.push((mark.emphasis, label));
            flown.way.push((step, (mark.x, mark.y)));
        }
        for sweep in &self.moving.sweeps {
            let key = (sweep.at.0.to_bits(), sweep.at.1.to_bits(), sweep.hue);
            let (_, parts) = self.timers.entry(key).or_insert((self.moving.arc, Vec::new()));
            parts.push((step, sweep.part));
        }
    }

    /// Records the messages that are held at this step.
    fn hold(&mut self, step: usize) {
        for mark in self.moving.marks.iter().filter(|mark| mark.held) {
            let key = (mark.x.to_bits(), mark.y.to_bits(), mark.kind, mark.queue);
            let glyph = || {
                let mut shapes = message(mark.kind, self.moving.scale, Emphasis::Normal, None);
                shapes.extend(mark.queue.label((0.0, 0.0), self.moving.scale));
                shapes
            };
            let (_, seen) = self.held.entry(key).or_insert_with(|| (glyph(), Vec::new()));
            match seen.last_mut().filter(|last| last.end >= step) {
                Some(last) => last.end = step + 1,
                None => seen.push(step..step + 1),
            }
        }
    }

    /// The phases as of the last recorded step.
    pub const fn phases(&self) -> &Phases {
        &self.phases
    }

    /// Builds the animation. `times` gives each step's start in milliseconds.
    pub fn develop(self, times: &[u32]) -> Film {
        let end = times.last().copied().unwrap_or_default();
        let length = end + END_MS;
        let time = |step: usize| times.get(step).copied().unwrap_or(length);
        // Rounding drops states that are too brief to read, which keeps the file small.
        let rounded =
            |step: usize| if time(step) < length { (time(step) + TICK_MS / 2) / TICK_MS * TICK_MS } else { length };
        let rest = |(shape, seen): (Shape, Seen)| {
            let mut spans: Vec<Range<u32>> = Vec::new();
            for span in seen.into_iter().map(|steps| rounded(steps.start)..rounded(steps.end)) {
                match spans.last_mut().filter(|last| last.end == span.start) {
                    Some(last) => last.end = span.end,
                    None if span.is_empty() => {}
                    None => spans.push(span),
                }
            }
            Act::Rests(shape, spans)
        };
        let layers = [self.below, self.follows, self.queued];
        let mut acts: Vec<Act> = layers.into_iter().flat_map(Layers::into_shapes).map(rest).collect();
        for ((x, y, hue), (radius, parts)) in self.timers {
            let circle = Shape::circle(Pen::line(hue, 2.0), (f32::from_bits(x), f32::from_bits(y)), radius);
            let mut values = Vec::new();
            for running in parts.chunk_by(|one, next| next.0 <= one.0 + 1) {
                let (from, to) = (time(running[0].0), time(running[running.len() - 1].0));
                if to > from + 150 {
                    values.push((from, [0.0; 2]));
                    // A timer that restarts in quick succession would flicker, so it is shown as full.
                    for cycle in running.chunk_by(|one, next| next.1 <= one.1) {
                        let is_brief = time(cycle[cycle.len() - 1].0) < time(cycle[0].0) + 2 * TICK_MS;
                        let shown = |part: f32| if is_brief { cycle[0].1 } else { part };
                        values.extend(cycle.iter().map(|(step, part)| (time(*step), [shown(*part), 0.0])));
                    }
                    values.push((to, [0.0; 2]));
                }
            }
            if !values.is_empty() {
                acts.push(Act::RunsDown(circle, Track::new(values, 0.05)));
            }
        }
        for ((x, y, ..), (shapes, seen)) in self.held {
            let at = [f32::from_bits(x), f32::from_bits(y)];
            let stays = |steps: Range<usize>| Track(vec![(time(steps.start), at), (time(steps.end), at)]);
            acts.extend(seen.into_iter().map(|steps| Act::Moves(shapes.clone(), stays(steps))));
        }
        for ((kind, _), flown) in self.flown {
            let Some(&(emphasis, label)) = flown.looks.get(flown.looks.len() / 2) else { continue };
            let least_ms = if emphasis == Emphasis::Dimmed { DIMMED_FLIGHT_LEAST_MS } else { FLIGHT_LEAST_MS };
            // A gap in the steps means that the message was held.
            for way in flown.way.chunk_by(|one, next| next.0 <= one.0 + 1) {
                let way: Vec<_> = way.iter().map(|(step, (x, y))| (time(*step), [*x, *y])).collect();
                if way[way.len() - 1].0 >= way[0].0 + least_ms {
                    acts.push(Act::Moves(message(kind, flown.scale, emphasis, label), Track::new(way, 1.5)));
                }
            }
        }
        acts.extend(self.above.into_shapes().into_iter().map(rest));
        let (width, foot) = (self.shot.width, self.height - PROGRESS);
        if !self.shot.as_on_page {
            let bar = Shape::filled_box("ink-3", [0.0, 0.0, width, PROGRESS]);
            acts.push(Act::Moves(vec![bar], Track(vec![(0, [-width, foot]), (length, [0.0, foot])])));
        }
        acts.retain(|act| !matches!(act, Act::Rests(_, seen) if seen.is_empty()));
        let clock = self.steps.iter().enumerate().map(|(step, at)| (time(step), [at.0 as f32 / 1_000.0, 0.0]));
        Film {
            size: (width, self.height),
            title: self.title,
            length,
            still: self.still.unwrap_or_default(),
            notes: self.notes,
            discs: self.discs,
            clock: Track::new(clock.collect(), 2.0),
            acts,
        }
    }
}

/// Returns a copy of the scene without countdowns and messages in flight.
fn resting(scene: &Scene) -> Scene {
    let now = scene.now;
    let mut scene = Scene {
        now: Time::ZERO,
        flights: Vec::new(),
        more: Default::default(),
        last_deed: None,
        because: None,
        focus: Focus::default(),
        ..scene.clone()
    };
    for mon in &mut scene.monitors {
        mon.overlay = mon.overlay.frozen(now);
        mon.timer = mon.timer.map(|timer| crate::view::TimerScene { at: None, ..timer });
    }
    scene
}

fn note_lines(text: &str, shot: &Shot) -> Vec<Line> {
    wrapped(&note::line(text), shot.width - 2.0 * MARGIN, NOTE.size, shot.text)
}

/// A message, drawn around the origin.
fn message(kind: Kind, scale: f32, emphasis: Emphasis, label: Option<MessageLabel>) -> Vec<Shape> {
    let scale = scale * emphasis.scale();
    let halo = (emphasis != Emphasis::Dimmed).then(|| Shape::circle(Pen::fill("bg"), (0.0, 0.0), 10.5 * scale));
    let glyph = Shape::path(emphasis.pen(kind), glyph::of(kind).path, [0.0, 0.0, 0.0, scale]);
    halo.into_iter().chain([glyph]).chain(label.map(|label| label.shape((0.0, 0.0)))).collect()
}
