//! The scrolling part of the story panel: a note, a question, feedback on an answer, or a task.

use monscope_core::lesson::{AnswerLabel, Command, Lesson, Phase, TaskStatus, Verdict, answer_labels};
use monscope_core::mon::{Rank, Time};
use monscope_core::scenario::gallery::Entry;
use monscope_core::text::Phrase;
use monscope_view::episodes::EpisodeText;
use monscope_view::stage::narration::task_summary;
use yew::prelude::*;

use super::{StoryPosition, command_callback, final_score, is_welcome_step};
use crate::browser::host::scroll_into_view;
use crate::course::is_built_in_lesson;
use crate::phases::{PhaseSentence, current_caption};
use crate::phrase;
use crate::stage::prose;
use crate::state::PageHandle;
use crate::widgets::{code_spans, translatable, with_code};

/// Maximum length of a short answer. If all of a question's answers are short, they are arranged in a grid.
const MAX_SHORT_ANSWER_BYTES: usize = 16;

/// Whether the learner can still choose an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Choices {
    Open,
    Locked,
}

pub(super) fn view(page: &PageHandle, position: &StoryPosition) -> Html {
    match &position.phase {
        Phase::Note if position.is_in_transition => render_transition(page),
        Phase::Note => render_note(page, position),
        Phase::Question(question_index) => render_question(page, *question_index, Choices::Open),
        Phase::Answered(question_index) => render_answered_question(page, position, *question_index),
        Phase::Task(question_index, status) => render_task(page, *question_index, status),
        Phase::OffScript => render_departure(page),
    }
}

/// Explains what has become of the story now that the user has acted.
fn render_departure(page: &PageHandle) -> Html {
    let explanation = page.run.with_player(|player| {
        if player.preempted_action_time().is_some() {
            // The reader has done what the story does next, as the first screen invites them to.
            phrase::StoryOwnRun
        } else if player.takeover_time().is_some() {
            phrase::StoryLeft
        } else {
            phrase::StoryChanged
        }
    });
    let hides_second_run = page.run.with_player(|player| player.is_comparison_on_hold());

    html! {
        <p>
            { translatable(page.lang.text(explanation)) }
            if hides_second_run {
                { " " }{ translatable(page.lang.text(phrase::StoryComparisonOnHold)) }
            }
        </p>
    }
}

/// The note of the current screen, if it has one.
pub(super) fn note_text(page: &PageHandle) -> Option<String> {
    page.run.story().with_lesson(|lesson, player| {
        let note_index = lesson.screen(player)?.note?;
        Some(player.scenario().note_in(note_index, page.lang).to_owned())
    })
}

/// The story that the gallery relates to this one.
pub(super) fn related_story(page: &PageHandle) -> Option<&'static Entry> {
    page.run.with_player(|player| player.built_in()?.related())
}

/// The text of a screen that has no note of its own.
fn text_without_note(page: &PageHandle, position: &StoryPosition) -> String {
    page.run.with_player(|player| {
        // Before the first step, show the introductory note that `Start::LeadIn` moved to that step.
        if position.step_index.is_none()
            && let Some(introduction) = player.note_in(page.lang)
        {
            return introduction.to_owned();
        }
        player.scenario().title_in(page.lang).to_owned()
    })
}

fn render_note(page: &PageHandle, position: &StoryPosition) -> Html {
    let text = note_text(page).unwrap_or_else(|| text_without_note(page, position));
    // Mark the note as past while playing toward the next step, because it may no longer be true.
    let is_past = position.is_advancing && position.is_after_first_step();

    // The earlier questions whose answers this note reveals.
    let answered_questions = &position.screen.answers;
    let (verdicts, other_explanations) = match answered_questions[..] {
        // The notes of the built-in lessons name their subject, and leave no room for the question.
        [question_index] if is_built_in_lesson(page) => render_verdict(page, question_index),
        _ => {
            let verdicts =
                answered_questions.iter().map(|question_index| earlier_question_with_verdict(page, *question_index));
            (verdicts.collect(), Html::default())
        }
    };
    let is_takeaway = position.is_at_end && answered_questions.is_empty() && !tasks(page).is_empty();

    html! {
        <>
            if is_takeaway {
                <p class="story-label">{ page.lang.text(phrase::LessonTakeaway) }</p>
            }
            { verdicts }
            <p class={classes!("note", is_past.then_some("past"))}>{ prose::view(page, &text) }</p>
            if is_welcome_step(page, position) {
                { render_invitation(page) }
            }
            if !answered_questions.is_empty() {
                <div class="follow-up">
                    <button type="button" class="text-button" onclick={command_callback(page, Command::Replay)}>
                        { page.lang.text(phrase::LessonReplay) }
                    </button>
                    { other_explanations }
                </div>
            }
            { final_step_links(page, position) }
        </>
    }
}

