//! Sends evidence to the worker, and handles its response.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use monscope_core::scenario::parse;
use monscope_core::text::{Line, Role, Run};
use monscope_diagnosis::troubleshoot::Outcome;
use wasm_bindgen_futures::spawn_local;
use web_sys::AbortController;
use yew::prelude::*;

use super::intake::open_scenario;
use super::storage;
use crate::browser::{now_ms, scripts};
use crate::phrase;
use crate::protocol::{Job, Progress, Response};
use crate::state::case::{CaseChange, OpenCase, Shared, Submission, SubmissionCause};
use crate::state::{Change, Notice, PageHandle, View};
use crate::widgets::code_spans;

const PROGRESS_INTERVAL_MS: f64 = 200.0;

/// Runs one job at a time: a new submission cancels the one before it.
#[hook]
pub(super) fn use_worker(page: &PageHandle, standalone: bool) {
    // The page's state can change while a job runs, so the job reads the latest handle.
    let latest_page = use_mut_ref(|| page.clone());
    latest_page.replace(page.clone());

    let abort_controller = use_memo(page.case.pending.clone(), |_| AbortController::new().ok());
    {
        let abort_controller = abort_controller.clone();
        use_effect_with(page.case.is_stopping, move |is_stopping| {
            if *is_stopping && let Some(abort_controller) = &*abort_controller {
                abort_controller.abort();
            }
        });
    }

    use_effect_with(page.case.pending.clone(), move |pending| {
        let is_current = Rc::new(Cell::new(true));
        if let Some(submission) = pending.clone()
            && let Some(abort_controller) = &*abort_controller
        {
            let task = DiagnosisTask { page: latest_page, submission, is_current: is_current.clone(), standalone };
            spawn_local(task.run(abort_controller.clone()));
        }

        move || {
            is_current.set(false);
            if let Some(abort_controller) = &*abort_controller {
                abort_controller.abort();
            }
        }
    });
}

#[derive(Clone)]
struct DiagnosisTask {
    page: Rc<RefCell<PageHandle>>,
    submission: Shared<Submission>,
    /// Whether the task's result is still wanted. False once another submission replaces it or the element is removed.
    is_current: Rc<Cell<bool>>,
    standalone: bool,
}

impl DiagnosisTask {
    fn page_if_current(&self) -> Option<PageHandle> {
        self.is_current.get().then(|| self.page.borrow().clone())
    }

    async fn run(self, abort_controller: AbortController) {
        let Some(page) = self.page_if_current() else { return };
        if self.needs_view_switch(&page) {
            page.notify(false, page.lang.plain(phrase::CaseReading));
        }

        let job = match self.submission.cause {
            SubmissionCause::Example(symptom) => Job::Example(symptom),
            SubmissionCause::FilesAdded(known_files) => Job::Diagnose { known_files },
            _ => Job::Diagnose { known_files: 0 },
        };
        let task = self.clone();
        let last_progress_ms = Cell::new(None);
        let on_progress = move |response| {
            if let Response::Progress(progress) = response {
                task.show_progress(progress, &last_progress_ms);
            }
        };

        match scripts::run_job(job, self.submission.files.clone(), page.lang, &abort_controller, on_progress).await {
            Some(Response::Diagnosed(outcome)) => self.finish(outcome),
            _ => self.reject(vec![page.lang.owned(phrase::CaseNoWorker)]),
        }
    }

    /// Shows the progress at most once per [`PROGRESS_INTERVAL_MS`]. `last_shown_ms` is when it was last shown.
    fn show_progress(&self, progress: Progress, last_shown_ms: &Cell<Option<f64>>) {
        let Some(page) = self.page_if_current() else { return };
        let previous_ms = last_shown_ms.get();
        if previous_ms.is_some_and(|previous_ms| now_ms() - previous_ms < PROGRESS_INTERVAL_MS) {
            return;
        }

        last_shown_ms.set(Some(now_ms()));
        if previous_ms.is_none() {
            // Switch to the view that has the Stop button.
            self.show_report(&page);
        }
        page.dispatch(Change::Case(CaseChange::Progress(progress)));
    }

    fn finish(&self, outcome: Outcome) {
        let Some(page) = self.page_if_current() else { return };
        match outcome {
            Outcome::Case(case) => {
                let is_unsaved = !self.standalone || !storage::save(&self.submission, &case);
                let open_case = OpenCase::new(self.submission.clone(), *case, is_unsaved);
                page.dispatch(Change::Case(CaseChange::Open(open_case)));
                self.show_report(&page);
            }
            Outcome::Scenario { text, remarks } => match parse(&text) {
                Ok(scenario) => open_scenario(&page, scenario, remarks),
                Err(error) => self.reject(vec![error.text(page.lang)]),
            },
            Outcome::Refused(errors) => self.reject(errors),
        }
    }

    /// Whether the user submitted the evidence, and the page is not yet showing Troubleshoot.
    fn needs_view_switch(&self, page: &PageHandle) -> bool {
        page.view != View::Troubleshoot && !self.submission.is_automatic()
    }

    fn show_report(&self, page: &PageHandle) {
        if self.needs_view_switch(page) {
            page.dispatch(Change::Notice(None));
            page.dispatch(Change::View(View::Troubleshoot));
        }
    }

    /// Reports why the evidence was rejected. Outside Troubleshoot, the run stays on screen with a notice.
    fn reject(&self, errors: Vec<String>) {
        let Some(page) = self.page_if_current() else { return };
        if page.view == View::Troubleshoot {
            page.dispatch(Change::Case(CaseChange::FinishReading(errors)));
            return;
        }

        let lines = errors.iter().map(|error| code_spans_to_bold(error)).chain([page.lang.plain(phrase::NoticeBad)]);
        page.dispatch(Change::Notice(Some(Notice { is_error: true, lines: lines.collect() })));
        page.dispatch(Change::Case(CaseChange::FinishReading(Vec::new())));
    }
}

/// Converts code spans to bold text, because notices have no style for code.
fn code_spans_to_bold(text: &str) -> Line {
    let to_text_run = |(text, is_code): (&str, bool)| Run {
        text: text.into(),
        role: if is_code { Role::Strong } else { Role::Plain },
    };
    Line(code_spans(text).map(to_text_run).collect())
}
