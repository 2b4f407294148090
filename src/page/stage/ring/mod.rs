//! Draws the cluster in three layers: links in SVG, moving messages on a canvas, and monitors in SVG.
//!
//! The content changes with every event, so it is updated directly. yew manages only the outer element.

mod animation;
mod links;
mod monitor;

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::{Rc, Weak};

use monscope_core::mon::{MonId, Rank, Time};
use monscope_core::scenario::ConceptSet;
use monscope_core::text::Lang;
use monscope_view::draw::svg::tenths;
use monscope_view::export::image::{OVERLAYS_FROM, overlay_of_story, overlays};
use monscope_view::figure::layout::figure_layout;
use monscope_view::stage::annotations::MemberAnnotation;
use monscope_view::stage::display::{DrawnMonitor, StagePicture};
use monscope_view::stage::in_motion::{FlyingMessage, MovingParts};
use monscope_view::stage::layout::{Layout, Rect, StageViewport};
use monscope_view::stage::lease_pulse::RepeatingPulses;
use monscope_view::stage::overlay::MonitorOverlay;
use monscope_view::stage::partition::PartitionControls;
use monscope_view::stage::scene::Scene;
use monscope_view::stage::transitions::TransitionTracker;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::Callback;

use super::canvas::{Canvas, measure_text_scale, read_palette};
use super::shape_group::{append_svg, set_attr};
use crate::browser::{SizeObserver, prefers_reduced_motion, rendered_scale};
use crate::phrase;
use crate::state::{RunHandle, Subscription, UpdateRate};
use links::LinkLayer;
use monitor::{ClickAction, MonitorElement, MonitorFlags};

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Highlights {
    pub selected_mon: Option<MonId>,
    /// The monitor that the Code tab follows, or that a hovered link refers to.
    pub mentioned_mon: Option<MonId>,
    /// The monitors picked for the active tool.
    pub picked_mons: Vec<MonId>,
    /// Whether the leases keep pulsing while the run is paused.
    pub repeats_pulses: bool,
}

/// A shared handle to the drawing of a cluster, whose monitors are arranged in a ring.
#[derive(Clone)]
pub(crate) struct Ring(Rc<RingInner>);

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

struct RingInner {
    run: RunHandle,
    element: HtmlElement,
    link_layer: RefCell<LinkLayer>,
    monitor_layer: Element,
    state: RefCell<DrawState>,
    size: Cell<(f32, f32)>,
    /// Whether the headline is beside or above the ring, rather than overlapping it.
    is_clear_of_headline: Cell<bool>,
    /// Whether the ring belongs to a `<mon-figure>`, where monitors and links have no menus.
    is_figure: Cell<bool>,
    /// Keeps the repaint and resize callbacks registered for the lifetime of the ring.
    observers: RefCell<Option<Observers>>,
}

type Observers = (Subscription, Option<SizeObserver>);

struct DrawState {
    canvas: Canvas,
    /// The ratio of actual text widths in the page's font to the widths that the layout code estimates.
    text_scale: f32,
    /// The animated content of the current frame.
    frame: MovingParts,
    /// The frame that is on the canvas, or `None` if it needs a repaint.
    painted_frame: Option<MovingParts>,
    lang: Lang,
    highlights: Highlights,
    /// See [`Ring::set_click_labels`].
    click_labels: Vec<Option<String>>,
    cached_layout: Option<(LayoutKey, Rc<Layout>)>,
    /// The source version, time and redraw count that the SVG layers were last drawn for.
    drawn_version: Option<(u64, Time, u32)>,
    /// The concepts that were hidden when the SVG layers were last drawn, and the run's load count then.
    drawn_hidden: (ConceptSet, u32),
    monitors: Vec<(MonId, MonitorElement)>,
    transitions: TransitionTracker,
    partition_controls: Option<PartitionControls>,
    on_partition_change: Callback<Option<PartitionControls>>,
}

/// The inputs of the layout. It is recomputed only when they change.
#[derive(Clone, PartialEq)]
struct LayoutKey {
    available_space: StageViewport,
    monitors: Vec<(MonId, Option<Rank>, String, MonitorOverlay)>,
    members: Vec<MemberAnnotation>,
    addresses: Vec<String>,
    footer_rows: u8,
    findings: Vec<(u8, String, bool)>,
    partition_sides: Vec<Vec<MonId>>,
    is_partitioned: bool,
    lang: Lang,
}

