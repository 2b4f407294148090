//! What a pressed pointer does on the stage: it takes hold of a message, or draws a line round monitors.

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::mon::MonId;
use monscope_core::view::draw::encloses;
use monscope_core::view::draw::svg::tenths;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use super::ring::Ring;
use crate::page::state::{Change, Held, Menu, PageHandle, RunHandle, Tool, UiHandle};

/// How near a press must come to a message: it moves, and a finger is broad.
const REACH: (f32, f32) = (16.0, 26.0);

/// A press that moves less than this is a click, in pixels: a mouse, and a finger.
const CLICK: (f32, f32) = (5.0, 12.0);

/// How far apart the corners of a line are, in pixels.
const STEP: f32 = 3.0;

#[derive(Clone, Default, PartialEq)]
enum Grip {
    #[default]
    Nothing,
    /// It was pressed there, on this message if on any.
    Pressed((f32, f32), Option<u32>),
    Draws(Vec<(f32, f32)>),
    /// It has drawn one: the click that ends it is none.
    Drew,
}

#[derive(Clone)]
pub struct Press {
    run: RunHandle,
    ring: Ring,
    ui: UiHandle,
    grip: Rc<RefCell<Grip>>,
    held: Rc<RefCell<Option<Held>>>,
    path: NodeRef,
}

#[hook]
pub fn use_press(run: &RunHandle, ring: &Ring, ui: &UiHandle) -> Press {
    Press {
        run: run.clone(),
        ring: ring.clone(),
        ui: ui.clone(),
        grip: use_mut_ref(Grip::default),
        held: use_mut_ref(|| None),
        path: use_node_ref(),
    }
}

impl Press {
    pub fn line(&self) -> Html {
        html! { <svg class="lasso" aria-hidden="true"><path ref={self.path.clone()} /></svg> }
    }

    /// Calls what is to be done with an event of the pointer, and where it is on the ring.
    pub fn on(&self, act: fn(&Self, &PointerEvent, (f32, f32))) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event: PointerEvent| {
            let bounds = this.ring.element().get_bounding_client_rect();
            let x = f64::from(event.client_x()) - bounds.left();
            let y = f64::from(event.client_y()) - bounds.top();
            act(&this, &event, (x as f32, y as f32));
        })
    }

    /// It is pressed: a message stops where it is until it is let go.
    pub fn down(&self, event: &PointerEvent, at: (f32, f32)) {
        if !event.is_primary() || self.run.is_recorded() {
            return;
        }
        let message = self.message(event, at);
        if message.is_some() {
            *self.held.borrow_mut() = Some(self.run.hold());
            capture(event);
        }
        *self.grip.borrow_mut() = Grip::Pressed(at, message);
    }

    /// The message under a press, if that is what it is for.
    fn message(&self, event: &PointerEvent, (x, y): (f32, f32)) -> Option<u32> {
        if self.ui.tool != Tool::Select {
            return None;
        }
        let in_disc = |id: MonId| {
            let spot = self.ring.spot(id);
            spot.is_some_and(|(sx, sy, r)| f32::hypot(sx - x, sy - y) < r)
        };
        let reach = if is_finger(event) { REACH.1 } else { REACH.0 };
        let mark = self.ring.hit(x, y, reach)?;
        let scene = self.run.scene();
        let on_disc = scene.monitors.iter().any(|m| in_disc(m.id));
        (!on_disc).then_some(mark.id)
    }

    /// It moves: far enough from where it was pressed, it draws.
    pub fn moves(&self, event: &PointerEvent, at: (f32, f32)) {
        let mut grip = self.grip.borrow_mut();
        if let Grip::Pressed(from, message) = *grip {
            let finger = is_finger(event);
            // With a finger the page is scrolled, unless a tool says what a drag is for.
            let draws = match self.ui.tool {
                Tool::Partition => true,
                Tool::Select => !finger && message.is_none(),
                _ => false,
            };
            let far = f32::hypot(at.0 - from.0, at.1 - from.1);
            let pressed = event.buttons() & 1 == 1;
            if !draws || !pressed || far < if finger { CLICK.1 } else { CLICK.0 } {
                return;
            }
            capture(event);
            *grip = Grip::Draws(vec![from]);
        }
        let Grip::Draws(outline) = &mut *grip else {
            return;
        };
        let last = outline.last().copied().unwrap_or(at);
        if f32::hypot(at.0 - last.0, at.1 - last.1) < STEP {
            return;
        }
        outline.push(at);
        self.show(outline);
        let inside = self.inside(outline);
        drop(grip);
        if inside != self.ui.picked {
            self.ui.dispatch(Change::PickAll(inside));
        }
    }

    pub fn up(&self, _event: &PointerEvent, (x, y): (f32, f32)) {
        self.let_go();
        let grip = self.grip.take();
        let Grip::Draws(outline) = grip else {
            *self.grip.borrow_mut() = grip;
            return;
        };
        *self.grip.borrow_mut() = Grip::Drew;
        self.show(&[]);
        let inside = self.inside(&outline);
        if inside.is_empty() {
            return;
        }
        if self.ui.tool == Tool::Select {
            self.ui.dispatch(Change::Open(Menu::Several(x, y)));
        } else {
            PageHandle::new(&self.run, &self.ui).cut_off(&inside);
        }
    }

    pub fn cancel(&self, _event: &PointerEvent, _at: (f32, f32)) {
        if let Grip::Draws(_) = self.grip.take() {
            self.show(&[]);
            self.ui.dispatch(Change::PickAll(Vec::new()));
        }
        self.let_go();
    }

    fn let_go(&self) {
        let held = self.held.take();
        drop(held);
    }

    /// Does a click belong to the press? Then it is done with here.
    pub fn takes_click(&self) -> bool {
        self.let_go();
        match self.grip.take() {
            Grip::Pressed(_, Some(message)) => {
                self.ui.dispatch(Change::Open(Menu::Message(message)));
                true
            }
            Grip::Drew => true,
            Grip::Nothing | Grip::Pressed(..) | Grip::Draws(_) => false,
        }
    }

    fn inside(&self, outline: &[(f32, f32)]) -> Vec<MonId> {
        let scene = self.run.scene();
        let inside = |id: &MonId| {
            let spot = self.ring.spot(*id);
            spot.is_some_and(|(x, y, _)| encloses(outline, (x, y)))
        };
        scene.monitors.iter().map(|m| m.id).filter(inside).collect()
    }

    fn show(&self, outline: &[(f32, f32)]) {
        let mut d = String::new();
        for (x, y) in outline {
            d.push_str(if d.is_empty() { "M" } else { "L" });
            d.push_str(&[tenths(*x), tenths(*y)].join(" "));
        }
        if let Some(path) = self.path.cast::<Element>() {
            // Only a name that is none would be refused.
            let _ = path.set_attribute("d", &d);
        }
    }
}

fn is_finger(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// The pointer is followed wherever it goes, until it is let go.
fn capture(event: &PointerEvent) {
    let target = event.target_dyn_into::<Element>();
    let stage = target.and_then(|target| target.closest(".ring").ok()?);
    if let Some(stage) = stage {
        // It fails for a pointer that has gone; then nothing moves any more.
        let _ = stage.unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    }
}
