//! Handles pointer, wheel and keyboard input on the timeline: seeking, zooming, panning and selecting.

mod keys;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use monscope_core::experiment::Comparison;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::sim::EventId;
use monscope_core::text::{Lang, decimal, thousandths};
use monscope_view::panels::log::line as log_line;
use monscope_view::panels::why::subject;
use monscope_view::source::Source;
use monscope_view::timeline::{Hit, TimelineView};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, HtmlElement, KeyboardEvent, PointerEvent, WheelEvent};
use yew::prelude::*;

use super::canvas::{DrawMode, TimelineElements, TimelineRenderer};
use super::has_phase_axis;
use super::marker::Marker;
use super::pinch::PinchTracker;
use crate::browser::host::{focus_with_pointer, is_embedded};
use crate::browser::{SizeObserver, SwipeFilter, listen, local_position, set_position};
use crate::phrase;
use crate::stage::canvas::Canvas;
use crate::state::{Axis, PageHandle, RunHandle, Subscription, Theme, UiHandle, UpdateRate, View};

/// The distance at which a press becomes a drag instead of a click.
const DRAG_THRESHOLD_PX: f32 = 4.0;

/// A wheel event multiplies the zoom by one of these factors, in thousandths.
const WHEEL_ZOOM_IN_MILLI: u64 = 1_200;
const WHEEL_ZOOM_OUT_MILLI: u64 = 833;

/// The horizontal distance between the pointer and the tooltip.
const TOOLTIP_GAP_PX: f32 = 14.0;
/// The height of the tooltip's top edge above the pointer.
const TOOLTIP_RISE_PX: f32 = 10.0;

// Values of `MouseEvent::button`.
const LEFT_BUTTON: i16 = 0;
const MIDDLE_BUTTON: i16 = 1;

#[derive(Clone, Copy, PartialEq)]
enum Gesture {
    /// The pointer was pressed at this x coordinate and has not been dragged yet.
    Pressed(f32),
    /// Dragging the playhead. Holds whether to resume playback afterward.
    Scrubbing(bool),
    /// Dragging the view. Holds the previous x coordinate.
    Panning(f32),
    /// Selecting a loop range that is anchored at this time.
    SelectingLoop(Time),
}

pub(super) struct TimelineController {
    run: RunHandle,
    ui: RefCell<UiHandle>,
    renderer: RefCell<TimelineRenderer>,
    hovered_event: Cell<Option<Hit>>,
    gesture: Cell<Option<Gesture>>,
    pinch_tracker: Cell<PinchTracker>,
    swipe_filter: SwipeFilter,
    /// The theme and color revision of the last paint. They cannot be read from the previous `UiHandle`, because a
    /// handle always returns the latest state.
    painted_theme: Cell<(Theme, u32)>,
    /// The last event or recording version seen, to detect when the ARIA values are outdated.
    aria_version: Cell<u64>,

    lanes: HtmlElement,
    minimap: HtmlElement,
    tooltip: HtmlElement,
}

/// Keeps the timeline's subscriptions and listeners active until it is dropped.
pub(super) struct Observers {
    _subscription: Subscription,
    _size_observer: Option<SizeObserver>,
    _listeners: [Vec<EventListener>; 2],
}

