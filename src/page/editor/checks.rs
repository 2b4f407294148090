//! Checks the `expect` lines of the scenario being edited, in the background.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::editor::expectations::ExpectationCheck;
use monscope_core::player::ExpectationStatus;
use monscope_core::text::LocalizedText;
use yew::prelude::*;

use crate::page::browser::now_ms;
use crate::page::state::PageHandle;

/// How long each render may spend checking expectations.
const TIME_SLICE_MS: f64 = 15.0;
/// The number of simulation steps to run between deadline checks.
const STEPS_PER_BATCH: usize = 100;

/// The results so far of checking the draft's `expect` lines.
#[derive(Default)]
pub(super) struct CheckResults {
    /// The zero-based line index and the result of each `expect` line.
    pub results: Vec<(usize, ExpectationStatus)>,
    pub warnings: Vec<LocalizedText>,
    pub is_running: bool,
}

/// A check that is spread over several renders.
struct BackgroundCheck {
    check: ExpectationCheck,
    is_running: bool,
}

impl BackgroundCheck {
    /// Continues the check for one time slice, and returns its results so far.
    fn run_time_slice(&mut self, page: &PageHandle) -> CheckResults {
        let deadline_ms = now_ms() + TIME_SLICE_MS;
        while self.is_running && now_ms() < deadline_ms {
            let is_over = self.check.advance(STEPS_PER_BATCH);
            self.is_running = !is_over;
        }

        CheckResults {
            results: page.with_draft(|draft| self.check.results(draft)).unwrap_or_default(),
            warnings: self.check.warnings().collect(),
            is_running: self.is_running,
        }
    }
}

/// Returns the results of the draft's expectations so far. Each render runs the check for one time slice, and schedules
/// another render until the check finishes.
#[hook]
pub(super) fn use_checks(page: &PageHandle) -> CheckResults {
    let check_state = use_memo((page.run.revision().loads, page.is_editing()), |_| {
        let check = page.with_draft(|draft| BackgroundCheck { check: ExpectationCheck::new(draft), is_running: true });
        RefCell::new(check)
    });
    let checks = match check_state.borrow_mut().as_mut() {
        Some(check) => check.run_time_slice(page),
        None => CheckResults::default(),
    };

    let rerender_handle = use_force_update();
    let is_running = checks.is_running;
    use_effect(move || {
        let timer = is_running.then(|| Timeout::new(0, move || rerender_handle.force_update()));
        move || drop(timer)
    });
    checks
}
