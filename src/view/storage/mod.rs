//! The storage for the user's runs, drafts and course progress. A value that cannot be stored stays in memory, where
//! reads find it, until a later attempt succeeds.

#[cfg(test)]
pub(crate) mod test_tab;
#[cfg(test)]
mod tests;

use std::cell::RefCell;

use monscope_core::lesson::Progress;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The local storage key of the course progress.
pub const PROGRESS_KEY: &str = "monscope-progress-v2";
/// The local storage key of the course progress in format 1.
pub const FORMER_PROGRESS_KEY: &str = "monscope-guesses";
/// The start of the local storage key of the last run that the user changed.
pub const LAST_RUN_KEY: &str = "monscope-last-v2";
/// The start of that key in format 1.
pub const FORMER_LAST_RUN_KEY: &str = "monscope-last";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Area {
    /// Belongs to one tab.
    Session,
    /// Is shared by all tabs, and outlives them.
    Local,
}

/// The browser's storage.
pub trait Backend {
    fn keys(&self, area: Area) -> Vec<String>;
    fn get(&self, area: Area, key: &str) -> Option<String>;
    /// Returns `false` if the storage is full or unavailable.
    fn set(&self, area: Area, key: &str, value: &str) -> bool;
    fn remove(&self, area: Area, key: &str);
    /// Returns an id that no tab has used.
    fn new_id(&self) -> u64;
    /// Whether data from a real cluster may be stored at all.
    fn accepts_private(&self) -> bool {
        true
    }
    /// Is called when the work that would be lost with the tab may have changed.
    fn on_unstored_change(&self) {}
}

/// What the user would lose with a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    Run,
    Draft,
    Progress,
}

/// How to treat a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Policy {
    /// `None` if the value is not worth a warning.
    pub work: Option<Work>,
    /// Whether the value has data from a real cluster.
    pub is_private: bool,
}

#[derive(Serialize, Deserialize)]
struct Unstored {
    area: Area,
    key: String,
    value: String,
    policy: Policy,
    /// The stored value that `value` should have replaced.
    outdated_value: Option<String>,
}

impl Unstored {
    /// Returns the value, taking into account what another tab has stored since the write failed.
    fn current_value(&self, backend: &impl Backend) -> String {
        match backend.get(self.area, &self.key) {
            Some(stored) if self.is_outdated(&stored) => self.value.clone(),
            Some(stored) if self.key == PROGRESS_KEY => Progress::merge(&self.value, &stored),
            Some(stored) => stored,
            None => self.value.clone(),
        }
    }

    /// Whether `stored` is still the value that this one should have replaced.
    fn is_outdated(&self, stored: &str) -> bool {
        let Some(outdated) = &self.outdated_value else { return false };
        if self.key.starts_with(LAST_RUN_KEY) {
            // An older tab also saves its position if its run is unchanged. The texts are the scenario and the actions.
            let texts = |json| serde_json::from_str::<Value>(json).ok().map(|mut json| json["texts"].take());
            return texts(outdated) == texts(stored);
        }
        outdated == stored
    }

    /// Returns whether the backend has accepted the value.
    fn write(&self, backend: &impl Backend) -> bool {
        let is_allowed = !self.policy.is_private || backend.accepts_private();
        is_allowed && backend.set(self.area, &self.key, &self.current_value(backend))
    }
}

#[derive(Default)]
pub struct Storage<B> {
    backend: B,
    unstored: RefCell<Vec<Unstored>>,
}

impl<B: Backend> Storage<B> {
    /// `handover` is the result of [`Self::handover`] before a reload, or empty.
    pub fn new(backend: B, handover: &str) -> Self {
        Self { backend, unstored: RefCell::new(serde_json::from_str(handover).unwrap_or_default()) }
    }

    /// Returns the unstored values, for passing them to the page after a reload.
    pub fn handover(&self) -> String {
        let unstored = self.unstored.borrow();
        if unstored.is_empty() { String::new() } else { serde_json::to_string(&*unstored).unwrap_or_default() }
    }

    pub const fn backend(&self) -> &B {
        &self.backend
    }

    pub fn keys(&self, area: Area) -> Vec<String> {
        let mut keys = self.backend.keys(area);
        for unstored in self.unstored.borrow().iter() {
            if unstored.area == area && !keys.contains(&unstored.key) {
                keys.push(unstored.key.clone());
            }
        }
        keys
    }

    pub fn get(&self, area: Area, key: &str) -> Option<String> {
        match self.position(area, key) {
            Some(index) => Some(self.unstored.borrow()[index].current_value(&self.backend)),
            None => self.backend.get(area, key),
        }
    }

    /// Stores a value, or else keeps it in memory and leaves the stored one in place. Returns whether it was stored.
    pub fn set(&self, area: Area, key: &str, value: String, policy: Policy) -> bool {
        self.discard_unstored(area, key);
        let outdated_value = self.backend.get(area, key);
        let entry = Unstored { area, key: key.to_owned(), value, policy, outdated_value };

        let is_stored = entry.write(&self.backend);
        if is_stored {
            self.retry();
        } else {
            self.unstored.borrow_mut().push(entry);
            self.backend.on_unstored_change();
        }
        is_stored
    }

    pub fn remove(&self, area: Area, key: &str) {
        self.discard_unstored(area, key);
        self.backend.remove(area, key);
        self.retry();
    }

    /// Drops a value that is only in memory, so that reads find the stored one again.
    pub(crate) fn discard_unstored(&self, area: Area, key: &str) {
        if let Some(index) = self.position(area, key) {
            self.unstored.borrow_mut().remove(index);
            self.backend.on_unstored_change();
        }
    }

    /// Tries again to store the values that are only in memory.
    pub fn retry(&self) {
        let old_count = self.unstored.borrow().len();
        self.unstored.borrow_mut().retain(|entry| !entry.write(&self.backend));
        if self.unstored.borrow().len() < old_count {
            self.backend.on_unstored_change();
        }
    }

    /// Returns the policy of a value if it is only in memory.
    pub fn unstored_policy(&self, area: Area, key: &str) -> Option<Policy> {
        self.position(area, key).map(|index| self.unstored.borrow()[index].policy)
    }

    /// Returns the distinct policies of the work that would be lost with the page.
    pub fn unstored_work(&self) -> Vec<Policy> {
        let mut policies = Vec::new();
        for Unstored { policy, .. } in self.unstored.borrow().iter() {
            if policy.work.is_some() && !policies.contains(policy) {
                policies.push(*policy);
            }
        }
        policies
    }

    fn position(&self, area: Area, key: &str) -> Option<usize> {
        self.unstored.borrow().iter().position(|entry| entry.area == area && entry.key == key)
    }
}
