//! Paints the timeline's canvases incrementally, and manages its viewport.

use monscope_core::internal::PhaseBar;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::sim::EventId;
use monscope_core::view::still::Window;
use monscope_core::view::timeline::scale::{SUB, ZOOM_MAX, ZOOM_MIN, ZOOM_ONE};
use monscope_core::view::timeline::{Facts, Family, Folding, Room, Scale, Strip, Style};
use monscope_core::view::wording::Lang;
use monscope_core::view::{Source, still};
use web_sys::Element;

use super::marker::{Marker, set_length, stretch};
use crate::page::browser::{put_at, zoom_of};
use crate::page::stage::canvas::{Canvas, text_scale, theme_of};
use crate::page::state::RunHandle;

/// The width before the playhead that a new event can change, as messages arrive and compressed periods expand.
const LIVE: f32 = 300.0;

/// During playback, the timeline grows in steps of this width.
const GROWS: f32 = 3.0;

/// The minimum heights in pixels of the full style, and of the compact style, which shows only lanes and waits.
const MIN_FULL_HEIGHT: f32 = 90.0;
const MIN_COMPACT_HEIGHT: f32 = 52.0;

/// Below this height, the timeline of a compared run has no room for an axis.
const MIN_ALIGNED_HEIGHT: f32 = 40.0;

/// The minimum lane spacing in pixels at which labels do not overlap.
const MIN_NAMED_PITCH: f32 = 9.0;

/// A scale that fits everything is chosen for a multiple of this width in pixels, so that it rarely changes.
const FIT_STEP: i64 = 48;

/// The rightmost position of the playhead while a question is open, as a fraction of the width.
const QUESTION_POSITION: f32 = 0.45;

/// The page state that affects how the timeline is drawn.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Mode {
    pub presents: bool,
    pub tells_story: bool,
    /// Whether a question is open.
    pub is_locked: bool,
    /// Whether the playhead is being dragged, in which case the view must not move.
    pub is_dragged: bool,
    /// For one of two compared runs: where the scale that they share ends.
    pub aligned_end: Option<Time>,
    pub is_second: bool,
    /// Whether the phase bar is the axis.
    pub by_phase: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Viewport {
    /// Whether time is drawn to scale, without compressing quiet periods.
    pub real_time: bool,
    /// The zoom factor, in millionths.
    pub zoom: u64,
    /// The scroll offset from time zero, in 256ths of a pixel.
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
    /// Playback repaints only the recent part, which can leave a centered label stale. Pausing repaints everything.
    playing: bool,
    kin: Option<EventId>,
    style: Style,
    is_locked: bool,
}

pub(super) struct Board {
    facts: Facts,
    /// The load, source and fork counts of the run that `data` describes.
    version: Option<((u32, u32), u32)>,
    pub view: Viewport,
    /// The axis, if it is the phase bar. It replaces the viewport.
    bar: Option<PhaseBar>,
    follows: bool,
    now: Time,
    /// Whether all of a recording stays in view when the size or the scale changes.
    is_fitted: bool,
    mode: Mode,
    text: f32,
    parts: Parts,
    painted: Option<Painted>,
    /// The duration, canvas size and rightmost pixel that the minimap was last painted for.
    whole_painted: Option<(Time, (f32, f32), i32)>,
    kin: Option<(EventId, Family)>,
    lang: Lang,
}

/// The canvases and markers that a [`TimelineRenderer`] updates.
pub(super) struct Parts {
    pub(super) lanes: Canvas,
    pub(super) whole: Canvas,
    pub(super) head: Marker,
    /// Dims the area after the playhead.
    pub(super) after: Marker,
    /// Hides the future while a question is open.
    pub(super) cover: Marker,
    /// Tells the style sheet where the lanes begin and end.
    pub(super) margins: Marker,
    pub(super) names: Marker,
    /// Marks the range that loops.
    pub(super) section: Marker,
    /// Circles the event whose causes and effects are highlighted.
    pub(super) spot: Marker,
    /// Outlines the visible range on the minimap.
    pub(super) frame: Marker,
}

