//! Finds the changes between two drawn scenes that get a brief animation.

use monscope_core::mon::{MonId, State, Time};

use super::scene::Scene;

/// How many new epochs are animated after an action. In an election storm, the badges would never rest.
const MAX_EPOCHS_PER_ACTION: u32 = 8;

/// A change of one monitor that the reader should notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    Crash,
    /// The monitor has entered an epoch that no monitor was in. Those that follow it there get no animation.
    NewEpoch,
    Victory {
        /// The previous winner, if it is another monitor and has stopped leading.
        predecessor: Option<MonId>,
    },
}

/// Remembers the scene that was drawn last.
#[derive(Debug, Default)]
pub struct TransitionTracker {
    /// The state and epoch of each monitor, in the order of the scene.
    monitors: Vec<(Option<State>, Option<u32>)>,
    latest_winner: Option<MonId>,
    seek_count: Option<u32>,
    last_action_at: Option<Time>,
    /// The number of new epochs since the last action or seek.
    epoch_count: u32,
}

impl TransitionTracker {
    /// Returns the transitions since the previous call. There are none if `seek_count` has changed, because the reader
    /// has not watched the time in between.
    pub fn update(&mut self, scene: &Scene, seek_count: u32) -> Vec<(MonId, Transition)> {
        let is_seek = self.seek_count != Some(seek_count);
        let last_action_at = scene.last_action.as_ref().map(|action| action.at);
        if is_seek || last_action_at != self.last_action_at {
            self.epoch_count = 0;
        }
        if is_seek {
            self.latest_winner = scene.leader;
        }

        let transitions = if is_seek { Vec::new() } else { self.transitions_to(scene) };
        for (mon, transition) in &transitions {
            match transition {
                Transition::Crash => {}
                Transition::NewEpoch => self.epoch_count += 1,
                Transition::Victory { .. } => self.latest_winner = Some(*mon),
            }
        }

        self.last_action_at = last_action_at;
        self.seek_count = Some(seek_count);
        self.monitors = scene.monitors.iter().map(|mon| (mon.state, mon.epoch)).collect();
        transitions
    }

    fn transitions_to(&self, scene: &Scene) -> Vec<(MonId, Transition)> {
        let is_leading = |id| scene.mon(id).is_some_and(|mon| mon.state == Some(State::Leader));
        let predecessor = self.latest_winner.filter(|id| !is_leading(*id));

        let mut transitions = Vec::new();
        for (mon, (old_state, _)) in scene.monitors.iter().zip(&self.monitors) {
            if mon.state != *old_state {
                match mon.state {
                    Some(State::Down) => transitions.push((mon.id, Transition::Crash)),
                    Some(State::Leader) => transitions.push((mon.id, Transition::Victory { predecessor })),
                    _ => {}
                }
            }

            // A monitor that has just started has not read its epoch from the store yet.
            let has_epoch = mon.epoch.is_some_and(|epoch| epoch > 0);
            let is_new_epoch = has_epoch && self.monitors.iter().all(|(_, old_epoch)| *old_epoch != mon.epoch);
            if is_new_epoch && self.epoch_count < MAX_EPOCHS_PER_ACTION {
                transitions.push((mon.id, Transition::NewEpoch));
            }
        }
        transitions
    }
}
