//! What pointer, wheel and keys do on the strip: travel, look closer or elsewhere, select.

mod keys;

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::Player;
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::log::{line as log_line, short_name};
use monscope_core::view::still::Window;
use monscope_core::view::timeline::{Found, foot};
use monscope_core::view::why::subject;
use monscope_core::view::wording::template::decimal;
use monscope_core::view::wording::{Lang, Phrase, thousandths};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, HtmlElement, KeyboardEvent, PointerEvent, ShadowRoot, WheelEvent};
use yew::prelude::*;

use super::canvas::{Board, Marker, Parts};
use super::pinch::Fingers;
use crate::page::browser::{SizeWatch, listen, put_at};
use crate::page::stage::canvas::Canvas;
use crate::page::state::{Change, Painting, RunHandle, Theme, UiHandle};

/// A press that moves less than this is a click, in pixels.
const CLICK: f32 = 4.0;

/// Lower than this, the strip shows lanes only, in pixels.
const BARE_BELOW: f32 = 90.0;

#[derive(Clone, Copy, PartialEq)]
enum Grip {
    /// Nothing yet: it was pressed here.
    Pressed(f32),
    /// It takes the present along; true: time passed before, and goes on after.
    Travels(bool),
    /// It moves the view; where it was last.
    Pans(f32),
    /// It draws a section to be played again and again, from this instant on.
    Loops(Time),
}

const INSIDE: &str = "<ul class=names aria-hidden=true></ul>\
    <div class=lanes tabindex=0 role=slider aria-valuemin=0><canvas></canvas><div class=section hidden></div>\
    <div class=spot hidden></div><div class=after hidden></div>\
    <div class=playhead><i></i></div></div>\
    <div class=whole aria-hidden=true><canvas></canvas><div class=frame></div></div><div class=tip hidden></div>";

/// Up to so many lanes have their names beside them: more have no room there.
const NAMED: usize = 10;

pub(super) struct Hands {
    run: RunHandle,
    ui: RefCell<UiHandle>,
    board: RefCell<Board>,
    hover: Cell<Option<Found>>,
    grip: Cell<Option<Grip>>,
    /// The scenario whose monitors are named, and the one that is selected.
    named: Cell<Option<(u32, Option<MonId>)>>,
    fingers: Cell<Fingers>,
    /// The colours that it was painted in: a handle tells the latest ones, however old it is.
    theme: Cell<(Theme, u32)>,
    /// Up to which event it was said where the present is.
    told: Cell<u32>,
    names: HtmlElement,
    lanes: HtmlElement,
    whole: HtmlElement,
    tip: HtmlElement,
}

thread_local! {
    /// Every strip that there is: one for each element.
    static STRIPS: RefCell<Vec<Weak<Hands>>> = const { RefCell::new(Vec::new()) };
}

/// What a picture has to show to look like the strip of a run, and how wide it is then; `None`: that strip has no
/// room for more than lanes.
pub fn seen(run: &RunHandle) -> Option<(Window, f32)> {
    let strips = STRIPS.with_borrow(|strips| strips.iter().filter_map(Weak::upgrade).collect::<Vec<_>>());
    let strip = strips.iter().find(|strip| strip.run == *run)?;
    strip.board.borrow().seen()
}

pub(super) struct Watches {
    _painting: Painting,
    _size: Option<SizeWatch>,
    _hands: [Vec<EventListener>; 2],
}

