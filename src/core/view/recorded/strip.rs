//! The run by time: a lane a monitor, elections with their numbers, outages, and the time of day below.

use std::num::NonZeroU32;

use serde::{Deserialize, Serialize};

use super::scene::{is_hatched, state};
use super::{Known, Recorded};
use crate::input::logs::{Instant, Kind, State as Was, Stretch, When};
use crate::mon::{MonId, Span, Time};
use crate::sim::EventId;
use crate::text::{Lang, Phrase};
use crate::view::draw::text_width::text_width;
use crate::view::draw::{Anchor, Form, Pen, Shape, Type, svg};
use crate::view::timeline::facts::Step;
use crate::view::timeline::picture::GUTTER;
use crate::view::timeline::scale::{SUB, ZOOM_MAX, ZOOM_MIN};
use crate::view::timeline::{Facts, Folding, Heights, Landmark, Notes, Room, Scale, Strip};
use crate::view::wording::Line;

/// How long an election usually takes: so much time is as wide as a message of a simulated run.
const USUAL: Span = Span::from_secs(2);

/// Above the lanes: the numbers of elections. Below them: the axis.
const HEAD: f32 = 20.0;
const AXIS: f32 = 24.0;
/// From one number, or one time of day, to the next.
const NUMBER: f32 = 18.0;
const CLOCK: f32 = 110.0;
/// Between the lines of a hatching.
const HATCH: f32 = 5.0;
/// What is narrower has no room for a look of its own.
const SEEN: f32 = 6.0;
/// A place of the strip and its time are told for every so many pixels.
const TOLD: f32 = 2.0;

/// No event of a simulator made it so.
const NOBODY: EventId = EventId(NonZeroU32::MIN);

/// Which part of the strip is wanted, and how.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Window {
    /// In pixels, the names included.
    pub width: f32,
    pub height: f32,
    /// How wide the font is against that of the table.
    pub text: f32,
    /// How close one looks, in millionths; `None`: all of it is in sight.
    pub zoom: Option<u64>,
    /// An instant in milliseconds, and where it is to stand.
    pub pinned: (u64, f32),
    /// Are quiet times shortened?
    pub squeezed: bool,
}

#[derive(Clone, Debug, Serialize)]
pub struct RecordedStrip {
    pub svg: String,
    /// Places and their milliseconds, in order.
    pub clock: Vec<(f32, u64)>,
    pub zoom: u64,
}

/// What marks stand for is said elsewhere.
impl Notes for Recorded {
    fn note(&self, _: &Landmark, _: Lang) -> String {
        String::new()
    }
}

impl Recorded {
    pub(super) fn facts(&self) -> Facts {
        let names = self.mons.iter().map(|mon| self.run.name(*mon).to_owned()).collect();
        let mut facts = Facts::new(names, Folding::new(USUAL, USUAL));
        for (id, mon) in (0..).zip(&self.mons) {
            for stretch in self.run.states.get(*mon).into_iter().flatten() {
                let at = self.time(stretch.from);
                let step = Step { at, event: NOBODY, state: state(stretch.state), epoch: None, boots: false };
                facts.step(MonId(id), step);
            }
        }
        for election in &self.run.elections {
            facts.open(self.time(election.at), self.time(election.won_at.unwrap_or(election.at)));
        }
        for (.., When { from, .. }) in self.run.incidents() {
            facts.open(self.time(from), self.time(from));
        }
        let outages = self.run.outages.iter();
        let turns = outages.flat_map(|outage| [(Some(outage.from), false), (outage.to, true)]);
        facts.set_writable(turns.filter_map(|(at, is_writable)| Some((self.time(at?), is_writable))).collect());
        facts.until = self.end;
        facts
    }

    /// The closest zoom at which everything fits.
    fn fitting(&self, squeezed: bool, width: f32) -> u64 {
        let fits = |zoom| {
            Scale::new(self.facts.folding(), squeezed, zoom, self.end).x(self.end) <= (width * SUB as f32) as i64
        };
        let (mut low, mut high) = (ZOOM_MIN, ZOOM_MAX);
        while high - low > low / 1_000 + 1 {
            let middle = u64::midpoint(low, high);
            if fits(middle) { low = middle } else { high = middle }
        }
        low
    }

