//! Travel in time: to an instant, to an event, one step back, to the next of a kind.

use crate::mon::{Kind, Span, Time, Timer};
use crate::player::Player;
use crate::sim::{Event, EventId, EventKind, World};

/// How far "the next event of interest" is looked for, in events and in virtual time: a cluster at rest has none.
const SEARCH_EVENTS: usize = 50_000;
pub(in crate::player) const SEARCH_SPAN: Span = Span::from_secs(600);

/// So many events are known at least before the present, when somebody comes to a stretch that is not kept any more;
/// and so many after it, if it had come as far.
const RECALL_BEFORE: u32 = 20_000;
const RECALL_AFTER: u32 = 10_000;

/// With fewer events than this before the present, or after it, what is kept ends too near.
const TOO_NEAR: u32 = 1_000;

impl Player {
    /// Moves to an earlier or later time in the run.
    pub fn seek(&mut self, at: Time) {
        while !self.seek_on(at, usize::MAX) {}
    }
}

#[doc(hidden)]
impl Player {
    /// The same, but no more than so many steps of the way: where somebody waits, the page has to stay alive. False: it
    /// isn't there yet, and the next call goes on.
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

    /// Goes to the moment right after an event that is known of, and what happened with it. False: there is no such
    /// event.
    pub fn go_to_event(&mut self, id: EventId) -> bool {
        if id.get() > self.trace.last {
            return false;
        }
        self.approach(|world| world.last_event() < id.get());
        while self.world.last_event() < id.get() && self.go_on().is_some() {}
        self.settle();
        true
    }

    /// Goes to the latest moment that `fits` and is known, as far as keyframes are; later ones don't fit either.
    fn approach(&mut self, fits: impl Fn(&World) -> bool) {
        let nearest = &self.history.latest(|frame| fits(&frame.world)).world;
        // Forwards too: what was passed once has its keyframes.
        if !fits(&self.world) || nearest.last_event() > self.world.last_event() {
            self.travel(|world, _| fits(world));
        }
    }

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

    /// Takes back the latest event, and what happened with it: the next [`Self::step`] takes it again. False: nothing
    /// has happened.
    pub fn step_back(&mut self) -> bool {
        let Some(before) = self.before_step(self.world.last_event()) else {
            return false;
        };
        self.travel(|world, _| world.last_event() <= before);
        while self.world.last_event() < before && self.go_on().is_some() {}
        self.settle();
        true
    }

    /// The latest event before the step that ended with the event `last`; taking that step again is how it is found.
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

    /// Goes back to the moment after the latest event of that kind before the present one; to 0 s, when there was
    /// none.
    pub fn previous_of(&mut self, wanted: Target) -> bool {
        let before = self.before_step(self.world.last_event()).unwrap_or_default();
        // Of what is not kept any more, the marks are.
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

    /// The latest event that changed something in an election, up to the present. In a run that has been at rest for
    /// very long, it is the latest of the marks.
    pub fn latest_of_interest(&self) -> Option<&Event> {
        let mut latest = self.events().iter().rev().take(SEARCH_EVENTS);
        let last = self.world.last_event();
        let marks = self.trace.marks.iter().rev();
        latest
            .find(|event| is_of_interest(event))
            .or_else(|| marks.skip_while(|mark| mark.id.get() > last).find(|mark| is_of_interest(mark)))
    }

    /// Back to 0 s, as if nothing had happened; what people did stays in the script.
    pub fn restart(&mut self) {
        self.travel(|world, _| world.last_event() == 0);
        self.settle();
    }

    /// Goes to the latest keyframe that `fits`; the first one always does.
    pub(in crate::player) fn travel(&mut self, fits: impl Fn(&World, usize) -> bool) {
        self.reached = self.reached.max(self.now());
        let frame = self.history.latest(|frame| fits(&frame.world, frame.done));
        self.world = frame.world.clone();
        self.score = frame.score.clone();
        self.timeline.done = frame.done;
        self.version += 1;
    }

    /// Goes on to the next event of that kind. Gives it; `None`: nothing of the kind within ten minutes, and time
    /// stands still.
    pub fn next_of(&mut self, wanted: Target) -> Option<EventId> {
        let now = self.now();
        let found = self.search_on(now + SEARCH_SPAN, wanted);
        if found.is_none() {
            self.seek(now);
        }
        found
    }

    /// Goes on to the next whole second, or to the next event of an election if that comes first and `to_events`; a
    /// break point stops it.
    pub(in crate::player) fn leap(&mut self, to_events: bool) {
        const SECOND: u64 = Span::from_secs(1).0;
        let target = Time((self.now().0 / SECOND + 1) * SECOND);
        for _ in 0..SEARCH_EVENTS {
            let next = self.next_at().filter(|at| *at <= target);
            let note = self.stops.note;
            if self.stop_by(next.unwrap_or(target)) {
                // Further leaps in the same frame must not pass the note either.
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
    /// What changes something in an election: a message or timer of an election, a change of state, a victory, an
    /// action.
    Election,
    /// What the strip marks: an action, a victory, an end, a broken property.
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
        // That everybody boots at the beginning is no news.
        EventKind::User => event.at > Time::ZERO || event.mon.is_some(),
        EventKind::Victory | EventKind::Violation | EventKind::Abort | EventKind::Exit => true,
        _ => false,
    }
}

/// Does this event change something in an election, or is it somebody's doing?
fn is_of_interest(event: &Event) -> bool {
    match event.kind {
        EventKind::Deliver => matches!(event.message, Some(Kind::Propose | Kind::Ack | Kind::Victory | Kind::Nak)),
        EventKind::Timer => event.timer == Some(Timer::Election) || event.state != event.state_before,
        EventKind::User | EventKind::State | EventKind::Victory | EventKind::Abort | EventKind::Exit => true,
        _ => false,
    }
}
