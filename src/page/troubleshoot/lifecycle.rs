//! Keeps the cluster view and the player in sync with the open troubleshooting case.

use std::cell::Cell;
use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::scenario::{Origin, Scenario, parse};
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::session::{Command, Opening, Start};
use yew::prelude::*;

use super::intake::{prepare_document, text_file};
use super::worker::use_worker;
use super::{handover, local_files, storage};
use crate::phrase;
use crate::state::case::{CaseChange, OpenCase, Shared, Submission, SubmissionCause};
use crate::state::{Change, PageHandle, Subscription, UpdateRate, View};

/// Keeps the case in sync with the rest of the page. Called once, by `App`.
#[hook]
pub fn use_case(page: &PageHandle, standalone: bool) {
    use_automatic_cases(page, standalone);
    // This replaces the handover of the previous page, which `use_automatic_cases` has taken by then.
    handover::use_handover(page);
    use_worker(page, standalone);
    use_case_recording(page);
    use_saved_options(page, standalone);
}

/// Saves the options of the standalone page's case, and deletes the saved case when it is closed.
#[hook]
fn use_saved_options(page: &PageHandle, standalone: bool) {
    let was_open = use_mut_ref(|| false);
    let dependencies = (page.case.open.clone(), page.case.chosen_method, page.case.is_anonymous);
    use_effect_with(dependencies, move |(open_case, method, is_anonymous)| {
        let is_open = open_case.is_some();
        let was_open = was_open.replace(is_open);
        if !standalone {
            return;
        }

        if is_open {
            storage::save_options(*method, *is_anonymous);
        } else if was_open {
            storage::clear();
        }
    });
}

/// Opens a case without user input: for files passed to the CLI, for an imported document, or to restore one after a
/// reload.
#[hook]
fn use_automatic_cases(page: &PageHandle, standalone: bool) {
    let token = use_memo((), |()| if standalone { local_files::token_from_url() } else { None });
    let is_first_render = use_mut_ref(|| true);
    let page = page.clone();
    let dependencies = (page.view == View::Troubleshoot, page.case.unexamined_document);
    use_effect_with(dependencies, move |&(is_troubleshooting, unexamined_document)| {
        let is_first_render = is_first_render.replace(false);
        // Read the text first, because `DocumentExamined` clears it.
        let text = page.case.document_text.clone();
        if unexamined_document.is_some() {
            page.dispatch(Change::Case(CaseChange::DocumentExamined));
        }

        let mut has_taken_over = false;
        if is_first_render && let Some(change) = handover::take(&page) {
            has_taken_over = matches!(change, CaseChange::TakeOver { current: Some(_), .. });
            page.dispatch(Change::Case(change));
        }

        if is_first_render && let Some(token) = &*token {
            local_files::open(&page, token.clone());
        } else if let Some(stays_in_run_view) = unexamined_document
            && is_run_imported(&page)
        {
            diagnose_run(&page, text);
            if !stays_in_run_view {
                switch_to_report_if_suitable(&page);
            }
        } else if standalone && !has_taken_over && (is_first_render || is_troubleshooting) {
            // Restore the saved case only if no document was imported: the saved evidence may be outdated, even for
            // the same cluster.
            restore_saved_case(&page);
        }
    });
}

fn switch_to_report_if_suitable(page: &PageHandle) {
    if page.parts.has_all() && page.run.with_player(|player| opens_report(player.scenario())) {
        page.dispatch(Change::View(View::Troubleshoot));
    }
}

/// Restores the case from before a reload, if Troubleshoot is shown or the loaded scenario may come from that case.
fn restore_saved_case(page: &PageHandle) {
    if page.case.open.is_some() || page.case.is_busy() {
        return;
    }
    let Some(saved_case) = storage::load() else { return };

    let key = page.run.with_player(|player| cluster_key(player.scenario()));
    // An imported cluster has another key once the user has changed its monitors.
    if page.view == View::Troubleshoot || saved_case.keys.contains(&key) || is_run_imported(page) {
        saved_case.restore(page);
    }
}

