//! The report on the open case, and the log of its events.

use gloo_events::EventListener;
use monscope_core::text::Lang;
use monscope_diagnosis::findings::MonitorStatus;
use monscope_diagnosis::troubleshoot::{CaseReport, Guide, Simulation, SimulationKind, Variant};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, window};
use yew::prelude::*;

use super::banner::simulate;
use super::parts::{collection_section, method_selector};
use super::{evidence, finding};
use crate::browser::host::{focus, scroll_into_view};
use crate::browser::use_element;
use crate::panels::recorded_log::RecordedLog;
use crate::phrase;
use crate::state::case::{CaseChange, OpenCase};
use crate::state::{Change, PageHandle, use_page};
use crate::widgets::{CopyButton, load_chapter, render_blocks, toggle_group, use_loaded, with_code};

#[component]
pub(super) fn Report() -> Html {
    let page = &use_page();
    let lang = page.lang;
    let root = use_node_ref();
    let shows_log = use_state_eq(|| false);
    use_log_on_selection(page, shows_log.setter());
    use_reset_on_new_case(page, &root, shows_log.setter());
    use_element(&root, (), |root: Element| open_quotes_for_printing(&root));

    let Some(open_case) = &page.case.open else { return Html::default() };
    let Some(variant) = page.case.variant() else { return Html::default() };
    let Some(report) = page.case.report() else { return Html::default() };

    let has_log = page.case.recording().is_some_and(|recording| recording.has_duration());
    let is_log_shown = has_log && *shows_log;
    let tabs = [(false, lang.text(phrase::CaseReportTab)), (true, lang.text(phrase::CaseLogTab))];

    let on_select_tab = page.callback(move |page, wants_log: bool| {
        shows_log.set(wants_log);
        if !wants_log {
            page.dispatch(Change::Select(None));
        }
    });

    html! {
        <section class="case" part="diagnosis" aria-label={lang.text(phrase::DiagnosisTitle)} ref={root.clone()}>
            <div class="case-head">
                <p class="dim">{ evidence::submission_note(page, open_case) }<span>{ &variant.summary }</span></p>
                if has_log { { toggle_group(&tabs, is_log_shown, &on_select_tab) } }
            </div>
            <div class={classes!("case-report", is_log_shown.then_some("behind-log"))}>
                { report_body(page, open_case, variant, report, &root) }
                { evidence::render_section(page, open_case) }
            </div>
            if is_log_shown {
                <div class="case-log"><RecordedLog /></div>
            } else {
                { action_buttons(page, report, &root) }
            }
        </section>
    }
}

/// Switches to the log when a monitor is selected.
#[hook]
fn use_log_on_selection(page: &PageHandle, shows_log: UseStateSetter<bool>) {
    use_effect_with((page.selected, page.case.open.clone()), move |(selected, _)| {
        if selected.is_some() {
            shows_log.set(true);
        }
    });
}

/// Returns to the start of the report whenever another case is opened.
#[hook]
fn use_reset_on_new_case(page: &PageHandle, root: &NodeRef, shows_log: UseStateSetter<bool>) {
    let is_user_submitted = page.case.open.as_ref().is_some_and(|open_case| !open_case.evidence.is_automatic());
    use_element(root, page.case.open.clone(), move |root: Element| {
        shows_log.set(false);
        // An embedded element must not take the focus from its host page.
        if is_user_submitted || page_has_focus(&root) {
            // Defer scrolling and focusing, because the report may be hidden until the next render.
            spawn_local(async move {
                scroll_to_descendant(&root, ".case-head");
                focus(root.query_selector("h2").ok().flatten());
            });
        }
    });
}

/// Whether the focus is in the monscope page that contains `element`.
fn page_has_focus(element: &Element) -> bool {
    matches!(element.closest(".monscope:focus-within"), Ok(Some(_)))
}

fn scroll_to_descendant(root: &Element, selector: &str) {
    if let Ok(Some(descendant)) = root.query_selector(selector) {
        scroll_into_view(&descendant);
    }
}

