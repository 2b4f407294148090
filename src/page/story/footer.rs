//! The row of buttons at the bottom of the story. The primary button is one element that never moves.

use monscope_core::lesson::{Command, Phase, TaskStatus};
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::view::wording::{Phrase, Said};
use yew::prelude::*;

use super::course::{self, CoursePosition};
use super::storage::ProgressRecorder;
use super::{StoryPosition, command_callback, content, hides_controls};
use crate::page::state::{Change, PageHandle, SANDBOX_START, View, sandbox_scenario};
use crate::page::widgets::step_buttons;

pub(super) fn view(page: &PageHandle, position: &StoryPosition, placement: Option<&CoursePosition>) -> Html {
    let lang = page.lang;
    let extra = html! { <>{ secondary_control(page, position) }<ProgressRecorder position={position.clone()} /></> };
    if position.follows_script() {
        let can_go_back = position.step_index > Some(0) || position.is_in_transition;
        let main = primary_action(page, position, placement).map(|(label, onclick)| (label.text(lang), Some(onclick)));
        return step_buttons(lang, can_go_back.then(|| command_callback(page, Command::Back)), main, extra);
    }
    let label = if position.phase == Phase::Left { Phrase::StoryReturn } else { Phrase::TaskLeave };
    let is_solved = matches!(position.phase, Phase::Task(_, TaskStatus::Solved));
    html! {
        <div class="story-foot">
            <button type="button" class={classes!("primary", if is_solved { "solid" } else { "line" })}
                onclick={command_callback(page, Command::Return)}>{ lang.say(label) }</button>
            { extra }
        </div>
    }
}

fn primary_action(
    page: &PageHandle,
    position: &StoryPosition,
    placement: Option<&CoursePosition>,
) -> Option<(Said, Callback<MouseEvent>)> {
    let phrase = match position.phase {
        Phase::Question(_) if page.is_presenting => Phrase::QuestionReveal,
        // Show no button at a question, so that a late click meant for "Skip ahead" cannot reveal the answer.
        Phase::Question(_) => return None,
        _ if position.is_at_end() => return Some(final_step_action(page, placement)),
        _ if position.is_advancing => Phrase::StorySkip,
        _ => Phrase::StoryContinue,
    };
    Some((phrase.into(), command_callback(page, Command::Next)))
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
    let render_button = |phrase: Phrase, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="text-button" {onclick}>{ page.lang.say(phrase) }</button> }
    };
    // The tasks take the place of exploring.
    let offers_tasks = position.is_at_end() && !content::tasks(page).is_empty();
    match position.phase {
        Phase::Task(index, _) => render_button(Phrase::TaskRetry, command_callback(page, Command::StartTask(index))),
        _ if page.is_presenting => Html::default(),
        Phase::Question(index) => html! {
            // The key keeps yew from reusing a focused button for a different command.
            <key={index}>
                if index == 0 { <span class="story-hint">{ page.lang.say(Phrase::QuestionNoPenalty) }</span> }
                { render_button(Phrase::QuestionSkip, command_callback(page, Command::Next)) }
            </>
        },
        // The next question is at this instant, and the controls would reveal its answer.
        Phase::Note if page.run.story().is_question_open() => Html::default(),
        Phase::Note | Phase::Answered(_)
            if page.run.story().has_questions() && page.parts.has_all() && !offers_tasks =>
        {
            let is_hidden = hides_controls(page);
            let label = if is_hidden { Phrase::LessonExplore } else { Phrase::LessonHideTools };
            render_button(label, page.on_click(Change::Explore(is_hidden)))
        }
        Phase::Note if !page.run.story().has_questions() && !position.is_at_end() => html! {
            <label class="check">
                <input type="checkbox" checked={page.auto_advance}
                    onclick={page.on_click(Change::AutoAdvance(!page.auto_advance))} />
                { page.lang.say(Phrase::StoryByItself) }
            </label>
        },
        Phase::Note if position.is_at_end() && can_navigate(page) && !content::related_stories(page).is_empty() => {
            render_button(Phrase::LearnAll, on_show_list(page))
        }
        _ => Html::default(),
    }
}
