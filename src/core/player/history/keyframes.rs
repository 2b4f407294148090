//! Keyframes are snapshots of the world, dense near the current position and evenly spaced elsewhere. A seek replays
//! from the nearest earlier one.

use crate::player::expectations::Score;
use crate::sim::World;

/// The minimum number of events between keyframes. Larger worlds use longer intervals.
const EVERY_EVENTS: u32 = 400;

/// Cloning this many bytes of a world costs about as much as simulating one event.
const BYTES_AN_EVENT: usize = 256;

/// The number of keyframes above which distant ones are evicted.
const FRAMES_MAX: usize = 192;

/// The total size of keyframes above which distant ones are evicted.
const WEIGHT_MAX: usize = 10 << 20;

/// The `len / PROTECTED_DIVISOR` keyframes just before the current position are never evicted.
const CLOSE: usize = 3;

#[derive(Clone, Debug)]
pub(in crate::player) struct Keyframe {
    pub(in crate::player) world: World,
    /// The number of timeline entries applied so far.
    pub(in crate::player) done: usize,
    pub(in crate::player) score: Score,
}

impl Keyframe {
    const fn event(&self) -> u32 {
        self.world.last_event()
    }
}

/// The keyframes of a run, in order. The first holds the initial state and is never evicted.
#[derive(Clone, Debug, Default)]
pub(in crate::player) struct History {
    frames: Vec<Keyframe>,
    weight: usize,
    on: bool,
}

impl History {
    pub(in crate::player) fn new(world: &World, score: &Score) -> Self {
        Self {
            frames: vec![Keyframe { world: world.clone(), done: 0, score: score.clone() }],
            weight: world.weight(),
            on: true,
        }
    }

    /// Adds a keyframe if enough events have occurred since the previous one.
    pub(in crate::player) fn keep(&mut self, world: &World, done: usize, score: &Score) {
        if !self.on {
            return;
        }
        let now = world.last_event();
        // Skip the search in the common case, where the position is past the last keyframe.
        let next = match self.frames.last() {
            Some(last) if last.event() > now => self.frames.partition_point(|frame| frame.event() <= now),
            _ => self.frames.len(),
        };
        let last = next.checked_sub(1).map_or(0, |last| self.frames[last].event());
        if now < last.saturating_add(EVERY_EVENTS) {
            return;
        }
        let weight = world.weight();
        if now < last.saturating_add((weight / BYTES_AN_EVENT) as u32) {
            return;
        }
        self.weight += weight;
        self.frames.insert(next, Keyframe { world: world.clone(), done, score: score.clone() });
        while self.frames.len() > FRAMES_MAX || self.weight > WEIGHT_MAX {
            if !self.thin(now) {
                return;
            }
        }
    }

    /// Evicts the unprotected keyframe whose removal leaves the smallest gap. Returns `false` if there is none.
    fn thin(&mut self, now: u32) -> bool {
        let frames = &self.frames;
        let event = |place: usize| frames[place.min(frames.len() - 1)].event();
        let near = frames.partition_point(|frame| frame.event() <= now);
        let close = (frames.len() / CLOSE).max(1);
        let far = (1..frames.len()).filter(|place| *place >= near || place + close < near);
        let Some(place) = far.min_by_key(|place| event(place + 1) - event(place - 1)) else {
            return false;
        };
        self.weight -= self.frames.remove(place).world.weight();
        true
    }

    pub(in crate::player) fn forget_after(&mut self, last_event: u32) {
        self.frames.retain(|frame| frame.event() <= last_event);
        self.weight = self.frames.iter().map(|frame| frame.world.weight()).sum();
    }

    /// Returns the latest keyframe that matches `predicate`, or else the first keyframe.
    pub(in crate::player) fn latest(&self, fits: impl Fn(&Keyframe) -> bool) -> &Keyframe {
        self.frames.iter().rev().find(|frame| fits(frame)).unwrap_or(&self.frames[0])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mon::Span;
    use crate::scenario::{Action, Scenario};
    use crate::sim::Trace;

    fn boots(monitors: usize) -> (World, History) {
        let mut world = World::new(&Scenario::of(monitors).cluster());
        let history = History::new(&world, &Score::new(&[]));
        assert!(world.act(&Action::Boot(Vec::new()), 0, &mut Trace::off()).is_ok());
        (world, history)
    }

    fn go_on(world: &mut World, history: &mut History, events: u32) {
        let (score, mut trace) = (Score::new(&[]), Trace::off());
        let end = world.last_event() + events;
        while world.last_event() < end {
            world.run_until(world.now() + Span::from_ms(500), &mut trace);
            history.keep(world, 0, &score);
        }
    }

    fn events(history: &History) -> Vec<u32> {
        history.frames.iter().map(Keyframe::event).collect()
    }

    #[test]
    fn gaps_grow_evenly() {
        let (mut world, mut history) = boots(3);
        go_on(&mut world, &mut history, 400_000);
        let ids = events(&history);
        assert_eq!(ids[0], 0);
        assert!(ids.len() <= FRAMES_MAX);
        let widest = ids.windows(2).map(|pair| pair[1] - pair[0]).max();
        assert!(widest < Some(400_000 / 40), "{widest:?} events between two keyframes");
    }

    #[test]
    fn they_come_close_where_somebody_is() {
        let (mut world, mut history) = boots(3);
        go_on(&mut world, &mut history, 400_000);
        let mut past = history.latest(|frame| frame.event() < 100_000).world.clone();
        let from = past.last_event();
        go_on(&mut past, &mut history, 10_000);
        let ids = events(&history);
        assert!(ids.is_sorted());
        assert!(ids.iter().filter(|id| (from..from + 10_000).contains(id)).count() >= 15, "{ids:?}");
        assert!(ids.len() <= FRAMES_MAX);
        let widest = ids.windows(2).map(|pair| pair[1] - pair[0]).max();
        assert!(widest < Some(400_000 / 30), "{widest:?}");
    }

    /// Large clusters get fewer keyframes instead of using more memory.
    #[test]
    fn they_weigh_no_more_than_they_may() {
        for monitors in [5, 31] {
            let (mut world, mut history) = boots(monitors);
            go_on(&mut world, &mut history, 300_000);
            let weight: usize = history.frames.iter().map(|f| f.world.weight()).sum();
            assert_eq!(weight, history.weight);
            assert!(weight <= WEIGHT_MAX, "{monitors} monitors: {weight} bytes");
            assert!(history.frames.len() > 20);
        }
    }
}