impl Ring {
    /// Creates a ring in `parent` and subscribes it to `run`. Returns `None` if the browser cannot draw it.
    pub(crate) fn new(parent: &Element, run: &RunHandle, lang: Lang) -> Option<Self> {
        let document = parent.owner_document()?;
        let element: HtmlElement = document.create_element("div").ok()?.unchecked_into();
        element.set_class_name("board");

        let link_layer = LinkLayer::new(&element)?;
        let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.unchecked_into();
        set_attr(&canvas, "aria-hidden", "true");
        element.append_child(&canvas).ok()?;
        let monitor_layer = append_svg(&element, "svg", "over")?;
        set_attr(&monitor_layer, "role", "group");
        parent.append_child(&element).ok()?;

        let state = DrawState {
            canvas: Canvas::new(&canvas)?,
            text_scale: 1.0,
            frame: MovingParts::default(),
            painted_frame: None,
            lang,
            highlights: Highlights::default(),
            click_labels: Vec::new(),
            cached_layout: None,
            drawn_version: None,
            drawn_hidden: (ConceptSet::EMPTY, 0),
            monitors: Vec::new(),
            transitions: TransitionTracker::default(),
            partition_controls: None,
            on_partition_change: Callback::noop(),
        };
        let ring = Self(Rc::new(RingInner {
            run: run.clone(),
            element,
            link_layer: RefCell::new(link_layer),
            monitor_layer,
            state: RefCell::new(state),
            size: Cell::default(),
            is_clear_of_headline: Cell::default(),
            is_figure: Cell::default(),
            observers: RefCell::new(None),
        }));

        ring.0.set_aria_labels(lang);
        ring.register_observers();
        Some(ring)
    }

    /// Like [`Self::new`], but only [`Self::set_click_labels`] makes the monitors interactive.
    pub(crate) fn for_figure(parent: &Element, run: &RunHandle, lang: Lang) -> Option<Self> {
        let ring = Self::new(parent, run, lang)?;
        ring.0.is_figure.set(true);
        Some(ring)
    }

    fn register_observers(&self) {
        let weak_callback = |handler: fn(&RingInner)| {
            let inner = Rc::downgrade(&self.0);
            move || {
                if let Some(inner) = Weak::upgrade(&inner) {
                    handler(&inner);
                }
            }
        };

        let subscription = self.0.run.subscribe(UpdateRate::Frame, weak_callback(RingInner::paint));
        let size_observer = SizeObserver::new(&self.0.element, weak_callback(RingInner::update_size));
        *self.0.observers.borrow_mut() = Some((subscription, size_observer));
    }

    pub(crate) fn element(&self) -> &HtmlElement {
        &self.0.element
    }

    /// Sets the highlighted monitors and the language, and repaints if either has changed.
    pub(crate) fn set_highlights(&self, highlights: Highlights, lang: Lang) {
        {
            let mut state = self.0.state.borrow_mut();
            if state.highlights == highlights && state.lang == lang {
                return;
            }
            state.highlights = highlights;
            state.lang = lang;
            state.drawn_version = None;
        }
        self.0.set_aria_labels(lang);
        self.0.paint();
    }

    /// Makes a figure's monitors buttons. `labels` has each monitor's action, or `None` if it has none at present.
    pub(crate) fn set_click_labels(&self, labels: Vec<Option<String>>) {
        {
            let mut state = self.0.state.borrow_mut();
            state.click_labels = labels;
            state.drawn_version = None;
        }
        self.0.paint();
    }

    /// Registers a callback for the positions of the partition buttons. It is called immediately and after every
    /// change.
    pub(crate) fn on_partition_change(&self, callback: Callback<Option<PartitionControls>>) {
        let mut state = self.0.state.borrow_mut();
        callback.emit(state.partition_controls.clone());
        state.on_partition_change = callback;
    }

    pub(crate) fn reload_palette(&self) {
        self.0.reload_palette();
    }

    pub(crate) fn update_size(&self) {
        self.0.update_size();
    }

    /// Returns the message nearest to a point, if it is within `radius` pixels.
    pub(crate) fn message_at(&self, x: f32, y: f32, radius: f32) -> Option<FlyingMessage> {
        let state = self.0.state.borrow();
        state.frame.hit(x, y, radius).copied()
    }

    pub(crate) fn message(&self, id: u32) -> Option<FlyingMessage> {
        let state = self.0.state.borrow();
        state.frame.find(&self.0.run.scene(), id).copied()
    }

