//! The strip behind its canvases: what it knows, where somebody looks, and what has to be painted again.

use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::sim::EventId;
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::still;
use monscope_core::view::still::Window;
use monscope_core::view::timeline::scale::{SUB, ZOOM_MAX, ZOOM_ONE};
use monscope_core::view::timeline::{Facts, Family, Folding, Room, Scale, Strip, facts_of};
use monscope_core::view::wording::Lang;
use web_sys::{Element, HtmlElement};

use crate::page::browser::{put_at, zoom_of};
use crate::page::stage::canvas::{Canvas, text_scale, theme_of};
use crate::page::state::RunHandle;

/// How far before the present, in pixels, what is painted may change with the next event: flights land, folds open.
const LIVE: f32 = 300.0;

/// While time passes, the strip grows in steps of so many pixels.
const GROWS: f32 = 3.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Viewport {
    /// Is every second as wide as any other?
    pub real_time: bool,
    /// In millionths.
    pub zoom: u64,
    /// What stands at the left edge, in 256ths of a pixel from 0 s.
    pub left: i64,
}

#[derive(Clone, PartialEq)]
struct Painted {
    view: Viewport,
    size: (f32, f32),
    moved: u32,
    known: u32,
    until: Time,
    dense: bool,
    /// Playback repaints only the recent part, which can leave a centred label stale. Pausing repaints everything.
    playing: bool,
    kin: Option<EventId>,
}

pub(super) struct Board {
    facts: Facts,
    /// Which run the facts are of.
    version: Option<(u32, u32)>,
    pub view: Viewport,
    follows: bool,
    now: Time,
    pub(super) bare: bool,
    text: f32,
    parts: Parts,
    painted: Option<Painted>,
    /// For which length and size the whole run was painted, and up to which pixel.
    whole_painted: Option<(Time, (f32, f32), i32)>,
    kin: Option<(EventId, Family)>,
    lang: Lang,
}

/// The elements that a board paints on and moves.
pub(super) struct Parts {
    pub(super) lanes: Canvas,
    pub(super) whole: Canvas,
    pub(super) head: Marker,
    /// What makes pale what lies after it.
    pub(super) after: Marker,
    /// What is played again and again.
    pub(super) section: Marker,
    /// The ring round the event whose family stands out.
    pub(super) spot: Marker,
    /// The frame round what is in sight of the whole run.
    pub(super) frame: Marker,
}

/// An element over a canvas. It is touched only when it moves by a whole pixel: nothing else has to be drawn for what
/// nobody sees.
pub(super) struct Marker {
    element: HtmlElement,
    placed: Option<(i32, i32)>,
}

impl Marker {
    pub(super) const fn new(element: HtmlElement) -> Self {
        Self { element, placed: None }
    }

    /// Calls `place` with the element when it is to stand somewhere else; `None` hides it.
    fn show(&mut self, at: Option<(f32, f32)>, place: fn(&HtmlElement, f32, f32)) {
        let at = at.map(|(x, y)| (x as i32, y as i32));
        if std::mem::replace(&mut self.placed, at) != at {
            self.element.set_hidden(at.is_none());
            if let Some((x, y)) = at {
                place(&self.element, x as f32, y as f32);
            }
        }
    }
}

/// Lets an element begin at a place; it has this width, unless that is 0.
fn stretch(element: &HtmlElement, x: f32, width: f32) {
    let px = |length| tenths(length) + "px";
    let style = element.style();
    // Setting a known property to a length is never refused.
    let _ = style.set_property("transform", &["translateX(", &px(x), ")"].concat());
    if width > 0.0 {
        let _ = style.set_property("width", &px(width));
    }
}

impl Board {
    pub(super) fn new(lang: Lang, parts: Parts) -> Self {
        Self {
            facts: Facts::new(Vec::new(), Folding::default()),
            version: None,
            view: Viewport { real_time: false, zoom: ZOOM_ONE, left: 0 },
            follows: true,
            now: Time::ZERO,
            bare: false,
            text: 0.9,
            parts,
            painted: None,
            whole_painted: None,
            kin: None,
            lang,
        }
    }

    /// Reads the colours and the font anew; everything is to be painted again.
    pub(super) fn read_theme(&mut self, strip: &Element) {
        let Some(theme) = theme_of(strip) else {
            return;
        };
        for canvas in [&mut self.parts.lanes, &mut self.parts.whole] {
            canvas.dress(&theme);
            canvas.zoom = zoom_of(strip);
        }
        self.text = text_scale(&theme.font);
        self.stale();
    }

    /// Takes the sizes of its two canvases, in CSS pixels. `bare`: lanes only.
    pub(super) fn set_sizes(&mut self, lanes: (f32, f32), whole: (f32, f32), bare: bool) {
        self.bare = bare;
        (self.parts.lanes.size, self.parts.whole.size) = (lanes, whole);
        self.stale();
    }

