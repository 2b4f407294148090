//! Looks for mistakes in the scenario being edited, in the background.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::lint::{Linter, Severity};
use monscope_core::player::ExpectationStatus;
use monscope_view::editor::Draft;
use monscope_view::editor::problems::EditorProblem;
use yew::prelude::*;

use crate::browser::now_ms;
use crate::state::PageHandle;

/// How long each render may spend simulating.
const TIME_SLICE_MS: f64 = 15.0;
/// The number of simulation steps to run between deadline checks.
const STEPS_PER_BATCH: usize = 100;
/// The most errors, and the most warnings, that are listed. Preparing each takes a pass over the text.
const MAX_LISTED: usize = 50;

/// The results so far of checking the draft's valid lines.
#[derive(Clone, Default)]
pub(super) struct CheckResults {
    /// The zero-based line index and the result of each `expect` line.
    pub results: Vec<(usize, ExpectationStatus)>,
    pub errors: Vec<EditorProblem>,
    /// The number of errors, including those that are not listed.
    pub error_count: usize,
    pub warnings: Vec<EditorProblem>,
    pub is_running: bool,
}

impl CheckResults {
    fn new(linter: &Linter, draft: &Draft, is_running: bool) -> Self {
        let (warnings, errors): (Vec<_>, Vec<_>) =
            linter.mistakes().into_iter().partition(|mistake| mistake.severity == Severity::Warning);
        let results = linter.expectation_results().into_iter();

        Self {
            results: results.map(|(line, status)| (line.saturating_sub(1) as usize, status)).collect(),
            errors: errors.iter().take(MAX_LISTED).map(|mistake| draft.problem(mistake)).collect(),
            error_count: errors.len(),
            warnings: warnings.iter().take(MAX_LISTED).map(|mistake| draft.problem(mistake)).collect(),
            is_running,
        }
    }
}

/// A check that is spread over several renders.
#[derive(Default)]
struct BackgroundCheck {
    /// `None` once the check is over.
    linter: Option<Linter>,
    results: CheckResults,
}

impl BackgroundCheck {
    fn run_time_slice(&mut self, draft: &Draft) {
        let Some(linter) = &mut self.linter else { return };

        let deadline_ms = now_ms() + TIME_SLICE_MS;
        let mut is_complete = false;
        while !is_complete && now_ms() < deadline_ms {
            is_complete = linter.advance(STEPS_PER_BATCH);
        }

        self.results = CheckResults::new(linter, draft, !is_complete);
        if is_complete {
            self.linter = None;
        }
    }
}

/// Returns the results for the draft so far. Each render runs the check for one time slice, and schedules another
/// render until the check finishes.
#[hook]
pub(super) fn use_checks(page: &PageHandle) -> CheckResults {
    let text = page.with_draft(|draft| draft.text().to_owned());
    let check = use_memo(text, |_| {
        let linter = page.with_draft(Draft::linter).flatten();
        RefCell::new(BackgroundCheck { linter, ..BackgroundCheck::default() })
    });
    page.with_draft(|draft| check.borrow_mut().run_time_slice(draft));
    let checks = check.borrow().results.clone();

    let rerender_handle = use_force_update();
    let is_running = checks.is_running;
    use_effect(move || {
        let timer = is_running.then(|| Timeout::new(0, move || rerender_handle.force_update()));
        move || drop(timer)
    });
    checks
}
