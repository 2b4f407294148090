//! Saves the learner's progress in local storage. Lessons still work if storage is unavailable.

use std::cell::RefCell;

use monscope_core::lesson::{Phase, Progress, TaskStatus};
use web_sys::{Storage, window};
use yew::prelude::*;

use super::{StoryPosition, course};
use crate::page::state::{PageHandle, use_page};

const PROGRESS_KEY: &str = "monscope-guesses";

thread_local! {
    /// The progress that the browser refused to store, as in a sandboxed frame. A lesson's score still needs it.
    static UNSTORED: RefCell<Option<Progress>> = const { RefCell::new(None) };
}

fn storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}

pub(super) fn load() -> Progress {
    UNSTORED.with_borrow(Clone::clone).or_else(read_stored).unwrap_or_default()
}

fn read_stored() -> Option<Progress> {
    let json = storage()?.get_item(PROGRESS_KEY).ok().flatten()?;
    Some(Progress::parse(&json))
}

pub(super) fn save(progress: &Progress) {
    let is_stored = storage().is_some_and(|storage| storage.set_item(PROGRESS_KEY, &progress.to_json()).is_ok());
    UNSTORED.set(if is_stored { None } else { Some(progress.clone()) });
}

pub(super) fn clear() {
    UNSTORED.set(None);
    if let Some(storage) = storage() {
        let _ = storage.remove_item(PROGRESS_KEY);
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ProgressRecorderProps {
    pub(super) position: StoryPosition,
}

/// An invisible component that saves progress when a task is solved or the last step is reached.
#[component]
pub(super) fn ProgressRecorder(ProgressRecorderProps { position }: &ProgressRecorderProps) -> Html {
    let page = use_page();
    use_effect_with(position.clone(), move |position| record_progress(&page, position));
    Html::default()
}

fn record_progress(page: &PageHandle, position: &StoryPosition) {
    let mut progress = load();
    if let Phase::Task(question_index, TaskStatus::Solved) = position.phase {
        let src = page.run.src();
        page.run.with_player(|player| progress.record_solved(player.scenario(), src.as_deref(), question_index));
        save(&progress);
        return;
    }

    // An embedded story with no link to the Learn list stores nothing on the host site.
    let may_store = page.parts.has_top_bar() || page.run.story().has_questions();
    if position.is_at_end()
        && may_store
        && let Some(id) = course::entry_id(page)
    {
        progress.record_finished(&id);
        save(&progress);
    }
}
