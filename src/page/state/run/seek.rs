//! A way through a long run, gone a slice a frame: the page stays alive, and whoever waits sees how far it is.

use std::cell::RefMut;
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::mon::Time;
use monscope_core::player::Player;

use super::{Inner, RunHandle, reschedule};
use crate::page::browser::now_ms;

/// What takes no longer than this is done at once, in milliseconds.
const MAX_BLOCKING_MS: f64 = 100.0;

/// So much of a frame goes into the journey, in milliseconds.
const SLICE_MS: f64 = 10.0;

/// The page shows how far it is so often, in milliseconds.
const PROGRESS_INTERVAL_MS: f64 = 400.0;

/// So many steps are taken between two looks at the clock.
const STEPS_PER_CHECK: usize = 500;

pub(super) struct BackgroundSeek {
    to: Time,
    /// See [`Player::moment`].
    events: Option<u32>,
    reported_ms: f64,
    frame: Option<AnimationFrame>,
}

impl RunHandle {
    /// Seeks in the source that is shown.
    pub fn go_to(&self, at: Time) {
        if !self.is_recorded() {
            return self.first().go_to_moment(at, None);
        }
        self.0.with_source_mut(|source| source.seek(at));
        self.0.after_seek();
    }

    /// Goes to a moment as a link names it.
    pub fn go_to_moment(&self, to: Time, events: Option<u32>) {
        self.0.background_seek.take();
        if self.0.seek_for(to, MAX_BLOCKING_MS) {
            self.0.player.borrow_mut().go_to_moment(to, events);
        } else {
            Inner::start_background_seek(&self.0, to, events);
        }
        self.0.after_seek();
    }

    /// Where a journey leads that takes its time, and how far it is in hundredths.
    pub fn seek_progress(&self) -> Option<(Time, u8)> {
        let journey = self.0.background_seek.borrow();
        let to = journey.as_ref()?.to;
        Some((to, (self.with_player(Player::now).0 * 100 / to.0.max(1)).min(99) as u8))
    }

    /// The present moment, as a link names it; on a journey, the one at its end.
    pub fn target_moment(&self) -> (Time, Option<u32>) {
        let journey = self.0.background_seek.borrow();
        let end = journey.as_ref().map(|journey| (journey.to, journey.events));
        end.unwrap_or_else(|| self.with_player(Player::moment))
    }

    /// Ends a journey where it is, and time stands still there. False: there is none.
    pub fn cancel_seek(&self) -> bool {
        let stops = self.0.abort_seek();
        if stops {
            self.0.playback.playing.set(false);
            self.0.after_seek();
        }
        stops
    }

    /// The player, for somebody who does something with it: a journey ends where it is.
    pub(super) fn player_mut(&self) -> RefMut<'_, Player> {
        self.0.abort_seek();
        self.0.player.borrow_mut()
    }

    /// Goes the rest of a journey at once: programs ask for what is at its end.
    pub(super) fn finish_seek(&self) {
        if let Some(BackgroundSeek { to, events, .. }) = self.0.background_seek.take() {
            self.0.player.borrow_mut().go_to_moment(to, events);
            self.0.after_seek();
            reschedule(&self.0);
        }
    }
}

/// Seeks for as long as the page may block. Returns whether the player has arrived.
pub(super) fn seek_blocking(player: &mut Player, to: Time) -> bool {
    repeat_for(MAX_BLOCKING_MS, || player.seek_on(to, STEPS_PER_CHECK))
}

/// Calls `step` until it returns `true` or the time is up.
fn repeat_for(ms: f64, mut step: impl FnMut() -> bool) -> bool {
    let end = now_ms() + ms;
    loop {
        if step() {
            return true;
        }
        if now_ms() >= end {
            return false;
        }
    }
}

impl Inner {
    pub(super) fn start_background_seek(this: &Rc<Self>, to: Time, events: Option<u32>) {
        *this.background_seek.borrow_mut() = Some(BackgroundSeek { to, events, reported_ms: now_ms(), frame: None });
        // Time doesn't pass on the way.
        reschedule(this);
        Self::request_seek_frame(this);
    }

    /// Goes on for so long. True: it is there.
    fn seek_for(&self, to: Time, for_ms: f64) -> bool {
        let second = self.second();
        let mut player = self.player.borrow_mut();
        repeat_for(for_ms, || {
            // The second run catches up first, because it can need many more steps for the same time.
            let catch_up =
                |second: &RunHandle| second.0.player.borrow_mut().seek_on(player.now().min(to), STEPS_PER_CHECK);
            second.as_ref().is_none_or(catch_up) && player.seek_on(to, STEPS_PER_CHECK)
        })
    }

    pub(super) fn is_seeking(&self) -> bool {
        self.background_seek.borrow().is_some()
    }

    pub(super) fn abort_seek(&self) -> bool {
        let broken = self.background_seek.take().is_some();
        if broken {
            let mut player = self.player.borrow_mut();
            let now = player.now();
            player.seek(now);
        }
        broken
    }

    /// Asks for the next frame of the journey.
    fn request_seek_frame(this: &Rc<Self>) {
        let weak = Rc::downgrade(this);
        let frame = request_animation_frame(move |now_ms| {
            if let Some(inner) = weak.upgrade() {
                inner.continue_seek(now_ms);
                if inner.background_seek.borrow().is_some() {
                    Self::request_seek_frame(&inner);
                } else {
                    reschedule(&inner);
                }
            }
        });
        if let Some(journey) = &mut *this.background_seek.borrow_mut() {
            journey.frame = Some(frame);
        }
    }

    fn continue_seek(&self, now_ms: f64) {
        let Some(mut journey) = self.background_seek.take() else {
            return;
        };
        if self.seek_for(journey.to, SLICE_MS) {
            let mut player = self.player.borrow_mut();
            player.go_to_moment(journey.to, journey.events);
            drop(player);
            return self.after_seek();
        }
        let shows = now_ms - journey.reported_ms >= PROGRESS_INTERVAL_MS;
        if shows {
            journey.reported_ms = now_ms;
        }
        *self.background_seek.borrow_mut() = Some(journey);
        if shows {
            // What lies on the way is no news.
            self.update_revision(|revision| revision.seeks += 1);
            self.after_command();
        }
    }
}
