//! Connects the links in the host page's prose to a figure.
//!
//! The links belong to the host page, so this module only sets their attributes. `monscope-figure.js` styles them.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use monscope_core::mon::{MonId, Rank, State};
use monscope_core::scenario::syntax::DocError;
use monscope_view::draw::{HUES, Palette};
use monscope_view::figure::links::{LinkAttributes, badge_colors};
use monscope_view::stage::scene::MonScene;
use monscope_view::wording::state_name;
use web_sys::HtmlElement;

use super::Controller;
use crate::state::{Subscription, UpdateRate};

/// The attribute that repeats a badge's `title` if a figure has set it, to distinguish it from the author's.
const DEFAULT_TITLE_ATTRIBUTE: &str = "data-default-title";

const BADGE_COLOR_PROPERTIES: [&str; 3] = ["--mon-edge", "--mon-ink", "--mon-fill"];

/// The links in the host page's text that control a figure or show a monitor's state as a badge.
pub(crate) struct ProseLinks {
    controller: Rc<Controller>,
    /// The links in document order.
    elements: RefCell<Vec<HtmlElement>>,
    palette_colors: RefCell<Vec<String>>,
    /// The state and rank that each monitor's badges currently show.
    badge_states: RefCell<Vec<(Option<State>, Option<Rank>)>>,
    mark: Cell<Option<Mark>>,
    /// The link that has `aria-current="step"`, and the value that the host page had given that attribute.
    current_step: Cell<Option<(HtmlElement, Option<String>)>>,
    _subscription: Subscription,
}

/// The link whose run the figure is showing.
#[derive(Clone, Copy, PartialEq)]
struct Mark {
    /// The index among the links that control playback.
    index: usize,
    is_playing: bool,
}

impl PartialEq for ProseLinks {
    fn eq(&self, other: &Self) -> bool {
        self.controller == other.controller
    }
}

impl Drop for ProseLinks {
    fn drop(&mut self) {
        self.set_mark(None);
    }
}

impl ProseLinks {
    pub(crate) fn new(controller: Rc<Controller>) -> Rc<Self> {
        Rc::new_cyclic(|weak_self: &Weak<Self>| Self {
            _subscription: controller.run.subscribe(UpdateRate::ClusterRedraw, {
                let weak_self = weak_self.clone();
                move || {
                    if let Some(links) = weak_self.upgrade() {
                        links.update();
                    }
                }
            }),
            controller,
            elements: RefCell::default(),
            palette_colors: RefCell::default(),
            badge_states: RefCell::default(),
            mark: Cell::new(None),
            current_step: Cell::new(None),
        })
    }

    pub(crate) fn attributes(link: &HtmlElement) -> LinkAttributes {
        LinkAttributes::read(&|name| link.get_attribute(name))
    }

    /// Replaces the links. Returns whether those that control playback have changed.
    pub(crate) fn set_elements(&self, elements: Vec<HtmlElement>) -> bool {
        self.set_mark(None);
        self.elements.replace(elements);

        let steps: Vec<LinkAttributes> = self.steps().iter().map(Self::attributes).collect();
        let has_changed = self.controller.set_links(&steps);

        self.badge_states.take();
        self.update();
        has_changed
    }

    /// Returns the monitor that a badge names, if it exists under the current value.
    pub(crate) fn monitor_of(&self, link: &HtmlElement) -> Option<MonId> {
        Self::attributes(link).find_monitor(&self.controller.spec().scenario).ok()?
    }

    /// Returns the error of each link, in document order.
    fn parse_errors(&self) -> Vec<Option<DocError>> {
        let variants = &self.controller.variants;
        let links: Vec<LinkAttributes> = self.elements.borrow().iter().map(Self::attributes).collect();
        let values = variants.written_values(&links);
        links.iter().zip(values).map(|(link, value)| variants.parse_link(value, link).err()).collect()
    }

    pub(crate) fn errors(&self) -> Vec<DocError> {
        self.parse_errors().into_iter().flatten().collect()
    }

