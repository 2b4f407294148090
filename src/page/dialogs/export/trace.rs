//! Exports the trace in time slices, so that the page stays responsive. A long trace can be hundreds of megabytes.

use js_sys::Array;
use monscope_core::player::Player;
use web_sys::{Blob, BlobPropertyBag};

use super::file::{rest, save_blob};
use crate::page::browser::{now_ms, write_to_clipboard};
use crate::page::state::RunHandle;

/// An export that takes longer than this continues in the background.
const AT_ONCE_MS: f64 = 100.0;

/// How long a background export works before it yields to the event loop.
const SLICE_MS: f64 = 10.0;

/// Browsers allow clipboard writes for only a limited time after a click.
const COPIED_WITHIN_MS: f64 = 4_000.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Made {
    Done,
    Stopped,
    /// The trace was not ready within the clipboard's time limit.
    TooLong,
    Refused,
}

pub(super) async fn save(run: &RunHandle, name: &str) -> Made {
    let options = BlobPropertyBag::new();
    options.set_type("application/jsonl");
    let parts = Array::new();
    // Blobs are stored outside the limited wasm memory.
    let keep = |text: String| {
        let blob = Blob::new_with_str_sequence(&Array::of1(&text.into()));
        blob.map(|blob| parts.push(&blob)).is_ok()
    };
    let made = make(run, f64::INFINITY, keep).await;
    if made != Made::Done {
        return made;
    }
    let whole = Blob::new_with_blob_sequence_and_options(&parts, &options);
    match whole.ok().and_then(|blob| save_blob(&blob, name)) {
        Some(()) => Made::Done,
        None => Made::Refused,
    }
}

pub(super) async fn copy(run: &RunHandle) -> Made {
    let mut all = String::new();
    let keep = |text: String| {
        all.push_str(&text);
        true
    };
    match make(run, now_ms() + COPIED_WITHIN_MS, keep).await {
        Made::Done if !write_to_clipboard(&all) => Made::Refused,
        made => made,
    }
}

/// Passes the trace to `write_chunk` in chunks. Fails if `write_chunk` returns `false` or the deadline passes.
async fn make(run: &RunHandle, by_ms: f64, mut keep: impl FnMut(String) -> bool) -> Made {
    let mut lines = run.with_player(Player::lines);
    let mut end = now_ms() + AT_ONCE_MS;
    while let Some(text) = lines.next() {
        if !keep(text) {
            run.set_export_progress(None);
            return Made::Refused;
        }
        let now = now_ms();
        if now < end {
            continue;
        }
        if now > by_ms {
            run.set_export_progress(None);
            return Made::TooLong;
        }
        run.set_export_progress(Some(lines.percent()));
        rest(0).await;
        if run.export_progress().is_none() {
            return Made::Stopped;
        }
        end = now_ms() + SLICE_MS;
    }
    run.set_export_progress(None);
    Made::Done
}
