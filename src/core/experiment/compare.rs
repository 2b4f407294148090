//! Compares a scenario with a second run that has the changes in its `compare` lines.

use super::real_run::RealRun;
use super::simulation::Simulation;
use super::{Outcome, warnings};
use crate::mon::{MonId, Span, Time};
use crate::player::Player;
use crate::scenario::{By, Change, Scenario, Scripted};
use crate::sim::Action;
use crate::text::{LocalizedText, phrase};

/// Minimum time for which two runs must differ before that is reported. Random latencies alone make two elections end
/// at slightly different times.
const MIN_DIFFERENCE_DURATION: Span = Span::from_secs(1);

/// Maximum events per run when searching for the first difference. Kept low, because the search blocks the page's main
/// thread.
const MAX_EVENTS_PER_RUN: u32 = 300_000;

/// A player's run paired with a second run, with the time of their first difference and any warnings.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// The player's scenario, with all its actions so far.
    first: Scenario,
    /// The scenario with the changes from its `compare` lines applied.
    second: Scenario,
    /// A recording of real monitors to compare with, instead of simulating `second`. Has no events if it could not be
    /// parsed.
    real_run: Option<RealRun>,
    /// The time after which the runs are no longer compared.
    cutoff: Option<Time>,
    end: Time,
    first_difference: Option<Time>,
    warnings: Vec<LocalizedText>,
}

impl Comparison {
    /// Creates the comparison that the player's scenario describes, or returns `None` if it has no valid `compare`
    /// lines.
    pub fn of(player: &Player) -> Option<Self> {
        if player.scenario().compare.is_empty() {
            return None;
        }
        let first = player.document();
        // Check again, because the document omits `compare` lines that are not valid for its script.
        if first.compare.is_empty() {
            return None;
        }
        let second = first.second_run().ok()?;

        let real_run = read_real_run(&first);
        let warnings = match &real_run {
            None => {
                let plain_first = first.plain();
                warnings::check_changes(&plain_first, &first.compare, &[&plain_first, &second])
            }
            Some(Ok(real_run)) if real_run.scenario_hash == RealRun::fingerprint(&first) => Vec::new(),
            Some(Ok(_)) => vec![phrase::RealOutdated.into()],
            Some(Err(error)) => vec![error.clone()],
        };

        let recording_end = match &real_run {
            Some(Ok(real_run)) => Some(real_run.end),
            _ => None,
        };
        let cutoff = [recording_end, first.compare_until()].into_iter().flatten().min();
        let end = cutoff.unwrap_or_else(|| first.default_end());

        let real_run = real_run.map(Result::unwrap_or_default);
        let first_difference = if real_run.is_none() { first_difference(&first, &second, end) } else { None };
        Some(Self { first, second, real_run, cutoff, end, first_difference, warnings })
    }

    /// Whether the player still has the script that this comparison was made from.
    pub fn is_current(&self, player: &Player) -> bool {
        self.first.script == player.script()
    }

    pub const fn second(&self) -> &Scenario {
        &self.second
    }

    /// Whether `at` is within the period in which the runs are compared.
    pub fn includes(&self, at: Time) -> bool {
        self.cutoff.is_none_or(|until| at <= until)
    }

    /// The end of the period that the timelines show, and that was searched for a difference.
    pub const fn end(&self) -> Time {
        self.end
    }

    /// Doubles the compared period until it includes `at`, so that the timelines rarely change their scale.
    pub fn extend_to(&mut self, at: Time) {
        if at <= self.end || self.cutoff.is_some() {
            return;
        }

        while self.end < at {
            self.end += self.end.since(Time::ZERO);
        }
        if self.first_difference.is_none() {
            self.first_difference = first_difference(&self.first, &self.second, self.end);
        }
    }

    pub const fn first_difference(&self) -> Option<Time> {
        self.first_difference
    }

