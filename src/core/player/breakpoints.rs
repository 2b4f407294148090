//! Breakpoints, which stop playback when a condition in `expect` syntax becomes true.

use super::Player;
use super::expectations::holds;
use super::history::seek::Target;
use crate::mon::{Branch, Time};
use crate::scenario::{Condition, DocError, Place, Scenario, read_conditions};
use crate::sim::{Event, EventKind, Property, Trace, World};
use crate::text::Phrase;

pub const STOPS_MAX: usize = 20;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breakpoint {
    /// The source text, such as `branch PROPOSE-5a mon 2`.
    pub words: String,
    /// Whether this is `branch any`, which matches every election decision.
    any: bool,
    never: bool,
    what: Vec<Condition>,
    was: bool,
}

/// Rewrites text that begins with `outage >=` or `unwritable >=` to the opposite bound, which an expectation can state.
pub(crate) fn as_upper_bound(text: &str) -> Option<String> {
    let opposite = |name| Some([name, " <=", text.strip_prefix(name)?.trim_start().strip_prefix(">=")?].concat());
    ["outage", "unwritable"].into_iter().find_map(opposite)
}

impl Breakpoint {
    /// Parses a breakpoint, written like the conditions of an `expect` line. Durations take a lower bound instead, as
    /// in `outage >= 10s`, and `branch any mon 2` matches every election decision of that monitor.
    ///
    /// # Errors
    /// Fails if the text is not a valid condition.
    pub fn read(text: &str, scenario: &Scenario) -> Result<Self, DocError> {
        let text = text.trim();
        // The expectation parser accepts only upper bounds, so flip the operator.
        let longer = as_upper_bound(text);
        let any = text.strip_prefix("branch any ").map(|rest| ["branch ", Branch::Propose4.id(), " ", rest].concat());
        let plain = longer.as_ref().or(any.as_ref());
        let (never, what) = read_conditions(plain.map_or(text, String::as_str), scenario)?;
        if longer.is_none()
            && let Some(name) = what.iter().find_map(lasts)
        {
            return Err(DocError::new(Place::NOWHERE, Phrase::StopLonger.with("name", name)));
        }
        Ok(Self { words: text.to_owned(), any: any.is_some(), never, what, was: false })
    }

    fn is_so(&self, step: &[Event], world: &World, trace: &Trace) -> bool {
        let one = |condition: &Condition| match condition {
            Condition::BranchTaken(branch, mon) => step.iter().any(|event| {
                let taken = || event.branches().any(|b| b == *branch);
                let decides = || event.kind.is_handled() && Target::Election.is(event);
                (mon.is_none() || event.mon == *mon) && if self.any { decides() } else { taken() }
            }),
            Condition::Violation(id) => {
                let broken = |event: &Event| {
                    let property = Property::ALL.get(event.index as usize);
                    let wanted = property.is_some_and(|p| id.as_ref().is_none_or(|id| p.id() == id));
                    event.kind == EventKind::Violation && wanted
                };
                // `violation none` holds if this step has no violation.
                step.iter().any(broken) == id.is_some()
            }
            other => match reached(other, world) {
                Some(at) => at.is_some_and(|at| at <= world.now()),
                None => holds(other, world.now(), world, trace),
            },
        };
        self.what.iter().all(one) != self.never
    }
}

const fn lasts(condition: &Condition) -> Option<&'static str> {
    match condition {
        Condition::Outage(_) => Some("outage"),
        Condition::Unwritable(_) => Some("unwritable"),
        _ => None,
    }
}

/// Returns the time at which the current outage reaches the condition's duration. Returns `Some(None)` if there is no
/// outage, and `None` for other kinds of condition.
fn reached(condition: &Condition, world: &World) -> Option<Option<Time>> {
    let (since, span) = match condition {
        Condition::Outage(span) => (world.leaderless_since(), span),
        Condition::Unwritable(span) => (world.unwritable_since(), span),
        _ => return None,
    };
    Some(since.map(|since| since + *span))
}

#[derive(Clone, Debug, Default)]
pub(super) struct Stops {
    pub(super) list: Vec<Breakpoint>,
    hit: Option<usize>,
    /// The time of the note or question at which playback pauses.
    pub(super) note: Option<Time>,
    /// The time of the unanswered question that the run cannot pass.
    pub(super) question: Option<Time>,
}

impl Stops {
    /// Re-evaluates the breakpoints without triggering them, so that conditions that already hold do not stop playback.
    pub(super) fn settle(&mut self, world: &World, trace: &Trace) {
        self.hit = None;
        for stop in &mut self.list {
            stop.was = stop.is_so(&[], world, trace);
        }
    }

    /// Checks the breakpoints against the events of one step.
    pub(super) fn look(&mut self, step: &[Event], world: &World, trace: &Trace) {
        self.hit = None;
        for (place, stop) in self.list.iter_mut().enumerate() {
            let is = stop.is_so(step, world, trace);
            if is && !stop.was {
                self.hit.get_or_insert(place);
            }
            // A transient condition can trigger again on the next step.
            stop.was = is && !stop.what.iter().any(passes);
        }
    }

    /// Returns the next time at which the current outage would trigger a breakpoint, if it lasts.
    pub(super) fn next_at(&self, world: &World) -> Option<Time> {
        let conditions = self.list.iter().flat_map(|stop| &stop.what);
        let ends = conditions.filter_map(|condition| reached(condition, world).flatten());
        ends.filter(|at| *at > world.now()).min()
    }
}

/// Returns whether the condition describes a single step rather than a lasting state.
const fn passes(condition: &Condition) -> bool {
    matches!(condition, Condition::BranchTaken(..) | Condition::Violation(_))
}

#[doc(hidden)]
impl Player {
    /// Adds a breakpoint.
    ///
    /// # Errors
    /// Fails if the text is invalid; see [`Breakpoint::read`].
    pub fn stop_when(&mut self, text: &str) -> Result<(), DocError> {
        let stop = Breakpoint::read(text, &self.scenario)?;
        let stops = &mut self.stops;
        if stops.list.len() < STOPS_MAX && stops.list.iter().all(|known| known.words != stop.words) {
            stops.list.push(stop);
            stops.settle(&self.world, &self.trace);
        }
        Ok(())
    }

    pub fn remove_stop(&mut self, place: usize) {
        if place < self.stops.list.len() {
            self.stops.list.remove(place);
            self.stops.hit = None;
        }
    }

    pub fn stops(&self) -> &[Breakpoint] {
        &self.stops.list
    }

    /// Returns the breakpoint that the latest step triggered, if any. The caller should then stop playback.
    pub fn stopped(&self) -> Option<&Breakpoint> {
        self.stops.list.get(self.stops.hit?)
    }

    /// Advances to a note or an outage breakpoint that is due by `until` and before the next event. Returns whether
    /// playback should stop.
    pub(crate) fn stop_by(&mut self, until: Time) -> bool {
        if self.reaches_note(until) {
            return true;
        }
        let Some(at) = self.stops.next_at(&self.world) else {
            return false;
        };
        if at > until || self.next_at().is_some_and(|next| next <= at) {
            return false;
        }
        self.pass_time(at);
        self.stops.look(&[], &self.world, &self.trace);
        self.version += 1;
        self.stops.hit.is_some()
    }

    /// Restores the trace around the new position after a seek, and resets the breakpoints.
    pub(super) fn settle(&mut self) {
        self.recall();
        self.version += 1;
        self.stops.settle(&self.world, &self.trace);
    }
}
