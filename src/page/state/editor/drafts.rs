//! Connects the core's draft store to the browser's storage.

use js_sys::{Math, Number, Object};
use monscope_core::editor::store::{DraftStorage, StorageArea};
use monscope_core::scenario::Scenario;
use monscope_core::text::stable_hash;
use web_sys::{Storage, window};

use crate::page::browser::site;

#[derive(Default)]
pub(super) struct BrowserStorage {
    /// False for an embedded element, which must not use its host page's storage.
    pub is_enabled: bool,
}

impl BrowserStorage {
    fn open(&self, area: StorageArea) -> Option<Storage> {
        if !self.is_enabled {
            return None;
        }

        let window = window()?;
        let storage = if area == StorageArea::Session { window.session_storage() } else { window.local_storage() };
        storage.ok().flatten()
    }
}

impl DraftStorage for BrowserStorage {
    fn keys(&self, area: StorageArea) -> Vec<String> {
        let Some(storage) = self.open(area) else { return Vec::new() };
        Object::keys(&Object::from(storage)).iter().filter_map(|key| key.as_string()).collect()
    }

    fn get(&self, area: StorageArea, key: &str) -> Option<String> {
        self.open(area)?.get_item(key).ok()?
    }

    fn set(&self, area: StorageArea, key: &str, value: &str) -> bool {
        self.open(area).is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    fn remove(&self, area: StorageArea, key: &str) {
        if let Some(storage) = self.open(area) {
            let _ = storage.remove_item(key);
        }
    }

    fn new_id(&self) -> u64 {
        (Math::random() * Number::MAX_SAFE_INTEGER) as u64
    }

    fn accepts_private(&self) -> bool {
        !site::is_on_disk()
    }
}

/// The hash by which a saved draft is matched to a run.
pub(super) fn fingerprint(scenario: &Scenario) -> u32 {
    stable_hash(&scenario.to_text())
}
