//! Pointer gestures on the stage: pressing a moving message, and drawing a lasso around monitors.

use std::cell::RefCell;
use std::rc::Rc;

use monscope_core::mon::MonId;
use monscope_view::draw::encloses;
use monscope_view::draw::svg::tenths;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use super::ring::Ring;
use crate::browser::local_position;
use crate::state::{Change, Menu, PageHandle, PauseGuard, RunHandle, Tool, UiHandle};

/// The hit radius of a moving message.
const MOUSE_HIT_RADIUS_PX: f32 = 16.0;
const TOUCH_HIT_RADIUS_PX: f32 = 26.0;

/// The distance at which a press becomes a drag.
const MOUSE_DRAG_THRESHOLD_PX: f32 = 5.0;
const TOUCH_DRAG_THRESHOLD_PX: f32 = 12.0;

/// The bit of `PointerEvent::buttons` for the left mouse button or a touch.
const PRIMARY_BUTTON: u16 = 1;

/// The minimum distance between two points of the lasso.
const MIN_LASSO_SEGMENT_PX: f32 = 3.0;

#[derive(Clone, Default, PartialEq)]
enum Gesture {
    #[default]
    Idle,
    /// The position of the press, and the id of the message under it, if any.
    Pressed((f32, f32), Option<u32>),
    Lasso(Vec<(f32, f32)>),
    /// A lasso was just completed, so the click event that follows is ignored.
    LassoFinished,
}

#[derive(Clone)]
pub(crate) struct PointerHandler {
    run: RunHandle,
    ring: Ring,
    ui: UiHandle,
    gesture: Rc<RefCell<Gesture>>,
    pause_guard: Rc<RefCell<Option<PauseGuard>>>,
    lasso_path: NodeRef,
}

#[hook]
pub fn use_pointer_handler(run: &RunHandle, ring: &Ring, ui: &UiHandle) -> PointerHandler {
    PointerHandler {
        run: run.clone(),
        ring: ring.clone(),
        ui: ui.clone(),
        gesture: use_mut_ref(Gesture::default),
        pause_guard: use_mut_ref(|| None),
        lasso_path: use_node_ref(),
    }
}

impl PointerHandler {
    pub(crate) fn lasso_view(&self) -> Html {
        html! { <svg class="lasso" aria-hidden="true"><path ref={self.lasso_path.clone()} /></svg> }
    }

