//! Analyzes the run's episodes, one slice per frame, and moves from step to step.

use gloo_render::request_animation_frame;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::text::Lang;
use monscope_view::episodes::{EpisodeText, EpisodeView, episode_views};
use monscope_view::source::{Direction, SkipUnit};

use super::{RunHandle, RunState};
use crate::browser::prefers_reduced_motion;

impl RunHandle {
    /// Returns all episodes that have begun, however long their analysis takes.
    pub(crate) fn episode_views(&self, lang: Lang) -> Vec<EpisodeView> {
        self.finish_seek();
        self.0.with_phases_mut(|player, phases| {
            phases.episodes.complete(player, usize::MAX);
            episode_views(&phases.episodes, player, lang)
        })
    }

    /// Returns the current episode's conclusion, or else its latest step.
    pub(crate) fn latest_statement(&self, lang: Lang) -> String {
        let text =
            self.phases(|phases, player| Some(EpisodeText::new(&phases.episodes.current(player)?, player, lang)));
        text.map(|text| text.latest(lang)).unwrap_or_default()
    }

    pub(crate) fn pause_at(&self, at: Time) {
        self.pause_for_step();
        self.go_to(at);
    }

    /// Plays to the next step and pauses, or jumps to the previous one.
    pub(crate) fn skip_step(&self, direction: Direction) {
        if self.is_recorded() {
            // A recording has no episodes.
            self.skip(SkipUnit::Election, direction);
        } else if direction == Direction::Back {
            self.pause_at(self.phases(|phases, player| phases.episodes.previous_stop(player)));
        } else {
            self.go_to_next_step();
        }
    }

    fn go_to_next_step(&self) {
        // A second click completes the step in progress, so that every click counts.
        if self.is_playing()
            && let Some(at) = self.0.playback.step_stop_time.get()
        {
            self.pause_at(at);
        }

        let (stop, is_settled) = self.phases(|phases, player| {
            let episodes = &phases.episodes;
            // Until a large cluster has been analyzed, move by phase instead of blocking the page.
            let stop = if episodes.is_analyzed(player) { episodes.next_stop(player) } else { None };
            (stop, episodes.is_settled(player))
        });
        match stop {
            None => self.seek_phase(|player, phases| phases.seek_next(player)),
            Some(at) if is_settled => self.pause_at(at),
            Some(at) => self.play_to(at),
        }
    }

    /// Plays the rest of the current episode, and pauses.
    pub(crate) fn play_to_conclusion(&self) {
        let end = self.0.with_phases_mut(|player, phases| {
            phases.episodes.complete(player, 0);
            phases.episodes.conclusion_time(player)
        });
        if let Some(end) = end.filter(|end| *end > self.now()) {
            self.play_to(end);
        }
    }

    /// Whether the run is paused, or is playing only to the next step.
    pub(crate) fn is_stepping(&self) -> bool {
        !self.is_playing() || self.0.playback.step_stop_time.get().is_some()
    }

    fn play_to(&self, at: Time) {
        if prefers_reduced_motion() {
            self.pause_at(at);
            return;
        }
        self.set_playing(true);
        self.0.playback.step_stop_time.set(Some(at));
        self.first().refresh();
    }

    /// Does the next slice of the analysis, and renders again if it has analyzed the episode or finished all its work.
    fn continue_analysis(&self) {
        let is_analyzed = || self.phases(|phases, player| phases.episodes.is_analyzed(player));
        let was_analyzed = is_analyzed();

        // Once no frame is pending, reading the phases does a slice, and requests another frame if work remains.
        self.0.analysis_frame.take();
        let has_changed = is_analyzed() != was_analyzed;
        let is_finished = self.0.analysis_frame.borrow().is_none();
        if has_changed || is_finished {
            self.first().refresh();
        }
    }
}

impl RunState {
    /// Does one slice of any outstanding analysis, and continues it in later frames.
    pub(super) fn analyze_episodes(&self, phases: &mut Phases, player: &Player) {
        if self.analysis_frame.borrow().is_some() {
            return;
        }
        let is_finished = phases.work_slice(player) && phases.episodes.search_repair_slice(player);
        if is_finished {
            return;
        }

        let weak_run = self.weak_self.clone();
        let frame = request_animation_frame(move |_| {
            if let Some(state) = weak_run.upgrade() {
                RunHandle(state).continue_analysis();
            }
        });
        self.analysis_frame.replace(Some(frame));
    }
}
