//! Passes the cases that are only in memory to the next page, when the page reloads itself.
//!
//! A `File` in `history.state` is only a reference to its contents, so evidence of any size is passed on without being
//! copied or stored.

use js_sys::{Array, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::prelude::*;

use crate::browser::confirm;
use crate::phrase;
use crate::state::PageHandle;
use crate::state::case::{CaseChange, CaseInput};

/// Keeps the handover up to date, because any reload of the page's own may need it.
#[hook]
pub(super) fn use_handover(page: &PageHandle) {
    let storage = page.storage.clone();
    use_effect_with(page.case.unstored_cases(), move |cases| {
        let encoded: Array = cases.iter().map(|case| case.as_ref().and_then(encode).unwrap_or_default()).collect();
        storage.backend().case_handover.replace(encoded.into());
    });
}

/// Returns the change that opens the cases of the page before the reload, if it passed any on.
pub(super) fn take(page: &PageHandle) -> Option<CaseChange> {
    let encoded: Array = page.storage.backend().case_handover.take().dyn_into().ok()?;
    let current = decode(encoded.get(0));
    let previous = decode(encoded.get(1));
    (current.is_some() || previous.is_some()).then_some(CaseChange::TakeOver { current, previous })
}

/// Returns whether the page may reload. Asks the user if the next page could not read a file of the case.
pub(crate) async fn confirm_reload(page: &PageHandle) -> bool {
    let [current, _] = page.case.unstored_cases();
    for file in current.iter().flat_map(|case| &case.files) {
        if !is_readable(file).await {
            return confirm(&phrase::CaseFileChangedQuestion.with("file", file.name()).text(page.lang));
        }
    }
    true
}

/// A browser may refuse to read a file that has changed since it was opened, such as the log of a running monitor.
async fn is_readable(file: &File) -> bool {
    let Ok(first_byte) = file.slice_with_i32_and_i32(0, 1) else { return false };
    JsFuture::from(first_byte.array_buffer()).await.is_ok()
}

/// Returns an array with the cause and the options, followed by the files.
fn encode(case: &CaseInput) -> Option<JsValue> {
    let header = postcard::to_vec(&(case.cause, case.chosen_method, case.is_anonymous)).ok()?;
    let encoded = Array::of1(&Uint8Array::from(&header[..]));
    for file in &case.files {
        encoded.push(file);
    }
    Some(encoded.into())
}

fn decode(encoded: JsValue) -> Option<CaseInput> {
    let encoded: Array = encoded.dyn_into().ok()?;
    let header: Uint8Array = encoded.shift().dyn_into().ok()?;
    let (cause, chosen_method, is_anonymous) = postcard::from_bytes(&header.to_vec()).ok()?;
    let files = encoded.iter().filter_map(|file| file.dyn_into().ok()).collect();
    Some(CaseInput { cause, files, chosen_method, is_anonymous })
}
