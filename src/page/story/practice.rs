//! Practice, in the column of a lesson. It replaces the panels, which would reveal the answers.

use monscope_core::lesson::outline::LearnEntry;
use monscope_core::lesson::{Command, Verdict};
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::sim::Event;
use monscope_view::learn::practice::{Practice, PracticeCommand, PracticeQuestion};
use monscope_view::session;
use monscope_view::source::Direction;
use web_sys::Element;
use yew::prelude::*;

use super::{click_guard, content, effects};
use crate::browser::host::scroll_into_view;
use crate::browser::{site, use_element};
use crate::code::{DecisionView, Listing, variable_table};
use crate::course::entry_id;
use crate::course::next::{Destination, follows_path, use_path_destination};
use crate::phrase;
use crate::stage::svg;
use crate::state::{Change, Dialog, Effort, PageHandle, use_page, use_run};
use crate::widgets::{is_repeated_click, step_buttons, translatable, with_code};

#[component]
pub(crate) fn PracticeView() -> Html {
    let page = &use_page();
    let run = &page.run;
    let section_ref = use_node_ref();
    let text_ref = use_node_ref();
    let step = use_run(run, |run| run.practice(|practice, _| practice.bookmark().to_owned()).unwrap_or_default());
    effects::use_scrolling(&text_ref, step.clone());
    let path_destination = use_path_destination(page);

    let decision = run.practice(|practice, _| practice.decision()).flatten();
    use_element(&section_ref, step.clone(), {
        let page = page.clone();
        move |section: Element| {
            if let Some(decision) = decision {
                page.dispatch(Change::Select(decision.mon));
            }
            scroll_into_view(&section);
            effects::focus_story(&section);
        }
    });

    let render = |practice: &Practice, player: &Player| {
        render_section(page, practice, player, step, path_destination, &section_ref, &text_ref)
    };
    run.practice(render).unwrap_or_default()
}

/// `step` identifies the current question, its feedback or the results.
fn render_section(
    page: &PageHandle,
    practice: &Practice,
    player: &Player,
    step: String,
    path_destination: Option<Destination>,
    section_ref: &NodeRef,
    text_ref: &NodeRef,
) -> Html {
    let lang = page.lang;
    let question = practice.question(player, lang);
    let verdict = practice.verdict(player, page.is_presenting, lang);
    let title = if practice.exercise_seed.is_some() { phrase::PracticeExercise } else { phrase::PracticeTitle };
    let progress = practice.progress().text(lang);
    let body = match (&question, &verdict, practice.decision()) {
        (Some(_), Some(verdict), Some(decision)) => render_feedback(page, verdict, &decision),
        (Some(question), ..) => render_question(page, question),
        (None, ..) => render_results(page, &progress, &practice.missed_rules(player, lang)),
    };

    // Stopping shows the results first, unless they are on screen already or there are none.
    let on_stop = if question.is_some() && practice.has_answers() {
        command_callback(page, PracticeCommand::Finish)
    } else {
        page.on_single_click(close)
    };

    html! {
        <section class="story stepped lesson practice" part="story" aria-label={lang.text(phrase::PracticeTitle)}
            ref={section_ref}>
            <div class="story-head">
                <div class="story-title"><b>{ lang.text(title) }</b></div>
                <div class="story-links">
                    <button type="button" class="text-button" onclick={on_stop}>
                        { lang.text(if question.is_some() { phrase::PracticeStop } else { phrase::PracticeClose }) }
                    </button>
                </div>
                if question.is_some() { <p class="steps-bar">{ &progress }</p> }
            </div>
            <div class="story-text" aria-live="polite" ref={text_ref}>
                if practice.has_rewound && !practice.has_answers() {
                    <p class="dim">{ lang.text(phrase::PracticeRewound) }</p>
                }
                <key={step}>{ body }</>
            </div>
            { render_footer(page, practice, verdict.is_some(), path_destination) }
        </section>
    }
}

/// Renders the verdict on an answer, and the folded code of the monitor's decision.
fn render_feedback(page: &PageHandle, verdict: &Verdict, decision: &Event) -> Html {
    let code = html! {
        if let Some(mon) = decision.mon {
            <DecisionView run={page.run.clone()} {mon} event={decision.id} lang={page.lang} />
        }
    };
    let folded_code = content::folded(page, phrase::PracticeCode, code);
    html! { <>{ content::verdict_box(page, verdict) }{ folded_code }</> }
}

fn render_footer(
    page: &PageHandle,
    practice: &Practice,
    is_answered: bool,
    path_destination: Option<Destination>,
) -> Html {
    let lang = page.lang;
    let button = |label, command| Some((lang.owned(label), command_callback(page, command)));
    let shows_results = practice.decision().is_none();
    let (main, secondary) = if shows_results {
        let share_button =
            site::app_url().map(|_| (lang.owned(phrase::PracticeShare), page.on_single_click(open_share_dialog)));
        (final_action(page, path_destination), share_button)
    } else if is_answered {
        (button(phrase::StoryContinue, PracticeCommand::Continue), None)
    } else if page.is_presenting {
        (button(phrase::QuestionReveal, PracticeCommand::Reveal), None)
    } else {
        (None, button(phrase::QuestionSkip, PracticeCommand::Reveal))
    };

    let extra = html! {
        if let Some((label, onclick)) = secondary {
            <button type="button" class="text-button" {onclick}>{ label }</button>
        }
    };
    let on_back = practice.can_go_back().then(|| command_callback(page, PracticeCommand::Back));
    let main = main.map(|(label, onclick)| (label, Some(onclick)));
    step_buttons(lang, on_back, main, extra)
}

