//! Format 1 of the drafts: one list without ids in each storage area. A draft leaves the list only after it has been
//! stored in the current format, so that a migration in full storage loses nothing.

use monscope_core::text::stable_hash;
use serde_json::{Value, json};

use super::{AREAS, DraftContent};
use crate::storage::{Area, Backend};

const LIST_KEY: &str = "monscope-drafts";

/// Returns the drafts, most recently edited first.
pub(super) fn read(storage: &impl Backend) -> Vec<DraftContent> {
    let entries = AREAS.into_iter().filter_map(|area| read_list(storage, area)).flatten();
    entries.filter_map(|entry| DraftContent::from_json(&entry)).collect()
}

pub(super) fn remove(storage: &impl Backend, content: &DraftContent) {
    let Some(mut entries) = read_list(storage, content.area()) else { return };
    entries.retain(|entry| entry["text"] != content.text);
    if entries.is_empty() {
        storage.remove(content.area(), LIST_KEY);
    } else if let Ok(list) = serde_json::to_string(&json!({ "version": 1, "drafts": entries })) {
        storage.set(content.area(), LIST_KEY, &list);
    }
}

/// Returns the value by which a tab identified this draft as its own.
pub(super) fn tab_marker(content: &DraftContent) -> String {
    format!("1 {}", stable_hash(&content.text))
}

fn read_list(storage: &impl Backend, area: Area) -> Option<Vec<Value>> {
    let text = storage.get(area, LIST_KEY)?;
    let json: Value = serde_json::from_str(&text).ok()?;
    if json["version"] != 1 {
        return None;
    }
    json["drafts"].as_array().cloned()
}
