//! Shorthands for the commands that many components send.

use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::player::Clock;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::{Action, Event, EventId};
use monscope_core::text::LocalizedText;
use monscope_view::playback::{Playback, PlaybackCommand};
use monscope_view::session::Command;
use monscope_view::source::recording::Recording;
use monscope_view::source::{Direction, SkipUnit};

use super::RunHandle;
use crate::browser::prefers_reduced_motion;

impl RunHandle {
    pub(crate) fn play(&self, command: PlaybackCommand) {
        self.send(Command::Play(self.side, command));
    }

    /// Renders everything that depends on the run again.
    pub(crate) fn refresh(&self) {
        self.play(PlaybackCommand::Refresh);
    }

    pub(crate) fn set_playing(&self, is_playing: bool) {
        self.play(PlaybackCommand::SetPlaying(is_playing));
    }

    pub(crate) fn set_clock(&self, change: impl FnOnce(&mut Clock)) {
        let mut clock = self.clock();
        change(&mut clock);
        self.play(PlaybackCommand::SetClock(clock));
    }

    pub(crate) fn go_to(&self, at: Time) {
        self.play(PlaybackCommand::Seek((at, None)));
    }

    pub(crate) fn pause_at(&self, at: Time) {
        self.play(PlaybackCommand::PauseAt((at, None)));
    }

    pub(crate) fn go_to_event(&self, id: EventId) {
        self.play(PlaybackCommand::GoToEvent(id));
    }

    /// Pauses right after a decision, which may not have been played yet.
    pub(crate) fn go_to_decision(&self, decision: &Event) {
        self.play(PlaybackCommand::PauseAt((decision.at, Some(decision.id.get()))));
    }

    pub(crate) fn skip(&self, unit: SkipUnit, direction: Direction) {
        self.play(PlaybackCommand::Skip(unit, direction));
    }

    /// Plays to the next step and pauses, or jumps to the previous one.
    pub(crate) fn skip_step(&self, direction: Direction) {
        self.play(PlaybackCommand::Step { direction, is_animated: !prefers_reduced_motion() });
    }

    /// Cancels the background seek and pauses where it got to. Returns whether there was one.
    pub(crate) fn cancel_seek(&self) -> bool {
        let was_seeking = self.with_playback(Playback::is_seeking);
        if was_seeking {
            self.play(PlaybackCommand::CancelSeek);
        }
        was_seeking
    }

    pub(crate) fn set_loop_range(&self, range: Option<(Time, Time)>) {
        self.send(Command::SetLoop(range));
    }

    /// Pauses and shows the end of `recording`. Passing `None` returns to the simulation, which is left unchanged.
    pub(crate) fn show_recording(&self, recording: Option<Rc<Recording>>) {
        if recording.is_some() || self.first().is_recorded() {
            self.send(Command::ShowRecording(recording));
        }
    }

    /// Applies an action, whose monitor ids are those of this run.
    pub(crate) fn apply(&self, action: Action) -> Result<(), LocalizedText> {
        self.try_send(Command::Apply(self.side, action))
    }

    /// Executes a call of the JavaScript API.
    pub(crate) fn handle_call(&self, call: Call) -> Result<Answer, DocError> {
        let (answer, changes) = self.state.model.borrow_mut().call(call);
        self.show(changes);
        answer
    }

    /// Moves a figure to a position that it has planned.
    pub(crate) fn update_figure(&self, change: impl FnOnce(&mut Playback)) {
        if let Some(playback) = self.state.model.borrow_mut().figure_mut() {
            change(playback);
        }
        self.refresh();
    }
}
