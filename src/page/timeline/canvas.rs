//! Paints the timeline's canvases incrementally.

use monscope_core::internal::PhaseBar;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::sim::EventId;
use monscope_core::view::Source;
use monscope_core::view::still::{self, Window};
use monscope_core::view::timeline::scale::{SUB, ZOOM_ONE};
use monscope_core::view::timeline::{Facts, Family, Folding, Room, Scale, Strip, Style};
use monscope_core::view::wording::Lang;
use web_sys::Element;

use super::marker::{Marker, set_extent, set_length};
use crate::page::browser::{rendered_scale, set_position};
use crate::page::stage::canvas::{Canvas, measure_text_scale, read_palette};
use crate::page::state::RunHandle;

/// Width of the area left of the playhead that is repainted after a new event. Arriving messages and expanding quiet
/// periods can change that area.
const REPAINT_MARGIN_PX: f32 = 300.0;

/// During playback, the timeline grows in steps of this width.
const GROWTH_STEP_PX: f32 = 3.0;

/// Minimum height of the timeline for the full style.
const MIN_FULL_HEIGHT_PX: f32 = 90.0;
/// Minimum height for the compact style, which shows only the monitors' lanes and the timeouts they wait for.
const MIN_COMPACT_HEIGHT_PX: f32 = 52.0;

/// Minimum height at which the timeline of a compared run has room for an axis.
const MIN_COMPARISON_HEIGHT_PX: f32 = 40.0;

/// The minimum lane spacing in pixels at which labels do not overlap.
const MIN_LABELED_LANE_SPACING_PX: f32 = 9.0;

/// When zooming to fit, the run's width is rounded to a multiple of this, so that the zoom rarely changes.
pub(super) const FIT_STEP_PX: i64 = 48;

/// The page state that affects how the timeline is drawn.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct DrawMode {
    pub is_presenting: bool,
    pub is_in_story: bool,
    /// Whether the playhead is being dragged, in which case the view must not move.
    pub is_dragged: bool,
    /// The end of the time scale that two compared runs share, or `None` outside a comparison.
    pub comparison_end: Option<Time>,
    /// Whether this is the timeline of the second of two compared runs.
    pub is_second_run: bool,
    /// Whether the bar of election phases replaces the time axis.
    pub has_phase_axis: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Viewport {
    /// Whether time is drawn to scale, without compressing quiet periods.
    pub is_to_scale: bool,
    /// The zoom factor, in millionths.
    pub zoom: u64,
    /// The scroll offset from time zero, in 256ths of a pixel.
    pub scroll_x: i64,
}

/// Everything that affects the painted lanes. They are repainted only when it changes.
#[derive(Clone, PartialEq)]
struct PaintKey {
    viewport: Viewport,
    size: (f32, f32),
    scale_revision: u32,
    last_event: u32,
    run_end: Time,
    is_dense: bool,
    /// Whether the run is playing. Included so that pausing repaints everything: partial repaints can leave labels
    /// stale.
    is_playing: bool,
    highlight: Option<EventId>,
    style: Style,
}

pub(super) struct TimelineRenderer {
    pub(super) data: Facts,
    /// The run's counters `((loads, sources), forks)` when `data` was built. A change means that `data` must be
    /// rebuilt.
    data_version: Option<((u32, u32), u32)>,
    pub viewport: Viewport,
    /// The bar of election phases, if it replaces the time axis. The viewport's zoom and scroll offset are then
    /// ignored.
    phase_bar: Option<PhaseBar>,
    pub(super) follows_playhead: bool,
    pub(super) last_playhead_time: Time,
    /// Whether all of a recording stays in view when the size or the scale changes.
    pub(super) is_zoomed_to_fit: bool,
    pub(super) mode: DrawMode,
    text_scale: f32,
    elements: TimelineElements,
    last_paint: Option<PaintKey>,
    /// The duration, canvas size and rightmost pixel that the minimap was last painted for.
    last_minimap_paint: Option<(Time, (f32, f32), i32)>,
    highlight: Option<(EventId, Family)>,
    lang: Lang,
}

/// The canvases and markers that a [`TimelineRenderer`] updates.
pub(super) struct TimelineElements {
    pub(super) lanes: Canvas,
    pub(super) minimap: Canvas,
    pub(super) playhead: Marker,
    /// Dims the area after the playhead.
    pub(super) future_shade: Marker,
    /// Tells the style sheet where the lanes begin and end.
    pub(super) margins: Marker,
    pub(super) lane_names: Marker,
    /// Marks the range that loops.
    pub(super) loop_range: Marker,
    /// Circles the event whose causes and effects are highlighted.
    pub(super) event_ring: Marker,
    /// Outlines the visible range on the minimap.
    pub(super) viewport_outline: Marker,
}