    /// A part of the strip, as SVG for a page whose style sheet knows the colours.
    pub fn strip(&self, window: &Window, lang: Lang) -> RecordedStrip {
        let width = (window.width - GUTTER).max(60.0);
        let room = Room { width, height: window.height - HEAD - AXIS, text: window.text, bare: true };
        let folding = self.facts.folding();
        let fitting = self.fitting(window.squeezed, width);
        let zoom = window.zoom.unwrap_or(fitting).clamp(fitting, ZOOM_MAX);
        let scale = Scale::new(folding, window.squeezed, zoom, self.end);
        let most = (scale.x(self.end) - (width * SUB as f32) as i64).max(0);
        let (at, x) = window.pinned;
        let left = (scale.x(Time::from_ms(at)) - ((x - GUTTER) * SUB as f32) as i64).clamp(0, most);
        let strip = Strip::new(self, &self.facts, scale, left, room, lang);
        let draw = Draw { recorded: self, strip, heights: strip.heights(), room, lang };
        let mut shapes = strip.picture(0.0, width).shapes(false);
        draw.known(&mut shapes);
        draw.elections(&mut shapes);
        draw.incidents(&mut shapes);
        shapes.iter_mut().for_each(|shape| shape.move_by(0.0, HEAD));
        draw.axis(&mut shapes, window.height - AXIS, window.squeezed);
        for left in [-GUTTER, width] {
            shapes.push(Shape::filled_box("panel", [left, 0.0, GUTTER, window.height]));
        }
        draw.names(&mut shapes);
        shapes.iter_mut().for_each(|shape| shape.move_by(GUTTER, 0.0));
        let places = (0..=(width / TOLD) as u16).map(|place| f32::from(place) * TOLD);
        RecordedStrip {
            svg: shapes.iter().map(svg::element).collect(),
            clock: places.map(|x| (x + GUTTER, strip.time(x).0 / 1_000)).collect(),
            zoom,
        }
    }
}

struct Draw<'a> {
    recorded: &'a Recorded,
    strip: Strip<'a>,
    heights: Heights,
    room: Room,
    lang: Lang,
}

