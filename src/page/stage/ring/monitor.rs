//! The SVG elements of one monitor.

use monscope_core::mon::MonId;
use monscope_view::draw::Point;
use monscope_view::draw::svg::tenths;
use monscope_view::stage::display::DrawnMonitor;
use monscope_view::stage::layout::Layout;
use monscope_view::stage::transitions::Transition;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::animation;
use crate::stage::shape_group::{ShapeGroup, append_svg, set_attr};

#[derive(Clone, PartialEq, Eq)]
pub(super) struct MonitorFlags {
    pub(super) is_selected: bool,
    pub(super) is_mentioned: bool,
    pub(super) is_picked: bool,
    pub(super) is_tab_stop: bool,
    pub(super) click_action: ClickAction,
}

/// The effect of pressing a monitor.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum ClickAction {
    OpenMenu,
    Select,
    /// Applies the action with this label, or is unavailable.
    Apply(Option<String>),
    Ignore,
}

pub(super) struct MonitorElement {
    last_rendered: Option<(DrawnMonitor, MonitorFlags)>,
    pub(super) element: Element,
    button: Element,
    /// The hit area and the selection halo.
    outer_circles: [Element; 2],
    body: ShapeGroup,
    /// Invisible except during a crash. It is not part of `body`, whose elements a resize would replace.
    crash_flash: Element,
    label: ShapeGroup,
    /// The hit area of the vote boxes.
    vote_boxes: Element,
}

impl MonitorElement {
    pub(super) fn new(parent: &Element, id: MonId) -> Option<Self> {
        let element = append_svg(parent, "g", "mon")?;
        set_attr(&element, "data-mon", &id.0.to_string());

        let button = append_svg(&element, "g", "disc-button")?;
        set_attr(&button, "role", "button");
        let outer_circles = [append_svg(&button, "circle", "grip")?, append_svg(&button, "circle", "halo-ring")?];
        let body = ShapeGroup::new(&button)?;
        let crash_flash = append_svg(&element, "circle", "crash-flash")?;

        let label_group = append_svg(&element, "g", "")?;
        set_attr(&label_group, "aria-hidden", "true");

        Some(Self {
            last_rendered: None,
            element,
            button,
            outer_circles,
            body,
            crash_flash,
            label: ShapeGroup::new(&label_group)?,
            vote_boxes: append_svg(&label_group, "rect", "grip vote-boxes")?,
        })
    }

    /// Animates a transition to the state that was rendered last.
    pub(super) fn animate(&self, transition: Transition, layout: &Layout) -> Option<()> {
        let (view, _) = self.last_rendered.as_ref()?;
        match transition {
            Transition::Crash => animation::flash(&self.crash_flash),
            Transition::NewEpoch => animation::highlight(&self.label.element(view.epoch_badge_index()?)?),
            Transition::Victory { predecessor } => {
                let (x, y) = view.at;
                let origin = predecessor.and_then(|mon| layout.spot(mon));
                let offset = origin.map_or(animation::CROWN_DROP_OFFSET, |origin| (origin.x - x, origin.y - y));
                animation::move_crown(&self.body.element(view.crown_index()?)?, offset);
            }
        }
        Some(())
    }

    /// Sets the CSS offset from which the monitor slides to its new position `to`.
    pub(super) fn prepare_slide(&self, to: Point) {
        let (from_x, from_y) = self.last_rendered.as_ref().map_or(to, |(old_view, _)| old_view.at);
        let (to_x, to_y) = to;
        let offset = [&tenths(from_x - to_x), "px ", &tenths(from_y - to_y), "px"].concat();
        // The cast is safe, because SVG elements have the same `style` property as HTML elements.
        let _ = self.element.unchecked_ref::<HtmlElement>().style().set_property("--slide-from", &offset);
    }

    pub(super) fn update(&mut self, view: DrawnMonitor, flags: MonitorFlags) {
        let previous = self.last_rendered.as_ref();
        if previous.is_some_and(|(old_view, old_flags)| *old_view == view && *old_flags == flags) {
            return;
        }

        // Set only changed attributes: each costs a style recalculation, and usually only a countdown has changed.
        if previous.is_none_or(|(_, old_flags)| *old_flags != flags) {
            self.apply_flags(&flags);
        }
        if previous.is_none_or(|(old_view, _)| old_view.name != view.name) {
            set_attr(&self.button, "aria-label", &view.name);
        }
        if previous.is_none_or(|(old_view, _)| (old_view.at, old_view.r) != (view.at, view.r)) {
            self.place_outer_circles(&view);
        }
        if previous.and_then(|(old_view, _)| old_view.vote_box_bounds()) != view.vote_box_bounds() {
            self.place_vote_boxes(&view);
        }

        self.body.update(view.shapes.clone());
        self.label.update(view.label_shapes.clone());
        self.last_rendered = Some((view, flags));
    }

    fn place_outer_circles(&self, view: &DrawnMonitor) {
        let (x, y) = view.at;
        let radius = view.r + halo_gap(view.r);
        for circle in self.outer_circles.iter().chain([&self.crash_flash]) {
            for (name, value) in [("cx", x), ("cy", y), ("r", radius)] {
                set_attr(circle, name, &tenths(value));
            }
        }
    }

    fn place_vote_boxes(&self, view: &DrawnMonitor) {
        let bounds = view.vote_box_bounds().unwrap_or_default();
        for (name, value) in ["x", "y", "width", "height"].iter().zip(bounds) {
            set_attr(&self.vote_boxes, name, &tenths(value));
        }
    }

    fn apply_flags(&self, flags: &MonitorFlags) {
        let mut class = String::from("mon");
        let classes = [(" selected", flags.is_selected), (" told", flags.is_mentioned), (" picked", flags.is_picked)];
        for (name, is_set) in classes {
            if is_set {
                class.push_str(name);
            }
        }
        set_attr(&self.element, "class", &class);

        let button = &self.button;
        if flags.click_action == ClickAction::Ignore {
            set_attr(button, "role", "img");
            return;
        }
        if let ClickAction::Apply(label) = &flags.click_action {
            self.offer_action(label.as_deref());
            return;
        }

        set_attr(button, "tabindex", if flags.is_tab_stop { "0" } else { "-1" });
        if flags.click_action == ClickAction::Select {
            set_attr(button, "aria-pressed", if flags.is_selected { "true" } else { "false" });
            let _ = button.remove_attribute("aria-haspopup");
        } else {
            set_attr(button, "aria-haspopup", "menu");
            let _ = button.remove_attribute("aria-pressed");
        }
    }

    /// Makes the monitor a button that applies an action. Without a label, the button is unavailable but focusable.
    fn offer_action(&self, label: Option<&str>) {
        let button = &self.button;
        set_attr(button, "role", "button");
        set_attr(button, "tabindex", "0");
        set_attr(button, "aria-disabled", if label.is_some() { "false" } else { "true" });

        // The title is both the tooltip and the accessible description.
        let existing_title = button.query_selector(":scope > title").ok().flatten();
        if let Some(title) = existing_title.or_else(|| append_svg(button, "title", "")) {
            title.set_text_content(label);
        }
    }
}

/// Returns the gap between a monitor and its halo, which lies outside the timer arc and inside the labels.
const fn halo_gap(monitor_radius: f32) -> f32 {
    match monitor_radius {
        ..18.0 => 8.0,
        ..34.0 => 10.0,
        _ => 13.0,
    }
}
