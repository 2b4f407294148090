//! Saves and restores an abandoned run. When the user seeks back and applies an action, the run takes a new course, and
//! its previous continuation is abandoned.

use crate::mon::Time;
use crate::player::Player;
use crate::player::script::Timeline;

/// The data needed to replay a run that the user left by acting at an earlier time.
#[derive(Clone, Debug)]
pub(in crate::player) struct AbandonedRun {
    timeline: Timeline,
    /// The id of the last event that this run has in common with the current run.
    last_shared_event: u32,
    simulated_until: Time,
}

#[doc(hidden)]
impl Player {
    /// Discards the simulated events and user actions after the current position, and saves them as the abandoned run.
    pub(in crate::player) fn fork_run(&mut self) {
        let current_event_id = self.world.last_event();
        if self.timeline.has_pending_user_actions() || self.trace.last_id > current_event_id {
            self.abandoned_run = Some(self.to_abandoned_run(current_event_id));
        }
        self.truncate_history(current_event_id);
        self.timeline.remove_pending_user_actions();
    }

    /// Discards the events, leader changes and keyframes after `last_event`.
    fn truncate_history(&mut self, last_event: u32) {
        if self.trace.last_id > last_event {
            self.trace.truncate(last_event);
            self.fork_count += 1;
        }
        // Nothing after the current position is known any more, so `known_until` falls back to the current time.
        self.furthest_time = Time::ZERO;
        self.leader_history.truncate(last_event);
        self.history.truncate(last_event);
    }

    fn to_abandoned_run(&self, last_shared_event: u32) -> AbandonedRun {
        AbandonedRun { timeline: self.timeline.clone(), last_shared_event, simulated_until: self.known_until() }
    }

    /// Returns whether there is an abandoned run to restore.
    pub const fn has_abandoned_run(&self) -> bool {
        self.abandoned_run.is_some()
    }

    /// Swaps the current run with the abandoned one, and stops at a keyframe before the runs diverge. Returns the
    /// restored run's furthest known time, to seek to, or `None` if there is no abandoned run.
    pub fn switch_to_abandoned_run(&mut self) -> Option<Time> {
        let run_to_restore = self.abandoned_run.take()?;
        let current_run = self.to_abandoned_run(run_to_restore.last_shared_event);

        self.restore_keyframe(|world, _| world.last_event() <= run_to_restore.last_shared_event);
        self.truncate_history(run_to_restore.last_shared_event);
        self.timeline.restore(run_to_restore.timeline);
        self.abandoned_run = Some(current_run);
        self.finish_seek();
        Some(run_to_restore.simulated_until)
    }
}
