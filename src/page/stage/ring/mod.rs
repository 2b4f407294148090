//! Draws the cluster in three layers: links in SVG, moving messages on a canvas, and monitors in SVG.
//!
//! The content changes with every event, so it is updated directly. yew manages only the outer element.

mod links;
mod monitor;

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::{Rc, Weak};

use monscope_core::internal::{PartitionControls, conceal_answer, figure_layout, separated_sides};
use monscope_core::mon::{MonId, Rank, Time};
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::stage::display::Look;
use monscope_core::view::stage::overlay::MonitorOverlay;
use monscope_core::view::still::{OVERLAYS_FROM, overlay_of_story, overlays};
use monscope_core::view::wording::{Lang, Phrase};
use monscope_core::view::{Disc, FlyingMessage, Layout, Moving, Room, Scene, StagePicture};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::Callback;

use super::canvas::{Canvas, text_scale, theme_of};
use super::drawn::{set, svg};
use crate::page::browser::{SizeWatch, prefers_less_motion, zoom_of};
use crate::page::state::{Pace, RunHandle, Subscription};
use links::Under;
use monitor::{Marks, Monitor, Press};

#[derive(Clone, Default, PartialEq, Eq)]
pub struct Marked {
    pub selected: Option<MonId>,
    /// The monitor that the current note or hovered link refers to.
    pub told: Option<MonId>,
    /// The monitors picked for the active tool.
    pub picked: Vec<MonId>,
}

/// A shared handle to the cluster drawing of a run.
#[derive(Clone)]
pub struct Ring(Rc<Inner>);

impl PartialEq for Ring {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for Ring {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Ring")
    }
}

struct Inner {
    run: RunHandle,
    element: HtmlElement,
    under: RefCell<Under>,
    over: Element,
    state: RefCell<State>,
    size: Cell<(f32, f32)>,
    /// Whether the headline is beside or above the ring, rather than overlapping it.
    alone: Cell<bool>,
    /// Whether the ring is in a figure, where monitors and links are not interactive.
    is_figure: Cell<bool>,
    /// Keeps the repaint and resize callbacks registered for the lifetime of the ring.
    watches: RefCell<Option<Watches>>,
}

type Watches = (Subscription, Option<SizeWatch>);

struct State {
    canvas: Canvas,
    /// The width of the page's font relative to the core's table of character widths.
    text: f32,
    /// The animated content of the current frame.
    moving: Moving,
    /// The frame that is on the canvas, or `None` if it needs a repaint.
    painted: Option<Moving>,
    lang: Lang,
    marked: Marked,
    layout: Option<(Key, Rc<Layout>)>,
    /// The source version, time and redraw count that the SVG layers were last drawn for.
    drawn: Option<(u64, Time, u32)>,
    monitors: Vec<(MonId, Monitor)>,
    partition: Option<PartitionControls>,
    on_partition: Callback<Option<PartitionControls>>,
}

#[derive(Clone, PartialEq)]
struct Key {
    room: Room,
    monitors: Vec<(MonId, Option<Rank>, String, MonitorOverlay)>,
    footer_rows: u8,
    findings: Vec<(u8, String, bool)>,
    sides: Vec<Vec<MonId>>,
    lang: Lang,
}

impl Ring {
    /// Creates a ring in `parent` and subscribes it to `run`. Returns `None` if the browser cannot draw it.
    pub fn new(parent: &Element, run: &RunHandle, lang: Lang) -> Option<Self> {
        let document = parent.owner_document()?;
        let element: HtmlElement = document.create_element("div").ok()?.unchecked_into();
        element.set_class_name("board");
        let under = Under::new(&element)?;
        let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.unchecked_into();
        set(&canvas, "aria-hidden", "true");
        element.append_child(&canvas).ok()?;
        let over = svg(&element, "svg", "over")?;
        set(&over, "role", "group");
        parent.append_child(&element).ok()?;
        let state = State {
            canvas: Canvas::new(&canvas)?,
            text: 1.0,
            moving: Moving::default(),
            painted: None,
            lang,
            marked: Marked::default(),
            layout: None,
            drawn: None,
            monitors: Vec::new(),
            partition: None,
            on_partition: Callback::noop(),
        };
        let ring = Self(Rc::new(Inner {
            run: run.clone(),
            element,
            under: RefCell::new(under),
            over,
            state: RefCell::new(state),
            size: Cell::default(),
            alone: Cell::default(),
            is_figure: Cell::default(),
            watches: RefCell::new(None),
        }));
        ring.0.name(lang);
        ring.watch();
        Some(ring)
    }

