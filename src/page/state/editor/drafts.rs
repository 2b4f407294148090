//! The user's drafts, in memory and in the browser's storage.

use std::rc::Rc;

use js_sys::JSON;
use monscope_core::internal::stable_hash;
use monscope_core::scenario::Scenario;
use serde::{Deserialize, Serialize};
use web_sys::{Storage, window};

use crate::page::browser::to_js;

const DRAFTS_KEY: &str = "monscope-drafts";
/// The session storage key that identifies the draft last saved by this tab.
const TAB_DRAFT_KEY: &str = "monscope-tab-draft";
const FORMAT_VERSION: u32 = 1;
const MAX_DRAFTS: usize = 20;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct SavedDraft {
    pub title: String,
    pub text: String,
    /// The [`fingerprint`] of the draft's run, used to find the draft of a restored run.
    pub(super) run: u32,
    /// Whether the draft has data from a real cluster, which must not outlive the tab.
    pub(super) is_private: bool,
}

impl SavedDraft {
    fn tab_draft_id(&self) -> String {
        format!("{FORMAT_VERSION} {}", stable_hash(&self.text))
    }

    pub(super) fn is_from_this_tab(&self) -> bool {
        storage(true).and_then(|storage| storage.get_item(TAB_DRAFT_KEY).ok()?) == Some(self.tab_draft_id())
    }
}

#[derive(Serialize, Deserialize)]
struct StoredDrafts {
    version: u32,
    drafts: Vec<SavedDraft>,
}

/// The saved drafts, most recently edited first.
#[derive(Default)]
pub(super) struct Drafts {
    pub list: Rc<Vec<SavedDraft>>,
    /// Whether to use browser storage. False for an embedded element, which must not write to its host page's storage.
    is_persistent: bool,
}

impl Drafts {
    pub fn load() -> Self {
        let lists = [true, false].into_iter().filter_map(|is_private| read_drafts(&storage(is_private)?));
        let mut list: Vec<SavedDraft> = lists.flatten().collect();
        if let Some(tab_draft_index) = list.iter().position(SavedDraft::is_from_this_tab) {
            list[..=tab_draft_index].rotate_right(1);
        }
        Self { list: Rc::new(list), is_persistent: true }
    }

    /// Saves a draft, replacing the one whose text is `previous_text`. Returns `false` if writing to storage fails.
    pub fn save(&mut self, draft: &SavedDraft, previous_text: Option<&str>) -> bool {
        let insert_draft = |list: &mut Vec<SavedDraft>| {
            // Another draft can have the same text by chance, so only one is replaced.
            if let Some(index) =
                list.iter().position(|saved_draft| saved_draft.text == previous_text.unwrap_or(&draft.text))
            {
                list.remove(index);
            }
            list.retain(|saved_draft| !saved_draft.text.is_empty());
            list.insert(0, draft.clone());
            list.truncate(MAX_DRAFTS + usize::from(draft.text.is_empty()));
        };
        insert_draft(Rc::make_mut(&mut self.list));
        let write_to_storage = || {
            storage(true)?.set_item(TAB_DRAFT_KEY, &draft.tab_draft_id()).ok()?;
            let storage = storage(draft.is_private)?;
            // Read the list again, because another tab may have saved drafts in the meantime.
            let mut drafts = read_drafts(&storage)?;
            insert_draft(&mut drafts);
            let json = JSON::stringify(&to_js(&StoredDrafts { version: FORMAT_VERSION, drafts })).ok()?;
            storage.set_item(DRAFTS_KEY, &String::from(json)).ok()
        };
        !self.is_persistent || write_to_storage().is_some()
    }
}

pub(super) fn fingerprint(scenario: &Scenario) -> u32 {
    stable_hash(&scenario.to_text())
}

fn storage(is_private: bool) -> Option<Storage> {
    if is_private { window()?.session_storage() } else { window()?.local_storage() }.ok()?
}

/// Reads the stored drafts. Returns `None` if they have an unknown format and must not be overwritten.
fn read_drafts(storage: &Storage) -> Option<Vec<SavedDraft>> {
    let Some(json) = storage.get_item(DRAFTS_KEY).ok()?.and_then(|text| JSON::parse(&text).ok()) else {
        return Some(Vec::new());
    };
    serde_wasm_bindgen::from_value::<StoredDrafts>(json)
        .ok()
        .filter(|stored| stored.version == FORMAT_VERSION)
        .map(|stored| stored.drafts)
}
