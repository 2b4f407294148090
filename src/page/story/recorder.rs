//! Records the learner's progress as they go through a lesson.

use monscope_core::lesson::{Lesson, Phase, TaskStatus};
use yew::prelude::*;

use super::StoryPosition;
use crate::course;
use crate::state::{Effort, PageHandle, use_page};

#[derive(PartialEq, Properties)]
pub(super) struct ProgressRecorderProps {
    pub(super) position: StoryPosition,
}

/// An invisible component that saves progress when an answer is revealed, a task is solved or the last step is reached.
#[component]
pub(super) fn ProgressRecorder(ProgressRecorderProps { position }: &ProgressRecorderProps) -> Html {
    let page = use_page();
    use_effect_with(position.clone(), move |position| record_progress(&page, position));
    Html::default()
}

fn record_progress(page: &PageHandle, position: &StoryPosition) {
    record_revealed_answers(page);

    if let Phase::Task(question_index, TaskStatus::Solved) = position.phase {
        let src = page.run.src();
        page.update_progress(Effort::Earned, |progress| {
            page.run.with_player(|player| progress.record_solved(player.scenario(), src.as_deref(), question_index));
        });
    }

    // An embedded story with no link to the Learn list stores nothing on the host site.
    let may_store = page.parts.has_top_bar() || page.run.story().has_questions();
    if position.is_at_end
        && may_store
        && let Some(id) = course::entry_id(page)
    {
        page.update_progress(Effort::Finished, |progress| progress.record_finished(&id));
    }
}

/// Records the answers that the learner sees without having guessed, so that a later guess does not count as the first.
pub(super) fn record_revealed_answers(page: &PageHandle) {
    for question_index in page.run.story().with_lesson(Lesson::revealed_questions) {
        record_answer(page, question_index, None);
    }
}

/// `answer` is `None` if the correct answer was revealed.
pub(super) fn record_answer(page: &PageHandle, question_index: usize, answer: Option<usize>) {
    let src = page.run.src();
    let effort = if answer.is_some() { Effort::Earned } else { Effort::Revealed };
    page.update_progress(effort, |progress| {
        page.run.with_player(|player| progress.record(player.scenario(), src.as_deref(), question_index, answer));
    });
}
