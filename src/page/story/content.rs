//! The scrolling part of the story panel: a note, a question, feedback on an answer, or a task.

use monscope_core::internal::task_summary;
use monscope_core::lesson::{AnswerLabel, Command, Lesson, Phase, TaskStatus, Verdict, answer_labels};
use monscope_core::mon::Rank;
use monscope_core::scenario::gallery::{self, Entry};
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use super::{StoryPosition, built_in_src, command_callback, final_score};
use crate::page::browser::scroll_into_view;
use crate::page::phases::{PhaseSentence, current_caption};
use crate::page::stage::prose;
use crate::page::state::PageHandle;
use crate::page::widgets::{translatable, with_code};

/// Maximum length of a short answer. If all of a question's answers are short, they are arranged in a grid.
const MAX_SHORT_ANSWER_BYTES: usize = 16;

pub(super) fn view(page: &PageHandle, position: &StoryPosition) -> Html {
    match &position.phase {
        Phase::Note if position.is_in_transition => render_transition(page),
        Phase::Note => render_note(page, position),
        Phase::Question(ask_index) => render_question(page, *ask_index, true),
        Phase::Answered(ask_index) => render_answered_question(page, position, *ask_index),
        Phase::Task(ask_index, status) => render_task(page, *ask_index, status),
        Phase::Left => render_departure(page),
    }
}

/// Explains what has become of the story now that the user has acted.
fn render_departure(page: &PageHandle) -> Html {
    let (is_on_hold, hides_second_run) =
        page.run.with_player(|player| (player.takeover_time().is_some(), player.is_comparison_on_hold()));
    html! {
        <p>
            { translatable(page.lang.say(if is_on_hold { Phrase::StoryLeft } else { Phrase::StoryChanged })) }
            if hides_second_run {
                { " " }{ translatable(page.lang.say(Phrase::StoryComparisonOnHold)) }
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

/// The stories that the gallery suggests after this one.
pub(super) fn related_stories(page: &PageHandle) -> Vec<&'static Entry> {
    let entry = page.run.with_player(|player| player.built_in());
    entry.iter().flat_map(|entry| entry.next.iter()).filter_map(|slug| gallery::find(slug)).collect()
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
    let answers = &position.screen.answers;
    let (verdicts, other_explanations) = match answers[..] {
        // The notes of the built-in lessons name their subject, and leave no room for the question.
        [only] if built_in_src(page).is_some() => render_verdict(page, only),
        _ => (answers.iter().map(|index| question_with_verdict(page, *index, false)).collect(), Html::default()),
    };
    html! {
        <>
            if position.is_at_end() && answers.is_empty() && !tasks(page).is_empty() {
                <p class="story-label">{ page.lang.say(Phrase::LessonTakeaway) }</p>
            }
            { verdicts }
            <p class={classes!("note", is_past.then_some("past"))}>{ prose::view(page, &text) }</p>
            if !answers.is_empty() {
                <div class="follow-up">
                    <button type="button" class="text-button" onclick={command_callback(page, Command::Replay)}>
                        { page.lang.say(Phrase::LessonReplay) }
                    </button>
                    { other_explanations }
                </div>
            }
            { final_step_links(page, position) }
        </>
    }
}

/// Captions each run on the way to the next step, with the action that it is reacting to.
pub(super) fn render_transition(page: &PageHandle) -> Html {
    let (lang, step_time) = (page.lang, page.run.story().step_time());
    let render_caption = |page: PageHandle| {
        let action = page.run.phases(|phases, player| {
            let episode = phases.episodes.current(player).filter(|episode| Some(episode.start) >= step_time)?;
            // Until the monitors react, the caption itself names the action.
            let caption = current_caption(&page.run, lang).text();
            Some(episode.text(player, lang).title).filter(|title| !caption.starts_with(title))
        });
        let heading: Vec<String> = page.run_label().into_iter().chain(action).collect();
        html! {
            <div class="transition" aria-live="off">
                <p class="story-hint">{ translatable(heading.join(" · ")) }</p>
                <PhaseSentence run={page.run} {lang} />
            </div>
        }
    };
    let second_run = page.for_second_run().filter(|second| !second.run.is_recorded());
    std::iter::once(page.clone()).chain(second_run).map(render_caption).collect()
}

/// While a question is open, the page's headline is hidden, so the text column has the `h1`.
fn heading_tag(page: &PageHandle) -> &'static str {
    if page.run.story().is_question_open() { "h1" } else { "h2" }
}

fn question_heading(page: &PageHandle, ask_index: usize) -> Html {
    let text = page.run.with_player(|player| player.scenario().question_in(ask_index, page.lang).to_owned());
    html! { <@{heading_tag(page)} class="question" tabindex="-1">{ prose::view(page, &text) }</@> }
}

fn render_question(page: &PageHandle, ask_index: usize, is_open: bool) -> Html {
    let labels = page.run.with_player(|player| answer_labels(player.scenario(), ask_index, page.lang));
    let are_answers_short =
        labels.iter().all(|label| label.range.is_some() || label.text.len() <= MAX_SHORT_ANSWER_BYTES);
    let has_hint = is_open && !page.is_presenting && labels.iter().any(|label| label.monitor.is_some());
    let (scene, chosen) = (page.run.scene(), page.run.story().with_lesson(|lesson, _| lesson.chosen(ask_index)));
    let render_answer = |(index, label): (usize, &AnswerLabel)| {
        let rank = label.monitor.and_then(|mon| scene.mon(mon)?.rank);
        let onclick = is_open.then(|| command_callback(page, Command::Answer(index)));
        html! {
            // Keyed, so that the focus does not stay on an answer when the next question follows at once.
            <li key={format!("{ask_index}.{index}")} aria-current={(chosen == Some(index)).then_some("true")}>
                { answer_button(&label.text, rank.filter(|_| !page.is_presenting), onclick) }
            </li>
        }
    };
    html! {
        <>
            if let Some(text) = note_text(page) {
                <p class="lead">{ prose::view(page, &text) }</p>
            }
            { question_heading(page, ask_index) }
            if has_hint {
                <p class="story-hint">{ translatable(page.lang.say(Phrase::QuestionPickMonitor)) }</p>
            }
            <ul class={classes!("answers", are_answers_short.then_some("short"))}>
                { for labels.iter().enumerate().map(render_answer) }
            </ul>
        </>
    }
}

pub(super) fn answer_button(text: &str, rank: Option<Rank>, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <button type="button" class="line" disabled={onclick.is_none()} {onclick}>
            // In presenter mode, the style sheet puts the choice's letter here.
            <small aria-hidden="true">{ for rank.map(|rank| rank.0) }</small>
            <b>{ translatable(with_code(text)) }</b>
        </button>
    }
}

