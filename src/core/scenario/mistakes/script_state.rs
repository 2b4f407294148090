//! Follows what actions do to the processes and the links, without simulating the monitors.

use std::collections::BTreeSet;

use crate::mon::MonId;
use crate::scenario::Scenario;
use crate::sim::{Action, HealLink, Starts};
use crate::text::{LocalizedText, phrase};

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
pub struct ScriptState<'a> {
    scenario: &'a Scenario,
    processes: Vec<Process>,
    faulty_links: BTreeSet<(MonId, MonId)>,
    ever_disallowed: BTreeSet<MonId>,
    /// Whether a monitor can exit by itself, because it is incompatible or has been removed.
    can_exit: bool,
}

impl<'a> ScriptState<'a> {
    pub fn new(scenario: &'a Scenario) -> Self {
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
    pub fn apply(&mut self, action: &Action) -> Option<LocalizedText> {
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
                is_surely_member.then(|| phrase::MistakeMember.with("name", &spec.name))
            }
            Action::Disallow(mon) => {
                self.ever_disallowed.insert(*mon);
                None
            }
            // Stretch mode disallows leaders too.
            Action::Allow(mon) if self.scenario.tiebreaker.is_none() && !self.ever_disallowed.contains(mon) => {
                Some(phrase::MistakeAllowed.with("name", &self.scenario.monitors[mon.index()].name))
            }
            Action::Remove(_) => {
                self.can_exit = true;
                None
            }
            _ => self.change_links(action),
        }
    }

    /// Whether `action` has an effect now, or after the reader has used one or two of `controls`.
    pub fn can_have_effect(&self, action: &Action, controls: &[Action]) -> bool {
        let has_effect = |state: &Self| state.clone().apply(action).is_none();
        let is_one_step_away = |state: &Self| state.successors(controls).any(|next| has_effect(&next));
        has_effect(self) || is_one_step_away(self) || self.successors(controls).any(|next| is_one_step_away(&next))
    }

    /// Returns the state after each of `actions` that has an effect.
    fn successors(&self, actions: &[Action]) -> impl Iterator<Item = Self> {
        actions.iter().filter_map(|action| {
            let mut state = self.clone();
            let has_effect = state.apply(action).is_none();
            has_effect.then_some(state)
        })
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
        has_no_effect.then(|| phrase::MistakeStarted.with("name", &self.scenario.monitors[mons[0].index()].name))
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
            Process::Down => phrase::MistakeDown,
            Process::Paused => phrase::MistakePaused,
            Process::Running | Process::Unknown => phrase::MistakeNotPaused,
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
        heals_nothing.then(|| phrase::MistakeNotCut.into())
    }

    fn break_link(&mut self, from: MonId, to: MonId, both_directions: bool) {
        self.faulty_links.insert((from, to));
        if both_directions {
            self.faulty_links.insert((to, from));
        }
    }
}