    pub fn for_figure(parent: &Element, run: &RunHandle, lang: Lang) -> Option<Self> {
        Self::new(parent, run, lang).inspect(|ring| ring.0.is_figure.set(true))
    }

    fn watch(&self) {
        let on = |act: fn(&Inner)| {
            let inner = Rc::downgrade(&self.0);
            move || {
                if let Some(inner) = Weak::upgrade(&inner) {
                    act(&inner);
                }
            }
        };
        let subscription = self.0.run.subscribe(Pace::Frame, on(Inner::paint));
        let size = SizeWatch::new(&self.0.element, on(Inner::measure));
        *self.0.watches.borrow_mut() = Some((subscription, size));
    }

    pub fn element(&self) -> &HtmlElement {
        &self.0.element
    }

    /// Sets the highlighted monitors and the language, and repaints if either has changed.
    pub fn mark(&self, marked: Marked, lang: Lang) {
        {
            let mut state = self.0.state.borrow_mut();
            if state.marked == marked && state.lang == lang {
                return;
            }
            (state.marked, state.lang, state.drawn) = (marked, lang, None);
        }
        self.0.name(lang);
        self.0.paint();
    }

    /// Reports where the buttons of a partition belong, now and after every change.
    pub fn on_partition(&self, callback: Callback<Option<PartitionControls>>) {
        let mut state = self.0.state.borrow_mut();
        callback.emit(state.partition.clone());
        state.on_partition = callback;
    }

    pub fn read_theme(&self) {
        self.0.read_theme();
    }

    pub fn measure(&self) {
        self.0.measure();
    }

    /// Returns the message nearest to a point, if it is within `radius` pixels.
    pub fn hit(&self, x: f32, y: f32, reach: f32) -> Option<FlyingMessage> {
        let state = self.0.state.borrow();
        state.moving.hit(x, y, reach).copied()
    }

    pub fn message(&self, id: u32) -> Option<FlyingMessage> {
        let state = self.0.state.borrow();
        state.moving.find(&self.0.run.scene(), id).copied()
    }

    /// Returns a monitor's circle as `(x, y, radius)`.
    pub fn spot(&self, mon: MonId) -> Option<(f32, f32, f32)> {
        let state = self.0.state.borrow();
        let (_, layout) = state.layout.as_ref()?;
        let spot = layout.spot(mon)?;
        Some((spot.x, spot.y, layout.disc))
    }
}

impl Inner {
    /// Sets the accessible names of both SVG layers.
    fn name(&self, lang: Lang) {
        let under = &self.under.borrow().element;
        set(under, "aria-label", lang.say(Phrase::PageLinks));
        set(&self.over, "aria-label", lang.say(Phrase::PageStage));
    }

    fn measure(&self) {
        let element = &self.element;
        let size = (element.client_width() as f32, element.client_height() as f32);
        let ring = element.parent_element();
        let stage = ring.and_then(|ring| ring.parent_element());
        let alone = stage.is_some_and(|stage| {
            let verdict = stage.query_selector(".verdict").ok().flatten();
            let top = element.get_bounding_client_rect().top();
            stage.class_name().ends_with("beside")
                || stage.client_width() > element.client_width()
                || verdict.is_some_and(|verdict| verdict.get_bounding_client_rect().bottom() <= top + 1.0)
        });
        let seen = (size, alone, zoom_of(element));
        let zoom = std::mem::replace(&mut self.state.borrow_mut().canvas.zoom, seen.2);
        let before = (self.size.replace(size), self.alone.replace(alone), zoom);
        if before == seen {
            return;
        }
        self.state.borrow_mut().drawn = None;
        if before.0 == (0.0, 0.0) {
            // Computed styles are available only once the element has been laid out.
            self.read_theme();
        } else {
            self.paint();
        }
    }

