//! Sends evidence to the worker, and keeps the stage and the player in sync with the case.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::scenario::{ENGINE, Origin, Scenario, read};
use monscope_core::view::case::{Outcome, cluster_key};
use monscope_core::view::job::{Job, Response};
use monscope_core::view::wording::{Line, Phrase, Role, Run};
use wasm_bindgen_futures::spawn_local;
use web_sys::AbortController;
use yew::prelude::*;

use super::intake::{open_scenario, prepare_document, text_file};
use super::{local_files, storage};
use crate::page::browser::{now_ms, scripts};
use crate::page::state::case::{CaseChange, Cause, OpenCase, Shared, Submission};
use crate::page::state::{Change, Notice, Pace, PageHandle, View};
use crate::page::widgets::code_spans;

const PROGRESS_INTERVAL_MS: f64 = 200.0;

/// Keeps the case in sync with the rest of the page. Called once, by `App`.
#[hook]
pub fn use_case(page: &PageHandle, standalone: bool) {
    use_automatic_cases(page, standalone);
    use_worker(page, standalone);
    use_stage(page);
    let state = &page.case;
    let was_open = use_mut_ref(|| false);
    use_effect_with((state.open.clone(), state.chosen_method, state.is_anonymous), move |(open, method, anonymous)| {
        match (was_open.replace(open.is_some()), open) {
            (_, Some(_)) if standalone => storage::save_options(*method, *anonymous),
            (true, None) if standalone => storage::clear(),
            _ => {}
        }
    });
}

/// Opens the cases that the user does not submit: the CLI's files, imported documents and the case before a reload.
#[hook]
fn use_automatic_cases(page: &PageHandle, standalone: bool) {
    let token = use_memo((), |()| standalone.then(local_files::token).flatten());
    let is_first = use_mut_ref(|| true);
    let page = page.clone();
    use_effect_with((page.view == View::Troubleshoot, page.case.loaded_document), move |(is_shown, document)| {
        let is_first = is_first.replace(false);
        // Read the text first, because `DocumentExamined` clears it.
        let text = page.case.document_text.clone();
        if document.is_some() {
            page.dispatch(Change::Case(CaseChange::DocumentExamined));
        }
        if let Some(token) = token.as_ref().clone().filter(|_| is_first) {
            return local_files::open(&page, token);
        }
        let is_imported = page.run.with_player(|player| player.scenario().origin != Origin::Written);
        let keeps_run = document.filter(|_| is_imported);
        let key = page.run.with_player(|player| cluster_key(player.scenario()));
        let is_idle = page.case.open.is_none() && !page.case.is_busy();
        let saved = (standalone && is_idle && (is_first || *is_shown)).then(storage::load).flatten();
        // A stored case of the same cluster can have values that the document does not.
        let saved = saved.filter(|saved| keeps_run.is_none() && (*is_shown || saved.keys.contains(&key)));
        if let Some(saved) = saved {
            saved.restore(&page);
        } else if let Some(keeps_run) = keeps_run {
            diagnose_run(&page, text);
            if !keeps_run && page.parts.has_all() && page.run.with_player(|player| opens_report(player.scenario())) {
                page.dispatch(Change::View(View::Troubleshoot));
            }
        }
    });
}

/// Whether a document is about the state of a real cluster, rather than a run that its author made from one.
pub fn opens_report(scenario: &Scenario) -> bool {
    scenario.origin != Origin::Written && scenario.script.is_empty() && scenario.notes.is_empty()
}

/// Opens a case for the imported cluster in the player. `text` is the document that it was read from, if known.
pub(super) fn diagnose_run(page: &PageHandle, text: Option<Rc<str>>) {
    // The player's epochs are adjusted for the simulation. Marked as a saved run, they do not count as observed.
    let saved_run =
        || page.run.with_player(|player| Scenario { engine: Some(ENGINE), ..player.scenario().clone() }.to_text());
    let text = text.unwrap_or_else(|| saved_run().into());
    let files = text_file(page.lang.say(Phrase::CaseDocument), &text).into_iter().collect();
    page.dispatch(Change::Case(Submission::new(Cause::Document, files).into()));
}

/// Runs one job at a time: a new submission cancels the one before it.
#[hook]
fn use_worker(page: &PageHandle, standalone: bool) {
    // The page's state can change while a job runs, so the job reads the latest handle.
    let latest_page = use_mut_ref(|| page.clone());
    latest_page.replace(page.clone());
    let controller = use_memo(page.case.pending.clone(), |_| AbortController::new().ok());
    {
        let controller = controller.clone();
        use_effect_with(page.case.is_stopping, move |is_stopping| {
            controller.iter().filter(|_| *is_stopping).for_each(AbortController::abort);
        });
    }
    use_effect_with(page.case.pending.clone(), move |pending| {
        let is_current = Rc::new(Cell::new(true));
        if let Some((submission, controller)) = pending.clone().zip(controller.as_ref().clone()) {
            spawn_local(
                DiagnosisTask { page: latest_page, submission, is_current: is_current.clone(), standalone }
                    .run(controller),
            );
        }
        move || {
            is_current.set(false);
            controller.iter().for_each(AbortController::abort);
        }
    });
}

#[derive(Clone)]
struct DiagnosisTask {
    page: Rc<RefCell<PageHandle>>,
    submission: Shared<Submission>,
    /// Cleared when another submission replaces this one, or the element is removed.
    is_current: Rc<Cell<bool>>,
    standalone: bool,
}

