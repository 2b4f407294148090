//! The scrolling part of the story panel: a note, a question, feedback on an answer, or a task.

use monscope_core::internal::task_summary;
use monscope_core::lesson::{AnswerLabel, Command, Lesson, Phase, TaskStatus, Verdict, answer_labels};
use monscope_core::mon::Rank;
use monscope_core::scenario::gallery::{self, Entry};
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use super::{StoryPosition, command_callback};
use crate::page::stage::prose;
use crate::page::state::PageHandle;
use crate::page::widgets::with_code;

/// Maximum length of a short answer. If all of a question's answers are short, they are arranged in a grid.
const MAX_SHORT_ANSWER_BYTES: usize = 16;

pub(super) fn view(page: &PageHandle, position: &StoryPosition) -> Html {
    match &position.phase {
        Phase::Note => render_note(page, position),
        Phase::Question(ask_index) => render_question(page, *ask_index),
        Phase::Answered(ask_index) => render_answered_question(page, position, *ask_index),
        Phase::Task(ask_index, status) => render_task(page, *ask_index, status),
        Phase::Left => {
            let is_on_hold = page.run.with_player(|player| player.takeover_time().is_some());
            html! { <p>{ page.lang.say(if is_on_hold { Phrase::StoryLeft } else { Phrase::StoryChanged }) }</p> }
        }
    }
}

/// The note of the current step, if it has one.
pub(super) fn note_text(page: &PageHandle) -> Option<String> {
    page.run.story().with_lesson(|lesson, player| {
        let note_index = lesson.steps()[lesson.step_index(player)?].note?;
        Some(player.scenario().note_in(note_index, page.lang).to_owned())
    })
}

/// The stories that the gallery suggests after this one.
pub(super) fn related_stories(page: &PageHandle) -> Vec<&'static Entry> {
    let entry = page.run.with_player(|player| player.built_in());
    entry.iter().flat_map(|entry| entry.next.iter()).filter_map(|slug| gallery::find(slug)).collect()
}

/// Whether the step is a lesson's closing statement.
pub(super) fn is_takeaway(page: &PageHandle, position: &StoryPosition) -> bool {
    position.is_at_end() && !tasks(page).is_empty() && page.run.story().with_lesson(Lesson::due_questions).is_empty()
}

fn render_note(page: &PageHandle, position: &StoryPosition) -> Html {
    let text = note_text(page).unwrap_or_else(|| {
        page.run.with_player(|player| {
            // Before the first step, show the introductory note that `skip_startup` moved to that step.
            let introduction = player.note_in(page.lang).filter(|_| position.step_index.is_none());
            introduction.unwrap_or_else(|| player.scenario().title_in(page.lang)).to_owned()
        })
    });
    // Mark the note as past while playing toward the next step, because it may no longer be true.
    let is_past = position.is_advancing && position.step_index > Some(0);
    let (verdicts, revealed_explanations) = render_verdicts(page);
    html! {
        <>
            { verdicts }
            <p class={classes!("note", is_past.then_some("past"))}>{ prose::view(page, &text) }</p>
            { revealed_explanations }
            { final_step_links(page, position) }
        </>
    }
}

fn question_heading(page: &PageHandle, ask_index: usize) -> Html {
    let text = page.run.with_player(|player| player.scenario().question_in(ask_index, page.lang).to_owned());
    // An open question is the `h1`, because the page's headline is hidden so as not to reveal the answer.
    let heading_tag = if page.run.story().is_question_open() { "h1" } else { "h2" };
    // Without the label, the heading's accessible name would include the definitions of its glossary terms.
    html! { <@{heading_tag} class="question" tabindex="-1" aria-label={text.clone()}>{ prose::view(page, &text) }</@> }
}

fn render_question(page: &PageHandle, ask_index: usize) -> Html {
    let labels = page.run.with_player(|player| answer_labels(player.scenario(), ask_index, page.lang));
    let are_answers_short =
        labels.iter().all(|label| label.range.is_some() || label.text.len() <= MAX_SHORT_ANSWER_BYTES);
    let has_hint = !page.is_presenting && labels.iter().any(|label| label.monitor.is_some());
    let (scene, (verdicts, revealed_explanations)) = (page.run.scene(), render_verdicts(page));
    let render_answer = |(index, label): (usize, &AnswerLabel)| {
        let rank = label.monitor.and_then(|mon| scene.mon(mon)?.rank);
        html! {
            // Keyed, so that the focus does not stay on an answer when the next question follows at once.
            <li key={format!("{ask_index}.{index}")}>
                { answer_button(&label.text, rank, command_callback(page, Command::Answer(index))) }
            </li>
        }
    };
    html! {
        <>
            { verdicts }
            { revealed_explanations }
            if let Some(text) = note_text(page) {
                <p class="lead">{ prose::view(page, &text) }</p>
            }
            { question_heading(page, ask_index) }
            if has_hint {
                <p class="story-hint">{ page.lang.say(Phrase::QuestionPickMonitor) }</p>
            }
            <ul class={classes!("answers", are_answers_short.then_some("short"))}>
                { for labels.iter().enumerate().map(render_answer) }
            </ul>
        </>
    }
}

pub(super) fn answer_button(text: &str, rank: Option<Rank>, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="line" {onclick}>
            if let Some(rank) = rank {
                <small aria-hidden="true">{ rank.0 }</small>
            }
            <b>{ with_code(text) }</b>
        </button>
    }
}