const ON_LANES: &[&str] =
    &["pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "wheel", "keydown"];
const ON_WHOLE: &[&str] = &["pointerdown", "pointermove"];

impl Hands {
    /// Fills the strip's element, begins to paint in it and to listen.
    pub(super) fn begin(strip: &Element, run: RunHandle, ui: UiHandle) -> Option<(Rc<Self>, Watches)> {
        strip.set_inner_html(INSIDE);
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
            named: Cell::new(None),
            fingers: Cell::default(),
            theme: Cell::default(),
            told: Cell::new(0),
            names: part(".names")?,
            lanes: part(".lanes")?,
            whole: part(".whole")?,
            tip: part(".tip")?,
        });
        STRIPS.with_borrow_mut(|strips| {
            strips.retain(|strip| strip.strong_count() > 0);
            strips.push(Rc::downgrade(&hands));
        });
        let watches = hands.watch();
        Some((hands, watches))
    }

    fn watch(self: &Rc<Self>) -> Watches {
        let lang = self.ui.borrow().lang;
        set(&self.lanes, "aria-label", lang.say(Phrase::StripLabel));
        let (painter, sizer) = (self.clone(), self.clone());
        let (on_lanes, on_whole) = (self.clone(), self.clone());
        Watches {
            _painting: self.run.on_countdown(move || painter.paint()),
            _size: SizeWatch::new(&self.lanes, move || sizer.measure()),
            _hands: [
                listen(&self.lanes, ON_LANES, move |event| on_lanes.on_event(event)),
                listen(&self.whole, ON_WHOLE, move |event| on_whole.on_whole(event)),
            ],
        }
    }

    /// The page has changed; `verdict` is what is true now.
    pub(super) fn update(&self, ui: UiHandle, verdict: &str) {
        let before = self.ui.replace(ui);
        let ui = self.ui.borrow().clone();
        let theme = (ui.theme, ui.colours);
        if self.theme.replace(theme) != theme {
            self.read_theme();
        }
        self.run.look(|player| {
            self.board.borrow_mut().set_real_time(player, ui.real_time);
            self.name(player, ui.selected);
            // While it has the focus each change is read out: then it waits until time does.
            let now = self.run.revision().told;
            let told = self.told.replace(now) != now;
            if !self.run.playing() || told && !self.has_focus() {
                self.say(player, ui.lang, verdict);
            }
        });
        // While time passes it is painted at its own pace.
        if !self.run.playing() || before != ui {
            self.paint();
        }
    }

    fn has_focus(&self) -> bool {
        self.lanes.matches(":focus").unwrap_or_default()
    }

    fn say(&self, player: &Player, lang: Lang, verdict: &str) {
        let ms = |at: Time| decimal(at.0 / 1_000);
        set(&self.lanes, "aria-valuemax", &ms(player.known_until()));
        set(&self.lanes, "aria-valuenow", &ms(player.now()));
        let text = Phrase::StripNow.with("at", thousandths(player.now().0)).with("verdict", verdict).text(lang);
        set(&self.lanes, "aria-valuetext", &text);
    }

    fn name(&self, player: &Player, selected: Option<MonId>) {
        let named = Some((self.run.revision().loads, selected));
        if self.named.replace(named) == named {
            return;
        }
        self.names.set_text_content(None);
        let monitors = player.scenario().monitors.iter().zip(0..);
        let count = player.scenario().monitors.len();
        for (spec, id) in monitors.filter(|_| count <= NAMED) {
            let words = if spec.name.len() > 5 { short_name(player, MonId(id)) } else { ["mon.", &spec.name].concat() };
            let item = self.names.owner_document().and_then(|d| d.create_element("li").ok());
            if let Some(item) = item {
                item.set_text_content(Some(&words));
                item.set_class_name(if selected == Some(MonId(id)) { "sel" } else { "" });
                // A new element can be put anywhere.
                let _ = self.names.append_child(&item);
            }
        }
    }

    fn read_theme(&self) {
        self.board.borrow_mut().read_theme(&self.lanes);
        self.paint();
    }

    fn measure(&self) {
        // Sizes of a strip are small whole numbers.
        let size = |e: &HtmlElement| (e.client_width() as f32, e.client_height() as f32);
        let lanes = size(&self.lanes);
        let bare = lanes.1 < BARE_BELOW;
        // Each name stands beside its lane. Setting a known property to a length is never refused.
        let foot = tenths(foot(lanes.1)) + "px";
        let _ = self.names.style().set_property("padding-bottom", &foot);
        self.board.borrow_mut().set_sizes(lanes, size(&self.whole), bare);
        self.read_theme();
    }

    fn paint(&self) {
        let mut board = self.board.borrow_mut();
        let shown = self.hover.get().map(|found| found.event).or(self.ui.borrow().event);
        self.run.look(|player| board.set_kin(player, shown));
        board.update(&self.run);
    }

    // -- the pointer

    fn place(element: &Element, event: &MouseEvent) -> (f32, f32) {
        let bounds = element.get_bounding_client_rect();
        ((f64::from(event.client_x()) - bounds.left()) as f32, (f64::from(event.client_y()) - bounds.top()) as f32)
    }

    fn on_event(&self, event: &Event) {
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

    /// A finger does something; true: it is one of two.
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
            self.view(|board, player| {
                board.pan(player, pinch.by);
                board.zoom(player, pinch.about, pinch.closer);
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
        let at_once = self.run.look(|player| {
            let board = self.board.borrow();
            let strip = board.strip(player);
            let heights = strip.heights();
            let by_head = (strip.x(player.now()) - x).abs() < 7.0;
            // Lanes without anything to select are there to travel on.
            board.bare || y > heights.bottom + 2.0 || y < heights.top - 2.0 || by_head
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
                self.view(|board, player| board.pan(player, from - x));
            }
        }
    }

    fn time(&self, x: f32) -> Time {
        let board = self.board.borrow();
        self.run.look(|player| board.strip(player).time(x))
    }

    fn find(&self, x: f32, y: f32) -> Option<Found> {
        let board = self.board.borrow();
        self.run.look(|player| board.strip(player).hit(x, y))
    }

    fn select(&self, found: Option<Found>) {
        let event = found.map(|found| found.event);
        // What a long run does not keep any more, whoever goes there has again.
        let kept = |id: u32| self.run.look(|p| !p.known_between(id - 1, id).is_empty());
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

    /// Says what the pointer is over, and lets its family stand out.
    fn hover_over(&self, found: Option<Found>, x: f32, y: f32) {
        if self.hover.replace(found) == found {
            return;
        }
        let words = found.and_then(|found| self.run.look(|player| self.tell(player, found)));
        let tip = &self.tip;
        tip.set_hidden(words.is_none());
        tip.set_text_content(words.as_deref());
        let (left, width) = (self.lanes.offset_left() as f32, self.lanes.offset_width() as f32);
        let wide = tip.offset_width() as f32;
        // On the other side, where there is no room.
        let beside = if x + 14.0 + wide > width { -14.0 - wide } else { 14.0 };
        put_at(tip, left + x + beside, y - 10.0);
        self.paint();
    }

    fn tell(&self, player: &Player, found: Found) -> Option<String> {
        // A change is told with what was handled then.
        let event = subject(player, player.known_event(found.event)?);
        let said = log_line(player, event, self.ui.borrow().lang);
        let mon = said.mon.map_or_else(String::new, |(mon, _)| mon);
        let parts = [&said.at, " s  ", &mon, "  ", &said.words.text(), "  ", &said.branches];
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

    /// A press on the whole run brings that place into sight; so does moving on with it.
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
        self.view(|board, player| {
            if let Some(at) = board.time_of_whole(x) {
                board.show(player, at, 0.5);
            }
        });
    }

    fn on_wheel(&self, event: &Event, mouse: &MouseEvent, x: f32) {
        let Some(wheel) = event.dyn_ref::<WheelEvent>() else {
            return;
        };
        let lanes = &self.lanes;
        // In somebody's page the wheel scrolls that page, until the strip was clicked.
        if !self.has_focus() && !mouse.ctrl_key() && scrolls(lanes) {
            return;
        }
        event.prevent_default();
        let (dx, dy) = (wheel.delta_x() as f32, wheel.delta_y() as f32);
        self.view(|board, player| {
            if mouse.shift_key() || dx.abs() > dy.abs() {
                board.pan(player, if dx == 0.0 { dy } else { dx });
            } else {
                board.zoom(player, x, if dy < 0.0 { 1_200 } else { 833 });
            }
        });
    }

    fn view(&self, change: impl FnOnce(&mut Board, &Player)) {
        self.run.look(|player| change(&mut self.board.borrow_mut(), player));
        self.paint();
    }
}

fn set(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

/// Moves of this pointer go to the element until it is let go; it has the focus.
fn capture(element: &HtmlElement, event: &Event) {
    if let Some(pointer) = event.dyn_ref::<PointerEvent>() {
        // It fails for a pointer that has gone; then nothing moves any more.
        let _ = element.set_pointer_capture(pointer.pointer_id());
    }
    // Whoever points needs no ring round it; a script that moves the focus would hand on the one that was there.
    let root = element.get_root_node().dyn_into::<ShadowRoot>().ok();
    if let Some(before) = root.and_then(|root| root.active_element()) {
        // `blur`, all that is used of it, is the same in HTML and SVG.
        let _ = before.unchecked_into::<HtmlElement>().blur();
    }
    // What can't take the focus leaves it where it is.
    let _ = element.focus();
}

fn scrolls(element: &Element) -> bool {
    let root = element.owner_document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.scroll_height() > root.client_height())
}