fn render_answered_question(page: &PageHandle, position: &StoryPosition, ask_index: usize) -> Html {
    let due_questions = page.run.story().with_lesson(Lesson::due_questions);
    if !due_questions.is_empty() {
        // No note follows, so the verdict is shown at once.
        // The latest comes first, so that a long quiz does not push it out of view.
        let verdicts = due_questions.iter().rev().map(|index| question_with_verdict(page, *index, *index == ask_index));
        return html! { <><>{ for verdicts }</>{ final_step_links(page, position) }</> };
    }
    if !position.is_advancing && !position.is_in_transition {
        return render_question(page, ask_index, false);
    }
    let status = page.run.story().with_lesson(|lesson, player| {
        let labels = answer_labels(player.scenario(), ask_index, page.lang);
        match lesson.chosen(ask_index) {
            Some(answer_index) => Phrase::QuestionAnswered.with("answer", &labels[answer_index].text),
            None => Phrase::QuestionWatch.into(),
        }
    });
    html! { <><p>{ translatable(with_code(&status.text(page.lang))) }</p>{ render_transition(page) }</> }
}

fn question_with_verdict(page: &PageHandle, ask_index: usize, is_current: bool) -> Html {
    let text = page.run.with_player(|player| with_code(player.scenario().question_in(ask_index, page.lang)));
    let question = if is_current {
        question_heading(page, ask_index)
    } else {
        html! { <p>{ translatable(text) }</p> }
    };
    let (verdict, other_explanations) = render_verdict(page, ask_index);
    html! { <>{ question }{ verdict }{ other_explanations }</> }
}

/// Returns the feedback on a question, and the folded explanations of the answers that were not chosen.
fn render_verdict(page: &PageHandle, ask_index: usize) -> (Html, Html) {
    let (verdict, others) = page.run.story().with_lesson(|lesson, player| {
        Verdict::with_others(player.scenario(), ask_index, lesson.chosen(ask_index), page.is_presenting, page.lang)
    });
    let other_explanations = html! {
        if !others.is_empty() {
            <key={ask_index}>{ folded(page, Phrase::VerdictOthers, paragraphs(page, &others)) }</>
        }
    };
    (verdict_box(page, &verdict), other_explanations)
}

pub(super) fn verdict_box(page: &PageHandle, verdict: &Verdict) -> Html {
    html! {
        <div class={classes!("outcome-box", verdict.right.then_some("right"))}>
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
    html! { <details {ontoggle}><summary>{ translatable(page.lang.say(summary)) }</summary>{ content }</details> }
}

pub(super) fn tasks(page: &PageHandle) -> Vec<(usize, String)> {
    page.run.with_player(|player| {
        let scenario = player.scenario();
        let tasks = (0..scenario.asks.len()).filter(|ask_index| scenario.is_task(*ask_index));
        tasks.map(|ask_index| (ask_index, scenario.question_in(ask_index, page.lang).replace('`', ""))).collect()
    })
}

/// Renders the score, tasks and related stories of the last step.
fn final_step_links(page: &PageHandle, position: &StoryPosition) -> Html {
    if !position.is_at_end() {
        return Html::default();
    }
    let tasks = tasks(page);
    let task_button = |(ask_index, text): (usize, String)| {
        html! {
            <li>
                <button type="button" class="line" onclick={command_callback(page, Command::StartTask(ask_index))}>
                    { translatable(text) }{ " " }<b>{ page.lang.say(Phrase::TaskStart) }</b>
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
            if let Some(score) = final_score(page) {
                <p class="story-label score">{ translatable(score) }</p>
            }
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
                if page.run.with_player(|player| player.by_hand() > 0) {
                    <button type="button" class="line skip" onclick={command_callback(page, Command::Next)}>
                        { lang.say(Phrase::StorySkip) }
                    </button>
                    { latest_statement(page) }
                } else {
                    <p>{ translatable(lang.say(Phrase::TaskHelp)) }</p>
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
                { folded(page, Phrase::TaskHint, paragraphs(page, &[hint])) }
            }
        </>
    }
}

fn render_solved_task(page: &PageHandle) -> Html {
    let (lang, scene) = (page.lang, page.run.scene());
    let summary = page.run.story().with_lesson(|lesson, _| task_summary(lesson, &scene, lang));
    let feedback = html! { <><b>{ lang.say(Phrase::TaskSolved) }</b>{ " " }{ summary }</> };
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