    fn read_theme(&self) {
        if self.size.get().0 <= 0.0 {
            return;
        }
        if let Some(theme) = theme_of(&self.element) {
            let mut state = self.state.borrow_mut();
            state.canvas.dress(&theme);
            state.text = text_scale(&theme.font);
            state.painted = None;
        }
        self.paint();
    }

    /// Updates the layers that are out of date. Called in every frame of playback and after any change.
    fn paint(&self) {
        let run = &self.run;
        let (mut scene, now) = (run.scene(), run.now());
        if run.story().question_open() {
            conceal_answer(Rc::make_mut(&mut scene));
        }
        let Ok(mut state) = self.state.try_borrow_mut() else {
            return;
        };
        if self.size.get().0 <= 0.0 {
            return;
        }
        // The redraw count is part of the key, because countdowns advance between events.
        let wanted = (run.with_source(|source| source.version()), scene.now, run.revision().redraws);
        if state.drawn != Some(wanted) {
            state.drawn = Some(wanted);
            self.draw(&mut state, &scene, now);
        }
        let State { canvas, moving, painted, layout: Some((_, layout)), .. } = &mut *state else {
            return;
        };
        let still = prefers_less_motion();
        moving.update(&scene, layout, if still { scene.now } else { now }, still);
        let looks_the_same = |painted: &Moving| painted.looks_like(moving, canvas.ratio);
        if !painted.as_ref().is_some_and(looks_the_same) {
            canvas.paint(&moving.shapes(), (0.0, canvas.size.0));
            *painted = Some(moving.clone());
        }
    }

    fn draw(&self, state: &mut State, scene: &Rc<Scene>, now: Time) {
        let layout = self.layout(state, scene);
        let at_now;
        let scene = if scene.now == now {
            &**scene
        } else {
            at_now = Scene { now, ..(**scene).clone() };
            &at_now
        };
        let provenance = self.run.with_source(|source| source.provenance());
        let mut picture = StagePicture::with_provenance(scene, &provenance, &layout, state.lang);
        if self.run.story().question_open() {
            picture.conceal_for_question(scene, &layout, state.lang);
        }
        let is_recorded = self.run.is_recorded();
        let is_interactive = !is_recorded && !self.run.story().question_open();
        let partition = PartitionControls::new(scene, &layout, state.lang).filter(|_| is_interactive);
        if state.partition != partition {
            state.partition.clone_from(&partition);
            state.on_partition.emit(partition);
        }
        let size = (layout.width, layout.height);
        let mut under = self.under.borrow_mut();
        if state.canvas.follow_screen() || state.canvas.size != size {
            (state.canvas.size, state.painted) = (size, None);
            let (width, height) = (tenths(size.0), tenths(size.1));
            for svg in [&self.over, &under.element] {
                set(svg, "viewBox", &["0 0", &width, &height].join(" "));
                set(svg, "width", &width);
                set(svg, "height", &height);
            }
        }
        under.back.show(picture.back);
        under.follows.show(picture.follows);
        let press = match (self.is_figure.get(), is_recorded) {
            (true, _) => Press::Ignored,
            (false, true) => Press::Selects,
            (false, false) => Press::OpensMenu,
        };
        // A story exposes fewer buttons to screen readers, but its links stay clickable.
        let has_link_buttons = press == Press::OpensMenu && !self.run.story().is_followed();
        under.show(picture.links, if has_link_buttons { "button" } else { "img" });
        state.show_monitors(picture.discs, &self.over, press);
    }

