//! Stories, lessons and the list of lessons. The logic is in `monscope_core::lesson`.

mod click_guard;
mod content;
mod effects;
mod footer;
mod list;
mod practice;
mod presenter;
mod recorder;
mod ways_in;

use monscope_core::lesson::screens::Screen;
use monscope_core::lesson::{Command, Lesson, Phase, TaskStatus, answer_labels};
use monscope_core::mon::MonId;
use monscope_core::text::{Lang, Phrase};
use monscope_view::page_url::PageUrl;
use monscope_view::source::Direction;
use monscope_view::wording::caption::title;
use web_sys::Element;
use yew::prelude::*;

use crate::course::next::{CoursePosition, Destination, use_path_destination, use_placement};
use crate::state::{Change, FirstScreen, PageHandle, Tool, View, use_page, use_run};
use crate::widgets::Slider;
use crate::{course, panels, phrase};
pub(crate) use list::Course;
pub(crate) use practice::PracticeView;
pub(crate) use presenter::PresenterText;

/// Where the reader is in the story.
#[derive(Clone, PartialEq)]
struct StoryPosition {
    phase: Phase,
    screen: Screen,
    /// The index of the current screen, which the page calls a step, or `None` before the first.
    step_index: Option<usize>,
    step_count: usize,
    /// Whether this is the last step, and its question, if any, has been answered.
    is_at_end: bool,
    /// Whether the run is playing toward the next step.
    is_advancing: bool,
    /// Whether a lesson is between two steps, where neither one's text describes the cluster.
    is_in_transition: bool,
}

impl StoryPosition {
    fn from_page(page: &PageHandle) -> Self {
        let is_playing = page.run.is_playing();
        page.run.story().with_lesson(|lesson, player| Self {
            phase: lesson.screen_phase(player),
            screen: lesson.screen(player).cloned().unwrap_or_default(),
            step_index: lesson.screen_index(player),
            step_count: lesson.screens().len(),
            is_at_end: lesson.is_at_end(player),
            is_advancing: is_playing && !lesson.is_looping(),
            is_in_transition: !player.scenario().questions.is_empty() && lesson.is_between_steps(player),
        })
    }

    /// Whether the story's script controls the run, rather than the learner.
    const fn follows_script(&self) -> bool {
        !matches!(self.phase, Phase::Task(..) | Phase::OffScript)
    }

    const fn is_task_solved(&self) -> bool {
        matches!(self.phase, Phase::Task(_, TaskStatus::Solved))
    }

    const fn is_note_or_answered(&self) -> bool {
        matches!(self.phase, Phase::Note | Phase::Answered(_))
    }

    fn is_after_first_step(&self) -> bool {
        self.step_index.is_some_and(|step| step > 0)
    }

    /// Whether another step follows, and the story can go there without an answer from the learner.
    fn can_continue(&self) -> bool {
        self.is_note_or_answered() && !self.is_at_end
    }
}

/// Whether the page shows only a lesson's text, the cluster and the timeline. False if `show` lists the parts.
pub(crate) fn hides_controls(page: &PageHandle) -> bool {
    let story = page.run.story();
    let needs_controls = page.is_exploring || page.tool != Tool::Select || panels::is_expanded(page);
    page.view == View::Run && page.parts.has_all() && story.has_questions() && story.is_followed() && !needs_controls
}

/// Whether this is the first step of the first screen, which tells a newcomer how to start.
fn is_welcome_step(page: &PageHandle, position: &StoryPosition) -> bool {
    page.first_screen == FirstScreen::Reduced && !position.is_after_first_step()
}

#[derive(PartialEq, Properties)]
pub(crate) struct StoryProps {
    /// Returns a link to the standalone page.
    pub page_url: Callback<PageUrl, Option<String>>,
}

#[component]
pub(crate) fn Story(StoryProps { page_url }: &StoryProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().redraws);
    let section_ref = use_node_ref();
    let text_ref = use_node_ref();
    let position = StoryPosition::from_page(page);
    let placement = use_placement(page);
    let path_destination = use_path_destination(page);
    effects::use_playback(page, &position);
    effects::use_answer_events(page, &section_ref);
    effects::use_lesson_attribute(page, &section_ref);
    effects::use_step_focus(page, &section_ref, &position);
    effects::use_scrolling(&text_ref, (position.step_index, position.phase.clone(), page.run.revision().loads));

    let class = classes!(
        "story",
        page.run.story().has_questions().then_some("lesson"),
        if position.phase == Phase::OffScript { "left" } else { "stepped" },
    );

    html! {
        <>
            <section {class} part="story" aria-label={page.lang.text(phrase::StoryTitle)} ref={section_ref}>
                { render_header(page, &position, placement.as_ref()) }
                <div class="story-text" aria-live="polite" ref={text_ref}>
                    // Without the key, a screen reader would get only the words that differ from the previous step.
                    <key={position.step_index.unwrap_or(0)}>{ content::view(page, &position) }</>
                </div>
                { footer::view(page, &position, placement.as_ref(), path_destination.as_ref()) }
            </section>
            if page.first_screen == FirstScreen::Reduced && let Some(destination) = &path_destination {
                { ways_in::view(page, destination, page_url) }
            }
        </>
    }
}

