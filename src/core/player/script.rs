//! The merged list of the author's and the user's actions, and the current position in it.

use super::takeover::Takeover;
use crate::mon::Time;
use crate::scenario::{By, Scenario, Scripted};

/// What the user has added to a scenario. Together, the two determine a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UserActions {
    /// The actions, in execution order.
    pub list: Vec<Scripted>,
    /// The index in `list` of the action that has put the story on hold, if one has.
    pub takeover: Option<usize>,
}

/// All actions of a run, in execution order.
#[derive(Clone, Debug)]
pub(crate) struct Timeline {
    pub(crate) entries: Vec<Scripted>,
    /// The number of entries applied so far.
    pub(crate) applied_count: usize,
    /// A counter that is incremented whenever `entries` is modified.
    pub(super) revision: u32,
    pub(super) takeover: Option<Takeover>,
}

impl Timeline {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        Self { entries: scenario.timeline(), applied_count: 0, revision: 0, takeover: None }
    }

    pub(crate) fn next_at(&self) -> Option<Time> {
        self.entries.get(self.applied_count).map(|entry| entry.at)
    }

    pub(super) fn take_next_entry(&mut self) -> Option<Scripted> {
        let entry = self.entries.get(self.applied_count)?.clone();
        self.applied_count += 1;
        Some(entry)
    }

    /// Inserts an entry at the current position, marks it as applied, and returns its index.
    pub(super) fn insert(&mut self, entry: Scripted) -> usize {
        self.revision += 1;
        self.entries.insert(self.applied_count, entry);
        self.applied_count += 1;
        self.applied_count - 1
    }

    /// Removes `old_entries` from the entries that have not been applied yet, and adds `new_entries` in time order.
    pub(super) fn replace_pending(&mut self, old_entries: &[Scripted], new_entries: Vec<Scripted>) {
        self.revision += 1;
        let mut pending_entries = self.entries.split_off(self.applied_count);
        for entry in old_entries {
            if let Some(index) = pending_entries.iter().rposition(|other| other == entry) {
                pending_entries.remove(index);
            }
        }

        pending_entries.extend(new_entries);
        pending_entries.sort_by_cached_key(|entry| entry.at.as_micros());
        self.entries.extend(pending_entries);
    }

    pub(super) fn user_actions(&self) -> UserActions {
        let is_by_user = |entry: &&Scripted| entry.by == By::User;
        let index_in_list = |takeover: &Takeover| self.entries[..takeover.index].iter().filter(is_by_user).count();
        UserActions {
            list: self.entries.iter().filter(is_by_user).cloned().collect(),
            takeover: self.takeover.as_ref().map(index_in_list),
        }
    }

    /// Replaces the user's entries. The caller must correct `applied_count` if an applied entry changes.
    pub(super) fn set_user_actions(&mut self, actions: &UserActions) {
        self.revision += 1;
        if let Some(takeover) = self.takeover.take() {
            self.entries.extend(takeover.suspended);
        }

        // An entry that stays keeps its place, because a scenario can order the actions of one instant in any way.
        let mut new_entries = actions.list.iter().peekable();
        let mut has_diverged = false;
        self.entries.retain(|entry| {
            if entry.by == By::Author {
                return true;
            }
            has_diverged = has_diverged || new_entries.next_if_eq(&entry).is_none();
            !has_diverged
        });
        self.entries.extend(new_entries.cloned());
        self.entries.sort_by_cached_key(|entry| entry.at.as_micros());

        if let Some(index_in_list) = actions.takeover {
            self.suspend_after_user_action(index_in_list);
        }
    }

    fn suspend_after_user_action(&mut self, index_in_list: usize) {
        let mut user_indexes = (0..self.entries.len()).filter(|index| self.entries[*index].by == By::User);
        let Some(index) = user_indexes.nth(index_in_list) else { return };
        let suspended = self.entries.extract_if(index.., |entry| entry.by == By::Author).collect();
        self.takeover = Some(Takeover { index, suspended });
    }

    /// Removes the user's pending actions, and keeps the author's, including those that they had suspended.
    pub(super) fn remove_pending_user_actions(&mut self) {
        self.revision += 1;
        let applied_count = self.applied_count;
        let pending_entries = self.entries.split_off(applied_count);
        self.entries.extend(pending_entries.into_iter().filter(|entry| entry.by == By::Author));

        // If the action that took over the story has been removed, the story resumes.
        if let Some(takeover) = self.takeover.take_if(|takeover| takeover.index >= applied_count) {
            self.entries.extend(takeover.suspended);
        }
    }
}