    /// Returns a monitor's circle as `(x, y, radius)`.
    pub(crate) fn monitor_circle(&self, mon: MonId) -> Option<(f32, f32, f32)> {
        let state = self.0.state.borrow();
        let (_, layout) = state.cached_layout.as_ref()?;
        let position = layout.spot(mon)?;
        Some((position.x, position.y, layout.monitor_radius))
    }
}

impl RingInner {
    /// Sets the accessible names of both SVG layers.
    fn set_aria_labels(&self, lang: Lang) {
        let link_layer = &self.link_layer.borrow().element;
        set_attr(link_layer, "aria-label", lang.text(phrase::PageLinks));
        set_attr(&self.monitor_layer, "aria-label", lang.text(phrase::PageStage));
    }

    fn is_laid_out(&self) -> bool {
        let (width, _) = self.size.get();
        width > 0.0
    }

    fn update_size(&self) {
        let size = (self.element.client_width() as f32, self.element.client_height() as f32);
        let is_clear_of_headline = is_clear_of_headline(&self.element);
        let zoom = rendered_scale(&self.element);

        let previous_zoom = std::mem::replace(&mut self.state.borrow_mut().canvas.zoom, zoom);
        let previous_size = self.size.replace(size);
        let was_clear_of_headline = self.is_clear_of_headline.replace(is_clear_of_headline);
        if size == previous_size && is_clear_of_headline == was_clear_of_headline && zoom == previous_zoom {
            return;
        }

        self.state.borrow_mut().drawn_version = None;
        if previous_size == (0.0, 0.0) {
            // Computed styles are available only once the element has been laid out.
            self.reload_palette();
        } else {
            self.paint();
        }
    }

    fn reload_palette(&self) {
        if !self.is_laid_out() {
            return;
        }

        if let Some(palette) = read_palette(&self.element) {
            let mut state = self.state.borrow_mut();
            state.canvas.set_palette(&palette);
            state.text_scale = measure_text_scale(&palette.font);
            state.painted_frame = None;
        }
        self.paint();
    }

    /// Updates the layers that are out of date. Called in every frame of playback and after any change.
    fn paint(&self) {
        let run = &self.run;
        let mut scene = run.scene();
        let now = run.now();
        if run.story().is_question_open() {
            Rc::make_mut(&mut scene).conceal_answer();
            run.practice(|practice, _| practice.conceal(Rc::make_mut(&mut scene)));
        }

        let Ok(mut state) = self.state.try_borrow_mut() else {
            return;
        };
        if !self.is_laid_out() {
            return;
        }

        // Include the redraw count in `version`, so that countdowns are redrawn even if no event has occurred.
        let version = (run.with_source(|source| source.version()), scene.now, run.revision().redraws);
        if state.drawn_version != Some(version) {
            state.drawn_version = Some(version);
            self.draw_svg_layers(&mut state, &scene, now);
        }
        state.paint_canvas(&scene, now);
    }

    fn draw_svg_layers(&self, state: &mut DrawState, scene: &Scene, now: Time) {
        let layout = self.layout(state, scene);

        // The scene is cached between events, so its time may lag.
        let current_scene;
        let scene = if scene.now == now {
            scene
        } else {
            current_scene = Scene { now, ..scene.clone() };
            &current_scene
        };

        let provenance = self.run.with_source(|source| source.provenance());
        let mut picture = StagePicture::with_provenance(scene, &provenance, &layout, state.lang);
        let is_question_open = self.run.story().is_question_open();
        if is_question_open {
            picture.conceal_for_question(scene, &layout, state.lang);
        }

        let click_action = self.click_action();
        let is_interactive = !self.run.is_recorded() && !is_question_open;
        let partition_controls = if is_interactive { PartitionControls::new(scene, &layout, state.lang) } else { None };
        state.set_partition_controls(partition_controls);

        let mut link_layer = self.link_layer.borrow_mut();
        if state.canvas.size != (layout.width, layout.height) {
            link_layer.draw_glow(scene, &layout, state.lang);
        }
        state.resize_layers([&self.monitor_layer, &link_layer.element], &layout);
        link_layer.background.update(picture.back);
        link_layer.arrows.update(picture.follows);
        let repeats_pulses = state.highlights.repeats_pulses && !self.run.is_playing();
        link_layer.set_pulses(if repeats_pulses { RepeatingPulses::new(scene, &layout) } else { None });
        // During a story, links are not announced as buttons, to shorten screen reader navigation. They stay clickable.
        let has_link_buttons = click_action == ClickAction::OpenMenu && !self.run.story().is_followed();
        link_layer.update(picture.links, if has_link_buttons { "button" } else { "img" });
        state.update_monitors(picture.monitors, &self.monitor_layer, &click_action);
        state.animate_transitions(scene, &layout, self.run.revision().seeks);
        self.highlight_new_details(state, &mut link_layer, scene, &layout);
    }

