//! The interface through which the page drives either a [`Session`] or, in a figure, a bare [`Playback`]. A trait lets
//! the linker drop stories, drafts and the history from the figure's wasm.

use monscope_core::lesson::AnswerReport;
use monscope_core::player::Player;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::LocalizedText;

use super::{Command, Session};
use crate::playback::{Extent, Frame, Playback};

/// The result of a command or a frame.
#[derive(Debug, Default)]
pub struct Changes {
    pub extent: Extent,
    /// The questions that were answered, and the tasks that were solved.
    pub reports: Vec<AnswerReport>,
    /// Why the command was not carried out.
    pub refusal: Option<LocalizedText>,
}

impl From<Extent> for Changes {
    fn from(extent: Extent) -> Self {
        Self { extent, ..Self::default() }
    }
}

pub trait Model {
    fn playback(&self) -> &Playback;

    /// Carries out a command. Any command is valid at any time.
    fn handle(&mut self, command: Command) -> Changes;

    /// Plays one frame, unless the run is paused or seeking.
    fn advance(&mut self, frame: Frame) -> Changes;

    /// Does one slice of an unfinished seek.
    fn continue_seek(&mut self) -> Changes;

    /// Answers a call of the JavaScript API.
    fn call(&mut self, call: Call) -> (Result<Answer, DocError>, Changes);

    /// Brings the phases of both runs up to date. With `analyzes_episodes`, also does one slice of the outstanding
    /// analysis, and returns whether more remains.
    fn update_phases(&mut self, analyzes_episodes: bool) -> bool;

    /// Returns the session, unless this is a figure.
    fn session(&self) -> Option<&Session> {
        None
    }

    /// Lets a figure move to a position that it has planned.
    fn figure_mut(&mut self) -> Option<&mut Playback> {
        None
    }

    /// Whether a question is open, or Practice is running. The page then hides everything that could reveal an answer.
    fn is_question_open(&self) -> bool {
        false
    }

    /// Whether the run still follows a story. False once the user has acted, because the notes may no longer be true.
    fn is_story_followed(&self) -> bool {
        false
    }

    /// Whether the views leave out what the scenario's `hide` lines name.
    fn follows_hide_lines(&self) -> bool {
        true
    }
}

impl Model for Playback {
    fn playback(&self) -> &Playback {
        self
    }

    fn handle(&mut self, command: Command) -> Changes {
        let extent = command.extent();
        let mut refusal = None;
        match command {
            Command::Play(side, command) => self.execute(side, command),
            Command::Apply(_, action) => refusal = self.apply(action).err().map(LocalizedText::from),
            // A figure has no controls for the others.
            _ => {}
        }
        Changes { refusal, ..finish_figure_update(self, extent) }
    }

    fn advance(&mut self, frame: Frame) -> Changes {
        if !self.is_playing() || self.is_seeking() {
            return Changes::default();
        }
        let pace = self.commanded_pace().unwrap_or_default();
        let extent = self.play_frame(frame, pace, None);
        finish_figure_update(self, extent)
    }

    fn continue_seek(&mut self) -> Changes {
        let extent = if self.seek_slice() { Extent::Everything } else { Extent::Nothing };
        finish_figure_update(self, extent)
    }

    fn call(&mut self, call: Call) -> (Result<Answer, DocError>, Changes) {
        let extent = self.extent_of_call(&call);
        let answer = self.answer(call, &Player::single_run_document);
        (answer, finish_figure_update(self, extent))
    }

    fn update_phases(&mut self, analyzes_episodes: bool) -> bool {
        self.update_both_phases(analyzes_episodes)
    }

    fn figure_mut(&mut self) -> Option<&mut Playback> {
        Some(self)
    }
}

fn finish_figure_update(playback: &mut Playback, extent: Extent) -> Changes {
    if extent == Extent::Everything {
        playback.finish_command();
    }
    extent.into()
}
