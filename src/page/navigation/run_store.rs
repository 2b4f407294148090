//! Where runs are stored: one for each history entry, one for the tab's next page, and the last that the user changed.

use monscope_core::text::stable_hash;
use monscope_view::storage::{Area, LAST_RUN_KEY, Policy};

use super::saved_run::SavedRun;
use crate::browser::{StorageHandle, site};

/// The start of the session storage key of a history entry, which its index follows.
const ENTRY_KEY_PREFIX: &str = "monscope-entry";
/// The session storage key of the run that was shown when the page was last unloaded.
const UNLOADED_RUN_KEY: &str = "monscope-run";
/// The number of history entries whose runs are kept. WebKit has up to 100 entries in a tab, and other browsers 50.
const MAX_ENTRIES: usize = 100;
/// The number of keys that earlier releases reused in turn for all history entries.
const FORMER_ENTRY_KEY_COUNT: u32 = 64;

#[derive(Clone, Copy)]
pub(crate) struct RunStore<'a>(pub &'a StorageHandle);

impl RunStore<'_> {
    pub(super) fn entry(self, index: u32) -> Option<SavedRun> {
        let former_key = || scoped_key(&format!("{UNLOADED_RUN_KEY}-{}", index % FORMER_ENTRY_KEY_COUNT));
        self.load_from_tab(&entry_key(index)).or_else(|| self.load_from_tab(&former_key()))
    }

    pub(super) fn save_entry(self, index: u32, run: &SavedRun, policy: Policy) {
        self.0.set(Area::Session, &entry_key(index), run.to_text(), policy);
    }

    /// Saves a new position of an entry's run. That is never worth a warning of its own.
    pub(super) fn update_entry(self, index: u32, run: &SavedRun, is_private: bool) {
        let work = self.0.unstored_policy(Area::Session, &entry_key(index)).and_then(|policy| policy.work);
        self.save_entry(index, run, Policy { work, is_private });
    }

    pub(super) fn remove_entry(self, index: u32) {
        self.0.remove(Area::Session, &entry_key(index));
    }

    /// Removes the entries that a new one at `index` pushes out of the browser's history: the later and the oldest.
    pub(super) fn make_room_for_entry(self, index: u32) {
        let (earlier, later): (Vec<u32>, Vec<u32>) = self.entry_indexes().into_iter().partition(|other| *other < index);
        let oldest = earlier.into_iter().rev().skip(MAX_ENTRIES - 1);
        for other in oldest.chain(later) {
            self.remove_entry(other);
        }
    }

    /// Returns an index above those of all saved entries.
    pub(super) fn unused_index(self) -> u32 {
        self.entry_indexes().last().map_or(0, |index| index.saturating_add(1))
    }

    /// Returns the indexes of the saved entries, in ascending order.
    fn entry_indexes(self) -> Vec<u32> {
        let prefix = scoped_key(ENTRY_KEY_PREFIX) + "-";
        let keys = self.0.keys(Area::Session);
        let mut indexes: Vec<u32> = keys.iter().filter_map(|key| key.strip_prefix(&prefix)?.parse().ok()).collect();
        indexes.sort_unstable();
        indexes
    }

    pub(super) fn unloaded_run(self) -> Option<SavedRun> {
        self.load_from_tab(&scoped_key(UNLOADED_RUN_KEY))
    }

    pub(super) fn save_unloaded_run(self, run: &SavedRun, is_private: bool) {
        let key = scoped_key(UNLOADED_RUN_KEY);
        // If the write fails, an older run must not take the place of this one.
        self.0.remove(Area::Session, &key);
        if run.is_changed {
            self.0.set(Area::Session, &key, run.to_text(), Policy { work: None, is_private });
        }
    }

    pub(crate) fn last_run(self) -> Option<SavedRun> {
        SavedRun::parse(&self.last_run_text()?)
    }

    pub(super) fn last_run_text(self) -> Option<String> {
        self.0.get(Area::Local, &scoped_key(LAST_RUN_KEY))
    }

    /// The policy of the last run, if it is only in memory.
    pub(super) fn last_run_policy(self) -> Option<Policy> {
        self.0.unstored_policy(Area::Local, &scoped_key(LAST_RUN_KEY))
    }

    pub(super) fn set_last_run_text(self, text: Option<String>, policy: Policy) {
        let key = scoped_key(LAST_RUN_KEY);
        match text {
            Some(text) => _ = self.0.set(Area::Local, &key, text, policy),
            None => self.0.remove(Area::Local, &key),
        }
    }

    /// Reads from session storage, except in a frame, because all frames of a tab share it.
    fn load_from_tab(self, key: &str) -> Option<SavedRun> {
        if !self.0.owns_tab() {
            return None;
        }
        SavedRun::parse(&self.0.get(Area::Session, key)?)
    }
}

fn entry_key(index: u32) -> String {
    format!("{}-{index}", scoped_key(ENTRY_KEY_PREFIX))
}

/// Gives each local or exported file its own keys, because the same parameters open other content in each of them.
fn scoped_key(key: &str) -> String {
    let is_shared = site::is_on_disk() || site::is_single_file();
    if is_shared { format!("{key}@{}", stable_hash(&site::document_url())) } else { key.to_owned() }
}
