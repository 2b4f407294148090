//! The second run of a comparison.
//!
//! The second run has its own [`RunHandle`], so the stage, timeline and panels can show it like any run. It shares the
//! first run's playback and follows its time. Actions and playback commands are forwarded to the first run, from whose
//! script the second is derived. If the second run is from a real cluster, its recording is shown instead of a
//! simulation.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use monscope_core::experiment::Comparison;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::view::Recording;

use super::seek::seek_blocking;
use super::{RunHandle, RunState};

pub(super) enum ComparisonRole {
    /// The run that the page has loaded. Owns the second run, if there is a comparison.
    First(Box<RefCell<Option<SecondRun>>>),
    Second(Weak<RunState>),
}

pub(super) struct SecondRun {
    run: RunHandle,
    comparison: Comparison,
    /// The first run's load count when the comparison was created.
    load_count: u32,
    /// The first run's version and time when the second run was last aligned with it.
    last_synced_position: Option<(u64, Time)>,
}

impl RunHandle {
    /// Returns the first run of the comparison, or this run if it is not a second run.
    pub fn first(&self) -> Self {
        self.0.first().map_or_else(|| self.clone(), Self)
    }

    /// Returns the second run, if one is currently shown beside this run.
    pub fn second(&self) -> Option<Self> {
        self.0.second().filter(|_| self.comparison(|_| ()).is_some())
    }

    pub fn is_second(&self) -> bool {
        matches!(self.0.role, ComparisonRole::Second(_))
    }

    /// Reads the comparison that this run is part of, if it is shown now.
    pub fn comparison<T>(&self, read: impl FnOnce(&Comparison) -> T) -> Option<T> {
        let first_run = self.first();
        let ComparisonRole::First(second) = &first_run.0.role else { return None };
        // In Practice, the second run would show the answer.
        let is_shown = |second: &&SecondRun| {
            !first_run.is_recorded() && !first_run.is_practicing() && second.comparison.includes(first_run.now())
        };
        second.borrow().as_ref().filter(is_shown).map(|second| read(&second.comparison))
    }
}

impl RunState {
    /// The first run, if this is the second.
    pub(super) fn first(&self) -> Option<Rc<Self>> {
        match &self.role {
            ComparisonRole::First(_) => None,
            ComparisonRole::Second(first_run) => first_run.upgrade(),
        }
    }

    /// The second run, if this is the first and their comparison has not ended.
    pub(super) fn second(&self) -> Option<RunHandle> {
        let ComparisonRole::First(second) = &self.role else { return None };
        let now = self.player.borrow().now();
        second.borrow().as_ref().filter(|second| second.comparison.includes(now)).map(|second| second.run.clone())
    }

    /// Returns the end of the compared recording, if it has not been reached yet. Playback pauses at that time.
    pub(super) fn real_run_end(&self) -> Option<Time> {
        Some(self.second()?.recording()?.end()).filter(|end| self.player.borrow().now() < *end)
    }

    /// Calls `visit` for this run and for the second.
    pub(super) fn for_each_run(&self, visit: impl Fn(&Self)) {
        visit(self);
        self.second().iter().for_each(|second| visit(&second.0));
    }

    /// Derives the second run again if the first run's scenario or script has changed.
    pub(super) fn update_comparison(&self) {
        let ComparisonRole::First(second) = &self.role else { return };
        let (player, load_count) = (self.player.borrow(), self.revision.get().loads);
        let mut second = second.borrow_mut();
        if let Some(second) =
            second.as_ref().filter(|second| second.load_count == load_count && second.comparison.is_current(&player))
        {
            return second.run.0.player.borrow_mut().set_overlays(player.scenario().overlays);
        }
        let previous_handle = second.take().map(|second| second.run);
        *second = Comparison::of(&player).map(|comparison| {
            let new_player = Player::new(comparison.second().clone());
            // Reuse the existing handle, so that the second run's stage and timeline are not recreated.
            let run = match previous_handle {
                Some(run) => {
                    run.0.player.replace(new_player);
                    run.0.phases.take();
                    run.0.cached_scene.take();
                    run.0.update_revision(|revision| revision.loads += 1);
                    run
                }
                None => RunHandle::with_role(
                    new_player,
                    self.playback.clone(),
                    ComparisonRole::Second(self.weak_self.clone()),
                    self.features,
                ),
            };
            let recording = comparison.real_run().map(|real_run| Recording::of_real_run(real_run, player.scenario()));
            run.0.set_recording(recording.map(Rc::new));
            SecondRun { run, comparison, load_count, last_synced_position: None }
        });
    }

    /// Moves the second run to the first run's time. If that takes long, it continues over the next frames.
    pub(super) fn align_second(&self) {
        if !self.is_seeking()
            && !self.try_align_second()
            && let Some(this) = self.weak_self.upgrade()
        {
            let (now, event_count) = self.player.borrow().moment();
            Self::start_background_seek(&this, now, event_count);
        }
    }

    /// Seeks the second run to the first run's time. Returns `false` if that would block for too long.
    fn try_align_second(&self) -> bool {
        let ComparisonRole::First(second) = &self.role else { return true };
        let (first_run, mut second) = (self.player.borrow(), second.borrow_mut());
        let now = first_run.now();
        let Some(second) = second.as_mut().filter(|second| second.comparison.includes(now)) else { return true };
        second.run.0.replay.borrow_mut().iter_mut().for_each(|replay| replay.seek(now));
        if second.last_synced_position.replace((first_run.version(), now)) == Some((first_run.version(), now)) {
            return true;
        }
        second.comparison.extend_to(first_run.known_until());
        let mut player = second.run.0.player.borrow_mut();
        // Simulate as far ahead as the first run has, time permitting, so that both timelines cover the same range.
        let known_until = first_run.known_until().min(second.comparison.end());
        if player.known_until().max(now) < known_until {
            seek_blocking(&mut player, known_until);
        }
        if first_run.world().last_event() == 0 && now == Time::ZERO {
            player.restart();
        }
        let is_behind =
            first_run.world().last_event() > 0 && player.next_at().is_some_and(|next_event_at| next_event_at <= now);
        player.now() == now && !is_behind || seek_blocking(&mut player, now)
    }

    /// Seeks the first run to `now`, after the user has stepped through the second run's events.
    pub(super) fn follow_second(&self, now: Time) {
        let mut first_run = self.player.borrow_mut();
        first_run.seek(now);
        // If a question stopped the first run early, skip the update so that the second run is realigned.
        if let ComparisonRole::First(second) = &self.role
            && let Some(second) = second.borrow_mut().as_mut().filter(|_| first_run.now() == now)
        {
            second.last_synced_position = Some((first_run.version(), now));
        }
        drop(first_run);
        self.after_seek();
    }
}
