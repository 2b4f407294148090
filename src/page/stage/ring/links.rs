//! The SVG elements of the links between monitors.

use monscope_core::scenario::ConceptSet;
use monscope_core::text::Lang;
use monscope_view::draw::Point;
use monscope_view::draw::svg::tenths;
use monscope_view::stage::display::Link;
use monscope_view::stage::layout::Layout;
use monscope_view::stage::lease_pulse::RepeatingPulses;
use monscope_view::stage::reveal::reveal_highlights;
use monscope_view::stage::scene::Scene;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::stage::shape_group::{ShapeGroup, append_svg, set_attr};

/// The SVG layer below the messages: outlines, links, and arrows that show which monitor follows which.
pub(super) struct LinkLayer {
    pub(super) element: Element,
    pub(super) background: ShapeGroup,
    link_group: Element,
    links: Vec<LinkElement>,
    pub(super) arrows: ShapeGroup,
    glow: Option<Glow>,
    /// The animated group of the lease pulses. It outlasts its paths, so that a resize does not restart the animation.
    pulse_group: Element,
    pulses: Option<RepeatingPulses>,
}

/// The glow behind the details that have just appeared.
struct Glow {
    element: Element,
    shapes: ShapeGroup,
    previously_hidden: ConceptSet,
}

/// The visible shapes of a link, and a wider invisible line that receives clicks.
struct LinkElement {
    rendered_link: Option<Link>,
    aria_role: &'static str,
    element: Element,
    hit_area: Element,
    shapes: ShapeGroup,
}

impl LinkLayer {
    pub(super) fn new(parent: &Element) -> Option<Self> {
        let element = append_svg(parent, "svg", "under")?;
        set_attr(&element, "role", "group");
        let background = ShapeGroup::new(&element)?;
        let link_group = append_svg(&element, "g", "wires")?;
        let arrows = append_svg(&element, "g", "follows")?;
        set_attr(&arrows, "pointer-events", "none");
        let arrows = ShapeGroup::new(&arrows)?;
        let pulse_group = append_svg(&element, "g", "lease-pulse")?;
        Some(Self { background, links: Vec::new(), link_group, arrows, glow: None, pulse_group, pulses: None, element })
    }

    pub(super) fn set_pulses(&mut self, pulses: Option<RepeatingPulses>) {
        if self.pulses == pulses {
            return;
        }

        self.pulse_group.set_text_content(None);
        if let Some(RepeatingPulses { paths, interval }) = &pulses {
            // The cast is safe, because SVG elements have the same `style` property as HTML elements.
            let style = self.pulse_group.unchecked_ref::<HtmlElement>().style();
            let _ = style.set_property("animation-duration", &format!("{}ms", interval.as_micros() / 1_000));

            for (from, to) in paths {
                let Some(line) = append_svg(&self.pulse_group, "line", "") else { continue };
                set_attr(&line, "pathLength", "1");
                place_line(&line, *from, *to);
            }
        }
        self.pulses = pulses;
    }

    /// Starts a glow behind the details that were hidden. It gets a new element, which starts its fade.
    pub(super) fn start_glow(&mut self, previously_hidden: ConceptSet) -> Option<()> {
        let element = append_svg(&self.element, "g", "revealed")?;
        set_attr(&element, "aria-hidden", "true");
        self.glow = Some(Glow { shapes: ShapeGroup::new(&element)?, element, previously_hidden });
        Some(())
    }

    pub(super) fn remove_glow(&mut self) {
        if let Some(glow) = self.glow.take() {
            glow.element.remove();
        }
    }

    pub(super) fn draw_glow(&mut self, scene: &Scene, layout: &Layout, lang: Lang) {
        if let Some(glow) = &mut self.glow {
            glow.shapes.update(reveal_highlights(scene, glow.previously_hidden, layout, lang));
        }
    }

    pub(super) fn update(&mut self, links: Vec<Link>, aria_role: &'static str) {
        let kept_count = links.len().min(self.links.len());
        for removed_link in self.links.drain(kept_count..) {
            removed_link.element.remove();
        }

        for (index, link) in links.into_iter().enumerate() {
            if self.links.len() == index {
                self.links.extend(LinkElement::new(&self.link_group));
            }
            if let Some(element) = self.links.get_mut(index) {
                element.update(link, aria_role);
            }
        }
    }
}

impl LinkElement {
    fn new(parent: &Element) -> Option<Self> {
        let element = append_svg(parent, "g", "wire")?;
        set_attr(&element, "tabindex", "-1");
        Some(Self {
            rendered_link: None,
            aria_role: "",
            hit_area: append_svg(&element, "line", "grip")?,
            shapes: ShapeGroup::new(&element)?,
            element,
        })
    }

    fn update(&mut self, link: Link, aria_role: &'static str) {
        if self.aria_role != aria_role {
            self.aria_role = aria_role;
            set_attr(&self.element, "role", aria_role);
        }
        if self.rendered_link.as_ref() == Some(&link) {
            return;
        }

        let endpoints = [link.a.0.to_string(), link.b.0.to_string()].join(" ");
        set_attr(&self.element, "data-link", &endpoints);
        set_attr(&self.element, "aria-label", &link.name);
        place_line(&self.hit_area, link.from, link.to);

        self.shapes.update(link.shapes.clone());
        self.rendered_link = Some(link);
    }
}

fn place_line(line: &Element, (x1, y1): Point, (x2, y2): Point) {
    for (name, value) in [("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2)] {
        set_attr(line, name, &tenths(value));
    }
}
