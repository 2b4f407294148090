//! Keyframes: snapshots of the world from which a seek replays. They are dense near the current position, and evenly
//! spaced elsewhere.

use std::sync::Arc;

use crate::player::expectations::Expectations;
use crate::sim::World;

/// The minimum number of events between keyframes. A large cluster gets a longer interval, because it is slower to
/// clone.
const MIN_EVENTS_BETWEEN_KEYFRAMES: u32 = 400;

/// The number of bytes of a world that can be cloned in about the time it takes to simulate one event.
const CLONED_BYTES_PER_EVENT: usize = 256;

/// The maximum number of keyframes. Beyond it, keyframes far from the current position are evicted.
const MAX_KEYFRAMES: usize = 192;

/// The maximum total size of the keyframes. Beyond it, keyframes far from the current position are evicted.
const MAX_TOTAL_BYTES: usize = 10 << 20;

/// Determines how many keyframes just before the current position are exempt from eviction: 3 means a third of all
/// keyframes.
const PROTECTED_FRACTION_DIVISOR: usize = 3;

/// A saved state of the run, from which a seek can replay.
#[derive(Clone, Debug)]
pub(in crate::player) struct Keyframe {
    pub(in crate::player) world: World,
    /// The number of scripted actions that had been applied when the keyframe was taken.
    pub(in crate::player) applied_count: usize,
    /// The status of the scenario's expectations.
    pub(in crate::player) expectations: Expectations,
}

impl Keyframe {
    const fn last_event(&self) -> u32 {
        self.world.last_event()
    }
}

/// The keyframes of a run, in order. The first holds the initial state and is never evicted.
#[derive(Clone, Debug, Default)]
pub(in crate::player) struct History {
    /// Copies of the run share them.
    keyframes: Vec<Arc<Keyframe>>,
    total_bytes: usize,
    is_enabled: bool,
}

impl History {
    pub(in crate::player) fn new(world: &World, expectations: &Expectations) -> Self {
        let first = Keyframe { world: world.clone(), applied_count: 0, expectations: expectations.clone() };
        Self { keyframes: vec![Arc::new(first)], total_bytes: world.total_weight(), is_enabled: true }
    }

    pub(in crate::player) const fn is_enabled(&self) -> bool {
        self.is_enabled
    }

    /// Returns the approximate size of the keyframes, in bytes.
    pub(in crate::player) const fn weight(&self) -> usize {
        self.total_bytes
    }

    /// Adds a keyframe if enough events have occurred since the previous one.
    pub(in crate::player) fn record_if_due(
        &mut self,
        world: &World,
        applied_count: usize,
        expectations: &Expectations,
    ) {
        if !self.is_enabled {
            return;
        }

        let current_event_id = world.last_event();
        // Skip the search in the common case, where the position is past the last keyframe.
        let insert_index = match self.keyframes.last() {
            Some(last) if last.last_event() > current_event_id => {
                self.keyframes.partition_point(|keyframe| keyframe.last_event() <= current_event_id)
            }
            _ => self.keyframes.len(),
        };

        let previous_event = self.keyframes[..insert_index].last().map_or(0, |keyframe| keyframe.last_event());
        if current_event_id < previous_event.saturating_add(MIN_EVENTS_BETWEEN_KEYFRAMES) {
            return;
        }
        // A large world needs a longer interval, so that cloning it costs no more than simulating the events between.
        let world_bytes = world.total_weight();
        if current_event_id < previous_event.saturating_add((world_bytes / CLONED_BYTES_PER_EVENT) as u32) {
            return;
        }

        self.total_bytes += world_bytes;
        let keyframe = Keyframe { world: world.clone(), applied_count, expectations: expectations.clone() };
        self.keyframes.insert(insert_index, Arc::new(keyframe));
        while self.keyframes.len() > MAX_KEYFRAMES || self.total_bytes > MAX_TOTAL_BYTES {
            let Some(index) = self.choose_eviction(current_event_id) else { return };
            let evicted = self.keyframes.remove(index);
            self.total_bytes -= evicted.world.total_weight();
        }
    }

