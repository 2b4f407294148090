//! The data stored in `history.state`. It survives a reload, but unlike the URL it is never shared.

use monscope_core::lesson::Lesson;
use wasm_bindgen::JsValue;
use web_sys::{History, window};

use super::is_top_level;
use crate::page::state::RunHandle;

#[derive(Clone, Default, PartialEq)]
pub struct EntryState {
    /// The position in the tab's history. `None` if the page has not written this entry yet.
    pub(super) index: Option<u32>,
    /// The user's progress in the current lesson, as encoded by [`Lesson::bookmark`].
    pub lesson: String,
}

impl EntryState {
    pub(super) fn new(index: Option<u32>, run: &RunHandle) -> Self {
        Self { index, lesson: run.story().with_lesson(Lesson::bookmark) }
    }

    pub fn current() -> Self {
        let text = history().and_then(|history| history.state().ok()?.as_string()).unwrap_or_default();
        let (index, lesson) = text.split_once(' ').unwrap_or_default();
        Self { index: index.parse().ok(), lesson: lesson.to_owned() }
    }

    pub(super) fn to_js(&self) -> JsValue {
        format!("{} {}", self.index.map(|index| index.to_string()).unwrap_or_default(), self.lesson).into()
    }
}

pub(super) fn history() -> Option<History> {
    window()?.history().ok().filter(|_| is_top_level())
}
