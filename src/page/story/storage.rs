//! Keeps the learner's progress in the browser. Lessons also work where storage is refused.

use monscope_core::lesson::Progress;
use web_sys::{Storage, window};

const KEY: &str = "monscope-guesses";

fn storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}

pub(super) fn load() -> Progress {
    storage().and_then(|storage| storage.get_item(KEY).ok()?).map(|json| Progress::parse(&json)).unwrap_or_default()
}

pub(super) fn save(progress: &Progress) {
    let _ = storage().map(|storage| storage.set_item(KEY, &progress.to_json()));
}

pub(super) fn clear() {
    let _ = storage().map(|storage| storage.remove_item(KEY));
}
