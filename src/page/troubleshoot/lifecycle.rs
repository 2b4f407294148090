//! Keeps the cluster view and the player in sync with the open troubleshooting case.

use std::cell::Cell;
use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::scenario::{ENGINE, Origin, Scenario, parse};
use monscope_core::view::case::cluster_key;
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use super::intake::{prepare_document, text_file};
use super::worker::use_worker;
use super::{local_files, storage};
use crate::page::state::case::{CaseChange, OpenCase, Shared, Submission, SubmissionCause};
use crate::page::state::{Change, PageHandle, UpdateRate, View};

/// Keeps the case in sync with the rest of the page. Called once, by `App`.
#[hook]
pub fn use_case(page: &PageHandle, standalone: bool) {
    use_automatic_cases(page, standalone);
    use_worker(page, standalone);
    use_case_recording(page);
    let state = &page.case;
    let was_open = use_mut_ref(|| false);
    use_effect_with(
        (state.open.clone(), state.chosen_method, state.is_anonymous),
        move |(open_case, method, is_anonymous)| match (was_open.replace(open_case.is_some()), open_case) {
            (_, Some(_)) if standalone => storage::save_options(*method, *is_anonymous),
            (true, None) if standalone => storage::clear(),
            _ => {}
        },
    );
}

/// Opens a case without user input: for files passed to the CLI, for an imported document, or to restore one after a
/// reload.
#[hook]
fn use_automatic_cases(page: &PageHandle, standalone: bool) {
    let token = use_memo((), |()| standalone.then(local_files::token_from_url).flatten());
    let is_first_render = use_mut_ref(|| true);
    let page = page.clone();
    use_effect_with((page.view == View::Troubleshoot, page.case.unexamined_document), move |(is_shown, document)| {
        let is_first_render = is_first_render.replace(false);
        // Read the text first, because `DocumentExamined` clears it.
        let text = page.case.document_text.clone();
        if document.is_some() {
            page.dispatch(Change::Case(CaseChange::DocumentExamined));
        }
        if let Some(token) = token.as_ref().clone().filter(|_| is_first_render) {
            return local_files::open(&page, token);
        }
        let is_imported = page.run.with_player(|player| player.scenario().origin != Origin::Written);
        let stays_in_run_view = document.filter(|_| is_imported);
        let key = page.run.with_player(|player| cluster_key(player.scenario()));
        let is_idle = page.case.open.is_none() && !page.case.is_busy();
        let saved_case = (standalone && is_idle && (is_first_render || *is_shown)).then(storage::load).flatten();
        // Restore the saved case only if no document was imported: the saved evidence may be outdated, even for the
        // same cluster.
        let saved_case = saved_case
            .filter(|saved_case| stays_in_run_view.is_none() && (*is_shown || saved_case.keys.contains(&key)));
        if let Some(saved_case) = saved_case {
            saved_case.restore(&page);
        } else if let Some(stays_in_run_view) = stays_in_run_view {
            diagnose_run(&page, text);
            if !stays_in_run_view
                && page.parts.has_all()
                && page.run.with_player(|player| opens_report(player.scenario()))
            {
                page.dispatch(Change::View(View::Troubleshoot));
            }
        }
    });
}

/// Whether a scenario opens as a diagnosis report: it was imported from a real cluster, and has no added actions or
/// notes.
pub fn opens_report(scenario: &Scenario) -> bool {
    scenario.origin != Origin::Written && scenario.script.is_empty() && scenario.notes.is_empty()
}

/// Opens a case for the imported cluster in the player. `text` is the document that it was read from, if known.
pub(super) fn diagnose_run(page: &PageHandle, text: Option<Rc<str>>) {
    // Setting `engine` marks the text as a saved run, so that its epochs, which were adjusted for the simulation, are
    // not treated as observed.
    let saved_run_text =
        || page.run.with_player(|player| Scenario { engine: Some(ENGINE), ..player.scenario().clone() }.to_text());
    let text = text.unwrap_or_else(|| saved_run_text().into());
    let files = text_file(page.lang.say(Phrase::CaseDocument), &text).into_iter().collect();
    page.dispatch(Change::Case(Submission::new(SubmissionCause::Document, files).into()));
}

/// While Troubleshoot is open, shows the case's recording in the cluster view and loads its scenario into the player.
#[hook]
fn use_case_recording(page: &PageHandle) {
    // The case that was shown last, and the position in its recording.
    let shown_case = use_mut_ref(|| None::<Shared<OpenCase>>);
    let playback_position = use_memo(page.case.open.clone(), |_| Cell::new(None::<Time>));
    let page = page.clone();
    let open_case = page.case.open.clone().filter(|_| page.view == View::Troubleshoot);
    use_effect_with((open_case, page.case.is_anonymous), move |(open_case, _)| {
        let run = page.run.clone();
        let position_tracker = open_case.as_ref().map(|open_case| {
            let is_new_case = shown_case.replace(Some(open_case.clone())).as_ref() != Some(open_case);
            load_scenario(&page, is_new_case && !open_case.evidence.is_automatic() || page.case.simulation.is_some());
            run.show_recording(page.case.recording().cloned());
            playback_position.get().filter(|_| run.is_recorded()).into_iter().for_each(|at| run.go_to(at));
            // Save the position continuously, because other code may hide the recording before this effect's cleanup
            // runs.
            page.run.subscribe(UpdateRate::Countdown, move || {
                playback_position.set(run.is_recorded().then(|| run.now()).or(playback_position.get()))
            })
        });
        move || {
            if position_tracker.is_some() {
                drop(position_tracker);
                page.run.show_recording(None);
            }
        }
    });
}

/// Loads the report's cluster into the player, for use by the Share dialog and by `cluster` in the JavaScript API.
fn load_scenario(page: &PageHandle, is_outdated: bool) {
    let Some(variant) = page.case.variant() else { return };
    let is_loaded = variant.keys.contains(&page.run.with_player(|player| cluster_key(player.scenario())));
    let text = variant.scenario.as_ref().filter(|_| is_outdated || !is_loaded);
    if let Some(mut scenario) = text.and_then(|text| parse(text).ok()) {
        let (at, _) = prepare_document(&mut scenario, page.lang);
        page.run.replace(scenario);
        page.run.go_to(at);
        page.dispatch(Change::Case(CaseChange::ScenarioLoaded));
        page.dispatch(Change::Select(None));
        page.dispatch(Change::SelectEvent(None));
    }
    page.run.set_playing(false);
}