impl Board {
    pub(super) fn new(lang: Lang, parts: Parts) -> Self {
        Self {
            facts: Facts::new(Vec::new(), Folding::default()),
            version: None,
            view: Viewport { real_time: false, zoom: ZOOM_ONE, left: 0 },
            bar: None,
            follows: true,
            now: Time::ZERO,
            is_fitted: false,
            mode: Mode::default(),
            text: 0.9,
            parts,
            painted: None,
            whole_painted: None,
            kin: None,
            lang,
        }
    }

    /// Reloads the colors and the font, and invalidates both canvases.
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

    /// Sets the sizes of both canvases, in CSS pixels.
    pub(super) fn set_sizes(&mut self, lanes: (f32, f32), whole: (f32, f32)) {
        (self.parts.lanes.size, self.parts.whole.size) = (lanes, whole);
        self.stale();
    }

    fn stale(&mut self) {
        self.painted = None;
        self.whole_painted = None;
    }

    pub(super) const fn set_mode(&mut self, mode: Mode) {
        if self.mode.aligned_end.is_some() && mode.aligned_end.is_none() {
            (self.view.zoom, self.follows) = (ZOOM_ONE, true);
        }
        self.mode = mode;
    }

    fn is_bare(&self) -> bool {
        let min_height = if self.mode.aligned_end.is_some() { MIN_ALIGNED_HEIGHT } else { MIN_COMPACT_HEIGHT };
        self.parts.lanes.size.1 < min_height
    }

    fn style(&self) -> Style {
        match self.parts.lanes.size.1 {
            _ if self.mode.aligned_end.is_some() => Style::Aligned { has_axis: self.mode.is_second && !self.is_bare() },
            _ if self.facts.is_recorded() || self.is_bare() || self.bar.is_some() => Style::Full,
            _ if self.mode.presents => Style::Bar,
            ..MIN_FULL_HEIGHT => Style::Compact,
            _ => Style::Full,
        }
    }

    /// Whether the timeline always shows the whole run and cannot be zoomed.
    fn is_overview(&self) -> bool {
        self.is_bare() || self.style() != Style::Full
    }

    /// Whether the timeline shows messages and marks, which can be selected.
    pub(super) fn has_events(&self) -> bool {
        !self.is_overview() && !self.facts.is_recorded()
    }

    pub(super) fn strip<'a>(&'a self, source: &'a dyn Source) -> Strip<'a> {
        let (width, height) = self.parts.lanes.size;
        let room = Room { width, height, text: self.text, bare: self.is_bare() };
        let left = if self.bar.is_some() { 0 } else { self.view.left };
        let strip = Strip::new(source, &self.facts, self.scale(source), left, room, self.lang);
        strip.styled(self.style()).hiding_forecast(self.mode.is_locked)
    }

    /// Returns the range and width of an exported image that matches the timeline, if the timeline is zoomable.
    fn seen(&self) -> Option<(Window, f32)> {
        let Viewport { real_time, zoom, left } = self.view;
        let window = Window { real_time, zoom, left: Some(left) };
        (!self.is_overview() && self.bar.is_none() && self.width() > 0.0).then(|| (window, still::width(self.width())))
    }

    pub(super) fn width(&self) -> f32 {
        self.parts.lanes.size.0
    }

