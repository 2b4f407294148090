//! The state of a case: the evidence about a real cluster, and its diagnosis.

use std::ops::Deref;
use std::rc::Rc;

use monscope_core::scenario::{Origin, Scenario};
use monscope_diagnosis::evidence::is_paste;
use monscope_diagnosis::shell::Method;
use monscope_diagnosis::troubleshoot::{Case, CaseReport, Variant, cluster_key};
use monscope_view::page_url::Symptom;
use monscope_view::source::recording::Recording;
use serde::{Deserialize, Serialize};
use web_sys::File;

use crate::protocol::Progress;

/// An `Rc` that is compared by address, to keep the comparison of the UI state after every change cheap.
pub(crate) struct Shared<T>(Rc<T>);

impl<T> Shared<T> {
    pub(crate) fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// Why evidence is being read.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SubmissionCause {
    NewCase,
    /// Files were added. Holds the number of files that the case already had.
    FilesAdded(usize),
    FileRemoved,
    /// The user has asked for [`CaseState::previous`].
    Reopened,
    Example(Symptom),
    /// The evidence is an imported cluster in a scenario that came from a link or from the custom element.
    Document,
}

impl SubmissionCause {
    const fn is_from_user(self) -> bool {
        !matches!(self, Self::Example(_) | Self::Document)
    }
}

/// The complete evidence of a case, for the worker to read.
pub(crate) struct Submission {
    pub cause: SubmissionCause,
    pub files: Vec<File>,
    /// Whether the evidence was restored after a reload.
    pub is_restored: bool,
    /// Whether the evidence was read from session storage.
    pub is_stored: bool,
}

impl Submission {
    pub(crate) const fn new(cause: SubmissionCause, files: Vec<File>) -> Self {
        Self { cause, files, is_restored: false, is_stored: false }
    }

    /// Whether the evidence was submitted without a user action.
    pub(crate) const fn is_automatic(&self) -> bool {
        self.is_restored || matches!(self.cause, SubmissionCause::Document)
    }

    /// Whether the evidence starts a new case rather than updating or restoring one.
    pub(crate) const fn starts_case(&self) -> bool {
        !self.is_restored
            && matches!(self.cause, SubmissionCause::NewCase | SubmissionCause::Example(_) | SubmissionCause::Document)
    }

    /// Whether the user supplied the evidence. Only such evidence can be extended with more files.
    pub(crate) const fn is_from_user(&self) -> bool {
        self.cause.is_from_user()
    }
}

pub(crate) struct OpenCase {
    /// The files that were diagnosed.
    pub evidence: Shared<Submission>,
    pub case: Case,
    /// The original recording and the anonymized one.
    recordings: [Option<Rc<Recording>>; 2],
    /// Whether the case is not in session storage, so that a reload would lose it.
    pub is_unsaved: bool,
}

impl OpenCase {
    pub(crate) fn new(evidence: Shared<Submission>, mut case: Case, is_unsaved: bool) -> Shared<Self> {
        let recordings = [&mut case.named, &mut case.anonymous].map(|variant| variant.recording.take().map(Rc::new));
        Shared::new(Self { evidence, case, recordings, is_unsaved })
    }
}

