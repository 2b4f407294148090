//! Fetches text files, from the server or from the packed scripts.

use js_sys::{Object, Promise, Reflect, global};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use super::site::offline_loader;

/// The HTTP statuses of a file that does not exist. Object stores such as S3 respond with 403.
const MISSING_STATUSES: [u16; 3] = [403, 404, 410];

#[wasm_bindgen]
extern "C" {
    /// The offline loader or the window, as in `fetchAsset` in `www/element/telling.js`.
    type Source;

    #[wasm_bindgen(method)]
    fn fetch(this: &Source, url: &str, options: &Object) -> Promise;
}

pub(crate) struct FetchError {
    /// Names the URL and the HTTP status, if there is one.
    pub(crate) message: String,
    /// Whether the file does not exist, as opposed to a failure of the server or the network.
    pub(crate) is_missing: bool,
}

impl From<FetchError> for String {
    fn from(error: FetchError) -> Self {
        error.message
    }
}

/// Fetches `url`, relative to the document. The error names the URL and the HTTP status, if there is one.
pub(crate) async fn fetch_text(url: &str) -> Result<String, String> {
    Ok(fetch_with_cache(url, "default").await?)
}

/// Fetches a file that is not HTML, and updates the browser's cached copy of it.
pub(crate) async fn fetch_latest(url: &str) -> Result<String, FetchError> {
    let text = fetch_with_cache(url, "no-cache").await?;
    // Some servers respond with their home page if a file is missing.
    let is_home_page = text.trim_start().starts_with('<') && !url.ends_with(".svg");
    if is_home_page { Err(FetchError { message: url.to_owned(), is_missing: true }) } else { Ok(text) }
}

/// `cache` is a value for that option of `fetch`.
async fn fetch_with_cache(url: &str, cache: &str) -> Result<String, FetchError> {
    let loader = offline_loader();
    // The loader rejects a request for a file that is not packed.
    let is_missing = loader.is_some();
    let to_error = |_| FetchError { message: url.to_owned(), is_missing };

    let source: Source = loader.unwrap_or_else(|| global().into()).unchecked_into();
    let options = Object::new();
    let _ = Reflect::set(&options, &"cache".into(), &cache.into());

    let response: Response = JsFuture::from(source.fetch(url, &options)).await.map_err(to_error)?.unchecked_into();
    if !response.ok() {
        let message = format!("{url}: {} {}", response.status(), response.status_text());
        return Err(FetchError { message, is_missing: MISSING_STATUSES.contains(&response.status()) });
    }

    let text = JsFuture::from(response.text().map_err(to_error)?).await.map_err(to_error)?;
    Ok(text.as_string().unwrap_or_default())
}
