//! Seeks to a time or an event, steps back, and searches for the next or previous notable event.

use crate::mon::{Kind, Span, Time, Timer};
use crate::player::Player;
use crate::sim::{Event, EventId, EventKind, World};

/// Bounds the search for a notable event, because an idle cluster has none.
const SEARCH_EVENTS: usize = 50_000;
pub(in crate::player) const SEARCH_SPAN: Span = Span::from_secs(600);

/// The number of earlier events to restore after seeking to an evicted part of the run.
const RECALL_BEFORE: u32 = 20_000;
const RECALL_AFTER: u32 = 10_000;

/// The trace is restored if the position is within this many events of an evicted part.
const TOO_NEAR: u32 = 1_000;

impl Player {
    /// Moves to an earlier or later time in the run.
    pub fn seek(&mut self, at: Time) {
        while !self.seek_on(at, usize::MAX) {}
    }
}

#[doc(hidden)]
impl Player {
    /// Seeks by at most `max_steps` steps, to keep the page responsive. Returns whether `at` was reached; if not, call
    /// it again.
    pub fn seek_on(&mut self, at: Time, steps: usize) -> bool {
        self.approach(|world| world.now() <= at);
        for _ in 0..steps {
            if self.next_at().is_none_or(|next| next > at) {
                self.pass_time(at);
                self.settle();
                return true;
            }
            self.go_on();
        }
        false
    }

    /// Moves to just after a known event and its immediate effects. Returns `false` if the event is unknown.
    pub fn go_to_event(&mut self, id: EventId) -> bool {
        if id.get() > self.trace.last {
            return false;
        }
        self.approach(|world| world.last_event() < id.get());
        while self.world.last_event() < id.get() && self.go_on().is_some() {}
        self.settle();
        true
    }

    /// Restores the latest keyframe that matches `predicate`, unless the current state matches and is closer. Once
    /// false, the predicate must stay false for the rest of the run.
    fn approach(&mut self, fits: impl Fn(&World) -> bool) {
        let nearest = &self.history.latest(|frame| fits(&frame.world)).world;
        // Keyframes also speed up forward seeks over parts that were already played.
        if !fits(&self.world) || nearest.last_event() > self.world.last_event() {
            self.travel(|world, _| fits(world));
        }
    }

    /// Replays the events around the current position into the trace, if they were evicted.
    pub(in crate::player) fn recall(&mut self) {
        let (now, last) = (self.world.last_event(), self.trace.last);
        let first = self.trace.before;
        let kept = first + self.trace.events().len() as u32;
        if (first == 0 || now >= first + TOO_NEAR) && kept >= last.min(now + TOO_NEAR) {
            return;
        }
        let begins = |world: &World| world.last_event() + RECALL_BEFORE <= now;
        let trace = std::mem::take(&mut self.trace);
        let mut past = self.replay(self.history.latest(|frame| begins(&frame.world)), trace);
        let until = last.min(now + RECALL_AFTER);
        while past.world.last_event() < until && past.go_on().is_some() {}
        self.trace = past.trace;
    }

    /// Moves to before the latest step, so that [`Self::step`] repeats it. Returns `false` at the start of the run.
    pub fn step_back(&mut self) -> bool {
        let Some(before) = self.before_step(self.world.last_event()) else {
            return false;
        };
        self.travel(|world, _| world.last_event() <= before);
        while self.world.last_event() < before && self.go_on().is_some() {}
        self.settle();
        true
    }

    /// Returns the last event before the step that produced `last_event`, found by replaying that step.
    fn before_step(&mut self, last: u32) -> Option<u32> {
        if last == 0 {
            return None;
        }
        self.travel(|world, _| world.last_event() < last);
        let mut event = self.world.last_event();
        while self.world.last_event() < last {
            event = self.world.last_event();
            self.go_on()?;
        }
        Some(event)
    }

    /// Moves back to just after the previous matching event. If there is none, moves to time zero and returns `false`.
    pub fn previous_of(&mut self, wanted: Target) -> bool {
        let before = self.before_step(self.world.last_event()).unwrap_or_default();
        // Only marks remain for the evicted part of the run.
        let kept = before.min(self.trace.before);
        let older = self.trace.marks.iter().rev().skip_while(|mark| mark.id.get() > kept);
        let found = self.trace.between(0, before).iter().rev().chain(older).find(|event| wanted.is(event));
        match found.map(|event| event.id) {
            Some(id) => self.go_to_event(id),
            None => {
                self.restart();
                false
            }
        }
    }