impl DiagnosisTask {
    fn page(&self) -> Option<PageHandle> {
        self.is_current.get().then(|| self.page.borrow().clone())
    }

    async fn run(self, controller: AbortController) {
        let Some(page) = self.page() else { return };
        if page.view != View::Troubleshoot && !self.submission.is_automatic() {
            page.notify(false, page.lang.plain(Phrase::CaseReading));
        }
        let job = match self.submission.cause {
            Cause::Example(symptom) => Job::Example(symptom),
            Cause::Added(known_files) => Job::Diagnose { known_files },
            _ => Job::Diagnose { known_files: 0 },
        };
        let (task, reported_ms) = (self.clone(), Cell::new(None));
        let on_progress = move |response| {
            let Response::Progress(progress) = response else { return };
            let is_due = reported_ms.get().is_none_or(|last| now_ms() - last >= PROGRESS_INTERVAL_MS);
            let Some(page) = task.page().filter(|_| is_due) else { return };
            if reported_ms.replace(Some(now_ms())).is_none() {
                // Switch to the view that has the Stop button.
                task.show_report(&page);
            }
            page.dispatch(Change::Case(CaseChange::Progress(progress)));
        };
        match scripts::run_job(job, self.submission.files.clone(), page.lang, &controller, on_progress).await {
            Some(Response::Diagnosed(outcome)) => self.finish(outcome).await,
            _ => self.reject(vec![page.lang.owned(Phrase::CaseNoWorker)]),
        }
    }

    async fn finish(&self, outcome: Outcome) {
        let Some(page) = self.page() else { return };
        match outcome {
            Outcome::Case(case) => {
                let is_unsaved = self.standalone && !storage::save(&self.submission, &case, &self.is_current).await;
                let Some(page) = self.page() else { return };
                page.dispatch(Change::Case(CaseChange::Open(OpenCase::new(
                    self.submission.clone(),
                    *case,
                    is_unsaved,
                ))));
                self.show_report(&page);
            }
            Outcome::Scenario { text, remarks } => match read(&text) {
                Ok(scenario) => open_scenario(&page, scenario, remarks),
                Err(error) => self.reject(vec![error.text(page.lang)]),
            },
            Outcome::Refused(errors) => self.reject(errors),
        }
    }

    fn show_report(&self, page: &PageHandle) {
        if page.view != View::Troubleshoot && !self.submission.is_automatic() {
            page.dispatch(Change::Notice(None));
            page.dispatch(Change::View(View::Troubleshoot));
        }
    }

    /// Reports why the evidence was rejected. Outside Troubleshoot, the run stays on screen with a notice.
    fn reject(&self, errors: Vec<String>) {
        let Some(page) = self.page() else { return };
        if page.view == View::Troubleshoot {
            return page.dispatch(Change::Case(CaseChange::Finish(errors)));
        }
        let lines = errors.iter().map(|error| code_as_strong(error)).chain([page.lang.plain(Phrase::NoticeBad)]);
        page.dispatch(Change::Notice(Some(Notice { is_error: true, lines: lines.collect() })));
        page.dispatch(Change::Case(CaseChange::Finish(Vec::new())));
    }
}

/// Converts code spans to bold text, because notices have no style for code.
fn code_as_strong(text: &str) -> Line {
    let run = |(text, is_code): (&str, bool)| Run {
        text: text.into(),
        role: if is_code { Role::Strong } else { Role::Plain },
    };
    Line(code_spans(text).map(run).collect())
}

/// While Troubleshoot is in view, the stage shows what was observed and the player has the case's scenario.
#[hook]
fn use_stage(page: &PageHandle) {
    // The case that was shown last, and the position in its recording.
    let shown_case = use_mut_ref(|| None::<Shared<OpenCase>>);
    let position = use_memo(page.case.open.clone(), |_| Cell::new(None::<Time>));
    let page = page.clone();
    let open = page.case.open.clone().filter(|_| page.view == View::Troubleshoot);
    use_effect_with((open, page.case.is_anonymous), move |(open, _)| {
        let run = page.run.clone();
        let tracker = open.as_ref().map(|open| {
            let is_new = shown_case.replace(Some(open.clone())).as_ref() != Some(open);
            load_scenario(&page, is_new && !open.evidence.is_automatic() || page.case.simulation.is_some());
            run.show_recording(page.case.recording().cloned());
            position.get().filter(|_| run.is_recorded()).into_iter().for_each(|at| run.go_to(at));
            // Other code may hide the recording before this effect ends.
            page.run.subscribe(Pace::Countdown, move || {
                position.set(run.is_recorded().then(|| run.now()).or(position.get()))
            })
        });
        move || {
            if tracker.is_some() {
                drop(tracker);
                page.run.show_recording(None);
            }
        }
    });
}

/// Loads the report's cluster into the player, which Share and the element's `cluster` act on.
fn load_scenario(page: &PageHandle, is_outdated: bool) {
    let Some(variant) = page.case.variant() else { return };
    let is_loaded = variant.keys.contains(&page.run.with_player(|player| cluster_key(player.scenario())));
    let text = variant.scenario.as_ref().filter(|_| is_outdated || !is_loaded);
    if let Some(mut scenario) = text.and_then(|text| read(text).ok()) {
        let (at, _) = prepare_document(&mut scenario, page.lang);
        page.run.replace(scenario);
        page.run.go_to(at);
        page.dispatch(Change::Case(CaseChange::ScenarioLoaded));
        page.dispatch(Change::Select(None));
        page.dispatch(Change::SelectEvent(None));
    }
    page.run.set_playing(false);
}
