//! Paints the timeline's canvases incrementally.

use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::ConceptSet;
use monscope_core::sim::EventId;
use monscope_core::text::Lang;
use monscope_view::export::image::{self, Window};
use monscope_view::source::Source;
use monscope_view::timeline::phase_bar::PhaseBar;
use monscope_view::timeline::{
    Facts, Folding, RelatedEvents, SUB, Scale, Style, TimelineView, TimelineViewport, ZOOM_ONE,
};
use web_sys::Element;

use super::marker::{Marker, set_extent, set_length};
use crate::browser::{rendered_scale, set_position};
use crate::stage::canvas::{Canvas, measure_text_scale, read_palette};
use crate::state::RunHandle;

/// Width of the area left of the playhead that is repainted after a new event. Arriving messages and expanding quiet
/// periods can change that area.
const REPAINT_MARGIN_PX: f32 = 300.0;

/// During playback, the timeline grows in steps of this width.
const GROWTH_STEP_PX: f32 = 3.0;
/// The number of new events that causes a repaint, even if the timeline has grown by less than a step.
const GROWTH_STEP_EVENTS: u32 = 40;

/// How far outside the canvas the playhead and the event ring are still positioned.
const MARKER_OVERHANG_PX: f32 = 20.0;
/// How far the loop range may extend past either edge of the canvas.
const LOOP_OVERHANG_PX: f32 = 4.0;

/// The minimum width of the outline of the visible range on the minimap.
const MIN_OUTLINE_WIDTH_PX: f32 = 4.0;
/// The width of the painted part of the minimap that is painted again when the run grows.
const MINIMAP_OVERLAP_PX: i32 = 2;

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
    hidden: ConceptSet,
}

/// The run's counters when the [`Facts`] were built. If a counter changes, the facts must be rebuilt.
#[derive(Clone, Copy, PartialEq)]
struct DataVersion {
    loads: u32,
    sources: u32,
    forks: u32,
}

/// What the minimap was painted for.
#[derive(Clone, Copy)]
struct MinimapPaint {
    duration: Time,
    size: (f32, f32),
    /// The pixel at which the run ended.
    end_x: i32,
}