    fn scale<'a>(&'a self, source: &dyn Source) -> Scale<'a> {
        if let Some(bar) = &self.bar {
            return bar.scale(self.facts.folding(), self.width(), source.end());
        }
        match self.style() {
            Style::Full => Scale::new(self.facts.folding(), !self.view.real_time, self.view.zoom, source.end()),
            Style::Aligned { .. } => {
                Scale::new(self.facts.folding(), false, self.view.zoom, self.mode.aligned_end.unwrap_or_default())
            }
            Style::Compact | Style::Bar => Scale::of_waits(self.facts.folding(), self.view.zoom, source.end()),
        }
    }


    /// Whether the axis is the phase bar, which cannot be zoomed or panned.
    pub(super) const fn has_fixed_axis(&self) -> bool {
        self.bar.is_some()
    }

    fn update_bar(&mut self, run: &RunHandle) {
        // The axis must not change under the pointer.
        if self.mode.is_dragged && self.bar.is_some() {
            return;
        }
        let bar = self.mode.by_phase.then(|| run.phases(|phases, player| PhaseBar::of(player, phases)));
        if bar.is_none() && self.bar.is_some() {
            (self.view.zoom, self.follows, self.now) = (ZOOM_ONE, true, Time::ZERO);
        }
        if bar != self.bar {
            self.bar = bar;
            self.painted = None;
        }
    }

    /// Switches between linear and compressed time. A switch resets the zoom and scrolls to the playhead.
    pub(super) fn set_real_time(&mut self, source: &dyn Source, real_time: bool) {
        if self.view.real_time != real_time {
            self.view.real_time = real_time;
            self.view.zoom = ZOOM_ONE;
            self.is_fitted = self.facts.is_recorded();
            self.show(source, source.now(), 0.6);
        }
    }

    /// Multiplies the zoom by `factor_milli` thousandths, keeping the time at `x` in place.
    pub(super) fn zoom(&mut self, source: &dyn Source, x: f32, by_milli: u64) {
        let at = self.strip(source).time(x);
        let fit = self.fitting(source);
        self.view.zoom = (self.view.zoom * by_milli).div_ceil(1_000).min(ZOOM_MAX).max(fit);
        self.is_fitted = self.facts.is_recorded() && self.view.zoom == fit;
        self.view.left = self.scale(source).x(at) - (x * SUB as f32) as i64;
        self.keep_within(source);
    }

    pub(super) fn fit(&mut self, source: &dyn Source) {
        self.view.zoom = self.fitting(source);
        self.view.left = 0;
        self.follows = true;
        self.is_fitted = self.facts.is_recorded();
    }

    fn fitting(&self, source: &dyn Source) -> u64 {
        let (squeezed, until) = (!self.view.real_time, source.end());
        let fit = if self.facts.is_recorded() { Scale::filling } else { Scale::fitting };
        fit(self.facts.folding(), squeezed, self.width() - 8.0, until)
    }

    pub(super) fn pan(&mut self, source: &dyn Source, by: f32) {
        self.view.left += (by * SUB as f32) as i64;
        self.keep_within(source);
        self.follows = self.sees(source);
    }

    fn sees(&self, source: &dyn Source) -> bool {
        let x = self.strip(source).x(source.now());
        x >= 0.0 && x <= self.width()
    }

    fn keep_within(&mut self, source: &dyn Source) {
        let end = self.scale(source).x(source.end());
        let window = (self.width() * SUB as f32) as i64;
        let shown = if self.facts.is_recorded() { window - 8 * SUB } else { window / 2 };
        self.view.left = self.view.left.min(end - shown).max(0);
    }

    /// Scrolls so that the time `at` is at `fraction` of the width.
    pub(super) fn show(&mut self, source: &dyn Source, at: Time, part: f32) {
        let x = self.scale(source).x(at);
        self.view.left = x - (self.width() * part * SUB as f32) as i64;
        self.keep_within(source);
        self.follows = self.sees(source);
    }

    pub(super) const fn follow(&mut self) {
        self.follows = true;
    }

    /// Highlights the causes and effects of `event`, or clears the highlight.
    pub(super) fn set_kin(&mut self, player: &Player, event: Option<EventId>) {
        let event = event.filter(|_| self.has_events());
        if self.kin.as_ref().map(|(id, _)| *id) != event {
            self.kin = event.map(|id| (id, Family::of(player, id)));
        }
    }


    /// Updates the canvases and markers. Called whenever the countdowns advance or the view changes.
    pub(super) fn update(&mut self, run: &RunHandle) {
        let Parts { lanes, whole, .. } = &mut self.parts;
        if lanes.follow_screen() | whole.follow_screen() {
            self.stale();
        }
        self.update_bar(run);
        let revision = run.revision();
        let version = ((revision.loads, revision.sources), run.with_player(Player::forks));
        run.with_source(|source| {
            self.learn(source, version);
            self.go_along(source, run.playing());
            // Paint before changing the DOM: on the main thread, resolving a canvas font flushes pending styles.
            self.paint(source, run.playing());
            self.paint_whole(source);
            self.place_markers(source, run);
        });
        run.set_timeline_view(self.seen());
    }

    fn learn(&mut self, source: &dyn Source, version: ((u32, u32), u32)) {
        if self.version != Some(version) {
            self.facts = source.new_facts();
            if self.version.is_none_or(|known| known.0 != version.0) {
                self.view.left = 0;
                self.view.zoom = ZOOM_ONE;
                self.follows = true;
                self.is_fitted = self.facts.is_recorded();
                self.now = Time::ZERO;
            }
            self.version = Some(version);

            self.kin = None;
            self.stale();
        }
        source.update_facts(&mut self.facts);
    }

    /// Keeps the playhead visible. Scrolls in jumps, to avoid a full repaint in every frame.
    fn go_along(&mut self, source: &dyn Source, playing: bool) {
        let width = self.width();
        if width <= 0.0 || self.has_fixed_axis() {
            return;
        }
        let now = source.now();
        if let Some(end) = self.mode.aligned_end {
            self.view.zoom = Scale::filling(self.facts.folding(), false, width - 8.0, end);
            self.view.left = 0;
            return;
        }
        if self.is_fitted || self.is_bare() && self.facts.is_recorded() {
            self.fit(source);
        } else if self.is_overview() {
            if !self.mode.is_dragged {
                self.fit_overview(source);
            }
            return;
        }
        // Only a scrolling view records the time, so that it catches up when a comparison or an overview ends.
        let moved = std::mem::replace(&mut self.now, now) != now;
        let x = self.strip(source).x(now);
        if self.follows && moved {
            let most = if playing && !self.facts.is_recorded() { width * 0.92 } else { width };
            if x > most || x < 0.0 {
                let part = match x {
                    x if x < 0.0 => 0.5,
                    _ if playing || self.mode.tells_story => 0.6,
                    _ => 0.85,
                };
                self.show(source, now, part);
            }
            if !self.mode.is_dragged {
                self.view.left = self.view.left.max(self.scale(source).x(self.first_shown(now)));
            }
        }
        let x = self.strip(source).x(now);
        if self.mode.is_locked && !(0.0..=width * QUESTION_POSITION).contains(&x) {
            self.view.left = (self.scale(source).x(now) - (width * QUESTION_POSITION) as i64 * SUB).max(0);
        }
    }

    /// Returns the earliest time to show. A story hides the first election once it has moved past it.
    fn first_shown(&self, now: Time) -> Time {
        let is_past = |end: &Time| self.facts.marks().iter().any(|mark| mark.at > *end && mark.at <= now);
        self.facts.startup_end().filter(|end| self.mode.tells_story && is_past(end)).unwrap_or_default()
    }

    /// Fits the run into the width, including a wait that has not ended.
    fn fit_overview(&mut self, source: &dyn Source) {
        let (from, pending) = (self.first_shown(source.now()), self.facts.waits().last().map(|wait| wait.to));
        let (to, width) = match self.mode.is_locked {
            true => (source.now(), self.width() * QUESTION_POSITION),
            false => (source.end().max(pending.unwrap_or_default()), self.width() - 8.0),
        };
        self.view.zoom = ZOOM_ONE;
        let scale = self.scale(source);
        let needed = ((scale.x(to) - scale.x(from)) / SUB / FIT_STEP + 1) * FIT_STEP;
        self.view.zoom = (width.max(1.0) as u64 * ZOOM_ONE / needed.max(1) as u64).clamp(ZOOM_MIN, ZOOM_ONE);
        self.view.left = self.scale(source).x(from);
    }

    fn place_markers(&mut self, source: &dyn Source, run: &RunHandle) {
        let ((width, height), now) = (self.parts.lanes.size, source.now());
        let strip = self.strip(source);
        let heights = strip.heights();
        let x = strip.x(now).min(width + 20.0).max(-20.0);
        let fades_future = source.end() > now && !run.first().is_recorded();
        let section = run.section().map(|(from, to)| {
            let x = strip.x(from).max(-4.0);
            (x, (strip.x(to).min(width + 4.0) - x).max(1.0))
        });
        let spot = self.kin.as_ref().and_then(|(id, _)| {
            let (at, mon) = run.with_player(|player| player.known_event(*id).map(|event| (event.at, event.mon)))?;
            let (x, y) = (strip.x(at), heights.lane(mon?));
            (x > -20.0 && x < width + 20.0).then_some((x, y))
        });
        self.parts.margins.show(Some((heights.top, height - heights.bottom)), |strip, top, bottom| {
            set_length(strip, "--above-lanes", top);
            set_length(strip, "--below-lanes", bottom);
        });
        self.parts.names.show(Some((heights.pitch, 0.0)), |names, pitch, _| {
            let _ = names.style().set_property("visibility", if pitch < MIN_NAMED_PITCH { "hidden" } else { "" });
        });
        if self.mode.is_locked || !run.playing() {
            self.parts.cover.show(Some(((x + 1.0).max(0.0), 0.0)), |cover, x, _| set_length(cover, "left", x));
        }
        self.parts.head.show(Some((x, 0.0)), stretch);
        self.parts.after.show(fades_future.then_some((x, 0.0)), stretch);
        self.parts.section.show(section, stretch);
        self.parts.spot.show(spot, put_at);
    }

    fn paint(&mut self, source: &dyn Source, playing: bool) {
        let canvas = &self.parts.lanes;
        if canvas.size.0 <= 0.0 {
            return;
        }
        let strip = self.strip(source);
        let wanted = Painted {
            view: self.view,
            size: canvas.size,
            moved: self.facts.moved(),
            known: self.facts.upto(),
            until: source.end(),
            dense: strip.ends_dense(),
            playing,
            kin: self.kin.as_ref().map(|(id, _)| *id),
            style: self.style(),
            is_locked: self.mode.is_locked,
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
                } else if self.has_fixed_axis() {
                    0.0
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
        let mut shapes = strip.draw(from, width, self.kin.is_some());
        if let Some((_, family)) = &self.kin {
            shapes.extend(strip.family(family, from, width).shapes(false));
        }
        canvas.paint(&shapes, (from, width));
        self.painted = Some(wanted);
    }

    /// Paints the whole run to scale on the minimap, and outlines the visible range.
    fn paint_whole(&mut self, source: &dyn Source) {
        let canvas = &self.parts.whole;
        if canvas.size.0 <= 0.0 {
            return;
        }
        // Round the duration up, so that the minimap is not rescaled for every event.
        let until = source.end().0.max(1_000_000);
        let step = until.next_power_of_two() / 16;
        let is_recorded = self.facts.is_recorded();
        let room_for = Time(if is_recorded { until } else { until.next_multiple_of(step.max(1_000_000)) });
        let (width, height) = canvas.size;
        let scale = whole_scale(&self.facts, width, room_for);
        let x = |at| scale.x(at) as f32 / SUB as f32;
        let wanted = (room_for, canvas.size, x(Time(until)) as i32);
        let from = match self.whole_painted {
            Some(painted) if (painted.0, painted.1) == (wanted.0, wanted.1) => painted.2,
            _ => i32::MIN,
        };
        // Only the end of the run changes, so paint just the new pixels.
        if from != wanted.2 {
            let room = Room { width, height, text: self.text, bare: true };
            let strip = Strip::new(source, &self.facts, scale, 0, room, self.lang);
            let from = (from.max(2) - 2) as f32;
            let shapes = strip.picture(from, width).shapes(false);
            canvas.paint(&shapes, (from, width));
            self.whole_painted = Some(wanted);
        }
        let strip = self.strip(source);
        let (from, to) = (strip.time(0.0), strip.time(self.width()));
        let placed = (x(from), (x(to) - x(from)).max(4.0));
        self.parts.frame.show(Some(placed), stretch);
    }

    pub(super) fn time_of_whole(&self, x: f32) -> Option<Time> {
        let (room_for, (width, _), _) = self.whole_painted?;
        Some(whole_scale(&self.facts, width, room_for).time((x * SUB as f32) as i64))
    }
}

fn whole_scale(facts: &Facts, width: f32, end: Time) -> Scale<'_> {
    let fit = if facts.is_recorded() { Scale::filling } else { Scale::fitting };
    Scale::new(facts.folding(), false, fit(facts.folding(), false, width, end), end)
}
