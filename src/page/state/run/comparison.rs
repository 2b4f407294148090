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
use monscope_view::source::recording::Recording;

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

impl SecondRun {
    /// Seeks to the time of `first_run`. Returns `false` if that would block for too long.
    fn try_align_with(&mut self, first_run: &Player) -> bool {
        let now = first_run.now();
        if let Some(replay) = self.run.0.replay.borrow_mut().as_mut() {
            replay.seek(now);
        }

        let position = Some((first_run.version(), now));
        if self.last_synced_position == position {
            return true;
        }
        self.last_synced_position = position;

        // Simulate as far ahead as the first run has, time permitting, so that both timelines cover the same range.
        self.comparison.extend_to(first_run.known_until());
        let mut player = self.run.0.player.borrow_mut();
        let known_until = first_run.known_until().min(self.comparison.end());
        if player.known_until().max(now) < known_until {
            seek_blocking(&mut player, known_until);
        }

        // A seek plays the events at its target, so only a restart returns to before those at time zero.
        let has_first_begun = first_run.world().last_event() > 0;
        if !has_first_begun && now == Time::ZERO {
            player.restart();
        }

        let is_behind = has_first_begun && player.next_at().is_some_and(|next_event_at| next_event_at <= now);
        if player.now() == now && !is_behind {
            return true;
        }
        seek_blocking(&mut player, now)
    }
}

impl RunHandle {
    /// Returns the first run of the comparison, or this run if it is not a second run.
    pub(crate) fn first(&self) -> Self {
        self.0.first_if_second().map_or_else(|| self.clone(), Self)
    }

    /// Returns the second run, if one is currently shown beside this run.
    pub(crate) fn second(&self) -> Option<Self> {
        let second = self.0.second()?;
        let is_shown = self.comparison(|_| ()).is_some();
        is_shown.then_some(second)
    }

    pub(crate) fn is_second(&self) -> bool {
        matches!(self.0.role, ComparisonRole::Second(_))
    }

    /// Reads the comparison that this run is part of, if it is shown now.
    pub(crate) fn comparison<T>(&self, read: impl FnOnce(&Comparison) -> T) -> Option<T> {
        let first_run = self.first();
        let ComparisonRole::First(second) = &first_run.0.role else { return None };
        let second = second.borrow();
        let comparison = &second.as_ref()?.comparison;

        // In Practice, the second run would show the answer.
        let is_shown = !first_run.is_recorded() && !first_run.is_practicing() && comparison.includes(first_run.now());
        is_shown.then(|| read(comparison))
    }
}

impl RunState {
    /// The first run, if this is the second.
    pub(super) fn first_if_second(&self) -> Option<Rc<Self>> {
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
        let end = self.second()?.recording()?.end();
        let now = self.player.borrow().now();
        (now < end).then_some(end)
    }

    /// Calls `visit` for this run and for the second.
    pub(super) fn for_each_run(&self, visit: impl Fn(&Self)) {
        visit(self);
        if let Some(second) = self.second() {
            visit(&second.0);
        }
    }

    /// Derives the second run again if the first run's scenario or script has changed.
    pub(super) fn update_comparison(&self) {
        let ComparisonRole::First(second) = &self.role else { return };
        let player = self.player.borrow();
        let load_count = self.revision.get().loads;
        let mut second = second.borrow_mut();
        if let Some(second) = second.as_ref()
            && second.load_count == load_count
            && second.comparison.is_current(&player)
        {
            second.run.0.player.borrow_mut().set_overlays(player.scenario().overlays);
            return;
        }

        let previous_run = second.take().map(|second| second.run);
        let Some(comparison) = Comparison::of(&player) else { return };
        let run = self.load_second_run(previous_run, Player::new(comparison.second().clone()));
        let recording = comparison.real_run().map(|real_run| Recording::of_real_run(real_run, player.scenario()));
        run.0.set_recording(recording.map(Rc::new));
        *second = Some(SecondRun { run, comparison, load_count, last_synced_position: None });
    }

    /// Returns a second run with `player`. Reuses `previous_run`, so that its stage and timeline are not recreated.
    fn load_second_run(&self, previous_run: Option<RunHandle>, player: Player) -> RunHandle {
        let Some(run) = previous_run else {
            let role = ComparisonRole::Second(self.weak_self.clone());
            return RunHandle::with_role(player, self.playback.clone(), role, self.features);
        };

        run.0.player.replace(player);
        run.0.phases.take();
        run.0.cached_scene.take();
        run.0.update_revision(|revision| revision.loads += 1);
        run
    }

    /// Moves the second run to the first run's time. If that takes long, it continues over the next frames.
    pub(super) fn align_second(&self) {
        if self.is_seeking() {
            return;
        }

        let is_aligned = self.try_align_second();
        if !is_aligned && let Some(this) = self.weak_self.upgrade() {
            let (now, event_count) = self.player.borrow().moment();
            Self::start_background_seek(&this, now, event_count);
        }
    }

    /// Seeks the second run to the first run's time. Returns `false` if that would block for too long.
    fn try_align_second(&self) -> bool {
        let ComparisonRole::First(second) = &self.role else { return true };
        let first_run = self.player.borrow();
        match second.borrow_mut().as_mut() {
            Some(second) if second.comparison.includes(first_run.now()) => second.try_align_with(&first_run),
            _ => true,
        }
    }

    /// Seeks the first run to `now`, after the user has stepped through the second run's events. Then updates both runs
    /// and their subscribers, as after any seek.
    pub(super) fn follow_second(&self, now: Time) {
        let mut first_run = self.player.borrow_mut();
        first_run.seek(now);

        // If a question stopped the first run early, skip the update so that the second run is realigned.
        if first_run.now() == now
            && let ComparisonRole::First(second) = &self.role
            && let Some(second) = second.borrow_mut().as_mut()
        {
            second.last_synced_position = Some((first_run.version(), now));
        }

        drop(first_run);
        self.after_seek();
    }
}