    /// Highlights what a `hide` line has stopped hiding since the last drawing.
    fn highlight_new_details(&self, state: &mut DrawState, link_layer: &mut LinkLayer, scene: &Scene, layout: &Layout) {
        let load_count = self.run.revision().loads;
        let (previously_hidden, previous_load_count) = state.drawn_hidden;
        state.drawn_hidden = (scene.hidden, load_count);
        if scene.hidden == previously_hidden {
            return;
        }

        link_layer.remove_glow();
        // When the user leaves the story, everything appears at once, and a highlight would only distract.
        if load_count == previous_load_count && self.run.follows_hide_lines() {
            link_layer.start_glow(previously_hidden);
            link_layer.draw_glow(scene, layout, state.lang);
        }
    }

    fn click_action(&self) -> ClickAction {
        if self.is_figure.get() {
            ClickAction::Ignore
        } else if self.run.is_recorded() {
            ClickAction::Select
        } else {
            ClickAction::OpenMenu
        }
    }

    /// Starts the CSS animation that moves the monitors to a new layout.
    fn animate_layout_change(&self, monitors: &[(MonId, MonitorElement)], layout: &Layout) {
        for (id, monitor) in monitors {
            if let Some(position) = layout.spot(*id) {
                monitor.prepare_slide((position.x, position.y));
            }
        }

        // Alternate between two identical CSS animations, because an animation restarts only when its name changes.
        let uses_odd_animation = self.element.get_attribute("data-slide").is_some_and(|parity| parity == "odd");
        set_attr(&self.element, "data-slide", if uses_odd_animation { "even" } else { "odd" });
    }

    /// Returns the layout, which is cached until its [`LayoutKey`] changes.
    fn layout(&self, state: &mut DrawState, scene: &Scene) -> Rc<Layout> {
        let key = self.layout_key(state, scene);
        if let Some((cached_key, layout)) = &state.cached_layout
            && *cached_key == key
        {
            return layout.clone();
        }

        let compute_layout = if self.is_figure.get() { figure_layout } else { Layout::new };
        let layout = Rc::new(compute_layout(&key.available_space, scene, state.lang));
        let has_partition_changed = state.cached_layout.as_ref().is_some_and(|(cached_key, _)| {
            cached_key.partition_sides != key.partition_sides || cached_key.is_partitioned != key.is_partitioned
        });
        if has_partition_changed {
            self.animate_layout_change(&state.monitors, &layout);
        }

        state.cached_layout = Some((key, layout.clone()));
        state.painted_frame = None;
        layout
    }

    fn layout_key(&self, state: &DrawState, scene: &Scene) -> LayoutKey {
        let (width, height) = self.size.get();
        let monitors = scene.monitors.iter().filter(|mon| mon.exists());
        let findings = scene.focus.findings.iter();
        LayoutKey {
            available_space: StageViewport {
                width,
                height,
                text_scale: state.text_scale,
                reserved_areas: self.covered_areas(width),
            },
            monitors: monitors.map(|mon| (mon.id, mon.rank, mon.name.clone(), mon.overlay.widest())).collect(),
            members: scene.annotations.members.clone(),
            addresses: scene.annotations.addresses.clone(),
            footer_rows: scene.overlay.footer_rows(),
            findings: findings.map(|finding| (finding.monitor, finding.label.clone(), finding.is_possible)).collect(),
            partition_sides: scene.separated_sides(),
            is_partitioned: !scene.groups.is_empty(),
            lang: state.lang,
        }
    }

    /// Returns the areas that the page covers with text, which the layout must keep clear.
    fn covered_areas(&self, width: f32) -> Vec<Rect> {
        let is_recorded = self.run.is_recorded();
        if self.is_clear_of_headline.get() || (is_recorded && width < OVERLAYS_FROM) {
            return Vec::new();
        }
        if !is_recorded && self.run.story().is_shown() {
            return overlay_of_story(width);
        }

        let has_notes = !is_recorded && self.run.with_player(|player| !player.scenario().notes.is_empty());
        let mut areas = overlays(width, has_notes);
        // Reserve only the headline's area, because only exported images have a legend.
        areas.truncate(1);
        areas
    }
}

