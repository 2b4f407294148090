//! The merged list of the author's and the user's actions, and the current position in it.

use std::sync::Arc;

use super::takeover::Takeover;
use crate::mon::Time;
use crate::scenario::{By, Scenario, Scripted};

/// All actions of a run, in execution order.
#[derive(Clone, Debug)]
pub(crate) struct Timeline {
    pub(crate) entries: Vec<Scripted>,
    /// The number of entries applied so far.
    pub(crate) applied_count: usize,
    /// A counter that is incremented whenever `entries` is modified.
    pub(super) revision: u32,
    pub(super) takeover: Option<Takeover>,
    /// The timeline just before the latest action that discarded later ones, for undo.
    pub(super) replaced: Option<Arc<Self>>,
}

impl Timeline {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        Self { entries: scenario.timeline(), applied_count: 0, revision: 0, takeover: None, replaced: None }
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

    pub(super) fn has_pending_user_actions(&self) -> bool {
        self.entries[self.applied_count..].iter().any(|entry| entry.by == By::User)
    }

    /// Replaces the entries with those of an earlier timeline, which must begin with the applied ones.
    pub(super) fn restore(&mut self, earlier: Self) {
        *self = Self { applied_count: self.applied_count, revision: self.revision + 1, ..earlier };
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
        // Drop the timelines that were saved to undo the removed actions. Each links to the one saved before it.
        while let Some(replaced) = self.replaced.take_if(|replaced| replaced.applied_count >= applied_count) {
            self.replaced.clone_from(&replaced.replaced);
        }
    }
}
