//! Finds the actions that the script alone shows to have no effect, whatever the seed.

use std::collections::BTreeSet;

use super::AuthorMistake;
use super::positions::{item_position, list_items};
use crate::mon::{MonId, Time};
use crate::scenario::syntax::{Position, Value};
use crate::scenario::{By, Change, Every, Scenario, Scripted};
use crate::sim::{Action, HealLink, Starts};
use crate::text::{LocalizedText, Phrase};

const MAX_MISTAKES: usize = 20;

pub(super) fn check(scenario: &Scenario, tree: &Value, controls: &[Action]) -> Vec<AuthorMistake> {
    let timeline = scenario.timeline();
    let end = first_divergence(scenario);
    let mut state = ScriptState::new(scenario);
    // Each action, with the reason if it has no effect.
    let mut results = Vec::new();
    for entry in timeline.iter().take_while(|entry| end.is_none_or(|end| entry.at < end)) {
        let mut reason = state.apply(&entry.action);
        if reason.is_some() && controls.iter().any(|control| state.has_effect_after(control, &entry.action)) {
            reason = None;
        }
        results.push((entry, reason));
    }

    let mut checked_actions = Vec::new();
    let mut mistakes = Vec::new();
    for (entry, reason) in &results {
        let Some(reason) = reason else { continue };
        if checked_actions.len() >= MAX_MISTAKES || checked_actions.contains(&&entry.action) {
            continue;
        }
        checked_actions.push(&entry.action);

        // An `every` line is useful if any repetition is, but an action with its own line must have an effect itself.
        let has_own_line = scenario.script.contains(entry);
        let is_ever_useful = results.iter().any(|(other, reason)| other.action == entry.action && reason.is_none());
        if has_own_line || !is_ever_useful {
            let line = scenario.action_line_with_names(entry.at, &entry.action);
            let message = Phrase::MistakeNoEffect.with("action", line).with("reason", reason.clone());
            mistakes.push(AuthorMistake::error(position_of(entry, scenario, tree), message));
        }
    }
    mistakes
}

fn position_of(entry: &Scripted, scenario: &Scenario, tree: &Value) -> Position {
    // Of two identical lines, the second has no effect.
    if let Some(index) = scenario.script.iter().rposition(|other| other == entry) {
        return item_position(tree, "script", index);
    }

    let repeats_action =
        |every: &Every| every.action == entry.action || every.then.iter().any(|then| then.action == entry.action);
    let mut lines = scenario.every.iter().zip(list_items(tree, "every"));
    lines.find(|(every, _)| repeats_action(every)).map_or(Position::NOWHERE, |(_, item)| item.at)
}

/// Returns the time from which a reader, an answer or the second run of a comparison can give an action its effect.
fn first_divergence(scenario: &Scenario) -> Option<Time> {
    let user_actions = scenario.script.iter().filter(|entry| entry.by == By::User);
    let answers = scenario.questions.iter().flat_map(|question| &question.answers);
    let answer_actions = answers.flat_map(|answer| &answer.script);
    let action_times = user_actions.chain(answer_actions).map(|entry| entry.at);
    let compared_times = scenario.compare.iter().filter_map(Change::action).map(|(at, _)| at);
    action_times.chain(compared_times).chain(first_task_only_time(scenario)).min()
}

/// Returns the time from which the script plays only during a task, where it may be meant to undo a student's action.
fn first_task_only_time(scenario: &Scenario) -> Option<Time> {
    let first_task = scenario.questions.iter().find(|question| question.is_task())?;
    let choice_times = scenario.questions.iter().filter(|question| !question.is_task()).map(|question| question.at);
    let step_times = scenario.notes.iter().map(|note| note.at).chain(choice_times);
    Some(step_times.fold(first_task.at, Time::max).just_after())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Process {
    Down,
    Running,
    Paused,
    /// The monitor was terminated while paused, so it exits when it resumes. Any action is assumed to affect it.
    Unknown,
}

/// What the actions so far have done to the processes and the links.
#[derive(Clone)]
struct ScriptState<'a> {
    scenario: &'a Scenario,
    processes: Vec<Process>,
    faulty_links: BTreeSet<(MonId, MonId)>,
    ever_disallowed: BTreeSet<MonId>,
    /// Whether a monitor can exit by itself, because it is incompatible or has been removed.
    can_exit: bool,
}

impl<'a> ScriptState<'a> {
    fn new(scenario: &'a Scenario) -> Self {
        let can_exit = scenario.monitors.iter().any(|mon| {
            let has_own_features = mon.features.is_some() || mon.required_features.is_some();
            mon.release.is_some() || has_own_features || !mon.own_map.is_empty()
        });
        let processes = vec![Process::Down; scenario.monitors.len()];
        Self {
            scenario,
            processes,
            faulty_links: BTreeSet::new(),
            ever_disallowed: scenario.disallowed.iter().copied().collect(),
            can_exit,
        }
    }

