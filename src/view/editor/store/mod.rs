//! The saved drafts, which all browser tabs share.
//!
//! Each draft has its own storage key, so tabs never write a common list. Each tab also keeps a copy of the draft that
//! it last opened. If another tab changes that draft, this tab saves its copy under a new id.

mod format_1;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use serde_json::{Value, json};

use crate::storage::{Area, Backend, Policy, Storage, Work};

/// The start of a draft's key, which its id follows.
const KEY_PREFIX: &str = "monscope-draft-";
/// The session storage key of the tab's copy.
const TAB_KEY: &str = "monscope-tab-draft";
const FORMAT_VERSION: u32 = 2;

const AREAS: [Area; 2] = [Area::Session, Area::Local];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DraftContent {
    pub title: String,
    pub text: String,
    /// A hash of the draft's run, used to find the draft of a restored run.
    pub run: u32,
    /// Whether the draft has data from a real cluster, which must not outlive the tab.
    pub is_private: bool,
    /// Whether the user has only opened a lesson or a run in the editor, so that nothing would be lost with the draft.
    pub is_copy: bool,
}

impl DraftContent {
    fn from_json(json: &Value) -> Option<Self> {
        Some(Self {
            title: json["title"].as_str()?.to_owned(),
            text: json["text"].as_str()?.to_owned(),
            run: json["run"].as_u64()?.try_into().ok()?,
            is_private: json["is_private"].as_bool()?,
            is_copy: json["is_copy"] == true,
        })
    }

    const fn is_edited(&self) -> bool {
        !self.text.is_empty() && !self.is_copy
    }

    const fn area(&self) -> Area {
        if self.is_private { Area::Session } else { Area::Local }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedDraft {
    pub id: u64,
    pub content: DraftContent,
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
        Some(Self { id: json["id"].as_u64()?, content, order: json["order"].as_u64()? })
    }

    fn to_json(&self) -> String {
        let Self { id, order, content: DraftContent { title, text, run, is_private, is_copy } } = self;
        let json = json!({
            "version": FORMAT_VERSION, "id": id, "order": order,
            "title": title, "text": text, "run": run, "is_private": is_private, "is_copy": is_copy,
        });
        serde_json::to_string(&json).unwrap_or_default()
    }

    fn key(&self) -> String {
        format!("{KEY_PREFIX}{}", self.id)
    }

    /// Returns whether the draft was stored, and not only kept in memory.
    fn write(&self, storage: &Storage<impl Backend>) -> bool {
        let is_work = self.content.is_edited() && !format_1::read(storage.backend()).contains(&self.content);
        let policy = Policy { work: is_work.then_some(Work::Draft), is_private: self.content.is_private };
        let is_stored = storage.set(self.content.area(), &self.key(), self.to_json(), policy);
        if self.content.is_private {
            storage.backend().on_unstored_change();
        }
        is_stored
    }

    /// Whether another tab has saved a different text under this draft's id.
    fn is_overwritten(&self, storage: &Storage<impl Backend>) -> bool {
        let Some(stored_json) = storage.get(self.content.area(), &self.key()) else { return false };
        Self::parse(&stored_json).is_none_or(|stored| stored.content.text != self.content.text)
    }
}

/// Whether the user has edited a private draft, which is lost with the tab even if it is stored.
pub fn has_edited_private_draft(storage: &Storage<impl Backend>) -> bool {
    read_drafts(storage, Area::Session).iter().any(|draft| draft.content.is_edited())
}

fn read_drafts(storage: &Storage<impl Backend>, area: Area) -> Vec<SavedDraft> {
    let keys = storage.keys(area).into_iter().filter(|key| key.starts_with(KEY_PREFIX));
    keys.filter_map(|key| storage.get(area, &key)).filter_map(|json| SavedDraft::parse(&json)).collect()
}

/// One tab's view of the saved drafts.
#[derive(Default)]
pub struct DraftStore<B> {
    storage: Rc<Storage<B>>,
    /// The draft that this tab last opened or saved.
    current: Option<SavedDraft>,
    /// The other drafts, most recently edited first.
    others: Vec<SavedDraft>,
}

impl<B: Backend> DraftStore<B> {
    pub fn load(storage: Rc<Storage<B>>) -> Self {
        let tab_copy = storage.get(Area::Session, TAB_KEY).unwrap_or_default();
        let mut current = SavedDraft::parse(&tab_copy);
        // Another tab may have a draft with the same id in memory, if this tab is its duplicate.
        if let Some(draft) = &mut current
            && storage.get(draft.content.area(), &draft.key()).is_none()
        {
            draft.id = storage.backend().new_id();
        }

        let mut store = Self { storage, current, others: Vec::new() };
        store.refresh();
        store.adopt_format_1_drafts(&tab_copy);
        store.write_current();
        store
    }

    /// Saves the drafts of format 1 in the current format. In format 1, `tab_marker` identifies this tab's draft.
    fn adopt_format_1_drafts(&mut self, tab_marker: &str) {
        for content in format_1::read(self.storage.backend()).into_iter().rev() {
            let known_draft = self.current.iter().chain(&self.others).find(|draft| draft.content == content).cloned();
            let is_new = known_draft.is_none();
            let new_draft = || SavedDraft { id: self.storage.backend().new_id(), content, order: self.next_order() };
            let draft = known_draft.unwrap_or_else(new_draft);

            if draft.write(&self.storage) {
                format_1::remove(self.storage.backend(), &draft.content);
            }
            if is_new {
                self.others.insert(0, draft);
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

    /// Whether a draft is stored, and not only kept in memory.
    pub fn is_stored(&self, draft: &SavedDraft) -> bool {
        self.storage.unstored_policy(draft.content.area(), &draft.key()).is_none()
    }

    /// Reads the changes of other tabs. If one has changed this tab's draft, both versions are kept.
    pub fn refresh(&mut self) {
        if let Some(draft) = &mut self.current
            && draft.is_overwritten(&self.storage)
        {
            draft.id = self.storage.backend().new_id();
            self.write_current();
        }

        self.others.clear();
        for area in AREAS {
            for draft in read_drafts(&self.storage, area) {
                if Some(draft.id) != self.current_id() {
                    let index = self.others.partition_point(|other| other.order > draft.order);
                    self.others.insert(index, draft);
                }
            }
        }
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
        let id = reused_id.unwrap_or_else(|| self.storage.backend().new_id());
        self.current = Some(SavedDraft { id, content, order });
        self.write_current();

        // If the id has changed, here or while writing, any version under the old id is now one of the other drafts.
        if self.current_id() != reused_id {
            self.refresh();
        }
    }

    pub fn delete_current(&mut self) {
        self.refresh();
        if let Some(draft) = self.current.take() {
            format_1::remove(self.storage.backend(), &draft.content);
            self.storage.remove(draft.content.area(), &draft.key());
            self.storage.remove(Area::Session, TAB_KEY);
        }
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
        let area = draft.content.area();
        let backend = self.storage.backend();
        if !draft.write(&self.storage) && backend.get(area, &draft.key()).is_some() {
            // The last version that fitted keeps the id, because other tabs can open and change it.
            self.storage.discard_unstored(area, &draft.key());
            draft.id = backend.new_id();
            draft.write(&self.storage);
        }

        let policy = Policy { work: None, is_private: draft.content.is_private };
        if !self.storage.set(Area::Session, TAB_KEY, draft.to_json(), policy) {
            // Otherwise a reload would open the outdated copy.
            backend.remove(Area::Session, TAB_KEY);
        }
    }
}
