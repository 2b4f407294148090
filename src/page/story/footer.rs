//! The row of buttons at the bottom of the story. The primary button is one element that never moves.

use monscope_core::lesson::{Command, Lesson, Phase, TaskStatus};
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::view::wording::{Phrase, Said};
use yew::prelude::*;

use super::course::{self, CoursePosition};
use super::storage::ProgressRecorder;
use super::{StoryPosition, command_callback, content};
use crate::page::browser::icon;
use crate::page::state::{Change, PageHandle, SANDBOX_START, View, sandbox_scenario};

pub(super) fn view(page: &PageHandle, position: &StoryPosition, placement: Option<&CoursePosition>) -> Html {
    let lang = page.lang;
    let back_label = lang.say(Phrase::StoryBack);
    let primary_button = match primary_action(page, position, placement) {
        Some((label, onclick)) => {
            let is_task_unsolved = matches!(&position.phase, Phase::Task(_, status) if *status != TaskStatus::Solved);
            let class = classes!("primary", if is_task_unsolved { "line" } else { "solid" });
            html! { <button type="button" {class} {onclick}><span>{ label.text(lang) }</span></button> }
        }
        // Show no button at a question, so that a late click meant for "Skip ahead" cannot reveal the answer.
        None => html! { <span class="story-hint">{ lang.say(Phrase::QuestionNoPenalty) }</span> },
    };
    html! {
        <div class="story-foot">
            if position.follows_script() {
                <button type="button" class="line icon-only" aria-label={back_label} title={back_label}
                    disabled={position.step_index.unwrap_or(0) == 0} onclick={command_callback(page, Command::Back)}>
                    { icon::BACK.view() }
                </button>
            }
            { primary_button }
            { secondary_control(page, position) }
            <ProgressRecorder position={position.clone()} />
        </div>
    }
}

fn primary_action(
    page: &PageHandle,
    position: &StoryPosition,
    placement: Option<&CoursePosition>,
) -> Option<(Said, Callback<MouseEvent>)> {
    let (phrase, command) = match position.phase {
        Phase::Left => (Phrase::StoryReturn, Command::Return),
        Phase::Task(..) => (Phrase::TaskLeave, Command::Return),
        Phase::Question(_) if page.is_presenting => (Phrase::QuestionReveal, Command::Next),
        Phase::Question(_) => return None,
        _ if position.is_at_end() => return Some(final_step_action(page, placement)),
        _ if position.is_advancing => (Phrase::StorySkip, Command::Next),
        _ => (Phrase::StoryContinue, Command::Next),
    };
    Some((phrase.into(), command_callback(page, command)))
}

/// Returns the label and handler of the primary button on the last step.
fn final_step_action(page: &PageHandle, placement: Option<&CoursePosition>) -> (Said, Callback<MouseEvent>) {
    let is_last_story = page.run.with_player(|player| player.built_in()) == GALLERY.last();
    if let Some(title) = placement.and_then(|placement| placement.next_title.as_ref()) {
        (Phrase::LessonNext.with("title", title), page.callback(|page, _| course::open_next(page)))
    } else if can_navigate(page) && (placement.is_some() || is_last_story) {
        let label = Phrase::LessonNext.with("title", page.lang.say(Phrase::NavSandbox));
        (label, page.callback(|page, _| page.open(sandbox_scenario(), SANDBOX_START)))
    } else if let Some(entry) = content::related_stories(page).first().copied() {
        let label = Phrase::StoryNextTitle.with("title", page.lang.told(entry.headline()));
        (label, page.callback(move |page, _| page.open_built_in(entry)))
    } else if can_navigate(page) {
        (Phrase::LearnAll.into(), on_show_list(page))
    } else {
        (Phrase::StoryRestart.into(), command_callback(page, Command::GoTo(0)))
    }
}

fn can_navigate(page: &PageHandle) -> bool {
    page.parts.has_top_bar() && !page.is_presenting
}

fn on_show_list(page: &PageHandle) -> Callback<MouseEvent> {
    page.callback(|page, _| {
        page.run.set_playing(false);
        page.dispatch(Change::View(View::Lessons));
    })
}

fn secondary_control(page: &PageHandle, position: &StoryPosition) -> Html {
    let render_button = |phrase: Phrase, command: Command| {
        let onclick = command_callback(page, command);
        // The key keeps yew from reusing a focused button for a different command.
        html! { <button key={phrase.id()} type="button" class="text-button" {onclick}>
            { page.lang.say(phrase) }
        </button> }
    };
    match position.phase {
        Phase::Task(ask_index, _) => render_button(Phrase::TaskRetry, Command::StartTask(ask_index)),
        Phase::Question(_) if !page.is_presenting => render_button(Phrase::QuestionSkip, Command::Next),
        Phase::Note if !position.is_advancing && !page.run.story().with_lesson(Lesson::due_questions).is_empty() => {
            render_button(Phrase::LessonReplay, Command::Replay)
        }
        Phase::Note if !page.run.story().has_questions() && !position.is_at_end() => html! {
            <label class="check">
                <input type="checkbox" checked={page.auto_advance}
                    onclick={page.on_click(Change::AutoAdvance(!page.auto_advance))} />
                { page.lang.say(Phrase::StoryByItself) }
            </label>
        },
        Phase::Note if position.is_at_end() && can_navigate(page) && !content::related_stories(page).is_empty() => {
            html! {
                <button type="button" class="text-button" onclick={on_show_list(page)}>
                    { page.lang.say(Phrase::LearnAll) }
                </button>
            }
        }
        _ => Html::default(),
    }
}