    pub(crate) fn follow(&self, link: &HtmlElement) {
        if let Some(index) = self.steps().iter().position(|step| step == link) {
            self.controller.follow_link(index);
            return;
        }

        let index = self.elements.borrow().iter().position(|element| element == link);
        if let Some(error) = index.and_then(|index| self.parse_errors().swap_remove(index)) {
            self.controller.show_errors(vec![error]);
        }
    }

    pub(crate) fn set_palette(&self, palette: Palette) {
        self.palette_colors.replace(palette.colors);
        self.update_badges();
    }

    /// Returns the links that control playback.
    fn steps(&self) -> Vec<HtmlElement> {
        self.elements.borrow().iter().filter(|link| Self::attributes(link).is_step()).cloned().collect()
    }

    fn set_mark(&self, mark: Option<Mark>) {
        if self.mark.get() == mark {
            return;
        }
        self.mark.set(mark);

        let marked_link = mark.and_then(|mark| self.steps().into_iter().nth(mark.index));
        let is_playing = mark.is_some_and(|mark| mark.is_playing);
        for link in self.elements.borrow().iter() {
            let is_marked = marked_link.as_ref() == Some(link);
            let _ = link.toggle_attribute_with_force("data-active", is_marked && is_playing);
        }
        if self.controller.spec().has_steps {
            self.set_current_step(marked_link);
        }
    }

    fn set_current_step(&self, link: Option<HtmlElement>) {
        if let Some((previous_link, host_value)) = self.current_step.take() {
            let _ = match host_value {
                Some(value) => previous_link.set_attribute("aria-current", &value),
                None => previous_link.remove_attribute("aria-current"),
            };
        }

        let Some(link) = link else { return };
        // The host page may have copied the link while it was marked.
        let host_value = link.get_attribute("aria-current").filter(|value| value != "step");
        let _ = link.set_attribute("aria-current", "step");
        self.current_step.set(Some((link, host_value)));
    }

    fn update(&self) {
        let is_playing = self.controller.is_playing_link();
        self.set_mark(self.controller.current_link().map(|index| Mark { index, is_playing }));

        let states: Vec<_> = self.controller.run.scene().monitors.iter().map(|mon| (mon.state, mon.rank)).collect();
        let has_changed = states != *self.badge_states.borrow();
        if has_changed {
            self.badge_states.replace(states);
            self.update_badges();
        }
    }

    fn update_badges(&self) {
        let scene = self.controller.run.scene();
        for link in self.elements.borrow().iter().filter(|link| link.has_attribute("data-mon")) {
            match self.monitor_of(link).and_then(|mon| scene.mon(mon)) {
                Some(monitor) => self.update_badge(link, monitor),
                None => clear_badge(link),
            }
        }
    }

    fn update_badge(&self, link: &HtmlElement, monitor: &MonScene) {
        let Some(state) = monitor.state else { return };
        let rank = monitor.rank.map(|rank| rank.0.to_string()).unwrap_or_default();
        let _ = link.set_attribute("data-state", state.name());
        let _ = link.set_attribute("data-rank", &rank);
        set_default_title(link, state_name(state, self.controller.lang));

        let palette_colors = self.palette_colors.borrow();
        for (property, hue) in BADGE_COLOR_PROPERTIES.into_iter().zip(badge_colors(monitor)) {
            let color = HUES.iter().position(|name| *name == hue).and_then(|index| palette_colors.get(index));
            let _ = link.style().set_property(property, color.map_or("", String::as_str));
        }
    }
}

/// Empties the badge of a monitor that the current value of `vary` lacks.
fn clear_badge(link: &HtmlElement) {
    if !link.has_attribute("data-state") {
        return;
    }

    for attribute in ["data-state", "data-rank"] {
        let _ = link.remove_attribute(attribute);
    }
    for property in BADGE_COLOR_PROPERTIES {
        let _ = link.style().remove_property(property);
    }
    set_default_title(link, "");
}

/// Sets the link's `title`, unless its author has set one.
fn set_default_title(link: &HtmlElement, title: &str) {
    let current_title = link.get_attribute("title");
    if current_title.is_none() || current_title == link.get_attribute(DEFAULT_TITLE_ATTRIBUTE) {
        let _ = link.set_attribute("title", title);
        let _ = link.set_attribute(DEFAULT_TITLE_ATTRIBUTE, title);
    }
}