/// Names the buttons to start with. The note cannot, because it also appears in images and figures.
fn render_invitation(page: &PageHandle) -> Html {
    let render_part = |(text, is_button_name): (&str, bool)| {
        // A browser's translator leaves the buttons as they are.
        if is_button_name {
            html! { <b translate="no">{ text }</b> }
        } else {
            text.into()
        }
    };
    let parts: Html = code_spans(page.lang.text(phrase::StoryInvitation)).map(render_part).collect();
    html! { <p class="invitation">{ translatable(parts) }</p> }
}

/// Captions each run on the way to the next step, with the action that it is reacting to.
pub(super) fn render_transition(page: &PageHandle) -> Html {
    let step_time = page.run.story().step_time();
    let second_run = page.for_second_run().filter(|second| !second.run.is_recorded());
    std::iter::once(page.clone()).chain(second_run).map(|page| render_caption(page, step_time)).collect()
}

fn render_caption(page: PageHandle, step_time: Option<Time>) -> Html {
    let lang = page.lang;
    let action = action_since(&page, step_time);
    let heading: Vec<String> = page.run_label().into_iter().chain(action).collect();

    html! {
        <div class="transition" aria-live="off">
            <p class="story-hint">{ translatable(heading.join(" · ")) }</p>
            <PhaseSentence run={page.run} {lang} />
        </div>
    }
}

/// The title of the action that the run is reacting to, unless that action precedes the step at `step_time`.
fn action_since(page: &PageHandle, step_time: Option<Time>) -> Option<String> {
    page.run.phases(|phases, player| {
        let episode = phases.episodes.current(player)?;
        if step_time.is_some_and(|step_time| episode.start < step_time) {
            return None;
        }

        // Until the monitors react, the caption itself names the action.
        let caption = current_caption(&page.run, page.lang).text();
        let title = EpisodeText::new(&episode, player, page.lang).title;
        if caption.starts_with(&title) { None } else { Some(title) }
    })
}

/// While a question is open, the page's headline is hidden, so the text column has the `h1`.
fn heading_tag(page: &PageHandle) -> &'static str {
    if page.run.story().is_question_open() { "h1" } else { "h2" }
}

fn question_heading(page: &PageHandle, question_index: usize) -> Html {
    let text = page.run.with_player(|player| player.scenario().question_in(question_index, page.lang).to_owned());
    html! { <@{heading_tag(page)} class="question" tabindex="-1">{ prose::view(page, &text) }</@> }
}

fn render_question(page: &PageHandle, question_index: usize, choices: Choices) -> Html {
    let is_open = choices == Choices::Open;
    let labels = page.run.with_player(|player| answer_labels(player.scenario(), question_index, page.lang));
    let are_answers_short =
        labels.iter().all(|label| label.range.is_some() || label.text.len() <= MAX_SHORT_ANSWER_BYTES);
    let has_hint = is_open && !page.is_presenting && labels.iter().any(|label| label.monitor.is_some());

    let scene = page.run.scene();
    let chosen = page.run.story().with_lesson(|lesson, _| lesson.chosen(question_index));
    let render_answer = |(index, label): (usize, &AnswerLabel)| {
        // In presenter mode, the choice's letter takes the place of the rank.
        let rank = match label.monitor {
            Some(mon) if !page.is_presenting => scene.mon(mon).and_then(|monitor| monitor.rank),
            _ => None,
        };
        let onclick = is_open.then(|| command_callback(page, Command::Answer(index)));
        html! {
            // Keyed, so that the focus does not stay on an answer when the next question follows at once.
            <li key={format!("{question_index}.{index}")} aria-current={(chosen == Some(index)).then_some("true")}>
                { answer_button(&label.text, rank, onclick) }
            </li>
        }
    };

    html! {
        <>
            if let Some(text) = note_text(page) {
                <p class="lead">{ prose::view(page, &text) }</p>
            }
            { question_heading(page, question_index) }
            if has_hint {
                <p class="story-hint">{ translatable(page.lang.text(phrase::QuestionPickMonitor)) }</p>
            }
            <ul class={classes!("answers", are_answers_short.then_some("short"))}>
                { for labels.iter().enumerate().map(render_answer) }
            </ul>
        </>
    }
}

