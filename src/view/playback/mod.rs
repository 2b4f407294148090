//! Plays a run, or the two runs of a comparison: the clock, seeking and stepping.
//!
//! A figure needs only a [`Playback`]. The application wraps one in a `Session`.

mod advance;
mod command;
mod second_run;
mod seek;
mod steps;
mod track;

use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Answer, Call};
use monscope_core::player::phases::Phases;
use monscope_core::player::phases::clock::PhaseClock;
use monscope_core::player::{Clock, Player};
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::{Action, BadAction};

use crate::source::recording::Recording;
pub(crate) use advance::Pace;
pub use advance::{Extent, Frame};
pub use command::PlaybackCommand;
use second_run::SecondRun;
pub use track::Track;

/// A playback position, as returned by [`Player::moment`].
pub type Moment = (Time, Option<u32>);

/// One of the two runs of a comparison. A run that is shown alone is the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    First,
    Second,
}

/// Change counters, for use as cache keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// Incremented by every action, overlay change and seek, any of which can invalidate cached results.
    pub history: u32,
    /// Incremented by every jump in time, including Undo and loads, so that listeners can ignore the skipped events.
    pub seeks: u32,
    /// Counts loaded scenarios.
    pub loads: u32,
    /// Counts the times that a second run was derived or dropped.
    pub second_loads: u32,
    /// Counts the times that a recording was shown or hidden.
    pub sources: u32,
    /// Counts commands. It does not change while time merely passes.
    pub commands: u32,
}

pub struct Playback {
    first: Track,
    second: Option<SecondRun>,
    clock: Clock,
    /// Whether playback follows real time, using `clock`. Otherwise `phase_clock` paces it by election phase, at the
    /// speed set in `clock`.
    is_real_time: bool,
    phase_clock: PhaseClock,
    is_playing: bool,
    /// An explicit time at which playback pauses. Overrides the next step of a story.
    stop_time: Option<Time>,
    /// The time of the step that Next is playing to.
    step_stop_time: Option<Time>,
    /// The target of a seek that has not arrived yet.
    seek_target: Option<Moment>,
    counters: Counters,
}

impl Playback {
    pub fn new(player: Player) -> Self {
        Self {
            first: Track::new(player),
            second: None,
            clock: Clock::default(),
            is_real_time: false,
            phase_clock: PhaseClock::default(),
            is_playing: false,
            stop_time: None,
            step_stop_time: None,
            seek_target: None,
            counters: Counters::default(),
        }
    }

    /// Returns the run on one side. Without a comparison, both sides have the first run.
    pub const fn track(&self, side: Side) -> &Track {
        match (side, &self.second) {
            (Side::Second, Some(second)) => &second.track,
            _ => &self.first,
        }
    }

    const fn track_mut(&mut self, side: Side) -> &mut Track {
        match (side, &mut self.second) {
            (Side::Second, Some(second)) => &mut second.track,
            _ => &mut self.first,
        }
    }

    /// Returns the first run's player.
    pub const fn player(&self) -> &Player {
        &self.first.player
    }

    pub(crate) const fn player_mut(&mut self) -> &mut Player {
        &mut self.first.player
    }

    /// Whether a recording is shown instead of the first run.
    pub const fn is_recorded(&self) -> bool {
        self.first.is_recorded()
    }

    pub const fn counters(&self) -> Counters {
        self.counters
    }

    pub const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// The `speed` option, in thousandths of real time. `None` if playback follows the phases.
    pub fn real_time_speed(&self) -> Option<u32> {
        self.is_real_time.then(|| self.clock.speed_milli())
    }

    pub const fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// Whether the run is paused, or is playing only to the next step.
    pub const fn is_stepping(&self) -> bool {
        !self.is_playing || self.step_stop_time.is_some()
    }

    /// Whether the time-lapse is playing the phases too quickly for their captions.
    pub fn is_hurried(&self) -> bool {
        self.is_playing && self.phase_clock.time_lapse.is_hurried(self.first.now())
    }

    pub fn is_in_time_lapse(&self) -> bool {
        self.phase_clock.time_lapse.contains(self.first.now())
    }

    /// Returns a number that changes with every event of either run.
    pub fn version(&self) -> u64 {
        let second_version = self.active_second().map_or(0, |second| second.track.source().version());
        self.first.source().version().wrapping_add(second_version)
    }

