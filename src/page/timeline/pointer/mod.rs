//! Handles pointer, wheel and keyboard input on the timeline: seeking, zooming, panning and selecting.

mod keys;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use monscope_core::experiment::Comparison;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::view::Source;
use monscope_core::view::log::line as log_line;
use monscope_core::view::timeline::Found;
use monscope_core::view::why::subject;
use monscope_core::view::wording::template::decimal;
use monscope_core::view::wording::{Lang, Phrase, thousandths};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, HtmlElement, KeyboardEvent, PointerEvent, ShadowRoot, WheelEvent};
use yew::prelude::*;

use super::canvas::{Board, Mode, Parts};

use super::has_phase_axis;
use super::marker::Marker;
use super::pinch::Fingers;
use crate::page::browser::{SizeWatch, listen, put_at};
use crate::page::stage::canvas::Canvas;
use crate::page::state::{Axis, Change, Pace, PageHandle, RunHandle, Subscription, Theme, UiHandle, View};

/// A press that moves less than this is a click.
const CLICK: f32 = 4.0;

#[derive(Clone, Copy, PartialEq)]
enum Grip {
    /// The pointer was pressed at this x coordinate and has not been dragged yet.
    Pressed(f32),
    /// Dragging the playhead. Holds whether to resume playback afterward.
    Travels(bool),
    /// Dragging the view. Holds the previous x coordinate.
    Pans(f32),
    /// Selecting a loop range that is anchored at this time.
    Loops(Time),
}

pub(super) struct Hands {
    run: RunHandle,
    ui: RefCell<UiHandle>,
    board: RefCell<Board>,
    hover: Cell<Option<Found>>,
    grip: Cell<Option<Grip>>,

    fingers: Cell<Fingers>,
    /// The theme and color revision last painted. Stored separately, because an old `UiHandle` yields the latest state.
    theme: Cell<(Theme, u32)>,
    /// The last event or recording version seen, to detect when the ARIA values are outdated.
    told: Cell<u64>,

    lanes: HtmlElement,
    whole: HtmlElement,
    tip: HtmlElement,
}

pub(super) struct Watches {
    _subscription: Subscription,
    _size: Option<SizeWatch>,
    _hands: [Vec<EventListener>; 2],
}