fn report_body(
    page: &PageHandle,
    open_case: &OpenCase,
    variant: &Variant,
    report: &CaseReport,
    root: &NodeRef,
) -> Html {
    let lang = page.lang;
    let render_heading = |phrase| html! { <h3>{ lang.text(phrase) }</h3> };
    let has_findings = !report.findings.is_empty();
    let needs_more_evidence = !report.next.is_empty();
    let has_findings_first = report.findings_come_first;
    // A single finding needs no summary, because its details start with the same line.
    let has_summary = has_findings_first || report.findings.len() > 1;
    // This heading shares a row with the method selector. Without findings, it also heads the steps that follow.
    let first_heading = if has_summary {
        phrase::CaseDetails
    } else if has_findings {
        phrase::CaseFindings
    } else {
        phrase::CaseNextSteps
    };
    let detail = with_code(report.detail.as_deref().unwrap_or_default());

    html! {
        <>
            <h2 tabindex="-1">
                { if has_findings_first { lang.text(phrase::CaseFindings) } else { report.verdict.as_str() } }
            </h2>
            if has_findings_first {
                { finding::render_summary(&report.findings, lang) }
                <p class="case-detail">{ &report.verdict }{ " " }{ detail }</p>
            } else {
                <p class="case-detail">{ detail }</p>
                if has_summary { { finding::render_summary(&report.findings, lang) } }
            }
            if report.shows_no_fault { { restart_guide_link(root, lang) } }
            { render_paragraphs(&variant.warnings, "case-warning") }
            if has_findings || needs_more_evidence {
                <div class="case-row case-section">
                    { render_heading(first_heading) }
                    { method_selector(page) }
                </div>
            }
            { finding::render_list(page, &report.findings) }
            if needs_more_evidence {
                if has_findings { { render_heading(phrase::CaseCollectTitle) } }
                { collection_section(page) }
            }
            { simulations_section(page, variant, report) }
            if let Some(elections) = &report.elections {
                { render_heading(phrase::CaseEvents) }
                <p>{ with_code(elections) }</p>
                { finding::render_list(page, &report.events) }
            }
            if !report.monitors.is_empty() {
                { render_heading(phrase::ReportMonitors) }
                <dl class="case-monitors">{ for report.monitors.iter().map(monitor_row) }</dl>
            }
            if !report.notes.is_empty() {
                { render_heading(phrase::CaseNotes) }
                { render_paragraphs(&report.notes, "") }
            }
            <div class="case-guides">
                { render_heading(phrase::CaseGuides) }
                <Guides guides={open_case.case.guides.clone()} {lang} />
            </div>
        </>
    }
}

/// Renders a button that opens the guide for restarts, which is the first guide of a report without faults.
fn restart_guide_link(root: &NodeRef, lang: Lang) -> Html {
    let root = root.clone();
    let onclick = move |_| {
        if let Some(root) = root.cast::<Element>()
            && let Ok(Some(guide)) = root.query_selector(".case-guides details")
        {
            let _ = guide.set_attribute("open", "");
            scroll_into_view(&guide);
            focus(guide.first_element_child());
        }
    };
    html! { <p><button type="button" class="line" {onclick}>{ lang.text(phrase::CaseRestartGuide) }</button></p> }
}

fn render_paragraphs(texts: &[String], class: &'static str) -> Html {
    texts.iter().map(|text| html! { <p {class}>{ with_code(text) }</p> }).collect()
}

fn monitor_row(monitor: &MonitorStatus) -> Html {
    html! {
        <>
            <dt>{ &monitor.label }</dt>
            <dd>{ &monitor.text }{ " " }<small>{ monitor.source.as_ref().map(|source| source.location()) }</small></dd>
        </>
    }
}

fn simulations_section(page: &PageHandle, variant: &Variant, report: &CaseReport) -> Html {
    let lang = page.lang;
    // The rows already state the time to recover with each fix, and the outage from restarting each member.
    let states_times =
        |simulation: &Simulation| matches!(simulation.kind, SimulationKind::Fix | SimulationKind::Monitor);
    let predictions = if variant.simulations.iter().any(states_times) { &[] } else { report.predictions.as_slice() };
    if variant.simulations.is_empty() && predictions.is_empty() {
        return Html::default();
    }

    let rows = variant.simulations.iter().map(|simulation| simulation_row(page, simulation));
    html! {
        <>
            <h3>{ lang.text(phrase::CaseSimulations) }</h3>
            { for predictions.iter().map(|text| html! { <p>{ text }</p> }) }
            <ul class="simulations">{ for rows }</ul>
            { for variant.assumptions.iter().map(|text| html! { <p class="dim">{ with_code(text) }</p> }) }
        </>
    }
}

fn simulation_row(page: &PageHandle, simulation: &Simulation) -> Html {
    let (text, label) = button_text(simulation, page.lang);
    let class = if simulation.kind == SimulationKind::Fix { "solid" } else { "line" };
    let onclick = {
        let simulation = simulation.clone();
        page.callback(move |page, _| simulate(page, &simulation))
    };

    html! {
        <li class="case-row">
            <p><b>{ &simulation.label }</b><br />{ simulation.result.clone() }</p>
            <button type="button" {class} aria-label={label} {onclick}>{ text }</button>
        </li>
    }
}

/// Returns the text of a simulation's button, and an accessible name that includes the simulation's label.
fn button_text(simulation: &Simulation, lang: Lang) -> (&'static str, Option<String>) {
    let text = lang.text(match simulation.kind {
        SimulationKind::Fix => phrase::CaseSimulateFix,
        SimulationKind::Monitor | SimulationKind::Cluster => phrase::CaseSimulate,
        SimulationKind::Logs => return (lang.text(phrase::CaseSimulateLogs), None),
    });
    (text, Some(phrase::CaseLabelled.with("label", text).with("text", &simulation.label).text(lang)))
}

