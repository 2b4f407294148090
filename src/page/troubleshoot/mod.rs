//! Troubleshooting: symptoms, evidence and the report on a real cluster.

mod banner;
mod evidence;
mod finding;
mod handover;
mod intake;
mod lifecycle;
mod local_files;
mod parts;
mod report;
mod start;
mod storage;
mod worker;

use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::browser::host::focus;
use super::browser::{icon, use_element};
use super::state::case::CaseChange;
use super::state::{Change, PageHandle, View, use_page};
use super::widgets::{icon_button, with_code};
use crate::phrase;
pub(crate) use banner::{SimulationBanner, is_simulating, run_belongs_to_case};
pub(crate) use handover::confirm_reload;
pub(crate) use intake::{open_transfer, prepare_document};
pub(crate) use lifecycle::{opens_report, use_case};

const BYTES_PER_MB: u64 = 1_000_000;

/// The text column of Troubleshoot mode: the start screen, or the report once a case is open.
#[component]
pub(crate) fn Troubleshoot() -> Html {
    let page = &use_page();
    let root = use_node_ref();
    use_focus_after_closing(page, &root);

    // Hide the start screen while a case loads automatically, or it would flash briefly.
    let is_loading =
        page.case.is_downloading || page.case.pending.as_ref().is_some_and(|submission| submission.is_automatic());

    html! {
        <div class="troubleshoot" ref={root}>
            if !page.parts.has_top_bar() {
                <button type="button" class="line case-close" onclick={page.on_click(Change::View(View::Run))}>
                    { page.lang.text(phrase::PageClose) }
                </button>
            }
            <div class="case-notices">
                <div role="status">{ progress_notice(page) }</div>
                <div role="alert">{ error_notice(page) }</div>
            </div>
            if page.case.open.is_some() {
                <report::Report />
            } else if !is_loading {
                <start::StartScreen />
            }
        </div>
    }
}

/// Focuses the heading of the start screen when the case is closed.
#[hook]
fn use_focus_after_closing(page: &PageHandle, root: &NodeRef) {
    let has_open_case = page.case.open.is_some();
    let had_open_case = use_mut_ref(|| has_open_case);
    use_element(root, has_open_case, move |root: Element| {
        let had_open_case = had_open_case.replace(has_open_case);
        if had_open_case && !has_open_case {
            // Deferred until the page has moved the focus out of the closed report.
            spawn_local(async move { focus(root.query_selector("h2").ok().flatten()) });
        }
    });
}

fn progress_notice(page: &PageHandle) -> Html {
    if !page.case.is_busy() {
        return Html::default();
    }
    let Some(progress) = &page.case.progress else {
        return html! { <div class="case-notice">{ page.lang.text(phrase::CaseReading) }</div> };
    };

    let read_mb = progress.bytes_read / BYTES_PER_MB;
    let total_mb = progress.bytes_total / BYTES_PER_MB;
    let text = phrase::CaseProgress.with("name", &progress.file).with("done", read_mb).with("total", total_mb);
    html! {
        // Do not announce progress, because the frequent updates would interrupt a screen reader's other output.
        <div class="case-notice" aria-live="off">
            <p>{ text.text(page.lang) }</p>
            <button type="button" class="line" onclick={page.on_click(Change::Case(CaseChange::StopReading))}>
                { page.lang.text(phrase::CaseStop) }
            </button>
        </div>
    }
}

fn error_notice(page: &PageHandle) -> Html {
    if page.case.errors.is_empty() {
        return Html::default();
    }

    let on_dismiss = page.on_click(Change::Case(CaseChange::DismissErrors));
    html! {
        <div class="case-notice failed">
            <div>
                <b>{ page.lang.text(phrase::CaseRefused) }</b>
                { for page.case.errors.iter().map(|error| html! { <p>{ with_code(error) }</p> }) }
            </div>
            { icon_button(icon::CROSS, page.lang.text(phrase::PageClose), on_dismiss) }
        </div>
    }
}