const LANE_EVENTS: &[&str] =
    &["pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "wheel", "keydown"];
const MINIMAP_EVENTS: &[&str] = &["pointerdown", "pointermove", "pointerup", "pointercancel"];

impl Drop for TimelineController {
    fn drop(&mut self) {
        self.run.set_timeline_view(None);
    }
}

impl TimelineController {
    /// Attaches a renderer and event listeners to the timeline's elements under `root`.
    pub(super) fn attach(root: &Element, run: RunHandle, ui: UiHandle) -> Option<(Rc<Self>, Observers)> {
        let find_element =
            |selector: &str| -> Option<HtmlElement> { root.query_selector(selector).ok()??.dyn_into().ok() };
        let find_canvas = |selector: &str| Canvas::new(find_element(selector)?.dyn_ref::<HtmlCanvasElement>()?);
        let find_marker = |selector: &str| find_element(selector).map(Marker::new);

        let renderer = TimelineRenderer::new(
            ui.lang,
            TimelineElements {
                lanes: find_canvas(".lanes canvas")?,
                minimap: find_canvas(".whole canvas")?,
                playhead: find_marker(".playhead")?,
                loop_range: find_marker(".section")?,
                future_shade: find_marker(".after")?,
                lane_names: find_marker(".names")?,
                margins: Marker::new(root.clone().dyn_into().ok()?),
                event_ring: find_marker(".spot")?,
                viewport_outline: find_marker(".frame")?,
            },
        );

        let controller = Rc::new(Self {
            run,
            renderer: RefCell::new(renderer),
            ui: RefCell::new(ui),
            hovered_event: Cell::new(None),
            gesture: Cell::new(None),
            pinch_tracker: Cell::default(),
            swipe_filter: SwipeFilter::default(),
            painted_theme: Cell::default(),
            aria_version: Cell::new(0),

            lanes: find_element(".lanes")?,
            minimap: find_element(".whole")?,
            tooltip: find_element(".tip")?,
        });
        let observers = controller.observe();
        Some((controller, observers))
    }

    fn observe(self: &Rc<Self>) -> Observers {
        let paint_controller = self.clone();
        let resize_controller = self.clone();
        let lanes_controller = self.clone();
        let minimap_controller = self.clone();
        Observers {
            _subscription: self.run.subscribe(UpdateRate::Countdown, move || paint_controller.paint()),
            _size_observer: SizeObserver::new(&self.lanes, move || resize_controller.update_sizes()),
            _listeners: [
                listen(&self.lanes, LANE_EVENTS, move |event| lanes_controller.on_lane_event(event)),
                listen(&self.minimap, MINIMAP_EVENTS, move |event| minimap_controller.on_minimap_event(event)),
            ],
        }
    }

    /// Updates the timeline after a render. `headline` summarizes the cluster's state for screen readers.
    pub(super) fn update(&self, ui: UiHandle, headline: &str) {
        let previous_ui = self.ui.replace(ui);
        let ui = self.ui.borrow().clone();
        let theme = (ui.theme, ui.color_revision);
        if self.painted_theme.get() != theme {
            self.painted_theme.set(theme);
            self.reload_palette();
        }

        self.run.with_source(|source| {
            self.renderer.borrow_mut().set_to_scale(source, ui.axis == Axis::ToScale);

            let version =
                if self.run.is_recorded() { source.version() } else { self.run.revision().last_logged_event.into() };
            let has_changed = self.aria_version.get() != version;
            self.aria_version.set(version);
            // Screen readers announce every change of a focused slider, so update a focused one only while paused.
            if !self.run.is_playing() || (has_changed && !self.has_focus()) {
                self.update_aria_values(source, ui.lang, headline);
            }
        });

        // During playback, the subscription triggers the repaints.
        if !self.run.is_playing() || previous_ui != ui {
            self.paint();
        }
    }

    fn has_focus(&self) -> bool {
        self.lanes.matches(":focus").unwrap_or_default()
    }

    fn update_aria_values(&self, source: &dyn Source, lang: Lang, headline: &str) {
        let format_ms = |at: Time| decimal(at.as_micros() / 1_000);
        set_attr(&self.lanes, "aria-valuemax", &format_ms(source.end()));
        set_attr(&self.lanes, "aria-valuenow", &format_ms(source.now()));

        let value_text = if self.run.first().is_recorded() {
            phrase::RecordedPosition.with("clock", source.clock_text(lang))
        } else {
            phrase::StripNow.with("at", thousandths(source.now().as_micros()))
        };
        set_attr(&self.lanes, "aria-valuetext", &value_text.with("verdict", headline).text(lang));
    }

    fn reload_palette(&self) {
        self.renderer.borrow_mut().reload_palette(&self.lanes);
        self.paint();
    }

    fn update_sizes(&self) {
        let size_of = |element: &HtmlElement| (element.client_width() as f32, element.client_height() as f32);
        self.renderer.borrow_mut().set_sizes(size_of(&self.lanes), size_of(&self.minimap));
        self.reload_palette();
    }

    fn paint(&self) {
        let mut renderer = self.renderer.borrow_mut();
        renderer.set_mode(self.draw_mode());
        let highlighted_event = self.hovered_event.get().map(|hit| hit.event).or(self.ui.borrow().selected_event);
        self.run.with_player(|player| renderer.set_highlight(player, highlighted_event));
        renderer.update(&self.run);
    }

    fn draw_mode(&self) -> DrawMode {
        let is_run_view = self.ui.borrow().view == View::Run;
        DrawMode {
            is_presenting: self.ui.borrow().is_presenting,
            is_in_story: !self.run.is_recorded() && self.run.story().is_followed(),
            is_dragged: matches!(self.gesture.get(), Some(Gesture::Scrubbing(_))),
            comparison_end: if is_run_view { self.run.comparison(Comparison::end) } else { None },
            is_second_run: self.run.is_second(),
            has_phase_axis: has_phase_axis(&PageHandle::new(&self.run, &self.ui.borrow())),
        }
    }

    fn on_lane_event(&self, event: &Event) {
        // Seeking or selecting could reveal the answer.
        if self.run.story().is_question_open() {
            self.end_gesture();
            return;
        }
        if let Some(key_event) = event.dyn_ref::<KeyboardEvent>() {
            self.on_key(key_event);
            return;
        }
        let Some(mouse_event) = event.dyn_ref::<MouseEvent>() else {
            return;
        };

        let (x, y) = local_position(&self.lanes, mouse_event);
        if let Some(pointer_event) = event.dyn_ref::<PointerEvent>() {
            self.swipe_filter.follow(pointer_event);
            let is_pinch = self.on_touch(pointer_event, x);
            if is_pinch {
                return;
            }
        }

        match event.type_().as_str() {
            "pointerdown" if self.swipe_filter.is_undecided() => self.gesture.set(Some(Gesture::Pressed(x))),
            "pointerdown" => self.on_pointer_down(event, mouse_event, (x, y)),
            "pointermove" if self.swipe_filter.is_undecided() => {}
            "pointermove" => self.on_pointer_move(x, y),
            "pointerup" => {
                if let Some(Gesture::Pressed(_)) = self.gesture.get() {
                    self.on_click(x, y);
                }
                self.end_gesture();
            }
            "pointercancel" => self.end_gesture(),
            "pointerleave" => self.set_hover(None, x, y),
            _ => self.on_wheel(event, mouse_event, x),
        }
    }

    /// Tracks a touch event. Returns whether it belongs to a pinch.
    fn on_touch(&self, event: &PointerEvent, x: f32) -> bool {
        if event.pointer_type() != "touch" {
            return false;
        }

        let id = event.pointer_id();
        let mut pinch_tracker = self.pinch_tracker.get();
        let was_pinching = pinch_tracker.is_pinching();
        let mut pinch = None;
        match event.type_().as_str() {
            "pointerdown" => pinch_tracker.on_down(id, x),
            "pointermove" => pinch = pinch_tracker.on_move(id, x),
            _ => pinch_tracker.on_up(id),
        }
        self.pinch_tracker.set(pinch_tracker);

        if let Some(pinch) = pinch {
            self.change_view(|renderer, source| {
                renderer.pan(source, pinch.pan_px);
                renderer.zoom(source, pinch.center_x, pinch.zoom_milli);
            });
        }
        if pinch_tracker.is_pinching() && !was_pinching {
            self.end_gesture();
        }
        was_pinching || pinch_tracker.is_pinching()
    }

    fn on_pointer_down(&self, event: &Event, mouse_event: &MouseEvent, (x, y): (f32, f32)) {
        if !matches!(mouse_event.button(), LEFT_BUTTON | MIDDLE_BUTTON) {
            return;
        }
        capture_and_focus(&self.lanes, event);
        event.prevent_default();

        if mouse_event.button() == MIDDLE_BUTTON || mouse_event.shift_key() {
            self.gesture.set(Some(Gesture::Panning(x)));
            return;
        }
        if mouse_event.alt_key() {
            let from = self.time_at(x);
            self.gesture.set(Some(Gesture::SelectingLoop(from)));
            return;
        }

        self.gesture.set(Some(Gesture::Pressed(x)));
        // Start scrubbing immediately where there is nothing to select.
        let bottom = self.run.with_source(|source| self.renderer.borrow().layout(source).heights().bottom);
        let is_below_lanes = y > bottom + 2.0;
        if !self.renderer.borrow().has_selectable_events() || is_below_lanes {
            self.scrub_to(x);
        }
    }

    fn on_pointer_move(&self, x: f32, y: f32) {
        match self.gesture.get() {
            None => self.set_hover(self.hit_test(|layout| layout.hit(x, y)), x, y),
            Some(Gesture::Pressed(press_x)) if (x - press_x).abs() < DRAG_THRESHOLD_PX => {}
            Some(Gesture::Pressed(_) | Gesture::Scrubbing(_)) => self.scrub_to(x),
            Some(Gesture::SelectingLoop(from)) => {
                let to = self.time_at(x);
                self.run.set_loop_range(Some((from.min(to), from.max(to))));
            }
            Some(Gesture::Panning(previous_x)) => {
                self.gesture.set(Some(Gesture::Panning(x)));
                self.change_view(|renderer, source| renderer.pan(source, previous_x - x));
            }
        }
    }

    fn time_at(&self, x: f32) -> Time {
        self.run.with_source(|source| self.renderer.borrow().seek_time(source, x))
    }

    fn hit_test(&self, test: impl FnOnce(TimelineView<'_>) -> Option<Hit>) -> Option<Hit> {
        let renderer = self.renderer.borrow();
        if !renderer.has_selectable_events() {
            return None;
        }
        self.run.with_source(|source| test(renderer.layout(source)))
    }

    /// Selects the mark or message at a point, or else moves the playhead there.
    fn on_click(&self, x: f32, y: f32) {
        let event = self.hit_test(|layout| layout.hit_mark(x, y)).map(|hit| hit.event);
        match event {
            None => self.scrub_to(x),
            // A long run discards old events, so seek to a discarded event to simulate it again.
            Some(event) if !self.is_retained(event) => self.run.go_to_event(event),
            // Playback would clear the selection.
            Some(_) => self.run.set_playing(false),
        }
        PageHandle::new(&self.run, &self.ui.borrow()).select_event(event);
    }

    fn is_retained(&self, event: EventId) -> bool {
        let id = event.get();
        self.run.with_player(|player| !player.known_between(id - 1, id).is_empty())
    }

    fn end_gesture(&self) {
        // This also redraws a paused timeline, whose axis was frozen during the drag.
        if let Some(Gesture::Scrubbing(was_playing)) = self.gesture.take() {
            self.run.set_playing(was_playing);
        }
    }

    /// Shows a tooltip for the hovered event, and highlights its causes and effects.
    fn set_hover(&self, hit: Option<Hit>, x: f32, y: f32) {
        if self.hovered_event.get() == hit {
            return;
        }
        self.hovered_event.set(hit);

        let text = hit.and_then(|hit| self.run.with_player(|player| self.tooltip_text(player, hit)));
        self.tooltip.set_hidden(text.is_none());
        self.tooltip.set_text_content(text.as_deref());
        self.place_tooltip(x, y);
        self.paint();
    }

    /// Positions the tooltip beside a point on the lanes.
    fn place_tooltip(&self, x: f32, y: f32) {
        let track = self.lanes.parent_element().and_then(|track| track.dyn_into::<HtmlElement>().ok());
        let lanes_left = track.map_or(0, |track| track.offset_left()) as f32;
        let lanes_width = self.lanes.offset_width() as f32;
        let tooltip_width = self.tooltip.offset_width() as f32;

        let overflows_right = x + TOOLTIP_GAP_PX + tooltip_width > lanes_width;
        let offset = if overflows_right { -TOOLTIP_GAP_PX - tooltip_width } else { TOOLTIP_GAP_PX };
        set_position(&self.tooltip, lanes_left + x + offset, y - TOOLTIP_RISE_PX);
    }

    fn tooltip_text(&self, player: &Player, hit: Hit) -> Option<String> {
        // Describe a state change by the input that caused it.
        let event = subject(player, player.known_event(hit.event)?);
        let line = log_line(player, event, self.ui.borrow().lang);
        let mon_name = line.mon.map_or_else(String::new, |(name, _)| name);
        let parts = [&line.at, " s  ", &mon_name, "  ", &line.text.text()];
        Some(parts.concat())
    }

    fn scrub_to(&self, x: f32) {
        if !matches!(self.gesture.get(), Some(Gesture::Scrubbing(_))) {
            self.gesture.set(Some(Gesture::Scrubbing(self.run.is_playing())));
            self.run.set_playing(false);
            self.set_hover(None, x, 0.0);
        }

        self.renderer.borrow_mut().follow_playhead();
        let to = self.time_at(x);
        if to != self.run.now() {
            self.run.go_to(to);
        }
    }

    /// Scrolls the timeline to the time that is pressed or dragged over on the minimap.
    fn on_minimap_event(&self, event: &Event) {
        let Some(pointer_event) = event.dyn_ref::<PointerEvent>() else {
            return;
        };
        let was_undecided = self.swipe_filter.is_undecided();
        self.swipe_filter.follow(pointer_event);
        let is_tap = was_undecided && event.type_() == "pointerup";
        let is_pressed = pointer_event.buttons() != 0 && !self.swipe_filter.is_undecided();
        if !is_tap && !is_pressed {
            return;
        }
        if event.type_() == "pointerdown" {
            capture_and_focus(&self.minimap, event);
        }

        let (x, _) = local_position(&self.minimap, pointer_event);
        let Some(at) = self.renderer.borrow().minimap_time(x) else { return };
        if self.renderer.borrow().has_fixed_axis() {
            // The phase bar always shows the current election round and cannot scroll, so seek instead.
            self.run.go_to(at.min(self.run.with_source(|source| source.end())));
        } else {
            self.change_view(|renderer, source| renderer.scroll_to(source, at, 0.5));
        }
    }

    fn on_wheel(&self, event: &Event, mouse_event: &MouseEvent, x: f32) {
        let Some(wheel) = event.dyn_ref::<WheelEvent>() else {
            return;
        };
        // Leave the wheel to the host page until the timeline is focused or Ctrl is held.
        let scrolls_page = !self.has_focus() && !mouse_event.ctrl_key() && is_embedded(&self.lanes);
        if scrolls_page || self.renderer.borrow().has_fixed_axis() {
            return;
        }

        event.prevent_default();
        let (dx, dy) = (wheel.delta_x() as f32, wheel.delta_y() as f32);
        self.change_view(|renderer, source| {
            if mouse_event.shift_key() || dx.abs() > dy.abs() {
                renderer.pan(source, if dx == 0.0 { dy } else { dx });
            } else {
                renderer.zoom(source, x, if dy < 0.0 { WHEEL_ZOOM_IN_MILLI } else { WHEEL_ZOOM_OUT_MILLI });
            }
        });
    }

    /// Zooms or scrolls with `change`, and repaints. Does nothing if the axis is fixed.
    fn change_view(&self, change: impl FnOnce(&mut TimelineRenderer, &dyn Source)) {
        if self.renderer.borrow().has_fixed_axis() {
            return;
        }
        self.run.with_source(|source| change(&mut self.renderer.borrow_mut(), source));
        self.paint();
    }
}

fn set_attr(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

/// Captures the pointer for `element`, and focuses it.
fn capture_and_focus(element: &HtmlElement, event: &Event) {
    if let Some(pointer) = event.dyn_ref::<PointerEvent>() {
        // Fails only if the pointer is no longer active.
        let _ = element.set_pointer_capture(pointer.pointer_id());
    }
    focus_with_pointer(element);
}