    /// Returns the latest election event up to the current position. After a long idle period, only marks are searched.
    pub fn latest_of_interest(&self) -> Option<&Event> {
        let mut latest = self.events().iter().rev().take(SEARCH_EVENTS);
        let last = self.world.last_event();
        let marks = self.trace.marks.iter().rev();
        latest
            .find(|event| is_of_interest(event))
            .or_else(|| marks.skip_while(|mark| mark.id.get() > last).find(|mark| is_of_interest(mark)))
    }

    /// Moves back to time zero. The user's actions stay in the script.
    pub fn restart(&mut self) {
        self.travel(|world, _| world.last_event() == 0);
        self.settle();
    }

    /// Restores the latest keyframe that matches `predicate`, or else the first keyframe.
    pub(in crate::player) fn travel(&mut self, fits: impl Fn(&World, usize) -> bool) {
        self.reached = self.reached.max(self.now());
        let frame = self.history.latest(|frame| fits(&frame.world, frame.done));
        self.world = frame.world.clone();
        self.score = frame.score.clone();
        self.timeline.done = frame.done;
        self.version += 1;
    }

    /// Advances to the next matching event and returns its id. If there is none within ten minutes, returns `None` and
    /// leaves the time unchanged.
    pub fn next_of(&mut self, wanted: Target) -> Option<EventId> {
        let now = self.now();
        let found = self.search_on(now + SEARCH_SPAN, wanted);
        if found.is_none() {
            self.seek(now);
        }
        found
    }

    /// Advances to the next whole second, stopping early at a breakpoint, a note, or optionally an election event.
    pub(in crate::player) fn leap(&mut self, to_events: bool) {
        const SECOND: u64 = Span::from_secs(1).0;
        let target = Time((self.now().0 / SECOND + 1) * SECOND);
        for _ in 0..SEARCH_EVENTS {
            let next = self.next_at().filter(|at| *at <= target);
            let note = self.stops.note;
            if self.stop_by(next.unwrap_or(target)) {
                // Further steps in the same frame must not pass the note either.
                self.stops.note = note;
                return;
            }
            if next.is_none() {
                return self.advance_to(target);
            }
            let before = self.world.last_event();
            self.go_on();
            let new = self.trace.between(before, self.world.last_event());
            let seen = to_events && new.iter().any(is_of_interest);
            if seen || self.stopped().is_some() {
                return;
            }
        }
    }

    fn search_on(&mut self, limit: Time, wanted: Target) -> Option<EventId> {
        for _ in 0..SEARCH_EVENTS {
            if self.next_at().is_none_or(|at| at > limit) {
                return None;
            }
            let before = self.world.last_event();
            self.go_on();
            let new = self.trace.between(before, self.world.last_event());
            if let Some(event) = new.iter().find(|event| wanted.is(event)) {
                return Some(event.id);
            }
        }
        None
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An election message or timer, a state change, a victory or an action.
    Election,
    /// An event marked on the timeline: an action, a victory, a process exit or a violation.
    Mark,
}

impl Target {
    pub(in crate::player) fn is(self, event: &Event) -> bool {
        match self {
            Self::Election => is_of_interest(event),
            Self::Mark => is_mark(event),
        }
    }
}

pub fn is_mark(event: &Event) -> bool {
    match event.kind {
        // The initial boot is not marked.
        EventKind::User => event.at > Time::ZERO || event.mon.is_some(),
        EventKind::Victory | EventKind::Violation | EventKind::Abort | EventKind::Exit => true,
        _ => false,
    }
}

/// Returns whether the event affects an election or records an action.
fn is_of_interest(event: &Event) -> bool {
    match event.kind {
        EventKind::Deliver => matches!(event.message, Some(Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak)),
        EventKind::Timer => event.timer == Some(Timer::Election) || event.state != event.state_before,
        EventKind::User | EventKind::State | EventKind::Victory | EventKind::Abort | EventKind::Exit => true,
        _ => false,
    }
}
