//! State shared by the Sweep and Find tabs: the form's values, and the most recent background job.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::scenario::Scenario;
use monscope_core::text::{Lang, Phrase};
use monscope_view::wording::caption::title;
use wasm_bindgen_futures::spawn_local;
use web_sys::{AbortController, Element};
use yew::prelude::*;

use crate::browser::host::focus;
use crate::browser::scripts::run_job;
use crate::phrase;
use crate::protocol::{Job, Response};
use crate::state::{Change, PageHandle, use_page};

/// The results that a job has produced so far.
pub(super) trait JobResults: 'static {
    /// Describes a job that was canceled after `{done}` of `{total}` runs.
    const CANCELED_MESSAGE: Phrase;

    /// Merges a response from the worker into the results.
    fn receive(&mut self, response: Response);

    /// Returns the number of finished runs and the total number of runs.
    fn progress(&self) -> (u32, u32);

    /// Describes the outcome of a job that has finished.
    fn summary(&self, lang: Lang) -> String;
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum JobStatus {
    Running,
    Finished,
    Canceled,
}

pub(super) struct StartedJob<R> {
    pub results: R,
    pub status: JobStatus,
    /// The title of the job's scenario, which may no longer be loaded.
    pub title: String,
    /// The value of the run's `loads` counter when the user last opened a result. If the counter still has this value,
    /// that result is still the loaded scenario.
    result_load_count: Option<u32>,
    abort_controller: AbortController,
}

impl<R> Drop for StartedJob<R> {
    fn drop(&mut self) {
        self.abort_controller.abort();
    }
}

/// The state of the Sweep or Find tab, with form values `F` and job results `R`.
pub(super) struct ExperimentState<F, R> {
    pub form: F,
    pub error: Option<String>,
    pub job: Option<StartedJob<R>>,
}

impl<F, R> ExperimentState<F, R> {
    pub(super) fn is_running(&self) -> bool {
        self.job.as_ref().is_some_and(|job| job.status == JobStatus::Running)
    }

    /// Handles a response to the job. `None` means that the worker could not run it.
    fn receive(&mut self, response: Option<Response>, status: JobStatus, lang: Lang)
    where
        R: JobResults,
    {
        match response {
            None => self.fail(lang.owned(phrase::ExperimentNoWorker)),
            Some(Response::Failed(error)) => self.fail(error),
            Some(response) => {
                if let Some(job) = &mut self.job {
                    job.results.receive(response);
                    job.status = status;
                }
            }
        }
    }

    fn fail(&mut self, error: String) {
        self.job = None;
        self.error = Some(error);
    }
}

/// Handles for re-rendering the form and moving its focus when the state changes.
#[derive(Clone)]
pub(super) struct FormUi {
    pub start_button: NodeRef,
    pub cancel_button: NodeRef,
    rerender: UseForceUpdateHandle,
}

impl FormUi {
    fn update(&self, is_running: bool) {
        // Move the focus off the Cancel button, which is about to be removed.
        if !is_running && self.is_cancel_focused() {
            focus(self.start_button.cast());
        }
        self.rerender.force_update();
    }

    fn is_cancel_focused(&self) -> bool {
        self.cancel_button.cast::<Element>().is_some_and(|button| button.matches(":focus") == Ok(true))
    }
}

/// A handle for updating a tab's form, and for starting and canceling its job.
pub(super) struct JobHandle<F, R> {
    pub page: PageHandle,
    pub ui: FormUi,
    state: Rc<RefCell<ExperimentState<F, R>>>,
}

#[hook]
pub fn use_job<F, R>() -> JobHandle<F, R>
where
    F: Default + 'static,
    R: 'static,
{
    let ui = FormUi { start_button: use_node_ref(), cancel_button: use_node_ref(), rerender: use_force_update() };
    let state = use_mut_ref(|| ExperimentState { form: F::default(), error: None, job: None });
    JobHandle { page: use_page(), ui, state }
}

impl<F: 'static, R: JobResults> JobHandle<F, R> {
    pub(super) fn state(&self) -> Ref<'_, ExperimentState<F, R>> {
        self.state.borrow()
    }

    pub(super) fn callback<E>(&self, handler: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let handle = Self { page: self.page.clone(), ui: self.ui.clone(), state: self.state.clone() };
        Callback::from(move |event| handler(&handle, event))
    }

    pub(super) fn update(&self, change: impl FnOnce(&mut ExperimentState<F, R>)) {
        change(&mut self.state.borrow_mut());
        let is_running = self.state().is_running();
        self.ui.update(is_running);
    }

    /// Returns a callback that applies `change` to the form.
    pub(super) fn edit<T>(&self, change: impl Fn(&mut F, T) + 'static) -> Callback<T> {
        self.callback(move |handle, value| handle.update(|state| change(&mut state.form, value)))
    }

    /// Starts `job` in the worker, and aborts the previous job.
    pub(super) fn start(&self, scenario: &Scenario, job: Job, results: R) {
        let Ok(abort_controller) = AbortController::new() else { return };
        let lang = self.page.lang;
        let title = title(scenario, lang).to_owned();
        let started_job = StartedJob {
            results,
            status: JobStatus::Running,
            title,
            result_load_count: None,
            abort_controller: abort_controller.clone(),
        };
        self.update(|state| {
            state.job = Some(started_job);
            state.error = None;
        });

        // Hold the state weakly, so that removing the element drops the state and aborts the job.
        let state = Rc::downgrade(&self.state);
        let ui = self.ui.clone();
        let signal = abort_controller.signal();
        let handle_response = move |response: Option<Response>, status: JobStatus| {
            let Some(state) = state.upgrade() else { return };
            if signal.aborted() {
                return;
            }
            state.borrow_mut().receive(response, status, lang);
            let is_running = state.borrow().is_running();
            ui.update(is_running);
        };

        let handle_progress = handle_response.clone();
        spawn_local(async move {
            let on_progress = move |response| handle_progress(Some(response), JobStatus::Running);
            let last_response = run_job(job, Vec::new(), lang, &abort_controller, on_progress).await;
            handle_response(last_response, JobStatus::Finished);
        });
    }

    /// Cancels the job and keeps its partial results. Does not wait for the worker, which may still be downloading.
    pub(super) fn cancel(&self) {
        self.update(|state| {
            if let Some(job) = state.job.as_mut().filter(|job| job.status == JobStatus::Running) {
                job.abort_controller.abort();
                job.status = JobStatus::Canceled;
            }
        });
    }

    /// Plays a scenario from the results. The Experiments sheet stays open unless it covers the cluster view.
    pub(super) fn open_result(&self, scenario: Scenario, at: Time) {
        let stays_open = super::is_beside_cluster(&self.ui.start_button);
        let tab_to_keep_open = if stays_open { self.page.experiment } else { None };
        self.page.open_playing(scenario, at);

        let load_count = self.page.run.revision().loads;
        self.update(|state| {
            if let Some(job) = &mut state.job {
                job.result_load_count = Some(load_count);
            }
        });
        self.page.dispatch(Change::Experiment(tab_to_keep_open));
    }

    pub(super) fn is_result_loaded(&self) -> bool {
        self.state().job.as_ref().is_some_and(|job| job.result_load_count == Some(self.page.run.revision().loads))
    }
}
