//! Where runs are stored: one for each entry of the browser's history, the tab's undo history, and the last run that
//! the user changed.

use monscope_core::text::stable_hash;
use monscope_view::session::SavedRun;
use monscope_view::session::store::{SavedPage, StoredHistory, TabHistory};
use monscope_view::storage::{Area, FORMER_LAST_RUN_KEY, LAST_RUN_KEY, Policy};

use super::EntryState;
use crate::browser::{BrowserBackend, StorageHandle, site};

/// The start of the session storage key of a history entry, which its index follows.
const ENTRY_KEY_PREFIX: &str = "monscope-entry-v2";
/// The start of that key in format 1.
const FORMER_ENTRY_KEY_PREFIX: &str = "monscope-entry";
/// The session storage key of the run in format 1 that was shown when the page was last unloaded.
const FORMER_UNLOADED_RUN_KEY: &str = "monscope-run";
/// The number of keys that the earliest releases reused in turn for all history entries.
const FORMER_ENTRY_KEY_COUNT: u32 = 64;
/// The number of history entries whose runs are kept. WebKit has up to 100 entries in a tab, and other browsers 50.
const MAX_ENTRIES: usize = 100;

#[derive(Clone, Copy)]
pub(crate) struct RunStore<'a>(pub &'a StorageHandle);

impl<'a> RunStore<'a> {
    /// Loads the page of the history entry that has `state`.
    pub(super) fn entry(self, state: &EntryState) -> Option<SavedPage> {
        let index = state.index?;
        let keys = [
            entry_key(ENTRY_KEY_PREFIX, index),
            entry_key(FORMER_ENTRY_KEY_PREFIX, index),
            scoped_key(&format!("{FORMER_UNLOADED_RUN_KEY}-{}", index % FORMER_ENTRY_KEY_COUNT)),
        ];
        keys.iter().find_map(|key| self.load_from_tab(key, Some(state)))
    }

    pub(super) fn save_entry(self, index: u32, page: &SavedPage, policy: Policy) {
        self.0.set(Area::Session, &entry_key(ENTRY_KEY_PREFIX, index), page.to_json(), policy);
    }

    /// Saves a new position of an entry's run. That is never worth a warning of its own.
    pub(super) fn update_entry(self, index: u32, page: &SavedPage, is_private: bool) {
        let policy = self.0.unstored_policy(Area::Session, &entry_key(ENTRY_KEY_PREFIX, index));
        self.save_entry(index, page, Policy { work: policy.and_then(|policy| policy.work), is_private });
    }

    pub(super) fn remove_entry(self, index: u32) {
        for prefix in [ENTRY_KEY_PREFIX, FORMER_ENTRY_KEY_PREFIX] {
            self.0.remove(Area::Session, &entry_key(prefix, index));
        }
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
        let prefixes = [ENTRY_KEY_PREFIX, FORMER_ENTRY_KEY_PREFIX].map(|prefix| scoped_key(prefix) + "-");
        let index_of = |key: &String| prefixes.iter().find_map(|prefix| key.strip_prefix(prefix)?.parse().ok());
        let mut indexes: Vec<u32> = self.0.keys(Area::Session).iter().filter_map(index_of).collect();
        indexes.sort_unstable();
        indexes.dedup();
        indexes
    }

    pub(super) fn former_unloaded_page(self, state: Option<&EntryState>) -> Option<SavedPage> {
        self.load_from_tab(&scoped_key(FORMER_UNLOADED_RUN_KEY), state)
    }

    pub(super) fn history(self) -> Option<StoredHistory> {
        if self.0.owns_tab() { self.tab_history().load() } else { None }
    }

    pub(super) fn save_history(self, history: StoredHistory, is_private: impl Fn(&SavedRun) -> bool) {
        self.tab_history().save(history, is_private);
    }

    fn tab_history(self) -> TabHistory<'a, BrowserBackend> {
        TabHistory { storage: self.0, key_suffix: scoped_key("") }
    }

    pub(crate) fn last_run(self) -> Option<SavedPage> {
        let text = self.last_run_text().or_else(|| self.0.get(Area::Local, &scoped_key(FORMER_LAST_RUN_KEY)))?;
        SavedPage::parse(&text, None)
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
    fn load_from_tab(self, key: &str, state: Option<&EntryState>) -> Option<SavedPage> {
        if !self.0.owns_tab() {
            return None;
        }

        let lesson_bookmark = state.map(|state| state.lesson_bookmark.as_str());
        let mut page = SavedPage::parse(&self.0.get(Area::Session, key)?, lesson_bookmark)?;
        // The entry's state is written after every answer, so it can be newer.
        if let Some(state) = state {
            page.run.practice.take_if(|practice| practice.bookmark != state.practice_bookmark);
        }
        Some(page)
    }
}

fn entry_key(prefix: &str, index: u32) -> String {
    format!("{}-{index}", scoped_key(prefix))
}

/// Gives each local or exported file its own keys, because the same parameters open other content in each of them.
fn scoped_key(key: &str) -> String {
    let is_shared = site::is_on_disk() || site::is_single_file();
    if is_shared { format!("{key}@{}", stable_hash(&site::document_url())) } else { key.to_owned() }
}
