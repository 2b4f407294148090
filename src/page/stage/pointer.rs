//! Pointer gestures on the stage: pressing a moving message, and drawing a lasso around monitors.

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

/// The hit radius of a moving message, for mouse and touch.
const REACH: (f32, f32) = (16.0, 26.0);

/// The distance at which a press becomes a drag, for mouse and touch.
const CLICK: (f32, f32) = (5.0, 12.0);

/// The minimum distance between two points of the lasso.
const STEP: f32 = 3.0;

#[derive(Clone, Default, PartialEq)]
enum Grip {
    #[default]
    Nothing,
    /// The position of the press, and the id of the message under it, if any.
    Pressed((f32, f32), Option<u32>),
    Draws(Vec<(f32, f32)>),
    /// A lasso was just completed, so the click event that follows is ignored.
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

    /// Returns a callback that passes an event and its position in ring coordinates to `handler`.
    pub fn on(&self, act: fn(&Self, &PointerEvent, (f32, f32))) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event: PointerEvent| {
            let bounds = this.ring.element().get_bounding_client_rect();
            let x = f64::from(event.client_x()) - bounds.left();
            let y = f64::from(event.client_y()) - bounds.top();
            act(&this, &event, (x as f32, y as f32));
        })
    }

    /// Starts a gesture. Pressing a message suspends playback until the pointer is released.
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

    /// Returns the message under the pointer, unless another tool is active or the pointer is on a monitor.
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

    /// Starts or extends the lasso, once the pointer has moved far enough.
    pub fn moves(&self, event: &PointerEvent, at: (f32, f32)) {
        let mut grip = self.grip.borrow_mut();
        if let Grip::Pressed(from, message) = *grip {
            let finger = is_finger(event);
            // A touch drag scrolls the page, unless the Partition tool is active.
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

    /// Ends the gesture on a click event. Returns whether the click was consumed.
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
            // Fails only for an invalid attribute name.
            let _ = path.set_attribute("d", &d);
        }
    }
}

fn is_finger(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Captures the pointer, so that the gesture continues outside the stage.
fn capture(event: &PointerEvent) {
    let target = event.target_dyn_into::<Element>();
    let stage = target.and_then(|target| target.closest(".ring").ok()?);
    if let Some(stage) = stage {
        // Fails only if the pointer is no longer active.
        let _ = stage.unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    }
}
