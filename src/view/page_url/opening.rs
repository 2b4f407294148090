//! What a URL opens, and how playback starts. The attributes of an embedded element follow the same rules, except where
//! `is_standalone` says otherwise.

use monscope_core::experiment::opening::sandbox_scenario;
use monscope_core::input;
use monscope_core::scenario::syntax::DocError;
use monscope_core::scenario::{Scenario, gallery};

use super::{Mode, PageUrl};
use crate::learn::practice::Practice;

/// The initial playback state of a story (a run that pauses at each of its notes).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryStart {
    /// Paused at the first note.
    Paused,
    /// Playing up to the first note, as on the front page.
    Playing,
}

impl PageUrl {
    /// Returns the scenario to load. The caller must have put the file at `src` into `text`.
    pub fn load_scenario(&self) -> Result<Scenario, DocError> {
        let mut scenario = match &self.text {
            Some(text) => input::read(text)?,
            None => self.built_in_scenario(),
        };
        if let Some(seed) = self.seed {
            scenario.seed = seed;
        }
        Ok(scenario)
    }

    /// Returns the built-in scenario that the URL names, or else the default for its mode.
    fn built_in_scenario(&self) -> Scenario {
        if let Some(entry) = self.scenario.and_then(gallery::find) {
            return entry.scenario();
        }
        if self.mode == Some(Mode::Sandbox) {
            return sandbox_scenario();
        }
        if self.opens_practice {
            return Practice::exercise(self.seed.unwrap_or(1));
        }
        gallery::first()
    }

    /// Returns the mode to open. Files from the CLI open in Troubleshoot.
    pub const fn requested_mode(&self) -> Option<Mode> {
        if self.mode.is_none() && self.open_token.is_some() { Some(Mode::Troubleshoot) } else { self.mode }
    }

    /// Whether playback starts automatically. By default, only the standalone page plays, unless it opens a paused
    /// story, the Learn list or Troubleshoot.
    pub fn should_autoplay(&self, is_standalone: bool) -> bool {
        let shows_run = matches!(self.requested_mode(), None | Some(Mode::Sandbox));
        let plays_by_default =
            is_standalone && shows_run && self.story_start(is_standalone) != Some(StoryStart::Paused);
        self.autoplay.unwrap_or(plays_by_default)
    }

    /// Returns how the story starts, or `None` if the run does not pause at its notes. A URL without parameters opens
    /// the default story.
    pub fn story_start(&self, is_standalone: bool) -> Option<StoryStart> {
        if let Some(waits_at_notes) = self.waits_at_notes {
            return waits_at_notes.then_some(StoryStart::Paused);
        }
        if !is_standalone || self.opens_practice || self.specifies_run() {
            return None;
        }

        match self.requested_mode() {
            None => Some(StoryStart::Playing),
            Some(Mode::Sandbox) => None,
            Some(_) => Some(StoryStart::Paused),
        }
    }

    /// Whether the page opens on its first screen: the first story, without the parts that a newcomer does not need
    /// yet. A URL that asks for a moment, a part or a way of showing the run gets every part.
    pub fn opens_first_screen(&self, is_standalone: bool) -> bool {
        let is_first_story = self.scenario.is_none_or(|slug| slug == gallery::FIRST)
            && self.text.is_none()
            && self.src.is_none()
            && self.story_start(is_standalone).is_some();
        let opens_other_view = self.requested_mode().is_some() || self.opens_practice;
        let selects_moment = self.at.is_some() || self.autoplay.is_some() || self.event.is_some();
        let selects_parts = self.panel.is_some() || self.show.is_some() || self.embed || self.is_presentation;
        is_standalone && is_first_story && !opens_other_view && !selects_moment && !selects_parts
    }

    /// Whether a built-in story may skip the cluster's startup instead of starting at 0 s.
    ///
    /// False for embedded pages. Also false with `autoplay=0`, because a link shared at 0 s has no `t` parameter and
    /// must still open at 0 s.
    pub fn skips_startup(&self, is_standalone: bool) -> bool {
        is_standalone && !self.embed && self.autoplay != Some(false)
    }

    /// Whether an imported cluster should open in the simulator rather than as a diagnosis report.
    pub fn prefers_run_view(&self) -> bool {
        let Self { at, panel, autoplay, is_presentation, .. } = *self;
        at.is_some() || panel.is_some() || autoplay == Some(true) || is_presentation
    }

    /// Whether the URL asks for the sandbox with its default cluster.
    pub fn is_empty_sandbox(&self) -> bool {
        self.mode == Some(Mode::Sandbox) && !self.specifies_run()
    }

    const fn specifies_run(&self) -> bool {
        self.names_scenario() || self.at.is_some()
    }
}
