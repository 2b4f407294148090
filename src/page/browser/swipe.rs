//! Separates a finger that uses a horizontal control from one that scrolls the page across it. The control needs
//! `touch-action: pan-y`, so that the browser scrolls and cancels the pointer.

use std::cell::Cell;

use web_sys::PointerEvent;

/// How far a finger must move sideways before it drags. The first pixels of a swipe can have any direction.
const DRAG_DISTANCE_PX: i32 = 10;

#[derive(Default)]
pub(crate) struct SwipeFilter {
    /// Where the finger came down, for as long as it may still scroll.
    start: Cell<Option<(i32, i32)>>,
}

impl SwipeFilter {
    /// Call this with each pointer event of the control.
    pub(crate) fn follow(&self, event: &PointerEvent) {
        if event.pointer_type() != "touch" {
            return;
        }

        let (x, y) = (event.client_x(), event.client_y());
        match event.type_().as_str() {
            "pointerdown" => self.start.set(Some((x, y))),
            "pointermove" => {
                if self.start.get().is_some_and(|(start_x, start_y)| is_sideways(x - start_x, y - start_y)) {
                    self.start.set(None);
                }
            }
            _ => self.start.set(None),
        }
    }

    /// Whether a finger is down that may still scroll. The control must not act until it lifts or moves sideways.
    pub(crate) fn is_undecided(&self) -> bool {
        self.start.get().is_some()
    }
}

fn is_sideways(dx: i32, dy: i32) -> bool {
    dx.abs() >= DRAG_DISTANCE_PX && dx.abs() > dy.abs()
}
