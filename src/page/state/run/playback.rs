//! The playback state, and the animation frame loop that advances a run.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};

use monscope_core::mon::Time;
use monscope_core::player::Clock;
use monscope_core::player::phases::clock::PhaseClock;

use super::refresh_rate::RefreshSchedule;

/// The most time that one frame may advance, so that a tab that was hidden does not catch up.
const MAX_FRAME_US: u64 = 100_000;

/// An animation frame.
#[derive(Clone, Copy)]
pub(super) struct Frame {
    pub now_ms: f64,
    /// The time since the previous frame. It is zero for the first frame after a pause.
    pub elapsed_ms: f64,
}

impl Frame {
    pub(super) fn elapsed_us(self) -> u64 {
        ((self.elapsed_ms * 1000.0) as u64).min(MAX_FRAME_US)
    }
}

/// A run that a [`Playback`] advances in each frame.
pub(super) trait PlaybackTarget {
    fn playback(&self) -> &Playback;

    /// Whether playback is suspended for another reason, such as a background seek.
    fn is_busy(&self) -> bool;

    fn advance(&self, frame: Frame);
}

#[derive(Default)]
pub(super) struct Playback {
    pub clock: RefCell<Clock>,
    /// Whether playback follows real time, using `clock`. Otherwise `phase_clock` paces it by election phase, at the
    /// speed set in `clock`.
    pub is_real_time: Cell<bool>,
    pub phase_clock: RefCell<PhaseClock>,
    pub is_playing: Cell<bool>,
    /// An explicit time at which playback pauses. Overrides the next step of a story.
    pub stop_time: Cell<Option<Time>>,
    /// The moment of the step that Next is playing to.
    pub step_stop_time: Cell<Option<Time>>,
    pub is_off_screen: Cell<bool>,
    /// The number of live `PauseGuard`s.
    pub pause_guard_count: Cell<u32>,

    pub refresh_schedule: RefreshSchedule,
    frame_request: RefCell<Option<AnimationFrame>>,
    last_frame_ms: Cell<Option<f64>>,
}

/// Starts or stops the frame loop to match the current state. No frames are requested while playback is paused.
pub(super) fn reschedule_frames(target: &Rc<impl PlaybackTarget + 'static>) {
    target.playback().last_frame_ms.set(None);
    request_frame(target);
}

fn request_frame(target: &Rc<impl PlaybackTarget + 'static>) {
    let playback = target.playback();
    let is_running = playback.is_playing.get()
        && !playback.is_off_screen.get()
        && playback.pause_guard_count.get() == 0
        && !target.is_busy();

    let weak_target = Rc::downgrade(target);
    let on_frame = move |now_ms: f64| {
        let Some(target) = weak_target.upgrade() else { return };
        let last_ms = target.playback().last_frame_ms.replace(Some(now_ms)).unwrap_or(now_ms);
        if target.playback().is_playing.get() {
            target.advance(Frame { now_ms, elapsed_ms: now_ms - last_ms });
        }
        request_frame(&target);
    };
    *playback.frame_request.borrow_mut() = is_running.then(|| request_animation_frame(on_frame));
}
