//! Switches the page between the simulation and a recording of a real cluster.

use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_view::export::image::Window;
use monscope_view::source::Source;
use monscope_view::source::recording::{Recording, Replay};

use super::{RunHandle, RunState};

impl RunHandle {
    /// Pauses and shows the end of `recording`. Passing `None` returns to the simulation, which is left unchanged.
    pub(crate) fn show_recording(&self, recording: Option<Rc<Recording>>) {
        if self.recording().as_ref().map(Rc::as_ptr) == recording.as_ref().map(Rc::as_ptr) {
            return;
        }

        self.finish_seek();
        let state = &self.0;
        state.playback.is_playing.set(false);
        state.replay_loop_range.take();
        state.set_recording(recording);
        state.update_revision(|revision| revision.sources += 1);
        state.cached_scene.take();
        state.after_seek();
        super::reschedule_frames(state);
    }

    pub(crate) fn recording(&self) -> Option<Rc<Recording>> {
        self.0.recording.borrow().clone()
    }

    pub(crate) fn is_recorded(&self) -> bool {
        self.0.is_recorded()
    }

    /// Calls `read` with the recording if one is shown, or else with the simulation.
    pub(crate) fn with_source<T>(&self, read: impl FnOnce(&dyn Source) -> T) -> T {
        self.0.with_source(read)
    }

    pub(crate) fn now(&self) -> Time {
        self.with_source(|source| source.now())
    }

    /// The range that the timeline shows, and the width of an image that matches it.
    pub(crate) fn timeline_view(&self) -> Option<(Window, f32)> {
        self.0.timeline_view.get()
    }

    pub(crate) fn set_timeline_view(&self, view: Option<(Window, f32)>) {
        self.0.timeline_view.set(view);
    }
}

impl RunState {
    pub(super) fn set_recording(&self, recording: Option<Rc<Recording>>) {
        let replay = recording.clone().map(|recording| Box::new(Replay::new(recording)) as Box<dyn Source>);
        self.replay.replace(replay);
        self.recording.replace(recording);
    }

    pub(super) fn is_recorded(&self) -> bool {
        self.replay.borrow().is_some()
    }

    pub(super) fn with_source<T>(&self, read: impl FnOnce(&dyn Source) -> T) -> T {
        match &*self.replay.borrow() {
            Some(replay) => read(replay.as_ref()),
            None => read(&*self.player.borrow()),
        }
    }

    pub(super) fn with_source_mut<T>(&self, change: impl FnOnce(&mut dyn Source) -> T) -> T {
        if self.is_recorded()
            && let Some(replay) = &mut *self.replay.borrow_mut()
        {
            return change(replay.as_mut());
        }
        change(&mut *self.player.borrow_mut())
    }
}