    fn stale(&mut self) {
        self.painted = None;
        self.whole_painted = None;
    }

    pub(super) fn strip<'a>(&'a self, player: &'a Player) -> Strip<'a> {
        let (width, height) = self.parts.lanes.size;
        let room = Room { width, height, text: self.text, bare: self.bare };
        let scale = self.scale(player);
        Strip::new(player, &self.facts, scale, self.view.left, room, self.lang)
    }

    /// What a picture has to show to look like the strip, and how wide it is then; `None`: there are lanes only.
    pub(super) fn seen(&self) -> Option<(Window, f32)> {
        let Viewport { real_time, zoom, left } = self.view;
        let window = Window { real_time, zoom, left: Some(left) };
        (!self.bare && self.width() > 0.0).then(|| (window, still::width(self.width())))
    }

    pub(super) fn width(&self) -> f32 {
        self.parts.lanes.size.0
    }

    fn scale<'a>(&'a self, player: &Player) -> Scale<'a> {
        let until = player.known_until();
        Scale::new(self.facts.folding(), !self.view.real_time, self.view.zoom, until)
    }

    // -- moving

    /// Changes the scale; the present keeps its place, if it is in sight.
    pub(super) fn set_real_time(&mut self, player: &Player, real_time: bool) {
        if self.view.real_time != real_time {
            self.view.real_time = real_time;
            self.view.zoom = ZOOM_ONE;
            self.show(player, player.now(), 0.6);
        }
    }

    /// Closer (by more than 1000 thousandths) or further away; what is at `x` stays there.
    pub(super) fn zoom(&mut self, player: &Player, x: f32, by_milli: u64) {
        let at = self.strip(player).time(x);
        let fit = self.fitting(player);
        self.view.zoom = (self.view.zoom * by_milli / 1_000).min(ZOOM_MAX).max(fit);
        self.view.left = self.scale(player).x(at) - (x * SUB as f32) as i64;
        self.keep_within(player);
    }

    pub(super) fn fit(&mut self, player: &Player) {
        self.view.zoom = self.fitting(player);
        self.view.left = 0;
        self.follows = true;
    }

    fn fitting(&self, player: &Player) -> u64 {
        let (squeezed, until) = (!self.view.real_time, player.known_until());
        Scale::fitting(self.facts.folding(), squeezed, self.width() - 8.0, until)
    }

    pub(super) fn pan(&mut self, player: &Player, by: f32) {
        self.view.left += (by * SUB as f32) as i64;
        self.keep_within(player);
        self.follows = self.sees(player);
    }

    fn sees(&self, player: &Player) -> bool {
        let x = self.strip(player).x(player.now());
        x >= 0.0 && x <= self.width()
    }

    fn keep_within(&mut self, player: &Player) {
        let end = self.scale(player).x(player.known_until());
        let window = (self.width() * SUB as f32) as i64;
        self.view.left = self.view.left.min(end - window / 2).max(0);
    }

    /// Brings an instant to a part of the width.
    pub(super) fn show(&mut self, player: &Player, at: Time, part: f32) {
        let x = self.scale(player).x(at);
        self.view.left = x - (self.width() * part * SUB as f32) as i64;
        self.keep_within(player);
        self.follows = self.sees(player);
    }

    pub(super) const fn follow(&mut self) {
        self.follows = true;
    }

    /// Lets the family of an event stand out, or none.
    pub(super) fn set_kin(&mut self, player: &Player, event: Option<EventId>) {
        if self.kin.as_ref().map(|(id, _)| *id) != event {
            self.kin = event.map(|id| (id, Family::of(player, id)));
        }
    }

    // -- painting

    /// Brings everything up to date; called as often as countdowns move on, and whenever the picture changed.
    pub(super) fn update(&mut self, run: &RunHandle) {
        let Parts { lanes, whole, .. } = &mut self.parts;
        if lanes.follow_screen() | whole.follow_screen() {
            self.stale();
        }
        run.look(|player| {
            self.learn(player, (run.revision().loads, player.forks()));
            self.go_along(player, run.playing());
            // Canvases first: where the page paints them they ask for fonts, and wait for every change before that.
            self.paint(player, run.playing());
            self.paint_whole(player);
            self.place_markers(player, run.section());
        });
    }

    fn learn(&mut self, player: &Player, version: (u32, u32)) {
        if self.version != Some(version) {
            if self.version.is_none_or(|known| known.0 != version.0) {
                self.view.left = 0;
                self.view.zoom = ZOOM_ONE;
                self.follows = true;
            }
            self.version = Some(version);
            self.facts = facts_of(player);
            self.kin = None;
            self.stale();
        }
        self.facts.read(player);
    }

    /// Keeps the present in sight: page by page, so that nothing has to be painted anew at every frame.
    fn go_along(&mut self, player: &Player, playing: bool) {
        let width = self.width();
        if width <= 0.0 {
            return;
        }
        if self.bare {
            self.fit(player);
        }
        let now = player.now();
        let moved = std::mem::replace(&mut self.now, now) != now;
        let x = self.strip(player).x(now);
        if self.follows && moved && !self.bare {
            let most = if playing { width * 0.92 } else { width };
            if x > most || x < 0.0 {
                let part = match x {
                    x if x < 0.0 => 0.5,
                    _ if playing => 0.6,
                    _ => 0.85,
                };
                self.show(player, now, part);
            }
        }
    }

    fn place_markers(&mut self, player: &Player, section: Option<(Time, Time)>) {
        let (width, now) = (self.width(), player.now());
        let strip = self.strip(player);
        let x = strip.x(now).min(width + 20.0).max(-20.0);
        let is_known = player.known_until() > now;
        let section = section.map(|(from, to)| {
            let x = strip.x(from).max(-4.0);
            (x, (strip.x(to).min(width + 4.0) - x).max(1.0))
        });
        let spot = self.kin.as_ref().and_then(|(id, _)| {
            let event = player.known_event(*id)?;
            let (x, y) = (strip.x(event.at), strip.heights().lane(event.mon?));
            (x > -20.0 && x < width + 20.0 && !self.bare).then_some((x, y))
        });
        self.parts.head.show(Some((x, 0.0)), stretch);
        self.parts.after.show(is_known.then_some((x, 0.0)), stretch);
        self.parts.section.show(section, stretch);
        self.parts.spot.show(spot, put_at);
    }

    fn paint(&mut self, player: &Player, playing: bool) {
        let canvas = &self.parts.lanes;
        if canvas.size.0 <= 0.0 {
            return;
        }
        let strip = self.strip(player);
        let wanted = Painted {
            view: self.view,
            size: canvas.size,
            moved: self.facts.moved(),
            known: self.facts.upto(),
            until: player.known_until(),
            dense: strip.ends_dense(),
            playing,
            kin: self.kin.as_ref().map(|(id, _)| *id),
        };
        let width = canvas.size.0;
        let from = match &self.painted {
            Some(painted) if *painted == wanted => width,
            Some(painted) => {
                let grown = Painted { known: wanted.known, until: wanted.until, ..painted.clone() };
                let (before, after) = (strip.x(painted.until), strip.x(wanted.until));
                if grown != wanted || !playing {
                    0.0
                } else if after - before < GROWS && painted.known + 40 > wanted.known {
                    width
                } else {
                    strip.live_from(painted.until) - LIVE
                }
            }
            None => 0.0,
        };
        if from >= width {
            return;
        }
        let from = from.max(0.0);
        let mut shapes = strip.picture(from, width).shapes(self.kin.is_some());
        if let Some((_, family)) = &self.kin {
            shapes.extend(strip.family(family, from, width).shapes(false));
        }
        canvas.paint(&shapes, (from, width));
        self.painted = Some(wanted);
    }

    /// The whole run in real time, and the frame round what is in sight.
    fn paint_whole(&mut self, player: &Player) {
        let canvas = &self.parts.whole;
        if canvas.size.0 <= 0.0 {
            return;
        }
        // It grows in steps, so that it isn't painted anew for every event.
        let until = player.known_until().0.max(1_000_000);
        let step = until.next_power_of_two() / 16;
        let room_for = Time(until.next_multiple_of(step.max(1_000_000)));
        let (width, height) = canvas.size;
        let zoom = Scale::fitting(self.facts.folding(), false, width, room_for);
        let scale = Scale::new(self.facts.folding(), false, zoom, room_for);
        let x = |at| scale.x(at) as f32 / SUB as f32;
        let wanted = (room_for, canvas.size, x(Time(until)) as i32);
        let from = match self.whole_painted {
            Some(painted) if (painted.0, painted.1) == (wanted.0, wanted.1) => painted.2,
            _ => i32::MIN,
        };
        // Pixel by pixel: nothing changes there but at its end.
        if from != wanted.2 {
            let room = Room { width, height, text: self.text, bare: true };
            let strip = Strip::new(player, &self.facts, scale, 0, room, self.lang);
            let from = (from.max(2) - 2) as f32;
            let shapes = strip.picture(from, width).shapes(false);
            canvas.paint(&shapes, (from, width));
            self.whole_painted = Some(wanted);
        }
        let strip = self.strip(player);
        let (from, to) = (strip.time(0.0), strip.time(self.width()));
        let placed = (x(from), (x(to) - x(from)).max(4.0));
        self.parts.frame.show(Some(placed), stretch);
    }

    pub(super) fn time_of_whole(&self, x: f32) -> Option<Time> {
        let (room_for, (width, _), _) = self.whole_painted?;
        let zoom = Scale::fitting(self.facts.folding(), false, width, room_for);
        let scale = Scale::new(self.facts.folding(), false, zoom, room_for);
        Some(scale.time((x * SUB as f32) as i64))
    }
}
