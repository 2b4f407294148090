//! The parts of a run that `<mon-figure>` never uses. They are behind a trait, so that the linker can drop them from
//! the figure's wasm.

use monscope_core::lesson::{Command, Lesson, Phase};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;

use super::{RunHandle, RunState};

/// Stories, lessons and comparisons. The defaults are those of a run without them.
pub(super) trait Features {
    fn on_load(&self, _: &RunState) {}

    fn on_command(&self, _: &RunState) {}

    fn on_playback(&self, _: &RunState, _is_playing: bool) {}

    fn on_redraw(&self, _: &RunState) {}

    /// Returns the time at which playback pauses next, and the speedup until then.
    fn next_stop(&self, _: &RunState, _is_stepped: bool) -> (Option<Time>, Option<u64>) {
        (None, None)
    }

    fn active_loop(&self, _: &RunState) -> Option<(Time, Time)> {
        None
    }

    /// Returns the state of the story or lesson.
    fn story_phase(&self, _: &RunState) -> Phase {
        Phase::OffScript
    }

    fn skip_questions_before(&self, _: &RunHandle, _: Time) {}

    fn return_to_story(&self, _: &RunHandle) {}

    /// Returns a scenario that replays the run.
    fn document(&self, player: &Player) -> Scenario {
        player.single_run_document()
    }
}

pub(super) struct FigureFeatures;

impl Features for FigureFeatures {}

pub(super) struct AppFeatures {
    /// Whether `compare` lines create a second run.
    pub compares: bool,
}

impl Features for AppFeatures {
    fn on_load(&self, run: &RunState) {
        run.on_story_loaded();
    }

    fn on_command(&self, run: &RunState) {
        if self.compares {
            run.update_comparison();
        }
        run.align_second();
        run.update_hiding();
    }

    fn on_playback(&self, run: &RunState, is_playing: bool) {
        run.on_story_playback(is_playing);
    }

    fn on_redraw(&self, run: &RunState) {
        run.sync_story();
    }

    fn next_stop(&self, run: &RunState, is_stepped: bool) -> (Option<Time>, Option<u64>) {
        if let Some(stop_time) = run.next_story_stop() {
            return (Some(stop_time), run.story_speedup(is_stepped));
        }

        let real_run_end = run.real_run_end();
        if let Some(end) = real_run_end {
            run.prepare_stop(end);
        }
        (real_run_end, None)
    }

    fn active_loop(&self, run: &RunState) -> Option<(Time, Time)> {
        run.active_loop()
    }

    fn story_phase(&self, run: &RunState) -> Phase {
        run.with_lesson(Lesson::phase)
    }

    fn skip_questions_before(&self, run: &RunHandle, from: Time) {
        run.0.abort_seek();
        run.0.with_lesson_mut(|lesson, player| lesson.skip_to(player, from));
    }

    fn return_to_story(&self, run: &RunHandle) {
        run.story().send(Command::Return);
    }

    fn document(&self, player: &Player) -> Scenario {
        player.document()
    }
}
