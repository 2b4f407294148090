//! Fetches the files named in `monscope FILE...` from the CLI's server.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, Response, window};

use super::intake::open_files;
use crate::browser::address;
use crate::phrase;
use crate::state::case::CaseChange;
use crate::state::{Change, PageHandle};

const TOKEN_LENGTH: usize = 32;

/// Returns the token in `#open=TOKEN`. Accepts only 32 hex digits, so that a link cannot make the page fetch another
/// URL.
pub(super) fn token_from_url() -> Option<String> {
    let token = address::current_url().open_token?;
    let is_valid = token.len() == TOKEN_LENGTH && token.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_valid.then_some(token)
}

/// Downloads the files that `token` refers to, and opens them.
pub(super) fn open(page: &PageHandle, token: String) {
    page.dispatch(Change::Case(CaseChange::DownloadStarted));
    let page = page.clone();
    spawn_local(async move {
        match download(&token).await {
            Ok(files) if !files.is_empty() => open_files(&page, files),
            failure => {
                let message = failure.err().and_then(|error| error.as_string());
                let message = message.unwrap_or_else(|| page.lang.owned(phrase::CaseNoServer));
                page.dispatch(Change::Case(CaseChange::FinishReading(vec![message])));
            }
        }
    });
}

async fn download(token: &str) -> Result<Vec<File>, JsValue> {
    let listing = fetch(&format!("open/{token}/")).await?;
    let names: Array = JsFuture::from(listing.json()?).await?.dyn_into()?;

    let mut files = Vec::new();
    for (index, name) in names.iter().enumerate() {
        let response = fetch(&format!("open/{token}/{index}")).await?;
        let blob = JsFuture::from(response.blob()?).await?;
        let name = name.as_string().unwrap_or_default();
        files.push(File::new_with_blob_sequence(&Array::of1(&blob), &name)?);
    }
    Ok(files)
}

/// Fetches `url`. On an HTTP error, returns the server's message as the error.
async fn fetch(url: &str) -> Result<Response, JsValue> {
    let request = window().ok_or(JsValue::NULL)?.fetch_with_str(url);
    let response: Response = JsFuture::from(request).await?.dyn_into()?;
    if !response.ok() {
        let message = JsFuture::from(response.text()?).await?;
        return Err(message);
    }
    Ok(response)
}
