//! The author's script and what people did, in one order, and how far it has been carried out.

use crate::mon::Time;
use crate::scenario::{By, Scenario, Scripted};

/// Every action of a run, in the order carried out.
#[derive(Clone, Debug)]
pub struct Timeline {
    pub(crate) entries: Vec<Scripted>,
    /// How many of them have been carried out.
    pub(crate) done: usize,
    /// Changes whenever the entries do.
    pub(super) revision: u32,
}

impl Timeline {
    pub fn new(scenario: &Scenario) -> Self {
        Self { entries: scenario.timeline(), done: 0, revision: 0 }
    }

    pub fn next_at(&self) -> Option<Time> {
        self.entries.get(self.done).map(|entry| entry.at)
    }

    pub(super) fn advance(&mut self) -> Option<Scripted> {
        let entry = self.entries.get(self.done)?.clone();
        self.done += 1;
        Some(entry)
    }

    /// Puts an entry in as the latest one carried out; gives its place.
    pub(super) fn insert(&mut self, entry: Scripted) -> usize {
        self.revision += 1;
        self.entries.insert(self.done, entry);
        self.done += 1;
        self.done - 1
    }

    /// Replaces entries that have not been carried out yet.
    pub(super) fn replace_pending(&mut self, old: &[Scripted], new: Vec<Scripted>) {
        self.revision += 1;
        let mut pending = self.entries.split_off(self.done);
        for entry in old {
            if let Some(index) = pending.iter().rposition(|other| other == entry) {
                pending.remove(index);
            }
        }
        pending.extend(new);
        pending.sort_by_cached_key(|entry| entry.at.0);
        self.entries.extend(pending);
    }

    /// Drops what people did after the present; the author's entries stay.
    pub(super) fn drop_later_by_users(&mut self) {
        self.revision += 1;
        let mut place = 0;
        let done = self.done;
        self.entries.retain(|entry| {
            place += 1;
            place <= done || entry.by == By::Author
        });
    }
}
