//! Breakpoints, which stop playback when a condition in `expect` syntax becomes true.

use super::Player;
use super::conditions::{hold_for_one_leader, holds};
use super::history::seek::Target;
use crate::mon::{Branch, MonId, Span, Time};
use crate::scenario::syntax::{DocError, Position};
use crate::scenario::{Condition, Expect, Scenario, When, read_conditions};
use crate::sim::{Event, Property, Trace, World};
use crate::text::phrase;

/// The maximum number of breakpoints.
const BREAKPOINTS_MAX: usize = 20;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breakpoint {
    /// The source text, such as `branch PROPOSE-5a mon 2`.
    pub text: String,
    /// Whether this is `branch any`, which matches every election decision.
    matches_any_branch: bool,
    is_negated: bool,
    conditions: Vec<Condition>,
    /// Whether the breakpoint was met at the previous check. It triggers only on a change from unmet to met.
    was_met: bool,
}

/// Rewrites a leading `outage >=` or `unwritable >=` to use `<=`, the only operator that the expectation parser accepts
/// for durations. Returns `None` for any other text.
pub(crate) fn rewrite_as_upper_bound(text: &str) -> Option<String> {
    ["outage", "unwritable"].into_iter().find_map(|keyword| {
        let (word, rest) = text.split_at_checked(keyword.len())?;
        if !word.eq_ignore_ascii_case(keyword) {
            return None;
        }
        let bound = rest.trim_start().strip_prefix(">=")?;
        Some([keyword, " <=", bound].concat())
    })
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
        let upper_bound_text = rewrite_as_upper_bound(text);
        // The parser does not accept `branch any`, so substitute an arbitrary branch id, which `is_met` ignores.
        let any_branch_text =
            text.strip_prefix("branch any ").map(|rest| ["branch ", Branch::Propose4.id(), " ", rest].concat());
        let parsed_text = upper_bound_text.as_deref().or(any_branch_text.as_deref()).unwrap_or(text);

        let (is_negated, conditions) = read_conditions(parsed_text, scenario)?;
        // A duration that was not flipped was written as an upper bound, which would hold from the start.
        let is_flipped = |keyword: &str| upper_bound_text.as_ref().is_some_and(|text| text.starts_with(keyword));
        if let Some(keyword) = conditions.iter().filter_map(duration_keyword).find(|keyword| !is_flipped(keyword)) {
            return Err(DocError::new(Position::NOWHERE, phrase::StopLonger.with("name", keyword)));
        }

        Ok(Self {
            text: text.to_owned(),
            matches_any_branch: any_branch_text.is_some(),
            is_negated,
            conditions,
            was_met: false,
        })
    }

    /// Returns the conditions as they were written. `branch any` has none.
    pub(crate) fn conditions(&self) -> &[Condition] {
        if self.matches_any_branch { &[] } else { &self.conditions }
    }

    /// Returns the expectations that hold if the breakpoint is met at the end of the instant `at`. No expectation can
    /// express `branch any`.
    pub(crate) fn expectations_at(&self, at: Time) -> Vec<Expect> {
        let when = When::At(at);
        let just_below = |span: &Span| Span(span.as_micros().saturating_sub(1));
        let mut expectations = Vec::new();
        let mut conditions = Vec::new();
        for condition in &self.conditions {
            // An expectation has only upper bounds, so a lower bound becomes a negated line.
            let upper_bound = match condition {
                Condition::Outage(span) => Condition::Outage(just_below(span)),
                Condition::Unwritable(span) => Condition::Unwritable(just_below(span)),
                Condition::BranchTaken(..) if self.matches_any_branch => continue,
                _ => {
                    conditions.push(condition.clone());
                    continue;
                }
            };
            expectations.push(Expect { when, never: true, conditions: vec![upper_bound] });
        }

        if !conditions.is_empty() {
            expectations.push(Expect { when, never: self.is_negated, conditions });
        }
        expectations
    }

    /// Returns whether the breakpoint is met after a step. Branches and violations count only if they are in `events`,
    /// the events of that step.
    fn is_met(&self, events: &[Event], world: &World, trace: &Trace) -> bool {
        let condition_holds = |condition: &Condition| match condition {
            Condition::BranchTaken(branch, mon) => events.iter().any(|event| self.matches_branch(event, *branch, *mon)),
            Condition::Violation(Some(id)) => violations(events).any(|property| property.is_named_by(id)),
            // `violation none` holds if this step has no violation.
            Condition::Violation(None) => violations(events).next().is_none(),
            // In a breakpoint, the duration is a lower bound on the current outage.
            Condition::Outage(_) | Condition::Unwritable(_) => {
                outage_trigger_time(condition, world).is_some_and(|at| at <= world.now())
            }
            _ => holds(condition, world.now(), world, trace),
        };
        let all_hold = self.conditions.iter().all(condition_holds) && hold_for_one_leader(&self.conditions, world);
        all_hold != self.is_negated
    }

    fn matches_branch(&self, event: &Event, branch: Branch, mon: Option<MonId>) -> bool {
        if mon.is_some() && event.mon != mon {
            return false;
        }
        if self.matches_any_branch {
            event.kind.is_handled() && Target::Election.matches(event)
        } else {
            event.branches().any(|taken| taken == branch)
        }
    }
}

/// Returns the properties whose violations `events` report.
fn violations(events: &[Event]) -> impl Iterator<Item = Property> {
    events.iter().filter_map(Event::violated_property)
}

const fn duration_keyword(condition: &Condition) -> Option<&'static str> {
    match condition {
        Condition::Outage(_) => Some("outage"),
        Condition::Unwritable(_) => Some("unwritable"),
        _ => None,
    }
}

