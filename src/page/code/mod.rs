//! A monitor's decision as pseudocode, for both the Code tab and figures.

mod listing;

use monscope_core::mon::MonId;
use monscope_core::scenario::gallery::Entry;
use monscope_core::sim::{Event, EventId};
use monscope_core::text::{Lang, Phrase};
use monscope_view::panels::code::{CodeFunction, DecisionCode, Listings};
use monscope_view::panels::inspect::fields::FieldChange;
use monscope_view::source::Direction;
use monscope_view::wording::names::Names;
use yew::prelude::*;

use super::browser::icon;
use super::stage::svg;
use super::state::{RunHandle, use_run};
use super::widgets::icon_button;
use crate::phrase;
pub(crate) use listing::Listing;

#[derive(PartialEq, Properties)]
pub(crate) struct DecisionProps {
    pub run: RunHandle,
    pub mon: MonId,
    pub event: Option<EventId>,
    pub lang: Lang,
    /// The only function to show, if the decision called it.
    #[prop_or_default]
    pub function: Option<&'static str>,
    /// Opens the story of a rule.
    #[prop_or_default]
    pub on_story: Option<Callback<&'static Entry>>,
}

#[component]
pub(crate) fn DecisionView(props: &DecisionProps) -> Html {
    let &DecisionProps { ref run, mon, event, lang, function, ref on_story } = props;
    let shows_variables = use_state(|| false);
    let history = use_run(run, |run| (run.revision().loads, run.revision().history));
    let decision = use_memo((event, history, lang), |_| {
        run.with_player(|player| DecisionCode::new(Listings::embedded(), player, event?, lang))
    });

    let Some(decision) = &*decision else {
        return html! { <p class="decision dim">{ about_monitor(phrase::CodeNoDecision, run, mon, lang) }</p> };
    };
    let render_function = |(index, root): (usize, &CodeFunction)| {
        let key = format!("{event:?} {function:?} {index}");
        html! { <CallStack {key} root={root.clone()} {function} {lang} on_story={on_story.clone()} /> }
    };
    let calls_function = |root: &&CodeFunction| function.is_some() && root.call_stack(function).is_some();
    let roots = decision.functions.iter().find(calls_function).map_or(&decision.functions[..], std::slice::from_ref);

    html! {
        <div class="decision">
            <p class="decision-head">{ svg::headline(&decision.head) }</p>
            <p class="decision-context"><span>{ &decision.when }</span>{ " " }<span>{ &decision.ranks }</span></p>
            <div>{ for roots.iter().enumerate().map(render_function) }</div>
            <p class="decision-reason">{ svg::line(&decision.sentence) }</p>
            { foldable_variables(&decision.variables, shows_variables, lang) }
        </div>
    }
}

/// Renders the variables, and the button that folds them. The style sheet shows that only in a figure.
fn foldable_variables(variables: &[FieldChange], is_open: UseStateHandle<bool>, lang: Lang) -> Html {
    let aria_expanded = is_open.to_string();
    let onclick = Callback::from(move |_: MouseEvent| is_open.set(!*is_open));
    html! {
        if !variables.is_empty() {
            <button type="button" class="fold-variables" aria-expanded={aria_expanded} {onclick}>
                { lang.text(phrase::CodeVariables) }{ icon::DOWN.view() }
            </button>
            { variable_table(variables) }
        }
    }
}

pub(crate) fn variable_table(variables: &[FieldChange]) -> Html {
    let render_row = |row: &FieldChange| html! { <div><dt>{ row.name }</dt><dd>{ svg::line(&row.text) }</dd></div> };
    html! { <dl class="variables">{ for variables.iter().map(render_row) }</dl> }
}

/// Formats `phrase` with the name of `mon`.
pub(crate) fn about_monitor(phrase: Phrase, run: &RunHandle, mon: MonId, lang: Lang) -> String {
    phrase.with("mon", run.with_player(|player| Names { player, lang }.mon(mon))).text(lang)
}

#[derive(PartialEq, Properties)]
struct CallStackProps {
    root: CodeFunction,
    function: Option<&'static str>,
    lang: Lang,
    on_story: Option<Callback<&'static Entry>>,
}

