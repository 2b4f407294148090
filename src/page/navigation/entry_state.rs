//! The data stored in `history.state`. It survives a reload, but unlike the URL it is never shared.

use monscope_core::lesson::Lesson;
use wasm_bindgen::JsValue;
use web_sys::{History, window};

use super::is_top_level;
use crate::page::state::RunHandle;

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
        // A frame has a state only after a change of language.
        let text = window().and_then(|window| window.history().ok()?.state().ok()?.as_string()).unwrap_or_default();

        let mut fields = text.split(' ');
        let index = fields.next().unwrap_or_default().parse().ok();
        let lesson_bookmark = fields.next().unwrap_or_default().to_owned();
        let practice_bookmark = fields.next().unwrap_or_default().to_owned();
        Self { index, lesson_bookmark, practice_bookmark }
    }

    pub(super) fn to_js(&self) -> JsValue {
        let index = self.index.map(|index| index.to_string()).unwrap_or_default();
        format!("{index} {} {}", self.lesson_bookmark, self.practice_bookmark).into()
    }
}

pub(super) fn top_level_history() -> Option<History> {
    if is_top_level() { window()?.history().ok() } else { None }
}
