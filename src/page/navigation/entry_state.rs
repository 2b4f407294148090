//! The data stored in `history.state`. It survives a reload, but unlike the URL it is never shared.

use monscope_core::lesson::Lesson;
use wasm_bindgen::JsValue;
use web_sys::{History, window};

use crate::browser::StorageHandle;
use crate::browser::site::is_top_level;
use crate::state::RunHandle;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct EntryState {
    /// The position in the tab's history. `None` if the page has not written this entry yet.
    pub index: Option<u32>,
    /// The user's progress in the current lesson, as encoded by [`Lesson::bookmark`].
    pub lesson_bookmark: String,
    /// The state of Practice, or empty.
    pub practice_bookmark: String,
}

impl EntryState {
    pub(super) fn new(index: Option<u32>, run: &RunHandle) -> Self {
        let practice_bookmark = run.practice(|practice, _| practice.bookmark().to_owned()).unwrap_or_default();
        Self { index, lesson_bookmark: run.story().with_lesson(Lesson::bookmark), practice_bookmark }
    }

    pub(crate) fn current() -> Self {
        let text = state_text();
        let mut fields = text.split(' ');
        let index = fields.next().unwrap_or_default().parse().ok();
        let lesson_bookmark = fields.next().unwrap_or_default().to_owned();
        let practice_bookmark = fields.next().unwrap_or_default().to_owned();
        Self { index, lesson_bookmark, practice_bookmark }
    }

    pub(super) fn to_js(&self) -> JsValue {
        self.to_text().into()
    }

    fn to_text(&self) -> String {
        let index = self.index.map(|index| index.to_string()).unwrap_or_default();
        format!("{index} {} {}", self.lesson_bookmark, self.practice_bookmark)
    }

    /// Reloads the page at `address`, or else at its own. The values that `storage` has only in memory are passed on in
    /// a fourth field of the state, which no other page can read.
    pub(super) fn reload(&self, storage: &StorageHandle, address: Option<&str>) {
        let Some(window) = window() else { return };
        let Ok(history) = window.history() else { return };

        let state = format!("{} {}", self.to_text(), storage.handover());
        if history.replace_state_with_url(&state.into(), "", address).is_ok() {
            // Leaving now loses nothing, so the browser must not ask.
            storage.clear_unstored();
            let _ = window.location().reload();
        }
    }

    /// Removes and returns the values that [`Self::reload`] has passed on.
    pub(crate) fn take_handover() -> String {
        let handover = state_text().splitn(4, ' ').nth(3).unwrap_or_default().to_owned();
        if !handover.is_empty()
            && let Some(history) = window().and_then(|window| window.history().ok())
        {
            let _ = history.replace_state(&Self::current().to_js(), "");
        }
        handover
    }
}

/// A frame has a state only after a change of language.
fn state_text() -> String {
    window().and_then(|window| window.history().ok()?.state().ok()?.as_string()).unwrap_or_default()
}

pub(super) fn top_level_history() -> Option<History> {
    if is_top_level() { window()?.history().ok() } else { None }
}
