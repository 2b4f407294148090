//! The Experiments sheet, a side panel with the What if, Compare, Sweep and Find tabs.

mod compare;
mod find;
mod form;
mod job;
mod subject;
mod sweep;
pub(crate) mod what_if;

use std::rc::Rc;

use monscope_core::player::Player;
use web_sys::Element;
use yew::prelude::*;

use super::browser::icon;
use super::browser::keys::{block_shortcut, plain_key};
use super::state::{Change, Experiment, PageHandle, use_page, use_run};
use super::widgets::{icon_button, on_tab_list_key, use_popup_focus};
use crate::phrase;
use compare::CompareForm;
use job::use_job;
use subject::Subject;

/// The page width in pixels below which the Experiments sheet covers the cluster view. Must match `experiments.css`.
const MIN_TWO_COLUMN_WIDTH_PX: i32 = 960;

/// Whether the sheet that contains `node` leaves the cluster view visible.
fn is_beside_cluster(node: &NodeRef) -> bool {
    let root = node.cast::<Element>().and_then(|element| element.closest(".monscope").ok()?);
    root.is_some_and(|root| root.client_width() >= MIN_TWO_COLUMN_WIDTH_PX)
}

/// The Experiments sheet. Stays mounted while closed, so that forms, jobs and results are kept.
#[component]
pub(crate) fn Experiments() -> Html {
    let page = use_page();
    let sweep_job = use_job();
    let find_job = use_job();
    let opened_case = use_state(|| None);
    let subject = use_subject(&page);

    let Some(tab) = page.experiment else {
        return Html::default();
    };
    let content = match (tab, subject) {
        (Experiment::WhatIf, _) | (_, None) => what_if::view(&page, opened_case),
        // Change the key to reset the form when the scenario gains a fault of its own. The form's values may refer to a
        // suggested fault that is no longer added.
        (Experiment::Compare, Some(subject)) => {
            let key = u8::from(subject.scripted_fault().is_some());
            html! { <CompareForm {key} {subject} /> }
        }
        (Experiment::Sweep, Some(subject)) => sweep::view(&sweep_job, &subject),
        (Experiment::Find, _) => find::view(&find_job),
    };
    let is_wide = tab == Experiment::Sweep && sweep_job.state().job.is_some() && !sweep_job.is_result_loaded();

    html! { <Sheet {tab} {is_wide}>{ content }</Sheet> }
}

/// Returns the scenario that the open tab examines, or `None` if the sheet is closed or shows What if.
#[hook]
fn use_subject(page: &PageHandle) -> Option<Rc<Subject>> {
    let revision = use_run(&page.run, |run| (run.revision().loads, run.revision().history));
    let shows_form = page.experiment.is_some_and(|tab| tab != Experiment::WhatIf);

    // Rebuild the `Subject` only when the scenario changes, because building it runs a simulation. The revision alone
    // would be a poor cache key, because every seek changes it.
    let scenario =
        use_memo(shows_form.then_some(revision), |_| shows_form.then(|| page.run.with_player(Player::replay_scenario)));
    let subject = use_memo(scenario, |_| shows_form.then(|| Rc::new(Subject::from_page(page))));
    (*subject).clone()
}

#[derive(PartialEq, Properties)]
struct SheetProps {
    tab: Experiment,
    /// Whether the sheet is widened to cover the cluster view and the timeline.
    is_wide: bool,
    children: Html,
}

/// The sheet's frame and tabs. Holds the focus while open, and keeps key presses from reaching the cluster.
#[component]
fn Sheet(&SheetProps { tab, is_wide, ref children }: &SheetProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    use_popup_focus(&node, tab, "[role=tab].on");

    let lang = page.lang;
    let label = lang.text(phrase::ExperimentsTitle);
    // In a story, only a monitor's menu opens the sheet. The other experiments could reveal a lesson's answers.
    let tabs = Experiment::ALL.into_iter().filter(|experiment| *experiment == tab || !page.run.story().is_shown());

    let onkeydown = page.callback(|page, event: KeyboardEvent| {
        let key = plain_key(&event);
        // Space still pauses the run beside the sheet.
        if key.as_deref() != Some(" ") {
            block_shortcut(&event);
        }
        if key.as_deref() == Some("Escape") {
            page.dispatch(Change::Experiment(None));
        }
    });
    let render_tab = |experiment: Experiment| {
        let is_open = experiment == tab;
        html! {
            <button type="button" role="tab" id={is_open.then_some("experiment-tab")} class={is_open.then_some("on")}
                aria-controls={is_open.then_some("experiment")} aria-selected={is_open.to_string()}
                tabindex={if is_open { "0" } else { "-1" }}
                onclick={page.on_click(Change::Experiment(Some(experiment)))}>
                { lang.text(experiment.title()) }
            </button>
        }
    };

    html! {
        <section class="settings experiments" data-wide={is_wide.then_some("")} aria-label={label} ref={node}
            {onkeydown}>
            <div class="head">
                <div role="tablist" aria-label={label} onkeydown={Callback::from(on_tab_list_key)}>
                    { for tabs.map(render_tab) }
                </div>
                { icon_button(icon::CROSS, lang.text(phrase::PageClose), page.on_click(Change::Experiment(None))) }
            </div>
            <div key={tab as u8} class="experiment" id="experiment" role="tabpanel" aria-labelledby="experiment-tab">
                <p>{ lang.text(tab.purpose()) }</p>
                { children.clone() }
            </div>
        </section>
    }
}