const ON_LANES: &[&str] =
    &["pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "wheel", "keydown"];
const ON_WHOLE: &[&str] = &["pointerdown", "pointermove"];

impl Drop for Hands {
    fn drop(&mut self) {
        self.run.set_timeline_view(None);
    }
}

impl Hands {
    /// Starts painting in the timeline's markup and listening to it.
    pub(super) fn begin(strip: &Element, run: RunHandle, ui: UiHandle) -> Option<(Rc<Self>, Watches)> {
        let part = |css: &str| -> Option<HtmlElement> { strip.query_selector(css).ok()??.dyn_into().ok() };
        let canvas = |css: &str| Canvas::new(part(css)?.dyn_ref::<HtmlCanvasElement>()?);
        let marker = |css: &str| part(css).map(Marker::new);
        let board = Board::new(
            ui.lang,
            Parts {
                lanes: canvas(".lanes canvas")?,
                whole: canvas(".whole canvas")?,
                head: marker(".playhead")?,
                section: marker(".section")?,
                after: marker(".after")?,
                names: marker(".names")?,
                cover: marker(".covered")?,
                margins: Marker::new(strip.clone().dyn_into().ok()?),
                spot: marker(".spot")?,
                frame: marker(".frame")?,
            },
        );
        let hands = Rc::new(Self {
            run,
            board: RefCell::new(board),
            ui: RefCell::new(ui),
            hover: Cell::new(None),
            grip: Cell::new(None),

            fingers: Cell::default(),
            theme: Cell::default(),
            told: Cell::new(0),

            lanes: part(".lanes")?,
            whole: part(".whole")?,
            tip: part(".tip")?,
        });
        let watches = hands.watch();
        Some((hands, watches))
    }

    fn watch(self: &Rc<Self>) -> Watches {
        let (painter, sizer) = (self.clone(), self.clone());
        let (on_lanes, on_whole) = (self.clone(), self.clone());
        Watches {
            _subscription: self.run.subscribe(Pace::Countdown, move || painter.paint()),
            _size: SizeWatch::new(&self.lanes, move || sizer.measure()),
            _hands: [
                listen(&self.lanes, ON_LANES, move |event| on_lanes.on_event(event)),
                listen(&self.whole, ON_WHOLE, move |event| on_whole.on_whole(event)),
            ],
        }
    }

    /// Updates the timeline after a render. `verdict` is the current headline, for screen readers.
    pub(super) fn update(&self, ui: UiHandle, verdict: &str) {
        let before = self.ui.replace(ui);
        let ui = self.ui.borrow().clone();
        let theme = (ui.theme, ui.colours);
        if self.theme.replace(theme) != theme {
            self.read_theme();
        }
        self.run.with_source(|source| {
            self.board.borrow_mut().set_real_time(source, ui.axis == Axis::ToScale);
            // Screen readers announce every change of a focused slider, so update that only while paused.
            let now = if self.run.is_recorded() { source.version() } else { self.run.revision().last_logged.into() };
            let told = self.told.replace(now) != now;
            if !self.run.playing() || told && !self.has_focus() {
                self.say(source, ui.lang, verdict);
            }
        });
        // During playback, the subscription triggers the repaints.
        if !self.run.playing() || before != ui {
            self.paint();
        }
    }

    fn has_focus(&self) -> bool {
        self.lanes.matches(":focus").unwrap_or_default()
    }

    fn say(&self, source: &dyn Source, lang: Lang, verdict: &str) {
        let ms = |at: Time| decimal(at.0 / 1_000);
        set(&self.lanes, "aria-valuemax", &ms(source.end()));
        set(&self.lanes, "aria-valuenow", &ms(source.now()));
        let position = match self.run.first().is_recorded() {
            true => Phrase::RecordedPosition.with("clock", source.clock_text(lang)),
            false => Phrase::StripNow.with("at", thousandths(source.now().0)),
        };
        set(&self.lanes, "aria-valuetext", &position.with("verdict", verdict).text(lang));
    }

    fn read_theme(&self) {
        self.board.borrow_mut().read_theme(&self.lanes);
        self.paint();
    }

    fn measure(&self) {
        let size = |e: &HtmlElement| (e.client_width() as f32, e.client_height() as f32);
        self.board.borrow_mut().set_sizes(size(&self.lanes), size(&self.whole));
        self.read_theme();
    }

    fn paint(&self) {
        let mut board = self.board.borrow_mut();
        board.set_mode(Mode {
            presents: self.ui.borrow().presents,
            tells_story: !self.run.is_recorded() && self.run.story().is_followed(),
            is_locked: self.run.story().question_open(),
            is_dragged: matches!(self.grip.get(), Some(Grip::Travels(_))),
            aligned_end: self.run.comparison(Comparison::end).filter(|_| self.ui.borrow().view == View::Run),
            is_second: self.run.is_second(),
            by_phase: has_phase_axis(&PageHandle::new(&self.run, &self.ui.borrow())),
        });
        let shown = self.hover.get().map(|found| found.event).or(self.ui.borrow().event);
        self.run.with_player(|player| board.set_kin(player, shown));
        board.update(&self.run);
    }


    fn place(element: &Element, event: &MouseEvent) -> (f32, f32) {
        let bounds = element.get_bounding_client_rect();
        // Presenter mode enlarges the timeline with CSS zoom.
        let zoom = bounds.width().max(1.0) / f64::from(element.client_width().max(1));
        let (x, y) = (f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top());
        ((x / zoom) as f32, (y / zoom) as f32)
    }

    fn on_event(&self, event: &Event) {
        if self.run.story().question_open() {
            return self.let_go();
        }
        if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
            return self.on_key(key);
        }
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else {
            return;
        };
        let (x, y) = Self::place(&self.lanes, mouse);
        if event.dyn_ref().is_some_and(|pointer| self.on_finger(pointer, x)) {
            return;
        }
        match event.type_().as_str() {
            "pointerdown" => self.on_down(event, mouse, (x, y)),
            "pointermove" => self.on_move(x, y),
            "pointerup" => {
                if let Some(Grip::Pressed(_)) = self.grip.get() {
                    let found = self.find(x, y);
                    self.select(found);
                }
                self.let_go();
            }
            "pointercancel" => self.let_go(),
            "pointerleave" => self.hover_over(None, x, y),
            _ => self.on_wheel(event, mouse, x),
        }
    }

    /// Tracks a touch event. Returns whether it belongs to a pinch.
    fn on_finger(&self, event: &PointerEvent, x: f32) -> bool {
        if event.pointer_type() != "touch" {
            return false;
        }
        let (id, mut fingers) = (event.pointer_id(), self.fingers.get());
        let had_two = fingers.are_two();
        let pinch = match event.type_().as_str() {
            "pointerdown" => {
                fingers.down(id, x);
                None
            }
            "pointermove" => fingers.moves(id, x),
            _ => {
                fingers.up(id);
                None
            }
        };
        self.fingers.set(fingers);
        if let Some(pinch) = pinch {
            self.view(|board, source| {
                board.pan(source, pinch.by);
                board.zoom(source, pinch.about, pinch.closer);
            });
        }
        if fingers.are_two() && !had_two {
            self.let_go();
        }
        had_two || fingers.are_two()
    }

    fn on_down(&self, event: &Event, mouse: &MouseEvent, (x, y): (f32, f32)) {
        if !matches!(mouse.button(), 0 | 1) {
            return;
        }
        capture(&self.lanes, event);
        event.prevent_default();
        if mouse.button() == 1 || mouse.shift_key() {
            self.grip.set(Some(Grip::Pans(x)));
            return;
        }
        if mouse.alt_key() {
            let from = self.time(x);
            return self.grip.set(Some(Grip::Loops(from)));
        }
        self.grip.set(Some(Grip::Pressed(x)));
        let at_once = self.run.with_source(|source| {
            let board = self.board.borrow();
            let strip = board.strip(source);
            let heights = strip.heights();
            let by_head = (strip.x(source.now()) - x).abs() < 7.0;
            // Start scrubbing immediately where there is nothing to select.
            !board.has_events() || y > heights.bottom + 2.0 || y < heights.top - 2.0 || by_head
        });
        if at_once {
            self.travel(x);
        }
    }

    fn on_move(&self, x: f32, y: f32) {
        match self.grip.get() {
            None => {
                let found = self.find(x, y);
                self.hover_over(found, x, y);
            }
            Some(Grip::Pressed(from)) if (x - from).abs() < CLICK => {}
            Some(Grip::Pressed(_) | Grip::Travels(_)) => self.travel(x),
            Some(Grip::Loops(from)) => {
                let to = self.time(x);
                self.run.set_section(Some((from.min(to), from.max(to))));
            }
            Some(Grip::Pans(from)) => {
                self.grip.set(Some(Grip::Pans(x)));
                self.view(|board, source| board.pan(source, from - x));
            }
        }
    }

    fn time(&self, x: f32) -> Time {
        let board = self.board.borrow();
        self.run.with_source(|source| board.strip(source).time(x))
    }

    fn find(&self, x: f32, y: f32) -> Option<Found> {
        let board = self.board.borrow();
        self.run.with_source(|source| board.strip(source).hit(x, y)).filter(|_| board.has_events())
    }

    fn select(&self, found: Option<Found>) {
        let event = found.map(|found| found.event);
        // A long run discards old events. Seeking to one simulates it again.
        let kept = |id: u32| self.run.with_player(|p| !p.known_between(id - 1, id).is_empty());
        if let Some(event) = event.filter(|event| !kept(event.get())) {
            self.run.go_to_event(event);
        }
        self.ui.borrow().dispatch(Change::SelectEvent(event));
    }

    fn let_go(&self) {
        if let Some(Grip::Travels(true)) = self.grip.take() {
            self.run.set_playing(true);
        }
    }

    /// Shows a tooltip for the hovered event, and highlights its causes and effects.
    fn hover_over(&self, found: Option<Found>, x: f32, y: f32) {
        if self.hover.replace(found) == found {
            return;
        }
        let words = found.and_then(|found| self.run.with_player(|player| self.tell(player, found)));
        let tip = &self.tip;
        tip.set_hidden(words.is_none());
        tip.set_text_content(words.as_deref());
        let track = self.lanes.parent_element().and_then(|track| track.dyn_into::<HtmlElement>().ok());
        let (left, width) = (track.map_or(0, |track| track.offset_left()) as f32, self.lanes.offset_width() as f32);
        let wide = tip.offset_width() as f32;
        // Flip the tooltip to the left if it would overflow.
        let beside = if x + 14.0 + wide > width { -14.0 - wide } else { 14.0 };
        put_at(tip, left + x + beside, y - 10.0);
        self.paint();
    }

    fn tell(&self, player: &Player, found: Found) -> Option<String> {
        // Describe a state change by the input that caused it.
        let event = subject(player, player.known_event(found.event)?);
        let said = log_line(player, event, self.ui.borrow().lang);
        let mon = said.mon.map_or_else(String::new, |(mon, _)| mon);
        let parts = [&said.at, " s  ", &mon, "  ", &said.words.text()];
        Some(parts.concat())
    }

    fn travel(&self, x: f32) {
        if !matches!(self.grip.get(), Some(Grip::Travels(_))) {
            self.grip.set(Some(Grip::Travels(self.run.playing())));
            self.run.set_playing(false);
            self.hover_over(None, x, 0.0);
        }
        self.board.borrow_mut().follow();
        let to = self.time(x);
        if to != self.run.now() {
            self.run.go_to(to);
        }
    }

    /// Scrolls the timeline to the time that is pressed or dragged over on the minimap.
    fn on_whole(&self, event: &Event) {
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else {
            return;
        };
        if event.type_() == "pointerdown" {
            capture(&self.whole, event);
        } else if mouse.buttons() == 0 {
            return;
        }
        let (x, _) = Self::place(&self.whole, mouse);
        let Some(at) = self.board.borrow().time_of_whole(x) else { return };
        if !self.board.borrow().has_fixed_axis() {
            self.view(|board, source| board.show(source, at, 0.5));
        } else if !self.run.story().question_open() {
            // The phase bar always shows the current round.
            self.run.go_to(at.min(self.run.with_source(|source| source.end())));
        }
    }

    fn on_wheel(&self, event: &Event, mouse: &MouseEvent, x: f32) {
        let Some(wheel) = event.dyn_ref::<WheelEvent>() else {
            return;
        };
        let lanes = &self.lanes;
        // On a scrollable page, leave the wheel to the page until the timeline is focused or Ctrl is held.
        if !self.has_focus() && !mouse.ctrl_key() && scrolls(lanes) || self.board.borrow().has_fixed_axis() {
            return;
        }
        event.prevent_default();
        let (dx, dy) = (wheel.delta_x() as f32, wheel.delta_y() as f32);
        self.view(|board, source| {
            if mouse.shift_key() || dx.abs() > dy.abs() {
                board.pan(source, if dx == 0.0 { dy } else { dx });
            } else {
                board.zoom(source, x, if dy < 0.0 { 1_200 } else { 833 });
            }
        });
    }

    fn view(&self, change: impl FnOnce(&mut Board, &dyn Source)) {
        if self.board.borrow().has_fixed_axis() {
            return;
        }
        self.run.with_source(|source| change(&mut self.board.borrow_mut(), source));
        self.paint();
    }
}

fn set(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

/// Captures the pointer for `element`, and focuses it.
fn capture(element: &HtmlElement, event: &Event) {
    if let Some(pointer) = event.dyn_ref::<PointerEvent>() {
        // Fails only if the pointer is no longer active.
        let _ = element.set_pointer_capture(pointer.pointer_id());
    }
    // Blur first, or the timeline would inherit the previous element's focus ring, which a pointer user does not need.
    let root = element.get_root_node().dyn_into::<ShadowRoot>().ok();
    if let Some(before) = root.and_then(|root| root.active_element()) {
        // SVG elements have the same `blur` method as HTML elements.
        let _ = before.unchecked_into::<HtmlElement>().blur();
    }
    let _ = element.focus();
}

fn scrolls(element: &Element) -> bool {
    let root = element.owner_document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.scroll_height() > root.client_height())
}