    /// Checks that both runs can perform `action`, and returns it with the first run's monitor ids. Set
    /// `uses_second_ids` if `action` has the second run's ids.
    ///
    /// # Errors
    /// Fails if only one of the runs can perform the action.
    pub fn for_both(&self, at: Time, action: Action, uses_second_ids: bool) -> Result<Action, LocalizedText> {
        let source_scenario = if uses_second_ids { &self.second } else { &self.first };
        let name_of = |mon: MonId| source_scenario.monitors.get(mon.index()).map_or("", |spec| spec.name.as_str());
        let id_in = |scenario: &Scenario, mon: MonId| find_monitor(scenario, name_of(mon));
        let mon_in_one_run =
            action.monitors().find(|mon| id_in(&self.first, *mon).is_none() || id_in(&self.second, *mon).is_none());
        let make_error = || match mon_in_one_run {
            Some(mon) => phrase::CompareOnlyInOne.with("mon", name_of(mon)),
            None => phrase::CompareNotInSecond.into(),
        };

        let mut mapped_action = action.clone();
        if let Action::Partition { groups, .. } = &mut mapped_action {
            // Drop monitors that the first run lacks instead of failing, because the second run adapts a partition to
            // its own monitors.
            for group in groups {
                group.retain(|mon| id_in(&self.first, *mon).is_some());
            }
        } else if mon_in_one_run.is_some() {
            return Err(make_error());
        }
        mapped_action.each_mon(&mut |mon| *mon = id_in(&self.first, *mon).unwrap_or(*mon));

        let mut first = self.first.clone();
        first.script.push(Scripted { at, action: mapped_action.clone(), by: By::User });
        let second = first.second_run().map_err(|_| make_error())?;

        // The second run is derived from the first, so an action that was meant for it must arrive there unchanged.
        if uses_second_ids && !second.script.iter().any(|entry| entry.at == at && entry.action == action) {
            return Err(make_error());
        }
        Ok(mapped_action)
    }

    /// Warnings about the compared settings, for example that one of them has no effect.
    pub fn warnings(&self) -> &[LocalizedText] {
        &self.warnings
    }

    /// The recording that a scenario is compared with, if its second run is a real one.
    pub const fn real_run(&self) -> Option<&RealRun> {
        self.real_run.as_ref()
    }
}

fn find_monitor(scenario: &Scenario, name: &str) -> Option<MonId> {
    scenario.monitors.iter().position(|spec| spec.name == name).map(|index| MonId(index as u8))
}

/// Reads the scenario's `compare real` line, if it has one.
fn read_real_run(scenario: &Scenario) -> Option<Result<RealRun, LocalizedText>> {
    scenario.compare.iter().find_map(|change| match change {
        Change::Real(text) => Some(RealRun::parse(text, scenario.monitors.len())),
        _ => None,
    })
}

/// Returns the first time, up to `until`, from which the runs differ for at least one second. They differ if map
/// updates are blocked in only one, or if both have a quorum but their leaders or election counts differ. If the
/// runs have different election rules, a monitor's state counts too, because that is where a rule first shows.
pub fn first_difference(first: &Scenario, second: &Scenario, until: Time) -> Option<Time> {
    let mut runs =
        [first, second].map(|scenario| Simulation::from_scenario(scenario).with_event_limit(MAX_EVENTS_PER_RUN));
    let compares_states = first.rules_off != second.rules_off;
    let mut differs_since = None;
    while !runs.iter().any(Simulation::has_reached_limit) {
        let next_event_at = runs.iter().filter_map(Simulation::next_at).min().unwrap_or(Time::MAX);
        match differs_since {
            Some(start) if next_event_at.since(start) >= MIN_DIFFERENCE_DURATION => return Some(start),
            None if next_event_at > until => return None,
            _ => {}
        }

        for run in &mut runs {
            run.advance_to(next_event_at);
        }

        let [first_run, second_run] = &runs;
        let differ = leaders_and_elections(first_run, first) != leaders_and_elections(second_run, second)
            || (compares_states && monitor_states_differ(first_run, second_run));
        if !differ {
            differs_since = None;
        } else if differs_since.is_none() {
            differs_since = Some(next_event_at);
        }
    }
    None
}

/// Returns the serving leaders and the number of elections, or `None` if map updates are blocked.
fn leaders_and_elections<'a>(run: &Simulation, scenario: &'a Scenario) -> Option<(Vec<&'a str>, u32)> {
    let is_blocked = run.world.serving().is_none();
    if is_blocked {
        return None;
    }

    // Compare leaders by name, because ids can differ between runs with different numbers of monitors.
    let leaders = run.world.serving_leaders().map(|leader| scenario.monitors[leader.id.index()].name.as_str());
    Some((leaders.collect(), Outcome::of(&run.world).elections))
}

fn monitor_states_differ(first: &Simulation, second: &Simulation) -> bool {
    first.world.monitors().iter().zip(second.world.monitors()).any(|(one, other)| one.state != other.state)
}
