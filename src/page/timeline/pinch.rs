//! Tracks two-finger gestures that zoom and pan the timeline.

#[derive(Clone, Copy, Default)]
pub(super) struct Fingers {
    down: [Option<(i32, f32)>; 2],
    /// Stays set until both fingers are lifted, so that the remaining finger does not start a drag.
    rest: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Pinch {
    /// The horizontal distance to pan.
    pub by: f32,
    /// The x coordinate to zoom around.
    pub about: f32,
    /// The zoom factor, in thousandths.
    pub closer: u64,
}

impl Fingers {
    pub(super) fn down(&mut self, id: i32, x: f32) {
        if let Some(free) = self.down.iter_mut().find(|finger| finger.is_none()) {
            *free = Some((id, x));
        }
        self.rest |= self.down.iter().all(Option::is_some);
    }

    pub(super) fn up(&mut self, id: i32) {
        for finger in &mut self.down {
            *finger = finger.filter(|(known, _)| *known != id);
        }
        self.rest &= self.down.iter().any(Option::is_some);
    }

    /// Whether a pinch has started and at least one finger is still down.
    pub(super) const fn are_two(&self) -> bool {
        self.rest
    }

    pub(super) fn moves(&mut self, id: i32, x: f32) -> Option<Pinch> {
        /// Smaller distances between the fingers are too imprecise to use.
        const NEAR: f32 = 24.0;
        let [Some(a), Some(b)] = self.down else {
            return None;
        };
        let to = |finger: (i32, f32)| if finger.0 == id { (id, x) } else { finger };
        let (c, d) = (to(a), to(b));
        self.down = [Some(c), Some(d)];
        let apart = |a: (i32, f32), b: (i32, f32)| (a.1 - b.1).abs().max(NEAR);
        let (before, about) = (f32::midpoint(a.1, b.1), f32::midpoint(c.1, d.1));
        Some(Pinch {
            by: before - about,
            about,
            closer: (apart(c, d) / apart(a, b) * 1_000.0) as u64,
        })
    }
}