/// The evidence and the options from which a case can be opened again.
#[derive(Clone, PartialEq)]
pub(crate) struct CaseInput {
    pub cause: SubmissionCause,
    pub files: Vec<File>,
    pub chosen_method: Option<Method>,
    pub is_anonymous: bool,
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct CaseState {
    pub open: Option<Shared<OpenCase>>,
    /// The user's case that was closed or replaced last. It can be reopened, or merged into the one that replaced it.
    pub previous: Option<CaseInput>,
    /// The submission that the worker is reading. The open case stays until that succeeds.
    pub pending: Option<Shared<Submission>>,
    pub progress: Option<Progress>,
    pub is_stopping: bool,
    /// Whether files are being fetched from the CLI's server.
    pub is_downloading: bool,
    pub errors: Vec<String>,
    /// The deployment method, if the user chose one.
    pub chosen_method: Option<Method>,
    pub is_anonymous: bool,
    /// The label of the simulation that was started last, and the run's load count at that time.
    pub simulation: Option<(String, u32)>,
    /// `Some` while a newly loaded document has not been checked for an imported cluster. `Some(true)` means that the
    /// page keeps showing the run instead of switching to the report.
    pub unexamined_document: Option<bool>,
    /// The text of the loaded document, unless only part of it could be parsed.
    pub document_text: Option<Rc<str>>,
    /// The `cluster_key` of every scenario derived from evidence. Kept when the case closes, so that those scenarios
    /// are still recognized as containing real data.
    pub derived_cluster_keys: Vec<String>,
    /// Changes when the player gets the case's scenario, so that an open Share dialog renders its link again.
    scenario_load_count: u32,
}

#[derive(Clone, PartialEq)]
pub(crate) enum CaseChange {
    /// The player has loaded a document from a URL or from the element. `stays_in_run_view` is set if a specific time
    /// was requested, in which case the report must not open.
    DocumentLoaded {
        stays_in_run_view: bool,
        text: Option<Rc<str>>,
    },
    DocumentExamined,
    ScenarioLoaded,
    DownloadStarted,
    Submit(Shared<Submission>),
    Progress(Progress),
    /// Stops reading, and diagnoses the evidence read so far.
    StopReading,
    Open(Shared<OpenCase>),
    /// Reading ended without a case, with these errors if any.
    FinishReading(Vec<String>),
    DismissErrors,
    SetMethod(Method),
    Anonymize(bool),
    SimulationStarted(String, u32),
    /// Records that the scenario with this cluster key was derived from evidence.
    MarkDerived(String),
    Close,
    Reopen,
    /// Continues with the [unstored cases](CaseState::unstored_cases) of the page before a reload.
    TakeOver {
        current: Option<CaseInput>,
        previous: Option<CaseInput>,
    },
}

impl CaseState {
    /// Whether a scenario was imported from a real cluster, or made from its logs.
    pub(crate) fn is_real_cluster(&self, scenario: &Scenario) -> bool {
        scenario.origin != Origin::Written || self.derived_cluster_keys.contains(&cluster_key(scenario))
    }

    pub(crate) fn apply(&mut self, change: CaseChange) {
        match change {
            CaseChange::DocumentLoaded { stays_in_run_view, text } => {
                self.unexamined_document = Some(stays_in_run_view);
                self.document_text = text;
            }
            CaseChange::DocumentExamined => {
                self.unexamined_document = None;
                self.document_text = None;
            }
            CaseChange::ScenarioLoaded => {
                self.scenario_load_count += 1;
                self.simulation = None;
            }
            CaseChange::DownloadStarted => self.is_downloading = true,
            CaseChange::Submit(submission) => self.submit(submission),
            CaseChange::Progress(progress) => self.progress = Some(progress),
            CaseChange::StopReading => self.is_stopping = true,
            CaseChange::Open(open_case) => self.show(open_case),
            CaseChange::FinishReading(errors) => self.finish_reading(errors),
            CaseChange::DismissErrors => self.errors.clear(),
            CaseChange::SetMethod(method) => self.chosen_method = Some(method),
            CaseChange::Anonymize(is_anonymous) => self.is_anonymous = is_anonymous,
            CaseChange::SimulationStarted(label, load_count) => self.simulation = Some((label, load_count)),
            CaseChange::MarkDerived(key) => self.derived_cluster_keys.push(key),
            CaseChange::Close => self.close(),
            CaseChange::Reopen => self.reopen(),
            CaseChange::TakeOver { current, previous } => self.take_over(current, previous),
        }
    }

    fn submit(&mut self, submission: Shared<Submission>) {
        if submission.starts_case() {
            self.save_as_previous(self.pending.clone());
        }
        self.finish_reading(Vec::new());
        self.pending = Some(submission);
    }

    fn show(&mut self, open_case: Shared<OpenCase>) {
        self.finish_reading(Vec::new());
        if open_case.evidence.starts_case() {
            self.save_as_previous(self.evidence());
            self.is_anonymous = false;
        }

        let Case { named, anonymous, .. } = &open_case.case;
        self.derived_cluster_keys.extend(named.keys.iter().chain(&anonymous.keys).cloned());

        // A new case invalidates the simulation's label, unless the case was just restored after a reload: the
        // simulation then belongs to it.
        if !open_case.evidence.is_restored {
            self.simulation = None;
        }
        self.open = Some(open_case);
    }

    fn close(&mut self) {
        self.save_as_previous(self.evidence());
        let Self { previous, derived_cluster_keys, .. } = std::mem::take(self);
        self.previous = previous;
        self.derived_cluster_keys = derived_cluster_keys;
    }

    fn reopen(&mut self) {
        let Some(previous) = self.previous.clone() else { return };
        self.chosen_method = previous.chosen_method;
        self.is_anonymous = previous.is_anonymous;
        self.submit(Shared::new(Submission::new(SubmissionCause::Reopened, previous.files)));
    }