impl TimelineRenderer {
    pub(super) fn new(lang: Lang, elements: TimelineElements) -> Self {
        Self {
            data: Facts::new(Vec::new(), Folding::default()),
            data_version: None,
            viewport: Viewport { is_to_scale: false, zoom: ZOOM_ONE, scroll_x: 0 },
            phase_bar: None,
            follows_playhead: true,
            last_playhead_time: Time::ZERO,
            is_zoomed_to_fit: false,
            mode: DrawMode::default(),
            text_scale: 0.9,
            elements,
            last_paint: None,
            last_minimap_paint: None,
            highlight: None,
            lang,
        }
    }

    /// Reloads the colors and the font, and invalidates both canvases.
    pub(super) fn reload_palette(&mut self, element: &Element) {
        let Some(palette) = read_palette(element) else {
            return;
        };
        for canvas in [&mut self.elements.lanes, &mut self.elements.minimap] {
            canvas.set_palette(&palette);
            canvas.zoom = rendered_scale(element);
        }
        self.text_scale = measure_text_scale(&palette.font);
        self.invalidate();
    }

    /// Sets the sizes of both canvases, in CSS pixels.
    pub(super) fn set_sizes(&mut self, lanes_size: (f32, f32), minimap_size: (f32, f32)) {
        (self.elements.lanes.size, self.elements.minimap.size) = (lanes_size, minimap_size);
        self.invalidate();
    }

    fn invalidate(&mut self) {
        self.last_paint = None;
        self.last_minimap_paint = None;
    }

    pub(super) const fn set_mode(&mut self, mode: DrawMode) {
        if self.mode.comparison_end.is_some() && mode.comparison_end.is_none() {
            (self.viewport.zoom, self.follows_playhead) = (ZOOM_ONE, true);
        }
        self.mode = mode;
    }

    pub(super) fn is_lanes_only(&self) -> bool {
        let min_height =
            if self.mode.comparison_end.is_some() { MIN_COMPARISON_HEIGHT_PX } else { MIN_COMPACT_HEIGHT_PX };
        self.elements.lanes.size.1 < min_height
    }

    fn style(&self) -> Style {
        match self.elements.lanes.size.1 {
            _ if self.mode.comparison_end.is_some() => {
                Style::Aligned { has_axis: self.mode.is_second_run && !self.is_lanes_only() }
            }
            _ if self.data.is_recorded() || self.is_lanes_only() || self.phase_bar.is_some() => Style::Full,
            _ if self.mode.is_presenting => Style::Bar,
            ..MIN_FULL_HEIGHT_PX => Style::Compact,
            _ => Style::Full,
        }
    }

    /// Whether the timeline always shows the whole run and cannot be zoomed.
    pub(super) fn is_overview(&self) -> bool {
        self.is_lanes_only() || self.style() != Style::Full
    }

    /// Whether the timeline shows messages and marks, which can be selected.
    pub(super) fn has_selectable_events(&self) -> bool {
        !self.is_overview() && !self.data.is_recorded()
    }

    pub(super) fn layout<'a>(&'a self, source: &'a dyn Source) -> Strip<'a> {
        let (width, height) = self.elements.lanes.size;
        let bounds = Room { width, height, text: self.text_scale, bare: self.is_lanes_only() };
        let scroll_x = if self.phase_bar.is_some() { 0 } else { self.viewport.scroll_x };
        let layout = Strip::new(source, &self.data, self.scale(source), scroll_x, bounds, self.lang);
        layout.styled(self.style())
    }

    /// Returns the range and width of an exported image that matches the timeline, if the timeline is zoomable.
    fn export_view(&self) -> Option<(Window, f32)> {
        let Viewport { is_to_scale, zoom, scroll_x } = self.viewport;
        let window = Window { real_time: is_to_scale, zoom, left: Some(scroll_x) };
        (!self.is_overview() && self.phase_bar.is_none() && self.width() > 0.0)
            .then(|| (window, still::width(self.width())))
    }

    pub(super) fn width(&self) -> f32 {
        self.elements.lanes.size.0
    }

