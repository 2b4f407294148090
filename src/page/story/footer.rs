//! The row of buttons at the bottom of the story. The primary button is one element that never moves.

use monscope_core::lesson::{Command, Phase};
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::{LocalizedText, Phrase};
use yew::prelude::*;

use super::course::CoursePosition;
use super::recorder::ProgressRecorder;
use super::{StoryPosition, command_callback, content, course, hides_controls, is_welcome_step, list, on_show_list};
use crate::phrase;
use crate::state::{Change, PageHandle, SANDBOX_START, sandbox_scenario};
use crate::widgets::step_buttons;

pub(super) fn view(page: &PageHandle, position: &StoryPosition, placement: Option<&CoursePosition>) -> Html {
    let lang = page.lang;
    let extra = html! { <>{ secondary_control(page, position) }<ProgressRecorder position={position.clone()} /></> };

    if position.follows_script() {
        let can_go_back = position.is_after_first_step() || position.is_in_transition;
        let on_back = can_go_back.then(|| command_callback(page, Command::Back));
        let main = primary_action(page, position, placement).map(|(label, onclick)| (label.text(lang), Some(onclick)));
        return step_buttons(lang, on_back, main, extra);
    }

    let label = if position.phase == Phase::OffScript { phrase::StoryReturn } else { phrase::TaskLeave };
    let style = if position.is_task_solved() { "solid" } else { "line" };
    html! {
        <div class="story-foot">
            <button type="button" class={classes!("primary", style)}
                onclick={command_callback(page, Command::Return)}>{ lang.text(label) }</button>
            { extra }
        </div>
    }
}

/// Returns the label and handler of the primary button, if there is one.
fn primary_action(
    page: &PageHandle,
    position: &StoryPosition,
    placement: Option<&CoursePosition>,
) -> Option<(LocalizedText, Callback<MouseEvent>)> {
    if position.is_at_end() {
        return Some(final_step_action(page, placement));
    }

    let phrase = match position.phase {
        Phase::Question(_) if page.is_presenting => phrase::QuestionReveal,
        // Show no button at a question, so that a late click meant for "Skip ahead" cannot reveal the answer.
        Phase::Question(_) => return None,
        _ if position.is_advancing => phrase::StorySkip,
        _ => phrase::StoryContinue,
    };
    Some((phrase.into(), command_callback(page, Command::Next)))
}

/// Returns the label and handler of the primary button on the last step.
fn final_step_action(page: &PageHandle, placement: Option<&CoursePosition>) -> (LocalizedText, Callback<MouseEvent>) {
    if let Some(title) = placement.and_then(|placement| placement.next_title.as_ref()) {
        return (phrase::LessonNext.with("title", title), page.callback(|page, _| course::open_next(page)));
    }

    // Since no lesson follows, a lesson that has a place in a course is its last.
    let is_last_lesson = placement.is_some();
    let is_last_story = page.run.with_player(|player| player.built_in()) == GALLERY.last();
    if can_navigate(page) && (is_last_lesson || is_last_story) {
        let label = phrase::LessonNext.with("title", page.lang.text(phrase::NavSandbox));
        return (label, page.callback(|page, _| page.open(sandbox_scenario(), SANDBOX_START)));
    }

    if let Some(entry) = content::related_stories(page).first().copied() {
        let label = phrase::StoryNextTitle.with("title", page.lang.translate_built_in(entry.headline()));
        return (label, page.callback(move |page, _| page.open_built_in(entry)));
    }

    if can_navigate(page) {
        (phrase::LearnAll.into(), on_show_list(page))
    } else {
        (phrase::StoryRestart.into(), command_callback(page, Command::GoTo(0)))
    }
}

/// Whether the footer may lead to another mode of the page.
fn can_navigate(page: &PageHandle) -> bool {
    page.parts.has_top_bar() && !page.is_presenting
}

/// Renders the control that follows the primary button, if there is one.
fn secondary_control(page: &PageHandle, position: &StoryPosition) -> Html {
    if let Phase::Task(question_index, _) = position.phase {
        return text_button(page, phrase::TaskRetry, command_callback(page, Command::StartTask(question_index)));
    }
    if page.is_presenting || position.phase == Phase::OffScript {
        return Html::default();
    }
    if let Phase::Question(question_index) = position.phase {
        return skip_question_control(page, question_index);
    }

    if is_welcome_step(page, position) {
        return list::primer_link(page);
    }

    let story = page.run.story();
    let is_note = position.phase == Phase::Note;
    if is_note && story.is_question_open() {
        // The next question is at this instant, and the controls would reveal its answer.
        return Html::default();
    }

    // The tasks take the place of exploring.
    let offers_tasks = position.is_at_end() && !content::tasks(page).is_empty();
    if story.has_questions() && page.parts.has_all() && !offers_tasks {
        return explore_button(page);
    }
    if is_note && !story.has_questions() && !position.is_at_end() {
        return auto_advance_checkbox(page);
    }
    if is_note && position.is_at_end() && can_navigate(page) && !content::related_stories(page).is_empty() {
        return text_button(page, phrase::LearnAll, on_show_list(page));
    }
    Html::default()
}

fn skip_question_control(page: &PageHandle, question_index: usize) -> Html {
    html! {
        // The key keeps yew from reusing a focused button for a different command.
        <key={question_index}>
            if question_index == 0 { <span class="story-hint">{ page.lang.text(phrase::QuestionNoPenalty) }</span> }
            { text_button(page, phrase::QuestionSkip, command_callback(page, Command::Next)) }
        </>
    }
}

/// Renders the button that shows or hides the controls that a lesson leaves out.
fn explore_button(page: &PageHandle) -> Html {
    let is_hidden = hides_controls(page);
    let label = if is_hidden { phrase::LessonExplore } else { phrase::LessonHideTools };
    text_button(page, label, page.on_click(Change::Explore(is_hidden)))
}

fn auto_advance_checkbox(page: &PageHandle) -> Html {
    html! {
        <label class="check">
            <input type="checkbox" checked={page.auto_advance}
                onclick={page.on_click(Change::AutoAdvance(!page.auto_advance))} />
            { page.lang.text(phrase::StoryByItself) }
        </label>
    }
}

fn text_button(page: &PageHandle, label: Phrase, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="text-button" {onclick}>{ page.lang.text(label) }</button> }
}