fn render_header(page: &PageHandle, position: &StoryPosition, placement: Option<&CoursePosition>) -> Html {
    let lang = page.lang;
    let story_title = page.run.with_player(|player| title(player.scenario(), lang).to_owned());
    let is_draft = page.is_previewing_draft();
    let can_edit = is_draft || (page.parts.has_all() && page.parts.has_top_bar());
    let has_course = page.run.story().has_questions() && (placement.is_some() || course::built_in_path(lang).is_some());

    html! {
        <div class="story-head">
            <div class="story-title">
                <b>{ story_title }</b>
                if let Some(placement) = placement {
                    { " " }
                    <span>{ format_counter(phrase::LessonPlace, placement.index, placement.lesson_count, lang) }</span>
                }
            </div>
            <div class="story-links">
                if can_edit {
                    <button type="button" class="text-button" title={lang.text(phrase::EditorOpen)}
                        onclick={page.callback(|page, _| page.edit_story())}>
                        { lang.text(if is_draft { phrase::EditorReturn } else { phrase::EditorEdit }) }</button>
                }
                if has_course && !is_draft {
                    <button type="button" class="text-button" onclick={Destination::List.on_click(page)}>
                        { lang.text(phrase::LessonAll) }</button>
                }
            </div>
            if position.follows_script() {
                { render_steps_bar(page, position) }
            }
        </div>
    }
}

/// Renders one dot per step, the slider that selects a step, and the number of the current step.
fn render_steps_bar(page: &PageHandle, position: &StoryPosition) -> Html {
    let lang = page.lang;
    let current_step = position.step_index.unwrap_or(0);
    // Use the longer label in presenter mode, which hides the step dots that explain the bare numbers.
    let step_phrase = if page.is_presenting { phrase::StoryStep } else { phrase::StoryPlace };
    let render_step_dot = |step: usize| {
        let class = classes!((step < current_step).then_some("been"), (step == current_step).then_some("current"));
        html! { <li {class}></li> }
    };

    // The slider counts from 1.
    let on_change = page.callback(|page, step: usize| send_command(page, Command::GoTo(step.saturating_sub(1))));

    html! {
        <div class="steps-bar">
            <div class="dots">
                <ol aria-hidden="true">{ for (0..position.step_count).map(render_step_dot) }</ol>
                <Slider min={1} max={position.step_count} value={current_step + 1} {on_change}
                    label={lang.text(phrase::StorySteps)}
                    value_text={format_counter(phrase::StoryStep, current_step, position.step_count, lang)} />
            </div>
            <span>{ format_counter(step_phrase, current_step, position.step_count, lang) }</span>
        </div>
    }
}

/// Formats a position such as "2 of 5". `index` counts from 0.
fn format_counter(phrase: Phrase, index: usize, total: usize, lang: Lang) -> String {
    phrase.with("n", index as u64 + 1).with("all", total as u64).text(lang)
}

fn send_command(page: &PageHandle, command: Command) {
    if let Command::Answer(answer_index) = command
        && let Phase::Question(question_index) = page.run.story().with_lesson(Lesson::screen_phase)
    {
        recorder::record_answer(page, question_index, Some(answer_index));
    }
    page.run.story().send(command);
    // The next command can come before the next render.
    recorder::record_revealed_answers(page);

    if matches!(command, Command::StartTask(_) | Command::Return) {
        // Reset the selected monitor, event and tool, which belonged to the previous run.
        page.dispatch(Change::RunLoaded);
    }
}

fn command_callback(page: &PageHandle, command: Command) -> Callback<MouseEvent> {
    page.callback(move |page, event| {
        if click_guard::accept(&event, command) {
            send_command(page, command);
        }
    })
}

/// Answers the open question with a monitor, if that is one of its answers.
pub(crate) fn answer_with_monitor(page: &PageHandle, monitor: MonId) {
    let Phase::Question(question_index) = page.run.story().with_lesson(Lesson::phase) else { return };
    let labels = page.run.with_player(|player| answer_labels(player.scenario(), question_index, page.lang));
    if let Some(answer_index) = labels.iter().position(|label| label.monitor == Some(monitor)) {
        send_command(page, Command::Answer(answer_index));
    }
}

/// Returns the learner's score, if the page shows the last step of a lesson.
pub(crate) fn final_score(page: &PageHandle) -> Option<String> {
    // A presenter reveals the answers to a class, so the score would be misleading.
    let is_shown = page.run.story().has_questions() && !page.is_presenting && StoryPosition::from_page(page).is_at_end;
    if !is_shown {
        return None;
    }

    let progress = page.lesson_progress();
    let src = page.run.src();
    let is_finished = true;
    let scores = page.run.with_player(|player| progress.scores(player.scenario(), src.as_deref(), is_finished));
    if scores.is_empty() {
        return None;
    }

    let labels: Vec<String> = scores.iter().map(|score| score.text(page.lang)).collect();
    Some(labels.join(" · "))
}

/// Whether the text column is showing choices that the learner has not answered.
pub(crate) fn is_asking(page: &PageHandle) -> bool {
    match page.run.practice(|practice, _| practice.is_answered()) {
        Some(is_answered) => !is_answered,
        None => matches!(page.run.story().with_lesson(Lesson::screen_phase), Phase::Question(_)),
    }
}

/// Goes back or continues in whatever the text column shows. `source` is the element that received the key.
pub(crate) fn turn_step(page: &PageHandle, source: &Element, direction: Direction) {
    let story = page.run.story();
    if page.run.is_practicing() {
        practice::turn_step(page, source, direction);
    } else if story.is_followed() || story.is_task_open() {
        let command = match direction {
            Direction::Back => Command::Back,
            Direction::Forward => Command::Next,
        };
        send_command(page, command);
    } else {
        panels::why::turn_step(page, direction);
    }
}
