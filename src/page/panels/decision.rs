//! Renders a monitor's decision in the Why panel.

use monscope_core::mon::Branch;
use monscope_core::view::why::{Answer, List, Reached, Row, StepLine, Why};
use monscope_core::view::wording::Phrase;
use web_sys::Element;
use yew::prelude::*;

use crate::page::stage::svg;
use crate::page::state::{Change, Dialog, PageHandle};

/// Renders a link to the branch's entry in the reference dialog.
fn branch_link(branch: Branch, label: Html, class: &'static str, page: &PageHandle) -> Html {
    let description = Phrase::WhyReference.with("id", branch.id()).text(page.lang);
    // A row's number and id open the same dialog, so only the id is a tab stop.
    let tabindex = (class == "no").then_some("-1");
    html! {
        <button type="button" {class} {tabindex} title={description.clone()} aria-label={description}
            onclick={page.on_click(Change::Dialog(Dialog::Reference(branch)))}>{ label }</button>
    }
}

fn id_link(branch: Branch, page: &PageHandle) -> Html {
    branch_link(branch, html! { { branch.id() } }, "id", page)
}

fn decision_view(decision: &List, page: &PageHandle) -> Html {
    // Rows before the one at which the handler returned are drawn as the path that it took.
    let return_index = decision.rows.iter().position(|row| row.end).unwrap_or(0);
    let render_row = |(index, row)| step_row(row, index < return_index, page);
    html! {
        <>
            <h3 class="handler">{ decision.procedure.name() }<code>{ decision.procedure.ceph_function() }</code></h3>
            <ol class="steps" aria-label={decision.procedure.name()}>
                { for decision.rows.iter().enumerate().map(render_row) }
            </ol>
        </>
    }
}

fn step_row(row: &Row, is_on_path: bool, page: &PageHandle) -> Html {
    let lang = page.lang;
    let mark_class = match row.mark {
        Reached::Taken => "hit",
        Reached::Tested => "test",
        Reached::Never => "skip",
    };
    let answer = match row.answer {
        Answer::Yes => lang.say(Phrase::WhyYes),
        Answer::No => lang.say(Phrase::WhyNo),
        Answer::Failed => lang.say(Phrase::WhyFailed),
        Answer::None if row.mark == Reached::Never => lang.say(Phrase::WhyNever),
        Answer::None => "",
    };
    let taken_branch = row.branch.filter(|_| row.mark == Reached::Taken);
    let label = html! { { &row.label } };
    html! {
        <li class={classes!(mark_class, row.inner.then_some("inner"), is_on_path.then_some("way"))}
            aria-current={(row.mark == Reached::Taken).then_some("step")}>
            // A decision with a single step has no number, so its text takes the full width.
            if !row.label.is_empty() {
                if let Some(branch) = row.branch {
                    { branch_link(branch, label, "no", page) }
                } else {
                    <i>{ label }</i>
                }
            }
            <span class={row.label.is_empty().then_some("alone")}>{ svg::line(&row.text) }</span>
            if !answer.is_empty() {
                <em class={(row.answer == Answer::Failed).then_some("c-fault")}>{ answer }</em>
            }
            if let Some(branch) = taken_branch {
                if !row.effect.is_empty() {
                    <span class="then">{ "→ " }{ svg::line(&row.effect) }</span>
                }
                { id_link(branch, page) }
            }
        </li>
    }
}

/// Renders every step of the decision and its state changes. This is the longest section, so it is built only when
/// open.
pub(super) fn step_details(why: &Why, page: &PageHandle) -> Html {
    if why.steps.is_empty() {
        return Html::default();
    }
    let ontoggle = page.callback(|page, event: Event| {
        let details = event.target_dyn_into::<Element>();
        page.dispatch(Change::ShowAllSteps(details.is_some_and(|details| details.has_attribute("open"))));
    });
    let render_step = |step: &StepLine| {
        html! {
            <li>
                { id_link(step.branch, page) }
                <span>{ &step.sentence }if !step.values.is_empty() { <small>{ &step.values }</small> }</span>
            </li>
        }
    };
    html! {
        <details class="all" open={page.shows_all_steps} {ontoggle}>
            <summary>{ page.lang.say(Phrase::WhySteps) }<span>{ why.steps.len() }</span></summary>
            if page.shows_all_steps {
                { for why.lists.iter().map(|list| decision_view(list, page)) }
                <ol class="taken">{ for why.steps.iter().map(render_step) }</ol>
                { changes_view(why, page) }
            }
        </details>
    }
}

fn changes_view(why: &Why, page: &PageHandle) -> Html {
    let Some((mon_name, changes)) = &why.changes else {
        return Html::default();
    };
    let title = Phrase::WhyChanged.with("mon", mon_name).text(page.lang);
    let note = if changes.is_empty() { Phrase::WhyUnchanged } else { Phrase::WhyElse };
    html! {
        <section class="sect">
            <h3>{ title }<span>{ page.lang.say(note) }</span></h3>
            <dl class="chg">
                { for changes.iter().map(|change| html! {
                    <><dt>{ change.name }</dt><dd>{ svg::line(&change.words) }</dd></>
                }) }
            </dl>
        </section>
    }
}
