//! The SVG elements of one monitor.

use monscope_core::mon::MonId;
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::wording::Line;
use monscope_core::view::{Disc, Point};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::page::stage::drawn::{Drawn, set, svg};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Marks {
    pub(super) selected: bool,
    pub(super) told: bool,
    pub(super) picked: bool,
    pub(super) stop: bool,
    pub(super) press: Press,
}

/// The effect of pressing a monitor.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Press {
    OpensMenu,
    Selects,
    Ignored,
}

pub(super) struct Monitor {
    shown: Option<(Disc, Marks)>,
    pub(super) element: Element,
    button: Element,
    /// The hit area and the selection halo.
    rings: [Element; 2],
    disc: Drawn,
    label: Drawn,
}

impl Monitor {
    pub(super) fn new(over: &Element, id: MonId) -> Option<Self> {
        let element = svg(over, "g", "mon")?;
        set(&element, "data-mon", &id.0.to_string());
        let button = svg(&element, "g", "disc-button")?;
        set(&button, "role", "button");
        let rings = [svg(&button, "circle", "grip")?, svg(&button, "circle", "halo-ring")?];
        let disc = Drawn::new(&button)?;
        let words = svg(&element, "g", "")?;
        set(&words, "aria-hidden", "true");
        Some(Self { shown: None, element, button, rings, disc, label: Drawn::new(&words)? })
    }

    /// Whether `view` has a different state from the one last rendered.
    pub(super) fn changes_state(&self, disc: &Disc) -> bool {
        let before = self.shown.as_ref();
        before.is_some_and(|(shown, _)| shown.look != disc.look)
    }

    /// The position of the number in the epoch badge and the badge's color, if the epoch has changed.
    pub(super) fn changed_epoch(&self, disc: &Disc) -> Option<(Point, &'static str)> {
        let (before, after) = (epoch_badge(&self.shown.as_ref()?.0)?, epoch_badge(disc)?);
        let background = disc.words.first()?;
        let [left, top, width, height] = *background.at.first()?;
        (before.text() != after.text())
            .then_some(((left + width - height / 2.0, top + height / 2.0), background.pen.fill))
    }

    /// Tells the style sheet where the monitor's slide to `to` starts.
    pub(super) fn prepare_slide(&self, to: Point) {
        let from = self.shown.as_ref().map_or(to, |(shown, _)| shown.at);
        let offset = [&tenths(from.0 - to.0), "px ", &tenths(from.1 - to.1), "px"].concat();
        // An SVG element has the same `style` property.
        let _ = self.element.unchecked_ref::<HtmlElement>().style().set_property("--slide-from", &offset);
    }

    pub(super) fn show(&mut self, disc: Disc, marks: Marks) {
        let before = self.shown.as_ref();
        if before.is_some_and(|(shown, with)| *shown == disc && *with == marks) {
            return;
        }
        // Usually only a countdown has changed, and each attribute that is set costs a style recalculation.
        if before.is_none_or(|(_, with)| *with != marks) {
            self.mark(marks);
        }
        if before.is_none_or(|(shown, _)| shown.name != disc.name) {
            set(&self.button, "aria-label", &disc.name);
        }
        if before.is_none_or(|(shown, _)| (shown.at, shown.r) != (disc.at, disc.r)) {
            let ((x, y), r): (Point, _) = (disc.at, disc.r + halo(disc.r));
            for ring in &self.rings {
                for (name, value) in [("cx", x), ("cy", y), ("r", r)] {
                    set(ring, name, &tenths(value));
                }
            }
        }
        self.disc.show(disc.shapes.clone());
        self.label.show(disc.words.clone());
        self.shown = Some((disc, marks));
    }

    fn mark(&self, marks: Marks) {
        let mut class = String::from("mon");
        let classes = [(" selected", marks.selected), (" told", marks.told), (" picked", marks.picked)];
        for (name, holds) in classes {
            class.push_str(if holds { name } else { "" });
        }
        set(&self.element, "class", &class);
        let ((name, value), other) = match marks.press {
            Press::Ignored => return set(&self.button, "role", "img"),
            Press::Selects => (("aria-pressed", if marks.selected { "true" } else { "false" }), "aria-haspopup"),
            Press::OpensMenu => (("aria-haspopup", "menu"), "aria-pressed"),
        };
        set(&self.button, "tabindex", if marks.stop { "0" } else { "-1" });
        set(&self.button, name, value);
        let _ = self.button.remove_attribute(other);
    }
}

fn epoch_badge(disc: &Disc) -> Option<&Line> {
    disc.label.lines.iter().skip(1).find(|line| line.name).map(|badge| &badge.line)
}

/// Returns the gap between a monitor and its halo, which lies outside the timer arc and inside the labels.
const fn halo(disc: f32) -> f32 {
    match disc {
        ..18.0 => 8.0,
        ..34.0 => 10.0,
        _ => 13.0,
    }
}