    /// Chooses the keyframe whose removal leaves the smallest gap, sparing the first keyframe and those just before the
    /// current position.
    fn choose_eviction(&self, current_event_id: u32) -> Option<usize> {
        let keyframes = &self.keyframes;
        let current_index = keyframes.partition_point(|keyframe| keyframe.last_event() <= current_event_id);
        let protected_count = (keyframes.len() / PROTECTED_FRACTION_DIVISOR).max(1);
        let protected = current_index.saturating_sub(protected_count)..current_index;

        let gap_without = |index: &usize| {
            let next_index = (index + 1).min(keyframes.len() - 1);
            keyframes[next_index].last_event() - keyframes[index - 1].last_event()
        };
        (1..keyframes.len()).filter(|index| !protected.contains(index)).min_by_key(gap_without)
    }

    pub(in crate::player) fn truncate(&mut self, last_event: u32) {
        self.keyframes.retain(|keyframe| keyframe.last_event() <= last_event);
        self.total_bytes = self.keyframes.iter().map(|keyframe| keyframe.world.total_weight()).sum();
    }

    /// Returns the latest keyframe that matches `predicate`, or else the first keyframe.
    pub(in crate::player) fn latest_matching(&self, predicate: impl Fn(&Keyframe) -> bool) -> &Keyframe {
        self.keyframes.iter().rev().find(|keyframe| predicate(keyframe)).unwrap_or(&self.keyframes[0])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::Span;
    use crate::scenario::Scenario;
    use crate::sim::{Action, Trace};

    fn boot_cluster(monitor_count: usize) -> (World, History) {
        let mut world = World::new(&Scenario::of(monitor_count).cluster());
        let history = History::new(&world, &Expectations::new(&[]));
        assert!(world.act(&Action::Boot(Vec::new()), 0, &mut Trace::off()).is_ok());
        (world, history)
    }

    fn advance(world: &mut World, history: &mut History, event_count: u32) {
        let (expectations, mut trace) = (Expectations::new(&[]), Trace::off());
        let event_limit = world.last_event() + event_count;
        while world.last_event() < event_limit {
            world.run_until(world.now() + Span::from_ms(500), &mut trace);
            history.record_if_due(world, 0, &expectations);
        }
    }

    fn keyframe_event_ids(history: &History) -> Vec<u32> {
        history.keyframes.iter().map(|keyframe| keyframe.last_event()).collect()
    }

    #[test]
    fn eviction_leaves_no_large_gap_between_keyframes() {
        let (mut world, mut history) = boot_cluster(3);
        advance(&mut world, &mut history, 400_000);
        let event_ids = keyframe_event_ids(&history);
        assert_eq!(event_ids[0], 0);
        assert!(event_ids.len() <= MAX_KEYFRAMES);
        let max_gap = event_ids.array_windows().map(|[id, next]| next - id).max();
        assert!(max_gap < Some(400_000 / 40), "{max_gap:?} events between two keyframes");
    }

    #[test]
    fn keyframes_are_dense_near_the_current_position() {
        let (mut world, mut history) = boot_cluster(3);
        advance(&mut world, &mut history, 400_000);
        let mut earlier_world = history.latest_matching(|keyframe| keyframe.last_event() < 100_000).world.clone();
        let start_id = earlier_world.last_event();
        advance(&mut earlier_world, &mut history, 10_000);
        let event_ids = keyframe_event_ids(&history);
        assert!(event_ids.is_sorted());
        assert!(
            event_ids.iter().filter(|id| (start_id..start_id + 10_000).contains(id)).count() >= 15,
            "{event_ids:?}"
        );
        assert!(event_ids.len() <= MAX_KEYFRAMES);
        let max_gap = event_ids.array_windows().map(|[id, next]| next - id).max();
        assert!(max_gap < Some(400_000 / 30), "{max_gap:?}");
    }

    /// Large clusters get fewer keyframes instead of using more memory.
    #[test]
    fn keyframes_stay_within_the_memory_limit() {
        for monitor_count in [5, 31] {
            let (mut world, mut history) = boot_cluster(monitor_count);
            advance(&mut world, &mut history, 300_000);
            let total_bytes: usize = history.keyframes.iter().map(|keyframe| keyframe.world.total_weight()).sum();
            assert_eq!(total_bytes, history.total_bytes);
            assert!(total_bytes <= MAX_TOTAL_BYTES, "{monitor_count} monitors: {total_bytes} bytes");
            assert!(history.keyframes.len() > 20);
        }
    }
}