/// Returns the time at which the current outage reaches the condition's duration. Returns `None` if there is no
/// outage, and for other kinds of condition.
fn outage_trigger_time(condition: &Condition, world: &World) -> Option<Time> {
    let (outage_start, min_duration) = match condition {
        Condition::Outage(span) => (world.leaderless_since(), span),
        Condition::Unwritable(span) => (world.unwritable_since(), span),
        _ => return None,
    };
    outage_start.map(|start| start + *min_duration)
}

/// The breakpoints, notes and questions that can pause playback.
#[derive(Clone, Debug, Default)]
pub(super) struct StopConditions {
    pub(super) breakpoints: Vec<Breakpoint>,
    /// The index of the breakpoint that the latest step triggered.
    hit_index: Option<usize>,
    /// The time at which playback next pauses to show a scenario's note or question.
    pub(super) note_at: Option<Time>,
    /// The time of the next unanswered question. The run cannot advance beyond this time.
    pub(super) question_at: Option<Time>,
}

impl StopConditions {
    /// Re-evaluates the breakpoints without triggering them, so that conditions that already hold do not stop playback.
    fn reset(&mut self, world: &World, trace: &Trace) {
        self.hit_index = None;
        for breakpoint in &mut self.breakpoints {
            breakpoint.was_met = breakpoint.is_met(&[], world, trace);
        }
    }

    /// Checks the breakpoints against the events of one step.
    pub(super) fn check(&mut self, events: &[Event], world: &World, trace: &Trace) {
        self.hit_index = None;
        for (index, breakpoint) in self.breakpoints.iter_mut().enumerate() {
            let is_met = breakpoint.is_met(events, world, trace);
            if is_met && !breakpoint.was_met {
                self.hit_index.get_or_insert(index);
            }
            // Treat a branch or violation breakpoint as unmet again, so that it can trigger on consecutive steps.
            breakpoint.was_met = is_met && !breakpoint.conditions.iter().any(is_single_step_condition);
        }
    }

    /// Returns the next time at which the current outage would trigger a breakpoint, if it lasts.
    fn next_outage_trigger_time(&self, world: &World) -> Option<Time> {
        let conditions = self.breakpoints.iter().flat_map(|breakpoint| &breakpoint.conditions);
        let trigger_times = conditions.filter_map(|condition| outage_trigger_time(condition, world));
        trigger_times.filter(|at| *at > world.now()).min()
    }
}

/// Returns whether the condition describes a single step rather than a lasting state.
const fn is_single_step_condition(condition: &Condition) -> bool {
    matches!(condition, Condition::BranchTaken(..) | Condition::Violation(_))
}

#[doc(hidden)]
impl Player {
    /// Adds a breakpoint.
    ///
    /// # Errors
    /// Fails if the text is invalid (see [`Breakpoint::read`]), or if there are already [`BREAKPOINTS_MAX`] others.
    pub fn add_breakpoint(&mut self, text: &str) -> Result<(), DocError> {
        let breakpoint = Breakpoint::read(text, &self.scenario)?;
        let stops = &mut self.stop_conditions;
        if stops.breakpoints.iter().any(|existing| existing.text == breakpoint.text) {
            return Ok(());
        }
        if stops.breakpoints.len() >= BREAKPOINTS_MAX {
            return Err(DocError::new(Position::NOWHERE, phrase::StopTooMany.with("most", BREAKPOINTS_MAX as u64)));
        }

        stops.breakpoints.push(breakpoint);
        stops.reset(&self.world, &self.trace);
        Ok(())
    }

    pub fn remove_breakpoint(&mut self, index: usize) {
        if index < self.stop_conditions.breakpoints.len() {
            self.stop_conditions.breakpoints.remove(index);
            self.stop_conditions.hit_index = None;
        }
    }

    pub fn breakpoints(&self) -> &[Breakpoint] {
        &self.stop_conditions.breakpoints
    }

    /// Returns the breakpoint that the latest step triggered, if any. The caller should then stop playback.
    pub fn triggered_breakpoint(&self) -> Option<&Breakpoint> {
        self.stop_conditions.breakpoints.get(self.stop_conditions.hit_index?)
    }

    /// Returns the index of the breakpoint with this text, if its condition holds now.
    pub(crate) fn find_met_breakpoint(&self, text: &str) -> Option<usize> {
        self.breakpoints().iter().position(|breakpoint| breakpoint.was_met && breakpoint.text == text)
    }

    /// Triggers a breakpoint, as if the latest step had met its condition.
    pub(crate) const fn trigger_breakpoint(&mut self, index: usize) {
        self.stop_conditions.hit_index = Some(index);
    }

    /// Advances to the next pause that no event causes: a scenario's note, or an outage that reaches a breakpoint's
    /// duration. Does nothing if `until` or the next event comes first. Returns whether playback should stop.
    pub(crate) fn advance_to_stop(&mut self, until: Time) -> bool {
        if self.advance_to_note(until) {
            return true;
        }
        let Some(trigger_at) = self.stop_conditions.next_outage_trigger_time(&self.world) else {
            return false;
        };
        if trigger_at > until || self.next_at().is_some_and(|next_at| next_at <= trigger_at) {
            return false;
        }

        self.idle_until(trigger_at);
        self.stop_conditions.check(&[], &self.world, &self.trace);
        self.version += 1;
        self.stop_conditions.hit_index.is_some()
    }

    /// Restores the trace around the new position after a seek, and resets the breakpoints.
    pub(super) fn finish_seek(&mut self) {
        self.restore_trace();
        self.version += 1;
        self.stop_conditions.reset(&self.world, &self.trace);
    }
}
