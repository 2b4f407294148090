//! Break points: playing stops when something becomes so that could stand in an `expect`.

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
    /// As it was written: `branch PROPOSE-5a mon 2`.
    pub words: String,
    /// Whatever branch it names, any decision in an election counts.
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
    /// Reads a break point for a scenario: what stands in an `expect` line after its time, with `outage >= 10s` and
    /// `unwritable >= 10s` the other way round: it stops once that is so. `branch any mon 2`: when it decides anything.
    ///
    /// # Errors
    /// When it isn't something that can be expected.
    pub fn read(text: &str, scenario: &Scenario) -> Result<Self, DocError> {
        let text = text.trim();
        // A reader that knows what is expected knows the most; here the least counts.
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
                // `violation none` is so while nothing breaks.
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

/// When what goes on has lasted as long as such a condition says, if it goes on. `None`: it is another condition.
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
    /// The note or question that playing waits at.
    pub(super) note: Option<Time>,
    /// The question that nothing happens after.
    pub(super) question: Option<Time>,
}

impl Stops {
    /// Somebody came to this moment by another way: what is so already stops nothing.
    pub(super) fn settle(&mut self, world: &World, trace: &Trace) {
        self.hit = None;
        for stop in &mut self.list {
            stop.was = stop.is_so(&[], world, trace);
        }
    }

    /// A step was taken: these are its events.
    pub(super) fn look(&mut self, step: &[Event], world: &World, trace: &Trace) {
        self.hit = None;
        for (place, stop) in self.list.iter_mut().enumerate() {
            let is = stop.is_so(step, world, trace);
            if is && !stop.was {
                self.hit.get_or_insert(place);
            }
            // What a step does is over with it.
            stop.was = is && !stop.what.iter().any(passes);
        }
    }

    /// When the outage that goes on will be as long as a break point waits for; not before something else happens.
    pub(super) fn next_at(&self, world: &World) -> Option<Time> {
        let conditions = self.list.iter().flat_map(|stop| &stop.what);
        let ends = conditions.filter_map(|condition| reached(condition, world).flatten());
        ends.filter(|at| *at > world.now()).min()
    }
}

/// Is it about a step, and not about a state that lasts?
const fn passes(condition: &Condition) -> bool {
    matches!(condition, Condition::BranchTaken(..) | Condition::Violation(_))
}

#[doc(hidden)]
impl Player {
    /// Stops the run whenever this becomes so.
    ///
    /// # Errors
    /// When the text isn't a break point; see [`Breakpoint::read`].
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

    /// The break point that was reached with the latest step; who plays stops then.
    pub fn stopped(&self) -> Option<&Breakpoint> {
        self.stops.list.get(self.stops.hit?)
    }

    /// Goes to the instant at which an outage is as long as a break point waits for, if it comes before anything
    /// happens and not after `until`.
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

    /// Whoever came here did not play: nothing that is so already stops them.
    pub(super) fn settle(&mut self) {
        self.recall();
        self.version += 1;
        self.stops.settle(&self.world, &self.trace);
    }
}
