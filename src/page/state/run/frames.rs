//! Requests animation frames: for playback, for a long seek, and for the analysis of the episodes. None is requested
//! while there is nothing to do.

use std::rc::{Rc, Weak};

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_view::playback::{Extent, Frame, Playback, Side};

use super::{RunHandle, RunState, UpdateRate};
use crate::browser::{now_ms, prefers_reduced_motion};

/// The most time that one frame may advance, so that a tab that was hidden does not catch up.
const MAX_FRAME_US: u64 = 100_000;

/// Maximum time that a seek may block the page. A longer seek continues in the background.
const MAX_BLOCKING_SEEK_MS: f64 = 100.0;

/// The time per frame for a background seek.
const SEEK_BUDGET_MS: f64 = 10.0;

const SEEK_PROGRESS_INTERVAL_MS: f64 = 400.0;

#[derive(Default)]
pub(super) struct Frames {
    /// The next frame of playback, or of a background seek.
    request: Option<AnimationFrame>,
    /// The time of the previous frame, unless playback has been interrupted since.
    last_frame_ms: Option<f64>,
    is_off_screen: bool,
    pause_guard_count: u32,
    /// The seek count after the latest slice of a seek. A higher one means that a command has started another.
    seek_count: u32,
    last_progress_ms: f64,
    /// The frame in which the analysis continues, and the history count when it was requested.
    analysis: Option<(AnimationFrame, u32)>,
}

/// Suspends playback until it is dropped, without changing [`RunHandle::is_playing`].
pub(crate) struct PauseGuard(Weak<RunState>);

impl Drop for PauseGuard {
    fn drop(&mut self) {
        if let Some(run) = upgrade(&self.0) {
            run.state.frames.borrow_mut().pause_guard_count -= 1;
            run.refresh();
        }
    }
}

fn upgrade(state: &Weak<RunState>) -> Option<RunHandle> {
    Some(RunHandle { state: state.upgrade()?, side: Side::First })
}

impl RunHandle {
    pub(crate) fn suspend(&self) -> PauseGuard {
        self.state.frames.borrow_mut().pause_guard_count += 1;
        self.refresh();
        PauseGuard(Rc::downgrade(&self.state))
    }

    /// Whether a [`PauseGuard`] is suspending playback, for example while a menu is open.
    pub(crate) fn is_suspended(&self) -> bool {
        self.state.frames.borrow().pause_guard_count > 0
    }

    /// Records whether the page is on screen. Playback is suspended while it is not.
    pub(crate) fn set_visible(&self, is_visible: bool) {
        self.state.frames.borrow_mut().is_off_screen = !is_visible;
        self.notify(UpdateRate::Text);
        self.update_frame_request();
    }

    pub(crate) fn is_visible(&self) -> bool {
        !self.state.frames.borrow().is_off_screen
    }

    /// Starts or stops the frame loop to match the current state.
    pub(super) fn update_frame_request(&self) {
        let is_seeking = self.with_playback(Playback::is_seeking);
        let is_running = !is_seeking && self.is_playing() && self.is_visible() && !self.is_suspended();

        let mut frames = self.state.frames.borrow_mut();
        if !is_running {
            frames.last_frame_ms = None;
        }
        if !is_running && !is_seeking {
            frames.request = None;
        } else if frames.request.is_none() {
            frames.request = Some(self.request_frame(Self::on_frame));
        }
    }

    fn request_frame(&self, on_frame: fn(&Self, f64)) -> AnimationFrame {
        let state = Rc::downgrade(&self.state);
        request_animation_frame(move |now_ms| {
            if let Some(run) = upgrade(&state) {
                on_frame(&run, now_ms);
            }
        })
    }

    fn on_frame(&self, now_ms: f64) {
        self.state.frames.borrow_mut().request = None;
        if self.with_playback(Playback::is_seeking) {
            self.continue_background_seek(now_ms);
        } else {
            self.play_frame(now_ms);
        }
        self.update_frame_request();
    }

    fn play_frame(&self, now_ms: f64) {
        let last_ms = self.state.frames.borrow_mut().last_frame_ms.replace(now_ms).unwrap_or(now_ms);
        let elapsed_us = (((now_ms - last_ms) * 1000.0) as u64).min(MAX_FRAME_US);
        let frame = Frame { elapsed_us, is_stepped: prefers_reduced_motion() };

        let changes = self.state.model.borrow_mut().advance(frame);
        let extent = changes.extent;
        self.show(changes);
        if extent == Extent::Time {
            self.redraw_on_schedule(now_ms);
        }
    }

    /// Completes a seek that has just started, unless that would block the page for too long.
    pub(super) fn finish_short_seek(&self) {
        let is_new = self.with_playback(Playback::counters).seeks != self.state.frames.borrow().seek_count;
        if is_new && self.with_playback(Playback::is_seeking) {
            self.seek_for(MAX_BLOCKING_SEEK_MS);
            self.state.frames.borrow_mut().last_progress_ms = now_ms();
        }
    }

    fn continue_background_seek(&self, now_ms: f64) {
        self.seek_for(SEEK_BUDGET_MS);
        let is_progress_due = now_ms - self.state.frames.borrow().last_progress_ms >= SEEK_PROGRESS_INTERVAL_MS;
        if is_progress_due || !self.with_playback(Playback::is_seeking) {
            self.state.frames.borrow_mut().last_progress_ms = now_ms;
            self.refresh();
        }
    }

    fn seek_for(&self, budget_ms: f64) {
        let deadline_ms = now_ms() + budget_ms;
        let mut model = self.state.model.borrow_mut();
        loop {
            let changes = model.continue_seek();
            self.state.screen.borrow_mut().reports.extend(changes.reports);
            if !model.playback().is_seeking() || now_ms() >= deadline_ms {
                break;
            }
        }
        self.state.frames.borrow_mut().seek_count = model.playback().counters().seeks;
    }

    /// Brings the phases up to date, and does a slice of the analysis unless one is due in the next frame.
    pub(super) fn update_phases(&self) {
        // The borrow fails while the run is being read. Subscribers find the phases updated already.
        let Ok(mut model) = self.state.model.try_borrow_mut() else { return };
        let mut frames = self.state.frames.borrow_mut();
        let has_more_work = model.update_phases(frames.analysis.is_none());
        if has_more_work {
            let request = self.request_frame(|run, _| run.continue_analysis());
            frames.analysis = Some((request, model.playback().counters().history));
        }
    }

    /// Lets the analysis start on a new episode at once, instead of in the next frame.
    pub(super) fn restart_outdated_analysis(&self) {
        let history = self.with_playback(Playback::counters).history;
        self.state.frames.borrow_mut().analysis.take_if(|(_, requested_at)| *requested_at != history);
    }

    /// Does the next slice of the analysis, and renders again if it has analyzed an episode or finished all its work.
    fn continue_analysis(&self) {
        let are_analyzed = || {
            let is_analyzed = |run: Self| run.phases(|phases, player| phases.episodes.is_analyzed(player));
            (is_analyzed(self.first()), self.second().map(is_analyzed))
        };
        let were_analyzed = are_analyzed();

        self.state.frames.borrow_mut().analysis = None;
        self.update_phases();
        let is_finished = self.state.frames.borrow().analysis.is_none();
        if is_finished || are_analyzed() != were_analyzed {
            self.refresh();
        }
    }
}
