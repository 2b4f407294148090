//! Exports the trace in time slices, so that the page stays responsive. A long trace can be hundreds of megabytes.

use js_sys::Array;
use monscope_core::player::Player;
use web_sys::{Blob, BlobPropertyBag};

use super::file::{save_blob, sleep};
use crate::browser::{now_ms, write_to_clipboard};
use crate::state::RunHandle;

/// How long an export may block the page before it continues in the background.
const MAX_BLOCKING_MS: f64 = 100.0;

/// How long a background export works before it yields to the event loop.
const TIME_SLICE_MS: f64 = 10.0;

/// The time limit for copying a trace. Browsers allow clipboard writes only shortly after a click.
const CLIPBOARD_TIMEOUT_MS: f64 = 4_000.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ExportOutcome {
    Done,
    Canceled,
    /// The trace was not ready within the clipboard's time limit.
    TimedOut,
    Failed,
}

/// Downloads the run's trace as a JSON Lines file.
pub(super) async fn save(run: &RunHandle, file_name: &str) -> ExportOutcome {
    let chunk_blobs = Array::new();
    // Move each chunk into a blob, which is stored outside the limited wasm memory.
    let write_chunk = |text: String| {
        let Ok(blob) = Blob::new_with_str_sequence(&Array::of1(&text.into())) else { return false };
        chunk_blobs.push(&blob);
        true
    };
    let outcome = stream_trace(run, f64::INFINITY, write_chunk).await;
    if outcome != ExportOutcome::Done {
        return outcome;
    }

    let options = BlobPropertyBag::new();
    options.set_type("application/jsonl");
    let Ok(file) = Blob::new_with_blob_sequence_and_options(&chunk_blobs, &options) else {
        return ExportOutcome::Failed;
    };
    match save_blob(&file, file_name) {
        Some(()) => ExportOutcome::Done,
        None => ExportOutcome::Failed,
    }
}

/// Copies the run's trace to the clipboard.
pub(super) async fn copy(run: &RunHandle) -> ExportOutcome {
    let mut trace = String::new();
    let write_chunk = |text: String| {
        trace.push_str(&text);
        true
    };
    let outcome = stream_trace(run, now_ms() + CLIPBOARD_TIMEOUT_MS, write_chunk).await;
    if outcome != ExportOutcome::Done {
        return outcome;
    }

    let is_copied = write_to_clipboard(&trace).await;
    if is_copied { ExportOutcome::Done } else { ExportOutcome::Failed }
}

/// Passes the trace to `write_chunk` in chunks. Fails if `write_chunk` returns `false` or the deadline passes.
async fn stream_trace(run: &RunHandle, deadline_ms: f64, mut write_chunk: impl FnMut(String) -> bool) -> ExportOutcome {
    let mut lines = run.with_player(Player::lines);
    let mut slice_end_ms = now_ms() + MAX_BLOCKING_MS;
    while let Some(text) = lines.next() {
        if !write_chunk(text) {
            run.set_export_progress(None);
            return ExportOutcome::Failed;
        }

        let now = now_ms();
        if now < slice_end_ms {
            continue;
        }
        if now > deadline_ms {
            run.set_export_progress(None);
            return ExportOutcome::TimedOut;
        }

        run.set_export_progress(Some(lines.percent()));
        sleep(0).await;
        // The Cancel button clears the progress while this task sleeps.
        if run.export_progress().is_none() {
            return ExportOutcome::Canceled;
        }
        slice_end_ms = now_ms() + TIME_SLICE_MS;
    }

    run.set_export_progress(None);
    ExportOutcome::Done
}
