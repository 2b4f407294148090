//! The SVG elements of the links between monitors.

use monscope_core::view::Link;
use monscope_core::view::draw::svg::tenths;
use web_sys::Element;

use crate::page::stage::drawn::{Drawn, set, svg};

/// The SVG layer below the messages: outlines, links, and arrows that show which monitor follows which.
pub(super) struct Under {
    pub(super) element: Element,
    pub(super) back: Drawn,
    wires: Element,
    links: Vec<Wire>,
    pub(super) follows: Drawn,
}

/// The visible shapes of a link, and a wider invisible line that receives clicks.
struct Wire {
    link: Option<Link>,
    role: &'static str,
    element: Element,
    grip: Element,
    drawn: Drawn,
}

impl Under {
    pub(super) fn new(parent: &Element) -> Option<Self> {
        let element = svg(parent, "svg", "under")?;
        set(&element, "role", "group");
        let back = Drawn::new(&element)?;
        let wires = svg(&element, "g", "wires")?;
        let arrows = svg(&element, "g", "follows")?;
        set(&arrows, "pointer-events", "none");
        Some(Self { back, links: Vec::new(), wires, follows: Drawn::new(&arrows)?, element })
    }

    pub(super) fn show(&mut self, links: Vec<Link>, role: &'static str) {
        for gone in self.links.drain(links.len().min(self.links.len())..) {
            gone.element.remove();
        }
        for (place, link) in links.into_iter().enumerate() {
            if self.links.len() == place {
                self.links.extend(Wire::new(&self.wires));
            }
            if let Some(wire) = self.links.get_mut(place) {
                wire.show(link, role);
            }
        }
    }
}

impl Wire {
    fn new(parent: &Element) -> Option<Self> {
        let element = svg(parent, "g", "wire")?;
        set(&element, "tabindex", "-1");
        Some(Self { link: None, role: "", grip: svg(&element, "line", "grip")?, drawn: Drawn::new(&element)?, element })
    }

    fn show(&mut self, link: Link, role: &'static str) {
        if std::mem::replace(&mut self.role, role) != role {
            set(&self.element, "role", role);
        }
        if self.link.as_ref() == Some(&link) {
            return;
        }
        let ends = [link.a.0.to_string(), link.b.0.to_string()].join(" ");
        set(&self.element, "data-link", &ends);
        set(&self.element, "aria-label", &link.name);
        let ((x1, y1), (x2, y2)) = (link.from, link.to);
        for (name, value) in [("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2)] {
            set(&self.grip, name, &tenths(value));
        }
        self.drawn.show(link.shapes.clone());
        self.link = Some(link);
    }
}
