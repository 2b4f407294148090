//! Seeks to a time or an event, steps back, and searches for the next or previous event of a given kind.

use crate::mon::{Kind, Span, Time, Timer};
use crate::player::Player;
use crate::sim::{Event, EventId, EventKind, World};

/// The maximum number of events that a search examines. Without a limit, a search in an idle cluster would never end.
pub(in crate::player) const MAX_SEARCH_EVENTS: usize = 50_000;
/// How far ahead a search looks, in virtual time.
pub(in crate::player) const MAX_SEARCH_SPAN: Span = Span::from_secs(600);

/// The number of events before the current position to restore, after a seek to a part of the run that is no longer in
/// memory.
const RESTORED_EVENTS_BEFORE: u32 = 20_000;
/// The number of events after the current position to restore after such a seek.
const RESTORED_EVENTS_AFTER: u32 = 10_000;

/// The minimum number of events that the trace must hold on each side of the current position. If it holds fewer, the
/// run is replayed to refill it.
const MIN_MARGIN_EVENTS: u32 = 1_000;

impl Player {
    /// Moves to an earlier or later time in the run.
    pub fn seek(&mut self, at: Time) {
        while !self.seek_incrementally(at, usize::MAX) {}
    }
}

#[doc(hidden)]
impl Player {
    /// Seeks by at most `max_steps` steps, to keep the page responsive. Returns whether `at` was reached; if not, call
    /// it again.
    pub fn seek_incrementally(&mut self, at: Time, max_steps: usize) -> bool {
        self.restore_nearest_keyframe(|world| world.now() <= at);
        for _ in 0..max_steps {
            if self.next_at().is_none_or(|next_at| next_at > at) {
                self.idle_until(at);
                self.finish_seek();
                return true;
            }
            self.process_next();
        }
        false
    }

    /// Moves to just after an event and its immediate effects. Returns `false` if the event has not been simulated yet.
    pub fn go_to_event(&mut self, id: EventId) -> bool {
        if id.get() > self.trace.last_id {
            return false;
        }
        self.restore_nearest_keyframe(|world| world.last_event() < id.get());
        self.advance_to_event(id.get());
        self.finish_seek();
        true
    }

    /// Returns a copy that keeps only as many past events as a seek would restore. Unlike a clone, it does not get
    /// slower as the trace grows.
    pub fn copy_with_recent_events(&self) -> Self {
        let last_omitted_id = self.world.last_event().saturating_sub(RESTORED_EVENTS_BEFORE);
        Self {
            scenario: self.scenario.clone(),
            timeline: self.timeline.clone(),
            world: self.world.clone(),
            trace: self.trace.copy_after(last_omitted_id),
            history: self.history.clone(),
            leader_history: self.leader_history.clone(),
            stop_conditions: self.stop_conditions.clone(),
            expectations: self.expectations.clone(),
            ..*self
        }
    }

    /// Takes steps until the event `event_id` has occurred, or the run cannot advance.
    fn advance_to_event(&mut self, event_id: u32) {
        while self.world.last_event() < event_id {
            if self.process_next().is_none() {
                break;
            }
        }
    }

    /// Restores the latest keyframe that matches `predicate`, unless the current state matches and is closer. Once
    /// false, the predicate must stay false for the rest of the run.
    fn restore_nearest_keyframe(&mut self, predicate: impl Fn(&World) -> bool) {
        let keyframe_world = &self.history.latest_matching(|keyframe| predicate(&keyframe.world)).world;
        // Restore if the target is in the past, or if the keyframe lets a forward seek skip ahead.
        if !predicate(&self.world) || keyframe_world.last_event() > self.world.last_event() {
            self.restore_keyframe(|world, _| predicate(world));
        }
    }

    /// Replays the events around the current position into the trace, if they were evicted.
    pub(in crate::player) fn restore_trace(&mut self) {
        let current_event_id = self.world.last_event();
        let last_known_id = self.trace.last_id;
        let window_start = self.trace.window_offset;
        let window_end = window_start + self.trace.events().len() as u32;
        let has_margin_before = window_start == 0 || current_event_id >= window_start + MIN_MARGIN_EVENTS;
        let has_margin_after = window_end >= last_known_id.min(current_event_id + MIN_MARGIN_EVENTS);
        if has_margin_before && has_margin_after {
            return;
        }

        let trace = std::mem::take(&mut self.trace);
        let is_early_enough = |world: &World| world.last_event() + RESTORED_EVENTS_BEFORE <= current_event_id;
        let keyframe = self.history.latest_matching(|keyframe| is_early_enough(&keyframe.world));
        let mut replay = self.replay_from(keyframe, trace);
        replay.advance_to_event(last_known_id.min(current_event_id + RESTORED_EVENTS_AFTER));
        self.trace = replay.trace;
    }

    /// Moves to before the latest step, so that [`Self::step`] repeats it. Returns `false` at the start of the run.
    pub fn step_back(&mut self) -> bool {
        let Some(previous_event_id) = self.event_before_step(self.world.last_event()) else {
            return false;
        };
        self.restore_keyframe(|world, _| world.last_event() <= previous_event_id);
        self.advance_to_event(previous_event_id);
        self.finish_seek();
        true
    }