    /// Starts the CSS animation that moves the monitors to a new layout.
    fn slide(&self, monitors: &[(MonId, Monitor)], layout: &Layout) {
        for (id, monitor) in monitors {
            if let Some(spot) = layout.spot(*id) {
                monitor.prepare_slide((spot.x, spot.y));
            }
        }
        // An animation restarts only if its name changes, so two identical ones alternate.
        let is_odd = self.element.get_attribute("data-slide").is_some_and(|turn| turn == "odd");
        set(&self.element, "data-slide", if is_odd { "even" } else { "odd" });
    }

    /// Returns the layout, which is cached until its [`LayoutKey`] changes.
    fn layout(&self, state: &mut State, scene: &Scene) -> Rc<Layout> {
        let notes = |player: &monscope_core::player::Player| !player.scenario().notes.is_empty();
        let monitors = scene.monitors.iter().filter(|mon| mon.exists());
        let (width, height) = self.size.get();
        let key = Key {
            room: Room {
                width,
                height,
                text: state.text,
                clear: if self.alone.get() {
                    Vec::new()
                } else if self.run.is_recorded() {
                    // A recording has no message legend to leave room for.
                    overlays(width, false).into_iter().filter(|_| width >= OVERLAYS_FROM).take(1).collect()
                } else if self.run.story().is_followed() {
                    overlay_of_story(width)
                } else {
                    overlays(width, self.run.with_player(notes))
                },
            },
            monitors: monitors.map(|m| (m.id, m.rank, m.name.clone(), m.overlay.widest())).collect(),
            footer_rows: scene.overlay.footer_rows(),
            findings: scene.focus.findings.iter().map(|it| (it.monitor, it.label.clone(), it.is_possible)).collect(),
            sides: separated_sides(scene),
            lang: state.lang,
        };
        match &state.layout {
            Some((known, layout)) if *known == key => layout.clone(),
            _ => {
                let arrange = if self.is_figure.get() { figure_layout } else { Layout::new };
                let layout = Rc::new(arrange(&key.room, scene, state.lang));
                if state.layout.as_ref().is_some_and(|(known, _)| known.sides != key.sides) {
                    self.slide(&state.monitors, &layout);
                }
                (state.layout, state.painted) = (Some((key, layout.clone())), None);
                layout
            }
        }
    }
}

impl State {
    fn show_monitors(&mut self, discs: Vec<Disc>, over: &Element, press: Press) {
        self.monitors.retain(|(id, monitor)| {
            let stays = discs.iter().any(|disc| disc.id == *id);
            if !stays {
                monitor.element.remove();
            }
            stays
        });
        // Only one monitor is a tab stop. The arrow keys reach the others.
        let there = |id: &MonId| discs.iter().any(|disc| disc.id == *id);
        let stop = self.marked.selected.filter(there);
        let stop = stop.or_else(|| Some(discs.first()?.id)).unwrap_or_default();
        for disc in discs {
            let marked = &self.marked;
            let marks = Marks {
                selected: marked.selected == Some(disc.id),
                told: marked.told == Some(disc.id),
                picked: marked.picked.contains(&disc.id),
                stop: disc.id == stop,
                press,
            };
            if let Some((_, monitor)) = self.monitors.iter_mut().find(|(id, _)| *id == disc.id) {
                if monitor.changes_state(&disc) && !prefers_less_motion() {
                    let leads = disc.look == Look::Leader;
                    self.canvas.pulse(disc.at, disc.r, disc.look.hues()[0], if leads { 320 } else { 240 });
                    self.painted = None;
                }
                if let Some((at, hue)) = monitor.changed_epoch(&disc).filter(|_| !prefers_less_motion()) {
                    self.canvas.pulse(at, 10.0, hue, 600);
                    self.painted = None;
                }
                monitor.show(disc, marks);
            } else if let Some(mut monitor) = Monitor::new(over, disc.id) {
                let id = disc.id;
                monitor.show(disc, marks);
                self.monitors.push((id, monitor));
            }
        }
    }
}
