//! Connects the links in the host page's prose to a figure.
//!
//! The links belong to the host page, so this module only sets their attributes. `monscope-figure.js` styles them.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use monscope_core::internal::{LinkAttributes, ProseLink, badge_colors};
use monscope_core::mon::{Rank, State};
use monscope_core::scenario::DocError;
use monscope_core::view::draw::{HUES, Palette};
use web_sys::HtmlElement;

use super::Controller;
use crate::page::state::{Subscription, UpdateRate};

/// The links in the host page's text that control a figure or show a monitor's state as a badge.
pub struct ProseLinks {
    controller: Rc<Controller>,
    /// The links in document order.
    elements: RefCell<Vec<HtmlElement>>,
    palette_colors: RefCell<Vec<String>>,
    /// The state and rank that each monitor's badges currently show.
    badge_states: RefCell<Vec<(Option<State>, Option<Rank>)>>,
    /// The index of the marked link among the controller's, and whether it is playing.
    mark: Cell<Option<(usize, bool)>>,
    _subscription: Subscription,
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
    pub fn new(controller: Rc<Controller>) -> Rc<Self> {
        Rc::new_cyclic(|weak_self: &Weak<Self>| Self {
            _subscription: controller.run.subscribe(UpdateRate::ClusterRedraw, {
                let weak_self = weak_self.clone();
                move || weak_self.upgrade().iter().for_each(|links| links.update())
            }),
            controller,
            elements: RefCell::default(),
            palette_colors: RefCell::default(),
            badge_states: RefCell::default(),
            mark: Cell::new(None),
        })
    }

    pub fn attributes(link: &HtmlElement) -> LinkAttributes {
        LinkAttributes::read(&|name| link.get_attribute(name))
    }

    /// Replaces the links. Returns whether those that control playback have changed.
    pub fn set_elements(&self, elements: Vec<HtmlElement>) -> bool {
        self.set_mark(None);
        self.elements.replace(elements);
        let has_changed = self.controller.set_links(&Vec::from_iter(self.steps().iter().map(Self::attributes)));
        self.badge_states.take();
        self.update();
        has_changed
    }

    pub fn parse(&self, link: &HtmlElement) -> Result<ProseLink, DocError> {
        Self::attributes(link).parse(&self.controller.spec.scenario)
    }

    pub fn errors(&self) -> Vec<DocError> {
        self.elements.borrow().iter().filter_map(|link| self.parse(link).err()).collect()
    }

    pub fn follow(&self, link: &HtmlElement) {
        match self.steps().iter().position(|step| step == link) {
            Some(index) => self.controller.follow_link(index),
            None => self.controller.show_errors(Vec::from_iter(self.parse(link).err())),
        }
    }

    pub fn set_palette(&self, palette: Palette) {
        self.palette_colors.replace(palette.colours);
        self.update_badges();
    }

    fn steps(&self) -> Vec<HtmlElement> {
        self.elements.borrow().iter().filter(|link| Self::attributes(link).is_step()).cloned().collect()
    }

    fn set_mark(&self, mark: Option<(usize, bool)>) {
        if self.mark.replace(mark) == mark {
            return;
        }
        let marked_link = mark.and_then(|(index, _)| self.steps().into_iter().nth(index));
        for link in self.elements.borrow().iter() {
            let is_marked = marked_link.as_ref() == Some(link);
            let _ = link.toggle_attribute_with_force("data-active", is_marked && matches!(mark, Some((_, true))));
            if self.controller.spec.has_steps {
                let _ = if is_marked {
                    link.set_attribute("aria-current", "step")
                } else {
                    link.remove_attribute("aria-current")
                };
            }
        }
    }

    fn update(&self) {
        self.set_mark(self.controller.current_link().map(|index| (index, self.controller.is_playing_link())));
        let states = self.controller.run.scene().monitors.iter().map(|mon| (mon.state, mon.rank)).collect();
        if self.badge_states.replace(states) != *self.badge_states.borrow() {
            self.update_badges();
        }
    }

    fn update_badges(&self) {
        let (scene, palette_colors) = (self.controller.run.scene(), self.palette_colors.borrow());
        for link in self.elements.borrow().iter().filter(|link| link.has_attribute("data-mon")) {
            let monitor = self.parse(link).ok().and_then(|link| scene.mon(link.monitor?));
            let Some((monitor, state)) = monitor.and_then(|monitor| Some((monitor, monitor.state?))) else { continue };
            let rank = monitor.rank.map(|rank| rank.0.to_string()).unwrap_or_default();
            let title = self.controller.lang.state(state);
            for (name, value) in [("data-state", state.name()), ("data-rank", &rank), ("title", title)] {
                let _ = link.set_attribute(name, value);
            }
            for (name, color) in ["--mon-edge", "--mon-ink", "--mon-fill"].into_iter().zip(badge_colors(monitor)) {
                let color =
                    HUES.iter().position(|candidate| *candidate == color).and_then(|index| palette_colors.get(index));
                let _ = link.style().set_property(name, color.map_or("", String::as_str));
            }
        }
    }
}