#[derive(PartialEq, Properties)]
struct GuidesProps {
    guides: Vec<Guide>,
    lang: Lang,
}

#[component]
fn Guides(GuidesProps { guides, lang }: &GuidesProps) -> Html {
    let sections = match use_loaded(("troubleshooting", *lang), load_chapter) {
        Some(Some(sections)) => sections,
        Some(None) => return html! { <p>{ lang.text(phrase::GuidesUnavailable) }</p> },
        // The titles are shown while the text is loading.
        None => Vec::new(),
    };

    let render_guide = |guide: &Guide| {
        let section = sections.iter().find(|section| section.title == guide.title);
        let text = section.map(|section| render_blocks(&section.blocks));
        html! { <details><summary>{ &guide.title }</summary>{ text }</details> }
    };
    guides.iter().map(render_guide).collect()
}

fn action_buttons(page: &PageHandle, report: &CaseReport, root: &NodeRef) -> Html {
    let lang = page.lang;
    let is_anonymous = page.case.is_anonymous;
    let open_case = page.case.open.as_ref();
    let can_add_evidence = open_case.is_some_and(|open_case| open_case.evidence.is_from_user());
    let has_real_names = open_case.is_some_and(|open_case| !open_case.case.real_names().is_empty());

    let focus_form = {
        let root = root.clone();
        move |_| focus(root.cast::<Element>().and_then(|root| root.query_selector("textarea").ok()?))
    };
    let show_names = {
        let root = root.clone();
        page.callback(move |page, _: MouseEvent| show_real_names(page, &root))
    };
    let on_print = |_| {
        if let Some(window) = window() {
            let _ = window.print();
        }
    };

    html! {
        <div class="case-actions">
            if can_add_evidence {
                <button type="button" class="line" onclick={focus_form}>{ lang.text(phrase::CaseAddEvidence) }</button>
            }
            <CopyButton text={report.markdown.clone()} label={phrase::CaseCopyMarkdown} class="line" />
            <button type="button" class={if is_anonymous { "solid" } else { "line" }}
                aria-pressed={is_anonymous.to_string()} title={lang.text(phrase::CaseAnonymizeTip)}
                onclick={page.on_click(Change::Case(CaseChange::Anonymize(!is_anonymous)))}>
                { lang.text(phrase::CaseAnonymize) }
            </button>
            if is_anonymous && has_real_names {
                <button type="button" class="line" onclick={show_names}>{ lang.text(phrase::CaseShowNames) }</button>
            }
            <button type="button" class="line" onclick={on_print}>{ lang.text(phrase::CasePrint) }</button>
            <button type="button" class="line" onclick={page.on_click(Change::Case(CaseChange::Close))}>
                { lang.text(phrase::CaseNew) }
            </button>
        </div>
    }
}

/// Shows the real names in a notice, which is neither copied nor printed with the report.
fn show_real_names(page: &PageHandle, report_root: &NodeRef) {
    let names = page.case.open.as_ref().map(|open_case| open_case.case.real_names()).unwrap_or_default();
    page.notify(false, phrase::RealNames.with("names", names).line(page.lang));

    // On a phone, notices are above the report. Scroll there once the notice has been rendered.
    if let Some(report_root) = report_root.cast::<Element>()
        && let Ok(Some(page_root)) = report_root.closest(".monscope")
    {
        spawn_local(async move { scroll_to_descendant(&page_root, ".notices") });
    }
}

/// Expands the quotes while printing, because browsers do not print the contents of a closed `<details>`.
fn open_quotes_for_printing(root: &Element) -> Option<[EventListener; 2]> {
    let window = window()?;
    let listen = |event: &'static str, handler: fn(&Element)| {
        let root = root.clone();
        EventListener::new(&window, event, move |_| handler(&root))
    };
    Some([listen("beforeprint", open_closed_quotes), listen("afterprint", close_printed_quotes)])
}

/// Opens the closed quotes, and marks them, so that only those are closed after printing.
fn open_closed_quotes(root: &Element) {
    set_open_for_printing(root, ".quotes:not([open])", true);
}

fn close_printed_quotes(root: &Element) {
    set_open_for_printing(root, "[data-printing]", false);
}

fn set_open_for_printing(root: &Element, selector: &str, is_open: bool) {
    let Ok(nodes) = root.query_selector_all(selector) else { return };
    for details in (0..nodes.length()).filter_map(|index| nodes.item(index)?.dyn_into::<Element>().ok()) {
        let _ = details.toggle_attribute_with_force("open", is_open);
        let _ = details.toggle_attribute_with_force("data-printing", is_open);
    }
}
