//! Fetches the files named in `monscope FILE...` from the CLI's server.

use js_sys::Array;
use monscope_core::view::wording::Phrase;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, Response, window};

use super::intake::open_files;
use crate::page::browser::address;
use crate::page::state::case::CaseChange;
use crate::page::state::{Change, PageHandle};

const TOKEN_LENGTH: usize = 32;

/// Returns the token in `#open=TOKEN`. Accepts only 32 hex digits, so that a link cannot make the page fetch another
/// URL.
pub(super) fn token_from_url() -> Option<String> {
    let token = address::current_url().open_token?;
    (token.len() == TOKEN_LENGTH && token.bytes().all(|byte| byte.is_ascii_hexdigit())).then_some(token)
}

pub(super) fn open(page: &PageHandle, token: String) {
    page.dispatch(Change::Case(CaseChange::DownloadStarted));
    let page = page.clone();
    spawn_local(async move {
        match download(&token).await {
            Ok(files) if !files.is_empty() => open_files(&page, files),
            failure => {
                let message = failure.err().and_then(|error| error.as_string());
                let message = message.unwrap_or_else(|| page.lang.owned(Phrase::CaseNoServer));
                page.dispatch(Change::Case(CaseChange::FinishReading(vec![message])));
            }
        }
    });
}

async fn download(token: &str) -> Result<Vec<File>, JsValue> {
    let names: Array = JsFuture::from(fetch(&format!("open/{token}/")).await?.json()?).await?.dyn_into()?;
    let mut files = Vec::new();
    for (index, name) in names.iter().enumerate() {
        let blob = JsFuture::from(fetch(&format!("open/{token}/{index}")).await?.blob()?).await?;
        files.push(File::new_with_blob_sequence(&Array::of1(&blob), &name.as_string().unwrap_or_default())?);
    }
    Ok(files)
}

/// Fetches `url`. On an HTTP error, returns the server's message as the error.
async fn fetch(url: &str) -> Result<Response, JsValue> {
    let response: Response = JsFuture::from(window().ok_or(JsValue::NULL)?.fetch_with_str(url)).await?.dyn_into()?;
    if response.ok() { Ok(response) } else { Err(JsFuture::from(response.text()?).await?) }
}
