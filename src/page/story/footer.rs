//! The row of buttons at the bottom of the story. The primary button is one element that never moves.

use monscope_core::lesson::outline::{LearnEntry, story_after};
use monscope_core::lesson::{Command, Phase};
use monscope_core::player::Player;
use monscope_core::text::Phrase;
use yew::prelude::*;

use super::recorder::ProgressRecorder;
use super::{StoryPosition, command_callback, content, hides_controls, is_welcome_step};
use crate::course::next::{CoursePosition, Destination, follows_path};
use crate::phrase;
use crate::state::{Change, PageHandle};
use crate::widgets::step_buttons;

/// The label and the handler of the primary button.
type PrimaryAction = (String, Callback<MouseEvent>);

pub(super) fn view(
    page: &PageHandle,
    position: &StoryPosition,
    placement: Option<&CoursePosition>,
    path_destination: Option<&Destination>,
) -> Html {
    let lang = page.lang;
    let extra = html! { <>{ secondary_control(page, position) }<ProgressRecorder position={position.clone()} /></> };

    if position.follows_script() {
        let can_go_back = position.is_after_first_step() || position.is_in_transition;
        let on_back = can_go_back.then(|| command_callback(page, Command::Back));
        let action = if position.is_at_end {
            final_action(page, placement, path_destination)
        } else {
            step_action(page, position)
        };
        let main = action.map(|(label, onclick)| (label, Some(onclick)));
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

/// Returns the primary button before the last step, if there is one.
fn step_action(page: &PageHandle, position: &StoryPosition) -> Option<PrimaryAction> {
    let phrase = match position.phase {
        Phase::Question(_) if page.is_presenting => phrase::QuestionReveal,
        // Show no button at a question, so that a late click meant for "Skip ahead" cannot reveal the answer.
        Phase::Question(_) => return None,
        _ if position.is_advancing => phrase::StorySkip,
        _ => phrase::StoryContinue,
    };
    Some((page.lang.owned(phrase), command_callback(page, Command::Next)))
}

/// Returns the primary button on the last step. There is none while the path is being fetched.
fn final_action(
    page: &PageHandle,
    placement: Option<&CoursePosition>,
    path_destination: Option<&Destination>,
) -> Option<PrimaryAction> {
    let destination = if follows_path(page) { Some(path_destination?.clone()) } else { next_in_order(page, placement) };
    Some(match destination {
        Some(destination) => (destination.label(page.lang), destination.on_click(page)),
        None => (page.lang.owned(phrase::StoryRestart), command_callback(page, Command::GoTo(0))),
    })
}

/// Returns what follows off the path: the next lesson of the same course, or the next built-in story.
fn next_in_order(page: &PageHandle, placement: Option<&CoursePosition>) -> Option<Destination> {
    let story = page.run.with_player(Player::built_in);
    let next_entry = match placement {
        Some(placement) => placement.next_lesson.clone(),
        None => story.and_then(story_after).map(LearnEntry::Story),
    };
    if let Some(entry) = next_entry {
        return Some(Destination::Entry(entry));
    }
    if !can_navigate(page) {
        return None;
    }

    let is_last_of_series = placement.is_some() || story.is_some();
    Some(if is_last_of_series { Destination::Sandbox } else { Destination::List })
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
        return Html::default();
    }

    let story = page.run.story();
    let is_note = position.phase == Phase::Note;
    if is_note && story.is_question_open() {
        // The next question is at this instant, and the controls would reveal its answer.
        return Html::default();
    }

    // The tasks take the place of exploring.
    let offers_tasks = position.is_at_end && !content::tasks(page).is_empty();
    if story.has_questions() && page.parts.has_all() && !offers_tasks {
        return explore_button(page);
    }
    if is_note && !story.has_questions() && !position.is_at_end {
        return auto_advance_checkbox(page);
    }
    if is_note && position.is_at_end && can_navigate(page) && content::related_story(page).is_some() {
        return text_button(page, phrase::LearnAll, Destination::List.on_click(page));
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
