//! Runs sweeps and searches in time slices, so that the thread can handle a cancellation or the user's input.

use monscope_core::experiment::{Found, Scan, Search, SearchSpec, Sweep, SweepSpec, Tally};
use monscope_core::mon::MonId;
use monscope_core::scenario::{self, Scripted};
use monscope_core::text::Lang;
use monscope_view::wording::action_text::{ActionForm, describe_action};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

use crate::Host;
use crate::protocol::{FoundRun, Response, SearchReport};

/// The length of a time slice. Shorter than a frame, because the job may be running on the page's thread.
const SLICE_MS: f64 = 10.0;
const REPORT_INTERVAL_MS: f64 = 200.0;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    fn now_ms() -> f64;
}

struct TimeSlicer<'a> {
    host: &'a Host,
    slice_end_ms: f64,
    next_report_ms: f64,
}

impl<'a> TimeSlicer<'a> {
    const fn new(host: &'a Host) -> Self {
        Self { host, slice_end_ms: 0.0, next_report_ms: 0.0 }
    }

    /// Yields to the event loop if the time slice has ended, first reporting progress if that is due. Call this after
    /// each run. Returns `false` if the job was canceled.
    async fn yield_if_due(&mut self, make_progress: impl FnOnce() -> Response) -> bool {
        let now = now_ms();
        if now < self.slice_end_ms {
            return true;
        }

        if now >= self.next_report_ms {
            self.next_report_ms = now + REPORT_INTERVAL_MS;
            self.host.report_progress(&make_progress());
        }

        let _never_rejected = JsFuture::from(self.host.next_task()).await;
        self.slice_end_ms = now_ms() + SLICE_MS;
        !self.host.is_cancelled()
    }
}

/// Runs a sweep. Each progress report, and then the result, has the tallies of the runs since the previous report.
pub(crate) async fn sweep(scenario_text: &str, spec: &SweepSpec, host: &Host, lang: Lang) -> Result<Response, String> {
    let scenario = scenario::parse(scenario_text).map_err(|error| error.text(lang))?;
    let sweep = Sweep::new(&scenario, spec).map_err(|error| error.text(lang))?;

    let variant_count = sweep.variants().len();
    let mut unsent_tallies = vec![Tally::default(); variant_count];
    let mut slicer = TimeSlicer::new(host);
    // Interleave the variants, so that partial results cover all of them equally.
    'runs: for run_index in 0..sweep.runs() {
        for variant_index in 0..variant_count {
            let tally = sweep.measure(variant_index, run_index..run_index + 1).map_err(|error| error.text(lang))?;
            unsent_tallies[variant_index].merge(&tally);

            let take_tallies = || Response::Swept(unsent_tallies.iter_mut().map(std::mem::take).collect());
            let is_canceled = !slicer.yield_if_due(take_tallies).await;
            if is_canceled {
                break 'runs;
            }
        }
    }
    Ok(Response::Swept(unsent_tallies))
}

/// Searches for the first run that matches `spec`, and shrinks it.
pub(crate) async fn find(scenario_text: &str, spec: &SearchSpec, host: &Host, lang: Lang) -> Result<Response, String> {
    let scenario = scenario::parse(scenario_text).map_err(|error| error.text(lang))?;
    let search = Search::new(&scenario, spec).map_err(|error| error.text(lang))?;

    let mut scan = Scan::default();
    let mut slicer = TimeSlicer::new(host);
    for run_index in 0..spec.runs {
        scan = scan.then(search.scan(run_index..run_index + 1));
        if scan.hit.is_some() {
            break;
        }

        let is_canceled = !slicer.yield_if_due(|| Response::Scanned(scan.runs)).await;
        if is_canceled {
            break;
        }
    }

    let found = match scan.hit.and_then(|run_index| search.shrink(run_index, lang)) {
        Some(found) => Ok(describe_found_run(&found, lang)),
        None => Err(search.not_found(scan, lang)),
    };
    Ok(Response::Searched(SearchReport { runs: scan.runs, ignored_actions: search.ignored_actions(), found }))
}

fn describe_found_run(Found { scenario, faults, at }: &Found, lang: Lang) -> FoundRun {
    let monitor_name = |mon: &MonId| scenario.monitors.get(mon.index()).map_or("?", |mon| mon.name.as_str());
    let describe_fault =
        |fault: &Scripted| (fault.at, describe_action(&fault.action, &monitor_name, ActionForm::Command, lang));
    FoundRun { scenario: scenario.to_text(), faults: faults.iter().map(describe_fault).collect(), at: *at }
}
