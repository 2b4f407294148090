//! The second run of a comparison. It is derived from the first run's script, and follows the first run's time. If it
//! is from a real cluster, its recording is shown instead of a simulation.

use std::rc::Rc;

use monscope_core::experiment::Comparison;
use monscope_core::mon::Time;
use monscope_core::player::Player;

use super::seek::STEPS_PER_SLICE;
use super::{Playback, Side, Track};
use crate::source::recording::Recording;

/// The most steps that the second run simulates at once only to fill its timeline.
const MAX_LOOKAHEAD_STEPS: usize = 20_000;

pub(super) struct SecondRun {
    pub(super) track: Track,
    comparison: Comparison,
    /// The first run's load count when the comparison was created.
    load_count: u32,
    /// The first run's version and time when the second run was last aligned with it.
    aligned_position: Option<(u64, Time)>,
}

impl SecondRun {
    /// Returns the run, if the comparison includes the time `now`.
    pub(super) fn track_at(&mut self, now: Time) -> Option<&mut Track> {
        self.comparison.includes(now).then_some(&mut self.track)
    }

    /// Starts to seek to the time of `first`. Returns whether it has arrived.
    fn align_with(&mut self, first: &Player) -> bool {
        let now = first.now();
        if self.track.is_recorded() {
            self.track.source_mut().seek(now);
        }

        let position = Some((first.version(), now));
        if self.aligned_position == position {
            return true;
        }
        self.aligned_position = position;

        // Simulate as far ahead as the first run has, so that both timelines cover the same range.
        self.comparison.extend_to(first.known_until());
        let player = &mut self.track.player;
        let known_until = first.known_until().min(self.comparison.end());
        if player.known_until().max(now) < known_until {
            player.seek_incrementally(known_until, MAX_LOOKAHEAD_STEPS);
        }

        // A seek plays the events at its target, so only a restart returns to before those at time zero.
        let has_first_begun = first.world().last_event() > 0;
        if !has_first_begun && now == Time::ZERO {
            player.restart();
        }

        let is_behind = has_first_begun && player.next_at().is_some_and(|next_event_at| next_event_at <= now);
        if player.now() == now && !is_behind {
            return true;
        }
        player.seek_incrementally(now, STEPS_PER_SLICE)
    }
}

impl Playback {
    /// Returns the comparison, unless the first run has passed its end.
    pub fn comparison(&self) -> Option<&Comparison> {
        self.active_second().map(|second| &second.comparison)
    }

    pub(super) fn active_second(&self) -> Option<&SecondRun> {
        self.second.as_ref().filter(|second| second.comparison.includes(self.first.player.now()))
    }

    /// Returns the first run, and the second if its comparison has not ended.
    pub(super) fn both_tracks(&mut self) -> (&mut Track, Option<&mut Track>) {
        let now = self.first.player.now();
        (&mut self.first, self.second.as_mut().and_then(|second| second.track_at(now)))
    }

    /// Derives the second run again if the first run's scenario or script has changed.
    pub(crate) fn update_comparison(&mut self) {
        let player = &self.first.player;
        let load_count = self.counters.loads;
        if let Some(second) = &mut self.second
            && second.load_count == load_count
            && second.comparison.is_current(player)
        {
            second.track.player.set_overlays(player.scenario().overlays);
            return;
        }

        let new_second = Comparison::of(player).map(|comparison| {
            let mut track = Track::new(Player::new(comparison.second().clone()));
            let recording = comparison.real_run().map(|real_run| Recording::of_real_run(real_run, player.scenario()));
            track.set_recording(recording.map(Rc::new));
            SecondRun { track, comparison, load_count, aligned_position: None }
        });
        if self.second.is_some() || new_second.is_some() {
            self.counters.second_loads += 1;
        }
        self.second = new_second;
    }

    /// Moves the second run to the first run's time. If that takes long, it becomes an unfinished seek.
    pub(crate) fn align_second(&mut self) {
        if self.is_seeking() {
            return;
        }

        let first = &self.first.player;
        if let Some(second) = &mut self.second
            && second.comparison.includes(first.now())
            && !second.align_with(first)
        {
            self.seek_target = Some(first.moment());
        }
    }

    /// Moves the second run by one slice toward the first, but not past `limit`. Returns whether it has arrived.
    pub(super) fn catch_up_second(&mut self, limit: Time) -> bool {
        let (first, Some(second)) = self.both_tracks() else { return true };
        second.player.seek_incrementally(first.player.now().min(limit), STEPS_PER_SLICE)
    }

    /// Seeks the first run to the second run's time, after the user has stepped through the second run's events.
    pub(super) fn follow_second(&mut self) {
        let Some(second) = &mut self.second else { return };
        let now = second.track.now();
        let first = &mut self.first.player;
        first.seek(now);

        // The second must be aligned again if a question has stopped the first early, or only a recording has moved.
        if first.now() == now && !second.track.is_recorded() {
            second.aligned_position = Some((first.version(), now));
        }
    }

    /// Returns the end of the compared recording, if it has not been reached yet.
    pub(crate) fn real_run_end(&self) -> Option<Time> {
        self.active_second()?;
        let end = self.track(Side::Second).recording()?.end();
        (self.first.player.now() < end).then_some(end)
    }
}