/// Whether the loaded scenario was imported from a real cluster.
pub(super) fn is_run_imported(page: &PageHandle) -> bool {
    page.run.with_player(|player| player.scenario().origin != Origin::Written)
}

/// Whether a scenario opens as a diagnosis report: it was imported from a real cluster, and has no added actions or
/// notes.
pub(crate) fn opens_report(scenario: &Scenario) -> bool {
    scenario.origin != Origin::Written && scenario.script.is_empty() && scenario.notes.is_empty()
}

/// Opens a case for the imported cluster in the player. `text` is the document that it was read from, if known.
pub(super) fn diagnose_run(page: &PageHandle, text: Option<Rc<str>>) {
    // Setting `engine` marks the text as a saved run, so that its epochs, which were adjusted for the simulation, are
    // not treated as observed.
    let saved_run_text = || page.run.with_player(|player| player.scenario().clone().into_saved_run().to_text());
    let text = text.unwrap_or_else(|| saved_run_text().into());

    let files = text_file(page.lang.text(phrase::CaseDocument), &text).into_iter().collect();
    page.dispatch(Change::Case(Submission::new(SubmissionCause::Document, files).into()));
}

/// While Troubleshoot is open, shows the case's recording in the cluster view and loads its scenario into the player.
#[hook]
fn use_case_recording(page: &PageHandle) {
    // The case that was shown last, and the position in its recording.
    let shown_case = use_mut_ref(|| None::<Shared<OpenCase>>);
    let playback_position = use_memo(page.case.open.clone(), |_| Cell::new(None::<Time>));
    let page = page.clone();
    let open_case = if page.view == View::Troubleshoot { page.case.open.clone() } else { None };
    use_effect_with((open_case, page.case.is_anonymous), move |(open_case, _)| {
        let mut position_tracker = None;
        if let Some(open_case) = open_case {
            let previous_case = shown_case.replace(Some(open_case.clone()));
            let is_newly_submitted = previous_case.as_ref() != Some(open_case) && !open_case.evidence.is_automatic();
            // Otherwise Share could link to an earlier case, or to a simulated fix.
            let is_outdated = is_newly_submitted || page.case.simulation.is_some();
            load_scenario(&page, is_outdated);
            position_tracker = Some(resume_recording(&page, playback_position));
        }

        move || {
            if position_tracker.is_some() {
                drop(position_tracker);
                page.run.show_recording(None);
            }
        }
    });
}

/// Shows the case's recording at `position`, and keeps `position` up to date until the subscription is dropped.
fn resume_recording(page: &PageHandle, position: Rc<Cell<Option<Time>>>) -> Subscription {
    let run = page.run.clone();
    run.show_recording(page.case.recording().cloned());
    if let Some(at) = position.get()
        && run.is_recorded()
    {
        run.go_to(at);
    }

    // Save the position continuously, because other code may hide the recording before the effect's cleanup runs.
    page.run.subscribe(UpdateRate::Countdown, move || {
        if run.is_recorded() {
            position.set(Some(run.now()));
        }
    })
}

/// Loads the report's cluster into the player, for use by the Share dialog and by `cluster` in the JavaScript API.
/// Keeps a scenario that was derived from the case, unless `is_outdated` is set.
fn load_scenario(page: &PageHandle, is_outdated: bool) {
    let Some(variant) = page.case.variant() else { return };
    let key = page.run.with_player(|player| cluster_key(player.scenario()));
    let needs_loading = is_outdated || !variant.keys.contains(&key);

    if needs_loading
        && let Some(text) = &variant.scenario
        && let Ok(mut scenario) = parse(text)
    {
        let (at, _) = prepare_document(&mut scenario, page.lang);
        page.run.send(Command::Open(Box::new(Opening { scenario, src: None, start: Start::Paused(at) })));
        page.dispatch(Change::Case(CaseChange::ScenarioLoaded));
        page.dispatch(Change::Select(None));
        page.dispatch(Change::SelectEvent(None));
    }
    page.run.set_playing(false);
}