fn render_answered_question(page: &PageHandle, position: &StoryPosition, ask_index: usize) -> Html {
    let status = page.run.story().with_lesson(|lesson, player| {
        let labels = answer_labels(player.scenario(), ask_index, page.lang);
        let status = match lesson.chosen(ask_index) {
            Some(answer_index) => Phrase::QuestionAnswered.with("answer", &labels[answer_index].text),
            None => Phrase::QuestionWatch.into(),
        };
        lesson.due_questions(player).is_empty().then(|| status.text(page.lang))
    });
    let (verdicts, revealed_explanations) = render_verdicts(page);
    html! {
        <>
            if let Some(text) = note_text(page).filter(|_| !position.is_advancing) {
                <p class="lead">{ prose::view(page, &text) }</p>
            }
            { question_heading(page, ask_index) }
            if let Some(status) = status {
                <p>{ with_code(&status) }</p>
            }
            { verdicts }
            { revealed_explanations }
            { final_step_links(page, position) }
        </>
    }
}

/// Returns the feedback for the questions whose outcome has now occurred, and the explanations for those that the
/// learner skipped. The latter are returned separately so that they can go below the note, because they are long.
fn render_verdicts(page: &PageHandle) -> (Html, Html) {
    let due_verdicts: Vec<(Verdict, bool)> = page.run.story().with_lesson(|lesson, player| {
        let verdict_for = |ask_index| {
            let chosen_answer = lesson.chosen(ask_index);
            (Verdict::new(player.scenario(), ask_index, chosen_answer, page.lang), chosen_answer.is_some())
        };
        lesson.due_questions(player).into_iter().map(verdict_for).collect()
    });
    let render_explanations = |verdict: &Verdict| -> Html {
        verdict.explanations.iter().map(|text| html! { <p class="because">{ prose::view(page, text) }</p> }).collect()
    };
    let render_verdict = |(verdict, was_answered): &(Verdict, bool)| {
        html! {
            <div class={classes!("outcome-box", verdict.right.then_some("right"))}>
                <p><b>{ with_code(&verdict.summary) }</b></p>
                { was_answered.then(|| render_explanations(verdict)) }
            </div>
        }
    };
    let revealed_explanations =
        due_verdicts.iter().filter(|(_, was_answered)| !was_answered).map(|(verdict, _)| render_explanations(verdict));
    (due_verdicts.iter().map(render_verdict).collect(), revealed_explanations.collect())
}

fn tasks(page: &PageHandle) -> Vec<(usize, String)> {
    page.run.with_player(|player| {
        let scenario = player.scenario();
        let tasks = (0..scenario.asks.len()).filter(|ask_index| scenario.is_task(*ask_index));
        tasks.map(|ask_index| (ask_index, scenario.question_in(ask_index, page.lang).replace('`', ""))).collect()
    })
}

/// Renders the tasks and related stories that the last step offers.
fn final_step_links(page: &PageHandle, position: &StoryPosition) -> Html {
    if !position.is_at_end() {
        return Html::default();
    }
    let tasks = tasks(page);
    let task_button = |(ask_index, text): (usize, String)| {
        html! {
            <li>
                <button type="button" class="line" onclick={command_callback(page, Command::StartTask(ask_index))}>
                    <span>{ text }</span>{ " " }<b>{ page.lang.say(Phrase::TaskStart) }</b>
                </button>
            </li>
        }
    };
    let related_story_button = |entry: &'static Entry| {
        html! {
            <button type="button" class="text-button related"
                onclick={page.callback(move |page, _| page.open_built_in(entry))}>
                { Phrase::StoryAlso.with("title", page.lang.told(entry.headline())).text(page.lang) }
            </button>
        }
    };
    html! {
        <>
            if !tasks.is_empty() {
                <div class="tasks">
                    <h2 class="story-label">{ page.lang.say(Phrase::TaskList) }</h2>
                    <ul>{ for tasks.into_iter().map(task_button) }</ul>
                </div>
            }
            { for related_stories(page).into_iter().skip(1).map(related_story_button) }
        </>
    }
}

fn render_task(page: &PageHandle, ask_index: usize, status: &TaskStatus) -> Html {
    let lang = page.lang;
    let hint = page.run.with_player(|player| player.scenario().because_in(ask_index, 0, lang).map(str::to_owned));
    let hint = hint.filter(|_| *status != TaskStatus::Solved);
    let status = match status {
        TaskStatus::Open => html! {
            <>
                <p>{ lang.say(Phrase::TaskHelp) }</p>
                if page.run.with_player(|player| player.by_hand() > 0) {
                    <button type="button" class="line skip" onclick={command_callback(page, Command::Next)}>
                        { lang.say(Phrase::StorySkip) }
                    </button>
                }
            </>
        },
        TaskStatus::Solved => render_solved_task(page),
        TaskStatus::Failed(reason) => html! { <p class="outcome-box">{ prose::view(page, &reason.text(lang)) }</p> },
    };
    html! {
        <>
            { question_heading(page, ask_index) }
            { status }
            if let Some(hint) = hint {
                <details><summary>{ lang.say(Phrase::TaskHint) }</summary><p>{ prose::view(page, &hint) }</p></details>
            }
        </>
    }
}

fn render_solved_task(page: &PageHandle) -> Html {
    let (lang, scene) = (page.lang, page.run.scene());
    let summary = page.run.story().with_lesson(|lesson, _| task_summary(lesson, &scene, lang));
    html! {
        <>
            <p class="outcome-box right"><b>{ lang.say(Phrase::TaskSolved) }</b>{ " " }{ summary }</p>
            // This text changes as the run plays, so a screen reader would announce it repeatedly.
            <p class="lead" aria-live="off">
                { prose::view_for_run(page, &page.run.latest_statement(lang)) }
            </p>
        </>
    }
}