    /// Applies an action. Returns the reason if it has no effect.
    fn apply(&mut self, action: &Action) -> Option<LocalizedText> {
        use Process::{Down, Paused, Running, Unknown};
        match action {
            Action::Boot(mons) if mons.is_empty() => self.boot(&self.members_that_start_up()),
            Action::Boot(mons) => self.boot(mons),
            Action::Restart(mons) | Action::Wipe(mons) => self.change(mons, &[], |_| Running),
            Action::Kill(mons) | Action::KillHost(mons) => self.change(mons, &[Down], |_| Down),
            Action::Terminate(mons) => self.change(mons, &[Down], |old| if old == Running { Down } else { Unknown }),
            Action::Pause(mons) => self.change(mons, &[Down, Paused], |old| if old == Running { Paused } else { old }),
            Action::Resume(mons) => {
                self.change(mons, &[Down, Running], |old| if old == Paused { Running } else { old })
            }
            Action::QuorumExit(mon) | Action::QuorumEnter(mon) | Action::Commit { mon: Some(mon), .. } => {
                self.change(&[*mon], &[Down, Paused], |old| old)
            }
            Action::Add(mon) => {
                let spec = &self.scenario.monitors[mon.index()];
                let is_surely_member = spec.is_member && !self.can_exit && !self.scenario.is_new();
                is_surely_member.then(|| Phrase::MistakeMember.with("name", &spec.name))
            }
            Action::Disallow(mon) => {
                self.ever_disallowed.insert(*mon);
                None
            }
            // Stretch mode disallows leaders too.
            Action::Allow(mon) if self.scenario.tiebreaker.is_none() && !self.ever_disallowed.contains(mon) => {
                Some(Phrase::MistakeAllowed.with("name", &self.scenario.monitors[mon.index()].name))
            }
            Action::Remove(_) => {
                self.can_exit = true;
                None
            }
            _ => self.change_links(action),
        }
    }

    fn has_effect_after(&self, earlier_action: &Action, action: &Action) -> bool {
        let mut state = self.clone();
        state.apply(earlier_action);
        state.apply(action).is_none()
    }

    /// Returns the monitors that a `boot` without a list starts.
    fn members_that_start_up(&self) -> Vec<MonId> {
        let specs = (0..).map(MonId).zip(&self.scenario.monitors);
        specs.filter(|(_, mon)| mon.is_member && mon.starts == Starts::Up).map(|(id, _)| id).collect()
    }

    fn boot(&mut self, mons: &[MonId]) -> Option<LocalizedText> {
        // If monitors can exit by themselves, one that seems to be running may need another `boot`.
        let ignored_in: &[_] = if self.can_exit { &[] } else { &[Process::Running, Process::Paused] };
        let reason = self.change(mons, ignored_in, |old| if old == Process::Down { Process::Running } else { old });
        let has_no_effect = reason.is_some();
        has_no_effect.then(|| Phrase::MistakeStarted.with("name", &self.scenario.monitors[mons[0].index()].name))
    }

    /// Applies `next` to the state of each of `mons`, unless the action is ignored in that state. Returns the reason if
    /// all of them ignore it.
    fn change(
        &mut self,
        mons: &[MonId],
        ignored_in: &[Process],
        next: fn(Process) -> Process,
    ) -> Option<LocalizedText> {
        let mut has_effect = false;
        for mon in mons {
            let process = &mut self.processes[mon.index()];
            if !ignored_in.contains(process) {
                *process = next(*process);
                has_effect = true;
            }
        }
        if has_effect {
            return None;
        }

        let index = mons.first()?.index();
        let phrase = match self.processes[index] {
            Process::Down => Phrase::MistakeDown,
            Process::Paused => Phrase::MistakePaused,
            Process::Running | Process::Unknown => Phrase::MistakeNotPaused,
        };
        Some(phrase.with("name", &self.scenario.monitors[index].name))
    }

    /// Records the links that an action breaks or heals. Returns the reason if it is a `heal` without effect.
    fn change_links(&mut self, action: &Action) -> Option<LocalizedText> {
        let old_fault_count = self.faulty_links.len();
        match action {
            Action::Cut { from, to, both, .. } | Action::Filter { from, to, both, .. } => {
                self.break_link(*from, *to, *both);
            }
            Action::Partition { groups, .. } => {
                for (index, group) in groups.iter().enumerate() {
                    for to in groups[..index].iter().flatten() {
                        for from in group {
                            self.break_link(*from, *to, true);
                        }
                    }
                }
            }
            Action::Heal(None) => self.faulty_links.clear(),
            Action::Heal(Some(HealLink { from, to, both })) => {
                self.faulty_links.remove(&(*from, *to));
                if *both {
                    self.faulty_links.remove(&(*to, *from));
                }
            }
            _ => {}
        }

        let heals_nothing = matches!(action, Action::Heal(_)) && self.faulty_links.len() == old_fault_count;
        heals_nothing.then(|| Phrase::MistakeNotCut.into())
    }

    fn break_link(&mut self, from: MonId, to: MonId, both_directions: bool) {
        self.faulty_links.insert((from, to));
        if both_directions {
            self.faulty_links.insert((to, from));
        }
    }
}