    /// Returns whether analysis remains to be done.
    pub(crate) fn update_both_phases(&mut self, analyzes_episodes: bool) -> bool {
        let mut has_more_work = false;
        self.for_each_track(|track| {
            let (player, phases) = track.player_and_phases();
            if analyzes_episodes {
                let is_finished = phases.work_slice(player) && phases.episodes.search_repair_slice(player);
                has_more_work |= !is_finished;
            }
        });
        has_more_work
    }

    /// Replaces the run with a copy that was kept together with its phases.
    pub fn restore(&mut self, player: Player, phases: Phases) {
        self.load(player);
        self.first.set_phases(phases);
    }

    /// Applies actions that have been tried on a copy of this run, and adopts the `phases` of that copy.
    pub fn apply_planned(&mut self, actions: &[Action], phases: Phases) {
        for action in actions {
            // The copy has accepted the action.
            let _ = self.apply(action.clone());
        }
        self.first.set_phases(phases);
        self.count_edit();
    }

    pub(crate) fn apply(&mut self, action: Action) -> Result<(), BadAction> {
        self.abort_seek();
        self.count_edit();
        self.first.player.apply(action)?;
        Ok(())
    }

    pub(crate) fn load(&mut self, player: Player) {
        self.seek_target = None;
        self.first.load(player);
        self.counters.loads += 1;
        self.count_seek();
    }

    /// Pauses and shows the end of `recording`. Passing `None` returns to the simulation, which is left unchanged.
    /// Returns whether anything has changed.
    pub(crate) fn show_recording(&mut self, recording: Option<Rc<Recording>>) -> bool {
        if self.first.recording().map(Rc::as_ptr) == recording.as_ref().map(Rc::as_ptr) {
            return false;
        }

        self.finish_seek();
        self.is_playing = false;
        self.first.set_recording(recording);
        self.counters.sources += 1;
        self.count_seek();
        true
    }

    /// Returns what answering `call` would change. Even a call that only reads completes an unfinished seek.
    pub(crate) const fn extent_of_call(&self, call: &Call) -> Extent {
        if call.is_read_only() && !self.is_seeking() { Extent::Nothing } else { Extent::Everything }
    }

    /// Answers a call of the JavaScript API. `document` returns the scenario that replays the run.
    pub(crate) fn answer(&mut self, call: Call, document: &dyn Fn(&Player) -> Scenario) -> Result<Answer, DocError> {
        self.finish_seek();
        if call.is_read_only() {
            return self.first.player.answer(call, document);
        }

        if call.is_seek() {
            self.count_seek();
        } else if matches!(call, Call::Apply(_)) {
            self.count_edit();
        }

        // Unlike playback, a call does not stop at questions.
        let player = &mut self.first.player;
        player.hold_at_question_from(Time::MAX);
        let answer = player.answer(call, document);
        player.hold_at_question_from(player.now());
        answer
    }

    pub(crate) fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
        self.step_stop_time = None;

        // A recording that has ended plays again from its start.
        if is_playing && self.is_recorded() && self.first.now() >= self.first.source().end() {
            self.first.source_mut().seek(Time::ZERO);
        }
    }

    /// Tells the players whether the views ignore the scenario's `hide` lines.
    pub(crate) fn set_shows_all_details(&mut self, shows_all_details: bool) {
        self.for_each_track(|track| track.player.set_shows_all_details(shows_all_details));
    }

    /// Counts a command, and chooses the events to explain after it.
    pub(crate) fn finish_command(&mut self) {
        self.counters.commands += 1;
        self.for_each_track(Track::explain_latest_event);
    }

    pub(crate) const fn count_seek(&mut self) {
        self.counters.seeks += 1;
        self.count_edit();
    }

    /// Invalidates cached results after a change that may have discarded the simulated future.
    pub(crate) const fn count_edit(&mut self) {
        self.step_stop_time = None;
        self.counters.history += 1;
    }

    fn for_each_track(&mut self, mut visit: impl FnMut(&mut Track)) {
        visit(&mut self.first);
        if self.active_second().is_some() {
            visit(self.track_mut(Side::Second));
        }
    }
}
