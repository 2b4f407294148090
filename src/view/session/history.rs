//! The runs that Undo returns to.

use std::rc::Rc;

use monscope_core::player::UserActions;
use monscope_core::scenario::Scenario;
use monscope_core::sim::Action;

use super::{SavedRun, Session};

const MAX_ENTRIES: usize = 200;

/// What a command did to the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Action(Action),
    Settings,
    Typing,
    /// A story or task was started again, without the user's actions.
    Restart,
    /// Another run was opened.
    Opening,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub change: Change,
    /// The run just before the change.
    pub run: SavedRun,
}

/// The changes that Undo can take back, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    pub(super) entries: Vec<Entry>,
}

impl History {
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The entry that Undo restores.
    pub fn last(&self) -> Option<&Entry> {
        self.entries.last()
    }

    /// Returns the latest run that matches.
    pub fn find_run(&self, predicate: impl Fn(&SavedRun) -> bool) -> Option<&SavedRun> {
        self.entries.iter().map(|entry| &entry.run).rfind(|run| predicate(run))
    }

    pub(super) fn push(&mut self, change: Change, run: SavedRun) {
        self.entries.push(Entry { change, run });
        if self.entries.len() > MAX_ENTRIES {
            self.remove(self.least_valuable_index());
        }
    }

    pub(super) fn pop(&mut self) -> Option<Entry> {
        self.entries.pop()
    }

    /// Records that the browser has gone from `current` to `target`. If that is the run that `current` has replaced,
    /// the opening is taken back instead. Forward still has `current`, which the user has not changed.
    pub(super) fn leave(&mut self, current: SavedRun, target: &SavedRun) {
        let is_target = |entry: &mut Entry| entry.change == Change::Opening && entry.run.is_same_run(target);
        if self.entries.pop_if(is_target).is_none() {
            self.push(Change::Opening, current);
        }
    }

    /// Returns the oldest entry after the first. In the older half, a run that the user has acted in and then left goes
    /// last, because nothing else has it.
    pub(super) fn least_valuable_index(&self) -> usize {
        let is_left_work = |entry: &Entry| {
            matches!(entry.change, Change::Opening | Change::Settings) && !entry.run.actions.list.is_empty()
        };
        let mut older_half = 1..self.entries.len() / 2;
        older_half.find(|index| !is_left_work(&self.entries[*index])).unwrap_or(1)
    }

    pub(super) fn remove(&mut self, index: usize) {
        self.entries.remove(index);
        self.mark_gap_before(index);
    }

    /// Relabels the entry before `index`, because undoing it now takes back more than its own change.
    pub(super) fn mark_gap_before(&mut self, index: usize) {
        if let Some(entry) = self.entries[..index].last_mut() {
            entry.change = Change::Opening;
        }
    }

    /// Returns `scenario`, without copying it if the latest entry has it too.
    pub(super) fn share(&self, scenario: &Scenario) -> Rc<Scenario> {
        match self.last() {
            Some(entry) if *entry.run.scenario == *scenario => entry.run.scenario.clone(),
            _ => Rc::new(scenario.clone()),
        }
    }

    pub(super) fn last_draft_id(&self) -> u32 {
        let drafts = self.entries.iter().filter_map(|entry| entry.run.draft.as_ref());
        drafts.map(|draft| draft.id).max().unwrap_or_default()
    }

    /// Adds the entries that applying the actions of `run` would have added.
    fn add_actions_of(&mut self, run: &SavedRun) {
        let UserActions { list, takeover } = &run.actions;
        for (index, entry) in list.iter().enumerate().skip(list.len().saturating_sub(MAX_ENTRIES)) {
            let takeover = takeover.filter(|takeover| *takeover < index);
            let actions = UserActions { list: list[..index].to_vec(), takeover };
            let before = SavedRun { actions, moment: (entry.at, None), practice: None, draft: None, ..run.clone() };
            self.push(Change::Action(entry.action.clone()), before);
        }
    }
}

/// A session, as a page passes it on to the next page in its tab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedSession {
    /// `None` if there was no page, or its run must not be stored.
    pub current: Option<SavedRun>,
    pub history: History,
}

impl SavedSession {
    /// Creates a session whose history has only the actions of `run`.
    pub fn from_run(run: SavedRun) -> Self {
        let mut history = History::default();
        history.add_actions_of(&run);
        Self { current: Some(run), history }
    }

    pub fn runs(&self) -> impl Iterator<Item = &SavedRun> {
        self.history.entries.iter().map(|entry| &entry.run).chain(&self.current)
    }

    /// See [`SavedRun::translate`].
    pub fn translate(&mut self, lesson: &Scenario, src: &str) {
        for run in self.history.entries.iter_mut().map(|entry| &mut entry.run).chain(&mut self.current) {
            run.translate(lesson, src);
        }
    }

    /// Returns the history of a page that starts with `run`.
    pub(super) fn into_history_before(self, run: &SavedRun) -> History {
        let mut history = self.history;
        if let Some(previous) = self.current {
            let is_same_lesson = previous.actions == run.actions && previous.is_lesson_at(run.src.as_deref());
            if previous.is_same_run(run) || is_same_lesson {
                return history;
            }

            let entry_count = history.entries.len();
            history.leave(previous, run);
            let has_gone_back = history.entries.len() < entry_count;
            if has_gone_back {
                return history;
            }
        }

        // The actions of a link can be undone too.
        history.add_actions_of(run);
        history
    }
}

impl Session {
    pub fn saved(&self) -> SavedSession {
        SavedSession { current: Some(self.saved_run()), history: self.history.clone() }
    }
}