    /// Returns a callback that passes an event and its position in ring coordinates to `handler`.
    pub(crate) fn callback(&self, handler: fn(&Self, &PointerEvent, (f32, f32))) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event: PointerEvent| handler(&this, &event, local_position(this.ring.element(), &event)))
    }

    /// Starts a gesture. Pressing a message suspends playback until the pointer is released.
    pub(crate) fn on_down(&self, event: &PointerEvent, position: (f32, f32)) {
        if !event.is_primary() || self.run.is_recorded() {
            return;
        }

        let message_id = self.message_at(event, position);
        if message_id.is_some() {
            *self.pause_guard.borrow_mut() = Some(self.run.suspend());
            capture_pointer(event);
        }
        *self.gesture.borrow_mut() = Gesture::Pressed(position, message_id);
    }

    /// Returns the message under the pointer, unless another tool is active or the pointer is on a monitor.
    fn message_at(&self, event: &PointerEvent, (x, y): (f32, f32)) -> Option<u32> {
        if self.ui.tool != Tool::Select {
            return None;
        }

        let radius = if is_touch(event) { TOUCH_HIT_RADIUS_PX } else { MOUSE_HIT_RADIUS_PX };
        let nearest_message = self.ring.message_at(x, y, radius)?;
        (!self.is_on_monitor((x, y))).then_some(nearest_message.id)
    }

    fn is_on_monitor(&self, position: (f32, f32)) -> bool {
        let scene = self.run.scene();
        let mut circles = scene.monitors.iter().filter_map(|monitor| self.ring.monitor_circle(monitor.id));
        circles.any(|(x, y, radius)| distance(position, (x, y)) < radius)
    }

    /// Starts or extends the lasso, once the pointer has moved far enough.
    pub(crate) fn on_move(&self, event: &PointerEvent, position: (f32, f32)) {
        let mut gesture = self.gesture.borrow_mut();
        if let Gesture::Pressed(press_position, message_id) = *gesture {
            if !self.starts_lasso(event, distance(press_position, position), message_id) {
                return;
            }
            capture_pointer(event);
            *gesture = Gesture::Lasso(vec![press_position]);
        }

        let Gesture::Lasso(outline) = &mut *gesture else {
            return;
        };
        let last_point = outline.last().copied().unwrap_or(position);
        if distance(last_point, position) < MIN_LASSO_SEGMENT_PX {
            return;
        }

        outline.push(position);
        self.draw_lasso(outline);
        let enclosed_mons = self.enclosed_monitors(outline);
        drop(gesture);

        if enclosed_mons != self.ui.picked_mons {
            self.ui.dispatch(Change::PickAll(enclosed_mons));
        }
    }

    /// Whether a press starts a lasso, now that the pointer is `dragged_px` away from it.
    fn starts_lasso(&self, event: &PointerEvent, dragged_px: f32, pressed_message: Option<u32>) -> bool {
        let uses_touch = is_touch(event);
        // A touch drag scrolls the page, unless the Partition tool is active.
        let can_lasso = match self.ui.tool {
            Tool::Partition => true,
            Tool::Select => !uses_touch && pressed_message.is_none(),
            _ => false,
        };
        let is_pressed = event.buttons() & PRIMARY_BUTTON != 0;
        let threshold = if uses_touch { TOUCH_DRAG_THRESHOLD_PX } else { MOUSE_DRAG_THRESHOLD_PX };
        let is_within_threshold = dragged_px < threshold;
        can_lasso && is_pressed && !is_within_threshold
    }

    /// Completes the lasso, if one is being drawn.
    pub(crate) fn on_up(&self, _event: &PointerEvent, (x, y): (f32, f32)) {
        self.resume_playback();
        let gesture = self.gesture.take();
        let Gesture::Lasso(outline) = gesture else {
            // Keep a press for the click event that follows.
            *self.gesture.borrow_mut() = gesture;
            return;
        };

        *self.gesture.borrow_mut() = Gesture::LassoFinished;
        self.draw_lasso(&[]);

        let enclosed_mons = self.enclosed_monitors(&outline);
        if enclosed_mons.is_empty() {
            return;
        }
        if self.ui.tool == Tool::Select {
            self.ui.dispatch(Change::OpenMenu(Menu::Selection(x, y)));
        } else {
            PageHandle::new(&self.run, &self.ui).partition(&enclosed_mons);
        }
    }

    pub(crate) fn on_cancel(&self, _event: &PointerEvent, _position: (f32, f32)) {
        if let Gesture::Lasso(_) = self.gesture.take() {
            self.draw_lasso(&[]);
            self.ui.dispatch(Change::PickAll(Vec::new()));
        }
        self.resume_playback();
    }

    fn resume_playback(&self) {
        let pause_guard = self.pause_guard.take();
        drop(pause_guard);
    }

    /// Ends the gesture on a click event. Returns whether the click was consumed.
    pub(crate) fn consume_click(&self) -> bool {
        self.resume_playback();
        match self.gesture.take() {
            Gesture::Pressed(_, Some(message_id)) => {
                self.ui.dispatch(Change::OpenMenu(Menu::Message(message_id)));
                true
            }
            Gesture::LassoFinished => true,
            Gesture::Idle | Gesture::Pressed(..) | Gesture::Lasso(_) => false,
        }
    }

    fn enclosed_monitors(&self, outline: &[(f32, f32)]) -> Vec<MonId> {
        let scene = self.run.scene();
        let is_enclosed = |id: &MonId| {
            let circle = self.ring.monitor_circle(*id);
            circle.is_some_and(|(x, y, _)| encloses(outline, (x, y)))
        };
        scene.monitors.iter().map(|monitor| monitor.id).filter(is_enclosed).collect()
    }

    fn draw_lasso(&self, outline: &[(f32, f32)]) {
        let mut path_data = String::new();
        for (x, y) in outline {
            path_data.push_str(if path_data.is_empty() { "M" } else { "L" });
            path_data.push_str(&[tenths(*x), tenths(*y)].join(" "));
        }

        if let Some(path) = self.lasso_path.cast::<Element>() {
            // Fails only for an invalid attribute name.
            let _ = path.set_attribute("d", &path_data);
        }
    }
}

fn distance((from_x, from_y): (f32, f32), (to_x, to_y): (f32, f32)) -> f32 {
    f32::hypot(to_x - from_x, to_y - from_y)
}

fn is_touch(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Captures the pointer, so that the gesture continues outside the stage.
fn capture_pointer(event: &PointerEvent) {
    let target = event.target_dyn_into::<Element>();
    let stage = target.and_then(|target| target.closest(".ring").ok()?);
    if let Some(stage) = stage {
        // Fails only if the pointer is no longer active.
        let _ = stage.unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    }
}