    pub(super) fn scale<'a>(&'a self, source: &dyn Source) -> Scale<'a> {
        if let Some(bar) = &self.phase_bar {
            return bar.scale(self.data.folding(), self.width(), source.end());
        }
        match self.style() {
            Style::Full => {
                Scale::new(self.data.folding(), !self.viewport.is_to_scale, self.viewport.zoom, source.end())
            }
            Style::Aligned { .. } => {
                Scale::new(self.data.folding(), false, self.viewport.zoom, self.mode.comparison_end.unwrap_or_default())
            }
            Style::Compact | Style::Bar => Scale::of_waits(self.data.folding(), self.viewport.zoom, source.end()),
        }
    }

    /// Returns the time that a pointer at `x` seeks to. The phase bar also shows phases that have not been played yet.
    pub(super) fn seek_time(&self, source: &dyn Source, x: f32) -> Time {
        match &self.phase_bar {
            Some(bar) => bar.scale(self.data.folding(), self.width(), Time(u64::MAX)).time((x * SUB as f32) as i64),
            None => self.layout(source).time(x),
        }
    }

    /// Whether the axis is the phase bar, which cannot be zoomed or panned.
    pub(super) const fn has_fixed_axis(&self) -> bool {
        self.phase_bar.is_some()
    }

    fn update_phase_bar(&mut self, run: &RunHandle) {
        // Keep the current axis during a drag, so that it does not shift under the pointer.
        if self.mode.is_dragged && self.phase_bar.is_some() {
            return;
        }
        let bar = self.mode.has_phase_axis.then(|| run.phases(|phases, player| PhaseBar::new(player, phases)));
        if bar.is_none() && self.phase_bar.is_some() {
            (self.viewport.zoom, self.follows_playhead, self.last_playhead_time) = (ZOOM_ONE, true, Time::ZERO);
        }
        if bar != self.phase_bar {
            self.phase_bar = bar;
            self.last_paint = None;
        }
    }

    /// Highlights the causes and effects of `event`, or clears the highlight.
    pub(super) fn set_highlight(&mut self, player: &Player, event: Option<EventId>) {
        let event = event.filter(|_| self.has_selectable_events());
        if self.highlight.as_ref().map(|(id, _)| *id) != event {
            self.highlight = event.map(|id| (id, Family::of(player, id)));
        }
    }

    /// Updates the canvases and markers. Called whenever the countdowns advance or the view changes.
    pub(super) fn update(&mut self, run: &RunHandle) {
        let TimelineElements { lanes, minimap, .. } = &mut self.elements;
        if lanes.update_pixel_ratio() | minimap.update_pixel_ratio() {
            self.invalidate();
        }
        self.update_phase_bar(run);
        let revision = run.revision();
        let version = ((revision.loads, revision.sources), run.with_player(Player::forks));
        run.with_source(|source| {
            self.update_data(source, version);
            self.auto_scroll(source, run.is_playing());
            // Paint before changing the DOM: on the main thread, resolving a canvas font flushes pending styles.
            self.paint(source, run.is_playing());
            self.paint_minimap(source);
            self.place_markers(source, run);
        });
        run.set_timeline_view(self.export_view());
    }

    fn update_data(&mut self, source: &dyn Source, version: ((u32, u32), u32)) {
        if self.data_version != Some(version) {
            self.data = source.new_facts();
            if self.data_version.is_none_or(|previous| previous.0 != version.0) {
                self.viewport.scroll_x = 0;
                self.viewport.zoom = ZOOM_ONE;
                self.follows_playhead = true;
                self.is_zoomed_to_fit = self.data.is_recorded();
                self.last_playhead_time = Time::ZERO;
            }
            self.data_version = Some(version);

            self.highlight = None;
            self.invalidate();
        }
        source.update_facts(&mut self.data);
    }

    fn place_markers(&mut self, source: &dyn Source, run: &RunHandle) {
        let ((width, height), now) = (self.elements.lanes.size, source.now());
        let layout = self.layout(source);
        let heights = layout.heights();
        let playhead_x = layout.x(now).min(width + 20.0).max(-20.0);
        let fades_future = source.end() > now && !run.first().is_recorded();
        let loop_range = run.loop_range().map(|(from, to)| {
            let x = layout.x(from).max(-4.0);
            (x, (layout.x(to).min(width + 4.0) - x).max(1.0))
        });
        let event_ring = self.highlight.as_ref().and_then(|(id, _)| {
            let (at, mon) = run.with_player(|player| player.known_event(*id).map(|event| (event.at, event.mon)))?;
            let (x, y) = (layout.x(at), heights.lane(mon?));
            (x > -20.0 && x < width + 20.0).then_some((x, y))
        });
        self.elements.margins.update(Some((heights.top, height - heights.bottom)), |element, top, bottom| {
            set_length(element, "--above-lanes", top);
            set_length(element, "--below-lanes", bottom);
        });
        self.elements.lane_names.update(Some((heights.pitch, 0.0)), |names, lane_spacing, _| {
            let _ = names
                .style()
                .set_property("visibility", if lane_spacing < MIN_LABELED_LANE_SPACING_PX { "hidden" } else { "" });
        });
        self.elements.playhead.update(Some((playhead_x, 0.0)), set_extent);
        self.elements.future_shade.update(fades_future.then_some((playhead_x, 0.0)), set_extent);
        self.elements.loop_range.update(loop_range, set_extent);
        self.elements.event_ring.update(event_ring, set_position);
    }

    fn paint(&mut self, source: &dyn Source, is_playing: bool) {
        let canvas = &self.elements.lanes;
        if canvas.size.0 <= 0.0 {
            return;
        }
        let layout = self.layout(source);
        let key = PaintKey {
            viewport: self.viewport,
            size: canvas.size,
            scale_revision: self.data.moved(),
            last_event: self.data.upto(),
            run_end: source.end(),
            is_dense: layout.ends_dense(),
            is_playing,
            highlight: self.highlight.as_ref().map(|(id, _)| *id),
            style: self.style(),
        };
        let width = canvas.size.0;
        let repaint_from_x = match &self.last_paint {
            Some(last_paint) if *last_paint == key => width,
            Some(last_paint) => {
                let extended_key = PaintKey { last_event: key.last_event, run_end: key.run_end, ..last_paint.clone() };
                let (old_end_x, new_end_x) = (layout.x(last_paint.run_end), layout.x(key.run_end));
                if extended_key != key || !is_playing {
                    0.0
                } else if new_end_x - old_end_x < GROWTH_STEP_PX && last_paint.last_event + 40 > key.last_event {
                    width
                } else if self.has_fixed_axis() {
                    0.0
                } else {
                    layout.live_from(last_paint.run_end) - REPAINT_MARGIN_PX
                }
            }
            None => 0.0,
        };
        if repaint_from_x >= width {
            return;
        }
        let repaint_from_x = repaint_from_x.max(0.0);
        let mut shapes = layout.draw(repaint_from_x, width, self.highlight.is_some());
        if let Some((_, related_events)) = &self.highlight {
            shapes.extend(layout.family(related_events, repaint_from_x, width).shapes(false));
        }
        canvas.paint(&shapes, (repaint_from_x, width));
        self.last_paint = Some(key);
    }

    /// Paints the whole run to scale on the minimap, and outlines the visible range.
    fn paint_minimap(&mut self, source: &dyn Source) {
        let canvas = &self.elements.minimap;
        if canvas.size.0 <= 0.0 {
            return;
        }
        // Round the duration up, so that the minimap is not rescaled for every event.
        let end_us = source.end().0.max(1_000_000);
        let rounding_us = end_us.next_power_of_two() / 16;
        let is_recorded = self.data.is_recorded();
        let duration = Time(if is_recorded { end_us } else { end_us.next_multiple_of(rounding_us.max(1_000_000)) });
        let (width, height) = canvas.size;
        let scale = minimap_scale(&self.data, width, duration);
        let time_to_x = |at| scale.x(at) as f32 / SUB as f32;
        let key = (duration, canvas.size, time_to_x(Time(end_us)) as i32);
        let painted_until_x = match self.last_minimap_paint {
            Some(last_paint) if (last_paint.0, last_paint.1) == (key.0, key.1) => last_paint.2,
            _ => i32::MIN,
        };
        // Only the end of the run changes, so paint just the new pixels.
        if painted_until_x != key.2 {
            let bounds = Room { width, height, text: self.text_scale, bare: true };
            let layout = Strip::new(source, &self.data, scale, 0, bounds, self.lang);
            let repaint_from_x = (painted_until_x.max(2) - 2) as f32;
            let shapes = layout.picture(repaint_from_x, width).shapes(false);
            canvas.paint(&shapes, (repaint_from_x, width));
            self.last_minimap_paint = Some(key);
        }
        let layout = self.layout(source);
        let (from, to) = (layout.time(0.0), layout.time(self.width()));
        let visible_range = (time_to_x(from), (time_to_x(to) - time_to_x(from)).max(4.0));
        self.elements.viewport_outline.update(Some(visible_range), set_extent);
    }

    pub(super) fn minimap_time(&self, x: f32) -> Option<Time> {
        let (duration, (width, _), _) = self.last_minimap_paint?;
        Some(minimap_scale(&self.data, width, duration).time((x * SUB as f32) as i64))
    }
}

fn minimap_scale(data: &Facts, width: f32, end: Time) -> Scale<'_> {
    let fit_zoom = if data.is_recorded() { Scale::filling } else { Scale::fitting };
    Scale::new(data.folding(), false, fit_zoom(data.folding(), false, width, end), end)
}
