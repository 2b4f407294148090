//! Tracks two-finger gestures that zoom and pan the timeline.

#[derive(Clone, Copy, Default)]
pub(super) struct PinchTracker {
    /// The pointer id and x coordinate of each finger that is down.
    touches: [Option<(i32, f32)>; 2],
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
        if let Some(free_slot) = self.touches.iter_mut().find(|finger| finger.is_none()) {
            *free_slot = Some((pointer_id, x));
        }
        self.is_pinching |= self.touches.iter().all(Option::is_some);
    }

    pub(super) fn on_up(&mut self, pointer_id: i32) {
        for finger in &mut self.touches {
            *finger = finger.filter(|(touch_id, _)| *touch_id != pointer_id);
        }
        self.is_pinching &= self.touches.iter().any(Option::is_some);
    }

    /// Whether a pinch has started and at least one finger is still down.
    pub(super) const fn is_pinching(&self) -> bool {
        self.is_pinching
    }

    pub(super) fn on_move(&mut self, pointer_id: i32, x: f32) -> Option<Pinch> {
        /// Lower limit for the distance between the fingers. Smaller distances are too imprecise for zooming.
        const MIN_DISTANCE_PX: f32 = 24.0;
        let [Some(a), Some(b)] = self.touches else {
            return None;
        };
        let move_finger = |finger: (i32, f32)| if finger.0 == pointer_id { (pointer_id, x) } else { finger };
        let (new_a, new_b) = (move_finger(a), move_finger(b));
        self.touches = [Some(new_a), Some(new_b)];
        let distance = |a: (i32, f32), b: (i32, f32)| (a.1 - b.1).abs().max(MIN_DISTANCE_PX);
        let (old_center_x, center_x) = (f32::midpoint(a.1, b.1), f32::midpoint(new_a.1, new_b.1));
        Some(Pinch {
            pan_px: old_center_x - center_x,
            center_x,
            zoom_milli: (distance(new_a, new_b) / distance(a, b) * 1_000.0) as u64,
        })
    }
}
