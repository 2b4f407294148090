//! The Experiments sheet: Compare, Sweep and Find.

mod compare;
mod find;
mod form;
mod job;
mod sweep;

use monscope_core::text::Phrase;
use yew::prelude::*;

use super::browser::icon;
use super::state::{Change, Experiment, use_page};
use super::widgets::{icon_button, on_tab_key, use_borrowed_focus};
use compare::CompareForm;
use job::use_job;

/// Stays mounted while the sheet is closed, so that forms, jobs and results are kept.
#[component]
pub fn Experiments() -> Html {
    let page = use_page();
    let (sweep, find) = (use_job(), use_job());
    let Some(open) = page.experiment else {
        return Html::default();
    };
    let content = match open {
        Experiment::Compare => html! { <CompareForm /> },
        Experiment::Sweep => sweep::view(&sweep),
        Experiment::Find => find::view(&find),
    };
    html! { <Sheet {open}>{ content }</Sheet> }
}

#[derive(PartialEq, Properties)]
struct SheetProps {
    open: Experiment,
    children: Html,
}

/// The focus moves into the sheet, and returns when it closes. Keys pressed in it do not reach the cluster.
#[component]
fn Sheet(&SheetProps { open, ref children }: &SheetProps) -> Html {
    let page = &use_page();
    let (lang, node) = (page.lang, use_node_ref());
    use_borrowed_focus(&node, open, "[role=tab].on");
    let onkeydown = page.on(|page, event: KeyboardEvent| {
        event.stop_propagation();
        if event.key() == "Escape" {
            page.dispatch(Change::Experiment(None));
        }
    });
    let tab = |experiment: Experiment| {
        let on = experiment == open;
        html! {
            <button type="button" role="tab" id={on.then_some("experiment-tab")} class={on.then_some("on")}
                aria-controls={on.then_some("experiment")} aria-selected={on.to_string()}
                tabindex={if on { "0" } else { "-1" }} onclick={page.press(Change::Experiment(Some(experiment)))}>
                { lang.say(experiment.title()) }
            </button>
        }
    };
    let name = lang.say(Phrase::ExperimentsTitle);
    html! {
        <section class="settings experiments" aria-label={name} ref={node} {onkeydown}>
            <div class="head">
                <div role="tablist" aria-label={name} onkeydown={Callback::from(on_tab_key)}>
                    { for Experiment::ALL.map(tab) }
                </div>
                { icon_button(icon::CROSS, lang.say(Phrase::PageClose), page.press(Change::Experiment(None))) }
            </div>
            <div key={open as u8} class="experiment" id="experiment" role="tabpanel" aria-labelledby="experiment-tab">
                <p>{ lang.say(open.purpose()) }</p>
                { children.clone() }
            </div>
        </section>
    }
}