pub(super) struct TimelineRenderer {
    pub(super) data: Facts,
    data_version: Option<DataVersion>,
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
    last_minimap_paint: Option<MinimapPaint>,
    highlight: Option<(EventId, RelatedEvents)>,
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
        self.elements.lanes.size = lanes_size;
        self.elements.minimap.size = minimap_size;
        self.invalidate();
    }

    fn invalidate(&mut self) {
        self.last_paint = None;
        self.last_minimap_paint = None;
    }

    pub(super) const fn set_mode(&mut self, mode: DrawMode) {
        let leaves_comparison = self.mode.comparison_end.is_some() && mode.comparison_end.is_none();
        if leaves_comparison {
            self.viewport.zoom = ZOOM_ONE;
            self.follows_playhead = true;
        }
        self.mode = mode;
    }

    /// Whether the timeline is too short for anything but the lanes.
    pub(super) fn is_lanes_only(&self) -> bool {
        let min_height =
            if self.mode.comparison_end.is_some() { MIN_COMPARISON_HEIGHT_PX } else { MIN_COMPACT_HEIGHT_PX };
        self.height() < min_height
    }

    fn style(&self) -> Style {
        if self.mode.comparison_end.is_some() {
            return Style::Aligned { has_axis: self.mode.is_second_run && !self.is_lanes_only() };
        }
        if self.data.is_recorded() || self.is_lanes_only() || self.phase_bar.is_some() {
            return Style::Full;
        }
        if self.mode.is_presenting {
            return Style::Bar;
        }
        if self.height() < MIN_FULL_HEIGHT_PX { Style::Compact } else { Style::Full }
    }

    /// Whether the timeline always shows the whole run and cannot be zoomed.
    pub(super) fn is_overview(&self) -> bool {
        self.is_lanes_only() || self.style() != Style::Full
    }

    /// Whether the timeline shows messages and marks, which can be selected.
    pub(super) fn has_selectable_events(&self) -> bool {
        !self.is_overview() && !self.data.is_recorded()
    }

    pub(super) fn layout<'a>(&'a self, source: &'a dyn Source) -> TimelineView<'a> {
        let (width, height) = self.elements.lanes.size;
        let bounds = TimelineViewport { width, height, text_scale: self.text_scale, bare: self.is_lanes_only() };
        let scroll_x = if self.phase_bar.is_some() { 0 } else { self.viewport.scroll_x };
        let layout = TimelineView::new(source, &self.data, self.scale(source), scroll_x, bounds, self.lang);
        layout.styled(self.style())
    }

    /// Returns the range and width of an exported image that matches the timeline, if the timeline is zoomable.
    fn export_view(&self) -> Option<(Window, f32)> {
        if self.is_overview() || self.phase_bar.is_some() || self.width() <= 0.0 {
            return None;
        }

        let Viewport { is_to_scale, zoom, scroll_x } = self.viewport;
        let window = Window { real_time: is_to_scale, zoom, left: Some(scroll_x) };
        Some((window, image::width(self.width())))
    }

    pub(super) fn width(&self) -> f32 {
        self.elements.lanes.size.0
    }

    fn height(&self) -> f32 {
        self.elements.lanes.size.1
    }

    pub(super) fn scale<'a>(&'a self, source: &dyn Source) -> Scale<'a> {
        let folding = self.data.folding();
        if let Some(bar) = &self.phase_bar {
            return bar.scale(folding, self.width(), source.end());
        }

        let Viewport { is_to_scale, zoom, .. } = self.viewport;
        match self.style() {
            Style::Full => Scale::new(folding, !is_to_scale, zoom, source.end()),
            Style::Aligned { .. } => Scale::new(folding, false, zoom, self.mode.comparison_end.unwrap_or_default()),
            Style::Compact | Style::Bar => Scale::of_waits(folding, zoom, source.end()),
        }
    }

    /// Returns the time that a pointer at `x` seeks to. The phase bar also shows phases that have not been played yet.
    pub(super) fn seek_time(&self, source: &dyn Source, x: f32) -> Time {
        match &self.phase_bar {
            Some(bar) => bar.scale(self.data.folding(), self.width(), Time::MAX).time((x * SUB as f32) as i64),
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
        let leaves_phase_axis = bar.is_none() && self.phase_bar.is_some();
        if leaves_phase_axis {
            self.viewport.zoom = ZOOM_ONE;
            self.follows_playhead = true;
            self.last_playhead_time = Time::ZERO;
        }
        if bar != self.phase_bar {
            self.phase_bar = bar;
            self.last_paint = None;
        }
    }

    /// Highlights the causes and effects of `event`, or clears the highlight.
    pub(super) fn set_highlight(&mut self, player: &Player, event: Option<EventId>) {
        let event = if self.has_selectable_events() { event } else { None };
        if self.highlight.as_ref().map(|(id, _)| *id) != event {
            self.highlight = event.map(|id| (id, RelatedEvents::of(player, id)));
        }
    }

    /// Updates the canvases and markers. Called whenever the countdowns advance or the view changes.
    pub(super) fn update(&mut self, run: &RunHandle) {
        let has_lanes_ratio_changed = self.elements.lanes.update_pixel_ratio();
        let has_minimap_ratio_changed = self.elements.minimap.update_pixel_ratio();
        if has_lanes_ratio_changed || has_minimap_ratio_changed {
            self.invalidate();
        }
        self.update_phase_bar(run);

        let revision = run.revision();
        let version = DataVersion {
            loads: revision.loads,
            sources: revision.sources,
            forks: run.with_player(Player::fork_count),
        };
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

    fn update_data(&mut self, source: &dyn Source, version: DataVersion) {
        if self.data_version != Some(version) {
            self.data = source.new_facts();
            let is_new_run = self
                .data_version
                .is_none_or(|previous| previous.loads != version.loads || previous.sources != version.sources);
            if is_new_run {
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
        let (width, height) = self.elements.lanes.size;
        let now = source.now();
        let layout = self.layout(source);
        let heights = layout.heights();
        let playhead_x = layout.x(now).min(width + MARKER_OVERHANG_PX).max(-MARKER_OVERHANG_PX);
        let fades_future = source.end() > now && !run.first().is_recorded();
        let loop_range = run.loop_range().map(|(from, to)| {
            let left = layout.x(from).max(-LOOP_OVERHANG_PX);
            let right = layout.x(to).min(width + LOOP_OVERHANG_PX);
            (left, (right - left).max(1.0))
        });
        let event_ring = self.highlighted_event_position(&layout, run);

        let elements = &mut self.elements;
        elements.margins.update(Some((heights.top, height - heights.bottom)), |element, top, bottom| {
            set_length(element, "--above-lanes", top);
            set_length(element, "--below-lanes", bottom);
        });
        elements.lane_names.update(Some((heights.pitch, 0.0)), |names, lane_spacing, _| {
            let visibility = if lane_spacing < MIN_LABELED_LANE_SPACING_PX { "hidden" } else { "" };
            let _ = names.style().set_property("visibility", visibility);
        });
        elements.playhead.update(Some((playhead_x, 0.0)), set_extent);
        elements.future_shade.update(fades_future.then_some((playhead_x, 0.0)), set_extent);
        elements.loop_range.update(loop_range, set_extent);
        elements.event_ring.update(event_ring, set_position);
    }

    /// Returns the position of the highlighted event, if it is on a monitor's lane and in view.
    fn highlighted_event_position(&self, layout: &TimelineView<'_>, run: &RunHandle) -> Option<(f32, f32)> {
        let (id, _) = self.highlight.as_ref()?;
        let (at, mon) = run.with_player(|player| player.known_event(*id).map(|event| (event.at, event.mon)))?;
        let x = layout.x(at);
        let y = layout.heights().lane(mon?);
        let is_in_view = x > -MARKER_OVERHANG_PX && x < self.width() + MARKER_OVERHANG_PX;
        is_in_view.then_some((x, y))
    }

    fn paint(&mut self, source: &dyn Source, is_playing: bool) {
        let width = self.width();
        if width <= 0.0 {
            return;
        }

        let canvas = &self.elements.lanes;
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
            hidden: self.data.hidden,
        };
        let repaint_from_x = self.outdated_from_x(&key, &layout);
        if repaint_from_x >= width {
            return;
        }

        let repaint_from_x = repaint_from_x.max(0.0);
        let mut shapes = layout.draw(repaint_from_x, width, self.highlight.is_some());
        if let Some((_, related_events)) = &self.highlight {
            shapes.extend(layout.related_messages(related_events, repaint_from_x, width).shapes(false));
        }
        canvas.paint(&shapes, (repaint_from_x, width));
        self.last_paint = Some(key);
    }

    /// Returns the x coordinate from which the painted lanes are out of date, or the width if they need no repaint.
    fn outdated_from_x(&self, key: &PaintKey, layout: &TimelineView<'_>) -> f32 {
        let Some(last_paint) = &self.last_paint else { return 0.0 };
        if last_paint == key {
            return self.width();
        }

        let extended_key = PaintKey { last_event: key.last_event, run_end: key.run_end, ..last_paint.clone() };
        let has_only_grown = extended_key == *key;
        if !has_only_grown || !key.is_playing {
            return 0.0;
        }

        let growth_px = layout.x(key.run_end) - layout.x(last_paint.run_end);
        if growth_px < GROWTH_STEP_PX && key.last_event < last_paint.last_event + GROWTH_STEP_EVENTS {
            return self.width();
        }
        if self.has_fixed_axis() {
            return 0.0;
        }
        layout.live_from(last_paint.run_end) - REPAINT_MARGIN_PX
    }

    /// Paints the whole run to scale on the minimap, and outlines the visible range.
    fn paint_minimap(&mut self, source: &dyn Source) {
        let canvas = &self.elements.minimap;
        let (width, height) = canvas.size;
        if width <= 0.0 {
            return;
        }

        let end = source.end().max(Time::ZERO + Span::SECOND);
        let duration = if self.data.is_recorded() { end } else { round_up_duration(end) };
        let scale = minimap_scale(&self.data, width, duration);
        let time_to_x = |at| scale.x(at) as f32 / SUB as f32;

        // Only the end of the run changes, so paint just the new pixels.
        let end_x = time_to_x(end) as i32;
        let painted_until_x = match self.last_minimap_paint {
            Some(last_paint) if last_paint.duration == duration && last_paint.size == canvas.size => last_paint.end_x,
            _ => i32::MIN,
        };
        if painted_until_x != end_x {
            let bounds = TimelineViewport { width, height, text_scale: self.text_scale, bare: true };
            let layout = TimelineView::new(source, &self.data, scale, 0, bounds, self.lang);
            let repaint_from_x = painted_until_x.saturating_sub(MINIMAP_OVERLAP_PX).max(0) as f32;
            let shapes = layout.picture(repaint_from_x, width).shapes(false);
            canvas.paint(&shapes, (repaint_from_x, width));
            self.last_minimap_paint = Some(MinimapPaint { duration, size: canvas.size, end_x });
        }

        let layout = self.layout(source);
        let left = time_to_x(layout.time(0.0));
        let right = time_to_x(layout.time(self.width()));
        let visible_range = (left, (right - left).max(MIN_OUTLINE_WIDTH_PX));
        self.elements.viewport_outline.update(Some(visible_range), set_extent);
    }

    pub(super) fn minimap_time(&self, x: f32) -> Option<Time> {
        let MinimapPaint { duration, size: (width, _), .. } = self.last_minimap_paint?;
        Some(minimap_scale(&self.data, width, duration).time((x * SUB as f32) as i64))
    }
}

/// Rounds the end of a growing run up, so that the minimap is not rescaled for every event.
fn round_up_duration(end: Time) -> Time {
    let step = Span(end.as_micros().next_power_of_two() / 16);
    end.round_up(step.max(Span::SECOND))
}

fn minimap_scale(data: &Facts, width: f32, end: Time) -> Scale<'_> {
    let fit_zoom = if data.is_recorded() { Scale::zoom_to_fit } else { Scale::capped_zoom_to_fit };
    Scale::new(data.folding(), false, fit_zoom(data.folding(), false, width, end), end)
}