impl Draw<'_> {
    fn x(&self, at: Instant) -> f32 {
        self.strip.x(self.recorded.time(at))
    }

    /// From when to when the strip goes.
    fn in_sight(&self) -> (Instant, Instant) {
        let at = |x| self.recorded.instant(self.strip.time(x));
        (at(-SEEN), at(self.room.width + SEEN))
    }

    /// Hatches what is concluded, and puts a question mark where nobody knows.
    fn known(&self, out: &mut Vec<Shape>) {
        let (from, to) = self.in_sight();
        let mut hatching = Vec::new();
        for (id, mon) in (0..).zip(&self.recorded.mons) {
            let states = &self.recorded.run.states[*mon];
            let y = self.heights.lane(MonId(id));
            let first = states.partition_point(|stretch| stretch.to < from);
            for stretch in states[first..].iter().take_while(|stretch| stretch.from <= to) {
                let (left, right) = (self.x(stretch.from).max(0.0), self.x(stretch.to).min(self.room.width));
                if right - left < SEEN {
                    continue;
                }
                if Known::from(stretch.is) == Known::Unknown {
                    let look = Type::new("ink-2", 12.0).weight(600).anchor(Anchor::Middle);
                    let mut mark = Shape::text(Line::plain("?"), ((left + right) / 2.0, y + 4.0), look);
                    mark.pen = mark.pen.edged("panel", 6.0);
                    out.push(mark);
                } else if is_hatched(stretch) {
                    let half = self.half(stretch);
                    let mut x = left - left % HATCH;
                    while x < right {
                        hatching.push([x - half / 2.0, y + half, x + half / 2.0, y - half]);
                        x += HATCH;
                    }
                }
            }
        }
        out.push(Shape::new(Form::Lines, Pen::line("panel", 1.75), hatching));
    }

    /// Half the height of a lane in that state, and a little more.
    fn half(&self, stretch: &Stretch) -> f32 {
        let height = if stretch.state == Was::Peon { self.heights.thin } else { self.heights.bar };
        height / 2.0 + 1.0
    }

    fn elections(&self, out: &mut Vec<Shape>) {
        let (from, to) = self.in_sight();
        let elections = &self.recorded.run.elections;
        let first = elections.partition_point(|election| election.at < from);
        let look = Type::new("electing-ink", 12.0).weight(600).anchor(Anchor::Middle);
        let (top, bottom) = (self.heights.top - 4.0, self.heights.bottom);
        let (mut lines, mut free) = (Vec::new(), f32::MIN);
        for (place, election) in elections.iter().enumerate().skip(first).take_while(|(_, other)| other.at <= to) {
            let x = self.x(election.won_at.unwrap_or(election.at));
            if lines.last().is_none_or(|last: &[f32; 4]| x - last[0] >= 1.0) {
                lines.push([x, top, x, bottom]);
            }
            let number = (place + 1).to_string();
            let half = text_width(&number, 12.0, true, self.room.text) / 2.0;
            if x - half >= free {
                out.push(Shape::text(Line::plain(number), (x, -6.0), look));
                free = x + half + NUMBER / 3.0;
            }
        }
        out.push(Shape::new(Form::Lines, Pen::line("electing", 2.0), lines));
    }

    /// A dot where a process starts, a cross where one ends or goes missing.
    fn incidents(&self, out: &mut Vec<Shape>) {
        let (from, to) = self.in_sight();
        let mut last = (usize::MAX, f32::MIN);
        let (mut starts, mut ends) = (Vec::new(), Vec::new());
        for (kind, mons, when) in self.recorded.run.incidents() {
            let at = if kind == Kind::Restart { when.from } else { when.to };
            let Some(id) = mons.first().and_then(|mon| self.recorded.mon(*mon)) else { continue };
            if at < from || at > to {
                continue;
            }
            let (x, y) = (self.x(at), self.heights.lane(id));
            if last.0 == id.index() && x - last.1 < 2.0 {
                continue;
            }
            last = (id.index(), x);
            match kind {
                Kind::Restart => starts.push([x, y, 4.5, 1.0]),
                Kind::Stop
                | Kind::Crash
                | Kind::DiskFull
                | Kind::OutOfMemory
                | Kind::Shutdown
                | Kind::Lost
                | Kind::Freeze => {
                    ends.extend([[x - 4.0, y - 4.0, x + 4.0, y + 4.0], [x + 4.0, y - 4.0, x - 4.0, y + 4.0]]);
                }
                _ => {}
            }
        }
        out.push(Shape::new(Form::Lines, Pen::line("fault", 2.0), ends));
        out.push(Shape::new(Form::Circles, Pen::fill("ink").edged("panel", 1.0), starts));
    }

    fn axis(&self, out: &mut Vec<Shape>, y: f32, squeezed: bool) {
        let line = Pen::line("edge", 1.0);
        out.push(Shape::line(line, (0.0, y), (self.room.width, y)));
        let look = Type::new("ink-2", 11.0).anchor(Anchor::Middle);
        let mut say = |x: f32, at: Time| {
            let words = self.recorded.clock(at);
            let half = text_width(&words, 11.0, false, self.room.text) / 2.0;
            out.push(Shape::line(line, (x, y), (x, y + 4.0)));
            let x = x.clamp(half, (self.room.width - half).max(half));
            out.push(Shape::text(Line::plain(words), (x, y + 16.0), look));
        };
        if squeezed {
            // Where things happen, times are close to each other; where it is quiet, far apart.
            let count = (self.room.width / CLOCK) as u16;
            let step = self.room.width / f32::from(count.max(1));
            for x in (0..=count).map(|place| f32::from(place) * step) {
                say(x, self.strip.time(x));
            }
            return;
        }
        let (from, to) = (self.strip.time(0.0), self.strip.time(self.room.width));
        let least = (to.since(from).0 as f32 * CLOCK / self.room.width) as u64;
        let step = STEPS.into_iter().map(|seconds| seconds * 1_000_000).find(|step| *step >= least);
        let step = step.unwrap_or_else(|| least.div_ceil(DAY) * DAY) as i64;
        let begin = self.recorded.begin.0;
        let mut at = (begin + from.0 as i64).div_euclid(step) * step;
        while at <= begin + to.0 as i64 {
            if at >= begin + from.0 as i64 {
                let time = self.recorded.time(Instant(at));
                say(self.strip.x(time), time);
            }
            at += step;
        }
    }

    fn names(&self, out: &mut Vec<Shape>) {
        let look = Type::new("ink-2", 12.0).anchor(Anchor::End);
        for (id, mon) in (0..).zip(&self.recorded.mons) {
            let name = Phrase::Mon.with("mon", self.recorded.run.name(*mon)).line(self.lang);
            out.push(Shape::text(name, (-8.0, HEAD + self.heights.lane(MonId(id)) + 4.0), look));
        }
    }
}

const DAY: u64 = 86_400_000_000;

/// Round times of day, in seconds.
const STEPS: [u64; 18] =
    [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200, 86_400];