/// Whether the stage's headline is beside or above `board`, the ring's own element.
fn is_clear_of_headline(board: &Element) -> bool {
    let Some(stage) = board.parent_element().and_then(|ring| ring.parent_element()) else { return false };
    let headline = stage.query_selector(".verdict").ok().flatten();
    let top = board.get_bounding_client_rect().top();
    let is_beside = stage.class_name().ends_with("beside") || stage.client_width() > board.client_width();
    is_beside || headline.is_some_and(|headline| headline.get_bounding_client_rect().bottom() <= top + 1.0)
}

impl DrawState {
    /// Advances the animated content to `now`, and repaints the canvas if that makes a visible difference.
    fn paint_canvas(&mut self, scene: &Scene, now: Time) {
        let Some((_, layout)) = &self.cached_layout else { return };
        let reduce_motion = prefers_reduced_motion();
        self.frame.update(scene, layout, if reduce_motion { scene.now } else { now }, reduce_motion);

        let is_unchanged = |painted_frame: &MovingParts| painted_frame.looks_like(&self.frame, self.canvas.pixel_ratio);
        if !self.painted_frame.as_ref().is_some_and(is_unchanged) {
            let (width, _) = self.canvas.size;
            self.canvas.paint(&self.frame.shapes(), (0.0, width));
            self.painted_frame = Some(self.frame.clone());
        }
    }

    fn set_partition_controls(&mut self, controls: Option<PartitionControls>) {
        if self.partition_controls != controls {
            self.partition_controls.clone_from(&controls);
            self.on_partition_change.emit(controls);
        }
    }

    /// Gives the canvas and the SVG layers the size of `layout`.
    fn resize_layers(&mut self, svg_layers: [&Element; 2], layout: &Layout) {
        let size = (layout.width, layout.height);
        let has_ratio_changed = self.canvas.update_pixel_ratio();
        if !has_ratio_changed && self.canvas.size == size {
            return;
        }

        self.canvas.size = size;
        self.painted_frame = None;

        let (width, height) = (tenths(layout.width), tenths(layout.height));
        for svg in svg_layers {
            set_attr(svg, "viewBox", &["0 0", &width, &height].join(" "));
            set_attr(svg, "width", &width);
            set_attr(svg, "height", &height);
        }
    }

    fn update_monitors(&mut self, views: Vec<DrawnMonitor>, monitor_layer: &Element, click_action: &ClickAction) {
        let exists = |id: &MonId| views.iter().any(|view| view.id == *id);
        self.monitors.retain(|(id, monitor)| {
            let is_kept = exists(id);
            if !is_kept {
                monitor.element.remove();
            }
            is_kept
        });

        // Only one monitor is a tab stop. The arrow keys reach the others.
        let first_mon = views.first().map(|view| view.id);
        let tab_stop_mon = self.highlights.selected_mon.filter(exists).or(first_mon);
        for view in views {
            let id = view.id;
            let flags = MonitorFlags {
                is_selected: self.highlights.selected_mon == Some(id),
                is_mentioned: self.highlights.mentioned_mon == Some(id),
                is_picked: self.highlights.picked_mons.contains(&id),
                is_tab_stop: tab_stop_mon == Some(id),
                click_action: match self.click_labels.get(id.index()) {
                    Some(label) => ClickAction::Apply(label.clone()),
                    None => click_action.clone(),
                },
            };
            self.update_monitor(view, flags, monitor_layer);
        }
    }

    /// Creates or updates a monitor's element.
    fn update_monitor(&mut self, view: DrawnMonitor, flags: MonitorFlags, monitor_layer: &Element) {
        let id = view.id;
        let Some((_, monitor)) = self.monitors.iter_mut().find(|(other_id, _)| *other_id == id) else {
            if let Some(mut monitor) = MonitorElement::new(monitor_layer, id) {
                monitor.update(view, flags);
                self.monitors.push((id, monitor));
            }
            return;
        };

        monitor.update(view, flags);
    }

    /// Animates what has changed since the last drawing. The monitors must be up to date.
    fn animate_transitions(&mut self, scene: &Scene, layout: &Layout, seek_count: u32) {
        for (id, transition) in self.transitions.update(scene, seek_count) {
            if !prefers_reduced_motion()
                && let Some((_, monitor)) = self.monitors.iter().find(|(other_id, _)| *other_id == id)
            {
                monitor.animate(transition, layout);
            }
        }
    }
}
