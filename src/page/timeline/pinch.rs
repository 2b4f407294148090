//! Tracks two-finger gestures that zoom and pan the timeline.

/// Lower limit for the distance between the fingers. Smaller distances are too imprecise for zooming.
const MIN_DISTANCE_PX: f32 = 24.0;

#[derive(Clone, Copy)]
struct Finger {
    pointer_id: i32,
    x: f32,
}

#[derive(Clone, Copy, Default)]
pub(super) struct PinchTracker {
    /// The fingers that are down.
    fingers: [Option<Finger>; 2],
    /// Whether a pinch is in progress. Stays set until both fingers lift, so that the remaining finger cannot start a
    /// drag.
    is_pinching: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Pinch {
    /// The horizontal distance to pan.
    pub pan_px: f32,
    /// The x coordinate to zoom around.
    pub center_x: f32,
    /// The zoom factor, in thousandths.
    pub zoom_milli: u64,
}

impl PinchTracker {
    pub(super) fn on_down(&mut self, pointer_id: i32, x: f32) {
        if let Some(free_slot) = self.fingers.iter_mut().find(|slot| slot.is_none()) {
            *free_slot = Some(Finger { pointer_id, x });
        }
        if self.fingers.iter().all(Option::is_some) {
            self.is_pinching = true;
        }
    }

    pub(super) fn on_up(&mut self, pointer_id: i32) {
        for slot in &mut self.fingers {
            if slot.is_some_and(|finger| finger.pointer_id == pointer_id) {
                *slot = None;
            }
        }
        if self.fingers.iter().all(Option::is_none) {
            self.is_pinching = false;
        }
    }

    /// Whether a pinch has started and at least one finger is still down.
    pub(super) const fn is_pinching(&self) -> bool {
        self.is_pinching
    }

    pub(super) fn on_move(&mut self, pointer_id: i32, x: f32) -> Option<Pinch> {
        let [Some(old_a), Some(old_b)] = self.fingers else {
            return None;
        };

        let moved = |finger: Finger| if finger.pointer_id == pointer_id { Finger { pointer_id, x } } else { finger };
        let (a, b) = (moved(old_a), moved(old_b));
        self.fingers = [Some(a), Some(b)];

        let old_center_x = f32::midpoint(old_a.x, old_b.x);
        let center_x = f32::midpoint(a.x, b.x);
        let zoom = distance(a, b) / distance(old_a, old_b);
        Some(Pinch { pan_px: old_center_x - center_x, center_x, zoom_milli: (zoom * 1_000.0) as u64 })
    }
}

fn distance(a: Finger, b: Finger) -> f32 {
    (a.x - b.x).abs().max(MIN_DISTANCE_PX)
}