    /// Returns the last event before the step that produced `last_event`, found by replaying that step.
    fn event_before_step(&mut self, last_event: u32) -> Option<u32> {
        if last_event == 0 {
            return None;
        }
        self.restore_keyframe(|world, _| world.last_event() < last_event);
        let mut previous_event_id = self.world.last_event();
        while self.world.last_event() < last_event {
            previous_event_id = self.world.last_event();
            self.process_next()?;
        }
        Some(previous_event_id)
    }

    /// Moves back to just after the previous matching event. If there is none, moves to time zero and returns `false`.
    pub fn go_to_previous(&mut self, target: Target) -> bool {
        let previous_event_id = self.event_before_step(self.world.last_event()).unwrap_or_default();
        let retained_events = self.trace.between(0, previous_event_id).iter().rev();
        // Also search `Trace::marks`, which keeps the key events from the part of the run that is no longer in memory.
        let last_evicted_id = previous_event_id.min(self.trace.window_offset);
        let older_marks = self.trace.marks.iter().rev().skip_while(|mark| mark.id.get() > last_evicted_id);

        let Some(event) = retained_events.chain(older_marks).find(|event| target.matches(event)) else {
            self.restart();
            return false;
        };
        self.go_to_event(event.id)
    }

    /// Returns the latest election event up to the current position. If there is no recent one, searches
    /// [`Self::known_marks`].
    pub fn latest_election_event(&self) -> Option<&Event> {
        let recent_events = self.events().iter().rev().take(MAX_SEARCH_EVENTS);
        let marks = self.trace.marks.iter().rev().skip_while(|mark| mark.id.get() > self.world.last_event());
        recent_events.chain(marks).find(|event| is_election_event(event))
    }

    /// Moves back to time zero. The user's actions stay in the script.
    pub fn restart(&mut self) {
        self.restore_keyframe(|world, _| world.last_event() == 0);
        self.finish_seek();
    }

    /// Restores the latest keyframe that matches `predicate`, or else the first keyframe.
    pub(in crate::player) fn restore_keyframe(&mut self, predicate: impl Fn(&World, usize) -> bool) {
        self.furthest_time = self.furthest_time.max(self.now());
        let keyframe = self.history.latest_matching(|keyframe| predicate(&keyframe.world, keyframe.applied_count));
        self.world = keyframe.world.clone();
        self.expectations = keyframe.expectations.clone();
        self.timeline.applied_count = keyframe.applied_count;
        self.version += 1;
    }

    /// Advances to the next matching event and returns its id. If there is none within ten minutes, returns `None` and
    /// leaves the time unchanged.
    pub fn go_to_next(&mut self, target: Target) -> Option<EventId> {
        let start_time = self.now();
        let match_id = self.search_forward(start_time + MAX_SEARCH_SPAN, target);
        if match_id.is_none() {
            self.seek(start_time);
        }
        match_id
    }

    /// Advances to the next whole second, stopping early at a breakpoint, a note, or optionally an election event.
    pub(in crate::player) fn advance_frame(&mut self, stops_at_election_events: bool) {
        let next_second = self.now().round_down(Span::SECOND) + Span::SECOND;
        for _ in 0..MAX_SEARCH_EVENTS {
            let next_event_at = self.next_at().filter(|at| *at <= next_second);
            let note_at = self.stop_conditions.note_at;
            if self.advance_to_stop(next_event_at.unwrap_or(next_second)) {
                // Reaching a note clears `note_at`. Restore it so that further steps in this frame also stop there.
                self.stop_conditions.note_at = note_at;
                return;
            }
            if next_event_at.is_none() {
                self.advance_to(next_second);
                return;
            }

            let previous_event_id = self.world.last_event();
            self.process_next();
            let new_events = self.trace.between(previous_event_id, self.world.last_event());
            let hit_election_event = stops_at_election_events && new_events.iter().any(is_election_event);
            if hit_election_event || self.triggered_breakpoint().is_some() {
                return;
            }
        }
    }

    fn search_forward(&mut self, deadline: Time, target: Target) -> Option<EventId> {
        for _ in 0..MAX_SEARCH_EVENTS {
            if self.next_at().is_none_or(|at| at > deadline) {
                return None;
            }

            let previous_event_id = self.world.last_event();
            self.process_next();
            let new_events = self.trace.between(previous_event_id, self.world.last_event());
            if let Some(event) = new_events.iter().find(|event| target.matches(event)) {
                return Some(event.id);
            }
        }
        None
    }
}

/// The kind of event to search for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An election message or timer, a state change, a victory or an action.
    Election,
    /// An event marked on the timeline: an action, a victory, a process exit or a violation.
    Mark,
}

impl Target {
    pub(in crate::player) fn matches(self, event: &Event) -> bool {
        match self {
            Self::Election => is_election_event(event),
            Self::Mark => is_mark(event),
        }
    }
}

/// Returns whether the event gets a marker on the timeline.
pub fn is_mark(event: &Event) -> bool {
    match event.kind {
        // Mark every action except the cluster's initial boot.
        EventKind::User => event.at > Time::ZERO || event.mon.is_some(),
        EventKind::Victory | EventKind::Violation | EventKind::Abort | EventKind::Exit => true,
        _ => false,
    }
}

/// Returns whether the event affects an election or records an action.
fn is_election_event(event: &Event) -> bool {
    match event.kind {
        EventKind::Deliver => matches!(event.message, Some(Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak)),
        EventKind::Timer => event.timer == Some(Timer::Election) || event.state != event.state_before,
        EventKind::User | EventKind::State | EventKind::Victory | EventKind::Abort | EventKind::Exit => true,
        _ => false,
    }
}