    fn take_over(&mut self, current: Option<CaseInput>, previous: Option<CaseInput>) {
        self.previous = previous;
        let Some(current) = current else { return };

        // The URL has opened an example.
        if self.is_busy() {
            if current.cause.is_from_user() {
                self.previous = Some(current);
            }
            return;
        }

        self.chosen_method = current.chosen_method;
        self.is_anonymous = current.is_anonymous;
        let cause = if current.cause.is_from_user() { SubmissionCause::NewCase } else { current.cause };
        self.submit(Shared::new(Submission { is_restored: true, ..Submission::new(cause, current.files) }));
    }

    /// Returns the current case, unless it is stored, and the previous one.
    pub(crate) fn unstored_cases(&self) -> [Option<CaseInput>; 2] {
        let current = self.unstored_evidence().map(|evidence| self.input_of(evidence));
        let is_being_replaced = self.pending.as_ref().is_some_and(|pending| pending.starts_case());
        let previous = match self.evidence() {
            Some(evidence) if is_being_replaced && evidence.is_from_user() => Some(self.input_of(&evidence)),
            _ => self.previous.clone(),
        };
        [current, previous]
    }

    /// Whether the current case has pasted text that is not stored. Unlike a file, that may have no other copy.
    pub(crate) fn has_unstored_paste(&self) -> bool {
        self.unstored_evidence().is_some_and(|evidence| evidence.files.iter().any(|file| is_paste(&file.name())))
    }

    /// Returns the evidence that is being read, or else that of the open case, unless it is stored.
    fn unstored_evidence(&self) -> Option<&Submission> {
        match (&self.pending, &self.open) {
            (Some(pending), _) if !pending.is_stored => Some(pending),
            (None, Some(open_case)) if open_case.is_unsaved => Some(&open_case.evidence),
            _ => None,
        }
    }

    fn input_of(&self, evidence: &Submission) -> CaseInput {
        let Self { chosen_method, is_anonymous, .. } = *self;
        CaseInput { cause: evidence.cause, files: evidence.files.clone(), chosen_method, is_anonymous }
    }

    fn evidence(&self) -> Option<Shared<Submission>> {
        self.open.as_ref().map(|open_case| open_case.evidence.clone())
    }

    fn save_as_previous(&mut self, evidence: Option<Shared<Submission>>) {
        if let Some(evidence) = evidence.filter(|evidence| evidence.is_from_user()) {
            self.previous = Some(self.input_of(&evidence));
        }
    }

    fn finish_reading(&mut self, errors: Vec<String>) {
        self.pending = None;
        self.progress = None;
        self.is_stopping = false;
        self.is_downloading = false;
        self.errors = errors;
    }

    /// The label of the simulation that is still loaded, given the run's load count.
    pub(crate) fn simulation_label(&self, load_count: u32) -> Option<&str> {
        let (label, simulation_load_count) = self.simulation.as_ref()?;
        (*simulation_load_count == load_count).then_some(label.as_str())
    }

    /// Whether there is a cluster to draw beside the report.
    pub(crate) fn has_cluster(&self) -> bool {
        self.recording().is_some()
    }

    /// The example that is open or being read.
    pub(crate) fn example(&self) -> Option<Symptom> {
        let submission = match &self.pending {
            Some(pending) => pending,
            None => &self.open.as_ref()?.evidence,
        };
        match submission.cause {
            SubmissionCause::Example(symptom) => Some(symptom),
            _ => None,
        }
    }

    pub(crate) const fn is_busy(&self) -> bool {
        self.pending.is_some() || self.is_downloading
    }

    pub(crate) fn method(&self) -> Method {
        let detected_method = self.open.as_ref().map(|open_case| open_case.case.method);
        self.chosen_method.or(detected_method).unwrap_or_default()
    }

    /// Returns the original or the anonymized version of the open case, as the user has chosen.
    pub(crate) fn variant(&self) -> Option<&Variant> {
        let case = &self.open.as_ref()?.case;
        Some(if self.is_anonymous { &case.anonymous } else { &case.named })
    }

    pub(crate) fn report(&self) -> Option<&CaseReport> {
        Some(self.variant()?.report(self.method()))
    }

    pub(crate) fn recording(&self) -> Option<&Rc<Recording>> {
        let [named, anonymous] = &self.open.as_ref()?.recordings;
        if self.is_anonymous { anonymous.as_ref() } else { named.as_ref() }
    }
}

impl From<Submission> for CaseChange {
    fn from(submission: Submission) -> Self {
        Self::Submit(Shared::new(submission))
    }
}
