//! Fetches text files.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Response, window};

/// Fetches `url`, relative to the document. The error names the URL and the HTTP status, if there is one.
pub async fn fetch_text(url: &str) -> Result<String, String> {
    let window = window().ok_or_else(|| url.to_owned())?;
    let response = JsFuture::from(window.fetch_with_str(url)).await.map_err(|_| url.to_owned())?;
    let response: Response = response.unchecked_into();
    if !response.ok() {
        return Err(format!("{url}: {} {}", response.status(), response.status_text()));
    }
    let text_promise = response.text().map_err(|_| url.to_owned())?;
    JsFuture::from(text_promise).await.ok().and_then(|text| text.as_string()).ok_or_else(|| url.to_owned())
}