/// Renders one answer. Without `onclick`, the button is disabled.
pub(super) fn answer_button(text: &str, rank: Option<Rank>, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <button type="button" class="line" disabled={onclick.is_none()} {onclick}>
            // In presenter mode, the style sheet puts the choice's letter here.
            <small aria-hidden="true">{ for rank.map(|rank| rank.0) }</small>
            <b>{ translatable(with_code(text)) }</b>
        </button>
    }
}

fn render_answered_question(page: &PageHandle, position: &StoryPosition, question_index: usize) -> Html {
    let due_questions = page.run.story().with_lesson(Lesson::due_questions);
    if !due_questions.is_empty() {
        // No note follows, so the verdict is shown at once.
        // The latest comes first, so that a long quiz does not push it out of view.
        let verdicts = due_questions.iter().rev().map(|&index| {
            if index == question_index {
                question_with_verdict(page, index, question_heading(page, index))
            } else {
                earlier_question_with_verdict(page, index)
            }
        });
        return html! { <><>{ for verdicts }</>{ final_step_links(page, position) }</> };
    }

    if !position.is_advancing && !position.is_in_transition {
        return render_question(page, question_index, Choices::Locked);
    }

    let status = page.run.story().with_lesson(|lesson, player| {
        let labels = answer_labels(player.scenario(), question_index, page.lang);
        match lesson.chosen(question_index) {
            Some(answer_index) => phrase::QuestionAnswered.with("answer", &labels[answer_index].text),
            None => phrase::QuestionWatch.into(),
        }
    });
    html! { <><p>{ translatable(with_code(&status.text(page.lang))) }</p>{ render_transition(page) }</> }
}

fn earlier_question_with_verdict(page: &PageHandle, question_index: usize) -> Html {
    let text = page.run.with_player(|player| with_code(player.scenario().question_in(question_index, page.lang)));
    question_with_verdict(page, question_index, html! { <p>{ translatable(text) }</p> })
}

fn question_with_verdict(page: &PageHandle, question_index: usize, question: Html) -> Html {
    let (verdict, other_explanations) = render_verdict(page, question_index);
    html! { <>{ question }{ verdict }{ other_explanations }</> }
}

/// Returns the feedback on a question, and the folded explanations of the answers that were not chosen.
fn render_verdict(page: &PageHandle, question_index: usize) -> (Html, Html) {
    let (verdict, others) = page.run.story().with_lesson(|lesson, player| {
        Verdict::with_others(
            player.scenario(),
            question_index,
            lesson.chosen(question_index),
            page.is_presenting,
            page.lang,
        )
    });
    let other_explanations = html! {
        if !others.is_empty() {
            <key={question_index}>{ folded(page, phrase::VerdictOthers, paragraphs(page, &others)) }</>
        }
    };
    (verdict_box(page, &verdict), other_explanations)
}

pub(super) fn verdict_box(page: &PageHandle, verdict: &Verdict) -> Html {
    html! {
        <div class={classes!("outcome-box", verdict.is_correct.then_some("right"))}>
            <@{heading_tag(page)}>{ translatable(with_code(&verdict.summary)) }</@>
            { paragraphs(page, &verdict.explanations) }
        </div>
    }
}

fn paragraphs(page: &PageHandle, texts: &[String]) -> Html {
    texts.iter().map(|text| html! { <p>{ prose::view(page, text) }</p> }).collect()
}

/// Renders content that is shown on request, and then scrolls into view.
pub(super) fn folded(page: &PageHandle, summary: Phrase, content: Html) -> Html {
    let ontoggle = |event: Event| scroll_into_view(&event.target_unchecked_into());
    html! { <details {ontoggle}><summary>{ translatable(page.lang.text(summary)) }</summary>{ content }</details> }
}