/// Returns the label and handler of the primary button below the results.
fn final_action(page: &PageHandle, path_destination: Option<Destination>) -> Option<(String, Callback<MouseEvent>)> {
    if !follows_path(page) {
        return Some((page.lang.owned(phrase::TaskRetry), page.on_single_click(retry)));
    }

    let destination = path_destination?;
    // The path can lead to the story or lesson that Practice has interrupted.
    if let Destination::Entry(entry) = &destination
        && Some(entry.id()) == entry_id(page)
    {
        return Some((page.lang.owned(phrase::StoryContinue), page.on_single_click(close)));
    }

    let label = destination.label(page.lang);
    Some((label, page.on_single_click(move |page| destination.open(page))))
}

fn close(page: &PageHandle) {
    page.run.send(session::Command::ClosePractice);
}

fn open_share_dialog(page: &PageHandle) {
    // On disk, a link would be a local path.
    let dialog = if site::is_on_disk() { Dialog::Export } else { Dialog::Share };
    page.dispatch(Change::Dialog(dialog));
}

fn render_question(page: &PageHandle, question: &PracticeQuestion) -> Html {
    let lang = page.lang;
    let hint_remark = if question.prompt.message.is_some() { phrase::PracticeDispatch } else { phrase::PracticeStart };
    let render_choice = |(index, text): (u8, &String)| {
        let onclick = command_callback(page, PracticeCommand::Answer(index));
        html! { <li>{ content::answer_button(text, None, Some(onclick)) }</li> }
    };
    let hint = html! {
        <>
            if let Some(function) = question.rules.clone() { <Listing {function} {lang} /> }
            if !question.needs_variables { { variable_table(&question.variables) } }
            <p class="story-hint">{ translatable(with_code(lang.text(hint_remark))) }</p>
        </>
    };

    html! {
        <>
            <div id="practice-state">
                <p class="lead"><b>{ translatable(&question.role) }</b>{ " " }{ translatable(&question.state) }</p>
                if question.needs_variables { { variable_table(&question.variables) } }
                { for question.remarks.iter().map(|remark| html! { <p>{ translatable(with_code(remark)) }</p> }) }
            </div>
            <h1 class="question" tabindex="-1" aria-describedby="practice-state">
                { translatable(svg::headline(&question.prompt)) }
            </h1>
            <ul class="answers">{ for (0..).zip(&question.choices).map(render_choice) }</ul>
            { content::folded(page, phrase::PracticeHint, hint) }
        </>
    }
}

fn render_results(page: &PageHandle, score: &str, missed_rules: &[[String; 3]]) -> Html {
    let render_rule = |[question, answer, rule]: &[String; 3]| {
        html! {
            <li class="outcome-box">
                <p>{ translatable(question) }</p>
                <b>{ translatable(answer) }</b>
                <p>{ translatable(with_code(rule)) }</p>
            </li>
        }
    };

    html! {
        <>
            <h1 class="question" tabindex="-1">{ translatable(score) }</h1>
            // On the path, the primary button leads on.
            if follows_path(page) {
                <button type="button" class="line retry" onclick={page.on_single_click(retry)}>
                    { page.lang.text(phrase::TaskRetry) }
                </button>
            }
            if missed_rules.is_empty() {
                <p>{ translatable(page.lang.text(phrase::PracticeNoneMissed)) }</p>
            } else {
                <h2 class="story-label">{ page.lang.text(phrase::PracticeMissed) }</h2>
                <ul class="missed">{ for missed_rules.iter().map(render_rule) }</ul>
            }
        </>
    }
}

fn command_callback(page: &PageHandle, command: PracticeCommand) -> Callback<MouseEvent> {
    // The click guard knows only the commands of a lesson.
    let lesson_command = match command {
        PracticeCommand::Answer(index) => Command::Answer(index.into()),
        _ => Command::Next,
    };
    page.callback(move |page, event: MouseEvent| {
        if click_guard::accept(&event, lesson_command) && !is_repeated_click(&event) {
            send(page, &event.target_unchecked_into(), command);
        }
    })
}

pub(super) fn turn_step(page: &PageHandle, source: &Element, direction: Direction) {
    let command = page.run.practice(|practice, _| match direction {
        Direction::Back => PracticeCommand::Back,
        Direction::Forward if practice.is_answered() => PracticeCommand::Continue,
        Direction::Forward => PracticeCommand::Reveal,
    });
    if let Some(command) = command {
        send(page, source, command);
    }
}

/// Carries out a command. `source` is the element that received the click or key.
fn send(page: &PageHandle, source: &Element, command: PracticeCommand) {
    page.run.send(session::Command::Practice(command));

    let is_exercise_complete =
        page.run.practice(|practice, _| practice.is_complete() && practice.exercise_seed.is_some()).unwrap_or(false);
    if is_exercise_complete {
        page.update_progress(Effort::Finished, |progress| progress.record_finished(&LearnEntry::Exercise.id()));
    }

    for report in &page.run.take_answer_reports() {
        effects::dispatch_answer(source, report);
    }
}

/// Starts over with the next seed.
fn retry(page: &PageHandle) {
    let read = |practice: &Practice, player: &Player| (practice.mon, practice.start, player.replay_scenario());
    let Some((mon, start, scenario)) = page.run.practice(read) else { return };

    let seed = scenario.seed.wrapping_add(1);
    let scenario =
        if page.run.exercise_seed().is_some() { Practice::exercise(seed) } else { Scenario { seed, ..scenario } };
    page.open_practice(scenario, mon, start);
}
