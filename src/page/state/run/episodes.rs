//! Analyzes the run's episodes, one slice per frame, and moves from step to step.

use gloo_render::request_animation_frame;
use monscope_core::internal::{EpisodeView, Phases};
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::text::Lang;
use monscope_core::view::{Direction, Stride};

use super::{RunHandle, RunState};
use crate::page::browser::prefers_reduced_motion;

impl RunHandle {
    /// Returns all episodes that have begun, however long their analysis takes.
    pub fn episode_views(&self, lang: Lang) -> Vec<EpisodeView> {
        self.finish_seek();
        self.0.with_phases_mut(|player, phases| {
            phases.episodes.complete(player, usize::MAX);
            phases.episodes.views(player, lang)
        })
    }

    /// Returns the current episode's conclusion, or else its latest step.
    pub fn latest_statement(&self, lang: Lang) -> String {
        let text = self.phases(|phases, player| Some(phases.episodes.current(player)?.text(player, lang)));
        text.map(|text| text.latest(lang)).unwrap_or_default()
    }

    pub fn pause_at(&self, at: Time) {
        self.pause_for_step();
        self.go_to(at);
    }

    /// Plays to the next step and pauses, or jumps to the previous one.
    pub fn skip_step(&self, direction: Direction) {
        // A recording has no episodes.
        if self.is_recorded() {
            return self.skip(Stride::Election, direction);
        }
        if direction == Direction::Back {
            return self.pause_at(self.phases(|phases, player| phases.episodes.previous_stop(player)));
        }
        // A second click completes the step in progress, so that every click counts.
        if let Some(at) = self.0.playback.step_stop_time.get().filter(|_| self.is_playing()) {
            self.pause_at(at);
        }
        let (stop, is_settled) = self.phases(|phases, player| {
            // Until a large cluster has been analyzed, move by phase instead of blocking the page.
            (
                phases.episodes.next_stop(player).filter(|_| phases.episodes.is_analyzed(player)),
                phases.episodes.is_settled(player),
            )
        });
        match stop {
            None => self.seek_phase(|player, phases| phases.seek_next(player)),
            Some(at) if is_settled => self.pause_at(at),
            Some(at) => self.play_to(at),
        }
    }

    /// Plays the rest of the current episode, and pauses.
    pub fn play_to_conclusion(&self) {
        let end = self.0.with_phases_mut(|player, phases| {
            phases.episodes.complete(player, 0);
            phases.episodes.conclusion_time(player)
        });
        if let Some(end) = end.filter(|end| *end > self.now()) {
            self.play_to(end);
        }
    }

    /// Whether the run is paused, or is playing only to the next step.
    pub fn is_stepping(&self) -> bool {
        !self.is_playing() || self.0.playback.step_stop_time.get().is_some()
    }

    fn play_to(&self, at: Time) {
        if prefers_reduced_motion() {
            return self.pause_at(at);
        }
        self.set_playing(true);
        self.0.playback.step_stop_time.set(Some(at));
        self.first().refresh();
    }
}

impl RunState {
    /// Does one slice of any outstanding analysis, and continues it in later frames.
    pub(super) fn analyze_episodes(&self, phases: &mut Phases, player: &Player) {
        if self.analysis_frame.borrow().is_some()
            || phases.work_slice(player) && phases.episodes.search_repair_slice(player)
        {
            return;
        }
        let weak_run = self.weak_self.clone();
        let frame = request_animation_frame(move |_| {
            let Some(run) = weak_run.upgrade().map(RunHandle) else { return };
            let is_analyzed = || run.phases(|phases, player| phases.episodes.is_analyzed(player));
            let was_analyzed = is_analyzed();
            run.0.analysis_frame.take();
            if is_analyzed() != was_analyzed || run.0.analysis_frame.borrow().is_none() {
                run.first().refresh();
            }
        });
        self.analysis_frame.replace(Some(frame));
    }
}