/// Returns each task's index in `Scenario::questions`, and its text without the backticks of code spans.
pub(super) fn tasks(page: &PageHandle) -> Vec<(usize, String)> {
    page.run.with_player(|player| {
        let scenario = player.scenario();
        let tasks = (0..scenario.questions.len()).filter(|question_index| scenario.is_task(*question_index));
        tasks
            .map(|question_index| (question_index, scenario.question_in(question_index, page.lang).replace('`', "")))
            .collect()
    })
}

/// Renders the score, tasks and related story of the last step.
fn final_step_links(page: &PageHandle, position: &StoryPosition) -> Html {
    if !position.is_at_end {
        return Html::default();
    }

    let tasks = tasks(page);
    html! {
        <>
            if let Some(score) = final_score(page) {
                <p class="story-label score">{ translatable(score) }</p>
            }
            if !tasks.is_empty() {
                <div class="tasks">
                    <h2 class="story-label">{ page.lang.text(phrase::TaskList) }</h2>
                    <ul>{ for tasks.into_iter().map(|(index, text)| task_button(page, index, text)) }</ul>
                </div>
            }
            { related_story(page).map(|entry| related_story_button(page, entry)) }
        </>
    }
}

fn task_button(page: &PageHandle, question_index: usize, text: String) -> Html {
    html! {
        <li>
            <button type="button" class="line" onclick={command_callback(page, Command::StartTask(question_index))}>
                { translatable(text) }{ " " }<b>{ page.lang.text(phrase::TaskStart) }</b>
            </button>
        </li>
    }
}

fn related_story_button(page: &PageHandle, entry: &'static Entry) -> Html {
    let onclick = page.callback(move |page, _| page.open_built_in(entry));
    html! {
        <button type="button" class="text-button related" {onclick}>
            { phrase::StoryAlso.with("title", page.lang.translate_built_in(entry.headline())).text(page.lang) }
        </button>
    }
}

fn render_task(page: &PageHandle, question_index: usize, status: &TaskStatus) -> Html {
    let lang = page.lang;
    // A task stores its hint as the explanation of answer 0.
    let hint = match status {
        TaskStatus::Solved => None,
        _ => {
            page.run.with_player(|player| player.scenario().explanation_in(question_index, 0, lang).map(str::to_owned))
        }
    };
    let status = match status {
        TaskStatus::Open => render_open_task(page),
        TaskStatus::Solved => render_solved_task(page),
        TaskStatus::Failed(reason) => html! { <p class="outcome-box">{ prose::view(page, &reason.text(lang)) }</p> },
    };

    html! {
        <>
            { question_heading(page, question_index) }
            { status }
            if let Some(hint) = hint {
                { folded(page, phrase::TaskHint, paragraphs(page, &[hint])) }
            }
        </>
    }
}

fn render_open_task(page: &PageHandle) -> Html {
    let has_acted = page.run.with_player(|player| player.user_action_count() > 0);
    html! {
        <>
            if has_acted {
                <button type="button" class="line skip" onclick={command_callback(page, Command::Next)}>
                    { page.lang.text(phrase::StorySkip) }
                </button>
                { latest_statement(page) }
            } else {
                <p>{ translatable(page.lang.text(phrase::TaskHelp)) }</p>
            }
        </>
    }
}

fn render_solved_task(page: &PageHandle) -> Html {
    let lang = page.lang;
    let scene = page.run.scene();
    let summary = page.run.story().with_lesson(|lesson, _| task_summary(lesson, &scene, lang));
    let feedback = html! { <><b>{ lang.text(phrase::TaskSolved) }</b>{ " " }{ summary }</> };

    html! {
        <>
            <p class="outcome-box right">{ translatable(feedback) }</p>
            { latest_statement(page) }
        </>
    }
}

fn latest_statement(page: &PageHandle) -> Html {
    // This text changes as the run plays, so a screen reader would announce it repeatedly.
    html! { <p class="lead" aria-live="off">{ prose::view_for_run(page, &page.run.latest_statement(page.lang)) }</p> }
}
