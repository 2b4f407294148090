//! Connects the links in the host page's prose to a figure.
//!
//! The links belong to the host page, so this module only sets their attributes. `monscope-figure.js` styles them.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use js_sys::{Array, Function};
use monscope_core::internal::{ProseLink, badge_colors};
use monscope_core::mon::{Rank, State};
use monscope_core::scenario::DocError;
use monscope_core::view::draw::{HUES, Palette};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlElement;

use super::Controller;
use crate::page::state::{Subscription, UpdateRate};

/// The links in the host page's text that control a figure or show a monitor's state as a badge.
pub struct ProseLinks {
    controller: Rc<Controller>,
    /// A JavaScript function that returns the figure's links in document order.
    find_links: Function,
    palette_colors: RefCell<Vec<String>>,
    /// The state and rank that each monitor's badges currently show.
    badge_states: RefCell<Vec<(Option<State>, Option<Rank>)>>,
    /// The link that started the current playback, and the controller's `command_count` at that time.
    active_link: RefCell<Option<(HtmlElement, u32)>>,
    _subscription: Subscription,
}

impl PartialEq for ProseLinks {
    fn eq(&self, other: &Self) -> bool {
        self.controller == other.controller
    }
}

impl Drop for ProseLinks {
    fn drop(&mut self) {
        self.set_active(None);
    }
}

impl ProseLinks {
    pub fn new(controller: Rc<Controller>, find_links: Function) -> Rc<Self> {
        Rc::new_cyclic(|weak_self: &Weak<Self>| Self {
            _subscription: controller.run.subscribe(UpdateRate::ClusterRedraw, {
                let weak_self = weak_self.clone();
                move || weak_self.upgrade().iter().for_each(|links| links.update())
            }),
            controller,
            find_links,
            palette_colors: RefCell::default(),
            badge_states: RefCell::default(),
            active_link: RefCell::default(),
        })
    }

    pub fn parse(&self, link: &HtmlElement) -> Result<ProseLink, DocError> {
        ProseLink::parse(&|name| link.get_attribute(name), &self.controller.spec.scenario)
    }

    pub fn errors(&self) -> Vec<DocError> {
        self.link_elements().filter_map(|link| self.parse(&link).err()).collect()
    }

    pub fn follow(&self, link: &HtmlElement) -> Result<(), DocError> {
        let earlier_links = self.link_elements().take_while(|other| other != link);
        let earlier_links: Vec<ProseLink> = earlier_links.filter_map(|other| self.parse(&other).ok()).collect();
        let previous_command_count = self.controller.command_count();
        self.controller.follow_link(&self.parse(link)?, &earlier_links)?;
        if self.controller.command_count() != previous_command_count {
            self.set_active(Some(link));
        }
        Ok(())
    }

    pub fn set_palette(&self, palette: Palette) {
        self.palette_colors.replace(palette.colours);
        self.update_badges();
    }

    fn link_elements(&self) -> impl Iterator<Item = HtmlElement> {
        let links: Array = self.find_links.call0(&JsValue::NULL).map(JsCast::unchecked_into).unwrap_or_default();
        links.into_iter().map(JsCast::unchecked_into)
    }

    fn set_active(&self, link: Option<&HtmlElement>) {
        if let Some((previous_link, _)) =
            self.active_link.replace(link.map(|link| (link.clone(), self.controller.command_count())))
        {
            let _ = previous_link.remove_attribute("data-active");
        }
        if let Some(link) = link {
            let _ = link.set_attribute("data-active", "");
        }
    }

    fn update(&self) {
        let count_at_click = self.active_link.borrow().as_ref().map(|(_, count_at_click)| *count_at_click);
        if !self.controller.is_playing() || count_at_click != Some(self.controller.command_count()) {
            self.set_active(None);
        }
        let states = self.controller.run.scene().monitors.iter().map(|mon| (mon.state, mon.rank)).collect();
        if self.badge_states.replace(states) != *self.badge_states.borrow() {
            self.update_badges();
        }
    }

    fn update_badges(&self) {
        let (scene, palette_colors) = (self.controller.run.scene(), self.palette_colors.borrow());
        for link in self.link_elements().filter(|link| link.has_attribute("data-mon")) {
            let monitor = self.parse(&link).ok().and_then(|link| scene.mon(link.monitor?));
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