/// Shows the function that decided, with a button for its caller.
#[component]
fn CallStack(CallStackProps { root, function, lang, on_story }: &CallStackProps) -> Html {
    // The innermost function is shown until the user chooses another.
    let chosen_depth = use_state(|| usize::MAX);

    let stack = calls_to_show(root, *function);
    let shown_depth = (*chosen_depth).min(stack.len() - 1);
    let caller_depth = shown_depth.saturating_sub(1);
    let render_frame = |(depth, function): (usize, &&CodeFunction)| {
        let is_shown = depth == shown_depth;
        let chosen_depth = chosen_depth.setter();
        html! {
            <button key={depth} type="button" aria-pressed={is_shown.to_string()}
                onclick={move |_| chosen_depth.set(depth)}>
                { if is_shown { &function.signature } else { function.name() } }
            </button>
        }
    };

    html! {
        <>
            <p class="call-stack" role="group" aria-label={lang.text(phrase::CodeCallStack)}>
                if stack.len() > 1 {
                    { for stack.iter().enumerate().skip(caller_depth).map(render_frame) }
                } else {
                    <b>{ &root.signature }</b>
                }
                if root.is_pseudocode { <small>{ lang.text(phrase::CodePseudocode) }</small> }
            </p>
            <Listing key={shown_depth} function={stack[shown_depth].clone()} lang={*lang} on_story={on_story.clone()} />
        </>
    }
}

/// Returns the calls from `root` to the function `name`, if it ran, or else to the deciding line. It is never empty.
fn calls_to_show<'a>(root: &'a CodeFunction, name: Option<&str>) -> Vec<&'a CodeFunction> {
    if let Some(stack) = root.call_stack(name) {
        return stack;
    }
    root.call_stack(None).unwrap_or_else(|| vec![root])
}

#[derive(PartialEq, Properties)]
pub(crate) struct DecisionButtonsProps {
    pub run: RunHandle,
    pub mon: MonId,
    /// The decision that is shown.
    pub event: Option<EventId>,
    pub lang: Lang,
    /// Moves the clock to a decision. Returns `false` if the decision is out of range.
    pub on_step: Callback<Event, bool>,
}

/// Renders "Previous decision" and "Next decision", and a status line that says where they led.
#[component]
pub(crate) fn DecisionButtons(props: &DecisionButtonsProps) -> Html {
    let &DecisionButtonsProps { ref run, mon, event, lang, ref on_step } = props;
    let history = use_run(run, |run| run.revision().history);
    // The position at which a button found no decision, and the message to show until the position changes.
    let failure = use_state(|| None);
    let announcement = use_state(String::new);

    let position = (mon, event, history);
    let current_failure = failure.filter(|(failed_at, _)| *failed_at == position);

    let step = |direction: Direction| {
        let run = run.clone();
        let on_step = on_step.clone();
        let failure = failure.setter();
        let announcement = announcement.setter();
        Callback::from(move |_: MouseEvent| {
            let (target, failure_message) = run.with_player(|player| match direction {
                Direction::Forward => (player.decision_after(mon, event), phrase::CodeNoNext),
                Direction::Back => (player.decision_before(mon, event), phrase::CodeNoPrevious),
            });
            if let Some(target) = target
                && on_step.emit(target)
            {
                let summary = run.with_player(|player| DecisionCode::summary(player, &target, lang));
                announcement.set(summary);
            } else {
                failure.set(Some((position, failure_message)));
            }
        })
    };
    let on_previous = step(Direction::Back);
    let on_next = step(Direction::Forward);

    html! {
        <>
            <span class="decision-buttons">
                { icon_button(icon::BACK, lang.text(phrase::CodePrevious), on_previous) }
                <button type="button" class="line" onclick={on_next}>
                    <span>{ lang.text(phrase::CodeNext) }</span>{ icon::STEP.view() }
                </button>
            </span>
            <p class="decision-status" aria-live="polite">
                if let Some((_, phrase)) = current_failure {
                    { about_monitor(phrase, run, mon, lang) }
                }
                <small>{ &*announcement }</small>
            </p>
        </>
    }
}
