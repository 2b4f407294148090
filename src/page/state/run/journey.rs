//! A way through a long run, gone a slice a frame: the page stays alive, and whoever waits sees how far it is.

use std::cell::RefMut;
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::mon::Time;
use monscope_core::player::Player;

use super::{Inner, RunHandle, reschedule};
use crate::page::browser::now_ms;

/// What takes no longer than this is done at once, in milliseconds.
const AT_ONCE_MS: f64 = 100.0;

/// So much of a frame goes into the journey, in milliseconds.
const SLICE_MS: f64 = 10.0;

/// The page shows how far it is so often, in milliseconds.
const SHOWN_EVERY_MS: f64 = 400.0;

/// So many steps are taken between two looks at the clock.
const STEPS: usize = 500;

pub(super) struct Journey {
    to: Time,
    /// See [`Player::moment`].
    events: Option<u32>,
    shown_ms: f64,
    frame: Option<AnimationFrame>,
}

impl RunHandle {
    /// Seeks in the source that is shown.
    pub fn go_to(&self, at: Time) {
        if !self.is_recorded() {
            return self.first().go_to_moment(at, None);
        }
        self.0.source_mut(|source| source.seek(at));
        self.0.past_changed();
    }

    /// Goes to a moment as a link names it.
    pub fn go_to_moment(&self, to: Time, events: Option<u32>) {
        self.0.journey.take();
        if self.0.goes(to, AT_ONCE_MS) {
            self.0.player.borrow_mut().go_to_moment(to, events);
        } else {
            Inner::start_journey(&self.0, to, events);
        }
        self.0.past_changed();
    }

    /// Where a journey leads that takes its time, and how far it is in hundredths.
    pub fn journey(&self) -> Option<(Time, u8)> {
        let journey = self.0.journey.borrow();
        let to = journey.as_ref()?.to;
        Some((to, (self.look(Player::now).0 * 100 / to.0.max(1)).min(99) as u8))
    }

    /// The present moment, as a link names it; on a journey, the one at its end.
    pub fn bound_for(&self) -> (Time, Option<u32>) {
        let journey = self.0.journey.borrow();
        let end = journey.as_ref().map(|journey| (journey.to, journey.events));
        end.unwrap_or_else(|| self.look(Player::moment))
    }

    /// Ends a journey where it is, and time stands still there. False: there is none.
    pub fn stop_journey(&self) -> bool {
        let stops = self.0.break_off();
        if stops {
            self.0.playback.playing.set(false);
            self.0.past_changed();
        }
        stops
    }

    /// The player, for somebody who does something with it: a journey ends where it is.
    pub(super) fn hands_on(&self) -> RefMut<'_, Player> {
        self.0.break_off();
        self.0.player.borrow_mut()
    }

    /// Goes the rest of a journey at once: programs ask for what is at its end.
    pub(super) fn finish_journey(&self) {
        if let Some(Journey { to, events, .. }) = self.0.journey.take() {
            self.0.player.borrow_mut().go_to_moment(to, events);
            self.0.past_changed();
            reschedule(&self.0);
        }
    }
}

/// Seeks for as long as the page may block. Returns whether the player has arrived.
pub(super) fn seek_at_once(player: &mut Player, to: Time) -> bool {
    repeat_for(AT_ONCE_MS, || player.seek_on(to, STEPS))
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
    pub(super) fn start_journey(this: &Rc<Self>, to: Time, events: Option<u32>) {
        *this.journey.borrow_mut() = Some(Journey { to, events, shown_ms: now_ms(), frame: None });
        // Time doesn't pass on the way.
        reschedule(this);
        Self::travel(this);
    }

    /// Goes on for so long. True: it is there.
    fn goes(&self, to: Time, for_ms: f64) -> bool {
        let second = self.second();
        let mut player = self.player.borrow_mut();
        repeat_for(for_ms, || {
            // The second run catches up first, because it can need many more steps for the same time.
            let catch_up = |second: &RunHandle| second.0.player.borrow_mut().seek_on(player.now().min(to), STEPS);
            second.as_ref().is_none_or(catch_up) && player.seek_on(to, STEPS)
        })
    }

    pub(super) fn is_seeking(&self) -> bool {
        self.journey.borrow().is_some()
    }

    pub(super) fn break_off(&self) -> bool {
        let broken = self.journey.take().is_some();
        if broken {
            let mut player = self.player.borrow_mut();
            let now = player.now();
            player.seek(now);
        }
        broken
    }

    /// Asks for the next frame of the journey.
    fn travel(this: &Rc<Self>) {
        let weak = Rc::downgrade(this);
        let frame = request_animation_frame(move |now_ms| {
            if let Some(inner) = weak.upgrade() {
                inner.travel_on(now_ms);
                if inner.journey.borrow().is_some() {
                    Self::travel(&inner);
                } else {
                    reschedule(&inner);
                }
            }
        });
        if let Some(journey) = &mut *this.journey.borrow_mut() {
            journey.frame = Some(frame);
        }
    }

    fn travel_on(&self, now_ms: f64) {
        let Some(mut journey) = self.journey.take() else {
            return;
        };
        if self.goes(journey.to, SLICE_MS) {
            let mut player = self.player.borrow_mut();
            player.go_to_moment(journey.to, journey.events);
            drop(player);
            return self.past_changed();
        }
        let shows = now_ms - journey.shown_ms >= SHOWN_EVERY_MS;
        if shows {
            journey.shown_ms = now_ms;
        }
        *self.journey.borrow_mut() = Some(journey);
        if shows {
            // What lies on the way is no news.
            self.count(|revision| revision.journeys += 1);
            self.show();
        }
    }
}
