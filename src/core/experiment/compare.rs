//! Two runs that differ in the `compare` lines of a scenario.

use super::Outcome;
use super::simulation::Simulation;
use crate::mon::{Span, Time};
use crate::player::Player;
use crate::scenario::{Action, By, Scenario, Scripted};
use crate::text::{Phrase, Said};

/// Shorter differences are ignored. Random latencies alone make two elections end at slightly different times.
const MIN_DIFFERENCE: Span = Span::from_secs(1);

/// The page looks for the first difference on its own thread, so the work is bounded.
const MAX_EVENTS: u32 = 500_000;

/// The second run of a player's comparison, and what is known about the pair.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// The player's scenario, with all its actions so far.
    first: Scenario,
    second: Scenario,
    end: Time,
    first_difference: Option<Time>,
}

impl Comparison {
    /// Returns `None` if the player's scenario is not a comparison.
    pub fn of(player: &Player) -> Option<Self> {
        if player.scenario().compare.is_empty() {
            return None;
        }
        let first = Some(player.document()).filter(|first| !first.compare.is_empty())?;
        let second = second_run(&first).ok()?;
        let end = first.compare_until().unwrap_or_else(|| first.default_end());
        Some(Self { first_difference: first_difference(&first, &second, end), first, second, end })
    }

    /// Whether the player still has the script and overlays that this comparison was made from.
    pub fn is_current(&self, player: &Player) -> bool {
        self.first.script == player.script() && self.first.overlays == player.scenario().overlays
    }

    pub const fn second(&self) -> &Scenario {
        &self.second
    }

    /// Whether the runs are compared at this time.
    pub fn includes(&self, at: Time) -> bool {
        self.first.compare_until().is_none_or(|until| at <= until)
    }

    /// The end of the period that the timelines show, and that was searched for a difference.
    pub const fn end(&self) -> Time {
        self.end
    }

    /// Doubles that period until it includes `at`, so that the timelines rarely change their scale.
    pub fn extend_to(&mut self, at: Time) {
        if at <= self.end || self.first.compare_until().is_some() {
            return;
        }
        while self.end < at {
            self.end += Span(self.end.0);
        }
        self.first_difference = self.first_difference.or_else(|| first_difference(&self.first, &self.second, self.end));
    }

    pub const fn first_difference(&self) -> Option<Time> {
        self.first_difference
    }

    /// Returns the action for the first run that applies `action` to both. `of_second` says whose monitors it names.
    ///
    /// # Errors
    /// Fails if only one of the runs can perform the action.
    pub fn for_both(&self, at: Time, mut action: Action, of_second: bool) -> Result<Action, Said> {
        let named = if of_second { &self.second } else { &self.first };
        let mut missing = None;
        action.each_mon(&mut |mon| {
            let Some(name) = named.monitors.get(mon.index()).map(|spec| &spec.name) else { return };
            let find = |run: &Scenario| run.monitors.iter().position(|spec| spec.name == *name);
            match (find(&self.first), find(&self.second)) {
                (Some(index), Some(_)) => mon.0 = index as u8,
                _ => missing = Some(name),
            }
        });
        if let Some(name) = missing {
            return Err(Phrase::CompareOnlyInOne.with("mon", name));
        }
        let mut first = self.first.clone();
        first.script.push(Scripted { at, action: action.clone(), by: By::User });
        second_run(&first).map(|_| action).map_err(|_| Phrase::CompareNotInSecond.into())
    }
}

/// The scenario of the second run. It has all actions of the first, including those that the user applied.
///
/// # Errors
/// Fails if one of these actions cannot be performed in the second run.
pub fn second_run(first: &Scenario) -> Result<Scenario, Said> {
    first.variant(&first.compare)
}

/// The first time, up to `until`, from which the runs differ for a second: one is blocked and the other is not, or both
/// have a quorum, but with different leaders or after a different number of elections.
pub fn first_difference(first: &Scenario, second: &Scenario, until: Time) -> Option<Time> {
    let mut runs = [first, second].map(|scenario| Simulation::of(scenario).with_event_limit(MAX_EVENTS));
    let state = |run: &Simulation, scenario: &'_ Scenario| {
        let Outcome { leader, elections, .. } = Outcome::of(&run.world);
        // Ids can differ between the runs if the number of monitors does.
        leader.map(|mon| (scenario.monitors[mon.index()].name.clone(), elections))
    };
    let mut since = None;
    loop {
        let next = runs.iter().filter_map(Simulation::next_at).min().unwrap_or(Time(u64::MAX));
        if runs.iter().any(Simulation::is_full) {
            return None;
        }
        match since {
            Some(since) if next.since(since) >= MIN_DIFFERENCE => return Some(since),
            None if next > until => return None,
            _ => runs.iter_mut().for_each(|run| run.advance_to(next)),
        }
        since = (state(&runs[0], first) != state(&runs[1], second)).then(|| since.unwrap_or(next));
    }
}
