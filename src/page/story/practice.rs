//! Practice, in the column of a lesson. It replaces the panels, which would reveal the answers.

use monscope_core::internal::{LearnEntry, Listings, Practice, PracticeCommand, PracticeQuestion};
use monscope_core::lesson::Command;
use monscope_core::player::Player;
use monscope_core::scenario::Scenario;
use monscope_core::text::Phrase;
use web_sys::Element;
use yew::prelude::*;

use super::{click_guard, content, effects, storage};
use crate::page::browser::scripts::asset_base_url;
use crate::page::browser::{scroll_into_view, use_element};
use crate::page::code::{DecisionView, Listing, variable_table};
use crate::page::stage::svg;
use crate::page::state::{Change, Dialog, PageHandle, use_page, use_run};
use crate::page::widgets::{is_repeated_click, with_code};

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
    let on_command = |command| {
        let section = section.clone();
        page.callback(move |page, event| send(page, &section, &event, command))
    };
    let render = |practice: &Practice, player: &Player| {
        let (question, verdict) = (practice.question(player, lang), practice.verdict(player, lang));
        let on_stop = match question.is_some() && practice.has_answers() {
            true => on_command(PracticeCommand::Finish),
            false => page.on_single_click(|page| page.run.close_practice()),
        };
        let title = lang.say(practice.exercise_seed.map_or(Phrase::PracticeTitle, |_| Phrase::PracticeExercise));
        let progress = practice.progress().text(lang);
        let body = match (&question, verdict.as_ref().zip(decision)) {
            (None, _) => render_results(page, &progress, &practice.missed_rules(player, lang)),
            (Some(question), None) => render_question(page, question, &on_command),
            (_, Some((verdict, decision))) => html! {
                <>
                    <h1 id="practice-verdict" class={classes!("outcome-box", verdict.right.then_some("right"))}>
                        { &verdict.summary }
                    </h1>
                    if let Some(mon) = decision.mon {
                        <DecisionView run={run.clone()} {mon} event={decision.id} {lang}
                            listings={Listings::embedded()} />
                    }
                </>
            },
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
                <div class="story-text" ref={&text}>
                    if practice.has_rewound && !practice.has_answers() {
                        <p class="dim">{ lang.say(Phrase::PracticeRewound) }</p>
                    }
                    <key={step}>{ body }</>
                </div>
                if verdict.is_some() {
                    <div class="story-foot">
                        <button type="button" class="primary solid" aria-describedby="practice-verdict"
                            onclick={on_command(PracticeCommand::Continue)}>{ lang.say(Phrase::StoryContinue) }</button>
                    </div>
                } else if question.is_none() {
                    <div class="story-foot">
                        <button type="button" class="solid" onclick={page.on_single_click(retry)}>
                            { lang.say(Phrase::TaskRetry) }
                        </button>
                        if asset_base_url().is_some() {
                            <button type="button" class="line"
                                onclick={page.on_single_click(|page| page.dispatch(Change::Dialog(Dialog::Share)))}>
                                { lang.say(Phrase::PracticeShare) }
                            </button>
                        }
                    </div>
                }
            </section>
        }
    };
    run.practice(render).unwrap_or_default()
}

fn render_question(
    page: &PageHandle,
    question: &PracticeQuestion,
    on_command: &dyn Fn(PracticeCommand) -> Callback<MouseEvent>,
) -> Html {
    let lang = page.lang;
    let hint = if question.prompt.message.is_some() { Phrase::PracticeDispatch } else { Phrase::PracticeStart };
    let ontoggle = |event: Event| scroll_into_view(&event.target_unchecked_into());
    let render_choice = |(index, text): (u8, &String)| {
        html! { <li>{ content::answer_button(text, None, Some(on_command(PracticeCommand::Answer(index)))) }</li> }
    };
    html! {
        <>
            <div id="practice-state">
                <b>{ &question.role }</b>
                { variable_table(&question.variables) }
                { for question.remarks.iter().map(|remark| html! { <p>{ with_code(remark) }</p> }) }
            </div>
            <h1 class="question" tabindex="-1" aria-describedby="practice-state">
                { svg::headline(&question.prompt) }
            </h1>
            <ul class="answers">{ for (0..).zip(&question.choices).map(render_choice) }</ul>
            if let Some(function) = question.rules.clone() {
                <details {ontoggle}>
                    <summary>{ lang.say(Phrase::PracticeHint) }</summary>
                    <Listing {function} {lang} />
                    <p class="story-hint">{ with_code(lang.say(hint)) }</p>
                </details>
            }
        </>
    }
}

fn render_results(page: &PageHandle, score: &str, missed_rules: &[[String; 3]]) -> Html {
    let render_rule = |[question, answer, rule]: &[String; 3]| {
        html! { <li class="outcome-box"><p>{ question }</p><b>{ answer }</b><p>{ with_code(rule) }</p></li> }
    };
    html! {
        <>
            <h1 class="question" tabindex="-1">{ score }</h1>
            if missed_rules.is_empty() {
                <p>{ page.lang.say(Phrase::PracticeNoneMissed) }</p>
            } else {
                <h2 class="story-label">{ page.lang.say(Phrase::PracticeMissed) }</h2>
                <ul class="missed">{ for missed_rules.iter().map(render_rule) }</ul>
            }
        </>
    }
}

fn send(page: &PageHandle, section: &NodeRef, event: &MouseEvent, command: PracticeCommand) {
    let click =
        if let PracticeCommand::Answer(index) = command { Command::Answer(index.into()) } else { Command::Next };
    if !click_guard::accept(event, click) || is_repeated_click(event) {
        return;
    }
    let report = page.run.send_to_practice(command);
    let has_ended = page.run.practice(|practice, _| practice.decision()) == Some(None);
    if has_ended && command == PracticeCommand::Continue && page.run.exercise_seed().is_some() {
        let mut progress = storage::load();
        progress.record_finished(&LearnEntry::Exercise.id());
        storage::save(&progress);
    }
    report.iter().for_each(|report| effects::dispatch_answer(section, report));
}

/// Starts over with the next seed.
fn retry(page: &PageHandle) {
    let read = |practice: &Practice, player: &Player| (practice.mon, practice.start, player.as_made());
    let Some((mon, start, scenario)) = page.run.practice(read) else { return };
    let seed = scenario.seed.wrapping_add(1);
    let scenario = page.run.exercise_seed().map_or(Scenario { seed, ..scenario }, |_| Practice::exercise(seed));
    page.open_practice(scenario, mon, start);
}
