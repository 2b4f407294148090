//! Starts simulations of the user's cluster, and labels them as such.

use monscope_core::mon::Time;
use monscope_core::scenario::{Scenario, parse};
use monscope_diagnosis::troubleshoot::Simulation;
use web_sys::Element;
use yew::prelude::*;

use super::lifecycle::{diagnose_run, is_run_imported};
use crate::browser::host::focus;
use crate::browser::use_element;
use crate::phrase;
use crate::state::case::CaseChange;
use crate::state::{Change, PageHandle, View, use_page};

/// Whether the run on the stage is a simulation of the user's cluster.
pub(crate) fn is_simulating(page: &PageHandle) -> bool {
    page.view == View::Run && page.run.with_player(|player| page.case.is_real_cluster(player.scenario()))
}

/// Whether the loaded scenario was derived from the open case.
pub(crate) fn run_belongs_to_case(page: &PageHandle) -> bool {
    let Some(open_case) = &page.case.open else { return false };
    page.run.with_player(|player| open_case.case.includes(player.scenario()))
}

/// Whether the loaded scenario models the cluster of the open case, even if the user has added or removed monitors.
fn run_models_case(page: &PageHandle) -> bool {
    let Some(open_case) = &page.case.open else { return false };
    let variants = [&open_case.case.named, &open_case.case.anonymous];
    let mut clusters = variants.into_iter().filter_map(|variant| parse(variant.scenario.as_ref()?).ok());
    run_belongs_to_case(page)
        || page.run.with_player(|player| clusters.any(|cluster| is_same_cluster(&cluster, player.scenario())))
}

/// Many commands print no fsid, so the clusters must also have a monitor in common.
fn is_same_cluster(a: &Scenario, b: &Scenario) -> bool {
    let shares_monitor = a
        .monitors
        .iter()
        .any(|monitor| b.monitors.iter().any(|other| other.name == monitor.name && other.addr == monitor.addr));
    a.fsid == b.fsid && shares_monitor
}

/// Opens and plays one of the report's simulations.
pub(super) fn simulate(page: &PageHandle, simulation: &Simulation) {
    let Ok(scenario) = parse(&simulation.scenario) else { return };
    page.open_playing(scenario, Time::from_ms(simulation.at_ms));

    let load_count = page.run.revision().loads;
    page.dispatch(Change::Case(CaseChange::SimulationStarted(simulation.label.clone(), load_count)));
}

/// Labels the run as a simulation of the user's cluster, and links back to the report.
#[component]
pub(crate) fn SimulationBanner() -> Html {
    let page = &use_page();
    let lang = page.lang;
    let load_count = page.run.revision().loads;
    let label = page.case.simulation_label(load_count);
    let button = use_node_ref();
    let takes_focus = label.is_some();
    use_element(&button, (takes_focus, load_count), move |button: Element| {
        if takes_focus {
            focus(Some(button));
        }
    });

    let title = match label {
        Some(label) => phrase::CaseSimulationOf.with("label", label).text(lang),
        None => lang.owned(phrase::CaseSimulation),
    };
    let report = if run_belongs_to_case(page) { page.case.report() } else { None };

    let on_back = page.callback(|page, _: MouseEvent| {
        let needs_own_case = is_run_imported(page) && !run_models_case(page);
        if needs_own_case && !page.case.is_busy() {
            diagnose_run(page, None);
        }
        page.dispatch(Change::View(View::Troubleshoot));
    });

    html! {
        <section class="story simulation" part="diagnosis" aria-label={lang.text(phrase::DiagnosisTitle)}>
            <p class="simulation-title">{ title }</p>
            <p class="dim">{ lang.text(phrase::CaseSimulationNote) }</p>
            if let Some(report) = report {
                <div class="simulation-verdict">
                    <span>{ lang.text(phrase::CaseObserved) }</span><h2>{ &report.verdict }</h2>
                </div>
            }
            <button type="button" class="line" ref={button} onclick={on_back}>{ lang.text(phrase::CaseBack) }</button>
        </section>
    }
}
