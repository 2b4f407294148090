//! The data stored in `history.state`. It survives a reload, but unlike the URL it is never shared.

use js_sys::Array;
use monscope_core::lesson::Lesson;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{History, window};

use crate::browser::site::is_top_level;
use crate::browser::{Handover, StorageHandle};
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
        let (text, _) = read_state();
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

    /// Reloads the page at `address`, or else at its own. The data that is only in memory is passed on in the state,
    /// which no other page can read: the values of `storage` in a fourth field of the text, and the cases beside it.
    pub(super) fn reload(&self, storage: &StorageHandle, address: Option<&str>) {
        let Some(window) = window() else { return };
        let Ok(history) = window.history() else { return };

        let text = format!("{} {}", self.to_text(), storage.handover());
        let state = Array::of2(&text.into(), &storage.backend().case_handover.borrow());
        if history.replace_state_with_url(&state, "", address).is_ok() {
            storage.backend().is_reloading.set(true);
            let _ = window.location().reload();
        }
    }

    /// Removes and returns the data that [`Self::reload`] has passed on.
    pub(crate) fn take_handover() -> Handover {
        let (text, cases) = read_state();
        let Some(values) = text.splitn(4, ' ').nth(3) else { return Handover::default() };

        if let Some(history) = window().and_then(|window| window.history().ok()) {
            let _ = history.replace_state(&Self::current().to_js(), "");
        }
        Handover { values: values.to_owned(), cases }
    }
}

/// Returns the text of the state, and the cases if it has any. A frame has a state only after a change of language.
fn read_state() -> (String, JsValue) {
    let state = window().and_then(|window| window.history().ok()?.state().ok()).unwrap_or_default();
    match state.dyn_ref::<Array>() {
        Some(pair) => (pair.get(0).as_string().unwrap_or_default(), pair.get(1)),
        None => (state.as_string().unwrap_or_default(), JsValue::UNDEFINED),
    }
}

pub(super) fn top_level_history() -> Option<History> {
    if is_top_level() { window()?.history().ok() } else { None }
}
