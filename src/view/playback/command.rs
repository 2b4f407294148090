//! The commands that move through a run or set its clock. None of them changes the run's actions.

use monscope_core::mon::{MonId, Time};
use monscope_core::player::Clock;
use monscope_core::player::phases::time_lapse::TimeLapse;
use monscope_core::sim::EventId;

use super::{Extent, Moment, Playback, Side};
use crate::source::{Direction, SkipUnit};
use crate::timeline::phase_bar::PhaseSegment;

#[derive(Clone, Debug)]
pub enum PlaybackCommand {
    SetPlaying(bool),
    /// Seeks the recording if one is shown, or else the simulation.
    Seek(Moment),
    /// Cancels a seek that has not arrived, and pauses where it got to.
    CancelSeek,
    /// Goes back to before the first event.
    Restart,
    /// Pauses and seeks. A position within an instant belongs to the run on the command's side.
    PauseAt(Moment),
    /// Pauses right after a known event.
    GoToEvent(EventId),
    /// Pauses at the start of a segment of the phase bar.
    GoToPhase(PhaseSegment),
    /// Pauses at the next or previous event, election event or mark.
    Skip(SkipUnit, Direction),
    /// Goes to the next or previous step of the episode. Only a step forward can be animated.
    Step {
        direction: Direction,
        is_animated: bool,
    },
    /// Goes to the end of the current episode, and pauses.
    GoToConclusion {
        is_animated: bool,
    },
    /// Completes the analysis of all episodes that have begun, however long that takes.
    AnalyzeEpisodes,
    /// During a network partition, shows the phases of the side that contains this monitor.
    FollowPartition(MonId),
    /// Makes playback pause at this time.
    StopAt(Time),
    SetTimeLapse(TimeLapse),
    SetClock(Clock),
    /// Sets the speed in thousandths of real time, or with `None` paces playback by phase.
    SetRealTimeSpeed(Option<u32>),
    /// Changes nothing, but counts as a command, so that everything is shown again.
    Refresh,
}

impl PlaybackCommand {
    /// Returns what the command makes outdated. A subscriber may send those that only prepare later frames.
    pub(crate) const fn extent(&self) -> Extent {
        match self {
            Self::StopAt(_) | Self::SetTimeLapse(_) => Extent::Nothing,
            _ => Extent::Everything,
        }
    }
}

impl Playback {
    /// Executes a command. Those that step through events use the run on `side`, and the other run follows.
    pub(crate) fn execute(&mut self, side: Side, command: PlaybackCommand) {
        match command {
            PlaybackCommand::SetPlaying(is_playing) => self.set_playing(is_playing),
            PlaybackCommand::Seek(moment) => self.seek(moment),
            PlaybackCommand::CancelSeek => self.cancel_seek(),
            PlaybackCommand::Restart => self.restart(),
            PlaybackCommand::PauseAt((at, None)) => self.pause_at(at),
            PlaybackCommand::PauseAt((at, event_count)) => {
                self.jump(side, |track| track.player.go_to_moment(at, event_count));
            }
            PlaybackCommand::GoToEvent(id) => self.jump(side, |track| _ = track.player.go_to_event(id)),
            PlaybackCommand::GoToPhase(segment) => {
                self.jump(side, |track| track.player.seek_phase(segment.first_event, segment.start));
            }
            PlaybackCommand::Skip(unit, direction) => self.skip(side, unit, direction),
            PlaybackCommand::Step { direction, is_animated } => self.step(side, direction, is_animated),
            PlaybackCommand::GoToConclusion { is_animated } => self.go_to_conclusion(side, is_animated),
            PlaybackCommand::AnalyzeEpisodes => {
                self.finish_seek();
                let (player, phases) = self.track_mut(side).player_and_phases();
                phases.episodes.complete(player, usize::MAX);
            }
            PlaybackCommand::FollowPartition(mon) => {
                let (_, phases) = self.track_mut(side).player_and_phases();
                phases.follow_side_of(Some(mon));
            }
            PlaybackCommand::StopAt(at) => self.stop_time = Some(at),
            PlaybackCommand::SetTimeLapse(time_lapse) => self.phase_clock.time_lapse = time_lapse,
            PlaybackCommand::SetClock(clock) => self.clock = clock,
            PlaybackCommand::SetRealTimeSpeed(speed_milli) => self.set_real_time_speed(speed_milli),
            PlaybackCommand::Refresh => {}
        }
    }

    fn set_real_time_speed(&mut self, speed_milli: Option<u32>) {
        self.is_real_time = speed_milli.is_some();
        self.clock = Clock::default();
        if let Some(speed_milli) = speed_milli {
            self.clock.set_speed_milli(speed_milli);
        }
    }
}
