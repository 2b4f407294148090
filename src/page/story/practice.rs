//! Practice, in the column of a lesson. It replaces the panels, which would reveal the answers.

use monscope_core::internal::{LearnEntry, Listings, Practice, PracticeCommand, PracticeQuestion};
use monscope_core::lesson::Command;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::text::Phrase;
use monscope_core::view::Direction;
use web_sys::Element;
use yew::prelude::*;

use super::{click_guard, content, effects, storage};
use crate::page::browser::site;
use crate::page::browser::{scroll_into_view, use_element};
use crate::page::code::{DecisionView, Listing, variable_table};
use crate::page::stage::svg;
use crate::page::state::{Change, Dialog, PageHandle, use_page, use_run};
use crate::page::widgets::{is_repeated_click, step_buttons, translatable, with_code};

#[component]
pub fn PracticeView() -> Html {
    let page = &use_page();
    let (run, lang, section, text) = (&page.run, page.lang, use_node_ref(), use_node_ref());
    let step = use_run(run, |run| run.practice(|practice, _| practice.bookmark().to_owned()).unwrap_or_default());
    let decision = run.practice(|practice, _| practice.decision()).flatten();
    effects::use_scrolling(&text, step.clone());
    use_element(&section, step.clone(), {
        let page = page.clone();
        move |section: Element| {
            decision.iter().for_each(|decision| page.dispatch(Change::Select(decision.mon)));
            scroll_into_view(&section);
            effects::focus_story(&section);
        }
    });
    let render = |practice: &Practice, player: &Player| {
        let (question, verdict) = (practice.question(player, lang), practice.verdict(player, page.is_presenting, lang));
        let on_stop = match question.is_some() && practice.has_answers() {
            true => command_callback(page, PracticeCommand::Finish),
            false => page.on_single_click(|page| page.run.close_practice()),
        };
        let title = lang.say(practice.exercise_seed.map_or(Phrase::PracticeTitle, |_| Phrase::PracticeExercise));
        let progress = practice.progress().text(lang);
        let body = match (&question, verdict.as_ref().zip(decision)) {
            (None, _) => render_results(page, &progress, &practice.missed_rules(player, lang)),
            (Some(question), None) => render_question(page, question),
            (_, Some((verdict, decision))) => {
                let code = html! {
                    if let Some(mon) = decision.mon {
                        <DecisionView run={run.clone()} {mon} event={decision.id} {lang}
                            listings={Listings::embedded()} />
                    }
                };
                let folded_code = content::folded(page, Phrase::PracticeCode, code);
                html! { <>{ content::verdict_box(page, verdict) }{ folded_code }</> }
            }
        };
        html! {
            <section class="story stepped lesson practice" part="story" aria-label={lang.say(Phrase::PracticeTitle)}
                ref={&section}>
                <div class="story-head">
                    <div class="story-title"><b>{ title }</b></div>
                    <div class="story-links">
                        <button type="button" class="text-button" onclick={on_stop}>
                            { lang.say(if question.is_some() { Phrase::PracticeStop } else { Phrase::PracticeClose }) }
                        </button>
                    </div>
                    if question.is_some() { <p class="steps-bar">{ &progress }</p> }
                </div>
                <div class="story-text" aria-live="polite" ref={&text}>
                    if practice.has_rewound && !practice.has_answers() {
                        <p class="dim">{ lang.say(Phrase::PracticeRewound) }</p>
                    }
                    <key={step}>{ body }</>
                </div>
                { render_footer(page, practice, verdict.is_some()) }
            </section>
        }
    };
    run.practice(render).unwrap_or_default()
}

fn render_footer(page: &PageHandle, practice: &Practice, is_answered: bool) -> Html {
    let lang = page.lang;
    let command = |phrase, command| Some((phrase, command_callback(page, command)));
    let (main, secondary) = match practice.decision() {
        Some(_) if is_answered => (command(Phrase::StoryContinue, PracticeCommand::Continue), None),
        Some(_) if page.is_presenting => (command(Phrase::QuestionReveal, PracticeCommand::Reveal), None),
        Some(_) => (None, command(Phrase::QuestionSkip, PracticeCommand::Reveal)),
        None => {
            let dialog = || if site::is_on_disk() { Dialog::Export } else { Dialog::Share };
            let on_share = page.on_single_click(move |page| page.dispatch(Change::Dialog(dialog())));
            let share = site::app_url().map(|_| (Phrase::PracticeShare, on_share));
            (Some((Phrase::TaskRetry, page.on_single_click(retry))), share)
        }
    };
    let extra = html! {
        if let Some((label, onclick)) = secondary {
            <button type="button" class="text-button" {onclick}>{ lang.say(label) }</button>
        }
    };
    let on_back = practice.can_go_back().then(|| command_callback(page, PracticeCommand::Back));
    step_buttons(lang, on_back, main.map(|(label, onclick)| (lang.owned(label), Some(onclick))), extra)
}

fn render_question(page: &PageHandle, question: &PracticeQuestion) -> Html {
    let lang = page.lang;
    let remark = if question.prompt.message.is_some() { Phrase::PracticeDispatch } else { Phrase::PracticeStart };
    let render_choice = |(index, text): (u8, &String)| {
        let onclick = command_callback(page, PracticeCommand::Answer(index));
        html! { <li>{ content::answer_button(text, None, Some(onclick)) }</li> }
    };
    let hint = html! {
        <>
            if let Some(function) = question.rules.clone() { <Listing {function} {lang} /> }
            if !question.needs_variables { { variable_table(&question.variables) } }
            <p class="story-hint">{ translatable(with_code(lang.say(remark))) }</p>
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
            { content::folded(page, Phrase::PracticeHint, hint) }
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
            if missed_rules.is_empty() {
                <p>{ translatable(page.lang.say(Phrase::PracticeNoneMissed)) }</p>
            } else {
                <h2 class="story-label">{ page.lang.say(Phrase::PracticeMissed) }</h2>
                <ul class="missed">{ for missed_rules.iter().map(render_rule) }</ul>
            }
        </>
    }
}

fn command_callback(page: &PageHandle, command: PracticeCommand) -> Callback<MouseEvent> {
    let click =
        if let PracticeCommand::Answer(index) = command { Command::Answer(index.into()) } else { Command::Next };
    page.callback(move |page, event: MouseEvent| {
        if click_guard::accept(&event, click) && !is_repeated_click(&event) {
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
    command.into_iter().for_each(|command| send(page, source, command));
}

/// Carries out a command. `source` is the element that received the click or key.
fn send(page: &PageHandle, source: &Element, command: PracticeCommand) {
    let report = page.run.send_to_practice(command);
    if page.run.practice(|practice, _| practice.is_complete() && practice.exercise_seed.is_some()) == Some(true) {
        let mut progress = storage::load();
        progress.record_finished(&LearnEntry::Exercise.id());
        storage::save(&progress);
    }
    report.iter().for_each(|report| effects::dispatch_answer(source, report));
}

/// Starts over with the next seed.
fn retry(page: &PageHandle) {
    let read = |practice: &Practice, player: &Player| (practice.mon, practice.start, player.as_made());
    let Some((mon, start, scenario)) = page.run.practice(read) else { return };
    let seed = scenario.seed.wrapping_add(1);
    let scenario = page.run.exercise_seed().map_or(Scenario { seed, ..scenario }, |_| Practice::exercise(seed));
    page.open_practice(scenario, mon, start);
}
