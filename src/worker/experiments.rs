//! Runs sweeps and searches in time slices, so that the thread can handle a cancellation or the user's input.

use monscope_core::experiment::{Found, Scan, Search, SearchSpec, Sweep, SweepSpec, Tally};
use monscope_core::mon::MonId;
use monscope_core::scenario::{self, Scripted};
use monscope_core::text::Lang;
use monscope_core::view::job::{FoundRun, Response, SearchReport};
use monscope_core::view::verdict::{Telling, action};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

use crate::Host;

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

pub async fn sweep(scenario_text: &str, spec: &SweepSpec, host: &Host, lang: Lang) -> Result<Response, String> {
    let scenario = scenario::parse(scenario_text).map_err(|error| error.text(lang))?;
    let sweep = Sweep::new(&scenario, spec).map_err(|error| error.text(lang))?;
    let variant_count = sweep.variants().len();
    let mut unsent_tallies = vec![Tally::default(); variant_count];
    let mut slicer = TimeSlicer::new(host);
    // Interleave the variants, so that partial results cover all of them equally.
    for (run_index, variant_index) in
        (0..sweep.runs()).flat_map(|run_index| (0..variant_count).map(move |variant_index| (run_index, variant_index)))
    {
        unsent_tallies[variant_index]
            .merge(&sweep.measure(variant_index, run_index..run_index + 1).map_err(|error| error.text(lang))?);
        if !slicer.yield_if_due(|| Response::Swept(unsent_tallies.iter_mut().map(std::mem::take).collect())).await {
            break;
        }
    }
    Ok(Response::Swept(unsent_tallies))
}

pub async fn find(scenario_text: &str, spec: &SearchSpec, host: &Host, lang: Lang) -> Result<Response, String> {
    let scenario = scenario::parse(scenario_text).map_err(|error| error.text(lang))?;
    let search = Search::new(&scenario, spec).map_err(|error| error.text(lang))?;
    let (mut scan, mut slicer) = (Scan::default(), TimeSlicer::new(host));
    for run_index in 0..spec.runs {
        scan = scan.then(search.scan(run_index..run_index + 1));
        if scan.hit.is_some() || !slicer.yield_if_due(|| Response::Scanned(scan.runs)).await {
            break;
        }
    }
    let found_run = scan.hit.and_then(|run_index| search.shrink(run_index, lang));
    Ok(Response::Searched(SearchReport {
        runs: scan.runs,
        ignored_actions: search.ignored_actions(),
        found: found_run.map(|found| describe_found_run(&found, lang)).ok_or_else(|| search.not_found(scan, lang)),
    }))
}

fn describe_found_run(Found { scenario, faults, at }: &Found, lang: Lang) -> FoundRun {
    let monitor_name = |mon: &MonId| scenario.monitors.get(mon.index()).map_or("?", |mon| mon.name.as_str());
    let describe_fault = |fault: &Scripted| (fault.at, action(&fault.action, &monitor_name, Telling::Command, lang));
    FoundRun { scenario: scenario.to_text(), faults: faults.iter().map(describe_fault).collect(), at: *at }
}
