//! Changes the course of a run that has been played, and discards the events that the change makes obsolete.

use crate::mon::Time;
use crate::player::Player;
use crate::player::script::UserActions;

#[doc(hidden)]
impl Player {
    /// Returns what the user has added to the scenario.
    pub fn user_actions(&self) -> UserActions {
        self.timeline.user_actions()
    }

    /// Replaces the user's actions. If that changes the script, the player stops at a keyframe before the first
    /// difference, so the next seek replays only the part that follows it.
    pub fn set_user_actions(&mut self, actions: &UserActions) {
        let old_entries = self.timeline.entries.clone();
        self.timeline.set_user_actions(actions);

        let new_entries = &self.timeline.entries;
        let common_count = old_entries.iter().zip(new_entries).take_while(|(old, new)| old == new).count();
        let first_differences = [old_entries.get(common_count), new_entries.get(common_count)];
        let Some(changed_at) = first_differences.into_iter().flatten().map(|entry| entry.at).min() else { return };

        self.restore_keyframe(|world, applied_count| world.now() <= changed_at && applied_count <= common_count);
        self.truncate_history();
        self.finish_seek();
    }

    /// Discards the simulated events and the user's actions after the current position.
    pub(in crate::player) fn fork_run(&mut self) {
        self.truncate_history();
        self.timeline.remove_pending_user_actions();
    }

    /// Discards the events, leader changes and keyframes after the current position.
    fn truncate_history(&mut self) {
        let last_event = self.world.last_event();
        if self.trace.last_id > last_event {
            self.trace.truncate(last_event);
            self.fork_count += 1;
        }
        // Nothing after the current position is known any more, so `known_until` falls back to the current time.
        self.furthest_time = Time::ZERO;
        self.leader_history.truncate(last_event);
        self.history.truncate(last_event);
    }
}
