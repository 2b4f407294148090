//! The saved drafts, which all browser tabs share.
//!
//! Each draft has its own storage key, so tabs never write a common list. Each tab also keeps a copy of the draft that
//! it last opened. If another tab changes that draft, this tab saves its copy under a new id.

mod format_1;
#[cfg(test)]
mod tests;

use serde_json::{Value, json};

/// The start of a draft's key, which its id follows.
const KEY_PREFIX: &str = "monscope-draft-";
/// The session storage key of the tab's copy.
const TAB_KEY: &str = "monscope-tab-draft";
const FORMAT_VERSION: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StorageArea {
    /// Belongs to one tab.
    Session,
    /// Is shared by all tabs, and outlives them.
    Local,
}

const AREAS: [StorageArea; 2] = [StorageArea::Session, StorageArea::Local];

/// The browser's storage.
pub trait DraftStorage {
    fn keys(&self, area: StorageArea) -> Vec<String>;
    fn get(&self, area: StorageArea, key: &str) -> Option<String>;
    /// Returns `false` if the storage is full or unavailable.
    fn set(&self, area: StorageArea, key: &str, value: &str) -> bool;
    fn remove(&self, area: StorageArea, key: &str);
    /// Returns an id that no tab has used.
    fn new_id(&self) -> u64;
    /// Whether drafts with data from a real cluster may be stored at all.
    fn accepts_private(&self) -> bool {
        true
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DraftContent {
    pub title: String,
    pub text: String,
    /// A hash of the draft's run, used to find the draft of a restored run.
    pub run: u32,
    /// Whether the draft has data from a real cluster, which must not outlive the tab.
    pub is_private: bool,
}

impl DraftContent {
    fn from_json(json: &Value) -> Option<Self> {
        Some(Self {
            title: json["title"].as_str()?.to_owned(),
            text: json["text"].as_str()?.to_owned(),
            run: json["run"].as_u64()?.try_into().ok()?,
            is_private: json["is_private"].as_bool()?,
        })
    }

    const fn area(&self) -> StorageArea {
        if self.is_private { StorageArea::Session } else { StorageArea::Local }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedDraft {
    pub id: u64,
    pub content: DraftContent,
    /// False if the storage refused the draft, which is then kept in memory.
    pub is_stored: bool,
    /// Higher for drafts that were edited later.
    order: u64,
}

impl SavedDraft {
    fn parse(text: &str) -> Option<Self> {
        let json: Value = serde_json::from_str(text).ok()?;
        if json["version"] != FORMAT_VERSION {
            return None;
        }

        let content = DraftContent::from_json(&json)?;
        Some(Self { id: json["id"].as_u64()?, content, is_stored: true, order: json["order"].as_u64()? })
    }

    fn to_json(&self) -> String {
        let Self { id, order, content: DraftContent { title, text, run, is_private }, .. } = self;
        let json = json!({
            "version": FORMAT_VERSION, "id": id, "order": order,
            "title": title, "text": text, "run": run, "is_private": is_private,
        });
        serde_json::to_string(&json).unwrap_or_default()
    }

    fn key(&self) -> String {
        format!("{KEY_PREFIX}{}", self.id)
    }

    fn write(&mut self, storage: &impl DraftStorage) {
        self.is_stored = self.write_copy(storage, self.content.area(), &self.key());
    }

    /// Returns whether the storage accepted the copy.
    fn write_copy(&self, storage: &impl DraftStorage, area: StorageArea, key: &str) -> bool {
        if self.content.is_private && !storage.accepts_private() {
            return false;
        }
        storage.set(area, key, &self.to_json())
    }

    /// Whether the storage has a different text under this draft's id: that of another tab or, if the last write
    /// failed, an older version.
    fn is_overwritten(&self, storage: &impl DraftStorage) -> bool {
        let Some(stored_json) = storage.get(self.content.area(), &self.key()) else { return false };
        Self::parse(&stored_json).is_none_or(|stored| stored.content.text != self.content.text)
    }
}

/// One tab's view of the saved drafts.
#[derive(Default)]
pub struct DraftStore<S> {
    storage: S,
    /// The draft that this tab last opened or saved.
    current: Option<SavedDraft>,
    /// The other drafts, most recently edited first.
    others: Vec<SavedDraft>,
}

impl<S: DraftStorage> DraftStore<S> {
    pub fn load(storage: S) -> Self {
        let tab_copy = storage.get(StorageArea::Session, TAB_KEY).unwrap_or_default();
        let mut store = Self { storage, current: SavedDraft::parse(&tab_copy), others: Vec::new() };
        store.refresh();
        store.adopt_format_1_drafts(&tab_copy);
        store.write_unstored();
        store
    }

    /// Adds the drafts of format 1, as drafts that are not stored yet. In that format, `tab_marker` identifies this
    /// tab's draft.
    fn adopt_format_1_drafts(&mut self, tab_marker: &str) {
        for content in format_1::read(&self.storage).into_iter().rev() {
            let known_draft = self.current.iter_mut().chain(&mut self.others).find(|draft| draft.content == content);
            if let Some(draft) = known_draft {
                // Writing the draft again removes it from the old list.
                draft.is_stored = false;
            } else {
                let id = self.storage.new_id();
                let order = self.next_order();
                self.others.insert(0, SavedDraft { id, content, is_stored: false, order });
            }
        }

        if let Some(index) = self.others.iter().position(|draft| format_1::tab_marker(&draft.content) == tab_marker) {
            self.current = Some(self.others.remove(index));
        }
    }

    /// Returns this tab's draft, and then the others that are not empty.
    pub fn drafts(&self) -> impl Iterator<Item = &SavedDraft> {
        self.current.iter().chain(self.others.iter().filter(|draft| !draft.content.text.is_empty()))
    }

    pub const fn current(&self) -> Option<&SavedDraft> {
        self.current.as_ref()
    }

    pub const fn storage(&self) -> &S {
        &self.storage
    }

    /// Reads the changes of other tabs. If one has changed this tab's draft, both versions are kept.
    pub fn refresh(&mut self) {
        if let Some(draft) = &mut self.current
            && draft.is_overwritten(&self.storage)
        {
            draft.id = self.storage.new_id();
            self.write_current();
        }

        self.others.retain(|draft| !draft.is_stored);
        for area in AREAS {
            for draft in self.read_drafts(area) {
                if Some(draft.id) != self.current_id() {
                    let index = self.others.partition_point(|other| other.order > draft.order);
                    self.others.insert(index, draft);
                }
            }
        }
    }

    fn read_drafts(&self, area: StorageArea) -> Vec<SavedDraft> {
        let keys = self.storage.keys(area).into_iter().filter(|key| key.starts_with(KEY_PREFIX));
        keys.filter_map(|key| self.storage.get(area, &key)).filter_map(|json| SavedDraft::parse(&json)).collect()
    }

    fn current_id(&self) -> Option<u64> {
        self.current.as_ref().map(|draft| draft.id)
    }

    /// Makes `draft`, which is one of [`Self::drafts`], this tab's draft.
    pub fn open(&mut self, draft: &SavedDraft) {
        if self.current_id() != Some(draft.id) {
            self.close_current();
            self.others.retain(|other| other.id != draft.id);
            self.current = Some(draft.clone());
        }
        self.update(draft.content.clone());
    }

    /// Saves a new draft, which becomes this tab's draft.
    pub fn create(&mut self, content: DraftContent) {
        self.close_current();
        self.update(content);
    }

    /// Saves a change to this tab's draft.
    pub fn update(&mut self, content: DraftContent) {
        let order = match &self.current {
            // Opening a draft must not make it longer, which full storage would refuse.
            Some(draft) if draft.content == content => draft.order,
            _ => self.next_order(),
        };

        // Leave the stored version alone if it is now another tab's, or is the last one without private data.
        let reused_id = match self.current.take() {
            Some(old) if old.content.area() == content.area() && !old.is_overwritten(&self.storage) => Some(old.id),
            _ => None,
        };
        let id = reused_id.unwrap_or_else(|| self.storage.new_id());
        self.current = Some(SavedDraft { id, content, is_stored: false, order });
        self.write_current();

        // If the id has changed, here or while writing, any version under the old id is now one of the other drafts.
        if self.current_id() != reused_id {
            self.refresh();
        }
    }

    /// Deletes this tab's draft, and uses the space for any drafts that did not fit.
    pub fn delete_current(&mut self) {
        self.refresh();
        if let Some(draft) = self.current.take() {
            self.storage.remove(draft.content.area(), &draft.key());
            self.storage.remove(StorageArea::Session, TAB_KEY);
            format_1::remove(&self.storage, &draft.content);
        }
        self.write_unstored();
    }

    fn close_current(&mut self) {
        self.refresh();
        if let Some(draft) = self.current.take() {
            self.others.insert(0, draft);
        }

        // Empty drafts are stored until now, so that other tabs can tell an edit from a deletion.
        for draft in self.others.extract_if(.., |draft| draft.content.text.is_empty()) {
            self.storage.remove(draft.content.area(), &draft.key());
        }
    }

    fn next_order(&self) -> u64 {
        self.drafts().map(|draft| draft.order.saturating_add(1)).max().unwrap_or_default()
    }

    fn write_current(&mut self) {
        let Some(draft) = &mut self.current else { return };
        draft.write(&self.storage);
        if !draft.is_stored && draft.is_overwritten(&self.storage) {
            // The last version that fitted keeps the id, because other tabs can open and change it.
            draft.id = self.storage.new_id();
        }

        let has_tab_copy = draft.write_copy(&self.storage, StorageArea::Session, TAB_KEY);
        if !has_tab_copy {
            // Otherwise a reload would open the outdated copy.
            self.storage.remove(StorageArea::Session, TAB_KEY);
        }
    }

    fn write_unstored(&mut self) {
        for draft in self.current.iter_mut().chain(&mut self.others).filter(|draft| !draft.is_stored) {
            draft.write(&self.storage);
            if draft.is_stored {
                format_1::remove(&self.storage, &draft.content);
            }
        }
        self.write_current();
    }
}
